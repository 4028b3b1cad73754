//! The head above the stage: the page's headline, a line under it, and the user's choices. Also steers a run that is
//! played as a story.

pub(crate) mod actions;
mod head;
pub(crate) mod playground_link;
mod popular_databases;
mod question;

use leptos::prelude::*;
use netsplit_guide::story::{Demo, StoryProgress, StorySchedule, commands_after_answer, first_minute};
use netsplit_sim::base::SimTime;
use netsplit_view::playback::Playback;

use crate::ui::kit::prefs;
use crate::ui::playground::run_state::RunState;
pub(crate) use head::NarrationPanel;
pub(crate) use question::{ScenarioPanel, question_panel};

/// Starts the home run, which was just loaded. It plays if `plays` is set, unless the user prefers reduced motion.
pub(crate) fn start_first_minute(run_state: RunState, plays: bool) {
    run_state.update(|playback| playback.seek(first_minute::START_TIME));
    if plays && !prefs::prefers_reduced_motion() {
        run_state.play();
    }
}

/// Starts narrating a run that was just opened, following the schedule `course`. It plays if `plays` is set; under
/// reduced motion it pauses at the main event, or at the point of a demonstration.
pub(crate) fn start_story(run_state: RunState, course: StorySchedule, plays: bool) {
    // Don't caption anything from before the story's start.
    run_state.update(|playback| playback.start_captions_at(playback.records_at_cursor()));
    // When two databases are compared, skip the prediction.
    let is_pair = run_state.comparison.get_untracked().is_some_and(|comparison| !comparison.is_second_store());
    set_story(run_state, course, is_pair.then_some(None));
    if prefs::prefers_reduced_motion() {
        run_state
            .update(|playback| playback.skip_to(if course.demo.is_some() { course.end } else { course.main_event }));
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

/// Lets a demonstration that was shared before its end go on at its own pace, and stop at its point.
pub(crate) fn resume_demo(run_state: RunState) {
    let now = run_state.status.get_untracked().time;
    let is_on_script = run_state.with_playback(|playback| playback.session().active_branch().commands().is_empty());
    let schedule = run_state.scenario().and_then(|scenario| Demo::schedule(&scenario));
    if let Some(schedule) = schedule.filter(|schedule| now <= schedule.end && is_on_script == Some(true)) {
        set_story(run_state, schedule, None);
    }
}

/// Rewinds a narrated run to the start of its story and replays the main event, as after a change of settings.
pub(crate) fn show_event_again(run_state: RunState) {
    let Some(course) = run_state.reader.read_untracked().as_ref().map(|reader| reader.schedule) else { return };
    run_state.update(|playback| {
        playback.seek(course.start);
        playback.start_captions_at(playback.records_at_cursor());
    });
    actions::resume(run_state);
}

/// Applies a narration's schedule `course` to the run and any comparison run, and resets the user's progress. `answer`
/// is the user's prediction: `None` if still to be asked, `Some(None)` if skipped.
pub(crate) fn set_story(run_state: RunState, course: StorySchedule, answer: Option<Option<usize>>) {
    let beside = run_state.comparison.get_untracked().map(|comparison| comparison.run_state);
    for run_state in [Some(run_state), beside].into_iter().flatten() {
        run_state.update(|playback| playback.set_schedule(course.paced_parts(), course.pause_times(answer.is_some())));
    }
    run_state
        .reader
        .set(run_state.with_playback(|playback| StoryProgress { answer, ..StoryProgress::new(course, playback) }));
}

/// Seeks to a time in a narrated run, and pauses there if the user is asked to predict the outcome.
fn skip_to(run_state: RunState, to: SimTime) {
    run_state.update(|playback| playback.seek(to));
    if run_state.hides_after() == Some(to) { run_state.pause() } else { actions::resume(run_state) }
}

/// Answers the narration's question about what will happen with the choice at index `answer`, or skips it if `None`.
fn answer_prediction(run_state: RunState, answer: Option<usize>) {
    let (people, scenario) = (run_state.frame.read_untracked().clients.len(), run_state.scenario());
    let bet = scenario.as_ref().and_then(|scenario| scenario.story.bet.as_ref());
    bet.iter().for_each(|bet| run_state.apply_together(commands_after_answer(bet, people)));
    // The commands that an answer triggers count as part of the story.
    if let Some(reader) = run_state.reader.get_untracked() {
        set_story(run_state, reader.schedule, Some(answer));
    }
    actions::resume(run_state);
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
