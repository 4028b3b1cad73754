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

const OLD: u8 = 0;
pub(super) const NEW: u8 = 1;
const OVERLAP: SimDuration = SimDuration::from_secs(3);

#[derive(Clone, Debug, Default)]
pub(super) struct Progress {
    pub(super) phase: MigrationPhase,
    /// The requests that are under way at the old database.
    at_old: u32,
    pub(super) relay_backlog: u32,
    /// The records whose claim has been sent towards the new database.
    passed_on: BTreeSet<u32>,
    paused: Vec<u32>,
    backfill_delay: SimDuration,
    /// How many requests have been routed while both databases take them.
    routed: u32,
}

impl Simulation {
    pub(super) fn has_relay(&self) -> bool {
        self.app.settings.migration == Migration::Relay
    }

    /// The database that is the source of truth now; `None` outside a migration.
    pub(super) fn database_for_reads(&self) -> Option<u8> {
        let is_over = self.app.migration.phase == MigrationPhase::New;
        (self.app.settings.migration != Migration::None).then_some(if is_over { NEW } else { OLD })
    }

    pub(super) fn waits_for_cutover(&mut self, visit: u32) -> bool {
        let is_paused = self.app.migration.phase == MigrationPhase::Paused;
        self.app.migration.paused.extend(is_paused.then_some(visit));
        is_paused
    }

    /// Where a claim goes; `None` outside a migration.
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

    pub(super) fn leave_database(&mut self, visit: u32) {
        if std::mem::take(&mut self.app.visit(visit).is_at_old_database) {
            self.app.migration.at_old -= 1;
            self.cut_over_if_drained();
        }
    }

    pub(super) fn pass_on_to_new_database(&mut self, visit: u32) {
        let Visit { record, user, is_at_old_database: true, .. } = *self.app.visit(visit) else { return };
        self.pass_on(record, user);
    }

    fn pass_on(&mut self, record: u32, user: u32) {
        self.app.migration.passed_on.insert(record);
        self.app.migration.relay_backlog += 1;
        let lag = if self.has_relay() { self.app.settings.relay_lag } else { SimDuration::ZERO };
        self.after(lag, Event::Relay { record, user });
    }

    pub(super) fn copy_claim(&mut self, record: u32, user: u32) {
        self.ask(Purpose::Copy { record, user }, 0, self.location(NEW, record), Entry::Claimed { user }.write());
    }

    pub(super) fn on_copied(&mut self, record: u32, user: u32, is_acknowledged: bool) {
        let kind = if is_acknowledged { RecordEventKind::Copied } else { RecordEventKind::CopyFailed };
        self.app.events.push(RecordEvent { at: self.now, record, user, kind });
        self.app.migration.relay_backlog -= 1;
        self.cut_over_if_drained();
    }

    pub(super) fn start_backfill(&mut self, delay: SimDuration) {
        self.app.migration.backfill_delay = delay;
        for record in 0..self.app.stock.len() {
            self.ask(Purpose::BackfillRead { record }, 0, self.location(OLD, record), Update::Read);
        }
    }

    pub(super) fn on_backfill_read(&mut self, record: u32, answer: Option<Answer>) {
        let entry = Entry::of(answer.and_then(|it| it.value).as_ref());
        self.after(self.app.migration.backfill_delay, Event::BackfillWrite { record, entry });
    }

    pub(super) fn write_backfill(&mut self, record: u32, entry: Entry) {
        let overwrites = self.app.settings.backfill_overwrites;
        if let Some(Entry::Claimed { user }) = self.stored(NEW, record).filter(|it| overwrites && *it != entry) {
            self.app.events.push(RecordEvent { at: self.now, record, user, kind: RecordEventKind::Overwritten });
        }
        let update = if overwrites { entry.write() } else { entry.replacing(Entry::Absent) };
        self.ask(Purpose::BackfillWrite, 0, self.location(NEW, record), update);
    }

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

    pub(super) fn finish_cutover(&mut self) {
        self.app.migration.phase = MigrationPhase::New;
        std::mem::take(&mut self.app.migration.paused).into_iter().for_each(|visit| self.start_claim(visit));
    }
}
