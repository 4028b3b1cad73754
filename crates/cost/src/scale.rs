//! The logarithmic scale on which a price is dragged past its break-even.

use crate::two_digits;

/// The fewest powers of ten that a scale spans.
const DECADES_MIN: f64 = 3.0;

/// No price on a scale is nearer to an end than this factor.
const MARGIN: f64 = 3.0;

/// A scale from one power of ten to another.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Scale {
    first: f64,
    last: f64,
}

impl Scale {
    /// The shortest scale that has room for these prices. Zero has no place on it, and stands at its start.
    pub fn around(prices: impl IntoIterator<Item = f64>) -> Self {
        let prices: Vec<f64> = prices.into_iter().filter(|price| *price > 0.0).collect();
        let [least, most] = [f64::min, f64::max].map(|pick| prices.iter().copied().reduce(pick).unwrap_or(10.0));
        let first = libm::floor(libm::log10(least / MARGIN));
        Self { first, last: libm::ceil(libm::log10(most * MARGIN)).max(first + DECADES_MIN) }
    }

    /// Where a price is, from 0 to 1.
    #[must_use]
    pub fn place(self, price: f64) -> f64 {
        ((libm::log10(price) - self.first) / (self.last - self.first)).clamp(0.0, 1.0)
    }

    /// The price at a place, with two digits.
    #[must_use]
    pub fn price_at(self, place: f64) -> f64 {
        two_digits(libm::pow(10.0, self.first + place * (self.last - self.first)))
    }

    #[must_use]
    pub fn contains(self, price: f64) -> bool {
        (self.price_at(0.0)..=self.price_at(1.0)).contains(&price)
    }
}
