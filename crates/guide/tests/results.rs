//! A learner's score in a lesson, what is left to review, and the words that the stage may use.

use std::collections::BTreeSet;

use netsplit_guide::lessons::progress::LessonProgress;
use netsplit_guide::lessons::results::{Results, Standing, revealing_step, shuffled};
use netsplit_guide::lessons::vocabulary::untaught;
use netsplit_session::lesson::{Lesson, MultipleChoice};
use netsplit_test_assets::lesson;
use netsplit_view::stage::untaught::Untaught;

/// Each question with its step.
fn questions(lesson: &Lesson) -> Vec<(usize, &MultipleChoice)> {
    lesson.steps.iter().enumerate().filter_map(|(at, step)| Some((at, step.kind.question()?))).collect()
}

fn choice(question: &MultipleChoice, is_right: bool) -> Option<usize> {
    question.choices.iter().position(|it| it.is_right == is_right)
}

#[test]
fn skipped_questions_are_missed_and_a_retry_leaves_the_score() {
    let lesson = lesson("failover");
    let [(first, asked), (second, other), (third, _)] = questions(&lesson)[..] else {
        panic!("it has three questions")
    };
    let mut progress = LessonProgress { is_finished: true, ..LessonProgress::default() };
    progress.answer(&lesson.steps[first].id, choice(asked, true), false);
    progress.answer(&lesson.steps[second].id, choice(other, false), false);
    let results = Results::of(&lesson, &progress, &BTreeSet::new());
    assert_eq!(results.headline(true), "Done. You got 1 of 3 predictions right.");
    assert_eq!(
        (results.to_review().collect::<Vec<_>>(), results.brief()),
        (vec![second, third], "2 to review".to_owned())
    );
    assert_eq!(results.questions[2].standing, Standing::Missed { said: None });

    let retried = [second, third].map(|step| lesson.steps[step].id.clone()).into();
    let results = Results::of(&lesson, &progress, &retried);
    assert_eq!((results.score(), results.to_review().count(), results.brief()), (1, 0, "1 of 3 right".to_owned()));
}

#[test]
fn an_answer_counts_once_it_is_revealed_and_stays_as_it_was_then() {
    let lesson = lesson("failover");
    let ((step, question), mut progress) = (questions(&lesson)[0], LessonProgress::default());
    let (id, results) = (&lesson.steps[step].id, |progress: &_| Results::of(&lesson, progress, &BTreeSet::new()));
    progress.answer(id, choice(question, true), false);
    progress.answer(id, choice(question, false), false);
    assert_eq!(results(&progress).questions, [], "the list would give the answer away");
    progress.completed_steps.insert(lesson.steps[revealing_step(&lesson, step)].id.clone());
    progress.answer(id, choice(question, true), true);
    assert_eq!(results(&progress).questions[0].standing, Standing::Missed { said: choice(question, false) });
    assert_eq!(LessonProgress::parse(&progress.to_line("failover")), Some(("failover".to_owned(), progress)));
}

#[test]
fn a_line_of_an_earlier_release_is_read_and_written_unchanged() {
    let line = "failover|lost|open|guess,lost|guess:1,later:-";
    let (id, progress) = LessonProgress::parse(line).expect("it can be read");
    assert_eq!((progress.first_answer("guess"), progress.first_answer("later")), (Some(1), None));
    assert_eq!(progress.to_line(&id), line);
}

#[test]
fn a_retry_has_the_choices_in_any_order() {
    let lesson = lesson("the-cut");
    for (_, question) in questions(&lesson) {
        let orders: BTreeSet<Vec<usize>> = (0..500).map(|seed| shuffled(question, seed)).collect();
        for order in &orders {
            assert!(order.iter().copied().collect::<BTreeSet<_>>().into_iter().eq(0..question.choices.len()));
        }
        assert_eq!(orders.len(), (1..=question.choices.len()).product::<usize>());
    }
}

#[test]
fn the_stage_waits_for_the_lesson_that_teaches_a_term() {
    let [first, election, later] = ["the-cut", "first-election", "raft-hard-cases"].map(|id| untaught(&lesson(id)));
    assert!(first.terms && first.elections && first.pre_votes && first.commits);
    assert!(!election.terms && !election.elections && !later.pre_votes);
    let own = Lesson { id: "my-lesson".to_owned(), ..Lesson::clone(&lesson("the-cut")) };
    assert_eq!(untaught(&own), Untaught::default());
}
