//! Reads a typed figure. Where a text has two plausible meanings, it asks instead of guessing.

use super::{FigureError, SCALES, TIMES, Unit};

/// No figure of a business is larger.
const LARGEST: f64 = 1e15;

/// Spaces and apostrophes, which only ever separate thousands.
const GROUPING: [char; 6] = [' ', '\u{a0}', '\u{202f}', '\'', '’', '_'];

impl Unit {
    /// Reads a figure such as "50M", "$1,200", "0,5", "20%" or "20 min".
    pub fn read(self, typed: &str) -> Result<f64, FigureError> {
        self.read_within(typed, (0.0, if self == Self::Share { 1.0 } else { LARGEST }))
    }

    /// Reads a figure that must lie between two limits.
    pub fn read_within(self, typed: &str, (min, max): (f64, f64)) -> Result<f64, FigureError> {
        match self.value_of(typed)? {
            value if value < min => Err(FigureError::TooSmall(self.write(min))),
            value if value > max => Err(FigureError::TooLarge(self.write(max))),
            value => Ok(value),
        }
    }

    fn unreadable(self) -> FigureError {
        let example = match self {
            Self::Dollars => "$1,200 or 50M",
            Self::Count => "6 or 5,000",
            Self::Share => "20%",
            Self::Time => "20 min",
        };
        FigureError::Unreadable { example }
    }

    fn value_of(self, typed: &str) -> Result<f64, FigureError> {
        let mut text = typed.trim().to_ascii_lowercase();
        if self == Self::Dollars {
            if text.contains(['€', '£', '¥', '₹']) {
                return Err(FigureError::Currency);
            }
            text = ["us$", "usd", "dollars", "$"].iter().fold(text, |text, sign| text.replacen(sign, "", 1));
        }
        if self == Self::Time {
            let words = [("half an ", "0.5 "), ("half a ", "0.5 "), ("an ", "1 "), ("a ", "1 ")];
            let spelled = words.iter().find_map(|(word, number)| Some(format!("{number}{}", text.strip_prefix(word)?)));
            text = spelled.unwrap_or(text);
        }
        let text = text.trim().trim_start_matches(['~', '≈', '+']).trim_start();
        if text.strip_prefix(['-', '−', '–', '(']).is_some_and(|rest| rest.contains(|it: char| it.is_ascii_digit()))
        {
            return Err(FigureError::Negative);
        }
        let is_number = |it: char| it.is_ascii_digit() || ['.', ','].contains(&it) || GROUPING.contains(&it);
        let (digits, suffix) = text.split_at(text.find(|it| !is_number(it)).unwrap_or(text.len()));
        let number = self.number(digits.trim(), !suffix.is_empty())?;
        match self {
            Self::Dollars if ["cent", "cents", "¢"].contains(&suffix) => Ok(number / 100.0),
            Self::Dollars | Self::Count => Ok(number * scale(suffix).ok_or_else(|| self.unreadable())?),
            Self::Share if suffix.is_empty() && number > 0.0 && number < 1.0 => {
                Err(FigureError::Ambiguous { one: self.write(number / 100.0), other: self.write(number) })
            }
            Self::Share if ["", "%", "percent", "per cent"].contains(&suffix) => Ok(number / 100.0),
            Self::Share => Err(self.unreadable()),
            Self::Time if suffix.is_empty() => Err(FigureError::NoUnit),
            Self::Time => Ok(number * seconds(suffix).ok_or_else(|| self.unreadable())?),
        }
    }

    /// Reads digits with separators. A comma before three digits separates thousands, as it does on the page. Any other
    /// single comma is a decimal comma.
    fn number(self, digits: &str, has_suffix: bool) -> Result<f64, FigureError> {
        let (whole, fraction) = match digits.rfind(['.', ',']) {
            None => (digits, ""),
            Some(at) => {
                let (before, mark, after) = (&digits[..at], &digits[at..=at], &digits[at + 1..]);
                let may_be_thousands = after.len() == 3 && is_first_group(before);
                if may_be_thousands && mark == "." && !has_suffix {
                    let (one, other) =
                        (format!("{before},{after}"), Self::Count.write(digits.parse().unwrap_or_default()));
                    return Err(FigureError::Ambiguous { one, other });
                }
                if before.contains(mark) || may_be_thousands && mark == "," { (digits, "") } else { (before, after) }
            }
        };
        let groups: Vec<&str> = whole.split(|it: char| !it.is_ascii_digit()).collect();
        let is_grouped = match &groups[..] {
            [first, rest @ ..] if !rest.is_empty() => is_first_group(first) && rest.iter().all(|it| it.len() == 3),
            _ => true,
        };
        let number = format!("{}.{fraction}", groups.concat()).parse().ok();
        number.filter(|_| is_grouped).ok_or_else(|| self.unreadable())
    }
}

/// Whether a number with separated thousands can begin like this.
fn is_first_group(digits: &str) -> bool {
    (1..=3).contains(&digits.len()) && !digits.starts_with('0') && digits.bytes().all(|it| it.is_ascii_digit())
}

/// What a suffix such as "m", "million" or "e6" multiplies by.
fn scale(suffix: &str) -> Option<f64> {
    if suffix.is_empty() {
        return Some(1.0);
    }
    if let Some(exponent) = suffix.strip_prefix('e').and_then(|it| it.parse::<i8>().ok()) {
        return Some(libm::pow(10.0, exponent.into()));
    }
    let is_named = |(_, letter, name, others): &&(f64, &str, &str, &[&str])| {
        letter.eq_ignore_ascii_case(suffix) || *name == suffix || others.contains(&suffix)
    };
    SCALES.iter().find(is_named).map(|it| it.0)
}

fn seconds(unit: &str) -> Option<f64> {
    TIMES.iter().find(|(_, one, many, others)| [*one, *many].contains(&unit) || others.contains(&unit)).map(|it| it.0)
}
