//! The grow-only set checkers: elements that are stable, lost or never read.

use std::fs;

use netsplit_check::{
    Datum, ElementOutcome, EventLine, HistoryDialect, LineReader, Model, Observed, SetFull, SetMember, Setup,
    Undecided, Verdict, causal_reverse, set_full,
};
use netsplit_sim::base::SimDuration;
use netsplit_test_support::oracle;
use serde_json::Value;

use crate::histories::{parse_history, setup};

fn check_set_full(observed: &Observed) -> SetFull {
    set_full(observed, &setup(Model::Set, "nil"))
}

fn elements<'f>(fates: impl IntoIterator<Item = &'f ElementOutcome>) -> Vec<Datum> {
    fates.into_iter().map(|fate| fate.member.1.clone()).collect()
}

fn names<'m>(members: impl IntoIterator<Item = &'m SetMember>) -> Vec<Datum> {
    members.into_iter().map(|(_, member)| member.clone()).collect()
}

#[test]
fn each_element_is_classified_as_stable_lost_or_never_read() {
    let events = [
        "@0",
        "0 inc s 1",
        "@1",
        "0 ok",
        "@2",
        "0 inc s 2",
        "@3",
        "0 ok",
        "@4",
        "0 inc s 3",
        "@5",
        "0 info",
        "@10",
        "1 r s",
        "@11",
        "1 ok 1,",
        "@20",
        "1 r s",
        "@21",
        "1 ok 2,",
    ];
    let observed = parse_history(&events);
    let all = check_set_full(&observed);
    assert_eq!((elements(&all.stable), elements(&all.lost)), (vec![2.into()], vec![1.into()]));
    assert_eq!(names(&all.never_read), [3.into()], "nobody knows that it was ever there");
    let stable = &all.stable[0];
    assert_eq!((stable.known, stable.last_other, stable.last, stable.is_late), (1, Some(3), 4, true));
    assert_eq!(stable.latency, Some(SimDuration::from_millis(7)), "missed 7 ms after its acknowledgement");
    assert_eq!((elements(all.stale()), all.latencies()), (vec![2.into()], vec![SimDuration::from_millis(7)]));
    let verdict = all.verdict(&observed);
    let violation = verdict.violation().expect("an element is lost");
    assert_eq!((violation.operation, &violation.against[..]), (4, &[0, 3][..]));
    let good = parse_history(&[&events[..], &["1 r s", "1 ok 1,2"]].concat());
    assert!(check_set_full(&good).verdict(&good).is_satisfied(), "it has come back for good");
}

#[test]
fn an_unacknowledged_element_that_was_read_can_be_lost() {
    let unknown = parse_history(&["0 inc s 1", "0 info", "1 r s", "1 ok 1,", "1 r s", "1 ok nil"]);
    assert_eq!(elements(&check_set_full(&unknown).lost), [1.into()], "somebody has seen it");
    let beside = parse_history(&["1 r s", "0 inc s 1", "0 ok", "1 ok nil"]);
    let all = check_set_full(&beside);
    assert_eq!(names(&all.never_read), [1.into()], "the read had begun before");
    assert_eq!(all.verdict(&beside), Verdict::Undecided(Undecided::NothingStable));
}

#[test]
fn duplicate_and_unexpected_elements_are_violations() {
    let doubled = parse_history(&["0 inc s 1", "0 ok", "1 r s", "1 ok 1,1"]);
    assert_eq!(names(check_set_full(&doubled).duplicated.keys()), [1.into()]);
    assert!(check_set_full(&doubled).verdict(&doubled).is_violated());
    let odd = parse_history(&["0 inc s 1", "0 ok", "1 r s", "1 ok 1,7"]);
    assert_eq!(names(check_set_full(&odd).unexpected.keys()), [7.into()]);
    assert!(check_set_full(&odd).verdict(&odd).is_violated());
    let initial = set_full(&odd, &setup(Model::Set, "7,"));
    assert!(initial.verdict(&odd).is_satisfied(), "it was there at the start");
}

#[test]
fn elements_that_may_have_been_removed_are_skipped() {
    let taken = parse_history(&["0 inc s 1", "0 ok", "0 inc s 2", "0 ok", "0 exc s 1", "0 ok", "1 r s", "1 ok 2,"]);
    let all = check_set_full(&taken);
    assert_eq!((elements(&all.stable), elements(&all.lost)), (vec![2.into()], vec![]));
    assert_eq!(all.verdict(&taken), Verdict::Undecided(Undecided::NotASet));
    let register = parse_history(&["0 w x 1", "0 ok"]);
    assert_eq!(check_set_full(&register).verdict(&register), Verdict::Undecided(Undecided::NotASet));
    let tight = Setup { budget: 1, ..setup(Model::Set, "nil") };
    assert_eq!(set_full(&taken, &tight).verdict(&taken), Verdict::Undecided(Undecided::Budget(1)));
}

