//! Writes figures. A result is rounded to two digits, because its assumptions are no better than that. An assumption is
//! written in full, so that it reads back the same.

use super::{SCALES, TIMES, Unit};

/// The digits of an assumption that are kept.
const TYPED_DIGITS: i32 = 9;

/// Rounds to two significant digits.
#[must_use]
pub fn two_digits(value: f64) -> f64 {
    rounded(value, 2)
}

/// A result in dollars: "$0.25", "$15,000", "$1.8M".
#[must_use]
pub fn dollars(value: f64) -> String {
    Unit::Dollars.write(two_digits(value))
}

/// A count of things: "530", "216,000" as "220,000", "1.3 million".
#[must_use]
pub fn amount(value: f64) -> String {
    let value = two_digits(value);
    match large_scale(value) {
        Some((scale, _, name, _)) => format!("{} {name}", decimal(value / scale)),
        None => decimal(value),
    }
}

/// A share as "40%" or "0.012%".
#[must_use]
pub fn percent(share: f64) -> String {
    Unit::Share.write(two_digits(share))
}

/// A latency as "299 ms", or below 10 ms with two digits.
#[must_use]
pub fn milliseconds(ms: f64) -> String {
    format!("{} ms", decimal(if ms < 10.0 { two_digits(ms) } else { libm::round(ms) }))
}

impl Unit {
    /// Writes a figure so that `read` gives it back.
    #[must_use]
    pub fn write(self, value: f64) -> String {
        match self {
            Self::Dollars => {
                let text = short(value);
                let lacks_cents = value < 1e6 && text.split_once('.').is_some_and(|(_, cents)| cents.len() == 1);
                format!("${text}{}", if lacks_cents { "0" } else { "" })
            }
            Self::Count => short(value),
            Self::Share => format!("{}%", decimal(value * 100.0)),
            Self::Time => time(value),
        }
    }

    /// Writes a computed figure with two digits.
    #[must_use]
    pub fn write_roughly(self, value: f64) -> String {
        match self {
            Self::Time => {
                let unit = units_of_time().find(|it| it.0 <= value).map_or(1.0, |it| it.0);
                time(two_digits(value / unit) * unit)
            }
            _ => self.write(two_digits(value)),
        }
    }
}

/// The units in which times are written, from the largest down. Weeks and months are only read.
fn units_of_time() -> impl Iterator<Item = (f64, &'static str, &'static str)> {
    TIMES.iter().rev().filter(|it| !["week", "month"].contains(&it.1)).map(|it| (it.0, it.1, it.2))
}

/// A time in the largest unit in which it needs at most one decimal.
fn time(seconds: f64) -> String {
    let fits = |unit: f64| unit <= seconds && rounded(seconds / unit * 10.0, TYPED_DIGITS).fract() == 0.0;
    let (unit, one, many) = units_of_time().find(|it| fits(it.0)).unwrap_or((1.0, "s", "s"));
    let number = decimal(seconds / unit);
    format!("{number} {}", if number == "1" { one } else { many })
}

fn large_scale(value: f64) -> Option<(f64, &'static str, &'static str, &'static [&'static str])> {
    SCALES.iter().skip(1).rfind(|it| it.0 <= value).copied()
}

/// A number with a letter for millions and more.
fn short(value: f64) -> String {
    if let Some((scale, letter, ..)) = large_scale(value) {
        return format!("{}{letter}", decimal(value / scale));
    }
    let text = decimal(value);
    // "1.125" could be read as thousands.
    let is_ambiguous =
        value >= 1.0 && text.split_once('.').is_some_and(|(whole, rest)| whole.len() <= 3 && rest.len() == 3);
    if is_ambiguous { text + "0" } else { text }
}

/// The power of ten of a number's first digit.
fn magnitude(value: f64) -> i32 {
    if value > 0.0 && value.is_finite() { libm::floor(libm::log10(value)) as i32 } else { 0 }
}

fn rounded(value: f64, digits: i32) -> f64 {
    let shift = digits - 1 - magnitude(value);
    // Whole powers of ten are exact, and their reciprocals aren't.
    let power = libm::pow(10.0, shift.abs().into());
    if shift >= 0 { libm::round(value * power) / power } else { libm::round(value / power) * power }
}

/// A number with separated thousands, and without zeros at the end of its fraction.
fn decimal(value: f64) -> String {
    let decimals = (TYPED_DIGITS - 1 - magnitude(value)).clamp(0, 15) as usize;
    let text = format!("{value:.decimals$}");
    let (whole, fraction) = text.split_once('.').unwrap_or((&text, ""));
    let mut written = whole.to_owned();
    for at in (1..whole.len()).rev().skip(2).step_by(3) {
        written.insert(at, ',');
    }
    match fraction.trim_end_matches('0') {
        "" => written,
        fraction => format!("{written}.{fraction}"),
    }
}
