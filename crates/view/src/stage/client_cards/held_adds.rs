//! Finds adds that the cluster has given up on, although a running node still counts them. They are at risk, and not yet
//! lost.

use netsplit_check::Facts;
use netsplit_protocols::backup::node::{Backup, Entry, ReadRouting};
use netsplit_sim::base::{NodeId, OpId, SharedVec};
use netsplit_sim::protocol::Value;
use netsplit_sim::sim::NodeSlot;

use crate::family::backup::newest_primary;
use crate::playback::Playback;
use crate::trace::index::OperationSpan;

/// How many of a log's last entries are searched. A log that has diverged hardly grows.
const ENTRIES_SEARCHED: usize = 256;

/// Whether a read of the shared counter at some node would include this add.
pub(super) fn is_add_still_counted(playback: &Playback, add: &OperationSpan) -> bool {
    playback.session().scenario().counter.is_some() && (is_in_a_log(playback, add) || is_in_a_later_sum(playback, add))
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

/// Whether the leaderless replica that applied the add has only added to that sum since.
fn is_in_a_later_sum(playback: &Playback, add: &OperationSpan) -> bool {
    let (index, seen) = (playback.trace_index(), playback.records_at_cursor());
    let all = index.applied_adds();
    let since = all[all.partition_point(|it| it.when.record < add.record)..].iter();
    let mut since = since.take_while(|it| it.when.record.0 < seen);
    let Some(first) = since.find(|it| it.op == add.op) else { return false };
    // Of two siblings with the same sum, the next add may have built on the other.
    let drops_it =
        |op: OpId| index.client_merges().iter().rfind(|it| it.op == op).is_some_and(|it| it.dropped.contains(&add.op));
    let last = since
        .filter(|it| it.node == first.node)
        .try_fold(first, |last, next| (next.values[0] == last.values[1] && !drops_it(next.op)).then_some(next));
    let Some(last) = last.filter(|last| last.op != add.op) else { return false };
    // The version that replaced it may have the same sum by chance.
    let merges = &index.merges()[index.merges().partition_point(|merge| merge.when < first.when)..];
    let mut own = merges.iter().take_while(|merge| merge.when.record.0 < seen).filter(|merge| merge.node == first.node);
    let held = playback.session().cluster().values(first.node, &add.operation.key).unwrap_or_default();
    held.contains(&Value::Int(last.values[1])) && !own.any(|merge| merge.undoes.contains(&add.op))
}
