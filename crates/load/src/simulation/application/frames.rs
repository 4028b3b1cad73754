//! Observes the application from outside: a frame with each sample, and an audit of the store at the end. It compares
//! what users were told with what the nodes hold, and no user or node knows about it.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Key;

use super::counting::number;
use super::store::Entry;
use crate::application::{
    Application, Counting, Frame, Harm, HoldExpiry, Pick, RecordEvent, RecordEventKind, Report, SiteCounts, Workload,
};
use crate::simulation::Simulation;
use crate::simulation::shard::Shard;

/// The node whose data is taken as a shard's true state: the latest leader or, in a leaderless shard, the first node
/// that is up. `None` if there is no such node.
pub(super) fn authority(shard: &Shard) -> Option<NodeId> {
    match shard.has_leaders {
        true => shard.leaders(shard.nodes).max().map(|(_, node)| node),
        false => shard.nodes.iter().find(|node| shard.group.observe(*node).is_some()),
    }
}

/// Removes each `Expired` event that follows the same user's claim to the record, if that user owns it in the end. Such
/// events arise during an election, when nodes may still show a reservation that was confirmed.
fn forget_confirmed_expiries(events: &mut Vec<RecordEvent>, owners: &[Option<u32>]) {
    let mut confirmed = BTreeSet::new();
    events.retain(|it| {
        if it.is_claim() && owners[it.record as usize] == Some(it.user) {
            confirmed.insert((it.record, it.user));
        }
        it.kind != RecordEventKind::Expired || !confirmed.contains(&(it.record, it.user))
    });
}

impl Simulation {
    /// What a shard holds for a record, looked up without any messages. `None` while it is between leaders, and
    /// `Absent` if all its nodes are down.
    pub(super) fn stored(&self, shard: u8, record: u32) -> Option<Entry> {
        let (shard, name) = (&self.shards[usize::from(shard)], &self.app.stock.names[record as usize]);
        let is_gone = || shard.nodes.iter().all(|node| shard.group.observe(node).is_none());
        match authority(shard) {
            Some(node) => Some(Entry::of(shard.group.value(node, name).as_ref())),
            None => is_gone().then_some(Entry::Absent),
        }
    }

    /// What the store holds for each record, on the shard that is its source of truth. `None` where that shard is
    /// between leaders.
    fn entries(&self) -> Vec<Option<Entry>> {
        let shard = |record: u32| self.database_for_reads().unwrap_or_else(|| self.app.stock.home(0, record));
        (0..self.app.stock.len()).map(|record| self.stored(shard(record), record)).collect()
    }

    /// Records a snapshot of the application's state and of the harm so far, and advances any batch job by one
    /// interval. Does nothing in a load scenario.
    pub(in crate::simulation) fn take_frame(&mut self) {
        if !self.app.is_running {
            return;
        }
        let app = &self.app;
        let progress = |visit: u32| {
            let it = &app.visits[visit as usize];
            let worked = it.work_began_at.map_or(0, |at| self.now.since(at).0);
            (worked * 100 / it.work_time.0.max(1)).min(100) as u8
        };
        let mut frame = Frame {
            sites: app.sites.clone(),
            workers: app.queue.workers.iter().map(|job| job.map(progress)).collect(),
            partitioned_site: app.faults.partitioned_site,
            is_queue_down: app.queue.is_down,
            lag: app.faults.lag,
            phase: app.migration.phase,
            relay_backlog: app.migration.relay_backlog,
            values: (0..).zip(&self.shards).map(|(at, shard)| self.node_values(at, shard)).collect(),
            ..Frame::default()
        };
        frame.harms[Harm::Lost] = frame.sum(|it| it.dropped);
        frame.harms[Harm::Stale] = frame.sum(|it| it.stale_reads);
        frame.harms[Harm::Errors] = frame.sum(|it| it.errors);
        frame.harms[Harm::Unavailable] = frame.sum(|it| it.failed_reads);
        frame.harms[Harm::Slow] = frame.sum(|it| it.slow);
        frame.harms[Harm::RejectedLate] = app.rejected_late;
        frame.harms[Harm::PaidForNothing] = app.rejected_late + app.failed_late;
        match app.settings.workload {
            Workload::Claim => {
                self.observe_records(&mut frame);
                self.observe_payments(&mut frame);
            }
            Workload::Count if app.settings.counting == Counting::Row => frame.total = frame.sum(|it| it.served).into(),
            Workload::Count => {
                let last = app.frames.last().map_or(0, |it| it.total);
                frame.total = authority(&self.shards[0]).map_or(last, |node| self.count_at(node));
            }
            Workload::Transfer => frame.total = (0..app.stock.len()).map(|key| self.account(key).balance).sum(),
            Workload::Feed => self.observe_feed(&mut frame),
            Workload::Chat => self.observe_chat(&mut frame),
        }
        self.app.frames.push(frame);
        self.advance_batch_job();
    }

