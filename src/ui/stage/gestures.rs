//! Pointer input on the stage: clicks, dragging nodes, cutting links. Owns the state of the pointer and which element has the
//! focus; where a press starts decides what it does, so there are no modes.

mod map_drag;
mod node_drag;
mod press;

use leptos::prelude::*;
use leptos::svg::Svg;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::{Endpoint, NodeId};
use netsplit_sim::sim::Command;
use netsplit_view::layout::{Point, Rect, StageHit, polyline};
use netsplit_view::network_edits::cut_along;
use web_sys::{MouseEvent, PointerEvent, WheelEvent};

use super::hints::Hint;
use super::layout_state::LayoutState;
use super::zoom::{self, Zoom};
use crate::ui::embed::use_scene;
use crate::ui::run_state::{RunState, Selected};
use crate::ui::story::actions::resume;

/// A press becomes a drag after this many pixels.
const DRAG_THRESHOLD: f32 = 4.0;
/// The same for a finger, which wobbles during a tap.
const TOUCH_DRAG_THRESHOLD: f32 = 8.0;

/// How far from a link a finger still hits it, in pixels.
const TOUCH_REACH: f32 = 22.0;

/// How far the heal handle must be dragged for the two sides of a partition to meet, in pixels.
const HEAL_DRAG_DISTANCE: f32 = 90.0;

/// The distance of a menu from the window's edges, in pixels.
pub(crate) const MENU_MARGIN: f32 = 8.0;

/// What the pointer is doing.
#[derive(Clone, Debug, Default, PartialEq)]
enum Gesture {
    #[default]
    Idle,
    /// It is down, and has not moved far.
    Pressing { at: Point, on: Option<StageHit> },
    /// It drags a node; the offset is from the pointer to the node's centre.
    Dragging { node: NodeId, offset: Point },
    /// It drags a node or client over the map; the offset is from the pointer to that element's centre.
    DraggingOnMap { who: Endpoint, offset: Point },
    /// It drags the heal handle from this point, pushing the sides of a partition together.
    Healing(Point),
    /// It cuts links along these points.
    Cutting(Vec<Point>),
    /// It pans the enlarged stage; where it was last, in pixels of the layout.
    Panning(Point),
}

/// The context menu that is open.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct OpenMenu {
    /// The node, link or client that the menu belongs to.
    pub(crate) target: Selected,
    pub(crate) page: MenuPage,
}

/// What a context menu lists.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum MenuPage {
    Actions,
    /// The regions of the map to which its element can move.
    Regions,
    /// The links of its node.
    Links,
}

/// The input state of the stage (the cluster diagram): the gesture in progress, the focus, the zoom and the open menu.
#[derive(Clone, Copy)]
pub(crate) struct Gestures {
    run_state: RunState,
    layout_state: LayoutState,
    svg: NodeRef<Svg>,
    gesture: RwSignal<Gesture>,
    /// Whether to ignore the next click, since it ends a drag or a long press.
    ignores_next_click: StoredValue<bool>,
    /// Incremented when a press ends or becomes a drag, which cancels the timeout of the long press.
    press_generation: StoredValue<u32>,
    /// The only element of the stage that is a tab stop; the first node if `None`.
    focus: RwSignal<Option<Selected>>,
    /// Whether the stage is embedded in another page.
    is_embedded: bool,
    /// The link under the mouse pointer.
    pub(super) hovered_link: RwSignal<Option<Selected>>,
    /// Where the mouse pointer was last over a link.
    pub(super) pointer: RwSignal<Point>,
    /// The gestures that the user has made, whose hints are no longer needed.
    pub(super) used_hints: RwSignal<Vec<Hint>>,
    pub(super) zoom: RwSignal<Zoom>,
    pub(crate) menu: RwSignal<Option<OpenMenu>>,
    /// The node or client that is being moved with the arrow keys or to the next click.
    pub(crate) moving: RwSignal<Option<Endpoint>>,
}

