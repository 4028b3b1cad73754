//! The controls of the selected slot.

use leptos::prelude::*;
use netsplit_interview::design::{LOADS, Slot, USUAL_LOAD};

use super::pieces::button;
use super::stage::trial_select;
use super::state::State;
use crate::ui::playground::side_panel::settings::classes::ToggleButton;

/// With more options and further choices than this, only the chosen option is explained, so that all stay in sight.
const EXPLAINED_MAX: usize = 4;
/// The most letters that a choice's name and options may have to share one row.
const ROW_MAX: usize = 32;

/// One of several options with a radio button. `means` is left out if it is empty.
pub(super) fn radio(
    id: String,
    label: String,
    means: Signal<String>,
    is_on: Signal<bool>,
    pick: impl Fn() + 'static,
) -> AnyView {
    view! {
        <label class="radio">
            <input type="radio" name="option" value=id prop:checked=is_on on:change=move |_| pick() />
            <span>{label}</span> <small>{means}</small>
        </label>
    }
    .into_any()
}

/// The panel's section with a control for each design choice in the selected slot of the request path.
pub(super) fn slot_section(state: State) -> AnyView {
    let slot = Memo::new(move |_| state.slot());
    let open = Memo::new(move |_| {
        state.question().in_slot(&state.design(), state.trial.get(), slot.get()).collect::<Vec<usize>>()
    });
    let control = move |at: usize| {
        let question = state.question();
        let choice = &question.choices[at];
        let length = choice.options.iter().map(|it| it.label.len()).sum::<usize>() + choice.label.len();
        match choice.counts {
            Some(_) => stepper(state, at),
            None if open.read_untracked().first() == Some(&at) => radios(state, at, open),
            None => one_row(state, at, length <= ROW_MAX),
        }
    };
    let step = state.parts().iter().filter(|part| part.tab() == **part).count();
    let title = state.progress.question().title.clone();
    let place = move || {
        let (question, trial) = (state.question(), state.trial.get());
        if question.is_matrix() {
            format!("{title} · {}, {} of {}", question.trials[trial].name, trial + 1, question.trials.len())
        } else {
            format!("{title} · Design, step {} of {step}", if state.is_exercise() { 1 } else { 2 })
        }
    };
    // The first choice has no label of its own.
    let about = move || {
        let label = open.read().first().map(|at| state.question().choices[*at].label.clone());
        label.filter(|it| it != slot.get().meaning()).unwrap_or("Selected slot".to_owned())
    };
    view! {
        <section class="slot-choices">
            <div class="titled"><h2>{move || slot.get().meaning()}</h2> <small>{about}</small> <small>{place}</small></div>
            <For each=move || open.get() key=|at| *at children=control />
            {move || (slot.get() == Slot::Clients).then(|| load(state))}
            <label class="choice-row fault-row" hidden={state.question().trials.len() < 2}>"Run" {trial_select(state)}</label>
            {button("More", "go quiet more", move || state.is_raised.set(true))}
        </section>
    }
    .into_any()
}

/// The index of the option that the current design has for a choice.
fn chosen(state: State, choice: usize) -> Memo<u8> {
    Memo::new(move |_| state.design().0[choice])
}

/// The first of the `open` choices, with all its options in sight.
fn radios(state: State, at: usize, open: Memo<Vec<usize>>) -> AnyView {
    let (question, chosen) = (state.question(), chosen(state, at));
    let has_room = Memo::new(move |_| {
        let question = state.question();
        let others = open.read().iter().skip(1).filter(|at| question.choices[**at].counts.is_none()).count();
        question.choices[at].options.len() + others <= EXPLAINED_MAX
    });
    let options = (0..).zip(&question.choices[at].options).map(|(to, it)| {
        let (is_on, means) = (Signal::derive(move || chosen.get() == to), it.means.clone());
        let means = Signal::derive(move || if is_on.get() || has_room.get() { means.clone() } else { String::new() });
        radio(it.id.clone(), it.label.clone(), means, is_on, move || state.choose(at, to))
    });
    view! { <div class="radios" role="radiogroup" aria-label=question.choices[at].label.clone()>{options.collect_view()}</div> }.into_any()
}

/// A one-row control for the choice at index `at`: segmented buttons if `is_short`, or else a drop-down.
fn one_row(state: State, at: usize, is_short: bool) -> AnyView {
    let (question, chosen) = (state.question(), chosen(state, at));
    let (label, options) = (question.choices[at].label.clone(), (0..).zip(question.choices[at].options.clone()));
    if is_short {
        let buttons = options.map(|(to, it)| {
            let is_on = Signal::derive(move || chosen.get() == to);
            view! { <ToggleButton is_on attr:title=it.means on:click=move |_| state.choose(at, to)>{it.label}</ToggleButton> }
        });
        return view! { <div class="choice-row">{label.clone()} <div class="segmented" role="group" aria-label=label.clone()>{buttons.collect_view()}</div></div> }.into_any();
    }
    let options =
        options.map(|(to, it)| view! { <option value=to prop:selected=move || chosen.get() == to>{it.label}</option> });
    let choose = move |event| state.choose(at, event_target_value(&event).parse().unwrap_or(0));
    view! {
        <div class="choice-row">
            <label for=format!("choice-{at}")>{label}</label>
            <select id=format!("choice-{at}") on:change=choose>{options.collect_view()}</select>
            <small>{move || state.question().option(&state.design(), at).means.clone()}</small>
        </div>
    }
    .into_any()
}

/// The minus and plus buttons that step through the options of the numeric choice at index `at`.
fn stepper(state: State, at: usize) -> AnyView {
    let (question, chosen) = (state.question(), chosen(state, at));
    let (label, count) = (question.choices[at].label.clone(), question.choices[at].options.len());
    let step = |by: i8, sign: &'static str, word: &str| {
        let to = move || chosen.get().checked_add_signed(by).filter(|to| usize::from(*to) < count);
        let choose = move |_| untrack(to).into_iter().for_each(|to| state.choose(at, to));
        view! { <button type="button" aria-label=format!("{word} {}", label.to_ascii_lowercase()) aria-disabled=move || to().is_none().to_string() on:click=choose>{sign}</button> }
    };
    view! {
        <div class="choice-row numeric">
            {label.clone()}
            <div class="stepper">{step(-1, "−", "Fewer")} <b role="status">{move || state.question().option(&state.design(), at).label.clone()}</b> {step(1, "+", "More")}</div>
        </div>
    }
    .into_any()
}

/// The buttons that set the traffic level, as a percentage of the usual load, and replay the run.
fn load(state: State) -> AnyView {
    let buttons = LOADS.map(|load| {
        let set = move |_| {
            state.load.set(load);
            state.play(None);
        };
        let name = if load == USUAL_LOAD { "Usual".to_owned() } else { format!("{load}%") };
        view! { <ToggleButton is_on=Signal::derive(move || state.load.get() == load) on:click=set>{name}</ToggleButton> }
    });
    view! {
        <div class="choice-row">
            "Load" <div class="segmented" role="group" aria-label="Load">{buttons}</div>
            <small>"How many users arrive in the same time. Follow-ups and the review use the usual load."</small>
        </div>
    }
    .into_any()
}
