//! The describer: a plain-English line for each trace record, and words for what records hold. All text about a run comes
//! from here: captions, the log, golden scripts. Knows nothing of layout and sizes.
//!
//! The simulator's records are described once, for all protocols. A protocol adds the words for its messages, notes, timers
//! and waits ([`Vocabulary`]).

mod command;
pub mod merge;
mod names_and_numbers;
mod what_clients_are_told;

pub use crate::family::raft::words as raft;
pub use command::command;
pub use names_and_numbers::{Names, length, lengths, list, per_cent, seconds, tenths, whose};
pub(crate) use raft::order_refusal;
pub use what_clients_are_told::{asked, attempt_end, deed, outcome, payload, told};
pub use what_clients_are_told::{plain, shown, with_things};

pub(crate) use names_and_numbers::{count, rounded};
use netsplit_session::session::Cluster;
use netsplit_session::with_world;
use netsplit_sim::base::{ClientId, Endpoint, NodeSet, OpId, RecordId, TimerId, WaitId};
use netsplit_sim::protocol::{Operation, Protocol};
use netsplit_sim::sim::{AttemptEnd, DropReason, Kind, Outcome, Trace, TraceRecord, World, WorldConfig};

/// A value that can be described in words.
pub trait Describe {
    /// The words. A message is a noun phrase ("vote request for term 3"), a note is what its node does ("stands for
    /// election in term 3").
    fn describe(&self, names: &Names<'_>) -> String;
}

/// The words of a protocol.
pub trait Vocabulary: Protocol<Message: Describe, Note: Describe> {
    /// The name of a timer.
    fn timer(timer: TimerId) -> &'static str;

    /// Whether this timer fires all the time, so that its firing means nothing.
    fn is_routine(timer: TimerId) -> bool;

    /// What a node waits for.
    fn wait(wait: WaitId) -> String;
}

/// One record of a cluster's trace as a line. `None` if the trace does not reach that far.
#[must_use]
pub fn line_of(cluster: &Cluster, record: RecordId) -> Option<String> {
    with_world!(cluster, world => line_in(world, record))
}

fn line_in<P: Vocabulary>(world: &World<P>, record: RecordId) -> Option<String> {
    let record = world.trace().get(record)?;
    Some(Describer::new(world.config(), world.trace()).line(&record))
}

/// Describes the records of one run.
#[derive(Clone, Copy, Debug)]
pub struct Describer<'a, P: Protocol> {
    names: Names<'a>,
    trace: &'a Trace<P>,
}

impl<'a, P: Vocabulary> Describer<'a, P> {
    /// A describer for this trace, with the client names of this configuration.
    #[must_use]
    pub fn new(config: &'a WorldConfig, trace: &'a Trace<P>) -> Self {
        Self { names: Names::new(config), trace }
    }

