//! A reply never reveals data that a crash could still lose, even for a read that had to wait for the disk.

use netsplit_protocols::leaderless::node::{Break, Conflicts, LeaderlessConfig};
use netsplit_sim::protocol::{Update, Value};

use crate::support::replica_alone::{Replica, returned_values};

/// A read arrives while one write is being persisted, and a second write arrives before that completes. Returns what
/// the reader gets at once, and what it gets when the first write is durable.
fn read_during_writes(broken: &[Break]) -> (Vec<Vec<Value>>, Vec<Vec<Value>>) {
    let break_it = broken.iter().copied().collect();
    let config =
        LeaderlessConfig { r: 1, w: 3, conflicts: Conflicts::Siblings, break_it, ..LeaderlessConfig::default() };
    let mut replica = Replica::of_three(1, &config);
    replica.request(Update::Write(Value::Int(1)));
    let at_once = returned_values(&replica.request(Update::Read));
    replica.request(Update::Write(Value::Int(2)));
    (at_once, returned_values(&replica.sync_one()))
}

#[test]
fn a_read_returns_the_value_at_its_arrival_once_that_is_durable() {
    assert_eq!(read_during_writes(&[]), (vec![], vec![vec![Value::Int(1)]]));
}

#[test]
fn with_the_rule_off_a_read_returns_data_that_is_not_durable() {
    assert_eq!(read_during_writes(&[Break::AcknowledgeBeforePersisting]), (vec![vec![Value::Int(1)]], vec![]));
}
