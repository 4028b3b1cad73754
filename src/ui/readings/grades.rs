//! What clients saw, by several measures of consistency, one line each. Lessons leave it out, since they show three readings at
//! most.

use leptos::prelude::*;
use netsplit_view::readings::{Grade, Grades};

use super::parts::moment;
use super::{Taken, is_hidden};
use crate::ui::details::Beat;
use crate::ui::lab::{Lab, use_lab};

#[component]
pub(super) fn GradesReading(beat: RwSignal<Beat>, taken: Taken) -> impl IntoView {
    let lab = use_lab();
    let is_off = move || lab.guided.readings.read().is_some() || is_hidden(lab);
    let grades = Memo::new(move |_| {
        beat.get();
        if is_off() { None } else { taken.grades(lab).filter(|grades| !grades.all.is_empty()) }
    });
    move || grades.get().map(|grades| shown(lab, grades))
}

fn shown(lab: Lab, grades: Grades) -> impl IntoView {
    let left_out = (grades.checked < grades.operations).then(|| {
        let Grades { checked, earlier, operations, .. } = grades;
        let with =
            if earlier > 0 { format!(", and {earlier} earlier ones that they depend on") } else { String::new() };
        let words = format!(
            "Registers and fresh reads cover all {operations} operations; the others cover the last {checked}{with}."
        );
        view! { <p class="detail">{words}</p> }
    });
    let rows = grades.all.into_iter().map(|grade| row(lab, grade)).collect_view();
    view! {
        <section class="reading">
            <h2>"By other measures"</h2>
            <dl class="grades">{rows}</dl>
            {left_out}
        </section>
    }
}

fn row(lab: Lab, grade: Grade) -> impl IntoView {
    let verdict = match grade.is_good {
        Some(true) => "yes",
        Some(false) => "no",
        None => "not known",
    };
    let offender = grade.offender.map(|it| view! { " " {moment(lab, it.words, it.at, Some(it.op))} "." });
    view! {
        <dt>{grade.name} " " <span class=verdict.replace(' ', "-")>{verdict}</span></dt>
        <dd class="detail">{grade.sentence} {offender}</dd>
    }
}
