//! The board of clocks above the sheet, as plain values: each server's time as a bar on one axis, with the stamps that it has chosen.
//! The axis moves with true time. So bars stand still, and a stamp travels to the left: a write waits until its stamp has left the bar.

use netsplit_session::session::Cluster;
use netsplit_session::with_world;
use netsplit_sim::base::{NodeId, SimDuration};
use netsplit_sim::protocol::Key;

use crate::Pictured;
use crate::describe::length;
use crate::stage::SeenBy;

/// The clocks of a cluster at one moment. Times are microseconds after the middle of the axis.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClockBoard {
    /// The servers whose clocks the party that looks can know.
    pub rows: Vec<Row>,
    /// Whether a bar is the uncertainty window after a hybrid clock, and not an interval around true time.
    pub is_hybrid: bool,
    /// Whether the middle of the axis is true time. Only the observer knows that.
    pub knows_truth: bool,
    /// How far the axis reaches to each side.
    pub reach: SimDuration,
}

/// One server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub node: NodeId,
    /// Where there are several groups: the first keys of the scenario's data that it leads.
    pub leads: Vec<Key>,
    /// None if it does not run, or does not know the time.
    pub bar: Option<Bar>,
    pub pins: Vec<Pin>,
    /// "±7.0 ms", "waits 12 ms".
    pub says: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bar {
    pub from: i64,
    pub to: i64,
    /// Whether it shows that the bound does not hold.
    pub is_wrong: bool,
}

/// A stamp.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pin {
    pub at: i64,
    pub key: Key,
    pub kind: PinKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PinKind {
    /// Of a write that is not confirmed yet.
    Open,
    Confirmed,
    Read,
}

impl ClockBoard {
    /// The board at the cluster's current moment; none if its servers know nothing of their clocks' errors.
    #[must_use]
    pub fn of(cluster: &Cluster, seen_by: SeenBy) -> Option<Self> {
        with_world!(cluster, world => Pictured::clock_board(world, seen_by))
    }

    /// The axis grows in steps of 1, 2, 3 and 5, so that a bar is seen to grow on it. Stamps that have left it are dropped.
    pub(crate) fn new(mut rows: Vec<Row>, least: SimDuration, (is_hybrid, knows_truth): (bool, bool)) -> Self {
        let ends = rows.iter().filter_map(|row| row.bar).flat_map(|bar| [bar.from, bar.to]);
        let furthest = ends.map(i64::unsigned_abs).fold(least.0, u64::max);
        let needed = furthest.saturating_add(furthest / 10).max(1_000);
        let power = 10_u64.pow(needed.ilog10());
        let reach = [1, 2, 3, 5, 10].map(|step| power.saturating_mul(step)).into_iter().find(|step| *step >= needed);
        let reach = SimDuration(reach.unwrap_or(needed));
        for row in &mut rows {
            row.pins.retain(|pin| pin.kind == PinKind::Open || pin.at.unsigned_abs() <= reach.0);
        }
        Self { rows, is_hybrid, knows_truth, reach }
    }

    /// Where a time is on the axis, in per cent from its left end.
    #[must_use]
    pub fn percent(&self, time: i64) -> f64 {
        (50.0 + 50.0 * time as f64 / self.reach.0 as f64).clamp(0.0, 100.0)
    }

    /// What a bar means.
    #[must_use]
    pub fn legend(&self) -> &'static str {
        let is_wrong = self.rows.iter().any(|row| row.bar.is_some_and(|bar| bar.is_wrong));
        match (self.rows.is_empty(), self.is_hybrid) {
            (true, _) => "A client sees no clocks.",
            (false, true) if is_wrong => "✕ This clock is beyond the window of another.",
            (false, false) if is_wrong => "✕ True time is outside this bar: the bound is wrong.",
            (false, true) => "A bar: its clock, and how far another may be ahead of it.",
            (false, false) => "A bar: the server knows that now is somewhere in here.",
        }
    }

    /// The board in sentences, for users who cannot see it.
    #[must_use]
    pub fn summary(&self) -> String {
        let mut text = self.legend().to_owned();
        for Row { node, bar, says, .. } in &self.rows {
            text += &format!(" {node}: {says}");
            if let Some(bar) = bar.filter(|_| self.knows_truth) {
                let wrong = if bar.is_wrong { ", beyond the bound" } else { "" };
                text += &format!(", from {} to {}{wrong}", offset(bar.from), offset(bar.to));
            }
            text += ".";
        }
        text
    }
}

/// "−20 ms", "+7.0 ms".
#[must_use]
pub fn offset(time: i64) -> String {
    format!("{}{}", if time < 0 { "−" } else { "+" }, length(SimDuration(time.unsigned_abs())))
}
