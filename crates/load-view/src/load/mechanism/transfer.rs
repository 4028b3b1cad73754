//! One transfer between two accounts, by two-phase commit or as a saga: its messages, its locks and who waits for them.

mod narration;
mod stage;
mod timeline;

use netsplit_load::details::{AccountState, Bank, FollowedTransfer, Lock, Vote};
use netsplit_load::settings::Writes;
use netsplit_view::stage::mechanisms::Tone;

use super::parts::PillStyle;
use super::{Mechanism, TimeAxis};
use crate::load::moment::SAMPLES_PER_SECOND;
use crate::load::units::whole;
use crate::load::{Area, Drawing, Moment, Narration};

/// The most accounts that each get a letter of their own.
const LETTERS: u32 = 26;

const REQUEST: PillStyle = ["mark-calm", "on-disc label"];
const AGREEMENT: PillStyle = ["solid tone-ok", "label centre on-solid"];
const REFUSAL: PillStyle = ["solid tone-bad", "label centre on-solid"];
const DECISION: PillStyle = ["ink", "label centre on-solid"];
const AWAITED: PillStyle = ["awaited filled", "label centre warn"];

/// The followed transfer at one moment.
#[derive(Debug)]
pub(super) struct Transfer {
    bank: Bank,
    /// The names of its two accounts, from left to right.
    names: [char; 2],
    is_saga: bool,
    is_coordinator_down: bool,
    has_reports: bool,
    /// The most reads that have waited for a drawn account during the last ten seconds.
    most_waiting: u32,
}

/// A message between the coordinator and one account's shard.
struct Message {
    text: String,
    /// The text for a phone.
    short: &'static str,
    style: PillStyle,
    /// The CSS classes of its arrow.
    wire: &'static str,
    /// Whether it has been sent, and its effect is still to come.
    is_pending: bool,
}

impl Message {
    fn new(text: &'static str, style: PillStyle, wire: &'static str) -> Self {
        Self { text: text.to_owned(), short: text, style, wire, is_pending: false }
    }

    /// One that a shard waits for in vain.
    fn is_missing(&self) -> bool {
        self.style == AWAITED
    }
}

/// An amount of money, with its cents unless they are zero.
fn dollars(cents: i64) -> String {
    let (sign, cents) = (if cents < 0 { "−" } else { "" }, cents.abs());
    let fraction = if cents % 100 == 0 { String::new() } else { format!(".{:02}", cents % 100) };
    format!("{sign}${}{fraction}", whole((cents / 100) as f64))
}

/// Whether the followed transfer holds the lock of the account at this position.
fn holds_lock(bank: &Bank, at: usize) -> bool {
    bank.transfer.is_some_and(|it| bank.accounts[at].lock == Some(Lock::Transfer(it.id)))
}

/// What a transfer adds to the account at this position.
fn change(transfer: &FollowedTransfer, at: usize) -> i64 {
    if at == transfer.sender { -transfer.amount } else { transfer.amount }
}

/// Names the accounts in the order in which transfers have shown them, so that a letter always means the same one. A bank
/// with more accounts than letters has A on the left and B on the right.
fn names_of(bank: &Bank, moment: &Moment) -> [char; 2] {
    let mut shown = Vec::new();
    if moment.settings.keys <= LETTERS {
        let banks = moment.samples.iter().filter_map(|it| it.details.bank.as_ref()).filter(|it| it.transfer.is_some());
        for key in banks.flat_map(|it| it.accounts).map(|account| account.key) {
            if !shown.contains(&key) {
                shown.push(key);
            }
        }
    }
    [0, 1].map(|at| char::from(b'A' + shown.iter().position(|key| *key == bank.accounts[at].key).unwrap_or(at) as u8))
}

impl Transfer {
    pub(super) fn of(moment: &Moment) -> Option<Self> {
        let accounts = moment.last(10).0.iter().filter_map(|it| it.details.bank.as_ref()).flat_map(|it| it.accounts);
        let bank = *moment.sample().details.bank.clone()?;
        Some(Self {
            most_waiting: accounts.map(|it| it.waiting_reads).max().unwrap_or(0),
            names: names_of(&bank, moment),
            bank,
            is_saga: moment.settings.writes == Writes::Saga,
            is_coordinator_down: moment.sample().gauges.is_coordinator_down,
            has_reports: !moment.settings.report_every.is_zero(),
        })
    }

