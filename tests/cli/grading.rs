//! `netsplit grade`: honest homework gets its marks, and every other kind is flagged.

mod documents;
mod downloads;
mod regrading;

use std::collections::BTreeMap;
use std::fs;
use std::io::{Cursor, Write};
use std::path::Path;
use std::sync::Arc;

use netsplit_session::lesson::Lesson;
use netsplit_session::session::homework::{GoalActions, Homework, Submission, lesson_hash, seed_for};
use netsplit_session::session::walk::Walk;
use netsplit_sim::base::{NodeId, SimDuration};
use netsplit_sim::sim::{Command, LinkSpec};

use super::{err, folder, out, run};

const GOAL: &str = "cut-off";

fn lesson() -> Lesson {
    Lesson::clone(&netsplit_test_assets::lesson("log-replication"))
}

/// Homework that attempts the goal with these commands and answers the first question correctly.
fn done_by(name: &str, commands: &[Command], ms: u32) -> Homework {
    let mut homework = Homework::new(&lesson(), name).expect("it has a name");
    let lesson = Arc::new(lesson().with_seed(homework.seed));
    let step = lesson.step_named(GOAL).expect("the lesson has it");
    let place = Walk::jump_to(&lesson, step).and_then(Walk::finish).expect("it can be walked");
    let mut run = place.trunk.clone();
    commands.iter().for_each(|command| run.apply(command).expect("it can be done"));
    let work = homework.work_mut(GOAL);
    (work.actions, work.ms) = (Some(GoalActions::since(&place, &run)), ms);
    homework.work_mut("predict-without").answers = vec![Some(0)];
    homework.work_mut("predict-two").answers = vec![Some(0), Some(1)];
    homework
}

fn honest(name: &str, ms: u32) -> Homework {
    done_by(name, &[Command::Isolate(NodeId(5).into())], ms)
}

/// Finds a student name whose seed equals that of `like`, or differs from it.
fn name_with_seed(like: &str, is_same: bool) -> String {
    let lesson = lesson();
    let names = (1..1_000).map(|number| format!("Student {number}"));
    names
        .into_iter()
        .find(|name| (seed_for(&lesson, name) == seed_for(&lesson, like)) == is_same)
        .expect("there is one")
}

type Row = BTreeMap<String, String>;

/// The rows of the CSV in the order of the files, and the exit code.
fn graded(test: &str, files: &[&[u8]]) -> (Vec<Row>, Option<i32>) {
    let folder = folder(test);
    for (at, bytes) in files.iter().enumerate() {
        fs::write(folder.join(format!("{at:02}.txt")), bytes).expect("a file can be written");
    }
    let output = run(&["grade", "--csv", folder.to_str().expect("the path is text")]);
    assert_eq!(err(&output), "");
    let mut rows = rows_of(&output.stdout);
    rows.sort_by_key(|row| row["file"].clone());
    assert_eq!(rows.len(), files.len());
    (rows, output.status.code())
}

fn rows_of(csv: &[u8]) -> Vec<Row> {
    csv::Reader::from_reader(csv).deserialize().map(|row| row.expect("it is CSV")).collect()
}

/// A ZIP archive of these files.
fn archive(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut writer = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        let options = zip::write::SimpleFileOptions::default().compression_level(Some(1));
        writer.start_file(*name, options).expect("the name is new");
        writer.write_all(bytes).expect("memory takes it");
    }
    writer.finish().expect("memory takes it").into_inner()
}

fn goals(row: &Row) -> String {
    ["alone", "with_hints_as_told", "shown_as_told", "skipped"].map(|name| row[name].as_str()).join(" ")
}

#[test]
fn goals_solved_alone_hinted_shown_and_skipped_are_distinguished() {
    let mut all = [honest("Ada", 61_000), honest("Ben", 2_000), honest("Cy", 3_000), honest("Di", 4_000)];
    all[1].work_mut(GOAL).hints = 2;
    (all[2].work_mut(GOAL).was_shown, all[2].work_mut(GOAL).actions, all[3].work_mut(GOAL).actions) =
        (true, None, None);
    let files = all.map(|it| it.to_file());
    let (rows, code) = graded("marks", &files.each_ref().map(String::as_bytes));
    assert_eq!(rows.iter().map(goals).collect::<Vec<_>>(), ["1 0 0 0", "0 1 0 0", "0 0 1 0", "0 0 0 1"]);
    assert_eq!(
        ["right", "questions", "attempts", "minutes_as_told"].map(|it| rows[0][it].as_str()),
        ["1", "2", "3", "1"]
    );
    assert_eq!(code, Some(0), "{rows:?}");
}

