//! Draws the faults of a seed. Each kind of fault is on or off for the whole seed, which is the idea of swarm testing. Enabled
//! kinds strike at random times, places and strengths, and end after a random time, or when everything is healed.

use netsplit_protocols::raft::node::{RaftConfig, ReadPath};
use netsplit_sim::base::{ClientId, Distribution, Drift, Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::AdminCommand;
use netsplit_sim::sim::{Command, LinkPatch, LinkSettings, LinkSpec};

use super::members::MembershipPlan;
use crate::FaultClass;
use crate::draws::Draws;
use crate::healing::full_patch;

/// A kind of fault that a random Raft test run can inject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RaftFaultKind {
    Cut,
    OneWay,
    Partition,
    Isolate,
    CutClient,
    Flap,
    Loss,
    Duplicate,
    Delay,
    Crash,
    CrashAll,
    Pause,
    Slow,
    SlowDisk,
    ClockDrift,
    ClockStep,
    TransferLeadership,
    /// Makes a node the leader, then partitions, pauses or crashes it.
    StrikeLeader,
    LyingDisk,
    WipeAndReturn,
    /// Clock drift beyond the configured bound.
    ExcessiveDrift,
}

/// The kinds of fault that break none of Raft's assumptions, so any random test run may inject them.
const SAFE_FAULTS: [RaftFaultKind; 18] = [
    RaftFaultKind::Cut,
    RaftFaultKind::OneWay,
    RaftFaultKind::Partition,
    RaftFaultKind::Isolate,
    RaftFaultKind::CutClient,
    RaftFaultKind::Flap,
    RaftFaultKind::Loss,
    RaftFaultKind::Duplicate,
    RaftFaultKind::Delay,
    RaftFaultKind::Crash,
    RaftFaultKind::CrashAll,
    RaftFaultKind::Pause,
    RaftFaultKind::Slow,
    RaftFaultKind::SlowDisk,
    RaftFaultKind::ClockDrift,
    RaftFaultKind::ClockStep,
    RaftFaultKind::TransferLeadership,
    RaftFaultKind::StrikeLeader,
];
/// The kinds of fault that break Raft's assumptions about disks or clocks, injected only in the hostile fault class.
const HOSTILE_FAULTS: [RaftFaultKind; 3] =
    [RaftFaultKind::LyingDisk, RaftFaultKind::WipeAndReturn, RaftFaultKind::ExcessiveDrift];
/// The kinds of fault that are injected around membership changes, when they are hardest to survive.
const MEMBERSHIP_CHANGE_FAULTS: [RaftFaultKind; 8] = [
    RaftFaultKind::Cut,
    RaftFaultKind::Partition,
    RaftFaultKind::Isolate,
    RaftFaultKind::Isolate,
    RaftFaultKind::StrikeLeader,
    RaftFaultKind::Crash,
    RaftFaultKind::CrashAll,
    RaftFaultKind::Pause,
];
/// The most faults in one generated scenario, apart from those around membership changes.
const FAULTS_MAX: usize = 150;

/// The normal state that ending a fault restores, and the nodes and clients that faults can hit.
pub(super) struct FaultTargets<'a> {
    pub(super) members: &'a MembershipPlan,
    pub(super) raft: &'a RaftConfig,
    pub(super) link: &'a LinkSettings,
    pub(super) sync: Distribution,
    pub(super) clients: u8,
    pub(super) start: SimTime,
    pub(super) heal_at: SimTime,
}

