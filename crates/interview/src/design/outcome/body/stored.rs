//! What a user saw, beside what the store has.

use netsplit_load::application::{Fault, Harm, Outcome, Seen, UserRequest, Workload};
use netsplit_sim::base::SimTime;
use netsplit_view::stage::mechanisms::Tone;

use super::chat::QUESTION;
use super::statement::{change, exactly};
use crate::design::outcome::Side;
use crate::design::outcome::case::Role;
use crate::design::outcome::causes::length;
use crate::design::outcome::subject::{NAMES, Subject};
use crate::design::words::{capital, dollars, plural, whole};

/// The text of a post, since the run has none.
const POST: &str = "We’re going on tour!";

/// One side's version of something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// What it is about, such as "Bill 3".
    pub topic: String,
    /// What it says, such as "Paid".
    pub value: String,
    pub note: String,
    /// Whether the value describes a gap, such as "No post".
    pub is_missing: bool,
    /// `Bad` for the version that is wrong.
    pub tone: Tone,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeenAndStored {
    /// Who saw it: "What Alice saw".
    pub heading: String,
    pub seen: Version,
    pub stored: Version,
    /// `None` until playback has shown both.
    pub agree: Option<bool>,
}

fn version(topic: &str, value: impl Into<String>, note: impl Into<String>) -> Version {
    Version { topic: topic.to_owned(), value: value.into(), note: note.into(), is_missing: false, tone: Tone::Plain }
}

fn gap(topic: &str, value: impl Into<String>, note: impl Into<String>) -> Version {
    Version { is_missing: true, ..version(topic, value, note) }
}

impl Side {
    /// `None` if the case's user saw nothing that can be compared.
    pub(super) fn seen_and_stored(&self, time: SimTime) -> Option<SeenAndStored> {
        let main = self.main_request();
        let (mut seen, mut stored) = match (self.harm, main) {
            (Harm::Stale, Some((role, it))) if self.run.settings().workload == Workload::Feed => {
                self.read_posts(role, it)?
            }
            (Harm::Stale, Some((_, it))) => self.read_record(it)?,
            (Harm::Stale, None) => return None,
            (_, Some((role, it))) => self.written(role, it)?,
            (_, None) => self.written_totals(),
        };
        let is_over = self.subject == Subject::Everyone || time >= self.run.report.end();
        let agree = main.map_or(self.run.harms()[self.harm] == 0, |(role, _)| !self.suffers(role.request));
        let doubted = if self.harm == Harm::Stale { &mut seen } else { &mut stored };
        match is_over {
            true => doubted.tone = if agree { Tone::Ok } else { Tone::Bad },
            false => *doubted = version(&doubted.topic, "…", ""),
        }
        let heading =
            main.map_or("What users were told".to_owned(), |(role, _)| format!("What {} saw", self.name(role)));
        Some(SeenAndStored { heading, seen, stored, agree: is_over.then_some(agree) })
    }

    /// How many of the acknowledged writes the store has in the end. For a counter, that is its value.
    pub(super) fn stored_total(&self) -> u32 {
        let frame = self.run.report.last();
        match self.run.settings().workload {
            Workload::Count => frame.total as u32,
            _ => frame.sum(|it| it.served).saturating_sub(frame.harms[Harm::Lost]),
        }
    }

    fn written_totals(&self) -> (Version, Version) {
        let (frame, topic) = (self.run.report.last(), capital(&plural(self.write_noun(), 2)));
        if self.run.settings().workload == Workload::Transfer {
            let topic = "All balances";
            return (
                version(topic, dollars(0), "Transfers only move money"),
                version(topic, dollars(frame.total), "Net change"),
            );
        }
        let (served, stored) = (frame.sum(|it| it.served), self.stored_total());
        let note = if stored > served { "Includes unconfirmed writes" } else { "When the run ended" };
        (version(&topic, whole(served), "Confirmed"), version(&topic, whole(stored), note))
    }

