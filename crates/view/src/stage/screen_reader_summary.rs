//! A summary of the stage in a sentence or two, for users who cannot see it.

use super::StageFrame;
use super::links::{LinkFrame, LinkState};
use super::nodes::{Look, NodeFrame};
use super::parted::{side_name, side_words};
use crate::describe::{count, list};
use crate::sides::Side;

impl StageFrame {
    /// The summary while somebody is asked what a side can do: it says only who is on it.
    #[must_use]
    pub fn summary_before_answer(&self) -> String {
        let sides: Vec<Side> = self.sides.iter().map(|side| Side { of: 0, ..*side }).collect();
        summary(&self.nodes, &self.links, &sides)
    }
}

/// "5 nodes, 10 links, 2 cut. Leader: n4."
pub(super) fn summary(nodes: &[NodeFrame], links: &[LinkFrame], sides: &[Side]) -> String {
    let cut = links.iter().filter(|link| matches!(link.state, LinkState::Cut | LinkState::OneWay)).count();
    let number = |many: usize, one: &str, several: &str| match many {
        0 => format!("no {several}"),
        many => count(many as u64, one, several),
    };
    let mut text = format!("{}, {}", number(nodes.len(), "node", "nodes"), number(links.len(), "link", "links"));
    if cut > 0 {
        text += &format!(", {cut} cut");
    }
    let with = |look: Look| nodes.iter().filter(move |node| node.look == look).map(|node| node.id);
    let named = |look: Look, words: &str| {
        let mut all = with(look).peekable();
        all.peek().is_some().then(|| format!(" {words}: {}.", list(with(look))))
    };
    text.push('.');
    for side in sides {
        let can = if side.of > 0 { format!(": {}", side_words(side)) } else { String::new() };
        text += &format!(" One side has {}{can}.", side_name(side.nodes));
    }
    let groups = [
        (Look::Leader, "Leader"),
        (Look::StaleLeader, "Thinks it is the leader, but a majority has moved on"),
        (Look::Candidate, "Asking for votes"),
        (Look::Down, "Down"),
    ];
    text.extend(groups.into_iter().filter_map(|(look, words)| named(look, words)));
    // A single server's view does not show whether any node leads.
    let is_known = [Look::Replica, Look::Unknown].into_iter().all(|look| with(look).next().is_none());
    if is_known && with(Look::Leader).next().is_none() {
        text += " No leader has a majority.";
    }
    text
}
