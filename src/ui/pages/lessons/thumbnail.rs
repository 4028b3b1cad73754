//! Chooses the frames that stand for a lesson on its card, and for its questions in its summary.

use std::sync::Arc;

use netsplit_guide::lessons::results::revealing_step;
use netsplit_load::SceneSetup;
use netsplit_session::lesson::{Lesson, StepKeyword};
use netsplit_session::session::walk::Walk;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;
use netsplit_view::stage::thumbnail::Thumbnail;

use super::compute::{load_families, run_to_completion};
use super::fetching::fetch;
use crate::ui::pages::thumbnails::Picture;

/// How many of a lesson's runs are searched for an eventful picture.
const RUNS_SEARCHED: usize = 3;

/// The end of the lesson's first run in which something can be seen. `None` if the lesson can't be loaded or has no run.
pub(super) async fn compute(id: String) -> Option<Picture> {
    let lesson = fetch(&id).await.ok()?;
    if lesson.scenario.load.is_some() {
        let deciding =
            lesson.steps.iter().position(|step| step.kind.word() == StepKeyword::Predict).map_or(0, |at| at + 1);
        let scene = SceneSetup::of_step(lesson.steps.get(deciding).or(lesson.steps.last())?, None)?;
        return Picture::under_load(scene.scenario.clone(), scene.topic).await;
    }
    let runs = (0..lesson.steps.len()).filter(|step| lesson.steps[*step].kind.word() == StepKeyword::Run);
    let mut picture = None;
    for step in runs.take(RUNS_SEARCHED) {
        let start = run_to_completion(Walk::jump_to(&lesson, step).ok()?).await.ok()?;
        let end = run_to_completion(Walk::solve(&lesson, start).ok()?).await.ok()?;
        let playback = Playback::without_invariants(end.trunk, Speed::Story { skip_quiet: true });
        if picture.insert(Thumbnail::at_cursor(&playback)).is_eventful() {
            break;
        }
    }
    picture.map(Picture::Cluster)
}

/// The stage as a question's step opens, or once its answer `is_revealed`.
pub(super) async fn of_question(lesson: Arc<Lesson>, step: usize, is_revealed: bool) -> Option<Picture> {
    let step = if is_revealed { revealing_step(&lesson, step) } else { step };
    let is_choice = lesson.steps[step].kind.word() == StepKeyword::Vary;
    if let Some(scene) = SceneSetup::of_step(&lesson.steps[step], is_choice.then_some(0)) {
        return Picture::under_load(scene.scenario.clone(), scene.topic).await;
    }
    load_families(&lesson, step).await.ok()?;
    let mut place = run_to_completion(Walk::jump_to(&lesson, step).ok()?).await.ok()?;
    if is_choice {
        place = run_to_completion(Walk::choose(&lesson, 0, place).ok()?).await.ok()?;
    }
    if lesson.steps[step].kind.word().has_an_end() {
        place = run_to_completion(Walk::solve(&lesson, place).ok()?).await.ok()?;
    }
    // Of two runs, the second decides a prediction.
    let run = place.sides.pop().map_or(place.trunk, |side| side.session);
    let playback = Playback::without_invariants(run, Speed::Story { skip_quiet: true });
    Some(Picture::Cluster(Thumbnail::at_cursor(&playback)))
}
