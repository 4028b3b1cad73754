//! The bundled lessons under load are proven, and the proof notices each kind of false statement.

use std::sync::Arc;

use netsplit_load::lesson::{Goal, LoadLesson, Task};
use netsplit_load::{Action, SceneSetup, Setting, Settings, Simulation, Target, Topic};
use netsplit_load_view::load::{Fit, LoadRun, Shape};
use netsplit_session::lesson::packed;
use netsplit_session::session::homework::task_hash;
use netsplit_session::session::proof::{Proof, prove};
use netsplit_session::session::walk::{LessonCursor, Walk};
use netsplit_sim::base::SimTime;
use netsplit_test_assets::{lesson, load_lessons};

fn bottleneck() -> LoadLesson {
    load_lessons().into_iter().find(|it| it.id == "leader-bottleneck").expect("it is bundled")
}

fn prove_lesson(lesson: &LoadLesson) -> Proof {
    prove(&Arc::new(lesson.to_lesson()))
}

/// The run of a lesson's first step, at its very beginning.
fn first_run(lesson: &LoadLesson) -> LoadRun {
    let lesson = lesson.to_lesson();
    let scene = SceneSetup::of_step(&lesson.steps[0], None).expect("it is under load");
    LoadRun::new(scene.scenario.clone(), scene.topic).expect("it can run")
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
    assert!(answer.starts_with("the run contradicts the right answer") && answer.contains("`goodput` is"), "{answer}");
    assert!(answer.contains("a wrong answer is true in this run: “About 100.”"), "{answer}");
}

#[test]
fn a_goal_must_need_a_change_that_the_learner_can_make() {
    let too_few = refuted_goal(|goal| goal.solution = vec![(Setting::Shards, 2)]);
    assert!(too_few.starts_with("the solution does not reach the goal: after "), "{too_few}");
    assert!(refuted_goal(|goal| goal.solution = vec![(Setting::Shards, 40)]).contains("sets `shards` to 40"));
    assert!(refuted_goal(|goal| goal.allow = vec![Setting::Nodes]).starts_with("no learner can reach the goal"));
    assert!(refuted_goal(|goal| goal.allow.push(Setting::Workers)).contains("no control for `workers`"));
    let too_easy = refuted_goal(|goal| goal.reach[0].at_most = Some(100_000));
    assert!(too_easy.starts_with("the goal is reached before the learner does anything"), "{too_easy}");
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
    let mut run = first_run(&bottleneck());
    while run.step_towards(run.thumbnail_time()) {}
    let shapes = run.thumbnail().expect("it has run").shapes;
    let is_full =
        |shape: &Shape| matches!(shape, Shape::Path { class: "mark-slow", data } if data.matches('M').count() >= 25);
    assert!(shapes.iter().any(is_full));
}

#[test]
fn homework_counts_a_goal_only_if_its_settings_reach_it_with_the_steps_controls() {
    let lesson = load_lessons().into_iter().find(|it| it.id == "retry-storms").expect("it is bundled");
    let lesson = Arc::new(lesson.to_lesson());
    let step = lesson.step_named("break").expect("it has this goal");
    let place = Walk::jump_to(&lesson, step).and_then(Walk::finish).expect("it can be played");
    let replay = |changes: &[(Setting, u64)], undoes: bool, until: u64| {
        let mut run = LoadRun::of(place.trunk.clone());
        for &(setting, value) in changes {
            run.act(SimTime::from_secs(13), Action::Set(setting, value)).expect("it is valid");
        }
        if undoes {
            run.undo();
        }
        run.goal_actions(SimTime::from_secs(until)).replay(&lesson.steps[step], &place).err().unwrap_or_default()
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
        task_hash(&changed.to_lesson())
    };
    assert_eq!(edition(|it| it.steps[0].title.push('!')), edition(|_| {}));
    assert_ne!(edition(|it| it.scenarios[1].settings.retries = 1), edition(|_| {}));
    assert_ne!(edition(|it| it.steps[3].scene.start = SimTime::from_secs(14)), edition(|_| {}));
}

#[test]
fn every_stage_fits_into_every_embedded_view_and_leaves_the_timeline_its_own_place() {
    for lesson in load_lessons() {
        let mut run = first_run(&lesson);
        run.step_towards(SimTime::from_millis(100));
        let moment = run.moment(SimTime::ZERO).expect("it has a sample");
        for (width, height) in [(300.0, 130.0), (540.0, 440.0), (700.0, 900.0), (1230.0, 410.0)] {
            let Fit { stage, scale, timeline, is_either } = moment.fit(width, height);
            assert!(moment.least_height(stage.width / scale) * scale <= stage.height, "{} at {width}", lesson.id);
            assert!(is_either || scale >= 1.0 && (timeline.x >= stage.width || timeline.y >= stage.height));
        }
    }
}

