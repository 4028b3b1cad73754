//! Judges the reason for a prediction: the setting that causes a harm, or the one that protects a design from a fault.

use netsplit_load::application::{Fault, Harm};

use super::judge::first;
use super::{Answer, Round, WRONG_DATA};
use crate::design::{Design, DesignQuestion, Pending, Run, RunKind, Runs};

/// What the runs say about the setting that a candidate pointed at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reason {
    Right,
    Wrong,
    /// The design holds, and there is no setting to name, or the named one helps in part. Only the outcome counts.
    Moot,
}

/// A changed design, and a requirement for which that reverses the verdict.
pub(super) type Reversal = (Design, usize);

impl DesignQuestion {
    /// Judges the reason of an answer whose outcome is right.
    pub(super) fn judge_reason(&self, round: &Round, answer: &Answer, runs: Runs<'_>) -> Result<Reason, Pending> {
        let targets = self.targets(round, runs)?;
        Ok(match answer.harm {
            _ if !targets.is_empty() && self.is_cause(round, answer, &targets, runs)? => Reason::Right,
            _ if !targets.is_empty() => Reason::Wrong,
            Some(_) => Reason::Moot,
            None if self.protection(round, answer.cause, runs)?.is_some() => Reason::Right,
            None if self.prevents_overselling_in_partition(round, answer.cause, runs)? => Reason::Moot,
            None if self.weak_point(round, None, runs)?.is_some() => Reason::Wrong,
            None => Reason::Moot,
        })
    }

    /// Whether a choice has an option that oversells in the round's partition. If that option oversells without one too, the
    /// choice fails its control run. But it does keep the two sides apart, so naming it is no mistake.
    fn prevents_overselling_in_partition(&self, round: &Round, choice: usize, runs: Runs<'_>) -> Result<bool, Pending> {
        if !self.trials[round.trial].faults.iter().any(|(_, fault)| matches!(fault, Fault::Partition(_))) {
            return Ok(false);
        }
        let pairs = self.variants(&round.design, choice);
        let pairs = pairs.flat_map(|other| self.requirements_of(round.trial).map(move |at| (other.clone(), at)));
        let oversells = |(other, at): &Reversal| Ok(self.run_for(other, *at, runs)?.is_broken_by(*at, Harm::Oversold));
        Ok(first(pairs, oversells)?.is_some())
    }

    /// The first of these designs that the round's fault breaks: it misses a requirement with the fault, and meets it in
    /// a control run without. That can't be asked of it if the round's own design meets it only thanks to the fault, as
    /// with an overdraft that applies only in a partition.
    fn first_broken_by_fault(
        &self,
        round: &Round,
        designs: impl IntoIterator<Item = Design>,
        requirements: &[usize],
        runs: Runs<'_>,
    ) -> Result<Option<Reversal>, Pending> {
        let pairs = designs.into_iter().flat_map(|design| requirements.iter().map(move |at| (design.clone(), *at)));
        first(pairs, |(design, at)| {
            let run = self.run_for(design, *at, runs)?;
            let passes = |it: &Design| {
                Ok(runs(&self.key_of(it, run.key.trial, RunKind::Control { timing: run.timing }))?.meets(*at))
            };
            Ok(!run.meets(*at) && (!self.has_control(run.key.trial) || passes(design)? || !passes(&round.design)?))
        })
    }

    /// The designs that differ in one choice. That change may open further choices, of which one then has any option.
    fn variants_with_opened(&self, round: &Round, choice: usize) -> Vec<Design> {
        let mut all: Vec<Design> = self.variants(&round.design, choice).collect();
        for other in all.clone() {
            let opened = self.applying(&other, round.trial).filter(|at| !self.is_open(&round.design, *at));
            all.extend(opened.flat_map(|at| self.variants(&other, at)));
        }
        all
    }

