//! Describes the decisive moment that a lesson points to: when it was, what happened, and where on the stage.
//! Independent of the lesson format.

use netsplit_session::session::Cluster;
use netsplit_session::with_world;
use netsplit_sim::base::{Endpoint, OpId, RecordId, SimTime};
use netsplit_sim::sim::{Kind, World};

use super::describe::{Describer, Vocabulary};

/// A moment in a run that a lesson draws attention to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecisiveMoment {
    pub at: SimTime,
    /// What happened, as a sentence without its full stop.
    pub description: String,
    /// What to highlight on the stage.
    pub subject: MomentSubject,
}

/// The message, operation, node or client that a trace record concerns, to be highlighted in the cluster diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MomentSubject {
    /// A message between two endpoints, by the record of its sending.
    Message { sent: RecordId, from: Endpoint, to: Endpoint },
    /// An operation of a client.
    Operation(OpId),
    /// A node or a client.
    Endpoint(Endpoint),
    /// The whole cluster.
    Cluster,
}

/// When a trace record happened, what it says in words, and what to highlight for it. `None` if the run has no such
/// record.
#[must_use]
pub fn describe_moment(cluster: &Cluster, record: RecordId) -> Option<DecisiveMoment> {
    with_world!(cluster, world => describe_record(world, record))
}

/// Describes the first effect of a simulator event, from this record on, skipping timers and disk writes. `None` if it
/// has no other effect.
#[must_use]
pub fn first_effect(cluster: &Cluster, record: RecordId) -> Option<DecisiveMoment> {
    with_world!(cluster, world => {
        let event = world.trace().get(record)?.moment;
        let records = (record.0..).map(RecordId).map_while(|id| Some((id, world.trace().get(id)?)));
        let mut records = records.take_while(|(_, record)| record.moment == event);
        let is_internal =
            |kind: &_| matches!(kind, Kind::TimerFired { .. } | Kind::Persisting { .. } | Kind::Persisted { .. });
        records.find(|(_, record)| !is_internal(&record.kind)).and_then(|(id, _)| describe_record(world, id))
    })
}

/// When a trace record happened, what it says in words, and what to highlight for it. `None` if there is no such
/// record.
fn describe_record<P: Vocabulary>(world: &World<P>, id: RecordId) -> Option<DecisiveMoment> {
    let trace = world.trace();
    let record = trace.get(id)?;
    let words = Describer::new(world.config(), trace).line(&record);
    let about = match record.kind {
        Kind::Dropped { from, to, .. } => message_subject(record.cause, from, to),
        // A node or client got no response: point to the last message that was dropped.
        Kind::WaitingFor { party, ref drops, .. } => match drops.last().and_then(|drop| trace.get(*drop)) {
            Some(drop) => match drop.kind {
                Kind::Dropped { from, to, .. } => message_subject(drop.cause, from, to),
                _ => MomentSubject::Endpoint(party),
            },
            None => MomentSubject::Endpoint(party),
        },
        Kind::Ended { op, .. } => MomentSubject::Operation(op),
        Kind::Stopped { node, .. } => MomentSubject::Endpoint(node.into()),
        _ => MomentSubject::Cluster,
    };
    Some(DecisiveMoment { at: record.moment.time, description: words, subject: about })
}

/// What to highlight for a message: the message itself if the record of its sending is known, otherwise its sender.
fn message_subject(sent: Option<RecordId>, from: Endpoint, to: Endpoint) -> MomentSubject {
    sent.map_or(MomentSubject::Endpoint(from), |sent| MomentSubject::Message { sent, from, to })
}
