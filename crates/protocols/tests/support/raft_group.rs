//! Raft nodes outside the simulator. The test feeds each node one input at a time, advances its clock and completes its
//! disk writes. A `RaftNode` is a single node, and a `RaftGroup` is several with a message queue between them. Election
//! timers never fire on their own. Other timers fire when the node's clock passes their deadline.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use netsplit_protocols::raft::node::log::LogEnd;
use netsplit_protocols::raft::node::{
    Append, AppendOutcome, Ballot, Command, ELECTION_TIMER, Entry, HEARTBEAT_TIMER, Index, Raft, RaftChange,
    RaftConfig, RaftDurable, RaftMessage, RaftNote, RaftRole, Term,
};
use netsplit_sim::base::{
    ClientId, LocalTime, Monotonic, NodeId, NodeSet, OpId, PersistToken, RequestId, SimDuration, TimerId,
};
use netsplit_sim::protocol::{
    AdminCommand, Context, Effect, Element, Input, Operation, Protocol, Reply, Request, SessionStamp, Update, Value,
};
use netsplit_test_support::single_node::feed;

/// The effects that a node emitted in response to an input.
pub(crate) type EffectList = Vec<Effect<Raft>>;

/// One Raft node, driven by hand.
pub(crate) struct RaftNode {
    pub(crate) id: NodeId,
    pub(crate) raft: Raft,
    /// The durable state, which survives a crash.
    pub(crate) disk: RaftDurable,
    members: NodeSet,
    config: RaftConfig,
    clock: Monotonic,
    unsynced: VecDeque<(PersistToken, RaftChange)>,
    timers: BTreeMap<TimerId, Monotonic>,
}

impl RaftNode {
    /// Node n1 of a three-node cluster, with an empty disk.
    pub(crate) fn new(config: &RaftConfig) -> Self {
        Self::start(NodeId(1), NodeSet::first(3), config, RaftDurable::default())
    }

    pub(crate) fn start(id: NodeId, members: NodeSet, config: &RaftConfig, disk: RaftDurable) -> Self {
        let raft = Raft::new(id, members, config);
        let (unsynced, timers) = (VecDeque::new(), BTreeMap::new());
        let clock = Monotonic(0);
        let mut server = Self { id, raft, disk, members, config: config.clone(), clock, unsynced, timers };
        server.feed(Input::Start(server.disk.clone()));
        server
    }

    /// Crashes the node and restarts it from its durable state.
    pub(crate) fn restart(&mut self) {
        self.unsynced.clear();
        self.timers.clear();
        self.raft = Raft::new(self.id, self.members, &self.config);
        self.feed(Input::Start(self.disk.clone()));
    }

    /// Handles one input and returns the effects. Disk writes stay pending until `sync`.
    pub(crate) fn feed(&mut self, input: Input<Raft>) -> EffectList {
        let now = LocalTime { monotonic: self.clock, ..LocalTime::default() };
        let effects = feed(&mut self.raft, now, input, &mut self.unsynced);
        for effect in &effects {
            match effect {
                Effect::SetTimer { id, span } => drop(self.timers.insert(*id, self.clock + span.min)),
                Effect::CancelTimer(id) => drop(self.timers.remove(id)),
                _ => {}
            }
        }
        effects
    }

    /// Completes all pending disk writes, including any that they trigger.
    pub(crate) fn sync(&mut self) -> EffectList {
        let mut effects = EffectList::new();
        while let Some((token, change)) = self.unsynced.pop_front() {
            Raft::write(&mut self.disk, change);
            if self.unsynced.is_empty() {
                effects.extend(self.feed(Input::Persisted(token)));
            }
        }
        effects
    }

    pub(crate) fn receive(&mut self, from: u8, body: RaftMessage) -> EffectList {
        self.feed(Input::Message { from: NodeId(from), body })
    }

    /// Receives a message and completes the resulting disk writes at once.
    pub(crate) fn receive_and_sync(&mut self, from: u8, body: RaftMessage) -> EffectList {
        let mut effects = self.receive(from, body);
        effects.extend(self.sync());
        effects
    }

