//! A learner's prediction on a client's card. It flies into the empty place of the outcome, moves to the card's edge
//! while the run plays, and is then marked correct or pushed out.

use leptos::prelude::*;
use netsplit_sim::base::ClientId;
use netsplit_view::client_cards::CardShape;
use netsplit_view::lessons::prediction::PredictionStatus;

use crate::ui::run_state::use_run_state;

/// The narrowest card on which "acknowledged?" fits, in pixels.
const MIN_WIDTH_FOR_FULL_WORD: f32 = 140.0;

/// The predicted outcome on a client's card; empty while no question concerns this client.
pub(super) fn prediction_badge(client: ClientId, room: Memo<(CardShape, f32, bool)>) -> AnyView {
    let run_state = use_run_state();
    let badge = move || {
        let predictions = run_state.guided.predictions.read();
        let prediction = predictions.iter().find(|it| it.client == client)?;
        let has_room = prediction.status == PredictionStatus::Asked && room.get().1 >= MIN_WIDTH_FOR_FULL_WORD;
        let words = if prediction.is_ack && !has_room { "ok" } else { &prediction.text };
        let label = match prediction.status {
            _ if words.is_empty() => "?".to_owned(),
            PredictionStatus::Asked => format!("{words}?"),
            PredictionStatus::Correct => format!("✓ you: {words}"),
            PredictionStatus::Pending | PredictionStatus::Incorrect => format!("you: {words}"),
        };
        let class = format!("guess {}{}", prediction.status.class(), if words.is_empty() { "" } else { " chosen" });
        // The lesson says the same in words, beside its question.
        Some(view! { <span class=class aria-hidden="true">{label}</span> })
    };
    badge.into_any()
}
