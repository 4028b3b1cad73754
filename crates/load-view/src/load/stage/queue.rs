//! A queue as squares, which fill from the serving end on the right. Requests whose clients have timed out are hollow.

use crate::load::drawing::{Area, Drawing, rectangle};
use crate::load::units::round_step;

/// The most squares that one queue is drawn with. In a longer queue, each stands for several requests.
const SQUARES_MAX: usize = 150;

/// The scale and extent of a queue's squares as drawn, for placing labels around them.
pub(in crate::load) struct Filled {
    /// How many requests one square stands for.
    pub(super) scale: f64,
    /// The x coordinate of the left end of all squares.
    pub(super) start: f64,
    /// The x coordinate of the left end of the hollow squares, which are the expired requests.
    pub(super) expired_start: f64,
}

/// Draws `queued` requests as squares in `rows` rows, filling `inside` from the right, and returns their scale and
/// extent. The `expired` ones among them are hollow and rightmost, and the rest get the CSS class `class`.
pub(in crate::load) fn draw(
    drawing: &mut Drawing,
    inside: Area,
    rows: usize,
    [queued, expired]: [u32; 2],
    class: &'static str,
) -> Filled {
    let columns = ((inside.width / 13.4) as usize).clamp(1, SQUARES_MAX / rows);
    let pitch = (inside.width / columns as f64, inside.height / rows as f64);
    let scale = round_step(f64::from(queued) / (rows * columns) as f64);
    let all = (f64::from(queued) / scale).ceil() as usize;
    let hollow = ((f64::from(expired) / scale).round() as usize).min(all - usize::from(queued > expired));
    let hollow = if queued == expired { all } else { hollow };
    let left = |columns: usize| inside.right() - pitch.0 * columns as f64;
    let square = |at: usize| {
        let (width, height) = ((pitch.0 - 3.0).min(10.0), (pitch.1 - 2.0).min(10.0));
        let y = inside.y + pitch.1 * ((at % rows) as f64 + 0.5) - height / 2.0;
        rectangle(Area::new(left(at / rows + 1) + (pitch.0 - width) / 2.0, y, width, height), 2.5)
    };
    drawing.path("expired", (0..hollow).map(square).collect());
    drawing.path(class, (hollow..all).map(square).collect());
    Filled { scale, start: left(all.div_ceil(rows)), expired_start: left(hollow.div_ceil(rows)) }
}
