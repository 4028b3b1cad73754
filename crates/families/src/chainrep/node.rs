//! A node's state, how it adopts a configuration, and how its inputs reach its roles.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_protocols::raft::node::store::StateMachine;
use netsplit_sim::base::{LocalTime, Monotonic, NodeId, NodeSet, PersistToken, TimerId};
use netsplit_sim::protocol::{Effects, Input, Key, Observation, Protocol, Request, Role, TimerKind, Value};

use super::configuration::{Configuration, Member, Number, master_of};
use super::log::{Change, Durable, Entry, Index, Log};
use super::master::Master;
use super::message::{Body, Message, Note};
use super::propagation::Links;
use super::settings::ChainConfig;

pub(super) const HEARTBEAT_TIMER: TimerId = TimerId(0);
pub(super) const RESEND_TIMER: TimerId = TimerId(1);
pub(super) const LEASE_TIMER: TimerId = TimerId(2);

pub(super) type Out = Effects<Chain>;

#[derive(Clone, Debug)]
pub(super) struct Chain {
    pub(super) me: Member,
    pub(super) nodes: NodeSet,
    pub(super) config: ChainConfig,
    pub(super) now: Monotonic,
    pub(super) started_at: Monotonic,
    pub(super) configuration: Arc<Configuration>,
    /// The write of that configuration. Until it is durable, the node passes on, commits and serves nothing.
    adoption: PersistToken,
    pub(super) last_write: PersistToken,
    last_durable: PersistToken,
    pub(super) log: Log,
    /// The entries up to here are on disk.
    pub(super) stored: Index,
    /// The writes of later entries, each with its last index.
    pub(super) unsynced: VecDeque<(PersistToken, Index)>,
    /// The entries up to here are committed, and applied to `store`. Those from here to `stored` are the paper's Sent list.
    pub(super) committed: Index,
    /// The data before the first entry.
    pub(super) data: StateMachine,
    pub(super) store: StateMachine,
    pub(super) links: Links,
    pub(super) lease_until: Option<Monotonic>,
    /// The reads that wait while the tail changes.
    pub(super) held_reads: Vec<Request>,
    /// The entries for which it has opened a wait as the head.
    pub(super) waits: VecDeque<Index>,
    /// Only the master has this, and only while it has its original disk.
    pub(super) master: Option<Master>,
}

/// What a node is, by the configuration that it knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Position {
    Head,
    Middle,
    Tail,
    /// Both the head and the tail.
    Alone,
    Joining,
    Outside,
    Master,
}

impl Chain {
    pub(super) fn position(&self) -> Position {
        match (self.is_head(), self.is_tail()) {
            (true, true) => Position::Alone,
            (true, false) => Position::Head,
            (false, true) => Position::Tail,
            _ if self.is_member() => Position::Middle,
            _ if self.is_joiner() => Position::Joining,
            _ if self.is_master() => Position::Master,
            _ => Position::Outside,
        }
    }

    pub(super) fn is_head(&self) -> bool {
        self.configuration.head() == Some(self.me)
    }

    pub(super) fn is_tail(&self) -> bool {
        self.configuration.tail() == Some(self.me)
    }

    pub(super) fn is_member(&self) -> bool {
        self.configuration.chain.contains(&self.me)
    }

    pub(super) fn is_joiner(&self) -> bool {
        self.configuration.joiner == Some(self.me)
    }

    pub(super) fn is_master(&self) -> bool {
        master_of(self.nodes) == Some(self.me.node)
    }

    /// The chain that it knows, from the head to the tail.
    pub(super) fn chain(&self) -> Vec<NodeId> {
        self.configuration.nodes().collect()
    }

    pub(super) fn configuration_number(&self) -> Number {
        self.configuration.number
    }

    pub(super) fn entry(&self, index: Index) -> Option<&Entry> {
        self.log.get(index)
    }

    pub(super) fn commit_index(&self) -> Index {
        self.committed
    }

    pub(super) fn is_configuration_durable(&self) -> bool {
        self.last_durable >= self.adoption
    }

    pub(super) fn message(&self, body: Body) -> Message {
        Message { configuration: self.configuration.clone(), body }
    }

    /// Sends a message once everything that the node has written so far is durable.
    pub(super) fn send_durably(&self, to: NodeId, body: Body, out: &mut Out) {
        out.send_after(Some(self.last_write), to, self.message(body));
    }

    pub(super) fn persist(&mut self, change: Change, out: &mut Out) {
        self.last_write.0 += 1;
        out.persist(self.last_write, change);
    }

    fn on_start(&mut self, durable: Durable, out: &mut Out) {
        (self.started_at, self.me.lost_disks) = (self.now, durable.lost_disks);
        self.configuration = durable.configuration(self.nodes);
        if self.configuration.number > 0 {
            out.note(Note::Adopts(self.configuration.clone()));
        }
        if self.is_master() {
            return self.start_master(out);
        }
        (self.store, self.data, self.log) = (durable.data.clone(), durable.data, durable.log);
        (self.stored, self.committed) = (self.log.last(), durable.committed.min(self.log.last()));
        for entry in self.log.range(1..=self.committed) {
            self.store.apply_once(&entry.proposal, true);
        }
        out.note(Note::Recovers { last: self.stored, committed: self.committed });
        self.relink(out);
        // It doesn't remember whether it has told the master to replace it.
        if let Some(joiner) = self.configuration.joiner.filter(|_| self.is_tail()) {
            self.step_aside(joiner.node, out);
        }
        self.send_heartbeat(out);
    }

