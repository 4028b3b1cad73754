//! The moments at which a run with a shared counter pauses by itself, because the next request would change what it has
//! to show, and those at which its clock holds for an animation.
//!
//! A merge is shown from its hold to its pause, and a read of siblings only at the instant of its pause. For a step-down, the clock
//! holds at each beat, and pauses a microsecond before entries are discarded, while the old log can still be read.

use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::Command;

use super::Playback;
use super::deposed::{Beat, DeposedLeader};
use super::merges::{MAX_SPREAD, merge_time};
use super::pace::Hold;
use crate::trace::index::{KeyEventKind, SiblingRead, TraceIndex, VersionConflict};

/// How long after a heal its consequences may pause the run.
const AFTERMATH: SimDuration = SimDuration::from_secs(5);
/// How many of the next conflicts, step-downs and reads of siblings are considered.
pub(super) const CANDIDATES: usize = 16;
/// The screen time of one beat of an animation, in microseconds. `counter.css` has the same.
const BEAT_US: u64 = 600_000;

/// What the run pauses for.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Pause<'a> {
    /// The first conflict since the heal is being merged. The run pauses for it at this time.
    Merge(&'a VersionConflict, SimTime),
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
            all.extend(merge_time(index, at).map(|time| (time, Pause::Merge(&conflicts[at], time))));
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

    /// The holds for the beats of the step-downs from a time on.
    pub(super) fn step_down_holds(&self, from: SimTime) -> Vec<Hold> {
        let beats = |leader: DeposedLeader<'_>| {
            // If the same message discards entries, the term arrives and the crown falls just before that.
            let is_at_once = leader.loss.is_some_and(|loss| loss.when.at == leader.when.at);
            let deposed = if is_at_once { leader.discards_at() } else { Some(leader.when.at) };
            [(deposed, 2), (leader.discards_at(), 1), (leader.caught_up, 1)]
        };
        let all = self.deposed_from(from).flat_map(beats);
        all.filter_map(|(at, beats)| Some(Hold { at: at?, screen_us: beats * BEAT_US })).collect()
    }

    /// The time of the first pause from a time on.
    pub(super) fn first_pause_from(&self, from: SimTime) -> Option<SimTime> {
        self.pauses_from(from).into_iter().map(|(time, _)| time).min()
    }

    /// What the run is paused for at the cursor, or the merge or step-down that is under way, unless the user has intervened.
    pub(crate) fn pause_at_cursor(&self) -> Option<Pause<'_>> {
        let (now, seen) = (self.session.now().time, self.records_at_cursor());
        let applied = &self.session.active_branch().commands()[..self.session.applied()];
        let is_untouched = |since: SimTime| applied.last().is_none_or(|(moment, _)| moment.time < since);
        let is_on_stage = |(time, pause): &(SimTime, Pause<'_>)| match pause {
            Pause::Merge(conflict, _) if conflict.when.record.0 >= seen => conflict.held_at() == now,
            Pause::Merge(conflict, _) => *time == now || is_untouched(conflict.when.at),
            Pause::StepDown(..) => *time == now,
            Pause::Siblings(read) => *time == now && read.when.record.0 < seen,
        };
        match self.pauses_from(now).into_iter().find(is_on_stage) {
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
    pub(super) fn look_ahead_to(&mut self, time: SimTime) {
        while self.lookahead.known_through() <= time && self.lookahead.advance() {}
    }

    /// Seeks to a time, or to the first pause on the way there.
    pub fn skip_to(&mut self, time: SimTime) {
        self.look_ahead_to(time);
        let pause = self.first_pause_from(self.session.now().time + SimDuration(1));
        self.seek(pause.map_or(time, |pause| pause.min(time)));
    }

    /// Goes to the merge that follows the latest heal up to `time`: to just before its working if it `is_replayed`, and else to
    /// its pause. Playback is paused. Returns whether there is one.
    pub fn seek_to_merge(&mut self, time: SimTime, is_replayed: bool) -> bool {
        let Some(heal) = recent_heal(self.trace_index(), time + SimDuration(1)) else { return false };
        self.look_ahead_to(heal + AFTERMATH);
        let merges = self.pauses_from(heal).into_iter().filter_map(|(_, pause)| match pause {
            Pause::Merge(conflict, end) if end <= heal + AFTERMATH => Some((end, conflict.held_at())),
            _ => None,
        });
        let Some((end, held_at)) = merges.min() else { return false };
        self.pause();
        self.seek(if is_replayed { SimTime(held_at.0.saturating_sub(1)) } else { end });
        true
    }
}
