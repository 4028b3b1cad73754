//! The texts of a lesson under load as an ordinary [`Lesson`], so that one piece of code lists, prints, guides
//! through and grades both.

use netsplit_session::lesson::{
    self as ordinary, AnswerChoice, ComparisonStart, LESSON_FORMAT, Lesson, LessonStep, MultipleChoice, Origin,
    Predicate, SCENARIO_FORMAT, Scenario, ScriptAction, StepKind, StepSetup, Tool, WaitUntil,
};
use netsplit_sim::base::packing::pack;
use netsplit_sim::sim::Extra;
use xxhash_rust::xxh64::xxh64;

use super::{Choice, LoadLesson, Scene, Step, Task, Variant};
use crate::LoadScenario;

impl LoadLesson {
    /// Converts this to an ordinary lesson with the same texts. The result has no scripts or conditions, so its runs must
    /// come from this lesson.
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
            steps: self.steps.iter().map(|step| LessonStep { setup: self.setup_of(step), ..step.text() }).collect(),
            topics: self.topics.clone(),
            seeds: Vec::new(),
        }
    }

    /// Stands for a step's run and goal in the hash that tells editions of homework apart.
    fn setup_of(&self, step: &Step) -> StepSetup {
        let LoadScenario { seed, system, settings, schedule, breaks, .. } = &self.scenarios[step.scene.scenario];
        let Scene { with, start, until, .. } = &step.scene;
        let goal = if let Task::Goal(goal) = &step.task { Some((&goal.allow, &goal.reach)) } else { None };
        let value = xxh64(&pack(&(seed, system, settings, schedule, breaks, with, start, until, goal), Vec::new()), 0);
        let acts = vec![ScriptAction::Do(Extra::Set { key: "run".to_owned(), value }.into())];
        StepSetup { start_over: true, acts, ..StepSetup::default() }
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
        let allow = match kind {
            StepKind::Goal { .. } | StepKind::Vary { .. } => vec![Tool::Settings, Tool::Play, Tool::Timeline],
            StepKind::Explore => Vec::new(),
            _ => vec![Tool::Play, Tool::Timeline],
        };
        let (view, setup, claims) = Default::default();
        LessonStep { id, title, say, view, allow, hints, sources, notes, alt, setup, kind, claims }
    }
}
