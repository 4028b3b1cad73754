//! `netsplit lesson check` and `netsplit lesson build`.

use std::fs;
use std::path::Path;

use netsplit_session::lesson::{Lesson, LessonIndex};
use netsplit_test_assets::{lessons, load_lessons};
use netsplit_test_support::root;

#[test]
fn lesson_check_reports_its_result_in_the_exit_code() {
    let check = |name: &str| {
        let mut netsplit = std::process::Command::new(env!("CARGO_BIN_EXE_netsplit"));
        let file = Path::new("crates/format/tests/lessons").join(name);
        let run = netsplit.current_dir(root()).args(["lesson", "check"]).arg(file).output().expect("it runs");
        let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("the output is text");
        (run.status.code(), text(run.stdout), text(run.stderr))
    };
    let (code, out, _) = check("good.md");
    assert!(code == Some(0) && out.starts_with("good: good (7 steps, "), "{out}");
    let (code, out, _) = check("unreachable.md");
    let line = "crates/format/tests/lessons/unreachable.md:84: step `fourth`: the solution does not reach the goal: after 1 s, n1 has a link to n3\n";
    assert_eq!((code, out.as_str()), (Some(1), line));
    let (code, out, complaint) = check("names.md");
    assert!(code == Some(2) && out.is_empty() && complaint.contains("names.md:65:12: there is no source `raff`"));
}

#[test]
fn nothing_is_written_if_a_lesson_is_refuted() {
    let out = Path::new(env!("CARGO_TARGET_TMPDIR")).join("no-lessons");
    let _ = fs::remove_dir_all(&out);
    let mut netsplit = std::process::Command::new(env!("CARGO_BIN_EXE_netsplit"));
    let files = ["good.md", "false-key.md"].map(|name| root().join("crates/format/tests/lessons").join(name));
    let run = netsplit.args(["lesson", "build"]).args(files).arg("--out").arg(&out).output().expect("it runs");
    assert_eq!(run.status.code(), Some(1));
    assert!(!out.exists());
}

#[test]
fn the_page_reads_what_is_compiled() {
    let folder = crate::compiled::folder("lessons");
    let index = fs::read(folder.join("index.json")).expect("the index is there");
    let index: LessonIndex = serde_json::from_slice(&index).expect("the index can be read");
    let ids: Vec<&str> = index.lessons.iter().map(|entry| entry.id.as_str()).collect();
    let order = [
        "the-cut",
        "first-election",
        "log-replication",
        "quorum-arithmetic",
        "minority-lockdown",
        "cart",
        "always-on",
        "news-feed",
        "else-latency",
        "read-your-writes",
        "tunable-reads",
        "inbox",
        "consistency-per-request",
        "zombie-leader",
        "control-plane",
        "election-timeout",
        "gray-failure",
        "failover",
        "latency-tax",
        "linearizability",
        "split-brain-fencing",
        "timeouts-and-retries",
        "what-your-driver-sees",
        "lww-wiki",
        "crdts",
        "multi-primary",
        "r-plus-w",
        "hinted-handoff",
        "anti-entropy",
        "siblings",
        "causal-chat",
        "tombstones",
        "map",
        "what-consistency-costs",
        "raft-hard-cases",
        "raft-bugs",
        "truetime",
    ];
    let under_load: Vec<String> = load_lessons().into_iter().map(|lesson| lesson.id).collect();
    let (loaded, others): (Vec<&str>, Vec<&str>) = ids.iter().partition(|id| under_load.iter().any(|it| it == *id));
    assert_eq!((others, loaded.len()), (order.to_vec(), under_load.len()));
    for (at, entry) in index.lessons.iter().enumerate() {
        let comes_before = |id: &String| ids[..at].contains(&id.as_str());
        assert!(entry.prereqs.iter().all(comes_before), "{} comes before what it asks for", entry.id);
    }
    for lesson in lessons() {
        let bytes = fs::read(folder.join(format!("{}.json", lesson.id))).expect("the lesson is there");
        let compiled: Lesson = serde_json::from_slice(&bytes).expect("the lesson can be read");
        assert_eq!(compiled, *lesson);
    }
}
