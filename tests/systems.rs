//! The presets for real-world databases: their files must match how they behave when run.

use std::fs;
use std::pin::pin;
use std::task::{Context, Poll, Waker};

use netsplit_guide::databases::{find_by_name, is_listed, remedy, successor};
use netsplit_guide::settings::with_system;
use netsplit_session::lesson::{CommonQuestion, KnownSystem, LinkTarget, MeasuredSystem};
use netsplit_session::session::pacelc::measure_pacelc;
use netsplit_session::session::under_cut::measure_partition;
use netsplit_test_assets::{known_systems as systems, scenario};
use netsplit_test_support::root;

#[test]
fn each_system_is_found_by_its_aliases() {
    let all = systems();
    for (word, id) in [
        ("postgres", "postgresql"),
        ("PG", "postgresql"),
        ("Cassandra", "cassandra"),
        ("cassandra at quorum", "cassandra-quorum"),
        ("k8s", "kubernetes"),
        ("elasticache", "redis"),
        ("zk", "zookeeper"),
        ("ZooKeeper", "zookeeper"),
        ("ZooKeeper (Zab)", "zookeeper-zab"),
        ("Riak KV", "riak"),
    ] {
        let found: Vec<&str> = all.iter().filter(|it| it.is_called(word)).map(|it| it.id.as_str()).collect();
        assert_eq!(found, [id], "{word}");
    }
    for name in all.iter().flat_map(|it| [&it.id, &it.name].into_iter().chain(&it.also)) {
        assert_eq!(all.iter().filter(|it| it.is_called(name)).count(), 1, "{name} is one system");
    }
}

#[test]
fn each_system_measures_as_its_published_pacelc_class() {
    for it in systems() {
        let Some(class) = it.published.class else { continue };
        let scenario = it.scenario();
        let found = match pin!(measure_pacelc(&scenario, async || true)).poll(&mut Context::from_waker(Waker::noop())) {
            Poll::Ready(found) => found.expect("it has a class"),
            Poll::Pending => unreachable!("nothing waits"),
        };
        let expected = it.published.measured.as_ref().map_or(class, |(class, _)| *class);
        assert_eq!(found.class, expected, "{}: {found:?}", it.id);
        assert_eq!(it.system.class(it.nodes), Some(expected), "{}, by its settings", it.id);
    }
}

/// The listed and the superseded systems, as they are compiled for the page.
fn compiled() -> [Vec<MeasuredSystem>; 2] {
    ["systems.json", "superseded.json"].map(|name| {
        let bytes = fs::read(crate::compiled::folder("systems").join(name)).expect("the file is there");
        serde_json::from_slice(&bytes).expect("it holds systems")
    })
}

#[test]
fn the_page_lists_zookeeper_on_zab_and_keeps_the_released_ids_on_raft() {
    netsplit_families::install();
    let [listed, superseded] = compiled();
    let protocol = |all, id: &str| find_by_name(all, id).map(|it| it.system.system.name());
    for id in ["zookeeper", "zookeeper-read-only"] {
        assert_eq!((protocol(&listed, id), protocol(&superseded, id)), (None, Some("raft")), "{id}");
        assert_eq!(protocol(&listed, successor(id).expect("it has one")), Some("zab"), "{id}");
    }
    for remedy in listed.iter().filter_map(|it| it.system.remedy.as_ref()) {
        assert!(is_listed(&remedy.system), "a listed system leads to {}", remedy.system);
    }
}

#[test]
fn the_page_has_what_the_files_say() {
    let compiled = compiled().concat();
    let files = systems();
    assert_eq!(compiled.len(), files.len(), "one entry for each file");
    for it in &files {
        assert!(compiled.iter().any(|other| other.system == *it), "{}", it.id);
    }
    for MeasuredSystem { system, class, .. } in &compiled {
        let measured = system.published.measured.as_ref().map(|(class, _)| *class);
        assert_eq!(*class, measured.or(system.published.class), "{}", system.id);
    }
}

#[test]
fn each_question_is_found_and_leads_somewhere() {
    let index = netsplit_test_assets::index();
    let all = systems();
    let is_there = |file: String| root().join("assets").join(file).is_file();
    for CommonQuestion { ask, open } in &index.questions {
        let leads = match open {
            LinkTarget::Scenario(id) => is_there(format!("scenarios/{id}.toml")),
            LinkTarget::Lesson(id) => is_there(format!("lessons/{id}.md")),
            LinkTarget::System(id) => all.iter().any(|it| it.id == *id),
            LinkTarget::Systems(_) | LinkTarget::Databases => true,
        };
        assert!(leads, "{ask} leads to {open:?}");
        let own = index.questions.iter().max_by_key(|it| it.match_score(ask)).map(|it| it.match_score(ask));
        let found = index.questions.iter().find(|it| it.ask == *ask).map(|it| it.match_score(ask));
        assert!(own > Some(0) && found == own, "{ask}");
    }
}

