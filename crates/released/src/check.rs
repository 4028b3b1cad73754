//! Consistency checkers for client histories, and monitors for the protocols' invariants.

pub use crate::family::leaderless::monitors as leaderless;
pub use crate::family::raft::monitors as raft;
pub use netsplit_check::{
    Access, BadEvent, BadLine, BadPattern, CausalLevel, Causality, Completion, Consistency, CounterRead, Datum,
    Dialect, ElementOutcome, EventLine, EventType, Facts, FinalState, Guarantee, History, HistoryDialect, HistoryEvent,
    HistoryKind, HistoryValue, Invariant, InvariantBroken, LeadershipPeriod, Leaderships, LineReader, LiveCounters,
    LiveLinearizability, LiveRegisters, LostWrites, Model, Monitors, Observed, ObservedOp, OpRequest, OpResponse,
    ReadAge, ReadFreshness, RecordedOp, RegisterLevel, SetFull, SetMember, Setup, StaleRead, Staleness, Undecided,
    Verdict, Violation, causal_reverse, causality, completion_of, convergence, counter_bounds, fenced, linearizable,
    lost_writes, mutex, register, request_of, sequential, sequential_by_search, session_guarantee, set_full, staleness,
};
#[doc(hidden)]
pub use netsplit_check::{Age, Answer, Ask, End, Fate, Leadership, Member, Reading, Recorded, Sight, asked, end_of};
pub use netsplit_protocols::{Invariants, Monitored};

#[doc(hidden)]
pub use netsplit_protocols::Watched;
