//! What the page and the command line say about moves and about the result of a search.

mod limits;

use netsplit_check::RecordedOp;
use netsplit_session::lesson::{KnownSystem, Scenario, System};
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{NodeId, NodeSet, SimTime};
use netsplit_sim::protocol::{Refusal, Role};
use netsplit_sim::sim::Outcome;
use netsplit_view::text::describe::{capitalize, format_duration, list};
use netsplit_view::text::terms::Terms;

use crate::arena::{WRITER, holds_locks, newest_leader};
use crate::attempt::{Attempt, Step};
use crate::defence::{Protection, fields};
use crate::goal::{Failure, pending};
use crate::moves::{Move, count_moves, name_of};
use crate::position::Position;
use crate::search::Deepening;

pub use limits::{about_cluster, defence_holds, model_limits, not_tried};

/// What every result has to say about itself.
pub const ABOUT_A_MODEL: &str = "This is about a model with shortened timeouts, not the real product.";

/// One step of an attempt in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    /// The move's number from 1. `None` for a wait.
    pub number: Option<usize>,
    pub title: String,
    /// What has come of it so far. May be empty.
    pub note: String,
}

/// The caption of each step, which gives away nothing that happens after `now`.
#[must_use]
pub fn captions(attempt: &Attempt, now: SimTime) -> Vec<Caption> {
    let (history, sequence) = (attempt.session().cluster().history(), attempt.sequence());
    let caption = |(at, step): (usize, &Step)| {
        let request = history.operations().iter().find(|it| it.invoked_at == step.start);
        let note = match (step.played, request) {
            _ if now < step.end => String::new(),
            (Move::Write(_) | Move::Read(_), Some(request)) => response(attempt, step, request, now),
            _ => effect(attempt, at, now),
        };
        let number = (step.played != Move::Wait).then(|| count_moves(&sequence[..=at]));
        Caption { number, title: title(attempt, step, now), note }
    };
    attempt.steps().iter().enumerate().map(caption).collect()
}

fn title(attempt: &Attempt, step: &Step, now: SimTime) -> String {
    let scenario = &attempt.arena.scenario;
    match step.played {
        Move::Partition(side) if side.len() == 1 => format!("Isolate {}", list(side.iter())),
        Move::Partition(side) => format!("Split off {}", list(side.iter())),
        Move::Heal => "Heal the partition".to_owned(),
        Move::Crash(node) => format!("Crash {node}"),
        Move::Restart(node) => format!("Restart {node}"),
        Move::Pause(who) => format!("Pause {}", name_of(who, scenario)),
        Move::Resume(who) => format!("Resume {}", name_of(who, scenario)),
        Move::Slow(node) => format!("Slow {node}’s clock"),
        Move::Write(node) => format!("Alice writes {} at {node}", step.after.writes()),
        Move::Read(node) => format!("Bob reads at {node}"),
        Move::Wait if now < step.end => "Wait".to_owned(),
        Move::Wait => match step.elected {
            Some(leader) if scenario.system.capabilities().has_primary() => format!("Wait until {leader} is promoted"),
            Some(leader) => format!("Wait until {leader} is elected"),
            None => format!("Wait {}", format_duration(step.end.since(step.start))),
        },
    }
}

