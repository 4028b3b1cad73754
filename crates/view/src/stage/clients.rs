//! Clients on the stage: which node each talks to, what it waits for, and what it can be told. A client knows nothing else.

use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet, SimTime};
use netsplit_sim::protocol::Protocol;
use netsplit_sim::sim::{LinkHealth, OpenOperation, World};

use super::SeenBy;
use crate::describe::{Names, asked, tenths};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientFrame {
    pub id: ClientId,
    pub name: String,
    /// The node that it talks to.
    pub contact: NodeId,
    /// The only node that it ever talks to, if it is bound to one.
    pub bound: Option<NodeId>,
    /// The nodes to which its links are up.
    pub reaches: NodeSet,
    /// Whether its link to that node is down, so that no answer can arrive.
    pub is_cut_off: bool,
    /// Its oldest pending operation, and since when it waits for that.
    pub waits: Option<(String, SimTime)>,
    /// The number of its pending operations.
    pub open: u32,
    /// Whether its state is hidden from the party that looks.
    pub is_dim: bool,
}

/// The outcome that a client was told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Told {
    Nothing,
    /// Success.
    Ok,
    /// A definite failure: nothing was done.
    Failed,
    /// No answer in time: the operation may have been applied or not.
    Unknown,
}

impl Told {
    /// The CSS class of its colour.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Self::Nothing => "waits",
            Self::Ok => "ok",
            Self::Failed => "failed",
            Self::Unknown => "unknown",
        }
    }
}

pub(crate) fn clients<P: Protocol>(world: &World<P>, seen_by: SeenBy) -> Vec<ClientFrame> {
    let frame = |(id, view): (ClientId, netsplit_sim::sim::ClientView<'_>)| {
        let mine = || world.open_operations().filter(|open| open.client == id);
        let contact = mine().next().map_or(view.contact, |open| open.contact);
        let waits =
            mine().min_by_key(|open| open.id).map(|open: &OpenOperation| (asked(&open.operation), open.invoked_at));
        let name = Names::new(world.config()).client(id);
        let is_dim = !seen_by.is_at(id.into());
        let bound = view.config.contact.bound();
        ClientFrame {
            id,
            name,
            contact,
            bound,
            reaches: reached(world, id),
            // A client cannot tell a cut link from a slow answer.
            is_cut_off: seen_by == SeenBy::Observer && is_cut_off(world, id, contact),
            waits,
            open: mine().count() as u32,
            is_dim,
        }
    };
    world.clients().map(frame).collect()
}

/// The nodes to which a client's links are up in both directions.
fn reached<P: Protocol>(world: &World<P>, client: ClientId) -> NodeSet {
    let own = |(from, to): (Endpoint, Endpoint)| if from == client.into() { to.node() } else { from.node() };
    let is_own = |(from, to): &(Endpoint, Endpoint)| [*from, *to].contains(&client.into());
    let down = world.links().filter(|(.., link)| link.health() != LinkHealth::Up).map(|(from, to, _)| (from, to));
    let down: NodeSet = down.filter(is_own).filter_map(own).collect();
    world.nodes().map(|(node, _)| node).filter(|node| !down.contains(*node)).collect()
}

/// Whether the link between a client and a node is down in at least one direction, so that no answer can arrive.
fn is_cut_off<P: Protocol>(world: &World<P>, client: ClientId, node: NodeId) -> bool {
    let (client, node) = (Endpoint::from(client), Endpoint::from(node));
    let joins = |from: Endpoint, to: Endpoint| (from, to) == (client, node) || (from, to) == (node, client);
    world.links().any(|(from, to, link)| joins(from, to) && link.health() != LinkHealth::Up)
}

/// What a client knows of a node: that it has a pending request there, and for how long.
pub(crate) fn unanswered<P: Protocol>(world: &World<P>, node: NodeId, client: ClientId) -> Option<String> {
    let mut asked = world.open_operations().filter(|open| open.client == client && open.contact == node);
    let oldest = asked.next()?;
    Some(format!("no answer for {}", tenths(world.now().time.since(oldest.invoked_at))))
}
