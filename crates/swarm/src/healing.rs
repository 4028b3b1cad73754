//! The end of a seed's faults: at one moment, commands heal everything, whichever faults there were. When a recovery
//! failure is reduced, those commands and all later ones stay, and nothing may be left broken.

use netsplit_session::lesson::Scenario;
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{Distribution, Drift, NodeId, NodeSet, SimDuration, SimTime, sort_by_key};
use netsplit_sim::sim::fault_plan::Baseline;
use netsplit_sim::sim::{Command, LinkPatch, LinkSettings, LinkSpec};

use super::probe_of;

/// Appends the commands that heal all links, processes, disks and clocks at time `at`. A process whose disk was erased
/// stays down unless it has been restarted since.
pub(crate) fn heal_all(schedule: &mut Vec<(SimTime, Command)>, normal: &Baseline, at: SimTime) {
    sort_by_key(schedule, |(time, _)| *time);
    let DownNodes { erased, .. } = DownNodes::after(schedule);
    let nodes = || (1..=normal.nodes).map(NodeId);
    let mut all = vec![Command::HealAll];
    for from in nodes() {
        let patch = full_patch(&normal.link);
        let links = nodes().filter(|to| *to > from).map(|to| LinkSpec::both(from, to));
        all.extend(links.map(|wire| Command::SetLink { wire, patch: patch.clone() }));
    }
    for node in nodes() {
        all.extend([
            Command::SetService { node, service: Distribution::Constant(SimDuration::ZERO) },
            Command::SetSync { node, sync: normal.sync },
            Command::SetLying { node, flush_after: None },
            Command::SetDrift { node, drift: Drift(0) },
            Command::Resume(node),
        ]);
        all.extend((!erased.contains(node)).then_some(Command::Restart(node)));
    }
    schedule.extend(all.into_iter().map(|command| (at, command)));
}

/// A change of link settings that sets every field to its value in `link`.
pub(crate) fn full_patch(link: &LinkSettings) -> LinkPatch {
    let LinkSettings { delay, loss_ppm, duplicate_ppm, reorder } = link.clone();
    LinkPatch {
        delay: Some(delay),
        loss_ppm: Some(loss_ppm),
        duplicate_ppm: Some(duplicate_ppm),
        reorder: Some(reorder),
    }
}

/// When a test scenario heals all its faults, which is when the client that tests for progress is invoked.
pub(crate) fn healed_at(scenario: &Scenario) -> Option<SimTime> {
    let probe = probe_of(&scenario.world.clients)?;
    let is_asked = |command: &Command| matches!(command, Command::Invoke { client, .. } if *client == probe);
    scenario.world.schedule.iter().find(|(_, command)| is_asked(command)).map(|(time, _)| *time)
}

/// Whether a scenario runs for at least `recovery_time` after healing. A reduced one may end earlier.
pub(crate) fn has_time_to_recover(scenario: &Scenario, recovery_time: SimDuration) -> bool {
    healed_at(scenario).is_some_and(|at| at + recovery_time <= scenario.until)
}

/// Advances a clone of the cluster in steps until `unmet` reports nothing. Returns what is still unmet at `until`, if
/// anything.
pub(crate) fn run_until_converged<T>(
    cluster: &dyn AnyWorld,
    step: SimDuration,
    until: SimTime,
    unmet: impl Fn(&dyn AnyWorld) -> Option<T>,
) -> Option<T> {
    let mut found = unmet(cluster)?;
    let mut cluster = cluster.clone_world();
    while cluster.now().time < until && cluster.halted().is_none() {
        cluster.advance((cluster.now().time + step).min(until));
        found = unmet(&*cluster)?;
    }
    Some(found)
}

/// The nodes that are left crashed or wiped once all of a schedule's commands have run.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct DownNodes {
    /// The nodes that are down with their disks intact.
    crashed: NodeSet,
    /// The nodes that are down with their disks erased.
    erased: NodeSet,
}

impl DownNodes {
    /// The nodes left down by a schedule, judging by its commands alone.
    pub(super) fn after(schedule: &[(SimTime, Command)]) -> Self {
        let mut down = Self::default();
        for (_, command) in schedule {
            match command {
                Command::Crash { node, .. } if !down.erased.contains(*node) => {
                    down.crashed.insert(*node);
                }
                Command::Wipe(node) => {
                    down.crashed.remove(*node);
                    down.erased.insert(*node);
                }
                Command::Restart(node) => {
                    down.crashed.remove(*node);
                    down.erased.remove(*node);
                }
                _ => {}
            }
        }
        down
    }

    /// Whether this has no more crashed nodes, and no more wiped nodes, than `other`.
    pub(super) fn is_no_more_than(self, other: Self) -> bool {
        self.crashed.len() <= other.crashed.len() && self.erased.len() <= other.erased.len()
    }
}

/// Drops the wall clock steps that no opposite step undoes.
pub(super) fn drop_unpaired_clock_steps(scenario: &mut Scenario) {
    let step = |command: &Command| match command {
        Command::StepWall { node, by_us } => Some((*node, *by_us)),
        _ => None,
    };
    let all: Vec<(NodeId, i64)> = scenario.world.schedule.iter().filter_map(|(_, command)| step(command)).collect();
    scenario.world.schedule.retain(|(_, command)| step(command).is_none_or(|(node, by)| all.contains(&(node, -by))));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_erased_node_stays_down_unless_it_was_restarted() {
        let (crashed, erased, back) = (NodeId(1), NodeId(2), NodeId(3));
        let at = |time, command| (SimTime(time), command);
        let mut schedule = vec![
            at(3, Command::Restart(back)),
            at(1, Command::Crash { node: crashed, keep_some: false }),
            at(2, Command::Wipe(erased)),
            at(2, Command::Wipe(back)),
        ];
        let normal = Baseline { nodes: 3, link: LinkSettings::default(), sync: Distribution::default() };
        heal_all(&mut schedule, &normal, SimTime(9));
        let restarts = |node| schedule.contains(&at(9, Command::Restart(node)));
        assert_eq!([crashed, erased, back].map(restarts), [true, false, true]);
    }
}
