//! Operations on the store: their retries, backoff and retry budget, and who gets their result.

use netsplit_sim::base::{NodeId, Purpose};
use netsplit_sim::protocol::{SessionStamp, Update, Value};
use netsplit_sim::sim::{Jitter, Retry};

use super::coordinator::Step;
use super::router::{Location, Reason, Route};
use super::{Event, Simulation};
use crate::Settings;
use crate::draws::Draws;
use crate::settings::BackoffJitter;
use crate::slots::Slots;

/// What one retry takes from the retry budget. The budget is counted in millionths of a retry, like the share that each
/// first attempt earns.
const TOKEN: u32 = 1_000_000;
/// The most retry budget that can be saved up, which is also what a run starts with.
const BUDGET_MAX: u32 = 10 * TOKEN;

/// A node's reply to a request that it has executed.
#[derive(Clone, Debug)]
pub(super) struct Answer {
    /// The value that was read. `None` if the key has none, and after a successful write.
    pub(super) value: Option<Value>,
    /// False only if a compare-and-set found a different value, which is then in `value`. True for every read and every
    /// other write.
    pub(super) swapped: bool,
    /// The node that the router sent the request to.
    pub(super) node: NodeId,
}

/// How a request, an operation or a client call failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Failure {
    /// Certainly not applied.
    Rejected,
    /// The outcome is unknown. This includes a broken connection.
    TimedOut,
}

/// A client call that is reading a key, with what is needed to tell whether the result is stale.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reader {
    pub(super) call: u32,
    /// How many writes of the key had been acknowledged when it began.
    pub(super) acknowledged: u32,
}

/// Who waits for a store operation, which decides how it is retried and where its result goes.
#[derive(Clone, Copy, Debug)]
pub(super) enum Owner {
    /// A client call that reads.
    Read(Reader),
    /// The cache, for all readers that share this miss.
    SharedMiss,
    /// A client call that writes.
    Write { call: u32 },
    /// A worker that writes the result of a job from the work queue.
    Worker { job: u32 },
    /// Resharding, which reads a moving key from its old shard.
    CopyRead,
    /// Resharding, which writes a moving key to its new shard.
    CopyWrite,
    /// The coordinator, for one step of a transfer on the sender's account (side 0) or the receiver's (side 1).
    Coordinator { transfer: u32, side: u8, step: Step },
    /// A participant that aborts by itself.
    Participant { transfer: u32 },
    /// The report, for one step on one account.
    Report(super::report::Step),
    /// The audit, which reads a key's final value after the run.
    Audit,
    /// The application, for the store request with the id `task`.
    Application { task: u32, policy: Policy },
}

/// An operation's retry policy: what happens after a failed attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Policy {
    /// It fails without a retry.
    GiveUp,
    /// It is retried as the `retries`, backoff and `retry_budget` settings allow.
    ClientSettings,
    /// It is retried without limit, with backoff and jitter.
    UntilAnswered,
}

impl Owner {
    /// The retry policy for this owner's operations.
    fn policy(self) -> Policy {
        match self {
            Self::Read(_) | Self::SharedMiss | Self::Write { .. } => Policy::ClientSettings,
            Self::Worker { .. } | Self::Coordinator { step: Step::Read | Step::Prepare, .. } => Policy::GiveUp,
            Self::Application { policy, .. } => policy,
            _ => Policy::UntilAnswered,
        }
    }
}

/// A read or write of one key in the store, across all the requests that its retries, hedges and redirects take.
#[derive(Clone, Debug)]
pub(super) struct Operation {
    pub(super) owner: Owner,
    pub(super) key: u32,
    /// What to do with the key, which may also be a read.
    pub(super) update: Update,
    /// Where to send it. `None` means wherever the routing table has `key`.
    pub(super) location: Option<Location>,
    /// The site whose router sends it.
    pub(super) site: u8,
    pub(super) route: Route,
    /// Its idempotency key, if it has one.
    pub(super) session: Option<SessionStamp>,
    /// How many attempts have been started, not counting hedges and redirects.
    pub(super) attempts: u16,
    /// How many of the current attempt's requests haven't ended.
    pub(super) unanswered: u8,
    /// Whether a request of any attempt has timed out, so that the operation may have been applied even if it fails.
    pub(super) has_timed_out: bool,
}

impl Operation {
    /// An operation from the first site that uses the routing table and the load balancer, and has no idempotency key.
    pub(super) fn new(owner: Owner, key: u32, update: Update) -> Self {
        Self {
            owner,
            key,
            update,
            location: None,
            site: 0,
            route: Route::Balanced,
            session: None,
            attempts: 0,
            unanswered: 0,
            has_timed_out: false,
        }
    }
}

/// A read that is ordered with the writes, however the system serves ordinary reads: a compare-and-set that can't
/// match, and so returns the current value.
pub(super) fn ordered_read() -> Update {
    let impossible = Value::Int(i64::MIN);
    Update::CompareAndSet { expect: Some(impossible.clone()), value: impossible }
}

