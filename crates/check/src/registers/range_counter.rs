//! An append-only sequence of numbers that quickly counts how many in a range are below a bound.

use std::ops::Range;

use netsplit_sim::base::SharedVec;

/// How many numbers form a block in `RangeCounter`'s tree: each full block has its minimum on the next level.
const BLOCK: usize = 16;

/// A sequence of numbers with a tree of block minima, for counting the numbers in a range that are below a bound. A
/// clone shares its data.
#[derive(Clone, Debug, Default)]
pub(super) struct RangeCounter {
    /// The numbers; then the minimum of each full block of them; then the minimum of each full block of those, and so on.
    levels: Vec<SharedVec<usize>>,
}

impl RangeCounter {
    pub(super) fn push(&mut self, number: usize) {
        let mut least = number;
        for level in 0.. {
            if level == self.levels.len() {
                self.levels.push(SharedVec::default());
            }
            let row = &mut self.levels[level];
            row.push(least);
            if !row.len().is_multiple_of(BLOCK) {
                return;
            }
            least = row.iter_back().take(BLOCK).copied().min().unwrap_or(least);
        }
    }

    pub(super) fn get(&self, at: usize) -> usize {
        self.levels[0][at]
    }

    /// How many numbers in a range are below a bound. The cost depends on the result, and hardly on the length of the range.
    pub(super) fn count_below(&self, part: Range<usize>, bound: usize) -> usize {
        let (mut at, mut found) = (part.start, 0);
        while at < part.end {
            let free = self.skippable_len(at, part.end, bound);
            found += usize::from(free == 0);
            at += free.max(1);
        }
        found
    }

    /// The length of the longest block that starts here, ends by `end`, and has no number below the bound; 0 if there is none.
    fn skippable_len(&self, at: usize, end: usize, bound: usize) -> usize {
        let (mut free, mut size) = (0, 1);
        for row in &self.levels {
            let is_free = at.is_multiple_of(size) && at + size <= end && row[at / size] >= bound;
            if !is_free {
                break;
            }
            free = size;
            size *= BLOCK;
        }
        free
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_part_is_counted_as_one_by_one() {
        let numbers: Vec<usize> = (0..600).map(|at| at * 7_919 % 613).collect();
        let mut counter = RangeCounter::default();
        numbers.iter().for_each(|&number| counter.push(number));
        for (start, end) in [(0, 600), (1, 599), (16, 272), (17, 290), (250, 260), (5, 5), (255, 513)] {
            for bound in [0, 1, 20, 300, 613] {
                let one_by_one = numbers[start..end].iter().filter(|&&number| number < bound).count();
                assert_eq!(counter.count_below(start..end, bound), one_by_one, "{start}..{end} below {bound}");
            }
        }
        assert_eq!(counter.get(3), numbers[3]);
    }
}
