//! Crowds behind one client: each person runs the errand, a queue lets in only so many, and a no takes earlier steps back.

use netsplit_check::{Facts, Recorded};
use netsplit_format as format;
use netsplit_session::lesson::Scenario;
use netsplit_session::lesson::packed::{pack, unpack};
use netsplit_session::session::Cluster;
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::protocol::Value;

/// One server that answers after 10 ms, and a client that begins at 1 s.
fn scenario(workload: &str, commands: &str) -> Scenario {
    let source = format!(
        r#"id = "crowd"
        title = "A crowd"
        summary = "It runs an errand."
        until = "10s"
        cluster.nodes = 1
        system.backup = {{}}
        disk.sync = "0us"
        network.to_clients.delay = "5ms"
        data = {{ seat1 = "free", seat2 = "free", gate = "shut", money = 10 }}
        client = [{{ name = "Fans", workload = {{ start = "1s", {workload} }} }}]
        at = [{commands}]"#
    );
    format::parse(source.as_bytes(), "crowd", None).unwrap_or_else(|problems| panic!("{problems}"))
}

fn run(workload: &str, commands: &str) -> (Cluster, Vec<Recorded>) {
    let scenario = scenario(workload, commands);
    assert_eq!(unpack::<Scenario>(&pack(&scenario)).as_ref(), Ok(&scenario), "a link holds it");
    let mut cluster = Cluster::new(&scenario, 1);
    cluster.advance(scenario.until);
    let operations = cluster.history().operations().to_vec();
    (cluster, operations)
}

fn asked(operations: &[Recorded]) -> Vec<String> {
    operations.iter().map(|it| it.operation.to_string()).collect()
}

#[test]
fn people_come_at_even_distances_each_with_a_number_and_go_on_by_their_own_answers() {
    let errand = r#"errand = [{ read = "seat#" }, { when = "free", write = { key = "seat#", value = "fan #" } }]"#;
    let (_, operations) = run(&format!(r#"crowd = {{ people = 4, within = "400ms", keys = 2 }}, {errand}"#), "");
    let expected =
        ["read seat1", "write seat1 = \"fan 1\"", "read seat2", "write seat2 = \"fan 2\"", "read seat1", "read seat2"];
    assert_eq!(asked(&operations), expected);
    let reads = operations.iter().filter(|it| it.operation.update.is_read()).map(|it| it.invoked_at);
    assert_eq!(reads.collect::<Vec<_>>(), [1_000, 1_100, 1_200, 1_300].map(SimTime::from_millis));
}

#[test]
fn a_queue_serves_everybody_and_never_more_at_once_than_it_may() {
    for (at_once, most) in [("", 30), (", at_once = 1", 1), (", at_once = 4", 4)] {
        let (_, operations) = run(
            &format!(r#"crowd = {{ people = 30{at_once} }}, errand = [{{ read = "gate" }}, {{ read = "money" }}]"#),
            "",
        );
        let open_at = |now| {
            operations
                .iter()
                .filter(|it| it.invoked_at <= now && it.end.as_ref().is_none_or(|(end, _)| *end > now))
                .count()
        };
        assert_eq!((operations.len(), operations.iter().map(|it| open_at(it.invoked_at)).max()), (60, Some(most)));
    }
}

const STEPS: &str = r#"{ add = { key = "money", by = -3 }, undo = { add = { key = "money", by = 3 } } }, { read = "gate" },
    { cas = { key = "seat1", expect = "free", value = "mine" }, undo = { write = { key = "seat1", value = "free" } } }"#;

#[test]
fn a_no_takes_the_steps_before_it_back_the_latest_first() {
    let refused = r#"{ cas = { key = "gate", expect = "open", value = "used" }, undo = { delete = "gate" } }"#;
    let unmet = r#"{ read = "gate" }, { when = "open", delete = "gate" }"#;
    for last in [refused, unmet] {
        let (cluster, operations) = run(&format!("errand = [{STEPS}, {last}]"), "");
        assert_eq!(asked(&operations)[4..], ["write seat1 = \"free\"", "add 3 to money"]);
        assert_eq!(cluster.values(NodeId(1), &"money".into()), Some(vec![Value::Int(10)]));
    }
}

#[test]
fn nothing_is_taken_back_after_success_or_without_a_clear_answer() {
    assert_eq!(run(&format!("errand = [{STEPS}]"), "").1.len(), 3);
    assert_eq!(run(&format!("errand = [{STEPS}]"), r#"{ time = "1022ms", cut = "n1->Fans" }"#).1.len(), 3);
}

#[test]
fn a_crowd_that_sleeps_goes_on_when_it_wakes() {
    let crowd =
        r#"crowd = { people = 10, within = "1s" }, errand = [{ read = "gate" }, { after = "50ms", read = "money" }]"#;
    let (_, operations) = run(crowd, r#"{ time = "1230ms", sleep = "Fans" }, { time = "3s", wake = "Fans" }"#);
    let early = operations.iter().filter(|it| it.invoked_at < SimTime::from_secs(3)).count();
    assert_eq!((early, operations.len()), (5, 20));
}
