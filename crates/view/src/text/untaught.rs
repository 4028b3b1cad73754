//! The terms that a learner hasn't met yet. The stage uses plain words in their place, or leaves them out.

use crate::facts::{LegendEntry, Mark};
use crate::stage::marks::{RoleMark, RolePill};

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
}

impl Untaught {
    /// A node's pill in the words that the learner knows.
    #[must_use]
    pub fn pill(self, pill: RolePill) -> RolePill {
        let plain = match pill.mark {
            RoleMark::PreCandidate if self.pre_votes => Some("Wants to lead"),
            RoleMark::Candidate if self.elections => Some("Wants to lead"),
            RoleMark::Follower if self.elections => Some("Steps down"),
            RoleMark::Zombie if self.zombies => Some("Old leader"),
            _ => None,
        };
        let detail = if self.terms && pill.names_term { String::new() } else { pill.detail };
        RolePill { name: plain.map_or(pill.name, str::to_owned), detail, ..pill }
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
