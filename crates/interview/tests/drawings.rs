//! The drawings of harms agree with the counts and records of their runs.

use netsplit_interview::design::outcome::{Body, Chat, Comparison, LoadingPage, Note, OutcomeCard, TornRegions};
use netsplit_interview::design::{Design, Run, USUAL_LOAD, Verdict};
use netsplit_load::application::{Fault, Harm, Outcome, Seen, UserRequest, Workload};
use netsplit_load_view::load::units::duration;
use netsplit_view::stage::mechanisms::Tone;

use super::designs::{Tried, all, named};
use super::outcomes::compare;

/// The requests that a run recorded add up to its counts.
fn check_cases(run: &Run) {
    let (cases, settings, harms) = (&run.report.cases, run.report.application.settings, run.harms());
    let count = |is_meant: &dyn Fn(&UserRequest) -> bool| {
        cases.requests.iter().filter(|it| !it.is_repeat && is_meant(it)).count() as u32
    };
    let writes = |outcome: Outcome| count(&|it| !it.is_reader && it.outcome == outcome);
    let is_refused = |it: &UserRequest| matches!(it.outcome, Outcome::Rejected | Outcome::Error);
    let found = [
        (Harm::Errors, writes(Outcome::Error)),
        (Harm::Waiting, writes(Outcome::Waiting)),
        (Harm::Unavailable, count(&|it| it.is_reader && it.outcome == Outcome::Error || it.seen == Some(Seen::Failed))),
        (Harm::Stale, count(&|it| it.seen == Some(Seen::Stale))),
        (Harm::Slow, count(&|it| it.wait.as_ref().is_some_and(|wait| wait.total > settings.target))),
        (Harm::RejectedLate, count(&|it| it.has_paid && it.outcome == Outcome::Rejected)),
        (Harm::PaidForNothing, count(&|it| it.has_paid && is_refused(it))),
    ];
    assert_eq!(found, found.map(|(harm, _)| (harm, harms[harm])));
    assert_eq!(writes(Outcome::Served), run.report.last().sum(|it| it.served));
    if matches!(settings.workload, Workload::Feed | Workload::Chat) {
        assert_eq!(count(&|it| it.is_lost), harms[Harm::Lost]);
    }
    if settings.workload == Workload::Transfer {
        assert_eq!(cases.discrepancies.iter().sum::<i64>(), run.report.last().total);
    }
    for wait in cases.requests.iter().filter_map(|it| it.wait.as_ref()) {
        assert!(wait.travel + wait.queued <= wait.answered && wait.answered <= wait.total, "{wait:?}");
    }
}

fn check_chat(run: &Run, chat: &Chat, is_missed: bool) {
    let message = |id: u32| &run.report.cases.messages[id as usize];
    for (one, other) in chat.bubbles.iter().zip(&chat.bubbles[1..]) {
        let (first, second) = (message(one.message), message(other.message));
        assert_eq!(first.channel, second.channel);
        assert_eq!(first.sender == second.sender, one.sender == other.sender);
    }
    if let ([.., upper, lower], true) = (&chat.bubbles[..], chat.has_reply) {
        let (reply, question) = if is_missed { (upper, lower) } else { (lower, upper) };
        let (reply, question) = (message(reply.message), message(question.message));
        assert!(question.received_at[reply.sender as usize].is_some_and(|at| at < reply.sent_at));
    }
    for gap in chat.bubbles.iter().filter(|it| it.text.is_none()).map(|it| message(it.message)) {
        let due = gap.acknowledged_at.map(|at| at + run.report.application.settings.freshness);
        assert!(gap.received_at.iter().any(|at| at.is_none() || *at > due));
    }
}

fn check_loading_page(run: &Run, page: &LoadingPage) {
    let drawn: f64 = page.stretches.iter().map(|it| it.share).sum();
    assert!(drawn <= 1.001 && (!page.is_late || drawn > 0.8), "the parts add up");
    let is_real = |it: &UserRequest| {
        let mut waits = it.wait.iter().map(|wait| wait.total).chain([it.ended_at.since(it.arrived_at)]);
        waits.any(|wait| duration(wait.0 as f64 / 1e6) == page.total.trim_start_matches("just over "))
    };
    assert!(run.report.cases.requests.iter().any(is_real));
    assert!(page.target.as_ref().is_none_or(|(_, at)| (*at < 1.0) == page.is_late));
}

fn notes(regions: &TornRegions) -> impl Iterator<Item = (&str, &Note)> {
    let all = regions.connected.iter().chain([&regions.cut_off]);
    all.flat_map(|region| region.notes.iter().map(|note| (region.name.as_str(), note)))
}

fn check_regions(run: &Run, regions: &TornRegions) {
    let app = &run.report.application;
    let cut_off = app.sites.iter().position(|it| it.name == regions.cut_off.name).expect("it is a site");
    assert!(app.faults.iter().any(|it| it.1 == Fault::Partition(cut_off as u8)));
    assert_eq!(regions.connected.len() + 1, app.sites.len());
    for (region, note) in notes(regions) {
        let site = app.sites.iter().position(|it| it.name == region).expect("it is a site");
        let Some(request) = note.request.map(|at| &run.report.cases.requests[at]) else {
            let served = run.report.last().sites[site].served;
            assert!(note.topic.replace(',', "").starts_with(&format!("{served} ")));
            continue;
        };
        assert_eq!(usize::from(request.site), site);
        assert!(!note.text.starts_with("Confirmed") || request.outcome == Outcome::Served);
        assert_eq!(note.text.ends_with("got an error"), request.outcome == Outcome::Error);
    }
}

