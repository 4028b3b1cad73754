//! Measures where a configuration stands in PACELC, by running it. The result depends on nothing but the runs.
//!
//! - While the network is whole, it is consistent (EC) only if everything that clients are told could come from a single copy: the
//!   history is linearizable. Reads after confirmed writes are not enough to tell. So people also read while a write is under way
//!   and after one that was broken off, and write in turn where clocks differ.
//! - When a minority is cut off, it is available (A) if it confirms what a consistent system must not: changes of one key on both
//!   sides, or a write that is gone once the network is mended. Whoever else is refused.
//!
//! The scenario keeps its system, network, disks and seed. Its clients and faults are replaced: beside each node stands one client,
//! which reads from that node or the nearest that answers.
//!
//! On even links, a copy may always arrive just before anybody can miss it. So the same is asked again with one node after another
//! slow to hear from the others, or to be heard: a promise must not rest on luck.

mod probe;
mod scene;

use netsplit_sim::base::{NodeId, SimDuration};
use netsplit_sim::protocol::pacelc::minority;
use netsplit_sim::protocol::{Class, Otherwise, WhenCut};

use self::probe::{Probe, Seen};
use self::scene::with_probes;
use crate::lesson::Scenario;

/// The measured behaviour of a configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    pub class: Class,
    /// The median latency of a write while the network is whole, over clients beside every node.
    pub write: SimDuration,
    /// The same for a read.
    pub read: SimDuration,
    /// How many reads were made after confirmed writes while the network was whole.
    pub reads: u32,
    /// How many of them missed a write that was confirmed before they began.
    pub stale_reads: u32,
    /// How many requests were made while a minority was cut off, on both sides.
    pub asked_when_cut: u32,
    /// How many of them were refused or got no answer.
    pub refused_when_cut: u32,
    /// What shows that a single copy could not have given the answers while the network was whole; `None` if it could.
    pub anomaly: Option<Anomaly>,
    /// How many keys were changed on both sides of a cut, each time with a confirmation.
    pub conflicts_when_cut: u32,
    /// How many keys had been changed during a cut, with a confirmation, and showed no change after it.
    pub lost_when_cut: u32,
}

/// Where answers first contradicted each other while the network was whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anomaly {
    /// Reads after a confirmed write missed it.
    AfterWrite,
    /// Reads while a write was under way showed it, and later ones did not.
    DuringWrite,
    /// The same after a write that was broken off, so that one copy has it.
    BrokenOff,
    /// Of two writes in turn, through servers whose clocks differed, the earlier one stayed, or both did.
    InTurn,
}

impl Anomaly {
    /// What was seen, as the end of a sentence: "no read missed a confirmed write, but ...".
    #[must_use]
    pub fn sentence(self) -> &'static str {
        match self {
            Self::AfterWrite => "a read after a confirmed write missed it",
            Self::DuringWrite => "while a write was under way, a read showed it and a later one did not",
            Self::BrokenOff => "after a write was broken off, a read showed it and a later one did not",
            Self::InTurn => "through servers whose clocks differed, a write did not replace the one before it",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PlaceError {
    #[error("a single server has no copies that could differ: PACELC is about several")]
    OneNode,
    #[error("its keys hold neither values, numbers nor sets, so there is nothing to compare")]
    NoWrites,
    #[error("not every request is answered while the network is whole, so a cut would prove nothing")]
    Unanswered,
    /// The caller did not want to go on.
    #[error("stopped")]
    Stopped,
}

/// How much later than the slowest confirmation a slow node hears, or is heard.
const LATER: SimDuration = SimDuration::from_millis(10);

/// Measures a configuration. Calls `goes_on` every few hundred events, so that a page can stay responsive; if that returns `false`, the
/// measurement ends.
///
/// # Errors
/// When the configuration has no place.
pub async fn place(scenario: &Scenario, mut goes_on: impl AsyncFnMut() -> bool) -> Result<Place, PlaceError> {
    let nodes = scenario.world.nodes;
    if nodes < 2 {
        return Err(PlaceError::OneNode);
    }
    // Who repeats a write with an unknown outcome may write twice, and a single copy would look like two. In a cut, people insist.
    let mut whole = Probe::new(&with_probes(scenario, scenario.system.has_sessions()), &mut goes_on);
    whole.get_ready().await?;
    let mut even = whole.fork();
    let mut seen = even.ask_in_turns().await?;
    let mut anomaly = (!even.could_be_one_copy()).then_some(Anomaly::AfterWrite);
    let late = seen.writes.iter().max().copied().ok_or(PlaceError::Unanswered)? + LATER;
    for slow in (1..=nodes).map(NodeId) {
        if seen.stale == 0 {
            let (asked, stale, is_one_copy) = whole.fork().ask_with_a_straggler(slow, late).await?;
            (seen.asked, seen.stale) = (seen.asked + asked, seen.stale + stale);
            anomaly = anomaly.or((!is_one_copy).then_some(Anomaly::AfterWrite));
        }
    }
    if anomaly.is_none() {
        anomaly = look_closer(&mut whole, nodes, late).await?;
    }
    let mut insistent = Probe::new(&with_probes(scenario, true), &mut goes_on);
    insistent.get_ready().await?;
    let mut cut = probe::Parted::default();
    for away in minorities(nodes) {
        cut.add(&insistent.fork().ask_when_cut(&away).await?);
    }
    let when_cut = if cut.conflicts + cut.lost > 0 { WhenCut::Answer } else { WhenCut::Refuse };
    let otherwise = if anomaly.is_none() { Otherwise::Wait } else { Otherwise::BeFast };
    let Seen { writes, reads, asked, stale } = seen;
    Ok(Place {
        class: Class::new(when_cut, otherwise),
        write: median(writes).ok_or(PlaceError::Unanswered)?,
        reads: asked,
        read: median(reads).ok_or(PlaceError::Unanswered)?,
        stale_reads: stale,
        asked_when_cut: cut.asked,
        refused_when_cut: cut.refused,
        anomaly,
        conflicts_when_cut: cut.conflicts,
        lost_when_cut: cut.lost,
    })
}

/// Looks for answers that contradict each other although no read misses a confirmed write.
async fn look_closer<G: AsyncFnMut() -> bool>(
    whole: &mut Probe<'_, G>,
    nodes: u8,
    late: SimDuration,
) -> Result<Option<Anomaly>, PlaceError> {
    for slow in (1..=nodes).map(NodeId) {
        if !whole.fork().read_during_a_write(slow, late).await? {
            return Ok(Some(Anomaly::DuringWrite));
        }
        if !whole.fork().read_after_breaking_off(&[slow], late).await? {
            return Ok(Some(Anomaly::BrokenOff));
        }
    }
    if !whole.fork().read_after_breaking_off(&[NodeId(1), NodeId(2)], late).await? {
        return Ok(Some(Anomaly::BrokenOff));
    }
    Ok((!whole.fork().write_in_turn().await?).then_some(Anomaly::InTurn))
}

/// Minorities, as large as they can be, such that each node is in one of them.
fn minorities(nodes: u8) -> Vec<Vec<NodeId>> {
    let size = minority(nodes);
    let from = |first: u8| (first..first + size).map(|at| NodeId(at % nodes + 1)).collect();
    (0..nodes).step_by(usize::from(size)).map(from).collect()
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
            minorities(nodes).into_iter().map(ids).collect::<Vec<_>>()
        };
        assert_eq!(all(5), [vec![1, 2], vec![3, 4], vec![5, 1]]);
        assert_eq!(all(3), [[1], [2], [3]]);
        assert_eq!(all(2), [[1], [2]]);
    }
}
