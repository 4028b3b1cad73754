//! Keyboard input while something on the stage has the focus. Every drag has an equivalent here.

use leptos::prelude::*;
use netsplit_sim::base::{Endpoint, NodeId};
use netsplit_view::layout::{Direction, Point};
use web_sys::KeyboardEvent;

use super::gestures::Gestures;
use super::placing::Placing;
use super::zoom;
use crate::ui::interventions;
use crate::ui::lab::{Lab, Selected};
use crate::ui::playback::shortcut;

/// How far an arrow moves a grabbed node, in pixels; with Shift, less.
const STEP: f32 = 16.0;
const SMALL_STEP: f32 = 4.0;

/// Handles a key that was pressed on the stage.
pub(super) fn pressed(lab: Lab, placing: Placing, gestures: Gestures, event: &KeyboardEvent) {
    if event.ctrl_key() || event.alt_key() || event.meta_key() {
        return;
    }
    let key = event.key();
    let is_used = match gestures.moving.get_untracked() {
        Some(who) if gestures.is_on_map() => travel(lab, placing, gestures, who, &key, event.shift_key()),
        Some(Endpoint::Client(_)) => false,
        Some(Endpoint::Node(node)) => carry(lab, placing, gestures, node, &key, event.shift_key()),
        None => {
            zoom::pressed(lab, gestures, &key, event.shift_key())
                || shortcut(lab, &key)
                || go(lab, placing, gestures, &key)
        }
    };
    if is_used {
        event.prevent_default();
        event.stop_propagation();
    }
}

/// Keys while a node is grabbed.
fn carry(lab: Lab, placing: Placing, gestures: Gestures, node: NodeId, key: &str, is_small: bool) -> bool {
    let step = if is_small { SMALL_STEP } else { STEP };
    let by = match key {
        "ArrowLeft" => Point::new(-step, 0.0),
        "ArrowRight" => Point::new(step, 0.0),
        "ArrowUp" => Point::new(0.0, -step),
        "ArrowDown" => Point::new(0.0, step),
        "Enter" | " " => {
            gestures.moving.set(None);
            lab.spoken.set(format!("{node} released"));
            return true;
        }
        "Escape" => {
            gestures.moving.set(None);
            lab.places.update(|places| places.retain(|(other, ..)| *other != node));
            lab.spoken.set(format!("{node} is back where it was"));
            return true;
        }
        _ => return false,
    };
    let layout = placing.now();
    if let Some(place) = layout.node(node) {
        let (to, size) = (place.centre.plus(by), layout.size);
        gestures.carry(node, to);
        let share = |part: f32, whole: f32| (100.0 * part / whole.max(1.0)) as i32;
        lab.spoken.set(format!("{node} moved to {} %, {} %", share(to.x, size.width), share(to.y, size.height)));
    }
    true
}

/// Keys while somebody is carried over the map: arrows go from region to region, with Shift anywhere.
fn travel(lab: Lab, placing: Placing, gestures: Gestures, who: Endpoint, key: &str, is_free: bool) -> bool {
    let (way, by) = match key {
        "ArrowLeft" => (Direction::Left, Point::new(-STEP, 0.0)),
        "ArrowRight" => (Direction::Right, Point::new(STEP, 0.0)),
        "ArrowUp" => (Direction::Up, Point::new(0.0, -STEP)),
        "ArrowDown" => (Direction::Down, Point::new(0.0, STEP)),
        "Enter" | " " => {
            gestures.moving.set(None);
            gestures.put_down();
            return true;
        }
        "Escape" => {
            gestures.moving.set(None);
            placing.held.set(None);
            lab.spoken.set("Move cancelled".to_owned());
            return true;
        }
        _ => return false,
    };
    if let Some(aim) = gestures.hop(who, way, is_free.then_some(by)) {
        let frame = lab.frame.get_untracked();
        let far = frame.map.as_ref().map(|map| map.told(who, &placing.trips.get_untracked())).unwrap_or_default();
        lab.spoken.set(format!("{}: {far}", aim.site.name));
    }
    true
}

