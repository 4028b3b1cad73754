//! The inspector: the details of what is selected. The text comes from `view`; every name in it is a link.

mod node;
mod overview;
mod ring;
mod trees;

use leptos::prelude::*;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Key;
use netsplit_view::facts::SeenBy;
use netsplit_view::facts::inspector::{CausalStep, Inline, InspectorSection, InspectorTable};
use netsplit_view::panels::inspector::inspect_as;
use netsplit_view::panels::scoreboard::STALE_READ_NOTE;
use netsplit_view::playback::Playback;
use netsplit_view::stage::mechanisms::Beat;

use crate::ui::kit::focus::focus;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::time_labels;
use crate::ui::playground::run_state::{RunState, Selected, use_run_state};
use crate::ui::playground::side_panel::details::{RenderTick, pause_at};
use crate::ui::playground::side_panel::see_why::see_why;
use node::NodeSummary;
use overview::Overview;
use ring::RingDiagram;
use trees::MerkleDiagram;

/// The panel with the details of what is selected in the run, or an overview if nothing is. It refreshes when `tick`
/// changes.
#[component]
pub(crate) fn InspectorPanel(tick: RwSignal<RenderTick>) -> impl IntoView {
    let run_state = use_run_state();
    let sheet = Memo::new(move |_| {
        tick.get();
        let target = run_state.selected.get()?.into();
        let seen_by = run_state.seen_by.get();
        run_state.with_playback(|playback| {
            inspect_as(seen_by, playback.session().cluster(), playback.trace_index(), target)
        })?
    });
    let is_gone = Memo::new(move |_| run_state.selected.read().is_some() && sheet.read().is_none());
    let is_free = Memo::new(move |_| run_state.selected.read().is_none());
    let node =
        Memo::new(move |_| if let Some(Selected::Node(node)) = run_state.selected.get() { Some(node) } else { None });
    finish_step_down_of(node);
    let deselect = move |_| {
        run_state.selected.set(None);
        focus("panel");
    };
    let names = move || key_names(run_state);
    let switch = move |(party, name): (SeenBy, String)| {
        view! {
            <label class="knows">
                <input
                    type="checkbox"
                    role="switch"
                    prop:checked=move || run_state.seen_by.get() == party
                    on:change=move |event| run_state.set_perspective(if event_target_checked(&event) { party } else { SeenBy::Observer })
                />
                " See only what " {name} " knows"
            </label>
        }
    };
    let groups = move |skip: usize, take: usize| {
        let groups = sheet.get()?.sections.into_iter().skip(skip).take(take);
        Some(groups.map(|group| group_view(run_state, group)).collect_view())
    };
    // The diagrams between the groups are rendered separately, so that a choice made in them survives each event.
    view! {
        <Show when=move || !is_free.get() fallback=move || view! { <Overview tick /> {names} }>
            <div class="inspected">
                <Icon name="selected" />
                {move || sheet.read().as_ref().map(|sheet| heading(&sheet.title, node.get()))}
                <button type="button" aria-label="Everything on the stage" title="Everything on the stage" on:click=deselect><Icon name="cross" /></button>
            </div>
            {move || node.get().map(|node| view! { <NodeSummary node /> })}
            {move || stale_read_note(run_state)}
            {violation_note(run_state)}
            {move || follow_button(run_state)}
            {move || perspective_of(run_state.selected.get()?).map(switch)}
            {names}
        </Show>
        <Show when=move || is_gone.get()>
            <p class="empty">
                {move || match run_state.seen_by.get() {
                    SeenBy::Observer => "Your selection does not exist at this moment.",
                    SeenBy::Node(_) | SeenBy::Client(_) => "This is all that can be known from here. Choose the observer's view to see the rest.",
                }}
            </p>
        </Show>
        <div class="sheet">
            {move || groups(0, GROUPS_BEFORE_CAUSES)}
            {move || sheet.get().map(|sheet| cause_chain(run_state, sheet.causes))}
            <RingDiagram tick />
            <MerkleDiagram tick />
            {move || groups(GROUPS_BEFORE_CAUSES, usize::MAX)}
        </div>
    }
}

