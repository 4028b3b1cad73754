//! Authoring mistakes in an interview question are rejected with their cause.

use std::fs;
use std::sync::Arc;

use netsplit_interview::file;

use super::root;

/// The errors reported for the concert seats question of format 2 after replacing `from` with `to`.
fn errors_after_replacing(from: &str, to: &str) -> String {
    let source =
        fs::read_to_string(root().join("crates/interview/tests/format-2/concert-seats.toml")).expect("it can be read");
    assert!(source.contains(from), "{from}");
    match file::parse(source.replacen(from, to, 1).as_bytes(), "seats.toml", Some("concert-seats")) {
        Ok(written) => format!("{:?}", written.to_interview().prove(|_, _| {}).refuted),
        Err(problems) => problems.to_string(),
    }
}

#[test]
fn a_mistake_in_the_file_is_named_once() {
    let mistakes = [
        ("format = 2", "format = 5", "seats.toml:1:"),
        ("format = 2\n", "", "needs the key `format`"),
        ("operation = \"take\"", "operation = \"taek\"", "no operation is called `taek`"),
        ("id = \"map\"", "id = \"take\"", "already has the id `take`"),
        ("id = \"quorum\"", "id = \"one\"", "two alternatives have the id `one`"),
        ("keeps = [\"front\"]", "keeps = [\"back\"]", "`take` has no decision `back`"),
        ("if = [\"direct\"]", "if = [\"drect\"]", "an alternative `drect`"),
        ("with = [\"strong\", \"cas\", \"direct\"]", "with = [\"strong\"]", "one alternative for each decision"),
        ("people = \"hot\"", "people = \"cold\"", "there is no figure `cold`"),
        ("people = \"hot\"", "people = \"fans\"", "a crowd must have 1 to 10000 users"),
        ("is = \"seats / 3600\"", "is = \"chairs / 3600\"", "`chairs` is neither a positive integer"),
        ("store = \"postgresql\"", "store = \"postgreslq\"", "there is no database `postgreslq`"),
        ("crowd.at_once = 1", "crowd.at_onec = 1", "unknown key `at_onec`"),
        ("id = \"same-seat\"", "id = \"lapsed-hold\"", "another card already has the id"),
    ];
    for (from, to, said) in mistakes {
        let told = errors_after_replacing(from, to);
        assert_eq!(told.matches(said).count(), 1, "{to}: {told}");
    }
}

#[test]
fn a_question_that_contradicts_its_runs_is_rejected() {
    let mistakes = [
        ("done = 1\ntwice = 0\n", "done = 2\ntwice = 0\n", "the run shows something else: done = 1"),
        ("twice = { at_least = 2 }\nheadline", "twice = 77\nheadline", "no choice leads to `end` 3"),
        ("stuck = 1\nheadline = \"Seat 12 stays", "away = 1\nheadline = \"Seat 12 stays", "fit a run without `stuck`"),
        (", unclear = \"saw no map\"", "", "unclear = 1000, but `words` has no entry for it"),
    ];
    for (from, to, said) in mistakes {
        let told = errors_after_replacing(from, to);
        assert!(told.contains(said), "{to}: {told}");
    }
}

/// The same for the view counter of format 3, as one of format 4.
fn design_errors_after_replacing(from: &str, to: &str) -> String {
    let source =
        fs::read_to_string(root().join("crates/interview/tests/format-3/view-counter.toml")).expect("it can be read");
    let source = source.replacen("format = 3", "format = 4", 1);
    assert!(source.contains(from), "{from}");
    // A tenth of the load on a tenth of the capacity is quicker to prove.
    let source = source.replacen(from, to, 1).replace("users = 6000", "users = 600").replace("\"2500us\"", "\"25ms\"");
    match file::parse_any(source.as_bytes(), "views.toml", Some("view-counter")) {
        Ok((question, _)) => {
            format!("{:?}", Arc::new(question.design.expect("it has a design")).prove(|_, _| {}).proof.refuted)
        }
        Err(problems) => problems.to_string(),
    }
}

#[test]
fn a_mistake_in_a_design_question_is_named() {
    let mistakes = [
        ("model = \"total\"", "model = \"totl\"", "totl"),
        ("trial = \"reply\"", "trial = \"repyl\"", "repyl"),
        ("when = { store = [\"quorum\"] }", "when = { stroe = [\"quorum\"] }", "stroe"),
        ("counting = \"increment\"", "countnig = \"increment\"", "countnig"),
        ("region = \"frankfurt\"", "region = \"atlantis\"", "atlantis"),
        ("acknowledged {record}", "acknowledged {thing}", "there is no placeholder `{thing}`"),
        ("\"running_total\", batch = \"1s\"", "\"running_total\"", "running totals need a `batch`"),
        ("format = 4", "format = 4\nbudget = 2", "the model design has 3 nodes, not 2"),
        (
            "format = 4",
            "format = 4\nmistake = [{ estimate = \"nope\", is = 1, say = \"No.\" }]",
            "there is no estimate `nope`",
        ),
        ("model = \"total\"", "model = \"total\"\nabsent = \"nope\"", "there is no option `nope`"),
        ("model = \"total\"", "model = \"batch\"", "the model design misses it"),
        ("misses = \"exact\"", "meets = \"exact\"", "the run shows something else: lost ="),
        ("harms = [\"unavailable\"]", "harms = [\"stuck\"]", "every design meets it, so it tests nothing"),
    ];
    for (from, to, said) in mistakes {
        let told = design_errors_after_replacing(from, to);
        assert!(told.contains(said), "{to}: {told}");
    }
}
