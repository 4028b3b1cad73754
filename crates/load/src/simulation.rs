//! A run: one clock over all shards' worlds and everything around them. A clone is a checkpoint.
//!
//! A call starts in `clients`, may pass through `cache`, `work_queue` or `coordinator`, and becomes `operations`. The
//! `router` sends their requests, which wait in `serving` until a node's protocol gets them. In the run of an
//! `application`, its users take the place of the calls.

mod actions;
mod application;
mod atomicity;
mod audit;
mod cache;
mod clients;
mod coordinator;
mod due_times;
mod following;
mod increments;
mod ledger;
mod operations;
mod report;
mod resharding;
mod router;
mod saga;
mod sampling;
mod serving;
mod shard;
mod tracing;
mod two_phase_commit;
mod work_queue;

use std::sync::Arc;

use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::sim::EventQueue;

use crate::details::CACHE_INTERVAL;
use crate::group::{Arrival, Group};
use crate::layout::Layout;
use crate::{Break, Counts, LoadScenario, SAMPLE_INTERVAL, Sample, Settings, Window};
pub use audit::Audit;
pub use sampling::Halt;

/// A timer in the simulation's own event queue. Messages and protocol timers are in the shards' queues instead.
#[derive(Clone, Copy, Debug)]
enum Event {
    /// The next client call arrives. Ignored if the rate has changed since, which makes `generation` outdated.
    CallArrives { generation: u32 },
    /// The reply of the cache or of the work queue reaches the client.
    CallAnswered { call: u32 },
    /// A client gives up on a transfer, or on a read that is blocked by a lock.
    CallTimeout { call: u32 },
    /// A read that found a lock tries again.
    ReadAgain { call: u32, key: u32 },
    /// An operation's backoff ends, so its next attempt is sent.
    Retry { operation: u32 },
    /// A read request is due to be hedged, if it is still unanswered.
    Hedge { request: u32 },
    /// A request reaches its deadline.
    RequestTimeout { request: u32 },
    /// The routers check which nodes they can reach, and which of those leads.
    HealthCheck,
    /// A node's thread finishes the message with this ticket. Ignored if the node has crashed since, which makes
    /// `incarnation` outdated.
    Served { shard: u8, node: NodeId, incarnation: u32, ticket: u32 },
    /// A stalled node's threads may resume.
    StallEnds { shard: u8, node: NodeId },
    /// A worker has spent its work time on a job, and is ready to write the result.
    Worked { job: u32, key: u32, incarnation: u32 },
    /// A job's visibility timeout expires.
    JobVisible { job: u32 },
    /// A record in the coordinator's log becomes durable.
    Logged { transfer: u32, record: coordinator::LogRecord, incarnation: u32 },
    /// A prepared participant stops waiting and aborts by itself, which only `Break::ParticipantTimesOut` allows.
    ParticipantTimeout { transfer: u32, side: u8 },
    /// The wait between two reports ends.
    ReportBegins,
    /// A report reads its second account, or one that it has found locked.
    ReportReads { key: u32 },
    /// An event of the simulated application and its users.
    Application(application::Event),
}

/// A deterministic run of a load scenario or an application: the shards, everything in front of them, and the metrics
/// sampled so far. A clone is a checkpoint.
#[derive(Clone, Debug)]
pub struct Simulation {
    scenario: Arc<LoadScenario>,
    /// The settings in force now.
    settings: Settings,
    now: SimTime,
    /// The pending events of everything outside the shards' own simulators.
    events: EventQueue<Event>,
    /// How many of the scheduled actions have been applied.
    actions_applied: usize,
    shards: Vec<shard::Shard>,
    /// When each shard's world has its next event.
    shards_due: due_times::DueTimes,
    clients: clients::Clients,
    operations: operations::Operations,
    router: router::Router,
    cache: cache::Cache,
    work_queue: work_queue::WorkQueue,
    resharding: resharding::Resharding,
    coordinator: coordinator::Coordinator,
    reporter: report::Reporter,
    following: following::Following,
    tracer: tracing::Tracer,
    ledger: ledger::Ledger,
    increments: increments::Increments,
    atomicity: atomicity::AtomicityMonitor,
    /// The state of the simulated application, which is inactive in a load scenario.
    app: application::State,
    /// The event counters since the last sample.
    counts: Counts,
    /// The latencies of the calls that succeeded or timed out since the last sample, in microseconds.
    latencies: Vec<u32>,
    samples: Vec<Arc<Sample>>,
    /// The resource limit that stopped the run early, if any.
    halted: Option<Halt>,
}

