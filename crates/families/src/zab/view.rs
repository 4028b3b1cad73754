//! How the page shows Zab.

use netsplit_sim::base::{NodeId, NodeSet, OpId, SimDuration, TimerId, WaitId};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::World;
use netsplit_view::facts::majority_log::{self, ACKS_WAIT};
use netsplit_view::facts::phase_board::PhaseBoard;
use netsplit_view::facts::{
    FamilyView, MessageTag, NodeFacts, Past, Predictability, RivalryKind, RunningNode, SeenBy, WriteQuorum,
};
use netsplit_view::trace::decoder::Replication;
use netsplit_view::trace::fact::{Fact, LogChange, MessageSummary, StoredEntry, WaitFor, WhySteppedDown};
use netsplit_view::trace::index::{LeadershipRole, TracedEntry};
use netsplit_view::trace::prefix::RunPrefix;

use super::board;
use super::history::{Index, Transaction};
use super::leader::Phase;
use super::message::{Message, Note, Packet};
use super::node::{FINALIZE_TIMER, READ_ONLY_TIMER, SILENCE_TIMER, State, TICK_TIMER, Zab};
use super::sync::SyncMode;

fn traced(index: Index, transaction: &Transaction) -> TracedEntry {
    TracedEntry::new(index, transaction.zxid.epoch.into(), Some(&transaction.proposal))
}

