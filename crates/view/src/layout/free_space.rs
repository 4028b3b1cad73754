//! Finds the free position nearest to a wanted one. Does not know what is placed there.

use super::geometry::{Point, Rect};

/// The centre nearest to `wish` at which a box of this size lies in the bounds and overlaps nothing blocked. Exact: the
/// nearest point of a free region is the wish itself, its projection on an edge, or a corner.
pub(super) fn nearest_free(wish: Point, size: (f32, f32), bounds: Rect, blocked: &[Rect]) -> Option<Point> {
    if size.0 > bounds.width || size.1 > bounds.height {
        return None;
    }
    let centres = bounds.grown(-size.0 / 2.0, -size.1 / 2.0);
    let wish = centres.clamp(wish);
    let closed: Vec<Rect> =
        blocked.iter().filter(|rect| !rect.is_empty()).map(|rect| rect.grown(size.0 / 2.0, size.1 / 2.0)).collect();
    let is_free = |at: Point| !closed.iter().any(|rect| is_inside(*rect, at));
    if is_free(wish) {
        return Some(wish);
    }
    let across =
        candidate_coordinates(wish.x, centres.x, centres.right(), closed.iter().map(|rect| (rect.x, rect.right())));
    let down =
        candidate_coordinates(wish.y, centres.y, centres.bottom(), closed.iter().map(|rect| (rect.y, rect.bottom())));
    let mut best: Option<(f32, Point)> = None;
    for &x in &across {
        let far = (x - wish.x) * (x - wish.x);
        if best.is_some_and(|(least, _)| far >= least) {
            break;
        }
        for &y in &down {
            let square = far + (y - wish.y) * (y - wish.y);
            if best.is_some_and(|(least, _)| square >= least) {
                break;
            }
            if is_free(Point::new(x, y)) {
                best = Some((square, Point::new(x, y)));
            }
        }
    }
    best.map(|(_, at)| at)
}

/// The coordinates to try on one axis, nearest to `wish` first: `wish` itself, the bounds `low` and `high`, and the
/// ends of the blocked intervals `closed`.
fn candidate_coordinates(wish: f32, low: f32, high: f32, closed: impl Iterator<Item = (f32, f32)>) -> Vec<f32> {
    let mut edges = vec![wish, low, high];
    edges.extend(closed.flat_map(|(from, to)| [from, to]).filter(|edge| (low..=high).contains(edge)));
    netsplit_sim::base::sort_by(&mut edges, |a, b| (a - wish).abs().total_cmp(&(b - wish).abs()));
    edges
}

/// Whether a point is inside. The edge counts as outside, with a tolerance for rounding.
fn is_inside(rect: Rect, at: Point) -> bool {
    at.x > rect.x + 0.02 && at.x < rect.right() - 0.02 && at.y > rect.y + 0.02 && at.y < rect.bottom() - 0.02
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_nearest_free_place_is_beside_the_obstacle() {
        let bounds = Rect::new(0.0, 0.0, 100.0, 100.0);
        let obstacle = Rect::new(40.0, 30.0, 20.0, 40.0);
        let at = nearest_free(Point::new(52.0, 50.0), (10.0, 10.0), bounds, &[obstacle]);
        assert_eq!(at, Some(Point::new(65.0, 50.0)));
        assert_eq!(nearest_free(Point::new(0.0, 0.0), (10.0, 10.0), bounds, &[bounds]), None);
    }
}
