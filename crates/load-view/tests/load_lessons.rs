//! The bundled lessons under load are proven, and the proof notices each kind of false statement.

use netsplit_load::Setting;
use netsplit_load::lesson::{Goal, LoadLesson, Task};
use netsplit_load_view::load::{LoadRun, Shape, lesson_run, prove_lesson};
use netsplit_session::lesson::packed;
use netsplit_test_assets::{lesson, load_lessons};

fn bottleneck() -> LoadLesson {
    load_lessons().into_iter().find(|it| it.id == "leader-bottleneck").expect("it is bundled")
}

/// What the proof says after a change to one step.
fn refuted(step: &str, change: impl FnOnce(&mut netsplit_load::lesson::Step)) -> String {
    let mut lesson = bottleneck();
    change(lesson.steps.iter_mut().find(|it| it.id == step).expect("the lesson has that step"));
    prove_lesson(&lesson).refuted.into_iter().map(|it| it.what).collect::<Vec<_>>().join("\n")
}

fn refuted_goal(change: impl FnOnce(&mut Goal)) -> String {
    refuted("shard", |step| {
        let Task::Goal(goal) = &mut step.task else { panic!("it is a goal") };
        change(goal);
    })
}

#[test]
fn every_bundled_lesson_under_load_is_proven() {
    let all = load_lessons();
    assert!(all.len() >= 7);
    for lesson in all {
        assert_eq!(prove_lesson(&lesson).refuted, [], "{}", lesson.id);
    }
}

#[test]
fn a_false_claim_and_a_wrong_answer_are_refuted() {
    let claim = refuted("sale", |step| step.claims[0].at_least = Some(65_000));
    assert!(claim.starts_with("“about 60% are rejected” doesn't hold: `failed_percent` is 6"), "{claim}");
    let answer = refuted("guess", |step| {
        let Task::Predict { choices, .. } = &mut step.task else { panic!("it is a prediction") };
        (choices[0].is_right, choices[1].is_right) = (true, false);
    });
    assert!(
        answer.contains("is marked as right, but `goodput` is") && answer.contains("“About 100.” is marked as wrong")
    );
}

#[test]
fn a_goal_must_need_a_change_that_the_learner_can_make() {
    assert_eq!(refuted_goal(|goal| goal.solution = vec![(Setting::Shards, 2)]), "the solution does not reach the goal");
    assert!(refuted_goal(|goal| goal.solution = vec![(Setting::Shards, 40)]).contains("sets `shards` to 40"));
    assert!(refuted_goal(|goal| goal.allow = vec![Setting::Nodes]).starts_with("no learner can reach the goal"));
    assert!(refuted_goal(|goal| goal.allow.push(Setting::Workers)).contains("no control for `workers`"));
    assert!(refuted_goal(|goal| goal.reach[0].at_most = Some(100_000)).ends_with("without any change"));
}

#[test]
fn the_page_tells_the_two_compiled_formats_apart() {
    let read = |bytes: &[u8]| packed::unpack::<LoadLesson>(bytes).ok().filter(LoadLesson::is_well_formed);
    let mut under_load = bottleneck();
    assert_eq!(read(&packed::pack(&under_load)).as_ref(), Some(&under_load));
    assert_eq!(read(&packed::pack(&*lesson("the-cut"))), None);
    under_load.steps[0].scene.scenario = 1;
    assert_eq!(read(&packed::pack(&under_load)), None);
}

#[test]
fn a_thumbnail_shows_the_queue_at_its_longest() {
    let (scenario, topic) = lesson_run(&bottleneck(), 0, None);
    let mut run = LoadRun::new(scenario, topic).expect("it can run");
    while run.step_towards(run.thumbnail_time()) {}
    let shapes = run.thumbnail().expect("it has run").shapes;
    let is_full =
        |shape: &Shape| matches!(shape, Shape::Path { class: "mark-slow", data } if data.matches('M').count() >= 25);
    assert!(shapes.iter().any(is_full));
}
