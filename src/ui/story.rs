//! The narration under the stage: one sentence, a second line, and the user's choices.

use std::time::Duration;

use leptos::prelude::*;
use netsplit_sim::base::{ClientId, SimTime};
use netsplit_view::first_screen::IntroStory;
use netsplit_view::playback::Playback;
use netsplit_view::stage::SeenBy;
use netsplit_view::story::{
    StoryChoice, StoryPanel as Told, StoryProgress, StorySchedule, commands_after_answer, correct_answer, heal_commands,
};

use crate::ui::first_screen::story::action_button;
use crate::ui::prefs;
use crate::ui::run_state::{ComparisonRun, RunState, use_run_state};

/// How long the first screen waits before offering to cut the links for the user.
const OFFER_CUT_DELAY: Duration = Duration::from_secs(6);

/// Starts narrating a run that was just opened, following the schedule `course`. It plays if `plays` is set; under
/// reduced motion it pauses at the main event.
pub(crate) fn start_story(run_state: RunState, course: StorySchedule, plays: bool) {
    // Don't caption anything from before the story's start.
    run_state.update(|playback| playback.start_captions_at(playback.records_at_cursor()));
    // When two databases are compared, skip the prediction.
    let is_pair = run_state.comparison.get_untracked().is_some_and(|comparison| !comparison.is_second_store());
    set_story(run_state, course, is_pair.then_some(None));
    if prefs::prefers_reduced_motion() {
        run_state.update(|playback| playback.seek(course.main_event));
    } else if plays {
        run_state.play();
    }
}

/// Carries a run's narration, with the user's progress `reader`, over to a rerun with other settings. The prediction
/// isn't asked again, so playback doesn't wait for it.
pub(crate) fn restore_story(run_state: RunState, reader: Option<StoryProgress>) {
    let Some(StoryProgress { schedule: course, answer, .. }) = reader else { return };
    set_story(run_state, course, Some(answer.flatten()));
}

/// Rewinds a narrated run to the start of its story and replays the main event, as after a change of settings.
pub(crate) fn show_event_again(run_state: RunState) {
    let Some(course) = run_state.reader.read_untracked().as_ref().map(|reader| reader.schedule) else { return };
    run_state.update(|playback| {
        playback.seek(course.start);
        playback.start_captions_at(playback.records_at_cursor());
    });
    continue_story(run_state);
}

/// Applies a narration's schedule `course` to the run and any comparison run, and resets the user's progress. `answer`
/// is the user's prediction: `None` if still to be asked, `Some(None)` if skipped.
fn set_story(run_state: RunState, course: StorySchedule, answer: Option<Option<usize>>) {
    let beside = run_state.comparison.get_untracked().map(|comparison| comparison.run_state);
    for run_state in [Some(run_state), beside].into_iter().flatten() {
        run_state.update(|playback| playback.set_schedule(course.paced_parts(), course.pause_times(answer.is_some())));
    }
    run_state
        .reader
        .set(run_state.with_playback(|playback| StoryProgress { answer, ..StoryProgress::new(course, playback) }));
}

/// The narration below the cluster diagram: a headline, a second line, what led to it, and the user's choices.
#[component]
pub(crate) fn NarrationPanel() -> impl IntoView {
    let run_state = use_run_state();
    let told = narration_memo(run_state);
    let choices = Memo::new(move |_| told.read().choices.clone());
    let is_due = RwSignal::new(false);
    set_timeout(
        move || {
            is_due.try_set(true);
        },
        OFFER_CUT_DELAY,
    );
    // Pause when the story ends, but only once, so that the user can play on.
    Effect::new(move |was_over: Option<bool>| {
        let (is_over, is_broken) = (told.read().is_finished, told.read().shows_violation);
        let was_over = was_over == Some(true) && is_broken;
        if is_over && !was_over && run_state.is_home.get_untracked() {
            run_state.pause();
        }
        is_over || was_over
    });
    Effect::new(move |_| track_story_progress(run_state));
    view! {
        <section
            class="telling story"
            class:broken=move || told.read().shows_violation
            class:due=move || is_due.get()
            class:over=move || told.read().is_finished && !run_state.status.get().is_playing
            id=format!("{}story", run_state.id_prefix)
            aria-label="What happened"
        >
            <div role="status">
                <p class="happened">{move || told.read().headline.clone()}</p>
                <p class="matters">{move || told.read().detail.clone()}</p>
            </div>
            {move || {
                let steps: Vec<_> = run_state.reasons.get().into_iter().map(|it| view! { <li>{it.text}</li> }).collect();
                (!steps.is_empty()).then(|| view! { <ol class="reasons" aria-label="What led to it">{steps}</ol> })
            }}
            <p class="deeds">
                <For each=move || choices.get() key=StoryChoice::clone children=move |choice| choice_button(run_state, choice) />
            </p>
        </section>
    }
}

