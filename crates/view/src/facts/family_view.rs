//! The one trait through which a family tells the page what is true. Shared code draws and narrates it.

use netsplit_protocols::leaderless::node::Versions;
use netsplit_protocols::raft::node::Configuration;
use netsplit_sim::base::{ClientId, NodeId, NodeSet, OpId, TimerId, WaitId};
use netsplit_sim::protocol::storage::Storage;
use netsplit_sim::protocol::{Key, Protocol, Value};
use netsplit_sim::sim::{APPLICATION_TIMER, World};

use crate::facts::clock_board::ClockBoard;
use crate::facts::diagram::Diagram;
use crate::facts::inspector::context::InspectContext;
use crate::facts::inspector::{InspectorPage, machine};
use crate::facts::log_board::LogBoard;
use crate::facts::phase_board::PhaseBoard;
use crate::facts::{
    AvailabilityRule, KeyReplicas, LockGrant, NodeFacts, NodeValue, Past, Predictability, ReplicaConvergence,
    RivalryKind, RunningNode, SeenBy, SharedText, TextBox, WriteQuorum,
};
use crate::space_time::{Selection, SpaceTime};
use crate::text::describe::Describe;
use crate::text::headline::Headline;
use crate::text::terms::Terms;
use crate::trace::decoder::{Decoder, Replication};
use crate::trace::fact::{Fact, MessageSummary, ValueChange, WaitFor};
use crate::trace::index::{TracedEntry, VersionTracking};
use crate::trace::prefix::RunPrefix;

/// What a protocol family states about its runs. By default it states nothing, and each picture appears once its facts do.
pub trait FamilyView: Protocol<Message: Describe, Note: Describe> {
    // What its trace means.

    /// How it replicates its data.
    fn replication(_: &Self::Config) -> Replication {
        Replication::default()
    }

    /// What a message does for logs and waits.
    fn summary(message: &Self::Message) -> MessageSummary {
        if Self::is_heartbeat(message) { MessageSummary::HEARTBEAT } else { MessageSummary::OTHER }
    }

    /// The values that a message carries between nodes, if it has whole values and not log entries. Of several keys, only the
    /// one that is shown counts.
    fn carried_values(_: &Self::Message, _shown: Option<&Key>) -> Vec<Value> {
        Vec::new()
    }

    /// What a note states about a node's role or log. Leaders, commits and lost writes are inferred from these.
    fn fact(_: &Self::Note) -> Fact {
        Fact::Other
    }

    /// What a node waits for, if that wait should be counted on the stage.
    fn wait(_: WaitId) -> Option<WaitFor> {
        None
    }

    /// Whether a node counts itself in this wait even if it isn't a voter.
    fn counts_itself(_: WaitId) -> bool {
        false
    }

    /// Whether this timer expires when no leader was heard.
    fn is_election_timer(_: TimerId) -> bool {
        false
    }

    /// What follows its replicas' versions, if they merge writes.
    fn version_tracking(_: &World<Self>) -> VersionTracking {
        VersionTracking::default()
    }

    // Its words.

    /// Other words for a note whose usual ones are wrong, given the `later` notes of the same event.
    fn describe_note_in_context(_: &Self::Note, _later: impl Iterator<Item = Self::Note>) -> Option<String> {
        None
    }

