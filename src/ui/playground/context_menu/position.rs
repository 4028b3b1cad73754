//! Where a menu opens: at the pointer if that opened it, else at its target. It never covers the target and never leaves the
//! window. In pixels from the stage's corner.

use netsplit_sim::base::Endpoint;
use netsplit_view::layout::{Layout, Point, Rect};

use crate::ui::playground::run_state::Selected;
use crate::ui::playground::stage::{Gestures, MENU_MARGIN};

/// The distance between a menu and its target.
const GAP: f32 = 10.0;

/// How far a menu starts above or left of the pointer, so that its first entries are near it.
const POINTER_OFFSET: f32 = 40.0;

/// The element that a menu opens next to, and the space available for it.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct MenuAnchor {
    /// The part of the window that the menu must stay within.
    bounds: Rect,
    /// The area that the menu must not cover.
    element: Rect,
    /// The point that it should be near.
    near: Point,
}

impl MenuAnchor {
    /// Works out what the menu for the element `on` opens next to. `pressed` is where the pointer was last pressed, in
    /// pixels from the cluster diagram's corner.
    pub(super) fn new(gestures: Gestures, layout: &Layout, on: Selected, pressed: Option<Point>) -> MenuAnchor {
        let (room, stage) = gestures.window_and_stage_rects();
        let seen = |rect: Rect| {
            let corner = gestures.on_screen(Point::new(rect.x, rect.y));
            let end = gestures.on_screen(Point::new(rect.right(), rect.bottom()));
            Rect::new(corner.x, corner.y, end.x - corner.x, end.y - corner.y)
        };
        let spot = |at: Point| Rect::around(at, 24.0, 24.0);
        let link = match on {
            Selected::Link(Endpoint::Node(from), Endpoint::Node(to)) => layout.link(from, to),
            _ => None,
        };
        let thing = match on {
            Selected::Node(node) => layout.node(node).map(|place| seen(place.outline)),
            Selected::Client(client) => layout.client(client).map(|place| seen(place.card)),
            _ => link.map(|link| spot(gestures.on_screen(link.middle()))),
        };
        let thing = thing.unwrap_or_else(|| spot(stage.centre()));
        // If a key opened the menu, the last pointer press may have been somewhere else entirely.
        let is_on = |at: &Point| match link {
            Some(link) => {
                let (from, to) = (gestures.on_screen(link.start), gestures.on_screen(link.end));
                (0..=32_u8).any(|part| from.towards(to, f32::from(part) / 32.0).distance(*at) < 24.0)
            }
            None => thing.contains(*at),
        };
        match pressed.filter(is_on) {
            Some(at) => MenuAnchor { bounds: room, element: if link.is_some() { spot(at) } else { thing }, near: at },
            None => MenuAnchor { bounds: room, element: thing, near: thing.centre() },
        }
    }

    /// The best position for a menu of this size: beside the element, or else below or above it. The menu is shortened
    /// if it doesn't fit.
    pub(super) fn menu_rect(&self, width: f32, height: f32) -> Rect {
        let MenuAnchor { bounds: room, element: thing, near: at } = self;
        let height = height.min(room.height);
        let across = |x: f32| x.clamp(room.x, (room.right() - width).max(room.x));
        let down = |y: f32| y.clamp(room.y, (room.bottom() - height).max(room.y));
        let columns = [thing.right() + GAP, thing.x - GAP - width];
        let rows = [thing.bottom() + GAP, thing.y - GAP - height];
        let beside = columns.map(|x| (x, down(at.y - POINTER_OFFSET)));
        let over = rows.map(|y| (across(at.x - POINTER_OFFSET), y));
        let mut all = beside.into_iter().chain(over).map(|(x, y)| Rect::new(x, y, width, height));
        all.find(|rect| rect.is_within(*room)).unwrap_or_else(|| {
            let (above, below) = (thing.y - GAP - room.y, room.bottom() - thing.bottom() - GAP);
            let y = if above > below { room.y } else { thing.bottom() + GAP };
            Rect::new(across(at.x - POINTER_OFFSET), y, width, above.max(below))
        })
    }
}

impl MenuAnchor {
    /// Converts a rectangle from stage coordinates to window coordinates.
    pub(super) fn to_window_coords(&self, rect: Rect) -> Rect {
        Rect { x: rect.x + MENU_MARGIN - self.bounds.x, y: rect.y + MENU_MARGIN - self.bounds.y, ..rect }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROOM: Rect = Rect { x: -100.0, y: -50.0, width: 1_000.0, height: 640.0 };

    fn target(thing: Rect) -> MenuAnchor {
        MenuAnchor { bounds: ROOM, element: thing, near: thing.centre() }
    }

    #[test]
    fn menu_stays_in_window_and_never_covers_its_element() {
        for (width, height) in [(60.0, 60.0), (200.0, 50.0), (620.0, 50.0)] {
            for x in [-90.0, 0.0, 250.0, 400.0, 860.0] {
                for y in [-40.0, 40.0, 300.0, 570.0] {
                    let thing = Rect::around(Point::new(x, y), width, height);
                    let menu = target(thing).menu_rect(232.0, 400.0);
                    assert!(!menu.overlaps(thing), "{thing:?}: {menu:?}");
                    assert!(menu.is_within(ROOM), "{thing:?}: {menu:?}");
                }
            }
        }
    }

    #[test]
    fn it_begins_near_the_pointer() {
        let menu = target(Rect::around(Point::new(400.0, 100.0), 60.0, 60.0)).menu_rect(232.0, 300.0);
        assert_eq!((menu.x, menu.y), (440.0, 60.0));
    }
}
