//! The card of one run's outcome: a large ticket with the harm on it, what caused it, and the totals.

use netsplit_load::application::{Frame, Harm, RecordEventKind, SiteCounts, Workload};
use netsplit_load_view::load::drawing::{Drawing, Phrase, circle};
use netsplit_load_view::load::units::duration;
use netsplit_session::lesson::region;
use netsplit_sim::base::SimTime;

use super::Side;
use super::subject::{NAMES, Subject, purchases_of};
use crate::design::stage::{Picture, cells};
use crate::design::words::{capital, dollars, times, whole};
use crate::design::{Strip, Verdict};

/// A function that reads one number, such as the errors, from the counts of a site's users.
type SiteCount = fn(&SiteCounts) -> u32;

/// The most users or records that an outcome card lists by name. The rest are only counted.
const CLAIMANTS_MAX: usize = 4;
/// The pixels of an outcome card's width that its padding and its large figure take, leaving the rest for its body.
const BESIDE_BODY: f64 = 190.0;

/// An entry in the list on an outcome card: a user who was given the featured record, or a purchase of the featured
/// user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claimant {
    /// The index that selects the user's name and colour; `None` if the entry is a record.
    pub user: Option<usize>,
    pub name: String,
    /// The text under the name, such as "paid" or "walked away".
    pub note: String,
    /// Whether it stands for a charge. `false` for the user who left a record stuck.
    pub(super) is_claim: bool,
}

/// One bar of the horizontal bar chart on an outcome card.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub label: String,
    /// The bar's length as a fraction of the full width, from 0 to 1.
    pub share: f64,
    /// The bar's value as displayed, such as "12 of 100 failed".
    pub text: String,
    /// Whether it is highlighted as showing a missed requirement.
    pub is_bad: bool,
}

/// The illustration on an outcome card, beside its large figure.
#[derive(Clone, Debug, PartialEq)]
pub enum Body {
    /// A list of the users who were given one record, or of the records that one user was charged for.
    Claimants {
        /// The entries that are listed by name.
        shown: Vec<Claimant>,
        /// How many further entries are left out.
        more: u32,
    },
    /// A bar chart, with the position of a limit marker, if any, as a fraction of the full width.
    Bars(Vec<Bar>, Option<f64>),
    /// A drawing: a grid of dots for the users, or of tiles for the shards.
    Picture(Picture),
}

/// The content of the card that presents one run's result: the verdict on a requirement, a large figure with an
/// illustration, the cause, and the totals.
#[derive(Clone, Debug, PartialEq)]
pub struct OutcomeCard {
    /// "Before", "After" or "Result".
    pub title: &'static str,
    /// The run's options for the choices that the candidate changed or, if there are none, the trial's name.
    pub subtitle: String,
    pub verdict: Verdict,
    /// The verdict in a few words.
    pub result: String,
    /// The word above the large figure, such as "Ticket". Empty if the card is about all users together.
    pub label: String,
    /// The large figure: a record's number, a user's name, or the count of a bad outcome.
    pub figure: String,
    /// The words under the large figure, such as "sold twice".
    pub caption: String,
    pub body: Body,
    /// The users whose avatars precede `remark`, as indexes for `Claimant::name_of`.
    pub about: Vec<usize>,
    /// A line on how the users fared. Empty until playback reaches the end.
    pub remark: Phrase,
    /// Why the bad outcome happened, or why it didn't. Empty until playback reaches the end.
    pub cause: String,
    /// The run's totals so far, such as "20 tickets, 23 sales".
    pub totals: Phrase,
    /// A short note beside the totals, such as "3 refunds" or "No errors".
    pub aside: String,
    /// The row that shows the state of each record, with the featured one marked.
    pub strip: Strip,
}

impl Claimant {
    /// The display name of the user with this index in an outcome's example: "Alice" for 0, "Bob" for 1, and so on.
    #[must_use]
    pub fn name_of(user: usize) -> &'static str {
        NAMES[user]
    }
}

