//! The board, the rounds and the level: what is asked, which answers are right, and what they earn.

mod verdicts;

use std::collections::BTreeSet;

use netsplit_guide::lessons::course::PARTS;
use netsplit_interview::design::board::{Action, Piece};
use netsplit_interview::design::{Answer, Design, Help, Level, Rating, Repair, Round, RoundReport, Slot};
use netsplit_load::application::Harm;

use super::designs::{Tried, all, named};

impl Tried {
    pub(super) fn choice(&self, id: &str) -> usize {
        self.question.choices.iter().position(|it| it.id == id).expect("it has this choice")
    }

    fn trial(&self, id: &str) -> usize {
        self.question.trials.iter().position(|it| it.id == id).expect("it has this trial")
    }

    fn model_with(&self, changes: &str) -> Design {
        self.changed(self.question.model(), changes)
    }

    /// A round on the model design with some changes, answered with a harm, a cause and the changes of a repair.
    fn answered(&self, trial: &str, changes: &str, harm: Option<Harm>, cause: &str, repair: &str) -> Round {
        let design = self.model_with(changes);
        let repair = harm.map(|_| self.changed(design.clone(), repair));
        let round = self.question.new_round(self.trial(trial), &design, design.clone(), &[]);
        Round { answer: Some(Answer { harm, cause: self.choice(cause), repair }), ..round }
    }

    fn report(&self, round: &Round) -> RoundReport {
        self.question.report(round, &self.runs()).expect("no run is pending").expect("it is answered")
    }

    fn perfect(&self, design: &Design, seed: u32) -> Vec<Round> {
        self.question.play_perfectly(design, seed, &self.runs()).expect("no run is pending")
    }

    fn rate(&self, design: &Design, help: Help, rounds: &[Round]) -> Rating {
        self.question.rate(design, help, rounds, &self.runs()).expect("no run is pending")
    }
}

fn points(report: &RoundReport) -> (bool, Option<bool>) {
    (report.prediction.is_right, report.repair.as_ref().map(|it| it.is_right))
}

#[test]
fn the_board_starts_empty_and_a_design_is_complete_once_every_choice_is_set() {
    let it = named("flash-sale");
    let (question, mut draft) = (&it.question, it.question.opening_draft());
    let slots = |draft: &_| question.board(draft, None, 872.0).cards.iter().map(|it| it.slot).collect::<Vec<_>>();
    assert_eq!((slots(&draft), question.price(&draft).total.as_str()), (vec![Slot::Clients], "0 nodes"));
    assert_eq!(question.complete(&draft), Err("add the store".to_owned()));
    let palette: Vec<String> =
        question.palette(&draft, true).iter().map(|it| format!("{}: {}", it.name, it.nodes)).collect();
    let expected = [
        "Cache: 1 node",
        "In-memory queue: 1 node per worker",
        "Kafka topic: 3 nodes + workers",
        "Read replicas: 2 nodes per shard",
        "Store: 3 nodes per shard",
    ];
    assert_eq!(palette, expected);
    let (queue, kafka) = question.find("queue", "kafka").expect("it is an option");
    question.toggle(&mut draft, Piece::Slot(Slot::Store));
    question.toggle(&mut draft, Piece::Option(queue, kafka));
    assert_eq!(slots(&draft), [Slot::Clients, Slot::Queue, Slot::Store]);
    assert_eq!(question.palette(&draft, true)[1].action, Action::Swap);
    while let Some(&at) = question.unset(&draft).first() {
        assert!(question.complete(&draft).is_err_and(|it| it.ends_with(" left")));
        draft.options[at] = Some(question.choices[at].model);
    }
    let design = question.complete(&draft).expect("nothing is unset");
    assert_eq!(question.changes_between(&design, &question.model()), [it.choice("cache")]);
    assert_eq!((question.price(&draft).note.as_str(), question.nodes(&question.model())), ("3 left in the budget", 14));
}

#[test]
fn a_review_opens_with_its_design_and_shows_the_migration_from_the_start() {
    let question = named("bank-migration").question;
    let draft = question.opening_draft();
    assert!(
        question.changes_between(&question.complete(&draft).expect("it is complete"), &question.start()).is_empty()
    );
    assert!(question.board(&draft, None, 872.0).cards.iter().any(|it| it.slot == Slot::Migration));
}

#[test]
fn the_order_of_options_follows_from_the_seed() {
    let it = named("flash-sale");
    let order = |choice: &str, seed: u32| it.question.option_order(it.choice(choice), seed);
    let lasts: BTreeSet<u8> = (0..40).map(|seed| order("retry", seed)[3]).collect();
    assert_eq!((lasts.len(), order("retry", 7), order("workers", 7)), (4, order("retry", 7), vec![0, 1, 2, 3]));
}

