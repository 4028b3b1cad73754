//! The cost round in words: the rates, the assumptions, the sums and the fact that changes.

use netsplit_cost::{
    Assumption, Assumptions, Harms, Part, Source, Term, Unit, YEAR_S, amount, dollars, milliseconds, percent,
};

use super::cards::RARE;
use super::{CostAnswers, CostMark, CostProblem, Pricing, Side};
use crate::design::words::{capital, plural};

/// One part of a design's yearly cost, as a product.
#[derive(Clone, Debug, PartialEq)]
pub struct Sum {
    pub part: Part,
    /// What it prices, within a sentence: "the failed bookings".
    pub subject: String,
    pub terms: Vec<Term>,
    pub dollars: f64,
}

/// "25%", "1 in 20,000" or "None".
fn rate(share: f64) -> String {
    match share {
        ..=0.0 => "None".to_owned(),
        ..RARE => format!("1 in {}", amount(1.0 / share)),
        _ => percent(share),
    }
}

/// A figure as the card has it. The margin is given for one request.
fn figure(it: &Assumptions, assumption: Assumption) -> String {
    match assumption {
        Assumption::Margin => Unit::Dollars.write(it.margin / it.requests_per_s / YEAR_S),
        _ => it.text(assumption),
    }
}

impl CostProblem {
    fn requests(&self) -> String {
        plural(&self.round.request, 2)
    }

    /// A design's name, with its class if the partition run shows one: "Multi-leader (AP)".
    #[must_use]
    pub fn title(&self, side: Side) -> String {
        let it = self.card.before.rates[side as usize];
        let class = match (it.failed > 0.0, it.wrong_in_partition > 0.0) {
            (true, false) if !self.has_overdraft[side as usize] => " (CP)",
            (false, true) => " (AP)",
            _ => "",
        };
        format!("{}{class}", self.names[side as usize])
    }

    /// Each rate's name, with its figure by side.
    #[must_use]
    pub fn rates(&self) -> [(String, [String; 2]); 4] {
        let (rates, harmed) = (self.card.before.rates, capital(&self.round.harmed));
        let row = |name: String, of: fn(Harms) -> String| (name, rates.map(of));
        [
            row("Failed in a partition".to_owned(), |it| rate(it.failed)),
            row(format!("{harmed} in a partition"), |it| rate(it.wrong_in_partition)),
            row(format!("{harmed} on a normal day"), |it| rate(it.wrong_normally)),
            row("Mean latency on a normal day".to_owned(), |it| milliseconds(it.latency_ms)),
        ]
    }

    /// How the rates follow from the runs.
    #[must_use]
    pub fn scaling(&self) -> String {
        let (requests, interval) = (self.requests(), self.card.before.assumed.text(Assumption::WriteInterval));
        let premise = match self.runs_out {
            true => {
                "Failures are a worst case: as in the run, the region that is cut off is about to use up its share."
            }
            false => "They assume that every partition is like the one in the run.",
        };
        format!(
            "Rates are shares of {requests}. {premise} Conflicts are scaled to requests for {} that come {interval} apart.",
            self.round.record
        )
    }

    /// What the VP asks at first. The requirements may rule out either harm, so the VP has to lift them.
    #[must_use]
    pub fn opening(&self) -> String {
        format!(
            "Never mind the requirements: I’ll accept {} or failed {} if that’s cheaper. What does each design cost us, and \
             which should we run?",
            plural(&self.round.harm, 2),
            self.requests()
        )
    }

    /// The card: each assumption's name and figure.
    #[must_use]
    pub fn assumptions(&self) -> [(String, String); 7] {
        let (it, requests) = (&self.card.before.assumed, self.requests());
        [
            (format!("{} a second, on average", capital(&requests)), Assumption::Requests),
            (format!("Margin per {}", self.round.request), Assumption::Margin),
            ("Partitions a year".to_owned(), Assumption::Partitions),
            ("Length of a partition".to_owned(), Assumption::PartitionLength),
            (format!("Failed {requests} lost for good"), Assumption::GivingUp),
            (format!("{} lost per 100 ms of latency", capital(&requests)), Assumption::Slowness),
            (format!("Cost per {}", self.round.harm), Assumption::LostWrite),
        ]
        .map(|(name, assumption)| (name, figure(it, assumption)))
    }

