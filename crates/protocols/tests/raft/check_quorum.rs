//! Check-quorum (Ongaro's thesis, section 6.2): a leader steps down if it has not heard from a majority for the minimum
//! election timeout.

use netsplit_protocols::raft::node::{AppendOutcome, Break, RaftConfig, RaftMessage, RaftNote, StepDownReason, Term};
use netsplit_sim::base::{NodeId, NodeSet, SimDuration};
use netsplit_sim::protocol::AdminCommand;

use crate::support::raft_group::{RaftGroup, RaftNode, append_outcome, append_text, disk, notes};

fn settings() -> RaftConfig {
    RaftConfig { check_quorum: true, ..RaftConfig::default() }
}

fn leader_of(size: u8, config: &RaftConfig) -> RaftNode {
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(size), config, disk(0, None, &[]));
    let voters: Vec<u8> = (2..=size / 2 + 1).collect();
    server.become_leader(&voters);
    server
}

/// A leader of five needs two followers. It last hears from n2 at 10 ms, n3 at 40 ms and n4 at 70 ms, so the timeout
/// counts from n3's reply.
#[test]
fn the_timeout_counts_from_the_last_contact_with_a_majority() {
    let mut server = leader_of(5, &settings());
    for (at, follower) in [(10, 2), (40, 3), (70, 4)] {
        server.advance_ms(at - server.clock().0 / 1_000);
        server.acknowledge(follower, 1, 1);
    }
    server.advance_ms(119);
    assert!(server.is_leader(), "at 189 ms");
    let effects = server.advance_ms(1);
    assert_eq!((server.role(), server.raft.term()), ("follower", Term(1)), "at 190 ms, and the term stays");
    let why = StepDownReason::LostQuorum { silent_for: SimDuration::from_millis(150) };
    assert!(notes(&effects).contains(&RaftNote::SteppedDown { term: Term(1), why }));
}

#[test]
fn a_rejected_append_counts_as_contact() {
    let mut server = leader_of(3, &settings());
    server.advance_ms(100);
    let outcome = AppendOutcome::Conflict {
        previous: server.raft.log().last_index(),
        retry_from: server.raft.log().last_index(),
    };
    server.receive_and_sync(2, RaftMessage::AppendReply { term: Term(1), outcome, round: 1 });
    server.advance_ms(149);
    assert!(server.is_leader());
    server.advance_ms(1);
    assert!(!server.is_leader());
}

/// n2 rejects a message that this leader sent in an earlier term, which says nothing about the current one.
#[test]
fn a_reply_to_an_older_term_does_not_count_as_contact() {
    let mut server = leader_of(3, &settings());
    server.advance_ms(100);
    server.receive(2, RaftMessage::AppendReply { term: Term(1), outcome: AppendOutcome::OldTerm, round: 9 });
    server.advance_ms(50);
    assert!(!server.is_leader());
}

#[test]
fn a_single_node_is_its_own_majority() {
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(1), &settings(), disk(0, None, &[]));
    server.become_leader(&[]);
    server.advance_ms(10_000);
    assert!(server.is_leader());
}

#[test]
fn of_two_both_are_needed() {
    let mut server = leader_of(2, &settings());
    server.advance_ms(149);
    assert!(server.is_leader());
    server.advance_ms(1);
    assert!(!server.is_leader());
}

#[test]
fn without_check_quorum_an_isolated_leader_stays_leader() {
    let mut server = leader_of(3, &RaftConfig::default());
    server.advance_ms(10_000);
    assert!(server.is_leader());
}

#[test]
fn a_learner_is_no_part_of_a_majority() {
    let mut group = RaftGroup::new(3, &settings());
    group.join(4);
    group.campaign(1);
    group.order(1, AdminCommand::AddLearner(NodeId(4))).settle().heartbeat(1).heartbeat(1);
    assert_eq!(group.at(4).raft.log().last_index(), group.at(1).raft.log().last_index());
    for voter in [2, 3] {
        group.isolate(voter);
    }
    group.advance_all_ms(200);
    assert_eq!(group.at(1).role(), "follower");
}

#[test]
fn after_stepping_down_pending_requests_stay_open_and_new_ones_are_rejected() {
    let mut group = RaftGroup::new(3, &settings());
    group.campaign(1);
    group.isolate(1);
    let lost = group.request(1, append_text("x", "a"), None);
    group.advance_ms(1, 150);
    assert_eq!(group.at(1).role(), "follower");
    assert_eq!(group.reply(lost), None, "it may still be committed: nobody knows");
    let late = group.write(1, "x", 1);
    assert!(group.reply(late).is_some(), "it knows no leader");
}

#[test]
fn counting_sends_as_contact_defeats_check_quorum() {
    let config = RaftConfig { break_it: Break::CheckQuorumCountsSends.into(), ..settings() };
    let mut server = leader_of(3, &config);
    server.advance_ms(10_000);
    assert!(server.is_leader());
}

#[test]
fn a_deposed_leader_ignores_late_acknowledgements() {
    let mut server = leader_of(3, &settings());
    server.advance_ms(150);
    let effects = server.acknowledge(2, 1, 1);
    assert!(append_outcome(&effects).is_none() && !server.is_leader());
    assert_eq!(server.raft.commit_index().0, 0, "it counts nothing any more");
}
