//! Runs a scenario with its own seed, to find the entries that come to nothing: a restart of a node that is up, say.

use netsplit_session::lesson::Scenario;
use netsplit_session::session::{AnyWorld, start_world};
use netsplit_sim::base::{NodeId, SimDuration, SimTime, sort_by_key};
use netsplit_sim::protocol::Role;
use netsplit_sim::sim::{Action, ActionError, Command, Extra, LinkHealth, NodeStatus};

use super::{FamilyChecks, Finding, Script, operations};

/// A trial ends after this many events or bytes of trace, so that checking a long scenario stays quick.
const EVENTS_MAX: u32 = 200_000;
const TRACE_BYTES_MAX: u64 = 16 << 20;
/// How long it goes on after the last command or the start of the last client, for their responses to arrive.
const RESPONSE_TIME: SimDuration = SimDuration::from_secs(5);

pub(super) fn findings(scenario: &Scenario, script: Script) -> Vec<Finding> {
    let mut trial = Trial { world: start_world(scenario, scenario.seed), events: 0, found: Vec::new() };
    // With other seeds, random faults give the timed commands other work to do.
    if script == Script::Complete && scenario.faults.is_none() {
        trial.follow_schedule(scenario);
    }
    let is_complete = trial.advance(end_of(scenario));
    let Trial { world, mut found, .. } = trial;
    let family = FamilyChecks::named_by(&scenario.system);
    found.extend(operations::findings(scenario, &*world));
    if is_complete {
        found.extend((family.diagram)(scenario, &*world));
    }
    found.extend((family.own)(scenario, &*world));
    found
}

/// When there is nothing more to find out.
fn end_of(scenario: &Scenario) -> SimTime {
    if scenario.system.capabilities().is_drawn() {
        return scenario.until;
    }
    let clients = scenario.world.clients.iter();
    let starts =
        clients.flat_map(|it| [it.workload.as_ref().map(|it| it.start), it.holder.as_ref().map(|it| it.start)]);
    let invocations = scenario.world.schedule.iter().filter(|(_, it)| matches!(it, Command::Invoke { .. }));
    let last = starts.flatten().chain(invocations.map(|(time, _)| *time)).max();
    last.map_or(SimTime::ZERO, |last| scenario.until.min(last + RESPONSE_TIME))
}

struct Trial {
    world: Box<dyn AnyWorld>,
    events: u32,
    found: Vec<Finding>,
}

impl Trial {
    fn is_over(&self) -> bool {
        self.events >= EVENTS_MAX || self.world.trace_bytes() >= TRACE_BYTES_MAX || self.world.halted().is_some()
    }

    fn step(&mut self, until: SimTime) -> bool {
        let has_stepped = !self.is_over() && self.world.step_until(until);
        self.events += u32::from(has_stepped);
        has_stepped
    }

    /// Returns whether it got there.
    fn advance(&mut self, until: SimTime) -> bool {
        while self.step(until) {}
        !self.is_over()
    }

    fn follow_schedule(&mut self, scenario: &Scenario) {
        let mut commands = Vec::from_iter(&scenario.world.schedule);
        sort_by_key(&mut commands, |(time, _)| *time);
        let extras = Vec::from_iter(
            scenario.extras.iter().filter(|(_, it)| !matches!(it, Extra::Draw(_) | Extra::StartLate(_))),
        );
        let mut times = Vec::from_iter(commands.iter().map(|it| it.0).chain(extras.iter().map(|it| it.0)));
        times.sort_unstable();
        times.dedup();
        for time in times {
            if time > SimTime::ZERO && !self.advance(SimTime(time.0 - 1)) {
                return;
            }
            let due = Vec::from_iter(commands.iter().filter(|it| it.0 == time).map(|it| &it.1));
            for command in &due {
                self.check_command(scenario, time, command);
            }
            if time == SimTime::ZERO {
                due.iter().for_each(|command| self.check_late_start(command));
            }
            self.check_holds(time, &Vec::from_iter(extras.iter().filter(|it| it.0 == time).map(|it| &it.1)));
        }
    }

    /// Runs the next command. Those of an instant come before its other events.
    fn check_command(&mut self, scenario: &Scenario, time: SimTime, command: &Command) {
        let (why, links) = (why_idle(scenario, &*self.world, command), self.links());
        let is_cut_or_heal =
            command.cuts_links() || matches!(command, Command::Heal(_) | Command::HealMany(_) | Command::HealAll);
        // A flapping link may be up or down for the moment.
        let has_flaps = scenario.world.schedule.iter().any(|(_, it)| matches!(it, Command::Flap { .. }));
        if self.step(time) {
            let is_same = is_cut_or_heal && !has_flaps && links == self.links();
            let same =
                if command.cuts_links() { "those links are already cut" } else { "there is no cut for it to heal" };
            let why = why.or(is_same.then(|| same.to_owned()));
            self.found.extend(why.map(|why| Finding::idle_entry(time, command.clone(), &why)));
        }
    }

