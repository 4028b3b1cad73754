//! The monitors fire for the right reason. Each disabled rule and each hostile fault violates the invariants that it is
//! known to violate, and the same run with the rule enabled violates none.

use std::collections::BTreeSet;

use netsplit_check::Invariant;
use netsplit_protocols::raft::node::{Break, Breaks, Raft, RaftConfig, RaftRole, ReadPath};
use netsplit_sim::base::{Drift, NodeId, SimDuration, SimTime, TimeSpan};
use netsplit_sim::protocol::AdminCommand;
use netsplit_sim::sim::{Command, LinkPatch, LinkSpec, World, WorldConfig};
use netsplit_test_support::test_sim::ms;

use crate::support::swarm::{Case, Class};
use crate::support::watched::{TestMonitors, run_monitored};

/// Each disabled rule, with the exact set of invariants that it violates in at least one of 150 runs.
const BREAKS: [(Break, &[&str]); 20] = [
    (Break::VoteWithoutPersisting, &["R7"]),
    (Break::VoteWithoutPersisting, &["R1", "R7"]),
    (Break::AcknowledgeBeforePersisting, &["R6", "R9"]),
    (Break::LeaderDropsUncommitted, &["R2"]),
    (Break::LeaderDropsUncommitted, &["R2", "R4", "R5", "R6", "R9"]),
    (Break::SkipLogMatching, &["R3", "R5", "R13"]),
    (Break::IgnoreLogUpToDateness, &["R8"]),
    (Break::IgnoreLogUpToDateness, &["R4", "R5", "R8", "R13"]),
    (Break::CommitOldTermsByCounting, &["R8"]),
    (Break::ApplyBeforeCommit, &["R6"]),
    (Break::ApplyBeforeCommit, &["R6", "R12"]),
    (Break::CountSentAsMatched, &["R9"]),
    (Break::PreVoteRaisesTerm, &["R10"]),
    (Break::CheckQuorumCountsSends, &["R10"]),
    (Break::RestartForgetsLeader, &["R11"]),
    (Break::ServeReadsLocally, &["R12"]),
    (Break::ReadIndexBeforeOwnTerm, &["R12"]),
    (Break::AcknowledgeBeforeReplicating, &["R13"]),
    (Break::NoSessions, &["R13"]),
    (Break::SnapshotWithoutSessions, &["R13"]),
];

/// Finds the first run that violates exactly `expected`, and asserts that it violates nothing with the rule enabled.
fn check_break(rule: Break, expected: &[&str]) {
    for seed in 1..=150 {
        let case = Case::generate(seed, Class::Safe, ms(2_000));
        let (monitors, _) = run_monitored(case.clone().without(rule).world(), case.until);
        if monitors.violations() == expected {
            let (control, _) = run_monitored(case.with_settings_for(rule).world(), ms(2_000));
            return control.assert_no_violations();
        }
    }
    panic!("{rule}: no run breaks {expected:?} and nothing else");
}

#[test]
fn each_disabled_rule_violates_the_expected_invariants() {
    for (rule, expected) in BREAKS {
        check_break(rule, expected);
    }
}

#[test]
fn every_invariant_is_broken_by_something() {
    let broken: BTreeSet<&str> = BREAKS.iter().flat_map(|(_, expected)| *expected).copied().collect();
    assert!(
        Invariant::ALL.iter().filter(|it| it.is_about_leaders()).all(|invariant| broken.contains(invariant.id())),
        "{broken:?}"
    );
}

/// A monitored cluster that a test steers into a specific situation.
struct MonitoredCluster {
    world: World<Raft>,
    monitors: TestMonitors,
}

impl MonitoredCluster {
    fn new(nodes: u8, raft: &RaftConfig, seed: u32) -> Self {
        let config = WorldConfig { nodes, ..WorldConfig::default() };
        let mut play = Self { world: World::new(&config, raft, seed), monitors: TestMonitors::default() };
        play.advance_ms(1_000);
        play
    }

