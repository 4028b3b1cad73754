//! Opens a second run: the differences on offer, and the dialog that chooses one.

use leptos::prelude::*;
use netsplit_protocols::leaderless::node::{Conflicts, LeaderlessConfig, ReadRepair};
use netsplit_protocols::raft::node::{Break, RaftConfig, ReadPath};
use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::{Replay, RunRecord, ScenarioRef, Session};
use netsplit_sim::protocol::Class;
use netsplit_view::settings::{class_obstacle, comparison_class, keep_in_reach, with_class};

use crate::ui::lab::{Dialog, Lab, Twin, use_lab};

/// A possible difference of a twin: its label, and the change that it makes to the system.
type Change = (&'static str, fn(&mut System));

/// The differences on offer. Each changes one thing, and leaves other protocols' systems alone.
const CHANGES: [Change; 12] = [
    ("with check-quorum", |system| raft(system, |raft| raft.check_quorum = true)),
    ("without check-quorum", |system| raft(system, |raft| raft.check_quorum = false)),
    ("with pre-vote", |system| raft(system, |raft| raft.pre_vote = true)),
    ("without pre-vote", |system| raft(system, |raft| raft.pre_vote = false)),
    ("leader answers reads by itself (leases)", |system| raft(system, |raft| raft.reads = ReadPath::Lease)),
    ("leader asks a majority before each read", |system| raft(system, |raft| raft.reads = ReadPath::ReadIndex)),
    ("confirms before replicating (a rule off)", |system| {
        raft(system, |raft| raft.break_it = raft.break_it.with(Break::AcknowledgeBeforeReplicating));
    }),
    ("the last writer wins", |system| leaderless(system, |it| it.conflicts = Conflicts::LastWriterWins)),
    ("conflicting versions stay side by side", |system| leaderless(system, |it| it.conflicts = Conflicts::Siblings)),
    ("a read waits for one more replica", |system| leaderless(system, |it| it.r = it.n.min(it.r + 1))),
    ("others stand in for dead replicas", |system| leaderless(system, |it| it.sloppy = true)),
    ("reads repair before they answer", |system| leaderless(system, |it| it.read_repair = ReadRepair::Blocking)),
];

fn raft(system: &mut System, change: impl FnOnce(&mut RaftConfig)) {
    if let System::Raft(raft) = system {
        change(raft);
    }
}

fn leaderless(system: &mut System, change: impl FnOnce(&mut LeaderlessConfig)) {
    if let System::Leaderless(leaderless) = system {
        change(leaderless);
    }
}

/// The dialog that chooses the difference.
#[component]
pub(crate) fn ChooseTwin() -> impl IntoView {
    let lab = use_lab();
    let Some(record) = lab.record() else { return view! { <p>"There is no run yet."</p> }.into_any() };
    let Some(scenario) = lab.scenario() else { return ().into_any() };
    let now = scenario.system.clone();
    let changes = CHANGES.into_iter().filter(|(_, change)| {
        let mut changed = now.clone();
        change(&mut changed);
        changed != now
    });
    let open = move |scenario: Scenario, record: RunRecord, difference: &str| {
        open(lab, scenario, record, (Some("this run".to_owned()), Some(difference.to_owned())));
        lab.dialog.set(None);
    };
    let last = record.commands.get((record.applied as usize).wrapping_sub(1)).cloned();
    let without_last = last.map(|_| {
        let (scenario, mut record) = ((*scenario).clone(), record.clone());
        record.commands.truncate(record.applied as usize - 1);
        record.applied -= 1;
        view! {
            <button type="button" class="choice" on:click=move |_| open(scenario.clone(), record.clone(), "without the last intervention")>
                "without the last intervention"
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
    let others =
        Class::ALL.into_iter().filter(|class| Some(*class) != own && class_obstacle(*class, &scenario).is_none());
    let classes = others.map(|class| {
        let choose = move |_| {
            open_class(lab, class);
            lab.dialog.set(None);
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

/// Opens a twin. The two names are for the main run and for the twin.
fn open(lab: Lab, scenario: Scenario, record: RunRecord, (own, difference): (Option<String>, Option<String>)) {
    match beside(&scenario, record) {
        Ok(session) => {
            let twin = lab.beside();
            twin.load(session, ScenarioRef::Inline(Box::new(scenario)));
            lab.set_twin(Some(Twin { lab: twin, own, difference, lesson: None, stores: None, remedy: None }));
        }
        Err(error) => lab.notice.set(Some(format!("This second run is not possible: {error}"))),
    }
}

/// Opens a twin of another class, the one that shows most.
pub(crate) fn open_both(lab: Lab) {
    let Some(scenario) = lab.scenario() else { return };
    let own = scenario.system.class(scenario.world.nodes);
    open_class(lab, own.map_or(Class::ALL[0], |own| comparison_class(own, &scenario)));
}

/// Opens a twin of a class.
pub(crate) fn open_class(lab: Lab, class: Class) {
    let (Some(record), Some(scenario)) = (lab.record(), lab.scenario()) else { return };
    let mut other = with_class(class, &scenario, &lab.former_classes.get_value());
    keep_in_reach(&mut other, &record.commands);
    open(lab, other, record, (None, None));
}

/// The session of a twin: replays all commands at their times.
fn beside(scenario: &Scenario, record: RunRecord) -> Result<Session, String> {
    let at = record.at.time;
    let mut session = Replay::new(scenario, record).and_then(Replay::finish).map_err(|error| error.to_string())?;
    session.seek(at);
    Ok(session)
}

/// The button that opens the dialog, or closes the twin.
#[component]
pub(crate) fn TwinKey() -> impl IntoView {
    let lab = use_lab();
    let has_twin = Memo::new(move |_| lab.twin.read().is_some());
    view! {
        <button
            type="button"
            class="go quiet"
            aria-pressed=move || if has_twin.get() { "true" } else { "false" }
            on:click=move |_| if has_twin.get_untracked() { lab.set_twin(None) } else { lab.dialog.set(Some(Dialog::Twin)) }
        >
            "Second run"
        </button>
    }
}
