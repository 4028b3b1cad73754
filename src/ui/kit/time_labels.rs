//! Formats speeds and times for the page's controls.

use netsplit_view::playback::pace::Speed;
pub(crate) use netsplit_view::text::describe::{format_duration, format_time};

/// Formats a playback speed: "story" for automatic pacing, or a factor such as "1/30 ×", "1/1.3 ×" or "2 ×".
pub(crate) fn speed(speed: Speed) -> String {
    let Speed::Fixed(rate) = speed else { return "story".to_owned() };
    match rate.sim_time_per_second().0 {
        us @ 1_000_000.. => match us / 100_000 {
            tenths if tenths % 10 == 0 || tenths >= 100 => format!("{} ×", tenths / 10),
            tenths => format!("{}.{} ×", tenths / 10, tenths % 10),
        },
        us => match 10_000_000 / us.max(1) {
            tenths if tenths % 10 == 0 || tenths >= 50 => format!("1/{} ×", (tenths + 5) / 10),
            tenths => format!("1/{}.{} ×", tenths / 10, tenths % 10),
        },
    }
}
