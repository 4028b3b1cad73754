//! Walkthroughs of runs under load survive their links, say what the page says, and export lesson files that are proven.

use std::sync::Arc;

use netsplit_format::lesson::under_load;
use netsplit_guide::walkthrough::{HEADLINE_MAX, ReplayedRun, StepIndex, Walkthrough, lesson_file, link};
use netsplit_load::{Action, LoadScenario, SceneSetup, Setting, Topic};
use netsplit_load_view::load::{LoadRun, Replayed};
use netsplit_session::lesson::{StageHighlight, Stop};
use netsplit_session::session::proof::prove;
use netsplit_sim::base::SimTime;
use netsplit_test_assets::load_scenarios;

fn bundled(id: &str) -> LoadScenario {
    load_scenarios().into_iter().find(|it| it.id == id).expect("it is bundled")
}

fn simulated(fragment: &str) -> (LoadRun, SimTime) {
    let (scenario, end) = netsplit_load::link::decode(&format!("#{fragment}")).expect("a run").expect("intact");
    let topic = Topic::of(&scenario);
    let mut run = LoadRun::new(scenario, topic).expect("it can run");
    while run.step_towards(end) {}
    (run, end)
}

fn replayed(fragment: &str) -> ReplayedRun {
    let (run, end) = simulated(fragment);
    ReplayedRun::under_load(Box::new(Replayed::new(run, end)))
}

fn presented(scenario: LoadScenario) -> (Walkthrough, Vec<ReplayedRun>) {
    let topic = Topic::of(&scenario);
    let mut runs = vec![replayed(&LoadRun::new(scenario, topic).expect("it can run").talk_link())];
    (Walkthrough::propose(&mut runs[0], Vec::new()), runs)
}

/// Returns how many questions it has asked.
fn check(scenario: LoadScenario) -> usize {
    let id = scenario.id.clone();
    let (mut walkthrough, mut runs) = presented(scenario);
    let (mut page, _) = simulated(walkthrough.parts[0].under_load.as_deref().expect("it is under load"));
    for at in walkthrough.indexes().collect::<Vec<_>>() {
        let question = walkthrough.offered_questions(at, &mut runs).into_iter().next();
        let step = walkthrough.step_mut(at).expect("it is a step");
        step.question = question;
        assert!(step.question.is_none() || runs[0].answer(step.question.as_ref().expect("asked"), step.stop).is_some());
        let moment = page.moment(step.stop.time).expect("it has been simulated");
        let (told, caption) = (moment.narration(), format!("{} {}", step.caption.headline, step.caption.text));
        let first_sentence = told.headline.split_inclusive(". ").next().unwrap_or_default().trim();
        assert!(caption.contains(first_sentence), "{id}: “{caption}” where the page says “{}”", told.headline);
        assert!(step.caption.headline.chars().count() <= HEADLINE_MAX, "{id}: {caption}");
    }
    assert_eq!(link::decode(&format!("#{}", link::encode(&walkthrough))), Ok(Some(walkthrough.clone())), "{id}");
    let lesson = walkthrough.to_lesson(&mut runs);
    assert!(lesson.is_walkthrough(), "{id}");
    let file = lesson_file(&lesson, "https://example.org/");
    assert!(under_load::is_load_lesson(file.as_bytes()), "{file}");
    let parsed = under_load::parse(file.as_bytes(), "talk.md", None, &[]).unwrap_or_else(|why| panic!("{why}\n{file}"));
    let parsed = parsed.lesson.to_lesson();
    let stops = |lesson: &netsplit_session::lesson::Lesson| lesson.steps.iter().map(|it| it.stop()).collect::<Vec<_>>();
    assert_eq!(stops(&parsed), stops(&lesson), "{id}");
    assert_eq!(prove(&Arc::new(parsed)).refuted, [], "{id}");
    lesson.steps.iter().filter(|step| step.kind.question().is_some()).count()
}

#[test]
fn a_retry_storm_is_presented_with_predictions() {
    assert!(check(bundled("retry-storm")) >= 2);
}

#[test]
#[ignore = "slow: simulates every bundled run under load three times"]
fn every_bundled_run_under_load_can_be_presented() {
    assert!(load_scenarios().into_iter().map(check).sum::<usize>() >= 20);
}

#[test]
fn a_storm_has_a_step_for_its_stall_and_one_for_its_collapse() {
    let (walkthrough, mut runs) = presented(bundled("retry-storm"));
    let steps = &walkthrough.parts[0].steps;
    assert!(steps[1].caption.headline.contains("stalled"), "{steps:?}");
    let collapse = StepIndex { part: 0, step: 2 };
    let question = walkthrough.offered_questions(collapse, &mut runs).remove(0);
    let right = runs[0].answer(&question, steps[2].stop).expect("the step decides it");
    assert!(question.text.contains("goodput") && question.choices[right].text.starts_with("Below"), "{question:?}");
}

#[test]
fn a_stop_is_at_the_end_of_a_sample_and_within_the_run() {
    let (mut walkthrough, mut runs) = presented(bundled("retry-storm"));
    for (asked, stop) in [
        (SimTime(12_345_678), SimTime(12_300_000)),
        (SimTime::ZERO, SimTime(100_000)),
        (SimTime(u64::MAX), runs[0].end()),
    ] {
        let at = walkthrough.add_step(0, Stop::after(asked), &mut runs).expect("there is room");
        assert_eq!(walkthrough.step(at).map(|step| step.stop), Some(Stop::after(stop)));
    }
}

#[test]
fn a_step_highlights_one_shard_that_exists() {
    let storm = LoadScenario { until: SimTime(5_000_000), schedule: Vec::new(), ..bundled("retry-storm") };
    let (mut walkthrough, mut runs) = presented(storm.with(&[(Setting::Shards, 3)]));
    let mut shown = |shard| {
        walkthrough.parts[0].steps[0].toggle_highlight(StageHighlight::Shard(shard));
        let file = lesson_file(&walkthrough.to_lesson(&mut runs), "");
        let lesson = under_load::parse(file.as_bytes(), "talk.md", None, &[]).expect("it is valid").lesson.to_lesson();
        assert!(SceneSetup::of_step(&lesson.steps[0], None).is_some_and(|scene| scene.is_recorded));
        lesson.steps[0].view.highlight.clone()
    };
    assert_eq!(
        [shown(0), shown(2), shown(3)],
        [vec![StageHighlight::Shard(0)], vec![StageHighlight::Shard(2)], vec![]]
    );
}

#[test]
fn an_edited_step_follows_its_action_into_a_changed_run() {
    let storm = bundled("retry-storm");
    let (mut walkthrough, old) = presented(storm.clone());
    walkthrough.parts[0].steps[1].caption.headline = "Mine".to_owned();
    let mut later = LoadScenario { schedule: Vec::new(), ..storm.clone() };
    later.add(SimTime(15_000_000), storm.schedule[0].1);
    later.add(SimTime(20_000_000), Action::Burst(10));
    let (proposed, mut new) = presented(later);
    walkthrough.change_run(old, new.remove(0));
    let mine = walkthrough.parts[0].steps.iter().find(|step| step.caption.headline == "Mine");
    assert_eq!(mine.map(|step| step.stop.time), Some(SimTime(16_000_000)));
    assert_eq!(walkthrough.parts[0].under_load, proposed.parts[0].under_load);
}
