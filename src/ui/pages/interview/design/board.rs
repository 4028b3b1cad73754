//! The board: a card for each part with its settings, and the palette. Designing and predicting both use it.

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_interview::design::board::{Action, BoardCard, BoardSetting, PaletteItem, Piece, Tile};
use netsplit_interview::design::{Draft, Slot};

use super::pieces::picture;
use super::state::State;
use crate::ui::kit::element_size::use_size;

/// What is on a board, and what selecting something on it does.
#[derive(Clone, Copy)]
pub(super) struct Controls {
    pub(super) draft: Signal<Draft>,
    /// The trial whose faults are announced.
    pub(super) trial: Signal<Option<usize>>,
    pub(super) selected: Signal<Option<usize>>,
    /// The choice that is the answer to the second question.
    pub(super) blamed: Signal<Option<usize>>,
    /// The choices that someone has changed.
    pub(super) marked: Signal<Vec<usize>>,
    pub(super) select: Callback<usize>,
    /// What is in the palette. `None` shows `otherwise` in its place.
    pub(super) palette: Signal<Option<Vec<PaletteItem>>>,
    pub(super) place: Callback<Piece>,
}

/// The sheet with the request path, above the palette or `otherwise`.
pub(super) fn sheet(
    state: State,
    controls: Controls,
    otherwise: impl Fn() -> AnyView + Send + Sync + 'static,
) -> AnyView {
    let (element, dragged) = (NodeRef::<Div>::new(), RwSignal::new(None::<Piece>));
    let [width, _] = use_size(element);
    let board = Memo::new(move |_| match width.get() {
        0.0 => Default::default(),
        width => state.question().board(&controls.draft.read(), controls.trial.get(), width),
    });
    let cards = move || {
        let cards = board.get().cards.into_iter().enumerate();
        cards
            .map(|(at, it)| view! { {(at > 0).then(|| view! { <div class="link-to"></div> })} {card(it, controls)} })
            .collect_view()
    };
    let drop = move |event: web_sys::DragEvent| {
        event.prevent_default();
        dragged.try_update(Option::take).flatten().into_iter().for_each(|piece| controls.place.run(piece));
    };
    let below = move || controls.palette.get().map_or_else(&otherwise, |items| palette(items, controls, dragged));
    view! {
        <div class="request-path design-board" node_ref=element class:is-narrow=move || board.read().is_narrow>
            <div class="slots" class:is-narrow=move || board.read().is_narrow class:awaits-part=move || dragged.read().is_some()
                on:dragover=move |event| if dragged.read_untracked().is_some() { event.prevent_default() } on:drop=drop>{cards}</div>
            {below}
        </div>
    }
    .into_any()
}

fn card(it: BoardCard, controls: Controls) -> AnyView {
    let label = |text: String| view! { <b class="coming-fault">{text}</b> };
    // Over a shard that the fault spares, the label would seem to be about that one.
    let is_local = it.tiles.iter().any(|it| it.is_struck) && it.tiles.iter().any(|it| !it.is_struck);
    let (mut local, general) = if is_local { (it.fault, None) } else { (None, it.fault) };
    let tile = move |Tile { picture: nodes, is_struck }| {
        let fault = local.take_if(|_| is_struck).map(label);
        view! { <div class="tile" class:is-struck=is_struck>{fault} {picture(nodes)}</div> }
    };
    let row = |row: Vec<BoardSetting>| view! { <div class="settings-row">{row.into_iter().map(|it| setting(it, controls)).collect_view()}</div> };
    let has_tiles = !it.tiles.is_empty();
    let symbol = (it.slot == Slot::Cache).then(|| view! { <div class="tile symbol">{icon(Slot::Cache, false)}</div> });
    view! {
        <section class=format!("part-card {}", it.slot.word()) style=("--width", format!("{}px", it.width as u32)) aria-label=it.slot.meaning()>
            <header><h2>{it.slot.meaning()}</h2> <span>{it.note}</span></header>
            <div class="tiles" class:has-pictures=has_tiles>
                {general.map(label)} {symbol} {it.tiles.into_iter().map(tile).collect_view()}
            </div>
            <b class="rate">{it.figure}</b> {it.is_scaled.then(|| view! { <small class="rate">"Scaled down"</small> })}
            {it.rows.into_iter().map(row).collect_view()}
            {it.bypass.map(bypass)}
        </section>
    }
    .into_any()
}