    #[must_use]
    pub fn names(&self) -> &Names<'a> {
        &self.names
    }

    #[must_use]
    pub fn line(&self, record: &TraceRecord<P>) -> String {
        let names = &self.names;
        let cause = record.cause;
        match &record.kind {
            Kind::Command(it) => command(it, names),
            Kind::Started { node, incarnation: 1 } => format!("{node} starts"),
            Kind::Started { node, incarnation } => {
                format!("{node} restarts with what is on its disk (start {incarnation})")
            }
            Kind::Stopped { node, lost_writes: 0 } => format!("{node} stops; nothing on its disk is lost"),
            Kind::Stopped { node, lost_writes } => {
                format!(
                    "{node} stops; {} not durable and lost",
                    count(u64::from(*lost_writes), "write was", "writes were")
                )
            }
            Kind::Sent { from, to, payload: it } => {
                format!("{} sends {}: {}", names.endpoint(*from), names.endpoint(*to), payload(it, names))
            }
            Kind::Duplicated { from, to } => {
                let (from, to) = (names.endpoint(*from), names.endpoint(*to));
                format!("the link duplicates a message from {from} to {to}: {}", self.message(cause))
            }
            Kind::Dropped { from, to, why } => {
                let (from, to) = (names.endpoint(*from), names.endpoint(*to));
                format!("a message from {from} to {to} is lost ({}): {}", why_dropped(*why, &to), self.message(cause))
            }
            Kind::Held { from, to } => {
                let (from, to) = (names.endpoint(*from), names.endpoint(*to));
                format!("{to} is busy, so a message from {from} waits: {}", self.message(cause))
            }
            Kind::Delivered { from, to } => {
                format!("{} receives from {}: {}", names.endpoint(*to), names.endpoint(*from), self.message(cause))
            }
            Kind::TimerFired { node, timer } => format!("{node}'s {} expires", P::timer(*timer)),
            Kind::Persisting { node, token } => format!("{node} starts writing to disk (write {})", token.0),
            Kind::Persisted { node, token } => format!("{node}'s disk reports that write {} is durable", token.0),
            Kind::Note { node, note } => format!("{node} {}", note.describe(names)),
            Kind::Awaits { node, wait, request: _, members, need } => {
                format!("{node} waits for {need} of {}: {}", list(members.iter()), P::wait(*wait))
            }
            Kind::Settled { node, wait } => format!("{node} stops waiting for {}", P::wait(*wait)),
            Kind::WaitingFor { party, members, drops } => self.waiting_for(*party, *members, drops),
            Kind::Invoked { op, client, operation } => format!("{} asks: {operation} ({op})", names.client(*client)),
            Kind::Attempted { request, to } => {
                format!("{} tries {to} (attempt {} of {})", names.client(request.client), request.attempt, request.op)
            }
            Kind::AttemptEnded { request, end } => {
                let patience = names.patience(request.client);
                format!("attempt {} of {}: {}", request.attempt, request.op, attempt_end(*end, patience))
            }
            Kind::Ended { op, outcome } => self.ended(*op, outcome, cause),
            Kind::Flapped { from, to, is_up } => {
                let (from, to) = (names.endpoint(*from), names.endpoint(*to));
                format!("the flapping link {from}->{to} goes {}", if *is_up { "up" } else { "down" })
            }
            Kind::LeaseOver { client } => format!("{} sees by the clock that the lease is over", names.client(*client)),
            Kind::Halted(halt) => format!("the run has stopped: {halt}"),
        }
    }

    /// The message that a record refers to, by its sending or its duplication.
    fn message(&self, message: Option<RecordId>) -> String {
        let Some(record) = message.and_then(|id| self.trace.get(id)) else { return "a message".to_owned() };
        match &record.kind {
            Kind::Sent { payload: it, .. } => payload(it, &self.names),
            Kind::Duplicated { .. } => format!("{} (second copy)", self.message(record.cause)),
            _ => "a message".to_owned(),
        }
    }

    fn waiting_for(&self, party: Endpoint, members: NodeSet, drops: &[RecordId]) -> String {
        let found = format!("{} got no answer from {}", self.names.endpoint(party), list(members.iter()));
        if drops.is_empty() {
            return format!("{found}; no message was lost");
        }
        let mut reasons: Vec<&str> = drops.iter().filter_map(|&drop| self.drop_reason(drop)).collect();
        netsplit_sim::base::sort(&mut reasons);
        reasons.dedup();
        let messages = count(drops.len() as u64, "message was", "messages were");
        format!("{found}; {messages} lost ({})", reasons.join(", "))
    }

    fn drop_reason(&self, drop: RecordId) -> Option<&'static str> {
        match self.trace.get(drop)?.kind {
            Kind::Dropped { why, .. } => Some(short_reason(why)),
            _ => None,
        }
    }

    fn ended(&self, op: OpId, outcome: &Outcome, cause: Option<RecordId>) -> String {
        let Some((client, operation)) = self.invocation(op) else {
            return format!("{op} is over");
        };
        let last = match cause.and_then(|cause| self.trace.get(cause)).map(|record| record.kind) {
            Some(Kind::AttemptEnded { end, .. }) => Some(end),
            _ => None,
        };
        what_clients_are_told::ended(&self.names, client, &operation, outcome, last)
    }

    /// The client and the operation of an invocation.
    fn invocation(&self, op: OpId) -> Option<(ClientId, Operation)> {
        match self.trace.invocation(op)?.kind {
            Kind::Invoked { client, operation, .. } => Some((client, operation)),
            _ => None,
        }
    }
}

fn why_dropped(why: DropReason, to: &str) -> String {
    match why {
        DropReason::Cut => "the link is cut".to_owned(),
        DropReason::Lost => "dropped by the link".to_owned(),
        DropReason::Down => format!("{to} is down"),
        DropReason::Full => format!("{to}'s inbox is full"),
    }
}

fn short_reason(why: DropReason) -> &'static str {
    match why {
        DropReason::Cut => "the link was cut",
        DropReason::Lost => "the link dropped it",
        DropReason::Down => "the process was down",
        DropReason::Full => "the inbox was full",
    }
}

/// Whether an attempt ended without an answer.
pub(crate) fn is_without_answer(end: AttemptEnd) -> bool {
    matches!(end, AttemptEnd::TimedOut | AttemptEnd::Reset | AttemptEnd::GaveUp)
}

#[cfg(test)]
mod tests;
