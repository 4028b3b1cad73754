//! A migration from an old database, which is the first shard, to a new one: the feed of changes, the backfill and the
//! cutover.

use std::collections::BTreeSet;

use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::Update;

use super::Event;
use super::arrivals::Visit;
use super::store::{Entry, Purpose};
use crate::application::{Cutover, Migration, MigrationPhase, RecordEvent, RecordEventKind};
use crate::simulation::Simulation;
use crate::simulation::operations::Answer;

/// The index of the shard that is the old database.
const OLD: u8 = 0;
/// The index of the shard that is the new database.
pub(super) const NEW: u8 = 1;
/// How long both databases take writes with `Cutover::Both`.
const OVERLAP: SimDuration = SimDuration::from_secs(3);

/// The state of a migration from an old database to a new one.
#[derive(Clone, Debug, Default)]
pub(super) struct Progress {
    pub(super) phase: MigrationPhase,
    /// How many user requests are under way at the old database.
    at_old: u32,
    /// How many claims are still on their way to the new database, by relay or by dual write.
    pub(super) relay_backlog: u32,
    /// The records whose claim has been sent towards the new database.
    passed_on: BTreeSet<u32>,
    /// The user requests that are waiting for the cutover to finish.
    paused: Vec<u32>,
    /// The time between the backfill's read of a record and its write.
    backfill_delay: SimDuration,
    /// How many requests have been routed while both databases take them.
    routed: u32,
}

impl Simulation {
    /// Whether a migration copies changes through a relay (change data capture), as opposed to dual writes.
    pub(super) fn has_relay(&self) -> bool {
        self.app.settings.migration == Migration::Relay
    }

    /// The shard that is the source of truth: the old database until the cutover has finished, and then the new one.
    /// `None` outside a migration.
    pub(super) fn database_for_reads(&self) -> Option<u8> {
        let is_over = self.app.migration.phase == MigrationPhase::New;
        (self.app.settings.migration != Migration::None).then_some(if is_over { NEW } else { OLD })
    }

    /// Parks a user's request until the cutover finishes, if writes are paused. Returns whether it did.
    pub(super) fn waits_for_cutover(&mut self, visit: u32) -> bool {
        let is_paused = self.app.migration.phase == MigrationPhase::Paused;
        self.app.migration.paused.extend(is_paused.then_some(visit));
        is_paused
    }

    /// Chooses the shard (the old or the new database) for a user's claim, and counts the request as under way if it is
    /// the old one. `None` outside a migration.
    pub(super) fn choose_database(&mut self, visit: u32) -> Option<u8> {
        let mut database = self.database_for_reads()?;
        let progress = &mut self.app.migration;
        if progress.phase == MigrationPhase::Both {
            progress.routed += 1;
            database = (progress.routed % 2) as u8;
        }
        progress.at_old += u32::from(database == OLD);
        self.app.visit(visit).is_at_old_database = database == OLD;
        Some(database)
    }

    /// Stops counting a finished user request as under way at the old database, which may let a waiting cutover finish.
    pub(super) fn leave_database(&mut self, visit: u32) {
        if std::mem::take(&mut self.app.visit(visit).is_at_old_database) {
            self.app.migration.at_old -= 1;
            self.cut_over_if_drained();
        }
    }

    /// Schedules the copy of a user's acknowledged claim to the new database, if it was made in the old one.
    pub(super) fn pass_on_to_new_database(&mut self, visit: u32) {
        let Visit { record, user, is_at_old_database: true, .. } = *self.app.visit(visit) else { return };
        self.pass_on(record, user);
    }

    /// Schedules the copy of a claim to the new database: after `relay_lag` with a relay, and at once with dual writes.
    fn pass_on(&mut self, record: u32, user: u32) {
        self.app.migration.passed_on.insert(record);
        self.app.migration.relay_backlog += 1;
        let lag = if self.has_relay() { self.app.settings.relay_lag } else { SimDuration::ZERO };
        self.after(lag, Event::Relay { record, user });
    }

