//! The Cost part. The candidate prices their design and an alternative, sees the sums, and decides again after one fact
//! has changed.

mod answers;
mod bill;
mod figures;
mod replay;

use leptos::prelude::*;
use netsplit_interview::design::Part;
use netsplit_interview::design::cost::{CostAnswers, CostProblem, Side};

use super::pieces::{button, head};
use super::review;
use super::state::{Shown, State, View};
pub(super) use answers::panel;
pub(super) use replay::panel as replay_panel;

/// The attempt's problem, once its runs are there.
fn use_problem(state: State) -> Memo<Option<CostProblem>> {
    Memo::new(move |_| state.with_runs(|question, runs| question.cost_problem(&state.saved.read(), runs))?)
}

fn use_answers(state: State) -> Memo<CostAnswers> {
    Memo::new(move |_| state.saved.read().cost.unwrap_or_default())
}

/// Goes on to the review if no design trades off against the candidate's.
fn skip_without_alternative(state: State) {
    Effect::new(move |_| {
        if state.with_runs(|question, runs| question.cost_problem(&state.saved.read(), runs)) == Some(None) {
            untrack(|| {
                state.save(|attempt| attempt.is_finished |= attempt.cost.take().is_some());
                state.go_to(Part::Review);
            });
        }
    });
}

pub(super) fn column(state: State) -> AnyView {
    let (problem, answers) = (use_problem(state), use_answers(state));
    skip_without_alternative(state);
    review::use_saved_rating(state);
    let shows_change = RwSignal::new(true);
    let headline = Signal::derive(move || {
        let Some(card) = problem.read().as_ref().map(|it| it.card) else {
            return "Measuring two designs …".to_owned();
        };
        let is_changed = answers.get().revision.is_some() && shows_change.get();
        match (answers.get().estimates, is_changed, card.before.winner()) {
            (None, ..) => "What does each design cost in a year?".to_owned(),
            (_, true, _) if card.flips() => format!("{} is cheaper now.", card.after.winner().meaning()),
            (_, true, winner) => format!("{} is still cheaper.", winner.meaning()),
            (.., Side::Own) => "Your design is cheaper, but it isn’t free.".to_owned(),
            (.., Side::Alternative) => "On these figures, the alternative is cheaper.".to_owned(),
        }
    });
    let watch = move || {
        let Some(problem) = problem.get_untracked() else { return };
        let ([own, _], [_, partition]) = (problem.designs, state.question().cost_trials());
        state.watch(Shown::new(own, partition), View::Stage { goes_on: false });
    };
    let body = move || {
        let (problem, answers) = (problem.get()?, answers.get());
        Some(untrack(|| match answers.estimates {
            Some(estimates) => bill::view(problem, estimates, answers.revision, shows_change),
            None => figures::view(&problem),
        }))
    };
    view! {
        <div class="replay-main has-text has-costs">
            {head(headline, String::new().into(), button("Watch the runs", "go quiet", watch))}
            <p class="round-key">
                "Costs are for one year. " <b>"Bold"</b> " figures are from the runs, scaled to real traffic. "
                <em>"Blue"</em> " ones are the VP’s assumptions."
            </p>
            <div class="round-bill" tabindex="0" role="group" aria-labelledby="headline">{body}</div>
        </div>
    }
    .into_any()
}
