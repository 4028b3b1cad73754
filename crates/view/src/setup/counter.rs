//! Moves a run between a register and a counter CRDT. A counter can't be overwritten, so each write becomes the addition
//! that had the same effect at the client's node: writing 9 over a 4 becomes adding 5.

use netsplit_check::Facts;
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::hands::manual_key;
use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::Session;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Update, Value};
use netsplit_sim::sim::{Command, Mix};

use super::Draft;
use super::members::home_of;

/// Whether the key that users write is a counter CRDT, which takes additions and rejects writes.
#[must_use]
pub fn is_counter(scenario: &Scenario) -> bool {
    matches!(&scenario.system, System::Leaderless(it) if it.conflicts_of(&manual_key(scenario)) == Conflicts::Counter)
}

/// Whether a scenario's clients add to a number by themselves.
fn has_additions(scenario: &Scenario) -> bool {
    let world = &scenario.world;
    let adds =
        |it: &Command| matches!(it, Command::Invoke { operation, .. } if matches!(operation.update, Update::Add(_)));
    world.clients.iter().filter_map(|client| client.workload.as_ref()).any(|workload| workload.mix.add > 0)
        || world.schedule.iter().any(|(_, command)| adds(command))
}

impl Draft<'_> {
    /// Turns writes into additions if the key has become a counter, and back if it has ceased to be one. `before` is the
    /// run before the change.
    pub(super) fn convert_writes(&mut self, before: &Session) {
        let adds = is_counter(&self.scenario);
        let added_anyway = || self.versions.iter().rfind(|it| !is_counter(it)).is_some_and(|it| has_additions(it));
        if adds == is_counter(before.scenario()) || !adds && added_anyway() {
            return;
        }
        for workload in self.scenario.world.clients.iter_mut().filter_map(|client| client.workload.as_mut()) {
            let Mix { read, write, cas, append, add } = workload.mix;
            workload.mix = if adds {
                Mix { read, write: 0, cas: 0, append: 0, add: write + cas + append + add }
            } else {
                Mix { write: write + add, add: 0, ..workload.mix }
            };
        }
        let (key, mut probe) = (manual_key(&self.scenario), before.clone());
        self.edit_commands(&mut |time, command| {
            let Command::Invoke { client, operation, contact } = command else { return true };
            if operation.key != key || operation.update.is_read() {
                return true;
            }
            probe.seek(*time);
            let home = before.scenario().world.clients.get(client.slot()).and_then(|it| home_of(it.contact));
            let values = probe.cluster().values(contact.or(home).unwrap_or(NodeId(1)), &key);
            let held = if let Some(Value::Int(number)) = values.iter().flatten().max() { *number } else { 0 };
            match operation.update {
                Update::Write(Value::Int(value)) if adds => operation.update = Update::Add(value.saturating_sub(held)),
                Update::Add(amount) if !adds => {
                    operation.update = Update::Write(Value::Int(held.saturating_add(amount)))
                }
                _ => {}
            }
            true
        });
    }
}
