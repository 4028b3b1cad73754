//! Implements `Facts`, the observer's queries about a cluster, for a simulated world.

use netsplit_sim::base::deferred::Deferred;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration};
use netsplit_sim::data::WireSize as _;
use netsplit_sim::deferred;
use netsplit_sim::protocol::{Key, Observation, Protocol, Value};
use netsplit_sim::sim::{Kind, Link, LinkHealth, NodeStatus, Outcome, Payload, Tally, World};

use crate::{Consistency, Datum, Facts, History, Model, Observed, Setup, Verdict, staleness};

static CHECK: Deferred<fn(Consistency, &Observed, &Setup) -> Verdict> = Deferred::unlinked();

/// Links the consistency checkers, which the release page loads after its first screen.
pub fn link_deferred() {
    CHECK.link(Consistency::check);
}

impl<P: Protocol> Facts for World<P> {
    fn nodes(&self) -> Vec<NodeId> {
        World::nodes(self).map(|(node, _)| node).collect()
    }

    fn status(&self, node: NodeId) -> Option<NodeStatus> {
        self.node(node).map(|slot| slot.status())
    }

    fn observation(&self, node: NodeId) -> Option<Observation> {
        self.node(node)?.process().map(Protocol::observe)
    }

    fn values(&self, node: NodeId, key: &Key) -> Option<Vec<Value>> {
        self.node(node)?.process().map(|process| process.values(key))
    }

    fn hints(&self, node: NodeId) -> Option<u64> {
        self.node(node)?.process().map(Protocol::hints)
    }

    fn tally(&self, client: Option<ClientId>) -> Tally {
        let mut sum = Tally::default();
        for (_, view) in self.clients().filter(|(id, _)| client.is_none_or(|client| client == *id)) {
            sum.invoked += view.tally.invoked;
            sum.ok += view.tally.ok;
            sum.failed += view.tally.failed;
            sum.unknown += view.tally.unknown;
        }
        sum
    }

    fn believers(&self) -> Vec<ClientId> {
        self.clients().filter(|(_, client)| client.tenure.is_some()).map(|(id, _)| id).collect()
    }

    fn last_outcome(&self, client: ClientId) -> Option<&Outcome> {
        self.clients().find(|(id, _)| *id == client)?.1.last
    }

    fn verdict(&self, consistency: Consistency) -> Verdict {
        let (observed, setup) = history(self);
        deferred!(CHECK, Consistency::check)(consistency, &observed, &setup)
    }

    fn satisfies(&self, consistency: Consistency) -> Option<bool> {
        let verdict = self.memoized_verdict(consistency as u8, || match self.verdict(consistency) {
            Verdict::Violated(_) => 0,
            Verdict::Satisfied(()) => 1,
            Verdict::Undecided(_) => 2,
        });
        (verdict < 2).then_some(verdict == 1)
    }

    fn stale_reads(&self) -> u64 {
        let count = || {
            let (observed, setup) = history(self);
            staleness(&observed, &setup).stale.len() as u32
        };
        u64::from(self.memoized(count))
    }

    fn bytes_sent(&self) -> u64 {
        self.memoized_sum(|first| {
            let sent = self.trace().iter_from(first).filter_map(|record| match record.kind {
                Kind::Sent { payload: payload @ Payload::Node(_), .. } => Some(payload.wire_size()),
                _ => None,
            });
            sent.sum()
        })
    }

    fn last_read(&self, client: ClientId) -> Option<&[Value]> {
        self.clients().find(|(id, _)| *id == client)?.1.last_read
    }

    fn last_took(&self, client: ClientId) -> Option<SimDuration> {
        // A client's workload has one operation in flight at a time, but users can invoke more. The one that ended last
        // counts.
        let mut open = Vec::new();
        let mut took = None;
        for record in self.trace().iter() {
            let now = record.moment.time;
            match record.kind {
                Kind::Invoked { op, client: by, .. } if by == client => open.push((op, now)),
                Kind::Ended { op, outcome: Outcome::Ok { .. } } => {
                    let invoked = open.iter().find(|(other, _)| *other == op);
                    took = invoked.map(|(_, invoked)| now.since(*invoked)).or(took);
                }
                _ => {}
            }
        }
        took
    }

    fn passes(&self, from: Endpoint, to: Endpoint) -> bool {
        let is_meant = |(one, other, _): &(Endpoint, Endpoint, &Link)| (*one, *other) == (from, to);
        self.links().find(is_meant).is_some_and(|(_, _, link)| link.health() == LinkHealth::Up)
    }

    fn holds(&self, node: NodeId, key: &Key, value: &Value) -> bool {
        self.node(node).and_then(|slot| slot.process()).is_some_and(|process| process.holds(key, value))
    }

    fn operation(&self, client: ClientId, nth: u32) -> Option<Option<Outcome>> {
        let mut left = nth;
        let mut wanted = None;
        for record in self.trace().iter() {
            match record.kind {
                Kind::Invoked { op, client: by, .. } if by == client && wanted.is_none() => {
                    left = left.saturating_sub(1);
                    wanted = (left == 0).then_some(op);
                }
                Kind::Ended { op, outcome } if Some(op) == wanted => return Some(Some(outcome)),
                _ => {}
            }
        }
        wanted.map(|_| None)
    }
}

/// The clients' history so far, and the checker configuration for it, with the keys' initial values.
fn history<P: Protocol>(world: &World<P>) -> (Observed, Setup) {
    let mut setup = Setup::new(Model::Any);
    setup.data = world.config().data.iter().map(|(key, value)| (key.name().clone(), Datum::from(value))).collect();
    (Observed::from_history(&History::from_trace(world.trace().iter())), setup)
}
