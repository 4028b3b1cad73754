//! The latency axis that the call and the histograms share. It has a break if stragglers are far slower than the rest.

use netsplit_load::Settings;
use netsplit_sim::base::SimDuration;

use super::{Latencies, millis};
use crate::load::drawing::{Area, Drawing, line};
use crate::load::units::round_step;

/// The shares of the axis at which its break begins and ends.
const BREAK: [f64; 2] = [0.64, 0.68];
/// The most calls that may be off the axis, as a share of all. They are drawn at its break or its end.
const OFF_AXIS_MAX: f64 = 0.02;

/// Maps latencies, in microseconds, to shares of the axis.
#[derive(Clone, Copy, Debug)]
pub(super) struct Scale {
    /// The distance between two labels.
    step: f64,
    /// Where the axis ends, or its break begins.
    end: f64,
    /// Where it goes on after the break, for as long again.
    resumes: Option<f64>,
}

impl Scale {
    /// A straight axis from zero to at least `longest`.
    fn up_to(longest: f64) -> Self {
        let least = (longest / 7e3).max(1.0);
        let step = 1e3 * [round_step(least), 3.0 * round_step(least / 3.0)].into_iter().fold(f64::MAX, f64::min);
        Self { step, end: (longest / step).ceil().max(1.0) * step, resumes: None }
    }

    /// It follows from the settings, so that it stays put, unless queues have made too many calls slower than that.
    pub(super) fn of(settings: &Settings, latencies: &[Latencies]) -> Self {
        let [service, delay, hedge] =
            [settings.service_time, settings.straggler_delay, settings.hedge_after].map(|it| it.0 as f64);
        let ordinary = (9.0 * service).max(hedge + 5.0 * service) + 4.0 * settings.network_delay.0 as f64;
        let usual = match settings.stragglers {
            0 => Self::up_to(ordinary),
            _ if delay <= 3.0 * ordinary => Self::up_to((delay + 5.0 * service).max(ordinary)),
            _ => Self { resumes: Some(delay), ..Self::up_to(ordinary) },
        };
        let all = || latencies.iter().flat_map(|it| &it.all).map(|micros| f64::from(*micros));
        let off_axis = all().filter(|micros| !usual.has(*micros)).count();
        if off_axis < 3 || off_axis as f64 <= OFF_AXIS_MAX * all().count() as f64 {
            usual
        } else {
            Self::up_to(all().fold(0.0, f64::max))
        }
    }

    fn has(self, micros: f64) -> bool {
        micros <= self.end || self.resumes.is_some_and(|start| (start..=start + self.end).contains(&micros))
    }

    /// A latency's share of the axis, from 0 to 1.
    pub(super) fn share(self, latency: SimDuration) -> f64 {
        let micros = latency.0 as f64;
        match self.resumes {
            None => micros / self.end,
            Some(_) if micros <= self.end => BREAK[0] * micros / self.end,
            Some(start) if micros < start => {
                BREAK[0] + (BREAK[1] - BREAK[0]) * (micros - self.end) / (start - self.end)
            }
            Some(start) => BREAK[1] + (1.0 - BREAK[1]) * (micros - start) / self.end,
        }
        .min(1.0)
    }

    /// Draws the axis along the bottom of a plot, with its labels under it.
    pub(super) fn draw(self, drawing: &mut Drawing, plot: Area) {
        let (y, x) = (plot.bottom(), |micros: f64| plot.x + plot.width * self.share(SimDuration(micros as u64)));
        let stride = self.step * (64.0 / (x(self.step) - plot.x)).ceil();
        let before = (0..).map(|at| f64::from(at) * stride).take_while(|micros| *micros <= self.end);
        let before = before.filter(|micros| self.resumes.is_none_or(|start| x(start) - x(*micros) >= 62.0));
        let after = self.resumes.into_iter().flat_map(|start| [start, start + self.end]);
        let after = after.take(if plot.width >= 300.0 { 2 } else { 1 });
        let mut axis = line(&[(plot.x, y), (plot.right(), y)]);
        for micros in before.chain(after) {
            axis += &line(&[(x(micros), y - 4.0), (x(micros), y)]);
            drawing.text(
                "mute centre",
                (x(micros).min(plot.right() - 14.0), y + 15.0),
                millis(SimDuration(micros as u64)),
            );
        }
        drawing.path("grid", axis);
        self.draw_break(drawing, Area::new(plot.x, y - 6.0, plot.width, 12.0));
    }

    /// The middle of the break in a plot, if the axis has one.
    pub(super) fn break_x(self, plot: Area) -> Option<f64> {
        self.resumes.map(|_| plot.x + plot.width * BREAK[0].midpoint(BREAK[1]))
    }

    /// Draws two slanted lines through an area where the axis has its break.
    pub(super) fn draw_break(self, drawing: &mut Drawing, area: Area) {
        if let Some(x) = self.break_x(area) {
            let slash = |shift: f64| line(&[(x + shift + 2.0, area.y), (x + shift - 2.0, area.bottom())]);
            drawing.path("cut-out", slash(0.0));
            drawing.path("event", slash(-3.0) + &slash(3.0));
        }
    }
}
