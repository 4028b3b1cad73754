//! A candidate's progress and choices in one question. It is saved as lines of text that refer to things by id, so that
//! whatever still applies survives a change to the question.

use std::collections::{BTreeMap, BTreeSet};

use super::{BusinessMetric, Counts, Interview, RunId};

/// The phases of an interview, in order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum InterviewPhase {
    /// Asking clarifying questions and making estimates.
    #[default]
    Ask,
    /// Making the design decisions for each operation, and watching their simulations.
    Design,
    /// Answering the interviewer's follow-up questions, which test the design in other situations.
    FollowUps,
    /// Self-assessment against the rubric.
    Grade,
    /// The model answer.
    Model,
    /// The takeaways.
    Keep,
}

impl InterviewPhase {
    /// Every phase, in the order in which a candidate goes through them.
    pub const ALL: [Self; 6] = [Self::Ask, Self::Design, Self::FollowUps, Self::Grade, Self::Model, Self::Keep];

    /// The phase's name, as shown on the page.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::Ask => "Requirements",
            Self::Design => "Design",
            Self::FollowUps => "Follow-ups",
            Self::Grade => "Rubric",
            Self::Model => "Model answer",
            Self::Keep => "Take away",
        }
    }
}

/// A candidate's progress in one interview question: the current phase, design choices, watched runs and self-grades.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    /// The current phase.
    pub part: InterviewPhase,
    /// The index of the operation or follow-up question that is open.
    pub task: usize,
    /// The indexes of the clarifying questions that the candidate has asked.
    pub asked: BTreeSet<usize>,
    /// What the candidate typed for each estimate that has been checked.
    pub guesses: BTreeMap<usize, String>,
    /// The index of the chosen alternative, by the index of its design decision.
    pub picks: BTreeMap<usize, usize>,
    /// The runs that the candidate watched to the end, most recent last.
    pub seen: Vec<RunId>,
    /// For each rubric point, whether the candidate thinks they made it.
    pub grades: BTreeMap<usize, bool>,
    /// The prices that the candidate changed, in cents, by task and metric.
    pub prices: BTreeMap<(usize, BusinessMetric), u64>,
}

impl Attempt {
    /// The simulation run for the candidate's current design of a task (an operation or a follow-up question), or
    /// `None` while a decision is still open.
    #[must_use]
    pub fn run(&self, question: &Interview, task: usize) -> Option<RunId> {
        let it = &question.tasks[task];
        let picks: Vec<usize> = it.decisions.iter().map(|at| self.picks.get(at).copied()).collect::<Option<_>>()?;
        Some(RunId { task, run: it.runs.iter().position(|run| run.picks == picks)? })
    }

    /// The indexes of the tasks (operations or follow-up questions) to list in a phase. A follow-up that targets a
    /// particular choice stays listed when the candidate changes that choice in response.
    #[must_use]
    pub fn tasks(&self, question: &Interview, part: InterviewPhase) -> Vec<usize> {
        let is_asked = |at: &usize| {
            let task = &question.tasks[*at];
            let is_chosen =
                |(decision, any): &(usize, Vec<usize>)| self.picks.get(decision).is_some_and(|pick| any.contains(pick));
            let was_asked = self.task == *at || self.seen.iter().any(|id| id.task == *at);
            match part {
                InterviewPhase::Design => task.follows.is_none(),
                InterviewPhase::FollowUps => {
                    task.follows.is_some() && (was_asked || task.only_if.iter().all(is_chosen))
                }
                _ => false,
            }
        };
        (0..question.tasks.len()).filter(is_asked).collect()
    }

    /// Records a run as the one most recently watched to its end.
    pub fn mark_seen(&mut self, id: RunId) {
        self.seen.retain(|other| *other != id);
        self.seen.push(id);
    }

    /// The most recently watched other design of the same task.
    #[must_use]
    pub fn previous_design(&self, id: RunId) -> Option<RunId> {
        self.seen.iter().rev().copied().find(|other| other.task == id.task && *other != id)
    }

