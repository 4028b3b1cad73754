//! Captions: one sentence of at most 14 words on the most important current event and its cause. Candidates come from
//! the trace index's key events; `display_time` decides which are shown, and for how long.

mod display_time;
mod elections;
mod locks;
mod outcome;
mod replicas;
mod routine;
mod transcript;
pub mod wording;

pub use display_time::{CaptionScheduler, TimedCaption};
pub use routine::Routine;
pub use transcript::transcript;

use netsplit_check::InvariantViolation;
use netsplit_sim::base::{OpId, RecordId, SimTime};

use crate::text::describe::Names;
use crate::trace::index::{KeyEvent, KeyEventKind, LeadershipRole, ReplicaEvent, TraceIndex};

/// The maximum number of words in a caption.
pub const WORDS_MAX: usize = 14;

/// The priority of a caption (a sentence that narrates the run), lowest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// Background activity of the nodes: a candidacy, a vote, a Merkle tree comparison.
    Routine,
    /// Any event that no other rank covers.
    Minor,
    /// An entry is committed, or an operation is acknowledged to its client.
    Commit,
    /// A majority is lost, regained, or missing for an entry; a client waits because of a cut link; entries are overwritten.
    Quorum,
    /// A leader is elected or steps down.
    Leader,
    /// A client's operation fails, its outcome is unknown, or it read stale data.
    BadOutcome,
    /// An acknowledged write is lost.
    LostWrite,
    /// An invariant is violated.
    Invariant,
}

impl Rank {
    /// The rank's name in caption transcripts.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Routine => "routine",
            Self::Minor => "rest",
            Self::Commit => "commit",
            Self::Quorum => "quorum",
            Self::Leader => "leader",
            Self::BadOutcome => "outcome",
            Self::LostWrite => "lost write",
            Self::Invariant => "invariant",
        }
    }
}

/// The subject of a caption, so that the scheduler need not parse its text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CaptionSubject {
    /// An intervention: a command to the run, or a link that flaps.
    Intervention,
    /// The outcome of an operation, and its cause.
    Outcome(OpId),
    /// Progress of a pending operation. The caption is deferred, because the outcome's caption supersedes it if that
    /// follows soon.
    Progress(OpId),
    /// An attempt at an operation. Dropped once the operation is over.
    Attempt(OpId),
    /// Recurring background activity, captioned when it begins.
    Routine(Routine),
    /// Any other event in the run.
    Other,
}

impl CaptionSubject {
    /// The client operation that the caption concerns, if any.
    pub fn operation(self) -> Option<OpId> {
        match self {
            Self::Outcome(op) | Self::Progress(op) | Self::Attempt(op) => Some(op),
            Self::Intervention | Self::Routine(_) | Self::Other => None,
        }
    }

    /// Classifies what a notable event's caption is about: an intervention, a client operation or background activity.
    fn of_event(trace_index: &TraceIndex, event: &KeyEvent) -> Self {
        // Once the operation has ended, there is no outcome left to defer to.
        let awaited = |op: OpId| {
            let ended = trace_index.operation(op).and_then(|op_span| op_span.ended.as_ref());
            let is_over = ended.is_some_and(|(end, _)| end.record < event.when.record);
            if is_over { Self::Other } else { Self::Progress(op) }
        };
        match &event.kind {
            KeyEventKind::Clock { what, .. } => what.request().map_or(Self::Other, |request| Self::Attempt(request.op)),
            KeyEventKind::Command(_) | KeyEventKind::LinkFlapped { .. } => Self::Intervention,
            KeyEventKind::OperationEnded { op, .. } => Self::Outcome(*op),
            KeyEventKind::TooFewAcks { request: Some(request), .. }
            | KeyEventKind::Committed { request: Some(request), .. } => awaited(request.op),
            KeyEventKind::AttemptUnanswered { request, .. } => awaited(request.op),
            KeyEventKind::AttemptRejected { request, .. } | KeyEventKind::ClientMessageDropped { request, .. } => {
                Self::Attempt(request.op)
            }
            KeyEventKind::Campaigns { is_transfer: false, .. } => Self::Routine(Routine::Candidacy),
            KeyEventKind::StepsDown { was, .. } if *was != LeadershipRole::Leader => Self::Routine(Routine::Candidacy),
            KeyEventKind::TooFewVotes { .. } => Self::Routine(Routine::TooFewVotes),
            KeyEventKind::Replica(ReplicaEvent::TreesDiffer { .. }) => Self::Routine(Routine::TreesDiffer),
            KeyEventKind::Replica(ReplicaEvent::Suspects { .. }) => Self::Routine(Routine::Suspicion),
            KeyEventKind::Replica(ReplicaEvent::Trusts { .. }) => Self::Routine(Routine::Trust),
            KeyEventKind::Replica(it) => match it {
                ReplicaEvent::StaleRead { op, .. } | ReplicaEvent::AckedAfterDiscard { op, .. } => Self::Outcome(*op),
                ReplicaEvent::WriteQuorum { request, .. }
                | ReplicaEvent::GaveUp { request, .. }
                | ReplicaEvent::OwnerUnavailable { request, .. }
                | ReplicaEvent::TooFewAlive { request, .. } => awaited(request.op),
                _ => Self::Other,
            },
            _ => Self::Other,
        }
    }
}

