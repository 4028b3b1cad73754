//! The warnings as the command line prints them.

use std::fs;
use std::path::Path;
use std::process::Command;

const HEAD: &str = "id = \"mine\"\ntitle = \"Mine\"\nsummary = \"Mine.\"\n";
const BANK: &str = "until = \"12s\"\ncluster.nodes = 3\nnetwork.between_nodes.delay = \"1s\"\nsystem.snapshot = {}\n";

/// Runs a command on a file with this body, which starts at line 4. Returns the exit code and standard error.
fn on_file(name: &str, command: &[&str], body: &str) -> (Option<i32>, String) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("inputs").join(name);
    fs::create_dir_all(&folder).expect("a folder can be made");
    fs::write(folder.join("mine.toml"), format!("{HEAD}{body}")).expect("a file can be written");
    let mut program = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    let output = program.args(command).arg("mine.toml").current_dir(folder).output().expect("the program runs");
    (output.status.code(), String::from_utf8_lossy(&output.stderr).into_owned())
}

/// Checks that a valid file gets one line for each of `expected`, which the line contains, and no other.
#[track_caller]
fn assert_says(name: &str, command: &[&str], body: &str, expected: &[&str]) {
    let (code, said) = on_file(name, command, body);
    assert_eq!((code, said.lines().count()), (Some(0), expected.len()), "{command:?}: {said}");
    said.lines().zip(expected).for_each(|(line, part)| assert!(line.contains(part), "{part:?} is not in {line}"));
}

const CHECK: &[&str] = &["scenario", "check"];

#[test]
fn every_command_that_reads_a_scenario_warns_once() {
    let body = "until = \"1s\"\ncluster.nodes = 3\nsystem.zab = {}\nclient = [{ name = \"Ann\", session = true }]";
    let expected = "warning: mine.toml:7: `session` has no effect here: this protocol doesn't remember request IDs";
    let commands = [
        CHECK,
        &["run"],
        &["hashes", "--seeds", "0-1"],
        &["scenario", "build", "--out", "out"],
        &["swarm", "--replay"],
        &["find", "--depth", "1"],
    ];
    for command in commands {
        let (_, said) = on_file("commands", command, body);
        assert_eq!(said.matches(expected).count(), 1, "{command:?}: {said}");
    }
}

#[test]
fn a_bank_that_differs_from_its_file_is_reported() {
    let body = format!(
        r#"{BANK}data = {{ n1 = 40 }}
        diagram = [
          {{ draw = {{ node = "n1", time = "1s", send = "n2", amount = 70, arrives = "4s" }} }},
          {{ draw = {{ node = "n1", time = "2s", send = "n2", amount = 70, arrives = "3s" }} }},
          {{ draw = {{ node = "n2", time = "5s", send = "n3", amount = 200 }} }},
          {{ draw = {{ node = "n1", time = "6s", snapshot = true }} }},
          {{ draw = {{ node = "n3", time = "6.5s", snapshot = true }} }},
          {{ draw = {{ node = "n1", time = "11s", snapshot = true }} }},
          {{ arrive = {{ link = "n3->n2", message = 9, time = "9s" }} }},
        ]"#
    );
    let expected = [
        ":8: `data` has no effect here: set `balances` in [system.snapshot] instead",
        ":11: this message arrives at 4 s, not at 3 s",
        ":11: n1 has only $30 at 2 s, so it sends that instead of $70",
        ":15: this entry does nothing: a run has one snapshot, and n1 recorded its state at 6 s",
        ":16: `arrive` has no effect here: n3 sends n2 no message 9",
    ];
    assert_says("bank", CHECK, &body, &expected);
}

#[test]
fn an_error_in_a_diagram_points_at_its_entry() {
    let first = r#"{ draw = { node = "n1", time = "1s", send = "n2" } }"#;
    let wrong = [
        r#"draw = { node = "n1", time = "2s", send = "n3" }"#,
        r#"move_event = { event = 2, node = "n1", time = "2s" }"#,
    ];
    for entry in wrong {
        let second = r#"{ draw = { node = "n2", time = "1s", send = "n3" } }"#;
        let (code, said) =
            on_file("channel", CHECK, &format!("{BANK}diagram = [\n{first},\n{second},\n{{ {entry} }},\n{first}]"));
        assert!(code == Some(2) && said.starts_with("mine.toml:11:1: "), "{said}");
        assert!(said.contains("n1 and n3 aren't neighbours: set `channels = \"all\"`"), "{said}");
    }
}

