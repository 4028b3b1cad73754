//! What a result has to admit: the rules that are off, what the search left out, and where the model is unlike the real database.

use netsplit_guide::databases::successor;
use netsplit_session::lesson::{KnownSystem, Scenario};
use netsplit_sim::base::SimDuration;
use netsplit_view::panels::disabled_rules::rule_name;
use netsplit_view::text::describe::{format_duration, list};

use super::{counted, database_of};
use crate::arena::{Arena, holds_locks};
use crate::attempt::Attempt;
use crate::defence::Defence;
use crate::goal::saves_files;
use crate::moves::{Move, MoveKind};
use crate::search::{Query, USUAL_DEPTH};
use crate::{remedy, symmetry};

/// What a reader must know about a cluster, whatever the search finds in it.
#[must_use]
pub fn about_cluster<'k>(scenario: &Scenario, known: impl IntoIterator<Item = &'k KnownSystem>) -> Vec<String> {
    let locks = holds_locks(scenario).then_some(if saves_files(scenario) {
        "Two clients may both believe that they hold the lock. That only counts if it harms the files on the storage node."
    } else {
        "These lock holders neither write nor read a file, so the only failure that applies is a second holder."
    });
    let newer = database_of(scenario, known).and_then(|it| {
        let (newer, protocol) = (successor(&it.id)?, it.system.title());
        Some(format!("In this model, {protocol} stands in for the real protocol. The model {newer} runs the real one."))
    });
    [rules_off(scenario), locks.map(str::to_owned), newer].into_iter().flatten().collect()
}

fn rules_off(Scenario { system, .. }: &Scenario) -> Option<String> {
    let rules = system.switched_off();
    let names = list(rules.iter().map(|key| format!("“{}”", system.rule_label(key).unwrap_or(rule_name(key)))));
    let opening = match rules.len() {
        0 => return None,
        1 => "A safety rule is switched off, which adds the bug",
        _ => "Safety rules are switched off, which adds the bugs",
    };
    Some(format!("{opening} {names}. A search that finds nothing doesn’t show that this is harmless."))
}

/// What a search has left out, of all that the simulator can do.
#[must_use]
pub fn not_tried(query: &Query, beat: SimDuration) -> String {
    let is_reduced = query.uses_symmetry && symmetry::applies_to(&query.scenario);
    let symmetry = if is_reduced { " Nodes in the same state were treated as interchangeable." } else { "" };
    format!("It didn’t try {}{symmetry}", left_out(&query.scenario, &query.kinds, beat))
}

/// What a defence has survived, and what it hasn't faced.
#[must_use]
pub fn defence_holds(arena: &Arena, defence: &Defence, tried: u64) -> String {
    let (attacks, other) = match defence.attacks.len() as u64 {
        0 => (String::new(), ""),
        count => (format!(", or in {}", counted(count, "known longer attack")), "any other "),
    };
    let (tried, left_out) = (counted(tried, "sequence"), left_out(&arena.scenario, &arena.kinds, arena.beat));
    let rules = rules_off(&arena.scenario).map_or(String::new(), |it| format!(" {it}"));
    format!(
        "No failure in {tried} of up to {USUAL_DEPTH} moves{attacks}. The search didn’t try {other}{left_out}{rules}"
    )
}

/// The words that follow "didn’t try".
fn left_out(scenario: &Scenario, kinds: &[MoveKind], beat: SimDuration) -> String {
    let link = &scenario.world.network.between_nodes;
    let either = |kind, allowed, forbidden| if kinds.contains(&kind) { allowed } else { forbidden };
    let is_unreliable = link.loss_ppm > 0 || link.duplicate_ppm > 0 || link.reorder;
    let messages = if is_unreliable { ", except by the network’s own chance" } else { "" };
    let clients = if holds_locks(scenario) {
        "other clients"
    } else {
        "retries, other operations, other keys or a second writer"
    };
    let rest = [
        &format!("delayed, reordered, duplicated or dropped messages{messages}"),
        either(
            MoveKind::Partition,
            "single cut links, flapping links or partitions into three",
            "cut or flapping links",
        ),
        either(MoveKind::Crash, "", "crashes"),
        either(MoveKind::Pause, "slow nodes", "slow or paused nodes"),
        "slow, lying or lost disks, or partial writes",
        either(MoveKind::Clock, "other clock faults, such as fast clocks", "clock faults"),
        "timers that fire early",
        "membership changes or leadership transfers",
        clients,
    ];
    let rest: Vec<&str> = rest.into_iter().filter(|it| !it.is_empty()).collect();
    let (beat, rest) = (format_duration(beat), rest.join("; "));
    format!(
        "longer sequences, other seeds or other timings: moves were {beat} or a whole wait apart. Nor did it try {rest}."
    )
}

/// Where a known database's model differs from the real system in something that a failure depends on.
#[must_use]
pub fn model_limits<'k>(attempt: &Attempt, known: impl IntoIterator<Item = &'k KnownSystem>) -> Vec<String> {
    let Some(known) = database_of(&attempt.arena.scenario, known) else { return Vec::new() };
    let heartbeat = slow_heartbeat(attempt);
    let has_slow_clock = attempt.steps().iter().any(|it| matches!(it.played, Move::Slow(_)));
    let is_relevant =
        |line: &&String| heartbeat.is_some() && line.contains("heartbeat") || has_slow_clock && line.contains(" clock");
    let relevant: Vec<String> = known.missing.iter().filter(is_relevant).cloned().collect();
    heartbeat.into_iter().chain(relevant).collect()
}

/// Says so if a failure only happens because Raft's followers learn of a commit more than a beat late.
fn slow_heartbeat(attempt: &Attempt) -> Option<String> {
    let (mut changed, short) = (attempt.arena.scenario.clone(), SimDuration(attempt.arena.beat.0 / 2));
    let own = std::mem::replace(&mut changed.system.as_raft_mut()?.heartbeat_interval, short);
    (own > short && remedy::prevents(attempt, &changed, false).is_some()).then(|| {
        let [own, short] = [own, short].map(format_duration);
        format!(
            "This comes from the model’s Raft heartbeat of {own}. With one every {short}, the same moves do no harm."
        )
    })
}
