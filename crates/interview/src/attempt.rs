//! Where a candidate is in a question, and all that they have chosen there. It is kept as lines of text that name things by their ids,
//! so that what still fits is kept when a question changes.

use std::collections::{BTreeMap, BTreeSet};

use super::{Count, Counts, Interview, RunId};

/// The parts of a question, in their order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Part {
    #[default]
    Ask,
    Design,
    FollowUps,
    Grade,
    Model,
    Keep,
}

impl Part {
    pub const ALL: [Self; 6] = [Self::Ask, Self::Design, Self::FollowUps, Self::Grade, Self::Model, Self::Keep];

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

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    pub part: Part,
    /// The task that is open.
    pub task: usize,
    /// The clarifying questions that were asked.
    pub asked: BTreeSet<usize>,
    /// What was typed for each estimate that has been compared.
    pub guesses: BTreeMap<usize, String>,
    /// The alternative that is chosen, by decision.
    pub picks: BTreeMap<usize, usize>,
    /// The runs that came to their end, the latest last.
    pub seen: Vec<RunId>,
    /// Whether a point of the rubric was made, in the candidate's own judgement.
    pub grades: BTreeMap<usize, bool>,
    /// The prices that were changed, in cents, by task.
    pub prices: BTreeMap<(usize, Count), u64>,
}

impl Attempt {
    /// The run of a task as it is designed now; none while a decision is open.
    #[must_use]
    pub fn run(&self, question: &Interview, task: usize) -> Option<RunId> {
        let it = &question.tasks[task];
        let picks: Vec<usize> = it.decisions.iter().map(|at| self.picks.get(at).copied()).collect::<Option<_>>()?;
        Some(RunId { task, run: it.runs.iter().position(|run| run.picks == picks)? })
    }

    /// The tasks of a part. A follow-up that goes after a choice stays when that choice is changed in answer to it.
    #[must_use]
    pub fn tasks(&self, question: &Interview, part: Part) -> Vec<usize> {
        let is_asked = |at: &usize| {
            let task = &question.tasks[*at];
            let is_chosen =
                |(decision, any): &(usize, Vec<usize>)| self.picks.get(decision).is_some_and(|pick| any.contains(pick));
            let was_asked = self.task == *at || self.seen.iter().any(|id| id.task == *at);
            match part {
                Part::Design => task.follows.is_none(),
                Part::FollowUps => task.follows.is_some() && (was_asked || task.only_if.iter().all(is_chosen)),
                _ => false,
            }
        };
        (0..question.tasks.len()).filter(is_asked).collect()
    }

    pub fn see(&mut self, id: RunId) {
        self.seen.retain(|other| *other != id);
        self.seen.push(id);
    }

    /// The other design of the same task that was seen last.
    #[must_use]
    pub fn before(&self, id: RunId) -> Option<RunId> {
        self.seen.iter().rev().copied().find(|other| other.task == id.task && *other != id)
    }

    /// A question is done with a run and a grade. Then: whether at least two thirds of its points were made.
    #[must_use]
    pub fn is_good(&self, question: &Interview) -> Option<bool> {
        let made = self.grades.values().filter(|is_made| **is_made).count();
        (!self.seen.is_empty() && !self.grades.is_empty()).then_some(3 * made >= 2 * question.points.len())
    }

    /// What one of a count costs in a task, in cents.
    #[must_use]
    pub fn price(&self, question: &Interview, task: usize, of: Count) -> u64 {
        let it = &question.tasks[task];
        let given = || it.prices.iter().find(|price| price.of == of).map_or(0, |price| price.cents);
        self.prices.get(&(task, of)).copied().unwrap_or_else(given)
    }

    /// What a run costs, in cents.
    #[must_use]
    pub fn cost(&self, question: &Interview, task: usize, counts: &Counts) -> u64 {
        let each = question.tasks[task].prices.iter();
        each.fold(0, |sum, it| sum.saturating_add(self.price(question, task, it.of).saturating_mul(counts.of(it.of))))
    }

    #[must_use]
    pub fn to_text(&self, question: &Interview) -> String {
        let task = |at: usize| &question.tasks[at].id;
        let mut lines = vec![format!("part|{}|", self.part as usize), format!("task|{}|", task(self.task))];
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

    /// A line that does not fit the question is left out.
    #[must_use]
    pub fn from_text(question: &Interview, text: &str) -> Self {
        let mut attempt = Self::default();
        for line in text.lines() {
            attempt.take(question, line);
        }
        attempt
    }

    fn take(&mut self, question: &Interview, line: &str) -> Option<()> {
        let mut parts = line.splitn(3, '|');
        let (what, which, rest) = (parts.next()?, parts.next()?, parts.next()?);
        let below = |count: usize| which.parse().ok().filter(|at| *at < count);
        match what {
            "part" => self.part = Part::ALL[below(Part::ALL.len())?],
            "task" => self.task = question.tasks.iter().position(|task| task.id == which)?,
            "asked" => _ = self.asked.insert(below(question.clarify.len())?),
            "guess" => _ = self.guesses.insert(below(question.estimates.len())?, rest.to_owned()),
            "pick" => {
                let at = below(question.decisions.len())?;
                self.picks.insert(at, question.decisions[at].alternatives.iter().position(|it| it.id == rest)?);
            }
            "seen" => self.see(question.run_named(rest)?),
            "grade" => _ = self.grades.insert(below(question.points.len())?, rest == "true"),
            "price" => {
                let (word, cents) = rest.split_once('=')?;
                let of = Count::ALL.into_iter().find(|count| count.word() == word)?;
                self.prices.insert((below(question.tasks.len())?, of), cents.parse().ok()?);
            }
            _ => {}
        }
        Some(())
    }
}
