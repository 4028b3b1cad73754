//! What the card of a run's outcome shows, and the cause that it names.

use netsplit_interview::design::outcome::{BigTicket, Body, Claimant, Comparison, Holders, OutcomeCard, Statement};
use netsplit_interview::design::{Design, DesignQuestion, USUAL_LOAD, Verdict};
use netsplit_load::application::{Harm, Harms};
use netsplit_load_view::load::drawing::Phrase;
use netsplit_view::stage::mechanisms::Tone;

use super::designs::{Tried, named};

/// The card at the end of the run that tests a requirement.
fn card(it: &Tried, design: &Design, requirement: &str) -> OutcomeCard {
    let index = it.question.requirements.iter().position(|it| it.id == requirement).expect("it has this requirement");
    let key = it.question.key(design, it.question.requirements[index].trial, USUAL_LOAD);
    Comparison::new(None, it.run(&key), Some(index)).cards(1.0, 428.0).remove(0)
}

/// The users on a card's ticket.
fn claimants(card: &OutcomeCard) -> &[Claimant] {
    let Body::Ticket(BigTicket { holders: Holders::Named { shown, .. }, .. }) = &card.body else { panic!("{card:?}") };
    shown
}

fn statement(card: &OutcomeCard) -> &Statement {
    let Body::Statement(statement) = &card.body else { panic!("{card:?}") };
    statement
}

#[test]
fn a_wait_within_a_region_is_not_blamed_on_distance() {
    let it = named("ad-bidding");
    let cause = |text: &str| {
        let run = it.run(&it.question.key(&it.changed(it.question.start(), text), 2, USUAL_LOAD));
        Comparison::new(None, run, None).cards(1.0, 428.0).remove(0).cause
    };
    assert!(cause("place.anywhere").starts_with("They stayed within their region"));
    assert!(cause("place.quorum").starts_with("They had to reach another region"));
}

#[test]
fn a_single_worker_serializes_claims_without_luck() {
    let it = named("flash-sale");
    let design = it.changed(it.question.model(), "claim.read_workers.1");
    let outcome = Comparison::new(None, it.run(&it.question.key(&design, 0, USUAL_LOAD)), Some(0));
    let card = &outcome.cards(1.0, 428.0)[0];
    assert_eq!(card.verdict, Verdict::Met);
    assert!(card.cause.starts_with("A single worker handles one claim at a time"), "{}", card.cause);
}

#[test]
fn a_tolerated_overdraft_is_explained_and_counted() {
    let it = named("credit-pool");
    let card = card(&it, &it.question.model(), "broke");
    assert_eq!(card.verdict, Verdict::Met);
    assert!(
        card.cause.starts_with("5 credits were overspent, within the limit of 5. Tokyo couldn’t"),
        "{}",
        card.cause
    );
    assert_eq!(card.totals, Phrase::new("30 credits, ", "35 starts", " (5 unchecked)", Tone::Bad));
}

#[test]
fn a_cause_names_the_step_that_the_run_took() {
    for (id, design, requirement, expected) in [
        (
            "console-launch",
            "claim.hold_store.redis_expiry.deadline",
            "failover",
            "had only the hold, which then expired",
        ),
        ("console-launch", "claim.hold_store.multi_expiry.sweeper", "failover", "died before any other had it"),
        ("console-launch", "claim.payment_store.redis", "failover", "still saw “in stock”"),
        ("flash-sale", "claim.conditional", "up", "its queue filled up and it rejected requests"),
        ("concert-seats", "claim.hold", "once", "A separate problem: 19 seats are stuck."),
        ("concert-seats", "claim.conditional_store.sync_cache.map", "failover", "from overload"),
    ] {
        let it = named(id);
        let cause = card(&it, &it.changed(it.question.start(), design), requirement).cause;
        assert!(cause.contains(expected), "{id} with {design}: {cause}");
    }
}

#[test]
fn a_percentile_is_drawn_as_a_share_of_the_requests() {
    let it = named("room-booking");
    let frequency = |text: &str| card(&it, &it.changed(it.question.model(), text), "search").frequency;
    let (slow, fast) = (frequency("cache.none"), frequency("cache.regional"));
    assert!(slow.count > 750 && fast.count < 150, "{slow:?} {fast:?}");
    assert!(slow.text.text().ends_with(" of 1,500 searches took over 50 ms"), "{slow:?}");
}

