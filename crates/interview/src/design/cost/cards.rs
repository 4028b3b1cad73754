//! Cards of assumptions. A card's number says which design wins and whether the change of fact reverses that. Round figures
//! are then drawn until they give that result clearly.

use netsplit_cost::{Assumption, Assumptions, ByKind, Harms, Measured, YEAR_S, two_digits};
use netsplit_sim::base::{Purpose, Stream, StreamId};

use super::marks::TOLERANCE;
use super::{Card, CostRound, MICROS, Pricing, Side};

/// Attempts draw from this many sets of cards in turn, so a second attempt never has the first one's card.
pub(super) const SETS: u32 = 4;
const CARDS_PER_SET: u32 = 32;
/// How many cards there are for a pair of designs.
pub const CARDS: u32 = SETS * CARDS_PER_SET;
/// How many sets of figures are tried for one card.
const DRAWS: u32 = 4_000;
/// Figures that differ by more than this factor can't both be matched by one estimate.
const APART: f64 = TOLERANCE * TOLERANCE;
/// Below this share, a rate reads better as "1 in 20,000".
pub(super) const RARE: f64 = 0.001;

const PARTITIONS: [f64; 7] = [1.0, 2.0, 4.0, 6.0, 12.0, 24.0, 50.0];
const PARTITION_MINUTES: [f64; 5] = [5.0, 10.0, 20.0, 30.0, 60.0];
const GIVING_UP: [f64; 4] = [0.1, 0.2, 0.5, 0.8];
const SLOWNESS: [f64; 7] = [0.0001, 0.0002, 0.0005, 0.001, 0.002, 0.005, 0.01];
/// The factors by which a card varies the question's amounts, and its traffic.
const AMOUNT_FACTORS: [f64; 6] = [0.1, 0.2, 0.5, 1.0, 2.0, 5.0];
const TRAFFIC_FACTORS: [f64; 3] = [0.5, 1.0, 2.0];

/// The card of an attempt that follows `repeats` earlier ones.
pub(super) fn number(seed: u32, repeats: u32) -> u32 {
    repeats % SETS * CARDS_PER_SET + seed % CARDS_PER_SET
}

/// How many times the larger of two figures is the smaller.
pub(super) fn ratio(one: f64, other: f64) -> f64 {
    one.max(other) / one.min(other)
}

fn rounded_share(share: f64) -> f64 {
    if share > 0.0 && share < RARE { 1.0 / two_digits(1.0 / share) } else { two_digits(share) }
}

/// Scales what was measured to a business.
pub(super) fn pricing(measured: &[Measured; 2], assumed: Assumptions) -> Pricing {
    let rates = measured.map(|it| it.scaled(&assumed)).map(|it| Harms {
        failed: rounded_share(it.failed),
        wrong_in_partition: rounded_share(it.wrong_in_partition),
        wrong_normally: rounded_share(it.wrong_normally),
        latency_ms: libm::round(it.latency_ms),
    });
    Pricing { rates, assumed }
}

impl Card {
    /// Whether the change of fact makes the other design cheaper.
    #[must_use]
    pub fn flips(&self) -> bool {
        self.before.winner() != self.after.winner()
    }

    /// The card on which one figure changes. `None` unless that favours the loser, so that its direction alone doesn't
    /// answer the question, and gives a cost unlike any that the candidate has seen.
    fn changing(before: Pricing, fact: Assumption, value: f64) -> Option<Self> {
        let after = before.with(fact, value);
        let (old, new, winner) = (before.totals(), after.totals(), before.winner());
        let lead = |totals: [f64; 2]| totals[winner.other() as usize] / totals[winner as usize];
        let affected = if ratio(old[0], new[0]) >= ratio(old[1], new[1]) { Side::Own } else { Side::Alternative };
        let asked = new[affected as usize];
        let is_distinct = [old[0], old[1], new[affected.other() as usize]].iter().all(|it| ratio(*it, asked) > APART);
        let is_good = lead(new) * TOLERANCE < lead(old) && is_distinct && dwarfs_prices(&before, asked);
        is_good.then_some(Self { before, fact, after, affected })
    }
}

