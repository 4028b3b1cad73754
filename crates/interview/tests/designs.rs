//! Questions in which the candidate builds a design: the interviewer, the review, the pictures, and what is saved.
//! Compiling the built-in questions proves them, which `tests/compiled.rs` at the top level does.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use netsplit_interview::design::outcome::Comparison;
use netsplit_interview::design::{
    Answered, Design, DesignAttempt, DesignQuestion, Level, Part, Pending, Run, RunKey, SCREEN_SECONDS_MAX, USUAL_LOAD,
    Verdict,
};
use netsplit_interview::{Attempt, InterviewPhase, NEEDS};
use netsplit_load::application::Harm;

use super::{built_in, second_format};

/// A question, and the runs of it so far.
pub(super) struct Tried {
    pub(super) question: Arc<DesignQuestion>,
    known: RefCell<BTreeMap<RunKey, Arc<Run>>>,
}

fn all() -> Vec<Tried> {
    let tried = |question| Tried { question: Arc::new(question), known: RefCell::default() };
    built_in().into_iter().map(|it| tried(it.design.expect("every built-in question has format 3"))).collect()
}

pub(super) fn named(id: &str) -> Tried {
    all().into_iter().find(|it| it.question.id == id).expect("it is built in")
}

impl Tried {
    pub(super) fn run(&self, key: &RunKey) -> Arc<Run> {
        let simulate = || Arc::new(Run::new(&self.question, key.clone()).expect("it can run"));
        self.known.borrow_mut().entry(key.clone()).or_insert_with(simulate).clone()
    }

    fn runs(&self) -> impl Fn(&RunKey) -> Result<Arc<Run>, Pending> {
        |key| Ok(self.run(key))
    }

    pub(super) fn changed(&self, mut design: Design, text: &str) -> Design {
        assert_eq!(self.question.decode(&mut design, text), [""; 0]);
        design
    }

    /// The id of the next follow-up's requirement, and why it is asked.
    fn follow_up(&self, design: &Design, history: &[Answered]) -> Option<(&str, String)> {
        let it = self.question.next_follow_up(design, history, &self.runs()).expect("no run is pending")?;
        Some((&self.question.requirements[it.requirement].id, self.question.reason(design, it)))
    }
}

#[test]
fn the_interviewer_attacks_the_weakest_point_and_names_the_choice() {
    let it = named("flash-sale");
    let asked = |text: &str| it.follow_up(&it.changed(it.question.start(), text), &[]).expect("there is one");
    let because = |id, phrase: &str| (id, format!("Asked because {phrase}."));
    assert_eq!(asked("queue.kafka"), because("once", "your design is still set to read, then write"));
    assert_eq!(asked("claim.conditional"), because("up", "your design is still set to have no queue"));
    assert_eq!(
        asked("queue.kafka_claim.conditional"),
        because("reply", "your design is still set to retry at once after a timeout")
    );
    let in_memory = it.changed(it.question.model(), "queue.memory");
    assert_eq!(
        it.follow_up(&in_memory, &[]),
        Some(because("broker", "you chose a queue in memory")),
        "not the acknowledgement that it doesn't have"
    );
}

#[test]
fn a_skipped_follow_up_stays_away_and_a_flawless_design_gets_three() {
    let it = named("console-launch");
    let skipped = [Answered { requirement: 0, was_skipped: true }];
    assert_eq!(it.follow_up(&it.question.start(), &[]).map(|it| it.0), Some("once"));
    assert_ne!(it.follow_up(&it.question.start(), &skipped).map(|it| it.0), Some("once"));
    let mut history = Vec::new();
    while let Some(next) =
        it.question.next_follow_up(&it.question.model(), &history, &it.runs()).expect("no run is pending")
    {
        history.push(Answered { requirement: next.requirement, was_skipped: false });
    }
    assert_eq!(history.iter().map(|it| it.requirement).collect::<Vec<_>>(), [5, 4, 3], "the hardest first");
}

#[test]
fn the_level_follows_from_the_runs_alone() {
    let it = named("concert-seats");
    let review = |text: &str| {
        let review = it.question.review(&it.changed(it.question.model(), text), &it.runs()).expect("no run is pending");
        let needs = review.next.map(|(level, needs)| {
            (level, needs.into_iter().map(|at| it.question.requirements[at].id.clone()).collect::<Vec<_>>().join(" "))
        });
        (review.level, needs)
    };
    assert_eq!(review(""), (Some(Level::Staff), None));
    assert_eq!(review("confirm.trust"), (Some(Level::Senior), Some((Level::Staff, "late".to_owned()))));
    assert_eq!(
        review("store.async_expiry.never"),
        (Some(Level::Mid), Some((Level::Senior, "abandon failover".to_owned())))
    );
    assert_eq!(
        review("store.async_queue.none").0,
        Some(Level::Mid),
        "a sale is lost even if someone else gets the seat"
    );
    assert_eq!(review("claim.read").0, None);
}