    /// The count as one node of the first shard has it: the shared counter, or the sum of all sites' running totals.
    fn count_at(&self, node: NodeId) -> i64 {
        let value = |site: u8| number(self.shards[0].group.value(node, &Self::count_location(site).name).as_ref());
        (0..self.app.sites.len() as u8).map(value).sum()
    }

    /// For each node of the shard with index `at`, how many free records it has, or its value of the count. `None` for
    /// a node that is down or has neither.
    fn node_values(&self, at: u8, shard: &Shard) -> Vec<Option<i64>> {
        let (app, site) = (&self.app, shard.node_sites[0]);
        let is_here = |record: &u32| self.database_for_reads().is_some() || app.stock.home(site, *record) == at;
        let value = |node: NodeId| {
            shard.group.observe(node)?;
            let is_free = |name: &&Key| self.is_free(Entry::of(shard.group.value(node, name).as_ref()));
            let names = (0..app.stock.len()).filter(is_here).map(|record| &app.stock.names[record as usize]);
            match app.settings.workload {
                Workload::Claim => Some(names.filter(is_free).count() as i64),
                Workload::Count if at == 0 && app.settings.counting != Counting::Row => Some(self.count_at(node)),
                _ => None,
            }
        };
        shard.nodes.iter().map(value).collect()
    }

    /// Whether every write request of a user, including any duplicate, has ended. It scans all requests, so it suits
    /// only a few users.
    fn has_left(&self, user: u32) -> bool {
        self.app.visits.iter().filter(|it| it.user == user && !it.is_reader).all(|it| it.is_done)
    }

    /// Fills in the snapshot's claims and its oversold, duplicated, reserved and stuck records, by comparing the store
    /// with what users were told.
    fn observe_records(&self, frame: &mut Frame) {
        let (stock, expiry) = (&self.app.stock, self.app.settings.hold_expiry);
        // The records that users have in the store, although they weren't told.
        let mut untold: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
        let mut extra = 0;
        for ((record, claimants), entry) in (0..).zip(&stock.claimants).zip(self.entries()) {
            let others = claimants.iter().filter(|user| **user != claimants[0]).count() as u32;
            extra += others;
            frame.oversold.extend((others > 0).then_some(record));
            frame.claims.push(claimants.len() as u32);
            match entry {
                Some(Entry::Claimed { user }) if !claimants.contains(&user) => {
                    untold.entry(user).or_default().push(record)
                }
                Some(entry @ Entry::Held { user, until }) if !self.is_free(entry) && claimants.is_empty() => {
                    let is_never_freed =
                        expiry == HoldExpiry::Never || self.app.faults.is_sweeper_dead && until < self.now;
                    if is_never_freed && self.has_left(user) { &mut frame.stuck } else { &mut frame.held }.push(record);
                }
                _ => {}
            }
        }
        let repeated: u32 = stock.charges.iter().map(|count| count.saturating_sub(1)).sum();
        for (user, records) in untold {
            let was_told = stock.charges[user as usize] > 0;
            frame.untold_duplicates.extend(&records[usize::from(!was_told)..]);
            if !was_told && self.has_left(user) {
                frame.stuck.push(records[0]);
            }
        }
        frame.overdrawn = stock.overdrawn.iter().sum();
        let unclaimed = frame.claims.iter().filter(|count| **count == 0).count() as u32;
        frame.harms[Harm::Oversold] = match self.app.settings.pick {
            Pick::Next => frame.given_out().saturating_sub(stock.len()),
            _ => extra + frame.overdrawn.saturating_sub(unclaimed),
        };
        frame.harms[Harm::Duplicated] = repeated + frame.untold_duplicates.len() as u32;
        frame.harms[Harm::Stuck] = frame.stuck.len() as u32;
    }

