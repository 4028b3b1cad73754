//! Describes trace records in plain English. Each family only adds the words for its messages, notes, timers and waits.

use netsplit_sim::base::{ClientId, Endpoint, NodeSet, OpId, RecordId};
use netsplit_sim::protocol::{Operation, Protocol};
use netsplit_sim::sim::{DropReason, Kind, Outcome, Trace, TraceRecord, WorldConfig};

use crate::facts::FamilyView;
use crate::text::describe::{
    Describe, Names, count, describe_attempt_end, describe_command, describe_operation_end, describe_payload, list,
};

/// Turns the trace records of one run into lines of plain English.
#[derive(Clone, Copy, Debug)]
pub struct Describer<'a, P: Protocol> {
    names: Names<'a>,
    trace: &'a Trace<P>,
}

impl<'a, P: FamilyView> Describer<'a, P> {
    /// A describer for this trace, with the client names of this configuration.
    #[must_use]
    pub fn new(config: &'a WorldConfig, trace: &'a Trace<P>) -> Self {
        Self { names: Names::new(config), trace }
    }

    /// The display names of the run's nodes and clients.
    #[must_use]
    pub fn names(&self) -> &Names<'a> {
        &self.names
    }

    /// Describes a trace record in one line.
    #[must_use]
    pub fn line(&self, record: &TraceRecord<P>) -> String {
        let names = &self.names;
        let cause = record.cause;
        match &record.kind {
            Kind::Command(it) => describe_command(it, names),
            Kind::Started { node, incarnation: 1 } => format!("{node} starts"),
            Kind::Started { node, incarnation } => {
                format!("{node} restarts with what is on its disk (start {incarnation})")
            }
            Kind::Stopped { node, .. } if cause.is_none() => format!("{node} doesn't start yet"),
            Kind::Stopped { node, lost_writes: 0 } => format!("{node} stops"),
            Kind::Stopped { node, lost_writes } => {
                let lost = count(u64::from(*lost_writes), "write", "writes");
                format!("{node} stops, and loses {lost} that hadn't reached its disk")
            }
            Kind::Sent { from, to, payload: it } => {
                format!("{} sends {}: {}", names.endpoint(*from), names.endpoint(*to), describe_payload(it, names))
            }
            Kind::Duplicated { from, to } => {
                let (from, to) = (names.endpoint(*from), names.endpoint(*to));
                format!("the link duplicates a message from {from} to {to}: {}", self.describe_message(cause))
            }
            Kind::Dropped { from, to, why } => {
                let (from, to) = (names.endpoint(*from), names.endpoint(*to));
                format!(
                    "a message from {from} to {to} is lost ({}): {}",
                    why_dropped(*why, &to),
                    self.describe_message(cause)
                )
            }
            Kind::Held { from, to } => {
                let (from, to) = (names.endpoint(*from), names.endpoint(*to));
                format!("a message from {from} waits in {to}'s inbox: {}", self.describe_message(cause))
            }
            Kind::Delivered { from, to } => {
                format!(
                    "{} receives from {}: {}",
                    names.endpoint(*to),
                    names.endpoint(*from),
                    self.describe_message(cause)
                )
            }
            Kind::TimerFired { node, timer } => format!("{node}'s {} expires", P::timer_name(*timer)),
            Kind::Persisting { node, token } => format!("{node} starts writing to disk (write {})", token.0),
            Kind::Persisted { node, token } => format!("{node}'s disk reports that write {} is durable", token.0),
            Kind::Note { node, note } => format!("{node} {}", self.describe_note(note, record)),
            Kind::Awaits { node, wait, request: _, members, need } => {
                format!("{node} waits for {need} of {}: {}", list(members.iter()), P::describe_wait(*wait))
            }
            Kind::Settled { node, wait } => format!("{node} stops waiting for {}", P::describe_wait(*wait)),
            Kind::WaitingFor { party, members, drops } => self.describe_missing_replies(*party, *members, drops),
            Kind::Invoked { op, client, operation } => format!("{} asks: {operation} ({op})", names.client(*client)),
            Kind::Attempted { request, to } => {
                format!("{} tries {to} (attempt {} of {})", names.client(request.client), request.attempt, request.op)
            }
            Kind::AttemptEnded { request, end } => {
                let patience = names.timeout(request.client);
                format!("attempt {} of {}: {}", request.attempt, request.op, describe_attempt_end(*end, patience))
            }
            Kind::Ended { op, outcome } => self.describe_outcome(*op, outcome, cause),
            Kind::Flapped { from, to, is_up } => {
                let (from, to) = (names.endpoint(*from), names.endpoint(*to));
                format!("the flapping link {from}->{to} goes {}", if *is_up { "up" } else { "down" })
            }
            Kind::LeaseOver { client } => {
                format!("{} sees by the clock that the lease has expired", names.client(*client))
            }
            Kind::Halted(halt) => format!("the run has stopped: {halt}"),
        }
    }

    /// Describes the note of a record. The rest of its event is only read from the trace if the family asks for it.
    fn describe_note(&self, note: &P::Note, record: &TraceRecord<P>) -> String {
        let later = (record.id.0 + 1..).map_while(|id| self.trace.get(RecordId(id)));
        let notes = later.take_while(|it| it.moment == record.moment).filter_map(|it| match it.kind {
            Kind::Note { note, .. } => Some(note),
            _ => None,
        });
        P::describe_note_in_context(note, notes).unwrap_or_else(|| note.describe(&self.names))
    }

    /// Describes a message, given the record that sent or duplicated it.
    fn describe_message(&self, message: Option<RecordId>) -> String {
        let Some(record) = message.and_then(|id| self.trace.get(id)) else { return "a message".to_owned() };
        match &record.kind {
            Kind::Sent { payload: it, .. } => describe_payload(it, &self.names),
            Kind::Duplicated { .. } => format!("{} (duplicate)", self.describe_message(record.cause)),
            _ => "a message".to_owned(),
        }
    }

    /// Explains a timeout: `party` got no response from `members`, and how many messages (`drops`) were lost and why.
    fn describe_missing_replies(&self, party: Endpoint, members: NodeSet, drops: &[RecordId]) -> String {
        let found = format!("{} got no response from {}", self.names.endpoint(party), list(members.iter()));
        if drops.is_empty() {
            return format!("{found}; no message between them was lost");
        }
        let mut reasons: Vec<&str> = drops.iter().filter_map(|&drop| self.drop_reason(drop)).collect();
        netsplit_sim::base::sort(&mut reasons);
        reasons.dedup();
        let messages = count(drops.len() as u64, "message was", "messages were");
        format!("{found}; {messages} lost ({})", reasons.join(", "))
    }

    /// Why the message in the trace record `drop` was dropped, in a few words. `None` if the record is not a drop.
    fn drop_reason(&self, drop: RecordId) -> Option<&'static str> {
        match self.trace.get(drop)?.kind {
            Kind::Dropped { why, .. } => Some(short_drop_reason(why)),
            _ => None,
        }
    }

    /// Describes how a client's operation ended. `cause` is the trace record that ended it, usually its last attempt's
    /// end.
    fn describe_outcome(&self, op: OpId, outcome: &Outcome, cause: Option<RecordId>) -> String {
        let Some((client, operation)) = self.invocation(op) else {
            return format!("{op} is over");
        };
        let last = match cause.and_then(|cause| self.trace.get(cause)).map(|record| record.kind) {
            Some(Kind::AttemptEnded { end, .. }) => Some(end),
            _ => None,
        };
        describe_operation_end(&self.names, client, &operation, outcome, last)
    }

    /// Looks up in the trace which client invoked an operation, and what it asked for.
    fn invocation(&self, op: OpId) -> Option<(ClientId, Operation)> {
        match self.trace.invocation(op)?.kind {
            Kind::Invoked { client, operation, .. } => Some((client, operation)),
            _ => None,
        }
    }
}

/// Says why a message was dropped, naming its receiver `to` where relevant: "n2 is down".
fn why_dropped(why: DropReason, to: &str) -> String {
    match why {
        DropReason::Cut => "the link is cut".to_owned(),
        DropReason::Lost => "dropped by the link".to_owned(),
        DropReason::Down => format!("{to} is down"),
        DropReason::Full => format!("{to}'s inbox is full"),
    }
}

/// Says why a message was dropped, without naming any node: "the link was cut".
fn short_drop_reason(why: DropReason) -> &'static str {
    match why {
        DropReason::Cut => "the link was cut",
        DropReason::Lost => "the link dropped it",
        DropReason::Down => "the process was down",
        DropReason::Full => "the inbox was full",
    }
}
