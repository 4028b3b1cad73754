//! The panel beside a run under load: its controls, what follows from them, and the verdict.

use std::sync::Arc;

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_load::LoadScenario;
use netsplit_load::sweep::{Outcome, Sweep};
use netsplit_load_view::load::{Bar, Bars, Controls, Figure, Phrase, ShardDetail, Table, Topic};
use netsplit_view::stage::mechanisms::Tone;

use super::controls::control;
use super::drawing::picture;
use super::player::Player;
use super::source::Opened;
use crate::ui::kit::element_size::use_size;
use crate::ui::kit::icon::Icon;
use crate::ui::pages::run_pool::RunPool;

/// The side panel of a run under load: its settings, the selected shard's details and the run's results.
pub(super) fn panel(player: Player, opened: &Opened) -> impl IntoView + use<> {
    let (topic, Controls { first, heading, second }) = (opened.topic, opened.controls.clone());
    let controls = |all: Vec<_>| all.into_iter().map(|it| control(player, it)).collect_view();
    // The other topics have little to control, and their summary says what to look for.
    let has_summary = !matches!(topic, Topic::Retries | Topic::Shards | Topic::Cells | Topic::TailLatency);
    let (settings, schedule) = (opened.scenario.settings, opened.scenario.schedule.clone());
    let is_changed = Memo::new(move |_| {
        player.moment.with(|it| it.scenario.settings != settings || it.scenario.schedule != schedule)
    });
    let text = Some(opened.scenario.summary.clone()).filter(|text| has_summary && !text.is_empty());
    let summary = text.map(
        |text| view! { <p class="quiet">{move || is_changed.get().then_some("Before your changes: ")} {text}</p> },
    );
    // Where the panel is a bottom sheet, it starts with only its footer in view.
    let is_raised = RwSignal::new(false);
    view! {
        <aside class="replay-panel load-sheet" class:raised=is_raised aria-label="Settings and results">
            <button type="button" class="go quiet" aria-expanded=move || is_raised.get().to_string() on:click=move |_| is_raised.update(|it| *it = !*it)>
                "Settings" <Icon name="down" />
            </button>
            <div>
                <section>{opened.title()} {summary} {controls(first)} {note(player)}</section>
                {shard_detail(player)}
                <section>{(!heading.is_empty()).then(|| view! { <h2>{heading}</h2> })} {controls(second)} {table(player)} {bars(player, topic)} {replay_button(player)}</section>
            </div>
            {footer(player, topic)}
        </aside>
    }
}

/// What follows from the settings.
pub(crate) fn note(player: Player) -> impl IntoView {
    let note = Memo::new(move |_| player.moment.read().note());
    move || {
        note.get().map(|Phrase { before, strong, after, tone }| {
            view! { <p class=format!("load-note {}", tone.class())>{before}<b>{strong}</b>{after}</p> }
        })
    }
}

/// The picture's comparison of two runs, or of a run with what is expected.
pub(crate) fn table(player: Player) -> impl IntoView {
    let table = Memo::new(move |_| player.moment.read().table());
    let row = |(name, cells): (&'static str, [(String, Tone); 2])| {
        let cells = cells.map(|(text, tone)| view! { <td class=tone.class()>{text}</td> });
        view! { <tr><th scope="row">{name}</th> {cells.into_iter().collect_view()}</tr> }
    };
    move || {
        table.get().map(|Table { headings, rows }| {
            let headings = headings.into_iter().map(|text| view! { <th scope="col">{text}</th> }).collect_view();
            view! { <table class="load-table"><thead><tr>{headings}</tr></thead> <tbody>{rows.into_iter().map(row).collect_view()}</tbody></table> }
        })
    }
}

/// The button that replays the run from the start with the current settings. It is hidden until they have changed.
fn replay_button(player: Player) -> impl IntoView {
    let has_changes = Memo::new(move |_| player.read(|run| run.has_changes_at(player.time.get())));
    view! {
        <button type="button" class="link" hidden=move || !has_changes.get() on:click=move |_| player.replay_with_changes()>
            "Replay with these settings from the start"
        </button>
    }
}

