//! The card of one run's outcome: a drawing of one case, its cause, and how often it happened.

use netsplit_load::application::{Frame, Harm, Workload};
use netsplit_load_view::load::drawing::Phrase;
use netsplit_sim::base::SimTime;

use super::subject::{Subject, purchases_of};
use super::{Body, Person, Side};
use crate::design::words::{counted, whole};
use crate::design::{Strip, Verdict};

/// The padding on both sides of a card together, in pixels.
const PADDING: f64 = 36.0;

/// How often a harm happened.
#[derive(Clone, Debug, PartialEq)]
pub struct Frequency {
    pub count: u32,
    /// How many chances there were in the whole run.
    pub among: u32,
    /// "80 of 240 messages are out of order".
    pub text: Phrase,
}

/// The content of the card that presents one run's result.
#[derive(Clone, Debug, PartialEq)]
pub struct OutcomeCard {
    /// "Before", "After" or "Result".
    pub title: &'static str,
    /// The run's options for the choices that the candidate changed or, if there are none, the trial's name.
    pub subtitle: String,
    pub verdict: Verdict,
    /// The verdict in a few words.
    pub result: String,
    pub body: Body,
    /// The users whose avatars precede `remark`.
    pub about: Vec<Person>,
    /// Under a ticket, a line on how the other users fared. Empty until playback reaches the end.
    pub remark: Phrase,
    /// Why the bad outcome happened, or why it didn't. Empty until playback reaches the end.
    pub cause: String,
    pub frequency: Frequency,
    /// The run's totals so far, such as "20 tickets, 23 sales".
    pub totals: Phrase,
    /// A short note beside the totals, such as "3 refunds" or "No errors".
    pub aside: String,
    /// The row that shows the state of each record, with the featured one marked. Empty unless the drawing is about one.
    pub strip: Strip,
}

impl Side {
    /// Builds the card that presents this run's result as of the simulated `time`. `width` is the card's, in pixels.
    pub(super) fn card(&self, title: &'static str, subtitle: String, time: SimTime, width: f64) -> OutcomeCard {
        let run = &self.run;
        let (index, is_over) = (run.report.index_at(time), time >= run.report.end());
        let (frame, body) = (&run.report.frames[index], self.body(time, width - PADDING));
        let strip = match (&body, self.subject) {
            (Body::Ticket(_) | Body::Statement(_), Subject::Record(record)) => run.strip(index, Some(record)),
            (Body::Statement(_), Subject::User(user)) => {
                run.strip(index, purchases_of(run, user, time).last().copied().flatten())
            }
            (Body::Statement(_), _) if self.harm == Harm::Duplicated => run.strip(index, None),
            (Body::Ticket(_), _) => run.strip(index, None),
            _ => Strip::default(),
        };
        let has_remark = is_over && matches!(body, Body::Ticket(_));
        let (about, remark) = if has_remark { self.remark() } else { (Vec::new(), "".into()) };
        let (totals, aside) = self.totals(frame);
        OutcomeCard {
            title,
            subtitle,
            verdict: self.verdict,
            result: self.requirement_result(),
            body,
            about: about.into_iter().map(Person).collect(),
            remark,
            cause: if is_over { self.cause() } else { String::new() },
            frequency: self.frequency(frame),
            totals,
            aside,
            strip,
        }
    }

    /// The verdict in a few words.
    pub(super) fn requirement_result(&self) -> String {
        let it = self.requirement();
        if self.verdict.is_met() { &it.met } else { &it.missed }.clone()
    }

    /// The noun for one successful write, such as "sale" or "like".
    pub(super) fn write_noun(&self) -> &str {
        let words = self.run.words();
        match self.run.settings().workload {
            Workload::Claim => &words.claim,
            Workload::Count => &words.record,
            Workload::Transfer | Workload::Feed | Workload::Chat => &words.user,
        }
    }

    /// How many chances the harm had in the whole run, what they are, and whether each case of it is one of them.
    fn chances(&self) -> (u32, &str, bool) {
        let (run, words, frame) = (&self.run, self.run.words(), self.run.report.last());
        let (writers, readers) = (frame.sum(|it| it.arrived), frame.sum(|it| it.readers));
        let reads = || self.requests().iter().filter(|it| it.is_reader || it.seen.is_some()).count() as u32;
        match (self.harm, run.settings().workload) {
            (Harm::Lost | Harm::Duplicated, Workload::Transfer) => {
                let cents: i64 = run.report.cases.transfers.iter().map(|it| it.cents).sum();
                ((cents / 100) as u32, "transferred dollar", false)
            }
            (Harm::Oversold, _) if run.app().is_fungible() || frame.overdrawn > 0 => {
                (frame.given_out(), self.write_noun(), false)
            }
            (Harm::Oversold | Harm::Stuck, _) => (run.app().records(), &words.record, true),
            (Harm::Lost, _) if frame.sum(|it| it.dropped) > 0 || self.is_about_queue() => (writers, &words.user, true),
            (Harm::Lost | Harm::Undelivered, _) => (frame.sum(|it| it.served), self.write_noun(), true),
            (Harm::Duplicated, _) => (frame.sum(|it| it.served), self.write_noun(), false),
            (Harm::Unavailable | Harm::Stale, _) => (reads(), &words.reader, true),
            (Harm::Slow, _) if writers == 0 => (readers, &words.reader, true),
            (Harm::Slow, _) => (writers + readers, if readers == 0 { &words.user } else { "request" }, true),
            (harm, _) => (writers, &words.user, harm != Harm::Unsold),
        }
    }

    fn frequency(&self, frame: &Frame) -> Frequency {
        let (count, (among, noun, is_subset)) = (self.run.records_with(self.harm, frame), self.chances());
        let sentence = self.run.sentence(self.harm, frame);
        let (figure, rest) = sentence.split_once(' ').unwrap_or_default();
        let (figure, rest) = match count {
            0 if self.run.settings().workload == Workload::Transfer && !is_subset => {
                ("No cases".to_owned(), format!("among {}", counted(frame.sum(|it| it.arrived), "transfer")))
            }
            0 => ("No cases".to_owned(), format!("among {}", counted(among, noun))),
            2.. if is_subset && count <= among && figure == whole(count) => {
                (format!("{figure} of {}", whole(among)), rest.to_owned())
            }
            _ => (figure.to_owned(), rest.to_owned()),
        };
        Frequency { count, among, text: Phrase::new("", &figure, &format!(" {rest}"), self.verdict.tone()) }
    }
}
