//! The example that the user chose and the figures that they changed, as an address or a command line gives them.

use crate::{Assumption, Assumptions, Business, ByKind, FigureError, Kind};

/// The parameters that aren't figures.
const BUSINESS: &str = "business";
const NEVER: &str = "never";

/// A business, with the user's figures in place of the example's.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Inputs {
    pub business: Business,
    pub assumed: Assumptions,
}

/// Why a named value can't be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InputError {
    #[error("The business must be cart, checkout, ad-budget or feed.")]
    Business,
    #[error("Only lost-write and stale-read can be ruled out.")]
    Never,
    #[error("{name}: {problem}", name = .0.meaning(), problem = .1)]
    Figure(Assumption, FigureError),
}

impl Default for Inputs {
    fn default() -> Self {
        Self::example(Business::Checkout)
    }
}

impl Inputs {
    #[must_use]
    pub fn example(business: Business) -> Self {
        Self { business, assumed: business.assumptions() }
    }

    /// Reads named values, and ignores names that aren't its own. A value with an error is left at the example's.
    #[must_use]
    pub fn read(pairs: &[(String, String)]) -> (Self, Vec<InputError>) {
        let named = |name: &'static str| pairs.iter().filter(move |it| it.0 == name).map(|it| it.1.trim());
        let mut errors = Vec::new();
        let mut inputs = Self::default();
        for word in named(BUSINESS) {
            match Business::all().find(|it| it.word().eq_ignore_ascii_case(word)) {
                Some(business) => inputs = Self::example(business),
                None => errors.push(InputError::Business),
            }
        }
        for word in named(NEVER).flat_map(|words| words.split(',')) {
            match Kind::ALL.into_iter().find(|kind| Assumption::price_of(*kind).word() == word.trim()) {
                Some(kind) => inputs.assumed.never[kind] = true,
                None => errors.push(InputError::Never),
            }
        }
        // Figures are checked together, because two of them limit each other.
        let mut typed: Vec<_> = Assumption::all().filter_map(|it| Some((it, named(it.word()).next_back()?))).collect();
        loop {
            match inputs.assumed.with_typed(typed.iter().copied()) {
                Ok(assumed) => return (Self { assumed, ..inputs }, errors),
                Err((assumption, error)) => {
                    typed.retain(|it| it.0 != assumption);
                    errors.push(InputError::Figure(assumption, error));
                }
            }
        }
    }

    /// The named values that `read` turns back into these inputs.
    #[must_use]
    pub fn pairs(&self) -> Vec<(&'static str, String)> {
        let edited = Assumption::all().filter(|it| self.is_edited(*it)).map(|it| (it.word(), self.assumed.text(it)));
        let never = self.ruled_out().map(|kind| (NEVER, Assumption::price_of(kind).word().to_owned()));
        [(BUSINESS, self.business.word().to_owned())].into_iter().chain(edited).chain(never).collect()
    }

    /// Whether a figure differs from the example's.
    #[must_use]
    pub fn is_edited(&self, assumption: Assumption) -> bool {
        self.assumed.text(assumption) != self.business.assumptions().text(assumption)
    }

    #[must_use]
    pub fn has_edits(&self) -> bool {
        Assumption::all().any(|it| self.is_edited(it)) || self.assumed.never != ByKind::default()
    }

    /// The kinds of request that must never be wrong.
    pub fn ruled_out(&self) -> impl Iterator<Item = Kind> + use<> {
        let never = self.assumed.never;
        Kind::ALL.into_iter().filter(move |kind| never[*kind])
    }
}
