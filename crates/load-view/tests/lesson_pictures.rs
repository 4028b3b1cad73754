//! The pictures of the bundled lessons under load: each opening shows something and keeps the answer to itself, and each
//! ending shows what its text says.

use netsplit_load::{Action, SAMPLE_INTERVAL, SceneSetup, Window};
use netsplit_load_view::load::drawing::distance;
use netsplit_load_view::load::{Drawing, LoadRun, Moment, Shape};
use netsplit_session::lesson::{Evidence, FactContext, Lesson, LessonStep, StageHighlight, StepKind};
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_test_assets::load_lessons;

fn lessons() -> impl Iterator<Item = Lesson> {
    load_lessons().into_iter().map(|it| it.to_lesson())
}

fn step(lesson: &str, step: &str) -> LessonStep {
    let lesson = lessons().find(|it| it.id == lesson).expect("it is bundled");
    lesson.steps[lesson.step_named(step).expect("it has that step")].clone()
}

fn at(run: &mut LoadRun, time: SimTime) -> Moment {
    while run.step_towards(time.max(SimTime(SAMPLE_INTERVAL.0))) {}
    run.moment(time).expect("the run has got there")
}

fn run_to(step: &LessonStep, option: Option<usize>, time: fn(&SceneSetup) -> SimTime) -> (LoadRun, Moment) {
    let mut run = LoadRun::of_step(step, option).expect("it is under load");
    let time = time(run.setup());
    let moment = at(&mut run, time);
    (run, moment)
}

fn opening(step: &LessonStep) -> (LoadRun, Moment) {
    run_to(step, None, |it| it.opens_at)
}

fn ending(step: &LessonStep, option: Option<usize>) -> (LoadRun, Moment) {
    run_to(step, option, |it| it.stops_at)
}

fn stage(moment: &Moment) -> Drawing {
    moment.stage(872.0, moment.stage_height(872.0), 0)
}

fn has(drawing: &Drawing, part: &str) -> bool {
    drawing.texts().any(|text| text.contains(part))
}

/// The numbers that come right before a phrase in a drawing.
fn numbers_before(drawing: &Drawing, phrase: &str) -> Vec<u32> {
    drawing.texts().filter_map(|text| text.strip_suffix(phrase)?.replace(',', "").parse().ok()).collect()
}

#[test]
fn no_step_opens_on_a_blank_stage() {
    for lesson in lessons() {
        for step in &lesson.steps {
            let (moment, name) = (opening(step).1, format!("{}, {}", lesson.id, step.id));
            let marks = |shape: &Shape| match shape {
                Shape::Path { class: "sheet" | "grid", .. } => 0,
                Shape::Path { data, .. } => data.matches('M').count(),
                Shape::Text { .. } => 1,
            };
            let drawing = stage(&moment);
            let count: usize = drawing.shapes.iter().map(marks).sum();
            assert!(count >= 30, "{name}: {count} marks");
            // A call's bars have no length until its replay has begun, and its latency is written once that is over.
            let is_latency = |it: &Shape| matches!(it, Shape::Text { class, .. } if class.starts_with("strong"));
            assert!(!has(&drawing, "One call") || drawing.shapes.iter().any(is_latency), "{name}");
        }
    }
}

#[test]
fn the_past_that_a_prediction_shows_has_no_example_of_its_answer() {
    let mut hidden = Vec::new();
    for lesson in lessons() {
        for step in &lesson.steps {
            let StepKind::Predict(question) = &step.kind else { continue };
            let right = &question.choices.iter().find(|it| it.is_right).expect("one is right").shows;
            let (run, Moment { samples, .. }) = opening(step);
            let holds =
                |from: usize, to: usize| right.holds(&FactContext::under_load(Some(&Window(&samples[from..to]))));
            // If it holds at the opening, the question is whether that will last.
            // So it is with locks, which every transfer holds for a moment.
            if holds(0, samples.len()) || (lesson.id.as_str(), step.id.as_str()) == ("two-phase-commit", "guess") {
                continue;
            }
            let has_example = |from: usize| (from + 10..=samples.len()).any(|to| holds(from, to));
            assert!(!has_example((run.earliest().0 / SAMPLE_INTERVAL.0) as usize), "{}, {}", lesson.id, step.id);
            hidden.extend(has_example(0).then(|| lesson.id.clone()));
        }
    }
    assert_eq!(hidden, ["cache-stampedes"]);
}

