//! The lines below an outcome's ticket: how its users fared, and the run's totals.

use netsplit_load::application::{Frame, Harm, Pick, RecordEvent, RecordEventKind, Workload};
use netsplit_load::settings::Writes;
use netsplit_load_view::load::drawing::Phrase;
use netsplit_view::stage::mechanisms::Tone;

use super::Side;
use super::subject::{NAMES, Subject};
use crate::design::words::{counted, plural, whole};

impl Side {
    /// Whether the user who has the featured record in the store was shown an error for it.
    pub(super) fn owner_got_an_error(&self) -> bool {
        let is_owners = |it: &RecordEvent| self.run.report.owners[it.record as usize] == Some(it.user);
        self.subject.events(&self.run).any(|it| is_owners(it) && it.kind == RecordEventKind::Failed)
    }

    /// The outcome card's line on how the users fared: who owns the featured record in the end, who was rejected, or
    /// else a summary for all users. It comes with the indexes of the names of the users whose avatars precede it.
    pub(super) fn remark(&self) -> (Vec<usize>, Phrase) {
        let (run, words, cast) = (&self.run, self.run.words(), &self.cast);
        let Subject::Record(record) = self.subject else { return (Vec::new(), self.summary().into()) };
        let index_of = |user: u32| cast.iter().position(|it| *it == user);
        let owner = run.report.owners[record as usize];
        if self.harm == Harm::Oversold && !self.is_harmless() {
            let wrote_last = self.subject.events(run).filter(|it| it.is_claim()).last().map(|it| it.user) == owner;
            let (about, name) =
                owner.and_then(index_of).map_or((Vec::new(), "one of them"), |at| (vec![at], NAMES[at]));
            let was_told = self.subject.events(run).any(|it| it.is_claim() && Some(it.user) == owner);
            let after = match about.is_empty() {
                false if wrote_last => ", who wrote last.",
                false if !was_told => ", whose write timed out but still committed.",
                _ => ".",
            };
            let kept = Phrase::new("The store records only ", name, after, Tone::Plain);
            return (about, if owner.is_some() { kept } else { "The store records none of them.".into() });
        }
        if let Some(at) = owner.and_then(index_of).filter(|_| self.harm == Harm::Stuck && !self.is_harmless()) {
            let told = if self.owner_got_an_error() { "got an error" } else { "was told no" };
            return (
                vec![at],
                Phrase::new(
                    "",
                    NAMES[at],
                    &format!(" {told}, but the {} is in their name.", words.record),
                    Tone::Plain,
                ),
            );
        }
        let mut losers: Vec<u32> = Vec::new();
        for it in self.subject.events(run).filter(|it| it.kind == RecordEventKind::Rejected && Some(it.user) != owner) {
            if !losers.contains(&it.user) {
                losers.push(it.user);
            }
        }
        if losers.is_empty() || !self.is_harmless() {
            return (Vec::new(), self.summary().into());
        }
        let about: Vec<usize> = losers.iter().filter_map(|user| index_of(*user)).take(3).collect();
        let claims = run.report.events.iter().filter(|it| it.is_claim() && losers.contains(&it.user));
        let mut others: Vec<u32> = claims.map(|it| it.record + 1).collect();
        netsplit_sim::base::sort(&mut others);
        let then = match others[..] {
            [] => String::new(),
            _ if others.len() < losers.len() => format!(", and {} of them got another", whole(others.len() as u32)),
            _ if run.app().is_fungible() => " at first, then served".to_owned(),
            [only] => format!(", then got {} {only}", words.record),
            [first, .., last]
                if others.windows(2).all(|it| it[0] < it[1]) && (last - first) as usize + 1 == others.len() =>
            {
                format!(
                    ", then got {} {first} {} {last}",
                    plural(&words.record, 2),
                    if others.len() == 2 { "and" } else { "to" }
                )
            }
            _ => format!(", then got other {}", plural(&words.record, 2)),
        };
        let more = match losers.len() - about.len() {
            0 => String::new(),
            count if about.is_empty() => format!("{} ", counted(count as u32, &words.user)),
            count => format!("and {} more ", whole(count as u32)),
        };
        (about, format!("{more}{} rejected{then}.", if losers.len() == 1 { "was" } else { "were" }).into())
    }

    /// A sentence that says how many users got a definite answer or, if the card is about reads, how many readers got a
    /// response.
    fn summary(&self) -> String {
        let (frame, words) = (self.run.report.last(), self.run.words());
        if matches!(self.harm, Harm::Unavailable | Harm::Stale) && self.subject == Subject::Everyone
            || self.run.settings().users == 0
            || self.harm == Harm::Slow && self.run.settings().workload == Workload::Feed
        {
            let (readers, failed) = (frame.sum(|it| it.readers), frame.sum(|it| it.failed_reads));
            return format!(
                "{} of {} got a response.",
                whole(readers.saturating_sub(failed)),
                counted(readers, &words.reader)
            );
        }
        let answered = frame.sum(|it| it.served + it.rejected);
        if matches!(self.run.settings().workload, Workload::Feed | Workload::Chat) {
            return format!(
                "The store acknowledged {} of {}.",
                whole(answered),
                counted(frame.sum(|it| it.arrived), &words.user)
            );
        }
        let which = if self.run.settings().duplicates > 0 { " to their first request" } else { "" };
        let (all, waiting) = (frame.sum(|it| it.arrived), frame.sum(|it| it.waiting()));
        let place = if self.run.app().load.work_queue { "in line" } else { "waiting" };
        let rest = match waiting {
            0 => String::new(),
            _ => format!(" Another {} {} still {place}.", whole(waiting), if waiting == 1 { "is" } else { "are" }),
        };
        let answer = if self.run.settings().workload == Workload::Count { "a response" } else { "a yes or a no" };
        format!("{} of {} got {answer}{which}.{rest}", whole(answered), counted(all, &words.user))
    }

