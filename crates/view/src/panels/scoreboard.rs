//! The scoreboard: how many requests were answered, how many reads were stale and writes lost, the median latency, and
//! whether the history is linearizable. It counts only what happened before the cursor. After a move on the map the
//! figures start again, because a long past would hide what the move has changed.

mod stale_share;

pub use stale_share::expected_stale_percent;

use std::collections::BTreeSet;

use netsplit_sim::base::{OpId, SimDuration, SimTime};
use netsplit_sim::protocol::Value;
use netsplit_sim::sim::{Command, Outcome};

use crate::family::run_view::view_of;
use crate::panels::readings::{DurationStats, LinearizabilityResult, RETRIES_COUNT_TWICE, Readings};
use crate::playback::Playback;
use crate::stage::client_cards::{NOTICEABLE_WAIT, is_still_served, lost_writes};
use crate::trace::index::{KeyEventKind, OperationSpan};

/// What is wrong with a read that counts as stale.
pub const STALE_READ_NOTE: &str =
    "This read is stale: it missed a write that had been acknowledged, or seen by another request, before it began.";

/// How often something went wrong.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Incidents {
    pub count: usize,
    /// When it last happened, and to which request.
    pub latest: Option<(SimTime, OpId)>,
}

impl Incidents {
    /// Counts an incident, unless it happened before `since`.
    fn add(&mut self, at: SimTime, op: OpId, since: SimTime) {
        if at >= since {
            self.count += 1;
            self.latest = self.latest.max(Some((at, op)));
        }
    }
}

/// Whether the history is linearizable.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Verdict {
    #[default]
    NoRequests,
    Linearizable,
    /// No order of the requests explains the response that this one got at this time.
    NotLinearizable(SimTime, OpId),
    /// The checker gave up.
    Undecided,
}

/// The figures of a run at the cursor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Score {
    pub answered: usize,
    /// The requests that were rejected or timed out.
    pub unanswered: Incidents,
    /// The requests that have been pending for a noticeable time.
    pub waiting: usize,
    pub stale_reads: Incidents,
    pub lost_writes: Incidents,
    /// Whether more may be lost. A deliberate bug lets replicas overwrite versions, and the trace doesn't say which.
    pub has_uncounted_losses: bool,
    /// The writes that a deposed primary acknowledged and its successor lacks, and those that one replica has discarded
    /// while another still serves them.
    pub writes_at_risk: usize,
    /// The median or mean latency. A request that timed out counts with its wait, and a rejected one doesn't count.
    pub latency: Option<SimDuration>,
    /// Whether more requests ended without a result than were answered, so that the latency is only a lower bound.
    pub is_timed_out: bool,
    /// Whether the latency is a mean, as it is on a map. There, local reads and distant writes are so far apart that a
    /// median would ignore one of them.
    pub is_mean: bool,
    /// Whether the figures count from the last move on the map. The verdict is always that of the whole run.
    pub is_since_move: bool,
    pub verdict: Verdict,
    /// Whether linearizability was violated before the figures started again.
    pub is_verdict_older: bool,
    /// Whether it was violated by a read of the shared counter that returned less than an earlier one, with no
    /// stale read or lost write to explain it.
    pub has_read_gone_back: bool,
    /// Whether nothing else explains the violation, and clients retry requests that have no ID.
    pub may_count_twice: bool,
}

impl Score {
    /// The score at the cursor, where `readings` were taken.
    #[must_use]
    pub fn at_cursor(playback: &Playback, readings: &Readings) -> Self {
        let (index, seen) = (playback.trace_index(), playback.records_at_cursor());
        let (mut score, mut latencies) = (Self::default(), Vec::new());
        score.is_mean = !playback.session().scenario().world.regions.is_empty();
        let events = index.key_events().iter().take_while(|event| score.is_mean && event.when.record.0 < seen);
        let moves = events.filter(|event| matches!(event.kind, KeyEventKind::Command(Command::Move { .. })));
        let since = moves.last().map_or(SimTime::ZERO, |event| event.when.at);
        score.is_since_move = since > SimTime::ZERO;
        for request in index.operations().iter().take_while(|request| request.record.0 < seen) {
            match request.ended.as_ref().filter(|(end, _)| end.record.0 < seen) {
                Some(_) if request.invoked_at < since => {}
                Some((end, outcome)) => {
                    match outcome {
                        Outcome::Ok { .. } => score.answered += 1,
                        _ => score.unanswered.add(end.at, request.op, since),
                    }
                    if matches!(outcome, Outcome::Ok { .. } | Outcome::Unknown) {
                        latencies.push(end.at.since(request.invoked_at));
                    }
                }
                None => score.waiting += usize::from(readings.now >= request.invoked_at + NOTICEABLE_WAIT),
            }
        }
        score.is_timed_out = latencies.len() > 2 * score.answered;
        score.latency = if score.is_mean {
            latencies.iter().map(|it| it.0).sum::<u64>().checked_div(latencies.len() as u64).map(SimDuration)
        } else {
            DurationStats::from_samples(&mut latencies).median
        };
        for read in
            readings.stale_reads.iter().filter_map(|op| index.operation(*op)).filter(|it| it.invoked_at >= since)
        {
            score.stale_reads.add(read.ended.as_ref().map_or(read.invoked_at, |(end, _)| end.at), read.op, since);
        }
        let discarded = readings.convergence.iter().flat_map(|replicas| &replicas.lost_writes);
        for write in readings.violations.lost_writes.iter().chain(discarded) {
            score.lost_writes.add(write.at, write.op, since);
        }
        score.has_uncounted_losses = playback.session().scenario().system.capabilities().hides_lost_writes();
        score.writes_at_risk = readings.writes_at_risk;
        score.verdict = match &readings.consistency.verdict {
            LinearizabilityResult::NoOperations => Verdict::NoRequests,
            LinearizabilityResult::Linearizable => Verdict::Linearizable,
            LinearizabilityResult::NotLinearizable(wrong) => Verdict::NotLinearizable(wrong.at, wrong.op),
            LinearizabilityResult::Undecided(_) => Verdict::Undecided,
        };
        if let (Verdict::NotLinearizable(_, op), 0) = (score.verdict, score.stale_reads.count + score.lost_writes.count)
        {
            score.is_verdict_older = index.operation(op).is_some_and(|it| it.invoked_at < since);
            score.has_read_gone_back = goes_back(playback, op);
            let mut requests = index.operations().iter().take_while(|it| it.record.0 < seen);
            score.may_count_twice = readings.consistency.missing_guarantees.contains(&RETRIES_COUNT_TWICE)
                && requests.any(|it| !it.operation.update.is_read() && it.attempts.len() > 1);
        }
        score
    }

