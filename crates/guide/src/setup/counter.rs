//! Moves a run between writes and additions. A counter CRDT can't be overwritten, and where siblings are kept, every
//! blind write would leave one behind. So each write becomes the addition that had the same effect at the client's node:
//! writing 9 over a 4 becomes adding 5.

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::Scenario;
use netsplit_session::lesson::hands::manual_key;
use netsplit_session::session::Session;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Update, Value};
use netsplit_sim::sim::{Command, Mix};

use super::Draft;
use super::members::home_of;

/// Whether the key that users write is a counter CRDT, which takes additions and rejects writes.
#[must_use]
pub fn is_counter(scenario: &Scenario) -> bool {
    conflict_rule(scenario) == Some(Conflicts::Counter)
}

/// How leaderless replicas resolve conflicts on the key that users write.
fn conflict_rule(scenario: &Scenario) -> Option<Conflicts> {
    scenario.system.capabilities().conflict_rule(&manual_key(scenario))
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
    /// Turns writes into additions if the new settings need them, and back if they no longer do. `before` is the run
    /// before the change.
    pub(super) fn convert_writes(&mut self, before: &Session) {
        let has_siblings = |it: &Scenario| conflict_rule(it) == Some(Conflicts::Siblings);
        // A scenario about siblings may write blindly on purpose.
        let needs_additions = |it: &Scenario| is_counter(it) || has_siblings(it) && !has_siblings(self.versions[0]);
        let adds = needs_additions(&self.scenario);
        let added_anyway = self.versions.iter().rfind(|it| !needs_additions(it)).is_none_or(|it| has_additions(it));
        if adds == needs_additions(before.scenario()) || !adds && added_anyway {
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
