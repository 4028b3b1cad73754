//! Converts a lesson under load to an ordinary [`Lesson`], which the shared code lists, walks through, proves and grades.

use netsplit_session::lesson::{
    self as ordinary, AnswerChoice, ComparisonStart, Fact, LESSON_FORMAT, Lesson, LessonStep, Literal, MultipleChoice,
    Origin, Predicate, Scenario, ScenarioChange, ScriptAction, StageHighlight, StepKind, Tool, WaitUntil,
};
use netsplit_sim::base::SimDuration;

use super::{Choice, Condition, LoadLesson, Step, Task, Variant};
use crate::claim::bounds;
use crate::{Action, SceneSetup, Topic};

impl LoadLesson {
    /// The same lesson for the engine. Each step, and each run that a step compares, changes to a scene of its own.
    #[must_use]
    pub fn to_lesson(&self) -> Lesson {
        let Self { id, title, summary, section, minutes, level, objectives, misconceptions, .. } = self.clone();
        let first = &self.scenarios[0];
        let scenario = Scenario {
            id: id.clone(),
            title: title.clone(),
            summary: summary.clone(),
            seed: first.seed,
            until: first.until,
            system: first.system.clone(),
            load: self.steps.first().map(|step| self.scene(step, None).into()),
            ..Scenario::default()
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
            steps: self.steps.iter().map(|step| self.step_with_scenes(step)).collect(),
            topics: self.topics.clone(),
            seeds: Vec::new(),
            recording: None,
            takeaways: self.takeaways.clone(),
            challenge: self.challenge.clone(),
        }
    }

    fn step_with_scenes(&self, step: &Step) -> LessonStep {
        let change = |variant| ScenarioChange { load: Some(self.scene(step, variant).into()), ..Default::default() };
        let mut converted = step.without_scenes();
        converted.setup.change = change(None);
        converted.view.speed = Some(SimDuration::from_secs(step.scene.speed.into()));
        converted.view.highlight.extend(step.scene.shard.map(StageHighlight::Shard));
        if let StepKind::Vary { options, .. } = &mut converted.kind {
            for (option, variant) in options.iter_mut().zip(step.variants()) {
                option.change = change(Some(variant));
            }
        }
        converted
    }

    /// The scene of a step, or of one of the runs that it compares.
    fn scene(&self, step: &Step, variant: Option<&Variant>) -> SceneSetup {
        let base = &self.scenarios[step.scene.scenario];
        let scenario = base.with(&[&step.scene.with[..], variant.map_or(&[], |it| &it.with)].concat());
        SceneSetup {
            topic: Topic::of_variant(&scenario, base),
            scenario,
            opens_at: step.scene.start,
            stops_at: step.scene.until,
            allow: if let Task::Goal(goal) = &step.task { goal.allow.clone() } else { Vec::new() },
            claims: variant.map_or(&step.claims, |it| &it.claims).clone(),
            is_recorded: self.is_recorded,
        }
    }
}

fn all_of(conditions: &[Condition]) -> Predicate {
    let literal = |&Condition { measure, at_least, at_most, over }| Literal {
        holds: true,
        fact: Fact::Metric { name: measure.word().to_owned(), over, is: bounds(at_least, at_most) },
    };
    Predicate::All(conditions.iter().map(literal).collect())
}

/// The settings that solve a converted step's goal; none if it has no goal.
pub fn solution_of(step: &LessonStep) -> impl Iterator<Item = Action> {
    let solution = if let StepKind::Goal { solution, .. } = &step.kind { &solution[..] } else { &[] };
    solution.iter().filter_map(|act| if let ScriptAction::Do(action) = act { Action::unpack(action) } else { None })
}

impl Step {
    /// The same step for the engine, except for its scenes, which need the lesson's scenarios.
    #[must_use]
    pub fn without_scenes(&self) -> LessonStep {
        let Self { id, title, say, alt, sources, notes, scene, task, further, shown_by, button, .. } = self.clone();
        let limit = scene.until.since(scene.start);
        let until = || WaitUntil::elapsed(limit);
        let choice =
            |Choice { text, why, is_right, shows }| AnswerChoice { text, why, is_right, shows: all_of(&[shows]) };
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
                let set = |(setting, value)| ScriptAction::Do(Action::Set(setting, value).into());
                StepKind::Goal {
                    reach: all_of(&goal.reach),
                    solution: goal.solution.into_iter().map(set).collect(),
                    limit,
                }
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
        LessonStep {
            id,
            title,
            say,
            allow,
            hints,
            sources,
            notes,
            alt,
            kind,
            further,
            shown_by,
            button,
            ..LessonStep::default()
        }
    }
}
