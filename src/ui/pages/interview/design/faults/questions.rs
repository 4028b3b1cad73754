//! The three questions before a run: what happens, because of what, and what would you change.

use leptos::prelude::*;
use netsplit_interview::design::Round;
use netsplit_load::application::Harm;

use super::form::{Form, Pointing, Step};
use crate::ui::pages::interview::design::pieces::{button, main_button, radio};

impl Step {
    fn question(self, holds: bool) -> &'static str {
        match self {
            Self::Outcome => "What happens?",
            Self::Cause if holds => "What protects it?",
            Self::Cause => "Because of what?",
            Self::Repair => "What would you change?",
        }
    }
}

impl Form {
    /// Tracked.
    fn holds(self) -> bool {
        self.harm.get() == Some(None) && !self.is_retry()
    }

    /// The first question without an answer. Tracked.
    fn unanswered(self) -> Step {
        match (self.harm.get(), self.cause.get()) {
            _ if self.is_retry() => Step::Repair,
            (None, _) => Step::Outcome,
            (_, None) => Step::Cause,
            _ => Step::Repair,
        }
    }
}

/// One question. A bottom sheet has room for only one, and shows the `summary` of those before it.
fn section(form: Form, step: Step, aside: &'static str, summary: Signal<String>, body: AnyView) -> AnyView {
    let id = format!("step-{}", step as usize + 1);
    view! {
        <section class="round-step" class:is-due=move || form.unanswered() == step class:is-later={move || form.unanswered() < step}
            class:is-open=move || form.step.get() == step class:is-ahead={move || form.step.get() < step} aria-labelledby=id.clone()>
            <header>
                <i aria-hidden="true">{step as usize + 1}</i> <h2 id=id.clone()>{move || step.question(form.holds())}</h2> <small>{aside}</small>
                {button(summary, "step-summary", move || form.step.set(step))}
            </header>
            <div>{body}</div>
        </section>
    }
    .into_any()
}

pub(super) fn sections(form: Form) -> AnyView {
    let Some(round) = form.state.round.get_untracked() else { return ().into_any() };
    if round.answer.is_some() {
        return repair(form, round);
    }
    let (first, second, holds) = (outcome(form, &round), cause(form, &round), Memo::new(move |_| form.holds()));
    let colleague = round.is_colleagues().then(|| {
        let question = form.state.question();
        let change = |at: usize| {
            let (choice, option) = (&question.choices[at], question.option(&round.design, at));
            let label = if choice.absent.is_some() { option.label.clone() } else { format!("{}: {}", choice.label, option.label) };
            view! { <li>{label} ". " <small>{option.means.clone()}</small></li> }
        };
        view! { <section class="colleague"><b>"A colleague has changed your design"</b> <ul>{round.marked.iter().copied().map(change).collect_view()}</ul></section> }
    });
    // A colleague's changes push the last question out of sight, and so do the choices that a repair opens.
    Effect::new(move |_| {
        form.repair.track();
        if form.cause.get().is_some() && form.harm.get().is_some() {
            request_animation_frame(|| {
                let find = |selector: &str| document().query_selector(selector).ok().flatten();
                if let Some(unset) = find(".round-step small + .radios:not(:has(:checked))") {
                    unset.scroll_into_view_with_bool(false);
                } else if let Some(panel) = find(".design-panel > div:has(.round-step)") {
                    panel.set_scroll_top(panel.scroll_height());
                }
            });
        }
    });
    view! { {colleague} {first} {second} {move || (!holds.get()).then(|| untrack(|| repair(form, round.clone())))} }
        .into_any()
}

fn outcome(form: Form, round: &Round) -> AnyView {
    let (question, trial) = (form.state.question(), round.trial);
    let option = |harm: Option<Harm>| {
        let (id, is_on) =
            (harm.map_or("holds", Harm::word).to_owned(), Signal::derive(move || form.harm.get() == Some(harm)));
        radio("outcome".to_owned(), id, question.outcome_label(trial, harm), String::new(), is_on, move || {
            form.predict(harm)
        })
    };
    let options =
        [None].into_iter().chain(question.offered_harms(trial).into_iter().map(Some)).map(option).collect_view();
    let summary = Signal::derive(move || {
        form.harm.get().map_or("Choose…".to_owned(), |it| form.state.question().outcome_label(trial, it))
    });
    section(
        form,
        Step::Outcome,
        "If several, pick any",
        summary,
        view! { <div class="radios" role="radiogroup" aria-labelledby="step-1">{options}</div> }.into_any(),
    )
}

