//! What the stage shows of a Raft node's log: its last entries, and the value that they hold before they commit.

use netsplit_protocols::raft::node::{Command, Entry, Index, Raft};
use netsplit_sim::base::OpId;
use netsplit_sim::protocol::{Key, RegisterChange, Value};

use super::indexing::traced_entry;
use crate::trace::index::TracedEntry;

/// The last `count` entries of a node's log that no snapshot has replaced.
pub(super) fn last_entries(raft: &Raft, count: usize) -> Vec<TracedEntry> {
    let last = raft.log().last_index().0;
    let indexes = last.saturating_sub(count as u64) + 1..=last;
    indexes.filter_map(|index| Some(traced_entry(index, raft.log().get(Index(index))?))).collect()
}

/// The value that a key has after the entries that a node has not applied yet, and the last write among them.
pub(super) fn uncommitted_value(raft: &Raft, key: &Key) -> Option<(Value, OpId)> {
    let (mut value, mut last) = (raft.store().get(key).cloned(), None);
    for index in (raft.applied_index().0 + 1..=raft.log().last_index().0).map(Index) {
        let Some(Entry { command: Command::Operation(proposal), .. }) = raft.log().get(index) else { continue };
        let op = proposal.request.op;
        let is_earlier_attempt = |(at, entry): (Index, &Entry)| {
            at < index && matches!(&entry.command, Command::Operation(other) if other.request.op == op)
        };
        // A session makes the state machine skip a retry.
        let is_retry = || proposal.session.is_some() && proposal.request.attempt > 1;
        if proposal.operation.key != *key || is_retry() && raft.log().iter().any(is_earlier_attempt) {
            continue;
        }
        match proposal.operation.update.apply(value.as_ref()).0 {
            RegisterChange::Same => {}
            RegisterChange::Now(next) => (value, last) = (Some(next), Some(op)),
            RegisterChange::Gone => value = None,
        }
    }
    value.zip(last)
}
