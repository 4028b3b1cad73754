//! What `cc7858d9` added to the public API, and the ways of using all of it that `v0_4_0.rs` misses: glob imports of variants,
//! matches by reference, struct literals, `Type::CONST` and auto traits. Generated from rustdoc's output. Never edit or regenerate
//! this file: fix the library instead.

use netsplit::{base, check, data, family, interview, lesson, protocol, session, sim, swarm};
use serde::{Deserialize, Serialize};
use std::fmt::Debug;
use std::hash::Hash;
use std::panic::{RefUnwindSafe, UnwindSafe};

const _: () = { use netsplit::base::{StreamId}; };
const _: () = { use netsplit::base::packing::{unpack_v1}; };
const _: () = { use netsplit::check::{Monitored, RecordedOp, LeadershipPeriod, Completion, HistoryDialect, OpRequest, OpResponse, completion_of, request_of, ReadAge, ReadFreshness, ElementOutcome, SetMember}; };
const _: () = { use netsplit::check::raft::naive::{NaiveMonitors}; };
const _: () = { use netsplit::data::{LwwTimestamp, WireSize, KeyHash, LeafUpdate, LetterRange, RingPosition, PhiAccrualDetector}; };
const _: () = { use netsplit::family::backup::node::{ReadRouting, EntryContent, LogPosition, InSyncSet, BackupProgress, EntryBatch, EpochRequest, BackupOptions, Terminology, REPLICATION_TIMER, FAILOVER_TIMER, SWITCHOVER_TIMER, REPLICATION_WAIT, BackupRole}; };
const _: () = { use netsplit::family::clocked::node::{ClockKind, MAX_GROUPS, ReadTime, GroupReplica, VersionStore, GroupCommand, ClockedBody, ClosedTimestamp, SnapshotRead, DisplayTimestamp, MIN_TIMESTAMP, Timestamp, PendingWrite, TIMERS_PER_GROUP}; };
const _: () = { use netsplit::family::leaderless::node::{CausalDeps, KeyDep, VersionsWithDeps, RequestPhase, union_of_lists, Heartbeat, ArrivalPath, DiskState, StoredKey, SiblingValue, VersionContent, CAUSAL_DEPS_WAIT}; };
const _: () = { use netsplit::family::leaderless::node::version::{VersionContent, SiblingValue, WriteMetadata}; };
const _: () = { use netsplit::family::raft::monitors::naive::{NaiveMonitors}; };
const _: () = { use netsplit::family::raft::node::{AppFeatures, ReadGuarantee, StepDownReason, RaftOptions, FollowerProgress, ReplicationMode, ReadRequester, LeadershipTransfer, TextEditCommand, UncommittedEdits}; };
const _: () = { use netsplit::family::raft::node::locks::{LockTable, LeaseRenewal}; };
const _: () = { use netsplit::family::raft::node::log_match::{PrevLogCheck, check_previous, count_known}; };
const _: () = { use netsplit::family::raft::node::progress::{FollowerProgress, ReplicationMode}; };
const _: () = { use netsplit::family::raft::node::store::{StateMachine}; };
const _: () = { use netsplit::family::raft::node::vote::{VoteRequest}; };
const _: () = { use netsplit::family::redlock::node::{RedlockGrant}; };
const _: () = { use netsplit::interview::{InterviewPhase, CountedRun, CountingRules, ExclusiveItem, SimulatedUser, UserOutcome, BusinessMetric, AnswerClaim, CountedRunV1, EndingV1, OperationV1, QuestionV1, QuestionsV1, RunIdV1, BusinessNeed, DotGrid, WaitChart, best_keyword_match, ClarifyingQuestion, RubricPoint, DesignRun, replace_cas_with_read_then_write, SCREEN_TIME_MAX, ValueTrail}; };
const _: () = { use netsplit::interview::file::{ParsedQuestion}; };
const _: () = { use netsplit::lesson::{CommonQuestion, GalleryCard, GalleryGroup, ScenarioEntry, ScenarioIndex, ScenarioChange, ScriptAction, WaitUntil, ClaimedOutcome, FactContext, FactDescriber, FactSubjects, ProcessState, highest_term, Citation, current_sites, move_command, one_way_delay, round_trip_between, MeasuredSystem, MinorityRead, MinorityWrite, PartitionBehaviour, PublishedClass, AnswerChoice, ComparisonStart, DecidingRecord, LessonStep, MultipleChoice, RunMode, StageHighlight, StepActivity, StepKeyword, StepProperties, StepSetup, ExtraStore, FollowUpLink, LinkTarget, PredictionChoice, StoryPrediction, ClaimMonitor}; };
const _: () = { use netsplit::lesson::format::lesson::{LessonFile, parse_own}; };
const _: () = { use netsplit::lesson::hands::{command_keyword, equivalent_tools, manual_key, manual_value, closest_manual_operation}; };
const _: () = { use netsplit::lesson::text::{TextSpan, plain_text}; };
const _: () = { use netsplit::protocol::{LockOp, LockPolicy, AdminCommand, OnPartition, RegisterChange}; };
const _: () = { use netsplit::protocol::backup::{ReadRouting, EntryContent, LogPosition, InSyncSet, BackupProgress, EntryBatch, EpochRequest, BackupOptions, Terminology, REPLICATION_TIMER, FAILOVER_TIMER, SWITCHOVER_TIMER, REPLICATION_WAIT, BackupRole}; };
const _: () = { use netsplit::protocol::clocked::{ClockKind, MAX_GROUPS, ReadTime, GroupReplica, VersionStore, GroupCommand, ClockedBody, ClosedTimestamp, SnapshotRead, DisplayTimestamp, MIN_TIMESTAMP, Timestamp, PendingWrite, TIMERS_PER_GROUP}; };
const _: () = { use netsplit::protocol::leaderless::{CausalDeps, KeyDep, VersionsWithDeps, RequestPhase, union_of_lists, Heartbeat, ArrivalPath, DiskState, StoredKey, SiblingValue, VersionContent, CAUSAL_DEPS_WAIT}; };
const _: () = { use netsplit::protocol::leaderless::version::{VersionContent, SiblingValue, WriteMetadata}; };
const _: () = { use netsplit::protocol::locks::{LockOp, LockPolicy}; };
const _: () = { use netsplit::protocol::pacelc::{OnPartition}; };
const _: () = { use netsplit::protocol::raft::{AppFeatures, ReadGuarantee, StepDownReason, RaftOptions, FollowerProgress, ReplicationMode, ReadRequester, LeadershipTransfer, TextEditCommand, UncommittedEdits}; };
const _: () = { use netsplit::protocol::raft::locks::{LockTable, LeaseRenewal}; };
const _: () = { use netsplit::protocol::raft::log_match::{PrevLogCheck, check_previous, count_known}; };
const _: () = { use netsplit::protocol::raft::progress::{FollowerProgress, ReplicationMode}; };
const _: () = { use netsplit::protocol::raft::store::{StateMachine}; };
const _: () = { use netsplit::protocol::raft::vote::{VoteRequest}; };
const _: () = { use netsplit::protocol::redlock::{RedlockGrant}; };
const _: () = { use netsplit::protocol::settings::{Consequence, SettingType, ChoiceOption, NumberLimits}; };
const _: () = { use netsplit::session::{CheckpointSpacing}; };
const _: () = { use netsplit::session::homework::{HomeworkFileError, GoalGrade, HomeworkGrades, Submission, StepWork, GoalActions, lesson_hash}; };
const _: () = { use netsplit::session::link::{query_and_fragment, trim_punctuation}; };
const _: () = { use netsplit::session::pacelc::{PacelcMeasurement, PacelcError, measure_pacelc}; };
const _: () = { use netsplit::session::proof::{SeedProver}; };
const _: () = { use netsplit::session::under_cut::{PartitionOutcome, measure_partition}; };
const _: () = { use netsplit::session::walk::{EntryPoint, StepEntries, SideRun, LessonCursor, StepProgress, end_condition, predicate_holds, find_deciding_record}; };
const _: () = { use netsplit::sim::{LinkSpec, DeliveryOutcome, ClientClock, HeldLease, LockHolder, Location, ClientPool, UserAction}; };
const _: () = { use netsplit::sim::fault_plan::{Baseline}; };
const _: () = { use netsplit::swarm::{FaultClass}; };
fn f1(it: base::ClientId) -> base::ClientId { let base::ClientId(v0) = it; base::ClientId(v0) }
fn f2() { fn is<It: From<base::ClientId>>() {} is::<base::Endpoint>(); }
fn f3() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::ClientId>(); }
fn f4(it: &base::Distribution) { use netsplit::base::Distribution::*; match it {
    Constant(v0) => { let _: &base::SimDuration = v0; }
    Uniform { min: v0, max: v1 } => { let _: &base::SimDuration = v0; let _: &base::SimDuration = v1; }
    Exponential { min: v0, mean: v1 } => { let _: &base::SimDuration = v0; let _: &base::SimDuration = v1; }
    LogNormal { median: v0, sigma_milli: v1 } => { let _: &base::SimDuration = v0; let _: &u32 = v1; }
    Pareto { min: v0, shape_milli: v1 } => { let _: &base::SimDuration = v0; let _: &u32 = v1; }
} }
fn f5() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::Distribution>(); }
fn f6(it: base::Drift) -> base::Drift { let base::Drift(v0) = it; base::Drift(v0) }
fn f7() { let _: i32 = const { base::Drift::MAX_PPM }; }
fn f8() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::Drift>(); }
fn f9(it: &base::Endpoint) { use netsplit::base::Endpoint::*; match it {
    Node(v0) => { let _: &base::NodeId = v0; }
    Client(v0) => { let _: &base::ClientId = v0; }
} }
fn f10() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::Endpoint>(); }
fn f11(it: base::LocalTime) -> base::LocalTime { base::LocalTime { ..it } }
fn f12() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::LocalTime>(); }
fn f13(it: base::Moment) -> base::Moment { base::Moment { ..it } }
fn f14() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::Moment>(); }
fn f15(it: base::Monotonic) -> base::Monotonic { let base::Monotonic(v0) = it; base::Monotonic(v0) }
fn f16() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::Monotonic>(); }
fn f17(it: base::NodeId) -> base::NodeId { let base::NodeId(v0) = it; base::NodeId(v0) }
fn f18() { let _: u8 = const { base::NodeId::MAX }; }
fn f19(a0: base::NodeId, a1: u8) -> Option<base::NodeId> { <base::NodeId>::actor_id_after(a0, a1) }
fn f20(a0: base::NodeId) -> (base::NodeId, u8) { <base::NodeId>::split_actor_id(a0) }
fn f21() { fn is<It: From<base::NodeId>>() {} is::<base::Endpoint>(); }
fn f22() { fn is<It: FromIterator<base::NodeId>>() {} is::<base::NodeSet>(); }
fn f23() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::NodeId>(); }
fn f24() { let _: base::NodeSet = const { base::NodeSet::EMPTY }; }
fn f25() { let _: usize = const { base::NodeSet::CAPACITY }; }
fn f26() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::NodeSet>(); }
fn f27(it: base::OpId) -> base::OpId { let base::OpId(v0) = it; base::OpId(v0) }
fn f28() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::OpId>(); }
fn f29(it: base::PersistToken) -> base::PersistToken { let base::PersistToken(v0) = it; base::PersistToken(v0) }
fn f30() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::PersistToken>(); }
fn f31(it: &base::Purpose) { use netsplit::base::Purpose::*; match it {
    Delay => { }
    Loss => { }
    Duplicate => { }
    DuplicateDelay => { }
    Timer => { }
    Sync => { }
    Service => { }
    Operation => { }
    Key => { }
    Contact => { }
    Arrival => { }
    Backoff => { }
    Flap => { }
    FaultKind => { }
    FaultTime => { }
    FaultLength => { }
    FaultPlace => { }
    FaultStrength => { }
    CrashKeeps => { }
    Swarm => { }
} }
fn f32() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::Purpose>(); }
fn f33(it: base::RecordId) -> base::RecordId { let base::RecordId(v0) = it; base::RecordId(v0) }
fn f34() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::RecordId>(); }
fn f35(it: base::RequestId) -> base::RequestId { base::RequestId { ..it } }
fn f36() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::RequestId>(); }
fn f37(it: base::SimDuration) -> base::SimDuration { let base::SimDuration(v0) = it; base::SimDuration(v0) }
fn f38() { let _: base::SimDuration = const { base::SimDuration::ZERO }; }
fn f39() { fn is<It: std::ops::AddAssign<base::SimDuration>>() {} is::<base::SimTime>(); }
fn f40() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::SimDuration>(); }
fn f41(it: base::SimTime) -> base::SimTime { let base::SimTime(v0) = it; base::SimTime(v0) }
fn f42() { let _: base::SimTime = const { base::SimTime::ZERO }; }
fn f43() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::SimTime>(); }
fn f44() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::Stream>(); }
fn f45(it: &base::StreamId) { let base::StreamId(v0, v1) = it; let _: &u32 = v0; let _: &u32 = v1; }
fn f46(it: base::StreamId) -> base::StreamId { let base::StreamId(v0, v1) = it; base::StreamId(v0, v1) }
fn f47() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<base::StreamId>(); }
fn f48(it: base::TimeSpan) -> base::TimeSpan { base::TimeSpan { ..it } }
fn f49() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::TimeSpan>(); }
fn f50(it: base::TimerId) -> base::TimerId { let base::TimerId(v0) = it; base::TimerId(v0) }
fn f51() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::TimerId>(); }
fn f52(it: base::WaitId) -> base::WaitId { base::WaitId { ..it } }
fn f53() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::WaitId>(); }
fn f54(it: base::Wall) -> base::Wall { let base::Wall(v0) = it; base::Wall(v0) }
fn f55() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::Wall>(); }
fn f56(it: &base::packing::UnpackError) { use netsplit::base::packing::UnpackError::*; match it {
    Newer => { }
    Damaged => { }
} }
fn f57() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<base::packing::UnpackError>(); }
fn f58<'de, T: Deserialize<'de>>(a0: &'de [u8]) -> Result<(T, &'de [u8]), base::packing::UnpackError> { base::packing::unpack_v1::<T>(a0) }
fn f59(it: &check::Access) { use netsplit::check::Access::*; match it {
    Read(v0, v1) => { let _: &std::sync::Arc<str> = v0; let _: &Option<check::Datum> = v1; }
    Write(v0, v1) => { let _: &std::sync::Arc<str> = v0; let _: &check::Datum = v1; }
} }
fn f60() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Access>(); }
fn f61(it: &check::BadEvent) { use netsplit::check::BadEvent::*; match it {
    Missing(v0) => { let _: &&'static str = v0; }
    Twice(v0) => { let _: &&'static str = v0; }
    Value { field: v0, value: v1, needed: v2 } => { let _: &&'static str = v0; let _: &check::Datum = v1; let _: &&'static str = v2; }
} }
fn f62() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::BadEvent>(); }
fn f63(it: &check::BadLine) { use netsplit::check::BadLine::*; match it {
    Process(v0) => { let _: &check::Datum = v0; }
    Key(v0) => { let _: &check::Datum = v0; }
    NoOperation => { }
    UnknownOperation { f: v0, known: v1 } => { let _: &String = v0; let _: &&'static str = v1; }
    ListAppend => { }
    Value { f: v0, value: v1, needed: v2 } => { let _: &String = v0; let _: &check::Datum = v1; let _: &&'static str = v2; }
    StillOpen { process: v0, line: v1 } => { let _: &check::Datum = v0; let _: &usize = v1; }
    NotOpen { process: v0 } => { let _: &check::Datum = v0; }
    OtherOperation { process: v0, ends: v1, began: v2, line: v3 } => { let _: &check::Datum = v0; let _: &String = v1; let _: &String = v2; let _: &usize = v3; }
    OtherKey { process: v0, ends: v1, began: v2, line: v3 } => { let _: &check::Datum = v0; let _: &std::sync::Arc<str> = v1; let _: &std::sync::Arc<str> = v2; let _: &usize = v3; }
} }
fn f64() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::BadLine>(); }
fn f65(it: &check::BadPattern) { use netsplit::check::BadPattern::*; match it {
    ThinAirRead => { }
    CyclicCo => { }
    WriteCoInitRead => { }
    WriteCoRead => { }
    CyclicCf => { }
    WriteHbInitRead => { }
    CyclicHb => { }
} }
fn f66() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::BadPattern>(); }
fn f67(it: &check::CausalLevel) { use netsplit::check::CausalLevel::*; match it {
    Causal => { }
    Convergent => { }
    Memory => { }
} }
fn f68() { let _: [check::CausalLevel; 3] = const { check::CausalLevel::ALL }; }
fn f69() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::CausalLevel>(); }
fn f70(it: check::Causality) -> check::Causality { check::Causality { ..it } }
fn f71() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Causality>(); }
fn f72(it: &check::Completion) { use netsplit::check::Completion::*; match it {
    Ok(v0) => { let _: &check::OpResponse = v0; }
    Failed => { }
    Unknown => { }
} }
fn f73() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<check::Completion>(); }
fn f74(it: &check::Consistency) { use netsplit::check::Consistency::*; match it {
    Linearizable => { }
    Sequential => { }
    ReadYourWrites => { }
    MonotonicReads => { }
    MonotonicWrites => { }
    WritesFollowReads => { }
    AcknowledgedWrites => { }
    Safe => { }
    Regular => { }
    Causal => { }
    CausalConvergence => { }
    CausalMemory => { }
    SetFull => { }
    CounterBounds => { }
    Convergence => { }
    CausalReverse => { }
    Mutex => { }
    Fenced => { }
} }
fn f75() { let _: [(&str, check::Consistency, &str); 18] = const { check::Consistency::WORDS }; }
fn f76() { let _: [check::Consistency; 18] = const { check::Consistency::ALL }; }
fn f77() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Consistency>(); }
fn f78(it: check::CounterRead) -> check::CounterRead { check::CounterRead { ..it } }
fn f79() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::CounterRead>(); }
fn f80(it: &check::Datum) { use netsplit::check::Datum::*; match it {
    Nil => { }
    Bool(v0) => { let _: &bool = v0; }
    Int(v0) => { let _: &i128 = v0; }
    Real(v0) => { let _: &u64 = v0; }
    Text(v0) => { let _: &std::sync::Arc<str> = v0; }
    List(v0) => { let _: &std::sync::Arc<[check::Datum]> = v0; }
    Map(v0) => { let _: &std::sync::Arc<[(std::sync::Arc<str>, check::Datum)]> = v0; }
} }
fn f81() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Datum>(); }
fn f82(it: &check::Dialect) { use netsplit::check::Dialect::*; match it {
    Jepsen => { }
    Plain => { }
} }
fn f83() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Dialect>(); }
fn f84(it: &check::ElementOutcome) { let check::ElementOutcome { member: v0, known: v1, last_other: v2, last: v3, is_late: v4, latency: v5 } = it; let _: &check::SetMember = v0; let _: &usize = v1; let _: &Option<usize> = v2; let _: &usize = v3; let _: &bool = v4; let _: &Option<base::SimDuration> = v5; }
fn f85(it: check::ElementOutcome) -> check::ElementOutcome { check::ElementOutcome { ..it } }
fn f86() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<check::ElementOutcome>(); }
fn f87(it: check::EventLine) -> check::EventLine { check::EventLine { ..it } }
fn f88<'n>(a0: impl IntoIterator<Item = (&'n str, check::Datum)>) -> Result<check::EventLine, check::BadEvent> { <check::EventLine>::from_fields(a0) }
fn f89() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::EventLine>(); }
fn f90(it: &check::EventType) { use netsplit::check::EventType::*; match it {
    Invoke => { }
    Ok => { }
    Fail => { }
    Info => { }
} }
fn f91() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::EventType>(); }
fn f92(_: &dyn check::Facts) {}
fn f93(it: &check::Guarantee) { use netsplit::check::Guarantee::*; match it {
    ReadYourWrites => { }
    MonotonicReads => { }
    MonotonicWrites => { }
    WritesFollowReads => { }
} }
fn f94() { let _: [check::Guarantee; 4] = const { check::Guarantee::ALL }; }
fn f95() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Guarantee>(); }
fn f96<B, N>(a0: impl IntoIterator<Item = sim::Record<B, N>>) -> check::History { <check::History>::from_trace::<B, N>(a0) }
fn f97() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::History>(); }
fn f98(it: &check::HistoryDialect) { use netsplit::check::HistoryDialect::*; match it {
    Jepsen => { }
    Porcupine => { }
    Plain => { }
} }
fn f99() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<check::HistoryDialect>(); }
fn f100<'h>(it: check::HistoryEvent<'h>) -> check::HistoryEvent<'h> { check::HistoryEvent { ..it } }
fn f101<'h>() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::HistoryEvent<'h>>(); }
fn f102(it: &check::HistoryKind) { use netsplit::check::HistoryKind::*; match it {
    Invoke => { }
    Ok => { }
    Fail => { }
    Info => { }
} }
fn f103() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::HistoryKind>(); }
fn f104<'h>(it: &check::HistoryValue<'h>) { use netsplit::check::HistoryValue::*; match it {
    None => { }
    Int(v0) => { let _: &i64 = v0; }
    Text(v0) => { let _: &&'h str = v0; }
    Bytes { hex: v0 } => { let _: &String = v0; }
    List(v0) => { let _: &Vec<check::HistoryValue<'h>> = v0; }
    Siblings { siblings: v0 } => { let _: &Vec<check::HistoryValue<'h>> = v0; }
} }
fn f105<'h>() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::HistoryValue<'h>>(); }
fn f106(it: &check::Invariant) { use netsplit::check::Invariant::*; match it {
    ElectionSafety => { }
    LeaderAppendOnly => { }
    LogMatching => { }
    LeaderCompleteness => { }
    StateMachineSafety => { }
    CommittedNeverLost => { }
    TermsAndVotes => { }
    ElectionAndCommitRules => { }
    MatchIndex => { }
    PreVoteAndCheckQuorum => { }
    LeaseSafety => { }
    ReadSafety => { }
    AcknowledgedIsCommitted => { }
    Convergence => { }
    NoLostUpdate => { }
    NeverOlder => { }
    GraceOfTombstones => { }
    BackupsFollow => { }
    ConfirmedIsStored => { }
    ConfirmedIsCopied => { }
    OnePrimary => { }
    OlderEpochsEnd => { }
    OneLease => { }
    ConfirmedIsKept => { }
    OwnersOrder => { }
    TokensGrow => { }
    FenceNeverFalls => { }
    OldTokensRefused => { }
    OneLockLease => { }
    ClocksWithinBound => { }
    CommitWait => { }
    ExternalConsistency => { }
    StampsRise => { }
    SnapshotReads => { }
} }
fn f107() { let _: [check::Invariant; 34] = const { check::Invariant::ALL }; }
fn f108(a0: &str) -> Option<check::Invariant> { <check::Invariant>::from_id(a0) }
fn f109() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Invariant>(); }
fn f110(it: check::InvariantBroken) -> check::InvariantBroken { check::InvariantBroken { ..it } }
fn f111() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::InvariantBroken>(); }
fn f112<P: check::Monitored>(a0: &mut check::Invariants, a1: &sim::World<P>) { <check::Invariants>::check::<P>(a0, a1) }
fn f113(a0: &mut check::Invariants, a1: &sim::World<protocol::raft::Raft>) { <check::Invariants>::check_raft(a0, a1) }
fn f114(a0: &mut check::Invariants, a1: &sim::World<protocol::leaderless::Leaderless>) { <check::Invariants>::check_leaderless(a0, a1) }
fn f115() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Invariants>(); }
fn f116(it: &check::LeadershipPeriod) { let check::LeadershipPeriod { node: v0, term: v1, from: v2, until: v3 } = it; let _: &base::NodeId = v0; let _: &u64 = v1; let _: &base::SimTime = v2; let _: &Option<base::SimTime> = v3; }
fn f117(it: check::LeadershipPeriod) -> check::LeadershipPeriod { check::LeadershipPeriod { ..it } }
fn f118() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<check::LeadershipPeriod>(); }
fn f119(a0: &mut check::Leaderships, a1: base::SimTime, a2: &dyn check::Facts) { <check::Leaderships>::observe(a0, a1, a2) }
fn f120() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Leaderships>(); }
fn f121<'this>(a0: &'this mut check::LineReader, a1: usize, a2: check::EventLine) -> Result<(), check::BadLine> { <check::LineReader>::add_line(a0, a1, a2) }
fn f122() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::LineReader>(); }
fn f123() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::LiveCounters>(); }
fn f124() { let _: u64 = const { check::LiveLinearizability::BUDGET }; }
fn f125() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::LiveLinearizability>(); }
fn f126(a0: &mut check::LiveRegisters, a1: &check::Observed) { <check::LiveRegisters>::replay(a0, a1) }
fn f127<'this>(a0: &'this check::LiveRegisters) -> bool { <check::LiveRegisters>::has_non_registers(a0) }
fn f128<'this>(a0: &'this check::LiveRegisters, a1: &std::sync::Arc<str>) -> Option<check::ReadFreshness> { <check::LiveRegisters>::last_read(a0, a1) }
fn f129<'this>(a0: &'this check::LiveRegisters) -> impl Iterator<Item = check::ReadFreshness> + 'this { <check::LiveRegisters>::reads(a0) }
fn f130() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::LiveRegisters>(); }
fn f131(it: check::LostWrites) -> check::LostWrites { check::LostWrites { ..it } }
fn f132() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::LostWrites>(); }
fn f133(it: &check::Model) { use netsplit::check::Model::*; match it {
    Any => { }
    Register => { }
    CasRegister => { }
    Append => { }
    Set => { }
    Mutex => { }
    MultiRegister => { }
} }
fn f134() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Model>(); }
fn f135<It: check::Monitored>(a0: &mut check::Invariants) -> &mut It::Monitors { <It as check::Monitored>::monitors(a0) }
fn f136(a0: &check::History) -> check::Observed { <check::Observed>::from_history(a0) }
fn f137(a0: &mut check::Observed, a1: Option<base::SimTime>) { <check::Observed>::set_time(a0, a1) }
fn f138() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Observed>(); }
fn f139(it: check::ObservedOp) -> check::ObservedOp { check::ObservedOp { ..it } }
fn f140<'this>(a0: &'this check::ObservedOp) -> Option<&'this check::OpResponse> { <check::ObservedOp>::response(a0) }
fn f141() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::ObservedOp>(); }
fn f142(it: &check::OpRequest) { use netsplit::check::OpRequest::*; match it {
    Read => { }
    Write(v0) => { let _: &check::Datum = v0; }
    CompareAndSet { expect: v0, value: v1 } => { let _: &check::Datum = v0; let _: &check::Datum = v1; }
    Append(v0) => { let _: &check::Datum = v0; }
    Add(v0) => { let _: &i128 = v0; }
    Delete => { }
    Include(v0) => { let _: &check::Datum = v0; }
    Exclude(v0) => { let _: &check::Datum = v0; }
    Acquire => { }
    Release => { }
    Transact(v0) => { let _: &std::sync::Arc<[check::Access]> = v0; }
    KeepAlive => { }
    Save(v0) => { let _: &i128 = v0; }
} }
fn f143() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + std::fmt::Display>() {} is::<check::OpRequest>(); }
fn f144(it: &check::OpResponse) { use netsplit::check::OpResponse::*; match it {
    Done => { }
    Value(v0) => { let _: &check::Datum = v0; }
    Unsaid => { }
    Mismatch => { }
    Transacted(v0) => { let _: &std::sync::Arc<[check::Access]> = v0; }
} }
fn f145() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + PartialOrd + Ord>() {} is::<check::OpResponse>(); }
fn f146(it: &check::ReadAge) { use netsplit::check::ReadAge::*; match it {
    Fresh => { }
    Behind { versions: v0, missed: v1, newest: v2 } => { let _: &usize = v0; let _: &usize = v1; let _: &usize = v2; }
    Nowhere => { }
} }
fn f147() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<check::ReadAge>(); }
fn f148(it: &check::ReadFreshness) { let check::ReadFreshness { op: v0, age: v1, is_alone: v2 } = it; let _: &usize = v0; let _: &check::ReadAge = v1; let _: &bool = v2; }
fn f149(it: check::ReadFreshness) -> check::ReadFreshness { check::ReadFreshness { ..it } }
fn f150() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<check::ReadFreshness>(); }
fn f151(it: &check::RecordedOp) { let check::RecordedOp { id: v0, client: v1, operation: v2, invoked_at: v3, end: v4 } = it; let _: &base::OpId = v0; let _: &base::ClientId = v1; let _: &protocol::Operation = v2; let _: &base::SimTime = v3; let _: &Option<(base::SimTime, sim::Outcome)> = v4; }
fn f152(it: check::RecordedOp) -> check::RecordedOp { check::RecordedOp { ..it } }
fn f153<'this>(a0: &'this check::RecordedOp) -> bool { <check::RecordedOp>::is_ok(a0) }
fn f154() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<check::RecordedOp>(); }
fn f155(it: &check::RegisterLevel) { use netsplit::check::RegisterLevel::*; match it {
    Safe => { }
    Regular => { }
    Atomic => { }
} }
fn f156() { let _: [check::RegisterLevel; 3] = const { check::RegisterLevel::ALL }; }
fn f157() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::RegisterLevel>(); }
fn f158(it: check::SetFull) -> check::SetFull { check::SetFull { ..it } }
fn f159() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::SetFull>(); }
fn f160(it: check::SetMember) -> (Option<std::sync::Arc<str>>, check::Datum) { it }
fn f161(it: check::Setup) -> check::Setup { check::Setup { ..it } }
fn f162() { let _: u64 = const { check::Setup::BUDGET }; }
fn f163() { let _: base::SimDuration = const { check::Setup::SETTLE }; }
fn f164() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Setup>(); }
fn f165(it: check::StaleRead) -> check::StaleRead { check::StaleRead { ..it } }
fn f166() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::StaleRead>(); }
fn f167(it: check::Staleness) -> check::Staleness { check::Staleness { ..it } }
fn f168(a0: &check::LiveRegisters, a1: &check::Observed) -> check::Staleness { <check::Staleness>::from_registers(a0, a1) }
fn f169() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Staleness>(); }
fn f170(it: &check::Undecided) { use netsplit::check::Undecided::*; match it {
    Budget(v0) => { let _: &u64 = v0; }
    RepeatedValues => { }
    NoFinalRead => { }
    NotARegister => { }
    NotACounter => { }
    NotASet => { }
    NothingStable => { }
    NotSettled => { }
    NoTimes => { }
    NoOperations => { }
    NoLocks => { }
    NoTokens => { }
} }
fn f171() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Undecided>(); }
fn f172<W>(it: &check::Verdict<W>) { use netsplit::check::Verdict::*; match it {
    Satisfied(v0) => { let _: &W = v0; }
    Violated(v0) => { let _: &check::Violation = v0; }
    Undecided(v0) => { let _: &check::Undecided = v0; }
} }
fn f173<W>(a0: check::Verdict<W>) -> check::Verdict { <check::Verdict<W>>::without_witness(a0) }
fn f174(it: check::Violation) -> check::Violation { check::Violation { ..it } }
fn f175() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::Violation>(); }
fn f176(a0: &protocol::Update, a1: Option<&sim::Outcome>) -> check::Completion { check::completion_of(a0, a1) }
fn f177(a0: &mut check::leaderless::LeaderlessMonitors, a1: &sim::World<protocol::leaderless::Leaderless>) { <check::leaderless::LeaderlessMonitors>::check(a0, a1) }
fn f178() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::leaderless::LeaderlessMonitors>(); }
fn f179(a0: &mut check::raft::Monitors, a1: &sim::World<protocol::raft::Raft>) { <check::raft::Monitors>::check(a0, a1) }
fn f180() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<check::raft::Monitors>(); }
fn f181(it: &check::raft::naive::NaiveMonitors) { let check::raft::naive::NaiveMonitors { .. } = it; }
fn f182(a0: &mut check::raft::naive::NaiveMonitors, a1: &sim::World<protocol::raft::Raft>) { <check::raft::naive::NaiveMonitors>::check(a0, a1) }
fn f183<'this>(a0: &'this check::raft::naive::NaiveMonitors) -> Vec<(check::Invariant, base::Moment)> { <check::raft::naive::NaiveMonitors>::broken(a0) }
fn f184() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default>() {} is::<check::raft::naive::NaiveMonitors>(); }
fn f185(a0: &protocol::Update) -> check::OpRequest { check::request_of(a0) }
fn f186(it: data::Branch) -> data::Branch { data::Branch { ..it } }
fn f187() { let _: data::Branch = const { data::Branch::ROOT }; }
fn f188() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::Branch>(); }
fn f189<'this, M>(a0: &'this mut data::CausalBuffer<M>, a1: data::Dot, a2: M) -> data::CausalOp<M> { <data::CausalBuffer<M>>::attach_deps(a0, a1, a2) }
fn f190<M>(it: data::CausalOp<M>) -> data::CausalOp<M> { data::CausalOp { ..it } }
fn f191(it: &data::Causality) { use netsplit::data::Causality::*; match it {
    Equal => { }
    Before => { }
    After => { }
    Concurrent => { }
} }
fn f192(a0: bool, a1: bool) -> data::Causality { <data::Causality>::from_seen(a0, a1) }
fn f193() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::Causality>(); }
fn f194(it: data::Comparison) -> data::Comparison { data::Comparison { ..it } }
fn f195() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::Comparison>(); }
fn f196<M>(it: &data::Delivery<M>) { use netsplit::data::Delivery::*; match it {
    Now(v0) => { let _: &Vec<data::CausalOp<M>> = v0; }
    Again => { }
    Waits { missing: v0 } => { let _: &Vec<data::Dot> = v0; }
} }
fn f197(it: data::Dot) -> data::Dot { data::Dot { ..it } }
fn f198() { fn is<It: FromIterator<data::Dot>>() {} is::<data::VersionVector>(); }
fn f199() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::Dot>(); }
fn f200<V>(it: data::Dotted<V>) -> data::Dotted<V> { data::Dotted { ..it } }
fn f201(it: &data::Edit) { use netsplit::data::Edit::*; match it {
    Insert { first: v0, after: v1, letters: v2 } => { let _: &data::LetterId = v0; let _: &Option<data::LetterId> = v1; let _: &String = v2; }
    Delete(v0) => { let _: &data::LetterRange = v0; }
} }
fn f202() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::Edit>(); }
fn f203() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::GCounter>(); }
fn f204(it: data::Hlc) -> data::Hlc { data::Hlc { ..it } }
fn f205() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::Hlc>(); }
fn f206() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::HybridClock>(); }
fn f207(it: &data::KeyHash) { let data::KeyHash { .. } = it; }
fn f208(a0: &[u8]) -> data::KeyHash { <data::KeyHash>::of_key(a0) }
fn f209() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<data::KeyHash>(); }
fn f210(it: &data::LeafUpdate) { let data::LeafUpdate { .. } = it; }
fn f211(a0: data::KeyHash, a1: data::TreeEntry, a2: data::TreeEntry) -> data::LeafUpdate { <data::LeafUpdate>::new(a0, a1, a2) }
fn f212() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug>() {} is::<data::LeafUpdate>(); }
fn f213(it: data::LetterId) -> data::LetterId { data::LetterId { ..it } }
fn f214() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::LetterId>(); }
fn f215(it: &data::LetterRange) { let data::LetterRange { first: v0, length: v1 } = it; let _: &data::LetterId = v0; let _: &u64 = v1; }
fn f216(it: data::LetterRange) -> data::LetterRange { data::LetterRange { ..it } }
fn f217<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::LetterRange>(); }
fn f218() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Hash + Serialize>() {} is::<data::LetterRange>(); }
fn f219(it: &data::LwwTimestamp) { let data::LwwTimestamp { wall: v0, writer: v1 } = it; let _: &base::Wall = v0; let _: &base::NodeId = v1; }
fn f220(it: data::LwwTimestamp) -> data::LwwTimestamp { data::LwwTimestamp { ..it } }
fn f221<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::LwwTimestamp>(); }
fn f222() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<data::LwwTimestamp>(); }
fn f223<V>(it: &data::MergeNote<V>) { use netsplit::data::MergeNote::*; match it {
    Took { value: v0 } => { let _: &V = v0; }
    Replaced { old: v0, by: v1 } => { let _: &V = v0; let _: &Vec<V> = v1; }
    Outdated { old: v0, by: v1 } => { let _: &V = v0; let _: &Vec<V> = v1; }
    KeptBoth { ours: v0, theirs: v1 } => { let _: &Vec<V> = v0; let _: &Vec<V> = v1; }
    Newer { kept: v0, dropped: v1, has_come: v2 } => { let _: &data::Stamped<V> = v0; let _: &data::Stamped<V> = v1; let _: &bool = v2; }
    SameStamp { kept: v0, dropped: v1 } => { let _: &data::Stamped<V> = v0; let _: &V = v1; }
    Increments { by: v0, from: v1, to: v2 } => { let _: &base::NodeId = v0; let _: &u64 = v1; let _: &u64 = v2; }
    Decrements { by: v0, from: v1, to: v2 } => { let _: &base::NodeId = v0; let _: &u64 = v1; let _: &u64 = v2; }
    Added { element: v0 } => { let _: &V = v0; }
    Removed { element: v0 } => { let _: &V = v0; }
    AddWins { element: v0 } => { let _: &V = v0; }
    StaysRemoved { element: v0 } => { let _: &V = v0; }
    Learnt { of: v0, from: v1, to: v2 } => { let _: &base::NodeId = v0; let _: &u64 = v1; let _: &u64 = v2; }
    Typed { by: v0, letters: v1 } => { let _: &base::NodeId = v0; let _: &u64 = v1; }
    Struck { letters: v0 } => { let _: &u64 = v0; }
} }
fn f224() { let _: u8 = const { data::MerkleTree::MAX_DEPTH }; }
fn f225(a0: &mut data::MerkleTree) { <data::MerkleTree>::fill_hashes(a0) }
fn f226() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::MerkleTree>(); }
fn f227(it: data::Patch) -> data::Patch { data::Patch { ..it } }
fn f228() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::Patch>(); }
fn f229(it: &data::PhiAccrualDetector) { let data::PhiAccrualDetector { .. } = it; }
fn f230(a0: u16, a1: base::SimDuration) -> data::PhiAccrualDetector { <data::PhiAccrualDetector>::new(a0, a1) }
fn f231(a0: &mut data::PhiAccrualDetector, a1: base::Monotonic) { <data::PhiAccrualDetector>::record_heartbeat(a0, a1) }
fn f232<'this>(a0: &'this data::PhiAccrualDetector) -> Option<base::Monotonic> { <data::PhiAccrualDetector>::last(a0) }
fn f233<'this>(a0: &'this data::PhiAccrualDetector) -> base::SimDuration { <data::PhiAccrualDetector>::mean_gap(a0) }
fn f234<'this>(a0: &'this data::PhiAccrualDetector, a1: base::Monotonic) -> u64 { <data::PhiAccrualDetector>::phi_milli(a0, a1) }
fn f235<'this>(a0: &'this data::PhiAccrualDetector, a1: u64) -> base::SimDuration { <data::PhiAccrualDetector>::silence_until(a0, a1) }
fn f236<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::PhiAccrualDetector>(); }
fn f237() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<data::PhiAccrualDetector>(); }
fn f238() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::PnCounter>(); }
fn f239(it: data::Received) -> data::Received { data::Received { ..it } }
fn f240() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::Received>(); }
fn f241<'this>(a0: &'this data::Rga, a1: usize) -> String { <data::Rga>::prefix(a0, a1) }
fn f242<'this>(a0: &'this data::Rga, a1: data::LetterId) -> Option<u64> { <data::Rga>::index_of(a0, a1) }
fn f243<'this>(a0: &'this mut data::Rga, a1: base::NodeId, a2: u64, a3: &str) -> (data::LetterId, Option<data::LetterId>) { <data::Rga>::insert_at(a0, a1, a2, a3) }
fn f244<'this>(a0: &'this mut data::Rga, a1: u64, a2: u64) -> Vec<data::LetterRange> { <data::Rga>::delete_at(a0, a1, a2) }
fn f245() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::Rga>(); }
fn f246(it: &data::RgaError) { use netsplit::data::RgaError::*; match it {
    Missing(v0) => { let _: &data::LetterId = v0; }
    Misnamed(v0) => { let _: &data::LetterId = v0; }
} }
fn f247() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::RgaError>(); }
fn f248<'this>(a0: &'this data::Ring) -> &'this [(data::RingPosition, base::NodeId)] { <data::Ring>::vnodes(a0) }
fn f249<'this>(a0: &'this data::Ring, a1: data::RingPosition) -> impl Iterator<Item = (data::RingPosition, base::NodeId)> + 'this { <data::Ring>::walk_with_positions(a0, a1) }
fn f250<'this>(a0: &'this data::Ring, a1: &[u8], a2: usize) -> Vec<base::NodeId> { <data::Ring>::preference_list(a0, a1, a2) }
fn f251<'this>(a0: &'this data::Ring, a1: &[u8], a2: usize, a3: base::NodeSet) -> Vec<(base::NodeId, Option<base::NodeId>)> { <data::Ring>::sloppy_quorum(a0, a1, a2, a3) }
fn f252() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::Ring>(); }
fn f253(it: &data::RingPosition) { let data::RingPosition(v0) = it; let _: &u64 = v0; }
fn f254(it: data::RingPosition) -> data::RingPosition { let data::RingPosition(v0) = it; data::RingPosition(v0) }
fn f255(a0: &[u8]) -> data::RingPosition { <data::RingPosition>::of_key(a0) }
fn f256(a0: base::NodeId, a1: u16) -> data::RingPosition { <data::RingPosition>::of_node(a0, a1) }
fn f257(a0: data::RingPosition) -> u64 { <data::RingPosition>::fraction_ppm(a0) }
fn f258<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::RingPosition>(); }
fn f259() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<data::RingPosition>(); }
fn f260<'this, V: Clone>(a0: &'this mut data::Siblings<V>, a1: data::Dot, a2: data::VersionVector, a3: V) -> Vec<data::MergeNote<V>> { <data::Siblings<V>>::put_with_dot(a0, a1, a2, a3) }
fn f261<K, V>(it: data::Slot<K, V>) -> data::Slot<K, V> { data::Slot { ..it } }
fn f262<V>(it: data::Stamped<V>) -> data::Stamped<V> { data::Stamped { ..it } }
fn f263() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::Text>(); }
fn f264(it: data::TooFarAhead) -> data::TooFarAhead { data::TooFarAhead { ..it } }
fn f265() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::TooFarAhead>(); }
fn f266() { let _: data::TreeEntry = const { data::TreeEntry::NONE }; }
fn f267() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::TreeEntry>(); }
fn f268() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<data::VersionVector>(); }
fn f269<'this, It: data::WireSize>(a0: &'this It) -> u64 { <It as data::WireSize>::wire_size(a0) }
fn f270() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<family::backup::monitors::Monitors>(); }
fn f271() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<family::clocked::monitors::Monitors>(); }
fn f272() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<family::redlock::monitors::Monitors>(); }
fn f273(it: interview::Alternative) -> interview::Alternative { interview::Alternative { ..it } }
fn f274() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Alternative>(); }
fn f275(it: &interview::AnswerClaim) { let interview::AnswerClaim { say: v0, turn: v1, counts: v2 } = it; let _: &Vec<lesson::text::TextSpan> = v0; let _: &interview::RunIdV1 = v1; let _: &Vec<(interview::BusinessMetric, lesson::Comparison)> = v2; }
fn f276(it: interview::AnswerClaim) -> interview::AnswerClaim { interview::AnswerClaim { ..it } }
fn f277<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::AnswerClaim>(); }
fn f278() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Serialize>() {} is::<interview::AnswerClaim>(); }
fn f279(it: interview::Attempt) -> interview::Attempt { interview::Attempt { ..it } }
fn f280(a0: &mut interview::Attempt, a1: interview::RunId) { <interview::Attempt>::mark_seen(a0, a1) }
fn f281<'this>(a0: &'this interview::Attempt, a1: interview::RunId) -> Option<interview::RunId> { <interview::Attempt>::previous_design(a0, a1) }
fn f282() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Attempt>(); }
fn f283(it: &interview::BusinessMetric) { use netsplit::interview::BusinessMetric::*; match it {
    Done => { }
    Twice => { }
    Away => { }
    Unclear => { }
    Slow => { }
    Stale => { }
    Lost => { }
    Stuck => { }
} }
fn f284() { let _: [interview::BusinessMetric; 8] = const { interview::BusinessMetric::ALL }; }
fn f285(a0: interview::BusinessMetric) -> &'static str { <interview::BusinessMetric>::word(a0) }
fn f286(a0: interview::BusinessMetric) -> bool { <interview::BusinessMetric>::is_wrong(a0) }
fn f287<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::BusinessMetric>(); }
fn f288() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<interview::BusinessMetric>(); }
fn f289(it: &interview::BusinessNeed) { let interview::BusinessNeed { need: v0, risk: v1, choice: v2, stores: v3, tell: v4, question: v5, run: v6 } = it; let _: &&'static str = v0; let _: &&'static str = v1; let _: &&'static str = v2; let _: &&'static str = v3; let _: &&'static str = v4; let _: &&'static str = v5; let _: &&'static str = v6; }
fn f290(it: interview::BusinessNeed) -> interview::BusinessNeed { interview::BusinessNeed { ..it } }
fn f291<'this, 'q>(a0: &'this interview::BusinessNeed, a1: impl IntoIterator<Item = &'q interview::Interview>) -> Option<(usize, interview::RunId)> { <interview::BusinessNeed>::run(a0, a1) }
fn f292() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<interview::BusinessNeed>(); }
fn f293(it: interview::Card) -> interview::Card { interview::Card { ..it } }
fn f294() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Card>(); }
fn f295(it: &interview::ClarifyingQuestion) { let interview::ClarifyingQuestion { ask: v0, answer: v1, is_worth: v2 } = it; let _: &Vec<lesson::text::TextSpan> = v0; let _: &Vec<lesson::text::TextSpan> = v1; let _: &bool = v2; }
fn f296(it: interview::ClarifyingQuestion) -> interview::ClarifyingQuestion { interview::ClarifyingQuestion { ..it } }
fn f297<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::ClarifyingQuestion>(); }
fn f298() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Serialize>() {} is::<interview::ClarifyingQuestion>(); }
fn f299(it: &interview::CountedRun) { let interview::CountedRun { scenario: v0, counting: v1, people: v2, things: v3, rows: v4, counts: v5, decided: v6, .. } = it; let _: &lesson::Scenario = v0; let _: &interview::CountingRules = v1; let _: &Vec<interview::SimulatedUser> = v2; let _: &Vec<interview::ExclusiveItem> = v3; let _: &Vec<interview::ValueTrail> = v4; let _: &interview::Counts = v5; let _: &base::SimTime = v6; }
fn f300<'this>(a0: &'this interview::CountedRun, a1: base::SimTime) -> interview::Counts { <interview::CountedRun>::counts_at(a0, a1) }
fn f301<'p>(a0: &'p interview::CountedRun, a1: &'p interview::ExclusiveItem, a2: base::SimTime) -> impl Iterator<Item = &'p interview::SimulatedUser> { <interview::CountedRun>::holders(a0, a1, a2) }
fn f302<'this>(a0: &'this interview::CountedRun, a1: base::SimTime, a2: &[(interview::BusinessMetric, String)]) -> interview::DotGrid { <interview::CountedRun>::user_dots_at(a0, a1, a2) }
fn f303<'this>(a0: &'this interview::CountedRun, a1: base::SimTime) -> interview::DotGrid { <interview::CountedRun>::item_dots_at(a0, a1) }
fn f304<'this>(a0: &'this interview::CountedRun, a1: base::SimTime) -> Option<interview::WaitChart> { <interview::CountedRun>::waits_at(a0, a1) }
fn f305<'this>(a0: &'this interview::CountedRun, a1: base::SimTime) -> base::SimTime { <interview::CountedRun>::last_change(a0, a1) }
fn f306<'this>(a0: &'this interview::CountedRun) -> (base::SimTime, base::SimTime) { <interview::CountedRun>::playback_range(a0) }
fn f307() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug>() {} is::<interview::CountedRun>(); }
fn f308(it: &interview::CountedRunV1) { let interview::CountedRunV1 { scenario: v0, counts: v1, decided: v2 } = it; let _: &lesson::Scenario = v0; let _: &interview::Counts = v1; let _: &base::SimTime = v2; }
fn f309(it: interview::CountedRunV1) -> interview::CountedRunV1 { interview::CountedRunV1 { ..it } }
fn f310() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug>() {} is::<interview::CountedRunV1>(); }
fn f311(it: &interview::CountingRules) { let interview::CountingRules { machines: v0, patience: v1, fresh_within: v2, places: v3, things: v4, sum: v5, first_format: v6, services: v7 } = it; let _: &Vec<String> = v0; let _: &Option<base::SimDuration> = v1; let _: &Option<base::SimDuration> = v2; let _: &Option<u64> = v3; let _: &Option<String> = v4; let _: &Option<protocol::Key> = v5; let _: &Option<Vec<usize>> = v6; let _: &Vec<interview::Service> = v7; }
fn f312(it: interview::CountingRules) -> interview::CountingRules { interview::CountingRules { ..it } }
fn f313<'this>(a0: &'this interview::CountingRules, a1: lesson::Scenario, a2: u32) -> interview::CountedRun { <interview::CountingRules>::play(a0, a1, a2) }
fn f314<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::CountingRules>(); }
fn f315() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<interview::CountingRules>(); }
fn f316(it: interview::Counts) -> interview::Counts { interview::Counts { ..it } }
fn f317<'this>(a0: &'this interview::Counts, a1: &[(interview::BusinessMetric, lesson::Comparison)]) -> bool { <interview::Counts>::satisfy(a0, a1) }
fn f318() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Counts>(); }
fn f319(it: interview::Criterion) -> interview::Criterion { interview::Criterion { ..it } }
fn f320() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Criterion>(); }
fn f321(it: interview::Decision) -> interview::Decision { interview::Decision { ..it } }
fn f322() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Decision>(); }
fn f323(it: &interview::DesignRun) { let interview::DesignRun { picks: v0, scenario: v1, cells: v2, has_class: v3, notes: v4 } = it; let _: &Vec<usize> = v0; let _: &[usize; 3] = v1; let _: &u32 = v2; let _: &bool = v3; let _: &Vec<Vec<lesson::text::TextSpan>> = v4; }
fn f324(it: interview::DesignRun) -> interview::DesignRun { interview::DesignRun { ..it } }
fn f325<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::DesignRun>(); }
fn f326() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<interview::DesignRun>(); }
fn f327(it: &interview::DotGrid) { let interview::DotGrid { columns: v0, rows: v1, kinds: v2 } = it; let _: &u64 = v0; let _: &u64 = v1; let _: &Vec<(&'static str, u64, String)> = v2; }
fn f328(it: interview::DotGrid) -> interview::DotGrid { interview::DotGrid { ..it } }
fn f329() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<interview::DotGrid>(); }
fn f330(it: interview::Ending) -> interview::Ending { interview::Ending { ..it } }
fn f331() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Ending>(); }
fn f332(it: &interview::EndingV1) { let interview::EndingV1 { when_cut: v0, otherwise: v1, counts: v2, say: v3 } = it; let _: &Option<protocol::OnPartition> = v0; let _: &Option<protocol::Otherwise> = v1; let _: &Vec<(interview::BusinessMetric, lesson::Comparison)> = v2; let _: &Vec<lesson::text::TextSpan> = v3; }
fn f333(it: interview::EndingV1) -> interview::EndingV1 { interview::EndingV1 { ..it } }
fn f334<'this>(a0: &'this interview::EndingV1, a1: protocol::Class, a2: &interview::Counts) -> bool { <interview::EndingV1>::fits(a0, a1, a2) }
fn f335<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::EndingV1>(); }
fn f336() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Serialize>() {} is::<interview::EndingV1>(); }
fn f337(it: interview::Estimate) -> interview::Estimate { interview::Estimate { ..it } }
fn f338() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Estimate>(); }
fn f339(it: &interview::ExclusiveItem) { let interview::ExclusiveItem { key: v0, is_stuck: v1 } = it; let _: &protocol::Key = v0; let _: &bool = v1; }
fn f340(it: interview::ExclusiveItem) -> interview::ExclusiveItem { interview::ExclusiveItem { ..it } }
fn f341() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<interview::ExclusiveItem>(); }
fn f342(it: interview::Finding) -> interview::Finding { interview::Finding { ..it } }
fn f343() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Finding>(); }
fn f344(it: interview::FollowUp) -> interview::FollowUp { interview::FollowUp { ..it } }
fn f345() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::FollowUp>(); }
fn f346(_: &dyn interview::HasCards) {}
fn f347(it: interview::Interview) -> interview::Interview { interview::Interview { ..it } }
fn f348() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Interview>(); }
fn f349(it: &interview::InterviewPhase) { use netsplit::interview::InterviewPhase::*; match it {
    Ask => { }
    Design => { }
    FollowUps => { }
    Grade => { }
    Model => { }
    Keep => { }
} }
fn f350() { let _: [interview::InterviewPhase; 6] = const { interview::InterviewPhase::ALL }; }
fn f351(a0: interview::InterviewPhase) -> &'static str { <interview::InterviewPhase>::title(a0) }
fn f352() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<interview::InterviewPhase>(); }
fn f353(it: interview::Interviews) -> interview::Interviews { interview::Interviews { ..it } }
fn f354() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Interviews>(); }
fn f355(it: &interview::OperationV1) { let interview::OperationV1 { id: v0, name: v1, about: v2, scenario: v3, conflicts: v4, people: v5, patience: v6, places: v7, sum: v8, words: v9, ends: v10 } = it; let _: &String = v0; let _: &String = v1; let _: &Vec<lesson::text::TextSpan> = v2; let _: &lesson::Scenario = v3; let _: &Vec<protocol::leaderless::Conflicts> = v4; let _: &Vec<usize> = v5; let _: &Option<base::SimDuration> = v6; let _: &Option<u64> = v7; let _: &Option<protocol::Key> = v8; let _: &Vec<(interview::BusinessMetric, String)> = v9; let _: &Vec<interview::EndingV1> = v10; }
fn f356(it: interview::OperationV1) -> interview::OperationV1 { interview::OperationV1 { ..it } }
fn f357<'this>(a0: &'this interview::OperationV1) -> impl Iterator<Item = (protocol::Class, Option<protocol::leaderless::Conflicts>)> + 'this { <interview::OperationV1>::choices(a0) }
fn f358<'this>(a0: &'this interview::OperationV1, a1: protocol::Class) -> Vec<Option<protocol::leaderless::Conflicts>> { <interview::OperationV1>::rules(a0, a1) }
fn f359<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::OperationV1>(); }
fn f360() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Serialize>() {} is::<interview::OperationV1>(); }
fn f361(it: interview::Passage) -> interview::Passage { interview::Passage { ..it } }
fn f362() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Passage>(); }
fn f363(it: interview::Price) -> interview::Price { interview::Price { ..it } }
fn f364() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Price>(); }
fn f365(it: interview::Proof) -> interview::Proof { interview::Proof { ..it } }
fn f366() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Proof>(); }
fn f367(it: &interview::QuestionV1) { let interview::QuestionV1 { id: v0, title: v1, prompt: v2, clarify: v3, operations: v4, follow_ups: v5, answer: v6, cards: v7 } = it; let _: &String = v0; let _: &String = v1; let _: &Vec<lesson::text::Block> = v2; let _: &Vec<interview::ClarifyingQuestion> = v3; let _: &Vec<interview::OperationV1> = v4; let _: &Vec<interview::FollowUp> = v5; let _: &Vec<interview::AnswerClaim> = v6; let _: &Vec<interview::Card> = v7; }
fn f368(it: interview::QuestionV1) -> interview::QuestionV1 { interview::QuestionV1 { ..it } }
fn f369<'this>(a0: &'this interview::QuestionV1, a1: interview::RunIdV1) -> lesson::Scenario { <interview::QuestionV1>::scenario(a0, a1) }
fn f370<'this>(a0: &'this interview::QuestionV1, a1: interview::RunIdV1) -> interview::CountedRunV1 { <interview::QuestionV1>::play(a0, a1) }
fn f371<'this>(a0: &'this interview::QuestionV1, a1: interview::RunIdV1, a2: &interview::Counts) -> Option<&'this interview::EndingV1> { <interview::QuestionV1>::end(a0, a1, a2) }
fn f372<'this>(a0: &'this interview::QuestionV1, a1: interview::RunIdV1) -> bool { <interview::QuestionV1>::acks_before_replicating(a0, a1) }
fn f373<'this>(a0: &'this interview::QuestionV1, a1: interview::RunIdV1) -> Option<u8> { <interview::QuestionV1>::sloppy_replication_factor(a0, a1) }
fn f374() { fn is<It: for<'a> From<&'a interview::QuestionV1>>() {} is::<interview::Interview>(); }
fn f375<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::QuestionV1>(); }
fn f376() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + interview::HasCards + Clone + Debug + PartialEq + Serialize>() {} is::<interview::QuestionV1>(); }
fn f377(it: &interview::QuestionsV1) { let interview::QuestionsV1 { format: v0, questions: v1 } = it; let _: &u32 = v0; let _: &Vec<interview::QuestionV1> = v1; }
fn f378(it: interview::QuestionsV1) -> interview::QuestionsV1 { interview::QuestionsV1 { ..it } }
fn f379() { fn is<It: for<'a> From<&'a interview::QuestionsV1>>() {} is::<interview::Interviews>(); }
fn f380<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::QuestionsV1>(); }
fn f381() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Serialize>() {} is::<interview::QuestionsV1>(); }
fn f382(it: &interview::RubricPoint) { let interview::RubricPoint { say: v0, level: v1, words: v2 } = it; let _: &String = v0; let _: &usize = v1; let _: &Vec<String> = v2; }
fn f383(it: interview::RubricPoint) -> interview::RubricPoint { interview::RubricPoint { ..it } }
fn f384<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::RubricPoint>(); }
fn f385() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<interview::RubricPoint>(); }
fn f386(it: interview::RunId) -> interview::RunId { interview::RunId { ..it } }
fn f387() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::RunId>(); }
fn f388(it: &interview::RunIdV1) { let interview::RunIdV1 { operation: v0, class: v1, rule: v2, follow_up: v3 } = it; let _: &usize = v0; let _: &protocol::Class = v1; let _: &Option<protocol::leaderless::Conflicts> = v2; let _: &Option<usize> = v3; }
fn f389(it: interview::RunIdV1) -> interview::RunIdV1 { interview::RunIdV1 { ..it } }
fn f390<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::RunIdV1>(); }
fn f391() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<interview::RunIdV1>(); }
fn f392() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Scenarios>(); }
fn f393(it: interview::Service) -> interview::Service { interview::Service { ..it } }
fn f394() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Service>(); }
fn f395(it: &interview::SimulatedUser) { let interview::SimulatedUser { name: v0, came: v1, left: v2, fate: v3, is_stale: v4, has: v5 } = it; let _: &String = v0; let _: &base::SimTime = v1; let _: &Option<base::SimTime> = v2; let _: &interview::UserOutcome = v3; let _: &bool = v4; let _: &Vec<protocol::Key> = v5; }
fn f396(it: interview::SimulatedUser) -> interview::SimulatedUser { interview::SimulatedUser { ..it } }
fn f397() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<interview::SimulatedUser>(); }
fn f398(it: interview::Task) -> interview::Task { interview::Task { ..it } }
fn f399<'this>(a0: &'this interview::Task, a1: usize, a2: &interview::Counts) -> Option<(String, Vec<lesson::text::TextSpan>)> { <interview::Task>::outcome_text(a0, a1, a2) }
fn f400() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<interview::Task>(); }
fn f401(it: &interview::UserOutcome) { use netsplit::interview::UserOutcome::*; match it {
    Done => { }
    Away => { }
    Unclear => { }
} }
fn f402() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<interview::UserOutcome>(); }
fn f403(it: &interview::ValueTrail) { let interview::ValueTrail { key: v0, .. } = it; let _: &protocol::Key = v0; }
fn f404<'this>(a0: &'this interview::ValueTrail, a1: base::SimTime) -> String { <interview::ValueTrail>::trail(a0, a1) }
fn f405() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<interview::ValueTrail>(); }
fn f406(it: &interview::WaitChart) { let interview::WaitChart { target: v0, target_at: v1, marks: v2 } = it; let _: &base::SimDuration = v0; let _: &u64 = v1; let _: &Vec<(u64, bool)> = v2; }
fn f407(it: interview::WaitChart) -> interview::WaitChart { interview::WaitChart { ..it } }
fn f408() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<interview::WaitChart>(); }
fn f409<'t>(a0: Vec<&'t str>, a1: &[String]) -> Option<&'t str> { interview::best_keyword_match(a0, a1) }
fn f410(it: &interview::file::ParsedQuestion) { use netsplit::interview::file::ParsedQuestion::*; match it {
    First(v0) => { let _: &interview::QuestionV1 = v0; }
    Second(v0) => { let _: &interview::Interview = v0; }
} }
fn f411<'this>(a0: &'this interview::file::ParsedQuestion) -> interview::Interview { <interview::file::ParsedQuestion>::to_interview(a0) }
fn f412() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq>() {} is::<interview::file::ParsedQuestion>(); }
fn f413(a0: &mut lesson::Scenario) { interview::replace_cas_with_read_then_write(a0) }
fn f414(it: &lesson::AnswerChoice) { let lesson::AnswerChoice { text: v0, why: v1, is_right: v2, shows: v3 } = it; let _: &Vec<lesson::text::TextSpan> = v0; let _: &Vec<lesson::text::TextSpan> = v1; let _: &bool = v2; let _: &lesson::Predicate = v3; }
fn f415(it: lesson::AnswerChoice) -> lesson::AnswerChoice { lesson::AnswerChoice { ..it } }
fn f416<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::AnswerChoice>(); }
fn f417() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::AnswerChoice>(); }
fn f418(it: &lesson::Citation) { let lesson::Citation { title: v0, url: v1 } = it; let _: &String = v0; let _: &Option<String> = v1; }
fn f419(it: lesson::Citation) -> lesson::Citation { lesson::Citation { ..it } }
fn f420<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Citation>(); }
fn f421() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Citation>(); }
fn f422(it: lesson::Claim) -> lesson::Claim { lesson::Claim { ..it } }
fn f423<'this>(a0: &'this lesson::Claim) -> impl Iterator<Item = check::Invariant> { <lesson::Claim>::expected_violations(a0) }
fn f424() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Claim>(); }
fn f425(it: &lesson::ClaimMonitor) { let lesson::ClaimMonitor { .. } = it; }
fn f426(a0: &[lesson::Claim], a1: base::SimTime) -> lesson::ClaimMonitor { <lesson::ClaimMonitor>::new(a0, a1) }
fn f427<'this>(a0: &'this lesson::ClaimMonitor) -> bool { <lesson::ClaimMonitor>::is_empty(a0) }
fn f428<'this>(a0: &'this lesson::ClaimMonitor) -> Vec<base::SimTime> { <lesson::ClaimMonitor>::period_boundaries(a0) }
fn f429(a0: &mut lesson::ClaimMonitor, a1: base::SimTime, a2: &dyn check::Facts, a3: &check::Invariants) { <lesson::ClaimMonitor>::check(a0, a1, a2, a3) }
fn f430<'this>(a0: &'this lesson::ClaimMonitor) -> Vec<lesson::ClaimVerdict> { <lesson::ClaimMonitor>::verdicts(a0) }
fn f431() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug>() {} is::<lesson::ClaimMonitor>(); }
fn f432(it: lesson::ClaimVerdict) -> lesson::ClaimVerdict { lesson::ClaimVerdict { ..it } }
fn f433() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::ClaimVerdict>(); }
fn f434(it: &lesson::ClaimedOutcome) { use netsplit::lesson::ClaimedOutcome::*; match it {
    Ok => { }
    Failed => { }
    Unknown => { }
    Open => { }
} }
fn f435() { let _: [(&str, lesson::ClaimedOutcome, &str); 4] = const { lesson::ClaimedOutcome::ALL }; }
const fn f436(a0: lesson::ClaimedOutcome) -> &'static str { <lesson::ClaimedOutcome>::word(a0) }
const fn f437(a0: lesson::ClaimedOutcome) -> &'static str { <lesson::ClaimedOutcome>::meaning(a0) }
fn f438<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::ClaimedOutcome>(); }
fn f439() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::ClaimedOutcome>(); }
fn f440(it: &lesson::CommonQuestion) { let lesson::CommonQuestion { ask: v0, open: v1 } = it; let _: &String = v0; let _: &lesson::LinkTarget = v1; }
fn f441(it: lesson::CommonQuestion) -> lesson::CommonQuestion { lesson::CommonQuestion { ..it } }
fn f442<'this>(a0: &'this lesson::CommonQuestion, a1: &str) -> usize { <lesson::CommonQuestion>::match_score(a0, a1) }
fn f443<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::CommonQuestion>(); }
fn f444() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::CommonQuestion>(); }
fn f445(it: lesson::Comparison) -> lesson::Comparison { lesson::Comparison { ..it } }
fn f446() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Comparison>(); }
fn f447(it: &lesson::ComparisonStart) { let lesson::ComparisonStart { from: v0, before: v1 } = it; let _: &lesson::Origin = v0; let _: &Vec<lesson::ScriptAction> = v1; }
fn f448(it: lesson::ComparisonStart) -> lesson::ComparisonStart { lesson::ComparisonStart { ..it } }
fn f449<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::ComparisonStart>(); }
fn f450() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::ComparisonStart>(); }
fn f451(it: &lesson::DecidingRecord) { use netsplit::lesson::DecidingRecord::*; match it {
    Ended(v0) => { let _: &base::ClientId = v0; }
    WaitedInVain(v0) => { let _: &base::Endpoint = v0; }
    Dropped { from: v0, to: v1, why: v2 } => { let _: &Option<base::Endpoint> = v0; let _: &Option<base::Endpoint> = v1; let _: &Option<sim::DropReason> = v2; }
    Stopped(v0) => { let _: &base::NodeId = v0; }
    Command => { }
} }
fn f452<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::DecidingRecord>(); }
fn f453() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::DecidingRecord>(); }
fn f454(it: &lesson::ExtraStore) { let lesson::ExtraStore { name: v0, system: v1, data: v2, workloads: v3, schedule: v4, claims: v5 } = it; let _: &String = v0; let _: &lesson::System = v1; let _: &Vec<(protocol::Key, protocol::Value)> = v2; let _: &Vec<Option<sim::Workload>> = v3; let _: &Vec<(base::SimTime, sim::Command)> = v4; let _: &Vec<lesson::Claim> = v5; }
fn f455(it: lesson::ExtraStore) -> lesson::ExtraStore { lesson::ExtraStore { ..it } }
fn f456<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::ExtraStore>(); }
fn f457() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::ExtraStore>(); }
fn f458(it: &lesson::Fact) { use netsplit::lesson::Fact::*; match it {
    Leaders(v0) => { let _: &lesson::Comparison = v0; }
    LeadersInOneTerm(v0) => { let _: &lesson::Comparison = v0; }
    Leads(v0) => { let _: &base::NodeId = v0; }
    Role { node: v0, is: v1 } => { let _: &base::NodeId = v0; let _: &protocol::Role = v1; }
    Node { node: v0, is: v1 } => { let _: &base::NodeId = v0; let _: &lesson::ProcessState = v1; }
    Term { node: v0, is: v1 } => { let _: &Option<base::NodeId> = v0; let _: &lesson::Comparison = v1; }
    Committed { node: v0, is: v1 } => { let _: &Option<base::NodeId> = v0; let _: &lesson::Comparison = v1; }
    LastIndex { node: v0, is: v1 } => { let _: &Option<base::NodeId> = v0; let _: &lesson::Comparison = v1; }
    Value { node: v0, key: v1, is: v2 } => { let _: &base::NodeId = v0; let _: &protocol::Key = v1; let _: &Vec<protocol::Value> = v2; }
    Agree { key: v0 } => { let _: &protocol::Key = v0; }
    Operations { client: v0, ended: v1, is: v2 } => { let _: &Option<base::ClientId> = v0; let _: &lesson::ClaimedOutcome = v1; let _: &lesson::Comparison = v2; }
    LastOutcome { client: v0, is: v1 } => { let _: &base::ClientId = v0; let _: &lesson::ClaimedOutcome = v1; }
    Satisfies(v0) => { let _: &check::Consistency = v0; }
    Violates(v0) => { let _: &check::Consistency = v0; }
    LastRead { client: v0, is: v1 } => { let _: &base::ClientId = v0; let _: &Vec<protocol::Value> = v1; }
    Broken(v0) => { let _: &check::Invariant = v0; }
    Sides(v0) => { let _: &Vec<Vec<base::NodeId>> = v0; }
    SideSizes(v0) => { let _: &Vec<u8> = v0; }
    Cut(v0) => { let _: &sim::LinkSpec = v0; }
    Isolated(v0) => { let _: &base::Endpoint = v0; }
    Outcome { client: v0, nth: v1, is: v2 } => { let _: &base::ClientId = v0; let _: &u32 = v1; let _: &lesson::ClaimedOutcome = v2; }
    Holds { node: v0, key: v1, value: v2 } => { let _: &Option<base::NodeId> = v0; let _: &protocol::Key = v1; let _: &protocol::Value = v2; }
    Running(v0) => { let _: &lesson::Comparison = v0; }
    Elections(v0) => { let _: &lesson::Comparison = v0; }
    StaleReads(v0) => { let _: &lesson::Comparison = v0; }
    BytesSent(v0) => { let _: &lesson::Comparison = v0; }
    Hints { node: v0, is: v1 } => { let _: &Option<base::NodeId> = v0; let _: &lesson::Comparison = v1; }
    LastTook { client: v0, is: v1 } => { let _: &base::ClientId = v0; let _: &lesson::Comparison = v1; }
    Believes(v0) => { let _: &base::ClientId = v0; }
    Believers(v0) => { let _: &lesson::Comparison = v0; }
} }
fn f459<'this>(a0: &'this lesson::Fact, a1: &lesson::FactContext<'_>) -> Result<bool, check::Undecided> { <lesson::Fact>::evaluate(a0, a1) }
fn f460() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Fact>(); }
fn f461<'a>(it: &lesson::FactContext<'a>) { let lesson::FactContext { facts: v0, invariants: v1, epoch: v2 } = it; let _: &&'a dyn check::Facts = v0; let _: &Option<&'a check::Invariants> = v1; let _: &u64 = v2; }
fn f462<'a>(it: lesson::FactContext<'a>) -> lesson::FactContext<'a> { lesson::FactContext { ..it } }
fn f463<'a>(a0: &'a dyn check::Facts, a1: u64) -> lesson::FactContext<'a> { <lesson::FactContext<'a>>::without_invariants(a0, a1) }
fn f464<'a>() { fn is<'a, It: Clone>() {} is::<lesson::FactContext<'a>>(); }
fn f465<'a>() { fn is<'a, It: Copy>() {} is::<lesson::FactContext<'a>>(); }
fn f466<'a>() { fn is<It: Unpin>() {} is::<lesson::FactContext<'a>>(); }
fn f467<'t>(it: &lesson::FactDescriber<'t>) { let lesson::FactDescriber { sight: v0, clients: v1 } = it; let _: &lesson::FactContext<'t> = v0; let _: &&'t [String] = v1; }
fn f468<'t>(it: lesson::FactDescriber<'t>) -> lesson::FactDescriber<'t> { lesson::FactDescriber { ..it } }
fn f469<'t>() { fn is<'t, It: Clone>() {} is::<lesson::FactDescriber<'t>>(); }
fn f470<'t>() { fn is<'t, It: Copy>() {} is::<lesson::FactDescriber<'t>>(); }
fn f471<'t>() { fn is<It: Unpin>() {} is::<lesson::FactDescriber<'t>>(); }
fn f472(it: &lesson::FactSubjects) { let lesson::FactSubjects { nodes: v0, clients: v1 } = it; let _: &Vec<base::NodeId> = v0; let _: &Vec<base::ClientId> = v1; }
fn f473(it: lesson::FactSubjects) -> lesson::FactSubjects { lesson::FactSubjects { ..it } }
fn f474() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq>() {} is::<lesson::FactSubjects>(); }
fn f475(it: &lesson::FollowUpLink) { let lesson::FollowUpLink { say: v0, open: v1 } = it; let _: &String = v0; let _: &lesson::LinkTarget = v1; }
fn f476(it: lesson::FollowUpLink) -> lesson::FollowUpLink { lesson::FollowUpLink { ..it } }
fn f477<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::FollowUpLink>(); }
fn f478() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::FollowUpLink>(); }
fn f479(it: &lesson::GalleryCard) { let lesson::GalleryCard { scenario: v0, at_us: v1, say: v2 } = it; let _: &String = v0; let _: &u64 = v1; let _: &String = v2; }
fn f480(it: lesson::GalleryCard) -> lesson::GalleryCard { lesson::GalleryCard { ..it } }
fn f481<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::GalleryCard>(); }
fn f482() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::GalleryCard>(); }
fn f483(it: &lesson::GalleryGroup) { let lesson::GalleryGroup { title: v0, cards: v1 } = it; let _: &String = v0; let _: &Vec<lesson::GalleryCard> = v1; }
fn f484(it: lesson::GalleryGroup) -> lesson::GalleryGroup { lesson::GalleryGroup { ..it } }
fn f485<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::GalleryGroup>(); }
fn f486() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::GalleryGroup>(); }
fn f487(it: lesson::GlossaryEntry) -> lesson::GlossaryEntry { lesson::GlossaryEntry { ..it } }
fn f488() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::GlossaryEntry>(); }
fn f489(it: lesson::KnownSystem) -> lesson::KnownSystem { lesson::KnownSystem { ..it } }
fn f490<'this>(a0: &'this lesson::KnownSystem) -> lesson::Scenario { <lesson::KnownSystem>::partition_scenario(a0) }
fn f491<'this>(a0: &'this lesson::KnownSystem, a1: &lesson::KnownSystem) -> lesson::Scenario { <lesson::KnownSystem>::partition_scenario_beside(a0, a1) }
fn f492<'this>(a0: &'this lesson::KnownSystem, a1: bool, a2: Option<protocol::Update>) -> lesson::Scenario { <lesson::KnownSystem>::partition_scenario_with(a0, a1, a2) }
fn f493() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::KnownSystem>(); }
fn f494(it: lesson::Lesson) -> lesson::Lesson { lesson::Lesson { ..it } }
fn f495() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Lesson>(); }
fn f496(it: lesson::LessonEntry) -> lesson::LessonEntry { lesson::LessonEntry { ..it } }
fn f497() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::LessonEntry>(); }
fn f498(it: lesson::LessonIndex) -> lesson::LessonIndex { lesson::LessonIndex { ..it } }
fn f499() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::LessonIndex>(); }
fn f500(it: &lesson::LessonStep) { let lesson::LessonStep { id: v0, title: v1, say: v2, view: v3, allow: v4, hints: v5, sources: v6, notes: v7, alt: v8, setup: v9, kind: v10, claims: v11 } = it; let _: &String = v0; let _: &String = v1; let _: &Vec<lesson::text::Block> = v2; let _: &lesson::StepView = v3; let _: &Vec<lesson::Tool> = v4; let _: &Vec<Vec<lesson::text::TextSpan>> = v5; let _: &Vec<usize> = v6; let _: &Option<Vec<lesson::text::Block>> = v7; let _: &String = v8; let _: &lesson::StepSetup = v9; let _: &lesson::StepKind = v10; let _: &Vec<lesson::Claim> = v11; }
fn f501(it: lesson::LessonStep) -> lesson::LessonStep { lesson::LessonStep { ..it } }
fn f502<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::LessonStep>(); }
fn f503() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::LessonStep>(); }
fn f504(it: &lesson::Level) { use netsplit::lesson::Level::*; match it {
    Beginner => { }
    Intermediate => { }
    Advanced => { }
} }
fn f505() { let _: [(&str, lesson::Level, &str); 3] = const { lesson::Level::ALL }; }
fn f506() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Level>(); }
fn f507(it: &lesson::LinkTarget) { use netsplit::lesson::LinkTarget::*; match it {
    Scenario(v0) => { let _: &String = v0; }
    Lesson(v0) => { let _: &String = v0; }
    System(v0) => { let _: &String = v0; }
    Systems(v0) => { let _: &[String; 2] = v0; }
    Databases => { }
} }
fn f508<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::LinkTarget>(); }
fn f509() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::LinkTarget>(); }
fn f510(it: lesson::Literal) -> lesson::Literal { lesson::Literal { ..it } }
fn f511() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Literal>(); }
fn f512(it: &lesson::MeasuredSystem) { let lesson::MeasuredSystem { system: v0, class: v1, write: v2, read: v3 } = it; let _: &lesson::KnownSystem = v0; let _: &Option<protocol::Class> = v1; let _: &base::SimDuration = v2; let _: &base::SimDuration = v3; }
fn f513(it: lesson::MeasuredSystem) -> lesson::MeasuredSystem { lesson::MeasuredSystem { ..it } }
fn f514<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::MeasuredSystem>(); }
fn f515() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::MeasuredSystem>(); }
fn f516(it: &lesson::MinorityRead) { use netsplit::lesson::MinorityRead::*; match it {
    Latest => { }
    Old => { }
    Refused => { }
    NoAnswer => { }
} }
fn f517() { let _: [(&str, lesson::MinorityRead, &str); 4] = const { lesson::MinorityRead::ALL }; }
const fn f518(a0: lesson::MinorityRead) -> &'static str { <lesson::MinorityRead>::word(a0) }
const fn f519(a0: lesson::MinorityRead) -> &'static str { <lesson::MinorityRead>::meaning(a0) }
fn f520<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::MinorityRead>(); }
fn f521() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::MinorityRead>(); }
fn f522(it: &lesson::MinorityWrite) { use netsplit::lesson::MinorityWrite::*; match it {
    Kept => { }
    Both => { }
    Yields => { }
    Lost => { }
    Refused => { }
    NoAnswer => { }
} }
fn f523() { let _: [(&str, lesson::MinorityWrite, &str); 6] = const { lesson::MinorityWrite::ALL }; }
const fn f524(a0: lesson::MinorityWrite) -> &'static str { <lesson::MinorityWrite>::word(a0) }
const fn f525(a0: lesson::MinorityWrite) -> &'static str { <lesson::MinorityWrite>::meaning(a0) }
fn f526<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::MinorityWrite>(); }
fn f527() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::MinorityWrite>(); }
fn f528(it: &lesson::MultipleChoice) { let lesson::MultipleChoice { text: v0, choices: v1 } = it; let _: &Vec<lesson::text::TextSpan> = v0; let _: &Vec<lesson::AnswerChoice> = v1; }
fn f529(it: lesson::MultipleChoice) -> lesson::MultipleChoice { lesson::MultipleChoice { ..it } }
fn f530<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::MultipleChoice>(); }
fn f531() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::MultipleChoice>(); }
fn f532(it: &lesson::Origin) { use netsplit::lesson::Origin::*; match it {
    Here => { }
    Start => { }
    Step(v0) => { let _: &usize = v0; }
} }
fn f533() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Origin>(); }
fn f534(it: &lesson::Panel) { use netsplit::lesson::Panel::*; match it {
    Timeline => { }
    Log => { }
    Inspector => { }
    Settings => { }
    Legend => { }
    Values => { }
    Terms => { }
    Logs => { }
} }
fn f535() { let _: [(&str, lesson::Panel, &str); 8] = const { lesson::Panel::ALL }; }
fn f536() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Panel>(); }
fn f537(it: &lesson::PartitionBehaviour) { let lesson::PartitionBehaviour { at: v0, lasts: v1, settles: v2, write: v3, read: v4, others: v5, why: v6, refuses_after: v7 } = it; let _: &base::SimTime = v0; let _: &base::SimDuration = v1; let _: &base::SimDuration = v2; let _: &lesson::MinorityWrite = v3; let _: &lesson::MinorityRead = v4; let _: &String = v5; let _: &String = v6; let _: &Option<String> = v7; }
fn f538(it: lesson::PartitionBehaviour) -> lesson::PartitionBehaviour { lesson::PartitionBehaviour { ..it } }
fn f539<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::PartitionBehaviour>(); }
fn f540() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::PartitionBehaviour>(); }
fn f541(it: &lesson::Predicate) { use netsplit::lesson::Predicate::*; match it {
    All(v0) => { let _: &Vec<lesson::Literal> = v0; }
    Any(v0) => { let _: &Vec<lesson::Literal> = v0; }
} }
fn f542<'this>(a0: &'this lesson::Predicate, a1: &lesson::FactDescriber<'_>) -> String { <lesson::Predicate>::describe_mismatch(a0, a1) }
fn f543<'this>(a0: &'this lesson::Predicate, a1: &lesson::FactDescriber<'_>) -> String { <lesson::Predicate>::describe_match(a0, a1) }
fn f544<'this>(a0: &'this lesson::Predicate, a1: &lesson::FactContext<'_>) -> Result<bool, check::Undecided> { <lesson::Predicate>::evaluate(a0, a1) }
fn f545() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Predicate>(); }
fn f546(it: &lesson::PredictionChoice) { let lesson::PredictionChoice { say: v0, client: v1, when: v2, then: v3 } = it; let _: &String = v0; let _: &Option<base::ClientId> = v1; let _: &lesson::Predicate = v2; let _: &String = v3; }
fn f547(it: lesson::PredictionChoice) -> lesson::PredictionChoice { lesson::PredictionChoice { ..it } }
fn f548<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::PredictionChoice>(); }
fn f549() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::PredictionChoice>(); }
fn f550(it: &lesson::ProcessState) { use netsplit::lesson::ProcessState::*; match it {
    Up => { }
    Paused => { }
    Down => { }
} }
fn f551<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::ProcessState>(); }
fn f552() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::ProcessState>(); }
fn f553(it: &lesson::PublishedClass) { let lesson::PublishedClass { class: v0, measured: v1, by: v2 } = it; let _: &Option<protocol::Class> = v0; let _: &Option<(protocol::Class, String)> = v1; let _: &String = v2; }
fn f554(it: lesson::PublishedClass) -> lesson::PublishedClass { lesson::PublishedClass { ..it } }
fn f555<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::PublishedClass>(); }
fn f556() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::PublishedClass>(); }
fn f557(it: &lesson::Quantifier) { use netsplit::lesson::Quantifier::*; match it {
    Always => { }
    Sometimes => { }
    Eventually => { }
    Never => { }
} }
fn f558() { let _: [(&str, lesson::Quantifier, &str); 4] = const { lesson::Quantifier::ALL }; }
fn f559() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Quantifier>(); }
fn f560(it: &lesson::Reading) { use netsplit::lesson::Reading::*; match it {
    Availability => { }
    Latency => { }
    Leaders => { }
    Short => { }
    Messages => { }
    Consistency => { }
} }
fn f561() { let _: [(&str, lesson::Reading, &str); 6] = const { lesson::Reading::ALL }; }
fn f562() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Reading>(); }
fn f563() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Region>(); }
fn f564(it: lesson::Remedy) -> lesson::Remedy { lesson::Remedy { ..it } }
fn f565() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Remedy>(); }
fn f566(it: &lesson::RunMode) { use netsplit::lesson::RunMode::*; match it {
    Stand => { }
    GoOn => { }
    AreSteered => { }
    AreCompared => { }
} }
fn f567() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<lesson::RunMode>(); }
fn f568(it: lesson::Scenario) -> lesson::Scenario { lesson::Scenario { ..it } }
fn f569() { let _: u8 = const { lesson::Scenario::NODES_MAX }; }
fn f570() { let _: usize = const { lesson::Scenario::CLIENTS_MAX }; }
fn f571() { let _: base::SimTime = const { lesson::Scenario::UNTIL_MAX }; }
fn f572<'this>(a0: &'this lesson::Scenario, a1: &lesson::Scenario) -> lesson::Scenario { <lesson::Scenario>::on_nodes_of(a0, a1) }
fn f573<'this>(a0: &'this lesson::Scenario) -> Vec<lesson::Scenario> { <lesson::Scenario>::per_store(a0) }
fn f574() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Scenario>(); }
fn f575(it: &lesson::ScenarioChange) { let lesson::ScenarioChange { nodes: v0, system: v1, network: v2, data: v3, workload: v4 } = it; let _: &Option<u8> = v0; let _: &Option<lesson::System> = v1; let _: &Option<sim::NetworkConfig> = v2; let _: &Option<Vec<(protocol::Key, protocol::Value)>> = v3; let _: &Option<(base::ClientId, sim::Workload)> = v4; }
fn f576(it: lesson::ScenarioChange) -> lesson::ScenarioChange { lesson::ScenarioChange { ..it } }
fn f577<'this>(a0: &'this lesson::ScenarioChange) -> bool { <lesson::ScenarioChange>::is_nothing(a0) }
fn f578<'this>(a0: &'this lesson::ScenarioChange) -> bool { <lesson::ScenarioChange>::starts_over(a0) }
fn f579<'this>(a0: &'this lesson::ScenarioChange, a1: &lesson::Scenario) -> lesson::Scenario { <lesson::ScenarioChange>::apply(a0, a1) }
fn f580<'de>() where lesson::ScenarioChange: Default { fn is<'de, It: Deserialize<'de>>() where lesson::ScenarioChange: Default {} is::<lesson::ScenarioChange>(); }
fn f581() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<lesson::ScenarioChange>(); }
fn f582(it: &lesson::ScenarioEntry) { let lesson::ScenarioEntry { id: v0, title: v1, summary: v2, seed: v3, until_us: v4, file: v5 } = it; let _: &String = v0; let _: &String = v1; let _: &String = v2; let _: &u32 = v3; let _: &u64 = v4; let _: &String = v5; }
fn f583(it: lesson::ScenarioEntry) -> lesson::ScenarioEntry { lesson::ScenarioEntry { ..it } }
fn f584(a0: &lesson::Scenario) -> lesson::ScenarioEntry { <lesson::ScenarioEntry>::of(a0) }
fn f585<'this>(a0: &'this lesson::ScenarioEntry, a1: &str) -> bool { <lesson::ScenarioEntry>::has_words(a0, a1) }
fn f586<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::ScenarioEntry>(); }
fn f587() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::ScenarioEntry>(); }
fn f588(it: &lesson::ScenarioError) { use netsplit::lesson::ScenarioError::*; match it {
    Format { found: v0 } => { let _: &u32 = v0; }
    Nodes { found: v0 } => { let _: &u8 = v0; }
    Clients { found: v0 } => { let _: &usize = v0; }
    Until { found: v0 } => { let _: &base::SimTime = v0; }
    Command { at: v0, error: v1 } => { let _: &base::SimTime = v0; let _: &sim::CommandError = v1; }
    LinkRule { error: v0 } => { let _: &sim::CommandError = v0; }
    Setting { system: v0, key: v1, problem: v2 } => { let _: &&'static str = v0; let _: &&'static str = v1; let _: &&'static str = v2; }
    Value { field: v0, problem: v1 } => { let _: &&'static str = v0; let _: &&'static str = v1; }
} }
fn f589() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::ScenarioError>(); }
fn f590(it: &lesson::ScenarioIndex) { let lesson::ScenarioIndex { format: v0, scenarios: v1, gallery: v2, questions: v3 } = it; let _: &u32 = v0; let _: &Vec<lesson::ScenarioEntry> = v1; let _: &Vec<lesson::GalleryGroup> = v2; let _: &Vec<lesson::CommonQuestion> = v3; }
fn f591(it: lesson::ScenarioIndex) -> lesson::ScenarioIndex { lesson::ScenarioIndex { ..it } }
fn f592<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::ScenarioIndex>(); }
fn f593() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::ScenarioIndex>(); }
fn f594(it: &lesson::ScriptAction) { use netsplit::lesson::ScriptAction::*; match it {
    Do(v0) => { let _: &sim::Command = v0; }
    Wait(v0) => { let _: &base::SimDuration = v0; }
    Until(v0) => { let _: &lesson::WaitUntil = v0; }
} }
fn f595<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::ScriptAction>(); }
fn f596() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::ScriptAction>(); }
fn f597(it: &lesson::Section) { use netsplit::lesson::Section::*; match it {
    I => { }
    II => { }
    III => { }
    IV => { }
    V => { }
} }
fn f598() { let _: [(&str, lesson::Section, &str); 5] = const { lesson::Section::ALL }; }
fn f599() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Section>(); }
fn f600(it: &lesson::StageHighlight) { use netsplit::lesson::StageHighlight::*; match it {
    End(v0) => { let _: &base::Endpoint = v0; }
    Link(v0) => { let _: &sim::LinkSpec = v0; }
} }
fn f601<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::StageHighlight>(); }
fn f602() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::StageHighlight>(); }
fn f603<'s>(it: &lesson::StepActivity<'s>) { use netsplit::lesson::StepActivity::*; match it {
    Nothing => { }
    Watched { script: v0, until: v1 } => { let _: &&'s [lesson::ScriptAction] = v0; let _: &&'s lesson::WaitUntil = v1; }
    Steered { reach: v0, solution: v1, limit: v2 } => { let _: &&'s lesson::Predicate = v0; let _: &&'s [lesson::ScriptAction] = v1; let _: &base::SimDuration = v2; }
    Compared { start: v0, runs: v1, are_together: v2 } => { let _: &&'s lesson::ComparisonStart = v0; let _: &Vec<&'s lesson::Variant> = v1; let _: &bool = v2; }
} }
fn f604<'s>() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::StepActivity<'s>>(); }
fn f605(it: &lesson::StepKeyword) { use netsplit::lesson::StepKeyword::*; match it {
    Predict => { }
    Run => { }
    Observe => { }
    Explain => { }
    Goal => { }
    Vary => { }
    Twin => { }
    Explore => { }
} }
const fn f606(a0: lesson::StepKeyword) -> lesson::StepProperties { <lesson::StepKeyword>::properties(a0) }
fn f607(a0: lesson::StepKeyword) -> bool { <lesson::StepKeyword>::settles_prediction(a0) }
fn f608(a0: lesson::StepKeyword) -> bool { <lesson::StepKeyword>::advances_run(a0) }
fn f609(a0: lesson::StepKeyword) -> bool { <lesson::StepKeyword>::has_an_end(a0) }
fn f610() { let _: [(&str, lesson::StepKeyword, &str); 8] = const { lesson::StepKeyword::ALL }; }
const fn f611(a0: lesson::StepKeyword) -> &'static str { <lesson::StepKeyword>::word(a0) }
const fn f612(a0: lesson::StepKeyword) -> &'static str { <lesson::StepKeyword>::meaning(a0) }
fn f613<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::StepKeyword>(); }
fn f614() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::StepKeyword>(); }
fn f615(it: &lesson::StepKind) { use netsplit::lesson::StepKind::*; match it {
    Predict(v0) => { let _: &lesson::MultipleChoice = v0; }
    Run { script: v0, until: v1 } => { let _: &Vec<lesson::ScriptAction> = v0; let _: &lesson::WaitUntil = v1; }
    Observe { question: v0, deciding: v1 } => { let _: &Option<lesson::MultipleChoice> = v0; let _: &lesson::DecidingRecord = v1; }
    Explain { question: v0, model: v1 } => { let _: &Vec<lesson::text::TextSpan> = v0; let _: &Vec<lesson::text::Block> = v1; }
    Goal { reach: v0, solution: v1, limit: v2 } => { let _: &lesson::Predicate = v0; let _: &Vec<lesson::ScriptAction> = v1; let _: &base::SimDuration = v2; }
    Vary { start: v0, options: v1 } => { let _: &lesson::ComparisonStart = v0; let _: &Vec<lesson::Variant> = v1; }
    Twin { start: v0, first: v1, second: v2 } => { let _: &lesson::ComparisonStart = v0; let _: &Box<lesson::Variant> = v1; let _: &Box<lesson::Variant> = v2; }
    Explore => { }
} }
fn f616<'this>(a0: &'this lesson::StepKind) -> lesson::StepActivity<'this> { <lesson::StepKind>::activity(a0) }
fn f617() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::StepKind>(); }
fn f618(it: &lesson::StepProperties) { let lesson::StepProperties { leads_to: v0, first: v1, seconds: v2, runs: v3 } = it; let _: &&'static str = v0; let _: &&'static str = v1; let _: &usize = v2; let _: &lesson::RunMode = v3; }
fn f619(it: lesson::StepProperties) -> lesson::StepProperties { lesson::StepProperties { ..it } }
fn f620() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<lesson::StepProperties>(); }
fn f621(it: &lesson::StepSetup) { let lesson::StepSetup { start_over: v0, change: v1, acts: v2 } = it; let _: &bool = v0; let _: &lesson::ScenarioChange = v1; let _: &Vec<lesson::ScriptAction> = v2; }
fn f622(it: lesson::StepSetup) -> lesson::StepSetup { lesson::StepSetup { ..it } }
fn f623<'de>() where lesson::StepSetup: Default { fn is<'de, It: Deserialize<'de>>() where lesson::StepSetup: Default {} is::<lesson::StepSetup>(); }
fn f624() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<lesson::StepSetup>(); }
fn f625(it: lesson::StepView) -> lesson::StepView { lesson::StepView { ..it } }
fn f626() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::StepView>(); }
fn f627(it: lesson::Stores) -> lesson::Stores { lesson::Stores { ..it } }
fn f628() { let _: usize = const { lesson::Stores::MAX }; }
fn f629() { let _: usize = const { lesson::Stores::NAME_MAX }; }
fn f630() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Stores>(); }
fn f631(it: lesson::Story) -> lesson::Story { lesson::Story { ..it } }
fn f632<'this>(a0: &'this lesson::Story) -> bool { <lesson::Story>::is_scripted(a0) }
fn f633() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Story>(); }
fn f634(it: &lesson::StoryPrediction) { let lesson::StoryPrediction { at: v0, say: v1, ask: v2, answers: v3, store: v4, decided: v5, mends: v6, why: v7 } = it; let _: &base::SimTime = v0; let _: &String = v1; let _: &String = v2; let _: &Vec<lesson::PredictionChoice> = v3; let _: &usize = v4; let _: &base::SimTime = v5; let _: &bool = v6; let _: &String = v7; }
fn f635(it: lesson::StoryPrediction) -> lesson::StoryPrediction { lesson::StoryPrediction { ..it } }
fn f636<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::StoryPrediction>(); }
fn f637() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::StoryPrediction>(); }
fn f638(it: &lesson::System) { use netsplit::lesson::System::*; match it {
    Raft(v0) => { let _: &protocol::raft::RaftConfig = v0; }
    Leaderless(v0) => { let _: &protocol::leaderless::LeaderlessConfig = v0; }
    Backup(v0) => { let _: &protocol::backup::BackupConfig = v0; }
    Redlock(v0) => { let _: &protocol::redlock::RedlockConfig = v0; }
    Clocked(v0) => { let _: &protocol::clocked::ClockedConfig = v0; }
} }
fn f639() { let _: &'static [&'static str] = const { lesson::System::NAMES }; }
fn f640<'this>(a0: &'this lesson::System, a1: check::Invariant) -> bool { <lesson::System>::has_invariant(a0, a1) }
fn f641() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::System>(); }
fn f642(it: &lesson::Tool) { use netsplit::lesson::Tool::*; match it {
    Play => { }
    Step => { }
    Timeline => { }
    Links => { }
    Knife => { }
    Partition => { }
    Heal => { }
    Isolate => { }
    LinkSettings => { }
    Crash => { }
    Restart => { }
    Pause => { }
    Read => { }
    Write => { }
    Settings => { }
    Nodes => { }
} }
fn f643() { let _: [(&str, lesson::Tool, &str); 16] = const { lesson::Tool::ALL }; }
fn f644() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Tool>(); }
fn f645(it: &lesson::Topic) { use netsplit::lesson::Topic::*; match it {
    Failures => { }
    Replication => { }
    Quorums => { }
    Consensus => { }
    Consistency => { }
    Cap => { }
    Conflicts => { }
    Clocks => { }
    Locks => { }
} }
fn f646() { let _: [(&str, lesson::Topic, &str); 9] = const { lesson::Topic::ALL }; }
fn f647() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Topic>(); }
fn f648(it: lesson::Variant) -> lesson::Variant { lesson::Variant { ..it } }
fn f649() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::Variant>(); }
fn f650(it: &lesson::WaitUntil) { let lesson::WaitUntil { holds: v0, limit: v1 } = it; let _: &Option<lesson::Predicate> = v0; let _: &base::SimDuration = v1; }
fn f651(it: lesson::WaitUntil) -> lesson::WaitUntil { lesson::WaitUntil { ..it } }
fn f652<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::WaitUntil>(); }
fn f653() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::WaitUntil>(); }
fn f654(a0: &sim::WorldConfig, a1: &[(base::Endpoint, sim::Site)]) -> Vec<(base::Endpoint, sim::Site)> { lesson::current_sites(a0, a1) }
fn f655() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::format::Diagnostic>(); }
fn f656(it: lesson::format::Problems) -> lesson::format::Problems { lesson::format::Problems { ..it } }
fn f657() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::format::Problems>(); }
fn f658(it: &lesson::format::lesson::LessonFile) { let lesson::format::lesson::LessonFile { lesson: v0, course: v1, position: v2, warnings: v3, .. } = it; let _: &lesson::Lesson = v0; let _: &Option<String> = v1; let _: &Option<u16> = v2; let _: &Vec<lesson::format::Diagnostic> = v3; }
fn f659() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug>() {} is::<lesson::format::lesson::LessonFile>(); }
fn f660<'l>(it: lesson::format::lesson::Library<'l>) -> lesson::format::lesson::Library<'l> { lesson::format::lesson::Library { ..it } }
fn f661<'l>() { fn is<It: Unpin>() {} is::<lesson::format::lesson::Library<'l>>(); }
fn f662(a0: &[u8], a1: &str, a2: Option<&str>, a3: &lesson::format::lesson::Library<'_>) -> Result<lesson::format::lesson::LessonFile, lesson::format::Problems> { lesson::format::lesson::parse_own(a0, a1, a2, a3) }
fn f663(it: &lesson::hands::AppKind) { use netsplit::lesson::hands::AppKind::*; match it {
    Cart => { }
    Page => { }
    Likes => { }
    Feed => { }
} }
fn f664() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::hands::AppKind>(); }
fn f665(a0: &protocol::Operation, a1: &lesson::Scenario, a2: u64, a3: bool) -> Option<protocol::Operation> { lesson::hands::closest_manual_operation(a0, a1, a2, a3) }
fn f666(a0: &sim::Command) -> &'static str { lesson::hands::command_keyword(a0) }
fn f667(a0: &sim::Command) -> &'static [lesson::Tool] { lesson::hands::equivalent_tools(a0) }
fn f668(a0: &lesson::Scenario) -> protocol::Key { lesson::hands::manual_key(a0) }
fn f669(a0: u64) -> protocol::Value { lesson::hands::manual_value(a0) }
fn f670(a0: &dyn check::Facts) -> u64 { lesson::highest_term(a0) }
fn f671(a0: base::Endpoint, a1: sim::Site, a2: &[(base::Endpoint, sim::Site)]) -> sim::Command { lesson::move_command(a0, a1, a2) }
fn f672(a0: base::SimDuration) -> base::Distribution { lesson::one_way_delay(a0) }
fn f673(it: &lesson::packed::PackedError) { use netsplit::lesson::packed::PackedError::*; match it {
    Foreign => { }
    Format(v0) => { let _: &u8 = v0; }
    Newer => { }
    Damaged => { }
} }
fn f674() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::packed::PackedError>(); }
fn f675(a0: &sim::Site, a1: &sim::Site) -> base::SimDuration { lesson::round_trip_between(a0, a1) }
fn f676(it: &lesson::text::Block) { use netsplit::lesson::text::Block::*; match it {
    Paragraph(v0) => { let _: &Vec<lesson::text::TextSpan> = v0; }
    Bullets(v0) => { let _: &Vec<Vec<lesson::text::TextSpan>> = v0; }
    Numbers(v0) => { let _: &Vec<Vec<lesson::text::TextSpan>> = v0; }
    Break => { }
} }
fn f677() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<lesson::text::Block>(); }
fn f678(it: &lesson::text::TextSpan) { use netsplit::lesson::text::TextSpan::*; match it {
    Plain(v0) => { let _: &String = v0; }
    Strong(v0) => { let _: &String = v0; }
    Em(v0) => { let _: &String = v0; }
    Code(v0) => { let _: &String = v0; }
} }
fn f679<'this>(a0: &'this lesson::text::TextSpan) -> &'this str { <lesson::text::TextSpan>::text(a0) }
fn f680<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::text::TextSpan>(); }
fn f681() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::text::TextSpan>(); }
fn f682(a0: &[lesson::text::TextSpan]) -> String { lesson::text::plain_text(a0) }
fn f683(it: &protocol::AdminCommand) { use netsplit::protocol::AdminCommand::*; match it {
    Transfer { to: v0 } => { let _: &base::NodeId = v0; }
    AddServer(v0) => { let _: &base::NodeId = v0; }
    AddLearner(v0) => { let _: &base::NodeId = v0; }
    RemoveServer(v0) => { let _: &base::NodeId = v0; }
} }
fn f684(a0: protocol::AdminCommand) -> base::NodeId { <protocol::AdminCommand>::node(a0) }
fn f685<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::AdminCommand>(); }
fn f686() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize + std::fmt::Display>() {} is::<protocol::AdminCommand>(); }
fn f687(it: protocol::Class) -> protocol::Class { protocol::Class { ..it } }
fn f688() { let _: [protocol::Class; 4] = const { protocol::Class::ALL }; }
fn f689() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Class>(); }
fn f690(it: protocol::Context) -> protocol::Context { let protocol::Context(v0) = it; protocol::Context(v0) }
fn f691() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Context>(); }
fn f692<P: protocol::Protocol>(it: &protocol::Effect<P>) { use netsplit::protocol::Effect::*; match it {
    Send { to: v0, body: v1, after: v2 } => { let _: &base::NodeId = v0; let _: &P::Message = v1; let _: &Option<base::PersistToken> = v2; }
    SetTimer { id: v0, span: v1 } => { let _: &base::TimerId = v0; let _: &base::TimeSpan = v1; }
    CancelTimer(v0) => { let _: &base::TimerId = v0; }
    Persist { token: v0, change: v1 } => { let _: &base::PersistToken = v0; let _: &P::Change = v1; }
    Reply { request: v0, reply: v1, after: v2 } => { let _: &base::RequestId = v0; let _: &protocol::Reply = v1; let _: &Option<base::PersistToken> = v2; }
    Await { wait: v0, request: v1, members: v2, need: v3 } => { let _: &base::WaitId = v0; let _: &Option<base::RequestId> = v1; let _: &base::NodeSet = v2; let _: &u8 = v3; }
    Answered { member: v0, through: v1 } => { let _: &base::NodeId = v0; let _: &base::WaitId = v1; }
    AnsweredOne { member: v0, wait: v1 } => { let _: &base::NodeId = v0; let _: &base::WaitId = v1; }
    Settle(v0) => { let _: &base::WaitId = v0; }
    Note(v0) => { let _: &P::Note = v0; }
} }
fn f693<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: base::WaitId) { <protocol::Effects<P>>::end_wait(a0, a1) }
fn f694(it: &protocol::Element) { use netsplit::protocol::Element::*; match it {
    Int(v0) => { let _: &i64 = v0; }
    Text(v0) => { let _: &std::sync::Arc<str> = v0; }
    Bytes(v0) => { let _: &std::sync::Arc<[u8]> = v0; }
} }
fn f695() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Element>(); }
fn f696<P: protocol::Protocol>(it: &protocol::Input<P>) { use netsplit::protocol::Input::*; match it {
    Start(v0) => { let _: &P::Durable = v0; }
    Message { from: v0, body: v1 } => { let _: &base::NodeId = v0; let _: &P::Message = v1; }
    Timer(v0) => { let _: &base::TimerId = v0; }
    Request(v0) => { let _: &Box<protocol::Request> = v0; }
    Persisted(v0) => { let _: &base::PersistToken = v0; }
    Order(v0) => { let _: &protocol::AdminCommand = v0; }
    Typed(v0) => { let _: &protocol::Typing = v0; }
} }
fn f697() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Key>(); }
fn f698(it: &protocol::Level) { use netsplit::protocol::Level::*; match it {
    Strong => { }
    Fast => { }
} }
fn f699() { let _: [(&str, protocol::Level, &str); 2] = const { protocol::Level::ALL }; }
fn f700() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Level>(); }
fn f701(it: &protocol::LockOp) { use netsplit::protocol::LockOp::*; match it {
    Acquire => { }
    KeepAlive(v0) => { let _: &u64 = v0; }
    Release(v0) => { let _: &u64 = v0; }
    Save(v0) => { let _: &u64 = v0; }
    Withdraw(v0) => { let _: &u64 = v0; }
} }
fn f702(a0: protocol::LockOp) -> Option<u64> { <protocol::LockOp>::token(a0) }
fn f703(a0: protocol::LockOp, a1: u64) -> protocol::LockOp { <protocol::LockOp>::with_token(a0, a1) }
fn f704(a0: protocol::LockOp) -> &'static str { <protocol::LockOp>::word(a0) }
fn f705<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::LockOp>(); }
fn f706() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Hash + Serialize>() {} is::<protocol::LockOp>(); }
fn f707(it: &protocol::LockPolicy) { let protocol::LockPolicy { lease: v0, drift_bound_ppm: v1, are_independent: v2, storage: v3 } = it; let _: &base::SimDuration = v0; let _: &u32 = v1; let _: &bool = v2; let _: &protocol::StorageMode = v3; }
fn f708(it: protocol::LockPolicy) -> protocol::LockPolicy { protocol::LockPolicy { ..it } }
fn f709<'this>(a0: &'this protocol::LockPolicy) -> base::SimDuration { <protocol::LockPolicy>::safe_duration(a0) }
fn f710<'this>(a0: &'this protocol::LockPolicy, a1: u8) -> Option<base::NodeId> { <protocol::LockPolicy>::storage_node(a0, a1) }
fn f711() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::LockPolicy>(); }
fn f712(it: protocol::Observation) -> protocol::Observation { protocol::Observation { ..it } }
fn f713() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Observation>(); }
fn f714(it: &protocol::OnPartition) { use netsplit::protocol::OnPartition::*; match it {
    Refuse => { }
    Answer => { }
} }
fn f715(a0: protocol::OnPartition) -> &'static str { <protocol::OnPartition>::word(a0) }
fn f716(a0: protocol::OnPartition) -> protocol::OnPartition { <protocol::OnPartition>::other(a0) }
fn f717(a0: protocol::OnPartition) -> &'static str { <protocol::OnPartition>::sentence(a0) }
fn f718<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::OnPartition>(); }
fn f719() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::OnPartition>(); }
fn f720(it: protocol::Operation) -> protocol::Operation { protocol::Operation { ..it } }
fn f721() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Operation>(); }
fn f722(it: &protocol::Otherwise) { use netsplit::protocol::Otherwise::*; match it {
    Wait => { }
    BeFast => { }
} }
fn f723() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Otherwise>(); }
fn f724(it: &protocol::Refusal) { use netsplit::protocol::Refusal::*; match it {
    NotLeader { hint: v0 } => { let _: &Option<base::NodeId> = v0; }
    Unsupported => { }
    WrongType => { }
    Unavailable => { }
    Down => { }
    OldToken { seen: v0 } => { let _: &u64 = v0; }
} }
fn f725() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Refusal>(); }
fn f726(it: &protocol::RegisterChange) { use netsplit::protocol::RegisterChange::*; match it {
    Same => { }
    Now(v0) => { let _: &protocol::Value = v0; }
    Gone => { }
} }
fn f727(a0: protocol::RegisterChange, a1: &mut base::SharedMap<protocol::Key, protocol::Value>, a2: &protocol::Key) { <protocol::RegisterChange>::apply_to(a0, a1, a2) }
fn f728() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<protocol::RegisterChange>(); }
fn f729(it: &protocol::Reply) { use netsplit::protocol::Reply::*; match it {
    Done { values: v0, context: v1, swapped: v2 } => { let _: &Vec<protocol::Value> = v0; let _: &protocol::Context = v1; let _: &bool = v2; }
    Refused(v0) => { let _: &protocol::Refusal = v0; }
    GaveUp => { }
} }
fn f730() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Reply>(); }
fn f731(it: protocol::Request) -> protocol::Request { protocol::Request { ..it } }
fn f732() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Request>(); }
fn f733(it: &protocol::Role) { use netsplit::protocol::Role::*; match it {
    Leader => { }
    Candidate => { }
    Follower => { }
    Learner => { }
    Replica => { }
} }
fn f734() { let _: [(&str, protocol::Role, &str); 5] = const { protocol::Role::ALL }; }
fn f735() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Role>(); }
fn f736(it: protocol::SessionStamp) -> protocol::SessionStamp { protocol::SessionStamp { ..it } }
fn f737() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::SessionStamp>(); }
fn f738(it: &protocol::StorageMode) { use netsplit::protocol::StorageMode::*; match it {
    None => { }
    Trusts => { }
    Checks => { }
} }
fn f739() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::StorageMode>(); }
fn f740(it: protocol::Typing) -> protocol::Typing { protocol::Typing { ..it } }
fn f741() { let _: usize = const { protocol::Typing::LETTERS_MAX }; }
fn f742() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Typing>(); }
fn f743(it: &protocol::Update) { use netsplit::protocol::Update::*; match it {
    Read => { }
    Write(v0) => { let _: &protocol::Value = v0; }
    CompareAndSet { expect: v0, value: v1 } => { let _: &Option<protocol::Value> = v0; let _: &protocol::Value = v1; }
    Append(v0) => { let _: &protocol::Element = v0; }
    Add(v0) => { let _: &i64 = v0; }
    Delete => { }
    Include(v0) => { let _: &protocol::Element = v0; }
    Exclude(v0) => { let _: &protocol::Element = v0; }
    ReadAt(v0) => { let _: &protocol::Level = v0; }
    Lock(v0) => { let _: &protocol::LockOp = v0; }
} }
fn f744<'this>(a0: &'this protocol::Update, a1: Option<&protocol::Value>) -> (protocol::RegisterChange, protocol::Reply) { <protocol::Update>::apply(a0, a1) }
fn f745() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Update>(); }
fn f746(it: &protocol::Value) { use netsplit::protocol::Value::*; match it {
    Int(v0) => { let _: &i64 = v0; }
    Text(v0) => { let _: &std::sync::Arc<str> = v0; }
    Bytes(v0) => { let _: &std::sync::Arc<[u8]> = v0; }
    List(v0) => { let _: &Vec<protocol::Element> = v0; }
} }
fn f747() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::Value>(); }
fn f748<'this>(a0: &'this protocol::backup::Backup) -> base::NodeSet { <protocol::backup::Backup>::data_nodes(a0) }
fn f749<'this>(a0: &'this protocol::backup::Backup) -> protocol::backup::LogPosition { <protocol::backup::Backup>::voting_position(a0) }
fn f750<'this>(a0: &'this protocol::backup::Backup) -> protocol::backup::LogPosition { <protocol::backup::Backup>::last_position(a0) }
fn f751<'this>(a0: &'this protocol::backup::Backup) -> bool { <protocol::backup::Backup>::may_campaign(a0) }
fn f752<'this>(a0: &'this protocol::backup::Backup) -> Option<base::NodeSet> { <protocol::backup::Backup>::awaited_backups(a0) }
fn f753<'this>(a0: &'this protocol::backup::Backup) -> &'this protocol::backup::BackupRole { <protocol::backup::Backup>::role(a0) }
fn f754<'this>(a0: &'this protocol::backup::Backup) -> u64 { <protocol::backup::Backup>::durable_index(a0) }
fn f755<'this>(a0: &'this protocol::backup::Backup) -> u64 { <protocol::backup::Backup>::commit_index(a0) }
fn f756() { fn is<It: check::Monitors<protocol::backup::Backup>>() {} is::<family::backup::monitors::Monitors>(); }
fn f757() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + check::Monitored>() {} is::<protocol::backup::Backup>(); }
fn f758(it: &protocol::backup::BackupChange) { use netsplit::protocol::backup::BackupChange::*; match it {
    Append(v0) => { let _: &Vec<protocol::backup::Entry> = v0; }
    Cut { keep: v0 } => { let _: &u64 = v0; }
    Epoch { epoch: v0, holder: v1 } => { let _: &u64 = v0; let _: &base::NodeId = v1; }
    InSync(v0) => { let _: &protocol::backup::InSyncSet = v0; }
    Told(v0) => { let _: &protocol::backup::LogPosition = v0; }
} }
fn f759() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::BackupChange>(); }
fn f760(it: protocol::backup::BackupConfig) -> protocol::backup::BackupConfig { protocol::backup::BackupConfig { ..it } }
fn f761<'this>(a0: &'this protocol::backup::BackupConfig, a1: base::NodeSet) -> base::NodeSet { <protocol::backup::BackupConfig>::data_nodes(a0, a1) }
fn f762<'this>(a0: &'this protocol::backup::BackupConfig) -> base::SimDuration { <protocol::backup::BackupConfig>::promise_duration(a0) }
fn f763<'this>(a0: &'this protocol::backup::BackupConfig, a1: u8) -> bool { <protocol::backup::BackupConfig>::preserves_acked_writes(a0, a1) }
fn f764<'this>(a0: &'this protocol::backup::BackupConfig, a1: u8) -> bool { <protocol::backup::BackupConfig>::partition_can_lose_acked_writes(a0, a1) }
fn f765<'this>(a0: &'this protocol::backup::BackupConfig) -> protocol::backup::BackupOptions { <protocol::backup::BackupConfig>::options(a0) }
fn f766<'this>(a0: &'this mut protocol::backup::BackupConfig) -> &'this mut protocol::backup::BackupOptions { <protocol::backup::BackupConfig>::options_mut(a0) }
fn f767() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::BackupConfig>(); }
fn f768(it: protocol::backup::BackupDurable) -> protocol::backup::BackupDurable { protocol::backup::BackupDurable { ..it } }
fn f769() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::BackupDurable>(); }
fn f770(it: &protocol::backup::BackupMessage) { use netsplit::protocol::backup::BackupMessage::*; match it {
    Copy(v0) => { let _: &protocol::backup::EntryBatch = v0; }
    Have { epoch: v0, through: v1, sent_at: v2 } => { let _: &u64 = v0; let _: &u64 = v1; let _: &base::Monotonic = v2; }
    Differs { epoch: v0, after: v1, sent_at: v2 } => { let _: &u64 = v0; let _: &u64 = v1; let _: &base::Monotonic = v2; }
    Newer { epoch: v0 } => { let _: &u64 = v0; }
    Stand(v0) => { let _: &protocol::backup::EpochRequest = v0; }
    Grant { epoch: v0, is_granted: v1, end: v2, known: v3 } => { let _: &u64 = v0; let _: &bool = v1; let _: &protocol::backup::LogPosition = v2; let _: &u64 = v3; }
    TakeOver { epoch: v0 } => { let _: &u64 = v0; }
    HandOver { epoch: v0 } => { let _: &u64 = v0; }
    Knowing { set: v0, message: v1 } => { let _: &protocol::backup::InSyncSet = v0; let _: &Box<protocol::backup::BackupMessage> = v1; }
} }
fn f771() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::BackupMessage>(); }
fn f772(it: &protocol::backup::BackupNote) { use netsplit::protocol::backup::BackupNote::*; match it {
    Took { index: v0, epoch: v1, request: v2 } => { let _: &u64 = v0; let _: &u64 = v1; let _: &base::RequestId = v2; }
    Copied { first: v0, last: v1 } => { let _: &u64 = v0; let _: &u64 = v1; }
    Erased => { }
    Confirmed { index: v0 } => { let _: &u64 = v0; }
    GoesOnAlone { index: v0 } => { let _: &u64 = v0; }
    WaitsAgain => { }
    NoLease { request: v0 } => { let _: &base::RequestId = v0; }
    LacksSeen { request: v0, seen: v1 } => { let _: &base::RequestId = v0; let _: &protocol::backup::LogPosition = v1; }
    Stands { epoch: v0 } => { let _: &u64 = v0; }
    Leads { epoch: v0, by: v1 } => { let _: &u64 = v0; let _: &base::NodeSet = v1; }
    Opened { index: v0, epoch: v1 } => { let _: &u64 = v0; let _: &u64 = v1; }
    SteppedDown { epoch: v0, primary: v1 } => { let _: &u64 = v0; let _: &Option<base::NodeId> = v1; }
    Follows { epoch: v0, primary: v1 } => { let _: &u64 = v0; let _: &base::NodeId = v1; }
    Granted { candidate: v0, epoch: v1 } => { let _: &base::NodeId = v0; let _: &u64 = v1; }
    GrantRefused { candidate: v0, epoch: v1, why: v2 } => { let _: &base::NodeId = v0; let _: &u64 = v1; let _: &protocol::backup::grant::GrantRefusal = v2; }
    Cut { first: v0, last: v1, confirmed: v2 } => { let _: &u64 = v0; let _: &u64 = v1; let _: &u64 = v2; }
    HandsOver { to: v0 } => { let _: &base::NodeId = v0; }
    HandOverFailed { to: v0 } => { let _: &base::NodeId = v0; }
    OrderRefused { order: v0, why: v1 } => { let _: &protocol::AdminCommand = v0; let _: &protocol::raft::OrderRefusal = v1; }
    OutOfTouch { request: v0 } => { let _: &base::RequestId = v0; }
    InSync { nodes: v0 } => { let _: &base::NodeSet = v0; }
    StartedEmpty => { }
} }
fn f773() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::BackupNote>(); }
fn f774(it: &protocol::backup::BackupOptions) { let protocol::backup::BackupOptions { shuts_down_without_lease: v0, terminology: v1, .. } = it; let _: &bool = v0; let _: &protocol::backup::Terminology = v1; }
fn f775<'de>() where protocol::backup::BackupOptions: Default { fn is<'de, It: Deserialize<'de>>() where protocol::backup::BackupOptions: Default {} is::<protocol::backup::BackupOptions>(); }
fn f776() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<protocol::backup::BackupOptions>(); }
fn f777(it: &protocol::backup::BackupProgress) { let protocol::backup::BackupProgress { node: v0, known: v1, acknowledged: v2, holds: v3, .. } = it; let _: &base::NodeId = v0; let _: &u64 = v1; let _: &Option<base::Monotonic> = v2; let _: &bool = v3; }
fn f778() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::backup::BackupProgress>(); }
fn f779(it: &protocol::backup::BackupRole) { use netsplit::protocol::backup::BackupRole::*; match it {
    Backup(v0) => { let _: &protocol::backup::Following = v0; }
    Candidate(v0) => { let _: &protocol::backup::Candidacy = v0; }
    Primary(v0) => { let _: &protocol::backup::Leadership = v0; }
} }
fn f780() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug>() {} is::<protocol::backup::BackupRole>(); }
fn f781(it: &protocol::backup::Break) { use netsplit::protocol::backup::Break::*; match it {
    AnswerBeforePersisting => { }
    CopyBeforePersisting => { }
    AcknowledgeBeforePersisting => { }
    GoOnWithoutLease => { }
    GrantDuringLease => { }
    TakeEpochUngranted => { }
    PromoteAnyLog => { }
    AcceptOlderEpochs => { }
    ShrinkUnasked => { }
} }
fn f782() { let _: [protocol::backup::Break; 9] = const { protocol::backup::Break::ALL }; }
fn f783() { fn is<It: FromIterator<protocol::backup::Break>>() {} is::<protocol::backup::Breaks>(); }
fn f784() { fn is<It: From<protocol::backup::Break>>() {} is::<protocol::backup::Breaks>(); }
fn f785() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::Break>(); }
fn f786() { let _: protocol::backup::Breaks = const { protocol::backup::Breaks::NONE }; }
fn f787() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::Breaks>(); }
fn f788() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::Candidacy>(); }
fn f789(it: protocol::backup::Entry) -> protocol::backup::Entry { protocol::backup::Entry { ..it } }
fn f790() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::Entry>(); }
fn f791(it: &protocol::backup::EntryBatch) { let protocol::backup::EntryBatch { epoch: v0, after: v1, previous: v2, entries: v3, confirmed: v4, sent_at: v5 } = it; let _: &u64 = v0; let _: &u64 = v1; let _: &u64 = v2; let _: &Vec<protocol::backup::Entry> = v3; let _: &u64 = v4; let _: &base::Monotonic = v5; }
fn f792(it: protocol::backup::EntryBatch) -> protocol::backup::EntryBatch { protocol::backup::EntryBatch { ..it } }
fn f793<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::EntryBatch>(); }
fn f794() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::backup::EntryBatch>(); }
fn f795(it: &protocol::backup::EntryContent) { use netsplit::protocol::backup::EntryContent::*; match it {
    Opening => { }
    Data(v0) => { let _: &Vec<(protocol::Key, protocol::Value)> = v0; }
    Operation(v0) => { let _: &protocol::Operation = v0; }
} }
fn f796<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::EntryContent>(); }
fn f797() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::backup::EntryContent>(); }
fn f798(it: &protocol::backup::EpochRequest) { let protocol::backup::EpochRequest { epoch: v0, end: v1, released: v2 } = it; let _: &u64 = v0; let _: &protocol::backup::LogPosition = v1; let _: &Option<u64> = v2; }
fn f799(it: protocol::backup::EpochRequest) -> protocol::backup::EpochRequest { protocol::backup::EpochRequest { ..it } }
fn f800<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::EpochRequest>(); }
fn f801() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::backup::EpochRequest>(); }
const _: base::TimerId = protocol::backup::FAILOVER_TIMER;
fn f802(it: &protocol::backup::Failover) { use netsplit::protocol::backup::Failover::*; match it {
    Off => { }
    Manual => { }
    Automatic => { }
} }
fn f803() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::Failover>(); }
fn f804() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::Following>(); }
fn f805(it: &protocol::backup::InSyncSet) { let protocol::backup::InSyncSet { epoch: v0, number: v1, nodes: v2 } = it; let _: &u64 = v0; let _: &u64 = v1; let _: &base::NodeSet = v2; }
fn f806(it: protocol::backup::InSyncSet) -> protocol::backup::InSyncSet { protocol::backup::InSyncSet { ..it } }
fn f807<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::InSyncSet>(); }
fn f808() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::backup::InSyncSet>(); }
fn f809<'this>(a0: &'this protocol::backup::Leadership) -> bool { <protocol::backup::Leadership>::is_async_fallback(a0) }
fn f810<'this>(a0: &'this protocol::backup::Leadership) -> usize { <protocol::backup::Leadership>::pending_replies(a0) }
fn f811() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::Leadership>(); }
fn f812(it: &protocol::backup::Lease) { use netsplit::protocol::backup::Lease::*; match it {
    NotNeeded => { }
    Until(v0) => { let _: &base::Monotonic = v0; }
    Expired => { }
    None => { }
} }
fn f813() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::Lease>(); }
fn f814(it: &protocol::backup::LogPosition) { let protocol::backup::LogPosition { epoch: v0, index: v1 } = it; let _: &u64 = v0; let _: &u64 = v1; }
fn f815(it: protocol::backup::LogPosition) -> protocol::backup::LogPosition { protocol::backup::LogPosition { ..it } }
fn f816<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::LogPosition>(); }
fn f817() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::backup::LogPosition>(); }
const _: base::TimerId = protocol::backup::REPLICATION_TIMER;
const _: u8 = protocol::backup::REPLICATION_WAIT;
fn f818(it: &protocol::backup::ReadRouting) { use netsplit::protocol::backup::ReadRouting::*; match it {
    AnyCopy => { }
    Primary => { }
    SessionToken => { }
} }
fn f819<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::ReadRouting>(); }
fn f820() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::backup::ReadRouting>(); }
const _: base::TimerId = protocol::backup::SWITCHOVER_TIMER;
fn f821(it: &protocol::backup::Terminology) { use netsplit::protocol::backup::Terminology::*; match it {
    General => { }
    Kafka => { }
    MongoDb => { }
    MySql => { }
    PostgreSql => { }
    Redis => { }
    _ => { }
} }
fn f822<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::Terminology>(); }
fn f823() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<protocol::backup::Terminology>(); }
fn f824(it: &protocol::backup::grant::GrantRefusal) { use netsplit::protocol::backup::grant::GrantRefusal::*; match it {
    OldEpoch { known: v0 } => { let _: &u64 = v0; }
    Lease { of: v0, left: v1 } => { let _: &base::NodeId = v0; let _: &base::SimDuration = v1; }
    LogBehind { theirs: v0, own: v1 } => { let _: &protocol::backup::LogPosition = v0; let _: &protocol::backup::LogPosition = v1; }
    Erased => { }
    NotInSync => { }
} }
fn f825() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::grant::GrantRefusal>(); }
fn f826(it: protocol::backup::grant::Granter) -> protocol::backup::grant::Granter { protocol::backup::grant::Granter { ..it } }
fn f827() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::backup::grant::Granter>(); }
fn f828(it: &protocol::clocked::Break) { use netsplit::protocol::clocked::Break::*; match it {
    NoCommitWait => { }
    ShowDuringWait => { }
    IgnoreDrift => { }
    IgnoreOldLease => { }
    ReadBeforeSafeTime => { }
    IgnoreUncertainty => { }
} }
fn f829() { let _: [protocol::clocked::Break; 6] = const { protocol::clocked::Break::ALL }; }
fn f830() { fn is<It: FromIterator<protocol::clocked::Break>>() {} is::<protocol::clocked::Breaks>(); }
fn f831() { fn is<It: From<protocol::clocked::Break>>() {} is::<protocol::clocked::Breaks>(); }
fn f832() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::clocked::Break>(); }
fn f833() { let _: protocol::clocked::Breaks = const { protocol::clocked::Breaks::NONE }; }
fn f834() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::clocked::Breaks>(); }
fn f835(it: &protocol::clocked::ClockKind) { use netsplit::protocol::clocked::ClockKind::*; match it {
    Intervals => { }
    Hybrid => { }
} }
fn f836<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::ClockKind>(); }
fn f837() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::ClockKind>(); }
fn f838<'this>(a0: &'this protocol::clocked::Clocked) -> Option<base::NodeId> { <protocol::clocked::Clocked>::time_master(a0) }
fn f839<'this>(a0: &'this protocol::clocked::Clocked) -> Option<&'this (protocol::clocked::PendingWrite, base::SimDuration)> { <protocol::clocked::Clocked>::last_acknowledged(a0) }
fn f840() { fn is<It: check::Monitors<protocol::clocked::Clocked>>() {} is::<family::clocked::monitors::Monitors>(); }
fn f841() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + check::Monitored>() {} is::<protocol::clocked::Clocked>(); }
fn f842(it: &protocol::clocked::ClockedBody) { use netsplit::protocol::clocked::ClockedBody::*; match it {
    Raft { group: v0, message: v1, closed: v2 } => { let _: &protocol::clocked::GroupId = v0; let _: &protocol::raft::RaftMessage = v1; let _: &Option<protocol::clocked::ClosedTimestamp> = v2; }
    Read(v0) => { let _: &protocol::clocked::SnapshotRead = v0; }
    Uncertain(v0) => { let _: &protocol::clocked::SnapshotRead = v0; }
    Answer { request: v0, reply: v1 } => { let _: &base::RequestId = v0; let _: &protocol::Reply = v1; }
    AskTime { asked_at: v0 } => { let _: &base::Monotonic = v0; }
    Time { asked_at: v0, wall: v1 } => { let _: &base::Monotonic = v0; let _: &base::Wall = v1; }
} }
fn f843<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::ClockedBody>(); }
fn f844() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::ClockedBody>(); }
fn f845(it: protocol::clocked::ClockedConfig) -> protocol::clocked::ClockedConfig { protocol::clocked::ClockedConfig { ..it } }
fn f846<'this>(a0: &'this protocol::clocked::ClockedConfig) -> bool { <protocol::clocked::ClockedConfig>::has_time_master(a0) }
fn f847() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::clocked::ClockedConfig>(); }
fn f848(it: protocol::clocked::ClockedMessage) -> protocol::clocked::ClockedMessage { protocol::clocked::ClockedMessage { ..it } }
fn f849() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::clocked::ClockedMessage>(); }
fn f850(it: &protocol::clocked::ClockedNote) { use netsplit::protocol::clocked::ClockedNote::*; match it {
    Raft { group: v0, note: v1 } => { let _: &protocol::clocked::GroupId = v0; let _: &protocol::raft::RaftNote = v1; }
    Stamped { request: v0, key: v1, term: v2, stamp: v3 } => { let _: &base::RequestId = v0; let _: &protocol::Key = v1; let _: &protocol::raft::Term = v2; let _: &protocol::clocked::Timestamp = v3; }
    Waits { request: v0, left: v1 } => { let _: &base::RequestId = v0; let _: &base::SimDuration = v1; }
    Confirmed { request: v0, key: v1, stamp: v2, copying: v3, took: v4 } => { let _: &base::RequestId = v0; let _: &protocol::Key = v1; let _: &protocol::clocked::Timestamp = v2; let _: &base::SimDuration = v3; let _: &base::SimDuration = v4; }
    Served { read: v0, version: v1, value: v2, term: v3 } => { let _: &protocol::clocked::SnapshotRead = v0; let _: &protocol::clocked::Timestamp = v1; let _: &Option<protocol::Value> = v2; let _: &Option<protocol::raft::Term> = v3; }
    Restarts { request: v0, from: v1, to: v2 } => { let _: &base::RequestId = v0; let _: &protocol::clocked::Timestamp = v1; let _: &protocol::clocked::Timestamp = v2; }
    Behind { request: v0, stamp: v1 } => { let _: &base::RequestId = v0; let _: &protocol::clocked::Timestamp = v1; }
    Leased { group: v0, until: v1 } => { let _: &protocol::clocked::GroupId = v0; let _: &protocol::clocked::Timestamp = v1; }
    NoLease { request: v0 } => { let _: &base::RequestId = v0; }
    TooFarAhead { request: v0 } => { let _: &base::RequestId = v0; }
    Synchronised { before: v0, after: v1 } => { let _: &Option<base::SimDuration> = v0; let _: &base::SimDuration = v1; }
    Stops { far: v0 } => { let _: &base::NodeSet = v0; }
} }
fn f851() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::clocked::ClockedNote>(); }
fn f852(it: &protocol::clocked::ClosedTimestamp) { let protocol::clocked::ClosedTimestamp { index: v0, stamp: v1 } = it; let _: &protocol::raft::Index = v0; let _: &protocol::clocked::Timestamp = v1; }
fn f853(it: protocol::clocked::ClosedTimestamp) -> protocol::clocked::ClosedTimestamp { protocol::clocked::ClosedTimestamp { ..it } }
fn f854<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::ClosedTimestamp>(); }
fn f855() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::ClosedTimestamp>(); }
fn f856(it: &protocol::clocked::DisplayTimestamp) { let protocol::clocked::DisplayTimestamp(v0) = it; let _: &protocol::clocked::Timestamp = v0; }
fn f857(it: protocol::clocked::DisplayTimestamp) -> protocol::clocked::DisplayTimestamp { let protocol::clocked::DisplayTimestamp(v0) = it; protocol::clocked::DisplayTimestamp(v0) }
fn f858() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + std::fmt::Display>() {} is::<protocol::clocked::DisplayTimestamp>(); }
fn f859(it: &protocol::clocked::GroupCommand) { use netsplit::protocol::clocked::GroupCommand::*; match it {
    Write { request: v0, stamp: v1, operation: v2 } => { let _: &base::RequestId = v0; let _: &protocol::clocked::Timestamp = v1; let _: &protocol::Operation = v2; }
    Lease { until: v0 } => { let _: &protocol::clocked::Timestamp = v0; }
} }
fn f860(a0: &protocol::raft::Entry) -> Option<protocol::clocked::GroupCommand> { <protocol::clocked::GroupCommand>::from_entry(a0) }
fn f861<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::GroupCommand>(); }
fn f862() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::GroupCommand>(); }
fn f863(it: protocol::clocked::GroupId) -> protocol::clocked::GroupId { let protocol::clocked::GroupId(v0) = it; protocol::clocked::GroupId(v0) }
fn f864() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::clocked::GroupId>(); }
fn f865(it: &protocol::clocked::GroupReplica) { let protocol::clocked::GroupReplica { .. } = it; }
fn f866<'this>(a0: &'this protocol::clocked::GroupReplica) -> protocol::clocked::GroupId { <protocol::clocked::GroupReplica>::id(a0) }
fn f867<'this>(a0: &'this protocol::clocked::GroupReplica) -> &'this protocol::raft::Raft { <protocol::clocked::GroupReplica>::raft(a0) }
fn f868<'this>(a0: &'this protocol::clocked::GroupReplica) -> bool { <protocol::clocked::GroupReplica>::leads(a0) }
fn f869<'this>(a0: &'this protocol::clocked::GroupReplica) -> protocol::clocked::Timestamp { <protocol::clocked::GroupReplica>::safe_time(a0) }
fn f870<'this>(a0: &'this protocol::clocked::GroupReplica) -> &'this [protocol::clocked::PendingWrite] { <protocol::clocked::GroupReplica>::writes(a0) }
fn f871<'this>(a0: &'this protocol::clocked::GroupReplica, a1: &protocol::Key, a2: protocol::clocked::Timestamp) -> (protocol::clocked::Timestamp, Option<&'this protocol::Value>) { <protocol::clocked::GroupReplica>::version(a0, a1, a2) }
fn f872<'this>(a0: &'this protocol::clocked::GroupReplica) -> Option<protocol::clocked::Timestamp> { <protocol::clocked::GroupReplica>::previous_lease_end(a0) }
fn f873() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug>() {} is::<protocol::clocked::GroupReplica>(); }
fn f874(it: protocol::clocked::Interval) -> protocol::clocked::Interval { protocol::clocked::Interval { ..it } }
fn f875() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::clocked::Interval>(); }
const _: u8 = protocol::clocked::MAX_GROUPS;
const _: protocol::clocked::Timestamp = protocol::clocked::MIN_TIMESTAMP;
fn f876(it: &protocol::clocked::PendingWrite) { let protocol::clocked::PendingWrite { request: v0, key: v1, stamp: v2, stamped_at: v3, .. } = it; let _: &base::RequestId = v0; let _: &protocol::Key = v1; let _: &protocol::clocked::Timestamp = v2; let _: &base::Monotonic = v3; }
fn f877<'this>(a0: &'this protocol::clocked::PendingWrite) -> bool { <protocol::clocked::PendingWrite>::is_replicated(a0) }
fn f878() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<protocol::clocked::PendingWrite>(); }
fn f879(it: &protocol::clocked::ReadTime) { use netsplit::protocol::clocked::ReadTime::*; match it {
    Now => { }
    Past => { }
} }
fn f880<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::ReadTime>(); }
fn f881() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::ReadTime>(); }
fn f882(it: &protocol::clocked::SnapshotRead) { let protocol::clocked::SnapshotRead { request: v0, key: v1, stamp: v2, limit: v3, is_now: v4 } = it; let _: &base::RequestId = v0; let _: &protocol::Key = v1; let _: &protocol::clocked::Timestamp = v2; let _: &protocol::clocked::Timestamp = v3; let _: &bool = v4; }
fn f883(it: protocol::clocked::SnapshotRead) -> protocol::clocked::SnapshotRead { protocol::clocked::SnapshotRead { ..it } }
fn f884<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::SnapshotRead>(); }
fn f885() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::SnapshotRead>(); }
const _: u8 = protocol::clocked::TIMERS_PER_GROUP;
fn f886(it: protocol::clocked::Timestamp) -> data::Hlc { it }
fn f887(it: &protocol::clocked::VersionStore) { let protocol::clocked::VersionStore { .. } = it; }
fn f888<'a>(a0: &'a protocol::clocked::VersionStore, a1: &protocol::Key, a2: protocol::clocked::Timestamp, a3: Option<&'a protocol::Value>) -> (protocol::clocked::Timestamp, Option<&'a protocol::Value>) { <protocol::clocked::VersionStore>::at(a0, a1, a2, a3) }
fn f889<'this>(a0: &'this mut protocol::clocked::VersionStore, a1: (&protocol::Key, &protocol::Update), a2: protocol::clocked::Timestamp, a3: Option<&protocol::Value>) -> protocol::Reply { <protocol::clocked::VersionStore>::write(a0, a1, a2, a3) }
fn f890() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default>() {} is::<protocol::clocked::VersionStore>(); }
fn f891(it: protocol::leaderless::AntiEntropy) -> protocol::leaderless::AntiEntropy { protocol::leaderless::AntiEntropy { ..it } }
fn f892() { let _: u8 = const { protocol::leaderless::AntiEntropy::DEPTH_MAX }; }
fn f893() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::AntiEntropy>(); }
fn f894(it: &protocol::leaderless::ArrivalPath) { use netsplit::protocol::leaderless::ArrivalPath::*; match it {
    Write => { }
    WriteBack => { }
    ReadRepair => { }
    Handoff => { }
    AntiEntropy => { }
    Typing => { }
    Causes => { }
    CatchingUp => { }
} }
fn f895<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::ArrivalPath>(); }
fn f896() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<protocol::leaderless::ArrivalPath>(); }
fn f897(it: &protocol::leaderless::Break) { use netsplit::protocol::leaderless::Break::*; match it {
    AnswerBeforeQuorum => { }
    AcknowledgeBeforePersisting => { }
    AnswerBeforeWriteBack => { }
    ServerVersionVectors => { }
    SharedActor => { }
    LastArrivalWins => { }
    RepairOverwrites => { }
    TombstoneWithoutGrace => { }
    HintDroppedOnRestart => { }
    ForgetHintWhenSent => { }
    TreeWithoutTombstones => { }
    NameBeforePersisting => { }
    HintToAnyone => { }
    AnswerAfterErasure => { }
    WriteAtAnyReplica => { }
} }
fn f898() { let _: [protocol::leaderless::Break; 15] = const { protocol::leaderless::Break::ALL }; }
fn f899() { fn is<It: FromIterator<protocol::leaderless::Break>>() {} is::<protocol::leaderless::Breaks>(); }
fn f900() { fn is<It: From<protocol::leaderless::Break>>() {} is::<protocol::leaderless::Breaks>(); }
fn f901() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::Break>(); }
fn f902() { let _: protocol::leaderless::Breaks = const { protocol::leaderless::Breaks::NONE }; }
fn f903() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::Breaks>(); }
const _: u8 = protocol::leaderless::CAUSAL_DEPS_WAIT;
fn f904<'this>(a0: &'this protocol::leaderless::CatchingUp) -> base::NodeSet { <protocol::leaderless::CatchingUp>::finished_sources(a0) }
fn f905<'this>(a0: &'this protocol::leaderless::CatchingUp) -> base::NodeSet { <protocol::leaderless::CatchingUp>::authoritative_sources(a0) }
fn f906() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::CatchingUp>(); }
fn f907(it: &protocol::leaderless::CausalDeps) { let protocol::leaderless::CausalDeps { .. } = it; }
fn f908<'this>(a0: &'this protocol::leaderless::CausalDeps, a1: &protocol::Key) -> Option<&'this protocol::leaderless::KeyDep> { <protocol::leaderless::CausalDeps>::get(a0, a1) }
fn f909<'this>(a0: &'this protocol::leaderless::CausalDeps) -> impl Iterator<Item = (&'this protocol::Key, &'this protocol::leaderless::KeyDep)> { <protocol::leaderless::CausalDeps>::iter(a0) }
fn f910(a0: &mut protocol::leaderless::CausalDeps, a1: &protocol::Key, a2: &protocol::leaderless::KeyDep) { <protocol::leaderless::CausalDeps>::add(a0, a1, a2) }
fn f911(a0: &mut protocol::leaderless::CausalDeps, a1: &protocol::leaderless::CausalDeps) { <protocol::leaderless::CausalDeps>::join(a0, a1) }
fn f912(a0: protocol::leaderless::CausalDeps, a1: &protocol::Key) -> protocol::leaderless::CausalDeps { <protocol::leaderless::CausalDeps>::without(a0, a1) }
fn f913<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::CausalDeps>(); }
fn f914() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq + Hash + Serialize>() {} is::<protocol::leaderless::CausalDeps>(); }
fn f915(it: &protocol::leaderless::Conflicts) { use netsplit::protocol::leaderless::Conflicts::*; match it {
    LastWriterWins => { }
    Siblings => { }
    Union => { }
    Highest => { }
    Counter => { }
    Set => { }
    Text => { }
    TwoPhaseSet => { }
    LwwSet => { }
} }
fn f916() { let _: [protocol::leaderless::Conflicts; 9] = const { protocol::leaderless::Conflicts::ALL }; }
fn f917(a0: protocol::leaderless::Conflicts) -> bool { <protocol::leaderless::Conflicts>::supports_causal_deps(a0) }
fn f918(a0: protocol::leaderless::Conflicts) -> bool { <protocol::leaderless::Conflicts>::is_crdt(a0) }
fn f919() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::Conflicts>(); }
fn f920() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::Coordination>(); }
fn f921(it: &protocol::leaderless::Coordinator) { use netsplit::protocol::leaderless::Coordinator::*; match it {
    Replica => { }
    Proxy => { }
} }
fn f922() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::Coordinator>(); }
fn f923(it: &protocol::leaderless::Detector) { use netsplit::protocol::leaderless::Detector::*; match it {
    Off => { }
    Timeout(v0) => { let _: &base::SimDuration = v0; }
    PhiMilli(v0) => { let _: &u32 = v0; }
} }
fn f924() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::Detector>(); }
fn f925(it: &protocol::leaderless::DiskState) { use netsplit::protocol::leaderless::DiskState::*; match it {
    Erased => { }
    CaughtUp => { }
    Whole => { }
} }
fn f926() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<protocol::leaderless::DiskState>(); }
fn f927(it: &protocol::leaderless::Fanout) { use netsplit::protocol::leaderless::Fanout::*; match it {
    All => { }
    Quorum => { }
} }
fn f928() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::Fanout>(); }
fn f929(it: &protocol::leaderless::Heartbeat) { let protocol::leaderless::Heartbeat { start: v0, count: v1 } = it; let _: &u64 = v0; let _: &u64 = v1; }
fn f930(it: protocol::leaderless::Heartbeat) -> protocol::leaderless::Heartbeat { protocol::leaderless::Heartbeat { ..it } }
fn f931<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Heartbeat>(); }
fn f932() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::leaderless::Heartbeat>(); }
fn f933(it: protocol::leaderless::Hint) -> protocol::leaderless::Hint { protocol::leaderless::Hint { ..it } }
fn f934() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::Hint>(); }
fn f935(it: &protocol::leaderless::KeyDep) { let protocol::leaderless::KeyDep { stamp: v0, names: v1, at: v2 } = it; let _: &Option<data::LwwTimestamp> = v0; let _: &data::VersionVector = v1; let _: &Option<base::Wall> = v2; }
fn f936(it: protocol::leaderless::KeyDep) -> protocol::leaderless::KeyDep { protocol::leaderless::KeyDep { ..it } }
fn f937<'this>(a0: &'this protocol::leaderless::KeyDep, a1: &protocol::leaderless::KeyDep) -> bool { <protocol::leaderless::KeyDep>::includes(a0, a1) }
fn f938(a0: &mut protocol::leaderless::KeyDep, a1: &protocol::leaderless::KeyDep) { <protocol::leaderless::KeyDep>::join(a0, a1) }
fn f939<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::KeyDep>(); }
fn f940() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq + Hash + Serialize>() {} is::<protocol::leaderless::KeyDep>(); }
fn f941(it: protocol::leaderless::KeyRule) -> protocol::leaderless::KeyRule { protocol::leaderless::KeyRule { ..it } }
fn f942() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::KeyRule>(); }
fn f943<'this>(a0: &'this protocol::leaderless::Leaderless, a1: &protocol::Key) -> bool { <protocol::leaderless::Leaderless>::can_serve_reads(a0, a1) }
fn f944<'this>(a0: &'this protocol::leaderless::Leaderless) -> bool { <protocol::leaderless::Leaderless>::declines_reads(a0) }
fn f945<'this>(a0: &'this protocol::leaderless::Leaderless, a1: &protocol::Key) -> &'this [base::NodeId] { <protocol::leaderless::Leaderless>::preference_list(a0, a1) }
fn f946() { fn is<It: check::Monitors<protocol::leaderless::Leaderless>>() {} is::<check::leaderless::LeaderlessMonitors>(); }
fn f947() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + check::Monitored>() {} is::<protocol::leaderless::Leaderless>(); }
fn f948(it: &protocol::leaderless::LeaderlessChange) { use netsplit::protocol::leaderless::LeaderlessChange::*; match it {
    Started(v0) => { let _: &u64 = v0; }
    Adopted => { }
    Cell { key: v0, versions: v1, minted: v2 } => { let _: &protocol::Key = v0; let _: &Option<protocol::leaderless::Versions> = v1; let _: &Option<u64> = v2; }
    Hint { home: v0, key: v1, hint: v2 } => { let _: &base::NodeId = v0; let _: &protocol::Key = v1; let _: &Option<protocol::leaderless::Hint> = v2; }
    CaughtUp => { }
    Together(v0) => { let _: &Vec<protocol::leaderless::LeaderlessChange> = v0; }
} }
fn f949() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::LeaderlessChange>(); }
fn f950(it: protocol::leaderless::LeaderlessConfig) -> protocol::leaderless::LeaderlessConfig { protocol::leaderless::LeaderlessConfig { ..it } }
fn f951<'this>(a0: &'this protocol::leaderless::LeaderlessConfig, a1: &protocol::Key) -> bool { <protocol::leaderless::LeaderlessConfig>::queries_timestamp(a0, a1) }
fn f952<'this>(a0: &'this protocol::leaderless::LeaderlessConfig) -> bool { <protocol::leaderless::LeaderlessConfig>::is_linearizable(a0) }
fn f953() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::LeaderlessConfig>(); }
fn f954(it: protocol::leaderless::LeaderlessDurable) -> protocol::leaderless::LeaderlessDurable { protocol::leaderless::LeaderlessDurable { ..it } }
fn f955() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::LeaderlessDurable>(); }
fn f956(it: &protocol::leaderless::LeaderlessMessage) { use netsplit::protocol::leaderless::LeaderlessMessage::*; match it {
    Put { request: v0, key: v1, versions: v2, hint_for: v3, way: v4 } => { let _: &base::RequestId = v0; let _: &protocol::Key = v1; let _: &protocol::leaderless::Versions = v2; let _: &Option<base::NodeId> = v3; let _: &protocol::leaderless::ArrivalPath = v4; }
    PutAck { request: v0 } => { let _: &base::RequestId = v0; }
    Get { request: v0, key: v1 } => { let _: &base::RequestId = v0; let _: &protocol::Key = v1; }
    GetReply { request: v0, versions: v1 } => { let _: &base::RequestId = v0; let _: &Option<protocol::leaderless::Versions> = v1; }
    Repair { key: v0, versions: v1 } => { let _: &protocol::Key = v0; let _: &protocol::leaderless::Versions = v1; }
    Handoff { key: v0, versions: v1, generation: v2 } => { let _: &protocol::Key = v0; let _: &protocol::leaderless::Versions = v1; let _: &u64 = v2; }
    HandoffAck { key: v0, generation: v1 } => { let _: &protocol::Key = v0; let _: &u64 = v1; }
    Forward(v0) => { let _: &Box<protocol::Request> = v0; }
    Forwarded { request: v0, reply: v1 } => { let _: &base::RequestId = v0; let _: &protocol::Reply = v1; }
    Compare { hashes: v0 } => { let _: &Vec<(data::Branch, u64)> = v0; }
    Differ { branches: v0 } => { let _: &Vec<data::Branch> = v0; }
    Sync { leaves: v0, cells: v1, is_answer: v2 } => { let _: &Vec<u32> = v0; let _: &Vec<(protocol::Key, protocol::leaderless::Versions)> = v1; let _: &bool = v2; }
    Gossip { beats: v0 } => { let _: &Vec<(base::NodeId, protocol::leaderless::Heartbeat)> = v0; }
    Letters { key: v0, changes: v1 } => { let _: &protocol::Key = v0; let _: &Vec<data::TextChange> = v1; }
    LettersAck { key: v0, seen: v1 } => { let _: &protocol::Key = v0; let _: &data::VersionVector = v1; }
    Lacks { keys: v0 } => { let _: &Vec<protocol::Key> = v0; }
    Causes { cells: v0 } => { let _: &Vec<(protocol::Key, protocol::leaderless::Versions)> = v0; }
    CatchUp { since: v0, after: v1 } => { let _: &base::Wall = v0; let _: &Option<protocol::Key> = v1; }
    CatchUpPart { since: v0, after: v1, cells: v2, is_last: v3, is_whole: v4 } => { let _: &base::Wall = v0; let _: &Option<protocol::Key> = v1; let _: &Vec<(protocol::Key, protocol::leaderless::Versions)> = v2; let _: &bool = v3; let _: &bool = v4; }
    NotYet { request: v0 } => { let _: &base::RequestId = v0; }
} }
fn f957() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::LeaderlessMessage>(); }
fn f958(it: &protocol::leaderless::LeaderlessNote) { use netsplit::protocol::leaderless::LeaderlessNote::*; match it {
    TooFewAlive { request: v0, key: v1, need: v2, alive: v3 } => { let _: &base::RequestId = v0; let _: &protocol::Key = v1; let _: &u8 = v2; let _: &base::NodeSet = v3; }
    GaveUp { request: v0, need: v1, replied: v2 } => { let _: &base::RequestId = v0; let _: &u8 = v1; let _: &base::NodeSet = v2; }
    Wrote { request: v0, key: v1, content: v2, stamps: v3, has_copy: v4 } => { let _: &base::RequestId = v0; let _: &protocol::Key = v1; let _: &Option<protocol::leaderless::VersionContent> = v2; let _: &Option<(data::LwwTimestamp, Option<data::LwwTimestamp>)> = v3; let _: &bool = v4; }
    Enough { request: v0, acked: v1, home: v2 } => { let _: &base::RequestId = v0; let _: &base::NodeSet = v1; let _: &base::NodeSet = v2; }
    Merged { key: v0, from: v1, way: v2, held: v3, notes: v4 } => { let _: &protocol::Key = v0; let _: &base::NodeId = v1; let _: &protocol::leaderless::ArrivalPath = v2; let _: &u8 = v3; let _: &Vec<data::MergeNote<protocol::leaderless::VersionContent>> = v4; }
    Repairs { key: v0, behind: v1 } => { let _: &protocol::Key = v0; let _: &base::NodeSet = v1; }
    HintKept { home: v0, key: v1 } => { let _: &base::NodeId = v0; let _: &protocol::Key = v1; }
    HintDelivered { home: v0, key: v1 } => { let _: &base::NodeId = v0; let _: &protocol::Key = v1; }
    HintExpired { home: v0, key: v1 } => { let _: &base::NodeId = v0; let _: &protocol::Key = v1; }
    HintForgotten { home: v0, key: v1 } => { let _: &base::NodeId = v0; let _: &protocol::Key = v1; }
    TreesDiffer { with: v0, leaves: v1, sent: v2 } => { let _: &base::NodeId = v0; let _: &u32 = v1; let _: &Vec<protocol::Key> = v2; }
    Purged { key: v0 } => { let _: &protocol::Key = v0; }
    Suspects { node: v0 } => { let _: &base::NodeId = v0; }
    Trusts { node: v0 } => { let _: &base::NodeId = v0; }
    Typed { key: v0, typed: v1, struck: v2 } => { let _: &protocol::Key = v0; let _: &u64 = v1; let _: &u64 = v2; }
    NoText { key: v0 } => { let _: &protocol::Key = v0; }
    HeldBack { key: v0, from: v1, lacks: v2 } => { let _: &protocol::Key = v0; let _: &base::NodeId = v1; let _: &Vec<protocol::Key> = v2; }
    Behind { request: v0, lacks: v1 } => { let _: &base::RequestId = v0; let _: &Vec<protocol::Key> = v1; }
    Erased => { }
    CaughtUp { with: v0 } => { let _: &base::NodeSet = v0; }
    NotYet { key: v0 } => { let _: &protocol::Key = v0; }
    OwnerAway { request: v0, key: v1, owner: v2 } => { let _: &base::RequestId = v0; let _: &protocol::Key = v1; let _: &base::NodeId = v2; }
} }
fn f959() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::LeaderlessNote>(); }
fn f960(it: &protocol::leaderless::ReadRepair) { use netsplit::protocol::leaderless::ReadRepair::*; match it {
    Off => { }
    Async => { }
    Blocking => { }
} }
fn f961() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::ReadRepair>(); }
fn f962(it: &protocol::leaderless::RequestPhase) { use netsplit::protocol::leaderless::RequestPhase::*; match it {
    Write { targets: v0, acked: v1, need: v2, versions: v3 } => { let _: &Vec<(base::NodeId, Option<base::NodeId>)> = v0; let _: &base::NodeSet = v1; let _: &u8 = v2; let _: &protocol::leaderless::Versions = v3; }
    Read { asked: v0, replies: v1, declined: v2, need: v3, write: v4 } => { let _: &base::NodeSet = v0; let _: &Vec<(base::NodeId, Option<protocol::leaderless::Versions>)> = v1; let _: &base::NodeSet = v2; let _: &u8 = v3; let _: &Option<Box<protocol::Request>> = v4; }
    WriteBack { holders: v0, need: v1, found: v2 } => { let _: &base::NodeSet = v0; let _: &u8 = v1; let _: &protocol::leaderless::Versions = v2; }
    Forwarded { to: v0, is_read: v1, request: v2 } => { let _: &base::NodeId = v0; let _: &bool = v1; let _: &Box<protocol::Request> = v2; }
    Behind { request: v0 } => { let _: &Box<protocol::Request> = v0; }
} }
fn f963() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug>() {} is::<protocol::leaderless::RequestPhase>(); }
fn f964(it: &protocol::leaderless::SiblingValue) { let protocol::leaderless::SiblingValue { content: v0, at: v1 } = it; let _: &protocol::leaderless::VersionContent = v0; let _: &base::Wall = v1; }
fn f965(it: protocol::leaderless::SiblingValue) -> protocol::leaderless::SiblingValue { protocol::leaderless::SiblingValue { ..it } }
fn f966<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::SiblingValue>(); }
fn f967() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<protocol::leaderless::SiblingValue>(); }
fn f968(it: &protocol::leaderless::StoredKey) { let protocol::leaderless::StoredKey { versions: v0, .. } = it; let _: &protocol::leaderless::Versions = v0; }
fn f969() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug>() {} is::<protocol::leaderless::StoredKey>(); }
fn f970(it: &protocol::leaderless::VersionContent) { use netsplit::protocol::leaderless::VersionContent::*; match it {
    Value(v0) => { let _: &protocol::Value = v0; }
    Deleted => { }
} }
fn f971<'this>(a0: &'this protocol::leaderless::VersionContent) -> Option<&'this protocol::Value> { <protocol::leaderless::VersionContent>::value(a0) }
fn f972<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::VersionContent>(); }
fn f973() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<protocol::leaderless::VersionContent>(); }
fn f974(it: &protocol::leaderless::Versions) { use netsplit::protocol::leaderless::Versions::*; match it {
    Lww(v0) => { let _: &std::sync::Arc<data::LwwRegister<protocol::leaderless::VersionContent>> = v0; }
    Siblings(v0) => { let _: &std::sync::Arc<data::Siblings<protocol::leaderless::SiblingValue>> = v0; }
    ServerVectors(v0) => { let _: &std::sync::Arc<data::ServerVectorSiblings<protocol::leaderless::SiblingValue>> = v0; }
    Counter(v0) => { let _: &std::sync::Arc<data::PnCounter> = v0; }
    Set(v0) => { let _: &std::sync::Arc<data::OptOrSet<protocol::Element>> = v0; }
    Text(v0) => { let _: &std::sync::Arc<data::Text> = v0; }
    Resting(v0) => { let _: &std::sync::Arc<protocol::leaderless::VersionsWithDeps> = v0; }
    TwoPhaseSet(v0) => { let _: &std::sync::Arc<data::TwoPhaseSet<protocol::Element>> = v0; }
    LwwSet(v0) => { let _: &std::sync::Arc<data::LwwMap<protocol::Element, ()>> = v0; }
} }
fn f975<'this>(a0: &'this protocol::leaderless::Versions) -> Option<&'this protocol::leaderless::CausalDeps> { <protocol::leaderless::Versions>::causal_deps(a0) }
fn f976<'this>(a0: &'this protocol::leaderless::Versions) -> protocol::leaderless::KeyDep { <protocol::leaderless::Versions>::as_dep(a0) }
fn f977(a0: protocol::leaderless::Conflicts, a1: bool) -> protocol::leaderless::Versions { <protocol::leaderless::Versions>::empty(a0, a1) }
fn f978<'this>(a0: &'this protocol::leaderless::Versions, a1: base::Wall) -> Option<base::SimDuration> { <protocol::leaderless::Versions>::tombstone_age(a0, a1) }
fn f979() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::leaderless::Versions>(); }
fn f980(it: &protocol::leaderless::VersionsWithDeps) { let protocol::leaderless::VersionsWithDeps { versions: v0, past: v1 } = it; let _: &protocol::leaderless::Versions = v0; let _: &protocol::leaderless::CausalDeps = v1; }
fn f981(it: protocol::leaderless::VersionsWithDeps) -> protocol::leaderless::VersionsWithDeps { protocol::leaderless::VersionsWithDeps { ..it } }
fn f982<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::VersionsWithDeps>(); }
fn f983() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Hash + Serialize>() {} is::<protocol::leaderless::VersionsWithDeps>(); }
fn f984(a0: &[protocol::Value]) -> protocol::Value { protocol::leaderless::union_of_lists(a0) }
fn f985(it: &protocol::leaderless::version::WriteMetadata) { let protocol::leaderless::version::WriteMetadata { actor: v0, minted: v1, stamp: v2, past: v3 } = it; let _: &base::NodeId = v0; let _: &u64 = v1; let _: &data::LwwTimestamp = v2; let _: &data::VersionVector = v3; }
fn f986(it: protocol::leaderless::version::WriteMetadata) -> protocol::leaderless::version::WriteMetadata { protocol::leaderless::version::WriteMetadata { ..it } }
fn f987() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug>() {} is::<protocol::leaderless::version::WriteMetadata>(); }
fn f988(it: &protocol::raft::AppFeatures) { let protocol::raft::AppFeatures { text: v0 } = it; let _: &Option<protocol::Key> = v0; }
fn f989(it: protocol::raft::AppFeatures) -> protocol::raft::AppFeatures { protocol::raft::AppFeatures { ..it } }
fn f990<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::AppFeatures>(); }
fn f991() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<protocol::raft::AppFeatures>(); }
fn f992(it: protocol::raft::Append) -> protocol::raft::Append { protocol::raft::Append { ..it } }
fn f993() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Append>(); }
fn f994(it: &protocol::raft::AppendOutcome) { use netsplit::protocol::raft::AppendOutcome::*; match it {
    Matched(v0) => { let _: &protocol::raft::Index = v0; }
    Conflict { previous: v0, retry_from: v1 } => { let _: &protocol::raft::Index = v0; let _: &protocol::raft::Index = v1; }
    OldTerm => { }
} }
fn f995() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::AppendOutcome>(); }
fn f996(it: &protocol::raft::AppendRefusal) { use netsplit::protocol::raft::AppendRefusal::*; match it {
    OldTerm { current: v0 } => { let _: &protocol::raft::Term = v0; }
    Missing { previous: v0, last: v1 } => { let _: &protocol::raft::Index = v0; let _: &protocol::raft::Index = v1; }
    Mismatch { previous: v0, term: v1 } => { let _: &protocol::raft::LogEnd = v0; let _: &protocol::raft::Term = v1; }
} }
fn f997() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::AppendRefusal>(); }
fn f998(it: &protocol::raft::Ballot) { use netsplit::protocol::raft::Ballot::*; match it {
    Pre => { }
    Real => { }
    Transfer => { }
} }
fn f999() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Ballot>(); }
fn f1000(it: &protocol::raft::Break) { use netsplit::protocol::raft::Break::*; match it {
    VoteWithoutPersisting => { }
    AcknowledgeBeforePersisting => { }
    LeaderDropsUncommitted => { }
    SkipLogMatching => { }
    IgnoreLogUpToDateness => { }
    CommitOldTermsByCounting => { }
    ApplyBeforeCommit => { }
    CountSentAsMatched => { }
    PreVoteRaisesTerm => { }
    CheckQuorumCountsSends => { }
    LeaseWithoutMargin => { }
    LeaseFromReceipt => { }
    TransferKeepsLease => { }
    RestartForgetsLeader => { }
    ServeReadsLocally => { }
    ReadIndexBeforeOwnTerm => { }
    AcknowledgeBeforeReplicating => { }
    NoSessions => { }
    SnapshotWithoutSessions => { }
    MembershipWithoutCorrection => { }
    ManyChangesAtOnce => { }
    TokensStartAgain => { }
    StorageForgetsTokens => { }
    StorageSkipsCheck => { }
    ExpiryIgnoresRenewal => { }
} }
fn f1001() { let _: [protocol::raft::Break; 25] = const { protocol::raft::Break::ALL }; }
fn f1002() { fn is<It: FromIterator<protocol::raft::Break>>() {} is::<protocol::raft::Breaks>(); }
fn f1003() { fn is<It: From<protocol::raft::Break>>() {} is::<protocol::raft::Breaks>(); }
fn f1004() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Break>(); }
fn f1005() { let _: protocol::raft::Breaks = const { protocol::raft::Breaks::NONE }; }
fn f1006() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Breaks>(); }
fn f1007() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Candidacy>(); }
fn f1008(it: &protocol::raft::Command) { use netsplit::protocol::raft::Command::*; match it {
    Noop => { }
    Operation(v0) => { let _: &std::sync::Arc<protocol::raft::Proposal> = v0; }
    Configure(v0) => { let _: &std::sync::Arc<protocol::raft::Configuration> = v0; }
    Letters(v0) => { let _: &std::sync::Arc<protocol::raft::TextEditCommand> = v0; }
    Expire(v0) => { let _: &protocol::raft::locks::LeaseRenewal = v0; }
} }
fn f1009() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Command>(); }
fn f1010(it: protocol::raft::Configuration) -> protocol::raft::Configuration { protocol::raft::Configuration { ..it } }
fn f1011() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Configuration>(); }
fn f1012() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Entries>(); }
fn f1013(it: protocol::raft::Entry) -> protocol::raft::Entry { protocol::raft::Entry { ..it } }
fn f1014() { fn is<It: FromIterator<protocol::raft::Entry>>() {} is::<protocol::raft::Entries>(); }
fn f1015() { fn is<It: From<protocol::raft::Entry>>() {} is::<protocol::raft::Entries>(); }
fn f1016() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Entry>(); }
fn f1017(it: &protocol::raft::FollowerProgress) { let protocol::raft::FollowerProgress { next: v0, matched: v1, mode: v2, round: v3, heard_at: v4, .. } = it; let _: &protocol::raft::Index = v0; let _: &protocol::raft::Index = v1; let _: &protocol::raft::ReplicationMode = v2; let _: &u64 = v3; let _: &base::Monotonic = v4; }
fn f1018() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<protocol::raft::FollowerProgress>(); }
fn f1019() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::FollowerRead>(); }
fn f1020(it: &protocol::raft::FollowerReads) { use netsplit::protocol::raft::FollowerReads::*; match it {
    Refuse => { }
    ReadIndex => { }
    Local => { }
    WithLeader => { }
} }
fn f1021(a0: protocol::raft::FollowerReads) -> bool { <protocol::raft::FollowerReads>::may_be_stale(a0) }
fn f1022() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::FollowerReads>(); }
fn f1023(it: protocol::raft::Index) -> protocol::raft::Index { let protocol::raft::Index(v0) = it; protocol::raft::Index(v0) }
fn f1024() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Index>(); }
fn f1025(it: protocol::raft::InstallSnapshot) -> protocol::raft::InstallSnapshot { protocol::raft::InstallSnapshot { ..it } }
fn f1026() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::InstallSnapshot>(); }
fn f1027() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Leadership>(); }
fn f1028(it: &protocol::raft::LeadershipTransfer) { let protocol::raft::LeadershipTransfer { to: v0, is_asked: v1 } = it; let _: &base::NodeId = v0; let _: &bool = v1; }
fn f1029(it: protocol::raft::LeadershipTransfer) -> protocol::raft::LeadershipTransfer { protocol::raft::LeadershipTransfer { ..it } }
fn f1030() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::raft::LeadershipTransfer>(); }
fn f1031(it: &protocol::raft::Lease) { use netsplit::protocol::raft::Lease::*; match it {
    Until(v0) => { let _: &base::Monotonic = v0; }
    Expired => { }
    None => { }
} }
fn f1032() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Lease>(); }
fn f1033(it: protocol::raft::LockService) -> protocol::raft::LockService { protocol::raft::LockService { ..it } }
fn f1034() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::LockService>(); }
fn f1035<'this>(a0: &'this protocol::raft::Log, a1: protocol::raft::Index, a2: usize) -> protocol::raft::Entries { <protocol::raft::Log>::entries_from(a0, a1, a2) }
fn f1036() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Log>(); }
fn f1037(it: protocol::raft::LogEnd) -> protocol::raft::LogEnd { protocol::raft::LogEnd { ..it } }
fn f1038() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::LogEnd>(); }
fn f1039(it: &protocol::raft::OrderRefusal) { use netsplit::protocol::raft::OrderRefusal::*; match it {
    NotLeader { hint: v0 } => { let _: &Option<base::NodeId> = v0; }
    Transferring => { }
    ChangeUnderWay { index: v0 } => { let _: &protocol::raft::Index = v0; }
    NothingCommittedYet { term: v0 } => { let _: &protocol::raft::Term = v0; }
    ChangesNothing => { }
    NobodyLeft => { }
    NoVoter => { }
    NoFailover => { }
} }
fn f1040() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::OrderRefusal>(); }
fn f1041(it: protocol::raft::PendingRead) -> protocol::raft::PendingRead { protocol::raft::PendingRead { ..it } }
fn f1042() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::PendingRead>(); }
fn f1043(it: protocol::raft::Proposal) -> protocol::raft::Proposal { protocol::raft::Proposal { ..it } }
fn f1044() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Proposal>(); }
fn f1045<'this>(a0: &'this protocol::raft::Raft) -> bool { <protocol::raft::Raft>::may_campaign(a0) }
fn f1046<'this>(a0: &'this protocol::raft::Raft) -> Option<std::sync::Arc<data::Text>> { <protocol::raft::Raft>::local_text(a0) }
fn f1047<'this>(a0: &'this protocol::raft::Raft) -> &'this [data::TextChange] { <protocol::raft::Raft>::uncommitted_edits(a0) }
fn f1048() { fn is<It: check::Monitors<protocol::raft::Raft>>() {} is::<check::raft::Monitors>(); }
fn f1049() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + check::Monitored>() {} is::<protocol::raft::Raft>(); }
fn f1050(it: &protocol::raft::RaftChange) { use netsplit::protocol::raft::RaftChange::*; match it {
    Term { term: v0, voted_for: v1 } => { let _: &protocol::raft::Term = v0; let _: &Option<base::NodeId> = v1; }
    Entries { first: v0, entries: v1 } => { let _: &protocol::raft::Index = v0; let _: &protocol::raft::Entries = v1; }
    Snapshot(v0) => { let _: &std::sync::Arc<protocol::raft::Snapshot> = v0; }
    Typed { change: v0, committed: v1 } => { let _: &data::TextChange = v0; let _: &u64 = v1; }
    Saved(v0, v1) => { let _: &protocol::Key = v0; let _: &protocol::storage::Saved = v1; }
} }
fn f1051() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::RaftChange>(); }
fn f1052(it: protocol::raft::RaftConfig) -> protocol::raft::RaftConfig { protocol::raft::RaftConfig { ..it } }
fn f1053<'this>(a0: &'this protocol::raft::RaftConfig) -> base::SimDuration { <protocol::raft::RaftConfig>::lease_duration(a0) }
fn f1054<'this>(a0: &'this protocol::raft::RaftConfig) -> protocol::raft::RaftOptions { <protocol::raft::RaftConfig>::options(a0) }
fn f1055<'this>(a0: &'this mut protocol::raft::RaftConfig) -> &'this mut protocol::raft::RaftOptions { <protocol::raft::RaftConfig>::options_mut(a0) }
fn f1056() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::RaftConfig>(); }
fn f1057(it: protocol::raft::RaftDurable) -> protocol::raft::RaftDurable { protocol::raft::RaftDurable { ..it } }
fn f1058() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::RaftDurable>(); }
fn f1059(it: &protocol::raft::RaftMessage) { use netsplit::protocol::raft::RaftMessage::*; match it {
    RequestVote { term: v0, last: v1, ballot: v2 } => { let _: &protocol::raft::Term = v0; let _: &protocol::raft::LogEnd = v1; let _: &protocol::raft::Ballot = v2; }
    Vote { term: v0, granted: v1, ballot: v2 } => { let _: &protocol::raft::Term = v0; let _: &bool = v1; let _: &protocol::raft::Ballot = v2; }
    Append(v0) => { let _: &protocol::raft::Append = v0; }
    AppendReply { term: v0, outcome: v1, round: v2 } => { let _: &protocol::raft::Term = v0; let _: &protocol::raft::AppendOutcome = v1; let _: &u64 = v2; }
    InstallSnapshot(v0) => { let _: &protocol::raft::InstallSnapshot = v0; }
    TimeoutNow { term: v0 } => { let _: &protocol::raft::Term = v0; }
    ReadIndex { term: v0, request: v1 } => { let _: &protocol::raft::Term = v0; let _: &base::RequestId = v1; }
    ReadIndexReply { term: v0, request: v1, index: v2 } => { let _: &protocol::raft::Term = v0; let _: &base::RequestId = v1; let _: &Option<protocol::raft::Index> = v2; }
    Forward { term: v0, commands: v1 } => { let _: &protocol::raft::Term = v0; let _: &Vec<protocol::raft::Command> = v1; }
} }
fn f1060() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::RaftMessage>(); }
fn f1061(it: &protocol::raft::RaftNote) { use netsplit::protocol::raft::RaftNote::*; match it {
    BecamePreCandidate { term: v0 } => { let _: &protocol::raft::Term = v0; }
    BecameCandidate { term: v0 } => { let _: &protocol::raft::Term = v0; }
    BecameLeader { term: v0, votes: v1 } => { let _: &protocol::raft::Term = v0; let _: &base::NodeSet = v1; }
    SteppedDown { term: v0, why: v1 } => { let _: &protocol::raft::Term = v0; let _: &protocol::raft::StepDownReason = v1; }
    Follows { leader: v0, term: v1 } => { let _: &base::NodeId = v0; let _: &protocol::raft::Term = v1; }
    VoteGranted { candidate: v0, term: v1 } => { let _: &base::NodeId = v0; let _: &protocol::raft::Term = v1; }
    PreVoteGranted { candidate: v0, term: v1 } => { let _: &base::NodeId = v0; let _: &protocol::raft::Term = v1; }
    VoteRefused { candidate: v0, term: v1, ballot: v2, why: v3 } => { let _: &base::NodeId = v0; let _: &protocol::raft::Term = v1; let _: &protocol::raft::Ballot = v2; let _: &protocol::raft::VoteRefusal = v3; }
    Appended { index: v0, term: v1, request: v2 } => { let _: &protocol::raft::Index = v0; let _: &protocol::raft::Term = v1; let _: &Option<base::RequestId> = v2; }
    Accepted { first: v0, last: v1 } => { let _: &protocol::raft::Index = v0; let _: &protocol::raft::Index = v1; }
    Truncated { first: v0, last: v1 } => { let _: &protocol::raft::Index = v0; let _: &protocol::raft::Index = v1; }
    AppendRefused { leader: v0, why: v1 } => { let _: &base::NodeId = v0; let _: &protocol::raft::AppendRefusal = v1; }
    Committed { index: v0 } => { let _: &protocol::raft::Index = v0; }
    AppliedBefore { index: v0, request: v1 } => { let _: &protocol::raft::Index = v0; let _: &base::RequestId = v1; }
    ReadServed { request: v0, index: v1, by: v2 } => { let _: &base::RequestId = v0; let _: &protocol::raft::Index = v1; let _: &protocol::raft::ReadGuarantee = v2; }
    ReadRefused { request: v0 } => { let _: &base::RequestId = v0; }
    SnapshotTaken { last: v0 } => { let _: &protocol::raft::LogEnd = v0; }
    SnapshotInstalled { last: v0 } => { let _: &protocol::raft::LogEnd = v0; }
    Configured { index: v0, configuration: v1 } => { let _: &protocol::raft::Index = v0; let _: &protocol::raft::Configuration = v1; }
    CaughtUp { learner: v0 } => { let _: &base::NodeId = v0; }
    TransferBegun { to: v0 } => { let _: &base::NodeId = v0; }
    TransferFailed { to: v0 } => { let _: &base::NodeId = v0; }
    OrderRefused { order: v0, why: v1 } => { let _: &protocol::AdminCommand = v0; let _: &protocol::raft::OrderRefusal = v1; }
    Typed { key: v0, typed: v1, struck: v2 } => { let _: &protocol::Key = v0; let _: &u64 = v1; let _: &u64 = v2; }
    TypingRefused { key: v0 } => { let _: &protocol::Key = v0; }
    AppendedLetters { index: v0, term: v1, by: v2, typed: v3, struck: v4 } => { let _: &protocol::raft::Index = v0; let _: &protocol::raft::Term = v1; let _: &base::NodeId = v2; let _: &u64 = v3; let _: &u64 = v4; }
    AppendedExpiry { index: v0, term: v1, client: v2 } => { let _: &protocol::raft::Index = v0; let _: &protocol::raft::Term = v1; let _: &base::ClientId = v2; }
    LeaseEnded { client: v0 } => { let _: &base::ClientId = v0; }
    Storage(v0) => { let _: &protocol::storage::StorageNote = v0; }
} }
fn f1062() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::RaftNote>(); }
fn f1063(it: &protocol::raft::RaftOptions) { let protocol::raft::RaftOptions { waits_for_leader: v0, .. } = it; let _: &bool = v0; }
fn f1064<'de>() where protocol::raft::RaftOptions: Default { fn is<'de, It: Deserialize<'de>>() where protocol::raft::RaftOptions: Default {} is::<protocol::raft::RaftOptions>(); }
fn f1065() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<protocol::raft::RaftOptions>(); }
fn f1066(it: &protocol::raft::RaftRole) { use netsplit::protocol::raft::RaftRole::*; match it {
    Follower { leader: v0 } => { let _: &Option<base::NodeId> = v0; }
    PreCandidate(v0) => { let _: &protocol::raft::Candidacy = v0; }
    Candidate(v0) => { let _: &protocol::raft::Candidacy = v0; }
    Leader(v0) => { let _: &protocol::raft::Leadership = v0; }
} }
fn f1067() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::RaftRole>(); }
fn f1068(it: &protocol::raft::ReadGuarantee) { use netsplit::protocol::raft::ReadGuarantee::*; match it {
    ReadIndex => { }
    Lease => { }
    Follower => { }
    Nobody => { }
} }
fn f1069<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::ReadGuarantee>(); }
fn f1070() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::ReadGuarantee>(); }
fn f1071(it: &protocol::raft::ReadPath) { use netsplit::protocol::raft::ReadPath::*; match it {
    Log => { }
    ReadIndex => { }
    Lease => { }
} }
fn f1072() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::ReadPath>(); }
fn f1073(it: &protocol::raft::ReadRequester) { use netsplit::protocol::raft::ReadRequester::*; match it {
    Client(v0) => { let _: &protocol::Key = v0; }
    Follower(v0) => { let _: &base::NodeId = v0; }
} }
fn f1074() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<protocol::raft::ReadRequester>(); }
fn f1075(it: &protocol::raft::ReplicationMode) { use netsplit::protocol::raft::ReplicationMode::*; match it {
    Probe => { }
    Pipeline => { }
    Snapshot { round: v0 } => { let _: &u64 = v0; }
} }
fn f1076() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::raft::ReplicationMode>(); }
fn f1077(it: protocol::raft::Snapshot) -> protocol::raft::Snapshot { protocol::raft::Snapshot { ..it } }
fn f1078() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Snapshot>(); }
fn f1079(it: &protocol::raft::StepDownReason) { use netsplit::protocol::raft::StepDownReason::*; match it {
    NewerTerm => { }
    HeardLeader { leader: v0 } => { let _: &base::NodeId = v0; }
    LostQuorum { silent_for: v0 } => { let _: &base::SimDuration = v0; }
    Removed => { }
} }
fn f1080<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::StepDownReason>(); }
fn f1081() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::StepDownReason>(); }
fn f1082(it: protocol::raft::Term) -> protocol::raft::Term { let protocol::raft::Term(v0) = it; protocol::raft::Term(v0) }
fn f1083() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::Term>(); }
fn f1084(it: &protocol::raft::TextEditCommand) { let protocol::raft::TextEditCommand { key: v0, change: v1 } = it; let _: &protocol::Key = v0; let _: &data::TextChange = v1; }
fn f1085(it: protocol::raft::TextEditCommand) -> protocol::raft::TextEditCommand { protocol::raft::TextEditCommand { ..it } }
fn f1086<'this>(a0: &'this protocol::raft::TextEditCommand) -> (u64, u64) { <protocol::raft::TextEditCommand>::counts(a0) }
fn f1087<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::TextEditCommand>(); }
fn f1088() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::TextEditCommand>(); }
fn f1089(it: &protocol::raft::UncommittedEdits) { let protocol::raft::UncommittedEdits { changes: v0, made: v1 } = it; let _: &Vec<data::TextChange> = v0; let _: &u64 = v1; }
fn f1090(it: protocol::raft::UncommittedEdits) -> protocol::raft::UncommittedEdits { protocol::raft::UncommittedEdits { ..it } }
fn f1091() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq>() {} is::<protocol::raft::UncommittedEdits>(); }
fn f1092(it: &protocol::raft::VoteRefusal) { use netsplit::protocol::raft::VoteRefusal::*; match it {
    OldTerm { current: v0 } => { let _: &protocol::raft::Term = v0; }
    AlreadyVoted { candidate: v0 } => { let _: &base::NodeId = v0; }
    HeardLeader { ago: v0 } => { let _: &base::SimDuration = v0; }
    LogBehind { theirs: v0, own: v1 } => { let _: &protocol::raft::LogEnd = v0; let _: &protocol::raft::LogEnd = v1; }
} }
fn f1093() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::VoteRefusal>(); }
fn f1094(it: protocol::raft::locks::HeldLock) -> protocol::raft::locks::HeldLock { protocol::raft::locks::HeldLock { ..it } }
fn f1095() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::locks::HeldLock>(); }
fn f1096(it: &protocol::raft::locks::LeaseRenewal) { let protocol::raft::locks::LeaseRenewal { client: v0, number: v1 } = it; let _: &base::ClientId = v0; let _: &u64 = v1; }
fn f1097(it: protocol::raft::locks::LeaseRenewal) -> protocol::raft::locks::LeaseRenewal { protocol::raft::locks::LeaseRenewal { ..it } }
fn f1098<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::locks::LeaseRenewal>(); }
fn f1099() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::locks::LeaseRenewal>(); }
fn f1100(it: &protocol::raft::locks::LockTable) { let protocol::raft::locks::LockTable { .. } = it; }
fn f1101<'this>(a0: &'this protocol::raft::locks::LockTable, a1: &protocol::Key) -> Option<&'this protocol::raft::locks::HeldLock> { <protocol::raft::locks::LockTable>::get(a0, a1) }
fn f1102<'this>(a0: &'this protocol::raft::locks::LockTable) -> &'this [protocol::raft::locks::HeldLock] { <protocol::raft::locks::LockTable>::held(a0) }
fn f1103<'this>(a0: &'this protocol::raft::locks::LockTable) -> &'this [protocol::raft::locks::LeaseRenewal] { <protocol::raft::locks::LockTable>::leases(a0) }
fn f1104<'this>(a0: &'this mut protocol::raft::locks::LockTable, a1: base::ClientId, a2: &protocol::Key, a3: protocol::LockOp) -> protocol::Reply { <protocol::raft::locks::LockTable>::apply(a0, a1, a2, a3) }
fn f1105<'this>(a0: &'this mut protocol::raft::locks::LockTable, a1: protocol::raft::locks::LeaseRenewal) -> bool { <protocol::raft::locks::LockTable>::expire(a0, a1) }
fn f1106<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::locks::LockTable>(); }
fn f1107() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<protocol::raft::locks::LockTable>(); }
fn f1108(it: &protocol::raft::log_match::PrevLogCheck) { use netsplit::protocol::raft::log_match::PrevLogCheck::*; match it {
    Agree => { }
    Covered => { }
    Mismatch { term: v0 } => { let _: &protocol::raft::Term = v0; }
    Missing { last: v0 } => { let _: &protocol::raft::Index = v0; }
} }
fn f1109() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::raft::log_match::PrevLogCheck>(); }
fn f1110(a0: &protocol::raft::Log, a1: protocol::raft::LogEnd) -> protocol::raft::log_match::PrevLogCheck { protocol::raft::log_match::check_previous(a0, a1) }
fn f1111(a0: &protocol::raft::Log, a1: protocol::raft::Index, a2: &[protocol::raft::Entry]) -> usize { protocol::raft::log_match::count_known(a0, a1, a2) }
fn f1112() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::quorum::Quorum>(); }
fn f1113(it: &protocol::raft::quorum::VoteResult) { use netsplit::protocol::raft::quorum::VoteResult::*; match it {
    Won => { }
    Lost => { }
    Pending => { }
} }
fn f1114() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::quorum::VoteResult>(); }
fn f1115(it: &protocol::raft::store::StateMachine) { let protocol::raft::store::StateMachine { .. } = it; }
fn f1116<'this>(a0: &'this protocol::raft::store::StateMachine, a1: &protocol::Key) -> Option<&'this protocol::Value> { <protocol::raft::store::StateMachine>::get(a0, a1) }
fn f1117<'this>(a0: &'this protocol::raft::store::StateMachine, a1: &protocol::Key) -> std::sync::Arc<data::Text> { <protocol::raft::store::StateMachine>::text(a0, a1) }
fn f1118(a0: &mut protocol::raft::store::StateMachine, a1: &protocol::raft::TextEditCommand) { <protocol::raft::store::StateMachine>::apply_text_edit(a0, a1) }
fn f1119<'this>(a0: &'this protocol::raft::store::StateMachine) -> impl Iterator<Item = (&'this protocol::Key, &'this protocol::Value)> { <protocol::raft::store::StateMachine>::iter(a0) }
fn f1120<'this>(a0: &'this mut protocol::raft::store::StateMachine, a1: &protocol::raft::Proposal, a2: bool) -> (protocol::Reply, bool) { <protocol::raft::store::StateMachine>::apply_once(a0, a1, a2) }
fn f1121<'this>(a0: &'this protocol::raft::store::StateMachine) -> &'this protocol::raft::locks::LockTable { <protocol::raft::store::StateMachine>::locks(a0) }
fn f1122<'this>(a0: &'this mut protocol::raft::store::StateMachine) -> &'this mut protocol::raft::locks::LockTable { <protocol::raft::store::StateMachine>::locks_mut(a0) }
fn f1123<'this>(a0: &'this mut protocol::raft::store::StateMachine, a1: &protocol::Operation) -> protocol::Reply { <protocol::raft::store::StateMachine>::apply(a0, a1) }
fn f1124<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::store::StateMachine>(); }
fn f1125() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq + Serialize + FromIterator<(protocol::Key, protocol::Value)>>() {} is::<protocol::raft::store::StateMachine>(); }
fn f1126(it: &protocol::raft::vote::VoteRequest) { let protocol::raft::vote::VoteRequest { candidate: v0, term: v1, last: v2, ballot: v3 } = it; let _: &base::NodeId = v0; let _: &protocol::raft::Term = v1; let _: &protocol::raft::LogEnd = v2; let _: &protocol::raft::Ballot = v3; }
fn f1127(it: protocol::raft::vote::VoteRequest) -> protocol::raft::vote::VoteRequest { protocol::raft::vote::VoteRequest { ..it } }
fn f1128() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::raft::vote::VoteRequest>(); }
fn f1129(it: protocol::raft::vote::Voter) -> protocol::raft::vote::Voter { protocol::raft::vote::Voter { ..it } }
fn f1130() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::raft::vote::Voter>(); }
fn f1131(it: &protocol::redlock::Break) { use netsplit::protocol::redlock::Break::*; match it {
    NoDelayedRestart => { }
} }
fn f1132() { let _: [protocol::redlock::Break; 1] = const { protocol::redlock::Break::ALL }; }
fn f1133() { fn is<It: FromIterator<protocol::redlock::Break>>() {} is::<protocol::redlock::Breaks>(); }
fn f1134() { fn is<It: From<protocol::redlock::Break>>() {} is::<protocol::redlock::Breaks>(); }
fn f1135() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::redlock::Break>(); }
fn f1136() { let _: protocol::redlock::Breaks = const { protocol::redlock::Breaks::NONE }; }
fn f1137() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::redlock::Breaks>(); }
fn f1138(it: &protocol::redlock::NoMessage) { use netsplit::protocol::redlock::NoMessage::*; match *it {} }
fn f1139() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::redlock::NoMessage>(); }
fn f1140<'this>(a0: &'this protocol::redlock::Redlock) -> base::Monotonic { <protocol::redlock::Redlock>::unavailable_until(a0) }
fn f1141() { fn is<It: check::Monitors<protocol::redlock::Redlock>>() {} is::<family::redlock::monitors::Monitors>(); }
fn f1142() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + check::Monitored>() {} is::<protocol::redlock::Redlock>(); }
fn f1143(it: &protocol::redlock::RedlockChange) { use netsplit::protocol::redlock::RedlockChange::*; match it {
    HasRun => { }
    Saved(v0, v1) => { let _: &protocol::Key = v0; let _: &protocol::storage::Saved = v1; }
} }
fn f1144() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::redlock::RedlockChange>(); }
fn f1145(it: protocol::redlock::RedlockConfig) -> protocol::redlock::RedlockConfig { protocol::redlock::RedlockConfig { ..it } }
fn f1146() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::redlock::RedlockConfig>(); }
fn f1147() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::redlock::RedlockDurable>(); }
fn f1148(it: &protocol::redlock::RedlockGrant) { let protocol::redlock::RedlockGrant { holder: v0, token: v1, until: v2 } = it; let _: &base::ClientId = v0; let _: &u64 = v1; let _: &base::Wall = v2; }
fn f1149(it: protocol::redlock::RedlockGrant) -> protocol::redlock::RedlockGrant { protocol::redlock::RedlockGrant { ..it } }
fn f1150() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::redlock::RedlockGrant>(); }
fn f1151(it: &protocol::redlock::RedlockNote) { use netsplit::protocol::redlock::RedlockNote::*; match it {
    Forgot { holder: v0 } => { let _: &base::ClientId = v0; }
    KeepsSilent => { }
    Storage(v0) => { let _: &protocol::storage::StorageNote = v0; }
} }
fn f1152() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::redlock::RedlockNote>(); }
fn f1153(it: &protocol::settings::ChoiceOption) { let protocol::settings::ChoiceOption { key: v0, name: v1, sentence: v2 } = it; let _: &&'static str = v0; let _: &&'static str = v1; let _: &&'static str = v2; }
fn f1154(it: protocol::settings::ChoiceOption) -> protocol::settings::ChoiceOption { protocol::settings::ChoiceOption { ..it } }
fn f1155() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::settings::ChoiceOption>(); }
fn f1156(it: &protocol::settings::Consequence) { use netsplit::protocol::settings::Consequence::*; match it {
    Writes => { }
    Twice => { }
    Reads => { }
    Calm => { }
    Deletions => { }
    Apart => { }
    Locks => { }
} }
fn f1157(a0: protocol::settings::Consequence) -> &'static str { <protocol::settings::Consequence>::phrase(a0) }
fn f1158() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord>() {} is::<protocol::settings::Consequence>(); }
fn f1159<C: 'static, T: 'static>(it: protocol::settings::Field<C, T>) -> protocol::settings::Field<C, T> { protocol::settings::Field { ..it } }
fn f1160(it: &protocol::settings::NumberLimits) { let protocol::settings::NumberLimits { unit: v0, min: v1, max: v2 } = it; let _: &protocol::settings::Unit = v0; let _: &u64 = v1; let _: &u64 = v2; }
fn f1161(it: protocol::settings::NumberLimits) -> protocol::settings::NumberLimits { protocol::settings::NumberLimits { ..it } }
fn f1162() { let _: protocol::settings::NumberLimits = const { protocol::settings::NumberLimits::TIMER }; }
fn f1163() { let _: protocol::settings::NumberLimits = const { protocol::settings::NumberLimits::RETENTION }; }
const fn f1164(a0: u64, a1: u64, a2: &'static str) -> protocol::settings::NumberLimits { <protocol::settings::NumberLimits>::count(a0, a1, a2) }
const fn f1165(a0: u64) -> protocol::settings::NumberLimits { <protocol::settings::NumberLimits>::fraction(a0) }
fn f1166() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::settings::NumberLimits>(); }
fn f1167<C: 'static>(it: protocol::settings::Section<C>) -> protocol::settings::Section<C> { protocol::settings::Section { ..it } }
fn f1168<C: 'static>(it: protocol::settings::Setting<C>) -> protocol::settings::Setting<C> { protocol::settings::Setting { ..it } }
fn f1169<C: 'static>(it: &protocol::settings::SettingType<C>) { use netsplit::protocol::settings::SettingType::*; match it {
    Switch(v0) => { let _: &protocol::settings::Field<C, bool> = v0; }
    Number(v0, v1) => { let _: &protocol::settings::NumberLimits = v0; let _: &protocol::settings::Field<C, Option<u64>> = v1; }
    Span(v0, v1) => { let _: &protocol::settings::NumberLimits = v0; let _: &protocol::settings::Field<C, base::TimeSpan> = v1; }
    Choice(v0, v1) => { let _: &&'static [protocol::settings::ChoiceOption] = v0; let _: &protocol::settings::Field<C, usize> = v1; }
    Table => { }
} }
fn f1170<C: Debug + 'static>() { fn is<C: Debug + 'static, It: Debug>() {} is::<C, protocol::settings::SettingType<C>>(); }
fn f1171(it: &protocol::settings::Unit) { use netsplit::protocol::settings::Unit::*; match it {
    Count(v0) => { let _: &&'static str = v0; }
    Milliseconds => { }
    Seconds => { }
    PerCent => { }
} }
fn f1172() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::settings::Unit>(); }
fn f1173(it: protocol::storage::Saved) -> protocol::storage::Saved { protocol::storage::Saved { ..it } }
fn f1174() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::storage::Saved>(); }
fn f1175() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::storage::Storage>(); }
fn f1176(it: &protocol::storage::StorageNote) { use netsplit::protocol::storage::StorageNote::*; match it {
    Took { save: v0, over: v1 } => { let _: &protocol::storage::Saved = v0; let _: &Option<protocol::storage::Saved> = v1; }
    Refused { save: v0, seen: v1 } => { let _: &protocol::storage::Saved = v0; let _: &u64 = v1; }
} }
fn f1177() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<protocol::storage::StorageNote>(); }
fn f1178() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::Branch>(); }
fn f1179(it: session::BranchId) -> session::BranchId { let session::BranchId(v0) = it; session::BranchId(v0) }
fn f1180() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::BranchId>(); }
fn f1181(it: &session::CheckpointSpacing) { let session::CheckpointSpacing { events: v0, most: v1 } = it; let _: &u64 = v0; let _: &usize = v1; }
fn f1182(it: session::CheckpointSpacing) -> session::CheckpointSpacing { session::CheckpointSpacing { ..it } }
fn f1183() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Default>() {} is::<session::CheckpointSpacing>(); }
fn f1184(it: &session::Cluster) { use netsplit::session::Cluster::*; match it {
    Raft(v0) => { let _: &sim::World<protocol::raft::Raft> = v0; }
    Leaderless(v0) => { let _: &sim::World<protocol::leaderless::Leaderless> = v0; }
    Backup(v0) => { let _: &sim::World<protocol::backup::Backup> = v0; }
    Redlock(v0) => { let _: &sim::World<protocol::redlock::Redlock> = v0; }
    Clocked(v0) => { let _: &sim::World<protocol::clocked::Clocked> = v0; }
} }
fn f1185(a0: &session::Cluster, a1: &mut check::Invariants) { <session::Cluster>::check_invariants(a0, a1) }
fn f1186() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::Cluster>(); }
fn f1187(it: session::Difference) -> session::Difference { session::Difference { ..it } }
fn f1188() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::Difference>(); }
fn f1189() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::Ensemble>(); }
fn f1190(it: &session::RecordError) { use netsplit::session::RecordError::*; match it {
    TooLong(v0) => { let _: &usize = v0; }
    Empty => { }
    Newer(v0) => { let _: &u8 = v0; }
    NewerProgram(v0) => { let _: &String = v0; }
    NoFormat => { }
    Damaged => { }
    Trailing(v0) => { let _: &usize = v0; }
    TooManyCommands(v0) => { let _: &usize = v0; }
    Contradiction(v0) => { let _: &&'static str = v0; }
} }
fn f1191() { fn is<It: From<session::RecordError>>() {} is::<session::link::LinkError>(); }
fn f1192() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::RecordError>(); }
fn f1193<'this>(a0: &'this mut session::Replay, a1: u64) -> bool { <session::Replay>::advance_lenient(a0, a1) }
fn f1194<'this>(a0: &'this session::Replay) -> usize { <session::Replay>::skipped_count(a0) }
fn f1195<'this>(a0: &'this session::Replay) -> u16 { <session::Replay>::progress_permille(a0) }
fn f1196() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::Replay>(); }
fn f1197(it: session::RunRecord) -> session::RunRecord { session::RunRecord { ..it } }
fn f1198() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::RunRecord>(); }
fn f1199(it: session::RunReport) -> session::RunReport { session::RunReport { ..it } }
fn f1200() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::RunReport>(); }
fn f1201(it: &session::ScenarioRef) { use netsplit::session::ScenarioRef::*; match it {
    Named(v0) => { let _: &String = v0; }
    Inline(v0) => { let _: &Box<lesson::Scenario> = v0; }
} }
fn f1202() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::ScenarioRef>(); }
fn f1203(a0: &mut session::Session, a1: usize, a2: base::SimTime) { <session::Session>::rewind(a0, a1, a2) }
fn f1204() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::Session>(); }
fn f1205(it: &session::SessionError) { use netsplit::session::SessionError::*; match it {
    Scenario(v0) => { let _: &Vec<lesson::ScenarioError> = v0; }
    Command(v0) => { let _: &sim::CommandError = v0; }
    NothingToUndo => { }
    NothingToRedo => { }
    NoBranch(v0) => { let _: &session::BranchId = v0; }
    Replay { number: v0, at: v1, error: v2 } => { let _: &usize = v0; let _: &base::Moment = v1; let _: &sim::CommandError = v2; }
} }
fn f1206() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::SessionError>(); }
fn f1207(it: session::StoreRun) -> session::StoreRun { session::StoreRun { ..it } }
fn f1208() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::StoreRun>(); }
fn f1209(it: &session::homework::GoalActions) { let session::homework::GoalActions { commands: v0, until: v1 } = it; let _: &Vec<(base::Moment, sim::Command)> = v0; let _: &base::Moment = v1; }
fn f1210(it: session::homework::GoalActions) -> session::homework::GoalActions { session::homework::GoalActions { ..it } }
fn f1211(a0: &session::walk::LessonCursor, a1: &session::Session) -> session::homework::GoalActions { <session::homework::GoalActions>::since(a0, a1) }
fn f1212<'this>(a0: &'this session::homework::GoalActions, a1: &lesson::LessonStep, a2: &session::walk::LessonCursor) -> Result<(), String> { <session::homework::GoalActions>::replay(a0, a1, a2) }
fn f1213<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<session::homework::GoalActions>(); }
fn f1214() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<session::homework::GoalActions>(); }
fn f1215(it: &session::homework::GoalGrade) { use netsplit::session::homework::GoalGrade::*; match it {
    Alone => { }
    WithHints => { }
    Shown => { }
    Skipped => { }
    Refuted(v0) => { let _: &String = v0; }
} }
fn f1216() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<session::homework::GoalGrade>(); }
fn f1217(it: session::homework::Homework) -> session::homework::Homework { session::homework::Homework { ..it } }
fn f1218() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::homework::Homework>(); }
fn f1219(it: &session::homework::HomeworkFileError) { use netsplit::session::homework::HomeworkFileError::*; match it {
    Foreign => { }
    Damaged => { }
    Newer => { }
} }
fn f1220() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<session::homework::HomeworkFileError>(); }
fn f1221(it: &session::homework::HomeworkGrades) { let session::homework::HomeworkGrades { goals: v0, questions: v1, right: v2, attempts: v3 } = it; let _: &Vec<(String, session::homework::GoalGrade)> = v0; let _: &usize = v1; let _: &usize = v2; let _: &usize = v3; }
fn f1222(it: session::homework::HomeworkGrades) -> session::homework::HomeworkGrades { session::homework::HomeworkGrades { ..it } }
fn f1223(a0: &session::homework::Homework, a1: &lesson::Lesson) -> session::homework::HomeworkGrades { <session::homework::HomeworkGrades>::of(a0, a1) }
fn f1224<'this>(a0: &'this session::homework::HomeworkGrades, a1: &session::homework::GoalGrade) -> usize { <session::homework::HomeworkGrades>::count(a0, a1) }
fn f1225() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq>() {} is::<session::homework::HomeworkGrades>(); }
fn f1226(it: &session::homework::StepWork) { let session::homework::StepWork { step: v0, ms: v1, answers: v2, hints: v3, was_shown: v4, actions: v5 } = it; let _: &String = v0; let _: &u32 = v1; let _: &Vec<Option<u8>> = v2; let _: &u8 = v3; let _: &bool = v4; let _: &Option<session::homework::GoalActions> = v5; }
fn f1227(it: session::homework::StepWork) -> session::homework::StepWork { session::homework::StepWork { ..it } }
fn f1228<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<session::homework::StepWork>(); }
fn f1229() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<session::homework::StepWork>(); }
fn f1230(it: &session::homework::Submission) { let session::homework::Submission { homework: v0, other_name: v1, is_edited: v2 } = it; let _: &session::homework::Homework = v0; let _: &Option<String> = v1; let _: &bool = v2; }
fn f1231(it: session::homework::Submission) -> session::homework::Submission { session::homework::Submission { ..it } }
fn f1232(a0: &str) -> Result<session::homework::Submission, session::homework::HomeworkFileError> { <session::homework::Submission>::read(a0) }
fn f1233() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<session::homework::Submission>(); }
fn f1234(a0: &lesson::Lesson) -> u64 { session::homework::lesson_hash(a0) }
fn f1235(it: &session::link::LinkError) { use netsplit::session::link::LinkError::*; match it {
    NoRun => { }
    NotOurs => { }
    Newer(v0) => { let _: &u32 = v0; }
    Damaged => { }
    TooLong(v0) => { let _: &usize = v0; }
    Record(v0) => { let _: &session::RecordError = v0; }
} }
fn f1236() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::link::LinkError>(); }
fn f1237(it: session::link::TooLong) -> session::link::TooLong { session::link::TooLong { ..it } }
fn f1238() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::link::TooLong>(); }
fn f1239(a0: &str, a1: String) -> (String, String) { session::link::query_and_fragment(a0, a1) }
fn f1240(a0: &str) -> &str { session::link::trim_punctuation(a0) }
fn f1241(it: &session::pacelc::Anomaly) { use netsplit::session::pacelc::Anomaly::*; match it {
    AfterWrite => { }
    DuringWrite => { }
    BrokenOff => { }
    InTurn => { }
} }
fn f1242() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::pacelc::Anomaly>(); }
fn f1243(it: &session::pacelc::PacelcError) { use netsplit::session::pacelc::PacelcError::*; match it {
    OneNode => { }
    NoWrites => { }
    Unanswered => { }
    Stopped => { }
} }
fn f1244() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<session::pacelc::PacelcError>(); }
fn f1245(it: &session::pacelc::PacelcMeasurement) { let session::pacelc::PacelcMeasurement { class: v0, write: v1, read: v2, reads: v3, stale_reads: v4, asked_when_cut: v5, refused_when_cut: v6, anomaly: v7, conflicts_when_cut: v8, lost_when_cut: v9 } = it; let _: &protocol::Class = v0; let _: &base::SimDuration = v1; let _: &base::SimDuration = v2; let _: &u32 = v3; let _: &u32 = v4; let _: &u32 = v5; let _: &u32 = v6; let _: &Option<session::pacelc::Anomaly> = v7; let _: &u32 = v8; let _: &u32 = v9; }
fn f1246(it: session::pacelc::PacelcMeasurement) -> session::pacelc::PacelcMeasurement { session::pacelc::PacelcMeasurement { ..it } }
fn f1247() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<session::pacelc::PacelcMeasurement>(); }
async fn f1248(a0: &lesson::Scenario, a1: impl std::ops::AsyncFnMut() -> bool) -> Result<session::pacelc::PacelcMeasurement, session::pacelc::PacelcError> { session::pacelc::measure_pacelc(a0, a1).await }
fn f1249(it: session::proof::Finding) -> session::proof::Finding { session::proof::Finding { ..it } }
fn f1250() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::proof::Finding>(); }
fn f1251(it: session::proof::Proof) -> session::proof::Proof { session::proof::Proof { ..it } }
fn f1252() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::proof::Proof>(); }
fn f1253(it: &session::proof::SeedProver) { let session::proof::SeedProver { proof: v0, .. } = it; let _: &session::proof::Proof = v0; }
fn f1254(a0: &std::sync::Arc<lesson::Lesson>) -> session::proof::SeedProver { <session::proof::SeedProver>::of(a0) }
fn f1255<'this>(a0: &'this session::proof::SeedProver, a1: u32) -> Result<(), session::proof::Finding> { <session::proof::SeedProver>::prove(a0, a1) }
fn f1256() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::proof::SeedProver>(); }
fn f1257(it: &session::under_cut::PartitionOutcome) { let session::under_cut::PartitionOutcome { write: v0, refuses_later: v1, read: v2, others: v3 } = it; let _: &lesson::MinorityWrite = v0; let _: &bool = v1; let _: &lesson::MinorityRead = v2; let _: &Option<base::SimDuration> = v3; }
fn f1258(it: session::under_cut::PartitionOutcome) -> session::under_cut::PartitionOutcome { session::under_cut::PartitionOutcome { ..it } }
fn f1259() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<session::under_cut::PartitionOutcome>(); }
fn f1260(a0: &lesson::KnownSystem) -> session::under_cut::PartitionOutcome { session::under_cut::measure_partition(a0) }
fn f1261(it: &session::walk::EntryPoint) { let session::walk::EntryPoint { moment: v0, applied: v1, epoch: v2, records: v3 } = it; let _: &base::Moment = v0; let _: &usize = v1; let _: &u64 = v2; let _: &u64 = v3; }
fn f1262(it: session::walk::EntryPoint) -> session::walk::EntryPoint { session::walk::EntryPoint { ..it } }
fn f1263(a0: &session::Session) -> session::walk::EntryPoint { <session::walk::EntryPoint>::of(a0) }
fn f1264() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<session::walk::EntryPoint>(); }
fn f1265(it: &session::walk::LessonCursor) { let session::walk::LessonCursor { step: v0, trunk: v1, sides: v2, trail: v3, missed: v4, in_vain: v5 } = it; let _: &usize = v0; let _: &session::Session = v1; let _: &Vec<session::walk::SideRun> = v2; let _: &session::walk::StepEntries = v3; let _: &u32 = v4; let _: &Option<(lesson::WaitUntil, session::walk::EntryPoint)> = v5; }
fn f1266(it: session::walk::LessonCursor) -> session::walk::LessonCursor { session::walk::LessonCursor { ..it } }
fn f1267<'this>(a0: &'this session::walk::LessonCursor) -> &'this session::Session { <session::walk::LessonCursor>::shown(a0) }
fn f1268<'this>(a0: &'this mut session::walk::LessonCursor) -> &'this mut session::Session { <session::walk::LessonCursor>::shown_mut(a0) }
fn f1269<'this>(a0: &'this session::walk::LessonCursor, a1: &lesson::Lesson) -> session::walk::EntryPoint { <session::walk::LessonCursor>::observed_since(a0, a1) }
fn f1270<'this>(a0: &'this session::walk::LessonCursor) -> session::walk::EntryPoint { <session::walk::LessonCursor>::since(a0) }
fn f1271() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug>() {} is::<session::walk::LessonCursor>(); }
fn f1272(it: &session::walk::SideRun) { let session::walk::SideRun { session: v0, since: v1, variant: v2 } = it; let _: &session::Session = v0; let _: &session::walk::EntryPoint = v1; let _: &usize = v2; }
fn f1273(it: session::walk::SideRun) -> session::walk::SideRun { session::walk::SideRun { ..it } }
fn f1274() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug>() {} is::<session::walk::SideRun>(); }
fn f1275(it: &session::walk::StepEntries) { let session::walk::StepEntries { .. } = it; }
fn f1276<'this>(a0: &'this session::walk::StepEntries, a1: usize) -> Option<session::walk::EntryPoint> { <session::walk::StepEntries>::entry(a0, a1) }
fn f1277() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + Default + PartialEq + Eq>() {} is::<session::walk::StepEntries>(); }
fn f1278(it: &session::walk::StepProgress) { use netsplit::session::walk::StepProgress::*; match it {
    Open => { }
    Reached => { }
    Overdue => { }
} }
fn f1279() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<session::walk::StepProgress>(); }
fn f1280(a0: &std::sync::Arc<lesson::Lesson>, a1: usize) -> Result<session::walk::Walk, session::walk::WalkError> { <session::walk::Walk>::jump_to(a0, a1) }
fn f1281() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::walk::Walk>(); }
fn f1282(it: &session::walk::WalkError) { use netsplit::session::walk::WalkError::*; match it {
    Session(v0) => { let _: &session::SessionError = v0; }
    NoStep(v0) => { let _: &usize = v0; }
    NoOption(v0) => { let _: &usize = v0; }
} }
fn f1283() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<session::walk::WalkError>(); }
fn f1284(a0: &lesson::LessonStep, a1: usize) -> Option<lesson::WaitUntil> { session::walk::end_condition(a0, a1) }
fn f1285(a0: lesson::DecidingRecord, a1: &session::Session, a2: &session::walk::EntryPoint) -> Option<base::RecordId> { session::walk::find_deciding_record(a0, a1, a2) }
fn f1286(a0: &lesson::Predicate, a1: &session::Session, a2: &session::walk::EntryPoint) -> bool { session::walk::predicate_holds(a0, a1, a2) }
fn f1287(it: &sim::AttemptEnd) { use netsplit::sim::AttemptEnd::*; match it {
    Answered => { }
    Refused(v0) => { let _: &protocol::Refusal = v0; }
    TimedOut => { }
    Reset => { }
    GaveUp => { }
} }
fn f1288() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::AttemptEnd>(); }
fn f1289(it: &sim::ClientClock) { let sim::ClientClock { .. } = it; }
fn f1290(a0: sim::ClientClock, a1: base::SimTime) -> base::SimTime { <sim::ClientClock>::read(a0, a1) }
fn f1291(a0: sim::ClientClock) -> bool { <sim::ClientClock>::is_stopped(a0) }
fn f1292() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<sim::ClientClock>(); }
fn f1293(it: sim::ClientConfig) -> sim::ClientConfig { sim::ClientConfig { ..it } }
fn f1294() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::ClientConfig>(); }
fn f1295(it: &sim::ClientPool) { let sim::ClientPool { people: v0, within: v1, at_once: v2, keys: v3 } = it; let _: &u32 = v0; let _: &base::SimDuration = v1; let _: &Option<u32> = v2; let _: &u32 = v3; }
fn f1296(it: sim::ClientPool) -> sim::ClientPool { sim::ClientPool { ..it } }
fn f1297() { let _: u32 = const { sim::ClientPool::USERS_MAX }; }
fn f1298(a0: sim::ClientPool, a1: u32) -> base::SimDuration { <sim::ClientPool>::arrival_offset(a0, a1) }
fn f1299<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::ClientPool>(); }
fn f1300() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<sim::ClientPool>(); }
fn f1301<'a>(it: sim::ClientView<'a>) -> sim::ClientView<'a> { sim::ClientView { ..it } }
fn f1302<'a>() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::ClientView<'a>>(); }
fn f1303<'this>(a0: &'this sim::Clock, a1: base::Monotonic) -> base::SimTime { <sim::Clock>::true_time_of(a0, a1) }
fn f1304() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Clock>(); }
fn f1305(it: &sim::Command) { use netsplit::sim::Command::*; match it {
    Cut(v0) => { let _: &sim::LinkSpec = v0; }
    Heal(v0) => { let _: &sim::LinkSpec = v0; }
    Partition { groups: v0 } => { let _: &Vec<Vec<base::Endpoint>> = v0; }
    HealAll => { }
    Isolate(v0) => { let _: &base::Endpoint = v0; }
    SetLink { wire: v0, patch: v1 } => { let _: &sim::LinkSpec = v0; let _: &sim::LinkPatch = v1; }
    Flap { wire: v0, up: v1, down: v2 } => { let _: &sim::LinkSpec = v0; let _: &base::Distribution = v1; let _: &base::Distribution = v2; }
    Crash { node: v0, keep_some: v1 } => { let _: &base::NodeId = v0; let _: &bool = v1; }
    Restart(v0) => { let _: &base::NodeId = v0; }
    Wipe(v0) => { let _: &base::NodeId = v0; }
    Pause(v0) => { let _: &base::NodeId = v0; }
    Resume(v0) => { let _: &base::NodeId = v0; }
    SetService { node: v0, service: v1 } => { let _: &base::NodeId = v0; let _: &base::Distribution = v1; }
    SetSync { node: v0, sync: v1 } => { let _: &base::NodeId = v0; let _: &base::Distribution = v1; }
    SetLying { node: v0, flush_after: v1 } => { let _: &base::NodeId = v0; let _: &Option<base::SimDuration> = v1; }
    SetDrift { node: v0, drift: v1 } => { let _: &base::NodeId = v0; let _: &base::Drift = v1; }
    StepWall { node: v0, by_us: v1 } => { let _: &base::NodeId = v0; let _: &i64 = v1; }
    Invoke { client: v0, operation: v1, contact: v2 } => { let _: &base::ClientId = v0; let _: &protocol::Operation = v1; let _: &Option<base::NodeId> = v2; }
    SetWorkload { client: v0, on: v1 } => { let _: &base::ClientId = v0; let _: &bool = v1; }
    AddNode => { }
    Order { node: v0, order: v1 } => { let _: &Option<base::NodeId> = v0; let _: &protocol::AdminCommand = v1; }
    CutMany(v0) => { let _: &Vec<sim::LinkSpec> = v0; }
    HealMany(v0) => { let _: &Vec<sim::LinkSpec> = v0; }
    Type { node: v0, typing: v1 } => { let _: &base::NodeId = v0; let _: &protocol::Typing = v1; }
    Move { who: v0, to: v1, delays: v2 } => { let _: &base::Endpoint = v0; let _: &sim::Site = v1; let _: &Vec<(base::Endpoint, base::Distribution)> = v2; }
    Sleep { client: v0, stops_clock: v1 } => { let _: &base::ClientId = v0; let _: &bool = v1; }
    Wake(v0) => { let _: &base::ClientId = v0; }
} }
fn f1306<'this>(a0: &'this sim::Command) -> bool { <sim::Command>::cuts_links(a0) }
fn f1307<'this>(a0: &'this sim::Command) -> bool { <sim::Command>::is_store_request(a0) }
fn f1308() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Command>(); }
fn f1309(it: &sim::CommandError) { use netsplit::sim::CommandError::*; match it {
    NoNode(v0) => { let _: &base::NodeId = v0; }
    NoClient(v0) => { let _: &base::ClientId = v0; }
    NoLink(v0, v1) => { let _: &base::Endpoint = v0; let _: &base::Endpoint = v1; }
    Drift(v0) => { let _: &i32 = v0; }
    Distribution(v0) => { let _: &&'static str = v0; }
    Step(v0) => { let _: &i64 = v0; }
    Letters(v0) => { let _: &usize = v0; }
    Chance(v0) => { let _: &u32 = v0; }
    Site(v0) => { let _: &&'static str = v0; }
    Halted(v0) => { let _: &sim::Halt = v0; }
} }
fn f1310() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::CommandError>(); }
fn f1311(it: &sim::Contact) { use netsplit::sim::Contact::*; match it {
    Sticky => { }
    Pinned(v0) => { let _: &base::NodeId = v0; }
    Any => { }
    Near(v0) => { let _: &base::NodeId = v0; }
    ReadsNear(v0) => { let _: &base::NodeId = v0; }
} }
fn f1312<'this>(a0: &'this sim::Contact) -> Option<base::NodeId> { <sim::Contact>::pinned_node(a0) }
fn f1313() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Contact>(); }
fn f1314(it: sim::Counters) -> sim::Counters { sim::Counters { ..it } }
fn f1315() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Counters>(); }
fn f1316(it: &sim::DeliveryOutcome) { use netsplit::sim::DeliveryOutcome::*; match it {
    Arrives => { }
    Dies { at: v0, why: v1 } => { let _: &base::SimTime = v0; let _: &sim::DropReason = v1; }
} }
fn f1317() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq>() {} is::<sim::DeliveryOutcome>(); }
fn f1318(it: &sim::Direction) { use netsplit::sim::Direction::*; match it {
    Both => { }
    OneWay => { }
} }
fn f1319() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Direction>(); }
fn f1320(it: sim::DiskSettings) -> sim::DiskSettings { sim::DiskSettings { ..it } }
fn f1321() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::DiskSettings>(); }
fn f1322(it: &sim::DropReason) { use netsplit::sim::DropReason::*; match it {
    Cut => { }
    Lost => { }
    Down => { }
    Full => { }
} }
fn f1323() { let _: [(&str, sim::DropReason, &str); 4] = const { sim::DropReason::ALL }; }
fn f1324() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::DropReason>(); }
fn f1325<M>(it: sim::Flight<M>) -> sim::Flight<M> { sim::Flight { ..it } }
fn f1326(it: &sim::Halt) { use netsplit::sim::Halt::*; match it {
    MessagesInFlight => { }
    OpenOperations => { }
    TraceBytes => { }
    Events => { }
    Nodes => { }
    Standstill => { }
} }
fn f1327() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Halt>(); }
fn f1328(it: &sim::HeldLease) { let sim::HeldLease { lock: v0, token: v1, until: v2 } = it; let _: &protocol::Key = v0; let _: &u64 = v1; let _: &base::SimTime = v2; }
fn f1329(it: sim::HeldLease) -> sim::HeldLease { sim::HeldLease { ..it } }
fn f1330() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq>() {} is::<sim::HeldLease>(); }
fn f1331(it: &sim::Jitter) { use netsplit::sim::Jitter::*; match it {
    None => { }
    Equal => { }
    Full => { }
} }
fn f1332() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Jitter>(); }
fn f1333<B, N>(it: &sim::Kind<B, N>) { use netsplit::sim::Kind::*; match it {
    Command(v0) => { let _: &sim::Command = v0; }
    Started { node: v0, incarnation: v1 } => { let _: &base::NodeId = v0; let _: &u32 = v1; }
    Stopped { node: v0, lost_writes: v1 } => { let _: &base::NodeId = v0; let _: &u32 = v1; }
    Sent { from: v0, to: v1, payload: v2 } => { let _: &base::Endpoint = v0; let _: &base::Endpoint = v1; let _: &B = v2; }
    Duplicated { from: v0, to: v1 } => { let _: &base::Endpoint = v0; let _: &base::Endpoint = v1; }
    Dropped { from: v0, to: v1, why: v2 } => { let _: &base::Endpoint = v0; let _: &base::Endpoint = v1; let _: &sim::DropReason = v2; }
    Held { from: v0, to: v1 } => { let _: &base::Endpoint = v0; let _: &base::Endpoint = v1; }
    Delivered { from: v0, to: v1 } => { let _: &base::Endpoint = v0; let _: &base::Endpoint = v1; }
    TimerFired { node: v0, timer: v1 } => { let _: &base::NodeId = v0; let _: &base::TimerId = v1; }
    Persisting { node: v0, token: v1 } => { let _: &base::NodeId = v0; let _: &base::PersistToken = v1; }
    Persisted { node: v0, token: v1 } => { let _: &base::NodeId = v0; let _: &base::PersistToken = v1; }
    Note { node: v0, note: v1 } => { let _: &base::NodeId = v0; let _: &N = v1; }
    Awaits { node: v0, wait: v1, request: v2, members: v3, need: v4 } => { let _: &base::NodeId = v0; let _: &base::WaitId = v1; let _: &Option<base::RequestId> = v2; let _: &base::NodeSet = v3; let _: &u8 = v4; }
    Settled { node: v0, wait: v1 } => { let _: &base::NodeId = v0; let _: &base::WaitId = v1; }
    WaitingFor { party: v0, members: v1, drops: v2 } => { let _: &base::Endpoint = v0; let _: &base::NodeSet = v1; let _: &Vec<base::RecordId> = v2; }
    Invoked { op: v0, client: v1, operation: v2 } => { let _: &base::OpId = v0; let _: &base::ClientId = v1; let _: &protocol::Operation = v2; }
    Attempted { request: v0, to: v1 } => { let _: &base::RequestId = v0; let _: &base::NodeId = v1; }
    AttemptEnded { request: v0, end: v1 } => { let _: &base::RequestId = v0; let _: &sim::AttemptEnd = v1; }
    Ended { op: v0, outcome: v1 } => { let _: &base::OpId = v0; let _: &sim::Outcome = v1; }
    Flapped { from: v0, to: v1, is_up: v2 } => { let _: &base::Endpoint = v0; let _: &base::Endpoint = v1; let _: &bool = v2; }
    Halted(v0) => { let _: &sim::Halt = v0; }
    LeaseOver { client: v0 } => { let _: &base::ClientId = v0; }
} }
fn f1334<'this, B, N>(a0: &'this sim::Kind<B, N>) -> sim::Location { <sim::Kind<B, N>>::location(a0) }
fn f1335(it: sim::Limits) -> sim::Limits { sim::Limits { ..it } }
fn f1336() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Limits>(); }
fn f1337() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Link>(); }
fn f1338(it: &sim::LinkHealth) { use netsplit::sim::LinkHealth::*; match it {
    Up => { }
    Cut => { }
    Down => { }
} }
fn f1339() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::LinkHealth>(); }
fn f1340(it: sim::LinkPatch) -> sim::LinkPatch { sim::LinkPatch { ..it } }
fn f1341() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::LinkPatch>(); }
fn f1342(it: sim::LinkRule) -> sim::LinkRule { sim::LinkRule { ..it } }
fn f1343() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::LinkRule>(); }
fn f1344(it: sim::LinkSettings) -> sim::LinkSettings { sim::LinkSettings { ..it } }
fn f1345() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::LinkSettings>(); }
fn f1346(it: &sim::LinkSpec) { let sim::LinkSpec { from: v0, to: v1, direction: v2 } = it; let _: &base::Endpoint = v0; let _: &base::Endpoint = v1; let _: &sim::Direction = v2; }
fn f1347(it: sim::LinkSpec) -> sim::LinkSpec { sim::LinkSpec { ..it } }
fn f1348(a0: impl Into<base::Endpoint>, a1: impl Into<base::Endpoint>) -> sim::LinkSpec { <sim::LinkSpec>::both(a0, a1) }
fn f1349(a0: impl Into<base::Endpoint>, a1: impl Into<base::Endpoint>) -> sim::LinkSpec { <sim::LinkSpec>::one_way(a0, a1) }
fn f1350(a0: sim::LinkSpec) -> impl Iterator<Item = (base::Endpoint, base::Endpoint)> { <sim::LinkSpec>::directed(a0) }
fn f1351<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::LinkSpec>(); }
fn f1352() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + Serialize + std::fmt::Display>() {} is::<sim::LinkSpec>(); }
fn f1353(it: &sim::Location) { use netsplit::sim::Location::*; match it {
    World => { }
    At(v0) => { let _: &base::Endpoint = v0; }
    Link(v0, v1) => { let _: &base::Endpoint = v0; let _: &base::Endpoint = v1; }
    Operation(v0) => { let _: &base::OpId = v0; }
} }
fn f1354() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord>() {} is::<sim::Location>(); }
fn f1355(it: &sim::LockHolder) { let sim::LockHolder { lock: v0, file: v1, start: v2, tries_every: v3, renews_every: v4, works: v5, pieces: v6, rests: v7, looks_first: v8, gives_up_after: v9 } = it; let _: &protocol::Key = v0; let _: &Option<protocol::Key> = v1; let _: &base::SimTime = v2; let _: &base::SimDuration = v3; let _: &Option<base::SimDuration> = v4; let _: &base::SimDuration = v5; let _: &Option<u32> = v6; let _: &Option<base::SimDuration> = v7; let _: &bool = v8; let _: &Option<base::SimDuration> = v9; }
fn f1356(it: sim::LockHolder) -> sim::LockHolder { sim::LockHolder { ..it } }
fn f1357<'de>() where sim::LockHolder: Default { fn is<'de, It: Deserialize<'de>>() where sim::LockHolder: Default {} is::<sim::LockHolder>(); }
fn f1358() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize + Default>() {} is::<sim::LockHolder>(); }
fn f1359(it: sim::Mix) -> sim::Mix { sim::Mix { ..it } }
fn f1360() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Mix>(); }
fn f1361(it: sim::NetworkConfig) -> sim::NetworkConfig { sim::NetworkConfig { ..it } }
fn f1362() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::NetworkConfig>(); }
fn f1363(it: &sim::NodeStatus) { use netsplit::sim::NodeStatus::*; match it {
    Up => { }
    Paused => { }
    Down => { }
} }
fn f1364() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::NodeStatus>(); }
fn f1365() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::OpenOperation>(); }
fn f1366(it: &sim::Outcome) { use netsplit::sim::Outcome::*; match it {
    Ok { values: v0, swapped: v1 } => { let _: &Vec<protocol::Value> = v0; let _: &bool = v1; }
    Failed(v0) => { let _: &protocol::Refusal = v0; }
    Unknown => { }
} }
fn f1367() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Outcome>(); }
fn f1368(it: &sim::Pace) { use netsplit::sim::Pace::*; match it {
    Closed { think: v0 } => { let _: &base::Distribution = v0; }
    Open { interval: v0 } => { let _: &base::Distribution = v0; }
} }
fn f1369() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Pace>(); }
fn f1370<M>(it: &sim::Payload<M>) { use netsplit::sim::Payload::*; match it {
    Node(v0) => { let _: &M = v0; }
    Request(v0) => { let _: &Box<protocol::Request> = v0; }
    Reply { request: v0, reply: v1 } => { let _: &base::RequestId = v0; let _: &protocol::Reply = v1; }
    Reset { request: v0 } => { let _: &base::RequestId = v0; }
} }
fn f1371<B, N>(it: sim::Record<B, N>) -> sim::Record<B, N> { sim::Record { ..it } }
fn f1372(it: sim::Retry) -> sim::Retry { sim::Retry { ..it } }
fn f1373() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Retry>(); }
fn f1374(it: sim::Site) -> sim::Site { sim::Site { ..it } }
fn f1375() { let _: usize = const { sim::Site::NAME_MAX }; }
fn f1376() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Site>(); }
fn f1377(it: sim::Tally) -> sim::Tally { sim::Tally { ..it } }
fn f1378() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Tally>(); }
fn f1379<'this, P: protocol::Protocol>(a0: &'this sim::Trace<P>) -> Option<sim::TraceRecord<P>> { <sim::Trace<P>>::last_user_action(a0) }
fn f1380<'this, P: protocol::Protocol>(a0: &'this sim::Trace<P>, a1: &mut sim::TraceCursor) -> Option<sim::TraceRecord<P>> { <sim::Trace<P>>::read_next(a0, a1) }
fn f1381() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::TraceCursor>(); }
fn f1382(it: &sim::UserAction) { let sim::UserAction { after: v0, when: v1, operation: v2, undo: v3 } = it; let _: &base::SimDuration = v0; let _: &Option<protocol::Value> = v1; let _: &protocol::Operation = v2; let _: &Option<protocol::Operation> = v3; }
fn f1383(it: sim::UserAction) -> sim::UserAction { sim::UserAction { ..it } }
fn f1384<'this>(a0: &'this sim::UserAction, a1: &sim::Outcome) -> bool { <sim::UserAction>::runs_after(a0, a1) }
fn f1385<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::UserAction>(); }
fn f1386() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<sim::UserAction>(); }
fn f1387(it: &sim::ValueKind) { use netsplit::sim::ValueKind::*; match it {
    Int => { }
    Bytes(v0) => { let _: &u32 = v0; }
} }
fn f1388() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::ValueKind>(); }
fn f1389(it: sim::Workload) -> sim::Workload { sim::Workload { ..it } }
fn f1390<'this>(a0: &'this sim::Workload) -> Option<sim::ClientPool> { <sim::Workload>::as_pool(a0) }
fn f1391() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::Workload>(); }
fn f1392<'this, P: protocol::Protocol>(a0: &'this sim::World<P>) -> base::NodeSet { <sim::World<P>>::initial_members(a0) }
fn f1393(it: sim::WorldConfig) -> sim::WorldConfig { sim::WorldConfig { ..it } }
fn f1394() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::WorldConfig>(); }
fn f1395(it: &sim::fault_plan::Baseline) { let sim::fault_plan::Baseline { nodes: v0, link: v1, sync: v2 } = it; let _: &u8 = v0; let _: &sim::LinkSettings = v1; let _: &base::Distribution = v2; }
fn f1396(it: sim::fault_plan::Baseline) -> sim::fault_plan::Baseline { sim::fault_plan::Baseline { ..it } }
fn f1397() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Debug>() {} is::<sim::fault_plan::Baseline>(); }
fn f1398(it: sim::fault_plan::FaultKinds) -> sim::fault_plan::FaultKinds { sim::fault_plan::FaultKinds { ..it } }
fn f1399() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::fault_plan::FaultKinds>(); }
fn f1400(it: sim::fault_plan::FaultPlan) -> sim::fault_plan::FaultPlan { sim::fault_plan::FaultPlan { ..it } }
fn f1401() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<sim::fault_plan::FaultPlan>(); }
fn f1402(it: swarm::Assumptions) -> swarm::Assumptions { swarm::Assumptions { ..it } }
fn f1403() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<swarm::Assumptions>(); }
fn f1404(it: swarm::Coverage) -> swarm::Coverage { swarm::Coverage { ..it } }
fn f1405() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<swarm::Coverage>(); }
fn f1406(it: swarm::Failure) -> swarm::Failure { swarm::Failure { ..it } }
fn f1407() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<swarm::Failure>(); }
fn f1408(it: &swarm::FailureKind) { use netsplit::swarm::FailureKind::*; match it {
    Invariant(v0) => { let _: &String = v0; }
    History => { }
    Diverged => { }
    NoProgress => { }
    Halted => { }
    Apart => { }
    TooFewCopies => { }
    FinalData => { }
} }
fn f1409<'this>(a0: &'this swarm::FailureKind) -> bool { <swarm::FailureKind>::is_recovery_failure(a0) }
fn f1410() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<swarm::FailureKind>(); }
fn f1411(it: &swarm::FaultClass) { use netsplit::swarm::FaultClass::*; match it {
    Safe => { }
    Wipe => { }
    Hostile => { }
} }
fn f1412() { let _: [swarm::FaultClass; 3] = const { swarm::FaultClass::ALL }; }
const fn f1413(a0: swarm::FaultClass) -> &'static str { <swarm::FaultClass>::name(a0) }
const fn f1414(a0: swarm::FaultClass) -> bool { <swarm::FaultClass>::demands_progress(a0) }
fn f1415<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<swarm::FaultClass>(); }
fn f1416() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<swarm::FaultClass>(); }
fn f1417(it: swarm::Reduced) -> swarm::Reduced { swarm::Reduced { ..it } }
fn f1418() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<swarm::Reduced>(); }
fn f1419(it: swarm::ReplicaCoverage) -> swarm::ReplicaCoverage { swarm::ReplicaCoverage { ..it } }
fn f1420() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<swarm::ReplicaCoverage>(); }
fn f1421(it: swarm::Trial) -> swarm::Trial { swarm::Trial { ..it } }
fn f1422() { fn is<It: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe>() {} is::<swarm::Trial>(); }
fn format_number(a0: f64) -> String { interview::format_number(a0) }
fn with_hidden_types() { let _ = interview::SCREEN_TIME_MAX; let _ = <interview::CountedRun>::parts; }
