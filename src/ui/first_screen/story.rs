//! The actions that advance the first screen's story, from a button or a presentation remote.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_view::first_screen::{self, IntroAction, IntroStory};
use netsplit_view::partition_preview::suggested_sides;
use netsplit_view::playback::Playback;
use netsplit_view::stage::{SeenBy, StageFrame};

use crate::ui::page_layout::load;
use crate::ui::run_state::RunState;
use crate::ui::settings::run_again::run_again;
use crate::ui::{interventions, prefs};

/// The button for an action in the home page's intro, such as partition or heal, or a link for the one that leads to a
/// lesson.
pub(crate) fn action_button(run_state: RunState, action: IntroAction) -> AnyView {
    let (id, words, press): (_, _, fn(RunState)) = match action {
        IntroAction::Partition => ("cut-for-me", "Cut it for me", partition_cluster),
        IntroAction::ReplayAsAvailable => ("both-answer", "What if both sides answered?", rerun_as_available),
        IntroAction::Heal => ("mend", "Mend the cable", heal_cluster),
        IntroAction::Restart => ("again", "Try your own cut", load::restart_home_run),
        IntroAction::OpenLesson => {
            let (lesson, minutes) = first_screen::FIRST_LESSON;
            let words = format!("Why? Learn it in {minutes} minutes");
            return view! { <a class="go" id="learn" href=format!("?lesson={lesson}")>{words}</a> }.into_any();
        }
    };
    view! { <button type="button" class="go" id=id on:click=move |_| press(run_state)>{words}</button> }.into_any()
}

/// The next action that the home page's intro offers; `None` while the current part is still playing out. Tracked.
pub(crate) fn next_action(run_state: RunState) -> Option<IntroAction> {
    let frame = run_state.frame.get();
    run_state
        .with_playback(|playback| IntroStory::at_cursor(playback, &frame))
        .unwrap_or_default()
        .next_actions
        .first()
        .copied()
}

/// Whether a presentation remote's Next key can still advance the home page's intro. Tracked.
pub(crate) fn has_more(run_state: RunState) -> bool {
    !matches!(next_action(run_state), Some(IntroAction::OpenLesson | IntroAction::Restart))
}

/// Advances the home page's intro by one press of a remote. Returns whether there was anything left to show.
pub(crate) fn advance(run_state: RunState) -> bool {
    match untrack(|| next_action(run_state)) {
        Some(IntroAction::Partition) => partition_cluster(run_state),
        Some(IntroAction::ReplayAsAvailable) => rerun_as_available(run_state),
        Some(IntroAction::Heal) => heal_cluster(run_state),
        Some(IntroAction::OpenLesson | IntroAction::Restart) => return false,
        // Skip ahead to the next narration.
        None => skip_to_next_narration(run_state),
    }
    true
}

/// Partitions the intro's cluster into the suggested sides on the user's behalf, and resumes playback.
fn partition_cluster(run_state: RunState) {
    let frame = run_state.frame.get_untracked();
    run_state.apply(&first_screen::partition_command(&suggested_sides(&frame), frame.clients.len()));
    resume(run_state);
}

/// Heals all links of the intro's cluster, and resumes playback.
fn heal_cluster(run_state: RunState) {
    interventions::heal_all(run_state);
    resume(run_state);
}

/// Replays the same partition on a system in which both sides keep responding.
fn rerun_as_available(run_state: RunState) {
    let prepared = run_state.with_playback(|playback| {
        first_screen::replay_as_available(playback, &run_state.scenarios_by_class.get_value())
    });
    let Some(Ok(prepared)) = prepared else { return };
    spawn_local(async move {
        run_again(run_state, prepared, &[]).await;
        resume(run_state);
    });
}

/// Lets time run after an action, or skips straight to the result under reduced motion.
pub(crate) fn resume(run_state: RunState) {
    if prefs::prefers_reduced_motion() { skip_to_next_narration(run_state) } else { run_state.play() }
}

/// Fast-forwards the home page's intro until it has a new headline and action to offer or is over, then pauses.
fn skip_to_next_narration(run_state: RunState) {
    run_state.update(|playback: &mut Playback| {
        playback.play();
        for _ in 0..MAX_SKIPPED_FRAMES {
            playback.tick(SKIPPED_FRAME_US);
            let frame = StageFrame::from_cluster(playback.session().cluster(), SeenBy::Observer);
            let story = IntroStory::at_cursor(playback, &frame);
            if story.is_finished
                || !story.shows_violation && !story.next_actions.is_empty() && !story.headline.is_empty()
            {
                break;
            }
        }
        playback.pause();
    });
}

/// The most frames that the intro simulates when it skips to its next narration: 20 s in all.
const MAX_SKIPPED_FRAMES: usize = 200;
/// The duration of each frame while the intro skips to its next narration, in microseconds.
const SKIPPED_FRAME_US: u64 = 100_000;
