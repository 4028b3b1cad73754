//! Makes the world of every protocol that has monitors a [`Run`] and an [`AnyWorld`].

use std::panic::{RefUnwindSafe, UnwindSafe};

use netsplit_protocols::Invariants;
use netsplit_protocols::backup::node::Backup;
use netsplit_protocols::clocked::node::Clocked;
use netsplit_protocols::leaderless::node::Leaderless;
use netsplit_protocols::raft::node::Raft;
use netsplit_protocols::redlock::node::Redlock;
use netsplit_sim::base::deferred::Deferred;
use netsplit_sim::base::{ClientId, Endpoint, Moment, NodeId, RecordId, SimTime};
use netsplit_sim::deferred;
use netsplit_sim::protocol::{Protocol, TimerKind};
use netsplit_sim::sim::{
    Action, ActionError, ClientView, Counters, Flight, Footprint, Halt, Link, MemoryLimit, Schedule, World, WorldConfig,
};

use super::{AnyFlight, AnyRecord, AnyWorld};
use crate::session::{CheckpointLimit, Difference, Run, ensemble};

/// A protocol that sessions can run.
pub trait Simulated: Protocol {
    /// Runs its monitors on the state after an event.
    fn check_invariants(world: &World<Self>, invariants: &mut Invariants);

    /// See [`AnyWorld::measure`].
    fn measure(_: &World<Self>, _name: &str, _: Option<NodeId>) -> Option<u64> {
        None
    }
}

static CHECK_RAFT: Deferred<fn(&mut Invariants, &World<Raft>)> = Deferred::unlinked();

/// Links Raft's invariant monitors.
pub fn link_raft_monitors() {
    CHECK_RAFT.link(Invariants::check_raft);
}

impl Simulated for Raft {
    fn check_invariants(world: &World<Self>, invariants: &mut Invariants) {
        deferred!(CHECK_RAFT, Invariants::check_raft)(invariants, world);
    }
}

macro_rules! simulated {
    ($($Family:ident),+) => {$(
        impl Simulated for $Family {
            fn check_invariants(world: &World<Self>, invariants: &mut Invariants) {
                invariants.check(world);
            }
        }
    )+};
}

simulated!(Leaderless, Backup, Redlock, Clocked);

fn without_content<P: Protocol>(flight: &Flight<P::Message>) -> AnyFlight {
    let &Flight { message, from, to, sent_at, arrives_at, .. } = flight;
    AnyFlight { message, from, to, sent_at, arrives_at, may_duplicate: World::<P>::may_duplicate(&flight.payload) }
}

impl<P: Simulated> Run for World<P>
where
    Self: Send + Sync + UnwindSafe + RefUnwindSafe,
{
    fn boxed_clone(&self) -> Box<dyn Run> {
        self.clone_world()
    }

    fn now(&self) -> Moment {
        World::now(self)
    }

    fn next_event_at(&mut self) -> Option<SimTime> {
        World::next_event_at(self)
    }

    fn step_until(&mut self, until: SimTime) -> bool {
        World::step_until(self, until)
    }

    fn advance(&mut self, until: SimTime) {
        World::advance(self, until);
    }

    fn advance_to(&mut self, moment: Moment) {
        World::advance_to(self, moment);
    }

    fn apply(&mut self, action: &Action) -> Result<(), ActionError> {
        self.apply_action(action)
    }

    fn trace_hash(&self) -> u64 {
        self.trace().hash()
    }

    fn halted(&self) -> Option<Halt> {
        World::halted(self)
    }

    fn halt_reason(&self) -> Option<String> {
        World::halt_reason(self)
    }

    fn limit_memory(&mut self, limit: MemoryLimit) {
        World::limit_memory(self, limit);
    }

    fn checkpoint_limit(&self) -> CheckpointLimit {
        CheckpointLimit::Spread(World::checkpoints_max(self, 0))
    }

    fn world(&self) -> Option<&dyn AnyWorld> {
        Some(self)
    }
}

impl<P: Simulated> AnyWorld for World<P>
where
    Self: Send + Sync + UnwindSafe + RefUnwindSafe,
{
    fn clone_world(&self) -> Box<dyn AnyWorld> {
        Box::new(self.clone())
    }

    fn config(&self) -> &WorldConfig {
        World::config(self)
    }

    fn counters(&self) -> &Counters {
        World::counters(self)
    }

    fn clients(&self) -> Vec<(ClientId, ClientView<'_>)> {
        World::clients(self).collect()
    }

    fn links(&self) -> Vec<(Endpoint, Endpoint, &Link)> {
        World::links(self).collect()
    }

    fn flights(&self) -> Vec<AnyFlight> {
        World::flights(self).map(without_content::<P>).collect()
    }

    fn held_links(&self) -> &[(Endpoint, Endpoint)] {
        World::held_links(self)
    }

    fn held_messages(&self) -> Vec<AnyFlight> {
        World::held_messages(self).iter().map(without_content::<P>).collect()
    }

    fn has_timer(&self, node: NodeId, kind: TimerKind) -> bool {
        self.running_timer(node, kind).is_some()
    }

    fn has_started(&self, node: NodeId) -> bool {
        self.node(node).is_some_and(|slot| slot.incarnation() > 0)
    }

    fn drawn(&self) -> Option<&Schedule> {
        World::drawn(self)
    }

    fn measure(&self, name: &str, node: Option<NodeId>) -> Option<u64> {
        P::measure(self, name, node)
    }

    fn records_from(&self, first: RecordId) -> Box<dyn Iterator<Item = AnyRecord> + '_> {
        Box::new(self.trace().iter_from(first).map(|record| record.without_protocol_data()))
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn records_as_json(&self) -> Box<dyn Iterator<Item = serde_json::Result<super::JsonRecord>> + '_> {
        Box::new(self.trace().iter().map(|record| {
            let kind = serde_json::to_value(&record.kind)?;
            Ok(super::JsonRecord { id: record.id, cause: record.cause, moment: record.moment, kind })
        }))
    }

    fn record_count(&self) -> u64 {
        self.trace().len()
    }

    fn trace_bytes(&self) -> u64 {
        self.trace().bytes()
    }

    fn first_difference(&self, other: &dyn AnyWorld) -> Option<Difference> {
        other.downcast().map_or(Some(Difference::AT_START), |other| ensemble::first_difference(self, other))
    }

    fn check_invariants(&self, invariants: &mut Invariants) {
        P::check_invariants(self, invariants);
    }

    fn memory_limit(&self) -> MemoryLimit {
        World::memory_limit(self)
    }

    fn footprint(&self) -> &Footprint {
        World::footprint(self)
    }

    fn is_out_of_memory(&self) -> bool {
        World::is_out_of_memory(self)
    }

    fn checkpoints_max(&self, per_key: u64) -> usize {
        World::checkpoints_max(self, per_key)
    }

    fn checkpoint_bytes(&self) -> u64 {
        World::checkpoint_bytes(self)
    }
}
