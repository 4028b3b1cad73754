//! The stage (the cluster diagram) at one moment, as plain values: nodes with their roles and logs, links, and clients
//! with their responses. It knows nothing of screen positions or of future events.

pub mod apps;
mod build;
pub mod client_cards;
pub(crate) mod clients;
mod diagram;
mod disc_content;
pub mod disc_text;
pub mod held_messages;
mod held_sums;
mod latest_request;
pub mod layout_input;
pub mod legend;
mod links;
pub mod locks;
pub mod map;
pub mod marks;
pub mod mechanisms;
pub mod motion;
pub mod network_edits;
pub mod nodes;
mod overlap;
pub(crate) mod partition;
pub mod partition_preview;
mod screen_reader_summary;
#[cfg(test)]
mod tests;
mod text_on_sheet;
pub mod thumbnail;
pub mod untaught;
mod value_colours;
pub mod values_on_discs;
mod words;

pub use clients::{ClientFrame, ClientOutcome};
pub use disc_content::{DiscContent, DiscItem, PendingAdds};
pub use latest_request::{Conflict, ResponseSummary, conflicts, last_response, response_summary};
pub use links::{LinkFrame, LinkState};
pub use nodes::NodeFrame;
pub(crate) use overlap::last_write_quorum;
pub use partition::{side_label, side_name, side_size};
pub use text_on_sheet::{TextVersion, newly_merged_chars};
pub use value_colours::WriteColours;
pub use value_colours::client_hue;

use netsplit_protocols::raft::node::Configuration;
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{Endpoint, NodeId, NodeSet};

use self::client_cards::ClientCardContent;
use self::locks::LockFrame;
use self::map::MapFrame;
use self::mechanisms::{Count, Mechanisms};
use crate::facts::diagram::Diagram;
use crate::family::run_view::view_of;
use crate::text::terms::Terms;
use crate::trace::sides::Side;

/// The cluster diagram at one moment, without anything that animates between events, such as messages and running
/// timers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StageFrame {
    /// The nodes, sorted by ID.
    pub nodes: Vec<NodeFrame>,
    /// The links between nodes, each listed once with the lower ID first.
    pub links: Vec<LinkFrame>,
    /// The clients, in the order of the scenario.
    pub clients: Vec<ClientFrame>,
    /// The client cards that are visible from the current viewpoint, in client order.
    pub cards: Vec<ClientCardContent>,
    /// Which writes conflict, and their colours.
    pub write_colours: WriteColours,
    /// The versions of the collaborative text, if that is the key on display.
    pub texts: Vec<TextVersion>,
    /// The lock, if the run uses one.
    pub lock: Option<LockFrame>,
    /// The sides of the partition, in order. Empty if there is none.
    pub sides: Vec<Side>,
    /// The link that is all that still joins two groups of nodes.
    pub last_link: Option<(NodeId, NodeId)>,
    /// Whether the clients share a counter. The stage then says each fact once, and leaves details to the selection.
    pub has_counter: bool,
    /// The quorums, rival leaders and merges that are on show.
    pub mechanisms: Mechanisms,
    /// The latest count of acknowledgements or votes at each node that has one.
    pub counts: Vec<Count>,
    /// The locations and round-trip times. `None` if the run has no locations.
    pub map: Option<MapFrame>,
    /// The nodes' cards, if the family draws any in place of the ring.
    pub diagram: Option<Diagram>,
    /// The directed links that hold their messages, which only the observer knows.
    pub held_links: Vec<(Endpoint, Endpoint)>,
    /// A summary in a sentence or two, for screen readers.
    pub summary: String,
    /// The words of the database that is running.
    pub terms: Terms,
}

impl StageFrame {
    #[must_use]
    pub fn node(&self, node: NodeId) -> Option<&NodeFrame> {
        self.nodes.iter().find(|frame| frame.id == node)
    }

    /// The link between two nodes, whichever is named first.
    #[must_use]
    pub fn link(&self, one: Endpoint, other: Endpoint) -> Option<&LinkFrame> {
        self.links.iter().find(|link| (link.from, link.to) == (one, other) || (link.to, link.from) == (one, other))
    }

    /// Whether messages pass both ways between two nodes. A node always reaches itself.
    #[must_use]
    pub fn are_linked(&self, one: NodeId, other: NodeId) -> bool {
        self.link(one.into(), other.into()).is_none_or(|link| link.passes_forward && link.passes_backward)
    }

    /// The nodes that have a property.
    #[must_use]
    pub fn nodes_where(&self, is_so: fn(&NodeFrame) -> bool) -> NodeSet {
        self.nodes.iter().filter(|node| is_so(node)).map(|node| node.id).collect()
    }

    /// Those of some nodes that a node reaches directly.
    #[must_use]
    pub fn reached_by(&self, node: NodeId, among: NodeSet) -> NodeSet {
        among.iter().filter(|other| self.are_linked(node, *other)).collect()
    }

    /// Whether there is anything to heal: a link of a node or client that is cut in any direction, or flaps.
    #[must_use]
    pub fn has_cuts(&self) -> bool {
        let is_cut =
            |link: &LinkFrame| !link.passes_forward || !link.passes_backward || link.state == LinkState::Flapping;
        self.links.iter().any(is_cut) || self.clients.iter().any(|it| it.reachable_nodes.len() < self.nodes.len())
    }
}

/// The sides of the partition, or an empty list if there is none. All code that distinguishes sides calls this, so that
/// they are in the same order everywhere.
#[must_use]
pub fn partition_sides(cluster: &dyn AnyWorld) -> Vec<Side> {
    partition::find_sides(cluster)
}

/// The newest membership configuration that any node knows. `None` in systems without one.
#[must_use]
pub fn membership(cluster: &dyn AnyWorld) -> Option<Configuration> {
    view_of(cluster).membership()
}

/// The node that an operator should promote, if there is no leader and failover is manual.
#[must_use]
pub fn failover_candidate(cluster: &dyn AnyWorld) -> Option<NodeId> {
    view_of(cluster).promotion_candidate()
}

/// Whether a node still has the leader's role, but has stopped serving because its lease has expired.
#[must_use]
pub fn is_fenced(cluster: &dyn AnyWorld, node: NodeId) -> bool {
    view_of(cluster).is_fenced(node)
}
