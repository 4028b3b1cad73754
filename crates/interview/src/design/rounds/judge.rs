//! Judges predictions and repairs by running them. It asks for as few runs as it can, because the page waits for each.

use std::sync::Arc;

use netsplit_load::application::{Harm, Outcome};

use super::reasons::Reason;
use super::{Answer, Round};
use crate::design::{Design, DesignQuestion, Pending, Run, RunKind, Runs, USUAL_LOAD};

/// What the runs say about a repair. The numbers are indexes of requirements, except in `Needless`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repair {
    Works(usize),
    Fails(usize),
    /// It meets `met`, but breaks a requirement of an earlier round. `broken` is one of the same trial if possible.
    Breaks {
        met: usize,
        broken: usize,
    },
    OverBudget(usize),
    /// It meets `met`, and would without changing this choice.
    Needless {
        met: usize,
        choice: usize,
    },
}

impl Repair {
    /// The requirement that it was meant to meet.
    #[must_use]
    pub fn requirement(self) -> usize {
        let (Self::Works(at)
        | Self::Fails(at)
        | Self::OverBudget(at)
        | Self::Breaks { met: at, .. }
        | Self::Needless { met: at, .. }) = self;
        at
    }

    #[must_use]
    pub fn works(self) -> bool {
        matches!(self, Self::Works(_))
    }
}

/// The first item for which `holds` does.
pub(in crate::design) fn first<T>(
    items: impl IntoIterator<Item = T>,
    mut holds: impl FnMut(&T) -> Result<bool, Pending>,
) -> Result<Option<T>, Pending> {
    for item in items {
        if holds(&item)? {
            return Ok(Some(item));
        }
    }
    Ok(None)
}

impl Run {
    /// Whether a harm happened that none of the trial's requirements limit.
    pub(in crate::design) fn tolerates(&self, harm: Harm) -> bool {
        self.harms()[harm] > 0 && !self.question.limits(self.key.trial, harm)
    }

    /// Whether it misses a requirement on latency with requests that timed out. They count as errors, but were slow too.
    pub(super) fn times_out_in(&self, requirement: usize) -> bool {
        self.question.requirements[requirement].harms.contains(&Harm::Slow)
            && !self.meets(requirement)
            && self.report.cases.requests.iter().any(|it| it.outcome == Outcome::Error && it.timeouts > 0)
    }
}

impl DesignQuestion {
    /// A run of a design in which a harm breaks a requirement. Other timings are tried only if the design misses that
    /// requirement anyway, and has a flaw that allows the harm.
    pub(super) fn witness(
        &self,
        design: &Design,
        requirement: usize,
        harm: Harm,
        runs: Runs<'_>,
    ) -> Result<Option<Arc<Run>>, Pending> {
        let (mut run, it) = (self.run_for(design, requirement, runs)?, &self.requirements[requirement]);
        if !run.meets(requirement) && run.harms()[harm] == 0 && run.possible_harms(it).any(|it| it == harm) {
            run = runs(&self.key_of(design, it.trial, RunKind::Witness(harm)))?;
        }
        Ok(run.is_broken_by(requirement, harm).then_some(run))
    }

    /// The broken requirements that a predicted harm accounts for. A distractor that really happened counts for all.
    fn foreseen(&self, round: &Round, harm: Option<Harm>, runs: Runs<'_>) -> Result<Vec<usize>, Pending> {
        let Some(harm) = harm else { return Ok(Vec::new()) };
        let (run, mut foreseen) = (runs(&self.key(&round.design, round.trial, USUAL_LOAD))?, Vec::new());
        for at in self.broken(&round.design, round.trial, runs)? {
            let has_timed_out = harm == Harm::Slow && run.times_out_in(at);
            if run.tolerates(harm) || has_timed_out || self.witness(&round.design, at, harm, runs)?.is_some() {
                foreseen.push(at);
            }
        }
        Ok(foreseen)
    }

    /// The requirements of which the first answer's repair has to meet one. There are none if the design holds.
    pub(in crate::design) fn targets(&self, round: &Round, runs: Runs<'_>) -> Result<Vec<usize>, Pending> {
        let foreseen = self.foreseen(round, round.answer.as_ref().and_then(|it| it.harm), runs)?;
        if foreseen.is_empty() { self.broken(&round.design, round.trial, runs) } else { Ok(foreseen) }
    }

