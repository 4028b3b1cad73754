//! The moments at which a run with a shared counter pauses by itself, because the next request would change what it has
//! to show, and those at which its clock holds for an animation.
//!
//! A merge or a read of siblings is shown only at the instant of its pause. For a step-down, the clock holds at each beat, and
//! pauses a microsecond before entries are discarded, while the old log can still be read.

use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::Command;

use super::Playback;
use super::deposed::{Beat, DeposedLeader};
use crate::trace::index::{AppliedAdd, KeyEventKind, OperationSpan, SiblingRead, TraceIndex, VersionConflict};

/// How long after a heal its consequences may pause the run.
const AFTERMATH: SimDuration = SimDuration::from_secs(5);
/// The longest wait for the result of a merge to reach the replicas that lack it.
const MAX_SPREAD: SimDuration = SimDuration::from_millis(600);
/// How many of the next conflicts, step-downs and reads of siblings are considered.
const CANDIDATES: usize = 16;
/// The screen time of one beat of an animation, in microseconds. The style sheets call it `--beat`.
const BEAT_US: u64 = 600_000;

/// What the run pauses for.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Pause<'a> {
    /// The first conflict since the heal has been merged.
    Merge(&'a VersionConflict),
    /// A leader is stepping down. Only [`Beat::Discards`] waits for the user.
    StepDown(DeposedLeader<'a>, Beat),
    /// A client has read these siblings, and may choose what to write back.
    Siblings(&'a SiblingRead),
}

/// The time of the latest command that healed a link, if that was shortly before `time`.
pub(super) fn recent_heal(index: &TraceIndex, time: SimTime) -> Option<SimTime> {
    let events = index.key_events()[..index.first_event_at(time)].iter().rev();
    let recent = events.take_while(|event| time.since(event.when.at) <= AFTERMATH);
    let mut commands = recent.filter(|event| matches!(event.kind, KeyEventKind::Command(_))).map(|event| event.when.at);
    commands.find(|at| index.outages().iter().any(|outage| outage.until.is_some_and(|until| until.at == *at)))
}

/// Whether a replica within reach has already added to one of a conflict's LWW versions, so that its winner may yet lose.
fn is_outdated(index: &TraceIndex, conflict: &VersionConflict) -> bool {
    let all = index.applied_adds();
    let recent = || all[..all.partition_point(|add| add.when < conflict.when)].iter().rev().take(CANDIDATES);
    conflict.sides.iter().any(|(side, holders)| {
        let version = recent().find(|add| Some(add.op) == side.op).map(AppliedAdd::result).filter(|it| it.1.is_some());
        recent().filter(|add| Some(add.base()) == version).any(|add| {
            let sides = index.sides_at(conflict.when.record);
            // Without holders, only a message in flight had the version.
            holders.is_empty()
                || sides.iter().any(|it| it.nodes.contains(add.node) && !it.nodes.intersection(*holders).is_empty())
        })
    })
}

/// When to pause for the conflict with this index: once its result has spread, but before any other write or merge, and
/// before a client reads the siblings that it leaves.
fn merge_time(index: &TraceIndex, at: usize) -> Option<SimTime> {
    let (all, conflict) = (index.conflicts(), &index.conflicts()[at]);
    let heal = recent_heal(index, conflict.when.at)?;
    let mut earlier = all[..at].iter().rev().take_while(|it| it.when.at >= heal);
    if is_outdated(index, conflict) || earlier.any(|it| !is_outdated(index, it)) {
        return None;
    }
    let (before, after) =
        index.operations().split_at(index.operations().partition_point(|it| it.record < conflict.when.record));
    let is_write = |it: &&OperationSpan| !it.operation.update.is_read();
    let is_under_way = |it: &OperationSpan| {
        conflict.sides.iter().all(|(side, _)| side.op != Some(it.op))
            && it.ended.as_ref().is_none_or(|(end, _)| *end > conflict.when)
    };
    if before.iter().rev().take(CANDIDATES).filter(is_write).any(is_under_way) {
        return Some(conflict.when.at);
    }
    let reads = index.sibling_reads();
    let read = reads.get(reads.partition_point(|it| it.when.at <= conflict.when.at));
    let limits = [
        read.map(|it| SimTime(it.when.at.0 - 1)),
        conflict.settled().map(|it| it.at),
        after.iter().find(is_write).map(|it| it.invoked_at),
        all.get(at + 1).map(|it| it.when.at),
    ];
    let time = limits.into_iter().flatten().fold(conflict.when.at + MAX_SPREAD, SimTime::min);
    // A further heal brings newer versions, and a merge of its own.
    recent_heal(index, time).is_none_or(|latest| latest == heal).then_some(time)
}

/// When to pause for the read with this index, if it is the first to return those siblings. Automatic reads only pause
/// the run after a heal, since under load one would meet siblings all the time.
fn sibling_read_time(index: &TraceIndex, at: usize) -> Option<SimTime> {
    let (all, read) = (index.sibling_reads(), &index.sibling_reads()[at]);
    let sent = index.operation(read.op)?.invoked_at;
    let mut events = index.key_events()[index.first_event_at(sent)..].iter().take_while(|event| event.when.at == sent);
    let is_by_hand = events.any(|event| matches!(event.kind, KeyEventKind::Command(Command::Invoke { .. })));
    let is_news = recent_heal(index, read.when.at).is_some() && (at == 0 || all[at - 1].options != read.options);
    (is_by_hand || is_news).then_some(read.when.at)
}

impl Playback {
    /// The pauses from a time on, as far as the run has been simulated ahead. They are in no particular order.
    fn pauses_from(&self, from: SimTime) -> Vec<(SimTime, Pause<'_>)> {
        let (index, mut all) = (self.trace_index(), Vec::new());
        if self.session.scenario().counter.is_none() {
            return all;
        }
        let (conflicts, reads) = (index.conflicts(), index.sibling_reads());
        let next = |first: usize, end: usize| (first..end).take(CANDIDATES);
        for at in next(conflicts.partition_point(|it| it.when.at + MAX_SPREAD < from), conflicts.len()) {
            all.extend(merge_time(index, at).map(|time| (time, Pause::Merge(&conflicts[at]))));
        }
        for leader in self.deposed_from(from) {
            all.extend(leader.discards_at().map(|time| (time, Pause::StepDown(leader, Beat::Discards))));
        }
        for at in next(reads.partition_point(|it| it.when.at < from), reads.len()) {
            all.extend(sibling_read_time(index, at).map(|time| (time, Pause::Siblings(&reads[at]))));
        }
        all.retain(|(time, _)| *time >= from);
        all
    }

    /// The leaders whose step-down is shown from a time on.
    fn deposed_from(&self, from: SimTime) -> impl Iterator<Item = DeposedLeader<'_>> {
        let most = if self.session.scenario().counter.is_some() { CANDIDATES } else { 0 };
        DeposedLeader::from_time(self.trace_index(), from).take(most)
    }

    /// The first time after the cursor at which the clock holds for a step-down's animation, and for how many
    /// microseconds of screen time.
    pub(super) fn next_hold(&self) -> Option<(SimTime, u64)> {
        let (now, mut holds) = (self.session.now().time, Vec::new());
        for leader in self.deposed_from(now) {
            // If the same message discards entries, the pause just before it has shown the first two beats.
            if leader.loss.is_none_or(|loss| loss.when.at > leader.when.at) {
                holds.push((leader.when.at, 2 * BEAT_US));
            }
            holds.extend(leader.caught_up.map(|time| (time, BEAT_US)));
        }
        let first = holds.iter().map(|(time, _)| *time).filter(|time| *time > now).min()?;
        Some((first, holds.iter().filter(|(time, _)| *time == first).map(|(_, length)| length).sum()))
    }

    /// The time of the first pause after the cursor.
    pub(super) fn next_pause(&self) -> Option<SimTime> {
        self.pauses_from(self.session.now().time + SimDuration(1)).into_iter().map(|(time, _)| time).min()
    }

    /// What the run is paused for at the cursor, or the step-down that is under way, unless the user has intervened.
    pub(crate) fn pause_at_cursor(&self) -> Option<Pause<'_>> {
        let (now, seen) = (self.session.now().time, self.records_at_cursor());
        let applied = &self.session.active_branch().commands()[..self.session.applied()];
        let is_untouched = |since: SimTime| applied.last().is_none_or(|(moment, _)| moment.time < since);
        let has_happened = |pause: &Pause<'_>| match pause {
            Pause::Merge(conflict) => conflict.when.record.0 < seen,
            Pause::StepDown(..) => true,
            Pause::Siblings(read) => read.when.record.0 < seen,
        };
        match self.pauses_from(now).into_iter().find(|(time, pause)| *time == now && has_happened(pause)) {
            Some((_, pause)) => is_untouched(now).then_some(pause),
            None => self
                .deposed_from(now)
                .filter(|leader| is_untouched(leader.when.at))
                .find_map(|leader| Some(Pause::StepDown(leader, leader.beat(now, seen)?))),
        }
    }

    /// Lets the message arrive for which a step-down has paused a microsecond early. The page has already said what it
    /// does, so a command must come after it, and so must a close look at the old leader.
    pub fn finish_step_down(&mut self) {
        if let Some(Pause::StepDown(_, Beat::Discards)) = self.pause_at_cursor() {
            self.seek(self.session.now().time + SimDuration(1));
        }
    }

    /// How many trace records the stage accounts for. At a step-down's pause, that includes the message still to arrive.
    #[must_use]
    pub fn records_on_stage(&self) -> u64 {
        match self.pause_at_cursor() {
            Some(Pause::StepDown(DeposedLeader { loss: Some(loss), .. }, Beat::Discards)) => loss.when.record.0 + 1,
            _ => self.records_at_cursor(),
        }
    }

    /// Simulates ahead until a time, so that the pauses up to there are known.
    fn look_ahead_to(&mut self, time: SimTime) {
        while self.lookahead.known_through() <= time && self.lookahead.advance() {}
    }

    /// Seeks to a time, or to the first pause on the way there.
    pub fn skip_to(&mut self, time: SimTime) {
        self.look_ahead_to(time);
        self.seek(self.next_pause().map_or(time, |pause| pause.min(time)));
    }

    /// Pauses at the merge that follows the latest heal up to `time`. Returns whether there is one.
    pub fn seek_to_merge(&mut self, time: SimTime) -> bool {
        let Some(heal) = recent_heal(self.trace_index(), time + SimDuration(1)) else { return false };
        self.look_ahead_to(heal + AFTERMATH);
        let merges = self.pauses_from(heal).into_iter().filter(|(_, pause)| matches!(pause, Pause::Merge(_)));
        let Some(merge) = merges.map(|(time, _)| time).min().filter(|merge| *merge <= heal + AFTERMATH) else {
            return false;
        };
        self.pause();
        self.seek(merge);
        true
    }
}
