//! Log compaction (Raft paper, section 7): snapshots that are taken, sent, lost, duplicated, delayed or interrupted by
//! a crash.

use std::sync::Arc;

use netsplit_protocols::raft::node::snapshot::Snapshot;
use netsplit_protocols::raft::node::store::StateMachine;
use netsplit_protocols::raft::node::{
    Append, AppendOutcome, Ballot, Command, Configuration, ELECTION_TIMER, Entry, HEARTBEAT_TIMER, Index,
    InstallSnapshot, Raft, RaftConfig, RaftDurable, RaftMessage, Term,
};
use netsplit_sim::base::{ClientId, NodeId, NodeSet, OpId, RequestId};
use netsplit_sim::protocol::{AdminCommand, Context, Effect, Input, Protocol, Request, Value};

use crate::support::raft_group::{
    RaftGroup, RaftNode, append, append_outcome, disk, log_end, request_vote, sent, vote_given, write,
};

fn settings() -> RaftConfig {
    RaftConfig { snapshot_after: Some(3), ..RaftConfig::default() }
}

/// A snapshot in which x is the index of the last entry.
fn snapshot(term: u64, index: u64, members: u8) -> Arc<Snapshot> {
    let store: StateMachine = [("x".into(), Value::Int(index as i64))].into_iter().collect();
    let configuration = Configuration::of(NodeSet::first(members));
    Arc::new(Snapshot { last: log_end(term, index), configuration, store })
}

fn install(term: u64, snapshot: Arc<Snapshot>) -> RaftMessage {
    RaftMessage::InstallSnapshot(InstallSnapshot { term: Term(term), snapshot, round: 1 })
}

fn snapshots_on_their_way(group: &RaftGroup) -> usize {
    group.queue.iter().filter(|(_, _, body)| matches!(body, RaftMessage::InstallSnapshot(_))).count()
}

/// n3 is partitioned away while the others write and compact their logs.
fn left_behind() -> RaftGroup {
    let mut group = RaftGroup::new(3, &settings());
    group.campaign(1);
    group.isolate(3);
    for number in 0..8 {
        group.write(1, "x", number);
        group.settle();
    }
    group.heartbeat(1);
    assert!(group.at(1).raft.log().base().index >= Index(7));
    group.heal();
    group
}

#[test]
fn a_follower_that_needs_compacted_entries_gets_a_snapshot() {
    let mut group = left_behind();
    group.heartbeat(1).heartbeat(1);
    let (leader, follower) = (group.at(1), group.at(3));
    assert_eq!(follower.raft.store(), leader.raft.store());
    assert_eq!(follower.raft.log().end(), leader.raft.log().end());
    assert_eq!(follower.disk.snapshot.as_ref().map(|it| it.last), Some(follower.raft.log().base()));
    group.write(1, "x", 99);
    group.settle();
    assert_eq!(group.at(3).raft.log().end(), group.at(1).raft.log().end(), "and then entries again");
}

#[test]
fn a_snapshot_that_was_lost_is_sent_again() {
    let mut group = left_behind();
    for _ in 0..3 {
        // Drop every message that carries a snapshot.
        group.feed(1, Input::Timer(HEARTBEAT_TIMER));
        let mut lost = 0;
        while let Some(message) = group.queue.pop_front() {
            if matches!(message.2, RaftMessage::InstallSnapshot(_)) {
                lost += 1;
            } else {
                group.deliver(message);
            }
        }
        assert!(lost <= 1);
    }
    assert_eq!(group.at(3).raft.commit_index(), Index(0), "it knows of nothing yet");
    group.heartbeat(1).heartbeat(1);
    assert_eq!(group.at(3).raft.store(), group.at(1).raft.store());
}

/// A leader of three whose n2 answers everything, and whose n3 has not been heard.
fn leader_with_writes(count: u32) -> RaftNode {
    let mut server = RaftNode::new(&RaftConfig { snapshot_after: Some(4), ..RaftConfig::default() });
    server.become_leader(&[2]);
    write_more(&mut server, count);
    server
}

fn write_more(server: &mut RaftNode, count: u32) {
    for _ in 0..count {
        let op = OpId(server.raft.log().last_index().0 as u32);
        let id = RequestId { client: ClientId(0), op, attempt: 1 };
        let operation = write("x", 1);
        server.feed(Input::Request(Box::new(Request { id, operation, session: None, context: Context::default() })));
        server.sync();
        let last = server.raft.log().last_index().0;
        server.acknowledge(2, last, 1);
    }
}

fn snapshots_in(effects: &[Effect<Raft>]) -> Vec<Index> {
    let last =
        |(_, body)| if let RaftMessage::InstallSnapshot(it) = body { Some(it.snapshot.last.index) } else { None };
    sent(effects).into_iter().filter_map(last).collect()
}

