//! What is told under the stage: one sentence, a second line, and what its reader can choose.

use std::time::Duration;

use leptos::prelude::*;
use netsplit_sim::base::{ClientId, SimTime};
use netsplit_view::first_screen::Story;
use netsplit_view::playback::Playback;
use netsplit_view::stage::SeenBy;
use netsplit_view::story::{Choice, Course, Reader, Telling as Told, deeds, mending, right};

use crate::ui::first_screen::story::button;
use crate::ui::lab::{Lab, Twin, use_lab};
use crate::ui::prefs;

/// How long a reader of the first screen has before the page offers to make the cut.
const PATIENCE: Duration = Duration::from_secs(6);

/// Tells a run that was just opened as one story. It plays if `plays` is set; without motion it stands at its event.
pub(crate) fn begin(lab: Lab, course: Course, plays: bool) {
    // What came before the story is none of it.
    lab.change(|playback| playback.tell_from(playback.seen()));
    // Who compares two databases wants to see what happens.
    let is_pair = lab.twin.get_untracked().is_some_and(|twin| !twin.is_store());
    follow(lab, course, is_pair.then_some(None));
    if prefs::wants_still() {
        lab.change(|playback| playback.seek(course.event));
    } else if plays {
        lab.play();
    }
}

/// Tells the same story of a run with other settings. That has no bet, so nobody waits for an answer.
pub(crate) fn tell_again(lab: Lab, reader: Option<Reader>) {
    let Some(Reader { course, answer, .. }) = reader else { return };
    follow(lab, course, Some(answer.flatten()));
}

/// Shows the event again at once, as after a change of settings.
pub(crate) fn show_event_again(lab: Lab) {
    let Some(course) = lab.reader.read_untracked().as_ref().map(|reader| reader.course) else { return };
    lab.change(|playback| {
        playback.seek(course.from);
        playback.tell_from(playback.seen());
    });
    go_on_to_the_end(lab);
}

fn follow(lab: Lab, course: Course, answer: Option<Option<usize>>) {
    let beside = lab.twin.get_untracked().map(|twin| twin.lab);
    for lab in [Some(lab), beside].into_iter().flatten() {
        lab.change(|playback| playback.tell(course.parts(), course.rests(answer.is_some())));
    }
    lab.reader.set(lab.read(|playback| Reader { answer, ..Reader::new(course, playback) }));
}

#[component]
pub(crate) fn Telling() -> impl IntoView {
    let lab = use_lab();
    let told = telling(lab);
    let choices = Memo::new(move |_| told.read().choices.clone());
    let is_due = RwSignal::new(false);
    set_timeout(
        move || {
            is_due.try_set(true);
        },
        PATIENCE,
    );
    // When all is told, the picture stands still. Once, so that whoever plays on can.
    Effect::new(move |was_over: Option<bool>| {
        let (is_over, is_broken) = (told.read().is_over, told.read().is_broken);
        let was_over = was_over == Some(true) && is_broken;
        if is_over && !was_over && lab.is_plain.get_untracked() {
            lab.pause();
        }
        is_over || was_over
    });
    Effect::new(move |_| pass_bet(lab));
    view! {
        <section
            class="telling story"
            class:broken=move || told.read().is_broken
            class:due=move || is_due.get()
            class:over=move || told.read().is_over && !lab.clock.get().is_playing
            id=format!("{}story", lab.prefix)
            aria-label="What happened"
        >
            <div role="status">
                <p class="happened">{move || told.read().line.clone()}</p>
                <p class="matters">{move || told.read().more.clone()}</p>
            </div>
            {move || {
                let steps: Vec<_> = lab.reasons.get().into_iter().map(|it| view! { <li>{it.text}</li> }).collect();
                (!steps.is_empty()).then(|| view! { <ol class="reasons" aria-label="What led to it">{steps}</ol> })
            }}
            <p class="deeds">
                <For each=move || choices.get() key=Choice::clone children=move |choice| offer(lab, choice) />
            </p>
        </section>
    }
}

