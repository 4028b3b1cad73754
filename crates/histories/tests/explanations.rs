//! The sentences and marks that explain a verdict, and whether the history bears them out.

use netsplit_check::{Setup, Verdict, linearizable};
use netsplit_histories::finding::{Finding, Mark, Standing};
use netsplit_histories::timeline::{Action, Outcome, Timeline};
use netsplit_histories::{CheckedModel, write_exercise};

use crate::generated::{DataType, Dice};
use crate::{STALE_READ, check, study};

#[test]
fn a_stale_read_is_told_in_three_steps() {
    let (_, finding) = check(STALE_READ);
    assert_eq!(finding.headline, "Not linearizable: a read returned an old value.");
    assert_eq!(finding.summary, "D read 310 after C had read 927, and nothing could have written 310 again.");
    assert_eq!(finding.heading, "Four operations prove it");
    let steps = Vec::from_iter(finding.steps.iter().map(|step| (&*step.text, step.mark)));
    let expected = [
        ("A’s write of 310 ended before B’s write of 927 began.", Mark::EndsBefore(1, 2)),
        ("C read 927, so B’s write of 927 had taken effect by then, although it got no response.", Mark::SeenBy(2, 3)),
        ("D’s read began after that, and still returned 310.", Mark::EndsBefore(3, 4)),
    ];
    assert_eq!(steps, expected);
    assert_eq!(finding.closing, "Nothing else in the history writes 310 to k.");
    let possible = finding.possible.expect("a register has possible values");
    let texts = Vec::from_iter(possible.stretches.iter().map(|it| &*it.text));
    assert!(texts.ends_with(&["145 or 310", "310", "310 or 927", "927"]) && possible.rules_out_wrong, "{texts:?}");
}

#[test]
fn a_write_that_is_not_drawn_still_counts_among_the_possible_values() {
    let (_, finding) = check(&format!("{STALE_READ}\nE: W(k)55 @6-?"));
    assert_eq!(finding.shown.len(), 4);
    assert_eq!(finding.possible.expect("it has some").stretches.last().map(|it| &*it.text), Some("55 or 927"));
}

#[test]
fn each_kind_of_violation_gets_its_own_headline() {
    for (history, cause) in [
        ("A: R(x)7 @1-2", "nobody wrote what was read"),
        ("A: R(x)7 @1-2\nB: W(x)7 @3-4", "a read came before its write"),
        ("0 :invoke :write 1\n0 :fail :write 1\n1 :invoke :read nil\n1 :ok :read 1", "a read saw a write that failed"),
        ("x = 0\nA: CAS(x)0>1 @1-5\nB: CAS(x)0>2 @2-7", "one value was replaced twice"),
        ("A: W(x)1 @1-3\nB: W(x)2 @2-4\nC: R(x)2 @5-7\nD: R(x)1 @6-8", "two reads disagree"),
        ("A: W(x)0 @1-2 CAS(x)0>1! @3-4", "a compare-and-set should have matched"),
        ("A: W(x)0 @1-2 W(x)1 @3-4 CAS(x)0>2 @5-6", "a compare-and-set can’t have matched"),
        ("A: APPEND(x)a @1-2 APPEND(x)b @3-4 R(x)a @5-6", "a read missed an append"),
        ("A: INCLUDE(s)1 @1-2 INCLUDE(s)2 @3-4 R(s)[2] @5-6", "a read missed an element"),
        (
            "A: INCLUDE(s)1 @1-9\nB: INCLUDE(s)2 @1-9\nC: R(s)[1] @2-5\nD: R(s)[2] @3-6",
            "no order explains these results",
        ),
        ("A: ADD(x)5 @1-2 ADD(x)1 @3-4 R(x)1 @5-6", "a read doesn’t match the adds"),
        ("A: ADD(x)5 @1-?\nB: R(x)5 @2-3 R(x)0 @4-5", "a counter went backwards"),
        (
            "0 :invoke :acquire nil\n0 :ok :acquire nil\n1 :invoke :acquire nil\n1 :ok :acquire nil",
            "a held lock was acquired",
        ),
    ] {
        let (_, finding) = check(history);
        assert_eq!(finding.headline, format!("Not linearizable: {cause}."), "{history}");
        assert!(finding.heading.contains("prove"), "{history}");
    }
}

