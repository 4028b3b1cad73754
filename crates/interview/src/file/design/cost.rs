//! `[cost]`, the cost round.

use netsplit_cost::Unit;
use netsplit_format::keys::{Form, TableDef};
use netsplit_format::kinds::{Integer, List, Text};

use super::index_of;
use super::setup::WrittenWords;
use super::trial::TRIAL;
use crate::design::cost::{CostRound, MICROS};
use crate::design::{Choice, Trial, Words};
use crate::file::shared::ID;

const NOUN: Text = Text { min: 1, max: 20 };
const AMOUNTS: (f64, f64) = (1e-5, 1e6);
const INTERVALS: (f64, f64) = (1.0, 1e9);

/// The round as parsed, with the ids of its choices and the words of its two runs still to be resolved.
pub(super) struct WrittenCost {
    round: CostRound,
    choices: Vec<String>,
    words: [WrittenWords; 2],
}

/// A figure that is written as a user would type it.
fn figure(
    form: &mut Form<'_, '_>,
    key: &'static str,
    unit: Unit,
    limits: (f64, f64),
    doc: &'static str,
) -> Option<f64> {
    let text = form.required(key, NOUN, doc)?;
    unit.read_within(&text, limits).map_err(|problem| form.problem(key, problem.to_string())).ok()
}

pub(super) const COST: TableDef<WrittenCost> = TableDef {
    name: "cost round",
    heading: "[cost]",
    doc: "After the faults, the candidate prices their design and an alternative. Each attempt's card varies these figures.",
    form: |form| {
        let doc = "The choices in one of which the alternative may differ.";
        let choices = form.required("choices", List { of: ID, min: 1, max: 3 }, doc);
        let request = form.required("request", NOUN, "The noun for a request, such as \"booking\".");
        let harm = form.required("harm", NOUN, "The noun for a wrong result, such as \"double booking\".");
        let harmed = form.required("harmed", NOUN, "What such a request is, such as \"double-booked\".");
        let doc = "What two requests conflict over, such as \"the same room and night\".";
        let record = form.required("record", Text { min: 1, max: 40 }, doc);
        let requests = form.required("requests", Integer { min: 1, max: 10_000_000 }, "Requests a second, all year.");
        let margin = figure(form, "margin", Unit::Dollars, AMOUNTS, "What one request earns, such as \"$30\".");
        let price = figure(form, "price", Unit::Dollars, AMOUNTS, "What one wrong result costs.");
        let doc = "The mean time between two requests for one record, such as \"4 hours\".";
        let interval = figure(form, "write_interval", Unit::Time, INTERVALS, doc);
        let doc = "The run that measures latency and conflicts. It has no fault and no `work_time`.";
        let normal = form.required("normal", TRIAL, doc);
        let doc = "The run that measures failures and wrong results. Its only fault is a partition at 0 ms.";
        let partition = form.required("partition", TRIAL, doc);
        let ((normal, normal_words), (partition, partition_words)) = (normal?, partition?);
        let round = CostRound {
            choices: Vec::new(),
            request: request?,
            harm: harm?,
            harmed: harmed?,
            record: record?,
            requests_per_s: requests?,
            margin_micros: libm::round(margin? * MICROS) as u64,
            price_micros: libm::round(price? * MICROS) as u64,
            write_interval_s: interval? as u64,
            normal,
            partition,
        };
        Some(WrittenCost { round, choices: choices?, words: [normal_words, partition_words] })
    },
};

impl WrittenCost {
    /// `words` are the question's.
    pub(super) fn resolve(
        self,
        form: &mut Form<'_, '_>,
        choices: &[Choice],
        trials: &[Trial],
        words: &WrittenWords,
    ) -> Option<CostRound> {
        let (mut round, common) = (self.round, words.apply_to(Words::default()));
        let indexes = self.choices.iter().map(|id| index_of("choice", id, choices.iter().map(|it| it.id.as_str())));
        round.choices = indexes.collect::<Result<_, _>>().map_err(|problem| form.problem("cost", problem)).ok()?;
        [round.normal.words, round.partition.words] = self.words.map(|own| own.apply_to(common.clone()));
        let ids = [&round.normal.id, &round.partition.id];
        if ids[0] == ids[1] || trials.iter().any(|it| ids.contains(&&it.id)) {
            form.problem("cost", "`normal` and `partition` need ids that no other trial has");
        }
        Some(round)
    }
}