impl Side {
    /// Builds the card that presents this run's result as of the simulated `time`. `width` is the card's, in pixels.
    pub(super) fn card(&self, title: &'static str, subtitle: String, time: SimTime, width: f64) -> OutcomeCard {
        let (run, words, requirement) = (&self.run, self.run.words(), self.requirement());
        let (index, is_over) = (run.report.index_at(time), time >= run.report.end());
        let frame = &run.report.frames[index];
        let ((label, figure, caption), body, marked) = match self.subject {
            Subject::Record(record) => {
                let (caption, body) = self.record(record, time);
                ((capital(&words.record), (record + 1).to_string(), caption), body, Some(record))
            }
            Subject::User(user) => {
                let records = purchases_of(run, user, time);
                let is_paid_once = run.has_unpaid_duplicates();
                let claimant = |(at, record): (usize, &Option<u32>)| Claimant {
                    user: None,
                    name: match record {
                        Some(record) => format!("{} {}", capital(&words.record), record + 1),
                        None => format!("No {}", words.record),
                    },
                    note: if is_paid_once && at > 0 { "not paid for".to_owned() } else { words.receipt.clone() },
                    is_claim: true,
                };
                let caption = match records.len() {
                    0 => "not charged".to_owned(),
                    count @ 2.. if is_paid_once => format!("got {}", self.several_records(count)),
                    count => format!("charged {}", times(count as u32)),
                };
                (
                    (capital(&words.user), NAMES[0].to_owned(), caption),
                    claimants(records.iter().enumerate().map(claimant)),
                    records.last().copied().flatten(),
                )
            }
            Subject::Everyone => {
                let (figure, caption) = self.figure(index);
                ((String::new(), figure, caption), self.everyone(index, width - BESIDE_BODY), None)
            }
        };
        let (about, remark) = if is_over { self.remark() } else { (Vec::new(), "".into()) };
        let (totals, aside) = self.totals(frame);
        OutcomeCard {
            title,
            subtitle,
            verdict: self.verdict,
            result: match self.verdict {
                Verdict::Missed => requirement.missed.clone(),
                Verdict::Lucky => "Only by luck".to_owned(),
                Verdict::Met => requirement.met.clone(),
            },
            label,
            figure,
            caption,
            body,
            about,
            remark,
            cause: if is_over { self.cause() } else { String::new() },
            totals,
            aside,
            strip: run.strip(index, marked),
        }
    }