/// Says what is wrong with the selected request, if it is a stale read. Only the observer can know that.
fn stale_read_note(run_state: RunState) -> Option<impl IntoView> {
    let Selected::Operation(op) = run_state.selected.get()? else { return None };
    let is_stale = run_state.seen_by.get() == SeenBy::Observer && run_state.anomalous_ops.read().contains(&op);
    is_stale.then(|| view! { <p>{STALE_READ_NOTE}</p> })
}

/// Leads to the proof, if the selected request is the one that breaks linearizability.
fn violation_note(run_state: RunState) -> impl IntoView {
    let is_violation = Memo::new(move |_| {
        let offending = run_state.offending_op.get().filter(|_| run_state.seen_by.get() == SeenBy::Observer);
        offending.is_some_and(|op| run_state.selected.get() == Some(Selected::Operation(op)))
    });
    move || is_violation.get().then(|| view! { <p>"No order explains this response. " {see_why(run_state)}</p> })
}

/// The button that replays the selected request slowly.
fn follow_button(run_state: RunState) -> Option<impl IntoView> {
    let Selected::Operation(op) = run_state.selected.get().filter(|_| run_state.can_follow())? else { return None };
    Some(
        view! { <p><button type="button" class="go quiet" on:click=move |_| run_state.follow(op)>"Follow this request"</button></p> },
    )
}

/// Explains the story's names for keys: the stage's "price" may be `x` to the nodes.
fn key_names(run_state: RunState) -> Option<impl IntoView> {
    let scenario = run_state.scenario()?;
    // Of two stores, each has data of its own.
    let comparison = run_state.main().comparison.get_untracked();
    let is_store = comparison.is_some_and(|comparison| comparison.is_second_store());
    let is_here = |key: &Key| !is_store || scenario.world.data.iter().any(|(held, _)| held == key);
    let called = scenario.story.things.iter().filter(|(key, thing)| key.to_string() != *thing && is_here(key));
    let called: Vec<String> = called.map(|(key, thing)| format!("Key “{key}” holds the {thing}")).collect();
    (!called.is_empty()).then(|| view! { <p class="detail">{called.join(". ")} "."</p> })
}

/// A step-down pauses just before its message arrives. While the old leader is inspected, it must have arrived.
fn finish_step_down_of(node: Memo<Option<NodeId>>) {
    let run_state = use_run_state();
    Effect::new(move |_| {
        let step = run_state.frame.read().mechanisms.step_down.as_ref().map(|it| (it.node, it.beat));
        if node.get().is_some_and(|node| step == Some((node, Beat::Discards))) {
            run_state.update(Playback::finish_step_down);
        }
    });
}

/// The inspector's heading. If it starts with the name of the selected `node`, that is set apart.
fn heading(title: &str, node: Option<NodeId>) -> impl IntoView + use<> {
    let split = title.split_once(", ").filter(|_| node.is_some());
    let (name, rest) = split.map_or((title, String::new()), |(name, rest)| (name, format!(" {rest}")));
    view! { <h2 id="inspected"><b>{name.to_owned()}</b>{rest}</h2> }
}

/// The viewpoint that shows only what the selected node or client knows, with its name. `None` for other selections.
fn perspective_of(selected: Selected) -> Option<(SeenBy, String)> {
    let run_state = use_run_state();
    match selected {
        Selected::Node(node) => Some((SeenBy::Node(node), node.to_string())),
        Selected::Client(client) => {
            let frame = run_state.frame.read_untracked();
            frame.clients.iter().find(|it| it.id == client).map(|it| (SeenBy::Client(client), it.name.clone()))
        }
        _ => None,
    }
}

/// How many of the inspector's sections are shown above the chain of causes.
const GROUPS_BEFORE_CAUSES: usize = 3;

