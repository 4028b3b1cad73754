//! Availability: which operations were answered in time, by the side of the network on which the client is, and which
//! outcomes the clients do not know.

use std::collections::BTreeSet;

use netsplit_session::session::Visit;
use netsplit_sim::base::{ClientId, NodeId, NodeSet, OpId, SimDuration, SimTime};
use netsplit_sim::protocol::Protocol;
use netsplit_sim::sim::{LinkHealth, Outcome, World};

use super::{Seen, WINDOW};
use crate::chronicle::OperationBar;
use crate::sides::Side;
use crate::stage::parted;

/// Of the operations that were invoked within one second, how many succeeded within a second of their own. The window ends a
/// second before the cursor: only then has every operation in it had its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answered {
    /// When the window begins.
    pub from: SimTime,
    /// When it ends.
    pub to: SimTime,
    pub all: Share,
    /// By side, in the order of the sides, while the network is partitioned; empty while it is whole.
    pub sides: Vec<Share>,
    /// All operations from the beginning of the run.
    pub so_far: Share,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Share {
    /// Succeeded in time.
    pub ok: u32,
    /// Failed: definitely not done.
    pub failed: u32,
    /// No answer in time, or an unknown outcome.
    pub unknown: u32,
    /// Pending, and not within the window: too early to count, or long overdue. Not part of any share.
    pub waiting: u32,
}

impl Share {
    #[must_use]
    pub fn of(self) -> u32 {
        self.ok + self.failed + self.unknown
    }

    /// In per cent, rounded down, so that 100 means all. `None` if nothing was asked.
    #[must_use]
    pub fn per_cent(self) -> Option<u32> {
        (self.ok * 100).checked_div(self.of())
    }

    fn count(&mut self, end: Told) {
        match end {
            Told::Ok => self.ok += 1,
            Told::Failed => self.failed += 1,
            Told::Nothing => self.unknown += 1,
            Told::Waits => self.waiting += 1,
        }
    }
}

#[derive(Clone, Copy)]
enum Told {
    Ok,
    Failed,
    Nothing,
    Waits,
}

pub(super) fn answered(seen: &Seen<'_>) -> Answered {
    let to = SimTime(seen.now.0.saturating_sub(WINDOW.0));
    let from = SimTime(to.0.saturating_sub(WINDOW.0));
    let has_begun = seen.now.0 >= WINDOW.0;
    let bars = seen.operations();
    let first = bars.partition_point(|bar| bar.invoked_at <= from && from > SimTime::ZERO);
    let last = if has_begun { bars.partition_point(|bar| bar.invoked_at <= to) } else { first };
    let parted = parted(seen.cluster);
    let reach = seen.cluster.visit(Reach(&parted));
    let (mut all, mut sides) = (Share::default(), vec![Share::default(); parted.len()]);
    let counted = first..last.max(first);
    let mut so_far = Share::default();
    for (at, bar) in bars.iter().enumerate() {
        let is_decided =
            seen.now >= bar.invoked_at + WINDOW || bar.ended.as_ref().is_some_and(|(stamp, _)| seen.has(stamp.record));
        so_far.count(if is_decided { told_in_time(seen, bar) } else { Told::Waits });
        let is_counted = counted.contains(&at);
        if !is_counted && bar.ended.as_ref().is_some_and(|(stamp, _)| seen.has(stamp.record)) {
            continue;
        }
        let told = if is_counted { told_in_time(seen, bar) } else { Told::Waits };
        all.count(told);
        let asked = || contact(bar).and_then(|node| parted.iter().position(|side| side.nodes.contains(node)));
        if let Some(home) = reach.get(bar.client.slot()).copied().flatten().or_else(asked) {
            sides[home].count(told);
        }
    }
    Answered { from, to, all, sides, so_far }
}

/// Finds the side of each client: the only one of which it reaches a node. The node that it has asked may be beyond the cut.
struct Reach<'a>(&'a [Side]);

impl Visit for Reach<'_> {
    type Out = Vec<Option<usize>>;

    fn visit<P: Protocol>(self, world: &World<P>) -> Self::Out {
        let mut cut = vec![NodeSet::EMPTY; world.config().clients.len()];
        for (from, to, _) in world.links().filter(|(_, _, link)| link.health() != LinkHealth::Up) {
            let ends = from.client().or(to.client()).zip(from.node().or(to.node()));
            if let Some((client, node)) = ends
                && let Some(cut) = cut.get_mut(client.slot())
            {
                cut.insert(node);
            }
        }
        let home = |cut: NodeSet| {
            let mut reached = (0..self.0.len()).filter(|side| !self.0[*side].nodes.difference(cut).is_empty());
            reached.next().filter(|_| reached.next().is_none())
        };
        cut.into_iter().map(home).collect()
    }
}

/// What the client had been told a second after the invocation.
fn told_in_time(seen: &Seen<'_>, bar: &OperationBar) -> Told {
    match &bar.ended {
        Some((stamp, end)) if stamp.at <= bar.invoked_at + WINDOW && seen.has(stamp.record) => match end {
            Outcome::Ok { .. } => Told::Ok,
            Outcome::Failed(_) => Told::Failed,
            Outcome::Unknown => Told::Nothing,
        },
        Some(_) | None => Told::Nothing,
    }
}

/// The node of the latest attempt within that second.
fn contact(bar: &OperationBar) -> Option<NodeId> {
    let in_time = bar.attempts.iter().rev().find(|attempt| attempt.made.at <= bar.invoked_at + WINDOW);
    in_time.map(|attempt| attempt.to)
}

/// Operations whose outcome the clients do not know.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Untold {
    /// The number of operations with an unknown outcome, by client.
    pub unknown: Vec<(ClientId, u32)>,
    /// Pending operations, oldest first.
    pub waiting: Vec<Waiting>,
    /// The one that took longest. Pending ones count at their current age.
    pub longest: Option<(OpId, SimDuration)>,
}

/// A pending operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Waiting {
    pub op: OpId,
    pub client: ClientId,
    pub since: SimTime,
}

impl Untold {
    /// The number of clients without a clear answer to some request.
    #[must_use]
    pub fn people(&self) -> usize {
        let has_unknown = |client: ClientId| self.unknown.iter().any(|(other, _)| *other == client);
        let waits = self.waiting.iter().map(|waiting| waiting.client);
        self.unknown.len() + waits.filter(|client| !has_unknown(*client)).collect::<BTreeSet<_>>().len()
    }
}

pub(super) fn untold(seen: &Seen<'_>) -> Untold {
    let mut untold = Untold::default();
    let mut by_client = vec![0_u32; seen.cluster.config().clients.len()];
    for bar in seen.operations() {
        let length = match bar.ended.as_ref().filter(|(stamp, _)| seen.has(stamp.record)) {
            None => {
                untold.waiting.push(Waiting { op: bar.op, client: bar.client, since: bar.invoked_at });
                seen.now.since(bar.invoked_at)
            }
            Some((stamp, Outcome::Unknown)) => {
                if let Some(count) = by_client.get_mut(bar.client.slot()) {
                    *count += 1;
                }
                stamp.at.since(bar.invoked_at)
            }
            Some((_, Outcome::Ok { .. } | Outcome::Failed(_))) => continue,
        };
        if untold.longest.is_none_or(|(_, longest)| length > longest) {
            untold.longest = Some((bar.op, length));
        }
    }
    let counted = by_client.into_iter().enumerate().filter(|(_, count)| *count > 0);
    untold.unknown = counted.map(|(at, count)| (ClientId(at as u8), count)).collect();
    untold
}
