//! The formulas: from what a design does to requests, and what the user assumes, to dollars a year.

use std::ops::{Index, IndexMut};

use serde::{Deserialize, Serialize};

use crate::Assumptions;

/// The seconds in a year, rounded as one would on a whiteboard.
pub const YEAR_S: f64 = 31.5e6;

/// Writes and reads are measured and priced separately. A wrong write is lost, and a wrong read is stale.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Write,
    Read,
}

/// One value for writes, and one for reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ByKind<T> {
    pub writes: T,
    pub reads: T,
}

/// What short runs show about one kind of request. None of it depends on the business.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Measured {
    /// The share that fails for as long as a partition lasts.
    pub failing: f64,
    /// The seconds of traffic that fail once in each partition, as during a failover.
    pub outage_s: f64,
    /// The seconds of traffic that are acknowledged and then discarded by a failover, once in each partition.
    pub discarded_s: f64,
    /// The share that is wrong in a partition once the record has been written during it.
    pub conflicting: f64,
    /// The share of writes that fails in a partition, and so leaves its record as it was.
    pub unwritten: f64,
    /// For how many seconds a write can be missed on a healthy network.
    pub window_s: f64,
    /// The mean latency on a healthy network.
    pub latency_ms: f64,
}

/// What happens to one kind of request in a particular business.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Harms {
    /// The share that fails in a partition.
    pub failed: f64,
    /// The share that is wrong in a partition.
    pub wrong_in_partition: f64,
    /// The share that is wrong on a normal day.
    pub wrong_normally: f64,
    /// The mean latency on a normal day.
    pub latency_ms: f64,
}

/// How many requests of one kind are wrong in a year.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Wrong {
    pub in_partitions: f64,
    pub normally: f64,
}

/// The three things that cost money, in the order in which they are always shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Failed,
    Wrong,
    Slow,
}

/// What a design costs in dollars a year, with the quantities behind that.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Cost {
    pub failed: f64,
    pub wrong: f64,
    pub slow: f64,
    /// The share of all requests that fails in a partition.
    pub failed_share: f64,
    /// Lost writes and stale reads in a year.
    pub wrong_requests: ByKind<Wrong>,
    /// The mean latency of all requests, and by how much it exceeds the fastest design's.
    pub latency_ms: f64,
    pub slower_ms: f64,
    /// Whether it has a harm that the user never accepts.
    pub is_ruled_out: bool,
}

impl Kind {
    pub const ALL: [Self; 2] = [Self::Write, Self::Read];

    /// "writes".
    #[must_use]
    pub fn plural(self) -> &'static str {
        match self {
            Self::Write => "writes",
            Self::Read => "reads",
        }
    }

    /// What a wrong request of this kind is called: "lost write".
    #[must_use]
    pub fn harm(self) -> &'static str {
        match self {
            Self::Write => "lost write",
            Self::Read => "stale read",
        }
    }
}

impl<T> ByKind<T> {
    pub fn from_fn(mut of: impl FnMut(Kind) -> T) -> Self {
        Self { writes: of(Kind::Write), reads: of(Kind::Read) }
    }
}

impl<T> Index<Kind> for ByKind<T> {
    type Output = T;

    fn index(&self, kind: Kind) -> &T {
        match kind {
            Kind::Write => &self.writes,
            Kind::Read => &self.reads,
        }
    }
}

impl<T> IndexMut<Kind> for ByKind<T> {
    fn index_mut(&mut self, kind: Kind) -> &mut T {
        match kind {
            Kind::Write => &mut self.writes,
            Kind::Read => &mut self.reads,
        }
    }
}

/// The chance that a record has been written since a partition began, averaged over the partition. `writes` is how many writes
/// the record gets in the whole partition. For few writes it is half of that, so conflicts first grow with the square of the length.
pub(crate) fn share_written(writes: f64) -> f64 {
    if writes < 1e-6 { writes / 2.0 } else { 1.0 + libm::expm1(-writes) / writes }
}

impl Measured {
    /// Scales it to the assumed partitions, and to how busy the assumed records are.
    #[must_use]
    pub fn scaled(&self, assumed: &Assumptions) -> Harms {
        let (length, interval) = (assumed.partition_s, assumed.write_interval_s);
        Harms {
            failed: (self.failing + self.outage_s / length).max(0.0),
            wrong_in_partition: self.discarded_s / length
                + self.conflicting * share_written((1.0 - self.unwritten) * length / interval),
            wrong_normally: -libm::expm1(-self.window_s / interval),
            latency_ms: self.latency_ms,
        }
    }
}

