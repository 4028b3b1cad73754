//! What went wrong in a run comes first in its summary, and agrees with what `check` finds in its history.

use serde_json::{Value, json};
use std::fs;

use super::{folder, json, out, run};

fn problems(scenario: &str) -> Value {
    json(&["run", scenario, "--json"])["problems"].clone()
}

#[test]
fn lost_writes_come_before_everything_else() {
    let output = run(&["run", "failover-loses-write"]);
    let (text, lost) = (out(&output), "acknowledged write lost\n");
    assert_eq!(output.status.code(), Some(0));
    assert!(text.find(lost).is_some_and(|at| Some(at) < text.find("\nleaders")), "{text}");
    assert!(text.contains("Lost: Alice's x = 1, although it was acknowledged. No node holds it any more."), "{text}");
    let json = run(&["run", "failover-loses-write", "--json"]);
    assert!(out(&json).find("\"problems\"").is_some_and(|at| Some(at) < out(&json).find("\"events\"")));
}

#[test]
fn dirty_and_stale_reads_are_told_apart() {
    let (dirty, stale) = (problems("read-that-never-was"), problems("follower-read"));
    let text = "Bob saw Alice's price = 7, which was never acknowledged and was rolled back";
    assert_eq!((&dirty["dirty_reads"][0]["text"], &dirty["lost_writes"]), (&json!(text), &json!([])));
    assert_eq!((&stale["dirty_reads"], &stale["stale_reads"]), (&json!([]), &json!(1)));
}

#[test]
fn a_run_without_problems_says_so() {
    let output = run(&["run", "quorums-meet"]);
    assert!(out(&output).contains("\nproblems    no lost writes"), "{}", out(&output));
}

#[test]
fn failures_are_counted_by_reason() {
    let path = folder("failures").join("failures.toml");
    let source = "id = \"failures\"\ntitle = \"T\"\nsummary = \"S.\"\nuntil = \"3s\"\n[cluster]\nnodes = 3\n[system.raft]\n\
        [[client]]\nname = \"Alice\"\ncontact = \"n1\"\nretry = { attempts = 1 }\n\
        [[at]]\ntime = \"1ms\"\ninvoke = { client = \"Alice\", write = { key = \"x\", value = 1 } }\n\
        [[at]]\ntime = \"1s\"\ncrash = \"n1\"\n\
        [[at]]\ntime = \"2s\"\ninvoke = { client = \"Alice\", read = \"x\" }\n";
    fs::write(&path, source).expect("a file can be written");
    let path = path.to_str().expect("the path is text");
    assert_eq!(problems(path)["failures"], json!({ "down": 1, "not-leader": 1 }));
    assert!(out(&run(&["run", path])).contains("2 failed operations: 1 down, 1 not-leader\n"));
}

#[test]
fn a_node_that_stops_itself_is_named() {
    let stopped = problems("clock-stops-server")["stopped_nodes"].clone();
    assert!(stopped[0]["text"].as_str().is_some_and(|text| text.contains("stopped itself")), "{stopped}");
}

/// Appends under random failovers, and one read when all is quiet. Such a history shows every loss.
const APPENDS: &str = r#"
id = "appends"
title = "Appends under random failovers"
summary = "Two clients append while nodes crash and are partitioned."
until = "42s"
cluster = { nodes = 3 }
system.backup = { wait_for_replica_count = 0, failover = "automatic", reads = "primary" }
faults = { start = "2s", stop = "22s", every = "3s", lasts = "5s", kinds = { crash = 1, partition = 2, isolate = 1 } }
at = [{ time = "38s", invoke = { client = "Carol", read = "x" } }]
client = [
  { name = "Alice", contact = "any", timeout = "500ms", retry = { attempts = 1 }, workload = { stop = "20s", think = "300ms", mix = { append = 1 } } },
  { name = "Bob", contact = "any", timeout = "500ms", retry = { attempts = 1 }, workload = { stop = "20s", think = "300ms", mix = { append = 1 } } },
  { name = "Carol", retry = { attempts = 6 } },
]
"#;

#[test]
fn the_simulation_and_the_checker_count_the_same_lost_writes() {
    let folder = folder("appends");
    let [scenario, history] = ["appends.toml", "history.jsonl"].map(|name| folder.join(name).display().to_string());
    fs::write(&scenario, APPENDS).expect("a file can be written");
    let mut lossy = 0;
    for seed in 0..40 {
        let seed = seed.to_string();
        let summary = json(&["run", &scenario, "--seed", &seed, "--history", &history, "--dialect", "plain", "--json"]);
        let report = run(&["check", &history, "--model", "acknowledged-writes", "--dialect", "plain", "--json"]);
        let report: Value = serde_json::from_str(out(&report)).expect("it is JSON");
        let (problems, figures) = (&summary["problems"], &report["files"][0]["figures"]);
        let lost = problems["lost_writes"].as_array().map_or(0, Vec::len);
        assert_eq!(
            (&figures["lost"], &figures["acknowledged"]),
            (&json!(lost), &problems["acknowledged_writes"]),
            "seed {seed}"
        );
        lossy += usize::from(lost > 0);
    }
    assert!(lossy > 10, "only {lossy} runs lost a write");
}

#[test]
fn a_write_is_lost_although_the_crashed_primary_has_it_on_disk() {
    let path = folder("stranded").join("stranded.toml");
    let source = r#"
        id = "stranded"
        title = "The old primary stays down"
        summary = "Its last write was never replicated."
        until = "20s"
        cluster = { nodes = 3 }
        system.backup = { wait_for_replica_count = 0, failover = "automatic" }
        client = [{ name = "Alice", contact = "n1" }]
        at = [
          { time = "1s", invoke = { client = "Alice", write = { key = "x", value = 1 } } },
          { time = "3s", partition = [["n1", "Alice"], ["n2", "n3"]] },
          { time = "3.1s", invoke = { client = "Alice", write = { key = "x", value = 2 } } },
          { time = "3.2s", crash = "n1" },
        ]
    "#;
    fs::write(&path, source).expect("a file can be written");
    let lost = |until| {
        json(&["run", &path.display().to_string(), "--until", until, "--json"])["problems"]["lost_writes"].clone()
    };
    assert_eq!(lost("3.3s"), json!([]), "nobody has taken over yet");
    let text = "Lost: Alice's x = 2, although it was acknowledged. The new leader doesn't have it.";
    let lost = lost("20s");
    assert_eq!((&lost[0]["text"], &lost[1]), (&json!(text), &Value::Null));
}