/// The way that reads take around a card.
pub(super) fn bypass(label: String) -> AnyView {
    view! { <p class="read-bypass"><span>{label}</span></p> }.into_any()
}

fn setting(BoardSetting { choice, label, value, width }: BoardSetting, controls: Controls) -> AnyView {
    let is_marked = move || controls.marked.read().contains(&choice);
    view! {
        <button type="button" class="setting-chip" class:is-unset=value.is_none() class:is-marked=is_marked data-choice=choice style=("--share", (width as u32).to_string())
            aria-pressed=move || (controls.selected.get() == Some(choice)).to_string() on:click=move |_| controls.select.run(choice)>
            <span>{label}</span> " " <b>{value.clone().unwrap_or("Choose…".to_owned())}</b>
            {move || is_marked().then(|| view! { <em>"Changed"</em> })}
            {move || (controls.blamed.get() == Some(choice)).then(|| view! { <i aria-hidden="true">"2"</i> })}
        </button>
    }
    .into_any()
}

fn icon(slot: Slot, is_replicated: bool) -> AnyView {
    let path = match (slot, is_replicated) {
        (Slot::Cache, _) => "M3 4h18v16H3zM3 9h18M8 14.5h8",
        (Slot::Queue, false) => "M2 7h20M2 17h20M8 10.5v3M13 10.5v3M18 10.5v3",
        (Slot::Queue, true) => "M3 3h18v4H3zM3 10h18v4H3zM3 17h18v4H3z",
        (Slot::Store, true) => {
            "M8 10c0-3 14-3 14 0v9c0 3-14 3-14 0zM8 10c0 3 14 3 14 0M16 5c0-3-14-3-14 0v9c0 1 1 1.5 3 2"
        }
        (Slot::Store, false) => "M4 5c0-3 16-3 16 0v14c0 3-16 3-16 0zM4 5c0 3 16 3 16 0M4 12c0 3 16 3 16 0",
        _ => "M2 12h7l5-7h8M9 12l5 7h8M9 12h13",
    };
    view! { <svg class="part-icon" viewBox="0 0 24 24" aria-hidden="true"><path d=path /></svg> }.into_any()
}

fn palette(items: Vec<PaletteItem>, controls: Controls, dragged: RwSignal<Option<Piece>>) -> AnyView {
    let item = |PaletteItem { piece, slot, name, nodes, action, is_replicated }| {
        let (verb, note, sign) = match action {
            Action::Add => ("Add", "", "+"),
            Action::Swap => ("Swap in", "Swap", "⇄"),
            Action::Remove => ("Remove", "Added", "−"),
        };
        view! {
            <li draggable=(action != Action::Remove).to_string() on:dragstart=move |_| dragged.set(Some(piece)) on:dragend=move |_| dragged.set(None)>
                <button type="button" class:is-added={action == Action::Remove} on:click=move |_| controls.place.run(piece)>
                    {icon(slot, is_replicated)} <span aria-hidden="true">{note} <i>{sign}</i></span>
                    <b><span class="unseen">{verb} " "</span>{name}</b> " " <small>{nodes}</small>
                </button>
            </li>
        }
    };
    let text = match items.is_empty() {
        true => " · there is none left to add. The cause is a setting on the diagram.",
        false => " · select or drag one, and it snaps into the path. You may not need them all.",
    };
    view! { <div class="palette"><p><b>"Parts"</b>{text}</p> <ul>{items.into_iter().map(item).collect_view()}</ul></div> }.into_any()
}