#[test]
fn every_step_fits_a_slide_without_being_shrunk() {
    // The stage of a lesson's slide, which is enlarged by half at 960 by 540.
    const SLIDE: (f64, f64) = (614.0, 228.0);
    for lesson in load_lessons() {
        for step in lesson.to_lesson().steps {
            let scene = SceneSetup::of_step(&step, None).expect("it is under load");
            let mut run = LoadRun::new(scene.scenario.clone(), scene.topic).expect("it can run");
            run.step_towards(SimTime::from_millis(100));
            let moment = run.moment(SimTime::ZERO).expect("it has a sample");
            assert!(moment.fit(SLIDE.0, SLIDE.1).scale >= 1.0, "{}, {}", lesson.id, step.id);
            for shape in moment.stage(SLIDE.0, SLIDE.1, 0).shapes {
                let Shape::Text { x, y, phrase, .. } = shape else { continue };
                assert!((0.0..SLIDE.0).contains(&x) && (10.0..SLIDE.1).contains(&y), "{}: {}", step.id, phrase.text());
            }
        }
    }
}

#[test]
fn homework_counts_a_setting_that_holds_from_the_start() {
    let lesson = Arc::new(bottleneck().to_lesson());
    let step = lesson.step_named("shard").expect("it has this goal");
    let place = Walk::jump_to(&lesson, step).and_then(Walk::finish).expect("it can be played");
    let replay = |shards: u64| {
        let mut run = LoadRun::of(place.trunk.clone());
        run.act(run.reached(), Action::Set(Setting::Shards, shards)).expect("it is valid");
        run.goal_actions(run.setup().stops_at).replay(&lesson.steps[step], &place)
    };
    assert_eq!((replay(8), replay(2)), (Ok(()), Err("its actions do not reach the goal".to_owned())));
}

#[test]
fn a_step_opens_the_same_run_from_a_link_as_from_the_step_before_whatever_was_done_there() {
    let lesson = Arc::new(bottleneck().to_lesson());
    let reach = |step| Walk::jump_to(&lesson, step).and_then(Walk::finish).expect("it can be played");
    for step in 1..lesson.steps.len() {
        let solved = Walk::solve(&lesson, reach(step - 1)).and_then(Walk::finish).expect("it can be played");
        let mut changed = reach(step - 1).trunk;
        changed.apply(Action::Burst(50)).expect("it is valid");
        for before in [solved, LessonCursor::at_start(changed)] {
            let entered = Walk::enter(&lesson, step, before).and_then(Walk::finish).expect("it can be played").trunk;
            let linked = reach(step).trunk;
            assert_eq!((entered.now(), entered.trace_hash()), (linked.now(), linked.trace_hash()), "step {step}");
        }
    }
}

#[test]
fn changes_in_any_order_give_the_run_of_the_scenario_that_a_link_would_hold() {
    let settings = Settings { shards: 3, ..Settings::default() };
    let scenario = netsplit_load::LoadScenario::new(Default::default(), settings, SimTime::from_secs(20));
    let mut run = LoadRun::new(scenario, Topic::Shards).expect("it can run");
    let check = |run: &mut LoadRun| {
        while run.step_towards(run.end()) {}
        let shown = run.moment(run.end()).expect("it has run");
        assert!(shown.samples == Simulation::run((*shown.scenario).clone()).samples(), "{:?}", shown.scenario.schedule);
    };
    let changes = [
        (15, Action::Crash(Target { shard: 2, node: None })),
        (70, Action::Set(Setting::Rate, 20)),
        (125, Action::Burst(9)),
        (3, Action::Set(Setting::Rate, 90)),
        (40, Action::Set(Setting::Shards, 2)),
        (40, Action::AddShard),
    ];
    for (time, action) in changes {
        check(&mut run);
        run.act(SimTime::from_secs(time), action).expect("it is valid");
        let kept = if action.setting() == Some(Setting::Shards) { 0 } else { time };
        assert_eq!(run.reached(), SimTime::from_secs(kept), "the past stays on the screen");
    }
    assert_eq!(run.scenario().schedule.len(), 4, "later faults stay, but not a later change of the same setting");
    run.apply_from_the_start(SimTime::from_secs(10)).expect("it is valid");
    assert_eq!(run.scenario().settings.rate, 90);
    while run.can_undo() {
        check(&mut run);
        run.undo();
    }
    assert_eq!((run.scenario().settings, run.end()), (settings, SimTime::from_secs(20)));
}

#[test]
fn after_hedging_about_one_call_in_a_hundred_is_slow_as_the_lesson_says() {
    let lesson = load_lessons().into_iter().find(|it| it.id == "tail-latency").expect("it is bundled").to_lesson();
    let step = &lesson.steps[lesson.step_named("hedge").expect("it has this goal")];
    let scene = SceneSetup::of_step(step, None).expect("it is under load");
    let mut run = LoadRun::new(scene.scenario.clone(), scene.topic).expect("it can run");
    run.act(scene.opens_at, Action::Set(Setting::HedgeAfter, 30_000)).expect("it is valid");
    let mut shares_after = |seconds: u64| -> Vec<f64> {
        let time = SimTime(scene.opens_at.0 + seconds * 1_000_000);
        while run.step_towards(time) {}
        let moment = run.moment(time).expect("the run has got there");
        let timeline = run.timeline(&moment, 872.0, 231.0);
        timeline.texts().filter_map(|text| text.split_once("% of ")?.0.parse().ok()).collect()
    };
    assert!(shares_after(0).is_empty(), "no call has been hedged yet");
    for (seconds, most) in [(2, 6.0), (4, 4.0), (10, 2.5)] {
        let shares = shares_after(seconds);
        assert!(
            matches!(shares[..], [without, with] if without > 45.0 && with <= most),
            "{shares:?} after {seconds} s"
        );
    }
}
