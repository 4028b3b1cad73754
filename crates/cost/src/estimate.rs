//! The priced table as the page, the command line and the lesson show it, and the sentences about it.

mod cells;
mod memo;
mod sums;

use netsplit_session::lesson::Priced;
use netsplit_sim::protocol::Class;

use crate::measure::Survey;
use crate::{
    Assumption, ByKind, Comparison, Confidence, Cost, DRAWS, Flip, Inputs, Kind, Measured, Zone, cheapest, dollars,
};
pub use cells::{Cell, cell};
pub use memo::{Memo, Section, Table};
pub use sums::{Source, Sum, Term};

/// The classes, priced from the runs that have finished so far.
#[derive(Clone, Debug, PartialEq)]
pub struct Estimate {
    pub inputs: Inputs,
    pub classes: Vec<Class>,
    /// The measurements of each class, without what isn't priced.
    designs: Vec<ByKind<Measured>>,
    pub costs: Vec<Cost>,
    /// Whether all runs have finished. Until then, the costs are provisional.
    pub is_complete: bool,
}

/// The conclusion: a headline, and the line under it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    pub headline: String,
    pub detail: String,
    /// Whether the cheapest class stays so if the assumptions are off.
    pub is_clear: bool,
}

/// A measurement without the harms that a lesson hasn't come to yet.
fn limited(measured: Measured, priced: Priced) -> Measured {
    let in_partitions = Measured { window_s: 0.0, latency_ms: 0.0, ..measured };
    match priced {
        Priced::Nothing => Measured::default(),
        Priced::Failures => Measured { discarded_s: 0.0, conflicting: 0.0, ..in_partitions },
        Priced::Partitions => in_partitions,
        Priced::Everything => measured,
    }
}

impl Estimate {
    #[must_use]
    pub fn new(survey: &Survey, inputs: Inputs, priced: Priced) -> Self {
        let measured =
            survey.classes.iter().enumerate().filter_map(|(at, class)| Some((*class, survey.provisional(at)?)));
        let (classes, designs): (Vec<Class>, Vec<_>) =
            measured.map(|(class, it)| (class, ByKind::from_fn(|kind| limited(it[kind], priced)))).unzip();
        let costs = Comparison { designs: &designs, assumed: inputs.assumed }.costs();
        Self { inputs, is_complete: survey.finished_count() == survey.run_count(), classes, designs, costs }
    }