/// Several replies to earlier messages are in flight when the first of them makes the leader send its snapshot.
#[test]
fn one_snapshot_is_on_its_way_at_a_time() {
    let mut server = leader_with_writes(6);
    let base = server.raft.log().base().index;
    assert!(base >= Index(4));
    assert_eq!(snapshots_in(&server.acknowledge(3, 1, 1)), [base]);
    for matched in [1, 2, 2] {
        assert_eq!(snapshots_in(&server.acknowledge(3, matched, 1)), []);
    }
}

#[test]
fn a_leader_that_compacted_again_sends_the_next_snapshot_at_once() {
    let mut server = leader_with_writes(6);
    let first = server.raft.log().base().index;
    assert_eq!(snapshots_in(&server.acknowledge(3, 1, 1)), [first]);
    write_more(&mut server, 6);
    let next = server.raft.log().base().index;
    assert!(next > first);
    assert_eq!(snapshots_in(&server.acknowledge(3, first.0, 1)), [next]);
    let effects = server.acknowledge(3, next.0, 1);
    assert!(sent(&effects).iter().any(|(to, body)| *to == 3 && matches!(body, RaftMessage::Append(_))), "and entries");
}

#[test]
fn a_snapshot_that_says_nothing_new_changes_nothing() {
    let mut server = RaftNode::new(&RaftConfig::default());
    server.receive_and_sync(2, append(1, (0, 0), &[1, 1, 1, 1, 1], 4));
    let before = (server.raft.log().clone(), server.raft.store().clone(), server.raft.commit_index());
    for index in [2, 4] {
        let effects = server.receive_and_sync(2, install(1, snapshot(1, index, 3)));
        assert_eq!(append_outcome(&effects), Some(AppendOutcome::Matched(Index(index))), "it holds as much");
        assert_eq!((server.raft.log().clone(), server.raft.store().clone(), server.raft.commit_index()), before);
    }
    let effects = server.receive_and_sync(3, install(0, snapshot(1, 9, 3)));
    assert_eq!(append_outcome(&effects), Some(AppendOutcome::OldTerm), "of a leader that is no more");
    assert_eq!(server.raft.commit_index(), Index(4));
}

#[test]
fn installing_a_snapshot_keeps_a_matching_log_suffix_and_discards_any_other() {
    let mut server = RaftNode::new(&RaftConfig::default());
    server.receive_and_sync(2, append(1, (0, 0), &[1, 1, 1, 1, 1], 0));
    server.receive_and_sync(2, install(1, snapshot(1, 3, 3)));
    assert_eq!((server.raft.log().base(), server.raft.log().end()), (log_end(1, 3), log_end(1, 5)));
    assert_eq!((server.raft.applied_index(), server.value("x")), (Index(3), Some(Value::Int(3))));
    assert_eq!(server.disk.log, *server.raft.log());

    let mut server = RaftNode::new(&RaftConfig::default());
    server.receive_and_sync(2, append(1, (0, 0), &[1, 1, 1, 1, 1], 0));
    server.receive_and_sync(3, install(3, snapshot(2, 3, 3)));
    assert_eq!((server.raft.log().end(), server.log_terms()), (log_end(2, 3), vec![]));
    assert_eq!(server.disk.log, *server.raft.log());
}

#[test]
fn a_snapshot_is_acknowledged_only_once_it_is_durable() {
    let mut server = RaftNode::new(&RaftConfig::default());
    server.receive_and_sync(2, append(1, (0, 0), &[1, 1], 2));
    let effects = server.receive(2, install(1, snapshot(1, 9, 3)));
    let is_gated = |effect: &Effect<Raft>| {
        matches!(effect, Effect::Send { body: RaftMessage::AppendReply { .. }, after: Some(_), .. })
    };
    assert!(effects.iter().any(is_gated));
    server.restart();
    assert_eq!((server.raft.log().end(), server.raft.commit_index()), (log_end(1, 2), Index(0)));
    server.receive(2, install(1, snapshot(1, 9, 3)));
    server.sync();
    server.restart();
    assert_eq!((server.raft.log().end(), server.raft.commit_index()), (log_end(1, 9), Index(9)));
    assert_eq!(server.value("x"), Some(Value::Int(9)));
}

#[test]
fn a_snapshot_of_its_own_comes_back_after_a_crash_with_the_entries_after_it() {
    let mut group = RaftGroup::new(1, &settings());
    group.campaign(1);
    for number in 1..=5 {
        group.write(1, "x", number);
    }
    let (base, end) = (group.at(1).raft.log().base(), group.at(1).raft.log().end());
    assert_eq!((base, end), (log_end(1, 6), log_end(1, 6)));
    group.write(1, "x", 6);
    group.node_mut(1).restart();
    let server = group.at(1);
    assert_eq!((server.raft.log().base(), server.raft.log().end()), (base, log_end(1, 7)));
    assert_eq!((server.raft.commit_index(), server.value("x")), (Index(6), Some(Value::Int(5))));
}

