//! What a message looks like. A solid token carries data, a hollow one asks or announces, and a tick acknowledges. A request's
//! tokens have its client's colour, and those of an election have none.

use netsplit_sim::base::OpId;
use netsplit_sim::protocol::{LockOp, Operation, Refusal, Reply, Update, Value};

use super::Scene;
use crate::facts::{Hue, SeenBy};
use crate::family::run_view::{MessageContents, view_of};
use crate::playback::EFFECTS_KNOWN;
use crate::stage::client_hue;
use crate::stage::held_sums::add_behind;
use crate::stage::values_on_discs::displayed_key;
use crate::text::values::{short_operation, short_value};
use crate::trace::index::{ArrivalEffect, LeadershipRole, MessageKind, MessageSpan, OperationSpan, Prominence};

/// The look of a token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Face {
    pub form: Form,
    /// What it says. Without a text, a solid or hollow token is a dot.
    pub text: String,
    /// `None` is the colour of text, for whatever belongs to no client.
    pub hue: Option<Hue>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// It carries a write or a value.
    Solid,
    /// It asks or announces.
    Hollow,
    /// An acknowledgement or a vote.
    Tick,
    /// The reply that acknowledges a client's write.
    Success,
    Rejection,
    /// Routine traffic, such as a heartbeat.
    Pulse,
}

/// The most values that a token lists.
const SIBLINGS_LISTED: usize = 2;

impl Face {
    fn new(form: Form, text: &str, hue: Option<Hue>) -> Self {
        Self { form, text: text.to_owned(), hue }
    }
}

