//! The comparison run: the same seed and commands with one difference, shown next to the main run on the same clock.

mod open_comparison;
mod run_card;

use leptos::context::Provider;
use leptos::prelude::*;
use netsplit_session::lesson::{Remedy, StageHighlight};
use netsplit_session::session::Difference;
use netsplit_sim::base::SimTime;
use netsplit_sim::base::deferred::Deferred;
use netsplit_sim::deferred;
use netsplit_sim::protocol::Class;
use netsplit_sim::sim::LinkSpec;
use netsplit_view::family::describe_record;
use netsplit_view::playback::decisive_moment::{MomentSubject, describe_moment};

use crate::ui::kit::time_labels;
use crate::ui::playground::boards::apps;
use crate::ui::playground::run_state::{ComparisonRun, RunState, use_run_state};
use crate::ui::playground::stage::{RulesOff, Stage};

pub(crate) use open_comparison::{ComparisonButton, ComparisonDialog, compare_with_class, open_with_class};

/// The stage of the main run. If a comparison run is open, each of the two has a card of its own.
#[component]
pub(crate) fn Stages() -> impl IntoView {
    let run_state = use_run_state();
    // Whatever opens a second run has linked its code.
    let code = || deferred!(LINKED, &CODE);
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
        (code().find_divergence)(run_state, second)
    });
    // The effect's value: whether the two had diverged when last checked; `None` while there was one run only.
    Effect::new(move |had_parted: Option<Option<bool>>| {
        let comparison = run_state.comparison.get()?;
        let Some(found) = found.get().filter(|found| !found.is_unrelated) else { return Some(false) };
        (code().highlight_divergence)(run_state, &comparison, found.difference);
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
    let (pair, cover) = (move || run_state.comparison.get(), run_state.guided.cover);
    let has_two_stores = move || run_state.comparison.read().as_ref().is_some_and(ComparisonRun::is_second_store);
    view! {
        <div class="stages" class:two=has_twin class:stores=has_two_stores class:covered=move || cover.read().is_some()>
            {move || cover.get().map(|cover| untrack(|| cover.run()))}
            <div class="beside" class:run-card=has_twin>
                {move || pair().map(|pair| (code().heading)(run_state, &pair, found))}
                <RulesOff />
                <Stage />
                {apps::place()}
                {move || pair().map(|pair| (code().results)(run_state, &pair))}
            </div>
            {move || pair().map(|pair| (code().second_run)(run_state, pair, found))}
        </div>
    }
}

/// The functions that only a pair of runs needs.
struct ComparisonCode {
    find_divergence: fn(RunState, RunState) -> Option<Divergence>,
    highlight_divergence: fn(RunState, &ComparisonRun, Difference),
    heading: fn(RunState, &ComparisonRun, Memo<Option<Divergence>>) -> AnyView,
    results: fn(RunState, &ComparisonRun) -> AnyView,
    second_run: fn(RunState, ComparisonRun, Memo<Option<Divergence>>) -> AnyView,
}

static LINKED: Deferred<&ComparisonCode> = Deferred::unlinked();

/// Makes them available. Only a later module may call this.
pub(super) fn link() {
    LINKED.link(&CODE);
}

static CODE: ComparisonCode = ComparisonCode {
    find_divergence,
    highlight_divergence,
    heading: |run_state, pair, found| run_card::heading(run_state, pair, 0, found).into_any(),
    results: |run_state, pair| run_card::results(run_state, pair, 0).into_any(),
    second_run,
};

/// The comparison run's card, and the bar under both.
fn second_run(run_state: RunState, comparison: ComparisonRun, found: Memo<Option<Divergence>>) -> AnyView {
    let (named, results) = (comparison.clone(), run_card::results(run_state, &comparison, 1));
    let second = comparison.run_state;
    view! {
        <div class="beside run-card">
            {move || run_card::heading(run_state, &named, 1, found)}
            <Provider value=second>
                <RulesOff />
                <Stage />
                {apps::place()}
            </Provider>
            {results}
        </div>
        <ComparisonBar comparison found />
    }
    .into_any()
}

/// The first difference between two runs, as far as both were shown.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Divergence {
    difference: Difference,
    /// A description of the record that differs.
    description: String,
    /// Whether the two run different protocols or databases, which differ in everything: where they diverge says
    /// nothing.
    is_unrelated: bool,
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

/// The label of a run in a pair. Unless one is given, it is derived from the run's PACELC class, which may change while
/// both are shown.
pub(crate) fn run_label(given: Option<String>, now: Option<Class>) -> String {
    given.unwrap_or_else(|| now.map_or_else(|| NO_CLASS.to_owned(), Class::as_twin))
}

/// Highlights the node, client or link where the two runs first differ, in the diagram of each run that has got there.
fn highlight_divergence(first: RunState, comparison: &ComparisonRun, difference: Difference) {
    // Runs that were skipped to their ends get here late, and by then a lesson has highlighted its result.
    if comparison.lesson_start.is_some() && first.guided.highlights_result.get_untracked() {
        return;
    }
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

/// Says where the two runs diverge, once they have, and holds the controls for the pair. A lesson says that itself.
#[component]
fn ComparisonBar(comparison: ComparisonRun, found: Memo<Option<Divergence>>) -> impl IntoView {
    let run_state = use_run_state();
    if comparison.lesson_start.is_some() {
        return ().into_any();
    }
    if let Some(remedy) = comparison.remedy {
        return remedy_tradeoffs(run_state, &remedy).into_any();
    }
    let is_store = comparison.is_second_store();
    let told = move || match found.get() {
        _ if is_store => "Two stores on the same nodes: every fault hits both.".into_any(),
        Some(found) if found.is_unrelated => "Same clients, same faults.".into_any(),
        Some(found) => {
            let at = found.at();
            view! {
                "They diverge at " <b>{time_labels::format_time(at)}</b> ": " {found.description} ". "
                <button type="button" class="link" on:click=move |_| _ = run_state.update(|playback| playback.seek(at))>"Go there"</button>
            }
            .into_any()
        }
        None => "So far both runs are identical.".into_any(),
    };
    view! {
        <div class="parting">
            <p>{told}</p>
            <label hidden=move || is_store || run_state.guided.allowed_tools.read().is_some()>
                <input
                    type="checkbox"
                    role="switch"
                    prop:checked=run_state.applies_to_both
                    on:change=move |event| run_state.applies_to_both.set(event_target_checked(&event))
                />
                "Do the same in both runs"
            </label>
            <button type="button" class="link" title="The panel shows the first run" on:click=move |_| run_state.swap_with_comparison()>"Swap sides"</button>
            <button type="button" class="link" hidden=is_store on:click=move |_| run_state.set_comparison(None)>"Close the second run"</button>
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
    let (own, beside) = (first.scenario()?, second.scenario()?);
    let are_databases = own.story.is_of_database() && own.id != beside.id;
    let is_unrelated = are_databases || own.system.name() != beside.system.name();
    first
        .with_playback(|one| {
            second.with_playback(|other| {
                let (one, other) = (one.session().cluster(), other.session().cluster());
                let difference = one.first_difference(other)?;
                let line =
                    describe_record(other, difference.record).or_else(|| describe_record(one, difference.record));
                Some(Divergence { difference, description: line.unwrap_or_default(), is_unrelated })
            })
        })
        .flatten()
        .flatten()
}

/// The label of a run that has no PACELC class, because a rule is switched off or there is only one node.
const NO_CLASS: &str = "without a class";
