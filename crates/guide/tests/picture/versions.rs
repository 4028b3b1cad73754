//! What the page claims about the sums of an LWW counter. The coordinators' notes say which version each add built on.

use netsplit_protocols::leaderless::node::{Conflicts, Leaderless, LeaderlessNote};
use netsplit_sim::base::OpId;
use netsplit_sim::data::LwwTimestamp;
use netsplit_sim::protocol::Value;
use netsplit_sim::sim::{Kind, TraceCursor};

use super::narration::has_rule;
use super::page::{Checks, Page, Verdict};

/// A sum that a coordinator has written.
struct Version {
    op: OpId,
    sum: i64,
    stamp: LwwTimestamp,
    /// The timestamp of the version that it built on.
    base: Option<LwwTimestamp>,
}

fn written_versions(page: &Page<'_>) -> Vec<Version> {
    let (world, mut cursor) = (page.truth.world.downcast::<Leaderless>(), TraceCursor::default());
    let records = std::iter::from_fn(|| world?.trace().read_next(&mut cursor));
    let versions = records.filter_map(|record| match record.kind {
        Kind::Note {
            note: LeaderlessNote::Wrote { request, content: Some(ref content), stamps: Some((stamp, base)), .. },
            ..
        } if let Some(Value::Int(sum)) = content.value() => Some(Version { op: request.op, sum: *sum, stamp, base }),
        _ => None,
    });
    versions.collect()
}

pub(super) fn check(page: &Page<'_>, checks: &mut Checks) -> Verdict {
    if !has_rule(page, Conflicts::LastWriterWins) || page.score.is_since_move {
        return Ok(());
    }
    let (truth, versions) = (&page.truth, written_versions(page));
    let existed = |value: &i64| truth.counter_start() == Some(*value) || versions.iter().any(|it| it.sum == *value);
    for tally in &page.frame.mechanisms.side_tallies {
        checks.expect("a side's values have all existed", tally.values.iter().all(existed), || format!("{tally:?}"))?;
    }
    let Some(read) = truth.requests.iter().rfind(|it| it.returned().is_some()) else { return Ok(()) };
    let mut included = Vec::new();
    for version in versions.iter().filter(|it| read.returned() == Some(&[Value::Int(it.sum)])) {
        let base = |of: &&Version| versions.iter().rfind(|it| Some(it.stamp) == of.base && it.stamp < of.stamp);
        included.extend(std::iter::successors(Some(version), base).map(|it| it.op));
    }
    let before = truth.requests.iter().filter(|it| it.ended.as_ref().is_some_and(|end| end.0 < read.began.0));
    let missed = before.filter(|it| it.is_acknowledged() && it.amount() > 0 && !included.contains(&it.op)).count();
    let is_right = match page.marked.contains(&read.op) {
        true => {
            versions.is_empty()
                || missed > 0
                || versions.iter().filter(|it| read.returned() == Some(&[Value::Int(it.sum)])).count() > 1
        }
        false => missed <= page.score.lost_writes.count + page.score.writes_at_risk,
    };
    checks.expect("a read that isn't stale misses only lost adds", is_right, || {
        format!("{read:?} misses {missed}; {:?}", page.score)
    })
}
