//! How the page and the log show Raft: nodes on the stage, descriptions, the inspector, and text boxes.

mod board;
mod indexing;
mod inspector;
mod log;
pub mod lost_text;
pub(super) mod stage;
mod text;
mod under_replicated;
pub mod words;

use netsplit_protocols::raft::node::{
    Break, Bug, Command, Configuration, ELECTION_TIMER, HEARTBEAT_TIMER, Index, PRE_VOTES_WAIT, Raft, RaftConfig,
    RaftMessage, RaftNote, RaftRole, VOTES_WAIT,
};
use netsplit_sim::base::{NodeId, NodeSet, OpId, TimerId, WaitId};
use netsplit_sim::protocol::storage::Storage;
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::World;

use crate::facts::inspector::InspectorPage;
use crate::facts::inspector::context::InspectContext;
use crate::facts::inspector::machine::storage_page;
use crate::facts::log_board::LogBoard;
use crate::facts::{
    FamilyView, LockGrant, NodeFacts, RivalryKind, RunningNode, SeenBy, SharedText, TextBox, WriteQuorum,
};
use crate::trace::decoder::Replication;
use crate::trace::fact::{Fact, MessageSummary, WaitFor};
use crate::trace::index::TracedEntry;
use crate::trace::prefix::RunPrefix;

impl FamilyView for Raft {
    fn timer_name(timer: TimerId) -> &'static str {
        words::timer_name(timer)
    }

    fn is_routine_timer(timer: TimerId) -> bool {
        timer == HEARTBEAT_TIMER
    }

    fn describe_wait(wait: WaitId) -> String {
        words::describe_wait(wait)
    }

    fn describe_note_in_context(note: &RaftNote, later: impl Iterator<Item = RaftNote>) -> Option<String> {
        words::describe_needless_truncation(note, later)
    }

    fn summary(message: &RaftMessage) -> MessageSummary {
        indexing::summary(message)
    }

    fn fact(note: &RaftNote) -> Fact {
        indexing::fact(note)
    }

    fn is_election_timer(timer: TimerId) -> bool {
        timer == ELECTION_TIMER
    }

    fn replication(config: &RaftConfig) -> Replication {
        Replication {
            needs_majority: true,
            infers_entries: true,
            drops_matching_entries: config.options().has_bug(Bug::TruncateOnEveryAppend),
            applies_unchecked_entries: config.options().has_bug(Bug::CommitUncheckedEntries),
            ..Replication::default()
        }
    }

    fn wait(wait: WaitId) -> Option<WaitFor> {
        Some(match wait.kind {
            VOTES_WAIT => WaitFor::Votes(wait.number),
            PRE_VOTES_WAIT => WaitFor::PreVotes(wait.number),
            _ => WaitFor::Acks(wait.number),
        })
    }

    fn node(node: &RunningNode<'_, Self>) -> NodeFacts {
        stage::node_facts(node)
    }

    const LABELS_UNSEEN_NODES: bool = true;

    fn known_to(world: &World<Self>, viewer: NodeId, other: NodeId) -> Option<String> {
        stage::viewer_knowledge(world, viewer, other)
    }

    fn inspect_node(scene: &InspectContext<'_, Self>, node: NodeId) -> Option<InspectorPage> {
        let storage = scene.world.node(node)?.process().and_then(Raft::storage);
        storage.map(|storage| storage_page(node, storage)).or_else(|| inspector::inspect_node(scene, node))
    }

    fn write_quorum(world: &World<Self>, _: NodeId) -> Option<WriteQuorum> {
        stage::write_quorum(world)
    }

    fn membership(world: &World<Self>) -> Option<Configuration> {
        stage::membership(world)
    }

    fn membership_known_to(world: &World<Self>, nodes: NodeSet) -> Option<Configuration> {
        stage::membership_known_to(world, nodes)
    }

    fn under_replicated_entries(world: &World<Self>, voters: NodeSet) -> u64 {
        under_replicated::count_entries(world, voters)
    }

    fn log_tail(&self, count: usize) -> (Vec<TracedEntry>, u64) {
        (log::last_entries(self, count), self.commit_index().0)
    }

    fn uncommitted_value(&self, key: &Key) -> Option<(Value, OpId)> {
        log::uncommitted_value(self, key)
    }

    fn superseded_leader(world: &World<Self>, node: NodeId) -> RivalryKind {
        let config = world.protocol();
        let skips_quorum =
            config.breaks(Break::AcknowledgeBeforeReplicating) || config.breaks(Break::CountSentAsMatched);
        if skips_quorum || stage::keeps_quorum(world, node) { RivalryKind::TwoPrimaries } else { RivalryKind::Zombie }
    }

    /// It takes a wipe or a broken rule for a node to commit an entry that a leader of its own or a later term lacks.
    fn diverged_writes(world: &World<Self>) -> Vec<OpId> {
        let nodes = || world.nodes().filter_map(|(_, slot)| slot.process());
        let leaders = nodes().filter(|it| matches!(it.role(), RaftRole::Leader(_)));
        let Some(newest) = leaders.max_by_key(|it| it.term()) else { return Vec::new() };
        let mut writes = Vec::new();
        for node in nodes().filter(|it| it.term() <= newest.term()) {
            let committed = (newest.log().base().index.0 + 1..=node.commit_index().0).rev().map(Index);
            for index in committed.take_while(|index| node.log().get(*index) != newest.log().get(*index)) {
                if let Some(Command::Operation(it)) = node.log().get(index).map(|entry| &entry.command) {
                    writes.extend((!it.operation.update.is_read()).then_some(it.request.op));
                }
            }
        }
        writes
    }

    fn linearizability_caveats(world: &World<Self>, _: &RunPrefix<'_>, _: &Key) -> Vec<&'static str> {
        let answers_at_once = world.protocol().follower_reads.may_be_stale();
        answers_at_once.then_some("followers serve reads from their local state").into_iter().collect()
    }

    fn lock_holder(world: &World<Self>, lock: &Key) -> Option<LockGrant> {
        stage::lock_holder(world, lock)
    }

    fn storage(&self) -> Option<&Storage> {
        self.storage()
    }

    fn log_board(world: &World<Self>, seen_by: SeenBy) -> Option<LogBoard> {
        Some(board::log_board(world, seen_by))
    }

    fn shared_text(world: &World<Self>) -> Option<SharedText> {
        text::shared_text(world)
    }

    fn text_box(world: &World<Self>, _: &Key, node: NodeId, seen_by: SeenBy) -> Option<TextBox> {
        text::text_box(world, node, seen_by)
    }
}
