//! The leader's lease (Ongaro's thesis, section 6.4.1): when it starts, when it expires, and when the leader gives it
//! up.

use netsplit_protocols::raft::node::{
    AppendOutcome, Break, HEARTBEAT_TIMER, Lease, RaftConfig, RaftMessage, RaftNote, ReadGuarantee, ReadPath, Term,
};
use netsplit_sim::base::{ClientId, Monotonic, NodeId, NodeSet, OpId, RequestId, SimDuration};
use netsplit_sim::protocol::{AdminCommand, Context, Effect, Input, Operation, Refusal, Reply, Request, Update};

use crate::support::raft_group::{RaftNode, append, client_replies, disk, notes, sent};

fn settings() -> RaftConfig {
    let lease_length = Some(SimDuration::from_millis(100));
    RaftConfig { leader_stickiness: true, reads: ReadPath::Lease, lease_length, ..RaftConfig::default() }
}

fn leader(size: u8, config: &RaftConfig) -> RaftNode {
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(size), config, disk(0, None, &[]));
    server.become_leader(&(2..=size / 2 + 1).collect::<Vec<u8>>());
    server
}

/// Sends a heartbeat and returns its round number.
fn send_heartbeat(server: &mut RaftNode) -> u64 {
    let effects = server.feed(Input::Timer(HEARTBEAT_TIMER));
    let round =
        |(_, body): (u8, RaftMessage)| if let RaftMessage::Append(append) = body { Some(append.round) } else { None };
    sent(&effects).into_iter().find_map(round).expect("a heartbeat has a round")
}

fn read(server: &mut RaftNode) -> Vec<Effect<netsplit_protocols::raft::node::Raft>> {
    let id = RequestId { client: ClientId(0), op: OpId(1), attempt: 1 };
    let operation = Operation { key: "x".into(), update: Update::Read };
    server.feed(Input::Request(Box::new(Request { id, operation, session: None, context: Context::default() })))
}

fn served_by(server: &mut RaftNode) -> Option<ReadGuarantee> {
    let by = |note| if let RaftNote::ReadServed { by, .. } = note { Some(by) } else { None };
    notes(&read(server)).into_iter().find_map(by)
}

const fn at(ms: u64) -> Monotonic {
    Monotonic(ms * 1_000)
}

#[test]
fn the_lease_starts_when_the_heartbeat_acknowledged_by_a_majority_was_sent() {
    let mut server = leader(3, &settings());
    assert_eq!(server.raft.lease(server.clock()), Lease::None, "nobody has promised anything yet");
    server.advance_ms(20);
    let round = send_heartbeat(&mut server);
    server.advance_ms(25);
    server.acknowledge(2, 1, round);
    assert_eq!(server.raft.lease(server.clock()), Lease::Until(at(120)), "it was sent at 20 ms, whenever it arrived");
    assert_eq!(server.raft.lease(at(119)), Lease::Until(at(120)));
    assert_eq!(server.raft.lease(at(120)), Lease::Expired);
    assert_eq!(served_by(&mut server), Some(ReadGuarantee::Lease));
    server.acknowledge(3, 1, round);
    assert_eq!(server.raft.lease(server.clock()), Lease::Until(at(120)), "a third promise adds nothing");
}

#[test]
fn a_later_round_extends_the_lease_and_an_earlier_one_never_shortens_it() {
    let mut server = leader(3, &settings());
    server.advance_ms(20);
    let first = send_heartbeat(&mut server);
    server.advance_ms(10);
    let second = send_heartbeat(&mut server);
    server.advance_ms(5);
    server.acknowledge(2, 1, second);
    assert_eq!(server.raft.lease(server.clock()), Lease::Until(at(130)));
    server.acknowledge(3, 1, first);
    assert_eq!(server.raft.lease(server.clock()), Lease::Until(at(130)));
}

#[test]
fn the_lease_needs_a_majority() {
    let mut server = leader(5, &settings());
    let round = send_heartbeat(&mut server);
    server.acknowledge(2, 1, round);
    server.acknowledge(2, 1, round);
    assert_eq!(server.raft.lease(server.clock()), Lease::None);
    server.acknowledge(4, 1, round);
    assert!(server.holds_lease());
}

#[test]
fn reads_are_rejected_from_expiry_until_renewal() {
    let mut server = leader(3, &settings());
    let round = send_heartbeat(&mut server);
    server.acknowledge(2, 1, round);
    server.advance_ms(100);
    let effects = read(&mut server);
    assert_eq!(client_replies(&effects), [Reply::Refused(Refusal::Unavailable)]);
    assert!(matches!(notes(&effects)[..], [RaftNote::ReadRefused { .. }]));
    let round = send_heartbeat(&mut server);
    server.acknowledge(3, 1, round);
    assert_eq!(served_by(&mut server), Some(ReadGuarantee::Lease));
}

