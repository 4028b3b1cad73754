//! The order of the course. It is tested here because it includes the families' lessons.

use std::collections::BTreeSet;
use std::sync::Arc;

use netsplit_guide::glossary::{Term, TermFinder, terms};
use netsplit_guide::lessons::course::PARTS;
use netsplit_guide::lessons::syllabus::{WEEKS, Week};
use netsplit_session::lesson::text::{Block, TextSpan, plain_text};
use netsplit_session::lesson::{Lesson, LessonStep, MultipleChoice, StepKind, Variant};
use netsplit_test_assets::lesson_texts;
use netsplit_test_support::{assert_golden, root};

use crate::folders::{Folder, folders};

/// Bold text that is longer than this is an instruction, not a term being introduced.
const TERM_WORDS_MAX: usize = 4;

fn all_lessons() -> Vec<Arc<Lesson>> {
    folders().iter().flat_map(Folder::lessons).chain(lesson_texts()).collect()
}

fn lessons_named<'a>(ids: impl IntoIterator<Item = &'a str>) -> Vec<Arc<Lesson>> {
    let all = all_lessons();
    let find = |id| all.iter().find(|it| it.id == id).unwrap_or_else(|| panic!("there is no lesson {id}")).clone();
    ids.into_iter().map(find).collect()
}

fn course() -> Vec<Arc<Lesson>> {
    lessons_named(PARTS.iter().flat_map(|(_, ids)| *ids).copied())
}

fn assert_each_comes_once_and_after_its_prerequisites(lessons: &[Arc<Lesson>]) {
    let mut taken = BTreeSet::new();
    for lesson in lessons {
        for before in &lesson.prereqs {
            assert!(taken.contains(before), "{} comes before {before}", lesson.id);
        }
        assert!(taken.insert(&lesson.id), "{} comes twice", lesson.id);
    }
}

fn spans_of(blocks: &[Block]) -> Vec<TextSpan> {
    blocks.iter().flat_map(Block::lines).flatten().cloned().collect()
}

/// What a learner reads in a step, except *Going further*.
fn main_text(step: &LessonStep) -> Vec<TextSpan> {
    let asked = |it: &MultipleChoice| -> Vec<TextSpan> {
        let choices = it.choices.iter().flat_map(|choice| choice.text.iter().chain(&choice.why));
        it.text.iter().chain(choices).cloned().collect()
    };
    let run = |it: &Variant| [vec![TextSpan::Plain(it.label.clone())], it.say.clone()].concat();
    let task = match &step.kind {
        StepKind::Predict(question) => asked(question),
        StepKind::Observe { question, .. } => question.iter().flat_map(asked).collect(),
        StepKind::Explain { question, model } => [question.clone(), spans_of(model)].concat(),
        StepKind::Vary { options, .. } => options.iter().flat_map(run).collect(),
        StepKind::Twin { first, second, .. } => [run(first), run(second)].concat(),
        StepKind::Run { .. } | StepKind::Goal { .. } | StepKind::Explore => Vec::new(),
    };
    [vec![TextSpan::Plain(step.title.clone())], spans_of(&step.say), step.hints.concat(), task].concat()
}

/// The names of the site's terms that `text` uses, and of those that it introduces in bold. A word that the lesson's own
/// glossary defines is neither.
fn terms_in(text: &[TextSpan], lesson: &Lesson, glossary: &[Term]) -> [BTreeSet<&'static str>; 2] {
    let find = |is_wanted: fn(&&TextSpan) -> bool| {
        let mut finder = TermFinder::at_step(lesson, 0);
        let pieces = text.iter().filter(is_wanted).flat_map(|span| finder.split(span));
        let meanings: Vec<String> = pieces.filter_map(|(_, meaning)| Some(plain_text(&meaning?))).collect();
        glossary.iter().filter(|term| meanings.iter().any(|it| it == term.meaning)).map(|term| term.name).collect()
    };
    [find(|_| true), find(|span| matches!(span, TextSpan::Strong(it) if it.split(' ').count() <= TERM_WORDS_MAX))]
}

/// Each use of a term that hasn't been taught yet. The glossary says which lesson teaches a term. Another lesson may
/// introduce it earlier, in bold, which counts for the rest of that lesson, or of the course if it is on the core path.
fn early_uses(lessons: &[Arc<Lesson>]) -> Vec<String> {
    let (glossary, mut taught, mut early) = (terms(), BTreeSet::new(), Vec::new());
    for lesson in lessons {
        taught.extend(glossary.iter().filter(|term| term.lesson == lesson.id).map(|term| term.name));
        let mut known = taught.clone();
        for step in &lesson.steps {
            let [mut used, introduced] = terms_in(&main_text(step), lesson, &glossary);
            known.extend(introduced);
            // Learners may skip this text, so what it introduces counts nowhere else.
            let further = spans_of(step.further.as_deref().unwrap_or_default());
            let [used_further, introduced] = terms_in(&further, lesson, &glossary);
            used.extend(used_further.difference(&introduced));
            early.extend(used.difference(&known).map(|term| format!("{}, step {}: {term}", lesson.id, step.id)));
        }
        if PARTS[0].1.contains(&lesson.id.as_str()) {
            taught = known;
        }
    }
    early
}

