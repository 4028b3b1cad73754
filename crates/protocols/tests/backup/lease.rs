//! The primary's lease: when it starts, when it expires, and what is rejected without it.

use netsplit_protocols::backup::node::{BackupConfig, BackupNote, Break, Lease};
use netsplit_sim::protocol::{Context, Level, Refusal, Reply, Update, Value};

use crate::support::backup_alone::{BackupNode, at, client_replies, failover_config, notes};

#[test]
fn the_lease_starts_when_the_message_acknowledged_by_a_majority_was_sent() {
    let mut server = BackupNode::primary(3, &failover_config());
    assert_eq!(server.lease(), Lease::None, "nobody has promised anything yet");
    server.advance_ms(45);
    server.receive_ack(2, 1, 20);
    assert_eq!(server.lease(), Lease::Until(at(120)), "it was sent at 20 ms, whenever it arrived");
    server.receive_ack(3, 1, 40);
    assert_eq!(server.lease(), Lease::Until(at(140)), "with its own word, one other is enough");
    server.advance_ms(95);
    assert_eq!(server.lease(), Lease::Expired);
}

#[test]
fn the_lease_needs_a_majority_or_the_witness() {
    let mut server = BackupNode::primary(5, &failover_config());
    server.receive_ack(2, 1, 0);
    server.receive_ack(2, 1, 0);
    assert_eq!(server.lease(), Lease::None);
    server.receive_ack(4, 1, 0);
    assert_eq!(server.lease(), Lease::Until(at(100)));
    let mut server = BackupNode::primary(3, &BackupConfig { witness: Some(2), ..failover_config() });
    server.receive_ack(3, 1, 0);
    assert_eq!(server.lease(), Lease::None);
    server.receive_ack(2, 1, 0);
    assert_eq!(server.lease(), Lease::Until(at(100)));
}

#[test]
fn without_a_lease_no_write_is_acknowledged_and_no_strong_read_served() {
    let refused = vec![Reply::Refused(Refusal::Unavailable)];
    let mut server = BackupNode::primary(3, &failover_config());
    assert_eq!(client_replies(&server.write(1)), refused);
    server.receive_ack(2, 1, 0);
    server.write(2);
    // The disk write completes after the lease has expired, so the client gets no reply until it is renewed.
    server.advance_ms(100);
    assert_eq!(client_replies(&server.sync()), []);
    assert_eq!(client_replies(&server.request(Update::ReadAt(Level::Strong), Context::default())), refused);
    assert_eq!(client_replies(&server.request(Update::Read, Context::default())), [Reply::read(Some(Value::Int(2)))]);
    assert_eq!(client_replies(&server.receive_ack(3, 1, 90)), [Reply::done()]);
}

#[test]
fn with_the_rule_off_the_primary_acknowledges_without_a_lease() {
    let mut server =
        BackupNode::primary(3, &BackupConfig { break_it: Break::GoOnWithoutLease.into(), ..failover_config() });
    server.write(1);
    assert_eq!(client_replies(&server.sync()), [Reply::done()]);
}

#[test]
fn a_restarted_primary_needs_a_new_epoch_and_a_new_lease() {
    let mut server = BackupNode::primary(3, &failover_config());
    server.receive_ack(2, 1, 0);
    let effects = server.restart();
    assert!(notes(&effects).contains(&BackupNote::Stands { epoch: 2 }));
    server.receive_ack(2, 1, 0);
    assert_eq!((server.is_primary(), server.lease()), (false, Lease::None));
    server.receive_grant(3, 2, 1);
    server.sync();
    server.sync();
    assert_eq!((server.is_primary(), server.process.epoch(), server.lease()), (true, 2, Lease::None));
}