#[test]
fn without_an_entry_of_its_own_term_a_leader_serves_nothing_from_a_lease() {
    let mut server = leader(3, &settings());
    let round = send_heartbeat(&mut server);
    // n2 answers, but does not hold the leader's first entry.
    server.acknowledge(2, 0, round);
    assert!(server.holds_lease());
    assert_eq!(client_replies(&read(&mut server)), []);
    server.acknowledge(2, 1, round);
    assert_eq!(served_by(&mut server), Some(ReadGuarantee::Lease));
}

#[test]
fn a_transfer_gives_up_the_lease_for_the_rest_of_the_term() {
    let mut server = leader(3, &settings());
    let round = send_heartbeat(&mut server);
    server.acknowledge(2, 1, round);
    server.acknowledge(3, 1, round);
    assert!(server.holds_lease());
    let effects = server.feed(Input::Order(AdminCommand::Transfer { to: NodeId(2) }));
    assert!(sent(&effects).contains(&(2, RaftMessage::TimeoutNow { term: Term(1) })));
    assert_eq!(server.raft.lease(server.clock()), Lease::None);
    // The transfer times out and the node stays leader, but the target could still campaign on its `TimeoutNow`.
    server.advance_ms(300);
    let round = send_heartbeat(&mut server);
    server.acknowledge(2, 1, round);
    assert_eq!(server.raft.lease(server.clock()), Lease::None);
    assert_eq!(client_replies(&read(&mut server)), [], "a read now needs a round of its own");
    let round = send_heartbeat(&mut server);
    let effects = server.acknowledge(3, 1, round);
    assert_eq!(client_replies(&effects).len(), 1);
    let keeps = RaftConfig { break_it: Break::TransferKeepsLease.into(), ..settings() };
    let mut server = leader(3, &keeps);
    let round = send_heartbeat(&mut server);
    server.acknowledge(2, 1, round);
    server.feed(Input::Order(AdminCommand::Transfer { to: NodeId(2) }));
    assert!(server.holds_lease(), "with the rule off, it keeps what it should not");
}

#[test]
fn the_lease_is_kept_until_a_lagging_successor_has_caught_up() {
    let mut server = leader(3, &settings());
    let round = send_heartbeat(&mut server);
    server.acknowledge(2, 1, round);
    server.feed(Input::Order(AdminCommand::Transfer { to: NodeId(3) }));
    assert!(server.holds_lease());
    server.acknowledge(3, 1, round);
    assert!(!server.holds_lease());
}

/// n2 rejects a message that this node sent as leader of an older term. Treating its round as one of the current term
/// would confirm rounds that no follower has seen.
#[test]
fn a_rejection_from_an_older_term_confirms_no_round() {
    let mut server = leader(3, &settings());
    server.advance_ms(20);
    send_heartbeat(&mut server);
    server.receive(2, RaftMessage::AppendReply { term: Term(1), outcome: AppendOutcome::OldTerm, round: 100 });
    assert_eq!(server.raft.lease(server.clock()), Lease::None);
}

#[test]
fn a_new_leader_starts_without_a_lease() {
    let mut server = leader(3, &settings());
    let round = send_heartbeat(&mut server);
    server.acknowledge(2, 1, round);
    server.receive_and_sync(2, append(2, (1, 1), &[2], 0));
    assert_eq!(server.raft.lease(server.clock()), Lease::None);
    server.become_leader(&[2]);
    assert_eq!(server.raft.lease(server.clock()), Lease::None);
}

#[test]
fn disabled_lease_rules_make_the_lease_too_long() {
    let from_receipt = RaftConfig { break_it: Break::LeaseFromReceipt.into(), ..settings() };
    let mut server = leader(3, &from_receipt);
    let round = send_heartbeat(&mut server);
    server.advance_ms(30);
    server.acknowledge(2, 1, round);
    assert_eq!(server.raft.lease(server.clock()), Lease::Until(at(130)));
    let no_margin = RaftConfig { break_it: Break::LeaseWithoutMargin.into(), ..settings() };
    assert_eq!(no_margin.lease_duration(), no_margin.election_timeout.min);
}

#[test]
fn there_is_no_lease_unless_lease_reads_are_configured() {
    let mut server = leader(3, &RaftConfig { reads: ReadPath::ReadIndex, ..settings() });
    let round = send_heartbeat(&mut server);
    server.acknowledge(2, 1, round);
    assert_eq!(server.raft.lease(server.clock()), Lease::None);
}