/// What a fault or a repair has done.
fn effect(attempt: &Attempt, at: usize, now: SimTime) -> String {
    let (steps, arena) = (attempt.steps(), &*attempt.arena);
    let (step, terms) = (&steps[at], Terms::of(&arena.scenario.system));
    let start = Position::start(arena);
    let before = at.checked_sub(1).map_or(&*start.world, |at| steps[at].world());
    match step.played {
        Move::Partition(side) => {
            let (rest, leader) = (arena.nodes().difference(side), newest_leader(before).map(|(_, node)| node));
            let replaces = at.checked_sub(1).and_then(|at| steps[at].after.partition());
            let cut = match leader {
                Some(leader) => {
                    let away = if side.contains(leader) { rest } else { side };
                    format!("{} can’t reach the {}, {leader}.", list(away.iter()), terms.leader)
                }
                None => format!("{} can’t reach {}.", list(side.iter()), list(rest.iter())),
            };
            cut + if replaces.is_some() { " The earlier partition ends." } else { "" }
        }
        Move::Heal => {
            let waited = steps.get(at + 1).filter(|it| it.played == Move::Wait && it.end <= now).unwrap_or(step);
            let role = |world: &dyn AnyWorld, node| world.observation(node).map(|it| it.role);
            let steps_down = |node: &NodeId| {
                role(before, *node) == Some(Role::Leader) && role(waited.world(), *node) == Some(Role::Follower)
            };
            let change =
                if newest_leader(waited.world()).is_some() { "learns that it was replaced" } else { "steps down" };
            let deposed = arena.nodes().iter().find(steps_down).map(|node| format!("{node} {change}."));
            deposed.unwrap_or_else(|| "All links are up again.".to_owned())
        }
        Move::Crash(_) => "It loses what isn’t on its disk.".to_owned(),
        Move::Pause(_) => "The process is frozen, but its clock runs on.".to_owned(),
        Move::Slow(_) => "It runs at half speed, and its time of day jumps back two seconds.".to_owned(),
        Move::Restart(_) | Move::Resume(_) | Move::Write(_) | Move::Read(_) | Move::Wait => String::new(),
    }
}

/// The response to a request, if it has come by `now`.
fn response(attempt: &Attempt, step: &Step, request: &RecordedOp, now: SimTime) -> String {
    let (arena, leader) = (&*attempt.arena, Terms::of(&attempt.arena.scenario.system).leader);
    let Some((end, outcome)) = request.end.as_ref().filter(|(end, _)| *end <= now) else {
        return "No response yet.".to_owned();
    };
    let after =
        if *end > step.end { format!(" after {}", format_duration(end.since(step.start))) } else { String::new() };
    let has_pending_write = pending(step.world().tally(Some(WRITER))) > 0;
    match (outcome, request.operation.update.written()) {
        (Outcome::Ok { swapped: false, values }, Some(_)) => format!("Too late: {} was chosen.", list(values)),
        (Outcome::Ok { .. }, Some(value)) => {
            // The nodes are only known at the end of a step, by which time a later write may have replaced this one.
            let seen = attempt.steps().iter().find(|it| it.end >= *end).filter(|it| it.end <= now).map(Step::world);
            let holds = |node: &NodeId| seen.is_some_and(|world| world.holds(*node, &arena.key, value));
            let knows_all =
                seen.is_some_and(|world| arena.nodes().iter().all(|node| world.observation(node).is_some()));
            match arena.nodes().iter().filter(holds).collect::<NodeSet>() {
                holders if holders.len() == 1 && knows_all && arena.nodes().len() > 1 => {
                    format!("Acknowledged{after}, but only {} has it.", list(holders.iter()))
                }
                _ => format!("Acknowledged{after}."),
            }
        }
        (Outcome::Ok { values, .. }, None) if values.is_empty() => format!("He gets no value{after}."),
        (Outcome::Ok { values, .. }, None) if has_pending_write => {
            format!("He gets {}{after}. Alice’s write was still pending when he asked.", list(values))
        }
        (Outcome::Ok { values, .. }, None) => format!("He gets {}{after}.", list(values)),
        (Outcome::Failed(Refusal::NotLeader { hint: Some(node) }), _) => {
            format!("Rejected{after}, with a redirect to the {leader}, {node}.")
        }
        (Outcome::Failed(Refusal::NotLeader { hint: None }), _) => {
            format!("Rejected{after}: it can’t act as the {leader}.")
        }
        (Outcome::Failed(why), _) => format!("Rejected{after}: {why}."),
        (Outcome::Unknown, Some(_)) => format!("No acknowledgement{after}, so its outcome is unknown."),
        (Outcome::Unknown, None) => format!("He gets no answer{after}."),
    }
}

/// The database whose settings a cluster has.
pub fn database_of<'k>(
    scenario: &Scenario,
    known: impl IntoIterator<Item = &'k KnownSystem>,
) -> Option<&'k KnownSystem> {
    // The playground adds the features that its clients need to a database's Raft.
    let plain = |mut system: System| {
        system.as_raft_mut().into_iter().for_each(|raft| raft.apps = None);
        system
    };
    let own = plain(scenario.system.clone());
    known.into_iter().find(|it| [it.system.clone(), it.system_for(scenario.world.nodes)].map(plain).contains(&own))
}

