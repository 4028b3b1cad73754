//! What the recorder needs to know about a database.

use std::fmt;
use std::time::Duration;

use anyhow::Result;
use async_trait::async_trait;
use netsplit_recording::{Client, Status, workload};

use crate::cluster::Cluster;
use crate::programs::Program;

/// The timeout of the main connection.
pub(crate) const TIMEOUT: Duration = Duration::from_millis((workload::TIMEOUT * 1e3) as u64);

pub(crate) struct Plan {
    /// The id of its model in `assets/systems`.
    pub(crate) id: &'static str,
    pub(crate) programs: &'static [Program],
    /// The name of the driver's crate.
    pub(crate) driver: &'static str,
    /// The server settings that matter in a partition.
    pub(crate) settings: Vec<&'static str>,
    /// The name and the driver settings of each connection, starting with `MAIN` and `DEFAULTS`.
    pub(crate) connections: &'static [(&'static str, &'static str)],
    /// How many seconds the clients go on after the heal: long enough for n1 to rejoin.
    pub(crate) recovery: f64,
}

/// Who opens a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Caller {
    /// A client, with the name of one of the plan's connections.
    Client(Client, &'static str),
    /// The observer, who reads this node's local state whatever its role.
    Observer(u8),
}

impl Caller {
    /// The nodes to connect to, those on the caller's own side first.
    pub(crate) fn nodes(self) -> Vec<u8> {
        match self {
            Self::Client(Client::Alice, _) => vec![1, 2, 3],
            Self::Client(Client::Bob, _) => vec![2, 3, 1],
            Self::Observer(node) => vec![node],
        }
    }

    pub(crate) fn uses(self, connection: &str) -> bool {
        matches!(self, Self::Client(_, name) if name == connection)
    }
}

#[async_trait(?Send)]
pub(crate) trait Database: Sync {
    fn plan(&self) -> Plan;

    /// Starts three nodes, waits until n1 leads and could fail over, and returns the servers' versions.
    async fn start(&self, cluster: &Cluster) -> Result<Vec<String>>;

    async fn connect(&self, caller: Caller) -> Response<Box<dyn Connection>>;

    /// Runs from the start of the partition, for a database that has no failover of its own.
    async fn after_partition(&self, _: &Cluster) -> Result<()> {
        Ok(())
    }

    async fn after_heal(&self, _: &Cluster) -> Result<()> {
        Ok(())
    }
}

/// A driver's connection. Each key holds a set of numbers.
#[async_trait(?Send)]
pub(crate) trait Connection {
    /// Returns the server's warning, if it gave one.
    async fn insert(&mut self, key: &str, number: u32) -> Response<Option<String>>;

    async fn highest(&mut self, key: &str) -> Response<Option<u32>>;

    async fn all(&mut self, key: &str) -> Response<Vec<u32>>;

    /// The node's role in the database's own words, and whether that is the leader's.
    async fn role(&mut self) -> Response<(String, bool)>;

    /// Whether the driver recovers from errors by itself. Otherwise the caller reconnects, as a pool would.
    fn reconnects(&self) -> bool {
        false
    }
}

pub(crate) type Response<T> = Result<T, RequestError>;

#[derive(Debug)]
pub(crate) struct RequestError {
    pub(crate) status: Status,
    pub(crate) message: String,
}

impl RequestError {
    /// `is_definite` says that the request certainly had no effect.
    pub(crate) fn new(is_definite: bool, message: impl fmt::Display) -> Self {
        Self { status: if is_definite { Status::Fail } else { Status::Unknown }, message: message.to_string() }
    }
}

impl fmt::Display for RequestError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.message)
    }
}

impl std::error::Error for RequestError {}