#[test]
fn two_compare_and_sets_are_not_blamed_if_the_value_was_there_twice() {
    let (_, finding) = check("x = 0\nA: W(x)0 @1-9\nB: CAS(x)0>1 @2-6\nC: CAS(x)0>2 @3-7\nD: CAS(x)0>3 @4-8");
    assert_eq!(finding.headline, "Not linearizable: a compare-and-set can’t have matched.");
    assert!(!finding.summary.contains("both"), "{}", finding.summary);
}

#[test]
fn without_a_short_proof_it_says_so() {
    let (_, finding) = check("A: ADD(x)2 @1-?\nB: R(x)1 @2-3");
    assert_eq!((finding.standing, finding.wrong), (Standing::Violated, Some(1)));
    assert_eq!(finding.summary, "No short proof found: this depends on earlier operations.");
}

/// Random violations, as the exercises that a link from the playground would hold.
pub(crate) fn random_violations() -> impl Iterator<Item = String> {
    let types = DataType::ALL.into_iter().filter(|it| !matches!(it, DataType::Lock | DataType::Transactions));
    types.flat_map(|it| (0..150).map(move |seed| (it, seed))).filter_map(|(data_type, seed)| {
        let (observed, setup) = (data_type.history(&mut Dice(seed), true), data_type.setup());
        let Verdict::Violated(violation) = linearizable(&observed, &setup) else { return None };
        let clients = Vec::from_iter((0..observed.ops().len()).map(|at| format!("c{at}")));
        Some(
            write_exercise(&observed, &setup, violation.operation, &clients)
                .expect("the notation has these operations"),
        )
    })
}

fn assert_marks_hold(timeline: &Timeline, finding: &Finding, history: &str) {
    for step in &finding.steps {
        let (first, second) = match step.mark {
            Mark::Nowhere => continue,
            Mark::On(bar) => (bar, bar),
            Mark::EndsBefore(first, second) | Mark::SeenBy(first, second) => (first, second),
        };
        assert!(finding.shown.contains(&first) && finding.shown.contains(&second), "{history}");
        let (first, second) = (timeline.bars[first], timeline.bars[second]);
        match step.mark {
            Mark::EndsBefore(..) => assert!(first.outcome != Outcome::Unknown && first.end < second.start, "{history}"),
            Mark::SeenBy(..) => assert!(first.action != Action::Read && first.start < second.end, "{history}"),
            Mark::On(_) | Mark::Nowhere => {}
        }
    }
}

#[test]
fn a_violation_survives_the_notation_and_its_arrows_are_true() {
    let mut count = 0;
    for history in random_violations() {
        let (timeline, finding) = check(&history);
        assert_eq!(finding.standing, Standing::Violated, "{history}");
        assert_marks_hold(&timeline, &finding, &history);
        count += 1;
    }
    assert!(count > 200, "{count}");
}

/// A read of a value that the strip rules out, put anywhere in that stretch instead of the wrong read, must be wrong too.
#[test]
fn a_value_that_the_strip_rules_out_cannot_be_read() {
    let mut tried = 0;
    for history in
        random_violations().filter(|it| !["APPEND", "CLUDE", "ADD", "["].iter().any(|word| it.contains(word)))
    {
        let (timeline, finding) = check(&history);
        let wrong = timeline.bars[finding.wrong.expect("it is violated")];
        let Some(possible) = finding.possible.filter(|_| wrong.action == Action::Read) else { continue };
        let own_line = format!("{}:", timeline.clients[wrong.client as usize]);
        let rest = Vec::from_iter(history.lines().filter(|line| !line.starts_with(&own_line))).join("\n");
        for stretch in possible.stretches.iter().filter(|it| it.text != "unknown") {
            let is_ruled_out = |value: &&str| match stretch.text.strip_prefix("not ") {
                Some(other) => other == *value,
                None => !stretch.text.split(" or ").any(|it| it == *value),
            };
            for value in ["0", "1", "2", "nothing"].into_iter().filter(is_ruled_out) {
                let (start, end) = (stretch.from + 3e-7, stretch.to - 3e-7);
                let probed = format!("{rest}\nprobe: R(k){value} @{start:.7}-{end:.7}");
                assert_eq!(check(&probed).1.standing, Standing::Violated, "{probed}");
                tried += 1;
            }
        }
    }
    assert!(tried > 100, "{tried}");
}

