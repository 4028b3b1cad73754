//! The multiplications behind a bar, with the source of each factor.

use netsplit_sim::protocol::Class;

use super::Estimate;
use crate::{Assumption, Kind, Part, YEAR_S, amount, dollars, milliseconds, percent};

/// Below this, a share reads better as "1 in 45,000".
const RARE: f64 = 0.001;

/// Where a factor comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// The runs, scaled to the assumed traffic.
    Measured,
    Assumed,
}

/// One factor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    pub source: Source,
    pub text: String,
}

impl Term {
    #[must_use]
    pub fn measured(text: String) -> Self {
        Self { source: Source::Measured, text }
    }

    #[must_use]
    pub fn assumed(text: String) -> Self {
        Self { source: Source::Assumed, text }
    }
}

/// Factors, and their product in dollars a year.
#[derive(Clone, Debug, PartialEq)]
pub struct Sum {
    pub part: Part,
    pub terms: Vec<Term>,
    pub dollars: f64,
}

impl Sum {
    /// On one line.
    #[must_use]
    pub fn text(&self) -> String {
        let terms: Vec<&str> = self.terms.iter().map(|it| it.text.as_str()).collect();
        format!("{} = {}", terms.join(" × "), dollars(self.dollars))
    }
}

fn frequency(share: f64) -> String {
    if share < RARE { format!("1 in {}", amount(share.recip())) } else { percent(share) }
}

impl Estimate {
    /// The sums that make up a class's cost. Those that come to nothing are left out.
    #[must_use]
    pub fn sums(&self, class: Class) -> Vec<Sum> {
        let (Some(cost), figures) = (self.cost_of(class), self.inputs.assumed) else { return Vec::new() };
        let margin_at_risk = figures.margin * figures.partitioned_s() / YEAR_S;
        let terms = vec![
            Term::assumed(format!("{} of margin in partitions", dollars(margin_at_risk))),
            Term::measured(format!("{} fail", frequency(cost.failed_share))),
            Term::assumed(format!("{} give up", figures.text(Assumption::GivingUp))),
        ];
        let mut sums = vec![Sum { part: Part::Failed, terms, dollars: cost.failed }];
        for kind in Kind::ALL {
            let (wrong, harm) = (cost.wrong_requests[kind], if kind == Kind::Write { "lost" } else { "stale" });
            let periods = [
                ("in partitions", figures.partitioned_s(), wrong.in_partitions),
                ("on normal days", YEAR_S, wrong.normally),
            ];
            for (period, seconds, count) in periods {
                let requests = figures.rate_of(kind) * seconds;
                let terms = vec![
                    Term::assumed(format!("{} {} {period}", amount(requests), kind.plural())),
                    Term::measured(format!("{} {harm}", frequency(count / requests))),
                    Term::assumed(figures.text(Assumption::price_of(kind))),
                ];
                sums.push(Sum { part: Part::Wrong, terms, dollars: count * figures.prices[kind] });
            }
        }
        let terms = vec![
            Term::assumed(format!("{} of margin", figures.text(Assumption::Margin))),
            Term::measured(format!("{} slower", milliseconds(cost.slower_ms))),
            Term::assumed(format!("{} lost per 100 ms", figures.text(Assumption::Slowness))),
        ];
        sums.push(Sum { part: Part::Slow, terms, dollars: cost.slow });
        sums.retain(|sum| sum.dollars > 0.0);
        sums
    }
}
