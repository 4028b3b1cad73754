//! Everything about a picture that depends on the protocol, behind one interface. Code that shows any run calls [`view_of`].

use netsplit_protocols::families;
use netsplit_protocols::leaderless::node::Versions;
use netsplit_protocols::raft::node::{Configuration, Raft};
use netsplit_session::lesson::{Family, FamilyNode, current_sites};
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::deferred::Deferred;
use netsplit_sim::base::{Endpoint, NodeId, NodeSet, OpId, RecordId};
use netsplit_sim::deferred;
use netsplit_sim::protocol::storage::Storage;
use netsplit_sim::protocol::{Key, LockPolicy, Protocol, Reply, Value};
use netsplit_sim::sim::{Kind, OpenOperation, Payload, Site, World};

use crate::facts::clock_board::ClockBoard;
use crate::facts::diagram::Diagram;
use crate::facts::inspector::{InspectTarget, InspectorPage};
use crate::facts::log_board::LogBoard;
use crate::facts::phase_board::PhaseBoard;
use crate::facts::{
    AvailabilityRule, Describer, FamilyView, KeyReplicas, LockGrant, Machine, MessageTag, NodeFacts, NodeValue, Past,
    Predictability, ReplicaConvergence, RivalryKind, RunningNode, SeenBy, SharedText, TextBox, WriteQuorum,
};
use crate::inspection::build_page;
use crate::inspection::event_log::{EventLog, LogFilter};
use crate::space_time::{Selection, SpaceTime};
use crate::text::headline::Headline;
use crate::text::terms::Terms;
use crate::trace::decoder::Decoder;
use crate::trace::index::{TraceIndex, TracedEntry, plain_versions};
use crate::trace::prefix::RunPrefix;

/// What a message says, beyond what the trace index keeps of it.
pub(crate) enum MessageContents {
    Tag(MessageTag),
    /// Empty if it carries none.
    Values(Vec<Value>),
    /// A node's reply to a client.
    Reply(Reply),
}

/// The facts of a simulated cluster, without the type of its protocol.
pub(crate) trait RunView {
    /// What is true of a running node, and of its machine.
    fn node(&self, node: NodeId, is_observed: bool) -> Option<(NodeFacts, Machine)>;
    /// Whether a point of view says what it knows of the nodes that it can't see.
    fn labels_unseen_nodes(&self) -> bool;
    /// The operations that their clients are waiting for.
    fn pending(&self) -> Vec<&OpenOperation>;
    /// Where the nodes and clients are, if the run is on a map.
    fn sites(&self) -> Vec<(Endpoint, Site)>;
    /// The settings of its lock service, if it has one.
    fn lock_policy(&self) -> Option<LockPolicy>;
    /// Adds the records that the index hasn't seen yet.
    fn index_new_records(&self, index: &mut TraceIndex);
    /// What the message that this record sent or duplicated says. Of several keys, only `shown` counts.
    fn contents(&self, message: RecordId, shown: Option<&Key>) -> Option<MessageContents>;
    /// The versions that a node has of a key, without their expiry.
    fn versions(&self, node: NodeId, key: &Key) -> Option<&Versions>;
    /// The same, unless the node is down.
    fn live_versions(&self, node: NodeId, key: &Key) -> Option<&Versions>;

