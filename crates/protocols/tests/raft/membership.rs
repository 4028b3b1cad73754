//! Single-node membership changes (Ongaro's thesis, chapter 4, with the 2015 correction).

use std::sync::Arc;

use netsplit_protocols::raft::node::{
    Append, AppendOutcome, Ballot, Break, Command, Configuration, ELECTION_TIMER, Entry, Index, OrderRefusal,
    RaftConfig, RaftMessage, RaftNote, RaftRole, StepDownReason, Term,
};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::{AdminCommand, Input, Protocol, Role};

use crate::support::raft_group::{
    RaftGroup, RaftNode, append, append_outcome, disk, log_end, notes, request_vote, vote_given,
};

const N4: NodeId = NodeId(4);

fn voters(ids: &[u8]) -> NodeSet {
    ids.iter().copied().map(NodeId).collect()
}

fn refusal(server: &mut RaftNode, order: AdminCommand) -> Option<OrderRefusal> {
    let why = |note| if let RaftNote::OrderRefused { why, .. } = note { Some(why) } else { None };
    notes(&server.feed(Input::Order(order))).into_iter().find_map(why)
}

/// Three nodes led by n1, which has committed an entry in its term. n4 is running but not yet a member.
fn cluster(config: &RaftConfig) -> RaftGroup {
    let mut group = RaftGroup::new(3, config);
    group.join(4);
    group.campaign(1).heartbeat(1);
    group
}

/// An append with one entry that sets a membership.
fn configure(term: u64, previous: (u64, u64), configuration: Configuration) -> RaftMessage {
    let entry = Entry { term: Term(term), command: Command::Configure(Arc::new(configuration)) };
    let previous = log_end(previous.0, previous.1);
    RaftMessage::Append(Append { term: Term(term), previous, entries: entry.into(), commit: Index(0), round: 1 })
}

#[test]
fn nothing_changes_before_the_leader_has_committed_in_its_own_term() {
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(3), &RaftConfig::default(), disk(1, None, &[1]));
    server.become_leader(&[2]);
    // n2 holds the old entry: it is on a majority of disks, and still not known to be committed.
    server.acknowledge(2, 1, 1);
    assert_eq!(
        refusal(&mut server, AdminCommand::AddServer(N4)),
        Some(OrderRefusal::NothingCommittedYet { term: Term(2) })
    );
    server.acknowledge(2, 2, 1);
    assert_eq!(refusal(&mut server, AdminCommand::AddServer(N4)), None);

    let hasty = RaftConfig { break_it: Break::MembershipWithoutCorrection.into(), ..RaftConfig::default() };
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(3), &hasty, disk(1, None, &[1]));
    server.become_leader(&[2]);
    assert_eq!(refusal(&mut server, AdminCommand::AddServer(N4)), None, "with the rule off");
}

#[test]
fn one_change_at_a_time() {
    let mut server = RaftNode::new(&RaftConfig::default());
    server.become_leader(&[2]);
    server.acknowledge(2, 1, 1);
    assert_eq!(refusal(&mut server, AdminCommand::RemoveServer(NodeId(3))), None);
    server.sync();
    let under_way = OrderRefusal::ChangeUnderWay { index: Index(2) };
    assert_eq!(refusal(&mut server, AdminCommand::AddServer(N4)), Some(under_way));
    server.acknowledge(2, 2, 1);
    assert_eq!(refusal(&mut server, AdminCommand::AddServer(N4)), None, "the first is committed");

    let many = RaftConfig { break_it: Break::ManyChangesAtOnce.into(), ..RaftConfig::default() };
    let mut server = RaftNode::new(&many);
    server.become_leader(&[2]);
    server.acknowledge(2, 1, 1);
    assert_eq!(refusal(&mut server, AdminCommand::RemoveServer(NodeId(3))), None);
    assert_eq!(refusal(&mut server, AdminCommand::AddServer(N4)), None, "with the rule off");
}

