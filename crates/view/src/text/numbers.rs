//! Numbers as people read them.

/// Formats a number with thousands separators: "50,000", "13.9", "0.05". From 100 up it is rounded to an integer.
#[must_use]
pub fn format_number(number: f64) -> String {
    let step = match number {
        100.0.. => 100,
        10.0.. => 10,
        _ => 1,
    };
    let hundredths = ((number * 100.0 / step as f64 + 0.5) as u64).saturating_mul(step);
    let mut text = (hundredths / 100).to_string();
    for at in (1..text.len()).rev().skip(2).step_by(3) {
        text.insert(at, ',');
    }
    let fraction = format!(".{:02}", hundredths % 100);
    text + fraction.trim_end_matches('0').trim_end_matches('.')
}
