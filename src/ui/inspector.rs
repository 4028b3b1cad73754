//! The inspector: the details of what is selected. The text comes from `view`; every name in it is a link.

mod overview;
mod ring;
mod trees;

use leptos::prelude::*;
use netsplit_sim::protocol::Key;
use netsplit_view::inspector::{Group, Piece, Reason, Table, inspect_as};
use netsplit_view::stage::SeenBy;

use crate::ui::details::{Beat, go_to};
use crate::ui::lab::{Lab, Selected, use_lab};
use crate::ui::time_labels;
use overview::Overview;
use ring::RingPicture;
use trees::TreesPicture;

#[component]
pub(crate) fn InspectorPanel(beat: RwSignal<Beat>) -> impl IntoView {
    let lab = use_lab();
    let sheet = Memo::new(move |_| {
        beat.get();
        let target = lab.selected.get()?.into();
        let seen_by = lab.seen_by.get();
        lab.read(|playback| {
            let (cluster, chronicle) = (playback.session().cluster(), playback.chronicle());
            inspect_as(seen_by, cluster, chronicle, target)
        })
        .flatten()
    });
    let is_gone = Memo::new(move |_| lab.selected.read().is_some() && sheet.read().is_none());
    let is_free = Memo::new(move |_| lab.selected.read().is_none());
    // What the stage calls the price may be x to the servers.
    let names = move || {
        let things = lab.scenario()?.story.things.clone();
        // Of two stores, each has data of its own.
        let is_store = lab.main().twin.get_untracked().is_some_and(|twin| twin.is_store());
        let data = lab.scenario()?.world.data.clone();
        let is_here = |key: &Key| !is_store || data.iter().any(|(held, _)| held == key);
        let called = things.iter().filter(|(key, thing)| key.to_string() != *thing && is_here(key));
        let called: Vec<String> = called.map(|(key, thing)| format!("{key} is the {thing}")).collect();
        (!called.is_empty()).then(|| view! { <p class="detail">{called.join(", ")} "."</p> })
    };
    let switch = move |(party, name): (SeenBy, String)| {
        view! {
            <label class="knows">
                <input
                    type="checkbox"
                    role="switch"
                    prop:checked=move || lab.seen_by.get() == party
                    on:change=move |event| lab.see_as(if event_target_checked(&event) { party } else { SeenBy::Observer })
                />
                " See only what " {name} " knows"
            </label>
        }
    };
    let groups = move |skip: usize, take: usize| {
        let groups = sheet.get()?.groups.into_iter().skip(skip).take(take);
        Some(groups.map(|group| group_view(lab, group)).collect_view())
    };
    // The pictures among the groups are rendered on their own, so that a choice in them is not lost with every event.
    view! {
        <Show when=move || !is_free.get() fallback=move || view! { <Overview beat /> {names} }>
            <div class="inspected">
                {move || sheet.read().as_ref().map(|sheet| view! { <h2 id="inspected">{sheet.title.clone()}</h2> })}
                {move || party(lab.selected.get()?).map(switch)}
                {names}
                <button type="button" class="link" on:click=move |_| lab.selected.set(None)>"Everything on the stage"</button>
            </div>
        </Show>
        <Show when=move || is_gone.get()>
            <p class="empty">
                {move || match lab.seen_by.get() {
                    SeenBy::Observer => "Your selection does not exist at this moment.",
                    SeenBy::Node(_) | SeenBy::Client(_) => "This is all that can be known from here. Choose the observer's view to see the rest.",
                }}
            </p>
        </Show>
        <div class="sheet">
            {move || groups(0, FIRST)}
            {move || sheet.get().map(|sheet| chain(lab, sheet.why))}
            <RingPicture beat />
            <TreesPicture beat />
            {move || groups(FIRST, usize::MAX)}
        </div>
    }
}

