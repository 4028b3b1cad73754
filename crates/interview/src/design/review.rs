//! What the runs prove about a design, requirement by requirement, and what its harms would cost.

use netsplit_cost::dollars;
use netsplit_load::application::Harm;

use super::words::{counted, whole};
use super::{Design, DesignQuestion, HarmPrice, Pending, Run, Runs, USUAL_LOAD, Verdict};

/// How a design fared against one requirement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReviewRow {
    /// The index of the requirement.
    pub requirement: usize,
    pub verdict: Verdict,
    /// What the simulation showed, as a sentence without a full stop.
    pub result: String,
    /// The harm to price, and its count. It is only the worst one, because the others may count the same cases again, and
    /// none if an earlier row has it from the same run.
    pub harm: Option<(Harm, u32)>,
    /// Whether that harm also exceeds the limit in the question's first trial, so that the faults of this
    /// requirement's trial aren't its only cause.
    pub is_also_in_first_trial: bool,
    /// The run's other harms that have a price. Only the last row of a trial has them.
    pub tolerated: Vec<ToleratedHarm>,
}

/// A harm that costs money although it breaks no requirement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ToleratedHarm {
    pub harm: Harm,
    pub count: u32,
    /// "50 guests got an error".
    pub sentence: String,
}

/// Whether one case can count as both harms, as a record that is sold again because its first sale was lost.
fn overlaps(one: Harm, other: Harm) -> bool {
    const GROUPS: [&[Harm]; 2] = [
        &[Harm::Oversold, Harm::Duplicated, Harm::Lost],
        &[Harm::Errors, Harm::Unsold, Harm::Waiting, Harm::PaidForNothing],
    ];
    GROUPS.iter().any(|it| it.contains(&one) && it.contains(&other))
}

impl DesignQuestion {
    /// Judges a design against every requirement, at the usual load.
    pub fn review(&self, design: &Design, runs: Runs<'_>) -> Result<Vec<ReviewRow>, Pending> {
        let (mut rows, mut priced) = (Vec::new(), Vec::new());
        for (requirement, it) in self.requirements.iter().enumerate() {
            let run = self.run_for(design, requirement, runs)?;
            let ((verdict, summary), frame) = (run.result(it, run.last_index()), run.report.last());
            let harm = it.worst_in(run.harms()).map(|harm| (harm, frame.harms[harm]));
            let result = match harm {
                Some((harm, _)) if verdict.is_met() => {
                    format!("{}, within the limit of {}", run.sentence(harm, frame), whole(it.at_most))
                }
                // It is the claims that cost money, not the records.
                Some((harm, count)) if verdict == Verdict::Missed && count > run.records_with(harm, frame) => {
                    counted(count, &format!("duplicate {}", run.words().claim))
                }
                _ => summary,
            };
            let (harm, first) = (harm.filter(|_| verdict == Verdict::Missed), runs(&self.key(design, 0, USUAL_LOAD))?);
            let is_comparable = it.trial > 0 && first.settings().workload == run.settings().workload;
            let is_also_in_first_trial =
                is_comparable && harm.is_some_and(|(harm, _)| first.harms()[harm] > it.at_most);
            let harm = harm.filter(|(harm, _)| !priced.contains(&(it.trial, *harm)));
            priced.extend(harm.map(|(harm, _)| (it.trial, harm)));
            let is_last = self.requirements_of(it.trial).last() == Some(requirement);
            let tolerated = if is_last { self.tolerated_in(&run) } else { Vec::new() };
            rows.push(ReviewRow { requirement, verdict, result, harm, is_also_in_first_trial, tolerated });
        }
        Ok(rows)
    }

    fn price_in(&self, harm: Harm, trial: usize) -> Option<&HarmPrice> {
        let price_in = |trial| self.prices.iter().find(|it| (it.harm, it.trial) == (harm, trial));
        price_in(Some(trial)).or(price_in(None))
    }

    /// The harms of a run that have a price and break no requirement, without those that may count the same cases again.
    fn tolerated_in(&self, run: &Run) -> Vec<ToleratedHarm> {
        let harms = run.harms();
        let missed = run.requirements().filter(|(_, it)| !it.is_met_by(harms));
        let mut counted: Vec<Harm> =
            missed.flat_map(|(_, it)| it.harms.iter().copied()).filter(|it| harms[*it] > 0).collect();
        let mut tolerated = Vec::new();
        for (_, harm, _) in Harm::ALL {
            let is_counted = counted.iter().any(|it| *it == harm || overlaps(*it, harm));
            if harms[harm] > 0 && !is_counted && self.price_in(harm, run.key.trial).is_some() {
                counted.push(harm);
                let sentence = run.sentence(harm, run.report.last());
                tolerated.push(ToleratedHarm { harm, count: harms[harm], sentence });
            }
        }
        tolerated
    }

    /// What a row's harm would cost at full scale, as a phrase. `cents` gives the candidate's figure for a
    /// price. `None` if the row has no harm, or that has no price.
    #[must_use]
    pub fn cost(&self, row: &ReviewRow, cents: impl Fn(&HarmPrice) -> u64) -> Option<String> {
        self.cost_of(row.harm?, self.requirements[row.requirement].trial, cents)
    }

    /// The same for any count of a harm in a trial.
    #[must_use]
    pub fn cost_of(
        &self,
        (harm, count): (Harm, u32),
        trial: usize,
        cents: impl Fn(&HarmPrice) -> u64,
    ) -> Option<String> {
        let each = cents(self.price_in(harm, trial)?);
        let sum = dollars(each as f64 / 100.0 * f64::from(count) * f64::from(self.setup.scale));
        let seconds = self.trials[trial].until.unwrap_or(self.setup.until).0.div_ceil(1_000_000);
        let scaled = if self.setup.scale > 1 { ", scaled to the real traffic" } else { "" };
        Some(format!("about {sum} for this run of {seconds} s{scaled}"))
    }
}

/// "This design meets 4 of 6 requirements."
#[must_use]
pub fn review_headline(rows: &[ReviewRow]) -> String {
    match rows.iter().filter(|it| it.verdict.is_met()).count() {
        met if met == rows.len() => "This design meets every requirement.".to_owned(),
        met => format!("This design meets {met} of {}.", counted(rows.len() as u32, "requirement")),
    }
}
