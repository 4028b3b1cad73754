//! Failover: who grants an epoch and when, what an old primary drops, and how one hands over.

use netsplit_protocols::backup::node::grant::GrantRefusal;
use netsplit_protocols::backup::node::{
    BackupConfig, BackupMessage, BackupNote, Break, Failover, Position, STAND_TIMER, Stand,
};
use netsplit_protocols::raft::node::OrderRefusal;
use netsplit_sim::protocol::{Refusal, Reply};

use crate::support::backup_alone::{Alone, Outcome, answered, failover, notes, sent};

fn ask(server: &mut Alone, from: u8, epoch: u64, end: (u64, u64)) -> Outcome {
    let end = Position { epoch: end.0, index: end.1 };
    server.hear(from, BackupMessage::Stand(Stand { epoch, end, released: None }))
}

/// Whether an epoch is granted, and whether that waits for the disk.
fn granted(effects: &Outcome) -> Option<(bool, bool)> {
    let one = |(_, body, waits): (u8, BackupMessage, bool)| match body {
        BackupMessage::Grant { is_granted, .. } => Some((is_granted, waits)),
        _ => None,
    };
    sent(effects).into_iter().find_map(one)
}

fn refusal(effects: &Outcome) -> Option<GrantRefusal> {
    let why = |note| if let BackupNote::GrantRefused { why, .. } = note { Some(why) } else { None };
    notes(effects).into_iter().find_map(why)
}

/// n3, which follows n1 in epoch 1 with two entries.
fn backup(config: &BackupConfig) -> Alone {
    let mut server = Alone::of_three(3, config);
    server.copy(1, 1, (0, 0), &[1, 1]);
    server.sync();
    server
}

#[test]
fn an_epoch_is_granted_only_when_the_acknowledged_lease_is_over() {
    let mut server = backup(&failover());
    server.pass(100);
    assert!(matches!(refusal(&ask(&mut server, 2, 2, (1, 2))), Some(GrantRefusal::Lease { .. })));
    server.pass(1);
    assert_eq!(granted(&ask(&mut server, 2, 2, (1, 2))), Some((true, true)), "once the disk has it");
    let mut hasty = backup(&BackupConfig { break_it: Break::GrantDuringLease.into(), ..failover() });
    assert_eq!(granted(&ask(&mut hasty, 2, 2, (1, 2))), Some((true, true)));
}

#[test]
fn a_crash_ends_no_promise() {
    let mut server = backup(&failover());
    server.pass(99);
    server.restart();
    server.pass(50);
    assert!(matches!(refusal(&ask(&mut server, 2, 2, (1, 2))), Some(GrantRefusal::Lease { .. })));
    assert_eq!(granted(&ask(&mut server, 1, 2, (1, 2))), Some((true, true)), "but the holder of the lease may ask");
    server.sync();
    server.restart();
    server.pass(500);
    assert_eq!(refusal(&ask(&mut server, 2, 2, (1, 2))), Some(GrantRefusal::OldEpoch { known: 2 }), "it is on disk");
}

#[test]
fn a_shorter_log_gets_no_epoch() {
    let mut server = backup(&failover());
    server.pass(101);
    assert!(matches!(refusal(&ask(&mut server, 2, 2, (1, 1))), Some(GrantRefusal::LogBehind { .. })));
    let mut naive = backup(&BackupConfig { break_it: Break::PromoteAnyLog.into(), ..failover() });
    naive.pass(101);
    assert_eq!(granted(&ask(&mut naive, 2, 2, (1, 1))), Some((true, true)));
}

#[test]
fn who_knows_a_newer_epoch_takes_nothing_of_an_older_one() {
    let mut server = backup(&failover());
    server.pass(101);
    ask(&mut server, 2, 2, (1, 2));
    let effects = server.copy(1, 1, (2, 1), &[1]);
    assert_eq!(sent(&effects), [(1, BackupMessage::Newer { epoch: 2 }, false)]);
    assert_eq!(server.epochs(), [1, 1]);
}

