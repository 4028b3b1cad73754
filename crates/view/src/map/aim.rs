//! Where somebody who is carried over the map would come to be: in the nearest region within reach, else in the open.

use netsplit_session::lesson::Region;
use netsplit_sim::sim::Site;

use super::projection::{place, placed, unproject};
use crate::layout::{Direction, Point};

/// How near a region must be to take what is dropped, in pixels.
const REACH: f32 = 40.0;

/// A place to drop somebody.
#[derive(Clone, Debug, PartialEq)]
pub struct Aim {
    pub site: Site,
    /// Its region, if it is one.
    pub region: Option<Region>,
}

impl From<Region> for Aim {
    fn from(region: Region) -> Self {
        Self { site: region.site(), region: Some(region) }
    }
}

/// What a point of the map leads to, if a degree is this many pixels wide.
#[must_use]
pub fn aim(at: Point, scale: f32) -> Aim {
    let near = placed().map(|(region, place)| (place.distance(at) * scale, region));
    let nearest = near.min_by(|a, b| a.0.total_cmp(&b.0)).filter(|(far, _)| *far <= REACH);
    nearest.map_or_else(|| Aim { site: open(at), region: None }, |(_, region)| region.into())
}

/// A place in the open, named by its latitude and longitude.
fn open(at: Point) -> Site {
    let (north, east) = unproject(at);
    let degrees = |length: f32, plus: char, minus: char| {
        format!("{}° {}", libm::roundf(length.abs()) as i32, if length < 0.0 { minus } else { plus })
    };
    let name = format!("{}, {}", degrees(north, 'N', 'S'), degrees(east, 'E', 'W'));
    Site { name, north: (north * 100.0) as i32, east: (east * 100.0) as i32 }
}

/// The next region in a direction, for those who carry somebody with the arrow keys.
#[must_use]
pub fn hop(from: &Site, way: Direction) -> Option<Region> {
    let here = place(from);
    let far = |(region, at): (Region, Point)| {
        let by = at.minus(here);
        let (ahead, aside) = match way {
            Direction::Left => (-by.x, by.y.abs()),
            Direction::Right => (by.x, by.y.abs()),
            Direction::Up => (-by.y, by.x.abs()),
            Direction::Down => (by.y, by.x.abs()),
        };
        (ahead > 0.01).then_some((ahead + 2.0 * aside, region))
    };
    placed().filter_map(far).min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, region)| region)
}

#[cfg(test)]
mod tests {
    use super::super::projection::project;
    use super::*;
    use netsplit_session::lesson::{region, regions};

    #[test]
    fn the_nearest_region_takes_what_is_dropped_within_its_reach() {
        let named = |aim: Aim| aim.region.map(|region| region.id);
        assert_eq!(named(aim(project(36.0, 141.0), 3.0)), Some("tokyo"));
        assert_eq!(named(aim(project(51.0, 1.0), 3.0)), Some("london"));
        let ocean = aim(project(30.0, -45.0), 3.0);
        assert_eq!((ocean.region, ocean.site.name.as_str()), (None, "30° N, 45° W"));
        assert_eq!(ocean.site.problem(), None);
        assert_eq!(aim(Point::new(-500.0, 900.0), 3.0).site.problem(), None, "also beyond the edge");
    }

    #[test]
    fn arrow_keys_reach_every_region_from_every_other() {
        let ways = [Direction::Left, Direction::Right, Direction::Up, Direction::Down];
        for start in regions() {
            let mut reached = vec![start];
            let mut at = 0;
            while at < reached.len() {
                let here = reached[at].site();
                let next: Vec<Region> = ways.into_iter().filter_map(|way| hop(&here, way)).collect();
                reached.extend(next.into_iter().filter(|next| !reached.contains(next)).collect::<Vec<_>>());
                reached.dedup();
                at += 1;
            }
            for other in regions() {
                assert!(reached.contains(&other), "{} is not reached from {}", other.name, start.name);
            }
        }
        let east = region("virginia").and_then(|virginia| hop(&virginia.site(), Direction::Right));
        assert!(east.is_some_and(|east| east.continent == "Europe"), "{east:?}");
    }
}
