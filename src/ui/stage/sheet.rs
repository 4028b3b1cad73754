//! The stage's background, drawn as a sheet of paper that a partition tears into pieces. Each piece has the colour of
//! its nodes' value. Also the handle that heals the partition.

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_view::layout::Layout;
use netsplit_view::stage::{Hue, LinkState, StageFrame};

use super::gestures::Gestures;
use super::layout_state::LayoutState;
use crate::ui::run_state::use_run_state;

/// The cluster diagram's background, drawn as a sheet of paper that a partition tears into one piece per side.
#[component]
pub(super) fn Sheet() -> impl IntoView {
    let placing = expect_context::<LayoutState>();
    // A new piece has its colour at once, and not that of the piece which was there before.
    let pieces = Memo::new(move |_| placing.layout.read().pieces.iter().map(|piece| piece.nodes).collect::<Vec<_>>());
    view! {
        <g class="sheet" aria-hidden="true">
            <For each=move || pieces.get() key=|nodes| *nodes children=|nodes| view! { <SheetPiece nodes /> } />
            <path class="span" d=move || {
                let spans = &placing.layout.read().bridge_lines;
                spans.iter().map(|(from, to)| format!("M{:.1} {:.1}L{:.1} {:.1}", from.x, from.y, to.x, to.y)).collect::<String>()
            }></path>
        </g>
    }
}

/// The background of one side of a partition.
#[component]
fn SheetPiece(nodes: NodeSet) -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let hue = Memo::new(move |_| common_hue(&run_state.frame.read(), nodes));
    let path = move || placing.layout.read().pieces.iter().find(|piece| piece.nodes == nodes).map(|piece| piece.path());
    view! { <path class=move || hue.get().class() d=path></path> }
}

/// The colour of the background under a node: that of the value shared by its side of the partition, or else neutral.
pub(super) fn hue_under_node(layout: &Layout, frame: &StageFrame, node: NodeId) -> Hue {
    let piece = layout.pieces.iter().find(|piece| piece.nodes.contains(node));
    piece.map_or(Hue::Neutral, |piece| common_hue(frame, piece.nodes))
}

/// The value colour that all these nodes share, or the neutral one if they disagree.
pub(super) fn common_hue(frame: &StageFrame, nodes: NodeSet) -> Hue {
    let mut hues = frame.nodes.iter().filter(|node| nodes.contains(node.id)).map(|node| node.disc.hue);
    let first = hues.next().unwrap_or_default();
    if hues.all(|hue| hue == first) { first } else { Hue::Neutral }
}

/// The round handle between the two sides of a partition. Clicking or dragging it heals the partition.
#[component]
pub(super) fn HealHandle() -> impl IntoView {
    let (run_state, placing, gestures) =
        (use_run_state(), expect_context::<LayoutState>(), expect_context::<Gestures>());
    let place = Memo::new(move |_| placing.layout.read().heal_handle.filter(|_| run_state.allows(Tool::Heal)));
    let is_there = Memo::new(move |_| {
        place.read().is_some() && run_state.frame.read().links.iter().any(|link| link.state == LinkState::Cut)
    });
    let at = move || {
        place.get().map(|(at, radius)| format!("translate({:.1} {:.1}) scale({:.3})", at.x, at.y, radius / 22.0))
    };
    // Two arrows that meet: across the tear.
    let turn = move || if placing.layout.read().is_tall { "rotate(90)" } else { "" };
    view! {
        <Show when=move || is_there.get()>
            <g
                class="handle"
                id=format!("{}handle", run_state.id_prefix)
                role="button"
                tabindex="0"
                aria-label="Mend the cable"
                transform=at
                on:click=move |event| {
                    event.stop_propagation();
                    gestures.click_handle();
                }
                on:keydown=move |event| {
                    if matches!(event.key().as_str(), "Enter" | " ") {
                        event.prevent_default();
                        event.stop_propagation();
                        gestures.heal();
                    }
                }
            >
                <title>"Mend the cable"</title>
                <circle class="ring" r="28"></circle>
                <circle class="ring-gap" r="25"></circle>
                <circle class="knob" r="22"></circle>
                <path transform=turn d="M-16 0h11m-5-5l5 5-5 5M16 0h-11m5-5l-5 5 5 5"></path>
            </g>
        </Show>
    }
}
