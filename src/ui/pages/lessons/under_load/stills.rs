//! Still pictures of the steps of a lesson under load, for the teacher's pack.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_load::SceneSetup;
use netsplit_load::lesson::solution_of;
use netsplit_load_view::load::{Drawing, LoadRun};
use netsplit_session::lesson::{LessonStep, StepKind};

use crate::ui::pages::lessons::prose::line;
use crate::ui::pages::load::drawing::scaled;
use crate::ui::pages::load::player::simulate_in_slices;

const WIDTH: f64 = 872.0;

/// The stage at the end of each of a step's runs.
pub(in crate::ui::pages::lessons) fn stills(step: &LessonStep) -> AnyView {
    let figure = |option: Option<usize>, caption: AnyView| {
        let (picture, step) = (RwSignal::new(None), step.clone());
        spawn_local(async move { _ = picture.try_set(end_of(&step, option).await) });
        let picture = move || picture.get().map(|(drawing, height)| scaled(drawing, (WIDTH, height)));
        view! { <figure><div class="load-still">{picture}</div> <figcaption>{caption}</figcaption></figure> }
    };
    let variants = if let StepKind::Vary { options, .. } = &step.kind { &options[..] } else { &[] };
    let options = variants.iter().enumerate();
    let options =
        options.map(|(at, it)| figure(Some(at), view! { <b>{it.label.clone()} ". "</b> {line(&it.say)} }.into_any()));
    let own = variants.is_empty().then(|| figure(None, step.alt.clone().into_any()));
    view! { <div class="stills">{own} {options.collect_view()}</div> }.into_any()
}

/// The stage and its height where a run ends, or where the author's solution reaches its goal.
async fn end_of(step: &LessonStep, option: Option<usize>) -> Option<(Drawing, f64)> {
    let scene = SceneSetup::of_step(step, option)?;
    let mut run = LoadRun::of_step(step, option)?;
    solution_of(step).try_for_each(|action| run.act(scene.opens_at, action)).ok()?;
    let time = if matches!(step.kind, StepKind::Explore) { scene.opens_at } else { scene.stops_at };
    simulate_in_slices(&mut run, time).await;
    let moment = run.moment(time)?;
    let height = moment.stage_height(WIDTH);
    Some((moment.stage(WIDTH, height, moment.selected_shard(None)), height))
}
