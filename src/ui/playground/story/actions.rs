//! Carries out the actions that the narration offers, from a button or a presentation remote.

use leptos::prelude::*;
use netsplit_guide::story::{Audience, HOME_SCENARIO, StoryAction, StoryPanel, first_minute, heal_commands};
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::Extra;
use netsplit_view::facts::SeenBy;
use netsplit_view::playback::Playback;
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::partition_preview::suggested_sides;

use super::set_story;
use crate::ui::kit::prefs;
use crate::ui::playground::run_state::RunState;
use crate::ui::playground::side_panel::settings::run_again::run_again;
use crate::ui::playground::side_panel::setup::change_setup;
use crate::ui::playground::{interventions, show_me};

/// The most frames that are simulated to skip to the next narration: 20 s in all.
const MAX_SKIPPED_FRAMES: usize = 200;
/// The duration of each of these frames, in microseconds.
const SKIPPED_FRAME_US: u64 = 100_000;

/// Carries out an action on the run.
pub(crate) fn perform(run_state: RunState, action: StoryAction) {
    match action {
        StoryAction::Partition => partition_cluster(run_state),
        StoryAction::ReplayAsAvailable => run_state.queue_change(move |code| (code.rerun_as_available)(run_state)),
        StoryAction::DeliverAll => run_state.apply(Extra::DeliverAll),
        StoryAction::StopHolding => {
            run_state.apply(Extra::HoldAll(false));
            resume(run_state);
        }
        StoryAction::Heal | StoryAction::HealAll => heal_cluster(run_state),
        StoryAction::NextMessage => run_state.update(Playback::step_to_next_message).unwrap_or_default(),
        StoryAction::Continue => resume(run_state),
        StoryAction::ReadSiblings(client) => {
            interventions::request(run_state, client.into(), Update::Read);
            resume(run_state);
        }
        StoryAction::Restart => show_me::open(run_state, HOME_SCENARIO),
        _ => action.change().into_iter().for_each(|change| change_setup(run_state, change)),
    }
}

/// The action of the main button in the narration above the stage, such as partitioning or healing the cluster. `None`
/// if there is no main button, as while the run has more to show. A reactive caller reruns when the frame changes.
pub(crate) fn next_action(run_state: RunState) -> Option<StoryAction> {
    let frame = run_state.frame.get();
    run_state.with_playback(|playback| StoryPanel::at_cursor(playback, &frame, Audience::Driver).main_action())?
}

/// Whether a presentation remote's Next key can still advance the playground's story. Tracked.
pub(crate) fn has_more(run_state: RunState) -> bool {
    let Some(end) = run_state.reader.read().as_ref().map(|reader| reader.schedule.end) else {
        // The story ends where its buttons start to offer other settings.
        return next_action(run_state).is_none_or(StoryAction::advances_story);
    };
    run_state.status.read().time < end
}

/// Advances the playground's story by one press of a remote. Returns whether there was anything left to show.
pub(crate) fn advance(run_state: RunState) -> bool {
    if !untrack(|| has_more(run_state)) {
        return false;
    }
    match (run_state.reader.get_untracked(), untrack(|| next_action(run_state))) {
        (Some(_), _) if !run_state.status.get_untracked().is_playing => run_state.play(),
        (Some(reader), _) => {
            run_state.pause();
            run_state.update(|playback| playback.skip_to(reader.schedule.end));
        }
        (None, Some(action)) => perform(run_state, action),
        (None, None) => skip_to_next_narration(run_state),
    }
    true
}

/// Partitions the cluster into the suggested sides on the user's behalf, and resumes playback.
fn partition_cluster(run_state: RunState) {
    let frame = run_state.frame.get_untracked();
    run_state.apply(first_minute::partition_command(&suggested_sides(&frame), frame.clients.len()));
    resume(run_state);
}

/// Heals all links, and resumes playback. A story is extended to cover the heal.
fn heal_cluster(run_state: RunState) {
    if let Some(reader) = run_state.reader.get_untracked() {
        let clients = run_state.frame.read_untracked().clients.len();
        run_state.apply_together(heal_commands(clients));
        set_story(run_state, reader.schedule.extended_for_heal(run_state.status.get_untracked().time), reader.answer);
    } else {
        interventions::heal_all(run_state);
    }
    resume(run_state);
}

/// Replays the same partition under AP.
pub(crate) async fn rerun_as_available(run_state: RunState) {
    let earlier = run_state.scenarios_by_class;
    let prepared =
        run_state.with_playback(|playback| first_minute::replay_as_available(playback, &earlier.get_value()));
    let Some(Ok(prepared)) = prepared else { return };
    // Switching back to CP restores these settings.
    earlier.update_value(|earlier| earlier.extend(run_state.scenario()));
    run_again(run_state, prepared, &[]).await;
    resume(run_state);
}

/// Lets time run after an action, or skips straight to the result under reduced motion.
pub(crate) fn resume(run_state: RunState) {
    if prefs::prefers_reduced_motion() { skip_to_next_narration(run_state) } else { run_state.play() }
}

/// Fast-forwards to a story's prediction or end, or else until the narration offers the next action, and pauses there.
fn skip_to_next_narration(run_state: RunState) {
    let reader = run_state.reader.get_untracked();
    run_state.update(|playback: &mut Playback| {
        if let Some(reader) = reader.filter(|reader| reader.is_on_script(playback)) {
            return playback.skip_to(reader.spoiler_cutoff().unwrap_or(reader.schedule.end));
        }
        playback.play();
        for _ in 0..MAX_SKIPPED_FRAMES {
            playback.tick(SKIPPED_FRAME_US);
            let frame = StageFrame::at_cursor(playback, SeenBy::Observer);
            if !playback.is_playing()
                || StoryPanel::at_cursor(playback, &frame, Audience::Driver).main_action().is_some()
            {
                break;
            }
        }
        playback.pause();
    });
}
