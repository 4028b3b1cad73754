//! The Design part: the candidate assembles the request path, sets its choices, and commits it.

use leptos::prelude::*;
use netsplit_interview::design::board::{Piece, Price};
use netsplit_interview::design::{Draft, Opening, Part};

use super::board::{Controls, sheet};
use super::help::{self, Kind};
use super::notes;
use super::panel::titled;
use super::pieces::{button, head, interviewer, main_button, prompt, radio};
use super::state::{Shown, State, View};
use crate::ui::kit::focus::focus;

/// With more nodes than this, the price has no dots.
const DOTS_MAX: u32 = 48;

/// The choice whose options the panel lists.
pub(super) type Selected = RwSignal<Option<usize>>;

fn use_draft(state: State) -> Memo<Draft> {
    Memo::new(move |_| state.saved.read().draft.clone())
}

fn use_is_committed(state: State) -> Memo<bool> {
    Memo::new(move |_| state.saved.read().submitted.is_some())
}

/// The selected choice if it is on the board, or else the first that is unset.
fn use_current(state: State, selected: Selected) -> Memo<Option<usize>> {
    Memo::new(move |_| {
        let (question, draft) = (state.question(), &state.saved.read().draft);
        selected.get().filter(|at| question.is_on_board(draft, *at)).or(question.unset(draft).first().copied())
    })
}

/// Changes the draft, unless it has been committed meanwhile.
fn edit(state: State, change: impl FnOnce(&mut Draft)) {
    state.save(|attempt| {
        if attempt.submitted.is_none() {
            change(&mut attempt.draft);
        }
    });
}

pub(super) fn column(state: State, selected: Selected) -> AnyView {
    let (question, draft, is_committed) = (state.question(), use_draft(state), use_is_committed(state));
    let place = move |piece: Piece| {
        edit(state, |draft| state.question().toggle(draft, piece));
        let (question, draft) = (state.question(), state.saved.get_untracked().draft);
        let slot = match piece {
            Piece::Slot(slot) => slot,
            Piece::Option(at, _) => question.choices[at].slot,
        };
        let own = if let Piece::Option(at, _) = piece { Some(at) } else { None };
        selected.set(question.unset(&draft).into_iter().find(|at| question.choices[*at].slot == slot).or(own));
    };
    let controls = Controls {
        draft: draft.into(),
        trial: Signal::stored(None),
        selected: use_current(state, selected).into(),
        blamed: Signal::stored(None),
        marked: Signal::stored(Vec::new()),
        select: Callback::new(move |at| selected.set(Some(at))),
        palette: Signal::derive(move || {
            Some(state.question().palette(&draft.read(), true)).filter(|it| !it.is_empty() && !is_committed.get())
        }),
        place: Callback::new(place),
    };
    let (task, detail) = (question.task(), question.task_detail());
    let headline =
        Signal::derive(
            move || if is_committed.get() { "The design that you committed.".to_owned() } else { task.clone() },
        );
    let detail = Signal::derive(move || match is_committed.get() {
        true => "The review rates it as it is here. You repair it under Faults.".to_owned(),
        false => detail.clone(),
    });
    view! {
        <div class="replay-main has-board">
            {head(headline, detail, ().into_any())}
            {sheet(state, controls, || ().into_any())}
            {move || price(state.question().price(&draft.read()), state.question().budget)}
        </div>
    }
    .into_any()
}

/// A dot for each node, and an empty one for each that the budget has left. Those beyond it are marked.
pub(super) fn price(Price { groups, total, note, is_over }: Price, budget: Option<u32>) -> AnyView {
    let count: u32 = groups.iter().map(|it| it.0).sum();
    let dots = |numbers: std::ops::Range<u32>| {
        numbers.map(|at| view! { <i class:is-over=budget.is_some_and(|it| at >= it)></i> }).collect_view()
    };
    let mut first = 0;
    let group = |(nodes, label): (u32, String)| {
        let shown = first..first + if count <= DOTS_MAX { nodes } else { 0 };
        first = shown.end;
        view! { <li style=("--nodes", nodes.to_string())><span>{dots(shown)}</span> {label}</li> }
    };
    let left = budget.map(|budget| {
        let left = budget.saturating_sub(count);
        view! { <li class="budget" style=("--nodes", left.to_string())><span>{dots(0..left)}</span> <b>{format!("Budget: {budget}")}</b></li> }
    });
    view! {
        <div class="node-price" class:is-over=is_over>
            <p role="status"><small>"Price"</small> " " <strong>{total}</strong> " " <small>{note}</small></p>
            <ul>{groups.into_iter().map(group).collect_view()} {left}</ul>
        </div>
    }
    .into_any()
}

