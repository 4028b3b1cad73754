//! A leader's view of one follower's log (figure 2: nextIndex and matchIndex), and how responses update it.

use netsplit_sim::base::{Monotonic, SimDuration};

use super::log::Index;

#[doc(hidden)]
pub use crate::compat::raft_node_progress::*;

/// A leader's view of one follower's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FollowerProgress {
    /// nextIndex: the next entry to send.
    pub next: Index,
    /// matchIndex: the highest entry known to be replicated and durable.
    pub matched: Index,
    /// How entries are sent.
    pub mode: ReplicationMode,
    /// The latest heartbeat round that it has acknowledged.
    pub round: u64,
    /// When it last responded, on the leader's clock.
    pub heard_at: Monotonic,
    /// The index that a learner must reach to have caught up, and when that round began (thesis, 4.2.1).
    catching_up: Option<(Index, Monotonic)>,
}

/// How entries are sent to a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicationMode {
    /// The leader does not know yet where the logs match, and sends one message at a time to find out.
    Probe,
    /// The logs match: entries are sent without waiting for responses.
    Pipeline,
    /// The entries that it needs are compacted, so a snapshot was sent, in this round.
    Snapshot { round: u64 },
}

impl FollowerProgress {
    /// The progress at the beginning of a term, when nothing is known of the follower.
    pub(super) fn unknown(next: Index, now: Monotonic) -> Self {
        Self { next, matched: Index(0), mode: ReplicationMode::Probe, round: 0, heard_at: now, catching_up: None }
    }

    /// Handles an acknowledgement: the follower has the log up to an index on disk. While a snapshot is in flight, an
    /// acknowledgement of what was sent before it must not make the leader send another, so `next` stays after the snapshot.
    pub(super) fn on_matched(&mut self, index: Index) {
        self.matched = self.matched.max(index);
        if matches!(self.mode, ReplicationMode::Snapshot { .. }) && self.matched.next() < self.next {
            return;
        }
        if self.mode != ReplicationMode::Pipeline || self.next <= self.matched {
            self.next = self.matched.next();
        }
        self.mode = ReplicationMode::Pipeline;
    }

    /// Handles the rejection of a message of a round, whose previous index was `previous`. Returns whether to retry: while the
    /// leader probes, a response to an older message must not restart the search.
    pub(super) fn on_conflict(&mut self, previous: Index, retry_from: Index, round: u64) -> bool {
        match self.mode {
            ReplicationMode::Probe if previous != self.next.previous() => return false,
            // A rejection of what was sent before the snapshot says nothing about it; one of what was sent after shows that it
            // was lost.
            ReplicationMode::Snapshot { round: sent } if round <= sent => return false,
            ReplicationMode::Probe | ReplicationMode::Pipeline | ReplicationMode::Snapshot { .. } => {}
        }
        if previous <= self.matched {
            // The follower rejects what it has acknowledged. Either its disk has lost that, or this response is stale. It is safe
            // to believe it in both cases, and costs a retransmission at most.
            self.matched = retry_from.min(previous).previous();
        }
        self.next = retry_from.min(previous).max(self.matched.next());
        self.mode = ReplicationMode::Probe;
        true
    }

    /// Whether a learner has caught up: within the minimum election timeout, it must reach the end that the log had when the
    /// round began. Otherwise another round begins (thesis, 4.2.1, rounds of replication).
    pub(super) fn check_caught_up(&mut self, last: Index, now: Monotonic, timeout: SimDuration) -> bool {
        let (mark, since) = *self.catching_up.get_or_insert((last, now));
        if self.matched < mark {
            return false;
        }
        if now.since(since) < timeout {
            return true;
        }
        self.catching_up = Some((last, now));
        self.matched >= last
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn progress(next: u64, matched: u64, mode: ReplicationMode) -> FollowerProgress {
        FollowerProgress {
            next: Index(next),
            matched: Index(matched),
            mode,
            ..FollowerProgress::unknown(Index(0), Monotonic(0))
        }
    }

    #[test]
    fn a_conflict_jumps_to_the_hint_and_never_below_what_matched() {
        let mut follower = progress(10, 0, ReplicationMode::Probe);
        assert!(follower.on_conflict(Index(9), Index(4), 1));
        assert_eq!(follower, progress(4, 0, ReplicationMode::Probe));
        let mut follower = progress(10, 6, ReplicationMode::Pipeline);
        assert!(follower.on_conflict(Index(9), Index(2), 1));
        assert_eq!(follower, progress(7, 6, ReplicationMode::Probe));
    }

    #[test]
    fn a_stale_conflict_does_not_disturb_the_search() {
        let mut follower = progress(4, 0, ReplicationMode::Probe);
        assert!(!follower.on_conflict(Index(9), Index(8), 1));
        assert_eq!(follower, progress(4, 0, ReplicationMode::Probe));
    }

    #[test]
    fn a_follower_that_rejects_what_it_acknowledged_is_believed() {
        let mut follower = progress(10, 9, ReplicationMode::Pipeline);
        assert!(follower.on_conflict(Index(9), Index(3), 1));
        assert_eq!(follower, progress(3, 2, ReplicationMode::Probe));
    }

    #[test]
    fn a_late_match_does_not_take_the_next_index_back() {
        let mut follower = progress(10, 6, ReplicationMode::Pipeline);
        follower.on_matched(Index(7));
        assert_eq!(follower, progress(10, 7, ReplicationMode::Pipeline));
    }

    #[test]
    fn a_snapshot_is_lost_only_if_a_later_round_was_rejected() {
        let mut follower = progress(21, 0, ReplicationMode::Snapshot { round: 5 });
        assert!(!follower.on_conflict(Index(9), Index(1), 5));
        assert_eq!(follower.mode, ReplicationMode::Snapshot { round: 5 });
        assert!(follower.on_conflict(Index(20), Index(1), 6));
        assert_eq!(follower, progress(1, 0, ReplicationMode::Probe));
        let mut follower = progress(21, 0, ReplicationMode::Snapshot { round: 5 });
        follower.on_matched(Index(9));
        assert_eq!(follower, progress(21, 9, ReplicationMode::Snapshot { round: 5 }), "it was asked before");
        follower.on_matched(Index(20));
        assert_eq!(follower, progress(21, 20, ReplicationMode::Pipeline));
    }

    #[test]
    fn a_learner_that_falls_behind_again_and_again_has_not_caught_up() {
        let timeout = SimDuration(100);
        let mut learner = progress(1, 0, ReplicationMode::Pipeline);
        assert!(!learner.check_caught_up(Index(50), Monotonic(0), timeout));
        learner.matched = Index(50);
        assert!(
            !learner.check_caught_up(Index(90), Monotonic(200), timeout),
            "that took too long, and there is more now"
        );
        learner.matched = Index(90);
        assert!(learner.check_caught_up(Index(95), Monotonic(250), timeout));
    }
}
