//! Loading scenarios and lessons: by name from any directory, and from files with whatever name and encoding an editor
//! or a download gives them.

use std::fs;
use std::path::Path;
use std::process::Output;

use super::{err, folder, json, netsplit, out, run, write};

/// Runs the program from a directory outside the project.
fn elsewhere(arguments: &[&str]) -> Output {
    netsplit(arguments).current_dir("/").output().expect("the program can be called")
}

fn text(path: &Path) -> &str {
    path.to_str().expect("the path is text")
}

#[test]
fn the_list_has_subjects_and_leaves_out_what_only_serves_a_test() {
    let printed = elsewhere(&["list"]);
    for expected in ["\nPartitions and unreliable networks\n  minority-cut ", "latency\n  retry-storm ", "list --all"] {
        assert!(out(&printed).contains(expected), "{expected} in\n{}", out(&printed));
    }
    assert!(!out(&printed).contains("broken-"));
}

#[test]
fn built_in_scenarios_and_lessons_are_embedded() {
    let list = elsewhere(&["list", "--json"]);
    let list: serde_json::Value = serde_json::from_str(out(&list)).expect("the list is one JSON object");
    let ids = |kind: &str| -> Vec<String> {
        let entries = list[kind].as_array().expect("it has both kinds");
        entries.iter().map(|entry| entry["id"].as_str().expect("each has an id").to_owned()).collect()
    };
    let (scenarios, lessons) = (ids("scenarios"), ids("lessons"));
    assert!(scenarios.len() >= 100 && lessons.len() >= 10, "{} and {}", scenarios.len(), lessons.len());
    let printed = elsewhere(&["list", "--all"]);
    for id in scenarios.iter().chain(&lessons) {
        assert_ne!(
            out(&printed).contains(&format!("\n  {id} ")),
            netsplit_session::lesson::editions::is_superseded(id),
            "{id} in\n{}",
            out(&printed)
        );
    }
    let all: Vec<&str> = ["scenario", "check"].into_iter().chain(scenarios.iter().map(String::as_str)).collect();
    let checked = elsewhere(&all);
    assert_eq!(checked.status.code(), Some(0), "{}", err(&checked));
    assert_eq!(out(&checked).lines().count(), scenarios.len());
    let checked = elsewhere(&["lesson", "check", &lessons[0]]);
    assert!(out(&checked).starts_with(&format!("{}: good (", lessons[0])), "{}{}", out(&checked), err(&checked));
    assert_eq!(
        out(&elsewhere(&["run", "minority-cut", "--json"])),
        out(&run(&["run", "assets/scenarios/minority-cut.toml", "--json"]))
    );
}

#[test]
fn an_unknown_name_suggests_the_nearest() {
    for (arguments, said) in [
        (["run", "minority-cat"], "there is no scenario `minority-cat`, and no file of that name"),
        (["run", "minority-cat"], "did you mean `minority-cut`?"),
        (["run", "Minority-Cut"], "did you mean `minority-cut`?"),
        (["run", "minority-cut.toml"], "did you mean `minority-cut`?"),
        (["run", "quorum-arithmetic"], "`quorum-arithmetic` is a lesson"),
        (["run", "zzz"], "`netsplit list` names what comes with the program"),
        (["hashes", "minority-cat"], "did you mean `minority-cut`?"),
    ] {
        let more: &[&str] = if arguments[0] == "hashes" { &["--seeds", "1"] } else { &[] };
        let output = elsewhere(&[&arguments, more].concat());
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(err(&output).contains(said), "{arguments:?}: {}", err(&output));
    }
    let output = elsewhere(&["lesson", "check", "quorum-arithmetics"]);
    assert!(err(&output).contains("did you mean `quorum-arithmetic`?"), "{}", err(&output));
}

#[test]
fn a_scenario_runs_whatever_its_file_is_called() {
    let folder = folder("any-name");
    let written = write(&folder, "plain", "eventually = { leaders = 1 }");
    let expected = json(&["run", &written, "--json"]);
    for name in [
        "plain (1).toml",
        "plain.toml.txt",
        "PLAIN.TOML",
        "Copy of plain",
        "plain",
        "pl\u{e4}in.tml",
        "plain.json.toml",
    ] {
        let path = folder.join(name);
        fs::copy(&written, &path).expect("a file can be copied");
        assert_eq!(json(&["run", text(&path), "--json"]), expected, "{name}");
        let here = netsplit(&["run", name, "--json"]).current_dir(&folder).output().expect("the program can be called");
        assert_eq!(here.status.code(), Some(0), "{name}: {}", err(&here));
    }
    let built = run(&["scenario", "build", &written, "--out", text(&folder)]);
    assert_eq!(built.status.code(), Some(0), "{}", err(&built));
    for name in ["plain (1).JSON", "plain.json.txt"] {
        let path = folder.join(name);
        fs::copy(folder.join("plain.json"), &path).expect("a file can be copied");
        assert_eq!(json(&["run", text(&path), "--json"]), expected, "{name}");
    }
}

