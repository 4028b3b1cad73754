//! What is saved of an attempt, what earlier releases saved, and the copy for a reviewer.

mod cost_round;
mod fourth_format;
mod levels;

use netsplit_interview::design::{DesignAttempt, Help, Level, Part};
use netsplit_interview::{Attempt, InterviewPhase};
use netsplit_load::application::Harm;

use super::designs::{Tried, named};
use super::{built_in, second_format};

/// A finished attempt at the flawed design, with right answers.
fn finished(it: &Tried) -> DesignAttempt {
    let (question, design) = (&it.question, it.question.start());
    DesignAttempt {
        part: Some(Part::Review),
        seed: 9,
        draft: question.draft_of(&design),
        rounds: question.play_perfectly(&design, 9, &it.runs()).expect("no run is pending"),
        submitted: Some(design),
        is_finished: true,
        ..DesignAttempt::new(question)
    }
}

#[test]
fn an_attempt_round_trips_and_obsolete_lines_are_ignored() {
    let it = named("room-booking");
    let mut attempt =
        DesignAttempt { help: Help { hints: 2, previews: 1 }, level: Some(Level::Mid), repeats: 2, ..finished(&it) };
    attempt.prices.extend([((Harm::Oversold, None), 7), ((Harm::Lost, Some(1)), 8)]);
    attempt.earlier.choices.push("Which store? A | B".to_owned());
    attempt.minutes = 12;
    attempt.told.insert((1, it.question.model()));
    let odd = "part|gone|\nround|gone|x|\nanswer|holds|place|\nfollow_up|gone|true\nprice|oversold|-1\n|||\nx";
    let text = format!("{}\n{odd}", attempt.to_text(&it.question));
    assert_eq!(DesignAttempt::from_text(&it.question, &text), attempt);
}

#[test]
fn starting_again_is_labelled_and_sheds_no_help_before_a_commit() {
    let it = named("room-booking");
    let next = finished(&it).again(&it.question);
    assert_eq!((next.repeat_label().as_deref(), &next.submitted, next.rounds.len()), (Some("Attempt 2"), &None, 0));
    let mut peeked = DesignAttempt::new(&it.question);
    peeked.record_reading();
    peeked.record_preview(0);
    let mut next = peeked.again(&it.question);
    next.begin(it.question.new_round(0, &it.question.model(), it.question.model(), &[]));
    assert_eq!((next.repeat_label(), next.help_summary().as_str()), (None, "1 hint, 1 preview"));
}

#[test]
fn a_design_and_a_level_from_before_predictions_survive_and_are_labelled() {
    let it = named("flash-sale");
    let saved = "design||queue.kafka_acks.all_workers.2_cache.sold-out_claim.conditional_store.async_retry.id_shards.2\n\
                 part|follow-ups|\nfollow_up|once|false\nfollow_up|up|true\nreviewed|senior|\nprice|oversold|700";
    let attempt = DesignAttempt::from_text(&it.question, saved);
    let design = it.question.complete(&attempt.draft).expect("it is on the board");
    assert!(it.question.encode(&design).contains("workers.2") && it.question.encode(&design).contains("store.async"));
    assert_eq!((attempt.part, attempt.level, &attempt.submitted), (Some(Part::Faults), None, &None));
    assert_eq!(attempt.level_label().as_deref(), Some("Rated senior (earlier rules)"));
    assert_eq!((attempt.repeat_label().as_deref(), attempt.prices[&(Harm::Oversold, None)]), (Some("Attempt 2"), 700));
    assert!(attempt.earlier.summary().is_some_and(|it| it.contains("2 follow-ups, and were rated at senior level")));
    assert_eq!(DesignAttempt::from_text(&it.question, &attempt.to_text(&it.question)), attempt);
    let untouched = format!("design||{}\npart|design|", it.question.encode(&it.question.start()));
    assert_eq!(DesignAttempt::from_text(&it.question, &untouched).draft, it.question.opening_draft());
}

#[test]
fn the_copy_for_a_reviewer_has_the_whole_attempt() {
    let (it, all) = (named("room-booking"), built_in());
    let (attempt, text) =
        (finished(&it), &all.iter().find(|it| it.text.id == "room-booking").expect("it is built in").text);
    let notes = [("API".to_owned(), "# POST /bookings".to_owned()), ("Data model".to_owned(), String::new())];
    let before = Attempt { asked: [1].into(), guesses: [(0, "about 12k".to_owned())].into(), ..Attempt::default() };
    let markdown = it.question.markdown(text, &before, &attempt, &notes, "https://example.org/", &it.runs());
    let markdown = markdown.expect("no run is pending").expect("it is submitted");
    let replay = format!("[Replay](https://example.org/{})", it.question.replay_address(&it.question.start(), 0));
    for part in [
        "doesn’t judge prose",
        "- Not asked: ",
        "- Asked: ",
        "The candidate said 12,000.",
        "- Prediction (right): ",
        "- Repair (right): ",
        "```text\n# POST /bookings\n```",
        &replay,
    ] {
        assert!(markdown.contains(part), "{part}\n{markdown}");
    }
    assert_eq!(
        (markdown.matches("[Replay](").count(), markdown.matches("- [ ] ").count()),
        (attempt.rounds.len(), text.points.len())
    );
}

#[test]
fn what_was_saved_for_a_question_of_format_2_is_carried_over() {
    let new = built_in();
    for old in second_format::questions() {
        let new = new.iter().find(|it| it.text.id == old.id).expect("no question is gone");
        let (text, question) = (&new.text, new.design.as_ref().expect("it has a design"));
        let sizes = |it: &netsplit_interview::Interview| (it.clarify.len(), it.estimates.len(), it.points.len());
        assert_eq!(sizes(text), sizes(&old), "{}: saved answers refer to these by position", old.id);
        for (at, decision) in old.decisions.iter().enumerate() {
            for (pick, alternative) in decision.alternatives.iter().enumerate() {
                let saved = Attempt { part: InterviewPhase::Model, picks: [(at, pick)].into(), ..Attempt::default() };
                let carried = DesignAttempt::from_earlier(question, &saved.to_text(&old));
                assert_eq!(
                    (carried.part, carried.earlier.choices.len()),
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
    assert_eq!(carried.draft, it.question.draft_of(&it.changed(it.question.start(), "store.quorum_claim.conditional")));
    assert_eq!(carried.prices[&(Harm::Oversold, None)], 7_000);
}
