//! Finds adds that the cluster has given up on, although a running node still counts them. They are at risk, and not yet
//! lost.

use netsplit_check::Facts;
use netsplit_protocols::backup::node::{Backup, Entry, ReadRouting};
use netsplit_sim::base::{NodeId, OpId, SharedVec};
use netsplit_sim::protocol::{Update, Value};
use netsplit_sim::sim::NodeSlot;

use crate::family::backup::newest_primary;
use crate::playback::Playback;
use crate::stage::held_sums::adds_held_by;
use crate::trace::index::{AppliedAdd, OperationSpan, TraceIndex};

/// How many of a log's last entries are searched. A log that has diverged hardly grows.
const ENTRIES_SEARCHED: usize = 256;
/// After this many adds that built on other versions, none is expected to build on a discarded one any more.
const ADDS_SKIPPED: usize = 64;

/// Whether a read of the shared counter at some node would include this add.
pub(super) fn is_add_still_counted(playback: &Playback, add: &OperationSpan) -> bool {
    playback.session().scenario().counter.is_some()
        && (is_in_a_log(playback, add) || is_in_a_later_sum(playback, add) || is_in_a_combined_sum(playback, add))
}

/// Whether a client has combined siblings, one of which had the add, and a replica holds that total or a sum built on it.
fn is_in_a_combined_sum(playback: &Playback, add: &OperationSpan) -> bool {
    let (index, seen, cluster) = (playback.trace_index(), playback.records_at_cursor(), playback.session().cluster());
    let merge = index.client_merges().iter().rfind(|it| it.when.record.0 < seen && it.combined.contains(&add.op));
    let Some((merge, write)) = merge.and_then(|it| Some((it, index.operation(it.op)?))) else { return false };
    let Update::Write(Value::Int(total)) = write.operation.update else { return false };
    let (all, mut sums) = (index.applied_adds(), vec![total]);
    for next in all[all.partition_point(|it| it.when < merge.when)..].iter().take_while(|it| it.when.record.0 < seen) {
        if sums.iter().rev().take(ADDS_SKIPPED).any(|sum| *sum == next.values[0]) && !drops(index, next.op, add.op) {
            sums.push(next.values[1]);
        }
    }
    let mut held = cluster.nodes().into_iter().filter_map(|node| cluster.values(node, &add.operation.key)).flatten();
    held.any(|value| matches!(value, Value::Int(sum) if sums.contains(&sum)))
}

/// Whether a write has replaced siblings by a value without this add. Of two siblings with the same sum, it may have built
/// on the other.
fn drops(index: &TraceIndex, write: OpId, add: OpId) -> bool {
    index.client_merges().iter().rfind(|it| it.op == write).is_some_and(|it| it.dropped.contains(&add))
}

/// Whether a node has the add in its log, in a cluster whose backups serve reads. A crashed node counts while it is cut off
/// from the newest primary, because it would serve the add again after a restart.
fn is_in_a_log(playback: &Playback, add: &OperationSpan) -> bool {
    let Some(world) = playback.session().cluster().downcast::<Backup>() else { return false };
    let has_add = |log: &SharedVec<Entry>| {
        log.iter_back().take(ENTRIES_SEARCHED).any(|entry| entry.request.is_some_and(|it| it.op == add.op))
    };
    let primary = newest_primary(world).and_then(Backup::primary);
    let serves = |(node, slot): (NodeId, &NodeSlot<Backup>)| match slot.process() {
        Some(process) => has_add(process.log()),
        None => primary.is_some_and(|it| !world.passes(it.into(), node.into())) && has_add(&slot.disk().durable().log),
    };
    world.protocol().reads != ReadRouting::Primary && world.nodes().any(serves)
}

/// Whether a leaderless replica holds a sum that includes the add.
fn is_in_a_later_sum(playback: &Playback, add: &OperationSpan) -> bool {
    let later = later_sums(playback, add);
    let holds = |node: NodeId| adds_held_by(playback, node).into_iter().flatten().any(|it| later.contains(&it));
    !later.is_empty() && playback.session().cluster().nodes().into_iter().any(holds)
}

/// The add itself, and the later ones whose sums include it.
fn later_sums<'a>(playback: &'a Playback, add: &OperationSpan) -> Vec<&'a AppliedAdd> {
    let (index, seen) = (playback.trace_index(), playback.records_at_cursor());
    let all = index.applied_adds();
    let since = all[all.partition_point(|it| it.when.record < add.record)..].iter();
    let mut since = since.take_while(|it| it.when.record.0 < seen);
    let Some(first) = since.find(|it| it.op == add.op) else { return Vec::new() };
    // Without timestamps, equal sums can only be told apart along one replica's own adds.
    let has_stamps = first.result().1.is_some();
    let (mut sums, mut unrelated) = (vec![first], 0);
    for next in since.filter(|it| has_stamps || it.node == first.node) {
        if sums.iter().rev().any(|it| it.result() == next.base()) && !drops(index, next.op, add.op) {
            sums.push(next);
            unrelated = 0;
        } else if has_stamps && unrelated < ADDS_SKIPPED {
            unrelated += 1;
        } else {
            break;
        }
    }
    sums
}