/// The panel's section on the selected shard: its name, state, drawing and description.
pub(crate) fn shard_detail(player: Player) -> impl IntoView {
    let element = NodeRef::<Div>::new();
    let [width, height] = use_size(element);
    let detail = Memo::new(move |_| player.moment.read().shard_detail(player.selected(), width.get().max(280.0)));
    let text = move |of: fn(&ShardDetail) -> &str| move || detail.read().as_ref().map(|it| of(it).to_owned());
    let drawing = Memo::new(move |_| detail.read().as_ref().map(|it| it.drawing.clone()).unwrap_or_default());
    view! {
        <section class="load-detail" hidden=move || detail.read().is_none()>
            <h2>{text(|it| &it.name)} " " <span class=text(|it| it.tone.class())>{text(|it| &it.state)}</span></h2>
            <div><div node_ref=element style:height=format!("{}px", ShardDetail::HEIGHT)>{picture(drawing, [width, height])}</div></div>
            <p>{text(|it| &it.text)}</p>
        </section>
    }
}

/// The bar chart of percentages that follow from the current settings, if the topic has one.
fn bars(player: Player, topic: Topic) -> impl IntoView {
    let inputs = Memo::new(move |_| player.moment.read().scenario.settings);
    let bar = |Bar { label, share, is_current }| {
        let percent = format!("{}%", (share * 100.0).round());
        view! { <li class:is-current=is_current><span>{label}</span> <i style=("--at", percent.clone())></i> <span>{percent.clone()}</span></li> }
    };
    move || {
        let settings = inputs.get();
        Bars::of(topic, &settings).map(|Bars { heading, caption, bars }| {
            view! {
                <div>{(!heading.is_empty()).then(|| view! { <h2>{heading}</h2> })} <small>{caption}</small></div>
                <ul class="load-bars">{bars.into_iter().map(bar).collect_view()}</ul>
            }
        })
    }
}

/// Renders one labelled figure with its unit and basis, highlighted if it is bad.
fn figure(Figure { value, unit, label, basis, is_bad }: Figure) -> impl IntoView {
    view! { <div><dt>{label} " " <small>{basis}</small></dt> <dd><b class:is-harmful=is_bad>{value}</b>{unit}</dd></div> }
}

/// The figures of the run so far, as the entries of a description list.
pub(crate) fn figures(player: Player) -> impl IntoView {
    let figures = Memo::new(move |_| player.moment.read().summary().figures);
    move || figures.get().into_iter().map(figure).collect_view()
}

/// The panel's footer: the run's seed, verdict and key figures.
fn footer(player: Player, topic: Topic) -> impl IntoView {
    let summary = Memo::new(move |_| player.moment.read().summary());
    view! {
        <footer class="load-summary">
            <div>
                <h2>"This run" <small>{format!(" · seed {}", player.read(|run| run.scenario().seed))}</small></h2>
                <span role="status" class=move || format!("verdict-pill {}", summary.read().tone.class())>{move || summary.read().verdict.clone()}</span>
            </div>
            <dl>
                {figures(player)}
                {(topic == Topic::Retries).then(|| stuck_seeds(player))}
            </dl>
        </footer>
    }
}

/// Runs the scenario with other seeds, to show that its ending isn't bad luck. It waits until the run has shown a storm, or
/// the user has changed it, so that it gives nothing away.
fn stuck_seeds(player: Player) -> impl IntoView {
    let is_wanted = Memo::new(move |was: Option<&bool>| {
        was == Some(&true) || player.can_undo() || player.moment.read().is_all_late()
    });
    let scenario = Memo::new(move |_| Arc::clone(&player.moment.read().scenario));
    let (counts, pool) = (RwSignal::new((0_u32, 0_u32)), StoredValue::new_local(None::<RunPool>));
    Effect::new(move |_| {
        let (base, true) = (scenario.get(), is_wanted.get()) else { return };
        counts.set((0, 0));
        let with_seed = move |run: u32| LoadScenario { seed: run + 1, ..LoadScenario::clone(&base) };
        let count = move |_, outcome: Outcome| {
            counts.update(|(stuck, all)| (*stuck, *all) = (*stuck + u32::from(outcome.ends_without_goodput), *all + 1));
        };
        pool.set_value(Some(RunPool::under_load(1, (0..Sweep::DEFAULT_SEEDS).collect(), with_seed, count)));
    });
    move || {
        let (stuck, all) = counts.get();
        let (value, unit) =
            if all == 0 { ("–".to_owned(), String::new()) } else { (stuck.to_string(), format!(" of {all}")) };
        let help = format!(
            "Of runs with the same changes at the same times, but other random arrivals, how many have no goodput at {} s",
            scenario.read().until.0 / 1_000_000
        );
        view! { <div title=help><dt>"Seeds stuck" " " <small>"at the end"</small></dt> <dd><b>{value}</b>{unit}</dd></div> }
    }
}