    /// Writes a user's claim to the new database, unconditionally and from the first site.
    pub(super) fn copy_claim(&mut self, record: u32, user: u32) {
        self.ask(Purpose::Copy { record, user }, 0, self.location(NEW, record), Entry::Claimed { user }.write());
    }

    /// Records whether a claim's copy to the new database was acknowledged, and takes it off the backlog either way.
    /// That may let a waiting cutover finish.
    pub(super) fn on_copied(&mut self, record: u32, user: u32, is_acknowledged: bool) {
        let kind = if is_acknowledged { RecordEventKind::Copied } else { RecordEventKind::CopyFailed };
        self.app.events.push(RecordEvent { at: self.now, record, user, kind });
        self.app.migration.relay_backlog -= 1;
        self.cut_over_if_drained();
    }

    /// Starts reading every record from the old database. Each is written to the new one `delay` after it was read.
    pub(super) fn start_backfill(&mut self, delay: SimDuration) {
        self.app.migration.backfill_delay = delay;
        for record in 0..self.app.stock.len() {
            self.ask(Purpose::BackfillRead { record }, 0, self.location(OLD, record), Update::Read);
        }
    }

    /// Schedules the write to the new database of a record that the backfill has read from the old one.
    pub(super) fn on_backfill_read(&mut self, record: u32, answer: Option<Answer>) {
        let entry = Entry::of(answer.and_then(|it| it.value).as_ref());
        self.after(self.app.migration.backfill_delay, Event::BackfillWrite { record, entry });
    }

    /// Writes a backfilled entry to the new database: only if the record is absent there, unless `backfill_overwrites`
    /// is on. Overwriting a claim is noted in the record's history.
    pub(super) fn write_backfill(&mut self, record: u32, entry: Entry) {
        let overwrites = self.app.settings.backfill_overwrites;
        if let Some(Entry::Claimed { user }) = self.stored(NEW, record).filter(|it| overwrites && *it != entry) {
            self.app.events.push(RecordEvent { at: self.now, record, user, kind: RecordEventKind::Overwritten });
        }
        let update = if overwrites { entry.write() } else { entry.replacing(Entry::Absent) };
        self.ask(Purpose::BackfillWrite, 0, self.location(NEW, record), update);
    }

    /// Starts the switch to the new database: at once, after a period in which both take writes, or by pausing writes
    /// until it has caught up.
    pub(super) fn start_cutover(&mut self) {
        match self.app.settings.cutover {
            Cutover::AtOnce => self.finish_cutover(),
            Cutover::Both => {
                self.app.migration.phase = MigrationPhase::Both;
                self.after(OVERLAP, Event::OverlapEnds);
            }
            Cutover::Drain => {
                self.app.migration.phase = MigrationPhase::Paused;
                self.cut_over_if_drained();
            }
        }
    }

    /// Finishes a cutover that has paused writes, once no request is under way at the old database and no copy is
    /// pending. A relay first copies any committed claims that were never acknowledged.
    fn cut_over_if_drained(&mut self) {
        let progress = &self.app.migration;
        if progress.phase != MigrationPhase::Paused || progress.at_old + progress.relay_backlog > 0 {
            return;
        }
        // A relay reads the log, so it also copies the writes that committed although their users got an error.
        for record in 0..self.app.stock.len() {
            if let Some(Entry::Claimed { user }) = self.stored(OLD, record)
                && self.has_relay()
                && !self.app.migration.passed_on.contains(&record)
            {
                self.pass_on(record, user);
            }
        }
        if self.app.migration.relay_backlog == 0 {
            self.finish_cutover();
        }
    }

    /// Makes the new database the source of truth, and resumes the user requests that were paused.
    pub(super) fn finish_cutover(&mut self) {
        self.app.migration.phase = MigrationPhase::New;
        std::mem::take(&mut self.app.migration.paused).into_iter().for_each(|visit| self.start_claim(visit));
    }
}
