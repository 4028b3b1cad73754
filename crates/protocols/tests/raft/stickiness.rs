//! Leader stickiness (Ongaro's thesis, section 4.2.3): a node that has heard from a leader within the minimum election
//! timeout ignores candidates.

use std::sync::Arc;

use netsplit_protocols::raft::node::snapshot::Snapshot;
use netsplit_protocols::raft::node::store::StateMachine;
use netsplit_protocols::raft::node::{
    Ballot, Break, Configuration, InstallSnapshot, RaftConfig, RaftMessage, RaftNote, Term, VoteRefusal,
};
use netsplit_sim::base::{NodeId, NodeSet};

use crate::support::raft_group::{RaftNode, append, disk, log_end, notes, request_vote, vote_given};

fn settings() -> RaftConfig {
    RaftConfig { leader_stickiness: true, ..RaftConfig::default() }
}

/// A follower of n2 in term 1 that started long ago.
fn follower(config: &RaftConfig) -> RaftNode {
    let mut server = RaftNode::new(config);
    server.advance_ms(1_000);
    server.receive_and_sync(2, append(1, (0, 0), &[1], 0));
    server
}

#[test]
fn a_node_that_recently_heard_a_leader_ignores_candidates() {
    for ballot in [Ballot::Real, Ballot::Pre] {
        let mut server = follower(&settings());
        server.advance_ms(149);
        let effects = server.receive_and_sync(3, request_vote(ballot, 7, (1, 1)));
        assert_eq!(vote_given(&effects), Some(false));
        let ago = server.clock().since(netsplit_sim::base::Monotonic(1_000_000));
        let why = VoteRefusal::HeardLeader { ago };
        assert_eq!(notes(&effects), [RaftNote::VoteRefused { candidate: NodeId(3), term: Term(7), ballot, why }]);
        assert_eq!((server.raft.term(), server.disk.term), (Term(1), Term(1)), "not even the term is taken over");
        server.advance_ms(1);
        assert_eq!(
            vote_given(&server.receive_and_sync(3, request_vote(ballot, 7, (1, 1)))),
            Some(true),
            "the time is over"
        );
    }
}

#[test]
fn the_target_of_a_leadership_transfer_is_not_ignored() {
    let mut server = follower(&settings());
    assert_eq!(vote_given(&server.receive_and_sync(3, request_vote(Ballot::Transfer, 2, (1, 1)))), Some(true));
    assert_eq!(server.raft.voted_for(), Some(NodeId(3)));
}

#[test]
fn a_leader_ignores_candidates_as_long_as_it_leads() {
    let mut server = RaftNode::new(&settings());
    server.become_leader(&[2]);
    server.advance_ms(10_000);
    assert_eq!(vote_given(&server.receive(3, request_vote(Ballot::Real, 9, (9, 9)))), Some(false));
    assert_eq!((server.role(), server.raft.term()), ("leader", Term(1)));
    server.receive(3, request_vote(Ballot::Transfer, 9, (9, 9)));
    assert_eq!((server.role(), server.raft.term()), ("follower", Term(9)), "but not its own successor");
}

#[test]
fn a_server_that_starts_again_must_assume_that_it_has_just_heard_a_leader() {
    let start = |config: &RaftConfig| RaftNode::start(NodeId(1), NodeSet::first(3), config, disk(1, None, &[1]));
    let mut server = start(&settings());
    server.advance_ms(149);
    assert_eq!(vote_given(&server.receive_and_sync(3, request_vote(Ballot::Real, 2, (1, 1)))), Some(false));
    server.advance_ms(1);
    assert_eq!(vote_given(&server.receive_and_sync(3, request_vote(Ballot::Real, 2, (1, 1)))), Some(true));
    let forgetful = RaftConfig { break_it: Break::RestartForgetsLeader.into(), ..settings() };
    assert_eq!(vote_given(&start(&forgetful).receive_and_sync(3, request_vote(Ballot::Real, 2, (1, 1)))), Some(true));
}

#[test]
fn stickiness_survives_learning_of_a_newer_term() {
    let mut server = follower(&settings());
    server.receive_and_sync(3, RaftMessage::Vote { term: Term(5), granted: false, ballot: Ballot::Real });
    assert_eq!(server.raft.term(), Term(5));
    assert_eq!(vote_given(&server.receive_and_sync(3, request_vote(Ballot::Real, 6, (1, 1)))), Some(false));
}

#[test]
fn a_conflicting_append_renews_stickiness_but_one_of_an_older_term_does_not() {
    let mut server = follower(&settings());
    server.advance_ms(200);
    server.receive_and_sync(2, append(1, (9, 9), &[], 0));
    assert_eq!(vote_given(&server.receive(3, request_vote(Ballot::Real, 2, (1, 1)))), Some(false), "its leader lives");
    server.advance_ms(200);
    server.receive_and_sync(3, append(0, (0, 0), &[], 0));
    assert_eq!(vote_given(&server.receive_and_sync(3, request_vote(Ballot::Real, 2, (1, 1)))), Some(true));
}

#[test]
fn a_snapshot_renews_stickiness() {
    let mut server = follower(&settings());
    server.advance_ms(200);
    let configuration = Configuration::of(NodeSet::first(3));
    let snapshot = Arc::new(Snapshot { last: log_end(1, 5), configuration, store: StateMachine::default() });
    server.receive_and_sync(2, RaftMessage::InstallSnapshot(InstallSnapshot { term: Term(1), snapshot, round: 1 }));
    assert_eq!(vote_given(&server.receive(3, request_vote(Ballot::Real, 2, (9, 9)))), Some(false));
}

#[test]
fn pre_vote_and_check_quorum_do_not_imply_stickiness() {
    let config = RaftConfig { pre_vote: true, check_quorum: true, ..RaftConfig::default() };
    let mut server = follower(&config);
    assert_eq!(vote_given(&server.receive_and_sync(3, request_vote(Ballot::Pre, 2, (1, 1)))), Some(true));
    assert_eq!(vote_given(&server.receive_and_sync(3, request_vote(Ballot::Real, 2, (1, 1)))), Some(true));
}
