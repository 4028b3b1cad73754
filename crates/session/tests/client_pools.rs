//! Client pools: each virtual user runs the script, a queue limits how many run at once, and a rejected step undoes the
//! earlier ones.

use netsplit_check::RecordedOp;
use netsplit_format as format;
use netsplit_session::lesson::Scenario;
use netsplit_session::lesson::packed::{pack, unpack};
use netsplit_session::session::{AnyWorld, start_world};
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::protocol::Value;

/// One node with a 10 ms round trip, and a client that starts at 1 s.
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

fn run(workload: &str, commands: &str) -> (Box<dyn AnyWorld>, Vec<RecordedOp>) {
    let scenario = scenario(workload, commands);
    assert_eq!(unpack::<Scenario>(&pack(&scenario)).as_ref(), Ok(&scenario), "a link holds it");
    let mut cluster = start_world(&scenario, 1);
    cluster.advance(scenario.until);
    let operations = cluster.history().operations().to_vec();
    (cluster, operations)
}

fn asked(operations: &[RecordedOp]) -> Vec<String> {
    operations.iter().map(|it| it.operation.to_string()).collect()
}

#[test]
fn virtual_users_start_evenly_spaced_and_branch_on_their_own_responses() {
    let errand = r#"errand = [{ read = "seat#" }, { when = "free", write = { key = "seat#", value = "fan #" } }]"#;
    let (_, operations) = run(&format!(r#"crowd = {{ people = 4, within = "400ms", keys = 2 }}, {errand}"#), "");
    let expected =
        ["read seat1", "write seat1 = \"fan 1\"", "read seat2", "write seat2 = \"fan 2\"", "read seat1", "read seat2"];
    assert_eq!(asked(&operations), expected);
    let reads = operations.iter().filter(|it| it.operation.update.is_read()).map(|it| it.invoked_at);
    assert_eq!(reads.collect::<Vec<_>>(), [1_000, 1_100, 1_200, 1_300].map(SimTime::from_millis));
}

#[test]
fn a_queue_serves_every_user_within_its_concurrency_limit() {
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
fn a_rejected_step_undoes_the_earlier_ones_in_reverse_order() {
    let refused = r#"{ cas = { key = "gate", expect = "open", value = "used" }, undo = { delete = "gate" } }"#;
    let unmet = r#"{ read = "gate" }, { when = "open", delete = "gate" }"#;
    for last in [refused, unmet] {
        let (cluster, operations) = run(&format!("errand = [{STEPS}, {last}]"), "");
        assert_eq!(asked(&operations)[4..], ["write seat1 = \"free\"", "add 3 to money"]);
        assert_eq!(cluster.values(NodeId(1), &"money".into()), Some(vec![Value::Int(10)]));
    }
}

#[test]
fn nothing_is_undone_after_success_or_an_unknown_outcome() {
    assert_eq!(run(&format!("errand = [{STEPS}]"), "").1.len(), 3);
    assert_eq!(run(&format!("errand = [{STEPS}]"), r#"{ time = "1022ms", cut = "n1->Fans" }"#).1.len(), 3);
}

#[test]
fn a_sleeping_client_pool_resumes_when_it_wakes() {
    let pool =
        r#"crowd = { people = 10, within = "1s" }, errand = [{ read = "gate" }, { after = "50ms", read = "money" }]"#;
    let (_, operations) = run(pool, r#"{ time = "1230ms", sleep = "Fans" }, { time = "3s", wake = "Fans" }"#);
    let early = operations.iter().filter(|it| it.invoked_at < SimTime::from_secs(3)).count();
    assert_eq!((early, operations.len()), (5, 20));
}
