//! Builds the lesson that plays a walkthrough.

use netsplit_session::lesson::text::{Block, TextSpan};
use netsplit_session::lesson::{
    AnswerChoice, LESSON_FORMAT, Lesson, LessonStep, Level, MultipleChoice, Recording, ScriptAction, StepKind,
    StepSetup, StepView, Stop, Tool, WaitUntil, estimated_minutes,
};
use netsplit_view::text::describe::format_time;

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
            Box::new(Recording::new(run.session().scenario(), run.record.clone(), self.positions.clone()))
        };
        let (first, mut steps) = (recording(&runs[0]), Vec::new());
        for at in self.indexes() {
            let (run, step) = (&mut runs[at.part], &self.parts[at.part].steps[at.step]);
            steps.extend(self.stop_before(at).and_then(|from| prediction(step, self.number(at), from, run)));
            let mut played = replay(step, self.number(at), run);
            if at.step == 0 {
                let acts = vec![ScriptAction::Until(WaitUntil::replayed_to(step.stop))];
                played.setup =
                    StepSetup { acts, recording: (at.part > 0).then(|| recording(run)), ..StepSetup::default() };
            }
            steps.push(played);
        }
        steps.push(exploration(steps.last().map(|step| step.alt.clone()).unwrap_or_default()));
        let title =
            Some(self.title.clone()).filter(|title| !title.is_empty()).unwrap_or_else(|| "A walkthrough".to_owned());
        Lesson {
            format: LESSON_FORMAT,
            id: file_stem(&title),
            title,
            summary: format!("A recorded run of {}, step by step.", first.scenario.system.title()),
            minutes: estimated_minutes(&steps) as u8,
            level: Level::Intermediate,
            scenario: first.scenario.clone(),
            steps,
            recording: Some(first),
            ..Lesson::default()
        }
    }

    /// The right choice of a step's question, if it asks one that its run decides.
    pub fn answer(&self, at: StepIndex, runs: &mut [ReplayedRun]) -> Option<usize> {
        let step = self.step(at).filter(|_| at.step > 0)?;
        runs[at.part].answer(step.question.as_ref()?, step.stop)
    }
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
