//! Leaders, entries that are on too few disks, and traffic on the links.

use netsplit_session::with_world;
use netsplit_sim::base::{NodeId, RecordId, SimTime};

use super::{Seen, WINDOW};
use crate::Pictured;
use crate::chronicle::{Reign, Standing};
use crate::stage::wanted;

/// The current leaders, and how often they changed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Leaders {
    /// How often a leader was elected after the first.
    pub changes: usize,
    /// The nodes that believe themselves to be leaders now, with their terms and since when, the latest term first.
    pub now: Vec<(NodeId, u64, SimTime)>,
    /// Whom an operator has to make the leader, where nobody leads and nobody will without an order.
    pub wanted: Option<NodeId>,
}

pub(super) fn leaders(seen: &Seen<'_>) -> Leaders {
    let all = seen.chronicle.reigns();
    let begun = &all[..all.partition_point(|reign| seen.has(reign.from.record))];
    let led = || begun.iter().filter(|reign| reign.standing == Standing::Leader);
    let lasts = |reign: &&Reign| reign.until.is_none_or(|until| !seen.has(until.record));
    let mut now: Vec<_> = led().filter(lasts).map(|reign| (reign.node, reign.term, reign.from.at)).collect();
    netsplit_sim::base::sort_by_key(&mut now, |(node, term, _)| (std::cmp::Reverse(*term), *node));
    Leaders { changes: led().count().saturating_sub(1), now, wanted: wanted(seen.cluster) }
}

/// What was sent in the last second of simulated time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    /// The number of messages, including the duplicates that a link made.
    pub messages: u64,
    /// Their total size.
    pub bytes: u64,
}

pub(super) fn traffic(seen: &Seen<'_>) -> Traffic {
    let all = seen.chronicle.crossings();
    let sent = &all[..all.partition_point(|crossing| seen.has(crossing.message))];
    let since = seen.now.0.saturating_sub(WINDOW.0);
    let is_old = |at: SimTime| seen.now.0 > WINDOW.0 && at.0 <= since;
    let recent = &sent[sent.partition_point(|crossing| is_old(crossing.sent_at))..];
    Traffic { messages: recent.len() as u64, bytes: recent.iter().map(|crossing| u64::from(crossing.bytes)).sum() }
}

/// The number of entries that some log holds and that fewer than a majority of the voters have on disk.
pub(super) fn short(seen: &Seen<'_>) -> u64 {
    let Some(last) = seen.records.checked_sub(1) else { return 0 };
    let voters = seen.chronicle.voters_at(RecordId(last));
    with_world!(seen.cluster, world => Pictured::short(world, voters))
}