    fn account(&self, at: usize) -> &AccountState {
        &self.bank.accounts[at]
    }

    /// The name of the account with this key.
    fn name_of(&self, key: u32) -> char {
        self.names[usize::from(self.account(1).key == key)]
    }

    /// Whether an account's shard was asked to prepare, debit or credit it, and its answer.
    fn request(&self, at: usize) -> (bool, Option<Vote>) {
        self.bank.transfer.map_or((false, None), |it| {
            let side = usize::from(at != it.sender);
            (it.progress.asked[side], it.progress.votes[side])
        })
    }

    fn decision(&self) -> Option<bool> {
        self.bank.transfer?.progress.decision
    }

    /// The request to an account's shard, its answer and the decision, as far as they have been sent.
    fn messages(&self, at: usize) -> [Option<Message>; 3] {
        let ((true, vote), Some(transfer)) = (self.request(at), self.bank.transfer) else { return [None, None, None] };
        let (is_sender, is_locked, is_up) =
            (at == transfer.sender, holds_lock(&self.bank, at), !self.is_coordinator_down);
        let short = match (self.is_saga, is_sender) {
            (false, _) => "1. prepare",
            (true, true) => "1. debit",
            (true, false) => "2. credit",
        };
        let request = Message {
            text: format!(
                "{short} {} {} {}",
                self.names[at],
                if is_sender { "−" } else { "+" },
                dollars(transfer.amount)
            ),
            is_pending: is_up && vote.is_none() && self.decision().is_none(),
            ..Message::new(short, REQUEST, "wire")
        };
        let answer = match (vote, self.is_saga) {
            (Some(Vote::Yes), true) => Some(Message::new("done", AGREEMENT, "wire toned tone-ok")),
            (Some(Vote::No), true) => Some(Message::new("declined", REFUSAL, "wire toned tone-bad")),
            (Some(Vote::Yes), _) => {
                Some(Message { short: "2. yes", ..Message::new("2. vote yes", AGREEMENT, "wire toned tone-ok") })
            }
            (Some(Vote::No), _) => {
                Some(Message { short: "2. no", ..Message::new("2. vote no", REFUSAL, "wire toned tone-bad") })
            }
            (Some(Vote::Missing), _) => Some(Message::new("no vote", AWAITED, "awaited")),
            (None, false) if is_locked && !is_up => {
                Some(Message { short: "2. lost", ..Message::new("2. vote lost", AWAITED, "awaited") })
            }
            (None, _) => None,
        };
        let sent = |text, is_pending| {
            let is_commit = self.decision() == Some(true);
            let (style, wire) =
                if is_commit { (DECISION, "wire toned tone-plain") } else { (REFUSAL, "wire toned tone-bad") };
            Some(Message { is_pending, ..Message::new(text, style, wire) })
        };
        let decision = match (self.decision(), self.is_saga) {
            (Some(false), true) if is_sender => sent("3. refund", is_up && !transfer.is_finished),
            (_, true) => None,
            (Some(true), _) => sent("3. commit", is_up && is_locked),
            (Some(false), _) => sent("3. abort", is_up && is_locked),
            (None, _) if is_locked && answer.is_some() => {
                Some(Message { short: "3. decision?", ..Message::new("3. commit or abort?", AWAITED, "awaited") })
            }
            (None, _) => None,
        };
        [Some(request), answer, decision]
    }

