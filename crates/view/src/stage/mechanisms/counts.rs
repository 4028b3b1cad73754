//! The latest count of acknowledgements or votes at each node, whether or not its request is routine.

use netsplit_sim::base::{NodeSet, SimTime};

use super::round_counts::round_tally;
use super::tallies::{candidacy_tally, current_rounds, won_election};
use super::{Mechanisms, Now, Tally, TallyState, TallySubject};
use crate::stage::NodeFrame;
use crate::trace::index::QuorumRound;

/// How many of a node's latest rounds are considered.
const ROUNDS_CONSIDERED: usize = 3;

/// A count at a node, with the times that its animation needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Count {
    pub tally: Tally,
    pub began_at: SimTime,
    /// When it reached its quorum or was given up.
    pub decided_at: Option<SimTime>,
}

impl Count {
    pub(in crate::stage) fn at_cursor(now: &Now<'_>, shown: &Mechanisms) -> Vec<Self> {
        if shown.merge.is_some() || shown.is_pause || now.frame.diagram.is_some() {
            return Vec::new();
        }
        let rounds = current_rounds(now, shown.rivalry);
        let of_node = |node: &NodeFrame| {
            let own = || rounds.iter().copied().filter(|round| round.node == node.id);
            // While the words are about a request that is stuck, so are the pips.
            let stuck = shown.tallies.iter().find(|it| it.node == node.id && it.state == TallyState::Stuck);
            let explained =
                of_request(now, own().filter(|round| stuck.is_some_and(|it| it.op == Some(round.request.op))));
            explained.or_else(|| of_request(now, own())).or_else(|| of_election(now, node))
        };
        now.frame.nodes.iter().filter_map(of_node).collect()
    }
}

/// The count of the latest among a node's rounds. An earlier one keeps its place while answers to it are still on their way.
fn of_request<'a>(now: &Now<'_>, latest_first: impl Iterator<Item = &'a QuorumRound>) -> Option<Count> {
    let count = |round: &QuorumRound| {
        let tally = round_tally(now, round).filter(|tally| tally.subject != TallySubject::Reach)?;
        let decided_at = round.end.filter(|(end, _)| now.has_passed(*end)).map(|(end, _)| end.at);
        Some(Count { tally, began_at: round.from.at, decided_at })
    };
    let mut counts: Vec<Count> = latest_first.take(ROUNDS_CONSIDERED).filter_map(count).collect();
    let open = counts.iter().rposition(|it| it.tally.state == TallyState::Counting && !it.tally.is_over);
    (!counts.is_empty()).then(|| counts.swap_remove(open.unwrap_or(0)))
}

fn of_election(now: &Now<'_>, node: &NodeFrame) -> Option<Count> {
    // Once a leader has counted for a request, its votes would be taken for that request's acknowledgements.
    let has_served_since = |at: SimTime| {
        let rounds = now.index.rounds().iter().rev().take_while(|round| round.from.at > at);
        rounds.filter(|round| now.has_passed(round.from)).any(|round| round.node == node.id)
    };
    let won = won_election(now, NodeSet::EMPTY.with(node.id));
    if let Some((tally, at)) = won.filter(|(_, at)| !node.is_hidden && !has_served_since(*at)) {
        return Some(Count { tally, began_at: at, decided_at: Some(at) });
    }
    let tally = candidacy_tally(now, node)?;
    let campaign = now.index.leadership_spans().iter().rfind(|span| span.node == node.id && now.has_passed(span.from));
    Some(Count { tally, began_at: campaign.map_or(SimTime::ZERO, |span| span.from.at), decided_at: None })
}
