//! Which terms of the glossary a learner has met by a lesson.

use netsplit_session::lesson::Lesson;
use netsplit_session::lesson::text::{Block, plain_text};
use netsplit_view::stage::untaught::Untaught;

use super::course::PARTS;
use crate::glossary::{self, Term};

/// A built-in lesson's place in the course.
fn position(id: &str) -> Option<usize> {
    PARTS.iter().flat_map(|(_, ids)| *ids).position(|it| *it == id)
}

/// Whether a learner knows a term in this lesson: the course has come to it, or the lesson's own text uses it. An author's
/// own lesson may use any.
fn is_taught(lesson: &Lesson, term: &Term) -> bool {
    let Some(here) = position(&lesson.id) else { return true };
    let mut lines = lesson.steps.iter().flat_map(|step| &step.say).flat_map(Block::lines);
    position(term.lesson).is_none_or(|taught| taught <= here) || lines.any(|line| term.is_in(&plain_text(line)))
}

/// The terms that the stage has to do without in a lesson.
#[must_use]
pub fn untaught(lesson: &Lesson) -> Untaught {
    let terms = glossary::terms();
    let lacks = |name: &str| terms.iter().any(|term| term.name == name && !is_taught(lesson, term));
    Untaught {
        terms: lacks("term") && lacks("epoch"),
        elections: lacks("candidate"),
        pre_votes: lacks("pre-vote"),
        commits: lacks("committed"),
        leases: lacks("lease"),
        tombstones: lacks("tombstone"),
        version_vectors: lacks("version vector"),
        zombies: lacks("zombie leader"),
    }
}
