//! Causal consistency across keys: a write becomes visible only with its dependencies, and a client never loses what it
//! has already seen.

use netsplit_protocols::leaderless::node::{
    DEADLINE_TIMER, LeaderlessChange, LeaderlessConfig, LeaderlessMessage, LeaderlessNote,
};
use netsplit_sim::base::{ClientId, NodeId, OpId, RequestId};
use netsplit_sim::protocol::{Context, Effect, Input, Operation, Refusal, Reply, Request, Update, Value};

use crate::support::replica_alone::{EffectList, Replica, notes, sent};

/// Three replicas with R = W = 1, and clients that carry their causal dependencies.
struct CausalCluster {
    replicas: [Replica; 3],
    asked: u32,
}

impl CausalCluster {
    fn new() -> Self {
        let config = LeaderlessConfig { r: 1, w: 1, causal: true, ..LeaderlessConfig::default() };
        Self { replicas: [1, 2, 3].map(|id| Replica::of_three(id, &config)), asked: 0 }
    }

    fn at(&mut self, node: u8) -> &mut Replica {
        &mut self.replicas[usize::from(node) - 1]
    }

    /// Submits a client request with the dependencies `past`. Returns all effects, including those after the disk
    /// write.
    fn ask(&mut self, node: u8, key: &str, update: Update, past: &[Context]) -> EffectList {
        self.asked += 1;
        let id = RequestId { client: ClientId(0), op: OpId(self.asked), attempt: 1 };
        let operation = Operation { key: key.into(), update };
        let bytes = (!past.is_empty()).then(|| postcard::to_vec(past).expect("contexts can be written").into());
        let request = Request { id, operation, session: None, context: Context(bytes) };
        let mut effects = self.at(node).feed(Input::Request(Box::new(request)));
        effects.extend(self.at(node).sync());
        effects
    }

    fn write(&mut self, node: u8, (key, value): (&str, i64), past: &[Context]) -> (Vec<LeaderlessMessage>, Context) {
        let effects = self.ask(node, key, Update::Write(Value::Int(value)), past);
        let puts = sent(&effects).into_iter().filter(|(to, ..)| *to == 3 || (node == 3 && *to == 1));
        (puts.map(|(_, body, _)| body).collect(), client_reply(&effects).expect("one copy is enough").1)
    }

    /// Delivers a message to a replica. Returns what it sends, including after the disk write.
    fn receive(&mut self, node: u8, from: u8, body: &LeaderlessMessage) -> Vec<(u8, LeaderlessMessage)> {
        let mut effects = self.at(node).receive(from, body.clone());
        effects.extend(self.at(node).sync());
        sent(&effects).into_iter().map(|(to, body, _)| (to, body)).collect()
    }

    fn holds(&mut self, node: u8, key: &str) -> Vec<Value> {
        netsplit_sim::protocol::Protocol::values(&self.at(node).process, &key.into())
    }
}

/// The values and the causal context in the reply to the client.
fn client_reply(effects: &EffectList) -> Option<(Vec<Value>, Context)> {
    effects.iter().find_map(|effect| match effect {
        Effect::Reply { reply: Reply::Done { values, context, .. }, .. } => Some((values.clone(), context.clone())),
        _ => None,
    })
}

#[test]
fn a_write_is_held_back_while_its_dependency_is_fetched() {
    let mut three = CausalCluster::new();
    let (question, _) = three.write(1, ("question", 1), &[]);
    three.receive(2, 1, &question[0]);
    let (found, seen) = client_reply(&three.ask(2, "question", Update::Read, &[])).expect("it is there");
    assert_eq!(found, [Value::Int(1)]);
    let (answer, _) = three.write(2, ("answer", 2), &[seen]);

    let said = three.receive(3, 2, &answer[0]);
    assert_eq!(said, [(2, LeaderlessMessage::Lacks { keys: vec!["question".into()] })], "and nothing is acknowledged");
    assert_eq!(three.holds(3, "answer"), []);

    let causes = three.receive(2, 3, &said[0].1);
    let said = three.receive(3, 2, &causes[0].1);
    assert!(matches!(said[..], [(2, LeaderlessMessage::PutAck { .. })]), "{said:?}");
    assert_eq!([three.holds(3, "question"), three.holds(3, "answer")], [[Value::Int(1)], [Value::Int(2)]]);
}