    /// Whether at least two thirds of the rubric points were made. `None` until the candidate has watched a run and
    /// graded a point.
    #[must_use]
    pub fn is_good(&self, question: &Interview) -> Option<bool> {
        let made = self.grades.values().filter(|is_made| **is_made).count();
        (!self.seen.is_empty() && !self.grades.is_empty()).then_some(3 * made >= 2 * question.points.len())
    }

    /// What one occurrence of an outcome, such as a double sale, costs in a task, in cents: the candidate's figure, or
    /// else the question's.
    #[must_use]
    pub fn price(&self, question: &Interview, task: usize, of: BusinessMetric) -> u64 {
        let it = &question.tasks[task];
        let given = || it.prices.iter().find(|price| price.of == of).map_or(0, |price| price.cents);
        self.prices.get(&(task, of)).copied().unwrap_or_else(given)
    }

    /// The business cost of a run's outcomes, in cents: each count times its unit price in this task.
    #[must_use]
    pub fn cost(&self, question: &Interview, task: usize, counts: &Counts) -> u64 {
        let each = question.tasks[task].prices.iter();
        each.fold(0, |sum, it| sum.saturating_add(self.price(question, task, it.of).saturating_mul(counts.of(it.of))))
    }

    /// Serializes the candidate's progress as lines of `kind|id|value`, for saving.
    #[must_use]
    pub fn to_text(&self, question: &Interview) -> String {
        let mut lines = vec![format!("part|{}|", self.part as usize)];
        lines.extend(question.tasks.get(self.task).map(|task| format!("task|{}|", task.id)));
        lines.extend(self.asked.iter().map(|at| format!("asked|{at}|")));
        lines.extend(self.guesses.iter().map(|(at, text)| format!("guess|{at}|{}", text.replace('\n', " "))));
        lines.extend(
            self.picks.iter().map(|(at, pick)| format!("pick|{at}|{}", question.decisions[*at].alternatives[*pick].id)),
        );
        lines.extend(self.seen.iter().map(|id| format!("seen||{}", question.name_of(*id))));
        lines.extend(self.grades.iter().map(|(at, is_made)| format!("grade|{at}|{is_made}")));
        lines.extend(self.prices.iter().map(|((at, of), cents)| format!("price|{at}|{}={cents}", of.word())));
        lines.join("\n")
    }

    /// Parses the output of `to_text`, ignoring lines that no longer fit the question.
    #[must_use]
    pub fn from_text(question: &Interview, text: &str) -> Self {
        let mut attempt = Self::default();
        for line in text.lines() {
            attempt.restore_saved_line(question, line);
        }
        attempt
    }

    /// Restores the piece of progress in one `kind|id|value` line that `to_text` wrote. Returns `None` if the line is
    /// malformed or doesn't fit the question; a line of an unknown kind is ignored.
    fn restore_saved_line(&mut self, question: &Interview, line: &str) -> Option<()> {
        let mut parts = line.splitn(3, '|');
        let (what, which, rest) = (parts.next()?, parts.next()?, parts.next()?);
        let below = |count: usize| which.parse().ok().filter(|at| *at < count);
        match what {
            "part" => self.part = InterviewPhase::ALL[below(InterviewPhase::ALL.len())?],
            "task" => self.task = question.tasks.iter().position(|task| task.id == which)?,
            "asked" => _ = self.asked.insert(below(question.clarify.len())?),
            "guess" => _ = self.guesses.insert(below(question.estimates.len())?, rest.to_owned()),
            "pick" => {
                let at = below(question.decisions.len())?;
                self.picks.insert(at, question.decisions[at].alternatives.iter().position(|it| it.id == rest)?);
            }
            "seen" => self.mark_seen(question.run_named(rest)?),
            "grade" => _ = self.grades.insert(below(question.points.len())?, rest == "true"),
            "price" => {
                let (word, cents) = rest.split_once('=')?;
                let of = BusinessMetric::ALL.into_iter().find(|count| count.word() == word)?;
                self.prices.insert((below(question.tasks.len())?, of), cents.parse().ok()?);
            }
            _ => {}
        }
        Some(())
    }
}
