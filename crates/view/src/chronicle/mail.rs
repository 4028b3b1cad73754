//! Messages as they are sent, duplicated, delivered, held and dropped. A routine message is background unless it brings
//! news; a reply is foreground if its request is.

use std::sync::Arc;

use netsplit_sim::base::{Endpoint, NodeId, OpId, RecordId};
use netsplit_sim::data::Wire as _;
use netsplit_sim::sim::{AttemptEnd, DropReason, Payload};

use super::beats::BeatKind;
use super::book::Book;
use super::kinds::MessageKind;
use super::logs::LogModel;
use super::reader::{Handling, Reader};
use super::said::{About, Chronicled, Said, WaitFor};
use super::spans::{Attempt, Cell, Crossing, CrossingEnd, Ending, Stamp};

impl Reader {
    pub(super) fn sent<P: Chronicled>(
        &mut self,
        (from, to): (Endpoint, Endpoint),
        payload: &Payload<P::Message>,
        cause: Option<RecordId>,
        when: Stamp,
        book: &mut Book,
    ) {
        let (mut brings, mut is_refusal) = (payload.request().map(|request| request.op), false);
        let (kind, is_foreground) = match payload {
            Payload::Node(message) => {
                let said = P::said(message);
                if let About::Entries(cells) = &said.about {
                    brings = cells.last().and_then(|cell| Some(cell.request?.op));
                }
                is_refusal = matches!(said.about, About::Vote(_, false) | About::Answer(None));
                let own = payload.request().and_then(|request| book.operation(request.op));
                let own = own.map(|bar| bar.operation.key.clone());
                let stamps = P::stamps(message).into_iter();
                let cargo: Vec<_> =
                    stamps.filter_map(|(key, stamp)| Some((key.or_else(|| own.clone())?, stamp))).collect();
                let write = P::write_in(message).map(|request| request.op);
                brings = self.replicas.written(&cargo, book).or(write).or(brings);
                self.replicas.sent(when.record, cargo);
                self.said((from, to), said, when, book)
            }
            Payload::Request(_) => (MessageKind::Request, true),
            Payload::Reply { .. } => (MessageKind::Reply, true),
            Payload::Reset { .. } => (MessageKind::Reset, true),
        };
        let is_carrier =
            matches!(kind, MessageKind::Request | MessageKind::Forward | MessageKind::Append | MessageKind::Version);
        let is_change = |op: &OpId| book.operation(*op).is_some_and(|bar| !bar.operation.update.is_read());
        let brings = brings.filter(|_| is_carrier).filter(is_change);
        book.crossings.push(Crossing {
            message: when.record,
            from,
            to,
            kind,
            is_sent_as_foreground: is_foreground,
            news: None,
            sent_at: when.at,
            end: None,
            released: None,
            bytes: size(payload),
            request: payload.request(),
            brings,
            is_refusal,
            cause,
        });
    }

    /// The kind of a message between nodes, and whether it is foreground.
    fn said(
        &mut self,
        (from, to): (Endpoint, Endpoint),
        said: Said,
        when: Stamp,
        book: &mut Book,
    ) -> (MessageKind, bool) {
        let (Some(from), Some(to)) = (from.node(), to.node()) else { return (said.kind, true) };
        if let Some(term) = said.term {
            self.shows_term(from, term, when, book);
        }
        // What a timer sends is background until it turns out to matter: heartbeats, and retransmitted entries.
        let is_wanted = !self.handling.is_timer;
        match said.about {
            About::Entries(cells) => {
                if let (Some(first), Some(last)) = (cells.first(), cells.last()) {
                    let asked = self.waits.acks_through(from, first.index, last.index);
                    self.waits.asked(from, asked, to);
                    let shared = cells.iter().map(|cell| self.shared(from, cell)).collect();
                    self.cargo.insert(when.record, shared);
                }
                (said.kind, is_wanted)
            }
            About::Answer(matched) => {
                let Some(question) = self.owed_to(from, to) else { return (said.kind, true) };
                let asked = &book.crossings[question];
                let is_routine = asked.kind == MessageKind::Heartbeat && matched.is_some();
                self.answers_push(when.record, matched);
                (if is_routine { MessageKind::HeartbeatAck } else { said.kind }, asked.is_foreground())
            }
            About::Vote(wait, is_given) => {
                self.votes_push(when.record, wait, is_given);
                (said.kind, true)
            }
            About::Ask(wait) => {
                self.waits.asked(from, [wait], to);
                (said.kind, true)
            }
            About::Snapshot | About::Other => (said.kind, true),
            About::Routine => (said.kind, false),
        }
    }

