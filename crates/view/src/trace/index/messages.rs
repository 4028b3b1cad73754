//! Indexes messages as they are sent, duplicated, delivered, queued and dropped. A routine message is background
//! traffic unless it changes its receiver's state; a reply is foreground traffic if its request is.

use std::sync::Arc;

use netsplit_sim::base::{Endpoint, NodeId, OpId, RecordId, RequestId};
use netsplit_sim::data::WireSize as _;
use netsplit_sim::protocol::Protocol;
use netsplit_sim::sim::{AttemptEnd, DropReason, Payload};

use super::indexer::{CurrentInput, Indexer};
use super::key_events::KeyEventKind;
use super::kinds::MessageKind;
use super::logs::LogModel;
use super::purposes::{ArrivalEffect, Purpose};
use super::rounds::MemberProgress;
use super::spans::{Attempt, MessageEnd, MessageOutcome, MessageSpan, TracePoint, TracedEntry};
use super::tables::Tables;
use crate::trace::decoder::Decoder;
use crate::trace::fact::{MessageContent, MessageSummary, WaitFor};

impl Indexer {
    /// Removes the messages that no later record can refer to, and renumbers the others.
    pub(super) fn forget_finished_messages(&mut self, tables: &mut Tables) {
        // A link duplicates a message right after it was sent, even if it drops the original.
        const LATEST_KEPT: usize = 64;
        let is_open = |span: &MessageSpan| {
            span.end.is_none_or(|end| end.how == MessageOutcome::Queued && span.dequeued.is_none())
        };
        let first_recent = tables.messages.len().saturating_sub(LATEST_KEPT);
        let mut is_kept: Vec<bool> =
            tables.messages.iter().enumerate().map(|(at, span)| at >= first_recent || is_open(span)).collect();
        let unanswered = self.nodes.iter_mut().flat_map(|state| &mut state.unanswered).map(|(_, at)| at);
        let references: Vec<&mut usize> = unanswered.chain(&mut self.current_input.message).collect();
        references.iter().for_each(|at| is_kept[**at] = true);
        let kept: Vec<usize> = (0..is_kept.len()).filter(|&at| is_kept[at]).collect();
        references.into_iter().for_each(|at| *at = kept.partition_point(|old| *old < *at));
        let mut flags = is_kept.into_iter();
        tables.messages.retain(|_| flags.next() == Some(true));
    }

    /// Adds a sent message to the index, with its kind and the write it carries. `cause` is the record that led to it.
    pub(super) fn on_sent<P: Protocol>(
        &mut self,
        (from, to): (Endpoint, Endpoint),
        (payload, decoder): (&Payload<P::Message>, &Decoder<P>),
        cause: Option<RecordId>,
        when: TracePoint,
        tables: &mut Tables,
    ) {
        let (mut carried_write, mut is_refusal) = (payload.request().map(|request| request.op), false);
        let mut purpose = Purpose { serves: carried_write, write_count: 0 };
        let (kind, is_foreground) = match payload {
            Payload::Node(message) => {
                let summary = (decoder.summary)(message);
                purpose = Purpose::of(&summary.content, tables);
                if let MessageContent::Entries(entries) = &summary.content {
                    carried_write = entries.last().and_then(|entry| Some(entry.request?.op));
                }
                is_refusal = matches!(
                    summary.content,
                    MessageContent::Vote(_, false) | MessageContent::AppendReply(None, _) | MessageContent::Rejection
                );
                if let Some(from) = from.node() {
                    self.versions.tell(|it| carried_write = it.on_sent(from, message, when, tables).or(carried_write));
                }
                self.track_node_message((from, to), summary, when, tables)
            }
            Payload::Request(_) => (MessageKind::Request, true),
            Payload::Reply { .. } => (MessageKind::Reply, true),
            Payload::Reset { .. } => (MessageKind::Reset, true),
        };
        let is_carrier =
            matches!(kind, MessageKind::Request | MessageKind::Forward | MessageKind::Append | MessageKind::Version);
        let is_change = |op: &OpId| tables.operation(*op).is_some_and(|op_span| !op_span.operation.update.is_read());
        let carried_write = carried_write.filter(|_| is_carrier).filter(is_change);
        let reply = self.replies_in_flight.get(&when.record).copied();
        let inherited = match (reply, kind) {
            (Some(InFlightReply::Matched { asked, .. }), _) => {
                tables.message_index(asked).and_then(|at| tables.messages[at].serves)
            }
            // Entries without a request, such as a new leader's no-op, aren't part of the request that has set them off.
            (_, MessageKind::Append) => None,
            _ => self.current_input.serves.filter(|_| is_foreground),
        };
        tables.messages.push(MessageSpan {
            message: when.record,
            from,
            to,
            kind,
            is_sent_as_foreground: is_foreground,
            promoted_at: None,
            sent_at: when.at,
            end: None,
            dequeued: None,
            bytes: wire_size(payload),
            request: payload.request(),
            carried_write,
            write_count: purpose.write_count.max(u8::from(carried_write.is_some())),
            serves: carried_write.or(purpose.serves).or(inherited),
            effect: ArrivalEffect::Usual,
            is_rejection: is_refusal,
            cause,
        });
        if let Some(reply) = reply {
            self.track_answer((tables.messages.len() - 1, reply), MemberProgress::Answered, when, tables);
        }
    }

