//! The moment at which a deposed leader's log is overwritten by that of its successor.

use netsplit_sim::base::{NodeId, OpId};

use super::{LogCell, Now, log_tails};
use crate::playback::pauses::Pause;

/// The most entries of each log that the card shows after the last common one.
const SHOWN_ENTRIES: usize = 4;
/// How many of the logs' last entries are searched for the place where they part.
const ENTRIES_SEARCHED: usize = 512;

/// A leader has learned of a later term, and the new leader's entries are about to replace some of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepDown {
    pub node: NodeId,
    /// The term in which it led.
    pub old_term: u64,
    pub leader: NodeId,
    pub term: u64,
    /// The last entry that both logs have, if it is a client's.
    pub common: Option<LogCell>,
    /// The first of the entries that are discarded, and of those that take their place.
    pub discarded: Vec<LogCell>,
    pub replacements: Vec<LogCell>,
    /// The requests of all discarded entries.
    pub requests: Vec<OpId>,
}

/// The step-down for which the run has paused, if any.
pub(super) fn find_step_down(now: &Now<'_>) -> Option<StepDown> {
    let Pause::StepDown(loss) = now.playback.pause_at_cursor()? else { return None };
    let (first, (term, leader)) = (&loss.entries.first()?.entry, now.leaders().max().filter(|it| it.1 != loss.node)?);
    let logs = log_tails(now.playback, now.frame, ENTRIES_SEARCHED);
    let log = |node: NodeId| logs.iter().find(|log| log.node == node).map(|log| &log.entries[..]);
    let tail = |log: &[LogCell]| {
        let from = log.iter().position(|cell| cell.index == first.index)?;
        Some(log[from..].iter().take(SHOWN_ENTRIES).cloned().collect())
    };
    Some(StepDown {
        node: loss.node,
        old_term: loss.entries.last()?.entry.term,
        leader,
        term,
        common: log(loss.node)?.iter().find(|cell| cell.index + 1 == first.index && !cell.is_noop).cloned(),
        discarded: tail(log(loss.node)?)?,
        replacements: tail(log(leader)?)?,
        requests: loss.entries.iter().filter_map(|lost| Some(lost.entry.request?.op)).collect(),
    })
}
