//! Which answers were old, and which did not hold.

use netsplit_check::Facts;
use netsplit_sim::base::{OpId, RecordId};
use netsplit_sim::protocol::{Update, Value};
use netsplit_sim::sim::Outcome;

use crate::chronicle::{BeatKind, LockBeat, OperationBar};
use crate::playback::Playback;
use crate::readings::fate;

/// How many of the latest requests are searched for what a read has missed.
const REQUESTS: usize = 256;

/// How many of the latest beats are searched for what was lost.
const BEATS: usize = 4_096;

/// Whether a read found a value that had been replaced: a write that began after that of the value was confirmed before the read began.
/// Tells so only of keys whose values are written as a whole.
#[must_use]
pub fn is_old(playback: &Playback, read: &OperationBar) -> bool {
    let Some((_, Outcome::Ok { values, .. })) = read.ended.as_ref().filter(|_| read.operation.update.is_read()) else {
        return false;
    };
    let found = match values.as_slice() {
        [] => None,
        [value] => Some(value),
        _ => return false,
    };
    let all = playback.chronicle().operations();
    let before = &all[..all.partition_point(|bar| bar.record < read.record)];
    let changes = || {
        let recent = before.iter().rev().take(REQUESTS);
        recent.filter(|bar| bar.operation.key == read.operation.key && !bar.operation.update.is_read())
    };
    if changes().any(|bar| written(bar).is_none()) {
        return false;
    }
    let given = || playback.session().scenario().world.data.iter().find(|(key, _)| *key == read.operation.key);
    let began_after = match changes().find(|bar| written(bar) == Some(found)) {
        // Without an end, nothing is certain to have come later.
        Some(bar) => bar.ended.as_ref().map(|(end, _)| Some(end.record)),
        None => (given().map(|(_, value)| value) == found).then_some(None),
    };
    let Some(after) = began_after else { return false };
    changes().any(|bar| {
        let is_confirmed = bar.is_acknowledged() && bar.ended.as_ref().is_some_and(|(end, _)| end.record < read.record);
        is_confirmed && written(bar) != Some(found) && after.is_none_or(|after| bar.record > after)
    })
}

/// What a key holds after a change that writes it as a whole; `None` if it does not.
fn written(bar: &OperationBar) -> Option<Option<&Value>> {
    match &bar.operation.update {
        Update::Write(value) | Update::CompareAndSet { value, .. } => Some(Some(value)),
        Update::Delete => Some(None),
        _ => None,
    }
}

/// The changes for which somebody was told ok and that are lost or undone at the cursor.
pub(crate) fn gone(playback: &Playback) -> Vec<OpId> {
    gone_since(playback, RecordId(0))
}

/// Those of them that were lost or undone since a record.
pub(crate) fn gone_since(playback: &Playback, since: RecordId) -> Vec<OpId> {
    let (chronicle, seen) = (playback.chronicle(), playback.seen());
    let beats = chronicle.beats();
    let passed = &beats[..beats.partition_point(|beat| beat.when.record.0 < seen)];
    let mut gone = Vec::new();
    for beat in passed.iter().rev().take(BEATS).take_while(|beat| beat.when.record >= since) {
        match &beat.what {
            BeatKind::Replica(beat) => gone.extend(fate(beat).map(|(op, _)| op)),
            BeatKind::Lock(LockBeat::Overwritten { lost, .. }) => gone.push(lost.by.op),
            BeatKind::Lost(at) => {
                let cells = chronicle.losses()[*at].cells.iter().filter(|lost| lost.is_broken_promise());
                gone.extend(cells.filter_map(|lost| lost.cell.request).map(|request| request.op));
            }
            _ => {}
        }
    }
    gone
}

/// Whether a replica still serves what a write wrote. One replica may have thrown it away, and another has yet to hear of the winner.
pub(crate) fn lingers(playback: &Playback, write: &OperationBar) -> bool {
    let (cluster, Update::Write(value)) = (playback.session().cluster(), &write.operation.update) else { return false };
    let serves = |node| cluster.values(node, &write.operation.key).is_some_and(|all| all.contains(value));
    cluster.as_leaderless().is_some() && cluster.nodes().into_iter().any(serves)
}
