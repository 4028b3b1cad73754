//! The Faults part. In each round the candidate answers three questions at the board, watches the run, and sees the verdict.

mod form;
mod questions;
mod verdict;

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_interview::design::board::Action;

use super::board::{Controls, sheet};
use super::designing::price;
use super::help::{self, Kind};
use super::notes;
use super::panel::titled;
use super::pieces::{head, interviewer, main_button, phrase, strip};
use super::state::{Shown, State, View};
use crate::ui::kit::element_size::use_size;
use crate::ui::kit::icon::Icon;
use crate::ui::pages::load::drawing;
pub(super) use form::Form;
use form::Pointing;

/// How far the candidate has got, such as "Test 2 of 5". A test is asked again while it breaks something else. Tracked.
fn round_title(state: State) -> Option<String> {
    let round = state.round.get()?;
    Some(match round.is_colleagues() {
        true => {
            format!("Colleague’s version {}", state.saved.read().rounds.iter().filter(|it| it.is_colleagues()).count())
        }
        false => format!("Test {} of {}", round.trial + 1, state.question().trials.len()),
    })
}

/// On a phone, the palette opens below the part of the board that is in sight.
fn reveal_palette(form: Form) {
    Effect::new(move |_| {
        if form.pointing.get() == Pointing::MissingPart {
            form.state.is_raised.set(false);
            request_animation_frame(|| {
                if let Ok(Some(palette)) = document().query_selector(".design-board.is-narrow .palette") {
                    palette.scroll_into_view_with_bool(false);
                }
            });
        }
    });
}

/// The board with the fault that is about to strike it.
pub(super) fn column(form: Form) -> AnyView {
    let (state, plot) = (form.state, NodeRef::<Div>::new());
    let size @ [width, height] = use_size(plot);
    // Between two rounds, the last one stays in place.
    let asked = Memo::new(move |last: Option<&Option<_>>| {
        state.round.get().map(|it| (it.trial, it.design, it.marked)).or_else(|| last?.clone())
    });
    let is_editing = Memo::new(move |_| form.pointing.get() == Pointing::Change);
    let draft = Memo::new(move |_| match asked.get() {
        _ if is_editing.get() => form.repair.get(),
        Some((_, design, _)) => state.question().draft_of(&design),
        None => state.saved.read().draft.clone(),
    });
    let palette = move || {
        let mut items = state.question().palette(&draft.read(), false);
        items.retain(|it| is_editing.get() || it.action == Action::Add);
        (form.pointing.get() == Pointing::MissingPart || is_editing.get() && !items.is_empty()).then_some(items)
    };
    let controls = Controls {
        draft: draft.into(),
        trial: Signal::derive(move || asked.read().as_ref().map(|it| it.0)),
        selected: Signal::derive(move || if is_editing.get() { form.changing.get() } else { form.cause.get() }),
        blamed: Signal::derive(move || form.cause.get().filter(|_| !is_editing.get())),
        marked: Signal::derive(move || asked.get().map(|it| it.2).unwrap_or_default()),
        select: Callback::new(move |choice| form.point_at(choice)),
        palette: Signal::derive(palette),
        place: Callback::new(move |piece| form.place(piece)),
    };
    let records = move || {
        let records = asked.get().and_then(|(trial, design, _)| state.question().untouched_records(&design, trial));
        records
            .map(|(caption, tickets)| view! { <div class="records"><p>{phrase(caption)}</p> {strip(tickets)}</div> })
            .into_any()
    };
    let texts = Memo::new(move |_| match state.round.get() {
        Some(round) => state.question().round_texts(&round),
        None => {
            ("Preparing the next fault …".to_owned(), "Your design is being run, to choose what to ask.".to_owned())
        }
    });
    let timeline = Memo::new(move |_| match asked.get().filter(|_| width.get() > 0.0) {
        Some((trial, design, _)) => state.question().planned_timeline(&design, trial, width.get(), height.get()),
        None => Default::default(),
    });
    let shows_price = Memo::new(move |_| state.question().budget.is_some() && form.is_changed());
    let count = view! { <small class="round-count">{move || round_title(state)}</small> };
    reveal_palette(form);
    view! {
        <div class="replay-main has-board" class:is-waiting=move || state.round.read().is_none()>
            {head(Signal::derive(move || texts.get().0), Signal::derive(move || texts.get().1), count.into_any())}
            {sheet(state, controls, records)}
            {move || shows_price.get().then(|| price(state.question().price(&form.repair.read()), state.question().budget))}
            <div class="planned-run" hidden=shows_price>
                <p><span><Icon name="play" /></span> {move || if form.is_retry() { "Repair first" } else { "Predict first" }}</p>
                <div class="replay-plot" node_ref=plot>{drawing::picture(timeline, size)}</div>
            </div>
        </div>
    }
    .into_any()
}

/// The panel's content: the three questions, or the verdict on their answers.
pub(super) fn panel(form: Form, clock: Signal<String>) -> AnyView {
    let (state, shows_notes) = (form.state, RwSignal::new(false));
    let mode = Memo::new(move |_| {
        let round = state.round.get()?;
        Some((
            state.saved.read().rounds.len(),
            round.answer.is_some() && state.view.get() != View::Board,
            round.answer.is_some(),
        ))
    });
    let title = move || round_title(state).unwrap_or("One moment".to_owned());
    let body = move || {
        let (mode, shows_notes) = (mode.get(), shows_notes.get());
        untrack(|| match mode {
            _ if shows_notes => notes::fields(state),
            Some((_, true, _)) => verdict::sections(form),
            Some(_) => questions::sections(form),
            None => ().into_any(),
        })
    };
    let buttons = move || {
        let mode = mode.get();
        untrack(|| match mode {
            Some((_, true, _)) => verdict::buttons(form),
            Some(_) => questions::buttons(form),
            None => {
                view! { <span id="next">{main_button("One moment …".to_owned().into(), false.into(), || ())}</span> }
                    .into_any()
            }
        })
    };
    let hint = move || {
        let round = state.round.get().filter(|_| form.shows_hint.get())?;
        let text = state.with_runs(|question, runs| question.hint(&round, runs));
        Some(interviewer(view! { <p>{text.unwrap_or("Let me think …".to_owned())}</p> }.into_any()))
    };
    view! {
        <div>
            <section class="round-title">{move || titled(title(), clock)}</section>
            {help::hint_section(hint)}
            {body}
        </div>
        <footer>
            {move || mode.get().filter(|it| !it.1).map(|_| help_row(form))}
            {notes::buttons(state, shows_notes, "Help")}
            {buttons}
        </footer>
    }
    .into_any()
}

fn help_row(form: Form) -> AnyView {
    let state = form.state;
    let cost = move |_| {
        let is_free = state.round.get().is_none_or(|it| it.answer.is_some() || it.help.is_any());
        (!is_free).then_some("Help now costs this fault’s prediction and repair.")
    };
    let give = move |kind: Kind| {
        let Some(round) = state.round.get_untracked() else { return };
        state.save_round(|round| {
            let help = if round.answer.is_some() { &mut round.later_help } else { &mut round.help };
            let count = if kind == Kind::Hint { &mut help.hints } else { &mut help.previews };
            *count = count.saturating_add(1);
        });
        match kind {
            Kind::Hint => form.shows_hint.set(true),
            Kind::Preview => {
                let design = untrack(|| form.repaired().ok()).unwrap_or(round.design);
                state.watch(Shown::new(design, round.trial), View::Stage { goes_on: true });
            }
        }
    };
    help::row(state, cost, give)
}
