//! A reason needs a control run, a harm needs a run that shows it, and no round asks what an earlier one has told.

use netsplit_interview::design::outcome::Comparison;
use netsplit_interview::design::{Design, DesignAttempt, DesignQuestion, Help, RunKind, USUAL_LOAD};
use netsplit_load::application::{AppSetting, Harm};

use super::points;
use crate::designs::{Tried, all, named};

impl Tried {
    /// The explanation on the card of a design's run, for one requirement.
    fn explanation(&self, changes: &str, requirement: &str) -> String {
        let at =
            self.question.requirements.iter().position(|it| it.id == requirement).expect("it has this requirement");
        let run = self.question.run_for(&self.model_with(changes), at, &self.runs()).expect("no run is pending");
        Comparison::new(None, run, Some(at)).cards(1.0, 428.0).remove(0).cause
    }

    /// Submits a design, and answers every round correctly.
    fn take(&self, mut attempt: DesignAttempt, design: &Design, seed: u32) -> DesignAttempt {
        (attempt.seed, attempt.submitted) = (seed, Some(design.clone()));
        let (question, runs) = (&self.question, self.runs());
        question.play(&mut attempt, &runs, |round, _| question.right_answer(round, &runs)).expect("no run is pending");
        attempt
    }
}

#[test]
fn a_setting_that_is_needed_even_without_the_fault_does_not_protect_from_it() {
    for (id, trial, protects, merely_needed) in [
        ("global-stock", "failover", "replication", "place"),
        ("console-launch", "abandon", "expiry", "claim"),
        ("console-launch", "failover", "store", "claim"),
        ("concert-seats", "failover", "store", "claim"),
        ("ad-bidding", "failover", "replication", "place"),
        ("election-storm", "partition", "store", "cache"),
        ("chat", "herd", "reconnect", "shards"),
    ] {
        let it = named(id);
        let report = |cause: &str| it.report(&it.answered(trial, "", None, cause, ""));
        assert_eq!([protects, merely_needed].map(|it| report(it).prediction.is_right), [true, false], "{id}, {trial}");
    }
    let it = named("global-stock");
    let contrast = it.report(&it.answered("failover", "", None, "place", "")).contrast.expect("a miss is explained");
    assert!(contrast.sentence.ends_with("Any option that breaks it does so even without this fault."), "{contrast:?}");
}

#[test]
fn where_no_setting_passes_its_control_only_the_outcome_counts() {
    let it = named("room-booking");
    let report = it.report(&it.answered("partition", "", None, "cache", ""));
    assert_eq!((report.prediction.is_right, report.prediction.detail.as_str()), (true, "the reason isn’t scored"));
}

#[test]
fn the_card_of_a_repair_explains_the_setting_that_it_changed() {
    for (id, requirement, expected) in [
        ("news-feed", "fresh", "cached list expires"),
        ("ad-bidding", "skew", "in the background"),
        ("ad-bidding", "partition", "no more than that"),
        ("global-stock", "skew", "provisional"),
        ("billing-dashboard", "batch", "throttled"),
    ] {
        let explanation = named(id).explanation("", requirement);
        assert!(explanation.contains(expected), "{id}: {explanation}");
    }
}

#[test]
fn a_control_run_has_the_load_without_the_fault() {
    let control = |id: &str, trial: &str| {
        let it = named(id);
        let key = it.question.key_of(&it.question.model(), it.trial(trial), RunKind::Control { timing: 0 });
        it.question.application(&key).expect("it can run")
    };
    let calm = control("concert-seats", "abandon");
    assert_eq!((calm.faults.len(), calm.settings.abandoned, calm.settings.users), (0, 0, 800));
    assert_eq!(["outage", "cutover"].map(|trial| control("billing-migration", trial).faults.len()), [1, 0]);
}

#[test]
fn a_flaw_that_one_timing_misses_is_shown_with_another() {
    let it = named("billing-migration");
    let round = it.answered("cutover", "claim.read", Some(Harm::Duplicated), "claim", "claim.key");
    let run = it.run(&it.question.key(&round.design, round.trial, USUAL_LOAD));
    assert!(run.timing > 0 && run.harms()[Harm::Duplicated] > 0, "the page shows the run that breaks");
    assert_eq!(points(&it.report(&round)), (true, Some(true)));
    assert!(it.explanation("claim.read", "cutover").contains("This depends on timing"));
    let repaired = it.run(&it.question.key(&it.question.model(), round.trial, USUAL_LOAD));
    assert!(Comparison::new(Some(run), repaired, None).detail(false).starts_with("Two runs with the same load. "));
}