/// Whether a yearly cost can't be mistaken for the price of one wrong result, or for the break-even.
fn dwarfs_prices(pricing: &Pricing, total: f64) -> bool {
    pricing.break_even().is_some_and(|even| total > APART * even.max(pricing.assumed.prices.writes))
}

impl CostRound {
    /// The question's own figures. Every request of these workloads is a write.
    pub(super) fn usual(&self) -> Assumptions {
        let requests_per_s = f64::from(self.requests_per_s);
        Assumptions {
            margin: self.margin_micros as f64 / MICROS * requests_per_s * YEAR_S,
            requests_per_s,
            write_share: 1.0,
            write_interval_s: self.write_interval_s as f64,
            partitions: 6.0,
            partition_s: 1_200.0,
            giving_up: 0.5,
            prices: ByKind { writes: self.price_micros as f64 / MICROS, reads: 0.0 },
            lost_per_100_ms: 0.001,
            never: ByKind::default(),
        }
    }

    /// Varies the question's figures. `pick` chooses one of some values.
    fn drawn(&self, mut pick: impl FnMut(&[f64]) -> f64) -> Assumptions {
        let (usual, traffic) = (self.usual(), pick(&TRAFFIC_FACTORS));
        Assumptions {
            margin: usual.margin * traffic * pick(&AMOUNT_FACTORS),
            requests_per_s: usual.requests_per_s * traffic,
            write_interval_s: usual.write_interval_s * pick(&TRAFFIC_FACTORS),
            partitions: pick(&PARTITIONS),
            partition_s: 60.0 * pick(&PARTITION_MINUTES),
            giving_up: pick(&GIVING_UP),
            prices: ByKind { writes: usual.prices.writes * pick(&AMOUNT_FACTORS), reads: 0.0 },
            lost_per_100_ms: pick(&SLOWNESS),
            ..usual
        }
    }

    /// The facts that can change, with their new values. None of them changes a rate, and none is the break-even's own.
    fn changes(&self, assumed: &Assumptions) -> impl Iterator<Item = (Assumption, f64)> {
        let margin = self.usual().margin * assumed.requests_per_s / f64::from(self.requests_per_s);
        let margins = AMOUNT_FACTORS.map(|it| (Assumption::Margin, margin * it)).into_iter();
        margins
            .chain(PARTITIONS.map(|it| (Assumption::Partitions, it)))
            .chain(GIVING_UP.map(|it| (Assumption::GivingUp, it)))
            .chain(SLOWNESS.map(|it| (Assumption::Slowness, it)))
    }

    /// The card with this number. `None` if no figures near the question's give the result that it needs.
    pub(super) fn card(&self, measured: &[Measured; 2], number: u32) -> Option<Card> {
        let (winner, flips) = (Side::BOTH[number as usize % 2], number / 2 % 2 == 1);
        let (mut stream, mut drawn) = (Stream::new(number, Purpose::Arrival, StreamId(u32::MAX - 1, 0)), 0);
        let mut index_below = |count: usize| {
            drawn += 1;
            (stream.at(drawn) % count as u64) as usize
        };
        (0..DRAWS).find_map(|_| {
            let before = pricing(measured, self.drawn(|values| values[index_below(values.len())]));
            let [own, alternative] = before.totals();
            if before.winner() != winner || ratio(own, alternative) <= APART {
                return None;
            }
            let cards = self.changes(&before.assumed).filter_map(|(fact, value)| Card::changing(before, fact, value));
            let cards: Vec<Card> = cards.filter(|it| it.flips() == flips).collect();
            (!cards.is_empty() && dwarfs_prices(&before, own.min(alternative))).then(|| cards[index_below(cards.len())])
        })
    }
}
