//! Client cards: each client's name, its last request and the outcome.

mod causes;
mod fit;
mod form;
mod held_adds;
mod stale_and_lost;
#[cfg(test)]
mod tests;
pub(crate) mod wording;

pub use causes::{ExplanationStep, explain_bad_response};
pub use fit::{CardShape, CardText};
pub use form::{WriteKind, form_key, last_proposal};
pub use stale_and_lost::expected_total;
pub(crate) use stale_and_lost::is_outdated;
pub use stale_and_lost::{is_stale_read, misses_an_addition};
pub use stale_and_lost::{is_still_served, lost_writes, lost_writes_since};

use netsplit_session::lesson::ScriptAction;
use netsplit_sim::base::{ClientId, NodeId, OpId, SimDuration, SimTime};
use netsplit_sim::protocol::{LockOp, Update, Value};
use netsplit_sim::sim::{Action, Command, Outcome};

use crate::facts::{Hue, SeenBy};
use crate::playback::Playback;
use crate::playback::pace::Speed;
use crate::stage::{WriteColours, client_hue};
use crate::text::describe::Names;
use crate::trace::index::{OperationSpan, is_background};

/// What a client's card shows: "Alice", "Write 7", "acknowledged".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientCardContent {
    pub client: ClientId,
    pub name: String,
    /// The colour of the value that this client last wrote.
    pub hue: Hue,
    /// The client's last request, or its last acknowledged write if that was lost.
    pub request: String,
    /// The outcome of that request.
    pub response: String,
    /// Ever shorter wordings of the request, for a card that has no room for it.
    pub(super) shorter_requests: Vec<String>,
    /// Ever shorter wordings of the outcome: "ok" for "acknowledged".
    pub(super) shorter_responses: Vec<String>,
    /// The wordings of a successful or stale outcome with its latency: "ok in 50 ms".
    pub(super) timed_responses: Vec<String>,
    /// The request's operation, if there is one.
    pub op: Option<OpId>,
    /// Whether the request has no outcome yet.
    pub is_pending: bool,
    /// When that request was sent.
    pub(super) sent_at: SimTime,
    /// Whether the outcome is a learner's prediction.
    pub is_predicted: bool,
    /// Whether the request returns something: a read, or a lock's token.
    pub(super) has_result: bool,
    pub status: ResponseStatus,
    /// The card for a request that the user has made since the write on this card was lost.
    pub after_loss: Option<Box<Self>>,
    /// The card for the client's last write, if that was rejected and the client has only read since.
    pub rejected_write: Option<Box<Self>>,
    /// How the card's form changes the key.
    pub write_kind: WriteKind,
    /// The number that the form offers, if the client's last write had one.
    pub offered_number: Option<i64>,
    /// What the client adds to the shared counter, if there is one. A client that only reads by itself offers 1.
    pub counter_amount: Option<u32>,
    /// Whether it is a read that an add, a cut or a heal has followed.
    pub is_earlier: bool,
    /// Whether the response came before the latest fault or repair, and so says nothing about it.
    pub predates_fault: bool,
    /// Whether the client's workload is running. `None` if it has none.
    pub is_automatic: Option<bool>,
    /// What it has just read, while the run is paused for it to choose what to write back.
    pub siblings: Vec<Sibling>,
}

/// One of the concurrent sums that a read of the shared counter has returned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sibling {
    pub value: i64,
    pub hue: Hue,
    /// The amounts of the adds that it has, and another sibling lacks.
    pub adds: Vec<i64>,
}

impl ClientCardContent {
    /// The card of a client that has made no request, or none that the viewpoint can see.
    #[must_use]
    pub fn blank(client: ClientId, name: String) -> Self {
        Self {
            client,
            name,
            hue: Hue::Neutral,
            request: String::new(),
            response: String::new(),
            shorter_requests: Vec::new(),
            shorter_responses: Vec::new(),
            timed_responses: Vec::new(),
            op: None,
            is_pending: false,
            sent_at: SimTime::ZERO,
            is_predicted: false,
            has_result: false,
            status: ResponseStatus::Idle,
            after_loss: None,
            rejected_write: None,
            write_kind: WriteKind::Replace,
            offered_number: None,
            counter_amount: None,
            is_earlier: false,
            predates_fault: false,
            is_automatic: None,
            siblings: Vec::new(),
        }
    }

    /// Replaces the outcome with `words`, so that the card doesn't give away the answer to a question. A finished
    /// request goes too, since the question is about the next one.
    pub fn hide_outcome(&mut self, words: &str) {
        if !matches!(self.status, ResponseStatus::Overdue | ResponseStatus::Idle) {
            (self.request, self.shorter_requests) = (String::new(), Vec::new());
        }
        (self.response, self.shorter_responses, self.is_pending) = (words.to_owned(), Vec::new(), false);
        self.status = ResponseStatus::Unknown;
    }

