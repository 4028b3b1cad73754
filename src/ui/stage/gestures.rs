//! Pointer input on the stage: clicks, dragging nodes, cutting links. Owns the state of the pointer and which element has the
//! focus; what a click does to the run is in `interventions`.

mod carrying;
mod press;

use leptos::prelude::*;
use leptos::svg::Svg;
use netsplit_sim::base::{Endpoint, NodeId};
use netsplit_view::layout::{Hit, Point, Rect};
use web_sys::{MouseEvent, PointerEvent, WheelEvent};

use super::placing::Placing;
use super::zoom::{self, Zoom};
use crate::ui::details::Details;
use crate::ui::first_screen::story::go_on;
use crate::ui::interventions;
use crate::ui::lab::{Lab, Selected, Tool};

/// A press becomes a drag after this many pixels.
const SLOP: f32 = 6.0;

/// How far a drag on the handle pushes the halves of the sheet until they meet.
const FAR: f32 = 90.0;

/// The distance of a menu from the window's edges, in pixels.
pub(crate) const EDGE: f32 = 8.0;

/// What the pointer is doing.
#[derive(Clone, Debug, Default, PartialEq)]
enum Doing {
    #[default]
    Nothing,
    /// It is down, and has not moved far.
    Pressing { at: Point, on: Option<Hit> },
    /// It drags a node; the offset is from the pointer to the node's centre.
    Dragging { node: NodeId, offset: Point },
    /// It carries a server or a person over the map; the offset is to the middle of what it holds.
    Carrying { who: Endpoint, offset: Point },
    /// It pushes the halves of the torn sheet together, since it was pressed here.
    Pushing(Point),
    /// It cuts links along these points.
    Cutting(Vec<Point>),
    /// It pans the enlarged stage; where it was last, in pixels of the layout.
    Panning(Point),
}

/// An open menu.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Opened {
    /// The element that the menu belongs to.
    pub(crate) on: Selected,
    /// Whether it lists the regions to which its element can move.
    pub(crate) has_regions: bool,
}

#[derive(Clone, Copy)]
pub(crate) struct Gestures {
    lab: Lab,
    placing: Placing,
    svg: NodeRef<Svg>,
    doing: RwSignal<Doing>,
    /// Whether to ignore the next click, since it ends a drag or a long press.
    swallow: StoredValue<bool>,
    /// Incremented when a press ends or becomes a drag, which cancels the timeout of the long press.
    presses: StoredValue<u32>,
    /// The only element of the stage that is a tab stop; the first node if `None`.
    focus: RwSignal<Option<Selected>>,
    /// Only where the stage has a desk around it.
    details: Option<Details>,
    pub(super) zoom: RwSignal<Zoom>,
    pub(crate) menu: RwSignal<Option<Opened>>,
    /// Who is moved by keys, or to where the user clicks next.
    pub(crate) moving: RwSignal<Option<Endpoint>>,
}

impl Gestures {
    pub(crate) fn new(lab: Lab, placing: Placing, svg: NodeRef<Svg>) -> Gestures {
        Gestures {
            lab,
            placing,
            svg,
            doing: RwSignal::new(Doing::Nothing),
            swallow: StoredValue::new(false),
            presses: StoredValue::new(0),
            focus: RwSignal::new(None),
            details: use_context(),
            zoom: RwSignal::new(Zoom::default()),
            menu: RwSignal::new(None),
            moving: RwSignal::new(None),
        }
    }

