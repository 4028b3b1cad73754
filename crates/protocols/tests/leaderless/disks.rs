//! Nobody is told what a crash could still take away: also a read that has waited for the disk.

use netsplit_protocols::leaderless::node::{Break, Conflicts, LeaderlessConfig};
use netsplit_sim::protocol::{Update, Value};

use crate::support::replica_alone::{Replica, read};

/// One write is on its way to the disk when somebody reads, another comes before that is done. What is the reader told once the
/// first is on disk, and what before?
fn told(broken: &[Break]) -> (Vec<Vec<Value>>, Vec<Vec<Value>>) {
    let break_it = broken.iter().copied().collect();
    let config =
        LeaderlessConfig { r: 1, w: 3, conflicts: Conflicts::Siblings, break_it, ..LeaderlessConfig::default() };
    let mut replica = Replica::of_three(1, &config);
    replica.asked(Update::Write(Value::Int(1)));
    let at_once = read(&replica.asked(Update::Read));
    replica.asked(Update::Write(Value::Int(2)));
    (at_once, read(&replica.sync_one()))
}

#[test]
fn a_read_gives_what_was_there_when_it_came() {
    assert_eq!(told(&[]), (vec![], vec![vec![Value::Int(1)]]));
}

#[test]
fn with_the_rule_off_it_gives_what_a_crash_may_take() {
    assert_eq!(told(&[Break::AcknowledgeBeforePersisting]), (vec![vec![Value::Int(1)]], vec![]));
}
