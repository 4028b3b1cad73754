//! The Back and Next buttons, always in the same place. Next goes through every task of a part, and runs each one
//! before moving on.

use leptos::prelude::*;
use netsplit_interview::{InterviewPhase, RunId};

use super::use_interview;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::misclick_guard::MisclickGuard;
use crate::ui::pages::interview::LIST_ADDRESS;

/// What pressing Next does.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NextAction {
    /// Nothing, because a design decision has not been made yet.
    Nothing,
    /// Plays the run of the chosen design.
    Run(RunId),
    /// Skips to the end of the run that is playing.
    Skip,
    /// Goes to a part of the question, and optionally to one of its tasks.
    GoTo(InterviewPhase, Option<usize>),
    /// Returns to the list of questions.
    List,
}

/// An interview question's Back and Next buttons. Next also plays the chosen design's run, or skips to its end.
#[component]
pub(super) fn BackAndNext() -> impl IntoView {
    let interview = use_interview();
    // The task, or else the part, that is `by` positions away.
    let step = move |by: isize| {
        let (attempt, question, parts) = (interview.attempt.read(), interview.question(), interview.parts());
        let tasks = if question.is_exercise { Vec::new() } else { attempt.tasks(&question, attempt.part) };
        let task = tasks.iter().position(|it| *it == attempt.task).and_then(|at| tasks.get(at.wrapping_add_signed(by)));
        let part = parts.iter().position(|it| *it == attempt.part).and_then(|at| parts.get(at.wrapping_add_signed(by)));
        task.map(|task| NextAction::GoTo(attempt.part, Some(*task)))
            .or(part.map(|part| NextAction::GoTo(*part, None)))
            .unwrap_or(NextAction::List)
    };
    let plays = Memo::new(move |_| interview.is_run_unfinished.get() && interview.run_state.status.get().is_playing);
    let next = Memo::new(move |_| {
        let designs = matches!(interview.attempt.read().part, InterviewPhase::Design | InterviewPhase::FollowUps)
            && interview.shown_run.read().is_some();
        match interview.designed_run() {
            _ if plays.get() => NextAction::Skip,
            Some(id) if interview.is_run_unfinished.get() => NextAction::Run(id),
            None if designs && !interview.question().is_exercise => NextAction::Nothing,
            _ => step(1),
        }
    });
    let rest = MisclickGuard::new(move || plays.get());
    let take = move |next: NextAction| match next {
        NextAction::Nothing => {}
        NextAction::Run(id) => interview.play(id),
        NextAction::Skip => {
            rest.mark_skipped();
            interview.skip_to_end();
        }
        NextAction::GoTo(part, task) => interview.go_to(part, task),
        NextAction::List => drop(window().location().set_href(LIST_ADDRESS)),
    };
    let says = move || match next.get() {
        NextAction::Nothing | NextAction::Run(_) => "Run it".to_owned(),
        NextAction::Skip => "Skip to the end".to_owned(),
        NextAction::GoTo(_, Some(task)) => format!("Next: {}", interview.question().tasks[task].name),
        NextAction::GoTo(InterviewPhase::Model, None) if interview.question().is_exercise => {
            "Next: What it shows".to_owned()
        }
        NextAction::GoTo(part, None) => format!("Next: {}", part.title()),
        NextAction::List => "All questions".to_owned(),
    };
    view! {
        <footer class="lesson-foot">
            <p class="why-not" id="why-not" role="status">{move || (next.get() == NextAction::Nothing).then_some("Make each choice first.")}</p>
            <div class="go-keys">
                <button type="button" class="go quiet" id="back" on:click=move |_| take(untrack(|| step(-1)))>"Back"</button>
                <button
                    type="button"
                    class="go"
                    id="next"
                    aria-disabled=move || (next.get() == NextAction::Nothing || rest.is_blocking()).to_string()
                    aria-describedby="why-not"
                    on:click=move |_| if !untrack(|| rest.is_blocking()) { take(next.get_untracked()) }
                >
                    <span>{says}</span>
                    <Icon name="right" />
                </button>
            </div>
        </footer>
    }
}
