//! Numbers as users enter them, with decimals where the entered unit is coarser than the stored one.

use netsplit_sim::protocol::settings::{NumberLimits, Unit};

/// The number of decimals between the entered unit and the stored one.
fn decimal_places(unit: Unit) -> usize {
    match unit {
        Unit::Count(_) => 0,
        Unit::Milliseconds => 3,
        Unit::Seconds => 6,
        Unit::PerCent => 4,
    }
}

/// A number as it is entered: "150", "0.4".
pub(super) fn format_number(number: u64, unit: Unit) -> String {
    let places = decimal_places(unit);
    let unit = 10_u64.pow(places as u32);
    let fraction = format!("{:0places$}", number % unit);
    match fraction.trim_end_matches('0') {
        "" => (number / unit).to_string(),
        digits => format!("{}.{digits}", number / unit),
    }
}

/// Parses an entered number, and checks its range.
pub(super) fn parse_number(text: &str, NumberLimits { unit, min, max }: NumberLimits) -> Result<u64, String> {
    let places = decimal_places(unit);
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let is_number = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || whole.len() > 12 || !is_number(whole) || !is_number(fraction) {
        return Err("is not a number".to_owned());
    }
    if fraction.len() > places {
        return Err(if places == 0 {
            "is not a whole number".to_owned()
        } else {
            format!("has more than {places} decimals")
        });
    }
    let number = format!("{whole}{fraction:0<places$}").parse().map_err(|_| "is not a number".to_owned())?;
    if (min..=max).contains(&number) {
        Ok(number)
    } else {
        Err(format!("is not between {} and {}", format_number(min, unit), format_number(max, unit)))
    }
}
