//! Selecting real-world databases by the names that users type.

use netsplit_guide::databases::recording_id;
use netsplit_load_view::recording::Strip;

use super::{err, folder, json, out, run};

#[test]
fn a_scenario_runs_on_a_database_by_any_of_its_names() {
    let list = run(&["systems"]);
    assert!(
        out(&list).lines().any(|line| line.starts_with("postgresql ") && line.contains(" PA/EL ")),
        "{}",
        out(&list)
    );
    for name in ["postgresql", "Postgres", "pg"] {
        let done = run(&["run", "minority-cut", "--system", name]);
        assert!(done.status.success(), "{}", err(&done));
        assert!(out(&done).contains("on PostgreSQL"), "{}", out(&done));
    }
    let placed = run(&["place", "--system", "pnuts"]);
    assert!(out(&placed).starts_with("pnuts: PC/EL\n"), "{}{}", out(&placed), err(&placed));
}

#[test]
fn a_superseded_model_is_not_listed_but_still_runs() {
    let list = run(&["systems"]);
    let ids = out(&list).lines().filter_map(|line| line.split(' ').next());
    let zookeepers: Vec<&str> = ids.filter(|id| id.starts_with("zookeeper")).collect();
    assert!(zookeepers.len() == 2 && zookeepers.iter().all(|id| id.contains("-zab")), "{zookeepers:?}");
    for (name, title) in [("zookeeper", "on ZooKeeper"), ("zookeeper-zab", "on ZooKeeper (Zab)")] {
        let done = run(&["run", "minority-cut", "--system", name]);
        assert!(done.status.success() && out(&done).contains(title), "{}{}", out(&done), err(&done));
    }
}

#[test]
fn a_database_that_is_not_there_is_an_error_with_the_nearest_name() {
    for (arguments, says) in [
        (&["run", "minority-cut", "--system", "postgress"][..], "did you mean `postgresql`?"),
        (&["place", "--system", "7"], "`netsplit systems` lists them"),
        (&["run", "cart-and-ledger", "--system", "pg"], "cart-and-ledger has several stores"),
        (&["swarm", "--system", "nowhere.toml"], "cannot read nowhere.toml"),
        (&["place"], "<SCENARIO>"),
    ] {
        let done = run(arguments);
        assert_eq!(done.status.code(), Some(2), "{arguments:?}");
        assert!(err(&done).contains(says), "{arguments:?}: {}", err(&done));
    }
}

#[test]
fn a_single_node_has_no_pacelc_class_and_a_semi_sync_primary_has_two() {
    let single = json(&["place", "--system", "sqlite", "--json"]);
    assert!(
        single["class"].is_null() && single["no_class"].as_str().is_some_and(|why| why.contains("no replicas")),
        "{single}"
    );
    let mysql = json(&["place", "--system", "mysql", "--json"]);
    assert_eq!((mysql["class"].as_str(), mysql["at_first"]["class"].as_str()), (Some("PA/EC"), Some("PC/EC")));
    assert_eq!(mysql["at_first"]["for_ms"], 1_500.0);
    assert!(json(&["place", "--system", "redis", "--json"]).get("at_first").is_none());
}

#[test]
fn a_custom_database_can_be_given_as_a_file() {
    let file = folder("own-database").join("Our Redis.TOML");
    let ours = include_str!("../../assets/systems/redis.toml").replace("reads = \"any_copy\"", "reads = \"primary\"");
    std::fs::write(&file, format!("\u{feff}{}", ours.replace('\n', "\r\n"))).expect("a file can be written");
    let file = file.to_str().expect("the path is text");
    assert_eq!(json(&["place", "--system", file, "--json"])["class"], "PA/EC");
    let swarm = run(&["swarm", "--system", file, "--seeds", "3"]);
    assert!(swarm.status.success(), "{}{}", out(&swarm), err(&swarm));
}

#[test]
fn a_file_may_be_just_a_known_database_with_one_setting_changed() {
    let file = folder("changed-database").join("ours.toml");
    let place = |text: &str| {
        std::fs::write(&file, text).expect("a file can be written");
        run(&["place", "--system", file.to_str().expect("the path is text")])
    };
    let arbiter = "system.known = \"mongodb\"\nsystem.backup.arbiters = 1\n";
    assert!(out(&place(arbiter)).starts_with("ours: PC/EC"), "{}", err(&place(arbiter)));
    assert!(out(&place(&format!("{arbiter}system.backup.wait_for_replica_count = 0"))).starts_with("ours: PA/EC"));
    assert!(out(&place("[system.raft]")).starts_with("ours: PC/EC"));
    let mixed = err(&place("system.known = \"mongodb\"\nsystem.raft.pre_vote = true")).to_owned();
    assert!(mixed.contains("the settings of MongoDB go in `backup`, not `raft`"), "{mixed}");
}

