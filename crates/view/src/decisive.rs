//! The decisive moment that a lesson points at: when it was, what happened, and where on the stage. Knows nothing of lessons.

use netsplit_session::session::Cluster;
use netsplit_session::with_world;
use netsplit_sim::base::{Endpoint, OpId, RecordId, SimTime};
use netsplit_sim::sim::{Kind, World};

use super::describe::{Describer, Vocabulary};

/// A decisive moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decisive {
    pub at: SimTime,
    /// What happened, as a sentence without its full stop.
    pub words: String,
    /// What to look at on the stage.
    pub about: About,
}

/// What a record is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// A message between two endpoints, by the record of its sending.
    Message { sent: RecordId, from: Endpoint, to: Endpoint },
    /// An operation of a client.
    Operation(OpId),
    /// A node or a client.
    End(Endpoint),
    /// The whole cluster.
    All,
}

/// The moment of a record. `None` if the run has no such record.
#[must_use]
pub fn decisive(cluster: &Cluster, record: RecordId) -> Option<Decisive> {
    with_world!(cluster, world => of(world, record))
}

/// What an event comes to, from this record on. Timers and disk writes are only how it comes about. `None` if it does nothing else.
#[must_use]
pub fn outcome(cluster: &Cluster, record: RecordId) -> Option<Decisive> {
    with_world!(cluster, world => {
        let event = world.trace().get(record)?.moment;
        let records = (record.0..).map(RecordId).map_while(|id| Some((id, world.trace().get(id)?)));
        let mut records = records.take_while(|(_, record)| record.moment == event);
        let is_means =
            |kind: &_| matches!(kind, Kind::TimerFired { .. } | Kind::Persisting { .. } | Kind::Persisted { .. });
        records.find(|(_, record)| !is_means(&record.kind)).and_then(|(id, _)| of(world, id))
    })
}

fn of<P: Vocabulary>(world: &World<P>, id: RecordId) -> Option<Decisive> {
    let trace = world.trace();
    let record = trace.get(id)?;
    let words = Describer::new(world.config(), trace).line(&record);
    let about = match record.kind {
        Kind::Dropped { from, to, .. } => message(record.cause, from, to),
        // A party waited in vain for an answer: the message that was dropped last is the one it missed.
        Kind::WaitingFor { party, ref drops, .. } => match drops.last().and_then(|drop| trace.get(*drop)) {
            Some(drop) => match drop.kind {
                Kind::Dropped { from, to, .. } => message(drop.cause, from, to),
                _ => About::End(party),
            },
            None => About::End(party),
        },
        Kind::Ended { op, .. } => About::Operation(op),
        Kind::Stopped { node, .. } => About::End(node.into()),
        _ => About::All,
    };
    Some(Decisive { at: record.moment.time, words, about })
}

fn message(sent: Option<RecordId>, from: Endpoint, to: Endpoint) -> About {
    sent.map_or(About::End(from), |sent| About::Message { sent, from, to })
}