fn explained(text: &str, model: &str) -> (Vec<String>, Finding) {
    let (study, model) = (study(text), CheckedModel::named(model).expect("it is a model"));
    let checked = study.check(model, &[], Setup::BUDGET).expect("it can be checked");
    let finding = checked.finding();
    assert_marks_hold(&checked.timeline(), &finding, text);
    (finding.steps.iter().map(|step| step.text.clone()).collect(), finding)
}

#[test]
fn a_missed_cause_is_shown_with_its_chain() {
    let history =
        "x = 0\ny = 0\nAlice: W(x)1 @1-2\nBob: R(x)1 @3-4 R(y)0 @5-6 W(y)1 @7-8\nCarol: R(y)1 @9-10 R(x)0 @11-12";
    let (steps, finding) = explained(history, "causal");
    let chain = [
        "Alice wrote 1 (key x).",
        "Bob read 1 (key x).",
        "Bob wrote 1 (key y).",
        "Carol read 1 (key y).",
        "Carol read 0 (key x).",
    ];
    assert_eq!(steps, chain);
    assert_eq!(finding.steps.iter().filter(|step| matches!(step.mark, Mark::SeenBy(..))).count(), 2);

    let (steps, finding) = explained("Alice: W(x)1 W(x)3 W(x)2\nBob: R(x)2 R(x)1", "causal");
    assert_eq!(steps, ["Alice wrote 1.", "Alice wrote 3.", "Alice wrote 2.", "Bob read 2.", "Bob read 1."]);
    assert!(finding.summary.starts_with("Alice\u{2019}s write of 3 causally precedes"), "{}", finding.summary);
}

#[test]
fn readers_who_disagree_are_shown_without_the_other_operations() {
    let history = "Alice: W(x)1 W(y)5\nBob: W(x)2 R(y)5\nCarol: R(x)2 R(x)1\nDave: R(x)1 R(y)5 R(x)2";
    let (steps, finding) = explained(history, "sequential");
    assert_eq!(finding.heading, "Six operations prove it");
    assert_eq!(
        finding.summary,
        "Carol read 2 and then read 1, but Dave read 1 and then read 2. No single order allows both."
    );
    assert!(steps.iter().all(|step| step.contains("key x")), "{steps:?}");
}

#[test]
fn a_read_is_blamed_when_two_clients_miss_each_others_writes() {
    let (steps, finding) = explained("x = 0\ny = 0\nAnn: W(x)1 R(y)0\nBen: W(y)2 R(x)0", "sequential");
    let blamed = finding.steps.iter().position(|step| Some(&step.mark) == finding.wrong.map(Mark::On).as_ref());
    assert!(steps[blamed.expect("it is one of the steps")].contains("read 0"), "{steps:?}");
}

#[test]
fn without_real_time_a_write_that_is_drawn_later_is_not_called_missing() {
    let (_, finding) = explained("x = 0\ny = 0\nAlice: W(x)1\nBob: R(x)1 W(y)1\nCarol: R(y)1 R(x)0", "sequential");
    assert_eq!((finding.standing, finding.notes), (Standing::Violated, Vec::new()));
}

#[test]
fn a_lost_write_is_shown_with_the_read_that_lacks_it() {
    let events = |process: u8, f: &str, asked: &str, got: &str| {
        [("invoke", asked), ("ok", got)]
            .map(|(kind, value)| format!("{{:process {process}, :type :{kind}, :f :{f}, :value {value}}}\n"))
            .concat()
    };
    let adds = ["1", "2", "3"].map(|element| events(0, "add", element, element)).concat();
    let (steps, finding) = explained(&(adds + &events(1, "read", "nil", "#{1}")), "acknowledged-writes");
    assert_eq!(steps, ["Client 0 added 2.", "Client 1 read a set without 2."]);
    assert!(finding.closing.ends_with("One more write was lost too."), "{}", finding.closing);
}
