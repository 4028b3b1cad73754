//! A swarm for the picture. A visitor drawn from a seed plays with the playground, and whatever the page then says is
//! checked against the simulated world and the clients' history. Lessons and listed scenarios get the same checks.
//!
//! `NETSPLIT_PICTURE_SEEDS=FIRST..END` chooses the seeds of the long run.

mod actions;
mod future;
mod heals;
mod narration;
mod page;
mod partitions;
mod score;
mod stage;
mod timeline;
mod truth;
mod versions;
mod visitor;

use std::ops::Range;

use netsplit_guide::setup::{Change, LOADS, Mode, Protocol};
use netsplit_guide::story::{Audience, HOME_SCENARIO};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::editions::is_superseded;
use netsplit_session::session::Session;
use netsplit_session::session::walk::Walk;
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::protocol::{AdminCommand, Class};
use netsplit_sim::sim::Command;
use netsplit_test_assets::{known_systems, lessons, scenario, scenarios};
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;

use self::actions::Action;
use self::page::{Checks, Contradiction, Observer};
use self::visitor::Visitor;

/// The number of actions in one visit.
const ACTIONS: usize = 30;
/// The most instants of one scripted run that are checked.
const INSTANTS: usize = 40;

/// Makes a visit, and returns its first contradiction with a link to that moment.
fn visit(actions: &[Action], checks: &mut Checks) -> Option<(Contradiction, String)> {
    let mut visitor = Visitor::new();
    let found = actions.iter().find_map(|action| visitor.act(action, checks).err())?;
    Some((found, visitor.link()))
}

/// Makes a visit that must show no contradiction.
fn expect_no_contradiction(actions: &[Action]) -> (Visitor, Checks) {
    let (mut visitor, mut checks) = (Visitor::new(), Checks::default());
    if let Some(Contradiction { rule, evidence }) = actions.iter().find_map(|it| visitor.act(it, &mut checks).err()) {
        panic!("{rule}\n  {evidence}\n  #{}", visitor.link());
    }
    (visitor, checks)
}

/// Leaves out every action that isn't needed to break a rule.
fn shrink(mut actions: Vec<Action>, rule: &'static str) -> Vec<Action> {
    for at in (0..actions.len()).rev() {
        let fewer = [&actions[..at], &actions[at + 1..]].concat();
        if visit(&fewer, &mut Checks::of_rule(rule)).is_some() {
            actions = fewer;
        }
    }
    actions
}

/// Runs the visits of these seeds. Fails with a short example of each rule that is broken.
fn swarm(seeds: Range<u32>) -> Checks {
    let (mut checks, mut failures) = (Checks::default(), Vec::new());
    for seed in seeds {
        let actions = actions::draw(seed, ACTIONS);
        let Some((Contradiction { rule, .. }, _)) = visit(&actions, &mut checks) else { continue };
        let actions = shrink(actions, rule);
        let (found, link) = visit(&actions, &mut Checks::of_rule(rule)).expect("it still fails");
        failures.push(format!("{rule}\n  seed {seed}: {actions:?}\n  {}\n  #{link}", found.evidence));
        checks.known.push(rule);
    }
    assert!(failures.is_empty(), "the picture contradicts the run:\n{}", failures.join("\n"));
    checks
}

