//! A compiled lesson, and the list of lessons.

use netsplit_session as engine;

use crate::frozen::{Frozen, back};
use crate::lesson::step::drop_later_keys;
use crate::lesson::text::TextSpan;
use crate::lesson::{Citation, GlossaryEntry, LessonStep, Scenario};

frozen! {
    engine::lesson::Lesson;
    /// A guided lesson as the page fetches it: its description, the scenario that it simulates, and its steps.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct Lesson {
        /// The format version: `LESSON_FORMAT`.
        pub format: u32,
        /// The id in links and file names: lower-case words with hyphens.
        pub id: String,
        /// The name to show.
        pub title: String,
        /// One or two sentences on its subject.
        pub summary: String,
        pub section: Section,
        /// The time that it takes.
        pub minutes: u8,
        pub level: Level,
        /// What the learner can do afterwards.
        pub objectives: Vec<Vec<TextSpan>>,
        /// Common misconceptions that the lesson corrects.
        pub misconceptions: Vec<Vec<TextSpan>>,
        /// The ids of the lessons to take before this one.
        pub prereqs: Vec<String>,
        /// The terms that it explains.
        pub glossary: Vec<GlossaryEntry>,
        /// Its references.
        pub sources: Vec<Citation>,
        /// The scenario of its run, seed included.
        pub scenario: Scenario,
        pub steps: Vec<LessonStep>,
        /// The lectures that it suits.
        pub topics: Vec<Topic>,
        /// Additional seeds with which the lesson is proven. In homework, the learner's name selects one of these or the
        /// scenario's own.
        pub seeds: Vec<u32>,
    }
}

frozen!(@serde Lesson, drop_later_parts);

/// Removes the ending, and the later keys of the steps. Only the page uses them.
pub(crate) fn drop_later_parts(lesson: &mut engine::lesson::Lesson) {
    lesson.steps.iter_mut().for_each(drop_later_keys);
    lesson.takeaways.clear();
    lesson.challenge = None;
}

impl Lesson {
    /// The same lesson with a different default seed.
    #[must_use]
    pub fn with_seed(&self, seed: u32) -> Self {
        back(self.up().with_seed(seed))
    }

    /// The index of the step with this id.
    #[must_use]
    pub fn step_named(&self, id: &str) -> Option<usize> {
        self.up().step_named(id)
    }
}

frozen_words! {
    engine::lesson::Section;
    /// A section of the catalogue.
    pub enum Section {
        /// Why CAP matters to the business.
        I,
        /// CP: when truth matters more than uptime.
        II,
        /// AP: when revenue and engagement rule.
        III,
        /// PACELC: the everyday trade-off.
        IV,
        /// Interviews.
        V,
    }
}

impl Section {
    /// The heading in the catalogue.
    #[must_use]
    pub fn title(self) -> &'static str {
        self.up().title()
    }
}

frozen_words! {
    engine::lesson::Level;
    /// The audience of a lesson.
    pub enum Level {
        /// For everybody.
        Beginner,
        /// For people who know what a replica is.
        Intermediate,
        /// For people who run or build such systems.
        Advanced,
    }
}

frozen_words! {
    engine::lesson::Topic;
    /// The topic of a lecture.
    pub enum Topic {
        /// Failures and partitions.
        Failures,
        /// Replication.
        Replication,
        /// Quorums.
        Quorums,
        /// Consensus and Raft.
        Consensus,
        /// Consistency models.
        Consistency,
        /// CAP and PACELC.
        Cap,
        /// Conflicts and CRDTs.
        Conflicts,
        /// Time and clocks.
        Clocks,
        /// Locks and leases.
        Locks,
    }
}

impl Topic {
    /// The topic's display name, such as "Consensus and Raft".
    #[must_use]
    pub fn title(self) -> &'static str {
        self.up().title()
    }

    /// Where each of `COURSES` covers it, if it does. MIT's lectures are named rather than numbered, because the
    /// numbers change every year.
    #[must_use]
    pub fn taught_in(self) -> [Option<&'static str>; 3] {
        self.up().taught_in()
    }
}

frozen! {
    engine::lesson::LessonIndex;
    /// The catalogue of all lessons in one file: `index.json` beside the lessons.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct LessonIndex {
        /// The format version: `LESSON_INDEX_FORMAT`.
        pub format: u32,
        /// The lessons, each after all of its prerequisites.
        pub lessons: Vec<LessonEntry>,
    }
}

frozen! {
    engine::lesson::LessonEntry;
    /// A lesson in the catalogue.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct LessonEntry {
        pub id: String,
        /// The name to show.
        pub title: String,
        pub summary: String,
        pub section: Section,
        pub minutes: u8,
        pub level: Level,
        /// The ids of the lessons to take before this one.
        pub prereqs: Vec<String>,
        /// The ids of its steps.
        pub steps: Vec<String>,
        pub file: String,
        pub topics: Vec<Topic>,
        /// What a search finds it by, besides its title and summary. The first line has its objectives and terms, and the
        /// other lines have its text.
        pub keywords: String,
    }
}

impl LessonEntry {
    /// The catalogue entry of a lesson.
    #[must_use]
    pub fn of(lesson: &Lesson) -> Self {
        back(engine::lesson::LessonEntry::of(&lesson.up()))
    }

    /// Whether it contains every word of a search, ignoring case and plural endings.
    #[must_use]
    pub fn has_words(&self, search: &str) -> bool {
        self.up().has_words(search)
    }
}

frozen!(@serde LessonEntry, drop_later_topics);
frozen!(@serde LessonIndex, |index: &mut engine::lesson::LessonIndex| index.lessons.iter_mut().for_each(drop_later_topics));

/// Built-in lessons have later topics, and a program that could read their list must still be able to.
fn drop_later_topics(entry: &mut engine::lesson::LessonEntry) {
    entry.topics.retain(|topic| Topic::down(topic).is_some());
}