#[test]
fn a_design_that_no_timing_breaks_holds() {
    let (it, design) = (named("chat"), "cache.recent_reconnect.now");
    assert_eq!(points(&it.report(&it.answered("gateway", design, None, "delivery", ""))), (true, None));
    let feared = it.answered("gateway", design, Some(Harm::Undelivered), "cache", "cache.none");
    assert_eq!(points(&it.report(&feared)), (false, None));
    assert!(it.explanation(design, "offline").contains("or in 20 others with different timing"));
}

#[test]
fn a_harm_that_no_run_shows_is_not_accepted() {
    let it = named("global-stock");
    let is_right =
        |design, harm| it.report(&it.answered("reply", design, Some(harm), "retry", "retry.id")).prediction.is_right;
    assert_eq!([Harm::Stuck, Harm::Duplicated].map(|harm| is_right("retry.never", harm)), [true, false]);
    assert!(is_right("retry.now", Harm::Duplicated));
}

#[test]
fn a_sale_that_a_failover_forgets_is_made_again() {
    for (id, design) in [
        ("global-stock", "replication.async"),
        ("global-stock", "replication.async_empty.forward_retry.now"),
        ("ad-bidding", "replication.async"),
    ] {
        let it = named(id);
        let is_right =
            |harm| it.report(&it.answered("failover", design, Some(harm), "replication", "")).prediction.is_right;
        assert_eq!([Harm::Lost, Harm::Oversold].map(is_right), [true, true], "{id}, {design}");
    }
}

#[test]
fn an_overdraft_protects_a_design_that_would_fail_without_the_partition() {
    let it = named("credit-pool");
    let prediction = it.report(&it.answered("funded", "empty.reject", None, "outage", "")).prediction;
    assert!(prediction.is_right && prediction.detail.starts_with("thanks to"), "{prediction:?}");
}

#[test]
fn a_design_that_double_books_is_not_said_to_hold() {
    let it = named("room-booking");
    let contrast =
        it.report(&it.answered("local", "place.anywhere", None, "claim", "")).contrast.expect("a miss is explained");
    assert!(contrast.sentence.ends_with("so that setting solves a different problem."), "{contrast:?}");
}

#[test]
fn slicing_a_budget_and_never_refilling_both_strand_it() {
    let it = named("ad-bidding");
    let is_right =
        |cause| it.report(&it.answered("skew", "empty.reject", Some(Harm::Unsold), cause, "")).prediction.is_right;
    assert_eq!(["place", "empty", "retry"].map(is_right), [true, true, false]);
}

#[test]
fn crediting_what_prevents_overselling_in_a_partition_is_no_mistake() {
    for (id, trial, design) in [("ad-bidding", "partition", "empty.forward"), ("credit-pool", "lease", "")] {
        let it = named(id);
        let prediction = it.report(&it.answered(trial, design, None, "place", "")).prediction;
        assert_eq!((prediction.is_right, prediction.detail.as_str()), (true, "the reason isn’t scored"), "{id}");
    }
}

#[test]
fn a_cause_is_not_shown_by_a_design_that_oversells() {
    let it = named("credit-pool");
    let report = it.report(&it.answered("usual", "place.ledger", Some(Harm::Slow), "place", "place.replica"));
    assert!(report.prediction.is_right && report.evidence.starts_with("The cause was"), "{report:?}");
}

#[test]
fn the_budget_is_not_a_cause() {
    let it = named("chat");
    let report = |cause: &str| {
        it.report(&it.answered("peak", "shards.1_replicas.two", Some(Harm::Slow), cause, "shards.2_replicas.none"))
    };
    assert_eq!(["shards", "replicas"].map(|it| points(&report(it))), [(true, Some(true)), (false, Some(true))]);
    assert_eq!(report("replicas").evidence, "The cause was 1 shard.");
}

#[test]
fn unanswered_messages_are_not_called_no_errors() {
    let it = named("chat");
    let run = it.run(&it.question.key(&it.model_with("shards.1_replicas.two"), it.trial("peak"), USUAL_LOAD));
    let waiting = run.report.last().sum(|it| it.waiting());
    let aside = Comparison::new(None, run, None).cards(1.0, 428.0).remove(0).aside;
    assert!(waiting > 0 && aside.ends_with(&format!("{waiting} unanswered")), "{aside}");
}

#[test]
fn a_design_that_holds_keeps_its_weak_point_for_the_review() {
    let it = named("global-stock");
    for (harm, cause) in [(None, "replication"), (None, "cache"), (Some(Harm::Lost), "cache")] {
        let round = it.answered("failover", "", harm, cause, "cache.sold-out");
        let (report, case) = (it.report(&round), (round.trial, it.model_with("replication.async")));
        assert!(report.evidence.starts_with("With asynchronous replication") && report.interim_evidence.is_some());
        let told = |is_reviewed| it.question.told_in(&round, is_reviewed, &it.runs()).expect("no run is pending");
        assert_eq!([false, true].map(|it| told(it).contains(&case)), [false, true]);
    }
}

