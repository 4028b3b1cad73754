//! Voronoi cells: divides a rectangle among sites, so that each gets the points that are nearest to it. Does not know
//! what the sites stand for.

use super::geometry::{Point, Rect};

/// A corner of a cell.
#[derive(Clone, Copy, Debug)]
pub(super) struct Corner {
    pub(super) at: Point,
    /// The index of the site beyond the edge from this corner to the next. `None` on the border of the rectangle.
    pub(super) neighbour: Option<usize>,
}

/// The corners of the cell of the site with index `own`, clockwise.
pub(super) fn cell(sites: &[Point], own: usize, bounds: Rect) -> Vec<Corner> {
    let mut corners = bounds.corners().map(|at| Corner { at, neighbour: None }).to_vec();
    for (other, site) in sites.iter().enumerate().filter(|(other, _)| *other != own) {
        let (middle, way) = (sites[own].towards(*site, 0.5), site.minus(sites[own]));
        let beyond = |at: Point| at.minus(middle).dot(way);
        if corners.iter().all(|corner| beyond(corner.at) <= 0.0) {
            continue;
        }
        let mut kept = Vec::with_capacity(corners.len() + 1);
        for (corner, next) in edges(&corners) {
            let (from, to) = (beyond(corner.at), beyond(next));
            if from <= 0.0 {
                kept.push(corner);
            }
            if (from <= 0.0) != (to <= 0.0) {
                let neighbour = if from <= 0.0 { Some(other) } else { corner.neighbour };
                kept.push(Corner { at: corner.at.towards(next, from / (from - to)), neighbour });
            }
        }
        corners = kept;
    }
    corners
}

/// Each corner of a cell, with the point where its edge ends.
pub(super) fn edges(corners: &[Corner]) -> impl Iterator<Item = (Corner, Point)> {
    (0..corners.len()).map(|at| (corners[at], corners[(at + 1) % corners.len()].at))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_sites_share_the_edge_halfway_between_them() {
        let sites = [Point::new(10.0, 20.0), Point::new(50.0, 20.0)];
        let corners = cell(&sites, 0, Rect::new(0.0, 0.0, 100.0, 40.0));
        let shared: Vec<_> = edges(&corners).filter(|(it, _)| it.neighbour == Some(1)).collect();
        assert_eq!((corners.len(), shared.len()), (4, 1));
        assert!(shared[0].0.at.distance(Point::new(30.0, 0.0)) + shared[0].1.distance(Point::new(30.0, 40.0)) < 0.01);
    }
}
