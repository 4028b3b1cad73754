//! What the families share whose runs are space-time diagrams. They store no data, and clients have no part in them.

#[cfg(feature = "files")]
pub(crate) mod random;
#[cfg(test)]
pub(crate) mod sketch;

use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::{Act, Edit, Effects, Observation, Protocol, Refusal, Reply, Request, Role};
use netsplit_sim::sim::{Schedule, World};
use netsplit_view::space_time::Line;
use netsplit_view::text::describe::list;
use netsplit_view::text::headline::Headline;

pub(crate) const OBSERVATION: Observation =
    Observation { role: Role::Replica, epoch: 0, leader: None, last_index: 0, commit_index: 0, applied_index: 0 };

/// Answers a client: a read finds nothing, and anything else is refused.
pub(crate) fn answer<P: Protocol>(request: &Request, out: &mut Effects<P>) {
    let reply =
        if request.operation.update.is_read() { Reply::read(None) } else { Reply::Refused(Refusal::Unsupported) };
    out.reply(request.id, reply, None);
}

/// The node and the act of the event that an edit adds or moves.
pub(crate) fn placed(schedule: &Schedule, edit: &Edit) -> Option<(NodeId, Act)> {
    schedule.placed_by(edit).ok().flatten().map(|(_, event)| (event.node, event.act))
}

/// Refuses names and cuts, which only the diagram of logical clocks shows.
pub(crate) fn refuse_annotation(edit: &Edit) -> Result<(), &'static str> {
    match edit {
        Edit::Name(..) | Edit::Cut(..) => Err("names and cuts are only for `causality`"),
        _ => Ok(()),
    }
}

/// A vector for a legend: these entries, and zeros for any further nodes.
pub(crate) fn sample_vector(first: &[u32], nodes: usize) -> String {
    vector(&first.iter().copied().chain(std::iter::repeat(0)).take(nodes).collect::<Vec<_>>())
}

/// The nodes to which a vector's entries belong: "n1, n2 and n3", or "n1 to n9".
pub(crate) fn entry_names(members: NodeSet) -> String {
    if members.len() > 5 { format!("n1 to n{}", members.len()) } else { list(members.iter()) }
}

/// An empty line for each node.
pub(crate) fn lines<P: Protocol>(world: &World<P>) -> Vec<Line> {
    vec![Line::default(); world.initial_members().len()]
}

pub(crate) fn headline(text: impl Into<String>, detail: impl Into<String>) -> Headline {
    Headline { text: text.into(), detail: detail.into(), is_violation: false }
}

pub(crate) fn violation(text: impl Into<String>, detail: impl Into<String>) -> Headline {
    Headline { is_violation: true, ..headline(text, detail) }
}

/// A vector as "[2,3,1]".
pub(crate) fn vector(entries: &[u32]) -> String {
    format!("[{}]", entries.iter().map(u32::to_string).collect::<Vec<_>>().join(","))
}