#[test]
fn each_system_behaves_in_a_partition_as_its_file_says() {
    let all = systems();
    for it in &all {
        let met = measure_partition(it);
        assert_eq!((met.write, met.read), (it.cut.write, it.cut.read), "{}: {met:?}", it.id);
        assert_eq!(met.refuses_later, it.cut.refuses_after.is_some(), "{}: {met:?}", it.id);
        assert!(met.others.is_some(), "{}: Bob is answered while the cable is cut", it.id);
        let scenario = it.partition_scenario();
        assert_eq!(scenario.problems(), [], "{}", it.id);
        if let Some(remedy) = &it.remedy {
            let other = all.iter().find(|other| other.id == remedy.system);
            assert!(other.is_some_and(|other| other.system != it.system), "{} becomes {}", it.id, remedy.system);
        }
    }
}

#[test]
#[ignore = "slow: runs every known database"]
fn each_key_setting_changes_the_outcome_and_has_a_measured_cost() {
    let all = compiled().concat();
    let of = |word: &str| find_by_name(&all, word).expect("it is known");
    let met = |it: &KnownSystem| (it.cut.write, it.cut.read, it.cut.refuses_after.is_some());
    for MeasuredSystem { system: it, .. } in &all {
        assert!(it.button.is_none() || it.remedy.is_some(), "{} has a button, and no setting that matters", it.id);
        let Some(there) = &it.remedy else { continue };
        let other = &of(&there.system).system;
        let back = other.remedy.as_ref().map(|back| (&back.system, &back.setting, &back.here, &back.there));
        assert_eq!(back, Some((&it.id, &there.setting, &there.there, &there.here)), "it is the same database");
        assert_ne!(met(it), met(other), "{}", it.id);
    }
    let (fast, safe) = (of("postgresql"), of("postgresql-synchronous"));
    assert!(remedy(fast, safe).is_some_and(|it| it.costs.contains("a write takes") && !it.saves.contains(" ms")));
    assert!(remedy(safe, fast).is_some_and(|it| it.saves.contains("a write takes") && !it.costs.contains(" ms")));
    assert_eq!(remedy(fast, of("redis")), None);
}

#[test]
fn two_systems_side_by_side_share_the_slower_ones_partition() {
    let all = systems();
    let [redis, zookeeper] = ["redis", "zk"].map(|word| all.iter().find(|it| it.is_called(word)).expect("it is known"));
    for it in [redis.partition_scenario_beside(zookeeper), zookeeper.partition_scenario_beside(redis)] {
        assert_eq!((it.story.event, it.until), (Some(zookeeper.cut.at), zookeeper.partition_scenario().until));
    }
}

#[test]
fn each_system_can_replace_any_other_in_a_scenario() {
    for id in ["minority-cut", "cart-set", "backups-behind", "text-two-boxes"] {
        for it in systems() {
            assert_eq!(with_system(&scenario(id), &it.system).problems(), [], "{id} on {}", it.id);
        }
    }
}

#[test]
fn a_scenario_file_can_select_a_system_by_any_alias() {
    let parsed = |word: &str| {
        let source = format!(
            "id = \"own\"\ntitle = \"Own\"\nsummary = \"One of my own.\"\nuntil = \"1s\"\ncluster.nodes = 3\nsystem.known = \"{word}\"\n"
        );
        netsplit_format::parse(source.as_bytes(), "own.toml", None)
    };
    let redis = systems().into_iter().find(|it| it.id == "redis").expect("it is there");
    assert_eq!(parsed("ElastiCache").expect("it is known").system, redis.system);
    let problems = parsed("reddis").expect_err("nobody calls it so").to_string();
    assert!(problems.contains("there is no database `reddis`") && problems.contains("redis"), "{problems}");
}

/// Edge cases that these seeds reach: backups whose replies take almost as long as the silence limit must still count
/// as in contact, and a failover at the very end of a run needs time to finish.
#[test]
fn regression_seeds_pass() {
    use netsplit_swarm::{FaultClass, draw_like, try_scenario};
    let all = systems();
    for (id, seed) in [("redis-min-replicas", 52_537_183), ("redis-min-replicas", 52_591_725), ("mongodb", 52_605_385)]
    {
        let known = all.iter().find(|it| it.id == id).expect("it is known");
        let failures = try_scenario(&draw_like(&known.system, FaultClass::Safe, seed)).failures;
        assert!(failures.is_empty(), "{id} {seed}: {failures:?}");
    }
}

/// With ZooKeeper's own timeouts, these seeds end before the cluster has recovered.
#[test]
fn a_swarm_shortens_the_timeouts_of_a_database_on_zab() {
    use netsplit_swarm::{FaultClass, draw_like, try_scenario};
    let known = systems().into_iter().find(|it| it.id == "zookeeper-zab").expect("it is known");
    for seed in [13, 165] {
        let failures = try_scenario(&draw_like(&known.system, FaultClass::Safe, seed)).failures;
        assert!(failures.is_empty(), "{seed}: {failures:?}");
    }
}

#[test]
fn the_options_of_a_protocol_survive_the_encoding_of_links() {
    use netsplit_session::lesson::{Scenario, packed};
    for it in systems() {
        let scenario = with_system(&scenario("cart-set"), &it.system);
        assert_eq!(packed::unpack::<Scenario>(&packed::pack(&scenario)).ok(), Some(scenario), "{}", it.id);
    }
}
