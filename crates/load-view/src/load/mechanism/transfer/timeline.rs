//! The followed transfers as bars, and under them the reports, the reads that wait, or the money that sagas have in transit.

use netsplit_load::Sample;
use netsplit_load::details::{Bank, FollowedTransfer, Report};
use netsplit_sim::base::SimTime;

use super::{Transfer, dollars};
use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, rectangle};
use crate::load::mechanism::TimeAxis;
use crate::load::mechanism::parts::text_width;
use crate::load::mechanism::time_axis::series;
use crate::load::moment::time_of;
use crate::load::units::whole;

/// An operation from its call to its response.
struct Bar {
    times: [SimTime; 2],
    class: &'static str,
    /// Its labels, the longest first.
    labels: [String; 2],
}

pub(super) fn draw(it: &Transfer, moment: &Moment, drawing: &mut Drawing, axis: TimeAxis) {
    let banks: Vec<(SimTime, &Bank)> =
        (1..).zip(&moment.samples).filter_map(|(at, it)| Some((time_of(at), it.details.bank.as_deref()?))).collect();
    let middle = if it.has_reports { axis.floor() / 2.0 } else { 0.0 };
    draw_outages(moment, drawing, axis, if it.has_reports { 8.0 } else { 56.0 });
    if it.has_reports {
        draw_lane(drawing, axis, "Transfers shown", middle - 44.0, transfers(&banks));
        draw_lane(drawing, axis, "Reports", middle + 8.0, reports(&banks));
    } else {
        draw_bars(drawing, axis, 8.0, transfers(&banks));
        draw_chart(it, moment, drawing, axis);
    }
    axis.finish(moment, drawing);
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

/// Each report that a sample has seen, with its total.
fn reports(banks: &[(SimTime, &Bank)]) -> Vec<Bar> {
    let all: Vec<_> = banks.iter().filter_map(|(time, bank)| Some((*time, bank.report?))).collect();
    let bar = |same: &[(SimTime, Report)]| {
        let (end, last) = *same.iter().find(|(_, it)| it.total().is_some()).unwrap_or(&same[same.len() - 1]);
        let (class, labels) = match last.total() {
            None => ("second unanswered", ["reading".to_owned(), "…".to_owned()]),
            Some(total @ Report::RIGHT_TOTAL) => ("tint outlined tone-ok", [dollars(total), "✓".to_owned()]),
            Some(total) => ("tint outlined tone-bad", [dollars(total), "✕".to_owned()]),
        };
        Bar { times: [last.began_at, end], class, labels }
    };
    all.chunk_by(|one, other| one.1.began_at == other.1.began_at).map(bar).collect()
}

fn draw_lane(drawing: &mut Drawing, axis: TimeAxis, name: &str, top: f64, bars: Vec<Bar>) {
    drawing.text("strong halo", (0.0, top + 12.0), name);
    drawing.path("trough", rectangle(Area::new(axis.plot.x, top + 20.0, axis.plot.width, 20.0), 4.0));
    draw_bars(drawing, axis, top + 20.0, bars);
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
        let label = bar.labels.into_iter().find(|text| text_width(text) + 6.0 <= right - left);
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