impl Simulation {
    /// Starts a scenario that has passed [`LoadScenario::validate_run`].
    #[must_use]
    pub fn new(scenario: LoadScenario) -> Self {
        let layouts = vec![Layout::plain(&scenario); scenario.settings.shards as usize];
        Self::start(scenario, &layouts, application::State::default())
    }

    /// Creates a run at time zero with a shard for each layout, and starts the health checks and the client arrivals.
    fn start(scenario: LoadScenario, layouts: &[Layout], app: application::State) -> Self {
        let (seed, settings) = (scenario.seed, scenario.settings);
        let mut run = Self {
            scenario: Arc::new(scenario),
            settings,
            now: SimTime::ZERO,
            events: EventQueue::default(),
            actions_applied: 0,
            shards: Vec::new(),
            shards_due: due_times::DueTimes::default(),
            clients: clients::Clients::new(seed, &settings),
            operations: operations::Operations::new(seed),
            router: router::Router::new(seed, &settings),
            cache: cache::Cache::new(seed, &settings),
            work_queue: work_queue::WorkQueue::default(),
            resharding: resharding::Resharding::new(settings.shards),
            coordinator: coordinator::Coordinator::new(seed),
            reporter: report::Reporter::default(),
            following: following::Following::default(),
            tracer: tracing::Tracer::default(),
            ledger: ledger::Ledger::new(&settings),
            increments: increments::Increments::default(),
            atomicity: atomicity::AtomicityMonitor::default(),
            app,
            counts: Counts::default(),
            latencies: Vec::new(),
            samples: Vec::new(),
            halted: None,
        };
        for layout in layouts {
            run.start_shard(layout);
        }
        run.on_health_check();
        run.restart_arrivals();
        run.schedule_report();
        run
    }

    /// Runs a scenario to its end.
    #[must_use]
    pub fn run(scenario: LoadScenario) -> Self {
        let mut run = Self::new(scenario);
        while run.tick() {}
        run
    }

    #[must_use]
    pub fn scenario(&self) -> &Arc<LoadScenario> {
        &self.scenario
    }

    /// Replaces the scenario in mid-run. The new one must differ only in what happens from the current time on.
    pub(crate) fn continue_with(&mut self, scenario: Arc<LoadScenario>) {
        self.scenario = scenario;
    }