    // These are the same as in `FamilyView`.
    fn headline(&self) -> Option<Headline>;
    fn terms(&self) -> Terms;
    fn known_to(&self, viewer: NodeId, other: NodeId) -> Option<String>;
    fn own_value(&self, node: NodeId, key: &Key, is_observer: bool) -> Option<NodeValue>;
    fn diagram(&self, is_observer: bool) -> Option<Diagram>;
    fn availability(&self) -> AvailabilityRule;
    fn predictability(&self, past: Past) -> Predictability;
    fn write_quorum(&self, contact: NodeId) -> Option<WriteQuorum>;
    fn serves_uncommitted(&self) -> bool;
    fn membership(&self) -> Option<Configuration>;
    fn membership_known_to(&self, nodes: NodeSet) -> Option<Configuration>;
    fn promotion_candidate(&self) -> Option<NodeId>;
    fn under_replicated_entries(&self, voters: NodeSet) -> u64;
    fn superseded_leader(&self, node: NodeId) -> RivalryKind;
    fn is_fenced(&self, node: NodeId) -> bool;
    fn diverged_writes(&self) -> Vec<OpId>;
    fn still_serves(&self, op: OpId) -> bool;
    fn convergence(&self) -> Option<ReplicaConvergence>;
    fn linearizability_caveats(&self, run: &RunPrefix<'_>, key: &Key) -> Vec<&'static str>;
    fn lock_holder(&self, lock: &Key) -> Option<LockGrant>;
    fn clock_board(&self, seen_by: SeenBy) -> Option<ClockBoard>;
    fn log_board(&self, seen_by: SeenBy) -> Option<LogBoard>;
    fn phase_board(&self, seen_by: SeenBy) -> Option<PhaseBoard>;
    fn shared_text(&self) -> Option<SharedText>;
    fn text_box(&self, key: &Key, node: NodeId, seen_by: SeenBy) -> Option<TextBox>;

    // So are these, which say nothing of a node that is down.
    fn is_stopped(&self, node: NodeId) -> bool;
    fn log_tail(&self, node: NodeId, count: usize) -> Option<(Vec<TracedEntry>, u64)>;
    fn uncommitted_value(&self, node: NodeId, key: &Key) -> Option<(Value, OpId)>;
    fn hidden_entries(&self, node: NodeId) -> Option<Vec<TracedEntry>>;
    fn offset_after(&self, node: NodeId, entries: u64) -> Option<u64>;
    fn in_sync_backups(&self, node: NodeId) -> Option<Vec<(NodeId, u64)>>;
    fn replicas(&self, node: NodeId, key: &Key) -> Option<KeyReplicas>;
    fn storage(&self, node: NodeId) -> Option<&Storage>;
}

fn process<P: Protocol>(world: &World<P>, node: NodeId) -> Option<&P> {
    world.node(node)?.process()
}

impl<P: FamilyView> RunView for World<P> {
    fn node(&self, node: NodeId, is_observed: bool) -> Option<(NodeFacts, Machine)> {
        RunningNode::of(self, node, is_observed).map(|node| (P::node(&node), node.machine()))
    }

    fn labels_unseen_nodes(&self) -> bool {
        P::LABELS_UNSEEN_NODES
    }

    fn pending(&self) -> Vec<&OpenOperation> {
        self.open_operations().collect()
    }

    fn sites(&self) -> Vec<(Endpoint, Site)> {
        current_sites(self.config(), self.moved())
    }

    fn lock_policy(&self) -> Option<LockPolicy> {
        P::locks(self.protocol())
    }

    fn index_new_records(&self, index: &mut TraceIndex) {
        index.index_new_records(self, &Decoder::of(self.protocol()));
    }

    fn contents(&self, message: RecordId, shown: Option<&Key>) -> Option<MessageContents> {
        let record = self.trace().get(message)?;
        match record.kind {
            Kind::Sent { payload: Payload::Node(body), .. } => Some(
                P::tag(&body)
                    .map_or_else(|| MessageContents::Values(P::carried_values(&body, shown)), MessageContents::Tag),
            ),
            Kind::Sent { payload: Payload::Reply { reply, .. }, .. } => Some(MessageContents::Reply(reply)),
            Kind::Duplicated { .. } => self.contents(record.cause?, shown),
            _ => None,
        }
    }

    fn versions(&self, node: NodeId, key: &Key) -> Option<&Versions> {
        P::versions(self, node, key).map(plain_versions)
    }

    fn live_versions(&self, node: NodeId, key: &Key) -> Option<&Versions> {
        process(self, node).and_then(|_| RunView::versions(self, node, key))
    }

    fn headline(&self) -> Option<Headline> {
        P::headline(self)
    }

    fn terms(&self) -> Terms {
        P::terms(self)
    }

    fn known_to(&self, viewer: NodeId, other: NodeId) -> Option<String> {
        P::known_to(self, viewer, other)
    }

    fn own_value(&self, node: NodeId, key: &Key, is_observer: bool) -> Option<NodeValue> {
        P::own_value(self, node, key, is_observer)
    }

    fn diagram(&self, is_observer: bool) -> Option<Diagram> {
        P::diagram(self, is_observer)
    }

    fn availability(&self) -> AvailabilityRule {
        P::availability(self)
    }

    fn predictability(&self, past: Past) -> Predictability {
        P::predictability(self, past)
    }

    fn write_quorum(&self, contact: NodeId) -> Option<WriteQuorum> {
        P::write_quorum(self, contact)
    }

    fn serves_uncommitted(&self) -> bool {
        P::serves_uncommitted(self)
    }

    fn membership(&self) -> Option<Configuration> {
        P::membership(self)
    }

    fn membership_known_to(&self, nodes: NodeSet) -> Option<Configuration> {
        P::membership_known_to(self, nodes)
    }

    fn promotion_candidate(&self) -> Option<NodeId> {
        P::promotion_candidate(self)
    }

