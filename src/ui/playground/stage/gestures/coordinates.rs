//! Converts between the layout's pixels and the window's, which differ by the zoom and by the scale of a slide.

use leptos::prelude::*;
use netsplit_sim::base::Endpoint;
use netsplit_view::layout::{Point, Rect};
use web_sys::{MouseEvent, WheelEvent};

use super::{Gestures, MENU_MARGIN};
use crate::ui::playground::run_state::Selected;
use crate::ui::playground::stage::zoom;

impl Gestures {
    /// Zooms the cluster diagram around the pointer when the wheel is turned with Ctrl held.
    pub(in crate::ui::playground::stage) fn on_wheel(self, event: &WheelEvent) {
        zoom::on_wheel(self.zoom, event, self.pointer_position(event), self.size());
    }

    /// The width and height of the cluster diagram in pixels, before zooming.
    pub(in crate::ui::playground::stage) fn size(self) -> (f32, f32) {
        let size = self.layout_state.size.get_untracked();
        (size.width, size.height)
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

    /// Pans the zoomed diagram so that the point grabbed at `from` stays under the pointer, which is now at `at`.
    pub(super) fn pan(self, from: Point, at: Point) {
        let size = self.size();
        self.zoom.update(|zoom| *zoom = zoom.panned(at.minus(from).times(zoom.scale), size));
    }

    /// The pointer's position in layout coordinates.
    pub(super) fn pointer_position(self, event: &MouseEvent) -> Point {
        let Some(svg) = self.svg.get_untracked() else { return Point::default() };
        let rect = svg.get_bounding_client_rect();
        let scale = f64::from(self.screen_scale());
        let along = |client: i32, edge: f64| ((f64::from(client) - edge) / scale) as f32;
        Point::new(along(event.client_x(), rect.x()), along(event.client_y(), rect.y()))
    }
}
