//! A colleague's version of the candidate's design. Without these rounds, choosing the strongest option everywhere and
//! saying "it holds" would always be right. A version never asks for an outcome that the candidate has been told, as long as
//! the question has another to ask for.

use netsplit_load::application::Harm;

use super::judge::first;
use super::{Round, Told, WRONG_DATA};
use crate::design::shuffle::shuffled;
use crate::design::{Design, DesignAttempt, DesignQuestion, Opening, Pending, Runs, USUAL_LOAD};

/// Rounds are added until this many have broken something.
const BREAKS: usize = 3;
/// The most changes in one version.
const CHANGES_MAX: usize = 3;
/// How many changes are tried as decoys. Each takes two runs.
const DECOY_TRIES: usize = 6;
/// A repeat has at least this many versions that hold, and as many that break. Whoever always gives one answer where
/// their memory doesn't help then misses too many for senior level.
const OF_EACH_IN_REPEAT: usize = 2;

/// How much a candidate has been told about designs with some option.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Familiarity {
    New,
    FromAnotherTrial,
    Told,
}

/// How well a change suits a version that breaks, from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    /// The review will tell its outcome anyway, so asking for it saves the other changes for a repeat.
    InReview,
    /// It is to the choice that a requirement is mainly about.
    MainChoice,
    Other,
}

/// A change that may break a trial.
#[derive(Clone, Copy)]
struct Suspect {
    trial: usize,
    change: (usize, u8),
    familiarity: Familiarity,
    fit: Fit,
}

impl DesignQuestion {
    /// Whether the candidate's own rounds are followed by a colleague's versions.
    pub(super) fn has_colleague(&self) -> bool {
        self.opening != Some(Opening::Parts)
    }

    /// The worst harm that breaks a requirement of a trial.
    fn worst_harm(&self, design: &Design, trial: usize, runs: Runs<'_>) -> Result<Option<Harm>, Pending> {
        Ok(runs(&self.key(design, trial, USUAL_LOAD))?.worst_harm())
    }

    fn familiarity(&self, told: &Told, trial: usize, (choice, option): (usize, u8)) -> Familiarity {
        let cases = told.iter().filter(|(_, design)| self.is_open(design, choice) && design.0[choice] == option);
        let of_case =
            |it: &(usize, Design)| if it.0 == trial { Familiarity::Told } else { Familiarity::FromAnotherTrial };
        cases.map(of_case).max().unwrap_or(Familiarity::New)
    }

    /// The next round on a changed copy of `design`, which meets every requirement. Some versions are harmless, or else a
    /// guesser could rely on "it breaks, so take the change back".
    pub(super) fn colleagues_round(
        &self,
        design: &Design,
        attempt: &DesignAttempt,
        runs: Runs<'_>,
    ) -> Result<Option<Round>, Pending> {
        let (rounds, seed, is_repeat) = (&attempt.rounds, attempt.seed, attempt.repeats > 0);
        let count = |is_meant: fn(&&Round) -> bool| rounds.iter().filter(is_meant).count();
        let (versions, harmless) =
            (count(|it| it.is_colleagues()), count(|it| it.is_colleagues() && it.repaired.is_none()));
        // In a repeat, the candidate may know how their own design breaks.
        let own_breaks = if is_repeat { 0 } else { count(|it| !it.is_colleagues() && it.repaired.is_some()) };
        let (harmful, wanted) = (versions - harmless, BREAKS.saturating_sub(own_breaks));
        if harmful >= wanted || !self.has_colleague() {
            return Ok(None);
        }
        let harmless_wanted = if is_repeat { OF_EACH_IN_REPEAT } else { 1 };
        let places = shuffled(0..wanted + harmless_wanted - 1, seed, 0);
        let is_due = places[..harmless_wanted].iter().filter(|it| **it <= versions).count() > harmless;
        let mut found = if is_due { self.harmless_version(design, attempt, runs)? } else { None };
        if found.is_none() {
            let must_break = is_repeat && harmful < OF_EACH_IN_REPEAT;
            let most = if must_break { Familiarity::Told } else { Familiarity::FromAnotherTrial };
            found = self.harmful_version(design, attempt, most, runs)?;
        }
        if found.is_none() && !is_due && harmless < harmless_wanted {
            found = self.harmless_version(design, attempt, runs)?;
        }
        Ok(found.map(|(trial, version)| self.new_round(trial, design, version, rounds)))
    }

