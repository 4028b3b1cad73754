//! Everything that is bundled converts to the released types and back, and runs the same through the library as in the engine.

use std::sync::Arc;

use netsplit_released::lesson::{
    KnownSystem, Lesson, LessonStep, Scenario, ScenarioIndex, System, Tool, format, hands,
};
use netsplit_released::session::walk::Walk;
use netsplit_released::session::{Cluster, ScenarioRef, Session, link, run_scenario};
use netsplit_released::swarm::{self, FaultClass};
use netsplit_released::{Frozen, back};
use netsplit_session as engine;
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::sim::Command;
use netsplit_test_assets as assets;
use netsplit_test_support::root;

/// The released form of an engine's value, after checking that both are stored alike.
fn convert<T>(value: &T::Engine, name: &str) -> T
where
    T: Frozen<Engine: serde::Serialize> + serde::Serialize + serde::de::DeserializeOwned + PartialEq,
{
    let released = T::down(value).unwrap_or_else(|| panic!("{name} has no released form"));
    let bytes = engine::lesson::packed::pack(value);
    assert!(engine::lesson::packed::pack(&released) == bytes, "{name} is packed differently");
    assert!(engine::lesson::packed::unpack::<T>(&bytes).is_ok_and(|read| read == released), "{name} isn't read back");
    released
}

/// Runs a scenario to its end in the engine, and through the library's session.
fn assert_same_run(scenario: &engine::lesson::Scenario, released: &Scenario) {
    for (store, released) in scenario.per_store().iter().zip(released.per_store()) {
        let mut world = engine::session::start_world(store, store.seed);
        world.advance(store.until);
        let mut session = Session::new(&released, released.seed).expect("a bundled scenario can run");
        session.advance(released.until);
        assert_eq!(session.cluster().trace_hash(), world.trace_hash(), "{}", store.id);
    }
}

#[test]
fn every_scenario_converts_and_runs_alike() {
    let all = assets::scenarios();
    assert!(all.len() > 100, "only {} scenarios", all.len());
    let (later, released): (Vec<_>, Vec<_>) = all.iter().partition(|scenario| scenario.counter.is_some());
    released.into_iter().for_each(|scenario| assert_same_run(scenario, &convert(scenario, &scenario.id)));
    // The library must reject a shared counter, rather than run the scenario without it.
    assert!(!later.is_empty() && later.into_iter().all(|scenario| Scenario::down(scenario).is_none()));
    convert::<ScenarioIndex>(&assets::index(), "the list of scenarios");
}

#[test]
fn every_system_converts_and_runs_alike() {
    let (later, all): (Vec<_>, Vec<_>) =
        assets::known_systems().into_iter().partition(|it| it.system.family().is_some());
    assert!(all.len() > 10, "only {} systems", all.len());
    assert!(!later.is_empty() && later.iter().all(|known| KnownSystem::down(known).is_none()));
    for known in all {
        let released: KnownSystem = convert(&known, &known.id);
        assert_same_run(&known.partition_scenario(), &released.partition_scenario());
    }
}

fn as_released(lesson: &engine::lesson::Lesson) -> engine::lesson::Lesson {
    let mut lesson = lesson.clone();
    for step in &mut lesson.steps {
        (step.further, step.button) = (None, None);
        step.shown_by.clear();
    }
    (lesson.takeaways, lesson.challenge) = (Vec::new(), None);
    lesson
}

#[test]
fn a_lesson_is_read_without_the_keys_that_only_the_page_uses() {
    let lesson = assets::lesson("the-cut");
    let step = lesson.steps.iter().find(|step| step.further.is_some()).expect("a step goes further");
    let expected: Lesson = back(as_released(&lesson));
    let source = std::fs::read(root().join("assets/lessons/the-cut.md")).expect("it can be read");
    let library = format::lesson::Library { scenarios: &[], lessons: &[], load: &|id| Err(id.to_owned()) };
    assert!(format::lesson::parse(&source, "a.md", None, &library).is_ok_and(|read| read == expected));
    assert!(format::lesson::parse_own(&source, "a.md", None, &library).is_ok_and(|read| read.lesson == expected));
    let bytes = engine::lesson::packed::pack(&*lesson);
    assert!(engine::lesson::packed::unpack::<Lesson>(&bytes).is_ok_and(|read| read == expected));
    let text = serde_json::to_string(step).expect("it can be written");
    assert!(serde_json::from_str::<LessonStep>(&text).is_ok_and(|read| expected.steps.contains(&read)));
}

#[test]
fn the_library_can_read_every_system_file_that_it_has() {
    assert_eq!(format::known::FILES.files().count(), 28, "no released file is missing");
    for file in format::known::FILES.files() {
        let id = file.path().file_stem().and_then(|stem| stem.to_str()).expect("it has a name");
        let parsed =
            format::known::parse(file.contents(), id, Some(id)).unwrap_or_else(|problems| panic!("{problems}"));
        assert_eq!(parsed, convert::<KnownSystem>(&assets::system_with_card(id).0, id));
    }
}

