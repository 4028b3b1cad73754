//! The fault or repair that the button beside the headline offers.

use netsplit_load::{Action, Setting, Settings, Target};
use netsplit_sim::base::{NodeId, SimDuration};

use super::units::whole;
use super::{Moment, Topic};

/// The share of the cache that a flush removes, such as "25%". `None` if it removes everything.
pub(super) fn flushed_part(settings: &Settings) -> Option<String> {
    (u64::from(settings.flush_share) < 1_000_000)
        .then(|| Setting::FlushShare.describe().kind.label(settings.flush_share.into()))
}

/// The label of a button that flushes the cache.
pub(super) fn flush_label(settings: &Settings) -> String {
    flushed_part(settings).map_or("Flush the cache".to_owned(), |part| format!("Flush {part} of the cache"))
}

/// The button beside the headline: its label, and the fault or repair that it triggers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MainAction {
    pub label: String,
    pub action: Action,
}

impl MainAction {
    /// Whether it undoes a fault.
    #[must_use]
    pub fn is_repair(&self) -> bool {
        matches!(self.action, Action::Heal(_) | Action::Restart(_) | Action::RestartCoordinator)
    }
}

impl Moment {
    /// The fault or repair that suits this moment. `shard` is the selected one.
    #[must_use]
    pub fn main_action(&self, shard: usize) -> MainAction {
        let (state, target) = (&self.shards[shard], Target { shard: shard as u8, node: None });
        let name = format!("{} {}", self.topic.group(), shard + 1);
        let of_shard = if self.shards.len() > 1 { format!(" in {name}") } else { String::new() };
        let burst = self.scenario.schedule.iter().find_map(|(_, action)| match *action {
            Action::Burst(calls) => Some(calls),
            _ => None,
        });
        let down = state.sample.nodes.iter().position(|node| node.role.is_none());
        let (label, action) = match (self.topic, burst, down) {
            _ if state.has_cut_links() => (format!("Heal {name}"), Action::Heal(target.shard)),
            _ if self.sample().gauges.is_coordinator_down => {
                ("Restart the coordinator".to_owned(), Action::RestartCoordinator)
            }
            (_, _, Some(node)) => (format!("Restart n{}{of_shard}", node + 1), Action::Restart(target.shard)),
            (Topic::Shards | Topic::Cells, ..) => (format!("Cut links in {name}"), Action::Partition(target)),
            (Topic::Resharding, ..) => ("Add a shard".to_owned(), Action::AddShard),
            (Topic::Cache, ..) => (flush_label(&self.settings), Action::FlushCache),
            (Topic::Transactions, ..) => ("Crash the coordinator".to_owned(), Action::CrashCoordinator),
            (Topic::Repair, ..) => {
                let node = NodeId(self.settings.nodes as u8);
                (format!("Crash {node}{of_shard}"), Action::Crash(Target { node: Some(node), ..target }))
            }
            (_, Some(calls), _) => (format!("Send {} calls at once", whole(calls.into())), Action::Burst(calls)),
            _ => {
                let whom = match (self.shards.len(), state.sample.leader) {
                    (1, Some(_)) => "the leader",
                    (1, None) => "n1",
                    _ => &name,
                };
                (format!("Stall {whom} for 2 s"), Action::Stall(target, SimDuration::from_secs(2)))
            }
        };
        MainAction { label, action }
    }
}
