//! The other runs that a round's verdict cites, and what a candidate has been told by them.

use std::collections::BTreeSet;

use netsplit_load::application::Harm;

use super::reasons::Reason;
use super::{Answer, Contrast, Repair, Round};
use crate::design::{Design, DesignQuestion, Level, Pending, Runs};

/// The trials and designs whose outcomes a candidate has been told.
pub type Told = BTreeSet<(usize, Design)>;

/// What a round's verdict depends on.
pub(super) struct Evidence {
    pub(super) requirement: usize,
    pub(super) sentence: String,
    /// The design whose run the sentence describes.
    pub(super) other: Option<Design>,
}

impl DesignQuestion {
    /// `reason` is `None` if the predicted outcome was wrong.
    pub(super) fn evidence_for(
        &self,
        round: &Round,
        answer: &Answer,
        reason: Option<Reason>,
        runs: Runs<'_>,
    ) -> Result<Evidence, Pending> {
        let (design, targets, is_right) = (&round.design, self.targets(round, runs)?, reason == Some(Reason::Right));
        let reversal = match targets[..] {
            [] if is_right => self.protection(round, answer.cause, runs)?,
            [] => self.weak_point(round, answer.harm, runs)?,
            _ if is_right => match self.cure(round, answer, &targets, runs)? {
                Some((other, _)) if self.trades_away_basics(design, &other, runs)? => None,
                cure => cure,
            },
            _ => None,
        };
        if let Some((other, requirement)) = reversal {
            let sentence =
                format!("{}, {}", self.supposing(design, &other), self.then_shows(&other, requirement, runs)?);
            return Ok(Evidence { requirement, sentence, other: Some(other) });
        }
        let Some(&target) = targets.first() else {
            let requirement = self.requirements_of(round.trial).next().expect("every trial has a requirement");
            let sentence = match self.has_control(round.trial) {
                true => "Any change that breaks it does so even without this fault, so only the outcome counts.",
                false => "No single change would break it, so only the outcome counts.",
            };
            return Ok(Evidence { requirement, sentence: sentence.to_owned(), other: None });
        };
        if is_right && let Some(other) = self.partial_cure(round, answer, target, runs)? {
            let (supposing, rest) = (self.supposing(design, &other), self.then_shows(&other, target, runs)?);
            let sentence = format!("{supposing}, that harm is gone, but {rest}");
            return Ok(Evidence { requirement: target, sentence, other: Some(other) });
        }
        let joint = if is_right { self.joint_cure(round, answer, &targets, runs)? } else { None };
        let (cure, requirement) = match joint {
            Some(joint) => joint,
            None => (self.smallest_cure(round, target, runs)?, target),
        };
        let is_needed = |at: &usize| Ok(!self.meets(&self.undone(design, &cure, *at), requirement, runs)?);
        let mut causes = Vec::new();
        for at in self.changes_between(design, &cure) {
            causes.extend(is_needed(&at)?.then(|| self.noun_phrase(design, at)));
        }
        let sentence = format!("The cause was {}.", causes.join(", together with "));
        Ok(Evidence { requirement, sentence, other: None })
    }

    /// Whether `other` misses a mid-level requirement while `design` misses none. Citing it would read as advice.
    fn trades_away_basics(&self, design: &Design, other: &Design, runs: Runs<'_>) -> Result<bool, Pending> {
        Ok(self.first_missed(other, Level::Mid, runs)?.is_some()
            && self.first_missed(design, Level::Mid, runs)?.is_none())
    }

    /// Shows that the verdict doesn't depend on the choice that the candidate pointed at. Also returns the design of
    /// which that speaks.
    pub(super) fn wrong_reason(
        &self,
        round: &Round,
        answer: &Answer,
        requirement: usize,
        runs: Runs<'_>,
    ) -> Result<(Contrast, Design), Pending> {
        let (design, choice) = (&round.design, &self.choices[answer.cause]);
        let own = answer.repair.clone().filter(|it| self.changes_between(design, it) == [answer.cause]);
        let mut others: Vec<Design> = own.into_iter().chain(self.variants(design, answer.cause)).collect();
        let mut holding = Vec::new();
        if answer.harm.is_none() {
            for other in &others {
                let holds = self.broken(other, round.trial, runs)?.is_empty()
                    && !self.begins_to_oversell(design, other, requirement, runs)?;
                holding.extend(holds.then(|| other.clone()));
            }
        }
        let (all_hold, some_holds) = (holding.len() == others.len(), !holding.is_empty());
        let other = if some_holds { holding.remove(0) } else { others.remove(0) };
        let supposing = match choice.absent == Some(other.0[answer.cause]) {
            true => "Without it".to_owned(),
            false => self.supposing(design, &other),
        };
        let named = match choice.absent.is_some_and(|it| it != design.0[answer.cause]) {
            true => choice.subject.clone(),
            false => self.noun_phrase(design, answer.cause),
        };
        let sentence = match answer.harm {
            Some(_) => {
                format!(
                    "You blamed {named}. {supposing}, it still fails: {}",
                    self.then_shows(&other, requirement, runs)?
                )
            }
            None if all_hold && choice.options.len() > 2 => format!(
                "You credited {named}. {supposing}, the design still holds, as it does with any option of this setting."
            ),
            None if all_hold => format!("You credited {named}. {supposing}, the design still holds."),
            None if some_holds => format!(
                "You credited {named}. {supposing}, the design still holds. Any option that breaks it does so even without this fault."
            ),
            None => format!(
                "You credited {named}. {supposing}, the design fails even without this fault, so that setting solves a different problem."
            ),
        };
        let is_watchable = answer.harm.is_some() || some_holds;
        Ok((Contrast { sentence, other: is_watchable.then(|| other.clone()), requirement }, other))
    }

    /// Whether `other` oversells while `design` doesn't. It can't be said to hold then, even if the trial tests something else.
    fn begins_to_oversell(
        &self,
        design: &Design,
        other: &Design,
        requirement: usize,
        runs: Runs<'_>,
    ) -> Result<bool, Pending> {
        let (own, changed) = (self.run_for(design, requirement, runs)?, self.run_for(other, requirement, runs)?);
        Ok(changed.harms()[Harm::Oversold] > 0 && own.harms()[Harm::Oversold] == 0)
    }

    /// The outcomes that a round has shown or described. Some of those are only in the review.
    pub fn told_in(&self, round: &Round, is_reviewed: bool, runs: Runs<'_>) -> Result<Told, Pending> {
        let Some(report) = self.report(round, runs)? else { return Ok(Told::new()) };
        let first_repair = round.answer.iter().flat_map(|it| &it.repair);
        let repairs = first_repair.chain(&round.retries).chain(&round.shown_repair).filter(|_| report.repair.is_some());
        let mut told: Told = repairs.chain([&round.design]).map(|it| (round.trial, it.clone())).collect();
        if let Some((Repair::Breaks { broken, .. }, repair)) =
            self.last_repair_verdict(round, runs)?.zip(round.last_repair())
        {
            told.insert((self.requirements[broken].trial, repair.clone()));
        }
        let is_shown = is_reviewed || report.interim_evidence.is_none();
        told.extend(report.cited_by_evidence.filter(|_| is_shown).map(|it| (round.trial, it)));
        told.extend(report.cited_by_contrast);
        Ok(told)
    }
}
