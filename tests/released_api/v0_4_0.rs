//! The public API of one release, generated from rustdoc's output. Never edit or regenerate this file: fix the library instead.

use netsplit::{base, check, data, family, interview, lesson, protocol, session, sim, swarm};
use serde::{Deserialize, Serialize};
use std::fmt::Debug;
use std::hash::Hash;

const _: () = { use netsplit::base::packing::{UnpackError, unpack, unpack_first, pack}; };
const _: () = { use netsplit::base::{packing, Distribution, ClientId, Endpoint, NodeId, NodeSet, OpId, PersistToken, RecordId, RequestId, TimerId, WaitId, Place, Purpose, Stream, chance, range, SharedMap, SharedVec, sort, sort_by, sort_by_key, Drift, LocalTime, Moment, Monotonic, PPM, SimDuration, SimTime, TimeSpan, Wall}; };
const _: () = { use netsplit::family::backup::monitors::{Monitors}; };
const _: () = { use netsplit::family::backup::node::grant::{Granter, GrantRefusal, refusal}; };
const _: () = { use netsplit::family::backup::node::{grant, Break, Breaks, BackupConfig, Failover, Reads, BackupChange, BackupDurable, Content, Entry, Position, Candidacy, Following, InSync, Copied, Leadership, Lease, BackupMessage, Copy, Stand, BackupNote, COPY_TIMER, STAND_TIMER, SYNC_TIMER, HAND_OVER_TIMER, SESSION_TIMER, COPY_WAIT, GRANT_WAIT, Backup, Part}; };
const _: () = { use netsplit::family::backup::{monitors, node}; };
const _: () = { use netsplit::family::clocked::monitors::{Monitors}; };
const _: () = { use netsplit::family::clocked::node::{Break, Breaks, ClockedConfig, Clocks, MOST_GROUPS, Reads, Group, Versions, Item, Body, ClockedMessage, Closed, GroupId, Read, ClockedNote, DAWN, Interval, Stamp, Told, Write, TIMERS_OF_GROUP, WAIT_TIMER, CLOCK_TIMER, ClockedDurable, Clocked}; };
const _: () = { use netsplit::family::clocked::{monitors, node}; };
const _: () = { use netsplit::family::leaderless::monitors::{Monitors, LeaderlessMonitors, divergence}; };
const _: () = { use netsplit::family::leaderless::node::breaks::{Break, Breaks}; };
const _: () = { use netsplit::family::leaderless::node::version::{Content, Written, Versions, Writer}; };
const _: () = { use netsplit::family::leaderless::node::{breaks, version, Break, Breaks, CatchingUp, AntiEntropy, Conflicts, Coordinator, Detector, Fanout, KeyRule, LeaderlessConfig, ReadRepair, Coordination, Phase, united, Beat, Hint, LeaderlessMessage, LeaderlessNote, Way, Past, Resting, Seen, LeaderlessChange, LeaderlessDurable, Memory, Held, Content, Versions, Written, GOSSIP_TIMER, DEADLINE_TIMER, HANDOFF_TIMER, ANTI_ENTROPY_TIMER, COMPACTION_TIMER, CATCH_UP_TIMER, WRITE_WAIT, READ_WAIT, WRITE_BACK_WAIT, FORWARD_WAIT, PAST_WAIT, Leaderless}; };
const _: () = { use netsplit::family::leaderless::{monitors, node}; };
const _: () = { use netsplit::family::raft::monitors::naive::{Naive}; };
const _: () = { use netsplit::family::raft::monitors::{naive, Monitors, RaftMonitors}; };
const _: () = { use netsplit::family::raft::node::breaks::{Break, Breaks}; };
const _: () = { use netsplit::family::raft::node::commit_rule::{newly_committed}; };
const _: () = { use netsplit::family::raft::node::locks::{Locks, HeldLock, Renewal}; };
const _: () = { use netsplit::family::raft::node::log::{Term, Index, Command, Proposal, Entry, LogEnd, Log, Entries}; };
const _: () = { use netsplit::family::raft::node::log_match::{Meeting, meeting, retry_from, known}; };
const _: () = { use netsplit::family::raft::node::membership::{Configuration}; };
const _: () = { use netsplit::family::raft::node::progress::{Progress, Mode}; };
const _: () = { use netsplit::family::raft::node::quorum::{majority, Quorum, VoteResult}; };
const _: () = { use netsplit::family::raft::node::snapshot::{Snapshot}; };
const _: () = { use netsplit::family::raft::node::store::{Store}; };
const _: () = { use netsplit::family::raft::node::vote::{Ballot, Ask, Voter, refusal}; };
const _: () = { use netsplit::family::raft::node::{breaks, commit_rule, locks, log, log_match, membership, progress, quorum, snapshot, store, vote, Break, Breaks, Apps, FollowerReads, LockService, RaftConfig, ReadPath, Candidacy, Leadership, Lease, Command, Entries, Entry, Index, Log, LogEnd, Proposal, Term, Configuration, Append, AppendOutcome, InstallSnapshot, RaftMessage, AppendRefusal, OrderRefusal, RaftNote, ReadBy, StepDown, VoteRefusal, RaftChange, RaftDurable, Mode, Progress, Asker, FollowerRead, PendingRead, Snapshot, Transfer, Letters, Unstored, Ballot, ELECTION_TIMER, HEARTBEAT_TIMER, CHECK_QUORUM_TIMER, TRANSFER_TIMER, EXPIRY_TIMER, ENTRY_WAIT, VOTES_WAIT, PRE_VOTES_WAIT, Raft, RaftRole}; };
const _: () = { use netsplit::family::raft::{monitors, node}; };
const _: () = { use netsplit::family::redlock::monitors::{Monitors}; };
const _: () = { use netsplit::family::redlock::node::{Break, Breaks, RedlockConfig, SWEEP_TIMER, Redlock, Granted, RedlockDurable, RedlockChange, NoMessage, RedlockNote}; };
const _: () = { use netsplit::family::redlock::{monitors, node}; };
const _: () = { use netsplit::family::{backup, clocked, leaderless, raft, redlock}; };
const _: () = { use netsplit::data::{CausalBuffer, CausalOp, Delivery, Dotted, Siblings, DvvSet, GCounter, GSet, Hlc, HybridClock, TooFarAhead, LwwRegister, Stamp, Stamped, LwwMap, Slot, Merge, MergeNote, Wire, Branch, Change, Comparison, MerkleTree, TreeEntry, TreePlace, MvRegister, OptOrSet, OrSet, PnCounter, LetterId, Patch, Range, Rga, RgaError, Position, Ring, ServerVectorSiblings, Suspicion, Edit, Received, Text, TextChange, TwoPhaseSet, Causality, Dot, VersionVector}; };
const _: () = { use netsplit::protocol::locks::{LockAct, token_value, token_in, LockTerms, StorageMode}; };
const _: () = { use netsplit::protocol::pacelc::{Class, WhenCut, Otherwise, minority}; };
const _: () = { use netsplit::protocol::settings::{Settings, Cost, Section, Setting, Value, Word, Number, Unit, Field}; };
const _: () = { use netsplit::protocol::storage::{Saved, Files, StorageNote, Storage}; };
const _: () = { use netsplit::protocol::backup::grant::{Granter, GrantRefusal, refusal}; };
const _: () = { use netsplit::protocol::backup::{grant, Break, Breaks, BackupConfig, Failover, Reads, BackupChange, BackupDurable, Content, Entry, Position, Candidacy, Following, InSync, Copied, Leadership, Lease, BackupMessage, Copy, Stand, BackupNote, COPY_TIMER, STAND_TIMER, SYNC_TIMER, HAND_OVER_TIMER, SESSION_TIMER, COPY_WAIT, GRANT_WAIT, Backup, Part}; };
const _: () = { use netsplit::protocol::clocked::{Break, Breaks, ClockedConfig, Clocks, MOST_GROUPS, Reads, Group, Versions, Item, Body, ClockedMessage, Closed, GroupId, Read, ClockedNote, DAWN, Interval, Stamp, Told, Write, TIMERS_OF_GROUP, WAIT_TIMER, CLOCK_TIMER, ClockedDurable, Clocked}; };
const _: () = { use netsplit::protocol::leaderless::breaks::{Break, Breaks}; };
const _: () = { use netsplit::protocol::leaderless::version::{Content, Written, Versions, Writer}; };
const _: () = { use netsplit::protocol::leaderless::{breaks, version, Break, Breaks, CatchingUp, AntiEntropy, Conflicts, Coordinator, Detector, Fanout, KeyRule, LeaderlessConfig, ReadRepair, Coordination, Phase, united, Beat, Hint, LeaderlessMessage, LeaderlessNote, Way, Past, Resting, Seen, LeaderlessChange, LeaderlessDurable, Memory, Held, Content, Versions, Written, GOSSIP_TIMER, DEADLINE_TIMER, HANDOFF_TIMER, ANTI_ENTROPY_TIMER, COMPACTION_TIMER, CATCH_UP_TIMER, WRITE_WAIT, READ_WAIT, WRITE_BACK_WAIT, FORWARD_WAIT, PAST_WAIT, Leaderless}; };
const _: () = { use netsplit::protocol::raft::breaks::{Break, Breaks}; };
const _: () = { use netsplit::protocol::raft::commit_rule::{newly_committed}; };
const _: () = { use netsplit::protocol::raft::locks::{Locks, HeldLock, Renewal}; };
const _: () = { use netsplit::protocol::raft::log::{Term, Index, Command, Proposal, Entry, LogEnd, Log, Entries}; };
const _: () = { use netsplit::protocol::raft::log_match::{Meeting, meeting, retry_from, known}; };
const _: () = { use netsplit::protocol::raft::membership::{Configuration}; };
const _: () = { use netsplit::protocol::raft::progress::{Progress, Mode}; };
const _: () = { use netsplit::protocol::raft::quorum::{majority, Quorum, VoteResult}; };
const _: () = { use netsplit::protocol::raft::snapshot::{Snapshot}; };
const _: () = { use netsplit::protocol::raft::store::{Store}; };
const _: () = { use netsplit::protocol::raft::vote::{Ballot, Ask, Voter, refusal}; };
const _: () = { use netsplit::protocol::raft::{breaks, commit_rule, locks, log, log_match, membership, progress, quorum, snapshot, store, vote, Break, Breaks, Apps, FollowerReads, LockService, RaftConfig, ReadPath, Candidacy, Leadership, Lease, Command, Entries, Entry, Index, Log, LogEnd, Proposal, Term, Configuration, Append, AppendOutcome, InstallSnapshot, RaftMessage, AppendRefusal, OrderRefusal, RaftNote, ReadBy, StepDown, VoteRefusal, RaftChange, RaftDurable, Mode, Progress, Asker, FollowerRead, PendingRead, Snapshot, Transfer, Letters, Unstored, Ballot, ELECTION_TIMER, HEARTBEAT_TIMER, CHECK_QUORUM_TIMER, TRANSFER_TIMER, EXPIRY_TIMER, ENTRY_WAIT, VOTES_WAIT, PRE_VOTES_WAIT, Raft, RaftRole}; };
const _: () = { use netsplit::protocol::redlock::{Break, Breaks, RedlockConfig, SWEEP_TIMER, Redlock, Granted, RedlockDurable, RedlockChange, NoMessage, RedlockNote}; };
const _: () = { use netsplit::protocol::class::{Class, WhenCut, Otherwise, minority}; };
const _: () = { use netsplit::protocol::{locks, pacelc, settings, storage, backup, clocked, leaderless, raft, redlock, Effect, Effects, LockAct, LockTerms, StorageMode, Input, Observation, Protocol, Role, Context, Element, Key, Level, Operation, Refusal, Reply, Request, SessionStamp, Update, Value, Order, class, Class, Otherwise, WhenCut, Next, Typing}; };
const _: () = { use netsplit::sim::fault_plan::{FaultPlan, FaultKinds, Normal}; };
const _: () = { use netsplit::sim::plan::{FaultPlan, FaultKinds, Normal}; };
const _: () = { use netsplit::sim::{fault_plan, AttemptEnd, ClientView, OpenOperation, Outcome, Tally, Clock, Command, CommandError, Direction, LinkPatch, Wire, ClientConfig, Contact, DiskSettings, Jitter, Limits, LinkRule, LinkSettings, NetworkConfig, Retry, WorldConfig, Disk, plan, Fate, Flight, Holder, OwnClock, Tenure, Link, LinkHealth, NodeSlot, NodeStatus, DropReason, Kind, Payload, Place, Record, Site, TRACE_HASH_NAME, Trace, TraceCursor, TraceRecord, Crowd, Deed, Mix, Pace, ValueKind, Workload, Counters, Halt, World}; };
const _: () = { use netsplit::check::leaderless::{Monitors, LeaderlessMonitors, divergence}; };
const _: () = { use netsplit::check::raft::naive::{Naive}; };
const _: () = { use netsplit::check::raft::{naive, Monitors, RaftMonitors}; };
const _: () = { use netsplit::check::{leaderless, raft, BadPattern, CausalLevel, Causality, causality, causal_reverse, Consistency, convergence, CounterRead, LiveCounters, counter_bounds, Facts, Dialect, History, HistoryEvent, HistoryKind, HistoryValue, Recorded, Invariant, InvariantBroken, Invariants, Monitors, Watched, Leadership, Leaderships, LiveLinearizability, linearizable, fenced, mutex, FinalState, LostWrites, lost_writes, Model, Access, Answer, Ask, BadEvent, BadLine, Datum, End, EventLine, EventType, LineReader, Observed, ObservedOp, Reading, asked, end_of, Age, LiveRegisters, RegisterLevel, Sight, register, sequential, sequential_by_search, Guarantee, session_guarantee, Fate, Member, SetFull, set_full, Setup, StaleRead, Staleness, staleness, Undecided, Verdict, Violation}; };
const _: () = { use netsplit::lesson::format::known::{parse, FILES, tables}; };
const _: () = { use netsplit::lesson::format::lesson::{Library, parse, heading_lines, id_in, tables}; };
const _: () = { use netsplit::lesson::format::{known, lesson, duration, tables, nearest, Diagnostic, Problems, schema, SOURCE_MAX, parse}; };
const _: () = { use netsplit::lesson::hands::{AppKind, word, tools_for, ways_to, permits, own_key, own_value, by_hand}; };
const _: () = { use netsplit::lesson::packed::{PACKED_FORMAT, PackedError, pack, unpack}; };
const _: () = { use netsplit::lesson::text::{Block, Span, before_and_after, plain, words_in_line, words}; };
const _: () = { use netsplit::lesson::{format, hands, packed, text, Asked, Card, Entry, Group, INDEX_FORMAT, Index, Act, Change, Until, Claim, Comparison, Fact, Literal, Named, NodeWord, OutcomeWord, Predicate, Quantifier, Sight, Telling, epoch, GlossaryEntry, LESSON_FORMAT, LESSON_INDEX_FORMAT, Lesson, LessonEntry, LessonIndex, Level, Section, Source, between, moving, one_way, whereabouts, Fate, Heard, KnownSystem, Placed, Published, Remedy, UnderCut, Region, region, region_links, regions, round_trip, SCENARIO_FORMAT, Scenario, ScenarioError, Choice, Deciding, Happening, Mark, Origin, Panel, Question, Reading, Runs, Setup, Start, Step, StepKind, StepView, StepWord, Tool, Variant, Way, Store, Stores, Answer, Bet, Next, Opens, Story, Configures, System, COURSES, Topic, ClaimVerdict, Watcher}; };
const _: () = { use netsplit::session::homework::{FileError, HandedIn, Mark, Marks, Homework, Work, Actions, NAME_MAX, seed_for, edition}; };
const _: () = { use netsplit::session::link::{LINK_MAX, TooLong, LinkError, encode, encode_whole, decode, parts, bare}; };
const _: () = { use netsplit::session::pacelc::{Place, Anomaly, PlaceError, place}; };
const _: () = { use netsplit::session::proof::{Seeds, Proof, Finding, prove}; };
const _: () = { use netsplit::session::under_cut::{Met, under_cut}; };
const _: () = { use netsplit::session::walk::{Entry, Trail, Side, Place, WalkError, Walk, Progress, until, progress, is_reached, is_so, play, deciding}; };
const _: () = { use netsplit::session::place::{Place, Anomaly, PlaceError, place}; };
const _: () = { use netsplit::session::{homework, link, pacelc, proof, under_cut, walk, Branch, BranchId, Spacing, Cluster, Visit, Difference, Ensemble, place, RECORD_FORMAT, RecordError, RunRecord, ScenarioRef, StoreRun, Replay, RunReport, run_scenario, run_with, Session, SessionError}; };
const _: () = { use netsplit::swarm::{ReplicaCoverage, draw_leaderless, run_leaderless_seed, Assumptions, Coverage, PATIENCE, assumptions, draw, run_seed, Class, Reduced, reduce, Trial, draw_for, draw_like, fingerprint_of, try_scenario, Failure, FailureKind}; };
const _: () = { use netsplit::interview::file::{Written, parse, tables}; };
const _: () = { use netsplit::interview::format::{parse, tables}; };
const _: () = { use netsplit::interview::{file, Attempt, Part, HasCards, anki, Counting, Fate, Person, Played, Thing, Count, Counts, format, Claimed, Criterion, End, FollowUp, LEVELS, Operation, Play, QUESTION_FORMAT, Question, Questions, RUBRIC, Turn, prove, NEEDS, Need, Dots, Waits, number_in, sentence_with, with_most, Finding, Proof, Alternative, Card, Clarify, Decision, Ending, Estimate, INTERVIEW_FORMAT, Interview, Interviews, Passage, Point, Price, Task, grouped, Run, RunId, Scenarios, look_then_write, ON_SCREEN, Row, Service}; };
const _: () = { use netsplit::{base, family, data, protocol, sim, check, lesson, session, swarm, interview}; };
fn f1(it: base::ClientId) { let base::ClientId(v0) = it; let _: u8 = v0; }
fn f3(a0: base::ClientId) -> usize { <base::ClientId>::slot(a0) }
fn f4() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<base::ClientId>(); }
fn f5<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::ClientId>(); }
fn f6() { fn is<It: From<base::ClientId>>() {} is::<base::Endpoint>(); }
fn f7(it: base::Distribution) { match it {
    base::Distribution::Constant(v0) => { let _: base::SimDuration = v0; }
    base::Distribution::Uniform { min: v0, max: v1 } => { let _: base::SimDuration = v0; let _: base::SimDuration = v1; }
    base::Distribution::Exponential { min: v0, mean: v1 } => { let _: base::SimDuration = v0; let _: base::SimDuration = v1; }
    base::Distribution::LogNormal { median: v0, sigma_milli: v1 } => { let _: base::SimDuration = v0; let _: u32 = v1; }
    base::Distribution::Pareto { min: v0, shape_milli: v1 } => { let _: base::SimDuration = v0; let _: u32 = v1; }
} }
fn f9(a0: &base::Distribution) -> Option<&'static str> { <base::Distribution>::problem(a0) }
fn f11(a0: &base::Distribution) -> base::SimDuration { <base::Distribution>::min(a0) }
fn f13(a0: &base::Distribution) -> Option<base::SimDuration> { <base::Distribution>::constant(a0) }
fn f15(a0: &base::Distribution) -> base::SimDuration { <base::Distribution>::median(a0) }
fn f17(a0: &base::Distribution, a1: u64) -> base::SimDuration { <base::Distribution>::sample(a0, a1) }
fn f18() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Default>() {} is::<base::Distribution>(); }
fn f19<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::Distribution>(); }
fn f20(it: base::Drift) { let base::Drift(v0) = it; let _: i32 = v0; }
fn f22() { let _: i32 = <base::Drift>::MAX_PPM; }
fn f24(a0: base::Drift, a1: base::SimDuration) -> base::SimDuration { <base::Drift>::local(a0, a1) }
fn f26(a0: base::Drift, a1: base::SimDuration) -> base::SimDuration { <base::Drift>::until_local(a0, a1) }
fn f27() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<base::Drift>(); }
fn f28<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::Drift>(); }
fn f29(it: base::Endpoint) { match it {
    base::Endpoint::Node(v0) => { let _: base::NodeId = v0; }
    base::Endpoint::Client(v0) => { let _: base::ClientId = v0; }
} }
fn f31(a0: base::Endpoint) -> Option<base::NodeId> { <base::Endpoint>::node(a0) }
fn f33(a0: base::Endpoint) -> Option<base::ClientId> { <base::Endpoint>::client(a0) }
fn f34() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + From<base::NodeId> + From<base::ClientId> + std::fmt::Display>() {} is::<base::Endpoint>(); }
fn f35<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::Endpoint>(); }
fn f36(it: base::LocalTime) { let base::LocalTime { monotonic: v0, wall: v1 } = it; let _: base::Monotonic = v0; let _: base::Wall = v1; }
fn f37() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<base::LocalTime>(); }
fn f38<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::LocalTime>(); }
fn f39(it: base::Moment) { let base::Moment { time: v0, events: v1 } = it; let _: base::SimTime = v0; let _: u64 = v1; }
fn f40() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<base::Moment>(); }
fn f41<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::Moment>(); }
fn f42(it: base::Monotonic) { let base::Monotonic(v0) = it; let _: u64 = v0; }
fn f44(a0: base::Monotonic, a1: base::Monotonic) -> base::SimDuration { <base::Monotonic>::since(a0, a1) }
fn f45() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::ops::Add<base::SimDuration>>() {} is::<base::Monotonic>(); }
fn f46<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::Monotonic>(); }
fn f47(it: base::NodeId) { let base::NodeId(v0) = it; let _: u8 = v0; }
fn f49() { let _: u8 = <base::NodeId>::MAX; }
fn f51(a0: base::NodeId) -> usize { <base::NodeId>::slot(a0) }
fn f53(a0: usize) -> base::NodeId { <base::NodeId>::from_slot(a0) }
fn f55(a0: base::NodeId, a1: u8) -> Option<base::NodeId> { <base::NodeId>::name_after(a0, a1) }
fn f57(a0: base::NodeId) -> (base::NodeId, u8) { <base::NodeId>::named(a0) }
fn f58() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<base::NodeId>(); }
fn f59<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::NodeId>(); }
fn f60() { fn is<It: From<base::NodeId>>() {} is::<base::Endpoint>(); }
fn f61() { fn is<It: FromIterator<base::NodeId>>() {} is::<base::NodeSet>(); }
fn f62(it: base::NodeSet) { let base::NodeSet { .. } = it; }
fn f64() { let _: base::NodeSet = <base::NodeSet>::EMPTY; }
fn f66() { let _: usize = <base::NodeSet>::CAPACITY; }
fn f68(a0: u8) -> base::NodeSet { <base::NodeSet>::first(a0) }
fn f70(a0: &mut base::NodeSet, a1: base::NodeId) -> bool { <base::NodeSet>::insert(a0, a1) }
fn f72(a0: &mut base::NodeSet, a1: base::NodeId) -> bool { <base::NodeSet>::remove(a0, a1) }
fn f74(a0: base::NodeSet, a1: base::NodeId) -> bool { <base::NodeSet>::contains(a0, a1) }
fn f76(a0: base::NodeSet) -> usize { <base::NodeSet>::len(a0) }
fn f78(a0: base::NodeSet) -> bool { <base::NodeSet>::is_empty(a0) }
fn f80(a0: base::NodeSet, a1: base::NodeId) -> base::NodeSet { <base::NodeSet>::without(a0, a1) }
fn f82(a0: base::NodeSet, a1: base::NodeId) -> base::NodeSet { <base::NodeSet>::with(a0, a1) }
fn f84(a0: base::NodeSet, a1: base::NodeSet) -> base::NodeSet { <base::NodeSet>::union(a0, a1) }
fn f86(a0: base::NodeSet, a1: base::NodeSet) -> base::NodeSet { <base::NodeSet>::intersection(a0, a1) }
fn f88(a0: base::NodeSet, a1: base::NodeSet) -> base::NodeSet { <base::NodeSet>::difference(a0, a1) }
fn f90(a0: base::NodeSet) -> impl Iterator<Item = base::NodeId> { <base::NodeSet>::iter(a0) }
fn f91() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + FromIterator<base::NodeId> + std::fmt::Display>() {} is::<base::NodeSet>(); }
fn f92<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::NodeSet>(); }
fn f93(it: base::OpId) { let base::OpId(v0) = it; let _: u32 = v0; }
fn f94() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<base::OpId>(); }
fn f95<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::OpId>(); }
fn f97() { let _: u64 = base::PPM; }
fn f98(it: base::PersistToken) { let base::PersistToken(v0) = it; let _: u64 = v0; }
fn f99() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<base::PersistToken>(); }
fn f100<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::PersistToken>(); }
fn f101(it: base::Place) { let base::Place(v0, v1) = it; let _: u32 = v0; let _: u32 = v1; }
fn f102() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<base::Place>(); }
fn f103(it: base::Purpose) { match it {
    base::Purpose::Delay => { }
    base::Purpose::Loss => { }
    base::Purpose::Duplicate => { }
    base::Purpose::DuplicateDelay => { }
    base::Purpose::Timer => { }
    base::Purpose::Sync => { }
    base::Purpose::Service => { }
    base::Purpose::Operation => { }
    base::Purpose::Key => { }
    base::Purpose::Contact => { }
    base::Purpose::Arrival => { }
    base::Purpose::Backoff => { }
    base::Purpose::Flap => { }
    base::Purpose::FaultKind => { }
    base::Purpose::FaultTime => { }
    base::Purpose::FaultLength => { }
    base::Purpose::FaultPlace => { }
    base::Purpose::FaultStrength => { }
    base::Purpose::CrashKeeps => { }
    base::Purpose::Swarm => { }
} }
fn f104() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<base::Purpose>(); }
fn f105(it: base::RecordId) { let base::RecordId(v0) = it; let _: u64 = v0; }
fn f106() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<base::RecordId>(); }
fn f107<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::RecordId>(); }
fn f108(it: base::RequestId) { let base::RequestId { client: v0, op: v1, attempt: v2 } = it; let _: base::ClientId = v0; let _: base::OpId = v1; let _: u16 = v2; }
fn f109() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<base::RequestId>(); }
fn f110<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::RequestId>(); }
fn f111<K, V>(it: base::SharedMap<K, V>) where K: 'static, V: 'static { let base::SharedMap { .. } = it; }
fn f113<K: Ord + Clone, V: Clone>(a0: &base::SharedMap<K, V>) -> bool { <base::SharedMap<K, V>>::is_empty(a0) }
fn f115<K: Ord + Clone, V: Clone>(a0: &base::SharedMap<K, V>) -> usize { <base::SharedMap<K, V>>::len(a0) }
fn f117<'this, K: Ord + Clone, V: Clone>(a0: &'this base::SharedMap<K, V>, a1: &K) -> Option<&'this V> { <base::SharedMap<K, V>>::get(a0, a1) }
fn f119<K: Ord + Clone, V: Clone>(a0: &base::SharedMap<K, V>, a1: &K) -> bool { <base::SharedMap<K, V>>::contains_key(a0, a1) }
fn f121<'this, K: Ord + Clone, V: Clone>(a0: &'this mut base::SharedMap<K, V>, a1: &K) -> Option<&'this mut V> { <base::SharedMap<K, V>>::get_mut(a0, a1) }
fn f123<K: Ord + Clone, V: Clone>(a0: &mut base::SharedMap<K, V>, a1: K, a2: V) -> Option<V> { <base::SharedMap<K, V>>::insert(a0, a1, a2) }
fn f125<'this, K: Ord + Clone, V: Clone>(a0: &'this mut base::SharedMap<K, V>, a1: K, a2: impl FnOnce() -> V) -> &'this mut V { <base::SharedMap<K, V>>::get_or_insert_with(a0, a1, a2) }
fn f127<K: Ord + Clone, V: Clone>(a0: &mut base::SharedMap<K, V>, a1: &K) -> Option<V> { <base::SharedMap<K, V>>::remove(a0, a1) }
fn f129<'this, K: Ord + Clone, V: Clone>(a0: &'this base::SharedMap<K, V>) -> Option<(&'this K, &'this V)> { <base::SharedMap<K, V>>::first(a0) }
fn f131<'this, K: Ord + Clone, V: Clone>(a0: &'this base::SharedMap<K, V>, a1: &K) -> Option<(&'this K, &'this V)> { <base::SharedMap<K, V>>::floor(a0, a1) }
fn f133<'this, K: Ord + Clone, V: Clone>(a0: &'this base::SharedMap<K, V>, a1: &K) -> Option<(&'this K, &'this V)> { <base::SharedMap<K, V>>::above(a0, a1) }
fn f135<'this, K: Ord + Clone, V: Clone>(a0: &'this base::SharedMap<K, V>) -> impl Iterator<Item = (&'this K, &'this V)> { <base::SharedMap<K, V>>::iter(a0) }
fn f137<'this, K: Ord + Clone, V: Clone>(a0: &'this base::SharedMap<K, V>) -> impl Iterator<Item = &'this K> { <base::SharedMap<K, V>>::keys(a0) }
fn f139<'this, K: Ord + Clone, V: Clone>(a0: &'this base::SharedMap<K, V>) -> impl Iterator<Item = &'this V> { <base::SharedMap<K, V>>::values(a0) }
fn f141<'a, K: Ord + Clone, V: Clone>(a0: &'a base::SharedMap<K, V>, a1: &'a base::SharedMap<K, V>) -> impl Iterator<Item = (&'a K, &'a V)> { <base::SharedMap<K, V>>::unshared(a0, a1) }
fn f142<K: Clone, V: Clone>() { fn is<K: Clone, V: Clone, It: Clone>() {} is::<K, V, base::SharedMap<K, V>>(); }
fn f143<K: Debug, V: Debug>() { fn is<K: Debug, V: Debug, It: Debug>() {} is::<K, V, base::SharedMap<K, V>>(); }
fn f144<K, V>() { fn is<K, V, It: Default>() {} is::<K, V, base::SharedMap<K, V>>(); }
fn f145<K: Ord + Clone, V: Clone + PartialEq>() { fn is<K: Ord + Clone, V: Clone + PartialEq, It: PartialEq>() {} is::<K, V, base::SharedMap<K, V>>(); }
fn f146<K: Ord + Clone, V: Clone + Eq>() { fn is<K: Ord + Clone, V: Clone + Eq, It: Eq>() {} is::<K, V, base::SharedMap<K, V>>(); }
fn f147<K: Ord + Clone, V: Clone>() { fn is<K: Ord + Clone, V: Clone, It: FromIterator<(K, V)>>() {} is::<K, V, base::SharedMap<K, V>>(); }
fn f148<T>(it: base::SharedVec<T>) where T: 'static { let base::SharedVec { .. } = it; }
fn f150<T: Clone>(a0: &base::SharedVec<T>) -> usize { <base::SharedVec<T>>::len(a0) }
fn f152<T: Clone>(a0: &base::SharedVec<T>) -> bool { <base::SharedVec<T>>::is_empty(a0) }
fn f154<'this, T: Clone>(a0: &'this base::SharedVec<T>, a1: usize) -> Option<&'this T> { <base::SharedVec<T>>::get(a0, a1) }
fn f156<'this, T: Clone>(a0: &'this mut base::SharedVec<T>, a1: usize) -> Option<&'this mut T> { <base::SharedVec<T>>::get_mut(a0, a1) }
fn f158<'this, T: Clone>(a0: &'this base::SharedVec<T>) -> Option<&'this T> { <base::SharedVec<T>>::last(a0) }
fn f160<'this, T: Clone>(a0: &'this base::SharedVec<T>) -> impl Iterator<Item = &'this T> { <base::SharedVec<T>>::iter(a0) }
fn f162<'this, T: Clone>(a0: &'this base::SharedVec<T>, a1: usize) -> impl Iterator<Item = &'this T> { <base::SharedVec<T>>::iter_from(a0, a1) }
fn f164<'this, T: Clone>(a0: &'this base::SharedVec<T>) -> impl Iterator<Item = &'this T> { <base::SharedVec<T>>::iter_back(a0) }
fn f166<T: Clone>(a0: &mut base::SharedVec<T>, a1: usize, a2: T) { <base::SharedVec<T>>::insert(a0, a1, a2) }
fn f168<T: Clone>(a0: &mut base::SharedVec<T>, a1: usize) { <base::SharedVec<T>>::remove(a0, a1) }
fn f170<T: Clone>(a0: &mut base::SharedVec<T>, a1: T) { <base::SharedVec<T>>::push(a0, a1) }
fn f172<T: Clone>(a0: &mut base::SharedVec<T>, a1: usize) { <base::SharedVec<T>>::truncate(a0, a1) }
fn f174<T: Clone>(a0: &mut base::SharedVec<T>, a1: usize) { <base::SharedVec<T>>::drop_front(a0, a1) }
fn f175<T: Clone>() { fn is<T: Clone, It: Clone + std::ops::Index<usize> + std::ops::IndexMut<usize>>() {} is::<T, base::SharedVec<T>>(); }
fn f176<T: Debug>() { fn is<T: Debug, It: Debug>() {} is::<T, base::SharedVec<T>>(); }
fn f177<T>() { fn is<T, It: Default>() {} is::<T, base::SharedVec<T>>(); }
fn f178<T: Clone + PartialEq>() { fn is<T: Clone + PartialEq, It: PartialEq>() {} is::<T, base::SharedVec<T>>(); }
fn f179<T: Clone + Eq>() { fn is<T: Clone + Eq, It: Eq>() {} is::<T, base::SharedVec<T>>(); }
fn f180(it: base::SimDuration) { let base::SimDuration(v0) = it; let _: u64 = v0; }
fn f182() { let _: base::SimDuration = <base::SimDuration>::ZERO; }
const fn f184(a0: u64) -> base::SimDuration { <base::SimDuration>::from_millis(a0) }
const fn f186(a0: u64) -> base::SimDuration { <base::SimDuration>::from_secs(a0) }
fn f188(a0: base::SimDuration) -> bool { <base::SimDuration>::is_zero(a0) }
fn f189() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::ops::Add + std::ops::Sub + std::fmt::Display>() {} is::<base::SimDuration>(); }
fn f190<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::SimDuration>(); }
fn f191() { fn is<It: std::ops::Add<base::SimDuration> + std::ops::AddAssign<base::SimDuration>>() {} is::<base::SimTime>(); }
fn f192() { fn is<It: std::ops::Add<base::SimDuration>>() {} is::<base::Monotonic>(); }
fn f193(it: base::SimTime) { let base::SimTime(v0) = it; let _: u64 = v0; }
fn f195() { let _: base::SimTime = <base::SimTime>::ZERO; }
const fn f197(a0: u64) -> base::SimTime { <base::SimTime>::from_millis(a0) }
const fn f199(a0: u64) -> base::SimTime { <base::SimTime>::from_secs(a0) }
fn f201(a0: base::SimTime, a1: base::SimTime) -> base::SimDuration { <base::SimTime>::since(a0, a1) }
fn f202() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::ops::Add<base::SimDuration> + std::ops::AddAssign<base::SimDuration> + std::fmt::Display>() {} is::<base::SimTime>(); }
fn f203<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::SimTime>(); }
fn f204(it: base::Stream) { let base::Stream { .. } = it; }
const fn f206(a0: u32, a1: base::Purpose, a2: base::Place) -> base::Stream { <base::Stream>::new(a0, a1, a2) }
fn f208(a0: &mut base::Stream, a1: u64) -> u64 { <base::Stream>::at(a0, a1) }
fn f209() { fn is<It: Send + Sync + Debug + Clone>() {} is::<base::Stream>(); }
fn f210(it: base::TimeSpan) { let base::TimeSpan { min: v0, max: v1 } = it; let _: base::SimDuration = v0; let _: base::SimDuration = v1; }
const fn f212(a0: base::SimDuration) -> base::TimeSpan { <base::TimeSpan>::exactly(a0) }
fn f213() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<base::TimeSpan>(); }
fn f214<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::TimeSpan>(); }
fn f215(it: base::TimerId) { let base::TimerId(v0) = it; let _: u8 = v0; }
fn f216() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<base::TimerId>(); }
fn f217<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::TimerId>(); }
fn f218(it: base::WaitId) { let base::WaitId { kind: v0, number: v1 } = it; let _: u8 = v0; let _: u64 = v1; }
fn f219() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<base::WaitId>(); }
fn f220<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::WaitId>(); }
fn f221(it: base::Wall) { let base::Wall(v0) = it; let _: i64 = v0; }
fn f222() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<base::Wall>(); }
fn f223<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<base::Wall>(); }
fn f225(a0: u64, a1: u32) -> bool { base::chance(a0, a1) }
fn f226(it: base::packing::UnpackError) { match it {
    base::packing::UnpackError::Newer => { }
    base::packing::UnpackError::Damaged => { }
} }
fn f227() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<base::packing::UnpackError>(); }
fn f229(a0: &(impl Serialize), a1: Vec<u8>) -> Vec<u8> { base::packing::pack(a0, a1) }
fn f231<'de, T: Deserialize<'de>>(a0: &'de [u8]) -> Result<(T, &'de [u8]), base::packing::UnpackError> { base::packing::unpack::<T>(a0) }
fn f233<'de, T: Deserialize<'de>>(a0: &'de [u8]) -> Result<(T, &'de [u8]), base::packing::UnpackError> { base::packing::unpack_first::<T>(a0) }
fn f235(a0: u64, a1: u64, a2: u64) -> u64 { base::range(a0, a1, a2) }
fn f237<T: Ord>(a0: &mut [T]) { base::sort::<T>(a0) }
fn f239<T>(a0: &mut [T], a1: impl Fn(&T, &T) -> std::cmp::Ordering) { base::sort_by::<T>(a0, a1) }
fn f241<T, K: Ord>(a0: &mut [T], a1: impl Fn(&T) -> K) { base::sort_by_key::<T, K>(a0, a1) }
fn f242(it: check::Access) { match it {
    check::Access::Read(v0, v1) => { let _: std::sync::Arc<str> = v0; let _: Option<check::Datum> = v1; }
    check::Access::Write(v0, v1) => { let _: std::sync::Arc<str> = v0; let _: check::Datum = v1; }
} }
fn f243() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord>() {} is::<check::Access>(); }
fn f244(it: check::Age) { match it {
    check::Age::Fresh => { }
    check::Age::Behind { versions: v0, missed: v1, newest: v2 } => { let _: usize = v0; let _: usize = v1; let _: usize = v2; }
    check::Age::Nowhere => { }
} }
fn f245() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<check::Age>(); }
fn f246(it: check::Answer) { match it {
    check::Answer::Done => { }
    check::Answer::Value(v0) => { let _: check::Datum = v0; }
    check::Answer::Unsaid => { }
    check::Answer::Mismatch => { }
    check::Answer::Transacted(v0) => { let _: std::sync::Arc<[check::Access]> = v0; }
} }
fn f247() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord>() {} is::<check::Answer>(); }
fn f248(it: check::Ask) { match it {
    check::Ask::Read => { }
    check::Ask::Write(v0) => { let _: check::Datum = v0; }
    check::Ask::CompareAndSet { expect: v0, value: v1 } => { let _: check::Datum = v0; let _: check::Datum = v1; }
    check::Ask::Append(v0) => { let _: check::Datum = v0; }
    check::Ask::Add(v0) => { let _: i128 = v0; }
    check::Ask::Delete => { }
    check::Ask::Include(v0) => { let _: check::Datum = v0; }
    check::Ask::Exclude(v0) => { let _: check::Datum = v0; }
    check::Ask::Acquire => { }
    check::Ask::Release => { }
    check::Ask::Transact(v0) => { let _: std::sync::Arc<[check::Access]> = v0; }
    check::Ask::KeepAlive => { }
    check::Ask::Save(v0) => { let _: i128 = v0; }
} }
fn f249() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + std::fmt::Display>() {} is::<check::Ask>(); }
fn f250(it: check::BadEvent) { match it {
    check::BadEvent::Missing(v0) => { let _: &'static str = v0; }
    check::BadEvent::Twice(v0) => { let _: &'static str = v0; }
    check::BadEvent::Value { field: v0, value: v1, needed: v2 } => { let _: &'static str = v0; let _: check::Datum = v1; let _: &'static str = v2; }
} }
fn f251() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<check::BadEvent>(); }
fn f252(it: check::BadLine) { match it {
    check::BadLine::Process(v0) => { let _: check::Datum = v0; }
    check::BadLine::Key(v0) => { let _: check::Datum = v0; }
    check::BadLine::NoOperation => { }
    check::BadLine::UnknownOperation { f: v0, known: v1 } => { let _: String = v0; let _: &'static str = v1; }
    check::BadLine::ListAppend => { }
    check::BadLine::Value { f: v0, value: v1, needed: v2 } => { let _: String = v0; let _: check::Datum = v1; let _: &'static str = v2; }
    check::BadLine::StillOpen { process: v0, line: v1 } => { let _: check::Datum = v0; let _: usize = v1; }
    check::BadLine::NotOpen { process: v0 } => { let _: check::Datum = v0; }
    check::BadLine::OtherOperation { process: v0, ends: v1, began: v2, line: v3 } => { let _: check::Datum = v0; let _: String = v1; let _: String = v2; let _: usize = v3; }
    check::BadLine::OtherKey { process: v0, ends: v1, began: v2, line: v3 } => { let _: check::Datum = v0; let _: std::sync::Arc<str> = v1; let _: std::sync::Arc<str> = v2; let _: usize = v3; }
} }
fn f253() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<check::BadLine>(); }
fn f254(it: check::BadPattern) { match it {
    check::BadPattern::ThinAirRead => { }
    check::BadPattern::CyclicCo => { }
    check::BadPattern::WriteCoInitRead => { }
    check::BadPattern::WriteCoRead => { }
    check::BadPattern::CyclicCf => { }
    check::BadPattern::WriteHbInitRead => { }
    check::BadPattern::CyclicHb => { }
} }
const fn f256(a0: check::BadPattern) -> &'static str { <check::BadPattern>::name(a0) }
const fn f258(a0: check::BadPattern) -> &'static str { <check::BadPattern>::meaning(a0) }
fn f259() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + std::fmt::Display>() {} is::<check::BadPattern>(); }
fn f260(it: check::CausalLevel) { match it {
    check::CausalLevel::Causal => { }
    check::CausalLevel::Convergent => { }
    check::CausalLevel::Memory => { }
} }
fn f262() { let _: [check::CausalLevel; 3] = <check::CausalLevel>::ALL; }
fn f263() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord>() {} is::<check::CausalLevel>(); }
fn f264(it: check::Causality) { let check::Causality { broken: v0, undecided: v1 } = it; let _: Option<(check::BadPattern, Vec<usize>)> = v0; let _: Option<check::Undecided> = v1; }
fn f266(a0: &check::Causality, a1: &check::Observed) -> check::Verdict { <check::Causality>::verdict(a0, a1) }
fn f267() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<check::Causality>(); }
fn f268(it: check::Consistency) { match it {
    check::Consistency::Linearizable => { }
    check::Consistency::Sequential => { }
    check::Consistency::ReadYourWrites => { }
    check::Consistency::MonotonicReads => { }
    check::Consistency::MonotonicWrites => { }
    check::Consistency::WritesFollowReads => { }
    check::Consistency::AcknowledgedWrites => { }
    check::Consistency::Safe => { }
    check::Consistency::Regular => { }
    check::Consistency::Causal => { }
    check::Consistency::CausalConvergence => { }
    check::Consistency::CausalMemory => { }
    check::Consistency::SetFull => { }
    check::Consistency::CounterBounds => { }
    check::Consistency::Convergence => { }
    check::Consistency::CausalReverse => { }
    check::Consistency::Mutex => { }
    check::Consistency::Fenced => { }
} }
fn f270() { let _: [(&str, check::Consistency, &str); 18] = <check::Consistency>::WORDS; }
const fn f272(a0: check::Consistency) -> &'static str { <check::Consistency>::word(a0) }
const fn f274(a0: check::Consistency) -> &'static str { <check::Consistency>::meaning(a0) }
fn f276() { let _: [check::Consistency; 18] = <check::Consistency>::ALL; }
fn f278(a0: check::Consistency, a1: &check::Observed, a2: &check::Setup) -> check::Verdict { <check::Consistency>::check(a0, a1, a2) }
fn f279() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<check::Consistency>(); }
fn f280<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<check::Consistency>(); }
fn f281(it: check::CounterRead) { let check::CounterRead { op: v0, lower: v1, value: v2, upper: v3 } = it; let _: usize = v0; let _: i128 = v1; let _: Option<i128> = v2; let _: i128 = v3; }
fn f283(a0: &check::CounterRead) -> bool { <check::CounterRead>::is_within(a0) }
fn f284() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<check::CounterRead>(); }
fn f285(it: check::Datum) { match it {
    check::Datum::Nil => { }
    check::Datum::Bool(v0) => { let _: bool = v0; }
    check::Datum::Int(v0) => { let _: i128 = v0; }
    check::Datum::Real(v0) => { let _: u64 = v0; }
    check::Datum::Text(v0) => { let _: std::sync::Arc<str> = v0; }
    check::Datum::List(v0) => { let _: std::sync::Arc<[check::Datum]> = v0; }
    check::Datum::Map(v0) => { let _: std::sync::Arc<[(std::sync::Arc<str>, check::Datum)]> = v0; }
} }
fn f287(a0: impl IntoIterator<Item = check::Datum>) -> check::Datum { <check::Datum>::list(a0) }
fn f289(a0: &check::Datum) -> bool { <check::Datum>::is_empty(a0) }
fn f291(a0: &[protocol::Value]) -> check::Datum { <check::Datum>::siblings(a0) }
fn f293<'this>(a0: &'this check::Datum) -> &'this [check::Datum] { <check::Datum>::alternatives(a0) }
fn f294() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + PartialOrd + Ord + From<i64> + From<&'static str> + From<&'static protocol::Value> + From<&'static protocol::Element> + std::fmt::Display>() {} is::<check::Datum>(); }
fn f295<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<check::Datum>(); }
fn f296(it: check::Dialect) { match it {
    check::Dialect::Jepsen => { }
    check::Dialect::Plain => { }
} }
fn f297() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<check::Dialect>(); }
fn f298(it: check::End) { match it {
    check::End::Ok(v0) => { let _: check::Answer = v0; }
    check::End::Failed => { }
    check::End::Unknown => { }
} }
fn f299() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<check::End>(); }
fn f300(it: check::EventLine) { let check::EventLine { process: v0, kind: v1, f: v2, key: v3, value: v4, client: v5, absent: v6, swapped: v7, error: v8, time: v9, index: v10 } = it; let _: check::Datum = v0; let _: check::EventType = v1; let _: Option<String> = v2; let _: check::Datum = v3; let _: check::Datum = v4; let _: check::Datum = v5; let _: bool = v6; let _: Option<bool> = v7; let _: check::Datum = v8; let _: check::Datum = v9; let _: check::Datum = v10; }
fn f302<'n>(a0: impl IntoIterator<Item = (&'n str, check::Datum)>) -> Result<check::EventLine, check::BadEvent> { <check::EventLine>::of(a0) }
fn f303() { fn is<It: Send + Sync + Clone + Debug>() {} is::<check::EventLine>(); }
fn f304<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<check::EventLine>(); }
fn f305(it: check::EventType) { match it {
    check::EventType::Invoke => { }
    check::EventType::Ok => { }
    check::EventType::Fail => { }
    check::EventType::Info => { }
} }
fn f306() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<check::EventType>(); }
fn f307<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<check::EventType>(); }
struct T308<It>(It);
impl<It> check::Facts for T308<It> where It: check::Facts {
    fn nodes(self: &Self) -> Vec<base::NodeId> { loop {} }
    fn status(self: &Self, _: base::NodeId) -> Option<sim::NodeStatus> { loop {} }
    fn observation(self: &Self, _: base::NodeId) -> Option<protocol::Observation> { loop {} }
    fn values(self: &Self, _: base::NodeId, _: &protocol::Key) -> Option<Vec<protocol::Value>> { loop {} }
    fn hints(self: &Self, _: base::NodeId) -> Option<u64> { loop {} }
    fn tally(self: &Self, _: Option<base::ClientId>) -> sim::Tally { loop {} }
    fn last_outcome(self: &Self, _: base::ClientId) -> Option<&sim::Outcome> { loop {} }
    fn verdict(self: &Self, _: check::Consistency) -> check::Verdict { loop {} }
    fn satisfies(self: &Self, _: check::Consistency) -> Option<bool> { loop {} }
    fn stale_reads(self: &Self) -> u64 { loop {} }
    fn bytes_sent(self: &Self) -> u64 { loop {} }
    fn last_read(self: &Self, _: base::ClientId) -> Option<&[protocol::Value]> { loop {} }
    fn last_took(self: &Self, _: base::ClientId) -> Option<base::SimDuration> { loop {} }
    fn passes(self: &Self, _: base::Endpoint, _: base::Endpoint) -> bool { loop {} }
    fn holds(self: &Self, _: base::NodeId, _: &protocol::Key, _: &protocol::Value) -> bool { loop {} }
    fn believers(self: &Self) -> Vec<base::ClientId> { loop {} }
    fn operation(self: &Self, _: base::ClientId, _: u32) -> Option<Option<sim::Outcome>> { loop {} }
}
struct T309<It>(It);
impl<It> check::Facts for T309<It> where It: check::Facts {
    fn nodes(self: &Self) -> Vec<base::NodeId> { loop {} }
    fn status(self: &Self, _: base::NodeId) -> Option<sim::NodeStatus> { loop {} }
    fn observation(self: &Self, _: base::NodeId) -> Option<protocol::Observation> { loop {} }
    fn values(self: &Self, _: base::NodeId, _: &protocol::Key) -> Option<Vec<protocol::Value>> { loop {} }
    fn hints(self: &Self, _: base::NodeId) -> Option<u64> { loop {} }
    fn tally(self: &Self, _: Option<base::ClientId>) -> sim::Tally { loop {} }
    fn last_outcome(self: &Self, _: base::ClientId) -> Option<&sim::Outcome> { loop {} }
    fn verdict(self: &Self, _: check::Consistency) -> check::Verdict { loop {} }
    fn stale_reads(self: &Self) -> u64 { loop {} }
    fn bytes_sent(self: &Self) -> u64 { loop {} }
    fn last_read(self: &Self, _: base::ClientId) -> Option<&[protocol::Value]> { loop {} }
    fn last_took(self: &Self, _: base::ClientId) -> Option<base::SimDuration> { loop {} }
    fn passes(self: &Self, _: base::Endpoint, _: base::Endpoint) -> bool { loop {} }
    fn holds(self: &Self, _: base::NodeId, _: &protocol::Key, _: &protocol::Value) -> bool { loop {} }
    fn operation(self: &Self, _: base::ClientId, _: u32) -> Option<Option<sim::Outcome>> { loop {} }
}
fn f310(it: check::Fate) { let check::Fate { member: v0, known: v1, last_other: v2, last: v3, is_late: v4, latency: v5 } = it; let _: check::Member = v0; let _: usize = v1; let _: Option<usize> = v2; let _: usize = v3; let _: bool = v4; let _: Option<base::SimDuration> = v5; }
fn f311() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<check::Fate>(); }
fn f312(it: check::Guarantee) { match it {
    check::Guarantee::ReadYourWrites => { }
    check::Guarantee::MonotonicReads => { }
    check::Guarantee::MonotonicWrites => { }
    check::Guarantee::WritesFollowReads => { }
} }
fn f314() { let _: [check::Guarantee; 4] = <check::Guarantee>::ALL; }
fn f315() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<check::Guarantee>(); }
fn f316(it: check::History) { let check::History { .. } = it; }
fn f318<'this>(a0: &'this check::History, a1: check::Dialect, a2: u8) -> impl Iterator<Item = check::HistoryEvent<'this>> { <check::History>::events(a0, a1, a2) }
fn f320<B, N>(a0: impl IntoIterator<Item = sim::Record<B, N>>) -> check::History { <check::History>::of::<B, N>(a0) }
fn f322<'this>(a0: &'this check::History) -> &'this [check::Recorded] { <check::History>::operations(a0) }
fn f324(a0: &check::History, a1: base::SimTime) -> Vec<base::SimDuration> { <check::History>::latencies(a0, a1) }
fn f325() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<check::History>(); }
fn f326<'h>(it: check::HistoryEvent<'h>) { let check::HistoryEvent { index: v0, time: v1, process: v2, kind: v3, f: v4, key: v5, value: v6, client: v7, absent: v8, swapped: v9, error: v10 } = it; let _: u64 = v0; let _: u64 = v1; let _: u64 = v2; let _: check::HistoryKind = v3; let _: &'static str = v4; let _: &'h str = v5; let _: check::HistoryValue<'h> = v6; let _: u64 = v7; let _: bool = v8; let _: Option<bool> = v9; let _: Option<&'static str> = v10; }
fn f327<'h>() { fn is<'h, It: Clone + Debug + PartialEq + Eq + Serialize>() {} is::<check::HistoryEvent<'h>>(); }
fn f328(it: check::HistoryKind) { match it {
    check::HistoryKind::Invoke => { }
    check::HistoryKind::Ok => { }
    check::HistoryKind::Fail => { }
    check::HistoryKind::Info => { }
} }
fn f329() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<check::HistoryKind>(); }
fn f330<'h>(it: check::HistoryValue<'h>) { match it {
    check::HistoryValue::None => { }
    check::HistoryValue::Int(v0) => { let _: i64 = v0; }
    check::HistoryValue::Text(v0) => { let _: &'h str = v0; }
    check::HistoryValue::Bytes { hex: v0 } => { let _: String = v0; }
    check::HistoryValue::List(v0) => { let _: Vec<check::HistoryValue<'h>> = v0; }
    check::HistoryValue::Siblings { siblings: v0 } => { let _: Vec<check::HistoryValue<'h>> = v0; }
} }
fn f331<'h>() { fn is<'h, It: Clone + Debug + PartialEq + Eq + Serialize + From<&'h protocol::Value> + From<&'h protocol::Element>>() {} is::<check::HistoryValue<'h>>(); }
fn f332(it: check::Invariant) { match it {
    check::Invariant::ElectionSafety => { }
    check::Invariant::LeaderAppendOnly => { }
    check::Invariant::LogMatching => { }
    check::Invariant::LeaderCompleteness => { }
    check::Invariant::StateMachineSafety => { }
    check::Invariant::CommittedNeverLost => { }
    check::Invariant::TermsAndVotes => { }
    check::Invariant::ElectionAndCommitRules => { }
    check::Invariant::MatchIndex => { }
    check::Invariant::PreVoteAndCheckQuorum => { }
    check::Invariant::LeaseSafety => { }
    check::Invariant::ReadSafety => { }
    check::Invariant::AcknowledgedIsCommitted => { }
    check::Invariant::Convergence => { }
    check::Invariant::NoLostUpdate => { }
    check::Invariant::NeverOlder => { }
    check::Invariant::GraceOfTombstones => { }
    check::Invariant::BackupsFollow => { }
    check::Invariant::ConfirmedIsStored => { }
    check::Invariant::ConfirmedIsCopied => { }
    check::Invariant::OnePrimary => { }
    check::Invariant::OlderEpochsEnd => { }
    check::Invariant::OneLease => { }
    check::Invariant::ConfirmedIsKept => { }
    check::Invariant::OwnersOrder => { }
    check::Invariant::TokensGrow => { }
    check::Invariant::FenceNeverFalls => { }
    check::Invariant::OldTokensRefused => { }
    check::Invariant::OneLockLease => { }
    check::Invariant::ClocksWithinBound => { }
    check::Invariant::CommitWait => { }
    check::Invariant::ExternalConsistency => { }
    check::Invariant::StampsRise => { }
    check::Invariant::SnapshotReads => { }
} }
fn f334() { let _: [check::Invariant; 34] = <check::Invariant>::ALL; }
const fn f336(a0: check::Invariant) -> &'static str { <check::Invariant>::id(a0) }
const fn f338(a0: check::Invariant) -> &'static str { <check::Invariant>::system(a0) }
const fn f340(a0: check::Invariant) -> &'static str { <check::Invariant>::name(a0) }
const fn f342(a0: check::Invariant) -> &'static str { <check::Invariant>::meaning(a0) }
const fn f344(a0: check::Invariant) -> &'static str { <check::Invariant>::assumes(a0) }
const fn f346(a0: check::Invariant) -> bool { <check::Invariant>::is_about_leaders(a0) }
fn f348(a0: &str) -> Option<check::Invariant> { <check::Invariant>::of_id(a0) }
fn f349() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize + std::fmt::Display>() {} is::<check::Invariant>(); }
fn f350<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<check::Invariant>(); }
fn f351(it: check::InvariantBroken) { let check::InvariantBroken { invariant: v0, at: v1, seen: v2 } = it; let _: check::Invariant = v0; let _: base::Moment = v1; let _: String = v2; }
fn f352() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<check::InvariantBroken>(); }
fn f353(it: check::Invariants) { let check::Invariants { .. } = it; }
fn f355<'this>(a0: &'this check::Invariants) -> &'this [check::InvariantBroken] { <check::Invariants>::broken(a0) }
fn f357(a0: &check::Invariants, a1: check::Invariant) -> bool { <check::Invariants>::is_broken(a0, a1) }
fn f359<P: check::Watched>(a0: &mut check::Invariants, a1: &sim::World<P>) { <check::Invariants>::see::<P>(a0, a1) }
fn f361(a0: &mut check::Invariants, a1: &sim::World<protocol::raft::Raft>) { <check::Invariants>::see_raft(a0, a1) }
fn f363(a0: &mut check::Invariants, a1: &sim::World<protocol::leaderless::Leaderless>) { <check::Invariants>::see_leaderless(a0, a1) }
fn f364() { fn is<It: Send + Sync + Clone + Debug + Default>() {} is::<check::Invariants>(); }
fn f365(it: check::Leadership) { let check::Leadership { node: v0, term: v1, from: v2, until: v3 } = it; let _: base::NodeId = v0; let _: u64 = v1; let _: base::SimTime = v2; let _: Option<base::SimTime> = v3; }
fn f366() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<check::Leadership>(); }
fn f367(it: check::Leaderships) { let check::Leaderships { .. } = it; }
fn f369(a0: &mut check::Leaderships, a1: base::SimTime, a2: &(dyn check::Facts)) { <check::Leaderships>::see(a0, a1, a2) }
fn f371<'this>(a0: &'this check::Leaderships) -> &'this [check::Leadership] { <check::Leaderships>::all(a0) }
fn f372() { fn is<It: Send + Sync + Clone + Debug + Default>() {} is::<check::Leaderships>(); }
fn f373(it: check::LineReader) { let check::LineReader { .. } = it; }
fn f375(a0: check::Model, a1: check::Reading) -> check::LineReader { <check::LineReader>::new(a0, a1) }
fn f377(a0: &mut check::LineReader, a1: usize, a2: check::EventLine) -> Result<(), check::BadLine> { <check::LineReader>::take(a0, a1, a2) }
fn f379<'this>(a0: &'this check::LineReader) -> &'this check::Observed { <check::LineReader>::observed(a0) }
fn f381(a0: check::LineReader) -> (check::Observed, Vec<usize>) { <check::LineReader>::finish(a0) }
fn f382() { fn is<It: Send + Sync + Clone + Debug>() {} is::<check::LineReader>(); }
fn f383(it: check::LiveCounters) { let check::LiveCounters { .. } = it; }
fn f385(a0: check::Setup) -> check::LiveCounters { <check::LiveCounters>::new(a0) }
fn f387(a0: &mut check::LiveCounters, a1: u64, a2: Option<std::sync::Arc<str>>, a3: check::Ask) -> usize { <check::LiveCounters>::invoke(a0, a1, a2, a3) }
fn f389(a0: &mut check::LiveCounters, a1: usize, a2: check::End) { <check::LiveCounters>::complete(a0, a1, a2) }
fn f391<'o>(a0: &'o mut check::LiveCounters, a1: &'o check::Observed) -> impl Iterator<Item = check::Verdict> + 'o { <check::LiveCounters>::follow(a0, a1) }
fn f393(a0: &check::LiveCounters) -> check::Verdict { <check::LiveCounters>::verdict(a0) }
fn f395<'this>(a0: &'this check::LiveCounters) -> impl Iterator<Item = &'this check::CounterRead> { <check::LiveCounters>::reads(a0) }
fn f396() { fn is<It: Send + Sync + Clone + Debug>() {} is::<check::LiveCounters>(); }
fn f397(it: check::LiveLinearizability) { let check::LiveLinearizability { .. } = it; }
fn f399() { let _: u64 = <check::LiveLinearizability>::BUDGET; }
fn f401(a0: check::Setup) -> check::LiveLinearizability { <check::LiveLinearizability>::new(a0) }
fn f403(a0: &mut check::LiveLinearizability, a1: u64, a2: Option<std::sync::Arc<str>>, a3: check::Ask) -> usize { <check::LiveLinearizability>::invoke(a0, a1, a2, a3) }
fn f405(a0: &mut check::LiveLinearizability, a1: usize, a2: check::End) { <check::LiveLinearizability>::complete(a0, a1, a2) }
fn f407(a0: &check::LiveLinearizability) -> check::Verdict { <check::LiveLinearizability>::verdict(a0) }
fn f409<'o>(a0: &'o mut check::LiveLinearizability, a1: &'o check::Observed) -> impl Iterator<Item = check::Verdict> + 'o { <check::LiveLinearizability>::follow(a0, a1) }
fn f410() { fn is<It: Send + Sync + Clone + Debug>() {} is::<check::LiveLinearizability>(); }
fn f411(it: check::LiveRegisters) { let check::LiveRegisters { .. } = it; }
fn f413(a0: check::Setup) -> check::LiveRegisters { <check::LiveRegisters>::new(a0) }
fn f415(a0: &mut check::LiveRegisters, a1: u64, a2: Option<std::sync::Arc<str>>, a3: check::Ask) -> usize { <check::LiveRegisters>::invoke(a0, a1, a2, a3) }
fn f417(a0: &mut check::LiveRegisters, a1: usize, a2: check::End) { <check::LiveRegisters>::complete(a0, a1, a2) }
fn f419<'o>(a0: &'o mut check::LiveRegisters, a1: &'o check::Observed) -> impl Iterator<Item = [check::Verdict; 2]> + 'o { <check::LiveRegisters>::follow(a0, a1) }
fn f421(a0: &mut check::LiveRegisters, a1: &check::Observed) { <check::LiveRegisters>::read(a0, a1) }
fn f423(a0: &check::LiveRegisters, a1: check::RegisterLevel) -> check::Verdict { <check::LiveRegisters>::verdict(a0, a1) }
fn f425(a0: &check::LiveRegisters) -> bool { <check::LiveRegisters>::has_others(a0) }
fn f427(a0: &check::LiveRegisters, a1: &std::sync::Arc<str>) -> Option<check::Sight> { <check::LiveRegisters>::last_sight(a0, a1) }
fn f429<'this>(a0: &'this check::LiveRegisters) -> impl Iterator<Item = check::Sight> + 'this { <check::LiveRegisters>::sights(a0) }
fn f430() { fn is<It: Send + Sync + Clone + Debug>() {} is::<check::LiveRegisters>(); }
fn f431(it: check::LostWrites) { let check::LostWrites { lost: v0, event: v1, undecided: v2 } = it; let _: Vec<usize> = v0; let _: usize = v1; let _: Option<check::Undecided> = v2; }
fn f433(a0: &check::LostWrites) -> check::Verdict { <check::LostWrites>::verdict(a0) }
fn f434() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<check::LostWrites>(); }
fn f435(it: check::Model) { match it {
    check::Model::Any => { }
    check::Model::Register => { }
    check::Model::CasRegister => { }
    check::Model::Append => { }
    check::Model::Set => { }
    check::Model::Mutex => { }
    check::Model::MultiRegister => { }
} }
fn f437(a0: check::Model) -> check::Datum { <check::Model>::initial(a0) }
fn f439(a0: check::Model, a1: &check::Datum) -> check::Datum { <check::Model>::canonical(a0, a1) }
fn f440() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<check::Model>(); }
struct T441<It>(It);
impl<P: protocol::Protocol, It> check::Monitors<P> for T441<It> where It: check::Monitors<P>, Self: Clone + Debug + Default {
    fn see(self: &mut Self, _: &sim::World<P>) { loop {} }
    fn broken(self: &Self) -> &[check::InvariantBroken] { loop {} }
    fn is_broken(self: &Self, _: check::Invariant) -> bool { loop {} }
}
struct T442<It>(It);
impl<P: protocol::Protocol, It> check::Monitors<P> for T442<It> where It: check::Monitors<P>, Self: Clone + Debug + Default {
    fn see(self: &mut Self, _: &sim::World<P>) { loop {} }
    fn broken(self: &Self) -> &[check::InvariantBroken] { loop {} }
}
fn f443(it: check::Observed) { let check::Observed { .. } = it; }
fn f445() -> check::Observed { <check::Observed>::new() }
fn f447(a0: &check::History) -> check::Observed { <check::Observed>::of(a0) }
fn f449(a0: &mut check::Observed, a1: Option<base::SimTime>) { <check::Observed>::pass(a0, a1) }
fn f451(a0: &check::Observed, a1: usize) -> Option<base::SimTime> { <check::Observed>::time(a0, a1) }
fn f453(a0: &mut check::Observed, a1: u64, a2: Option<std::sync::Arc<str>>, a3: check::Ask) -> usize { <check::Observed>::invoke(a0, a1, a2, a3) }
fn f455(a0: &mut check::Observed, a1: usize, a2: check::End) { <check::Observed>::complete(a0, a1, a2) }
fn f457<'this>(a0: &'this check::Observed) -> &'this [check::ObservedOp] { <check::Observed>::ops(a0) }
fn f459(a0: &check::Observed) -> usize { <check::Observed>::len(a0) }
fn f461(a0: &check::Observed) -> bool { <check::Observed>::is_empty(a0) }
fn f463<'this>(a0: &'this check::Observed) -> impl Iterator<Item = (usize, bool)> + 'this { <check::Observed>::events(a0) }
fn f465(a0: &check::Observed, a1: usize) -> check::Observed { <check::Observed>::prefix(a0, a1) }
fn f466() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<check::Observed>(); }
fn f467(it: check::ObservedOp) { let check::ObservedOp { session: v0, key: v1, ask: v2, invoked: v3, end: v4 } = it; let _: u64 = v0; let _: Option<std::sync::Arc<str>> = v1; let _: check::Ask = v2; let _: usize = v3; let _: Option<(usize, check::End)> = v4; }
fn f469(a0: &check::ObservedOp) -> Option<usize> { <check::ObservedOp>::returned(a0) }
fn f471<'this>(a0: &'this check::ObservedOp) -> Option<&'this check::Answer> { <check::ObservedOp>::answer(a0) }
fn f473(a0: &check::ObservedOp) -> bool { <check::ObservedOp>::has_failed(a0) }
fn f475(a0: &check::ObservedOp, a1: &check::ObservedOp) -> bool { <check::ObservedOp>::precedes(a0, a1) }
fn f476() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + std::fmt::Display>() {} is::<check::ObservedOp>(); }
fn f477(it: check::Reading) { match it {
    check::Reading::Jepsen => { }
    check::Reading::Porcupine => { }
    check::Reading::Plain => { }
} }
fn f478() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<check::Reading>(); }
fn f479(it: check::Recorded) { let check::Recorded { id: v0, client: v1, operation: v2, invoked_at: v3, end: v4 } = it; let _: base::OpId = v0; let _: base::ClientId = v1; let _: protocol::Operation = v2; let _: base::SimTime = v3; let _: Option<(base::SimTime, sim::Outcome)> = v4; }
fn f481(a0: &check::Recorded) -> bool { <check::Recorded>::is_ok(a0) }
fn f482() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<check::Recorded>(); }
fn f483(it: check::RegisterLevel) { match it {
    check::RegisterLevel::Safe => { }
    check::RegisterLevel::Regular => { }
    check::RegisterLevel::Atomic => { }
} }
fn f485() { let _: [check::RegisterLevel; 3] = <check::RegisterLevel>::ALL; }
fn f486() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord>() {} is::<check::RegisterLevel>(); }
fn f487(it: check::SetFull) { let check::SetFull { stable: v0, lost: v1, never_read: v2, duplicated: v3, unexpected: v4, undecided: v5 } = it; let _: Vec<check::Fate> = v0; let _: Vec<check::Fate> = v1; let _: Vec<check::Member> = v2; let _: std::collections::BTreeMap<check::Member, usize> = v3; let _: std::collections::BTreeMap<check::Member, usize> = v4; let _: Option<check::Undecided> = v5; }
fn f489<'this>(a0: &'this check::SetFull) -> impl Iterator<Item = &'this check::Fate> { <check::SetFull>::stale(a0) }
fn f491(a0: &check::SetFull) -> Vec<base::SimDuration> { <check::SetFull>::latencies(a0) }
fn f493(a0: &check::SetFull, a1: &check::Observed) -> check::Verdict { <check::SetFull>::verdict(a0, a1) }
fn f494() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<check::SetFull>(); }
fn f495(it: check::Setup) { let check::Setup { model: v0, initial: v1, data: v2, budget: v3, settle: v4 } = it; let _: check::Model = v0; let _: Option<check::Datum> = v1; let _: std::collections::BTreeMap<std::sync::Arc<str>, check::Datum> = v2; let _: u64 = v3; let _: base::SimDuration = v4; }
fn f497() { let _: u64 = <check::Setup>::BUDGET; }
fn f499() { let _: base::SimDuration = <check::Setup>::SETTLE; }
fn f501(a0: check::Model) -> check::Setup { <check::Setup>::new(a0) }
fn f503(a0: check::Setup, a1: check::Datum) -> check::Setup { <check::Setup>::with_initial(a0, a1) }
fn f504() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<check::Setup>(); }
fn f505(it: check::Sight) { let check::Sight { op: v0, age: v1, is_alone: v2 } = it; let _: usize = v0; let _: check::Age = v1; let _: bool = v2; }
fn f506() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<check::Sight>(); }
fn f507(it: check::StaleRead) { let check::StaleRead { op: v0, versions: v1, missed: v2, behind: v3 } = it; let _: usize = v0; let _: usize = v1; let _: usize = v2; let _: Option<base::SimDuration> = v3; }
fn f508() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<check::StaleRead>(); }
fn f509(it: check::Staleness) { let check::Staleness { reads: v0, stale: v1, from_nowhere: v2, has_others: v3 } = it; let _: usize = v0; let _: Vec<check::StaleRead> = v1; let _: Vec<usize> = v2; let _: bool = v3; }
fn f511(a0: &check::LiveRegisters, a1: &check::Observed) -> check::Staleness { <check::Staleness>::of(a0, a1) }
fn f513(a0: &check::Staleness) -> usize { <check::Staleness>::versions_max(a0) }
fn f515(a0: &check::Staleness) -> Option<base::SimDuration> { <check::Staleness>::behind_max(a0) }
fn f517(a0: &check::Staleness, a1: usize) -> usize { <check::Staleness>::within(a0, a1) }
fn f519(a0: &check::Staleness, a1: &check::Observed) -> check::Verdict { <check::Staleness>::verdict(a0, a1) }
fn f520() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<check::Staleness>(); }
fn f521(it: check::Undecided) { match it {
    check::Undecided::Budget(v0) => { let _: u64 = v0; }
    check::Undecided::RepeatedValues => { }
    check::Undecided::NoFinalRead => { }
    check::Undecided::NotARegister => { }
    check::Undecided::NotACounter => { }
    check::Undecided::NotASet => { }
    check::Undecided::NothingStable => { }
    check::Undecided::NotSettled => { }
    check::Undecided::NoTimes => { }
    check::Undecided::NoOperations => { }
    check::Undecided::NoLocks => { }
    check::Undecided::NoTokens => { }
} }
fn f522() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + std::fmt::Display>() {} is::<check::Undecided>(); }
fn f523<W>(it: check::Verdict<W>) where W: 'static { match it {
    check::Verdict::Satisfied(v0) => { let _: W = v0; }
    check::Verdict::Violated(v0) => { let _: check::Violation = v0; }
    check::Verdict::Undecided(v0) => { let _: check::Undecided = v0; }
} }
fn f525<W>(a0: check::Verdict<W>) -> check::Verdict { <check::Verdict<W>>::plain(a0) }
fn f527<W, V>(a0: check::Verdict<W>, a1: impl FnOnce(W) -> V) -> check::Verdict<V> { <check::Verdict<W>>::map::<V>(a0, a1) }
fn f529<W>(a0: &check::Verdict<W>) -> bool { <check::Verdict<W>>::is_satisfied(a0) }
fn f531<W>(a0: &check::Verdict<W>) -> bool { <check::Verdict<W>>::is_violated(a0) }
fn f533<'this, W>(a0: &'this check::Verdict<W>) -> Option<&'this check::Violation> { <check::Verdict<W>>::violation(a0) }
fn f534<W: Clone>() { fn is<W: Clone, It: Clone>() {} is::<W, check::Verdict<W>>(); }
fn f535<W: Debug>() { fn is<W: Debug, It: Debug>() {} is::<W, check::Verdict<W>>(); }
fn f536<W: PartialEq>() { fn is<W: PartialEq, It: PartialEq>() {} is::<W, check::Verdict<W>>(); }
fn f537<W: Eq>() { fn is<W: Eq, It: Eq>() {} is::<W, check::Verdict<W>>(); }
fn f538(it: check::Violation) { let check::Violation { operation: v0, event: v1, against: v2 } = it; let _: usize = v0; let _: usize = v1; let _: Vec<usize> = v2; }
fn f539() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<check::Violation>(); }
struct T540<It>(It);
impl<It> check::Watched for T540<It> where <It as check::Watched>::Monitors: check::Monitors<Self>, It: check::Watched, Self: protocol::Protocol {
    type Monitors = <It as check::Watched>::Monitors;
    fn monitors(_: &mut check::Invariants) -> &mut Self::Monitors { loop {} }
}
fn f542(a0: &protocol::Update) -> check::Ask { check::asked(a0) }
fn f544(a0: &check::Observed, a1: &check::Setup) -> check::Verdict { check::causal_reverse(a0, a1) }
fn f546(a0: &check::Observed, a1: check::CausalLevel, a2: &check::Setup) -> check::Causality { check::causality(a0, a1, a2) }
fn f548(a0: &check::Observed, a1: &check::Setup) -> check::Verdict { check::convergence(a0, a1) }
fn f550(a0: &check::Observed, a1: &check::Setup) -> check::LiveCounters { check::counter_bounds(a0, a1) }
fn f552(a0: &protocol::Update, a1: Option<&sim::Outcome>) -> check::End { check::end_of(a0, a1) }
fn f554(a0: &check::Observed) -> check::Verdict { check::fenced(a0) }
fn f555(it: check::leaderless::Monitors) { let check::leaderless::Monitors { .. } = it; }
fn f557(a0: &mut check::leaderless::Monitors, a1: &sim::World<protocol::leaderless::Leaderless>) { <check::leaderless::Monitors>::see(a0, a1) }
fn f559<'this>(a0: &'this check::leaderless::Monitors) -> &'this [check::InvariantBroken] { <check::leaderless::Monitors>::broken(a0) }
fn f561(a0: &check::leaderless::Monitors, a1: check::Invariant) -> bool { <check::leaderless::Monitors>::is_broken(a0, a1) }
fn f562() { fn is<It: Send + Sync + Clone + Debug + Default + check::Monitors<protocol::leaderless::Leaderless>>() {} is::<check::leaderless::Monitors>(); }
fn f564(a0: &sim::World<protocol::leaderless::Leaderless>) -> Option<String> { check::leaderless::divergence(a0) }
fn f566(a0: &check::Observed, a1: &check::Setup) -> check::Verdict<Vec<usize>> { check::linearizable(a0, a1) }
fn f568(a0: &check::Observed, a1: &check::Setup, a2: Option<&check::FinalState>) -> check::LostWrites { check::lost_writes(a0, a1, a2) }
fn f570(a0: &check::Observed, a1: &check::Setup) -> check::Verdict { check::mutex(a0, a1) }
fn f571(it: check::raft::Monitors) { let check::raft::Monitors { .. } = it; }
fn f573(a0: &mut check::raft::Monitors, a1: &sim::World<protocol::raft::Raft>) { <check::raft::Monitors>::see(a0, a1) }
fn f575<'this>(a0: &'this check::raft::Monitors) -> &'this [check::InvariantBroken] { <check::raft::Monitors>::broken(a0) }
fn f577(a0: &check::raft::Monitors, a1: check::Invariant) -> bool { <check::raft::Monitors>::is_broken(a0, a1) }
fn f578() { fn is<It: Send + Sync + Clone + Debug + Default + check::Monitors<protocol::raft::Raft>>() {} is::<check::raft::Monitors>(); }
fn f579(it: check::raft::naive::Naive) { let check::raft::naive::Naive { .. } = it; }
fn f581(a0: &mut check::raft::naive::Naive, a1: &sim::World<protocol::raft::Raft>) { <check::raft::naive::Naive>::see(a0, a1) }
fn f583(a0: &check::raft::naive::Naive) -> Vec<(check::Invariant, base::Moment)> { <check::raft::naive::Naive>::broken(a0) }
fn f584() { fn is<It: Send + Sync + Clone + Debug + Default>() {} is::<check::raft::naive::Naive>(); }
fn f586(a0: &check::Observed, a1: check::RegisterLevel, a2: &check::Setup) -> check::Verdict { check::register(a0, a1, a2) }
fn f588(a0: &check::Observed, a1: &check::Setup) -> check::Verdict<Vec<usize>> { check::sequential(a0, a1) }
fn f590(a0: &check::Observed, a1: &check::Setup) -> check::Verdict<Vec<usize>> { check::sequential_by_search(a0, a1) }
fn f592(a0: &check::Observed, a1: check::Guarantee, a2: &check::Setup) -> check::Verdict { check::session_guarantee(a0, a1, a2) }
fn f594(a0: &check::Observed, a1: &check::Setup) -> check::SetFull { check::set_full(a0, a1) }
fn f596(a0: &check::Observed, a1: &check::Setup) -> check::Staleness { check::staleness(a0, a1) }
fn f597(it: data::Branch) { let data::Branch { level: v0, index: v1 } = it; let _: u8 = v0; let _: u32 = v1; }
fn f599() { let _: data::Branch = <data::Branch>::ROOT; }
fn f601(a0: data::Branch) -> [data::Branch; 2] { <data::Branch>::children(a0) }
fn f602() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<data::Branch>(); }
fn f603<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Branch>(); }
fn f604<M>(it: data::CausalBuffer<M>) where M: 'static { let data::CausalBuffer { .. } = it; }
fn f606<M>() -> data::CausalBuffer<M> { <data::CausalBuffer<M>>::new() }
fn f608<'this, M>(a0: &'this data::CausalBuffer<M>) -> &'this data::VersionVector { <data::CausalBuffer<M>>::seen(a0) }
fn f610<'this, M>(a0: &'this data::CausalBuffer<M>) -> &'this [data::CausalOp<M>] { <data::CausalBuffer<M>>::waiting(a0) }
fn f612<M>(a0: &mut data::CausalBuffer<M>, a1: data::Dot, a2: M) -> data::CausalOp<M> { <data::CausalBuffer<M>>::stamp(a0, a1, a2) }
fn f614<M>(a0: &mut data::CausalBuffer<M>, a1: data::CausalOp<M>) -> data::Delivery<M> { <data::CausalBuffer<M>>::receive(a0, a1) }
fn f615<M: Clone>() { fn is<M: Clone, It: Clone>() {} is::<M, data::CausalBuffer<M>>(); }
fn f616<M: Debug>() { fn is<M: Debug, It: Debug>() {} is::<M, data::CausalBuffer<M>>(); }
fn f617<M: PartialEq>() { fn is<M: PartialEq, It: PartialEq>() {} is::<M, data::CausalBuffer<M>>(); }
fn f618<M: Eq>() { fn is<M: Eq, It: Eq>() {} is::<M, data::CausalBuffer<M>>(); }
fn f619<M>() where M: Serialize { fn is<M, It: Serialize>() where M: Serialize {} is::<M, data::CausalBuffer<M>>(); }
fn f620<'de, M>() where M: Deserialize<'de> { fn is<'de, M, It: Deserialize<'de>>() where M: Deserialize<'de> {} is::<M, data::CausalBuffer<M>>(); }
fn f621<M>() { fn is<M, It: Default>() {} is::<M, data::CausalBuffer<M>>(); }
fn f622<M>(it: data::CausalOp<M>) where M: 'static { let data::CausalOp { dot: v0, after: v1, operation: v2 } = it; let _: data::Dot = v0; let _: data::VersionVector = v1; let _: M = v2; }
fn f623<M: Clone>() { fn is<M: Clone, It: Clone>() {} is::<M, data::CausalOp<M>>(); }
fn f624<M: Debug>() { fn is<M: Debug, It: Debug>() {} is::<M, data::CausalOp<M>>(); }
fn f625<M: PartialEq>() { fn is<M: PartialEq, It: PartialEq>() {} is::<M, data::CausalOp<M>>(); }
fn f626<M: Eq>() { fn is<M: Eq, It: Eq>() {} is::<M, data::CausalOp<M>>(); }
fn f627<M>() where M: Serialize { fn is<M, It: Serialize>() where M: Serialize {} is::<M, data::CausalOp<M>>(); }
fn f628<'de, M>() where M: Deserialize<'de> { fn is<'de, M, It: Deserialize<'de>>() where M: Deserialize<'de> {} is::<M, data::CausalOp<M>>(); }
fn f629(it: data::Causality) { match it {
    data::Causality::Equal => { }
    data::Causality::Before => { }
    data::Causality::After => { }
    data::Causality::Concurrent => { }
} }
fn f631(a0: bool, a1: bool) -> data::Causality { <data::Causality>::of(a0, a1) }
fn f632() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Hash + Serialize>() {} is::<data::Causality>(); }
fn f633<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Causality>(); }
fn f634(it: data::Change) { let data::Change { .. } = it; }
fn f636(a0: data::TreePlace, a1: data::TreeEntry, a2: data::TreeEntry) -> data::Change { <data::Change>::new(a0, a1, a2) }
fn f637() { fn is<It: Send + Sync + Clone + Copy + Debug>() {} is::<data::Change>(); }
fn f638(it: data::Comparison) { let data::Comparison { compared: v0, leaves: v1 } = it; let _: Vec<(data::Branch, bool)> = v0; let _: Vec<u32> = v1; }
fn f640(a0: &data::Comparison) -> u64 { <data::Comparison>::hashes(a0) }
fn f641() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<data::Comparison>(); }
fn f642<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Comparison>(); }
fn f643<M>(it: data::Delivery<M>) where M: 'static { match it {
    data::Delivery::Now(v0) => { let _: Vec<data::CausalOp<M>> = v0; }
    data::Delivery::Again => { }
    data::Delivery::Waits { missing: v0 } => { let _: Vec<data::Dot> = v0; }
} }
fn f644<M: Clone>() { fn is<M: Clone, It: Clone>() {} is::<M, data::Delivery<M>>(); }
fn f645<M: Debug>() { fn is<M: Debug, It: Debug>() {} is::<M, data::Delivery<M>>(); }
fn f646<M: PartialEq>() { fn is<M: PartialEq, It: PartialEq>() {} is::<M, data::Delivery<M>>(); }
fn f647<M: Eq>() { fn is<M: Eq, It: Eq>() {} is::<M, data::Delivery<M>>(); }
fn f648<M>() where M: Serialize { fn is<M, It: Serialize>() where M: Serialize {} is::<M, data::Delivery<M>>(); }
fn f649<'de, M>() where M: Deserialize<'de> { fn is<'de, M, It: Deserialize<'de>>() where M: Deserialize<'de> {} is::<M, data::Delivery<M>>(); }
fn f650(it: data::Dot) { let data::Dot { actor: v0, count: v1 } = it; let _: base::NodeId = v0; let _: u64 = v1; }
fn f651() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<data::Dot>(); }
fn f652<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Dot>(); }
fn f653() { fn is<It: FromIterator<data::Dot>>() {} is::<data::VersionVector>(); }
fn f654<V>(it: data::Dotted<V>) where V: 'static { let data::Dotted { dot: v0, past: v1, value: v2 } = it; let _: data::Dot = v0; let _: data::VersionVector = v1; let _: V = v2; }
fn f656<V>(a0: &data::Dotted<V>, a1: &data::Dotted<V>) -> bool { <data::Dotted<V>>::saw(a0, a1) }
fn f658<V>(a0: &data::Dotted<V>, a1: &data::Dotted<V>) -> data::Causality { <data::Dotted<V>>::causality(a0, a1) }
fn f660<V>(a0: &data::Dotted<V>) -> data::VersionVector { <data::Dotted<V>>::clock(a0) }
fn f661<V: Clone>() { fn is<V: Clone, It: Clone>() {} is::<V, data::Dotted<V>>(); }
fn f662<V: Debug>() { fn is<V: Debug, It: Debug>() {} is::<V, data::Dotted<V>>(); }
fn f663<V: PartialEq>() { fn is<V: PartialEq, It: PartialEq>() {} is::<V, data::Dotted<V>>(); }
fn f664<V: Eq>() { fn is<V: Eq, It: Eq>() {} is::<V, data::Dotted<V>>(); }
fn f665<V: PartialOrd>() { fn is<V: PartialOrd, It: PartialOrd>() {} is::<V, data::Dotted<V>>(); }
fn f666<V: Ord>() { fn is<V: Ord, It: Ord>() {} is::<V, data::Dotted<V>>(); }
fn f667<V: Hash>() { fn is<V: Hash, It: Hash>() {} is::<V, data::Dotted<V>>(); }
fn f668<V>() where V: Serialize { fn is<V, It: Serialize>() where V: Serialize {} is::<V, data::Dotted<V>>(); }
fn f669<'de, V>() where V: Deserialize<'de> { fn is<'de, V, It: Deserialize<'de>>() where V: Deserialize<'de> {} is::<V, data::Dotted<V>>(); }
fn f670<V>(it: data::DvvSet<V>) where V: 'static { let data::DvvSet { .. } = it; }
fn f672<V: Clone>() -> data::DvvSet<V> { <data::DvvSet<V>>::new() }
fn f674<V: Clone>(a0: &data::DvvSet<V>) -> data::VersionVector { <data::DvvSet<V>>::context(a0) }
fn f676<'this, V: Clone>(a0: &'this data::DvvSet<V>) -> impl Iterator<Item = (data::Dot, &'this V)> { <data::DvvSet<V>>::versions(a0) }
fn f678<'this, V: Clone>(a0: &'this data::DvvSet<V>) -> impl Iterator<Item = &'this V> { <data::DvvSet<V>>::values(a0) }
fn f680<V: Clone>(a0: &mut data::DvvSet<V>, a1: base::NodeId, a2: &data::VersionVector, a3: V) -> (data::Dot, Vec<data::MergeNote<V>>) { <data::DvvSet<V>>::put(a0, a1, a2, a3) }
fn f681<V: Clone>() { fn is<V: Clone, It: Clone + data::Merge>() {} is::<V, data::DvvSet<V>>(); }
fn f682<V: Debug>() { fn is<V: Debug, It: Debug>() {} is::<V, data::DvvSet<V>>(); }
fn f683<V: PartialEq>() { fn is<V: PartialEq, It: PartialEq>() {} is::<V, data::DvvSet<V>>(); }
fn f684<V: Eq>() { fn is<V: Eq, It: Eq>() {} is::<V, data::DvvSet<V>>(); }
fn f685<V: Hash>() { fn is<V: Hash, It: Hash>() {} is::<V, data::DvvSet<V>>(); }
fn f686<V>() where V: Serialize { fn is<V, It: Serialize>() where V: Serialize {} is::<V, data::DvvSet<V>>(); }
fn f687<'de, V>() where V: Deserialize<'de> { fn is<'de, V, It: Deserialize<'de>>() where V: Deserialize<'de> {} is::<V, data::DvvSet<V>>(); }
fn f688<V>() { fn is<V, It: Default>() {} is::<V, data::DvvSet<V>>(); }
fn f689(it: data::Edit) { match it {
    data::Edit::Insert { first: v0, after: v1, letters: v2 } => { let _: data::LetterId = v0; let _: Option<data::LetterId> = v1; let _: String = v2; }
    data::Edit::Delete(v0) => { let _: data::Range = v0; }
} }
fn f690() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<data::Edit>(); }
fn f691<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Edit>(); }
fn f692(it: data::GCounter) { let data::GCounter { .. } = it; }
fn f694() -> data::GCounter { <data::GCounter>::new() }
fn f696(a0: &mut data::GCounter, a1: base::NodeId, a2: u64) { <data::GCounter>::increment(a0, a1, a2) }
fn f698(a0: &data::GCounter) -> u64 { <data::GCounter>::value(a0) }
fn f700<'this>(a0: &'this data::GCounter) -> impl Iterator<Item = (base::NodeId, u64)> + 'this { <data::GCounter>::shares(a0) }
fn f701() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Hash + Serialize + data::Merge>() {} is::<data::GCounter>(); }
fn f702<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::GCounter>(); }
fn f703<T>(it: data::GSet<T>) where T: 'static { let data::GSet { .. } = it; }
fn f705<T: Clone + Ord>() -> data::GSet<T> { <data::GSet<T>>::new() }
fn f707<T: Clone + Ord>(a0: &mut data::GSet<T>, a1: T) -> bool { <data::GSet<T>>::add(a0, a1) }
fn f709<T: Clone + Ord>(a0: &data::GSet<T>, a1: &T) -> bool { <data::GSet<T>>::contains(a0, a1) }
fn f711<'this, T: Clone + Ord>(a0: &'this data::GSet<T>) -> impl Iterator<Item = &'this T> { <data::GSet<T>>::iter(a0) }
fn f713<T: Clone + Ord>(a0: &data::GSet<T>) -> usize { <data::GSet<T>>::len(a0) }
fn f715<T: Clone + Ord>(a0: &data::GSet<T>) -> bool { <data::GSet<T>>::is_empty(a0) }
fn f716<T: Clone>() { fn is<T: Clone, It: Clone>() {} is::<T, data::GSet<T>>(); }
fn f717<T: Debug>() { fn is<T: Debug, It: Debug>() {} is::<T, data::GSet<T>>(); }
fn f718<T: PartialEq>() { fn is<T: PartialEq, It: PartialEq>() {} is::<T, data::GSet<T>>(); }
fn f719<T: Eq>() { fn is<T: Eq, It: Eq>() {} is::<T, data::GSet<T>>(); }
fn f720<T: Hash>() { fn is<T: Hash, It: Hash>() {} is::<T, data::GSet<T>>(); }
fn f721<T>() where T: Serialize { fn is<T, It: Serialize>() where T: Serialize {} is::<T, data::GSet<T>>(); }
fn f722<'de, T>() where T: Ord + Deserialize<'de> { fn is<'de, T, It: Deserialize<'de>>() where T: Ord + Deserialize<'de> {} is::<T, data::GSet<T>>(); }
fn f723<T>() { fn is<T, It: Default>() {} is::<T, data::GSet<T>>(); }
fn f724<T: Clone + Ord>() { fn is<T: Clone + Ord, It: data::Merge>() {} is::<T, data::GSet<T>>(); }
fn f725(it: data::Hlc) { let data::Hlc { l: v0, c: v1 } = it; let _: base::Wall = v0; let _: u32 = v1; }
fn f726() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<data::Hlc>(); }
fn f727<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Hlc>(); }
fn f728(it: data::HybridClock) { let data::HybridClock { .. } = it; }
fn f730(a0: Option<base::SimDuration>) -> data::HybridClock { <data::HybridClock>::new(a0) }
fn f732(a0: &data::HybridClock) -> data::Hlc { <data::HybridClock>::last(a0) }
fn f734(a0: &mut data::HybridClock, a1: base::Wall) -> data::Hlc { <data::HybridClock>::tick(a0, a1) }
fn f736(a0: &mut data::HybridClock, a1: base::Wall, a2: data::Hlc) -> Result<data::Hlc, data::TooFarAhead> { <data::HybridClock>::receive(a0, a1, a2) }
fn f738(a0: &data::HybridClock, a1: base::Wall) -> base::SimDuration { <data::HybridClock>::ahead_of(a0, a1) }
fn f739() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Hash + Serialize + Default>() {} is::<data::HybridClock>(); }
fn f740<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::HybridClock>(); }
fn f741(it: data::LetterId) { let data::LetterId { count: v0, actor: v1 } = it; let _: u64 = v0; let _: base::NodeId = v1; }
fn f743(a0: data::LetterId, a1: u64) -> data::LetterId { <data::LetterId>::plus(a0, a1) }
fn f744() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<data::LetterId>(); }
fn f745<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::LetterId>(); }
fn f746<K, V>(it: data::LwwMap<K, V>) where K: 'static, V: 'static { let data::LwwMap { .. } = it; }
fn f748<K: Clone + Ord, V: Clone + Ord>() -> data::LwwMap<K, V> { <data::LwwMap<K, V>>::new() }
fn f750<'this, K: Clone + Ord, V: Clone + Ord>(a0: &'this data::LwwMap<K, V>, a1: &K) -> Option<&'this V> { <data::LwwMap<K, V>>::get(a0, a1) }
fn f752<'this, K: Clone + Ord, V: Clone + Ord>(a0: &'this data::LwwMap<K, V>) -> impl Iterator<Item = (&'this K, &'this V)> { <data::LwwMap<K, V>>::iter(a0) }
fn f754<K: Clone + Ord, V: Clone + Ord>(a0: &mut data::LwwMap<K, V>, a1: data::Stamp, a2: K, a3: V) -> Option<data::MergeNote<data::Slot<K, V>>> { <data::LwwMap<K, V>>::set(a0, a1, a2, a3) }
fn f756<K: Clone + Ord, V: Clone + Ord>(a0: &mut data::LwwMap<K, V>, a1: data::Stamp, a2: K) -> Option<data::MergeNote<data::Slot<K, V>>> { <data::LwwMap<K, V>>::remove(a0, a1, a2) }
fn f758<'this, K: Clone + Ord, V: Clone + Ord>(a0: &'this data::LwwMap<K, V>) -> impl Iterator<Item = (&'this K, data::Stamp)> { <data::LwwMap<K, V>>::tombstones(a0) }
fn f760<K: Clone + Ord, V: Clone + Ord>(a0: &mut data::LwwMap<K, V>, a1: base::Wall) -> usize { <data::LwwMap<K, V>>::purge(a0, a1) }
fn f761<K: Clone, V: Clone>() { fn is<K: Clone, V: Clone, It: Clone>() {} is::<K, V, data::LwwMap<K, V>>(); }
fn f762<K: Debug, V: Debug>() { fn is<K: Debug, V: Debug, It: Debug>() {} is::<K, V, data::LwwMap<K, V>>(); }
fn f763<K: PartialEq, V: PartialEq>() { fn is<K: PartialEq, V: PartialEq, It: PartialEq>() {} is::<K, V, data::LwwMap<K, V>>(); }
fn f764<K: Eq, V: Eq>() { fn is<K: Eq, V: Eq, It: Eq>() {} is::<K, V, data::LwwMap<K, V>>(); }
fn f765<K: Hash, V: Hash>() { fn is<K: Hash, V: Hash, It: Hash>() {} is::<K, V, data::LwwMap<K, V>>(); }
fn f766<K, V>() where K: Serialize, V: Serialize { fn is<K, V, It: Serialize>() where K: Serialize, V: Serialize {} is::<K, V, data::LwwMap<K, V>>(); }
fn f767<'de, K, V>() where K: Ord + Deserialize<'de>, V: Deserialize<'de> { fn is<'de, K, V, It: Deserialize<'de>>() where K: Ord + Deserialize<'de>, V: Deserialize<'de> {} is::<K, V, data::LwwMap<K, V>>(); }
fn f768<K, V>() { fn is<K, V, It: Default>() {} is::<K, V, data::LwwMap<K, V>>(); }
fn f769<K: Clone + Ord, V: Clone + Ord>() { fn is<K: Clone + Ord, V: Clone + Ord, It: data::Merge>() {} is::<K, V, data::LwwMap<K, V>>(); }
fn f770<V>(it: data::LwwRegister<V>) where V: 'static { let data::LwwRegister { .. } = it; }
fn f772<V: Clone + Ord>() -> data::LwwRegister<V> { <data::LwwRegister<V>>::new() }
fn f774<'this, V: Clone + Ord>(a0: &'this data::LwwRegister<V>) -> Option<&'this V> { <data::LwwRegister<V>>::value(a0) }
fn f776<'this, V: Clone + Ord>(a0: &'this data::LwwRegister<V>) -> Option<&'this data::Stamped<V>> { <data::LwwRegister<V>>::newest(a0) }
fn f778<V: Clone + Ord>(a0: &mut data::LwwRegister<V>, a1: data::Stamp, a2: V) -> Option<data::MergeNote<V>> { <data::LwwRegister<V>>::write(a0, a1, a2) }
fn f779<V: Clone>() { fn is<V: Clone, It: Clone>() {} is::<V, data::LwwRegister<V>>(); }
fn f780<V: Debug>() { fn is<V: Debug, It: Debug>() {} is::<V, data::LwwRegister<V>>(); }
fn f781<V: PartialEq>() { fn is<V: PartialEq, It: PartialEq>() {} is::<V, data::LwwRegister<V>>(); }
fn f782<V: Eq>() { fn is<V: Eq, It: Eq>() {} is::<V, data::LwwRegister<V>>(); }
fn f783<V: Hash>() { fn is<V: Hash, It: Hash>() {} is::<V, data::LwwRegister<V>>(); }
fn f784<V>() where V: Serialize { fn is<V, It: Serialize>() where V: Serialize {} is::<V, data::LwwRegister<V>>(); }
fn f785<'de, V>() where V: Deserialize<'de> { fn is<'de, V, It: Deserialize<'de>>() where V: Deserialize<'de> {} is::<V, data::LwwRegister<V>>(); }
fn f786<V>() { fn is<V, It: Default>() {} is::<V, data::LwwRegister<V>>(); }
fn f787<V: Clone + Ord>() { fn is<V: Clone + Ord, It: data::Merge>() {} is::<V, data::LwwRegister<V>>(); }
struct T788<It>(It);
impl<It> data::Merge for T788<It> where It: data::Merge {
    type Value = <It as data::Merge>::Value;
    fn merge(self: &mut Self, _: &Self) -> Vec<data::MergeNote<Self::Value>> { loop {} }
}
fn f789<V>(it: data::MergeNote<V>) where V: 'static { match it {
    data::MergeNote::Took { value: v0 } => { let _: V = v0; }
    data::MergeNote::Replaced { old: v0, by: v1 } => { let _: V = v0; let _: Vec<V> = v1; }
    data::MergeNote::Outdated { old: v0, by: v1 } => { let _: V = v0; let _: Vec<V> = v1; }
    data::MergeNote::KeptBoth { ours: v0, theirs: v1 } => { let _: Vec<V> = v0; let _: Vec<V> = v1; }
    data::MergeNote::Newer { kept: v0, dropped: v1, has_come: v2 } => { let _: data::Stamped<V> = v0; let _: data::Stamped<V> = v1; let _: bool = v2; }
    data::MergeNote::SameStamp { kept: v0, dropped: v1 } => { let _: data::Stamped<V> = v0; let _: V = v1; }
    data::MergeNote::Increments { by: v0, from: v1, to: v2 } => { let _: base::NodeId = v0; let _: u64 = v1; let _: u64 = v2; }
    data::MergeNote::Decrements { by: v0, from: v1, to: v2 } => { let _: base::NodeId = v0; let _: u64 = v1; let _: u64 = v2; }
    data::MergeNote::Added { element: v0 } => { let _: V = v0; }
    data::MergeNote::Removed { element: v0 } => { let _: V = v0; }
    data::MergeNote::AddWins { element: v0 } => { let _: V = v0; }
    data::MergeNote::StaysRemoved { element: v0 } => { let _: V = v0; }
    data::MergeNote::Learnt { of: v0, from: v1, to: v2 } => { let _: base::NodeId = v0; let _: u64 = v1; let _: u64 = v2; }
    data::MergeNote::Typed { by: v0, letters: v1 } => { let _: base::NodeId = v0; let _: u64 = v1; }
    data::MergeNote::Struck { letters: v0 } => { let _: u64 = v0; }
} }
fn f791<V, U>(a0: data::MergeNote<V>, a1: impl FnMut(V) -> U) -> data::MergeNote<U> { <data::MergeNote<V>>::map::<U>(a0, a1) }
fn f792<V: Clone>() { fn is<V: Clone, It: Clone>() {} is::<V, data::MergeNote<V>>(); }
fn f793<V: Debug>() { fn is<V: Debug, It: Debug>() {} is::<V, data::MergeNote<V>>(); }
fn f794<V: PartialEq>() { fn is<V: PartialEq, It: PartialEq>() {} is::<V, data::MergeNote<V>>(); }
fn f795<V: Eq>() { fn is<V: Eq, It: Eq>() {} is::<V, data::MergeNote<V>>(); }
fn f796<V: PartialOrd>() { fn is<V: PartialOrd, It: PartialOrd>() {} is::<V, data::MergeNote<V>>(); }
fn f797<V: Ord>() { fn is<V: Ord, It: Ord>() {} is::<V, data::MergeNote<V>>(); }
fn f798<V: Hash>() { fn is<V: Hash, It: Hash>() {} is::<V, data::MergeNote<V>>(); }
fn f799<V>() where V: Serialize { fn is<V, It: Serialize>() where V: Serialize {} is::<V, data::MergeNote<V>>(); }
fn f800<'de, V>() where V: Deserialize<'de> { fn is<'de, V, It: Deserialize<'de>>() where V: Deserialize<'de> {} is::<V, data::MergeNote<V>>(); }
fn f801(it: data::MerkleTree) { let data::MerkleTree { .. } = it; }
fn f803() { let _: u8 = <data::MerkleTree>::MAX_DEPTH; }
fn f805(a0: u8) -> data::MerkleTree { <data::MerkleTree>::new(a0) }
fn f807(a0: &data::MerkleTree) -> u8 { <data::MerkleTree>::depth(a0) }
fn f809(a0: &data::MerkleTree, a1: &[u8]) -> u32 { <data::MerkleTree>::leaf_of(a0, a1) }
fn f811(a0: &data::MerkleTree, a1: data::Branch) -> Option<u64> { <data::MerkleTree>::hash(a0, a1) }
fn f813(a0: &data::MerkleTree) -> u64 { <data::MerkleTree>::root(a0) }
fn f815(a0: &mut data::MerkleTree) { <data::MerkleTree>::settle(a0) }
fn f817(a0: &mut data::MerkleTree, a1: &[u8], a2: Option<u64>, a3: Option<u64>) { <data::MerkleTree>::update(a0, a1, a2, a3) }
fn f819(a0: &mut data::MerkleTree, a1: data::Change) { <data::MerkleTree>::apply(a0, a1) }
fn f821(a0: &data::MerkleTree, a1: &[(data::Branch, u64)]) -> Vec<data::Branch> { <data::MerkleTree>::differing(a0, a1) }
fn f823(a0: &data::MerkleTree, a1: &[data::Branch]) -> (Vec<(data::Branch, u64)>, Vec<u32>) { <data::MerkleTree>::descend(a0, a1) }
fn f825(a0: &data::MerkleTree, a1: &data::MerkleTree) -> data::Comparison { <data::MerkleTree>::compare(a0, a1) }
fn f826() { fn is<It: Send + Sync + Clone + Debug + Serialize + PartialEq + Eq>() {} is::<data::MerkleTree>(); }
fn f827<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::MerkleTree>(); }
fn f828<V>(it: data::MvRegister<V>) where V: 'static { let data::MvRegister { .. } = it; }
fn f830<V: Clone>() -> data::MvRegister<V> { <data::MvRegister<V>>::new() }
fn f832<V: Clone>(a0: &mut data::MvRegister<V>, a1: base::NodeId, a2: V) -> Vec<data::MergeNote<V>> { <data::MvRegister<V>>::write(a0, a1, a2) }
fn f834<'this, V: Clone>(a0: &'this data::MvRegister<V>) -> impl Iterator<Item = &'this V> { <data::MvRegister<V>>::values(a0) }
fn f836<'this, V: Clone>(a0: &'this data::MvRegister<V>) -> &'this [data::Dotted<V>] { <data::MvRegister<V>>::versions(a0) }
fn f838<V: Clone>(a0: &data::MvRegister<V>) -> data::VersionVector { <data::MvRegister<V>>::context(a0) }
fn f839<V: Clone>() { fn is<V: Clone, It: Clone + data::Merge>() {} is::<V, data::MvRegister<V>>(); }
fn f840<V: Debug>() { fn is<V: Debug, It: Debug>() {} is::<V, data::MvRegister<V>>(); }
fn f841<V: PartialEq>() { fn is<V: PartialEq, It: PartialEq>() {} is::<V, data::MvRegister<V>>(); }
fn f842<V: Eq>() { fn is<V: Eq, It: Eq>() {} is::<V, data::MvRegister<V>>(); }
fn f843<V: Hash>() { fn is<V: Hash, It: Hash>() {} is::<V, data::MvRegister<V>>(); }
fn f844<V>() where V: Serialize { fn is<V, It: Serialize>() where V: Serialize {} is::<V, data::MvRegister<V>>(); }
fn f845<'de, V>() where V: Deserialize<'de> { fn is<'de, V, It: Deserialize<'de>>() where V: Deserialize<'de> {} is::<V, data::MvRegister<V>>(); }
fn f846<V>() { fn is<V, It: Default>() {} is::<V, data::MvRegister<V>>(); }
fn f847<T>(it: data::OptOrSet<T>) where T: 'static { let data::OptOrSet { .. } = it; }
fn f849<T: Clone + Ord>() -> data::OptOrSet<T> { <data::OptOrSet<T>>::new() }
fn f851<T: Clone + Ord>(a0: &mut data::OptOrSet<T>, a1: base::NodeId, a2: T) -> data::Dot { <data::OptOrSet<T>>::add(a0, a1, a2) }
fn f853<T: Clone + Ord>(a0: &mut data::OptOrSet<T>, a1: &T) -> bool { <data::OptOrSet<T>>::remove(a0, a1) }
fn f855<T: Clone + Ord>(a0: &data::OptOrSet<T>, a1: &T) -> bool { <data::OptOrSet<T>>::contains(a0, a1) }
fn f857<'this, T: Clone + Ord>(a0: &'this data::OptOrSet<T>) -> impl Iterator<Item = &'this T> { <data::OptOrSet<T>>::iter(a0) }
fn f859<T: Clone + Ord>(a0: &data::OptOrSet<T>, a1: &T) -> impl Iterator<Item = data::Dot> + Clone { <data::OptOrSet<T>>::dots(a0, a1) }
fn f861<'this, T: Clone + Ord>(a0: &'this data::OptOrSet<T>) -> &'this data::VersionVector { <data::OptOrSet<T>>::seen(a0) }
fn f862<T: Clone>() { fn is<T: Clone, It: Clone>() {} is::<T, data::OptOrSet<T>>(); }
fn f863<T: Debug>() { fn is<T: Debug, It: Debug>() {} is::<T, data::OptOrSet<T>>(); }
fn f864<T: PartialEq>() { fn is<T: PartialEq, It: PartialEq>() {} is::<T, data::OptOrSet<T>>(); }
fn f865<T: Eq>() { fn is<T: Eq, It: Eq>() {} is::<T, data::OptOrSet<T>>(); }
fn f866<T: Hash>() { fn is<T: Hash, It: Hash>() {} is::<T, data::OptOrSet<T>>(); }
fn f867<T>() where T: Serialize { fn is<T, It: Serialize>() where T: Serialize {} is::<T, data::OptOrSet<T>>(); }
fn f868<'de, T>() where T: Ord + Deserialize<'de> { fn is<'de, T, It: Deserialize<'de>>() where T: Ord + Deserialize<'de> {} is::<T, data::OptOrSet<T>>(); }
fn f869<T>() { fn is<T, It: Default>() {} is::<T, data::OptOrSet<T>>(); }
fn f870<T: Clone + Ord>() { fn is<T: Clone + Ord, It: data::Merge>() {} is::<T, data::OptOrSet<T>>(); }
fn f871<T>(it: data::OrSet<T>) where T: 'static { let data::OrSet { .. } = it; }
fn f873<T: Clone + Ord>() -> data::OrSet<T> { <data::OrSet<T>>::new() }
fn f875<T: Clone + Ord>(a0: &mut data::OrSet<T>, a1: base::NodeId, a2: T) -> data::Dot { <data::OrSet<T>>::add(a0, a1, a2) }
fn f877<T: Clone + Ord>(a0: &mut data::OrSet<T>, a1: &T) -> bool { <data::OrSet<T>>::remove(a0, a1) }
fn f879<T: Clone + Ord>(a0: &data::OrSet<T>, a1: &T) -> bool { <data::OrSet<T>>::contains(a0, a1) }
fn f881<'this, T: Clone + Ord>(a0: &'this data::OrSet<T>) -> impl Iterator<Item = &'this T> { <data::OrSet<T>>::iter(a0) }
fn f883<T: Clone + Ord>(a0: &data::OrSet<T>, a1: &T) -> impl Iterator<Item = data::Dot> { <data::OrSet<T>>::dots(a0, a1) }
fn f885<T: Clone + Ord>(a0: &data::OrSet<T>) -> usize { <data::OrSet<T>>::tombstones(a0) }
fn f886<T: Clone>() { fn is<T: Clone, It: Clone>() {} is::<T, data::OrSet<T>>(); }
fn f887<T: Debug>() { fn is<T: Debug, It: Debug>() {} is::<T, data::OrSet<T>>(); }
fn f888<T: PartialEq>() { fn is<T: PartialEq, It: PartialEq>() {} is::<T, data::OrSet<T>>(); }
fn f889<T: Eq>() { fn is<T: Eq, It: Eq>() {} is::<T, data::OrSet<T>>(); }
fn f890<T: Hash>() { fn is<T: Hash, It: Hash>() {} is::<T, data::OrSet<T>>(); }
fn f891<T>() where T: Serialize { fn is<T, It: Serialize>() where T: Serialize {} is::<T, data::OrSet<T>>(); }
fn f892<'de, T>() where T: Ord + Deserialize<'de> { fn is<'de, T, It: Deserialize<'de>>() where T: Ord + Deserialize<'de> {} is::<T, data::OrSet<T>>(); }
fn f893<T>() { fn is<T, It: Default>() {} is::<T, data::OrSet<T>>(); }
fn f894<T: Clone + Ord>() { fn is<T: Clone + Ord, It: data::Merge>() {} is::<T, data::OrSet<T>>(); }
fn f895(it: data::Patch) { let data::Patch { at: v0, removed: v1, inserted: v2 } = it; let _: u64 = v0; let _: u64 = v1; let _: String = v2; }
fn f896() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<data::Patch>(); }
fn f897<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Patch>(); }
fn f898(it: data::PnCounter) { let data::PnCounter { .. } = it; }
fn f900() -> data::PnCounter { <data::PnCounter>::new() }
fn f902(a0: &mut data::PnCounter, a1: base::NodeId, a2: i64) { <data::PnCounter>::add(a0, a1, a2) }
fn f904(a0: &data::PnCounter) -> i64 { <data::PnCounter>::value(a0) }
fn f906<'this>(a0: &'this data::PnCounter) -> &'this data::GCounter { <data::PnCounter>::increments(a0) }
fn f908<'this>(a0: &'this data::PnCounter) -> &'this data::GCounter { <data::PnCounter>::decrements(a0) }
fn f909() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Hash + Serialize + data::Merge>() {} is::<data::PnCounter>(); }
fn f910<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::PnCounter>(); }
fn f911(it: data::Position) { let data::Position(v0) = it; let _: u64 = v0; }
fn f913(a0: &[u8]) -> data::Position { <data::Position>::of_key(a0) }
fn f915(a0: base::NodeId, a1: u16) -> data::Position { <data::Position>::of_node(a0, a1) }
fn f917(a0: data::Position) -> u64 { <data::Position>::turn_ppm(a0) }
fn f918() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<data::Position>(); }
fn f919<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Position>(); }
fn f920(it: data::Range) { let data::Range { first: v0, length: v1 } = it; let _: data::LetterId = v0; let _: u64 = v1; }
fn f921() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Hash + Serialize>() {} is::<data::Range>(); }
fn f922<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Range>(); }
fn f923(it: data::Received) { let data::Received { patches: v0, notes: v1, missing: v2, refused: v3 } = it; let _: Vec<data::Patch> = v0; let _: Vec<data::MergeNote<char>> = v1; let _: Vec<data::Dot> = v2; let _: Vec<data::RgaError> = v3; }
fn f924() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<data::Received>(); }
fn f925(it: data::Rga) { let data::Rga { .. } = it; }
fn f927() -> data::Rga { <data::Rga>::new() }
fn f929(a0: &data::Rga) -> u64 { <data::Rga>::len(a0) }
fn f931(a0: &data::Rga) -> bool { <data::Rga>::is_empty(a0) }
fn f933(a0: &data::Rga) -> String { <data::Rga>::text(a0) }
fn f935(a0: &data::Rga, a1: usize) -> String { <data::Rga>::start(a0, a1) }
fn f937(a0: &data::Rga) -> (u64, u64) { <data::Rga>::counts(a0) }
fn f939<'this>(a0: &'this data::Rga) -> impl Iterator<Item = (data::LetterId, bool)> + 'this { <data::Rga>::ids(a0) }
fn f941(a0: &data::Rga, a1: base::NodeId) -> data::LetterId { <data::Rga>::next_id(a0, a1) }
fn f943(a0: &data::Rga, a1: u64) -> Option<data::LetterId> { <data::Rga>::id_at(a0, a1) }
fn f945(a0: &data::Rga, a1: data::LetterId) -> Option<u64> { <data::Rga>::place_of(a0, a1) }
fn f947(a0: &mut data::Rga, a1: base::NodeId, a2: u64, a3: &str) -> (data::LetterId, Option<data::LetterId>) { <data::Rga>::type_at(a0, a1, a2, a3) }
fn f949(a0: &mut data::Rga, a1: u64, a2: u64) -> Vec<data::Range> { <data::Rga>::strike_at(a0, a1, a2) }
fn f951(a0: &mut data::Rga, a1: data::LetterId, a2: Option<data::LetterId>, a3: &str) -> Result<Vec<data::Patch>, data::RgaError> { <data::Rga>::insert(a0, a1, a2, a3) }
fn f953(a0: &mut data::Rga, a1: data::Range) -> Result<Vec<data::Patch>, data::RgaError> { <data::Rga>::delete(a0, a1) }
fn f954() { fn is<It: Send + Sync + PartialEq + Eq + Serialize + Clone + Debug + Default + data::Merge>() {} is::<data::Rga>(); }
fn f955<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Rga>(); }
fn f956(it: data::RgaError) { match it {
    data::RgaError::Missing(v0) => { let _: data::LetterId = v0; }
    data::RgaError::Misnamed(v0) => { let _: data::LetterId = v0; }
} }
fn f957() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Hash + Serialize + std::error::Error + std::fmt::Display>() {} is::<data::RgaError>(); }
fn f958<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::RgaError>(); }
fn f959(it: data::Ring) { let data::Ring { .. } = it; }
fn f961(a0: base::NodeSet, a1: u16) -> data::Ring { <data::Ring>::new(a0, a1) }
fn f963<'this>(a0: &'this data::Ring) -> &'this [(data::Position, base::NodeId)] { <data::Ring>::places(a0) }
fn f965<'this>(a0: &'this data::Ring, a1: data::Position) -> impl Iterator<Item = base::NodeId> + 'this { <data::Ring>::walk(a0, a1) }
fn f967<'this>(a0: &'this data::Ring, a1: data::Position) -> impl Iterator<Item = (data::Position, base::NodeId)> + 'this { <data::Ring>::stops(a0, a1) }
fn f969(a0: &data::Ring, a1: data::Position) -> usize { <data::Ring>::start(a0, a1) }
fn f971(a0: &data::Ring, a1: &[u8], a2: usize) -> Vec<base::NodeId> { <data::Ring>::home(a0, a1, a2) }
fn f973(a0: &data::Ring, a1: &[u8], a2: usize, a3: base::NodeSet) -> Vec<(base::NodeId, Option<base::NodeId>)> { <data::Ring>::sloppy(a0, a1, a2, a3) }
fn f975(a0: &data::Ring, a1: base::NodeId) -> u64 { <data::Ring>::share_ppm(a0, a1) }
fn f976() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Hash + Serialize>() {} is::<data::Ring>(); }
fn f977<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Ring>(); }
fn f978<V>(it: data::ServerVectorSiblings<V>) where V: 'static { let data::ServerVectorSiblings { .. } = it; }
fn f980<V: Clone + Ord>() -> data::ServerVectorSiblings<V> { <data::ServerVectorSiblings<V>>::new() }
fn f982<'this, V: Clone + Ord>(a0: &'this data::ServerVectorSiblings<V>) -> impl Iterator<Item = (&'this data::VersionVector, &'this V)> { <data::ServerVectorSiblings<V>>::versions(a0) }
fn f984<'this, V: Clone + Ord>(a0: &'this data::ServerVectorSiblings<V>) -> impl Iterator<Item = &'this V> { <data::ServerVectorSiblings<V>>::values(a0) }
fn f986<V: Clone + Ord>(a0: &data::ServerVectorSiblings<V>) -> data::VersionVector { <data::ServerVectorSiblings<V>>::context(a0) }
fn f988<V: Clone + Ord>(a0: &mut data::ServerVectorSiblings<V>, a1: base::NodeId, a2: &data::VersionVector, a3: V) -> Vec<data::MergeNote<V>> { <data::ServerVectorSiblings<V>>::put(a0, a1, a2, a3) }
fn f989<V: Clone>() { fn is<V: Clone, It: Clone>() {} is::<V, data::ServerVectorSiblings<V>>(); }
fn f990<V: Debug>() { fn is<V: Debug, It: Debug>() {} is::<V, data::ServerVectorSiblings<V>>(); }
fn f991<V: PartialEq>() { fn is<V: PartialEq, It: PartialEq>() {} is::<V, data::ServerVectorSiblings<V>>(); }
fn f992<V: Eq>() { fn is<V: Eq, It: Eq>() {} is::<V, data::ServerVectorSiblings<V>>(); }
fn f993<V: Hash>() { fn is<V: Hash, It: Hash>() {} is::<V, data::ServerVectorSiblings<V>>(); }
fn f994<V>() where V: Serialize { fn is<V, It: Serialize>() where V: Serialize {} is::<V, data::ServerVectorSiblings<V>>(); }
fn f995<'de, V>() where V: Deserialize<'de> { fn is<'de, V, It: Deserialize<'de>>() where V: Deserialize<'de> {} is::<V, data::ServerVectorSiblings<V>>(); }
fn f996<V>() { fn is<V, It: Default>() {} is::<V, data::ServerVectorSiblings<V>>(); }
fn f997<V: Clone + Ord>() { fn is<V: Clone + Ord, It: data::Merge>() {} is::<V, data::ServerVectorSiblings<V>>(); }
fn f998<V>(it: data::Siblings<V>) where V: 'static { let data::Siblings { .. } = it; }
fn f1000<V: Clone>() -> data::Siblings<V> { <data::Siblings<V>>::new() }
fn f1002<'this, V: Clone>(a0: &'this data::Siblings<V>) -> &'this [data::Dotted<V>] { <data::Siblings<V>>::versions(a0) }
fn f1004<'this, V: Clone>(a0: &'this data::Siblings<V>) -> impl Iterator<Item = &'this V> { <data::Siblings<V>>::values(a0) }
fn f1006<V: Clone>(a0: &data::Siblings<V>) -> data::VersionVector { <data::Siblings<V>>::context(a0) }
fn f1008<V: Clone>(a0: &mut data::Siblings<V>, a1: base::NodeId, a2: data::VersionVector, a3: V) -> (data::Dot, Vec<data::MergeNote<V>>) { <data::Siblings<V>>::put(a0, a1, a2, a3) }
fn f1010<V: Clone>(a0: &mut data::Siblings<V>, a1: data::Dot, a2: data::VersionVector, a3: V) -> Vec<data::MergeNote<V>> { <data::Siblings<V>>::put_named(a0, a1, a2, a3) }
fn f1011<V: Clone>() { fn is<V: Clone, It: Clone + data::Merge>() {} is::<V, data::Siblings<V>>(); }
fn f1012<V: Debug>() { fn is<V: Debug, It: Debug>() {} is::<V, data::Siblings<V>>(); }
fn f1013<V: PartialEq>() { fn is<V: PartialEq, It: PartialEq>() {} is::<V, data::Siblings<V>>(); }
fn f1014<V: Eq>() { fn is<V: Eq, It: Eq>() {} is::<V, data::Siblings<V>>(); }
fn f1015<V: Hash>() { fn is<V: Hash, It: Hash>() {} is::<V, data::Siblings<V>>(); }
fn f1016<V>() where V: Serialize { fn is<V, It: Serialize>() where V: Serialize {} is::<V, data::Siblings<V>>(); }
fn f1017<'de, V>() where V: Deserialize<'de> { fn is<'de, V, It: Deserialize<'de>>() where V: Deserialize<'de> {} is::<V, data::Siblings<V>>(); }
fn f1018<V>() { fn is<V, It: Default>() {} is::<V, data::Siblings<V>>(); }
fn f1019<K, V>(it: data::Slot<K, V>) where K: 'static, V: 'static { let data::Slot { key: v0, value: v1 } = it; let _: K = v0; let _: Option<V> = v1; }
fn f1020<K: Clone, V: Clone>() { fn is<K: Clone, V: Clone, It: Clone>() {} is::<K, V, data::Slot<K, V>>(); }
fn f1021<K: Debug, V: Debug>() { fn is<K: Debug, V: Debug, It: Debug>() {} is::<K, V, data::Slot<K, V>>(); }
fn f1022<K: PartialEq, V: PartialEq>() { fn is<K: PartialEq, V: PartialEq, It: PartialEq>() {} is::<K, V, data::Slot<K, V>>(); }
fn f1023<K: Eq, V: Eq>() { fn is<K: Eq, V: Eq, It: Eq>() {} is::<K, V, data::Slot<K, V>>(); }
fn f1024<K: PartialOrd, V: PartialOrd>() { fn is<K: PartialOrd, V: PartialOrd, It: PartialOrd>() {} is::<K, V, data::Slot<K, V>>(); }
fn f1025<K: Ord, V: Ord>() { fn is<K: Ord, V: Ord, It: Ord>() {} is::<K, V, data::Slot<K, V>>(); }
fn f1026<K: Hash, V: Hash>() { fn is<K: Hash, V: Hash, It: Hash>() {} is::<K, V, data::Slot<K, V>>(); }
fn f1027<K, V>() where K: Serialize, V: Serialize { fn is<K, V, It: Serialize>() where K: Serialize, V: Serialize {} is::<K, V, data::Slot<K, V>>(); }
fn f1028<'de, K, V>() where K: Deserialize<'de>, V: Deserialize<'de> { fn is<'de, K, V, It: Deserialize<'de>>() where K: Deserialize<'de>, V: Deserialize<'de> {} is::<K, V, data::Slot<K, V>>(); }
fn f1029<K: std::fmt::Display, V: std::fmt::Display>() { fn is<K: std::fmt::Display, V: std::fmt::Display, It: std::fmt::Display>() {} is::<K, V, data::Slot<K, V>>(); }
fn f1030(it: data::Stamp) { let data::Stamp { wall: v0, writer: v1 } = it; let _: base::Wall = v0; let _: base::NodeId = v1; }
fn f1031() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<data::Stamp>(); }
fn f1032<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Stamp>(); }
fn f1033<V>(it: data::Stamped<V>) where V: 'static { let data::Stamped { stamp: v0, value: v1 } = it; let _: data::Stamp = v0; let _: V = v1; }
fn f1035<V, U>(a0: data::Stamped<V>, a1: impl FnOnce(V) -> U) -> data::Stamped<U> { <data::Stamped<V>>::map::<U>(a0, a1) }
fn f1036<V: Clone>() { fn is<V: Clone, It: Clone>() {} is::<V, data::Stamped<V>>(); }
fn f1037<V: Copy>() { fn is<V: Copy, It: Copy>() {} is::<V, data::Stamped<V>>(); }
fn f1038<V: Debug>() { fn is<V: Debug, It: Debug>() {} is::<V, data::Stamped<V>>(); }
fn f1039<V: PartialEq>() { fn is<V: PartialEq, It: PartialEq>() {} is::<V, data::Stamped<V>>(); }
fn f1040<V: Eq>() { fn is<V: Eq, It: Eq>() {} is::<V, data::Stamped<V>>(); }
fn f1041<V: PartialOrd>() { fn is<V: PartialOrd, It: PartialOrd>() {} is::<V, data::Stamped<V>>(); }
fn f1042<V: Ord>() { fn is<V: Ord, It: Ord>() {} is::<V, data::Stamped<V>>(); }
fn f1043<V: Hash>() { fn is<V: Hash, It: Hash>() {} is::<V, data::Stamped<V>>(); }
fn f1044<V>() where V: Serialize { fn is<V, It: Serialize>() where V: Serialize {} is::<V, data::Stamped<V>>(); }
fn f1045<'de, V>() where V: Deserialize<'de> { fn is<'de, V, It: Deserialize<'de>>() where V: Deserialize<'de> {} is::<V, data::Stamped<V>>(); }
fn f1046(it: data::Suspicion) { let data::Suspicion { .. } = it; }
fn f1048(a0: u16, a1: base::SimDuration) -> data::Suspicion { <data::Suspicion>::new(a0, a1) }
fn f1050(a0: &mut data::Suspicion, a1: base::Monotonic) { <data::Suspicion>::heard(a0, a1) }
fn f1052(a0: &data::Suspicion) -> Option<base::Monotonic> { <data::Suspicion>::last(a0) }
fn f1054(a0: &data::Suspicion) -> base::SimDuration { <data::Suspicion>::mean_gap(a0) }
fn f1056(a0: &data::Suspicion, a1: base::Monotonic) -> u64 { <data::Suspicion>::phi_milli(a0, a1) }
fn f1058(a0: &data::Suspicion, a1: u64) -> base::SimDuration { <data::Suspicion>::silence_until(a0, a1) }
fn f1059() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<data::Suspicion>(); }
fn f1060<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Suspicion>(); }
fn f1061(it: data::Text) { let data::Text { .. } = it; }
fn f1063() -> data::Text { <data::Text>::new() }
fn f1065(a0: &data::Text) -> String { <data::Text>::text(a0) }
fn f1067<'this>(a0: &'this data::Text) -> &'this data::Rga { <data::Text>::letters(a0) }
fn f1069(a0: &data::Text) -> u64 { <data::Text>::digest(a0) }
fn f1071<'this>(a0: &'this data::Text) -> &'this data::VersionVector { <data::Text>::seen(a0) }
fn f1073<'this>(a0: &'this data::Text) -> &'this [data::TextChange] { <data::Text>::waiting(a0) }
fn f1075<'a>(a0: &'a data::Text, a1: &'a data::VersionVector) -> impl Iterator<Item = &'a data::TextChange> { <data::Text>::since(a0, a1) }
fn f1077(a0: &mut data::Text, a1: base::NodeId, a2: u64, a3: u64, a4: &str) -> Option<data::TextChange> { <data::Text>::splice(a0, a1, a2, a3, a4) }
fn f1079(a0: &mut data::Text, a1: data::TextChange) -> data::Received { <data::Text>::receive(a0, a1) }
fn f1081(a0: &mut data::Text, a1: impl IntoIterator<Item = data::TextChange>) -> data::Received { <data::Text>::receive_all(a0, a1) }
fn f1082() { fn is<It: Send + Sync + Clone + Debug + Default + data::Merge + PartialEq + Eq + Hash + Serialize>() {} is::<data::Text>(); }
fn f1083<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::Text>(); }
fn f1084(it: data::TooFarAhead) { let data::TooFarAhead { ahead: v0, bound: v1 } = it; let _: base::SimDuration = v0; let _: base::SimDuration = v1; }
fn f1085() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Hash + Serialize + std::error::Error + std::fmt::Display>() {} is::<data::TooFarAhead>(); }
fn f1086<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::TooFarAhead>(); }
fn f1087(it: data::TreeEntry) { let data::TreeEntry { .. } = it; }
fn f1089() { let _: data::TreeEntry = <data::TreeEntry>::NONE; }
fn f1091(a0: &[u8], a1: u64) -> data::TreeEntry { <data::TreeEntry>::new(a0, a1) }
fn f1092() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<data::TreeEntry>(); }
fn f1093(it: data::TreePlace) { let data::TreePlace { .. } = it; }
fn f1095(a0: &[u8]) -> data::TreePlace { <data::TreePlace>::of_key(a0) }
fn f1096() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<data::TreePlace>(); }
fn f1097<T>(it: data::TwoPhaseSet<T>) where T: 'static { let data::TwoPhaseSet { .. } = it; }
fn f1099<T: Clone + Ord>() -> data::TwoPhaseSet<T> { <data::TwoPhaseSet<T>>::new() }
fn f1101<T: Clone + Ord>(a0: &mut data::TwoPhaseSet<T>, a1: T) -> bool { <data::TwoPhaseSet<T>>::add(a0, a1) }
fn f1103<T: Clone + Ord>(a0: &mut data::TwoPhaseSet<T>, a1: &T) -> bool { <data::TwoPhaseSet<T>>::remove(a0, a1) }
fn f1105<T: Clone + Ord>(a0: &data::TwoPhaseSet<T>, a1: &T) -> bool { <data::TwoPhaseSet<T>>::contains(a0, a1) }
fn f1107<'this, T: Clone + Ord>(a0: &'this data::TwoPhaseSet<T>) -> impl Iterator<Item = &'this T> { <data::TwoPhaseSet<T>>::iter(a0) }
fn f1109<'this, T: Clone + Ord>(a0: &'this data::TwoPhaseSet<T>) -> impl Iterator<Item = &'this T> { <data::TwoPhaseSet<T>>::tombstones(a0) }
fn f1110<T: Clone>() { fn is<T: Clone, It: Clone>() {} is::<T, data::TwoPhaseSet<T>>(); }
fn f1111<T: Debug>() { fn is<T: Debug, It: Debug>() {} is::<T, data::TwoPhaseSet<T>>(); }
fn f1112<T: PartialEq>() { fn is<T: PartialEq, It: PartialEq>() {} is::<T, data::TwoPhaseSet<T>>(); }
fn f1113<T: Eq>() { fn is<T: Eq, It: Eq>() {} is::<T, data::TwoPhaseSet<T>>(); }
fn f1114<T: Hash>() { fn is<T: Hash, It: Hash>() {} is::<T, data::TwoPhaseSet<T>>(); }
fn f1115<T>() where T: Serialize { fn is<T, It: Serialize>() where T: Serialize {} is::<T, data::TwoPhaseSet<T>>(); }
fn f1116<'de, T>() where T: Ord + Deserialize<'de> { fn is<'de, T, It: Deserialize<'de>>() where T: Ord + Deserialize<'de> {} is::<T, data::TwoPhaseSet<T>>(); }
fn f1117<T>() { fn is<T, It: Default>() {} is::<T, data::TwoPhaseSet<T>>(); }
fn f1118<T: Clone + Ord>() { fn is<T: Clone + Ord, It: data::Merge>() {} is::<T, data::TwoPhaseSet<T>>(); }
fn f1119(it: data::VersionVector) { let data::VersionVector { .. } = it; }
fn f1121() -> data::VersionVector { <data::VersionVector>::new() }
fn f1123(a0: &data::VersionVector) -> bool { <data::VersionVector>::is_empty(a0) }
fn f1125(a0: &data::VersionVector, a1: base::NodeId) -> u64 { <data::VersionVector>::get(a0, a1) }
fn f1127(a0: &data::VersionVector, a1: data::Dot) -> bool { <data::VersionVector>::contains(a0, a1) }
fn f1129(a0: &data::VersionVector, a1: &data::VersionVector) -> bool { <data::VersionVector>::includes(a0, a1) }
fn f1131(a0: &data::VersionVector, a1: base::NodeId) -> data::Dot { <data::VersionVector>::next(a0, a1) }
fn f1133(a0: &mut data::VersionVector, a1: data::Dot) { <data::VersionVector>::include(a0, a1) }
fn f1135(a0: &mut data::VersionVector, a1: base::NodeId) -> data::Dot { <data::VersionVector>::increment(a0, a1) }
fn f1137(a0: &mut data::VersionVector, a1: &data::VersionVector) { <data::VersionVector>::join(a0, a1) }
fn f1139(a0: data::VersionVector, a1: &data::VersionVector) -> data::VersionVector { <data::VersionVector>::joined(a0, a1) }
fn f1141(a0: &data::VersionVector, a1: &data::VersionVector) -> data::Causality { <data::VersionVector>::causality(a0, a1) }
fn f1143<'this>(a0: &'this data::VersionVector) -> impl Iterator<Item = data::Dot> + Clone + 'this { <data::VersionVector>::iter(a0) }
fn f1144() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + FromIterator<data::Dot> + data::Merge + std::fmt::Display>() {} is::<data::VersionVector>(); }
fn f1145<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<data::VersionVector>(); }
fn f1146(it: family::backup::monitors::Monitors) { let family::backup::monitors::Monitors { .. } = it; }
fn f1147() { fn is<It: Send + Sync + Clone + Debug + Default + check::Monitors<protocol::backup::Backup>>() {} is::<family::backup::monitors::Monitors>(); }
fn f1148(it: family::clocked::monitors::Monitors) { let family::clocked::monitors::Monitors { .. } = it; }
fn f1149() { fn is<It: Send + Sync + Clone + Debug + Default + check::Monitors<protocol::clocked::Clocked>>() {} is::<family::clocked::monitors::Monitors>(); }
fn f1150(it: family::redlock::monitors::Monitors) { let family::redlock::monitors::Monitors { .. } = it; }
fn f1151() { fn is<It: Send + Sync + Clone + Debug + Default + check::Monitors<protocol::redlock::Redlock>>() {} is::<family::redlock::monitors::Monitors>(); }
fn f1152(it: interview::Alternative) { let interview::Alternative { id: v0, label: v1, means: v2 } = it; let _: String = v0; let _: String = v1; let _: Vec<lesson::text::Span> = v2; }
fn f1153() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<interview::Alternative>(); }
fn f1154<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Alternative>(); }
fn f1155(it: interview::Attempt) { let interview::Attempt { part: v0, task: v1, asked: v2, guesses: v3, picks: v4, seen: v5, grades: v6, prices: v7 } = it; let _: interview::Part = v0; let _: usize = v1; let _: std::collections::BTreeSet<usize> = v2; let _: std::collections::BTreeMap<usize, String> = v3; let _: std::collections::BTreeMap<usize, usize> = v4; let _: Vec<interview::RunId> = v5; let _: std::collections::BTreeMap<usize, bool> = v6; let _: std::collections::BTreeMap<(usize, interview::Count), u64> = v7; }
fn f1157(a0: &interview::Attempt, a1: &interview::Interview, a2: usize) -> Option<interview::RunId> { <interview::Attempt>::run(a0, a1, a2) }
fn f1159(a0: &interview::Attempt, a1: &interview::Interview, a2: interview::Part) -> Vec<usize> { <interview::Attempt>::tasks(a0, a1, a2) }
fn f1161(a0: &mut interview::Attempt, a1: interview::RunId) { <interview::Attempt>::see(a0, a1) }
fn f1163(a0: &interview::Attempt, a1: interview::RunId) -> Option<interview::RunId> { <interview::Attempt>::before(a0, a1) }
fn f1165(a0: &interview::Attempt, a1: &interview::Interview) -> Option<bool> { <interview::Attempt>::is_good(a0, a1) }
fn f1167(a0: &interview::Attempt, a1: &interview::Interview, a2: usize, a3: interview::Count) -> u64 { <interview::Attempt>::price(a0, a1, a2, a3) }
fn f1169(a0: &interview::Attempt, a1: &interview::Interview, a2: usize, a3: &interview::Counts) -> u64 { <interview::Attempt>::cost(a0, a1, a2, a3) }
fn f1171(a0: &interview::Attempt, a1: &interview::Interview) -> String { <interview::Attempt>::to_text(a0, a1) }
fn f1173(a0: &interview::Interview, a1: &str) -> interview::Attempt { <interview::Attempt>::from_text(a0, a1) }
fn f1174() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<interview::Attempt>(); }
fn f1175(it: interview::Card) { let interview::Card { id: v0, front: v1, back: v2 } = it; let _: String = v0; let _: String = v1; let _: String = v2; }
fn f1176() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<interview::Card>(); }
fn f1177<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Card>(); }
fn f1178(it: interview::Claimed) { let interview::Claimed { say: v0, turn: v1, counts: v2 } = it; let _: Vec<lesson::text::Span> = v0; let _: interview::Turn = v1; let _: Vec<(interview::Count, lesson::Comparison)> = v2; }
fn f1179() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Serialize>() {} is::<interview::Claimed>(); }
fn f1180<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Claimed>(); }
fn f1181(it: interview::Clarify) { let interview::Clarify { ask: v0, answer: v1, is_worth: v2 } = it; let _: Vec<lesson::text::Span> = v0; let _: Vec<lesson::text::Span> = v1; let _: bool = v2; }
fn f1182() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Serialize>() {} is::<interview::Clarify>(); }
fn f1183<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Clarify>(); }
fn f1184(it: interview::Count) { match it {
    interview::Count::Done => { }
    interview::Count::Twice => { }
    interview::Count::Away => { }
    interview::Count::Unclear => { }
    interview::Count::Slow => { }
    interview::Count::Stale => { }
    interview::Count::Lost => { }
    interview::Count::Stuck => { }
} }
fn f1186() { let _: [interview::Count; 8] = <interview::Count>::ALL; }
fn f1188(a0: interview::Count) -> &'static str { <interview::Count>::word(a0) }
fn f1190(a0: interview::Count) -> bool { <interview::Count>::is_wrong(a0) }
fn f1191() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<interview::Count>(); }
fn f1192<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Count>(); }
fn f1193(it: interview::Counting) { let interview::Counting { machines: v0, patience: v1, fresh_within: v2, places: v3, things: v4, sum: v5, first_format: v6, services: v7 } = it; let _: Vec<String> = v0; let _: Option<base::SimDuration> = v1; let _: Option<base::SimDuration> = v2; let _: Option<u64> = v3; let _: Option<String> = v4; let _: Option<protocol::Key> = v5; let _: Option<Vec<usize>> = v6; let _: Vec<interview::Service> = v7; }
fn f1195(a0: &interview::Counting, a1: lesson::Scenario, a2: u32) -> interview::Played { <interview::Counting>::play(a0, a1, a2) }
fn f1196() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<interview::Counting>(); }
fn f1197<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Counting>(); }
fn f1198(it: interview::Counts) { let interview::Counts { done: v0, twice: v1, away: v2, unclear: v3, slow: v4, stale: v5, lost: v6, stuck: v7, longest: v8 } = it; let _: u64 = v0; let _: u64 = v1; let _: u64 = v2; let _: u64 = v3; let _: u64 = v4; let _: u64 = v5; let _: u64 = v6; let _: u64 = v7; let _: base::SimDuration = v8; }
fn f1200(a0: &interview::Counts, a1: interview::Count) -> u64 { <interview::Counts>::of(a0, a1) }
fn f1202(a0: &interview::Counts) -> String { <interview::Counts>::longest_wait(a0) }
fn f1204(a0: &interview::Counts, a1: &[(interview::Count, lesson::Comparison)]) -> bool { <interview::Counts>::fit(a0, a1) }
fn f1205() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + std::fmt::Display>() {} is::<interview::Counts>(); }
fn f1206(it: interview::Criterion) { let interview::Criterion { line: v0, levels: v1 } = it; let _: &'static str = v0; let _: [&'static str; 3] = v1; }
fn f1207() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<interview::Criterion>(); }
fn f1208(it: interview::Decision) { let interview::Decision { ask: v0, alternatives: v1 } = it; let _: String = v0; let _: Vec<interview::Alternative> = v1; }
fn f1209() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<interview::Decision>(); }
fn f1210<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Decision>(); }
fn f1211(it: interview::Dots) { let interview::Dots { columns: v0, rows: v1, kinds: v2 } = it; let _: u64 = v0; let _: u64 = v1; let _: Vec<(&'static str, u64, String)> = v2; }
fn f1212() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<interview::Dots>(); }
fn f1213(it: interview::End) { let interview::End { when_cut: v0, otherwise: v1, counts: v2, say: v3 } = it; let _: Option<protocol::WhenCut> = v0; let _: Option<protocol::Otherwise> = v1; let _: Vec<(interview::Count, lesson::Comparison)> = v2; let _: Vec<lesson::text::Span> = v3; }
fn f1215(a0: &interview::End, a1: protocol::Class, a2: &interview::Counts) -> bool { <interview::End>::fits(a0, a1, a2) }
fn f1216() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Serialize>() {} is::<interview::End>(); }
fn f1217<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::End>(); }
fn f1218(it: interview::Ending) { let interview::Ending { runs: v0, counts: v1, headline: v2, say: v3 } = it; let _: Vec<usize> = v0; let _: Vec<(interview::Count, lesson::Comparison)> = v1; let _: String = v2; let _: Vec<lesson::text::Span> = v3; }
fn f1219() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Serialize>() {} is::<interview::Ending>(); }
fn f1220<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Ending>(); }
fn f1221(it: interview::Estimate) { let interview::Estimate { id: v0, ask: v1, is: v2, how: v3, so: v4 } = it; let _: String = v0; let _: Vec<lesson::text::Span> = v1; let _: f64 = v2; let _: String = v3; let _: Vec<lesson::text::Span> = v4; }
fn f1223(a0: &interview::Estimate, a1: f64) -> bool { <interview::Estimate>::is_near(a0, a1) }
fn f1224() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Serialize>() {} is::<interview::Estimate>(); }
fn f1225<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Estimate>(); }
fn f1226(it: interview::Fate) { match it {
    interview::Fate::Done => { }
    interview::Fate::Away => { }
    interview::Fate::Unclear => { }
} }
fn f1227() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<interview::Fate>(); }
fn f1228(it: interview::Finding) { let interview::Finding { place: v0, what: v1 } = it; let _: String = v0; let _: String = v1; }
fn f1229() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<interview::Finding>(); }
fn f1230(it: interview::FollowUp) { let interview::FollowUp { ask: v0, operation: v1, scenario: v2, places: v3, ends: v4 } = it; let _: Vec<lesson::text::Span> = v0; let _: usize = v1; let _: lesson::Scenario = v2; let _: Option<u64> = v3; let _: Vec<interview::End> = v4; }
fn f1231() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Serialize>() {} is::<interview::FollowUp>(); }
fn f1232<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::FollowUp>(); }
struct T1233<It>(It);
impl<It> interview::HasCards for T1233<It> where It: interview::HasCards {
    fn cards(self: &Self) -> (&str, &[interview::Card]) { loop {} }
}
fn f1235() { let _: u32 = interview::INTERVIEW_FORMAT; }
fn f1236(it: interview::Interview) { let interview::Interview { id: v0, title: v1, is_exercise: v2, prompt: v3, clarify: v4, estimates: v5, decisions: v6, tasks: v7, points: v8, answer: v9, cards: v10, scenarios: v11 } = it; let _: String = v0; let _: String = v1; let _: bool = v2; let _: Vec<lesson::text::Block> = v3; let _: Vec<interview::Clarify> = v4; let _: Vec<interview::Estimate> = v5; let _: Vec<interview::Decision> = v6; let _: Vec<interview::Task> = v7; let _: Vec<interview::Point> = v8; let _: Vec<interview::Passage> = v9; let _: Vec<interview::Card> = v10; let _: interview::Scenarios = v11; }
fn f1238(a0: &interview::Interview, a1: impl FnMut(interview::RunId, &interview::Played)) -> interview::Proof { <interview::Interview>::prove(a0, a1) }
fn f1240<'this>(a0: &'this interview::Interview) -> impl Iterator<Item = interview::RunId> + 'this { <interview::Interview>::runs(a0) }
fn f1242<'this>(a0: &'this interview::Interview, a1: interview::RunId) -> &'this interview::Run { <interview::Interview>::run(a0, a1) }
fn f1244(a0: &interview::Interview, a1: interview::RunId) -> lesson::Scenario { <interview::Interview>::scenario(a0, a1) }
fn f1246(a0: &interview::Interview, a1: interview::RunId) -> interview::Played { <interview::Interview>::play(a0, a1) }
fn f1248<'this>(a0: &'this interview::Interview, a1: interview::RunId) -> impl Iterator<Item = &'this interview::Alternative> { <interview::Interview>::design(a0, a1) }
fn f1250(a0: &interview::Interview, a1: interview::RunId) -> String { <interview::Interview>::name_of(a0, a1) }
fn f1252(a0: &interview::Interview, a1: &str) -> Option<interview::RunId> { <interview::Interview>::run_named(a0, a1) }
fn f1253() { fn is<It: Send + Sync + interview::HasCards + From<&'static interview::Question> + Clone + Debug + PartialEq + Serialize>() {} is::<interview::Interview>(); }
fn f1254<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Interview>(); }
fn f1255(it: interview::Interviews) { let interview::Interviews { format: v0, questions: v1 } = it; let _: u32 = v0; let _: Vec<interview::Interview> = v1; }
fn f1257(a0: &[u8]) -> Result<interview::Interviews, lesson::packed::PackedError> { <interview::Interviews>::unpack(a0) }
fn f1258() { fn is<It: Send + Sync + From<&'static interview::Questions> + Clone + Debug + PartialEq + Serialize>() {} is::<interview::Interviews>(); }
fn f1259<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Interviews>(); }
fn f1261() { let _: [&str; 3] = interview::LEVELS; }
fn f1263() { let _: [interview::Need; 4] = interview::NEEDS; }
fn f1264(it: interview::Need) { let interview::Need { need: v0, risk: v1, choice: v2, stores: v3, tell: v4, question: v5, run: v6 } = it; let _: &'static str = v0; let _: &'static str = v1; let _: &'static str = v2; let _: &'static str = v3; let _: &'static str = v4; let _: &'static str = v5; let _: &'static str = v6; }
fn f1266<'q>(a0: &interview::Need, a1: impl IntoIterator<Item = &'q interview::Interview>) -> Option<(usize, interview::RunId)> { <interview::Need>::run(a0, a1) }
fn f1267() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<interview::Need>(); }
fn f1268() { let _ = interview::ON_SCREEN; }
fn f1270(it: interview::Operation) { let interview::Operation { id: v0, name: v1, about: v2, scenario: v3, conflicts: v4, people: v5, patience: v6, places: v7, sum: v8, words: v9, ends: v10 } = it; let _: String = v0; let _: String = v1; let _: Vec<lesson::text::Span> = v2; let _: lesson::Scenario = v3; let _: Vec<protocol::leaderless::Conflicts> = v4; let _: Vec<usize> = v5; let _: Option<base::SimDuration> = v6; let _: Option<u64> = v7; let _: Option<protocol::Key> = v8; let _: Vec<(interview::Count, String)> = v9; let _: Vec<interview::End> = v10; }
fn f1272<'this>(a0: &'this interview::Operation) -> impl Iterator<Item = (protocol::Class, Option<protocol::leaderless::Conflicts>)> + 'this { <interview::Operation>::choices(a0) }
fn f1274(a0: &interview::Operation, a1: protocol::Class) -> Vec<Option<protocol::leaderless::Conflicts>> { <interview::Operation>::rules(a0, a1) }
fn f1275() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Serialize>() {} is::<interview::Operation>(); }
fn f1276<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Operation>(); }
fn f1277(it: interview::Part) { match it {
    interview::Part::Ask => { }
    interview::Part::Design => { }
    interview::Part::FollowUps => { }
    interview::Part::Grade => { }
    interview::Part::Model => { }
    interview::Part::Keep => { }
} }
fn f1279() { let _: [interview::Part; 6] = <interview::Part>::ALL; }
fn f1281(a0: interview::Part) -> &'static str { <interview::Part>::title(a0) }
fn f1282() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<interview::Part>(); }
fn f1283(it: interview::Passage) { let interview::Passage { heading: v0, say: v1, run: v2, counts: v3 } = it; let _: Option<String> = v0; let _: Vec<lesson::text::Block> = v1; let _: Option<interview::RunId> = v2; let _: Vec<(interview::Count, lesson::Comparison)> = v3; }
fn f1284() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Serialize>() {} is::<interview::Passage>(); }
fn f1285<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Passage>(); }
fn f1286(it: interview::Person) { let interview::Person { name: v0, came: v1, left: v2, fate: v3, is_stale: v4, has: v5 } = it; let _: String = v0; let _: base::SimTime = v1; let _: Option<base::SimTime> = v2; let _: interview::Fate = v3; let _: bool = v4; let _: Vec<protocol::Key> = v5; }
fn f1287() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<interview::Person>(); }
fn f1288(it: interview::Play) { let interview::Play { scenario: v0, counts: v1, decided: v2 } = it; let _: lesson::Scenario = v0; let _: interview::Counts = v1; let _: base::SimTime = v2; }
fn f1289() { fn is<It: Send + Sync + Clone + Debug>() {} is::<interview::Play>(); }
fn f1290(it: interview::Played) { let interview::Played { scenario: v0, counting: v1, people: v2, things: v3, rows: v4, counts: v5, decided: v6, .. } = it; let _: lesson::Scenario = v0; let _: interview::Counting = v1; let _: Vec<interview::Person> = v2; let _: Vec<interview::Thing> = v3; let _: Vec<interview::Row> = v4; let _: interview::Counts = v5; let _: base::SimTime = v6; }
fn f1292(a0: &interview::Played, a1: base::SimTime) -> interview::Counts { <interview::Played>::counts_at(a0, a1) }
fn f1294<'p>(a0: &'p interview::Played, a1: &'p interview::Thing, a2: base::SimTime) -> impl Iterator<Item = &'p interview::Person> { <interview::Played>::holders(a0, a1, a2) }
fn f1296(a0: &interview::Played, a1: base::SimTime, a2: &[(interview::Count, String)]) -> interview::Dots { <interview::Played>::people_at(a0, a1, a2) }
fn f1298(a0: &interview::Played, a1: base::SimTime) -> interview::Dots { <interview::Played>::things_at(a0, a1) }
fn f1300(a0: &interview::Played, a1: base::SimTime) -> Option<interview::Waits> { <interview::Played>::waits_at(a0, a1) }
fn f1302(a0: &interview::Played, a1: base::SimTime) -> base::SimTime { <interview::Played>::last_change(a0, a1) }
fn f1304(a0: &interview::Played) -> (base::SimTime, base::SimTime) { <interview::Played>::shown(a0) }
fn f1305() { let _ = <interview::Played>::parts; }
fn f1306() { fn is<It: Send + Sync + Clone + Debug>() {} is::<interview::Played>(); }
fn f1307(it: interview::Point) { let interview::Point { say: v0, level: v1, words: v2 } = it; let _: String = v0; let _: usize = v1; let _: Vec<String> = v2; }
fn f1308() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<interview::Point>(); }
fn f1309<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Point>(); }
fn f1310(it: interview::Price) { let interview::Price { of: v0, cents: v1, source: v2 } = it; let _: interview::Count = v0; let _: u64 = v1; let _: Option<String> = v2; }
fn f1311() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<interview::Price>(); }
fn f1312<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Price>(); }
fn f1313(it: interview::Proof) { let interview::Proof { runs: v0, refuted: v1 } = it; let _: usize = v0; let _: Vec<interview::Finding> = v1; }
fn f1315(a0: &interview::Proof) -> bool { <interview::Proof>::is_good(a0) }
fn f1316() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<interview::Proof>(); }
fn f1318() { let _: u32 = interview::QUESTION_FORMAT; }
fn f1319(it: interview::Question) { let interview::Question { id: v0, title: v1, prompt: v2, clarify: v3, operations: v4, follow_ups: v5, answer: v6, cards: v7 } = it; let _: String = v0; let _: String = v1; let _: Vec<lesson::text::Block> = v2; let _: Vec<interview::Clarify> = v3; let _: Vec<interview::Operation> = v4; let _: Vec<interview::FollowUp> = v5; let _: Vec<interview::Claimed> = v6; let _: Vec<interview::Card> = v7; }
fn f1321(a0: &interview::Question, a1: interview::Turn) -> lesson::Scenario { <interview::Question>::scenario(a0, a1) }
fn f1323(a0: &interview::Question, a1: interview::Turn) -> interview::Play { <interview::Question>::play(a0, a1) }
fn f1325<'this>(a0: &'this interview::Question, a1: interview::Turn, a2: &interview::Counts) -> Option<&'this interview::End> { <interview::Question>::end(a0, a1, a2) }
fn f1327(a0: &interview::Question, a1: interview::Turn) -> bool { <interview::Question>::rests_on_one_copy(a0, a1) }
fn f1329(a0: &interview::Question, a1: interview::Turn) -> Option<u8> { <interview::Question>::copies(a0, a1) }
fn f1330() { fn is<It: Send + Sync + interview::HasCards + Clone + Debug + PartialEq + Serialize>() {} is::<interview::Question>(); }
fn f1331() { fn is<It: From<&'static interview::Question>>() {} is::<interview::Interview>(); }
fn f1332<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Question>(); }
fn f1333(it: interview::Questions) { let interview::Questions { format: v0, questions: v1 } = it; let _: u32 = v0; let _: Vec<interview::Question> = v1; }
fn f1334() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Serialize>() {} is::<interview::Questions>(); }
fn f1335() { fn is<It: From<&'static interview::Questions>>() {} is::<interview::Interviews>(); }
fn f1336<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Questions>(); }
fn f1338() { let _: [interview::Criterion; 10] = interview::RUBRIC; }
fn f1339(it: interview::Row) { let interview::Row { key: v0, .. } = it; let _: protocol::Key = v0; }
fn f1341(a0: &interview::Row, a1: base::SimTime) -> String { <interview::Row>::trail(a0, a1) }
fn f1342() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<interview::Row>(); }
fn f1343(it: interview::Run) { let interview::Run { picks: v0, scenario: v1, cells: v2, has_class: v3, notes: v4 } = it; let _: Vec<usize> = v0; let _: [usize; 3] = v1; let _: u32 = v2; let _: bool = v3; let _: Vec<Vec<lesson::text::Span>> = v4; }
fn f1344() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<interview::Run>(); }
fn f1345<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Run>(); }
fn f1346(it: interview::RunId) { let interview::RunId { task: v0, run: v1 } = it; let _: usize = v0; let _: usize = v1; }
fn f1347() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<interview::RunId>(); }
fn f1348<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::RunId>(); }
fn f1349(it: interview::Scenarios) { let interview::Scenarios { .. } = it; }
fn f1350() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Serialize>() {} is::<interview::Scenarios>(); }
fn f1351<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Scenarios>(); }
fn f1352(it: interview::Service) { let interview::Service { name: v0, keys: v1 } = it; let _: String = v0; let _: Vec<protocol::Key> = v1; }
fn f1353() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<interview::Service>(); }
fn f1354<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Service>(); }
fn f1355(it: interview::Task) { let interview::Task { id: v0, name: v1, follows: v2, about: v3, only_if: v4, decisions: v5, counting: v6, words: v7, prices: v8, ends: v9, runs: v10 } = it; let _: String = v0; let _: String = v1; let _: Option<usize> = v2; let _: Vec<lesson::text::Span> = v3; let _: Vec<(usize, Vec<usize>)> = v4; let _: Vec<usize> = v5; let _: interview::Counting = v6; let _: Vec<(interview::Count, String)> = v7; let _: Vec<interview::Price> = v8; let _: Vec<interview::Ending> = v9; let _: Vec<interview::Run> = v10; }
fn f1357(a0: &interview::Task, a1: usize, a2: &interview::Counts) -> Option<usize> { <interview::Task>::ending(a0, a1, a2) }
fn f1359(a0: &interview::Task, a1: usize, a2: &interview::Counts) -> Option<(String, Vec<lesson::text::Span>)> { <interview::Task>::told(a0, a1, a2) }
fn f1360() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Serialize>() {} is::<interview::Task>(); }
fn f1361<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Task>(); }
fn f1362(it: interview::Thing) { let interview::Thing { key: v0, is_stuck: v1 } = it; let _: protocol::Key = v0; let _: bool = v1; }
fn f1363() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<interview::Thing>(); }
fn f1364(it: interview::Turn) { let interview::Turn { operation: v0, class: v1, rule: v2, follow_up: v3 } = it; let _: usize = v0; let _: protocol::Class = v1; let _: Option<protocol::leaderless::Conflicts> = v2; let _: Option<usize> = v3; }
fn f1365() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<interview::Turn>(); }
fn f1366<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<interview::Turn>(); }
fn f1367(it: interview::Waits) { let interview::Waits { target: v0, target_at: v1, marks: v2 } = it; let _: base::SimDuration = v0; let _: u64 = v1; let _: Vec<(u64, bool)> = v2; }
fn f1368() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<interview::Waits>(); }
fn f1370<'q, Q: interview::HasCards + 'q>(a0: impl IntoIterator<Item = &'q Q>) -> String { interview::anki::<Q>(a0) }
fn f1371(it: interview::file::Written) { match it {
    interview::file::Written::First(v0) => { let _: interview::Question = v0; }
    interview::file::Written::Second(v0) => { let _: interview::Interview = v0; }
} }
fn f1373(a0: &interview::file::Written) -> interview::Interview { <interview::file::Written>::to_interview(a0) }
fn f1374() { fn is<It: Send + Sync + Clone + Debug + PartialEq>() {} is::<interview::file::Written>(); }
fn f1376(a0: &[u8], a1: &str, a2: Option<&str>) -> Result<interview::file::Written, lesson::format::Problems> { interview::file::parse(a0, a1, a2) }
fn f1378() -> String { interview::file::tables() }
fn f1380(a0: &[u8], a1: &str, a2: Option<&str>) -> Result<interview::Question, lesson::format::Problems> { interview::format::parse(a0, a1, a2) }
fn f1382() -> String { interview::format::tables() }
fn f1384(a0: f64) -> String { interview::grouped(a0) }
fn f1386(a0: &mut lesson::Scenario) { interview::look_then_write(a0) }
fn f1388(a0: &str) -> Option<f64> { interview::number_in(a0) }
fn f1390(a0: &interview::Question) -> interview::Proof { interview::prove(a0) }
fn f1392<'t>(a0: &'t str, a1: &[String]) -> Option<&'t str> { interview::sentence_with(a0, a1) }
fn f1394<'t>(a0: Vec<&'t str>, a1: &[String]) -> Option<&'t str> { interview::with_most(a0, a1) }
fn f1395(it: lesson::Act) { match it {
    lesson::Act::Do(v0) => { let _: sim::Command = v0; }
    lesson::Act::Wait(v0) => { let _: base::SimDuration = v0; }
    lesson::Act::Until(v0) => { let _: lesson::Until = v0; }
} }
fn f1396() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Act>(); }
fn f1397<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Act>(); }
fn f1398(it: lesson::Answer) { let lesson::Answer { say: v0, client: v1, when: v2, then: v3 } = it; let _: String = v0; let _: Option<base::ClientId> = v1; let _: lesson::Predicate = v2; let _: String = v3; }
fn f1399() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Answer>(); }
fn f1400<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Answer>(); }
fn f1401(it: lesson::Asked) { let lesson::Asked { ask: v0, open: v1 } = it; let _: String = v0; let _: lesson::Opens = v1; }
fn f1403(a0: &lesson::Asked, a1: &str) -> usize { <lesson::Asked>::likeness(a0, a1) }
fn f1404() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Asked>(); }
fn f1405<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Asked>(); }
fn f1406(it: lesson::Bet) { let lesson::Bet { at: v0, say: v1, ask: v2, answers: v3, store: v4, decided: v5, mends: v6, why: v7 } = it; let _: base::SimTime = v0; let _: String = v1; let _: String = v2; let _: Vec<lesson::Answer> = v3; let _: usize = v4; let _: base::SimTime = v5; let _: bool = v6; let _: String = v7; }
fn f1407() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Bet>(); }
fn f1408<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Bet>(); }
fn f1410() { let _: [&str; 3] = lesson::COURSES; }
fn f1411(it: lesson::Card) { let lesson::Card { scenario: v0, at_us: v1, say: v2 } = it; let _: String = v0; let _: u64 = v1; let _: String = v2; }
fn f1412() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Card>(); }
fn f1413<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Card>(); }
fn f1414(it: lesson::Change) { let lesson::Change { nodes: v0, system: v1, network: v2, data: v3, workload: v4 } = it; let _: Option<u8> = v0; let _: Option<lesson::System> = v1; let _: Option<sim::NetworkConfig> = v2; let _: Option<Vec<(protocol::Key, protocol::Value)>> = v3; let _: Option<(base::ClientId, sim::Workload)> = v4; }
fn f1416(a0: &lesson::Change) -> bool { <lesson::Change>::is_nothing(a0) }
fn f1418(a0: &lesson::Change) -> bool { <lesson::Change>::starts_over(a0) }
fn f1420(a0: &lesson::Change, a1: &lesson::Scenario) -> lesson::Scenario { <lesson::Change>::apply(a0, a1) }
fn f1421() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<lesson::Change>(); }
fn f1422<'de>() where lesson::Change: Default { fn is<'de, It: Deserialize<'de>>() where lesson::Change: Default {} is::<lesson::Change>(); }
fn f1423(it: lesson::Choice) { let lesson::Choice { text: v0, why: v1, is_right: v2, shows: v3 } = it; let _: Vec<lesson::text::Span> = v0; let _: Vec<lesson::text::Span> = v1; let _: bool = v2; let _: lesson::Predicate = v3; }
fn f1424() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Choice>(); }
fn f1425<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Choice>(); }
fn f1426(it: lesson::Claim) { let lesson::Claim { name: v0, quantifier: v1, predicate: v2, from: v3, until: v4 } = it; let _: String = v0; let _: lesson::Quantifier = v1; let _: lesson::Predicate = v2; let _: base::SimTime = v3; let _: Option<base::SimTime> = v4; }
fn f1428(a0: &lesson::Claim) -> impl Iterator<Item = check::Invariant> { <lesson::Claim>::broken(a0) }
fn f1429() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Claim>(); }
fn f1430<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Claim>(); }
fn f1431(it: lesson::ClaimVerdict) { let lesson::ClaimVerdict { name: v0, holds: v1, undecided: v2, decided_at: v3 } = it; let _: String = v0; let _: bool = v1; let _: Option<String> = v2; let _: Option<base::SimTime> = v3; }
fn f1432() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::ClaimVerdict>(); }
fn f1433(it: lesson::Comparison) { let lesson::Comparison { at_least: v0, at_most: v1 } = it; let _: Option<u64> = v0; let _: Option<u64> = v1; }
fn f1435(a0: u64) -> lesson::Comparison { <lesson::Comparison>::exactly(a0) }
fn f1437(a0: lesson::Comparison, a1: u64) -> bool { <lesson::Comparison>::holds(a0, a1) }
fn f1438() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<lesson::Comparison>(); }
fn f1439<'de>() where lesson::Comparison: Default { fn is<'de, It: Deserialize<'de>>() where lesson::Comparison: Default {} is::<lesson::Comparison>(); }
struct T1440<It>(It);
impl<It> lesson::Configures for T1440<It> where It: lesson::Configures, Self: protocol::settings::Settings {
    fn of(_: &lesson::System) -> Option<&Self> { loop {} }
    fn of_mut(_: &mut lesson::System) -> Option<&mut Self> { loop {} }
}
fn f1441(it: lesson::Deciding) { match it {
    lesson::Deciding::Ended(v0) => { let _: base::ClientId = v0; }
    lesson::Deciding::WaitedInVain(v0) => { let _: base::Endpoint = v0; }
    lesson::Deciding::Dropped { from: v0, to: v1, why: v2 } => { let _: Option<base::Endpoint> = v0; let _: Option<base::Endpoint> = v1; let _: Option<sim::DropReason> = v2; }
    lesson::Deciding::Stopped(v0) => { let _: base::NodeId = v0; }
    lesson::Deciding::Command => { }
} }
fn f1442() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Deciding>(); }
fn f1443<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Deciding>(); }
fn f1444(it: lesson::Entry) { let lesson::Entry { id: v0, title: v1, summary: v2, seed: v3, until_us: v4, file: v5 } = it; let _: String = v0; let _: String = v1; let _: String = v2; let _: u32 = v3; let _: u64 = v4; let _: String = v5; }
fn f1446(a0: &lesson::Entry, a1: &str) -> bool { <lesson::Entry>::has_words(a0, a1) }
fn f1447() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Entry>(); }
fn f1448<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Entry>(); }
fn f1449(it: lesson::Fact) { match it {
    lesson::Fact::Leaders(v0) => { let _: lesson::Comparison = v0; }
    lesson::Fact::LeadersInOneTerm(v0) => { let _: lesson::Comparison = v0; }
    lesson::Fact::Leads(v0) => { let _: base::NodeId = v0; }
    lesson::Fact::Role { node: v0, is: v1 } => { let _: base::NodeId = v0; let _: protocol::Role = v1; }
    lesson::Fact::Node { node: v0, is: v1 } => { let _: base::NodeId = v0; let _: lesson::NodeWord = v1; }
    lesson::Fact::Term { node: v0, is: v1 } => { let _: Option<base::NodeId> = v0; let _: lesson::Comparison = v1; }
    lesson::Fact::Committed { node: v0, is: v1 } => { let _: Option<base::NodeId> = v0; let _: lesson::Comparison = v1; }
    lesson::Fact::LastIndex { node: v0, is: v1 } => { let _: Option<base::NodeId> = v0; let _: lesson::Comparison = v1; }
    lesson::Fact::Value { node: v0, key: v1, is: v2 } => { let _: base::NodeId = v0; let _: protocol::Key = v1; let _: Vec<protocol::Value> = v2; }
    lesson::Fact::Agree { key: v0 } => { let _: protocol::Key = v0; }
    lesson::Fact::Operations { client: v0, ended: v1, is: v2 } => { let _: Option<base::ClientId> = v0; let _: lesson::OutcomeWord = v1; let _: lesson::Comparison = v2; }
    lesson::Fact::LastOutcome { client: v0, is: v1 } => { let _: base::ClientId = v0; let _: lesson::OutcomeWord = v1; }
    lesson::Fact::Satisfies(v0) => { let _: check::Consistency = v0; }
    lesson::Fact::Violates(v0) => { let _: check::Consistency = v0; }
    lesson::Fact::LastRead { client: v0, is: v1 } => { let _: base::ClientId = v0; let _: Vec<protocol::Value> = v1; }
    lesson::Fact::Broken(v0) => { let _: check::Invariant = v0; }
    lesson::Fact::Sides(v0) => { let _: Vec<Vec<base::NodeId>> = v0; }
    lesson::Fact::SideSizes(v0) => { let _: Vec<u8> = v0; }
    lesson::Fact::Cut(v0) => { let _: sim::Wire = v0; }
    lesson::Fact::Isolated(v0) => { let _: base::Endpoint = v0; }
    lesson::Fact::Outcome { client: v0, nth: v1, is: v2 } => { let _: base::ClientId = v0; let _: u32 = v1; let _: lesson::OutcomeWord = v2; }
    lesson::Fact::Holds { node: v0, key: v1, value: v2 } => { let _: Option<base::NodeId> = v0; let _: protocol::Key = v1; let _: protocol::Value = v2; }
    lesson::Fact::Running(v0) => { let _: lesson::Comparison = v0; }
    lesson::Fact::Elections(v0) => { let _: lesson::Comparison = v0; }
    lesson::Fact::StaleReads(v0) => { let _: lesson::Comparison = v0; }
    lesson::Fact::BytesSent(v0) => { let _: lesson::Comparison = v0; }
    lesson::Fact::Hints { node: v0, is: v1 } => { let _: Option<base::NodeId> = v0; let _: lesson::Comparison = v1; }
    lesson::Fact::LastTook { client: v0, is: v1 } => { let _: base::ClientId = v0; let _: lesson::Comparison = v1; }
    lesson::Fact::Believes(v0) => { let _: base::ClientId = v0; }
    lesson::Fact::Believers(v0) => { let _: lesson::Comparison = v0; }
} }
fn f1451(a0: &lesson::Fact, a1: &lesson::Sight<'_>) -> Result<bool, check::Undecided> { <lesson::Fact>::judge(a0, a1) }
fn f1453(a0: &lesson::Fact, a1: &lesson::Sight<'_>) -> bool { <lesson::Fact>::holds(a0, a1) }
fn f1455(a0: &lesson::Fact) -> lesson::Named { <lesson::Fact>::names(a0) }
fn f1457(a0: &lesson::Fact) -> bool { <lesson::Fact>::is_about_history(a0) }
fn f1459(a0: &lesson::Fact) -> bool { <lesson::Fact>::needs_leaders(a0) }
fn f1460() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Fact>(); }
fn f1461<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Fact>(); }
fn f1462(it: lesson::Fate) { match it {
    lesson::Fate::Kept => { }
    lesson::Fate::Both => { }
    lesson::Fate::Yields => { }
    lesson::Fate::Lost => { }
    lesson::Fate::Refused => { }
    lesson::Fate::NoAnswer => { }
} }
fn f1464() { let _: [(&str, lesson::Fate, &str); 6] = <lesson::Fate>::ALL; }
const fn f1466(a0: lesson::Fate) -> &'static str { <lesson::Fate>::word(a0) }
const fn f1468(a0: lesson::Fate) -> &'static str { <lesson::Fate>::meaning(a0) }
fn f1469() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::Fate>(); }
fn f1470<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Fate>(); }
fn f1471(it: lesson::GlossaryEntry) { let lesson::GlossaryEntry { word: v0, meaning: v1 } = it; let _: String = v0; let _: Vec<lesson::text::Span> = v1; }
fn f1472() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::GlossaryEntry>(); }
fn f1473<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::GlossaryEntry>(); }
fn f1474(it: lesson::Group) { let lesson::Group { title: v0, cards: v1 } = it; let _: String = v0; let _: Vec<lesson::Card> = v1; }
fn f1475() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Group>(); }
fn f1476<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Group>(); }
fn f1477<'s>(it: lesson::Happening<'s>) { match it {
    lesson::Happening::Nothing => { }
    lesson::Happening::Watched { script: v0, until: v1 } => { let _: &'s [lesson::Act] = v0; let _: &'s lesson::Until = v1; }
    lesson::Happening::Steered { reach: v0, solution: v1, limit: v2 } => { let _: &'s lesson::Predicate = v0; let _: &'s [lesson::Act] = v1; let _: base::SimDuration = v2; }
    lesson::Happening::Compared { start: v0, runs: v1, are_together: v2 } => { let _: &'s lesson::Start = v0; let _: Vec<&'s lesson::Variant> = v1; let _: bool = v2; }
} }
fn f1478(it: lesson::Heard) { match it {
    lesson::Heard::Latest => { }
    lesson::Heard::Old => { }
    lesson::Heard::Refused => { }
    lesson::Heard::NoAnswer => { }
} }
fn f1480() { let _: [(&str, lesson::Heard, &str); 4] = <lesson::Heard>::ALL; }
const fn f1482(a0: lesson::Heard) -> &'static str { <lesson::Heard>::word(a0) }
const fn f1484(a0: lesson::Heard) -> &'static str { <lesson::Heard>::meaning(a0) }
fn f1485() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::Heard>(); }
fn f1486<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Heard>(); }
fn f1488() { let _: u32 = lesson::INDEX_FORMAT; }
fn f1489(it: lesson::Index) { let lesson::Index { format: v0, scenarios: v1, gallery: v2, questions: v3 } = it; let _: u32 = v0; let _: Vec<lesson::Entry> = v1; let _: Vec<lesson::Group> = v2; let _: Vec<lesson::Asked> = v3; }
fn f1490() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Index>(); }
fn f1491<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Index>(); }
fn f1492(it: lesson::KnownSystem) { let lesson::KnownSystem { id: v0, name: v1, also: v2, setup: v3, button: v4, nodes: v5, system: v6, published: v7, cut: v8, remedy: v9, missing: v10, sources: v11 } = it; let _: String = v0; let _: String = v1; let _: Vec<String> = v2; let _: String = v3; let _: Option<u8> = v4; let _: u8 = v5; let _: lesson::System = v6; let _: lesson::Published = v7; let _: lesson::UnderCut = v8; let _: Option<lesson::Remedy> = v9; let _: Vec<String> = v10; let _: Vec<String> = v11; }
fn f1494(a0: &lesson::KnownSystem) -> lesson::Scenario { <lesson::KnownSystem>::cut_in_two(a0) }
fn f1496(a0: &lesson::KnownSystem, a1: &lesson::KnownSystem) -> lesson::Scenario { <lesson::KnownSystem>::cut_beside(a0, a1) }
fn f1498(a0: &lesson::KnownSystem, a1: bool, a2: Option<protocol::Update>) -> lesson::Scenario { <lesson::KnownSystem>::cut_with(a0, a1, a2) }
fn f1500(a0: &lesson::KnownSystem, a1: &str) -> bool { <lesson::KnownSystem>::is_called(a0, a1) }
fn f1502(a0: &lesson::KnownSystem) -> lesson::Scenario { <lesson::KnownSystem>::scenario(a0) }
fn f1503() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::KnownSystem>(); }
fn f1504<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::KnownSystem>(); }
fn f1506() { let _: u32 = lesson::LESSON_FORMAT; }
fn f1508() { let _: u32 = lesson::LESSON_INDEX_FORMAT; }
fn f1509(it: lesson::Lesson) { let lesson::Lesson { format: v0, id: v1, title: v2, summary: v3, section: v4, minutes: v5, level: v6, objectives: v7, misconceptions: v8, prereqs: v9, glossary: v10, sources: v11, scenario: v12, steps: v13, topics: v14, seeds: v15 } = it; let _: u32 = v0; let _: String = v1; let _: String = v2; let _: String = v3; let _: lesson::Section = v4; let _: u8 = v5; let _: lesson::Level = v6; let _: Vec<Vec<lesson::text::Span>> = v7; let _: Vec<Vec<lesson::text::Span>> = v8; let _: Vec<String> = v9; let _: Vec<lesson::GlossaryEntry> = v10; let _: Vec<lesson::Source> = v11; let _: lesson::Scenario = v12; let _: Vec<lesson::Step> = v13; let _: Vec<lesson::Topic> = v14; let _: Vec<u32> = v15; }
fn f1511(a0: &lesson::Lesson, a1: u32) -> lesson::Lesson { <lesson::Lesson>::with_seed(a0, a1) }
fn f1513(a0: &lesson::Lesson, a1: &str) -> Option<usize> { <lesson::Lesson>::step_named(a0, a1) }
fn f1514() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Lesson>(); }
fn f1515<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Lesson>(); }
fn f1516(it: lesson::LessonEntry) { let lesson::LessonEntry { id: v0, title: v1, summary: v2, section: v3, minutes: v4, level: v5, prereqs: v6, steps: v7, file: v8, topics: v9, keywords: v10 } = it; let _: String = v0; let _: String = v1; let _: String = v2; let _: lesson::Section = v3; let _: u8 = v4; let _: lesson::Level = v5; let _: Vec<String> = v6; let _: Vec<String> = v7; let _: String = v8; let _: Vec<lesson::Topic> = v9; let _: String = v10; }
fn f1518(a0: &lesson::Lesson) -> lesson::LessonEntry { <lesson::LessonEntry>::of(a0) }
fn f1520(a0: &lesson::LessonEntry, a1: &str) -> bool { <lesson::LessonEntry>::has_words(a0, a1) }
fn f1521() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::LessonEntry>(); }
fn f1522<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::LessonEntry>(); }
fn f1523(it: lesson::LessonIndex) { let lesson::LessonIndex { format: v0, lessons: v1 } = it; let _: u32 = v0; let _: Vec<lesson::LessonEntry> = v1; }
fn f1524() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::LessonIndex>(); }
fn f1525<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::LessonIndex>(); }
fn f1526(it: lesson::Level) { match it {
    lesson::Level::Beginner => { }
    lesson::Level::Intermediate => { }
    lesson::Level::Advanced => { }
} }
fn f1528() { let _: [(&str, lesson::Level, &str); 3] = <lesson::Level>::ALL; }
const fn f1530(a0: lesson::Level) -> &'static str { <lesson::Level>::word(a0) }
const fn f1532(a0: lesson::Level) -> &'static str { <lesson::Level>::meaning(a0) }
fn f1533() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::Level>(); }
fn f1534<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Level>(); }
fn f1535(it: lesson::Literal) { let lesson::Literal { holds: v0, fact: v1 } = it; let _: bool = v0; let _: lesson::Fact = v1; }
fn f1536() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Literal>(); }
fn f1537<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Literal>(); }
fn f1538(it: lesson::Mark) { match it {
    lesson::Mark::End(v0) => { let _: base::Endpoint = v0; }
    lesson::Mark::Link(v0) => { let _: sim::Wire = v0; }
} }
fn f1539() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Mark>(); }
fn f1540<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Mark>(); }
fn f1541(it: lesson::Named) { let lesson::Named { nodes: v0, clients: v1 } = it; let _: Vec<base::NodeId> = v0; let _: Vec<base::ClientId> = v1; }
fn f1542() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<lesson::Named>(); }
fn f1543(it: lesson::Next) { let lesson::Next { say: v0, open: v1 } = it; let _: String = v0; let _: lesson::Opens = v1; }
fn f1544() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Next>(); }
fn f1545<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Next>(); }
fn f1546(it: lesson::NodeWord) { match it {
    lesson::NodeWord::Up => { }
    lesson::NodeWord::Paused => { }
    lesson::NodeWord::Down => { }
} }
fn f1547() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::NodeWord>(); }
fn f1548<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::NodeWord>(); }
fn f1549(it: lesson::Opens) { match it {
    lesson::Opens::Scenario(v0) => { let _: String = v0; }
    lesson::Opens::Lesson(v0) => { let _: String = v0; }
    lesson::Opens::System(v0) => { let _: String = v0; }
    lesson::Opens::Systems(v0) => { let _: [String; 2] = v0; }
    lesson::Opens::Databases => { }
} }
fn f1550() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Opens>(); }
fn f1551<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Opens>(); }
fn f1552(it: lesson::Origin) { match it {
    lesson::Origin::Here => { }
    lesson::Origin::Start => { }
    lesson::Origin::Step(v0) => { let _: usize = v0; }
} }
fn f1553() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<lesson::Origin>(); }
fn f1554<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Origin>(); }
fn f1555(it: lesson::OutcomeWord) { match it {
    lesson::OutcomeWord::Ok => { }
    lesson::OutcomeWord::Failed => { }
    lesson::OutcomeWord::Unknown => { }
    lesson::OutcomeWord::Open => { }
} }
fn f1557() { let _: [(&str, lesson::OutcomeWord, &str); 4] = <lesson::OutcomeWord>::ALL; }
const fn f1559(a0: lesson::OutcomeWord) -> &'static str { <lesson::OutcomeWord>::word(a0) }
const fn f1561(a0: lesson::OutcomeWord) -> &'static str { <lesson::OutcomeWord>::meaning(a0) }
fn f1562() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::OutcomeWord>(); }
fn f1563<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::OutcomeWord>(); }
fn f1564(it: lesson::Panel) { match it {
    lesson::Panel::Timeline => { }
    lesson::Panel::Log => { }
    lesson::Panel::Inspector => { }
    lesson::Panel::Settings => { }
    lesson::Panel::Legend => { }
    lesson::Panel::Values => { }
    lesson::Panel::Terms => { }
    lesson::Panel::Logs => { }
} }
fn f1566() { let _: [(&str, lesson::Panel, &str); 8] = <lesson::Panel>::ALL; }
const fn f1568(a0: lesson::Panel) -> &'static str { <lesson::Panel>::word(a0) }
const fn f1570(a0: lesson::Panel) -> &'static str { <lesson::Panel>::meaning(a0) }
fn f1571() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::Panel>(); }
fn f1572<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Panel>(); }
fn f1573(it: lesson::Placed) { let lesson::Placed { system: v0, class: v1, write: v2, read: v3 } = it; let _: lesson::KnownSystem = v0; let _: Option<protocol::Class> = v1; let _: base::SimDuration = v2; let _: base::SimDuration = v3; }
fn f1574() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Placed>(); }
fn f1575<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Placed>(); }
fn f1576(it: lesson::Predicate) { match it {
    lesson::Predicate::All(v0) => { let _: Vec<lesson::Literal> = v0; }
    lesson::Predicate::Any(v0) => { let _: Vec<lesson::Literal> = v0; }
} }
fn f1578(a0: &lesson::Predicate, a1: &lesson::Telling<'_>) -> String { <lesson::Predicate>::instead(a0, a1) }
fn f1580(a0: &lesson::Predicate, a1: &lesson::Telling<'_>) -> String { <lesson::Predicate>::so(a0, a1) }
fn f1582(a0: &lesson::Predicate) -> bool { <lesson::Predicate>::is_about_history(a0) }
fn f1584(a0: &lesson::Predicate, a1: &lesson::Sight<'_>) -> bool { <lesson::Predicate>::holds(a0, a1) }
fn f1586(a0: &lesson::Predicate, a1: &lesson::Sight<'_>) -> Result<bool, check::Undecided> { <lesson::Predicate>::judge(a0, a1) }
fn f1588<'this>(a0: &'this lesson::Predicate) -> &'this [lesson::Literal] { <lesson::Predicate>::literals(a0) }
fn f1589() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Predicate>(); }
fn f1590<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Predicate>(); }
fn f1591(it: lesson::Published) { let lesson::Published { class: v0, measured: v1, by: v2 } = it; let _: Option<protocol::Class> = v0; let _: Option<(protocol::Class, String)> = v1; let _: String = v2; }
fn f1592() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Published>(); }
fn f1593<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Published>(); }
fn f1594(it: lesson::Quantifier) { match it {
    lesson::Quantifier::Always => { }
    lesson::Quantifier::Sometimes => { }
    lesson::Quantifier::Eventually => { }
    lesson::Quantifier::Never => { }
} }
fn f1596() { let _: [(&str, lesson::Quantifier, &str); 4] = <lesson::Quantifier>::ALL; }
const fn f1598(a0: lesson::Quantifier) -> &'static str { <lesson::Quantifier>::word(a0) }
const fn f1600(a0: lesson::Quantifier) -> &'static str { <lesson::Quantifier>::meaning(a0) }
fn f1601() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::Quantifier>(); }
fn f1602<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Quantifier>(); }
fn f1603(it: lesson::Question) { let lesson::Question { text: v0, choices: v1 } = it; let _: Vec<lesson::text::Span> = v0; let _: Vec<lesson::Choice> = v1; }
fn f1604() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Question>(); }
fn f1605<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Question>(); }
fn f1606(it: lesson::Reading) { match it {
    lesson::Reading::Availability => { }
    lesson::Reading::Latency => { }
    lesson::Reading::Leaders => { }
    lesson::Reading::Short => { }
    lesson::Reading::Messages => { }
    lesson::Reading::Consistency => { }
} }
fn f1608() { let _: [(&str, lesson::Reading, &str); 6] = <lesson::Reading>::ALL; }
const fn f1610(a0: lesson::Reading) -> &'static str { <lesson::Reading>::word(a0) }
const fn f1612(a0: lesson::Reading) -> &'static str { <lesson::Reading>::meaning(a0) }
fn f1613() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::Reading>(); }
fn f1614<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Reading>(); }
fn f1615(it: lesson::Region) { let lesson::Region { id: v0, name: v1, continent: v2, north: v3, east: v4, .. } = it; let _: &'static str = v0; let _: &'static str = v1; let _: &'static str = v2; let _: f32 = v3; let _: f32 = v4; }
fn f1617(a0: &lesson::Region) -> sim::Site { <lesson::Region>::site(a0) }
fn f1619(a0: &sim::Site) -> Option<lesson::Region> { <lesson::Region>::at(a0) }
fn f1620() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq>() {} is::<lesson::Region>(); }
fn f1621(it: lesson::Remedy) { let lesson::Remedy { setting: v0, here: v1, there: v2, system: v3, saves: v4, costs: v5, leaves: v6 } = it; let _: String = v0; let _: String = v1; let _: String = v2; let _: String = v3; let _: String = v4; let _: String = v5; let _: Option<String> = v6; }
fn f1622() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Remedy>(); }
fn f1623<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Remedy>(); }
fn f1624(it: lesson::Runs) { match it {
    lesson::Runs::Stand => { }
    lesson::Runs::GoOn => { }
    lesson::Runs::AreSteered => { }
    lesson::Runs::AreCompared => { }
} }
fn f1625() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<lesson::Runs>(); }
fn f1627() { let _: u32 = lesson::SCENARIO_FORMAT; }
fn f1628(it: lesson::Scenario) { let lesson::Scenario { format: v0, id: v1, title: v2, summary: v3, seed: v4, until: v5, system: v6, world: v7, faults: v8, claims: v9, stores: v10, story: v11 } = it; let _: u32 = v0; let _: String = v1; let _: String = v2; let _: String = v3; let _: u32 = v4; let _: base::SimTime = v5; let _: lesson::System = v6; let _: sim::WorldConfig = v7; let _: Option<sim::fault_plan::FaultPlan> = v8; let _: Vec<lesson::Claim> = v9; let _: Option<lesson::Stores> = v10; let _: lesson::Story = v11; }
fn f1630(a0: &lesson::Scenario) -> Vec<lesson::ScenarioError> { <lesson::Scenario>::problems(a0) }
fn f1632() { let _: u8 = <lesson::Scenario>::NODES_MAX; }
fn f1634() { let _: usize = <lesson::Scenario>::CLIENTS_MAX; }
fn f1636() { let _: base::SimTime = <lesson::Scenario>::UNTIL_MAX; }
fn f1638(a0: &lesson::Scenario, a1: u32) -> sim::WorldConfig { <lesson::Scenario>::world_config(a0, a1) }
fn f1640(a0: &lesson::Scenario, a1: &lesson::Scenario, a2: &lesson::Scenario) -> lesson::Scenario { <lesson::Scenario>::with_stores(a0, a1, a2) }
fn f1642(a0: &lesson::Scenario, a1: &lesson::Scenario) -> lesson::Scenario { <lesson::Scenario>::on_servers_of(a0, a1) }
fn f1644(a0: &lesson::Scenario) -> Vec<lesson::Scenario> { <lesson::Scenario>::of_each_store(a0) }
fn f1645() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Scenario>(); }
fn f1646<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Scenario>(); }
fn f1647(it: lesson::ScenarioError) { match it {
    lesson::ScenarioError::Format { found: v0 } => { let _: u32 = v0; }
    lesson::ScenarioError::Nodes { found: v0 } => { let _: u8 = v0; }
    lesson::ScenarioError::Clients { found: v0 } => { let _: usize = v0; }
    lesson::ScenarioError::Until { found: v0 } => { let _: base::SimTime = v0; }
    lesson::ScenarioError::Command { at: v0, error: v1 } => { let _: base::SimTime = v0; let _: sim::CommandError = v1; }
    lesson::ScenarioError::LinkRule { error: v0 } => { let _: sim::CommandError = v0; }
    lesson::ScenarioError::Setting { system: v0, key: v1, problem: v2 } => { let _: &'static str = v0; let _: &'static str = v1; let _: &'static str = v2; }
    lesson::ScenarioError::Value { field: v0, problem: v1 } => { let _: &'static str = v0; let _: &'static str = v1; }
} }
fn f1648() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<lesson::ScenarioError>(); }
fn f1649(it: lesson::Section) { match it {
    lesson::Section::I => { }
    lesson::Section::II => { }
    lesson::Section::III => { }
    lesson::Section::IV => { }
    lesson::Section::V => { }
} }
fn f1651() { let _: [(&str, lesson::Section, &str); 5] = <lesson::Section>::ALL; }
const fn f1653(a0: lesson::Section) -> &'static str { <lesson::Section>::word(a0) }
const fn f1655(a0: lesson::Section) -> &'static str { <lesson::Section>::meaning(a0) }
fn f1657(a0: lesson::Section) -> &'static str { <lesson::Section>::title(a0) }
fn f1658() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::Section>(); }
fn f1659<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Section>(); }
fn f1660(it: lesson::Setup) { let lesson::Setup { start_over: v0, change: v1, acts: v2 } = it; let _: bool = v0; let _: lesson::Change = v1; let _: Vec<lesson::Act> = v2; }
fn f1661() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<lesson::Setup>(); }
fn f1662<'de>() where lesson::Setup: Default { fn is<'de, It: Deserialize<'de>>() where lesson::Setup: Default {} is::<lesson::Setup>(); }
fn f1663<'a>(it: lesson::Sight<'a>) { let lesson::Sight { facts: v0, invariants: v1, epoch: v2 } = it; let _: &'a (dyn check::Facts) = v0; let _: Option<&'a check::Invariants> = v1; let _: u64 = v2; }
fn f1665<'a>(a0: &'a (dyn check::Facts), a1: u64) -> lesson::Sight<'a> { <lesson::Sight<'a>>::plain(a0, a1) }
fn f1666<'a>() { fn is<'a, It: Clone + Copy>() {} is::<lesson::Sight<'a>>(); }
fn f1667(it: lesson::Source) { let lesson::Source { title: v0, url: v1 } = it; let _: String = v0; let _: Option<String> = v1; }
fn f1668() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Source>(); }
fn f1669<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Source>(); }
fn f1670(it: lesson::Start) { let lesson::Start { from: v0, before: v1 } = it; let _: lesson::Origin = v0; let _: Vec<lesson::Act> = v1; }
fn f1671() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Start>(); }
fn f1672<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Start>(); }
fn f1673(it: lesson::Step) { let lesson::Step { id: v0, title: v1, say: v2, view: v3, allow: v4, hints: v5, sources: v6, notes: v7, alt: v8, setup: v9, kind: v10, claims: v11 } = it; let _: String = v0; let _: String = v1; let _: Vec<lesson::text::Block> = v2; let _: lesson::StepView = v3; let _: Vec<lesson::Tool> = v4; let _: Vec<Vec<lesson::text::Span>> = v5; let _: Vec<usize> = v6; let _: Option<Vec<lesson::text::Block>> = v7; let _: String = v8; let _: lesson::Setup = v9; let _: lesson::StepKind = v10; let _: Vec<lesson::Claim> = v11; }
fn f1674() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Step>(); }
fn f1675<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Step>(); }
fn f1676(it: lesson::StepKind) { match it {
    lesson::StepKind::Predict(v0) => { let _: lesson::Question = v0; }
    lesson::StepKind::Run { script: v0, until: v1 } => { let _: Vec<lesson::Act> = v0; let _: lesson::Until = v1; }
    lesson::StepKind::Observe { question: v0, deciding: v1 } => { let _: Option<lesson::Question> = v0; let _: lesson::Deciding = v1; }
    lesson::StepKind::Explain { question: v0, model: v1 } => { let _: Vec<lesson::text::Span> = v0; let _: Vec<lesson::text::Block> = v1; }
    lesson::StepKind::Goal { reach: v0, solution: v1, limit: v2 } => { let _: lesson::Predicate = v0; let _: Vec<lesson::Act> = v1; let _: base::SimDuration = v2; }
    lesson::StepKind::Vary { start: v0, options: v1 } => { let _: lesson::Start = v0; let _: Vec<lesson::Variant> = v1; }
    lesson::StepKind::Twin { start: v0, first: v1, second: v2 } => { let _: lesson::Start = v0; let _: Box<lesson::Variant> = v1; let _: Box<lesson::Variant> = v2; }
    lesson::StepKind::Explore => { }
} }
fn f1678<'this>(a0: &'this lesson::StepKind) -> lesson::Happening<'this> { <lesson::StepKind>::happening(a0) }
fn f1680<'this>(a0: &'this lesson::StepKind) -> Option<&'this lesson::Question> { <lesson::StepKind>::question(a0) }
fn f1682(a0: &lesson::StepKind) -> lesson::StepWord { <lesson::StepKind>::word(a0) }
fn f1683() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::StepKind>(); }
fn f1684<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::StepKind>(); }
fn f1685(it: lesson::StepView) { let lesson::StepView { panels: v0, readings: v1, see_as: v2, highlight: v3, cue: v4, speed: v5 } = it; let _: Vec<lesson::Panel> = v0; let _: Vec<lesson::Reading> = v1; let _: Option<base::Endpoint> = v2; let _: Vec<lesson::Mark> = v3; let _: Option<lesson::Tool> = v4; let _: Option<base::SimDuration> = v5; }
fn f1686() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<lesson::StepView>(); }
fn f1687<'de>() where lesson::StepView: Default { fn is<'de, It: Deserialize<'de>>() where lesson::StepView: Default {} is::<lesson::StepView>(); }
fn f1688(it: lesson::StepWord) { match it {
    lesson::StepWord::Predict => { }
    lesson::StepWord::Run => { }
    lesson::StepWord::Observe => { }
    lesson::StepWord::Explain => { }
    lesson::StepWord::Goal => { }
    lesson::StepWord::Vary => { }
    lesson::StepWord::Twin => { }
    lesson::StepWord::Explore => { }
} }
const fn f1690(a0: lesson::StepWord) -> lesson::Way { <lesson::StepWord>::way(a0) }
fn f1692(a0: lesson::StepWord) -> bool { <lesson::StepWord>::decides(a0) }
fn f1694(a0: lesson::StepWord) -> bool { <lesson::StepWord>::happens(a0) }
fn f1696(a0: lesson::StepWord) -> bool { <lesson::StepWord>::has_an_end(a0) }
fn f1698() { let _: [(&str, lesson::StepWord, &str); 8] = <lesson::StepWord>::ALL; }
const fn f1700(a0: lesson::StepWord) -> &'static str { <lesson::StepWord>::word(a0) }
const fn f1702(a0: lesson::StepWord) -> &'static str { <lesson::StepWord>::meaning(a0) }
fn f1703() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::StepWord>(); }
fn f1704<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::StepWord>(); }
fn f1705(it: lesson::Store) { let lesson::Store { name: v0, system: v1, data: v2, workloads: v3, schedule: v4, claims: v5 } = it; let _: String = v0; let _: lesson::System = v1; let _: Vec<(protocol::Key, protocol::Value)> = v2; let _: Vec<Option<sim::Workload>> = v3; let _: Vec<(base::SimTime, sim::Command)> = v4; let _: Vec<lesson::Claim> = v5; }
fn f1706() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Store>(); }
fn f1707<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Store>(); }
fn f1708(it: lesson::Stores) { let lesson::Stores { first: v0, others: v1 } = it; let _: String = v0; let _: Vec<lesson::Store> = v1; }
fn f1710() { let _: usize = <lesson::Stores>::MAX; }
fn f1712() { let _: usize = <lesson::Stores>::NAME_MAX; }
fn f1714<'this>(a0: &'this lesson::Stores) -> impl Iterator<Item = &'this str> { <lesson::Stores>::names(a0) }
fn f1715() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Stores>(); }
fn f1716<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Stores>(); }
fn f1717(it: lesson::Story) { let lesson::Story { things: v0, event: v1, bet: v2, next: v3 } = it; let _: Vec<(protocol::Key, String)> = v0; let _: Option<base::SimTime> = v1; let _: Option<lesson::Bet> = v2; let _: Vec<lesson::Next> = v3; }
fn f1719(a0: &lesson::Story) -> bool { <lesson::Story>::is_of_database(a0) }
fn f1721(a0: &lesson::Story) -> bool { <lesson::Story>::is_told(a0) }
fn f1722() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<lesson::Story>(); }
fn f1723<'de>() where lesson::Story: Default { fn is<'de, It: Deserialize<'de>>() where lesson::Story: Default {} is::<lesson::Story>(); }
fn f1724(it: lesson::System) { match it {
    lesson::System::Raft(v0) => { let _: protocol::raft::RaftConfig = v0; }
    lesson::System::Leaderless(v0) => { let _: protocol::leaderless::LeaderlessConfig = v0; }
    lesson::System::Backup(v0) => { let _: protocol::backup::BackupConfig = v0; }
    lesson::System::Redlock(v0) => { let _: protocol::redlock::RedlockConfig = v0; }
    lesson::System::Clocked(v0) => { let _: protocol::clocked::ClockedConfig = v0; }
} }
fn f1726() { let _: &'static [&'static str] = <lesson::System>::NAMES; }
fn f1728(a0: &str) -> Option<lesson::System> { <lesson::System>::named(a0) }
fn f1730(a0: &lesson::System) -> Vec<&'static str> { <lesson::System>::rules(a0) }
fn f1732(a0: &lesson::System) -> &'static str { <lesson::System>::title(a0) }
fn f1734(a0: &lesson::System, a1: &str) -> protocol::settings::Cost { <lesson::System>::cost(a0, a1) }
fn f1736(a0: &mut lesson::System, a1: &str) -> bool { <lesson::System>::switch_off(a0, a1) }
fn f1738(a0: &lesson::System) -> &'static str { <lesson::System>::name(a0) }
fn f1740(a0: &lesson::System) -> Vec<&'static str> { <lesson::System>::switched_off(a0) }
fn f1742(a0: &lesson::System) -> &'static [protocol::Role] { <lesson::System>::roles(a0) }
fn f1744(a0: &lesson::System) -> bool { <lesson::System>::has_sessions(a0) }
fn f1746(a0: &lesson::System) -> bool { <lesson::System>::has_levels(a0) }
fn f1748(a0: &lesson::System) -> bool { <lesson::System>::changes_members(a0) }
fn f1750(a0: &lesson::System, a1: &protocol::Key) -> bool { <lesson::System>::has_text_at(a0, a1) }
fn f1752(a0: &lesson::System) -> Option<protocol::LockTerms> { <lesson::System>::locks(a0) }
fn f1754(a0: &lesson::System) -> bool { <lesson::System>::has_elections(a0) }
fn f1756(a0: &lesson::System, a1: u8) -> Option<protocol::Class> { <lesson::System>::class(a0, a1) }
fn f1758(a0: &lesson::System, a1: u8) -> Vec<(&'static str, &'static str)> { <lesson::System>::problems(a0, a1) }
fn f1760(a0: &lesson::System) -> bool { <lesson::System>::has_leaders(a0) }
fn f1762(a0: &lesson::System) -> bool { <lesson::System>::has_primary(a0) }
fn f1764(a0: &lesson::System, a1: check::Invariant) -> bool { <lesson::System>::has(a0, a1) }
fn f1766<'this>(a0: &'this lesson::System) -> Option<&'this protocol::raft::RaftConfig> { <lesson::System>::as_raft(a0) }
fn f1768<'this>(a0: &'this mut lesson::System) -> Option<&'this mut protocol::raft::RaftConfig> { <lesson::System>::as_raft_mut(a0) }
fn f1769() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::System>(); }
fn f1770<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::System>(); }
fn f1771<'t>(it: lesson::Telling<'t>) { let lesson::Telling { sight: v0, clients: v1 } = it; let _: lesson::Sight<'t> = v0; let _: &'t [String] = v1; }
fn f1772<'t>() { fn is<'t, It: Clone + Copy>() {} is::<lesson::Telling<'t>>(); }
fn f1773(it: lesson::Tool) { match it {
    lesson::Tool::Play => { }
    lesson::Tool::Step => { }
    lesson::Tool::Timeline => { }
    lesson::Tool::Links => { }
    lesson::Tool::Knife => { }
    lesson::Tool::Partition => { }
    lesson::Tool::Heal => { }
    lesson::Tool::Isolate => { }
    lesson::Tool::LinkSettings => { }
    lesson::Tool::Crash => { }
    lesson::Tool::Restart => { }
    lesson::Tool::Pause => { }
    lesson::Tool::Read => { }
    lesson::Tool::Write => { }
    lesson::Tool::Settings => { }
    lesson::Tool::Nodes => { }
} }
fn f1775() { let _: [(&str, lesson::Tool, &str); 16] = <lesson::Tool>::ALL; }
const fn f1777(a0: lesson::Tool) -> &'static str { <lesson::Tool>::word(a0) }
const fn f1779(a0: lesson::Tool) -> &'static str { <lesson::Tool>::meaning(a0) }
fn f1780() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::Tool>(); }
fn f1781<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Tool>(); }
fn f1782(it: lesson::Topic) { match it {
    lesson::Topic::Failures => { }
    lesson::Topic::Replication => { }
    lesson::Topic::Quorums => { }
    lesson::Topic::Consensus => { }
    lesson::Topic::Consistency => { }
    lesson::Topic::Cap => { }
    lesson::Topic::Conflicts => { }
    lesson::Topic::Clocks => { }
    lesson::Topic::Locks => { }
} }
fn f1784() { let _: [(&str, lesson::Topic, &str); 9] = <lesson::Topic>::ALL; }
const fn f1786(a0: lesson::Topic) -> &'static str { <lesson::Topic>::word(a0) }
const fn f1788(a0: lesson::Topic) -> &'static str { <lesson::Topic>::meaning(a0) }
fn f1790(a0: lesson::Topic) -> &'static str { <lesson::Topic>::title(a0) }
fn f1792(a0: lesson::Topic) -> [Option<&'static str>; 3] { <lesson::Topic>::taught_in(a0) }
fn f1793() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<lesson::Topic>(); }
fn f1794<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Topic>(); }
fn f1795(it: lesson::UnderCut) { let lesson::UnderCut { at: v0, lasts: v1, settles: v2, write: v3, read: v4, others: v5, why: v6, refuses_after: v7 } = it; let _: base::SimTime = v0; let _: base::SimDuration = v1; let _: base::SimDuration = v2; let _: lesson::Fate = v3; let _: lesson::Heard = v4; let _: String = v5; let _: String = v6; let _: Option<String> = v7; }
fn f1796() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::UnderCut>(); }
fn f1797<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::UnderCut>(); }
fn f1798(it: lesson::Until) { let lesson::Until { holds: v0, limit: v1 } = it; let _: Option<lesson::Predicate> = v0; let _: base::SimDuration = v1; }
fn f1799() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Until>(); }
fn f1800<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Until>(); }
fn f1801(it: lesson::Variant) { let lesson::Variant { label: v0, say: v1, change: v2, script: v3, until: v4, claims: v5 } = it; let _: String = v0; let _: Vec<lesson::text::Span> = v1; let _: lesson::Change = v2; let _: Vec<lesson::Act> = v3; let _: lesson::Until = v4; let _: Vec<lesson::Claim> = v5; }
fn f1802() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::Variant>(); }
fn f1803<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::Variant>(); }
fn f1804(it: lesson::Watcher) { let lesson::Watcher { .. } = it; }
fn f1806(a0: &[lesson::Claim], a1: base::SimTime) -> lesson::Watcher { <lesson::Watcher>::new(a0, a1) }
fn f1808(a0: &lesson::Watcher) -> bool { <lesson::Watcher>::is_empty(a0) }
fn f1810(a0: &lesson::Watcher) -> Vec<base::SimTime> { <lesson::Watcher>::edges(a0) }
fn f1812(a0: &mut lesson::Watcher, a1: base::SimTime, a2: &(dyn check::Facts), a3: &check::Invariants) { <lesson::Watcher>::see(a0, a1, a2, a3) }
fn f1814(a0: &lesson::Watcher) -> Vec<lesson::ClaimVerdict> { <lesson::Watcher>::verdicts(a0) }
fn f1815() { fn is<It: Send + Sync + Clone + Debug>() {} is::<lesson::Watcher>(); }
fn f1816(it: lesson::Way) { let lesson::Way { leads_to: v0, first: v1, seconds: v2, runs: v3 } = it; let _: &'static str = v0; let _: &'static str = v1; let _: usize = v2; let _: lesson::Runs = v3; }
fn f1817() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<lesson::Way>(); }
fn f1819(a0: &sim::Site, a1: &sim::Site) -> base::SimDuration { lesson::between(a0, a1) }
fn f1821(a0: &(dyn check::Facts)) -> u64 { lesson::epoch(a0) }
fn f1822(it: lesson::format::Diagnostic) { let lesson::format::Diagnostic { line: v0, column: v1, message: v2, help: v3, .. } = it; let _: usize = v0; let _: usize = v1; let _: String = v2; let _: Option<String> = v3; }
fn f1823() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<lesson::format::Diagnostic>(); }
fn f1824(it: lesson::format::Problems) { let lesson::format::Problems { file: v0, all: v1 } = it; let _: String = v0; let _: Vec<lesson::format::Diagnostic> = v1; }
fn f1825() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<lesson::format::Problems>(); }
fn f1827() { let _: usize = lesson::format::SOURCE_MAX; }
fn f1829(a0: &str) -> Result<base::SimDuration, String> { lesson::format::duration(a0) }
fn f1831() { let _: include_dir::Dir<'static> = lesson::format::known::FILES; }
fn f1833(a0: &[u8], a1: &str, a2: Option<&str>) -> Result<lesson::KnownSystem, lesson::format::Problems> { lesson::format::known::parse(a0, a1, a2) }
fn f1835() -> String { lesson::format::known::tables() }
fn f1836<'l>(it: lesson::format::lesson::Library<'l>) { let lesson::format::lesson::Library { scenarios: v0, lessons: v1, load: v2 } = it; let _: &'l [String] = v0; let _: &'l [String] = v1; let _: &'l (dyn Fn(&str) -> Result<lesson::Scenario, String>) = v2; }
fn f1837<'l>() { fn is<'l, It: Clone + Copy>() {} is::<lesson::format::lesson::Library<'l>>(); }
fn f1839(a0: &str) -> Vec<(String, usize)> { lesson::format::lesson::heading_lines(a0) }
fn f1841(a0: &[u8]) -> Option<String> { lesson::format::lesson::id_in(a0) }
fn f1843(a0: &[u8], a1: &str, a2: Option<&str>, a3: &lesson::format::lesson::Library<'_>) -> Result<lesson::Lesson, lesson::format::Problems> { lesson::format::lesson::parse(a0, a1, a2, a3) }
fn f1845() -> String { lesson::format::lesson::tables() }
fn f1847<'n>(a0: &str, a1: impl IntoIterator<Item = &'n str>) -> Option<&'n str> { lesson::format::nearest(a0, a1) }
fn f1849(a0: &[u8], a1: &str, a2: Option<&str>) -> Result<lesson::Scenario, lesson::format::Problems> { lesson::format::parse(a0, a1, a2) }
fn f1851() -> String { lesson::format::schema() }
fn f1853() -> String { lesson::format::tables() }
fn f1854(it: lesson::hands::AppKind) { match it {
    lesson::hands::AppKind::Cart => { }
    lesson::hands::AppKind::Page => { }
    lesson::hands::AppKind::Likes => { }
    lesson::hands::AppKind::Feed => { }
} }
fn f1856(a0: &protocol::Key) -> Option<lesson::hands::AppKind> { <lesson::hands::AppKind>::of(a0) }
fn f1858(a0: lesson::hands::AppKind) -> &'static str { <lesson::hands::AppKind>::word(a0) }
fn f1859() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<lesson::hands::AppKind>(); }
fn f1861(a0: &protocol::Operation, a1: &lesson::Scenario, a2: u64, a3: bool) -> Option<protocol::Operation> { lesson::hands::by_hand(a0, a1, a2, a3) }
fn f1863(a0: &lesson::Scenario) -> protocol::Key { lesson::hands::own_key(a0) }
fn f1865(a0: u64) -> protocol::Value { lesson::hands::own_value(a0) }
fn f1867(a0: &[lesson::Tool], a1: &sim::Command) -> bool { lesson::hands::permits(a0, a1) }
fn f1869(a0: &sim::Command) -> &'static [lesson::Tool] { lesson::hands::tools_for(a0) }
fn f1871(a0: &sim::Command) -> &'static [lesson::Tool] { lesson::hands::ways_to(a0) }
fn f1873(a0: &sim::Command) -> &'static str { lesson::hands::word(a0) }
fn f1875(a0: base::Endpoint, a1: sim::Site, a2: &[(base::Endpoint, sim::Site)]) -> sim::Command { lesson::moving(a0, a1, a2) }
fn f1877(a0: base::SimDuration) -> base::Distribution { lesson::one_way(a0) }
fn f1879() { let _: u8 = lesson::packed::PACKED_FORMAT; }
fn f1880(it: lesson::packed::PackedError) { match it {
    lesson::packed::PackedError::Foreign => { }
    lesson::packed::PackedError::Format(v0) => { let _: u8 = v0; }
    lesson::packed::PackedError::Newer => { }
    lesson::packed::PackedError::Damaged => { }
} }
fn f1881() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<lesson::packed::PackedError>(); }
fn f1883(a0: &(impl Serialize)) -> Vec<u8> { lesson::packed::pack(a0) }
fn f1885<T: serde::de::DeserializeOwned>(a0: &[u8]) -> Result<T, lesson::packed::PackedError> { lesson::packed::unpack::<T>(a0) }
fn f1887(a0: &str) -> Option<lesson::Region> { lesson::region(a0) }
fn f1889(a0: &[(base::Endpoint, String)]) -> Vec<sim::LinkRule> { lesson::region_links(a0) }
fn f1891() -> impl Iterator<Item = lesson::Region> { lesson::regions() }
fn f1893(a0: &str, a1: &str) -> Option<base::SimDuration> { lesson::round_trip(a0, a1) }
fn f1894(it: lesson::text::Block) { match it {
    lesson::text::Block::Paragraph(v0) => { let _: Vec<lesson::text::Span> = v0; }
    lesson::text::Block::Bullets(v0) => { let _: Vec<Vec<lesson::text::Span>> = v0; }
    lesson::text::Block::Numbers(v0) => { let _: Vec<Vec<lesson::text::Span>> = v0; }
    lesson::text::Block::Break => { }
} }
fn f1896<'this>(a0: &'this lesson::text::Block) -> Vec<&'this [lesson::text::Span]> { <lesson::text::Block>::lines(a0) }
fn f1897() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::text::Block>(); }
fn f1898<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::text::Block>(); }
fn f1899(it: lesson::text::Span) { match it {
    lesson::text::Span::Plain(v0) => { let _: String = v0; }
    lesson::text::Span::Strong(v0) => { let _: String = v0; }
    lesson::text::Span::Em(v0) => { let _: String = v0; }
    lesson::text::Span::Code(v0) => { let _: String = v0; }
} }
fn f1901<'this>(a0: &'this lesson::text::Span) -> &'this str { <lesson::text::Span>::text(a0) }
fn f1902() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<lesson::text::Span>(); }
fn f1903<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<lesson::text::Span>(); }
fn f1905(a0: &[lesson::text::Block]) -> (&[lesson::text::Block], &[lesson::text::Block]) { lesson::text::before_and_after(a0) }
fn f1907(a0: &[lesson::text::Span]) -> String { lesson::text::plain(a0) }
fn f1909(a0: &[lesson::text::Block]) -> usize { lesson::text::words(a0) }
fn f1911(a0: &[lesson::text::Span]) -> usize { lesson::text::words_in_line(a0) }
fn f1913(a0: &sim::WorldConfig, a1: &[(base::Endpoint, sim::Site)]) -> Vec<(base::Endpoint, sim::Site)> { lesson::whereabouts(a0, a1) }
fn f1914(it: protocol::Class) { let protocol::Class { when_cut: v0, otherwise: v1 } = it; let _: protocol::WhenCut = v0; let _: protocol::Otherwise = v1; }
fn f1916() { let _: [protocol::Class; 4] = <protocol::Class>::ALL; }
const fn f1918(a0: protocol::WhenCut, a1: protocol::Otherwise) -> protocol::Class { <protocol::Class>::new(a0, a1) }
fn f1920(a0: protocol::Class) -> &'static str { <protocol::Class>::name(a0) }
fn f1922(a0: protocol::Class) -> protocol::Class { <protocol::Class>::opposite(a0) }
fn f1924(a0: protocol::Class, a1: &lesson::Scenario) -> Option<&'static str> { <protocol::Class>::obstacle(a0, a1) }
fn f1926(a0: protocol::Class, a1: &lesson::Scenario) -> protocol::Class { <protocol::Class>::beside(a0, a1) }
fn f1928(a0: protocol::Class) -> String { <protocol::Class>::words(a0) }
fn f1930(a0: protocol::Class) -> String { <protocol::Class>::as_twin(a0) }
fn f1932(a0: protocol::Class, a1: &lesson::Scenario, a2: &[std::sync::Arc<lesson::Scenario>]) -> lesson::Scenario { <protocol::Class>::applied(a0, a1, a2) }
fn f1933() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + std::fmt::Display + Serialize>() {} is::<protocol::Class>(); }
fn f1934<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Class>(); }
fn f1935(it: protocol::Context) { let protocol::Context(v0) = it; let _: Option<std::sync::Arc<[u8]>> = v0; }
fn f1936() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Hash + Serialize>() {} is::<protocol::Context>(); }
fn f1937<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Context>(); }
fn f1938<P: protocol::Protocol>(it: protocol::Effect<P>) where P: 'static { match it {
    protocol::Effect::Send { to: v0, body: v1, after: v2 } => { let _: base::NodeId = v0; let _: P::Message = v1; let _: Option<base::PersistToken> = v2; }
    protocol::Effect::SetTimer { id: v0, span: v1 } => { let _: base::TimerId = v0; let _: base::TimeSpan = v1; }
    protocol::Effect::CancelTimer(v0) => { let _: base::TimerId = v0; }
    protocol::Effect::Persist { token: v0, change: v1 } => { let _: base::PersistToken = v0; let _: P::Change = v1; }
    protocol::Effect::Reply { request: v0, reply: v1, after: v2 } => { let _: base::RequestId = v0; let _: protocol::Reply = v1; let _: Option<base::PersistToken> = v2; }
    protocol::Effect::Await { wait: v0, request: v1, members: v2, need: v3 } => { let _: base::WaitId = v0; let _: Option<base::RequestId> = v1; let _: base::NodeSet = v2; let _: u8 = v3; }
    protocol::Effect::Answered { member: v0, through: v1 } => { let _: base::NodeId = v0; let _: base::WaitId = v1; }
    protocol::Effect::AnsweredOne { member: v0, wait: v1 } => { let _: base::NodeId = v0; let _: base::WaitId = v1; }
    protocol::Effect::Settle(v0) => { let _: base::WaitId = v0; }
    protocol::Effect::Note(v0) => { let _: P::Note = v0; }
} }
fn f1939<P: Debug + protocol::Protocol>() where P::Message: Debug, P::Change: Debug, P::Note: Debug { fn is<P: Debug + protocol::Protocol, It: Debug>() where P::Message: Debug, P::Change: Debug, P::Note: Debug {} is::<P, protocol::Effect<P>>(); }
fn f1940<P: protocol::Protocol>(it: protocol::Effects<P>) where P: 'static { let protocol::Effects { .. } = it; }
fn f1942<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: base::NodeId, a2: P::Message) { <protocol::Effects<P>>::send(a0, a1, a2) }
fn f1944<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: Option<base::PersistToken>, a2: base::NodeId, a3: P::Message) { <protocol::Effects<P>>::send_after(a0, a1, a2, a3) }
fn f1946<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: base::TimerId, a2: base::TimeSpan) { <protocol::Effects<P>>::set_timer(a0, a1, a2) }
fn f1948<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: base::TimerId, a2: base::SimDuration) { <protocol::Effects<P>>::set_timer_exactly(a0, a1, a2) }
fn f1950<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: base::TimerId) { <protocol::Effects<P>>::cancel_timer(a0, a1) }
fn f1952<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: base::PersistToken, a2: P::Change) { <protocol::Effects<P>>::persist(a0, a1, a2) }
fn f1954<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: base::RequestId, a2: protocol::Reply, a3: Option<base::PersistToken>) { <protocol::Effects<P>>::reply(a0, a1, a2, a3) }
fn f1956<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: base::WaitId, a2: Option<base::RequestId>, a3: base::NodeSet, a4: u8) { <protocol::Effects<P>>::wait(a0, a1, a2, a3, a4) }
fn f1958<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: base::NodeId, a2: base::WaitId) { <protocol::Effects<P>>::answered(a0, a1, a2) }
fn f1960<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: base::NodeId, a2: base::WaitId) { <protocol::Effects<P>>::answered_one(a0, a1, a2) }
fn f1962<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: base::WaitId) { <protocol::Effects<P>>::settle(a0, a1) }
fn f1964<P: protocol::Protocol>(a0: &mut protocol::Effects<P>, a1: P::Note) { <protocol::Effects<P>>::note(a0, a1) }
fn f1966<'this, P: protocol::Protocol>(a0: &'this mut protocol::Effects<P>) -> std::vec::Drain<'this, protocol::Effect<P>> { <protocol::Effects<P>>::drain(a0) }
fn f1968<'this, P: protocol::Protocol>(a0: &'this protocol::Effects<P>) -> &'this [protocol::Effect<P>] { <protocol::Effects<P>>::as_slice(a0) }
fn f1969<P: Debug + protocol::Protocol>() { fn is<P: Debug + protocol::Protocol, It: Debug>() {} is::<P, protocol::Effects<P>>(); }
fn f1970<P: protocol::Protocol>() { fn is<P: protocol::Protocol, It: Default>() {} is::<P, protocol::Effects<P>>(); }
fn f1971(it: protocol::Element) { match it {
    protocol::Element::Int(v0) => { let _: i64 = v0; }
    protocol::Element::Text(v0) => { let _: std::sync::Arc<str> = v0; }
    protocol::Element::Bytes(v0) => { let _: std::sync::Arc<[u8]> = v0; }
} }
fn f1972() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<protocol::Element>(); }
fn f1973<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Element>(); }
fn f1974<'h>() { fn is<'h, It: From<&'h protocol::Element>>() {} is::<check::HistoryValue<'h>>(); }
fn f1975() { fn is<It: From<&'static protocol::Element>>() {} is::<check::Datum>(); }
fn f1976<P: protocol::Protocol>(it: protocol::Input<P>) where P: 'static { match it {
    protocol::Input::Start(v0) => { let _: P::Durable = v0; }
    protocol::Input::Message { from: v0, body: v1 } => { let _: base::NodeId = v0; let _: P::Message = v1; }
    protocol::Input::Timer(v0) => { let _: base::TimerId = v0; }
    protocol::Input::Request(v0) => { let _: Box<protocol::Request> = v0; }
    protocol::Input::Persisted(v0) => { let _: base::PersistToken = v0; }
    protocol::Input::Order(v0) => { let _: protocol::Order = v0; }
    protocol::Input::Typed(v0) => { let _: protocol::Typing = v0; }
} }
fn f1977<P: Clone + protocol::Protocol>() where P::Durable: Clone, P::Message: Clone { fn is<P: Clone + protocol::Protocol, It: Clone>() where P::Durable: Clone, P::Message: Clone {} is::<P, protocol::Input<P>>(); }
fn f1978<P: Debug + protocol::Protocol>() where P::Durable: Debug, P::Message: Debug { fn is<P: Debug + protocol::Protocol, It: Debug>() where P::Durable: Debug, P::Message: Debug {} is::<P, protocol::Input<P>>(); }
fn f1979(it: protocol::Key) { let protocol::Key { .. } = it; }
fn f1981<'this>(a0: &'this protocol::Key) -> &'this std::sync::Arc<str> { <protocol::Key>::name(a0) }
fn f1983<'this>(a0: &'this protocol::Key) -> &'this [u8] { <protocol::Key>::as_bytes(a0) }
fn f1984() { fn is<It: Send + Sync + Clone + Debug + Eq + PartialEq + Hash + PartialOrd + Ord + From<std::sync::Arc<str>> + From<&'static str> + Serialize + std::fmt::Display>() {} is::<protocol::Key>(); }
fn f1985<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Key>(); }
fn f1986(it: protocol::Level) { match it {
    protocol::Level::Strong => { }
    protocol::Level::Fast => { }
} }
fn f1988() { let _: [(&str, protocol::Level, &str); 2] = <protocol::Level>::ALL; }
const fn f1990(a0: protocol::Level) -> &'static str { <protocol::Level>::word(a0) }
const fn f1992(a0: protocol::Level) -> &'static str { <protocol::Level>::meaning(a0) }
fn f1993() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<protocol::Level>(); }
fn f1994<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Level>(); }
fn f1995(it: protocol::LockAct) { match it {
    protocol::LockAct::Acquire => { }
    protocol::LockAct::KeepAlive(v0) => { let _: u64 = v0; }
    protocol::LockAct::Release(v0) => { let _: u64 = v0; }
    protocol::LockAct::Save(v0) => { let _: u64 = v0; }
    protocol::LockAct::Withdraw(v0) => { let _: u64 = v0; }
} }
fn f1997(a0: protocol::LockAct) -> Option<u64> { <protocol::LockAct>::token(a0) }
fn f1999(a0: protocol::LockAct, a1: u64) -> protocol::LockAct { <protocol::LockAct>::showing(a0, a1) }
fn f2001(a0: protocol::LockAct) -> &'static str { <protocol::LockAct>::word(a0) }
fn f2002() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Hash + Serialize>() {} is::<protocol::LockAct>(); }
fn f2003<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::LockAct>(); }
fn f2004(it: protocol::LockTerms) { let protocol::LockTerms { lease: v0, drift_bound_ppm: v1, are_independent: v2, storage: v3 } = it; let _: base::SimDuration = v0; let _: u32 = v1; let _: bool = v2; let _: protocol::StorageMode = v3; }
fn f2006(a0: &protocol::LockTerms) -> base::SimDuration { <protocol::LockTerms>::trusted(a0) }
fn f2008(a0: &protocol::LockTerms, a1: u8) -> Option<base::NodeId> { <protocol::LockTerms>::storage_of(a0, a1) }
fn f2009() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::LockTerms>(); }
fn f2010(it: protocol::Next) { match it {
    protocol::Next::Same => { }
    protocol::Next::Now(v0) => { let _: protocol::Value = v0; }
    protocol::Next::Gone => { }
} }
fn f2012(a0: protocol::Next, a1: &mut base::SharedMap<protocol::Key, protocol::Value>, a2: &protocol::Key) { <protocol::Next>::put(a0, a1, a2) }
fn f2013() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<protocol::Next>(); }
fn f2014(it: protocol::Observation) { let protocol::Observation { role: v0, epoch: v1, leader: v2, last_index: v3, commit_index: v4, applied_index: v5 } = it; let _: protocol::Role = v0; let _: u64 = v1; let _: Option<base::NodeId> = v2; let _: u64 = v3; let _: u64 = v4; let _: u64 = v5; }
fn f2015() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::Observation>(); }
fn f2016<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Observation>(); }
fn f2017(it: protocol::Operation) { let protocol::Operation { key: v0, update: v1 } = it; let _: protocol::Key = v0; let _: protocol::Update = v1; }
fn f2018() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Hash + Serialize + std::fmt::Display>() {} is::<protocol::Operation>(); }
fn f2019<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Operation>(); }
fn f2020(it: protocol::Order) { match it {
    protocol::Order::Transfer { to: v0 } => { let _: base::NodeId = v0; }
    protocol::Order::AddServer(v0) => { let _: base::NodeId = v0; }
    protocol::Order::AddLearner(v0) => { let _: base::NodeId = v0; }
    protocol::Order::RemoveServer(v0) => { let _: base::NodeId = v0; }
} }
fn f2022(a0: protocol::Order) -> base::NodeId { <protocol::Order>::node(a0) }
fn f2023() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize + std::fmt::Display>() {} is::<protocol::Order>(); }
fn f2024<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Order>(); }
fn f2025(it: protocol::Otherwise) { match it {
    protocol::Otherwise::Wait => { }
    protocol::Otherwise::BeFast => { }
} }
fn f2027(a0: protocol::Otherwise) -> &'static str { <protocol::Otherwise>::word(a0) }
fn f2029(a0: protocol::Otherwise) -> protocol::Otherwise { <protocol::Otherwise>::other(a0) }
fn f2031(a0: protocol::Otherwise) -> &'static str { <protocol::Otherwise>::sentence(a0) }
fn f2032() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::Otherwise>(); }
fn f2033<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Otherwise>(); }
struct T2034<It>(It);
impl<It> protocol::Protocol for T2034<It> where It: protocol::Protocol, Self: Clone + Debug + 'static {
    type Config = <It as protocol::Protocol>::Config;
    type Durable = <It as protocol::Protocol>::Durable;
    type Change = <It as protocol::Protocol>::Change;
    type Message = <It as protocol::Protocol>::Message;
    type Note = <It as protocol::Protocol>::Note;
    fn new(_: base::NodeId, _: base::NodeSet, _: &Self::Config) -> Self { loop {} }
    fn handle(self: &mut Self, _: base::LocalTime, _: protocol::Input<Self>, _: &mut protocol::Effects<Self>) { loop {} }
    fn preload(_: &mut Self::Durable, _: base::NodeSet, _: &[(protocol::Key, protocol::Value)]) { loop {} }
    fn renew(_: &mut Self::Durable, _: u8) { loop {} }
    fn write(_: &mut Self::Durable, _: Self::Change) { loop {} }
    fn observe(self: &Self) -> protocol::Observation { loop {} }
    fn values(self: &Self, _: &protocol::Key) -> Vec<protocol::Value> { loop {} }
    fn hints(self: &Self) -> u64 { loop {} }
    fn holds(self: &Self, _: &protocol::Key, _: &protocol::Value) -> bool { loop {} }
    fn keeps_pasts(_: &Self::Config) -> bool { loop {} }
    fn takes_order(_: protocol::Order) -> Option<base::NodeId> { loop {} }
    fn locks(_: &Self::Config) -> Option<protocol::LockTerms> { loop {} }
    fn files(_: &Self::Durable) -> Option<&protocol::storage::Files> { loop {} }
    fn is_heartbeat(_: &Self::Message) -> bool { loop {} }
    fn is_request(_: &Self::Message) -> bool { loop {} }
}
struct T2035<It>(It);
impl<It> protocol::Protocol for T2035<It> where It: protocol::Protocol, Self: Clone + Debug + 'static {
    type Config = <It as protocol::Protocol>::Config;
    type Durable = <It as protocol::Protocol>::Durable;
    type Change = <It as protocol::Protocol>::Change;
    type Message = <It as protocol::Protocol>::Message;
    type Note = <It as protocol::Protocol>::Note;
    fn new(_: base::NodeId, _: base::NodeSet, _: &Self::Config) -> Self { loop {} }
    fn handle(self: &mut Self, _: base::LocalTime, _: protocol::Input<Self>, _: &mut protocol::Effects<Self>) { loop {} }
    fn preload(_: &mut Self::Durable, _: base::NodeSet, _: &[(protocol::Key, protocol::Value)]) { loop {} }
    fn write(_: &mut Self::Durable, _: Self::Change) { loop {} }
    fn observe(self: &Self) -> protocol::Observation { loop {} }
    fn values(self: &Self, _: &protocol::Key) -> Vec<protocol::Value> { loop {} }
    fn is_heartbeat(_: &Self::Message) -> bool { loop {} }
}
fn f2036(it: protocol::Refusal) { match it {
    protocol::Refusal::NotLeader { hint: v0 } => { let _: Option<base::NodeId> = v0; }
    protocol::Refusal::Unsupported => { }
    protocol::Refusal::WrongType => { }
    protocol::Refusal::Unavailable => { }
    protocol::Refusal::Down => { }
    protocol::Refusal::OldToken { seen: v0 } => { let _: u64 = v0; }
} }
fn f2037() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<protocol::Refusal>(); }
fn f2038<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Refusal>(); }
fn f2039(it: protocol::Reply) { match it {
    protocol::Reply::Done { values: v0, context: v1, swapped: v2 } => { let _: Vec<protocol::Value> = v0; let _: protocol::Context = v1; let _: bool = v2; }
    protocol::Reply::Refused(v0) => { let _: protocol::Refusal = v0; }
    protocol::Reply::GaveUp => { }
} }
fn f2041() -> protocol::Reply { <protocol::Reply>::done() }
fn f2043(a0: Option<protocol::Value>) -> protocol::Reply { <protocol::Reply>::read(a0) }
fn f2044() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::Reply>(); }
fn f2045<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Reply>(); }
fn f2046(it: protocol::Request) { let protocol::Request { id: v0, operation: v1, session: v2, context: v3 } = it; let _: base::RequestId = v0; let _: protocol::Operation = v1; let _: Option<protocol::SessionStamp> = v2; let _: protocol::Context = v3; }
fn f2047() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::Request>(); }
fn f2048<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Request>(); }
fn f2049(it: protocol::Role) { match it {
    protocol::Role::Leader => { }
    protocol::Role::Candidate => { }
    protocol::Role::Follower => { }
    protocol::Role::Learner => { }
    protocol::Role::Replica => { }
} }
fn f2051() { let _: [(&str, protocol::Role, &str); 5] = <protocol::Role>::ALL; }
const fn f2053(a0: protocol::Role) -> &'static str { <protocol::Role>::word(a0) }
const fn f2055(a0: protocol::Role) -> &'static str { <protocol::Role>::meaning(a0) }
fn f2056() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<protocol::Role>(); }
fn f2057<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Role>(); }
fn f2058(it: protocol::SessionStamp) { let protocol::SessionStamp { client: v0, sequence: v1, outstanding_from: v2 } = it; let _: base::ClientId = v0; let _: u32 = v1; let _: u32 = v2; }
fn f2059() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<protocol::SessionStamp>(); }
fn f2060<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::SessionStamp>(); }
fn f2061(it: protocol::StorageMode) { match it {
    protocol::StorageMode::None => { }
    protocol::StorageMode::Trusts => { }
    protocol::StorageMode::Checks => { }
} }
fn f2062() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<protocol::StorageMode>(); }
fn f2063<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::StorageMode>(); }
fn f2064(it: protocol::Typing) { let protocol::Typing { key: v0, at: v1, remove: v2, insert: v3 } = it; let _: protocol::Key = v0; let _: u64 = v1; let _: u64 = v2; let _: String = v3; }
fn f2066() { let _: usize = <protocol::Typing>::LETTERS_MAX; }
fn f2067() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::Typing>(); }
fn f2068<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Typing>(); }
fn f2069(it: protocol::Update) { match it {
    protocol::Update::Read => { }
    protocol::Update::Write(v0) => { let _: protocol::Value = v0; }
    protocol::Update::CompareAndSet { expect: v0, value: v1 } => { let _: Option<protocol::Value> = v0; let _: protocol::Value = v1; }
    protocol::Update::Append(v0) => { let _: protocol::Element = v0; }
    protocol::Update::Add(v0) => { let _: i64 = v0; }
    protocol::Update::Delete => { }
    protocol::Update::Include(v0) => { let _: protocol::Element = v0; }
    protocol::Update::Exclude(v0) => { let _: protocol::Element = v0; }
    protocol::Update::ReadAt(v0) => { let _: protocol::Level = v0; }
    protocol::Update::Lock(v0) => { let _: protocol::LockAct = v0; }
} }
fn f2071(a0: &protocol::Update) -> bool { <protocol::Update>::is_read(a0) }
fn f2073(a0: &protocol::Update) -> Option<protocol::LockAct> { <protocol::Update>::lock(a0) }
fn f2075(a0: &protocol::Update) -> bool { <protocol::Update>::is_save(a0) }
fn f2077<'this>(a0: &'this protocol::Update) -> Option<&'this protocol::Value> { <protocol::Update>::written(a0) }
fn f2079(a0: &protocol::Update) -> &'static str { <protocol::Update>::word(a0) }
fn f2081(a0: &protocol::Update, a1: Option<&protocol::Value>) -> (protocol::Next, protocol::Reply) { <protocol::Update>::applied(a0, a1) }
fn f2082() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Hash + Serialize>() {} is::<protocol::Update>(); }
fn f2083<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Update>(); }
fn f2084(it: protocol::Value) { match it {
    protocol::Value::Int(v0) => { let _: i64 = v0; }
    protocol::Value::Text(v0) => { let _: std::sync::Arc<str> = v0; }
    protocol::Value::Bytes(v0) => { let _: std::sync::Arc<[u8]> = v0; }
    protocol::Value::List(v0) => { let _: Vec<protocol::Element> = v0; }
} }
fn f2086(a0: Option<&protocol::Value>, a1: &protocol::Element) -> Result<protocol::Value, protocol::Refusal> { <protocol::Value>::appended(a0, a1) }
fn f2087() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<protocol::Value>(); }
fn f2088<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::Value>(); }
fn f2089<'h>() { fn is<'h, It: From<&'h protocol::Value>>() {} is::<check::HistoryValue<'h>>(); }
fn f2090() { fn is<It: From<&'static protocol::Value>>() {} is::<check::Datum>(); }
fn f2091(it: protocol::WhenCut) { match it {
    protocol::WhenCut::Refuse => { }
    protocol::WhenCut::Answer => { }
} }
fn f2093(a0: protocol::WhenCut) -> &'static str { <protocol::WhenCut>::word(a0) }
fn f2095(a0: protocol::WhenCut) -> protocol::WhenCut { <protocol::WhenCut>::other(a0) }
fn f2097(a0: protocol::WhenCut) -> &'static str { <protocol::WhenCut>::sentence(a0) }
fn f2098() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::WhenCut>(); }
fn f2099<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::WhenCut>(); }
fn f2100(it: protocol::backup::Backup) { let protocol::backup::Backup { .. } = it; }
fn f2102(a0: &protocol::backup::Backup) -> base::NodeSet { <protocol::backup::Backup>::holders(a0) }
fn f2104(a0: &protocol::backup::Backup) -> bool { <protocol::backup::Backup>::is_arbiter(a0) }
fn f2106(a0: &protocol::backup::Backup) -> protocol::backup::Position { <protocol::backup::Backup>::compares(a0) }
fn f2108(a0: &protocol::backup::Backup) -> protocol::backup::Position { <protocol::backup::Backup>::end(a0) }
fn f2110(a0: &protocol::backup::Backup) -> bool { <protocol::backup::Backup>::may_stand(a0) }
fn f2112(a0: &protocol::backup::Backup, a1: &protocol::backup::Backup) -> bool { <protocol::backup::Backup>::would_grant(a0, a1) }
fn f2114(a0: &protocol::backup::Backup) -> base::NodeSet { <protocol::backup::Backup>::in_sync(a0) }
fn f2116(a0: &protocol::backup::Backup) -> Option<base::NodeSet> { <protocol::backup::Backup>::awaited(a0) }
fn f2118(a0: &protocol::backup::Backup, a1: base::Monotonic) -> protocol::backup::Lease { <protocol::backup::Backup>::lease(a0, a1) }
fn f2120(a0: &protocol::backup::Backup, a1: base::Monotonic) -> Option<(base::NodeId, base::SimDuration)> { <protocol::backup::Backup>::promised(a0, a1) }
fn f2122(a0: &protocol::backup::Backup) -> Option<base::NodeId> { <protocol::backup::Backup>::primary(a0) }
fn f2124<'this>(a0: &'this protocol::backup::Backup) -> &'this protocol::backup::Part { <protocol::backup::Backup>::part(a0) }
fn f2126<'this>(a0: &'this protocol::backup::Backup) -> Option<&'this protocol::backup::Leadership> { <protocol::backup::Backup>::leadership(a0) }
fn f2128(a0: &protocol::backup::Backup) -> base::NodeSet { <protocol::backup::Backup>::granters(a0) }
fn f2130(a0: &protocol::backup::Backup) -> bool { <protocol::backup::Backup>::is_member(a0) }
fn f2132(a0: &protocol::backup::Backup) -> u64 { <protocol::backup::Backup>::epoch(a0) }
fn f2134<'this>(a0: &'this protocol::backup::Backup) -> &'this base::SharedVec<protocol::backup::Entry> { <protocol::backup::Backup>::log(a0) }
fn f2136(a0: &protocol::backup::Backup) -> u64 { <protocol::backup::Backup>::durable(a0) }
fn f2138(a0: &protocol::backup::Backup) -> u64 { <protocol::backup::Backup>::confirmed(a0) }
fn f2140<'this>(a0: &'this protocol::backup::Backup) -> impl Iterator<Item = (&'this protocol::Key, &'this protocol::Value)> { <protocol::backup::Backup>::store(a0) }
fn f2142<'this>(a0: &'this protocol::backup::Backup) -> &'this protocol::backup::BackupConfig { <protocol::backup::Backup>::config(a0) }
fn f2144(a0: &protocol::backup::Backup) -> bool { <protocol::backup::Backup>::is_erased(a0) }
fn f2145() { fn is<It: Send + Sync + Clone + Debug + protocol::Protocol + check::Watched>() {} is::<protocol::backup::Backup>(); }
fn f2146() { fn is<It: check::Monitors<protocol::backup::Backup>>() {} is::<family::backup::monitors::Monitors>(); }
fn f2147(it: protocol::backup::BackupChange) { match it {
    protocol::backup::BackupChange::Append(v0) => { let _: Vec<protocol::backup::Entry> = v0; }
    protocol::backup::BackupChange::Cut { keep: v0 } => { let _: u64 = v0; }
    protocol::backup::BackupChange::Epoch { epoch: v0, holder: v1 } => { let _: u64 = v0; let _: base::NodeId = v1; }
    protocol::backup::BackupChange::InSync(v0) => { let _: protocol::backup::InSync = v0; }
    protocol::backup::BackupChange::Told(v0) => { let _: protocol::backup::Position = v0; }
} }
fn f2148() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::backup::BackupChange>(); }
fn f2149(it: protocol::backup::BackupConfig) { let protocol::backup::BackupConfig { copy_interval: v0, break_it: v1, wait_for_replica_count: v2, semi_sync_timeout: v3, reads: v4, session_wait: v5, failover: v6, failover_timeout: v7, witness: v8, lease_length: v9, drift_bound_ppm: v10, fencing: v11, least_in_touch: v12, in_touch_within: v13, shows_unconfirmed: v14, arbiters: v15, in_sync_within: v16, promotes_any_log: v17, keeps_data: v18 } = it; let _: base::SimDuration = v0; let _: protocol::backup::Breaks = v1; let _: u8 = v2; let _: Option<base::SimDuration> = v3; let _: protocol::backup::Reads = v4; let _: base::SimDuration = v5; let _: protocol::backup::Failover = v6; let _: base::TimeSpan = v7; let _: Option<u8> = v8; let _: base::SimDuration = v9; let _: u32 = v10; let _: bool = v11; let _: u8 = v12; let _: base::SimDuration = v13; let _: bool = v14; let _: u8 = v15; let _: Option<base::SimDuration> = v16; let _: bool = v17; let _: bool = v18; }
fn f2151(a0: &protocol::backup::BackupConfig, a1: protocol::backup::Break) -> bool { <protocol::backup::BackupConfig>::breaks(a0, a1) }
fn f2153(a0: &protocol::backup::BackupConfig) -> bool { <protocol::backup::BackupConfig>::has_failover(a0) }
fn f2155(a0: &protocol::backup::BackupConfig, a1: base::NodeSet) -> base::NodeSet { <protocol::backup::BackupConfig>::granters(a0, a1) }
fn f2157(a0: &protocol::backup::BackupConfig, a1: base::NodeSet) -> base::NodeSet { <protocol::backup::BackupConfig>::holders(a0, a1) }
fn f2159(a0: &protocol::backup::BackupConfig) -> bool { <protocol::backup::BackupConfig>::has_in_sync_set(a0) }
fn f2161(a0: &protocol::backup::BackupConfig) -> base::SimDuration { <protocol::backup::BackupConfig>::promise(a0) }
fn f2163(a0: &protocol::backup::BackupConfig, a1: u8) -> bool { <protocol::backup::BackupConfig>::keeps_confirmed(a0, a1) }
fn f2165(a0: &protocol::backup::BackupConfig, a1: u8) -> bool { <protocol::backup::BackupConfig>::loses_confirmed_when_cut(a0, a1) }
fn f2166() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default + protocol::settings::Settings + lesson::Configures>() {} is::<protocol::backup::BackupConfig>(); }
fn f2167<'de>() where protocol::backup::BackupConfig: Default { fn is<'de, It: Deserialize<'de>>() where protocol::backup::BackupConfig: Default {} is::<protocol::backup::BackupConfig>(); }
fn f2168(it: protocol::backup::BackupDurable) { let protocol::backup::BackupDurable { log: v0, is_founded: v1, epoch: v2, holder: v3, in_sync: v4, told: v5 } = it; let _: base::SharedVec<protocol::backup::Entry> = v0; let _: bool = v1; let _: u64 = v2; let _: Option<base::NodeId> = v3; let _: protocol::backup::InSync = v4; let _: protocol::backup::Position = v5; }
fn f2169() { fn is<It: Send + Sync + Clone + Debug + Default>() {} is::<protocol::backup::BackupDurable>(); }
fn f2170(it: protocol::backup::BackupMessage) { match it {
    protocol::backup::BackupMessage::Copy(v0) => { let _: protocol::backup::Copy = v0; }
    protocol::backup::BackupMessage::Have { epoch: v0, through: v1, sent_at: v2 } => { let _: u64 = v0; let _: u64 = v1; let _: base::Monotonic = v2; }
    protocol::backup::BackupMessage::Differs { epoch: v0, after: v1, sent_at: v2 } => { let _: u64 = v0; let _: u64 = v1; let _: base::Monotonic = v2; }
    protocol::backup::BackupMessage::Newer { epoch: v0 } => { let _: u64 = v0; }
    protocol::backup::BackupMessage::Stand(v0) => { let _: protocol::backup::Stand = v0; }
    protocol::backup::BackupMessage::Grant { epoch: v0, is_granted: v1, end: v2, known: v3 } => { let _: u64 = v0; let _: bool = v1; let _: protocol::backup::Position = v2; let _: u64 = v3; }
    protocol::backup::BackupMessage::TakeOver { epoch: v0 } => { let _: u64 = v0; }
    protocol::backup::BackupMessage::HandOver { epoch: v0 } => { let _: u64 = v0; }
    protocol::backup::BackupMessage::Knowing { set: v0, message: v1 } => { let _: protocol::backup::InSync = v0; let _: Box<protocol::backup::BackupMessage> = v1; }
} }
fn f2171() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::backup::BackupMessage>(); }
fn f2172<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::BackupMessage>(); }
fn f2173(it: protocol::backup::BackupNote) { match it {
    protocol::backup::BackupNote::Took { index: v0, epoch: v1, request: v2 } => { let _: u64 = v0; let _: u64 = v1; let _: base::RequestId = v2; }
    protocol::backup::BackupNote::Copied { first: v0, last: v1 } => { let _: u64 = v0; let _: u64 = v1; }
    protocol::backup::BackupNote::Erased => { }
    protocol::backup::BackupNote::Confirmed { index: v0 } => { let _: u64 = v0; }
    protocol::backup::BackupNote::GoesOnAlone { index: v0 } => { let _: u64 = v0; }
    protocol::backup::BackupNote::WaitsAgain => { }
    protocol::backup::BackupNote::NoLease { request: v0 } => { let _: base::RequestId = v0; }
    protocol::backup::BackupNote::LacksSeen { request: v0, seen: v1 } => { let _: base::RequestId = v0; let _: protocol::backup::Position = v1; }
    protocol::backup::BackupNote::Stands { epoch: v0 } => { let _: u64 = v0; }
    protocol::backup::BackupNote::Leads { epoch: v0, by: v1 } => { let _: u64 = v0; let _: base::NodeSet = v1; }
    protocol::backup::BackupNote::Opened { index: v0, epoch: v1 } => { let _: u64 = v0; let _: u64 = v1; }
    protocol::backup::BackupNote::SteppedDown { epoch: v0, primary: v1 } => { let _: u64 = v0; let _: Option<base::NodeId> = v1; }
    protocol::backup::BackupNote::Follows { epoch: v0, primary: v1 } => { let _: u64 = v0; let _: base::NodeId = v1; }
    protocol::backup::BackupNote::Granted { candidate: v0, epoch: v1 } => { let _: base::NodeId = v0; let _: u64 = v1; }
    protocol::backup::BackupNote::GrantRefused { candidate: v0, epoch: v1, why: v2 } => { let _: base::NodeId = v0; let _: u64 = v1; let _: protocol::backup::grant::GrantRefusal = v2; }
    protocol::backup::BackupNote::Cut { first: v0, last: v1, confirmed: v2 } => { let _: u64 = v0; let _: u64 = v1; let _: u64 = v2; }
    protocol::backup::BackupNote::HandsOver { to: v0 } => { let _: base::NodeId = v0; }
    protocol::backup::BackupNote::HandOverFailed { to: v0 } => { let _: base::NodeId = v0; }
    protocol::backup::BackupNote::OrderRefused { order: v0, why: v1 } => { let _: protocol::Order = v0; let _: protocol::raft::OrderRefusal = v1; }
    protocol::backup::BackupNote::OutOfTouch { request: v0 } => { let _: base::RequestId = v0; }
    protocol::backup::BackupNote::InSync { nodes: v0 } => { let _: base::NodeSet = v0; }
    protocol::backup::BackupNote::StartedEmpty => { }
} }
fn f2174() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::backup::BackupNote>(); }
fn f2175<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::BackupNote>(); }
fn f2176(it: protocol::backup::Break) { match it {
    protocol::backup::Break::AnswerBeforePersisting => { }
    protocol::backup::Break::CopyBeforePersisting => { }
    protocol::backup::Break::AcknowledgeBeforePersisting => { }
    protocol::backup::Break::GoOnWithoutLease => { }
    protocol::backup::Break::GrantDuringLease => { }
    protocol::backup::Break::TakeEpochUngranted => { }
    protocol::backup::Break::PromoteAnyLog => { }
    protocol::backup::Break::AcceptOlderEpochs => { }
    protocol::backup::Break::ShrinkUnasked => { }
} }
fn f2178() { let _: [protocol::backup::Break; 9] = <protocol::backup::Break>::ALL; }
const fn f2180(a0: protocol::backup::Break) -> &'static str { <protocol::backup::Break>::name(a0) }
const fn f2182(a0: protocol::backup::Break) -> &'static str { <protocol::backup::Break>::effect(a0) }
fn f2184(a0: &str) -> Option<protocol::backup::Break> { <protocol::backup::Break>::named(a0) }
fn f2185() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize + std::fmt::Display>() {} is::<protocol::backup::Break>(); }
fn f2186<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::Break>(); }
fn f2187() { fn is<It: FromIterator<protocol::backup::Break> + From<protocol::backup::Break>>() {} is::<protocol::backup::Breaks>(); }
fn f2188(it: protocol::backup::Breaks) { let protocol::backup::Breaks { .. } = it; }
fn f2190() { let _: protocol::backup::Breaks = <protocol::backup::Breaks>::NONE; }
fn f2192(a0: protocol::backup::Breaks, a1: protocol::backup::Break) -> protocol::backup::Breaks { <protocol::backup::Breaks>::with(a0, a1) }
fn f2194(a0: protocol::backup::Breaks, a1: protocol::backup::Break, a2: bool) -> protocol::backup::Breaks { <protocol::backup::Breaks>::switched(a0, a1, a2) }
fn f2196(a0: protocol::backup::Breaks, a1: protocol::backup::Break) -> bool { <protocol::backup::Breaks>::contains(a0, a1) }
fn f2198(a0: protocol::backup::Breaks) -> bool { <protocol::backup::Breaks>::is_empty(a0) }
fn f2200(a0: protocol::backup::Breaks) -> impl Iterator<Item = protocol::backup::Break> { <protocol::backup::Breaks>::iter(a0) }
fn f2201() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + FromIterator<protocol::backup::Break> + From<protocol::backup::Break> + std::fmt::Display + Serialize>() {} is::<protocol::backup::Breaks>(); }
fn f2202<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::Breaks>(); }
fn f2204() { let _: base::TimerId = protocol::backup::COPY_TIMER; }
fn f2206() { let _: u8 = protocol::backup::COPY_WAIT; }
fn f2207(it: protocol::backup::Candidacy) { let protocol::backup::Candidacy { epoch: v0, by: v1, .. } = it; let _: u64 = v0; let _: base::NodeSet = v1; }
fn f2208() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::backup::Candidacy>(); }
fn f2209(it: protocol::backup::Content) { match it {
    protocol::backup::Content::Opening => { }
    protocol::backup::Content::Data(v0) => { let _: Vec<(protocol::Key, protocol::Value)> = v0; }
    protocol::backup::Content::Operation(v0) => { let _: protocol::Operation = v0; }
} }
fn f2210() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::backup::Content>(); }
fn f2211<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::Content>(); }
fn f2212(it: protocol::backup::Copied) { let protocol::backup::Copied { node: v0, known: v1, acknowledged: v2, holds: v3, .. } = it; let _: base::NodeId = v0; let _: u64 = v1; let _: Option<base::Monotonic> = v2; let _: bool = v3; }
fn f2213() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::backup::Copied>(); }
fn f2214(it: protocol::backup::Copy) { let protocol::backup::Copy { epoch: v0, after: v1, previous: v2, entries: v3, confirmed: v4, sent_at: v5 } = it; let _: u64 = v0; let _: u64 = v1; let _: u64 = v2; let _: Vec<protocol::backup::Entry> = v3; let _: u64 = v4; let _: base::Monotonic = v5; }
fn f2215() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::backup::Copy>(); }
fn f2216<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::Copy>(); }
fn f2217(it: protocol::backup::Entry) { let protocol::backup::Entry { epoch: v0, content: v1, request: v2 } = it; let _: u64 = v0; let _: protocol::backup::Content = v1; let _: Option<base::RequestId> = v2; }
fn f2219(a0: &protocol::backup::Entry, a1: &protocol::Key, a2: &protocol::Value) -> bool { <protocol::backup::Entry>::writes(a0, a1, a2) }
fn f2221<'this>(a0: &'this protocol::backup::Entry) -> Option<&'this protocol::Update> { <protocol::backup::Entry>::update(a0) }
fn f2222() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::backup::Entry>(); }
fn f2223<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::Entry>(); }
fn f2224(it: protocol::backup::Failover) { match it {
    protocol::backup::Failover::Off => { }
    protocol::backup::Failover::Manual => { }
    protocol::backup::Failover::Automatic => { }
} }
fn f2225() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::backup::Failover>(); }
fn f2226<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::Failover>(); }
fn f2227(it: protocol::backup::Following) { let protocol::backup::Following { primary: v0, epoch: v1, .. } = it; let _: Option<base::NodeId> = v0; let _: u64 = v1; }
fn f2228() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<protocol::backup::Following>(); }
fn f2230() { let _: u8 = protocol::backup::GRANT_WAIT; }
fn f2232() { let _: base::TimerId = protocol::backup::HAND_OVER_TIMER; }
fn f2233(it: protocol::backup::InSync) { let protocol::backup::InSync { epoch: v0, number: v1, nodes: v2 } = it; let _: u64 = v0; let _: u64 = v1; let _: base::NodeSet = v2; }
fn f2234() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::backup::InSync>(); }
fn f2235<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::InSync>(); }
fn f2236(it: protocol::backup::Leadership) { let protocol::backup::Leadership { .. } = it; }
fn f2238<'this>(a0: &'this protocol::backup::Leadership) -> &'this [protocol::backup::Copied] { <protocol::backup::Leadership>::backups(a0) }
fn f2240(a0: &protocol::backup::Leadership) -> bool { <protocol::backup::Leadership>::is_alone(a0) }
fn f2242(a0: &protocol::backup::Leadership) -> Option<base::NodeId> { <protocol::backup::Leadership>::successor(a0) }
fn f2244(a0: &protocol::backup::Leadership) -> usize { <protocol::backup::Leadership>::waiting(a0) }
fn f2245() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::backup::Leadership>(); }
fn f2246(it: protocol::backup::Lease) { match it {
    protocol::backup::Lease::NotNeeded => { }
    protocol::backup::Lease::Until(v0) => { let _: base::Monotonic = v0; }
    protocol::backup::Lease::Expired => { }
    protocol::backup::Lease::None => { }
} }
fn f2247() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::backup::Lease>(); }
fn f2248(it: protocol::backup::Part) { match it {
    protocol::backup::Part::Backup(v0) => { let _: protocol::backup::Following = v0; }
    protocol::backup::Part::Candidate(v0) => { let _: protocol::backup::Candidacy = v0; }
    protocol::backup::Part::Primary(v0) => { let _: protocol::backup::Leadership = v0; }
} }
fn f2249() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::backup::Part>(); }
fn f2250(it: protocol::backup::Position) { let protocol::backup::Position { epoch: v0, index: v1 } = it; let _: u64 = v0; let _: u64 = v1; }
fn f2251() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::backup::Position>(); }
fn f2252<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::Position>(); }
fn f2253(it: protocol::backup::Reads) { match it {
    protocol::backup::Reads::AnyCopy => { }
    protocol::backup::Reads::Primary => { }
    protocol::backup::Reads::SessionToken => { }
} }
fn f2254() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::backup::Reads>(); }
fn f2255<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::Reads>(); }
fn f2257() { let _: base::TimerId = protocol::backup::SESSION_TIMER; }
fn f2259() { let _: base::TimerId = protocol::backup::STAND_TIMER; }
fn f2261() { let _: base::TimerId = protocol::backup::SYNC_TIMER; }
fn f2262(it: protocol::backup::Stand) { let protocol::backup::Stand { epoch: v0, end: v1, released: v2 } = it; let _: u64 = v0; let _: protocol::backup::Position = v1; let _: Option<u64> = v2; }
fn f2263() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::backup::Stand>(); }
fn f2264<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::Stand>(); }
fn f2265(it: protocol::backup::grant::GrantRefusal) { match it {
    protocol::backup::grant::GrantRefusal::OldEpoch { known: v0 } => { let _: u64 = v0; }
    protocol::backup::grant::GrantRefusal::Lease { of: v0, left: v1 } => { let _: base::NodeId = v0; let _: base::SimDuration = v1; }
    protocol::backup::grant::GrantRefusal::LogBehind { theirs: v0, own: v1 } => { let _: protocol::backup::Position = v0; let _: protocol::backup::Position = v1; }
    protocol::backup::grant::GrantRefusal::Erased => { }
    protocol::backup::grant::GrantRefusal::NotInSync => { }
} }
fn f2266() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::backup::grant::GrantRefusal>(); }
fn f2267<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::backup::grant::GrantRefusal>(); }
fn f2268(it: protocol::backup::grant::Granter) { let protocol::backup::grant::Granter { remembers: v0, epoch: v1, end: v2, bound: v3 } = it; let _: bool = v0; let _: u64 = v1; let _: protocol::backup::Position = v2; let _: Option<(base::NodeId, base::SimDuration)> = v3; }
fn f2269() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::backup::grant::Granter>(); }
fn f2271(a0: &protocol::backup::grant::Granter, a1: base::NodeId, a2: &protocol::backup::Stand) -> Option<protocol::backup::grant::GrantRefusal> { protocol::backup::grant::refusal(a0, a1, a2) }
fn f2272(it: protocol::clocked::Body) { match it {
    protocol::clocked::Body::Raft { group: v0, message: v1, closed: v2 } => { let _: protocol::clocked::GroupId = v0; let _: protocol::raft::RaftMessage = v1; let _: Option<protocol::clocked::Closed> = v2; }
    protocol::clocked::Body::Read(v0) => { let _: protocol::clocked::Read = v0; }
    protocol::clocked::Body::Uncertain(v0) => { let _: protocol::clocked::Read = v0; }
    protocol::clocked::Body::Answer { request: v0, reply: v1 } => { let _: base::RequestId = v0; let _: protocol::Reply = v1; }
    protocol::clocked::Body::AskTime { asked_at: v0 } => { let _: base::Monotonic = v0; }
    protocol::clocked::Body::Time { asked_at: v0, wall: v1 } => { let _: base::Monotonic = v0; let _: base::Wall = v1; }
} }
fn f2273() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::Body>(); }
fn f2274<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::Body>(); }
fn f2275(it: protocol::clocked::Break) { match it {
    protocol::clocked::Break::NoCommitWait => { }
    protocol::clocked::Break::ShowDuringWait => { }
    protocol::clocked::Break::IgnoreDrift => { }
    protocol::clocked::Break::IgnoreOldLease => { }
    protocol::clocked::Break::ReadBeforeSafeTime => { }
    protocol::clocked::Break::IgnoreUncertainty => { }
} }
fn f2277() { let _: [protocol::clocked::Break; 6] = <protocol::clocked::Break>::ALL; }
const fn f2279(a0: protocol::clocked::Break) -> &'static str { <protocol::clocked::Break>::name(a0) }
const fn f2281(a0: protocol::clocked::Break) -> &'static str { <protocol::clocked::Break>::effect(a0) }
fn f2283(a0: &str) -> Option<protocol::clocked::Break> { <protocol::clocked::Break>::named(a0) }
fn f2284() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize + std::fmt::Display>() {} is::<protocol::clocked::Break>(); }
fn f2285<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::Break>(); }
fn f2286() { fn is<It: FromIterator<protocol::clocked::Break> + From<protocol::clocked::Break>>() {} is::<protocol::clocked::Breaks>(); }
fn f2287(it: protocol::clocked::Breaks) { let protocol::clocked::Breaks { .. } = it; }
fn f2289() { let _: protocol::clocked::Breaks = <protocol::clocked::Breaks>::NONE; }
fn f2291(a0: protocol::clocked::Breaks, a1: protocol::clocked::Break) -> protocol::clocked::Breaks { <protocol::clocked::Breaks>::with(a0, a1) }
fn f2293(a0: protocol::clocked::Breaks, a1: protocol::clocked::Break, a2: bool) -> protocol::clocked::Breaks { <protocol::clocked::Breaks>::switched(a0, a1, a2) }
fn f2295(a0: protocol::clocked::Breaks, a1: protocol::clocked::Break) -> bool { <protocol::clocked::Breaks>::contains(a0, a1) }
fn f2297(a0: protocol::clocked::Breaks) -> bool { <protocol::clocked::Breaks>::is_empty(a0) }
fn f2299(a0: protocol::clocked::Breaks) -> impl Iterator<Item = protocol::clocked::Break> { <protocol::clocked::Breaks>::iter(a0) }
fn f2300() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + FromIterator<protocol::clocked::Break> + From<protocol::clocked::Break> + std::fmt::Display + Serialize>() {} is::<protocol::clocked::Breaks>(); }
fn f2301<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::Breaks>(); }
fn f2303() { let _: base::TimerId = protocol::clocked::CLOCK_TIMER; }
fn f2304(it: protocol::clocked::Clocked) { let protocol::clocked::Clocked { .. } = it; }
fn f2306(a0: &protocol::clocked::Clocked, a1: &protocol::clocked::Group, a2: base::LocalTime) -> Option<protocol::clocked::Stamp> { <protocol::clocked::Clocked>::lease(a0, a1, a2) }
fn f2308(a0: &protocol::clocked::Clocked, a1: base::LocalTime) -> Option<protocol::clocked::Interval> { <protocol::clocked::Clocked>::interval(a0, a1) }
fn f2310(a0: &protocol::clocked::Clocked) -> Option<base::NodeId> { <protocol::clocked::Clocked>::master(a0) }
fn f2312<'this>(a0: &'this protocol::clocked::Clocked) -> &'this protocol::clocked::ClockedConfig { <protocol::clocked::Clocked>::config(a0) }
fn f2314<'this>(a0: &'this protocol::clocked::Clocked) -> &'this [protocol::clocked::Group] { <protocol::clocked::Clocked>::groups(a0) }
fn f2316<'this>(a0: &'this protocol::clocked::Clocked, a1: &protocol::Key) -> &'this protocol::clocked::Group { <protocol::clocked::Clocked>::group(a0, a1) }
fn f2318(a0: &protocol::clocked::Clocked) -> bool { <protocol::clocked::Clocked>::has_stopped(a0) }
fn f2320<'this>(a0: &'this protocol::clocked::Clocked) -> Option<&'this (protocol::clocked::Write, base::SimDuration)> { <protocol::clocked::Clocked>::last_confirmed(a0) }
fn f2322<'this>(a0: &'this protocol::clocked::Clocked) -> Option<&'this protocol::clocked::Read> { <protocol::clocked::Clocked>::last_read(a0) }
fn f2323() { fn is<It: Send + Sync + Clone + Debug + protocol::Protocol + check::Watched>() {} is::<protocol::clocked::Clocked>(); }
fn f2324() { fn is<It: check::Monitors<protocol::clocked::Clocked>>() {} is::<family::clocked::monitors::Monitors>(); }
fn f2325(it: protocol::clocked::ClockedConfig) { let protocol::clocked::ClockedConfig { groups: v0, clocks: v1, bound: v2, sync_interval: v3, drift_bound_ppm: v4, compare_interval: v5, reads: v6, read_age: v7, lease_length: v8, election_timeout: v9, heartbeat_interval: v10, break_it: v11 } = it; let _: u8 = v0; let _: protocol::clocked::Clocks = v1; let _: base::SimDuration = v2; let _: Option<base::SimDuration> = v3; let _: u32 = v4; let _: Option<base::SimDuration> = v5; let _: protocol::clocked::Reads = v6; let _: base::SimDuration = v7; let _: base::SimDuration = v8; let _: base::TimeSpan = v9; let _: base::SimDuration = v10; let _: protocol::clocked::Breaks = v11; }
fn f2327(a0: &protocol::clocked::ClockedConfig, a1: protocol::clocked::Break) -> bool { <protocol::clocked::ClockedConfig>::breaks(a0, a1) }
fn f2329(a0: &protocol::clocked::ClockedConfig) -> bool { <protocol::clocked::ClockedConfig>::is_hybrid(a0) }
fn f2331(a0: &protocol::clocked::ClockedConfig) -> bool { <protocol::clocked::ClockedConfig>::has_commit_wait(a0) }
fn f2333(a0: &protocol::clocked::ClockedConfig) -> bool { <protocol::clocked::ClockedConfig>::has_master(a0) }
fn f2335(a0: &protocol::clocked::ClockedConfig, a1: &protocol::Key) -> usize { <protocol::clocked::ClockedConfig>::group_of(a0, a1) }
fn f2336() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default + protocol::settings::Settings + lesson::Configures>() {} is::<protocol::clocked::ClockedConfig>(); }
fn f2337<'de>() where protocol::clocked::ClockedConfig: Default { fn is<'de, It: Deserialize<'de>>() where protocol::clocked::ClockedConfig: Default {} is::<protocol::clocked::ClockedConfig>(); }
fn f2338(it: protocol::clocked::ClockedMessage) { let protocol::clocked::ClockedMessage { clock: v0, body: v1 } = it; let _: Option<protocol::clocked::Stamp> = v0; let _: protocol::clocked::Body = v1; }
fn f2339() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::ClockedMessage>(); }
fn f2340<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::ClockedMessage>(); }
fn f2341(it: protocol::clocked::ClockedNote) { match it {
    protocol::clocked::ClockedNote::Raft { group: v0, note: v1 } => { let _: protocol::clocked::GroupId = v0; let _: protocol::raft::RaftNote = v1; }
    protocol::clocked::ClockedNote::Stamped { request: v0, key: v1, term: v2, stamp: v3 } => { let _: base::RequestId = v0; let _: protocol::Key = v1; let _: protocol::raft::Term = v2; let _: protocol::clocked::Stamp = v3; }
    protocol::clocked::ClockedNote::Waits { request: v0, left: v1 } => { let _: base::RequestId = v0; let _: base::SimDuration = v1; }
    protocol::clocked::ClockedNote::Confirmed { request: v0, key: v1, stamp: v2, copying: v3, took: v4 } => { let _: base::RequestId = v0; let _: protocol::Key = v1; let _: protocol::clocked::Stamp = v2; let _: base::SimDuration = v3; let _: base::SimDuration = v4; }
    protocol::clocked::ClockedNote::Served { read: v0, version: v1, value: v2, term: v3 } => { let _: protocol::clocked::Read = v0; let _: protocol::clocked::Stamp = v1; let _: Option<protocol::Value> = v2; let _: Option<protocol::raft::Term> = v3; }
    protocol::clocked::ClockedNote::Restarts { request: v0, from: v1, to: v2 } => { let _: base::RequestId = v0; let _: protocol::clocked::Stamp = v1; let _: protocol::clocked::Stamp = v2; }
    protocol::clocked::ClockedNote::Behind { request: v0, stamp: v1 } => { let _: base::RequestId = v0; let _: protocol::clocked::Stamp = v1; }
    protocol::clocked::ClockedNote::Leased { group: v0, until: v1 } => { let _: protocol::clocked::GroupId = v0; let _: protocol::clocked::Stamp = v1; }
    protocol::clocked::ClockedNote::NoLease { request: v0 } => { let _: base::RequestId = v0; }
    protocol::clocked::ClockedNote::TooFarAhead { request: v0 } => { let _: base::RequestId = v0; }
    protocol::clocked::ClockedNote::Synchronised { before: v0, after: v1 } => { let _: Option<base::SimDuration> = v0; let _: base::SimDuration = v1; }
    protocol::clocked::ClockedNote::Stops { far: v0 } => { let _: base::NodeSet = v0; }
} }
fn f2342() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::ClockedNote>(); }
fn f2343<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::ClockedNote>(); }
fn f2344(it: protocol::clocked::Clocks) { match it {
    protocol::clocked::Clocks::Intervals => { }
    protocol::clocked::Clocks::Hybrid => { }
} }
fn f2345() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::Clocks>(); }
fn f2346<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::Clocks>(); }
fn f2347(it: protocol::clocked::Closed) { let protocol::clocked::Closed { index: v0, stamp: v1 } = it; let _: protocol::raft::Index = v0; let _: protocol::clocked::Stamp = v1; }
fn f2348() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::Closed>(); }
fn f2349<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::Closed>(); }
fn f2351() { let _: protocol::clocked::Stamp = protocol::clocked::DAWN; }
fn f2352(it: protocol::clocked::Group) { let protocol::clocked::Group { .. } = it; }
fn f2354(a0: &protocol::clocked::Group) -> protocol::clocked::GroupId { <protocol::clocked::Group>::id(a0) }
fn f2356<'this>(a0: &'this protocol::clocked::Group) -> &'this protocol::raft::Raft { <protocol::clocked::Group>::raft(a0) }
fn f2358(a0: &protocol::clocked::Group) -> bool { <protocol::clocked::Group>::leads(a0) }
fn f2360(a0: &protocol::clocked::Group) -> protocol::clocked::Stamp { <protocol::clocked::Group>::safe_time(a0) }
fn f2362<'this>(a0: &'this protocol::clocked::Group) -> &'this [protocol::clocked::Write] { <protocol::clocked::Group>::writes(a0) }
fn f2364<'this>(a0: &'this protocol::clocked::Group, a1: &protocol::Key, a2: protocol::clocked::Stamp) -> (protocol::clocked::Stamp, Option<&'this protocol::Value>) { <protocol::clocked::Group>::version(a0, a1, a2) }
fn f2366(a0: &protocol::clocked::Group) -> Option<protocol::clocked::Stamp> { <protocol::clocked::Group>::inherited(a0) }
fn f2367() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::clocked::Group>(); }
fn f2368(it: protocol::clocked::GroupId) { let protocol::clocked::GroupId(v0) = it; let _: u8 = v0; }
fn f2370(a0: protocol::clocked::GroupId) -> usize { <protocol::clocked::GroupId>::slot(a0) }
fn f2372(a0: protocol::clocked::GroupId) -> bool { <protocol::clocked::GroupId>::is_only(a0) }
fn f2373() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::GroupId>(); }
fn f2374<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::GroupId>(); }
fn f2375(it: protocol::clocked::Interval) { let protocol::clocked::Interval { earliest: v0, latest: v1 } = it; let _: base::Wall = v0; let _: base::Wall = v1; }
fn f2377(a0: protocol::clocked::Interval) -> base::SimDuration { <protocol::clocked::Interval>::width(a0) }
fn f2378() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::Interval>(); }
fn f2379<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::Interval>(); }
fn f2380(it: protocol::clocked::Item) { match it {
    protocol::clocked::Item::Write { request: v0, stamp: v1, operation: v2 } => { let _: base::RequestId = v0; let _: protocol::clocked::Stamp = v1; let _: protocol::Operation = v2; }
    protocol::clocked::Item::Lease { until: v0 } => { let _: protocol::clocked::Stamp = v0; }
} }
fn f2382(a0: &protocol::raft::Entry) -> Option<protocol::clocked::Item> { <protocol::clocked::Item>::of(a0) }
fn f2383() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::Item>(); }
fn f2384<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::Item>(); }
fn f2386() { let _: u8 = protocol::clocked::MOST_GROUPS; }
fn f2387(it: protocol::clocked::Read) { let protocol::clocked::Read { request: v0, key: v1, stamp: v2, limit: v3, is_now: v4 } = it; let _: base::RequestId = v0; let _: protocol::Key = v1; let _: protocol::clocked::Stamp = v2; let _: protocol::clocked::Stamp = v3; let _: bool = v4; }
fn f2388() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::Read>(); }
fn f2389<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::Read>(); }
fn f2390(it: protocol::clocked::Reads) { match it {
    protocol::clocked::Reads::Now => { }
    protocol::clocked::Reads::Past => { }
} }
fn f2391() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<protocol::clocked::Reads>(); }
fn f2392<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::clocked::Reads>(); }
fn f2394() { let _: u8 = protocol::clocked::TIMERS_OF_GROUP; }
fn f2395(it: protocol::clocked::Told) { let protocol::clocked::Told(v0) = it; let _: protocol::clocked::Stamp = v0; }
fn f2396() { fn is<It: Send + Sync + Clone + Copy + Debug + std::fmt::Display>() {} is::<protocol::clocked::Told>(); }
fn f2397(it: protocol::clocked::Versions) { let protocol::clocked::Versions { .. } = it; }
fn f2399<'a>(a0: &'a protocol::clocked::Versions, a1: &protocol::Key, a2: protocol::clocked::Stamp, a3: Option<&'a protocol::Value>) -> (protocol::clocked::Stamp, Option<&'a protocol::Value>) { <protocol::clocked::Versions>::at(a0, a1, a2, a3) }
fn f2401(a0: &mut protocol::clocked::Versions, a1: (&protocol::Key, &protocol::Update), a2: protocol::clocked::Stamp, a3: Option<&protocol::Value>) -> protocol::Reply { <protocol::clocked::Versions>::write(a0, a1, a2, a3) }
fn f2402() { fn is<It: Send + Sync + Clone + Debug + Default>() {} is::<protocol::clocked::Versions>(); }
fn f2404() { let _: base::TimerId = protocol::clocked::WAIT_TIMER; }
fn f2405(it: protocol::clocked::Write) { let protocol::clocked::Write { request: v0, key: v1, stamp: v2, stamped_at: v3, .. } = it; let _: base::RequestId = v0; let _: protocol::Key = v1; let _: protocol::clocked::Stamp = v2; let _: base::Monotonic = v3; }
fn f2407(a0: &protocol::clocked::Write) -> bool { <protocol::clocked::Write>::is_copied(a0) }
fn f2408() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<protocol::clocked::Write>(); }
fn f2410() { let _: base::TimerId = protocol::leaderless::ANTI_ENTROPY_TIMER; }
fn f2411(it: protocol::leaderless::AntiEntropy) { let protocol::leaderless::AntiEntropy { interval: v0, bytes_per_second: v1, depth: v2 } = it; let _: base::SimDuration = v0; let _: u32 = v1; let _: u8 = v2; }
fn f2413() { let _: u8 = <protocol::leaderless::AntiEntropy>::DEPTH_MAX; }
fn f2414() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default>() {} is::<protocol::leaderless::AntiEntropy>(); }
fn f2415<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::AntiEntropy>(); }
fn f2416(it: protocol::leaderless::Beat) { let protocol::leaderless::Beat { start: v0, count: v1 } = it; let _: u64 = v0; let _: u64 = v1; }
fn f2417() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::leaderless::Beat>(); }
fn f2418<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Beat>(); }
fn f2419(it: protocol::leaderless::Break) { match it {
    protocol::leaderless::Break::AnswerBeforeQuorum => { }
    protocol::leaderless::Break::AcknowledgeBeforePersisting => { }
    protocol::leaderless::Break::AnswerBeforeWriteBack => { }
    protocol::leaderless::Break::ServerVersionVectors => { }
    protocol::leaderless::Break::SharedActor => { }
    protocol::leaderless::Break::LastArrivalWins => { }
    protocol::leaderless::Break::RepairOverwrites => { }
    protocol::leaderless::Break::TombstoneWithoutGrace => { }
    protocol::leaderless::Break::HintDroppedOnRestart => { }
    protocol::leaderless::Break::ForgetHintWhenSent => { }
    protocol::leaderless::Break::TreeWithoutTombstones => { }
    protocol::leaderless::Break::NameBeforePersisting => { }
    protocol::leaderless::Break::HintToAnyone => { }
    protocol::leaderless::Break::AnswerAfterErasure => { }
    protocol::leaderless::Break::WriteAtAnyReplica => { }
} }
fn f2421() { let _: [protocol::leaderless::Break; 15] = <protocol::leaderless::Break>::ALL; }
const fn f2423(a0: protocol::leaderless::Break) -> &'static str { <protocol::leaderless::Break>::name(a0) }
const fn f2425(a0: protocol::leaderless::Break) -> &'static str { <protocol::leaderless::Break>::effect(a0) }
fn f2427(a0: &str) -> Option<protocol::leaderless::Break> { <protocol::leaderless::Break>::named(a0) }
fn f2428() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize + std::fmt::Display>() {} is::<protocol::leaderless::Break>(); }
fn f2429<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Break>(); }
fn f2430() { fn is<It: FromIterator<protocol::leaderless::Break> + From<protocol::leaderless::Break>>() {} is::<protocol::leaderless::Breaks>(); }
fn f2431(it: protocol::leaderless::Breaks) { let protocol::leaderless::Breaks { .. } = it; }
fn f2433() { let _: protocol::leaderless::Breaks = <protocol::leaderless::Breaks>::NONE; }
fn f2435(a0: protocol::leaderless::Breaks, a1: protocol::leaderless::Break) -> protocol::leaderless::Breaks { <protocol::leaderless::Breaks>::with(a0, a1) }
fn f2437(a0: protocol::leaderless::Breaks, a1: protocol::leaderless::Break, a2: bool) -> protocol::leaderless::Breaks { <protocol::leaderless::Breaks>::switched(a0, a1, a2) }
fn f2439(a0: protocol::leaderless::Breaks, a1: protocol::leaderless::Break) -> bool { <protocol::leaderless::Breaks>::contains(a0, a1) }
fn f2441(a0: protocol::leaderless::Breaks) -> bool { <protocol::leaderless::Breaks>::is_empty(a0) }
fn f2443(a0: protocol::leaderless::Breaks) -> impl Iterator<Item = protocol::leaderless::Break> { <protocol::leaderless::Breaks>::iter(a0) }
fn f2444() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + FromIterator<protocol::leaderless::Break> + From<protocol::leaderless::Break> + std::fmt::Display + Serialize>() {} is::<protocol::leaderless::Breaks>(); }
fn f2445<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Breaks>(); }
fn f2447() { let _: base::TimerId = protocol::leaderless::CATCH_UP_TIMER; }
fn f2449() { let _: base::TimerId = protocol::leaderless::COMPACTION_TIMER; }
fn f2450(it: protocol::leaderless::CatchingUp) { let protocol::leaderless::CatchingUp { .. } = it; }
fn f2452(a0: &protocol::leaderless::CatchingUp) -> base::NodeSet { <protocol::leaderless::CatchingUp>::heard(a0) }
fn f2454(a0: &protocol::leaderless::CatchingUp) -> base::NodeSet { <protocol::leaderless::CatchingUp>::whole(a0) }
fn f2455() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::leaderless::CatchingUp>(); }
fn f2456(it: protocol::leaderless::Conflicts) { match it {
    protocol::leaderless::Conflicts::LastWriterWins => { }
    protocol::leaderless::Conflicts::Siblings => { }
    protocol::leaderless::Conflicts::Union => { }
    protocol::leaderless::Conflicts::Highest => { }
    protocol::leaderless::Conflicts::Counter => { }
    protocol::leaderless::Conflicts::Set => { }
    protocol::leaderless::Conflicts::Text => { }
    protocol::leaderless::Conflicts::TwoPhaseSet => { }
    protocol::leaderless::Conflicts::LwwSet => { }
} }
fn f2458() { let _: [protocol::leaderless::Conflicts; 9] = <protocol::leaderless::Conflicts>::ALL; }
fn f2460(a0: protocol::leaderless::Conflicts) -> bool { <protocol::leaderless::Conflicts>::has_order(a0) }
fn f2462(a0: protocol::leaderless::Conflicts) -> bool { <protocol::leaderless::Conflicts>::is_set(a0) }
fn f2464(a0: protocol::leaderless::Conflicts) -> bool { <protocol::leaderless::Conflicts>::is_typed(a0) }
fn f2465() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::leaderless::Conflicts>(); }
fn f2466<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Conflicts>(); }
fn f2467(it: protocol::leaderless::Content) { match it {
    protocol::leaderless::Content::Value(v0) => { let _: protocol::Value = v0; }
    protocol::leaderless::Content::Deleted => { }
} }
fn f2469<'this>(a0: &'this protocol::leaderless::Content) -> Option<&'this protocol::Value> { <protocol::leaderless::Content>::value(a0) }
fn f2470() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<protocol::leaderless::Content>(); }
fn f2471<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Content>(); }
fn f2472(it: protocol::leaderless::Coordination) { let protocol::leaderless::Coordination { request: v0, key: v1, asker: v2, is_answered: v3, phase: v4, .. } = it; let _: base::RequestId = v0; let _: protocol::Key = v1; let _: Option<base::NodeId> = v2; let _: bool = v3; let _: protocol::leaderless::Phase = v4; }
fn f2474(a0: &protocol::leaderless::Coordination) -> base::NodeSet { <protocol::leaderless::Coordination>::waits_for(a0) }
fn f2475() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::leaderless::Coordination>(); }
fn f2476(it: protocol::leaderless::Coordinator) { match it {
    protocol::leaderless::Coordinator::Replica => { }
    protocol::leaderless::Coordinator::Proxy => { }
} }
fn f2477() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::leaderless::Coordinator>(); }
fn f2478<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Coordinator>(); }
fn f2480() { let _: base::TimerId = protocol::leaderless::DEADLINE_TIMER; }
fn f2481(it: protocol::leaderless::Detector) { match it {
    protocol::leaderless::Detector::Off => { }
    protocol::leaderless::Detector::Timeout(v0) => { let _: base::SimDuration = v0; }
    protocol::leaderless::Detector::PhiMilli(v0) => { let _: u32 = v0; }
} }
fn f2482() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::leaderless::Detector>(); }
fn f2483<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Detector>(); }
fn f2485() { let _: u8 = protocol::leaderless::FORWARD_WAIT; }
fn f2486(it: protocol::leaderless::Fanout) { match it {
    protocol::leaderless::Fanout::All => { }
    protocol::leaderless::Fanout::Quorum => { }
} }
fn f2487() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::leaderless::Fanout>(); }
fn f2488<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Fanout>(); }
fn f2490() { let _: base::TimerId = protocol::leaderless::GOSSIP_TIMER; }
fn f2492() { let _: base::TimerId = protocol::leaderless::HANDOFF_TIMER; }
fn f2493(it: protocol::leaderless::Held) { let protocol::leaderless::Held { versions: v0, .. } = it; let _: protocol::leaderless::Versions = v0; }
fn f2494() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::leaderless::Held>(); }
fn f2495(it: protocol::leaderless::Hint) { let protocol::leaderless::Hint { since: v0, generation: v1, is_told: v2 } = it; let _: base::Wall = v0; let _: u64 = v1; let _: bool = v2; }
fn f2496() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::leaderless::Hint>(); }
fn f2497<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Hint>(); }
fn f2498(it: protocol::leaderless::KeyRule) { let protocol::leaderless::KeyRule { key: v0, conflicts: v1 } = it; let _: protocol::Key = v0; let _: protocol::leaderless::Conflicts = v1; }
fn f2499() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::leaderless::KeyRule>(); }
fn f2500<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::KeyRule>(); }
fn f2501(it: protocol::leaderless::Leaderless) { let protocol::leaderless::Leaderless { .. } = it; }
fn f2503<'this>(a0: &'this protocol::leaderless::Leaderless) -> Option<&'this protocol::leaderless::CatchingUp> { <protocol::leaderless::Leaderless>::catching_up(a0) }
fn f2505(a0: &protocol::leaderless::Leaderless, a1: &protocol::Key) -> bool { <protocol::leaderless::Leaderless>::copy_counts(a0, a1) }
fn f2507(a0: &protocol::leaderless::Leaderless) -> bool { <protocol::leaderless::Leaderless>::is_silent(a0) }
fn f2509(a0: &protocol::leaderless::Leaderless, a1: &protocol::Key) -> bool { <protocol::leaderless::Leaderless>::can_change(a0, a1) }
fn f2511<'this>(a0: &'this protocol::leaderless::Leaderless) -> impl Iterator<Item = (base::NodeId, &'this protocol::Key, &'this protocol::leaderless::Versions)> { <protocol::leaderless::Leaderless>::held_back(a0) }
fn f2513(a0: &protocol::leaderless::Leaderless, a1: base::NodeId) -> bool { <protocol::leaderless::Leaderless>::is_alive(a0, a1) }
fn f2515(a0: &protocol::leaderless::Leaderless) -> base::NodeSet { <protocol::leaderless::Leaderless>::alive(a0) }
fn f2517(a0: &protocol::leaderless::Leaderless, a1: &protocol::Key) -> Option<base::NodeId> { <protocol::leaderless::Leaderless>::owner(a0, a1) }
fn f2519<'this>(a0: &'this protocol::leaderless::Leaderless, a1: &protocol::Key) -> &'this [base::NodeId] { <protocol::leaderless::Leaderless>::home(a0, a1) }
fn f2521(a0: &protocol::leaderless::Leaderless) -> base::NodeId { <protocol::leaderless::Leaderless>::id(a0) }
fn f2523<'this>(a0: &'this protocol::leaderless::Leaderless) -> &'this protocol::leaderless::LeaderlessConfig { <protocol::leaderless::Leaderless>::config(a0) }
fn f2525<'this>(a0: &'this protocol::leaderless::Leaderless) -> &'this data::Ring { <protocol::leaderless::Leaderless>::ring(a0) }
fn f2527<'this>(a0: &'this protocol::leaderless::Leaderless, a1: &protocol::Key) -> Option<&'this protocol::leaderless::Versions> { <protocol::leaderless::Leaderless>::versions(a0, a1) }
fn f2529<'this>(a0: &'this protocol::leaderless::Leaderless) -> &'this base::SharedMap<protocol::Key, protocol::leaderless::Held> { <protocol::leaderless::Leaderless>::held(a0) }
fn f2531<'this>(a0: &'this protocol::leaderless::Leaderless) -> impl Iterator<Item = (&'this protocol::Key, &'this protocol::leaderless::Versions)> { <protocol::leaderless::Leaderless>::cells(a0) }
fn f2533<'this>(a0: &'this protocol::leaderless::Leaderless) -> impl Iterator<Item = (base::NodeId, &'this protocol::Key, protocol::leaderless::Hint)> { <protocol::leaderless::Leaderless>::hints(a0) }
fn f2535<'this>(a0: &'this protocol::leaderless::Leaderless) -> impl Iterator<Item = &'this protocol::leaderless::Coordination> { <protocol::leaderless::Leaderless>::coordinations(a0) }
fn f2537<'this>(a0: &'this protocol::leaderless::Leaderless, a1: base::NodeId) -> Option<&'this data::MerkleTree> { <protocol::leaderless::Leaderless>::tree(a0, a1) }
fn f2538() { fn is<It: Send + Sync + Clone + Debug + protocol::Protocol + check::Watched>() {} is::<protocol::leaderless::Leaderless>(); }
fn f2539() { fn is<It: check::Monitors<protocol::leaderless::Leaderless>>() {} is::<check::leaderless::Monitors>(); }
fn f2540(it: protocol::leaderless::LeaderlessChange) { match it {
    protocol::leaderless::LeaderlessChange::Started(v0) => { let _: u64 = v0; }
    protocol::leaderless::LeaderlessChange::Adopted => { }
    protocol::leaderless::LeaderlessChange::Cell { key: v0, versions: v1, minted: v2 } => { let _: protocol::Key = v0; let _: Option<protocol::leaderless::Versions> = v1; let _: Option<u64> = v2; }
    protocol::leaderless::LeaderlessChange::Hint { home: v0, key: v1, hint: v2 } => { let _: base::NodeId = v0; let _: protocol::Key = v1; let _: Option<protocol::leaderless::Hint> = v2; }
    protocol::leaderless::LeaderlessChange::CaughtUp => { }
    protocol::leaderless::LeaderlessChange::Together(v0) => { let _: Vec<protocol::leaderless::LeaderlessChange> = v0; }
} }
fn f2541() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<protocol::leaderless::LeaderlessChange>(); }
fn f2542(it: protocol::leaderless::LeaderlessConfig) { let protocol::leaderless::LeaderlessConfig { n: v0, r: v1, w: v2, sloppy: v3, coordinator: v4, read_fanout: v5, request_timeout: v6, conflicts: v7, rules: v8, causal: v9, read_repair: v10, hinted_handoff: v11, handoff_interval: v12, hint_expiry: v13, anti_entropy: v14, tombstone_grace: v15, compaction_interval: v16, gossip_interval: v17, detector: v18, break_it: v19, hint_window: v20, ask_first: v21, one_owner: v22 } = it; let _: u8 = v0; let _: u8 = v1; let _: u8 = v2; let _: bool = v3; let _: protocol::leaderless::Coordinator = v4; let _: protocol::leaderless::Fanout = v5; let _: base::SimDuration = v6; let _: protocol::leaderless::Conflicts = v7; let _: Vec<protocol::leaderless::KeyRule> = v8; let _: bool = v9; let _: protocol::leaderless::ReadRepair = v10; let _: bool = v11; let _: base::SimDuration = v12; let _: Option<base::SimDuration> = v13; let _: Option<protocol::leaderless::AntiEntropy> = v14; let _: base::SimDuration = v15; let _: base::SimDuration = v16; let _: base::SimDuration = v17; let _: protocol::leaderless::Detector = v18; let _: protocol::leaderless::Breaks = v19; let _: Option<base::SimDuration> = v20; let _: bool = v21; let _: bool = v22; }
fn f2544(a0: &protocol::leaderless::LeaderlessConfig, a1: protocol::leaderless::Break) -> bool { <protocol::leaderless::LeaderlessConfig>::breaks(a0, a1) }
fn f2546(a0: &protocol::leaderless::LeaderlessConfig, a1: &protocol::Key) -> protocol::leaderless::Conflicts { <protocol::leaderless::LeaderlessConfig>::conflicts_of(a0, a1) }
fn f2548(a0: &protocol::leaderless::LeaderlessConfig, a1: &protocol::Key) -> bool { <protocol::leaderless::LeaderlessConfig>::asks_first(a0, a1) }
fn f2550(a0: &protocol::leaderless::LeaderlessConfig, a1: &protocol::Key) -> bool { <protocol::leaderless::LeaderlessConfig>::has_owner(a0, a1) }
fn f2552(a0: &protocol::leaderless::LeaderlessConfig) -> bool { <protocol::leaderless::LeaderlessConfig>::is_like_one_copy(a0) }
fn f2554(a0: &protocol::leaderless::LeaderlessConfig) -> bool { <protocol::leaderless::LeaderlessConfig>::quorums_overlap(a0) }
fn f2555() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default + protocol::settings::Settings + lesson::Configures>() {} is::<protocol::leaderless::LeaderlessConfig>(); }
fn f2556<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::LeaderlessConfig>(); }
fn f2557(it: protocol::leaderless::LeaderlessDurable) { let protocol::leaderless::LeaderlessDurable { starts: v0, preloaded: v1, cells: v2, minted: v3, hints: v4, memory: v5, lost_disks: v6 } = it; let _: u64 = v0; let _: Vec<(protocol::Key, protocol::Value)> = v1; let _: base::SharedMap<protocol::Key, protocol::leaderless::Versions> = v2; let _: base::SharedMap<protocol::Key, u64> = v3; let _: std::collections::BTreeMap<(base::NodeId, protocol::Key), protocol::leaderless::Hint> = v4; let _: protocol::leaderless::Memory = v5; let _: u8 = v6; }
fn f2558() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<protocol::leaderless::LeaderlessDurable>(); }
fn f2559(it: protocol::leaderless::LeaderlessMessage) { match it {
    protocol::leaderless::LeaderlessMessage::Put { request: v0, key: v1, versions: v2, hint_for: v3, way: v4 } => { let _: base::RequestId = v0; let _: protocol::Key = v1; let _: protocol::leaderless::Versions = v2; let _: Option<base::NodeId> = v3; let _: protocol::leaderless::Way = v4; }
    protocol::leaderless::LeaderlessMessage::PutAck { request: v0 } => { let _: base::RequestId = v0; }
    protocol::leaderless::LeaderlessMessage::Get { request: v0, key: v1 } => { let _: base::RequestId = v0; let _: protocol::Key = v1; }
    protocol::leaderless::LeaderlessMessage::GetReply { request: v0, versions: v1 } => { let _: base::RequestId = v0; let _: Option<protocol::leaderless::Versions> = v1; }
    protocol::leaderless::LeaderlessMessage::Repair { key: v0, versions: v1 } => { let _: protocol::Key = v0; let _: protocol::leaderless::Versions = v1; }
    protocol::leaderless::LeaderlessMessage::Handoff { key: v0, versions: v1, generation: v2 } => { let _: protocol::Key = v0; let _: protocol::leaderless::Versions = v1; let _: u64 = v2; }
    protocol::leaderless::LeaderlessMessage::HandoffAck { key: v0, generation: v1 } => { let _: protocol::Key = v0; let _: u64 = v1; }
    protocol::leaderless::LeaderlessMessage::Forward(v0) => { let _: Box<protocol::Request> = v0; }
    protocol::leaderless::LeaderlessMessage::Forwarded { request: v0, reply: v1 } => { let _: base::RequestId = v0; let _: protocol::Reply = v1; }
    protocol::leaderless::LeaderlessMessage::Compare { hashes: v0 } => { let _: Vec<(data::Branch, u64)> = v0; }
    protocol::leaderless::LeaderlessMessage::Differ { branches: v0 } => { let _: Vec<data::Branch> = v0; }
    protocol::leaderless::LeaderlessMessage::Sync { leaves: v0, cells: v1, is_answer: v2 } => { let _: Vec<u32> = v0; let _: Vec<(protocol::Key, protocol::leaderless::Versions)> = v1; let _: bool = v2; }
    protocol::leaderless::LeaderlessMessage::Gossip { beats: v0 } => { let _: Vec<(base::NodeId, protocol::leaderless::Beat)> = v0; }
    protocol::leaderless::LeaderlessMessage::Letters { key: v0, changes: v1 } => { let _: protocol::Key = v0; let _: Vec<data::TextChange> = v1; }
    protocol::leaderless::LeaderlessMessage::LettersAck { key: v0, seen: v1 } => { let _: protocol::Key = v0; let _: data::VersionVector = v1; }
    protocol::leaderless::LeaderlessMessage::Lacks { keys: v0 } => { let _: Vec<protocol::Key> = v0; }
    protocol::leaderless::LeaderlessMessage::Causes { cells: v0 } => { let _: Vec<(protocol::Key, protocol::leaderless::Versions)> = v0; }
    protocol::leaderless::LeaderlessMessage::CatchUp { since: v0, after: v1 } => { let _: base::Wall = v0; let _: Option<protocol::Key> = v1; }
    protocol::leaderless::LeaderlessMessage::CatchUpPart { since: v0, after: v1, cells: v2, is_last: v3, is_whole: v4 } => { let _: base::Wall = v0; let _: Option<protocol::Key> = v1; let _: Vec<(protocol::Key, protocol::leaderless::Versions)> = v2; let _: bool = v3; let _: bool = v4; }
    protocol::leaderless::LeaderlessMessage::NotYet { request: v0 } => { let _: base::RequestId = v0; }
} }
fn f2560() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::leaderless::LeaderlessMessage>(); }
fn f2561<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::LeaderlessMessage>(); }
fn f2562(it: protocol::leaderless::LeaderlessNote) { match it {
    protocol::leaderless::LeaderlessNote::TooFewAlive { request: v0, key: v1, need: v2, alive: v3 } => { let _: base::RequestId = v0; let _: protocol::Key = v1; let _: u8 = v2; let _: base::NodeSet = v3; }
    protocol::leaderless::LeaderlessNote::GaveUp { request: v0, need: v1, replied: v2 } => { let _: base::RequestId = v0; let _: u8 = v1; let _: base::NodeSet = v2; }
    protocol::leaderless::LeaderlessNote::Wrote { request: v0, key: v1, content: v2, stamps: v3, has_copy: v4 } => { let _: base::RequestId = v0; let _: protocol::Key = v1; let _: Option<protocol::leaderless::Content> = v2; let _: Option<(data::Stamp, Option<data::Stamp>)> = v3; let _: bool = v4; }
    protocol::leaderless::LeaderlessNote::Enough { request: v0, acked: v1, home: v2 } => { let _: base::RequestId = v0; let _: base::NodeSet = v1; let _: base::NodeSet = v2; }
    protocol::leaderless::LeaderlessNote::Merged { key: v0, from: v1, way: v2, held: v3, notes: v4 } => { let _: protocol::Key = v0; let _: base::NodeId = v1; let _: protocol::leaderless::Way = v2; let _: u8 = v3; let _: Vec<data::MergeNote<protocol::leaderless::Content>> = v4; }
    protocol::leaderless::LeaderlessNote::Repairs { key: v0, behind: v1 } => { let _: protocol::Key = v0; let _: base::NodeSet = v1; }
    protocol::leaderless::LeaderlessNote::HintKept { home: v0, key: v1 } => { let _: base::NodeId = v0; let _: protocol::Key = v1; }
    protocol::leaderless::LeaderlessNote::HintDelivered { home: v0, key: v1 } => { let _: base::NodeId = v0; let _: protocol::Key = v1; }
    protocol::leaderless::LeaderlessNote::HintExpired { home: v0, key: v1 } => { let _: base::NodeId = v0; let _: protocol::Key = v1; }
    protocol::leaderless::LeaderlessNote::HintForgotten { home: v0, key: v1 } => { let _: base::NodeId = v0; let _: protocol::Key = v1; }
    protocol::leaderless::LeaderlessNote::TreesDiffer { with: v0, leaves: v1, sent: v2 } => { let _: base::NodeId = v0; let _: u32 = v1; let _: Vec<protocol::Key> = v2; }
    protocol::leaderless::LeaderlessNote::Purged { key: v0 } => { let _: protocol::Key = v0; }
    protocol::leaderless::LeaderlessNote::Suspects { node: v0 } => { let _: base::NodeId = v0; }
    protocol::leaderless::LeaderlessNote::Trusts { node: v0 } => { let _: base::NodeId = v0; }
    protocol::leaderless::LeaderlessNote::Typed { key: v0, typed: v1, struck: v2 } => { let _: protocol::Key = v0; let _: u64 = v1; let _: u64 = v2; }
    protocol::leaderless::LeaderlessNote::NoText { key: v0 } => { let _: protocol::Key = v0; }
    protocol::leaderless::LeaderlessNote::HeldBack { key: v0, from: v1, lacks: v2 } => { let _: protocol::Key = v0; let _: base::NodeId = v1; let _: Vec<protocol::Key> = v2; }
    protocol::leaderless::LeaderlessNote::Behind { request: v0, lacks: v1 } => { let _: base::RequestId = v0; let _: Vec<protocol::Key> = v1; }
    protocol::leaderless::LeaderlessNote::Erased => { }
    protocol::leaderless::LeaderlessNote::CaughtUp { with: v0 } => { let _: base::NodeSet = v0; }
    protocol::leaderless::LeaderlessNote::NotYet { key: v0 } => { let _: protocol::Key = v0; }
    protocol::leaderless::LeaderlessNote::OwnerAway { request: v0, key: v1, owner: v2 } => { let _: base::RequestId = v0; let _: protocol::Key = v1; let _: base::NodeId = v2; }
} }
fn f2563() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::leaderless::LeaderlessNote>(); }
fn f2564<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::LeaderlessNote>(); }
fn f2565(it: protocol::leaderless::Memory) { match it {
    protocol::leaderless::Memory::Erased => { }
    protocol::leaderless::Memory::CaughtUp => { }
    protocol::leaderless::Memory::Whole => { }
} }
fn f2566() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<protocol::leaderless::Memory>(); }
fn f2568() { let _: u8 = protocol::leaderless::PAST_WAIT; }
fn f2569(it: protocol::leaderless::Past) { let protocol::leaderless::Past { .. } = it; }
fn f2571<'this>(a0: &'this protocol::leaderless::Past, a1: &protocol::Key) -> Option<&'this protocol::leaderless::Seen> { <protocol::leaderless::Past>::get(a0, a1) }
fn f2573<'this>(a0: &'this protocol::leaderless::Past) -> impl Iterator<Item = (&'this protocol::Key, &'this protocol::leaderless::Seen)> { <protocol::leaderless::Past>::iter(a0) }
fn f2575(a0: &mut protocol::leaderless::Past, a1: &protocol::Key, a2: &protocol::leaderless::Seen) { <protocol::leaderless::Past>::add(a0, a1, a2) }
fn f2577(a0: &mut protocol::leaderless::Past, a1: &protocol::leaderless::Past) { <protocol::leaderless::Past>::join(a0, a1) }
fn f2579(a0: protocol::leaderless::Past, a1: &protocol::Key) -> protocol::leaderless::Past { <protocol::leaderless::Past>::without(a0, a1) }
fn f2580() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Hash + Serialize>() {} is::<protocol::leaderless::Past>(); }
fn f2581<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Past>(); }
fn f2582(it: protocol::leaderless::Phase) { match it {
    protocol::leaderless::Phase::Write { targets: v0, acked: v1, need: v2, versions: v3 } => { let _: Vec<(base::NodeId, Option<base::NodeId>)> = v0; let _: base::NodeSet = v1; let _: u8 = v2; let _: protocol::leaderless::Versions = v3; }
    protocol::leaderless::Phase::Read { asked: v0, replies: v1, declined: v2, need: v3, write: v4 } => { let _: base::NodeSet = v0; let _: Vec<(base::NodeId, Option<protocol::leaderless::Versions>)> = v1; let _: base::NodeSet = v2; let _: u8 = v3; let _: Option<Box<protocol::Request>> = v4; }
    protocol::leaderless::Phase::WriteBack { holders: v0, need: v1, found: v2 } => { let _: base::NodeSet = v0; let _: u8 = v1; let _: protocol::leaderless::Versions = v2; }
    protocol::leaderless::Phase::Forwarded { to: v0, is_read: v1, request: v2 } => { let _: base::NodeId = v0; let _: bool = v1; let _: Box<protocol::Request> = v2; }
    protocol::leaderless::Phase::Behind { request: v0 } => { let _: Box<protocol::Request> = v0; }
} }
fn f2583() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::leaderless::Phase>(); }
fn f2585() { let _: u8 = protocol::leaderless::READ_WAIT; }
fn f2586(it: protocol::leaderless::ReadRepair) { match it {
    protocol::leaderless::ReadRepair::Off => { }
    protocol::leaderless::ReadRepair::Async => { }
    protocol::leaderless::ReadRepair::Blocking => { }
} }
fn f2587() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::leaderless::ReadRepair>(); }
fn f2588<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::ReadRepair>(); }
fn f2589(it: protocol::leaderless::Resting) { let protocol::leaderless::Resting { versions: v0, past: v1 } = it; let _: protocol::leaderless::Versions = v0; let _: protocol::leaderless::Past = v1; }
fn f2590() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Hash + Serialize>() {} is::<protocol::leaderless::Resting>(); }
fn f2591<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Resting>(); }
fn f2592(it: protocol::leaderless::Seen) { let protocol::leaderless::Seen { stamp: v0, names: v1, at: v2 } = it; let _: Option<data::Stamp> = v0; let _: data::VersionVector = v1; let _: Option<base::Wall> = v2; }
fn f2594(a0: &protocol::leaderless::Seen, a1: &protocol::leaderless::Seen) -> bool { <protocol::leaderless::Seen>::includes(a0, a1) }
fn f2596(a0: &mut protocol::leaderless::Seen, a1: &protocol::leaderless::Seen) { <protocol::leaderless::Seen>::join(a0, a1) }
fn f2597() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Hash + Serialize>() {} is::<protocol::leaderless::Seen>(); }
fn f2598<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Seen>(); }
fn f2599(it: protocol::leaderless::Versions) { match it {
    protocol::leaderless::Versions::Lww(v0) => { let _: std::sync::Arc<data::LwwRegister<protocol::leaderless::Content>> = v0; }
    protocol::leaderless::Versions::Siblings(v0) => { let _: std::sync::Arc<data::Siblings<protocol::leaderless::Written>> = v0; }
    protocol::leaderless::Versions::ServerVectors(v0) => { let _: std::sync::Arc<data::ServerVectorSiblings<protocol::leaderless::Written>> = v0; }
    protocol::leaderless::Versions::Counter(v0) => { let _: std::sync::Arc<data::PnCounter> = v0; }
    protocol::leaderless::Versions::Set(v0) => { let _: std::sync::Arc<data::OptOrSet<protocol::Element>> = v0; }
    protocol::leaderless::Versions::Text(v0) => { let _: std::sync::Arc<data::Text> = v0; }
    protocol::leaderless::Versions::Resting(v0) => { let _: std::sync::Arc<protocol::leaderless::Resting> = v0; }
    protocol::leaderless::Versions::TwoPhaseSet(v0) => { let _: std::sync::Arc<data::TwoPhaseSet<protocol::Element>> = v0; }
    protocol::leaderless::Versions::LwwSet(v0) => { let _: std::sync::Arc<data::LwwMap<protocol::Element, ()>> = v0; }
} }
fn f2601<'this>(a0: &'this protocol::leaderless::Versions) -> Option<&'this protocol::leaderless::Past> { <protocol::leaderless::Versions>::past(a0) }
fn f2603(a0: &protocol::leaderless::Versions) -> protocol::leaderless::Seen { <protocol::leaderless::Versions>::seen(a0) }
fn f2605(a0: protocol::leaderless::Conflicts, a1: bool) -> protocol::leaderless::Versions { <protocol::leaderless::Versions>::none(a0, a1) }
fn f2607(a0: protocol::leaderless::Conflicts, a1: bool, a2: &protocol::Value) -> protocol::leaderless::Versions { <protocol::leaderless::Versions>::preloaded(a0, a1, a2) }
fn f2609(a0: &mut protocol::leaderless::Versions, a1: &protocol::leaderless::version::Writer, a2: protocol::leaderless::Content) -> (Option<data::Dot>, Vec<data::MergeNote<protocol::leaderless::Content>>) { <protocol::leaderless::Versions>::put(a0, a1, a2) }
fn f2611(a0: &mut protocol::leaderless::Versions, a1: &protocol::leaderless::Versions) -> Vec<data::MergeNote<protocol::leaderless::Content>> { <protocol::leaderless::Versions>::merge(a0, a1) }
fn f2613<'this>(a0: &'this protocol::leaderless::Versions) -> Option<&'this std::sync::Arc<data::Text>> { <protocol::leaderless::Versions>::text(a0) }
fn f2615(a0: &protocol::leaderless::Versions) -> usize { <protocol::leaderless::Versions>::count(a0) }
fn f2617(a0: &protocol::leaderless::Versions) -> Vec<protocol::leaderless::Content> { <protocol::leaderless::Versions>::contents(a0) }
fn f2619(a0: &protocol::leaderless::Versions, a1: protocol::leaderless::Conflicts) -> Vec<protocol::Value> { <protocol::leaderless::Versions>::resolved(a0, a1) }
fn f2621(a0: &protocol::leaderless::Versions) -> protocol::Context { <protocol::leaderless::Versions>::context(a0) }
fn f2623(a0: &protocol::leaderless::Versions, a1: base::Wall) -> Option<base::SimDuration> { <protocol::leaderless::Versions>::deleted_for(a0, a1) }
fn f2625(a0: &protocol::leaderless::Versions) -> u64 { <protocol::leaderless::Versions>::digest(a0) }
fn f2626() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Hash + Serialize>() {} is::<protocol::leaderless::Versions>(); }
fn f2627<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Versions>(); }
fn f2629() { let _: u8 = protocol::leaderless::WRITE_BACK_WAIT; }
fn f2631() { let _: u8 = protocol::leaderless::WRITE_WAIT; }
fn f2632(it: protocol::leaderless::Way) { match it {
    protocol::leaderless::Way::Write => { }
    protocol::leaderless::Way::WriteBack => { }
    protocol::leaderless::Way::ReadRepair => { }
    protocol::leaderless::Way::Handoff => { }
    protocol::leaderless::Way::AntiEntropy => { }
    protocol::leaderless::Way::Typing => { }
    protocol::leaderless::Way::Causes => { }
    protocol::leaderless::Way::CatchingUp => { }
} }
fn f2633() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<protocol::leaderless::Way>(); }
fn f2634<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Way>(); }
fn f2635(it: protocol::leaderless::Written) { let protocol::leaderless::Written { content: v0, at: v1 } = it; let _: protocol::leaderless::Content = v0; let _: base::Wall = v1; }
fn f2636() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<protocol::leaderless::Written>(); }
fn f2637<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::leaderless::Written>(); }
fn f2639(a0: &[protocol::Value]) -> protocol::Value { protocol::leaderless::united(a0) }
fn f2640(it: protocol::leaderless::version::Writer) { let protocol::leaderless::version::Writer { actor: v0, minted: v1, stamp: v2, past: v3 } = it; let _: base::NodeId = v0; let _: u64 = v1; let _: data::Stamp = v2; let _: data::VersionVector = v3; }
fn f2641() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::leaderless::version::Writer>(); }
fn f2643(a0: &[protocol::Value]) -> Option<u64> { protocol::locks::token_in(a0) }
fn f2645(a0: u64) -> protocol::Value { protocol::locks::token_value(a0) }
fn f2647(a0: u8) -> u8 { protocol::pacelc::minority(a0) }
fn f2648(it: protocol::raft::Append) { let protocol::raft::Append { term: v0, previous: v1, entries: v2, commit: v3, round: v4 } = it; let _: protocol::raft::Term = v0; let _: protocol::raft::LogEnd = v1; let _: protocol::raft::Entries = v2; let _: protocol::raft::Index = v3; let _: u64 = v4; }
fn f2649() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::Append>(); }
fn f2650<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Append>(); }
fn f2651(it: protocol::raft::AppendOutcome) { match it {
    protocol::raft::AppendOutcome::Matched(v0) => { let _: protocol::raft::Index = v0; }
    protocol::raft::AppendOutcome::Conflict { previous: v0, retry_from: v1 } => { let _: protocol::raft::Index = v0; let _: protocol::raft::Index = v1; }
    protocol::raft::AppendOutcome::OldTerm => { }
} }
fn f2652() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::AppendOutcome>(); }
fn f2653<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::AppendOutcome>(); }
fn f2654(it: protocol::raft::AppendRefusal) { match it {
    protocol::raft::AppendRefusal::OldTerm { current: v0 } => { let _: protocol::raft::Term = v0; }
    protocol::raft::AppendRefusal::Missing { previous: v0, last: v1 } => { let _: protocol::raft::Index = v0; let _: protocol::raft::Index = v1; }
    protocol::raft::AppendRefusal::Mismatch { previous: v0, term: v1 } => { let _: protocol::raft::LogEnd = v0; let _: protocol::raft::Term = v1; }
} }
fn f2655() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::AppendRefusal>(); }
fn f2656<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::AppendRefusal>(); }
fn f2657(it: protocol::raft::Apps) { let protocol::raft::Apps { text: v0 } = it; let _: Option<protocol::Key> = v0; }
fn f2658() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<protocol::raft::Apps>(); }
fn f2659<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Apps>(); }
fn f2660(it: protocol::raft::Asker) { match it {
    protocol::raft::Asker::Client(v0) => { let _: protocol::Key = v0; }
    protocol::raft::Asker::Follower(v0) => { let _: base::NodeId = v0; }
} }
fn f2661() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<protocol::raft::Asker>(); }
fn f2662(it: protocol::raft::Ballot) { match it {
    protocol::raft::Ballot::Pre => { }
    protocol::raft::Ballot::Real => { }
    protocol::raft::Ballot::Transfer => { }
} }
fn f2663() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::raft::Ballot>(); }
fn f2664<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Ballot>(); }
fn f2665(it: protocol::raft::Break) { match it {
    protocol::raft::Break::VoteWithoutPersisting => { }
    protocol::raft::Break::AcknowledgeBeforePersisting => { }
    protocol::raft::Break::LeaderDropsUncommitted => { }
    protocol::raft::Break::SkipLogMatching => { }
    protocol::raft::Break::IgnoreLogUpToDateness => { }
    protocol::raft::Break::CommitOldTermsByCounting => { }
    protocol::raft::Break::ApplyBeforeCommit => { }
    protocol::raft::Break::CountSentAsMatched => { }
    protocol::raft::Break::PreVoteRaisesTerm => { }
    protocol::raft::Break::CheckQuorumCountsSends => { }
    protocol::raft::Break::LeaseWithoutMargin => { }
    protocol::raft::Break::LeaseFromReceipt => { }
    protocol::raft::Break::TransferKeepsLease => { }
    protocol::raft::Break::RestartForgetsLeader => { }
    protocol::raft::Break::ServeReadsLocally => { }
    protocol::raft::Break::ReadIndexBeforeOwnTerm => { }
    protocol::raft::Break::AcknowledgeBeforeReplicating => { }
    protocol::raft::Break::NoSessions => { }
    protocol::raft::Break::SnapshotWithoutSessions => { }
    protocol::raft::Break::MembershipWithoutCorrection => { }
    protocol::raft::Break::ManyChangesAtOnce => { }
    protocol::raft::Break::TokensStartAgain => { }
    protocol::raft::Break::StorageForgetsTokens => { }
    protocol::raft::Break::StorageSkipsCheck => { }
    protocol::raft::Break::ExpiryIgnoresRenewal => { }
} }
fn f2667() { let _: [protocol::raft::Break; 25] = <protocol::raft::Break>::ALL; }
const fn f2669(a0: protocol::raft::Break) -> &'static str { <protocol::raft::Break>::name(a0) }
const fn f2671(a0: protocol::raft::Break) -> &'static str { <protocol::raft::Break>::effect(a0) }
fn f2673(a0: &str) -> Option<protocol::raft::Break> { <protocol::raft::Break>::named(a0) }
fn f2675(a0: protocol::raft::Break) -> bool { <protocol::raft::Break>::is_about_locks(a0) }
fn f2676() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize + std::fmt::Display>() {} is::<protocol::raft::Break>(); }
fn f2677<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Break>(); }
fn f2678() { fn is<It: FromIterator<protocol::raft::Break> + From<protocol::raft::Break>>() {} is::<protocol::raft::Breaks>(); }
fn f2679(it: protocol::raft::Breaks) { let protocol::raft::Breaks { .. } = it; }
fn f2681() { let _: protocol::raft::Breaks = <protocol::raft::Breaks>::NONE; }
fn f2683(a0: protocol::raft::Breaks, a1: protocol::raft::Break) -> protocol::raft::Breaks { <protocol::raft::Breaks>::with(a0, a1) }
fn f2685(a0: protocol::raft::Breaks, a1: protocol::raft::Break, a2: bool) -> protocol::raft::Breaks { <protocol::raft::Breaks>::switched(a0, a1, a2) }
fn f2687(a0: protocol::raft::Breaks, a1: protocol::raft::Break) -> bool { <protocol::raft::Breaks>::contains(a0, a1) }
fn f2689(a0: protocol::raft::Breaks) -> bool { <protocol::raft::Breaks>::is_empty(a0) }
fn f2691(a0: protocol::raft::Breaks) -> impl Iterator<Item = protocol::raft::Break> { <protocol::raft::Breaks>::iter(a0) }
fn f2692() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + FromIterator<protocol::raft::Break> + From<protocol::raft::Break> + std::fmt::Display + Serialize>() {} is::<protocol::raft::Breaks>(); }
fn f2693<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Breaks>(); }
fn f2695() { let _: base::TimerId = protocol::raft::CHECK_QUORUM_TIMER; }
fn f2696(it: protocol::raft::Candidacy) { let protocol::raft::Candidacy { .. } = it; }
fn f2698(a0: &protocol::raft::Candidacy) -> protocol::raft::Term { <protocol::raft::Candidacy>::term(a0) }
fn f2700(a0: &protocol::raft::Candidacy) -> base::NodeSet { <protocol::raft::Candidacy>::votes(a0) }
fn f2701() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::raft::Candidacy>(); }
fn f2702(it: protocol::raft::Command) { match it {
    protocol::raft::Command::Noop => { }
    protocol::raft::Command::Operation(v0) => { let _: std::sync::Arc<protocol::raft::Proposal> = v0; }
    protocol::raft::Command::Configure(v0) => { let _: std::sync::Arc<protocol::raft::Configuration> = v0; }
    protocol::raft::Command::Letters(v0) => { let _: std::sync::Arc<protocol::raft::Letters> = v0; }
    protocol::raft::Command::Expire(v0) => { let _: protocol::raft::locks::Renewal = v0; }
} }
fn f2703() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::Command>(); }
fn f2704<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Command>(); }
fn f2705(it: protocol::raft::Configuration) { let protocol::raft::Configuration { voters: v0, learners: v1, joining: v2 } = it; let _: base::NodeSet = v0; let _: base::NodeSet = v1; let _: base::NodeSet = v2; }
fn f2707(a0: base::NodeSet) -> protocol::raft::Configuration { <protocol::raft::Configuration>::of(a0) }
fn f2709(a0: &protocol::raft::Configuration) -> protocol::raft::quorum::Quorum { <protocol::raft::Configuration>::quorum(a0) }
fn f2711(a0: &protocol::raft::Configuration) -> base::NodeSet { <protocol::raft::Configuration>::members(a0) }
fn f2712() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::raft::Configuration>(); }
fn f2713<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Configuration>(); }
fn f2715() { let _: base::TimerId = protocol::raft::ELECTION_TIMER; }
fn f2717() { let _: u8 = protocol::raft::ENTRY_WAIT; }
fn f2719() { let _: base::TimerId = protocol::raft::EXPIRY_TIMER; }
fn f2720(it: protocol::raft::Entries) { let protocol::raft::Entries { .. } = it; }
fn f2721() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + std::ops::Deref + FromIterator<protocol::raft::Entry> + From<protocol::raft::Entry> + Serialize>() {} is::<protocol::raft::Entries>(); }
fn f2722<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Entries>(); }
fn f2723(it: protocol::raft::Entry) { let protocol::raft::Entry { term: v0, command: v1 } = it; let _: protocol::raft::Term = v0; let _: protocol::raft::Command = v1; }
fn f2725(a0: &protocol::raft::Entry, a1: &protocol::Key, a2: &protocol::Value) -> bool { <protocol::raft::Entry>::writes(a0, a1, a2) }
fn f2726() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::Entry>(); }
fn f2727<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Entry>(); }
fn f2728() { fn is<It: FromIterator<protocol::raft::Entry> + From<protocol::raft::Entry>>() {} is::<protocol::raft::Entries>(); }
fn f2729(it: protocol::raft::FollowerRead) { let protocol::raft::FollowerRead { .. } = it; }
fn f2730() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<protocol::raft::FollowerRead>(); }
fn f2731(it: protocol::raft::FollowerReads) { match it {
    protocol::raft::FollowerReads::Refuse => { }
    protocol::raft::FollowerReads::ReadIndex => { }
    protocol::raft::FollowerReads::Local => { }
    protocol::raft::FollowerReads::WithLeader => { }
} }
fn f2733(a0: protocol::raft::FollowerReads) -> bool { <protocol::raft::FollowerReads>::may_be_old(a0) }
fn f2734() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::raft::FollowerReads>(); }
fn f2735<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::FollowerReads>(); }
fn f2737() { let _: base::TimerId = protocol::raft::HEARTBEAT_TIMER; }
fn f2738(it: protocol::raft::Index) { let protocol::raft::Index(v0) = it; let _: u64 = v0; }
fn f2740(a0: protocol::raft::Index) -> protocol::raft::Index { <protocol::raft::Index>::next(a0) }
fn f2742(a0: protocol::raft::Index) -> protocol::raft::Index { <protocol::raft::Index>::previous(a0) }
fn f2743() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<protocol::raft::Index>(); }
fn f2744<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Index>(); }
fn f2745(it: protocol::raft::InstallSnapshot) { let protocol::raft::InstallSnapshot { term: v0, snapshot: v1, round: v2 } = it; let _: protocol::raft::Term = v0; let _: std::sync::Arc<protocol::raft::Snapshot> = v1; let _: u64 = v2; }
fn f2746() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::InstallSnapshot>(); }
fn f2747<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::InstallSnapshot>(); }
fn f2748(it: protocol::raft::Leadership) { let protocol::raft::Leadership { .. } = it; }
fn f2750<'this>(a0: &'this protocol::raft::Leadership) -> &'this [(base::NodeId, protocol::raft::Progress)] { <protocol::raft::Leadership>::followers(a0) }
fn f2752(a0: &protocol::raft::Leadership) -> Option<base::Monotonic> { <protocol::raft::Leadership>::lease_since(a0) }
fn f2753() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::raft::Leadership>(); }
fn f2754(it: protocol::raft::Lease) { match it {
    protocol::raft::Lease::Until(v0) => { let _: base::Monotonic = v0; }
    protocol::raft::Lease::Expired => { }
    protocol::raft::Lease::None => { }
} }
fn f2755() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::raft::Lease>(); }
fn f2756(it: protocol::raft::Letters) { let protocol::raft::Letters { key: v0, change: v1 } = it; let _: protocol::Key = v0; let _: data::TextChange = v1; }
fn f2758(a0: &protocol::raft::Letters) -> (u64, u64) { <protocol::raft::Letters>::counts(a0) }
fn f2759() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::Letters>(); }
fn f2760<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Letters>(); }
fn f2761(it: protocol::raft::LockService) { let protocol::raft::LockService { lease: v0, storage: v1 } = it; let _: base::SimDuration = v0; let _: protocol::StorageMode = v1; }
fn f2762() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Default>() {} is::<protocol::raft::LockService>(); }
fn f2763<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::LockService>(); }
fn f2764(it: protocol::raft::Log) { let protocol::raft::Log { .. } = it; }
fn f2766(a0: protocol::raft::LogEnd) -> protocol::raft::Log { <protocol::raft::Log>::after(a0) }
fn f2768(a0: &protocol::raft::Log) -> protocol::raft::LogEnd { <protocol::raft::Log>::base(a0) }
fn f2770(a0: &protocol::raft::Log) -> protocol::raft::Index { <protocol::raft::Log>::last_index(a0) }
fn f2772(a0: &protocol::raft::Log) -> protocol::raft::LogEnd { <protocol::raft::Log>::end(a0) }
fn f2774<'this>(a0: &'this protocol::raft::Log, a1: protocol::raft::Index) -> Option<&'this protocol::raft::Entry> { <protocol::raft::Log>::get(a0, a1) }
fn f2776(a0: &protocol::raft::Log, a1: protocol::raft::Index) -> Option<protocol::raft::Term> { <protocol::raft::Log>::term_at(a0, a1) }
fn f2778(a0: &protocol::raft::Log, a1: protocol::raft::Index, a2: usize) -> protocol::raft::Entries { <protocol::raft::Log>::from(a0, a1, a2) }
fn f2780<'this>(a0: &'this protocol::raft::Log) -> impl Iterator<Item = (protocol::raft::Index, &'this protocol::raft::Entry)> { <protocol::raft::Log>::iter(a0) }
fn f2782(a0: &mut protocol::raft::Log, a1: protocol::raft::Entry) -> protocol::raft::Index { <protocol::raft::Log>::push(a0, a1) }
fn f2784(a0: &mut protocol::raft::Log, a1: protocol::raft::Index) { <protocol::raft::Log>::truncate_from(a0, a1) }
fn f2786(a0: &mut protocol::raft::Log, a1: protocol::raft::LogEnd) { <protocol::raft::Log>::compact(a0, a1) }
fn f2788(a0: &protocol::raft::Log, a1: protocol::raft::Index) -> protocol::raft::Index { <protocol::raft::Log>::first_of_term_at(a0, a1) }
fn f2789() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<protocol::raft::Log>(); }
fn f2790(it: protocol::raft::LogEnd) { let protocol::raft::LogEnd { term: v0, index: v1 } = it; let _: protocol::raft::Term = v0; let _: protocol::raft::Index = v1; }
fn f2792(a0: protocol::raft::LogEnd, a1: protocol::raft::LogEnd) -> bool { <protocol::raft::LogEnd>::is_at_least_as_up_to_date_as(a0, a1) }
fn f2793() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<protocol::raft::LogEnd>(); }
fn f2794<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::LogEnd>(); }
fn f2795(it: protocol::raft::Mode) { match it {
    protocol::raft::Mode::Probe => { }
    protocol::raft::Mode::Pipeline => { }
    protocol::raft::Mode::Snapshot { round: v0 } => { let _: u64 = v0; }
} }
fn f2796() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::raft::Mode>(); }
fn f2797(it: protocol::raft::OrderRefusal) { match it {
    protocol::raft::OrderRefusal::NotLeader { hint: v0 } => { let _: Option<base::NodeId> = v0; }
    protocol::raft::OrderRefusal::Transferring => { }
    protocol::raft::OrderRefusal::ChangeUnderWay { index: v0 } => { let _: protocol::raft::Index = v0; }
    protocol::raft::OrderRefusal::NothingCommittedYet { term: v0 } => { let _: protocol::raft::Term = v0; }
    protocol::raft::OrderRefusal::ChangesNothing => { }
    protocol::raft::OrderRefusal::NobodyLeft => { }
    protocol::raft::OrderRefusal::NoVoter => { }
    protocol::raft::OrderRefusal::NoFailover => { }
} }
fn f2798() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::OrderRefusal>(); }
fn f2799<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::OrderRefusal>(); }
fn f2801() { let _: u8 = protocol::raft::PRE_VOTES_WAIT; }
fn f2802(it: protocol::raft::PendingRead) { let protocol::raft::PendingRead { request: v0, asker: v1, index: v2, round: v3, asked_at: v4 } = it; let _: base::RequestId = v0; let _: protocol::raft::Asker = v1; let _: Option<protocol::raft::Index> = v2; let _: u64 = v3; let _: base::Monotonic = v4; }
fn f2803() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<protocol::raft::PendingRead>(); }
fn f2804(it: protocol::raft::Progress) { let protocol::raft::Progress { next: v0, matched: v1, mode: v2, round: v3, heard_at: v4, .. } = it; let _: protocol::raft::Index = v0; let _: protocol::raft::Index = v1; let _: protocol::raft::Mode = v2; let _: u64 = v3; let _: base::Monotonic = v4; }
fn f2805() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<protocol::raft::Progress>(); }
fn f2806(it: protocol::raft::Proposal) { let protocol::raft::Proposal { request: v0, session: v1, operation: v2 } = it; let _: base::RequestId = v0; let _: Option<protocol::SessionStamp> = v1; let _: protocol::Operation = v2; }
fn f2807() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::Proposal>(); }
fn f2808<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Proposal>(); }
fn f2809(it: protocol::raft::Raft) { let protocol::raft::Raft { .. } = it; }
fn f2811<'this>(a0: &'this protocol::raft::Raft) -> Option<&'this protocol::storage::Storage> { <protocol::raft::Raft>::storage(a0) }
fn f2813(a0: &protocol::raft::Raft, a1: base::ClientId) -> Option<base::Monotonic> { <protocol::raft::Raft>::lease_ends(a0, a1) }
fn f2815(a0: &protocol::raft::Raft, a1: base::Monotonic) -> protocol::raft::Lease { <protocol::raft::Raft>::lease(a0, a1) }
fn f2817(a0: &protocol::raft::Raft) -> protocol::raft::Configuration { <protocol::raft::Raft>::configuration(a0) }
fn f2819(a0: &protocol::raft::Raft) -> protocol::raft::Index { <protocol::raft::Raft>::configuration_index(a0) }
fn f2821(a0: &protocol::raft::Raft) -> bool { <protocol::raft::Raft>::may_stand(a0) }
fn f2823<'this>(a0: &'this protocol::raft::Raft) -> Option<&'this std::sync::Arc<protocol::raft::Snapshot>> { <protocol::raft::Raft>::snapshot(a0) }
fn f2825(a0: &protocol::raft::Raft) -> Option<std::sync::Arc<data::Text>> { <protocol::raft::Raft>::written(a0) }
fn f2827<'this>(a0: &'this protocol::raft::Raft) -> &'this [data::TextChange] { <protocol::raft::Raft>::unstored(a0) }
fn f2829(a0: &protocol::raft::Raft) -> bool { <protocol::raft::Raft>::can_type(a0) }
fn f2831(a0: &protocol::raft::Raft) -> protocol::raft::Term { <protocol::raft::Raft>::term(a0) }
fn f2833(a0: &protocol::raft::Raft) -> Option<base::NodeId> { <protocol::raft::Raft>::voted_for(a0) }
fn f2835<'this>(a0: &'this protocol::raft::Raft) -> &'this protocol::raft::Log { <protocol::raft::Raft>::log(a0) }
fn f2837<'this>(a0: &'this protocol::raft::Raft) -> &'this protocol::raft::RaftRole { <protocol::raft::Raft>::role(a0) }
fn f2839(a0: &protocol::raft::Raft) -> Option<base::Monotonic> { <protocol::raft::Raft>::heard_leader_at(a0) }
fn f2841(a0: &protocol::raft::Raft) -> protocol::raft::Index { <protocol::raft::Raft>::commit_index(a0) }
fn f2843<'this>(a0: &'this protocol::raft::Raft) -> &'this protocol::raft::store::Store { <protocol::raft::Raft>::store(a0) }
fn f2845(a0: &protocol::raft::Raft) -> protocol::raft::Index { <protocol::raft::Raft>::durable_index(a0) }
fn f2847(a0: &protocol::raft::Raft) -> protocol::raft::Index { <protocol::raft::Raft>::applied_index(a0) }
fn f2849<'this>(a0: &'this protocol::raft::Raft) -> &'this protocol::raft::RaftConfig { <protocol::raft::Raft>::config(a0) }
fn f2850() { fn is<It: Send + Sync + Clone + Debug + protocol::Protocol + check::Watched>() {} is::<protocol::raft::Raft>(); }
fn f2851() { fn is<It: check::Monitors<protocol::raft::Raft>>() {} is::<check::raft::Monitors>(); }
fn f2852(it: protocol::raft::RaftChange) { match it {
    protocol::raft::RaftChange::Term { term: v0, voted_for: v1 } => { let _: protocol::raft::Term = v0; let _: Option<base::NodeId> = v1; }
    protocol::raft::RaftChange::Entries { first: v0, entries: v1 } => { let _: protocol::raft::Index = v0; let _: protocol::raft::Entries = v1; }
    protocol::raft::RaftChange::Snapshot(v0) => { let _: std::sync::Arc<protocol::raft::Snapshot> = v0; }
    protocol::raft::RaftChange::Typed { change: v0, committed: v1 } => { let _: data::TextChange = v0; let _: u64 = v1; }
    protocol::raft::RaftChange::Saved(v0, v1) => { let _: protocol::Key = v0; let _: protocol::storage::Saved = v1; }
} }
fn f2853() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<protocol::raft::RaftChange>(); }
fn f2854(it: protocol::raft::RaftConfig) { let protocol::raft::RaftConfig { election_timeout: v0, heartbeat_interval: v1, noop_on_election: v2, max_entries_per_append: v3, pre_vote: v4, leader_stickiness: v5, check_quorum: v6, reads: v7, follower_reads: v8, lease_length: v9, drift_bound_ppm: v10, snapshot_after: v11, break_it: v12, apps: v13, own_disk_first: v14, locks: v15 } = it; let _: base::TimeSpan = v0; let _: base::SimDuration = v1; let _: bool = v2; let _: u32 = v3; let _: bool = v4; let _: bool = v5; let _: bool = v6; let _: protocol::raft::ReadPath = v7; let _: protocol::raft::FollowerReads = v8; let _: Option<base::SimDuration> = v9; let _: u32 = v10; let _: Option<u32> = v11; let _: protocol::raft::Breaks = v12; let _: Option<protocol::raft::Apps> = v13; let _: bool = v14; let _: Option<protocol::raft::LockService> = v15; }
fn f2856(a0: &protocol::raft::RaftConfig, a1: protocol::raft::Break) -> bool { <protocol::raft::RaftConfig>::breaks(a0, a1) }
fn f2858(a0: &protocol::raft::RaftConfig, a1: &protocol::Key, a2: &protocol::Update) -> bool { <protocol::raft::RaftConfig>::supports(a0, a1, a2) }
fn f2860(a0: &protocol::raft::RaftConfig) -> base::SimDuration { <protocol::raft::RaftConfig>::lease(a0) }
fn f2862(a0: &protocol::raft::RaftConfig) -> base::SimDuration { <protocol::raft::RaftConfig>::longest_safe_lease(a0) }
fn f2863() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default + protocol::settings::Settings + lesson::Configures>() {} is::<protocol::raft::RaftConfig>(); }
fn f2864<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::RaftConfig>(); }
fn f2865(it: protocol::raft::RaftDurable) { let protocol::raft::RaftDurable { term: v0, voted_for: v1, log: v2, snapshot: v3, unstored: v4, files: v5 } = it; let _: protocol::raft::Term = v0; let _: Option<base::NodeId> = v1; let _: protocol::raft::Log = v2; let _: Option<std::sync::Arc<protocol::raft::Snapshot>> = v3; let _: protocol::raft::Unstored = v4; let _: protocol::storage::Files = v5; }
fn f2866() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<protocol::raft::RaftDurable>(); }
fn f2867(it: protocol::raft::RaftMessage) { match it {
    protocol::raft::RaftMessage::RequestVote { term: v0, last: v1, ballot: v2 } => { let _: protocol::raft::Term = v0; let _: protocol::raft::LogEnd = v1; let _: protocol::raft::Ballot = v2; }
    protocol::raft::RaftMessage::Vote { term: v0, granted: v1, ballot: v2 } => { let _: protocol::raft::Term = v0; let _: bool = v1; let _: protocol::raft::Ballot = v2; }
    protocol::raft::RaftMessage::Append(v0) => { let _: protocol::raft::Append = v0; }
    protocol::raft::RaftMessage::AppendReply { term: v0, outcome: v1, round: v2 } => { let _: protocol::raft::Term = v0; let _: protocol::raft::AppendOutcome = v1; let _: u64 = v2; }
    protocol::raft::RaftMessage::InstallSnapshot(v0) => { let _: protocol::raft::InstallSnapshot = v0; }
    protocol::raft::RaftMessage::TimeoutNow { term: v0 } => { let _: protocol::raft::Term = v0; }
    protocol::raft::RaftMessage::ReadIndex { term: v0, request: v1 } => { let _: protocol::raft::Term = v0; let _: base::RequestId = v1; }
    protocol::raft::RaftMessage::ReadIndexReply { term: v0, request: v1, index: v2 } => { let _: protocol::raft::Term = v0; let _: base::RequestId = v1; let _: Option<protocol::raft::Index> = v2; }
    protocol::raft::RaftMessage::Forward { term: v0, commands: v1 } => { let _: protocol::raft::Term = v0; let _: Vec<protocol::raft::Command> = v1; }
} }
fn f2869(a0: &protocol::raft::RaftMessage) -> protocol::raft::Term { <protocol::raft::RaftMessage>::term(a0) }
fn f2871(a0: &protocol::raft::RaftMessage) -> bool { <protocol::raft::RaftMessage>::is_about_next_term(a0) }
fn f2873(a0: &protocol::raft::RaftMessage) -> bool { <protocol::raft::RaftMessage>::is_heartbeat(a0) }
fn f2874() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::RaftMessage>(); }
fn f2875<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::RaftMessage>(); }
fn f2876(it: protocol::raft::RaftNote) { match it {
    protocol::raft::RaftNote::BecamePreCandidate { term: v0 } => { let _: protocol::raft::Term = v0; }
    protocol::raft::RaftNote::BecameCandidate { term: v0 } => { let _: protocol::raft::Term = v0; }
    protocol::raft::RaftNote::BecameLeader { term: v0, votes: v1 } => { let _: protocol::raft::Term = v0; let _: base::NodeSet = v1; }
    protocol::raft::RaftNote::SteppedDown { term: v0, why: v1 } => { let _: protocol::raft::Term = v0; let _: protocol::raft::StepDown = v1; }
    protocol::raft::RaftNote::Follows { leader: v0, term: v1 } => { let _: base::NodeId = v0; let _: protocol::raft::Term = v1; }
    protocol::raft::RaftNote::VoteGranted { candidate: v0, term: v1 } => { let _: base::NodeId = v0; let _: protocol::raft::Term = v1; }
    protocol::raft::RaftNote::PreVoteGranted { candidate: v0, term: v1 } => { let _: base::NodeId = v0; let _: protocol::raft::Term = v1; }
    protocol::raft::RaftNote::VoteRefused { candidate: v0, term: v1, ballot: v2, why: v3 } => { let _: base::NodeId = v0; let _: protocol::raft::Term = v1; let _: protocol::raft::Ballot = v2; let _: protocol::raft::VoteRefusal = v3; }
    protocol::raft::RaftNote::Appended { index: v0, term: v1, request: v2 } => { let _: protocol::raft::Index = v0; let _: protocol::raft::Term = v1; let _: Option<base::RequestId> = v2; }
    protocol::raft::RaftNote::Accepted { first: v0, last: v1 } => { let _: protocol::raft::Index = v0; let _: protocol::raft::Index = v1; }
    protocol::raft::RaftNote::Truncated { first: v0, last: v1 } => { let _: protocol::raft::Index = v0; let _: protocol::raft::Index = v1; }
    protocol::raft::RaftNote::AppendRefused { leader: v0, why: v1 } => { let _: base::NodeId = v0; let _: protocol::raft::AppendRefusal = v1; }
    protocol::raft::RaftNote::Committed { index: v0 } => { let _: protocol::raft::Index = v0; }
    protocol::raft::RaftNote::AppliedBefore { index: v0, request: v1 } => { let _: protocol::raft::Index = v0; let _: base::RequestId = v1; }
    protocol::raft::RaftNote::ReadServed { request: v0, index: v1, by: v2 } => { let _: base::RequestId = v0; let _: protocol::raft::Index = v1; let _: protocol::raft::ReadBy = v2; }
    protocol::raft::RaftNote::ReadRefused { request: v0 } => { let _: base::RequestId = v0; }
    protocol::raft::RaftNote::SnapshotTaken { last: v0 } => { let _: protocol::raft::LogEnd = v0; }
    protocol::raft::RaftNote::SnapshotInstalled { last: v0 } => { let _: protocol::raft::LogEnd = v0; }
    protocol::raft::RaftNote::Configured { index: v0, configuration: v1 } => { let _: protocol::raft::Index = v0; let _: protocol::raft::Configuration = v1; }
    protocol::raft::RaftNote::CaughtUp { learner: v0 } => { let _: base::NodeId = v0; }
    protocol::raft::RaftNote::TransferBegun { to: v0 } => { let _: base::NodeId = v0; }
    protocol::raft::RaftNote::TransferFailed { to: v0 } => { let _: base::NodeId = v0; }
    protocol::raft::RaftNote::OrderRefused { order: v0, why: v1 } => { let _: protocol::Order = v0; let _: protocol::raft::OrderRefusal = v1; }
    protocol::raft::RaftNote::Typed { key: v0, typed: v1, struck: v2 } => { let _: protocol::Key = v0; let _: u64 = v1; let _: u64 = v2; }
    protocol::raft::RaftNote::TypingRefused { key: v0 } => { let _: protocol::Key = v0; }
    protocol::raft::RaftNote::AppendedLetters { index: v0, term: v1, by: v2, typed: v3, struck: v4 } => { let _: protocol::raft::Index = v0; let _: protocol::raft::Term = v1; let _: base::NodeId = v2; let _: u64 = v3; let _: u64 = v4; }
    protocol::raft::RaftNote::AppendedExpiry { index: v0, term: v1, client: v2 } => { let _: protocol::raft::Index = v0; let _: protocol::raft::Term = v1; let _: base::ClientId = v2; }
    protocol::raft::RaftNote::LeaseEnded { client: v0 } => { let _: base::ClientId = v0; }
    protocol::raft::RaftNote::Storage(v0) => { let _: protocol::storage::StorageNote = v0; }
} }
fn f2877() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::RaftNote>(); }
fn f2878<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::RaftNote>(); }
fn f2879(it: protocol::raft::RaftRole) { match it {
    protocol::raft::RaftRole::Follower { leader: v0 } => { let _: Option<base::NodeId> = v0; }
    protocol::raft::RaftRole::PreCandidate(v0) => { let _: protocol::raft::Candidacy = v0; }
    protocol::raft::RaftRole::Candidate(v0) => { let _: protocol::raft::Candidacy = v0; }
    protocol::raft::RaftRole::Leader(v0) => { let _: protocol::raft::Leadership = v0; }
} }
fn f2880() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::raft::RaftRole>(); }
fn f2881(it: protocol::raft::ReadBy) { match it {
    protocol::raft::ReadBy::ReadIndex => { }
    protocol::raft::ReadBy::Lease => { }
    protocol::raft::ReadBy::Follower => { }
    protocol::raft::ReadBy::Nobody => { }
} }
fn f2882() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::ReadBy>(); }
fn f2883<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::ReadBy>(); }
fn f2884(it: protocol::raft::ReadPath) { match it {
    protocol::raft::ReadPath::Log => { }
    protocol::raft::ReadPath::ReadIndex => { }
    protocol::raft::ReadPath::Lease => { }
} }
fn f2885() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize>() {} is::<protocol::raft::ReadPath>(); }
fn f2886<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::ReadPath>(); }
fn f2887(it: protocol::raft::Snapshot) { let protocol::raft::Snapshot { last: v0, configuration: v1, store: v2 } = it; let _: protocol::raft::LogEnd = v0; let _: protocol::raft::Configuration = v1; let _: protocol::raft::store::Store = v2; }
fn f2888() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::Snapshot>(); }
fn f2889<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Snapshot>(); }
fn f2890(it: protocol::raft::StepDown) { match it {
    protocol::raft::StepDown::NewerTerm => { }
    protocol::raft::StepDown::HeardLeader { leader: v0 } => { let _: base::NodeId = v0; }
    protocol::raft::StepDown::LostQuorum { silent_for: v0 } => { let _: base::SimDuration = v0; }
    protocol::raft::StepDown::Removed => { }
} }
fn f2891() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::StepDown>(); }
fn f2892<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::StepDown>(); }
fn f2894() { let _: base::TimerId = protocol::raft::TRANSFER_TIMER; }
fn f2895(it: protocol::raft::Term) { let protocol::raft::Term(v0) = it; let _: u64 = v0; }
fn f2896() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<protocol::raft::Term>(); }
fn f2897<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::Term>(); }
fn f2898(it: protocol::raft::Transfer) { let protocol::raft::Transfer { to: v0, is_asked: v1 } = it; let _: base::NodeId = v0; let _: bool = v1; }
fn f2899() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::raft::Transfer>(); }
fn f2900(it: protocol::raft::Unstored) { let protocol::raft::Unstored { changes: v0, made: v1 } = it; let _: Vec<data::TextChange> = v0; let _: u64 = v1; }
fn f2901() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<protocol::raft::Unstored>(); }
fn f2903() { let _: u8 = protocol::raft::VOTES_WAIT; }
fn f2904(it: protocol::raft::VoteRefusal) { match it {
    protocol::raft::VoteRefusal::OldTerm { current: v0 } => { let _: protocol::raft::Term = v0; }
    protocol::raft::VoteRefusal::AlreadyVoted { candidate: v0 } => { let _: base::NodeId = v0; }
    protocol::raft::VoteRefusal::HeardLeader { ago: v0 } => { let _: base::SimDuration = v0; }
    protocol::raft::VoteRefusal::LogBehind { theirs: v0, own: v1 } => { let _: protocol::raft::LogEnd = v0; let _: protocol::raft::LogEnd = v1; }
} }
fn f2905() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::VoteRefusal>(); }
fn f2906<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::VoteRefusal>(); }
fn f2908(a0: protocol::raft::Term, a1: protocol::raft::Index, a2: protocol::raft::Index, a3: Option<protocol::raft::Term>) -> Option<protocol::raft::Index> { protocol::raft::commit_rule::newly_committed(a0, a1, a2, a3) }
fn f2909(it: protocol::raft::locks::HeldLock) { let protocol::raft::locks::HeldLock { lock: v0, holder: v1, token: v2 } = it; let _: protocol::Key = v0; let _: base::ClientId = v1; let _: u64 = v2; }
fn f2910() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::locks::HeldLock>(); }
fn f2911<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::locks::HeldLock>(); }
fn f2912(it: protocol::raft::locks::Locks) { let protocol::raft::locks::Locks { .. } = it; }
fn f2914<'this>(a0: &'this protocol::raft::locks::Locks, a1: &protocol::Key) -> Option<&'this protocol::raft::locks::HeldLock> { <protocol::raft::locks::Locks>::get(a0, a1) }
fn f2916<'this>(a0: &'this protocol::raft::locks::Locks) -> &'this [protocol::raft::locks::HeldLock] { <protocol::raft::locks::Locks>::held(a0) }
fn f2918<'this>(a0: &'this protocol::raft::locks::Locks) -> &'this [protocol::raft::locks::Renewal] { <protocol::raft::locks::Locks>::leases(a0) }
fn f2920(a0: &mut protocol::raft::locks::Locks, a1: base::ClientId, a2: &protocol::Key, a3: protocol::LockAct) -> protocol::Reply { <protocol::raft::locks::Locks>::apply(a0, a1, a2, a3) }
fn f2922(a0: &mut protocol::raft::locks::Locks, a1: protocol::raft::locks::Renewal) -> bool { <protocol::raft::locks::Locks>::expire(a0, a1) }
fn f2923() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<protocol::raft::locks::Locks>(); }
fn f2924<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::locks::Locks>(); }
fn f2925(it: protocol::raft::locks::Renewal) { let protocol::raft::locks::Renewal { client: v0, number: v1 } = it; let _: base::ClientId = v0; let _: u64 = v1; }
fn f2926() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::raft::locks::Renewal>(); }
fn f2927<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::locks::Renewal>(); }
fn f2928(it: protocol::raft::log_match::Meeting) { match it {
    protocol::raft::log_match::Meeting::Agree => { }
    protocol::raft::log_match::Meeting::Covered => { }
    protocol::raft::log_match::Meeting::Mismatch { term: v0 } => { let _: protocol::raft::Term = v0; }
    protocol::raft::log_match::Meeting::Missing { last: v0 } => { let _: protocol::raft::Index = v0; }
} }
fn f2929() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::raft::log_match::Meeting>(); }
fn f2931(a0: &protocol::raft::Log, a1: protocol::raft::Index, a2: &[protocol::raft::Entry]) -> usize { protocol::raft::log_match::known(a0, a1, a2) }
fn f2933(a0: &protocol::raft::Log, a1: protocol::raft::LogEnd) -> protocol::raft::log_match::Meeting { protocol::raft::log_match::meeting(a0, a1) }
fn f2935(a0: &protocol::raft::Log, a1: protocol::raft::Index) -> protocol::raft::Index { protocol::raft::log_match::retry_from(a0, a1) }
fn f2936(it: protocol::raft::quorum::Quorum) { let protocol::raft::quorum::Quorum { .. } = it; }
fn f2938(a0: base::NodeSet) -> protocol::raft::quorum::Quorum { <protocol::raft::quorum::Quorum>::of(a0) }
fn f2940(a0: base::NodeSet, a1: base::NodeSet) -> protocol::raft::quorum::Quorum { <protocol::raft::quorum::Quorum>::joint(a0, a1) }
fn f2942<T: Copy + Ord + Default>(a0: protocol::raft::quorum::Quorum, a1: impl Fn(base::NodeId) -> T) -> Option<T> { <protocol::raft::quorum::Quorum>::reached::<T>(a0, a1) }
fn f2944(a0: protocol::raft::quorum::Quorum, a1: impl Fn(base::NodeId) -> Option<bool>) -> protocol::raft::quorum::VoteResult { <protocol::raft::quorum::Quorum>::vote(a0, a1) }
fn f2946(a0: protocol::raft::quorum::Quorum, a1: base::NodeSet) -> bool { <protocol::raft::quorum::Quorum>::is_reached_by(a0, a1) }
fn f2947() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::raft::quorum::Quorum>(); }
fn f2948(it: protocol::raft::quorum::VoteResult) { match it {
    protocol::raft::quorum::VoteResult::Won => { }
    protocol::raft::quorum::VoteResult::Lost => { }
    protocol::raft::quorum::VoteResult::Pending => { }
} }
fn f2949() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::raft::quorum::VoteResult>(); }
fn f2951(a0: usize) -> usize { protocol::raft::quorum::majority(a0) }
fn f2952(it: protocol::raft::store::Store) { let protocol::raft::store::Store { .. } = it; }
fn f2954<'this>(a0: &'this protocol::raft::store::Store, a1: &protocol::Key) -> Option<&'this protocol::Value> { <protocol::raft::store::Store>::get(a0, a1) }
fn f2956(a0: &protocol::raft::store::Store, a1: &protocol::Key) -> std::sync::Arc<data::Text> { <protocol::raft::store::Store>::text(a0, a1) }
fn f2958(a0: &mut protocol::raft::store::Store, a1: &protocol::raft::Letters) { <protocol::raft::store::Store>::type_in(a0, a1) }
fn f2960<'this>(a0: &'this protocol::raft::store::Store) -> impl Iterator<Item = (&'this protocol::Key, &'this protocol::Value)> { <protocol::raft::store::Store>::iter(a0) }
fn f2962(a0: &mut protocol::raft::store::Store, a1: &protocol::raft::Proposal, a2: bool) -> (protocol::Reply, bool) { <protocol::raft::store::Store>::apply_once(a0, a1, a2) }
fn f2964<'this>(a0: &'this protocol::raft::store::Store) -> &'this protocol::raft::locks::Locks { <protocol::raft::store::Store>::locks(a0) }
fn f2966<'this>(a0: &'this mut protocol::raft::store::Store) -> &'this mut protocol::raft::locks::Locks { <protocol::raft::store::Store>::locks_mut(a0) }
fn f2968(a0: &mut protocol::raft::store::Store, a1: &protocol::Operation) -> protocol::Reply { <protocol::raft::store::Store>::apply(a0, a1) }
fn f2969() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize + FromIterator<(protocol::Key, protocol::Value)>>() {} is::<protocol::raft::store::Store>(); }
fn f2970<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::raft::store::Store>(); }
fn f2971(it: protocol::raft::vote::Ask) { let protocol::raft::vote::Ask { candidate: v0, term: v1, last: v2, ballot: v3 } = it; let _: base::NodeId = v0; let _: protocol::raft::Term = v1; let _: protocol::raft::LogEnd = v2; let _: protocol::raft::Ballot = v3; }
fn f2972() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::raft::vote::Ask>(); }
fn f2973(it: protocol::raft::vote::Voter) { let protocol::raft::vote::Voter { term: v0, voted_for: v1, last: v2, bound_since: v3 } = it; let _: protocol::raft::Term = v0; let _: Option<base::NodeId> = v1; let _: protocol::raft::LogEnd = v2; let _: Option<base::SimDuration> = v3; }
fn f2974() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::raft::vote::Voter>(); }
fn f2976(a0: &protocol::raft::vote::Voter, a1: &protocol::raft::vote::Ask) -> Option<protocol::raft::VoteRefusal> { protocol::raft::vote::refusal(a0, a1) }
fn f2977(it: protocol::redlock::Break) { match it {
    protocol::redlock::Break::NoDelayedRestart => { }
} }
fn f2979() { let _: [protocol::redlock::Break; 1] = <protocol::redlock::Break>::ALL; }
const fn f2981(a0: protocol::redlock::Break) -> &'static str { <protocol::redlock::Break>::name(a0) }
const fn f2983(a0: protocol::redlock::Break) -> &'static str { <protocol::redlock::Break>::effect(a0) }
fn f2985(a0: &str) -> Option<protocol::redlock::Break> { <protocol::redlock::Break>::named(a0) }
fn f2986() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize + std::fmt::Display>() {} is::<protocol::redlock::Break>(); }
fn f2987<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::redlock::Break>(); }
fn f2988() { fn is<It: FromIterator<protocol::redlock::Break> + From<protocol::redlock::Break>>() {} is::<protocol::redlock::Breaks>(); }
fn f2989(it: protocol::redlock::Breaks) { let protocol::redlock::Breaks { .. } = it; }
fn f2991() { let _: protocol::redlock::Breaks = <protocol::redlock::Breaks>::NONE; }
fn f2993(a0: protocol::redlock::Breaks, a1: protocol::redlock::Break) -> protocol::redlock::Breaks { <protocol::redlock::Breaks>::with(a0, a1) }
fn f2995(a0: protocol::redlock::Breaks, a1: protocol::redlock::Break, a2: bool) -> protocol::redlock::Breaks { <protocol::redlock::Breaks>::switched(a0, a1, a2) }
fn f2997(a0: protocol::redlock::Breaks, a1: protocol::redlock::Break) -> bool { <protocol::redlock::Breaks>::contains(a0, a1) }
fn f2999(a0: protocol::redlock::Breaks) -> bool { <protocol::redlock::Breaks>::is_empty(a0) }
fn f3001(a0: protocol::redlock::Breaks) -> impl Iterator<Item = protocol::redlock::Break> { <protocol::redlock::Breaks>::iter(a0) }
fn f3002() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + FromIterator<protocol::redlock::Break> + From<protocol::redlock::Break> + std::fmt::Display + Serialize>() {} is::<protocol::redlock::Breaks>(); }
fn f3003<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::redlock::Breaks>(); }
fn f3004(it: protocol::redlock::Granted) { let protocol::redlock::Granted { holder: v0, token: v1, until: v2 } = it; let _: base::ClientId = v0; let _: u64 = v1; let _: base::Wall = v2; }
fn f3005() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::redlock::Granted>(); }
fn f3006(it: protocol::redlock::NoMessage) { match it {
} }
fn f3007() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::redlock::NoMessage>(); }
fn f3008<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::redlock::NoMessage>(); }
fn f3009(it: protocol::redlock::Redlock) { let protocol::redlock::Redlock { .. } = it; }
fn f3011<'this>(a0: &'this protocol::redlock::Redlock) -> impl Iterator<Item = (&'this protocol::Key, &'this protocol::redlock::Granted)> { <protocol::redlock::Redlock>::granted(a0) }
fn f3013(a0: &protocol::redlock::Redlock) -> base::Monotonic { <protocol::redlock::Redlock>::silent_until(a0) }
fn f3015<'this>(a0: &'this protocol::redlock::Redlock) -> Option<&'this protocol::storage::Storage> { <protocol::redlock::Redlock>::storage(a0) }
fn f3016() { fn is<It: Send + Sync + Clone + Debug + protocol::Protocol + check::Watched>() {} is::<protocol::redlock::Redlock>(); }
fn f3017() { fn is<It: check::Monitors<protocol::redlock::Redlock>>() {} is::<family::redlock::monitors::Monitors>(); }
fn f3018(it: protocol::redlock::RedlockChange) { match it {
    protocol::redlock::RedlockChange::HasRun => { }
    protocol::redlock::RedlockChange::Saved(v0, v1) => { let _: protocol::Key = v0; let _: protocol::storage::Saved = v1; }
} }
fn f3019() { fn is<It: Send + Sync + Clone + Debug>() {} is::<protocol::redlock::RedlockChange>(); }
fn f3020(it: protocol::redlock::RedlockConfig) { let protocol::redlock::RedlockConfig { lock_lease: v0, storage: v1, break_it: v2 } = it; let _: base::SimDuration = v0; let _: bool = v1; let _: protocol::redlock::Breaks = v2; }
fn f3021() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default + protocol::settings::Settings + lesson::Configures>() {} is::<protocol::redlock::RedlockConfig>(); }
fn f3022<'de>() where protocol::redlock::RedlockConfig: Default { fn is<'de, It: Deserialize<'de>>() where protocol::redlock::RedlockConfig: Default {} is::<protocol::redlock::RedlockConfig>(); }
fn f3023(it: protocol::redlock::RedlockDurable) { let protocol::redlock::RedlockDurable { .. } = it; }
fn f3024() { fn is<It: Send + Sync + Clone + Debug + Default>() {} is::<protocol::redlock::RedlockDurable>(); }
fn f3025(it: protocol::redlock::RedlockNote) { match it {
    protocol::redlock::RedlockNote::Forgot { holder: v0 } => { let _: base::ClientId = v0; }
    protocol::redlock::RedlockNote::KeepsSilent => { }
    protocol::redlock::RedlockNote::Storage(v0) => { let _: protocol::storage::StorageNote = v0; }
} }
fn f3026() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::redlock::RedlockNote>(); }
fn f3027<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::redlock::RedlockNote>(); }
fn f3029() { let _: base::TimerId = protocol::redlock::SWEEP_TIMER; }
fn f3030(it: protocol::settings::Cost) { match it {
    protocol::settings::Cost::Writes => { }
    protocol::settings::Cost::Twice => { }
    protocol::settings::Cost::Reads => { }
    protocol::settings::Cost::Calm => { }
    protocol::settings::Cost::Deletions => { }
    protocol::settings::Cost::Apart => { }
    protocol::settings::Cost::Locks => { }
} }
fn f3032(a0: protocol::settings::Cost) -> &'static str { <protocol::settings::Cost>::words(a0) }
fn f3033() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord>() {} is::<protocol::settings::Cost>(); }
fn f3034<C: 'static, T: 'static>(it: protocol::settings::Field<C, T>) where C: 'static, T: 'static { let protocol::settings::Field { get: v0, set: v1 } = it; let _: fn(&C) -> T = v0; let _: fn(&mut C, T) = v1; }
fn f3035<C: Debug + 'static, T: Debug + 'static>() { fn is<C: Debug + 'static, T: Debug + 'static, It: Debug>() {} is::<C, T, protocol::settings::Field<C, T>>(); }
fn f3036<C: 'static, T: 'static>() { fn is<C: 'static, T: 'static, It: Clone + Copy>() {} is::<C, T, protocol::settings::Field<C, T>>(); }
fn f3037(it: protocol::settings::Number) { let protocol::settings::Number { unit: v0, min: v1, max: v2 } = it; let _: protocol::settings::Unit = v0; let _: u64 = v1; let _: u64 = v2; }
fn f3039() { let _: protocol::settings::Number = <protocol::settings::Number>::TIMER; }
fn f3041() { let _: protocol::settings::Number = <protocol::settings::Number>::KEPT; }
const fn f3043(a0: u64, a1: u64, a2: &'static str) -> protocol::settings::Number { <protocol::settings::Number>::count(a0, a1, a2) }
const fn f3045(a0: u64) -> protocol::settings::Number { <protocol::settings::Number>::share(a0) }
fn f3046() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::settings::Number>(); }
fn f3047<C: 'static>(it: protocol::settings::Section<C>) where C: 'static { let protocol::settings::Section { name: v0, settings: v1 } = it; let _: &'static str = v0; let _: &'static [protocol::settings::Setting<C>] = v1; }
fn f3048<C: Debug + 'static>() { fn is<C: Debug + 'static, It: Debug>() {} is::<C, protocol::settings::Section<C>>(); }
fn f3049<C: 'static>(it: protocol::settings::Setting<C>) where C: 'static { let protocol::settings::Setting { key: v0, name: v1, phrase: v2, sentence: v3, value: v4 } = it; let _: &'static str = v0; let _: &'static str = v1; let _: &'static str = v2; let _: &'static str = v3; let _: protocol::settings::Value<C> = v4; }
fn f3050<C: Debug + 'static>() { fn is<C: Debug + 'static, It: Debug>() {} is::<C, protocol::settings::Setting<C>>(); }
struct T3051<It>(It);
impl<It> protocol::settings::Settings for T3051<It> where It: protocol::settings::Settings, Self: Clone + Debug + Default + PartialEq + 'static {
    const NAME: &'static str = loop {};
    const ABOUT: &'static str = loop {};
    const SECTIONS: &'static [protocol::settings::Section<Self>] = loop {};
    const RULES: &'static [protocol::settings::Setting<Self>] = loop {};
    const ROLES: &'static [protocol::Role] = loop {};
    const HAS_SESSIONS: bool = loop {};
    const HAS_LEVELS: bool = loop {};
    const CHANGES_MEMBERS: bool = loop {};
    fn problems(self: &Self, _: u8) -> Vec<(&'static str, &'static str)> { loop {} }
    fn cost(_: &str) -> protocol::settings::Cost { loop {} }
    fn has_elections(self: &Self) -> bool { loop {} }
    fn class(self: &Self, _: u8) -> Option<protocol::Class> { loop {} }
    fn locks(self: &Self) -> Option<protocol::LockTerms> { loop {} }
    fn has_text_at(self: &Self, _: &protocol::Key) -> bool { loop {} }
}
struct T3052<It>(It);
impl<It> protocol::settings::Settings for T3052<It> where It: protocol::settings::Settings, Self: Clone + Debug + Default + PartialEq + 'static {
    const NAME: &'static str = loop {};
    const ABOUT: &'static str = loop {};
    const SECTIONS: &'static [protocol::settings::Section<Self>] = loop {};
    const RULES: &'static [protocol::settings::Setting<Self>] = loop {};
    const ROLES: &'static [protocol::Role] = loop {};
    fn problems(self: &Self, _: u8) -> Vec<(&'static str, &'static str)> { loop {} }
    fn cost(_: &str) -> protocol::settings::Cost { loop {} }
    fn class(self: &Self, _: u8) -> Option<protocol::Class> { loop {} }
}
fn f3053(it: protocol::settings::Unit) { match it {
    protocol::settings::Unit::Count(v0) => { let _: &'static str = v0; }
    protocol::settings::Unit::Milliseconds => { }
    protocol::settings::Unit::Seconds => { }
    protocol::settings::Unit::PerCent => { }
} }
fn f3054() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::settings::Unit>(); }
fn f3055<C: 'static>(it: protocol::settings::Value<C>) where C: 'static { match it {
    protocol::settings::Value::Switch(v0) => { let _: protocol::settings::Field<C, bool> = v0; }
    protocol::settings::Value::Number(v0, v1) => { let _: protocol::settings::Number = v0; let _: protocol::settings::Field<C, Option<u64>> = v1; }
    protocol::settings::Value::Span(v0, v1) => { let _: protocol::settings::Number = v0; let _: protocol::settings::Field<C, base::TimeSpan> = v1; }
    protocol::settings::Value::Choice(v0, v1) => { let _: &'static [protocol::settings::Word] = v0; let _: protocol::settings::Field<C, usize> = v1; }
    protocol::settings::Value::Table => { }
} }
fn f3056<C: Debug + 'static>() { fn is<C: Debug + 'static, It: Debug>() {} is::<C, protocol::settings::Value<C>>(); }
fn f3057(it: protocol::settings::Word) { let protocol::settings::Word { key: v0, name: v1, sentence: v2 } = it; let _: &'static str = v0; let _: &'static str = v1; let _: &'static str = v2; }
fn f3058() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<protocol::settings::Word>(); }
fn f3059(it: protocol::storage::Saved) { let protocol::storage::Saved { token: v0, by: v1 } = it; let _: u64 = v0; let _: base::RequestId = v1; }
fn f3060() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::storage::Saved>(); }
fn f3061<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::storage::Saved>(); }
fn f3062(it: protocol::storage::Storage) { let protocol::storage::Storage { .. } = it; }
fn f3064(a0: protocol::storage::Files, a1: bool) -> protocol::storage::Storage { <protocol::storage::Storage>::new(a0, a1) }
fn f3066(a0: &mut protocol::storage::Storage, a1: &protocol::Key, a2: protocol::storage::Saved) -> protocol::storage::StorageNote { <protocol::storage::Storage>::save(a0, a1, a2) }
fn f3068(a0: &protocol::storage::Storage, a1: &protocol::Key) -> Option<u64> { <protocol::storage::Storage>::fence(a0, a1) }
fn f3070<'this>(a0: &'this protocol::storage::Storage) -> &'this protocol::storage::Files { <protocol::storage::Storage>::files(a0) }
fn f3072(a0: &protocol::storage::Storage, a1: &protocol::Key) -> Option<protocol::Value> { <protocol::storage::Storage>::value(a0, a1) }
fn f3073() { fn is<It: Send + Sync + Clone + Debug + Default>() {} is::<protocol::storage::Storage>(); }
fn f3074(it: protocol::storage::StorageNote) { match it {
    protocol::storage::StorageNote::Took { save: v0, over: v1 } => { let _: protocol::storage::Saved = v0; let _: Option<protocol::storage::Saved> = v1; }
    protocol::storage::StorageNote::Refused { save: v0, seen: v1 } => { let _: protocol::storage::Saved = v0; let _: u64 = v1; }
} }
fn f3076(a0: protocol::storage::StorageNote) -> protocol::Reply { <protocol::storage::StorageNote>::reply(a0) }
fn f3077() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<protocol::storage::StorageNote>(); }
fn f3078<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<protocol::storage::StorageNote>(); }
fn f3079(it: session::Branch) { let session::Branch { .. } = it; }
fn f3081(a0: &session::Branch) -> session::BranchId { <session::Branch>::id(a0) }
fn f3083<'this>(a0: &'this session::Branch) -> &'this str { <session::Branch>::name(a0) }
fn f3085(a0: &session::Branch) -> Option<(session::BranchId, base::Moment)> { <session::Branch>::parent(a0) }
fn f3087<'this>(a0: &'this session::Branch) -> &'this [(base::Moment, sim::Command)] { <session::Branch>::commands(a0) }
fn f3089(a0: &session::Branch) -> base::Moment { <session::Branch>::furthest(a0) }
fn f3090() { fn is<It: Send + Sync + Clone + Debug>() {} is::<session::Branch>(); }
fn f3091(it: session::BranchId) { let session::BranchId(v0) = it; let _: u32 = v0; }
fn f3092() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord>() {} is::<session::BranchId>(); }
fn f3093(it: session::Cluster) { match it {
    session::Cluster::Raft(v0) => { let _: sim::World<protocol::raft::Raft> = v0; }
    session::Cluster::Leaderless(v0) => { let _: sim::World<protocol::leaderless::Leaderless> = v0; }
    session::Cluster::Backup(v0) => { let _: sim::World<protocol::backup::Backup> = v0; }
    session::Cluster::Redlock(v0) => { let _: sim::World<protocol::redlock::Redlock> = v0; }
    session::Cluster::Clocked(v0) => { let _: sim::World<protocol::clocked::Clocked> = v0; }
} }
fn f3095(a0: &lesson::Scenario, a1: u32) -> session::Cluster { <session::Cluster>::new(a0, a1) }
fn f3097<'this>(a0: &'this session::Cluster) -> Option<&'this sim::World<protocol::raft::Raft>> { <session::Cluster>::as_raft(a0) }
fn f3099<'this>(a0: &'this session::Cluster) -> Option<&'this sim::World<protocol::leaderless::Leaderless>> { <session::Cluster>::as_leaderless(a0) }
fn f3101(a0: &session::Cluster) -> base::Moment { <session::Cluster>::now(a0) }
fn f3103(a0: &session::Cluster) -> u64 { <session::Cluster>::trace_hash(a0) }
fn f3105(a0: &session::Cluster) -> check::History { <session::Cluster>::history(a0) }
fn f3107(a0: &session::Cluster, a1: base::ClientId) -> bool { <session::Cluster>::is_asleep(a0, a1) }
fn f3109(a0: &session::Cluster) -> u64 { <session::Cluster>::records(a0) }
fn f3111(a0: &session::Cluster) -> u64 { <session::Cluster>::trace_bytes(a0) }
fn f3113<'this>(a0: &'this session::Cluster) -> &'this sim::WorldConfig { <session::Cluster>::config(a0) }
fn f3115<'this>(a0: &'this session::Cluster) -> &'this sim::Counters { <session::Cluster>::counters(a0) }
fn f3117(a0: &session::Cluster) -> Option<sim::Halt> { <session::Cluster>::halted(a0) }
fn f3119(a0: &mut session::Cluster, a1: base::SimTime) -> bool { <session::Cluster>::step_until(a0, a1) }
fn f3121(a0: &mut session::Cluster, a1: base::SimTime) { <session::Cluster>::advance(a0, a1) }
fn f3123(a0: &mut session::Cluster, a1: base::Moment) { <session::Cluster>::advance_to(a0, a1) }
fn f3125(a0: &mut session::Cluster, a1: &sim::Command) -> Result<(), sim::CommandError> { <session::Cluster>::apply(a0, a1) }
fn f3127(a0: &mut session::Cluster) -> Option<base::SimTime> { <session::Cluster>::next_event_at(a0) }
fn f3129(a0: &session::Cluster, a1: &mut check::Invariants) { <session::Cluster>::show(a0, a1) }
fn f3131<V: session::Visit>(a0: &session::Cluster, a1: V) -> V::Out { <session::Cluster>::visit::<V>(a0, a1) }
fn f3133(a0: &session::Cluster, a1: &session::Cluster) -> Option<session::Difference> { <session::Cluster>::first_difference(a0, a1) }
fn f3134() { fn is<It: Send + Sync + Clone + Debug + check::Facts>() {} is::<session::Cluster>(); }
fn f3135(it: session::Difference) { let session::Difference { record: v0, first: v1, second: v2 } = it; let _: base::RecordId = v0; let _: Option<base::SimTime> = v1; let _: Option<base::SimTime> = v2; }
fn f3136() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<session::Difference>(); }
fn f3137(it: session::Ensemble) { let session::Ensemble { .. } = it; }
fn f3139(a0: Vec<session::Session>) -> session::Ensemble { <session::Ensemble>::new(a0) }
fn f3141<'this>(a0: &'this session::Ensemble) -> &'this [session::Session] { <session::Ensemble>::sessions(a0) }
fn f3143<'this>(a0: &'this mut session::Ensemble, a1: usize) -> Option<&'this mut session::Session> { <session::Ensemble>::session_mut(a0, a1) }
fn f3145(a0: &mut session::Ensemble, a1: base::SimTime) { <session::Ensemble>::advance(a0, a1) }
fn f3147(a0: &mut session::Ensemble, a1: base::SimTime) { <session::Ensemble>::seek(a0, a1) }
fn f3148() { fn is<It: Send + Sync + Clone + Debug>() {} is::<session::Ensemble>(); }
fn f3150() { let _: u8 = session::RECORD_FORMAT; }
fn f3151(it: session::RecordError) { match it {
    session::RecordError::TooLong(v0) => { let _: usize = v0; }
    session::RecordError::Empty => { }
    session::RecordError::Newer(v0) => { let _: u8 = v0; }
    session::RecordError::NewerProgram(v0) => { let _: String = v0; }
    session::RecordError::NoFormat => { }
    session::RecordError::Damaged => { }
    session::RecordError::Trailing(v0) => { let _: usize = v0; }
    session::RecordError::TooManyCommands(v0) => { let _: usize = v0; }
    session::RecordError::Contradiction(v0) => { let _: &'static str = v0; }
} }
fn f3152() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<session::RecordError>(); }
fn f3153() { fn is<It: From<session::RecordError>>() {} is::<session::link::LinkError>(); }
fn f3154(it: session::Replay) { let session::Replay { .. } = it; }
fn f3156(a0: &lesson::Scenario, a1: session::RunRecord) -> Result<session::Replay, session::SessionError> { <session::Replay>::new(a0, a1) }
fn f3158(a0: &mut session::Replay, a1: u64) -> Result<bool, session::SessionError> { <session::Replay>::advance_some(a0, a1) }
fn f3160(a0: &mut session::Replay, a1: u64) -> bool { <session::Replay>::advance_anyway(a0, a1) }
fn f3162(a0: &session::Replay) -> usize { <session::Replay>::left_out(a0) }
fn f3164(a0: &session::Replay) -> u16 { <session::Replay>::thousandths(a0) }
fn f3166(a0: session::Replay) -> Result<session::Session, session::SessionError> { <session::Replay>::finish(a0) }
fn f3167() { fn is<It: Send + Sync + Clone + Debug>() {} is::<session::Replay>(); }
fn f3168(it: session::RunRecord) { let session::RunRecord { engine: v0, scenario: v1, seed: v2, commands: v3, at: v4, applied: v5, hash: v6, stores: v7 } = it; let _: String = v0; let _: session::ScenarioRef = v1; let _: u32 = v2; let _: Vec<(base::Moment, sim::Command)> = v3; let _: base::Moment = v4; let _: u32 = v5; let _: u64 = v6; let _: Vec<session::StoreRun> = v7; }
fn f3170(a0: &session::RunRecord) -> Vec<u8> { <session::RunRecord>::encode(a0) }
fn f3172(a0: &[u8]) -> Result<session::RunRecord, session::RecordError> { <session::RunRecord>::decode(a0) }
fn f3174(a0: &session::RunRecord, a1: usize) -> Option<session::RunRecord> { <session::RunRecord>::of_store(a0, a1) }
fn f3176(a0: &session::RunRecord, a1: usize) -> session::RunRecord { <session::RunRecord>::of_store_at(a0, a1) }
fn f3177() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<session::RunRecord>(); }
fn f3178<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<session::RunRecord>(); }
fn f3179(it: session::RunReport) { let session::RunReport { cluster: v0, end: v1, trace_hash: v2, counters: v3, claims: v4, broken: v5, claimed_broken: v6, leaderships: v7, halted: v8 } = it; let _: session::Cluster = v0; let _: base::Moment = v1; let _: u64 = v2; let _: sim::Counters = v3; let _: Vec<lesson::ClaimVerdict> = v4; let _: Vec<check::InvariantBroken> = v5; let _: Vec<check::Invariant> = v6; let _: Vec<check::Leadership> = v7; let _: Option<sim::Halt> = v8; }
fn f3181(a0: &session::RunReport) -> bool { <session::RunReport>::is_good(a0) }
fn f3183(a0: &session::RunReport) -> bool { <session::RunReport>::is_safe(a0) }
fn f3185(a0: &session::RunReport, a1: &check::InvariantBroken) -> bool { <session::RunReport>::is_claimed(a0, a1) }
fn f3186() { fn is<It: Send + Sync + Clone + Debug>() {} is::<session::RunReport>(); }
fn f3187(it: session::ScenarioRef) { match it {
    session::ScenarioRef::Named(v0) => { let _: String = v0; }
    session::ScenarioRef::Inline(v0) => { let _: Box<lesson::Scenario> = v0; }
} }
fn f3188() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<session::ScenarioRef>(); }
fn f3189<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<session::ScenarioRef>(); }
fn f3190(it: session::Session) { let session::Session { .. } = it; }
fn f3192(a0: &mut session::Session, a1: &sim::Command) -> Result<(), session::SessionError> { <session::Session>::apply(a0, a1) }
fn f3194(a0: &mut session::Session) -> Result<(), session::SessionError> { <session::Session>::undo(a0) }
fn f3196(a0: &mut session::Session) -> Result<(), session::SessionError> { <session::Session>::redo(a0) }
fn f3198(a0: &session::Session) -> Option<session::BranchId> { <session::Session>::undone(a0) }
fn f3200<'this>(a0: &'this session::Session) -> &'this [session::Branch] { <session::Session>::branches(a0) }
fn f3202<'this>(a0: &'this session::Session) -> &'this session::Branch { <session::Session>::active_branch(a0) }
fn f3204(a0: &mut session::Session, a1: &str) { <session::Session>::rename_branch(a0, a1) }
fn f3206(a0: &mut session::Session, a1: session::BranchId) -> Result<(), session::SessionError> { <session::Session>::switch_to(a0, a1) }
fn f3208(a0: &session::Session) -> usize { <session::Session>::applied(a0) }
fn f3210(a0: &session::Session, a1: usize, a2: base::SimTime, a3: bool) -> session::Session { <session::Session>::fork_at(a0, a1, a2, a3) }
fn f3212(a0: &mut session::Session, a1: usize, a2: base::SimTime) { <session::Session>::unplay(a0, a1, a2) }
fn f3214(a0: &mut session::Session) { <session::Session>::forget_ahead(a0) }
fn f3216(a0: &lesson::Scenario, a1: u32) -> Result<session::Session, session::SessionError> { <session::Session>::new(a0, a1) }
fn f3218(a0: &lesson::Scenario, a1: u32, a2: session::Spacing) -> Result<session::Session, session::SessionError> { <session::Session>::with_spacing(a0, a1, a2) }
fn f3220(a0: &lesson::Scenario, a1: &session::RunRecord) -> Result<session::Session, session::SessionError> { <session::Session>::replay(a0, a1) }
fn f3222<'this>(a0: &'this session::Session) -> &'this lesson::Scenario { <session::Session>::scenario(a0) }
fn f3224(a0: &session::Session) -> std::sync::Arc<lesson::Scenario> { <session::Session>::scenario_shared(a0) }
fn f3226(a0: &session::Session) -> u32 { <session::Session>::seed(a0) }
fn f3228<'this>(a0: &'this session::Session) -> &'this session::Cluster { <session::Session>::cluster(a0) }
fn f3230<'this>(a0: &'this session::Session) -> &'this session::Cluster { <session::Session>::furthest(a0) }
fn f3232(a0: &session::Session) -> base::Moment { <session::Session>::now(a0) }
fn f3234(a0: &mut session::Session) -> Option<base::SimTime> { <session::Session>::next_at(a0) }
fn f3236(a0: &session::Session) -> u64 { <session::Session>::trace_hash(a0) }
fn f3238(a0: &mut session::Session, a1: base::SimTime) { <session::Session>::advance(a0, a1) }
fn f3240(a0: &mut session::Session, a1: base::SimTime, a2: u64) -> bool { <session::Session>::advance_some(a0, a1, a2) }
fn f3242(a0: &mut session::Session) -> bool { <session::Session>::step(a0) }
fn f3244(a0: &mut session::Session, a1: base::SimTime) -> bool { <session::Session>::step_until(a0, a1) }
fn f3246(a0: &mut session::Session) -> bool { <session::Session>::step_back(a0) }
fn f3248(a0: &mut session::Session, a1: base::SimTime) { <session::Session>::seek(a0, a1) }
fn f3250(a0: &mut session::Session, a1: base::Moment) { <session::Session>::seek_moment(a0, a1) }
fn f3252(a0: &session::Session) -> usize { <session::Session>::checkpoints(a0) }
fn f3254(a0: &session::Session, a1: session::ScenarioRef) -> session::RunRecord { <session::Session>::record(a0, a1) }
fn f3255() { fn is<It: Send + Sync + Clone + Debug>() {} is::<session::Session>(); }
fn f3256(it: session::SessionError) { match it {
    session::SessionError::Scenario(v0) => { let _: Vec<lesson::ScenarioError> = v0; }
    session::SessionError::Command(v0) => { let _: sim::CommandError = v0; }
    session::SessionError::NothingToUndo => { }
    session::SessionError::NothingToRedo => { }
    session::SessionError::NoBranch(v0) => { let _: session::BranchId = v0; }
    session::SessionError::Replay { number: v0, at: v1, error: v2 } => { let _: usize = v0; let _: base::Moment = v1; let _: sim::CommandError = v2; }
} }
fn f3257() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display + From<sim::CommandError>>() {} is::<session::SessionError>(); }
fn f3258() { fn is<It: From<session::SessionError>>() {} is::<session::walk::WalkError>(); }
fn f3259(it: session::Spacing) { let session::Spacing { events: v0, most: v1 } = it; let _: u64 = v0; let _: usize = v1; }
fn f3260() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Default>() {} is::<session::Spacing>(); }
fn f3261(it: session::StoreRun) { let session::StoreRun { commands: v0, at: v1, applied: v2, hash: v3 } = it; let _: Vec<(base::Moment, sim::Command)> = v0; let _: base::Moment = v1; let _: u32 = v2; let _: u64 = v3; }
fn f3262() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<session::StoreRun>(); }
fn f3263<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<session::StoreRun>(); }
struct T3264<It>(It);
impl<It> session::Visit for T3264<It> where It: session::Visit {
    type Out = <It as session::Visit>::Out;
    fn visit<P: protocol::Protocol>(self: Self, _: &sim::World<P>) -> Self::Out { loop {} }
}
fn f3265(it: session::homework::Actions) { let session::homework::Actions { commands: v0, until: v1 } = it; let _: Vec<(base::Moment, sim::Command)> = v0; let _: base::Moment = v1; }
fn f3267(a0: &session::walk::Place, a1: &session::Session) -> session::homework::Actions { <session::homework::Actions>::since(a0, a1) }
fn f3269(a0: &session::homework::Actions, a1: &lesson::Step, a2: &session::walk::Place) -> Result<(), String> { <session::homework::Actions>::replay(a0, a1, a2) }
fn f3270() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<session::homework::Actions>(); }
fn f3271<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<session::homework::Actions>(); }
fn f3272(it: session::homework::FileError) { match it {
    session::homework::FileError::Foreign => { }
    session::homework::FileError::Damaged => { }
    session::homework::FileError::Newer => { }
} }
fn f3273() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<session::homework::FileError>(); }
fn f3274(it: session::homework::HandedIn) { let session::homework::HandedIn { homework: v0, other_name: v1, is_edited: v2 } = it; let _: session::homework::Homework = v0; let _: Option<String> = v1; let _: bool = v2; }
fn f3276(a0: &str) -> Result<session::homework::HandedIn, session::homework::FileError> { <session::homework::HandedIn>::read(a0) }
fn f3277() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<session::homework::HandedIn>(); }
fn f3278(it: session::homework::Homework) { let session::homework::Homework { lesson: v0, edition: v1, name: v2, seed: v3, steps: v4 } = it; let _: String = v0; let _: u64 = v1; let _: String = v2; let _: u32 = v3; let _: Vec<session::homework::Work> = v4; }
fn f3280(a0: &session::homework::Homework) -> String { <session::homework::Homework>::to_file(a0) }
fn f3282(a0: &lesson::Lesson, a1: &str) -> Option<session::homework::Homework> { <session::homework::Homework>::new(a0, a1) }
fn f3284<'this>(a0: &'this session::homework::Homework, a1: &str) -> Option<&'this session::homework::Work> { <session::homework::Homework>::work(a0, a1) }
fn f3286<'this>(a0: &'this mut session::homework::Homework, a1: &str) -> &'this mut session::homework::Work { <session::homework::Homework>::work_mut(a0, a1) }
fn f3288(a0: &session::homework::Homework) -> u64 { <session::homework::Homework>::minutes(a0) }
fn f3289() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<session::homework::Homework>(); }
fn f3290<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<session::homework::Homework>(); }
fn f3291(it: session::homework::Mark) { match it {
    session::homework::Mark::Alone => { }
    session::homework::Mark::WithHints => { }
    session::homework::Mark::Shown => { }
    session::homework::Mark::Skipped => { }
    session::homework::Mark::Refuted(v0) => { let _: String = v0; }
} }
fn f3292() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<session::homework::Mark>(); }
fn f3293(it: session::homework::Marks) { let session::homework::Marks { goals: v0, questions: v1, right: v2, attempts: v3 } = it; let _: Vec<(String, session::homework::Mark)> = v0; let _: usize = v1; let _: usize = v2; let _: usize = v3; }
fn f3295(a0: &session::homework::Homework, a1: &lesson::Lesson) -> session::homework::Marks { <session::homework::Marks>::of(a0, a1) }
fn f3297(a0: &session::homework::Marks, a1: &session::homework::Mark) -> usize { <session::homework::Marks>::count(a0, a1) }
fn f3298() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<session::homework::Marks>(); }
fn f3300() { let _: usize = session::homework::NAME_MAX; }
fn f3301(it: session::homework::Work) { let session::homework::Work { step: v0, ms: v1, answers: v2, hints: v3, was_shown: v4, actions: v5 } = it; let _: String = v0; let _: u32 = v1; let _: Vec<Option<u8>> = v2; let _: u8 = v3; let _: bool = v4; let _: Option<session::homework::Actions> = v5; }
fn f3302() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<session::homework::Work>(); }
fn f3303<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<session::homework::Work>(); }
fn f3305(a0: &lesson::Lesson) -> u64 { session::homework::edition(a0) }
fn f3307(a0: &lesson::Lesson, a1: &str) -> u32 { session::homework::seed_for(a0, a1) }
fn f3309() { let _: usize = session::link::LINK_MAX; }
fn f3310(it: session::link::LinkError) { match it {
    session::link::LinkError::NoRun => { }
    session::link::LinkError::NotOurs => { }
    session::link::LinkError::Newer(v0) => { let _: u32 = v0; }
    session::link::LinkError::Damaged => { }
    session::link::LinkError::TooLong(v0) => { let _: usize = v0; }
    session::link::LinkError::Record(v0) => { let _: session::RecordError = v0; }
} }
fn f3311() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display + From<session::RecordError>>() {} is::<session::link::LinkError>(); }
fn f3312(it: session::link::TooLong) { let session::link::TooLong { length: v0 } = it; let _: usize = v0; }
fn f3313() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<session::link::TooLong>(); }
fn f3315(a0: &str) -> &str { session::link::bare(a0) }
fn f3317(a0: &str) -> Result<session::RunRecord, session::link::LinkError> { session::link::decode(a0) }
fn f3319(a0: &session::RunRecord) -> Result<String, session::link::TooLong> { session::link::encode(a0) }
fn f3321(a0: &session::RunRecord) -> String { session::link::encode_whole(a0) }
fn f3323(a0: &str, a1: String) -> (String, String) { session::link::parts(a0, a1) }
fn f3324(it: session::pacelc::Anomaly) { match it {
    session::pacelc::Anomaly::AfterWrite => { }
    session::pacelc::Anomaly::DuringWrite => { }
    session::pacelc::Anomaly::BrokenOff => { }
    session::pacelc::Anomaly::InTurn => { }
} }
fn f3326(a0: session::pacelc::Anomaly) -> &'static str { <session::pacelc::Anomaly>::sentence(a0) }
fn f3327() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<session::pacelc::Anomaly>(); }
fn f3328(it: session::pacelc::Place) { let session::pacelc::Place { class: v0, write: v1, read: v2, reads: v3, stale_reads: v4, asked_when_cut: v5, refused_when_cut: v6, anomaly: v7, conflicts_when_cut: v8, lost_when_cut: v9 } = it; let _: protocol::Class = v0; let _: base::SimDuration = v1; let _: base::SimDuration = v2; let _: u32 = v3; let _: u32 = v4; let _: u32 = v5; let _: u32 = v6; let _: Option<session::pacelc::Anomaly> = v7; let _: u32 = v8; let _: u32 = v9; }
fn f3329() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<session::pacelc::Place>(); }
fn f3330(it: session::pacelc::PlaceError) { match it {
    session::pacelc::PlaceError::OneNode => { }
    session::pacelc::PlaceError::NoWrites => { }
    session::pacelc::PlaceError::Unanswered => { }
    session::pacelc::PlaceError::Stopped => { }
} }
fn f3331() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<session::pacelc::PlaceError>(); }
async fn f3333(a0: &lesson::Scenario, a1: impl std::ops::AsyncFnMut() -> bool) -> Result<session::pacelc::Place, session::pacelc::PlaceError> { session::pacelc::place(a0, a1).await }
fn f3334(it: session::proof::Finding) { let session::proof::Finding { step: v0, what: v1 } = it; let _: Option<String> = v0; let _: String = v1; }
fn f3335() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<session::proof::Finding>(); }
fn f3336(it: session::proof::Proof) { let session::proof::Proof { proven: v0, refuted: v1 } = it; let _: Vec<session::proof::Finding> = v0; let _: Vec<session::proof::Finding> = v1; }
fn f3338(a0: &session::proof::Proof) -> bool { <session::proof::Proof>::is_good(a0) }
fn f3339() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<session::proof::Proof>(); }
fn f3340(it: session::proof::Seeds) { let session::proof::Seeds { proof: v0, .. } = it; let _: session::proof::Proof = v0; }
fn f3342(a0: &std::sync::Arc<lesson::Lesson>) -> session::proof::Seeds { <session::proof::Seeds>::of(a0) }
fn f3344(a0: &session::proof::Seeds, a1: u32) -> Result<(), session::proof::Finding> { <session::proof::Seeds>::prove(a0, a1) }
fn f3345() { fn is<It: Send + Sync>() {} is::<session::proof::Seeds>(); }
fn f3347(a0: &std::sync::Arc<lesson::Lesson>) -> session::proof::Proof { session::proof::prove(a0) }
fn f3349(a0: &lesson::Scenario, a1: u32, a2: base::SimTime, a3: impl FnMut(base::SimTime) -> bool) -> session::RunReport { session::run_scenario(a0, a1, a2, a3) }
fn f3351(a0: &lesson::Scenario, a1: u32, a2: &[(base::Moment, sim::Command)], a3: base::Moment, a4: impl FnMut(base::SimTime) -> bool) -> session::RunReport { session::run_with(a0, a1, a2, a3, a4) }
fn f3352(it: session::under_cut::Met) { let session::under_cut::Met { write: v0, refuses_later: v1, read: v2, others: v3 } = it; let _: lesson::Fate = v0; let _: bool = v1; let _: lesson::Heard = v2; let _: Option<base::SimDuration> = v3; }
fn f3353() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<session::under_cut::Met>(); }
fn f3355(a0: &lesson::KnownSystem) -> session::under_cut::Met { session::under_cut::under_cut(a0) }
fn f3356(it: session::walk::Entry) { let session::walk::Entry { moment: v0, applied: v1, epoch: v2, records: v3 } = it; let _: base::Moment = v0; let _: usize = v1; let _: u64 = v2; let _: u64 = v3; }
fn f3358(a0: &session::Session) -> session::walk::Entry { <session::walk::Entry>::of(a0) }
fn f3359() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<session::walk::Entry>(); }
fn f3360(it: session::walk::Place) { let session::walk::Place { step: v0, trunk: v1, sides: v2, trail: v3, missed: v4, in_vain: v5 } = it; let _: usize = v0; let _: session::Session = v1; let _: Vec<session::walk::Side> = v2; let _: session::walk::Trail = v3; let _: u32 = v4; let _: Option<(lesson::Until, session::walk::Entry)> = v5; }
fn f3362<'this>(a0: &'this session::walk::Place) -> &'this session::Session { <session::walk::Place>::shown(a0) }
fn f3364<'this>(a0: &'this mut session::walk::Place) -> &'this mut session::Session { <session::walk::Place>::shown_mut(a0) }
fn f3366(a0: &session::walk::Place, a1: &lesson::Lesson) -> session::walk::Entry { <session::walk::Place>::observed_since(a0, a1) }
fn f3368(a0: &session::walk::Place) -> session::walk::Entry { <session::walk::Place>::since(a0) }
fn f3369() { fn is<It: Send + Sync + Clone + Debug>() {} is::<session::walk::Place>(); }
fn f3370(it: session::walk::Progress) { match it {
    session::walk::Progress::Open => { }
    session::walk::Progress::Reached => { }
    session::walk::Progress::Overdue => { }
} }
fn f3371() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<session::walk::Progress>(); }
fn f3372(it: session::walk::Side) { let session::walk::Side { session: v0, since: v1, variant: v2 } = it; let _: session::Session = v0; let _: session::walk::Entry = v1; let _: usize = v2; }
fn f3373() { fn is<It: Send + Sync + Clone + Debug>() {} is::<session::walk::Side>(); }
fn f3374(it: session::walk::Trail) { let session::walk::Trail { .. } = it; }
fn f3376(a0: &session::walk::Trail, a1: usize) -> Option<session::walk::Entry> { <session::walk::Trail>::entry(a0, a1) }
fn f3377() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq>() {} is::<session::walk::Trail>(); }
fn f3378(it: session::walk::Walk) { let session::walk::Walk { .. } = it; }
fn f3380(a0: &std::sync::Arc<lesson::Lesson>) -> Result<session::walk::Walk, session::walk::WalkError> { <session::walk::Walk>::start(a0) }
fn f3382(a0: &std::sync::Arc<lesson::Lesson>, a1: usize) -> Result<session::walk::Walk, session::walk::WalkError> { <session::walk::Walk>::reach(a0, a1) }
fn f3384(a0: &std::sync::Arc<lesson::Lesson>, a1: usize, a2: session::walk::Place) -> Result<session::walk::Walk, session::walk::WalkError> { <session::walk::Walk>::enter(a0, a1, a2) }
fn f3386(a0: &std::sync::Arc<lesson::Lesson>, a1: usize, a2: session::walk::Place) -> Result<session::walk::Walk, session::walk::WalkError> { <session::walk::Walk>::choose(a0, a1, a2) }
fn f3388(a0: &std::sync::Arc<lesson::Lesson>, a1: session::walk::Place) -> Result<session::walk::Walk, session::walk::WalkError> { <session::walk::Walk>::resume(a0, a1) }
fn f3390(a0: &std::sync::Arc<lesson::Lesson>, a1: session::walk::Place) -> Result<session::walk::Walk, session::walk::WalkError> { <session::walk::Walk>::solve(a0, a1) }
fn f3392(a0: &mut session::walk::Walk, a1: u64) -> Result<bool, session::walk::WalkError> { <session::walk::Walk>::advance_some(a0, a1) }
fn f3394(a0: session::walk::Walk) -> Result<session::walk::Place, session::walk::WalkError> { <session::walk::Walk>::finish(a0) }
fn f3396(a0: &session::walk::Walk) -> bool { <session::walk::Walk>::is_done(a0) }
fn f3398<'this>(a0: &'this session::walk::Walk) -> &'this session::walk::Place { <session::walk::Walk>::place(a0) }
fn f3400(a0: session::walk::Walk) -> session::walk::Place { <session::walk::Walk>::into_place(a0) }
fn f3401() { fn is<It: Send + Sync + Clone + Debug>() {} is::<session::walk::Walk>(); }
fn f3402(it: session::walk::WalkError) { match it {
    session::walk::WalkError::Session(v0) => { let _: session::SessionError = v0; }
    session::walk::WalkError::NoStep(v0) => { let _: usize = v0; }
    session::walk::WalkError::NoOption(v0) => { let _: usize = v0; }
} }
fn f3403() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display + From<session::SessionError>>() {} is::<session::walk::WalkError>(); }
fn f3405(a0: lesson::Deciding, a1: &session::Session, a2: &session::walk::Entry) -> Option<base::RecordId> { session::walk::deciding(a0, a1, a2) }
fn f3407(a0: &lesson::Step, a1: usize, a2: &session::Session, a3: &session::walk::Entry) -> bool { session::walk::is_reached(a0, a1, a2, a3) }
fn f3409(a0: &lesson::Predicate, a1: &session::Session, a2: &session::walk::Entry) -> bool { session::walk::is_so(a0, a1, a2) }
fn f3411(a0: &mut session::Session, a1: &lesson::Until, a2: &session::walk::Entry, a3: base::SimTime, a4: u64) -> (bool, session::walk::Progress) { session::walk::play(a0, a1, a2, a3, a4) }
fn f3413(a0: &lesson::Until, a1: &session::Session, a2: &session::walk::Entry) -> session::walk::Progress { session::walk::progress(a0, a1, a2) }
fn f3415(a0: &lesson::Step, a1: usize) -> Option<lesson::Until> { session::walk::until(a0, a1) }
fn f3416(it: sim::AttemptEnd) { match it {
    sim::AttemptEnd::Answered => { }
    sim::AttemptEnd::Refused(v0) => { let _: protocol::Refusal = v0; }
    sim::AttemptEnd::TimedOut => { }
    sim::AttemptEnd::Reset => { }
    sim::AttemptEnd::GaveUp => { }
} }
fn f3417() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<sim::AttemptEnd>(); }
fn f3418<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::AttemptEnd>(); }
fn f3419(it: sim::ClientConfig) { let sim::ClientConfig { name: v0, contact: v1, timeout: v2, retry: v3, session: v4, workload: v5, holder: v6 } = it; let _: String = v0; let _: sim::Contact = v1; let _: base::SimDuration = v2; let _: sim::Retry = v3; let _: bool = v4; let _: Option<sim::Workload> = v5; let _: Option<sim::Holder> = v6; }
fn f3420() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default>() {} is::<sim::ClientConfig>(); }
fn f3421<'de>() where sim::ClientConfig: Default { fn is<'de, It: Deserialize<'de>>() where sim::ClientConfig: Default {} is::<sim::ClientConfig>(); }
fn f3422<'a>(it: sim::ClientView<'a>) { let sim::ClientView { config: v0, contact: v1, is_running: v2, tally: v3, last: v4, last_read: v5, tenure: v6, clock: v7, is_asleep: v8 } = it; let _: &'a sim::ClientConfig = v0; let _: base::NodeId = v1; let _: bool = v2; let _: sim::Tally = v3; let _: Option<&'a sim::Outcome> = v4; let _: Option<&'a [protocol::Value]> = v5; let _: Option<&'a sim::Tenure> = v6; let _: sim::OwnClock = v7; let _: bool = v8; }
fn f3423<'a>() { fn is<'a, It: Clone + Copy + Debug>() {} is::<sim::ClientView<'a>>(); }
fn f3424(it: sim::Clock) { let sim::Clock { .. } = it; }
fn f3426(a0: &sim::Clock, a1: base::SimTime) -> base::LocalTime { <sim::Clock>::read(a0, a1) }
fn f3428(a0: &sim::Clock) -> base::Drift { <sim::Clock>::drift(a0) }
fn f3430(a0: &sim::Clock, a1: base::Monotonic) -> base::SimTime { <sim::Clock>::when(a0, a1) }
fn f3431() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<sim::Clock>(); }
fn f3432(it: sim::Command) { match it {
    sim::Command::Cut(v0) => { let _: sim::Wire = v0; }
    sim::Command::Heal(v0) => { let _: sim::Wire = v0; }
    sim::Command::Partition { groups: v0 } => { let _: Vec<Vec<base::Endpoint>> = v0; }
    sim::Command::HealAll => { }
    sim::Command::Isolate(v0) => { let _: base::Endpoint = v0; }
    sim::Command::SetLink { wire: v0, patch: v1 } => { let _: sim::Wire = v0; let _: sim::LinkPatch = v1; }
    sim::Command::Flap { wire: v0, up: v1, down: v2 } => { let _: sim::Wire = v0; let _: base::Distribution = v1; let _: base::Distribution = v2; }
    sim::Command::Crash { node: v0, keep_some: v1 } => { let _: base::NodeId = v0; let _: bool = v1; }
    sim::Command::Restart(v0) => { let _: base::NodeId = v0; }
    sim::Command::Wipe(v0) => { let _: base::NodeId = v0; }
    sim::Command::Pause(v0) => { let _: base::NodeId = v0; }
    sim::Command::Resume(v0) => { let _: base::NodeId = v0; }
    sim::Command::SetService { node: v0, service: v1 } => { let _: base::NodeId = v0; let _: base::Distribution = v1; }
    sim::Command::SetSync { node: v0, sync: v1 } => { let _: base::NodeId = v0; let _: base::Distribution = v1; }
    sim::Command::SetLying { node: v0, flush_after: v1 } => { let _: base::NodeId = v0; let _: Option<base::SimDuration> = v1; }
    sim::Command::SetDrift { node: v0, drift: v1 } => { let _: base::NodeId = v0; let _: base::Drift = v1; }
    sim::Command::StepWall { node: v0, by_us: v1 } => { let _: base::NodeId = v0; let _: i64 = v1; }
    sim::Command::Invoke { client: v0, operation: v1, contact: v2 } => { let _: base::ClientId = v0; let _: protocol::Operation = v1; let _: Option<base::NodeId> = v2; }
    sim::Command::SetWorkload { client: v0, on: v1 } => { let _: base::ClientId = v0; let _: bool = v1; }
    sim::Command::AddNode => { }
    sim::Command::Order { node: v0, order: v1 } => { let _: Option<base::NodeId> = v0; let _: protocol::Order = v1; }
    sim::Command::CutMany(v0) => { let _: Vec<sim::Wire> = v0; }
    sim::Command::HealMany(v0) => { let _: Vec<sim::Wire> = v0; }
    sim::Command::Type { node: v0, typing: v1 } => { let _: base::NodeId = v0; let _: protocol::Typing = v1; }
    sim::Command::Move { who: v0, to: v1, delays: v2 } => { let _: base::Endpoint = v0; let _: sim::Site = v1; let _: Vec<(base::Endpoint, base::Distribution)> = v2; }
    sim::Command::Sleep { client: v0, stops_clock: v1 } => { let _: base::ClientId = v0; let _: bool = v1; }
    sim::Command::Wake(v0) => { let _: base::ClientId = v0; }
} }
fn f3434(a0: &sim::Command) -> bool { <sim::Command>::is_cut(a0) }
fn f3436(a0: &sim::Command) -> bool { <sim::Command>::is_asked(a0) }
fn f3438(a0: &sim::Command, a1: u8, a2: u8) -> Result<(), sim::CommandError> { <sim::Command>::check(a0, a1, a2) }
fn f3439() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<sim::Command>(); }
fn f3440<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::Command>(); }
fn f3441(it: sim::CommandError) { match it {
    sim::CommandError::NoNode(v0) => { let _: base::NodeId = v0; }
    sim::CommandError::NoClient(v0) => { let _: base::ClientId = v0; }
    sim::CommandError::NoLink(v0, v1) => { let _: base::Endpoint = v0; let _: base::Endpoint = v1; }
    sim::CommandError::Drift(v0) => { let _: i32 = v0; }
    sim::CommandError::Distribution(v0) => { let _: &'static str = v0; }
    sim::CommandError::Step(v0) => { let _: i64 = v0; }
    sim::CommandError::Letters(v0) => { let _: usize = v0; }
    sim::CommandError::Chance(v0) => { let _: u32 = v0; }
    sim::CommandError::Site(v0) => { let _: &'static str = v0; }
    sim::CommandError::Halted(v0) => { let _: sim::Halt = v0; }
} }
fn f3442() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + std::error::Error + std::fmt::Display>() {} is::<sim::CommandError>(); }
fn f3443() { fn is<It: From<sim::CommandError>>() {} is::<session::SessionError>(); }
fn f3444(it: sim::Contact) { match it {
    sim::Contact::Sticky => { }
    sim::Contact::Pinned(v0) => { let _: base::NodeId = v0; }
    sim::Contact::Any => { }
    sim::Contact::Near(v0) => { let _: base::NodeId = v0; }
    sim::Contact::ReadsNear(v0) => { let _: base::NodeId = v0; }
} }
fn f3446(a0: &sim::Contact) -> Option<base::NodeId> { <sim::Contact>::bound(a0) }
fn f3447() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<sim::Contact>(); }
fn f3448<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::Contact>(); }
fn f3449(it: sim::Counters) { let sim::Counters { sent: v0, delivered: v1, dropped: v2, invoked: v3, ok: v4, failed: v5, unknown: v6, commands: v7 } = it; let _: u64 = v0; let _: u64 = v1; let _: u64 = v2; let _: u64 = v3; let _: u64 = v4; let _: u64 = v5; let _: u64 = v6; let _: u64 = v7; }
fn f3450() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<sim::Counters>(); }
fn f3451<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::Counters>(); }
fn f3452(it: sim::Crowd) { let sim::Crowd { people: v0, within: v1, at_once: v2, keys: v3 } = it; let _: u32 = v0; let _: base::SimDuration = v1; let _: Option<u32> = v2; let _: u32 = v3; }
fn f3454() { let _: u32 = <sim::Crowd>::PEOPLE_MAX; }
fn f3456(a0: sim::Crowd, a1: u32) -> base::SimDuration { <sim::Crowd>::comes_after(a0, a1) }
fn f3457() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<sim::Crowd>(); }
fn f3458<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::Crowd>(); }
fn f3459(it: sim::Deed) { let sim::Deed { after: v0, when: v1, operation: v2, undo: v3 } = it; let _: base::SimDuration = v0; let _: Option<protocol::Value> = v1; let _: protocol::Operation = v2; let _: Option<protocol::Operation> = v3; }
fn f3461(a0: &sim::Deed, a1: &sim::Outcome) -> bool { <sim::Deed>::follows(a0, a1) }
fn f3462() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<sim::Deed>(); }
fn f3463<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::Deed>(); }
fn f3464(it: sim::Direction) { match it {
    sim::Direction::Both => { }
    sim::Direction::OneWay => { }
} }
fn f3465() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<sim::Direction>(); }
fn f3466<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::Direction>(); }
fn f3467<P: protocol::Protocol>(it: sim::Disk<P>) where P: 'static { let sim::Disk { .. } = it; }
fn f3469<'this, P: protocol::Protocol>(a0: &'this sim::Disk<P>) -> &'this P::Durable { <sim::Disk<P>>::durable(a0) }
fn f3471<P: protocol::Protocol>(a0: &sim::Disk<P>) -> usize { <sim::Disk<P>>::unsynced(a0) }
fn f3473<'this, P: protocol::Protocol>(a0: &'this sim::Disk<P>) -> &'this base::Distribution { <sim::Disk<P>>::sync(a0) }
fn f3475<P: protocol::Protocol>(a0: &sim::Disk<P>) -> bool { <sim::Disk<P>>::is_lying(a0) }
fn f3476<P: Clone + protocol::Protocol>() where P::Durable: Clone, P::Change: Clone { fn is<P: Clone + protocol::Protocol, It: Clone>() where P::Durable: Clone, P::Change: Clone {} is::<P, sim::Disk<P>>(); }
fn f3477<P: Debug + protocol::Protocol>() where P::Durable: Debug, P::Change: Debug { fn is<P: Debug + protocol::Protocol, It: Debug>() where P::Durable: Debug, P::Change: Debug {} is::<P, sim::Disk<P>>(); }
fn f3478(it: sim::DiskSettings) { let sim::DiskSettings { sync: v0 } = it; let _: base::Distribution = v0; }
fn f3479() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default>() {} is::<sim::DiskSettings>(); }
fn f3480<'de>() where sim::DiskSettings: Default { fn is<'de, It: Deserialize<'de>>() where sim::DiskSettings: Default {} is::<sim::DiskSettings>(); }
fn f3481(it: sim::DropReason) { match it {
    sim::DropReason::Cut => { }
    sim::DropReason::Lost => { }
    sim::DropReason::Down => { }
    sim::DropReason::Full => { }
} }
fn f3483() { let _: [(&str, sim::DropReason, &str); 4] = <sim::DropReason>::ALL; }
const fn f3485(a0: sim::DropReason) -> &'static str { <sim::DropReason>::word(a0) }
const fn f3487(a0: sim::DropReason) -> &'static str { <sim::DropReason>::meaning(a0) }
fn f3488() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize>() {} is::<sim::DropReason>(); }
fn f3489<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::DropReason>(); }
fn f3490(it: sim::Fate) { match it {
    sim::Fate::Arrives => { }
    sim::Fate::Dies { at: v0, why: v1 } => { let _: base::SimTime = v0; let _: sim::DropReason = v1; }
} }
fn f3491() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<sim::Fate>(); }
fn f3492<M>(it: sim::Flight<M>) where M: 'static { let sim::Flight { message: v0, from: v1, to: v2, sent_at: v3, arrives_at: v4, fate: v5, refused: v6, payload: v7 } = it; let _: base::RecordId = v0; let _: base::Endpoint = v1; let _: base::Endpoint = v2; let _: base::SimTime = v3; let _: base::SimTime = v4; let _: sim::Fate = v5; let _: bool = v6; let _: sim::Payload<M> = v7; }
fn f3494<M>(a0: &sim::Flight<M>) -> base::SimTime { <sim::Flight<M>>::ends_at(a0) }
fn f3495<M: Clone>() { fn is<M: Clone, It: Clone>() {} is::<M, sim::Flight<M>>(); }
fn f3496<M: Debug>() { fn is<M: Debug, It: Debug>() {} is::<M, sim::Flight<M>>(); }
fn f3497(it: sim::Halt) { match it {
    sim::Halt::MessagesInFlight => { }
    sim::Halt::OpenOperations => { }
    sim::Halt::TraceBytes => { }
    sim::Halt::Events => { }
    sim::Halt::Nodes => { }
    sim::Halt::Standstill => { }
} }
fn f3498() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize + std::fmt::Display>() {} is::<sim::Halt>(); }
fn f3499<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::Halt>(); }
fn f3500(it: sim::Holder) { let sim::Holder { lock: v0, file: v1, start: v2, tries_every: v3, renews_every: v4, works: v5, pieces: v6, rests: v7, looks_first: v8, gives_up_after: v9 } = it; let _: protocol::Key = v0; let _: Option<protocol::Key> = v1; let _: base::SimTime = v2; let _: base::SimDuration = v3; let _: Option<base::SimDuration> = v4; let _: base::SimDuration = v5; let _: Option<u32> = v6; let _: Option<base::SimDuration> = v7; let _: bool = v8; let _: Option<base::SimDuration> = v9; }
fn f3501() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default>() {} is::<sim::Holder>(); }
fn f3502<'de>() where sim::Holder: Default { fn is<'de, It: Deserialize<'de>>() where sim::Holder: Default {} is::<sim::Holder>(); }
fn f3503(it: sim::Jitter) { match it {
    sim::Jitter::None => { }
    sim::Jitter::Equal => { }
    sim::Jitter::Full => { }
} }
fn f3504() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<sim::Jitter>(); }
fn f3505<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::Jitter>(); }
fn f3506<B, N>(it: sim::Kind<B, N>) where B: 'static, N: 'static { match it {
    sim::Kind::Command(v0) => { let _: sim::Command = v0; }
    sim::Kind::Started { node: v0, incarnation: v1 } => { let _: base::NodeId = v0; let _: u32 = v1; }
    sim::Kind::Stopped { node: v0, lost_writes: v1 } => { let _: base::NodeId = v0; let _: u32 = v1; }
    sim::Kind::Sent { from: v0, to: v1, payload: v2 } => { let _: base::Endpoint = v0; let _: base::Endpoint = v1; let _: B = v2; }
    sim::Kind::Duplicated { from: v0, to: v1 } => { let _: base::Endpoint = v0; let _: base::Endpoint = v1; }
    sim::Kind::Dropped { from: v0, to: v1, why: v2 } => { let _: base::Endpoint = v0; let _: base::Endpoint = v1; let _: sim::DropReason = v2; }
    sim::Kind::Held { from: v0, to: v1 } => { let _: base::Endpoint = v0; let _: base::Endpoint = v1; }
    sim::Kind::Delivered { from: v0, to: v1 } => { let _: base::Endpoint = v0; let _: base::Endpoint = v1; }
    sim::Kind::TimerFired { node: v0, timer: v1 } => { let _: base::NodeId = v0; let _: base::TimerId = v1; }
    sim::Kind::Persisting { node: v0, token: v1 } => { let _: base::NodeId = v0; let _: base::PersistToken = v1; }
    sim::Kind::Persisted { node: v0, token: v1 } => { let _: base::NodeId = v0; let _: base::PersistToken = v1; }
    sim::Kind::Note { node: v0, note: v1 } => { let _: base::NodeId = v0; let _: N = v1; }
    sim::Kind::Awaits { node: v0, wait: v1, request: v2, members: v3, need: v4 } => { let _: base::NodeId = v0; let _: base::WaitId = v1; let _: Option<base::RequestId> = v2; let _: base::NodeSet = v3; let _: u8 = v4; }
    sim::Kind::Settled { node: v0, wait: v1 } => { let _: base::NodeId = v0; let _: base::WaitId = v1; }
    sim::Kind::WaitingFor { party: v0, members: v1, drops: v2 } => { let _: base::Endpoint = v0; let _: base::NodeSet = v1; let _: Vec<base::RecordId> = v2; }
    sim::Kind::Invoked { op: v0, client: v1, operation: v2 } => { let _: base::OpId = v0; let _: base::ClientId = v1; let _: protocol::Operation = v2; }
    sim::Kind::Attempted { request: v0, to: v1 } => { let _: base::RequestId = v0; let _: base::NodeId = v1; }
    sim::Kind::AttemptEnded { request: v0, end: v1 } => { let _: base::RequestId = v0; let _: sim::AttemptEnd = v1; }
    sim::Kind::Ended { op: v0, outcome: v1 } => { let _: base::OpId = v0; let _: sim::Outcome = v1; }
    sim::Kind::Flapped { from: v0, to: v1, is_up: v2 } => { let _: base::Endpoint = v0; let _: base::Endpoint = v1; let _: bool = v2; }
    sim::Kind::Halted(v0) => { let _: sim::Halt = v0; }
    sim::Kind::LeaseOver { client: v0 } => { let _: base::ClientId = v0; }
} }
fn f3508<B, N>(a0: &sim::Kind<B, N>) -> sim::Place { <sim::Kind<B, N>>::place(a0) }
fn f3509<B: Clone, N: Clone>() { fn is<B: Clone, N: Clone, It: Clone>() {} is::<B, N, sim::Kind<B, N>>(); }
fn f3510<B: Debug, N: Debug>() { fn is<B: Debug, N: Debug, It: Debug>() {} is::<B, N, sim::Kind<B, N>>(); }
fn f3511<B: PartialEq, N: PartialEq>() { fn is<B: PartialEq, N: PartialEq, It: PartialEq>() {} is::<B, N, sim::Kind<B, N>>(); }
fn f3512<B: Eq, N: Eq>() { fn is<B: Eq, N: Eq, It: Eq>() {} is::<B, N, sim::Kind<B, N>>(); }
fn f3513<B, N>() where B: Serialize, N: Serialize { fn is<B, N, It: Serialize>() where B: Serialize, N: Serialize {} is::<B, N, sim::Kind<B, N>>(); }
fn f3514<'de, B, N>() where B: Deserialize<'de>, N: Deserialize<'de> { fn is<'de, B, N, It: Deserialize<'de>>() where B: Deserialize<'de>, N: Deserialize<'de> {} is::<B, N, sim::Kind<B, N>>(); }
fn f3515(it: sim::Limits) { let sim::Limits { messages_in_flight: v0, open_operations: v1, inbox: v2, trace_bytes: v3, events: v4 } = it; let _: u32 = v0; let _: u32 = v1; let _: u32 = v2; let _: u64 = v3; let _: u64 = v4; }
fn f3516() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default>() {} is::<sim::Limits>(); }
fn f3517<'de>() where sim::Limits: Default { fn is<'de, It: Deserialize<'de>>() where sim::Limits: Default {} is::<sim::Limits>(); }
fn f3518(it: sim::Link) { let sim::Link { .. } = it; }
fn f3520<'this>(a0: &'this sim::Link) -> &'this sim::LinkSettings { <sim::Link>::settings(a0) }
fn f3522(a0: &sim::Link) -> sim::LinkHealth { <sim::Link>::health(a0) }
fn f3524(a0: &sim::Link) -> bool { <sim::Link>::is_flapping(a0) }
fn f3525() { fn is<It: Send + Sync + Clone + Debug>() {} is::<sim::Link>(); }
fn f3526(it: sim::LinkHealth) { match it {
    sim::LinkHealth::Up => { }
    sim::LinkHealth::Cut => { }
    sim::LinkHealth::Down => { }
} }
fn f3527() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<sim::LinkHealth>(); }
fn f3528(it: sim::LinkPatch) { let sim::LinkPatch { delay: v0, loss_ppm: v1, duplicate_ppm: v2, reorder: v3 } = it; let _: Option<base::Distribution> = v0; let _: Option<u32> = v1; let _: Option<u32> = v2; let _: Option<bool> = v3; }
fn f3530(a0: &sim::LinkPatch) -> Result<(), sim::CommandError> { <sim::LinkPatch>::check(a0) }
fn f3531() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<sim::LinkPatch>(); }
fn f3532<'de>() where sim::LinkPatch: Default { fn is<'de, It: Deserialize<'de>>() where sim::LinkPatch: Default {} is::<sim::LinkPatch>(); }
fn f3533(it: sim::LinkRule) { let sim::LinkRule { wire: v0, patch: v1 } = it; let _: sim::Wire = v0; let _: sim::LinkPatch = v1; }
fn f3534() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<sim::LinkRule>(); }
fn f3535<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::LinkRule>(); }
fn f3536(it: sim::LinkSettings) { let sim::LinkSettings { delay: v0, loss_ppm: v1, duplicate_ppm: v2, reorder: v3 } = it; let _: base::Distribution = v0; let _: u32 = v1; let _: u32 = v2; let _: bool = v3; }
fn f3538(a0: &mut sim::LinkSettings, a1: &sim::LinkPatch) { <sim::LinkSettings>::apply(a0, a1) }
fn f3539() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default>() {} is::<sim::LinkSettings>(); }
fn f3540<'de>() where sim::LinkSettings: Default { fn is<'de, It: Deserialize<'de>>() where sim::LinkSettings: Default {} is::<sim::LinkSettings>(); }
fn f3541(it: sim::Mix) { let sim::Mix { read: v0, write: v1, cas: v2, append: v3, add: v4 } = it; let _: u32 = v0; let _: u32 = v1; let _: u32 = v2; let _: u32 = v3; let _: u32 = v4; }
fn f3543(a0: &sim::Mix) -> u64 { <sim::Mix>::total(a0) }
fn f3544() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Default>() {} is::<sim::Mix>(); }
fn f3545<'de>() where sim::Mix: Default { fn is<'de, It: Deserialize<'de>>() where sim::Mix: Default {} is::<sim::Mix>(); }
fn f3546(it: sim::NetworkConfig) { let sim::NetworkConfig { between_nodes: v0, to_clients: v1, rules: v2 } = it; let _: sim::LinkSettings = v0; let _: sim::LinkSettings = v1; let _: Vec<sim::LinkRule> = v2; }
fn f3548(a0: &sim::NetworkConfig, a1: base::Endpoint, a2: base::Endpoint) -> sim::LinkSettings { <sim::NetworkConfig>::link(a0, a1, a2) }
fn f3549() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<sim::NetworkConfig>(); }
fn f3550<'de>() where sim::NetworkConfig: Default { fn is<'de, It: Deserialize<'de>>() where sim::NetworkConfig: Default {} is::<sim::NetworkConfig>(); }
fn f3551<P: protocol::Protocol>(it: sim::NodeSlot<P>) where P: 'static { let sim::NodeSlot { .. } = it; }
fn f3553<P: protocol::Protocol>(a0: &sim::NodeSlot<P>) -> sim::NodeStatus { <sim::NodeSlot<P>>::status(a0) }
fn f3555<'this, P: protocol::Protocol>(a0: &'this sim::NodeSlot<P>) -> Option<&'this P> { <sim::NodeSlot<P>>::process(a0) }
fn f3557<'this, P: protocol::Protocol>(a0: &'this sim::NodeSlot<P>) -> &'this sim::Disk<P> { <sim::NodeSlot<P>>::disk(a0) }
fn f3559<P: protocol::Protocol>(a0: &sim::NodeSlot<P>, a1: base::SimTime) -> base::LocalTime { <sim::NodeSlot<P>>::clock(a0, a1) }
fn f3561<'this, P: protocol::Protocol>(a0: &'this sim::NodeSlot<P>) -> &'this base::Distribution { <sim::NodeSlot<P>>::service(a0) }
fn f3563<P: protocol::Protocol>(a0: &sim::NodeSlot<P>) -> u32 { <sim::NodeSlot<P>>::incarnation(a0) }
fn f3565<P: protocol::Protocol>(a0: &sim::NodeSlot<P>) -> usize { <sim::NodeSlot<P>>::inbox_len(a0) }
fn f3567<P: protocol::Protocol>(a0: &sim::NodeSlot<P>, a1: base::TimerId) -> Option<(base::SimTime, base::SimTime)> { <sim::NodeSlot<P>>::timer(a0, a1) }
fn f3568<P: Clone + protocol::Protocol>() { fn is<P: Clone + protocol::Protocol, It: Clone>() {} is::<P, sim::NodeSlot<P>>(); }
fn f3569<P: Debug + protocol::Protocol>() { fn is<P: Debug + protocol::Protocol, It: Debug>() {} is::<P, sim::NodeSlot<P>>(); }
fn f3570(it: sim::NodeStatus) { match it {
    sim::NodeStatus::Up => { }
    sim::NodeStatus::Paused => { }
    sim::NodeStatus::Down => { }
} }
fn f3571() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<sim::NodeStatus>(); }
fn f3572(it: sim::OpenOperation) { let sim::OpenOperation { id: v0, client: v1, operation: v2, invoked_at: v3, attempt: v4, contact: v5, .. } = it; let _: base::OpId = v0; let _: base::ClientId = v1; let _: protocol::Operation = v2; let _: base::SimTime = v3; let _: u16 = v4; let _: base::NodeId = v5; }
fn f3573() { fn is<It: Send + Sync + Clone + Debug>() {} is::<sim::OpenOperation>(); }
fn f3574(it: sim::Outcome) { match it {
    sim::Outcome::Ok { values: v0, swapped: v1 } => { let _: Vec<protocol::Value> = v0; let _: bool = v1; }
    sim::Outcome::Failed(v0) => { let _: protocol::Refusal = v0; }
    sim::Outcome::Unknown => { }
} }
fn f3575() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<sim::Outcome>(); }
fn f3576<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::Outcome>(); }
fn f3577(it: sim::OwnClock) { let sim::OwnClock { .. } = it; }
fn f3579(a0: sim::OwnClock, a1: base::SimTime) -> base::SimTime { <sim::OwnClock>::read(a0, a1) }
fn f3581(a0: sim::OwnClock) -> bool { <sim::OwnClock>::stands(a0) }
fn f3582() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<sim::OwnClock>(); }
fn f3583(it: sim::Pace) { match it {
    sim::Pace::Closed { think: v0 } => { let _: base::Distribution = v0; }
    sim::Pace::Open { interval: v0 } => { let _: base::Distribution = v0; }
} }
fn f3584() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize>() {} is::<sim::Pace>(); }
fn f3585<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::Pace>(); }
fn f3586<M>(it: sim::Payload<M>) where M: 'static { match it {
    sim::Payload::Node(v0) => { let _: M = v0; }
    sim::Payload::Request(v0) => { let _: Box<protocol::Request> = v0; }
    sim::Payload::Reply { request: v0, reply: v1 } => { let _: base::RequestId = v0; let _: protocol::Reply = v1; }
    sim::Payload::Reset { request: v0 } => { let _: base::RequestId = v0; }
} }
fn f3588<M>(a0: &sim::Payload<M>) -> Option<base::RequestId> { <sim::Payload<M>>::request(a0) }
fn f3589<M: Clone>() { fn is<M: Clone, It: Clone>() {} is::<M, sim::Payload<M>>(); }
fn f3590<M: Debug>() { fn is<M: Debug, It: Debug>() {} is::<M, sim::Payload<M>>(); }
fn f3591<M: PartialEq>() { fn is<M: PartialEq, It: PartialEq>() {} is::<M, sim::Payload<M>>(); }
fn f3592<M: Eq>() { fn is<M: Eq, It: Eq>() {} is::<M, sim::Payload<M>>(); }
fn f3593<M>() where M: Serialize { fn is<M, It: Serialize>() where M: Serialize {} is::<M, sim::Payload<M>>(); }
fn f3594<'de, M>() where M: Deserialize<'de> { fn is<'de, M, It: Deserialize<'de>>() where M: Deserialize<'de> {} is::<M, sim::Payload<M>>(); }
fn f3595(it: sim::Place) { match it {
    sim::Place::World => { }
    sim::Place::At(v0) => { let _: base::Endpoint = v0; }
    sim::Place::Link(v0, v1) => { let _: base::Endpoint = v0; let _: base::Endpoint = v1; }
    sim::Place::Operation(v0) => { let _: base::OpId = v0; }
} }
fn f3596() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord>() {} is::<sim::Place>(); }
fn f3597<B, N>(it: sim::Record<B, N>) where B: 'static, N: 'static { let sim::Record { id: v0, cause: v1, moment: v2, kind: v3 } = it; let _: base::RecordId = v0; let _: Option<base::RecordId> = v1; let _: base::Moment = v2; let _: sim::Kind<B, N> = v3; }
fn f3598<B: Clone, N: Clone>() { fn is<B: Clone, N: Clone, It: Clone>() {} is::<B, N, sim::Record<B, N>>(); }
fn f3599<B: Debug, N: Debug>() { fn is<B: Debug, N: Debug, It: Debug>() {} is::<B, N, sim::Record<B, N>>(); }
fn f3600<B: PartialEq, N: PartialEq>() { fn is<B: PartialEq, N: PartialEq, It: PartialEq>() {} is::<B, N, sim::Record<B, N>>(); }
fn f3601<B: Eq, N: Eq>() { fn is<B: Eq, N: Eq, It: Eq>() {} is::<B, N, sim::Record<B, N>>(); }
fn f3602(it: sim::Retry) { let sim::Retry { attempts: v0, after_unknown: v1, backoff: v2, growth_percent: v3, backoff_max: v4, jitter: v5 } = it; let _: u16 = v0; let _: bool = v1; let _: base::SimDuration = v2; let _: u32 = v3; let _: base::SimDuration = v4; let _: sim::Jitter = v5; }
fn f3604(a0: &sim::Retry, a1: u16) -> base::SimDuration { <sim::Retry>::backoff_before(a0, a1) }
fn f3605() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default>() {} is::<sim::Retry>(); }
fn f3606<'de>() where sim::Retry: Default { fn is<'de, It: Deserialize<'de>>() where sim::Retry: Default {} is::<sim::Retry>(); }
fn f3607(it: sim::Site) { let sim::Site { name: v0, north: v1, east: v2 } = it; let _: String = v0; let _: i32 = v1; let _: i32 = v2; }
fn f3609() { let _: usize = <sim::Site>::NAME_MAX; }
fn f3611(a0: &sim::Site) -> Option<&'static str> { <sim::Site>::problem(a0) }
fn f3612() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize>() {} is::<sim::Site>(); }
fn f3613<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::Site>(); }
fn f3615() { let _: &str = sim::TRACE_HASH_NAME; }
fn f3616(it: sim::Tally) { let sim::Tally { invoked: v0, ok: v1, failed: v2, unknown: v3 } = it; let _: u32 = v0; let _: u32 = v1; let _: u32 = v2; let _: u32 = v3; }
fn f3617() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq>() {} is::<sim::Tally>(); }
fn f3618(it: sim::Tenure) { let sim::Tenure { lock: v0, token: v1, until: v2 } = it; let _: protocol::Key = v0; let _: u64 = v1; let _: base::SimTime = v2; }
fn f3619() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<sim::Tenure>(); }
fn f3620<P: protocol::Protocol>(it: sim::Trace<P>) where P: 'static { let sim::Trace { .. } = it; }
fn f3622<P: protocol::Protocol>(a0: &sim::Trace<P>) -> u64 { <sim::Trace<P>>::len(a0) }
fn f3624<P: protocol::Protocol>(a0: &sim::Trace<P>) -> bool { <sim::Trace<P>>::is_empty(a0) }
fn f3626<P: protocol::Protocol>(a0: &sim::Trace<P>) -> u64 { <sim::Trace<P>>::bytes(a0) }
fn f3628<P: protocol::Protocol>(a0: &sim::Trace<P>) -> u64 { <sim::Trace<P>>::hash(a0) }
fn f3630<P: protocol::Protocol>(a0: &sim::Trace<P>, a1: base::RecordId) -> Option<sim::TraceRecord<P>> { <sim::Trace<P>>::get(a0, a1) }
fn f3632<P: protocol::Protocol>(a0: &sim::Trace<P>, a1: base::OpId) -> Option<sim::TraceRecord<P>> { <sim::Trace<P>>::invocation(a0, a1) }
fn f3634<P: protocol::Protocol>(a0: &sim::Trace<P>) -> Option<sim::TraceRecord<P>> { <sim::Trace<P>>::last_deed(a0) }
fn f3636<P: protocol::Protocol>(a0: &sim::Trace<P>) -> impl Iterator<Item = sim::TraceRecord<P>> { <sim::Trace<P>>::iter(a0) }
fn f3638<P: protocol::Protocol>(a0: &sim::Trace<P>, a1: base::RecordId) -> impl Iterator<Item = sim::TraceRecord<P>> { <sim::Trace<P>>::iter_from(a0, a1) }
fn f3640<P: protocol::Protocol>(a0: &sim::Trace<P>, a1: &mut sim::TraceCursor) -> Option<sim::TraceRecord<P>> { <sim::Trace<P>>::read_on(a0, a1) }
fn f3642<P: protocol::Protocol>(a0: &sim::Trace<P>, a1: base::SimTime) -> base::RecordId { <sim::Trace<P>>::first_at(a0, a1) }
fn f3643<P: Clone + protocol::Protocol>() { fn is<P: Clone + protocol::Protocol, It: Clone>() {} is::<P, sim::Trace<P>>(); }
fn f3644<P: Debug + protocol::Protocol>() { fn is<P: Debug + protocol::Protocol, It: Debug>() {} is::<P, sim::Trace<P>>(); }
fn f3645<P: protocol::Protocol>() { fn is<P: protocol::Protocol, It: Default>() {} is::<P, sim::Trace<P>>(); }
fn f3646(it: sim::TraceCursor) { let sim::TraceCursor { .. } = it; }
fn f3647() { fn is<It: Send + Sync + Clone + Debug + Default>() {} is::<sim::TraceCursor>(); }
fn f3648(it: sim::ValueKind) { match it {
    sim::ValueKind::Int => { }
    sim::ValueKind::Bytes(v0) => { let _: u32 = v0; }
} }
fn f3649() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<sim::ValueKind>(); }
fn f3650<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::ValueKind>(); }
fn f3651(it: sim::Wire) { let sim::Wire { from: v0, to: v1, direction: v2 } = it; let _: base::Endpoint = v0; let _: base::Endpoint = v1; let _: sim::Direction = v2; }
fn f3653(a0: impl Into<base::Endpoint>, a1: impl Into<base::Endpoint>) -> sim::Wire { <sim::Wire>::both(a0, a1) }
fn f3655(a0: impl Into<base::Endpoint>, a1: impl Into<base::Endpoint>) -> sim::Wire { <sim::Wire>::one_way(a0, a1) }
fn f3657(a0: sim::Wire) -> impl Iterator<Item = (base::Endpoint, base::Endpoint)> { <sim::Wire>::directed(a0) }
fn f3658() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + std::fmt::Display>() {} is::<sim::Wire>(); }
fn f3659<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<sim::Wire>(); }
fn f3660(it: sim::Workload) { let sim::Workload { start: v0, stop: v1, operations: v2, pace: v3, mix: v4, keys: v5, values: v6, errand: v7, crowd: v8 } = it; let _: base::SimTime = v0; let _: Option<base::SimTime> = v1; let _: Option<u32> = v2; let _: sim::Pace = v3; let _: sim::Mix = v4; let _: u32 = v5; let _: sim::ValueKind = v6; let _: Vec<sim::Deed> = v7; let _: Option<sim::Crowd> = v8; }
fn f3662(a0: &sim::Workload) -> Option<sim::Crowd> { <sim::Workload>::as_crowd(a0) }
fn f3663() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default>() {} is::<sim::Workload>(); }
fn f3664<'de>() where sim::Workload: Default { fn is<'de, It: Deserialize<'de>>() where sim::Workload: Default {} is::<sim::Workload>(); }
fn f3665<P: protocol::Protocol>(it: sim::World<P>) where P: 'static { let sim::World { .. } = it; }
fn f3667<P: protocol::Protocol>(a0: &sim::WorldConfig, a1: &P::Config, a2: u32) -> sim::World<P> { <sim::World<P>>::new(a0, a1, a2) }
fn f3669<P: protocol::Protocol>(a0: &sim::World<P>) -> base::Moment { <sim::World<P>>::now(a0) }
fn f3671<P: protocol::Protocol>(a0: &sim::World<P>) -> u32 { <sim::World<P>>::seed(a0) }
fn f3673<'this, P: protocol::Protocol>(a0: &'this sim::World<P>) -> &'this sim::WorldConfig { <sim::World<P>>::config(a0) }
fn f3675<'this, P: protocol::Protocol>(a0: &'this sim::World<P>) -> &'this P::Config { <sim::World<P>>::protocol(a0) }
fn f3677<'this, P: protocol::Protocol>(a0: &'this sim::World<P>) -> &'this sim::Trace<P> { <sim::World<P>>::trace(a0) }
fn f3679<'this, P: protocol::Protocol>(a0: &'this sim::World<P>) -> &'this sim::Counters { <sim::World<P>>::counters(a0) }
fn f3681<P: protocol::Protocol>(a0: &sim::World<P>) -> base::NodeSet { <sim::World<P>>::first_members(a0) }
fn f3683<P: protocol::Protocol>(a0: &sim::World<P>) -> Option<base::NodeId> { <sim::World<P>>::storage(a0) }
fn f3685<P: protocol::Protocol>(a0: &sim::World<P>) -> Option<sim::Halt> { <sim::World<P>>::halted(a0) }
fn f3687<'this, P: protocol::Protocol>(a0: &'this sim::World<P>) -> impl Iterator<Item = (base::NodeId, &'this sim::NodeSlot<P>)> { <sim::World<P>>::nodes(a0) }
fn f3689<'this, P: protocol::Protocol>(a0: &'this sim::World<P>, a1: base::NodeId) -> Option<&'this sim::NodeSlot<P>> { <sim::World<P>>::node(a0, a1) }
fn f3691<'this, P: protocol::Protocol>(a0: &'this sim::World<P>) -> impl Iterator<Item = (base::ClientId, sim::ClientView<'this>)> { <sim::World<P>>::clients(a0) }
fn f3693<'this, P: protocol::Protocol>(a0: &'this sim::World<P>) -> impl Iterator<Item = &'this sim::OpenOperation> { <sim::World<P>>::open_operations(a0) }
fn f3695<'this, P: protocol::Protocol>(a0: &'this sim::World<P>) -> impl Iterator<Item = &'this sim::Flight<P::Message>> { <sim::World<P>>::flights(a0) }
fn f3697<'this, P: protocol::Protocol>(a0: &'this sim::World<P>) -> impl Iterator<Item = (base::Endpoint, base::Endpoint, &'this sim::Link)> { <sim::World<P>>::links(a0) }
fn f3699<'this, P: protocol::Protocol>(a0: &'this sim::World<P>) -> &'this [(base::Endpoint, sim::Site)] { <sim::World<P>>::moved(a0) }
fn f3701<P: protocol::Protocol>(a0: &mut sim::World<P>) -> Option<base::SimTime> { <sim::World<P>>::next_event_at(a0) }
fn f3703<P: protocol::Protocol>(a0: &mut sim::World<P>, a1: base::SimTime) -> bool { <sim::World<P>>::step_until(a0, a1) }
fn f3705<P: protocol::Protocol>(a0: &mut sim::World<P>, a1: base::SimTime) { <sim::World<P>>::advance(a0, a1) }
fn f3707<P: protocol::Protocol>(a0: &mut sim::World<P>, a1: base::Moment) { <sim::World<P>>::advance_to(a0, a1) }
fn f3709<P: protocol::Protocol>(a0: &mut sim::World<P>, a1: &sim::Command) -> Result<(), sim::CommandError> { <sim::World<P>>::apply(a0, a1) }
fn f3710<P: Clone + protocol::Protocol>() where P::Config: Clone, P::Message: Clone { fn is<P: Clone + protocol::Protocol, It: Clone>() where P::Config: Clone, P::Message: Clone {} is::<P, sim::World<P>>(); }
fn f3711<P: Debug + protocol::Protocol>() where P::Config: Debug, P::Message: Debug { fn is<P: Debug + protocol::Protocol, It: Debug>() where P::Config: Debug, P::Message: Debug {} is::<P, sim::World<P>>(); }
fn f3712<P: protocol::Protocol>() { fn is<P: protocol::Protocol, It: check::Facts>() {} is::<P, sim::World<P>>(); }
fn f3713(it: sim::WorldConfig) { let sim::WorldConfig { nodes: v0, network: v1, disk: v2, data: v3, clients: v4, schedule: v5, limits: v6, regions: v7 } = it; let _: u8 = v0; let _: sim::NetworkConfig = v1; let _: sim::DiskSettings = v2; let _: Vec<(protocol::Key, protocol::Value)> = v3; let _: Vec<sim::ClientConfig> = v4; let _: Vec<(base::SimTime, sim::Command)> = v5; let _: sim::Limits = v6; let _: Vec<(base::Endpoint, String)> = v7; }
fn f3714() { fn is<It: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize>() {} is::<sim::WorldConfig>(); }
fn f3715<'de>() where sim::WorldConfig: Default { fn is<'de, It: Deserialize<'de>>() where sim::WorldConfig: Default {} is::<sim::WorldConfig>(); }
fn f3716(it: sim::fault_plan::FaultKinds) { let sim::fault_plan::FaultKinds { cut: v0, one_way: v1, partition: v2, isolate: v3, loss: v4, duplicate: v5, delay: v6, flap: v7, crash: v8, pause: v9, slow: v10, slow_disk: v11, drift: v12, step: v13, lying_disk: v14, wipe: v15 } = it; let _: u32 = v0; let _: u32 = v1; let _: u32 = v2; let _: u32 = v3; let _: u32 = v4; let _: u32 = v5; let _: u32 = v6; let _: u32 = v7; let _: u32 = v8; let _: u32 = v9; let _: u32 = v10; let _: u32 = v11; let _: u32 = v12; let _: u32 = v13; let _: u32 = v14; let _: u32 = v15; }
fn f3718(a0: &sim::fault_plan::FaultKinds) -> u64 { <sim::fault_plan::FaultKinds>::total(a0) }
fn f3719() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize>() {} is::<sim::fault_plan::FaultKinds>(); }
fn f3720<'de>() where sim::fault_plan::FaultKinds: Default { fn is<'de, It: Deserialize<'de>>() where sim::fault_plan::FaultKinds: Default {} is::<sim::fault_plan::FaultKinds>(); }
fn f3721(it: sim::fault_plan::FaultPlan) { let sim::fault_plan::FaultPlan { start: v0, stop: v1, every: v2, lasts: v3, kinds: v4 } = it; let _: base::SimTime = v0; let _: base::SimTime = v1; let _: base::Distribution = v2; let _: base::Distribution = v3; let _: sim::fault_plan::FaultKinds = v4; }
fn f3723(a0: &sim::fault_plan::FaultPlan, a1: u32, a2: &sim::fault_plan::Normal) -> Vec<(base::SimTime, sim::Command)> { <sim::fault_plan::FaultPlan>::commands(a0, a1, a2) }
fn f3724() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Default>() {} is::<sim::fault_plan::FaultPlan>(); }
fn f3725<'de>() where sim::fault_plan::FaultPlan: Default { fn is<'de, It: Deserialize<'de>>() where sim::fault_plan::FaultPlan: Default {} is::<sim::fault_plan::FaultPlan>(); }
fn f3726(it: sim::fault_plan::Normal) { let sim::fault_plan::Normal { nodes: v0, link: v1, sync: v2 } = it; let _: u8 = v0; let _: sim::LinkSettings = v1; let _: base::Distribution = v2; }
fn f3727() { fn is<It: Send + Sync + Clone + Debug>() {} is::<sim::fault_plan::Normal>(); }
fn f3728(it: swarm::Assumptions) { let swarm::Assumptions { disks: v0, clocks: v1 } = it; let _: bool = v0; let _: bool = v1; }
fn f3729() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq>() {} is::<swarm::Assumptions>(); }
fn f3730(it: swarm::Class) { match it {
    swarm::Class::Safe => { }
    swarm::Class::Wipe => { }
    swarm::Class::Hostile => { }
} }
fn f3732() { let _: [swarm::Class; 3] = <swarm::Class>::ALL; }
const fn f3734(a0: swarm::Class) -> &'static str { <swarm::Class>::name(a0) }
const fn f3736(a0: swarm::Class) -> bool { <swarm::Class>::demands_progress(a0) }
fn f3737() { fn is<It: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + std::fmt::Display>() {} is::<swarm::Class>(); }
fn f3738<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<swarm::Class>(); }
fn f3739(it: swarm::Coverage) { let swarm::Coverage { candidacies: v0, elections: v1, step_downs: v2, quorums_lost: v3, leaders_removed: v4, truncations: v5, snapshots_taken: v6, snapshots_installed: v7, memberships: v8, promotions: v9, orders_refused: v10, transfers: v11, transfers_failed: v12, read_index_reads: v13, lease_reads: v14, lease_refusals: v15, local_reads: v16, repeats_caught: v17, crashes: v18, restarts: v19, pauses: v20, cuts: v21, wipes: v22, drifts: v23, messages_lost: v24, messages_doubled: v25, flaps: v26, histories_explained: v27, histories_undecided: v28 } = it; let _: u64 = v0; let _: u64 = v1; let _: u64 = v2; let _: u64 = v3; let _: u64 = v4; let _: u64 = v5; let _: u64 = v6; let _: u64 = v7; let _: u64 = v8; let _: u64 = v9; let _: u64 = v10; let _: u64 = v11; let _: u64 = v12; let _: u64 = v13; let _: u64 = v14; let _: u64 = v15; let _: u64 = v16; let _: u64 = v17; let _: u64 = v18; let _: u64 = v19; let _: u64 = v20; let _: u64 = v21; let _: u64 = v22; let _: u64 = v23; let _: u64 = v24; let _: u64 = v25; let _: u64 = v26; let _: u64 = v27; let _: u64 = v28; }
fn f3741(a0: &swarm::Coverage) -> Vec<(&'static str, u64)> { <swarm::Coverage>::rows(a0) }
fn f3742() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize + std::ops::AddAssign>() {} is::<swarm::Coverage>(); }
fn f3743(it: swarm::Failure) { let swarm::Failure { kind: v0, at: v1, what: v2 } = it; let _: swarm::FailureKind = v0; let _: base::SimTime = v1; let _: String = v2; }
fn f3744() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq>() {} is::<swarm::Failure>(); }
fn f3745(it: swarm::FailureKind) { match it {
    swarm::FailureKind::Invariant(v0) => { let _: String = v0; }
    swarm::FailureKind::History => { }
    swarm::FailureKind::Diverged => { }
    swarm::FailureKind::NoProgress => { }
    swarm::FailureKind::Halted => { }
    swarm::FailureKind::Apart => { }
    swarm::FailureKind::TooFewCopies => { }
    swarm::FailureKind::FinalData => { }
} }
fn f3747(a0: &swarm::FailureKind) -> bool { <swarm::FailureKind>::is_about_the_end(a0) }
fn f3748() { fn is<It: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize + std::fmt::Display>() {} is::<swarm::FailureKind>(); }
fn f3749<'de>() { fn is<'de, It: Deserialize<'de>>() {} is::<swarm::FailureKind>(); }
fn f3751() { let _: u64 = swarm::PATIENCE; }
fn f3752(it: swarm::Reduced) { let swarm::Reduced { scenario: v0, failure: v1, runs: v2, commands_before: v3 } = it; let _: lesson::Scenario = v0; let _: swarm::Failure = v1; let _: u32 = v2; let _: usize = v3; }
fn f3753() { fn is<It: Send + Sync + Clone + Debug>() {} is::<swarm::Reduced>(); }
fn f3754(it: swarm::ReplicaCoverage) { let swarm::ReplicaCoverage { too_few_alive: v0, given_up: v1, read_repairs: v2, write_backs: v3, hints_kept: v4, hints_delivered: v5, hints_expired: v6, trees_differed: v7, mended_by_comparison: v8, purged: v9, suspicions: v10, siblings: v11, lost_by_stamp: v12, typed: v13, held_back: v14, behind: v15, caught_up: v16, histories_causal: v17, histories_regular: v18, histories_explained: v19, counted: v20, converged: v21, all_alive: v22, owners_away: v23, confirmed_by_all: v24 } = it; let _: u64 = v0; let _: u64 = v1; let _: u64 = v2; let _: u64 = v3; let _: u64 = v4; let _: u64 = v5; let _: u64 = v6; let _: u64 = v7; let _: u64 = v8; let _: u64 = v9; let _: u64 = v10; let _: u64 = v11; let _: u64 = v12; let _: u64 = v13; let _: u64 = v14; let _: u64 = v15; let _: u64 = v16; let _: u64 = v17; let _: u64 = v18; let _: u64 = v19; let _: u64 = v20; let _: u64 = v21; let _: u64 = v22; let _: u64 = v23; let _: u64 = v24; }
fn f3756(a0: &swarm::ReplicaCoverage) -> Vec<(&'static str, u64)> { <swarm::ReplicaCoverage>::rows(a0) }
fn f3757() { fn is<It: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + std::ops::AddAssign>() {} is::<swarm::ReplicaCoverage>(); }
fn f3758(it: swarm::Trial) { let swarm::Trial { seed: v0, fingerprint: v1, end: v2, counters: v3, coverage: v4, replicas: v5, counts: v6, failures: v7, unasked: v8 } = it; let _: u32 = v0; let _: u64 = v1; let _: base::Moment = v2; let _: sim::Counters = v3; let _: swarm::Coverage = v4; let _: swarm::ReplicaCoverage = v5; let _: Vec<(&'static str, u64)> = v6; let _: Vec<swarm::Failure> = v7; let _: Vec<String> = v8; }
fn f3759() { fn is<It: Send + Sync + Clone + Debug>() {} is::<swarm::Trial>(); }
fn f3761(a0: &lesson::Scenario) -> swarm::Assumptions { swarm::assumptions(a0) }
fn f3763(a0: swarm::Class, a1: u32, a2: protocol::raft::Breaks) -> lesson::Scenario { swarm::draw(a0, a1, a2) }
fn f3765(a0: &lesson::System, a1: swarm::Class, a2: u32) -> lesson::Scenario { swarm::draw_for(a0, a1, a2) }
fn f3767(a0: swarm::Class, a1: u32, a2: protocol::leaderless::Breaks) -> lesson::Scenario { swarm::draw_leaderless(a0, a1, a2) }
fn f3769(a0: &lesson::System, a1: swarm::Class, a2: u32) -> lesson::Scenario { swarm::draw_like(a0, a1, a2) }
fn f3771(a0: swarm::Class, a1: &swarm::Trial) -> u64 { swarm::fingerprint_of(a0, a1) }
fn f3773(a0: &lesson::Scenario, a1: &swarm::FailureKind, a2: u32) -> Option<swarm::Reduced> { swarm::reduce(a0, a1, a2) }
fn f3775(a0: swarm::Class, a1: u32, a2: protocol::leaderless::Breaks) -> swarm::Trial { swarm::run_leaderless_seed(a0, a1, a2) }
fn f3777(a0: swarm::Class, a1: u32, a2: protocol::raft::Breaks) -> swarm::Trial { swarm::run_seed(a0, a1, a2) }
fn f3779(a0: &lesson::Scenario) -> swarm::Trial { swarm::try_scenario(a0) }
