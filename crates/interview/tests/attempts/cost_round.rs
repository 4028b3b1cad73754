//! The cost round: what it measures, how it is scored and saved, and what `lesson check` rejects.

use std::fs;
use std::sync::Arc;

use netsplit_interview::design::cost::{CostProblem, Estimates, Revision, Side};
use netsplit_interview::design::{DesignAttempt, Level};
use netsplit_interview::{Attempt, file};
use netsplit_load::application::Harm;
use netsplit_test_support::root;

use crate::built_in;
use crate::designs::{Tried, named};

/// An attempt with the model design that has reached the cost round, and its problem.
fn reached(it: &Tried, seed: u32) -> (DesignAttempt, CostProblem) {
    let mut attempt = DesignAttempt { seed, submitted: Some(it.question.model()), ..DesignAttempt::new(&it.question) };
    attempt.end_faults(&it.question);
    let problem = problem_of(it, &attempt);
    (attempt, problem)
}

fn problem_of(it: &Tried, attempt: &DesignAttempt) -> CostProblem {
    it.question.cost_problem(attempt, &it.runs()).expect("no run is pending").expect("it has a card")
}

fn right_answers(problem: &CostProblem) -> (Estimates, Revision) {
    let (before, after) = (problem.card.before, problem.card.after);
    let break_even = before.break_even().expect("every card has one");
    (
        Estimates { totals: before.totals(), break_even, recommended: before.winner() },
        Revision { total: after.totals()[problem.card.affected as usize], recommended: after.winner() },
    )
}

#[test]
fn both_sides_have_a_price_in_every_cost_round() {
    for id in ["room-booking", "ad-bidding", "global-stock", "credit-pool", "console-launch"] {
        let (_, problem) = reached(&named(id), 1);
        let [own, alternative] = problem.card.before.costs();
        assert!(own.failed > 0.0 && own.wrong == 0.0, "{id}: {own:?}");
        assert!(alternative.wrong > 0.0 && alternative.failed == 0.0, "{id}: {alternative:?}");
        for side in Side::BOTH {
            let sum: f64 = problem.sums(&problem.card.before, side).iter().map(|it| it.dollars).sum();
            assert!((sum / problem.card.before.totals()[side as usize] - 1.0).abs() < 1e-9, "{id}");
        }
    }
}

#[test]
fn failures_from_a_used_up_share_are_called_a_worst_case() {
    let is_worst_case = |id: &str| reached(&named(id), 1).1.scaling().contains("a worst case");
    assert_eq!(["global-stock", "room-booking"].map(is_worst_case), [true, false]);
}

/// Half the guests want any room. Of those, London's fail for two rooms in three, and the others for one in three.
#[test]
fn the_rates_agree_with_the_geography() {
    let (_, problem) = reached(&named("room-booking"), 0);
    let [home, multi_leader] = problem.card.before.rates;
    assert_eq!(problem.title(Side::Alternative), "Multi-leader (AP)");
    assert!((home.failed - 2.0 / 9.0).abs() < 0.05, "{home:?}");
    assert!(home.latency_ms > multi_leader.latency_ms + 50.0, "a third of the bookings cross an ocean twice");
    let window_s = multi_leader.wrong_normally * problem.card.before.assumed.write_interval_s;
    assert!(
        (0.01..0.12).contains(&window_s),
        "replication takes 40 to 115 ms, and some rivals share a region: {window_s}"
    );
}

#[test]
fn staff_needs_both_decisions_and_three_numbers() {
    let (_, problem) = reached(&named("room-booking"), 2);
    let (right, revision) = right_answers(&problem);
    let level =
        |estimates, revision| problem.card.score(estimates, revision).level.expect("it never rules out mid-level");
    let rough = Estimates { totals: [right.totals[0] * 2.0, right.totals[1] / 2.0], ..right };
    assert_eq!(problem.card.score(rough, revision).count(), "6 of 6");
    let (no_total, no_break_even) = (Revision { total: 0.0, ..revision }, Estimates { break_even: 0.0, ..right });
    let undecided = Revision { recommended: revision.recommended.other(), ..revision };
    assert_eq!(level(right, no_total), Level::Staff);
    assert_eq!([level(no_break_even, no_total), level(right, undecided)], [Level::Senior; 2]);
    assert_eq!(level(Estimates { recommended: right.recommended.other(), ..right }, undecided), Level::Mid);
}

