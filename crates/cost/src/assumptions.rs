//! What the user assumes about their business, the limits of each figure, and the four examples.

use netsplit_sim::words;

use crate::{ByKind, FigureError, Kind, Unit, YEAR_S};

const HOUR_S: f64 = 3_600.0;
const DAY_S: f64 = 24.0 * HOUR_S;

/// The figures that no run can supply.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Assumptions {
    /// Dollars a year.
    pub margin: f64,
    pub requests_per_s: f64,
    pub write_share: f64,
    /// The mean time between two writes to one record.
    pub write_interval_s: f64,
    /// How many partitions a year has, and how long each lasts.
    pub partitions: f64,
    pub partition_s: f64,
    /// The share of users who don't try again after an error.
    pub giving_up: f64,
    /// Dollars for a lost write, and for a stale read.
    pub prices: ByKind<f64>,
    /// The share of sales that each 100 ms of latency loses.
    pub lost_per_100_ms: f64,
    /// Whether lost writes, or stale reads, rule a design out at any price.
    pub never: ByKind<bool>,
}

words! {
    /// One figure of the assumptions, with its word in addresses and flags.
    Assumption {
        Margin = "margin", "Margin a year";
        Requests = "requests", "Requests a second";
        WriteShare = "writes", "Share that are writes";
        WriteInterval = "write-interval", "Time between writes to a record";
        Partitions = "partitions", "Partitions a year";
        PartitionLength = "partition-length", "Length of a partition";
        GivingUp = "give-up", "Users who give up on an error";
        LostWrite = "lost-write", "A lost write";
        StaleRead = "stale-read", "A stale read";
        Slowness = "slowness", "Sales lost per 100 ms";
    }
}

words! {
    /// An example of a business.
    Business {
        Cart = "cart", "Cart";
        Checkout = "checkout", "Checkout";
        AdBudget = "ad-budget", "Ad budget";
        Feed = "feed", "Feed";
    }
}

impl Assumption {
    pub fn all() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().map(|it| it.1)
    }

    /// The price of a wrong request of this kind.
    #[must_use]
    pub fn price_of(kind: Kind) -> Self {
        match kind {
            Kind::Write => Self::LostWrite,
            Kind::Read => Self::StaleRead,
        }
    }

    #[must_use]
    pub fn unit(self) -> Unit {
        match self {
            Self::Margin | Self::LostWrite | Self::StaleRead => Unit::Dollars,
            Self::Requests | Self::Partitions => Unit::Count,
            Self::WriteShare | Self::GivingUp | Self::Slowness => Unit::Share,
            Self::WriteInterval | Self::PartitionLength => Unit::Time,
        }
    }

    /// The smallest and the largest value that make sense.
    #[must_use]
    pub fn limits(self) -> (f64, f64) {
        match self {
            // A smaller margin is most likely meant in thousands or millions.
            Self::Margin => (1_000.0, 1e12),
            Self::Requests => (0.001, 1e9),
            Self::WriteShare | Self::GivingUp => (0.0, 1.0),
            Self::WriteInterval => (1.0, 100.0 * YEAR_S),
            Self::Partitions => (0.0, 10_000.0),
            // Shorter partitions aren't measured, and may end before a failover.
            Self::PartitionLength => (10.0, 30.0 * DAY_S),
            Self::LostWrite | Self::StaleRead => (0.0, 1e9),
            Self::Slowness => (0.0, 0.1),
        }
    }
}

impl Assumptions {
    #[must_use]
    pub fn get(mut self, assumption: Assumption) -> f64 {
        *self.place(assumption)
    }

    /// These assumptions with one figure replaced, whatever its limits.
    #[must_use]
    pub fn with(mut self, assumption: Assumption, value: f64) -> Self {
        *self.place(assumption) = value;
        self
    }

    fn place(&mut self, assumption: Assumption) -> &mut f64 {
        match assumption {
            Assumption::Margin => &mut self.margin,
            Assumption::Requests => &mut self.requests_per_s,
            Assumption::WriteShare => &mut self.write_share,
            Assumption::WriteInterval => &mut self.write_interval_s,
            Assumption::Partitions => &mut self.partitions,
            Assumption::PartitionLength => &mut self.partition_s,
            Assumption::GivingUp => &mut self.giving_up,
            Assumption::LostWrite => &mut self.prices.writes,
            Assumption::StaleRead => &mut self.prices.reads,
            Assumption::Slowness => &mut self.lost_per_100_ms,
        }
    }

    /// These assumptions with figures that the user has typed. An error names the figure that caused it.
    pub fn with_typed<'t>(
        mut self,
        typed: impl IntoIterator<Item = (Assumption, &'t str)>,
    ) -> Result<Self, (Assumption, FigureError)> {
        let mut last_of_partitions = Assumption::Partitions;
        for (assumption, text) in typed {
            let value = assumption.unit().read_within(text, assumption.limits()).map_err(|it| (assumption, it))?;
            self = self.with(assumption, value);
            if matches!(assumption, Assumption::Partitions | Assumption::PartitionLength) {
                last_of_partitions = assumption;
            }
        }
        if self.partitioned_s() > YEAR_S {
            return Err((last_of_partitions, FigureError::LongerThanAYear));
        }
        Ok(self)
    }

    /// A figure as it stands in its field.
    #[must_use]
    pub fn text(self, assumption: Assumption) -> String {
        assumption.unit().write(self.get(assumption))
    }

    /// The share of requests that are of one kind.
    #[must_use]
    pub fn share_of(&self, kind: Kind) -> f64 {
        match kind {
            Kind::Write => self.write_share,
            Kind::Read => 1.0 - self.write_share,
        }
    }

    /// Requests of one kind a second.
    #[must_use]
    pub fn rate_of(&self, kind: Kind) -> f64 {
        self.requests_per_s * self.share_of(kind)
    }

    /// The seconds a year that the network is partitioned.
    #[must_use]
    pub fn partitioned_s(&self) -> f64 {
        self.partitions * self.partition_s
    }
}

impl Business {
    pub fn all() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().map(|it| it.1)
    }

    /// Its name within a sentence: "ad budget".
    #[must_use]
    pub fn noun(self) -> String {
        self.meaning().to_ascii_lowercase()
    }

    /// The example's figures. They are plausible, but describe no real business.
    #[must_use]
    pub fn assumptions(self) -> Assumptions {
        let (requests_per_s, write_share, write_interval_s, prices) = match self {
            Self::Cart => (200.0, 0.5, 30.0 * DAY_S, ByKind { writes: 2.0, reads: 0.1 }),
            Self::Checkout => (5.0, 0.2, HOUR_S, ByKind { writes: 100.0, reads: 1.0 }),
            Self::AdBudget => (2_000.0, 0.5, 10.0, ByKind { writes: 0.002, reads: 0.0001 }),
            Self::Feed => (5_000.0, 0.02, DAY_S, ByKind { writes: 0.05, reads: 0.0001 }),
        };
        Assumptions {
            margin: 50e6,
            requests_per_s,
            write_share,
            write_interval_s,
            partitions: 6.0,
            partition_s: 1_200.0,
            giving_up: 0.5,
            prices,
            lost_per_100_ms: 0.001,
            never: ByKind::default(),
        }
    }
}