    /// A few words beside the verdict: what is at risk, why the history is not linearizable, or who is waiting.
    #[must_use]
    pub fn note(&self) -> Option<String> {
        let is_wrong = matches!(self.verdict, Verdict::NotLinearizable(..));
        Some(match *self {
            // An add with an unknown outcome has made up for the one that the read lacks.
            Self { verdict: Verdict::Linearizable, .. } if self.stale_reads.count > 0 => "only by chance".to_owned(),
            Self { is_since_move: false, .. } if self.has_unseen_loss() => "no client can tell".to_owned(),
            Self { writes_at_risk: 1, .. } => "1 write at risk".to_owned(),
            Self { writes_at_risk: writes @ 2.., .. } => format!("{writes} writes at risk"),
            Self { is_since_move: true, .. } => return None,
            // A violation that the counts don't explain matters more than who is waiting.
            Self { waiting: 1.., .. } if !is_wrong || self.lost_writes.count + self.stale_reads.count > 0 => {
                "requests pending".to_owned()
            }
            _ if is_wrong && self.lost_writes.count > 1 => "writes were lost".to_owned(),
            _ if is_wrong && self.lost_writes.count > 0 => "a write was lost".to_owned(),
            _ if is_wrong && self.stale_reads.count > 1 => "reads were stale".to_owned(),
            _ if is_wrong && self.stale_reads.count > 0 => "a read was stale".to_owned(),
            _ if self.has_read_gone_back => "a read went backwards".to_owned(),
            _ if self.may_count_twice => "retries can count twice".to_owned(),
            _ if is_wrong => "answers conflict".to_owned(),
            _ => return None,
        })
    }

    /// Whether the history is only linearizable by luck: a write was lost or missed, and no response shows it.
    #[must_use]
    pub fn has_unseen_loss(&self) -> bool {
        self.verdict == Verdict::Linearizable && self.lost_writes.count + self.stale_reads.count > 0
    }

    /// The number of requests that have ended, one way or another.
    #[must_use]
    pub fn ended(&self) -> usize {
        self.answered + self.unanswered.count
    }
}

/// Pauses at the moment when the scoreboard first counted what happened to `op` at `at`. A discarded write only counts
/// once the last replica has dropped it, which is some time between `at` and the cursor.
pub fn seek_to_incident(playback: &mut Playback, at: SimTime, op: OpId) {
    let (mut served, mut gone) = (at, playback.session().now().time);
    playback.pause();
    playback.seek(at);
    if !(lost_writes(playback).contains(&op) && is_write_still_readable(playback, op)) {
        return;
    }
    while served.0 + 1 < gone.0 {
        let middle = SimTime(served.0.midpoint(gone.0));
        playback.seek(middle);
        *(if is_write_still_readable(playback, op) { &mut served } else { &mut gone }) = middle;
    }
    playback.seek(gone);
}

/// Whether a request has read less of the shared counter than a read that ended before it began.
fn goes_back(playback: &Playback, op: OpId) -> bool {
    let read = |request: &OperationSpan| match &request.ended {
        Some((end, Outcome::Ok { values, .. })) if let [Value::Int(value)] = values[..] => {
            request.operation.update.is_read().then_some((end.record, value))
        }
        _ => None,
    };
    let index = playback.trace_index();
    let Some((began, (_, own))) = index.operation(op).and_then(|it| Some((it.record, read(it)?))) else { return false };
    let mut earlier = index.operations().iter().take_while(|it| it.record < began).filter_map(read);
    playback.session().scenario().counter.is_some() && earlier.any(|(end, value)| end < began && value > own)
}

/// Whether some replica would still return the value that the write `op` stored.
fn is_write_still_readable(playback: &Playback, op: OpId) -> bool {
    playback.trace_index().operation(op).is_some_and(|write| is_still_served(playback, write))
}

/// Counts the acknowledged writes that some node holds and the newest primary doesn't, unless they count as lost already.
#[must_use]
pub fn writes_at_risk(playback: &Playback) -> usize {
    let is_acknowledged = |op: &OpId| {
        let end = playback.trace_index().operation(*op).and_then(|write| write.ended.as_ref());
        matches!(end, Some((end, Outcome::Ok { .. })) if end.record.0 < playback.records_at_cursor())
    };
    let diverged: BTreeSet<OpId> =
        view_of(playback.session().cluster()).diverged_writes().into_iter().filter(is_acknowledged).collect();
    let lost = if diverged.is_empty() { Vec::new() } else { lost_writes(playback) };
    diverged.iter().filter(|op| !lost.contains(op)).count()
}
