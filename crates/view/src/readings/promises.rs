//! Broken promises: acknowledged writes that no log holds any more, and violated invariants of the protocol.

use std::collections::BTreeSet;

use netsplit_sim::base::SimTime;

use super::Seen;
use super::linearizability::{Consistency, Word};
use super::lost::{Fate, Loss};
use crate::chronicle::{BeatKind, LockBeat};
use crate::playback::Playback;

/// Which promises are broken.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Promises {
    /// Acknowledged writes that are gone, oldest loss first.
    pub lost: Vec<Loss>,
    /// Violated invariants, oldest first.
    pub rules: Vec<RuleBroken>,
    /// Whether an answer was wrong although the system promises right ones.
    pub is_answer_wrong: bool,
}

impl Promises {
    /// The number of broken promises to clients: lost writes, and the first wrong answer.
    #[must_use]
    pub fn count(&self) -> usize {
        self.lost.len() + usize::from(self.is_answer_wrong)
    }

    /// Whether no promise is broken and no invariant is violated.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.count() == 0 && self.rules.is_empty()
    }
}

/// A violated invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleBroken {
    /// Its name: "R1 election safety".
    pub name: String,
    /// What it requires.
    pub meaning: &'static str,
    pub seen: String,
    /// When it was first violated.
    pub at: SimTime,
}

pub(super) fn promises(seen: &Seen<'_>, playback: &Playback, consistency: &Consistency) -> Promises {
    let rules = playback.broken().map(|broken| RuleBroken {
        name: broken.invariant.to_string(),
        meaning: broken.invariant.meaning(),
        seen: broken.seen.clone(),
        at: broken.at.time,
    });
    let is_answer_wrong = consistency.is_promised() && matches!(consistency.word, Word::NotLinearizable(_));
    Promises { lost: lost(seen), rules: rules.collect(), is_answer_wrong }
}

fn lost(seen: &Seen<'_>) -> Vec<Loss> {
    let all = seen.chronicle.losses();
    let passed = &all[..all.partition_point(|loss| seen.has(loss.when.record))];
    let mut known = BTreeSet::new();
    let mut lost = Vec::new();
    for dropped in passed {
        let broken = dropped.cells.iter().filter(|cell| cell.is_broken_promise());
        for op in broken.filter_map(|cell| cell.cell.request).map(|request| request.op) {
            if let Some(bar) = seen.chronicle.operation(op).filter(|_| known.insert(op)) {
                lost.push(Loss::new(seen, bar, Fate::Gone, dropped.when.at));
            }
        }
    }
    let beats = if seen.scenario.system.locks().is_some() { seen.chronicle.beats() } else { &[] };
    for beat in beats.iter().take_while(|beat| seen.has(beat.when.record)) {
        if let BeatKind::Lock(LockBeat::Overwritten { lost: save, .. }) = beat.what
            && let Some(bar) = seen.chronicle.operation(save.by.op).filter(|bar| bar.is_acknowledged())
        {
            lost.push(Loss::new(seen, bar, Fate::Overwritten, beat.when.at));
        }
    }
    lost
}
