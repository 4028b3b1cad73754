//! A checker gives the same verdict on a simulated run and on that run's exported history.

use std::fs;

use netsplit_check::{
    Completion, Dialect, EventLine, Guarantee, History, HistoryDialect, LineReader, Model, Observed, OpRequest, Setup,
    linearizable, lost_writes, session_guarantee,
};
use netsplit_format as format;
use netsplit_session::session::run_scenario;
use netsplit_sim::base::{ClientId, Moment, OpId, RecordId, SimTime};
use netsplit_sim::protocol::{Operation, Refusal, Update, Value};
use netsplit_sim::sim::{Kind, Outcome, Record};

/// Exports a history as JSON lines and parses it again.
fn reread(history: &History, dialect: Dialect, reading: HistoryDialect) -> Observed {
    let mut reader = LineReader::new(Model::Any, reading);
    for (at, event) in history.events(dialect, 8).enumerate() {
        let line = serde_json::to_string(&event).expect("an event is JSON");
        let line: EventLine = serde_json::from_str(&line).expect("its line is an event");
        reader.add_line(at + 1, line).expect("it fits");
    }
    reader.finish().0
}

/// The operations in a comparable form, with each session id replaced by the index of the session's first operation.
fn normalized(observed: &Observed) -> Vec<(usize, String, Option<usize>, usize)> {
    let ops = observed.ops();
    let first = |session: u64| ops.iter().position(|op| op.session == session).unwrap_or(0);
    ops.iter().map(|op| (op.invoked, op.to_string(), op.end.as_ref().map(|end| end.0), first(op.session))).collect()
}

fn without_mismatches(observed: &Observed) -> Observed {
    let mut other = Observed::new();
    for (op, is_end) in observed.events() {
        let seen = &observed.ops()[op];
        if !is_end {
            other.invoke(seen.session, seen.key.clone(), seen.ask.clone());
            continue;
        }
        let (_, end) = seen.end.clone().expect("it ends");
        let is_mismatch = end == Completion::Ok(netsplit_check::OpResponse::Mismatch);
        other.complete(op, if is_mismatch { Completion::Failed } else { end });
    }
    other
}

fn compare(history: &History, setup: &Setup) {
    let own = Observed::from_history(history);
    let exact = [
        reread(history, Dialect::Plain, HistoryDialect::Plain),
        reread(history, Dialect::Plain, HistoryDialect::Jepsen),
        reread(history, Dialect::Jepsen, HistoryDialect::Porcupine),
    ];
    for other in &exact {
        assert_eq!(normalized(&own), normalized(other));
        assert_eq!(linearizable(&own, setup), linearizable(other, setup));
        assert_eq!(lost_writes(&own, setup, None), lost_writes(other, setup, None));
        for guarantee in Guarantee::ALL {
            assert_eq!(session_guarantee(&own, guarantee, setup), session_guarantee(other, guarantee, setup));
        }
    }
    // Read the way Knossos would, a compare-and-set mismatch carries no information.
    let weaker = reread(history, Dialect::Jepsen, HistoryDialect::Jepsen);
    assert_eq!(normalized(&without_mismatches(&own)), normalized(&weaker));
}

#[test]
fn a_run_gets_one_verdict_in_memory_and_from_its_file() {
    let mut mismatches = 0;
    for id in ["random-faults", "leader-isolated"] {
        let path = format!("{}/../../assets/scenarios/{id}.toml", env!("CARGO_MANIFEST_DIR"));
        let source = fs::read(&path).expect("the scenario is there");
        let scenario = format::parse(&source, &path, Some(id)).expect("the scenario is good");
        let mut setup = Setup::new(Model::Any);
        for (key, value) in &scenario.world.data {
            setup.data.insert(key.name().clone(), value.into());
        }
        for seed in 1..=4 {
            let report = run_scenario(&scenario, seed, scenario.until, |_: SimTime| true);
            let history = report.cluster.history();
            assert!(!history.operations().is_empty(), "{id} has clients");
            compare(&history, &setup);
            let own = Observed::from_history(&history);
            mismatches += own.ops().iter().filter(|op| matches!(op.ask, OpRequest::CompareAndSet { .. })).count();
            // In `random-faults`, a client without a session retries after a timeout, so an operation may be applied
            // twice.
            let verdict = linearizable(&own, &setup);
            assert!(id == "random-faults" || verdict.is_satisfied(), "{id} with seed {seed}: {verdict:?}");
        }
    }
    assert!(mismatches > 0, "no run had a compare-and-set");
}