impl Gestures {
    pub(crate) fn new(run_state: RunState, placing: LayoutState, svg: NodeRef<Svg>) -> Gestures {
        let focus = RwSignal::new(None);
        // What had the focus may not exist in another scenario, which would leave the stage without a tab stop.
        Effect::new(move |_| {
            run_state.tracked_scenario();
            focus.set(None);
        });
        Gestures {
            run_state,
            layout_state: placing,
            svg,
            gesture: RwSignal::new(Gesture::Idle),
            ignores_next_click: StoredValue::new(false),
            press_generation: StoredValue::new(0),
            focus,
            is_embedded: use_scene().is_some(),
            hovered_link: RwSignal::new(None),
            pointer: RwSignal::new(Point::default()),
            used_hints: RwSignal::new(Vec::new()),
            zoom: RwSignal::new(Zoom::default()),
            menu: RwSignal::new(None),
            moving: RwSignal::new(None),
        }
    }

    /// The CSS class of the mouse cursor, which shows what a press would do.
    pub(super) fn cursor_class(self) -> &'static str {
        let is_over_message = self.run_state.hovered.get().is_some();
        match *self.gesture.read() {
            Gesture::Cutting(_) => "cutting",
            Gesture::Dragging { .. } | Gesture::DraggingOnMap { .. } | Gesture::Panning(_) => "holding",
            _ if is_over_message && !self.run_state.status.with(|clock| clock.is_playing) => "takes",
            _ if self.hovered_link.get().is_some() || self.moving.get().is_some() => "points",
            _ if self.run_state.allows(Tool::Knife) => "knife",
            _ => "",
        }
    }

    /// The SVG path along which links are being cut.
    pub(super) fn stroke_path(self) -> String {
        let gesture = self.gesture.read();
        let Gesture::Cutting(points) = &*gesture else { return String::new() };
        polyline(points)
    }

    /// Starts a press, or a drag of the handle that heals a partition. For a touch, also starts the long-press timer.
    pub(super) fn on_pointer_down(self, event: &PointerEvent) {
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
    pub(super) fn on_pointer_move(self, event: &PointerEvent) {
        let at = self.pointer_position(event);
        let gesture = self.gesture.get_untracked();
        match gesture {
            Gesture::Idle => self.hover(Some(at).filter(|_| !is_touch(event))),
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

    /// Records the message and the link under the pointer, which is at `at` or has left.
    pub(super) fn hover(self, at: Option<Point>) {
        let message = at.and_then(|at| self.message_at(at));
        if self.run_state.hovered.get_untracked() != message {
            self.run_state.hovered.set(message);
        }
        let is_free = self.moving.get_untracked().is_none()
            && (message.is_none() || self.run_state.status.with_untracked(|clock| clock.is_playing));
        let hit = at.filter(|_| is_free).and_then(|at| self.layout_state.current().hit_test(at));
        let link = hit.filter(|hit| matches!(hit, StageHit::Link(..))).map(hit_to_selection);
        if self.hovered_link.get_untracked() != link {
            self.hovered_link.set(link);
        }
        if let Some(at) = at.filter(|_| link.is_some()) {
            self.pointer.set(at);
        }
    }

    /// Completes the current gesture: selects, drops a node, heals the partition, or cuts the links that were crossed.
    pub(super) fn on_pointer_up(self, event: &PointerEvent) {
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
                    self.press(super::links::link_selection(from, to));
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

    /// Cuts the links that a stroke has crossed.
    fn cut(self, stroke: &[Point]) {
        let (frame, layout) = (self.run_state.frame.get_untracked(), self.layout_state.current());
        // A lesson may allow the stroke without allowing partitions.
        let is_free = self.run_state.guided.allowed_tools.read_untracked().is_none();
        match cut_along(&frame, &layout, stroke, is_free) {
            Some(command) => {
                self.apply(&command);
                self.mark_used(Hint::Cut);
            }
            None => self.run_state.announcement.set("You didn’t cross a link".to_owned()),
        }
    }

    /// Applies the command for a gesture. On the home page, the run then plays on to show what follows.
    pub(super) fn apply(self, command: &Command) {
        self.run_state.apply(command);
        if self.run_state.is_home.get_untracked() {
            resume(self.run_state);
        }
    }

    /// Records that the user has made a gesture, which also answers a lesson's hint.
    fn mark_used(self, hint: Hint) {
        let is_cued = hint != Hint::Move || self.can_move_on_map();
        self.used_hints.update(|used| {
            used.retain(|other| *other != hint);
            used.extend([hint].into_iter().chain(is_cued.then_some(Hint::Cue)));
        });
    }

    /// Whether the user may use a tool. Untracked.
    fn allows(self, tool: Tool) -> bool {
        untrack(|| self.run_state.allows(tool))
    }

    /// Heals the partition on a click on the handle, unless the click ends a drag.
    pub(super) fn click_handle(self) {
        if self.ignores_next_click.get_value() { self.ignores_next_click.set_value(false) } else { self.heal() }
    }

    /// Heals every link.
    pub(super) fn heal(self) {
        self.apply(&Command::HealAll);
    }

    /// Selects the message under the pointer if the run is paused, and returns whether it did. During playback, a press
    /// is meant for the link underneath.
    fn try_select_message(self, at: Point) -> bool {
        let is_playing = self.run_state.status.with_untracked(|clock| clock.is_playing);
        if is_playing || self.moving.get_untracked().is_some() {
            return false;
        }
        let message = self.message_at(at);
        if let Some(message) = message {
            self.menu.set(None);
            self.run_state.selected.set(Some(Selected::Message(message)));
        }
        message.is_some()
    }

    /// The message at a point, unless a node or a client covers it.
    fn message_at(self, at: Point) -> Option<netsplit_sim::base::RecordId> {
        let layout = self.layout_state.current();
        let is_covered = matches!(layout.hit_test(at), Some(StageHit::Node(_) | StageHit::Client(_)));
        if is_covered { None } else { super::messages::message_at(self.run_state, &layout, at) }
    }

    /// Lets Escape cancel a gesture wherever the focus is.
    pub(super) fn listen_for_escape(self) {
        let listener = window_event_listener(leptos::ev::keydown, move |event| self.cancel_on_escape(&event));
        on_cleanup(move || listener.remove());
    }

    /// Abandons the gesture in progress if the key is Escape.
    pub(super) fn cancel_on_escape(self, event: &web_sys::KeyboardEvent) {
        if event.key() == "Escape" && *self.gesture.read_untracked() != Gesture::Idle {
            event.prevent_default();
            self.ignores_next_click.set_value(true);
            self.cancel();
        }
    }

    /// Abandons the current gesture or move, on Escape or because the browser has taken over the pointer to scroll.
    pub(super) fn cancel(self) {
        self.press_generation.update_value(|presses| *presses += 1);
        if matches!(self.gesture.get_untracked(), Gesture::Healing(_)) {
            self.layout_state.preview_heal(0.0);
        }
        self.gesture.set(Gesture::Idle);
        self.moving.set(None);
        self.layout_state.map_drag.set(None);
        self.layout_state.held_node.set(None);
    }

    /// Zooms the cluster diagram around the pointer when the wheel is turned with Ctrl held.
    pub(super) fn on_wheel(self, event: &WheelEvent) {
        zoom::on_wheel(self.zoom, event, self.pointer_position(event), self.size());
    }

    /// The width and height of the cluster diagram in pixels, before zooming.
    pub(super) fn size(self) -> (f32, f32) {
        let size = self.layout_state.size.get_untracked();
        (size.width, size.height)
    }

    /// Clears `is_dragging` once effects have run, so that later layouts are animated again.
    fn resume_animation_soon(self) {
        let placing = self.layout_state;
        set_timeout(
            move || {
                placing.is_dragging.try_update_value(|is_in_hand| *is_in_hand = false);
            },
            std::time::Duration::ZERO,
        );
    }

    /// The centre of a node, client or link in the layout.
    pub(crate) fn anchor(self, on: Selected) -> Option<Point> {
        let layout = self.layout_state.current();
        match on {
            Selected::Node(node) => layout.node(node).map(|place| place.centre),
            Selected::Client(client) => layout.client(client).map(|place| place.card.centre()),
            Selected::Link(Endpoint::Node(from), Endpoint::Node(to)) => layout.link(from, to).map(|link| link.middle()),
            Selected::Link(from, to) => {
                let curve = layout.client_curve(from.client().or(to.client())?, from.node().or(to.node())?)?;
                Some(curve.point_at(0.5))
            }
            Selected::Message(_) | Selected::Operation(_) => None,
        }
    }

    /// Where a point of the layout appears after zooming, in pixels from the stage's corner.
    pub(crate) fn on_screen(self, point: Point) -> Point {
        point.minus(self.zoom.get_untracked().corner).times(self.screen_scale())
    }

    /// The pixels on screen per pixel of the layout. Apart from the zoom, embeds and slides enlarge the whole stage.
    fn screen_scale(self) -> f32 {
        let shown = self.svg.get_untracked().map_or(0.0, |svg| svg.get_bounding_client_rect().width() as f32);
        Some(shown / self.size().0).filter(|scale| scale.is_normal()).unwrap_or(1.0)
    }

    /// The area available to a menu (the window minus a margin) and the area of the stage (the cluster diagram), in
    /// pixels from the stage's corner.
    pub(crate) fn window_and_stage_rects(self) -> (Rect, Rect) {
        let size = self.layout_state.size.get_untracked();
        let stage = Rect::new(0.0, 0.0, size.width, size.height);
        let Some(svg) = self.svg.get_untracked() else { return (stage, stage) };
        let corner = self.on_screen(Point::default());
        let rect = svg.get_bounding_client_rect();
        let (left, top) = (rect.x() as f32 - corner.x, rect.y() as f32 - corner.y);
        let length = |length: Result<wasm_bindgen::JsValue, wasm_bindgen::JsValue>, or: f32| {
            length.ok().and_then(|length| length.as_f64()).map_or(or, |length| length as f32)
        };
        let (width, height) =
            (length(window().inner_width(), size.width), length(window().inner_height(), size.height));
        let room =
            Rect::new(MENU_MARGIN - left, MENU_MARGIN - top, width - 2.0 * MENU_MARGIN, height - 2.0 * MENU_MARGIN);
        (room, stage)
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

    /// Pans the zoomed diagram so that the point grabbed at `from` stays under the pointer, which is now at `at`.
    fn pan(self, from: Point, at: Point) {
        let size = self.size();
        self.zoom.update(|zoom| *zoom = zoom.panned(at.minus(from).times(zoom.scale), size));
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

    /// The pointer's position in layout coordinates.
    fn pointer_position(self, event: &MouseEvent) -> Point {
        let Some(svg) = self.svg.get_untracked() else { return Point::default() };
        let rect = svg.get_bounding_client_rect();
        let scale = f64::from(self.screen_scale());
        let along = |client: i32, edge: f64| ((f64::from(client) - edge) / scale) as f32;
        Point::new(along(event.client_x(), rect.x()), along(event.client_y(), rect.y()))
    }
}

/// Whether an event comes from a finger.
fn is_touch(event: &PointerEvent) -> bool {
    event.pointer_type() == "touch"
}

/// Converts the node, client or link that a hit test found to a selection.
fn hit_to_selection(hit: StageHit) -> Selected {
    match hit {
        StageHit::Node(node) => Selected::Node(node),
        StageHit::Client(client) => Selected::Client(client),
        StageHit::Link(from, to) => super::links::link_selection(from, to),
    }
}
