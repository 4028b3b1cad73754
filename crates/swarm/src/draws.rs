//! Independent random streams, one per topic and seed, so that an extra draw for one topic changes no draw of another.

use netsplit_sim::base::{Distribution, Purpose, SimDuration, SimTime, Stream, StreamId, range};
use netsplit_sim::sim::DiskSettings;
use netsplit_sim::sim::fault_plan::{FaultKinds, FaultPlan};

use super::class::FaultClass;

/// The part of a random test scenario that a random stream decides. The numbers are part of the key of every draw:
/// never change one, only add.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u32)]
pub(crate) enum DrawTopic {
    /// The cluster, its protocol's settings, network and disks.
    Settings = 1,
    Clients = 2,
    /// Membership changes and wiped nodes.
    Members = 3,
    /// Which kinds of fault occur, and how often.
    FaultProfile = 4,
    Faults = 5,
    /// Whether disks are slow and crashes frequent.
    CrashStress = 6,
    /// Whether replicas keep causal order across keys.
    Causal = 7,
    /// Whether a replica that has lost its disk returns.
    RestartAfterWipe = 8,
    /// How a primary replicates, and who takes its place.
    Replication = 9,
    /// Whether writes query the latest timestamp first; for clocked groups, the clock errors.
    Timestamps = 10,
    /// Whether followers serve reads only while they keep up with their leader.
    FollowerReads = 11,
    /// Whether all replicas must acknowledge a write.
    WriteToAll = 12,
    /// Whether a wiped node was one of the few that held the last writes.
    LastReplicas = 13,
    /// Whether leaders write their own disks first.
    OwnDisk = 14,
    /// Whether each key has an owner.
    Owners = 15,
}

/// A deterministic stream of random draws for one fault class, seed and topic.
pub struct Draws {
    stream: Stream,
    next: u64,
}

impl Draws {
    pub(crate) fn new(class: FaultClass, seed: u32, topic: DrawTopic) -> Self {
        let class = match class {
            FaultClass::Safe => 1,
            FaultClass::Wipe => 2,
            FaultClass::Hostile => 3,
        };
        Self { stream: Stream::new(seed, Purpose::Swarm, StreamId(class, topic as u32)), next: 0 }
    }

    fn next_u64(&mut self) -> u64 {
        let n = self.next;
        self.next += 1;
        self.stream.at(n)
    }

    /// A uniform random number from `min` to `max`, both inclusive.
    pub fn range(&mut self, min: u64, max: u64) -> u64 {
        let word = self.next_u64();
        range(word, min, max.max(min))
    }

    /// Whether an event with this probability, in per cent, happens.
    pub fn percent(&mut self, chance: u64) -> bool {
        self.range(1, 100) <= chance
    }

    /// A uniformly random element of `of`.
    pub fn pick<T: Copy>(&mut self, of: &[T]) -> T {
        of[self.range(0, of.len() as u64 - 1) as usize]
    }

    /// A uniform random duration from `min` to `max`, both inclusive.
    pub fn duration(&mut self, min: SimDuration, max: SimDuration) -> SimDuration {
        SimDuration(self.range(min.0, max.0))
    }

    /// A log-uniform random duration between two numbers of microseconds: each power of two is equally likely, so short
    /// durations are as frequent as long ones.
    pub fn log_uniform(&mut self, min: u64, max: u64) -> SimDuration {
        let (low, high) = (min.max(1).ilog2(), max.max(1).ilog2());
        let size = self.range(u64::from(low), u64::from(high)) as u32;
        let bottom = (1_u64 << size).max(min);
        let top = (1_u64 << size).saturating_mul(2).min(max);
        SimDuration(self.range(bottom, top))
    }

    /// A uniform random simulated time from `min` to `max`, both inclusive.
    pub fn time(&mut self, min: SimTime, max: SimTime) -> SimTime {
        SimTime(self.range(min.0, max.0))
    }

    /// A random distribution around a typical duration. None has a tail that outlasts a run.
    pub(crate) fn distribution(&mut self, typical: SimDuration) -> Distribution {
        let us = typical.0.max(1);
        match self.range(0, 3) {
            0 => Distribution::Constant(SimDuration(us)),
            1 => Distribution::Uniform { min: SimDuration(us / 4), max: SimDuration(us * 2) },
            2 => Distribution::Exponential { min: SimDuration(us / 4), mean: SimDuration(us) },
            _ => Distribution::LogNormal { median: SimDuration(us), sigma_milli: self.range(200, 800) as u32 },
        }
    }
}

/// Draws how long disks take to sync a write.
pub(crate) fn draw_disk(draws: &mut Draws) -> DiskSettings {
    if draws.percent(40) {
        return DiskSettings::default();
    }
    if draws.percent(10) {
        return DiskSettings { sync: Distribution::Constant(SimDuration::ZERO) };
    }
    let typical = draws.log_uniform(100, 30_000);
    DiskSettings { sync: draws.distribution(typical) }
}

/// Which optional kinds of fault a seed may have.
pub(crate) struct AllowedFaults {
    /// Clocks that drift and step.
    pub(crate) clocks: bool,
    pub(crate) lying_disks: bool,
    /// Disks that are erased.
    pub(crate) wipes: bool,
}

/// Draws which kinds of fault a run has, how often and for how long, up to the time `stop` at which all are healed.
/// Each kind is on or off for the whole run.
pub(crate) fn draw_fault_plan(profile: &mut Draws, allowed: &AllowedFaults, stop: SimTime) -> FaultPlan {
    let mut weight = |is_allowed: bool| u32::from(is_allowed && profile.percent(45));
    let kinds = FaultKinds {
        cut: weight(true),
        one_way: weight(true),
        partition: weight(true),
        isolate: weight(true),
        loss: weight(true),
        duplicate: weight(true),
        delay: weight(true),
        flap: weight(true),
        crash: weight(true),
        pause: weight(true),
        slow: weight(true),
        slow_disk: weight(true),
        drift: weight(allowed.clocks),
        step: weight(allowed.clocks),
        lying_disk: weight(allowed.lying_disks),
        wipe: weight(allowed.wipes),
    };
    let mut mean = |min, max| Distribution::Exponential {
        min: SimDuration(min),
        mean: profile.duration(SimDuration(min), SimDuration(max)),
    };
    let (every, lasts) = (mean(20_000, 600_000), mean(20_000, 900_000));
    FaultPlan { start: SimTime::from_millis(200), stop, every, lasts, kinds }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_stay_within_their_bounds() {
        let mut draws = Draws::new(FaultClass::Safe, 1, DrawTopic::Faults);
        let sizes: Vec<u64> = (0..1_000).map(|_| draws.log_uniform(300, 5_000).0).collect();
        assert!(sizes.iter().all(|size| (300..=5_000).contains(size)));
        assert!(sizes.iter().any(|size| *size < 500) && sizes.iter().any(|size| *size > 4_000));
    }

    #[test]
    fn topics_and_classes_have_independent_streams() {
        let first = |class, topic| Draws::new(class, 7, topic).range(0, u64::MAX);
        assert_eq!(first(FaultClass::Safe, DrawTopic::Faults), first(FaultClass::Safe, DrawTopic::Faults));
        assert_ne!(first(FaultClass::Safe, DrawTopic::Faults), first(FaultClass::Wipe, DrawTopic::Faults));
        assert_ne!(first(FaultClass::Safe, DrawTopic::Faults), first(FaultClass::Safe, DrawTopic::Clients));
    }
}
