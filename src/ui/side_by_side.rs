//! The twin: a run with the same seed and commands and one difference, shown beside the main run on the same clock.

mod second_run;

use leptos::context::Provider;
use leptos::prelude::*;
use netsplit_session::lesson::{Mark, Remedy};
use netsplit_session::session::Difference;
use netsplit_sim::base::{ClientId, SimTime};
use netsplit_sim::protocol::Class;
use netsplit_sim::sim::Wire;
use netsplit_view::decisive::{About, decisive};
use netsplit_view::describe::line_of;
use netsplit_view::people::{Receipt, Tone, receipts};
use netsplit_view::settings::class_obstacle;

use crate::ui::apps::Apps;
use crate::ui::desk::title::Tallies;
use crate::ui::details::Measured;
use crate::ui::lab::{Lab, Twin, use_lab};
use crate::ui::settings::classes::class_of;
use crate::ui::stage::{RulesOff, Stage};
use crate::ui::time_labels;
pub(crate) use second_run::{ChooseTwin, TwinKey, open_both, open_class};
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
        {move || match lab.running().is_some_and(|scenario| scenario.story.is_of_database()) {
            true => of_alice(if side == 0 { lab } else { twin }).into_any(),
            false => has_counts().then(|| view! { <Tallies side /> }).into_any(),
        }}
    }
}

/// Each request of the person who is cut off from a database. In the end both stages may look the same, and these do not.
fn of_alice(lab: Lab) -> impl IntoView {
    let one = |Receipt { asked, told, tone }| {
        let was = (tone == Tone::Broken).then(|| view! { <s>"ok"</s> " " });
        view! { <li class=tone.class()><b>{asked}</b> " " {was} {told}</li> }
    };
    let all = move || {
        lab.frame.track();
        lab.read(|playback| receipts(playback, ClientId(0))).into_iter().flatten().map(one).collect_view()
    };
    view! { <ol class="receipts" aria-label="What became of Alice's requests">{all}</ol> }
}

/// Chooses the class of the run beside the main one.
#[component]
fn ClassBeside(now: Memo<Option<Class>>) -> impl IntoView {
    let lab = use_lab();
    let options = move || {
        let scenario = lab.scenario();
        let possible = move |class: &Class| scenario.as_ref().is_none_or(|it| class_obstacle(*class, it).is_none());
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
            {item(there, &remedy.saves)} {item("It costs:".to_owned(), &remedy.costs)}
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

/// The name of a run without a class: a rule is switched off, or there is one server only.
const NO_CLASS: &str = "without a class";