    fn adopt(&mut self, configuration: Arc<Configuration>, out: &mut Out) {
        out.note(Note::Adopts(configuration.clone()));
        self.configuration = configuration;
        // While it was outside the chain, other entries may have taken the places of those that it had pending.
        if self.is_joiner() && self.log.last() > self.committed {
            out.note(Note::Truncates(self.committed));
            self.log.truncate(self.committed);
            self.unsynced.clear();
            self.stored = self.committed;
        }
        self.persist(Change::Configuration(self.configuration.clone(), self.log.last()), out);
        self.adoption = self.last_write;
        if !self.is_head() {
            self.end_waits(Index::MAX, out);
        }
        if !self.is_tail() && self.lease_until.take().is_some() {
            out.cancel_timer(LEASE_TIMER);
        }
        self.relink(out);
    }

    fn on_message(&mut self, from: NodeId, Message { configuration, body }: Message, out: &mut Out) {
        let number = configuration.number;
        if self.is_master() {
            return self.on_message_as_master(from, number, &body, out);
        }
        if number > self.configuration.number {
            self.adopt(configuration, out);
        }
        let is_current = number == self.configuration.number;
        let is_from_predecessor = is_current && self.configuration.predecessor(self.me) == Some(from);
        let is_from_successor = is_current && self.configuration.successor(self.me) == Some(from);
        match body {
            Body::Forward(request) => self.route(*request, !is_current, out),
            Body::Update(batch) if is_from_predecessor => self.on_update(from, batch, out),
            Body::State { data, batch } if is_from_predecessor => self.on_state(from, *data, batch, out),
            Body::Ack { stored, committed } if is_from_successor => self.on_ack(from, stored, committed, out),
            Body::Fetch { after } if is_from_successor => self.send_state(from, after, out),
            Body::HeartbeatAck { lease_from: Some(from) } | Body::Configure { lease_from: Some(from) }
                if is_current =>
            {
                self.renew_lease(from, out);
            }
            _ => {}
        }
    }

    fn on_persisted(&mut self, token: PersistToken, out: &mut Out) {
        self.last_durable = token;
        while let Some((_, last)) = self.unsynced.pop_front_if(|(write, _)| *write <= token) {
            self.stored = last;
        }
        self.announce_decision(out);
    }
}

impl Protocol for Chain {
    type Config = ChainConfig;
    type Durable = Durable;
    type Change = Change;
    type Message = Message;
    type Note = Note;

    fn new(id: NodeId, members: NodeSet, config: &ChainConfig) -> Self {
        Self {
            me: Member { node: id, lost_disks: 0 },
            nodes: members,
            config: config.clone(),
            now: Monotonic(0),
            started_at: Monotonic(0),
            configuration: Arc::default(),
            adoption: PersistToken(0),
            last_write: PersistToken(0),
            last_durable: PersistToken(0),
            log: Log::default(),
            stored: 0,
            unsynced: VecDeque::new(),
            committed: 0,
            data: StateMachine::default(),
            store: StateMachine::default(),
            links: Links::default(),
            lease_until: None,
            held_reads: Vec::new(),
            waits: VecDeque::new(),
            master: None,
        }
    }

    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Out) {
        self.now = now.monotonic;
        match input {
            // The master only manages the first nodes, so one that was started later takes no part.
            Input::Start(_) if !self.nodes.contains(self.me.node) => {}
            Input::Start(durable) => self.on_start(durable, out),
            Input::Message { from, body } => self.on_message(from, body, out),
            Input::Request(request) => self.route(*request, true, out),
            Input::Timer(HEARTBEAT_TIMER) if self.is_master() => self.review_chain(out),
            Input::Timer(HEARTBEAT_TIMER) => self.send_heartbeat(out),
            Input::Timer(LEASE_TIMER) => self.expire_lease(out),
            Input::Timer(_) => self.resend(out),
            Input::Persisted(token) => self.on_persisted(token, out),
            Input::Order(_) | Input::Typed(_) => {}
        }
        if self.is_configuration_durable() {
            self.propagate(out);
            self.release_reads(out);
        }
    }

    fn preload(durable: &mut Durable, _: NodeSet, data: &[(Key, Value)]) {
        durable.data = data.iter().cloned().collect();
    }

    fn renew(durable: &mut Durable, lost_disks: u8) {
        durable.lost_disks = lost_disks;
    }

    fn write(durable: &mut Durable, change: Change) {
        durable.write(change);
    }

    fn observe(&self) -> Observation {
        Observation {
            role: if self.is_head() { Role::Leader } else { Role::Follower },
            epoch: self.configuration.number,
            leader: self.configuration.head().map(|it| it.node).filter(|it| *it != self.me.node || self.is_head()),
            last_index: self.log.last(),
            commit_index: self.committed,
            applied_index: self.committed,
        }
    }

    fn values(&self, key: &Key) -> Vec<Value> {
        self.store.get(key).cloned().into_iter().collect()
    }

    fn holds(&self, key: &Key, value: &Value) -> bool {
        let mut operations = self.log.range(1..=self.log.last()).map(|it| &it.proposal.operation);
        operations.any(|it| it.key == *key && it.update.written() == Some(value)) || self.data.get(key) == Some(value)
    }

    fn timer_of_kind(&self, kind: TimerKind) -> Option<TimerId> {
        (kind == TimerKind::Retry).then_some(RESEND_TIMER)
    }

    fn is_heartbeat(message: &Message) -> bool {
        matches!(message.body, Body::Heartbeat { .. } | Body::HeartbeatAck { .. })
    }

    /// A node may reject a forwarded request, which is only final if there is no second copy of it.
    fn is_request(message: &Message) -> bool {
        matches!(message.body, Body::Forward(_))
    }
}
