//! Primary/backup replication: failover, leases and session tokens.

mod copies;
mod failover;
mod lease;
mod tokens;