    fn links(&self) -> Vec<LinkHealth> {
        self.world.links().into_iter().map(|(_, _, link)| link.health()).collect()
    }

    /// Nodes start before the commands at 0 s, so one that is stopped then may have spoken already.
    fn check_late_start(&mut self, command: &Command) {
        let (Command::Crash { node, .. } | Command::Wipe(node) | Command::Pause(node)) = *command else { return };
        if self.world.flights().iter().any(|flight| flight.from == node.into()) {
            let message = format!(
                "{node} starts before the commands at 0 s, so its first messages still arrive. To start it later, list it under \
                 `late` in [cluster]"
            );
            self.found.push(Finding::of_entry(SimTime::ZERO, command.clone(), message));
        }
    }

    /// Runs the rest of an instant, with these actions on held messages and timers.
    fn check_holds(&mut self, time: SimTime, extras: &[&Extra]) {
        if extras.is_empty() {
            return;
        }
        let state = |world: &dyn AnyWorld| (world.held_links().len(), world.held_messages().len());
        let mut copy = self.world.clone();
        let (mut idle, mut effective) = (Vec::new(), 0);
        for extra in extras {
            let (before, action) = (state(&*copy), Action::Extra((*extra).clone()));
            let why = match (copy.apply(&action), extra) {
                (Ok(()), Extra::FireTimer { .. } | Extra::Duplicate(_)) => {
                    effective += 1;
                    continue;
                }
                (Ok(()), _) if state(&*copy) != before => continue,
                (Err(ActionError::NotHeld(_)), _) | (_, Extra::DeliverAll) => "no such message is held at that time",
                (Err(error), _) => &error.to_string(),
                (_, Extra::Hold { on: true, .. } | Extra::HoldAll(true)) => "those links already hold their messages",
                _ => "it releases no link that is held",
            };
            idle.push(Finding::idle_entry(time, action, why));
        }
        // These actions leave no record. In the run, unlike in the copy, another event of the same instant may come first.
        let mut before = state(&*self.world);
        while self.step(time) {
            let after = state(&*self.world);
            effective += usize::from(after.0 != before.0 || after.1 < before.1);
            before = after;
        }
        if effective + idle.len() == extras.len() {
            self.found.append(&mut idle);
        }
    }
}

/// Why a command finds nothing to do in the state that it meets.
fn why_idle(scenario: &Scenario, world: &dyn AnyWorld, command: &Command) -> Option<String> {
    let is = |node: NodeId, status| world.status(node) == Some(status);
    let client = |id| world.clients().into_iter().find(|(other, _)| *other == id).map(|(_, view)| view);
    match *command {
        Command::Crash { node, .. } if is(node, NodeStatus::Down) => Some(format!("{node} is already down")),
        Command::Restart(node) if !is(node, NodeStatus::Down) => {
            Some(format!("{node} isn't down, so `crash` it first"))
        }
        Command::Pause(node) if !is(node, NodeStatus::Up) => Some(format!("{node} isn't running")),
        Command::Resume(node) if !is(node, NodeStatus::Paused) => Some(format!("{node} isn't paused")),
        Command::Order { node: Some(node), .. } | Command::Type { node, .. } if is(node, NodeStatus::Down) => {
            Some(format!("{node} is down"))
        }
        // A backup is asked directly to take over.
        Command::Order { node: None, .. } if !scenario.system.capabilities().has_primary() => {
            let leads =
                |node| is(node, NodeStatus::Up) && world.observation(node).is_some_and(|it| it.role == Role::Leader);
            (!world.nodes().into_iter().any(leads)).then(|| "there is no leader to ask at that time".to_owned())
        }
        Command::SetLying { node, flush_after: None } => {
            let lies =
                |it: &Command| matches!(*it, Command::SetLying { node: liar, flush_after: Some(_) } if liar == node);
            (!scenario.world.schedule.iter().any(|(_, it)| lies(it))).then(|| format!("{node}'s disk never lies"))
        }
        Command::Wake(id) => client(id).filter(|it| !it.is_asleep).map(|it| format!("{} isn't asleep", it.config.name)),
        Command::SetWorkload { client: id, on: true } => {
            let running = client(id).filter(|it| it.is_running && it.config.holder.is_none())?;
            Some(format!("{}'s workload hasn't been stopped. To delay it, set its `start`", running.config.name))
        }
        _ => None,
    }
}
