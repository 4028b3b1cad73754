//! Measures a configuration's PACELC class by running it. The result depends only on the runs.
//!
//! - Without a partition, it is consistent (EC) only if the clients' history is linearizable. Reads after acknowledged
//!   writes are not enough to tell, so clients also read during a write and after an interrupted one, and write in turn
//!   through nodes with skewed clocks.
//! - With a minority or half of the nodes partitioned off, it is available (A) if it acknowledges what a consistent
//!   system must not: writes to one key on both sides, or a write that is lost once the partition heals. It doesn't
//!   matter which other requests are rejected.
//!
//! The scenario keeps its system, network, disks and seed. Its clients and faults are replaced: each node gets one
//! co-located client, which reads from that node or from the nearest one that responds.
//!
//! With uniform link delays, replication may always finish just before a read could miss it. So the probes are repeated
//! with each node in turn slow to receive or to send, because a guarantee must not depend on lucky timing.

mod probe;
mod scenario;

use netsplit_sim::base::{NodeId, SimDuration};
use netsplit_sim::protocol::pacelc::minority;
use netsplit_sim::protocol::{Class, OnPartition, Otherwise};

use self::probe::{Probe, ReadAfterWriteStats};
use self::scenario::with_probes;
use crate::lesson::Scenario;

/// A configuration's PACELC class as measured by simulating it, with the latencies and counts that support it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PacelcMeasurement {
    pub class: Class,
    /// The median latency of a write without a partition, over the clients next to all nodes.
    pub write: SimDuration,
    /// The median latency of a read without a partition.
    pub read: SimDuration,
    /// How many reads were made after acknowledged writes, without a partition.
    pub reads: u32,
    /// How many of those reads missed a write that was acknowledged before they began.
    pub stale_reads: u32,
    /// How many requests were made during partitions, on both sides.
    pub asked_when_cut: u32,
    /// How many of the requests made during partitions were rejected or timed out.
    pub refused_when_cut: u32,
    /// The evidence that the history without a partition was not linearizable. `None` if it was.
    pub anomaly: Option<Anomaly>,
    /// How many keys had acknowledged writes on both sides of a partition.
    pub conflicts_when_cut: u32,
    /// How many keys had an acknowledged write during a partition, but showed no change after it healed.
    pub lost_when_cut: u32,
}

/// The first kind of linearizability violation that was found without a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anomaly {
    /// Reads after an acknowledged write missed it.
    AfterWrite,
    /// A read during a write returned the new value, and a later read did not.
    DuringWrite,
    /// After an interrupted write that reached only some replicas, a read returned the new value and a later read did
    /// not.
    BrokenOff,
    /// Of two consecutive writes through nodes with skewed clocks, the earlier one survived, or both did.
    InTurn,
}

impl Anomaly {
    /// Describes the anomaly, as a clause for use in a sentence.
    #[must_use]
    pub fn sentence(self) -> &'static str {
        match self {
            Self::AfterWrite => "a read after an acknowledged write missed it",
            Self::DuringWrite => "while a write was in flight, one read returned it but a later read did not",
            Self::BrokenOff => "after a write was interrupted, one read returned it but a later read did not",
            Self::InTurn => "with clock skew between nodes, a later write did not overwrite an earlier one",
        }
    }
}

/// Why a configuration's PACELC class could not be measured.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PacelcError {
    #[error("a single node has no replicas that could diverge: PACELC applies to replicated systems")]
    OneNode,
    #[error("its keys don't hold values, numbers or sets, so there is nothing to compare")]
    NoWrites,
    #[error("some requests fail even on a healthy network, so a partition would prove nothing")]
    Unanswered,
    /// The caller cancelled the measurement, or one of its runs reached a limit.
    #[error("stopped")]
    Stopped,
}

/// How much longer than the slowest acknowledged write a slow node's messages are delayed.
const STRAGGLER_MARGIN: SimDuration = SimDuration::from_millis(10);

/// Measures a configuration's PACELC class. Calls `goes_on` every few hundred events, so that a page can stay
/// responsive, and stops if it returns `false`.
///
/// # Errors
/// When the configuration has no class, or the measurement is cancelled or reaches a limit.
pub async fn measure_pacelc(
    scenario: &Scenario,
    goes_on: impl AsyncFnMut() -> bool,
) -> Result<PacelcMeasurement, PacelcError> {
    measure_pacelc_with_progress(scenario, goes_on, |_| {}).await
}

/// The most experiments that the measurement of a cluster takes. It skips some once it has found an anomaly.
#[doc(hidden)]
#[must_use]
pub fn experiment_count(nodes: u8) -> u64 {
    if nodes < 2 { 0 } else { 1 + 2 * u64::from(nodes) + groups_to_cut_off(nodes).len() as u64 }
}

