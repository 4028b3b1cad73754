//! Input that is too large, compiled, or made to steer the terminal.

use std::fs;

use super::{err, folder, json, out, run, write};

#[test]
fn control_characters_reach_the_terminal_as_escapes() {
    let folder = folder("bidi");
    let claim =
        "eventually = { leaders = 1 }\n[[claim]]\nname = \"\\u202eno\\u200f \u{5d0}\"\neventually = { leaders = 1 }\n";
    let path = write(&folder, "bidi", claim);
    let text = run(&["run", &path]);
    assert!(out(&text).contains("\\u202eno\\u200f \u{5d0}"), "{}{}", out(&text), err(&text));
    assert!(!out(&run(&["run", &path, "--json"])).contains('\u{202e}'));
    assert_eq!(
        json(&["run", &path, "--json"])["claims"][1]["name"],
        "\u{202e}no\u{200f} \u{5d0}",
        "JSON means the same"
    );
    let missing = run(&["run", "a\u{202e}\u{1b}[2J\r\u{9b}.toml"]);
    assert!(err(&missing).contains("a\\u202e\\u001b[2J\\u000d\\u009b.toml"), "{}", err(&missing));
    let wrong = run(&["run", &write(&folder, "wrong", "eventually = \"\u{202e}\"")]);
    assert!(err(&wrong).contains("eventually = \"\u{fffd}\""), "{}", err(&wrong));
}

#[test]
fn a_scenario_runs_as_compiled_for_the_page() {
    let folder = folder("packed");
    let path = |name: &str| folder.join(name).to_str().expect("the path is text").to_owned();
    let built = run(&["scenario", "build", "leader-isolated", "--out", &path("")]);
    assert_eq!(built.status.code(), Some(0), "{}", err(&built));
    let packed = path("leader-isolated.bin");
    assert_eq!(json(&["run", &packed, "--json"]), json(&["run", "leader-isolated", "--json"]));
    let index = run(&["run", &path("index.bin")]);
    assert!(err(&index).contains("index.bin: this isn't a compiled scenario"), "{}", err(&index));
    let lesson = run(&["lesson", "check", &packed]);
    assert!(err(&lesson).contains("is a compiled file\n  = give the lesson's source file"), "{}", err(&lesson));
}

#[test]
fn a_huge_file_is_refused_with_its_true_size() {
    let path = folder("huge").join("huge.toml");
    fs::File::create(&path).and_then(|file| file.set_len(20_000_000)).expect("a file can be made");
    let output = run(&["run", path.to_str().expect("the path is text")]);
    assert_eq!(output.status.code(), Some(2));
    assert!(err(&output).contains("huge.toml has 20000000 bytes, but the limit is 262144"), "{}", err(&output));
    if cfg!(unix) {
        assert!(err(&run(&["run", "/dev/zero"])).contains("has more than 16777216 bytes"));
    }
}

#[test]
#[ignore = "slow: runs until the memory limit"]
fn a_run_stops_at_the_memory_limit_and_says_so() {
    let client = "eventually = { leaders = 1 }\n[[client]]\nname = \"Alice\"\n\
                  workload = { every = \"10ms\", values = { bytes = 65536 }, mix = { write = 1 } }";
    let output = run(&["run", &write(&folder("memory"), "large", client), "--until", "24h"]);
    assert_eq!(output.status.code(), Some(1), "{}", err(&output));
    assert!(out(&output).contains("it reached the memory limit"), "{}", out(&output));
}

#[test]
fn a_measurement_that_reaches_a_limit_gives_no_class() {
    let path = write(&folder("place-limit"), "limited", "eventually = { leaders = 1 }\n[limits]\nevents = 9000");
    let output = run(&["place", &path]);
    assert_eq!((output.status.code(), out(&output)), (Some(2), ""));
    assert!(err(&output).contains("one of the experiments reached a limit"), "{}", err(&output));
}
