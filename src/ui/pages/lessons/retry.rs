//! Trying a missed question again. The lesson opens at that question with its choices shuffled, plays the reveal, and returns.
//! Nothing is saved except that the answer was right.

use leptos::prelude::*;
use netsplit_guide::lessons::results::{revealing_step, shuffled};
use netsplit_session::lesson::{Lesson, MultipleChoice};

use super::saved_progress;
use super::state::LessonPlayer;
use crate::ui::kit::url_parameters::Query;

/// A question, by the ids of its lesson and step.
pub(super) type QuestionId = (String, String);

/// The question that is being tried again, and what follows it.
#[derive(Clone, Debug)]
pub(super) struct Retry {
    step: usize,
    /// The remaining questions of a review. `None` if the learner came from the lesson's summary.
    review: Option<Vec<QuestionId>>,
    seed: u32,
}

/// The address of a lesson's summary.
pub(super) fn summary_address(lesson: &str) -> String {
    format!("?page=summary&lesson={lesson}")
}

/// The address at which a question is tried again.
pub(super) fn retry_address(lesson: &str, step: &str) -> String {
    format!("?lesson={lesson}&step={step}&retry={step}")
}

/// The address at which these questions are tried again in turn, or the list of lessons once there are none.
pub(super) fn review_address(questions: &[QuestionId]) -> String {
    let Some(((lesson, step), rest)) = questions.split_first() else { return "?page=lessons".to_owned() };
    let rest: Vec<String> = rest.iter().map(|(lesson, step)| format!("{lesson}.{step}")).collect();
    format!("{}&review={}", retry_address(lesson, step), rest.join(","))
}

impl Retry {
    /// The retry that the address asks for, if it names one of the lesson's questions.
    pub(super) fn requested(lesson: &Lesson) -> Option<Self> {
        let pairs = Query::pairs();
        let value = |name: &str| pairs.iter().find(|(key, _)| key == name).map(|(_, value)| value.as_str());
        let step = lesson.step_named(value("retry")?).filter(|at| lesson.steps[*at].kind.question().is_some())?;
        let is_id = |text: &str| text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        let question = |text: &str| {
            let (lesson, step) = text.split_once('.').filter(|(lesson, step)| is_id(lesson) && is_id(step))?;
            Some((lesson.to_owned(), step.to_owned()))
        };
        let review = value("review").map(|list| list.split(',').filter_map(question).collect());
        Some(Self { step, review, seed: js_sys::Date::now() as u64 as u32 })
    }

    /// The index of its question's step.
    pub(super) fn step(&self) -> usize {
        self.step
    }
}

impl LessonPlayer {
    pub(super) fn is_retry(self) -> bool {
        self.retry.with_value(Option::is_some)
    }

    /// The order in which a question's choices are shown.
    pub(super) fn choice_order(self, question: &MultipleChoice) -> Vec<usize> {
        self.retry.with_value(|retry| match retry {
            Some(retry) => shuffled(question, retry.seed),
            None => (0..question.choices.len()).collect(),
        })
    }

    /// The label and the address of the way on, if this step ends a retry.
    pub(super) fn way_from_retry(self, here: usize) -> Option<(&'static str, String)> {
        let (retry, lesson) = (self.retry.get_value()?, self.lesson());
        (here >= revealing_step(&lesson, retry.step)).then(|| match &retry.review {
            None => ("Back to the summary", summary_address(&lesson.id)),
            Some(rest) => (if rest.is_empty() { "Back to Lessons" } else { "Next question" }, review_address(rest)),
        })
    }

    /// Takes the question off the review if it has just been revealed, and the learner had it right.
    pub(super) fn note_retry(self) {
        let (Some(Retry { step, .. }), lesson) = (self.retry.get_value(), self.lesson()) else { return };
        let (asked, said) = (&lesson.steps[step], self.progress.read_untracked().first_answer(&lesson.steps[step].id));
        let is_right = said.zip(asked.kind.question()).is_some_and(|(at, question)| question.choices[at].is_right);
        if is_right && self.current_step.get_untracked() == revealing_step(&lesson, step) {
            saved_progress::note_retry(&lesson.id, &asked.id);
        }
    }
}
