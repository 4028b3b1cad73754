//! The running application: its state, its events, and the life of a user's request from arrival to final answer.

mod arrivals;
mod claims;
mod counting;
mod faults;
mod frames;
mod holds;
mod migration;
mod queue;
mod reads;
mod stock;
mod store;

use netsplit_sim::base::{SimDuration, SimTime};

use super::Simulation;
use super::operations::Failure;
use crate::application::{AppSettings, Application, Fault, Frame, RecordEvent, RecordEventKind, SiteCounts, Workload};
use crate::layout::Layout;
use arrivals::Visit;
use store::Entry;

#[derive(Clone, Copy, Debug)]
pub(super) enum Event {
    Arrival {
        visit: u32,
    },
    Fault(Fault),
    /// A request that needs no store is answered.
    Answered {
        visit: u32,
        ending: Ending,
    },
    /// The user has paid, or has left.
    Worked {
        visit: u32,
    },
    HoldExpires {
        site: u8,
        record: u32,
        hold: Entry,
    },
    Reload {
        visit: u32,
    },
    Replicated {
        visit: u32,
        incarnation: u32,
    },
    QueueRecovers,
    Flush,
    Reclaim,
    Relay {
        record: u32,
        user: u32,
    },
    BackfillWrite {
        record: u32,
        entry: Entry,
    },
    OverlapEnds,
    PromoteStandby,
}

/// A user's final answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    Served,
    Rejected,
    Error,
}

/// The default state belongs to a load scenario, which has no application.
#[derive(Clone, Debug, Default)]
pub(super) struct State {
    pub(super) is_running: bool,
    pub(super) settings: AppSettings,
    /// In the order of their arrival.
    visits: Vec<Visit>,
    /// The round trip from each site to each other one, and to its users.
    distances: Vec<Vec<SimDuration>>,
    user_distances: Vec<SimDuration>,
    sites: Vec<SiteCounts>,
    store: store::Tasks,
    stock: stock::Stock,
    queue: queue::Queue,
    counters: Vec<counting::Counter>,
    migration: migration::Progress,
    faults: faults::Active,
    standby_promoted_after: Option<SimDuration>,
    rejected_late: u32,
    events: Vec<RecordEvent>,
    frames: Vec<Frame>,
}

impl State {
    /// Orders the sites by how near they are to one of them, which is itself the nearest.
    pub(super) fn distance(&self, from: u8, to: u8) -> (bool, SimDuration) {
        (from != to, self.distances[usize::from(from)][usize::from(to)])
    }

    pub(super) fn has_idempotent_steps(&self) -> bool {
        !self.is_running || self.settings.request_ids
    }

    fn visit(&mut self, visit: u32) -> &mut Visit {
        &mut self.visits[visit as usize]
    }
}

impl Simulation {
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
        run
    }

    fn after(&mut self, delay: SimDuration, event: Event) {
        self.schedule(delay, super::Event::Application(event));
    }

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
        }
    }

    fn schedule_arrival_of(&mut self, visit: u32) {
        if let Some(next) = self.app.visits.get(visit as usize) {
            self.after(next.arrives_at.since(self.now), Event::Arrival { visit });
        }
    }

    fn on_user_arrives(&mut self, visit: u32) {
        self.schedule_arrival_of(visit + 1);
        let Visit { site, is_reader, is_repeat, .. } = *self.app.visit(visit);
        let counts = &mut self.app.sites[usize::from(site)];
        counts.readers += u32::from(is_reader);
        counts.arrived += u32::from(!is_reader && !is_repeat);
        match self.app.settings.workload {
            Workload::Transfer => self.make_call(is_reader),
            _ if is_reader => self.browse(visit),
            Workload::Claim => self.admit(visit),
            Workload::Count => self.count(visit),
        }
    }

    /// Transfers are the only calls of an application, one for each visit, and calls are numbered from 1.
    pub(super) fn on_user_call_ended(&mut self, call: u32, result: Result<(), Failure>) {
        let ending = match result {
            _ if !self.app.is_running => return,
            Ok(()) => Ending::Served,
            Err(Failure::Rejected) if !self.coordinator.is_down && !self.app.visit(call - 1).is_reader => {
                Ending::Rejected
            }
            Err(_) => Ending::Error,
        };
        self.end_visit(call - 1, ending);
    }

    /// Answers a user after a round trip within the site, as to the cache.
    fn answer_locally(&mut self, visit: u32, ending: Ending) {
        self.after(self.settings.network_delay + self.settings.network_delay, Event::Answered { visit, ending });
    }

    /// Gives a user a response that isn't an error. Only the first one is timed.
    fn respond(&mut self, visit: u32) {
        let it = self.app.visit(visit);
        if std::mem::replace(&mut it.has_response, true) || it.is_repeat {
            return;
        }
        let site = usize::from(it.site);
        let worked = if it.has_paid { it.work_time } else { SimDuration::ZERO };
        let wait = self.now.since(it.arrives_at + worked) + self.app.user_distances[site];
        let (counts, target) = (&mut self.app.sites[site], self.app.settings.target);
        counts.longest_wait = counts.longest_wait.max(wait);
        counts.slow += u32::from(!target.is_zero() && wait > target);
    }

    fn end_visit(&mut self, visit: u32, ending: Ending) {
        if ending != Ending::Error {
            self.respond(visit);
        }
        let it = self.app.visit(visit);
        debug_assert!(!it.is_done, "a user gets one final answer");
        it.is_done = true;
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

    /// Records what a visit has just done with its record.
    fn note(&mut self, visit: u32, kind: RecordEventKind) {
        let Visit { record, user, .. } = *self.app.visit(visit);
        self.app.events.push(RecordEvent { at: self.now, record, user, kind });
    }
}
