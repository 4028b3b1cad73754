//! Mutations that tend to keep an input readable. A changed byte in TOML is nearly always a syntax error, so libFuzzer's own
//! mutations would seldom reach the code that validates and runs a file.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use libfuzzer_sys::fuzzer_mutate;
use xxhash_rust::xxh64::xxh64;

use crate::target::{Parser, Syntax, Target};

/// Texts that are empty, or whose characters have several bytes or change their length with their case.
const ODD_WORDS: [&str; 8] = ["", " ", "é", "İ", "ß", "\u{1f600}", "\u{202e}", "-"];

/// Mutates the inputs of one target.
pub(crate) struct Mutator {
    target: &'static Target,
    /// For each parser.
    vocabularies: Vec<Vocabulary>,
}

/// The pieces of a parser's seeds.
#[derive(Default)]
struct Vocabulary {
    lines: Vec<String>,
    paragraphs: Vec<String>,
    words: Vec<String>,
    /// The lines by their first word, which is usually a key.
    lines_by_key: BTreeMap<String, Vec<String>>,
}

/// Random numbers from the seed that libFuzzer gives to each mutation.
struct Draws(u64);

impl Draws {
    fn below(&mut self, count: usize) -> usize {
        self.0 = xxh64(&self.0.to_le_bytes(), 0);
        self.0 as usize % count
    }

    fn one_of<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        (!items.is_empty()).then(|| items[self.below(items.len())].clone())
    }

    /// A number where limits tend to lie: a small one, or one at a power of two or ten.
    fn edge(&mut self) -> u64 {
        match self.below(4) {
            0 => self.below(12) as u64,
            1 => 10_u64.pow(self.below(20) as u32),
            2 => 1 << self.below(64),
            _ => u64::MAX >> [0, 1, 32, 33, 48, 56][self.below(6)],
        }
    }
}

impl Mutator {
    pub(crate) fn of(target: &'static Target) -> Self {
        Self { target, vocabularies: target.parsers.iter().map(Vocabulary::of).collect() }
    }

    /// Mutates the first `size` bytes of the buffer, and returns their new size. Leaves a third of the mutations to libFuzzer.
    pub(crate) fn mutate(&self, buffer: &mut [u8], size: usize, size_max: usize, seed: u32) -> usize {
        let mut draws = Draws(seed.into());
        let own = if draws.below(3) == 0 { None } else { self.mutated(&buffer[..size], &mut draws) };
        match own.filter(|input| input.len() <= size_max) {
            Some(input) => {
                buffer[..input.len()].copy_from_slice(&input);
                input.len()
            }
            None => fuzzer_mutate(buffer, size, size_max),
        }
    }

    fn mutated(&self, input: &[u8], draws: &mut Draws) -> Option<Vec<u8>> {
        let (letter, body) = input.split_first()?;
        let at = self.target.parser_at(*letter);
        let (range, new) = match self.target.parsers[at].syntax {
            Syntax::Binary => other_varint(body, draws)?,
            Syntax::Text => {
                let (range, new) = self.vocabularies[at].edit(str::from_utf8(body).ok()?, draws)?;
                (range, new.into_bytes())
            }
        };
        Some([&[*letter], &body[..range.start], &new, &body[range.end..]].concat())
    }
}

/// Replaces one integer of a packed value. Each byte has seven bits of it, and a top bit that says whether more follow.
fn other_varint(bytes: &[u8], draws: &mut Draws) -> Option<(Range<usize>, Vec<u8>)> {
    let is_last = |byte: &u8| *byte < 0x80;
    let at = draws.below(bytes.len().max(1));
    let start = bytes[..at].iter().rposition(is_last).map_or(0, |before| before + 1);
    let end = at + bytes[at..].iter().position(is_last)? + 1;
    let (mut number, mut new) = (draws.edge(), Vec::new());
    while number >= 0x80 {
        new.push(number as u8 | 0x80);
        number >>= 7;
    }
    new.push(number as u8);
    Some((start..end, new))
}

impl Vocabulary {
    fn of(parser: &Parser) -> Self {
        if parser.syntax == Syntax::Binary {
            return Self::default();
        }
        let texts: Vec<String> = (parser.seeds)().into_iter().filter_map(|seed| String::from_utf8(seed).ok()).collect();
        let distinct = |pieces: fn(&str) -> Vec<&str>| -> Vec<String> {
            let all: BTreeSet<&str> = texts.iter().flat_map(|text| pieces(text)).collect();
            all.into_iter().map(str::to_owned).collect()
        };
        let lines = distinct(|text| text.split_inclusive('\n').collect());
        let mut lines_by_key = BTreeMap::<_, Vec<_>>::new();
        lines.iter().for_each(|line| lines_by_key.entry(key_of(line).to_owned()).or_default().push(line.clone()));
        Self {
            lines,
            paragraphs: distinct(|text| text.split_inclusive("\n\n").collect()),
            words: distinct(|text| text.split(|letter| !is_in_word(letter)).collect()),
            lines_by_key,
        }
    }

    /// A part of the text, and what to put in its place.
    fn edit(&self, text: &str, draws: &mut Draws) -> Option<(Range<usize>, String)> {
        let line = draws.one_of(&ranges(text, text.split_inclusive('\n')))?;
        let before = line.start..line.start;
        let runs_of = |is_in: fn(char) -> bool| ranges(text, text.split(|letter| !is_in(letter)));
        Some(match draws.below(12) {
            0..4 => (draws.one_of(&runs_of(|letter| letter.is_ascii_digit()))?, draws.edge().to_string()),
            4 => (draws.one_of(&runs_of(is_in_word))?, draws.one_of(&self.words)?),
            5 => (draws.one_of(&runs_of(is_in_word))?, draws.one_of(&ODD_WORDS)?.to_owned()),
            6 => (line.clone(), draws.one_of(self.lines_by_key.get(key_of(&text[line]))?)?),
            7 => (line, String::new()),
            8 => (before, draws.one_of(&self.lines)?),
            9 => (before, text[draws.one_of(&ranges(text, text.split_inclusive('\n')))?].to_owned()),
            10 => (draws.one_of(&ranges(text, text.split_inclusive("\n\n")))?, String::new()),
            _ => {
                let start = draws.one_of(&ranges(text, text.split_inclusive("\n\n")))?.start;
                (start..start, draws.one_of(&self.paragraphs)?)
            }
        })
    }
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || matches!(letter, '_' | '-')
}

fn key_of(line: &str) -> &str {
    line.split(|letter| !is_in_word(letter)).find(|word| !word.is_empty()).unwrap_or_default()
}

/// Where the pieces of a text lie in it, except empty ones.
fn ranges<'t>(text: &'t str, pieces: impl Iterator<Item = &'t str>) -> Vec<Range<usize>> {
    let range = |piece: &str| {
        let start = piece.as_ptr().addr() - text.as_ptr().addr();
        start..start + piece.len()
    };
    pieces.filter(|piece| !piece.is_empty()).map(range).collect()
}