#[test]
fn a_race_that_a_run_merely_missed_earns_no_level() {
    let first_row = |id: &str, text: &str| {
        let it = named(id);
        let review = it.question.review(&it.changed(it.question.model(), text), &it.runs()).expect("no run is pending");
        (review.level, review.rows[0].result.clone())
    };
    assert_eq!(first_row("console-launch", "store.multi"), (None, "Not oversold, but only by luck".to_owned()));
    assert_eq!(
        first_row("billing-migration", "store.multi"),
        (Some(Level::Mid), "Charged once".to_owned()),
        "the old database decides"
    );
}

#[test]
fn a_lucky_run_is_called_lucky_and_followed_up() {
    let it = named("console-launch");
    let design = it.changed(it.question.model(), "store.multi");
    let run = it.run(&it.question.key(&design, it.question.requirements[0].trial, USUAL_LOAD));
    let verdicts = run.stage(run.index_at(1.0), 872.0).verdicts;
    assert!(verdicts.contains(&(Verdict::Lucky, "Not oversold, but only by luck".to_owned())), "{verdicts:?}");
    let outcome = Comparison::new(None, run, Some(0));
    assert_eq!(outcome.headline(), "Not oversold, but only by luck.");
    assert_eq!(outcome.cards(1.0, 428.0)[0].verdict, Verdict::Lucky);
    let follow_up = it.question.next_follow_up(&design, &[], &it.runs()).expect("no run is pending").expect("it asks");
    assert_eq!((follow_up.requirement, it.question.choices[follow_up.choice].id.as_str()), (0, "store"));
}

#[test]
fn an_asynchronous_store_never_passes_a_failover() {
    for (id, text) in [("global-stock", "place.primary_replication.async"), ("ad-bidding", "replication.async")] {
        let it = named(id);
        let review = it.question.review(&it.changed(it.question.model(), text), &it.runs()).expect("no run is pending");
        let row = review.rows.iter().find(|row| it.question.requirements[row.requirement].id == "failover");
        assert_eq!(row.map(|row| row.verdict), Some(Verdict::Missed), "{id}");
    }
}

#[test]
fn the_standby_takes_over_and_not_a_read_replica() {
    let it = named("billing-dashboard");
    let run = it.run(&it.question.key(&it.question.model(), 3, USUAL_LOAD));
    assert_eq!(run.trial().id, "failover");
    let last = run.report.samples.last().expect("it has samples");
    assert_eq!(last.shards[0].leader.map(|node| node.slot()), Some(1));
}

#[test]
fn a_confirmed_hold_never_expires() {
    let it = named("concert-seats");
    let failover = it.question.trials.iter().position(|trial| trial.id == "failover").expect("it has that trial");
    let run = |text: &str| {
        let text = format!("claim.hold_expiry.deadline_cache.map_{text}");
        it.run(&it.question.key(&it.changed(it.question.start(), &text), failover, USUAL_LOAD))
    };
    let lanes = Comparison::new(Some(run("store.async")), run("store.quorum"), None).lanes(1.0);
    let steps: Vec<&str> = lanes[1].1.iter().map(|step| step.text.as_str()).collect();
    assert!(steps.ends_with(&["Alice ok", "Leader dies"]), "{steps:?}");
}

#[test]
fn a_failover_is_not_blamed_for_a_race() {
    let it = named("console-launch");
    let is_also_in_launch = |text: &str| {
        let review = it.question.review(&it.changed(it.question.model(), text), &it.runs()).expect("no run is pending");
        assert_eq!(review.rows[3].verdict, Verdict::Missed);
        review.rows[3].is_also_in_first_trial
    };
    assert!(is_also_in_launch("claim.cart"));
    assert!(!is_also_in_launch("store.redis"));
}

