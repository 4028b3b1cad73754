//! Builds the lesson that plays a walkthrough.

use netsplit_session::lesson::text::{Block, TextSpan};
use netsplit_session::lesson::{
    AnswerChoice, LESSON_FORMAT, Lesson, LessonStep, Level, MultipleChoice, Recording, ScriptAction, StepKind,
    StepSetup, StepView, Stop, Tool, WaitUntil, estimated_minutes,
};
use netsplit_view::text::describe::format_time;

use super::replayed::Run;
use super::text::{clean, file_stem};
use super::{Choice, ReplayedRun, Step, StepIndex, Walkthrough};

/// The most characters of a text alternative.
const ALT_MAX: usize = 600;
/// An audience can replay a step, but not change the run.
const TOOLS: [Tool; 2] = [Tool::Play, Tool::Timeline];

/// The id of the lesson step that plays the walkthrough's step with this number.
fn step_id(number: usize) -> String {
    format!("step-{number}")
}

impl Walkthrough {
    /// The lesson that plays it: a run step for each stop, a prediction before it if it asks one that the run decides, and
    /// free exploration at the end. `runs` has the replayed run of each part.
    pub fn to_lesson(&self, runs: &mut [ReplayedRun]) -> Lesson {
        let recording = |run: &ReplayedRun| {
            Some(Box::new(Recording::new(run.session().scenario(), run.record()?.clone(), self.positions.clone())))
        };
        let (first, mut steps, mut last) = (recording(&runs[0]), Vec::new(), Stop::default());
        for at in self.indexes() {
            let (run, step) = (&mut runs[at.part], &self.parts[at.part].steps[at.step]);
            let from = self.stop_before(at);
            if let Some((from, mut asked)) =
                from.and_then(|from| Some((from, prediction(step, self.number(at), from, run)?)))
            {
                // The stage stays as the step before left it.
                asked.view.highlight =
                    steps.last().map(|before: &LessonStep| before.view.highlight.clone()).unwrap_or_default();
                steps.push(staged(asked, run, from, from));
            }
            let mut played = replay(step, self.number(at), run);
            if at.step == 0 && run.record().is_some() {
                let acts = vec![ScriptAction::Until(WaitUntil::replayed_to(step.stop))];
                let recording = recording(run).filter(|_| at.part > 0);
                played.setup = StepSetup { acts, recording, ..StepSetup::default() };
            }
            steps.push(staged(played, run, from.unwrap_or(step.stop), step.stop));
            last = step.stop;
        }
        let explored = exploration(steps.last().map(|step| step.alt.clone()).unwrap_or_default());
        steps.push(staged(explored, &runs[runs.len() - 1], last, last));
        let scenario = match &runs[0].run {
            Run::UnderLoad(run) => run.lesson_scenario(),
            Run::Cluster(_) => first.as_ref().map(|it| it.scenario.clone()).unwrap_or_default(),
        };
        let title =
            Some(self.title.clone()).filter(|title| !title.is_empty()).unwrap_or_else(|| "A walkthrough".to_owned());
        Lesson {
            format: LESSON_FORMAT,
            id: file_stem(&title),
            title,
            summary: format!("A recorded run of {}, step by step.", scenario.system.title()),
            minutes: estimated_minutes(&steps) as u8,
            level: Level::Intermediate,
            scenario,
            steps,
            recording: first,
            ..Lesson::default()
        }
    }

    /// The right choice of a step's question, if it asks one that its run decides.
    pub fn answer(&self, at: StepIndex, runs: &mut [ReplayedRun]) -> Option<usize> {
        let step = self.step(at).filter(|_| at.step > 0)?;
        runs[at.part].answer(step.question.as_ref()?, step.stop)
    }
}

/// A step with the stretch that it shows, if its run is under load. A cluster's steps go on from each other.
fn staged(mut step: LessonStep, run: &ReplayedRun, from: Stop, to: Stop) -> LessonStep {
    if let Run::UnderLoad(replay) = &run.run {
        replay.stage(&mut step, run.possible_stop(from).time, run.possible_stop(to).time);
    }
    step
}

fn line(text: &str) -> Vec<TextSpan> {
    vec![TextSpan::Plain(text.to_owned())]
}

/// What the stage shows at a stop, in as many characters as a lesson needs and allows.
fn alt(run: &mut ReplayedRun, stop: Stop) -> String {
    clean(&format!("The run at {}. {}", format_time(stop.time), run.description_at(stop)), ALT_MAX)
}

/// The lesson step that plays a step. Its text is about the stop, so it appears there.
fn replay(step: &Step, number: usize, run: &mut ReplayedRun) -> LessonStep {
    let (headline, text) = (&step.caption.headline, &step.caption.text);
    let highlight = step.highlights.iter().copied().filter(|it| run.can_highlight(*it)).collect();
    LessonStep {
        id: step_id(number),
        title: if headline.is_empty() { format!("Step {number}") } else { headline.clone() },
        say: if text.is_empty() { Vec::new() } else { vec![Block::Break, Block::Paragraph(line(text))] },
        view: StepView { highlight, ..StepView::default() },
        allow: TOOLS.into(),
        alt: alt(run, step.stop),
        kind: StepKind::Run { script: Vec::new(), until: WaitUntil::replayed_to(step.stop) },
        ..LessonStep::default()
    }
}

/// The lesson step that asks a step's question at the stop `from`. `None` if the run doesn't decide it.
fn prediction(step: &Step, number: usize, from: Stop, run: &mut ReplayedRun) -> Option<LessonStep> {
    let question = step.question.as_ref()?;
    let right = run.answer(question, step.stop)?;
    let why = line(&format!("In this run: {}", question.choices[right].text));
    let choice = |(at, choice): (usize, &Choice)| AnswerChoice {
        text: line(&choice.text),
        why: why.clone(),
        is_right: at == right,
        shows: choice.shows.clone(),
    };
    let text = line(if question.text.is_empty() { "What happens next?" } else { &question.text });
    Some(LessonStep {
        id: format!("before-{}", step_id(number)),
        title: "Make a prediction".to_owned(),
        alt: alt(run, from),
        kind: StepKind::Predict(MultipleChoice {
            text,
            choices: question.choices.iter().enumerate().map(choice).collect(),
        }),
        ..LessonStep::default()
    })
}

fn exploration(alt: String) -> LessonStep {
    LessonStep {
        id: "explore".to_owned(),
        title: "Try it yourself".to_owned(),
        say: vec![Block::Paragraph(line("The run is yours now. Change it, and see what happens."))],
        alt,
        ..LessonStep::default()
    }
}
