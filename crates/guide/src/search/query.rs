//! What a user typed, as weighted terms: without fillers, and widened by synonyms.

use std::collections::BTreeSet;
use std::ops::Range;

use super::words::{is_filler, is_typo_of, pairs, split, stem, stems};
use super::{IN_ALIAS, SearchIndex};

/// Rows of what users type and what the texts call it.
const SYNONYMS_TSV: &str = include_str!("../../../../assets/synonyms.tsv");
/// What a synonym counts for, compared with the word itself.
pub(super) const SYNONYM: f32 = 0.85;
/// What a pair of neighbouring words counts for, on top of the two words.
const PAIR: f32 = 0.5;
/// What a word counts for if it is in no title. However rare, it is unlikely to be the subject.
const INCIDENTAL: f32 = 0.6;
/// The weight of a word that no document has: that of a fairly rare one.
const UNKNOWN_WEIGHT: f32 = 3.5;
/// Further words are ignored.
const MAX_WORDS: usize = 40;

/// A word or a pair of words in the query.
pub(super) struct Term {
    pub(super) weight: f32,
    /// How strongly each document has it, or a synonym of it.
    pub(super) strengths: Vec<f32>,
}

/// A parsed search query: its words and pairs of adjacent words, weighted and matched against every document.
#[derive(Default)]
pub(super) struct Query {
    pub(super) words: Vec<Term>,
    pub(super) pairs: Vec<Term>,
    /// The stems of the words and of their synonyms.
    pub(super) stems: BTreeSet<String>,
    pub(super) unknown_words: Vec<String>,
}

impl Query {
    /// Parses the first `MAX_WORDS` words of a query: drops stop words, adds synonyms, guesses at words that no
    /// document has, and weights each term by its rarity in `index`.
    pub(super) fn parse(text: &str, index: &SearchIndex) -> Self {
        let typed: Vec<String> = split(text).take(MAX_WORDS).collect();
        let mut query = Self::default();
        let mut found: Vec<Vec<f32>> = typed.iter().map(|word| index.strengths(&stem(word))).collect();
        for (span, synonym) in synonyms(&typed) {
            let strengths = phrase_strengths(synonym, index);
            query.stems.extend(stems(synonym));
            found[span].iter_mut().for_each(|own| raise(own, &strengths, SYNONYM));
        }
        let kept: Vec<usize> = (0..typed.len()).filter(|at| !is_filler(&typed[*at])).collect();
        for (neighbours, pair) in kept.windows(2).zip(pairs(&typed.join(" "))) {
            let strengths = index.strengths(&pair);
            for at in neighbours {
                raise(&mut found[*at], &strengths, 1.0);
            }
            query.pairs.extend(rarity(&strengths).map(|weight| Term { weight: weight * PAIR, strengths }));
        }
        for (word, mut strengths) in typed.iter().zip(found).filter(|(word, _)| !is_filler(word)) {
            query.stems.insert(stem(word));
            if rarity(&strengths).is_none() {
                for guess in guesses(word, index) {
                    raise(&mut strengths, &index.strengths(guess), 1.0);
                    query.stems.insert(guess.clone());
                }
            }
            let is_subject = strengths.iter().any(|strength| *strength >= IN_ALIAS * SYNONYM);
            let weight = rarity(&strengths).map(|weight| if is_subject { weight } else { weight * INCIDENTAL });
            query.unknown_words.extend(weight.is_none().then(|| word.clone()));
            query.words.push(Term { weight: weight.unwrap_or(UNKNOWN_WEIGHT), strengths });
        }
        query
    }
}

/// Raises each strength to at least `factor` times the other.
fn raise(own: &mut [f32], other: &[f32], factor: f32) {
    for (own, other) in own.iter_mut().zip(other) {
        *own = own.max(other * factor);
    }
}

/// A term's inverse document frequency. `None` if no document has it.
fn rarity(strengths: &[f32]) -> Option<f32> {
    let count = strengths.iter().filter(|strength| **strength > 0.0).count();
    (count > 0).then(|| libm::logf(1.0 + strengths.len() as f32 / (count as f32 + 2.0)))
}

/// How strongly each document has all the words of a phrase, side by side.
fn phrase_strengths(phrase: &str, index: &SearchIndex) -> Vec<f32> {
    let terms = Some(pairs(phrase)).filter(|pairs| !pairs.is_empty()).unwrap_or_else(|| stems(phrase));
    let weaker = |one: Vec<f32>, other: Vec<f32>| one.iter().zip(other).map(|(one, other)| one.min(other)).collect();
    terms.iter().map(|term| index.strengths(term)).reduce(weaker).unwrap_or_default()
}

/// Each run of typed words that the table of synonyms lists, with each phrase that it stands for. Spaces don't matter,
/// so `readConcern` is "read concern".
fn synonyms(typed: &[String]) -> Vec<(Range<usize>, &'static str)> {
    let spans = (0..typed.len()).flat_map(|from| (from + 1..=typed.len().min(from + 6)).map(move |to| from..to));
    let spans: Vec<(String, Range<usize>)> = spans.map(|span| (stem(&typed[span.clone()].concat()), span)).collect();
    let mut found = Vec::new();
    for (keys, meanings) in SYNONYMS_TSV.lines().filter_map(|row| row.split_once('\t')) {
        let keys: Vec<String> = keys.split(',').map(|key| stem(&split(key).collect::<String>())).collect();
        for (_, span) in spans.iter().filter(|(joined, _)| keys.contains(joined)) {
            found.extend(meanings.split(',').map(|meaning| (span.clone(), meaning)));
        }
    }
    found
}

/// The words in titles that an unknown word may be the beginning or a misspelling of.
fn guesses<'a>(word: &str, index: &'a SearchIndex) -> BTreeSet<&'a String> {
    let own = stem(word);
    let is_meant = |known: &&String| {
        let is_unfinished = word.len() >= 4 && known.starts_with(word);
        let has_odd_ending = known.len() >= 6 && word.starts_with(known.as_str()) && word.len() <= known.len() + 4;
        is_unfinished || has_odd_ending || (own.len() >= 6 && is_typo_of(&own, known))
    };
    index.names.iter().flatten().flatten().filter(is_meant).collect()
}
