//! A target: the parsers of one kind of input, each with its seeds.

use std::fs;
use std::path::Path;

/// Valid inputs for the fuzzer to start from.
pub(crate) type Seeds = Vec<Vec<u8>>;

/// The parsers of one kind of input. They share a corpus, in which an input's first byte chooses its parser: `a` the first.
pub(crate) struct Target {
    pub(crate) name: &'static str,
    pub(crate) parsers: &'static [Parser],
}

/// One way in which an input is read, such as a scenario's source or its compiled form.
pub(crate) struct Parser {
    pub(crate) name: &'static str,
    pub(crate) syntax: Syntax,
    pub(crate) seeds: fn() -> Seeds,
    /// Parses an input, and panics if the result breaks a rule.
    pub(crate) examine: fn(&[u8]),
}

/// Decides which mutations are likely to leave an input readable.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Syntax {
    Text,
    Binary,
}

const FIRST_LETTER: u8 = b'a';

impl Target {
    /// The index of the parser that an input's first byte chooses.
    pub(crate) fn parser_at(&self, letter: u8) -> usize {
        usize::from(letter.wrapping_sub(FIRST_LETTER)) % self.parsers.len()
    }

    pub(crate) fn examine(&self, input: &[u8]) {
        if let Some((letter, rest)) = input.split_first() {
            (self.parsers[self.parser_at(*letter)].examine)(rest);
        }
    }

    pub(crate) fn write_seeds(&self, folder: &Path) {
        for (letter, parser) in (FIRST_LETTER..).zip(self.parsers) {
            let seeds = (parser.seeds)();
            assert!(!seeds.is_empty(), "the parser `{}` has no seeds: have its files moved?", parser.name);
            for (number, seed) in seeds.iter().enumerate() {
                let file = folder.join(format!("{}-{number}", parser.name));
                fs::write(file, [&[letter], &seed[..]].concat()).expect("a seed can be written");
            }
        }
    }
}
