//! Normalizes event timestamps to nanoseconds, whatever format they were recorded in. Does not order events.

use netsplit_check::{Datum, EventLine};

use crate::options::TimeUnit;

/// The number of nanoseconds in a second.
const NANOSECONDS: i128 = 1_000_000_000;

/// Converts all timestamps to nanoseconds and clears those that can't be parsed.
///
/// Integers are nanoseconds unless a unit is given. If any timestamp has a fraction, all are taken as seconds, like
/// Python's `time.time()`. Other strings are parsed as a date and time.
pub(super) fn normalize_times(events: &mut [(usize, EventLine)], unit: Option<TimeUnit>) {
    let has_fractions = events.iter().any(|(_, event)| matches!(event.time, Datum::Real(_)));
    let unit = unit.map_or(if has_fractions { NANOSECONDS } else { 1 }, TimeUnit::nanoseconds);
    for (_, event) in events {
        let moment = match &event.time {
            Datum::Int(number) => number.checked_mul(unit),
            Datum::Real(bits) => Some((f64::from_bits(*bits) * unit as f64).round() as i128),
            Datum::Text(text) => match text.parse::<i128>() {
                Ok(number) => number.checked_mul(unit),
                Err(_) => parse_datetime(text),
            },
            _ => None,
        };
        event.time = moment.map_or(Datum::Nil, Datum::Int);
    }
}

/// Parses a date with a time of day, such as `2026-02-03T10:11:12.345+01:00`, as nanoseconds since 1970. Without a zone it is UTC.
fn parse_datetime(text: &str) -> Option<i128> {
    let (date, rest) = text.trim().split_at_checked(10)?;
    let mut date = date.splitn(3, '-').map(|part| part.parse::<i128>().ok());
    let days = days_since_epoch(date.next()??, date.next()??, date.next()??)?;
    let rest = rest.strip_prefix(['T', 't', ' '])?;
    let is_of_zone = |letter: char| !letter.is_ascii_digit() && !matches!(letter, ':' | '.' | ',');
    let (clock, zone) = rest.split_at(rest.find(is_of_zone).unwrap_or(rest.len()));
    let (clock, fraction) = clock.split_once(['.', ',']).unwrap_or((clock, ""));
    let mut clock = clock.splitn(3, ':').map(|part| part.parse::<i128>().ok());
    let seconds = clock.next()?? * 3_600 + clock.next()?? * 60 + clock.next().unwrap_or(Some(0))?;
    let fraction: i128 = format!("{fraction:0<9}").get(..9)?.parse().ok()?;
    Some((days * 86_400 + seconds - utc_offset(zone.trim())?) * NANOSECONDS + fraction)
}

/// How many seconds a zone is ahead of UTC: `Z`, `+01:00`, `+0100` or `+01`.
fn utc_offset(zone: &str) -> Option<i128> {
    if zone.is_empty() || zone.eq_ignore_ascii_case("Z") || zone == "UTC" {
        return Some(0);
    }
    let digits = zone.strip_prefix(['+', '-'])?.replace(':', "");
    let hours: i128 = digits.get(..2)?.parse().ok()?;
    let minutes: i128 = if digits.len() > 2 { digits[2..].parse().ok()? } else { 0 };
    let seconds = hours * 3_600 + minutes * 60;
    Some(if zone.starts_with('-') { -seconds } else { seconds })
}

/// Days since 1970 in the Gregorian calendar. Years are counted from March, so that a leap day is the last of its year.
fn days_since_epoch(year: i128, month: i128, day: i128) -> Option<i128> {
    if !(1..=12).contains(&month) || !(1..=31).contains(&day) {
        return None;
    }
    let year = if month > 2 { year } else { year - 1 };
    let since_march = (month + 9) % 12;
    let leaps = year.div_euclid(4) - year.div_euclid(100) + year.div_euclid(400);
    Some(year * 365 + leaps + (since_march * 153 + 2) / 5 + day - 1 - 719_468)
}
