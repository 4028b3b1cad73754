//! The texts of a lesson under load as an ordinary [`Lesson`], so that one piece of code lists, times, words and prints
//! both.

use netsplit_session::lesson::{
    self as ordinary, AnswerChoice, ComparisonStart, LESSON_FORMAT, Lesson, LessonStep, MultipleChoice, Origin,
    Predicate, SCENARIO_FORMAT, Scenario, StepKind, WaitUntil,
};

use super::{Choice, LoadLesson, Step, Task, Variant};

impl LoadLesson {
    /// Converts this to an ordinary lesson with the same texts. The result has no scripts or conditions, so it can't be
    /// played or proven.
    #[must_use]
    pub fn text(&self) -> Lesson {
        let Self { id, title, summary, section, minutes, level, objectives, misconceptions, .. } = self.clone();
        let first = &self.scenarios[0];
        let scenario = Scenario {
            format: SCENARIO_FORMAT,
            id: id.clone(),
            title: title.clone(),
            summary: summary.clone(),
            seed: first.seed,
            until: first.until,
            system: first.system.clone(),
            world: Default::default(),
            faults: None,
            claims: Vec::new(),
            stores: None,
            counter: None,
            extras: Vec::new(),
            story: Default::default(),
        };
        Lesson {
            format: LESSON_FORMAT,
            id,
            title,
            summary,
            section,
            minutes,
            level,
            objectives,
            misconceptions,
            prereqs: self.prereqs.clone(),
            glossary: self.glossary.clone(),
            sources: self.sources.clone(),
            scenario,
            steps: self.steps.iter().map(Step::text).collect(),
            topics: self.topics.clone(),
            seeds: Vec::new(),
        }
    }
}

impl Step {
    /// Converts this to an ordinary lesson's step with the same texts, but without scripts or conditions.
    #[must_use]
    pub fn text(&self) -> LessonStep {
        let Self { id, title, say, alt, sources, notes, scene, task, .. } = self.clone();
        let limit = scene.until.since(scene.start);
        let (always, until) = (|| Predicate::All(Vec::new()), || WaitUntil { holds: None, limit });
        let choice = |Choice { text, why, is_right, .. }| AnswerChoice { text, why, is_right, shows: always() };
        let option = |Variant { label, say, .. }| ordinary::Variant {
            label,
            say,
            change: Default::default(),
            script: Vec::new(),
            until: until(),
            claims: Vec::new(),
        };
        let mut hints = Vec::new();
        let kind = match task {
            Task::Predict { question, choices } => {
                StepKind::Predict(MultipleChoice { text: question, choices: choices.into_iter().map(choice).collect() })
            }
            Task::Run => StepKind::Run { script: Vec::new(), until: until() },
            Task::Explain { question, model } => StepKind::Explain { question, model },
            Task::Goal(goal) => {
                hints = goal.hints;
                StepKind::Goal { reach: always(), solution: Vec::new(), limit }
            }
            Task::Vary(options) => StepKind::Vary {
                start: ComparisonStart { from: Origin::Here, before: Vec::new() },
                options: options.into_iter().map(option).collect(),
            },
            Task::Explore => StepKind::Explore,
        };
        let (view, allow, setup, claims) = Default::default();
        LessonStep { id, title, say, view, allow, hints, sources, notes, alt, setup, kind, claims }
    }
}
