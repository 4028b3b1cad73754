//! Sequential draws for one topic of one seed: an additional draw for one topic changes none of another.

use netsplit_sim::base::{Distribution, Place, Purpose, SimDuration, SimTime, Stream, range};
use netsplit_sim::sim::DiskSettings;
use netsplit_sim::sim::fault_plan::{FaultKinds, FaultPlan};

use super::class::Class;

/// What the draws are for. The numbers are part of the key of every draw: never change one, only add.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u32)]
pub(crate) enum Topic {
    /// The cluster, its protocol's settings, network and disks.
    Settings = 1,
    Clients = 2,
    /// Membership changes and wiped servers.
    Members = 3,
    /// Which kinds of fault occur, and how often.
    Mood = 4,
    Faults = 5,
    /// Whether disks are slow and crashes frequent.
    Wear = 6,
    /// Whether replicas keep causal order across keys.
    Causal = 7,
    /// Whether a replica that has lost its disk returns.
    Return = 8,
    /// How a primary replicates, and who takes its place.
    Copies = 9,
    /// Whether writes ask for the latest timestamp first.
    Stamps = 10,
    /// Whether followers answer only while they keep up with their leader.
    Reads = 11,
    /// Whether all copies of a write must confirm it.
    AllCopies = 12,
    /// Whether a wiped server was one of the few that held the last writes.
    LastCopies = 13,
    /// Whether leaders write their own disks first.
    OwnDisk = 14,
    /// Whether each key has an owner.
    Owners = 15,
}

pub(crate) struct Draws {
    stream: Stream,
    next: u64,
}

impl Draws {
    pub(crate) fn new(class: Class, seed: u32, topic: Topic) -> Self {
        let class = match class {
            Class::Safe => 1,
            Class::Wipe => 2,
            Class::Hostile => 3,
        };
        Self { stream: Stream::new(seed, Purpose::Swarm, Place(class, topic as u32)), next: 0 }
    }

    fn word(&mut self) -> u64 {
        let n = self.next;
        self.next += 1;
        self.stream.at(n)
    }

    /// A number between two, both inclusive.
    pub(crate) fn range(&mut self, min: u64, max: u64) -> u64 {
        let word = self.word();
        range(word, min, max.max(min))
    }

    /// Whether an event with this probability, in per cent, happens.
    pub(crate) fn percent(&mut self, chance: u64) -> bool {
        self.range(1, 100) <= chance
    }

    /// One of several, all equally likely.
    pub(crate) fn pick<T: Copy>(&mut self, of: &[T]) -> T {
        of[self.range(0, of.len() as u64 - 1) as usize]
    }

    pub(crate) fn length(&mut self, min: SimDuration, max: SimDuration) -> SimDuration {
        SimDuration(self.range(min.0, max.0))
    }

    /// A duration between two numbers of microseconds. Each power of two is equally likely, so short durations are as
    /// frequent as long ones.
    pub(crate) fn any_size(&mut self, min: u64, max: u64) -> SimDuration {
        let (low, high) = (min.max(1).ilog2(), max.max(1).ilog2());
        let size = self.range(u64::from(low), u64::from(high)) as u32;
        let bottom = (1_u64 << size).max(min);
        let top = (1_u64 << size).saturating_mul(2).min(max);
        SimDuration(self.range(bottom, top))
    }

    pub(crate) fn time(&mut self, min: SimTime, max: SimTime) -> SimTime {
        SimTime(self.range(min.0, max.0))
    }

    /// A random distribution around a typical duration. None has a tail that outlasts a run.
    pub(crate) fn lengths(&mut self, typical: SimDuration) -> Distribution {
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
pub(crate) fn disk(draws: &mut Draws) -> DiskSettings {
    if draws.percent(40) {
        return DiskSettings::default();
    }
    if draws.percent(10) {
        return DiskSettings { sync: Distribution::Constant(SimDuration::ZERO) };
    }
    let typical = draws.any_size(100, 30_000);
    DiskSettings { sync: draws.lengths(typical) }
}

/// Faults that only some seeds may have.
pub(crate) struct Allowed {
    /// Clocks that drift and step.
    pub(crate) clocks: bool,
    pub(crate) lying_disks: bool,
    /// Disks that are erased.
    pub(crate) wipes: bool,
}

/// The random faults of a seed, up to the time at which all are repaired. Each kind is on or off for the whole seed.
pub(crate) fn faults(mood: &mut Draws, allowed: &Allowed, stop: SimTime) -> FaultPlan {
    let mut weight = |is_allowed: bool| u32::from(is_allowed && mood.percent(45));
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
        mean: mood.length(SimDuration(min), SimDuration(max)),
    };
    let (every, lasts) = (mean(20_000, 600_000), mean(20_000, 900_000));
    FaultPlan { start: SimTime::from_millis(200), stop, every, lasts, kinds }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_stay_within_their_bounds() {
        let mut draws = Draws::new(Class::Safe, 1, Topic::Faults);
        let sizes: Vec<u64> = (0..1_000).map(|_| draws.any_size(300, 5_000).0).collect();
        assert!(sizes.iter().all(|size| (300..=5_000).contains(size)));
        assert!(sizes.iter().any(|size| *size < 500) && sizes.iter().any(|size| *size > 4_000));
    }

    #[test]
    fn topics_and_classes_draw_apart() {
        let first = |class, topic| Draws::new(class, 7, topic).range(0, u64::MAX);
        assert_eq!(first(Class::Safe, Topic::Faults), first(Class::Safe, Topic::Faults));
        assert_ne!(first(Class::Safe, Topic::Faults), first(Class::Wipe, Topic::Faults));
        assert_ne!(first(Class::Safe, Topic::Faults), first(Class::Safe, Topic::Clients));
    }
}
