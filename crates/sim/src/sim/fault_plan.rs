//! Random fault plans. A plan is drawn before the run, from the seed alone. So it is a list of commands like any other,
//! is the same for every system under test, and can be shown, reduced and replayed.

use serde::{Deserialize, Serialize};

use super::command::{Command, LinkPatch, LinkSpec};
use crate::base::{
    Distribution, Drift, Endpoint, NodeId, Purpose, SimDuration, SimTime, Stream, StreamId, range, sort_by_key,
};

#[doc(hidden)]
pub use crate::compat::sim_fault_plan::*;

/// The parameters for injecting random faults into a run: in which period, how often, for how long, and of which kinds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct FaultPlan {
    /// When the first fault may start.
    pub start: SimTime,
    /// When all faults are over: those that are still active end then.
    pub stop: SimTime,
    /// The time from one fault to the next.
    pub every: Distribution,
    /// How long a fault lasts.
    pub lasts: Distribution,
    /// Which kinds of fault, by weight.
    pub kinds: FaultKinds,
}

impl Default for FaultPlan {
    fn default() -> Self {
        Self {
            start: SimTime::from_secs(1),
            stop: SimTime::from_secs(10),
            every: Distribution::Exponential { min: SimDuration::ZERO, mean: SimDuration::from_secs(1) },
            lasts: Distribution::Exponential { min: SimDuration::from_millis(50), mean: SimDuration::from_secs(1) },
            kinds: FaultKinds { cut: 1, ..FaultKinds::default() },
        }
    }
}

/// The weight of each kind of fault.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct FaultKinds {
    /// One link is cut in both directions.
    pub cut: u32,
    /// One link is cut in one direction.
    pub one_way: u32,
    /// The nodes are split into two groups.
    pub partition: u32,
    /// One node is cut off from all other nodes and clients.
    pub isolate: u32,
    /// One link loses up to half of its messages.
    pub loss: u32,
    /// One link duplicates up to half of its messages.
    pub duplicate: u32,
    /// One link has a latency of up to 100 ms, and reorders messages.
    pub delay: u32,
    /// One link flaps.
    pub flap: u32,
    /// One process crashes and restarts.
    pub crash: u32,
    /// One process is paused.
    pub pause: u32,
    /// One node takes up to 20 ms to process each input.
    pub slow: u32,
    /// One disk takes up to 50 ms to sync each write.
    pub slow_disk: u32,
    /// One clock drifts by up to 1 per cent.
    pub drift: u32,
    /// One wall clock steps by up to a second, and back when the fault ends.
    pub step: u32,
    /// One disk reports writes as durable up to 500 ms before they are; hostile together with crashes.
    pub lying_disk: u32,
    /// One process stops, its disk is erased, and it restarts under its old id; hostile.
    pub wipe: u32,
}

impl FaultKinds {
    /// Each kind of fault with its weight: its relative probability of being chosen.
    fn weights(&self) -> [(u32, FaultKind); 16] {
        [
            (self.cut, FaultKind::Cut),
            (self.one_way, FaultKind::OneWay),
            (self.partition, FaultKind::Partition),
            (self.isolate, FaultKind::Isolate),
            (self.loss, FaultKind::Loss),
            (self.duplicate, FaultKind::Duplicate),
            (self.delay, FaultKind::Delay),
            (self.flap, FaultKind::Flap),
            (self.crash, FaultKind::Crash),
            (self.pause, FaultKind::Pause),
            (self.slow, FaultKind::Slow),
            (self.slow_disk, FaultKind::SlowDisk),
            (self.drift, FaultKind::Drift),
            (self.step, FaultKind::Step),
            (self.lying_disk, FaultKind::LyingDisk),
            (self.wipe, FaultKind::Wipe),
        ]
    }

    /// The sum of the weights of all kinds of fault.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.weights().iter().map(|(weight, _)| u64::from(*weight)).sum()
    }
}

/// A kind of fault that can be injected at random into links, processes, disks or clocks.
#[derive(Clone, Copy, Debug)]
enum FaultKind {
    Cut,
    OneWay,
    Partition,
    Isolate,
    Loss,
    Duplicate,
    Delay,
    Flap,
    Crash,
    Pause,
    Slow,
    SlowDisk,
    Drift,
    Step,
    LyingDisk,
    Wipe,
}

/// The cluster without faults: its size, and the settings that a plan restores.
#[derive(Clone, Debug)]
pub struct Baseline {
    pub nodes: u8,
    /// The settings of a link between nodes.
    pub link: super::LinkSettings,
    /// How long a disk takes to sync a write.
    pub sync: Distribution,
}

