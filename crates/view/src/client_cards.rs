//! Client cards: each client's name, its last request in plain language, and the response.

mod causes;
mod counters;
mod stale_and_lost;

pub use causes::{ExplanationStep, explain_bad_response};
pub use counters::{ResponseCounter, response_counters};
pub use stale_and_lost::is_stale_read;
pub(crate) use stale_and_lost::{is_still_served, lost_writes, lost_writes_since};

use netsplit_sim::base::{ClientId, NodeId, OpId, SimDuration};
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::Outcome;

use crate::describe::{Names, describe_action, format_tenths, possessive, short_outcome, unquoted};
use crate::locks::wording::is_background;
use crate::playback::Playback;
use crate::stage::{Hue, SeenBy, WriteColours};
use crate::trace_index::OperationSpan;

/// The content of the card that shows a client in the cluster diagram: its name, last request and response, as in
/// "Alice", "sets the price to 7", "ok".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientCardContent {
    pub client: ClientId,
    pub name: String,
    /// The colour of the value that this client last wrote.
    pub hue: Hue,
    /// The client's last request, in plain language.
    pub request: String,
    /// The response to that request, in plain language.
    pub response: String,
    pub status: ResponseStatus,
}

/// How a client's request turned out, which determines the colour of its response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResponseStatus {
    /// There is no request, or it is too early to expect a response.
    Idle,
    Ok,
    /// The request definitely had no effect.
    Rejected,
    /// The response is taking longer than it should.
    Overdue,
    /// The request timed out, so it may or may not have been applied.
    Unknown,
    /// A read returned a value that had already been overwritten.
    Stale,
    /// An acknowledged write was later lost or undone.
    Lost,
}

impl ResponseStatus {
    /// The CSS class of its colour.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Self::Idle => "idle",
            Self::Ok => "ok",
            Self::Rejected => "refused",
            Self::Overdue => "waits",
            Self::Unknown => "unknown",
            Self::Stale => "stale",
            Self::Lost => "broken",
        }
    }
}

/// How long a request can be pending before it is shown as having no response. A response usually takes about 100 ms.
pub const OVERDUE_AFTER: SimDuration = SimDuration::from_millis(250);

/// The response on the card of an overdue request, without the waiting time.
pub const OVERDUE_LABEL: &str = "no answer";

/// The cards that show each client's last request and response at the playback position, from the viewpoint `seen_by`:
/// a client sees only its own, and a node sees none.
#[must_use]
pub fn cards_at_cursor(playback: &Playback, colours: &WriteColours, seen_by: SeenBy) -> Vec<ClientCardContent> {
    let lost = if seen_by == SeenBy::Observer { lost_writes(playback) } else { Vec::new() };
    let run = CardBuilder { playback, colours, lost_writes: lost, is_observer: seen_by == SeenBy::Observer };
    let all = (0..playback.session().cluster().config().clients.len()).map(|slot| ClientId(slot as u8));
    all.filter(|client| seen_by.can_see((*client).into())).map(|client| run.card(client)).collect()
}

/// A client's request and its outcome, in a word each, for a list of recent requests: "7", "gone".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestSummary {
    pub request: String,
    pub outcome: String,
    pub status: ResponseStatus,
}

/// How many of a client's recent requests are listed, which is as many as fit on one line.
const MAX_SUMMARIES: usize = 4;

/// Summaries of a client's last few requests before the playback position, oldest first.
#[must_use]
pub fn recent_requests(playback: &Playback, client: ClientId) -> Vec<RequestSummary> {
    let run = CardBuilder {
        playback,
        colours: &WriteColours::default(),
        lost_writes: lost_writes(playback),
        is_observer: true,
    };
    let receipt = |op_span: &OperationSpan| {
        let (told, status) = match run.response(op_span) {
            _ if run.lost_writes.contains(&op_span.op) => ("gone".to_owned(), ResponseStatus::Lost),
            (_, ResponseStatus::Overdue) => ("waits".to_owned(), ResponseStatus::Overdue),
            told => told,
        };
        let update = &op_span.operation.update;
        RequestSummary {
            request: update.written().map_or_else(|| update.word().to_owned(), unquoted),
            outcome: told,
            status,
        }
    };
    let mut all: Vec<RequestSummary> = requests_of(playback, client).take(MAX_SUMMARIES).map(receipt).collect();
    all.reverse();
    all
}

/// Builds the cards that show each client's last request and response, from the run at the playback position.
struct CardBuilder<'a> {
    playback: &'a Playback,
    colours: &'a WriteColours,
    /// The acknowledged writes that were lost or undone.
    lost_writes: Vec<OpId>,
    /// Whether the viewpoint is the omniscient observer.
    is_observer: bool,
}

/// A client's requests before the playback position, newest first, without background ones.
fn requests_of(playback: &Playback, client: ClientId) -> impl Iterator<Item = &OperationSpan> {
    let (all, seen) = (playback.trace_index().operations(), playback.records_at_cursor());
    let before = all[..all.partition_point(|op_span| op_span.record.0 < seen)].iter().rev();
    before.filter(move |op_span| op_span.client == client && !is_background(op_span))
}

