//! Captions: the most important event at the moment and its reason, in one sentence of at most 14 words. Candidates come
//! from the chronicle's beats; `display_time` decides which of them are shown, and for how long.

mod display_time;
mod locks;
mod outcome;
mod replicas;
mod routine;
mod script;
mod wording;

pub use display_time::{Captioner, Line};
pub use routine::Routine;
pub use script::script;

use netsplit_check::InvariantBroken;
use netsplit_sim::base::{OpId, RecordId, SimTime};

use super::chronicle::{Beat, BeatKind, Chronicle, ReplicaBeat, Standing};
use super::describe::Names;

/// The maximum number of words in a caption.
pub const WORDS_MAX: usize = 14;

/// The priority of a caption, lowest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// Background activity of the servers: a candidacy, a vote, a comparison of Merkle trees.
    Routine,
    /// Everything else.
    Rest,
    /// An entry is committed, or a client is told that its operation succeeded.
    Commit,
    /// A majority is lost, regained, or missing for an entry; a client waits because of a cut link; entries are overwritten.
    Quorum,
    /// A leader is elected or steps down.
    Leader,
    /// A client's operation fails, its outcome is unknown, or it read stale data.
    Outcome,
    /// An acknowledged write is lost.
    LostWrite,
    /// An invariant is violated.
    Invariant,
}

impl Rank {
    /// The name used in caption scripts.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Routine => "routine",
            Self::Rest => "rest",
            Self::Commit => "commit",
            Self::Quorum => "quorum",
            Self::Leader => "leader",
            Self::Outcome => "outcome",
            Self::LostWrite => "lost write",
            Self::Invariant => "invariant",
        }
    }
}

/// The subject of a caption, so that the captioner need not parse its text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// An intervention: a command to the run, or a link that flaps.
    Deed,
    /// What the client of an operation was told, and why.
    Outcome(OpId),
    /// Held back: the operation's outcome covers it, if that follows soon.
    Awaited(OpId),
    /// An attempt at an operation. Dropped once the operation is over.
    Attempt(OpId),
    /// Recurring background activity, captioned when it begins.
    Routine(Routine),
    /// Everything else.
    Course,
}

impl About {
    pub(super) fn operation(self) -> Option<OpId> {
        match self {
            Self::Outcome(op) | Self::Awaited(op) | Self::Attempt(op) => Some(op),
            Self::Deed | Self::Routine(_) | Self::Course => None,
        }
    }

    fn of(chronicle: &Chronicle, beat: &Beat) -> Self {
        // After the outcome there is nothing left to wait for.
        let awaited = |op: OpId| {
            let ended = chronicle.operation(op).and_then(|bar| bar.ended.as_ref());
            let is_over = ended.is_some_and(|(end, _)| end.record < beat.when.record);
            if is_over { Self::Course } else { Self::Awaited(op) }
        };
        match &beat.what {
            BeatKind::Clock { what, .. } => what.request().map_or(Self::Course, |request| Self::Attempt(request.op)),
            BeatKind::Command(_) | BeatKind::Flapped { .. } => Self::Deed,
            BeatKind::Ended { op, .. } => Self::Outcome(*op),
            BeatKind::ShortOfAcks { request: Some(request), .. }
            | BeatKind::Committed { request: Some(request), .. } => awaited(request.op),
            BeatKind::Unanswered { request, .. } => awaited(request.op),
            BeatKind::Refused { request, .. } | BeatKind::Unheard { request, .. } => Self::Attempt(request.op),
            BeatKind::Stands { is_asked: false, .. } => Self::Routine(Routine::Candidacy),
            BeatKind::StepsDown { was, .. } if *was != Standing::Leader => Self::Routine(Routine::Candidacy),
            BeatKind::ShortOfVotes { .. } => Self::Routine(Routine::Votes),
            BeatKind::Replica(ReplicaBeat::TreesDiffer { .. }) => Self::Routine(Routine::Trees),
            BeatKind::Replica(ReplicaBeat::Suspects { .. }) => Self::Routine(Routine::Suspicion),
            BeatKind::Replica(ReplicaBeat::Trusts { .. }) => Self::Routine(Routine::Trust),
            BeatKind::Replica(it) => match it {
                ReplicaBeat::Stale { op, .. } | ReplicaBeat::ConfirmedInVain { op, .. } => Self::Outcome(*op),
                ReplicaBeat::Enough { request, .. }
                | ReplicaBeat::GaveUp { request, .. }
                | ReplicaBeat::OwnerAway { request, .. }
                | ReplicaBeat::TooFew { request, .. } => awaited(request.op),
                _ => Self::Course,
            },
            _ => Self::Course,
        }
    }
}

