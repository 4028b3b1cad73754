//! The site's glossary, from `assets/glossary.tsv`, and where a lesson first uses each of its terms.

use std::cmp::Reverse;

use netsplit_session::lesson::Lesson;
use netsplit_session::lesson::text::{Block, TextSpan, before_and_after};

const GLOSSARY_TSV: &str = include_str!("../../../assets/glossary.tsv");

/// A term of the field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    pub name: &'static str,
    /// Its other names and forms, except those that only add an "s".
    pub forms: Vec<&'static str>,
    /// The id of the lesson that teaches it.
    pub lesson: &'static str,
    pub meaning: &'static str,
}

impl Term {
    /// Whether a text uses it, in any of its forms.
    #[must_use]
    pub fn is_in(&self, text: &str) -> bool {
        let starts = text.char_indices().map(|(at, _)| at).filter(|at| !text[..*at].ends_with(is_in_word));
        let forms = || [self.name].into_iter().chain(self.forms.iter().copied());
        starts.into_iter().any(|at| forms().any(|form| leading_len(&text[at..], form).is_some()))
    }
}

/// Every term of the glossary.
#[must_use]
pub fn terms() -> Vec<Term> {
    let term = |row: &'static str| {
        let mut cells = row.split('\t');
        let (name, forms) = (cells.next()?, cells.next()?.split(", ").filter(|form| !form.is_empty()).collect());
        Some(Term { name, forms, lesson: cells.next()?, meaning: cells.next()? })
    };
    GLOSSARY_TSV.lines().skip(1).filter_map(term).collect()
}

/// The meaning of the term with this name; empty if there is none.
#[must_use]
pub fn meaning(name: &str) -> &'static str {
    terms().iter().find(|term| term.name == name).map_or("", |term| term.meaning)
}

/// Goes through a lesson's text in reading order, and finds the first use of each term.
#[derive(Clone, Debug, Default)]
pub struct TermFinder {
    terms: Vec<Sought>,
}

/// A glossary term to look for in a lesson's text: its spellings, its definition, and whether it has occurred yet.
#[derive(Clone, Debug)]
struct Sought {
    forms: Vec<String>,
    meaning: Vec<TextSpan>,
    is_used: bool,
}

impl TermFinder {
    /// For the text of the step at index `step`. The site's terms are explained once in a lesson. The lesson's own terms
    /// take precedence, and are explained once in each step.
    #[must_use]
    pub fn at_step(lesson: &Lesson, step: usize) -> Self {
        let own = lesson.glossary.iter().map(|entry| (vec![entry.word.clone()], entry.meaning.clone()));
        let shared = terms().into_iter().map(|term| {
            let forms = [term.name].into_iter().chain(term.forms).map(str::to_owned).collect();
            (forms, vec![TextSpan::Plain(term.meaning.to_owned())])
        });
        let terms = own.chain(shared).map(|(forms, meaning)| Sought { forms, meaning, is_used: false }).collect();
        let mut finder = Self { terms };
        lesson.steps.iter().take(step).for_each(|earlier| finder.skip(&earlier.say));
        finder.terms.iter_mut().take(lesson.glossary.len()).for_each(|term| term.is_used = false);
        finder
    }

    /// For the text that appears once the step at index `step` is done.
    #[must_use]
    pub fn after_step(lesson: &Lesson, step: usize) -> Self {
        let mut finder = Self::at_step(lesson, step);
        finder.skip(before_and_after(&lesson.steps[step].say).0);
        finder
    }

    /// Marks the terms that occur in `blocks` as used, so that later text doesn't explain them again.
    fn skip(&mut self, blocks: &[Block]) {
        for span in blocks.iter().flat_map(Block::lines).flatten() {
            self.split(span);
        }
    }

    /// Divides the text of a span into pieces. A piece that is the first use of a term comes with its meaning.
    pub fn split<'a>(&mut self, span: &'a TextSpan) -> Vec<(&'a str, Option<Vec<TextSpan>>)> {
        let (text, is_code) = (span.text(), matches!(span, TextSpan::Code(_)));
        let (mut pieces, mut written, mut read) = (Vec::new(), 0, 0);
        for (at, _) in text.char_indices() {
            if is_code || at < read || text[..at].ends_with(is_in_word) {
                continue;
            }
            let Some((term, len)) = self.longest_at(&text[at..]) else { continue };
            read = at + len;
            if !std::mem::replace(&mut term.is_used, true) {
                pieces.extend([(&text[written..at], None), (&text[at..read], Some(term.meaning.clone()))]);
                written = read;
            }
        }
        pieces.push((&text[written..], None));
        pieces.retain(|(piece, _)| !piece.is_empty());
        pieces
    }

    /// The longest term that `text` begins with, and its length there.
    fn longest_at(&mut self, text: &str) -> Option<(&mut Sought, usize)> {
        let found = self.terms.iter_mut().filter_map(|term| {
            let len = term.forms.iter().filter_map(|form| leading_len(text, form)).max()?;
            Some((term, len))
        });
        found.min_by_key(|(_, len)| Reverse(*len))
    }
}

/// Whether a character can be part of a word: a letter, a digit or a hyphen.
fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '-'
}

/// The length of `form` or its plural at the start of `text`, as a whole word. Only the first letter may differ in case,
/// so that "base" isn't BASE.
fn leading_len(text: &str, form: &str) -> Option<usize> {
    let start = text.get(..form.len())?;
    let is_same = start == form || start.eq_ignore_ascii_case(form) && start.get(1..) == form.get(1..);
    let len = form.len() + usize::from(text[form.len()..].starts_with('s'));
    (is_same && !form.is_empty() && !text[len..].starts_with(is_in_word)).then_some(len)
}