#[test]
fn before_and_after_show_the_same_ticket() {
    let it = named("flash-sale");
    let run = |text: &str| it.run(&it.question.key(&it.changed(it.question.start(), text), 0, USUAL_LOAD));
    let outcome = Comparison::new(Some(run("queue.kafka")), run("queue.kafka_claim.conditional"), None);
    assert_eq!(outcome.headline(), "Ticket 1 was sold 4 times. Now it’s sold once.");
    assert!(outcome.detail(false).ends_with("You changed only how a worker claims a ticket."));
    assert!(outcome.detail(true).ends_with("They differ only in how a worker claims a ticket."));
    let buyers =
        |progress: f64| outcome.cards(progress, 428.0).iter().map(|it| claimants(it).len()).collect::<Vec<_>>();
    assert_eq!((buyers(0.0), buyers(1.0)), (vec![0, 0], vec![4, 1]));
}

#[test]
fn a_chart_of_two_different_harms_is_not_named_after_one() {
    let it = named("global-stock");
    let run = |text: &str| it.run(&it.question.key(&it.changed(it.question.start(), text), 1, USUAL_LOAD));
    let caption = |before| Comparison::new(before, run("place.anywhere"), None).timeline_caption();
    assert_eq!(caption(None), "Updates that the count is known to have lost");
    assert_eq!(caption(Some(run("place.quorum"))), "How each run’s harm builds up. The two harms differ.");
}

#[test]
fn the_owner_of_a_stuck_ticket_is_named_before_those_who_only_got_an_error() {
    let it = named("flash-sale");
    let design = it.changed(it.question.start(), "claim.conditional_retry.id");
    let trial = it.question.trials.iter().position(|it| it.id == "reply").expect("it has that trial");
    let run = it.run(&it.question.key(&design, trial, USUAL_LOAD));
    let outcome = Comparison::new(None, run, None);
    let steps = outcome.lanes(1.0).remove(0).1;
    assert!(steps.iter().any(|step| step.text == "Alice: error"), "{steps:?}");
    let card = outcome.cards(1.0, 428.0).remove(0);
    let shown = claimants(&card);
    assert_eq!((shown[0].person.name(), shown[0].note.as_str()), ("Alice", "got an error"));
    assert!(card.cause.contains("the store was overloaded"), "{}", card.cause);
}

#[test]
fn seats_that_are_red_without_a_sale_are_explained() {
    let it = named("concert-seats");
    let run = it.run(&it.question.key(&it.question.start(), 0, USUAL_LOAD));
    let card = Comparison::new(None, run, None).cards(1.0, 428.0).remove(0);
    assert!(card.cause.contains("20 seats went to fans who were never told"), "{}", card.cause);
}

#[test]
fn a_crashed_workers_payment_is_followed_to_its_end() {
    let it = named("flash-sale");
    let outcome = |text: &str| card(&it, &it.changed(it.question.model(), text), "worker");
    let (twice, stranded, once) = (outcome("jobs.fresh"), outcome("jobs.early"), outcome("jobs.key"));
    assert_eq!((statement(&twice).total.as_str(), twice.aside.as_str()), ("Charged twice", "1 refund"));
    assert_eq!(statement(&stranded).total, "Paid for nothing");
    assert_eq!(stranded.frequency.text.text(), "1 buyer paid, but got no ticket");
    assert!(stranded.cause.contains("on receipt"), "{}", stranded.cause);
    assert_eq!((once.verdict, statement(&once).total.as_str()), (Verdict::Met, "Charged once"));
}

/// The names of a buyer's purchases on a card, and the numbers of the tickets that its row shows in red and outlines.
fn purchases(card: &OutcomeCard) -> (Vec<&str>, Vec<u32>, Option<u32>) {
    let tickets = || card.strip.tickets.iter();
    (
        statement(card).lines.iter().map(|it| it.item.as_str()).collect(),
        tickets().filter(|it| it.tone == Tone::Bad).map(|it| it.number).collect(),
        tickets().find(|it| it.is_marked).map(|it| it.number),
    )
}

#[test]
fn a_crashed_workers_payment_is_not_shown_as_a_ticket() {
    let it = named("flash-sale");
    let card = card(&it, &it.changed(it.question.model(), "jobs.fresh_workers.2"), "worker");
    let (names, red, outlined) = purchases(&card);
    assert_eq!(names, ["No ticket", &format!("Ticket {}", outlined.expect("she has a ticket"))]);
    assert_eq!(red, [0_u32; 0]);
}

#[test]
fn the_card_and_the_row_agree_on_which_ticket_is_the_duplicate() {
    let it = named("flash-sale");
    for text in ["retry.now_jobs.key", "retry.wait_jobs.key_workers.2", "retry.now_jobs.late"] {
        let card = card(&it, &it.changed(it.question.model(), text), "reply");
        let (names, red, outlined) = purchases(&card);
        let second = outlined.expect("she has a ticket");
        assert_eq!((names, red), (vec!["Ticket 1", &format!("Ticket {second}")], vec![second]), "{text}");
    }
}

