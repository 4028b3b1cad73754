//! A node's state, and how its inputs reach its roles.

use netsplit_protocols::raft::node::quorum::majority;
use netsplit_protocols::raft::node::store::StateMachine;
use netsplit_sim::base::{LocalTime, Monotonic, NodeId, NodeSet, PersistToken, TimerId};
use netsplit_sim::protocol::{
    Effects, Input, Key, Observation, Protocol, Refusal, Reply, Request, Role, TimerKind, Value,
};

use super::acceptor::Grant;
use super::election::Candidacy;
use super::leader::Leadership;
use super::log::{Ballot, Change, Durable, Entry, Log, Slot};
use super::message::{Message, Note, Source};
use super::rebuild::Rebuild;
use super::settings::{Break, MultiPaxosConfig};

pub(super) const ELECTION_TIMER: TimerId = TimerId(0);
pub(super) const HEARTBEAT_TIMER: TimerId = TimerId(1);

pub(super) type Out = Effects<MultiPaxos>;

#[derive(Clone, Debug)]
pub(super) struct MultiPaxos {
    pub(super) id: NodeId,
    pub(super) members: NodeSet,
    pub(super) config: MultiPaxosConfig,
    pub(super) now: Monotonic,
    /// One promise covers every slot. For a leader or candidate, it is its own ballot.
    pub(super) promised: Ballot,
    pub(super) log: Log,
    /// The slots up to here are chosen, and applied to `store`.
    pub(super) applied: Slot,
    /// The data before the first slot.
    pub(super) data: StateMachine,
    pub(super) store: StateMachine,
    pub(super) state: State,
    pub(super) grant: Option<Grant>,
    pub(super) last_write: PersistToken,
}

#[derive(Clone, Debug)]
pub(super) enum State {
    /// `chosen` is the last slot that this leader has said is chosen.
    Follower {
        leader: Option<NodeId>,
        chosen: Slot,
    },
    Candidate(Candidacy),
    Leader(Leadership),
    Rebuilding(Rebuild),
}

impl State {
    pub(super) const WITHOUT_LEADER: Self = Self::Follower { leader: None, chosen: 0 };
}

impl MultiPaxos {
    pub(super) fn others(&self) -> NodeSet {
        self.members.without(self.id)
    }

    pub(super) fn quorum(&self) -> usize {
        majority(self.members.len())
    }

    /// Sends a message once everything that the node has written so far is durable.
    pub(super) fn send_durably(&self, to: NodeId, message: Message, out: &mut Out) {
        out.send_after(Some(self.last_write), to, message);
    }

    /// Puts entries into the log, and writes them to disk.
    pub(super) fn store(&mut self, source: Source, entries: Vec<(Slot, Entry)>, out: &mut Out) {
        let named = entries.iter().map(|(slot, entry)| (*slot, entry.ballot, entry.request())).collect();
        out.note(Note::Stores(source, named));
        entries.iter().for_each(|(slot, entry)| self.log.put(*slot, entry.clone()));
        self.persist(entries, (source == Source::Rebuild).then(|| self.data.clone()), out);
    }

    /// Writes the promise to disk, along with any entries and initial data.
    pub(super) fn persist(&mut self, entries: Vec<(Slot, Entry)>, data: Option<StateMachine>, out: &mut Out) {
        self.last_write.0 += 1;
        out.persist(self.last_write, Change { promised: self.promised, entries, chosen: self.applied, data });
    }

    pub(super) fn restart_election_timer(&self, out: &mut Out) {
        out.set_timer(ELECTION_TIMER, self.config.election_timeout);
    }

    fn on_start(&mut self, durable: Durable, out: &mut Out) {
        (self.promised, self.log) = (durable.promised, durable.log);
        (self.store, self.data) = (durable.data.clone(), durable.data);
        match durable.lost_disks.filter(|_| !self.config.breaks(Break::VoteAfterWipe)) {
            Some(lost_disks) => self.begin_rebuild(lost_disks, out),
            None => self.resume(out),
        }
    }

