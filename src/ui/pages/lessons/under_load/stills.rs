//! Still pictures of the steps of a lesson under load, for the teacher's pack.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_load::lesson::{LoadLesson, Task};
use netsplit_load_view::load::{Drawing, LoadRun, lesson_run};

use crate::ui::pages::lessons::prose::line;
use crate::ui::pages::load::drawing::scaled;
use crate::ui::pages::load::player::simulate_in_slices;

const WIDTH: f64 = 872.0;

/// The stage at the end of each of a step's runs.
pub(in crate::ui::pages::lessons) fn stills(lesson: &Arc<LoadLesson>, at: usize) -> AnyView {
    let step = &lesson.steps[at];
    let figure = |option: Option<usize>, caption: AnyView| {
        let (picture, lesson) = (RwSignal::new(None), Arc::clone(lesson));
        spawn_local(async move { _ = picture.try_set(end_of(&lesson, at, option).await) });
        let picture = move || picture.get().map(|(drawing, height)| scaled(drawing, (WIDTH, height)));
        view! { <figure><div class="load-still">{picture}</div> <figcaption>{caption}</figcaption></figure> }
    };
    let options = step.variants().iter().enumerate();
    let options =
        options.map(|(at, it)| figure(Some(at), view! { <b>{it.label.clone()} ". "</b> {line(&it.say)} }.into_any()));
    let own = step.variants().is_empty().then(|| figure(None, step.alt.clone().into_any()));
    view! { <div class="stills">{own} {options.collect_view()}</div> }.into_any()
}

/// The stage and its height where a run ends, or where the author's solution reaches its goal.
async fn end_of(lesson: &LoadLesson, at: usize, option: Option<usize>) -> Option<(Drawing, f64)> {
    let (step, (scenario, topic)) = (&lesson.steps[at], lesson_run(lesson, at, option));
    let mut run = LoadRun::new(scenario, topic).ok()?;
    if let Task::Goal(goal) = &step.task {
        goal.solution.iter().try_for_each(|&(setting, value)| run.set(step.scene.start, setting, value)).ok()?;
    }
    let time = if step.task == Task::Explore { step.scene.start } else { step.scene.until };
    simulate_in_slices(&mut run, time).await;
    let moment = run.moment(time)?;
    let height = moment.stage_height(WIDTH);
    Some((moment.stage(WIDTH, height, moment.selected_shard(None)), height))
}