    fn advance_ms(&mut self, length_ms: u64) {
        let until = self.world.now().time + SimDuration::from_millis(length_ms);
        self.monitors.run(&mut self.world, until);
    }

    fn apply(&mut self, command: Command) {
        self.world.apply(&command).expect("the command names what exists");
    }

    fn order(&mut self, node: NodeId, order: AdminCommand) {
        self.apply(Command::Order { node: Some(node), order });
    }

    fn delay(&mut self, from: NodeId, to: NodeId, delay_ms: u64) {
        let delay = Some(netsplit_test_support::test_sim::constant_ms(delay_ms));
        self.apply(Command::SetLink {
            wire: LinkSpec::one_way(from, to),
            patch: LinkPatch { delay, ..LinkPatch::default() },
        });
    }

    fn partition(&mut self, groups: &[&[NodeId]]) {
        let groups = groups.iter().map(|group| group.iter().map(|&node| node.into()).collect()).collect();
        self.apply(Command::Partition { groups });
    }

    /// The leader of the highest term, and all other nodes.
    fn leader(&self) -> Option<(NodeId, Vec<NodeId>)> {
        let servers = self.world.nodes().filter_map(|(node, slot)| Some((node, slot.process()?)));
        let leaders = servers.filter(|(_, raft)| matches!(raft.role(), RaftRole::Leader(_)));
        let (leader, _) = leaders.max_by_key(|(_, raft)| raft.term())?;
        Some((leader, self.world.nodes().map(|(node, _)| node).filter(|node| *node != leader).collect()))
    }
}

fn leases(rule: Option<Break>, drift_bound_ppm: u32) -> RaftConfig {
    RaftConfig {
        election_timeout: TimeSpan { min: SimDuration::from_millis(150), max: SimDuration::from_millis(170) },
        reads: ReadPath::Lease,
        leader_stickiness: true,
        drift_bound_ppm,
        break_it: rule.map_or(Breaks::NONE, Breaks::from),
        ..RaftConfig::default()
    }
}

/// Runs a situation with 20 seeds. With the rule disabled, some seed must violate exactly `expected`. With it enabled,
/// none may violate anything.
fn check_play(rule: Break, expected: &[&str], play: impl Fn(Option<Break>, u32) -> Vec<&'static str>) {
    let found: Vec<_> = (1..=20).map(|seed| play(Some(rule), seed)).collect();
    assert!(found.iter().any(|broken| broken == expected), "{rule}: {found:?}");
    for seed in 1..=20 {
        assert!(play(None, seed).is_empty(), "seed {seed}: red with every rule in force");
    }
}

/// The leader's clock is slow and the others' are fast, within the bound; then the leader is cut off.
#[test]
fn a_lease_without_a_drift_margin_outlasts_the_election_timeout() {
    check_play(Break::LeaseWithoutMargin, &["R11"], |rule, seed| {
        let mut play = MonitoredCluster::new(3, &leases(rule, 100_000), seed);
        let Some((leader, others)) = play.leader() else { return Vec::new() };
        play.apply(Command::SetDrift { node: leader, drift: Drift(-100_000) });
        others.iter().for_each(|&node| play.apply(Command::SetDrift { node, drift: Drift(100_000) }));
        play.advance_ms(500);
        play.partition(&[&[leader], &others]);
        play.advance_ms(400);
        play.monitors.violations()
    });
}

/// Replies are slow, so a lease that starts on their receipt starts late. Then the leader can receive but not send.
#[test]
fn a_lease_that_starts_on_receipt_of_replies_starts_too_late() {
    check_play(Break::LeaseFromReceipt, &["R11"], |rule, seed| {
        let mut play = MonitoredCluster::new(3, &leases(rule, 10_000), seed);
        let Some((leader, others)) = play.leader() else { return Vec::new() };
        others.iter().for_each(|&node| play.delay(node, leader, 60));
        play.advance_ms(500);
        others.iter().for_each(|&node| play.apply(Command::Cut(LinkSpec::one_way(leader, node))));
        play.advance_ms(400);
        play.monitors.violations()
    });
}

