//! Load scenario files: errors point at their cause.

use netsplit_format::load::parse;
use netsplit_load::{Controls, Setting, Topic, link};
use netsplit_sim::base::SimTime;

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
fn a_file_can_declare_its_picture_and_controls_if_they_suit_it() {
    let file = |keys: &str, load: &str| {
        let source =
            format!("id = 'a'\ntitle = 'A'\nsummary = 'A.'\nuntil = '10s'\n{keys}\n[system.raft]\n[load]\n{load}");
        parse(source.as_bytes(), "a.toml", None).map_err(|problems| problems.to_string())
    };
    assert_eq!(Topic::of(&file("", "retries = 2").expect("it is valid")), Topic::Retries);
    let declared = file("topic = 'capacity'\ncontrols = ['retry_budget', 'rate']", "retries = 2").expect("it is valid");
    assert_eq!(Topic::of(&declared), Topic::Capacity);
    let Controls { first, second, .. } = Controls::of(Topic::Capacity, &declared);
    assert_eq!(
        first.iter().chain(&second).map(|it| it.setting()).collect::<Vec<_>>(),
        [Setting::RetryBudget, Setting::Rate]
    );
    for scenario in [declared, file("controls = ['rate']", "").expect("it is valid")] {
        let (linked, _) = link::decode(&format!("#{}", link::encode(&scenario, SimTime::ZERO)))
            .expect("it is a link")
            .expect("it opens");
        assert_eq!((linked.topic, linked.controls), (scenario.topic, scenario.controls));
    }
    for (keys, load, message) in [
        ("topic = 'cache'", "", "a.toml:5:9: this picture needs a `cache_ttl`"),
        ("topic = 'retries'", "shards = 2", "only one shard"),
        ("topic = 'shards'", "work_queue = true", "can only be shown as `work_queue`"),
        ("controls = ['threads']", "", "the page has no control for `threads`"),
    ] {
        let problems = file(keys, load).expect_err(keys);
        assert!(problems.contains(message), "{problems}");
    }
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
