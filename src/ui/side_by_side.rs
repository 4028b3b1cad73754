//! The twin: a run with the same seed and commands and one difference, shown beside the main run on the same clock.

use crate::base::SimTime;
use crate::lesson::{Mark, Remedy, Scenario, System};
use crate::protocol::Class;
use crate::protocol::leaderless::{Conflicts, LeaderlessConfig, ReadRepair};
use crate::protocol::raft::{Break, RaftConfig, ReadPath};
use crate::session::{Difference, Replay, RunRecord, ScenarioRef, Session};
use crate::sim::Wire;
use crate::ui::desk::title::Tallies;
use crate::ui::details::Measured;
use crate::ui::lab::{Dialog, Lab, Twin, use_lab};
use crate::ui::time_labels;
use crate::view::apps::ui::Apps;
use crate::view::decisive::{About, decisive};
use crate::view::describe::line_of;
use crate::view::settings::keep_in_reach;
use crate::view::settings::ui::classes::class_of;
use crate::view::stage::ui::{RulesOff, Stage};
use leptos::context::Provider;
use leptos::prelude::*;
use std::mem::discriminant;

/// One stage, or two side by side.
#[component]
pub(crate) fn Stages() -> impl IntoView {
    let lab = use_lab();
    let has_twin = Memo::new(move |_| lab.twin.read().is_some());
    let found = Memo::new(move |_| {
        let twin = lab.twin.get()?;
        // Two stores do different things anyway: where they diverge says nothing.
        if twin.is_store() {
            return None;
        }
        let second = twin.lab;
        lab.frame.track();
        second.frame.track();
        parting(lab, second)
    });
    // The effect's value: whether the two had diverged when last checked; `None` while there was one run only.
    Effect::new(move |had_parted: Option<Option<bool>>| {
        let twin = lab.twin.get()?;
        let Some(found) = found.get().filter(|found| !found.is_other_system) else { return Some(false) };
        mark(lab, &twin, found.difference);
        // A story goes on, and says itself what differs.
        let is_told = lab.reader.read_untracked().is_some();
        let is_new = had_parted == Some(Some(false)) && twin.lesson.is_none() && !is_told;
        if is_new && lab.clock.get_untracked().is_playing {
            // This is noticed a frame or two late, so return both runs to the moment itself.
            lab.change(|playback| {
                playback.pause();
                playback.seek(found.at());
            });
        }
        Some(true)
    });
    view! {
        <div class="stages" class:two=move || has_twin.get()>
            <div class="beside">
                <Show when=move || has_twin.get()>
                    <Label side=0 found />
                </Show>
                <RulesOff />
                <Stage />
                <Apps />
            </div>
            {move || {
                lab.twin.get().map(|twin| {
                    view! {
                        <div class="beside">
                            <Label side=1 found />
                            <Provider value=twin.lab>
                                <RulesOff />
                                <Stage />
                                <Apps />
                            </Provider>
                        </div>
                        <Parting twin found />
                    }
                })
            }}
        </div>
    }
}

/// The first difference between two runs, as far as both were shown.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Found {
    difference: Difference,
    /// A description of the record that differs.
    words: String,
    /// Whether the two run different systems, which differ in everything: where they diverge says nothing.
    is_other_system: bool,
}

impl Found {
    fn at(&self) -> SimTime {
        self.difference.first.into_iter().chain(self.difference.second).min().unwrap_or_default()
    }

    /// Whether this run is the one that diverged first.
    fn is_in(&self, side: usize) -> bool {
        let when = if side == 0 { self.difference.first } else { self.difference.second };
        when == Some(self.at())
    }
}

