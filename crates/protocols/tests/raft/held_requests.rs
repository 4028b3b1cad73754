//! With `waits_for_leader`, a node without a leader holds requests instead of rejecting them.

use netsplit_protocols::raft::node::{FollowerReads, RaftConfig, ReadPath};
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Refusal, Reply};

use crate::support::raft_group::RaftGroup;

fn group(follower_reads: FollowerReads) -> RaftGroup {
    let mut config =
        RaftConfig { check_quorum: true, reads: ReadPath::ReadIndex, follower_reads, ..RaftConfig::default() };
    config.options_mut().waits_for_leader = true;
    RaftGroup::new(3, &config)
}

#[test]
fn a_held_write_is_committed_or_redirected_once_there_is_a_leader() {
    let mut group = group(FollowerReads::Refuse);
    let (first, second) = (group.write(1, "x", 1), group.write(2, "x", 2));
    assert_eq!((group.reply(first), group.reply(second)), (None, None));
    group.campaign(1).settle();
    assert!(matches!(group.reply(first), Some(Reply::Done { .. })));
    assert_eq!(group.reply(second), Some(&Reply::Refused(Refusal::NotLeader { hint: Some(NodeId(1)) })));
}

#[test]
fn a_node_gives_up_after_five_seconds_and_two_election_timeouts() {
    let mut group = group(FollowerReads::Refuse);
    group.isolate(1);
    let write = group.write(1, "x", 1);
    group.advance_ms(1, 5_299);
    group.time_out(1);
    assert_eq!(group.reply(write), None);
    group.advance_ms(1, 1);
    group.time_out(1);
    assert_eq!(group.reply(write), Some(&Reply::GaveUp));
}

#[test]
fn a_read_outlasts_a_step_down_unless_the_node_may_serve_it_locally() {
    for (follower_reads, reply) in [(FollowerReads::ReadIndex, None), (FollowerReads::Local, Some(Reply::read(None)))] {
        let mut group = group(follower_reads);
        group.campaign(1).settle().isolate(1);
        let read = group.read(1, "x");
        group.advance_ms(1, 200);
        assert!(!group.at(1).is_leader());
        assert_eq!(group.reply(read), reply.as_ref());
    }
}
