//! The links between nodes. Each is a button that cuts or heals it, with a wide stroke that is easy to hit.

use leptos::prelude::*;
use netsplit_sim::base::{Endpoint, NodeId};
use netsplit_view::layout::LinkLayout;
use netsplit_view::stage::{LinkFrame, LinkState};

use super::gestures::Gestures;
use super::layout_state::LayoutState;
use crate::ui::lessons::is_link_marked;
use crate::ui::run_state::{RunState, Selected, use_run_state};

/// All links between nodes.
#[component]
pub(super) fn Links() -> impl IntoView {
    let run_state = use_run_state();
    let ends = Memo::new(move |_| {
        let frame = run_state.frame.read();
        frame.links.iter().filter_map(|link| link.from.node().zip(link.to.node())).collect::<Vec<(NodeId, NodeId)>>()
    });
    view! {
        <g role="list" aria-label="Links">
            <For each=move || ends.get() key=|ends| *ends children=|(from, to)| view! { <Link from to /> } />
        </g>
    }
}

/// Draws the link between two nodes, styled by its state, as a button that cuts or heals it.
#[component]
fn Link(from: NodeId, to: NodeId) -> impl IntoView {
    let (run_state, placing, gestures) =
        (use_run_state(), expect_context::<LayoutState>(), expect_context::<Gestures>());
    let which = Selected::Link(from.into(), to.into());
    let frame = Memo::new(move |_| run_state.frame.read().link(from.into(), to.into()).cloned());
    let place = Memo::new(move |_| placing.layout.read().link(from, to).copied());
    let state = Memo::new(move |_| frame.read().as_ref().map_or(LinkState::Up, |link| link.state));
    let name = move || {
        let frame = frame.read();
        let link = frame.as_ref()?;
        Some(format!("{}. {}", link.accessible_name, if link.state == LinkState::Cut { "Heal" } else { "Cut" }))
    };
    let is_selected = Memo::new(move |_| run_state.selected.get() == Some(which));
    // In a large cluster, show a link only while it matters, or it would hide the others. Also hide links that the
    // protocol never uses.
    let is_idle = Memo::new(move |_| {
        let is_quiet = place.read().as_ref().is_some_and(|place| place.is_hidden);
        let is_unused = run_state.frame.read().lock.as_ref().is_some_and(|lock| !lock.nodes_communicate(from, to));
        (is_quiet || is_unused) && !is_selected.get() && !is_busy(run_state, from.into(), to.into())
    });
    let class = move || {
        let idle = if is_idle.get() { " idle" } else { "" };
        let is_dim = frame.read().as_ref().is_some_and(|link| link.is_hidden);
        let selected = if is_selected.get() { " selected" } else { "" };
        let marked = if is_link_marked(run_state, from.into(), to.into()) { " marked" } else { "" };
        format!("{}{selected}{marked}{idle}{}", state.get().class(), if is_dim { " dim" } else { "" })
    };
    let line = Memo::new(move |_| place.read().as_ref().map(LinkLayout::path));
    let way = move || place.get().zip(frame.get()).and_then(|(place, frame)| arrow(&place, &frame));
    let ends = move || {
        place
            .read()
            .as_ref()
            .and_then(LinkLayout::loose_ends)
            .map(|ends| ends.map(|at| view! { <circle class="end" cx=at.x cy=at.y r="5"></circle> }))
    };
    view! {
        <g role="listitem" class=class>
            <g
                id=format!("{}link-{from}-{to}", run_state.id_prefix)
                role="button"
                aria-label=name
                tabindex=move || if gestures.is_tab_stop(which) { "0" } else { "-1" }
                on:focus=move |_| gestures.focus(which)
                on:click=move |event| gestures.click(which, &event)
            >
                <path class="hit" d=line></path>
                <path class="ring" d=line></path>
                <path class="wire" d=line></path>
                <path class="way" d=way></path>
                {ends}
            </g>
        </g>
    }
}

/// Whether a message other than a heartbeat is on a link.
fn is_busy(run_state: RunState, one: Endpoint, other: Endpoint) -> bool {
    let joins = |from: Endpoint, to: Endpoint| (from, to) == (one, other) || (from, to) == (other, one);
    run_state.traffic.read().in_flight.iter().any(|mover| mover.is_foreground && joins(mover.from, mover.to))
}

/// An arrowhead in the middle of a link that passes messages one way only.
fn arrow(place: &LinkLayout, frame: &LinkFrame) -> Option<String> {
    let (from, to) = if frame.passes_forward { (place.start, place.end) } else { (place.end, place.start) };
    let (way, tip) = (to.minus(from).unit(), from.towards(to, 0.56));
    let side = way.perpendicular().times(7.0);
    let base = tip.minus(way.times(13.0));
    let (one, other) = (base.plus(side), base.minus(side));
    (frame.state == LinkState::OneWay)
        .then(|| format!("M{:.1} {:.1}L{:.1} {:.1}L{:.1} {:.1}", one.x, one.y, tip.x, tip.y, other.x, other.y))
}

/// A link as a selection, with its ends in the order in which frames name them.
pub(crate) fn link_selection(one: Endpoint, other: Endpoint) -> Selected {
    if one <= other { Selected::Link(one, other) } else { Selected::Link(other, one) }
}
