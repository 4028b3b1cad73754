//! Every setting can be read and written back, and invalid values are rejected with a message.

use netsplit_protocols::leaderless::node::LeaderlessConfig;
use netsplit_protocols::raft::node::RaftConfig;
use netsplit_session::session::{Replay, Session};
use netsplit_sim::base::{Distribution, NodeId, SimDuration, SimTime};
use netsplit_sim::sim::{ClientConfig, Command, LinkSpec, WorldConfig};

use super::*;

fn scenario() -> Scenario {
    let clients = vec![ClientConfig::default()];
    let schedule = vec![(SimTime::from_millis(700), Command::Crash { node: NodeId(5), keep_some: false })];
    Scenario {
        format: 1,
        id: "test".to_owned(),
        title: String::new(),
        summary: String::new(),
        seed: 1,
        until: SimTime::from_secs(10),
        system: System::from(RaftConfig::default()),
        world: WorldConfig { nodes: 5, clients, schedule, ..WorldConfig::default() },
        faults: None,
        claims: Vec::new(),
        stores: None,
        counter: None,
        story: Default::default(),
        extras: Vec::new(),
        load: None,
    }
}

/// The same cluster with leaderless replicas.
fn leaderless() -> Scenario {
    Scenario { system: System::Leaderless(LeaderlessConfig { n: 4, ..LeaderlessConfig::default() }), ..scenario() }
}

fn settings(scenario: &Scenario) -> Vec<SettingField> {
    SettingField::all(&scenario.system).collect()
}

fn named(scenario: &Scenario, name: &str) -> SettingField {
    let all = settings(scenario);
    *all.iter().find(|it| it.name() == name).unwrap_or_else(|| panic!("{name} is none of {all:?}"))
}

/// Sets a value in a scenario, and returns what it holds then.
fn put(scenario: &mut Scenario, name: &str, text: &str) -> Result<String, String> {
    let setting = named(scenario, name);
    setting.set(scenario, text).map(|()| setting.get(scenario))
}

#[test]
fn writing_back_a_value_changes_nothing() {
    for scenario in [scenario(), leaderless()] {
        assert!(settings(&scenario).len() > 12);
        for setting in settings(&scenario) {
            let mut same = scenario.clone();
            let put = setting.set(&mut same, &setting.get(&scenario));
            put.unwrap_or_else(|error| panic!("{}: {error}", setting.name()));
            assert_eq!(same, scenario, "{}", setting.name());
        }
    }
}

#[test]
fn each_setting_changes_only_itself() {
    for (scenario, number) in [(scenario(), "7"), (leaderless(), "3")] {
        for setting in settings(&scenario) {
            let was = setting.get(&scenario);
            let text = match setting.input_kind() {
                InputKind::Switch if was == "on" => "off".to_owned(),
                InputKind::Switch => "on".to_owned(),
                InputKind::Choice(all) => all[if was == all[0].key { all.len() - 1 } else { 0 }].key.to_owned(),
                InputKind::Number(_) => number.to_owned(),
            };
            let mut other = scenario.clone();
            setting.set(&mut other, &text).unwrap_or_else(|error| panic!("{}: {error}", setting.name()));
            assert_eq!(setting.get(&other), text);
            let found = differences(&scenario, &other);
            assert!(found.iter().any(|words| words.starts_with(&setting.name())), "{found:?}");
            // Switching something off also empties the settings that depend on it.
            let own = |it: &SettingField| *it == setting || depends(*it, setting);
            assert_eq!(found.len(), settings(&scenario).iter().filter(|it| own(it)).count(), "{found:?}");
        }
    }
}

/// Whether a setting depends on how another is switched.
fn depends(one: SettingField, other: SettingField) -> bool {
    match other.name().as_str() {
        "Storage" => one.name() == "A lock's lease",
        "Anti-entropy" => ["Compare every", "Send at most"].contains(&one.name().as_str()),
        "Considered dead" => one.name() == "Failure timeout",
        _ => false,
    }
}