/// One sentence about one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    pub rank: Rank,
    pub at: SimTime,
    /// The trace record that it describes; none for a violated invariant, which no single record shows.
    pub record: Option<RecordId>,
    pub about: About,
    pub text: String,
}

impl Caption {
    /// Whether it is a turning point or a consequence for people. The rest is what servers do among themselves, and answers that
    /// came as they should.
    #[must_use]
    pub fn is_news(&self) -> bool {
        self.rank > Rank::Commit || self.about == About::Deed
    }
}

/// The caption of a beat. `None` if there is nothing to say, or if another caption says it better.
#[must_use]
pub fn of_beat(chronicle: &Chronicle, names: &Names<'_>, beat: usize) -> Option<Caption> {
    let beat = chronicle.beats().get(beat)?;
    let (rank, text) = wording::Teller { chronicle, names }.tell(beat)?;
    Some(Caption { rank, at: beat.when.at, record: Some(beat.when.record), about: About::of(chronicle, beat), text })
}

/// The caption of a violated invariant.
#[must_use]
pub fn of_broken(broken: &InvariantBroken) -> Caption {
    wording::invariant(broken)
}

/// The captions of all beats and of violated invariants, in order of time.
#[must_use]
pub fn candidates(chronicle: &Chronicle, names: &Names<'_>, broken: &[InvariantBroken]) -> Vec<Caption> {
    let beats = (0..chronicle.beats().len()).filter_map(|beat| of_beat(chronicle, names, beat));
    let mut all: Vec<Caption> = beats.chain(broken.iter().map(wording::invariant)).collect();
    netsplit_sim::base::sort_by_key(&mut all, |caption| caption.at);
    all
}

/// The caption while playback is paused: the latest, or the highest-ranked of those that came together.
#[must_use]
pub fn at(chronicle: &Chronicle, names: &Names<'_>, broken: &[InvariantBroken], time: SimTime) -> Option<Caption> {
    let end = chronicle.beats().partition_point(|beat| beat.when.at <= time);
    let latest = (0..end).rev().filter_map(|beat| of_beat(chronicle, names, beat));
    let mut best: Option<Caption> = None;
    for caption in broken.iter().filter(|broken| broken.at.time <= time).map(wording::invariant) {
        best = best.filter(|best| best.at > caption.at).or(Some(caption));
    }
    for caption in latest {
        match &best {
            Some(best) if caption.at.0 + TOGETHER < best.at.0 => break,
            Some(best) if caption.at.0 <= best.at.0 + TOGETHER && caption.rank <= best.rank => {}
            Some(_) | None => best = Some(caption),
        }
    }
    best
}

/// The last news before a number of records, but not from before another.
#[must_use]
pub fn news_at(chronicle: &Chronicle, names: &Names<'_>, (from, seen): (u64, u64)) -> Option<Caption> {
    let beats = chronicle.beats();
    let place = |record: u64| beats.partition_point(|beat| beat.when.record.0 < record);
    // A long run has thousands of them between two pieces of news: too many to word at each seek.
    let teller = wording::Teller { chronicle, names };
    let others = (place(from)..place(seen)).rev().filter(|beat| !teller.is_plain_success(&beats[*beat]));
    others.filter_map(|beat| of_beat(chronicle, names, beat)).find(Caption::is_news)
}

/// Captions at most this far apart, in microseconds, belong to the same moment.
const TOGETHER: u64 = 1_000;