/// Draws the faults, as commands in no particular order. `profile` decides how many there are, and of which kinds.
pub(super) fn draw_faults(
    class: FaultClass,
    profile: &mut Draws,
    draws: &mut Draws,
    target: &FaultTargets<'_>,
) -> Vec<(SimTime, Command)> {
    let mut kinds = draw_fault_kinds(class, profile, target);
    let gap = profile.log_uniform(20_000, 700_000);
    // From an eighth of the minimum election timeout to eight maximum ones.
    let timeout = target.raft.election_timeout;
    let lasts = profile.log_uniform(timeout.min.0 / 8, 8 * timeout.max.0);
    let mut commands = Vec::new();
    let bound = match (kinds.contains(&RaftFaultKind::ExcessiveDrift), kinds.contains(&RaftFaultKind::ClockDrift)) {
        (true, _) => Some(Drift::MAX_PPM.unsigned_abs() / 2),
        (false, true) => Some(target.raft.drift_bound_ppm),
        (false, false) => None,
    };
    if let Some(bound) = bound.filter(|_| profile.percent(60)) {
        // Let clocks drift during the whole run: only that puts leases to the test.
        let of_each = target
            .members
            .lifetimes
            .iter()
            .map(|life| (life.from + SimDuration(1), draw_drift(life.node, bound, profile)));
        commands.extend(of_each);
        kinds.retain(|kind| !matches!(kind, RaftFaultKind::ClockDrift | RaftFaultKind::ExcessiveDrift));
    }
    if profile.percent(70) {
        for &(ordered_at, node) in &target.members.changes {
            let (before, after) = (draws.log_uniform(20, 50_000), draws.log_uniform(20, 50_000));
            let is_before = draws.percent(50);
            let at = if is_before { SimTime(ordered_at.0.saturating_sub(before.0)) } else { ordered_at + after };
            let healed_at = at + SimDuration(draws.range(lasts.0 / 8, 2 * lasts.0));
            let strike = FaultWindow { at, healed_at, nodes: target.members.nodes_at(at), target };
            let Some(other) = strike.pick_node(draws) else { continue };
            let struck = if strike.nodes.contains(&node) { node } else { other };
            strike.inject(draws.pick(&MEMBERSHIP_CHANGE_FAULTS), struck, draws, &mut commands);
        }
    }
    let mut at = target.start;
    for _ in 0..FAULTS_MAX {
        at += SimDuration(draws.range(0, 2 * gap.0));
        if at >= target.heal_at || kinds.is_empty() {
            break;
        }
        let healed_at = at + SimDuration(draws.range(lasts.0 / 8, 2 * lasts.0));
        let kind = draws.pick(&kinds);
        let strike = FaultWindow { at, healed_at, nodes: target.members.nodes_at(at), target };
        let Some(node) = strike.pick_node(draws) else { continue };
        strike.inject(kind, node, draws, &mut commands);
    }
    commands.retain(|(time, _)| *time < target.heal_at);
    commands
}

/// One fault: when it starts and is healed, and which nodes exist then.
struct FaultWindow<'a> {
    at: SimTime,
    healed_at: SimTime,
    nodes: Vec<NodeId>,
    target: &'a FaultTargets<'a>,
}

/// Simulator commands, each with the time at which it runs.
type TimedCommands = Vec<(SimTime, Command)>;