#[test]
fn a_second_attempt_has_two_versions_of_each_kind_that_the_first_did_not_tell() {
    for it in all().into_iter().filter(|it| it.question.is_rated && it.question.id != "flash-sale") {
        let (question, model) = (&it.question, it.question.model());
        let first = it.take(DesignAttempt::new(question), &model, 1);
        let second = it.take(first.again(question), &model, 2);
        let is_new = |trial: usize, choice: usize, option: u8| {
            first.told.iter().all(|it| it.0 != trial || !question.is_open(&it.1, choice) || it.1.0[choice] != option)
        };
        let new = second
            .rounds
            .iter()
            .filter(|it| it.is_colleagues() && it.marked.iter().all(|at| is_new(it.trial, *at, it.design.0[*at])));
        let (broken, held): (Vec<_>, Vec<_>) = new.partition(|it| it.repaired.is_some());
        assert!(broken.len() >= 2 && held.len() == 2, "{}: {} break, {} hold", question.id, broken.len(), held.len());
    }
}

#[test]
fn undoing_a_colleagues_change_is_not_scored() {
    let it = named("console-launch");
    let (own, version) = (it.question.model(), it.model_with("expiry.never"));
    let marks = |repair: &str| {
        let mut round = it.question.new_round(it.trial("abandon"), &own, version.clone(), &[]);
        round.answer = it.answered("abandon", "expiry.never", Some(Harm::Stuck), "expiry", repair).answer;
        it.rate(&own, Help::default(), &[round]).scores[2].marks.clone()
    };
    assert_eq!(["expiry.sweeper", "expiry.deadline", "cache.none"].map(marks), [vec![], vec![true], vec![false]]);
}

#[test]
fn likes_are_counted_thanks_to_a_crdt_and_not_to_last_write_wins() {
    let it = named("decision-matrix");
    let explanation = it.explanation("", "likes");
    assert!(explanation.contains("CRDT counter") && explanation.contains("Last write wins would"), "{explanation}");
    // The same store with that rule does lose likes.
    let mut question = (*it.question).clone();
    let (likes, any) = question.find("likes", "any").expect("it is an option");
    let with_rule = question.choices[it.choice("payment")].options[usize::from(any)].changes.clone();
    question.choices[likes].options[usize::from(any)].changes = with_rule;
    let other = Tried::new(question);
    assert!(
        other.run(&other.question.key(&it.question.model(), it.trial("likes"), USUAL_LOAD)).harms()[Harm::Lost] > 0
    );
}

#[test]
fn a_wrong_reason_leaves_the_outcome_right() {
    let it = named("news-feed");
    let said = it.report(&it.answered("hot", "", None, "miss", "")).prediction;
    assert_eq!((said.is_right, said.is_detail_wrong), (false, true));
}

#[test]
fn the_flash_sales_model_answer_pays_first_as_its_design_does() {
    let question = crate::questions().into_iter().find(|it| it.id == "flash-sale").expect("it is built in");
    let answer = crate::model_answer_text(&question);
    assert!(answer.contains("is refunded") && !answer.contains("A winner holds"));
}

#[test]
fn no_setting_is_named_twice_in_a_list_or_a_sentence() {
    let it = named("flash-sale");
    assert!(it.question.describe(&it.question.model()).contains(&"Cache".to_owned()));
    for it in all() {
        let (question, model) = (&it.question, it.question.model());
        for (at, choice) in question.choices.iter().enumerate() {
            for option in (0..choice.options.len() as u8).filter(|it| *it != choice.model) {
                let text = question.supposing(&model, &model.with(at, option)).to_lowercase();
                assert!(text.split('“').next().is_some_and(|it| it.matches("with ").count() <= 1), "{text}");
            }
        }
    }
}

#[test]
fn a_request_that_times_out_was_slow_too() {
    let it = named("chat");
    let report =
        it.report(&it.answered("herd", "reconnect.now_store.async", Some(Harm::Slow), "reconnect", "reconnect.jitter"));
    assert_eq!(points(&report), (true, Some(true)), "{report:?}");
}

#[test]
fn a_lost_debit_that_overspends_nothing_is_explained() {
    // The auctions are then over before the failover is.
    let mut question = DesignQuestion::clone(&named("ad-bidding").question);
    question.trials.iter_mut().for_each(|trial| trial.changes.app.retain(|it| it.0 != AppSetting::Rush));
    let it = Tried::new(question);
    let report = it.report(&it.answered(
        "failover",
        "replication.async",
        Some(Harm::Oversold),
        "replication",
        "replication.sync",
    ));
    let sentence = report.contrast.expect("a miss is explained").sentence;
    assert!(!report.prediction.is_right && sentence.contains("of 30 dollars were spent"), "{sentence}");
}
