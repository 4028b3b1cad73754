//! The comparison run: the same seed and commands with one difference, shown next to the main run on the same clock.

mod open_comparison;
mod tallies;

use leptos::context::Provider;
use leptos::prelude::*;
use netsplit_session::lesson::{Remedy, StageHighlight};
use netsplit_session::session::Difference;
use netsplit_sim::base::{ClientId, SimTime};
use netsplit_sim::protocol::Class;
use netsplit_sim::sim::LinkSpec;
use netsplit_view::client_cards::{RequestSummary, ResponseStatus, recent_requests};
use netsplit_view::decisive::{MomentSubject, describe_moment};
use netsplit_view::describe::describe_record;
use netsplit_view::settings::class_obstacle;

use crate::ui::apps::Apps;
use crate::ui::details::SharedMetrics;
use crate::ui::run_state::{ComparisonRun, RunState, use_run_state};
use crate::ui::settings::classes::class_of;
use crate::ui::stage::{RulesOff, Stage};
use crate::ui::time_labels;
pub(crate) use open_comparison::{
    ComparisonButton, ComparisonDialog, compare_with_class, compare_with_contrasting_class,
};
use std::mem::discriminant;
use tallies::Tallies;

/// The cluster diagram of the main run and, if a comparison run is open, that run's diagram beside it.
#[component]
pub(crate) fn Stages() -> impl IntoView {
    let run_state = use_run_state();
    let has_twin = Memo::new(move |_| run_state.comparison.read().is_some());
    let found = Memo::new(move |_| {
        let comparison = run_state.comparison.get()?;
        // Two stores do different things anyway: where they diverge says nothing.
        if comparison.is_second_store() {
            return None;
        }
        let second = comparison.run_state;
        run_state.frame.track();
        second.frame.track();
        find_divergence(run_state, second)
    });
    // The effect's value: whether the two had diverged when last checked; `None` while there was one run only.
    Effect::new(move |had_parted: Option<Option<bool>>| {
        let comparison = run_state.comparison.get()?;
        let Some(found) = found.get().filter(|found| !found.is_other_system) else { return Some(false) };
        highlight_divergence(run_state, &comparison, found.difference);
        // A story keeps playing, and explains the difference itself.
        let is_told = run_state.reader.read_untracked().is_some();
        let is_new = had_parted == Some(Some(false)) && comparison.lesson_start.is_none() && !is_told;
        if is_new && run_state.status.get_untracked().is_playing {
            // This is noticed a frame or two late, so return both runs to the moment itself.
            run_state.update(|playback| {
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
                    <RunLabel side=0 found />
                </Show>
                <RulesOff />
                <Stage />
                <Apps />
            </div>
            {move || {
                run_state.comparison.get().map(|comparison| {
                    view! {
                        <div class="beside">
                            <RunLabel side=1 found />
                            <Provider value=comparison.run_state>
                                <RulesOff />
                                <Stage />
                                <Apps />
                            </Provider>
                        </div>
                        <ComparisonBar comparison found />
                    }
                })
            }}
        </div>
    }
}

/// The first difference between two runs, as far as both were shown.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Divergence {
    difference: Difference,
    /// A description of the record that differs.
    description: String,
    /// Whether the two run different systems, which differ in everything: where they diverge says nothing.
    is_other_system: bool,
}

impl Divergence {
    /// The earliest time at which either run reached the first trace record that differs.
    fn at(&self) -> SimTime {
        self.difference.first.into_iter().chain(self.difference.second).min().unwrap_or_default()
    }

    /// Whether the run on this side (0 or 1) reached the differing record first.
    fn is_first_in(&self, side: usize) -> bool {
        let when = if side == 0 { self.difference.first } else { self.difference.second };
        when == Some(self.at())
    }
}

/// The name of the main run (`side` 0) or the comparison run (1), and a mark if it diverged first.
#[component]
fn RunLabel(side: usize, found: Memo<Option<Divergence>>) -> impl IntoView {
    let run_state = use_run_state();
    let comparison = run_state.comparison.get_untracked().map_or(run_state, |comparison| comparison.run_state);
    let now = class_of(if side == 0 { run_state } else { comparison });
    let name = move || {
        run_state
            .comparison
            .get()
            .map(|comparison| run_label(if side == 0 { comparison.main_label } else { comparison.label }, now.get()))
    };
    let parts_here = Memo::new(move |_| {
        let since =
            run_state.comparison.read().as_ref().and_then(|comparison| comparison.lesson_start).unwrap_or_default();
        let has_remedy = run_state.comparison.read().as_ref().is_some_and(|comparison| comparison.remedy.is_some());
        !has_remedy
            && found
                .read()
                .as_ref()
                .is_some_and(|found| found.is_first_in(side) && found.at() >= since && !found.is_other_system)
    });
    // A comparison by PACELC class shows a class selector in place of its name.
    let is_of_class =
        move || side == 1 && run_state.comparison.read().as_ref().is_some_and(ComparisonRun::compares_classes);
    // Some embedded views have no metrics to count from.
    let is_measured = use_context::<SharedMetrics>().is_some();
    let has_counts = move || {
        is_measured && run_state.comparison.read().as_ref().is_some_and(|comparison| !comparison.is_second_store())
    };
    view! {
        <p class="label">
            {move || if is_of_class() { view! { <ComparisonClassSelect now /> }.into_any() } else { name().into_any() }}
            <Show when=move || parts_here.get()>
                <span class="parts-here">" ◆ diverges here"</span>
            </Show>
        </p>
        {move || match run_state.tracked_scenario().is_some_and(|scenario| scenario.story.is_of_database()) {
            true => isolated_client_outcomes(if side == 0 { run_state } else { comparison }).into_any(),
            false => has_counts().then(|| view! { <Tallies side /> }).into_any(),
        }}
    }
}

/// Lists the outcome of each request by the client on the minority side of the partition. Both runs' diagrams may look
/// the same in the end, while these outcomes differ.
fn isolated_client_outcomes(run_state: RunState) -> impl IntoView {
    let one = |RequestSummary { request: asked, outcome: told, status: tone }| {
        let was = (tone == ResponseStatus::Lost).then(|| view! { <s>"ok"</s> " " });
        view! { <li class=tone.class()><b>{asked}</b> " " {was} {told}</li> }
    };
    let all = move || {
        run_state.frame.track();
        run_state
            .with_playback(|playback| recent_requests(playback, ClientId(0)))
            .into_iter()
            .flatten()
            .map(one)
            .collect_view()
    };
    view! { <ol class="receipts" aria-label="What became of Alice's requests">{all}</ol> }
}

/// Chooses the PACELC class of the comparison run.
#[component]
fn ComparisonClassSelect(now: Memo<Option<Class>>) -> impl IntoView {
    let run_state = use_run_state();
    let options = move || {
        let scenario = run_state.scenario();
        let possible = move |class: &Class| scenario.as_ref().is_none_or(|it| class_obstacle(*class, it).is_none());
        let option = |class: Class| {
            view! { <option value=class.name() prop:selected=move || now.get() == Some(class)>{class.as_twin()}</option> }
        };
        Class::ALL.into_iter().filter(possible).map(option).collect_view()
    };
    let choose = move |event| {
        let name = event_target_value(&event);
        if let Some(class) = Class::ALL.into_iter().find(|class| class.name() == name) {
            compare_with_class(run_state, class);
        }
    };
    view! {
        <select aria-label="Class of the run on the right" on:change=choose>{options}</select>
    }
}

/// The label of a run in a pair. Unless one is given, it is derived from the run's PACELC class, which may change while
/// both are shown.
pub(crate) fn run_label(given: Option<String>, now: Option<Class>) -> String {
    given.unwrap_or_else(|| now.map_or_else(|| NO_CLASS.to_owned(), Class::as_twin))
}

/// Highlights the node, client or link where the two runs first differ, in the diagram of each run that has got there.
fn highlight_divergence(first: RunState, comparison: &ComparisonRun, difference: Difference) {
    let since = comparison.lesson_start.unwrap_or_default();
    for (run_state, when) in [(first, difference.first), (comparison.run_state, difference.second)] {
        let moment = run_state
            .with_playback(|playback| describe_moment(playback.session().cluster(), difference.record))
            .flatten();
        let Some(moment) = moment.filter(|_| when.is_some_and(|when| when >= since)) else { continue };
        let ends = match moment.subject {
            MomentSubject::Message { from, to, .. } => {
                vec![StageHighlight::End(from), StageHighlight::End(to), StageHighlight::Link(LinkSpec::both(from, to))]
            }
            MomentSubject::Endpoint(end) => vec![StageHighlight::End(end)],
            MomentSubject::Operation(_) | MomentSubject::Cluster => continue,
        };
        run_state.guided.highlights.set(ends);
    }
}

/// Says where the two runs diverge, once they have, and holds the controls for the pair.
#[component]
fn ComparisonBar(comparison: ComparisonRun, found: Memo<Option<Divergence>>) -> impl IntoView {
    let run_state = use_run_state();
    let since = comparison.lesson_start;
    let in_front = move || run_state.swap_with_comparison();
    if comparison.is_second_store() {
        return view! {
            <div class="parting">
                <p>"Two stores on the same servers: a cut, a crash or a wrong clock happens to both. "
                    <span class="quiet">"The timeline, the log and the inspector show the one on the left."</span></p>
                <button type="button" class="link" on:click=move |_| in_front()>"Swap sides"</button>
            </div>
        }
        .into_any();
    }
    if let Some(remedy) = comparison.remedy {
        return remedy_tradeoffs(run_state, &remedy).into_any();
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
            let said = since.is_none().then_some(found.description);
            let is_there = move || run_state.status.get().time == at;
            view! {
                <span>"They diverge at " <b>{time_labels::format_time(at)}</b> {said.map(|words| format!(": {words}"))} ". "</span>
                {move || if is_there() {
                    view! { <span>"Both are paused here. Press Play to go on."</span> }.into_any()
                } else {
                    view! {
                        <button type="button" class="link" on:click=move |_| { run_state.update(|playback| playback.seek(at)); }>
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
            {move || run_state.guided.allowed_tools.read().is_none().then(|| view! {
                <label>
                    <input
                        type="checkbox"
                        prop:checked=run_state.applies_to_both
                        on:change=move |event| run_state.applies_to_both.set(event_target_checked(&event))
                    />
                    " Do the same in both runs"
                </label>
            })}
            {since.is_none().then(|| view! {
                <button type="button" class="link" on:click=move |_| in_front()>"Swap sides"</button>
                <button type="button" class="link" on:click=move |_| run_state.set_comparison(None)>"Close the twin"</button>
            })}
        </div>
    }
    .into_any()
}

/// What the changed setting prevents, what it costs and what it doesn't fix, revealed once both runs have ended.
fn remedy_tradeoffs(run_state: RunState, remedy: &Remedy) -> impl IntoView + use<> {
    let item = |name: String, text: &str| view! { <p><b>{name}</b> " " {text.to_owned()}</p> };
    let there = format!("With {} = {}:", remedy.setting, remedy.there);
    let is_over = Memo::new(move |_| {
        let end = run_state.reader.read().as_ref().map(|reader| reader.schedule.end);
        end.is_none_or(|end| run_state.status.read().time >= end)
    });
    view! {
        <div class="parting remedy" class:over=is_over>
            {item(there, &remedy.saves)} {item("It costs:".to_owned(), &remedy.costs)}
            {remedy.leaves.as_ref().map(|leaves| item("But:".to_owned(), leaves))}
        </div>
    }
}

/// The first record that differs, as far as both runs were shown. Described as in the second run, if it has that record.
fn find_divergence(first: RunState, second: RunState) -> Option<Divergence> {
    first
        .with_playback(|one| {
            second.with_playback(|other| {
                let (one, other) = (one.session().cluster(), other.session().cluster());
                let difference = one.first_difference(other)?;
                let line =
                    describe_record(other, difference.record).or_else(|| describe_record(one, difference.record));
                let is_other_system = discriminant(one) != discriminant(other);
                Some(Divergence { difference, description: line.unwrap_or_default(), is_other_system })
            })
        })
        .flatten()
        .flatten()
}

/// The label of a run that has no PACELC class, because a rule is switched off or there is only one node.
const NO_CLASS: &str = "without a class";
