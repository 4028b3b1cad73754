//! What a protocol family adds to the picture of a run, besides its words ([`Vocabulary`]) and what a chronicle reads of it
//! ([`Chronicled`]). A method with a default is for something that only some families have.

use netsplit_protocols::raft::node::Configuration;
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Key;
use netsplit_sim::protocol::storage::Storage;
use netsplit_sim::sim::World;

use super::apps::{Page, TextBox};
use super::chronicle::Chronicled;
use super::clock_board::ClockBoard;
use super::describe::Vocabulary;
use super::inspector::{Scene, Sheet};
use super::locks::Kept;
use super::log_board::LogBoard;
use super::map::Awaited;
use super::partition_preview::Rules;
use super::readings::Seen;
use super::stage::{NodeFrame, SeenBy};

/// A family whose runs can be shown.
pub(crate) trait Pictured: Vocabulary + Chronicled {
    /// The nodes on the stage, as `seen_by` sees them.
    fn nodes(world: &World<Self>, seen_by: SeenBy) -> Vec<NodeFrame>;

    /// The inspector's sheet of a node.
    fn sheet(scene: &Scene<'_, Self>, node: NodeId) -> Option<Sheet>;

    /// The rules that decide what a side of a partitioned network can do.
    fn rules(world: &World<Self>) -> Rules;

    /// What a write through a node waits for before it is confirmed; none if nobody takes it.
    fn awaited(world: &World<Self>, contact: NodeId) -> Option<Awaited>;

    /// The newest membership that a server knows.
    fn membership(_: &World<Self>) -> Option<Configuration> {
        None
    }

    /// Whom an operator has to make the leader, where nobody leads and nobody will without an order.
    fn wanted(_: &World<Self>) -> Option<NodeId> {
        None
    }

    /// The number of entries that some log holds and that fewer than a majority of the voters have on disk.
    fn short(_: &World<Self>, _voters: NodeSet) -> u64 {
        0
    }

    /// What breaks the promise that clients see a single copy of a key, in the settings and in what was done: a clause each.
    fn lacks(_: &World<Self>, _: &Seen<'_>, _: &Key) -> Vec<&'static str> {
        Vec::new()
    }

    /// Whose a lock is, as the service knows.
    fn lock(_: &World<Self>, _: &Key) -> Option<Kept> {
        None
    }

    /// The storage beside a lock service, if this node is it.
    fn storage(&self) -> Option<&Storage> {
        None
    }

    /// What servers know of the time, if they know the errors of their clocks.
    fn clock_board(_: &World<Self>, _: SeenBy) -> Option<ClockBoard> {
        None
    }

    /// The terms, votes and logs of servers that elect a leader.
    fn log_board(_: &World<Self>, _: SeenBy) -> Option<LogBoard> {
        None
    }

    /// The collaborative text, if there is one.
    fn page(_: &World<Self>) -> Option<Page> {
        None
    }

    /// The text box at a node.
    fn text_box(_: &World<Self>, _: &Key, _: NodeId, _: SeenBy) -> Option<TextBox> {
        None
    }
}