impl Scene<'_> {
    /// The face of a message. `None` if it isn't drawn.
    pub(super) fn face(&self, span: &MessageSpan) -> Option<Face> {
        // Its sender can't know what it will achieve, and neither can the stage if it is still far from there.
        let is_foreseen =
            self.seen_by.can_see(span.to) && span.end.is_some_and(|end| end.at <= self.now() + EFFECTS_KNOWN);
        let prominence = match span.prominence() {
            Prominence::Token if !is_foreseen && !span.is_sent_as_foreground => Prominence::Faint,
            prominence => prominence,
        };
        match prominence {
            Prominence::Hidden => None,
            Prominence::Faint => Some(Face::new(Form::Pulse, "", None)),
            Prominence::Token => Some(self.token_face(span)),
        }
    }

    /// The colour of a request: its client's, unless a conflict has given its write another.
    pub(super) fn request_hue(&self, op: OpId) -> Option<Hue> {
        let client = self.playback.trace_index().operation(op)?.client;
        Some(match self.frame.write_colours.hue_of(op) {
            Hue::Neutral | Hue::Stale => client_hue(client),
            // With a counter, a side's colour can pass to another client's add, which is still that client's request.
            _ if self.frame.has_counter || self.seen_by != SeenBy::Observer => client_hue(client),
            hue => hue,
        })
    }

    fn token_face(&self, span: &MessageSpan) -> Face {
        let request = span.subject().and_then(|op| self.playback.trace_index().operation(op));
        let hue = request.and_then(|it| self.request_hue(it.op));
        let hollow = |text| Face::new(Form::Hollow, text, hue);
        let is_commit = matches!(span.effect, ArrivalEffect::Commits(_));
        match (span.kind, request) {
            // Beside the winner, a refusal of another candidate would look like a vote against it.
            (MessageKind::Vote | MessageKind::PreVote, _)
                if span.is_rejection && (!self.playback.pace().follows(span) || self.is_beside_winner(span)) =>
            {
                Face::new(Form::Pulse, "", None)
            }
            (MessageKind::AppendAck, _) if span.is_rejection => Face::new(Form::Rejection, "rejected", None),
            _ if span.is_rejection => Face::new(Form::Rejection, "no", None),
            (MessageKind::Reset, _) => Face::new(Form::Rejection, "reset", None),
            (MessageKind::Reply, _) => self.reply_face(span, request),
            (MessageKind::Version, _) => self.version_face(span, request),
            (MessageKind::Append, Some(request)) if span.write_count > 1 => {
                let noun = if matches!(request.operation.update, Update::Add(_)) { "adds" } else { "writes" };
                Face::new(Form::Solid, &format!("{} {noun}", span.write_count), hue)
            }
            (MessageKind::Request | MessageKind::Forward, Some(request)) => operation_face(&request.operation, hue),
            (MessageKind::Append, Some(request)) if span.serves.is_some() => operation_face(&request.operation, hue),
            (MessageKind::Query, Some(request)) if span.write_count > 0 => operation_face(&request.operation, hue),
            (MessageKind::Append | MessageKind::Forward, _) => Face::new(Form::Solid, "", hue),
            (MessageKind::QueryReply, _) => self.values_face(span, hue).unwrap_or(Face::new(Form::Tick, "", hue)),
            (MessageKind::AppendAck | MessageKind::HeartbeatAck | MessageKind::VersionAck, _) => {
                Face::new(Form::Tick, "", hue)
            }
            (MessageKind::Vote | MessageKind::PreVote, _) => Face::new(Form::Tick, "", None),
            (MessageKind::VoteRequest, _) => Face::new(Form::Hollow, "vote?", None),
            (MessageKind::PreVoteRequest, _) => Face::new(Form::Hollow, crate::stage::untaught::PRE_VOTE_REQUEST, None),
            (MessageKind::TimeoutNow, _) => Face::new(Form::Hollow, "take over", None),
            (MessageKind::Snapshot, _) => Face::new(Form::Solid, "snapshot", None),
            (MessageKind::Query | MessageKind::ReadIndex, Some(_)) => hollow("read"),
            (MessageKind::ReadIndexReply, _) => hollow("confirmed"),
            (MessageKind::Other, _) if let Some(MessageContents::Tag(tag)) = self.contents(span) => {
                Face { form: Form::Hollow, text: tag.text, hue: tag.client.map(client_hue).or(hue) }
            }
            _ if is_commit && span.serves.is_none() => hollow("commit"),
            _ => hollow(""),
        }
    }

    /// Whether another node wins its election during the round trip that a reply to a candidate ends.
    fn is_beside_winner(&self, reply: &MessageSpan) -> bool {
        let Some(end) = reply.end.filter(|end| end.at <= self.now() + EFFECTS_KNOWN) else { return false };
        let round_trip = 2 * end.at.since(reply.sent_at).0;
        let spans = self.playback.trace_index().leadership_spans();
        let earlier = spans[..spans.partition_point(|it| it.from.at <= end.at)].iter().rev();
        earlier
            .take_while(|it| end.at.since(it.from.at).0 <= round_trip)
            .any(|it| it.role == LeadershipRole::Leader && Some(it.node) != reply.to.node())
    }

    fn contents(&self, span: &MessageSpan) -> Option<MessageContents> {
        let shown = (span.kind == MessageKind::Version).then(|| displayed_key(self.playback)).flatten();
        view_of(self.playback.session().cluster()).contents(span.message, shown.as_ref())
    }

    /// A replica sends whole versions. So an add travels as its sum, and any other write as itself.
    fn version_face(&self, span: &MessageSpan, request: Option<&OperationSpan>) -> Face {
        let write = request.filter(|it| span.carried_write == Some(it.op));
        let hue = write.and_then(|it| self.request_hue(it.op));
        match write.map(|it| &it.operation) {
            Some(operation) if !matches!(operation.update, Update::Add(_)) => operation_face(operation, hue),
            _ => {
                let face =
                    self.values_face(span, None).unwrap_or(Face::new(Form::Solid, "", Some(self.held_hue(span))));
                Face { hue: hue.or(face.hue), ..face }
            }
        }
    }

    /// The values in a message between nodes. They have their colour on a merge card, or at a node that still holds them.
    fn values_face(&self, span: &MessageSpan, otherwise: Option<Hue>) -> Option<Face> {
        let MessageContents::Values(values) = self.contents(span)? else { return None };
        let text = values_text(&values);
        let held = Some(self.held_hue(span)).filter(|hue| *hue != Hue::Neutral && !self.has_moved_on(span, &values));
        let hue = held.or(self.hue_on_card(&text)).or(otherwise).unwrap_or_default();
        (!values.is_empty()).then(|| Face::new(Form::Solid, &text, Some(hue)))
    }

    /// Whether a message's sender now holds another number than the one in the message.
    fn has_moved_on(&self, span: &MessageSpan, values: &[Value]) -> bool {
        let sender = span.from.node().and_then(|node| self.frame.node(node));
        sender.and_then(|it| it.number).is_some_and(|it| values != [Value::Int(it)])
    }

    /// The colour that the merge card gives a sum.
    fn hue_on_card(&self, text: &str) -> Option<Hue> {
        let mut merged = self.frame.mechanisms.merge.iter().flat_map(|card| &card.versions);
        merged.find(|it| it.value == text && self.frame.has_counter).map(|it| it.hue)
    }

    fn reply_face(&self, span: &MessageSpan, request: Option<&OperationSpan>) -> Face {
        let is_read = request.is_some_and(|it| it.operation.update.is_read());
        let rejection = |text| Face::new(Form::Rejection, text, None);
        let Some(MessageContents::Reply(reply)) = self.contents(span) else { return Face::new(Form::Hollow, "", None) };
        match reply {
            Reply::Done { values, .. } if is_read => {
                let text = if values.is_empty() { "none".to_owned() } else { values_text(&values) };
                let hue = if self.has_moved_on(span, &values) { self.hue_on_card(&text) } else { self.read_hue(span) };
                Face::new(Form::Solid, &text, Some(hue.unwrap_or_default()))
            }
            Reply::Done { swapped: true, .. } => Face::new(Form::Success, "ok", None),
            Reply::Refused(Refusal::NotLeader { hint: Some(leader) }) => {
                Face::new(Form::Hollow, &format!("try {leader}"), request.map(|it| client_hue(it.client)))
            }
            Reply::Done { swapped: false, .. } | Reply::Refused(_) => rejection("no"),
            Reply::GaveUp => Face::new(Form::Hollow, "unknown", request.map(|it| client_hue(it.client))),
        }
    }

    /// The colour of the value that a message's sender holds.
    fn held_hue(&self, span: &MessageSpan) -> Hue {
        let disc = span.from.node().and_then(|node| self.frame.node(node)).map(|node| &node.disc);
        disc.filter(|disc| disc.is_committed && disc.merged_hues.is_none()).map(|disc| disc.hue).unwrap_or_default()
    }

    /// The colour of a value that a read returns while its node still holds it: that of the node, or else of the add that has
    /// made it. On a map, grey is what an old value looks like, so it stays.
    fn read_hue(&self, span: &MessageSpan) -> Option<Hue> {
        let is_plain = self.frame.has_counter && self.frame.map.is_none() && self.seen_by == SeenBy::Observer;
        let last_add = || self.request_hue(add_behind(self.playback, span.from.node().filter(|_| is_plain)?)?);
        Some(self.held_hue(span)).filter(|hue| *hue != Hue::Neutral).or_else(last_add)
    }
}

/// The face of a client's operation, wherever it travels as it is.
fn operation_face(operation: &Operation, hue: Option<Hue>) -> Face {
    let word = match operation.update.lock() {
        _ if operation.update.is_read() => "read",
        Some(LockOp::Acquire) => "lock",
        Some(LockOp::KeepAlive(_)) => "renew",
        Some(LockOp::Release(_) | LockOp::Withdraw(_)) => "unlock",
        Some(LockOp::Save(_)) | None => return Face::new(Form::Solid, &short_operation(operation), hue),
    };
    Face::new(Form::Hollow, word, hue)
}

/// Values in a few characters: "14", "14 | 22", "3 items".
fn values_text(values: &[Value]) -> String {
    match values {
        [Value::List(list)] if list.len() == 1 => "1 item".to_owned(),
        [Value::List(list)] => format!("{} items", list.len()),
        _ if values.len() > SIBLINGS_LISTED || values.iter().any(|it| matches!(it, Value::List(_))) => {
            format!("{} versions", values.len())
        }
        _ => values.iter().map(short_value).collect::<Vec<_>>().join(" | "),
    }
}
