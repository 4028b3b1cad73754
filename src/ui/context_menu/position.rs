//! Where a menu opens: at the pointer if that opened it, else at its target. It never covers the target and never leaves the
//! window. In pixels from the stage's corner.

use netsplit_sim::base::Endpoint;
use netsplit_view::layout::{Layout, Point, Rect};

use crate::ui::lab::Selected;
use crate::ui::stage::{EDGE, Gestures};

/// The distance between a menu and its target.
const CLEAR: f32 = 10.0;

/// How far a menu reaches beyond the pointer, so that its first entries are near it.
const LEAD: f32 = 40.0;

/// What a menu opens at.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Target {
    /// The part of the window in which a menu may be.
    room: Rect,
    /// What it must not cover.
    thing: Rect,
    /// The point that it should be near.
    at: Point,
}

impl Target {
    /// The target of a menu. `pressed` is where the pointer was last pressed, in pixels of the window.
    pub(super) fn new(gestures: Gestures, layout: &Layout, on: Selected, pressed: Option<Point>) -> Target {
        let (room, stage) = gestures.room();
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
        // A key may have opened the menu long after the last press, which was elsewhere then.
        let is_on = |at: &Point| match link {
            Some(link) => {
                let (from, to) = (gestures.on_screen(link.start), gestures.on_screen(link.end));
                (0..=32_u8).any(|part| from.towards(to, f32::from(part) / 32.0).distance(*at) < 24.0)
            }
            None => thing.contains(*at),
        };
        match pressed.filter(is_on) {
            Some(at) => Target { room, thing: if link.is_some() { spot(at) } else { thing }, at },
            None => Target { room, thing, at: thing.centre() },
        }
    }

    /// The best place for a menu of this size: beside the target, else below or above it, and lower than it wants to be if there
    /// is no room for more.
    pub(super) fn place(&self, width: f32, height: f32) -> Rect {
        let Target { room, thing, at } = self;
        let height = height.min(room.height);
        let across = |x: f32| x.clamp(room.x, (room.right() - width).max(room.x));
        let down = |y: f32| y.clamp(room.y, (room.bottom() - height).max(room.y));
        let columns = [thing.right() + CLEAR, thing.x - CLEAR - width];
        let rows = [thing.bottom() + CLEAR, thing.y - CLEAR - height];
        let beside = columns.map(|x| (x, down(at.y - LEAD)));
        let over = rows.map(|y| (across(at.x - LEAD), y));
        let mut all = beside.into_iter().chain(over).map(|(x, y)| Rect::new(x, y, width, height));
        all.find(|rect| rect.is_within(*room)).unwrap_or_else(|| {
            let (above, below) = (thing.y - CLEAR - room.y, room.bottom() - thing.bottom() - CLEAR);
            let y = if above > below { room.y } else { thing.bottom() + CLEAR };
            Rect::new(across(at.x - LEAD), y, width, above.max(below))
        })
    }
}

impl Target {
    /// The same place in pixels from the window's corner.
    pub(super) fn in_window(&self, rect: Rect) -> Rect {
        Rect { x: rect.x + EDGE - self.room.x, y: rect.y + EDGE - self.room.y, ..rect }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROOM: Rect = Rect { x: -100.0, y: -50.0, width: 1_000.0, height: 640.0 };

    fn target(thing: Rect) -> Target {
        Target { room: ROOM, thing, at: thing.centre() }
    }

    #[test]
    fn it_is_in_the_window_and_covers_nothing_of_its_target_wherever_that_is() {
        for (width, height) in [(60.0, 60.0), (200.0, 50.0), (620.0, 50.0)] {
            for x in [-90.0, 0.0, 250.0, 400.0, 860.0] {
                for y in [-40.0, 40.0, 300.0, 570.0] {
                    let thing = Rect::around(Point::new(x, y), width, height);
                    let menu = target(thing).place(232.0, 400.0);
                    assert!(!menu.overlaps(thing), "{thing:?}: {menu:?}");
                    assert!(menu.is_within(ROOM), "{thing:?}: {menu:?}");
                }
            }
        }
    }

    #[test]
    fn it_begins_near_the_pointer() {
        let menu = target(Rect::around(Point::new(400.0, 100.0), 60.0, 60.0)).place(232.0, 300.0);
        assert_eq!((menu.x, menu.y), (440.0, 60.0));
    }
}
