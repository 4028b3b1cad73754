//! Analyzes what the candidate typed: finds the sentence that may make a rubric point, and the number in an estimate.

/// The sentence that contains the most keywords, or the first one in a tie. A keyword may be a prefix, and hyphens
/// count as spaces: "idempoten" finds "Idempotency", and "compare and set" finds "compare-and-set".
#[must_use]
pub fn sentence_with<'t>(text: &'t str, words: &[String]) -> Option<&'t str> {
    best_keyword_match(sentences(text), words)
}

/// The text that contains the most keywords, or the first one in a tie. `None` if no text contains any.
#[must_use]
pub fn best_keyword_match<'t>(texts: Vec<&'t str>, words: &[String]) -> Option<&'t str> {
    let words: Vec<String> = words.iter().map(|word| normalize_words(word)).collect();
    let found = |text: &'t str| {
        let own = normalize_words(text);
        (words.iter().filter(|word| own.contains(word.as_str())).count(), text)
    };
    let most = texts.into_iter().map(found).rev().max_by_key(|(count, _)| *count);
    most.filter(|(count, _)| *count > 0).map(|(_, text)| text)
}

/// Lower-cases the text, and keeps only its words, each preceded by one space.
fn normalize_words(text: &str) -> String {
    let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.flat_map(|word| [" ", word]).collect::<String>().to_ascii_lowercase()
}

/// Splits text into sentences. A sentence ends at a line break, or at `.`, `!` or `?` before a space, so not inside
/// "99.9".
fn sentences(text: &str) -> Vec<&str> {
    let (mut all, mut from, mut last) = (Vec::new(), 0, ' ');
    for (at, letter) in text.char_indices() {
        if letter == '\n' || letter.is_whitespace() && matches!(last, '.' | '!' | '?') {
            all.push(text[from..at].trim());
            from = at;
        }
        last = letter;
    }
    all.push(text[from..].trim());
    all
}

/// The number in an answer such as "1,000", "about 14 a second", "2.5k" or "3 million".
#[must_use]
pub fn number_in(text: &str) -> Option<f64> {
    let text = text.to_ascii_lowercase();
    let from = text.find(|letter: char| letter.is_ascii_digit())?;
    let (mut number, mut tenth, mut rest) = (0.0, text[..from].ends_with('.').then_some(0.1), &text[from..]);
    while let Some(letter) = rest.chars().next() {
        let digits = rest[letter.len_utf8()..].chars().take_while(char::is_ascii_digit).count();
        match (letter.to_digit(10), tenth) {
            (Some(digit), None) => number = number * 10.0 + f64::from(digit),
            (Some(digit), Some(worth)) => (number, tenth) = (number + f64::from(digit) * worth, Some(worth / 10.0)),
            (None, None) if matches!(letter, ',' | ' ') && digits == 3 => {}
            (None, None) if matches!(letter, '.' | ',') && digits > 0 => tenth = Some(0.1),
            (None, _) => break,
        }
        rest = &rest[letter.len_utf8()..];
    }
    let times = match rest.split(|letter: char| !letter.is_alphabetic()).find(|word| !word.is_empty()) {
        Some("k" | "thousand") => 1e3,
        Some("m" | "million" | "millions") => 1e6,
        Some("bn" | "billion") => 1e9,
        _ => 1.0,
    };
    Some(number * times)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sentence_with_the_most_words_is_found() {
        let text = "We keep 99.9 % up. A seat is taken by Compare-and-Set, on a majority!\nA majority decides\nFor a showcase.";
        let with = |words: &[&str]| sentence_with(text, &words.iter().map(|it| (*it).to_owned()).collect::<Vec<_>>());
        assert_eq!(with(&["major", "compare and set"]), Some("A seat is taken by Compare-and-Set, on a majority!"));
        assert_eq!(with(&["decide"]), Some("A majority decides"));
        assert_eq!(with(&["99.9"]), Some("We keep 99.9 % up."));
        assert_eq!(with(&["cas", "queue"]), None, "the middle of a word is none");
        assert_eq!(sentence_with("", &["a".to_owned()]), None);
    }

    #[test]
    fn numbers_are_read_as_people_type_them() {
        let read = ["1,000", "about 14 a second", "2.5k", "3 million", "1 000 000", "0,5", ".5", "200 ms", "€7."]
            .map(number_in);
        assert_eq!(read, [1e3, 14.0, 2.5e3, 3e6, 1e6, 0.5, 0.5, 200.0, 7.0].map(Some));
        assert_eq!(number_in("many"), None);
    }
}
