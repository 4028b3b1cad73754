//! The cluster in a replay: its size, its sides, and whether it has a leader.

use netsplit_session::lesson::KnownSystem;
use netsplit_sim::protocol::pacelc::minority;
use netsplit_view::text::terms::Terms;

/// The nodes of a database in the experiment. Alice is cut off with the largest possible minority, starting with n1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplayCluster {
    pub nodes: u8,
    /// How many of them are on Alice's side. A single node stays with Bob.
    pub minority: u8,
    /// Whether one node leads others.
    pub has_leader: bool,
    pub terms: Terms,
}

impl ReplayCluster {
    #[must_use]
    pub fn of(known: &KnownSystem) -> Self {
        let has_leader = known.nodes > 1 && known.system.has_leaders();
        Self { nodes: known.nodes, minority: minority(known.nodes), has_leader, terms: Terms::of(&known.system) }
    }

    /// The number of the first node on Bob's side.
    pub(super) fn near_bob(self) -> u8 {
        self.minority + 1
    }
}
