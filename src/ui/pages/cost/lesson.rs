//! The costs that a lesson's steps show in place of the stage.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_cost::lesson::{inputs, survey};
use netsplit_session::lesson::{Lesson, LessonStep, Priced, StepKind};

use super::address::query_of;
use super::state::{Costs, Measuring};
use super::{assumptions, sheet, sums};
use crate::ui::pages::lessons::costs::DrawCosts;
use crate::ui::pages::load::sentence;

/// Starts measuring a lesson's cluster.
pub(in crate::ui::pages) fn start(lesson: &Lesson) -> Result<DrawCosts, String> {
    let measuring = Measuring::start(survey(lesson).ok_or("this lesson shows no costs")??);
    Ok(Arc::new(move |step| {
        step_view(measuring, step).unwrap_or_else(|why| view! { <p class="trouble">{sentence(&why)}</p> }.into_any())
    }))
}

fn step_view(measuring: Measuring, step: &LessonStep) -> Result<AnyView, String> {
    let scene = step.cost.as_ref().ok_or("this step shows no costs")?;
    let costs = Costs::new(measuring, inputs(scene)?, scene.priced);
    let has_sums = !scene.has_break_even && scene.priced != Priced::Nothing;
    let is_free = step.kind == StepKind::Explore;
    let head = match is_free {
        true => sheet::head(costs, assumptions::businesses(costs).into_any()).into_any(),
        false => {
            let failure = move || measuring.failure.get().map(|why| view! { <p class="trouble">{sentence(&why)}</p> });
            view! { <div class="cost-head"><h1>{step.title.clone()}</h1> {has_sums.then(sums::legend)}</div> {failure} }
                .into_any()
        }
    };
    let classes = measuring.survey.read_untracked().classes.clone();
    let lines = |class: netsplit_sim::protocol::Class| view! { <h3>{class.name()}</h3> {sums::lines(costs, class)} };
    let sums =
        has_sums.then(|| view! { <div class="cost-lesson-sums">{classes.into_iter().map(lines).collect_view()}</div> });
    let address = move || query_of(&costs.inputs.read(), false);
    let own = is_free.then(
        || view! { <p class="cost-own"><a class="link" href=address target="_blank">"Use your own figures"</a></p> },
    );
    Ok(view! {
        <div class="cost-scene">{head} {sheet::sheet(costs, scene.has_break_even)} {sums} {assumptions::summary(costs)} {own}</div>
        {sums::dialog(costs)}
    }
    .into_any())
}
