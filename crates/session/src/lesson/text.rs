//! The text of lessons as a small closed tree: the page needs no Markdown parser, and no text can inject markup.

use serde::{Deserialize, Serialize};

/// A block of lesson text: a paragraph, a list, or the separator before the text that appears once a step is done.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Block {
    Paragraph(Vec<TextSpan>),
    /// A bulleted list.
    Bullets(Vec<Vec<TextSpan>>),
    /// A list that is numbered from 1.
    Numbers(Vec<Vec<TextSpan>>),
    /// A separator. The text after it appears once the step is done.
    Break,
}

/// A piece of text within a line. Pieces do not nest.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TextSpan {
    Plain(String),
    /// Important.
    Strong(String),
    /// Emphasised.
    Em(String),
    /// A name from the program, or code.
    Code(String),
}

impl TextSpan {
    #[must_use]
    pub fn text(&self) -> &str {
        match self {
            Self::Plain(text) | Self::Strong(text) | Self::Em(text) | Self::Code(text) => text,
        }
    }
}

impl Block {
    /// The paragraph, or the items of the list.
    #[must_use]
    pub fn lines(&self) -> Vec<&[TextSpan]> {
        match self {
            Self::Paragraph(spans) => vec![spans],
            Self::Bullets(items) | Self::Numbers(items) => items.iter().map(Vec::as_slice).collect(),
            Self::Break => Vec::new(),
        }
    }
}

/// Splits a step's text into the part shown before the step is done and the part shown after.
#[must_use]
pub fn before_and_after(blocks: &[Block]) -> (&[Block], &[Block]) {
    match blocks.iter().position(|block| *block == Block::Break) {
        Some(at) => (&blocks[..at], &blocks[at + 1..]),
        None => (blocks, &[]),
    }
}

/// The text of a line, without formatting.
#[must_use]
pub fn plain_text(spans: &[TextSpan]) -> String {
    spans.iter().map(TextSpan::text).collect()
}

#[must_use]
pub fn words_in_line(spans: &[TextSpan]) -> usize {
    plain_text(spans).split_whitespace().count()
}

/// How many words some blocks have.
#[must_use]
pub fn words(blocks: &[Block]) -> usize {
    blocks.iter().flat_map(Block::lines).map(words_in_line).sum()
}
