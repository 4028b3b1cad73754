//! Homework that was pasted, converted or saved in another format is graded, and its author is never accused.

use std::fs;

use netsplit_session::session::homework::{FoundHomework, Homework, HomeworkFile, Submission, SummaryCheck, seed_for};
use unicode_normalization::UnicodeNormalization;

use super::{archive, goals, graded, honest, lesson, rows_of};
use crate::cli::{folder, netsplit, out, run};

const NAME: &str = "Zoë O'Neil-Müller";
const ANSWER: &str = "Three of five.\nLesson: x, seed 1\nhomework=1.AAAA.\nif a <b> c</b> & \"d\" then é";

fn with_answer() -> HomeworkFile {
    HomeworkFile { homework: honest(NAME, 1_000), written: [("why".to_owned(), ANSWER.to_owned())].into() }
}

fn escaped(line: &str) -> String {
    line.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('\'', "&#39;")
}

/// A file as editors and course systems store it.
fn conversions(file: &str) -> Vec<(&'static str, Vec<u8>)> {
    let each = |wrap: &dyn Fn(&str) -> String| file.lines().map(wrap).collect::<String>();
    let rtf_letter = |letter: char| match letter {
        'ë' => r"\'eb".to_owned(),
        '\u{80}'.. => format!(r"\u{}?", u32::from(letter)),
        _ => letter.to_string(),
    };
    let rtf = each(&|line| format!("{}\\par\r\n", line.chars().map(rtf_letter).collect::<String>()));
    // Word splits a line into runs wherever it suspects a misspelling.
    let runs = |line: &str| {
        let run = |part: &str| format!("<w:proofErr/><w:r><w:t>{}</w:t></w:r>", escaped(part));
        format!("<w:p>{}</w:p>", line.split_inclusive(['=', 'e']).map(run).collect::<String>())
    };
    let odt = each(&|line| format!("<text:p>{}</text:p>", escaped(line)));
    let styled = each(&|line| format!("<span style=\"x\">{}</span><br />", escaped(line).replace(' ', "&nbsp;")));
    vec![
        ("paragraphs", each(&|line| format!("<p>{}</p>", escaped(line).replace('ë', "&euml;"))).into()),
        ("page", format!("<html><style>p {{}}</style><h1>Name: Week 3</h1><div>{styled}</div></html>").into()),
        ("one line", format!("<p>{}</p>", escaped(file).replace('\n', " ")).into()),
        ("rtf", format!(r"{{\rtf1\ansi{{\fonttbl{{\f0 Menlo;}}}}\f0 {rtf}}}").into()),
        ("docx", archive(&[("[Content_Types].xml", b""), ("word/document.xml", each(&runs).as_bytes())])),
        ("odt", archive(&[("mimetype", b""), ("content.xml", odt.as_bytes())])),
        ("utf-16", file.encode_utf16().flat_map(u16::to_be_bytes).collect()),
        ("decomposed", file.nfd().collect::<String>().into()),
        ("misread", file.bytes().map(char::from).collect::<String>().into()),
        ("curly", file.replace('\'', "’").into()),
        ("heading", format!("Name: Zoe (zo42)\nLesson: week 3\n\n{file}\nSee ?lesson=x&homework=1. Thanks.").into()),
        ("comment", file.replacen("\n\n", "\nI was unsure about these:\n", 1).into()),
    ]
}

#[test]
fn converted_homework_is_graded_without_a_flag() {
    for file in [honest(NAME, 1_000).to_file(), with_answer().to_text()] {
        let all = conversions(&file);
        let (rows, _) = graded("converted", &all.iter().map(|(_, bytes)| bytes.as_slice()).collect::<Vec<_>>());
        for (row, (form, _)) in rows.iter().zip(&all) {
            assert_eq!((row["name"].as_str(), goals(row).as_str()), (NAME, "1 0 0 0"), "{form}: {row:?}");
            assert_eq!(row["flags"], format!("handed in twice: also in {} other files", all.len() - 1), "{form}");
        }
    }
}

#[test]
fn an_edit_is_still_seen_through_a_conversion() {
    let file = honest("Ada", 1_000).to_file().replace("Ada", "Eve").replace("answer 1, then 2", "answer 2");
    let mut all = conversions(&file);
    all.retain(|(form, _)| ["paragraphs", "page", "rtf", "docx", "odt", "heading"].contains(form));
    let (rows, _) = graded("edited", &all.iter().map(|(_, bytes)| bytes.as_slice()).collect::<Vec<_>>());
    for row in rows {
        assert_eq!(
            row["flags"],
            "for another name: it was made for Ada; tampered with: its lines differ from its code"
        );
    }
}

