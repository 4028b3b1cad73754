//! The followed transfers as bars, over the reads that wait or the money that sagas have in transit. A run with reports has
//! every commit and abort instead, over the reports.

use netsplit_load::details::{Bank, FollowedTransfer, Report};
use netsplit_load::{Counts, Sample};
use netsplit_sim::base::SimTime;
use netsplit_view::stage::mechanisms::Tone;

use super::{Transfer, dollars};
use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, Phrase, circle, cross, rectangle};
use crate::load::mechanism::TimeAxis;
use crate::load::mechanism::parts::text_width;
use crate::load::mechanism::time_axis::series;
use crate::load::moment::time_of;
use crate::load::units::whole;

/// An operation from its call to its response.
struct Bar {
    times: [SimTime; 2],
    class: &'static str,
    /// Its labels, of which the first that fits is drawn.
    labels: [String; 2],
}

impl Bar {
    fn fits(&self, axis: TimeAxis, label: &str) -> bool {
        text_width(label) + 6.0 <= axis.x(self.times[1]) - axis.x(self.times[0])
    }
}

pub(super) fn draw(it: &Transfer, moment: &Moment, drawing: &mut Drawing, axis: TimeAxis) {
    let banks: Vec<(SimTime, &Bank)> =
        (1..).zip(&moment.samples).filter_map(|(at, it)| Some((time_of(at), it.details.bank.as_deref()?))).collect();
    let middle = if it.has_reports { axis.floor() / 2.0 } else { 0.0 };
    draw_outages(moment, drawing, axis, if it.has_reports { 8.0 } else { 56.0 });
    if it.has_reports {
        for top in [middle - 24.0, middle + 28.0] {
            drawing.path("trough", rectangle(Area::new(axis.plot.x, top, axis.plot.width, 20.0), 4.0));
        }
        draw_outcomes(moment, drawing, axis, middle - 14.0);
        draw_bars(drawing, axis, middle + 28.0, reports(&banks, axis));
    } else {
        draw_bars(drawing, axis, 8.0, transfers(&banks));
        draw_chart(it, moment, drawing, axis);
    }
    axis.finish(moment, drawing);
    // These come last, so that the playhead passes behind them.
    if it.has_reports {
        let total = |count: fn(&Counts) -> u32| whole(moment.so_far().count(count));
        let outcomes = format!("{} committed ●, {} aborted ✕", total(|it| it.commits), total(|it| it.aborts));
        let totals = format!("{} of {} wrong", total(|it| it.wrong_totals), total(|it| it.reports));
        for (name, counts, y) in [("Transfers: ", outcomes, middle - 32.0), ("Reports: ", totals, middle + 20.0)] {
            drawing.text("body halo", (0.0, y), Phrase::new("", name, &counts, Tone::Plain));
        }
    }
}

/// Shades the times at which the coordinator was down.
fn draw_outages(moment: &Moment, drawing: &mut Drawing, axis: TimeAxis, top: f64) {
    for [left, right] in axis.spans(moment, |sample| sample.gauges.is_coordinator_down) {
        drawing.path("stall", rectangle(Area::new(left, top, right - left, axis.floor() - top), 0.0));
        if right - left >= 140.0 {
            drawing.text("mute", (left + 8.0, top + 16.0), "Coordinator is down");
        }
    }
}

/// Each followed transfer, until its client had an answer or gave up.
fn transfers(banks: &[(SimTime, &Bank)]) -> Vec<Bar> {
    let followed: Vec<_> = banks.iter().filter_map(|(time, bank)| Some((*time, bank.transfer?))).collect();
    let bar = |same: &[(SimTime, FollowedTransfer)]| {
        let (end, last) = *same.iter().find(|(_, it)| !it.is_client_waiting).unwrap_or(&same[same.len() - 1]);
        let (class, outcome) = match last.progress.decision {
            _ if last.is_client_waiting => ("first unanswered", "waiting"),
            Some(true) => ("first answered", "committed"),
            Some(false) => ("refused", "aborted"),
            None => ("first unanswered", "timed out"),
        };
        let labels = [format!("transfer {}, {outcome}", dollars(last.amount)), outcome.to_owned()];
        Bar { times: [last.progress.began_at, end], class, labels }
    };
    followed.chunk_by(|one, other| one.1.id == other.1.id).map(bar).collect()
}

