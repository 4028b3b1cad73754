//! A learner's guess on a person's card. It flies from the choices into the empty slot of the answer, moves aside while the run goes
//! on, and is confirmed there or pushed out.

use leptos::prelude::*;
use netsplit_sim::base::ClientId;
use netsplit_view::layout::{ClientPlace, Rect};
use netsplit_view::lessons::guess::Fate;

use super::placing::Placing;
use crate::ui::lab::use_lab;
use crate::ui::text_width::Ruler;

/// The size of its letters, and its height.
const LETTERS: f32 = 13.0;
const HEIGHT: f32 = 22.0;

/// Nothing while no question is about this person.
#[component]
pub(super) fn GuessOnCard(client: ClientId, card: Memo<Rect>, slot_of_answer: Memo<Rect>) -> impl IntoView {
    let (lab, placing) = (use_lab(), expect_context::<Placing>());
    let guess = Memo::new(move |_| lab.guided.guesses.read().iter().find(|it| it.client == client).cloned());
    let fate = Memo::new(move |_| guess.read().as_ref().map(|it| it.fate));
    let words = Memo::new(move |_| guess.read().as_ref().map(|it| it.words.clone()));
    let label = Memo::new(move |_| match (words.get().unwrap_or_default(), fate.get()) {
        (words, _) if words.is_empty() => "?".to_owned(),
        (words, Some(Fate::Asked)) => format!("{words}?"),
        (words, Some(Fate::Confirmed)) => format!("✓ you: {words}"),
        (words, _) => format!("you: {words}"),
    });
    let width = move || (Ruler(LETTERS).bold(&label.read()) + 16.0).max(slot_of_answer.get().width.min(44.0));
    // Aside, and where the slot is too small, it hangs on an edge of the card that has room, if one has.
    let corner = move || {
        let (card, slot, stage) = (card.get(), slot_of_answer.get(), placing.size.get());
        if fate.get() == Some(Fate::Asked) && slot.x + width() <= card.right() {
            return Some((slot.x, (slot.centre().y - HEIGHT / 2.0).min(stage.height - HEIGHT).max(0.0)));
        }
        let (x, width) = (card.right() - width() - 8.0, width());
        let is_free = |&(x, y): &(f32, f32)| {
            let covers = |other: &ClientPlace| {
                other.client != client && other.card.overlaps(Rect { x, y, width, height: HEIGHT })
            };
            y >= 0.0 && y + HEIGHT <= stage.height && !placing.layout.read().clients.iter().any(covers)
        };
        [(x, card.bottom() - 4.0), (x, card.y - HEIGHT + 4.0)].into_iter().find(is_free)
    };
    let place = move || corner().map(|(x, y)| format!("translate({x:.1}px, {y:.1}px)"));
    // Made anew for each choice, so that it flies each time.
    let pill = move || {
        let is_chosen = !words.get()?.is_empty();
        let ((x, y), stage) = (untrack(corner)?, placing.size.get_untracked());
        let from = format!("translate({:.0}px, {:.0}px)", stage.width / 2.0 - x, stage.height + 3.0 * HEIGHT - y);
        Some(view! {
            <g class:flies=is_chosen && fate.get_untracked() == Some(Fate::Asked) style=("--from", from)>
                <rect width=width height=HEIGHT rx=HEIGHT / 2.0></rect>
                <text x=move || width() / 2.0 y=HEIGHT / 2.0 + 0.35 * LETTERS>{label}</text>
            </g>
        })
    };
    // The lesson says the same in words, beside its question.
    view! {
        <Show when=move || fate.get().is_some() && corner().is_some()>
            <g class=move || format!("guess {}", fate.get().map_or("", Fate::class)) style:transform=place aria-hidden="true">{pill}</g>
        </Show>
    }
}