#[test]
fn markup_that_is_not_understood_is_no_edit() {
    let file = honest("Ada", 1_000).to_file();
    for (open, close) in [("<p>", "</p>"), ("[b]", "[/b]"), ("", r"\par"), ("12 ", ""), ("\"", "\",")] {
        let text: String = file.lines().map(|line| format!("{open}{line}{close}\n")).collect();
        let read = Submission::read(&text).expect("its code is intact");
        assert_eq!((read.other_name, read.is_edited), (None, false), "{text}");
    }
}

#[test]
fn written_answers_survive_the_file_and_are_printed() {
    let file = with_answer();
    let found = FoundHomework { file: file.clone(), other_name: None, summary: SummaryCheck::Agrees };
    assert_eq!(FoundHomework::all_in(&file.to_text()), [Ok(found)]);
    let path = folder("written").join("zoe.txt");
    fs::write(&path, file.to_text().replace("Three of", "Four of")).expect("a file can be written");
    let output = run(&["grade", path.to_str().expect("the path is text")]);
    assert!(out(&output).contains("why: \"Three of five. Lesson: x"), "the code counts: {}", out(&output));
    assert_eq!(output.status.code(), Some(0));
}

#[test]
fn a_file_of_the_second_format_is_read_for_ever() {
    let text = fs::read_to_string("tests/cli/homework-2.txt").expect("the file is there");
    let found = FoundHomework::all_in(&text);
    let [Ok(FoundHomework { file, other_name: None, summary: SummaryCheck::Agrees })] = &found[..] else {
        panic!("{found:?}")
    };
    assert_eq!(file.homework.name, "Ada Lovelace");
    assert_eq!(file.written["why"], "Any two majorities overlap.\nSo one voter has the entry.");
}

#[test]
fn each_piece_of_homework_in_one_file_gets_a_row() {
    let damaged = honest("Cy", 3).to_file().replace("homework=1.", "homework=1.A");
    let path = folder("several").join("all.txt");
    fs::write(&path, [honest("Ada", 1).to_file(), damaged, honest("Ben", 2).to_file()].concat())
        .expect("it is written");
    let rows = rows_of(&run(&["grade", "--csv", path.to_str().expect("the path is text")]).stdout);
    let damage = "not graded: the code in its last line is incomplete or damaged";
    let seen: Vec<_> = rows.iter().map(|row| (row["name"].as_str(), row["flags"].as_str())).collect();
    assert_eq!(seen, [("Ada", ""), ("Ben", ""), ("", damage)]);
}

#[test]
fn a_changed_list_of_seeds_accuses_no_one() {
    let source = crate::cli::asset("lessons/log-replication.md");
    let listed = source.lines().find(|line| line.starts_with("seeds = ")).expect("the lesson has seeds");
    let (folder, lesson) = (folder("seeds"), lesson());
    let kept = lesson.seeds[0];
    fs::write(folder.join("log-replication.md"), source.replace(listed, &format!("seeds = [{kept}]")))
        .expect("written");
    for seed in &lesson.seeds[..2] {
        let mut names = (1..1_000).map(|number| format!("Student {number}"));
        let name = names.find(|name| seed_for(&lesson, name) == *seed).expect("there is one");
        fs::write(folder.join(format!("{seed}.txt")), honest(&name, *seed).to_file()).expect("a file can be written");
    }
    let output = netsplit(&["grade", "--csv", "."]).current_dir(&folder).output().expect("it can be called");
    let rows = rows_of(&output.stdout);
    assert_eq!(rows.iter().map(goals).collect::<Vec<_>>(), ["1 0 0 0"; 2], "{rows:?}");
    assert!(rows.iter().any(|row| row["remarks"].starts_with("made with another version of the lesson: it has seed")));
    assert_eq!(output.status.code(), Some(0), "{rows:?}");
}

#[test]
fn a_huge_name_is_cut_and_flagged() {
    let huge = "x".repeat(65_536);
    let renamed = honest("Ada", 1).to_file().replace("Name: Ada", &format!("Name: {huge}"));
    let encoded = Homework { name: huge, ..honest("Ben", 2) }.to_file();
    let (rows, _) = graded("huge", &[renamed.as_bytes(), encoded.as_bytes(), honest("Cy", 3).to_file().as_bytes()]);
    assert!(rows[..2].iter().all(|row| row["name"].len() == 80 && !row["flags"].is_empty()), "{rows:?}");
    let table = run(&["grade", &rows[0]["file"], &rows[1]["file"], &rows[2]["file"]]);
    assert!(out(&table).contains("Cy ") && out(&table).len() < 3_000, "{}", out(&table));
}

#[test]
fn invisible_characters_do_not_make_another_name() {
    let files = [honest("Ann", 1).to_file(), honest("\u{200f}Ann", 2).to_file()];
    let (rows, _) = graded("invisible", &files.each_ref().map(String::as_bytes));
    assert!(rows.iter().all(|row| row["flags"].starts_with("handed in twice")), "{rows:?}");
    assert_eq!(rows[1]["name"], "\u{fffd}Ann");
}
