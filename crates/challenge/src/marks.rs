//! Points out on the stage what the latest move has done: a lost write or a stale read, the values that nodes have discarded, the
//! partition that has healed, a leader's lease and the fallback nodes.

use netsplit_protocols::backup::node::{self as backup, Backup};
use netsplit_protocols::raft::node::{self as raft, Raft};
use netsplit_session::lesson::System;
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{Monotonic, NodeId, NodeSet, RecordId, SimDuration};
use netsplit_sim::protocol::{Protocol, Value};
use netsplit_sim::sim::Outcome;
use netsplit_view::playback::Playback;
use netsplit_view::stage::client_cards::{is_stale_read, is_still_served, lost_writes_since};
use netsplit_view::stage::mechanisms::{Callout, MoveMarks, NodeTag};
use netsplit_view::stage::{StageFrame, client_hue};
use netsplit_view::text::describe::format_duration;
use netsplit_view::trace::index::OperationSpan;

use crate::arena::{Arena, holds_locks, newest_leader};
use crate::attempt::{Attempt, Step};
use crate::goal::{Condition, missing_commit, non_monotonic_read};
use crate::moves::{Move, count_moves};

/// Adds the marks to the observer's frame of an attempt's run. Those of a move stay until the next one.
pub fn add_to(frame: &mut StageFrame, attempt: &Attempt, playback: &Playback) {
    let (arena, world) = (&*attempt.arena, playback.session().cluster());
    let mut marks = MoveMarks { has_moves: true, ..MoveMarks::default() };
    if let Some(latest) = LatestMove::at_cursor(attempt, playback) {
        marks.heal = latest.heal();
        // A merge card and a lock's board already show what went wrong.
        if frame.mechanisms.merge.is_none()
            && !holds_locks(&arena.scenario)
            && let Some((request, callout, tags)) = latest.stale_read().or_else(|| latest.lost_write())
        {
            (marks.callout, marks.tags) = (Some(callout), tags);
            // One explanation at a time, but the count of a read's replies says why it was stale.
            frame.mechanisms.tallies.retain(|it| it.op == Some(request.op) && request.operation.update.is_read());
            frame.mechanisms.tags.clear();
        } else if let Some(callout) = goal_callout(attempt, playback) {
            marks.callout = Some(callout);
            frame.mechanisms.tallies.clear();
            frame.mechanisms.tags.clear();
        }
    }
    // Most databases' primaries only have a lease in the model, so it is left out unless a slow clock makes it matter.
    if arena.scenario.system.as_raft().is_some() || attempt.steps().iter().any(|it| matches!(it.played, Move::Slow(_)))
    {
        // Of two leases, it is the older one that should have expired.
        let leases = arena.nodes().iter().filter_map(|node| lease_tag(world, node));
        marks.tags.extend(leases.min_by_key(|tag| world.observation(tag.node).map(|it| it.epoch)));
    }
    if matches!(&arena.scenario.system, System::Leaderless(config) if config.sloppy) {
        let fallbacks =
            frame.nodes.iter().filter(|it| it.key_state.as_ref().is_some_and(|it| it.replica_rank.is_none()));
        marks.tags.extend(fallbacks.map(|it| NodeTag {
            node: it.id,
            text: "fallback",
            strong: String::new(),
            hue: None,
        }));
    }
    frame.mechanisms.marks = marks;
}

/// Names the goal that an attempt has reached at the cursor, if it is one that the scoreboard doesn't count.
fn goal_callout(attempt: &Attempt, playback: &Playback) -> Option<Callout> {
    let last = attempt.steps().last().filter(|it| attempt.is_solved() && playback.session().now().time >= it.end)?;
    attempt.goal.0.iter().find_map(|condition| match condition {
        Condition::NonMonotonicRead => {
            let (earlier, latest) = non_monotonic_read(last.world())?;
            let mut reads = playback.trace_index().operations().iter().filter(|it| it.operation.update.is_read());
            let node = reads.rfind(|it| matches!(it.ended, Some((_, Outcome::Ok { .. }))))?.attempts.last()?.to;
            Some(Callout { node, name: "Non-monotonic read", reason: format!("Bob read {earlier}, then {latest}") })
        }
        Condition::LeaderLacksCommit => {
            let (node, value) = missing_commit(&attempt.arena, last.world(), last.after.led_term)?;
            Some(Callout { node, name: "Commit missing", reason: format!("{node} lacks the {value}") })
        }
        Condition::Failure(_) | Condition::TimedOutWriteRead | Condition::Holds(_) => None,
    })
}

/// A request that went wrong, with its callout and its tags.
type Marked<'a> = (&'a OperationSpan, Callout, Vec<NodeTag>);

/// The last move that has been made at the cursor, and the time since.
struct LatestMove<'a> {
    arena: &'a Arena,
    playback: &'a Playback,
    played: Move,
    number: usize,
    /// The steps before it.
    earlier: &'a [Step],
}

impl<'a> LatestMove<'a> {
    fn at_cursor(attempt: &'a Attempt, playback: &'a Playback) -> Option<Self> {
        let (steps, records) = (attempt.steps(), playback.records_at_cursor());
        // A move is made at the very instant at which the step before it ends, so the time can't tell.
        let is_made = |at: &usize| world_after(&attempt.arena, &steps[..*at]).record_count() < records;
        let at = (0..steps.len()).filter(|at| steps[*at].played != Move::Wait).rfind(is_made)?;
        let number = count_moves(&attempt.sequence()[..=at]);
        Some(Self { arena: &attempt.arena, playback, played: steps[at].played, number, earlier: &steps[..at] })
    }

