//! Reads that bypass the log (Ongaro's thesis, section 6.4): read-index at the leader and at followers, and local
//! reads.

use netsplit_protocols::raft::node::{
    AppendOutcome, Break, FollowerReads, HEARTBEAT_TIMER, Index, RaftConfig, RaftMessage, RaftNote, ReadGuarantee,
    ReadPath, Term,
};
use netsplit_sim::base::{ClientId, NodeId, NodeSet, OpId, RequestId};
use netsplit_sim::protocol::{Context, Input, Operation, Refusal, Reply, Request, Update, Value};

use crate::support::raft_group::{RaftGroup, RaftNode, append, client_replies, disk, notes, sent};

fn settings() -> RaftConfig {
    RaftConfig { reads: ReadPath::ReadIndex, follower_reads: FollowerReads::ReadIndex, ..RaftConfig::default() }
}

fn leader(size: u8, config: &RaftConfig) -> RaftNode {
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(size), config, disk(0, None, &[]));
    server.become_leader(&(2..=size / 2 + 1).collect::<Vec<u8>>());
    server
}

fn request(number: u32) -> Request {
    let id = RequestId { client: ClientId(0), op: OpId(number), attempt: 1 };
    let operation = Operation { key: "x".into(), update: Update::Read };
    Request { id, operation, session: None, context: Context::default() }
}

fn round_of(messages: &[(u8, RaftMessage)]) -> u64 {
    let round =
        |(_, body): &(u8, RaftMessage)| if let RaftMessage::Append(append) = body { Some(append.round) } else { None };
    messages.iter().find_map(round).expect("a round was begun")
}

#[test]
fn a_read_waits_for_a_round_that_began_after_it() {
    let mut server = leader(3, &settings());
    server.acknowledge(2, 1, 1);
    let earlier = round_of(&sent(&server.feed(Input::Timer(HEARTBEAT_TIMER))));
    let effects = server.feed(Input::Request(Box::new(request(1))));
    assert_eq!(client_replies(&effects), []);
    let round = round_of(&sent(&effects));
    assert!(round > earlier);
    assert_eq!(client_replies(&server.acknowledge(2, 1, earlier)), [], "that was asked before the read came");
    let effects = server.acknowledge(2, 1, round);
    assert_eq!(client_replies(&effects), [Reply::read(None)]);
    assert!(matches!(
        notes(&effects)[..],
        [RaftNote::ReadServed { by: ReadGuarantee::ReadIndex, index: Index(1), .. }]
    ));
}

#[test]
fn a_log_conflict_reply_confirms_leadership_like_a_match() {
    let mut server = leader(3, &settings());
    server.acknowledge(3, 1, 1);
    let round = round_of(&sent(&server.feed(Input::Request(Box::new(request(1))))));
    let outcome = AppendOutcome::Conflict { previous: Index(1), retry_from: Index(1) };
    let effects = server.receive(2, RaftMessage::AppendReply { term: Term(1), outcome, round });
    assert_eq!(client_replies(&effects).len(), 1, "n2 lacks entries, but knows this leader and no newer one");
}

#[test]
fn a_read_needs_replies_from_a_majority_of_distinct_nodes() {
    let mut server = leader(5, &settings());
    server.acknowledge(2, 1, 1);
    server.acknowledge(3, 1, 1);
    let round = round_of(&sent(&server.feed(Input::Request(Box::new(request(1))))));
    assert_eq!(client_replies(&server.acknowledge(2, 1, round)), []);
    assert_eq!(client_replies(&server.acknowledge(2, 1, round + 1)), []);
    assert_eq!(client_replies(&server.acknowledge(5, 1, round)).len(), 1);
}

/// A follower rejects a message that this node sent as leader of an older term, in a round with a high number.
#[test]
fn a_refusal_of_an_older_term_confirms_nothing() {
    let mut server = leader(3, &settings());
    server.acknowledge(2, 1, 1);
    server.feed(Input::Request(Box::new(request(1))));
    let stale = RaftMessage::AppendReply { term: Term(1), outcome: AppendOutcome::OldTerm, round: 100 };
    assert_eq!(client_replies(&server.receive(3, stale)), []);
}