    /// Updates the indexer's state for a message between nodes. Returns its kind, and whether it is foreground traffic
    /// (as opposed to routine heartbeats, retransmissions or gossip).
    fn track_node_message(
        &mut self,
        (from, to): (Endpoint, Endpoint),
        summary: MessageSummary,
        when: TracePoint,
        tables: &mut Tables,
    ) -> (MessageKind, bool) {
        let (Some(from), Some(to)) = (from.node(), to.node()) else { return (summary.kind, true) };
        if let Some(term) = summary.term {
            self.observe_term(from, term, when, tables);
        }
        // Messages sent by a timer (heartbeats and retransmissions) are background traffic until they turn out to have
        // an effect.
        let is_foreground_entry = !self.current_input.is_timer;
        match summary.content {
            MessageContent::Entries(entries) => {
                self.on_heartbeat_sent(from, when, tables);
                if self.hides_uncommitted {
                    let committed = self.node(from).known_commit;
                    self.commits_in_flight.insert(when.record, (summary.term.unwrap_or(0), committed));
                }
                if let (Some(first), Some(last)) = (entries.first(), entries.last()) {
                    let asked = self.waits.ack_waits(from, first.index, last.index);
                    self.waits.on_request_sent(from, asked, to);
                    let shared = entries.iter().map(|entry| self.intern_entry(from, entry)).collect();
                    self.entries_in_flight.insert(when.record, shared);
                }
                (summary.kind, is_foreground_entry)
            }
            MessageContent::AppendReply(matched, group) => {
                let Some(request_index) = self.take_unanswered(from, to) else { return (summary.kind, true) };
                let asked = &tables.messages[request_index];
                let is_routine = asked.kind == MessageKind::Heartbeat && matched.is_some();
                if let Some(through) = matched {
                    let reply = InFlightReply::Matched { group, through, asked: asked.message };
                    self.replies_in_flight.insert(when.record, reply);
                }
                (if is_routine { MessageKind::HeartbeatAck } else { summary.kind }, asked.is_foreground())
            }
            MessageContent::Stored(first, last) => {
                // A leader doesn't count what was stored for an earlier term of its own.
                if summary.term == Some(self.node(to).term) {
                    self.replies_in_flight.insert(when.record, InFlightReply::Stored(first, last));
                }
                (summary.kind, true)
            }
            MessageContent::Vote(wait, is_granted) => {
                self.track_vote_reply(when.record, wait, is_granted);
                (summary.kind, true)
            }
            MessageContent::VoteRequest(wait) => {
                self.waits.on_request_sent(from, [wait], to);
                (summary.kind, true)
            }
            MessageContent::About(request) => {
                self.replies_in_flight.insert(when.record, InFlightReply::About(request));
                (summary.kind, true)
            }
            MessageContent::Snapshot
            | MessageContent::Rejection
            | MessageContent::Forwards(_)
            | MessageContent::Other => (summary.kind, true),
            MessageContent::Routine => (summary.kind, false),
        }
    }

    /// Removes the oldest message from `asker` that `node` has handled but not replied to, and returns its index in the
    /// message table. Replies are sent in request order.
    fn take_unanswered(&mut self, node: NodeId, asker: NodeId) -> Option<usize> {
        let owed = &mut self.node(node).unanswered;
        let at = owed.iter().position(|(from, _)| *from == asker.into())?;
        owed.remove(at).map(|(_, span)| span)
    }

    /// Shares the entry in the leader's log model if it is identical, to save an allocation; otherwise clones it.
    fn intern_entry(&mut self, leader: NodeId, entry: &TracedEntry) -> Arc<TracedEntry> {
        let own = self.node(leader).log.get(entry.index).filter(|own| ***own == *entry);
        own.map_or_else(|| Arc::new(entry.clone()), Arc::clone)
    }