    /// Says how long a successful request took, where that is the point.
    pub fn show_latency(&mut self) {
        if let Some((longest, shorter)) = self.timed_responses.split_first() {
            (self.response, self.shorter_responses) = (longest.clone(), shorter.to_vec());
        }
    }

    /// Marks a response that isn't stale, but that no order of the operations explains.
    pub fn mark_inconsistent(&mut self) {
        if self.status == ResponseStatus::Ok {
            self.shorter_responses = vec![format!("{}, wrong", self.response), "wrong".to_owned()];
            self.response += ", inconsistent";
            self.status = ResponseStatus::Stale;
        }
    }

    /// Shows the request that the client is about to make, in the place of its last one.
    pub fn announce(&mut self, update: &Update) {
        self.shorter_responses = wording::card_requests(update, None);
        (self.request, self.response) = ("Next".to_owned(), self.shorter_responses.remove(0));
        (self.shorter_requests, self.is_earlier, self.has_result) = (Vec::new(), false, false);
        self.status = ResponseStatus::Idle;
    }

    /// Puts a learner's prediction in the place of the outcome, as a question. It names the request that the question is
    /// about, unless one is pending.
    pub fn predict(&mut self, prediction: &CardPrediction) {
        self.hide_outcome("");
        self.shorter_responses = prediction.wordings.iter().map(|words| format!("{words}?")).collect();
        self.shorter_responses.push("?".to_owned());
        (self.response, self.is_predicted, self.has_result) = (self.shorter_responses.remove(0), true, false);
        if let Some(update) = prediction.request.as_ref().filter(|_| self.request.is_empty()) {
            self.shorter_requests = wording::card_requests(update, None);
            self.request = self.shorter_requests.remove(0);
        }
    }
}

/// The request that a client makes in a lesson's script, if it makes exactly one.
#[must_use]
pub fn only_request(script: &[ScriptAction], client: ClientId) -> Option<Update> {
    let mut own = script.iter().filter_map(|action| match action {
        ScriptAction::Do(Action::Command(Command::Invoke { client: by, operation, .. })) if *by == client => {
            Some(&operation.update)
        }
        _ => None,
    });
    own.next().filter(|_| own.next().is_none()).cloned()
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

/// How many recent operations are searched for a second key, which makes the cards name their keys.
const OPERATIONS_SEARCHED: usize = 64;

/// The cards that show each client's last request and response at the playback position, from the viewpoint `seen_by`:
/// a client sees only its own, and a node sees none.
#[must_use]
pub fn cards_at_cursor(playback: &Playback, colours: &WriteColours, seen_by: SeenBy) -> Vec<ClientCardContent> {
    let is_observer = seen_by == SeenBy::Observer;
    let lost = if is_observer { lost_writes(playback) } else { Vec::new() };
    let (run, key) = (CardBuilder { playback, lost_writes: lost, is_observer }, form_key(playback));
    let (write_kind, counter) = (WriteKind::of(playback, &key), playback.session().scenario().counter.as_ref());
    let names = Names::new(playback.session().cluster().config());
    let card = |(client, is_automatic): (ClientId, Option<bool>)| {
        let last_write = requests_of(playback, client).find(|op_span| !op_span.operation.update.is_read());
        run.card(ClientCardContent {
            hue: match last_write.filter(|_| is_observer) {
                _ if counter.is_some() => client_hue(client),
                write => write.map_or(Hue::Neutral, |op_span| colours.hue_of(op_span.op)),
            },
            counter_amount: counter.map(|amounts| amounts.get(client.slot()).map_or(1, |amount| 1.max(*amount))),
            write_kind,
            offered_number: last_write.and_then(|it| match it.operation.update {
                // Writing a workload's value again would change nothing on the stage.
                Update::Write(Value::Int(number)) if !it.is_scheduled => number.checked_add(1),
                Update::Write(Value::Int(number)) | Update::Add(number) => Some(number),
                _ => None,
            }),
            is_automatic,
            ..ClientCardContent::blank(client, names.client(client))
        })
    };
    let clients = playback.session().cluster().clients().into_iter();
    let all = clients.map(|(id, client)| (id, client.config.workload.as_ref().map(|_| client.is_running)));
    all.filter(|(client, _)| seen_by.can_see((*client).into())).map(card).collect()
}

/// A learner's prediction of one client's response. The client's card shows it in the place of the outcome, while the
/// question is on the screen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CardPrediction {
    pub client: ClientId,
    /// Ever shorter wordings of the predicted response. Empty until the learner chooses an answer.
    pub wordings: Vec<String>,
    /// The request that the question is about, if it is known before the run.
    pub request: Option<Update>,
}