    fn first_record(&self) -> RecordId {
        RecordId(world_after(self.arena, self.earlier).record_count())
    }

    fn heal(&self) -> Option<(usize, [NodeSet; 2])> {
        let side = self.earlier.last()?.after.partition().filter(|_| self.played == Move::Heal)?;
        Some((self.number, [side, self.arena.nodes().difference(side)]))
    }

    fn stale_read(&self) -> Option<Marked<'a>> {
        let since = self.first_record().0..self.playback.records_at_cursor();
        self.playback.trace_index().operations().iter().rev().find_map(|read| {
            let Some((end, Outcome::Ok { values, .. })) = &read.ended else { return None };
            let node = read.attempts.last()?.to;
            (since.contains(&end.record.0) && is_stale_read(self.playback, read)).then(|| {
                let value = values.first().map_or_else(|| "no value".to_owned(), Value::to_string);
                (read, Callout { node, name: "Stale read", reason: format!("{node} returned {value}") }, Vec::new())
            })
        })
    }

    fn lost_write(&self) -> Option<Marked<'a>> {
        let (playback, world) = (self.playback, self.playback.session().cluster());
        let lost = lost_writes_since(playback, self.first_record());
        let mut requests = playback.trace_index().operations().iter();
        let write = requests.rfind(|it| lost.contains(&it.op) && !is_still_served(playback, it))?;
        let value = write.operation.update.written()?;
        let earlier = self.earlier.iter().map(|step| self.holders(step.world(), value));
        let (holders, had) = (self.holders(world, value), earlier.fold(self.dropped_by(write), NodeSet::union));
        let only = had.iter().next().filter(|_| had.len() == 1 && self.arena.scenario.system.has_leaders());
        let (node, reason) = match (only, newest_leader(world)) {
            // The disk of a node that is down may still have it.
            (Some(node), _) if holders.is_empty() && world.observation(node).is_some() => {
                (node, format!("only {node} had it"))
            }
            (_, Some((_, leader))) if !holders.contains(leader) => (leader, format!("{leader} doesn’t have it")),
            _ => (write.attempts.last()?.to, format!("{value} was acknowledged")),
        };
        let tags = had.iter().filter_map(|node| self.discarded_tag(node, write, value)).collect();
        Some((write, Callout { node, name: "Lost write", reason }, tags))
    }

    fn holders(&self, world: &dyn AnyWorld, value: &Value) -> NodeSet {
        self.arena.nodes().iter().filter(|node| world.holds(*node, &self.arena.key, value)).collect()
    }

    /// The nodes whose log has dropped a write.
    fn dropped_by(&self, write: &OperationSpan) -> NodeSet {
        let losses = self.playback.trace_index().losses().iter();
        let dropped = losses
            .take_while(|loss| loss.when.record.0 < self.playback.records_at_cursor())
            .filter(|loss| loss.entries.iter().any(|it| it.entry.request.is_some_and(|it| it.op == write.op)));
        dropped.map(|loss| loss.node).collect()
    }

    /// Says that a node showed a lost value before the move, or why it still does.
    fn discarded_tag(&self, node: NodeId, write: &OperationSpan, value: &Value) -> Option<NodeTag> {
        let (world, key) = (self.playback.session().cluster(), &self.arena.key);
        let shows = |world: &dyn AnyWorld| Some(world.values(node, key)?.contains(value));
        // Raft never expects to take back an entry that it has applied.
        let is_only_applied = self.dropped_by(write).contains(node)
            && process::<Raft>(world, node)
                .is_some_and(|(it, _)| !it.log().iter().any(|(_, it)| it.writes(key, value)));
        let text = match shows(world)? {
            true if is_only_applied => "log lost the ",
            false if shows(world_after(self.arena, self.earlier))? && !world.holds(node, key, value) => "was ",
            _ => return None,
        };
        Some(NodeTag { node, text, strong: value.to_string(), hue: Some(client_hue(write.client)) })
    }
}

fn world_after<'a>(arena: &'a Arena, steps: &'a [Step]) -> &'a dyn AnyWorld {
    steps.last().map_or(&*arena.settled, Step::world)
}

/// A node's process and its own clock, if it runs protocol `P`.
fn process<P: Protocol>(world: &dyn AnyWorld, node: NodeId) -> Option<(&P, Monotonic)> {
    let slot = world.downcast::<P>()?.node(node)?;
    Some((slot.process()?, slot.clock(world.now().time).monotonic))
}

/// What is left of a leader's lease by its own clock, if it has had one.
fn lease_tag(world: &dyn AnyWorld, node: NodeId) -> Option<NodeTag> {
    let of_leader = process::<Raft>(world, node).map(|(it, now)| (it.lease(now), now));
    let of_primary = process::<Backup>(world, node).map(|(it, now)| (it.lease(now), now));
    let strong = match (of_leader, of_primary) {
        (Some((raft::Lease::Until(end), now)), _) | (_, Some((backup::Lease::Until(end), now))) => {
            format!("{} left", format_duration(SimDuration(end.since(now).0.next_multiple_of(1_000))))
        }
        (Some((raft::Lease::Expired, _)), _) | (_, Some((backup::Lease::Expired, _))) => "expired".to_owned(),
        _ => return None,
    };
    Some(NodeTag { node, text: "lease ", strong, hue: None })
}
