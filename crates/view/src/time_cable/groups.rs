//! Who reaches whom over time: a cable has a strand for each server, and strands stay together as long as their servers do. A process that
//! is down or frozen parts nobody.

use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet, RecordId, SimTime};

use super::Sight;
use crate::chronicle::Stamp;
use crate::sides::sides;
use crate::stage::SeenBy;

/// The groups of servers that reach each other from a moment on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grouping {
    pub from: SimTime,
    /// The record that began it.
    pub record: RecordId,
    /// The groups from top to bottom: the first has the first person.
    pub groups: Vec<NodeSet>,
    /// The group that each person reaches.
    pub homes: Vec<usize>,
}

impl Grouping {
    /// Whether the network is cut.
    #[must_use]
    pub fn is_parted(&self) -> bool {
        self.groups.len() > 1
    }
}

/// The groupings in order. The first is that of the run's beginning. Only an observer sees that a network is cut.
#[must_use]
pub fn groupings(sight: &Sight<'_>) -> Vec<Grouping> {
    let mut all = vec![at(sight, Stamp { record: RecordId(0), at: SimTime::ZERO })];
    if sight.seen_by != SeenBy::Observer {
        return all;
    }
    let outages = sight.chronicle.outages().iter();
    let ends = outages.flat_map(|outage| [Some(outage.from), outage.until]).flatten();
    let mut turns: Vec<Stamp> = ends.filter(|stamp| sight.knows(stamp)).collect();
    netsplit_sim::base::sort_by_key(&mut turns, |stamp| stamp.record);
    for (place, turn) in turns.iter().enumerate() {
        // Of several changes at one time, the last counts.
        if turns.get(place + 1).is_some_and(|next| next.at == turn.at) {
            continue;
        }
        let new = at(sight, *turn);
        let is_other = all.last().is_none_or(|last| last.groups != new.groups);
        if turn.at == SimTime::ZERO {
            all[0] = new;
        } else if is_other {
            all.push(new);
        }
    }
    all
}

fn at(sight: &Sight<'_>, turn: Stamp) -> Grouping {
    let (nodes, bound) = sight.chronicle.cast();
    let all = NodeSet::first(nodes);
    let cut = sight.chronicle.cut_at(turn.record);
    let passes = |from: Endpoint, to: Endpoint| !cut.contains(&(from, to));
    // What passes one way parts nobody.
    let touch = |one: NodeId, other: NodeId| passes(one.into(), other.into()) || passes(other.into(), one.into());
    let found = sides(all, all, all, touch);
    let mut groups: Vec<NodeSet> = found.into_iter().map(|side| side.nodes).collect();
    netsplit_sim::base::sort_by_key(&mut groups, |group| group.iter().next());
    let home = |client: usize, groups: &[NodeSet]| -> usize {
        let end = Endpoint::from(ClientId(client as u8));
        let reaches = |node: &NodeId| {
            let is_own = bound[client].is_none_or(|own| own == *node);
            is_own && passes(end, (*node).into()) && passes((*node).into(), end)
        };
        let reached: Vec<usize> = groups.iter().map(|group| group.iter().filter(reaches).count()).collect();
        // Who reaches every group is counted with one of them.
        let all_reached = reached.iter().all(|count| *count > 0);
        let most = (0..groups.len()).rev().max_by_key(|at| reached[*at]).unwrap_or(0);
        if all_reached { client % groups.len() } else { most }
    };
    if !bound.is_empty() {
        let first = home(0, &groups);
        groups[..=first].rotate_right(1);
    }
    let homes = (0..bound.len()).map(|client| home(client, &groups)).collect();
    Grouping { from: turn.at, record: turn.record, groups, homes }
}
