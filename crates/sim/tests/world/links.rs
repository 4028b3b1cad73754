//! Links: order, delay, loss, duplication, cuts.

use netsplit_sim::base::{Distribution, NodeId, SimDuration};
use netsplit_sim::sim::{Command, DropReason, LinkHealth, LinkPatch, LinkSpec, Outcome, Payload};
use netsplit_test_support::test_sim::{ALICE, N1, N2, N3, TestSim, constant_ms, ms, op, us, world_config};

fn scattered() -> LinkPatch {
    let delay = Distribution::Uniform { min: SimDuration::from_millis(1), max: SimDuration::from_millis(20) };
    LinkPatch { delay: Some(delay), ..LinkPatch::default() }
}

#[test]
fn a_link_keeps_order_however_long_each_message_takes() {
    let mut sim = TestSim::new(&world_config(2));
    sim.set_link(N1, N2, scattered()).ask(N1, op("burst", 50)).until(ms(100));
    assert_eq!(sim.ping_numbers(N2), (1..=50).collect::<Vec<_>>());
    let times: Vec<_> = sim.pings(N2).iter().map(|(time, _)| *time).collect();
    assert!(times.first() < times.last(), "the delays were drawn: {times:?}");
}

#[test]
fn a_link_that_may_reorder_does() {
    let mut sim = TestSim::new(&world_config(2));
    let patch = LinkPatch { reorder: Some(true), ..scattered() };
    sim.set_link(N1, N2, patch).ask(N1, op("burst", 50)).until(ms(100));
    let mut numbers = sim.ping_numbers(N2);
    assert!(!numbers.is_sorted());
    numbers.sort_unstable();
    assert_eq!(numbers, (1..=50).collect::<Vec<_>>(), "all the same, each arrives once");
}

#[test]
fn a_change_of_delay_affects_only_later_messages() {
    let mut sim = TestSim::new(&world_config(2));
    sim.ask(N1, op("burst", 1)).until(ms(1));
    let slow = LinkPatch { delay: Some(constant_ms(10)), ..LinkPatch::default() };
    sim.set_link(N1, N2, slow).ask(N1, op("burst", 2)).until(ms(50));
    assert_eq!(sim.pings(N2), [(ms(2), 1), (ms(12), 1), (ms(12), 2)]);
}

#[test]
fn a_quick_message_waits_behind_a_slow_one_sent_before() {
    let mut sim = TestSim::new(&world_config(2));
    let delay = |length| LinkPatch { delay: Some(constant_ms(length)), ..LinkPatch::default() };
    sim.set_link(N1, N2, delay(10)).ask(N1, op("burst", 1)).until(ms(1));
    sim.set_link(N1, N2, delay(1)).ask(N1, op("burst", 1)).until(ms(50));
    assert_eq!(sim.pings(N2), [(ms(11), 1), (ms(11), 1)]);
}

#[test]
fn loss_is_silent_and_of_one_direction() {
    let mut sim = TestSim::new(&world_config(2));
    sim.set_link(N1, N2, LinkPatch { loss_ppm: Some(1_000_000), ..LinkPatch::default() });
    sim.ask(N1, op("burst", 3)).ask(N2, op("burst", 3)).until(ms(50));
    assert!(sim.pings(N2).is_empty());
    assert_eq!(sim.drops(N1, N2).len(), 3);
    assert!(sim.drops(N1, N2).iter().all(|(_, why)| *why == DropReason::Lost));
    assert_eq!(sim.ping_numbers(N1), [1, 2, 3]);
}

#[test]
fn half_of_the_messages_are_lost_at_half() {
    let mut sim = TestSim::new(&world_config(2));
    sim.set_link(N1, N2, LinkPatch { loss_ppm: Some(500_000), ..LinkPatch::default() });
    sim.ask(N1, op("burst", 1_000)).until(ms(50));
    // Binomial, 4 sigma: 500 +- 63.
    assert!((437..=563).contains(&sim.pings(N2).len()), "{}", sim.pings(N2).len());
}

#[test]
fn duplicates_are_copies_with_records_of_their_own() {
    let mut sim = TestSim::new(&world_config(2));
    sim.set_link(N1, N2, LinkPatch { duplicate_ppm: Some(1_000_000), ..LinkPatch::default() });
    sim.ask(N1, op("burst", 3)).until(ms(50));
    assert_eq!(sim.ping_numbers(N2), [1, 1, 2, 2, 3, 3]);
    assert_eq!((sim.world.counters().sent, sim.world.counters().delivered), (5, 8), "copies are not sent, but handled");
}

