//! `netsplit cost`: its tables, its JSON, and what it says to figures and clusters that it can't use.

use serde_json::Value;

use super::{err, out, run};

#[test]
fn the_table_the_memo_and_the_json_agree() {
    let figures = ["cost", "--business", "cart", "--margin", "$8 million", "--lost-write", "0,5"];
    let with = |flags: &[&str]| run(&[&figures[..], flags].concat());
    let (table, memo, json) = (with(&[]), with(&["--memo"]), with(&["--json"]));
    assert!(table.status.success(), "{}", err(&table));
    let json: Value = serde_json::from_str(out(&json)).expect("it is JSON");
    assert_eq!((&json["assumptions"]["margin"], &json["assumptions"]["lost-write"]), (&8e6.into(), &0.5.into()));
    assert_eq!((&json["cheapest"], &json["too_close_to_call"]), (&"PA/EL".into(), &false.into()));
    assert!(out(&table).starts_with("For this cart, PA/EL costs the least.\n"), "{}", out(&table));
    assert!(out(&memo).starts_with("# For this cart, PA/EL costs the least.\n"), "{}", out(&memo));
    let classes = json["classes"].as_array().expect("it lists them");
    assert_eq!(classes.len(), 4);
    for class in classes {
        let (name, total) =
            (class["class"].as_str().expect("it has one"), class["cost"]["total"].as_f64().expect("it has one"));
        let row = out(&table).lines().find(|line| line.trim_start().starts_with(name) && line.contains('$'));
        let row = row.expect("it has a row of costs").trim_end_matches(" (cheapest)");
        assert!(row.ends_with(&netsplit_cost::dollars(total)), "{row}: {total}");
    }
}

#[test]
fn every_bad_figure_is_named_before_anything_runs() {
    let output = run(&["cost", "--margin", "1.200", "--lost-write", "-5", "--partition-length", "20"]);
    let expected = "error: --margin: Do you mean 1,200 or 1.2?\n\
                    error: --partition-length: Add a unit: s, min, hours or days.\n\
                    error: --lost-write: This can’t be negative.\n";
    assert_eq!((output.status.code(), err(&output), out(&output)), (Some(2), expected, ""));
}

#[test]
fn a_run_under_load_or_a_damaged_link_is_refused() {
    for (argument, part) in [("retry-storm", "a run under load"), ("s=1.AgAA", "damaged")] {
        let output = run(&["cost", argument]);
        assert!(output.status.code() == Some(2) && err(&output).contains(part), "{}", err(&output));
    }
}
