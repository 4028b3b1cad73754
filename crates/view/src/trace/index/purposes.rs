//! Follows a client's operation through the messages and disk writes that it causes, and records what a message achieves when
//! it arrives. That decides how prominently the message is drawn, and whether playback slows down for it.

use netsplit_sim::base::{NodeId, OpId, PersistToken, SimTime};

use super::indexer::Indexer;
use super::kinds::MessageKind;
use super::logs::ENTRIES_SEARCHED;
use super::messages::InFlightReply;
use super::spans::{MessageSpan, TracedCommand, TracedEntry};
use super::tables::Tables;
use crate::trace::fact::MessageContent;

/// What a message achieves at its receiver, where that differs from what its kind suggests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ArrivalEffect {
    #[default]
    Usual,
    /// It tells a follower that this write is committed.
    Commits(OpId),
    /// It is an acknowledgement or a vote that hasn't been needed since this time.
    Surplus(SimTime),
}

/// How much attention a message gets on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Prominence {
    /// A reply to routine traffic, or gossip.
    Hidden,
    /// Routine traffic, such as a heartbeat.
    Faint,
    Token,
}

impl MessageSpan {
    #[must_use]
    pub fn prominence(&self) -> Prominence {
        let is_idle_ack = self.kind == MessageKind::HeartbeatAck && self.serves.is_none() && self.promoted_at.is_none();
        if matches!(self.effect, ArrivalEffect::Commits(_)) || self.is_foreground() && !is_idle_ack {
            Prominence::Token
        } else if self.kind.is_reply() || self.kind == MessageKind::Gossip {
            Prominence::Hidden
        } else {
            Prominence::Faint
        }
    }

    /// Whether playback slows down so that the eye can follow it.
    #[must_use]
    pub fn sets_pace(&self) -> bool {
        self.prominence() == Prominence::Token && !matches!(self.effect, ArrivalEffect::Surplus(_))
    }

    /// The operation that it belongs to on the stage.
    #[must_use]
    pub fn subject(&self) -> Option<OpId> {
        match self.effect {
            ArrivalEffect::Commits(op) => self.serves.or(Some(op)),
            ArrivalEffect::Usual | ArrivalEffect::Surplus(_) => self.serves,
        }
    }
}

/// What a message's own content says about its purpose.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Purpose {
    pub(super) serves: Option<OpId>,
    pub(super) write_count: u8,
}

impl Purpose {
    pub(super) fn of(content: &MessageContent, tables: &Tables) -> Self {
        match content {
            MessageContent::Entries(entries) => {
                let last_request = entries.iter().rev().find_map(|entry| Some(entry.request?.op));
                let count = entries.iter().filter_map(write_in).count();
                Self {
                    serves: entries.iter().rev().find_map(write_in).or(last_request),
                    write_count: u8::try_from(count).unwrap_or(u8::MAX),
                }
            }
            MessageContent::Forwards(request) => {
                let is_write = tables.operation(request.op).is_some_and(|it| !it.operation.update.is_read());
                Self { serves: Some(request.op), write_count: u8::from(is_write) }
            }
            MessageContent::About(request) => Self { serves: Some(request.op), write_count: 0 },
            _ => Self::default(),
        }
    }
}

/// The client's write in a log entry.
fn write_in(entry: &TracedEntry) -> Option<OpId> {
    match &entry.content {
        TracedCommand::Operation(operation) if !operation.update.is_read() => Some(entry.request?.op),
        _ => None,
    }
}

impl Indexer {
    /// Remembers for which operation a node writes to its disk, because what it sends afterwards serves the same one.
    pub(super) fn note_purpose_of_write(&mut self, node: NodeId, token: PersistToken) {
        if let Some(op) = self.current_input.serves {
            self.node(node).served_by_writes.push((token, op));
        }
    }

    /// The operation of the latest disk write up to `token`, all of which are durable now.
    pub(super) fn take_purpose_of_write(&mut self, node: NodeId, token: PersistToken) -> Option<OpId> {
        let writes = &mut self.node(node).served_by_writes;
        let durable = writes.partition_point(|(written, _)| *written <= token);
        writes.drain(..durable).next_back().map(|(_, op)| op)
    }

