//! A run that is made of numbered moves: a challenge, a failure that the search has found, or a walkthrough in its editor. Its code is
//! in `pages`, and the stage asks it wherever such a run differs from others.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_guide::story::StoryPanel;
use netsplit_sim::base::{ClientId, Endpoint};
use netsplit_sim::sim::Action;
use netsplit_view::panels::timeline::Timeline;
use netsplit_view::playback::Playback;
use netsplit_view::stage::StageFrame;

use super::{RunState, Selected};
use crate::ui::playground::timeline::Slider;

/// What such a run adds to the page, and takes over from it. Each default leaves things as they are.
pub(crate) trait MovesOnStage: Send + Sync {
    /// Changes the headline and the line under it. Tracked.
    fn narrate(&self, told: &mut StoryPanel);

    /// Points out on the observer's stage what the move at the cursor has done.
    fn mark(&self, frame: &mut StageFrame, playback: &Playback);

    /// What it shows in a place, if anything.
    fn view(&self, place: Place<'_>) -> Option<AnyView>;

    /// Whether clients reach every node despite a partition, and their forms have one row, which chooses the node.
    fn clients_choose_a_node(&self) -> bool {
        false
    }

    /// Whether the timeline shows all of the run, even where it would show a window that follows the cursor.
    fn shows_whole_run(&self) -> bool {
        false
    }

    /// Handles something that the user has done. Returns false to leave it to the playground.
    fn takes(&self, _: Input<'_>) -> bool {
        false
    }

    /// The entries that replace those of a context menu, each with the name of its icon.
    fn menu(&self, _: Selected) -> Option<Vec<(&'static str, String, MenuAction)>> {
        None
    }

    /// The query of a link to it, in place of a link to the run, and a sentence on what that opens.
    fn link(&self) -> Option<(String, &'static str)> {
        None
    }
}

pub(crate) type MenuAction = Arc<dyn Fn() + Send + Sync>;

#[derive(Clone, Copy)]
pub(crate) enum Place<'a> {
    /// Beside the headline.
    Head,
    /// On top of the timeline.
    Timeline(&'a Slider, RwSignal<Vec<Timeline>>),
    /// On a client's card, in place of its form.
    ClientForm(ClientId),
}

#[derive(Clone, Copy)]
pub(crate) enum Input<'a> {
    Action(&'a Action),
    /// The links that a stroke has crossed, including those that are cut already.
    Stroke(&'a [(Endpoint, Endpoint)]),
    /// A press on a node, a client or a link.
    Press(Selected),
    Undo,
    Redo,
    Play,
    StartOver,
}

impl RunState {
    /// The moves that the run is made of, if it is.
    pub(crate) fn moves(self) -> Option<Arc<dyn MovesOnStage>> {
        self.guided.moves.get_untracked()
    }

    /// Says which moves the run is made of, and redraws it with their marks.
    pub(crate) fn set_moves(self, moves: Option<Arc<dyn MovesOnStage>>) {
        self.guided.moves.set(moves);
        self.mark_dirty(true);
        self.publish(true);
    }

    /// Offers the user's input to the moves. Returns whether they have handled it.
    pub(crate) fn moves_take(self, input: Input<'_>) -> bool {
        self.moves().is_some_and(|moves| moves.takes(input))
    }

    /// What the moves show in a place. Tracked.
    pub(crate) fn moves_view(self, place: Place<'_>) -> Option<AnyView> {
        let moves = self.guided.moves.get()?;
        untrack(|| moves.view(place))
    }
}
