//! A released step keeps its number, because slides name steps by number. `UPDATE_GOLDEN=1` gives new steps the next free numbers
//! in `step_numbers.tsv`, and never changes an existing one.

use std::fs;

use netsplit_guide::lessons::step_numbers::StepNumbers;
use netsplit_session::lesson::{Lesson, LessonStep};
use netsplit_test_assets::{lesson, lesson_texts};
use netsplit_test_support::{assert_golden, root};

const TABLE: &str = "crates/guide/src/lessons/step_numbers.tsv";

/// The ids of a lesson's steps, in the order of their numbers.
fn ids_by_number(lesson: &Lesson) -> Vec<&str> {
    let numbers = StepNumbers::of(lesson);
    let position = |number: usize| numbers.find(&number.to_string()).expect("it is a number");
    (1..=lesson.steps.len()).map(|number| lesson.steps[position(number)].id.as_str()).collect()
}

/// The lesson `first-election` with a step inserted at a position.
fn with_new_step(position: usize) -> Lesson {
    let mut lesson = Lesson::clone(&lesson("first-election"));
    let step = LessonStep { id: "new".to_owned(), ..lesson.steps[0].clone() };
    lesson.steps.insert(position, step);
    lesson
}

#[test]
fn every_released_step_still_has_its_number() {
    let mut lessons = lesson_texts();
    lessons.sort_by(|one, other| one.id.cmp(&other.id));
    let table = fs::read_to_string(root().join(TABLE)).expect("the table can be read");
    for (id, steps) in table.lines().filter_map(|line| line.split_once('\t')) {
        let lesson =
            lessons.iter().find(|it| it.id == id).unwrap_or_else(|| panic!("the released lesson {id} is gone"));
        let released: Vec<&str> = steps.split(' ').collect();
        assert!(ids_by_number(lesson).starts_with(&released), "{id} must keep these steps: {steps}");
    }
    let lines = lessons.iter().map(|lesson| format!("{}\t{}\n", lesson.id, ids_by_number(lesson).join(" ")));
    assert_golden(&root().join(TABLE), &lines.collect::<String>());
}

/// A range such as `3-5` covers other steps if they change places, so their order is pinned as well.
#[test]
fn released_steps_keep_their_order() {
    let pinned = fs::read_to_string(root().join("crates/guide/tests/golden/step-order.tsv")).expect("it can be read");
    let mut lessons = lesson_texts();
    lessons.sort_by(|one, other| one.id.cmp(&other.id));
    let ids = |lesson: &Lesson| lesson.steps.iter().map(|step| step.id.clone()).collect::<Vec<_>>();
    for (id, steps) in pinned.lines().filter_map(|line| line.split_once('\t')) {
        let released: Vec<&str> = steps.split(' ').collect();
        let mut today = lessons.iter().find(|it| it.id == id).map(|it| ids(it)).unwrap_or_default();
        today.retain(|step| released.contains(&step.as_str()));
        assert_eq!(today, released, "{id}");
    }
    let lines = lessons.iter().map(|lesson| format!("{}\t{}\n", lesson.id, ids(lesson).join(" ")));
    assert_golden(&root().join("crates/guide/tests/golden/step-order.tsv"), &lines.collect::<String>());
}

#[test]
fn an_inserted_step_takes_the_next_free_number_and_moves_no_other() {
    let (before, after) = (lesson("first-election"), with_new_step(2));
    assert_eq!(ids_by_number(&after), [ids_by_number(&before), vec!["new"]].concat());
    let numbers = StepNumbers::of(&after);
    assert_eq!(numbers.find("7"), after.step_named("two-leaders"));
    assert_eq!([1, 2, 3].map(|position| numbers.number(position)), [2, after.steps.len(), 3]);
}

#[test]
fn a_range_keeps_its_ends_and_includes_what_was_inserted_between_them() {
    let lesson = with_new_step(2);
    let (numbers, last) = (StepNumbers::of(&lesson), lesson.steps.len() - 1);
    assert_eq!(numbers.range("2-3"), Some((1, 3)));
    assert_eq!(numbers.range("3-"), Some((3, last)));
    assert_eq!(numbers.range("two-leaders"), numbers.range(" 7 "));
    assert_eq!(numbers.range("99"), Some((last, last)));
    assert_eq!(["0", "-1", "nope", ""].map(|steps| numbers.range(steps)), [None; 4]);
}

#[test]
fn an_authors_lesson_is_numbered_by_position() {
    let own = Lesson { id: "first".to_owned(), ..with_new_step(2) };
    let mut shortened = with_new_step(2);
    shortened.steps.pop();
    for lesson in [own, shortened] {
        assert_eq!(ids_by_number(&lesson)[2], "new");
    }
}
