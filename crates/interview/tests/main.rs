//! The built-in interview questions: their runs prove them, their model answers are complete, and Anki imports their cards.

mod attempts;
mod designs;
mod drawings;
mod first_format;
mod mistakes;
mod outcomes;
mod picture;
mod rounds;
mod second_format;
mod third_format;

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::sync::Arc;

use netsplit_interview::{AnyQuestion, Interview, anki, file, sentence_with};
use netsplit_session::lesson::text::{Block, plain_text, words};
use netsplit_test_support::{files_in, root};

/// All built-in questions, including the exercises.
fn built_in() -> Vec<AnyQuestion> {
    let parse = |path: &PathBuf| {
        let source = fs::read(path).expect("a question can be read");
        let id = path.file_stem().and_then(|stem| stem.to_str());
        file::parse_any(&source, &path.display().to_string(), id).unwrap_or_else(|problems| panic!("{problems}")).0
    };
    files_in("assets/interviews", "toml").iter().map(parse).collect()
}

fn questions() -> Vec<Interview> {
    built_in().into_iter().map(|it| it.text).collect()
}

/// The questions that are not exercises.
fn full_questions() -> Vec<Interview> {
    let all: Vec<Interview> = questions().into_iter().filter(|it| !it.is_exercise).collect();
    assert_eq!(all.len(), 14);
    all
}

fn model_answer_text(question: &Interview) -> String {
    let lines = question.answer.iter().flat_map(|it| &it.say).flat_map(Block::lines);
    lines.map(|line| plain_text(line) + "\n").collect()
}

#[test]
fn every_question_is_proven_by_its_runs() {
    for AnyQuestion { text, design } in built_in() {
        let proof = match design {
            Some(design) => Arc::new(design).prove(|_, _| {}).proof,
            None => text.prove(|_, _| {}),
        };
        assert!(proof.is_good() && proof.runs > 1, "{}: {:#?}", text.id, proof.refuted);
    }
}

#[test]
fn a_model_answer_takes_four_to_six_minutes_and_makes_every_point_of_its_rubric() {
    for question in full_questions() {
        let count: usize = question.answer.iter().map(|it| words(&it.say)).sum();
        assert!((440..=720).contains(&count), "{}: {count} words, at about 120 a minute", question.id);
        for point in &question.points {
            assert!(
                sentence_with(&model_answer_text(&question), &point.words).is_some(),
                "{}: {}",
                question.id,
                point.say
            );
        }
    }
}

/// A Python command with the `anki` package on its path, if `NETSPLIT_ANKI` is set.
#[expect(clippy::disallowed_methods, reason = "where a tool is, is told by the environment")]
fn python() -> Command {
    let packages = std::env::var_os("NETSPLIT_ANKI").expect("NETSPLIT_ANKI must name the folder of the package anki");
    let mut python = Command::new("python3");
    python.env("PYTHONPATH", packages).arg(root().join("crates/interview/tests/cards.py"));
    python
}

#[test]
#[ignore = "needs NETSPLIT_ANKI"]
fn anki_takes_the_cards_and_updates_them_the_second_time() {
    let all = questions();
    let cards = all.iter().map(|question| question.cards.len()).sum::<usize>();
    let first = anki(&all);
    assert_eq!(first.lines().filter(|line| !line.starts_with('#')).count(), cards, "a line each, after the headers");
    let mut python = python();
    let mut changed = all;
    changed[0].cards[0].back = "Something <new> & \"better\".".to_owned();
    let folder = root().join("target/anki-test");
    fs::create_dir_all(&folder).expect("a folder can be made");
    let files = [("first.txt", first), ("second.txt", anki(&changed))].map(|(name, text)| {
        let path = folder.join(name);
        fs::write(&path, text).expect("a file can be written");
        path
    });
    let out = python.args(&files).output().expect("Python runs");
    let told = String::from_utf8_lossy(&out.stdout);
    assert!(out.status.success(), "{told}{}", String::from_utf8_lossy(&out.stderr));
    let expected = [format!("{cards} notes: {cards} new, 0 updated"), format!("{cards} notes: 0 new, 1 updated")];
    assert_eq!(told.lines().take(2).collect::<Vec<_>>(), expected);
    assert!(told.contains("Something &lt;new&gt; &amp; &quot;better&quot;."), "{told}");
    let languages: Vec<&str> = told.lines().filter(|line| line.starts_with("in ")).collect();
    assert!(languages.len() > 50, "{told}");
    for language in languages {
        assert!(language.ends_with(&format!(": {cards} cards")), "a front and a back, {language}");
    }
}

/// The first four letters of each content word, as a crude stemmer: "seats" matches "seat", but "sold" does not match
/// "sell".
fn word_stems(text: &str) -> BTreeSet<String> {
    const PLAIN: [&str; 34] = [
        "about", "after", "again", "also", "been", "before", "both", "come", "does", "every", "from", "have", "into",
        "know", "like", "long", "make", "many", "more", "most", "much", "must", "need", "only", "same", "some", "that",
        "them", "then", "there", "they", "when", "will", "with",
    ];
    let words = text.split(|letter: char| !letter.is_ascii_alphabetic()).map(str::to_lowercase);
    let words = words.filter(|word| word.len() >= 4 && !PLAIN.contains(&word.as_str()));
    words.map(|word| word.chars().take(4).collect()).collect()
}

/// A candidate who asks a good clarifying question should use the answer.
#[test]
fn the_model_answer_uses_the_useful_clarifications() {
    for question in full_questions() {
        let answer = word_stems(&model_answer_text(&question));
        for clarify in question.clarify.iter().filter(|clarify| clarify.is_worth) {
            let asked = word_stems(&format!("{} {}", plain_text(&clarify.ask), plain_text(&clarify.answer)));
            assert!(!asked.is_disjoint(&answer), "{}: {}", question.id, plain_text(&clarify.ask));
        }
    }
}