#[test]
fn the_course_has_every_lesson_after_its_prerequisites() {
    let course = course();
    assert_each_comes_once_and_after_its_prerequisites(&course);
    for lesson in lesson_texts() {
        assert!(course.iter().any(|it| it.id == lesson.id), "{} has no place in the course", lesson.id);
    }
    assert_eq!(PARTS[0].1.len(), 13, "the manual says how long the core path is");
}

#[test]
fn every_term_leads_to_a_lesson_of_the_course() {
    let course = course();
    for term in terms() {
        assert!(course.iter().any(|it| it.id == term.lesson), "{}: no lesson {}", term.name, term.lesson);
    }
}

#[test]
fn no_lesson_uses_a_term_before_it_is_taught() {
    let early = early_uses(&course());
    assert!(early.is_empty(), "introduce these terms in bold, reword, or move the lesson: {early:#?}");
}

#[test]
fn a_lesson_that_comes_too_early_is_noticed() {
    let early = early_uses(&lessons_named(["the-cut", "zombie-leader", "first-election"]));
    assert!(early.iter().any(|it| it == "zombie-leader, step first-write: follower"), "{early:#?}");
    assert!(early.iter().all(|it| it.starts_with("zombie-leader")), "{early:#?}");
}

fn planned() -> Vec<Arc<Lesson>> {
    lessons_named(WEEKS.iter().flat_map(|week| week.lessons).copied())
}

#[test]
fn the_plan_has_the_core_path_and_every_lesson_after_its_prerequisites() {
    let planned = planned();
    assert_each_comes_once_and_after_its_prerequisites(&planned);
    for id in PARTS[0].1 {
        assert!(planned.iter().any(|it| it.id == *id), "no week has {id}");
    }
    assert!(WEEKS.iter().all(|week| !week.lessons.is_empty() || week.gap().is_some()));
}

#[test]
fn the_manual_has_the_current_plan() {
    const HEAD: &str = "| week | subject | lessons | minutes | left to you |\n|--:|---|---|--:|---|\n";
    let planned = planned();
    let row = |(number, week): (usize, &Week)| {
        let own = || planned.iter().filter(|it| week.lessons.contains(&it.id.as_str()));
        let ids: Vec<String> = own().map(|it| format!("`{}`", it.id)).collect();
        let minutes: u32 = own().map(|it| u32::from(it.minutes)).sum();
        format!(
            "| {number} | {} | {} | {minutes} | {} |\n",
            week.subject,
            ids.join(", "),
            week.gap().unwrap_or_default()
        )
    };
    let path = root().join("docs/teaching.md");
    let manual = std::fs::read_to_string(&path).expect("the manual can be read");
    let (before, rest) = manual.split_once(HEAD).expect("it has the table");
    let (_, after) = rest.split_once("\n\n").expect("the table ends");
    assert_golden(&path, &format!("{before}{HEAD}{}\n{after}", (1..).zip(&WEEKS).map(row).collect::<String>()));
}

#[test]
fn every_lesson_names_what_shows_its_results_and_has_an_ending() {
    let (challenges, mut lacks) = (netsplit_test_assets::challenges(), Vec::new());
    for lesson in all_lessons() {
        let has_challenge = lesson.challenge.as_ref().is_none_or(|id| challenges.iter().any(|it| it.id == *id));
        lacks.extend((lesson.takeaways.len() != 3).then(|| format!("{}: three takeaways", lesson.id)));
        lacks.extend((!has_challenge).then(|| format!("{}: a challenge that exists", lesson.id)));
        for (at, step) in lesson.steps.iter().enumerate() {
            let needs_evidence = step.kind.word().has_an_end() && step.cost.is_none();
            let needs_button = at > 0 && matches!(step.kind, StepKind::Run { .. });
            lacks.extend(
                (needs_evidence && step.shown_by.is_empty()).then(|| format!("{}, {}: `shown_by`", lesson.id, step.id)),
            );
            lacks.extend(
                (needs_button && step.button.is_none()).then(|| format!("{}, {}: `button`", lesson.id, step.id)),
            );
        }
    }
    assert!(lacks.is_empty(), "{lacks:#?}");
}