/// The successor's messages are slow to reach the old leader, which meanwhile keeps using its lease.
#[test]
fn a_lease_that_is_kept_while_leadership_is_handed_over() {
    check_play(Break::TransferKeepsLease, &["R11"], |rule, seed| {
        let mut play = MonitoredCluster::new(3, &leases(rule, 10_000), seed);
        let Some((leader, others)) = play.leader() else { return Vec::new() };
        play.delay(others[0], leader, 60);
        play.advance_ms(300);
        play.order(leader, AdminCommand::Transfer { to: others[0] });
        play.advance_ms(400);
        play.monitors.violations()
    });
}

/// The leader and one follower remove the other nodes one by one, without a majority of the old configuration.
#[test]
fn many_changes_at_once_leave_two_majorities() {
    check_play(Break::ManyChangesAtOnce, &["R4", "R5"], |rule, seed| {
        let break_it = rule.map_or(Breaks::NONE, Breaks::from);
        let mut play = MonitoredCluster::new(5, &RaftConfig { break_it, ..RaftConfig::default() }, seed);
        let Some((leader, others)) = play.leader() else { return Vec::new() };
        play.partition(&[&[leader, others[0]], &others[1..]]);
        others[1..].iter().for_each(|&node| play.order(leader, AdminCommand::RemoveServer(node)));
        play.advance_ms(2_000);
        play.monitors.violations()
    });
}

/// The bug that D. Ongaro described in 2015: two successive leaders change the membership before committing anything in
/// their own terms, and their majorities don't overlap.
#[test]
fn a_change_before_anything_is_committed_in_the_leader_s_term() {
    check_play(Break::MembershipWithoutCorrection, &["R4", "R5"], |rule, seed| {
        let break_it = rule.map_or(Breaks::NONE, Breaks::from);
        let mut play = MonitoredCluster::new(4, &RaftConfig { break_it, ..RaftConfig::default() }, seed);
        let Some((first, others)) = play.leader() else { return Vec::new() };
        play.partition(&[&[first], &others]);
        // Stop just as the second leader is elected, so that one of its voters never hears from it.
        let deadline = play.world.now().time + SimDuration::from_millis(3_000);
        while play.leader().is_none_or(|(leader, _)| leader == first) && play.world.now().time < deadline {
            if !play.world.step_until(deadline) || play.monitors.check(&play.world).is_err() {
                break;
            }
        }
        let Some((second, _)) = play.leader().filter(|(leader, _)| *leader != first) else { return Vec::new() };
        let rest: Vec<NodeId> = others.into_iter().filter(|node| *node != second).collect();
        play.partition(&[&[first], &[second, rest[0]], &[rest[1]]]);
        play.order(first, AdminCommand::RemoveServer(rest[0]));
        play.order(second, AdminCommand::RemoveServer(rest[1]));
        play.advance_ms(500);
        play.partition(&[&[first, rest[1]], &[second, rest[0]]]);
        play.advance_ms(3_000);
        play.monitors.violations()
    });
}

#[test]
fn lying_disks_and_wiped_nodes_are_detected() {
    let mut found = BTreeSet::new();
    for seed in 1..=40 {
        let case = Case::generate(seed, Class::Hostile, SimTime::from_millis(2_000));
        let raft = RaftConfig { break_it: Breaks::NONE, ..case.raft };
        let (monitors, _) = run_monitored(World::new(&case.config, &raft, seed), case.until);
        found.extend(monitors.violations());
    }
    assert!(["R4", "R5", "R6", "R7", "R9", "R13"].iter().all(|id| found.contains(id)), "{found:?}");
    assert!(!found.contains("R2") && !found.contains("R10"), "no disk makes a leader drop entries: {found:?}");
}