/// A memo of the narration (headline, detail and choices) for the current playback position and perspective.
fn narration_memo(run_state: RunState) -> Memo<Told> {
    let first = Memo::new(move |before: Option<&IntroStory>| {
        let frame = run_state.frame.get();
        let story = run_state
            .is_home
            .get()
            .then(|| run_state.with_playback(|playback| IntroStory::at_cursor(playback, &frame)));
        story.flatten().unwrap_or_default().following(before)
    });
    // Which of the story's key moments have passed. Memoized, since the clock changes far more often.
    let passed = Memo::new(move |_| passed_moments(run_state));
    let is_untouched = Memo::new(move |_| {
        let is_free = run_state.guided.lesson_query.read().is_empty() && run_state.id_prefix.is_empty();
        let clock = run_state.status.read();
        let has_acted =
            || run_state.with_playback(|playback| !playback.session().active_branch().commands().is_empty());
        is_free && clock.time == SimTime::ZERO && !clock.is_playing && has_acted() == Some(false)
    });
    // Measured once, when the run has come so far.
    let right = Memo::new(move |_| {
        let [.., is_over] = passed.get()?;
        let bet = run_state.scenario()?.story.bet.clone().filter(|_| is_over)?;
        run_state.store(bet.store)?.with_playback(|playback| correct_answer(playback.session(), &bet)).flatten()
    });
    Memo::new(move |_| {
        let sees = |who: String| Told {
            headline: format!("You see only what {who} can know."),
            detail: "The rest is faded.".to_owned(),
            ..Told::default()
        };
        match run_state.seen_by.get() {
            SeenBy::Node(node) => return sees(node.to_string()),
            SeenBy::Client(client) => return sees(client_name(run_state, client)),
            SeenBy::Observer if run_state.is_home.get() => return first.get().into(),
            SeenBy::Observer if run_state.guided.hides_outcomes.get() => return Told::default(),
            SeenBy::Observer => {}
        }
        if is_untouched.get() {
            return Told { detail: INVITATION.to_owned(), ..Told::default() };
        }
        run_state.caption.track();
        passed.track();
        let (frame, reader) = (run_state.frame.get(), run_state.reader.get());
        let mut told = run_state
            .with_playback(|playback| Told::at_cursor(playback, &frame, reader.as_ref(), right.get()))
            .unwrap_or_default();
        // The narration for one of two databases may be false for the other.
        let is_of_database = || run_state.scenario().is_some_and(|scenario| scenario.story.is_of_database());
        if let Some(comparison) =
            run_state.comparison.read().as_ref().filter(|comparison| !comparison.is_second_store() && is_of_database())
        {
            let both = match comparison.remedy {
                Some(_) => "The same cut, twice. One setting differs.",
                None => "The same cut, on two databases.",
            };
            told = Told {
                headline: both.to_owned(),
                detail: "The cable below shows the first.".to_owned(),
                shows_violation: false,
                ..told
            };
        }
        // A partition affects two stores differently, so drop the second line.
        let is_of_one =
            run_state.comparison.read().as_ref().is_some_and(ComparisonRun::is_second_store) && told.choices.is_empty();
        if is_of_one { Told { detail: String::new(), ..told } } else { told }
    })
}

/// The narration for a run that hasn't been played yet.
const INVITATION: &str = "Press Play. Then drag across the wires to cut them.";

fn client_name(run_state: RunState, client: ClientId) -> String {
    let frame = run_state.frame.read();
    frame.clients.iter().find(|it| it.id == client).map_or_else(|| client.to_string(), |client| client.name.clone())
}