    /// The requirements, beginning with those whose trials have had the fewest versions and breaks.
    fn least_asked(&self, attempt: &DesignAttempt) -> Vec<usize> {
        let mut requirements = shuffled(0..self.requirements.len(), attempt.seed, attempt.rounds.len());
        netsplit_sim::base::sort_by_key(&mut requirements, |at| {
            let counted = attempt.rounds.iter().filter(|it| it.is_colleagues() || it.repaired.is_some());
            counted.filter(|it| it.trial == self.requirements[*at].trial).count()
        });
        requirements
    }

    /// Whether the candidate has been told of a change in another trial, where that choice decides a harm which this trial
    /// offers too. They then have to see whether it matters here.
    fn is_tempting(&self, told: &Told, trial: usize, (choice, option): (usize, u8)) -> bool {
        let offered = self.offered_harms(trial);
        let mut decided = self.requirements.iter().filter(|it| it.choice == choice && offered.contains(&it.harms[0]));
        self.familiarity(told, trial, (choice, option)) == Familiarity::FromAnotherTrial
            && decided.any(|it| self.familiarity(told, it.trial, (choice, option)) == Familiarity::Told)
    }

    /// A trial, and a version that holds in it. It prefers one with a tempting change.
    fn harmless_version(
        &self,
        design: &Design,
        attempt: &DesignAttempt,
        runs: Runs<'_>,
    ) -> Result<Option<(usize, Design)>, Pending> {
        let requirements = self.least_asked(attempt);
        let changes = requirements.iter().flat_map(|at| {
            self.single_changes(design, *at).into_iter().map(|change| (self.requirements[*at].trial, change))
        });
        let tempting = first(changes, |&(trial, change)| {
            Ok(self.is_tempting(&attempt.told, trial, change)
                && !self.is_overridden(change.0, trial)
                && self.is_harmless(design, &self.changed(design, &[change]), trial, runs)?)
        })?;
        let others = requirements.iter().map(|at| self.requirements[*at].trial);
        for trial in tempting.map(|it| it.0).into_iter().chain(others) {
            let version = self.with_decoys(design, trial, None, attempt, runs)?;
            if version != *design {
                return Ok(Some((trial, version)));
            }
        }
        Ok(None)
    }

    /// Every single change that a version could break a trial with, except to a choice that was repaired there.
    fn suspects_for(&self, design: &Design, attempt: &DesignAttempt, runs: Runs<'_>) -> Result<Vec<Suspect>, Pending> {
        let mut reviewed = Told::new();
        for round in attempt.rounds.iter().filter(|it| it.repaired.is_none()) {
            reviewed.extend(self.told_in(round, true, runs)?);
        }
        let is_repaired = |trial: usize, choice: usize| {
            let mut breaks = attempt.rounds.iter().filter(|it| it.trial == trial && it.repaired.is_some());
            breaks.any(|it| it.design.0[choice] != it.design_afterwards().0[choice])
        };
        let mut suspects = Vec::new();
        for at in self.least_asked(attempt) {
            let (trial, main) = (self.requirements[at].trial, self.requirements[at].choice);
            let changes = shuffled(self.single_changes(design, at), attempt.seed, at).into_iter();
            suspects.extend(changes.filter(|it| !is_repaired(trial, it.0)).map(|change| {
                let fit = match self.familiarity(&reviewed, trial, change) {
                    Familiarity::Told if change.0 == main => Fit::InReview,
                    _ if change.0 == main => Fit::MainChoice,
                    _ => Fit::Other,
                };
                Suspect { trial, change, familiarity: self.familiarity(&attempt.told, trial, change), fit }
            }));
        }
        Ok(suspects)
    }

