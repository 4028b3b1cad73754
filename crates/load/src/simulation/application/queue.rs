//! The work queue in front of the claims: when it acknowledges a job, and what it loses when a server dies.
//!
//! Its log isn't a world of its own. Replication takes a fixed time, and as in Kafka, workers see an entry only once it
//! is replicated. After a failover, producers resend whatever wasn't acknowledged.

use std::collections::BTreeSet;

use netsplit_sim::base::SimDuration;

use super::{Ending, Event};
use crate::application::{Outcome, QueueKind};
use crate::simulation::Simulation;

/// How long the work queue's log takes to replicate an entry.
const REPLICATION: SimDuration = SimDuration::from_millis(20);
/// How long the work queue's log is without a leader after its leader dies.
const FAILOVER: SimDuration = SimDuration::from_millis(500);
/// How many web servers share an in-memory queue, so that a crash loses one in this many waiting jobs.
const WEB_SERVERS: u32 = 4;

/// What an application adds to the work queue: the replication and failover of its log, and each worker's current job.
#[derive(Clone, Debug, Default)]
pub(super) struct Queue {
    /// The jobs that only the log's leader has or, while there is none, that producers hold back.
    unreplicated: BTreeSet<u32>,
    /// Counts the leader's failures.
    incarnation: u32,
    /// Whether the log is waiting for a new leader.
    pub(super) is_down: bool,
    /// The user request that each worker is busy with, or `None` if it is idle.
    pub(super) workers: Vec<Option<u32>>,
}

impl Simulation {
    /// Submits a user's request to the work queue. An in-memory queue takes it at once; a log has to replicate it
    /// first, though with `LeaderAck` the user is acknowledged before that.
    pub(super) fn enqueue(&mut self, visit: u32) {
        if self.app.settings.queue == QueueKind::Memory {
            return self.offer_to_workers(visit);
        }
        self.app.queue.unreplicated.insert(visit);
        if self.app.queue.is_down {
            return;
        }
        if self.app.settings.queue == QueueKind::LeaderAck {
            self.respond(visit);
        }
        self.after(REPLICATION, Event::Replicated { visit, incarnation: self.app.queue.incarnation });
    }

    /// Passes a job that the queue's log has replicated on to the workers, unless the log's leader has failed since
    /// `incarnation`.
    pub(super) fn on_job_replicated(&mut self, visit: u32, incarnation: u32) {
        if incarnation == self.app.queue.incarnation {
            self.app.queue.unreplicated.remove(&visit);
            self.offer_to_workers(visit);
        }
    }

    /// Makes a user's queued request available to the workers, and acknowledges it to the user if that hasn't happened
    /// yet.
    fn offer_to_workers(&mut self, visit: u32) {
        self.respond(visit);
        self.work_queue.push(visit, 0, self.now);
        self.deliver_jobs();
    }

    /// Assigns a user's queued request to an idle worker, which starts claiming a record unless the cache says that
    /// this can't succeed.
    pub(in crate::simulation) fn on_job_delivered(&mut self, visit: u32) {
        let workers = &mut self.app.queue.workers;
        workers.resize(self.settings.workers as usize, None);
        *workers.iter_mut().find(|job| job.is_none()).expect("a worker is idle") = Some(visit);
        if self.is_known_to_be_taken(visit) {
            self.answer_locally(visit, Ending::Rejected)
        } else {
            self.start_claim(visit)
        }
    }

    /// Completes the queued job of a user's request, and gives its worker the next one. Does nothing if no worker has
    /// that request.
    pub(super) fn free_worker(&mut self, visit: u32) {
        if self.take_from_worker(visit) {
            self.counts.jobs_done += u32::from(self.work_queue.remove(visit));
            self.deliver_jobs();
        }
    }

    /// Makes the worker that has a user's request idle, and leaves the job in the queue. Returns false if none has it.
    pub(super) fn take_from_worker(&mut self, visit: u32) -> bool {
        let Some(job) = self.app.queue.workers.iter_mut().find(|job| **job == Some(visit)) else { return false };
        *job = None;
        self.work_queue.busy_workers -= 1;
        true
    }

    /// Counts a user whose job is gone from the queue, and who will therefore never get a final answer.
    pub(super) fn drop_visit(&mut self, visit: u32) {
        let it = self.app.visit(visit);
        it.is_done = true;
        (it.observed.outcome, it.observed.ended_at) = (Outcome::Dropped, Some(self.now));
        let (site, is_repeat) = (usize::from(it.site), it.is_repeat);
        self.app.sites[site].dropped += u32::from(!is_repeat);
    }

    /// Crashes a server of the work queue, if there is a queue, and counts the users whose jobs are lost. An in-memory
    /// queue loses one web server's waiting jobs; a log fails over, and loses those that were acknowledged but not
    /// replicated.
    pub(super) fn kill_queue(&mut self) {
        let lost = match self.app.settings.queue {
            _ if !self.settings.work_queue => return,
            QueueKind::Memory => self.work_queue.lose(|visit| visit % WEB_SERVERS == 0),
            QueueKind::LeaderAck | QueueKind::AllAck => {
                self.after(FAILOVER, Event::QueueRecovers);
                let (queue, visits) = (&mut self.app.queue, &self.app.visits);
                (queue.is_down, queue.incarnation) = (true, queue.incarnation + 1);
                queue.unreplicated.extract_if(.., |visit| visits[*visit as usize].has_response).collect()
            }
        };
        lost.into_iter().for_each(|visit| self.drop_visit(visit));
    }

    /// Ends the failover of the queue's log, and resubmits the jobs that hadn't been acknowledged.
    pub(super) fn on_queue_recovers(&mut self) {
        self.app.queue.is_down = false;
        std::mem::take(&mut self.app.queue.unreplicated).into_iter().for_each(|visit| self.enqueue(visit));
    }
}
