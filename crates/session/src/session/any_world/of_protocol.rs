//! Makes the world of every protocol that has monitors a [`Run`] and an [`AnyWorld`].

use std::panic::{RefUnwindSafe, UnwindSafe};

use netsplit_protocols::{Invariants, Monitored};
use netsplit_sim::base::{ClientId, Endpoint, Moment, RecordId, SimTime};
use netsplit_sim::sim::{
    ClientView, Command, CommandError, Counters, Flight, Footprint, Halt, Link, MemoryLimit, World, WorldConfig,
};

use super::{AnyFlight, AnyRecord, AnyWorld};
use crate::session::{Difference, Run, ensemble};

impl<P: Monitored> Run for World<P>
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

    fn apply(&mut self, command: &Command) -> Result<(), CommandError> {
        World::apply(self, command)
    }

    fn trace_hash(&self) -> u64 {
        self.trace().hash()
    }

    fn halted(&self) -> Option<Halt> {
        World::halted(self)
    }

    fn limit_memory(&mut self, limit: MemoryLimit) {
        World::limit_memory(self, limit);
    }

    fn world(&self) -> &dyn AnyWorld {
        self
    }
}

impl<P: Monitored> AnyWorld for World<P>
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
        let without_content = |&Flight { message, from, to, sent_at, arrives_at, .. }| AnyFlight {
            message,
            from,
            to,
            sent_at,
            arrives_at,
        };
        World::flights(self).map(without_content).collect()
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
        invariants.check(self);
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

    fn halt_reason(&self) -> Option<String> {
        World::halt_reason(self)
    }
}