/// Renders one section of the inspector: its title, labelled rows, plain rows and table.
fn group_view(run_state: RunState, group: InspectorSection) -> impl IntoView {
    let (named, plain): (Vec<_>, Vec<_>) = group.rows.into_iter().partition(|row| !row.name.is_empty());
    let named = (!named.is_empty()).then(|| {
        let rows =
            named.into_iter().map(|row| view! { <dt>{row.name}</dt> <dd>{linked_text(run_state, row.value)}</dd> });
        view! { <dl>{rows.collect_view()}</dl> }
    });
    let plain = (!plain.is_empty()).then(|| {
        let rows = plain.into_iter().map(|row| view! { <li>{linked_text(run_state, row.value)}</li> });
        view! { <ul class="plain">{rows.collect_view()}</ul> }
    });
    let table = group.table.filter(|table| !table.rows.is_empty()).map(|table| table_view(group.title, table));
    view! { <div><h3>{group.title}</h3> {named} {plain} {table}</div> }
}

/// Renders a scrollable table in the inspector, noting any omitted rows. `title` is for its accessible label.
fn table_view(title: &'static str, table: InspectorTable) -> impl IntoView {
    let head = table.columns.into_iter().map(|name| view! { <th scope="col">{name}</th> }).collect_view();
    let rows = table.rows.into_iter().map(|row| {
        let cells = row.into_iter().map(|cell| {
            let is_number = cell.chars().all(|letter| letter.is_ascii_digit());
            view! { <td class:number=is_number>{cell}</td> }
        });
        view! { <tr>{cells.collect_view()}</tr> }
    });
    let rows = rows.collect_view();
    let left_out = (table.omitted_rows > 0)
        .then(|| view! { <p class="detail">{format!("and {} earlier ones", table.omitted_rows)}</p> });
    view! {
        <div class="scroll" role="region" aria-label=format!("{title}, table") tabindex="0">
            <table><thead><tr>{head}</tr></thead> <tbody>{rows}</tbody></table>
        </div>
        {left_out}
    }
}

/// Renders the "What led to it" list: an event and the chain of its causes, each with a button that seeks to it.
fn cause_chain(run_state: RunState, why: Vec<CausalStep>) -> impl IntoView {
    (!why.is_empty()).then(|| {
        let rows = why.into_iter().enumerate().map(|(at, reason)| {
            let link = if at == 0 { "" } else { "because " };
            view! { <li>{seek_button(run_state, reason.at)} " " {link} {linked_text(run_state, reason.description)}</li> }
        });
        view! { <div><h3>"What led to it"</h3> <ol class="chain">{rows.collect_view()}</ol></div> }
    })
}

/// Renders a text in which each mention is a button that selects what it names, and each time a button that seeks
/// there.
fn linked_text(run_state: RunState, pieces: Vec<Inline>) -> impl IntoView {
    let views = pieces.into_iter().map(|piece| match piece {
        Inline::Text(text) => glue_punctuation(text).into_any(),
        Inline::Mention(words, target) => view! {
            <button type="button" class="link" on:click=move |_| run_state.selected.set(Some(target.into()))>{words}</button>
        }
        .into_any(),
        Inline::Moment(at) => seek_button(run_state, at).into_any(),
    });
    views.collect_view()
}

/// Keeps a punctuation mark on the line of the name before it, with a word joiner: after a button, the line could break.
fn glue_punctuation(text: String) -> String {
    if text.starts_with([',', ':', ';', '.', ')']) { format!("\u{2060}{text}") } else { text }
}

/// A button that seeks to a time.
fn seek_button(run_state: RunState, at: netsplit_sim::base::SimTime) -> impl IntoView {
    let time = time_labels::format_time(at);
    view! {
        <button type="button" class="when" title="Go there" aria-label=format!("{time}, go there") on:click=move |_| pause_at(run_state, at)>{time.clone()}</button>
    }
}