/// Who can be looked through, if a server or a person is chosen.
fn party(selected: Selected) -> Option<(SeenBy, String)> {
    let lab = use_lab();
    match selected {
        Selected::Node(node) => Some((SeenBy::Node(node), node.to_string())),
        Selected::Client(client) => {
            let frame = lab.frame.read_untracked();
            frame.clients.iter().find(|it| it.id == client).map(|it| (SeenBy::Client(client), it.name.clone()))
        }
        _ => None,
    }
}

/// How many groups come before the reasons.
const FIRST: usize = 3;

fn group_view(lab: Lab, group: Group) -> impl IntoView {
    let (named, plain): (Vec<_>, Vec<_>) = group.rows.into_iter().partition(|row| !row.name.is_empty());
    let named = (!named.is_empty()).then(|| {
        let rows = named.into_iter().map(|row| view! { <dt>{row.name}</dt> <dd>{pieces(lab, row.value)}</dd> });
        view! { <dl>{rows.collect_view()}</dl> }
    });
    let plain = (!plain.is_empty()).then(|| {
        let rows = plain.into_iter().map(|row| view! { <li>{pieces(lab, row.value)}</li> });
        view! { <ul class="plain">{rows.collect_view()}</ul> }
    });
    let table = group.table.filter(|table| !table.rows.is_empty()).map(|table| table_view(group.title, table));
    view! { <div><h3>{group.title}</h3> {named} {plain} {table}</div> }
}

fn table_view(title: &'static str, table: Table) -> impl IntoView {
    let head = table.head.into_iter().map(|name| view! { <th scope="col">{name}</th> }).collect_view();
    let rows = table.rows.into_iter().map(|row| {
        let cells = row.into_iter().map(|cell| {
            let is_number = cell.chars().all(|letter| letter.is_ascii_digit());
            view! { <td class:number=is_number>{cell}</td> }
        });
        view! { <tr>{cells.collect_view()}</tr> }
    });
    let rows = rows.collect_view();
    let left_out =
        (table.left_out > 0).then(|| view! { <p class="detail">{format!("and {} earlier ones", table.left_out)}</p> });
    view! {
        <div class="scroll" role="region" aria-label=format!("{title}, table") tabindex="0">
            <table><thead><tr>{head}</tr></thead> <tbody>{rows}</tbody></table>
        </div>
        {left_out}
    }
}

/// What happened, and the causes that led to it.
fn chain(lab: Lab, why: Vec<Reason>) -> impl IntoView {
    (!why.is_empty()).then(|| {
        let rows = why.into_iter().enumerate().map(|(at, reason)| {
            let link = if at == 0 { "" } else { "because " };
            view! { <li>{moment(lab, reason.at)} " " {link} {pieces(lab, reason.words)}</li> }
        });
        view! { <div><h3>"What led to it"</h3> <ol class="chain">{rows.collect_view()}</ol></div> }
    })
}

/// A text, with everything that it names as a button.
fn pieces(lab: Lab, pieces: Vec<Piece>) -> impl IntoView {
    let views = pieces.into_iter().map(|piece| match piece {
        Piece::Text(text) => after_name(text).into_any(),
        Piece::Mention(words, target) => view! {
            <button type="button" class="link" on:click=move |_| lab.selected.set(Some(target.into()))>{words}</button>
        }
        .into_any(),
        Piece::Moment(at) => moment(lab, at).into_any(),
    });
    views.collect_view()
}

/// Keeps a punctuation mark on the line of the name before it, with a word joiner: after a button, the line could break.
fn after_name(text: String) -> String {
    if text.starts_with([',', ':', ';', '.', ')']) { format!("\u{2060}{text}") } else { text }
}

/// A button that seeks to a time.
fn moment(lab: Lab, at: netsplit_sim::base::SimTime) -> impl IntoView {
    let time = time_labels::seconds(at);
    view! {
        <button type="button" class="when" title="Go there" aria-label=format!("{time}, go there") on:click=move |_| go_to(lab, at)>{time.clone()}</button>
    }
}