#[test]
fn unused_setting_is_empty_until_given_a_number() {
    let mut it = leaderless();
    let mut put = |name: &str, text: &str| put(&mut it, name, text).expect("it can be");
    assert_eq!(put("Anti-entropy", "off"), "off");
    assert_eq!(put("Compare every", ""), "", "they do not compare");
    assert_eq!(put("Compare every", "250"), "250");
    assert_eq!(put("Anti-entropy", "on"), "on");
    assert_eq!(put("Considered dead", "phi 8"), "phi 8");
    assert_eq!(put("Failure timeout", ""), "");
    assert_eq!(put("Failure timeout", "900"), "900");
    assert_eq!(put("Considered dead", "timeout"), "timeout", "and 900 ms stay");
    assert_eq!(put("Hints are kept for", "30"), "30");
    assert_eq!(put("Hints are kept for", ""), "", "forever");
}

#[test]
fn setting_of_another_system_is_rejected() {
    for (mut scenario, other) in [(scenario(), leaderless()), (leaderless(), scenario())] {
        let before = scenario.clone();
        let own = settings(&scenario);
        for setting in settings(&other).into_iter().filter(|setting| !own.contains(setting)) {
            let is_of_clients = setting.name() == "After a timeout";
            assert!(is_of_clients || setting.set(&mut scenario, "1").is_err(), "{}", setting.name());
        }
        assert_eq!(scenario, before);
    }
}

#[test]
fn invalid_values_are_rejected_with_a_message() {
    let mut it = scenario();
    let mut refused = |name: &str, text: &str| put(&mut it, name, text).expect_err("it is nonsense");
    assert_eq!(refused("Nodes", "10"), "is not between 1 and 9");
    assert_eq!(refused("Nodes", "2.5"), "is not a whole number");
    assert_eq!(refused("Heartbeat every", "fast"), "is not a number");
    assert_eq!(refused("Heartbeat every", ""), "is not a number");
    assert_eq!(refused("Heartbeat every", "0.0001"), "has more than 3 decimals");
    assert_eq!(refused("Heartbeat every", "0"), "is not between 1 and 3600000");
    assert_eq!(refused("Loss", "101"), "is not between 0 and 100");
    assert_eq!(refused("Reads", "somehow"), "is not one of the choices");
    assert_eq!(it, scenario(), "nothing has changed");
}

#[test]
fn a_problem_belongs_to_a_setting() {
    let mut it = scenario();
    put(&mut it, "Election timeout, shortest", "500").expect("a number");
    put(&mut it, "Reads", "lease").expect("a choice");
    for problem in it.problems() {
        assert!(settings(&it).iter().any(|setting| setting.is_about(&problem)), "{problem}");
    }
    assert_eq!(it.problems().len(), 2);
}

#[test]
fn a_preset_is_recognised_and_can_run() {
    let systems = || System::RELEASED_NAMES.iter().filter_map(|name| System::named(name));
    for key in networks::column_keys() {
        let mut all = systems().flat_map(|system| SettingField::all(&system).collect::<Vec<_>>());
        assert!(
            all.any(|setting| setting.setting.key() == key),
            "no system has the setting `{key}` of assets/networks.tsv"
        );
    }
    for preset in presets() {
        for system in systems() {
            let mut it = Scenario { system, ..scenario() };
            preset.apply(&mut it);
            assert!(preset.is_applied(&it));
            assert_eq!(it.problems(), []);
            assert_eq!(presets().filter(|other| other.is_applied(&it)).count(), 1);
        }
    }
    let mut it = scenario();
    let wide = presets().find(|preset| preset.name.starts_with("Wide area"));
    wide.expect("there is a wide area network").apply(&mut it);
    let delay = Distribution::Uniform { min: SimDuration::from_millis(40), max: SimDuration::from_millis(80) };
    assert_eq!((it.world.network.between_nodes.delay, it.world.network.to_clients.delay), (delay, delay));
    let raft = it.system.as_raft().expect("it is Raft");
    assert_eq!(raft.election_timeout.max, SimDuration::from_secs(2));
    assert_eq!(raft.heartbeat_interval, SimDuration::from_millis(250));
}

#[test]
fn map_preset_can_be_applied_and_removed() {
    let all: Vec<NetworkPreset> = presets().collect();
    let (wide, map) = (all[all.len() - 2], all[all.len() - 1]);
    let mut it = scenario();
    wide.apply(&mut it);
    let before = it.clone();
    map.apply(&mut it);
    assert_eq!((it.world.regions.len(), it.problems()), (6, Vec::new()));
    assert_eq!(differences(&before, &it), ["On a map"]);
    wide.apply(&mut it);
    assert_eq!(it, before);
}