#[test]
fn a_request_is_never_duplicated_but_a_reply_may_be() {
    let mut sim = TestSim::new(&world_config(1));
    let patch = LinkPatch { duplicate_ppm: Some(1_000_000), ..LinkPatch::default() };
    sim.apply(Command::SetLink { wire: LinkSpec::both(ALICE, N1), patch });
    sim.ask(N1, op("burst", 0)).until(ms(50));
    let requests = sim.handled(N1).into_iter().filter(|(_, payload)| matches!(payload, Payload::Request(_))).count();
    assert_eq!(requests, 1);
    assert_eq!(sim.world.counters().delivered, 3, "the request, and the answer twice");
    assert_eq!(sim.outcomes().len(), 1, "the second answer changes nothing");
}

#[test]
fn a_suppressed_duplicate_does_not_delay_later_requests() {
    let mut sim = TestSim::new(&world_config(1));
    let delay = Some(Distribution::Uniform { min: SimDuration::from_millis(1), max: SimDuration::from_millis(50) });
    let doubled = LinkPatch { delay, duplicate_ppm: Some(1_000_000), ..LinkPatch::default() };
    sim.apply(Command::SetLink { wire: LinkSpec::one_way(ALICE, N1), patch: doubled });
    sim.ask(N1, op("burst", 0));
    let first = sim.world.flights().next().expect("the request is on its way").arrives_at;
    let plain = LinkPatch { delay: Some(constant_ms(0)), duplicate_ppm: Some(0), ..LinkPatch::default() };
    sim.apply(Command::SetLink { wire: LinkSpec::one_way(ALICE, N1), patch: plain }).ask(N1, op("burst", 0));
    let second = sim.world.flights().map(|flight| flight.arrives_at).max();
    assert_eq!(second, Some(first), "right behind the first request, and not behind its copy");
}

#[test]
fn a_cut_silently_drops_messages_in_flight() {
    let mut sim = TestSim::new(&world_config(2));
    sim.ask(N1, op("burst", 2)).until(ms(1));
    assert_eq!(sim.world.flights().count(), 3, "two pings and the answer");
    sim.apply(Command::Cut(LinkSpec::both(N1, N2))).until(ms(50));
    assert_eq!(sim.drops(N1, N2), [(ms(1), DropReason::Cut), (ms(1), DropReason::Cut)]);
    assert!(sim.pings(N2).is_empty());
    assert_eq!(sim.notes(N1).len(), 1, "the sender knows no more than that it woke");
}

#[test]
fn a_message_sent_over_a_cut_link_is_dropped_even_if_the_link_heals() {
    let mut sim = TestSim::new(&world_config(2));
    let slow = LinkPatch { delay: Some(constant_ms(10)), ..LinkPatch::default() };
    sim.set_link(N1, N2, slow).apply(Command::Cut(LinkSpec::both(N1, N2))).ask(N1, op("burst", 1)).until(ms(1));
    sim.apply(Command::Heal(LinkSpec::both(N1, N2))).ask(N1, op("burst", 1)).until(ms(50));
    assert_eq!(sim.drops(N1, N2), [(ms(6), DropReason::Cut)], "half-way, as a picture shows it");
    assert_eq!(sim.pings(N2), [(ms(12), 1)]);
}

#[test]
fn a_one_way_cut_leaves_the_other_way_alone() {
    let mut sim = TestSim::new(&world_config(2));
    sim.apply(Command::Cut(LinkSpec::one_way(N1, N2)));
    sim.ask(N1, op("burst", 1)).ask(N2, op("burst", 1)).until(ms(50));
    assert_eq!((sim.ping_numbers(N1), sim.ping_numbers(N2)), (vec![1], vec![]));
}

#[test]
fn a_client_has_links_like_any_other() {
    let mut sim = TestSim::new(&world_config(1));
    sim.apply(Command::Cut(LinkSpec::one_way(N1, ALICE))).ask(N1, op("x", 7)).until(ms(200));
    assert_eq!(sim.greatest(N1), Some(7), "the request arrived");
    assert_eq!(sim.outcomes(), [Outcome::Unknown], "and the answer did not");
    assert_eq!(sim.drops(N1, ALICE).len(), 1);
}

