//! Which designs a proof runs: all of them if they are few, and otherwise enough to have every pair of options together.

use std::collections::BTreeSet;

use super::{Design, DesignQuestion};

/// Up to this many designs are all run.
const EXHAUSTIVE_MAX: usize = 32;

/// A question has at most this many options, so that a set of them fits into a number.
pub(crate) const OPTIONS_MAX: usize = 64;

impl DesignQuestion {
    /// Every design that differs in a choice that it offers. The other choices have their first option.
    pub(super) fn all_designs(&self) -> Vec<Design> {
        let mut all = vec![Design(vec![0; self.choices.len()])];
        for (at, choice) in self.choices.iter().enumerate() {
            let options = |design: &Design| 0..if self.is_open(design, at) { choice.options.len() as u8 } else { 1 };
            all = all.iter().flat_map(|design| options(design).map(move |option| design.with(at, option))).collect();
        }
        all
    }

    /// The options of a design's open choices, numbered across the whole question.
    fn option_numbers(&self, design: &Design) -> Vec<usize> {
        let firsts =
            self.choices.iter().scan(0, |next, choice| Some(std::mem::replace(next, *next + choice.options.len())));
        let open = firsts.enumerate().filter(|(at, _)| self.is_open(design, *at));
        open.map(|(at, first)| first + usize::from(design.0[at])).collect()
    }

    /// The designs to run, out of `all`.
    pub(super) fn designs_to_run(&self, all: &[Design]) -> BTreeSet<Design> {
        if all.len() <= EXHAUSTIVE_MAX {
            return all.iter().cloned().collect();
        }
        let as_set = |numbers: &[usize]| numbers.iter().fold(0_u64, |set, number| set | 1 << number);
        let numbered: Vec<(Vec<usize>, u64)> =
            all.iter().map(|design| self.option_numbers(design)).map(|it| (it.clone(), as_set(&it))).collect();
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
