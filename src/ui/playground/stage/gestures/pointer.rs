//! Follows the pointer from a press to its release. Where the press starts decides which gesture it becomes.

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_view::layout::{Point, StageHit};
use web_sys::PointerEvent;

use super::{Gesture, Gestures, hit_to_selection};
use crate::ui::playground::stage::links::link_selection;

/// A press becomes a drag after this many pixels.
const DRAG_THRESHOLD: f32 = 4.0;
/// The same for a finger, which wobbles during a tap.
const TOUCH_DRAG_THRESHOLD: f32 = 8.0;

/// How far from a link a finger still hits it, in pixels.
const TOUCH_REACH: f32 = 22.0;

/// How far the heal handle must be dragged for the two sides of a partition to meet, in pixels.
const HEAL_DRAG_DISTANCE: f32 = 90.0;

impl Gestures {
    /// Starts a press, or a drag of the handle that heals a partition. For a touch, also starts the long-press timer.
    pub(in crate::ui::playground::stage) fn on_pointer_down(self, event: &PointerEvent) {
        if event.button() != 0 || !event.is_primary() {
            return;
        }
        self.ignores_next_click.set_value(false);
        let at = self.pointer_position(event);
        let layout = self.layout_state.current();
        if layout.heal_handle.is_some_and(|(handle, radius)| handle.distance(at) <= radius) && self.allows(Tool::Heal) {
            return self.gesture.set(Gesture::Healing(at));
        }
        let on = if is_touch(event) { layout.hit_test_within(at, TOUCH_REACH) } else { layout.hit_test(at) };
        // A press that dismisses a menu must not cut a link that happens to be there.
        let dismisses = self.menu.get_untracked().is_some() && matches!(on, Some(StageHit::Link(..)));
        self.ignores_next_click.set_value(dismisses);
        let on = on.filter(|_| !dismisses);
        self.gesture.set(Gesture::Pressing { at, on });
        if is_touch(event) {
            self.start_long_press_timer(on);
        }
    }

    /// Continues the current gesture (dragging, panning, healing or cutting links), or updates what is hovered.
    pub(in crate::ui::playground::stage) fn on_pointer_move(self, event: &PointerEvent) {
        let at = self.pointer_position(event);
        let gesture = self.gesture.get_untracked();
        match gesture {
            Gesture::Idle => self.hover((!is_touch(event)).then_some(at)),
            Gesture::Pressing { at: from, on } => {
                if from.distance(at) > if is_touch(event) { TOUCH_DRAG_THRESHOLD } else { DRAG_THRESHOLD } {
                    self.begin_drag((from, at), on, event.shift_key());
                    self.capture(event);
                }
            }
            Gesture::Dragging { node, offset } => self.hold_node(node, at.plus(offset)),
            Gesture::DraggingOnMap { who, offset } => self.drag_on_map(who, at.plus(offset)),
            Gesture::Panning(from) => self.pan(from, at),
            Gesture::Healing(from) if from.distance(at) > DRAG_THRESHOLD => {
                self.capture(event);
                self.layout_state.preview_heal(from.distance(at) / HEAL_DRAG_DISTANCE);
            }
            Gesture::Healing(_) => {}
            Gesture::Cutting(_) => self.gesture.update(|gesture| {
                if let Gesture::Cutting(points) = gesture {
                    points.push(at);
                }
            }),
        }
    }

    /// Completes the current gesture: selects, drops a node, heals the partition, or cuts the links that were crossed.
    pub(in crate::ui::playground::stage) fn on_pointer_up(self, event: &PointerEvent) {
        let gesture = self.gesture.get_untracked();
        self.gesture.set(Gesture::Idle);
        self.press_generation.update_value(|presses| *presses += 1);
        match gesture {
            Gesture::Idle => {}
            Gesture::Pressing { at, .. } if self.try_select_message(at) => self.ignores_next_click.set_value(true),
            Gesture::Pressing { at, on: None } => {
                self.menu.set(None);
                if let Some(who) = self.moving.get_untracked() {
                    self.moving.set(None);
                    self.move_to_click(who, at);
                } else {
                    self.run_state.selected.set(None);
                }
            }
            Gesture::Pressing { on: Some(StageHit::Link(from, to)), .. } => {
                // The layout's hit test reaches further than the link's element. Over the stage's background, the browser sends
                // the link no click.
                if event.target().is_some_and(|target| self.is_background(&target)) {
                    self.ignores_next_click.set_value(true);
                    self.press(link_selection(from, to));
                }
            }
            Gesture::Pressing { .. } => {}
            Gesture::Panning(_) => self.ignores_next_click.set_value(true),
            Gesture::Healing(from) => {
                let far = from.distance(self.pointer_position(event));
                if far > 0.6 * HEAL_DRAG_DISTANCE {
                    self.heal();
                } else if far > DRAG_THRESHOLD {
                    self.layout_state.preview_heal(0.0);
                }
                // Without a drag, the click that follows heals the partition.
                self.ignores_next_click.set_value(far > DRAG_THRESHOLD);
            }
            Gesture::Dragging { node, offset } => {
                self.ignores_next_click.set_value(true);
                self.hold_node(node, self.pointer_position(event).plus(offset));
                self.drop_node();
            }
            Gesture::DraggingOnMap { who, offset } => {
                self.ignores_next_click.set_value(true);
                self.drag_on_map(who, self.pointer_position(event).plus(offset));
                self.drop_on_map();
            }
            Gesture::Cutting(points) => {
                self.ignores_next_click.set_value(true);
                self.cut(&points);
            }
        }
    }

    /// Turns a press at `from` on the element `on`, now moved to `at`, into a drag: moving a node or client, panning
    /// (with Shift) or cutting links.
    fn begin_drag(self, (from, at): (Point, Point), on: Option<StageHit>, is_shifted: bool) {
        self.press_generation.update_value(|presses| *presses += 1);
        self.menu.set(None);
        self.moving.set(None);
        self.hover(None);
        let carried = self.draggable_on_map(on);
        if let Some((who, middle)) = carried.zip(on.and_then(|on| self.anchor(hit_to_selection(on)))) {
            return self.gesture.set(Gesture::DraggingOnMap { who, offset: middle.minus(from) });
        }
        match on {
            Some(StageHit::Node(node)) => {
                let centre = self.layout_state.current().node(node).map_or(from, |place| place.centre);
                self.gesture.set(Gesture::Dragging { node, offset: centre.minus(from) });
                self.hold_node(node, at.plus(centre.minus(from)));
            }
            _ if is_shifted => self.gesture.set(Gesture::Panning(at)),
            _ => self.gesture.set(Gesture::Cutting(vec![from, at])),
        }
    }

    /// Captures the pointer, so that a drag continues outside the diagram's SVG element.
    fn capture(self, event: &PointerEvent) {
        if let Some(svg) = self.svg.get_untracked() {
            let _ = svg.set_pointer_capture(event.pointer_id());
        }
    }

    /// Whether an event's target is the diagram's `<svg>` element itself, rather than something drawn in it.
    fn is_background(self, target: &web_sys::EventTarget) -> bool {
        use wasm_bindgen::JsCast;
        target.dyn_ref::<web_sys::Element>().is_some_and(|element| element.tag_name() == "svg")
    }
}

/// Whether an event comes from a finger.
fn is_touch(event: &PointerEvent) -> bool {
    event.pointer_type() == "touch"
}
