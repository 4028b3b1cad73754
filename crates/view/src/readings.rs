//! The readings at the cursor, in numbers and words: the verdict of the checkers, which operations were answered,
//! which outcomes are unknown, what was promised and lost, and what requests cost. Owns what each number means;
//! knows nothing of how it looks.
//!
//! All readings are about the records before the cursor. The chronicle reaches further, and nothing of that is shown.

mod answered;
mod costs;
mod followed;
mod headline;
mod linearizability;
mod lost;
mod one_copy;
mod other_consistency_levels;
mod promises;
mod replicas;
mod sights;
mod spread;
mod traffic;
mod window;

pub use answered::{Answered, Share, Untold, Waiting};
pub use costs::{Account, Cost, Costs, Measure, Stale, weigh};
pub use headline::{Headline, Tone};
pub use linearizability::{Consistency, Offender, Word};
pub use lost::{Fate, Loss, Readers};
pub use other_consistency_levels::{Grade, Grades};
pub use promises::{Promises, RuleBroken};
pub(crate) use replicas::fate;
pub use replicas::{Behind, Replicas};
pub use sights::Missed;
pub use spread::Spread;
pub use traffic::{Leaders, Traffic};

use netsplit_session::lesson::Scenario;
use netsplit_session::session::Cluster;
use netsplit_sim::base::{OpId, RecordId, SimDuration, SimTime};

use crate::chronicle::{Chronicle, OperationBar};
use crate::describe::{Names, asked, outcome};
use crate::playback::Playback;
use linearizability::Verdicts;

/// An operation without an answer after this time counts as unanswered. Sliding readings also cover this much time.
pub const WINDOW: SimDuration = SimDuration::from_secs(1);

/// All readings at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Readings {
    pub now: SimTime,
    /// The worst that has happened so far, in a sentence.
    pub headline: Headline,
    /// Whether what clients saw is consistent.
    pub consistency: Consistency,
    /// The requests whose answers missed a confirmed write.
    pub wrong: Vec<OpId>,
    /// Whether anybody has read, without which no answer can be wrong.
    pub readers: Readers,
    /// Which operations were answered in time.
    pub answered: Answered,
    /// Operations that are pending, or whose outcome is unknown.
    pub untold: Untold,
    /// Which promises are broken.
    pub promises: Promises,
    /// What replicas hold, in a leaderless cluster.
    pub replicas: Option<Replicas>,
    /// The current leaders, and how often they changed.
    pub leaders: Leaders,
    /// The number of entries that are on too few disks.
    pub short: u64,
    /// What was sent over the links in the last second.
    pub traffic: Traffic,
}

impl Readings {
    /// Whether anybody has asked for anything.
    #[must_use]
    pub fn has_asked(&self) -> bool {
        self.consistency.word != Word::Nothing
    }

    /// Whether a confirmed change is lost or undone.
    #[must_use]
    pub fn has_lost(&self) -> bool {
        !self.promises.lost.is_empty() || self.replicas.as_ref().is_some_and(|replicas| !replicas.broken.is_empty())
    }
}

/// Takes the readings of one run. Remembers what it has checked, so that seeking back and forth costs no second search.
#[derive(Clone, Debug, Default)]
pub struct Meter {
    verdicts: Verdicts,
    grades: other_consistency_levels::Graded,
    tally: costs::Tally,
}

impl Meter {
    /// The readings at the cursor.
    pub fn read(&mut self, playback: &Playback) -> Readings {
        self.verdicts.follow(playback);
        let seen = Seen::of(playback);
        let consistency = self.verdicts.at(&seen);
        let promises = promises::promises(&seen, playback, &consistency);
        let replicas = replicas::replicas(&seen);
        let untold = answered::untold(&seen);
        let leaders = traffic::leaders(&seen);
        let by_rule = replicas.iter().flat_map(|replicas| &replicas.broken);
        let readers = lost::readers(&seen, promises.lost.iter().chain(by_rule));
        let parts = headline::Parts {
            consistency: &consistency,
            promises: &promises,
            replicas: replicas.as_ref(),
            untold: &untold,
            leaders: &leaders,
            sights: self.verdicts.sights.before(seen.records),
        };
        Readings {
            now: seen.now,
            headline: headline::headline(&seen, &parts),
            wrong: headline::wrong_answers(&parts),
            readers,
            answered: answered::answered(&seen),
            untold,
            replicas,
            leaders,
            short: traffic::short(&seen),
            traffic: traffic::traffic(&seen),
            consistency,
            promises,
        }
    }

    /// What the requests before the cursor cost.
    pub fn costs(&mut self, playback: &Playback) -> Costs {
        self.verdicts.follow(playback);
        self.tally.costs(&Seen::of(playback), &self.verdicts.sights)
    }

    /// The history before the cursor by other consistency models than linearizability. The same history is not checked twice.
    pub fn grades(&mut self, playback: &Playback) -> Grades {
        self.verdicts.follow(playback);
        let seen = Seen::of(playback);
        self.grades.of(&seen, &self.verdicts.at(&seen), &self.verdicts.registers(&seen))
    }

    /// The latest operations of a linearization of the history before the cursor, the last one last. `None` if there
    /// is no linearization.
    #[must_use]
    pub fn order(&self, playback: &Playback, latest: usize) -> Option<Vec<(OpId, String)>> {
        let seen = Seen::of(playback);
        let order = linearizability::order(&seen)?;
        let skipped = order.len().saturating_sub(latest);
        Some(
            order
                .into_iter()
                .skip(skipped)
                .filter_map(|op| Some((op, told(&seen, seen.chronicle.operation(op)?))))
                .collect(),
        )
    }
}

/// The run up to the cursor.
#[derive(Clone, Copy)]
pub(crate) struct Seen<'a> {
    pub(crate) cluster: &'a Cluster,
    pub(crate) chronicle: &'a Chronicle,
    pub(crate) scenario: &'a Scenario,
    pub(crate) records: u64,
    pub(crate) now: SimTime,
    /// Whether any command has made a wall clock wrong.
    pub(crate) clocks_differ: bool,
}

impl<'a> Seen<'a> {
    fn of(playback: &'a Playback) -> Self {
        let session = playback.session();
        let now = session.now();
        let planned = session.scenario().world.schedule.iter().filter(|(at, _)| *at <= now.time).map(|(_, it)| it);
        let given = session.active_branch().commands().iter().filter(|(at, _)| *at <= now).map(|(_, it)| it);
        Self {
            cluster: session.cluster(),
            chronicle: playback.chronicle(),
            scenario: session.scenario(),
            records: playback.seen(),
            now: now.time,
            clocks_differ: planned.chain(given).any(one_copy::moves_clock),
        }
    }

    fn has(&self, record: RecordId) -> bool {
        record.0 < self.records
    }

    /// The operations that were invoked before the cursor.
    pub(crate) fn operations(&self) -> &'a [OperationBar] {
        let all = self.chronicle.operations();
        &all[..all.partition_point(|bar| self.has(bar.record))]
    }

    fn names(&self) -> Names<'a> {
        Names::new(self.cluster.config())
    }
}

/// An operation with its client and its outcome: "Bob reads x: 5".
fn told(seen: &Seen<'_>, bar: &OperationBar) -> String {
    let whose = format!("{} {}", seen.names().client(bar.client), asked(&bar.operation));
    match bar.ended.as_ref().filter(|(stamp, _)| seen.has(stamp.record)) {
        Some((_, end)) => format!("{whose}: {}", outcome(&bar.operation, end).trim_start_matches("reads ")),
        None => format!("{whose}: no answer yet"),
    }
}
