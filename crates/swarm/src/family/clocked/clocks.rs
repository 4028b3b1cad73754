//! The errors of clocks that a seed draws, and whether those of a scenario keep within its settings.

use netsplit_protocols::clocked::node::{ClockedConfig, Clocks};
use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{Drift, NodeId, SimTime};
use netsplit_sim::sim::Command;

use crate::draws::Draws;

/// How far a server's wall clock may be from true time, in microseconds. Hybrid clocks are bound to each other, and stop at 80 % of
/// that. A little is left for rounding: a clock that drifts loses its fraction of a microsecond at each crash and each start.
fn room(config: &ClockedConfig, own: NodeId, faults: &[(SimTime, Command)]) -> u64 {
    let stops =
        |command: &Command| matches!(command, Command::Crash { node, .. } | Command::Wipe(node) if *node == own);
    let crashes = faults.iter().filter(|(_, command)| stops(command)).count() as u64;
    let percent = match (config.clocks, config.compare_interval) {
        (Clocks::Intervals, _) => 100,
        (Clocks::Hybrid, None) => 50,
        (Clocks::Hybrid, Some(_)) => 39,
    };
    (config.bound.0 * percent / 100).saturating_sub(4 + 2 * crashes)
}

/// For a server that follows the time master, and so does not read its own wall clock: how fast it may drift, in parts per million.
fn fastest(config: &ClockedConfig, node: NodeId, nodes: u8) -> Option<u64> {
    (config.has_master() && node.0 != nodes).then_some(u64::from(config.drift_bound_ppm) * 9 / 10)
}

/// Steps and drifts that keep within the settings, often at their very edge. Each step is taken back by `stop`.
pub(super) fn errors(
    draws: &mut Draws,
    config: &ClockedConfig,
    nodes: u8,
    faults: &[(SimTime, Command)],
    stop: SimTime,
) -> Vec<(SimTime, Command)> {
    let edge = |draws: &mut Draws, most: u64| {
        let size = if draws.percent(60) { most } else { draws.range(0, most) };
        size as i64 * draws.pick(&[1, -1])
    };
    let mut commands = Vec::new();
    for node in (1..=nodes).map(NodeId) {
        let (mut room, follows) = (room(config, node, faults), fastest(config, node, nodes));
        if follows.is_some() || draws.percent(30) {
            room /= 2;
            let drift = Drift(edge(draws, follows.unwrap_or(room * 1_000_000 / stop.0)) as i32);
            commands.push((SimTime::ZERO, Command::SetDrift { node, drift }));
        }
        let steps = draws.pick(&[1, 1, 1, 2]);
        for _ in 0..steps {
            let by_us = edge(draws, room / steps);
            let from = if draws.percent(60) { SimTime::ZERO } else { draws.time(SimTime::ZERO, stop) };
            let until = if draws.percent(60) { stop } else { draws.time(from, stop) };
            commands
                .extend([(from, by_us), (until, -by_us)].map(|(at, by_us)| (at, Command::StepWall { node, by_us })));
        }
    }
    commands
}

/// Whether no clock leaves what the settings allow, up to the scenario's end.
pub(super) fn are_kept(scenario: &Scenario, config: &ClockedConfig) -> bool {
    let nodes = scenario.world.nodes;
    (1..=nodes).map(NodeId).all(|own| {
        let (mut off, mut rate, mut since) = (0_i64, 0_i64, SimTime::ZERO);
        let (mut furthest, mut steepest) = (0, 0);
        let commands = scenario.world.schedule.iter().map(|(at, command)| (*at, Some(command)));
        for (at, command) in commands.chain([(scenario.until, None)]) {
            let (step, next) = match command {
                Some(Command::StepWall { node, by_us }) if *node == own => (*by_us, rate),
                Some(Command::SetDrift { node, drift }) if *node == own => (0, i64::from(drift.0)),
                Some(_) => continue,
                None => (0, rate),
            };
            let drifted = off.saturating_add(rate.saturating_mul(at.since(since).0 as i64) / 1_000_000);
            (off, rate, since) = (drifted.saturating_add(step), next, at);
            furthest = furthest.max(drifted.unsigned_abs()).max(off.unsigned_abs());
            steepest = steepest.max(rate.unsigned_abs());
        }
        fastest(config, own, nodes)
            .map_or(furthest <= room(config, own, &scenario.world.schedule), |most| steepest <= most)
    })
}