#[test]
fn the_advice_on_a_late_start_works() {
    let body = |late_start: &str| {
        format!(
            "until = \"10s\"\ncluster.nodes = 3\nsystem.zab = {{}}\n{late_start}\n\
             claim = [{{ name = \"the highest id that is up\", eventually = {{ leads = \"n2\" }} }}]"
        )
    };
    let crash = r#"at = [{ time = "0s", crash = "n3" }]"#;
    let (code, said) = on_file("late", &["run"], &body(crash));
    assert!(code == Some(1) && said.contains("n3 starts before the commands at 0 s"), "{said}");
    assert!(said.contains("list it under `late` in [cluster]"), "{said}");
    assert_says("late", &["run"], &body(r#"cluster.late = [{ node = "n3" }]"#), &[]);
    // A Raft node sends nothing when it starts.
    assert_says("late", CHECK, &body(crash).replace("zab", "raft"), &[]);
}

#[test]
fn an_unsupported_operation_is_explained() {
    let cases = [
        ("paxos", "at = \"n2\", read = \"x\"", "n2 is an acceptor, and a client must ask a proposer: n4 or n5"),
        ("paxos", "at = \"n4\", read = \"y\"", "Paxos decides one value"),
        ("raft", "include = { key = \"x\", value = 1 }", "Raft only has sets with `sets = true`"),
        ("redlock", "save = \"x\"", "there is no storage node"),
        ("leaderless", "acquire = \"x\"", "Ann's `acquire` at 1 s is rejected: this protocol doesn't support"),
    ];
    for (system, operation, why) in cases {
        let body = format!(
            "until = \"3s\"\ncluster.nodes = 5\nsystem.{system} = {{}}\nclient = [{{ name = \"Ann\" }}]\n\
             at = [{{ time = \"1s\", invoke = {{ client = \"Ann\", {operation} }} }}]"
        );
        assert_says("unsupported", CHECK, &body, &[why]);
    }
}

#[test]
fn a_command_that_finds_nothing_to_do_is_reported() {
    let body = r#"until = "3s"
        cluster.nodes = 3
        system.raft = { break_it = ["lease_from_receipt"] }
        at = [
          { time = "1ms", transfer = "n2" },
          { time = "1s", restart = "n1" },
          { time = "1s", crash = "n1" },
          { time = "1s", heal = "n1-n2" },
          { time = "2s", restart = "n1" },
          { time = "2s", deliver = "n1->n2" },
        ]"#;
    let expected = [
        ":6: `lease_from_receipt` has no effect here: it needs lease reads",
        ":8: the command at 1 ms has no effect: there is no leader",
        ":9: the command at 1 s has no effect: n1 isn't down",
        ":11: the command at 1 s has no effect: there is no cut",
        ":13: the command at 2 s has no effect: no such message is held",
    ];
    assert_says("idle", CHECK, body, &expected);
}

#[test]
fn what_two_stores_share_needs_an_effect_in_only_one() {
    let body = |second: &str| {
        format!(
            "until = \"1s\"\ncluster.nodes = 3\nclient = [{{ name = \"Ann\", session = true }}]\n\
             store = [{{ name = \"a\", system.zab = {{}} }},\n{{ name = \"b\", data.x = 1, system.{second} = {{}} }}]"
        )
    };
    assert_says("stores", CHECK, &body("raft"), &[]);
    assert_says("stores", CHECK, &body("redlock"), &[":6: `session` has no effect", ":8: `data` has no effect"]);
}

#[test]
fn a_known_database_says_what_its_name_does_not() {
    let body = |system: &str| format!("until = \"1s\"\ncluster.nodes = 3\nsystem = {{ {system} }}");
    let highest = "`zookeeper-zab` sets `highest_id`: n1 has the highest id";
    assert_says("known", &["run"], &body("known = \"zookeeper-zab\""), &[highest]);
    assert_says("known", &["run"], &body("known = \"zookeeper-zab\", zab.highest_id = 1"), &[]);
    assert_says("known", &["run", "--system", "zookeeper-zab"], &body("raft = {}"), &[highest]);
    assert_says("known", &["run"], &body("known = \"zookeeper\""), &["the model uses Raft"]);
    assert_says("known", &["run"], &body("known = \"redis\""), &["note: mine.toml:6: Sentinel waits 30 s"]);
}

#[test]
fn a_known_database_on_another_number_of_nodes_is_reported() {
    let under_load = |load: &str| format!("until = \"1s\"\nsystem.known = \"dynamo\"\nload = {{ {load} }}");
    let expected = [" runs on 3 nodes here, the default for a shard, instead of its usual 5"];
    for command in [CHECK, &["run"], &["sweep", "--vary", "rate=1:1:1", "--seeds", "1"]] {
        assert_says("nodes", command, &under_load(""), &expected);
    }
    assert_says("nodes", &["run"], &under_load("nodes = 3"), &[]);
    assert_says("nodes", &["run", "--set", "nodes=4"], &under_load(""), &[]);
    assert_says("nodes", &["run", "--system", "etcd"], &under_load("nodes = 5"), &["--set nodes=5 keeps"]);
    let body = "until = \"1s\"\ncluster.nodes = 3\nsystem.raft = {}\nclient = [{ name = \"Ann\", session = true }]";
    let expected = [" runs on the 3 nodes of mine here, instead of its usual 5", ", `session` has no effect"];
    assert_says("nodes", &["run", "--system", "dynamo"], body, &expected);
}

#[test]
fn a_challenge_and_a_database_of_ones_own_are_warned_about() {
    let challenge =
        fs::read_to_string(netsplit_test_support::root().join("assets/challenges/redis.toml")).expect("it is bundled");
    let tables = &challenge[challenge.find("\n[").expect("it has tables")..];
    let body = format!("network.to_clients = {{ delay = \"1ms\", reorder = true }}\ncluster.nodes = 3{tables}");
    let (_, said) = on_file("challenge", &["challenge", "check"], &body);
    assert!(said.contains("mine.toml:4: `reorder` has no effect here"), "{said}");
    let system =
        netsplit_format::known::parse(b"system.raft.lease_length = \"1ms\"", "", None).expect("it is valid").system;
    assert_eq!(netsplit_format::warnings::of_system(b"system.raft.lease_length = \"1ms\"", &system).len(), 1);
}

#[test]
fn a_lesson_is_warned_about_its_own_scenario() {
    let lesson = netsplit_test_assets::lessons().swap_remove(0);
    let lesson = netsplit_session::lesson::Lesson { steps: Vec::new(), ..(*lesson).clone() };
    let source = "+++\n[scenario]\nuntil = \"1s\"\ncluster.nodes = 3\nsystem.redlock = {}\ndata.x = 1\n\
        [scenarios.busy]\nuntil = \"1s\"\nload = {}\nsystem.known = \"riak\"\n+++\n";
    let found = netsplit_format::warnings::of_lesson(source.as_bytes(), &lesson);
    assert_eq!(Vec::from_iter(found.iter().map(|it| (it.line, &*it.key))), [(6, "data"), (10, "system.known")]);
}

#[test]
fn a_recording_says_what_it_replaces_or_leaves_out() {
    let warnings = |text: &str| netsplit_recording::Recording::parse(text).expect("it loads").warnings;
    for file in netsplit_test_support::files_in("assets/recordings", "jsonl") {
        assert_eq!(warnings(&fs::read_to_string(&file).expect("it can be read")), [""; 0], "{}", file.display());
    }
    let mut recording = netsplit_test_assets::recording("postgresql");
    let text = recording.to_text();
    recording.setup.connections.retain(|it| it.name == netsplit_recording::workload::MAIN);
    let left_out = recording.requests.iter().filter(|it| it.connection != netsplit_recording::workload::MAIN).count();
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let end = lines.len() - 1;
    let header = recording.to_text().lines().next().expect("it has a header").to_owned();
    lines.splice(end..end, [header, lines[end - 1].clone(), r#"{"event":"partition","t":1}"#.to_owned()]);
    let expected = [
        format!("line {}: another header replaces the one before it", end + 1),
        format!("line {}: another final read of this key is ignored", end + 2),
        format!("line {}: another `partition` event replaces the one before it", end + 3),
        format!("{left_out} requests are left out, because the last header doesn't list their connections"),
    ];
    assert_eq!(warnings(&lines.join("\n")), expected);
    let renamed = warnings(&text.replacen("\"alice/all\"", "\"carol/all\"", 2));
    assert!(renamed.len() == 1 && renamed[0].contains("and 1 more: `key` is ignored"), "{renamed:?}");
}
