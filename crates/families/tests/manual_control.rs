//! Duplicating a message, firing a timer and starting a node late: what each does, and that none makes a safe protocol unsafe.

use std::ops::Range;

use netsplit_guide::setup::{Change, Protocol, prepare_change};
use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::{ScenarioRef, Session, SessionError, link};
use netsplit_sim::base::{NodeId, NodeSet, SimDuration, SimTime};
use netsplit_sim::protocol::{Role, TimerKind};
use netsplit_sim::sim::{ActionError, Command, Extra, HeldMessage, Kind, LinkSpec};
use netsplit_swarm::{FaultClass, draw_for, try_scenario};
use netsplit_view::facts::SeenBy;
use netsplit_view::playback::Playback;
use netsplit_view::playback::caption::latest_at;
use netsplit_view::playback::pace::Speed;
use netsplit_view::stage::StageFrame;
use netsplit_view::text::describe::Names;

use crate::folders::folders;

fn scenario(body: &str) -> Scenario {
    folders();
    let source = format!("id = \"a\"\ntitle = \"A\"\nsummary = \"A.\"\nuntil = \"10s\"\n{body}");
    netsplit_format::parse(source.as_bytes(), "a", None).unwrap_or_else(|problems| panic!("{problems}"))
}

fn run_to(scenario: &Scenario, millis: u64) -> Session {
    let mut session = Session::new(scenario, scenario.seed).expect("it can run");
    session.advance(SimTime::from_millis(millis));
    session
}

fn with_role(session: &Session, role: Role) -> NodeId {
    let has_it = |node: &NodeId| session.cluster().observation(*node).is_some_and(|it| it.role == role);
    session.cluster().nodes().into_iter().find(has_it).expect("a node has this role")
}

fn assert_link_replays(session: &Session) {
    let record = session.record(ScenarioRef::Inline(session.scenario().clone().into()));
    let opened = link::decode(&link::encode_whole(&record)).expect("the link opens");
    assert_eq!(opened, record);
    assert_eq!(Session::replay(session.scenario(), &opened).expect("it replays").trace_hash(), session.trace_hash());
}

#[test]
fn a_fired_election_timer_starts_an_election_that_no_silent_leader_is_blamed_for() {
    let session = run_to(&scenario("cluster.nodes = 3\nsystem.raft = {}"), 2_000);
    let (node, before) = (with_role(&session, Role::Follower), session.trace_hash());
    let mut playback = Playback::new(session, Speed::Requests);
    playback.apply(Extra::FireTimer { node, timer: TimerKind::Election }).expect("the timer runs");
    assert_eq!(with_role(playback.session(), Role::Leader), node);
    assert_link_replays(playback.session());
    let names = Names::new(playback.session().cluster().config());
    let caption = latest_at(playback.trace_index(), &names, &[], SimTime::from_secs(2)).expect("it has one").text;
    assert!(caption.starts_with(&format!("{node} timed out early")), "{caption}");
    playback.undo().expect("there is an action");
    assert_eq!(playback.session().trace_hash(), before);
}

#[test]
fn a_timer_that_a_lease_relies_on_cannot_be_fired() {
    let system = r#"system.raft = { reads = "lease", leader_stickiness = true, check_quorum = true }"#;
    let mut session = run_to(&scenario(&format!("cluster.nodes = 3\n{system}")), 2_000);
    let (follower, leader) = (with_role(&session, Role::Follower), with_role(&session, Role::Leader));
    let mut fire = |node| session.apply(Extra::FireTimer { node, timer: TimerKind::Election });
    assert_eq!(fire(follower), Err(SessionError::Action(ActionError::PromisedToWait(follower))));
    assert_eq!(fire(leader), Err(SessionError::Action(ActionError::NoTimer(leader, TimerKind::Election))));
}

#[test]
fn a_request_cannot_be_duplicated_but_its_reply_can() {
    let body = r#"cluster.nodes = 1
        system.raft = {}
        client = [{ name = "Alice" }]
        at = [{ time = "1s", hold = "Alice-n1" }, { time = "1100ms", invoke = { client = "Alice", add = { key = "x", by = 1 } } }]"#;
    let mut session = run_to(&scenario(body), 1_200);
    let oldest = |it: &Session| {
        it.cluster().held_messages().first().map(|it| HeldMessage { from: it.from, to: it.to, older: 0 })
    };
    let request = oldest(&session).expect("it is held");
    assert_eq!(session.apply(Extra::Duplicate(request)), Err(SessionError::Action(ActionError::DuplicateRequest)));
    session.apply(Extra::Deliver(request)).expect("it is held");
    session.advance(SimTime::from_millis(1_300));
    session.apply(Extra::Duplicate(oldest(&session).expect("the reply is held"))).expect("it is a reply");
    assert_eq!(session.cluster().held_messages().len(), 2);
    assert_link_replays(&session);
}