    /// Advances the clock and fires every timer that is due, except the election timer.
    pub(crate) fn advance_ms(&mut self, ms: u64) -> EffectList {
        let until = self.clock + SimDuration::from_millis(ms);
        let mut effects = EffectList::new();
        while let Some((&timer, &at)) =
            self.timers.iter().filter(|(id, at)| **id != ELECTION_TIMER && **at <= until).min_by_key(|(_, at)| **at)
        {
            self.timers.remove(&timer);
            self.clock = self.clock.max(at);
            effects.extend(self.feed(Input::Timer(timer)));
            effects.extend(self.sync());
        }
        self.clock = until;
        effects
    }

    /// Fires the election timer now.
    pub(crate) fn time_out(&mut self) -> EffectList {
        self.timers.remove(&ELECTION_TIMER);
        let mut effects = self.feed(Input::Timer(ELECTION_TIMER));
        effects.extend(self.sync());
        effects
    }

    pub(crate) fn has_timer(&self, timer: TimerId) -> bool {
        self.timers.contains_key(&timer)
    }

    /// Campaigns and wins with the votes of `voters`. Returns the new term.
    pub(crate) fn become_leader(&mut self, voters: &[u8]) -> Term {
        self.time_out();
        if self.config.pre_vote {
            let term = Term(self.raft.term().0 + 1);
            for &voter in voters {
                self.receive_and_sync(voter, RaftMessage::Vote { term, granted: true, ballot: Ballot::Pre });
            }
        }
        let term = self.raft.term();
        for &voter in voters {
            self.receive_and_sync(voter, RaftMessage::Vote { term, granted: true, ballot: Ballot::Real });
        }
        assert!(self.is_leader(), "{:?}", self.raft.role());
        self.sync();
        term
    }

    pub(crate) fn is_leader(&self) -> bool {
        matches!(self.raft.role(), RaftRole::Leader(_))
    }

    pub(crate) fn role(&self) -> &'static str {
        match self.raft.role() {
            RaftRole::Follower { .. } => "follower",
            RaftRole::PreCandidate(_) => "precandidate",
            RaftRole::Candidate(_) => "candidate",
            RaftRole::Leader(_) => "leader",
        }
    }

    pub(crate) fn clock(&self) -> Monotonic {
        self.clock
    }

    pub(crate) fn holds_lease(&self) -> bool {
        matches!(self.raft.lease(self.clock), netsplit_protocols::raft::node::Lease::Until(_))
    }

    /// Delivers a follower's acknowledgement of the log up to `index`, in heartbeat round `round`.
    pub(crate) fn acknowledge(&mut self, from: u8, index: u64, round: u64) -> EffectList {
        let term = self.raft.term();
        let outcome = AppendOutcome::Matched(Index(index));
        self.receive_and_sync(from, RaftMessage::AppendReply { term, outcome, round })
    }

    pub(crate) fn log_terms(&self) -> Vec<u64> {
        self.raft.log().iter().map(|(_, entry)| entry.term.0).collect()
    }

    pub(crate) fn value(&self, key: &str) -> Option<Value> {
        self.raft.store().get(&key.into()).cloned()
    }
}

/// Several Raft nodes. Disk writes complete at once, and messages stay queued until the test delivers them.
pub(crate) struct RaftGroup {
    pub(crate) nodes: BTreeMap<NodeId, RaftNode>,
    pub(crate) queue: VecDeque<(NodeId, NodeId, RaftMessage)>,
    cut: BTreeSet<(NodeId, NodeId)>,
    config: RaftConfig,
    members: NodeSet,
    pub(crate) notes: Vec<(NodeId, RaftNote)>,
    pub(crate) replies: Vec<(NodeId, RequestId, Reply)>,
    requests: u32,
}

impl RaftGroup {
    pub(crate) fn new(size: u8, config: &RaftConfig) -> Self {
        Self::starting_with(size, config, &RaftDurable::default())
    }

    /// A group in which every node starts from the same durable state.
    pub(crate) fn starting_with(size: u8, config: &RaftConfig, disk: &RaftDurable) -> Self {
        let members = NodeSet::first(size);
        let server = |id| (id, RaftNode::start(id, members, config, disk.clone()));
        let servers = members.iter().map(server).collect();
        let (queue, cut) = (VecDeque::new(), BTreeSet::new());
        let (notes, replies) = (Vec::new(), Vec::new());
        Self { nodes: servers, queue, cut, config: config.clone(), members, notes, replies, requests: 0 }
    }

