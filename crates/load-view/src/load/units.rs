//! Numbers as the load pages write them.

use netsplit_view::text::numbers::format_number;

/// Rounds a number to an integer, and formats it with thousands separators.
pub fn whole(number: f64) -> String {
    format_number(number.round())
}

/// Formats a rounded count with its noun, which gets an "s" unless the count is 1: "1 cell", "50 cells".
pub fn counted(count: f64, noun: &str) -> String {
    format!("{} {noun}{}", whole(count), if count.round() == 1.0 { "" } else { "s" })
}

/// A share from 0 to 1 as a whole percentage.
pub fn percent(share: f64) -> String {
    whole(share * 100.0) + "%"
}

/// A duration's number and unit: "26 ms", "3.6 s", "30 s", "4 min".
pub fn duration_parts(seconds: f64) -> (String, &'static str) {
    match seconds {
        ..0.9995 => (whole(seconds * 1e3), "ms"),
        ..10.0 => (format_number((seconds * 10.0).round() / 10.0), "s"),
        ..120.0 => (whole(seconds), "s"),
        _ => (whole(seconds / 60.0), "min"),
    }
}

/// Formats a duration, rounded and in a suitable unit: "26 ms", "3.6 s", "4 min".
pub fn duration(seconds: f64) -> String {
    let (number, unit) = duration_parts(seconds);
    format!("{number} {unit}")
}

/// The first of 1, 2, 5, 10, 20, 50 and so on that is at least `value`.
pub fn round_step(value: f64) -> f64 {
    let decades = std::iter::successors(Some(1.0_f64), |decade| Some(decade * 10.0)).take(12);
    decades.flat_map(|decade| [decade, 2.0 * decade, 5.0 * decade]).find(|step| *step >= value).unwrap_or(value)
}
