//! A node's state, and how its inputs reach its role.

use std::collections::VecDeque;

use netsplit_protocols::raft::node::quorum::majority;
use netsplit_protocols::raft::node::store::StateMachine;
use netsplit_sim::base::{LocalTime, Monotonic, NodeId, NodeSet, PersistToken, TimerId};
use netsplit_sim::protocol::{Effects, Input, Key, Observation, Protocol, Role, TimerKind, Value};

use super::clients::Clients;
use super::connection::Port;
use super::election::{Election, Vote};
use super::follower::Following;
use super::history::{Change, Durable, Edit, Epoch, History, Index, Zxid};
use super::leader::{Leading, Phase};
use super::message::{Message, Note, Packet};
use super::settings::ZabConfig;

/// Pings at a leader. Elsewhere, it repeats a vote or an attempt to connect.
pub(super) const TICK_TIMER: TimerId = TimerId(0);
pub(super) const FINALIZE_TIMER: TimerId = TimerId(1);
/// Ends a follower's wait for its leader, or a prospective leader's wait for a quorum.
pub(super) const SILENCE_TIMER: TimerId = TimerId(2);
pub(super) const READ_ONLY_TIMER: TimerId = TimerId(3);

pub(super) type Out = Effects<Zab>;

#[derive(Clone, Debug)]
pub(super) struct Zab {
    pub(super) id: NodeId,
    pub(super) members: NodeSet,
    pub(super) config: ZabConfig,
    pub(super) now: Monotonic,
    pub(super) accepted_epoch: Epoch,
    pub(super) current_epoch: Epoch,
    pub(super) history: History,
    /// The transactions up to here are committed, and applied to `store`.
    pub(super) committed: Index,
    pub(super) store: StateMachine,
    /// The round of the election. It isn't an epoch, and a restart resets it.
    pub(super) round: u64,
    pub(super) vote: Vote,
    pub(super) state: State,
    pub(super) clients: Clients,
    /// The next port, which follows the wall clock so that a restart doesn't repeat one.
    next_port: Port,
    last_write: PersistToken,
    durable_write: PersistToken,
    /// What it does in its current role once a write is durable.
    after_writes: VecDeque<(PersistToken, AfterWrite)>,
}

#[derive(Clone, Debug)]
pub(super) enum State {
    Looking(Election),
    Following(Following),
    Leading(Leading),
}

#[derive(Clone, Debug)]
pub(super) enum AfterWrite {
    TellLeader(Packet),
    /// A prospective leader proposes the epoch that it has stored.
    ProposeEpoch,
    /// A leader counts itself as having its history up to here.
    CountItself(Index),
}

impl Zab {
    pub(super) fn others(&self) -> NodeSet {
        self.members.without(self.id)
    }

    pub(super) fn quorum(&self) -> usize {
        majority(self.members.len())
    }

    pub(super) fn open_port(&mut self) -> Port {
        self.next_port += 1;
        self.next_port
    }

    /// Closes its connections, drops its clients, and forgets what the old role was waiting for.
    pub(super) fn change_state(&mut self, next: State, out: &mut Out) {
        match std::mem::replace(&mut self.state, next) {
            State::Looking(_) => {}
            State::Following(it) => it.close(out),
            State::Leading(it) => it.close(self.committed + 1..=self.history.last_index(), out),
        }
        self.clients.disconnect(out);
        self.after_writes.clear();
        [TICK_TIMER, FINALIZE_TIMER, SILENCE_TIMER, READ_ONLY_TIMER].into_iter().for_each(|it| out.cancel_timer(it));
    }

    fn persist(&mut self, change: Change, out: &mut Out) {
        self.last_write.0 += 1;
        out.persist(self.last_write, change);
    }

    pub(super) fn accept_epoch(&mut self, epoch: Epoch, out: &mut Out) {
        self.accepted_epoch = epoch;
        out.note(Note::AcceptsEpoch(epoch));
        self.persist(Change::AcceptedEpoch(epoch), out);
    }

    pub(super) fn enter_epoch(&mut self, epoch: Epoch, out: &mut Out) {
        self.current_epoch = epoch;
        out.note(Note::EntersEpoch(epoch));
        self.persist(Change::CurrentEpoch(epoch), out);
    }

    pub(super) fn edit_history(&mut self, edit: Edit, out: &mut Out) {
        let appends = edit.appends.iter().map(|it| (it.zxid, it.proposal.request)).collect();
        let snapshot = edit.snapshot.as_ref().map(|it| it.zxid);
        let is_truncated = snapshot.is_none() && edit.keeps < self.history.last_index();
        out.note(Note::Logs { keeps: edit.keeps, snapshot, is_truncated, appends });
        self.history.edit(edit.clone());
        // Only a broken rule or a lost disk makes it drop what it has applied.
        if snapshot.is_some() || edit.keeps < self.committed {
            (self.committed, self.store) = (self.history.snapshot.index, self.history.snapshot.state.clone());
        }
        self.persist(Change::History(edit), out);
    }

    /// Does something once everything that it has written so far is durable.
    pub(super) fn after_writes(&mut self, step: AfterWrite) {
        self.after_writes.push_back((self.last_write, step));
    }

    /// Applies the transactions up to an index.
    pub(super) fn commit(&mut self, last: Index, out: &mut Out) {
        if last > self.committed {
            out.note(Note::Commits(last, self.history.zxid_at(last)));
        }
        while self.committed < last
            && let Some(proposal) = self.history.get(self.committed + 1).map(|it| it.proposal.clone())
        {
            self.committed += 1;
            let reply = self.store.apply(&proposal.operation);
            self.complete(proposal.request, Some(reply), out);
        }
    }