    /// What a writer was told, and what became of the write.
    fn written(&self, role: Role, it: &UserRequest) -> Option<(Version, Version)> {
        let (words, topic, answer) = (self.run.words(), self.topic(it), self.answer(it));
        let is_served = it.outcome == Outcome::Served;
        // A record that another user overwrote is oversold, which is a different harm.
        let is_settled = || self.suffers(role.request) || self.run.report.owners[it.record as usize] == Some(it.user);
        let has_queued =
            self.run.app().load.work_queue && it.has_response && self.has_fault(|it| *it == Fault::KillQueue);
        Some(match self.run.settings().workload {
            Workload::Transfer => {
                let (order, [debit, credit]) = (self.order(role.request)?, self.postings(role.request)?);
                let [from, to] = order.accounts.map(|it| self.record_name(it));
                let net = if debit + credit == 0 { "Balanced".to_owned() } else { change(debit + credit) };
                let entries = format!("{from}: {}\n{to}: {}", change(debit), change(credit));
                (
                    version(&format!("Transfer of {}", exactly(order.cents)), answer, ""),
                    version("Both accounts", net, entries),
                )
            }
            Workload::Feed | Workload::Chat if is_served => {
                let text = if self.run.settings().workload == Workload::Feed { POST } else { QUESTION };
                let topic = format!("{}’s {}", self.name(role), words.user);
                let stored = match it.is_lost {
                    true => gap(&topic, format!("No {}", words.user), "When the run ended"),
                    false => version(&topic, text, "When the run ended"),
                };
                (version(&topic, text, answer), stored)
            }
            Workload::Claim if has_queued || it.outcome == Outcome::Dropped => {
                let stored = match it.outcome {
                    Outcome::Dropped => gap("The queue", "No entry", "No final answer will come"),
                    Outcome::Waiting => version("The queue", "Entry kept", "Still waiting for its turn"),
                    _ => version("The queue", "Entry kept", format!("Final answer: “{answer}”")),
                };
                (version(&topic, "You’re in line", "Acknowledged"), stored)
            }
            Workload::Claim if is_served && is_settled() => {
                (version(&topic, answer, capital(&words.receipt)), self.ownership(role, it))
            }
            _ => return None,
        })
    }

    /// Who has a request's record in the store when the run ends.
    fn ownership(&self, role: Role, it: &UserRequest) -> Version {
        let (words, topic) = (self.run.words(), self.topic(it));
        let owner = match self.run.report.owners[it.record as usize] {
            None => return gap(&topic, format!("No {}", words.claim), "When the run ended"),
            Some(owner) if owner == it.user => NAMES[role.name],
            Some(owner) => self.cast.iter().position(|it| *it == owner).map_or("someone else", |at| NAMES[at]),
        };
        version(&topic, capital(&words.claimed), format!("Recorded for {owner}"))
    }

    /// What a read of a record returned, and what had been acknowledged by then.
    fn read_record(&self, it: &UserRequest) -> Option<(Version, Version)> {
        let (words, topic) = (self.run.words(), self.record_name(it.record));
        let value = match it.seen? {
            Seen::Written => &words.claimed,
            Seen::Stale => &words.free,
            Seen::Unwritten | Seen::Failed => return None,
        };
        let claim = self.run.report.events.iter().find(|event| event.is_claim() && event.record == it.record);
        let age = match claim {
            _ if !it.is_reader => self.age_at_reload(),
            Some(claim) if claim.at < it.arrived_at => age_at_read(claim.at, it),
            _ => String::new(),
        };
        Some((version(&topic, capital(value), source(it)), version(&topic, capital(&words.claimed), age)))
    }

    fn age_at_reload(&self) -> String {
        format!("Acknowledged {} before the reload", length(self.run.settings().reload_after))
    }

    /// What a feed showed of a post that had been acknowledged.
    fn read_posts(&self, role: Role, it: &UserRequest) -> Option<(Version, Version)> {
        let (words, freshness) = (self.run.words(), self.run.settings().freshness);
        let is_stale = it.seen.filter(|seen| *seen != Seen::Failed)? == Seen::Stale;
        // A fresh feed is known to have only the posts that were overdue.
        let post = self.case.roles.get(1).map(|author| (*author, &self.requests()[author.request]));
        let post =
            post.filter(|(_, post)| post.outcome == Outcome::Served && post.ended_at + freshness < it.arrived_at);
        let (author, age) = match post {
            _ if !it.is_reader => (role, self.age_at_reload()),
            Some((author, post)) => (author, age_at_read(post.ended_at, it)),
            None => {
                let topic = format!("{} older than {}", capital(&plural(&words.user, 2)), length(freshness));
                let stored = version(&topic, "All there", "");
                return (!is_stale).then(|| (version(&topic, "All there", source(it)), stored));
            }
        };
        let topic = format!("{}’s {}", self.name(author), words.user);
        let seen = match is_stale {
            true => gap(&topic, format!("No {}", words.user), source(it)),
            false => version(&topic, POST, source(it)),
        };
        Some((seen, version(&topic, POST, age)))
    }
}

fn age_at_read(acknowledged_at: SimTime, read: &UserRequest) -> String {
    format!("Acknowledged {} before the read", length(read.arrived_at.since(acknowledged_at)))
}

/// How a user came to see something.
fn source(request: &UserRequest) -> &'static str {
    match (request.is_reader, request.is_cached) {
        (true, true) => "From the cache",
        (true, false) => "On loading the page",
        (false, true) => "After a reload, from the cache",
        (false, false) => "After a reload",
    }
}
