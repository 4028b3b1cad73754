//! Keyboard input while something on the stage has the focus. Every drag has an equivalent here.

use leptos::prelude::*;
use netsplit_sim::base::{Endpoint, NodeId};
use netsplit_view::layout::{Direction, Point};
use web_sys::KeyboardEvent;

use super::gestures::Gestures;
use super::layout_state::LayoutState;
use super::zoom;
use crate::ui::playground::playback::handle_shortcut;
use crate::ui::playground::run_state::{RunState, Selected};

/// How far an arrow moves a grabbed node, in pixels; with Shift, less.
const STEP: f32 = 16.0;
/// How far an arrow key with Shift moves a grabbed node, in pixels.
const SMALL_STEP: f32 = 4.0;

/// Handles a key pressed in the cluster diagram: moves a grabbed node, zooms, controls playback or moves the focus.
pub(super) fn on_key_down(run_state: RunState, placing: LayoutState, gestures: Gestures, event: &KeyboardEvent) {
    if event.ctrl_key() || event.alt_key() || event.meta_key() {
        return;
    }
    // The key stops here if it is used, before the window's listener could cancel a drag.
    gestures.cancel_on_escape(event);
    let key = event.key();
    let is_used = match gestures.moving.get_untracked() {
        Some(who) if gestures.can_move_on_map() => {
            handle_map_move_key(run_state, placing, gestures, who, &key, event.shift_key())
        }
        Some(Endpoint::Client(_)) => false,
        Some(Endpoint::Node(node)) => handle_node_move_key(run_state, placing, gestures, node, &key, event.shift_key()),
        None => {
            zoom::handle_key(run_state, gestures, &key, event.shift_key())
                || handle_shortcut(run_state, &key)
                || handle_focus_key(run_state, placing, gestures, &key)
        }
    };
    if is_used {
        event.prevent_default();
        event.stop_propagation();
    }
}

/// Handles a key while a node is grabbed: arrows move it (less with `is_small`), Enter drops it and Escape puts it back.
/// Returns whether the key was used.
fn handle_node_move_key(
    run_state: RunState,
    placing: LayoutState,
    gestures: Gestures,
    node: NodeId,
    key: &str,
    is_small: bool,
) -> bool {
    let step = if is_small { SMALL_STEP } else { STEP };
    let by = match key {
        "ArrowLeft" => Point::new(-step, 0.0),
        "ArrowRight" => Point::new(step, 0.0),
        "ArrowUp" => Point::new(0.0, -step),
        "ArrowDown" => Point::new(0.0, step),
        "Enter" | " " => {
            gestures.moving.set(None);
            run_state.announcement.set(format!("{node} released"));
            gestures.drop_node();
            return true;
        }
        "Escape" => {
            gestures.cancel();
            run_state.announcement.set(format!("{node} is back where it was"));
            return true;
        }
        // The focus must not leave with the node still in hand.
        "Tab" => {
            gestures.cancel();
            return false;
        }
        _ => return false,
    };
    let layout = placing.current();
    if let Some(place) = layout.node(node) {
        let from = placing.held_node.get_untracked().map_or(place.centre, |(_, at)| at);
        let (to, size) = (from.plus(by), layout.size);
        gestures.hold_node(node, to);
        let share = |part: f32, whole: f32| (100.0 * part / whole.max(1.0)) as i32;
        run_state.announcement.set(format!(
            "{node} moved to {}%, {}%",
            share(to.x, size.width),
            share(to.y, size.height)
        ));
    }
    true
}

/// Handles a key while a node or client is being moved on the map, and returns whether it was used. Arrows go from
/// region to region, or anywhere with Shift (`is_free`).
fn handle_map_move_key(
    run_state: RunState,
    placing: LayoutState,
    gestures: Gestures,
    who: Endpoint,
    key: &str,
    is_free: bool,
) -> bool {
    let (way, by) = match key {
        "ArrowLeft" => (Direction::Left, Point::new(-STEP, 0.0)),
        "ArrowRight" => (Direction::Right, Point::new(STEP, 0.0)),
        "ArrowUp" => (Direction::Up, Point::new(0.0, -STEP)),
        "ArrowDown" => (Direction::Down, Point::new(0.0, STEP)),
        "Enter" | " " => {
            gestures.moving.set(None);
            gestures.drop_on_map();
            return true;
        }
        "Escape" => {
            gestures.cancel();
            run_state.announcement.set("Move cancelled".to_owned());
            return true;
        }
        _ => return false,
    };
    if let Some(aim) = gestures.drag_by_key(who, way, is_free.then_some(by)) {
        let frame = run_state.frame.get_untracked();
        let far = frame
            .map
            .as_ref()
            .map(|map| map.accessible_summary(who, &placing.round_trips.get_untracked()))
            .unwrap_or_default();
        run_state.announcement.set(format!("{}: {far}", aim.site.name));
    }
    true
}

