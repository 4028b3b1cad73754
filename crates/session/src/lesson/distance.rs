//! How far places are from each other, in round trips: between regions as it was measured, from anywhere else by the distance. Makes the
//! command that moves a node or a client.

use netsplit_sim::base::{Distribution, Endpoint, SimDuration};
use netsplit_sim::sim::{Command, Site, WorldConfig};

use super::regions::{Region, WITHIN, region, round_trip};

/// Cables make detours and signals stop on the way: the median round trip of the table's pairs is this many tenths of what light in glass
/// takes along the shortest line. A test compares it with the table.
const DETOUR_TENTHS: u64 = 19;

/// Kilometres that light goes in glass in a millisecond.
const KM_PER_MS: f64 = 200.0;

/// Long links hardly jitter: the published 95th percentile is 3 % above the median. Delays are drawn from this much either way.
const JITTER_PER_CENT: u64 = 2;

/// The round trip between two places.
#[must_use]
pub fn between(one: &Site, other: &Site) -> SimDuration {
    let measured = Region::at(one).zip(Region::at(other)).and_then(|(one, other)| round_trip(one.id, other.id));
    measured.unwrap_or_else(|| SimDuration(at_light(one, other).0 * DETOUR_TENTHS / 10).max(WITHIN))
}

/// The delay of one direction, for a round trip.
#[must_use]
pub fn one_way(SimDuration(round_trip): SimDuration) -> Distribution {
    let part = |per_cent: u64| SimDuration(round_trip * per_cent / 200);
    Distribution::Uniform { min: part(100 - JITTER_PER_CENT), max: part(100 + JITTER_PER_CENT) }
}

/// The command that moves a node or a client, given where the others are.
#[must_use]
pub fn moving(who: Endpoint, to: Site, all: &[(Endpoint, Site)]) -> Command {
    let is_linked = |other: Endpoint| other != who && (other.node().is_some() || who.node().is_some());
    let others = all.iter().filter(|(other, _)| is_linked(*other));
    let delays = others.map(|(other, site)| (*other, one_way(between(&to, site)))).collect();
    Command::Move { who, to, delays }
}

/// Where nodes and clients are: in the regions of the configuration, unless they were moved since.
#[must_use]
pub fn whereabouts(config: &WorldConfig, moved: &[(Endpoint, Site)]) -> Vec<(Endpoint, Site)> {
    let placed = config.regions.iter().filter(|(end, _)| !moved.iter().any(|(other, _)| other == end));
    let mut all: Vec<(Endpoint, Site)> = placed.filter_map(|(end, id)| Some((*end, region(id)?.site()))).collect();
    all.extend_from_slice(moved);
    netsplit_sim::base::sort_by_key(&mut all, |(end, _)| *end);
    all
}

/// The round trip of light in glass along the shortest line between two places.
pub(super) fn at_light(one: &Site, other: &Site) -> SimDuration {
    let radians = |hundredths: i32| (f64::from(hundredths) / 100.0).to_radians();
    let (north, south) = (radians(one.north), radians(other.north));
    let up = libm::sin((south - north) / 2.0);
    let along = libm::sin((radians(other.east) - radians(one.east)) / 2.0);
    let chord = up * up + libm::cos(north) * libm::cos(south) * along * along;
    let km = 2.0 * 6_371.0 * libm::asin(libm::sqrt(chord).min(1.0));
    SimDuration((2_000.0 * km / KM_PER_MS) as u64)
}

#[cfg(test)]
mod tests {
    use super::super::regions::regions;
    use super::*;
    use netsplit_sim::base::{ClientId, NodeId};

    fn at(id: &str) -> Site {
        region(id).expect("it is in the table").site()
    }

    #[test]
    fn the_detour_is_the_median_of_the_tables_pairs() {
        let all: Vec<Site> = regions().map(|region| region.site()).collect();
        let pairs = all.iter().enumerate().flat_map(|(at, one)| all[..at].iter().map(move |other| (one, other)));
        let mut tenths: Vec<u64> =
            pairs.map(|(one, other)| between(one, other).0 * 100 / at_light(one, other).0).collect();
        netsplit_sim::base::sort(&mut tenths);
        let median = tenths[tenths.len() / 2];
        assert!(median.abs_diff(DETOUR_TENTHS * 10) <= 5, "the median is {median} %");
    }

    #[test]
    fn what_stands_in_the_open_is_as_far_as_its_distance() {
        let ocean = Site { name: "the Atlantic".to_owned(), north: 4_500, east: -4_000 };
        let there = between(&ocean, &at("dublin"));
        assert!(there > at_light(&ocean, &at("dublin")));
        assert!((40..60).contains(&(there.0 / 1_000)), "{there}");
        assert_eq!(between(&ocean, &ocean), WITHIN);
    }

    #[test]
    fn a_move_names_the_delay_of_every_link_and_of_no_other() {
        let (n1, n2, alice, bob): (Endpoint, Endpoint, Endpoint, Endpoint) =
            (NodeId(1).into(), NodeId(2).into(), ClientId(0).into(), ClientId(1).into());
        let all = [(n1, at("virginia")), (n2, at("frankfurt")), (alice, at("virginia")), (bob, at("tokyo"))];
        let Command::Move { delays, .. } = moving(n1, at("tokyo"), &all) else { panic!("it is a move") };
        let medians: Vec<(Endpoint, u64)> =
            delays.iter().map(|(end, delay)| (*end, delay.median().0 * 2 / 1_000)).collect();
        assert_eq!(medians, [(n2, 235), (alice, 172), (bob, 1)]);
        let Command::Move { delays, .. } = moving(alice, at("tokyo"), &all) else { panic!("it is a move") };
        assert_eq!(delays.len(), 2, "clients have no links to each other");
    }
}
