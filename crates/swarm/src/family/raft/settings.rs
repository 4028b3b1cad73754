//! Draws the cluster of a seed: the number of nodes, Raft's settings, and the links.

use netsplit_protocols::raft::node::{Breaks, FollowerReads, RaftConfig, ReadPath};
use netsplit_sim::base::{SimDuration, TimeSpan};
use netsplit_sim::sim::LinkSettings;

use crate::FaultClass;
use crate::draws::{DrawTopic, Draws};

/// Draws the initial number of nodes. Three and five are the usual sizes, and so the most frequent; with two nodes, a
/// majority needs both.
pub(super) fn draw_node_count(draws: &mut Draws) -> u8 {
    draws.pick(&[1, 2, 2, 3, 3, 3, 4, 5, 5, 5, 6, 7])
}

/// Draws Raft's settings independently, except that a lease needs leader stickiness. `breaks` are the protocol rules to
/// switch off.
pub(super) fn draw_config(draws: &mut Draws, breaks: Breaks) -> RaftConfig {
    let shortest = draws.duration(SimDuration::from_millis(60), SimDuration::from_millis(300));
    let spread = SimDuration(shortest.0 * draws.range(20, 200) / 100);
    let longest = SimDuration(shortest.0 + spread.0);
    let reads = draws.pick(&[ReadPath::Log, ReadPath::ReadIndex, ReadPath::ReadIndex, ReadPath::Lease]);
    let follower_reads = draws.pick(&[
        FollowerReads::Refuse,
        FollowerReads::Refuse,
        FollowerReads::ReadIndex,
        FollowerReads::ReadIndex,
        FollowerReads::Local,
    ]);
    let is_sticky = draws.percent(50);
    let mut raft = RaftConfig {
        election_timeout: TimeSpan { min: shortest, max: longest },
        heartbeat_interval: SimDuration(shortest.0 / draws.range(2, 6)),
        noop_on_election: draws.percent(85),
        max_entries_per_append: draws.pick(&[1, 1, 2, 5, 16, 64]),
        pre_vote: draws.percent(50),
        leader_stickiness: is_sticky || reads == ReadPath::Lease,
        check_quorum: draws.percent(50),
        reads,
        follower_reads,
        lease_length: None,
        drift_bound_ppm: if reads == ReadPath::Lease {
            draws.pick(&[1_000, 50_000, 200_000, 200_000])
        } else {
            draws.pick(&[1_000, 10_000, 50_000, 200_000])
        },
        snapshot_after: None,
        break_it: breaks,
        apps: None,
        own_disk_first: false,
        locks: None,
    };
    if draws.percent(60) {
        raft.snapshot_after = Some(draws.log_uniform(2, 100).0 as u32);
    }
    if reads == ReadPath::Lease && draws.percent(20) {
        raft.lease_length = Some(SimDuration(raft.longest_safe_lease().0 / draws.range(1, 3)));
    }
    raft
}

/// Where followers serve local reads and check-quorum is on, switches half of the seeds to serving them only with a
/// leader.
pub(super) fn maybe_require_leader_for_reads(class: FaultClass, seed: u32, raft: &mut RaftConfig) {
    let is_possible = raft.follower_reads == FollowerReads::Local && raft.check_quorum;
    if is_possible && Draws::new(class, seed, DrawTopic::FollowerReads).percent(50) {
        raft.follower_reads = FollowerReads::WithLeader;
    }
}

/// For half of the seeds, makes leaders write entries to their own disks first (`own_disk_first`).
pub(super) fn draw_own_disk_first(class: FaultClass, seed: u32, raft: &mut RaftConfig) {
    raft.own_disk_first = Draws::new(class, seed, DrawTopic::OwnDisk).percent(50);
}

/// The normal settings of links, without faults: the default, or random delay, loss, duplication and reordering.
pub(super) fn draw_link(draws: &mut Draws, raft: &RaftConfig) -> LinkSettings {
    if draws.percent(40) {
        return LinkSettings::default();
    }
    let typical = draws.log_uniform(50, raft.election_timeout.min.0 / 8);
    let delay = draws.distribution(typical);
    let loss_ppm = if draws.percent(40) { draws.range(100, 50_000) as u32 } else { 0 };
    let duplicate_ppm = if draws.percent(40) { draws.range(100, 100_000) as u32 } else { 0 };
    LinkSettings { delay, loss_ppm, duplicate_ppm, reorder: draws.percent(40) }
}