/// Each report that a sample has seen, with its total. If one of the totals doesn't fit, all are only marked right or wrong.
fn reports(banks: &[(SimTime, &Bank)], axis: TimeAxis) -> Vec<Bar> {
    let all: Vec<_> = banks.iter().filter_map(|(time, bank)| Some((*time, bank.report?))).collect();
    let bar = |same: &[(SimTime, Report)]| {
        let (end, last) = *same.iter().find(|(_, it)| it.total().is_some()).unwrap_or(&same[same.len() - 1]);
        let (class, labels) = match last.total() {
            None => ("second unanswered", ["reading".to_owned(), "?".to_owned()]),
            Some(total @ Report::RIGHT_TOTAL) => ("tint outlined tone-ok", [dollars(total), "✓".to_owned()]),
            Some(total) => ("tint outlined tone-bad", [dollars(total), "✕".to_owned()]),
        };
        Bar { times: [last.began_at, end], class, labels }
    };
    let mut bars: Vec<Bar> = all.chunk_by(|one, other| one.1.began_at == other.1.began_at).map(bar).collect();
    let finished = bars.len() - usize::from(all.last().is_some_and(|(_, it)| it.total().is_none()));
    if !bars[..finished].iter().all(|bar| bar.fits(axis, &dollars(Report::RIGHT_TOTAL))) {
        bars.iter_mut().for_each(|bar| bar.labels.swap(0, 1));
    }
    bars
}

/// Marks the times at which transfers committed, just above `y`, or aborted, just below it.
fn draw_outcomes(moment: &Moment, drawing: &mut Drawing, axis: TimeAxis, y: f64) {
    let times = |count: fn(&Counts) -> u32, y: f64| {
        let samples = (1..).zip(&moment.samples).filter(move |(_, it)| count(&it.counts) > 0);
        samples.map(move |(at, _)| (axis.x(time_of(at)), y))
    };
    drawing.path("guide toned tone-bad", times(|it| it.aborts, y + 5.0).map(|point| cross(point, 3.0)).collect());
    drawing.path("solid tone-ok", times(|it| it.commits, y - 4.0).map(|point| circle(point, 4.0)).collect());
}

fn draw_bars(drawing: &mut Drawing, axis: TimeAxis, top: f64, bars: Vec<Bar>) {
    let (mut paths, mut labels) = (Vec::<(&'static str, String)>::new(), Vec::new());
    for bar in bars {
        let [left, right] = bar.times.map(|time| axis.x(time));
        let data = rectangle(Area::new(left, top, (right - left).max(2.0), 20.0), 4.0);
        match paths.iter_mut().find(|(class, _)| *class == bar.class) {
            Some((_, all)) => *all += &data,
            None => paths.push((bar.class, data)),
        }
        let label = bar.labels.iter().find(|text| bar.fits(axis, text)).cloned();
        labels.extend(label.map(|text| (left.midpoint(right), text)));
    }
    paths.into_iter().for_each(|(class, data)| drawing.path(class, data));
    labels.into_iter().for_each(|(x, text)| drawing.text("label centre", (x, top + 14.0), text));
}

fn draw_chart(it: &Transfer, moment: &Moment, drawing: &mut Drawing, axis: TimeAxis) {
    let value = |sample: &Sample| match it.is_saga {
        true => f64::from(sample.gauges.cents_in_transit) / 100.0,
        false => sample.details.bank.as_ref().map_or(0, |bank| bank.waiting_reads).into(),
    };
    let peaks = axis.peaks((1..).zip(&moment.samples).map(|(at, sample)| (time_of(at), value(sample))));
    drawing.text(
        "strong halo",
        (0.0, 47.0),
        if it.is_saga { "Dollars between accounts" } else { "Reads waiting for a lock" },
    );
    let y = axis.grid(drawing, 66.0, peaks.iter().map(|it| it.1).fold(0.0, f64::max));
    let [outline, area] = series(&peaks, &y);
    drawing.path("under-series", area);
    drawing.path("series waiting", outline);
    let (x, now) = (axis.x(moment.playhead), value(moment.sample()));
    let text = if it.is_saga { format!("${}", whole(now)) } else { format!("{} waiting", whole(now)) };
    if now > 0.0 && x + text_width(&text) + 20.0 <= axis.plot.right() {
        drawing.text("strong warn halo", (x + 10.0, y(now)), text);
    }
}
