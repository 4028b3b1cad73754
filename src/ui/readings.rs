//! The readings, the most important ones first. Each has a file with its text, which also says when it applies; the numbers come
//! from `view`.

mod answered;
mod consistency;
mod costs;
mod grades;
mod headline;
mod leaders;
mod parts;
mod promises;
mod replicas;
mod traffic;
mod uncommitted;
mod untold;

use leptos::prelude::*;
use netsplit_session::lesson::{Reading as Asked, System};
use netsplit_sim::base::OpId;
use netsplit_view::readings::{Costs, Grades, Meter, Readings};
use netsplit_view::stage::SeenBy;

use crate::ui::deferred::use_whole;
use crate::ui::details::Beat;
use crate::ui::lab::{Lab, use_lab};
use grades::GradesReading;

/// All readings, in their order. At first they are a row of figures; what they mean in detail is shown on demand.
const ALL: [Reading; 10] = [
    headline::READING,
    promises::READING,
    consistency::READING,
    untold::READING,
    answered::READING,
    replicas::READING,
    costs::READING,
    leaders::READING,
    uncommitted::READING,
    traffic::READING,
];

/// A name by which lessons ask for a reading, and whether it applies to a system then.
type AskedFor = (Asked, fn(&System) -> bool);

#[derive(Clone, Copy)]
struct Reading {
    title: &'static str,
    asked: &'static [AskedFor],
    /// Whether it has a value. Until then it is not there.
    has: fn(&Readings) -> bool,
    view: fn(Shown) -> AnyView,
}

impl Reading {
    /// Whether it has a column for each of two runs. Any other is shown once for each of them.
    fn has_columns(self) -> bool {
        self.title == costs::READING.title
    }
}

fn always(_: &System) -> bool {
    true
}

fn is_leaderless(system: &System) -> bool {
    !system.has_leaders()
}

/// The data that readings are rendered from.
#[derive(Clone, Copy)]
struct Shown {
    lab: Lab,
    readings: Memo<Option<Readings>>,
    taken: Taken,
}

impl Shown {
    /// Text that updates with the run.
    fn words(self, words: fn(Lab, &Readings) -> AnyView) -> AnyView {
        (move || self.readings.read().as_ref().map(|all| words(self.lab, all))).into_any()
    }
}

/// The page's meter. It outlives the tab, so that nothing is checked twice.
#[derive(Clone, Copy)]
pub(crate) struct Taken {
    meter: StoredValue<Meter, LocalStorage>,
    /// The meter of the run beside the main one.
    beside: StoredValue<Meter, LocalStorage>,
    shows_order: RwSignal<bool>,
    shows_more: RwSignal<bool>,
}

impl Taken {
    pub(crate) fn new() -> Taken {
        Taken {
            meter: StoredValue::new_local(Meter::default()),
            beside: StoredValue::new_local(Meter::default()),
            shows_order: RwSignal::new(false),
            shows_more: RwSignal::new(false),
        }
    }

    /// The meter of a run.
    fn of(self, lab: Lab) -> StoredValue<Meter, LocalStorage> {
        if lab.prefix.is_empty() { self.meter } else { self.beside }
    }

    fn read(self, lab: Lab) -> Option<Readings> {
        lab.read(|playback| self.of(lab).try_update_value(|meter| meter.read(playback))).flatten()
    }

    fn costs(self, lab: Lab) -> Option<Costs> {
        lab.read(|playback| self.of(lab).try_update_value(|meter| meter.costs(playback))).flatten()
    }

    fn grades(self, lab: Lab) -> Option<Grades> {
        lab.read(|playback| self.meter.try_update_value(|meter| meter.grades(playback))).flatten()
    }

    fn order(self, lab: Lab) -> Vec<(OpId, String)> {
        let order = lab.read(|playback| self.of(lab).try_with_value(|meter| meter.order(playback, LATEST)).flatten());
        order.flatten().unwrap_or_default()
    }
}

/// How many operations of an order are shown.
const LATEST: usize = 10;

/// The readings of the run, and of the one beside it.
#[derive(Clone, Copy)]
pub(crate) struct Both {
    pub(crate) own: Memo<Option<Readings>>,
    pub(crate) beside: Memo<Option<Readings>>,
}

