//! The witness of a violation, and the report with its picture.

use std::fs;

use serde_json::{Value, json};

use super::program::{check, code_and_output, file};

fn exercise(name: &str) -> String {
    file(name, &["x = 0", "Alice: W(x)1 @1-9", "Bob: R(x)1 @2-4", "Carol: R(x)0 @5-7"])
}

#[test]
fn a_violation_is_printed_with_its_proof() {
    let history = exercise("proof.txt");
    let output = check(&[&history, "--model", "register"]);
    let (code, out, _) = code_and_output(&output);
    let proof = "  Three operations prove it:\n    1. At the start, x held 0.\n    \
                 2. Bob read 1, so Alice’s write of 1 had taken effect by then. (line 3)\n    \
                 3. Carol’s read began after that, and still returned 0. (line 4)\n";
    assert!(code == Some(1) && out.contains(proof), "{out}");

    let output = check(&[&history, "--model", "register", "--json"]);
    let report: Value = serde_json::from_slice(&output.stdout).expect("it is one JSON object");
    let lines = |part: &str| {
        let ops = report["files"][0]["witness"][part].as_array().expect("it is a list");
        Value::from_iter(ops.iter().map(|op| op["invoked_line"].clone()))
    };
    assert_eq!((lines("core"), lines("rivals")), (json!([3, 4]), json!([2])));
}

#[test]
fn a_report_is_saved_for_any_verdict_and_keeps_the_exit_code() {
    let history = exercise("reported.txt");
    for (model, ending, code, text) in [
        ("register", "html", 1, "<h1>Not linearizable: a read returned an old value.</h1>"),
        ("sequential", "SVG", 0, ">Sequentially consistent.<"),
        ("counter", "html", 3, "<h1>Cannot tell whether"),
    ] {
        let report = format!("{history}.{model}.{ending}");
        assert_eq!(check(&[&history, "--model", model, "--report", &report]).status.code(), Some(code), "{model}");
        let saved = fs::read_to_string(&report).expect("it was saved");
        assert!(saved.contains(text) && saved.contains("<svg ") && !saved.contains("<script"), "{saved}");
    }
}

#[test]
fn a_report_replaces_only_an_earlier_report() {
    let (history, report) = (exercise("replaced.txt"), file("replaced.html", &["<p>Mine</p>"]));
    let save = |model: &str| {
        String::from_utf8_lossy(&check(&[&history, "--model", model, "--report", &report]).stderr).into_owned()
    };
    assert!(save("register").contains(".bak"));
    assert!(save("sequential").contains("replacing an earlier report"));
}

#[test]
fn a_report_needs_one_history_and_a_known_ending() {
    let (history, input) = (exercise("refused.txt"), exercise("input.svg"));
    for (arguments, error) in [
        ([&*history, &history, "--report", "two.html"].as_slice(), "--report draws one history"),
        (&[&history, "--report", "picture.png"], "must end in .html or .svg"),
        (&[&input, "--report", &input], "input"),
    ] {
        let output = check(&[arguments, &["--model", "register"]].concat());
        let (code, out, err) = code_and_output(&output);
        assert!(code == Some(2) && out.is_empty() && err.contains(error), "{err}");
    }
}
