//! Moving, adding and removing steps, and changing the run under them.

use netsplit_guide::walkthrough::{STEPS_MAX, Step, StepIndex, Subject, Walkthrough};
use netsplit_session::lesson::{StepKind, Stop};
use netsplit_sim::base::{ClientId, NodeId, SimDuration, SimTime};
use netsplit_sim::sim::Command;

use super::{check_exports, healed, home, partitioned, presented, replayed, wait};

/// The first step whose caption has these words.
fn find(talk: &Walkthrough, words: &str) -> StepIndex {
    let says = |step: &Step| format!("{} {}", step.caption.headline, step.caption.text).contains(words);
    let found = talk.indexes().find(|at| talk.step(*at).is_some_and(says));
    found.unwrap_or_else(|| panic!("no step says {words:?}: {talk:?}"))
}

fn write(talk: &mut Walkthrough, at: StepIndex, headline: &str) {
    headline.clone_into(&mut talk.step_mut(at).expect("it exists").caption.headline);
}

#[test]
fn a_suggested_caption_follows_its_stop_and_an_edited_one_stays() {
    let (mut talk, mut runs) = presented(&healed());
    let (last, end) = (talk.step_count() - 1, runs[0].end());
    let closing = talk.parts[0].steps[last].caption.clone();
    let moved = talk.move_stop(StepIndex { part: 0, step: 1 }, Stop::after(end), &mut runs);
    assert_eq!((moved.step, &talk.parts[0].steps[moved.step].caption), (last - 1, &closing));
    write(&mut talk, moved, "Mine");
    let moved = talk.move_stop(moved, Stop::after(SimTime::ZERO), &mut runs);
    assert_eq!((moved.step, talk.parts[0].steps[0].caption.headline.as_str()), (0, "Mine"));
    assert_eq!(check_exports(&talk, &mut runs), Ok(()));
}

#[test]
fn a_question_that_its_step_no_longer_decides_keeps_its_text_and_is_not_asked() {
    let (mut talk, mut runs) = presented(&healed());
    let about_alice = |at: StepIndex| {
        let offered = talk.offered_questions(at, &mut runs);
        Some((at, offered.into_iter().find(|it| it.subject == Subject::Write(ClientId(0)))?))
    };
    let (at, mut question) = talk.indexes().find_map(about_alice).expect("Alice adds");
    "My words?".clone_into(&mut question.text);
    let stop = talk.parts[0].steps[at.step].stop;
    talk.parts[0].steps[at.step].question = Some(question.clone());
    let at = talk.move_stop(at, talk.stop_before(at).expect("it isn't the first"), &mut runs);
    assert!(talk.parts[0].steps[at.step].needs_check && talk.answer(at, &mut runs).is_none());
    assert!(talk.to_lesson(&mut runs).steps.iter().all(|step| !matches!(step.kind, StepKind::Predict(_))));
    let at = talk.move_stop(at, stop, &mut runs);
    assert_eq!(talk.parts[0].steps[at.step].question, Some(question));
}

#[test]
fn many_actions_are_grouped_and_no_step_can_be_added_to_them() {
    let mut session = home();
    for _ in 0..25 {
        for command in [Command::Crash { node: NodeId(3), keep_some: false }, Command::Restart(NodeId(3))] {
            session.apply(command).expect("it is valid");
            wait(&mut session, 300);
        }
    }
    let (mut talk, mut runs) = presented(&session);
    assert_eq!(talk.step_count(), STEPS_MAX);
    assert_eq!(talk.add_step(0, Stop::after(SimTime::from_secs(3)), &mut runs), None);
    assert_eq!(talk.parts[0].steps[STEPS_MAX - 1].stop.time, runs[0].end());
}

#[test]
fn an_edited_step_follows_its_action_when_the_run_changes() {
    let (mut talk, mut runs) = presented(&healed());
    let heal = healed().now().time;
    let (first, by_hand) = (StepIndex { part: 0, step: 1 }, Stop::after(heal + SimDuration::from_millis(1_234)));
    write(&mut talk, first, "Before the change");
    let kept = talk.parts[0].steps[1].clone();
    let added = talk.add_step(0, by_hand, &mut runs).expect("there is room");
    write(&mut talk, added, "By hand");
    let anchor = talk.parts[0].steps.iter().find(|step| step.stop.time >= heal).expect("the heal has a step").stop.time;

    let mut later = partitioned();
    wait(&mut later, 8_000);
    later.apply(Command::HealAll).expect("it is valid");
    let mut new = talk.change_run(runs, replayed(&later));
    assert_eq!((&talk.parts[0].steps[1], &talk.set_aside[..]), (&kept, &[][..]));
    let heal_step = talk.parts[0].steps.iter().find(|step| step.stop.time >= later.now().time).expect("it is proposed");
    let moved = &talk.parts[0].steps[find(&talk, "By hand").step];
    assert_eq!(moved.stop.time.since(heal_step.stop.time), by_hand.time.since(anchor));
    assert_eq!(check_exports(&talk, &mut new), Ok(()));
}

#[test]
fn an_edited_step_whose_action_is_gone_is_set_aside_and_can_be_placed() {
    let (mut talk, runs) = presented(&healed());
    let heal = talk.indexes().find(|at| talk.step(*at).is_some_and(|it| it.stop.time >= healed().now().time));
    write(&mut talk, heal.expect("the heal has a step"), "My heal");
    let end = StepIndex { part: 0, step: talk.step_count() - 1 };
    write(&mut talk, end, "My end");
    let mut new = talk.change_run(runs, replayed(&partitioned()));
    assert_eq!(talk.set_aside.iter().map(|step| &step.caption.headline[..]).collect::<Vec<_>>(), ["My heal"]);
    assert!(talk.parts[0].steps[find(&talk, "My end").step].needs_check);
    assert_eq!(check_exports(&talk, &mut new), Ok(()));
    let placed = talk.place(0, 0, Stop::after(SimTime::from_secs(3)), &mut new);
    assert_eq!((placed, talk.set_aside.len()), (Some(find(&talk, "My heal")), 0));
}

#[test]
fn a_later_part_gets_the_faults_of_the_changed_run() {
    let (mut talk, mut runs) = presented(&partitioned());
    let available = runs[0].variations().swap_remove(0);
    runs.push(talk.add_part(available).expect("it can run"));
    let mut new = talk.change_run(runs, replayed(&healed()));
    let times = |part: usize| talk.parts[part].record.commands.iter().map(|(at, _)| at.time).collect::<Vec<_>>();
    assert_eq!((times(1), times(0).len()), (times(0), 2));
    assert_eq!(find(&talk, "The same run again, with AP."), StepIndex { part: 1, step: 0 });
    assert_eq!(check_exports(&talk, &mut new), Ok(()));
}
