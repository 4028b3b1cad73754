//! Links to challenges, as the page of 0.5.15 shared them. They hold moves or changes instead of a run, so each is judged again.

use std::collections::BTreeMap;
use std::fs;

use netsplit_test_support::root;

#[test]
fn a_shared_attempt_at_a_challenge_has_the_same_result() {
    netsplit_families::install();
    let table = fs::read_to_string(root().join("tests/links/challenges-0.5.15.tsv")).expect("the links are there");
    let all = netsplit_test_assets::challenges();
    assert_eq!(table.lines().count(), 4);
    for line in table.lines() {
        let (result, query) = line.split_once("\t?").expect("it has a result and a link");
        let query: BTreeMap<&str, &str> = query.split('&').filter_map(|pair| pair.split_once('=')).collect();
        let challenge = all.iter().find(|it| it.id == query["challenge"]).expect("no challenge is gone");
        assert_eq!(challenge.version.to_string(), query["version"], "{line}");
        let attempt = query.get("moves").or(query.get("changes")).expect("it has an attempt");
        let expected = match result {
            "unsolved" => Err("its moves don't reach the goal".to_owned()),
            count => Ok(count.to_owned()),
        };
        assert_eq!(challenge.judge(attempt).map(|count| challenge.count(count)), expected, "{line}");
    }
}