    /// Takes the oldest message from `asker` that `node` has handled and not answered. Replies come in the order of requests.
    fn owed_to(&mut self, node: NodeId, asker: NodeId) -> Option<usize> {
        let owed = &mut self.node(node).owed;
        let at = owed.iter().position(|(from, _)| *from == asker.into())?;
        owed.remove(at).map(|(_, crossing)| crossing)
    }

    /// The leader's own copy of an entry, if the model of its log holds it.
    fn shared(&mut self, leader: NodeId, cell: &Cell) -> Arc<Cell> {
        let own = self.node(leader).log.get(cell.index).filter(|own| ***own == *cell);
        own.map_or_else(|| Arc::new(cell.clone()), Arc::clone)
    }

    pub(super) fn duplicated(&mut self, original: Option<RecordId>, when: Stamp, book: &mut Book) {
        let Some(at) = original.and_then(|message| book.crossing_at(message)) else { return };
        let first = &book.crossings[at];
        self.replicas.duplicated(first.message, when.record);
        if let Some(cargo) = self.cargo.get(&first.message).cloned() {
            self.cargo.insert(when.record, cargo);
        }
        if let Some(answer) = self.answers.get(&first.message).copied() {
            self.answers.insert(when.record, answer);
        }
        let copy = Crossing { message: when.record, cause: original, end: None, news: None, ..first.clone() };
        book.crossings.push(copy);
    }

    pub(super) fn held(&mut self, message: Option<RecordId>, when: Stamp, book: &mut Book) {
        let Some(at) = message.and_then(|message| book.crossing_at(message)) else { return };
        book.crossings[at].end = Some(end(when, Ending::Held));
    }

    pub(super) fn delivered(&mut self, message: Option<RecordId>, when: Stamp, book: &mut Book) {
        let at = message.and_then(|message| book.crossing_at(message));
        self.handling = Handling { crossing: at, is_timer: false };
        let Some(at) = at else { return };
        book.crossings[at].over(end(when, Ending::Delivered));
        let (from, to, kind) = (book.crossings[at].from, book.crossings[at].to, book.crossings[at].kind);
        let Some(receiver) = to.node() else { return };
        self.replicas.delivered(book.crossings[at].message, receiver, when);
        if matches!(kind, MessageKind::Append | MessageKind::Heartbeat | MessageKind::Snapshot) {
            self.node(receiver).owed.push_back((from, at));
        }
        let answer = self.answers.remove(&book.crossings[at].message);
        if let (Some(answer), Some(from)) = (answer, from.node()) {
            let waits = self.concerned(receiver, answer);
            let short = self.waits.answered(receiver, waits, (from, answer.is_good()), when);
            self.tell_short(receiver, short, book);
        }
    }

