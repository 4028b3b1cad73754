//! The panel of the review: help, missed requirements, what else there is to read, and the copy for a reviewer.

use leptos::prelude::*;
use netsplit_interview::design::{Level, Part};

use super::rating;
use crate::ui::kit::copy_field::copy;
use crate::ui::kit::icon::Icon;
use crate::ui::pages::interview::LIST_ADDRESS;
use crate::ui::pages::interview::design::notes;
use crate::ui::pages::interview::design::panel::titled;
use crate::ui::pages::interview::design::pieces::{button, main_button, tick};
use crate::ui::pages::interview::design::state::{Section, State, begin_at};
use crate::ui::playground::dialogs::file::save_text;

const SENIOR_DESIGN: &str = "meets the mid-level requirements and is at most one change from meeting the senior ones";

const COST_LEVELS: &str = "In the cost round, senior level needs four of the six answers, including a decision. Staff level needs both decisions and three numbers.";

/// The requirements that the submitted design missed.
fn missed(state: State) -> Option<AnyView> {
    let design = state.saved.with(|it| it.submitted.clone().filter(|_| it.is_finished))?;
    let (question, rows) = (state.question(), state.with_runs(|question, runs| question.review(&design, runs))?);
    let missed = rows.iter().filter(|it| !it.verdict.is_met());
    let goals: Vec<_> = missed
        .map(|it| &question.requirements[it.requirement])
        .map(|it| format!("{}{}", it.goal, if it.level == Level::Staff { " (Staff level)" } else { "" }))
        .map(|goal| view! { <p class="judged">{tick(false)} {goal}</p> })
        .collect();
    let (heading, needs) = match goals.len() {
        0 if question.budget.is_some() => ("Your design met every requirement", "no help, a design within the budget,"),
        0 => ("Your design met every requirement", "no help,"),
        1 => ("The requirement that your design missed", "that too,"),
        2 => ("Requirements that your design missed", "both,"),
        _ => ("Requirements that your design missed", "all of them,"),
    };
    let staff = format!("Staff level needs {needs} and every prediction and repair right at the first attempt.");
    let budget = if question.budget.is_some() { " within the budget" } else { "" };
    let scores = rating(state).filter(|_| question.is_rated).map(|it| it.scores).unwrap_or_default();
    let (of_faults, of_costs) = scores.split_at(scores.len().min(3));
    let next = of_faults.iter().map(|it| it.level).min().map(|level| match level {
        Some(Level::Staff) => staff,
        Some(Level::Senior) if rows.iter().any(|it| !it.verdict.is_met()) => format!("Senior level allows a design that {SENIOR_DESIGN}. Staff level needs every requirement, prediction and repair."),
        Some(Level::Senior) => staff,
        _ => format!("Senior level needs a design{budget} that {SENIOR_DESIGN}. It allows one missed prediction and one missed repair."),
    });
    let costs =
        of_costs.iter().any(|it| it.level < Some(Level::Staff)).then(|| view! { <p class="quiet">{COST_LEVELS}</p> });
    Some(view! { <section><h2>{heading}</h2> {goals} <p class="quiet">{next}</p> {costs}</section> }.into_any())
}

/// The list of the review's other pages. Until the attempt is over, those that give the design away say so.
pub(super) fn further(state: State) -> AnyView {
    let (saved, text) = (state.saved.read(), state.progress.question());
    let cost = if saved.may_read_answer() { "" } else { " (counts as a hint)" };
    let entry = |label: String, act: Box<dyn Fn()>| view! { <button type="button" on:click=move |_| act()>{label} <Icon name="right" /></button> };
    let section = |label: String, section: Section| {
        let open = move || {
            if section == Section::Rubric {
                state.save(|attempt| attempt.record_reading());
            }
            state.section.set(section);
            state.is_raised.set(false);
            begin_at("headline");
        };
        entry(label, Box::new(open))
    };
    let part = |label: &str, part: Part| entry(format!("{label}{cost}"), Box::new(move || state.go_to(part)));
    let entries = [
        (!text.estimates.is_empty() && saved.submitted.is_some())
            .then(|| section("Your estimates".to_owned(), Section::Estimates)),
        (saved.is_finished && saved.cost.is_some())
            .then(|| entry("Your answers in the cost round".to_owned(), Box::new(move || state.go_to(Part::Cost)))),
        saved.is_finished.then(|| section("Requirements and costs".to_owned(), Section::Costs)),
        Some(section(format!("Check your notes against the rubric{cost}"), Section::Rubric)),
        Some(part("The model answer", Part::Answer)),
        Some(part("A summary and cards to take away", Part::TakeAway)),
    ];
    view! { <section class="review-pages">{entries}</section> }.into_any()
}