    /// Starts a node that has an empty disk and is not yet a member.
    pub(crate) fn join(&mut self, id: u8) {
        let server = RaftNode::start(NodeId(id), self.members, &self.config, RaftDurable::default());
        self.nodes.insert(NodeId(id), server);
    }

    /// The node with this id.
    pub(crate) fn at(&self, id: u8) -> &RaftNode {
        &self.nodes[&NodeId(id)]
    }

    pub(crate) fn node_mut(&mut self, id: u8) -> &mut RaftNode {
        self.nodes.get_mut(&NodeId(id)).expect("there is such a server")
    }

    pub(crate) fn feed(&mut self, id: u8, input: Input<Raft>) {
        let server = self.node_mut(id);
        let mut effects = server.feed(input);
        effects.extend(server.sync());
        self.route_effects(id, effects);
    }

    /// Queues a node's outgoing messages and records its client replies and trace notes.
    fn route_effects(&mut self, id: u8, effects: EffectList) {
        let from = NodeId(id);
        for effect in effects {
            match effect {
                Effect::Send { to, body, .. } => self.queue.push_back((from, to, body)),
                Effect::Reply { request, reply, .. } => self.replies.push((from, request, reply)),
                Effect::Note(note) => self.notes.push((from, note)),
                _ => {}
            }
        }
    }

    /// Delivers one message, or drops it if its link is cut.
    pub(crate) fn deliver(&mut self, (from, to, body): (NodeId, NodeId, RaftMessage)) {
        if !self.cut.contains(&(from, to)) && self.nodes.contains_key(&to) {
            self.feed(to.0, Input::Message { from, body });
        }
    }

    /// Delivers messages, including those sent in response, until the queue is empty.
    pub(crate) fn settle(&mut self) -> &mut Self {
        for _ in 0..100_000 {
            let Some(message) = self.queue.pop_front() else { return self };
            self.deliver(message);
        }
        panic!("the servers never stop talking: {:?}", self.queue.front());
    }

    /// Fires a node's election timer and delivers all resulting messages.
    pub(crate) fn campaign(&mut self, id: u8) -> &mut Self {
        self.time_out(id);
        self.settle()
    }

    /// Fires a node's election timer and leaves the resulting messages queued.
    pub(crate) fn time_out(&mut self, id: u8) {
        let effects = self.node_mut(id).time_out();
        self.route_effects(id, effects);
    }

    /// Fires a node's heartbeat timer and delivers all resulting messages.
    pub(crate) fn heartbeat(&mut self, id: u8) -> &mut Self {
        self.feed(id, Input::Timer(HEARTBEAT_TIMER));
        self.settle()
    }

    /// Advances one node's clock.
    pub(crate) fn advance_ms(&mut self, id: u8, ms: u64) {
        let effects = self.node_mut(id).advance_ms(ms);
        self.route_effects(id, effects);
    }

    /// Advances all clocks in steps of 1 ms, delivering messages after each step.
    pub(crate) fn advance_all_ms(&mut self, ms: u64) -> &mut Self {
        let ids: Vec<NodeId> = self.nodes.keys().copied().collect();
        for _ in 0..ms {
            for id in &ids {
                self.advance_ms(id.0, 1);
            }
            self.settle();
        }
        self
    }

    pub(crate) fn request(&mut self, id: u8, operation: Operation, session: Option<SessionStamp>) -> RequestId {
        self.requests += 1;
        let request = RequestId { client: ClientId(0), op: OpId(self.requests), attempt: 1 };
        self.feed(
            id,
            Input::Request(Box::new(Request { id: request, operation, session, context: Context::default() })),
        );
        request
    }

    pub(crate) fn write(&mut self, id: u8, key: &str, number: i64) -> RequestId {
        self.request(id, write(key, number), None)
    }

    pub(crate) fn read(&mut self, id: u8, key: &str) -> RequestId {
        self.request(id, Operation { key: key.into(), update: Update::Read }, None)
    }

    /// Gives a node an operator's command, such as a membership change.
    pub(crate) fn order(&mut self, id: u8, order: AdminCommand) -> &mut Self {
        self.feed(id, Input::Order(order));
        self
    }

    pub(crate) fn cut(&mut self, from: u8, to: u8) {
        self.cut.insert((NodeId(from), NodeId(to)));
    }

    pub(crate) fn isolate(&mut self, id: u8) {
        for other in self.nodes.keys().map(|node| node.0).filter(|other| *other != id) {
            self.cut.extend([(NodeId(id), NodeId(other)), (NodeId(other), NodeId(id))]);
        }
    }