#[test]
fn a_partition_heals_links_within_groups_and_cuts_those_between() {
    let mut sim = TestSim::new(&world_config(3));
    sim.apply(Command::Cut(LinkSpec::both(N1, N2)));
    sim.apply(Command::Partition { groups: vec![vec![N1.into(), N2.into()], vec![N3.into(), ALICE.into()]] });
    for (from, to, link) in sim.world.links() {
        let left = |endpoint| endpoint == N1.into() || endpoint == N2.into();
        let expected = if left(from) == left(to) { LinkHealth::Up } else { LinkHealth::Cut };
        assert_eq!(link.health(), expected, "{from}->{to}");
    }
    sim.apply(Command::HealAll);
    assert!(sim.world.links().all(|(_, _, link)| link.health() == LinkHealth::Up));
}

#[test]
fn an_isolated_node_is_cut_off_from_nodes_and_clients() {
    let mut sim = TestSim::new(&world_config(3));
    sim.apply(Command::Isolate(N1.into()));
    sim.ask(N1, op("x", 1)).ask(N2, op("burst", 1)).until(ms(200));
    assert_eq!(sim.drops(ALICE, N1).len(), 1);
    assert_eq!(sim.drops(N2, N1).len(), 1);
    assert_eq!(sim.ping_numbers(N3), [1]);
}

#[test]
fn a_flapping_link_goes_down_and_up_and_kills_what_is_on_it() {
    let mut sim = TestSim::new(&world_config(2));
    sim.apply(Command::Flap { wire: LinkSpec::one_way(N1, N2), up: constant_ms(10), down: constant_ms(5) });
    for start in [us(0), us(8_500), ms(11), ms(14), ms(16)] {
        sim.until(start).ask(N1, op("burst", 1));
    }
    sim.until(ms(40));
    // Each ping is sent 1 ms after its request. The link is down from 10 to 15 ms and from 25 to 30 ms.
    assert_eq!(sim.pings(N2), [(ms(2), 1), (ms(16), 1), (ms(18), 1)]);
    let cut = |at| (at, DropReason::Cut);
    assert_eq!(sim.drops(N1, N2), [cut(ms(10)), cut(us(12_500))]);
}

#[test]
fn healing_ends_the_flapping() {
    let mut sim = TestSim::new(&world_config(2));
    let wire = LinkSpec::both(N1, N2);
    sim.apply(Command::Flap { wire, up: constant_ms(10), down: constant_ms(5) }).until(ms(12));
    let is_down = |sim: &TestSim| sim.world.links().any(|(_, _, link)| link.health() == LinkHealth::Down);
    assert!(is_down(&sim));
    sim.apply(Command::Heal(wire));
    assert!(!is_down(&sim) && sim.world.links().all(|(_, _, link)| !link.is_flapping()));
    assert_eq!(sim.world.next_event_at(), None, "no flip is left in the queue");
}

#[test]
fn heal_many_heals_only_the_listed_links() {
    let mut sim = TestSim::new(&world_config(3));
    let flaps = LinkSpec::both(N1, N3);
    sim.apply(Command::Isolate(N2.into()));
    sim.apply(Command::Flap { wire: flaps, up: constant_ms(10), down: constant_ms(5) }).until(ms(12));
    sim.apply(Command::HealMany(vec![LinkSpec::both(N1, N2), LinkSpec::one_way(N3, N2), flaps]));
    let expected = [(N2.into(), N3.into()), (N2.into(), ALICE.into()), (ALICE.into(), N2.into())];
    for (from, to, link) in sim.world.links() {
        let is_cut = expected.contains(&(from, to));
        assert_eq!(link.health() == LinkHealth::Cut, is_cut, "{from}->{to}");
    }
    assert!(sim.world.links().all(|(.., link)| !link.is_flapping()));
    let error = sim.world.apply(&Command::HealMany(vec![LinkSpec::both(N1, N2), LinkSpec::both(N1, NodeId(9))]));
    assert!(error.is_err(), "one of the links is not there");
}

#[test]
fn a_cut_holds_while_the_link_would_flap() {
    let mut sim = TestSim::new(&world_config(2));
    let wire = LinkSpec::both(N1, N2);
    sim.apply(Command::Flap { wire, up: constant_ms(1), down: constant_ms(1) }).apply(Command::Cut(wire));
    for step in 0..10 {
        sim.until(ms(step));
        assert!(
            sim.world
                .links()
                .filter(|(from, to, _)| from.node().is_some() && to.node().is_some())
                .all(|(_, _, link)| link.health() == LinkHealth::Cut)
        );
    }
}