    /// The outcome card's footer at a frame: the totals, such as "20 tickets, 23 sales", and a short note beside them,
    /// such as "3 refunds".
    pub(super) fn totals(&self, frame: &Frame) -> (Phrase, String) {
        let (app, words) = (self.run.app(), self.run.words());
        let noun = match app.settings.workload {
            Workload::Claim => return self.claim_totals(frame),
            Workload::Count => &words.record,
            Workload::Transfer => "transfer",
            Workload::Feed | Workload::Chat => &words.user,
        };
        let (all, errors) = (counted(frame.sum(|it| it.arrived), noun), frame.sum(|it| it.errors));
        let aside = match (errors, frame.sum(|it| it.rejected)) {
            (0, 0) if let waiting @ 1.. = frame.sum(|it| it.waiting()) => format!("{} unanswered", whole(waiting)),
            (0, 0) if frame.harms[Harm::Unavailable] > 0 => "No failed writes".to_owned(),
            (0, 0) => "No errors".to_owned(),
            (0, rejected) if app.load.writes == Writes::TwoPhaseCommit => {
                format!("{} declined or locked out", whole(rejected))
            }
            (0, rejected) => format!("{} declined", whole(rejected)),
            _ if frame.sum(|it| it.waiting()) > 0 => {
                format!("{}, {} unanswered", counted(errors, "error"), whole(frame.sum(|it| it.waiting())))
            }
            (_, 0) => counted(errors, "error"),
            (_, rejected) => format!("{}, {} declined", counted(errors, "error"), whole(rejected)),
        };
        let acknowledged = format!("{} acknowledged", whole(frame.sum(|it| it.served)));
        (Phrase::new(&format!("{all}, "), &acknowledged, "", self.tone_of_totals(errors > 0)), aside)
    }

    /// The same where users claim records.
    fn claim_totals(&self, frame: &Frame) -> (Phrase, String) {
        let (app, words) = (self.run.app(), self.run.words());
        // If a record went to someone who was never told, even its first claim has to be refunded.
        let is_displaced = |record: &&u32| {
            frame.harms[Harm::Lost] > 0 && !app.is_fungible() && self.run.report.owners[**record as usize].is_some()
        };
        let displaced = self.run.report.lost_records.iter().filter(is_displaced).count() as u32;
        let unpaid = if self.run.has_unpaid_duplicates() { frame.harms[Harm::Duplicated] } else { 0 };
        let refunds = frame.harms[Harm::Oversold] + frame.harms[Harm::Duplicated] - unpaid + displaced;
        let claims = counted(frame.charged(), &words.claim);
        let is_committed = |record: &u32| self.run.report.owners[*record as usize].is_some();
        // A record that was written but never acknowledged isn't for sale any more.
        let is_left = |(record, count): &(u32, &u32)| **count == 0 && !frame.stuck.contains(record);
        let unclaimed = (0..).zip(&frame.claims).filter(is_left).count() as u32;
        let (is_over, errors) = (frame == self.run.report.last(), frame.harms[Harm::Errors]);
        let aside = match (refunds, frame.harms[Harm::Stuck]) {
            _ if app.settings.users == 0 => String::new(),
            (0, _) if unpaid > 0 => format!("{} not paid for", whole(unpaid)),
            (0, 0) if frame.harms[Harm::RejectedLate] > 0 => {
                format!("{} rejected after paying", whole(frame.harms[Harm::RejectedLate]))
            }
            // Nobody else comes for such a record, so it stays empty in the strip below.
            (0, 0) if app.settings.pick == Pick::Own && is_over && unclaimed > 0 && errors > 0 => {
                format!("{}, {} not {}", counted(errors, "error"), whole(unclaimed), words.claimed)
            }
            (0, 0) => format!("No {}", plural(&words.refund, 2)),
            (0, stuck) if frame.stuck.iter().all(is_committed) => counted(stuck, "unacknowledged write"),
            (0, stuck) => format!("{} stuck", counted(stuck, &words.record)),
            _ if unclaimed > 0 && frame.given_out() >= app.records() && !app.is_fungible() => {
                format!("{}, {} not {}", counted(refunds, &words.refund), whole(unclaimed), words.claimed)
            }
            _ => counted(refunds, &words.refund),
        };
        // A claim on an overdraft has no record, so the strip below has no dot for it.
        let unchecked =
            if frame.overdrawn > 0 { format!(" ({} unchecked)", whole(frame.overdrawn)) } else { String::new() };
        (
            Phrase::new(
                &format!("{}, ", counted(app.records(), &words.record)),
                &claims,
                &unchecked,
                self.tone_of_totals(refunds + unpaid > 0),
            ),
            aside,
        )
    }

    /// Totals that are right in themselves aren't a success in a run that misses its requirement.
    fn tone_of_totals(&self, are_bad: bool) -> Tone {
        match (are_bad, self.is_harmless()) {
            (true, _) => Tone::Bad,
            (false, true) => Tone::Ok,
            (false, false) => Tone::Plain,
        }
    }
}
