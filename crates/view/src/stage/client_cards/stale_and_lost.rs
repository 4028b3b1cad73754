//! Finds stale reads, and acknowledged writes that were lost.

use std::ops::RangeInclusive;

use netsplit_sim::base::{OpId, RecordId};
use netsplit_sim::protocol::{Update, Value};
use netsplit_sim::sim::Outcome;

use super::held_adds::is_add_still_counted;
use crate::playback::Playback;
use crate::trace::counter_reads::stale_counter_reads;
use crate::trace::index::{KeyEventKind, LockEvent, OperationSpan, ReplicaEvent, reported_loss};

/// How many recent operations are searched for a write that a read missed.
const OPERATIONS_SEARCHED: usize = 600;

/// How many recent key events are searched for lost writes.
const EVENTS_SEARCHED: usize = 4_096;

/// Whether a read returned an overwritten value: another write started after that value's write had ended, and was
/// acknowledged before the read began. Only applies to keys whose values are written as a whole.
#[must_use]
pub fn is_stale_read(playback: &Playback, read: &OperationSpan) -> bool {
    let Some((_, Outcome::Ok { values, .. })) = read.ended.as_ref().filter(|_| read.operation.update.is_read()) else {
        return false;
    };
    let found = match values.as_slice() {
        [] => None,
        [value] => Some(value),
        _ => return false,
    };
    let all = playback.trace_index().operations();
    let before = &all[..all.partition_point(|op_span| op_span.record < read.record)];
    let writes = || {
        let recent = before.iter().rev().take(OPERATIONS_SEARCHED);
        recent.filter(|op_span| op_span.operation.key == read.operation.key && !op_span.operation.update.is_read())
    };
    // Nearly every read returns the latest write, which spares the searches below.
    let is_latest = writes().next().is_some_and(|latest| value_after(latest) == Some(found));
    if is_latest || writes().any(|op_span| value_after(op_span).is_none()) {
        return false;
    }
    let given = || playback.session().scenario().world.data.iter().find(|(key, _)| *key == read.operation.key);
    let began_after = match writes().find(|op_span| value_after(op_span) == Some(found)) {
        // If that write never ended, no other write is certain to have come after it.
        Some(op_span) => op_span.ended.as_ref().map(|(end, _)| Some(end.record)),
        None => (given().map(|(_, value)| value) == found).then_some(None),
    };
    let Some(after) = began_after else { return false };
    writes().any(|op_span| {
        let is_acked =
            op_span.is_acknowledged() && op_span.ended.as_ref().is_some_and(|(end, _)| end.record < read.record);
        is_acked && value_after(op_span) != Some(found) && after.is_none_or(|after| op_span.record > after)
    })
}

/// What a read of a number that only grows should have returned, if it returned less than the additions acknowledged
/// before it began. More than one value is right if other additions may have taken effect.
pub fn expected_total(playback: &Playback, read: &OperationSpan) -> Option<RangeInclusive<i64>> {
    let Some((end, Outcome::Ok { values, .. })) = read.ended.as_ref().filter(|_| read.operation.update.is_read())
    else {
        return None;
    };
    let key = &read.operation.key;
    let given = playback.session().scenario().world.data.iter().find(|(other, _)| other == key);
    let number = |value: Option<&Value>| match value {
        None => Some(0),
        Some(Value::Int(number)) => Some(*number),
        Some(_) => None,
    };
    let (found, mut least) = number(values.first()).zip(number(given.map(|(_, value)| value)))?;
    let mut most = least;
    let before = playback.trace_index().operations().iter().take_while(|op_span| op_span.record < end.record);
    for write in before.filter(|op_span| op_span.operation.key == *key && !op_span.operation.update.is_read()) {
        let Update::Add(amount @ 0..) = write.operation.update else { return None };
        if write.is_acknowledged() && write.ended.as_ref().is_some_and(|(acked, _)| acked.record < read.record) {
            least = least.saturating_add(amount);
        }
        if !matches!(write.ended, Some((_, Outcome::Failed(_)))) {
            most = most.saturating_add(amount);
        }
    }
    (values.len() < 2 && found < least).then_some(least..=most)
}

