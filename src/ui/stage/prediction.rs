//! A learner's prediction on a client's card. It flies from the choices into the empty response slot, moves aside while
//! the run plays, and is then marked correct or pushed out.

use leptos::prelude::*;
use netsplit_sim::base::ClientId;
use netsplit_view::layout::{ClientLayout, Rect};
use netsplit_view::lessons::prediction::PredictionStatus;

use super::layout_state::LayoutState;
use crate::ui::run_state::use_run_state;
use crate::ui::text_width::Ruler;

/// The font size of the badge that shows a learner's prediction on a client's card, in pixels.
const FONT_SIZE: f32 = 13.0;
/// The height of the badge that shows a learner's prediction on a client's card, in pixels.
const BADGE_HEIGHT: f32 = 22.0;

/// The predicted response on a client's card; empty while no question concerns this client.
#[component]
pub(super) fn PredictionBadge(client: ClientId, card: Memo<Rect>, slot_of_answer: Memo<Rect>) -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let prediction =
        Memo::new(move |_| run_state.guided.predictions.read().iter().find(|it| it.client == client).cloned());
    let outcome = Memo::new(move |_| prediction.read().as_ref().map(|it| it.status));
    let words = Memo::new(move |_| prediction.read().as_ref().map(|it| it.text.clone()));
    let label = Memo::new(move |_| match (words.get().unwrap_or_default(), outcome.get()) {
        (words, _) if words.is_empty() => "?".to_owned(),
        (words, Some(PredictionStatus::Asked)) => format!("{words}?"),
        (words, Some(PredictionStatus::Correct)) => format!("✓ you: {words}"),
        (words, _) => format!("you: {words}"),
    });
    let width = move || (Ruler(FONT_SIZE).bold_width(&label.read()) + 16.0).max(slot_of_answer.get().width.min(44.0));
    // Once it has moved aside, or if the slot is too small, the badge hangs from whichever edge of the card has room.
    let corner = move || {
        let (card, slot, stage) = (card.get(), slot_of_answer.get(), placing.size.get());
        if outcome.get() == Some(PredictionStatus::Asked) && slot.x + width() <= card.right() {
            return Some((slot.x, (slot.centre().y - BADGE_HEIGHT / 2.0).min(stage.height - BADGE_HEIGHT).max(0.0)));
        }
        let (x, width) = (card.right() - width() - 8.0, width());
        let is_free = |&(x, y): &(f32, f32)| {
            let covers = |other: &ClientLayout| {
                other.client != client && other.card.overlaps(Rect { x, y, width, height: BADGE_HEIGHT })
            };
            y >= 0.0 && y + BADGE_HEIGHT <= stage.height && !placing.layout.read().clients.iter().any(covers)
        };
        [(x, card.bottom() - 4.0), (x, card.y - BADGE_HEIGHT + 4.0)].into_iter().find(is_free)
    };
    let place = move || corner().map(|(x, y)| format!("translate({x:.1}px, {y:.1}px)"));
    // Made anew for each choice, so that it flies each time.
    let pill = move || {
        let is_chosen = !words.get()?.is_empty();
        let ((x, y), stage) = (untrack(corner)?, placing.size.get_untracked());
        let from = format!("translate({:.0}px, {:.0}px)", stage.width / 2.0 - x, stage.height + 3.0 * BADGE_HEIGHT - y);
        Some(view! {
            <g class:flies=is_chosen && outcome.get_untracked() == Some(PredictionStatus::Asked) style=("--from", from)>
                <rect width=width height=BADGE_HEIGHT rx=BADGE_HEIGHT / 2.0></rect>
                <text x=move || width() / 2.0 y=BADGE_HEIGHT / 2.0 + 0.35 * FONT_SIZE>{label}</text>
            </g>
        })
    };
    // The lesson says the same in words, beside its question.
    view! {
        <Show when=move || outcome.get().is_some() && corner().is_some()>
            <g class=move || format!("guess {}", outcome.get().map_or("", PredictionStatus::class)) style:transform=place aria-hidden="true">{pill}</g>
        </Show>
    }
}