/// Builds the cards from the run at the playback position.
struct CardBuilder<'a> {
    playback: &'a Playback,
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
    /// Fills a blank card with its client's last request, or with its last acknowledged write if that was lost.
    fn card(&self, blank: ClientCardContent) -> ClientCardContent {
        let (playback, client) = (self.playback, blank.client);
        if playback.session().cluster().is_asleep(client) {
            return ClientCardContent { request: "Process".to_owned(), response: "paused".to_owned(), ..blank };
        }
        let Some(latest) = self.latest_request(client) else { return blank };
        let is_acked_write = |op_span: &&OperationSpan| {
            let end = op_span.ended.as_ref().filter(|(end, _)| end.record.0 < playback.records_at_cursor());
            !op_span.operation.update.is_read() && matches!(end, Some((_, Outcome::Ok { swapped: true, .. })))
        };
        // A lost write matters more than anything that the client has read since.
        let Some(lost) = requests_of(playback, client).find(is_acked_write).filter(|write| self.is_lost(write)) else {
            let write = requests_of(playback, client).find(|it| !it.operation.update.is_read());
            let is_rejected =
                |it: &&OperationSpan| it.op != latest.op && matches!(it.ended, Some((_, Outcome::Failed(_))));
            let rejected_write = write.filter(is_rejected).map(|it| Box::new(self.with_request(blank.clone(), it)));
            return self.with_request(ClientCardContent { rejected_write, ..blank }, latest);
        };
        let commands = playback.session().active_branch().commands();
        let is_by_user = commands.iter().any(|(moment, command)| {
            moment.time == latest.invoked_at
                && matches!(command.command(), Some(Command::Invoke { client: by, .. }) if *by == client)
        });
        let is_after =
            is_by_user && latest.op != lost.op && !lost_writes_since(playback, latest.record).contains(&lost.op);
        let after_loss = is_after.then(|| Box::new(self.with_request(blank.clone(), latest)));
        let mut card = self.with_request(ClientCardContent { after_loss, ..blank }, lost);
        // One client's adds all look alike.
        let latest_write = requests_of(playback, client).find(|it| !it.operation.update.is_read());
        if let Update::Add(amount) = lost.operation.update
            && card.counter_amount.is_some()
            && latest_write.is_some_and(|it| it.op != lost.op)
        {
            (card.request, card.shorter_requests) = (format!("Earlier {amount:+}"), vec![format!("{amount:+}")]);
        }
        card
    }

    /// The request on a client's card. At a fixed speed, an automatic read leaves the previous answer there until it is
    /// answered or overdue, because the card would flicker.
    fn latest_request(&self, client: ClientId) -> Option<&OperationSpan> {
        let mut requests = requests_of(self.playback, client);
        let latest = requests.next()?;
        let has_ended = |it: &OperationSpan| {
            it.ended.as_ref().is_some_and(|(end, _)| end.record.0 < self.playback.records_at_cursor())
        };
        let is_routine = |it: &OperationSpan| it.operation.update.is_read() && !it.is_scheduled;
        let is_young = self.playback.session().now().time.since(latest.invoked_at) < NOTICEABLE_WAIT;
        let answered = requests.next().filter(|it| is_routine(it) && has_ended(it) && it.is_acknowledged());
        let is_fixed = matches!(self.playback.speed(), Speed::Fixed(_));
        answered.filter(|_| is_fixed && is_routine(latest) && is_young && !has_ended(latest)).or(Some(latest))
    }

    /// Whether an acknowledged write is lost, and no replica serves its value any more.
    fn is_lost(&self, write: &OperationSpan) -> bool {
        self.lost_writes.contains(&write.op) && !is_still_served(self.playback, write)
    }

    /// Whether a request is a read that was answered, and an acknowledged write or a fault has followed it since.
    fn is_earlier_read(&self, read: &OperationSpan) -> bool {
        let (index, seen) = (self.playback.trace_index(), self.playback.records_at_cursor());
        let acknowledged = |it: &OperationSpan| it.ended.as_ref().filter(|_| it.is_acknowledged()).map(|(end, _)| *end);
        if !read.operation.update.is_read() || acknowledged(read).is_none_or(|end| end.record.0 >= seen) {
            return false;
        }
        let before = index.operations().partition_point(|it| it.record.0 < seen);
        let recent = index.operations()[..before].iter().rev().take(OPERATIONS_SEARCHED);
        let mut writes = recent.filter(|it| !it.operation.update.is_read()).filter_map(acknowledged);
        // On a map, a read waits so long that the add which it returns is often acknowledged meanwhile.
        let since = acknowledged(read).filter(|_| index.is_on_map()).map_or(read.record, |end| end.record);
        writes.any(|point| point.record > since && point.record.0 < seen) || self.has_fault_since(since.0)
    }

    /// Whether a fault has begun or ended after the trace record with this index.
    fn has_fault_since(&self, record: u64) -> bool {
        let outages = self.playback.trace_index().outages().iter().rev().take(OPERATIONS_SEARCHED);
        let mut changes = outages.flat_map(|it| [Some(it.from), it.until]).flatten();
        changes.any(|point| point.record.0 > record && point.record.0 < self.playback.records_at_cursor())
    }

    /// The name of a request's key, if the run has several keys to tell apart.
    fn key_name(&self, op_span: &OperationSpan) -> Option<String> {
        let (key, scenario) = (&op_span.operation.key, self.playback.session().scenario());
        let all = self.playback.trace_index().operations();
        let before = &all[..all.partition_point(|other| other.record.0 < self.playback.records_at_cursor())];
        let has_others = scenario.story.things.len() > 1
            || before.iter().rev().take(OPERATIONS_SEARCHED).any(|other| other.operation.key != *key);
        let label = scenario.story.things.iter().find(|(named, _)| named == key);
        has_others.then(|| label.map_or_else(|| key.to_string(), |(_, label)| label.clone()))
    }

    /// Puts a request on a card, with its outcome as of the playback position.
    fn with_request(&self, card: ClientCardContent, op_span: &OperationSpan) -> ClientCardContent {
        let (playback, update) = (self.playback, &op_span.operation.update);
        let mut shorter_requests = wording::card_requests(update, self.key_name(op_span).as_deref());
        let ended = op_span.ended.as_ref().filter(|(end, _)| end.record.0 < playback.records_at_cursor());
        let status = match ended.map(|(_, outcome)| outcome) {
            None if playback.session().now().time.since(op_span.invoked_at) > OVERDUE_AFTER => ResponseStatus::Overdue,
            None => ResponseStatus::Idle,
            Some(Outcome::Ok { swapped: false, .. } | Outcome::Failed(_)) => ResponseStatus::Rejected,
            Some(Outcome::Unknown) => ResponseStatus::Unknown,
            Some(Outcome::Ok { .. }) if self.is_lost(op_span) => ResponseStatus::Lost,
            Some(Outcome::Ok { .. }) if self.is_observer && is_outdated(playback, op_span) => ResponseStatus::Stale,
            Some(Outcome::Ok { .. }) => ResponseStatus::Ok,
        };
        let mut shorter_responses = match ended {
            None => vec!["waiting".to_owned()],
            Some((end, outcome)) => {
                let is_on_map = !playback.trace_index().sites_at(op_span.record).is_empty();
                let latency = is_on_map.then(|| end.at.since(op_span.invoked_at));
                wording::card_outcomes(update, (outcome, op_span.is_interrupted), status, latency)
            }
        };
        let timed = ended
            .map(|(end, outcome)| wording::timed_outcomes(update, outcome, status, end.at.since(op_span.invoked_at)));
        let is_followed = card.counter_amount.is_some() || playback.session().scenario().story.is_of_database();
        let is_earlier = is_followed && self.is_observer && self.is_earlier_read(op_span);
        if is_earlier {
            shorter_requests.insert(0, "Earlier read".to_owned());
        }
        let (request, response, is_pending) =
            (shorter_requests.remove(0), shorter_responses.remove(0), ended.is_none());
        ClientCardContent {
            request,
            response,
            shorter_requests,
            shorter_responses,
            timed_responses: timed.unwrap_or_default(),
            op: Some(op_span.op),
            is_pending,
            sent_at: op_span.invoked_at,
            is_earlier,
            predates_fault: status == ResponseStatus::Ok
                && ended.is_some_and(|(end, _)| self.has_fault_since(end.record.0)),
            has_result: update.is_read() || update.lock() == Some(LockOp::Acquire),
            status,
            ..card
        }
    }
}

/// The node that a client's last request went to.
#[must_use]
pub(crate) fn last_contacted_node(playback: &Playback, client: ClientId) -> Option<NodeId> {
    let mut attempts = requests_of(playback, client).next()?.attempts.iter();
    attempts.rfind(|attempt| attempt.started.record.0 < playback.records_at_cursor()).map(|attempt| attempt.to)
}

/// How long a request is pending before it counts as waiting. Ordinary requests would make the count flicker.
pub(crate) const NOTICEABLE_WAIT: SimDuration = SimDuration::from_millis(200);
