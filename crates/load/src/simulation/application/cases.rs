//! Records what becomes of each user's request. Nothing in the run reads this.

use netsplit_sim::base::{SimDuration, SimTime};

use super::Ending;
use super::arrivals::Visit;
use super::lists::ListReader;
use super::store::Purpose;
use crate::application::{Cases, Outcome, Seen, TransferOrder, UserRequest, Wait, Workload};
use crate::simulation::Simulation;
use crate::simulation::operations::{Failure, Owner};

/// What has been observed of a user's request so far.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Observed {
    pub(super) outcome: Outcome,
    pub(super) ended_at: Option<SimTime>,
    pub(super) timeouts: u8,
    refusals: u8,
    pub(super) seen: Option<Seen>,
    pub(super) is_cached: bool,
    pub(super) wait: Wait,
}

/// A request from a site to a node, once it has ended.
#[derive(Clone, Copy, Debug)]
pub(in crate::simulation) struct Exchange {
    /// The sites of the sender and of the node.
    pub(in crate::simulation) sites: [u8; 2],
    pub(in crate::simulation) took: SimDuration,
    /// How long it was in the node's queue.
    pub(in crate::simulation) queued: SimDuration,
    pub(in crate::simulation) failure: Option<Failure>,
}

impl Purpose {
    /// The user's request that can't end without this store request.
    fn waiting_visit(self) -> Option<u32> {
        match self {
            Self::Look { visit }
            | Self::Claim { visit }
            | Self::Hold { visit, .. }
            | Self::Confirm { visit }
            | Self::Browse { visit }
            | Self::ReadCount { visit }
            | Self::Count { visit }
            | Self::Publish { visit }
            | Self::Send { visit }
            | Self::FetchList { reader: ListReader::Feed { visit } | ListReader::BeforePosting { visit }, .. } => {
                Some(visit)
            }
            _ => None,
        }
    }
}

impl Visit {
    /// Notes that the request has got its final answer.
    pub(super) fn observe_ending(&mut self, ending: Ending, now: SimTime) {
        self.observed.ended_at = Some(now);
        self.observed.outcome = match ending {
            Ending::Served => Outcome::Served,
            Ending::Rejected if self.abandons && self.has_paid => Outcome::Abandoned,
            Ending::Rejected => Outcome::Rejected,
            Ending::Error => Outcome::Error,
        };
    }
}

impl Simulation {
    /// Adds a request to a node to the story of the user who waits for it, if there is one.
    pub(in crate::simulation) fn observe_exchange(&mut self, owner: Owner, exchange: Exchange) {
        let Owner::Application { task, .. } = owner else { return };
        let Some(visit) = self.app.store.purpose(task).and_then(Purpose::waiting_visit) else { return };
        let Exchange { sites: [from, to], took, queued, failure } = exchange;
        let (is_remote, distance) = self.app.distance(from, to);
        let is_feed = self.app.settings.workload == Workload::Feed;
        let Visit { is_done, has_response, is_reader, observed, .. } = self.app.visit(visit);
        match failure {
            _ if *is_done => {}
            Some(Failure::TimedOut) => observed.timeouts = observed.timeouts.saturating_add(1),
            Some(Failure::Rejected) => observed.refusals = observed.refusals.saturating_add(1),
            None if *has_response => {}
            None => {
                let wait = &mut observed.wait;
                // A feed's lists are read side by side.
                if is_feed && *is_reader {
                    *wait = Wait::default();
                }
                wait.answered = wait.answered + took;
                wait.queued = wait.queued + queued;
                if is_remote && !distance.is_zero() {
                    wait.travel = wait.travel + distance.min(SimDuration(took.0 - queued.0));
                    wait.round_trips += 1;
                    wait.remote_site = Some(to);
                }
            }
        }
    }

    /// Notes the transfer that a user's call asks for. Does nothing in a load scenario.
    pub(in crate::simulation) fn observe_transfer(&mut self, call: u32, accounts: [u32; 2], cents: i64) {
        if self.app.is_running {
            self.app.cases.transfers.push(TransferOrder { request: call - 1, accounts, cents, is_committed: false });
        }
    }

    /// Notes what a user has read.
    pub(super) fn observe_read(&mut self, visit: u32, seen: Seen) {
        self.app.visit(visit).observed.seen = Some(seen);
    }

    /// Completes the cases of a run that is over. `lost` has the acknowledged posts or messages that the store lacks.
    pub(super) fn take_cases(&mut self, lost: &[u32]) -> Cases {
        let (mut cases, settings) = (std::mem::take(&mut self.app.cases), self.app.settings);
        let request = |it: &Visit| UserRequest {
            user: it.user,
            site: it.site,
            is_reader: it.is_reader,
            is_repeat: it.is_repeat,
            record: it.record,
            arrived_at: it.arrives_at,
            ended_at: it.observed.ended_at.unwrap_or(self.now),
            outcome: it.observed.outcome,
            has_response: it.has_response,
            has_paid: it.has_paid && !it.abandons && !it.work_time.is_zero(),
            timeouts: it.observed.timeouts,
            refusals: it.observed.refusals,
            seen: it.observed.seen,
            is_cached: it.observed.is_cached,
            is_lost: !it.is_reader && lost.contains(&it.user),
            wait: (it.has_response && !it.is_repeat && !settings.target.is_zero()).then(|| Box::new(it.observed.wait)),
        };
        cases.requests = self.app.visits.iter().filter(|it| it.arrives_at <= self.now).map(request).collect();
        match settings.workload {
            Workload::Chat => {
                cases.messages = std::mem::take(&mut self.app.chat.messages);
                cases.channels = (0..settings.records).map(|it| self.stored_list(it).unwrap_or_default()).collect();
            }
            Workload::Transfer => {
                for it in &mut cases.transfers {
                    it.is_committed = self.atomicity.has_committed(it.request + 1);
                }
                let discrepancy = |key: u32| self.account(key).balance - self.atomicity.expected_balance(key);
                cases.discrepancies = (0..self.app.stock.len()).map(discrepancy).collect();
            }
            Workload::Claim | Workload::Count | Workload::Feed => {}
        }
        cases
    }
}