#[test]
fn a_file_that_was_tampered_with_is_flagged() {
    let mut shown = honest("Ada", 1_000);
    shown.work_mut(GOAL).was_shown = true;
    let lines = shown.to_file().replace("; solution shown", "");
    let mut code = honest("Ben", 2_000).to_file();
    code.insert_str(code.len() - 30, "AAAA");
    let one_link = done_by("Cy", &[Command::Cut(LinkSpec::both(NodeId(1), NodeId(5)))], 3_000).to_file();
    let crash = done_by("Di", &[Command::Crash { node: NodeId(5), keep_some: false }], 4_000).to_file();
    let mut late = honest("Ed", 5_000);
    let until = &mut late.work_mut(GOAL).actions.as_mut().expect("it has some").until;
    until.time += SimDuration::from_secs(1);
    let files = [lines, code, one_link, crash, late.to_file()];
    let (rows, code) = graded("tampered", &files.each_ref().map(String::as_bytes));
    let said = [
        "its lines differ from its code",
        "incomplete or damaged",
        "do not reach the goal",
        "no tool for `crash`",
        "a different run",
    ];
    for (row, said) in rows.iter().zip(said) {
        assert!(row["flags"].contains(said) && row["alone"] != "1", "{said}: {row:?}");
    }
    assert_eq!((goals(&rows[0]).as_str(), code), ("0 0 1 0", Some(1)), "the code counts, not the lines");
}

#[test]
fn a_file_for_another_name_is_flagged() {
    let renamed = honest("Ada", 1_000).to_file().replace("Name: Ada", "Name: Eve");
    let coded_anew = Homework { name: name_with_seed("Ben", false), ..honest("Ben", 2_000) }.to_file();
    let (rows, _) =
        graded("names", &[renamed.as_bytes(), coded_anew.as_bytes(), honest("Ada", 1_000).to_file().as_bytes()]);
    assert_eq!(
        ["name", "alone", "flags"].map(|it| rows[0][it].as_str()),
        ["Eve", "", "for another name: it was made for Ada"]
    );
    assert!(
        rows[2]["flags"].is_empty() && rows[2]["remarks"].starts_with("handed in under another name"),
        "{:?}",
        rows[2]
    );
    assert!(rows[1]["remarks"].contains("and this name now gets"), "{:?}", rows[1]);
}

#[test]
fn resubmission_copying_and_coincidence_are_distinguished() {
    let (ada, ben) = (honest("Ada", 1_000), honest("Ben", 2_000));
    let (rows, _) = graded("twice", &[ada.to_file().as_bytes(), honest("ADA", 7_000).to_file().as_bytes()]);
    assert!(rows[0]["flags"].starts_with("handed in twice") && rows[0]["flags"].ends_with("1.txt"), "{rows:?}");
    let other = name_with_seed("Ben", true);
    let copy = Homework { name: other.clone(), ..ben.clone() };
    let (rows, code) = graded("copy", &[ben.to_file().as_bytes(), copy.to_file().as_bytes()]);
    assert!(rows.iter().all(|row| row["flags"].starts_with("a copy")) && code == Some(1), "{rows:?}");
    let (rows, code) = graded("chance", &[ben.to_file().as_bytes(), honest(&other, 2_001).to_file().as_bytes()]);
    assert!(rows.iter().all(|row| row["remarks"].starts_with("the same actions")) && code == Some(0), "{rows:?}");
}

#[test]
fn files_are_read_as_people_save_and_mail_them() {
    let file = honest("Zoë Müller", 1_000).to_file();
    let utf16: Vec<u8> = [0xfeff].into_iter().chain(file.encode_utf16()).flat_map(u16::to_le_bytes).collect();
    let latin: Vec<u8> = file.chars().map(|letter| letter as u8).collect();
    let broken = |line: &str| {
        line.chars()
            .collect::<Vec<_>>()
            .chunks(40)
            .map(|it| format!("> {}\r\n", String::from_iter(it)))
            .collect::<String>()
    };
    let mailed = format!("Here it is.\r\n{}Regards", file.lines().map(broken).collect::<String>());
    let code = file.lines().last().expect("it has lines");
    for (at, bytes) in [&utf16, &latin, mailed.as_bytes(), code.as_bytes(), format!("\u{feff}{file}").as_bytes()]
        .into_iter()
        .enumerate()
    {
        let (rows, code) = graded("saved", &[bytes]);
        assert_eq!(
            (rows[0]["name"].as_str(), goals(&rows[0]).as_str(), code),
            ("Zoë Müller", "1 0 0 0", Some(0)),
            "{at}: {rows:?}"
        );
    }
    let (rows, code) = graded("foreign", &[b"%PDF-1.7", b"", file.replace("homework=1.", "homework=3.").as_bytes()]);
    assert!(
        rows[0]["flags"].contains("only text")
            && rows[1]["flags"].contains("not a homework file")
            && rows[2]["flags"].contains("newer")
            && code == Some(1),
        "{rows:?}"
    );
}

#[test]
fn names_cannot_inject_formulas_or_terminal_escapes() {
    let forged = Homework { name: "\u{1b}[2JEve".to_owned(), lesson: "../x".to_owned(), ..honest("Eve", 1) };
    let formula = honest("=1+1, \"Bo\"", 2).to_file();
    let (rows, _) = graded("text", &[formula.as_bytes(), forged.to_file().as_bytes()]);
    assert_eq!(rows[0]["name"], "'=1+1, \"Bo\"");
    assert!(rows[1]["flags"].contains("--lesson"));
    let folder = Path::new(&rows[0]["file"]).parent().expect("it is in a folder").to_str().expect("the path is text");
    let table = run(&["grade", folder]);
    assert!(out(&table).contains("Eve") && !out(&table).contains('\u{1b}') && out(&table).contains("Self-reported"));
}

