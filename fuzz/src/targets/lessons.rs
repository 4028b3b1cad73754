//! Lessons, ordinary and under load, in their source and compiled forms, and their list.

use std::sync::Arc;

use netsplit_format::lesson::{heading_lines, id_in, parse_own, under_load};
use netsplit_guide::lessons::course::Catalogue;
use netsplit_guide::lessons::step_numbers::StepNumbers;
use netsplit_load::lesson::LoadLesson;
use netsplit_session::lesson::{LESSON_INDEX_FORMAT, Lesson, LessonEntry, LessonIndex, packed};
use netsplit_session::session::homework::task_hash;
use netsplit_session::session::walk::Walk;

use crate::bundled::{LESSONS, content, files, library, read_all};
use crate::checks::{EVENTS, accepted, assert_compiles, assert_packs, assert_starts, assert_starts_under_load};
use crate::target::{Parser, Seeds, Syntax};

pub(super) const PARSERS: &[Parser] = &[
    Parser { name: "source", syntax: Syntax::Text, seeds: sources, examine: source },
    Parser { name: "packed", syntax: Syntax::Binary, seeds: packed_files, examine: packed_file },
    Parser { name: "list", syntax: Syntax::Binary, seeds: lists, examine: list },
];

fn sources() -> Seeds {
    let example = vec!["src/cli/lesson/example.md".into()];
    read_all(&[content("lessons", "md"), files("crates/format/tests/lessons", "md"), example].concat())
}

fn source(input: &[u8]) {
    let _outline = (id_in(input), heading_lines(&String::from_utf8_lossy(input)));
    if under_load::is_load_lesson(input) {
        let Some(file) = accepted(under_load::parse(input, "fuzz.md", None, library().lessons)) else { return };
        assert!(file.lesson.is_well_formed(), "the page would reject it");
        assert_compiles(&file.lesson);
        file.lesson.scenarios.iter().for_each(assert_starts_under_load);
        assert_steps_have_numbers(&file.lesson.to_lesson());
    } else if let Some(file) = accepted(parse_own(input, "fuzz.md", None, &library())) {
        assert_compiles(&file.lesson);
        assert_steps_have_numbers(&file.lesson);
        assert_starts(&file.lesson.scenario);
        enter_steps(&Arc::new(file.lesson));
    }
}

fn assert_steps_have_numbers(lesson: &Lesson) {
    let (numbers, _edition) = (StepNumbers::of(lesson), task_hash(lesson));
    for at in 0..lesson.steps.len() {
        assert_eq!(numbers.find(&numbers.number(at).to_string()), Some(at));
    }
}

/// Begins to walk to each step that starts a run of its own. Only a proof shows that a step can be reached, so it may fail.
fn enter_steps(lesson: &Arc<Lesson>) {
    for at in (0..lesson.steps.len()).filter(|at| *at == 0 || lesson.steps[*at].setup.leaves_the_run()) {
        accepted(Walk::jump_to(lesson, at).and_then(|mut walk| walk.advance_some(EVENTS / 4)));
    }
}

fn packed_files() -> Seeds {
    let parse = |source: &Vec<u8>| under_load::parse(source, "bundled.md", None, library().lessons).ok();
    let under_load = sources().iter().filter_map(parse).map(|file| packed::pack(&file.lesson)).collect();
    let ordinary = LESSONS.values().filter(|lesson| lesson.scenario.load.is_none()).step_by(8).map(packed::pack);
    [under_load, ordinary.collect::<Seeds>()].concat()
}

/// The page loads compiled lessons only from its own site, and trusts their steps, so these aren't walked.
fn packed_file(input: &[u8]) {
    if let Some(lesson) = accepted(packed::unpack(input)).filter(LoadLesson::is_well_formed) {
        assert_packs(&lesson);
        let _converted = lesson.to_lesson();
    }
    accepted(packed::unpack::<Lesson>(input)).inspect(assert_packs);
}

fn lists() -> Seeds {
    let lessons = LESSONS.values().take(8).map(LessonEntry::of).collect();
    let index = LessonIndex { format: LESSON_INDEX_FORMAT, lessons };
    vec![packed::pack(&index), packed::pack(&Catalogue::from(index))]
}

fn list(input: &[u8]) {
    if let Some(catalogue) = accepted(Catalogue::unpack(input)) {
        assert_packs(&catalogue);
        let _parts = catalogue.into_parts();
    }
}