#[test]
fn a_new_leader_serves_no_read_before_it_has_committed_in_its_own_term() {
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(3), &settings(), disk(1, None, &[1, 1]));
    server.become_leader(&[2]);
    let round = round_of(&sent(&server.feed(Input::Request(Box::new(request(1))))));
    assert_eq!(client_replies(&server.acknowledge(2, 2, round)), [], "it leads, but does not know what is committed");
    let effects = server.acknowledge(2, 3, round);
    assert_eq!(client_replies(&effects).len(), 1);

    let hasty = RaftConfig { break_it: Break::ReadIndexBeforeOwnTerm.into(), ..settings() };
    let mut server = RaftNode::start(NodeId(1), NodeSet::first(3), &hasty, disk(1, None, &[1, 1]));
    server.become_leader(&[2]);
    let round = round_of(&sent(&server.feed(Input::Request(Box::new(request(1))))));
    assert_eq!(client_replies(&server.acknowledge(2, 2, round)).len(), 1, "with the rule off, a stale answer");
}

#[test]
fn a_deposed_leader_never_answers_with_a_value() {
    let mut server = leader(3, &settings());
    server.acknowledge(2, 1, 1);
    let round = round_of(&sent(&server.feed(Input::Request(Box::new(request(1))))));
    let effects = server.receive_and_sync(3, append(2, (1, 1), &[2], 1));
    assert_eq!(client_replies(&effects), [Reply::Refused(Refusal::NotLeader { hint: None })]);
    assert_eq!(client_replies(&server.acknowledge(2, 1, round)), []);
}

#[test]
fn a_deposed_leader_rejects_pending_read_index_requests() {
    let mut server = leader(3, &settings());
    server.acknowledge(2, 1, 1);
    server.receive(2, RaftMessage::ReadIndex { term: Term(1), request: request(1).id });
    let effects = server.receive_and_sync(3, append(2, (1, 1), &[2], 1));
    let reply = RaftMessage::ReadIndexReply { term: Term(2), request: request(1).id, index: None };
    assert!(sent(&effects).contains(&(2, reply)));
}

#[test]
fn a_single_node_serves_reads_at_once() {
    let mut server = leader(1, &settings());
    assert_eq!(client_replies(&server.feed(Input::Request(Box::new(request(1))))).len(), 1);
}

#[test]
fn a_follower_asks_its_leader_and_waits_until_it_has_applied_as_much() {
    let mut server = RaftNode::new(&settings());
    server.receive_and_sync(2, append(1, (0, 0), &[1], 1));
    let effects = server.feed(Input::Request(Box::new(request(1))));
    assert_eq!(sent(&effects), [(2, RaftMessage::ReadIndex { term: Term(1), request: request(1).id })]);
    let reply = |index| RaftMessage::ReadIndexReply { term: Term(1), request: request(1).id, index };
    assert_eq!(client_replies(&server.receive(2, reply(Some(Index(3))))), [], "it has applied one entry");
    assert_eq!(client_replies(&server.receive(2, reply(None))), [], "a second answer to the same question");
    assert_eq!(client_replies(&server.receive_and_sync(2, append(1, (1, 1), &[1], 2))), []);
    assert_eq!(client_replies(&server.receive_and_sync(2, append(1, (1, 2), &[1], 3))), [Reply::read(None)]);
}

#[test]
fn a_read_at_a_follower_sees_what_was_written_at_the_leader() {
    let mut group = RaftGroup::new(3, &settings());
    group.campaign(1);
    let written = group.write(1, "x", 7);
    group.settle();
    assert_eq!(group.reply(written), Some(&Reply::done()));
    assert_eq!(group.at(3).value("x"), None, "n3 does not know yet that it is committed");
    let read = group.read(3, "x");
    group.settle();
    assert_eq!(group.reply(read), Some(&Reply::read(Some(Value::Int(7)))));
    let asked = group.read(2, "y");
    group.settle();
    assert_eq!(group.reply(asked), Some(&Reply::read(None)));
}

#[test]
fn pending_follower_reads_are_rejected_when_the_leader_changes() {
    let leader_changes: [fn(&mut RaftNode) -> Vec<Reply>; 3] = [
        |server| client_replies(&server.receive_and_sync(3, append(2, (1, 1), &[], 1))),
        |server| client_replies(&server.time_out()),
        |server| {
            let no = RaftMessage::ReadIndexReply { term: Term(1), request: request(1).id, index: None };
            client_replies(&server.receive(2, no))
        },
    ];
    for change in leader_changes {
        let mut server = RaftNode::new(&settings());
        server.receive_and_sync(2, append(1, (0, 0), &[1], 1));
        server.feed(Input::Request(Box::new(request(1))));
        let replies = change(&mut server);
        assert!(matches!(replies[..], [Reply::Refused(Refusal::NotLeader { .. })]), "{replies:?}");
    }
}

