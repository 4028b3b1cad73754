//! The snapshot: each node's recorded balance, each channel's recorded state, and their total.

use netsplit_sim::sim::World;
use netsplit_view::space_time::History;
use serde_json::json;

use super::audit::Audit;
use super::node::Branch;
use crate::{Answer, Answers, Table};

impl Answers for Branch {
    fn answer(world: &World<Self>) -> Option<Answer> {
        let (history, audit) = (world.folded::<History<Self>>(), Audit::of(world));
        let states = world.initial_members().iter().zip(&audit.records).map(|(node, record)| {
            let time = record.map(|(step, _)| history.steps[step].at.0);
            [json!(node.to_string()), json!(time), json!(record.map(|(_, balance)| balance))]
        });
        let channels = audit.channels.iter().map(|channel| {
            let ends = (channel.from, channel.to);
            let recorded = audit.transfers.iter().filter(|it| it.is_recorded && (it.from, it.to) == ends);
            let transfers: Vec<u32> = recorded.map(|it| it.amount).collect();
            let amount = channel.state.map(|(_, amount)| amount);
            [json!(channel.from.to_string()), json!(channel.to.to_string()), json!(transfers), json!(amount)]
        });
        let summary = match audit.total() {
            Some(total) => format!(
                "the snapshot has ${total}: ${} in balances and ${} in channels; the nodes began with ${}",
                audit.in_balances(),
                audit.in_channels(),
                audit.expected
            ),
            None if let Some(node) = audit.unreachable.iter().next() => format!("no marker can reach {node}"),
            None if audit.has_begun() => format!(
                "the snapshot is incomplete: a marker has arrived on {} of {} channels",
                audit.channels.iter().filter(|it| it.state.is_some()).count(),
                audit.channels.len()
            ),
            None => "no node has started a snapshot".to_owned(),
        };
        Some(Answer {
            summary,
            figures: vec![("total", json!(audit.total())), ("expected_total", json!(audit.expected))],
            tables: vec![
                Table::new("states", &["node", "time_us", "balance"], states),
                Table::new("channels", &["from", "to", "transfers", "amount"], channels),
            ],
        })
    }
}
