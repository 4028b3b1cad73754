//! Decimal numbers as exact multiples of a unit, without floating point.

/// Why a text is not a valid number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DecimalError {
    /// It is not written as digits with at most one point.
    Malformed,
    /// It has more decimal places than the unit can represent.
    TooFine,
    /// It does not fit in 64 bits.
    TooLarge,
}

/// The most decimal places that are parsed; more would be too fine for any unit.
const FRACTION_DIGITS: usize = 12;

/// Parses a decimal as a fixed-point integer: `1.5` with a scale of 1,000 is 1,500.
pub(crate) fn parse_fixed(text: &str, scale: u64) -> Result<u64, DecimalError> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let is_digits = |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if !is_digits(whole) || !is_digits(fraction) {
        return Err(DecimalError::Malformed);
    }
    let fraction = fraction.trim_end_matches('0');
    if fraction.len() > FRACTION_DIGITS {
        return Err(DecimalError::TooFine);
    }
    let whole: u64 = whole.parse().map_err(|_| DecimalError::TooLarge)?;
    let numerator =
        if fraction.is_empty() { 0 } else { fraction.parse::<u128>().map_err(|_| DecimalError::TooFine)? };
    let scaled = numerator * u128::from(scale);
    let denominator = 10_u128.pow(fraction.len() as u32);
    if !scaled.is_multiple_of(denominator) {
        return Err(DecimalError::TooFine);
    }
    let sum = u128::from(whole) * u128::from(scale) + scaled / denominator;
    u64::try_from(sum).map_err(|_| DecimalError::TooLarge)
}

/// Formats a fixed-point integer as the shortest decimal.
pub(crate) fn format_fixed(number: u64, scale: u64) -> String {
    let digits = scale.ilog10() as usize;
    let fraction = format!("{:0digits$}", number % scale);
    match fraction.trim_end_matches('0') {
        "" => format!("{}", number / scale),
        fraction => format!("{}.{fraction}", number / scale),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decimals_are_exact_or_rejected() {
        assert_eq!(parse_fixed("1.5", 1_000), Ok(1_500));
        assert_eq!(parse_fixed("0.0001", 10_000), Ok(1));
        assert_eq!(parse_fixed("007.10", 10), Ok(71));
        assert_eq!(parse_fixed("0.00001", 10_000), Err(DecimalError::TooFine));
        assert_eq!(parse_fixed("99999999999999999999", 1), Err(DecimalError::TooLarge));
        assert_eq!(parse_fixed("18446744073709551615", 10), Err(DecimalError::TooLarge));
        for text in ["", ".", "1.", ".5", "-1", "+1", "1e3", "1_000", "1.2.3", "inf", "１"] {
            assert_eq!(parse_fixed(text, 1_000), Err(DecimalError::Malformed), "{text}");
        }
        assert_eq!(parse_fixed(&format!("0.{}", "1".repeat(1_000)), 10), Err(DecimalError::TooFine));
    }

    #[test]
    fn formatting_and_parsing_round_trip() {
        for number in [0, 1, 10, 999, 1_000, 1_001, 12_340] {
            assert_eq!(parse_fixed(&format_fixed(number, 1_000), 1_000), Ok(number));
        }
    }
}