    /// Adds the network's duplicate of the message sent at record `original` to the index, as a message of its own.
    pub(super) fn on_duplicated(&mut self, original: Option<RecordId>, when: TracePoint, tables: &mut Tables) {
        let Some(at) = original.and_then(|message| tables.message_index(message)) else { return };
        let first = &tables.messages[at];
        self.versions.tell(|it| it.on_duplicated(first.message, when.record));
        if let Some(carried) = self.entries_in_flight.get(&first.message).cloned() {
            self.entries_in_flight.insert(when.record, carried);
        }
        if let Some(committed) = self.commits_in_flight.get(&first.message).copied() {
            self.commits_in_flight.insert(when.record, committed);
        }
        if let Some(reply) = self.replies_in_flight.get(&first.message).copied() {
            self.replies_in_flight.insert(when.record, reply);
        }
        let (message, sent_at) = (when.record, when.at);
        let copy = MessageSpan { message, sent_at, cause: original, end: None, promoted_at: None, ..first.clone() };
        tables.messages.push(copy);
    }

    /// A message arrived at a paused or busy node, and waits in its inbox.
    pub(super) fn on_queued(&mut self, message: Option<RecordId>, when: TracePoint, tables: &mut Tables) {
        let Some(at) = message.and_then(|message| tables.message_index(message)) else { return };
        tables.messages[at].end = Some(message_end(when, MessageOutcome::Queued));
    }

    /// Marks the message sent at record `message` as delivered and, if it is a reply, counts it toward its quorum.
    pub(super) fn on_delivered(&mut self, message: Option<RecordId>, when: TracePoint, tables: &mut Tables) {
        let at = message.and_then(|message| tables.message_index(message));
        self.current_input = CurrentInput { message: at, ..CurrentInput::default() };
        let Some(at) = at else { return };
        self.current_input.serves = tables.messages[at].subject();
        tables.messages[at].finish(message_end(when, MessageOutcome::Delivered));
        let (from, to, kind) = (tables.messages[at].from, tables.messages[at].to, tables.messages[at].kind);
        let Some(receiver) = to.node() else { return };
        self.versions.tell(|it| it.on_delivered(tables.messages[at].message, receiver, when, tables));
        self.note_commit_at_backup(receiver, &mut tables.messages[at]);
        if self.states_entries {
            self.entries_in_flight.remove(&tables.messages[at].message);
        } else if matches!(kind, MessageKind::Append | MessageKind::Heartbeat | MessageKind::Snapshot) {
            self.node(receiver).unanswered.push_back((from, at));
        }
        let reply = self.replies_in_flight.remove(&tables.messages[at].message);
        self.track_arrival(at, when, tables);
        let asked = match (kind, reply) {
            (MessageKind::ReadIndex, Some(InFlightReply::About(request))) => Some(request),
            _ => tables.messages[at].request,
        };
        let is_read = |asked: &RequestId| tables.operation(asked.op).is_some_and(|it| it.operation.update.is_read());
        self.current_input.read = asked.filter(is_read);
        if let (Some(reply), Some(from)) = (reply, from.node()) {
            self.mark_if_surplus(at, reply, tables);
            self.track_answer((at, reply), MemberProgress::Counted, when, tables);
            let waits = self.waits_affected_by(receiver, reply);
            let short = self.waits.on_reply(receiver, waits, (from, reply.is_positive()), when);
            self.report_missed_quorums(receiver, short, tables);
        }
    }

    /// Marks the message sent at record `message` as dropped, and reports any quorum that is missed as a result.
    pub(super) fn on_dropped(
        &mut self,
        message: Option<RecordId>,
        why: DropReason,
        when: TracePoint,
        tables: &mut Tables,
    ) {
        let Some(at) = message.and_then(|message| tables.message_index(message)) else { return };
        let span = &mut tables.messages[at];
        span.finish(message_end(when, MessageOutcome::Dropped(why)));
        let (message, kind, from, to) = (span.message, span.kind, span.from, span.to);
        self.versions.tell(|it| it.on_dropped(message, when, tables));
        self.commits_in_flight.remove(&message);
        let carried = self.entries_in_flight.remove(&message);
        let reply = self.replies_in_flight.remove(&message);
        if let Some(reply) = reply {
            self.track_answer((at, reply), MemberProgress::AnswerLost, when, tables);
        }
        let (Some(from), Some(to)) = (from.node(), to.node()) else {
            return if why == DropReason::Cut {
                report_dropped_client_message(message, when, tables)
            };
        };
        let (asker, other, waits) = match (kind, carried, reply) {
            (MessageKind::VoteRequest | MessageKind::PreVoteRequest, _, _) => (from, to, self.waits.vote_waits(from)),
            (_, Some(carried), _) => {
                let (first, last) =
                    (carried.first().map_or(1, |entry| entry.index), carried.last().map_or(0, |entry| entry.index));
                (from, to, self.waits.ack_waits(from, first, last))
            }
            (_, None, Some(reply)) if reply.is_positive() => (to, from, self.waits_affected_by(to, reply)),
            (_, None, Some(_) | None) => return,
        };
        let short = self.waits.on_reply(asker, waits, (other, false), when);
        self.report_missed_quorums(asker, short, tables);
    }