    /// Turns a finished run into its report, after adding to the last snapshot the harms that only the store's final
    /// state reveals.
    pub(crate) fn into_report(mut self, mut application: Application) -> Report {
        application.faults = self.faults_as_they_happened(&application.faults);
        let mut frame = self.app.frames.pop().expect("a run has a frame");
        let (mut owners, mut lost_records, mut lost_writes) = (Vec::new(), Vec::new(), Vec::new());
        frame.harms[Harm::Waiting] = frame.sum(SiteCounts::waiting);
        match application.settings.workload {
            Workload::Claim => (owners, lost_records) = self.audit_records(&mut frame),
            Workload::Count => {
                if application.settings.counting == Counting::Row {
                    frame.total = (0..application.settings.users).filter(|user| self.has_row(*user)).count() as i64;
                }
                frame.harms[Harm::Lost] = (i64::from(frame.sum(|it| it.served)) - frame.total).max(0) as u32;
                frame.harms[Harm::Duplicated] = (frame.total - i64::from(frame.sum(|it| it.arrived))).max(0) as u32;
            }
            Workload::Transfer => {
                let dollars = frame.total.unsigned_abs().div_ceil(100) as u32;
                frame.harms[if frame.total < 0 { Harm::Lost } else { Harm::Duplicated }] = dollars;
            }
            workload @ (Workload::Feed | Workload::Chat) => {
                lost_writes = if workload == Workload::Feed { self.lost_posts() } else { self.lost_messages() };
                frame.harms[Harm::Lost] = lost_writes.len() as u32;
            }
        }
        let cases = self.take_cases(&lost_writes);
        self.app.frames.push(frame);
        let (frames, mut events) = (self.app.frames, self.app.events);
        forget_confirmed_expiries(&mut events, &owners);
        Report { application, samples: self.samples, frames, events, owners, lost_records, cases, halted: self.halted }
    }

    /// Whether any live node stores the row that a user adds when the count is kept as one row per user.
    fn has_row(&self, user: u32) -> bool {
        let location = self.row_location(user);
        let shard = &self.shards[usize::from(location.shard)];
        shard.nodes.iter().any(|node| shard.group.value(node, &location.name).is_some())
    }

    /// Adds the lost claims and unsold records to the final snapshot's harms. Returns each record's owner in the store,
    /// and the records whose acknowledged claim is lost.
    fn audit_records(&self, frame: &mut Frame) -> (Vec<Option<u32>>, Vec<u32>) {
        let (entries, stock) = (self.entries(), &self.app.stock);
        let is_free = |record: &u32| entries[*record as usize].is_some_and(|entry| self.is_free(entry));
        // A record that was reclaimed is also at the site that had it before.
        let is_free_everywhere = |record: &u32| {
            let elsewhere =
                stock.homes.iter().map(|homes| homes[*record as usize]).filter(|it| *it != stock.home(0, *record));
            is_free(record)
                && elsewhere.filter_map(|shard| self.stored(shard, *record)).all(|entry| self.is_free(entry))
        };
        // A failover can also turn a claim back into a hold, and then someone else can take the record.
        let is_replaced = |record: &u32| match entries[*record as usize] {
            Some(Entry::Claimed { user }) => !stock.claimants[*record as usize].contains(&user),
            entry => matches!(entry, Some(Entry::Held { .. })),
        };
        let (claimed, unclaimed): (Vec<u32>, Vec<u32>) =
            (0..stock.len()).partition(|record| frame.claims[*record as usize] > 0);
        let lost: Vec<u32> =
            claimed.into_iter().filter(|record| is_free_everywhere(record) || is_replaced(record)).collect();
        let unsold: Vec<u32> = unclaimed.into_iter().filter(is_free_everywhere).collect();
        let left = self.app.events.iter().filter(|it| it.kind == RecordEventKind::Abandoned).count() as u32;
        let turned_away = frame.sum(|it| it.rejected + it.errors).saturating_sub(left);
        // Where records are the units of a count, giving one out again means that a decrement was lost.
        let lost_updates = if self.app.settings.pick == Pick::Next { frame.repeats() } else { 0 };
        frame.harms[Harm::Lost] += lost.len() as u32 + lost_updates;
        frame.harms[Harm::Unsold] =
            turned_away.min((unsold.len() as u32).saturating_sub(frame.overdrawn + lost_updates));
        let owner = |entry: &Option<Entry>| if let Some(Entry::Claimed { user }) = entry { Some(*user) } else { None };
        (entries.iter().map(owner).collect(), lost)
    }
}
