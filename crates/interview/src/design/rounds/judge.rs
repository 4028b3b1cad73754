//! Judges predictions and repairs by running them. It asks for as few runs as it can, because the page waits for each.

use netsplit_load::application::Harm;

use super::{Answer, Round, WRONG_DATA};
use crate::design::{Design, DesignQuestion, Pending, Run, Runs, USUAL_LOAD, Verdict};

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
    /// Whether a harm breaks a requirement in this run, or would with other timing.
    fn is_broken_by(&self, requirement: usize, harm: Harm) -> bool {
        let it = &self.question.requirements[requirement];
        let has_happened = self.verdict(it) == Verdict::Missed && it.harms.contains(&harm) && self.harms()[harm] > 0;
        has_happened || it.harms.contains(&harm) && self.hazards(it).iter().any(|it| it.harms().contains(&harm))
    }

    /// Whether a harm happened that none of the trial's requirements limit.
    pub(in crate::design) fn tolerates(&self, harm: Harm) -> bool {
        self.harms()[harm] > 0 && !self.question.limits(self.key.trial, harm)
    }
}

impl DesignQuestion {
    /// The broken requirements that a predicted harm accounts for. A distractor that really happened counts for all.
    pub(super) fn foreseen(&self, round: &Round, harm: Option<Harm>, runs: Runs<'_>) -> Result<Vec<usize>, Pending> {
        let run = runs(&self.key(&round.design, round.trial, USUAL_LOAD))?;
        let mut broken = self.broken(&round.design, round.trial, runs)?;
        broken.retain(|at| harm.is_some_and(|harm| run.is_broken_by(*at, harm) || run.tolerates(harm)));
        Ok(broken)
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

    /// A design that differs in one choice and reverses the verdict on one of these requirements, with that requirement.
    pub(super) fn reversal(
        &self,
        design: &Design,
        choice: usize,
        requirements: &[usize],
        runs: Runs<'_>,
    ) -> Result<Option<(Design, usize)>, Pending> {
        let pairs =
            self.variants(design, choice).flat_map(|other| requirements.iter().map(move |at| (other.clone(), *at)));
        first(pairs, |(other, at)| Ok(self.meets(other, *at, runs)? != self.meets(design, *at, runs)?))
    }

    /// A change to the blamed choice that ends the wrong data which the answer predicts, even if the requirement then
    /// fails in another way. Merely serving fewer users doesn't count.
    pub(super) fn partial_cure(
        &self,
        round: &Round,
        answer: &Answer,
        target: usize,
        runs: Runs<'_>,
    ) -> Result<Option<Design>, Pending> {
        let run = self.run_for(&round.design, target, runs)?;
        let is_shown = |it: &Harm| WRONG_DATA.contains(it) && run.harms()[*it] > 0 && run.is_broken_by(target, *it);
        let Some(harm) = answer.harm.filter(is_shown) else { return Ok(None) };
        let served = |run: &Run| run.report.last().sum(|it| it.served);
        first(self.variants(&round.design, answer.cause), |other| {
            let other = self.run_for(other, target, runs)?;
            Ok(!other.is_broken_by(target, harm) && served(&other) * 10 >= served(&run) * 9)
        })
    }

    /// A change to one choice that breaks a design which holds, with the requirement that it breaks. Where either of two
    /// parts is enough, both protect the design, and the change is to remove both. A choice also protects it if another
    /// option would bring a further choice that can break it.
    pub(super) fn protection(
        &self,
        round: &Round,
        choice: usize,
        runs: Runs<'_>,
    ) -> Result<Option<(Design, usize)>, Pending> {
        let (design, all) = (&round.design, self.requirements_of(round.trial).collect::<Vec<_>>());
        let removal = |at: usize| Some((at, self.choices[at].absent.filter(|it| *it != design.0[at])?));
        let mut alone = self.reversal(design, choice, &all, runs)?;
        for other in self.variants(design, choice) {
            for opened in self.applying(&other, round.trial).filter(|at| !self.is_open(design, *at)) {
                if alone.is_none() {
                    alone = self.reversal(&other, opened, &all, runs)?;
                }
            }
        }
        let Some(own) = removal(choice).filter(|_| alone.is_none()) else { return Ok(alone) };
        for other in self.applying(design, round.trial).filter(|at| *at != choice).filter_map(removal) {
            let without_both = self.changed(design, &[own, other]);
            if self.broken(&self.changed(design, &[other]), round.trial, runs)?.is_empty()
                && let Some(&broken) = self.broken(&without_both, round.trial, runs)?.first()
            {
                return Ok(Some((without_both, broken)));
            }
        }
        Ok(None)
    }

    /// A change to one choice that brings wrong data which the trial offers as a prediction, with that harm. The choice
    /// prevents it, even if only the requirements of other trials rule it out.
    pub(super) fn prevented_harm(
        &self,
        round: &Round,
        choice: usize,
        runs: Runs<'_>,
    ) -> Result<Option<(Design, Harm)>, Pending> {
        let tolerates =
            |design: &Design, harm: Harm| Ok(runs(&self.key(design, round.trial, USUAL_LOAD))?.tolerates(harm));
        let mut harms = self.offered_harms(round.trial);
        harms.retain(|it| WRONG_DATA.contains(it));
        let pairs =
            self.variants(&round.design, choice).flat_map(|other| harms.iter().map(move |it| (other.clone(), *it)));
        first(pairs, |(other, harm)| Ok(tolerates(other, *harm)? && !tolerates(&round.design, *harm)?))
    }

    /// A single change that breaks a design which holds, with the requirement that it breaks.
    pub(in crate::design) fn weak_point(
        &self,
        round: &Round,
        runs: Runs<'_>,
    ) -> Result<Option<(Design, usize)>, Pending> {
        self.weak_point_in(round, &self.requirements_of(round.trial).collect::<Vec<_>>(), runs)
    }

    /// The same, for some of the trial's requirements.
    pub(super) fn weak_point_in(
        &self,
        round: &Round,
        requirements: &[usize],
        runs: Runs<'_>,
    ) -> Result<Option<(Design, usize)>, Pending> {
        let mut choices: Vec<usize> = self.applying(&round.design, round.trial).collect();
        netsplit_sim::base::sort_by_key(&mut choices, |choice| {
            requirements.iter().all(|at| self.requirements[*at].choice != *choice)
        });
        for choice in choices {
            if let Some(found) = self.reversal(&round.design, choice, requirements, runs)? {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }

    /// Whether changing the blamed choice can reverse the verdict, or end the predicted harm. Where no single change
    /// reverses it, any choice of a smallest repair is right, and so is any choice at all if the design holds.
    pub(super) fn is_cause_right(&self, round: &Round, answer: &Answer, runs: Runs<'_>) -> Result<bool, Pending> {
        let (design, cause, targets) = (&round.design, answer.cause, self.targets(round, runs)?);
        let Some(&target) = targets.first() else {
            let protects = answer.harm.is_some()
                || self.protection(round, cause, runs)?.is_some()
                || self.prevented_harm(round, cause, runs)?.is_some();
            return Ok(protects || self.weak_point(round, runs)?.is_none());
        };
        if let Some(repair) = &answer.repair
            && self.changes_between(design, repair).contains(&cause)
            && let Some(met) = first(targets.iter().copied(), |at| self.meets(repair, *at, runs))?
            && !self.meets(&self.undone(design, repair, cause), met, runs)?
        {
            return Ok(true);
        }
        if self.reversal(design, cause, &targets, runs)?.is_some()
            || self.partial_cure(round, answer, target, runs)?.is_some()
        {
            return Ok(true);
        }
        let size = self.changes_between(design, &self.smallest_repair(round, target, runs)?).len();
        let others = if size > 1 { self.steps_towards_model(design, size - 1) } else { Vec::new() };
        let with_cause = others.iter().filter(|set| set.iter().all(|(at, _)| *at != cause)).flat_map(|set| {
            self.other_options(design, cause)
                .map(move |option| self.changed(design, &[set, &[(cause, option)][..]].concat()))
        });
        Ok(first(with_cause, |repair| self.is_sound(round, target, repair, runs))?.is_some())
    }

    /// Whether the first answer has both the outcome and its cause right, without help.
    pub(in crate::design) fn is_prediction_right(&self, round: &Round, runs: Runs<'_>) -> Result<bool, Pending> {
        let Some(answer) = round.answer.as_ref().filter(|_| !round.help.is_any()) else { return Ok(false) };
        Ok(self.is_outcome_right(round, answer.harm, runs)? && self.is_cause_right(round, answer, runs)?)
    }

    /// A repair with one of its changes taken back.
    fn undone(&self, design: &Design, repair: &Design, choice: usize) -> Design {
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

    /// A sound repair with as few changes as possible. Those with several are steps towards the model design, which is
    /// the last resort.
    pub(in crate::design) fn smallest_repair(
        &self,
        round: &Round,
        target: usize,
        runs: Runs<'_>,
    ) -> Result<Design, Pending> {
        let design = &round.design;
        let mut singles = self.single_changes(design, target);
        netsplit_sim::base::sort_by_key(&mut singles, |(at, _)| !round.marked.contains(at));
        let several = (2..=self.choices.len()).flat_map(|count| self.steps_towards_model(design, count));
        let repairs = singles.into_iter().map(|it| vec![it]).chain(several).map(|set| self.changed(design, &set));
        Ok(first(repairs, |repair| self.is_sound(round, target, repair, runs))?.unwrap_or_else(|| self.model()))
    }

    /// The repair that is shown to a candidate who asks for one. `None` if the design holds.
    pub fn repair_to_show(&self, round: &Round, runs: Runs<'_>) -> Result<Option<Design>, Pending> {
        self.targets(round, runs)?.first().map(|target| self.smallest_repair(round, *target, runs)).transpose()
    }

    /// The answer of a candidate who knows what the runs will show.
    pub fn right_answer(&self, round: &Round, runs: Runs<'_>) -> Result<Answer, Pending> {
        let (design, broken) = (&round.design, self.broken(&round.design, round.trial, runs)?);
        let Some(&target) = broken.first() else {
            let weak = self.weak_point(round, runs)?.and_then(|(other, _)| self.changes_between(design, &other).pop());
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