/// The most faults in a plan, so that a wrong setting cannot exhaust the memory.
const FAULTS_MAX: u64 = 10_000;

impl FaultPlan {
    /// The plan's commands, sorted by time.
    #[must_use]
    pub fn commands(&self, seed: u32, baseline: &Baseline) -> Vec<(SimTime, Command)> {
        let mut draws = FaultStreams::new(seed);
        let mut commands = Vec::new();
        let mut at = self.start;
        for n in 0..FAULTS_MAX {
            at += self.every.sample(draws.time.at(n));
            if at >= self.stop || self.kinds.total() == 0 || baseline.nodes == 0 {
                break;
            }
            let ends = (at + self.lasts.sample(draws.length.at(n))).min(self.stop);
            if let Some((inject, heal)) = self.fault(n, &mut draws, baseline) {
                commands.push((at, inject));
                commands.push((ends, heal));
            }
        }
        // A stable sort: at equal times, a fault comes before its own end.
        sort_by_key(&mut commands, |(time, _)| *time);
        commands
    }

    /// Picks a kind of fault by weight, using the random number `draw`.
    fn choose(&self, draw: u64) -> FaultKind {
        let mut at = range(draw, 0, self.kinds.total() - 1);
        for (weight, kind) in self.kinds.weights() {
            match at.checked_sub(u64::from(weight)) {
                None => return kind,
                Some(rest) => at = rest,
            }
        }
        unreachable!("the draw is below the sum of the weights")
    }

    /// The n-th fault, and the command that ends it; `None` for a fault of links if there is only one node.
    fn fault(&self, n: u64, draws: &mut FaultStreams, baseline: &Baseline) -> Option<(Command, Command)> {
        let kind = self.choose(draws.kind.at(n));
        let place = draws.target.at(n);
        let strength = draws.severity.at(n);
        let node = NodeId(range(place, 1, u64::from(baseline.nodes)) as u8);
        let link = pick_link(place, baseline.nodes);
        Some(match kind {
            FaultKind::Cut => (Command::Cut(link?), Command::Heal(link?)),
            FaultKind::OneWay => {
                let link = LinkSpec::one_way(link?.from, link?.to);
                (Command::Cut(link), Command::Heal(link))
            }
            FaultKind::Partition => (pick_partition(place, baseline.nodes)?, Command::HealAll),
            FaultKind::Isolate => (Command::Isolate(node.into()), Command::HealAll),
            FaultKind::Loss => {
                let loss_ppm = Some(range(strength, 10_000, 500_000) as u32);
                link_fault(link?, LinkPatch { loss_ppm, ..LinkPatch::default() }, baseline)
            }
            FaultKind::Duplicate => {
                let duplicate_ppm = Some(range(strength, 10_000, 500_000) as u32);
                link_fault(link?, LinkPatch { duplicate_ppm, ..LinkPatch::default() }, baseline)
            }
            FaultKind::Delay => {
                let max = SimDuration(range(strength, 1_000, 100_000));
                let delay = Some(Distribution::Uniform { min: SimDuration(500), max });
                link_fault(link?, LinkPatch { delay, reorder: Some(true), ..LinkPatch::default() }, baseline)
            }
            FaultKind::Flap => {
                let length = Distribution::Exponential {
                    min: SimDuration(1_000),
                    mean: SimDuration(range(strength, 5_000, 500_000)),
                };
                (Command::Flap { wire: link?, up: length, down: length }, Command::Heal(link?))
            }
            FaultKind::Crash => {
                (Command::Crash { node, keep_some: strength.is_multiple_of(2) }, Command::Restart(node))
            }
            FaultKind::Pause => (Command::Pause(node), Command::Resume(node)),
            FaultKind::Slow => {
                let service = Distribution::Constant(SimDuration(range(strength, 100, 20_000)));
                let baseline = Distribution::Constant(SimDuration::ZERO);
                (Command::SetService { node, service }, Command::SetService { node, service: baseline })
            }
            FaultKind::SlowDisk => {
                let sync = Distribution::Constant(SimDuration(range(strength, 1_000, 50_000)));
                (Command::SetSync { node, sync }, Command::SetSync { node, sync: baseline.sync })
            }
            FaultKind::Drift => {
                let drift = Drift(range(strength, 0, 20_000) as i32 - 10_000);
                (Command::SetDrift { node, drift }, Command::SetDrift { node, drift: Drift(0) })
            }
            FaultKind::LyingDisk => {
                let flush_after = Some(SimDuration(range(strength, 1_000, 500_000)));
                (Command::SetLying { node, flush_after }, Command::SetLying { node, flush_after: None })
            }
            FaultKind::Wipe => (Command::Wipe(node), Command::Restart(node)),
            FaultKind::Step => {
                let by_us = range(strength, 0, 2_000_000) as i64 - 1_000_000;
                (Command::StepWall { node, by_us }, Command::StepWall { node, by_us: -by_us })
            }
        })
    }
}