#[test]
fn invalid_changes_are_rejected_with_a_reason() {
    let mut server = RaftNode::new(&RaftConfig::default());
    server.receive_and_sync(2, append(1, (0, 0), &[1], 1));
    let hint = Some(NodeId(2));
    assert_eq!(refusal(&mut server, AdminCommand::AddServer(N4)), Some(OrderRefusal::NotLeader { hint }));
    server.become_leader(&[2]);
    server.acknowledge(2, 2, 1);
    assert_eq!(refusal(&mut server, AdminCommand::AddServer(NodeId(2))), Some(OrderRefusal::ChangesNothing));
    assert_eq!(refusal(&mut server, AdminCommand::AddLearner(NodeId(2))), Some(OrderRefusal::ChangesNothing));
    assert_eq!(refusal(&mut server, AdminCommand::RemoveServer(N4)), Some(OrderRefusal::ChangesNothing));
    let mut alone = RaftNode::start(NodeId(1), NodeSet::first(1), &RaftConfig::default(), disk(0, None, &[]));
    alone.become_leader(&[]);
    assert_eq!(refusal(&mut alone, AdminCommand::RemoveServer(NodeId(1))), Some(OrderRefusal::NobodyLeft));
}

#[test]
fn a_change_takes_effect_as_soon_as_it_is_appended() {
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(4), &RaftConfig::default(), disk(0, None, &[]));
    server.become_leader(&[2, 3]);
    server.acknowledge(2, 1, 1);
    assert_eq!(server.raft.commit_index(), Index(0), "two of four are no majority");
    server.acknowledge(3, 1, 1);
    assert_eq!(refusal(&mut server, AdminCommand::RemoveServer(N4)), None);
    server.sync();
    assert_eq!(server.raft.configuration().voters, voters(&[1, 2, 3]));
    server.acknowledge(2, 2, 1);
    assert_eq!(server.raft.commit_index(), Index(2), "two of three are");

    let mut follower = RaftNode::new(&RaftConfig::default());
    follower.receive_and_sync(2, configure(1, (0, 0), Configuration::of(voters(&[2, 3]))));
    assert_eq!(follower.raft.commit_index(), Index(0));
    assert_eq!(follower.raft.configuration().voters, voters(&[2, 3]), "at a follower too, committed or not");
}

#[test]
fn an_overwritten_change_is_reverted() {
    let mut server = RaftNode::new(&RaftConfig::default());
    server.receive_and_sync(2, append(1, (0, 0), &[1], 1));
    server.receive_and_sync(2, configure(1, (1, 1), Configuration::of(voters(&[2, 3]))));
    assert_eq!(server.raft.configuration().voters, voters(&[2, 3]));
    assert_eq!(server.raft.configuration_index(), Index(2));
    let effects = server.receive_and_sync(3, append(2, (1, 1), &[2], 1));
    assert_eq!(server.raft.configuration().voters, voters(&[1, 2, 3]));
    let configuration = Configuration::of(voters(&[1, 2, 3]));
    assert!(notes(&effects).contains(&RaftNote::Configured { index: Index(0), configuration }));
    assert!(server.has_timer(ELECTION_TIMER), "it has its vote again");
    server.restart();
    assert_eq!(server.raft.configuration().voters, voters(&[1, 2, 3]));
}

#[test]
fn a_restart_finds_the_membership_in_the_log() {
    let mut server = RaftNode::new(&RaftConfig::default());
    server.receive_and_sync(2, configure(1, (0, 0), Configuration::of(voters(&[2, 3]))));
    server.restart();
    assert_eq!(server.raft.configuration().voters, voters(&[2, 3]));
}

#[test]
fn a_joining_node_is_a_learner_until_it_has_caught_up() {
    let mut group = cluster(&RaftConfig::default());
    for number in 0..5 {
        group.write(1, "x", number);
        group.settle();
    }
    group.order(1, AdminCommand::AddServer(N4));
    let joining = group.at(1).raft.configuration();
    assert_eq!((joining.voters, joining.learners, joining.joining), (voters(&[1, 2, 3]), voters(&[4]), voters(&[4])));
    group.settle();
    assert_eq!(group.at(1).raft.configuration().learners, voters(&[4]), "it holds nothing yet");
    group.heartbeat(1).heartbeat(1);
    assert_eq!(group.count_notes(|note| matches!(note, RaftNote::CaughtUp { learner: N4 })), 1);
    group.heartbeat(1);
    for id in 1..=4 {
        assert_eq!(group.at(id).raft.configuration(), Configuration::of(NodeSet::first(4)), "n{id}");
        assert_eq!(group.at(id).raft.log().end(), group.at(1).raft.log().end());
    }
    group.campaign(4);
    assert_eq!(group.at(4).role(), "leader", "it is as good as any other now");
}

