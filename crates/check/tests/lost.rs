//! The lost-write checker: acknowledged writes that are missing from the final state.

use netsplit_check::{Datum, FinalState, LossDoubt, Model, Undecided, Verdict, audit_writes, lost_writes};

use crate::histories::{datum, parse_history, setup};

/// An empty list of lost writes.
const NONE: [usize; 0] = [];

fn lost(events: &[&str]) -> Vec<usize> {
    let found = lost_writes(&parse_history(events), &setup(Model::Any, "nil"), None);
    assert_eq!(found.undecided, None);
    assert_eq!(found.verdict().is_violated(), !found.lost.is_empty());
    found.lost
}

#[test]
fn an_acknowledged_write_that_was_not_overwritten_must_remain() {
    // As when a primary acknowledges a write and crashes before replicating it.
    assert_eq!(lost(&["0 w x 1", "0 ok", "0 w x 2", "0 ok", "1 r x", "1 ok 1"]), [1]);
    assert_eq!(lost(&["0 w x 1", "0 ok", "0 w x 2", "0 ok", "1 r x", "1 ok 2"]), NONE);
    assert_eq!(lost(&["0 w x 1", "0 ok", "1 r x", "1 ok nil"]), [0]);
    assert_eq!(lost(&["0 w x 1", "0 ok", "0 del x", "0 ok", "1 r x", "1 ok nil"]), NONE);
    assert_eq!(lost(&["0 w x 1", "0 ok", "0 del x", "0 ok", "1 r x", "1 ok 1"]), [1], "it came back");
    assert_eq!(lost(&["0 w x 1", "0 ok", "0 cas x 1 2", "0 ok", "1 r x", "1 ok 1"]), [1]);
    assert_eq!(lost(&["0 w x 1", "0 ok", "0 cas x 3 2", "0 no", "1 r x", "1 ok 1"]), NONE);
    assert_eq!(lost(&["0 w x 1", "0 ok", "1 r x", "1 ok 9"]), [0], "nothing that was written explains the end");
    assert_eq!(
        lost(&["0 w x 1", "0 ok", "0 w x 2", "0 ok", "0 w y 1", "0 ok", "1 r x", "1 ok nil", "1 r y", "1 ok 1"]),
        [0, 1]
    );
}

#[test]
fn a_write_that_may_have_been_overwritten_is_not_lost() {
    assert_eq!(lost(&["0 w x 1", "1 w x 2", "0 ok", "1 ok", "2 r x", "2 ok 1"]), NONE, "at the same time");
    assert_eq!(lost(&["0 w x 1", "0 info", "1 w x 2", "1 ok", "2 r x", "2 ok 1"]), NONE, "an unknown one came late");
    assert_eq!(lost(&["0 w x 1", "0 fail", "1 w x 2", "1 ok", "2 r x", "2 ok 1"]), [1], "a failed one did not");
    assert_eq!(lost(&["0 w x 1", "0 ok", "1 w x 2", "1 ok", "2 w x 1", "2 info", "3 r x", "3 ok 1"]), NONE);
}

#[test]
fn only_the_last_reads_show_the_final_state() {
    let written = ["0 w x 1", "0 ok", "0 w x 2", "0 ok"];
    let then = |reads: &[&str]| lost(&[&written, reads].concat());
    assert_eq!(then(&["0 r x", "0 ok 2", "1 r x", "1 ok 1"]), [1], "it was read once, and then vanished");
    assert_eq!(then(&["0 r x", "0 ok 1", "1 r x", "1 ok 2"]), NONE, "the first read was stale");
    assert_eq!(then(&["0 r x", "1 r x", "0 ok 2", "1 ok 1"]), NONE, "neither read is later");
    assert_eq!(then(&["0 r x", "0 ok 1", "1 w x 1", "1 info"]), [1], "that write came too late to explain it");
    assert_eq!(lost(&["0 app l 1", "0 ok", "1 r l", "1 ok 1,", "1 r l", "1 ok nil"]), [0]);
    assert_eq!(lost(&["0 add n 1", "0 ok", "1 r n", "1 ok 1", "1 r n", "1 ok 0"]), [0]);
}

