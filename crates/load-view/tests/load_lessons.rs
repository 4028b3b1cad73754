//! The bundled lessons under load are proven, and the proof notices each kind of false statement.

use netsplit_load::Setting;
use netsplit_load::lesson::{Goal, LoadLesson, Task};
use netsplit_load_view::load::{Fit, LoadRun, Shape, lesson_run, prove_lesson, replay_goal};
use netsplit_session::lesson::packed;
use netsplit_session::session::homework::task_hash;
use netsplit_sim::base::SimTime;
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

#[test]
fn homework_counts_a_goal_only_if_its_settings_reach_it_with_the_steps_controls() {
    let lesson = load_lessons().into_iter().find(|it| it.id == "retry-storms").expect("it is bundled");
    let step = lesson.steps.iter().position(|it| it.id == "break").expect("it has this goal");
    let replay = |changes: &[(Setting, u64)], undoes: bool, until: u64| {
        let (scenario, topic) = lesson_run(&lesson, step, None);
        let mut run = LoadRun::new(scenario, topic).expect("it can run");
        changes
            .iter()
            .for_each(|&(setting, value)| run.set(SimTime::from_secs(13), setting, value).expect("it is valid"));
        if undoes {
            run.undo();
        }
        replay_goal(&lesson, "break", &run.goal_actions(SimTime::from_secs(until))).err().unwrap_or_default()
    };
    let (budget, backoff) = ((Setting::RetryBudget, 100_000), (Setting::Backoff, 1_000_000));
    assert_eq!(replay(&[budget], false, 60), "");
    assert_eq!(replay(&[budget, (Setting::Rate, 75)], true, 60), "", "what was undone isn't handed in");
    assert_eq!(replay(&[budget], false, 15), "its actions do not reach the goal");
    assert_eq!(replay(&[backoff], false, 60), "its actions do not reach the goal");
    assert_eq!(replay(&[], false, 5), "its actions do not reach the goal", "the storm hasn't begun");
    assert_eq!(replay(&[budget], false, 500), "its actions were recorded in a different run");
    assert!(replay(&[budget, (Setting::Rate, 75)], false, 60).starts_with("no control in `allow` sets `rate`"));
}

#[test]
fn another_run_or_goal_is_another_edition_of_the_homework_but_other_words_are_not() {
    let lesson = load_lessons().into_iter().find(|it| it.id == "retry-storms").expect("it is bundled");
    let edition = |change: fn(&mut LoadLesson)| {
        let mut changed = lesson.clone();
        change(&mut changed);
        task_hash(&changed.text())
    };
    assert_eq!(edition(|it| it.steps[0].title.push('!')), edition(|_| {}));
    assert_ne!(edition(|it| it.scenarios[1].settings.retries = 1), edition(|_| {}));
    assert_ne!(edition(|it| it.steps[3].scene.start = SimTime::from_secs(14)), edition(|_| {}));
}

#[test]
fn every_stage_fits_into_every_embedded_view_and_leaves_the_timeline_its_own_place() {
    for lesson in load_lessons() {
        let (scenario, topic) = lesson_run(&lesson, 0, None);
        let mut run = LoadRun::new(scenario, topic).expect("it can run");
        run.step_towards(SimTime::from_millis(100));
        let moment = run.moment(SimTime::ZERO).expect("it has a sample");
        for (width, height) in [(300.0, 130.0), (540.0, 440.0), (700.0, 900.0), (1230.0, 410.0)] {
            let Fit { stage, scale, timeline, is_either } = moment.fit(width, height);
            assert!(moment.stage_height(stage.width / scale) * scale <= stage.height, "{} at {width}", lesson.id);
            assert!(is_either || scale >= 1.0 && (timeline.x >= stage.width || timeline.y >= stage.height));
        }
    }
}