    /// Whether the answer to "What happens?" is right.
    pub(super) fn is_outcome_right(&self, round: &Round, harm: Option<Harm>, runs: Runs<'_>) -> Result<bool, Pending> {
        let Some(harm) = harm else { return Ok(self.broken(&round.design, round.trial, runs)?.is_empty()) };
        let run = runs(&self.key(&round.design, round.trial, USUAL_LOAD))?;
        Ok(run.tolerates(harm) || !self.foreseen(round, Some(harm), runs)?.is_empty())
    }

    /// Whether the first answer has both the outcome and its cause right, without help.
    pub(in crate::design) fn is_prediction_right(&self, round: &Round, runs: Runs<'_>) -> Result<bool, Pending> {
        let Some(answer) = round.answer.as_ref().filter(|_| !round.help.is_any()) else { return Ok(false) };
        Ok(self.is_outcome_right(round, answer.harm, runs)? && self.judge_reason(round, answer, runs)? != Reason::Wrong)
    }

    /// Whether a repair only takes back changes that a colleague has marked.
    pub(super) fn merely_undoes(&self, round: &Round, repair: &Design) -> bool {
        let is_undone = |at: &usize| round.marked.contains(at) && repair.0[*at] == round.own.0[*at];
        round.is_colleagues() && self.changes_between(&round.design, repair).iter().all(is_undone)
    }

    /// Whether a round's first repair earns its point. `None` if there is none to earn: the design held, or the repair
    /// works by taking back a colleague's change, which only repeats the answer about the cause.
    pub(in crate::design) fn is_repair_right(&self, round: &Round, runs: Runs<'_>) -> Result<Option<bool>, Pending> {
        let targets = self.targets(round, runs)?;
        let repair = round.answer.as_ref().and_then(|it| it.repair.as_ref()).filter(|_| !round.help.is_any());
        Ok(match repair {
            _ if targets.is_empty() => None,
            Some(repair) if self.judge_repair(round, &targets, repair, runs)?.works() => {
                (!self.merely_undoes(round, repair)).then_some(true)
            }
            _ => Some(false),
        })
    }

    /// A repair with one of its changes taken back.
    pub(super) fn undone(&self, design: &Design, repair: &Design, choice: usize) -> Design {
        let mut undone = repair.with(choice, design.0[choice]);
        (0..self.choices.len()).filter(|at| !self.is_open(repair, *at)).for_each(|at| undone.0[at] = design.0[at]);
        undone
    }

    fn is_over_budget(&self, round: &Round, repair: &Design) -> bool {
        self.budget.is_some_and(|budget| self.nodes(repair) > budget.max(self.nodes(&round.design)))
    }

    /// A requirement of an earlier round that a repair breaks. It has to break it in the candidate's own design too,
    /// since they aren't asked to take back all of a colleague's changes.
    fn regression(&self, round: &Round, repair: &Design, runs: Runs<'_>) -> Result<Option<usize>, Pending> {
        let changed = (0..self.choices.len()).filter(|at| repair.0[*at] != round.design.0[*at]);
        let own = changed.fold(round.own.clone(), |own, at| own.with(at, repair.0[at]));
        first(round.kept.iter().copied(), |at| {
            Ok(!self.meets(&own, *at, runs)?
                && !self.meets(repair, *at, runs)?
                && self.meets(&round.design, *at, runs)?)
        })
    }

    /// Whether a repair meets a requirement, within the budget and without breaking an earlier round.
    fn is_sound(&self, round: &Round, target: usize, repair: &Design, runs: Runs<'_>) -> Result<bool, Pending> {
        let meets = !self.is_over_budget(round, repair) && self.meets(repair, target, runs)?;
        Ok(meets && self.regression(round, repair, runs)?.is_none())
    }

