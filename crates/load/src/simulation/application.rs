//! The running application: its state, its events, and the life of a user's request from arrival to final answer.

mod arrivals;
mod cases;
mod chat;
mod claims;
mod counting;
mod crashes;
mod faults;
mod feed;
mod frames;
mod holds;
mod lists;
mod migration;
mod queue;
mod reads;
mod stock;
mod store;

use netsplit_sim::base::{SimDuration, SimTime};

use super::Simulation;
use super::operations::Failure;
use crate::application::{
    AppSettings, Application, Cases, Fault, Frame, RecordEvent, RecordEventKind, SiteCounts, Workload,
};
use crate::layout::Layout;
use arrivals::Visit;
pub(super) use cases::Exchange;
use store::Entry;

/// A timer of the simulated application. A `visit` is the index of one user's request in `State::visits`.
#[derive(Clone, Copy, Debug)]
pub(super) enum Event {
    /// A user's request arrives.
    Arrival { visit: u32 },
    /// A scheduled fault is due.
    Fault(Fault),
    /// A request that needs no store is answered.
    Answered { visit: u32, ending: Ending },
    /// The user has paid, or has left.
    Worked { visit: u32 },
    /// A temporary reservation of a record reaches its expiry time.
    HoldExpires { site: u8, record: u32, hold: Entry },
    /// A user reads back the record that they have claimed.
    Reload { visit: u32 },
    /// The work queue's log has replicated a user's job. Ignored if its leader has failed since `incarnation`.
    Replicated { visit: u32, incarnation: u32 },
    /// The work queue's log has a new leader.
    QueueRecovers,
    /// Each site writes the increments that it has batched in memory.
    Flush,
    /// The first site takes over the records that a partitioned site last reported as free.
    Reclaim,
    /// A user's claim is due to be copied to the new database of a migration.
    Relay { record: u32, user: u32 },
    /// The backfill writes to the new database what it read earlier from the old one.
    BackfillWrite { record: u32, entry: Entry },
    /// The period in which both databases of a migration take writes is over.
    OverlapEnds,
    /// The standby takes over from the first shard's dead primary.
    PromoteStandby,
    /// The queue gives up on a crashed worker, and offers its job to the others.
    Redeliver { visit: u32 },
    /// An author reads their own posts, after publishing one.
    ReloadPosts { visit: u32 },
    /// A phone is due to read its channel.
    Poll(chat::Phone),
    /// A phone whose gateway died connects to the other one.
    Reconnect(chat::Phone),
}

/// A user's final answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    /// The request succeeded.
    Served,
    /// The user got a definite no, or left without paying.
    Rejected,
    /// The request failed or timed out.
    Error,
}

/// The state of the simulated application and its users. A load scenario has no application, and keeps the default
/// state.
#[derive(Clone, Debug, Default)]
pub(super) struct State {
    /// Whether this run has an application at all.
    pub(super) is_running: bool,
    pub(super) settings: AppSettings,
    /// Every user request of the run, past and future, in order of arrival. A `visit` is an index into this list.
    visits: Vec<Visit>,
    /// The round-trip time from each site to each other one.
    distances: Vec<Vec<SimDuration>>,
    /// The round-trip time from each site to its users.
    user_distances: Vec<SimDuration>,
    /// The running totals for each site's users.
    sites: Vec<SiteCounts>,
    /// The requests to the store that are in progress.
    store: store::Tasks,
    stock: stock::Stock,
    queue: queue::Queue,
    /// For each site, the increments that it has batched in memory.
    counters: Vec<counting::Counter>,
    migration: migration::Progress,
    faults: faults::Active,
    crashes: crashes::Crashes,
    lists: lists::SharedMisses,
    feed: feed::Feed,
    chat: chat::Chat,
    /// How long after the primary's death the standby is promoted. `None` leaves any failover to the protocol.
    standby_promoted_after: Option<SimDuration>,
    /// How many users were rejected after they had paid.
    rejected_late: u32,
    /// How many users got an error after they had paid.
    failed_late: u32,
    /// The history of all records so far.
    events: Vec<RecordEvent>,
    /// The cases that are recorded as they happen. The rest are added when the run is over.
    cases: Cases,
    /// A snapshot of the application for each sample so far.
    frames: Vec<Frame>,
}

