//! The end of a seed's faults: at one time, commands make everything whole, whichever faults there were. When a failure that is about
//! the time after is reduced, those commands and all later ones stay, and nothing may be left broken.

use netsplit_session::lesson::Scenario;
use netsplit_session::session::Cluster;
use netsplit_sim::base::{Distribution, Drift, NodeId, NodeSet, SimDuration, SimTime, sort_by_key};
use netsplit_sim::sim::fault_plan::Normal;
use netsplit_sim::sim::{Command, LinkPatch, LinkSettings, Wire};

use super::probe_of;

/// Adds the commands that mend all links, processes, disks and clocks at a time, after all others. A process whose disk was erased
/// stays down if nothing has started it again.
pub(crate) fn mend(schedule: &mut Vec<(SimTime, Command)>, normal: &Normal, at: SimTime) {
    sort_by_key(schedule, |(time, _)| *time);
    let Down { erased, .. } = Down::after(schedule);
    let nodes = || (1..=normal.nodes).map(NodeId);
    let mut all = vec![Command::HealAll];
    for from in nodes() {
        let patch = all_of(&normal.link);
        let wires = nodes().filter(|to| *to > from).map(|to| Wire::both(from, to));
        all.extend(wires.map(|wire| Command::SetLink { wire, patch: patch.clone() }));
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

/// A patch that sets every field.
pub(crate) fn all_of(link: &LinkSettings) -> LinkPatch {
    let LinkSettings { delay, loss_ppm, duplicate_ppm, reorder } = link.clone();
    LinkPatch {
        delay: Some(delay),
        loss_ppm: Some(loss_ppm),
        duplicate_ppm: Some(duplicate_ppm),
        reorder: Some(reorder),
    }
}

/// When everything is mended: that is when the probe is asked to write.
pub(crate) fn mended_at(scenario: &Scenario) -> Option<SimTime> {
    let probe = probe_of(&scenario.world.clients)?;
    let is_asked = |command: &Command| matches!(command, Command::Invoke { client, .. } if *client == probe);
    scenario.world.schedule.iter().find(|(_, command)| is_asked(command)).map(|(time, _)| *time)
}

/// Whether a scenario leaves its cluster so much time after the mending. A reduced one may end before.
pub(crate) fn has_time(scenario: &Scenario, patience: SimDuration) -> bool {
    mended_at(scenario).is_some_and(|at| at + patience <= scenario.until)
}

/// Lets a run go on in steps until nothing is missing any more. Returns what is still missing at a time.
pub(crate) fn still_missing<T>(
    cluster: &Cluster,
    step: SimDuration,
    until: SimTime,
    missing: impl Fn(&Cluster) -> Option<T>,
) -> Option<T> {
    let mut found = missing(cluster)?;
    let mut cluster = cluster.clone();
    while cluster.now().time < until && cluster.halted().is_none() {
        cluster.advance((cluster.now().time + step).min(until));
        found = missing(&cluster)?;
    }
    Some(found)
}

/// The servers that are down once all commands were carried out.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Down {
    /// Their disks are as they were.
    crashed: NodeSet,
    /// Their disks were erased.
    erased: NodeSet,
}

impl Down {
    /// Judging by the commands alone, in their order.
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

    /// Whether no more servers are down than in another scenario, for either reason.
    pub(super) fn is_no_more_than(self, other: Self) -> bool {
        self.crashed.len() <= other.crashed.len() && self.erased.len() <= other.erased.len()
    }
}

/// Drops the steps of wall clocks that no later step takes back.
pub(super) fn without_lasting_steps(scenario: &mut Scenario) {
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
    fn an_erased_server_stays_down_unless_it_was_started_again() {
        let (crashed, erased, back) = (NodeId(1), NodeId(2), NodeId(3));
        let at = |time, command| (SimTime(time), command);
        let mut schedule = vec![
            at(3, Command::Restart(back)),
            at(1, Command::Crash { node: crashed, keep_some: false }),
            at(2, Command::Wipe(erased)),
            at(2, Command::Wipe(back)),
        ];
        let normal = Normal { nodes: 3, link: LinkSettings::default(), sync: Distribution::default() };
        mend(&mut schedule, &normal, SimTime(9));
        let restarts = |node| schedule.contains(&at(9, Command::Restart(node)));
        assert_eq!([crashed, erased, back].map(restarts), [true, false, true]);
    }
}
