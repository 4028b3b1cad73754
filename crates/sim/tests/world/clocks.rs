//! Clocks: timers use a monotonic clock that drifts and that stops while the node is down. The wall clock can also be
//! stepped.

use netsplit_sim::base::{Drift, LocalTime, Monotonic, SimDuration, Wall};
use netsplit_sim::sim::{Command, CommandError};
use netsplit_test_support::GossipNote;
use netsplit_test_support::gossip::ALARM_TIMER;
use netsplit_test_support::test_sim::{N1, TestSim, crash, ms, op, us, world_config};

fn drift(ppm: i32) -> Command {
    Command::SetDrift { node: N1, drift: Drift(ppm) }
}

/// The node's clock readings each time its alarm fired.
fn readings(sim: &TestSim) -> Vec<LocalTime> {
    let facts = sim.notes(N1).into_iter();
    facts.filter_map(|(_, fact)| if let GossipNote::Rang(_, at) = fact { Some(at) } else { None }).collect()
}

#[test]
fn a_timer_on_a_slow_clock_is_late_by_the_clock_s_error() {
    for (ppm, expected_us) in [(0, 100_000), (-200_000, 125_000), (250_000, 80_000), (-100_000, 111_112)] {
        let mut sim = TestSim::new(&world_config(1));
        sim.apply(drift(ppm)).ask(N1, op("alarm", 100_000)).until(ms(500));
        // The alarm is set at 1 ms. 100 ms of local time take 100 / (1 + drift) of true time, rounded up to the first
        // microsecond at which the clock reaches the deadline. The reading at 1 ms was rounded down.
        let rang = sim.timer_firings(N1)[0];
        let late = rang.0 as i64 - (1_000 + expected_us);
        assert!((0..=1).contains(&late) || (-1..=0).contains(&late), "{ppm} ppm: rang at {rang}");
    }
}

#[test]
fn a_timer_never_fires_before_its_local_deadline() {
    for ppm in [-499_999, -333_333, -7, 7, 333_333, 499_999] {
        let mut sim = TestSim::new(&world_config(1));
        sim.apply(drift(ppm)).until(us(12_345)).ask(N1, op("alarm", 98_765)).until(ms(13));
        let slot = sim.world.node(N1).expect("n1 is there");
        let before = slot.clock(us(13_345)).monotonic;
        sim.until(ms(500));
        let passed = readings(&sim)[0].monotonic.since(before);
        assert!(passed >= SimDuration(98_765), "{ppm} ppm: {passed}");
        assert!(passed <= SimDuration(98_767), "{ppm} ppm: {passed}");
    }
}

#[test]
fn a_change_of_drift_reschedules_a_running_timer() {
    // Half of the 100 ms at true speed, the rest at half speed: 50 + 100 ms after 1 ms.
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("alarm", 100_000)).until(ms(51)).apply(drift(-500_000));
    assert_eq!(sim.world.node(N1).and_then(|node| node.timer(ALARM_TIMER)), Some((ms(1), ms(151))));
    sim.until(ms(500));
    assert_eq!(sim.timer_firings(N1), [ms(151)]);

    // The reverse: 50 ms at half speed count as 25, and the other 75 pass at 1.5 times the speed.
    let mut sim = TestSim::new(&world_config(1));
    sim.apply(drift(-500_000)).ask(N1, op("alarm", 100_000)).until(ms(51)).apply(drift(500_000)).until(ms(500));
    assert_eq!(sim.timer_firings(N1), [ms(101)]);
}

#[test]
fn a_timer_fires_once_despite_many_drift_changes() {
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("alarm", 100_000));
    for step in 0..50 {
        sim.until(ms(2 + step)).apply(drift(if step % 2 == 0 { 400_000 } else { -400_000 }));
    }
    sim.until(ms(500));
    assert_eq!(sim.timer_firings(N1).len(), 1);
}

#[test]
fn a_step_of_the_wall_clock_moves_no_timer_and_no_monotonic_reading() {
    let run = |step: Option<i64>| {
        let mut sim = TestSim::new(&world_config(1));
        sim.apply(drift(-123_456)).ask(N1, op("alarm", 100_000)).until(us(33_333));
        if let Some(by_us) = step {
            sim.apply(Command::StepWall { node: N1, by_us });
        }
        sim.until(ms(500));
        (sim.timer_firings(N1), readings(&sim)[0])
    };
    let (rings, plain) = run(None);
    for by_us in [5_000_000, -5_000_000] {
        let (stepped_rings, stepped) = run(Some(by_us));
        assert_eq!((stepped_rings, stepped.monotonic), (rings.clone(), plain.monotonic));
        assert_eq!(stepped.wall, Wall(plain.wall.0 + by_us));
    }
}

#[test]
fn the_monotonic_clock_stands_still_while_the_node_is_down_and_the_wall_clock_does_not() {
    let mut sim = TestSim::new(&world_config(1));
    sim.until(ms(100)).apply(crash(N1)).until(ms(400)).apply(Command::Restart(N1)).until(ms(500));
    let read = sim.world.node(N1).expect("n1 is there").clock(ms(500));
    assert_eq!(read, LocalTime { monotonic: Monotonic(200_000), wall: Wall(500_000) });
}

#[test]
fn a_paused_nodes_clock_keeps_running() {
    let mut sim = TestSim::new(&world_config(1));
    sim.until(ms(100)).apply(Command::Pause(N1)).until(ms(400)).apply(Command::Resume(N1));
    assert_eq!(sim.world.node(N1).expect("n1 is there").clock(ms(500)).monotonic, Monotonic(500_000));
}

#[test]
fn a_crash_cancels_timers() {
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("alarm", 100_000)).until(ms(10)).apply(crash(N1)).until(ms(20)).apply(Command::Restart(N1));
    sim.until(ms(500));
    assert!(sim.timer_firings(N1).is_empty());
}

#[test]
fn a_reset_timer_fires_once_at_its_last_deadline() {
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("alarm", 10_000)).until(ms(5)).ask(N1, op("alarm", 50_000)).until(ms(8));
    sim.ask(N1, op("alarm", 30_000)).until(ms(500));
    assert_eq!(sim.timer_firings(N1), [ms(39)]);
}

#[test]
fn excessive_drift_is_rejected() {
    let mut sim = TestSim::new(&world_config(1));
    assert_eq!(sim.world.apply(&drift(500_001)), Err(CommandError::Drift(500_001)));
    assert_eq!(sim.world.apply(&drift(-500_001)), Err(CommandError::Drift(-500_001)));
    assert!(sim.world.apply(&drift(500_000)).is_ok());
}
