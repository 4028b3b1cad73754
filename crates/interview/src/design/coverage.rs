//! Which designs a proof runs: all of them if they are few, and otherwise enough to have every pair of options
//! together.

use std::collections::BTreeSet;

use super::{Design, DesignQuestion};

/// The largest number of possible designs for which checking a question simulates every one of them.
const EXHAUSTIVE_MAX: usize = 32;

/// The most options that a question may have across all its choices, so that a set of them fits in a `u64` bit mask.
pub(crate) const OPTIONS_MAX: usize = 64;

impl DesignQuestion {
    /// Every distinct design that a candidate can build. A choice that isn't available in a design is left at its first
    /// option.
    pub(super) fn all_designs(&self) -> Vec<Design> {
        let mut all = vec![Design(vec![0; self.choices.len()])];
        for (at, choice) in self.choices.iter().enumerate() {
            let options = |design: &Design| 0..if self.is_open(design, at) { choice.options.len() as u8 } else { 1 };
            all = all.iter().flat_map(|design| options(design).map(move |option| design.with(at, option))).collect();
        }
        all
    }

    /// The index of each option that a design selects, in a list of the options of all the question's choices laid end
    /// to end. Choices that aren't available in the design are left out.
    fn global_option_indexes(&self, design: &Design) -> Vec<usize> {
        let firsts =
            self.choices.iter().scan(0, |next, choice| Some(std::mem::replace(next, *next + choice.options.len())));
        let open = firsts.enumerate().filter(|(at, _)| self.is_open(design, *at));
        open.map(|(at, first)| first + usize::from(design.0[at])).collect()
    }

    /// Selects the designs to simulate when checking a question: all of them if they are few, and otherwise a greedily
    /// chosen subset that covers every pair of options that can occur together (pairwise testing).
    pub(super) fn designs_to_run(&self, all: &[Design]) -> BTreeSet<Design> {
        if all.len() <= EXHAUSTIVE_MAX {
            return all.iter().cloned().collect();
        }
        let as_set = |numbers: &[usize]| numbers.iter().fold(0_u64, |set, number| set | 1 << number);
        let numbered: Vec<(Vec<usize>, u64)> =
            all.iter().map(|design| self.global_option_indexes(design)).map(|it| (it.clone(), as_set(&it))).collect();
        // For each option, those that a chosen design has together with it.
        let mut covered = [0_u64; OPTIONS_MAX];
        let mut chosen = BTreeSet::new();
        loop {
            let gain = |(numbers, set): &(Vec<usize>, u64)| {
                numbers.iter().map(|at| (set & !covered[*at]).count_ones()).sum::<u32>()
            };
            let best = numbered.iter().map(gain).zip(0_usize..).max().filter(|(gain, _)| *gain > 0);
            let Some((_, at)) = best else { return chosen };
            numbered[at].0.iter().for_each(|number| covered[*number] |= numbered[at].1);
            chosen.insert(all[at].clone());
        }
    }
}