fn cause(form: Form, round: &Round) -> AnyView {
    let design = round.design.clone();
    let label = Memo::new(move |_| form.cause.get().map(|at| form.state.question().cause_label(&design, at)));
    let is_at_part = move || form.pointing.get() == Pointing::MissingPart;
    let body = view! {
        <div class="pointed">
            <button type="button" class="blamed" class:is-set=move || label.read().is_some() on:click=move |_| form.pointing.set(Pointing::Cause)>
                {move || label.get().unwrap_or("Select a setting".to_owned())}
            </button>
            <small>"Tap a setting on the diagram, or:"</small>
            <button type="button" class="go quiet" aria-pressed=move || is_at_part().to_string()
                on:click=move |_| form.toggle_palette()>
                {move || if form.holds() { "Leaving a part out" } else { "A part is missing" }}
            </button>
        </div>
        {move || is_at_part().then(|| view! { <p class="quiet">"Now pick one of the parts below the diagram."</p> })}
        {move || (form.holds() && !is_at_part()).then(|| view! { <p class="quiet if-it-breaks">"Pick a setting that protects it from this test in particular. If the design does break, that costs the repair too."</p> })}
    };
    section(
        form,
        Step::Cause,
        "Point at the diagram",
        Signal::derive(move || label.get().unwrap_or("Choose…".to_owned())),
        body.into_any(),
    )
}

/// The options of one choice for the repair, without the one that the design has.
fn options(form: Form, round: &Round, choice: usize, is_new: bool) -> AnyView {
    let (question, design) = (form.state.question(), &round.design);
    let it = &question.choices[choice];
    let row = |option: u8| {
        let about = &it.options[usize::from(option)];
        let is_on = Signal::derive(move || form.repair.read().options[choice] == Some(option));
        let pick = move || form.repair.update(|draft| draft.options[choice] = Some(option));
        let label = if is_new { about.label.clone() } else { question.change_label(design, choice, option) };
        radio(format!("repair-{choice}"), about.id.clone(), label, about.means.clone(), is_on, pick)
    };
    let order = question.option_order(choice, form.state.saved.read_untracked().seed);
    let rows = order.into_iter().filter(|option| is_new || *option != design.0[choice]).map(row).collect_view();
    view! {
        {is_new.then(|| view! { <small>{it.label.clone()}</small> })}
        <div class="radios" class:are-numbers={is_new && it.counts.is_some()} role="radiogroup" aria-label=it.label.clone()>{rows}</div>
    }
    .into_any()
}

fn repair(form: Form, round: Round) -> AnyView {
    let (state, round) = (form.state, StoredValue::new(round));
    let is_editing = move || form.pointing.get() == Pointing::Change;
    // The choices that the repair opens belong to it, so they are listed under it.
    let listed = Memo::new(move |_| {
        let (question, round) = (state.question(), round.read_value());
        let is_new = |at: usize| !question.is_open(&round.design, at);
        let opened =
            (0..question.choices.len()).filter(|at| is_new(*at) && question.is_on_board(&form.repair.read(), *at));
        form.changing
            .get()
            .filter(|at| !is_new(*at))
            .map(|at| (at, false))
            .into_iter()
            .chain(opened.map(|at| (at, true)))
            .collect::<Vec<_>>()
    });
    let changes =
        Memo::new(move |_| form.repaired().map(|it| state.question().changes_label(&round.read_value().design, &it)));
    let body = view! {
        <For each=move || listed.get() key=|it| *it children=move |(choice, is_new)| options(form, &round.read_value(), choice, is_new) />
        {move || match is_editing() {
            true => view! {
                <p class="quiet">"Select a setting or a part on the diagram. Change as little as you can. It must keep whatever this design gets right in the earlier faults."</p>
                {move || changes.get().ok().map(|text| view! { <p class="changes-made"><b>{text}</b> {button("Take back", "link", move || form.take_back())}</p> })}
            }.into_any(),
            false => button("Any other setting or part…", "radio any-other", move || form.pointing.set(Pointing::Change)),
        }}
    };
    section(
        form,
        Step::Repair,
        "",
        Signal::derive(move || changes.get().unwrap_or("Choose…".to_owned())),
        body.into_any(),
    )
}

/// Opens a question in the bottom sheet. The cause is on the diagram, so that moves up above the sheet.
fn open(form: Form, step: Step) {
    form.step.set(step);
    if let Some(diagram) = document().query_selector(".slots").ok().flatten().filter(|_| step == Step::Cause) {
        diagram.scroll_into_view();
    }
}

/// The button that runs the trial and, in a bottom sheet, the one that leads to the next question.
pub(super) fn buttons(form: Form) -> AnyView {
    let Some(round) = form.state.round.get_untracked() else { return ().into_any() };
    let label = if round.answer.is_some() {
        "Run the repair".to_owned()
    } else {
        form.state.question().trials[round.trial].button.clone()
    };
    let label = Signal::derive(move || match form.state.question().complete(&form.repair.read()) {
        Err(missing) if form.is_changed() => format!("Run · {missing}"),
        _ if form.harm.get().is_some() && form.unanswered() == Step::Cause => "Run · answer step 2".to_owned(),
        _ => label.clone(),
    });
    let next = move || match form.step.get() {
        Step::Outcome => Some(Step::Cause),
        Step::Cause if !form.holds() => Some(Step::Repair),
        _ => None,
    };
    let next_button = move || {
        let step = next()?;
        let is_ready = Signal::derive(move || form.unanswered() >= step);
        let label = format!("Next: {}", step.question(form.holds()));
        Some(
            view! { <span class="to-next-step">{main_button(label.into(), is_ready, move || open(form, step))}</span> },
        )
    };
    view! { {next_button} <span id="next">{main_button(label, Signal::derive(move || form.is_complete()), move || form.submit())}</span> }.into_any()
}