#[test]
fn an_election_compares_what_a_snapshot_covers_as_well() {
    let mut server = RaftNode::new(&RaftConfig::default());
    server.receive_and_sync(2, install(2, snapshot(2, 9, 3)));
    assert_eq!(vote_given(&server.receive_and_sync(3, request_vote(Ballot::Real, 3, (2, 8)))), Some(false));
    assert_eq!(vote_given(&server.receive_and_sync(3, request_vote(Ballot::Real, 3, (2, 9)))), Some(true));
}

#[test]
fn a_late_append_that_overlaps_the_snapshot_adds_only_its_new_entries() {
    let mut server = RaftNode::new(&RaftConfig::default());
    server.receive_and_sync(2, install(2, snapshot(2, 5, 3)));
    let effects = server.receive_and_sync(2, append(2, (1, 3), &[1, 2], 5));
    assert_eq!(append_outcome(&effects), Some(AppendOutcome::Matched(Index(5))));
    let effects = server.receive_and_sync(2, append(2, (1, 3), &[1, 2, 2], 6));
    assert_eq!(append_outcome(&effects), Some(AppendOutcome::Matched(Index(6))));
    assert_eq!((server.raft.log().end(), server.raft.commit_index()), (log_end(2, 6), Index(6)));
    assert_eq!(server.disk.log, *server.raft.log());
    let effects = server.receive_and_sync(2, append(2, (0, 0), &[], 6));
    assert_eq!(append_outcome(&effects), Some(AppendOutcome::Matched(Index(0))));
    assert_eq!(server.raft.log().end(), log_end(2, 6));
}

#[test]
fn a_snapshot_brings_the_membership_of_its_time() {
    let mut server = RaftNode::start(NodeId(3), NodeSet::first(3), &RaftConfig::default(), disk(0, None, &[]));
    server.receive_and_sync(1, install(4, snapshot(4, 9, 5)));
    assert_eq!(server.raft.configuration(), Configuration::of(NodeSet::first(5)));
    server.restart();
    assert_eq!(server.raft.configuration(), Configuration::of(NodeSet::first(5)), "it is on disk");
    server.receive_and_sync(1, install(4, snapshot(4, 12, 2)));
    assert!(!server.has_timer(ELECTION_TIMER), "it belongs no more, and knows");
    server.time_out();
    assert_eq!(server.role(), "follower");
}

#[test]
fn a_snapshot_holds_the_membership_that_it_covers_and_not_a_later_one() {
    let mut server = RaftNode::new(&settings());
    server.receive_and_sync(2, append(1, (0, 0), &[1, 1, 1], 0));
    let next = Configuration { learners: NodeSet::EMPTY.with(NodeId(4)), ..server.raft.configuration() };
    let entry = Entry { term: Term(1), command: Command::Configure(Arc::new(next)) };
    let previous = log_end(1, 3);
    let body = Append { term: Term(1), previous, entries: entry.into(), commit: Index(3), round: 1 };
    server.receive_and_sync(2, append(1, (1, 3), &[], 0));
    server.receive_and_sync(2, RaftMessage::Append(Append { commit: Index(0), ..body }));
    server.receive_and_sync(2, append(1, (1, 3), &[], 3));
    let taken = server.raft.snapshot().expect("three entries are applied");
    assert_eq!((taken.last, taken.configuration), (log_end(1, 3), Configuration::of(NodeSet::first(3))));
    assert_eq!(server.raft.configuration(), next, "the later one acts, and is not covered");
    server.restart();
    assert_eq!(server.raft.configuration(), next);
    // The later configuration is overwritten after the snapshot was taken, so the snapshot's applies again.
    server.receive_and_sync(3, append(2, (1, 3), &[2], 3));
    assert_eq!(server.raft.configuration(), Configuration::of(NodeSet::first(3)));
}

#[test]
fn preloaded_data_reaches_a_joining_node() {
    let members = NodeSet::first(3);
    let mut disk = RaftDurable::default();
    Raft::preload(&mut disk, members, &[("x".into(), Value::Int(5))]);
    let mut group = RaftGroup::starting_with(3, &RaftConfig::default(), &disk);
    group.join(4);
    assert_eq!(group.at(1).value("x"), Some(Value::Int(5)));
    group.campaign(1);
    group.order(1, AdminCommand::AddServer(NodeId(4))).settle();
    for _ in 0..4 {
        group.heartbeat(1);
    }
    assert_eq!(group.at(4).value("x"), Some(Value::Int(5)));
    assert!(group.at(1).raft.configuration().voters.contains(NodeId(4)));
    assert_eq!(snapshots_on_their_way(&group), 0);
}