impl FaultWindow<'_> {
    /// Appends to `out` the commands that start and end a fault of this kind. `node` is its target if it hits a single
    /// node.
    fn inject(&self, kind: RaftFaultKind, node: NodeId, draws: &mut Draws, out: &mut TimedCommands) {
        match kind {
            RaftFaultKind::Cut | RaftFaultKind::OneWay | RaftFaultKind::CutClient | RaftFaultKind::Flap => {
                self.cut_link(kind, draws, out)
            }
            RaftFaultKind::Partition => self.partition(draws, out),
            RaftFaultKind::Isolate => {
                out.push((self.at, Command::Isolate(node.into())));
                out.push((self.healed_at, self.rejoin(node)));
            }
            RaftFaultKind::Loss | RaftFaultKind::Duplicate | RaftFaultKind::Delay => {
                self.degrade_link(kind, draws, out)
            }
            RaftFaultKind::Crash => self.crash(node, draws, out),
            RaftFaultKind::CrashAll => {
                for &node in &self.nodes {
                    self.crash(node, draws, out);
                }
            }
            RaftFaultKind::Pause => self.schedule(Command::Pause(node), Command::Resume(node), out),
            RaftFaultKind::StrikeLeader => self.strike_leader(node, draws, out),
            RaftFaultKind::TransferLeadership => {
                out.push((self.at, Command::Order { node: None, order: AdminCommand::Transfer { to: node } }))
            }
            RaftFaultKind::WipeAndReturn => {
                out.push((self.at, Command::Wipe(node)));
                self.restart(node, self.healed_at, out);
            }
            RaftFaultKind::Slow
            | RaftFaultKind::SlowDisk
            | RaftFaultKind::ClockDrift
            | RaftFaultKind::ClockStep
            | RaftFaultKind::LyingDisk
            | RaftFaultKind::ExcessiveDrift => {
                self.degrade_node(kind, node, draws, out);
            }
        }
    }

    /// Transfers leadership to a node, if possible, and then hits it: partitions it with at most one companion while
    /// clients reach both sides, pauses it, crashes it, or cuts its incoming links.
    fn strike_leader(&self, node: NodeId, draws: &mut Draws, out: &mut TimedCommands) {
        out.push((self.at, Command::Order { node: None, order: AdminCommand::Transfer { to: node } }));
        let at = self.at + draws.log_uniform(5_000, 400_000);
        let healed_at = self.healed_at.max(at + SimDuration(1));
        let struck = FaultWindow { at, healed_at, nodes: self.nodes.clone(), target: self.target };
        match draws.range(0, 7) {
            0..=4 => struck.partition_off(node, draws, out),
            5 => struck.schedule(Command::Pause(node), Command::Resume(node), out),
            6 => struck.crash(node, draws, out),
            _ => {
                for &other in self.nodes.iter().filter(|other| **other != node) {
                    let wire = LinkSpec::one_way(other, node);
                    struck.schedule(Command::Cut(wire), Command::Heal(wire), out);
                }
            }
        }
    }

    /// Partitions `node`, with at most one random companion, from the other nodes for the duration of the fault.
    fn partition_off(&self, node: NodeId, draws: &mut Draws, out: &mut TimedCommands) {
        let mut side = vec![Endpoint::from(node)];
        if let Some(companion) = self.pick_node(draws).filter(|companion| *companion != node && self.nodes.len() > 3) {
            side.push(companion.into());
        }
        let is_beyond = |other: &Endpoint| !side.contains(other);
        let others: Vec<Endpoint> = self.nodes.iter().map(|&other| Endpoint::from(other)).filter(is_beyond).collect();
        let whole = Command::Partition { groups: vec![side.iter().chain(&others).copied().collect()] };
        self.schedule(Command::Partition { groups: vec![side, others] }, whole, out);
    }

    /// A random one of the nodes that exist when the fault starts.
    fn pick_node(&self, draws: &mut Draws) -> Option<NodeId> {
        (!self.nodes.is_empty()).then(|| draws.pick(&self.nodes))
    }

    /// Schedules the command `strike` for when the fault starts, and `heal` for when it ends.
    fn schedule(&self, strike: Command, heal: Command, out: &mut TimedCommands) {
        out.push((self.at, strike));
        out.push((self.healed_at, heal));
    }

    /// Picks two different nodes at random. `None` if there are fewer than two.
    fn pick_pair(&self, draws: &mut Draws) -> Option<(NodeId, NodeId)> {
        if self.nodes.len() < 2 {
            return None;
        }
        let from = draws.range(0, self.nodes.len() as u64 - 1) as usize;
        let step = draws.range(1, self.nodes.len() as u64 - 1) as usize;
        Some((self.nodes[from], self.nodes[(from + step) % self.nodes.len()]))
    }

    /// Cuts a random link for the duration of the fault, or makes it flap, depending on `kind`.
    fn cut_link(&self, kind: RaftFaultKind, draws: &mut Draws, out: &mut TimedCommands) {
        let Some((from, to)) = self.pick_pair(draws) else { return };
        let wire = match kind {
            RaftFaultKind::OneWay => LinkSpec::one_way(from, to),
            RaftFaultKind::CutClient if self.target.clients > 0 => {
                let client = ClientId(draws.range(0, u64::from(self.target.clients) - 1) as u8);
                LinkSpec::both(client, to)
            }
            _ if kind == RaftFaultKind::Flap && draws.percent(50) => LinkSpec::one_way(from, to),
            _ => LinkSpec::both(from, to),
        };
        if kind == RaftFaultKind::Flap {
            let (up, down) = (draws.log_uniform(2_000, 300_000), draws.log_uniform(2_000, 300_000));
            let (up, down) = (draws.distribution(up), draws.distribution(down));
            return self.schedule(Command::Flap { wire, up, down }, Command::Heal(wire), out);
        }
        self.schedule(Command::Cut(wire), Command::Heal(wire), out);
    }

    /// Partitions the nodes into two or three groups. Clients reach all groups, or each belongs to one of them.
    fn partition(&self, draws: &mut Draws, out: &mut TimedCommands) {
        let sides = if self.nodes.len() > 2 && draws.percent(15) { 3 } else { 2 };
        let mut groups: Vec<Vec<Endpoint>> = vec![Vec::new(); sides];
        for &node in &self.nodes {
            groups[draws.range(0, sides as u64 - 1) as usize].push(node.into());
        }
        if draws.percent(50) {
            for client in (0..self.target.clients).map(ClientId) {
                groups[draws.range(0, sides as u64 - 1) as usize].push(client.into());
            }
        }
        groups.retain(|group| !group.is_empty());
        let whole = Command::Partition { groups: vec![groups.concat()] };
        self.schedule(Command::Partition { groups }, whole, out);
    }

    /// The command that reconnects an isolated node: a partition with a single group heals all links within it.
    fn rejoin(&self, node: NodeId) -> Command {
        let others = self.nodes.iter().filter(|other| **other != node).map(|&other| Endpoint::from(other));
        let clients = (0..self.target.clients).map(|client| Endpoint::from(ClientId(client)));
        Command::Partition { groups: vec![std::iter::once(node.into()).chain(others).chain(clients).collect()] }
    }

    /// Makes a random link lose, duplicate or delay messages, depending on `kind`, for the duration of the fault.
    fn degrade_link(&self, kind: RaftFaultKind, draws: &mut Draws, out: &mut TimedCommands) {
        let Some((from, to)) = self.pick_pair(draws) else { return };
        let wire = if draws.percent(50) { LinkSpec::one_way(from, to) } else { LinkSpec::both(from, to) };
        let patch = match kind {
            RaftFaultKind::Loss => {
                LinkPatch { loss_ppm: Some(draws.range(10_000, 700_000) as u32), ..LinkPatch::default() }
            }
            RaftFaultKind::Duplicate => {
                LinkPatch { duplicate_ppm: Some(draws.range(10_000, 700_000) as u32), ..LinkPatch::default() }
            }
            _ => {
                let typical = draws.log_uniform(1_000, 150_000);
                let delay = Some(draws.distribution(typical));
                LinkPatch { delay, reorder: Some(draws.percent(60)), ..LinkPatch::default() }
            }
        };
        let heal = Command::SetLink { wire, patch: full_patch(self.target.link) };
        self.schedule(Command::SetLink { wire, patch }, heal, out);
    }

    /// Schedules a crash of `node` when the fault starts, and its restart at a random time before the fault ends.
    fn crash(&self, node: NodeId, draws: &mut Draws, out: &mut TimedCommands) {
        out.push((self.at, Command::Crash { node, keep_some: draws.percent(50) }));
        let again = SimTime(draws.range(self.at.0 + 1, self.healed_at.0.max(self.at.0 + 1)));
        self.restart(node, again, out);
    }

    /// Schedules a restart of `node` at time `at`, unless it has been wiped for good by then.
    fn restart(&self, node: NodeId, at: SimTime, out: &mut TimedCommands) {
        if self.target.members.may_start(node, at) {
            out.push((at, Command::Restart(node)));
        }
    }

    /// Gives a node slow processing, a slow or lying disk, or a clock error, depending on `kind`, for the duration of
    /// the fault.
    fn degrade_node(&self, kind: RaftFaultKind, node: NodeId, draws: &mut Draws, out: &mut TimedCommands) {
        let (strike, heal) = match kind {
            RaftFaultKind::Slow => {
                let typical = draws.log_uniform(100, 8_000);
                let service = draws.distribution(typical);
                let quick = Distribution::Constant(SimDuration::ZERO);
                (Command::SetService { node, service }, Command::SetService { node, service: quick })
            }
            RaftFaultKind::SlowDisk => {
                let typical = draws.log_uniform(1_000, 100_000);
                let sync = draws.distribution(typical);
                (Command::SetSync { node, sync }, Command::SetSync { node, sync: self.target.sync })
            }
            RaftFaultKind::ClockDrift | RaftFaultKind::ExcessiveDrift => {
                let is_far = kind == RaftFaultKind::ExcessiveDrift;
                let bound = if is_far { Drift::MAX_PPM.unsigned_abs() } else { self.target.raft.drift_bound_ppm };
                (draw_drift(node, bound, draws), Command::SetDrift { node, drift: Drift(0) })
            }
            RaftFaultKind::LyingDisk => {
                let flush_after = Some(draws.log_uniform(1_000, 2_000_000));
                (Command::SetLying { node, flush_after }, Command::SetLying { node, flush_after: None })
            }
            _ => {
                let by_us = draws.range(0, 4_000_000) as i64 - 2_000_000;
                (Command::StepWall { node, by_us }, Command::StepWall { node, by_us: -by_us })
            }
        };
        self.schedule(strike, heal, out);
    }
}