    fn on_start(&mut self, Durable { accepted_epoch, current_epoch, history }: Durable, out: &mut Out) {
        (self.accepted_epoch, self.current_epoch) = (accepted_epoch, current_epoch);
        (self.committed, self.store) = (history.snapshot.index, history.snapshot.state.clone());
        self.history = history;
        self.look(out);
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Out) {
        match (message, &self.state) {
            (Message::Notification(heard), _) => self.on_notification(from, heard, out),
            (message, State::Leading(_)) => self.on_follower_message(from, message, out),
            (message, State::Following(_)) if from == self.vote.leader => self.on_leader_message(message, out),
            // It may be about to win the same election, and the follower tries again.
            (Message::FollowerInfo { .. }, State::Looking(_)) if self.vote.leader == self.id => {}
            (message, _) => refuse(from, &message, out),
        }
    }

    fn on_timer(&mut self, timer: TimerId, out: &mut Out) {
        match (timer, &self.state) {
            (FINALIZE_TIMER, _) => self.finalize(out),
            (SILENCE_TIMER, _) => self.look(out),
            (READ_ONLY_TIMER, _) => self.turn_read_only(out),
            (_, State::Looking(_)) => self.repeat_vote(out),
            (_, State::Following(_)) => self.connect(out),
            (_, State::Leading(_)) => self.on_half_tick(out),
        }
    }
}

/// Answers a message of a connection that this node doesn't have, as TCP does with a reset.
pub(super) fn refuse(from: NodeId, message: &Message, out: &mut Out) {
    let port = match message {
        Message::FollowerInfo { port, .. } => *port,
        Message::Packet { connection, .. }
        | Message::Ping { connection, .. }
        | Message::PingReply { connection, .. } => connection.follower,
        Message::Notification(_) | Message::Close { .. } => return,
    };
    out.send(from, Message::Close { port });
}

impl Protocol for Zab {
    type Config = ZabConfig;
    type Durable = Durable;
    type Change = Change;
    type Message = Message;
    type Note = Note;

    fn new(id: NodeId, members: NodeSet, config: &ZabConfig) -> Self {
        Self {
            id,
            members,
            config: config.clone(),
            now: Monotonic(0),
            accepted_epoch: 0,
            current_epoch: 0,
            history: History::default(),
            committed: 0,
            store: StateMachine::default(),
            round: 0,
            vote: Vote { leader: id, epoch: 0, zxid: Zxid::default() },
            state: State::Looking(Election::default()),
            clients: Clients::default(),
            next_port: Port::MIN,
            last_write: PersistToken(0),
            durable_write: PersistToken(0),
            after_writes: VecDeque::new(),
        }
    }

    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Out) {
        (self.now, self.next_port) = (now.monotonic, self.next_port.max(now.wall.0));
        match input {
            // The members are fixed, so a node that was started later takes no part.
            Input::Start(_) if !self.members.contains(self.id) => {}
            Input::Start(durable) => self.on_start(durable, out),
            Input::Message { from, body } => self.on_message(from, body, out),
            Input::Request(request) => self.on_request(*request, out),
            Input::Timer(timer) => self.on_timer(timer, out),
            Input::Persisted(token) => self.durable_write = token,
            Input::Order(_) | Input::Typed(_) => {}
        }
        while let Some((_, step)) = self.after_writes.pop_front_if(|(token, _)| *token <= self.durable_write) {
            match step {
                AfterWrite::TellLeader(packet) => self.tell_leader(packet, out),
                AfterWrite::ProposeEpoch => self.propose_epoch(out),
                AfterWrite::CountItself(index) => self.count_itself(index, out),
            }
        }
        self.retry_held(out);
    }

    fn preload(durable: &mut Durable, _: NodeSet, data: &[(Key, Value)]) {
        durable.history.snapshot.state = data.iter().cloned().collect();
    }

    fn write(durable: &mut Durable, change: Change) {
        durable.write(change);
    }

    fn observe(&self) -> Observation {
        let (role, leader) = match &self.state {
            State::Leading(it) if it.phase == Phase::Broadcast => (Role::Leader, Some(self.id)),
            State::Leading(_) | State::Looking(_) => (Role::Candidate, None),
            State::Following(it) => (Role::Follower, it.is_serving.then_some(self.vote.leader)),
        };
        let (epoch, last_index) = (self.current_epoch.into(), self.history.last_index());
        Observation { role, epoch, leader, last_index, commit_index: self.committed, applied_index: self.committed }
    }

    fn values(&self, key: &Key) -> Vec<Value> {
        self.readable_state().get(key).cloned().into_iter().collect()
    }

    fn holds(&self, key: &Key, value: &Value) -> bool {
        let mut operations = self.history.after(0).map(|it| &it.proposal.operation);
        operations.any(|it| it.key == *key && it.update.written() == Some(value))
            || self.history.snapshot.state.get(key) == Some(value)
    }

    /// A client remembers the latest zxid that it has seen, whatever the key.
    fn keeps_pasts(_: &ZabConfig) -> bool {
        true
    }

    fn timer_of_kind(&self, kind: TimerKind) -> Option<TimerId> {
        match (kind, &self.state) {
            (TimerKind::Election, _) => Some(SILENCE_TIMER),
            (TimerKind::Retry, State::Looking(_) | State::Following(_)) => Some(TICK_TIMER),
            _ => None,
        }
    }

    fn is_heartbeat(message: &Message) -> bool {
        matches!(message, Message::Ping { .. } | Message::PingReply { .. })
    }
}