/// The command that applies a patch to a link, and the one that restores the baseline.
fn link_fault(link: LinkSpec, patch: LinkPatch, baseline: &Baseline) -> (Command, Command) {
    let restored = LinkPatch {
        delay: Some(baseline.link.delay),
        loss_ppm: Some(baseline.link.loss_ppm),
        duplicate_ppm: Some(baseline.link.duplicate_ppm),
        reorder: Some(baseline.link.reorder),
    };
    (Command::SetLink { wire: link, patch }, Command::SetLink { wire: link, patch: restored })
}

/// A link between two different nodes; all pairs are equally likely.
fn pick_link(draw: u64, nodes: u8) -> Option<LinkSpec> {
    let nodes = u64::from(nodes);
    if nodes < 2 {
        return None;
    }
    let pair = range(draw, 0, nodes * (nodes - 1) - 1);
    let (from, other) = (pair / (nodes - 1), pair % (nodes - 1));
    let to = if other < from { other } else { other + 1 };
    Some(LinkSpec::both(NodeId(from as u8 + 1), NodeId(to as u8 + 1)))
}

/// Two groups that hold all nodes, neither of them empty; all splits are equally likely.
fn pick_partition(draw: u64, nodes: u8) -> Option<Command> {
    if nodes < 2 {
        return None;
    }
    let bits = range(draw, 1, (1_u64 << nodes) - 2);
    let side = |bit: u64| -> Vec<Endpoint> {
        (1..=nodes).filter(|node| bits >> (node - 1) & 1 == bit).map(|node| NodeId(node).into()).collect()
    };
    Some(Command::Partition { groups: vec![side(1), side(0)] })
}

/// Independent streams of random numbers for the time, duration, kind, target and severity of injected faults.
struct FaultStreams {
    time: Stream,
    length: Stream,
    kind: Stream,
    target: Stream,
    severity: Stream,
}

impl FaultStreams {
    fn new(seed: u32) -> Self {
        let stream = |purpose| Stream::new(seed, purpose, StreamId(0, 0));
        Self {
            time: stream(Purpose::FaultTime),
            length: stream(Purpose::FaultLength),
            kind: stream(Purpose::FaultKind),
            target: stream(Purpose::FaultPlace),
            severity: stream(Purpose::FaultStrength),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plan(kinds: FaultKinds) -> Vec<(SimTime, Command)> {
        let plan = FaultPlan { kinds, ..FaultPlan::default() };
        let baseline = Baseline { nodes: 5, link: Default::default(), sync: Distribution::default() };
        plan.commands(1, &baseline)
    }

    #[test]
    fn every_fault_is_over_at_the_end() {
        let commands = plan(FaultKinds { cut: 1, ..FaultKinds::default() });
        assert!(!commands.is_empty());
        let cuts = commands.iter().filter(|(_, command)| matches!(command, Command::Cut(_))).count();
        let heals = commands.iter().filter(|(_, command)| matches!(command, Command::Heal(_))).count();
        assert_eq!(cuts, heals);
        assert!(commands.is_sorted_by_key(|(time, _)| *time));
        assert!(commands.iter().all(|(time, _)| *time <= FaultPlan::default().stop));
    }

    #[test]
    fn another_kind_of_fault_moves_no_time() {
        let cuts = plan(FaultKinds { cut: 1, ..FaultKinds::default() });
        let pauses = plan(FaultKinds { pause: 1, ..FaultKinds::default() });
        let times = |commands: &[(SimTime, Command)]| commands.iter().map(|(time, _)| *time).collect::<Vec<_>>();
        assert_eq!(times(&cuts), times(&pauses));
    }

    #[test]
    fn a_link_has_two_ends_and_a_partition_two_sides() {
        for draw in (0..1_000).map(|n| n * (u64::MAX / 1_000)) {
            let link = pick_link(draw, 3).expect("three nodes have links");
            assert_ne!(link.from, link.to);
            let Some(Command::Partition { groups }) = pick_partition(draw, 3) else { panic!("three nodes part") };
            assert!(groups.iter().all(|group| !group.is_empty()));
            assert_eq!(groups.concat().len(), 3);
        }
        assert!(pick_link(0, 1).is_none() && pick_partition(0, 1).is_none());
    }
}