/// The read-index request was lost. It is never resent, so the read must not wait for ever.
#[test]
fn a_lost_read_index_request_times_out() {
    let mut server = RaftNode::new(&settings());
    server.receive_and_sync(2, append(1, (0, 0), &[1], 1));
    server.feed(Input::Request(Box::new(request(1))));
    server.advance_ms(299);
    assert_eq!(client_replies(&server.feed(Input::Request(Box::new(request(2))))), []);
    server.advance_ms(1);
    assert_eq!(
        client_replies(&server.feed(Input::Request(Box::new(request(3))))),
        [Reply::Refused(Refusal::Unavailable)]
    );
    let late = RaftMessage::ReadIndexReply { term: Term(1), request: request(1).id, index: Some(Index(1)) };
    assert_eq!(client_replies(&server.receive(2, late)), [], "one answer is enough");
    let good = RaftMessage::ReadIndexReply { term: Term(1), request: request(2).id, index: Some(Index(1)) };
    assert_eq!(client_replies(&server.receive(2, good)).len(), 1, "the later one still waits");
}

/// Without check-quorum, an isolated leader stays leader. It must not accumulate reads for ever.
#[test]
fn an_isolated_leader_expires_old_reads() {
    let mut server = leader(3, &settings());
    server.acknowledge(2, 1, 1);
    server.feed(Input::Request(Box::new(request(1))));
    server.advance_ms(299);
    assert_eq!(client_replies(&server.feed(Input::Request(Box::new(request(2))))), []);
    server.advance_ms(1);
    let effects = server.feed(Input::Request(Box::new(request(3))));
    assert_eq!(client_replies(&effects), [Reply::Refused(Refusal::Unavailable)], "the first of the three");
    let round = round_of(&sent(&effects));
    assert_eq!(client_replies(&server.acknowledge(2, 1, round)).len(), 2, "the other two are answered");
}

#[test]
fn a_local_read_answers_at_once_with_whatever_there_is() {
    let config = RaftConfig { follower_reads: FollowerReads::Local, ..settings() };
    let mut group = RaftGroup::new(3, &config);
    group.campaign(1);
    group.write(1, "x", 7);
    group.settle();
    let stale = group.read(3, "x");
    assert_eq!(group.reply(stale), Some(&Reply::read(None)), "sequential, not linearizable");
    group.heartbeat(1);
    let fresh = group.read(3, "x");
    assert_eq!(group.reply(fresh), Some(&Reply::read(Some(Value::Int(7)))));
    assert_eq!(group.count_notes(|note| matches!(note, RaftNote::ReadServed { by: ReadGuarantee::Follower, .. })), 2);
}

#[test]
fn a_with_leader_read_needs_an_up_to_date_follower_in_contact() {
    let config = RaftConfig { follower_reads: FollowerReads::WithLeader, check_quorum: true, ..settings() };
    let mut server = RaftNode::new(&config);
    let read = |server: &mut RaftNode, n| client_replies(&server.feed(Input::Request(Box::new(request(n)))));
    let refused = |hint| vec![Reply::Refused(Refusal::NotLeader { hint })];
    assert_eq!(read(&mut server, 1), refused(None), "it has no leader yet");
    server.receive_and_sync(2, append(1, (0, 0), &[1], 2));
    assert_eq!(read(&mut server, 2), refused(Some(NodeId(2))), "two entries are committed, and it has one");
    server.receive_and_sync(2, append(1, (1, 1), &[1], 2));
    assert_eq!(read(&mut server, 3), [Reply::read(None)], "it has both");
    server.advance_ms(149);
    assert_eq!(read(&mut server, 4), [Reply::read(None)]);
    server.advance_ms(1);
    assert_eq!(read(&mut server, 5), refused(Some(NodeId(2))), "silent for the minimum election timeout");
}

#[test]
fn a_follower_that_may_not_answer_names_the_leader() {
    let mut server = RaftNode::new(&RaftConfig { follower_reads: FollowerReads::Refuse, ..settings() });
    server.receive_and_sync(2, append(1, (0, 0), &[1], 1));
    let hint = Some(NodeId(2));
    assert_eq!(
        client_replies(&server.feed(Input::Request(Box::new(request(1))))),
        [Reply::Refused(Refusal::NotLeader { hint })]
    );
    let mut lost = RaftNode::new(&settings());
    let refusal = Reply::Refused(Refusal::NotLeader { hint: None });
    assert_eq!(client_replies(&lost.feed(Input::Request(Box::new(request(1))))), [refusal], "it has heard no leader");
}

#[test]
fn with_the_rule_off_a_leader_serves_reads_without_confirmation() {
    let config = RaftConfig { break_it: Break::ServeReadsLocally.into(), ..settings() };
    let mut server = leader(3, &config);
    let effects = server.feed(Input::Request(Box::new(request(1))));
    assert!(matches!(notes(&effects)[..], [RaftNote::ReadServed { by: ReadGuarantee::Nobody, .. }]));
}
