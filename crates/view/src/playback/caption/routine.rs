//! Throttles captions for recurring background activity, such as elections in a minority partition or Merkle tree
//! comparisons. The activity is captioned when it begins, and repeated only when nothing else has been captioned for a
//! while, so that it does not crowd out what the user is waiting for.

use super::{Caption, CaptionSubject, Rank};
use crate::playback::pace::ScreenTime;

/// A kind of recurring background activity in the cluster, whose captions are throttled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Routine {
    /// Nodes start or abandon a candidacy.
    Candidacy,
    /// Candidates do not get a majority of the votes.
    TooFewVotes,
    /// Replicas find that their Merkle trees differ.
    TreesDiffer,
    /// Replicas suspect the nodes across a partition of being down, one after another.
    Suspicion,
    /// Replicas consider suspected nodes alive again.
    Trust,
}

/// After this much screen time without any other caption, background activity may be captioned again.
const QUIET_PERIOD_US: u64 = 9_000_000;
/// The same kind of background activity is captioned at most this often, in microseconds of playback time.
const REPEAT_INTERVAL_US: u64 = 10_000_000;

/// Remembers which background activity was captioned and when, to limit repetition.
#[derive(Clone, Debug, Default)]
pub(super) struct RoutineThrottle {
    /// Each background activity that was captioned, and when.
    shown: Vec<(Routine, ScreenTime)>,
    /// When anything else was last captioned.
    last_other_at: Option<ScreenTime>,
}

impl RoutineThrottle {
    /// Forgets which activity was captioned if `caption` reports an intervention or a leader change, since further
    /// activity has a new cause.
    pub(super) fn on_offered(&mut self, caption: &Caption) {
        if caption.subject == CaptionSubject::Intervention || caption.rank == Rank::Leader {
            self.shown.clear();
        }
    }

    /// Whether a caption may be shown now. Only background activity is ever throttled.
    pub(super) fn allows(&self, caption: &Caption, now: ScreenTime) -> bool {
        let CaptionSubject::Routine(routine) = caption.subject else { return true };
        let Some((_, last)) = self.shown.iter().rev().find(|(kind, _)| *kind == routine) else { return true };
        let is_calm = self.last_other_at.is_none_or(|other| now.0 >= other.0 + QUIET_PERIOD_US);
        // Differing trees are captioned once. After that, only the repairs that follow are.
        routine != Routine::TreesDiffer && is_calm && now.0 >= last.0 + REPEAT_INTERVAL_US
    }

    /// Records that a caption is shown.
    pub(super) fn on_shown(&mut self, caption: &Caption, now: ScreenTime) {
        match caption.subject {
            CaptionSubject::Routine(routine) => self.shown.push((routine, now)),
            CaptionSubject::Intervention
            | CaptionSubject::Outcome(_)
            | CaptionSubject::Progress(_)
            | CaptionSubject::Attempt(_)
            | CaptionSubject::Other => self.last_other_at = Some(now),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::base::{OpId, SimTime};

    fn caption(rank: Rank, about: CaptionSubject) -> Caption {
        Caption { rank, at: SimTime::ZERO, record: None, subject: about, text: String::new() }
    }

    #[test]
    fn failed_elections_are_not_repeated_while_other_captions_appear() {
        let mut routines = RoutineThrottle::default();
        let votes = caption(Rank::Routine, CaptionSubject::Routine(Routine::TooFewVotes));
        assert!(routines.allows(&votes, ScreenTime(0)));
        routines.on_shown(&votes, ScreenTime(0));
        routines.on_shown(&caption(Rank::Commit, CaptionSubject::Outcome(OpId(1))), ScreenTime(5_000_000));
        assert!(!routines.allows(&votes, ScreenTime(13_000_000)), "a client was answered a moment ago");
        assert!(routines.allows(&votes, ScreenTime(14_000_000)), "nothing else goes on");
        routines.on_offered(&caption(Rank::Minor, CaptionSubject::Intervention));
        assert!(routines.allows(&votes, ScreenTime(6_000_000)), "somebody has cut or mended something");
    }

    #[test]
    fn differing_trees_are_captioned_once() {
        let mut routines = RoutineThrottle::default();
        let trees = caption(Rank::Routine, CaptionSubject::Routine(Routine::TreesDiffer));
        routines.on_shown(&trees, ScreenTime(0));
        assert!(!routines.allows(&trees, ScreenTime(600_000_000)));
        routines.on_offered(&caption(Rank::Quorum, CaptionSubject::Intervention));
        assert!(routines.allows(&trees, ScreenTime(600_000_000)));
    }
}