/// The attempt as Markdown, once it is finished and its runs are there. Tracked.
fn markdown(state: State) -> Option<String> {
    let (saved, location) = (state.saved.get(), window().location());
    let page = location.href().ok()?.split(['?', '#']).next()?.to_owned();
    let (text, notes) = (state.progress.question(), notes::written(state));
    let before = state.progress.attempt.get();
    saved
        .is_finished
        .then(|| state.with_runs(|question, runs| question.markdown(&text, &before, &saved, &notes, &page, runs)))??
}

pub(in crate::ui::pages::interview::design) fn panel(state: State, clock: Signal<String>) -> AnyView {
    let (told, is_finished) = (RwSignal::new(String::new()), Memo::new(move |_| state.saved.read().is_finished));
    let is_ready = Memo::new(move |_| markdown(state).is_some());
    let copy_all = move || {
        let by_hand = "Copying isn’t allowed here. Save it as a file instead.".to_owned();
        copy(untrack(|| markdown(state)).unwrap_or_default(), told, "Copied as Markdown.".to_owned(), by_hand);
    };
    let save = move || {
        let name = format!("netsplit-{}.md", state.question().id);
        told.set(save_text(&untrack(|| markdown(state)).unwrap_or_default(), "text/markdown", &name));
    };
    let main = move || match (is_finished.get(), state.is_exercise()) {
        (true, true) => view! { <a class="go" href=LIST_ADDRESS>"All questions"</a> }.into_any(),
        (true, false) => main_button("Copy for a reviewer".to_owned().into(), is_ready.into(), copy_all),
        (false, _) => button("Go on with the question", "go", move || state.go_to(Part::Faults)),
    };
    let is_warned = RwSignal::new(false);
    let again = Signal::derive(move || if is_warned.get() { "Discard it" } else { "Start over" }.to_owned());
    let start_again = move || match is_warned.get_untracked() {
        true => state.start_again(),
        false => is_warned.set(true),
    };
    let shows_notes = Memo::new(move |_| state.section.get() == Section::Rubric);
    let body = move || match shows_notes.get() {
        true => untrack(|| notes::fields(state)),
        false => view! { {move || missed(state)} {move || (!state.is_exercise()).then(|| further(state))} }.into_any(),
    };
    view! {
        <div>
            <section>
                {titled(state.progress.question().title.clone(), clock)}
                <p class="fact"><span>"Help you asked for"</span> {move || state.saved.read().help_summary()}</p>
                {move || state.saved.read().repeat_label().map(|it| view! { <p class="fact"><span>"You have seen these faults before"</span> {it}</p> })}
            </section>
            {body}
        </div>
        <footer>
            <p class="quiet about-copy" hidden=move || !is_finished.get() || state.is_exercise()>
                "The runs can’t judge how you explain a design. Copy your answers, notes and replay links for a friend or a chat model."
            </p>
            <p role="status">{move || is_warned.get().then_some("Starting over discards this attempt. Your notes stay.")}</p>
            <p class="copied" role="status">{told} {move || (!told.read().is_empty()).then(|| view! { " " {button("Save as a file", "link", save)} })}</p>
            {button("More", "go quiet to-question", move || state.is_raised.update(|it| *it = !*it))}
            {button(again, "go quiet to-notes", start_again)}
            <span id="next">{main}</span>
        </footer>
    }
    .into_any()
}
