//! The parts of a compared run's card around its stage: its name above, its requests and its verdict below.

use leptos::prelude::*;
use netsplit_guide::lessons::ledger::{Ledger, LedgerRow};
use netsplit_guide::setup::can_compare_with;
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::Scenario;
use netsplit_session::lesson::hands::manual_key;
use netsplit_sim::protocol::Class;
use netsplit_view::facts::SeenBy;

use super::open_comparison::compare_with_class;
use super::{Divergence, run_label};
use crate::ui::kit::icon::Icon;
use crate::ui::playground::run_state::{ComparisonRun, RunState};
use crate::ui::playground::side_panel::details::SharedMetrics;

/// The longest label that leaves room for the protocol on its line, in bytes.
const MAX_LABEL_BESIDE_PROTOCOL: usize = 10;

/// The name and protocol of the main run (`side` 0) or the comparison run (1), and a mark if it diverged first.
pub(super) fn heading(main: RunState, pair: &ComparisonRun, side: usize, found: Memo<Option<Divergence>>) -> AnyView {
    let (run_state, given) = if side == 0 { (main, &pair.main_label) } else { (pair.run_state, &pair.label) };
    let Some(scenario) = run_state.tracked_scenario() else { return ().into_any() };
    let class = scenario.system.class(scenario.world.nodes);
    let name = match class {
        _ if side == 1 && pair.compares_classes() => class_select(main, class),
        Some(class) if given.is_none() => class.name().into_any(),
        _ => run_label(given.clone(), class).into_any(),
    };
    let is_short = |label: &Option<String>| label.as_ref().is_none_or(|it| it.len() <= MAX_LABEL_BESIDE_PROTOCOL);
    let protocol = (is_short(&pair.main_label) && is_short(&pair.label)).then(|| protocol_name(&scenario));
    let (since, has_remedy) = (pair.lesson_start.unwrap_or_default(), pair.remedy.is_some());
    let diverges = move || {
        let is_first = |found: &Divergence| found.is_first_in(side) && found.at() >= since && !found.is_unrelated;
        (!has_remedy && found.read().as_ref().is_some_and(is_first))
            .then(|| view! { <span class="parts-here">"◆ diverges here"</span> })
    };
    view! { <h2 class="label">{name} " " <small>{protocol}</small> {diverges}</h2> }.into_any()
}

/// The name of a scenario's protocol. A leaderless one that discards conflicting writes says so.
fn protocol_name(scenario: &Scenario) -> &'static str {
    match scenario.system.capabilities().conflict_rule(&manual_key(scenario)) {
        Some(Conflicts::LastWriterWins) => "Leaderless, last writer wins",
        _ => scenario.system.title(),
    }
}

/// Chooses the PACELC class of the comparison run, which is `now`.
fn class_select(main: RunState, now: Option<Class>) -> AnyView {
    let scenario = main.scenario();
    let possible = |class: &Class| scenario.as_ref().is_none_or(|it| can_compare_with(*class, it));
    let option =
        |class: Class| view! { <option value=class.name() selected=now == Some(class)>{class.as_twin()}</option> };
    let options = Class::ALL.into_iter().filter(possible).map(option).collect_view();
    let choose = move |event| {
        let name = event_target_value(&event);
        if let Some(class) = Class::ALL.into_iter().find(|class| class.name() == name) {
            compare_with_class(main, Some(class));
        }
    };
    view! { <select aria-label="Class of the second run" on:change=choose>{options}</select> }.into_any()
}

/// The requests of the main run (`side` 0) or the comparison run (1), and the verdict on them.
pub(super) fn results(main: RunState, pair: &ComparisonRun, side: usize) -> AnyView {
    let Some(SharedMetrics { readings, .. }) = use_context() else { return ().into_any() };
    let (run_state, readings) = if side == 0 { (main, readings.main) } else { (pair.run_state, readings.comparison) };
    let ledger = Memo::new(move |_| {
        run_state.frame.track();
        let is_known = !run_state.guided.hides_outcomes.get() && run_state.seen_by.get() == SeenBy::Observer;
        let readings = readings.read();
        let of = |readings| run_state.with_playback(|playback| Ledger::at_cursor(playback, readings));
        readings.as_ref().filter(|_| is_known).and_then(of).unwrap_or_default()
    });
    (move || ledger_view(ledger.get())).into_any()
}

/// Draws a run's requests and its verdict.
fn ledger_view(Ledger { rows, verdict, is_linearizable, counts, consequence }: Ledger) -> AnyView {
    let row = |LedgerRow { request, outcome, fate }| {
        view! { <li><span>{request}</span> " " <b class=fate.tone()>{outcome}</b></li> }
    };
    let pill = is_linearizable.map(|holds| {
        let (class, icon, words) = match holds {
            true => ("verdict-pill tone-ok", "check", "Linearizable"),
            false => ("verdict-pill tone-bad", "cross", "Not linearizable"),
        };
        view! { <span class=class><Icon name=icon />{words}</span> }
    });
    view! {
        <ol class="ledger" aria-label="Requests">{rows.into_iter().map(row).collect_view()}</ol>
        <div class="run-verdict"><b>{verdict}</b> {pill} <p>{counts}</p> <p>{consequence}</p></div>
    }
    .into_any()
}