/// The store operations in progress, and the retry budget that the clients share.
#[derive(Clone, Debug)]
pub(super) struct Operations {
    /// The operations that haven't ended, by id. An operation gets a new id for each retry.
    pub(super) open: Slots<Operation>,
    /// The remaining retry budget, in millionths of a retry.
    budget: u32,
    backoff_draws: Draws,
}

impl Operations {
    pub(super) fn new(seed: u32) -> Self {
        Self { open: Slots::default(), budget: BUDGET_MAX, backoff_draws: Draws::new(seed, Purpose::Backoff, 0) }
    }

    /// Takes one retry from the budget, if there is a budget. Returns `None` if it is used up.
    pub(super) fn charge_budget(&mut self, settings: &Settings) -> Option<()> {
        if settings.retry_budget > 0 {
            self.budget = self.budget.checked_sub(TOKEN)?;
        }
        Some(())
    }
}

impl Simulation {
    /// Registers a store operation and sends its first attempt. A client's operation also adds its share to the retry
    /// budget.
    pub(super) fn start_operation(&mut self, operation: Operation) {
        if operation.owner.policy() == Policy::ClientSettings {
            self.operations.budget = (self.operations.budget + self.settings.retry_budget).min(BUDGET_MAX);
        }
        let id = self.operations.open.insert(operation);
        self.attempt(id);
    }

    /// Sends an operation's first attempt or a retry, with a fresh timeout. Does nothing if the operation has been
    /// cancelled.
    pub(super) fn attempt(&mut self, id: u32) {
        let Some(operation) = self.operations.open.get_mut(id) else { return };
        self.counts.retries += u32::from(operation.attempts > 0);
        operation.attempts = operation.attempts.saturating_add(1);
        self.send_request(id, Reason::Attempt, self.now + self.settings.timeout);
    }

    /// Handles the result of one request of the operation `id`. A success ends the operation; after a failure it waits
    /// for any other unanswered request, and is then retried or fails.
    pub(super) fn on_request_ended(&mut self, id: u32, result: Result<Answer, Failure>) {
        let Some(operation) = self.operations.open.get_mut(id) else { return };
        operation.unanswered -= 1;
        operation.has_timed_out |= matches!(result, Err(Failure::TimedOut));
        if result.is_err() && operation.unanswered > 0 {
            return;
        }
        let Some(operation) = self.operations.open.remove(id) else { return };
        if result.is_err()
            && let Some(retry) = self.allow_retry(&operation)
        {
            let wait =
                retry.jittered_backoff(operation.attempts.saturating_add(1), self.operations.backoff_draws.next());
            // With a new id, an operation that is retried for minutes doesn't keep the table from shrinking.
            let operation = self.operations.open.insert(operation);
            return self.schedule(wait, Event::Retry { operation });
        }
        let failure = if operation.has_timed_out { Failure::TimedOut } else { Failure::Rejected };
        self.end_operation(operation.owner, operation.key, result.map_err(|_| failure));
    }

    /// Decides whether a failed operation is retried, and returns its backoff parameters, or `None` if it must give up.
    /// A client's retry is charged to the retry budget, if there is one.
    fn allow_retry(&mut self, operation: &Operation) -> Option<Retry> {
        let settings = &self.settings;
        match operation.owner.policy() {
            Policy::UntilAnswered => Some(Retry { jitter: Jitter::Equal, ..Retry::default() }),
            Policy::ClientSettings if u32::from(operation.attempts) <= settings.retries => {
                self.operations.charge_budget(settings)?;
                let jitter = match settings.jitter {
                    BackoffJitter::None => Jitter::None,
                    BackoffJitter::Equal => Jitter::Equal,
                    BackoffJitter::Full => Jitter::Full,
                };
                Some(Retry { backoff: settings.backoff, backoff_max: settings.backoff_max, jitter, ..Retry::default() })
            }
            Policy::ClientSettings | Policy::GiveUp => None,
        }
    }

    /// Passes a store operation's final result to whoever was waiting for it.
    fn end_operation(&mut self, owner: Owner, key: u32, result: Result<Answer, Failure>) {
        match (owner, result) {
            (Owner::Read(reader), result) => {
                self.fill_cache(key, &result);
                self.on_read_ended(reader, key, &result);
            }
            (Owner::SharedMiss, result) => self.on_shared_miss_ended(key, &result),
            (Owner::Write { call }, result) => self.on_write_ended(call, key, result.map(drop)),
            (Owner::Worker { job }, result) => self.on_job_written(job, key, result.is_ok()),
            (Owner::Coordinator { transfer, side, step }, result) => {
                self.on_step_ended(transfer, side, step, result.ok())
            }
            (Owner::Application { task, .. }, result) => self.on_task_ended(task, result),
            (Owner::CopyRead, Ok(answer)) => self.on_copy_read(key, answer),
            (Owner::CopyWrite, Ok(_)) => self.on_copy_written(key),
            (Owner::Participant { transfer }, Ok(answer)) => {
                if answer.swapped {
                    self.atomicity.aborted(transfer);
                }
            }
            (Owner::Report(step), Ok(answer)) => self.on_report_answered(key, step, &answer),
            (Owner::Audit, Ok(answer)) => self.ledger.final_values.push((key, answer)),
            (_, Err(_)) => unreachable!("{owner:?} retries until it is answered"),
        }
    }
}