    /// The CSS class for what a press would do: the knife cuts, and while the run is paused, a press selects the message under the pointer.
    pub(super) fn in_hand(self) -> &'static str {
        let takes = self.lab.hovered.get().is_some() && !self.lab.clock.with(|clock| clock.is_playing);
        match (self.is_cutting(), takes) {
            (true, _) => "knife",
            (false, true) => "takes",
            (false, false) => "",
        }
    }

    /// Whether the pointer cuts links.
    fn is_cutting(self) -> bool {
        matches!(&*self.doing.read(), Doing::Cutting(_)) || self.lab.tool.get() == Tool::Knife
    }

    /// The SVG path along which links are being cut.
    pub(super) fn stroke_path(self) -> String {
        let doing = self.doing.read();
        let Doing::Cutting(points) = &*doing else { return String::new() };
        let mut path = String::new();
        for (at, point) in points.iter().enumerate() {
            path += &format!("{}{:.1} {:.1}", if at == 0 { "M" } else { "L" }, point.x, point.y);
        }
        path
    }

    pub(super) fn down(self, event: &PointerEvent) {
        if event.button() != 0 || !event.is_primary() {
            return;
        }
        self.swallow.set_value(false);
        let at = self.point(event);
        let layout = self.placing.now();
        if layout.handle.is_some_and(|(handle, radius)| handle.distance(at) <= radius) && self.may_mend() {
            return self.doing.set(Doing::Pushing(at));
        }
        let on = layout.hit(at);
        self.doing.set(Doing::Pressing { at, on });
        if event.pointer_type() == "touch" {
            self.expect_long_press(on);
        }
    }

    pub(super) fn moved(self, event: &PointerEvent) {
        let at = self.point(event);
        let doing = self.doing.get_untracked();
        match doing {
            Doing::Nothing => self.hover(self.message_at(at)),
            Doing::Pressing { at: from, on } => {
                if from.distance(at) > SLOP {
                    self.begin_drag((from, at), on, event.shift_key());
                    self.capture(event);
                }
            }
            Doing::Dragging { node, offset } => self.carry(node, at.plus(offset)),
            Doing::Carrying { who, offset } => self.hold(who, at.plus(offset)),
            Doing::Panning(from) => self.pan(from, at),
            Doing::Pushing(from) if from.distance(at) > SLOP => {
                self.capture(event);
                self.placing.push(from.distance(at) / FAR);
            }
            Doing::Pushing(_) => {}
            Doing::Cutting(_) => self.doing.update(|doing| {
                if let Doing::Cutting(points) = doing {
                    points.push(at);
                }
            }),
        }
    }

    /// The pointer is over a message, or over none.
    pub(super) fn hover(self, message: Option<netsplit_sim::base::RecordId>) {
        if self.lab.hovered.get_untracked() != message {
            self.lab.hovered.set(message);
        }
    }

    pub(super) fn up(self, event: &PointerEvent) {
        let doing = self.doing.get_untracked();
        self.doing.set(Doing::Nothing);
        self.presses.update_value(|presses| *presses += 1);
        match doing {
            Doing::Nothing => {}
            Doing::Pressing { at, .. } if self.takes_message(at) => self.swallow.set_value(true),
            Doing::Pressing { at, on: None } => {
                self.menu.set(None);
                if let Some(who) = self.moving.get_untracked() {
                    self.moving.set(None);
                    self.put(who, at);
                } else {
                    self.lab.selected.set(None);
                }
            }
            Doing::Pressing { on: Some(Hit::Link(from, to)), .. } => {
                // The layout's hit test reaches further than the link's element. Over the stage's background, the browser sends
                // the link no click.
                if event.target().is_some_and(|target| self.is_ground(&target)) {
                    self.press(super::links::ordered(from, to));
                }
            }
            Doing::Pressing { .. } => {}
            Doing::Panning(_) => self.swallow.set_value(true),
            Doing::Pushing(from) => {
                let far = from.distance(self.point(event));
                if far > 0.6 * FAR {
                    self.mend();
                } else if far > SLOP {
                    self.placing.push(0.0);
                }
                // Without a drag, the click that follows mends.
                self.swallow.set_value(far > SLOP);
            }
            Doing::Dragging { node, offset } => {
                self.swallow.set_value(true);
                self.carry(node, self.point(event).plus(offset));
            }
            Doing::Carrying { who, offset } => {
                self.swallow.set_value(true);
                self.hold(who, self.point(event).plus(offset));
                self.put_down();
            }
            Doing::Cutting(points) => {
                self.swallow.set_value(true);
                interventions::cut_across(self.lab, self.placing, &points);
                if self.lab.is_plain.get_untracked() {
                    go_on(self.lab);
                }
            }
        }
    }

    /// Whether the user may mend what is cut.
    fn may_mend(self) -> bool {
        untrack(|| self.lab.allows(netsplit_session::lesson::Tool::Heal))
    }

    /// A click on the handle mends, unless it ends a drag.
    pub(super) fn click_handle(self) {
        if self.swallow.get_value() { self.swallow.set_value(false) } else { self.mend() }
    }

    /// Mends every wire, by the handle on the tear.
    pub(super) fn mend(self) {
        interventions::heal_all(self.lab);
        if self.lab.is_plain.get_untracked() {
            go_on(self.lab);
        }
    }

    /// While the run is paused, a press selects the message under the pointer. While messages move, the press is meant for the
    /// link below.
    fn takes_message(self, at: Point) -> bool {
        let is_playing = self.lab.clock.with_untracked(|clock| clock.is_playing);
        if is_playing || self.moving.get_untracked().is_some() {
            return false;
        }
        let message = self.message_at(at);
        if let Some(message) = message {
            self.menu.set(None);
            self.lab.selected.set(Some(Selected::Message(message)));
        }
        message.is_some()
    }

    /// The message at a point, unless a node or a client covers it.
    fn message_at(self, at: Point) -> Option<netsplit_sim::base::RecordId> {
        let layout = self.placing.now();
        let is_covered = matches!(layout.hit(at), Some(Hit::Node(_) | Hit::Client(_)));
        if is_covered { None } else { super::messages::message_at(self.lab, &layout, at) }
    }

    /// The browser has taken over the pointer, for example to scroll.
    pub(super) fn cancel(self) {
        self.presses.update_value(|presses| *presses += 1);
        if matches!(self.doing.get_untracked(), Doing::Pushing(_)) {
            self.placing.push(0.0);
        }
        self.doing.set(Doing::Nothing);
        self.placing.held.set(None);
    }

    pub(super) fn wheel(self, event: &WheelEvent) {
        zoom::wheel(self.zoom, event, self.point(event), self.size());
    }

    /// The size of the layout, before zooming.
    pub(super) fn size(self) -> (f32, f32) {
        let size = self.placing.size.get_untracked();
        (size.width, size.height)
    }

    /// Ends `is_in_hand` once effects have run, so that later layouts are animated again.
    fn let_go(self) {
        let placing = self.placing;
        set_timeout(
            move || {
                placing.is_in_hand.try_update_value(|is_in_hand| *is_in_hand = false);
            },
            std::time::Duration::ZERO,
        );
    }

    /// Where an element is that can be acted on.
    pub(crate) fn anchor(self, on: Selected) -> Option<Point> {
        let layout = self.placing.now();
        match on {
            Selected::Node(node) => layout.node(node).map(|place| place.centre),
            Selected::Client(client) => layout.client(client).map(|place| place.card.centre()),
            Selected::Link(Endpoint::Node(from), Endpoint::Node(to)) => layout.link(from, to).map(|link| link.middle()),
            Selected::Link(..) | Selected::Message(_) | Selected::Operation(_) => None,
        }
    }

    /// Where a point of the layout appears after zooming, in pixels from the stage's corner.
    pub(crate) fn on_screen(self, point: Point) -> Point {
        let zoom = self.zoom.get_untracked();
        point.minus(zoom.corner).times(zoom.scale)
    }

    /// The window, and the stage in it, in pixels from the stage's corner. A menu may be anywhere in the window.
    pub(crate) fn room(self) -> (Rect, Rect) {
        let size = self.placing.size.get_untracked();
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
        let room = Rect::new(EDGE - left, EDGE - top, width - 2.0 * EDGE, height - 2.0 * EDGE);
        (room, stage)
    }

    /// Moves a node to a point; the layout keeps it clear of others.
    pub(crate) fn carry(self, node: NodeId, to: Point) {
        self.placing.is_in_hand.set_value(true);
        self.let_go();
        let (x, y) = self.placing.now().drop_at(node, to);
        self.lab.places.update(|places| {
            places.retain(|(other, ..)| *other != node);
            places.push((node, x, y));
        });
    }

    fn begin_drag(self, (from, at): (Point, Point), on: Option<Hit>, is_shifted: bool) {
        self.presses.update_value(|presses| *presses += 1);
        self.menu.set(None);
        let tool = self.lab.tool.get_untracked();
        let carried = self.to_carry(on).filter(|_| tool != Tool::Knife);
        if let Some((who, middle)) = carried.zip(on.and_then(|on| self.anchor(selected(on)))) {
            return self.doing.set(Doing::Carrying { who, offset: middle.minus(from) });
        }
        match on {
            Some(Hit::Node(node)) if tool != Tool::Knife => {
                let centre = self.placing.now().node(node).map_or(from, |place| place.centre);
                self.doing.set(Doing::Dragging { node, offset: centre.minus(from) });
            }
            _ if is_shifted => self.doing.set(Doing::Panning(at)),
            _ => self.doing.set(Doing::Cutting(vec![from, at])),
        }
    }

    /// Pans the enlarged stage so that the same point of it stays under the pointer.
    fn pan(self, from: Point, at: Point) {
        let size = self.size();
        self.zoom.update(|zoom| *zoom = zoom.moved(at.minus(from).times(zoom.scale), size));
    }

    fn capture(self, event: &PointerEvent) {
        if let Some(svg) = self.svg.get_untracked() {
            let _ = svg.set_pointer_capture(event.pointer_id());
        }
    }

    fn is_ground(self, target: &web_sys::EventTarget) -> bool {
        use wasm_bindgen::JsCast;
        target.dyn_ref::<web_sys::Element>().is_some_and(|element| element.tag_name() == "svg")
    }

    fn point(self, event: &MouseEvent) -> Point {
        let Some(svg) = self.svg.get_untracked() else { return Point::default() };
        let rect = svg.get_bounding_client_rect();
        let scale = f64::from(self.zoom.get_untracked().scale);
        let along = |client: i32, edge: f64| ((f64::from(client) - edge) / scale) as f32;
        Point::new(along(event.client_x(), rect.x()), along(event.client_y(), rect.y()))
    }
}

fn selected(hit: Hit) -> Selected {
    match hit {
        Hit::Node(node) => Selected::Node(node),
        Hit::Client(client) => Selected::Client(client),
        Hit::Link(from, to) => super::links::ordered(from, to),
    }
}
