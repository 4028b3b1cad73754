//! The level: the lowest of the results for the design as submitted, the predictions, the repairs and any cost round.

use super::rounds::first;
use super::words::{capital, counted};
use super::{Design, DesignAttempt, DesignQuestion, Help, Level, Pending, Round, Runs};

/// One of the results.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Score {
    pub name: &'static str,
    /// Whether each requirement was met, or each answer right.
    pub marks: Vec<bool>,
    /// The highest level that this result allows.
    pub level: Option<Level>,
    /// Why that is its level.
    pub note: String,
}

/// The result of a finished attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rating {
    pub scores: Vec<Score>,
    /// `None` below mid-level, and in a question that isn't rated.
    pub level: Option<Level>,
    pub headline: String,
}

impl Score {
    /// "4 of 6", or "None scored".
    #[must_use]
    pub fn count(&self) -> String {
        if self.marks.is_empty() {
            return "None scored".to_owned();
        }
        format!("{} of {}", self.marks.iter().filter(|it| **it).count(), self.marks.len())
    }

    fn of_answers(name: &'static str, marks: Vec<bool>) -> Self {
        let (level, note) = match marks.iter().filter(|it| !**it).count() {
            0 => (Some(Level::Staff), "none missed"),
            1 => (Some(Level::Senior), "one miss is allowed"),
            2 => (Some(Level::Mid), "two misses are allowed"),
            _ => (None, "more than two missed"),
        };
        Self { name, marks, level, note: note.to_owned() }
    }
}

impl Level {
    /// The level's name as it reads within a sentence, such as "senior level".
    #[must_use]
    pub fn phrase(self) -> &'static str {
        match self {
            Self::Entry => "entry level",
            Self::Mid => "mid-level",
            Self::Senior => "senior level",
            Self::Staff => "staff level",
        }
    }
}

impl DesignQuestion {
    pub(super) fn is_within_budget(&self, design: &Design) -> bool {
        self.budget.is_none_or(|budget| self.nodes(design) <= budget)
    }

    /// The first requirement of a level, or of a lower one, that a design misses.
    pub(super) fn first_missed(&self, design: &Design, level: Level, runs: Runs<'_>) -> Result<Option<usize>, Pending> {
        let needed = (0..self.requirements.len()).filter(|at| self.requirements[*at].level <= level);
        first(needed, |at| Ok(!self.meets(design, *at, runs)?))
    }

    /// How many decisions lead from one design to another. Each choice that only the second has is one of them.
    fn count_changes(&self, from: &Design, to: &Design) -> usize {
        let opened = (0..self.choices.len()).filter(|at| !self.is_open(from, *at) && self.is_open(to, *at));
        self.changes_between(from, to).len() + opened.count()
    }

    /// Whether a design is within the budget, meets the mid-level requirements, and is at most one change from meeting
    /// the senior ones too.
    pub(super) fn is_senior(&self, design: &Design, runs: Runs<'_>) -> Result<bool, Pending> {
        if !self.is_within_budget(design) || self.first_missed(design, Level::Mid, runs)?.is_some() {
            return Ok(false);
        }
        let Some(missed) = self.first_missed(design, Level::Senior, runs)? else { return Ok(true) };
        let others = self.single_changes(design, missed).into_iter().map(|change| self.changed(design, &[change]));
        let found =
            first(others.filter(|it| self.count_changes(design, it) == 1 && self.is_within_budget(it)), |other| {
                Ok(self.meets(other, missed, runs)? && self.first_missed(other, Level::Senior, runs)?.is_none())
            })?;
        Ok(found.is_some())
    }

    fn design_score(&self, design: &Design, help: Help, runs: Runs<'_>) -> Result<Score, Pending> {
        let marks: Vec<bool> =
            (0..self.requirements.len()).map(|at| self.meets(design, at, runs)).collect::<Result<_, _>>()?;
        let (is_flawless, fits) = (marks.iter().all(|it| *it), self.is_within_budget(design));
        let level = match () {
            () if is_flawless && fits && !help.is_any() => Some(Level::Staff),
            () if self.is_senior(design, runs)? => Some(Level::Senior),
            () => self.first_missed(design, Level::Mid, runs)?.is_none().then_some(Level::Mid),
        };
        let nodes = counted(self.nodes(design), "node");
        let note = match self.budget {
            _ if level.is_none() => "a mid-level requirement is missed".to_owned(),
            Some(budget) if !fits => format!("{nodes}, over the budget of {budget}"),
            _ if is_flawless && help.is_any() => "help rules out staff".to_owned(),
            _ if level == Some(Level::Senior) && self.first_missed(design, Level::Senior, runs)?.is_some() => {
                "one change would meet every senior requirement".to_owned()
            }
            Some(_) => format!("{nodes}, within the budget"),
            None => nodes,
        };
        Ok(Score { name: "Design as submitted", marks, level, note })
    }

    /// Rates a design and its faults. `help` is what the candidate had before committing the design.
    pub fn rate(&self, submitted: &Design, help: Help, rounds: &[Round], runs: Runs<'_>) -> Result<Rating, Pending> {
        let predictions: Vec<bool> =
            rounds.iter().map(|it| self.is_prediction_right(it, runs)).collect::<Result<_, _>>()?;
        let repairs: Vec<Option<bool>> =
            rounds.iter().map(|it| self.is_repair_right(it, runs)).collect::<Result<_, _>>()?;
        let scores = vec![
            self.design_score(submitted, help, runs)?,
            Score::of_answers("Predictions right at first attempt", predictions),
            Score::of_answers("Repairs right at first attempt", repairs.into_iter().flatten().collect()),
        ];
        Ok(self.rating(scores))
    }

    /// Rates a whole attempt, with its cost round. `None` before a design is submitted.
    pub fn rate_attempt(&self, attempt: &DesignAttempt, runs: Runs<'_>) -> Result<Option<Rating>, Pending> {
        let Some(submitted) = &attempt.submitted else { return Ok(None) };
        let mut scores = self.rate(submitted, attempt.help, &attempt.rounds, runs)?.scores;
        if let Some((estimates, revision)) = attempt.cost.and_then(|it| it.estimates.zip(it.revision)) {
            scores.extend(self.cost_problem(attempt, runs)?.map(|it| it.card.score(estimates, revision)));
        }
        Ok(Some(self.rating(scores)))
    }

    /// The first of the scores is the design's, and the others are for answers.
    fn rating(&self, scores: Vec<Score>) -> Rating {
        let to_study = scores[1..].iter().flat_map(|it| &it.marks).filter(|is_right| !**is_right).count();
        let level = scores.iter().map(|it| it.level).min().flatten().filter(|_| self.is_rated);
        let lead = match level {
            Some(level) => capital(level.phrase()),
            None if self.is_rated => "Not yet mid-level".to_owned(),
            None => "Finished".to_owned(),
        };
        let headline = match to_study {
            0 if scores[0].marks.contains(&false) => format!("{lead}, with every flaw found and fixed."),
            0 => format!("{lead}, with every answer right."),
            1 => format!("{lead}, with one answer to study."),
            count => format!("{lead}, with {count} answers to study."),
        };
        Rating { scores, level, headline }
    }
}