/// Draws a clock drift within `bound`. Half of the clocks drift by the full bound, where a lease has the least margin.
fn draw_drift(node: NodeId, bound: u32, draws: &mut Draws) -> Command {
    let bound = u64::from(bound);
    let from_slowest = if draws.percent(50) { draws.pick(&[0, 2 * bound]) } else { draws.range(0, 2 * bound) };
    Command::SetDrift { node, drift: Drift(from_slowest as i32 - bound as i32) }
}

/// Draws the kinds of fault that one seed uses. A kind that is listed twice is injected twice as often.
fn draw_fault_kinds(class: FaultClass, profile: &mut Draws, target: &FaultTargets<'_>) -> Vec<RaftFaultKind> {
    let chance = profile.pick(&[15, 30, 50, 70]);
    let mut kinds: Vec<RaftFaultKind> = SAFE_FAULTS.into_iter().filter(|_| profile.percent(chance)).collect();
    // Leases must be tested with drifting clocks and partitioned leaders.
    if target.raft.reads == ReadPath::Lease && profile.percent(60) {
        kinds.extend(
            [RaftFaultKind::ClockDrift, RaftFaultKind::StrikeLeader]
                .into_iter()
                .filter(|kind| !kinds.contains(kind))
                .collect::<Vec<_>>(),
        );
    }
    // Draw faults that lead to two leaders or lose unsynced writes more often: they are worth more time than the rest.
    let valuable = [
        RaftFaultKind::Partition,
        RaftFaultKind::CrashAll,
        RaftFaultKind::Crash,
        RaftFaultKind::StrikeLeader,
        RaftFaultKind::StrikeLeader,
    ];
    let favoured: Vec<RaftFaultKind> = valuable.into_iter().filter(|kind| kinds.contains(kind)).collect();
    kinds.extend(favoured);
    if class == FaultClass::Hostile {
        kinds.extend(HOSTILE_FAULTS.into_iter().filter(|_| profile.percent(60)));
    }
    kinds
}