#[test]
fn a_backup_that_hears_nobody_leads_once_its_epoch_is_on_disk() {
    let mut server = backup(&failover());
    let effects = server.time_out(STAND_TIMER);
    assert_eq!(sent(&effects), [], "it has promised n1 to wait");
    server.pass(101);
    let asked = sent(&server.time_out(STAND_TIMER));
    let all: Vec<u8> = asked.iter().map(|(to, ..)| *to).collect();
    assert_eq!(all, [1, 2]);
    server.hear(2, BackupMessage::Grant { epoch: 2, is_granted: true, end: Position::default(), known: 2 });
    assert_eq!(server.it.epoch(), 1, "that answer was to another request");
    server.grants(2, 2, 2);
    assert_eq!((server.leads(), server.it.epoch()), (false, 2));
    server.sync();
    assert!(server.leads());
    assert_eq!(server.epochs(), [1, 1, 2]);
}

#[test]
fn an_old_primary_drops_what_the_new_one_lacks_and_says_what_was_confirmed() {
    let mut server = Alone::primary(3, &failover());
    server.has(2, 1, 0);
    server.write(1);
    server.write(2);
    assert_eq!(answered(&server.sync()).len(), 2, "asynchronously");
    server.write(3);
    let effects = server.copy(2, 2, (1, 1), &[2]);
    assert_eq!(answered(&effects), [Reply::GaveUp], "the third was not confirmed");
    assert!(notes(&effects).contains(&BackupNote::Cut { first: 2, last: 4, confirmed: 2 }));
    assert_eq!((server.leads(), server.epochs()), (false, vec![1, 2]));
    server.sync();
    assert_eq!(server.disk.log.len(), 2);
}

#[test]
fn where_logs_part_is_found_epoch_by_epoch() {
    let mut server = backup(&failover());
    let effects = server.copy(2, 4, (5, 3), &[4]);
    let after = |(_, body, _): (u8, BackupMessage, bool)| match body {
        BackupMessage::Differs { after, .. } => Some(after),
        _ => None,
    };
    assert_eq!(sent(&effects).into_iter().find_map(after), Some(2), "it has no more");
    let effects = server.copy(2, 4, (2, 3), &[4]);
    assert_eq!(sent(&effects).into_iter().find_map(after), Some(0), "none of epoch 1 is known to be shared");
    server.copy(2, 4, (0, 0), &[1, 3, 4]);
    assert_eq!(server.epochs(), [1, 3, 4]);
}

#[test]
fn a_primary_hands_over_when_its_successor_has_everything() {
    let mut server = Alone::primary(3, &failover());
    server.has(2, 1, 0);
    server.write(1);
    server.sync();
    assert!(notes(&server.order(2)).iter().any(|note| matches!(note, BackupNote::HandsOver { .. })));
    let hint = Some(netsplit_sim::base::NodeId(2));
    assert_eq!(answered(&server.write(2)), [Reply::Refused(Refusal::NotLeader { hint })]);
    let effects = server.has(2, 2, 10);
    assert!(sent(&effects).contains(&(2, BackupMessage::TakeOver { epoch: 1 }, false)));
    server.has(3, 2, 10);
    assert_eq!(server.lease(), netsplit_protocols::backup::node::Lease::None, "it has none any more");
}

#[test]
fn the_successor_asks_at_once_and_does_not_go_back() {
    let mut server = backup(&BackupConfig { failover: Failover::Manual, ..failover() });
    assert_eq!(sent(&server.time_out(STAND_TIMER)), [], "nobody has ordered it");
    let effects = server.hear(1, BackupMessage::TakeOver { epoch: 1 });
    let stand = Stand { epoch: 2, end: Position { epoch: 1, index: 2 }, released: Some(1) };
    assert_eq!(sent(&effects).first(), Some(&(1, BackupMessage::Stand(stand), false)));
    server.copy(1, 1, (2, 1), &[]);
    server.grants(1, 2, 2);
    server.sync();
    assert!(server.leads(), "a late message of the old primary changes nothing");
}

#[test]
fn an_order_is_refused_where_it_makes_no_sense() {
    let why = |effects: &Outcome| {
        let why = |note| if let BackupNote::OrderRefused { why, .. } = note { Some(why) } else { None };
        notes(effects).into_iter().find_map(why)
    };
    assert_eq!(why(&Alone::of_three(2, &BackupConfig::default()).order(2)), Some(OrderRefusal::NoFailover));
    let mut server = Alone::primary(3, &failover());
    assert_eq!(why(&server.order(1)), Some(OrderRefusal::ChangesNothing));
    assert_eq!(why(&server.order(9)), Some(OrderRefusal::NoVoter));
    server.order(2);
    assert_eq!(why(&server.order(3)), Some(OrderRefusal::Transferring));
}
