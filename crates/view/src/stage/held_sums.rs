//! Finds the adds that made the sums which a node holds of a shared counter.

use netsplit_protocols::leaderless::node::{SiblingValue, Versions};
use netsplit_sim::base::{NodeId, OpId};
use netsplit_sim::protocol::{Operation, Update, Value};

use super::values_on_discs::displayed_key;
use super::{PendingAdds, client_hue};
use crate::facts::Hue;
use crate::family::run_view::view_of;
use crate::playback::Playback;
use crate::text::values::short_operation;
use crate::trace::index::{ADDS_SEARCHED, AppliedAdd, ENTRIES_SEARCHED, TracedCommand, TracedEntry};

/// The add behind each version that a node holds. The initial value, a CRDT's merged sum and a client's write-back have none.
pub(crate) fn adds_held_by(playback: &Playback, node: NodeId) -> Vec<Option<&AppliedAdd>> {
    let cluster = playback.session().cluster();
    if !playback.session().scenario().system.capabilities().merges_writes() {
        return Vec::new();
    }
    let Some(key) = displayed_key(playback) else { return Vec::new() };
    match view_of(cluster).live_versions(node, &key) {
        Some(Versions::Lww(register)) => {
            let stamp = register.newest().map(|it| it.stamp);
            vec![recent_adds(playback).find(|add| add.result().1 == stamp)]
        }
        // Its sum alone doesn't tell, since another side may have come to the same.
        Some(Versions::Counter(counter)) => {
            let op = stored_add(playback, node);
            vec![recent_adds(playback).find(|add| Some(add.op) == op && add.values[1] == counter.value())]
        }
        Some(versions) => {
            let mut siblings: Vec<&SiblingValue> =
                if let Versions::Siblings(it) = versions { it.values().collect() } else { Vec::new() };
            let behind = |value: &Value| {
                let place = siblings.iter().position(|it| it.content.value() == Some(value));
                let written_at = place.map(|at| siblings.remove(at).at);
                recent_adds(playback).find(|add| Value::Int(add.values[1]) == *value && add.written_at == written_at)
            };
            cluster.values(node, &key).unwrap_or_default().iter().map(behind).collect()
        }
        None => Vec::new(),
    }
}

/// The latest adds that a node has applied from its log, with their amounts, the latest first. `None` if it has no log.
pub(crate) fn adds_applied_by(playback: &Playback, node: NodeId) -> Option<Vec<(OpId, i64)>> {
    let view = view_of(playback.session().cluster());
    let (last, committed) = view.log_tail(node, 1)?;
    let beyond_commit = last.last()?.index.saturating_sub(committed) as usize;
    let uncommitted = hidden_adds(playback, node).map_or(beyond_commit, |hidden| hidden.len());
    let (entries, _) = view.log_tail(node, uncommitted + ENTRIES_SEARCHED)?;
    let applied = entries.iter().rev().skip(uncommitted);
    let adds = applied.filter_map(|entry| match &entry.content {
        TracedCommand::Operation(operation) if let Update::Add(amount) = operation.update => {
            Some((entry.request?.op, amount))
        }
        _ => None,
    });
    Some(adds.collect())
}

/// The adds that a node has stored, but doesn't know to be committed. `latest` is the last of them.
pub(super) fn pending_adds(playback: &Playback, node: NodeId, latest: OpId) -> Option<PendingAdds> {
    let (view, index) = (view_of(playback.session().cluster()), playback.trace_index());
    let beyond_commit = || {
        let (last, committed) = view.log_tail(node, 1)?;
        Some(last.last()?.index.saturating_sub(committed) as usize)
    };
    let count = hidden_adds(playback, node).map(|hidden| hidden.len()).or_else(beyond_commit).unwrap_or(1);
    let entries = view.log_tail(node, count).map(|(entries, _)| entries).unwrap_or_default();
    let mut adds: Vec<OpId> = entries.iter().filter_map(|entry| Some(entry.request?.op)).collect();
    adds.retain(|op| index.operation(*op).is_some_and(|it| matches!(it.operation.update, Update::Add(_))));
    // A retry may be in the log twice, but counts once.
    netsplit_sim::base::sort(&mut adds);
    adds.dedup();
    let last = index.operation(latest).filter(|_| count > 0)?;
    let has_one_client = adds.iter().all(|op| index.operation(*op).is_some_and(|it| it.client == last.client));
    Some(PendingAdds {
        latest,
        text: if adds.len() > 1 { format!("{} adds", adds.len()) } else { short_operation(&last.operation) },
        hue: if has_one_client { client_hue(last.client) } else { Hue::Neutral },
    })
}

/// The add that has led to a node's only value. Different adds can lead to the same sum.
pub(crate) fn add_behind(playback: &Playback, node: NodeId) -> Option<OpId> {
    match adds_held_by(playback, node)[..] {
        [add] => add.map(|it| it.op),
        // Its log may no longer be what it has applied.
        _ if playback.trace_index().has_forked(playback.records_at_cursor()) => stored_add(playback, node),
        // A snapshot may have replaced its entry.
        _ => adds_applied_by(playback, node)
            .and_then(|adds| Some(adds.first()?.0))
            .or_else(|| stored_add(playback, node)),
    }
}

fn recent_adds(playback: &Playback) -> impl Iterator<Item = &AppliedAdd> {
    let (all, seen) = (playback.trace_index().applied_adds(), playback.records_at_cursor());
    all[..all.partition_point(|add| add.when.record.0 < seen)].iter().rev().take(ADDS_SEARCHED)
}

fn stored_add(playback: &Playback, node: NodeId) -> Option<OpId> {
    let (all, seen) = (playback.trace_index().stored_sums(), playback.records_at_cursor());
    all[..all.partition_point(|it| it.when.record.0 < seen)].iter().rfind(|it| it.node == node)?.add
}

/// The amount of each entry that a node has applied, although reads don't see it until it commits.
pub(super) fn hidden_adds(playback: &Playback, node: NodeId) -> Option<Vec<i64>> {
    let amount = |entry: TracedEntry| match entry.content {
        TracedCommand::Operation(Operation { update: Update::Add(amount), .. }) => amount,
        _ => 0,
    };
    let entries = view_of(playback.session().cluster()).hidden_entries(node)?;
    Some(entries.into_iter().map(amount).collect())
}
