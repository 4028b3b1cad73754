//! Leadership transfer (Ongaro's thesis, section 3.10).

use netsplit_protocols::raft::node::{Ballot, Configuration, OrderRefusal, RaftConfig, RaftMessage, RaftNote, Term};
use netsplit_sim::base::{ClientId, NodeId, NodeSet, OpId, RequestId};
use netsplit_sim::protocol::{AdminCommand, Context, Input, Operation, Refusal, Reply, Request, Update};

use crate::support::raft_group::{RaftGroup, RaftNode, append, client_replies, disk, notes, sent};

const N2: NodeId = NodeId(2);
const N3: NodeId = NodeId(3);

fn leader() -> RaftNode {
    let mut server = RaftNode::new(&RaftConfig::default());
    server.become_leader(&[2]);
    server.acknowledge(2, 1, 1);
    server
}

fn hand_over(
    server: &mut RaftNode,
    to: NodeId,
) -> Vec<netsplit_sim::protocol::Effect<netsplit_protocols::raft::node::Raft>> {
    server.feed(Input::Order(AdminCommand::Transfer { to }))
}

fn sends_timeout_now(effects: &[netsplit_sim::protocol::Effect<netsplit_protocols::raft::node::Raft>], id: u8) -> bool {
    sent(effects).contains(&(id, RaftMessage::TimeoutNow { term: Term(1) }))
}

fn request() -> Input<netsplit_protocols::raft::node::Raft> {
    let id = RequestId { client: ClientId(0), op: OpId(1), attempt: 1 };
    let operation = Operation { key: "x".into(), update: Update::Read };
    Input::Request(Box::new(Request { id, operation, session: None, context: Context::default() }))
}

fn refusal(server: &mut RaftNode, order: AdminCommand) -> Option<OrderRefusal> {
    let why = |note| if let RaftNote::OrderRefused { why, .. } = note { Some(why) } else { None };
    notes(&server.feed(Input::Order(order))).into_iter().find_map(why)
}

#[test]
fn an_up_to_date_successor_gets_timeout_now_at_once() {
    assert!(sends_timeout_now(&hand_over(&mut leader(), N2), 2));
}

#[test]
fn a_successor_that_is_behind_is_brought_up_to_date_first() {
    let mut server = leader();
    let effects = hand_over(&mut server, N3);
    assert!(!sends_timeout_now(&effects, 3));
    assert!(sent(&effects).iter().any(|(to, body)| *to == 3 && matches!(body, RaftMessage::Append(_))));
    assert!(!sends_timeout_now(&server.acknowledge(3, 0, 1), 3));
    assert!(!sends_timeout_now(&server.acknowledge(2, 1, 1), 2), "another server that is ready is not meant");
    assert!(sends_timeout_now(&server.acknowledge(3, 1, 1), 3));
    assert!(!sends_timeout_now(&server.acknowledge(3, 1, 1), 3), "once is enough");
}

#[test]
fn requests_during_a_transfer_are_redirected_to_the_successor() {
    let mut server = leader();
    hand_over(&mut server, N3);
    let hint = Some(N3);
    assert_eq!(client_replies(&server.feed(request())), [Reply::Refused(Refusal::NotLeader { hint })]);
    assert_eq!(refusal(&mut server, AdminCommand::RemoveServer(N2)), Some(OrderRefusal::Transferring));
    assert_eq!(refusal(&mut server, AdminCommand::Transfer { to: N2 }), Some(OrderRefusal::Transferring));
}

#[test]
fn the_leader_resumes_if_the_transfer_times_out() {
    let mut server = leader();
    hand_over(&mut server, N3);
    server.advance_ms(299);
    assert_eq!(refusal(&mut server, AdminCommand::Transfer { to: N2 }), Some(OrderRefusal::Transferring));
    let effects = server.advance_ms(1);
    assert!(notes(&effects).contains(&RaftNote::TransferFailed { to: N3 }));
    assert_eq!(client_replies(&server.feed(request())), [], "the request is in the log");
    assert!(!sends_timeout_now(&server.acknowledge(3, 2, 1), 3), "the order is over");
    assert!(server.is_leader());
}

#[test]
fn the_successor_must_be_another_voter() {
    let mut server = leader();
    assert_eq!(refusal(&mut server, AdminCommand::Transfer { to: NodeId(1) }), Some(OrderRefusal::ChangesNothing));
    assert_eq!(refusal(&mut server, AdminCommand::Transfer { to: NodeId(9) }), Some(OrderRefusal::NoVoter));
    server.feed(Input::Order(AdminCommand::AddLearner(NodeId(4))));
    assert_eq!(refusal(&mut server, AdminCommand::Transfer { to: NodeId(4) }), Some(OrderRefusal::NoVoter));
    let mut follower = RaftNode::new(&RaftConfig::default());
    follower.receive_and_sync(2, append(1, (0, 0), &[], 0));
    let hint = Some(N2);
    assert_eq!(refusal(&mut follower, AdminCommand::Transfer { to: N3 }), Some(OrderRefusal::NotLeader { hint }));
}

#[test]
fn the_successor_skips_pre_vote_and_overrides_stickiness() {
    let config = RaftConfig { pre_vote: true, leader_stickiness: true, check_quorum: true, ..RaftConfig::default() };
    let mut group = RaftGroup::new(3, &config);
    group.advance_all_ms(200);
    group.campaign(1).heartbeat(1);
    let end = group.at(1).raft.log().end();
    group.order(1, AdminCommand::Transfer { to: N2 }).settle();
    assert_eq!((group.at(2).role(), group.at(2).raft.term()), ("leader", Term(2)));
    assert_eq!((group.at(1).role(), group.at(3).role()), ("follower", "follower"));
    assert!(group.at(2).raft.log().end() > end && group.at(1).raft.log().end() == group.at(2).raft.log().end());
    assert_eq!(
        group.count_notes(|note| matches!(note, RaftNote::BecamePreCandidate { .. })),
        1,
        "only n1, at the beginning"
    );
}

#[test]
fn timeout_now_is_accepted_only_from_the_current_leader() {
    let asked = |from: u8, term: u64, config: &Configuration| {
        let mut server = RaftNode::start(NodeId(1), config.voters, &RaftConfig::default(), disk(0, None, &[]));
        server.receive_and_sync(2, append(3, (0, 0), &[3], 0));
        let effects = server.receive(from, RaftMessage::TimeoutNow { term: Term(term) });
        let ballots = sent(&effects);
        ballots.iter().any(|(_, body)| matches!(body, RaftMessage::RequestVote { ballot: Ballot::Transfer, .. }))
    };
    let all = Configuration::of(NodeSet::first(3));
    assert!(asked(2, 3, &all));
    assert!(!asked(2, 2, &all), "of a term that is over");
    assert!(!asked(3, 3, &all), "by one that does not lead");
    assert!(!asked(3, 4, &all), "by one of whom it has not heard");
    let others = Configuration::of([N2, N3].into_iter().collect());
    assert!(!asked(2, 3, &others), "by the leader, but it has no vote");
}

#[test]
fn a_leader_that_has_handed_over_follows_its_successor() {
    let mut server = leader();
    hand_over(&mut server, N2);
    let ask = RaftMessage::RequestVote { term: Term(2), last: server.raft.log().end(), ballot: Ballot::Transfer };
    server.receive_and_sync(2, ask);
    assert_eq!((server.role(), server.raft.voted_for()), ("follower", Some(N2)));
    server.advance_ms(1_000);
    assert_eq!(server.role(), "follower", "its timers as leader are stopped");
}