#[test]
fn a_file_of_the_first_format_is_read_for_ever() {
    let read = Submission::read(include_str!("homework-1.txt")).expect("it was written by the page");
    assert_eq!((read.homework.name.as_str(), read.other_name, read.is_edited), ("Ada Lovelace", None, false));
    assert!(read.homework.work(GOAL).is_some_and(|work| work.actions.is_some()));
}

#[test]
fn only_a_change_of_the_task_makes_another_version() {
    // The editions that two earlier pages wrote, before the lesson was reworded.
    let reworded = [0x5a2c_1a82_9394_9762, 0x9a9e_b148_4669_7c11];
    let mut retitled = lesson();
    retitled.steps[0].title = "Another title".to_owned();
    let mut restricted = lesson();
    restricted.steps[0].allow.clear();
    let edition_of = |lesson: &Lesson| Homework::new(lesson, "Ada").expect("it has a name").edition;
    let same = reworded.into_iter().chain([edition_of(&retitled), lesson_hash(&lesson())]).map(|it| (it, false));
    for (edition, is_other) in same.chain([(edition_of(&restricted), true)]) {
        let (rows, code) = graded("editions", &[Homework { edition, ..honest("Ada", 1) }.to_file().as_bytes()]);
        assert_eq!((rows[0]["remarks"].contains("another version"), code), (is_other, Some(0)), "{edition:x}");
    }
}

#[test]
fn a_task_that_was_added_since_does_not_count() {
    let mut earlier = lesson();
    earlier.steps.retain(|step| step.id != GOAL);
    let mut homework = honest("Ada", 1);
    homework.steps.retain(|work| work.step != GOAL);
    homework.edition = Homework::new(&earlier, "Ada").expect("it has a name").edition;
    let (rows, code) = graded("added-task", &[homework.to_file().as_bytes()]);
    assert_eq!(rows[0]["remarks"], "`cut-off` was added after this homework was begun, and doesn't count");
    assert_eq!(code, Some(0));

    earlier.steps[0].allow.clear();
    homework.edition = Homework::new(&earlier, "Ada").expect("it has a name").edition;
    let (rows, _) = graded("added-task", &[homework.to_file().as_bytes()]);
    assert!(rows[0]["remarks"].ends_with("`cut-off` scores 0, but may not have been in that version"), "{rows:?}");
}

#[test]
fn homework_from_an_earlier_release_is_scored_by_its_own_edition() {
    let output = run(&["grade", "tests/cli/homework-before-a-new-goal.txt"]);
    assert!(out(&output).contains(" 1/4 ") && out(&output).contains("`two-leaders` was added"), "{}", out(&output));
}

/// Grades the homework that the page of 0.5.15 wrote for these lessons, each with its first question answered correctly.
/// Returns how many there were.
fn grade_released_homework(test: &str, is_wanted: impl Fn(&str) -> bool) -> usize {
    let all = include_str!("homework-0.5.15.txt").split_inclusive(".\n\n").filter(|it| is_wanted(it));
    let (rows, code) = graded(test, &all.map(str::as_bytes).collect::<Vec<_>>());
    for row in &rows {
        assert_eq!([&row["flags"], &row["remarks"], &row["right"]], ["", "", "1"], "{row:?}");
    }
    assert_eq!(code, Some(0));
    rows.len()
}

#[test]
fn homework_of_a_release_is_graded_by_that_releases_edition() {
    // The run of `siblings` has changed since, and only the text of `the-cut`.
    let is_wanted = |file: &str| ["Lesson: siblings,", "Lesson: the-cut,"].iter().any(|it| file.contains(it));
    assert_eq!(grade_released_homework("released-homework", is_wanted), 2);
}

#[test]
#[ignore = "slow: it proves every lesson"]
fn homework_of_a_release_is_graded_for_every_lesson() {
    assert_eq!(grade_released_homework("all-released-homework", |_| true), 52);
}

#[test]
fn the_table_may_replace_an_earlier_one_but_not_the_homework() {
    let (folder, work) = (folder("grade-inputs"), honest("Ada", 61_000).to_file());
    let [here, homework, table] = ["", "ada.txt", "grades.csv"].map(|name| folder.join(name).display().to_string());
    fs::write(&homework, &work).expect("a file can be written");
    let class_list = folder.join("class.csv").display().to_string();
    fs::write(&class_list, "Student,ID\nAda,1\n").expect("a file can be written");
    for (file, code) in [(&table, 0), (&table, 0), (&homework, 2), (&class_list, 2)] {
        let output = run(&["grade", &here, "--out", file]);
        assert_eq!(output.status.code(), Some(code), "{}", err(&output));
    }
    assert_eq!(fs::read_to_string(&homework).expect("it is still there"), work);
}
