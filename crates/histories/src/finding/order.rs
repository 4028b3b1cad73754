//! One valid order, as the points at which the operations take effect.

use serde::{Deserialize, Serialize};

use super::capitalise;
use crate::Checked;
use crate::timeline::{Action, Outcome, Timeline};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Order {
    /// For each bar, its place in the order and its moment, unless it has no effect.
    pub points: Vec<Option<(u32, f64)>>,
    /// Whether the order respects real time. If not, the moments mean nothing.
    pub is_in_time: bool,
}

impl Order {
    /// Spreads the points of `order` so that each is inside its bar, and after the one before it.
    pub(super) fn new(checked: &Checked, order: &[usize], is_in_time: bool) -> Self {
        let (ops, moments) = (checked.history.observed.ops(), &checked.moments);
        let mut latest: Vec<f64> = Vec::with_capacity(order.len());
        for op in order.iter().rev() {
            let end = ops[*op].returned().map_or(moments.last(), |end| moments.of_event(end));
            latest.push(latest.last().map_or(end, |next| next.min(end)));
        }
        latest.reverse();
        let (mut points, mut previous, mut place) = (vec![None; ops.len()], f64::NEG_INFINITY, 0);
        // The operations of a run must all take effect by the same moment, so they share the time until then.
        for run in latest.chunk_by(|one, other| one == other) {
            for (remaining, until) in (1..=run.len()).rev().zip(run) {
                let from = previous.max(moments.of_event(ops[order[place]].invoked));
                previous = from + (until - from) / (remaining + 1) as f64;
                points[moments.bar(order[place])] = Some((place as u32, previous));
                place += 1;
            }
        }
        Self { points, is_in_time }
    }

    /// Those of `bars` that take effect, in this order.
    pub fn sorted(&self, bars: &[usize]) -> Vec<usize> {
        let mut sorted: Vec<usize> = bars.iter().copied().filter(|bar| self.points[*bar].is_some()).collect();
        sorted.sort_by_key(|bar| self.points[*bar].map(|(place, _)| place));
        sorted
    }

    /// What an operation does, as a step of an order.
    pub fn sentence(timeline: &Timeline, bar: usize) -> String {
        let bar = timeline.bars[bar];
        let value = bar.value.map_or("", |value| &timeline.values[value as usize]);
        let key = |word: &str| match timeline.keys.len() {
            1 => String::new(),
            _ => format!(" {word} {}", timeline.keys[bar.key as usize]),
        };
        let deed = match bar.action {
            Action::Read => format!("reads {value}{}", key("from")),
            Action::Write => format!("writes {value}{}", key("to")),
            Action::CompareAndSet(old) if bar.outcome == Outcome::Mismatch => {
                format!("expects {}{}, and finds another value", timeline.values[old as usize], key("in"))
            }
            Action::CompareAndSet(old) => format!("changes {} to {value}{}", timeline.values[old as usize], key("in")),
            Action::Append => format!("appends {value}{}", key("to")),
            Action::Add => format!("adds {value}{}", key("to")),
            Action::Remove => format!("removes {value}{}", key("from")),
            Action::Delete => format!("deletes the value{}", key("of")),
            Action::Acquire => format!("acquires the lock{}", key("on")),
            Action::Release => format!("releases the lock{}", key("on")),
            Action::KeepAlive => "renews its lease".to_owned(),
            Action::Save => format!("saves with token {value}"),
            Action::Transaction => format!("runs {value}"),
        };
        format!("{} {deed}.", capitalise(&timeline.clients[bar.client as usize]))
    }
}
