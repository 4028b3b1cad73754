//! The terms that a learner hasn't met yet. The stage uses plain words in their place, or leaves them out.

use crate::facts::{LegendEntry, Mark};
use crate::stage::marks::{RoleMark, RolePill};
use crate::stage::motion::figure::Shape;

/// The text on a request for a pre-vote.
pub(crate) const PRE_VOTE_REQUEST: &str = "pre-vote?";

/// Which terms the course hasn't introduced. Outside lessons, none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Untaught {
    /// A leader's term, or a primary's epoch.
    pub terms: bool,
    /// Candidates and followers, and their timers and heartbeats.
    pub elections: bool,
    pub pre_votes: bool,
    pub commits: bool,
    pub zombies: bool,
    pub leases: bool,
    pub tombstones: bool,
    pub version_vectors: bool,
}

impl Untaught {
    /// A node's pill in the words that the learner knows. `None` if it shows only what isn't taught yet.
    #[must_use]
    pub fn pill(self, pill: RolePill) -> Option<RolePill> {
        let plain = match pill.mark {
            RoleMark::Vectors if self.version_vectors => return None,
            RoleMark::PreCandidate if self.pre_votes => Some("Wants to lead"),
            RoleMark::Candidate if self.elections => Some("Wants to lead"),
            RoleMark::Follower if self.elections => Some("Steps down"),
            RoleMark::Zombie if self.zombies => Some("Old leader"),
            RoleMark::Tombstone if self.tombstones => Some("Deleted"),
            _ => None,
        };
        let detail =
            if self.terms && pill.names_term || self.leases && pill.names_lease { String::new() } else { pill.detail };
        Some(RolePill { name: plain.map_or(pill.name, str::to_owned), detail, ..pill })
    }

    /// A moving shape in those words.
    #[must_use]
    pub fn shape(self, mut shape: Shape) -> Shape {
        if let Shape::Badge(badge) = &mut shape
            && self.pre_votes
            && badge.text == PRE_VOTE_REQUEST
        {
            "vote?".clone_into(&mut badge.text);
        }
        shape
    }

    /// A sentence of the narration in those words.
    #[must_use]
    pub fn reword(self, sentence: &str) -> String {
        let mut text = sentence.to_owned();
        if self.zombies {
            text = text.replace("Zombie leader", "Old leader").replace("a zombie leader", "an old leader");
        }
        if self.terms {
            text = text.replace("saw a higher term", "heard of a newer leader");
            for (phrase, plain) in
                [(" in term ", ""), (" leads term ", " leads now"), (" saw term ", " heard of a newer leader")]
            {
                text = replace_with_number(&text, phrase, plain);
            }
        }
        text
    }

    /// An entry of the legend in those words. `None` if it explains only what isn't taught yet.
    #[must_use]
    pub fn legend_entry(self, entry: LegendEntry) -> Option<LegendEntry> {
        let plain = match entry.mark {
            Mark::Countdown | Mark::Heartbeat if self.elections => return None,
            Mark::Zombie if self.zombies => "Old leader",
            Mark::Uncommitted if self.commits => "Not confirmed yet",
            Mark::Value(_) if self.commits && entry.text == crate::stage::legend::COMMITTED => "Stored value",
            _ => return Some(entry),
        };
        Some(LegendEntry { text: plain.to_owned(), ..entry })
    }
}

/// Replaces each `phrase` together with the number that follows it.
fn replace_with_number(text: &str, phrase: &str, plain: &str) -> String {
    let mut pieces = text.split(phrase);
    let first = pieces.next().unwrap_or_default().to_owned();
    pieces.fold(first, |all, piece| all + plain + piece.trim_start_matches(|it: char| it.is_ascii_digit()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn narration_loses_only_the_terms_that_are_untaught() {
        let sentence = "n2 has taken over in term 12. n1 is a zombie leader.";
        assert_eq!(Untaught::default().reword(sentence), sentence);
        let untaught = Untaught { terms: true, zombies: true, ..Untaught::default() };
        assert_eq!(untaught.reword(sentence), "n2 has taken over. n1 is an old leader.");
    }
}
