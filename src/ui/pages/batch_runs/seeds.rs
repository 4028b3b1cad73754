//! Parses seeds as a user writes them: `7`, `0-39`, or `1, 5, 10-12`.

/// The most seeds in one batch. More are assumed to be a typo.
pub(super) const MAX_SEEDS: usize = 2_000;

/// Why a list of seeds is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum SeedsError {
    /// The text is empty.
    #[error("write a seed, such as 7, or a range, such as 0-39")]
    Empty,
    /// Not a number, or too large.
    #[error("“{0}” is not a seed: seeds are whole numbers from 0 to 4294967295")]
    InvalidSeed(String),
    /// A range from high to low.
    #[error("the range {0}-{1} runs backwards")]
    Backwards(u32, u32),
    /// More than `MAX_SEEDS` seeds.
    #[error("that is more than {MAX_SEEDS} seeds")]
    TooMany,
}

/// Parses a list of seeds and ranges, such as `1, 5, 10-12`, and keeps its order.
pub(super) fn parse(text: &str) -> Result<Vec<u32>, SeedsError> {
    let mut seeds = Vec::new();
    for part in text.split([',', ' ']).map(str::trim).filter(|part| !part.is_empty()) {
        let (first, last) = part.split_once('-').unwrap_or((part, part));
        let (first, last) = (number(first)?, number(last)?);
        if first > last {
            return Err(SeedsError::Backwards(first, last));
        }
        for seed in first..=last {
            if seeds.len() == MAX_SEEDS {
                return Err(SeedsError::TooMany);
            }
            seeds.push(seed);
        }
    }
    if seeds.is_empty() { Err(SeedsError::Empty) } else { Ok(seeds) }
}

/// Parses a single seed.
fn number(word: &str) -> Result<u32, SeedsError> {
    word.trim().parse().map_err(|_| SeedsError::InvalidSeed(word.to_owned()))
}
