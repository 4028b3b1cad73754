//! Primary/backup failover: when an epoch is granted, what a deposed primary truncates, and planned handover.

use netsplit_protocols::backup::node::grant::GrantRefusal;
use netsplit_protocols::backup::node::{
    BackupConfig, BackupMessage, BackupNote, Break, EpochRequest, FAILOVER_TIMER, Failover, LogPosition,
};
use netsplit_protocols::raft::node::OrderRefusal;
use netsplit_sim::protocol::{Refusal, Reply};

use crate::support::backup_alone::{BackupNode, EffectList, client_replies, failover_config, notes, sent};

fn request_epoch(server: &mut BackupNode, from: u8, epoch: u64, end: (u64, u64)) -> EffectList {
    let end = LogPosition { epoch: end.0, index: end.1 };
    server.receive(from, BackupMessage::Stand(EpochRequest { epoch, end, released: None }))
}

/// Whether an epoch is granted, and whether that waits for the disk.
fn granted(effects: &EffectList) -> Option<(bool, bool)> {
    let one = |(_, body, waits): (u8, BackupMessage, bool)| match body {
        BackupMessage::Grant { is_granted, .. } => Some((is_granted, waits)),
        _ => None,
    };
    sent(effects).into_iter().find_map(one)
}

fn refusal(effects: &EffectList) -> Option<GrantRefusal> {
    let why = |note| if let BackupNote::GrantRefused { why, .. } = note { Some(why) } else { None };
    notes(effects).into_iter().find_map(why)
}

/// n3, which follows n1 in epoch 1 with two entries.
fn backup(config: &BackupConfig) -> BackupNode {
    let mut server = BackupNode::of_three(3, config);
    server.receive_entries(1, 1, (0, 0), &[1, 1]);
    server.sync();
    server
}

#[test]
fn an_epoch_is_granted_only_after_the_acknowledged_lease_expires() {
    let mut server = backup(&failover_config());
    server.advance_ms(100);
    assert!(matches!(refusal(&request_epoch(&mut server, 2, 2, (1, 2))), Some(GrantRefusal::Lease { .. })));
    server.advance_ms(1);
    assert_eq!(granted(&request_epoch(&mut server, 2, 2, (1, 2))), Some((true, true)), "once the disk has it");
    let mut hasty = backup(&BackupConfig { break_it: Break::GrantDuringLease.into(), ..failover_config() });
    assert_eq!(granted(&request_epoch(&mut hasty, 2, 2, (1, 2))), Some((true, true)));
}

#[test]
fn a_lease_promise_and_a_granted_epoch_survive_a_crash() {
    let mut server = backup(&failover_config());
    server.advance_ms(99);
    server.restart();
    server.advance_ms(50);
    assert!(matches!(refusal(&request_epoch(&mut server, 2, 2, (1, 2))), Some(GrantRefusal::Lease { .. })));
    assert_eq!(
        granted(&request_epoch(&mut server, 1, 2, (1, 2))),
        Some((true, true)),
        "but the holder of the lease may ask"
    );
    server.sync();
    server.restart();
    server.advance_ms(500);
    assert_eq!(
        refusal(&request_epoch(&mut server, 2, 2, (1, 2))),
        Some(GrantRefusal::OldEpoch { known: 2 }),
        "it is on disk"
    );
}

#[test]
fn a_shorter_log_gets_no_epoch() {
    let mut server = backup(&failover_config());
    server.advance_ms(101);
    assert!(matches!(refusal(&request_epoch(&mut server, 2, 2, (1, 1))), Some(GrantRefusal::LogBehind { .. })));
    let mut naive = backup(&BackupConfig { break_it: Break::PromoteAnyLog.into(), ..failover_config() });
    naive.advance_ms(101);
    assert_eq!(granted(&request_epoch(&mut naive, 2, 2, (1, 1))), Some((true, true)));
}

#[test]
fn a_node_that_knows_a_newer_epoch_rejects_entries_of_an_older_one() {
    let mut server = backup(&failover_config());
    server.advance_ms(101);
    request_epoch(&mut server, 2, 2, (1, 2));
    let effects = server.receive_entries(1, 1, (2, 1), &[1]);
    assert_eq!(sent(&effects), [(1, BackupMessage::Newer { epoch: 2 }, false)]);
    assert_eq!(server.epochs(), [1, 1]);
}

