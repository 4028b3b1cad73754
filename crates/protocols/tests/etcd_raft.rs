//! Compares our Raft with etcd's test data: its rule tables, scenarios, quorum cases and interaction tests. That data
//! is not part of this project: `NETSPLIT_ORACLES` names its folder, and without it the tests report that they are
//! skipped. Each deliberate difference from etcd is listed with its reason.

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
