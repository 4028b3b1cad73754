//! What 0.5.15 wrote, in `format-4`: a browser's storage after two interviews, and a compiled list with its sources. None of it is
//! ever rewritten.

use std::collections::BTreeMap;
use std::fs;

use netsplit_interview::design::{DesignAttempt, Level, Part};
use netsplit_interview::{AnyQuestion, Attempt, QuestionList, file};
use netsplit_load::application::Harm;
use netsplit_test_support::root;

use crate::built_in;
use crate::designs::{Tried, named};

fn read(name: &str) -> Vec<u8> {
    fs::read(root().join("crates/interview/tests/format-4").join(name)).expect("it can be read")
}

fn stored(kind: &str, id: &str) -> String {
    let mut all: BTreeMap<String, String> = serde_json::from_slice(&read("storage.json")).expect("it is JSON");
    all.remove(&format!("netsplit.v1.{kind}.interview.{id}")).expect("it was saved")
}

fn compiled() -> Vec<AnyQuestion> {
    let list = QuestionList::unpack(&read("index.bin")).expect("it unpacks");
    assert_eq!(list.format, 4);
    list.into_questions()
}

/// Opens the saved attempt. Reading ignores what no longer fits the question, so this checks that every line has survived.
fn open(it: &Tried) -> DesignAttempt {
    let saved = stored("design", &it.question.id);
    let attempt = DesignAttempt::from_text(&it.question, &saved);
    assert_eq!(attempt.to_text(&it.question), saved);
    attempt
}

#[test]
fn a_finished_interview_keeps_its_answers_and_the_level_that_it_earned_then() {
    let it = named("room-booking");
    let attempt = open(&it);
    assert_eq!((attempt.part, attempt.is_finished), (Some(Part::TakeAway), true));
    assert_eq!(attempt.level_label().as_deref(), Some("Rated senior (earlier rules)"));
    assert!(attempt.earlier_rules_note().is_some_and(|it| it.contains("rated at senior level under earlier rules")));
    assert_eq!(attempt.again(&it.question).earlier_rules_note(), None);
    assert_eq!(
        (attempt.help_summary().as_str(), attempt.prices[&(Harm::Oversold, None)]),
        ("1 hint, no preview", 25_000)
    );
    let predicted: Vec<Option<Harm>> = attempt.rounds.iter().flat_map(|it| &it.answer).map(|it| it.harm).collect();
    assert_eq!(
        predicted,
        [Some(Harm::Oversold), None, None, None, None, Some(Harm::Slow), None, Some(Harm::Duplicated)]
    );
    assert_eq!(attempt.rounds.iter().filter(|it| it.is_colleagues()).count(), 3);
    let submitted = attempt.submitted.as_ref().expect("it was committed");
    let rating = it.question.rate(submitted, attempt.help, &attempt.rounds, &it.runs()).expect("no run is pending");
    // The first miss had a hint, and the second predicts a duplicate that no run shows.
    assert_eq!(rating.scores[1].marks, [true, false, true, true, true, true, true, false]);
    assert_eq!(rating.level, None, "its design double-books without a fault, which today's rules don't allow");
}

#[test]
fn an_interview_that_was_left_half_way_goes_on_with_its_open_round() {
    let it = named("view-counter");
    let attempt = open(&it);
    assert_eq!((attempt.part, attempt.is_finished, attempt.level), (Some(Part::Faults), false, None));
    let [first, second, third] = &attempt.rounds[..] else { panic!("{:?}", attempt.rounds) };
    assert!([first, second].iter().all(|it| it.is_closed && it.shown_repair.is_some() && it.repaired.is_some()));
    assert_eq!((it.question.trials[third.trial].id.as_str(), &third.answer), ("reply", &None));
    let earlier = DesignAttempt { rounds: attempt.rounds[..2].to_vec(), ..attempt.clone() };
    let next = it.question.next_round(&earlier, &it.runs());
    assert_eq!(next.expect("no run is pending").as_ref(), attempt.open_round());
}

#[test]
fn clarifications_estimates_and_grades_are_kept() {
    let all = built_in();
    let restore = |id: &str| {
        let question = all.iter().find(|it| it.text.id == id).expect("no question is gone");
        Attempt::from_text(&question.text, &stored("attempt", id))
    };
    let expected = Attempt {
        asked: [0].into(),
        guesses: [(0, "50k".to_owned())].into(),
        grades: [(0, true), (1, false)].into(),
        ..Attempt::default()
    };
    assert_eq!(restore("room-booking"), expected);
    assert_eq!(restore("view-counter"), Attempt { asked: [1].into(), ..Attempt::default() });
}

#[test]
fn a_compiled_list_opens_whole_and_can_be_played() {
    let all = compiled();
    assert_eq!(all.len(), 2);
    for id in ["room-booking", "cells"] {
        let source = read(&format!("{id}.toml"));
        let (parsed, _) = file::parse_any(&source, id, Some(id)).unwrap_or_else(|problems| panic!("{problems}"));
        assert!(all.contains(&parsed), "{id}");
    }
    let it = Tried::new(all.into_iter().flat_map(|it| it.design).find(|it| it.is_rated).expect("one is rated"));
    let attempt = open(&it);
    let submitted = attempt.submitted.as_ref().expect("it was committed");
    let rating = it.question.rate(submitted, attempt.help, &attempt.rounds, &it.runs()).expect("no run is pending");
    assert_eq!(rating.scores[1].level, Some(Level::Mid));
}
