//! Everything about a picture that depends on the protocol, behind one interface. Code that shows any run calls [`view_of`].

use netsplit_protocols::families;
use netsplit_protocols::raft::node::Configuration;
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{NodeId, NodeSet, OpId, RecordId};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::World;

use crate::family::protocol_view::ProtocolView;
use crate::panels::event_log::EventLog;
use crate::panels::inspector::{InspectTarget, InspectorPage, build_page};
use crate::panels::partition_preview::AvailabilityRule;
use crate::panels::readings::RunPrefix;
use crate::playback::Playback;
use crate::stage::apps::{SharedText, TextBox};
use crate::stage::clock_board::ClockBoard;
use crate::stage::locks::LockFrame;
use crate::stage::log_board::LogBoard;
use crate::stage::mechanisms::RivalryKind;
use crate::stage::partition::find_sides;
use crate::stage::{SeenBy, StageFrame};
use crate::text::describe::Describer;
use crate::text::terms::Terms;
use crate::trace::index::{TraceIndex, TracedEntry};
use crate::trace::sides::Side;

/// A simulated cluster as its protocol's [`ProtocolView`] shows it, without the type of that protocol.
pub(crate) trait RunView {
    /// The cluster diagram, without what only the history can show.
    fn stage_frame(&self, seen_by: SeenBy) -> StageFrame;

    /// The sides of the partition, or none.
    fn sides(&self) -> Vec<Side>;

    /// The state of the distributed lock, if the run uses one.
    fn lock_frame(&self, playback: &Playback, seen_by: SeenBy) -> Option<LockFrame>;

    /// The inspector's page for anything on the stage.
    fn inspect(&self, index: &TraceIndex, target: InspectTarget, is_observer: bool) -> Option<InspectorPage>;

    /// A trace record in one line of English.
    fn describe_record(&self, record: RecordId) -> Option<String>;

    /// Adds the records that the index hasn't seen yet.
    fn index_new_records(&self, index: &mut TraceIndex);

    /// Adds lines for the records that the event log hasn't seen yet.
    fn log_new_records(&self, log: &mut EventLog, index: &TraceIndex);

    /// See [`ProtocolView::terms`].
    fn terms(&self) -> Terms;

    /// See [`ProtocolView::partition_rules`].
    fn partition_rules(&self) -> AvailabilityRule;

    /// See [`ProtocolView::membership`].
    fn membership(&self) -> Option<Configuration>;

    /// See [`ProtocolView::promotion_candidate`].
    fn promotion_candidate(&self) -> Option<NodeId>;

    /// See [`ProtocolView::under_replicated_entries`].
    fn under_replicated_entries(&self, voters: NodeSet) -> u64;

    /// See [`ProtocolView::superseded_leader`].
    fn superseded_leader(&self, node: NodeId) -> RivalryKind;

    /// See [`ProtocolView::is_fenced`].
    fn is_fenced(&self, node: NodeId) -> bool;

    /// See [`ProtocolView::diverged_writes`].
    fn diverged_writes(&self) -> Vec<OpId>;

    /// See [`ProtocolView::linearizability_caveats`].
    fn linearizability_caveats(&self, run: &RunPrefix<'_>, key: &Key) -> Vec<&'static str>;

    /// See [`ProtocolView::clock_board`].
    fn clock_board(&self, seen_by: SeenBy) -> Option<ClockBoard>;

    /// See [`ProtocolView::log_board`].
    fn log_board(&self, seen_by: SeenBy) -> Option<LogBoard>;

    /// See [`ProtocolView::shared_text`].
    fn shared_text(&self) -> Option<SharedText>;

    /// See [`ProtocolView::text_box`].
    fn text_box(&self, key: &Key, node: NodeId, seen_by: SeenBy) -> Option<TextBox>;

    /// See [`ProtocolView::log_tail`]. `None` if the node is down.
    fn log_tail(&self, node: NodeId, count: usize) -> Option<(Vec<TracedEntry>, u64)>;

    /// See [`ProtocolView::uncommitted_value`].
    fn uncommitted_value(&self, node: NodeId, key: &Key) -> Option<(Value, OpId)>;
}

impl<P: ProtocolView> RunView for World<P> {
    fn stage_frame(&self, seen_by: SeenBy) -> StageFrame {
        StageFrame::from_world(self, seen_by)
    }

    fn sides(&self) -> Vec<Side> {
        find_sides(self)
    }

    fn lock_frame(&self, playback: &Playback, seen_by: SeenBy) -> Option<LockFrame> {
        LockFrame::from_world(self, playback, seen_by)
    }

    fn inspect(&self, index: &TraceIndex, target: InspectTarget, is_observer: bool) -> Option<InspectorPage> {
        build_page(self, index, target, is_observer)
    }

    fn describe_record(&self, record: RecordId) -> Option<String> {
        Some(Describer::new(self.config(), self.trace()).line(&self.trace().get(record)?))
    }

    fn index_new_records(&self, index: &mut TraceIndex) {
        index.index_new_records(self);
    }

    fn log_new_records(&self, log: &mut EventLog, index: &TraceIndex) {
        log.read_new_records(self, index, P::terms(self));
    }

    fn terms(&self) -> Terms {
        P::terms(self)
    }

    fn partition_rules(&self) -> AvailabilityRule {
        P::partition_rules(self)
    }

    fn membership(&self) -> Option<Configuration> {
        P::membership(self)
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

    fn linearizability_caveats(&self, run: &RunPrefix<'_>, key: &Key) -> Vec<&'static str> {
        P::linearizability_caveats(self, run, key)
    }

    fn clock_board(&self, seen_by: SeenBy) -> Option<ClockBoard> {
        P::clock_board(self, seen_by)
    }

    fn log_board(&self, seen_by: SeenBy) -> Option<LogBoard> {
        P::log_board(self, seen_by)
    }

    fn shared_text(&self) -> Option<SharedText> {
        P::shared_text(self)
    }

    fn text_box(&self, key: &Key, node: NodeId, seen_by: SeenBy) -> Option<TextBox> {
        P::text_box(self, key, node, seen_by)
    }

    fn log_tail(&self, node: NodeId, count: usize) -> Option<(Vec<TracedEntry>, u64)> {
        Some(self.node(node)?.process()?.log_tail(count))
    }

    fn uncommitted_value(&self, node: NodeId, key: &Key) -> Option<(Value, OpId)> {
        self.node(node)?.process()?.uncommitted_value(key)
    }
}

macro_rules! define_view_of {
    ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        /// How a cluster of any protocol is shown.
        pub(crate) fn view_of(cluster: &dyn AnyWorld) -> &dyn RunView {
            $(if let Some(world) = cluster.downcast::<netsplit_protocols::$module::node::$Family>() {
                return world;
            })+
            unreachable!("worlds are started from the same list of families")
        }
    };
}

families!(define_view_of);