#[test]
fn every_lesson_converts_and_ends_alike() {
    let all = assets::lessons();
    assert!(all.len() > 30, "only {} lessons", all.len());
    // The library has neither costs nor held messages.
    let is_later =
        |step: &engine::lesson::LessonStep| step.cost.is_some() || step.allow.contains(&engine::lesson::Tool::Messages);
    let (later, all): (Vec<_>, Vec<_>) = all.into_iter().partition(|it| it.steps.iter().any(is_later));
    assert!(!later.is_empty() && later.iter().all(|lesson| Lesson::down(lesson).is_none()));
    for lesson in all.iter().map(|it| Arc::new(as_released(it))) {
        let (released, last) = (Arc::new(convert::<Lesson>(&lesson, &lesson.id)), lesson.steps.len() - 1);
        let own = engine::session::walk::Walk::jump_to(&lesson, last).and_then(engine::session::walk::Walk::finish);
        // Step by step, so that the learner's state is converted both ways each time.
        let mut state = Walk::start(&released).and_then(Walk::finish).expect("the lesson starts");
        for step in 1..=last {
            state = Walk::solve(&released, state).and_then(Walk::finish).expect("the step can be solved");
            state = Walk::enter(&released, step, state).and_then(Walk::finish).expect("the step can be entered");
        }
        let own = own.expect("the last step can be reached");
        assert_eq!(state.shown().cluster().trace_hash(), own.shown().trace_hash(), "{}", lesson.id);
    }
}

#[test]
fn whatever_the_swarm_draws_for_a_released_system_is_released() {
    for name in System::NAMES {
        let system = System::named(name).expect("it is a released protocol");
        for (class, seed) in FaultClass::ALL.into_iter().flat_map(|class| (0..5).map(move |seed| (class, seed))) {
            let drawn = swarm::draw_for(&system, class, seed);
            assert_eq!(drawn.up(), netsplit_swarm::draw_for(&system.up(), class, seed));
        }
    }
}

#[test]
fn a_session_shows_its_current_branches_and_survives_a_link() {
    let source = std::fs::read(root().join("assets/scenarios/minority-cut.toml")).expect("it can be read");
    let scenario = format::parse(&source, "minority-cut.toml", None).expect("it is valid");
    let mut session = Session::new(&scenario, 1).expect("it can run");
    session.advance(SimTime::from_secs(1));
    assert_eq!((session.branches().len(), session.active_branch().commands().len()), (1, 0));
    session.seek(SimTime::from_millis(500));
    session.apply(&Command::Pause(NodeId(2))).expect("n2 exists");
    assert_eq!((session.branches().len(), session.active_branch().commands().len()), (2, 1));
    session.advance(SimTime::from_secs(2));

    let text = link::encode(&session.record(ScenarioRef::Inline(Box::new(scenario.clone())))).expect("it is short");
    let replayed = Session::replay(&scenario, &link::decode(&text).expect("it decodes")).expect("it replays");
    assert!(matches!(replayed.cluster(), Cluster::Raft(_)));
    assert_eq!(replayed.cluster().first_difference(session.cluster()), None);
    let report = run_scenario(&scenario, 1, SimTime::from_secs(2), |_| true);
    assert!(report.cluster.first_difference(session.cluster()).is_some());
}

#[test]
fn errors_and_tools_are_those_of_the_engine() {
    let mut scenario: Scenario = back(assets::scenario("minority-cut"));
    scenario.world.nodes = 0;
    let error = Session::new(&scenario, 1).expect_err("it has no nodes");
    assert!(error.to_string().contains("a cluster must have 1 to 9 nodes, not 0"), "{error}");
    assert_eq!(hands::tools_for(&Command::Restart(NodeId(1))), [Tool::Restart, Tool::Crash]);
    assert_eq!(Tool::ALL[0], ("play", Tool::Play, "Play and pause."));
}

#[test]
fn the_list_of_all_lessons_is_read_without_its_later_topics() {
    let lessons: Vec<_> = assets::lesson_texts().iter().map(|it| engine::lesson::LessonEntry::of(it)).collect();
    let index = engine::lesson::LessonIndex { format: 1, lessons };
    let text = serde_json::to_string(&index).expect("it can be written");
    let read: netsplit_released::lesson::LessonIndex = serde_json::from_str(&text).expect("the library reads it");
    let topics = |id: &str| read.lessons.iter().find(|it| it.id == id).map(|it| it.topics.len());
    assert_eq!(
        (read.lessons.len(), topics("two-phase-commit"), topics("retry-storms")),
        (index.lessons.len(), Some(0), Some(1))
    );
}
