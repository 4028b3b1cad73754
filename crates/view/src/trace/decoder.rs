//! How the index reads one family's trace.

use netsplit_session::lesson::{Election, Quorums};
use netsplit_sim::base::{TimerId, WaitId};
use netsplit_sim::protocol::Protocol;
use netsplit_sim::sim::World;

use crate::trace::fact::{Fact, MessageSummary, ValueChange, WaitFor};
use crate::trace::index::VersionTracking;

/// How a family replicates its data. Each default means that it lacks the feature.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Replication {
    /// Whether the nodes are a primary and its backups, with epochs in place of terms.
    pub is_primary_backup: bool,
    /// Whether a backup hides an entry until a message from its primary says that it is committed.
    pub hides_uncommitted: bool,
    /// Whether decisions need a majority of the nodes, so that losing one is worth reporting.
    pub needs_majority: bool,
    pub election: Election,
    /// Whether a node stores the entries of the message that it is handling. Otherwise its notes name them, as [`Fact::Stated`].
    pub infers_entries: bool,
    /// Whether a deliberate bug lets a follower drop entries that its leader has too.
    pub drops_matching_entries: bool,
    /// Whether a deliberate bug lets a follower apply entries that its leader then replaces.
    pub applies_unchecked_entries: bool,
    /// Whether a key can only be set once, so that a compare-and-set is a proposal.
    pub is_write_once: bool,
    /// The sizes of its quorums, if each request gathers its own.
    pub quorums: Option<Quorums>,
}

/// The functions of a family that the index calls. The index lies below the trait that has them.
pub(crate) struct Decoder<P: Protocol> {
    pub(crate) replication: Replication,
    pub(crate) summary: fn(&P::Message) -> MessageSummary,
    pub(crate) fact: fn(&P::Note) -> Fact,
    pub(crate) wait: fn(WaitId) -> Option<WaitFor>,
    pub(crate) counts_itself: fn(WaitId) -> bool,
    pub(crate) is_election_timer: fn(TimerId) -> bool,
    pub(crate) version_tracking: fn(&World<P>) -> VersionTracking,
    pub(crate) value_changes: fn(&World<P>) -> Option<Vec<ValueChange>>,
}
