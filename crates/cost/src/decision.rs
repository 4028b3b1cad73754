//! Which design is cheapest, how sure that is, and what would change it.

use netsplit_sim::base::{Purpose, Stream, StreamId};

use crate::{Assumption, Assumptions, ByKind, Cost, Kind, Measured, YEAR_S, cheapest, price};

/// How many sets of assumptions are drawn around the user's.
pub const DRAWS: u32 = 1_000;

/// A design that is cheapest in fewer draws than this hasn't clearly won.
pub const CLEAR_SHARE: f64 = 0.7;

/// The assumptions that are drawn, each log-uniformly within this factor of its figure.
const UNCERTAIN: [(Assumption, f64); 6] = [
    (Assumption::Partitions, 3.0),
    (Assumption::PartitionLength, 3.0),
    (Assumption::WriteInterval, 3.0),
    (Assumption::LostWrite, 3.0),
    (Assumption::StaleRead, 3.0),
    (Assumption::Slowness, 10.0),
];

/// The share of users who give up is drawn uniformly, up to this far from its figure: 20% to 80% around a half.
const GIVING_UP_SPREAD: f64 = 0.3;

/// The search for an assumption that changes the winner takes steps of this factor, up to a thousandfold.
const SEARCH_STEP: f64 = 1.122_018_454_301_963_3;
const SEARCH_STEPS: u32 = 60;
const BISECTIONS: u32 = 30;

/// Measured designs under one set of assumptions.
#[derive(Clone, Copy, Debug)]
pub struct Comparison<'d> {
    pub designs: &'d [ByKind<Measured>],
    pub assumed: Assumptions,
}

/// How the cheapest design fares if the assumptions are off.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Confidence {
    /// The middle 80% of its costs.
    pub range: [f64; 2],
    /// The share of draws in which it is still the cheapest.
    pub wins: f64,
    /// The other design that wins most often, if any does.
    pub rival: Option<usize>,
}

/// The value of one assumption beyond which another design is cheapest.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Flip {
    pub assumption: Assumption,
    pub value: f64,
    /// Whether the value is above the assumed one.
    pub is_above: bool,
    pub winner: usize,
}

/// A range of prices at which one design is cheapest. It ends where the next begins.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Zone {
    pub from: f64,
    pub winner: usize,
}

impl Confidence {
    #[must_use]
    pub fn is_clear(&self) -> bool {
        self.wins >= CLEAR_SHARE
    }
}

impl Comparison<'_> {
    #[must_use]
    pub fn costs(&self) -> Vec<Cost> {
        price(&self.designs.iter().map(|it| it.scaled(&self.assumed)).collect::<Vec<_>>(), &self.assumed)
    }

    #[must_use]
    pub fn winner(&self) -> Option<usize> {
        cheapest(&self.costs())
    }

    fn with(&self, assumption: Assumption, value: f64) -> Self {
        Self { assumed: self.assumed.with(assumption, value), ..*self }
    }

    /// Prices all designs under each of the draws, which are the same every time.
    #[must_use]
    pub fn confidence(&self) -> Option<Confidence> {
        let winner = self.winner()?;
        let (mut stream, mut drawn) = (Stream::new(1, Purpose::Swarm, StreamId::default()), 0..);
        // From -1 to 1.
        let mut next = || stream.at(drawn.next().unwrap_or_default()) as f64 / (u64::MAX / 2) as f64 - 1.0;
        let (mut totals, mut wins) = (Vec::new(), vec![0_u32; self.designs.len()]);
        for _ in 0..DRAWS {
            let mut assumed = UNCERTAIN.into_iter().fold(self.assumed, |assumed, (assumption, factor)| {
                assumed.with(assumption, assumed.get(assumption) * libm::pow(factor, next()))
            });
            assumed.giving_up = (assumed.giving_up + GIVING_UP_SPREAD * next()).clamp(0.0, 1.0);
            assumed.partitions = assumed.partitions.min(YEAR_S / assumed.partition_s);
            let costs = Self { assumed, ..*self }.costs();
            totals.push(costs[winner].total());
            wins[cheapest(&costs).unwrap_or(winner)] += 1;
        }
        totals.sort_by(f64::total_cmp);
        let others = (0..wins.len()).filter(|at| *at != winner && wins[*at] > 0);
        Some(Confidence {
            range: [totals[totals.len() / 10], totals[totals.len() * 9 / 10]],
            wins: f64::from(wins[winner]) / f64::from(DRAWS),
            rival: others.max_by_key(|at| wins[*at]),
        })
    }

    /// The assumptions that can change the winner alone, beginning with the one that has to change the least.
    #[must_use]
    pub fn flips(&self) -> Vec<Flip> {
        let both_ways = Assumption::all().flat_map(|assumption| [true, false].map(|up| self.flip(assumption, up)));
        let mut flips: Vec<Flip> = both_ways.flatten().collect();
        let distance = |flip: &Flip| libm::log(flip.value / self.assumed.get(flip.assumption)).abs();
        flips.sort_by(|one, other| distance(one).total_cmp(&distance(other)));
        flips
    }

    fn flip(&self, assumption: Assumption, is_above: bool) -> Option<Flip> {
        let (winner, (min, max)) = (self.winner(), assumption.limits());
        let step = if is_above { SEARCH_STEP } else { SEARCH_STEP.recip() };
        let is_kept = |value: f64| self.with(assumption, value).winner() == winner;
        let is_possible = |value: &f64| self.assumed.with(assumption, *value).partitioned_s() <= YEAR_S;
        let values = std::iter::successors(Some(self.assumed.get(assumption)), |it| Some((it * step).clamp(min, max)));
        let mut far = values.take(SEARCH_STEPS as usize + 1).take_while(is_possible).find(|it| !is_kept(*it))?;
        let mut near = self.assumed.get(assumption);
        for _ in 0..BISECTIONS {
            let middle = near.midpoint(far);
            *(if is_kept(middle) { &mut near } else { &mut far }) = middle;
        }
        Some(Flip { assumption, value: far, is_above, winner: self.with(assumption, far).winner()? })
    }

    /// The cheapest design at each price of a wrong request of one kind, from zero up.
    #[must_use]
    pub fn zones(&self, kind: Kind) -> Vec<Zone> {
        let free = self.with(Assumption::price_of(kind), 0.0);
        let costs = free.costs();
        let count = |design: usize| costs[design].wrong_requests[kind].total();
        let first = cheapest(&costs).map(|winner| Zone { from: 0.0, winner });
        let next = |zone: &Zone| {
            let safer = (0..costs.len()).filter(|at| !costs[*at].is_ruled_out && count(*at) < count(zone.winner));
            let overtaking = safer.map(|winner| {
                let even = costs[winner].break_even(&costs[zone.winner], kind, &free.assumed);
                Zone { from: even.unwrap_or(0.0), winner }
            });
            overtaking.min_by(|one, other| one.from.total_cmp(&other.from))
        };
        let all: Vec<Zone> = std::iter::successors(first, next).collect();
        // Where designs tie, one may never be the cheapest alone.
        let is_empty = |at: usize| all.get(at + 1).is_some_and(|next| next.from <= all[at].from);
        (0..all.len()).filter(|at| !is_empty(*at)).map(|at| all[at]).collect()
    }
}
