//! Counts entries that are on too few disks.

use std::collections::BTreeSet;

use netsplit_protocols::raft::node::quorum::majority;
use netsplit_protocols::raft::node::{Index, Log, Raft, Term};
use netsplit_sim::base::NodeSet;
use netsplit_sim::sim::World;

/// How many entries in any log are on the disks of fewer than a majority of the voters.
pub(super) fn count_entries(world: &World<Raft>, voters: NodeSet) -> u64 {
    let mut uncommitted: BTreeSet<(Index, Term)> = BTreeSet::new();
    let mut disks: Vec<&Log> = Vec::new();
    for (node, slot) in world.nodes() {
        if voters.contains(node) {
            disks.push(&slot.disk().durable().log);
        }
        // Entries that a node knows to be committed are on enough disks. A node that is down knows no commit index.
        let (log, committed) = match slot.process() {
            Some(raft) => (raft.log(), raft.commit_index()),
            None => (&slot.disk().durable().log, Index(0)),
        };
        let above = committed.max(log.base().index).next();
        let beyond = (above.0..=log.last_index().0).map(Index);
        uncommitted.extend(beyond.filter_map(|index| Some((index, log.term_at(index)?))));
    }
    let needed = majority(voters.len());
    let holders = |(index, term): (Index, Term)| disks.iter().filter(|log| holds(log, index, term)).count();
    uncommitted.into_iter().filter(|&entry| holders(entry) < needed).count() as u64
}

/// Whether a disk holds an entry, in its log or as part of its snapshot. Terms within a snapshot are not known, so any term up to
/// that of its last entry counts.
fn holds(log: &Log, index: Index, term: Term) -> bool {
    if index < log.base().index { term <= log.base().term } else { log.term_at(index) == Some(term) }
}