    fn under_replicated_entries(&self, voters: NodeSet) -> u64 {
        P::under_replicated_entries(self, voters)
    }

    fn superseded_leader(&self, node: NodeId) -> RivalryKind {
        P::superseded_leader(self, node)
    }

    fn is_fenced(&self, node: NodeId) -> bool {
        P::is_fenced(self, node)
    }

    fn diverged_writes(&self) -> Vec<OpId> {
        P::diverged_writes(self)
    }

    fn still_serves(&self, op: OpId) -> bool {
        P::still_serves(self, op)
    }

    fn convergence(&self) -> Option<ReplicaConvergence> {
        P::convergence(self)
    }

    fn linearizability_caveats(&self, run: &RunPrefix<'_>, key: &Key) -> Vec<&'static str> {
        P::linearizability_caveats(self, run, key)
    }

    fn lock_holder(&self, lock: &Key) -> Option<LockGrant> {
        P::lock_holder(self, lock)
    }

    fn clock_board(&self, seen_by: SeenBy) -> Option<ClockBoard> {
        P::clock_board(self, seen_by)
    }

    fn log_board(&self, seen_by: SeenBy) -> Option<LogBoard> {
        P::log_board(self, seen_by)
    }

    fn phase_board(&self, seen_by: SeenBy) -> Option<PhaseBoard> {
        P::phase_board(self, seen_by)
    }

    fn shared_text(&self) -> Option<SharedText> {
        P::shared_text(self)
    }

    fn text_box(&self, key: &Key, node: NodeId, seen_by: SeenBy) -> Option<TextBox> {
        P::text_box(self, key, node, seen_by)
    }

    fn is_stopped(&self, node: NodeId) -> bool {
        process(self, node).is_some_and(P::is_stopped)
    }

    fn log_tail(&self, node: NodeId, count: usize) -> Option<(Vec<TracedEntry>, u64)> {
        Some(process(self, node)?.log_tail(count))
    }

    fn uncommitted_value(&self, node: NodeId, key: &Key) -> Option<(Value, OpId)> {
        process(self, node)?.uncommitted_value(key)
    }

    fn hidden_entries(&self, node: NodeId) -> Option<Vec<TracedEntry>> {
        process(self, node)?.hidden_entries()
    }

    fn offset_after(&self, node: NodeId, entries: u64) -> Option<u64> {
        process(self, node)?.offset_after(entries)
    }

    fn in_sync_backups(&self, node: NodeId) -> Option<Vec<(NodeId, u64)>> {
        process(self, node)?.in_sync_backups()
    }

    fn replicas(&self, node: NodeId, key: &Key) -> Option<KeyReplicas> {
        process(self, node)?.replicas(key)
    }

    fn storage(&self, node: NodeId) -> Option<&Storage> {
        process(self, node)?.storage()
    }
}

/// The texts about a run that the page's first screen doesn't show. As part of [`RunView`], their code would be loaded with it.
pub(crate) trait RunDetails: RunView + RunLog {
    /// The inspector's page for anything on the stage.
    fn inspect(&self, index: &TraceIndex, target: InspectTarget, is_observer: bool) -> Option<InspectorPage>;
}

/// Those of them that lessons and embeds need too.
pub(crate) trait RunLog {
    /// A trace record in one line of English.
    fn describe_record(&self, record: RecordId) -> Option<String>;

    /// Adds lines for the records that the event log hasn't seen yet.
    fn log_new_records(&self, log: &mut EventLog, index: &TraceIndex);
}

impl<P: FamilyView> RunDetails for World<P> {
    fn inspect(&self, index: &TraceIndex, target: InspectTarget, is_observer: bool) -> Option<InspectorPage> {
        build_page(self, index, target, is_observer)
    }
}

impl<P: FamilyView> RunLog for World<P> {
    fn describe_record(&self, record: RecordId) -> Option<String> {
        Some(Describer::new(self.config(), self.trace()).line(&self.trace().get(record)?))
    }