/// The button or link for a choice that the narration offers, such as predicting, skipping ahead or healing.
fn choice_button(run_state: RunState, choice: StoryChoice) -> AnyView {
    match choice {
        StoryChoice::Intro(action) => action_button(run_state, action),
        StoryChoice::Skip { label: say, to } => {
            view! { <button type="button" class="go" id="skip" on:click=move |_| skip_to(run_state, to)>{say}</button> }.into_any()
        }
        StoryChoice::Answer { index: at, label: say, value } => {
            let value = value.map(|(hue, value)| view! { <b class=hue.class()>{value}</b> });
            view! { <button type="button" class="bet" on:click=move |_| answer_prediction(run_state, Some(at))>{value} {say}</button> }.into_any()
        }
        StoryChoice::Continue(words) => {
            view! { <button type="button" class="link" id="just-go-on" on:click=move |_| answer_prediction(run_state, None)>{words}</button> }.into_any()
        }
        StoryChoice::Heal => view! { <button type="button" class="go" id="mend" on:click=move |_| heal_and_continue(run_state)>"Mend the cable"</button> }.into_any(),
        StoryChoice::Open { label: say, address } => view! { <a class="go" href=address>{say}</a> }.into_any(),
    }
}

/// Seeks to a time in a narrated run, and pauses there if the user is asked to predict the outcome.
fn skip_to(run_state: RunState, to: SimTime) {
    run_state.update(|playback| playback.seek(to));
    if run_state.hides_after() == Some(to) { run_state.pause() } else { continue_story(run_state) }
}

/// Answers the narration's question about what will happen with the choice at index `answer`, or skips it if `None`.
fn answer_prediction(run_state: RunState, answer: Option<usize>) {
    let (people, scenario) = (run_state.frame.read_untracked().clients.len(), run_state.scenario());
    let bet = scenario.as_ref().and_then(|scenario| scenario.story.bet.as_ref());
    bet.iter().flat_map(|bet| commands_after_answer(bet, people)).for_each(|command| run_state.apply(&command));
    // The commands that an answer triggers count as part of the story.
    if let Some(reader) = run_state.reader.get_untracked() {
        set_story(run_state, reader.schedule, Some(answer));
    }
    continue_story(run_state);
}

/// Heals the partition in a narrated run, extends the narration to cover that, and resumes playback.
fn heal_and_continue(run_state: RunState) {
    let (people, reader) = (run_state.frame.read_untracked().clients.len(), run_state.reader.get_untracked());
    heal_commands(people).iter().for_each(|command| run_state.apply(command));
    if let Some(reader) = reader {
        set_story(run_state, reader.schedule.extended_for_heal(), reader.answer);
    }
    continue_story(run_state);
}

/// Resumes playback. Under reduced motion, jumps to the next prediction or the end instead.
fn continue_story(run_state: RunState) {
    if !prefs::prefers_reduced_motion() {
        return run_state.play();
    }
    let next =
        run_state.reader.read_untracked().as_ref().map(|reader| reader.spoiler_cutoff().unwrap_or(reader.schedule.end));
    if let Some(next) = next {
        run_state.update(|playback| playback.seek(next));
    }
}

/// Skips an open prediction if the user plays or seeks past it, and ends the story if the user intervenes in another
/// way.
fn track_story_progress(run_state: RunState) {
    let (clock, hides_after) = (run_state.status.get(), run_state.hides_after());
    let Some(reader) = run_state.reader.get_untracked() else { return };
    if run_state.with_playback(|playback| reader.is_on_script(playback)) == Some(false) {
        run_state.reader.set(None);
        run_state.update(|playback: &mut Playback| playback.set_schedule(Vec::new(), Vec::new()));
    } else if let Some(at) = hides_after
        && (clock.time > at || clock.time == at && clock.is_playing)
    {
        answer_prediction(run_state, None);
    }
}

/// Whether the story's main event, its prediction and its end have passed.
fn passed_moments(run_state: RunState) -> Option<[bool; 3]> {
    let (reader, time) = (run_state.reader.read(), run_state.status.read().time);
    let schedule = reader.as_ref()?.schedule;
    Some(
        [Some(schedule.main_event), schedule.prediction_at, Some(schedule.end)]
            .map(|moment| moment.is_some_and(|moment| time >= moment)),
    )
}