    /// Notes that a node is about to apply its log up to `index`. Unless it has decided that itself, the message that it is
    /// handling has brought the news.
    pub(super) fn note_commit(&mut self, node: NodeId, index: u64, has_decided: bool, tables: &mut Tables) {
        let state = self.node(node);
        let newly_committed = (state.applied.index + 1..=index).rev().take(ENTRIES_SEARCHED);
        let Some(op) = newly_committed.filter_map(|index| state.log.get(index)).find_map(|it| write_in(it)) else {
            return;
        };
        let message = self.current_input.message.and_then(|at| tables.messages.get_mut(at));
        if has_decided {
            self.current_input.serves = Some(op);
            // The acknowledgement of a new leader's no-op commits the writes before it too.
            if let Some(span) = message.filter(|span| span.kind.is_reply()) {
                (span.serves, span.effect) = (span.serves.or(Some(op)), ArrivalEffect::Usual);
            }
        } else if let Some(span) = message {
            span.effect = ArrivalEffect::Commits(op);
        }
    }

    /// Notes the commit index that a message brings to a backup. It counts as far as the backup's log matches its sender's.
    pub(super) fn note_commit_at_backup(&mut self, backup: NodeId, span: &mut MessageSpan) {
        let Some(((epoch, committed), primary)) = self.commits_in_flight.remove(&span.message).zip(span.from.node())
        else {
            return;
        };
        let (own, sender) = (&self.nodes[backup.slot()], &self.nodes[primary.slot()]);
        // It ignores a primary that has been replaced.
        if epoch > 0 && epoch < own.term {
            return;
        }
        let matches = |index: &u64| own.log.term_at(*index) == sender.log.term_at(*index);
        let through = committed.min(own.log.base().0 + own.log.entries().len() as u64);
        let Some(through) = (own.known_commit + 1..=through).rev().take(ENTRIES_SEARCHED).find(matches) else { return };
        let newly_committed = (own.known_commit + 1..=through).rev().take(ENTRIES_SEARCHED);
        if let Some(op) = newly_committed.filter_map(|index| own.log.get(index)).find_map(|it| write_in(it)) {
            span.effect = ArrivalEffect::Commits(op);
        }
        self.node(backup).known_commit = through;
    }

    /// Marks the reply at this place in the message table if its receiver no longer waits for it, or never did.
    pub(super) fn mark_if_surplus(&mut self, at: usize, reply: InFlightReply, tables: &mut Tables) {
        let MessageSpan { to, kind, sent_at, serves, .. } = tables.messages[at];
        // An acknowledgement that serves no request may be part of a handshake, whose wait isn't stated.
        let is_handshake = matches!(reply, InFlightReply::Stored(..)) && serves.is_none();
        let is_counted = kind.is_reply() && kind != MessageKind::ReadIndexReply && reply.is_positive() && !is_handshake;
        let Some(node) = to.node().filter(|_| is_counted) else { return };
        let is_awaited = match reply {
            InFlightReply::About(request) => self.waits.is_for_request(node, request),
            _ => self.waits_affected_by(node, reply).into_iter().any(|it| self.waits.tally(node, it, true).is_some()),
        };
        let mut rounds = self.rounds_of(node, tables);
        rounds.retain(|round| round.is_answered_by(reply, kind));
        if is_awaited || rounds.iter().any(|round| round.end.is_none() && round.needed > 1) {
            return;
        }
        let ended = rounds.iter().filter_map(|round| Some(round.end?.0.at)).max();
        let since = ended.unwrap_or(self.node(node).last_settled).max(sent_at);
        tables.messages[at].effect = ArrivalEffect::Surplus(since);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_fits_into_what_the_estimate_of_memory_allows_for_it() {
        assert!(size_of::<MessageSpan>() <= 160, "{} bytes", size_of::<MessageSpan>());
    }
}