    /// The name of each timer, which the inspector lists.
    const TIMERS: &'static [(TimerId, &'static str)] = &[];

    fn timer_name(timer: TimerId) -> &'static str {
        let other = if timer == APPLICATION_TIMER { "application’s timer" } else { "timer" };
        Self::TIMERS.iter().find(|(id, _)| *id == timer).map_or(other, |(_, name)| name)
    }

    /// Whether this timer fires all the time, so that the event log treats it as routine.
    fn is_routine_timer(_: TimerId) -> bool {
        false
    }

    /// The responses that a node waits for, such as "votes in term 3".
    fn describe_wait(_: WaitId) -> String {
        "replies".to_owned()
    }

    /// The words on a message whose summary has the kind `Other`.
    fn tag(_: &Self::Message) -> Option<MessageTag> {
        None
    }

    /// What it calls its roles.
    fn terms(world: &World<Self>) -> Terms {
        Terms::of_consensus(Self::replication(world.protocol()).election)
    }

    /// Its own narration, in place of the shared one.
    fn headline(world: &World<Self>) -> Option<Headline> {
        Self::space_time(world, Selection::default()).map(|diagram| diagram.headline)
    }

    // Its nodes.

    /// The role, value and wait of a running node.
    fn node(node: &RunningNode<'_, Self>) -> NodeFacts {
        NodeFacts::observed(node.process, node.process.observe().role.word())
    }

    /// Whether the point of view of a node or client says what it knows of the other nodes.
    const LABELS_UNSEEN_NODES: bool = false;

    /// What one node knows of another, in a few words, for its point of view.
    fn known_to(_: &World<Self>, _viewer: NodeId, _other: NodeId) -> Option<String> {
        None
    }

    /// Whether the process has stopped itself, so that it is as good as down.
    fn is_stopped(&self) -> bool {
        false
    }

    /// A node's state for the inspector, as names and values.
    fn details(&self) -> Vec<(&'static str, String)> {
        Vec::new()
    }

    /// The inspector's whole page for a node.
    fn inspect_node(context: &InspectContext<'_, Self>, node: NodeId) -> Option<InspectorPage> {
        machine::plain_page(context, node)
    }

    // Its log.

    /// The last `count` entries of a running node's log, and the index up to which it knows them to be committed.
    fn log_tail(&self, _count: usize) -> (Vec<TracedEntry>, u64) {
        (Vec::new(), 0)
    }

    /// The value that a key will have if the entries in this node's log commit, and the write that gives it that value.
    /// `None` if the node knows the key's last write to be committed.
    fn uncommitted_value(&self, _: &Key) -> Option<(Value, OpId)> {
        None
    }

    /// The entries that this node has applied although reads don't see them before they commit, the latest first.
    fn hidden_entries(&self) -> Option<Vec<TracedEntry>> {
        None
    }

    /// The offset that follows this many entries, if its logs are numbered by records and not by entries.
    fn offset_after(&self, _entries: u64) -> Option<u64> {
        None
    }

    /// The number of entries that some log holds and that fewer than a majority of the voters have on disk.
    fn under_replicated_entries(_: &World<Self>, _voters: NodeSet) -> u64 {
        0
    }

    /// The writes that some node has applied and the newest leader lacks. They are lost when that node rejoins.
    fn diverged_writes(_: &World<Self>) -> Vec<OpId> {
        Vec::new()
    }

    /// Whether a read could still return a write from some log, although the cluster has gone on without it.
    fn still_serves(_: &World<Self>, _: OpId) -> bool {
        false
    }

    /// Whether followers serve a write as soon as they have it, while the leader still waits for its commit.
    fn serves_uncommitted(_: &World<Self>) -> bool {
        false
    }

    // Its leaders and members.

    /// What a leader that has been superseded can still do. Only the clients' history can tell split brain.
    fn superseded_leader(_: &World<Self>, _: NodeId) -> RivalryKind {
        RivalryKind::Zombie
    }

    /// Whether a node still has the leader's role, but has stopped serving because its lease has expired.
    fn is_fenced(_: &World<Self>, _: NodeId) -> bool {
        false
    }

    /// The node that an operator should promote, when there is no leader and none will emerge automatically.
    fn promotion_candidate(_: &World<Self>) -> Option<NodeId> {
        None
    }

    /// The other replicas, if this node waits for all of them, each with the last index that it is known to have.
    fn in_sync_backups(&self) -> Option<Vec<(NodeId, u64)>> {
        None
    }

    /// The newest membership that any node knows, if decisions need a majority of it.
    fn membership(world: &World<Self>) -> Option<Configuration> {
        Self::replication(world.protocol()).needs_majority.then(|| Configuration::of(world.initial_members()))
    }

    /// The membership as these nodes know it, if it can change.
    fn membership_known_to(_: &World<Self>, _: NodeSet) -> Option<Configuration> {
        None
    }

    // What it can do.

    /// The rule that decides what a side of a partition can do. Without one, nothing is forecast.
    fn availability(world: &World<Self>) -> AvailabilityRule {
        let needs_majority = Self::replication(world.protocol()).needs_majority;
        if needs_majority { AvailabilityRule::Majority } else { AvailabilityRule::Unknown }
    }

    /// How far that rule can be relied on now.
    fn predictability(world: &World<Self>, _: Past) -> Predictability {
        if Self::replication(world.protocol()).needs_majority { Predictability::Full } else { Predictability::None }
    }

    /// The replicas that a write sent to `contact` waits for, from which the map estimates its latency.
    fn write_quorum(_: &World<Self>, _contact: NodeId) -> Option<WriteQuorum> {
        None
    }

    /// Why a key isn't guaranteed to be linearizable, given the settings and the operations so far. One clause for each reason.
    fn linearizability_caveats(_: &World<Self>, _: &RunPrefix<'_>, _: &Key) -> Vec<&'static str> {
        Vec::new()
    }

    // Its versions, if it merges writes.

    /// The versions that a node has of a key. If it is down, they are those on its disk.
    fn versions<'w>(_: &'w World<Self>, _: NodeId, _: &Key) -> Option<&'w Versions> {
        None
    }

    /// What this node knows of a key's replicas.
    fn replicas(&self, _: &Key) -> Option<KeyReplicas> {
        None
    }

    /// How far its replicas agree.
    fn convergence(_: &World<Self>) -> Option<ReplicaConvergence> {
        None
    }

    // Its locks and its shared text.

    /// Who holds a lock, according to the lock service.
    fn lock_holder(_: &World<Self>, _: &Key) -> Option<LockGrant> {
        None
    }

    /// The storage that the lock protects, if this node plays that role.
    fn storage(&self) -> Option<&Storage> {
        None
    }

    /// The text that clients edit together, if the run has one.
    fn shared_text(_: &World<Self>) -> Option<SharedText> {
        None
    }

    /// The editor of that text at a node.
    fn text_box(_: &World<Self>, _: &Key, _: NodeId, _: SeenBy) -> Option<TextBox> {
        None
    }

    // Its own pictures.

    /// The board that shows each node's term, vote and log.
    fn log_board(_: &World<Self>, _: SeenBy) -> Option<LogBoard> {
        None
    }

    /// The board that shows each node's phase, epoch and history. It is always shown, in place of the logs under the discs.
    fn phase_board(_: &World<Self>, _: SeenBy) -> Option<PhaseBoard> {
        None
    }

    /// The board that shows each node's clock interval.
    fn clock_board(_: &World<Self>, _: SeenBy) -> Option<ClockBoard> {
        None
    }

    /// Cards to draw in place of the ring of discs. Every node needs one.
    fn diagram(_: &World<Self>, _is_observer: bool) -> Option<Diagram> {
        None
    }

    /// The diagram that takes the stage's place, if the protocol [is drawn](Protocol::IS_DRAWN).
    fn space_time(_: &World<Self>, _: Selection) -> Option<SpaceTime> {
        None
    }

    /// The value on a node's disc, if the protocol isn't a store. Only the observer may be told what the node itself can't know.
    fn own_value(world: &World<Self>, node: NodeId, key: &Key, _is_observer: bool) -> Option<NodeValue> {
        let value = world.node(node)?.process()?.values(key).into_iter().next()?;
        Some(NodeValue { value, client: None, is_committed: true })
    }

    /// The changes of those values over the run, in order, which colour the timeline. Otherwise they are inferred from its facts.
    fn value_changes(_: &World<Self>) -> Option<Vec<ValueChange>> {
        Self::IS_DRAWN.then(Vec::new)
    }
}

impl<P: FamilyView> Decoder<P> {
    pub(crate) fn of(config: &P::Config) -> Self {
        Self {
            replication: P::replication(config),
            summary: P::summary,
            fact: P::fact,
            wait: P::wait,
            counts_itself: P::counts_itself,
            is_election_timer: P::is_election_timer,
            version_tracking: P::version_tracking,
            value_changes: P::value_changes,
        }
    }
}

/// The label of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageTag {
    /// A word or two, with the numbers that matter: "prepare 2".
    pub text: String,
    /// The client whose value it carries, which gives it its colour.
    pub client: Option<ClientId>,
}