impl ByKind<Measured> {
    /// Scales both kinds of request to a business.
    #[must_use]
    pub fn scaled(&self, assumed: &Assumptions) -> ByKind<Harms> {
        ByKind::from_fn(|kind| self[kind].scaled(assumed))
    }
}

impl Wrong {
    #[must_use]
    pub fn total(self) -> f64 {
        self.in_partitions + self.normally
    }
}

impl Part {
    pub const ALL: [Self; 3] = [Self::Failed, Self::Wrong, Self::Slow];

    /// Its word in class names and JSON.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Failed => "failed",
            Self::Wrong => "wrong",
            Self::Slow => "slow",
        }
    }

    /// "Failed requests".
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Failed => "Failed requests",
            Self::Wrong => "Wrong data",
            Self::Slow => "Slowness",
        }
    }

    /// "Failed".
    #[must_use]
    pub fn short_name(self) -> &'static str {
        match self {
            Self::Failed => "Failed",
            Self::Wrong => "Wrong",
            Self::Slow => "Slow",
        }
    }
}

impl Cost {
    #[must_use]
    pub fn total(&self) -> f64 {
        self.failed + self.wrong + self.slow
    }

    #[must_use]
    pub fn part(&self, part: Part) -> f64 {
        match part {
            Part::Failed => self.failed,
            Part::Wrong => self.wrong,
            Part::Slow => self.slow,
        }
    }

    /// The price of one wrong request of a kind at which this design and `other` cost the same. `None` if one of them is
    /// cheaper at every price. Both must have been priced with `assumed`.
    #[must_use]
    pub fn break_even(&self, other: &Self, kind: Kind, assumed: &Assumptions) -> Option<f64> {
        let extra_requests = self.wrong_requests[kind].total() - other.wrong_requests[kind].total();
        let even = assumed.prices[kind] + (other.total() - self.total()) / extra_requests;
        (even.is_finite() && even > 0.0).then_some(even)
    }
}

/// Prices designs side by side. Slowness is relative to the fastest of them.
#[must_use]
pub fn price(designs: &[ByKind<Harms>], assumed: &Assumptions) -> Vec<Cost> {
    let weighted = |design: &ByKind<Harms>, of: fn(&Harms) -> f64| -> f64 {
        Kind::ALL.iter().map(|kind| assumed.share_of(*kind) * of(&design[*kind])).sum()
    };
    let latency = |design: &ByKind<Harms>| weighted(design, |it| it.latency_ms);
    let fastest = designs.iter().map(latency).fold(f64::INFINITY, f64::min);
    let cost = |design: &ByKind<Harms>| {
        let wrong_requests = ByKind::from_fn(|kind| Wrong {
            in_partitions: assumed.rate_of(kind) * assumed.partitioned_s() * design[kind].wrong_in_partition,
            normally: assumed.rate_of(kind) * YEAR_S * design[kind].wrong_normally,
        });
        let (failed_share, latency_ms) = (weighted(design, |it| it.failed), latency(design));
        let slower_ms = latency_ms - fastest;
        Cost {
            failed: assumed.margin * assumed.giving_up * failed_share * assumed.partitioned_s() / YEAR_S,
            wrong: Kind::ALL.iter().map(|kind| assumed.prices[*kind] * wrong_requests[*kind].total()).sum(),
            slow: assumed.margin * assumed.lost_per_100_ms * slower_ms / 100.0,
            failed_share,
            wrong_requests,
            latency_ms,
            slower_ms,
            is_ruled_out: Kind::ALL.iter().any(|kind| assumed.never[*kind] && wrong_requests[*kind].total() > 0.0),
        }
    };
    designs.iter().map(cost).collect()
}

/// The index of the cheapest design that isn't ruled out. Of equals, it is the first.
#[must_use]
pub fn cheapest(costs: &[Cost]) -> Option<usize> {
    let allowed = costs.iter().enumerate().filter(|(_, cost)| !cost.is_ruled_out);
    allowed.min_by(|(_, one), (_, other)| one.total().total_cmp(&other.total())).map(|(at, _)| at)
}
