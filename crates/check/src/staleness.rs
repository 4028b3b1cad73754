//! How stale clients' reads were: how many versions and how much time they were behind the acknowledged writes (k- and
//! t-staleness; Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums", PVLDB 2012, section 3).

use netsplit_sim::base::{SimDuration, sort_by_key};

use super::observed::Observed;
use super::registers::{LiveRegisters, ReadAge, passing_verdict, replay_registers};
use super::setup::Setup;
use super::verdict::{Verdict, Violation};

/// The reads of a history, and how stale they were.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Staleness {
    /// The number of completed reads of registers.
    pub reads: usize,
    /// The stale reads, in the order in which they ended.
    pub stale: Vec<StaleRead>,
    /// The reads that returned a value that was never written, in the same order.
    pub from_nowhere: Vec<usize>,
    /// Whether some key has non-register operations: its reads count until the first of those begins.
    pub has_others: bool,
}

/// A read that returned a value that had certainly been overwritten.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StaleRead {
    /// Index in [`Observed::ops`].
    pub op: usize,
    /// How many acknowledged writes were newer than the value. A read within `k` versions (section 3.1 there) has fewer than
    /// `k`.
    pub versions: usize,
    /// The newer write that was acknowledged first, as an index in [`Observed::ops`].
    pub missed: usize,
    /// How long before the read began that write was acknowledged. This time was too short for it to become visible
    /// (t-visibility, section 3.3 there). `None` if the history has no timestamps.
    pub behind: Option<SimDuration>,
}

/// Finds the stale reads of a history.
///
/// A write is newer than another if it began after the other was acknowledged. It counts only once it is acknowledged
/// itself. A write without a response is never stale, since it may have taken effect at any time. If values repeat, a
/// read is assumed to have returned the newest write that can explain it. So every figure is a lower bound; it is exact
/// if writes do not overlap and no value is written twice.
#[must_use]
pub fn staleness(observed: &Observed, setup: &Setup) -> Staleness {
    Staleness::from_registers(&replay_registers(observed, setup), observed)
}

impl Staleness {
    /// The result from registers that have already seen the whole history.
    #[must_use]
    pub fn from_registers(live: &LiveRegisters, observed: &Observed) -> Self {
        let mut found = Self { has_others: live.has_non_registers(), ..Self::default() };
        for freshness in live.reads() {
            found.reads += 1;
            match freshness.age {
                ReadAge::Fresh => {}
                ReadAge::Nowhere => found.from_nowhere.push(freshness.op),
                ReadAge::Behind { versions, missed, .. } => {
                    let behind = time_behind(observed, freshness.op, missed);
                    found.stale.push(StaleRead { op: freshness.op, versions, missed, behind });
                }
            }
        }
        let ended = |op: usize| observed.ops()[op].returned();
        sort_by_key(&mut found.stale, |read| ended(read.op));
        sort_by_key(&mut found.from_nowhere, |op| ended(*op));
        found
    }

    /// The most versions that a read was behind.
    #[must_use]
    pub fn versions_max(&self) -> usize {
        self.stale.iter().map(|read| read.versions).max().unwrap_or(0)
    }

    /// The longest time after an acknowledgement at which a read still missed the write.
    #[must_use]
    pub fn behind_max(&self) -> Option<SimDuration> {
        self.stale.iter().filter_map(|read| read.behind).max()
    }

    /// How many reads returned one of the `k` newest versions.
    #[must_use]
    pub fn within(&self, k: usize) -> usize {
        let older = self.stale.iter().filter(|read| read.versions >= k).count();
        self.reads - self.from_nowhere.len() - older
    }

    /// The result as a verdict. A violation names the first read that was stale or returned a value that was never written.
    #[must_use]
    pub fn verdict(&self, observed: &Observed) -> Verdict {
        let stale = self.stale.first().map(|read| (read.op, vec![read.missed]));
        let nowhere = self.from_nowhere.first().map(|op| (*op, Vec::new()));
        let event = |op: usize| observed.ops()[op].returned().unwrap_or(observed.len());
        match stale.into_iter().chain(nowhere).min_by_key(|(op, _)| event(*op)) {
            Some((operation, against)) => Verdict::Violated(Violation { operation, event: event(operation), against }),
            None => passing_verdict(self.has_others),
        }
    }
}

/// How long after the write `missed` was acknowledged the `read` began; `None` without timestamps.
fn time_behind(observed: &Observed, read: usize, missed: usize) -> Option<SimDuration> {
    let began = observed.time(observed.ops()[read].invoked)?;
    let acknowledged = observed.time(observed.ops()[missed].returned()?)?;
    Some(began.since(acknowledged))
}
