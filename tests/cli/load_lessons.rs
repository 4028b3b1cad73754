//! An author's own lesson under load: its errors, its proof, and its place in a page.

use std::fs;

use netsplit_load::lesson::LoadLesson;
use netsplit_session::lesson::packed;

use super::{err, folder, out, run};

fn own_lesson() -> String {
    super::asset("lessons/leader-bottleneck.md").replace("\"leader-bottleneck\"", "\"mine\"")
}

#[test]
fn a_lesson_under_load_is_checked_and_published_like_any_other() {
    let here = folder("load-lesson");
    let [file, site] = ["mine.md", "site"].map(|name| here.join(name).to_str().expect("the path is text").to_owned());
    fs::write(&file, format!("\u{feff}{}", own_lesson().replace('\n', "\r\n"))).expect("a file can be written");
    let checked = run(&["lesson", "check", &file]);
    assert!(out(&checked).starts_with("mine: good (7 steps, "), "{}", err(&checked));
    assert!(out(&run(&["page", &file, "--out", &site])).ends_with("1 of them yours\n"));
    let compiled = fs::read(here.join("site/lessons/mine.bin")).expect("it was written");
    assert!(packed::unpack::<LoadLesson>(&compiled).is_ok_and(|lesson| lesson.is_well_formed()));
    assert!(err(&run(&["lesson", "seeds", &file])).contains("has no `seeds`"));
}

#[test]
fn mistakes_in_a_lesson_under_load_are_named_with_their_line() {
    let file = folder("wrong-load-lesson").join("mine.md");
    for (right, wrong, code, message) in [
        ("until = \"8s\"\n", "scenario = \"rash\"\n", 2, "`scenario` must be `rush`"),
        ("until = \"8s\"\n", "until = \"61s\"\n", 2, "is after the end of the run"),
        ("start = \"8s\"\n", "start = \"20s\"\n", 2, "this step opens at 20 s, so it must stop later"),
        ("speed = 2", "speed = 3", 2, "`speed` must be 1, 2, 5 or 10"),
        ("{vary}", "{twin}", 2, "a lesson under load can't have `{twin}` steps"),
        ("\"goodput\", at_least = 230", "\"lost_writes\", at_least = 1", 2, "only a claim can use it"),
        ("rate = 60", "rate = 20000, fan_out = 100", 2, "lower the load or shorten it"),
        (
            "solution = { shards = 3 }",
            "solution = { shards = 2 }",
            1,
            "step `shard`: the solution does not reach the goal",
        ),
    ] {
        fs::write(&file, own_lesson().replacen(right, wrong, 1)).expect("a file can be written");
        let checked = run(&["lesson", "check", file.to_str().expect("the path is text")]);
        let said = format!("{}{}", out(&checked), err(&checked));
        assert!(said.contains(message) && said.contains("mine.md:"), "{wrong}: {said}");
        assert_eq!(checked.status.code(), Some(code), "{said}");
    }
}