fn check_card(run: &Run, card: &OutcomeCard, harms: &[Harm]) {
    let (is_missed, frequency) = (card.verdict == Verdict::Missed, &card.frequency);
    let mut counts = harms.iter().map(|harm| run.harms()[*harm]).chain([run.report.last().oversold.len() as u32]);
    assert!(counts.any(|it| it == frequency.count) && (!is_missed || frequency.count > 0));
    assert!(frequency.count <= frequency.among.max(1) || !frequency.text.strong.contains(" of "));
    assert!(card.body.shows_harm().is_none_or(|it| it == is_missed) || !is_missed && frequency.count > 0);
    match &card.body {
        Body::Chat(chat) => check_chat(run, chat, is_missed),
        Body::Loading(page) => check_loading_page(run, page),
        Body::Partition(regions) => check_regions(run, regions),
        Body::Result(page) => assert!(page.is_error || !is_missed),
        Body::Stored(it) => assert!(it.agree == Some(true) || it.seen.value != it.stored.value),
        Body::Statement(it) => assert!(!it.lines.is_empty()),
        Body::Ticket(_) => {
            let is_about_records = |it: &Harm| matches!(it, Harm::Oversold | Harm::Stuck | Harm::Unsold);
            assert!(harms.iter().any(is_about_records), "a ticket stands for no other harm");
        }
    }
}

/// Checks the cards of a design on a requirement: alone, before the model design, and after the starting one.
fn check_design(it: &Tried, design: &Design, requirement: usize) {
    let (question, limit) = (&it.question, &it.question.requirements[requirement]);
    let [own, model, start] = [design, &question.model(), &question.start()]
        .map(|design| it.run(&question.key(design, limit.trial, USUAL_LOAD)));
    check_cases(&own);
    for (before, after) in [(None, &own), (Some(&own), &model), (Some(&start), &own)] {
        let outcome = Comparison::new(before.cloned(), after.clone(), Some(requirement));
        let runs = before.filter(|it| *it != after).into_iter().chain([after]);
        assert_eq!(outcome.cards(0.4, 428.0).len(), runs.clone().count(), "it can be drawn during playback");
        for (run, card) in runs.zip(outcome.cards(1.0, 428.0)) {
            let checked =
                std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| check_card(run, &card, &limit.harms)));
            assert!(checked.is_ok(), "{} with {}: {card:#?}", question.id, question.encode(&run.key.design));
        }
    }
}

/// Checks every requirement on each design that differs from the model in one choice, or only in the requirement's own.
fn check_questions(tries_every_choice: bool) {
    for it in all() {
        for (at, requirement) in it.question.requirements.iter().enumerate() {
            let choices = it.question.choices.iter().enumerate();
            for (choice, about) in choices.filter(|(choice, _)| tries_every_choice || *choice == requirement.choice) {
                for option in 0..about.options.len() as u8 {
                    let mut design = it.question.model();
                    design.0[choice] = option;
                    check_design(&it, &design, at);
                }
            }
        }
    }
}

#[test]
fn every_drawing_agrees_with_its_run() {
    check_questions(false);
}

#[test]
#[ignore = "slow: runs many designs"]
fn every_drawing_of_many_designs_agrees_with_its_run() {
    check_questions(true);
}

/// The drawings before and after a repair. Both designs are given by how they differ from the model.
fn repair(id: &str, designs: [&str; 2], requirement: &str) -> [Body; 2] {
    let cards = compare(&named(id), designs, requirement).cards(1.0, 428.0);
    [0, 1].map(|at| cards[at].body.clone())
}

#[test]
fn a_reply_is_above_its_question_until_the_store_numbers_them() {
    let [Body::Chat(before), Body::Chat(after)] = repair("chat", ["order.snowflake", "order.sequence"], "order") else {
        panic!("both are chats")
    };
    let pair =
        |chat: &Chat| chat.bubbles.iter().rev().take(2).map(|it| (it.message, it.sender, it.text)).collect::<Vec<_>>();
    assert!(before.has_reply && after.has_reply && before.heading == after.heading);
    assert_eq!(pair(&before).into_iter().rev().collect::<Vec<_>>(), pair(&after));
}

#[test]
fn a_slow_search_crosses_an_ocean_and_the_same_one_is_then_cached() {
    let [Body::Loading(before), Body::Loading(after)] =
        repair("room-booking", ["cache.none", "cache.regional"], "search")
    else {
        panic!("both are pages")
    };
    assert_eq!((&before.heading, &before.topic), (&after.heading, &after.topic));
    assert_eq!(before.stretches.iter().filter(|it| it.label.contains('→')).count(), 2);
    assert_eq!((before.is_late, after.is_late, after.stretches[0].label.as_str()), (true, false, "From the cache"));
}

#[test]
fn both_sides_confirm_one_room_until_it_has_a_home_region() {
    let [Body::Partition(before), Body::Partition(after)] =
        repair("room-booking", ["place.anywhere", "place.home"], "partition")
    else {
        panic!("both are torn")
    };
    let told: Vec<&Note> = notes(&before).map(|it| it.1).collect();
    assert_eq!((before.cut_off.name.as_str(), before.cut_off.notes.len(), told.len()), ("London", 1, 2));
    assert!(told.iter().all(|it| it.topic == told[0].topic && it.tone == Tone::Bad), "{told:?}");
    assert!(told.iter().all(|it| notes(&after).any(|(_, now)| (now.request, now.person) == (it.request, it.person))));
    assert_eq!(notes(&after).filter(|it| it.1.text.starts_with("Confirmed")).count(), 1);
}
