//! The latest calls as one bar each, where a call is a single request.

use netsplit_sim::base::SimDuration;
use netsplit_view::stage::mechanisms::Tone;

use super::call::{draw_frame, plain_bar};
use super::{FanOut, millis};
use crate::load::drawing::{Area, Drawing, Phrase};
use crate::load::mechanism::parts::text_width;
use crate::load::units::counted;

/// The most calls that are drawn.
const CALLS_MAX: usize = 200;
/// The greatest height of a call's row, and the least of a slow call's bar.
const ROW_MAX: f64 = 12.0;
const SLOW_BAR: f64 = 5.0;

/// The latencies of the calls that are drawn, in the order in which they ended.
fn latest(it: &FanOut) -> impl ExactSizeIterator<Item = SimDuration> {
    let all = &it.own().all;
    all[all.len().saturating_sub(CALLS_MAX)..].iter().map(|micros| SimDuration((*micros).into()))
}

fn is_slow(it: &FanOut, latency: SimDuration) -> bool {
    it.slow_after.is_some_and(|least| latency >= least)
}

/// Each call's latency and its bar.
fn bars(it: &FanOut, plot: Area) -> impl Iterator<Item = (SimDuration, Area)> {
    let row = ((plot.height - SLOW_BAR) / latest(it).len().max(1) as f64).min(ROW_MAX);
    latest(it).enumerate().map(move |(at, latency)| {
        let height = (row * 0.7).max(if is_slow(it, latency) { SLOW_BAR } else { 1.0 });
        (latency, Area::new(plot.x, plot.y + row * at as f64, (plot.width * it.scale.share(latency)).max(1.0), height))
    })
}

pub(super) fn draw(it: &FanOut, drawing: &mut Drawing, stage: Area) {
    let (plot, label_x) = draw_frame(it, drawing, stage, "The latest calls, one bar each");
    draw_bars(it, drawing, plot);
    drawing.text("mute", (label_x, plot.y + 10.0), "Earlier");
    drawing.text("mute", (label_x, plot.bottom() - 4.0), "Later");
    let mut free_from = f64::MIN;
    for (latency, bar) in bars(it, plot).filter(|(latency, _)| is_slow(it, *latency)) {
        it.scale.draw_break(drawing, Area { y: bar.y - 2.0, height: bar.height + 4.0, ..plot });
        if bar.y >= free_from {
            let phrase = Phrase::new("", "Slow:", &format!(" {}", millis(latency)), Tone::Wait);
            drawing.text(
                "body warn halo",
                ((bar.right() - text_width(&phrase.text())).max(plot.x), bar.y - 5.0),
                phrase,
            );
        }
        free_from = bar.bottom() + 20.0;
    }
}

pub(super) fn draw_bars(it: &FanOut, drawing: &mut Drawing, plot: Area) {
    for (class, are_slow) in [("stub", false), ("mark-slow", true)] {
        let own = bars(it, plot).filter(|(latency, _)| is_slow(it, *latency) == are_slow);
        drawing.path(class, own.map(|(_, bar)| plain_bar(bar)).collect());
    }
}

/// How many of the drawn calls were slow.
pub(super) fn describe(it: &FanOut) -> String {
    let (all, slow) = (latest(it).len(), latest(it).filter(|latency| is_slow(it, *latency)).count());
    let calls = counted(all as f64, "call");
    match it.slow_after {
        _ if all == 0 => "Each call is drawn once it has ended.".to_owned(),
        Some(least) => format!("Of the latest {calls}, {slow} took over {}.", millis(least)),
        None => format!("The picture shows the latest {calls}."),
    }
}
