//! Load scenario files: errors point at their cause, and the reference is current.

use std::fs;

use netsplit_format::load::{parse, tables};
use netsplit_test_support::{root, updates_golden};

#[test]
fn a_problem_is_reported_at_its_line() {
    let head = "id = 'a'\ntitle = 'A'\nsummary = 'A.'\nuntil = '10s'\n[system.raft]\n[load]\n";
    for (rest, line, message) in [
        ("rtae = 5", 7, "did you mean `rate`"),
        ("shards = 51", 7, "from 1 to 50"),
        ("fan_out = 100\nrate = 20000", 8, "the limit is 5000000"),
        ("writes = 'saga'\ncache_ttl = '1s'", 8, "can't be cached"),
        (
            "[[at]]\ntime = '5s'\nadd_shard = true\n[[at]]\ntime = '1s'\nshard = 2\nheal = true",
            10,
            "no shard 2 at that time",
        ),
        ("[[at]]\ntime = '5s'\nset = { nodes = 5 }", 7, "can't change during a run"),
        ("[[at]]\ntime = '5s'\nburst = 5\nshard = 1", 10, "remove `shard`"),
        ("[[at]]\ntime = '5s'\ncrash = true\nnode = 'n4'", 7, "last node is n3"),
        ("[[claim]]\nname = 'a'\nmeasure = 'goodput'", 7, "needs `at_least` or `at_most`"),
        ("[sweep]\nvary = 'rate'\nfrom = 1\nto = 500\nby = 1", 7, "at most 100 points"),
    ] {
        let problems = parse(format!("{head}{rest}").as_bytes(), "a.toml", None).expect_err(rest);
        assert!(problems.all[0].line == line && problems.to_string().contains(message), "{problems}");
    }
}

#[test]
fn the_reference_is_current() {
    const BEGIN: &str = "<!-- generated from here: UPDATE_GOLDEN=1 cargo test --workspace -->\n";
    let path = root().join("docs/load-reference.md");
    let text = fs::read_to_string(&path).expect("the reference can be read");
    let expected = format!("{}{BEGIN}\n{}", text.split_once(BEGIN).expect("it has a generated part").0, tables());
    if updates_golden() {
        fs::write(&path, &expected).expect("the reference can be written");
    }
    assert!(fs::read_to_string(&path).is_ok_and(|text| text == expected), "docs/load-reference.md is not current");
}

#[test]
fn a_known_database_waits_for_a_majority_of_its_shard() {
    for (nodes, backups) in [(3, 1), (5, 2)] {
        let about = "id = \"k\"\ntitle = \"K\"\nsummary = \"A known database.\"\nuntil = \"2s\"";
        let source = format!("{about}\nsystem.known = \"mongodb\"\nload.nodes = {nodes}");
        let scenario = parse(source.as_bytes(), "k", None).unwrap_or_else(|it| panic!("{it}"));
        let netsplit_session::lesson::System::Backup(config) = scenario.system else { panic!("it has a primary") };
        assert_eq!(config.wait_for_replica_count, backups);
    }
}
