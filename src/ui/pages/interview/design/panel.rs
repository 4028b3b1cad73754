//! The panel beside the main column: the tabs, what the open part needs, and the way on. On a phone it is a bottom sheet.

use gloo_timers::callback::Interval;
use leptos::prelude::*;
use netsplit_interview::design::Part;

use super::designing::{self, Selected};
use super::faults::{self, Form};
use super::pieces::button;
use super::state::{Section, State};
use super::{cost, notes, replay, review};
use crate::ui::kit::time_slice::now;
use crate::ui::pages::interview::LIST_ADDRESS;
use crate::ui::pages::interview::progress::not_saved;

const MINUTE_MS: f64 = 60_000.0;

/// The interview's side panel: a tab for each part, and the open part's content.
pub(super) fn panel(form: Form, selected: Selected) -> AnyView {
    let state = form.state;
    let (is_raised, clock) = (state.is_raised, clock(state));
    let part = Memo::new(move |_| state.replay.read().is_none().then_some(state.part.get()));
    let tabs = state.parts().into_iter().filter(|it| it.tab() == *it).map(|tab| {
        let is_closed = move || match tab {
            Part::Faults => state.saved.with(|it| it.submitted.is_none() || it.are_faults_over()),
            Part::Cost => state.saved.read().cost.is_none(),
            _ => false,
        };
        let open = move |_| {
            if !untrack(is_closed) {
                state.section.set(Section::Rounds);
                state.go_to(tab);
            }
        };
        view! {
            <button type="button" aria-current=move || (part.get().map(Part::tab) == Some(tab)).then_some("step")
                aria-disabled=move || is_closed().then_some("true") on:click=open>{tab.meaning()}</button>
        }
    });
    let is_measuring = Memo::new(move |_| state.replays_cost_run());
    let content = move || {
        let (part, is_measuring) = (part.get(), is_measuring.get());
        untrack(|| match part {
            None if is_measuring => cost::replay_panel(state, clock),
            None => replay::panel(state, clock),
            Some(Part::Design) => designing::panel(state, selected, clock),
            Some(Part::Faults) => faults::panel(form, clock),
            Some(Part::Cost) => cost::panel(state, clock),
            Some(Part::Review) => review::panel(state, clock),
            Some(part) => beside_text(state, part, clock),
        })
    };
    let class = move || {
        format!(
            "design-panel at-{}{}",
            part.get().map_or("replay", Part::word),
            if is_raised.get() { " raised" } else { "" }
        )
    };
    view! {
        <aside class=class aria-label="The interview">
            <button type="button" class="handle" aria-label="Show the whole panel" aria-expanded=move || is_raised.get().to_string() on:click=move |_| is_raised.update(|it| *it = !*it)></button>
            <nav aria-label="Parts of the question">{tabs.collect_view()}</nav>
            {move || matches!(part.get(), Some(Part::Design | Part::Faults | Part::Cost)).then(|| not_saved(Vec::new()))}
            {content}
        </aside>
    }
    .into_any()
}

/// "12 of 35 min", counted while the question is open, until the last answer is in.
fn clock(state: State) -> Signal<String> {
    let (opened_at, mut counted, limit) = (now(), 0, state.question().listing.minutes);
    let timer = Interval::new(5_000, move || {
        let passed = ((now() - opened_at) / MINUTE_MS) as u32 - counted;
        counted += passed;
        if passed > 0 && state.saved.try_with_untracked(|it| it.is_finished) == Some(false) {
            state.unsaved_minutes.update(|it| *it += passed);
        }
    });
    StoredValue::new_local(timer);
    Signal::derive(move || {
        format!("{} of {limit} min", state.saved.read().minutes.saturating_add(state.unsaved_minutes.get()))
    })
}

/// The panel's heading, with a small note beside it.
pub(super) fn titled(title: String, aside: Signal<String>) -> AnyView {
    view! { <div class="titled"><h2 id="panel-title" tabindex="-1">{title}</h2> <small>{aside}</small></div> }
        .into_any()
}

/// The panel of the requirements, the model answer and the summary.
fn beside_text(state: State, part: Part, clock: Signal<String>) -> AnyView {
    let next = match state.parts().into_iter().find(|it| *it > part) {
        Some(part) => button(format!("Next: {}", part.meaning()), "go", move || state.go_to(part)),
        None => view! { <a class="go" href=LIST_ADDRESS>"All questions"</a> }.into_any(),
    };
    view! {
        <div><section>{titled(state.progress.question().title.clone(), clock)}</section> {notes::fields(state)}</div>
        <footer>
            {button("Your notes", "go quiet to-question", move || state.is_raised.update(|it| *it = !*it))}
            <span id="next">{next}</span>
        </footer>
    }
    .into_any()
}