#[test]
fn a_database_that_waits_for_a_majority_keeps_its_writes_on_five_nodes() {
    let loses = |system: &str| out(&run(&["run", "minority-cut", "--system", system])).contains("writes lost");
    for system in ["mongodb", "postgresql-synchronous", "mysql-waits", "hbase"] {
        assert!(!loses(system), "{system}");
    }
    assert!(loses("mongodb-w1"));

    let file = folder("five-nodes").join("minority-cut.toml");
    let source = include_str!("../../assets/scenarios/minority-cut.toml").split("[[claim]]").next().unwrap_or_default();
    for (known, is_lost) in [("mongodb", false), ("mongodb-w1", true)] {
        let text = source.replace("[system.raft]", &format!("[system]\nknown = \"{known}\""));
        std::fs::write(&file, text).expect("a file can be written");
        let done = run(&["run", file.to_str().expect("the path is text")]);
        assert!(out(&done).contains("trace_hash"), "{}", err(&done));
        assert_eq!(out(&done).contains("writes lost"), is_lost, "{known}");
    }
}

#[test]
fn a_name_of_a_different_product_still_works_and_says_so() {
    let done = run(&["run", "minority-cut", "--system", "redpanda"]);
    assert!(done.status.success() && err(&done).contains("This is Kafka. Redpanda isn't modelled"), "{}", err(&done));
}

#[test]
fn check_finds_lost_writes_in_exactly_the_recordings_that_have_them() {
    for file in netsplit_test_support::files_in("assets/recordings", "jsonl") {
        let real = netsplit_test_assets::recording(&netsplit_test_assets::id_of(&file));
        let lost: usize = real.setup.connections.iter().map(|it| real.lost(&it.name).count()).sum();
        let done = run(&["check", "--model", "acknowledged-writes", file.to_str().expect("the path is text")]);
        assert_eq!(done.status.code(), Some((lost > 0).into()), "{}", out(&done));
        assert!(out(&done).contains(&format!("lost {lost},")), "{}", out(&done));
    }
}

#[test]
fn each_strip_counts_the_lost_writes_that_check_finds_on_the_main_connection() {
    let site = folder("strips");
    let recordings = netsplit_test_support::root().join("assets/recordings");
    let [site_name, recordings_name] = [&site, &recordings].map(|path| path.to_str().expect("the path is text"));
    let done = run(&["systems", "--out", site_name, "--recordings", recordings_name]);
    assert!(done.status.success(), "{}", err(&done));
    let strips: Vec<Strip> =
        serde_json::from_slice(&std::fs::read(site.join("strips.json")).expect("it was written")).expect("it is JSON");
    assert_eq!(strips.len(), netsplit_test_support::files_in("assets/recordings", "jsonl").len());
    for Strip { id, lost, .. } in strips {
        let file = format!("{recordings_name}/{}.jsonl", recording_id(&id));
        let done = run(&["check", "--model", "acknowledged-writes", &file]);
        let said = out(&done);
        let by_key = said.lines().find_map(|line| line.split_once("lost writes by key: ")).map_or("", |it| it.1);
        let counts = by_key.split(", ").filter_map(|it| it.split_once(" in "));
        let on_main = counts.filter(|(_, key)| ["alice/all", "bob/all"].contains(key));
        let found: u32 = on_main.map(|(count, _)| count.parse::<u32>().expect("it is a number")).sum();
        assert_eq!(lost, found, "{id}: {said}");
        assert_eq!(by_key.is_empty(), said.contains("lost 0,"), "{id}: {said}");
    }
    let done = run(&["systems", "--out", site_name, "--recordings", site_name]);
    assert!(done.status.code() == Some(2) && err(&done).contains("etcd"), "{}", err(&done));
}

#[test]
fn bad_input_to_record_and_a_truncated_recording_are_rejected() {
    let file = folder("truncated-recording").join("redis.jsonl");
    let start: Vec<&str> = include_str!("../../assets/recordings/redis.jsonl").lines().take(50).collect();
    std::fs::write(&file, start.join("\n")).expect("a file can be written");
    for (arguments, says) in [
        (&["record", "kafka"][..], "cannot record `kafka`; choose from etcd, "),
        (&["record", "redis", "--out", "no/such/folder.jsonl"], "no/such/folder.jsonl"),
        (&["check", "--model", "linearizable", file.to_str().expect("the path is text")], "it has no `end` event"),
    ] {
        let done = run(arguments);
        assert!(done.status.code() == Some(2) && err(&done).contains(says), "{arguments:?}: {}", err(&done));
    }
}
