//! Snapshots of a step: the stage at the end of each of its runs, following the author's script.

use std::sync::Arc;

use leptos::context::Provider;
use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::{Lesson, StepActivity};
use netsplit_session::session::walk::{LessonCursor, Walk, WalkError};

use super::compute::run_to_completion;
use super::prose::line;
use crate::ui::playground::run_state::RunState;
use crate::ui::playground::stage::Stage;

/// Still pictures of the cluster at the end of each run of a lesson step, for the teacher's printable pack.
#[component]
pub(super) fn StepSnapshots(lesson: Arc<Lesson>, step: usize) -> impl IntoView {
    let ends = RwSignal::new_local(None);
    let walked = lesson.clone();
    spawn_local(async move { ends.set(Some(compute_end_states(&walked, step).await)) });
    let stills = move || match ends.get() {
        None => view! { <p role="status">"Preparing the run …"</p> }.into_any(),
        Some(Err(error)) => {
            view! { <p class="trouble">"This step cannot be shown: " {error.to_string()} "."</p> }.into_any()
        }
        Some(Ok(ends)) => {
            ends.iter().enumerate().map(|(at, end)| snapshot_view(&lesson, at, end)).collect_view().into_any()
        }
    };
    view! { <div class="stills">{stills}</div> }
}

/// Computes the final state of each of a step's runs.
async fn compute_end_states(lesson: &Arc<Lesson>, step: usize) -> Result<Vec<LessonCursor>, WalkError> {
    let place = run_to_completion(Walk::jump_to(lesson, step)?).await?;
    let mut ends = Vec::new();
    if let StepActivity::Compared { runs, are_together: false, .. } = lesson.steps[step].kind.activity() {
        for option in 0..runs.len() {
            let chosen = run_to_completion(Walk::choose(lesson, option, place.clone())?).await?;
            ends.push(run_to_completion(Walk::solve(lesson, chosen)?).await?);
        }
        return Ok(ends);
    }
    let end = run_to_completion(Walk::solve(lesson, place)?).await?;
    ends.extend(end.sides.iter().map(|side| LessonCursor { sides: vec![side.clone()], ..end.clone() }));
    Ok(if ends.is_empty() { vec![end] } else { ends })
}

/// A captioned still picture of the cluster at the end of a step's run. `at` is the run's index within the step.
fn snapshot_view(lesson: &Lesson, at: usize, end: &LessonCursor) -> AnyView {
    let step = &lesson.steps[end.step];
    // Leaking the prefix is fine, since the snapshots last as long as the page.
    let run_state = RunState::with_id_prefix(format!("still-{}-{at}-", end.step).leak());
    run_state.guided.allowed_tools.set(Some(Vec::new()));
    run_state.guided.untaught.set(netsplit_guide::lessons::vocabulary::untaught(lesson));
    run_state.guided.panels.set(step.view.panels.clone());
    run_state.guided.highlights.set(step.closing_highlights());
    run_state.load_inline(end.shown().clone(), end.since().records);
    let caption = match step.kind.activity() {
        StepActivity::Compared { runs, .. } => {
            runs.get(at).map(|run| view! { <b>{run.label.clone()} ". "</b> {line(&run.say)} }).into_any()
        }
        _ => step.alt.clone().into_any(),
    };
    view! {
        <figure>
            <div class="still" inert><div class="beside"><Provider value=run_state><Stage /></Provider></div></div>
            <figcaption>{caption}</figcaption>
        </figure>
    }
    .into_any()
}
