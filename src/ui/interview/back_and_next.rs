//! Back and Next, always in the same place. Next leads through every task of a part, and runs each before it goes on.

use leptos::prelude::*;
use netsplit_interview::{Part, RunId};

use super::use_talk;
use crate::ui::misclick_guard::Rest;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Next {
    /// A decision is open.
    Nothing,
    Run(RunId),
    Skip,
    Go(Part, Option<usize>),
    List,
}

#[component]
pub(super) fn BackAndNext() -> impl IntoView {
    let talk = use_talk();
    // The task or the part so many places on.
    let step = move |by: isize| {
        let (attempt, question, parts) = (talk.attempt.read(), talk.question(), talk.parts());
        let tasks = if question.is_exercise { Vec::new() } else { attempt.tasks(&question, attempt.part) };
        let task = tasks.iter().position(|it| *it == attempt.task).and_then(|at| tasks.get(at.wrapping_add_signed(by)));
        let part = parts.iter().position(|it| *it == attempt.part).and_then(|at| parts.get(at.wrapping_add_signed(by)));
        task.map(|task| Next::Go(attempt.part, Some(*task)))
            .or(part.map(|part| Next::Go(*part, None)))
            .unwrap_or(Next::List)
    };
    let plays = Memo::new(move |_| talk.runs.get() && talk.lab.clock.get().is_playing);
    let next = Memo::new(move |_| {
        let designs = matches!(talk.attempt.read().part, Part::Design | Part::FollowUps) && talk.shown.read().is_some();
        match talk.designed() {
            _ if plays.get() => Next::Skip,
            Some(id) if talk.runs.get() => Next::Run(id),
            None if designs && !talk.question().is_exercise => Next::Nothing,
            _ => step(1),
        }
    });
    let rest = Rest::after(move || plays.get());
    let take = move |next: Next| match next {
        Next::Nothing => {}
        Next::Run(id) => talk.play(id),
        Next::Skip => {
            rest.skip();
            talk.finish();
        }
        Next::Go(part, task) => talk.go_to(part, task),
        Next::List => talk.open(None),
    };
    let says = move || match next.get() {
        Next::Nothing | Next::Run(_) => "Run it".to_owned(),
        Next::Skip => "Skip to the end".to_owned(),
        Next::Go(_, Some(task)) => format!("Next: {}", talk.question().tasks[task].name),
        Next::Go(Part::Model, None) if talk.question().is_exercise => "Next: What it shows".to_owned(),
        Next::Go(part, None) => format!("Next: {}", part.title()),
        Next::List => "All questions".to_owned(),
    };
    view! {
        <footer class="lesson-foot">
            <p class="why-not" id="why-not" role="status">{move || (next.get() == Next::Nothing).then_some("Make each choice first.")}</p>
            <div class="go-keys">
                <button type="button" class="go plain" id="back" on:click=move |_| take(untrack(|| step(-1)))>"Back"</button>
                <button
                    type="button"
                    class="go"
                    id="next"
                    aria-disabled=move || (next.get() == Next::Nothing || rest.is_on()).to_string()
                    aria-describedby="why-not"
                    on:click=move |_| if !untrack(|| rest.is_on()) { take(next.get_untracked()) }
                >
                    {says}
                </button>
            </div>
        </footer>
    }
}
