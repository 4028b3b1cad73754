//! Round-trip times between sites: measured values between known regions, and estimates from distance elsewhere. Also
//! builds the command that moves a node or a client.

use netsplit_sim::base::{Distribution, Endpoint, SimDuration};
use netsplit_sim::sim::{Command, Site, WorldConfig};

use super::regions::{INTRA_REGION_RTT, Region, region, round_trip};

/// Real routes make detours and pass through routers, so the median round trip between the table's regions is this many
/// tenths of the speed-of-light time in fibre along the great circle. A test checks this against the table.
const DETOUR_TENTHS: u64 = 19;

/// The speed of light in fibre, in kilometres per millisecond.
const KM_PER_MS: f64 = 200.0;

/// Long links have little jitter: the published 95th percentile is 3 % above the median. Delays vary by this percentage
/// in each direction.
const JITTER_PER_CENT: u64 = 2;

/// The round-trip time between two sites.
#[must_use]
pub fn round_trip_between(one: &Site, other: &Site) -> SimDuration {
    let measured = Region::at(one).zip(Region::at(other)).and_then(|(one, other)| round_trip(one.id, other.id));
    measured.unwrap_or_else(|| SimDuration(fibre_round_trip(one, other).0 * DETOUR_TENTHS / 10).max(INTRA_REGION_RTT))
}

/// The distribution of the one-way delay for a given round-trip time.
#[must_use]
pub fn one_way_delay(SimDuration(round_trip): SimDuration) -> Distribution {
    let part = |per_cent: u64| SimDuration(round_trip * per_cent / 200);
    Distribution::Uniform { min: part(100 - JITTER_PER_CENT), max: part(100 + JITTER_PER_CENT) }
}

/// The command that moves a node or a client to a geographic site, with new link delays to the others at their sites in
/// `all`.
#[must_use]
pub fn move_command(who: Endpoint, to: Site, all: &[(Endpoint, Site)]) -> Command {
    let is_linked = |other: Endpoint| other != who && (other.node().is_some() || who.node().is_some());
    let others = all.iter().filter(|(other, _)| is_linked(*other));
    let delays = others.map(|(other, site)| (*other, one_way_delay(round_trip_between(&to, site)))).collect();
    Command::Move { who, to, delays }
}

/// The current site of every node and client: its configured region, unless it has been moved.
#[must_use]
pub fn current_sites(config: &WorldConfig, moved: &[(Endpoint, Site)]) -> Vec<(Endpoint, Site)> {
    let placed = config.regions.iter().filter(|(end, _)| !moved.iter().any(|(other, _)| other == end));
    let mut all: Vec<(Endpoint, Site)> = placed.filter_map(|(end, id)| Some((*end, region(id)?.site()))).collect();
    all.extend_from_slice(moved);
    netsplit_sim::base::sort_by_key(&mut all, |(end, _)| *end);
    all
}

/// The round-trip time of light in fibre along the great circle between two sites.
pub(super) fn fibre_round_trip(one: &Site, other: &Site) -> SimDuration {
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
            pairs.map(|(one, other)| round_trip_between(one, other).0 * 100 / fibre_round_trip(one, other).0).collect();
        netsplit_sim::base::sort(&mut tenths);
        let median = tenths[tenths.len() / 2];
        assert!(median.abs_diff(DETOUR_TENTHS * 10) <= 5, "the median is {median} %");
    }

    #[test]
    fn a_site_outside_any_region_gets_a_delay_from_its_distance() {
        let ocean = Site { name: "the Atlantic".to_owned(), north: 4_500, east: -4_000 };
        let there = round_trip_between(&ocean, &at("dublin"));
        assert!(there > fibre_round_trip(&ocean, &at("dublin")));
        assert!((40..60).contains(&(there.0 / 1_000)), "{there}");
        assert_eq!(round_trip_between(&ocean, &ocean), INTRA_REGION_RTT);
    }

    #[test]
    fn a_move_names_the_delay_of_every_link_and_of_no_other() {
        let (n1, n2, alice, bob): (Endpoint, Endpoint, Endpoint, Endpoint) =
            (NodeId(1).into(), NodeId(2).into(), ClientId(0).into(), ClientId(1).into());
        let all = [(n1, at("virginia")), (n2, at("frankfurt")), (alice, at("virginia")), (bob, at("tokyo"))];
        let Command::Move { delays, .. } = move_command(n1, at("tokyo"), &all) else { panic!("it is a move") };
        let medians: Vec<(Endpoint, u64)> =
            delays.iter().map(|(end, delay)| (*end, delay.median().0 * 2 / 1_000)).collect();
        assert_eq!(medians, [(n2, 235), (alice, 172), (bob, 1)]);
        let Command::Move { delays, .. } = move_command(alice, at("tokyo"), &all) else { panic!("it is a move") };
        assert_eq!(delays.len(), 2, "clients have no links to each other");
    }
}