#[test]
fn a_debit_that_was_applied_twice_counts_twice() {
    let it = named("ad-bidding");
    let run = it.run(&it.question.key(&it.changed(it.question.model(), "retry.now"), 3, USUAL_LOAD));
    let card = Comparison::new(None, run, None).cards(1.0, 428.0).remove(0);
    assert_eq!((card.figure.as_str(), card.totals.strong.as_str()), ("1", "25 debits"));
    assert_eq!(card.strip.tickets.iter().map(|ticket| ticket.claims).sum::<u32>(), 25);
}

#[test]
fn a_count_is_oversold_only_beyond_its_total() {
    let it = named("global-stock");
    let last = |trial: usize| it.run(&it.question.key(&it.question.start(), trial, USUAL_LOAD)).report.last().clone();
    let (rush, partition) = (last(0), last(1));
    assert_eq!(rush.harms[Harm::Oversold], rush.given_out() - 30);
    assert_eq!((partition.given_out(), partition.harms[Harm::Oversold]), (27, 0));
    assert!(partition.harms[Harm::Lost] > 0, "the two sides lose each other's updates");
}

#[test]
fn the_review_of_an_exercise_counts_the_missed_requirements() {
    let it = named("decision-matrix");
    let headline = |design: Design| it.question.review(&design, &it.runs()).expect("no run is pending").headline();
    assert_eq!(headline(it.question.start()), "Your design misses 3 requirements.");
    assert_eq!(headline(it.changed(it.question.model(), "privacy.local")), "Your design misses a requirement.");
    assert_eq!(headline(it.question.model()), "Your design meets every requirement.");
}

#[test]
fn always_picking_the_last_option_misses_a_requirement() {
    // In an exercise about a number, such as that of cells, the options are in ascending order.
    for it in all().into_iter().filter(|it| it.question.choices.len() > 1) {
        let pick = |design: Design, at: usize| design.with(at, it.question.choices[at].options.len() as u8 - 1);
        let design = (0..it.question.choices.len()).fold(it.question.start(), pick);
        let review = it.question.review(&design, &it.runs()).expect("no run is pending");
        assert!(review.next.is_some(), "{}", it.question.id);
    }
}

#[test]
fn a_failed_request_is_priced_once() {
    let it = named("credit-pool");
    let review = it.question.review(&it.question.start(), &it.runs()).expect("no run is pending");
    let row = &review.rows[3];
    assert_eq!(
        (row.result.as_str(), it.question.cost(row, |_| Some(2_000))),
        ("14 starts failed", Some("$840".to_owned()))
    );
}

#[test]
fn a_verdict_that_needs_the_audit_waits_for_it() {
    let it = named("view-counter");
    let run = it.run(&it.question.key(&it.changed(it.question.model(), "count.batch"), 0, USUAL_LOAD));
    let verdicts = |progress: f64| run.stage(run.index_at(progress), 872.0).verdicts;
    assert_eq!(verdicts(0.5), [(Verdict::Met, "Keeps up".to_owned())]);
    assert_eq!(verdicts(1.0)[1], (Verdict::Missed, "3,000 acknowledged views were lost".to_owned()));
}

#[test]
fn a_harm_that_is_building_up_gets_no_green_verdict() {
    for (id, met) in [("cells", "Small blast radius"), ("global-stock", "Not oversold")] {
        let it = named(id);
        let run = it.run(&it.question.key(&it.question.start(), 0, USUAL_LOAD));
        let frames = &run.report.frames;
        let first = frames.iter().position(|it| it.harms[Harm::Errors] > 0 || !it.oversold.is_empty());
        for index in first.expect("the first design does harm")..frames.len() {
            assert!(run.stage(index, 872.0).verdicts.iter().all(|(_, text)| text != met), "{id} at frame {index}");
        }
    }
}

#[test]
fn the_cell_without_a_quorum_elects_no_leader() {
    let it = named("cells");
    let run = it.run(&it.question.key(&it.changed(it.question.start(), "cells.five"), 0, USUAL_LOAD));
    let last = run.report.samples.last().expect("it has samples");
    let has_leader: Vec<bool> = last.shards.iter().map(|shard| shard.leader.is_some()).collect();
    assert_eq!((has_leader, run.harms()[Harm::Errors]), (vec![false, true, true, true, true], 200));
}