    pub(crate) fn heal(&mut self) -> &mut Self {
        self.cut.clear();
        self
    }

    pub(crate) fn reply(&self, request: RequestId) -> Option<&Reply> {
        self.replies.iter().find(|(_, id, _)| *id == request).map(|(_, _, reply)| reply)
    }

    /// The role, term, last log index and commit index of each node.
    pub(crate) fn statuses(&self) -> Vec<(&'static str, u64, u64, u64)> {
        let standing = |server: &RaftNode| {
            let raft = &server.raft;
            (server.role(), raft.term().0, raft.log().last_index().0, raft.commit_index().0)
        };
        self.nodes.values().map(standing).collect()
    }

    pub(crate) fn count_notes(&self, wanted: impl Fn(&RaftNote) -> bool) -> usize {
        self.notes.iter().filter(|(_, note)| wanted(note)).count()
    }
}

pub(crate) fn write(key: &str, number: i64) -> Operation {
    Operation { key: key.into(), update: Update::Write(Value::Int(number)) }
}

pub(crate) fn append_text(key: &str, text: &str) -> Operation {
    Operation { key: key.into(), update: Update::Append(Element::Text(text.into())) }
}

pub(crate) fn log_end(term: u64, index: u64) -> LogEnd {
    LogEnd { term: Term(term), index: Index(index) }
}

/// An append from a leader, with one no-op entry for each of `terms`. `previous` is a term and an index.
pub(crate) fn append(term: u64, previous: (u64, u64), terms: &[u64], commit: u64) -> RaftMessage {
    let entries = terms.iter().map(|&term| Entry { term: Term(term), command: Command::Noop }).collect();
    let previous = log_end(previous.0, previous.1);
    RaftMessage::Append(Append { term: Term(term), previous, entries, commit: Index(commit), round: 1 })
}

/// A vote request from a candidate whose log ends at `end`, a term and an index.
pub(crate) fn request_vote(ballot: Ballot, term: u64, end: (u64, u64)) -> RaftMessage {
    RaftMessage::RequestVote { term: Term(term), last: log_end(end.0, end.1), ballot }
}

/// Durable state with a term, a vote, and one no-op entry for each of `terms`.
pub(crate) fn disk(term: u64, voted_for: Option<u8>, terms: &[u64]) -> RaftDurable {
    let mut disk = RaftDurable { term: Term(term), voted_for: voted_for.map(NodeId), ..RaftDurable::default() };
    for &term in terms {
        disk.log.push(Entry { term: Term(term), command: Command::Noop });
    }
    disk
}

/// The messages sent, with their recipients.
pub(crate) fn sent(effects: &[Effect<Raft>]) -> Vec<(u8, RaftMessage)> {
    let send = |effect: &Effect<Raft>| match effect {
        Effect::Send { to, body, .. } => Some((to.0, body.clone())),
        _ => None,
    };
    effects.iter().filter_map(send).collect()
}

pub(crate) fn client_replies(effects: &[Effect<Raft>]) -> Vec<Reply> {
    let reply = |effect: &Effect<Raft>| match effect {
        Effect::Reply { reply, .. } => Some(reply.clone()),
        _ => None,
    };
    effects.iter().filter_map(reply).collect()
}

/// The trace notes among the effects.
pub(crate) fn notes(effects: &[Effect<Raft>]) -> Vec<RaftNote> {
    let note = |effect: &Effect<Raft>| match effect {
        Effect::Note(note) => Some(note.clone()),
        _ => None,
    };
    effects.iter().filter_map(note).collect()
}

/// Whether the node granted its vote, or `None` if it sent no vote reply.
pub(crate) fn vote_given(effects: &[Effect<Raft>]) -> Option<bool> {
    sent(effects).into_iter().find_map(|(_, body)| match body {
        RaftMessage::Vote { granted, .. } => Some(granted),
        _ => None,
    })
}

/// The outcome in the node's reply to an append or a snapshot.
pub(crate) fn append_outcome(effects: &[Effect<Raft>]) -> Option<AppendOutcome> {
    sent(effects).into_iter().find_map(|(_, body)| match body {
        RaftMessage::AppendReply { outcome, .. } => Some(outcome),
        _ => None,
    })
}