impl CardBuilder<'_> {
    /// Builds the card that shows a client's last request and response, or its last acknowledged write if that was
    /// lost.
    fn card(&self, client: ClientId) -> ClientCardContent {
        let name = Names::new(self.playback.session().cluster().config()).client(client);
        let last_write = requests_of(self.playback, client).find(|op_span| !op_span.operation.update.is_read());
        let hue =
            last_write.filter(|_| self.is_observer).map_or(Hue::Neutral, |op_span| self.colours.hue_of(op_span.op));
        if self.playback.session().cluster().is_asleep(client) {
            return ClientCardContent {
                client,
                name,
                hue,
                request: "sleeps".to_owned(),
                response: "z z z".to_owned(),
                status: ResponseStatus::Idle,
            };
        }
        // A lost write matters more than anything that the client has read since.
        let seen = self.playback.records_at_cursor();
        let is_acked_write = |op_span: &&OperationSpan| {
            let end = op_span.ended.as_ref().filter(|(end, _)| end.record.0 < seen);
            !op_span.operation.update.is_read() && matches!(end, Some((_, Outcome::Ok { swapped: true, .. })))
        };
        let broken = requests_of(self.playback, client)
            .find(is_acked_write)
            .filter(|op_span| self.lost_writes.contains(&op_span.op));
        let Some(op_span) = broken.or_else(|| requests_of(self.playback, client).next()) else {
            return ClientCardContent {
                client,
                name,
                hue,
                request: String::new(),
                response: String::new(),
                status: ResponseStatus::Idle,
            };
        };
        let action = unquoted(&describe_action(&op_span.operation, &self.playback.session().scenario().story.things));
        let (told, status) = match broken {
            Some(op_span) if is_still_served(self.playback, op_span) => {
                ("ok, for now".to_owned(), ResponseStatus::Unknown)
            }
            Some(op_span) => (describe_lost_write(&op_span.operation.update, &name), ResponseStatus::Lost),
            None => self.response(op_span),
        };
        ClientCardContent { client, name, hue, request: action, response: told, status }
    }

    /// Whether this write competed with others, and some write has been lost since it was issued. Only then is it worth
    /// saying that this one survived.
    fn survived_conflict(&self, op_span: &OperationSpan) -> bool {
        let competed = !self.lost_writes.is_empty() && self.colours.hue_of(op_span.op) != Hue::Neutral;
        competed && !lost_writes_since(self.playback, op_span.record).is_empty()
    }

    /// The text and status of an operation's response, as of the playback position.
    fn response(&self, op_span: &OperationSpan) -> (String, ResponseStatus) {
        let seen = self.playback.records_at_cursor();
        let Some((_, outcome)) = op_span.ended.as_ref().filter(|(point, _)| point.record.0 < seen) else {
            let waits = self.playback.session().now().time.since(op_span.invoked_at);
            let is_due = waits > OVERDUE_AFTER;
            return if is_due {
                (format!("{OVERDUE_LABEL}, {}", format_tenths(waits)), ResponseStatus::Overdue)
            } else {
                ("…".to_owned(), ResponseStatus::Idle)
            };
        };
        let words = unquoted(&short_outcome(&op_span.operation, outcome));
        match outcome {
            Outcome::Ok { swapped: false, .. } | Outcome::Failed(_) => (words, ResponseStatus::Rejected),
            Outcome::Unknown => (words, ResponseStatus::Unknown),
            Outcome::Ok { .. } if self.is_observer && is_stale_read(self.playback, op_span) => {
                (format!("{words}, old"), ResponseStatus::Stale)
            }
            Outcome::Ok { .. } if self.survived_conflict(op_span) => ("kept".to_owned(), ResponseStatus::Ok),
            Outcome::Ok { .. } => (words, ResponseStatus::Ok),
        }
    }
}

/// Describes an acknowledged write that was lost or undone: "her 7 is gone", "the book is back".
fn describe_lost_write(update: &Update, name: &str) -> String {
    let whose = possessive(name);
    match update {
        Update::Write(value) | Update::CompareAndSet { value, .. } => format!("{whose} {} is gone", unquoted(value)),
        Update::Add(amount) => format!("{whose} {amount} is gone"),
        Update::Append(thing) | Update::Include(thing) => format!("{whose} {} is gone", unquoted(thing)),
        Update::Exclude(thing) => format!("the {} is back", unquoted(thing)),
        Update::Delete => "it is back".to_owned(),
        Update::Read | Update::ReadAt(_) => "it is gone".to_owned(),
        Update::Lock(_) => "overwritten".to_owned(),
    }
}

/// The node that a client's last request went to.
#[must_use]
pub(crate) fn last_contacted_node(playback: &Playback, client: ClientId) -> Option<NodeId> {
    let mut attempts = requests_of(playback, client).next()?.attempts.iter();
    attempts.rfind(|attempt| attempt.started.record.0 < playback.records_at_cursor()).map(|attempt| attempt.to)
}