    fn log_new_records(&self, log: &mut EventLog, index: &TraceIndex) {
        log.read_new_records(self, index, P::terms(self));
    }
}

static RAFT_LOG: Deferred<fn(&World<Raft>) -> &dyn RunLog> = Deferred::unlinked();

fn raft_log(world: &World<Raft>) -> &dyn RunLog {
    world
}

/// Links the words for Raft's records, which the release page can load without the inspector.
pub fn link_raft_log() {
    RAFT_LOG.link(raft_log);
}

fn log_of(cluster: &dyn AnyWorld) -> &dyn RunLog {
    match cluster.downcast::<Raft>() {
        Some(world) => deferred!(RAFT_LOG, raft_log)(world),
        None => details_of(cluster),
    }
}

type Downcast = fn(&dyn AnyWorld) -> Option<&dyn RunDetails>;

fn downcast<P: FamilyView>(cluster: &dyn AnyWorld) -> Option<&dyn RunDetails> {
    Some(cluster.downcast::<P>()?)
}

/// How a family from the registry is shown, without the type of its protocol.
pub struct ViewPart {
    downcast: Downcast,
    space_time: fn(&dyn AnyWorld, Selection) -> Option<SpaceTime>,
}

impl ViewPart {
    #[must_use]
    pub const fn of<P: FamilyView + FamilyNode>() -> Self {
        Self { downcast: downcast::<P>, space_time: |cluster, selection| P::space_time(cluster.downcast()?, selection) }
    }
}

macro_rules! define_details_of {
    ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        /// How each family of the library is found behind a cluster.
        struct Downcasts {
            $($module: Deferred<Downcast>,)+
        }

        static DOWNCASTS: Downcasts = Downcasts { $($module: Deferred::unlinked(),)+ };

        /// How a cluster of any protocol is described in detail.
        pub(crate) fn details_of(cluster: &dyn AnyWorld) -> &dyn RunDetails {
            $(if cluster.downcast::<netsplit_protocols::$module::node::$Family>().is_some() {
                let downcast = deferred!(DOWNCASTS.$module, downcast::<netsplit_protocols::$module::node::$Family>);
                return downcast(cluster).expect("it runs this protocol");
            })+
            let mut parts = Family::installed().into_iter().map(|family| family.part::<ViewPart>());
            parts.find_map(|part| (part.downcast)(cluster)).expect("worlds are started from the same families")
        }

        /// Links the code of this crate and the engine that the release page loads later, one family at a time.
        pub mod link_deferred {
            $(#[doc = concat!("Links the simulation, the picture and the details of the family `", $name, "`.")]
            pub fn $module() {
                super::DOWNCASTS.$module.link(super::downcast::<netsplit_protocols::$module::node::$Family>);
                netsplit_session::session::link_deferred::$module();
            })+
        }
    };
}

families!(define_details_of);

/// How a cluster of any protocol is shown.
pub(crate) fn view_of(cluster: &dyn AnyWorld) -> &dyn RunView {
    match cluster.downcast::<Raft>() {
        // The page's first screen needs Raft's picture, but not its details.
        Some(world) => world,
        None => details_of(cluster),
    }
}

/// A run as a space-time diagram, if its protocol is drawn that way.
#[must_use]
pub fn space_time(cluster: &dyn AnyWorld, selection: Selection) -> Option<SpaceTime> {
    cluster.drawn()?;
    Family::installed().into_iter().find_map(|family| (family.part::<ViewPart>().space_time)(cluster, selection))
}

/// The narration that a family from the registry gives for its run, if it has any.
#[must_use]
pub fn headline(cluster: &dyn AnyWorld) -> Option<Headline> {
    view_of(cluster).headline()
}

impl EventLog {
    /// Brings the log up to the cluster's current moment. `revision` changes whenever anything but the passing of time
    /// has changed the run; the log is then rebuilt.
    pub fn update(&mut self, cluster: &dyn AnyWorld, trace_index: &TraceIndex, filter: LogFilter, revision: u32) {
        self.reset_if_outdated(cluster.record_count(), filter, revision);
        log_of(cluster).log_new_records(self, trace_index);
    }
}

/// Describes one record of a cluster's trace in one line. `None` if the trace does not reach that far.
#[must_use]
pub fn describe_record(cluster: &dyn AnyWorld, record: RecordId) -> Option<String> {
    log_of(cluster).describe_record(record)
}

impl TraceIndex {
    /// The index of a whole run that isn't drawn. It forgets finished messages and routine events, because they would take
    /// more memory than the run itself.
    pub(crate) fn for_report(cluster: &dyn AnyWorld) -> Self {
        let mut index = Self::without_detail();
        index.catch_up(cluster);
        index
    }

    /// Indexes the records added to the trace since the last call. The cluster must belong to the same run, or to a
    /// branch whose fork point this index was truncated to.
    pub fn catch_up(&mut self, cluster: &dyn AnyWorld) {
        view_of(cluster).index_new_records(self);
    }
}

/// What is true of a node, as the observer sees it. `None` if it is down.
pub fn node_facts(cluster: &dyn AnyWorld, node: NodeId) -> Option<NodeFacts> {
    view_of(cluster).node(node, true).map(|(facts, _)| facts)
}