/// Whether a read of a number missed an add that was acknowledged before it began, and that hasn't been lost.
#[must_use]
pub fn misses_an_addition(playback: &Playback, read: &OperationSpan) -> bool {
    let Some((end, _)) = read.ended.as_ref().filter(|_| read.operation.update.is_read()) else { return false };
    let (scenario, records) = (playback.session().scenario(), playback.records_at_cursor().max(end.record.0 + 1));
    stale_counter_reads(playback.trace_index(), scenario, &read.operation.key, records).contains(&read.op)
}

/// Whether a read missed a write or an addition that was acknowledged before it began.
pub(crate) fn is_outdated(playback: &Playback, read: &OperationSpan) -> bool {
    is_stale_read(playback, read) || misses_an_addition(playback, read)
}

/// The key's value after an update that replaces it as a whole (`Some(None)` for a delete). `None` for other updates.
fn value_after(op_span: &OperationSpan) -> Option<Option<&Value>> {
    match &op_span.operation.update {
        Update::Write(value) | Update::CompareAndSet { value, .. } => Some(Some(value)),
        Update::Delete => Some(None),
        _ => None,
    }
}

/// The acknowledged writes that have been lost or undone as of the playback position. Every frame asks, so in a very long
/// run the earliest are left out.
pub fn lost_writes(playback: &Playback) -> Vec<OpId> {
    find_lost_writes(playback, RecordId(0), EVENTS_SEARCHED)
}

/// The acknowledged writes that were lost or undone between the trace record `since` and the playback position.
pub fn lost_writes_since(playback: &Playback, since: RecordId) -> Vec<OpId> {
    find_lost_writes(playback, since, usize::MAX)
}

fn find_lost_writes(playback: &Playback, since: RecordId, events_searched: usize) -> Vec<OpId> {
    let (trace_index, seen) = (playback.trace_index(), playback.records_at_cursor());
    let events = trace_index.key_events();
    let passed = &events[..events.partition_point(|event| event.when.record.0 < seen)];
    let stranded = trace_index.stranded_writes(seen).filter(|(_, from)| from.record >= since);
    let mut lost_ops: Vec<OpId> = stranded.map(|(op, _)| op).collect();
    let mut restored = Vec::new();
    for event in passed.iter().rev().take(events_searched).take_while(|event| event.when.record >= since) {
        match &event.kind {
            KeyEventKind::Replica(ReplicaEvent::Restored { op }) => restored.push(*op),
            KeyEventKind::Replica(event) => {
                lost_ops.extend(reported_loss(event).map(|(op, _)| op).filter(|op| !restored.contains(op)))
            }
            KeyEventKind::Lock(LockEvent::Overwritten { lost, .. }) => lost_ops.push(lost.by.op),
            KeyEventKind::EntriesLost(at) => {
                let cells = trace_index.losses()[*at].entries.iter().filter(|lost| lost.is_lost_acked_write());
                lost_ops.extend(cells.filter_map(|lost| lost.entry.request).map(|request| request.op));
            }
            _ => {}
        }
    }
    lost_ops
}

/// Whether any replica still serves a write's value. One replica may have discarded it while another hasn't heard of
/// the winning write yet.
pub fn is_still_served(playback: &Playback, write: &OperationSpan) -> bool {
    let (cluster, Update::Write(value)) = (playback.session().cluster(), &write.operation.update) else {
        return crate::stage::mechanisms::is_version_held(playback, write) || is_add_still_counted(playback, write);
    };
    let serves = |node| cluster.values(node, &write.operation.key).is_some_and(|all| all.contains(value));
    if !playback.session().scenario().system.capabilities().merges_writes() || !cluster.nodes().into_iter().any(serves)
    {
        return false;
    }
    // If another request wrote the same value, only the version tells whose it is.
    let all = playback.trace_index().operations().iter();
    let mut started = all.take_while(|other| other.record.0 < playback.records_at_cursor());
    let is_repeated = started.any(|other| other.op != write.op && other.operation == write.operation);
    !is_repeated || crate::stage::mechanisms::is_version_held(playback, write)
}
