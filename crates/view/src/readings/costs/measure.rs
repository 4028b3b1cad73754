//! The figures of a cost that can be compared, of which a lower one is always better: between two runs, and between regions or
//! persons.

use std::cmp::Ordering;

use super::{Cost, Costs, Spread};

/// A figure of a [`Cost`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// How long a write takes.
    Write,
    /// How long a read takes.
    Read,
    /// The share of reads that were stale.
    Stale,
    /// How far behind stale reads were.
    Behind,
    /// The share of requests that were refused.
    Refused,
    /// The share of requests without an answer.
    Unknown,
}

/// Fewer requests say little about how long one takes.
const ENOUGH: usize = 5;

/// From this many times the other's figure on, one line for both would hide something.
const MUCH: u64 = 3;

impl Cost {
    /// The median in microseconds, or the share in millionths. `None` if there was no such
    /// request.
    #[must_use]
    pub fn weight(&self, measure: Measure) -> Option<u64> {
        let share = |part: usize, all: usize| (part as u64 * 1_000_000).checked_div(all as u64);
        match measure {
            Measure::Write => self.write.median.map(|median| median.0),
            Measure::Read => self.read.median.map(|median| median.0),
            Measure::Stale => share(self.stale.behind.count, self.stale.reads),
            Measure::Behind => self.stale.behind.median.map(|median| median.0),
            Measure::Refused => share(self.refused, self.ended),
            Measure::Unknown => share(self.unknown, self.ended),
        }
    }

    fn says_enough(&self, measure: Measure) -> bool {
        let has_enough = |spread: &Spread| spread.count >= ENOUGH;
        match measure {
            Measure::Write => has_enough(&self.write),
            Measure::Read => has_enough(&self.read),
            Measure::Behind => has_enough(&self.stale.behind),
            Measure::Stale | Measure::Refused | Measure::Unknown => true,
        }
    }
}

impl Costs {
    /// Whether a figure should be told for each part. For regions that is so unless it is 0 everywhere. For persons it is so if some
    /// fare much worse than others.
    #[must_use]
    pub fn is_apart(&self, measure: Measure) -> bool {
        let told = self.parts.iter().filter(|part| part.says_enough(measure));
        let weights = || told.clone().filter_map(|part| part.weight(measure));
        let (least, most) = (weights().min().unwrap_or_default(), weights().max().unwrap_or_default());
        if self.by_region { most > 0 } else { most > MUCH * least }
    }
}

/// Compares two figures. They are equal if they differ by less than a tenth.
#[must_use]
pub fn weigh(own: u64, other: u64) -> Ordering {
    let is_close = own.abs_diff(other).saturating_mul(10) < own.max(other) || own == other;
    if is_close { Ordering::Equal } else { own.cmp(&other) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::base::SimDuration;

    #[test]
    fn what_is_nearly_the_same_is_neither_better_nor_worse() {
        assert_eq!([weigh(0, 0), weigh(91, 100), weigh(100, 95)], [Ordering::Equal; 3]);
        assert_eq!([weigh(0, 1), weigh(90, 100), weigh(1, 80)], [Ordering::Less; 3]);
        assert_eq!(weigh(100, 50), Ordering::Greater);
    }

    fn person(write_ms: u64, count: usize, refused: usize) -> Cost {
        let write = Spread::of(&mut vec![SimDuration::from_millis(write_ms); count]);
        Cost { write, ended: 100, refused, ..Cost::default() }
    }

    #[test]
    fn persons_have_a_line_each_only_where_they_fare_differently() {
        let of = |parts: [Cost; 2], by_region| Costs { all: Cost::default(), parts: parts.into(), by_region };
        let apart = |costs: &Costs| [Measure::Write, Measure::Read, Measure::Refused].map(|it| costs.is_apart(it));
        let alike = [person(20, 9, 4), person(30, 9, 5)];
        assert_eq!(apart(&of(alike.clone(), false)), [false; 3]);
        assert_eq!(apart(&of(alike, true)), [true, false, true], "regions always do, and nobody reads");
        assert_eq!(apart(&of([person(20, 9, 0), person(90, 9, 1)], false)), [true, false, true]);
        assert_eq!(apart(&of([person(20, 9, 0), person(90, 4, 0)], false)), [false; 3], "four writes may be bad luck");
    }
}
