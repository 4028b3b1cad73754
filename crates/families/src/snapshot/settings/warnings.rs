//! Where a run departs from what its file draws: a transfer that its sender can't afford, and a second snapshot.

use std::collections::BTreeMap;

use netsplit_format::warnings::{Feature, Finding, Warnings, event_key, written};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::AnyWorld;
use netsplit_sim::protocol::{Act, DrawnEvent};
use netsplit_sim::sim::Kind;

use super::{Break, Channels, SnapshotConfig};
use crate::snapshot::audit::Audit;
use crate::snapshot::node::{Branch, Note};

impl Warnings for SnapshotConfig {
    type Node = Branch;

    const FEATURES: &'static [Feature] = &[Feature::NodeLinks, Feature::Amounts];
    const WITHOUT_DATA: &'static str = "set `balances` in [system.snapshot] instead";

    fn help_with_event(&self, event: &DrawnEvent) -> Option<String> {
        let Act::Send { to, .. } = event.act else { return None };
        let help = match self.channels {
            Channels::Listed => format!("add `\"{}->{to}\"` to `channel_list`", event.node),
            _ => format!("{} and {to} aren't neighbours: set `channels = \"all\"` in [system.snapshot]", event.node),
        };
        (event.node != to && !self.has_channel(event.node, to)).then_some(help)
    }

    fn findings(&self, scenario: &Scenario, world: &dyn AnyWorld) -> Vec<Finding> {
        let (Some(schedule), Some(world)) = (world.drawn(), world.downcast::<Branch>()) else { return Vec::new() };
        let mut found = Vec::new();
        if scenario.world.network.between_nodes.reorder && !self.break_it.contains(Break::ReorderMessages) {
            let message = "a snapshot's channels stay FIFO despite `reorder`: set `break_it = [\"reorder_messages\"]`";
            found.push(Finding::at("network.between_nodes.reorder", message));
        }
        if self.balances.len() > usize::from(scenario.world.nodes) {
            let message = format!("`balances` has {} entries for {} nodes", self.balances.len(), scenario.world.nodes);
            found.push(Finding::at("system.snapshot.balances", message));
        }
        if let Some(node) = Audit::of(world).unreachable.iter().next() {
            let message =
                format!("the snapshot never finishes: no path of channels leads from where it starts to {node}");
            found.push(Finding::at("system.snapshot", message));
        }
        let (mut first_recorded, mut starters) = (BTreeMap::new(), Vec::new());
        for record in world.trace().iter() {
            match record.kind {
                Kind::Note { node, note: Note::Records { number, .. } } => {
                    first_recorded.entry(node).or_insert(record.moment.time);
                    starters.extend(number);
                }
                Kind::Note { node, note: Note::Sends { number, amount: sent, .. } } => {
                    let Some(&DrawnEvent { act: Act::Send { amount, .. }, at, .. }) = schedule.event(number) else {
                        continue;
                    };
                    let message = format!(
                        "{node} has only ${sent} at {}, so it sends that instead of ${amount}. It starts with ${}",
                        written(at),
                        self.opening_balance(node)
                    );
                    found.extend((sent < amount).then(|| Finding::at(event_key(scenario, number), message)));
                }
                _ => {}
            }
        }
        for (number, event) in
            schedule.events().filter(|(it, event)| event.act == Act::Snapshot && !starters.contains(it))
        {
            if let Some(time) = first_recorded.get(&event.node).filter(|time| **time <= event.at) {
                let message = format!(
                    "this entry does nothing: a run has one snapshot, and {} recorded its state at {}. For a later \
                     snapshot, remove the entries that start this one",
                    event.node,
                    written(*time)
                );
                found.push(Finding::at(event_key(scenario, number), message));
            }
        }
        found
    }
}
