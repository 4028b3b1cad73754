//! Follows the requests of a run as the cursor moves forward, so that a long run is not counted anew each time. After a step back
//! or in another branch it counts from the beginning.

use super::{Account, Costs};
use crate::readings::Seen;
use crate::readings::sights::Sights;

/// What the requests before the cursor came to.
#[derive(Clone, Debug, Default)]
pub(in crate::readings) struct Tally {
    /// The requests that have ended, by client.
    accounts: Vec<Account>,
    /// The pending ones, as indexes in the operations.
    open: Vec<usize>,
    /// How many operations, sights and records were counted, and which cut of the sights that was.
    operations: usize,
    sights: usize,
    records: u64,
    cut: usize,
}

impl Tally {
    pub(in crate::readings) fn costs(&mut self, seen: &Seen<'_>, sights: &Sights) -> Costs {
        self.follow(seen, sights);
        let mut accounts = self.accounts.clone();
        for bar in self.open.iter().map(|&at| &seen.operations()[at]) {
            accounts[bar.client.slot()].request(&bar.operation.update, seen.now.since(bar.invoked_at), None);
        }
        Costs::of(seen.cluster.config(), &accounts)
    }

    fn follow(&mut self, seen: &Seen<'_>, sights: &Sights) {
        let clients = seen.cluster.config().clients.len();
        if seen.records < self.records || self.cut != sights.cuts() || self.accounts.len() != clients {
            *self = Self { accounts: vec![Account::default(); clients], cut: sights.cuts(), ..Self::default() };
        }
        let bars = seen.operations();
        for at in std::mem::take(&mut self.open).into_iter().chain(self.operations..bars.len()) {
            let bar = &bars[at];
            match bar.ended.as_ref().filter(|(stamp, _)| seen.has(stamp.record)) {
                Some((stamp, outcome)) => {
                    let length = stamp.at.since(bar.invoked_at);
                    self.accounts[bar.client.slot()].request(&bar.operation.update, length, Some(outcome));
                }
                None => self.open.push(at),
            }
        }
        let sights = sights.before(seen.records);
        for sight in &sights[self.sights..] {
            self.accounts[sight.client.slot()].sight(sight.missed);
        }
        (self.operations, self.sights, self.records) = (bars.len(), sights.len(), seen.records);
    }
}