/// The target is the end of the leader's log when it first heard from the learner. It moves forward if the learner
/// takes too long.
#[test]
fn a_learner_has_caught_up_when_it_reaches_the_target_index() {
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(3), &RaftConfig::default(), disk(1, None, &[1, 1, 1]));
    server.become_leader(&[2]);
    server.acknowledge(2, 4, 1);
    assert_eq!(refusal(&mut server, AdminCommand::AddServer(N4)), None);
    server.sync();
    server.acknowledge(2, 5, 1);
    let has_caught_up = |effects: &[_]| notes(effects).contains(&RaftNote::CaughtUp { learner: N4 });
    assert!(!has_caught_up(&server.acknowledge(4, 2, 1)));
    assert!(!has_caught_up(&server.acknowledge(4, 4, 1)));
    assert!(server.raft.configuration().learners.contains(N4));
    assert!(has_caught_up(&server.acknowledge(4, 5, 1)));
    assert!(server.raft.configuration().voters.contains(N4));
}

#[test]
fn a_node_outside_the_configuration_accepts_appends_and_votes() {
    let mut server = RaftNode::start(N4, NodeSet::first(3), &RaftConfig::default(), disk(0, None, &[]));
    assert!(!server.has_timer(ELECTION_TIMER));
    let effects = server.receive_and_sync(1, append(3, (0, 0), &[1, 3], 1));
    assert_eq!(append_outcome(&effects), Some(AppendOutcome::Matched(Index(2))));
    assert_eq!((server.raft.term(), server.raft.commit_index()), (Term(3), Index(1)));
    assert_eq!(
        vote_given(&server.receive_and_sync(2, request_vote(Ballot::Real, 4, (3, 2)))),
        Some(true),
        "and votes if asked"
    );
}

#[test]
fn a_learner_has_the_data_and_no_vote() {
    let mut group = cluster(&RaftConfig::default());
    group.order(1, AdminCommand::AddLearner(N4)).settle().heartbeat(1).heartbeat(1).heartbeat(1);
    let learner = group.at(4);
    assert_eq!(learner.raft.observe().role, Role::Learner);
    assert!(!learner.has_timer(ELECTION_TIMER));
    assert_eq!(group.at(1).raft.configuration().voters, voters(&[1, 2, 3]), "it stays one");
    group.node_mut(4).time_out();
    assert_eq!(group.at(4).role(), "follower");
    group.isolate(2);
    group.isolate(3);
    let before = group.at(1).raft.commit_index();
    group.write(1, "x", 1);
    group.settle().heartbeat(1);
    assert_eq!(group.at(4).raft.log().end(), group.at(1).raft.log().end());
    assert_eq!(group.at(1).raft.commit_index(), before, "its disk does not count");
}

#[test]
fn a_learner_may_become_a_voter_later() {
    let mut group = cluster(&RaftConfig::default());
    group.order(1, AdminCommand::AddLearner(N4)).settle().heartbeat(1).heartbeat(1).heartbeat(1);
    group.order(1, AdminCommand::AddServer(N4)).settle().heartbeat(1).heartbeat(1);
    assert_eq!(group.at(1).raft.configuration(), Configuration::of(NodeSet::first(4)));
    assert_eq!(group.at(4).raft.configuration(), Configuration::of(NodeSet::first(4)));
}

