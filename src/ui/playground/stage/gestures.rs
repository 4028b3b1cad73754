//! The state of the input on the stage: the gesture in progress, the focus and the open menu. There are no modes. The
//! submodules each handle one kind of input.

mod coordinates;
mod hover;
mod map_drag;
mod network;
mod node_drag;
mod pointer;
pub(super) mod press;

use leptos::prelude::*;
use leptos::svg::Svg;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::{Endpoint, NodeId};
use netsplit_view::layout::{Point, StageHit, polyline};
use netsplit_view::stage::layout_input::SideChanges;

use super::hints::Hint;
use super::layout_state::LayoutState;
use super::zoom::Zoom;
use crate::ui::playground::embedded::is_embedded;
use crate::ui::playground::run_state::{RunState, Selected};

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
    /// The drops across a tear, which move back when their command is undone.
    side_changes: StoredValue<SideChanges>,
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
    /// Creates the stage's idle input state, whose focus is cleared if a new scenario may lack its element.
    pub(crate) fn new(run_state: RunState, placing: LayoutState, svg: NodeRef<Svg>) -> Gestures {
        let focus = RwSignal::new(None);
        // What had the focus may not exist in another scenario, which would leave the stage without a tab stop.
        Effect::new(move |_| {
            let nodes = run_state.tracked_scenario().map_or(0, |it| it.world.nodes);
            if !matches!(focus.get_untracked(), Some(Selected::Node(node)) if node.0 <= nodes) {
                focus.set(None);
            }
        });
        let gesture = RwSignal::new(Gesture::Idle);
        Effect::new(move |_| run_state.main().is_blade_down.set_value(matches!(*gesture.read(), Gesture::Cutting(_))));
        on_cleanup(move || {
            run_state.is_blade_down.try_set_value(false);
        });
        Gestures {
            run_state,
            layout_state: placing,
            svg,
            gesture,
            ignores_next_click: StoredValue::new(false),
            press_generation: StoredValue::new(0),
            focus,
            side_changes: node_drag::follow_side_changes(run_state),
            is_embedded: is_embedded(),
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

    /// Looks at the stroke that is being drawn, if there is one that may cut links. Tracked.
    pub(super) fn with_stroke<T>(self, look: impl FnOnce(&[Point]) -> Option<T>) -> Option<T> {
        let gesture = self.gesture.read();
        let Gesture::Cutting(points) = &*gesture else { return None };
        self.allows(Tool::Knife).then(|| look(points)).flatten()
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
}

/// Converts the node, client or link that a hit test found to a selection.
fn hit_to_selection(hit: StageHit) -> Selected {
    match hit {
        StageHit::Node(node) => Selected::Node(node),
        StageHit::Client(client) => Selected::Client(client),
        StageHit::Link(from, to) => super::links::link_selection(from, to),
    }
}
