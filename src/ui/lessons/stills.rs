//! Stills of a step: the stage at the end of each of its runs, as the lesson's author takes them.

use std::sync::Arc;

use leptos::context::Provider;
use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::{Happening, Lesson};
use netsplit_session::session::walk::{Place, Walk, WalkError};

use super::prose::line;
use super::walking::finish;
use crate::ui::lab::Lab;
use crate::ui::stage::Stage;

#[component]
pub(super) fn Stills(lesson: Arc<Lesson>, step: usize) -> impl IntoView {
    let ends = RwSignal::new_local(None);
    let walked = lesson.clone();
    spawn_local(async move { ends.set(Some(walk(&walked, step).await)) });
    let stills = move || match ends.get() {
        None => view! { <p role="status">"Preparing the run …"</p> }.into_any(),
        Some(Err(error)) => {
            view! { <p class="trouble">"This step cannot be shown: " {error.to_string()} "."</p> }.into_any()
        }
        Some(Ok(ends)) => ends.iter().enumerate().map(|(at, end)| still(&lesson, at, end)).collect_view().into_any(),
    };
    view! { <div class="stills">{stills}</div> }
}

/// Where each run of a step ends, as a place that shows it.
async fn walk(lesson: &Arc<Lesson>, step: usize) -> Result<Vec<Place>, WalkError> {
    let place = finish(Walk::reach(lesson, step)?).await?;
    let mut ends = Vec::new();
    if let Happening::Compared { runs, are_together: false, .. } = lesson.steps[step].kind.happening() {
        for option in 0..runs.len() {
            let chosen = finish(Walk::choose(lesson, option, place.clone())?).await?;
            ends.push(finish(Walk::solve(lesson, chosen)?).await?);
        }
        return Ok(ends);
    }
    let end = finish(Walk::solve(lesson, place)?).await?;
    ends.extend(end.sides.iter().map(|side| Place { sides: vec![side.clone()], ..end.clone() }));
    Ok(if ends.is_empty() { vec![end] } else { ends })
}

fn still(lesson: &Lesson, at: usize, end: &Place) -> AnyView {
    let step = &lesson.steps[end.step];
    // The stills last as long as their page.
    let lab = Lab::named(format!("still-{}-{at}-", end.step).leak());
    lab.guided.allowed.set(Some(Vec::new()));
    lab.guided.panels.set(step.view.panels.clone());
    lab.guided.marked.set(step.view.highlight.clone());
    lab.show(end.shown().clone(), end.since().records);
    let caption = match step.kind.happening() {
        Happening::Compared { runs, .. } => {
            runs.get(at).map(|run| view! { <b>{run.label.clone()} ". "</b> {line(&run.say)} }).into_any()
        }
        _ => step.alt.clone().into_any(),
    };
    view! {
        <figure>
            <div class="still" inert><div class="beside"><Provider value=lab><Stage /></Provider></div></div>
            <figcaption>{caption}</figcaption>
        </figure>
    }
    .into_any()
}
