//! Visits every state of three acceptors and two proposers with one ballot each. A message can arrive at any time after it was
//! sent, any number of times or never, and an acceptor can restart at any time. Writes are durable at once.
//!
//! It drives the real nodes, but judges them on its own, without the simulator or the monitor.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use netsplit_sim::base::{ClientId, LocalTime, Monotonic, NodeId, NodeSet, OpId, RequestId, Wall};
use netsplit_sim::protocol::{Effect, Effects, Input, Operation, Protocol, Request, Update, Value};

use crate::paxos::message::{Message, Vote};
use crate::paxos::node::{Durable, KEY, Paxos};
use crate::paxos::settings::{Break, PaxosConfig};

#[derive(Clone)]
struct State {
    nodes: Vec<(Paxos, Durable)>,
    /// Everything that was ever sent, with its sender and receiver.
    sent: Vec<(NodeId, NodeId, Message)>,
}

fn hash_of(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

impl State {
    fn new(config: &PaxosConfig) -> Self {
        let members = NodeSet::first(5);
        let nodes = members.iter().map(|id| (Paxos::new(id, members, config), Durable::default())).collect();
        let mut state = Self { nodes, sent: Vec::new() };
        for client in [0, 1] {
            let update = Update::CompareAndSet { expect: None, value: Value::Int(client.into()) };
            let request = Request {
                id: RequestId { client: ClientId(client), op: OpId(client.into()), attempt: 1 },
                operation: Operation { key: KEY.into(), update },
                session: None,
                context: Default::default(),
            };
            state.handle(NodeId(4 + client), Input::Request(Box::new(request)));
        }
        state
    }

    fn handle(&mut self, id: NodeId, input: Input<Paxos>) {
        let (mut out, now) = (Effects::default(), LocalTime { monotonic: Monotonic(0), wall: Wall(0) });
        self.nodes[id.slot()].0.handle(now, input, &mut out);
        for effect in out.drain() {
            match effect {
                Effect::Send { to, body, .. } if !self.sent.contains(&(id, to, body.clone())) => {
                    self.sent.push((id, to, body))
                }
                Effect::Persist { token, change } => {
                    Paxos::write(&mut self.nodes[id.slot()].1, change);
                    self.handle(id, Input::Persisted(token));
                }
                _ => {}
            }
        }
    }

    fn successors(&self) -> impl Iterator<Item = Self> {
        let deliveries = self.sent.iter().map(|(from, to, body)| {
            let mut next = self.clone();
            next.handle(*to, Input::Message { from: *from, body: body.clone() });
            next
        });
        let restarts = NodeSet::first(3).iter().map(|id| {
            let (mut next, (node, durable)) = (self.clone(), &self.nodes[id.slot()]);
            next.nodes[id.slot()].0 = Paxos::new(id, NodeSet::first(5), &node.config);
            next.handle(id, Input::Start(durable.clone()));
            next
        });
        deliveries.chain(restarts)
    }

    /// Leaves out the order of the messages and the count of writes, which make no difference.
    fn fingerprint(&self) -> u64 {
        let nodes: Vec<_> = self.nodes.iter().map(|(node, durable)| (&node.part, durable)).collect();
        hash_of(&(nodes, self.sent.iter().map(hash_of).fold(0, u64::wrapping_add)))
    }

    /// Whether two values are chosen, or a proposer has learned one that isn't.
    fn is_unsafe(&self) -> bool {
        let votes = self
            .sent
            .iter()
            .filter_map(|(from, _, it)| if let Message::Accepted(vote) = it { Some((from, vote)) } else { None });
        let is_chosen =
            |vote: &&Vote| votes.clone().filter(|(_, it)| it == vote).count() >= self.nodes[0].0.config.votes_needed();
        let chosen: Vec<_> = votes.clone().map(|(_, vote)| vote).filter(is_chosen).map(|vote| &vote.proposal).collect();
        let mut learned = self.nodes.iter().filter_map(|(node, _)| node.learner()?.learned());
        chosen.iter().any(|it| *it != chosen[0]) || learned.any(|it| !chosen.contains(&it))
    }
}

/// The number of states, or `None` if one is unsafe.
fn count_safe_states(config: &PaxosConfig) -> Option<usize> {
    let mut open = vec![State::new(&PaxosConfig { retries: false, ..config.clone() })];
    let mut seen = BTreeSet::from([open[0].fingerprint()]);
    while let Some(state) = open.pop() {
        if state.is_unsafe() {
            return None;
        }
        open.extend(state.successors().filter(|next| seen.insert(next.fingerprint())));
    }
    Some(seen.len())
}

#[test]
fn slow_no_state_is_unsafe_with_majorities_or_other_quorums_that_overlap() {
    for (promise_quorum, accept_quorum) in [(None, None), (Some(3), Some(1)), (Some(1), Some(3))] {
        let states = count_safe_states(&PaxosConfig { promise_quorum, accept_quorum, ..PaxosConfig::default() });
        println!("quorums {promise_quorum:?} and {accept_quorum:?}: {states:?} states");
        assert!(states.is_some_and(|count| count > 1_000));
    }
}

/// The other three rules need a third ballot or a restarted proposer.
#[test]
fn slow_the_search_finds_the_rules_that_two_ballots_can_break() {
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
