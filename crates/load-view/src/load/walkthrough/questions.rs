//! The predictions about a run under load: whether a metric falls, stays or rises.

use netsplit_guide::walkthrough::{Choice, Question, Subject};
use netsplit_load::{Measure, SAMPLE_INTERVAL, Topic, Window};
use netsplit_session::lesson::{Comparison, Fact, Literal, Predicate};
use netsplit_sim::base::{SimDuration, sort_by_key};

use crate::load::{MeasureNames, Moment};

/// A question isn't offered if the value is within this share of a limit, where the page's rounding could contradict its answer.
const MARGIN: f64 = 0.1;

/// The metrics that a topic's picture shows.
fn measures(topic: Topic) -> &'static [Measure] {
    match topic {
        Topic::TailLatency => &[Measure::P99, Measure::P50],
        Topic::WorkQueue => &[Measure::Backlog],
        Topic::Cache => &[Measure::Queue],
        Topic::Retries | Topic::Herd | Topic::Capacity => &[Measure::Goodput, Measure::Queue],
        Topic::Shards | Topic::Cells => &[Measure::Failed, Measure::Goodput],
        _ => &[Measure::Goodput],
    }
}

/// The samples over which the page states a metric.
fn window(moment: &Moment, measure: Measure) -> Window<'_> {
    match measure {
        Measure::P50 | Measure::P99 => moment.latency_window().0,
        Measure::Queue | Measure::Backlog => Window(&moment.samples[moment.samples.len() - 1..]),
        Measure::Failed => moment.last(1),
        _ => moment.recent(),
    }
}

/// The questions that the stretch between two moments decides. Those whose metric changes come first.
pub(super) fn decided_between(before: &Moment, after: &Moment) -> Vec<Question> {
    let offered = measures(after.topic).iter().filter(|_| before.time < after.time && before.has_rates());
    let mut all: Vec<(bool, Question)> = offered.filter_map(|measure| about(*measure, before, after)).collect();
    sort_by_key(&mut all, |(stays, _)| *stays);
    all.into_iter().map(|(_, question)| question).collect()
}

/// The question about a metric, and whether it stays in its range.
fn about(measure: Measure, before: &Moment, after: &Moment) -> Option<(bool, Question)> {
    let (names, judged) = (MeasureNames::of(measure), window(after, measure));
    let (old, new) = (window(before, measure).measure(measure)?, judged.measure(measure)?);
    let low = Some(round(old * 0.6)).filter(|low| *low >= 5.0);
    let high = round(old * 1.5).max(10.0);
    if low.into_iter().chain([high]).any(|limit| (new - limit).abs() < limit * MARGIN) {
        return None;
    }
    let over = SimDuration(judged.0.len() as u64 * SAMPLE_INTERVAL.0);
    let choice = |text: String, at_least: Option<u64>, at_most: Option<u64>| {
        let fact = Fact::Metric { name: measure.word().to_owned(), over, is: Comparison { at_least, at_most } };
        Choice { text, shows: Predicate::All(vec![Literal { holds: true, fact }]) }
    };
    let thousandths = |limit: f64| (limit * 1e3) as u64;
    let stays = match low {
        Some(low) => format!("Between {} and {}", names.value(low), names.value(high)),
        None => format!("At most {}", names.value(high)),
    };
    let falls = low.map(|low| choice(format!("Below {}", names.value(low)), None, Some(thousandths(low) - 1)));
    let others = [
        choice(stays, low.map(thousandths), Some(thousandths(high))),
        choice(format!("Above {}", names.value(high)), Some(thousandths(high) + 1), None),
    ];
    let question = Question {
        subject: Subject::Measure(measure.word().to_owned(), None),
        text: format!("What will {} be at the next stop?", names.phrase),
        choices: falls.into_iter().chain(others).collect(),
    };
    Some(((low.unwrap_or(0.0)..=high).contains(&new), question))
}

/// The nearest whole number with one significant digit, or with two of which the second is 5.
fn round(value: f64) -> f64 {
    let step = libm::pow(10.0, libm::floor(libm::log10(value.max(10.0)))) / 2.0;
    (value / step).round() * step
}
