//! The results that make up the level, and the table of rounds under them.

use leptos::prelude::*;
use netsplit_interview::design::{Contrast, Level, Mark, Round, RoundReport, Score};

use crate::ui::pages::interview::design::pieces::{button, marked, tick};
use crate::ui::pages::interview::design::state::{Shown, State, View};

pub(super) fn results(scores: Vec<Score>, is_rated: bool) -> AnyView {
    let card = |it: Score| {
        let level = view! { <b>{it.level.map_or("Below mid-level", Level::meaning)}</b> " · " {it.note.clone()} };
        view! {
            <section>
                <h2>{it.name}</h2>
                <p><strong>{it.count()}</strong> <span aria-hidden="true">{it.marks.iter().copied().map(tick).collect_view()}</span></p>
                {is_rated.then(|| view! { <small>{level}</small> })}
            </section>
        }
    };
    view! { <div class="level-results">{scores.into_iter().map(card).collect_view()}</div> }.into_any()
}

/// Why an answer was wrong, with a button for the runs that show it.
pub(in crate::ui::pages::interview::design) fn contrast(state: State, round: &Round, it: Contrast) -> AnyView {
    let own = round.design.clone();
    let watch = it.other.map(|other| {
        let shown = Shown { before: Some(own), ..Shown::test(&state.question(), other, it.requirement) };
        button("Watch both runs", "go quiet", move || state.watch(shown.clone(), View::Outcome))
    });
    view! { <div class="why-missed"><b>{it.sentence}</b> {watch}</div> }.into_any()
}

/// A link to the lesson that explains a requirement, if there is one.
pub(in crate::ui::pages::interview::design) fn lesson_link(state: State, requirement: usize) -> Option<AnyView> {
    let id = state.question().requirements[requirement].lesson.clone()?;
    Some(view! { <a href=format!("?lesson={id}")>"Take the lesson on this"</a> }.into_any())
}

pub(super) fn table(state: State, rounds: Vec<(Round, RoundReport)>) -> AnyView {
    let question = state.question();
    let answer = |it: Mark| marked(it.is_right, it.text, it.detail, it.is_detail_wrong);
    let row = |(round, report): (Round, RoundReport)| {
        let shown = Shown::test(&question, round.design.clone(), report.requirement);
        let is_missed = !report.prediction.is_right || report.repair.as_ref().is_some_and(|it| !it.is_right);
        let whose = match () {
            () if round.is_colleagues() => "A colleague’s version",
            () if state.saved.read_untracked().submitted.as_ref() != Some(&round.design) => "After your repairs",
            () => "",
        };
        let watch = move || state.watch(shown.clone(), View::Stage { goes_on: true });
        view! {
            <li class:is-missed=is_missed>
                <div>{button(question.trials[round.trial].name.clone(), "to-run", watch)} <small>{whose}</small>
                    {lesson_link(state, report.requirement).filter(|_| is_missed).map(|it| view! { <small class="to-lesson">{it}</small> })}</div>
                <div><small class="column-name">"You said"</small> {answer(report.prediction)}</div>
                <div><small class="column-name">"It did"</small> {report.result} " " <small>{report.evidence}</small></div>
                <div><small class="column-name">"Your repair"</small> {report.repair.map_or_else(|| view! { <span class="quiet">"None needed"</span> }.into_any(), answer)}</div>
                {report.contrast.map(|it| contrast(state, &round, it))}
            </li>
        }
    };
    view! {
        <div class="round-table">
            <div aria-hidden="true"><b>"Fault"</b> <b>"You said"</b> <b>"It did"</b> <b>"Your repair"</b></div>
            <ol>{rounds.into_iter().map(row).collect_view()}</ol>
        </div>
    }
    .into_any()
}
