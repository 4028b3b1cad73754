//! Keeps what an author types plain text.

use super::TEXT_MAX;

/// Whether a character could break a line, or reorder the text around it.
fn is_unsafe(letter: char) -> bool {
    letter.is_control() || matches!(letter, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{fffe}' | '\u{ffff}')
}

/// A text on one line, without control characters, bidirectional overrides or extra spaces, and at most `most` characters long.
#[must_use]
pub fn clean(text: &str, most: usize) -> String {
    let kept: String = text.chars().filter(|letter| letter.is_whitespace() || !is_unsafe(*letter)).collect();
    let line = kept.split_whitespace().collect::<Vec<_>>().join(" ");
    line.chars().take(most).collect::<String>().trim_end().to_owned()
}

/// As many whole sentences as fit under a headline.
#[must_use]
pub fn leading_sentences(text: &str) -> String {
    let mut kept = String::new();
    for sentence in text.split_inclusive(". ") {
        if kept.chars().count() + sentence.trim_end().chars().count() > TEXT_MAX {
            break;
        }
        kept += sentence;
    }
    clean(&kept, TEXT_MAX)
}

/// A title as a lesson's id and a file's name: lower-case words with hyphens.
#[must_use]
pub fn file_stem(title: &str) -> String {
    let title = title.to_ascii_lowercase().replace(['’', '\''], "");
    let words: Vec<&str> = title.split(|it: char| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty()).collect();
    if words.is_empty() { "walkthrough".to_owned() } else { words.join("-") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cleaned_text_is_one_plain_line() {
        assert_eq!(clean("  one\r\n\ttwo\u{202e}\u{0}\u{2028}<b>é</b> ", 40), "one two <b>é</b>");
        assert_eq!(clean("éé éé", 3), "éé");
    }

    #[test]
    fn a_long_text_ends_with_a_whole_sentence() {
        let long = "word ".repeat(30);
        assert_eq!(leading_sentences(&format!("One. Two. {long}. Three.")), "One. Two.");
        assert_eq!(leading_sentences(&long), "");
    }

    #[test]
    fn any_title_gives_a_valid_id() {
        assert_eq!(file_stem("Alice’s add: CP vs. AP!"), "alices-add-cp-vs-ap");
        assert_eq!(file_stem("分区 / …"), "walkthrough");
    }
}