    /// The simulated time that the run has reached.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.now
    }

    /// The metrics so far: one sample for each 100 ms of simulated time, oldest first.
    #[must_use]
    pub fn samples(&self) -> &[Arc<Sample>] {
        &self.samples
    }

    /// The samples between two times, from which metrics can be computed.
    #[must_use]
    pub fn window(&self, from: SimTime, until: SimTime) -> Window<'_> {
        Window::between(&self.samples, from, until)
    }

    /// The resource limit that stopped the run early, or `None` if it hasn't reached one.
    #[must_use]
    pub fn halted(&self) -> Option<Halt> {
        self.halted
    }

    /// Simulates the next 100 ms and takes a sample. Returns false, and does nothing, once the run is over.
    pub fn tick(&mut self) -> bool {
        self.now < self.scenario.until && self.tick_past_the_end()
    }

    /// The same without regard to the scenario's end, which a later action may still postpone.
    pub(crate) fn tick_past_the_end(&mut self) -> bool {
        if self.halted.is_some() {
            return false;
        }
        let (end, mut cache) = (self.now + SAMPLE_INTERVAL, Vec::new());
        let records_cache = !self.settings.cache_ttl.is_zero() && !self.app.is_running;
        while records_cache && self.now < end {
            self.advance_with_actions(self.now + CACHE_INTERVAL);
            cache.push(self.record_cache());
        }
        self.advance_with_actions(end);
        self.take_sample(cache);
        true
    }

    /// Applies the scheduled actions and processes the events before `end`.
    fn advance_with_actions(&mut self, end: SimTime) {
        while let Some(&(time, action)) = self.scenario.schedule.get(self.actions_applied).filter(|it| it.0 < end) {
            self.advance(time);
            self.actions_applied += 1;
            self.apply(action);
        }
        self.advance(end);
    }

    /// Processes every event before `end`, and moves the clock there. At the same instant, the shards' events go first,
    /// in shard order.
    fn advance(&mut self, end: SimTime) {
        loop {
            let (shard, due) = self.shards_due.first();
            match self.events.peek() {
                Some((time, _, event)) if time < due.min(end) => {
                    self.events.pop();
                    self.now = time;
                    self.dispatch(event);
                }
                _ if due < end => {
                    self.now = due;
                    self.step_shard(shard);
                }
                _ => break,
            }
        }
        self.now = end;
    }

    /// Passes an event that is due to its handler.
    fn dispatch(&mut self, event: Event) {
        match event {
            Event::CallArrives { generation } => self.on_call_arrives(generation),
            Event::CallAnswered { call } => self.finish_part(call),
            Event::CallTimeout { call } => self.end_call(call, Err(operations::Failure::TimedOut)),
            Event::ReadAgain { call, key } => self.read(call, key),
            Event::Retry { operation } => self.attempt(operation),
            Event::Hedge { request } => self.on_hedge_due(request),
            Event::RequestTimeout { request } => self.on_request_timeout(request),
            Event::HealthCheck => self.on_health_check(),
            Event::Served { shard, node, incarnation, ticket } => self.on_served(shard, node, incarnation, ticket),
            Event::StallEnds { shard, node } => self.serve(shard, node),
            Event::Worked { job, key, incarnation } => self.on_worked(job, key, incarnation),
            Event::JobVisible { job } => self.on_job_visible(job),
            Event::Logged { transfer, record, incarnation } => self.on_logged(transfer, record, incarnation),
            Event::ParticipantTimeout { transfer, side } => self.on_participant_timeout(transfer, side),
            Event::ReportBegins => self.begin_report(),
            Event::ReportReads { key } => self.read_for_report(key),
            Event::Application(event) => self.on_application_event(event),
        }
    }

    /// Processes a shard's next internal event, and handles any message that it brings to a node or a router.
    fn step_shard(&mut self, shard: u8) {
        let Settings { shared_queue, replication_cost, repair_cost, .. } = self.settings;
        let holds_all = shared_queue || !replication_cost.is_zero() || !repair_cost.is_zero();
        match self.with_group(shard, |group, _| group.step(holds_all)) {
            Some(Arrival::AtNode { node, ticket, work }) => self.on_arrival_at_node(shard, node, ticket, work),
            Some(Arrival::AtRouter { request, reply }) => self.on_reply(request, reply),
            None => {}
        }
    }

    /// Calls `change` with a shard's replica group and the current time, and returns its result. Every change to a
    /// group must go through here, so that `shards_due` stays current.
    fn with_group<T>(&mut self, shard: u8, change: impl FnOnce(&mut dyn Group, SimTime) -> T) -> T {
        let group = self.shards[usize::from(shard)].group.as_mut();
        let result = change(group, self.now);
        self.shards_due.set(shard, group.next_event_at());
        result
    }

    /// Adds a shard that has already held its first election. It doesn't move any keys.
    fn start_shard(&mut self, layout: &Layout) {
        let mut shard = shard::Shard::start(&self.scenario, layout, self.shards.len() as u32, self.now);
        self.shards_due.set(self.shards.len() as u8, shard.group.next_event_at());
        self.shards.push(shard);
    }

    /// Schedules an event for `delay` from now.
    fn schedule(&mut self, delay: SimDuration, event: Event) {
        self.events.push(self.now + delay, event);
    }

    /// Whether the scenario deliberately switches off this safety rule.
    fn breaks(&self, rule: Break) -> bool {
        self.scenario.breaks.contains(&rule)
    }
}
