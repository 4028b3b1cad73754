//! The primary's lease: from when it begins, when it is over, and what is refused without it.

use netsplit_protocols::backup::node::{BackupConfig, BackupNote, Break, Lease};
use netsplit_sim::protocol::{Context, Level, Refusal, Reply, Update, Value};

use crate::support::backup_alone::{Alone, answered, at, failover, notes};

#[test]
fn it_runs_from_the_sending_of_what_a_majority_acknowledged() {
    let mut server = Alone::primary(3, &failover());
    assert_eq!(server.lease(), Lease::None, "nobody has promised anything yet");
    server.pass(45);
    server.has(2, 1, 20);
    assert_eq!(server.lease(), Lease::Until(at(120)), "it was sent at 20 ms, whenever it arrived");
    server.has(3, 1, 40);
    assert_eq!(server.lease(), Lease::Until(at(140)), "with its own word, one other is enough");
    server.pass(95);
    assert_eq!(server.lease(), Lease::Expired);
}

#[test]
fn it_needs_a_majority_or_the_witness() {
    let mut server = Alone::primary(5, &failover());
    server.has(2, 1, 0);
    server.has(2, 1, 0);
    assert_eq!(server.lease(), Lease::None);
    server.has(4, 1, 0);
    assert_eq!(server.lease(), Lease::Until(at(100)));
    let mut server = Alone::primary(3, &BackupConfig { witness: Some(2), ..failover() });
    server.has(3, 1, 0);
    assert_eq!(server.lease(), Lease::None);
    server.has(2, 1, 0);
    assert_eq!(server.lease(), Lease::Until(at(100)));
}

#[test]
fn without_it_nothing_is_confirmed_and_no_strong_read_answered() {
    let refused = vec![Reply::Refused(Refusal::Unavailable)];
    let mut server = Alone::primary(3, &failover());
    assert_eq!(answered(&server.write(1)), refused);
    server.has(2, 1, 0);
    server.write(2);
    // The disk is done when the lease is over: the client is told nothing until it runs again.
    server.pass(100);
    assert_eq!(answered(&server.sync()), []);
    assert_eq!(answered(&server.asked(Update::ReadAt(Level::Strong), Context::default())), refused);
    assert_eq!(answered(&server.asked(Update::Read, Context::default())), [Reply::read(Some(Value::Int(2)))]);
    assert_eq!(answered(&server.has(3, 1, 90)), [Reply::done()]);
}

#[test]
fn with_the_rule_off_it_goes_on_without() {
    let mut server = Alone::primary(3, &BackupConfig { break_it: Break::GoOnWithoutLease.into(), ..failover() });
    server.write(1);
    assert_eq!(answered(&server.sync()), [Reply::done()]);
}

#[test]
fn a_primary_that_starts_again_needs_a_new_epoch_and_a_new_lease() {
    let mut server = Alone::primary(3, &failover());
    server.has(2, 1, 0);
    let effects = server.restart();
    assert!(notes(&effects).contains(&BackupNote::Stands { epoch: 2 }));
    server.has(2, 1, 0);
    assert_eq!((server.leads(), server.lease()), (false, Lease::None));
    server.grants(3, 2, 1);
    server.sync();
    server.sync();
    assert_eq!((server.leads(), server.it.epoch(), server.lease()), (true, 2, Lease::None));
}