#[test]
fn every_moment_of_the_first_and_the_model_design_can_be_drawn_in_time() {
    for it in all() {
        for trial in 0..it.question.trials.len() {
            let [before, after] = [it.question.start(), it.question.model()]
                .map(|design| it.run(&it.question.key(&design, trial, USUAL_LOAD)));
            let outcome = Comparison::new(Some(before.clone()), after.clone(), None);
            assert!(outcome.screen_seconds() <= SCREEN_SECONDS_MAX);
            for (progress, width) in
                (0..=10).flat_map(|tenths| [296.0, 872.0].map(|width| (f64::from(tenths) / 10.0, width)))
            {
                let stages = [&before, &after].map(|run| {
                    (run.stage(run.index_at(progress), width), run.chart(run.index_at(progress), width, 124.0))
                });
                let drawn = format!(
                    "{stages:?} {:?} {:?}",
                    outcome.cards(progress, width),
                    outcome.chart(progress, width, 80.0)
                );
                assert!(
                    !["NaN", "inf,", "--"].iter().any(|bad| drawn.contains(bad)),
                    "{}, trial {trial}, {progress}, {width}",
                    it.question.id
                );
            }
        }
    }
}

#[test]
fn the_matrix_has_twelve_cells_and_recommends_one_that_works_in_each_row() {
    let it = named("decision-matrix");
    assert_eq!(all().iter().filter(|it| it.question.is_matrix()).count(), 1);
    let rows = it.question.decision_matrix(&it.question.start(), &it.runs()).expect("no run is pending");
    let met: Vec<Vec<bool>> = rows.iter().map(|row| row.cells.iter().map(|cell| cell.is_met).collect()).collect();
    assert_eq!(met, [[true, true, false], [false, false, true], [false, true, false], [true, false, false]]);
    assert!(rows.iter().all(|row| row.cells.iter().filter(|cell| cell.is_recommended && cell.is_met).count() == 1));
}

#[test]
fn the_decision_guide_names_built_in_questions() {
    let ids: BTreeSet<String> = all().iter().map(|it| it.question.id.clone()).collect();
    assert!(NEEDS.iter().all(|need| ids.contains(need.question)));
}

#[test]
fn a_design_attempt_round_trips_and_obsolete_entries_are_ignored() {
    let question = named("flash-sale").question;
    let attempt = DesignAttempt {
        part: Some(Part::Answer),
        design: question.model(),
        history: vec![Answered { requirement: 2, was_skipped: true }, Answered { requirement: 0, was_skipped: false }],
        is_reviewed: true,
        rating: Some(Level::Senior),
        prices: [(Harm::Oversold, 7)].into(),
        earlier_choices: vec!["Which store? A | B".to_owned()],
    };
    let odd = "design||queue.gone_gone.1\npart|gone|\nfollow_up|gone|true\nprice|oversold|-1\n|||\nx";
    assert_eq!(DesignAttempt::from_text(&question, &format!("{}\n{odd}", attempt.to_text(&question))), attempt);
}

#[test]
fn what_was_saved_for_a_question_of_format_2_is_carried_over() {
    let new = built_in();
    for old in second_format::questions() {
        let new = new.iter().find(|it| it.text.id == old.id).expect("no question is gone");
        let (text, question) = (&new.text, new.design.as_ref().expect("it has format 3"));
        let sizes = |it: &netsplit_interview::Interview| (it.clarify.len(), it.estimates.len(), it.points.len());
        assert_eq!(sizes(text), sizes(&old), "{}: saved answers refer to these by position", old.id);
        for (at, decision) in old.decisions.iter().enumerate() {
            for (pick, alternative) in decision.alternatives.iter().enumerate() {
                let saved = Attempt { part: InterviewPhase::Model, picks: [(at, pick)].into(), ..Attempt::default() };
                let carried = DesignAttempt::from_earlier(question, &saved.to_text(&old));
                assert_eq!(
                    (carried.part, carried.earlier_choices.len()),
                    (Some(Part::Answer), 1),
                    "{}: {}",
                    old.id,
                    alternative.id
                );
            }
        }
    }
    for row in include_str!("../src/design/earlier.tsv").lines().map(|row| row.split('\t').collect::<Vec<_>>()) {
        let question = new.iter().flat_map(|it| &it.design).find(|it| it.id == row[0]).expect("it is built in");
        assert_eq!(question.decode(&mut question.start(), row.get(4).unwrap_or(&"")), [""; 0], "{row:?}");
    }
    let it = named("concert-seats");
    let carried = DesignAttempt::from_earlier(&it.question, "part|1|\npick|0|strong\npick|1|cas\nprice|0|twice=7000");
    assert_eq!(carried.design, it.changed(it.question.start(), "store.quorum_claim.conditional"));
    assert_eq!(carried.price(&it.question, Harm::Oversold), Some(7_000));
}
