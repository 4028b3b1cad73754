//! What the links that 0.5.15 shared still mean: their settings, the user's actions and the outcome. `releases.rs` checks their hashes.

use netsplit_session::lesson::Scenario;
use netsplit_session::session::{Replay, RunRecord, Session};
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Edit;
use netsplit_sim::sim::{Action, Extra};
use netsplit_view::panels::readings::RunIncidents;
use serde_json::{Value, json};

use super::releases::{archived_record, scenario_to_replay};
use super::stories;

/// An archived link, replayed to the moment at which it was shared.
struct Opened {
    record: RunRecord,
    scenario: Scenario,
    session: Session,
}

impl Opened {
    fn new(name: &str) -> Self {
        let record = archived_record(name);
        let scenario = scenario_to_replay(&record);
        let mut replay = Replay::new(&scenario, record.clone()).expect("the scenario can run");
        while !replay.advance_some(u64::MAX).expect("every action is still possible") {}
        Self { record, scenario, session: replay.finish().expect("nothing is left to do") }
    }

    /// The stored value of a setting of its family, which is `null` if it has the default.
    fn setting(&self, key: &str) -> Value {
        let system = serde_json::to_value(&self.scenario.system).expect("a system can be written");
        let settings = system["other"]["settings"].as_array().expect("it is a registered family");
        settings.iter().find(|it| it[0] == key).map_or(Value::Null, |it| it[1].clone())
    }

    fn actions(&self) -> Vec<&'static str> {
        self.record.commands.iter().map(|(_, action)| kind(action)).collect()
    }

    fn measure(&self, name: &str, node: Option<u8>) -> Option<u64> {
        self.session.cluster().measure(name, node.map(NodeId))
    }
}

fn kind(action: &Action) -> &'static str {
    match action {
        Action::Command(command) => stories::kind(command),
        Action::Extra(Extra::Hold { on: true, .. }) => "hold",
        Action::Extra(Extra::Deliver(_)) => "deliver",
        Action::Extra(Extra::Drop(_)) => "drop",
        Action::Extra(Extra::Draw(Edit::Add { .. })) => "add",
        Action::Extra(Extra::Draw(Edit::Move { .. })) => "move",
        Action::Extra(Extra::Draw(Edit::Remove(_))) => "remove",
        Action::Extra(Extra::Draw(Edit::Arrive(..))) => "arrive",
        Action::Extra(Extra::Draw(Edit::Lose(_))) => "lose",
        Action::Extra(_) => "other",
    }
}

#[test]
fn flexible_paxos_chooses_a_value_with_one_vote() {
    let it = Opened::new("0.5.15-paxos");
    assert_eq!(it.scenario.system.name(), "paxos");
    assert_eq!(
        [it.setting("promise_quorum"), it.setting("accept_quorum")],
        [json!({"number": 3}), json!({"number": 1})]
    );
    assert_eq!(it.actions(), [&["deliver"; 8][..], &["crash"]].concat());
    assert_eq!(it.measure("chosen", None), Some(1));
}

#[test]
fn multi_paxos_and_zab_keep_their_settings_and_faults() {
    let (multipaxos, zab) = (Opened::new("0.5.15-multipaxos"), Opened::new("0.5.15-zab"));
    for (it, family, reads) in [(&multipaxos, "multipaxos", "lease"), (&zab, "zab", "sync")] {
        assert_eq!((it.scenario.system.name(), it.setting("reads")), (family, json!({"choice": reads})));
        assert_eq!(it.actions(), ["crash", "restart", "heal_many"], "{family}");
    }
    assert_eq!(multipaxos.setting("heartbeat_interval"), json!({"number": 80_000}));
    assert_eq!(zab.setting("read_only_mode"), json!({"switch": true}));
}

#[test]
fn each_kind_of_diagram_keeps_its_edits_and_their_result() {
    let cases = [
        (
            "causality",
            ("clock", json!({"choice": "lamport"})),
            &["remove", "add", "move"][..],
            ("timestamp_of_e", None, 4),
        ),
        ("broadcast", ("order", json!({"choice": "fifo"})), &["arrive"], ("order", Some(3), 21)),
        ("snapshot", ("channels", Value::Null), &["add"], ("total", None, 300)),
        ("generals", ("messages", json!({"number": 4})), &["lose"], ("attackers", None, 1)),
    ];
    for (family, (key, value), edits, (measure, node, result)) in cases {
        let it = Opened::new(&format!("0.5.15-{family}"));
        assert_eq!((it.scenario.system.name(), it.setting(key)), (family, value));
        assert_eq!(it.actions(), edits, "{family}");
        assert_eq!(it.measure(measure, node), Some(result), "{family}");
    }
}

#[test]
fn a_link_goes_on_holding_after_a_delivery_and_a_drop() {
    let it = Opened::new("0.5.15-held");
    assert_eq!((it.scenario.system.name(), it.actions()), ("raft", vec!["hold", "deliver", "drop"]));
    assert!(!it.session.cluster().held_messages().is_empty());
}

#[test]
fn the_failure_that_the_page_found_loses_a_write() {
    let it = Opened::new("0.5.15-found-on-page");
    assert_eq!(it.scenario.title, "MySQL loses an acknowledged write in 3 moves");
    assert_eq!(it.actions(), ["partition", "invoke", "heal_all"]);
    assert_eq!(RunIncidents::find(&it.scenario, it.session.cluster(), it.session.now().time).lost_writes.len(), 1);
}
