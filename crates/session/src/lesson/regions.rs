//! Regions of the world and the round trips between them: the rows of `assets/regions.tsv`. A scenario that places its nodes and clients
//! in regions gets its delays from here.

use netsplit_sim::base::{Endpoint, SimDuration};
use netsplit_sim::sim::{LinkPatch, LinkRule, LinkSpec, Site};

use super::distance;

/// The tab-separated table of geographic regions, with their coordinates and the round-trip times between them.
const TABLE: &str = include_str!("../../../../assets/regions.tsv");

/// A geographic region: one row of the table.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Region {
    /// Its name in files.
    pub id: &'static str,
    /// Its display name.
    pub name: &'static str,
    pub continent: &'static str,
    /// Latitude in degrees. Negative is south.
    pub north: f32,
    /// Longitude in degrees. Negative is west.
    pub east: f32,
    /// The round-trip times in milliseconds to the regions in earlier rows, in order.
    round_trips_ms: &'static str,
}

impl Region {
    /// The region's name and coordinates, as a site where a node or client can be placed.
    #[must_use]
    pub fn site(&self) -> Site {
        let hundredths = |degrees: f32| libm::roundf(degrees * 100.0) as i32;
        Site { name: self.name.to_owned(), north: hundredths(self.north), east: hundredths(self.east) }
    }

    /// The region at a site, if there is one.
    #[must_use]
    pub fn at(site: &Site) -> Option<Self> {
        regions().find(|region| region.name == site.name && region.site() == *site)
    }
}

/// The round trip between two zones of one region. Of ten regions, IBM Cloud published averages from 0.63 ms (Madrid) to 2.83 ms (São Paulo)
/// for 3 February to 3 March 2024.
pub(super) const INTRA_REGION_RTT: SimDuration = SimDuration::from_millis(1);

/// All regions.
pub fn regions() -> impl Iterator<Item = Region> {
    TABLE.lines().filter(|line| !line.starts_with('#')).skip(1).filter_map(|line| {
        let mut cells = line.split('\t');
        let (id, name, continent) = (cells.next()?, cells.next()?, cells.next()?);
        let (north, east) = (cells.next()?.parse().ok()?, cells.next()?.parse().ok()?);
        Some(Region { id, name, continent, north, east, round_trips_ms: cells.next().unwrap_or_default() })
    })
}

/// The region of an id.
#[must_use]
pub fn region(id: &str) -> Option<Region> {
    regions().find(|region| region.id == id)
}

/// The median round trip between two regions.
#[must_use]
pub fn round_trip(one: &str, other: &str) -> Option<SimDuration> {
    let place = |id: &str| regions().position(|region| region.id == id);
    let (one, other) = (place(one)?, place(other)?);
    if one == other {
        return Some(INTRA_REGION_RTT);
    }
    let later = regions().nth(one.max(other))?;
    let ms = later.round_trips_ms.split(' ').nth(one.min(other))?.parse().ok()?;
    Some(SimDuration::from_millis(ms))
}

/// The link delays for nodes and clients that are placed in regions, given by id: half a round trip each way.
#[must_use]
pub fn region_links(places: &[(Endpoint, String)]) -> Vec<LinkRule> {
    let mut links = Vec::new();
    for (at, (one, here)) in places.iter().enumerate() {
        for (other, there) in &places[at + 1..] {
            let has_node = one.node().is_some() || other.node().is_some();
            let Some(length) = round_trip(here, there).filter(|_| has_node) else { continue };
            let patch = LinkPatch { delay: Some(distance::one_way_delay(length)), ..LinkPatch::default() };
            links.push(LinkRule { wire: LinkSpec::both(*one, *other), patch });
        }
    }
    links
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_round_trip_is_faster_than_light_in_fibre() {
        let all: Vec<Region> = regions().collect();
        assert_eq!(all.len(), 13);
        for (at, &one) in all.iter().enumerate() {
            assert_eq!(Region::at(&one.site()), Some(one));
            for &other in &all[..at] {
                let there = round_trip(one.id, other.id).expect("every pair is in the table");
                assert_eq!(Some(there), round_trip(other.id, one.id));
                let least = distance::fibre_round_trip(&one.site(), &other.site());
                assert!(there > least, "{} to {}: {there}, light takes {least}", one.id, other.id);
            }
        }
    }

    #[test]
    fn each_region_names_its_source_region() {
        let rows: Vec<Vec<&str>> =
            TABLE.lines().skip_while(|line| line.starts_with('#')).map(|row| row.split('\t').collect()).collect();
        assert_eq!(rows[0].last(), Some(&"Azure calls it"));
        assert!(rows.iter().all(|row| row.len() == rows[0].len() && row.last().is_some_and(|name| !name.is_empty())));
    }

    #[test]
    fn the_round_trips_are_those_of_the_table() {
        let ms = |one, other| round_trip(one, other).map(|length| length.0 / 1_000);
        assert_eq!(ms("virginia", "tokyo"), Some(172));
        assert_eq!(ms("sydney", "tokyo"), Some(104));
        assert_eq!(ms("london", "frankfurt"), Some(17));
        assert_eq!(ms("pune", "pune"), Some(1));
        assert_eq!(ms("pune", "atlantis"), None);
    }
}
