//! A run depends only on its scenario, however it is reached: directly, through changes, or from a link.

use netsplit_load::link::{LinkError, decode, encode};
use netsplit_load::random::Subject;
use netsplit_load::settings::Writes;
use netsplit_load::{Action, LoadScenario, SceneSetup, Setting, Settings, Simulation, SteeredRun, Target, Topic};
use netsplit_protocols::backup::node::BackupConfig;
use netsplit_protocols::leaderless::node::LeaderlessConfig;
use netsplit_protocols::raft::node::RaftConfig;
use netsplit_session::lesson::System;
use netsplit_sim::base::{SimDuration, TimeSpan};
use netsplit_sim::sim::Command;

use crate::{ms, scenario, second};

#[test]
fn a_session_gives_the_same_run_as_scheduling_its_actions_also_after_seeking_and_undo() {
    let mut scheduled = scenario(Settings { shards: 2, ..Settings::default() }, 60, &[]);
    let mut session = SceneSetup::whole(scheduled.clone(), Topic::Shards).into_session().expect("it is valid");
    let stall = Action::Stall(Target::default(), ms(500));
    for (time, action) in [(0, stall), (3, Action::Set(Setting::Rate, 90)), (47, Action::AddShard), (55, stall)] {
        session.seek(second(60));
        session.seek(second(time));
        session.apply(Action::Burst(9)).expect("it is valid");
        session.undo().expect("there is an action");
        session.apply(action).expect("it is valid");
        session.advance(second(60));
        scheduled.add(second(time), action);
        let samples = SteeredRun::simulation(session.run()).samples();
        assert!(samples == Simulation::run(scheduled.clone()).samples(), "{action:?}");
    }
    assert!(session.checkpoints() <= 8);
    let hash = session.trace_hash();
    assert!(session.apply(Action::Set(Setting::Shards, 0)).is_err() && session.apply(Command::HealAll).is_err());
    assert_eq!(session.trace_hash(), hash);
    session.apply(Action::Set(Setting::Shards, 3)).expect("it is valid");
    let from_the_start = Simulation::run(scheduled.with(&[(Setting::Shards, 3)]));
    assert!(SteeredRun::simulation(session.run()).samples() == from_the_start.samples());
}

#[test]
fn a_link_holds_the_whole_scenario_even_after_a_trip_through_mail() {
    for (seed, (_, subject, _)) in (1..30).zip(Subject::ALL.into_iter().cycle()) {
        let scenario = subject.draw(seed, &subject.rules().collect::<Vec<_>>());
        let link = encode(&scenario, second(2));
        let (start, rest) = link.split_at(40);
        for text in [format!("#{link}"), format!("<https://example.org/?page=load%23{start}\r\n> {rest}>. See you")] {
            assert_eq!(decode(&text), Some(Ok((scenario.clone(), second(2)))));
        }
        for length in 4..link.len() {
            assert_eq!(decode(&format!("#{}", &link[..length])), Some(Err(LinkError::Damaged)));
        }
    }
    assert_eq!((decode("#load2.AAAA"), decode("?page=load")), (Some(Err(LinkError::Newer)), None));
}

#[test]
fn a_link_beyond_the_limits_is_refused() {
    let base = scenario(Settings { shards: 50, ..Settings::default() }, 600, &[]);
    for (action, message) in [
        (Action::AddShard, "at most 50 shards"),
        (Action::Heal(50), "no shard 51"),
        (Action::Burst(u32::MAX), "at most 20,000"),
        (Action::Set(Setting::Rate, 20_000), "the limit is 5000000"),
        (Action::Set(Setting::Balancing, 9), "`balancing` must be"),
        (Action::Set(Setting::Nodes, 5), "can't change during a run"),
        (Action::CrashCoordinator, "have a coordinator"),
    ] {
        let link = encode(&LoadScenario { schedule: vec![(second(1), action)], ..base.clone() }, second(0));
        let error = decode(&format!("#{link}")).and_then(Result::err).expect("it is refused").to_string();
        assert!(error.contains(message), "{error}");
    }
}

#[test]
fn a_link_whose_timers_would_freeze_the_page_is_refused() {
    let systems = |length: SimDuration| {
        [
            ("heartbeat_interval", System::from(RaftConfig { heartbeat_interval: length, ..RaftConfig::default() })),
            ("copy_interval", System::from(BackupConfig { copy_interval: length, ..BackupConfig::default() })),
            ("gossip_interval", System::from(LeaderlessConfig { gossip_interval: length, ..Default::default() })),
        ]
    };
    let open = |system: System, shards: u32, nodes: u32| {
        let settings = Settings { shards, nodes, writes: Writes::Increment, ..Settings::default() };
        decode(&format!("#{}", encode(&LoadScenario::new(system, settings, second(5)), second(0)))).expect("it is one")
    };
    for (key, system) in systems(SimDuration(4)) {
        let error = open(system.clone(), 50, 3).expect_err("it is refused").to_string();
        assert!(error.contains(&format!("`{key}` must be at least")), "{error}");
        open(system, 1, 3).expect("three nodes can be simulated");
    }
    for (_, system) in systems(SimDuration::from_millis(1)) {
        open(system, 50, 9).expect("a file may have this timer in the largest cluster");
    }
}

#[test]
fn a_shard_that_can_never_elect_a_leader_still_starts() {
    let election_timeout = TimeSpan { min: SimDuration(8), max: SimDuration(10) };
    let system = System::from(RaftConfig { election_timeout, ..RaftConfig::default() });
    let scenario = LoadScenario::new(system, Settings::default(), second(5));
    scenario.validate_run().expect("a link may hold it");
    // Waiting two minutes for an election would take 200 million events.
    assert!(Simulation::new(scenario).tick());
}

#[test]
fn a_link_with_a_setting_out_of_range_names_it() {
    let base = scenario(Settings::default(), 5, &[]);
    for (setting, value) in [(Setting::Shards, 10_000), (Setting::Rate, 20_001), (Setting::Keys, 0)] {
        let mut changed = base.clone();
        changed.settings.set(setting, value);
        let error = decode(&format!("#{}", encode(&changed, second(0)))).and_then(Result::err).expect("it is refused");
        assert!(error.to_string().contains(&format!("`{}` must be between", setting.describe().key)), "{error}");
    }
}
