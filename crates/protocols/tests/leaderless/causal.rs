//! Causal order across keys: what rests on something else is shown only with it, and clients find again what they have seen.

use netsplit_protocols::leaderless::node::{
    DEADLINE_TIMER, LeaderlessChange, LeaderlessConfig, LeaderlessMessage, LeaderlessNote,
};
use netsplit_sim::base::{ClientId, NodeId, OpId, RequestId};
use netsplit_sim::protocol::{Context, Effect, Input, Operation, Refusal, Reply, Request, Update, Value};

use crate::support::replica_alone::{Outcome, Replica, notes, sent};

/// Three replicas that answer alone, and clients that carry their past.
struct Three {
    replicas: [Replica; 3],
    asked: u32,
}

impl Three {
    fn new() -> Self {
        let config = LeaderlessConfig { r: 1, w: 1, causal: true, ..LeaderlessConfig::default() };
        Self { replicas: [1, 2, 3].map(|id| Replica::of_three(id, &config)), asked: 0 }
    }

    fn at(&mut self, node: u8) -> &mut Replica {
        &mut self.replicas[usize::from(node) - 1]
    }

    /// A client asks. Gives all that comes of it, also once it is on disk.
    fn ask(&mut self, node: u8, key: &str, update: Update, past: &[Context]) -> Outcome {
        self.asked += 1;
        let id = RequestId { client: ClientId(0), op: OpId(self.asked), attempt: 1 };
        let operation = Operation { key: key.into(), update };
        let bytes = (!past.is_empty()).then(|| postcard::to_allocvec(past).expect("contexts can be written").into());
        let request = Request { id, operation, session: None, context: Context(bytes) };
        let mut effects = self.at(node).feed(Input::Request(Box::new(request)));
        effects.extend(self.at(node).sync());
        effects
    }

    fn write(&mut self, node: u8, (key, value): (&str, i64), past: &[Context]) -> (Vec<LeaderlessMessage>, Context) {
        let effects = self.ask(node, key, Update::Write(Value::Int(value)), past);
        let puts = sent(&effects).into_iter().filter(|(to, ..)| *to == 3 || (node == 3 && *to == 1));
        (puts.map(|(_, body, _)| body).collect(), told(&effects).expect("one copy is enough").1)
    }

    /// A replica hears something. Gives what it sends, also once it is on disk.
    fn hear(&mut self, node: u8, from: u8, body: &LeaderlessMessage) -> Vec<(u8, LeaderlessMessage)> {
        let mut effects = self.at(node).hear(from, body.clone());
        effects.extend(self.at(node).sync());
        sent(&effects).into_iter().map(|(to, body, _)| (to, body)).collect()
    }

    fn holds(&mut self, node: u8, key: &str) -> Vec<Value> {
        netsplit_sim::protocol::Protocol::values(&self.at(node).process, &key.into())
    }
}

/// What the client is told, and what it is given to hand back.
fn told(effects: &Outcome) -> Option<(Vec<Value>, Context)> {
    effects.iter().find_map(|effect| match effect {
        Effect::Reply { reply: Reply::Done { values, context, .. }, .. } => Some((values.clone(), context.clone())),
        _ => None,
    })
}

#[test]
fn an_answer_waits_for_its_question_and_asks_for_it() {
    let mut three = Three::new();
    let (question, _) = three.write(1, ("question", 1), &[]);
    three.hear(2, 1, &question[0]);
    let (found, seen) = told(&three.ask(2, "question", Update::Read, &[])).expect("it is there");
    assert_eq!(found, [Value::Int(1)]);
    let (answer, _) = three.write(2, ("answer", 2), &[seen]);

    let said = three.hear(3, 2, &answer[0]);
    assert_eq!(said, [(2, LeaderlessMessage::Lacks { keys: vec!["question".into()] })], "and nothing is acknowledged");
    assert_eq!(three.holds(3, "answer"), []);

    let causes = three.hear(2, 3, &said[0].1);
    let said = three.hear(3, 2, &causes[0].1);
    assert!(matches!(said[..], [(2, LeaderlessMessage::PutAck { .. })]), "{said:?}");
    assert_eq!([three.holds(3, "question"), three.holds(3, "answer")], [[Value::Int(1)], [Value::Int(2)]]);
}

#[test]
fn what_rests_on_each_other_comes_together_and_is_one_write_to_the_disk() {
    let mut three = Three::new();
    let (_, one) = three.write(1, ("x", 1), &[]);
    let (_, two) = three.write(1, ("y", 2), &[one]);
    let (x, three_) = three.write(1, ("x", 3), &[two]);
    let (y, _) = three.write(1, ("y", 4), &[three_]);

    // The first versions of both are gone by now: x rests on a y that comes only with one that rests on x.
    three.hear(3, 1, &x[0]);
    assert_eq!(three.holds(3, "x"), []);
    let effects = three.at(3).hear(1, y[0].clone());
    let written = |effect: &Effect<_>| match effect {
        Effect::Persist { change: LeaderlessChange::Together(changes), .. } => Some(changes.len()),
        _ => None,
    };
    assert_eq!(effects.iter().filter_map(written).collect::<Vec<_>>(), [2]);
    assert_eq!([three.holds(3, "x"), three.holds(3, "y")], [[Value::Int(3)], [Value::Int(4)]]);
}

#[test]
fn a_client_that_has_seen_more_waits_until_it_is_here() {
    let mut three = Three::new();
    let (put, wrote) = three.write(1, ("x", 1), &[]);
    let effects = three.ask(2, "x", Update::Read, std::slice::from_ref(&wrote));
    assert_eq!(told(&effects), None);
    assert!(notes(&effects).iter().any(|note| matches!(note, LeaderlessNote::Behind { .. })));
    let mut effects = three.at(2).hear(1, put[0].clone());
    effects.extend(three.at(2).sync());
    assert_eq!(told(&effects).map(|(values, _)| values), Some(vec![Value::Int(1)]));

    // Where it does not come the client is refused in the end, and nothing is done.
    let effects = three.ask(3, "y", Update::Write(Value::Int(2)), &[wrote]);
    assert_eq!(told(&effects), None);
    three.at(3).pass(500);
    let effects = three.at(3).feed(Input::Timer(DEADLINE_TIMER));
    let is_refusal =
        |effect: &Effect<_>| matches!(effect, Effect::Reply { reply: Reply::Refused(Refusal::Unavailable), .. });
    assert!(effects.iter().any(is_refusal));
    assert_eq!(three.holds(3, "y"), []);
}

#[test]
fn a_slow_clock_does_not_hide_a_write_behind_what_its_writer_had_seen() {
    let mut three = Three::new();
    three.at(1).pass(10_000);
    let (put, wrote) = three.write(1, ("x", 1), &[]);
    three.hear(2, 1, &put[0]);
    let (later, _) = three.write(2, ("x", 2), &[wrote]);
    assert_eq!(three.holds(2, "x"), [Value::Int(2)]);
    three.hear(1, 2, &later[0]);
    assert_eq!(three.holds(1, "x"), [Value::Int(2)]);
}

#[test]
fn what_is_kept_back_is_forgotten_in_a_crash_and_was_acknowledged_to_nobody() {
    let mut three = Three::new();
    let (_, one) = three.write(1, ("x", 1), &[]);
    let (y, _) = three.write(1, ("y", 2), &[one]);
    three.hear(3, 1, &y[0]);
    assert_eq!(three.at(3).process.held_back().map(|(from, ..)| from).collect::<Vec<_>>(), [NodeId(1)]);
    three.at(3).restart();
    assert_eq!(three.at(3).process.held_back().count(), 0);
}