    /// Takes up its duties with what it has on disk.
    pub(super) fn resume(&mut self, out: &mut Out) {
        self.state = State::WITHOUT_LEADER;
        // It doesn't remember whether it has granted a lease, or to whom.
        if self.promised > 0 {
            self.grant_lease(None);
        }
        self.apply_chosen(out);
        self.restart_election_timer(out);
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Out) {
        match message {
            Message::Rebuild { attempt } => self.on_rebuild_request(from, attempt, out),
            Message::State { attempt, promised, entries, data } => {
                self.on_state(from, attempt, (promised, entries, *data), out);
            }
            _ if matches!(self.state, State::Rebuilding(_)) => {}
            Message::Prepare { ballot, first } => self.on_prepare(from, ballot, first, out),
            Message::Promise { ballot, first, entries } => self.on_promise(from, (ballot, first), entries, out),
            Message::Accept { ballot, first, commands, chosen } => {
                if self.follow(from, ballot, out) {
                    self.on_accept(from, first, commands, out);
                    self.on_chosen(chosen, out);
                }
            }
            Message::Heartbeat { ballot, chosen, sent_at } => {
                if self.follow(from, ballot, out) {
                    self.on_chosen(chosen, out);
                    self.on_heartbeat(from, chosen, sent_at, out);
                }
            }
            Message::Learn { ballot, entries } => {
                if self.follow(from, ballot, out) {
                    self.on_learn(entries, out);
                }
            }
            Message::Accepted { ballot, first, last } if ballot == self.promised => self.count(from, first..=last, out),
            Message::HeartbeatAck { ballot, sent_at, missing } if ballot == self.promised => {
                self.on_heartbeat_ack(from, sent_at, missing, out);
            }
            Message::Accepted { .. } | Message::HeartbeatAck { .. } => {}
            Message::Reject { promised } => self.raise_promise(promised, out),
        }
    }

    fn on_request(&mut self, request: Request, out: &mut Out) {
        let refusal = match self.state {
            _ if request.operation.update.lock().is_some() => Refusal::Unsupported,
            State::Leader(_) => return self.serve(request, out),
            _ => Refusal::NotLeader { hint: self.observe().leader },
        };
        out.reply(request.id, Reply::Refused(refusal), None);
    }
}

impl Protocol for MultiPaxos {
    type Config = MultiPaxosConfig;
    type Durable = Durable;
    type Change = Change;
    type Message = Message;
    type Note = Note;

    fn new(id: NodeId, members: NodeSet, config: &MultiPaxosConfig) -> Self {
        Self {
            id,
            members,
            config: config.clone(),
            now: Monotonic(0),
            promised: 0,
            log: Log::default(),
            applied: 0,
            data: StateMachine::default(),
            store: StateMachine::default(),
            state: State::WITHOUT_LEADER,
            grant: None,
            last_write: PersistToken(0),
        }
    }

    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Out) {
        self.now = now.monotonic;
        match input {
            // The members are fixed, so a node that was started later takes no part.
            Input::Start(_) if !self.members.contains(self.id) => {}
            Input::Start(durable) => self.on_start(durable, out),
            Input::Message { from, body } => self.on_message(from, body, out),
            Input::Request(request) => self.on_request(*request, out),
            Input::Timer(HEARTBEAT_TIMER) => self.send_heartbeats(out),
            Input::Timer(_) if matches!(self.state, State::Rebuilding(_)) => self.ask_for_states(out),
            Input::Timer(_) => self.campaign(out),
            Input::Persisted(token) => {
                self.count_own_promise(token, out);
                self.count_own_votes(token, out);
            }
            Input::Order(_) | Input::Typed(_) => {}
        }
    }

    fn preload(durable: &mut Durable, _: NodeSet, data: &[(Key, Value)]) {
        durable.data = data.iter().cloned().collect();
    }

    fn renew(durable: &mut Durable, lost_disks: u8) {
        durable.lost_disks = Some(lost_disks);
    }

    fn write(durable: &mut Durable, change: Change) {
        durable.write(change);
    }

    fn observe(&self) -> Observation {
        let (role, leader) = match self.state {
            State::Follower { leader, .. } => (Role::Follower, leader),
            State::Candidate(_) => (Role::Candidate, None),
            State::Leader(_) => (Role::Leader, Some(self.id)),
            State::Rebuilding(_) => (Role::Follower, None),
        };
        let (last_index, applied) = (self.log.last(), self.applied);
        Observation { role, epoch: self.promised, leader, last_index, commit_index: applied, applied_index: applied }
    }

    fn values(&self, key: &Key) -> Vec<Value> {
        self.store.get(key).cloned().into_iter().collect()
    }

    fn holds(&self, key: &Key, value: &Value) -> bool {
        let mut operations = (1..=self.log.last()).filter_map(|slot| self.log.get(slot)?.command.as_ref());
        operations.any(|it| it.operation.key == *key && it.operation.update.written() == Some(value))
            || self.data.get(key) == Some(value)
    }

    fn timer_of_kind(&self, kind: TimerKind) -> Option<TimerId> {
        let own = if matches!(self.state, State::Rebuilding(_)) { TimerKind::Retry } else { TimerKind::Election };
        (kind == own).then_some(ELECTION_TIMER)
    }

    fn has_promised_to_wait(&self, now: LocalTime) -> bool {
        self.grant.is_some_and(|grant| grant.excludes(self.id, now.monotonic))
    }

    fn is_heartbeat(message: &Message) -> bool {
        matches!(message, Message::Heartbeat { .. } | Message::HeartbeatAck { .. })
    }
}
