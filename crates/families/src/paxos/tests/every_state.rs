//! Visits every state of three acceptors and two proposers with one ballot each. A message can arrive at any time after it was
//! sent, any number of times or never, and an acceptor can restart at any time. Writes are durable at once.
//!
//! It drives the real nodes, but judges them on its own, without the simulator or the monitor.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::base::{ClientId, LocalTime, Monotonic, NodeId, NodeSet, OpId, RequestId, Wall};
use netsplit_sim::protocol::{Effect, Effects, Input, Operation, Protocol, Request, Update, Value};

use crate::paxos::message::{Message, Vote};
use crate::paxos::node::{Durable, KEY, Paxos};
use crate::paxos::settings::{Break, PaxosConfig};

/// A node's memory and its disk.
type Local = (Paxos, Durable);

/// A state of the whole cluster. Its numbers refer to the tables of a [`Search`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct State {
    nodes: [u16; 5],
    /// One bit for each message that was ever sent.
    sent: u128,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Deliver(usize),
    Restart(NodeId),
}

/// A cluster has millions of states, but a node only has a few hundred. So each step of a node is only run once.
#[derive(Default)]
struct Search {
    locals: Vec<Local>,
    /// The position of each of those, by its debug text.
    positions: BTreeMap<String, u16>,
    /// Every message, with its sender and receiver.
    messages: Vec<(NodeId, NodeId, Message)>,
    /// For a node's state and a step, its next state and what it sends.
    steps: BTreeMap<(u16, Step), (u16, u128)>,
}

impl Search {
    fn start(&mut self, config: &PaxosConfig) -> State {
        let mut state = State { nodes: [0; 5], sent: 0 };
        for id in NodeSet::first(5).iter() {
            let mut local = (Paxos::new(id, NodeSet::first(5), config), Durable::default());
            if let Some(client) = id.0.checked_sub(4) {
                let update = Update::CompareAndSet { expect: None, value: Value::Int(client.into()) };
                let request = Request {
                    id: RequestId { client: ClientId(client), op: OpId(client.into()), attempt: 1 },
                    operation: Operation { key: KEY.into(), update },
                    session: None,
                    context: Default::default(),
                };
                state.sent |= self.handle(id, &mut local, Input::Request(Box::new(request)));
            }
            state.nodes[id.slot()] = self.position_of(id, local);
        }
        state
    }

    /// Runs a node, and returns the messages that it sends.
    fn handle(&mut self, id: NodeId, local: &mut Local, input: Input<Paxos>) -> u128 {
        let (mut out, now) = (Effects::default(), LocalTime { monotonic: Monotonic(0), wall: Wall(0) });
        local.0.handle(now, input, &mut out);
        let mut sent = 0;
        for effect in out.drain() {
            match effect {
                Effect::Send { to, body, .. } => {
                    let message = (id, to, body);
                    let known = self.messages.iter().position(|other| *other == message).unwrap_or_else(|| {
                        self.messages.push(message);
                        self.messages.len() - 1
                    });
                    sent |= 1_u128.checked_shl(known as u32).expect("two ballots have fewer than 128 messages");
                }
                Effect::Persist { token, change } => {
                    Paxos::write(&mut local.1, change);
                    sent |= self.handle(id, local, Input::Persisted(token));
                }
                _ => {}
            }
        }
        sent
    }

    /// Leaves out the count of writes, which makes no difference.
    fn position_of(&mut self, id: NodeId, local: Local) -> u16 {
        *self.positions.entry(format!("{id} {:?} {:?}", local.0.part, local.1)).or_insert_with(|| {
            self.locals.push(local);
            u16::try_from(self.locals.len() - 1).expect("nodes have few states")
        })
    }

    fn take(&mut self, mut state: State, step: Step) -> State {
        let id = match step {
            Step::Deliver(message) => self.messages[message].1,
            Step::Restart(id) => id,
        };
        let before = state.nodes[id.slot()];
        let (after, sent) = self.steps.get(&(before, step)).copied().unwrap_or_else(|| {
            let mut local = self.locals[usize::from(before)].clone();
            let input = match step {
                Step::Deliver(message) => {
                    let (from, _, body) = self.messages[message].clone();
                    Input::Message { from, body }
                }
                Step::Restart(_) => {
                    local.0 = Paxos::new(id, NodeSet::first(5), &local.0.config);
                    Input::Start(local.1.clone())
                }
            };
            let sent = self.handle(id, &mut local, input);
            let result = (self.position_of(id, local), sent);
            self.steps.insert((before, step), result);
            result
        });
        state.nodes[id.slot()] = after;
        state.sent |= sent;
        state
    }

    /// Whether two values are chosen, or a proposer has learned one that isn't.
    fn is_unsafe(&self, state: State, quorum: usize) -> bool {
        let sent = self.messages.iter().enumerate().filter(|(at, _)| state.sent >> at & 1 == 1);
        let votes: Vec<&Vote> =
            sent.filter_map(|(_, (.., it))| if let Message::Accepted(vote) = it { Some(vote) } else { None }).collect();
        let is_chosen = |vote: &&&Vote| votes.iter().filter(|it| it == vote).count() >= quorum;
        let chosen: Vec<_> = votes.iter().filter(is_chosen).map(|vote| &vote.proposal).collect();
        let mut learned = state.nodes.iter().filter_map(|it| self.locals[usize::from(*it)].0.learner()?.learned());
        chosen.iter().any(|it| *it != chosen[0]) || learned.any(|it| !chosen.contains(&it))
    }
}

/// The number of states, or `None` if one is unsafe.
fn count_safe_states(config: &PaxosConfig) -> Option<usize> {
    let mut search = Search::default();
    let mut open = vec![search.start(&PaxosConfig { retries: false, ..config.clone() })];
    let mut seen = BTreeSet::from([open[0]]);
    while let Some(state) = open.pop() {
        if search.is_unsafe(state, config.votes_needed()) {
            return None;
        }
        let deliveries = (0..search.messages.len()).filter(|at| state.sent >> at & 1 == 1).map(Step::Deliver);
        let next = deliveries.chain(NodeSet::first(3).iter().map(Step::Restart)).map(|step| search.take(state, step));
        open.extend(next.filter(|next| *next != state && seen.insert(*next)));
    }
    Some(seen.len())
}

#[test]
#[ignore = "slow: explores every reachable state"]
fn no_state_is_unsafe_with_majorities_or_other_quorums_that_overlap() {
    for (promise_quorum, accept_quorum) in [(None, None), (Some(3), Some(1)), (Some(1), Some(3))] {
        let states = count_safe_states(&PaxosConfig { promise_quorum, accept_quorum, ..PaxosConfig::default() });
        println!("quorums {promise_quorum:?} and {accept_quorum:?}: {states:?} states");
        assert!(states.is_some_and(|count| count > 1_000));
    }
}

/// The other three rules need a third ballot or a restarted proposer.
#[test]
#[ignore = "slow: explores every reachable state"]
fn the_search_finds_the_rules_that_two_ballots_can_break() {
    let rules = [
        Break::IgnoreReportedValues,
        Break::IgnorePromises,
        Break::ForgetPromises,
        Break::ForgetVotes,
        Break::TooFewPromises,
    ];
    for rule in rules {
        assert_eq!(count_safe_states(&PaxosConfig { break_it: rule.into(), ..PaxosConfig::default() }), None, "{rule}");
    }
}
