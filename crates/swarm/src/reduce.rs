//! Reduces a failing scenario: delta debugging (A. Zeller and R. Hildebrandt, "Simplifying and Isolating
//! Failure-Inducing Input", TSE 2002) over the scheduled commands, then clients, settings and nodes. A smaller scenario
//! is accepted if it shows a failure of the same kind. For a recovery failure, all faults must still be healed with as
//! much time left afterwards, since any cluster that is stopped half-way looks unrecovered.

mod renumber;

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{ClientId, NodeId, SimDuration, SimTime};
use netsplit_sim::sim::{DiskSettings, LinkSettings};

use self::renumber::{remove_node_from, without_client, without_dangling};
use super::healing::{DownNodes, drop_unpaired_clock_steps, healed_at};
use super::probe_of;
use super::trial::{Trial, assumption_bits, schedule_operator_orders, simplify, try_scenario};
use super::verdict::{Failure, FailureKind};

/// A failing test scenario after it was shrunk to a smaller one with the same kind of failure.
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

/// Shrinks a failing scenario by delta debugging, in at most `budget` runs. Returns `None` if it does not show a
/// failure of this kind.
#[must_use]
pub fn reduce(scenario: &Scenario, kind: &FailureKind, budget: u32) -> Option<Reduced> {
    let healing = if kind.is_recovery_failure() { Some(Healing::from_scenario(scenario)?) } else { None };
    let assumptions = assumption_bits(scenario);
    let best = scenario.clone();
    let mut reducer = Reducer { kind, assumptions, healing, best, failure: None, runs: 0, budget };
    if !reducer.accept(scenario.clone()) {
        return None;
    }
    reducer.stop_at_the_failure();
    loop {
        let before = reducer.size();
        reducer.remove_commands();
        reducer.remove_clients();
        reducer.simplify_settings();
        reducer.remove_nodes();
        if reducer.size() == before || reducer.is_budget_spent() {
            break;
        }
    }
    let Reducer { best, failure, runs, .. } = reducer;
    Some(Reduced { scenario: best, failure: failure?, runs, commands_before: scenario.world.schedule.len() })
}

/// The state of shrinking a failing scenario: the smallest one so far that fails in the same way, and the runs used.
struct Reducer<'a> {
    kind: &'a FailureKind,
    /// The assumptions that the original scenario meets, as a bit set. If a candidate meets fewer, anything may fail.
    assumptions: u32,
    /// The healing that candidates must preserve, if this is a recovery failure.
    healing: Option<Healing>,
    best: Scenario,
    failure: Option<Failure>,
    runs: u32,
    budget: u32,
}

/// When a scenario heals all its faults, and which nodes stay down. Shrinking a failure to recover must preserve both.
struct Healing {
    /// The commands from then on must stay.
    at: SimTime,
    /// The nodes that stay down even after healing.
    down: DownNodes,
}

impl Healing {
    /// Finds when a scenario heals its faults and which nodes stay down. `None` if it never tests for progress.
    fn from_scenario(scenario: &Scenario) -> Option<Self> {
        Some(Self { at: healed_at(scenario)?, down: DownNodes::after(&scenario.world.schedule) })
    }

    /// Repairs a shrunk scenario after commands were removed: drops unpaired clock steps and reschedules operator
    /// commands. Returns whether it still heals everything.
    fn repair_candidate(&self, scenario: &mut Scenario) -> bool {
        drop_unpaired_clock_steps(scenario);
        let is_healed = DownNodes::after(&scenario.world.schedule).is_no_more_than(self.down);
        if is_healed {
            schedule_operator_orders(scenario);
        }
        is_healed
    }
}

