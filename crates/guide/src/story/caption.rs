//! The narration as a caption for an audience, which can't act on the run.

use netsplit_view::facts::DisplayRole;
use netsplit_view::playback::Playback;
use netsplit_view::stage::StageFrame;

use super::as_it_happens;
use super::narration::Audience;
use super::panel::{StoryPanel, headline_or};
use super::situation::Situation;
use super::state::ClusterState;
use super::statement::Statement;
use super::wording::{Wording, number_word};

impl StoryPanel {
    /// The narration at the playback position, without invitations and hints on what to try next.
    #[must_use]
    pub fn as_caption(playback: &Playback, frame: &StageFrame) -> Self {
        if as_it_happens::narrate(playback, frame, Audience::Learner, Self::default).is_some() {
            let mut panel = Self::at_cursor(playback, frame, Audience::Learner);
            if panel.detail.starts_with(as_it_happens::YOU_ARE_THE_NETWORK) {
                panel.detail.clear();
            }
            return panel;
        }
        let is_for_driver = |it: &Statement| {
            matches!(it, Statement::Title | Statement::Invitation | Statement::HowToPartition | Statement::LastLink(..))
        };
        let mut statements = Situation::new(playback, frame).narrate().statements;
        statements.retain(|it| !is_for_driver(it) && !matches!(it, Statement::State(ClusterState::Connected(_))));
        Wording(playback).fill(Self::of(statements)).fitted(&standing(frame)).reworded(frame)
    }

    /// How the cluster stands, without any news.
    #[must_use]
    pub fn of_state(frame: &StageFrame) -> Self {
        Self::new(&standing(frame), "").reworded(frame)
    }
}

/// How the cluster stands. Without a fault, that is who leads it.
fn standing(frame: &StageFrame) -> String {
    let state = ClusterState::of(frame);
    let leaders: Vec<_> = frame.nodes_where(|node| node.role == DisplayRole::Leader).iter().collect();
    match (state, &leaders[..]) {
        (ClusterState::Connected(nodes @ 2..), [leader]) => {
            headline_or(format!("{} nodes, and {leader} is the leader.", number_word(nodes)), &state.to_string())
        }
        _ => state.to_string(),
    }
}
