//! A swarm for the picture. A visitor drawn from a seed plays with the playground, and whatever the page then says is
//! checked against the simulated world and the clients' history. Lessons, listed scenarios and challenges get the same checks.
//!
//! A visitor takes 30 actions, with a theme that `actions` chooses by the seed. Every fourth opens the Log tab, so that the page
//! checks the invariants too. A second set of visitors stays with Multi-Paxos or Zab, a third with chain replication, and a fourth starts nodes late and fires timers. For Raft, leaderless and primary/backup, one
//! fixed visit is repeated under each choice of *All settings*, except broken rules, a storage node, causal consistency and retries
//! without an ID. Forecasts are checked by running a copy of the world on, except after a node was slowed or its clock was moved.
//!
//! Each kind of statement has a rule in `narration`, and the slow tests fail if a kind was never checked, in free play or else in a
//! script. Every action is undone and redone on a copy of the run. A failure is reported as a few actions and a link.
//!
//! A further set of visitors watches what moves, frame by frame, by the rules in `motion`. In `walkthroughs`, visitors
//! present their runs.
//!
//! `NETSPLIT_PICTURE_SEEDS=FIRST..END` chooses the seeds of the long run, which prints how often each rule was checked.

mod actions;
mod challenges;
mod comparison;
mod digest;
mod following;
mod future;
mod heals;
mod majorities;
mod motion;
mod narration;
mod page;
mod partitions;
mod rounds;
mod score;
mod shortfalls;
mod stage;
mod sums;
mod tallies;
mod timeline;
mod truth;
mod undo;
mod versions;
mod visitor;
mod visits;
mod walkthroughs;

use std::ops::Range;
use std::sync::Arc;

use netsplit_guide::setup::{Change, LOADS, Mode, Protocol, load_of};
use netsplit_guide::story::{Audience, HOME_SCENARIO};
use netsplit_session::lesson::Lesson;
use netsplit_session::lesson::editions::is_superseded;
use netsplit_session::session::Session;
use netsplit_session::session::walk::Walk;
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::protocol::AdminCommand;
use netsplit_sim::sim::Command;
use netsplit_test_assets::{lessons, scenario, scenarios};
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
fn swarm(seeds: Range<u32>, draw: fn(u32, usize) -> Vec<Action>) -> Checks {
    let (mut checks, mut failures) = (Checks::default(), Vec::new());
    for seed in seeds {
        let actions = draw(seed, ACTIONS);
        let Some((Contradiction { rule, .. }, _)) = visit(&actions, &mut checks) else { continue };
        let actions = shrink(actions, rule);
        let (found, link) = visit(&actions, &mut Checks::of_rule(rule)).expect("it still fails");
        failures.push(format!("{rule}\n  seed {seed}: {actions:?}\n  {}\n  #{link}", found.evidence));
        checks.known.push(rule);
    }
    assert!(failures.is_empty(), "the picture contradicts the run:\n{}", failures.join("\n"));
    checks
}

/// The times of at most `most` of a run's key events from a time on, and then its end.
fn key_instants(playback: &Playback, from: SimTime, most: usize) -> Vec<SimTime> {
    let end = playback.session().now().time;
    let events = playback.trace_index().key_events().iter().map(|event| event.when.at);
    let mut times: Vec<SimTime> = events.filter(|at| (from..end).contains(at)).collect();
    times.dedup();
    let step = times.len() / most + 1;
    times.into_iter().step_by(step).chain([end]).collect()
}