#[test]
fn an_element_seen_without_an_earlier_one_is_a_causal_reverse() {
    let reversed = |events: &[&str]| causal_reverse(&parse_history(events), &setup(Model::Set, "nil"));
    let two = ["0 inc s 1", "0 ok", "0 inc s 2", "0 ok", "1 r s"];
    let verdict = reversed(&[&two[..], &["1 ok 2,"]].concat());
    let violation = verdict.violation().expect("1 was there before 2");
    assert_eq!((violation.operation, &violation.against[..]), (2, &[0, 1][..]));
    assert!(reversed(&[&two[..], &["1 ok 1,"]].concat()).is_satisfied(), "that is stale, and not reversed");
    assert!(reversed(&[&two[..], &["1 ok 1,2"]].concat()).is_satisfied());
    let beside = ["0 inc s 1", "1 inc s 2", "0 ok", "1 ok", "2 r s", "2 ok 2,"];
    assert!(reversed(&beside).is_satisfied(), "at the same time");
    let again = ["2 inc s 2", "2 info", "0 inc s 1", "0 ok", "0 inc s 2", "0 ok", "1 r s", "1 ok 2,"];
    assert!(reversed(&again).is_satisfied(), "somebody had asked for 2 before");
    assert_eq!(reversed(&["0 w x 1", "0 ok"]), Verdict::Undecided(Undecided::NotASet));
}

/// The cases in a file of Jepsen's tests: each one's id, history and expected result.
pub(crate) fn cases(file: &str, model: Model) -> Vec<(String, Observed, Value)> {
    let path = oracle(&format!("jepsen/{file}"));
    let text = fs::read_to_string(path).expect("the cases are there");
    let case = |line: &str| {
        let case: Value = serde_json::from_str(line).expect("it is a case");
        let mut reader = LineReader::new(model, HistoryDialect::Jepsen);
        for (at, event) in case["history"].as_array().expect("a history is a list").iter().enumerate() {
            let mut event = event.clone();
            event["time"] = (event["time_ms"].as_u64().expect("a time is a number") * 1_000_000).into();
            if model == Model::Set && event["f"] == "write" {
                event["f"] = "add".into();
                // In these files, one process has several writes pending at once.
                event["process"] = format!("{}, {}", event["process"], event["value"]).into();
            }
            let line: EventLine = serde_json::from_value(event).expect("it is an event");
            reader.add_line(at + 1, line).expect("it fits");
        }
        (case["id"].as_str().expect("an id is text").to_owned(), reader.finish().0, case["expect"].clone())
    };
    let cases: Vec<_> = text.lines().map(case).collect();
    println!("{file}: {} cases", cases.len());
    assert!(!cases.is_empty());
    cases
}

fn list(value: &Value) -> Vec<Datum> {
    let mut list: Vec<Datum> = serde_json::from_value(value.clone()).expect("it is a list");
    list.sort_unstable();
    list
}

/// A percentile of durations as Jepsen computes it, in whole milliseconds.
fn percentile(lengths: &[SimDuration], share: f64) -> u64 {
    lengths[((lengths.len() as f64 * share) as usize).min(lengths.len() - 1)].0 / 1_000
}

#[test]
#[ignore = "needs NETSPLIT_ORACLES"]
fn jepsen_s_sets_get_their_verdicts() {
    for (id, observed, expect) in cases("set_full_vectors.dev.jsonl", Model::Set) {
        let all = check_set_full(&observed);
        assert_eq!(elements(&all.lost), list(&expect["lost"]), "{id}");
        assert_eq!(elements(all.stale()), list(&expect["stale"]), "{id}");
        assert_eq!(names(&all.never_read), list(&expect["never_read"]), "{id}");
        assert_eq!(all.stable.len() as u64, expect["stable_count"], "{id}");
        let valid = match all.verdict(&observed) {
            Verdict::Satisfied(()) => true.into(),
            Verdict::Violated(_) => false.into(),
            Verdict::Undecided(_) => Value::from("unknown"),
        };
        assert_eq!(valid, expect["valid"], "{id}");
        let mut lost: Vec<SimDuration> = all.lost.iter().filter_map(|fate| fate.latency).collect();
        lost.sort_unstable();
        for (name, lengths) in [("stable_latencies", all.latencies()), ("lost_latencies", lost)] {
            for (share, ms) in expect[name].as_object().into_iter().flatten() {
                assert_eq!(percentile(&lengths, share.parse().expect("a number")), *ms, "{id}: {name} {share}");
            }
        }
    }
}

#[test]
#[ignore = "needs NETSPLIT_ORACLES"]
fn jepsen_s_last_reads_get_their_verdicts() {
    for (id, observed, expect) in cases("final_set_vectors.jsonl", Model::Set) {
        let all = check_set_full(&observed);
        assert_eq!(elements(&all.stable), list(&expect["ok"]), "{id}");
        assert_eq!(elements(&all.lost), list(&expect["lost"]), "{id}");
        assert_eq!(names(all.unexpected.keys()), list(&expect["unexpected"]), "{id}");
        let is_recovered = |fate: &&ElementOutcome| observed.ops()[fate.known].ask == netsplit_check::OpRequest::Read;
        assert_eq!(elements(all.stable.iter().filter(is_recovered)), list(&expect["recovered"]), "{id}");
        assert_eq!(Value::from(!all.verdict(&observed).is_violated()), expect["valid"], "{id}");
    }
}

#[test]
#[ignore = "needs NETSPLIT_ORACLES"]
fn jepsen_s_reversed_causes_get_their_verdicts() {
    for (id, observed, expect) in cases("causal_reverse_vectors.dev.jsonl", Model::Set) {
        let verdict = causal_reverse(&observed, &setup(Model::Set, "nil"));
        assert_eq!(Value::from(verdict.is_satisfied()), expect["valid"], "{id}: {verdict:?}");
    }
}
