//! Checkers: what an observer may know of a run, invariants, and consistency checks of client histories. They look at nodes
//! between events, never in the middle of a handler.

mod causal;
mod causal_reverse;
mod compat;
mod consistency;
mod convergence;
mod counter;
mod facts;
mod history;
#[doc(hidden)]
pub mod invariant;
mod leaderships;
mod linearizable;
#[doc(hidden)]
pub mod lock_monitors;
mod locks;
mod lost_writes;
mod model;
mod observed;
mod registers;
mod search;
mod sequential;
mod sessions;
mod set_full;
mod setup;
mod staleness;
mod verdict;
mod violation;

pub use causal::{BadPattern, CausalLevel, Causality, causal_chain, causality};
pub use causal_reverse::causal_reverse;
pub use consistency::Consistency;
pub use convergence::convergence;
pub use counter::{CounterRead, LiveCounters, counter_bounds};
pub use facts::Facts;
#[doc(hidden)]
pub use facts::link_deferred;
pub use history::{Dialect, History, HistoryEvent, HistoryKind, HistoryValue, RecordedOp, error_keyword};
pub use invariant::{Invariant, InvariantBroken, Monitors};
pub use leaderships::{LeadershipPeriod, Leaderships};
pub use linearizable::{LiveLinearizability, linearizable};
pub use locks::{fenced, mutex};
pub use lost_writes::{FinalState, LossDoubt, LostWrites, WriteAudit, audit_writes, lost_writes};
pub use model::Model;
pub use observed::{
    Access, BadEvent, BadLine, Completion, Datum, EventLine, EventType, HistoryDialect, LineReader, Observed,
    ObservedOp, OpRequest, OpResponse, completion_of, request_of,
};
pub use registers::{LiveRegisters, ReadAge, ReadFreshness, RegisterLevel, register};
pub use sequential::{sequential, sequential_by_search};
pub use sessions::{Guarantee, session_guarantee};
pub use set_full::{ElementOutcome, SetFull, SetMember, set_full};
pub use setup::Setup;
pub use staleness::{StaleRead, Staleness, staleness};
pub use verdict::{Undecided, Verdict, Violation};
#[doc(hidden)]
pub use violation::{InvariantInfo, InvariantViolation, MonitorReport};

#[doc(hidden)]
pub use crate::compat::root::*;