/// A session at 2 s, with two commands applied.
fn session() -> Session {
    let mut session = Session::new(&scenario(), 1).expect("it can run");
    session.advance(SimTime::from_millis(1_000));
    session.apply(Command::Cut(LinkSpec::both(NodeId(1), NodeId(5)))).expect("the link is there");
    session.advance(SimTime::from_millis(1_500));
    session.apply(Command::Pause(NodeId(2))).expect("n2 is there");
    session.advance(SimTime::from_secs(2));
    session
}

#[test]
fn rerun_replays_commands_at_their_times_up_to_the_cursor() {
    let session = session();
    let mut next = session.scenario().clone();
    put(&mut next, "Heartbeat every", "20").expect("a number");
    let again = prepare_rerun(&session, next).expect("it can run");
    assert!(again.dropped_commands.is_empty(), "{:?}", again.dropped_commands);
    let mut replay = Replay::new(&again.scenario, again.record).expect("it can run");
    while !replay.advance_some(100).expect("each command can be carried out") {}
    let run = replay.finish().expect("it is done");
    assert_eq!(run.now().time, again.cursor_time);
    let times = |session: &Session| -> Vec<_> {
        session.active_branch().commands().iter().map(|(moment, command)| (moment.time, command.clone())).collect()
    };
    assert_eq!(times(&run), times(&session));
    // The same by hand, from the beginning.
    let mut by_hand = Session::new(&again.scenario, 1).expect("it can run");
    for (time, command) in times(&session) {
        by_hand.advance(time);
        by_hand.apply(&command).expect("it can be carried out");
    }
    by_hand.advance(again.cursor_time);
    assert_eq!(run.trace_hash(), by_hand.trace_hash());
}

#[test]
fn commands_for_removed_nodes_are_dropped_and_listed() {
    let session = session();
    let mut next = session.scenario().clone();
    put(&mut next, "Nodes", "3").expect("a number");
    let again = prepare_rerun(&session, next).expect("it can run");
    assert_eq!(again.dropped_commands, ["n5 crashes", "the link n1-n5 is cut"]);
    assert_eq!(again.record.commands.len(), 1);
    let mut wrong = session.scenario().clone();
    put(&mut wrong, "Election timeout, shortest", "900").expect("a number");
    assert!(prepare_rerun(&session, wrong).is_err());
}

#[test]
fn each_phrase_has_a_placeholder_per_value() {
    for name in System::RELEASED_NAMES {
        for setting in SettingField::all(&System::named(name).expect("it is in the list")) {
            let places =
                if setting.range_end.is_some() { 2 } else { usize::from(setting.input_kind() != InputKind::Switch) };
            let phrase = setting.setting.phrase();
            assert!(!phrase.is_empty() && phrase.matches("{}").count() == places, "{name}, {setting:?}: {phrase}");
        }
    }
    let ends = ["Delay, shortest", "Delay, longest"].map(|name| named(&scenario(), name).phrase());
    assert_eq!(ends, [("Off the map, a message between nodes takes ", " to "), ("", ".")]);
}

#[test]
fn a_setting_says_which_of_its_values_lead_to_another_class() {
    let at_one = LeaderlessConfig { n: 3, r: 1, w: 1, sloppy: false, ..LeaderlessConfig::default() };
    let at_one = Scenario { system: System::Leaderless(at_one), ..scenario() };
    let leads_to = |name| named(&at_one, name).class_change_hint(&at_one);
    assert_eq!(
        leads_to("A write waits for, W"),
        "If set to 2 or 3, the class becomes PC/EL.",
        "more than N cannot run"
    );
    assert_eq!(leads_to("One owner for each key"), "If set to on, the class becomes PC/EL.");
    assert_eq!(leads_to("Hints"), "");
}

#[test]
fn a_changed_setting_says_what_it_needs() {
    let mut scenario = scenario();
    let field = |key: &str| SettingField::all(&System::from(RaftConfig::default())).find(|it| it.setting.key() == key);
    let (lease, reads) = field("lease_length").zip(field("reads")).expect("Raft has both");
    assert_eq!(lease.no_effect_hint(&scenario), None);
    lease.set(&mut scenario, "100").expect("it is a length");
    assert_eq!(lease.no_effect_hint(&scenario).as_deref(), Some("This has no effect without lease reads."));
    reads.set(&mut scenario, "lease").expect("it is an option");
    assert_eq!(lease.no_effect_hint(&scenario), None);
}