    /// Judges a repair, which has to meet one of the `targets`. It may have several changes if some requirement needs each.
    pub(in crate::design) fn judge_repair(
        &self,
        round: &Round,
        targets: &[usize],
        repair: &Design,
        runs: Runs<'_>,
    ) -> Result<Repair, Pending> {
        let Some(met) = first(targets.iter().copied(), |at| self.meets(repair, *at, runs))? else {
            return Ok(Repair::Fails(targets[0]));
        };
        if self.is_over_budget(round, repair) {
            return Ok(Repair::OverBudget(met));
        }
        if let Some(earlier) = self.regression(round, repair, runs)? {
            // A failure in the run that the candidate is looking at comes before one in another trial.
            let here = first(self.broken(repair, round.trial, runs)?, |at| self.meets(&round.design, *at, runs))?;
            return Ok(Repair::Breaks { met, broken: here.unwrap_or(earlier) });
        }
        let needless = first(self.changes_between(&round.design, repair), |choice| {
            let without = self.undone(&round.design, repair, *choice);
            let is_worse = |at: &usize| Ok(!self.meets(&without, *at, runs)? && self.meets(repair, *at, runs)?);
            Ok(self.is_sound(round, met, &without, runs)? && first(0..self.requirements.len(), is_worse)?.is_none())
        })?;
        Ok(needless.map_or(Repair::Works(met), |choice| Repair::Needless { met, choice }))
    }

    /// The requirement by which to show a repair's run: the one that it was meant to meet, unless it breaks another in
    /// that same run, which would then look like a success.
    #[must_use]
    pub fn requirement_to_show(&self, round: &Round, verdict: Repair) -> usize {
        match verdict {
            Repair::Breaks { broken, .. } if self.requirements[broken].trial == round.trial => broken,
            _ => verdict.requirement(),
        }
    }

    /// The verdict on the round's latest repair. `None` if there is none, or if the design holds.
    pub fn last_repair_verdict(&self, round: &Round, runs: Runs<'_>) -> Result<Option<Repair>, Pending> {
        let mut targets = self.targets(round, runs)?;
        let Some(repair) = round.last_repair().filter(|_| !targets.is_empty()) else { return Ok(None) };
        // After the first answer, a repair of anything that is broken is progress.
        if !round.retries.is_empty() {
            targets.extend(self.broken(&round.design, round.trial, runs)?);
        }
        self.judge_repair(round, &targets, repair, runs).map(Some)
    }

    /// The designs to try for a requirement, with the fewest changes first. Those with several are steps towards the
    /// model design.
    pub(super) fn candidate_repairs(&self, round: &Round, target: usize) -> impl Iterator<Item = Design> {
        let design = &round.design;
        let mut singles = self.single_changes(design, target);
        netsplit_sim::base::sort_by_key(&mut singles, |(at, _)| !round.marked.contains(at));
        let several = (2..=self.choices.len()).flat_map(|count| self.steps_towards_model(design, count));
        singles.into_iter().map(|it| vec![it]).chain(several).map(|set| self.changed(design, &set))
    }

    /// A sound repair with as few changes as possible. The model design is the last resort.
    pub(in crate::design) fn smallest_repair(
        &self,
        round: &Round,
        target: usize,
        runs: Runs<'_>,
    ) -> Result<Design, Pending> {
        let found = first(self.candidate_repairs(round, target), |it| self.is_sound(round, target, it, runs))?;
        Ok(found.unwrap_or_else(|| self.model()))
    }

    /// The repair that is shown to a candidate who asks for one. `None` if the design holds.
    pub fn repair_to_show(&self, round: &Round, runs: Runs<'_>) -> Result<Option<Design>, Pending> {
        self.targets(round, runs)?.first().map(|target| self.smallest_repair(round, *target, runs)).transpose()
    }

    /// The answer of a candidate who knows what the runs will show.
    pub fn right_answer(&self, round: &Round, runs: Runs<'_>) -> Result<Answer, Pending> {
        let (design, broken) = (&round.design, self.broken(&round.design, round.trial, runs)?);
        let Some(&target) = broken.first() else {
            let weak = self.weak_point(round, None, runs)?;
            let weak = weak.and_then(|(other, _)| self.changes_between(design, &other).pop());
            return Ok(Answer {
                harm: None,
                cause: weak.or(self.applying(design, round.trial).next()).unwrap_or(0),
                repair: None,
            });
        };
        let run = self.run_for(design, target, runs)?;
        let harm = self.requirements[target].harms.iter().copied().find(|harm| run.is_broken_by(target, *harm));
        let repair = self.smallest_repair(round, target, runs)?;
        let is_needed = |at: &usize| Ok(!self.meets(&self.undone(design, &repair, *at), target, runs)?);
        Ok(Answer {
            harm,
            cause: first(self.changes_between(design, &repair), is_needed)?.unwrap_or(0),
            repair: Some(repair),
        })
    }
}
