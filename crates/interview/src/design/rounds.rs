//! The rounds that follow a commit. In each, the candidate predicts what a trial does to a design, names the cause, and
//! repairs it. Every trial is asked, and asked again while another of its requirements breaks.

mod changes;
mod colleague;
mod evidence;
mod judge;
mod reasons;
mod report;

use netsplit_load::application::{Harm, Workload};

use super::{Design, DesignAttempt, DesignQuestion, Pending, Runs, USUAL_LOAD};
pub use evidence::Told;
pub use judge::Repair;
pub(super) use judge::first;
pub use report::{Contrast, Mark, RoundReport};

/// The harms that make the best distractors, because no design is allowed any of them.
const WRONG_DATA: [Harm; 4] = [Harm::Oversold, Harm::Duplicated, Harm::Lost, Harm::Stuck];
/// Distractors are added until a trial offers this many harms.
const OFFERED: usize = 4;

/// How often the candidate has asked for help.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Help {
    pub hints: u32,
    pub previews: u32,
}

/// What the candidate says before a trial runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// `None` stands for "The design holds".
    pub harm: Option<Harm>,
    /// The index of the choice that causes the harm, or that prevents one.
    pub cause: usize,
    /// The changed design, if a harm is predicted.
    pub repair: Option<Design>,
}

/// One trial of one design, with the candidate's answers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Round {
    pub trial: usize,
    pub design: Design,
    /// The choices that a colleague has changed. There are none if the design is the candidate's own.
    pub marked: Vec<usize>,
    /// The candidate's own design, of which `design` may be a colleague's version.
    pub own: Design,
    /// The requirements that earlier rounds have settled, which a repair mustn't break.
    pub kept: Vec<usize>,
    /// The help before the first answer, which costs the round's points.
    pub help: Help,
    pub later_help: Help,
    pub answer: Option<Answer>,
    /// The repairs that were tried after the first answer.
    pub retries: Vec<Design>,
    /// The repair that the candidate asked to be shown.
    pub shown_repair: Option<Design>,
    pub is_closed: bool,
    /// Once it is closed, the requirement that its last repair met. `None` if the design held.
    pub repaired: Option<usize>,
}

impl Help {
    #[must_use]
    pub fn is_any(self) -> bool {
        self != Self::default()
    }

    #[must_use]
    pub fn plus(self, other: Self) -> Self {
        Self { hints: self.hints.saturating_add(other.hints), previews: self.previews.saturating_add(other.previews) }
    }
}

impl Round {
    #[must_use]
    pub fn is_colleagues(&self) -> bool {
        !self.marked.is_empty()
    }

    /// The repair that was tried or shown last.
    #[must_use]
    pub fn last_repair(&self) -> Option<&Design> {
        self.shown_repair.as_ref().or(self.retries.last()).or(self.answer.as_ref()?.repair.as_ref())
    }

    /// The design with its working repair, if it needed one.
    fn design_afterwards(&self) -> &Design {
        self.repaired.and(self.last_repair()).unwrap_or(&self.design)
    }
}

/// The candidate's own design after these rounds.
pub(super) fn design_after<'d>(submitted: &'d Design, rounds: &'d [Round]) -> &'d Design {
    rounds.iter().rfind(|it| !it.is_colleagues()).map_or(submitted, Round::design_afterwards)
}

impl DesignQuestion {
    /// The indexes of the requirements that are judged in a trial.
    pub(super) fn requirements_of(&self, trial: usize) -> impl Iterator<Item = usize> {
        (0..self.requirements.len()).filter(move |at| self.requirements[*at].trial == trial)
    }

    /// Those of them that a design doesn't meet.
    pub fn broken(&self, design: &Design, trial: usize, runs: Runs<'_>) -> Result<Vec<usize>, Pending> {
        let run = runs(&self.key(design, trial, USUAL_LOAD))?;
        Ok(run.requirements().filter(|(_, it)| !run.verdict(it).is_met()).map(|(at, _)| at).collect())
    }

    /// Whether a requirement of a trial limits a harm.
    pub(super) fn limits(&self, trial: usize, harm: Harm) -> bool {
        self.requirements_of(trial).any(|at| self.requirements[at].harms.contains(&harm))
    }

    fn workload(&self, trial: usize) -> Option<Workload> {
        Some(self.application(&self.key(&self.model(), trial, USUAL_LOAD)).ok()?.settings.workload)
    }

    /// The harms that a candidate can predict in a trial. Neither they nor their order depend on the design.
    #[must_use]
    pub fn offered_harms(&self, trial: usize) -> Vec<Harm> {
        let all = || Harm::ALL.into_iter().map(|it| it.1);
        let distractors = self.trials[trial].distractors.clone().unwrap_or_else(|| {
            let workload = self.workload(trial);
            let is_limited_elsewhere =
                |harm| (0..self.trials.len()).any(|at| self.limits(at, harm) && self.workload(at) == workload);
            let room = OFFERED.saturating_sub(all().filter(|harm| self.limits(trial, *harm)).count());
            WRONG_DATA
                .into_iter()
                .filter(|it| !self.limits(trial, *it) && is_limited_elsewhere(*it))
                .take(room)
                .collect()
        });
        all().filter(|harm| self.limits(trial, *harm) || distractors.contains(harm)).collect()
    }

    /// A round that hasn't been answered, after the `earlier` ones. Its `design` is a colleague's version if it isn't the
    /// candidate's `own`.
    #[must_use]
    pub fn new_round(&self, trial: usize, own: &Design, design: Design, earlier: &[Round]) -> Round {
        let marked = self.changes_between(own, &design);
        let is_kept = |at: &usize| match self.requirements[*at].trial {
            _ if !marked.is_empty() => true,
            other if other == trial => earlier.iter().any(|it| it.repaired == Some(*at)),
            other => other < trial,
        };
        let kept = (0..self.requirements.len()).filter(is_kept).collect();
        Round { trial, design, marked, own: own.clone(), kept, ..Round::default() }
    }

    /// The round that follows an attempt's closed ones. `None` if the interview is over, or no design is submitted.
    pub fn next_round(&self, attempt: &DesignAttempt, runs: Runs<'_>) -> Result<Option<Round>, Pending> {
        let (Some(design), rounds) = (attempt.design(), &attempt.rounds) else { return Ok(None) };
        let trial = match rounds.last() {
            None => 0,
            Some(last) if last.is_colleagues() => self.trials.len(),
            Some(last) => last.trial + usize::from(self.broken(design, last.trial, runs)?.is_empty()),
        };
        if trial < self.trials.len() {
            return Ok(Some(self.new_round(trial, design, design.clone(), rounds)));
        }
        self.colleagues_round(design, attempt, runs)
    }
}
