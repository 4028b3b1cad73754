//! The rubric, by which candidates grade what they said, and the model answer, whose claims link to runs.

use leptos::prelude::*;
use netsplit_interview::{Interview, LEVELS, RubricPoint, best_keyword_match};
use netsplit_session::lesson::text::{Block, plain_text};

use super::progress::use_progress;
use crate::ui::pages::lessons::blocks;
use crate::ui::playground::side_panel::settings::classes::ToggleButton;

/// The rubric's points, for the candidate to mark as made or missed, below their total.
#[component]
pub(super) fn Rubric() -> impl IntoView {
    let progress = use_progress();
    let points = progress.question().points.clone();
    let total = move || {
        let (grades, question) = (&progress.attempt.read().grades, progress.question());
        let of_level = |(level, name): (usize, &&str)| {
            let own = || (0..question.points.len()).filter(|at| question.points[*at].level.min(2) == level);
            let made = own().filter(|at| grades.get(at) == Some(&true)).count();
            own().next().map(|_| format!("{made} of {} at {} level", own().count(), name.to_ascii_lowercase()))
        };
        match LEVELS.iter().enumerate().filter_map(of_level).collect::<Vec<_>>().join(", ") {
            _ if grades.is_empty() => {
                "Only you can tell whether you said these things. Press a grade again to clear it.".to_owned()
            }
            counts => format!("By your own grading, you made {counts}."),
        }
    };
    view! {
        <p class="own-total" role="status">{total}</p>
        <ol class="rubric">{points.into_iter().enumerate().map(|(at, point)| point_row(at, point)).collect_view()}</ol>
    }
}

/// A point with its two grades. A missed one also shows the paragraph of the model answer that makes it.
fn point_row(at: usize, RubricPoint { say, level, words }: RubricPoint) -> AnyView {
    let progress = use_progress();
    let question = progress.question();
    let lines = question.answer.iter().flat_map(|it| &it.say).flat_map(Block::lines);
    let paragraphs: Vec<String> = lines.map(plain_text).collect();
    let model = best_keyword_match(paragraphs.iter().map(String::as_str).collect(), &words).map(str::to_owned);
    let is_missed = move || progress.attempt.read().grades.get(&at) == Some(&false);
    let ways = [(true, "I said it"), (false, "I missed it")].map(|(to, word)| {
        let is_on = Signal::derive(move || progress.attempt.read().grades.get(&at) == Some(&to));
        let set = move |_| {
            let was_on = is_on.get_untracked();
            progress
                .update(|attempt| _ = if was_on { attempt.grades.remove(&at) } else { attempt.grades.insert(at, to) });
        };
        view! { <ToggleButton is_on on:click=set>{word}</ToggleButton> }
    });
    view! {
        <li>
            <p id=format!("point-{at}")>{say} " " <span class="quiet">{format!("({} level)", LEVELS[level.min(2)].to_ascii_lowercase())}</span></p>
            <div class="segmented" role="group" aria-labelledby=format!("point-{at}")>{ways}</div>
            {move || model.clone().filter(|_| is_missed()).map(|model| view! { <p class="came"><span class="quiet">"From the model answer: "</span> {model}</p> })}
        </li>
    }
    .into_any()
}

/// `run_of` gives the way to play the run that backs the passage with an index, if it has one.
pub(super) fn model_answer(question: &Interview, run_of: impl Fn(usize) -> Option<Callback<()>>) -> AnyView {
    let passages = question.answer.iter().enumerate().map(|(at, passage)| {
        let see = run_of(at).map(|play| view! { <p><button type="button" class="link" on:click=move |_| play.run(())>"See the run"</button></p> });
        view! { {passage.heading.clone().map(|it| view! { <h2>{it}</h2> })} {blocks(&passage.say)} {see} }
    });
    view! {
        <section class="model">
            {(!question.is_exercise).then_some(view! { <p class="quiet">"One good answer, to be said aloud."</p> })}
            {passages.collect_view()}
        </section>
    }
    .into_any()
}
