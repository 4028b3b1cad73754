//! A learner's progress in a lesson, and the line of text in which a browser keeps it.

use std::collections::{BTreeMap, BTreeSet};

/// The progress in one lesson. Steps are stored by name, since a lesson may change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonProgress {
    /// The step where the learner was last.
    pub current_step: String,
    /// Whether the lesson was completed.
    pub is_finished: bool,
    /// The steps that were done.
    pub completed_steps: BTreeSet<String>,
    /// The answers by step: the choice's number, or `None` for a skipped question.
    pub answers: BTreeMap<String, Option<usize>>,
    /// The first answer to each question that was answered again after its reveal.
    pub first_answers: BTreeMap<String, Option<usize>>,
}

/// Answers by step, as "guess:1,later:-".
fn write_answers(answers: &BTreeMap<String, Option<usize>>) -> String {
    let write = |(step, answer): (&String, &Option<usize>)| match answer {
        Some(choice) => format!("{step}:{choice}"),
        None => format!("{step}:-"),
    };
    answers.iter().map(write).collect::<Vec<_>>().join(",")
}

impl LessonProgress {
    /// Stores an answer. Once the question `is_revealed`, a new answer no longer counts for the score.
    pub fn answer(&mut self, step: &str, choice: Option<usize>, is_revealed: bool) {
        let earlier = self.answers.insert(step.to_owned(), choice).flatten();
        if is_revealed && earlier != choice {
            self.first_answers.entry(step.to_owned()).or_insert(earlier);
        }
    }

    /// The choice that counts for the score. `None` if the question was skipped or never answered.
    #[must_use]
    pub fn first_answer(&self, step: &str) -> Option<usize> {
        *self.first_answers.get(step).or(self.answers.get(step))?
    }

    /// Serializes the progress in the lesson with this id as one `|`-separated line, for local storage.
    #[must_use]
    pub fn to_line(&self, lesson: &str) -> String {
        let steps: Vec<&str> = self.completed_steps.iter().map(String::as_str).collect();
        let finished = if self.is_finished { "finished" } else { "open" };
        let line =
            format!("{lesson}|{}|{finished}|{}|{}", self.current_step, steps.join(","), write_answers(&self.answers));
        if self.first_answers.is_empty() { line } else { format!("{line}|{}", write_answers(&self.first_answers)) }
    }

    /// Parses a line that `to_line` wrote into the lesson's id and its progress.
    #[must_use]
    pub fn parse(line: &str) -> Option<(String, LessonProgress)> {
        let mut parts = line.split('|');
        let (lesson, here, finished) = (parts.next()?, parts.next()?, parts.next()?);
        let words = |part: Option<&str>| -> Vec<String> {
            part.unwrap_or_default().split(',').filter(|word| !word.is_empty()).map(str::to_owned).collect()
        };
        let steps = words(parts.next()).into_iter().collect();
        let answer = |word: String| {
            let (step, answer) = word.split_once(':')?;
            Some((step.to_owned(), answer.parse().ok()))
        };
        let [answers, first_answers] = [(); 2].map(|()| words(parts.next()).into_iter().filter_map(answer).collect());
        Some((
            lesson.to_owned(),
            LessonProgress {
                current_step: here.to_owned(),
                is_finished: finished == "finished",
                completed_steps: steps,
                answers,
                first_answers,
            },
        ))
    }
}
