//! Ambiguous histories: the checker never silently judges input that it may have misunderstood.

use serde_json::Value;

use super::program::{check, code_and_output, event, file};

/// Checks a history file and returns the exit code and the combined output.
fn run_check(name: &str, lines: &[String], arguments: &[&str]) -> (Option<i32>, String) {
    let path = file(name, &lines.iter().map(String::as_str).collect::<Vec<_>>());
    let output = check(&[&[path.as_str()], arguments].concat());
    let (code, out, err) = code_and_output(&output);
    (code, format!("{out}{err}").replace(&path, "FILE"))
}

/// A write followed by a read, by one process.
fn write_then_read(wrote: &str, asked: &str, read: &str) -> Vec<String> {
    [("invoke", "write", wrote), ("ok", "write", wrote), ("invoke", "read", asked), ("ok", "read", read)]
        .map(|(kind, f, value)| event(3, kind, f, value))
        .to_vec()
}

#[test]
fn jepsen_independent_key_pairs_are_split_and_the_verdict_says_so() {
    let lines =
        [write_then_read("[7,\"a\"]", "[7,null]", "[7,\"a\"]"), write_then_read("[8,\"b\"]", "[8,null]", "[8,\"b\"]")]
            .concat();
    let more = [&lines[..], &write_then_read("[7,\"c\"]", "[8,null]", "[8,\"b\"]")].concat();
    let (code, out) = run_check("pairs.jsonl", &more, &["--model", "register"]);
    assert_eq!(code, Some(0), "{out}");
    assert!(out.contains("6 operations, 1 session, 2 keys") && out.contains("--keep-pairs"), "{out}");
    assert_eq!(run_check("pairs-kept.jsonl", &more, &["--model", "register", "--keep-pairs"]).0, Some(1));
    let swaps = [event(1, "invoke", "cas", "[\"k\",[1,2]]"), event(1, "ok", "cas", "[\"k\",[1,2]]")];
    assert_eq!(run_check("pairs-cas.jsonl", &swaps, &["--model", "cas-register", "--init", "1"]).0, Some(0));
    let unknown = [event(1, "invoke", "write", "[\"k\",1]"), event(1, "info", "write", "\":timed-out\"")];
    let (code, out) = run_check("pairs-info.jsonl", &[&unknown[..], &lines].concat(), &["--model", "register"]);
    assert!(code == Some(0) && out.contains("3 keys"), "{out}");
}

#[test]
fn values_that_are_pairs_themselves_stay_whole() {
    let (code, out) = run_check("whole.jsonl", &write_then_read("[3,1]", "null", "[3,1]"), &["--model", "register"]);
    assert!(code == Some(0) && out.contains("1 key;") && !out.contains("--keep-pairs"), "{out}");
    let set = [("invoke", "add", "1"), ("ok", "add", "1"), ("invoke", "read", "null"), ("ok", "read", "[1]")];
    let set = set.map(|(kind, f, value)| event(0, kind, f, value));
    assert_eq!(run_check("whole-set.jsonl", &set, &["--model", "set"]).0, Some(0));
}

fn with_key(key: &str, event: &str) -> String {
    event.replacen('{', &format!("{{\"key\":{key},"), 1)
}

#[test]
fn a_key_on_a_completion_is_adopted_or_must_match_the_invocation() {
    let late: Vec<String> = [write_then_read("1", "null", "1"), write_then_read("2", "null", "2")]
        .iter()
        .zip(["5", "\"six\""])
        .flat_map(|(lines, key)| lines.iter().map(move |line| (line, key)))
        .map(|(line, key)| if line.contains("\"ok\"") { with_key(key, line) } else { line.clone() })
        .collect();
    let (code, out) = run_check("late-key.jsonl", &late, &["--model", "linearizable"]);
    assert!(code == Some(0) && out.contains("2 keys"), "{out}");
    let never = [&late[..], &[event(9, "invoke", "write", "3")]].concat();
    let (code, out) = run_check("no-key.jsonl", &never, &["--model", "linearizable"]);
    assert!(code == Some(2) && out.contains("FILE:9: this operation has no `key`"), "{out}");
    let other = [with_key("\"a\"", &late[0]), with_key("\"b\"", &write_then_read("1", "null", "1")[1])];
    let (code, out) = run_check("other-key.jsonl", &other, &["--model", "linearizable"]);
    assert!(code == Some(2) && out.contains("FILE:2: this ends on `key` b"), "{out}");
    assert!(out.contains("began on `key` a in line 1"), "{out}");
}

#[test]
fn an_operation_of_another_model_names_that_model() {
    let set = [("invoke", "add", "4"), ("ok", "add", "4"), ("invoke", "read", "null"), ("ok", "read", "[4]")];
    let set = set.map(|(kind, f, value)| event(0, kind, f, value));
    for (model, line) in [("linearizable", 4), ("sequential", 4), ("counter", 4), ("register", 1)] {
        let (code, out) = run_check("a-set.jsonl", &set, &["--model", model]);
        assert!(code == Some(2) && out.contains(&format!("FILE:{line}: ")) && out.contains("--model set"), "{out}");
    }
    let lists = [event(0, "invoke", "txn", "[[\"r\",1,null],[\"append\",1,5]]")];
    for model in ["register", "multi-register", "linearizable"] {
        let (code, out) = run_check("lists.jsonl", &lists, &["--model", model]);
        assert!(code == Some(2) && out.contains("list-append") && out.contains("Elle"), "{out}");
    }
}