impl FamilyView for Zab {
    const TIMERS: &'static [(TimerId, &'static str)] = &[
        (TICK_TIMER, "ping or retry timer"),
        (FINALIZE_TIMER, "timer for a better vote"),
        (SILENCE_TIMER, "timeout"),
        (READ_ONLY_TIMER, "read-only timer"),
    ];

    fn is_routine_timer(timer: TimerId) -> bool {
        timer == TICK_TIMER
    }

    /// Every write has a commit, so a label on each would never leave the stage.
    fn tag(message: &Message) -> Option<MessageTag> {
        let text = match message {
            Message::Notification(it) if it.is_looking => &format!("vote {}", it.vote.leader),
            Message::Notification(it) => &format!("leader {}", it.vote.leader),
            Message::FollowerInfo { .. } => "join",
            Message::Packet { packet: Packet::LeaderInfo(epoch), .. } => &format!("epoch {epoch}"),
            Message::Packet { packet: Packet::AckEpoch { .. }, .. } => "ack epoch",
            Message::Packet { packet: Packet::Transfer(it), .. } => it.mode.name(),
            Message::Packet { packet: Packet::UpToDate(_), .. } => "up to date",
            Message::Packet { packet: Packet::NewLeader(_), .. } => "new leader",
            Message::Packet { packet: Packet::Commit(_), .. } => "commit",
            Message::Packet { packet: Packet::Sync(_), .. } => "sync",
            Message::Packet { packet: Packet::Synced(_), .. } => "synced",
            _ => return None,
        };
        Some(MessageTag { text: text.to_owned(), client: None })
    }

    fn replication(config: &Self::Config) -> Replication {
        majority_log::replication::<Self>(config)
    }

    fn wait(wait: WaitId) -> Option<WaitFor> {
        (wait.kind == ACKS_WAIT).then_some(WaitFor::Acks(wait.number))
    }

    fn node(node: &RunningNode<'_, Self>) -> NodeFacts {
        let countdown = node
            .countdown(FINALIZE_TIMER, "Waits for a better vote", SimDuration(0))
            .or_else(|| node.countdown(SILENCE_TIMER, "Leader timeout", node.world.protocol().ping_interval()));
        NodeFacts { countdown, ..majority_log::node(node, &node.process.role_label(), node.process.supporters()) }
    }

    fn log_tail(&self, count: usize) -> (Vec<TracedEntry>, u64) {
        majority_log::log_tail(self, count, |index| self.log_entry(index))
    }

    fn phase_board(world: &World<Self>, seen_by: SeenBy) -> Option<PhaseBoard> {
        Some(board::phase_board(world, seen_by))
    }

    fn uncommitted_value(&self, key: &Key) -> Option<(Value, OpId)> {
        majority_log::uncommitted_value(self, key, |index| self.log_entry(index))
    }

    fn write_quorum(world: &World<Self>, _: NodeId) -> Option<WriteQuorum> {
        majority_log::write_quorum(world)
    }

    fn superseded_leader(world: &World<Self>, node: NodeId) -> RivalryKind {
        majority_log::superseded_leader(world, node)
    }

    fn predictability(_: &World<Self>, past: Past) -> Predictability {
        majority_log::predictability(past)
    }

    fn linearizability_caveats(world: &World<Self>, _: &RunPrefix<'_>, _: &Key) -> Vec<&'static str> {
        majority_log::linearizability_caveats::<Self>(world.protocol())
    }

    fn details(&self) -> Vec<(&'static str, String)> {
        let role = match &self.state {
            State::Looking(_) => ("votes for", format!("{} in round {}", self.vote.leader, self.round)),
            State::Following(_) => ("leader", self.vote.leader.to_string()),
            State::Leading(it) if it.phase == Phase::Broadcast => ("phase", "broadcast".to_owned()),
            State::Leading(it) if it.phase == Phase::Synchronization => ("phase", "synchronization".to_owned()),
            State::Leading(_) => ("phase", "discovery".to_owned()),
        };
        vec![
            role,
            ("accepted epoch", self.accepted_epoch.to_string()),
            ("current epoch", self.current_epoch.to_string()),
            ("last zxid", self.history.last_zxid().to_string()),
            ("committed", self.history.zxid_at(self.committed).to_string()),
        ]
    }

    fn summary(message: &Message) -> MessageSummary {
        match message {
            Message::Packet { packet: Packet::Proposal(index, it), .. } => {
                MessageSummary::of_entries(vec![traced(*index, it)])
            }
            Message::Packet { packet: Packet::Ack(epoch, last) | Packet::AckNewLeader(epoch, last), .. } => {
                MessageSummary::of_ack((*epoch).into(), 1, *last)
            }
            Message::Packet { packet: Packet::Request(proposal), .. } => MessageSummary::of_forward(proposal.request),
            Message::Ping { .. } => MessageSummary::HEARTBEAT,
            Message::PingReply { .. } => MessageSummary::HEARTBEAT_ACK,
            _ => MessageSummary::OTHER,
        }
    }

    fn fact(note: &Note) -> Fact {
        match *note {
            Note::Looks { epoch, .. } => Fact::Campaigns { term: epoch.into(), role: LeadershipRole::Candidate },
            Note::Follows { leader, epoch } => {
                Fact::StepsDown { term: epoch.into(), why: WhySteppedDown::HeardLeader(leader) }
            }
            Note::EntersEpoch(epoch) => Fact::InTerm(epoch.into()),
            Note::Established { epoch, quorum } => Fact::Elected { term: epoch.into(), votes: quorum },
            Note::LosesQuorum { epoch, after } => {
                Fact::StepsDown { term: epoch.into(), why: WhySteppedDown::LostQuorum(after) }
            }
            Note::Logs { keeps, snapshot, is_truncated, ref appends } => {
                let entries = (keeps + 1..).zip(appends).map(|(index, (zxid, request))| StoredEntry {
                    index,
                    term: zxid.epoch.into(),
                    request: Some(*request),
                });
                Fact::Stated(LogChange {
                    snapshot: snapshot.map(|_| keeps),
                    truncates_from: is_truncated.then_some(keeps + 1),
                    entries: entries.collect(),
                })
            }
            Note::Synchronizes(to, SyncMode::Snap) => Fact::SnapshotSent { to },
            Note::Commits(index, _) => Fact::Committed { index },
            _ => Fact::Other,
        }
    }
}

impl Zab {
    fn role_label(&self) -> String {
        let label = match &self.state {
            State::Looking(_) if self.clients.read_only.is_some() => "read-only",
            State::Looking(_) => "looking",
            State::Following(it) if it.is_serving => "follower",
            State::Following(_) => "joining",
            State::Leading(it) if it.phase == Phase::Broadcast => "leader",
            State::Leading(_) => "elected",
        };
        label.to_owned()
    }

    fn log_entry(&self, index: u64) -> Option<TracedEntry> {
        self.history.get(index).map(|it| traced(index, it))
    }

    fn supporters(&self) -> Option<NodeSet> {
        (matches!(self.state, State::Looking(_)) && self.vote.leader == self.id)
            .then(|| self.backers(self.id, self.round))
    }
}
