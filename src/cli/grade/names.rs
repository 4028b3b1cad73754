//! Compares and prints the names that learners type, which can contain anything.

use encoding_rs::WINDOWS_1252;
use netsplit_session::session::homework::NAME_MAX;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// Whether a character has no width, or changes the direction of the text around it. The joiners are not among them,
/// since Persian and Indic names need those.
fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{61c}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{feff}')
        || matches!(letter, '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{2069}')
}

/// Replaces control characters and invisible ones, which a terminal would interpret or hide.
pub(super) fn printable(text: &str) -> String {
    text.nfc().map(|letter| if letter.is_control() || is_invisible(letter) { '\u{fffd}' } else { letter }).collect()
}

/// A name or an id, cut to the length that the page allows.
pub(super) fn shortened(name: &str) -> String {
    name.chars().take(NAME_MAX).collect()
}

/// What is the same for all ways to type a name: its letters, accents and digits, in lower case.
pub(super) fn key(name: &str) -> String {
    name.nfkd().filter(|it| it.is_alphanumeric() || is_combining_mark(*it)).flat_map(char::to_lowercase).collect()
}

/// Whether saving or converting a file could have turned `name` into `written`.
pub(super) fn is_respelled(written: &str, name: &str) -> bool {
    let ascii = |text: &str| text.chars().filter(char::is_ascii_alphanumeric).collect::<String>().to_lowercase();
    let unaccented = |text: &str| key(text).replace(is_combining_mark, "");
    let misread = WINDOWS_1252.decode_without_bom_handling(name.as_bytes()).0;
    // A wrong code page garbles all other characters, and some editors drop them or substitute a similar letter.
    let composed: String = name.nfc().collect();
    let is_garbled = !ascii(name).is_empty() && [ascii(name), ascii(&composed)].contains(&ascii(written));
    let is_substituted = composed.chars().count() == written.chars().count()
        && !ascii(name).is_empty()
        && composed.chars().zip(written.chars()).all(|(own, other)| own == other || !own.is_ascii());
    unaccented(written) == unaccented(name) || key(written) == key(&misread) || is_garbled || is_substituted
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_conversion_is_told_from_another_name() {
        for (written, name) in [
            ("Zoe\u{308}", "Zoë"),
            ("Zoë", "Zoe\u{308}"),
            ("ZOE", "Zoë"),
            ("ZoÃ«", "Zoë"),
            ("Zo√´", "Zoë"),
            ("Lukasz", "Łukasz"),
            ("O’Neil", "O'Neil"),
            ("Ð¯Ð½", "Ян"),
        ] {
            assert!(is_respelled(written, name), "{written}");
        }
        for (written, name) in [("Eve", "Ada"), ("Eve", "Zoë"), ("李四", "张三"), ("Иван", "Олег"), ("Ann Lee", "Ann")]
        {
            assert!(!is_respelled(written, name), "{written}");
        }
    }
}