impl Reducer<'_> {
    /// Whether shrinking has used up its allowed number of simulation runs.
    fn is_budget_spent(&self) -> bool {
        self.runs >= self.budget
    }

    /// The numbers of commands, clients and nodes, to detect when nothing shrinks any more.
    fn size(&self) -> (usize, usize, u8) {
        let world = &self.best.world;
        (world.schedule.len(), world.clients.len(), world.nodes)
    }

    /// Runs a smaller candidate scenario, and keeps it as the best so far if it is valid and fails in the same way.
    /// Returns whether it did.
    fn accept(&mut self, mut candidate: Scenario) -> bool {
        if self.is_budget_spent()
            || !candidate.problems().is_empty()
            || assumption_bits(&candidate) & self.assumptions != self.assumptions
        {
            return false;
        }
        if self.healing.as_ref().is_some_and(|healing| !healing.repair_candidate(&mut candidate)) {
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
        if self.healing.is_some() {
            return;
        }
        let at = self.failure.as_ref().map_or(self.best.until, |failure| failure.at);
        for end in [at, at + SimDuration(100_000), at + SimDuration(1_000_000)] {
            if end < self.best.until && self.accept(truncated_at(&self.best, end)) {
                break;
            }
        }
        for _ in 0..6 {
            let end = SimTime(self.best.until.0 * 3 / 4);
            if !self.accept(truncated_at(&self.best, end)) {
                break;
            }
        }
    }

    /// How many scheduled commands, counted from the first, shrinking may remove: all, or only those before healing if
    /// the failure is one to recover.
    fn removable_commands(&self) -> usize {
        let schedule = &self.best.world.schedule;
        self.healing.as_ref().map_or(schedule.len(), |healing| schedule.partition_point(|(time, _)| *time < healing.at))
    }

    /// Removes ever smaller chunks of scheduled commands, keeping each removal after which the scenario still fails.
    fn remove_commands(&mut self) {
        let mut parts = 2;
        while !self.is_budget_spent() && self.removable_commands() > 0 {
            let length = self.removable_commands();
            let size = length.div_ceil(parts);
            let mut is_smaller = false;
            let mut start = 0;
            while start < self.removable_commands() {
                let mut candidate = self.best.clone();
                let end = (start + size).min(self.removable_commands());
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

    /// Tries removing each client, keeping each removal after which the scenario still fails.
    fn remove_clients(&mut self) {
        let mut at = self.best.world.clients.len();
        while at > 0 {
            at -= 1;
            let is_needed = self.healing.is_some() && probe_of(&self.best.world.clients) == Some(ClientId(at as u8));
            if !is_needed {
                self.accept(without_client(&self.best, at));
            }
        }
    }

    /// Tries simpler protocol, link and disk settings one at a time, keeping those with which the scenario still fails.
    fn simplify_settings(&mut self) {
        let mut at = 0;
        while simplify(&mut self.best.system.clone(), at) {
            self.try_change(|scenario| {
                simplify(&mut scenario.system, at);
            });
            at += 1;
        }
        self.try_change(|scenario| scenario.world.network.between_nodes = LinkSettings::default());
        self.try_change(|scenario| scenario.world.network.to_clients = LinkSettings::default());
        self.try_change(|scenario| scenario.world.disk = DiskSettings::default());
    }

    /// Applies `change` to a copy of the smallest failing scenario so far, and keeps the copy if it still fails in the
    /// same way.
    fn try_change(&mut self, change: impl FnOnce(&mut Scenario)) {
        let mut candidate = self.best.clone();
        change(&mut candidate);
        if candidate != self.best {
            self.accept(candidate);
        }
    }

    /// Removes the last node for as long as the failure remains. Nodes that are added later get other ids, and commands
    /// that refer to a missing node are dropped.
    fn remove_nodes(&mut self) {
        while self.best.world.nodes > 1 {
            let removed = NodeId(self.best.world.nodes);
            let mut candidate = self.best.clone();
            candidate.world.nodes -= 1;
            candidate.world.schedule.retain_mut(|(_, command)| remove_node_from(command, removed));
            if !self.accept(without_dangling(candidate)) {
                break;
            }
        }
    }
}

/// A copy of the scenario that ends at `end`, without later commands and without its assertions (`claims`).
fn truncated_at(scenario: &Scenario, end: SimTime) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.until = end;
    scenario.claims.clear();
    scenario.world.schedule.retain(|(time, _)| *time <= end);
    scenario
}