fn telling(lab: Lab) -> Memo<Told> {
    let first = Memo::new(move |before: Option<&Story>| {
        let frame = lab.frame.get();
        let story = lab.is_home.get().then(|| lab.read(|playback| Story::of(playback, &frame)));
        story.flatten().unwrap_or_default().after(before)
    });
    // How many moments of the story are over: the clock changes much more often.
    let passed = Memo::new(move |_| {
        let (reader, time) = (lab.reader.read(), lab.clock.read().time);
        let course = reader.as_ref()?.course;
        Some(
            [Some(course.event), course.bet, Some(course.end)]
                .map(|moment| moment.is_some_and(|moment| time >= moment)),
        )
    });
    let is_untouched = Memo::new(move |_| {
        let is_free = lab.guided.address.read().is_empty() && lab.prefix.is_empty();
        let clock = lab.clock.read();
        let has_acted = || lab.read(|playback| !playback.session().active_branch().commands().is_empty());
        is_free && clock.time == SimTime::ZERO && !clock.is_playing && has_acted() == Some(false)
    });
    // Measured once, when the run has come so far.
    let right = Memo::new(move |_| {
        let [.., is_over] = passed.get()?;
        let bet = lab.scenario()?.story.bet.clone().filter(|_| is_over)?;
        lab.store(bet.store)?.read(|playback| right(playback.session(), &bet)).flatten()
    });
    Memo::new(move |_| {
        let sees = |who: String| Told {
            line: format!("You see only what {who} can know."),
            more: "The rest is faded.".to_owned(),
            ..Told::default()
        };
        match lab.seen_by.get() {
            SeenBy::Node(node) => return sees(node.to_string()),
            SeenBy::Client(client) => return sees(name(lab, client)),
            SeenBy::Observer if lab.is_home.get() => return first.get().into(),
            SeenBy::Observer if lab.guided.hides_outcomes.get() => return Told::default(),
            SeenBy::Observer => {}
        }
        if is_untouched.get() {
            return Told { more: INVITATION.to_owned(), ..Told::default() };
        }
        lab.caption.track();
        passed.track();
        let (frame, reader) = (lab.frame.get(), lab.reader.get());
        let mut told =
            lab.read(|playback| Told::of(playback, &frame, reader.as_ref(), right.get())).unwrap_or_default();
        // What is so of one of two databases may not be so of the other.
        let is_of_database = || lab.scenario().is_some_and(|scenario| scenario.story.is_of_database());
        if let Some(twin) = lab.twin.read().as_ref().filter(|twin| !twin.is_store() && is_of_database()) {
            let both = match twin.remedy {
                Some(_) => "The same cut, twice. One setting differs.",
                None => "The same cut, on two databases.",
            };
            told = Told {
                line: both.to_owned(),
                more: "The cable below shows the first.".to_owned(),
                is_broken: false,
                ..told
            };
        }
        // What a cut means for one of two stores is not so for the other.
        let is_of_one = lab.twin.read().as_ref().is_some_and(Twin::is_store) && told.choices.is_empty();
        if is_of_one { Told { more: String::new(), ..told } } else { told }
    })
}

/// What is told of a run that has not been played yet.
const INVITATION: &str = "Press Play. Then drag across the wires to cut them.";

fn name(lab: Lab, client: ClientId) -> String {
    let frame = lab.frame.read();
    frame.clients.iter().find(|it| it.id == client).map_or_else(|| client.to_string(), |client| client.name.clone())
}

fn offer(lab: Lab, choice: Choice) -> AnyView {
    match choice {
        Choice::First(deed) => button(lab, deed),
        Choice::Skip { say, to } => {
            view! { <button type="button" class="go" id="skip" on:click=move |_| skip(lab, to)>{say}</button> }.into_any()
        }
        Choice::Answer { at, say, value } => {
            let value = value.map(|(hue, value)| view! { <b class=hue.class()>{value}</b> });
            view! { <button type="button" class="bet" on:click=move |_| choose(lab, Some(at))>{value} {say}</button> }.into_any()
        }
        Choice::GoOn(words) => {
            view! { <button type="button" class="link" id="just-go-on" on:click=move |_| choose(lab, None)>{words}</button> }.into_any()
        }
        Choice::Mend => view! { <button type="button" class="go" id="mend" on:click=move |_| mend(lab)>"Mend the cable"</button> }.into_any(),
        Choice::Open { say, address } => view! { <a class="go" href=address>{say}</a> }.into_any(),
    }
}

/// Goes to a moment of the story. If that asks the reader something, the run waits there.
fn skip(lab: Lab, to: SimTime) {
    lab.change(|playback| playback.seek(to));
    if lab.hides_after() == Some(to) { lab.pause() } else { go_on_to_the_end(lab) }
}

/// Answers the bet, or goes on without an answer.
fn choose(lab: Lab, answer: Option<usize>) {
    let (people, scenario) = (lab.frame.read_untracked().clients.len(), lab.scenario());
    let bet = scenario.as_ref().and_then(|scenario| scenario.story.bet.as_ref());
    bet.iter().flat_map(|bet| deeds(bet, people)).for_each(|command| lab.act(&command));
    // What an answer does belongs to the story.
    if let Some(reader) = lab.reader.get_untracked() {
        follow(lab, reader.course, Some(answer));
    }
    go_on_to_the_end(lab);
}

fn mend(lab: Lab) {
    let (people, reader) = (lab.frame.read_untracked().clients.len(), lab.reader.get_untracked());
    mending(people).iter().for_each(|command| lab.act(command));
    if let Some(reader) = reader {
        follow(lab, reader.course.mended(), reader.answer);
    }
    go_on_to_the_end(lab);
}

/// Who wants no motion sees the end at once.
fn go_on_to_the_end(lab: Lab) {
    if !prefs::wants_still() {
        return lab.play();
    }
    let next = lab.reader.read_untracked().as_ref().map(|reader| reader.hides_after().unwrap_or(reader.course.end));
    if let Some(next) = next {
        lab.change(|playback| playback.seek(next));
    }
}

/// Who plays on at an open bet, or goes beyond it, goes on without an answer. Who does something else has left the story.
fn pass_bet(lab: Lab) {
    let (clock, hides_after) = (lab.clock.get(), lab.hides_after());
    let Some(reader) = lab.reader.get_untracked() else { return };
    if lab.read(|playback| reader.is_followed(playback)) == Some(false) {
        lab.reader.set(None);
        lab.change(|playback: &mut Playback| playback.tell(Vec::new(), Vec::new()));
    } else if let Some(at) = hides_after
        && (clock.time > at || clock.time == at && clock.is_playing)
    {
        choose(lab, None);
    }
}