/// Reads the runs at each beat, whichever tab is open: red also stands on the person who was told something wrong.
pub(crate) fn follow(lab: Lab, beat: RwSignal<Beat>, taken: Taken) -> Both {
    let whole = use_whole();
    let own = Memo::new(move |_| {
        beat.get();
        if whole.is_here() { taken.read(lab) } else { None }
    });
    // The run beside this one, which has readings of its own.
    let turn = Memo::new(move |_| lab.twin.get().map(|twin| twin.lab.clock.get().turn));
    let beside = Memo::new(move |_| {
        beat.get();
        turn.track();
        lab.twin.get().and_then(|twin| taken.read(twin.lab))
    });
    Effect::new(move |_| {
        let tell = |lab: Lab, all: &Option<Readings>| {
            let wrong = all.as_ref().map(|all| all.wrong.clone()).unwrap_or_default();
            if *lab.wrong.read_untracked() != wrong {
                lab.wrong.set(wrong);
            }
        };
        tell(lab, &own.read());
        if let Some(twin) = lab.twin.get() {
            tell(twin.lab, &beside.read());
        }
    });
    Both { own, beside }
}

#[component]
pub(crate) fn ReadingsPanel(beat: RwSignal<Beat>, taken: Taken, both: Both) -> impl IntoView {
    let lab = use_lab();
    let Both { own: readings, beside: readings_beside } = both;
    let shown = Shown { lab, readings, taken };
    let beside =
        Signal::derive(move || lab.twin.get().map(|twin| Shown { lab: twin.lab, readings: readings_beside, taken }));
    let is_whole = move || taken.shows_more.get();
    view! {
        <div class="readings" class:whole=is_whole tabindex="0">
            {ALL.map(|reading| view! { <Section reading shown beside /> }).into_iter().collect_view()}
            <Show when=is_whole><GradesReading beat taken /></Show>
            <p class="quiet" hidden=move || !lab.guided.hides_outcomes.get()>"Hidden until you have answered."</p>
            <p class="quiet" hidden=move || lab.guided.hides_outcomes.get() || lab.seen_by.get() == SeenBy::Observer>
                "Only the observer sees readings. Nobody in the run can know them."
            </p>
            <button
                type="button"
                class="link"
                hidden=move || is_hidden(lab) || !readings.read().as_ref().is_some_and(Readings::has_asked)
                aria-expanded=move || taken.shows_more.get().to_string()
                on:click=move |_| taken.shows_more.update(|shown| *shown = !*shown)
            >
                {move || if taken.shows_more.get() { "In short" } else { "In detail" }}
            </button>
        </div>
    }
}

/// A reading under its title; of two runs, one for each, under its name. A lesson shows only the readings that it asks for, and
/// none while it asks what will happen.
#[component]
fn Section(reading: Reading, shown: Shown, beside: Signal<Option<Shown>>) -> impl IntoView {
    let lab = shown.lab;
    let is_asked = move |of: Lab| {
        let applies =
            |system: &System| reading.asked.iter().any(|(kind, applies)| is_wanted(lab, *kind) && applies(system));
        of.running().is_some_and(|scenario| applies(&scenario.system))
    };
    let second = move || beside.get().filter(|_| !reading.has_columns());
    let has_value = Memo::new(move |_| {
        let has = |shown: Shown| shown.readings.read().as_ref().is_some_and(reading.has);
        has(shown) || beside.get().is_some_and(has)
    });
    let is_off = move || {
        is_hidden(lab) || !has_value.get() || !is_asked(lab) && !second().is_some_and(|second| is_asked(second.lab))
    };
    let name = move |at: usize| {
        let twin = lab.twin.get().filter(|_| !reading.has_columns())?;
        let (of, given) = if at == 0 { (lab, twin.own) } else { (twin.lab, twin.difference) };
        Some(view! { <p class="of-run">{parts::run_name(of, given)}</p> })
    };
    view! {
        <section class="reading" hidden=is_off>
            <h2>{reading.title}</h2>
            <div hidden=move || !is_asked(lab)>{move || name(0)} {(reading.view)(shown)}</div>
            {move || second().filter(|second| is_asked(second.lab)).map(|second| view! { {name(1)} {(reading.view)(second)} })}
        </section>
    }
}

/// Whether readings would tell too much: the answer to a question, or more than is known from the current perspective.
fn is_hidden(lab: Lab) -> bool {
    lab.guided.hides_outcomes.get() || lab.seen_by.get() != SeenBy::Observer
}

fn is_wanted(lab: Lab, kind: Asked) -> bool {
    lab.guided.readings.read().as_ref().is_none_or(|wanted| wanted.contains(&kind))
}
