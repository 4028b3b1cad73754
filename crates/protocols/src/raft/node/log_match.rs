//! The consistency check of AppendEntries (section 5.3), as pure functions: whether the logs match at the previous entry, where
//! the leader should retry, and which entries are new.

use super::log::{Entry, Index, Log, LogEnd, Term};

#[doc(hidden)]
pub use crate::compat::raft_node_log_match::*;

/// The result of comparing a follower's log with the entry that precedes those sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PrevLogCheck {
    /// It has that entry: the logs are identical up to there (log matching property).
    Agree,
    /// The index is within the snapshot, which covers only committed entries, so the logs agree up to its end.
    Covered,
    /// It has an entry of another term there.
    Mismatch { term: Term },
    /// The log is too short.
    Missing {
        /// The log's last index.
        last: Index,
    },
}

/// Whether the follower's log matches the leader's at `previous`.
#[must_use]
pub fn check_previous(log: &Log, previous: LogEnd) -> PrevLogCheck {
    match log.term_at(previous.index) {
        _ if previous.index < log.base().index => PrevLogCheck::Covered,
        Some(term) if term == previous.term => PrevLogCheck::Agree,
        Some(term) => PrevLogCheck::Mismatch { term },
        None => PrevLogCheck::Missing { last: log.last_index() },
    }
}

/// The index from which a leader should retry after a conflict at `previous`: the end of a log that is too short, or the first
/// entry of the conflicting term. So each conflicting term costs one message, not each entry.
#[must_use]
pub fn retry_from(log: &Log, previous: Index) -> Index {
    if previous > log.last_index() { log.last_index().next() } else { log.first_of_term_at(previous) }
}

/// How many of the entries sent, the first of which has the index `first`, the log holds already or covers by a
/// snapshot. The next one, if there is one, is new or conflicts.
#[must_use]
pub fn count_known(log: &Log, first: Index, entries: &[Entry]) -> usize {
    let holds = |(at, entry): &(usize, &Entry)| {
        let index = Index(first.0 + *at as u64);
        index <= log.base().index || log.term_at(index) == Some(entry.term)
    };
    entries.iter().enumerate().take_while(holds).count()
}

#[cfg(test)]
mod tests {
    use super::super::log::{Command, Term};
    use super::*;
    use proptest::prelude::*;

    fn end(text: &str) -> LogEnd {
        let (term, index) = text.split_once(',').expect("a term and an index");
        LogEnd { term: Term(term.parse().expect("a term")), index: Index(index.parse().expect("an index")) }
    }

    fn entries(terms: &[u64]) -> Vec<Entry> {
        terms.iter().map(|&term| Entry { term: Term(term), command: Command::Noop }).collect()
    }

    fn terms(text: &str) -> Vec<u64> {
        text.split(',').filter_map(|term| term.trim().parse().ok()).collect()
    }

    fn log(base: LogEnd, terms: &[u64]) -> Log {
        let mut log = Log::after(base);
        for entry in entries(terms) {
            log.push(entry);
        }
        log
    }

    fn describe(log: &Log, previous: LogEnd, sent: &[Entry]) -> String {
        let (known, retry) = (count_known(log, previous.index.next(), sent), retry_from(log, previous.index));
        match check_previous(log, previous) {
            PrevLogCheck::Agree => format!("agree, {known} known"),
            PrevLogCheck::Covered => format!("covered, {known} known"),
            PrevLogCheck::Mismatch { term } => format!("mismatch {term}, retry {retry}"),
            PrevLogCheck::Missing { last } => format!("missing {last}, retry {retry}"),
        }
    }

    #[test]
    fn consistency_check_matches_the_fixtures() {
        let mut cases = 0;
        let lines = include_str!("fixtures/log_match.txt").lines();
        for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
            let (follower, rest) = line.split_once(" | after ").expect("what is sent");
            let (sent, expected) = rest.split_once("-> ").expect("an answer");
            let (previous, sent) = sent.split_once(':').expect("the terms sent");
            let (base, held) = match follower.strip_prefix("base=") {
                Some(text) => text.split_once(' ').unwrap_or((text, "")),
                None => ("0,0", follower),
            };
            let log = log(end(base), &terms(held));
            assert_eq!(describe(&log, end(previous.trim()), &entries(&terms(sent))), expected, "{line}");
            cases += 1;
        }
        assert!(cases >= 20, "only {cases} cases were found");
    }

    proptest! {
        /// The naive follower keeps its whole history and scans it; the real one has compacted a prefix. Both agree
        /// with the leader on that prefix, since it is committed.
        #[test]
        fn consistency_check_matches_a_naive_scan(
            steps in prop::collection::vec(0_u64..2, 0..9),
            covered in 0_usize..9,
            previous in (0_u64..6, 0_u64..11),
            sent in prop::collection::vec(1_u64..6, 0..5),
        ) {
            let whole: Vec<u64> = steps.iter().scan(1, |term, step| { *term += step; Some(*term) }).collect();
            let covered = covered.min(whole.len());
            let term_of = |index: usize| if index == 0 { Some(0) } else { whole.get(index - 1).copied() };
            let base = LogEnd { term: Term(term_of(covered).unwrap_or(0)), index: Index(covered as u64) };
            let short = log(base, &whole[covered..]);
            let (term, index) = previous;
            let previous = LogEnd { term: Term(term), index: Index(index) };
            let expected = match term_of(index as usize) {
                _ if (index as usize) < covered => PrevLogCheck::Covered,
                Some(held) if held == term => PrevLogCheck::Agree,
                Some(held) => PrevLogCheck::Mismatch { term: Term(held) },
                None => PrevLogCheck::Missing { last: Index(whole.len() as u64) },
            };
            prop_assert_eq!(check_previous(&short, previous), expected);

            let mut walked = 0;
            for (at, term) in sent.iter().enumerate() {
                let place = index as usize + 1 + at;
                if place > covered && term_of(place) != Some(*term) {
                    break;
                }
                walked += 1;
            }
            prop_assert_eq!(count_known(&short, previous.index.next(), &entries(&sent)), walked);

            if matches!(expected, PrevLogCheck::Mismatch { .. } | PrevLogCheck::Missing { .. }) {
                let mut first = (index as usize).min(whole.len() + 1);
                if (index as usize) > whole.len() {
                    first = whole.len() + 1;
                } else {
                    while first > covered + 1 && term_of(first - 1) == term_of(index as usize) {
                        first -= 1;
                    }
                }
                prop_assert_eq!(retry_from(&short, previous.index), Index(first as u64));
            }
        }
    }
}
