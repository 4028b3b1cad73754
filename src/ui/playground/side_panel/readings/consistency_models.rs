//! The clients' history checked against several consistency models, one line each. Lessons leave this out, since they
//! show at most three metrics.

use leptos::prelude::*;
use netsplit_view::panels::readings::{Grade, Grades};

use super::parts::seek_button;
use super::{Meters, is_hidden};
use crate::ui::playground::run_state::{RunState, use_run_state};
use crate::ui::playground::side_panel::details::RenderTick;

/// Lists which consistency models the main run's history satisfies, recomputed with `taken` on each render tick
/// (`tick`).
#[component]
pub(super) fn ConsistencyModels(tick: RwSignal<RenderTick>, taken: Meters) -> impl IntoView {
    let run_state = use_run_state();
    let is_wanted = move || run_state.guided.readings.read().is_none() || run_state.guided.shows_models.get();
    let is_off = move || !is_wanted() || is_hidden(run_state);
    let grades = Memo::new(move |_| {
        tick.get();
        if is_off() { None } else { taken.grades(run_state).filter(|grades| !grades.all.is_empty()) }
    });
    move || {
        let mut grades = grades.get()?;
        // A lesson's question is about the weaker models, and it hasn't introduced the kinds of register.
        grades.all.retain(|grade| taken.shows_details.get() || !grade.is_real_time);
        Some(models_section(run_state, grades))
    }
}

/// Renders the verdicts (`grades`) under all consistency models, with a note if only recent operations were checked.
fn models_section(run_state: RunState, grades: Grades) -> impl IntoView {
    let left_out = (grades.recent_checked < grades.total_operations).then(|| {
        let Grades { recent_checked: checked, earlier_checked: earlier, total_operations: operations, .. } = grades;
        let with =
            if earlier > 0 { format!(", and {earlier} earlier ones that they depend on") } else { String::new() };
        let words = format!(
            "Registers and fresh reads cover all {operations} operations; the others cover the last {checked}{with}."
        );
        view! { <p class="detail">{words}</p> }
    });
    let rows = grades.all.into_iter().map(|grade| row(run_state, grade)).collect_view();
    view! {
        <section class="reading">
            <h2>"By other measures"</h2>
            <dl class="grades">{rows}</dl>
            {left_out}
        </section>
    }
}

/// Renders one consistency model's verdict, with a button that jumps to the violating operation, if any.
fn row(run_state: RunState, grade: Grade) -> impl IntoView {
    let (class, verdict) = match grade.is_satisfied {
        Some(true) => ("yes", "yes"),
        Some(false) => ("no", "no"),
        None => ("not-known", "not known"),
    };
    let offender =
        grade.offender.map(|it| view! { " " {seek_button(run_state, it.description, it.at, Some(it.op))} "." });
    view! {
        <dt>{grade.name} " " <span class=class>{verdict}</span></dt>
        <dd class="detail">{grade.sentence} {offender}</dd>
    }
}