    /// The parts of a design's cost that aren't zero.
    #[must_use]
    pub fn sums(&self, pricing: &Pricing, side: Side) -> Vec<Sum> {
        let (it, rates, cost) = (&pricing.assumed, pricing.rates[side as usize], pricing.costs()[side as usize]);
        let (requests, harms, wrong) = (self.requests(), plural(&self.round.harm, 2), cost.wrong_requests.writes);
        let count = |seconds: f64, when: &str| {
            Term::assumed(format!("{} {requests} {when}", amount(it.requests_per_s * seconds)))
        };
        let (in_partitions, all_year) = (count(it.partitioned_s(), "in partitions"), count(YEAR_S, "a year"));
        let [margin, price] = [Assumption::Margin, Assumption::LostWrite].map(|one| Term::assumed(figure(it, one)));
        let harmed = |share: f64| Term::measured(format!("{} {}", rate(share), self.round.harmed));
        let sum = |part, subject: String, dollars, terms: &[&Term]| Sum {
            part,
            subject,
            terms: terms.iter().copied().cloned().collect(),
            dollars,
        };
        let failing = Term::measured(format!("{} fail", rate(rates.failed)));
        let giving_up = Term::assumed(format!("{} lost for good", percent(it.giving_up)));
        let slower = Term::measured(format!("{} slower", milliseconds(cost.slower_ms)));
        let leaving = Term::assumed(format!("{} lost per 100 ms", percent(it.lost_per_100_ms)));
        let (split, usual) = (harmed(rates.wrong_in_partition), harmed(rates.wrong_normally));
        let [in_split, normally] = [wrong.in_partitions, wrong.normally].map(|count| count * it.prices.writes);
        let mut sums = vec![
            sum(
                Part::Failed,
                format!("the failed {requests}"),
                cost.failed,
                &[&in_partitions, &failing, &giving_up, &margin],
            ),
            sum(Part::Wrong, format!("the {harms} in partitions"), in_split, &[&in_partitions, &split, &price]),
            sum(Part::Wrong, format!("the {harms} on normal days"), normally, &[&all_year, &usual, &price]),
            sum(
                Part::Slow,
                "slowness, which lasts all year".to_owned(),
                cost.slow,
                &[&all_year, &slower, &leaving, &margin],
            ),
        ];
        sums.retain(|it| it.dollars > 0.0);
        sums
    }

    /// What the VP says when the fact changes: the words before the new figure, the figure, and the words after it.
    #[must_use]
    pub fn news(&self) -> [String; 3] {
        let (card, requests) = (&self.card, self.requests());
        let (old, new) = (figure(&card.before.assumed, card.fact), figure(&card.after.assumed, card.fact));
        let (lead, rest) = match card.fact {
            Assumption::Slowness => ("Our A/B test is back. 100 ms loses ".to_owned(), format!(" of {requests}")),
            Assumption::GivingUp => {
                ("We went through the logs. We lose ".to_owned(), format!(" of failed {requests} for good"))
            }
            Assumption::Margin => {
                (format!("Finance has new figures. The margin per {} is ", self.round.request), String::new())
            }
            _ => ("We counted the partitions. There are ".to_owned(), " a year".to_owned()),
        };
        let lead = if new == "1" { lead.replace("There are", "There is") } else { lead };
        let ask = match card.before.winner() {
            Side::Own => "Your design was cheaper. Do we keep it?",
            Side::Alternative => "The alternative was cheaper. Do we keep it?",
        };
        [lead, new, format!("{rest}, not {old}. {ask}")]
    }

    /// The round for a reviewer, as lines of Markdown.
    pub(in crate::design) fn markdown(&self, answers: CostAnswers) -> Vec<String> {
        let mut lines = vec!["\n## Cost\n".to_owned()];
        for side in Side::BOTH {
            let total = dollars(self.card.before.totals()[side as usize]);
            lines.push(format!("- {}: {}, at {total} a year", side.meaning(), self.title(side)));
            lines.extend(self.sums(&self.card.before, side).iter().map(|sum| {
                let bold = |it: &Term| match it.source {
                    Source::Measured => format!("**{}**", it.text),
                    Source::Assumed => it.text.clone(),
                };
                let factors: Vec<String> = sum.terms.iter().map(bold).collect();
                format!("  - {}: {} = {}", sum.part.short_name(), factors.join(" × "), dollars(sum.dollars))
            }));
        }
        lines.push(format!("\nBold figures are from runs, and the others are assumptions. {}\n", self.scaling()));
        let line = |it: CostMark| {
            let verdict = if it.is_right { "right" } else { "missed" };
            format!("- {} ({verdict}): {}. {}", it.label, it.said, it.note).trim_end().to_owned()
        };
        lines.extend(answers.estimates.into_iter().flat_map(|it| self.estimate_marks(it)).map(line));
        lines.push(format!("\nThen one fact changed: “{}”\n", self.news().concat()));
        lines.extend(answers.revision.into_iter().flat_map(|it| self.revision_marks(it)).map(line));
        lines
    }
}
