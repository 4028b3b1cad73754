//! Draws clock errors for a seed, and checks whether a scenario's clock errors stay within its configured bounds.

use netsplit_protocols::clocked::node::{ClockKind, ClockedConfig};
use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{Drift, NodeId, SimTime};
use netsplit_sim::sim::Command;

use crate::draws::Draws;

/// How far the wall clock of node `own` may be from true time, in microseconds. For hybrid clocks the bound is on
/// pairwise skew, and nodes stop at 80 % of it. A small margin is left for rounding: a drifting clock loses a fraction
/// of a microsecond at each crash in `faults` and each start.
fn max_offset_us(config: &ClockedConfig, own: NodeId, faults: &[(SimTime, Command)]) -> u64 {
    let stops =
        |command: &Command| matches!(command, Command::Crash { node, .. } | Command::Wipe(node) if *node == own);
    let crashes = faults.iter().filter(|(_, command)| stops(command)).count() as u64;
    let percent = match (config.clocks, config.compare_interval) {
        (ClockKind::Intervals, _) => 100,
        (ClockKind::Hybrid, None) => 50,
        (ClockKind::Hybrid, Some(_)) => 39,
    };
    (config.bound.0 * percent / 100).saturating_sub(4 + 2 * crashes)
}

/// The maximum drift, in parts per million, for a node that follows the time master instead of its own wall clock.
/// `None` for other nodes.
fn max_drift_ppm(config: &ClockedConfig, node: NodeId, nodes: u8) -> Option<u64> {
    (config.has_time_master() && node.0 != nodes).then_some(u64::from(config.drift_bound_ppm) * 9 / 10)
}

/// Draws clock steps and drifts within the configured bounds, often right at the limit. Each step is undone by `stop`.
pub(super) fn draw_clock_errors(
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
        let (mut budget, max_drift) = (max_offset_us(config, node, faults), max_drift_ppm(config, node, nodes));
        if max_drift.is_some() || draws.percent(30) {
            budget /= 2;
            let drift = Drift(edge(draws, max_drift.unwrap_or(budget * 1_000_000 / stop.0)) as i32);
            commands.push((SimTime::ZERO, Command::SetDrift { node, drift }));
        }
        let steps = draws.pick(&[1, 1, 1, 2]);
        for _ in 0..steps {
            let by_us = edge(draws, budget / steps);
            let from = if draws.percent(60) { SimTime::ZERO } else { draws.time(SimTime::ZERO, stop) };
            let until = if draws.percent(60) { stop } else { draws.time(from, stop) };
            commands
                .extend([(from, by_us), (until, -by_us)].map(|(at, by_us)| (at, Command::StepWall { node, by_us })));
        }
    }
    commands
}

/// Whether every clock stays within the configured bounds until the scenario ends.
pub(super) fn stay_within_bounds(scenario: &Scenario, config: &ClockedConfig) -> bool {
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
        max_drift_ppm(config, own, nodes)
            .map_or(furthest <= max_offset_us(config, own, &scenario.world.schedule), |most| steepest <= most)
    })
}
