//! Reduces a failing scenario: delta debugging (A. Zeller and R. Hildebrandt, "Simplifying and Isolating
//! Failure-Inducing Input", TSE 2002) over the scheduled commands, then clients, settings and servers. A smaller
//! scenario is accepted if it shows a failure of the same kind. If that is about what a mended cluster comes to, all faults
//! must still be mended, and there must be as much time afterwards: any cluster that is stopped half-way looks like that.

mod without;

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{ClientId, NodeId, SimDuration, SimTime};
use netsplit_sim::sim::{DiskSettings, LinkSettings};

use self::without::{renamed, without_client, without_dangling};
use super::mending::{Down, mended_at, without_lasting_steps};
use super::probe_of;
use super::trial::{Trial, attend, granted, make_plainer, try_scenario};
use super::verdict::{Failure, FailureKind};

/// The result of a reduction.
#[derive(Clone, Debug)]
pub struct Reduced {
    pub scenario: Scenario,
    /// The failure that the reduced scenario shows.
    pub failure: Failure,
    /// How many runs the reduction took.
    pub runs: u32,
    /// How many scheduled commands there were at first.
    pub commands_before: usize,
}

/// Reduces a failing scenario in at most `budget` runs. Returns `None` if it does not show a failure of this kind.
#[must_use]
pub fn reduce(scenario: &Scenario, kind: &FailureKind, budget: u32) -> Option<Reduced> {
    let mended = if kind.is_about_the_end() { Some(Mended::by(scenario)?) } else { None };
    let granted = granted(scenario);
    let best = scenario.clone();
    let mut reducer = Reducer { kind, granted, mended, best, failure: None, runs: 0, budget };
    if !reducer.accept(scenario.clone()) {
        return None;
    }
    reducer.stop_at_the_failure();
    loop {
        let before = reducer.size();
        reducer.fewer_commands();
        reducer.fewer_clients();
        reducer.plainer_settings();
        reducer.fewer_nodes();
        if reducer.size() == before || reducer.is_spent() {
            break;
        }
    }
    let Reducer { best, failure, runs, .. } = reducer;
    Some(Reduced { scenario: best, failure: failure?, runs, commands_before: scenario.world.schedule.len() })
}

struct Reducer<'a> {
    kind: &'a FailureKind,
    /// The assumptions that the original scenario keeps. If a candidate keeps fewer, anything may fail.
    granted: u32,
    /// How everything is mended, if the failure is about what the cluster comes to then.
    mended: Option<Mended>,
    best: Scenario,
    failure: Option<Failure>,
    runs: u32,
    budget: u32,
}

/// The end of all faults.
struct Mended {
    /// The commands from then on must stay.
    at: SimTime,
    /// The servers that stay down even so.
    down: Down,
}

impl Mended {
    fn by(scenario: &Scenario) -> Option<Self> {
        Some(Self { at: mended_at(scenario)?, down: Down::after(&scenario.world.schedule) })
    }

    /// Puts right what a removed command has left behind. Returns whether everything is mended then.
    fn tend(&self, scenario: &mut Scenario) -> bool {
        without_lasting_steps(scenario);
        let is_mended = Down::after(&scenario.world.schedule).is_no_more_than(self.down);
        if is_mended {
            attend(scenario);
        }
        is_mended
    }
}

impl Reducer<'_> {
    fn is_spent(&self) -> bool {
        self.runs >= self.budget
    }

    /// What should shrink, to detect when nothing does any more.
    fn size(&self) -> (usize, usize, u8) {
        let world = &self.best.world;
        (world.schedule.len(), world.clients.len(), world.nodes)
    }

    /// Accepts a candidate if it is valid and fails in the same way.
    fn accept(&mut self, mut candidate: Scenario) -> bool {
        if self.is_spent() || !candidate.problems().is_empty() || granted(&candidate) & self.granted != self.granted {
            return false;
        }
        if self.mended.as_ref().is_some_and(|mended| !mended.tend(&mut candidate)) {
            return false;
        }
        self.runs += 1;
        let Trial { failures, .. } = try_scenario(&candidate);
        let Some(failure) = failures.into_iter().find(|failure| failure.kind == *self.kind) else { return false };
        self.best = candidate;
        self.failure = Some(failure);
        true
    }

    /// Removes everything after the failure, which cannot have caused it. A failure that is only detected at the end is
    /// also searched for with earlier ends.
    fn stop_at_the_failure(&mut self) {
        if self.mended.is_some() {
            return;
        }
        let at = self.failure.as_ref().map_or(self.best.until, |failure| failure.at);
        for end in [at, at + SimDuration(100_000), at + SimDuration(1_000_000)] {
            if end < self.best.until && self.accept(ended(&self.best, end)) {
                break;
            }
        }
        for _ in 0..6 {
            let end = SimTime(self.best.until.0 * 3 / 4);
            if !self.accept(ended(&self.best, end)) {
                break;
            }
        }
    }

    /// How many commands, counted from the first, may be removed.
    fn dispensable(&self) -> usize {
        let schedule = &self.best.world.schedule;
        self.mended.as_ref().map_or(schedule.len(), |mended| schedule.partition_point(|(time, _)| *time < mended.at))
    }

    fn fewer_commands(&mut self) {
        let mut parts = 2;
        while !self.is_spent() && self.dispensable() > 0 {
            let length = self.dispensable();
            let size = length.div_ceil(parts);
            let mut is_smaller = false;
            let mut start = 0;
            while start < self.dispensable() {
                let mut candidate = self.best.clone();
                let end = (start + size).min(self.dispensable());
                candidate.world.schedule.drain(start..end);
                if self.accept(without_dangling(candidate)) {
                    is_smaller = true;
                } else {
                    start += size;
                }
            }
            if size <= 1 && !is_smaller {
                break;
            }
            if !is_smaller {
                parts = (parts * 2).min(length);
            }
        }
    }

    fn fewer_clients(&mut self) {
        let mut at = self.best.world.clients.len();
        while at > 0 {
            at -= 1;
            let is_needed = self.mended.is_some() && probe_of(&self.best.world.clients) == Some(ClientId(at as u8));
            if !is_needed {
                self.accept(without_client(&self.best, at));
            }
        }
    }

    fn plainer_settings(&mut self) {
        let mut at = 0;
        while make_plainer(&mut self.best.system.clone(), at) {
            self.try_change(|scenario| {
                make_plainer(&mut scenario.system, at);
            });
            at += 1;
        }
        self.try_change(|scenario| scenario.world.network.between_nodes = LinkSettings::default());
        self.try_change(|scenario| scenario.world.network.to_clients = LinkSettings::default());
        self.try_change(|scenario| scenario.world.disk = DiskSettings::default());
    }

    fn try_change(&mut self, change: impl FnOnce(&mut Scenario)) {
        let mut candidate = self.best.clone();
        change(&mut candidate);
        if candidate != self.best {
            self.accept(candidate);
        }
    }

    /// Removes the last server for as long as the failure remains. Servers that are added later get other ids, and
    /// commands that refer to a missing server are dropped.
    fn fewer_nodes(&mut self) {
        while self.best.world.nodes > 1 {
            let gone = NodeId(self.best.world.nodes);
            let mut candidate = self.best.clone();
            candidate.world.nodes -= 1;
            candidate.world.schedule.retain_mut(|(_, command)| renamed(command, gone));
            if !self.accept(without_dangling(candidate)) {
                break;
            }
        }
    }
}

fn ended(scenario: &Scenario, end: SimTime) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.until = end;
    scenario.claims.clear();
    scenario.world.schedule.retain(|(time, _)| *time <= end);
    scenario
}