#[test]
fn a_wrong_cause_is_refuted_by_running_it() {
    let it = named("flash-sale");
    let round = it.answered("failover", "store.async", Some(Harm::Oversold), "cache", "cache.none");
    let report = it.report(&round);
    assert_eq!((points(&report), report.prediction.is_detail_wrong), ((false, Some(false)), true));
    let contrast = report.contrast.expect("a miss is explained");
    assert!(
        contrast.sentence.starts_with("You blamed the cache. Without it, it still fails: "),
        "{}",
        contrast.sentence
    );
    assert_eq!(contrast.other, Some(it.model_with("store.async_cache.none")));
    assert_eq!(report.evidence, "The cause was asynchronous replication.");
}

#[test]
fn every_repair_that_works_counts_and_no_other() {
    let it = named("flash-sale");
    let verdict = |repair: &str| {
        let round = it.answered("failover", "store.async", Some(Harm::Lost), "store", repair);
        it.question.last_repair_verdict(&round, &it.runs()).expect("no run is pending").expect("it breaks")
    };
    assert!(verdict("store.quorum").works() && verdict("store.sync").works());
    assert!(matches!(verdict("workers.2"), Repair::Fails(_)));
    assert!(matches!(verdict("store.quorum_shards.4"), Repair::OverBudget(_)));
    assert!(matches!(verdict("store.quorum_acks.1"), Repair::Breaks { .. }));
    assert!(
        matches!(verdict("store.quorum_shards.1"), Repair::Needless { choice, .. } if choice == it.choice("shards"))
    );
}

#[test]
fn a_design_that_holds_needs_the_setting_that_protects_it() {
    let it = named("flash-sale");
    let report = |cause: &str| it.report(&it.answered("reply", "", None, cause, ""));
    assert_eq!((points(&report("retry")), points(&report("acks"))), ((true, None), (false, None)));
    assert!(report("acks").contrast.is_some_and(|it| it.sentence.ends_with("the design still holds.")));
}

#[test]
fn either_of_two_parts_that_each_suffice_protects_the_design() {
    let it = named("concert-seats");
    let report = |cause: &str| it.report(&it.answered("rush", "", None, cause, ""));
    assert_eq!(["cache", "queue", "confirm"].map(|cause| report(cause).prediction.is_right), [true, true, false]);
    assert!(report("queue").evidence.starts_with("Without the cache and without the waiting room, "));
}

#[test]
fn a_repair_may_also_fix_what_a_later_fault_would_break() {
    let it = named("bank-migration");
    let round = it.answered("day", "transfer.writes_ids.posted", Some(Harm::Lost), "transfer", "transfer.saga_ids.id");
    assert_eq!(points(&it.report(&round)), (true, Some(true)));
}

#[test]
fn an_unforeseen_break_or_help_misses_both_points() {
    let it = named("flash-sale");
    assert_eq!(points(&it.report(&it.answered("broker", "acks.1", None, "acks", ""))), (false, Some(false)));
    let right = it.answered("broker", "acks.1", Some(Harm::Lost), "acks", "acks.all");
    assert_eq!(points(&it.report(&right)), (true, Some(true)));
    let hint = Help { hints: 1, previews: 0 };
    assert_eq!(points(&it.report(&Round { help: hint, ..right.clone() })), (false, Some(false)));
    assert_eq!(points(&it.report(&Round { later_help: hint, ..right })), (true, Some(true)));
}

#[test]
fn where_no_single_change_suffices_any_setting_of_the_repair_is_a_cause() {
    let it = named("room-booking");
    let points = |cause: &str| {
        let repair = "place.home_claim.conditional";
        points(&it.report(&it.answered("usual", "place.anywhere_claim.read", Some(Harm::Oversold), cause, repair)))
    };
    assert_eq!(["place", "claim", "retry"].map(points), [(true, Some(true)), (true, Some(true)), (false, Some(true))]);
}

#[test]
fn a_flawless_design_is_asked_every_trial_and_then_three_versions_that_break_and_one_that_holds() {
    for it in all().into_iter().filter(|it| it.question.is_rated && it.question.id != "flash-sale") {
        let (question, id) = (&it.question, &it.question.id);
        let rounds = it.perfect(&question.model(), 5);
        let (own, others) = rounds.split_at(question.trials.len());
        assert!(
            own.iter().enumerate().all(|(at, it)| it.trial == at && !it.is_colleagues() && it.repaired.is_none()),
            "{id}"
        );
        assert_eq!((others.len(), others.iter().filter(|it| it.repaired.is_some()).count()), (4, 3), "{id}");
        for round in others {
            let breaks = |at: &&usize| {
                let alone = question.model().with(**at, round.design.0[**at]);
                !question.broken(&alone, round.trial, &it.runs()).expect("no run is pending").is_empty()
            };
            assert!((1..=3).contains(&round.marked.len()), "{id}: {round:?}");
            if round.repaired.is_some() {
                assert_eq!(round.marked.iter().filter(breaks).count(), 1, "{id}: {round:?}");
            }
        }
        assert_eq!(it.rate(&question.model(), Help::default(), &rounds).level, Some(Level::Staff), "{id}");
    }
}

