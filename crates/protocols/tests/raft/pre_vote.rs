//! Pre-vote (Ongaro's thesis, section 9.6): requesting pre-votes does not raise the term, and granting one commits the
//! voter to nothing.

use netsplit_protocols::raft::node::{Ballot, RaftConfig, RaftMessage, Term};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Effect;

use crate::support::raft_group::{RaftGroup, RaftNode, append, disk, request_vote, sent, vote_given};

fn settings() -> RaftConfig {
    RaftConfig { pre_vote: true, ..RaftConfig::default() }
}

fn pre_vote_grant(term: u64) -> RaftMessage {
    RaftMessage::Vote { term: Term(term), granted: true, ballot: Ballot::Pre }
}

#[test]
fn a_pre_vote_raises_no_term_and_writes_nothing() {
    let mut server = RaftNode::new(&settings());
    let effects = server.time_out();
    assert_eq!((server.role(), server.raft.term(), server.raft.voted_for()), ("precandidate", Term(0), None));
    assert!(effects.iter().all(|effect| !matches!(effect, Effect::Persist { .. })));
    let asked = sent(&effects);
    assert_eq!(
        asked,
        [(2, request_vote(Ballot::Pre, 1, (0, 0))), (3, request_vote(Ballot::Pre, 1, (0, 0)))],
        "for the next term"
    );
    server.time_out();
    assert_eq!(server.raft.term(), Term(0), "however often it asks");
}

#[test]
fn a_grant_changes_nothing_at_the_voter() {
    let mut voter = RaftNode::start(NodeId(1), NodeSet::first(3), &settings(), disk(3, Some(3), &[1, 2]));
    let effects = voter.receive(2, request_vote(Ballot::Pre, 4, (2, 2)));
    assert_eq!(sent(&effects), [(2, pre_vote_grant(4))]);
    assert_eq!((voter.raft.term(), voter.raft.voted_for()), (Term(3), Some(NodeId(3))));
    let changes = |effect: &Effect<_>| matches!(effect, Effect::Persist { .. } | Effect::SetTimer { .. });
    assert!(!effects.iter().any(changes), "no write, and its own election timer runs on");
    assert_eq!(
        vote_given(&voter.receive(3, request_vote(Ballot::Pre, 4, (2, 2)))),
        Some(true),
        "it may say so to several"
    );
}

#[test]
fn a_majority_of_pre_votes_starts_an_election() {
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(5), &settings(), disk(0, None, &[]));
    server.time_out();
    server.receive(2, pre_vote_grant(1));
    server.receive(2, pre_vote_grant(1));
    assert_eq!(server.role(), "precandidate", "one voter is one vote");
    server.receive(3, pre_vote_grant(2));
    assert_eq!(server.role(), "precandidate", "that was about another term");
    let effects = server.receive_and_sync(3, pre_vote_grant(1));
    assert_eq!((server.role(), server.disk.term, server.disk.voted_for), ("candidate", Term(1), Some(NodeId(1))));
    assert!(sent(&effects).contains(&(4, request_vote(Ballot::Real, 1, (0, 0)))));
    server.receive(4, pre_vote_grant(1));
    server.receive(5, pre_vote_grant(1));
    assert_eq!(server.role(), "candidate", "who would vote has not voted");
}

#[test]
fn a_rejection_with_a_newer_term_is_adopted_and_any_other_changes_nothing() {
    let no = |term| RaftMessage::Vote { term: Term(term), granted: false, ballot: Ballot::Pre };
    let mut server = RaftNode::new(&settings());
    server.time_out();
    server.receive(2, no(0));
    server.receive(3, no(0));
    assert_eq!((server.role(), server.raft.term()), ("precandidate", Term(0)));
    server.receive_and_sync(2, no(9));
    assert_eq!((server.role(), server.raft.term(), server.disk.term), ("follower", Term(9), Term(9)));
    server.receive(3, pre_vote_grant(1));
    assert_eq!((server.role(), server.raft.term()), ("follower", Term(9)), "a late grant makes no candidate");
}

#[test]
fn a_pre_candidate_that_hears_its_leader_follows_again() {
    let mut server = RaftNode::new(&settings());
    server.receive_and_sync(2, append(4, (0, 0), &[4], 0));
    server.time_out();
    assert_eq!(server.role(), "precandidate");
    server.receive_and_sync(2, append(4, (4, 1), &[], 1));
    assert_eq!((server.role(), server.raft.term().0), ("follower", 4));
    server.receive(3, pre_vote_grant(5));
    assert_eq!((server.role(), server.raft.term().0), ("follower", 4), "it has stopped asking");
}

/// A partitioned node rejoins. With pre-vote nothing happens, and without it the leader is deposed.
#[test]
fn a_rejoining_node_does_not_depose_the_leader() {
    for (pre_vote, expected) in [(true, ("leader", 1)), (false, ("follower", 8))] {
        let mut group = RaftGroup::new(3, &RaftConfig { pre_vote, ..RaftConfig::default() });
        group.campaign(1);
        group.isolate(3);
        group.write(1, "x", 1);
        group.settle();
        for _ in 0..7 {
            group.campaign(3);
        }
        let expected_term = if pre_vote { 1 } else { 8 };
        assert_eq!(group.at(3).raft.term().0, expected_term);
        group.heal().heartbeat(1);
        assert_eq!((group.at(1).role(), group.at(1).raft.term().0), expected);
        if pre_vote {
            assert_eq!(group.at(3).role(), "follower");
        }
    }
}

#[test]
fn a_pre_vote_is_refused_to_a_log_that_is_behind() {
    let mut group = RaftGroup::new(3, &settings());
    group.campaign(1);
    group.isolate(3);
    group.write(1, "x", 1);
    group.settle();
    group.heal().campaign(3);
    assert_eq!((group.at(3).role(), group.at(3).raft.term().0), ("precandidate", 1));
    group.campaign(2);
    assert_eq!((group.at(2).role(), group.at(2).raft.term().0), ("leader", 2), "only logs are compared");
}