#[test]
fn a_compare_and_set_only_replaces_the_value_that_it_expects() {
    assert_eq!(lost(&["0 cas x nil a", "0 ok", "1 cas x nil b", "1 ok", "0 r x", "0 ok b"]), [0]);
    assert_eq!(lost(&["0 cas x nil a", "1 cas x nil b", "0 ok", "1 ok", "0 r x", "0 ok a"]), [1]);
    assert_eq!(lost(&["0 cas x nil a", "0 ok", "1 cas x a b", "1 ok", "0 r x", "0 ok b"]), NONE);
    assert_eq!(lost(&["0 cas x nil a", "0 ok", "1 cas x a b", "1 info", "0 r x", "0 ok b"]), NONE);
    let restored = ["0 cas x nil a", "0 ok", "0 del x", "0 ok", "1 cas x nil b", "1 ok", "0 r x", "0 ok b"];
    assert_eq!(lost(&restored), NONE);
}

#[test]
fn a_compare_and_set_shows_a_loss_without_any_read() {
    let found = |events: &[&str]| lost_writes(&parse_history(events), &setup(Model::Any, "nil"), None).lost;
    assert_eq!(found(&["0 w x 1", "0 ok", "0 w x 2", "0 ok", "1 cas x 1 3", "1 ok", "1 w x 4", "1 ok"]), [1]);
    assert_eq!(found(&["0 cas x nil a", "1 cas x nil b", "0 ok", "1 ok"]).len(), 1);
    assert_eq!(found(&["0 cas x nil a", "1 cas x nil b", "0 ok", "1 ok", "0 cas x a c", "0 ok"]), [1]);
}

#[test]
fn a_history_that_cannot_show_a_loss_is_undecided() {
    let doubt = |events: &[&str]| {
        let audit = audit_writes(&parse_history(events), &setup(Model::Any, "nil"), None);
        assert_eq!(
            audit.found.verdict().is_satisfied(),
            matches!(audit.doubt, None | Some(LossDoubt::NoWrites)),
            "{audit:?}"
        );
        assert_eq!(audit.found.lost, NONE);
        audit.doubt
    };
    assert_eq!(doubt(&["0 w x 1", "0 info", "1 r x", "1 ok nil"]), Some(LossDoubt::NoWrites));
    assert_eq!(doubt(&["0 w x 1", "1 r x", "0 ok", "1 ok 1"]), Some(LossDoubt::NotRead { write: 0 }));
    assert_eq!(doubt(&["0 cas x 1 2", "0 ok", "1 r x", "1 ok 2"]), Some(LossDoubt::NoOrder { write: 0 }));
    let between =
        |reads: &[&str]| doubt(&[&["0 w x 1", "0 ok"], reads, &["1 w x 2", "1 ok", "1 r x", "1 ok 2"]].concat());
    let missed = |read| Some(LossDoubt::Missed { write: 0, read });
    assert_eq!(between(&["0 r x", "0 ok nil"]), missed(1), "by its writer");
    assert_eq!(between(&["2 r x", "2 ok 1", "2 r x", "2 ok nil"]), missed(2), "by a client that had read it");
    assert_eq!(between(&["1 r x", "1 ok nil"]), missed(1), "by the client that overwrote it");
    assert_eq!(between(&["2 r x", "2 ok nil"]), None, "an ordinary stale read");
    assert_eq!(between(&["0 r x", "0 ok nil", "2 r x", "2 ok 1"]), None, "it was seen again");
}

#[test]
fn a_write_in_any_final_value_is_not_lost() {
    let events = ["0 w x 1", "0 ok", "0 w x 2", "0 ok", "1 r x", "1 ok 1", "2 r x", "2 ok 2"];
    assert_eq!(lost(&events), NONE, "one replica has it");
    let observed = parse_history(&events[..4]);
    let setup = setup(Model::Any, "nil");
    assert_eq!(lost_writes(&observed, &setup, None).verdict(), Verdict::Undecided(Undecided::NoFinalRead));
    let told = |values: &[&str]| {
        let finals: Vec<Datum> = values.iter().map(|word| datum(word)).collect();
        lost_writes(&observed, &setup, Some(&FinalState::from([(Some("x".into()), finals)]))).lost
    };
    assert_eq!(told(&["1"]), [1]);
    assert_eq!(told(&["1", "2"]), NONE);
    assert_eq!(told(&["nil"]), [0, 1]);
}

