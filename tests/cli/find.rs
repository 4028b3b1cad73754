//! `netsplit find`, and challenges on the command line.

mod links;

use std::fs;

use netsplit_challenge::progress::HOMEWORK_STEP;
use netsplit_session::session::homework::HomeworkFile;
use serde_json::Value;

use super::{asset, err, folder, json, netsplit, out, run};

fn without_times(mut report: Value) -> Value {
    report["searches"].as_array_mut().expect("it is a list").iter_mut().for_each(|it| it["seconds"] = Value::Null);
    report
}

#[test]
fn a_failure_exits_with_one_and_its_link_and_files_repeat_it() {
    let folder = folder("find");
    let report = json(&["find", "--system", "mysql", "--goal", "lost-write", "--json", "--threads", "1"]);
    let failure = &report["searches"][0]["failure"];
    assert_eq!(failure["moves"], serde_json::json!(["isolate n1", "write n1", "wait", "heal", "wait"]));
    assert_eq!(failure["remedy"]["setting"], "semi_sync_timeout");
    let on_many = json(&["find", "--system", "mysql", "--goal", "lost-write", "--json", "--threads", "7"]);
    assert_eq!(without_times(on_many), without_times(report.clone()));
    let files = ["lost.toml", "lost.json"].map(|name| folder.join(name).display().to_string());
    for file in &files {
        let output = run(&["find", "--system", "mysql", "--out", file]);
        assert_eq!(output.status.code(), Some(1), "{}", err(&output));
        assert!(
            out(&output).starts_with("MySQL loses an acknowledged write in 3 moves.\n  1. Isolate n1."),
            "{}",
            out(&output)
        );
        assert!(out(&output).ends_with("not the real product.\n"));
    }
    for repeat in files.iter().map(String::as_str).chain(failure["link"].as_str()) {
        let output = run(&["run", repeat]);
        assert!(
            out(&output).contains("Alice's x = 1, although it was acknowledged"),
            "{}{}",
            out(&output),
            err(&output)
        );
    }
}

#[test]
fn the_link_that_an_earlier_release_found_still_has_its_stale_read() {
    let kept = fs::read_to_string("tests/links/0.5.15-found-by-find.txt").expect("the link is there");
    let link = kept.lines().find_map(|line| line.strip_prefix("link: ")).expect("it has the link");
    let summary = json(&["run", link, "--json"]);
    assert_eq!(summary["title"], "Cassandra at ONE serves a stale read in 3 moves");
    assert_eq!(summary["problems"]["stale_reads"], 1);
    assert_eq!(summary["as_saved"], true);
}

#[test]
fn finding_nothing_exits_with_zero_and_an_unfinished_depth_with_three() {
    let output = run(&["find", "--system", "etcd", "--depth", "2"]);
    assert_eq!(output.status.code(), Some(0));
    assert!(
        out(&output).contains("sequences of up to 2 moves.\n  It didn’t try longer sequences")
            && !out(&output).contains("safe")
    );
    let output = run(&["find", "--system", "etcd", "--depth", "6", "--time-limit", "300ms", "--json"]);
    let report: Value = serde_json::from_slice(&output.stdout).expect("it is JSON");
    assert_eq!((output.status.code(), report["searches"][0]["result"].as_str()), (Some(3), Some("unfinished")));
    assert!(report["searches"][0]["summary"].as_str().is_some_and(|it| it.ends_with("is unfinished.")));
}

/// Writes a scenario with this cluster, and returns its path.
fn cluster_file(name: &str, cluster: &str) -> String {
    let file = folder(name).join("own.toml");
    let text = format!("id = \"own\"\ntitle = \"Own\"\nsummary = \"Own\"\nuntil = \"1s\"\n{cluster}");
    fs::write(&file, text).expect("it can be written");
    file.display().to_string()
}

#[test]
fn a_broken_rule_is_named_first_even_if_nothing_is_found() {
    let file =
        cluster_file("find-rule", "cluster.nodes = 3\nsystem.raft.break_it = [\"acknowledge_before_persisting\"]");
    let (output, report) = (run(&["find", &file, "--depth", "1"]), json(&["find", &file, "--depth", "1", "--json"]));
    assert!(output.status.success() && out(&output).starts_with("A safety rule is switched off"), "{}", out(&output));
    assert_eq!(report["rules_switched_off"], serde_json::json!(["acknowledge_before_persisting"]));
    assert_eq!(report["warnings"][0].as_str(), out(&output).lines().next());
}

#[test]
fn two_chosen_values_exit_with_one_and_their_file_claims_them() {
    let file = cluster_file("find-paxos", "cluster.nodes = 5\nsystem.paxos.break_it = [\"ignore_reported_values\"]");
    let result = file.replace("own.toml", "result.toml");
    let output = run(&["find", &file, "--depth", "2", "--out", &result]);
    assert_eq!(output.status.code(), Some(1), "{}", err(&output));
    assert!(out(&output).contains("chooses two different values in 2 moves"), "{}", out(&output));
    assert!(out(&output).contains("remove ignore_reported_values from break_it"), "{}", out(&output));
    assert_eq!(json(&["run", &result, "--json"])["claims"][0]["holds"], true);
}

#[test]
fn a_stand_ins_failure_is_explained_and_points_to_the_newer_model() {
    let output = run(&["find", "--system", "zookeeper", "--goal", "stale-read"]);
    assert!(["Raft heartbeat of 1", "zookeeper-zab"].iter().all(|it| out(&output).contains(it)), "{}", out(&output));
}

