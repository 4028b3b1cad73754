//! Majority and joint quorums: the committed index and the result of a vote.

use std::collections::BTreeMap;

use netsplit_protocols::raft::node::quorum::{Quorum, VoteResult};
use netsplit_sim::base::{NodeId, NodeSet};
use serde_json::Value;

fn ids(list: &Value) -> Vec<u64> {
    let numbers = list.as_array().map(Vec::as_slice).unwrap_or_default().iter();
    numbers.map(|id| id.as_u64().expect("a number")).collect()
}

/// The nodes of a case in order of first appearance. The position becomes the node's id here, since our ids end at 63.
fn servers(case: &Value) -> Vec<u64> {
    let mut order = Vec::new();
    for id in ids(&case["cfg"]).into_iter().chain(ids(&case["cfgj"])) {
        if !order.contains(&id) {
            order.push(id);
        }
    }
    order
}

/// Maps a case's list of values to the nodes, which it lists in the same order.
fn by_server<'a>(case: &'a Value, list: &str) -> BTreeMap<NodeId, &'a Value> {
    let answers = case[list].as_array().map(Vec::as_slice).unwrap_or_default();
    assert_eq!(answers.len(), servers(case).len(), "{case}");
    answers.iter().enumerate().map(|(slot, answer)| (NodeId::from_slot(slot), answer)).collect()
}

fn quorum(case: &Value) -> Quorum {
    let order = servers(case);
    let slot = |id: &u64| order.iter().position(|other| other == id).expect("every server was listed");
    let set = |name: &str| ids(&case[name]).iter().map(|id| NodeId::from_slot(slot(id))).collect::<NodeSet>();
    Quorum::joint(set("cfg"), set("cfgj"))
}

#[test]
#[ignore = "needs NETSPLIT_ORACLES"]
fn quorum_results_match_etcd() {
    let cases = super::text("quorum_cases.dev.jsonl");
    let (mut reached, mut votes) = (0, 0);
    for line in cases.lines().filter(|line| !line.trim().is_empty()) {
        let case: Value = serde_json::from_str(line).expect("a case");
        match case["fn"].as_str() {
            Some("committed") => {
                let indexes = by_server(&case, "idx");
                let index = |node| indexes.get(&node).and_then(|value| value.as_u64()).unwrap_or(0);
                let expected = case["expect"].as_u64();
                assert!(expected.is_some() || case["expect"] == "inf", "{case}");
                assert_eq!(quorum(&case).reached(index), expected, "{case}");
                reached += 1;
            }
            Some("vote") => {
                let given = by_server(&case, "votes");
                let answer = |node| given.get(&node).and_then(|value| value.as_bool());
                let found = match quorum(&case).vote(answer) {
                    VoteResult::Won => "won",
                    VoteResult::Lost => "lost",
                    VoteResult::Pending => "pending",
                };
                let expected = case["expect"].as_str().expect("a word").trim_start_matches("Vote").to_lowercase();
                assert_eq!(found, expected, "{case}");
                votes += 1;
            }
            other => panic!("no function is called {other:?}"),
        }
    }
    println!("{reached} indexes and {votes} votes compared");
    assert!(reached + votes > 0);
}
