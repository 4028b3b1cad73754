//! Replaces what a section repeats of an earlier one with a link: the whole section, some of its keys, or a list of keywords.

use std::collections::BTreeMap;
use std::mem;

use super::section::{Row, Section, SharedKeys};

/// A shorter passage is repeated, because reading it again is quicker than following a link.
const WORDS_WORTH_A_LINK: usize = 30;

/// Introduces the changes to each protocol's settings. The lesson reference says it once for all of them, under "Every key".
const PROTOCOL_CHANGE: &str = "Changes to its settings. Omitted ones keep the scenario's values, or their defaults if the \
                               scenario runs a different protocol.";

pub(super) fn remove_repetition(sections: &mut Vec<Section>) {
    // Redirecting the links to one copy can make the sections that have those links equal too.
    while let Some(duplicate) = find_duplicate(sections) {
        remove_duplicate(sections, &duplicate);
    }
    for index in 0..sections.len() {
        let (earlier, rest) = sections.split_at_mut(index);
        share_keys(&mut rest[0], earlier);
    }
    list_keywords_once(sections);
}

/// The indexes of two sections that say the same.
struct Duplicate {
    original: usize,
    copy: usize,
}

fn find_duplicate(sections: &[Section]) -> Option<Duplicate> {
    sections.iter().enumerate().find_map(|(copy, section)| {
        let says_the_same = |earlier: &Section| {
            earlier.rows == section.rows
                && (section.introduction == earlier.introduction || section.introduction == PROTOCOL_CHANGE)
        };
        Some(Duplicate { original: sections[..copy].iter().position(says_the_same)?, copy })
    })
}

fn remove_duplicate(sections: &mut Vec<Section>, duplicate: &Duplicate) {
    let new = sections[duplicate.original].link_as_type();
    let old = sections.remove(duplicate.copy).link_as_type();
    for section in sections {
        section.introduction = section.introduction.replace(&old, &new);
        for row in &mut section.rows {
            row.value = row.value.replace(&old, &new);
        }
    }
}

/// Whether a section has a row for this key. The rule for alternatives may differ, because shared keys state their own.
fn describes(section: &Section, row: &Row) -> bool {
    section.rows.iter().any(|other| {
        let has_same_default = other.default == row.default || other.rule().is_some() && row.rule().is_some();
        other.key == row.key && other.value == row.value && other.meaning == row.meaning && has_same_default
    })
}

/// Links keys to the earlier sections that print them, so that no reader has to follow a second link.
fn share_keys(section: &mut Section, earlier: &[Section]) {
    loop {
        let shared_words = |other: &Section| -> usize {
            section.rows.iter().filter(|row| describes(other, row)).map(Row::word_count).sum()
        };
        let is_worth_a_link = |other: &&Section| {
            shared_words(other) >= WORDS_WORTH_A_LINK || !other.rows.is_empty() && other.rows == section.rows
        };
        // Of equal candidates `max_by_key` takes the last, and the most basic one should win.
        let Some(best) = earlier.iter().rev().filter(is_worth_a_link).max_by_key(|other| shared_words(other)) else {
            return;
        };
        let (rows, own) = mem::take(&mut section.rows).into_iter().partition(|row| describes(best, row));
        section.rows = own;
        section.shared.push(SharedKeys { described_in: best.link_by_heading(), rows });
    }
}

/// Cuts the explanations of a row's keywords off its meaning, and returns them with the keywords quoted as in a file. A choice
/// of two is left alone, because its value is as short as a reference to the explanations.
fn take_keywords(row: &mut Row) -> Option<String> {
    let keyword = |text: &str| Some(text.strip_prefix("`\"")?.strip_suffix("\"`")?.to_owned());
    let keywords: Vec<String> = row.value.split(" or ").map(keyword).collect::<Option<_>>()?;
    let start = row.meaning.find(&format!(" `{}`: ", keywords[0])).filter(|_| keywords.len() > 2)?;
    let quote = |text: String, word: &String| text.replace(&format!(" `{word}`: "), &format!(" `\"{word}\"`: "));
    Some(keywords.iter().fold(row.meaning.split_off(start), quote))
}

/// The formats list a key's keywords both as its value and in its meaning, and again for every other key that takes them.
fn list_keywords_once(sections: &mut [Section]) {
    let mut first_uses: BTreeMap<String, String> = BTreeMap::new();
    for section in sections {
        let link = section.link_by_heading();
        for row in &mut section.rows {
            let Some(explanations) = take_keywords(row) else { continue };
            if let Some(first_use) = first_uses.get(&explanations) {
                row.value = format!("as for {first_use}");
                continue;
            }
            "one of these".clone_into(&mut row.value);
            row.meaning.push_str(&explanations);
            if explanations.split_whitespace().count() >= WORDS_WORTH_A_LINK {
                first_uses.insert(explanations, format!("{} in {link}", row.key));
            }
        }
    }
}
