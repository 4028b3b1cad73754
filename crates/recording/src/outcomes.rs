//! What a recording shows in hindsight: which writes were lost, which reads were stale, and when the leader changed.

use serde::{Deserialize, Serialize};

use crate::workload::MAIN;
use crate::{Client, Kind, Recording, Request, RoleChange, Status};

/// What became of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Outcome {
    /// A write that was acknowledged and survived.
    Acknowledged,
    /// A read that saw every write that had been acknowledged to the other client.
    Answered,
    Rejected,
    /// The client doesn't know the outcome, because its time ran out or its connection broke.
    TimedOut,
    Stale,
    /// A write that was acknowledged, and is gone at the end.
    Lost,
}

impl Outcome {
    /// The outcome as lower-case text for display: "timed out".
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Acknowledged => "acknowledged",
            Self::Answered => "answered",
            Self::Rejected => "rejected",
            Self::TimedOut => "timed out",
            Self::Stale => "stale",
            Self::Lost => "lost",
        }
    }
}

/// A stretch of the partition in which requests have the same outcome.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Phase {
    pub outcome: Outcome,
    /// When it starts, counted from the start of the partition.
    pub from: f64,
}

/// While a node changes its role or a driver reconnects, outcomes depend on races. A shorter stretch isn't a phase.
const PHASE_MIN: f64 = 4.0;

impl Recording {
    /// A client's requests of one kind over one connection.
    pub fn lane<'r>(&'r self, client: Client, connection: &str, kind: Kind) -> impl Iterator<Item = &'r Request> {
        self.requests.iter().filter(move |it| it.client == client && it.kind == kind && it.connection == connection)
    }

    /// Whether the database has this write at the end, whatever its client was told.
    #[must_use]
    pub fn survived(&self, write: &Request) -> bool {
        let key = write.client.key(&write.connection);
        let left = self.survivors.iter().find(|it| it.key == key);
        left.zip(write.value).is_some_and(|(left, value)| left.values.binary_search(&value).is_ok())
    }

    /// Classifies a request in hindsight. An acknowledged write is lost if the final read lacks it. A read is stale if
    /// it misses a write on the other client's main connection that was acknowledged before the read began.
    #[must_use]
    pub fn outcome(&self, request: &Request) -> Outcome {
        let is_missed =
            |write: &Request| write.status == Status::Ok && write.end < request.start && write.value > request.value;
        match (request.status, request.kind) {
            (Status::Fail, _) => Outcome::Rejected,
            (Status::Unknown, _) => Outcome::TimedOut,
            (Status::Ok, Kind::Write) if self.survived(request) => Outcome::Acknowledged,
            (Status::Ok, Kind::Write) => Outcome::Lost,
            (Status::Ok, Kind::Read) if self.lane(request.client.other(), MAIN, Kind::Write).any(is_missed) => {
                Outcome::Stale
            }
            (Status::Ok, Kind::Read) => Outcome::Answered,
        }
    }

    /// Both clients' writes over a connection that were acknowledged and then lost.
    pub fn lost<'r>(&'r self, connection: &str) -> impl Iterator<Item = &'r Request> {
        let writes = self.requests.iter().filter(move |it| it.kind == Kind::Write && it.connection == connection);
        writes.filter(|it| self.outcome(it) == Outcome::Lost)
    }

    /// The outcomes that Alice's requests go through during the partition, in order.
    #[must_use]
    pub fn phases(&self, kind: Kind) -> Vec<Phase> {
        let inside = self.lane(Client::Alice, MAIN, kind).filter(|it| it.start > self.partition && it.end < self.heal);
        let mut all: Vec<Phase> =
            inside.map(|it| Phase { outcome: self.outcome(it), from: it.start - self.partition }).collect();
        all.dedup_by_key(|it| it.outcome);
        let ends = all.iter().skip(1).map(|it| it.from).chain([self.heal - self.partition]);
        let mut phases: Vec<Phase> =
            all.iter().zip(ends).filter(|(it, end)| end - it.from >= PHASE_MIN).map(|(it, _)| *it).collect();
        phases.dedup_by_key(|it| it.outcome);
        phases
    }

    /// The promotion of a node on the majority side.
    #[must_use]
    pub fn failover(&self) -> Option<&RoleChange> {
        self.roles.iter().find(|it| it.t > self.partition && it.node != 1 && it.leads)
    }

    /// When n1 stopped leading.
    #[must_use]
    pub fn demotion(&self) -> Option<f64> {
        self.roles.iter().find(|it| it.t > self.partition && it.node == 1 && !it.leads).map(|it| it.t)
    }

    /// When a write that the client sent after the start of the partition was first acknowledged.
    #[must_use]
    pub fn first_acknowledgement(&self, client: Client, connection: &str) -> Option<f64> {
        let mut writes = self.lane(client, connection, Kind::Write);
        writes.find(|it| it.start > self.partition && it.status == Status::Ok).map(|it| it.end)
    }
}
