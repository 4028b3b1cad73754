//! Keys with a single owner: only the owner accepts their writes, and orders them in a way that no clock change or
//! crash can reverse. In these scenarios, n3 owns the key `price`.

use netsplit_format::parse;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::run_scenario;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Key, Value};

const OWNED: &str = "one_owner = true\nr = 1\nw = 1\n";

/// Three replicas, and Alice, who asks n3.
fn owner_scenario(settings: &str, events: &str) -> Scenario {
    let source = format!(
        r#"
id = "owner"
title = "One owner"
summary = "A test."
seed = 1
until = "5s"
[cluster]
nodes = 3
[system.leaderless]
{settings}
[[client]]
name = "Alice"
contact = "n3"
{events}
[[claim]]
name = "Alice is told ok"
eventually = {{ last_outcome = {{ client = "Alice", is = "ok" }} }}
"#
    );
    parse(source.as_bytes(), "owner", None).unwrap_or_else(|problems| panic!("{problems}"))
}

/// What each replica holds in the end.
fn held(scenario: &Scenario) -> Vec<Vec<Value>> {
    let report = run_scenario(scenario, scenario.seed, scenario.until, |_| true);
    assert!(report.claims.iter().all(|claim| claim.holds) && report.broken.is_empty(), "{:?}", report.broken);
    let price = Key::from("price");
    (1..=3).map(|node| report.cluster.values(NodeId(node), &price).expect("it runs")).collect()
}

#[test]
fn a_clock_that_is_set_back_loses_no_write_of_an_owner() {
    let events = r#"
[[at]]
time = "1s"
invoke = { client = "Alice", write = { key = "price", value = 7 } }
[[at]]
time = "2s"
step_wall = { node = "n3", by = "-1h" }
[[at]]
time = "3s"
invoke = { client = "Alice", write = { key = "price", value = 8 } }
"#;
    assert_eq!(held(&owner_scenario(OWNED, events)), vec![vec![Value::Int(8)]; 3]);
    assert_eq!(
        held(&owner_scenario("r = 1\nw = 1", events)),
        vec![vec![Value::Int(7)]; 3],
        "by the clock alone, the earlier write stays"
    );
}

/// n1 is down while the others purge the tombstone, and still has it when it returns.
#[test]
fn an_owner_keeps_the_write_order_after_a_tombstone_is_purged() {
    let events = r#"
[[at]]
time = "500ms"
invoke = { client = "Alice", write = { key = "price", value = 7 } }
[[at]]
time = "1s"
invoke = { client = "Alice", delete = "price" }
[[at]]
time = "1.05s"
crash = "n1"
[[at]]
time = "3s"
step_wall = { node = "n3", by = "-1h" }
[[at]]
time = "3.1s"
invoke = { client = "Alice", write = { key = "price", value = 8 } }
[[at]]
time = "3.2s"
restart = "n1"
"#;
    let settings = format!("{OWNED}tombstone_grace = \"1s\"\ncompaction_interval = \"100ms\"");
    assert_eq!(held(&owner_scenario(&settings, events)), vec![vec![Value::Int(8)]; 3]);
}

/// With slow disks, the other replicas could never acknowledge in time if the owner's own disk write used up their
/// timeout.
#[test]
fn the_deadline_leaves_room_for_the_owners_disk_write() {
    let events = r#"
[disk]
sync = "300ms"
[[at]]
time = "1s"
invoke = { client = "Alice", write = { key = "price", value = 7 } }
"#;
    let settings = "one_owner = true\nr = 1\nw = 3\nrequest_timeout = \"500ms\"";
    assert_eq!(held(&owner_scenario(settings, events)), vec![vec![Value::Int(7)]; 3]);
}