/// Checks runs without a visitor, each at its key events from a time on, and at its end.
fn check_scripted(runs: impl Iterator<Item = (String, Session, SimTime, Audience<'static>)>) -> Checks {
    let (mut checks, mut failures) = (Checks::default(), Vec::new());
    for (name, session, from, audience) in runs {
        let (end, mut observer) = (session.now().time, Observer::of_script(audience));
        let mut playback = Playback::without_invariants(session, Speed::Requests);
        let events = playback.trace_index().key_events().iter().map(|event| event.when.at);
        let mut times: Vec<SimTime> = events.filter(|at| (from..end).contains(at)).collect();
        times.dedup();
        let step = times.len() / INSTANTS + 1;
        failures.extend(times.into_iter().step_by(step).chain([end]).find_map(|at| {
            playback.seek(at);
            let Contradiction { rule, evidence } = observer.check(&playback, &mut checks).err()?;
            Some(format!("{rule}\n  {name} at {at}: {evidence}"))
        }));
    }
    assert!(failures.is_empty(), "the picture contradicts the run:\n{}", failures.join("\n"));
    checks
}

#[test]
fn a_few_visitors_find_no_contradiction() {
    let checks = swarm(0..8);
    assert!(checks.total() > 10_000, "{checks}");
}

#[test]
#[expect(clippy::disallowed_methods, reason = "the environment only chooses the seeds")]
fn slow_many_visitors_find_no_contradiction_and_see_every_kind_of_statement() {
    let chosen = std::env::var("NETSPLIT_PICTURE_SEEDS").unwrap_or_else(|_| "8..300".to_owned());
    let seeds = chosen.split_once("..").and_then(|(first, end)| Some(first.parse().ok()?..end.parse().ok()?));
    let checks = swarm(seeds.expect("NETSPLIT_PICTURE_SEEDS has the form FIRST..END"));
    println!("{checks}");
    let unseen: Vec<&str> = narration::kinds_in_free_play().filter(|kind| !checks.has_seen(kind)).collect();
    assert!(unseen.is_empty(), "no visitor saw {unseen:?}");
}

#[test]
fn visits_that_readers_have_reported_show_no_contradiction() {
    use Action::{Auto, CutForMe, HealAll, Send, Watch};
    let set_up = [Action::Change(Change::Mode(Mode::Ap)), Auto(0, false), Auto(1, false), Watch(10)];
    let siblings = [Action::Change(Change::Conflicts(Conflicts::Siblings))];
    let equal_adds = [CutForMe, Send(1, 5), Watch(5), Send(0, 5), Watch(5), HealAll, Watch(20)];
    let earlier_loss = [Send(0, 1), Send(1, 5), Watch(20), CutForMe, Send(1, 5), Watch(5), Send(1, 7), Watch(5)];
    let heal = [Send(0, 3), Watch(5), HealAll, Watch(20), Watch(20)];
    let adds =
        [(1, 5), (0, 1), (1, 5), (0, 1), (0, 1)].into_iter().flat_map(|(by, amount)| [Send(by, amount), Watch(3)]);
    let partial_heal: Vec<Action> = [CutForMe]
        .into_iter()
        .chain(adds)
        .chain([Action::ToggleLink(0, 4), Watch(20), Action::Read(1), Watch(2)])
        .collect();
    let database =
        |id: &str| Action::Database(known_systems().iter().position(|it| it.id == id).expect("it is bundled") as u8);
    let (failover, crash) =
        ([CutForMe, Watch(40), Watch(20)], [Action::ToggleCrash(0), Watch(10), Action::ToggleCrash(1), Watch(10)]);
    for (actions, rule) in [
        ([&[database("cassandra-quorum")][..], &failover].concat(), "ReadAskedCutOffReplica"),
        (
            [&[Action::Change(Change::Protocol(Protocol::Backup))][..], &failover, &crash, &[HealAll, Watch(2)]]
                .concat(),
            "no backup serves a lost write",
        ),
        (vec![database("cassandra-quorum"), Action::Quorums(3, 1, 3), CutForMe], "a side's replicas do as forecast"),
        (
            [&[database("kafka"), Watch(6), Action::Isolate(2)][..], &vec![Watch(40); 2]].concat(),
            "a write that all in-sync replicas have isn't short",
        ),
        ([&[database("riak")][..], &failover].concat(), "a coordinator doesn't wait for a request that has ended"),
        (
            [
                &[database("redis-min-replicas"), Action::Change(Change::Nodes(5))][..],
                &failover,
                &[Action::ToggleCrash(1)],
            ]
            .concat(),
            "an old leader acknowledges if it is said to",
        ),
        (vec![database("redis-min-replicas"), CutForMe, Watch(5)], "a lone primary does as forecast"),
        ([&[database("dynamo"), Watch(6)][..], &failover].concat(), "a request that is stuck hasn't succeeded"),
        (
            [
                &[Action::Change(Change::Mode(Mode::Ap))][..],
                &vec![Action::SkewClock(0, true); 3],
                &[Watch(22)],
                &failover,
            ]
            .concat(),
            "a side's values have all existed",
        ),
        (
            [&set_up[..], &[Send(0, 1), Send(1, 5), Send(0, 1), Watch(5)]].concat(),
            "a strand has the colour of its node's version",
        ),
        ([&set_up[..], &partial_heal].concat(), "a read that isn't stale misses only lost adds"),
        ([&set_up[..], &siblings, &equal_adds].concat(), "equal siblings of two clients differ in colour"),
        ([&set_up[..], &earlier_loss, &heal].concat(), "LostAfterHeal"),
        (
            [&set_up[..], &siblings, &equal_adds, &[Send(0, 1), Watch(5), Send(1, 5), Watch(5)]].concat(),
            "an add that a client's merge has dropped everywhere is lost",
        ),
    ] {
        assert!(expect_no_contradiction(&actions).1.has_seen(rule), "{rule}");
    }
}

#[test]
fn a_total_that_combines_siblings_keeps_their_adds_in_the_next_conflict() {
    use Action::{Auto, CutForMe, HealAll, Read, Send, Watch, WriteBack};
    let set_up = [Change::Mode(Mode::Ap), Change::Conflicts(Conflicts::Siblings)].map(Action::Change);
    let quiet = [Auto(0, false), Auto(1, false), Watch(10)];
    let diverge = [CutForMe, Send(0, 1), Watch(5), Send(1, 5), Watch(5)];
    let read = [HealAll, Watch(30), Read(0), Watch(5)];
    let until_read = [&set_up[..], &quiet, &diverge, &read, &[WriteBack(2)], &diverge].concat();
    let score = expect_no_contradiction(&until_read).0.score();
    assert_eq!((score.lost_writes.count, score.writes_at_risk), (0, 1), "only Alice’s side has her first add");
    let (visitor, checks) = expect_no_contradiction(&[&until_read[..], &read, &[WriteBack(2), Watch(20)]].concat());
    assert_eq!((visitor.score().lost_writes.count, visitor.score().writes_at_risk), (0, 0));
    assert!(checks.has_seen("a sibling lacks the adds that it drops"));
}

#[test]
fn a_subtraction_is_newer_than_the_greater_value_before_it() {
    use Action::{Auto, CutForMe, Send, Step, Watch};
    let ap = |rule| vec![Change::Mode(Mode::Ap), Change::Conflicts(rule)];
    for changes in [vec![], ap(Conflicts::Counter), ap(Conflicts::Siblings), ap(Conflicts::LastWriterWins)] {
        let set_up = changes.into_iter().map(Action::Change).collect();
        let cut = vec![Auto(0, false), Auto(1, false), Watch(10), CutForMe, Watch(30), Send(0, -3), Send(1, -4)];
        let (_, checks) = expect_no_contradiction(&[set_up, cut, vec![Step(3); 30]].concat());
        assert!(checks.has_seen("no node of a side has a newer value than its tally"));
    }
}

#[test]
fn entries_stored_before_a_partition_can_commit_without_a_quorum_on_any_side() {
    use Action::{Isolate, ToggleCrash, Watch};
    let actions =
        [ToggleCrash(2), ToggleCrash(3), ToggleCrash(4), Watch(40), Isolate(1), Watch(20), ToggleCrash(2), Watch(20)];
    assert!(expect_no_contradiction(&actions).1.has_seen("CommittedAfterTimeout"));
}

#[test]
fn versions_that_cross_between_sides_keep_their_colours_and_adds() {
    use Action::{CutForMe, CutOneWay, HealAll, Isolate, Step, ToggleLink, Watch};
    let one_way: Vec<Action> = (1..5).map(|node| CutOneWay(node, 0)).chain(vec![Watch(7); 8]).collect();
    let partial_heal = [vec![CutForMe, Watch(6), Isolate(3), Watch(30), ToggleLink(0, 4)], vec![Watch(3); 8]].concat();
    let slow_merge = [vec![CutForMe, Watch(50), HealAll], vec![Step(3); 60]].concat();
    for actions in [one_way, partial_heal, slow_merge] {
        let (_, checks) = expect_no_contradiction(&[vec![Action::Change(Change::Mode(Mode::Ap))], actions].concat());
        assert!(checks.has_seen("a version has the colour of its client"));
    }
}

#[test]
fn a_read_is_stale_if_it_lacks_an_old_add_on_a_crashed_replica() {
    use Action::{HealAll, Send, Stroke, ToggleCrash, Watch};
    let partition = [Stroke(26, 59), Watch(12), ToggleCrash(3), Watch(71), HealAll, Watch(26)];
    // A concurrent add makes up for the amount that the read lacks.
    let read = [Action::Change(Change::Class(Class::ALL[3])), Watch(13), Send(1, 66), Watch(11)];
    let (_, checks) = expect_no_contradiction(&[&partition[..], &read].concat());
    assert!(checks.has_seen("a read that isn't stale misses only lost adds"));
}

#[test]
fn what_would_look_wrong_is_explained() {
    use Action::{CutForMe, IsolateClient, ToggleCrash, Watch};
    let restart = vec![CutForMe, ToggleCrash(0), ToggleCrash(1), Watch(2), ToggleCrash(1), Watch(10)];
    for (actions, rule) in [(vec![IsolateClient(1), Watch(10)], "ClientCutOff"), (restart, "LogsNotApplied")] {
        let (visitor, checks) = expect_no_contradiction(&actions);
        assert!(checks.has_seen(rule), "{rule} in {:?}", visitor.statements());
    }
}

#[test]
fn an_add_on_a_crashed_primary_that_is_cut_off_is_only_at_risk() {
    use Action::{CutForMe, HealAll, ToggleCrash, Watch};
    let crashes = [
        Action::Change(Change::Protocol(Protocol::Backup)),
        CutForMe,
        Watch(35),
        ToggleCrash(0),
        ToggleCrash(1),
        Watch(2),
    ];
    let counts = |actions: &[Action]| {
        let score = expect_no_contradiction(actions).0.score();
        (score.writes_at_risk, score.lost_writes.count)
    };
    assert_eq!(counts(&crashes), (1, 0));
    assert_eq!(counts(&[&crashes[..], &[HealAll, Watch(2)]].concat()), (0, 1));
}

#[test]
fn a_paused_leader_that_resumes_breaks_no_rule() {
    use Action::{OpenLog, TogglePause, Watch};
    let etcd = known_systems().iter().position(|it| it.id == "etcd").expect("it is bundled") as u8;
    let actions = [Action::Database(etcd), OpenLog, Watch(20), TogglePause(0), Watch(40), TogglePause(0), Watch(10)];
    // The rule is checked whenever the page reports a violation.
    assert!(!expect_no_contradiction(&actions).1.has_seen("a broken rule is broken in a replay"));
}

#[test]
fn a_majority_that_may_never_elect_a_leader_is_not_said_to_go_on() {
    use Action::{CutForMe, CutOneWay, ToggleCrash, ToggleLink, Watch, Wipe};
    let class = |at: usize| Action::Change(Change::Class(Class::ALL[at]));
    let one_way = (2..5).flat_map(|node| [CutOneWay(node, 0), ToggleLink(node, 1)]).collect();
    for (actions, rule) in [
        (vec![class(0), Action::Stroke(73, 48), Watch(32), ToggleLink(0, 1)], "OnlyAmong"),
        (vec![class(2), Wipe(2), CutForMe, Action::Isolate(0), ToggleCrash(2)], "LacksVotesOf"),
        (one_way, "StillHears"),
    ] {
        let said = format!("{:?}", expect_no_contradiction(&actions).0.statements());
        assert!(said.contains(rule), "{rule} in {said}");
    }
}

#[test]
fn an_add_that_is_acknowledged_as_its_deposed_primary_crashes_is_counted() {
    use Action::{Auto, CutForMe, Send, Step, ToggleCrash, Watch};
    let failover =
        [Auto(0, false), Auto(1, false), Action::Change(Change::Protocol(Protocol::Backup)), CutForMe, Watch(40)];
    let late = (0..12).filter(|events| {
        let actions = [&failover[..], &[Send(0, 1), Step(*events), ToggleCrash(0), Watch(3)]].concat();
        let (visitor, checks) = expect_no_contradiction(&actions);
        assert!(checks.has_seen("an add that the primary lacks is lost or at risk"));
        visitor.has_late_acknowledgement()
    });
    assert!(late.count() > 0, "no crash came while the acknowledgement was in flight");
}

#[test]
fn an_add_that_is_acknowledged_as_its_deposed_primary_discards_it_is_counted() {
    use Action::{CutForMe, HealAll, Send, Step, Watch};
    let heal = [Action::Change(Change::Protocol(Protocol::Backup)), CutForMe, Watch(62), HealAll];
    let late = (0..40).filter(|events| {
        let (visitor, _) = expect_no_contradiction(&[&heal[..], &[Step(*events), Send(0, 57), Watch(3)]].concat());
        visitor.score().lost_writes.count == 4
    });
    assert!(late.count() > 0, "the old primary never acknowledged the add");
}

#[test]
fn an_add_that_is_acknowledged_as_every_disk_is_wiped_is_counted() {
    let late = (0..60).step_by(3).filter(|events| {
        let wipes = (0..5).map(Action::Wipe);
        let set_up = [Action::Auto(0, false), Action::Auto(1, false), Action::Send(0, 1), Action::Step(*events)];
        let actions: Vec<Action> = set_up.into_iter().chain(wipes).chain([Action::Watch(2)]).collect();
        let (visitor, checks) = expect_no_contradiction(&actions);
        assert!(checks.has_seen("an add that no log has is lost"));
        visitor.has_late_acknowledgement()
    });
    assert!(late.count() > 0, "no wipe came while the acknowledgement was in flight");
}

#[test]
fn slow_a_visitor_who_overloads_the_cluster_finds_no_contradiction() {
    let load = Action::Change(Change::Load(LOADS.last().copied()));
    let actions = [load, Action::Watch(40), Action::CutForMe, Action::Watch(20), Action::HealAll, Action::Watch(20)];
    let (_, checks) = expect_no_contradiction(&actions);
    println!("{checks}");
    assert!(checks.has_seen("Overloaded"));
}

#[test]
fn slow_no_other_setting_leads_to_a_contradiction() {
    use Action::{CutForMe, HealAll, ToggleCrash, Watch};
    // The rules assume that every node is a voter, that no add counts twice, and that a client can use any replica.
    let is_covered = |it: &Action| !matches!(it, Action::Setting(name, value) if name == "Storage" || name == "Causal consistency" || *value == "again");
    let faults = [CutForMe, Watch(40), Watch(30), HealAll, Watch(30), Watch(30), ToggleCrash(2), Watch(30)];
    let (backup, mut failures) = (Change::Protocol(Protocol::Backup), Vec::new());
    for changes in [vec![], vec![Change::Mode(Mode::Ap)], vec![backup.clone()], vec![backup, Change::Fencing(true)]] {
        let set_up: Vec<Action> = changes.into_iter().map(Action::Change).collect();
        for setting in expect_no_contradiction(&set_up).0.other_settings().into_iter().filter(is_covered) {
            let actions = [&set_up[..], &[setting], &faults].concat();
            let Some((found, link)) = visit(&actions, &mut Checks::default()) else { continue };
            failures.push(format!("{}\n  {actions:?}\n  {}\n  #{link}", found.rule, found.evidence));
        }
    }
    assert!(failures.is_empty(), "the picture contradicts the run:\n{}", failures.join("\n"));
}

/// Every lesson step, solved, with the time at which it begins.
fn lesson_steps() -> Vec<(String, Session, SimTime, Audience<'static>)> {
    let mut steps = Vec::new();
    for lesson in lessons() {
        let mut place = Walk::start(&lesson).and_then(Walk::finish).expect("the lesson starts");
        for (at, step) in lesson.steps.iter().enumerate() {
            if at > 0 {
                place = Walk::enter(&lesson, at, place).and_then(Walk::finish).expect("the step can be entered");
            }
            let from = place.shown().now().time;
            place = Walk::solve(&lesson, place).and_then(Walk::finish).expect("the step can be solved");
            steps.push((format!("{}, step {}", lesson.id, step.id), place.shown().clone(), from, Audience::Learner));
        }
    }
    steps
}

/// The playground, a while after a node has been removed from the cluster. Visitors leave the members as they are.
fn removal(millis: u64) -> (String, Session, SimTime, Audience<'static>) {
    let home = scenario(HOME_SCENARIO);
    let mut session = Session::new(&home, home.seed).expect("it can run");
    session.advance(SimTime::from_secs(3));
    let order = Command::Order { node: None, order: AdminCommand::RemoveServer(NodeId(5)) };
    session.apply(&order).expect("it is valid");
    session.advance(SimTime::from_millis(3_000 + millis));
    ("removal".to_owned(), session, SimTime::from_millis(3_100), Audience::Driver)
}

#[test]
fn slow_no_lesson_or_listed_scenario_contradicts_its_run() {
    let listed = scenarios().into_iter().filter(|scenario| !is_superseded(&scenario.id));
    let listed = listed.flat_map(|scenario| scenario.per_store()).flat_map(|scenario| {
        let mut session = Session::new(&scenario, scenario.seed).expect("it can run");
        session.advance(scenario.until.min(SimTime::from_secs(60)));
        // Whoever intervenes in a scenario gets the playground's narration.
        [Audience::Learner, Audience::Driver]
            .map(|it| (format!("{} ({it:?})", scenario.id), session.clone(), SimTime::ZERO, it))
    });
    let checks = check_scripted(lesson_steps().into_iter().chain(listed).chain([200, 6_000].map(removal)));
    println!("{checks}");
    let unseen: Vec<&str> = narration::SCRIPTED_KINDS.into_iter().filter(|kind| !checks.has_seen(kind)).collect();
    assert!(unseen.is_empty(), "no script led to {unseen:?}");
}
