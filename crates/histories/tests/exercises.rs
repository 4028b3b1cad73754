//! The notation of exercises.

use netsplit_check::Setup;
use netsplit_histories::finding::Standing;
use netsplit_histories::study::Study;
use netsplit_histories::{CheckedModel, HistoryFormat, Options};

use crate::{check, study};

fn standing(text: &str, model: &str) -> Standing {
    let model = CheckedModel::named(model).expect("it is a model");
    study(text).check(model, &[], Setup::BUDGET).expect("it can be checked").finding().standing
}

#[test]
fn the_notations_of_several_books_mean_the_same() {
    let expected = check("x = 0\nP1: W(x)1 @1-9 CAS(x)1>2 @10-11\nP2: R(x)nil @2-?").0;
    for text in [
        "# From the second sheet\nx=0\n\nP1 : w(x,1) @1-9, cas(x,1,2) @10-11\r\nP2: r(x) @2-?\r\n",
        "x = 0\nP1: write(x) = 1 @ 1 - 9; CAS(x) 1 -> 2 @10–11\nP2: read(x) → null @2-?",
        "```\nx = 0\nP1: W(x=1)@1-9\nP2: R(x): none @2-?\nP1: CAS(x)1→2@10-11\n```",
    ] {
        assert_eq!(check(text).0, expected, "{text}");
    }
}

#[test]
fn equal_times_overlap_except_within_a_client() {
    assert_eq!(standing("x = 0\nA: W(x)1 @1-2\nB: R(x)0 @2-3", "linearizable"), Standing::Satisfied);
    assert_eq!(standing("x = 0\nA: W(x)1 @1-2 R(x)0 @2-3", "linearizable"), Standing::Violated);
}

#[test]
fn without_times_only_each_clients_own_order_counts() {
    let disagreeing = "P1: W(x)a\nP2: W(x)b\nP3: R(x)b R(x)a\nP4: R(x)a R(x)b";
    let verdicts =
        ["linearizable", "regular", "monotonic-reads", "sequential", "causal"].map(|it| standing(disagreeing, it));
    assert_eq!(
        verdicts,
        [Standing::NeedsTimes, Standing::NeedsTimes, Standing::NeedsTimes, Standing::Violated, Standing::Satisfied]
    );
    // The write is drawn after the read, which means nothing here.
    assert_eq!(standing("P1: W(y)1 W(y)2 W(x)a\nP2: R(x)a", "sequential"), Standing::Satisfied);
    assert_eq!(standing("P1: W(x)a\nP2: R(x)a W(x)b\nP3: R(x)b R(x)a", "causal"), Standing::Violated);
}

#[test]
fn a_key_starts_at_zero_if_nothing_else_explains_a_read_of_it() {
    assert_eq!(standing("P1: W(x)1 R(y)0\nP2: W(y)1 R(x)0", "causal"), Standing::Satisfied);
    assert_eq!(standing("P1: W(x)1 R(y)0\nP2: W(y)1 R(x)0", "sequential"), Standing::Violated);
    assert_eq!(standing("x = 5\nA: R(x)0 @1-2", "linearizable"), Standing::Violated);
    assert_eq!(standing("A: R(x)0 @1-2 W(x)0 @3-4", "linearizable"), Standing::Violated);
}

#[test]
fn a_mistake_is_reported_with_its_line() {
    for (text, error) in [
        ("A: W(x)1\nB: Q(x)1", "h:2: expected an operation such as `W(x)1`, `R(x)1` or `CAS(x)0>1`, but found `Q(x)1`"),
        ("A: W(x", "h:1: expected `)` at the end of the line"),
        ("A: R(x) @1-2", "h:1: a read needs the one value that it got, as in `R(x)1` or `R(x)nil`"),
        ("A: W(x)1 @5", "h:1: expected a start and an end, as in `@2-4` at the end of the line"),
        ("A: W(x)1 @5-2", "h:1: this operation ends before it starts"),
        ("A: W(x)1 @1-2\nB: R(x)1", "h:2: an operation here has no times, and others do"),
        ("W(x)1", "h:1: a line is a client with its operations"),
    ] {
        let options = Options { format: Some(HistoryFormat::Exercise), ..Options::default() };
        let why = Study::open(vec![("h".to_owned(), text.into())], options).err().expect("it is refused").to_string();
        assert!(why.starts_with(error), "{why}");
    }
}

#[test]
fn prose_before_a_log_is_not_taken_for_an_exercise() {
    assert_eq!(HistoryFormat::detect("x = 0\nNote: read this\n0 :invoke :read nil"), HistoryFormat::Text);
}