#[test]
fn a_question_hides_the_figures_that_answer_it_and_its_run_shows_them() {
    for (lesson, steps, figure) in [
        ("cache-stampedes", ["guess", "stampede"], "200"),
        ("leader-bottleneck", ["guess", "sale"], "Capacity"),
        ("two-phase-commit", ["in-doubt", "failover"], "have the lock"),
    ] {
        let is_shown = steps.map(|id| {
            let (run, moment) = ending(&step(lesson, id), None);
            has(&stage(&moment), figure) || has(&run.timeline(&moment, 748.0, 200.0), figure)
        });
        assert_eq!(is_shown, [false, true], "{lesson}");
    }
}

#[test]
fn every_result_names_its_evidence_and_a_named_shard_is_on_the_stage() {
    for lesson in lessons() {
        for step in lesson.steps.iter().filter(|it| it.kind.word().has_an_end()) {
            assert!(!step.shown_by.is_empty(), "{}, {}", lesson.id, step.id);
            for evidence in &step.shown_by {
                let Evidence::Mark(StageHighlight::Shard(shard)) = *evidence else { continue };
                assert!(stage(&ending(step, None).1).area_of(shard.into()).is_some(), "{}, {}", lesson.id, step.id);
            }
        }
    }
}

#[test]
fn the_lesson_on_stragglers_ends_its_runs_on_what_they_claim() {
    let single = ending(&step("tail-latency", "straggler"), None).1;
    assert!(has(&stage(&single), "Slow: 1,0"), "{:?}", single.narration());
    let page = ending(&step("tail-latency", "fan-out"), None).1;
    assert!(has(&stage(&page), "Straggler: this request takes 1,0"), "{:?}", page.narration());
    for (id, option) in [("delay", Some(1)), ("delay", Some(2)), ("compare", None)] {
        assert!(has(&stage(&ending(&step("tail-latency", id), option).1), "without hedging"), "{id}");
    }
}

#[test]
fn reads_wait_at_both_accounts_once_two_phase_commit_has_blocked() {
    let waiting = numbers_before(&stage(&ending(&step("two-phase-commit", "blocked"), None).1), " reads waiting");
    assert!(matches!(waiting[..], [one, other] if one.min(other) >= 24), "{waiting:?}");
}

#[test]
fn other_keys_are_said_to_wait_only_if_the_hot_key_shares_its_shard_with_them() {
    let blames = |id, option| ending(&step("hot-keys", id), option).1.narration().detail.contains("other keys");
    assert_eq!([blames("viral", None), blames("limit", Some(1))], [true, false]);
}

#[test]
fn the_discs_of_virtual_nodes_stay_apart_when_the_learner_adds_a_shard() {
    let (mut run, fourth) = ending(&step("hot-keys", "ring"), None);
    run.act(fourth.time, Action::AddShard).expect("there is room for another");
    let fifth = at(&mut run, fourth.time + SimDuration::from_secs(2));
    for (moment, count) in [(fourth, 24), (fifth, 30)] {
        // The least distance is a disc's diameter.
        for (width, least) in [(872.0, 19.5), (366.0, 14.0)] {
            let disc = |shape: Shape| match shape {
                Shape::Text { class, x, y, .. } if class.contains("on-hue") => Some((x, y)),
                _ => None,
            };
            let discs: Vec<_> =
                moment.stage(width, moment.stage_height(width), 0).shapes.into_iter().filter_map(disc).collect();
            assert_eq!(discs.len(), count);
            for (at, one) in discs.iter().enumerate() {
                assert!(discs[..at].iter().all(|other| distance(*one, *other) >= least), "{discs:?}");
            }
        }
    }
}
