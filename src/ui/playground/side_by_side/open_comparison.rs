//! Opens a comparison run: the differences on offer, and the dialog that chooses one.

use leptos::prelude::*;
use netsplit_guide::setup::{Change, can_compare_with, contrasting_class, prepare_change};
use netsplit_protocols::leaderless::node::{Conflicts, LeaderlessConfig, ReadRepair};
use netsplit_protocols::raft::node::{Break, RaftConfig, ReadPath};
use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::{Replay, RunRecord, ScenarioRef, Session, SessionError};
use netsplit_sim::protocol::Class;

use crate::ui::playground::run_state::{ComparisonRun, Dialog, RunState, use_run_state};

/// A difference that a comparison run can have: its label, and the change to the system.
type Variation = (&'static str, fn(&mut System));

/// The ways in which the user can make a comparison run differ from the main run. Each changes one thing, and leaves
/// other protocols' systems alone.
const VARIATIONS: [Variation; 12] = [
    ("With check-quorum", |system| edit_raft(system, |raft| raft.check_quorum = true)),
    ("Without check-quorum", |system| edit_raft(system, |raft| raft.check_quorum = false)),
    ("With pre-vote", |system| edit_raft(system, |raft| raft.pre_vote = true)),
    ("Without pre-vote", |system| edit_raft(system, |raft| raft.pre_vote = false)),
    ("Leader answers reads by itself (leases)", |system| edit_raft(system, |raft| raft.reads = ReadPath::Lease)),
    ("Leader asks a majority before each read", |system| edit_raft(system, |raft| raft.reads = ReadPath::ReadIndex)),
    ("Acknowledges before replicating (a rule off)", |system| {
        edit_raft(system, |raft| raft.break_it = raft.break_it.with(Break::AcknowledgeBeforeReplicating));
    }),
    ("The last writer wins", |system| edit_leaderless(system, |it| it.conflicts = Conflicts::LastWriterWins)),
    ("Conflicting versions stay side by side", |system| {
        edit_leaderless(system, |it| it.conflicts = Conflicts::Siblings)
    }),
    ("A read waits for one more replica", |system| edit_leaderless(system, |it| it.r = it.n.min(it.r + 1))),
    ("Fallback nodes cover for dead replicas", |system| edit_leaderless(system, |it| it.sloppy = true)),
    ("Reads repair before they answer", |system| edit_leaderless(system, |it| it.read_repair = ReadRepair::Blocking)),
];

/// Applies `change` to the system's configuration if it is Raft, and otherwise does nothing.
fn edit_raft(system: &mut System, change: impl FnOnce(&mut RaftConfig)) {
    if let System::Raft(raft) = system {
        change(raft);
    }
}

/// Applies `change` to the system's configuration if it is leaderless, and otherwise does nothing.
fn edit_leaderless(system: &mut System, change: impl FnOnce(&mut LeaderlessConfig)) {
    if let System::Leaderless(leaderless) = system {
        change(leaderless);
    }
}

/// The dialog that opens a side-by-side comparison run, in which the user chooses how it differs from the main run.
#[component]
pub(crate) fn ComparisonDialog() -> impl IntoView {
    let run_state = use_run_state();
    let Some(record) = run_state.record() else { return view! { <p>"There is no run yet."</p> }.into_any() };
    let Some(scenario) = run_state.scenario() else { return ().into_any() };
    let now = scenario.system.clone();
    let changes = VARIATIONS.into_iter().filter(|(_, change)| {
        let mut changed = now.clone();
        change(&mut changed);
        changed != now
    });
    let open = move |scenario: Scenario, record: RunRecord, difference: &str| {
        open_comparison(run_state, scenario, record, (Some("Original run".to_owned()), Some(difference.to_owned())));
        run_state.dialog.set(None);
    };
    let last = record.commands.get((record.applied as usize).wrapping_sub(1)).cloned();
    let without_last = last.map(|_| {
        let (scenario, mut record) = ((*scenario).clone(), record.clone());
        record.commands.truncate(record.applied as usize - 1);
        record.applied -= 1;
        view! {
            <button type="button" class="choice" on:click=move |_| open(scenario.clone(), record.clone(), "Without the last intervention")>
                "Without the last intervention"
            </button>
        }
    });
    let buttons = changes.map(|(words, change)| {
        let (mut changed, record) = ((*scenario).clone(), record.clone());
        change(&mut changed.system);
        view! {
            <button type="button" class="choice" on:click=move |_| open(changed.clone(), record.clone(), words)>
                {words}
            </button>
        }
    });
    let own = scenario.system.class(scenario.world.nodes);
    let others = Class::ALL.into_iter().filter(|class| Some(*class) != own && can_compare_with(*class, &scenario));
    let classes = others.map(|class| {
        let choose = move |_| {
            open_with_class(run_state, Some(class));
            run_state.dialog.set(None);
        };
        view! { <button type="button" class="choice" on:click=choose>{class.as_twin()}</button> }
    });
    let classes = classes.collect_view();
    view! {
        <p>"A second run beside this one, with the same seed, the same commands and the same clock. Choose what differs:"</p>
        <div class="choices">{classes} {without_last} {buttons.collect_view()}</div>
    }
    .into_any()
}

/// Opens a comparison run. The two labels are for the main run and the new one.
fn open_comparison(
    run_state: RunState,
    scenario: Scenario,
    record: RunRecord,
    (own, difference): (Option<String>, Option<String>),
) {
    match replay_in(&scenario, record) {
        Ok(session) => {
            let comparison = run_state.new_comparison();
            comparison.load(session, ScenarioRef::Inline(Box::new(scenario)));
            run_state.set_comparison(Some(ComparisonRun {
                run_state: comparison,
                main_label: own,
                label: difference,
                lesson_start: None,
                stores: None,
                remedy: None,
            }));
        }
        Err(error) => run_state.notice.set(Some(format!("This second run is not possible: {error}"))),
    }
}

/// Opens a comparison run in a PACELC class, as soon as the code of its protocol is there. Without a class, it is the one that
/// contrasts most with the current one.
pub(crate) fn compare_with_class(run_state: RunState, class: Option<Class>) {
    run_state.queue_change(move |code| Box::pin(async move { (code.compare_with_class)(run_state, class) }));
}

/// Opens the run that choosing a class in Setup would lead to.
pub(crate) fn open_with_class(run_state: RunState, class: Option<Class>) {
    let Some(class) = class.or_else(|| run_state.scenario().map(|it| contrasting_class(&it))) else { return };
    let earlier = run_state.scenarios_by_class.get_value();
    let notice = match run_state.with_playback(|it| prepare_change(it.session(), &Change::Class(class), &earlier)) {
        Some(Ok(rerun)) => {
            open_comparison(run_state, rerun.scenario, rerun.record, (None, None));
            if rerun.dropped_commands.is_empty() {
                return;
            }
            format!("Left out of the second run, which can’t do that: {}", rerun.dropped_commands.join("; "))
        }
        Some(Err(problems)) => format!("This second run is not possible: {}", SessionError::Scenario(problems)),
        None => return,
    };
    run_state.notice.set(Some(notice));
}

/// Replays a record's commands, at their original times, in another scenario. It skips actions on messages and timers that
/// don't exist there.
fn replay_in(scenario: &Scenario, record: RunRecord) -> Result<Session, String> {
    let at = record.at.time;
    let mut replay = Replay::new(scenario, record).map_err(|error| error.to_string())?;
    while !replay.advance_changed(u64::MAX).map_err(|error| error.to_string())? {}
    let mut session = replay.finish().map_err(|error| error.to_string())?;
    session.seek(at);
    Ok(session)
}

/// The button that opens the dialog for a side-by-side comparison run, or closes that run if one is open.
#[component]
pub(crate) fn ComparisonButton() -> impl IntoView {
    let run_state = use_run_state();
    let has_twin = Memo::new(move |_| run_state.comparison.read().is_some());
    view! {
        <button
            type="button"
            class="go quiet"
            aria-pressed=move || if has_twin.get() { "true" } else { "false" }
            on:click=move |_| if has_twin.get_untracked() { run_state.set_comparison(None) } else { run_state.dialog.set(Some(Dialog::Comparison)) }
        >
            "Second run"
        </button>
    }
}
