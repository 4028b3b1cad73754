//! The work queue in front of the claims: when it acknowledges a job, and what it loses when a server dies.
//!
//! Its log isn't a world of its own. Replication takes a fixed time, and as in Kafka, workers see an entry only once it
//! is replicated. After a failover, producers resend whatever wasn't acknowledged.

use std::collections::BTreeSet;

use netsplit_sim::base::SimDuration;

use super::{Ending, Event};
use crate::application::QueueKind;
use crate::simulation::Simulation;

const REPLICATION: SimDuration = SimDuration::from_millis(20);
const FAILOVER: SimDuration = SimDuration::from_millis(500);
const WEB_SERVERS: u32 = 4;

#[derive(Clone, Debug, Default)]
pub(super) struct Queue {
    /// The jobs that only the log's leader has or, while there is none, that producers hold back.
    unreplicated: BTreeSet<u32>,
    /// Counts the leader's failures.
    incarnation: u32,
    pub(super) is_down: bool,
    /// The visit that each worker is busy with.
    pub(super) workers: Vec<Option<u32>>,
}

impl Simulation {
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

    pub(super) fn on_job_replicated(&mut self, visit: u32, incarnation: u32) {
        if incarnation == self.app.queue.incarnation {
            self.app.queue.unreplicated.remove(&visit);
            self.offer_to_workers(visit);
        }
    }

    fn offer_to_workers(&mut self, visit: u32) {
        self.respond(visit);
        self.work_queue.push(visit, 0, self.now);
        self.deliver_jobs();
    }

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

    pub(super) fn free_worker(&mut self, visit: u32) {
        let Some(job) = self.app.queue.workers.iter_mut().find(|job| **job == Some(visit)) else { return };
        *job = None;
        self.work_queue.busy_workers -= 1;
        self.counts.jobs_done += u32::from(self.work_queue.remove(visit));
        self.deliver_jobs();
    }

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
        for visit in lost {
            let it = self.app.visit(visit);
            it.is_done = true;
            let (site, is_repeat) = (usize::from(it.site), it.is_repeat);
            self.app.sites[site].dropped += u32::from(!is_repeat);
        }
    }

    pub(super) fn on_queue_recovers(&mut self) {
        self.app.queue.is_down = false;
        std::mem::take(&mut self.app.queue.unreplicated).into_iter().for_each(|visit| self.enqueue(visit));
    }
}
