//! A statement of what was charged, posted or counted, and what it bought.

use netsplit_load::application::{Harm, Outcome, TransferOrder, UserRequest, Workload};
use netsplit_sim::base::SimTime;
use netsplit_view::stage::mechanisms::Tone;

use crate::design::outcome::Side;
use crate::design::outcome::subject::{NAMES, Subject, purchases_of};
use crate::design::words::{capital, dollars, plural, times, whole};

/// The most entries that a statement lists for one record or user. Its total counts them all.
const LINES_MAX: usize = 4;

/// An entry on a statement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub item: String,
    pub amount: String,
    /// Whether it is the entry that shouldn't be there, or the one that is missing.
    pub is_wrong: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Statement {
    pub heading: String,
    pub lines: Vec<Line>,
    /// What it comes to, such as "Charged twice".
    pub total: String,
    pub tone: Tone,
}

fn line(item: impl Into<String>, amount: impl Into<String>, is_wrong: bool) -> Line {
    Line { item: item.into(), amount: amount.into(), is_wrong }
}

/// An amount to the cent, without its sign: "$42.10".
pub(super) fn exactly(cents: i64) -> String {
    format!("${}.{:02}", whole((cents.abs() / 100) as u32), cents.abs() % 100)
}

/// A change of a balance: "−$42.10", "+$5.00" or "no change".
pub(super) fn change(cents: i64) -> String {
    match cents {
        0 => "no change".to_owned(),
        _ => format!("{}{}", if cents < 0 { '−' } else { '+' }, exactly(cents)),
    }
}

impl Side {
    /// The transfer that the request with this index asked for.
    pub(super) fn order(&self, request: usize) -> Option<&TransferOrder> {
        let all = &self.run.report.cases.transfers;
        all.get(all.binary_search_by_key(&(request as u32), |it| it.request).ok()?)
    }

    /// What a request's transfer did to the sender's balance and to the receiver's, in cents. `None` if an account is
    /// off by an amount that can't be traced to this transfer alone.
    pub(in crate::design::outcome) fn postings(&self, request: usize) -> Option<[i64; 2]> {
        let (order, cases) = (self.order(request)?, &self.run.report.cases);
        let posting = |side: usize, sign: i64| {
            let (account, due) = (order.accounts[side], if order.is_committed { sign * order.cents } else { 0 });
            let alike =
                || cases.transfers.iter().filter(|it| it.cents == order.cents && it.accounts.contains(&account));
            match cases.discrepancies[account as usize] {
                0 => Some(due),
                off => (off == sign * order.cents && alike().count() == 1).then_some(due + off),
            }
        };
        Some([posting(0, -1)?, posting(1, 1)?])
    }

    /// The statement as of `time`. `None` if the case has nothing to put on one.
    pub(super) fn statement(&self, time: SimTime) -> Option<Statement> {
        let (frame, words, main) = (self.run.report.last(), self.run.words(), self.main_request());
        let heading = format!("{}’s statement", NAMES[main.map_or(0, |it| it.0.name)]);
        let is_wrong = !self.is_harmless();
        let (heading, (lines, total)) = match (self.run.settings().workload, self.subject, self.harm) {
            (Workload::Count, ..) => {
                let (sent, counted) = (frame.sum(|it| it.arrived), frame.total as u32);
                let lines = vec![line("Sent", whole(sent), false), line("Counted", whole(counted), is_wrong)];
                let total =
                    if counted > sent { format!("{} too many", whole(counted - sent)) } else { "No extra".into() };
                (format!("Statement of {}", plural(&words.record, 2)), (lines, total))
            }
            (Workload::Transfer, ..) => match main.and_then(|(role, _)| self.transfer_lines(role.request)) {
                Some(entries) => ("The bank’s ledger".to_owned(), entries),
                None => {
                    let lines = vec![
                        line("Should change by", dollars(0), false),
                        line("Changed by", dollars(frame.total), is_wrong),
                    ];
                    ("All accounts together".to_owned(), (lines, self.requirement_result()))
                }
            },
            (Workload::Claim, Subject::Record(record), Harm::Duplicated) => {
                (format!("Statement for {} {}", words.record, record + 1), self.claim_lines(record, time))
            }
            (Workload::Claim, Subject::User(user), _) => (heading, self.purchase_lines(user, time)),
            (Workload::Claim, _, Harm::Duplicated) => {
                let entries = self.purchase_lines(main?.1.user, self.run.report.end());
                // A question with a sentence of its own may charge someone other than the user.
                (format!("Statement for {}’s request", NAMES[main?.0.name]), entries)
            }
            (Workload::Claim, ..) => (heading, self.payment_lines(main?.1)),
            (Workload::Feed | Workload::Chat, ..) => return None,
        };
        let is_known = self.subject == Subject::Everyone || time >= self.run.report.end() || lines.len() > 1;
        Some(Statement { heading, lines, total, tone: if is_known { self.verdict.tone() } else { Tone::Plain } })
    }