    /// The caption for one record as of `time`, such as "sold twice", and the list of the users who were given it.
    fn record(&self, record: u32, time: SimTime) -> (String, Body) {
        let (run, words, cast) = (&self.run, self.run.words(), self.subject.cast(&self.run));
        let so_far = || self.subject.events(run).filter(|it| it.at <= time);
        let claimant = |user: u32, note: &str, is_claim: bool| {
            let at = cast.iter().position(|it| *it == user).unwrap_or(NAMES.len() - 1);
            Claimant { user: Some(at), name: NAMES[at].to_owned(), note: note.to_owned(), is_claim }
        };
        let mut all: Vec<Claimant> =
            so_far().filter(|it| it.is_claim()).map(|it| claimant(it.user, &words.receipt, true)).collect();
        let (count, is_over) = (all.len() as u32, time >= run.report.end());
        let caption = match (self.harm, count) {
            (Harm::Stuck, _) if is_over && !self.is_harmless() => {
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
            (Harm::Lost, _) if is_over && !self.is_harmless() => format!("{}, then lost", words.claimed),
            (Harm::Stale, _) if is_over && !self.is_harmless() => format!("shown as “{}”", words.free),
            (_, 0) => format!("not {}", words.claimed),
            _ => format!("{} {}", words.claimed, times(count)),
        };
        (caption, claimants(all.into_iter()))
    }

    /// The illustration of the bad outcome across all users at the frame `index`: bars, or a grid of dots or shards
    /// that fits in `width` pixels.
    fn everyone(&self, index: usize, width: f64) -> Body {
        let (run, app) = (&self.run, self.run.app());
        let (frame, sample) = (&run.report.frames[index], &run.report.samples[index]);
        let (harmed, among): (SiteCount, SiteCount) = match self.harm {
            Harm::Unavailable => (|it| it.failed_reads, |it| it.readers),
            Harm::Stale => (|it| it.stale_reads, |it| it.readers),
            Harm::Slow => (|it| it.slow, |it| it.arrived + it.readers),
            Harm::Lost => (|it| it.dropped, |it| it.arrived),
            Harm::Waiting => (SiteCounts::waiting, |it| it.arrived),
            Harm::Unsold => (|it| it.rejected + it.errors, |it| it.arrived),
            Harm::Undelivered | Harm::Reordered => (|it| it.errors, |it| it.served),
            _ => (|it| it.errors, |it| it.arrived),
        };
        let pair = |bars: [(&str, i64, String); 2]| {
            let most = bars.iter().map(|bar| bar.1).max().unwrap_or(0).max(1) as f64;
            let bar = |(at, (label, value, text)): (usize, (&str, i64, String))| Bar {
                label: label.to_owned(),
                share: value as f64 / most,
                text,
                is_bad: at == 1 && !self.is_harmless(),
            };
            Body::Bars(bars.into_iter().enumerate().map(bar).collect(), None)
        };
        let served = frame.sum(|it| it.served);
        match (self.harm, app.settings.workload) {
            // Where some slow requests are tolerated, their number decides, and the longest wait says nothing.
            (Harm::Slow, _) if self.requirement().at_most == 0 => self.waits(frame),
            (Harm::Lost | Harm::Duplicated, Workload::Count) => {
                pair([("Accepted", served.into(), whole(served)), ("Counted", frame.total, whole(frame.total as u32))])
            }
            (Harm::Lost | Harm::Duplicated, Workload::Transfer) => {
                pair([("Should be", 0, dollars(0)), ("Net change", frame.total.abs(), dollars(frame.total))])
            }
            (Harm::Lost, _) if app.is_fungible() => {
                let (all, kept) = (frame.given_out(), frame.given_out().saturating_sub(frame.harms[Harm::Lost]));
                pair([("Acknowledged", all.into(), whole(all)), ("Recorded", kept.into(), whole(kept))])
            }
            (Harm::Oversold, _) => {
                let (records, given) = (app.records(), frame.given_out());
                pair([("There are", records.into(), whole(records)), ("Given out", given.into(), whole(given))])
            }
            (Harm::Errors, _) if app.shards() > 1 && app.settings.workload == Workload::Count => {
                Body::Picture(cells(sample, width.min(420.0)))
            }
            (Harm::Errors | Harm::Unavailable | Harm::Stale | Harm::Unsold | Harm::Slow, _) if app.sites.len() > 1 => {
                let bar = |(at, site): (usize, &SiteCounts)| {
                    let (count, all) = (harmed(site), among(site));
                    // Beside a success such as "Every like counts", a bare "0 of 100" would read as none.
                    let what = if matches!(self.harm, Harm::Errors | Harm::Unavailable) { " failed" } else { "" };
                    let text = format!("{} of {}{what}", whole(count), whole(all));
                    Bar {
                        label: self.site_name(at),
                        share: f64::from(count) / f64::from(all.max(1)),
                        text,
                        is_bad: !self.is_harmless(),
                    }
                };
                Body::Bars(frame.sites.iter().enumerate().map(bar).collect(), None)
            }
            _ => Body::Picture(dots(
                frame.harms[self.harm].max(frame.sum(harmed) * u32::from(self.harm == Harm::Waiting)),
                run.report.last().sum(among),
                width,
            )),
        }
    }

    /// The label for the users of the site with index `at`: the name of their region if they are remote, and otherwise
    /// the site's own name.
    fn site_name(&self, at: usize) -> String {
        let site = &self.run.app().sites[at];
        site.users_in.as_deref().and_then(region).map_or(site.name.clone(), |it| it.name.to_owned())
    }

    /// A bar chart of the longest wait at each site so far, with a marker at the latency target.
    fn waits(&self, frame: &Frame) -> Body {
        let (run, app) = (&self.run, self.run.app());
        let target = app.settings.target.0 as f64;
        let most =
            run.report.last().sites.iter().map(|it| it.longest_wait.0 as f64).fold(target * 1.25, f64::max).max(1.0);
        let bar = |(at, site): (usize, &SiteCounts)| {
            let wait = site.longest_wait.0 as f64;
            let label = match app.sites.len() {
                1 => format!("Limit {}", duration(target / 1e6)),
                _ => self.site_name(at),
            };
            Bar {
                label,
                share: wait / most,
                text: format!("up to {}", duration(wait / 1e6)),
                is_bad: wait > target && !self.is_harmless(),
            }
        };
        Body::Bars(frame.sites.iter().enumerate().map(bar).collect(), Some(target / most))
    }
}

/// An outcome card's list of users or records: the first `CLAIMANTS_MAX` by name, and a count of the rest.
fn claimants(all: impl Iterator<Item = Claimant>) -> Body {
    let mut shown: Vec<Claimant> = all.collect();
    let more = shown.len().saturating_sub(CLAIMANTS_MAX) as u32;
    shown.truncate(CLAIMANTS_MAX);
    Body::Claimants { shown, more }
}

/// Draws `all` users as a grid of at most 100 dots that fits in `width` pixels. The share of `harmed` users comes first
/// and is highlighted, rounded up so that even one of them gets a dot.
fn dots(harmed: u32, all: u32, width: f64) -> Picture {
    let each = all.div_ceil(100).max(1);
    let count = all.div_ceil(each).max(1);
    let bad = harmed.div_ceil(each).min(count);
    let (columns, widest) = if width >= 200.0 { (20, 22.0) } else { (10, 14.0) };
    let pitch = (width / f64::from(columns)).min(widest);
    let dot = |at: u32| {
        circle((pitch * (f64::from(at % columns) + 0.5), pitch * (f64::from(at / columns) + 0.5)), pitch * 0.36)
    };
    let mut drawing = Drawing::default();
    drawing.path("mark-failing", (0..bad).map(dot).collect());
    drawing.path("expired", (bad..count).map(dot).collect());
    let mut height = pitch * f64::from(count.div_ceil(columns));
    if each > 1 {
        drawing.text("mute", (2.0, height + 12.0), format!("1 dot = up to {}", whole(each)));
        height += 16.0;
    }
    Picture { drawing, size: (pitch * f64::from(columns), height) }
}
