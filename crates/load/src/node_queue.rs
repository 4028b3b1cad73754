//! The queue in front of a node, and the threads that serve it in order of arrival.

use std::collections::VecDeque;

use netsplit_sim::base::{Distribution, Purpose, SimDuration, SimTime};

use crate::draws::Draws;
use crate::group::{NEVER, Work};
use crate::settings::ServiceShape;
use crate::{NodeSample, SAMPLE_INTERVAL, Settings};

/// A log-normal distribution with a sigma of 1 has this median, relative to its mean: e to the power of -1/2.
const LOG_NORMAL_MEDIAN: f64 = 0.606_530_659_712_633_4;

/// A message that is waiting in a node's queue or being served by one of its threads.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Task {
    /// The handle with which the message is released to the node's protocol.
    pub(crate) ticket: u32,
    pub(crate) work: Work,
    pub(crate) arrived_at: SimTime,
    /// When the request's client times out; `NEVER` for messages between nodes.
    pub(crate) deadline: SimTime,
}

/// The first-in, first-out queue in front of one node, and the pool of threads that serves it.
#[derive(Clone, Debug)]
pub(crate) struct NodeQueue {
    /// The tasks that wait for a thread at normal priority, oldest first.
    waiting: VecDeque<Task>,
    /// Low-priority repair tasks, which start only while `waiting` is empty.
    background: VecDeque<Task>,
    /// The tasks that occupy a thread, each with when it started and how long it takes.
    serving: Vec<(Task, SimTime, SimDuration)>,
    /// How many of the waiting tasks are requests.
    pub(crate) requests: u32,
    /// How many replication messages are waiting or being served.
    pub(crate) replication: u32,
    /// How many keys are waiting to be repaired, or are being repaired.
    repair_keys: u32,
    /// No task starts or finishes before this time.
    pub(crate) stalled_until: SimTime,
    /// Counts crashes, which cancel the tasks in service.
    pub(crate) incarnation: u32,
    /// The most time that any request had left on arrival. Whatever has waited longer has expired.
    longest_timeout: SimDuration,
    /// The threads' total busy time in microseconds, from the last sample up to `counted_until`.
    busy: u64,
    counted_until: SimTime,
    /// The random numbers for service times.
    service_draws: Draws,
    /// The random numbers that decide which requests are stragglers.
    straggler_draws: Draws,
}

impl NodeQueue {
    pub(crate) fn new(seed: u32, node: u32) -> Self {
        Self {
            waiting: VecDeque::new(),
            background: VecDeque::new(),
            serving: Vec::new(),
            requests: 0,
            replication: 0,
            repair_keys: 0,
            stalled_until: SimTime::ZERO,
            incarnation: 0,
            longest_timeout: SimDuration::ZERO,
            busy: 0,
            counted_until: SimTime::ZERO,
            service_draws: Draws::new(seed, Purpose::Service, node),
            straggler_draws: Draws::new(seed, Purpose::FaultKind, node),
        }
    }

    /// How many tasks are waiting or being served.
    pub(crate) fn len(&self) -> usize {
        self.waiting.len() + self.background.len() + self.serving.len()
    }

    /// Adds a task to the back of the queue, or of the low-priority queue if it is a repair and `repair_last` is on.
    pub(crate) fn push(&mut self, task: Task, settings: &Settings) {
        match task.work {
            Work::Request { .. } => {
                self.requests += 1;
                self.longest_timeout = self.longest_timeout.max(task.deadline.since(task.arrived_at));
            }
            Work::Replication(_) => self.replication += 1,
            Work::Repair(keys) => self.repair_keys += keys,
            Work::Forwarded | Work::Control => {}
        }
        let is_background = settings.repair_last && matches!(task.work, Work::Repair(_));
        if is_background { &mut self.background } else { &mut self.waiting }.push_back(task);
    }

    /// Takes the next task off the queue. `None` if nothing is waiting, every thread is busy or the node is stalled.
    pub(crate) fn pop(&mut self, now: SimTime, settings: &Settings) -> Option<Task> {
        if now < self.stalled_until || self.serving.len() >= settings.threads as usize {
            return None;
        }
        let task = self.waiting.pop_front().or_else(|| self.background.pop_front())?;
        self.requests -= u32::from(matches!(task.work, Work::Request { .. }));
        Some(task)
    }