/// The text in each encoding and line-ending style that editors use.
fn saved(text: &str) -> [(&'static str, Vec<u8>); 7] {
    let lines = text.replace('\n', "\r\n");
    let units = |of: fn(u16) -> [u8; 2]| lines.encode_utf16().flat_map(of).collect::<Vec<u8>>();
    [
        ("lines of Windows", lines.clone().into_bytes()),
        ("lines of old Macs", text.replace('\n', "\r").into_bytes()),
        ("a mark", [b"\xEF\xBB\xBF", text.as_bytes()].concat()),
        ("a mark and lines of Windows", [b"\xEF\xBB\xBF", lines.as_bytes()].concat()),
        ("UTF-16", [vec![0xFF, 0xFE], units(u16::to_le_bytes)].concat()),
        ("UTF-16, high bytes first", [vec![0xFE, 0xFF], units(u16::to_be_bytes)].concat()),
        ("UTF-16 without a mark", units(u16::to_le_bytes)),
    ]
}

#[test]
fn a_file_reads_the_same_however_it_was_saved() {
    let folder = folder("encodings");
    let scenario = write(&folder, "saved", "eventually = { leaders = 1 }");
    let expected = json(&["run", &scenario, "--json"]);
    for (how, bytes) in saved(&fs::read_to_string(&scenario).expect("it was just written")) {
        fs::write(&scenario, bytes).expect("a file can be written");
        assert_eq!(json(&["run", &scenario, "--json"]), expected, "{how}");
    }
    let lesson = folder.join("a lesson (2).md");
    let refuted = fs::read_to_string("crates/format/tests/lessons/unreachable.md").expect("the lesson is there");
    for (how, bytes) in saved(&refuted) {
        fs::write(&lesson, bytes).expect("a file can be written");
        let output = run(&["lesson", "check", text(&lesson)]);
        let seen = "the solution does not reach the goal: after 1 s, n1 has a link to n3";
        let line = format!("{}:84: step `fourth`: {seen}\n", text(&lesson));
        assert_eq!((output.status.code(), out(&output)), (Some(1), line.as_str()), "{how}: {}", err(&output));
    }
}

#[test]
fn invisible_characters_and_bad_encodings_are_diagnosed() {
    let path = folder("unseen").join("unseen.toml");
    for (bytes, said) in [
        (&b"id = \"caf\xE9\"\n"[..], "save the file as UTF-8"),
        ("id =\u{a0}\"mine\"\n".as_bytes(), "this is a non-breaking space"),
        ("id = \"mine\"\u{a0}\n".as_bytes(), "this is a non-breaking space"),
    ] {
        fs::write(&path, bytes).expect("a file can be written");
        let output = run(&["run", text(&path)]);
        assert_eq!(output.status.code(), Some(2));
        assert!(err(&output).contains(said), "{}", err(&output));
    }
}

#[test]
fn an_empty_front_matter_says_all_that_is_missing() {
    let path = folder("front").join("begun.md");
    for begun in ["+++\n+++\n", "\u{feff}+++\r\n+++", "+++\n\n+++\n\n## first {run}\n"] {
        fs::write(&path, begun).expect("a file can be written");
        let output = run(&["lesson", "check", text(&path)]);
        assert_eq!(output.status.code(), Some(2), "{begun:?}");
        let keys = ["id", "title", "summary", "minutes", "level", "objectives", "sources", "scenario"];
        for key in keys {
            assert!(err(&output).contains(&format!("needs the key `{key}`")), "{begun:?}: {key}: {}", err(&output));
        }
    }
}

#[test]
fn a_lesson_may_come_after_one_whose_file_has_another_name() {
    let folder = folder("prereqs");
    let good = fs::read_to_string("crates/format/tests/lessons/good.md").expect("the lesson is there");
    let before = folder.join("first (1).md");
    fs::write(&before, good.replacen("id = \"good\"", "id = \"comes-before\"", 1)).expect("a file can be written");
    let after = folder.join("second.md");
    let with_one = "id = \"comes-after\"\nprereqs = [\"comes-before\", \"quorum-arithmetic\"]";
    fs::write(&after, good.replacen("id = \"good\"", with_one, 1)).expect("a file can be written");
    let output = run(&["lesson", "check", text(&after)]);
    assert!(out(&output).starts_with("comes-after: good ("), "{}{}", out(&output), err(&output));
}

#[test]
fn no_output_replaces_an_input() {
    let folder = folder("inputs");
    let at = |name: &str| text(&folder.join(name)).to_owned();
    let scenario = write(&folder, "own", "eventually = { leaders = 1 }");
    let (load, system, part) = (at("load.toml"), at("system.toml"), at("part.csv"));
    fs::write(&load, super::asset("load/two-choices.toml")).expect("a file can be written");
    fs::write(&system, super::asset("systems/etcd.toml")).expect("a file can be written");
    let sweep = ["sweep", &load, "--vary", "rate=1:1:1", "--seeds", "1", "--out"];
    assert!(run(&[&sweep[..], &[&part]].concat()).status.success());
    for (command, input) in [
        (&sweep[..], &load),
        (&["sweep", "--merge", &part, "--out"], &part),
        (&["run", &scenario, "--trace"], &scenario),
        (&["run", "minority-cut", "--system", &system, "--history"], &system),
    ] {
        let before = fs::read(input).expect("the input exists");
        let output = run(&[command, &[&input.replace("inputs", "inputs/../inputs")]].concat());
        assert!(
            output.status.code() == Some(2) && err(&output).contains("is an input"),
            "{command:?}: {}",
            err(&output)
        );
        assert_eq!(fs::read(input).expect("the input still exists"), before, "{command:?}");
    }
    let both = run(&["run", &scenario, "--trace", &at("out.jsonl"), "--history", &at("out.jsonl")]);
    assert!(both.status.code() == Some(2) && err(&both).contains("the same file"), "{}", err(&both));
}
