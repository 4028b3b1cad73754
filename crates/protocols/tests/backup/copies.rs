//! How many backups must have a write before it is acknowledged, and what happens when they don't reply.

use netsplit_protocols::backup::node::{BackupConfig, BackupNote, SYNC_TIMER};
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::{Context, Reply, Update, Value};

use crate::support::backup_alone::{BackupNode, client_replies, notes};

fn waiting_for(wait_for_replica_count: u8) -> BackupConfig {
    BackupConfig { wait_for_replica_count, ..BackupConfig::default() }
}

fn read(server: &mut BackupNode) -> Vec<Reply> {
    client_replies(&server.request(Update::Read, Context::default()))
}

#[test]
fn a_write_waits_for_as_many_backups_as_the_settings_say() {
    let mut server = BackupNode::new(1, 4, &waiting_for(2));
    assert_eq!(client_replies(&server.write(1)), []);
    assert_eq!(client_replies(&server.sync()), []);
    assert_eq!(client_replies(&server.receive_ack(2, 1, 0)), []);
    assert_eq!(client_replies(&server.receive_ack(2, 1, 0)), [], "it is one and the same backup");
    assert_eq!(read(&mut server), [Reply::read(None)], "nobody sees it before");
    assert_eq!(client_replies(&server.receive_ack(4, 1, 0)), [Reply::done()]);
    assert_eq!(read(&mut server), [Reply::read(Some(Value::Int(1)))]);
}

#[test]
fn the_primarys_own_disk_must_have_it_too() {
    let mut server = BackupNode::of_three(1, &waiting_for(1));
    server.write(1);
    assert_eq!(client_replies(&server.receive_ack(2, 1, 0)), []);
    assert_eq!(client_replies(&server.sync()), [Reply::done()]);
}

#[test]
fn after_the_semi_sync_timeout_the_primary_is_async_until_a_backup_catches_up() {
    let semi_sync_timeout = Some(SimDuration::from_millis(50));
    let mut server = BackupNode::of_three(1, &BackupConfig { semi_sync_timeout, ..waiting_for(1) });
    server.write(1);
    server.sync();
    server.advance_ms(49);
    assert_eq!(client_replies(&server.fire_timer(SYNC_TIMER)), []);
    server.advance_ms(1);
    let effects = server.fire_timer(SYNC_TIMER);
    assert_eq!(client_replies(&effects), [Reply::done()]);
    assert!(notes(&effects).contains(&BackupNote::GoesOnAlone { index: 1 }));
    server.write(2);
    assert_eq!(client_replies(&server.sync()), [Reply::done()], "asynchronous now");
    assert_eq!(notes(&server.receive_ack(2, 1, 0)), [], "still behind");
    assert!(notes(&server.receive_ack(2, 2, 0)).contains(&BackupNote::WaitsAgain));
    server.write(3);
    assert_eq!(client_replies(&server.sync()), []);
    assert_eq!(client_replies(&server.receive_ack(3, 3, 0)), [Reply::done()]);
}
