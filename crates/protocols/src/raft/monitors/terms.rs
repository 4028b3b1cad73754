//! The terms of one log at the last check, to detect what has changed in it. A log changes at its end, or at its start by
//! compaction. By log matching, index and term identify an entry.

use std::collections::VecDeque;

use crate::raft::node::log::LogEnd;
use crate::raft::node::{Index, Log, Term};

/// The term of each entry of one log at the last check, kept to detect which entries have changed since.
#[derive(Clone, Debug, Default)]
pub(super) struct LogTerms {
    base: LogEnd,
    terms: VecDeque<Term>,
}

impl LogTerms {
    pub(super) fn last_index(&self) -> Index {
        Index(self.base.index.0 + self.terms.len() as u64)
    }

    /// The term and index of the log's last entry.
    fn end(&self) -> LogEnd {
        LogEnd { term: self.terms.back().copied().unwrap_or(self.base.term), index: self.last_index() }
    }

    /// Replaces the remembered terms with those of `log`. Returns the index up to which they are unchanged.
    pub(super) fn update(&mut self, log: &Log) -> Index {
        if self.base == log.base() && self.end() == log.end() {
            return self.last_index();
        }
        self.rebase(log.base());
        let mut kept = self.last_index().min(log.last_index());
        while kept > self.base.index && self.at(kept) != log.term_at(kept) {
            kept = kept.previous();
        }
        self.terms.truncate((kept.0 - self.base.index.0) as usize);
        for index in kept.0 + 1..=log.last_index().0 {
            self.terms.push_back(log.term_at(Index(index)).unwrap_or_default());
        }
        kept
    }

    /// Moves the start of the remembered log to `base`, the last entry that its snapshot covers, dropping the terms up
    /// to there.
    fn rebase(&mut self, base: LogEnd) {
        let covered = base.index.0.checked_sub(self.base.index.0);
        match covered.map(|covered| covered as usize) {
            Some(covered) if covered <= self.terms.len() => drop(self.terms.drain(..covered)),
            Some(_) | None => self.terms.clear(),
        }
        self.base = base;
    }

    /// The remembered term of the entry at `index`; `None` if it is compacted or beyond the end.
    fn at(&self, index: Index) -> Option<Term> {
        self.terms.get(index.0.checked_sub(self.base.index.0 + 1)? as usize).copied()
    }

    /// The highest index with an entry of a term, or 0. If `is_in_order` (terms never decrease along the log), the
    /// search stops at the first older one.
    pub(super) fn last_index_of_term(&self, term: Term, is_in_order: bool) -> Index {
        for (at, &found) in self.terms.iter().enumerate().rev() {
            if found == term {
                return Index(self.base.index.0 + at as u64 + 1);
            }
            if is_in_order && found < term {
                return Index(0);
            }
        }
        if self.base.term == term { self.base.index } else { Index(0) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::node::{Command, Entry};

    fn log(base: (u64, u64), terms: &[u64]) -> Log {
        let mut log = Log::after(LogEnd { term: Term(base.0), index: Index(base.1) });
        for &term in terms {
            log.push(Entry { term: Term(term), command: Command::Noop });
        }
        log
    }

    #[test]
    fn update_finds_the_unchanged_prefix() {
        let mut terms = LogTerms::default();
        assert_eq!(terms.update(&log((0, 0), &[1, 1, 2])), Index(0));
        assert_eq!(terms.update(&log((0, 0), &[1, 1, 2])), Index(3));
        assert_eq!(terms.update(&log((0, 0), &[1, 1, 3, 3])), Index(2));
        assert_eq!(terms.update(&log((0, 0), &[1])), Index(1));
        assert_eq!(terms.last_index_of_term(Term(1), true), Index(1));
    }

    #[test]
    fn a_snapshot_drops_a_prefix_and_a_wipe_drops_everything() {
        let mut terms = LogTerms::default();
        terms.update(&log((0, 0), &[1, 1, 2, 2]));
        assert_eq!(terms.update(&log((2, 3), &[2, 2])), Index(4));
        assert_eq!(terms.last_index_of_term(Term(2), true), Index(5));
        assert_eq!(terms.last_index_of_term(Term(1), true), Index(0), "it is covered");
        assert_eq!(terms.update(&log((7, 9), &[])), Index(9));
        assert_eq!((terms.last_index_of_term(Term(7), true), terms.last_index()), (Index(9), Index(9)));
        assert_eq!(terms.update(&log((0, 0), &[])), Index(0));
    }
}