impl State {
    /// A sort key for how far the site `to` is from the site `from`: whether they differ, and then their round-trip
    /// time.
    pub(super) fn distance(&self, from: u8, to: u8) -> (bool, SimDuration) {
        (from != to, self.distances[usize::from(from)][usize::from(to)])
    }

    /// Whether a saga's steps carry idempotency keys: always in a load scenario, and in an application only with
    /// `request_ids`.
    pub(super) fn has_idempotent_steps(&self) -> bool {
        !self.is_running || self.settings.request_ids
    }

    /// The state of the user request with this index.
    fn visit(&mut self, visit: u32) -> &mut Visit {
        &mut self.visits[visit as usize]
    }
}

impl Simulation {
    /// Creates the run of a validated application at time zero, with its users generated and its faults scheduled.
    pub(crate) fn of_application(application: &Application) -> Self {
        let (scenario, sites) = (application.scenario(), application.sites.len());
        let distances =
            |from: usize| (0..sites).map(|to| application.round_trip(from, to).unwrap_or_default()).collect();
        let state = State {
            is_running: true,
            settings: application.settings,
            visits: arrivals::draw(application, &scenario.settings),
            distances: (0..sites).map(distances).collect(),
            user_distances: application.sites.iter().map(|site| site.user_round_trip()).collect(),
            sites: vec![SiteCounts::default(); sites],
            stock: stock::Stock::new(application),
            counters: vec![counting::Counter::default(); sites],
            standby_promoted_after: application.standby_promoted_after(),
            ..State::default()
        };
        let layouts: Vec<Layout> = (0..application.shards()).map(|shard| application.layout(shard)).collect();
        let mut run = Self::start(scenario, &layouts, state);
        for &(time, fault) in &application.faults {
            run.after(time.since(SimTime::ZERO), Event::Fault(fault));
        }
        run.set_replica_lag(application.settings.replica_lag);
        run.schedule_arrival_of(0);
        run.schedule_flush();
        run.open_channels();
        run
    }

    /// Schedules an application event for `delay` from now.
    fn after(&mut self, delay: SimDuration, event: Event) {
        self.schedule(delay, super::Event::Application(event));
    }

    /// Passes an application event that is due to its handler.
    pub(super) fn on_application_event(&mut self, event: Event) {
        match event {
            Event::Arrival { visit } => self.on_user_arrives(visit),
            Event::Fault(fault) => self.inject(fault),
            Event::Answered { visit, ending } => self.end_visit(visit, ending),
            Event::Worked { visit } => self.on_paid(visit),
            Event::HoldExpires { site, record, hold } => self.on_hold_expires(site, record, hold),
            Event::Reload { visit } => self.reload(visit),
            Event::Replicated { visit, incarnation } => self.on_job_replicated(visit, incarnation),
            Event::QueueRecovers => self.on_queue_recovers(),
            Event::Flush => self.flush(),
            Event::Reclaim => self.reclaim(),
            Event::Relay { record, user } => self.copy_claim(record, user),
            Event::BackfillWrite { record, entry } => self.write_backfill(record, entry),
            Event::OverlapEnds => self.finish_cutover(),
            Event::PromoteStandby => self.promote_standby(),
            Event::Redeliver { visit } => self.on_job_visible(visit),
            Event::ReloadPosts { visit } => self.reload_posts(visit),
            Event::Poll(phone) => self.poll(phone),
            Event::Reconnect(phone) => self.reconnect(phone),
        }
    }

    /// Schedules the arrival of the user request with this index, if there is one.
    fn schedule_arrival_of(&mut self, visit: u32) {
        if let Some(next) = self.app.visits.get(visit as usize) {
            self.after(next.arrives_at.since(self.now), Event::Arrival { visit });
        }
    }

