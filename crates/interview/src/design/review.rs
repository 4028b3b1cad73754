//! What the runs prove about a design, requirement by requirement, and what its harms would cost.

use netsplit_load::application::Harm;
use netsplit_view::text::numbers::format_number;

use super::words::{counted, whole};
use super::{Design, DesignQuestion, HarmPrice, Pending, Runs, USUAL_LOAD, Verdict};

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
}

/// An amount with two significant digits, since prices are guesses: "$840", "$8,000", "$4 million".
fn rough_dollars(cents: u64) -> String {
    let dollars = cents.div_ceil(100);
    let unit = 10_u64.pow(dollars.max(10).ilog10() - 1);
    let rounded = ((dollars + unit / 2) / unit * unit) as f64;
    match [(1e12, "trillion"), (1e9, "billion"), (1e6, "million")].into_iter().find(|(size, _)| rounded >= *size) {
        Some((size, name)) => format!("${} {name}", format_number(rounded / size)),
        None => format!("${}", format_number(rounded)),
    }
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
            rows.push(ReviewRow { requirement, verdict, result, harm, is_also_in_first_trial });
        }
        Ok(rows)
    }

    /// What a row's harm would cost at full scale, as a phrase. `cents` gives the candidate's figure for a
    /// price. `None` if the row has no harm, or that has no price.
    #[must_use]
    pub fn cost(&self, row: &ReviewRow, cents: impl Fn(&HarmPrice) -> u64) -> Option<String> {
        let ((harm, count), trial) = (row.harm?, self.requirements[row.requirement].trial);
        let price_in = |trial| self.prices.iter().find(|it| (it.harm, it.trial) == (harm, trial));
        let each = cents(price_in(Some(trial)).or(price_in(None))?);
        let sum = rough_dollars(each.saturating_mul(u64::from(count) * u64::from(self.setup.scale)));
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cost_has_two_significant_digits() {
        let written = [0, 950, 84_000, 402_000, 399_260_000, 125_000_000, 99_990_000].map(rough_dollars);
        assert_eq!(written, ["$0", "$10", "$840", "$4,000", "$4 million", "$1.3 million", "$1 million"]);
    }
}