/// Handles the keys that move the focus from one element to another, and those that act on the focused one.
fn handle_focus_key(run_state: RunState, placing: LayoutState, gestures: Gestures, key: &str) -> bool {
    let here = untrack(|| gestures.focused());
    let node = match here {
        Selected::Node(node) => node,
        Selected::Link(Endpoint::Node(from), _) => from,
        Selected::Client(_) | Selected::Link(..) | Selected::Message(_) | Selected::Operation(_) => NodeId(1),
    };
    let next = match key {
        "ArrowLeft" => placing.current().next_node(node, Direction::Left).map(Selected::Node),
        "ArrowRight" => placing.current().next_node(node, Direction::Right).map(Selected::Node),
        "ArrowUp" => placing.current().next_node(node, Direction::Up).map(Selected::Node),
        "ArrowDown" => placing.current().next_node(node, Direction::Down).or_else_client(run_state),
        "Home" => Some(Selected::Node(NodeId(1))),
        "End" => run_state.frame.read_untracked().nodes.last().map(|node| Selected::Node(node.id)),
        "[" => adjacent_link(run_state, here, node, false),
        "]" => adjacent_link(run_state, here, node, true),
        " " if matches!(here, Selected::Link(..)) => {
            gestures.press(here);
            None
        }
        " " | "Enter" => {
            gestures.open_menu(here);
            None
        }
        "Escape" => return dismiss(run_state, gestures),
        _ => return false,
    };
    if let Some(next) = next {
        focus_on(run_state, next);
    }
    true
}

/// An extension trait that lets the down arrow move the focus from the lowest node to the first client.
trait OrClient {
    /// Selects this node or, if there is none, the first client.
    fn or_else_client(self, run_state: RunState) -> Option<Selected>;
}

impl OrClient for Option<NodeId> {
    fn or_else_client(self, run_state: RunState) -> Option<Selected> {
        let client = || run_state.frame.read_untracked().clients.first().map(|client| Selected::Client(client.id));
        self.map(Selected::Node).or_else(client)
    }
}

/// The next or previous link of `node` after the focused element `here`, wrapping around.
fn adjacent_link(run_state: RunState, here: Selected, node: NodeId, is_next: bool) -> Option<Selected> {
    let frame = run_state.frame.get_untracked();
    let own: Vec<Selected> = frame
        .links
        .iter()
        .filter(|link| link.from == node.into() || link.to == node.into())
        .map(|link| Selected::Link(link.from, link.to))
        .collect();
    let count = own.len();
    let at = own.iter().position(|link| *link == here);
    let next = match (at, is_next) {
        (None, true) => 0,
        (None, false) => count.checked_sub(1)?,
        (Some(at), true) => (at + 1) % count,
        (Some(at), false) => (at + count - 1) % count,
    };
    own.get(next).copied()
}

/// Closes the menu, or clears the selection if no menu is open.
fn dismiss(run_state: RunState, gestures: Gestures) -> bool {
    let was_open = gestures.menu.get_untracked().is_some();
    gestures.menu.set(None);
    if !was_open {
        run_state.selected.set(None);
    }
    true
}

/// Moves the keyboard focus to a node, client or link in the cluster diagram.
pub(crate) fn focus_on(run_state: RunState, on: Selected) {
    let prefix = run_state.id_prefix;
    let id = match on {
        Selected::Node(node) => format!("{prefix}node-{node}"),
        Selected::Client(client) => format!("{prefix}client-{client}"),
        Selected::Link(from, to) => format!("{prefix}link-{from}-{to}"),
        Selected::Message(_) | Selected::Operation(_) => return,
    };
    use wasm_bindgen::JsCast;
    // The call is by name, so it also works on a client's card, which is HTML.
    if let Some(element) = document().get_element_by_id(&id) {
        let _ = element.unchecked_into::<web_sys::SvgElement>().focus();
    }
}