#[test]
fn a_trial_is_asked_again_while_another_of_its_requirements_breaks() {
    let it = named("concert-seats");
    let rounds = it.perfect(&it.question.start(), 1);
    assert!(rounds.windows(2).any(|it| it[0].trial == it[1].trial && it[0].repaired.is_some()), "{rounds:?}");
    assert!(
        rounds.iter().all(|it| !it.is_colleagues()) || rounds.iter().filter(|it| it.repaired.is_some()).count() == 3
    );
}

#[test]
fn the_level_is_the_lowest_of_three_results() {
    let it = named("concert-seats");
    let levels = |changes: &str, help: Help, misses: usize| {
        let design = it.model_with(changes);
        let mut rounds = it.perfect(&design, 1);
        rounds.iter_mut().take(misses).for_each(|it| it.help.hints = 1);
        let rating = it.rate(&design, help, &rounds);
        (rating.scores[0].level, rating.level)
    };
    let (mid, senior, staff, none) = (Some(Level::Mid), Some(Level::Senior), Some(Level::Staff), Help::default());
    assert_eq!([0, 1, 2, 3].map(|misses| levels("", none, misses).1), [staff, senior, mid, None]);
    assert_eq!(levels("", Help { hints: 1, previews: 0 }, 0), (senior, senior), "a design hint rules out staff");
    assert_eq!(levels("store.async", none, 0), (senior, senior), "one misconception");
    assert_eq!(levels("store.async_expiry.never", none, 0), (mid, mid));
    assert_eq!(levels("claim.read_store.async", none, 0), (None, None));
}

#[test]
fn a_design_over_the_budget_is_mid_level_at_best() {
    let it = named("flash-sale");
    let score = it.rate(&it.model_with("shards.3"), Help::default(), &[]).scores[0].clone();
    assert_eq!((score.level, score.note.as_str()), (Some(Level::Mid), "17 nodes, over the budget of 16"));
}

#[test]
fn only_the_two_warm_ups_give_no_level_and_they_have_no_colleague() {
    let unrated: Vec<Tried> = all().into_iter().filter(|it| !it.question.is_rated).collect();
    assert_eq!(unrated.iter().map(|it| it.question.id.as_str()).collect::<Vec<_>>(), ["cells", "decision-matrix"]);
    for it in unrated {
        let rounds = it.perfect(&it.question.model(), 1);
        assert_eq!(
            (rounds.len(), it.rate(&it.question.model(), Help::default(), &rounds).level),
            (it.question.trials.len(), None)
        );
    }
}

#[test]
fn a_colleagues_other_changes_are_not_held_against_a_repair() {
    let it = named("room-booking");
    let (own, version) = (it.question.model(), it.model_with("claim.read_retry.wait"));
    let repair = it.changed(version.clone(), "claim.conditional");
    let answer = Answer { harm: Some(Harm::Oversold), cause: it.choice("claim"), repair: Some(repair) };
    let round = Round { answer: Some(answer), ..it.question.new_round(it.trial("usual"), &own, version.clone(), &[]) };
    assert_eq!(points(&it.report(&round)), (true, Some(true)));
    // The same repair breaks "A lost reply" if the retries are the candidate's own.
    let round = Round { own: it.model_with("retry.wait"), ..round };
    assert_eq!(points(&it.report(&round)), (true, Some(false)));
}

#[test]
fn every_lesson_that_a_question_leads_to_exists() {
    for it in all() {
        let lessons: Vec<&String> = it.question.requirements.iter().flat_map(|it| &it.lesson).collect();
        assert!(!lessons.is_empty(), "{}", it.question.id);
        for id in lessons {
            assert!(PARTS.iter().any(|(_, ids)| ids.contains(&id.as_str())), "{id}");
        }
    }
}

#[test]
fn paying_and_then_getting_an_error_counts_as_paying_for_nothing() {
    let it = named("flash-sale");
    let foreseen = |changes: &str, cause: &str, repair: &str| {
        it.report(&it.answered("rush", changes, Some(Harm::PaidForNothing), cause, repair)).prediction.is_right
    };
    assert!(foreseen("queue.none_store.async_retry.never_shards.1", "queue", "queue.kafka"));
    assert!(!foreseen("cache.none", "cache", "cache.sold-out"));
}

