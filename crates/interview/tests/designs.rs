//! Questions in which the candidate builds a design: the verdicts, their costs, and the pictures.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use netsplit_interview::NEEDS;
use netsplit_interview::design::outcome::Comparison;
use netsplit_interview::design::{
    Design, DesignQuestion, Pending, Run, RunKey, SCREEN_SECONDS_MAX, USUAL_LOAD, Verdict, review_headline,
};
use netsplit_load::application::Harm;

use super::built_in;

/// A question, and the runs of it so far.
pub(super) struct Tried {
    pub(super) question: Arc<DesignQuestion>,
    known: RefCell<BTreeMap<RunKey, Arc<Run>>>,
}

pub(super) fn all() -> Vec<Tried> {
    built_in().into_iter().map(|it| Tried::new(it.design.expect("every built-in question has a design"))).collect()
}

pub(super) fn named(id: &str) -> Tried {
    all().into_iter().find(|it| it.question.id == id).expect("it is built in")
}

impl Tried {
    pub(super) fn new(question: DesignQuestion) -> Self {
        Self { question: Arc::new(question), known: RefCell::default() }
    }

    pub(super) fn run(&self, key: &RunKey) -> Arc<Run> {
        let simulate = || Arc::new(Run::new(&self.question, key.clone()).expect("it can run"));
        self.known.borrow_mut().entry(key.clone()).or_insert_with(simulate).clone()
    }

    pub(super) fn runs(&self) -> impl Fn(&RunKey) -> Result<Arc<Run>, Pending> {
        |key| Ok(self.run(key))
    }

    pub(super) fn changed(&self, mut design: Design, text: &str) -> Design {
        assert_eq!(self.question.decode(&mut design, text), [""; 0]);
        design
    }
}

#[test]
fn a_race_that_no_timing_exposes_meets_the_requirement_with_a_warning() {
    let first_card = |id: &str| {
        let it = named(id);
        let run = it.run(&it.question.key(&it.changed(it.question.model(), "store.multi"), 0, USUAL_LOAD));
        let card = Comparison::new(None, run, Some(0)).cards(1.0, 428.0).remove(0);
        (card.verdict, card.cause.contains("That is no guarantee"))
    };
    assert_eq!(first_card("console-launch"), (Verdict::Met, true));
    assert_eq!(first_card("billing-migration"), (Verdict::Met, false), "the old database decides");
}

#[test]
fn an_asynchronous_store_never_passes_a_failover() {
    for (id, text) in [("global-stock", "place.primary_replication.async"), ("ad-bidding", "replication.async")] {
        let it = named(id);
        let review = it.question.review(&it.changed(it.question.model(), text), &it.runs()).expect("no run is pending");
        let row = review.iter().find(|row| it.question.requirements[row.requirement].id == "failover");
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
        assert_eq!(review[3].verdict, Verdict::Missed);
        review[3].is_also_in_first_trial
    };
    assert!(is_also_in_launch("claim.cart"));
    assert!(!is_also_in_launch("store.redis"));
}

#[test]
fn a_debit_that_was_applied_twice_counts_twice() {
    let it = named("ad-bidding");
    let run = it.run(&it.question.key(&it.changed(it.question.model(), "retry.now"), 3, USUAL_LOAD));
    let card = Comparison::new(None, run, None).cards(1.0, 428.0).remove(0);
    assert_eq!((card.frequency.count, card.totals.strong.as_str()), (1, "25 debits"));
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
fn the_review_of_a_design_counts_the_requirements_that_it_meets() {
    let it = named("decision-matrix");
    let headline =
        |design: Design| review_headline(&it.question.review(&design, &it.runs()).expect("no run is pending"));
    assert_eq!(headline(it.question.start()), "This design meets 2 of 5 requirements.");
    assert_eq!(headline(it.changed(it.question.model(), "privacy.local")), "This design meets 4 of 5 requirements.");
    assert_eq!(headline(it.question.model()), "This design meets every requirement.");
}

#[test]
fn the_review_counts_second_tickets_instead_of_charges_under_a_payment_key() {
    let it = named("flash-sale");
    let lost_reply = |text: &str| {
        let review = it.question.review(&it.changed(it.question.model(), text), &it.runs()).expect("no run is pending");
        let row = review.into_iter().find(|row| it.question.requirements[row.requirement].id == "reply");
        row.expect("it has this requirement").result
    };
    assert_eq!(lost_reply("retry.now_jobs.late"), "1 charge is a duplicate");
    assert_eq!(lost_reply("retry.now_jobs.key"), "1 ticket went to someone who already had one");
}

#[test]
fn a_failed_request_is_priced_once() {
    let it = named("credit-pool");
    let review = it.question.review(&it.question.start(), &it.runs()).expect("no run is pending");
    let row = &review[3];
    assert_eq!(
        (row.result.as_str(), it.question.cost(row, |_| 2_000)),
        ("14 starts failed", Some("about $840 for this run of 6 s, scaled to the real traffic".to_owned()))
    );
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
fn a_requirement_that_holds_so_far_gets_no_verdict_before_the_end() {
    let it = named("bank-migration");
    let run = it.run(&it.question.key(&it.changed(it.question.model(), "transfer.commit"), 1, USUAL_LOAD));
    let verdicts = |index: usize| run.stage(index, 872.0).verdicts.into_iter().map(|it| it.0).collect::<Vec<_>>();
    let last = run.index_at(1.0);
    assert!((0..last).all(|index| !verdicts(index).contains(&Verdict::Met)));
    assert_eq!(verdicts(last), [Verdict::Met, Verdict::Missed]);
}

#[test]
fn the_stage_says_how_often_a_ticket_was_sold_and_why_another_is_red() {
    let it = named("flash-sale");
    let run = it.run(&it.question.key(&it.question.start(), 0, USUAL_LOAD));
    let stage = run.stage(run.index_at(1.0), 872.0);
    let most = stage.strip.tickets.iter().map(|it| it.claims).max().expect("there are tickets");
    assert_eq!(stage.headline, format!("One ticket was sold {most} times."));
    assert_eq!(stage.caption.text(), "Tickets · × counts its sales · red without a dot: written, never acknowledged");
    let rows = it.question.review(&it.question.start(), &it.runs()).expect("no run is pending");
    let costs: Vec<String> = rows.iter().filter_map(|row| it.question.cost(row, |it| it.cents)).collect();
    let of_rush = costs.iter().filter(|it| *it == "about $4M for this run of 18 s, scaled to the real traffic");
    assert_eq!(of_rush.count(), 1, "{costs:?}");
}

#[test]
fn a_lost_sale_is_called_and_priced_as_one() {
    let it = named("flash-sale");
    let text = "queue.kafka_acks.all_workers.2_cache.sold-out_claim.conditional_store.async_retry.id_shards.2";
    let rows = it.question.review(&it.changed(it.question.start(), text), &it.runs()).expect("no run is pending");
    let row = rows.iter().find(|row| it.question.requirements[row.requirement].id == "failover").expect("it is there");
    let cost = it.question.cost(row, |it| it.cents).and_then(|it| netsplit_interview::number_in(&it));
    assert!(row.result.contains("sale") && cost >= Some(8_000.0), "{row:?} {cost:?}");
}

#[test]
fn a_guest_who_has_the_room_but_was_told_no_is_described_so() {
    let it = named("room-booking");
    let run = it.run(&it.question.key(&it.changed(it.question.model(), "retry.now"), 2, USUAL_LOAD));
    let card = Comparison::new(None, run, None).cards(1.0, 428.0).remove(0);
    assert_eq!(card.remark.text(), "Alice was told no, but the room is in their name.");
}
