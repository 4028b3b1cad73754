//! Notes and errors that advise changing an option. The command line names the flag, and the page offers a button.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::options::Adjustment;

/// A note on a verdict, or the reason why a file can't be checked. It is displayed as the command line words it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remark(Vec<Part>);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Part {
    Words(String),
    Either { command_line: String, page: String },
    Adjustment(Adjustment),
}

/// A piece of a remark on the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PagePart<'r> {
    Words(&'r str),
    /// A button that changes an option.
    Button(&'r Adjustment),
}

impl Remark {
    pub(crate) fn words(mut self, words: impl Into<String>) -> Self {
        self.0.push(Part::Words(words.into()));
        self
    }

    /// Adds words that differ between the command line and the page.
    pub(crate) fn either(mut self, command_line: impl Into<String>, page: impl Into<String>) -> Self {
        self.0.push(Part::Either { command_line: command_line.into(), page: page.into() });
        self
    }

    /// Adds the name of an option with its value.
    pub(crate) fn option(mut self, adjustment: Adjustment) -> Self {
        self.0.push(Part::Adjustment(adjustment));
        self
    }

    /// Adds the advice to use an option.
    pub(crate) fn advise(self, adjustment: Adjustment) -> Self {
        self.either("say ", "choose ").option(adjustment)
    }

    pub(crate) fn then(mut self, more: Self) -> Self {
        self.0.extend(more.0);
        self
    }

    pub fn on_page(&self) -> impl Iterator<Item = PagePart<'_>> {
        self.0.iter().map(|part| match part {
            Part::Words(words) | Part::Either { page: words, .. } => PagePart::Words(words),
            Part::Adjustment(adjustment) => PagePart::Button(adjustment),
        })
    }
}

impl From<String> for Remark {
    fn from(words: String) -> Self {
        Self::default().words(words)
    }
}

impl From<&str> for Remark {
    fn from(words: &str) -> Self {
        Self::default().words(words)
    }
}

impl fmt::Display for Remark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|part| match part {
            Part::Words(words) | Part::Either { command_line: words, .. } => f.write_str(words),
            Part::Adjustment(adjustment) => f.write_str(&adjustment.flag()),
        })
    }
}
