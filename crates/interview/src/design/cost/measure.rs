//! Measures a design in the cost round's two runs, and finds the alternative to it.

use netsplit_cost::{Assumptions, Cost, Measured, milliseconds};
use netsplit_load::application::{Harm, Outcome, Regions};

use super::CostRound;
use crate::design::words::{capital, counted, plural, whole};
use crate::design::{Design, DesignQuestion, Pending, Run, Runs, USUAL_LOAD};

/// Two designs that differ in one choice. Both lists are by side.
pub(super) struct Pair {
    pub(super) designs: [Design; 2],
    pub(super) measured: [Measured; 2],
    pub(super) choice: usize,
    /// Whether a design fails in the partition because a region has used up its share.
    pub(super) runs_out: bool,
}

impl Run {
    fn share_of_users(&self, count: u32) -> f64 {
        f64::from(count) / f64::from(self.settings().users.max(1))
    }

    /// The acknowledged claims of a record that somebody else had been given, or of one that didn't exist.
    fn wrong_claims(&self) -> u32 {
        self.report.last().repeats().max(self.harms()[Harm::Oversold])
    }

    fn conflicting_share(&self) -> f64 {
        f64::from(self.wrong_claims()) / f64::from(self.report.last().given_out().max(1))
    }

    /// The users who got no answer, or were turned away although there was stock elsewhere.
    fn failures(&self) -> u32 {
        let unsold = if self.app().is_fungible() { self.harms()[Harm::Unsold] } else { 0 };
        unsold.max(self.harms()[Harm::Errors] + self.harms()[Harm::Waiting])
    }

    /// Whether requests failed although each region has a share of a count, which it can use without the others.
    fn has_used_up_a_share(&self) -> bool {
        self.app().is_fungible() && self.settings().regions == Regions::PerSite && self.failures() > 0
    }

    /// The headline at the end of one of the cost round's runs, which no requirement judges.
    pub(in crate::design) fn cost_headline(&self) -> String {
        let (request, harm) = self.question.cost_round.as_ref().map_or(("", ""), |it| (&it.request, &it.harm));
        let counts = [(self.failures(), format!("failed {request}")), (self.wrong_claims(), harm.to_owned())];
        let [failed, wrong] = counts
            .map(|(count, noun)| if count == 0 { format!("no {}", plural(&noun, 0)) } else { counted(count, &noun) });
        capital(&format!("{failed}, and {wrong}."))
    }

    /// What one of the cost round's runs measured, before any scaling: each figure with its name.
    #[must_use]
    pub fn measurements(&self) -> Vec<(&'static str, String)> {
        let among = |count: u32, all: u32| format!("{} of {}", whole(count), whole(all));
        let users = self.settings().users;
        let turned_away = users.saturating_sub(self.failures() + self.report.last().given_out());
        let mut all = vec![("Requests that failed", among(self.failures(), users))];
        all.extend((turned_away > 0).then(|| ("Requests beyond what there was to give", among(turned_away, users))));
        all.extend([
            ("Granted requests that were wrong", among(self.wrong_claims(), self.report.last().given_out())),
            ("Mean latency of those granted", milliseconds(self.mean_latency_ms())),
        ]);
        all
    }

    /// The mean time that a successful request took.
    fn mean_latency_ms(&self) -> f64 {
        let served = || self.report.cases.requests.iter().filter(|it| it.outcome == Outcome::Served && !it.is_reader);
        let distance = |site: u8| self.app().sites[usize::from(site)].user_round_trip();
        let micros: u64 = served().map(|it| (it.ended_at.since(it.arrived_at) + distance(it.site)).0).sum();
        micros as f64 / 1e3 / served().count().max(1) as f64
    }

    /// The run's own length and traffic in place of a business's. The units of a count are all one record.
    fn conditions(&self, usual: Assumptions) -> Assumptions {
        let records = if self.app().is_fungible() { 1 } else { self.app().records() };
        let partition_s = self.settings().rush.0 as f64 / 1e6;
        Assumptions { partition_s, write_interval_s: partition_s * self.share_of_users(records), ..usual }
    }
}

/// Whether one design pays less for wrong data, and the other less for failures and slowness.
fn is_trade_off([one, other]: [Cost; 2]) -> bool {
    (one.wrong - other.wrong) * (one.failed + one.slow - other.failed - other.slow) < 0.0
}

impl DesignQuestion {
    /// The runs' records are far busier than real ones, so this finds the figures that `Measured::scaled` would turn into
    /// what the runs showed.
    fn measure(&self, round: &CostRound, design: &Design, runs: Runs<'_>) -> Result<Measured, Pending> {
        let [normal, partition] = self.cost_trials().map(|trial| runs(&self.key(design, trial, USUAL_LOAD)));
        let (normal, partition, usual) = (normal?, partition?, round.usual());
        let window_s = normal.conditions(usual).write_interval_s * -libm::log1p(-normal.conflicting_share());
        let if_all_conflict = Measured { conflicting: 1.0, ..Measured::default() }.scaled(&partition.conditions(usual));
        Ok(Measured {
            failing: partition.share_of_users(partition.failures()),
            conflicting: partition.conflicting_share() / if_all_conflict.wrong_in_partition,
            window_s,
            latency_ms: normal.mean_latency_ms(),
            ..Measured::default()
        })
    }

    /// Pairs a design with the alternative that is cheapest by the question's own figures, among those that make the
    /// opposite trade-off.
    pub(super) fn pair(&self, round: &CostRound, design: &Design, runs: Runs<'_>) -> Result<Option<Pair>, Pending> {
        let (own, mut best) = (self.measure(round, design, runs)?, None);
        for &choice in round.choices.iter().filter(|at| self.is_open(design, **at)) {
            for other in self.variants(design, choice) {
                let measured = [own, self.measure(round, &other, runs)?];
                let costs = super::cards::pricing(&measured, round.usual()).costs();
                // Slowness is relative within a pair, so only differences compare across pairs.
                let extra = costs[1].total() - costs[0].total();
                if is_trade_off(costs) && best.as_ref().is_none_or(|(least, _)| extra < *least) {
                    let [_, partition] = self.cost_trials();
                    let [one, another] = [design, &other].map(|it| runs(&self.key(it, partition, USUAL_LOAD)));
                    let runs_out = one?.has_used_up_a_share() || another?.has_used_up_a_share();
                    best = Some((extra, Pair { designs: [design.clone(), other], measured, choice, runs_out }));
                }
            }
        }
        Ok(best.map(|(_, pair)| pair))
    }
}
