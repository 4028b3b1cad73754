//! The design as it runs: a card for each slot of the request path, and the records below them.

use std::sync::Arc;

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_interview::design::stage::{Card, ShardTile, Stage, Store};
use netsplit_interview::design::{Run, Slot, left_margin};

use super::board::bypass;
use super::pieces::{button, head, phrase, picture, strip, verdict};
use super::player::timeline;
use super::state::{State, View};
use crate::ui::kit::element_size::use_size;
use crate::ui::kit::icon::Icon;
use crate::ui::pages::load::drawing;

/// The main column that plays the design's run: a headline, the request path and the timeline.
pub(super) fn column(state: State) -> AnyView {
    let (sheet, plot) = (NodeRef::<Div>::new(), NodeRef::<Div>::new());
    let ([width, _], [plot_width, plot_height]) = (use_size(sheet), use_size(plot));
    let wanted = Memo::new(move |_| {
        let shown = state.shown()?;
        state.runner.get_first(&state.question().key(&shown.design, shown.trial, shown.load)).ok()
    });
    // The last run stays in place while the next one is simulated.
    let run = Memo::new(move |last: Option<&Option<Arc<Run>>>| wanted.get().or_else(|| last?.clone()));
    let progress = move || if wanted.read().is_some() { state.player.progress.get() } else { 0.0 };
    let moment = Memo::new(move |_| run.get().map(|run| (run.index_at(progress()), run)));
    let stage = Memo::new(move |_| {
        moment.get().filter(|_| width.get() > 0.0).map(|(index, run)| run.stage(index, width.get()))
    });
    let chart = Memo::new(move |_| match moment.get().filter(|_| plot_width.get() > 0.0) {
        Some((index, run)) => run.chart(index, plot_width.get(), plot_height.get()),
        None => Default::default(),
    });
    Effect::new(move |_| {
        if let (View::Stage { goes_on: true }, 1.0..) = (state.view.get(), progress()) {
            state.show(View::Outcome);
        }
    });
    let headline = Memo::new(move |_| match stage.read().as_ref().filter(|_| wanted.read().is_some()) {
        Some(stage) => stage.headline.clone(),
        None => "Simulating the design …".to_owned(),
    });
    let detail = Signal::derive(move || run.get().map(|run| run.detail()).unwrap_or_default());
    let seconds = move || wanted.get().map(|run| run.screen_seconds());
    let margins = Signal::derive(move || [left_margin(plot_width.get()), 0.0]);
    let outcome = move || {
        (!state.replays_cost_run()).then(|| button("See the outcome", "go quiet", move || state.show(View::Outcome)))
    };
    view! {
        <div class="replay-main">
            {head(headline.into(), detail, outcome.into_any())}
            <div class="request-path" node_ref=sheet class:is-waiting=move || wanted.read().is_none()>{move || stage.get().map(sheet_view)}</div>
            {timeline(state, seconds, plot, drawing::picture(chart, [plot_width, plot_height]).into_any(), margins)}
            <p class="unseen" role="status">{move || (progress() >= 1.0).then(|| headline.get())}</p>
        </div>
    }
    .into_any()
}

/// One frame of the stage: the connected cards of the request path and the data store, with the records below.
fn sheet_view(stage: Stage) -> AnyView {
    let is_narrow = stage.is_narrow;
    let wire = |flow: String| view! { <div class="link-to"><b>{flow}</b></div> };
    let count = stage.cards.len();
    let cards = stage.cards.into_iter().enumerate().map(|(at, card)| {
        view! { {card_view(card)} {wire(if at + 1 == count { stage.flow.clone() } else { String::new() })} }
    });
    let verdicts = stage.verdicts.into_iter().map(|(it, text)| verdict(it, text));
    view! {
        <div class="slots" class:is-narrow=is_narrow>{cards.collect_view()} {store_view(stage.store)}</div>
        <div class="records">
            <div><p>{phrase(stage.caption)}</p> {verdicts.collect_view()}</div>
            {strip(stage.strip)}
        </div>
    }
    .into_any()
}

/// The header of a slot's card: the slot's name, a subtitle, and two texts for its corner.
fn card_head(slot: Slot, subtitle: String, [first, second]: [String; 2]) -> AnyView {
    view! { <header><h2>{slot.meaning()}</h2> <span>{subtitle}</span> <b>{first}</b> <small>{second}</small></header> }
        .into_any()
}

/// The card of one part in the request path.
fn card_view(card: Card) -> AnyView {
    view! {
        <div class=format!("slot {}{}", card.slot.word(), if card.is_down { " is-down" } else { "" }) style=("--width", format!("{}px", card.width as u32))>
            {card_head(card.slot, card.subtitle, card.corner)}
            {card.picture.map(picture)}
            <footer><strong>{card.figure}</strong> {card.notes.into_iter().map(|note| view! { <p>{phrase(note)}</p> }).collect_view()}</footer>
            {card.bypass.map(bypass)}
        </div>
    }
    .into_any()
}

/// The data store's card: a tile for each shard, and any migration.
fn store_view(store: Store) -> AnyView {
    let tile = |ShardTile { picture: nodes, name, state, is_row }| {
        view! { <div class="tile" class:is-row=is_row>{picture(nodes)} <p><b>{name}</b><span>{phrase(state)}</span></p></div> }.into_any()
    };
    let mut tiles: Vec<AnyView> = store.tiles.into_iter().map(tile).collect();
    if let Some(migration) = store.migration {
        tiles.insert(
            1,
            view! { <div class="slot migration"><Icon name="down" /> <p>{phrase(migration)}</p></div> }.into_any(),
        );
    }
    view! {
        <div class="slot store" style=("--width", format!("{}px", store.width as u32))>
            {card_head(Slot::Store, store.subtitle, [String::new(), store.corner])}
            <div class="tiles" style=("--columns", store.columns.to_string())>{tiles}</div>
        </div>
    }
    .into_any()
}