    /// Counts a user's request and starts it as its workload says. Also schedules the next
    /// arrival.
    fn on_user_arrives(&mut self, visit: u32) {
        self.schedule_arrival_of(visit + 1);
        let Visit { site, is_reader, is_repeat, .. } = *self.app.visit(visit);
        let counts = &mut self.app.sites[usize::from(site)];
        counts.readers += u32::from(is_reader);
        counts.arrived += u32::from(!is_reader && !is_repeat);
        match self.app.settings.workload {
            Workload::Transfer => self.make_call(is_reader),
            Workload::Feed if is_reader => self.load_feed(visit),
            Workload::Feed => self.write_post(visit),
            Workload::Chat => self.send_message(visit),
            _ if is_reader => self.browse(visit),
            Workload::Claim => self.admit(visit),
            Workload::Count => self.count(visit),
        }
    }

    /// Gives a user the result of their call in the transfer workload, where call n belongs to the user request with
    /// index n - 1. Does nothing in a load scenario.
    pub(super) fn on_user_call_ended(&mut self, call: u32, result: Result<(), Failure>) {
        let ending = match result {
            _ if !self.app.is_running => return,
            Ok(()) => Ending::Served,
            Err(Failure::Rejected) if !self.coordinator.is_down && !self.app.visit(call - 1).is_reader => {
                Ending::Rejected
            }
            Err(_) => Ending::Error,
        };
        self.app.visit(call - 1).observed.timeouts = u8::from(result == Err(Failure::TimedOut));
        self.end_visit(call - 1, ending);
    }

    /// Gives a user their final answer after one round trip within the site, as to the cache, without asking the store.
    fn answer_locally(&mut self, visit: u32, ending: Ending) {
        self.after(self.settings.network_delay + self.settings.network_delay, Event::Answered { visit, ending });
    }

    /// Records that a user has got a response other than an error, which may be provisional. Only the first one is
    /// measured against the latency target, leaving out the time spent paying.
    fn respond(&mut self, visit: u32) {
        let it = self.app.visit(visit);
        if std::mem::replace(&mut it.has_response, true) || it.is_repeat {
            return;
        }
        let site = usize::from(it.site);
        let worked = if it.has_paid { it.work_time } else { SimDuration::ZERO };
        let wait = self.now.since(it.arrives_at + worked) + self.app.user_distances[site];
        self.app.visit(visit).observed.wait.total = wait;
        let (counts, target) = (&mut self.app.sites[site], self.app.settings.target);
        counts.longest_wait = counts.longest_wait.max(wait);
        counts.slow += u32::from(!target.is_zero() && wait > target);
    }

    /// Ends a user's request with its final answer, and counts that outcome. This frees the request's queue worker, and
    /// may let a waiting cutover proceed.
    fn end_visit(&mut self, visit: u32, ending: Ending) {
        if ending != Ending::Error {
            self.respond(visit);
        }
        let it = self.app.visit(visit);
        debug_assert!(!it.is_done, "a user gets one final answer");
        (it.is_done, it.is_served) = (true, ending == Ending::Served);
        it.observe_ending(ending, self.now);
        let Visit { site, is_reader, is_repeat, .. } = *it;
        let counts = &mut self.app.sites[usize::from(site)];
        match ending {
            _ if is_reader => counts.failed_reads += u32::from(ending == Ending::Error),
            _ if is_repeat => {}
            Ending::Served => counts.served += 1,
            Ending::Rejected => counts.rejected += 1,
            Ending::Error => counts.errors += 1,
        }
        self.leave_database(visit);
        self.free_worker(visit);
    }

    /// Adds an event to the history of the record that a user's request is working on.
    fn note(&mut self, visit: u32, kind: RecordEventKind) {
        let Visit { record, user, .. } = *self.app.visit(visit);
        self.app.events.push(RecordEvent { at: self.now, record, user, kind });
    }
}