/// Handles the keys that move the focus from one element to another, and those that act on the focused one.
fn go(lab: Lab, placing: Placing, gestures: Gestures, key: &str) -> bool {
    let Some(here) = focused(gestures, lab) else { return false };
    let node = match here {
        Selected::Node(node) => node,
        Selected::Link(Endpoint::Node(from), _) => from,
        Selected::Client(_) | Selected::Link(..) | Selected::Message(_) | Selected::Operation(_) => NodeId(1),
    };
    let next = match key {
        "ArrowLeft" => placing.now().next_node(node, Direction::Left).map(Selected::Node),
        "ArrowRight" => placing.now().next_node(node, Direction::Right).map(Selected::Node),
        "ArrowUp" => placing.now().next_node(node, Direction::Up).map(Selected::Node),
        "ArrowDown" => placing.now().next_node(node, Direction::Down).or_else_client(lab),
        "Home" => Some(Selected::Node(NodeId(1))),
        "End" => lab.frame.read_untracked().nodes.last().map(|node| Selected::Node(node.id)),
        "[" => neighbour(lab, here, node, false),
        "]" => neighbour(lab, here, node, true),
        " " => return act(lab, gestures, here),
        "Enter" => return open(gestures, here),
        "Escape" => return close(lab, gestures),
        _ => return false,
    };
    if let Some(next) = next {
        focus_on(lab, next);
    }
    true
}

/// With the arrow keys, the clients come below the lowest node.
trait OrClient {
    fn or_else_client(self, lab: Lab) -> Option<Selected>;
}

impl OrClient for Option<NodeId> {
    fn or_else_client(self, lab: Lab) -> Option<Selected> {
        let client = || lab.frame.read_untracked().clients.first().map(|client| Selected::Client(client.id));
        self.map(Selected::Node).or_else(client)
    }
}

fn focused(gestures: Gestures, lab: Lab) -> Option<Selected> {
    let nodes = lab.frame.read_untracked().nodes.len();
    let is_stop = |on: &Selected| untrack(|| gestures.is_stop(*on));
    let all_nodes = (1..=nodes as u8).map(|node| Selected::Node(NodeId(node)));
    let frame = lab.frame.get_untracked();
    let links = frame.links.iter().map(|link| Selected::Link(link.from, link.to));
    let clients = frame.clients.iter().map(|client| Selected::Client(client.id));
    all_nodes.chain(links).chain(clients).find(is_stop)
}

/// The next or the previous link of a node.
fn neighbour(lab: Lab, here: Selected, node: NodeId, is_next: bool) -> Option<Selected> {
    let frame = lab.frame.get_untracked();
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

/// Space cuts or heals a link, and opens the menu of anything else.
fn act(lab: Lab, gestures: Gestures, here: Selected) -> bool {
    match here {
        Selected::Link(from, to) => {
            lab.selected.set(Some(here));
            interventions::toggle_link(lab, from, to);
            true
        }
        Selected::Node(_) | Selected::Client(_) => open(gestures, here),
        Selected::Message(_) | Selected::Operation(_) => false,
    }
}

fn open(gestures: Gestures, here: Selected) -> bool {
    gestures.anchor(here).map(|_| gestures.open_menu(here)).is_some()
}

fn close(lab: Lab, gestures: Gestures) -> bool {
    let was_open = gestures.menu.get_untracked().is_some();
    gestures.menu.set(None);
    if !was_open {
        lab.selected.set(None);
    }
    true
}

/// Moves the keyboard focus to an element of the stage.
pub(crate) fn focus_on(lab: Lab, on: Selected) {
    let prefix = lab.prefix;
    let id = match on {
        Selected::Node(node) => format!("{prefix}node-{node}"),
        Selected::Client(client) => format!("{prefix}client-{client}"),
        Selected::Link(from, to) => format!("{prefix}link-{from}-{to}"),
        Selected::Message(_) | Selected::Operation(_) => return,
    };
    use wasm_bindgen::JsCast;
    if let Some(element) = document().get_element_by_id(&id) {
        let _ = element.unchecked_into::<web_sys::SvgElement>().focus();
    }
}