/// The name of one of the two runs, and a mark if it diverged first.
#[component]
fn Label(side: usize, found: Memo<Option<Found>>) -> impl IntoView {
    let lab = use_lab();
    let twin = lab.twin.get_untracked().map_or(lab, |twin| twin.lab);
    let now = class_of(if side == 0 { lab } else { twin });
    let name =
        move || lab.twin.get().map(|twin| name_beside(if side == 0 { twin.own } else { twin.difference }, now.get()));
    let parts_here = Memo::new(move |_| {
        let since = lab.twin.read().as_ref().and_then(|twin| twin.lesson).unwrap_or_default();
        let has_remedy = lab.twin.read().as_ref().is_some_and(|twin| twin.remedy.is_some());
        !has_remedy
            && found
                .read()
                .as_ref()
                .is_some_and(|found| found.is_in(side) && found.at() >= since && !found.is_other_system)
    });
    // A run of another class can change its class where its name stands.
    let is_of_class = move || side == 1 && lab.twin.read().as_ref().is_some_and(Twin::is_of_class);
    // Frames have no title, and count nothing.
    let is_measured = use_context::<Measured>().is_some();
    let has_counts = move || is_measured && lab.twin.read().as_ref().is_some_and(|twin| !twin.is_store());
    view! {
        <p class="label">
            {move || if is_of_class() { view! { <ClassBeside now /> }.into_any() } else { name().into_any() }}
            <Show when=move || parts_here.get()>
                <span class="parts-here">" ◆ diverges here"</span>
            </Show>
        </p>
        <Show when=has_counts><Tallies side /></Show>
    }
}

/// Chooses the class of the run beside the main one.
#[component]
fn ClassBeside(now: Memo<Option<Class>>) -> impl IntoView {
    let lab = use_lab();
    let options = move || {
        let scenario = lab.scenario();
        let possible = move |class: &Class| scenario.as_ref().is_none_or(|it| class.obstacle(it).is_none());
        let option = |class: Class| {
            view! { <option value=class.name() prop:selected=move || now.get() == Some(class)>{class.as_twin()}</option> }
        };
        Class::ALL.into_iter().filter(possible).map(option).collect_view()
    };
    let choose = move |event| {
        let name = event_target_value(&event);
        if let Some(class) = Class::ALL.into_iter().find(|class| class.name() == name) {
            open_class(lab, class);
        }
    };
    view! {
        <select aria-label="Class of the run on the right" on:change=choose>{options}</select>
    }
}

/// The name of a run in a pair. Without a given name, it follows from the system, which may change while both are shown.
pub(crate) fn name_beside(given: Option<String>, now: Option<Class>) -> String {
    given.unwrap_or_else(|| now.map_or_else(|| NO_CLASS.to_owned(), Class::as_twin))
}

/// Highlights what differed first, on each stage where it has happened.
fn mark(first: Lab, twin: &Twin, difference: Difference) {
    let since = twin.lesson.unwrap_or_default();
    for (lab, when) in [(first, difference.first), (twin.lab, difference.second)] {
        let moment = lab.read(|playback| decisive(playback.session().cluster(), difference.record)).flatten();
        let Some(moment) = moment.filter(|_| when.is_some_and(|when| when >= since)) else { continue };
        let ends = match moment.about {
            About::Message { from, to, .. } => vec![Mark::End(from), Mark::End(to), Mark::Link(Wire::both(from, to))],
            About::End(end) => vec![Mark::End(end)],
            About::Operation(_) | About::All => continue,
        };
        lab.guided.marked.set(ends);
    }
}

