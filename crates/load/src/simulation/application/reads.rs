//! Readers, users who check their own claim, and what each site's cache saves the store.

use netsplit_sim::protocol::{Update, Value};

use super::Ending;
use super::arrivals::Visit;
use super::store::{Entry, Purpose};
use crate::application::{Pick, RecordEventKind, Seen, Workload};
use crate::simulation::Simulation;
use crate::simulation::operations::Answer;

impl Simulation {
    /// The key of a record in a site's part of the cache. One past the last record gives the key that says that all are
    /// taken.
    fn cache_key(&self, site: u8, record: u32) -> u32 {
        u32::from(site) * (self.app.stock.len() + 1) + record
    }

    /// The cache's key for what a user wants: one particular record, or any.
    fn wanted_key(&self, visit: u32) -> u32 {
        let Visit { site, record, .. } = self.app.visits[visit as usize];
        let is_particular = matches!(self.app.settings.pick, Pick::Popular | Pick::Own);
        self.cache_key(site, if is_particular { record } else { self.app.stock.len() })
    }

    /// Looks up a key in the cache and counts the hit or miss, where a value that `is_useful` refuses is a miss. `None`
    /// means a miss or no cache, and `Some(None)` a cached absence.
    pub(super) fn look_up(
        &mut self,
        key: u32,
        is_useful: impl Fn(&Self, Option<&Value>) -> bool,
    ) -> Option<Option<Value>> {
        if self.settings.cache_ttl.is_zero() {
            return None;
        }
        let found = self.cached(key).filter(|value| is_useful(self, value.as_ref()));
        self.counts.cache_hits += u32::from(found.is_some());
        self.counts.cache_misses += u32::from(found.is_none());
        found
    }

    /// Whether the site's cache says that the record a user wants is taken or, if any will do, that all are. False
    /// doesn't mean that a record is free, which only the store decides.
    pub(super) fn is_known_to_be_taken(&mut self, visit: u32) -> bool {
        self.look_up(self.wanted_key(visit), |run, value| !run.is_free(Entry::of(value))).is_some()
    }

    /// Caches the store's answer that what a user wanted is taken, so that the site can reject later users without
    /// asking again.
    pub(super) fn remember_as_taken(&mut self, visit: u32, answer: &Answer) {
        self.fill_cache(self.wanted_key(visit), &Ok(answer.clone()));
    }

    /// Serves a read-only user: reads their record or the count from the site's cache, or else from the store.
    pub(super) fn browse(&mut self, visit: u32) {
        let is_count = self.app.settings.workload == Workload::Count;
        let it = self.app.visit(visit);
        it.record = if is_count { 0 } else { it.record };
        let Visit { site, record, .. } = *it;
        if let Some(value) = self.look_up(self.cache_key(site, record), |_, _| true) {
            self.app.visit(visit).observed.is_cached = true;
            self.judge_read(visit, value.as_ref());
            return self.answer_locally(visit, Ending::Served);
        }
        self.app.visit(visit).shard = self.database_for_reads().unwrap_or_else(|| self.app.stock.home(site, record));
        self.ask_for(visit, Purpose::Browse { visit }, Update::Read);
    }

    /// Ends a read-only user's request with the store's answer, which is checked for staleness and cached. `None` means
    /// that the read failed.
    pub(super) fn on_browsed(&mut self, visit: u32, answer: Option<Answer>) {
        let Some(answer) = answer else { return self.end_visit(visit, Ending::Error) };
        let Visit { site, record, .. } = *self.app.visit(visit);
        self.judge_read(visit, answer.value.as_ref());
        self.fill_cache(self.cache_key(site, record), &Ok(answer));
        self.end_visit(visit, Ending::Served);
    }

    /// Counts a stale read if `value` shows no claim, although one was acknowledged more than `freshness` before the
    /// reader arrived.
    fn judge_read(&mut self, visit: u32, value: Option<&Value>) {
        let Visit { site, record, arrives_at, .. } = *self.app.visit(visit);
        let claimed_at = self.app.stock.first_claimed_at[record as usize];
        let is_overdue = claimed_at.is_some_and(|at| at + self.app.settings.freshness < arrives_at);
        let seen = match Entry::of(value) {
            Entry::Claimed { .. } => Seen::Written,
            _ if is_overdue => Seen::Stale,
            _ => Seen::Unwritten,
        };
        self.app.sites[usize::from(site)].stale_reads += u32::from(seen == Seen::Stale);
        self.observe_read(visit, seen);
    }

    /// Reads back the record that a user has just claimed, bypassing the cache, to see whether they can read their own
    /// write.
    pub(super) fn reload(&mut self, visit: u32) {
        self.ask_for(visit, Purpose::Reload { visit, is_at_leader: false }, Update::Read);
    }

    /// Handles a user's read of the record that they have just claimed; `None` means that it failed. If the record
    /// isn't claimed, the read is repeated once at the leader with `read_your_writes`, and otherwise counts as stale.
    pub(super) fn on_reloaded(&mut self, visit: u32, is_at_leader: bool, answer: Option<Answer>) {
        let site = usize::from(self.app.visit(visit).site);
        match answer.map(|it| Entry::of(it.value.as_ref())) {
            None => {
                self.app.sites[site].failed_reads += 1;
                self.observe_read(visit, Seen::Failed);
            }
            Some(Entry::Claimed { .. }) => self.observe_read(visit, Seen::Written),
            Some(_) if self.app.settings.read_your_writes && !is_at_leader => {
                self.ask_for(visit, Purpose::Reload { visit, is_at_leader: true }, Update::Read);
            }
            Some(_) => {
                self.app.sites[site].stale_reads += 1;
                self.observe_read(visit, Seen::Stale);
                self.note(visit, RecordEventKind::StaleRead);
            }
        }
    }
}