    #[must_use]
    pub fn comparison(&self) -> Comparison<'_> {
        Comparison { designs: &self.designs, assumed: self.inputs.assumed }
    }

    #[must_use]
    pub fn cost_of(&self, class: Class) -> Option<&Cost> {
        Some(&self.costs[self.classes.iter().position(|it| *it == class)?])
    }

    /// The cheapest class, once all have been measured.
    #[must_use]
    pub fn winner(&self) -> Option<Class> {
        Some(self.classes[cheapest(&self.costs).filter(|_| self.is_complete)?])
    }

    /// The largest total, which the longest bar stands for.
    #[must_use]
    pub fn longest(&self) -> f64 {
        self.costs.iter().map(Cost::total).fold(0.0, f64::max)
    }

    /// `None` until all classes have been measured.
    #[must_use]
    pub fn verdict(&self) -> Option<Verdict> {
        let (winner, confidence) = self.winner().zip(self.comparison().confidence())?;
        let Confidence { range: [low, high], wins, rival } = confidence;
        let (business, wins) = (self.inputs.business.noun(), share_of_draws(wins));
        let allowed = self.costs.iter().filter(|cost| !cost.is_ruled_out);
        let least = self.cost_of(winner)?.total();
        let tied = self
            .classes
            .iter()
            .zip(&self.costs)
            .find(|(class, cost)| **class != winner && !cost.is_ruled_out && cost.total() == least);
        let varied = format!("In {} variations of your figures", crate::amount(DRAWS.into()));
        let range = match [low, high].map(dollars) {
            [low, high] if low == high => format!("costs about {low} a year"),
            [low, high] => format!("mostly costs {low} to {high} a year"),
        };
        let (headline, detail, is_clear) = match (tied, rival) {
            _ if allowed.count() == 1 => (
                format!("For this {business}, only {winner} is acceptable."),
                format!("The others have a harm that you never accept. {varied}, it {range}."),
                true,
            ),
            (Some((other, _)), _) => (
                format!("Too close to call: {winner} or {other}."),
                format!("For this {business}, both cost {} a year.", dollars(least)),
                false,
            ),
            (None, Some(rival)) if !confidence.is_clear() => (
                format!("Too close to call: {winner} or {}.", self.classes[rival]),
                format!(
                    "For this {business}, {winner} costs the least. {varied}, it’s cheapest only {wins} of the time."
                ),
                false,
            ),
            _ => (
                format!("For this {business}, {winner} costs the least."),
                format!("{varied}, it’s cheapest {wins} of the time, and {range}."),
                true,
            ),
        };
        Some(Verdict { headline, detail, is_clear })
    }

    /// The cheapest class at each price of a lost write. Empty while a class is missing, or if no price is acceptable.
    #[must_use]
    pub fn zones(&self) -> Vec<(f64, Class)> {
        let zones = self.comparison().zones(Kind::Write).into_iter();
        let has_price = self.is_complete && !self.inputs.assumed.never.writes;
        zones.filter(|_| has_price).map(|Zone { from, winner }| (from, self.classes[winner])).collect()
    }

    /// What the price of a lost write decides, in a sentence.
    #[must_use]
    pub fn break_even_sentence(&self) -> String {
        let zones = self.zones();
        match &zones[..] {
            [] => "You never accept a lost write, so it has no price.".to_owned(),
            [(_, only)] => format!("No price changes the winner: {only} is cheapest whatever a lost write costs."),
            [below @ .., (_, last)] => {
                let up_to = |(at, (_, class)): (usize, &(f64, Class))| match (at, dollars(zones[at + 1].0)) {
                    (0, limit) => format!("{class} is cheapest if a lost write costs under {limit}"),
                    (_, limit) => format!("{class} from there to {limit}"),
                };
                let ranges: Vec<String> = below.iter().enumerate().map(up_to).collect();
                format!("{}, and {last} above that.", ranges.join(", "))
            }
        }
    }

    /// The other assumptions that would change the winner, beginning with the one that has to change the least.
    #[must_use]
    pub fn flip_sentences(&self) -> Vec<String> {
        let flips = self.comparison().flips().into_iter().filter(|it| it.assumption != Assumption::LostWrite);
        flips.map(|flip| format!("{} would win if {}.", self.classes[flip.winner], condition(flip))).collect()
    }
}

/// A share of the draws, rounded down so that "100%" means all of them.
fn share_of_draws(share: f64) -> String {
    format!("{}%", libm::floor(share * 100.0 + 1e-9))
}

fn condition(Flip { assumption, value, is_above, .. }: Flip) -> String {
    let figure = format!("{} {}", if is_above { "over" } else { "under" }, assumption.unit().write_roughly(value));
    match assumption {
        Assumption::Margin => format!("the margin were {figure} a year"),
        Assumption::Requests => format!("there were {figure} requests a second"),
        Assumption::WriteShare => format!("{figure} of requests were writes"),
        Assumption::WriteInterval => format!("writes to a record were {figure} apart"),
        Assumption::Partitions => format!("a year had {figure} partitions"),
        Assumption::PartitionLength => format!("partitions lasted {figure}"),
        Assumption::GivingUp => format!("{figure} of users gave up on an error"),
        Assumption::LostWrite => format!("a lost write cost {figure}"),
        Assumption::StaleRead => format!("a stale read cost {figure}"),
        Assumption::Slowness => format!("100 ms lost {figure} of sales"),
    }
}