/// Tells where the two runs diverge, once they have, and has the controls for the pair.
#[component]
fn Parting(twin: Twin, found: Memo<Option<Found>>) -> impl IntoView {
    let lab = use_lab();
    let since = twin.lesson;
    let in_front = move || lab.change_places();
    if twin.is_store() {
        return view! {
            <div class="parting">
                <p>"Two stores on the same servers: a cut, a crash or a wrong clock happens to both. "
                    <span class="quiet">"The timeline, the log and the inspector show the one on the left."</span></p>
                <button type="button" class="link" on:click=move |_| in_front()>"Swap sides"</button>
            </div>
        }
        .into_any();
    }
    if let Some(remedy) = twin.remedy {
        return outcome_of(lab, &remedy).into_any();
    }
    let told = move || {
        match found.get() {
        Some(found) if found.is_other_system => {
            view! { <span>"Two systems, with the same people and the same cuts. Compare what each person is told."</span> }.into_any()
        }
        Some(found) if since.is_some_and(|since| found.at() < since) => {
            view! { <span>"One setting differs, so the two runs differ from the start."</span> }.into_any()
        }
        Some(found) => {
            let at = found.at();
            let said = since.is_none().then_some(found.words);
            let is_there = move || lab.clock.get().time == at;
            view! {
                <span>"They diverge at " <b>{time_labels::seconds(at)}</b> {said.map(|words| format!(": {words}"))} ". "</span>
                {move || if is_there() {
                    view! { <span>"Both are paused here. Press Play to go on."</span> }.into_any()
                } else {
                    view! {
                        <button type="button" class="link" on:click=move |_| { lab.change(|playback| playback.seek(at)); }>
                            "Go there"
                        </button>
                    }
                    .into_any()
                }}
            }
            .into_any()
        }
        None => view! { <span>"So far both runs are identical."</span> }.into_any(),
    }
    };
    view! {
        <div class="parting">
            <p>{told} <span class="quiet">" The timeline shows the run on the left."</span></p>
            {move || lab.guided.allowed.read().is_none().then(|| view! {
                <label>
                    <input
                        type="checkbox"
                        prop:checked=lab.in_both
                        on:change=move |event| lab.in_both.set(event_target_checked(&event))
                    />
                    " Do the same in both runs"
                </label>
            })}
            {since.is_none().then(|| view! {
                <button type="button" class="link" on:click=move |_| in_front()>"Swap sides"</button>
                <button type="button" class="link" on:click=move |_| lab.set_twin(None)>"Close the twin"</button>
            })}
        </div>
    }
    .into_any()
}

/// What a setting saves, costs and does not save, once both runs have shown it.
fn outcome_of(lab: Lab, remedy: &Remedy) -> impl IntoView + use<> {
    let item = |name: String, text: &str| view! { <p><b>{name}</b> " " {text.to_owned()}</p> };
    let there = format!("With {} = {}:", remedy.setting, remedy.there);
    let is_over = Memo::new(move |_| {
        let end = lab.reader.read().as_ref().map(|reader| reader.course.end);
        end.is_none_or(|end| lab.clock.read().time >= end)
    });
    view! {
        <div class="parting remedy" class:over=is_over>
            {item(there, &remedy.saves)} {item("The price:".to_owned(), &remedy.costs)}
            {remedy.leaves.as_ref().map(|leaves| item("But:".to_owned(), leaves))}
        </div>
    }
}

/// The first record that differs, as far as both runs were shown. Described as in the second run, if it has that record.
fn parting(first: Lab, second: Lab) -> Option<Found> {
    first
        .read(|one| {
            second.read(|other| {
                let (one, other) = (one.session().cluster(), other.session().cluster());
                let difference = one.first_difference(other)?;
                let line = line_of(other, difference.record).or_else(|| line_of(one, difference.record));
                let is_other_system = discriminant(one) != discriminant(other);
                Some(Found { difference, words: line.unwrap_or_default(), is_other_system })
            })
        })
        .flatten()
        .flatten()
}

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
    let others = Class::ALL.into_iter().filter(|class| Some(*class) != own && class.obstacle(&scenario).is_none());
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
    open_class(lab, own.map_or(Class::ALL[0], |own| own.beside(&scenario)));
}

/// Opens a twin of a class.
pub(crate) fn open_class(lab: Lab, class: Class) {
    let (Some(record), Some(scenario)) = (lab.record(), lab.scenario()) else { return };
    let mut other = class.applied(&scenario, &lab.former_classes.get_value());
    keep_in_reach(&mut other, &record.commands);
    open(lab, other, record, (None, None));
}

/// The name of a run without a class: a rule is switched off, or there is one server only.
const NO_CLASS: &str = "without a class";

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
