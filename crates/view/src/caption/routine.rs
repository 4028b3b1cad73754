//! Recurring background activity: servers stand for election where they cannot reach a majority, replicas compare Merkle
//! trees. It is captioned when it begins. After that only its consequences are, or the activity once more when nothing else
//! has been captioned for a while, so that votes do not crowd out what a user waits for.

use super::{About, Caption, Rank};
use crate::pace::ScreenTime;

/// A kind of background activity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Routine {
    /// Servers stand for election, or give up their candidacy.
    Candidacy,
    /// Candidates do not get a majority of the votes.
    Votes,
    /// Replicas find that their Merkle trees differ.
    Trees,
    /// Replicas suspect those beyond a cut of being down, one after the other.
    Suspicion,
    /// They trust them again.
    Trust,
}

/// After this long without any other caption, nothing else seems to go on.
const CALM: u64 = 9_000_000;
/// The same kind of activity is captioned at most this often.
const AGAIN: u64 = 10_000_000;

/// What was captioned of it, and when.
#[derive(Clone, Debug, Default)]
pub(super) struct Routines {
    told: Vec<(Routine, ScreenTime)>,
    /// When anything else was last captioned.
    other: Option<ScreenTime>,
}

impl Routines {
    /// An intervention or a change of leader resets the history: from now on the activity has another cause.
    pub(super) fn hear(&mut self, caption: &Caption) {
        if caption.about == About::Deed || caption.rank == Rank::Leader {
            self.told.clear();
        }
    }

    /// Whether a caption is worth showing now. Only captions of background activity may not be.
    pub(super) fn is_news(&self, caption: &Caption, now: ScreenTime) -> bool {
        let About::Routine(routine) = caption.about else { return true };
        let Some((_, last)) = self.told.iter().rev().find(|(told, _)| *told == routine) else { return true };
        let is_calm = self.other.is_none_or(|other| now.0 >= other.0 + CALM);
        // Differing trees are captioned once. After that, only the repairs that follow are.
        routine != Routine::Trees && is_calm && now.0 >= last.0 + AGAIN
    }

    /// Records that a caption is shown.
    pub(super) fn tell(&mut self, caption: &Caption, now: ScreenTime) {
        match caption.about {
            About::Routine(routine) => self.told.push((routine, now)),
            About::Deed | About::Outcome(_) | About::Awaited(_) | About::Attempt(_) | About::Course => {
                self.other = Some(now)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::base::{OpId, SimTime};

    fn caption(rank: Rank, about: About) -> Caption {
        Caption { rank, at: SimTime::ZERO, record: None, about, text: String::new() }
    }

    #[test]
    fn votes_in_vain_are_told_once_while_people_have_something_to_hear() {
        let mut routines = Routines::default();
        let votes = caption(Rank::Routine, About::Routine(Routine::Votes));
        assert!(routines.is_news(&votes, ScreenTime(0)));
        routines.tell(&votes, ScreenTime(0));
        routines.tell(&caption(Rank::Commit, About::Outcome(OpId(1))), ScreenTime(5_000_000));
        assert!(!routines.is_news(&votes, ScreenTime(13_000_000)), "a client was answered a moment ago");
        assert!(routines.is_news(&votes, ScreenTime(14_000_000)), "nothing else goes on");
        routines.hear(&caption(Rank::Rest, About::Deed));
        assert!(routines.is_news(&votes, ScreenTime(6_000_000)), "somebody has cut or mended something");
    }

    #[test]
    fn trees_that_differ_are_told_once() {
        let mut routines = Routines::default();
        let trees = caption(Rank::Routine, About::Routine(Routine::Trees));
        routines.tell(&trees, ScreenTime(0));
        assert!(!routines.is_news(&trees, ScreenTime(600_000_000)));
        routines.hear(&caption(Rank::Quorum, About::Deed));
        assert!(routines.is_news(&trees, ScreenTime(600_000_000)));
    }
}