#[test]
fn a_backup_that_times_out_becomes_primary_once_its_epoch_is_durable() {
    let mut server = backup(&failover_config());
    let effects = server.fire_timer(FAILOVER_TIMER);
    assert_eq!(sent(&effects), [], "it has promised n1 to wait");
    server.advance_ms(101);
    let asked = sent(&server.fire_timer(FAILOVER_TIMER));
    let all: Vec<u8> = asked.iter().map(|(to, ..)| *to).collect();
    assert_eq!(all, [1, 2]);
    server.receive(2, BackupMessage::Grant { epoch: 2, is_granted: true, end: LogPosition::default(), known: 2 });
    assert_eq!(server.process.epoch(), 1, "that answer was to another request");
    server.receive_grant(2, 2, 2);
    assert_eq!((server.is_primary(), server.process.epoch()), (false, 2));
    server.sync();
    assert!(server.is_primary());
    assert_eq!(server.epochs(), [1, 1, 2]);
}

#[test]
fn a_deposed_primary_truncates_its_log_and_reports_acknowledged_losses() {
    let mut server = BackupNode::primary(3, &failover_config());
    server.receive_ack(2, 1, 0);
    server.write(1);
    server.write(2);
    assert_eq!(client_replies(&server.sync()).len(), 2, "asynchronously");
    server.write(3);
    let effects = server.receive_entries(2, 2, (1, 1), &[2]);
    assert_eq!(client_replies(&effects), [Reply::GaveUp], "the third was not confirmed");
    assert!(notes(&effects).contains(&BackupNote::Cut { first: 2, last: 4, confirmed: 2 }));
    assert_eq!((server.is_primary(), server.epochs()), (false, vec![1, 2]));
    server.sync();
    assert_eq!(server.disk.log.len(), 2);
}

#[test]
fn the_divergence_point_is_found_epoch_by_epoch() {
    let mut server = backup(&failover_config());
    let effects = server.receive_entries(2, 4, (5, 3), &[4]);
    let after = |(_, body, _): (u8, BackupMessage, bool)| match body {
        BackupMessage::Differs { after, .. } => Some(after),
        _ => None,
    };
    assert_eq!(sent(&effects).into_iter().find_map(after), Some(2), "it has no more");
    let effects = server.receive_entries(2, 4, (2, 3), &[4]);
    assert_eq!(sent(&effects).into_iter().find_map(after), Some(0), "none of epoch 1 is known to be shared");
    server.receive_entries(2, 4, (0, 0), &[1, 3, 4]);
    assert_eq!(server.epochs(), [1, 3, 4]);
}

#[test]
fn a_primary_hands_over_when_its_successor_has_everything() {
    let mut server = BackupNode::primary(3, &failover_config());
    server.receive_ack(2, 1, 0);
    server.write(1);
    server.sync();
    assert!(notes(&server.transfer_to(2)).iter().any(|note| matches!(note, BackupNote::HandsOver { .. })));
    let hint = Some(netsplit_sim::base::NodeId(2));
    assert_eq!(client_replies(&server.write(2)), [Reply::Refused(Refusal::NotLeader { hint })]);
    let effects = server.receive_ack(2, 2, 10);
    assert!(sent(&effects).contains(&(2, BackupMessage::TakeOver { epoch: 1 }, false)));
    server.receive_ack(3, 2, 10);
    assert_eq!(server.lease(), netsplit_protocols::backup::node::Lease::None, "it has none any more");
}

#[test]
fn the_successor_campaigns_at_once_and_ignores_the_old_primary() {
    let mut server = backup(&BackupConfig { failover: Failover::Manual, ..failover_config() });
    assert_eq!(sent(&server.fire_timer(FAILOVER_TIMER)), [], "nobody has ordered it");
    let effects = server.receive(1, BackupMessage::TakeOver { epoch: 1 });
    let stand = EpochRequest { epoch: 2, end: LogPosition { epoch: 1, index: 2 }, released: Some(1) };
    assert_eq!(sent(&effects).first(), Some(&(1, BackupMessage::Stand(stand), false)));
    server.receive_entries(1, 1, (2, 1), &[]);
    server.receive_grant(1, 2, 2);
    server.sync();
    assert!(server.is_primary(), "a late message of the old primary changes nothing");
}

#[test]
fn an_invalid_transfer_is_rejected() {
    let why = |effects: &EffectList| {
        let why = |note| if let BackupNote::OrderRefused { why, .. } = note { Some(why) } else { None };
        notes(effects).into_iter().find_map(why)
    };
    assert_eq!(why(&BackupNode::of_three(2, &BackupConfig::default()).transfer_to(2)), Some(OrderRefusal::NoFailover));
    let mut server = BackupNode::primary(3, &failover_config());
    assert_eq!(why(&server.transfer_to(1)), Some(OrderRefusal::ChangesNothing));
    assert_eq!(why(&server.transfer_to(9)), Some(OrderRefusal::NoVoter));
    server.transfer_to(2);
    assert_eq!(why(&server.transfer_to(3)), Some(OrderRefusal::Transferring));
}