    /// What the transfer has done on an account's shard, in a few words.
    fn status(&self, moment: &Moment, at: usize) -> Option<(String, Tone)> {
        let (transfer, (is_asked, vote)) = (self.bank.transfer?, self.request(at));
        let (text, tone) = match (self.is_saga, vote, self.decision()) {
            _ if !is_asked || self.account(at).balance.is_none() => return None,
            (true, _, Some(false)) if at == transfer.sender && transfer.is_finished => ("Refunded", Tone::Plain),
            (true, Some(Vote::Yes), _) if at == transfer.sender => ("Debited", Tone::Ok),
            (true, Some(Vote::Yes), _) => ("Credited", Tone::Ok),
            (true, Some(Vote::No), _) => ("Declined", Tone::Bad),
            (true, ..) => return None,
            _ if holds_lock(&self.bank, at) && self.is_coordinator_down => {
                let held = moment.samples.iter().rev().map_while(|sample| sample.details.bank.as_deref());
                let held = held.take_while(|bank| bank.transfer.is_some_and(|it| it.id == transfer.id));
                // A shard that has lost all its nodes for a while has still been in doubt.
                let held = held.take_while(|bank| holds_lock(bank, at) || bank.accounts[at].balance.is_none());
                let seconds = held.count() / SAMPLES_PER_SECOND;
                let text = if seconds == 0 { "In doubt".to_owned() } else { format!("In doubt for {seconds} s") };
                return Some((text, Tone::Wait));
            }
            _ if holds_lock(&self.bank, at) => ("Prepared", Tone::Wait),
            (_, Some(Vote::No), _) => ("Voted no", Tone::Bad),
            // With a rule switched off, the shard may not have done what the coordinator decided.
            _ if !moment.scenario.breaks.is_empty() => return None,
            (.., Some(true)) => ("Committed", Tone::Ok),
            (.., Some(false)) => ("Aborted", Tone::Plain),
            (.., None) => return None,
        };
        Some((text.to_owned(), tone))
    }

    /// What the coordinator is working on.
    fn subject(&self) -> String {
        self.bank.transfer.map_or("No transfer in progress".to_owned(), |it| {
            format!("Transfer {} from {} to {}", dollars(it.amount), self.names[it.sender], self.names[1 - it.sender])
        })
    }

    /// The two rows of the coordinator's card, each with a name and a value.
    fn records(&self) -> [(&'static str, String, Tone); 2] {
        let Some(FollowedTransfer { progress, .. }) = self.bank.transfer else {
            let names = if self.is_saga { ["Debit", "Credit"] } else { ["Votes", "Decision"] };
            return names.map(|name| (name, "–".to_owned(), Tone::Plain));
        };
        if self.is_saga {
            return [("Debit", 0), ("Credit", 1)].map(|(name, side)| {
                match (progress.votes[side], progress.asked[side]) {
                    (Some(Vote::Yes), _) => (name, "done".to_owned(), Tone::Ok),
                    (Some(_), _) => (name, "declined".to_owned(), Tone::Bad),
                    (None, true) => (name, "sent".to_owned(), Tone::Wait),
                    (None, false) => (name, "not sent".to_owned(), Tone::Plain),
                }
            });
        }
        let vote = |at: usize| match self.request(at).1 {
            Some(Vote::Yes) => "yes",
            Some(Vote::No) => "no",
            _ => "–",
        };
        let votes = if progress.asked[0] { format!("{}, {}", vote(0), vote(1)) } else { "not asked".to_owned() };
        let (decision, tone) = match progress.decision {
            Some(true) => ("commit", Tone::Ok),
            Some(false) => ("abort", Tone::Bad),
            None if progress.is_commit_logged => ("commit, unsent", Tone::Wait),
            None if self.is_coordinator_down => ("none logged", Tone::Wait),
            None => ("none yet", Tone::Plain),
        };
        [("Votes", votes, Tone::Plain), ("Decision", decision.to_owned(), tone)]
    }
}

impl Mechanism for Transfer {
    fn height(&self, moment: &Moment, width: f64) -> f64 {
        stage::height(self, moment, width)
    }

    fn draw(&self, moment: &Moment, drawing: &mut Drawing, stage: Area) {
        stage::draw(self, moment, drawing, stage);
    }

    fn low_height(&self, _: &Moment) -> f64 {
        stage::low_height(self)
    }

    fn draw_low(&self, moment: &Moment, drawing: &mut Drawing, stage: Area) {
        stage::draw_compact(self, moment, drawing, stage, true);
    }

    fn draw_timeline(&self, moment: &Moment, drawing: &mut Drawing, axis: TimeAxis) {
        timeline::draw(self, moment, drawing, axis);
    }

    fn draw_thumbnail(&self, _: &Moment, drawing: &mut Drawing, card: Area) {
        stage::draw_thumbnail(self, drawing, card);
    }

    fn narration(&self, moment: &Moment) -> Narration {
        narration::of(self, moment)
    }
}