#[test]
fn a_new_leader_completes_its_predecessors_change() {
    let mut group = cluster(&RaftConfig::default());
    group.order(1, AdminCommand::AddServer(N4)).settle();
    group.isolate(1);
    group.campaign(2).heartbeat(2).heartbeat(2).heartbeat(2);
    assert_eq!(group.at(2).raft.configuration(), Configuration::of(NodeSet::first(4)));
    group.heal().heartbeat(2).heartbeat(2);
    assert_eq!(group.at(1).raft.configuration(), Configuration::of(NodeSet::first(4)));
}

#[test]
fn a_leader_that_removes_itself_does_not_count_itself_and_steps_down_on_commit() {
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(4), &RaftConfig::default(), disk(0, None, &[]));
    server.become_leader(&[2, 3]);
    server.acknowledge(2, 1, 1);
    server.acknowledge(3, 1, 1);
    assert_eq!(refusal(&mut server, AdminCommand::RemoveServer(NodeId(1))), None);
    server.sync();
    assert!(server.is_leader(), "it leads on without a vote");
    server.acknowledge(2, 2, 1);
    assert_eq!(
        (server.is_leader(), server.raft.commit_index()),
        (true, Index(1)),
        "itself and n2 would be two of three"
    );
    let effects = server.acknowledge(3, 2, 1);
    assert_eq!((server.role(), server.raft.commit_index()), ("follower", Index(2)));
    assert!(notes(&effects).contains(&RaftNote::SteppedDown { term: Term(1), why: StepDownReason::Removed }));
    assert!(!server.has_timer(ELECTION_TIMER));
    server.time_out();
    assert_eq!((server.role(), server.raft.term()), ("follower", Term(1)), "who has left and knows never stands");
}

/// n1 has removed itself, but only its own log has that entry. n2 needs n1's vote and does not get it (thesis, figure
/// 4.6).
#[test]
fn a_leader_partitioned_during_its_removal_is_reelected_to_commit_it() {
    for pre_vote in [false, true] {
        let config = RaftConfig { check_quorum: true, pre_vote, ..RaftConfig::default() };
        let mut group = RaftGroup::new(2, &config);
        group.campaign(1).heartbeat(1);
        group.isolate(1);
        group.order(1, AdminCommand::RemoveServer(NodeId(1))).settle().advance_all_ms(200);
        assert_eq!(group.at(1).role(), "follower", "n2 is its majority, and is not heard");
        group.heal().advance_all_ms(150).campaign(2);
        assert_ne!(group.at(2).role(), "leader", "its log is behind that of n1");
        group.advance_all_ms(150).campaign(1).heartbeat(1);
        assert_eq!(group.at(2).raft.configuration().voters, voters(&[2]));
        assert_eq!((group.at(1).role(), group.at(1).has_timer(ELECTION_TIMER)), ("follower", false), "it has left");
        group.campaign(2);
        assert_eq!(group.at(2).role(), "leader", "alone");
    }
}

#[test]
fn a_removed_candidate_does_not_count_its_own_vote() {
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(4), &RaftConfig::default(), disk(0, None, &[]));
    server.receive_and_sync(2, configure(1, (0, 0), Configuration::of(voters(&[2, 3, 4]))));
    server.time_out();
    server.receive_and_sync(2, RaftMessage::Vote { term: Term(2), granted: true, ballot: Ballot::Real });
    assert_eq!(server.role(), "candidate", "itself and n2 would be two of three");
    let effects = server.receive_and_sync(3, RaftMessage::Vote { term: Term(2), granted: true, ballot: Ballot::Real });
    assert!(notes(&effects).contains(&RaftNote::BecameLeader { term: Term(2), votes: voters(&[2, 3]) }));
}

/// After a restart, the node no longer knows whether its removal was committed.
#[test]
fn a_removed_node_campaigns_again_after_a_restart() {
    let mut server = RaftNode::new(&RaftConfig::default());
    server.receive_and_sync(2, configure(1, (0, 0), Configuration::of(voters(&[2, 3]))));
    server.receive_and_sync(2, append(1, (1, 1), &[], 1));
    assert!(!server.has_timer(ELECTION_TIMER), "it knows");
    server.restart();
    assert!(server.has_timer(ELECTION_TIMER));
    server.time_out();
    assert_eq!(server.role(), "candidate");
    server.receive_and_sync(3, append(2, (1, 1), &[2], 2));
    assert_eq!((server.role(), server.has_timer(ELECTION_TIMER)), ("follower", false), "it knows again");
}