#[test]
fn a_break_even_may_follow_from_wrong_totals() {
    let (_, problem) = reached(&named("credit-pool"), 0);
    let (right, _) = right_answers(&problem);
    let tenfold =
        Estimates { totals: [right.totals[0] * 10.0, right.totals[1]], break_even: right.break_even * 10.0, ..right };
    let marks = problem.estimate_marks(tenfold);
    assert_eq!(marks[..3].iter().map(|it| it.is_right).collect::<Vec<_>>(), [false, true, true]);
    assert!(marks[2].note.starts_with("That follows from your own estimates, which give $"), "{marks:?}");
    assert!(!problem.estimate_marks(Estimates { totals: right.totals, ..tenfold })[2].is_right);
    let loose = Estimates { break_even: tenfold.break_even * 1.9, ..tenfold };
    assert!(!problem.estimate_marks(loose)[2].is_right, "two tolerances don't add up");
}

#[test]
fn a_recommendation_against_ones_own_estimates_does_not_count() {
    let (_, problem) = reached(&named("credit-pool"), 0);
    let (right, revision) = right_answers(&problem);
    let swapped = Estimates { totals: [right.totals[1], right.totals[0]], ..right };
    assert!(problem.estimate_marks(right)[3].is_right && !problem.estimate_marks(swapped)[3].is_right);
    assert!(!problem.card.score(swapped, revision).marks[3]);
}

#[test]
fn the_round_is_saved_rated_and_exported_and_only_first_answers_count() {
    let it = named("room-booking");
    let (mut attempt, problem) = reached(&it, 3);
    let (estimates, revision) = right_answers(&problem);
    let wrong = Revision { total: 0.5, recommended: revision.recommended.other() };
    attempt.revise(revision);
    assert!(attempt.are_faults_over() && !attempt.is_finished, "the estimates come first");
    attempt.estimate(estimates);
    let odd = format!(
        "estimates|own|1|2|3\n{}\nrevision|own|NaN\nrevision|own|-1\nrevision|x|1",
        attempt.to_text(&it.question)
    );
    assert_eq!(DesignAttempt::from_text(&it.question, &odd), attempt);
    attempt.revise(wrong);
    attempt.revise(revision);
    assert_eq!(DesignAttempt::from_text(&it.question, &attempt.to_text(&it.question)), attempt);
    let rating = it.question.rate_attempt(&attempt, &it.runs()).expect("no run is pending").expect("it is submitted");
    assert_eq!(rating.headline, "Senior level, with 2 answers to study.");
    let text = built_in().into_iter().find(|it| it.text.id == "room-booking").expect("it is built in").text;
    let markdown = it.question.markdown(&text, &Attempt::default(), &attempt, &[], "", &it.runs());
    let markdown = markdown.expect("no run is pending").expect("it is submitted");
    for part in
        ["- Costs and decisions: 4 of 6", "% fail** × ", "- Break-even (right): ", "- Your final choice (missed): "]
    {
        assert!(markdown.contains(part), "{part}\n{markdown}");
    }
    let mut next = DesignAttempt { seed: 3, submitted: attempt.submitted.clone(), ..attempt.again(&it.question) };
    next.end_faults(&it.question);
    assert_ne!(problem_of(&it, &next).card, problem.card, "a second attempt has another card, even with the same seed");
}

#[test]
fn a_harm_that_the_requirements_tolerate_has_a_cost() {
    let it = named("room-booking");
    let rows = it.question.review(&it.question.model(), &it.runs()).expect("no run is pending");
    let (row, trial) = (&rows[3], it.question.requirements[3].trial);
    let refused = row.tolerated.iter().find(|it| it.harm == Harm::Errors).expect("a CP design refuses guests");
    assert!(row.verdict.is_met() && refused.sentence.ends_with("guests got an error"), "{row:?}");
    assert!(
        it.question
            .cost_of((refused.harm, refused.count), trial, |it| it.cents)
            .is_some_and(|it| it.starts_with("about $"))
    );
}

#[test]
fn a_round_that_cannot_be_fair_is_refuted() {
    let source = fs::read_to_string(root().join("assets/interviews/credit-pool.toml")).expect("it can be read");
    let source = source.replacen("format = 4", "format = 4\nrated = false", 1);
    for (from, to, flaw) in [
        ("margin = \"$2\"", "margin = \"$20,000\"", "make each design win clearly"),
        ("choices = [\"place\", \"outage\"]", "choices = [\"cache\"]", "no other option"),
    ] {
        let (parsed, _) = file::parse_any(source.replacen(from, to, 1).as_bytes(), "test", None).expect("it parses");
        let refuted = Arc::new(parsed.design.expect("it has a design")).prove(|_, _| {}).proof.refuted;
        assert!(refuted.iter().any(|it| it.what.contains(flaw)), "{to}: {refuted:?}");
    }
    let problems = file::parse_any(source.replacen("\"$2\"", "\"-$2\"", 1).as_bytes(), "test", None).err();
    assert!(problems.is_some_and(|it| it.to_string().contains("negative")));
}
