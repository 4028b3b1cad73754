//! A large ticket for a record that is oversold, stuck or unsold, with the users who wanted it.

use netsplit_load::application::{Harm, Outcome, RecordEventKind, UserRequest};
use netsplit_sim::base::SimTime;

use super::Person;
use crate::design::outcome::Side;
use crate::design::outcome::case::Role;
use crate::design::outcome::subject::{NAMES, Subject};
use crate::design::words::{capital, plural, times, whole};

/// The most users that a ticket lists by name. The rest are only counted.
const CLAIMANTS_MAX: usize = 4;

/// A user on a ticket.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claimant {
    pub person: Person,
    /// The text under the name, such as "paid" or "walked away".
    pub note: String,
    /// Whether the user was told that they got the record.
    pub is_claim: bool,
}

/// One bar of a horizontal bar chart.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub label: &'static str,
    pub count: u32,
    /// The count as it is displayed.
    pub text: String,
    /// The bar's length as a fraction of the full width.
    pub share: f64,
    /// Whether it is highlighted as showing a missed requirement.
    pub is_bad: bool,
}

/// Who has what a ticket stands for.
#[derive(Clone, Debug, PartialEq)]
pub enum Holders {
    /// The users of one record. There are `more` than those that are `shown`.
    Named { shown: Vec<Claimant>, more: u32 },
    /// How many records there are, and how many were given out.
    Counted(Vec<Bar>),
}

#[derive(Clone, Debug, PartialEq)]
pub struct BigTicket {
    /// The word above the figure, such as "Ticket".
    pub label: String,
    /// The record's number, or how many were given out.
    pub figure: String,
    /// The words under the figure, such as "sold twice".
    pub caption: String,
    pub holders: Holders,
}

impl Side {
    pub(super) fn ticket(&self, time: SimTime) -> BigTicket {
        let story = match (self.subject, self.main_request()) {
            (Subject::Record(record), _) => Some((record, self.story_of(record, time))),
            (_, Some((role, it))) if self.harm == Harm::Unsold => self.missed_sale(role, it),
            _ => None,
        };
        let Some((record, (caption, mut shown))) = story else { return self.stock(time) };
        let more = shown.len().saturating_sub(CLAIMANTS_MAX) as u32;
        shown.truncate(CLAIMANTS_MAX);
        let (words, holders) = (self.run.words(), Holders::Named { shown, more });
        if !self.run.app().is_fungible() || self.subject != Subject::Everyone {
            return BigTicket { label: capital(&words.record), figure: (record + 1).to_string(), caption, holders };
        }
        // The units of a count have no numbers, so the ticket stands for all that share this one's fate.
        let count = match self.is_unclaimed(record) {
            true => (0..self.run.app().records()).filter(|it| self.is_unclaimed(*it)).count() as u32,
            false => self.run.report.last().given_out(),
        };
        let caption = format!("{} {caption}", plural(&words.record, count));
        BigTicket { label: String::new(), figure: whole(count), caption, holders }
    }

    /// Whether a record is still free at the end.
    fn is_unclaimed(&self, record: u32) -> bool {
        let (report, frame) = (&self.run.report, self.run.report.last());
        frame.claims[record as usize] == 0 && report.owners[record as usize].is_none() && !frame.stuck.contains(&record)
    }

    /// The caption for one record as of `time`, such as "sold twice", and the users who were given it.
    fn story_of(&self, record: u32, time: SimTime) -> (String, Vec<Claimant>) {
        let (run, words) = (&self.run, self.run.words());
        let so_far = || self.subject.events(run).filter(|it| it.at <= time);
        let claimant = |user: u32, note: &str, is_claim: bool| {
            let person = Person(self.cast.iter().position(|it| *it == user).unwrap_or(NAMES.len() - 1));
            Claimant { person, note: note.to_owned(), is_claim }
        };
        let mut all: Vec<Claimant> =
            so_far().filter(|it| it.is_claim()).map(|it| claimant(it.user, &words.receipt, true)).collect();
        let caption = match (self.harm, all.len() as u32) {
            (Harm::Stuck, _) if time >= run.report.end() && !self.is_harmless() => {
                let holder =
                    so_far().filter(|it| matches!(it.kind, RecordEventKind::Held | RecordEventKind::ReplyLost)).last();
                let user = run.report.owners[record as usize].or(holder.map(|it| it.user));
                let has_left = so_far().any(|it| Some(it.user) == user && it.kind == RecordEventKind::Abandoned);
                let has_owner = run.report.owners[record as usize].is_some();
                let note = match () {
                    () if has_left => "walked away",
                    () if self.owner_got_an_error() => "got an error",
                    () if has_owner => "was told no",
                    () => "wasn’t told",
                };
                all.extend(user.map(|user| claimant(user, note, false)));
                if has_owner { format!("{}, unknowingly", words.claimed) } else { "stuck".to_owned() }
            }
            (_, 0) => format!("not {}", words.claimed),
            (_, count) => format!("{} {}", words.claimed, times(count)),
        };
        (caption, all)
    }

    /// A record that stayed free although this user was turned away, or else the one that they got.
    fn missed_sale(&self, role: Role, it: &UserRequest) -> Option<(u32, (String, Vec<Claimant>))> {
        let words = self.run.words();
        let place = if self.run.app().sites.len() > 1 { format!(" in {}", self.place(it.site)) } else { String::new() };
        let (record, caption, note) = match it.outcome {
            Outcome::Served => (it.record, words.claimed.clone(), words.receipt.as_str()),
            _ if self.is_harmless() => return None,
            outcome => {
                let note = if outcome == Outcome::Error { "got an error" } else { "was told no" };
                (
                    (0..self.run.app().records()).find(|it| self.is_unclaimed(*it))?,
                    format!("never {}", words.claimed),
                    note,
                )
            }
        };
        let is_claim = it.outcome == Outcome::Served;
        Some((
            record,
            (caption, vec![Claimant { person: Person(role.name), note: format!("{note}{place}"), is_claim }]),
        ))
    }

    /// The ticket for all records together, as of `time`.
    fn stock(&self, time: SimTime) -> BigTicket {
        let (run, words) = (&self.run, self.run.words());
        let (records, given) = (run.app().records(), run.report.frames[run.report.index_at(time)].given_out());
        let most = f64::from(records.max(run.report.last().given_out()).max(1));
        let bar = |label, count: u32, is_bad| Bar {
            label,
            count,
            text: whole(count),
            share: f64::from(count) / most,
            is_bad,
        };
        BigTicket {
            label: String::new(),
            figure: whole(given),
            caption: format!("{} {}", plural(&words.record, given), words.claimed),
            holders: Holders::Counted(vec![
                bar("There are", records, false),
                bar("Given out", given, given > records && !self.is_harmless()),
            ]),
        }
    }
}