/// Whether a leader still replicates to a node.
fn replicates_to(group: &RaftGroup, leader: u8, node: u8) -> bool {
    let RaftRole::Leader(leadership) = group.at(leader).raft.role() else { panic!("n{leader} does not lead") };
    leadership.followers().iter().any(|(follower, _)| *follower == NodeId(node))
}

#[test]
fn a_removed_node_learns_of_the_commit_even_if_it_was_behind() {
    for is_behind in [false, true] {
        let mut group = cluster(&RaftConfig::default());
        if is_behind {
            group.cut(1, 3);
        }
        group.order(1, AdminCommand::RemoveServer(NodeId(3))).settle();
        assert_eq!((group.at(1).raft.commit_index(), replicates_to(&group, 1, 3)), (Index(2), is_behind));
        group.heal().heartbeat(1);
        assert_eq!(group.at(3).raft.commit_index(), Index(2));
        assert!(!group.at(3).has_timer(ELECTION_TIMER) && !replicates_to(&group, 1, 3));
    }
}

#[test]
fn a_new_leader_notifies_nodes_removed_under_its_predecessor() {
    let mut group = cluster(&RaftConfig::default());
    group.isolate(1);
    group.order(1, AdminCommand::RemoveServer(NodeId(3))).settle().heal();
    group.node_mut(1).restart();
    group.campaign(1).heartbeat(1);
    assert!(group.at(1).raft.commit_index() > Index(2));
    assert_eq!(group.at(3).raft.configuration().voters, voters(&[1, 2]));
    assert!(!group.at(3).has_timer(ELECTION_TIMER) && !replicates_to(&group, 1, 3));
}

/// n3 was partitioned away when it was removed. Leader stickiness is off here.
#[test]
fn a_node_unaware_of_its_removal_cannot_depose_the_leader() {
    for pre_vote in [false, true] {
        let mut group = cluster(&RaftConfig { pre_vote, ..RaftConfig::default() });
        group.isolate(3);
        group.order(1, AdminCommand::RemoveServer(NodeId(3))).advance_all_ms(400);
        assert!(!replicates_to(&group, 1, 3), "it may never answer");
        group.heal().campaign(3).campaign(3);
        assert_eq!(group.at(3).role(), if pre_vote { "precandidate" } else { "candidate" });
        let standing = |id| (group.at(id).role(), group.at(id).raft.term());
        assert_eq!([standing(1), standing(2)], [("leader", Term(1)), ("follower", Term(1))]);
    }
}

#[test]
fn a_reply_from_a_removed_node_cannot_depose_the_leader() {
    let mut group = cluster(&RaftConfig::default());
    group.isolate(3);
    group.order(1, AdminCommand::RemoveServer(NodeId(3))).settle().campaign(3).campaign(3).heal();
    assert!(replicates_to(&group, 1, 3) && group.at(3).raft.term() == Term(3));
    group.heartbeat(1).heartbeat(1);
    assert_eq!((group.at(1).role(), group.at(1).raft.term()), ("leader", Term(1)));
}

#[test]
fn a_non_member_candidate_is_ignored_only_while_a_leader_is_heard() {
    let mut server = RaftNode::new(&RaftConfig::default());
    server.advance_ms(1_000);
    server.receive_and_sync(2, append(1, (0, 0), &[1], 0));
    server.advance_ms(149);
    for ballot in [Ballot::Pre, Ballot::Real] {
        assert_eq!(vote_given(&server.receive_and_sync(4, request_vote(ballot, 7, (1, 1)))), Some(false));
        assert_eq!(server.raft.term(), Term(1), "not even the term is taken over");
    }
    let mut asked_by_the_leader = RaftNode::new(&RaftConfig::default());
    asked_by_the_leader.receive_and_sync(2, append(1, (0, 0), &[1], 0));
    assert_eq!(
        vote_given(&asked_by_the_leader.receive_and_sync(4, request_vote(Ballot::Transfer, 2, (1, 1)))),
        Some(true)
    );
    server.advance_ms(1);
    assert_eq!(
        vote_given(&server.receive_and_sync(4, request_vote(Ballot::Real, 7, (1, 1)))),
        Some(true),
        "it may be a new one"
    );
}