/// The same history with every unknown outcome recorded as a failure.
fn unknown_as_failed(observed: &Observed) -> Observed {
    let mut other = Observed::new();
    for (op, is_end) in observed.events() {
        let seen = &observed.ops()[op];
        match seen.end.clone().filter(|_| is_end) {
            None => {
                other.invoke(seen.session, seen.key.clone(), seen.ask.clone());
            }
            Some((_, end)) => other.complete(op, if end == Completion::Unknown { Completion::Failed } else { end }),
        }
    }
    other
}

/// A write with an unknown outcome may take effect later. Recording it as failed makes a correct store look faulty.
#[test]
fn recording_an_unknown_outcome_as_failed_causes_a_false_violation() {
    let path = format!("{}/../../assets/scenarios/partial-write.toml", env!("CARGO_MANIFEST_DIR"));
    let source = fs::read(&path).expect("the scenario is there");
    let scenario = format::parse(&source, &path, Some("partial-write")).expect("the scenario is good");
    let mut setup = Setup::new(Model::Any);
    for (key, value) in &scenario.world.data {
        setup.data.insert(key.name().clone(), value.into());
    }
    let report = run_scenario(&scenario, scenario.seed, scenario.until, |_: SimTime| true);
    let own = Observed::from_history(&report.cluster.history());
    assert!(own.ops().iter().any(|op| matches!(op.end, Some((_, Completion::Unknown)))), "Ann does not know");
    assert!(linearizable(&own, &setup).is_satisfied());
    assert!(linearizable(&unknown_as_failed(&own), &setup).violation().is_some());
}

/// A history built from synthetic trace records.
fn history(kinds: Vec<Kind<(), ()>>) -> History {
    History::from_trace(kinds.into_iter().zip(0..).map(|(kind, at)| {
        let moment = Moment { time: SimTime(at), events: at };
        Record { id: RecordId(at), cause: None, moment, kind }
    }))
}

fn invoked(op: u32, client: u8, update: Update) -> Kind<(), ()> {
    Kind::Invoked { op: OpId(op), client: ClientId(client), operation: Operation { key: "x".into(), update } }
}

fn ended(op: u32, values: Vec<Value>, swapped: bool) -> Kind<(), ()> {
    Kind::Ended { op: OpId(op), outcome: Outcome::Ok { values, swapped } }
}

#[test]
fn a_violation_survives_export() {
    let cas = Update::CompareAndSet { expect: Some(Value::Int(1)), value: Value::Int(2) };
    let kinds = vec![
        invoked(1, 0, Update::Write(Value::Int(1))),
        invoked(2, 0, Update::Read),
        ended(1, vec![], true),
        Kind::Ended { op: OpId(2), outcome: Outcome::Unknown },
        invoked(3, 1, cas.clone()),
        Kind::Ended { op: OpId(3), outcome: Outcome::Failed(Refusal::Unavailable) },
        invoked(4, 0, Update::Read),
        ended(4, vec![], true),
        invoked(5, 1, cas),
        ended(5, vec![], false),
    ];
    let (history, setup) = (history(kinds), Setup::new(Model::Any).with_initial(netsplit_check::Datum::Nil));
    compare(&history, &setup);
    let own = Observed::from_history(&history);
    let violation = |verdict: Option<&netsplit_check::Violation>| verdict.map(|violation| violation.event);
    assert_eq!(violation(linearizable(&own, &setup).violation()), Some(7), "the read found nothing");
    let verdict = session_guarantee(&own, Guarantee::ReadYourWrites, &setup);
    assert_eq!(violation(verdict.violation()), Some(7), "though it is another process of the same client");
    let jepsen = reread(&history, Dialect::Jepsen, HistoryDialect::Jepsen);
    assert!(linearizable(&jepsen, &setup).is_violated(), "`absent` says what a null does not");
}

#[test]
fn siblings_are_not_a_single_value() {
    let two = vec![Value::Int(1), Value::Int(2)];
    let kinds = vec![
        invoked(1, 0, Update::Write(Value::Int(1))),
        ended(1, vec![], true),
        invoked(2, 0, Update::Read),
        ended(2, two, true),
    ];
    let (history, setup) = (history(kinds), Setup::new(Model::Any).with_initial(netsplit_check::Datum::Nil));
    compare(&history, &setup);
    let own = Observed::from_history(&history);
    assert!(linearizable(&own, &setup).is_violated());
    assert!(session_guarantee(&own, Guarantee::ReadYourWrites, &setup).is_satisfied(), "its write is one of them");
}