    pub(super) fn dropped(&mut self, message: Option<RecordId>, why: DropReason, when: Stamp, book: &mut Book) {
        let Some(at) = message.and_then(|message| book.crossing_at(message)) else { return };
        let crossing = &mut book.crossings[at];
        crossing.over(end(when, Ending::Dropped(why)));
        let (message, kind, from, to) = (crossing.message, crossing.kind, crossing.from, crossing.to);
        self.replicas.dropped(message);
        let cargo = self.cargo.remove(&message);
        let answer = self.answers.remove(&message);
        let (Some(from), Some(to)) = (from.node(), to.node()) else {
            return if why == DropReason::Cut {
                unheard(message, when, book)
            };
        };
        let (asker, other, waits) = match (kind, cargo, answer) {
            (MessageKind::VoteRequest | MessageKind::PreVoteRequest, _, _) => (from, to, self.waits.votes(from)),
            (_, Some(cargo), _) => {
                let (first, last) =
                    (cargo.first().map_or(1, |cell| cell.index), cargo.last().map_or(0, |cell| cell.index));
                (from, to, self.waits.acks_through(from, first, last))
            }
            (_, None, Some(answer)) if answer.is_good() => (to, from, self.concerned(to, answer)),
            (_, None, Some(_) | None) => return,
        };
        let short = self.waits.answered(asker, waits, (other, false), when);
        self.tell_short(asker, short, book);
    }

    /// The waits that a reply counts for. A refused vote does not say which candidacy it refuses.
    fn concerned(&self, asker: NodeId, answer: Answer) -> Vec<WaitFor> {
        match answer {
            Answer::Matched(index) => self.waits.acks_through(asker, 0, index),
            Answer::Voted(wait) => vec![wait],
            Answer::Refused => self.waits.votes(asker),
        }
    }

    fn answers_push(&mut self, message: RecordId, matched: Option<u64>) {
        if let Some(index) = matched {
            self.answers.insert(message, Answer::Matched(index));
        }
    }

    fn votes_push(&mut self, message: RecordId, wait: WaitFor, is_given: bool) {
        self.answers.insert(message, if is_given { Answer::Voted(wait) } else { Answer::Refused });
    }
}

/// A client's message was dropped at a cut link. Not reported again if an earlier attempt was left without an answer: what
/// follows from that is covered by the outcome.
fn unheard(message: RecordId, when: Stamp, book: &mut Book) {
    let Some(crossing) = book.crossing_at(message).map(|at| &book.crossings[at]) else { return };
    let is_answer = crossing.from.node().is_some();
    let node = crossing.from.node().or(crossing.to.node());
    let (Some(node), Some(request)) = (node, crossing.request) else { return };
    let Some(bar) = book.operation(request.op).filter(|bar| bar.ended.is_none()) else { return };
    let was_refused = |attempt: &Attempt| matches!(attempt.ended, Some((_, AttemptEnd::Refused(_))));
    let Some((last, before)) = bar.attempts.split_last() else { return };
    if last.ended.is_none() && usize::from(request.attempt) == bar.attempts.len() && before.iter().all(was_refused) {
        book.beat(when, BeatKind::Unheard { request, node, is_answer });
    }
}

/// A reply in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Answer {
    /// The logs match up to this index.
    Matched(u64),
    Voted(WaitFor),
    /// The vote was refused.
    Refused,
}

impl Answer {
    fn is_good(self) -> bool {
        match self {
            Self::Matched(_) | Self::Voted(_) => true,
            Self::Refused => false,
        }
    }
}

impl Crossing {
    /// The message was handled or dropped, perhaps after it was held.
    fn over(&mut self, end: CrossingEnd) {
        if self.end.is_some() {
            self.released = Some(end);
        } else {
            self.end = Some(end);
        }
    }
}

fn end(when: Stamp, how: Ending) -> CrossingEnd {
    CrossingEnd { record: when.record, at: when.at, how }
}

/// The size of a message in bytes, in the trace's encoding.
fn size<M: serde::Serialize>(payload: &Payload<M>) -> u32 {
    u32::try_from(payload.wire_size()).unwrap_or(u32::MAX)
}

impl Reader {
    /// Whether a leader's own disk has reported an entry as durable.
    pub(super) fn holds(log: &LogModel, index: u64) -> bool {
        log.reported() >= index
    }
}