#[test]
fn registers_may_be_named_by_numbers() {
    let steps = ["[[\"w\",1,5],[\"w\",2,6]]", "[[\"r\",2,6],[\"r\",1,5]]"];
    let lines: Vec<String> =
        steps.iter().flat_map(|steps| ["invoke", "ok"].map(|kind| event(0, kind, "txn", steps))).collect();
    assert_eq!(run_check("numbers.jsonl", &lines, &["--model", "multi-register"]).0, Some(0));
}

#[test]
fn a_read_of_an_unwritten_value_suggests_an_initial_value() {
    let read = [event(0, "invoke", "read", "null"), event(0, "ok", "read", "\"old tea\"")];
    let (code, out) = run_check("start.jsonl", &read, &["--model", "register"]);
    assert!(code == Some(1) && out.contains("nobody wrote \"old tea\""), "{out}");
    assert!(out.contains("say --init '\"old tea\"'"), "{out}");
    assert_eq!(run_check("start.jsonl", &read, &["--model", "register", "--init", "\"old tea\""]).0, Some(0));
    let keyed = read.map(|line| with_key("\"cup\"", &line.replace("\"old tea\"", "0")));
    let (_, out) = run_check("start-key.jsonl", &keyed, &["--model", "regular"]);
    assert!(out.contains("say --init 0, or --data cup=0"), "{out}");
    let (_, out) = run_check("start-known.jsonl", &write_then_read("1", "null", "1")[..2], &["--model", "register"]);
    assert!(!out.contains("--init"), "{out}");
    let txn = ["[[\"r\",\"x\",null]]", "[[\"r\",\"x\",0]]"];
    let txn = [event(0, "invoke", "txn", txn[0]), event(0, "ok", "txn", txn[1])];
    let (code, out) = run_check("start-txn.jsonl", &txn, &["--model", "multi-register"]);
    assert!(code == Some(1) && out.contains("--init '{\"x\": 0}'"), "{out}");
}

#[test]
fn unjudged_reads_of_null_are_counted() {
    let lines = [write_then_read("1", "null", "null"), write_then_read("2", "null", "null")].concat();
    let (code, out) = run_check("null.jsonl", &lines, &["--model", "register"]);
    assert!(code == Some(0) && out.contains("2 reads were not judged") && out.contains("--dialect plain"), "{out}");
    assert_eq!(run_check("null.jsonl", &lines, &["--model", "register", "--dialect", "plain"]).0, Some(1));
    let (_, out) = run_check("null.jsonl", &lines, &["--model", "register", "--json"]);
    let report: Value = serde_json::from_str(&out).expect("it is one JSON object");
    assert_eq!(report["files"][0]["unjudged_reads"], 2);
    assert!(report["files"][0]["notes"][0].as_str().is_some_and(|note| note.contains("--dialect plain")), "{out}");
}

#[test]
fn a_history_without_operations_is_undecided() {
    let nemesis = ["{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"cut\"}".to_owned()];
    for model in ["linearizable", "regular", "acknowledged-writes", "set-full", "causal", "counter"] {
        for (name, lines) in [("none.jsonl", &[][..]), ("nemesis.jsonl", &nemesis[..])] {
            let (code, out) = run_check(name, lines, &["--model", model]);
            assert!(code == Some(3) && out.contains("cannot tell whether"), "{model}: {out}");
            assert!(out.contains("there are no operations to check"), "{model}: {out}");
        }
    }
}

#[test]
fn a_duplicate_element_in_a_set_is_a_violation() {
    let shown = |read: &str| {
        [("invoke", "add", "1"), ("ok", "add", "1"), ("invoke", "read", "null"), ("ok", "read", read)]
            .map(|(kind, f, value)| event(0, kind, f, value))
    };
    for model in ["set", "set-full"] {
        assert_eq!(run_check("once.jsonl", &shown("[1]"), &["--model", model]).0, Some(0), "{model}");
        assert_eq!(run_check("twice.jsonl", &shown("[1,1]"), &["--model", model]).0, Some(1), "{model}");
    }
    let (_, out) = run_check("twice.jsonl", &shown("[1,1]"), &["--model", "set-full"]);
    assert!(out.contains("violated: an element was read twice"), "{out}");
    let (_, out) = run_check("gone.jsonl", &shown("[]"), &["--model", "set-full"]);
    assert!(out.contains("violated: elements were lost"), "{out}");
}

#[test]
fn the_monotonic_reads_verdict_states_its_limits() {
    let back = [
        [event(0, "invoke", "write", "1"), event(0, "ok", "write", "1")],
        [event(0, "invoke", "write", "2"), event(0, "ok", "write", "2")],
        [event(1, "invoke", "read", "null"), event(1, "ok", "read", "2")],
        [event(1, "invoke", "read", "null"), event(1, "ok", "read", "1")],
    ]
    .concat();
    let (code, out) = run_check("back.jsonl", &back, &["--model", "monotonic-reads"]);
    assert!(code == Some(0) && out.contains("monotonic-writes and linearizable find other steps back"), "{out}");
    assert_eq!(run_check("back.jsonl", &back, &["--model", "monotonic-writes"]).0, Some(1));
}