/// One sentence that narrates a moment of the run to the user, with its priority and subject.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    pub rank: Rank,
    pub at: SimTime,
    /// The trace record that it describes. `None` for an invariant violation, which no single record shows.
    pub record: Option<RecordId>,
    pub subject: CaptionSubject,
    pub text: String,
}

impl Caption {
    /// Whether the caption marks a turning point or affects clients, as opposed to internal node activity and normal
    /// responses.
    #[must_use]
    pub fn is_notable(&self) -> bool {
        self.rank > Rank::Commit || self.subject == CaptionSubject::Intervention
    }
}

/// The caption of the notable event at index `event` in the trace index. `None` if there is nothing to say, or if
/// another caption says it better.
#[must_use]
pub fn for_event(trace_index: &TraceIndex, names: &Names<'_>, event: usize) -> Option<Caption> {
    let event = trace_index.key_events().get(event)?;
    let (rank, text) = wording::CaptionWriter { trace_index, names }.event_caption(event)?;
    Some(Caption {
        rank,
        at: event.when.at,
        record: Some(event.when.record),
        subject: CaptionSubject::of_event(trace_index, event),
        text,
    })
}

/// The caption of a violated invariant.
#[must_use]
pub fn for_violation(violations: &InvariantViolation) -> Caption {
    wording::violation_caption(violations)
}

/// The captions of all key events and invariant violations, in time order.
#[must_use]
pub fn candidates(trace_index: &TraceIndex, names: &Names<'_>, violations: &[InvariantViolation]) -> Vec<Caption> {
    let events = (0..trace_index.key_events().len()).filter_map(|event| for_event(trace_index, names, event));
    let mut all: Vec<Caption> = events.chain(violations.iter().map(wording::violation_caption)).collect();
    netsplit_sim::base::sort_by_key(&mut all, |caption| caption.at);
    all
}

/// The caption to show when playback is paused at `time`: the latest, or the highest-ranked of several simultaneous
/// ones.
#[must_use]
pub fn latest_at(
    trace_index: &TraceIndex,
    names: &Names<'_>,
    violations: &[InvariantViolation],
    time: SimTime,
) -> Option<Caption> {
    let end = trace_index.key_events().partition_point(|event| event.when.at <= time);
    let latest = (0..end).rev().filter_map(|event| for_event(trace_index, names, event));
    let mut best: Option<Caption> = None;
    for caption in violations.iter().filter(|violations| violations.at.time <= time).map(wording::violation_caption) {
        best = best.filter(|best| best.at > caption.at).or(Some(caption));
    }
    for caption in latest {
        match &best {
            Some(best) if caption.at.0 + SAME_MOMENT_US < best.at.0 => break,
            Some(best) if caption.at.0 <= best.at.0 + SAME_MOMENT_US && caption.rank <= best.rank => {}
            Some(_) | None => best = Some(caption),
        }
    }
    best
}

/// The last caption that marks a turning point or affects clients, among those for the trace records `from..seen`.
#[must_use]
pub fn last_notable(trace_index: &TraceIndex, names: &Names<'_>, (from, seen): (u64, u64)) -> Option<Caption> {
    let events = trace_index.key_events();
    let place = |record: u64| events.partition_point(|event| event.when.record.0 < record);
    // A long run can have thousands of normal successes between two notable events: too many to format on every seek.
    let writer = wording::CaptionWriter { trace_index, names };
    let others = (place(from)..place(seen)).rev().filter(|event| !writer.is_plain_success(&events[*event]));
    others.filter_map(|event| for_event(trace_index, names, event)).find(Caption::is_notable)
}

/// Captions at most this far apart, in microseconds, belong to the same moment.
const SAME_MOMENT_US: u64 = 1_000;
