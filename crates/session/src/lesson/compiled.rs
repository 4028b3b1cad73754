//! A lesson in compiled form: the data that the page fetches, together with the scenario in which the lesson runs.

use netsplit_sim::words;
use serde::{Deserialize, Serialize};

use super::recording::Recording;
use super::scenario::Scenario;
use super::step::{LessonStep, StepKind};
use super::text::{Block, TextSpan, plain_text};
use super::topic::Topic;
use super::{System, Variant};

/// The version of the format of compiled lessons. Older versions must stay readable forever.
pub const LESSON_FORMAT: u32 = 1;

/// A guided lesson as the page fetches it: its description, the scenario that it simulates, and its steps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Lesson {
    /// The format version: [`LESSON_FORMAT`].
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
    #[serde(default)]
    pub topics: Vec<Topic>,
    /// Additional seeds with which the lesson is proven. In homework, the learner's name selects one of these or the
    /// scenario's own.
    #[serde(default)]
    pub seeds: Vec<u32>,
    /// The run that it replays. Its scenario is then the recording's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recording: Option<Box<Recording>>,
    /// What the learner should remember, for the summary.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub takeaways: Vec<Vec<TextSpan>>,
    /// The id of the challenge to take after it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub challenge: Option<String>,
}

words! {
    /// A section of the catalogue.
    Section {
        I = "I", "Why CAP matters to the business.";
        II = "II", "CP: when truth matters more than uptime.";
        III = "III", "AP: when revenue and engagement rule.";
        IV = "IV", "PACELC: the everyday trade-off.";
        V = "V", "Interviews.";
    }
}

impl Section {
    /// The heading in the catalogue.
    #[must_use]
    pub fn title(self) -> &'static str {
        self.meaning().trim_end_matches('.')
    }
}

words! {
    /// The audience of a lesson.
    Level {
        Beginner = "beginner", "For everybody.";
        Intermediate = "intermediate", "For people who know what a replica is.";
        Advanced = "advanced", "For people who run or build such systems.";
    }
}

/// A term and its definition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GlossaryEntry {
    pub word: String,
    pub meaning: Vec<TextSpan>,
}

/// A bibliographic reference.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Citation {
    /// Authors, title and year.
    pub title: String,
    pub url: Option<String>,
}

impl Lesson {
    /// What its summary tells the learner to remember, under which heading. Without takeaways, that is its objectives.
    #[must_use]
    pub fn to_remember(&self) -> (&'static str, &[Vec<TextSpan>]) {
        if self.takeaways.is_empty() {
            ("Now you can", &self.objectives)
        } else {
            ("What to remember", &self.takeaways)
        }
    }

    /// The same lesson with a different default seed.
    #[must_use]
    pub fn with_seed(&self, seed: u32) -> Self {
        Self { scenario: Scenario { seed, ..self.scenario.clone() }, ..self.clone() }
    }

    /// The recording that is being replayed in a step, if any.
    #[must_use]
    pub fn recording_at(&self, step: usize) -> Option<&Recording> {
        let last = self.steps.iter().take(step + 1).rfind(|step| step.setup.leaves_the_run());
        last.and_then(|step| step.setup.recording.as_deref()).or(self.recording.as_deref())
    }

    /// The systems that may run on the way to a step and within it.
    #[must_use]
    pub fn systems_up_to(&self, step: usize) -> Vec<&System> {
        let mut systems = vec![&self.scenario.system];
        for step in self.steps.iter().take(step + 1) {
            let variants: Vec<&Variant> = match &step.kind {
                StepKind::Vary { options, .. } => options.iter().collect(),
                StepKind::Twin { first, second, .. } => vec![first, second],
                _ => Vec::new(),
            };
            let changes = variants.into_iter().map(|it| &it.change).chain([&step.setup.change]);
            systems.extend(changes.filter_map(|change| change.system.as_ref()));
            systems.extend(step.setup.recording.as_ref().map(|it| &it.scenario.system));
        }
        systems
    }

    /// Whether it only replays a recording from stop to stop, with predictions, until its last step.
    #[must_use]
    pub fn is_walkthrough(&self) -> bool {
        let is_replayed = |step: &LessonStep| step.stop().is_some() || matches!(step.kind, StepKind::Predict(_));
        self.steps.split_last().is_some_and(|(_, steps)| !steps.is_empty() && steps.iter().all(is_replayed))
    }

    /// The index of the step with this id.
    #[must_use]
    pub fn step_named(&self, id: &str) -> Option<usize> {
        self.steps.iter().position(|step| step.id == id)
    }
}

/// The format version of the lesson index.
pub const LESSON_INDEX_FORMAT: u32 = 1;

/// The catalogue of all lessons in one file: `index.json` beside the lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LessonIndex {
    /// The format version: [`LESSON_INDEX_FORMAT`].
    pub format: u32,
    /// The lessons, each after all of its prerequisites.
    pub lessons: Vec<LessonEntry>,
}

/// A lesson in the catalogue.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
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
    #[serde(default)]
    pub topics: Vec<Topic>,
    /// What a search finds it by, besides its title and summary. The first line has its objectives and terms, and the
    /// other lines have its text.
    #[serde(default)]
    pub keywords: String,
}

impl LessonEntry {
    /// The catalogue entry of a lesson.
    #[must_use]
    pub fn of(lesson: &Lesson) -> Self {
        let terms = lesson.glossary.iter().map(|entry| entry.word.clone());
        let subjects: Vec<String> = lesson.objectives.iter().map(|line| plain_text(line)).chain(terms).collect();
        let mut keywords = vec![subjects.join(" ")];
        keywords.extend(lesson.misconceptions.iter().chain(&lesson.takeaways).map(|line| plain_text(line)));
        for step in &lesson.steps {
            keywords.push(step.title.clone());
            let blocks = step.say.iter().chain(step.further.iter().flatten());
            keywords.extend(blocks.flat_map(Block::lines).map(plain_text));
        }
        Self {
            id: lesson.id.clone(),
            title: lesson.title.clone(),
            summary: lesson.summary.clone(),
            section: lesson.section,
            minutes: lesson.minutes,
            level: lesson.level,
            prereqs: lesson.prereqs.clone(),
            steps: lesson.steps.iter().map(|step| step.id.clone()).collect(),
            file: format!("{}.json", lesson.id),
            topics: lesson.topics.clone(),
            keywords: keywords.join("\n"),
        }
    }

    /// Whether it contains every word of a search, ignoring case and plural endings.
    #[must_use]
    pub fn has_words(&self, search: &str) -> bool {
        let topics: String = self.topics.iter().map(|topic| topic.meaning()).collect();
        let text =
            [&self.id, &self.title, &self.summary, &self.keywords, &topics].map(|it| it.to_lowercase()).join(" ");
        let search = search.to_lowercase();
        search.split(|letter: char| !letter.is_alphanumeric()).all(|word| text.contains(word.trim_end_matches('s')))
    }
}
