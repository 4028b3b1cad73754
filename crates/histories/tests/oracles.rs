//! Witnesses for the failing histories of Porcupine, Knossos and Stateright.

use std::collections::BTreeMap;
use std::fs;

use netsplit_check::Datum;
use netsplit_histories::finding::Standing;
use netsplit_histories::witness::SHORT;
use netsplit_histories::{CheckedModel, Checker, EventFile, InputDialect, Options};
use netsplit_test_support::oracle;

use crate::naive::{has_no_order, mentioned_values};

/// Checks a history that isn't linearizable, and confirms its witness. Returns the size of that, if it is short.
fn confirmed_size(name: &str, bytes: Vec<u8>, model: &str, options: &Options) -> Option<usize> {
    let sources = [EventFile::parse(name.to_owned(), bytes, options).expect("it is a history")];
    let checker =
        Checker::new(CheckedModel::named(model).expect("it is a model"), options).expect("the options are valid");
    let checked = checker.check(&sources).expect("it can be checked");
    let finding = checked.finding();
    assert_eq!(finding.standing, Standing::Violated, "{name}");
    let Some(witness) = checked.witness().filter(|it| it.size() <= SHORT) else {
        assert!(finding.summary.starts_with("No short proof found"), "{name}");
        return None;
    };
    let initial = options.initial.as_ref().and_then(|it| it.parse::<i64>().ok()).map_or(Datum::Nil, Datum::from);
    let starts =
        if witness.is_from_start { vec![initial] } else { mentioned_values(checked.observed(), &witness.core) };
    assert!(has_no_order(checked.observed(), &witness.core, witness.is_from_start, &starts), "{name}: {witness:?}");
    Some(witness.size())
}

fn assert_nine_in_ten_are_short(sizes: &[Option<usize>]) {
    let mut counts: BTreeMap<Option<usize>, usize> = BTreeMap::new();
    sizes.iter().for_each(|size| *counts.entry(*size).or_default() += 1);
    println!("histories by the size of their witness: {counts:?}");
    assert!(sizes.len() > 40 && sizes.iter().flatten().count() * 10 >= sizes.len() * 9, "{counts:?}");
}

#[test]
#[ignore = "needs NETSPLIT_ORACLES"]
fn the_failing_logs_of_porcupine_and_knossos_have_short_witnesses() {
    let mut sizes = Vec::new();
    for tool in ["porcupine", "knossos"] {
        let verdicts = fs::read_to_string(oracle(&format!("{tool}/verdicts.dev.tsv"))).expect("the table is there");
        for row in
            verdicts.lines().map(|row| Vec::from_iter(row.split('\t'))).filter(|row| row[4] == "not-linearizable")
        {
            let bytes = fs::read(oracle(&format!("{tool}/{}", row[0]))).expect("the history is there");
            let options = Options { initial: Some(row[3].to_owned()), ..Options::default() };
            sizes.push(confirmed_size(row[0], bytes, row[2].split(' ').next().expect("it has a model"), &options));
        }
    }
    assert_nine_in_ten_are_short(&sizes);
}

#[test]
#[ignore = "needs NETSPLIT_ORACLES"]
fn the_failing_registers_of_test_suites_have_short_witnesses() {
    let files = [
        "stateright-generated/register_lin_sc.dev.jsonl",
        "stateright/inline_vectors.dev.jsonl",
        "porcupine/inline_vectors.dev.jsonl",
    ]
    .map(|file| fs::read_to_string(oracle(file)).expect("the file is there"));
    let cases = files
        .iter()
        .flat_map(|file| file.lines())
        .map(|line| serde_json::from_str::<serde_json::Value>(line).expect("it is JSON"))
        .filter(|case| case["model"] == "register");
    let size = |case: serde_json::Value| {
        let options = Options {
            initial: Some(case["init"].to_string()),
            dialect: Some(InputDialect::Plain),
            ..Options::default()
        };
        confirmed_size(&case["id"].to_string(), case["history"].to_string().into(), "register", &options)
    };
    assert_nine_in_ten_are_short(&Vec::from_iter(
        cases.filter(|case| case["expect"]["linearizable"] == false).map(size),
    ));
}