/// What to call a cluster in a headline: its database if it has that one's settings, and otherwise its protocol.
#[must_use]
pub fn subject<'k>(scenario: &Scenario, known: impl IntoIterator<Item = &'k KnownSystem>) -> String {
    match database_of(scenario, known) {
        // Neither is the fault of the protocol or the database.
        _ if holds_locks(scenario) || !scenario.system.switched_off().is_empty() => "This cluster".to_owned(),
        Some(known) => known.name.split(',').next().unwrap_or_default().to_owned(),
        None if scenario.system.has_leaders() && !scenario.system.capabilities().has_primary() => {
            capitalize(scenario.system.title())
        }
        None => "This cluster".to_owned(),
    }
}

/// "MySQL loses an acknowledged write in 3 moves."
#[must_use]
pub fn headline(subject: &str, failure: Failure, sequence: &[Move]) -> String {
    let does = match failure {
        Failure::LostWrite => "loses an acknowledged write",
        Failure::StaleRead => "serves a stale read",
        Failure::TwoValues => "chooses two different values",
        Failure::TwoHolders => "has two lock holders at once",
    };
    format!("{subject} {does} in {}.", counted(count_moves(sequence) as u64, "move"))
}

/// Why an attack fails against a defence.
#[must_use]
pub fn why_attack_fails(protection: Protection) -> &'static str {
    match protection {
        Protection::WriteUnacknowledged => "The attack now fails: Alice’s write is never acknowledged.",
        Protection::WriteKept => "The attack now fails: Alice’s acknowledged write survives.",
        Protection::ReadUnserved => "The attack now fails: Bob gets no value instead of a stale one.",
        Protection::ReadNotStale => "The attack now fails: Bob misses no write that was acknowledged before he asked.",
    }
}

/// A number with its separators and its noun: "5,253 sequences".
#[must_use]
pub fn counted(number: u64, noun: &str) -> String {
    let digits = number.to_string();
    let groups: Vec<_> = digits.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy).collect();
    format!("{} {noun}{}", groups.join(","), if number == 1 { "" } else { "s" })
}

/// What a search that found a failure has tried.
#[must_use]
pub fn tried_until_found(tried: u64) -> String {
    format!("Tried {}, and found no shorter one.", counted(tried, "sequence"))
}

/// What a search without a result has tried, and what it has left unfinished on its way to the depth `wanted`.
#[must_use]
pub fn nothing_found(failure: Failure, deepening: &Deepening, wanted: u8) -> String {
    let (findings, was_stopped) = (deepening.findings(), deepening.finished_depth() < wanted);
    let depth = counted(if was_stopped { deepening.depth() } else { wanted }.into(), "move");
    let mut text = format!("No {} in {} of up to {depth}.", failure.noun(), counted(findings.tried, "sequence"));
    text.extend(was_stopped.then(|| format!(" The search of {depth} is unfinished.")));
    let halted = counted(findings.halted, "sequence");
    text.extend(
        (findings.halted > 0).then(|| format!(" The simulator reached a limit in {halted}, which couldn’t be judged.")),
    );
    text
}

/// Says which move goes beyond what the system assumes, if one does.
#[must_use]
pub fn broken_assumption(scenario: &Scenario, sequence: &[Move]) -> Option<String> {
    let at = sequence.iter().position(|it| matches!(it, Move::Slow(_)))?;
    let setting = |key: &str| fields(scenario).find(|it| it.key() == key).map(|it| it.display_value(scenario));
    let assumption = match (setting("bound"), setting("drift_bound")) {
        (Some(bound), _) => format!("that clocks are off by at most {bound}"),
        (None, Some(drift)) => format!("that clocks drift by at most {}", drift.replace(" %", "%")),
        (None, None) => "that clocks agree".to_owned(),
    };
    Some(format!("Move {} goes beyond what this system assumes: {assumption}.", count_moves(&sequence[..=at])))
}