/// A command that is added to scenario files fails this test until it is a move, or the search admits that it isn't.
#[test]
fn every_command_of_a_scenario_is_a_move_or_is_named_as_not_tried() {
    let report = json(&["find", "--system", "etcd", "--depth", "1", "--json"]);
    let not_tried = report["searches"][0]["not_tried"].as_str().expect("it is text");
    let schema = json(&["scenario", "schema"]);
    for key in schema["$defs"]["at-entry"]["properties"].as_object().expect("it is a table").keys() {
        let words = match key.as_str() {
            "time" | "store" | "order" => continue,
            "partition" | "isolate" | "heal_all" | "restart" | "pause" | "resume" | "sleep" | "wake" => continue,
            "crash" => "partial writes",
            "cut" | "cut_many" | "heal" | "heal_many" => "single cut links",
            "flap" => "flapping links",
            "set_link" | "move" | "hold" | "hold_all" | "release" | "release_all" | "deliver" | "deliver_all"
            | "drop" | "duplicate" => "delayed, reordered, duplicated or dropped messages",
            "fire_timer" => "timers that fire early",
            "set_service" => "slow nodes",
            "set_sync" | "lying_disk" | "honest_disk" | "wipe" => "slow, lying or lost disks",
            "drift" | "step_wall" | "suspend" => "other clock faults",
            "add_node" | "add_server" | "add_learner" | "remove_server" => "membership changes",
            "transfer" => "leadership transfers",
            "invoke" | "type" | "start_workload" | "stop_workload" => "other operations",
            _ => panic!("is `{key}` a move?"),
        };
        assert!(not_tried.contains(words), "{key}: {not_tried}");
    }
}

#[test]
fn it_searches_a_system_file_and_a_scenario_and_writes_their_settings() {
    let folder = folder("find-own");
    let (own, result) =
        (folder.join("own.toml").display().to_string(), folder.join("result.toml").display().to_string());
    fs::write(
        &own,
        asset("systems/redis.toml")
            .replace("id = \"redis\"", "id = \"own\"")
            .replace("name = \"Redis\"", "name = \"Our cache\""),
    )
    .expect("it can be written");
    for (cluster, headline) in [
        (&["--system", &own][..], "Our cache serves"),
        (&["minority-cut", "--system", "etcd-serializable"], "etcd with serializable reads serves"),
    ] {
        let output = run(&[&["find", "--goal", "stale-read", "--out", &result], cluster].concat());
        assert!(
            output.status.code() == Some(1) && out(&output).starts_with(headline),
            "{}{}",
            out(&output),
            err(&output)
        );
        assert_eq!(json(&["run", &result, "--json"])["claims"][0]["holds"], true);
    }
    for (arguments, message) in [
        (&["find"][..], "required"),
        (&["find", "--system", "mysqll"], "mysql"),
        (&["find", "home", "--depth", "9"], "1..=6"),
    ] {
        let output = run(arguments);
        assert!(output.status.code() == Some(2) && err(&output).contains(message), "{}", err(&output));
    }
}

#[test]
fn a_teachers_challenge_is_checked_put_on_the_page_and_graded() {
    let folder = folder("own-challenge");
    let text = asset("challenges/cassandra-one.toml").replace("id = \"cassandra-one\"", "id = \"own\"");
    fs::write(folder.join("own.toml"), &text).expect("it can be written");
    let here = |arguments: &[&str]| netsplit(arguments).current_dir(&folder).output().expect("it runs");
    assert_eq!(
        out(&here(&["challenge", "check", "own.toml"])),
        "own: good (par: 3 moves; 18 shorter sequences ruled out)\n"
    );
    assert!(out(&here(&["page", ".", "--out", "site"])).contains("It also has 1 challenge of yours."));
    let list: Value =
        serde_json::from_slice(&fs::read(folder.join("site/challenges/index.json")).expect("it is there"))
            .expect("it is JSON");
    assert_eq!(list["challenges"].as_array().map(Vec::len), Some(21));

    let challenge = netsplit_challenge::file::parse(text.as_bytes(), "own.toml", None).expect("it parses");
    for (name, moves) in [("Ada", "isolate-n2,write-n2,read-n1"), ("Ben", "write-n1,read-n2")] {
        let mut file = HomeworkFile::from(challenge.new_homework(name).expect("it has a name"));
        file.written.insert(HOMEWORK_STEP.to_owned(), moves.to_owned());
        fs::write(folder.join(format!("{name}.txt")), file.to_text()).expect("it can be written");
    }
    let graded = here(&["grade", "Ada.txt", "Ben.txt"]);
    assert_eq!(graded.status.code(), Some(1), "{}", err(&graded));
    assert!(
        out(&graded).contains("solved in 3 moves") && out(&graded).contains("its solution does not replay"),
        "{}",
        out(&graded)
    );

    fs::write(folder.join("own.toml"), text.replace("\"read n2\"", "\"read n1\"")).expect("it can be written");
    assert_eq!(here(&["challenge", "check", "own.toml"]).status.code(), Some(1));
    fs::write(folder.join("own.toml"), text.replace("id = \"own\"", "id = \"redis\"")).expect("it can be written");
    assert!(err(&here(&["page", ".", "--out", "site"])).contains("Netsplit has the id `redis` already"));
}
