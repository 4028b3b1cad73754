//! Zooming and panning the stage. Keys and the wheel with Ctrl zoom; a plain wheel scrolls the page, as anywhere. An enlarged stage is
//! panned with Shift, by dragging or with the arrow keys, and by itself to what gets the focus.

use leptos::prelude::*;
use netsplit_view::layout::Point;
use web_sys::WheelEvent;

use super::gestures::Gestures;
use crate::ui::playground::run_state::{RunState, Selected};

/// The zoom factor of the cluster diagram, and which point of it is in the upper left corner.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Zoom {
    /// The factor by which the stage is enlarged.
    pub(crate) scale: f32,
    /// The point in the corner, in pixels of the layout.
    pub(crate) corner: Point,
}

impl Default for Zoom {
    fn default() -> Self {
        Self { scale: 1.0, corner: Point::new(0.0, 0.0) }
    }
}

/// The maximum scale.
const MAX_SCALE: f32 = 4.0;

/// The factor by which one press of `+` or `-` zooms.
const STEP: f32 = 1.4;

/// How far from the edges a focused element is kept when panning to it, in pixels of the layout.
const MARGIN: f32 = 60.0;

impl Zoom {
    /// Zooms around a point, which stays in place, but never shows anything beyond the stage's edges.
    pub(super) fn around(self, point: Point, factor: f32, size: (f32, f32)) -> Self {
        let scale = (self.scale * factor).clamp(1.0, MAX_SCALE);
        let kept = 1.0 - self.scale / scale;
        let corner = self.corner.plus(point.minus(self.corner).times(kept));
        Self { scale, corner }.clamped(size)
    }

    /// Pans by a number of screen pixels.
    pub(super) fn panned(self, by: Point, size: (f32, f32)) -> Self {
        Self { corner: self.corner.minus(by.times(1.0 / self.scale)), ..self }.clamped(size)
    }

    /// Pans just enough to show a point, with some room around it.
    fn showing(self, point: Point, size: (f32, f32)) -> Self {
        let along = |corner: f32, at: f32, length: f32| {
            let seen = length / self.scale;
            let margin = MARGIN.min(seen / 2.0);
            corner.min(at - margin).max(at + margin - seen)
        };
        let corner = Point::new(along(self.corner.x, point.x, size.0), along(self.corner.y, point.y, size.1));
        Self { corner, ..self }.clamped(size)
    }

    /// Limits the panning so that nothing beyond the edges of a diagram of this size is shown.
    fn clamped(self, (width, height): (f32, f32)) -> Self {
        let most = |length: f32| length - length / self.scale;
        let corner = Point::new(self.corner.x.clamp(0.0, most(width)), self.corner.y.clamp(0.0, most(height)));
        Self { corner, ..self }
    }

    /// The value of the CSS property `transform`.
    pub(super) fn style(self) -> String {
        if self.scale <= 1.0 {
            return "none".to_owned();
        }
        let (x, y) = (-(self.corner.x * self.scale) as i32, -(self.corner.y * self.scale) as i32);
        let hundredths = (self.scale * 100.0) as u32;
        format!("translate({x}px, {y}px) scale({}.{:02})", hundredths / 100, hundredths % 100)
    }
}

/// Zooms around the pointer position `at` if the wheel is turned with Ctrl held. Otherwise, the page scrolls.
pub(super) fn on_wheel(zoom: RwSignal<Zoom>, event: &WheelEvent, at: Point, size: (f32, f32)) {
    if event.ctrl_key() {
        event.prevent_default();
        let factor = if event.delta_y() < 0.0 { 1.2 } else { 1.0 / 1.2 };
        zoom.update(|zoom| *zoom = zoom.around(at, factor, size));
    }
}

impl Gestures {
    /// Zooms around the selected element, else around the middle of the visible part.
    pub(super) fn zoom_by(self, run_state: RunState, factor: f32) {
        let size = self.size();
        let selected = run_state.selected.get_untracked().and_then(|on| self.anchor(on));
        self.zoom.update(|zoom| {
            let middle = zoom.corner.plus(Point::new(size.0, size.1).times(0.5 / zoom.scale));
            *zoom = zoom.around(selected.unwrap_or(middle), factor, size);
            if let Some(selected) = selected {
                *zoom = zoom.showing(selected, size);
            }
        });
    }

    /// Pans by a share of the visible part: 1 is its whole size.
    fn pan_by(self, across: f32, down: f32) {
        let size = self.size();
        self.zoom.update(|zoom| *zoom = zoom.panned(Point::new(-across * size.0, -down * size.1), size));
    }

    /// Pans to an element that has received the focus.
    pub(super) fn pan_to(self, on: Selected) {
        if let Some(at) = self.anchor(on).filter(|_| self.zoom.get_untracked().scale > 1.0) {
            let size = self.size();
            self.zoom.update(|zoom| *zoom = zoom.showing(at, size));
        }
    }
}

/// Handles the keys for zooming and panning. Returns whether this was one of them.
pub(super) fn handle_key(run_state: RunState, gestures: Gestures, key: &str, is_shifted: bool) -> bool {
    match (key, is_shifted) {
        ("+" | "=", _) => gestures.zoom_by(run_state, STEP),
        ("-", _) => gestures.zoom_by(run_state, 1.0 / STEP),
        ("0", _) => gestures.zoom.set(Zoom::default()),
        ("ArrowLeft", true) => gestures.pan_by(-0.25, 0.0),
        ("ArrowRight", true) => gestures.pan_by(0.25, 0.0),
        ("ArrowUp", true) => gestures.pan_by(0.0, -0.25),
        ("ArrowDown", true) => gestures.pan_by(0.0, 0.25),
        _ => return false,
    }
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_point_under_the_pointer_stays() {
        let (size, at) = ((800.0, 600.0), Point::new(200.0, 150.0));
        let near = Zoom::default().around(at, 2.0, size);
        assert_eq!(near.scale, 2.0);
        let on_screen = at.minus(near.corner).times(near.scale);
        assert!(on_screen.distance(at) < 0.01, "{on_screen:?}");
        assert_eq!(near.around(at, 0.01, size), Zoom::default());
    }

    #[test]
    fn what_gets_the_focus_is_seen() {
        let (size, near) = ((800.0, 600.0), Zoom { scale: 4.0, corner: Point::new(0.0, 0.0) });
        let moved = near.showing(Point::new(500.0, 80.0), size);
        assert_eq!(moved.corner, Point::new(360.0, 0.0));
        assert_eq!(moved.showing(Point::new(450.0, 80.0), size), moved, "what is seen moves nothing");
        assert_eq!(near.showing(Point::new(799.0, 599.0), size).corner, Point::new(600.0, 450.0));
    }

    #[test]
    fn nothing_beyond_the_edges_is_shown() {
        let size = (800.0, 600.0);
        let near = Zoom::default().around(Point::new(0.0, 0.0), 2.0, size).panned(Point::new(9_000.0, -9_000.0), size);
        assert_eq!(near.corner, Point::new(0.0, 300.0));
    }
}