#[test]
fn a_payment_key_prevents_a_second_charge_but_not_a_second_sale() {
    let it = named("flash-sale");
    let outcome = |text: &str| {
        let card = card(&it, &it.changed(it.question.model(), text), "reply");
        [statement(&card).total.clone(), statement(&card).lines[1].amount.clone(), card.aside]
    };
    assert_eq!(outcome("retry.now_jobs.late"), ["Charged twice", "paid $80", "1 refund"]);
    assert_eq!(outcome("retry.now_jobs.key"), ["Got two tickets", "not paid for", "1 not paid for"]);
    let repaired = compare(&it, ["retry.now", "retry.id"], "reply");
    assert_eq!(repaired.headline(), "Alice got two tickets. Now she gets one.");
    let cause = repaired.cards(1.0, 428.0).remove(0).cause;
    assert!(cause.ends_with("The payment key prevents a second charge, not a second sale."), "{cause}");
}

#[test]
fn the_newer_trials_name_the_mechanism_behind_each_verdict() {
    for (id, design, requirement, verdict, expected) in [
        ("flash-sale", "store.async", "partition", Verdict::Missed, "Split brain"),
        ("flash-sale", "store.async_replicas.two", "partition", Verdict::Met, "cut off"),
        ("bank-migration", "transfer.commit", "blocked", Verdict::Missed, "stayed locked"),
        ("bank-migration", "transfer.commit_coordinator.replicated", "blocked", Verdict::Met, "The standby"),
        ("bank-migration", "transfer.saga", "crash", Verdict::Met, "got an error until it restarted"),
        ("news-feed", "fan-out.write", "fresh", Verdict::Missed, "1,000 timelines"),
        ("news-feed", "expiry.write", "fresh", Verdict::Missed, "refilled it from a replica"),
        ("news-feed", "cache.none", "hot", Verdict::Missed, "hot key"),
        ("news-feed", "miss.add", "viral", Verdict::Missed, "stampede"),
        ("chat", "reconnect.wait", "herd", Verdict::Missed, "thundering herd"),
        ("chat", "replicas.two", "offline", Verdict::Missed, "from a replica"),
        ("chat", "delivery.poll", "offline", Verdict::Met, "next poll"),
    ] {
        let it = named(id);
        let card = card(&it, &it.changed(it.question.model(), design), requirement);
        assert!(card.verdict == verdict && card.cause.contains(expected), "{id} with {design}: {}", card.cause);
    }
}

#[test]
fn feeds_and_chats_are_not_described_as_sales() {
    for id in ["news-feed", "chat"] {
        let it = named(id);
        for design in [it.question.start(), it.question.model()] {
            for requirement in &it.question.requirements {
                let card = card(&it, &design, &requirement.id);
                let text =
                    format!("{:?} {:?} {} {:?} {}", card.body, card.frequency, card.cause, card.totals, card.aside);
                let foreign = ["charge", "refund", "sold", "sale", "ticket", "buyer", "paid"];
                assert!(!foreign.iter().any(|word| text.contains(word)), "{id}: {text}");
            }
        }
    }
}

/// The runs of two designs that differ from the model, on a requirement.
pub(super) fn compare(it: &Tried, designs: [&str; 2], requirement: &str) -> Comparison {
    let index = it.question.requirements.iter().position(|it| it.id == requirement).expect("it has this requirement");
    let [before, after] = designs.map(|text| {
        it.run(&it.question.key(
            &it.changed(it.question.model(), text),
            it.question.requirements[index].trial,
            USUAL_LOAD,
        ))
    });
    Comparison::new(Some(before), after, Some(index))
}

#[test]
fn a_chart_is_captioned_by_the_run_that_has_the_harm() {
    let outcome = compare(&named("chat"), ["order.phone", "order.sequence"], "order");
    assert_eq!(outcome.timeline_caption(), "How the harm builds up");
}

#[test]
fn an_oversold_record_is_not_shown_as_a_success() {
    let outcome = compare(&named("room-booking"), ["claim.read_retry.wait", "retry.wait"], "reply");
    let before = outcome.cards(1.0, 428.0).remove(0);
    assert_eq!((before.verdict, before.frequency.count), (Verdict::Met, 0));
    assert!(before.cause.starts_with("The retry succeeded because it wrote without checking"), "{}", before.cause);
}

#[test]
fn the_first_buyer_has_one_name_in_both_runs() {
    let outcome = compare(&named("flash-sale"), ["store.async", "store.quorum"], "partition");
    for (_, steps) in outcome.lanes(1.0) {
        let first = steps.iter().find(|it| it.text.starts_with("Alice") || it.text.starts_with("Bob"));
        assert!(first.is_some_and(|it| it.text.starts_with("Alice")), "{steps:?}");
    }
}