    /// The quorums that `asker` is waiting for and that `reply` counts toward. A rejected vote does not say which
    /// candidacy it rejects.
    pub(super) fn waits_affected_by(&self, asker: NodeId, reply: InFlightReply) -> Vec<WaitFor> {
        match reply {
            InFlightReply::Matched { through, .. } => self.waits.ack_waits(asker, 0, through),
            InFlightReply::Stored(first, last) => self.waits.ack_waits(asker, first, last),
            InFlightReply::About(_) => Vec::new(),
            InFlightReply::VoteGranted(wait) => vec![wait],
            InFlightReply::VoteRejected => self.waits.vote_waits(asker),
        }
    }

    /// Remembers whether a vote reply in flight grants its vote in the election `wait`, to count it on arrival.
    fn track_vote_reply(&mut self, message: RecordId, wait: WaitFor, is_granted: bool) {
        self.replies_in_flight
            .insert(message, if is_granted { InFlightReply::VoteGranted(wait) } else { InFlightReply::VoteRejected });
    }
}

/// Adds a key event for a client's request or response that was dropped on a cut link. Skipped if an earlier attempt
/// already went unanswered, since the operation's outcome covers that.
fn report_dropped_client_message(message: RecordId, when: TracePoint, tables: &mut Tables) {
    let Some(span) = tables.message_index(message).map(|at| &tables.messages[at]) else { return };
    let is_answer = span.from.node().is_some();
    let node = span.from.node().or(span.to.node());
    let (Some(node), Some(request)) = (node, span.request) else { return };
    let Some(op_span) = tables.operation(request.op).filter(|op_span| op_span.ended.is_none()) else { return };
    let was_refused = |attempt: &Attempt| matches!(attempt.ended, Some((_, AttemptEnd::Refused(_))));
    let Some((last, before)) = op_span.attempts.split_last() else { return };
    if last.ended.is_none() && usize::from(request.attempt) == op_span.attempts.len() && before.iter().all(was_refused)
    {
        tables.push_event(when, KeyEventKind::ClientMessageDropped { request, node, is_response: is_answer });
    }
}

/// What a vote reply or append reply in flight says, kept so that it can be counted toward a quorum on arrival.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum InFlightReply {
    /// The logs of a Raft group match up to the index `through`, in reply to the message `asked`.
    Matched { group: u8, through: u64, asked: RecordId },
    /// The entries from the first index to the second are stored.
    Stored(u64, u64),
    /// It concerns this request of a client.
    About(RequestId),
    /// The vote or pre-vote was granted.
    VoteGranted(WaitFor),
    /// The vote or pre-vote was rejected.
    VoteRejected,
}

impl InFlightReply {
    /// Whether the reply counts toward a quorum.
    pub(super) fn is_positive(self) -> bool {
        match self {
            Self::Matched { .. } | Self::Stored(..) | Self::About(_) | Self::VoteGranted(_) => true,
            Self::VoteRejected => false,
        }
    }
}

impl MessageSpan {
    /// Records that the message was handled or dropped, possibly after being queued.
    fn finish(&mut self, end: MessageEnd) {
        if self.end.is_some() {
            self.dequeued = Some(end);
        } else {
            self.end = Some(end);
        }
    }
}

/// Describes how a message stopped being in flight (delivered, queued or dropped) at the trace point `when`.
fn message_end(when: TracePoint, how: MessageOutcome) -> MessageEnd {
    MessageEnd { record: when.record, at: when.at, how }
}

/// The size of a message in bytes, in the trace's encoding.
fn wire_size<M: serde::Serialize>(payload: &Payload<M>) -> u32 {
    u32::try_from(payload.wire_size()).unwrap_or(u32::MAX)
}

impl Indexer {
    /// Whether a leader's own disk has reported an entry as durable.
    pub(super) fn is_durable(log: &LogModel, index: u64) -> bool {
        log.durable_index() >= index
    }
}