#[test]
fn mutually_dependent_versions_are_applied_in_one_disk_write() {
    let mut three = CausalCluster::new();
    let (_, one) = three.write(1, ("x", 1), &[]);
    let (_, two) = three.write(1, ("y", 2), &[one]);
    let (x, three_) = three.write(1, ("x", 3), &[two]);
    let (y, _) = three.write(1, ("y", 4), &[three_]);

    // The first versions of both keys are overwritten by now: x depends on a version of y that is only available as one
    // that depends on x.
    three.receive(3, 1, &x[0]);
    assert_eq!(three.holds(3, "x"), []);
    let effects = three.at(3).receive(1, y[0].clone());
    let written = |effect: &Effect<_>| match effect {
        Effect::Persist { change: LeaderlessChange::Together(changes), .. } => Some(changes.len()),
        _ => None,
    };
    assert_eq!(effects.iter().filter_map(written).collect::<Vec<_>>(), [2]);
    assert_eq!([three.holds(3, "x"), three.holds(3, "y")], [[Value::Int(3)], [Value::Int(4)]]);
}

#[test]
fn a_request_waits_until_the_replica_has_the_clients_dependencies() {
    let mut three = CausalCluster::new();
    let (put, wrote) = three.write(1, ("x", 1), &[]);
    let effects = three.ask(2, "x", Update::Read, std::slice::from_ref(&wrote));
    assert_eq!(client_reply(&effects), None);
    assert!(notes(&effects).iter().any(|note| matches!(note, LeaderlessNote::Behind { .. })));
    let mut effects = three.at(2).receive(1, put[0].clone());
    effects.extend(three.at(2).sync());
    assert_eq!(client_reply(&effects).map(|(values, _)| values), Some(vec![Value::Int(1)]));

    // If the dependency never arrives, the request is eventually rejected and has no effect.
    let effects = three.ask(3, "y", Update::Write(Value::Int(2)), &[wrote]);
    assert_eq!(client_reply(&effects), None);
    three.at(3).advance_ms(500);
    let effects = three.at(3).feed(Input::Timer(DEADLINE_TIMER));
    let is_refusal =
        |effect: &Effect<_>| matches!(effect, Effect::Reply { reply: Reply::Refused(Refusal::Unavailable), .. });
    assert!(effects.iter().any(is_refusal));
    assert_eq!(three.holds(3, "y"), []);
}

#[test]
fn a_write_supersedes_its_dependencies_despite_a_slow_clock() {
    let mut three = CausalCluster::new();
    three.at(1).advance_ms(10_000);
    let (put, wrote) = three.write(1, ("x", 1), &[]);
    three.receive(2, 1, &put[0]);
    let (later, _) = three.write(2, ("x", 2), &[wrote]);
    assert_eq!(three.holds(2, "x"), [Value::Int(2)]);
    three.receive(1, 2, &later[0]);
    assert_eq!(three.holds(1, "x"), [Value::Int(2)]);
}

#[test]
fn held_back_writes_are_lost_in_a_crash() {
    let mut three = CausalCluster::new();
    let (_, one) = three.write(1, ("x", 1), &[]);
    let (y, _) = three.write(1, ("y", 2), &[one]);
    three.receive(3, 1, &y[0]);
    assert_eq!(three.at(3).process.held_back().map(|(from, ..)| from).collect::<Vec<_>>(), [NodeId(1)]);
    three.at(3).restart();
    assert_eq!(three.at(3).process.held_back().count(), 0);
}