/// Proposer 1 keeps copies of two promises, gets X chosen, restarts, and counts the copies for the same ballot.
#[test]
fn duplicated_promises_choose_two_values_only_if_a_ballot_is_reused() {
    let on_both = |time: &str, action: &str, link: fn(u8) -> String| {
        [1, 2].map(|acceptor| format!("{{ time = \"{time}\", {action} = \"{}\" }},", link(acceptor))).concat()
    };
    let [out, back]: [fn(u8) -> String; 2] = [|it| format!("n4->n{it}"), |it| format!("n{it}->n4")];
    let propose = |time: &str, value: &str| {
        format!(
            r#"{{ time = "{time}", invoke = {{ client = "Alice", cas = {{ key = "x", expect_absent = true, value = "{value}" }} }} }},"#
        )
    };
    let entries = [
        r#"{ time = "0s", hold_all = true },"#.to_owned(),
        propose("100ms", "X"),
        on_both("200ms", "deliver", out),
        on_both("300ms", "duplicate", back),
        on_both("400ms", "deliver", back),
        on_both("500ms", "deliver", out),
        r#"{ time = "600ms", crash = "n4" }, { time = "700ms", restart = "n4" },"#.to_owned(),
        propose("800ms", "Y"),
        on_both("900ms", "deliver", back),
        r#"{ time = "1s", release_all = true },"#.to_owned(),
    ];
    for (settings, chosen) in [("", 1), (r#"break_it = ["reuse_ballots"]"#, 2)] {
        let client = r#"client = [{ name = "Alice", contact = "n4", retry = { attempts = 1 } }]"#;
        let body = format!("cluster.nodes = 5\nsystem.paxos = {{ {settings} }}\n{client}\nat = [{}]", entries.concat());
        assert_eq!(run_to(&scenario(&body), 5_000).cluster().measure("chosen", None), Some(chosen), "{settings}");
    }
}

#[test]
fn a_late_node_is_silent_until_the_user_starts_it() {
    let session = run_to(&scenario("cluster.nodes = 3\nsystem.zab = {}"), 3_000);
    assert_eq!(with_role(&session, Role::Leader), NodeId(3));
    let late = prepare_change(&session, &Change::StartLate(NodeId(3)), &[]).expect("it can run").scenario;
    let mut playback = Playback::new(run_to(&late, 3_000), Speed::Requests);
    let has_spoken = |it: &Playback| {
        it.session()
            .cluster()
            .records()
            .any(|it| matches!(it.kind, Kind::Sent { from, .. } if from == NodeId(3).into()))
    };
    let node = StageFrame::at_cursor(&playback, SeenBy::Observer).nodes[2].clone();
    assert_eq!((has_spoken(&playback), &*node.role_label, node.power_label()), (false, "not started", "Start"));
    playback.apply(Command::Restart(NodeId(3))).expect("it is down");
    playback.seek(SimTime::from_secs(6));
    assert_eq!((has_spoken(&playback), with_role(playback.session(), Role::Leader)), (true, NodeId(2)));
    assert_link_replays(playback.session());
}

#[test]
fn the_playgrounds_zab_servers_elect_the_third_when_they_start_in_turn() {
    let mut session = run_to(&scenario("cluster.nodes = 5\nsystem.raft = {}"), 0);
    let late_starts = (2..=5).map(|node| Change::StartLate(NodeId(node)));
    for change in [Change::Protocol(Protocol::Registered("zab"))].into_iter().chain(late_starts) {
        session = run_to(&prepare_change(&session, &change, &[]).expect("it can run").scenario, 0);
    }
    for node in 2..=5 {
        session.apply(Command::Restart(NodeId(node))).expect("it is down");
        session.advance(SimTime::from_secs(2 * u64::from(node)));
    }
    assert_eq!(with_role(&session, Role::Leader), NodeId(3));
}

/// Adds late starts, fired timers and duplicates to the first part of a random run.
fn add_manual_actions(scenario: &mut Scenario) {
    let mut random = u64::from(scenario.seed);
    let mut below = |limit: u64| {
        random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (random >> 33) % limit
    };
    let (nodes, span) = (u64::from(scenario.world.nodes), scenario.until.0 / 8);
    for node in NodeSet::first(scenario.world.nodes).iter() {
        if below(6) == 0 {
            scenario.extras.push((SimTime::ZERO, Extra::StartLate(node)));
            scenario.world.schedule.push((SimTime(below(span)), Command::Restart(node)));
        }
    }
    for _ in 0..40 {
        let (node, (_, timer, _)) = (NodeId(1 + below(nodes) as u8), TimerKind::ALL[below(3) as usize]);
        scenario.extras.push((SimTime(below(span)), Extra::FireTimer { node, timer }));
    }
    for _ in 0..20 {
        let (from, to, at) = (NodeId(1 + below(nodes) as u8), NodeId(1 + below(nodes) as u8), SimTime(below(span)));
        let (link, until) = (LinkSpec::one_way(from, to), at + SimDuration(below(span / 8)));
        let copy = |older| (until, Extra::Duplicate(HeldMessage { from: from.into(), to: to.into(), older }));
        let actions =
            [(at, Extra::Hold { link, on: true }), copy(0), copy(1), (until, Extra::Hold { link, on: false })];
        scenario.extras.extend(actions.into_iter().filter(|_| from != to));
    }
}

fn assert_safe(seeds: Range<u32>) {
    folders();
    let systems = System::names().into_iter().filter_map(System::named).filter(|it| !it.capabilities().is_drawn());
    let mut failures = Vec::new();
    for system in systems {
        for seed in seeds.clone() {
            let mut scenario = draw_for(&system, FaultClass::Safe, seed);
            add_manual_actions(&mut scenario);
            let found = try_scenario(&scenario).failures;
            failures.extend(found.first().map(|it| format!("{}, seed {seed}: {it:?}", system.name())));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_safe_protocol_stays_safe() {
    assert_safe(0..20);
}

#[test]
#[ignore = "slow: runs many seeds"]
fn a_safe_protocol_stays_safe_in_many_runs() {
    assert_safe(20..400);
}
