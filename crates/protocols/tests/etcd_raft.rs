//! Raft against data that nobody here wrote: the rule tables, scenarios, quorum cases and interaction logs of etcd's Raft.
//! They are not part of this project: `NETSPLIT_ORACLES` names the folder that holds them, and without it nothing is
//! compared, which is said. Where etcd and this Raft differ on purpose, the case is named, with the reason.

mod logs;
mod quorums;
mod scenarios;
mod script;
mod tables;

use std::fs;
use std::path::PathBuf;

use netsplit_test_support::oracle;

/// A file or folder of etcd's data.
fn path(name: &str) -> PathBuf {
    oracle("etcd-raft").join(name)
}

fn text(name: &str) -> String {
    fs::read_to_string(path(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}