#[test]
fn the_cluster_continues_after_its_leader_is_removed() {
    let mut group = cluster(&RaftConfig::default());
    let written = group.write(1, "x", 1);
    group.order(1, AdminCommand::RemoveServer(NodeId(1))).settle();
    assert_eq!(group.at(1).role(), "follower");
    assert!(group.reply(written).is_some());
    group.campaign(2).heartbeat(2);
    assert_eq!((group.at(2).role(), group.at(2).raft.configuration().voters), ("leader", voters(&[2, 3])));
    group.write(2, "x", 2);
    group.settle();
    assert!(group.at(2).raft.commit_index() > group.at(1).raft.commit_index(), "n1 gets nothing more");
}

#[test]
fn a_server_that_was_removed_gets_nothing_more_once_that_is_committed() {
    let mut group = cluster(&RaftConfig::default());
    group.order(1, AdminCommand::RemoveServer(NodeId(3))).settle();
    let end = group.at(3).raft.log().end();
    group.write(1, "x", 1);
    group.settle().heartbeat(1);
    assert_eq!(group.at(3).raft.log().end(), end);
    assert_eq!(group.at(3).raft.configuration().voters, voters(&[1, 2]), "but it knows");
}

#[test]
fn two_become_one_and_one_becomes_two() {
    let mut group = RaftGroup::new(2, &RaftConfig::default());
    group.campaign(1).heartbeat(1);
    group.isolate(2);
    group.order(1, AdminCommand::RemoveServer(NodeId(2))).settle();
    assert_eq!(group.at(1).raft.commit_index(), Index(2), "the new majority is n1 alone");
    group.heal();
    group.join(3);
    group.order(1, AdminCommand::AddServer(NodeId(3))).settle().heartbeat(1).heartbeat(1);
    assert_eq!(group.at(1).raft.configuration().voters, voters(&[1, 3]));
    group.isolate(3);
    let before = group.at(1).raft.commit_index();
    group.write(1, "x", 1);
    group.settle();
    assert_eq!(group.at(1).raft.commit_index(), before, "now both are needed");
}

#[test]
fn a_candidate_that_learns_that_its_removal_is_committed_stops() {
    let mut server = RaftNode::new(&RaftConfig { pre_vote: true, ..RaftConfig::default() });
    server.receive_and_sync(2, append(1, (0, 0), &[1], 1));
    server.time_out();
    server.receive_and_sync(2, configure(1, (1, 1), Configuration::of(voters(&[2, 3]))));
    assert!(server.has_timer(ELECTION_TIMER));
    server.time_out();
    server.receive_and_sync(2, append(1, (1, 2), &[], 2));
    assert_eq!((server.role(), server.has_timer(ELECTION_TIMER)), ("follower", false));
    server.receive(3, RaftMessage::Vote { term: Term(2), granted: true, ballot: Ballot::Pre });
    assert_eq!(server.role(), "follower");
}

/// With two rules disabled, a leader truncates the very first entry of its log, which reverts a removal.
#[test]
fn a_leader_that_truncates_a_removal_restores_the_member() {
    let rules = [Break::LeaderDropsUncommitted, Break::MembershipWithoutCorrection];
    let config = RaftConfig { break_it: rules.into_iter().collect(), noop_on_election: false, ..RaftConfig::default() };
    let mut server = RaftNode::new(&config);
    server.receive_and_sync(2, configure(1, (0, 0), Configuration::of(voters(&[1, 2]))));
    server.become_leader(&[2]);
    assert_eq!((server.raft.log().last_index(), server.raft.configuration().voters), (Index(0), voters(&[1, 2, 3])));
    server.advance_ms(50);
    assert!(server.is_leader());
}