#[test]
fn a_repair_of_stuck_records_shows_a_hold_that_expires() {
    let outcome = compare(&named("console-launch"), ["expiry.never", "expiry.sweeper"], "abandon");
    let (_, steps) = outcome.lanes(1.0).remove(1);
    assert!(steps.iter().any(|it| it.text == "Hold expires"), "{steps:?}");
}

#[test]
fn buyers_who_pay_and_then_get_an_error_are_in_the_figure() {
    let it = named("flash-sale");
    let design = it.changed(it.question.model(), "queue.none_store.async");
    let harms = *it.run(&it.question.key(&design, 0, USUAL_LOAD)).harms();
    assert!(harms[Harm::RejectedLate] < 20 && harms[Harm::PaidForNothing] > 100, "{harms:?}");
    let card = card(&it, &design, "refunds");
    assert_eq!((card.verdict, statement(&card).total.as_str()), (Verdict::Missed, "Paid for nothing"));
    assert_eq!(card.frequency.count, harms[Harm::PaidForNothing]);
    assert!(card.cause.contains(" got an error after paying. "), "{}", card.cause);
}

#[test]
fn a_miss_shows_the_harm_that_exceeds_the_limit() {
    let it = named("room-booking");
    let requirement = it.question.requirements.iter().find(|it| it.at_most == 150).expect("it tolerates slow reads");
    let mut harms = Harms::default();
    (harms[Harm::Slow], harms[Harm::Unavailable]) = (2, 151);
    assert_eq!(requirement.worst_in(&harms), Some(Harm::Unavailable));
    harms[Harm::Unavailable] = 150;
    assert_eq!(requirement.worst_in(&harms), Some(Harm::Slow));
}

#[test]
fn harms_that_exceed_a_limit_only_together_are_both_named() {
    let it = named("flash-sale");
    let design = it.changed(it.question.model(), "queue.none_store.async");
    let harms = *it.run(&it.question.key(&design, 0, USUAL_LOAD)).harms();
    let (errors, refunds) = (harms[Harm::Errors], harms[Harm::PaidForNothing]);
    let card_with_limit = |at_most: u32| {
        let mut question = DesignQuestion::clone(&it.question);
        let requirement = question.requirements.iter_mut().find(|it| it.id == "refunds").expect("it limits refunds");
        (requirement.harms, requirement.at_most) = (vec![Harm::Errors, Harm::PaidForNothing], at_most);
        card(&Tried::new(question), &design, "refunds")
    };
    let together = card_with_limit(errors.max(refunds));
    assert_eq!(together.verdict, Verdict::Missed);
    let expected =
        format!("Also, {refunds} buyers paid for nothing, so the total is over the limit of {}.", errors.max(refunds));
    assert!(together.cause.replace(',', "").ends_with(&expected.replace(',', "")), "{}", together.cause);
    let alone = card_with_limit(errors - 1);
    assert_eq!(alone.verdict, Verdict::Missed);
    assert!(!alone.cause.contains("the total is over"), "{}", alone.cause);
}

#[test]
fn bills_that_a_partition_leaves_uncharged_are_counted() {
    let it = named("billing-migration");
    let card = card(&it, &it.question.model(), "partition");
    assert!(card.aside.ends_with(" errors, 3 not charged"), "{}", card.aside);
}

#[test]
fn a_run_whose_reads_fail_does_not_claim_to_have_no_errors() {
    let it = named("view-counter");
    let key = it.question.key(&it.changed(it.question.model(), "cache.none"), 3, USUAL_LOAD);
    let card = Comparison::new(None, it.run(&key), None).cards(1.0, 428.0).remove(0);
    assert_eq!((card.verdict, card.aside.as_str()), (Verdict::Missed, "No failed writes"));
}

#[test]
fn a_hold_that_is_confirmed_after_its_deadline_was_never_freed() {
    let outcome = compare(&named("console-launch"), ["store.redis", "store.quorum"], "failover");
    let steps: Vec<String> = outcome.lanes(1.0).remove(1).1.into_iter().map(|it| it.text).collect();
    assert_eq!(steps[3..5], ["Leader dies", "Expired, not freed"]);
    let holder = steps.iter().find_map(|it| it.strip_suffix(" holds it")).expect("someone holds it");
    assert_eq!(steps[5..], [format!("{holder} ok")]);
}

#[test]
fn rejected_users_who_have_no_avatars_are_counted() {
    let it = named("console-launch");
    let design = it.changed(it.question.model(), "claim.payment_store.quorum_reads.leader_cache.none");
    let card = card(&it, &design, "failover");
    assert_eq!(card.about, []);
    assert_eq!(card.remark.text(), "3 buyers were rejected, then got consoles 2 to 4.");
}
