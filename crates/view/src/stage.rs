//! The stage at one moment, as plain values: nodes with their roles and logs, links, clients and what they were told. Knows
//! nothing of positions on the screen, or of what happens next.

pub(crate) mod clients;
pub(crate) mod clocks;
mod latest_request;
mod links;
pub(crate) mod nodes;
mod overlap;
mod parted;
mod screen_reader_summary;
mod shown;
#[cfg(test)]
mod tests;
mod text_on_sheet;
mod value_colours;
pub mod values_on_discs;
pub(crate) mod versions;

pub use clients::{ClientFrame, Told};
pub use clocks::ClockFace;
pub use latest_request::{Answer, Conflict, answer, conflicts, last_answer};
pub use links::{LinkFrame, LinkState};
pub use nodes::{Look, NodeFrame, Tally};
pub use overlap::show_overlap;
pub use parted::{side_colour, side_name, side_size, side_words};
pub use shown::{Hue, Item, Shown};
pub use text_on_sheet::{SheetText, teeth};
pub use value_colours::Rivals;
pub use versions::{Holding, Mark, Part, Version, VersionEntry, text_among, text_key};
pub(crate) use versions::{clock_line, how_read, in_view};

use netsplit_protocols::raft::node::Configuration;
use netsplit_session::session::{Cluster, Visit};
use netsplit_session::with_world;
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::sim::World;

use crate::locks::{LockFrame, show_tokens};
use crate::map::MapFrame;
use crate::people::{Person, last_asked, people};
use crate::playback::Playback;
use crate::sides::Side;
use crate::{Pictured, partition_preview};

/// The party with whose knowledge the stage is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SeenBy {
    /// The observer, who sees everything.
    #[default]
    Observer,
    /// One node: what it believes, and what it can know.
    Node(NodeId),
    /// One client: what it asked and what it was told.
    Client(ClientId),
}

impl SeenBy {
    /// Whether this party is at an endpoint. The observer is at every one.
    #[must_use]
    pub fn is_at(self, place: Endpoint) -> bool {
        match self {
            Self::Observer => true,
            Self::Node(node) => place == node.into(),
            Self::Client(client) => place == client.into(),
        }
    }
}

/// The stage at one moment, without what moves between two events: messages, and running timers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StageFrame {
    /// The nodes, in the order of their names.
    pub nodes: Vec<NodeFrame>,
    /// The links between nodes, each once, the lower name first.
    pub links: Vec<LinkFrame>,
    /// The clients, in the order of the scenario.
    pub clients: Vec<ClientFrame>,
    /// What people did and were told, in the same order; none for a party that cannot know.
    pub people: Vec<Person>,
    /// Which changes compete, and their colours.
    pub rivals: Rivals,
    /// The versions of a text that people edit, if that is what they speak of.
    pub texts: Vec<SheetText>,
    /// The lock, if people want one.
    pub lock: Option<LockFrame>,
    /// The sides of a partitioned network, in order; empty while it is whole.
    pub sides: Vec<Side>,
    /// Where everybody is, and how far apart; none in a run that has no places.
    pub map: Option<MapFrame>,
    /// A summary in a sentence or two, for users who cannot see the stage.
    pub summary: String,
}

impl StageFrame {
    /// The stage at the cluster's current moment, as `seen_by` sees it.
    #[must_use]
    pub fn of(cluster: &Cluster, seen_by: SeenBy) -> Self {
        with_world!(cluster, world => Self::of_world(world, seen_by))
    }

    /// The stage at the cursor of a playback, with what only the history of the run shows: which values compete, what people were
    /// told, and overlapping quorums.
    #[must_use]
    pub fn shown(playback: &Playback, seen_by: SeenBy) -> Self {
        let mut frame = Self::of(playback.session().cluster(), seen_by);
        show_overlap(&mut frame, playback);
        let data = &playback.session().scenario().world.data;
        frame.rivals = Rivals::of(playback.chronicle(), data, playback.seen());
        values_on_discs::show_values(&mut frame, playback, seen_by);
        frame.people = people(playback, &frame.rivals, seen_by);
        frame.lock = LockFrame::of(playback, seen_by);
        show_tokens(&mut frame, playback);
        // A person's wire stays where their last request went, so that one sees who has answered.
        for client in &mut frame.clients {
            client.contact = last_asked(playback, client.id).filter(|_| !client.is_dim).unwrap_or(client.contact);
        }
        frame
    }

    fn of_world<P: Pictured>(world: &World<P>, seen_by: SeenBy) -> Self {
        let nodes = P::nodes(world, seen_by);
        let map = MapFrame::of(world);
        let links = links::links(world, seen_by, map.as_ref());
        let clients = clients::clients(world, seen_by);
        let sides = if seen_by == SeenBy::Observer { parted::sides(world) } else { Vec::new() };
        let summary = screen_reader_summary::summary(&nodes, &links, &sides);
        let mut frame = Self { nodes, links, clients, sides, map, summary, ..Self::default() };
        frame.name_places();
        // To find out which keys a side can serve, all keys are read: only while it matters. Sides that vote
        // have said it already.
        if !frame.sides.is_empty()
            && let rules = P::rules(world)
            && rules != partition_preview::Rules::Majority
            && let Some(words) = partition_preview::now(&frame, &rules)
        {
            frame.summary += &format!(" {words}");
        }
        frame
    }

    /// Says where each node is, if that is known.
    fn name_places(&mut self) {
        for (end, site) in self.map.iter().flat_map(|map| &map.sites) {
            if let Some(node) = self.nodes.iter_mut().find(|node| end.node() == Some(node.id)) {
                node.name += &format!(", in {}", site.name);
            }
        }
    }

    #[must_use]
    pub fn node(&self, node: NodeId) -> Option<&NodeFrame> {
        self.nodes.iter().find(|frame| frame.id == node)
    }

    /// The link between two nodes, whichever is named first.
    #[must_use]
    pub fn link(&self, one: Endpoint, other: Endpoint) -> Option<&LinkFrame> {
        self.links.iter().find(|link| (link.from, link.to) == (one, other) || (link.to, link.from) == (one, other))
    }
}

/// The sides of a partitioned network; empty while it is whole. All code that tells sides apart calls this, so that they have the same
/// order everywhere.
#[must_use]
pub fn parted(cluster: &Cluster) -> Vec<Side> {
    with_world!(cluster, world => parted::sides(world))
}

/// The newest membership that a server knows; none in systems without one.
#[must_use]
pub fn membership(cluster: &Cluster) -> Option<Configuration> {
    with_world!(cluster, world => Pictured::membership(world))
}

/// Whom an operator has to make the leader, where nobody leads and nobody will without an order.
#[must_use]
pub fn wanted(cluster: &Cluster) -> Option<NodeId> {
    with_world!(cluster, world => Pictured::wanted(world))
}

/// Counts the nodes and the clients, whatever the protocol is.
struct Count;

impl Visit for Count {
    type Out = (usize, usize);

    fn visit<P: netsplit_sim::protocol::Protocol>(self, world: &World<P>) -> Self::Out {
        (world.nodes().count(), world.clients().count())
    }
}

/// The number of nodes and of clients.
#[must_use]
pub fn cast(cluster: &Cluster) -> (usize, usize) {
    cluster.visit(Count)
}
