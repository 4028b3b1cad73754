//! Clients on the stage: each one's contact node, pending requests and possible outcomes. A client knows nothing else.

use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet, SimTime};
use netsplit_sim::sim::{LinkHealth, OpenOperation};

use crate::facts::SeenBy;
use crate::family::run_view::view_of;
use crate::layout::nearest_node_index;
use crate::playback::Playback;
use crate::stage::client_cards::{ClientCardContent, last_contacted_node};
use crate::text::describe::{Names, describe_operation, format_tenths};

/// A client's connection state and pending requests, for display on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientFrame {
    pub id: ClientId,
    pub name: String,
    /// The node that it talks to.
    pub contact: NodeId,
    /// The only node that it ever talks to, if it is bound to one.
    pub pinned_node: Option<NodeId>,
    /// The nodes to which its links are up.
    pub reachable_nodes: NodeSet,
    /// Whether its link to the contact node is down, so that no response can arrive.
    pub is_cut_off: bool,
    /// A description of its oldest pending operation, and when it was invoked.
    pub oldest_pending: Option<(String, SimTime)>,
    /// The number of its pending operations.
    pub pending_count: u32,
    /// Whether its state is hidden from the current viewpoint.
    pub is_hidden: bool,
}

/// The outcome of a request, as its client knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientOutcome {
    Pending,
    /// Success.
    Ok,
    /// A definite failure: nothing was done.
    Failed,
    /// The request timed out, so it may or may not have been applied.
    Unknown,
}

impl ClientOutcome {
    /// The CSS class of its colour.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Self::Pending => "waits",
            Self::Ok => "ok",
            Self::Failed => "failed",
            Self::Unknown => "unknown",
        }
    }
}

/// The display state of every client, as `seen_by` sees it.
pub(crate) fn client_frames(cluster: &dyn AnyWorld, seen_by: SeenBy) -> Vec<ClientFrame> {
    let frame = |(id, view): (ClientId, netsplit_sim::sim::ClientView<'_>)| {
        let mine = || view_of(cluster).pending().into_iter().filter(|open| open.client == id);
        let contact = mine().next().map_or(view.contact, |open| open.contact);
        let waits = mine()
            .min_by_key(|open| open.id)
            .map(|open: &OpenOperation| (describe_operation(&open.operation), open.invoked_at));
        let name = Names::new(cluster.config()).client(id);
        let is_hidden = !seen_by.can_see(id.into());
        let bound = view.config.contact.pinned_node();
        ClientFrame {
            id,
            name,
            contact,
            pinned_node: bound,
            reachable_nodes: nodes_reachable_from(cluster, id),
            // A client can't tell a cut link from a slow response.
            is_cut_off: seen_by == SeenBy::Observer && is_cut_off(cluster, id, contact),
            oldest_pending: waits,
            pending_count: mine().count() as u32,
            is_hidden,
        }
    };
    cluster.clients().into_iter().map(frame).collect()
}

/// The nodes to which a client's links are up in both directions.
fn nodes_reachable_from(cluster: &dyn AnyWorld, client: ClientId) -> NodeSet {
    let own = |(from, to): (Endpoint, Endpoint)| if from == client.into() { to.node() } else { from.node() };
    let is_own = |(from, to): &(Endpoint, Endpoint)| [*from, *to].contains(&client.into());
    let down = cluster
        .links()
        .into_iter()
        .filter(|(.., link)| link.health() != LinkHealth::Up)
        .map(|(from, to, _)| (from, to));
    let down: NodeSet = down.filter(is_own).filter_map(own).collect();
    cluster.nodes().into_iter().filter(|node| !down.contains(*node)).collect()
}

/// Whether the link between a client and a node is down in at least one direction, so that no response can arrive.
fn is_cut_off(cluster: &dyn AnyWorld, client: ClientId, node: NodeId) -> bool {
    let (client, node) = (Endpoint::from(client), Endpoint::from(node));
    let joins = |from: Endpoint, to: Endpoint| (from, to) == (client, node) || (from, to) == (node, client);
    cluster.links().into_iter().any(|(from, to, link)| joins(from, to) && link.health() != LinkHealth::Up)
}

/// What a client knows of a node: that it has a pending request there, and for how long.
pub(crate) fn describe_pending_request(cluster: &dyn AnyWorld, node: NodeId, client: ClientId) -> Option<String> {
    let mut asked = view_of(cluster).pending().into_iter().filter(|open| open.client == client && open.contact == node);
    let oldest = asked.next()?;
    Some(format!("no reply for {}", format_tenths(cluster.now().time.since(oldest.invoked_at))))
}

/// Which of some `nodes` is nearest to a client, in a cluster of `count`.
pub(super) fn nearest_among(nodes: NodeSet, client: ClientId, count: usize) -> Option<NodeId> {
    let home = nearest_node_index(client.slot(), count).unwrap_or(0);
    nodes.iter().min_by_key(|node| node.slot().abs_diff(home))
}

/// Leaves no client's wire hanging without a reason. A client that waits for a node across a cut says so. Any other is
/// wired to the nearest node that it reaches, where its next request will go.
pub(super) fn with_cut_wires_explained(
    mut clients: Vec<ClientFrame>,
    mut cards: Vec<ClientCardContent>,
    nodes: usize,
) -> (Vec<ClientFrame>, Vec<ClientCardContent>) {
    for (client, card) in clients.iter_mut().zip(&mut cards) {
        match nearest_among(client.reachable_nodes, client.id, nodes) {
            _ if client.reachable_nodes.contains(client.contact) => {}
            Some(node) if !card.is_pending && client.pinned_node.is_none() => client.contact = node,
            _ if card.is_pending => card.response = format!("{} unreachable", client.contact),
            _ => {}
        }
        client.is_cut_off = !client.reachable_nodes.contains(client.contact);
    }
    (clients, cards)
}

/// Keeps each client's link on the node that got its last request, to show which node responded.
pub(super) fn with_last_contacts(clients: &[ClientFrame], playback: &Playback, seen_by: SeenBy) -> Vec<ClientFrame> {
    let with_contact = |client: &ClientFrame| {
        let last = if client.is_hidden { None } else { last_contacted_node(playback, client.id) };
        let contact = last.unwrap_or(client.contact);
        let is_cut_off = seen_by == SeenBy::Observer && !client.reachable_nodes.contains(contact);
        ClientFrame { contact, is_cut_off, ..client.clone() }
    };
    clients.iter().map(with_contact).collect()
}
