//! Homework: the documents and file names in which it is handed in, and the bytes of its code, which are graded too.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use netsplit_challenge::challenge::TaskKind;
use netsplit_challenge::progress::{HOMEWORK_STEP, challenge_of_homework};
use netsplit_session::session::homework::{FoundHomework, HomeworkFile, HomeworkGrades, SummaryCheck, seed_for};
use xxhash_rust::xxh64::xxh64;

use crate::bundled::{self, CHALLENGES, LESSONS};
use crate::checks::{accepted, assert_same};
use crate::included::cli::grade;
use crate::target::{Parser, Seeds, Syntax};

pub(super) const PARSERS: &[Parser] = &[
    Parser { name: "document", syntax: Syntax::Text, seeds: documents, examine: document },
    Parser { name: "code", syntax: Syntax::Binary, seeds: codes, examine: code },
    Parser { name: "path", syntax: Syntax::Text, seeds: paths, examine: path },
];

const KEY: &str = "homework=";

/// Files of both formats, and one for a challenge.
fn texts() -> Vec<String> {
    let challenge = CHALLENGES.values().find(|it| matches!(it.task_kind, TaskKind::Attack(_))).expect("there is one");
    let homework = challenge.new_homework("Zoë Müller").expect("it has a name");
    let solved = HomeworkFile { homework, written: [(HOMEWORK_STEP.to_owned(), challenge.solution_text())].into() };
    bundled::files("tests/cli", "txt").iter().map(bundled::text).chain([solved.to_text()]).collect()
}

fn documents() -> Seeds {
    let converted = |text: String| {
        let rtf = text.replace('\n', "\\par\n");
        [
            format!("<html><style>p {{}}</style><p>{}</p></html>", text.replace('\n', "<br>\n")).into_bytes(),
            format!("<w:p><w:t>{}</w:t></w:p>", text.replace('\n', "</w:t></w:p>\n<w:p><w:t>")).into_bytes(),
            format!("{{\\rtf1\\ansicpg1252{{\\fonttbl\\f0 Arial;}}\\uc1\\u233?\\'e9\\bin2 ab\\par\n{rtf}}}")
                .into_bytes(),
            format!("> {}", text.replace('\n', "\r\n> ")).into_bytes(),
            text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            text.into_bytes(),
        ]
    };
    texts().into_iter().flat_map(converted).collect()
}

fn document(input: &[u8]) {
    for found in accepted(grade::find_in_file(input)).unwrap_or_default() {
        accepted(found);
    }
}

/// Each is the format's number, and then the bytes before the checksum.
fn codes() -> Seeds {
    let decode = |text: &String| {
        let mut parts = text.rsplit_once(KEY)?.1.split('.');
        let (format, bytes) = (parts.next()?.parse::<u8>().ok()?, BASE64.decode(parts.next()?).ok()?);
        Some([&[format], bytes.split_last_chunk::<8>()?.0].concat())
    };
    texts().iter().filter_map(decode).collect()
}

fn code(input: &[u8]) {
    let Some((format, body)) = input.split_first() else { return };
    let text = format!("{KEY}{format}.{}.", BASE64.encode([body, &xxh64(body, 0).to_le_bytes()].concat()));
    let read = |text: &str| FoundHomework::all_in(text).pop().expect("the text has a code");
    let Some(FoundHomework { file, summary, .. }) = accepted(read(&text)) else { return };
    assert_eq!(summary, SummaryCheck::Agrees, "a code without a summary contradicts nothing");
    assert_same(&Ok(file.clone()), &read(&file.to_text()).map(|found| found.file));
    mark(&file);
}

/// Replays the goals, as `netsplit grade` does.
fn mark(file: &HomeworkFile) {
    let homework = &file.homework;
    let _minutes = homework.minutes();
    if let Some(challenge) = challenge_of_homework(&homework.lesson).and_then(|id| CHALLENGES.get(id)) {
        let _tasks = challenge.homework_tasks(file, challenge.grade(file).1);
    } else if let Some(lesson) = LESSONS.get(&homework.lesson) {
        let _tasks = (seed_for(lesson, &homework.name), file.tasks(lesson));
        // The command first proves the lesson with any other seed, which takes too long here.
        if lesson.seeds.contains(&homework.seed) || lesson.scenario.seed == homework.seed {
            let grades = HomeworkGrades::of(homework, lesson);
            assert!(grades.right <= grades.questions);
        }
    }
}

/// As Moodle, Canvas and Blackboard name what they download.
fn paths() -> Seeds {
    let paths = [
        "class.zip/Ada Lovelace_123_assignsubmission_file_/homework.txt",
        "lovelaceada_LATE_123_4567_homework.txt",
        "Raft_ada_attempt_2027-01-15-09-30-00_homework.txt",
    ];
    paths.map(Vec::from).to_vec()
}

fn path(input: &[u8]) {
    grade::names_submitter(&String::from_utf8_lossy(input));
}
