//! User-facing texts must be plain English. Each rule detects one phrase that is typical of translated text, and is
//! itself tested on sentences that violate it.
#![cfg(not(target_arch = "wasm32"))]

use std::fs;
use std::path::{Path, PathBuf};

struct Rule {
    /// An example of what to write instead.
    plainly: &'static str,
    finds: fn(&[&str]) -> bool,
    /// Sentences that it finds.
    bad: &'static [&'static str],
    /// Sentences that look alike and are good.
    good: &'static [&'static str],
}

const RULES: [Rule; 6] = [
    Rule {
        plainly: "people who ask get no answer",
        finds: |words| {
            let is_object = |pair: &[&str]| {
                ["only", "for", "to", "by", "but"].contains(&pair[0].to_lowercase().as_str()) && pair[1] == "who"
            };
            words.windows(2).any(is_object)
        },
        bad: &["Only who asks in that second gets no answer.", "It is for who runs such systems."],
        good: &["Who is served?", "It needs no list of who missed what.", "Only people who ask then get no answer."],
    },
    Rule {
        plainly: "they work this way",
        finds: |words| {
            const USUAL: [&str; 28] = [
                "and", "ask", "be", "been", "believe", "client", "did", "do", "does", "doing", "done", "even", "if",
                "is", "it", "not", "or", "said", "say", "saying", "says", "tell", "tells", "then", "think", "thinks",
                "told", "why",
            ];
            let ends = |word: &str| matches!(word, "so." | "so," | "so;" | "so:" | "so?");
            let is_usual = |word: &str| USUAL.contains(&word.trim_matches(['{', '}']).to_lowercase().as_str());
            words.windows(2).any(|pair| ends(pair[1]) && !is_usual(pair[0]))
        },
        bad: &["Spanner and others work so.", "A single copy could not have answered so, whatever the order."],
        good: &["The servers said so.", "It works, so nobody waits.", "If so, ask again."],
    },
    Rule {
        plainly: "does the person have a ticket?",
        finds: |words| {
            let article = |at: usize| words.get(at).is_some_and(|word| ["a", "an", "any", "no"].contains(word));
            matches!(words.first(), Some(&("Has" | "Have" | "Had"))) && (article(2) || article(3) && words[1] == "the")
        },
        bad: &["Has the person a ticket?", "Has Ann a seat?"],
        good: &["Has Ann lost a seat?", "Does the person have a ticket?"],
    },
    Rule {
        plainly: "each region's own stock",
        finds: |words| words.windows(2).any(|pair| pair[0] == "one's" && pair[1].starts_with("own")),
        bad: &["Sell from a stock of one's own."],
        good: &["Sell from each region's own stock.", "It has not seen the smaller one's writes."],
    },
    Rule {
        plainly: "a few minutes",
        finds: |words| {
            let is_span = |word: &str| {
                let word = word.trim_end_matches(|letter: char| !letter.is_alphabetic());
                ["seconds", "minutes", "hours", "days", "weeks", "times"].contains(&word)
            };
            words.windows(2).any(|pair| pair[0].eq_ignore_ascii_case("some") && is_span(pair[1]))
        },
        bad: &["It happens some times a day.", "After some minutes, the seat is free."],
        good: &["It happens a few times a day.", "Some servers are down for minutes."],
    },
    Rule {
        plainly: "gets no answer",
        finds: |words| words.windows(2).any(|pair| pair[0] == "in" && pair[1].starts_with("vain")),
        bad: &["Alice waits in vain."],
        good: &["Alice gets no answer."],
    },
];

/// What authors and users read: lessons, questions, scenarios, the gallery, the documentation.
fn written() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut files = vec![root.join("README.md"), root.join("assets/gallery.toml")];
    for folder in [
        "assets/lessons",
        "assets/challenges",
        "assets/interviews",
        "assets/scenarios",
        "assets/earlier-lessons",
        "assets/earlier-scenarios",
        "docs",
    ] {
        let entries = fs::read_dir(root.join(folder)).expect("the folder is there");
        files.extend(entries.map(|entry| entry.expect("an entry can be read").path()));
    }
    rust(&root.join("crates/families/src"), &mut files);
    files.retain(|path| path.extension().is_some_and(|ending| ending == "md" || ending == "toml"));
    files.sort();
    files
}

fn rust(folder: &Path, files: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("the folder is there") {
        let path = entry.expect("an entry can be read").path();
        if path.is_dir() {
            rust(&path, files);
        } else {
            files.push(path);
        }
    }
}

/// The string literals in a source file, ignoring comments.
fn quoted(source: &str) -> Vec<String> {
    let code = source.lines().filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n");
    let code = code.replace("'\"'", "").replace("\\\"", "'").replace("\\\n", " ");
    code.split('"').skip(1).step_by(2).map(str::to_owned).collect()
}

/// The sentences of a text whose lines may be broken anywhere.
fn sentences(text: &str) -> Vec<String> {
    let mut all = vec![String::new()];
    for word in text.split_whitespace() {
        let last = all.last_mut().expect("there is one");
        last.push_str(word);
        if word.ends_with(['.', '?', '!']) { all.push(String::new()) } else { last.push(' ') }
    }
    all
}

fn suggested_rewording(sentence: &str) -> Option<&'static str> {
    let words: Vec<&str> = sentence.split_whitespace().collect();
    RULES.iter().find(|rule| (rule.finds)(&words)).map(|rule| rule.plainly)
}

#[test]
fn texts_are_plain_english() {
    let read = |path: &PathBuf| fs::read_to_string(path).expect("a text can be read");
    let mut texts = Vec::new();
    for path in written() {
        texts.extend(
            read(&path).split(['"', '|']).flat_map(|it| it.split("\n\n")).map(|it| (path.clone(), it.to_owned())),
        );
    }
    let mut sources = Vec::new();
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    rust(&root.join("src"), &mut sources);
    for entry in fs::read_dir(root.join("crates")).expect("the crates are there") {
        rust(&entry.expect("an entry can be read").path().join("src"), &mut sources);
    }
    for path in sources {
        texts.extend(quoted(&read(&path)).into_iter().map(|text| (path.clone(), text)));
    }
    assert!(texts.len() > 10_000, "only {} texts were found", texts.len());
    let found = texts.iter().flat_map(|(path, text)| {
        let bad = sentences(text).into_iter().filter_map(|sentence| Some((suggested_rewording(&sentence)?, sentence)));
        bad.map(|(plainly, sentence)| format!("{}: {sentence}\n    rather: {plainly}", path.display()))
            .collect::<Vec<_>>()
    });
    let found: Vec<String> = found.collect();
    assert!(found.is_empty(), "these read as translated:\n{}", found.join("\n"));
}

#[test]
fn each_rule_finds_what_it_is_for() {
    for rule in RULES {
        let finds = |sentence: &&&str| (rule.finds)(&sentence.split_whitespace().collect::<Vec<_>>());
        assert!(rule.bad.iter().all(|sentence| finds(&sentence)), "{}", rule.plainly);
        assert!(!rule.good.iter().any(|sentence| finds(&sentence)), "{}", rule.plainly);
    }
}