/// The options of one choice, in the attempt's order.
fn options(state: State, choice: usize, selected: Selected) -> AnyView {
    let (question, draft, is_committed) = (state.question(), use_draft(state), use_is_committed(state));
    let it = &question.choices[choice];
    let row = |option: u8| {
        let (about, is_on) =
            (&it.options[usize::from(option)], Signal::derive(move || draft.read().options[choice] == Some(option)));
        let pick = move || {
            selected.set(Some(choice));
            edit(state, |draft| draft.options[choice] = Some(option));
        };
        radio("option".to_owned(), about.id.clone(), about.label.clone(), about.means.clone(), is_on, pick)
    };
    let rows = question.option_order(choice, state.saved.read_untracked().seed).into_iter().map(row).collect_view();
    let next = move || {
        let at = state.question().unset(&draft.read()).into_iter().find(|at| *at != choice)?;
        let label = format!("Next choice: {}", state.question().choices[at].label);
        draft.read().options[choice].map(|_| button(label, "go quiet next-choice", move || selected.set(Some(at))))
    };
    view! {
        <div class="titled"><h2 id="choice">{it.label.clone()}</h2> <small>{it.slot.meaning()}</small></div>
        <fieldset class="radios" class:are-numbers=it.counts.is_some() aria-labelledby="choice" disabled=is_committed>{rows}</fieldset>
        {next}
    }
    .into_any()
}

/// What to do while no choice is selected.
fn guidance(state: State) -> &'static str {
    let (question, saved) = (state.question(), state.saved.read());
    match (question.complete(&saved.draft), question.opening) {
        _ if saved.submitted.is_some() => "Select a setting on the diagram to read what it means.",
        (Ok(_), Some(Opening::Start)) => {
            "Select a setting on the diagram to change it. Commit when you would sign off on this design."
        }
        (Ok(_), _) => "Select a setting on the diagram to change it, or commit.",
        (Err(_), _) => {
            "Add parts from the palette, and set their choices. After you commit, you predict what each fault does to your design. If little breaks, you also judge a colleague’s changes."
        }
    }
}

/// The panel's content: the prompt, the selected choice or the notes, help, and Commit.
pub(super) fn panel(state: State, selected: Selected, clock: Signal<String>) -> AnyView {
    let (current, draft, is_committed) = (use_current(state, selected), use_draft(state), use_is_committed(state));
    let (shows_notes, hint) = (RwSignal::new(false), RwSignal::new(None::<String>));
    let design = Memo::new(move |_| state.question().complete(&draft.read()));
    let label = Signal::derive(move || match design.get() {
        _ if is_committed.get() => "Next: Faults".to_owned(),
        Ok(_) => "Commit".to_owned(),
        Err(missing) => format!("Commit · {missing}"),
    });
    let commit = move || {
        state.save(|attempt| attempt.submitted = attempt.submitted.take().or(design.get_untracked().ok()));
        state.go_to(Part::Faults);
    };
    let give = move |kind: Kind| match (kind, design.get_untracked()) {
        (Kind::Hint, _) => {
            let (mut hints, given) =
                (state.question().design_hints(), state.saved.read_untracked().help.hints as usize);
            hint.set(Some(hints.swap_remove(given % hints.len())));
            state.save(|attempt| attempt.help.hints = attempt.help.hints.saturating_add(1));
        }
        (Kind::Preview, Ok(design)) => {
            state.save(|attempt| attempt.help.previews = attempt.help.previews.saturating_add(1));
            state.watch(Shown::new(design, 0), View::Stage { goes_on: false });
        }
        (Kind::Preview, Err(missing)) => hint.set(Some(format!("Only a complete design can run: {missing}."))),
    };
    let cost = move |kind: Kind| match kind {
        Kind::Hint => (!state.saved.read().help.is_any()).then_some("A hint rules out staff level."),
        Kind::Preview => design
            .read()
            .is_ok()
            .then_some("A preview rules out staff level, and costs the points of each fault that you watch."),
    };
    let asks_for_notes = Memo::new(move |_| design.read().is_ok() && !shows_notes.get() && !state.is_exercise());
    let open_notes = move || {
        shows_notes.set(true);
        state.is_raised.set(true);
        request_animation_frame(|| focus("own-api"));
    };
    let content = move || match (shows_notes.get(), current.get()) {
        (true, _) => notes::fields(state),
        (_, Some(choice)) => {
            view! { <section class="slot-choices">{untrack(|| options(state, choice, selected))}</section> }.into_any()
        }
        (_, None) => {
            view! { <section class="slot-choices"><p class="quiet">{move || guidance(state)}</p></section> }.into_any()
        }
    };
    view! {
        <div>
            <section class="brief">{titled(state.progress.question().title.clone(), clock)} {prompt(state)}</section>
            {help::hint_section(move || hint.get().map(|text| interviewer(view! { <p>{text}</p> }.into_any())))}
            {content}
            {move || asks_for_notes.get().then(|| view! { <section>{button("Write your API and data model", "go quiet to-api", open_notes)}</section> })}
        </div>
        <footer>
            {move || (!is_committed.get()).then(|| help::row(state, cost, give))}
            {notes::buttons(state, shows_notes, "Question")}
            <span id="next">{main_button(label, Signal::derive(move || design.read().is_ok()), commit)}</span>
        </footer>
    }
    .into_any()
}
