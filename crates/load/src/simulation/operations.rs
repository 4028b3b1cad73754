//! Operations on the store: their retries, backoff and retry budget, and who gets their result.

use netsplit_sim::base::{NodeId, Purpose};
use netsplit_sim::protocol::{SessionStamp, Update, Value};
use netsplit_sim::sim::{Jitter, Retry};

use super::coordinator::Step;
use super::router::{Location, Reason, Route};
use super::{Event, Simulation};
use crate::draws::Draws;
use crate::settings::BackoffJitter;
use crate::slots::Slots;

/// The price of a retry. The budget is counted in millionths, like the share that each first attempt earns.
const TOKEN: u32 = 1_000_000;
const BUDGET_MAX: u32 = 10 * TOKEN;

#[derive(Clone, Debug)]
pub(super) struct Answer {
    pub(super) value: Option<Value>,
    /// False if a compare-and-set found another value, which is then `value`.
    pub(super) swapped: bool,
    pub(super) node: NodeId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Failure {
    /// Certainly not applied.
    Rejected,
    /// The outcome is unknown. This includes a broken connection.
    TimedOut,
}

/// A call that is reading a key.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reader {
    pub(super) call: u32,
    /// How many writes of the key had been acknowledged when it began.
    pub(super) acknowledged: u32,
}

/// Who waits for an operation.
#[derive(Clone, Copy, Debug)]
pub(super) enum Owner {
    Read(Reader),
    /// The cache, for all readers that share this miss.
    SharedMiss,
    Write {
        call: u32,
    },
    Worker {
        job: u32,
    },
    CopyRead,
    CopyWrite,
    Coordinator {
        transfer: u32,
        side: u8,
        step: Step,
    },
    /// A participant that aborts by itself.
    Participant {
        transfer: u32,
    },
    Audit,
    Application {
        task: u32,
        policy: Policy,
    },
}

/// What happens after a failed attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Policy {
    GiveUp,
    ClientSettings,
    UntilAnswered,
}

impl Owner {
    fn policy(self) -> Policy {
        match self {
            Self::Read(_) | Self::SharedMiss | Self::Write { .. } => Policy::ClientSettings,
            Self::Worker { .. } | Self::Coordinator { step: Step::Read | Step::Prepare, .. } => Policy::GiveUp,
            Self::Application { policy, .. } => policy,
            _ => Policy::UntilAnswered,
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Operation {
    pub(super) owner: Owner,
    pub(super) key: u32,
    pub(super) update: Update,
    /// Overrides the routing table.
    pub(super) location: Option<Location>,
    /// The site whose router sends it.
    pub(super) site: u8,
    pub(super) route: Route,
    pub(super) session: Option<SessionStamp>,
    pub(super) attempts: u16,
    /// The current attempt's requests that haven't ended.
    pub(super) unanswered: u8,
    pub(super) has_timed_out: bool,
}

impl Operation {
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

#[derive(Clone, Debug)]
pub(super) struct Operations {
    pub(super) open: Slots<Operation>,
    budget: u32,
    backoff_draws: Draws,
}

impl Operations {
    pub(super) fn new(seed: u32) -> Self {
        Self { open: Slots::default(), budget: BUDGET_MAX, backoff_draws: Draws::new(seed, Purpose::Backoff, 0) }
    }
}

impl Simulation {
    pub(super) fn start_operation(&mut self, operation: Operation) {
        if operation.owner.policy() == Policy::ClientSettings {
            self.operations.budget = (self.operations.budget + self.settings.retry_budget).min(BUDGET_MAX);
        }
        let id = self.operations.open.insert(operation);
        self.attempt(id);
    }

    pub(super) fn attempt(&mut self, id: u32) {
        let Some(operation) = self.operations.open.get_mut(id) else { return };
        self.counts.retries += u32::from(operation.attempts > 0);
        operation.attempts = operation.attempts.saturating_add(1);
        self.send_request(id, Reason::Attempt, self.now + self.settings.timeout);
    }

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

    /// How to back off, if the operation may be retried. The retry is paid for.
    fn allow_retry(&mut self, operation: &Operation) -> Option<Retry> {
        let settings = &self.settings;
        match operation.owner.policy() {
            Policy::UntilAnswered => Some(Retry { jitter: Jitter::Equal, ..Retry::default() }),
            Policy::ClientSettings if u32::from(operation.attempts) <= settings.retries => {
                if settings.retry_budget > 0 {
                    self.operations.budget = self.operations.budget.checked_sub(TOKEN)?;
                }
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
            (Owner::CopyRead, Ok(answer)) => self.on_copy_read(key, answer.value),
            (Owner::CopyWrite, Ok(_)) => self.on_copy_written(key),
            (Owner::Participant { transfer }, Ok(answer)) => {
                if answer.swapped {
                    self.atomicity.aborted(transfer);
                }
            }
            (Owner::Audit, Ok(answer)) => self.ledger.final_values.push((key, answer.value)),
            (_, Err(_)) => unreachable!("{owner:?} retries until it is answered"),
        }
    }
}
