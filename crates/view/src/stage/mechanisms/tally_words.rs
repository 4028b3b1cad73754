//! What a tally says.

use super::{Tally, TallyState, TallySubject};
use crate::text::describe::list;

/// Whether something is good news, bad news, or still open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Plain,
    Ok,
    Wait,
    Bad,
}

impl Tone {
    /// The CSS class that gives its colours.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Self::Plain => "tone-plain",
            Self::Ok => "tone-ok",
            Self::Wait => "tone-wait",
            Self::Bad => "tone-bad",
        }
    }
}

impl Tally {
    /// Whether a primary acknowledges the write without waiting for any of its backups.
    #[must_use]
    pub fn needs_no_quorum(&self) -> bool {
        self.has_leader && self.needed == 1 && self.members > 1
    }

    /// Whether fewer nodes have been counted than are needed.
    #[must_use]
    pub fn is_short(&self) -> bool {
        self.counted.len() < usize::from(self.needed)
    }

    /// Its title, the line under it, and the title's tone.
    #[must_use]
    pub fn words(&self) -> (String, String, Tone) {
        let (count, needed) = (format!("{} of {}", self.counted.len(), self.members), self.needed);
        let quorum = match self.subject {
            TallySubject::Write | TallySubject::WriteBack if !self.has_leader => format!("W = {needed}"),
            TallySubject::Read if !self.has_leader => format!("R = {needed}"),
            _ => needed.to_string(),
        };
        let needs = format!("{count}, needs {quorum}");
        let (title, detail, tone) = match (self.subject, self.state) {
            (TallySubject::Relay(last), TallyState::Counting) if !self.is_acknowledged => {
                return (needs, format!("waits for {last}"), Tone::Plain);
            }
            (TallySubject::Write | TallySubject::Relay(_), _) => return self.write_words(&count, &quorum),
            (TallySubject::Read | TallySubject::WriteBack, TallyState::Reached) if self.is_short() => {
                (needs, "answered with fewer", Tone::Bad)
            }
            (TallySubject::WriteBack, TallyState::Reached) => {
                (format!("{count} is enough"), "the result is written back", Tone::Ok)
            }
            (TallySubject::WriteBack, TallyState::Stuck) => return self.missed_quorum("write-back", &count, &quorum),
            (TallySubject::WriteBack, _) => (needs, "writes the result back first", Tone::Plain),
            (TallySubject::Reach, TallyState::Reached) => (needs, "enough to commit", Tone::Ok),
            (TallySubject::Reach, _) if self.has_leader => (needs, "too few to commit", Tone::Wait),
            (TallySubject::Reach, _) if self.counted.is_empty() => {
                (format!("{count} replicas"), "none seems available", Tone::Wait)
            }
            (TallySubject::Reach, _) => (needs, "too few seem alive", Tone::Wait),
            (TallySubject::Read, TallyState::Stuck) if !self.has_leader => {
                return self.missed_quorum("read", &count, &quorum);
            }
            (TallySubject::Read, TallyState::Stuck) => {
                (format!("Stuck at {count}"), "can’t answer the read", Tone::Wait)
            }
            (TallySubject::Promises, TallyState::Stuck) => {
                (format!("Stuck at {count}"), "too few promises to lead", Tone::Wait)
            }
            // Zab's nodes wait for a better vote before they settle on a leader.
            (TallySubject::Votes | TallySubject::Promises, TallyState::Counting) if !self.is_short() => {
                (format!("{count}: quorum"), "waits to finish the election", Tone::Plain)
            }
            (TallySubject::Promises, TallyState::Counting) => (needs, "have promised its ballot", Tone::Plain),
            (TallySubject::Promises, TallyState::Reached) => {
                (format!("{count} promises"), "a majority has promised", Tone::Ok)
            }
            (_, TallyState::Stuck) => (format!("Stuck at {count}"), "too few votes to lead", Tone::Wait),
            (TallySubject::Read, TallyState::Counting) if self.has_leader => {
                (needs, "must confirm it still leads", Tone::Plain)
            }
            (TallySubject::Read, TallyState::Counting) => (needs, "the read waits for replies", Tone::Plain),
            (TallySubject::Read, _) if self.has_leader => {
                let answerer = if self.contact == self.node { "it".to_owned() } else { self.contact.to_string() };
                // The answer may still have to wait until the read index is known and applied.
                let detail =
                    format!("{answerer} {} the read", if self.is_acknowledged { "answered" } else { "will answer" });
                return (format!("{count}, still leader"), detail, Tone::Ok);
            }
            (TallySubject::Read, _) => (format!("{count} is enough"), "it can answer the read", Tone::Ok),
            (TallySubject::PreVotes, _) => (needs, "would vote for it", Tone::Plain),
            // A candidate counts its own vote only once that is on disk.
            (TallySubject::Votes, TallyState::Counting) if self.counted.is_empty() => {
                ("Votes for itself".to_owned(), "counts once it’s on disk", Tone::Plain)
            }
            (TallySubject::Votes, TallyState::Counting) => (needs, "have voted for it", Tone::Plain),
            (TallySubject::Votes, TallyState::Reached) => (format!("{count} votes"), "elected by a majority", Tone::Ok),
        };
        (title, detail.to_owned(), tone)
    }

