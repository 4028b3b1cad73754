//! A colleague's version of the candidate's design. Without these rounds, choosing the strongest option everywhere and
//! saying "it holds" would always be right.

use netsplit_load::application::Harm;

use super::judge::first;
use super::{Round, WRONG_DATA};
use crate::design::shuffle::shuffled;
use crate::design::{Design, DesignQuestion, Opening, Pending, Runs, USUAL_LOAD};

/// Rounds are added until this many have broken something.
const BREAKS: usize = 3;
/// The most changes in one version.
const CHANGES_MAX: usize = 3;
/// How many changes are tried as decoys. Each takes two runs.
const DECOY_TRIES: usize = 6;

impl DesignQuestion {
    /// The worst harm that breaks a requirement of a trial. Luck doesn't count, since there would be nothing to see.
    fn worst_harm(&self, design: &Design, trial: usize, runs: Runs<'_>) -> Result<Option<Harm>, Pending> {
        let run = runs(&self.key(design, trial, USUAL_LOAD))?;
        Ok(run.requirements().find(|(_, it)| !it.is_met_by(run.harms())).and_then(|(_, it)| it.worst_in(run.harms())))
    }

    /// The next round on a changed copy of `design`, which meets every requirement. It prefers a trial and a harm that no
    /// round has broken yet. One version is harmless, or else a guesser could rely on "it breaks, so take the change back".
    pub(super) fn colleagues_round(
        &self,
        design: &Design,
        rounds: &[Round],
        seed: u32,
        runs: Runs<'_>,
    ) -> Result<Option<Round>, Pending> {
        let breaks: Vec<&Round> = rounds.iter().filter(|it| it.repaired.is_some()).collect();
        if breaks.len() >= BREAKS || self.opening == Some(Opening::Parts) {
            return Ok(None);
        }
        let seen: Vec<Option<Harm>> =
            breaks.iter().map(|it| self.worst_harm(&it.design, it.trial, runs)).collect::<Result<_, _>>()?;
        let mut requirements = shuffled(0..self.requirements.len(), seed, rounds.len());
        netsplit_sim::base::sort_by_key(&mut requirements, |at| {
            let counted = rounds.iter().filter(|it| it.is_colleagues() || it.repaired.is_some());
            counted.filter(|it| it.trial == self.requirements[*at].trial).count()
        });
        let (versions, salt) = (rounds.iter().filter(|it| it.is_colleagues()), seed ^ rounds.len() as u32);
        let own_breaks = breaks.iter().filter(|it| !it.is_colleagues()).count();
        if versions.count() == shuffled(0..BREAKS - own_breaks, seed, 0)[0] {
            for trial in requirements.iter().map(|at| self.requirements[*at].trial) {
                let version = self.with_decoys(design, trial, None, salt, runs)?;
                if version != *design {
                    return Ok(Some(self.new_round(trial, design, version, rounds)));
                }
            }
        }
        let is_repeat = |trial: usize, choice: usize| {
            breaks
                .iter()
                .any(|it| it.trial == trial && it.repaired.is_some_and(|at| self.requirements[at].choice == choice))
        };
        let culprits = |is_main: bool| {
            requirements.iter().map(|at| (*at, &self.requirements[*at])).flat_map(move |(at, it)| {
                let changes = self
                    .single_changes(design, at)
                    .into_iter()
                    .filter(move |(choice, _)| (*choice == it.choice) == is_main && !is_repeat(it.trial, *choice));
                shuffled(changes, seed, at).into_iter().map(|change| (it.trial, change))
            })
        };
        for (is_main, must_be_new) in [(true, true), (true, false), (false, false)] {
            let found = first(culprits(is_main), |(trial, change)| {
                let harm = self.worst_harm(&self.changed(design, &[*change]), *trial, runs)?;
                Ok(harm.is_some() && !(must_be_new && seen.contains(&harm)))
            })?;
            if let Some((trial, culprit)) = found {
                let version = self.with_decoys(design, trial, Some(culprit), salt, runs)?;
                return Ok(Some(self.new_round(trial, design, version, rounds)));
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
        seed: u32,
        runs: Runs<'_>,
    ) -> Result<Design, Pending> {
        let alone = self.changed(design, culprit.as_slice());
        let broken = self.broken(&alone, trial, runs)?;
        let requirement = broken.first().copied().or(self.requirements_of(trial).next());
        let others = self.single_changes(design, requirement.expect("every trial has a requirement")).into_iter();
        let others = others.filter(|(at, _)| {
            culprit.is_none_or(|it| it.0 != *at) && self.is_open(&alone, *at) && !self.is_overridden(*at, trial)
        });
        let (mut decoys, mut version) = (Vec::new(), alone.clone());
        for change in shuffled(others, seed, trial).into_iter().take(DECOY_TRIES) {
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
