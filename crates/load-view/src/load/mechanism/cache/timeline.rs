//! The entry's time to live as a sawtooth, and under it the queries at the store.

use super::{Cache, RECORDS, Run, time_of};
use crate::load::Moment;
use crate::load::drawing::Drawing;
use crate::load::mechanism::TimeAxis;
use crate::load::mechanism::time_axis::series;
use crate::load::units::whole;

/// The top and the bottom of the sawtooth.
const SAWTOOTH: [f64; 2] = [10.0, 34.0];

/// The requests that wait for the store or are being served, at a record.
fn at_store(run: &Run, at: usize) -> f64 {
    f64::from(run.record(at).queued + run.record(at).busy_threads)
}

pub(super) fn draw(it: &Cache, moment: &Moment, drawing: &mut Drawing, axis: TimeAxis) {
    let peaks =
        |run: &Run, value: &dyn Fn(usize) -> f64| axis.peaks((0..run.records).map(|at| (time_of(at + 1), value(at))));
    let own = it.own();
    let (name, held) = match it.has_one_key {
        true => ("TTL", peaks(own, &|at| own.record(at).time_left.0 as f64)),
        false => ("Cached", peaks(own, &|at| own.samples[at / RECORDS].details.cached_keys.into())),
    };
    let least = if it.has_one_key { moment.settings.cache_ttl.0 as f64 } else { moment.settings.keys.into() };
    let most = held.iter().map(|it| it.1).fold(least, f64::max);
    drawing.text("mute", (0.0, SAWTOOTH[1] - 6.0), name);
    let [_, area] = series(&held, |value| SAWTOOTH[1] - (SAWTOOTH[1] - SAWTOOTH[0]) * value / most);
    drawing.path("second hued", area);
    drawing.text("strong halo", (0.0, 55.0), "Queries at the store");
    if moment.hides_past() {
        let middle = (axis.plot.x + axis.plot.width / 2.0, 70.0_f64.midpoint(axis.floor()));
        drawing.text("mute centre halo", middle, "Hidden until the run has played");
        return axis.finish(moment, drawing);
    }
    let all: Vec<_> = it.runs.iter().map(|run| peaks(run, &|at| at_store(run, at))).collect();
    let y = axis.grid(drawing, 70.0, all.iter().flatten().map(|it| it.1).fold(0.0, f64::max));
    let mut right = axis.plot.right();
    for (run, peaks) in it.runs.iter().zip(&all).rev() {
        let from = if run.is_coalescing && it.runs.len() > 1 { axis.x(it.switched_at) } else { f64::MIN };
        let [outline, area] = series(&peaks[peaks.partition_point(|(x, _)| *x < from)..], &y);
        let (tint, stroke, class, name) = match run.is_coalescing {
            true => ("tint tone-ok faint", "series good", "good end halo", "With"),
            false => ("tint tone-bad faint", "series failing", "bad end halo", "Without"),
        };
        drawing.path(tint, area);
        drawing.path(stroke, outline);
        let now = whole(at_store(run, run.records - 1));
        let text = match (it.runs.len(), axis.plot.width >= 480.0) {
            (1, _) => format!("Waiting or running: {now}"),
            (_, true) => format!("{name} coalescing: {now}"),
            (_, false) => format!("{name}: {now}"),
        };
        drawing.text(class, (right, 55.0), text);
        right -= if axis.plot.width >= 480.0 { 150.0 } else { 62.0 };
    }
    axis.finish(moment, drawing);
}
