//! The values of `asked` and `told` in an embed's history. Host pages compare them, so they are released: if the stage needs other
//! words, give it functions of its own. `tests/browser/messages.spec.mjs` pins the rest of the messages.

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Element, Level, LockOp, Operation, Refusal, Update, Value};
use netsplit_sim::sim::Outcome;
use netsplit_view::text::describe::{describe_operation, long_outcome};

fn on_x(update: Update) -> Operation {
    Operation { key: "x".into(), update }
}

#[test]
fn requests_keep_their_wording() {
    for (update, asked) in [
        (Update::Read, "reads x"),
        (Update::ReadAt(Level::Strong), "reads the latest x"),
        (Update::ReadAt(Level::Fast), "reads the nearest x"),
        (Update::Write(Value::Int(5)), "writes x = 5"),
        (Update::Write(Value::Text("a".into())), "writes x = \"a\""),
        (Update::CompareAndSet { expect: None, value: Value::Int(5) }, "swaps x to 5"),
        (Update::Append(Element::Int(5)), "appends 5 to x"),
        (Update::Add(-2), "adds -2 to x"),
        (Update::Delete, "deletes x"),
        (Update::Include(Element::Int(5)), "adds 5 to x"),
        (Update::Exclude(Element::Int(5)), "removes 5 from x"),
        (Update::Lock(LockOp::Acquire), "asks for the x"),
        (Update::Lock(LockOp::KeepAlive(33)), "renews the lease"),
        (Update::Lock(LockOp::Release(33)), "releases the x"),
        (Update::Lock(LockOp::Withdraw(33)), "releases the x"),
        (Update::Lock(LockOp::Save(33)), "saves with 33"),
    ] {
        assert_eq!(describe_operation(&on_x(update)), asked);
    }
}

#[test]
fn responses_keep_their_wording() {
    let ok =
        |numbers: &[i64], swapped| Outcome::Ok { values: numbers.iter().copied().map(Value::Int).collect(), swapped };
    let swap = || Update::CompareAndSet { expect: None, value: Value::Int(5) };
    for (update, outcome, told) in [
        (Update::Read, ok(&[5], true), "reads 5"),
        (Update::Read, ok(&[5, 7], true), "reads 5 and 7"),
        (Update::Read, ok(&[], true), "reads nothing"),
        (Update::Read, Outcome::Unknown, "unknown"),
        (swap(), ok(&[], true), "ok"),
        (swap(), ok(&[7], false), "found 7, not changed"),
        (swap(), Outcome::Unknown, "unknown"),
        (Update::Lock(LockOp::Acquire), ok(&[33], true), "gets 33"),
        (Update::Lock(LockOp::Acquire), ok(&[], false), "not free"),
        (Update::Lock(LockOp::KeepAlive(33)), ok(&[], true), "ok"),
        (Update::Lock(LockOp::KeepAlive(33)), ok(&[], false), "too late"),
    ] {
        assert_eq!(long_outcome(&on_x(update), &outcome), told);
    }
}

#[test]
fn rejections_keep_their_wording() {
    for (refusal, told) in [
        (Refusal::NotLeader { hint: Some(NodeId(2)) }, "rejected, not the leader, try n2"),
        (Refusal::NotLeader { hint: None }, "rejected, not the leader, and no leader is known"),
        (Refusal::Unsupported, "rejected, this system does not support that"),
        (Refusal::WrongType, "rejected, the value has a different type"),
        (Refusal::Unavailable, "rejected, too few replicas reachable"),
        (Refusal::Down, "rejected, the node is down"),
        (Refusal::OldToken { seen: 34 }, "rejected, the storage has seen token 34"),
    ] {
        assert_eq!(long_outcome(&on_x(Update::Delete), &Outcome::Failed(refusal)), told);
    }
}