    /// A change to one choice that exposes a design to the round's fault. Where either of two parts is enough, both
    /// protect the design, and the change is to remove both.
    pub(super) fn protection(&self, round: &Round, choice: usize, runs: Runs<'_>) -> Result<Option<Reversal>, Pending> {
        let (design, all) = (&round.design, self.requirements_of(round.trial).collect::<Vec<_>>());
        let alone = self.first_broken_by_fault(round, self.variants_with_opened(round, choice), &all, runs)?;
        let removal = |at: usize| Some((at, self.choices[at].absent.filter(|it| *it != design.0[at])?));
        let Some(own) = removal(choice).filter(|_| alone.is_none()) else { return Ok(alone) };
        for other in self.applying(design, round.trial).filter(|at| *at != choice).filter_map(removal) {
            if self.broken(&self.changed(design, &[other]), round.trial, runs)?.is_empty()
                && let Some(found) =
                    self.first_broken_by_fault(round, [self.changed(design, &[own, other])], &all, runs)?
            {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }

    /// A change that exposes a design to the round's fault, if possible to the harm that the candidate `feared`.
    pub(super) fn weak_point(
        &self,
        round: &Round,
        feared: Option<Harm>,
        runs: Runs<'_>,
    ) -> Result<Option<Reversal>, Pending> {
        let all: Vec<usize> = self.requirements_of(round.trial).collect();
        let is_feared = |at: &usize| feared.is_some_and(|it| self.requirements[*at].harms.contains(&it));
        let by_likelihood = |requirements: &[usize]| {
            let mut choices: Vec<usize> = self.applying(&round.design, round.trial).collect();
            netsplit_sim::base::sort_by_key(&mut choices, |choice| {
                requirements.iter().all(|at| self.requirements[*at].choice != *choice)
            });
            choices
        };
        for requirements in [&all.iter().copied().filter(is_feared).collect(), &all] {
            let variants = by_likelihood(requirements).into_iter().flat_map(|at| self.variants(&round.design, at));
            if let Some(found) = self.first_broken_by_fault(round, variants, requirements, runs)? {
                return Ok(Some(found));
            }
        }
        for choice in by_likelihood(&all) {
            if let Some(found) = self.protection(round, choice, runs)? {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }

    /// A change to one choice that meets one of the `targets`. It is the candidate's own repair if that is such a change.
    pub(super) fn cure(
        &self,
        round: &Round,
        answer: &Answer,
        targets: &[usize],
        runs: Runs<'_>,
    ) -> Result<Option<Reversal>, Pending> {
        let own = answer.repair.clone().filter(|it| self.changes_between(&round.design, it) == [answer.cause]);
        let designs = own.into_iter().chain(self.variants(&round.design, answer.cause));
        let pairs = designs.flat_map(|other| targets.iter().map(move |at| (other.clone(), *at)));
        first(pairs, |(other, at)| self.meets(other, *at, runs))
    }

    /// A change to the blamed choice that ends the wrong data or the missed sales which the answer predicts, even if the requirement then
    /// fails in another way. Merely serving fewer users doesn't count.
    pub(super) fn partial_cure(
        &self,
        round: &Round,
        answer: &Answer,
        target: usize,
        runs: Runs<'_>,
    ) -> Result<Option<Design>, Pending> {
        let run = self.run_for(&round.design, target, runs)?;
        let is_shown = |it: &Harm| (WRONG_DATA.contains(it) || *it == Harm::Unsold) && run.is_broken_by(target, *it);
        let Some(harm) = answer.harm.filter(is_shown) else { return Ok(None) };
        let served = |run: &Run| run.report.last().sum(|it| it.served);
        first(self.variants(&round.design, answer.cause), |other| {
            Ok(served(&*self.run_for(other, target, runs)?) * 10 >= served(&run) * 9
                && self.witness(other, target, harm, runs)?.is_none())
        })
    }

    /// A design that meets a requirement with as few changes as possible, whatever that costs or breaks elsewhere.
    pub(super) fn smallest_cure(&self, round: &Round, target: usize, runs: Runs<'_>) -> Result<Design, Pending> {
        let found = first(self.candidate_repairs(round, target), |it| self.meets(it, target, runs))?;
        Ok(found.unwrap_or_else(|| self.model()))
    }

    /// A design with several changes that meets one of the `targets`, but wouldn't without the change to the blamed choice.
    /// It is the candidate's own repair, or else one with as few changes as possible.
    pub(super) fn joint_cure(
        &self,
        round: &Round,
        answer: &Answer,
        targets: &[usize],
        runs: Runs<'_>,
    ) -> Result<Option<Reversal>, Pending> {
        let (design, cause) = (&round.design, answer.cause);
        let needs_cause = |(other, at): &Reversal| {
            Ok(self.meets(other, *at, runs)? && !self.meets(&self.undone(design, other, cause), *at, runs)?)
        };
        let own = answer.repair.iter().filter(|it| self.changes_between(design, it).contains(&cause));
        if let Some(found) = first(own.flat_map(|it| targets.iter().map(|at| (it.clone(), *at))), needs_cause)? {
            return Ok(Some(found));
        }
        for &target in targets {
            let size = self.changes_between(design, &self.smallest_cure(round, target, runs)?).len();
            let others = if size > 1 { self.steps_towards_model(design, size - 1) } else { Vec::new() };
            let with_cause = others.iter().filter(|set| set.iter().all(|(at, _)| *at != cause)).flat_map(|set| {
                self.other_options(design, cause)
                    .map(move |option| (self.changed(design, &[set, &[(cause, option)][..]].concat()), target))
            });
            if let Some(found) = first(with_cause, needs_cause)? {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }

    /// Whether the blamed choice belongs to a smallest set of changes that ends the harm. The budget plays no part in that.
    fn is_cause(&self, round: &Round, answer: &Answer, targets: &[usize], runs: Runs<'_>) -> Result<bool, Pending> {
        Ok(self.cure(round, answer, targets, runs)?.is_some()
            || self.partial_cure(round, answer, targets[0], runs)?.is_some()
            || self.joint_cure(round, answer, targets, runs)?.is_some())
    }
}
