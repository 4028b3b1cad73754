//! Overlapping quorums. While a key is being read, marks the nodes that had its last confirmed write on disk when the writer
//! was told ok (Gifford, "Weighted Voting for Replicated Data", SOSP 1979: r + w > n makes the quorums overlap).

use netsplit_sim::base::NodeSet;
use netsplit_sim::protocol::Key;

use super::StageFrame;
use super::versions::Mark;
use crate::playback::Playback;

/// How many confirmed writes are searched for the last one of a key.
const REACH: usize = 200;

/// Marks the nodes that acknowledged the last confirmed write of the key that is being read.
pub fn show_overlap(frame: &mut StageFrame, playback: &Playback) {
    let reads = |holding: &super::Holding| holding.part.is_some_and(|part| !part.writes);
    let read = frame.nodes.iter().filter_map(|node| node.holding.as_ref()).find(|holding| reads(holding));
    let Some(acked) = read.and_then(|holding| last_write(&holding.key, playback)) else { return };
    for node in frame.nodes.iter_mut().filter(|node| !node.is_dim && acked.contains(node.id)) {
        let Some(holding) = node.holding.as_mut() else { continue };
        holding.wrote = true;
        node.name += if holding.part.is_some_and(|part| part.mark == Mark::Counted) {
            ", in both quorums: of the last confirmed write and of this read"
        } else {
            ", acknowledged the last confirmed write"
        };
    }
}

/// The nodes that had the last write of a key on disk when it was confirmed.
fn last_write(key: &Key, playback: &Playback) -> Option<NodeSet> {
    let all = playback.chronicle().confirmed();
    let passed = &all[..all.partition_point(|write| write.when.record.0 < playback.seen())];
    passed.iter().rev().take(REACH).find(|write| write.key == *key).map(|write| write.acked)
}
