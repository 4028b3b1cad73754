//! Quorum overlap. While a key is being read, this marks the nodes that had its last acknowledged write on disk when it
//! was acknowledged (Gifford, "Weighted Voting for Replicated Data", SOSP 1979: r + w > n makes the quorums overlap).

use netsplit_sim::base::NodeSet;
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::Outcome;

use super::StageFrame;
use crate::facts::ReplicaKeyState;
use crate::playback::Playback;

/// How many recent acknowledged writes are searched for a key's last one.
const WRITES_SEARCHED: usize = 200;

/// The visible nodes in the quorum of the last acknowledged write to the key that is being read.
pub(super) fn overlap_with_last_write(frame: &StageFrame, playback: &Playback) -> NodeSet {
    let reads = |key_state: &&ReplicaKeyState| key_state.participation.is_some_and(|part| !part.is_write);
    let read = frame.nodes.iter().filter_map(|node| node.key_state.as_ref()).find(reads);
    let key = read.map(|key_state| &key_state.key).filter(|key| !has_latest_write_timed_out(key, playback));
    key.and_then(|key| last_write_quorum(key, playback)).unwrap_or_default()
}

/// Whether a key's latest write has timed out. The quorum of an earlier one would then be taken for its own.
fn has_latest_write_timed_out(key: &Key, playback: &Playback) -> bool {
    let (all, seen) = (playback.trace_index().operations(), playback.records_at_cursor());
    let mut recent = all[..all.partition_point(|it| it.record.0 < seen)].iter().rev().take(WRITES_SEARCHED);
    let latest = recent.find(|it| it.operation.key == *key && !it.operation.update.is_read());
    latest.is_some_and(|it| matches!(&it.ended, Some((end, Outcome::Unknown)) if end.record.0 < seen))
}

/// The nodes that had a key's last write on disk when it was acknowledged.
pub(crate) fn last_write_quorum(key: &Key, playback: &Playback) -> Option<NodeSet> {
    let all = playback.trace_index().quorum_writes();
    let passed = &all[..all.partition_point(|write| write.when.record.0 < playback.records_at_cursor())];
    passed.iter().rev().take(WRITES_SEARCHED).find(|write| write.key == *key).map(|write| write.acked)
}
