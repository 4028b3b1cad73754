//! The time axis under a mechanism's picture.

use netsplit_load::Sample;
use netsplit_sim::base::SimTime;

use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, Shape, circle, line};
use crate::load::moment::{seconds, time_of};
use crate::load::units::{round_step, whole};

/// Maps times to positions in a timeline.
#[derive(Clone, Copy, Debug)]
pub(in crate::load) struct TimeAxis {
    /// The whole height of the timeline, between its margins.
    pub(in crate::load) plot: Area,
    /// The time at its right edge.
    pub(in crate::load) end: SimTime,
}

impl TimeAxis {
    pub(super) fn x(self, time: SimTime) -> f64 {
        self.plot.x + self.plot.width * (time.0 as f64 / self.end.0 as f64).min(1.0)
    }

    /// The y coordinate above the labels of the times.
    pub(super) fn floor(self) -> f64 {
        self.plot.bottom() - 26.0
    }

    /// Labels the times, marks each action so far, and draws the playhead.
    pub(super) fn finish(self, moment: &Moment, drawing: &mut Drawing) {
        let step = round_step(seconds(self.end.0) / (self.plot.width / 70.0).max(1.0)) as usize;
        for second in (0..=self.end.0 / 1_000_000).step_by(step) {
            let x = self.x(SimTime::from_secs(second)).min(self.plot.right() - 6.0);
            drawing.text("mute centre", (x, self.plot.bottom() - 7.0), format!("{} s", whole(second as f64)));
        }
        let tick =
            |(time, _): &(SimTime, _)| line(&[(self.x(*time), self.floor()), (self.x(*time), self.floor() + 5.0)]);
        drawing.path("event", moment.scenario.actions_until(moment.playhead).iter().map(tick).collect());
        let x = self.x(moment.playhead);
        drawing.path("playhead", line(&[(x, 7.0), (x, self.floor())]) + &circle((x, 7.0), 3.0));
        // Texts stay readable where the playhead crosses them.
        netsplit_sim::base::sort_by_key(&mut drawing.shapes, |shape| matches!(shape, Shape::Text { .. }));
    }

    /// Draws and labels the grid of a chart between `top` and the floor, and returns the y coordinate of a value.
    pub(super) fn grid(self, drawing: &mut Drawing, top: f64, highest: f64) -> impl Fn(f64) -> f64 + use<> {
        let (step, floor) = (round_step(highest.max(2.0) / 2.5), self.floor());
        let most = highest.max(2.0 * step);
        let y = move |value: f64| floor - (floor - top) * value / most;
        for value in [0.0, step, 2.0 * step] {
            drawing.path("grid", line(&[(self.plot.x, y(value)), (self.plot.right(), y(value))]));
            let text = if value >= 10_000.0 { whole(value / 1e3) + "k" } else { whole(value) };
            drawing.text("mute end", (self.plot.x - 8.0, y(value) + 4.0), text);
        }
        y
    }

    /// The left and right ends of each stretch of samples that meet a condition.
    pub(super) fn spans(self, moment: &Moment, is_met: impl Fn(&Sample) -> bool) -> std::vec::IntoIter<[f64; 2]> {
        let (mut start, mut all) = (0, Vec::new());
        for stretch in moment.samples.chunk_by(|one, other| is_met(one) == is_met(other)) {
            all.extend(is_met(&stretch[0]).then(|| [start, start + stretch.len()].map(|at| self.x(time_of(at)))));
            start += stretch.len();
        }
        all.into_iter()
    }

    /// One point for each pixel of a series of times and values, with the highest value there.
    pub(super) fn peaks(self, series: impl Iterator<Item = (SimTime, f64)>) -> Vec<(f64, f64)> {
        let mut points: Vec<(f64, f64)> = Vec::new();
        for (time, value) in series {
            let x = self.x(time).round();
            match points.last_mut() {
                Some(last) if last.0 >= x => last.1 = last.1.max(value),
                _ => points.push((x, value)),
            }
        }
        points
    }
}

/// SVG path data for a line through some peaks, and for the area under it.
pub(super) fn series(peaks: &[(f64, f64)], y: impl Fn(f64) -> f64) -> [String; 2] {
    let is_corner = |at: &usize| {
        [at.wrapping_sub(1), at + 1]
            .iter()
            .any(|near| peaks.get(*near).is_none_or(|it| it.1.total_cmp(&peaks[*at].1).is_ne()))
    };
    let points: Vec<_> = (0..peaks.len()).filter(is_corner).map(|at| (peaks[at].0, y(peaks[at].1))).collect();
    let (Some(first), Some(last)) = (points.first(), points.last()) else { return Default::default() };
    [line(&points), line(&[&[(first.0, y(0.0))], &points[..], &[(last.0, y(0.0))]].concat())]
}
