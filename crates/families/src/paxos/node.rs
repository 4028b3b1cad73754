//! A node: it passes each input to its role, and keeps its writes to disk in order.

use netsplit_sim::base::{LocalTime, NodeId, NodeSet, PersistToken, TimerId};
use netsplit_sim::protocol::{
    Effects, Input, Key, Observation, Operation, Protocol, Refusal, Reply, Request, Role, TimerKind, Update, Value,
};

use super::acceptor::Acceptor;
use super::learner::Learner;
use super::message::{Ballot, Message, Note, Vote};
use super::proposer::{BACKOFF_TIMER, Proposer};
use super::settings::{PaxosConfig, Roles};

/// The key whose value is decided.
pub(super) const KEY: &str = "x";

#[derive(Clone, Debug)]
pub(super) struct Paxos {
    pub(super) config: PaxosConfig,
    roles: Roles,
    pub(super) part: Part,
    last_write: PersistToken,
}

/// A node's role, with its state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Acceptor(Acceptor),
    Proposer(Proposer),
    Learner(Learner),
}

/// What survives a crash. Each write replaces all of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Durable {
    /// An acceptor's promise, or the highest ballot that a proposer has used.
    pub(super) ballot: Ballot,
    pub(super) accepted: Option<Vote>,
}

/// What a role needs to handle an input.
pub(super) struct Context<'a> {
    pub(super) config: &'a PaxosConfig,
    pub(super) roles: Roles,
    pub(super) out: &'a mut Effects<Paxos>,
    last_write: &'a mut PersistToken,
}

impl Context<'_> {
    pub(super) fn persist(&mut self, state: Durable) -> PersistToken {
        self.last_write.0 += 1;
        self.out.persist(*self.last_write, state);
        *self.last_write
    }

    /// Sends a message once everything that the node has written so far is durable.
    pub(super) fn send(&mut self, to: NodeId, message: Message) {
        self.out.send_after(Some(*self.last_write), to, message);
    }

    pub(super) fn send_to_all(&mut self, nodes: NodeSet, message: &Message) {
        nodes.iter().for_each(|node| self.send(node, message.clone()));
    }
}

impl Protocol for Paxos {
    type Config = PaxosConfig;
    type Durable = Durable;
    type Change = Durable;
    type Message = Message;
    type Note = Note;

    fn new(id: NodeId, members: NodeSet, config: &PaxosConfig) -> Self {
        let roles = config.roles(members);
        let part = match roles.proposer_number(id) {
            Some(number) => Part::Proposer(Proposer::new(number)),
            None if roles.acceptors.contains(id) => Part::Acceptor(Acceptor::default()),
            None => Part::Learner(Learner::default()),
        };
        Self { config: config.clone(), roles, part, last_write: PersistToken(0) }
    }

    fn handle(&mut self, _: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        let cx = &mut Context { config: &self.config, roles: self.roles, out, last_write: &mut self.last_write };
        match (&mut self.part, input) {
            (_, Input::Request(request)) if !is_supported(&request.operation) => refuse(&request, cx),
            (Part::Acceptor(it), Input::Start(durable)) => it.on_start(durable, cx),
            (Part::Acceptor(it), Input::Message { from, body }) => it.on_message(from, body, cx),
            (Part::Acceptor(it), Input::Persisted(token)) => it.on_persisted(token, cx),
            (Part::Acceptor(_), Input::Request(request)) => refuse(&request, cx),
            (Part::Proposer(it), Input::Start(durable)) => it.on_start(&durable),
            (Part::Proposer(it), Input::Message { from, body }) => it.on_message(from, body, cx),
            (Part::Proposer(it), Input::Request(request)) => it.on_request(&request, cx),
            (Part::Proposer(it), Input::Timer(_)) => it.prepare(cx),
            (Part::Learner(it), Input::Message { from, body: Message::Accepted(vote) }) => {
                it.on_accepted(from, vote, cx)
            }
            (Part::Learner(it), Input::Request(request)) if request.operation.update.is_read() => {
                it.on_read(&request, cx)
            }
            (Part::Learner(_), Input::Request(request)) => refuse(&request, cx),
            _ => {}
        }
    }

    /// Paxos starts without a value, and scenarios with data are rejected.
    fn preload(_: &mut Durable, _: NodeSet, _: &[(Key, Value)]) {}

    fn write(durable: &mut Durable, change: Durable) {
        *durable = change;
    }

    fn observe(&self) -> Observation {
        Observation { role: Role::Replica, epoch: 0, leader: None, last_index: 0, commit_index: 0, applied_index: 0 }
    }

    /// The value that it has learned. An acceptor never knows whether its own is chosen.
    fn values(&self, key: &Key) -> Vec<Value> {
        let learned = self.learner().and_then(Learner::learned).filter(|_| &**key.name() == KEY);
        learned.map(|proposal| proposal.value.clone()).into_iter().collect()
    }

    fn holds(&self, key: &Key, value: &Value) -> bool {
        match &self.part {
            Part::Acceptor(it) => {
                &**key.name() == KEY && it.accepted.as_ref().is_some_and(|vote| vote.proposal.value == *value)
            }
            Part::Proposer(_) | Part::Learner(_) => self.values(key).contains(value),
        }
    }

    fn timer_of_kind(&self, kind: TimerKind) -> Option<TimerId> {
        (kind == TimerKind::Retry).then_some(BACKOFF_TIMER)
    }

    fn is_heartbeat(_: &Message) -> bool {
        false
    }
}

impl Paxos {
    /// The learner that it is, or that its proposer contains.
    pub(super) fn learner(&self) -> Option<&Learner> {
        match &self.part {
            Part::Acceptor(_) => None,
            Part::Proposer(proposer) => Some(&proposer.learner),
            Part::Learner(learner) => Some(learner),
        }
    }
}

pub(super) fn is_supported(operation: &Operation) -> bool {
    &**operation.key.name() == KEY
        && matches!(operation.update, Update::Read | Update::CompareAndSet { expect: None, .. })
}

fn refuse(request: &Request, cx: &mut Context<'_>) {
    cx.out.reply(request.id, Reply::Refused(Refusal::Unsupported), None);
}