/// Checks runs without a visitor, each at its key events from a time on, and at its end.
fn check_scripted(runs: impl Iterator<Item = (String, Session, SimTime, Audience<'static>)>) -> Checks {
    let (mut checks, mut failures) = (Checks::default(), Vec::new());
    for (name, session, from, audience) in runs {
        let mut observer = Observer::of_script(audience);
        let mut playback = Playback::without_invariants(session, Speed::Requests);
        failures.extend(key_instants(&playback, from, INSTANTS).into_iter().find_map(|at| {
            playback.seek(at);
            let Contradiction { rule, evidence } = observer.check(&playback, &mut checks).err()?;
            Some(format!("{rule}\n  {name} at {at}: {evidence}"))
        }));
    }
    assert!(failures.is_empty(), "the picture contradicts the run:\n{}", failures.join("\n"));
    checks
}

#[test]
fn a_few_visitors_who_start_nodes_late_and_fire_timers_find_no_contradiction() {
    swarm(0..4, actions::draw_with_manual_control);
}

#[test]
#[ignore = "slow: runs many seeds"]
fn many_visitors_who_start_nodes_late_and_fire_timers_find_no_contradiction() {
    swarm(4..150, actions::draw_with_manual_control);
}

#[test]
fn a_few_visitors_find_no_contradiction() {
    let checks = swarm(0..8, actions::draw);
    assert!(checks.total() > 10_000, "{checks}");
}

#[test]
fn a_few_visitors_of_the_registered_stores_find_no_contradiction() {
    let checks = swarm(0..4, actions::draw_for_registered_store);
    assert!(checks.total() > 5_000, "{checks}");
}

#[test]
fn a_few_visitors_of_the_stores_without_a_majority_find_no_contradiction() {
    let checks = swarm(0..4, actions::draw_for_store_without_majority);
    assert!(checks.total() > 5_000, "{checks}");
}

#[test]
#[ignore = "slow: runs many seeds"]
fn many_visitors_of_the_stores_without_a_majority_find_no_contradiction() {
    let checks = swarm(chosen_seeds(4..100), actions::draw_for_store_without_majority);
    assert!(checks.total() > 100_000, "{checks}");
}

/// Makes the visits of these seeds, and watches a few seconds frame by frame after some of their actions.
fn watch_motion(seeds: Range<u32>) -> Checks {
    let (mut checks, mut failures) = (Checks::default(), Vec::new());
    for seed in seeds {
        let draws = [
            actions::draw,
            actions::draw,
            actions::draw_for_registered_store,
            actions::draw_for_store_without_majority,
        ];
        let actions = draws[seed as usize % draws.len()](seed, ACTIONS / 2);
        let mut visitor = Visitor::new();
        for (at, action) in actions.iter().enumerate() {
            assert!(visitor.act(action, &mut Checks::of_rule("")).is_ok());
            // Under load, the page plays in real time.
            if at % 3 != 2 || load_of(visitor.playback.session().scenario()).is_some() {
                continue;
            }
            let link = visitor.link();
            let Err(Contradiction { rule, evidence }) = motion::watch(&mut visitor.playback, 300, &mut checks) else {
                continue;
            };
            failures.push(format!("{rule}\n  seed {seed}: {:?}\n  {evidence}\n  #{link}", &actions[..=at]));
            break;
        }
    }
    assert!(failures.is_empty(), "the motion contradicts the run:\n{}", failures.join("\n"));
    checks
}

#[test]
fn a_few_visitors_see_nothing_move_without_a_cause() {
    let checks = watch_motion(0..4);
    assert!(checks.total() > 5_000, "{checks}");
}

#[test]
fn a_slow_reply_keeps_its_colour_while_its_node_merges() {
    use Action::{Auto, CutForMe, DegradeWire, HealAll, Read, Send, Watch};
    let quiet = [Action::Change(Change::Mode(Mode::Ap)), Auto(0, false), Auto(1, false), Watch(10), CutForMe];
    let rivals = [Send(1, 5), Watch(5), Send(0, 1), Watch(5)];
    let read = [DegradeWire(1, actions::LinkFault::DelayMillis(900)), Read(1), Watch(11), HealAll];
    let (mut visitor, mut checks) = expect_no_contradiction(&[&quiet[..], &rivals, &read].concat());
    let verdict = motion::watch(&mut visitor.playback, 1_200, &mut checks);
    assert_eq!(verdict.err().map(|it| it.evidence), None);
    assert!(checks.has_seen(motion::RULES[12]));
}

#[test]
#[ignore = "slow: plays every database frame by frame"]
fn in_every_database_the_motion_agrees_with_the_run() {
    let mut failures = Vec::new();
    for (at, known) in netsplit_test_assets::known_systems().iter().enumerate() {
        let (mut visitor, mut checks) = (Visitor::new(), Checks::default());
        for action in [Action::Database(at as u8), Action::CutForMe, Action::HealAll] {
            assert!(visitor.act(&action, &mut Checks::of_rule("")).is_ok());
            let verdict = motion::watch(&mut visitor.playback, 900, &mut checks);
            failures.extend(
                verdict.err().map(|it| format!("{} after {action:?}: {}\n  {}", known.id, it.rule, it.evidence)),
            );
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
#[ignore = "slow: plays many visits frame by frame"]
fn many_visitors_check_every_rule_of_motion() {
    let checks = watch_motion(chosen_seeds(4..200));
    println!("{checks}");
    assert!(motion::RULES.iter().all(|rule| checks.has_seen(rule)));
}

/// The seeds of a long run.
#[expect(clippy::disallowed_methods, reason = "the environment only chooses the seeds")]
fn chosen_seeds(usual: Range<u32>) -> Range<u32> {
    let Ok(chosen) = std::env::var("NETSPLIT_PICTURE_SEEDS") else { return usual };
    let seeds = chosen.split_once("..").and_then(|(first, end)| Some(first.parse().ok()?..end.parse().ok()?));
    seeds.expect("NETSPLIT_PICTURE_SEEDS has the form FIRST..END")
}

#[test]
#[ignore = "slow: runs many seeds"]
fn many_visitors_of_the_registered_stores_find_no_contradiction() {
    let checks = swarm(chosen_seeds(4..100), actions::draw_for_registered_store);
    println!("{checks}");
    assert!(["MajorityCommits", "Rivals", "NothingLost"].iter().all(|kind| checks.has_seen(kind)));
}

#[test]
#[ignore = "slow: runs many seeds"]
fn many_visitors_find_no_contradiction_and_see_every_kind_of_statement() {
    let checks = swarm(chosen_seeds(8..300), actions::draw);
    println!("{checks}");
    let unseen: Vec<&str> = narration::kinds_in_free_play().filter(|kind| !checks.has_seen(kind)).collect();
    assert!(unseen.is_empty(), "no visitor saw {unseen:?}");
}

#[test]
#[ignore = "slow: simulates an overloaded cluster"]
fn a_visitor_who_overloads_the_cluster_finds_no_contradiction() {
    let load = Action::Change(Change::Load(LOADS.last().copied()));
    let actions = [load, Action::Watch(40), Action::CutForMe, Action::Watch(20), Action::HealAll, Action::Watch(20)];
    let (_, checks) = expect_no_contradiction(&actions);
    println!("{checks}");
    assert!(checks.has_seen("Overloaded"));
}

#[test]
#[ignore = "slow: repeats a visit under every setting"]
fn no_other_setting_leads_to_a_contradiction() {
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

/// Every step of some lessons, solved, with the time at which it begins.
fn lesson_steps(lessons: Vec<Arc<Lesson>>) -> Vec<(String, Session, SimTime, Audience<'static>)> {
    let mut steps = Vec::new();
    for lesson in lessons {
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

/// The playground, a while after a node has been removed from the cluster.
fn removal(millis: u64) -> (String, Session, SimTime, Audience<'static>) {
    let home = scenario(HOME_SCENARIO);
    let mut session = Session::new(&home, home.seed).expect("it can run");
    session.advance(SimTime::from_secs(3));
    let order = Command::Order { node: None, order: AdminCommand::RemoveServer(NodeId(5)) };
    session.apply(&order).expect("it is valid");
    session.advance(SimTime::from_millis(3_000 + millis));
    ("removal".to_owned(), session, SimTime::from_secs(3), Audience::Driver)
}

#[test]
#[ignore = "slow: plays every lesson and listed scenario"]
fn no_lesson_or_listed_scenario_contradicts_its_run() {
    let listed = scenarios().into_iter().filter(|scenario| !is_superseded(&scenario.id));
    let listed = listed.flat_map(|scenario| scenario.per_store()).flat_map(|scenario| {
        let mut session = Session::new(&scenario, scenario.seed).expect("it can run");
        session.advance(scenario.until.min(SimTime::from_secs(60)));
        // Whoever intervenes in a scenario gets the playground's narration.
        [Audience::Learner, Audience::Driver]
            .map(|it| (format!("{} ({it:?})", scenario.id), session.clone(), SimTime::ZERO, it))
    });
    let checks = check_scripted(lesson_steps(lessons()).into_iter().chain(listed).chain([1, 200, 6_000].map(removal)));
    println!("{checks}");
    let unseen: Vec<&str> = narration::SCRIPTED_KINDS.into_iter().filter(|kind| !checks.has_seen(kind)).collect();
    assert!(unseen.is_empty(), "no script led to {unseen:?}");
}