/// Like [`measure_pacelc`], and tells `progress` how many of the [`experiment_count`] experiments are done.
///
/// # Errors
/// As for [`measure_pacelc`].
#[doc(hidden)]
pub async fn measure_pacelc_with_progress(
    scenario: &Scenario,
    mut goes_on: impl AsyncFnMut() -> bool,
    mut progress: impl FnMut(u64),
) -> Result<PacelcMeasurement, PacelcError> {
    let nodes = scenario.world.nodes;
    if nodes < 2 {
        return Err(PacelcError::OneNode);
    }
    // Retrying a write with an unknown outcome may apply it twice, which would make even a single replica look
    // non-linearizable, so clients only retry here if the system has sessions. During a partition, they always retry.
    let mut whole = Probe::new(&with_probes(scenario, scenario.system.has_sessions()), &mut goes_on);
    whole.warm_up().await?;
    let mut even = whole.fork();
    let mut seen = even.read_after_write().await?;
    let mut anomaly = (!even.is_linearizable()).then_some(Anomaly::AfterWrite);
    let late = seen.writes.iter().max().copied().ok_or(PacelcError::Unanswered)? + STRAGGLER_MARGIN;
    for slow in (1..=nodes).map(NodeId) {
        progress(slow.0.into());
        if seen.stale == 0 {
            let (asked, stale, is_linearizable) = whole.fork().read_with_straggler(slow, late).await?;
            (seen.read_count, seen.stale) = (seen.read_count + asked, seen.stale + stale);
            anomaly = anomaly.or((!is_linearizable).then_some(Anomaly::AfterWrite));
        }
    }
    if anomaly.is_none() {
        anomaly = find_subtle_anomaly(&mut whole, nodes, late, |done| progress(1 + u64::from(nodes) + done)).await?;
    }
    let mut retrying = Probe::new(&with_probes(scenario, true), &mut goes_on);
    retrying.warm_up().await?;
    let mut cut = probe::PartitionStats::default();
    for (done, away) in (1 + 2 * u64::from(nodes)..).zip(groups_to_cut_off(nodes)) {
        progress(done);
        cut.add(&retrying.fork().probe_partition(&away).await?);
    }
    let when_cut = if cut.conflicts + cut.lost > 0 { OnPartition::Answer } else { OnPartition::Refuse };
    let otherwise = if anomaly.is_none() { Otherwise::Wait } else { Otherwise::BeFast };
    let ReadAfterWriteStats { writes, reads, read_count: asked, stale } = seen;
    Ok(PacelcMeasurement {
        class: Class::new(when_cut, otherwise),
        write: median(writes).ok_or(PacelcError::Unanswered)?,
        reads: asked,
        read: median(reads).ok_or(PacelcError::Unanswered)?,
        stale_reads: stale,
        asked_when_cut: cut.requests,
        refused_when_cut: cut.unserved,
        anomaly,
        conflicts_when_cut: cut.conflicts,
        lost_when_cut: cut.lost,
    })
}

/// Looks for linearizability violations that occur even though no read misses an acknowledged write. Each experiment
/// forks `whole`, a run without a partition, and delays some messages by `late`.
async fn find_subtle_anomaly<G: AsyncFnMut() -> bool>(
    whole: &mut Probe<'_, G>,
    nodes: u8,
    late: SimDuration,
    mut progress: impl FnMut(u64),
) -> Result<Option<Anomaly>, PacelcError> {
    for slow in (1..=nodes).map(NodeId) {
        progress(u64::from(slow.0) - 1);
        if !whole.fork().read_during_a_write(slow, late).await? {
            return Ok(Some(Anomaly::DuringWrite));
        }
        if !whole.fork().read_after_partial_write(&[slow], late).await? {
            return Ok(Some(Anomaly::BrokenOff));
        }
    }
    if !whole.fork().read_after_partial_write(&[NodeId(1), NodeId(2)], late).await? {
        return Ok(Some(Anomaly::BrokenOff));
    }
    Ok((!whole.fork().write_with_clock_skew().await?).then_some(Anomaly::InTurn))
}

/// Maximal minorities, chosen so that every node is in at least one, and half of the nodes if that is more. Two halves
/// can each have a write quorum although no minority has.
fn groups_to_cut_off(nodes: u8) -> Vec<Vec<NodeId>> {
    let size = minority(nodes);
    let from = |first: u8| (first..first + size).map(|at| NodeId(at % nodes + 1)).collect();
    let half = (nodes / 2 > size).then(|| (1..=nodes / 2).map(NodeId).collect());
    (0..nodes).step_by(usize::from(size)).map(from).chain(half).collect()
}

fn median(mut all: Vec<SimDuration>) -> Option<SimDuration> {
    netsplit_sim::base::sort(&mut all);
    all.get(all.len().saturating_sub(1) / 2).copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_node_is_cut_off_with_a_minority() {
        let all = |nodes| {
            let ids = |group: Vec<NodeId>| group.into_iter().map(|node| node.0).collect::<Vec<u8>>();
            groups_to_cut_off(nodes).into_iter().map(ids).collect::<Vec<_>>()
        };
        assert_eq!(all(5), [vec![1, 2], vec![3, 4], vec![5, 1]]);
        assert_eq!(all(4), [vec![1], vec![2], vec![3], vec![4], vec![1, 2]]);
        assert_eq!(all(3), [[1], [2], [3]]);
        assert_eq!(all(2), [[1], [2]]);
    }
}