    /// Gives a task to a thread, and returns how long it takes. Repair is served one key at a time.
    pub(crate) fn start(&mut self, now: SimTime, task: Task, settings: &Settings) -> SimDuration {
        self.count_busy_time(now);
        let takes = match task.work {
            Work::Request { .. } | Work::Forwarded => self.draw_service_time(settings),
            Work::Replication(entries) => SimDuration(settings.replication_cost.0 * u64::from(entries)),
            Work::Repair(_) => settings.repair_cost,
            Work::Control => SimDuration::ZERO,
        };
        self.serving.push((task, now, takes));
        takes
    }

    /// How much of its service time each busy thread has had, in per cent.
    pub(crate) fn progress(&self, now: SimTime) -> impl Iterator<Item = u8> {
        self.serving.iter().map(move |(_, start, takes)| (now.since(*start).0 * 100 / takes.0.max(1)).min(100) as u8)
    }

    /// Frees a task's thread. Returns whether the task is complete; if not, the rest of it is queued again.
    pub(crate) fn finish(&mut self, now: SimTime, ticket: u32, settings: &Settings) -> bool {
        self.count_busy_time(now);
        let at = self.serving.iter().position(|it| it.0.ticket == ticket).expect("the task is in service");
        let (task, ..) = self.serving.swap_remove(at);
        self.replication -= u32::from(matches!(task.work, Work::Replication(_)));
        self.repair_keys -= u32::from(matches!(task.work, Work::Repair(_)));
        let Work::Repair(keys @ 2..) = task.work else { return true };
        let rest = Task { work: Work::Repair(keys - 1), ..task };
        if settings.repair_last { &mut self.background } else { &mut self.waiting }.push_front(rest);
        false
    }

    /// Empties the queue and the threads after a crash, ends any stall, and returns the tasks that were removed.
    pub(crate) fn clear(&mut self, now: SimTime) -> Vec<Task> {
        self.count_busy_time(now);
        self.incarnation += 1;
        (self.requests, self.replication, self.repair_keys, self.stalled_until) = (0, 0, 0, now);
        self.serving.drain(..).map(|it| it.0).chain(self.waiting.drain(..)).chain(self.background.drain(..)).collect()
    }

    /// Draws one request's service time, including the extra delay if it is a straggler.
    fn draw_service_time(&mut self, settings: &Settings) -> SimDuration {
        let mean = settings.service_time;
        let distribution = match settings.service_shape {
            ServiceShape::Exponential => Distribution::Exponential { min: SimDuration::ZERO, mean },
            ServiceShape::Constant => Distribution::Constant(mean),
            ServiceShape::LogNormal => Distribution::LogNormal {
                median: SimDuration((mean.0 as f64 * LOG_NORMAL_MEDIAN) as u64),
                sigma_milli: 1_000,
            },
        };
        let straggles = settings.stragglers > 0 && self.straggler_draws.chance(settings.stragglers);
        distribution.sample(self.service_draws.next())
            + if straggles { settings.straggler_delay } else { SimDuration::ZERO }
    }

    /// Adds the threads' busy time up to `now` to `busy`. Must be called before `serving` changes.
    fn count_busy_time(&mut self, now: SimTime) {
        self.busy += now.since(self.counted_until).0 * self.serving.len() as u64;
        self.counted_until = now;
    }

    /// Measures the queue and the threads' utilization since the last sample, and resets the busy time. The fields
    /// about the protocol and the links are left at their defaults.
    pub(crate) fn sample(&mut self, now: SimTime, settings: &Settings) -> NodeSample {
        self.count_busy_time(now);
        let recent = self.waiting.iter().rev().take_while(|task| task.arrived_at + self.longest_timeout > now);
        let live = recent.filter(|task| task.deadline > now && task.deadline != NEVER).count() as u32;
        let available = SAMPLE_INTERVAL.0 * u64::from(settings.threads);
        NodeSample {
            queued: self.requests,
            expired: self.requests - live,
            repair_keys: self.repair_keys,
            in_service: self.serving.len() as u16,
            busy_permille: (std::mem::take(&mut self.busy) * 1_000 / available).min(1_000) as u16,
            is_stalled: now < self.stalled_until,
            ..NodeSample::default()
        }
    }
}