    /// A trial, and a version that breaks in it through a change that is at `most` so familiar. It prefers a new change,
    /// then one that fits well, and then a harm that no round has had.
    fn harmful_version(
        &self,
        design: &Design,
        attempt: &DesignAttempt,
        most: Familiarity,
        runs: Runs<'_>,
    ) -> Result<Option<(usize, Design)>, Pending> {
        let breaks = attempt.rounds.iter().filter(|it| it.repaired.is_some());
        let seen: Vec<Option<Harm>> =
            breaks.map(|it| self.worst_harm(&it.design, it.trial, runs)).collect::<Result<_, _>>()?;
        let mut suspects = self.suspects_for(design, attempt, runs)?;
        suspects.retain(|it| it.familiarity <= most);
        netsplit_sim::base::sort_by_key(&mut suspects, |it| (it.familiarity, it.fit));
        for equals in suspects.chunk_by(|one, other| (one.familiarity, one.fit) == (other.familiarity, other.fit)) {
            // Trying every other choice for a new harm would take too many runs.
            let passes: &[bool] = if equals[0].fit == Fit::Other { &[false] } else { &[true, false] };
            for must_be_new in passes {
                let found = first(equals, |it| {
                    let harm = self.worst_harm(&self.changed(design, &[it.change]), it.trial, runs)?;
                    Ok(harm.is_some() && !(*must_be_new && seen.contains(&harm)))
                })?;
                if let Some(it) = found {
                    return Ok(Some((it.trial, self.with_decoys(design, it.trial, Some(it.change), attempt, runs)?)));
                }
            }
        }
        Ok(None)
    }

    /// Whether a trial sets what a choice does, so that showing the choice as changed would mislead.
    fn is_overridden(&self, choice: usize, trial: usize) -> bool {
        let fixed = &self.trials[trial].changes;
        self.choices[choice].options.iter().map(|it| &it.changes).any(|it| {
            it.load.iter().any(|(setting, _)| fixed.load.iter().any(|other| other.0 == *setting))
                || it.app.iter().any(|(setting, _)| fixed.app.iter().any(|other| other.0 == *setting))
        })
    }

    /// Whether a changed design meets a trial's requirements, and adds no wrong data or offered harm that they tolerate.
    fn is_harmless(&self, design: &Design, changed: &Design, trial: usize, runs: Runs<'_>) -> Result<bool, Pending> {
        let [before, after] = [design, changed].map(|it| runs(&self.key(it, trial, USUAL_LOAD)));
        let (before, after) = (before?, after?);
        let mut harms = WRONG_DATA.into_iter().chain(self.offered_harms(trial));
        Ok(self.broken(changed, trial, runs)?.is_empty()
            && harms.all(|it| before.tolerates(it) || !after.tolerates(it)))
    }

    /// A design with the change that breaks a trial, if there is one, and with others that make no difference to it.
    fn with_decoys(
        &self,
        design: &Design,
        trial: usize,
        culprit: Option<(usize, u8)>,
        attempt: &DesignAttempt,
        runs: Runs<'_>,
    ) -> Result<Design, Pending> {
        let alone = self.changed(design, culprit.as_slice());
        let broken = self.broken(&alone, trial, runs)?;
        let requirement = broken.first().copied().or(self.requirements_of(trial).next());
        let others = self.single_changes(design, requirement.expect("every trial has a requirement")).into_iter();
        let others = others.filter(|(at, _)| {
            culprit.is_none_or(|it| it.0 != *at) && self.is_open(&alone, *at) && !self.is_overridden(*at, trial)
        });
        let mut others = shuffled(others, attempt.seed ^ attempt.rounds.len() as u32, trial);
        others.retain(|it| self.familiarity(&attempt.told, trial, *it) != Familiarity::Told);
        netsplit_sim::base::sort_by_key(&mut others, |it| !self.is_tempting(&attempt.told, trial, *it));
        let (mut decoys, mut version) = (Vec::new(), alone.clone());
        for change in others.into_iter().take(DECOY_TRIES) {
            let more = [&decoys[..], &[change]].concat();
            let changes = [&more[..], culprit.as_slice()].concat();
            let with_all = self.changed(design, &changes);
            let is_separate = self.changes_between(design, &with_all).len() == changes.len();
            let fits = self.budget.is_none_or(|budget| self.nodes(&self.changed(design, &more)) <= budget);
            if is_separate
                && fits
                && self.is_harmless(design, &self.changed(design, &more), trial, runs)?
                && self.broken(&with_all, trial, runs)? == broken
                && self.worst_harm(&with_all, trial, runs)?.is_some() == culprit.is_some()
            {
                (decoys, version) = (more, with_all);
                if changes.len() == CHANGES_MAX {
                    break;
                }
            }
        }
        Ok(version)
    }
}