#[test]
fn a_result_gives_the_extent_of_the_harm_and_the_count_of_the_one_that_was_predicted() {
    let it = named("console-launch");
    let round = it.answered("partition", "store.redis", Some(Harm::Oversold), "store", "store.quorum");
    assert_eq!(it.report(&round).result, "Console 3 was sold twice. In all, 18 consoles were sold more than once.");
    let it = named("chat");
    let round = it.answered("herd", "reconnect.wait", Some(Harm::Slow), "reconnect", "reconnect.jitter");
    let result = it.report(&round).result;
    assert!(result.contains(" failed to send. Also, ") && result.contains("slow"), "{result}");
}

#[test]
fn the_evidence_for_a_cause_is_the_repair_that_the_candidate_chose() {
    let it = named("console-launch");
    for (repair, words) in [("expiry.sweeper", "With a cleanup job"), ("expiry.deadline", "With a deadline")] {
        let report = it.report(&it.answered("abandon", "expiry.never", Some(Harm::Stuck), "expiry", repair));
        assert!(report.evidence.starts_with(words), "{}", report.evidence);
    }
}

#[test]
fn one_flaw_and_always_blaming_the_colleague_is_not_senior_level() {
    let it = named("console-launch");
    let (design, mut places) = (it.model_with("store.redis"), BTreeSet::new());
    for seed in 0..6 {
        // Every cause and every harm of the colleague's is guessed right.
        let mut rounds = it.perfect(&design, seed);
        for (place, round) in rounds.iter_mut().enumerate() {
            let (is_colleagues, some_harm) = (round.is_colleagues(), it.question.offered_harms(round.trial)[0]);
            let answer = round.answer.as_mut().expect("it is answered");
            places.extend((is_colleagues && answer.harm.is_none()).then_some(place));
            answer.harm = is_colleagues.then(|| answer.harm.unwrap_or(some_harm));
        }
        assert_eq!(it.rate(&design, Help::default(), &rounds).level, Some(Level::Mid), "seed {seed}");
    }
    assert!(places.len() > 1, "the harmless version always comes at {places:?}");
}

#[test]
fn a_cause_is_right_if_changing_it_ends_the_predicted_harm() {
    let it = named("view-counter");
    let report = |cause: &str| {
        it.report(&it.answered("reply", "count.increment_store.lww", Some(Harm::Lost), cause, "count.total"))
    };
    assert_eq!(["count", "store", "shards"].map(|it| report(it).prediction.is_right), [true, true, false]);
    let evidence = report("store").evidence;
    assert!(evidence.starts_with("With a CRDT counter instead, that harm is gone, but "), "{evidence}");
}

#[test]
fn a_store_protects_a_design_if_another_would_need_a_further_choice_to_be_right() {
    let it = named("view-counter");
    let report = it.report(&it.answered("partition", "", None, "store", ""));
    assert!(report.prediction.is_right);
    assert!(report.evidence.starts_with("With a quorum store and leader reads, "), "{}", report.evidence);
    assert!(!it.report(&it.answered("peak", "", None, "store", "")).prediction.is_right);
}

#[test]
fn a_repair_that_brings_another_harm_to_the_same_run_is_not_called_a_solution() {
    let it = named("console-launch");
    let own = it.model_with("cache.none");
    let version = it.model_with("cache.none_reads.leader");
    let answer = Answer {
        harm: Some(Harm::Unavailable),
        cause: it.choice("reads"),
        repair: Some(it.changed(version.clone(), "store.multi")),
    };
    let round = Round { answer: Some(answer), ..it.question.new_round(it.trial("partition"), &own, version, &[]) };
    let contrast = it.report(&round).contrast.expect("a miss is explained");
    assert_eq!(it.question.requirements[contrast.requirement].id, "split");
    assert!(round.kept.contains(&contrast.requirement), "the candidate's own design has met it");
    let expected = "With a multi-leader store instead, that harm is gone, but console 3 was sold twice.";
    assert_eq!(contrast.sentence, expected);
    let verdict = it.question.last_repair_verdict(&round, &it.runs()).expect("no run is pending").expect("it breaks");
    assert_eq!(it.question.requirement_to_show(&round, verdict), contrast.requirement);
}

#[test]
fn a_harm_that_was_expected_in_vain_is_answered_with_what_prevented_it() {
    let it = named("console-launch");
    let report = it.report(&it.answered("partition", "cache.none", Some(Harm::Unavailable), "store", "store.multi"));
    assert_eq!(it.question.requirements[report.requirement].id, "browse");
    assert!(report.evidence.starts_with("With leader reads instead, "), "{}", report.evidence);
}