    /// An entry for each time that a record was acknowledged.
    fn claim_lines(&self, record: u32, time: SimTime) -> (Vec<Line>, String) {
        let words = self.run.words();
        let count = self.subject.events(&self.run).filter(|it| it.is_claim() && it.at <= time).count();
        let name = if self.run.app().is_fungible() { capital(&words.claim) } else { self.record_name(record) };
        let entry =
            |at: usize| line(if at > 0 { format!("{name}, again") } else { name.clone() }, &words.receipt, at > 0);
        let total = match count {
            0 => format!("Not {}", words.claimed),
            _ => format!("{} {}", capital(&words.claimed), times(count as u32)),
        };
        ((0..count.min(LINES_MAX)).map(entry).collect(), total)
    }

    /// An entry for each record that a user got, and for each payment that bought none.
    fn purchase_lines(&self, user: u32, time: SimTime) -> (Vec<Line>, String) {
        let (words, records) = (self.run.words(), purchases_of(&self.run, user, time));
        let is_paid_once = self.run.has_unpaid_duplicates();
        let entry = |(at, record): (usize, &Option<u32>)| {
            let item = match record {
                Some(_) if self.run.app().is_fungible() => capital(&words.claim) + if at > 0 { ", again" } else { "" },
                Some(record) => self.record_name(*record),
                None => format!("No {}", words.record),
            };
            let is_extra = if records.contains(&None) { record.is_none() } else { at > 0 };
            line(item, if is_paid_once && at > 0 { "not paid for" } else { &words.receipt }, is_extra)
        };
        let total = match records.len() {
            0 => "Not charged".to_owned(),
            count @ 2.. if is_paid_once => format!("Got {}", self.several_records(count)),
            count => format!("Charged {}", times(count as u32)),
        };
        (records.iter().enumerate().take(LINES_MAX).map(entry).collect(), total)
    }

    /// A request's payment, and what it bought.
    fn payment_lines(&self, request: &UserRequest) -> (Vec<Line>, String) {
        let words = self.run.words();
        let (is_served, is_wrong) = (request.outcome == Outcome::Served, !self.is_harmless());
        let has_paid = is_served || request.has_paid || self.has_crashed_payment(request.user);
        let got = match request.outcome {
            Outcome::Served => &words.claimed,
            Outcome::Rejected => "none left",
            Outcome::Abandoned => "left the checkout",
            Outcome::Error => "got an error",
            Outcome::Waiting | Outcome::Dropped => "no answer",
        };
        let item = if is_served { self.topic(request) } else { format!("No {}", words.record) };
        let total = match (has_paid, request.outcome) {
            (false, _) => "Not charged",
            (true, Outcome::Served) => "Paid for and delivered",
            (true, Outcome::Waiting) => "Paid, and still waiting",
            (true, _) => "Paid for nothing",
        };
        let payment = line("Payment", if has_paid { &words.receipt } else { "none" }, false);
        (vec![payment, line(item, got, is_wrong)], total.to_owned())
    }

    /// An entry for each time that a request's transfer changed a balance for good.
    fn transfer_lines(&self, request: usize) -> Option<(Vec<Line>, String)> {
        let (order, postings) = (self.order(request)?, self.postings(request)?);
        let mut lines = Vec::new();
        for (side, kind) in ["Debit", "Credit"].into_iter().enumerate() {
            let account = format!("{kind}, {} {}", self.run.words().record, order.accounts[side] + 1);
            let (count, each) = (postings[side].abs() / order.cents, postings[side].signum() * order.cents);
            let due = i64::from(order.is_committed);
            lines.extend((0..count.max(1)).map(|at| line(&account, change(each), at >= due && count > due)));
        }
        let total = match postings[0] + postings[1] {
            0 => "The entries balance".to_owned(),
            net => format!("{} {}", exactly(net), if net > 0 { "from nowhere" } else { "is missing" }),
        };
        Some((lines, total))
    }
}
