//! An author's own course: short lessons, in a section and an order of their own.

use std::fs;
use std::path::Path;
use std::process::Output;

use netsplit_guide::lessons::course::Catalogue;

use super::{err, folder, netsplit, out};

fn inside(folder: &Path, arguments: &[&str]) -> Output {
    netsplit(arguments).current_dir(folder).output().expect("the program can be called")
}

/// Writes the starter lesson without its goal and vary steps, and with `keys` in place of its `section`.
fn write_short_lesson(folder: &Path, id: &str, keys: &str) {
    let example = include_str!("../../src/cli/lesson/example.md");
    let at = |heading| example.find(heading).expect("the example has that step");
    let short = format!("{}{}", &example[..at("## too-many")], &example[at("## explore")..]);
    let source = short.replace("one-crash", id).replace("section = \"II\"", keys);
    fs::write(folder.join(format!("{id}.md")), source).expect("a file can be written");
}

/// The first section of the list in a folder of compiled lessons, as its title and its lessons' ids.
fn first_section(folder: &Path) -> (String, Vec<String>) {
    let index = Catalogue::unpack(&fs::read(folder.join("index.bin")).expect("it is there")).expect("it is a list");
    let part = index.into_parts().remove(0);
    (part.title, part.lessons.into_iter().map(|it| it.id).collect())
}

#[test]
fn three_steps_pass_with_warnings_unless_the_lesson_is_built_in() {
    let here = folder("short-lesson");
    write_short_lesson(&here, "short", "");
    let output = inside(&here, &["lesson", "check", "short.md"]);
    assert!(output.status.success() && out(&output).starts_with("short: good (3 steps, "), "{}", err(&output));
    let warnings: Vec<&str> = err(&output).lines().filter_map(|line| line.split(": ").nth(2)).collect();
    assert_eq!(warnings, ["this lesson has no `{goal}` step", "this lesson has no `{vary}` step"]);
    assert!(err(&output).lines().all(|line| line.starts_with("short.md:") && line.contains(": warning: ")));
    write_short_lesson(&here, "cart", "");
    let output = inside(&here, &["lesson", "check", "cart.md"]);
    assert!(output.status.code() == Some(2) && err(&output).contains("has no `{goal}` step"), "{}", err(&output));
}

#[test]
fn a_position_needs_a_course() {
    let here = folder("no-course");
    write_short_lesson(&here, "short", "position = 1");
    let output = inside(&here, &["lesson", "check", "short.md"]);
    assert!(output.status.code() == Some(2) && err(&output).contains("needs a `course` too"), "{}", err(&output));
}

#[test]
fn a_course_keeps_its_order_in_a_page_and_when_a_lesson_is_built_into_it_later() {
    let here = folder("own-course");
    write_short_lesson(&here, "alpha", "course = \"Week 1\"\nposition = 30");
    write_short_lesson(&here, "beta", "course = \"Week 1\"\nposition = 10");
    let output = inside(&here, &["page", ".", "--out", "site"]);
    assert!(output.status.success() && err(&output).contains("warning: "), "{}", err(&output));
    let lessons = here.join("site/lessons");
    assert_eq!(first_section(&lessons), ("Week 1".to_owned(), vec!["beta".to_owned(), "alpha".to_owned()]));
    write_short_lesson(&here, "gamma", "course = \"Week 1\"\nposition = 20");
    let output = inside(&here, &["lesson", "build", "gamma.md", "--out", "site/lessons"]);
    assert!(output.status.success(), "{}", err(&output));
    assert_eq!(first_section(&lessons).1, ["beta", "gamma", "alpha"]);
}
