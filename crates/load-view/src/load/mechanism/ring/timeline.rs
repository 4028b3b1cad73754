//! A stripe for each shard, which is dashed while a new one receives its keys, and a lane for the clients' calls.

use netsplit_load::Sample;

use super::{COLOURED_MAX, Ring};
use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, line, rectangle};
use crate::load::mechanism::TimeAxis;

pub(super) fn draw(it: &Ring, moment: &Moment, drawing: &mut Drawing, axis: TimeAxis) {
    let [before, after] = it.ownership.shards;
    // Among many shards, the old ones share a stripe.
    let stripes: Vec<usize> = if after <= COLOURED_MAX { (0..after).collect() } else { vec![0, after - 1] };
    let (top, pitch) = (36.0, 7.0);
    drawing.text("mute", (0.0, top + 12.0), "Shards");
    for (row, shard) in stripes.into_iter().enumerate() {
        let y = top + pitch * row as f64;
        drawing.path("lane", rectangle(Area::new(axis.plot.x, y - 2.5, axis.plot.width, 5.0), 0.0));
        let state = |sample: &Sample| match &sample.details.moves {
            _ if shard >= sample.shards.len() => None,
            Some(moves) => Some(shard as u32 >= moves.shards[0] && sample.gauges.keys_to_move > 0),
            None => Some(false),
        };
        let hue = it.hue(shard);
        for (class, wanted) in [(hue.stripe, false), (hue.dashed_stripe, true)] {
            let spans = axis.spans(moment, |sample| state(sample) == Some(wanted));
            drawing.path(class, spans.map(|[left, right]| line(&[(left, y), (right, y)])).collect());
        }
    }
    if let Some(moves) = &it.moves {
        let (x, text) = (
            axis.x(moves.began_at),
            if after > before + 1 { "Shards join".to_owned() } else { format!("Shard {after} joins") },
        );
        drawing.text("mute halo", (x.min(axis.plot.right() - 96.0), axis.floor() - 3.0), text);
    }
    drawing.text("mute", (0.0, 22.0), "Calls");
    let fails = |sample: &Sample| sample.counts.rejected + sample.counts.timed_out > 0;
    let marks = |height: f64, is_marked: &dyn Fn(&Sample) -> bool| {
        let bar = |[left, right]: [f64; 2]| rectangle(Area::new(left, 18.0 - height / 2.0, right - left, height), 0.0);
        axis.spans(moment, is_marked).map(bar).collect()
    };
    drawing.path("mark-calm", marks(8.0, &|sample| sample.counts.succeeded > 0));
    drawing.path("mark-failing", marks(16.0, &fails));
    axis.finish(moment, drawing);
}