    /// The words for a write, given its `count` ("2 of 5") and its `quorum` ("3", "W = 3").
    fn write_words(&self, count: &str, quorum: &str) -> (String, String, Tone) {
        let value = if self.value.is_empty() { "it" } else { &self.value };
        let needs = format!("{count}, needs {quorum}");
        if self.needs_no_quorum() {
            let detail = if self.is_acknowledged { "so writes can be lost" } else { "waits for no replica" };
            return ("Needs no quorum".to_owned(), detail.to_owned(), Tone::Bad);
        }
        let is_short = self.is_short();
        // The late answers are drawn too, so the count must say when it was taken.
        let short = if self.late.is_empty() { needs.clone() } else { format!("At {count}, needs {quorum}") };
        let outcome = match self.is_acknowledged {
            // One client's adds all look alike.
            true if self.is_previous && value.starts_with(['+', '-']) => format!("for the previous {value}"),
            true => format!("{value} is acknowledged"),
            false if let TallySubject::Relay(last) = self.subject => format!("{value} has reached {last}"),
            false => format!("{value} has its quorum"),
        };
        match self.state {
            _ if self.is_acknowledged && is_short => (short, "acknowledged with fewer".to_owned(), Tone::Bad),
            TallyState::Reached if is_short => (short, "went ahead with fewer".to_owned(), Tone::Bad),
            TallyState::Reached if self.has_leader => {
                let title =
                    if self.late.is_empty() { format!("{count}, committed") } else { format!("Committed at {count}") };
                (title, outcome, Tone::Ok)
            }
            TallyState::Reached => (format!("{count} is enough"), outcome, Tone::Ok),
            // It may lack a lease, or have been replaced.
            TallyState::Stuck if !is_short => {
                (format!("{count} have it"), "but it was given up".to_owned(), Tone::Wait)
            }
            TallyState::Stuck if self.has_leader => {
                (format!("Stuck at {count}"), "nothing acknowledged".to_owned(), Tone::Wait)
            }
            TallyState::Stuck => self.missed_quorum("write", count, quorum),
            TallyState::Counting if self.has_leader => (needs, format!("{value} isn’t committed yet"), Tone::Plain),
            TallyState::Counting => (needs, format!("{value} isn’t acknowledged yet"), Tone::Plain),
        }
    }

    /// The words for a coordinator's `request` that can't reach its quorum. Unlike a leader's entry, it doesn't outlast
    /// its timeout.
    fn missed_quorum(&self, request: &str, count: &str, quorum: &str) -> (String, String, Tone) {
        let which = if self.is_previous { "an earlier" } else { "the" };
        // The client may time out well before the coordinator gives up.
        let (title, needs) = if self.is_over { ("Got only", "needed") } else { ("Stuck at", "needs") };
        (format!("{title} {count}"), format!("{which} {request} {needs} {quorum}"), Tone::Wait)
    }

    /// The tally as a sentence.
    pub(super) fn summary(&self) -> String {
        let (title, detail, _) = self.words();
        let late = if self.late.is_empty() { String::new() } else { format!(" {} answered later.", list(&self.late)) };
        format!("Tally at {}, counting {}: {title}, {detail}.{late}", self.node, list(&self.counted))
    }
}
