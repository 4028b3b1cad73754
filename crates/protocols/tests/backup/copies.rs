//! How many backups must have a write before it is confirmed, and what becomes of it when they do not answer.

use netsplit_protocols::backup::node::{BackupConfig, BackupNote, SYNC_TIMER};
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::{Context, Reply, Update, Value};

use crate::support::backup_alone::{Alone, answered, notes};

fn waiting_for(wait_for_replica_count: u8) -> BackupConfig {
    BackupConfig { wait_for_replica_count, ..BackupConfig::default() }
}

fn read(server: &mut Alone) -> Vec<Reply> {
    answered(&server.asked(Update::Read, Context::default()))
}

#[test]
fn a_write_waits_for_as_many_backups_as_the_settings_say() {
    let mut server = Alone::new(1, 4, &waiting_for(2));
    assert_eq!(answered(&server.write(1)), []);
    assert_eq!(answered(&server.sync()), []);
    assert_eq!(answered(&server.has(2, 1, 0)), []);
    assert_eq!(answered(&server.has(2, 1, 0)), [], "it is one and the same backup");
    assert_eq!(read(&mut server), [Reply::read(None)], "nobody sees it before");
    assert_eq!(answered(&server.has(4, 1, 0)), [Reply::done()]);
    assert_eq!(read(&mut server), [Reply::read(Some(Value::Int(1)))]);
}

#[test]
fn the_primarys_own_disk_must_have_it_too() {
    let mut server = Alone::of_three(1, &waiting_for(1));
    server.write(1);
    assert_eq!(answered(&server.has(2, 1, 0)), []);
    assert_eq!(answered(&server.sync()), [Reply::done()]);
}

#[test]
fn after_the_timeout_the_primary_goes_on_alone_until_a_backup_has_caught_up() {
    let semi_sync_timeout = Some(SimDuration::from_millis(50));
    let mut server = Alone::of_three(1, &BackupConfig { semi_sync_timeout, ..waiting_for(1) });
    server.write(1);
    server.sync();
    server.pass(49);
    assert_eq!(answered(&server.time_out(SYNC_TIMER)), []);
    server.pass(1);
    let effects = server.time_out(SYNC_TIMER);
    assert_eq!(answered(&effects), [Reply::done()]);
    assert!(notes(&effects).contains(&BackupNote::GoesOnAlone { index: 1 }));
    server.write(2);
    assert_eq!(answered(&server.sync()), [Reply::done()], "asynchronous now");
    assert_eq!(notes(&server.has(2, 1, 0)), [], "still behind");
    assert!(notes(&server.has(2, 2, 0)).contains(&BackupNote::WaitsAgain));
    server.write(3);
    assert_eq!(answered(&server.sync()), []);
    assert_eq!(answered(&server.has(3, 3, 0)), [Reply::done()]);
}
