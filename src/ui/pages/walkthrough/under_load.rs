//! The editor's stage for a run under load.

use leptos::prelude::*;
use netsplit_load_view::load::{LoadRun, Moment};
use netsplit_session::lesson::StageHighlight;
use netsplit_session::session::Session;
use netsplit_sim::base::SimTime;

use super::editor::Editor;
use crate::ui::kit::playhead::BackButton;
use crate::ui::pages::load::player::Player;
use crate::ui::pages::load::{self, error_bar};

/// A player for a session that has been simulated up to `end`.
pub(super) fn player(session: &Session, end: SimTime) -> Result<Player, String> {
    let run = LoadRun::of(session.clone());
    let player = Player::new(run.setup().scenario.clone(), run.setup().topic, true)?;
    player.open(run, SimTime::ZERO, Some(end));
    Ok(player)
}

/// The stage, on which a press on a shard highlights it.
pub(super) fn stage(editor: Editor, player: Player) -> impl IntoView {
    let highlighted = Memo::new(move |_| {
        let shard =
            |it: &StageHighlight| if let StageHighlight::Shard(shard) = it { Some(usize::from(*shard)) } else { None };
        editor.step().highlights.iter().find_map(shard)
    });
    Effect::new(move |_| player.chosen_shard.set(highlighted.get()));
    let pick = Callback::new(move |shard: usize| editor.pick(StageHighlight::Shard(shard as u8)));
    // Playback pauses at the next stop, but the playhead can be moved anywhere.
    Effect::new(move |_| {
        if !player.playhead.is_playing.get() {
            player.stop_at(Some(editor.end()));
        }
    });
    view! { <div class="editor-stage">{error_bar(player.error)} {load::stage_with(player, Moment::least_height, pick)}</div> }
}

pub(super) fn timeline(editor: Editor, player: Player) -> impl IntoView {
    let back =
        BackButton { label: "Undo", is_enabled: Signal::stored(true), press: Callback::new(move |()| editor.undo()) };
    let toggle = move |()| if player.playhead.is_playing.get_untracked() { editor.pause() } else { editor.play() };
    load::timeline_with(player, player.playhead.buttons(back, Callback::new(toggle)))
}
