//! When clients send their requests. The recorder and the simulation share this, so that their counts can be compared.

use crate::{Client, Kind};

/// The connection that is compared with the simulation. It times out after [`TIMEOUT`] and never retries.
pub const MAIN: &str = "main";
/// The connection with the driver's default settings.
pub const DEFAULTS: &str = "defaults";

pub const TIMEOUT: f64 = 1.0;

/// How long the clients run before the partition.
pub const LEAD_IN: f64 = 5.0;

/// How long the partition lasts. It is the same for every database, and long enough for the slowest failover.
pub const PARTITION: f64 = 45.0;

/// The time between two writes on the main connection, and between two samples of a node.
pub const TICK: f64 = 0.25;

/// When a connection that is idle at `now` sends its next request.
#[must_use]
pub fn next_request(now: f64, client: Client, connection: &str, kind: Kind) -> f64 {
    let offset = if client == Client::Alice { 0.1 } else { 0.075 };
    match kind {
        Kind::Write if connection == MAIN => next(now, TICK, offset),
        Kind::Write => next(now, 4.0 * TICK, offset + 0.05),
        Kind::Read => next(now, 2.0 * TICK, offset + 0.1),
    }
}

/// When the nodes are sampled next. That is late in a tick, when healthy replicas have both of its writes.
#[must_use]
pub fn next_sample(now: f64) -> f64 {
    next(now, TICK, 0.225)
}

/// The first time strictly after `now` that is `offset` plus a multiple of `period`. All are in seconds.
fn next(now: f64, period: f64, offset: f64) -> f64 {
    // The margin keeps a rounding error from giving the same moment twice.
    (((now - offset + 1e-4) / period).floor() + 1.0) * period + offset
}