#[test]
fn every_sibling_counts_as_a_final_value() {
    let siblings: Datum = serde_json::from_str("{\"siblings\": [2, 3]}").expect("it is JSON");
    let mut observed = parse_history(&["0 w x 1", "0 ok", "0 w x 2", "0 ok", "1 r x"]);
    observed.complete(2, netsplit_check::Completion::Ok(netsplit_check::OpResponse::Value(siblings)));
    assert_eq!(lost_writes(&observed, &setup(Model::Any, "nil"), None).lost, NONE);
}

#[test]
fn appended_and_included_members_stay() {
    assert_eq!(lost(&["0 app l 1", "0 ok", "0 app l 2", "0 ok", "1 r l", "1 ok 2,"]), [0]);
    assert_eq!(lost(&["0 app l 1", "0 ok", "0 app l 2", "0 ok", "1 r l", "1 ok 2,1"]), NONE);
    assert_eq!(lost(&["0 app l 1", "0 ok", "0 app l 1", "0 ok", "1 r l", "1 ok 1,"]), [1], "one of two");
    assert_eq!(lost(&["0 app l 1", "0 ok", "0 w l 7,", "0 ok", "1 r l", "1 ok 7,"]), NONE, "replaced");
    assert_eq!(lost(&["0 w l 7,", "0 ok", "0 app l 1", "0 ok", "1 r l", "1 ok 7,"]), [1]);
    assert_eq!(lost(&["0 app t a", "0 ok", "0 app t b", "0 ok", "1 r t", "1 ok ab"]), NONE);
    assert_eq!(lost(&["0 app t a", "0 ok", "0 app t b", "0 ok", "1 r t", "1 ok a"]), [1]);
    assert_eq!(lost(&["0 w t c", "0 ok", "0 app t b", "0 ok", "1 r t", "1 ok b"]), [0], "what was appended to is gone");
    let set = |events: &[&str]| lost_writes(&parse_history(events), &setup(Model::Set, "nil"), None).lost;
    assert_eq!(set(&["0 inc s 1", "0 ok", "0 inc s 2", "0 ok", "1 r s", "1 ok 2,"]), [0]);
    assert_eq!(set(&["0 inc s 1", "0 ok", "0 exc s 1", "0 ok", "1 r s", "1 ok nil"]), NONE);
    assert_eq!(set(&["0 inc s 1", "0 ok", "0 exc s 1", "0 ok", "1 r s", "1 ok 1,"]), [1]);
    assert_eq!(set(&["0 inc s 1", "1 exc s 1", "0 ok", "1 ok", "1 r s", "1 ok 1,"]), NONE, "at the same time");
}

#[test]
fn a_counter_that_falls_short_has_lost_an_addition() {
    // A lost update: two concurrent increments read the same value, so only one takes effect.
    assert_eq!(lost(&["0 add n 1", "1 add n 1", "0 ok", "1 ok", "2 r n", "2 ok 1"]), [1]);
    assert_eq!(lost(&["0 add n 1", "1 add n 1", "0 ok", "1 ok", "2 r n", "2 ok 2"]), NONE);
    assert_eq!(lost(&["0 add n 1", "1 add n 1", "0 ok", "1 info", "2 r n", "2 ok 2"]), NONE);
    let three = ["0 add n 5", "0 ok", "0 add n 1", "0 ok", "0 add n 1", "0 ok", "2 r n"];
    let short = |sum: &str| lost(&[&three[..], &[sum]].concat());
    assert_eq!([short("2 ok 2"), short("2 ok 6"), short("2 ok 0")], [vec![0], vec![2], vec![0, 1, 2]]);
    assert_eq!(short("2 ok 5"), [1, 2], "the 5 would cover the shortfall too, but it is there");
    assert_eq!(lost(&["0 add n -1", "0 ok", "2 r n", "2 ok nil"]), [0]);
    let mixed = parse_history(&["0 add n 1", "0 ok", "0 add n -1", "0 ok", "2 r n", "2 ok 5"]);
    let found = lost_writes(&mixed, &setup(Model::Any, "nil"), None);
    assert_eq!(found.verdict(), Verdict::Undecided(Undecided::NotARegister));
}
