//! What a search or a player tries to bring about. Lost writes and stale reads mean what they do on the scoreboard. Finding them
//! takes a pass over the trace, so a look at the nodes first rules out most positions.

use netsplit_check::RecordedOp;
use netsplit_session::lesson::{FactContext, Predicate, Scenario, highest_term};
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{NodeId, NodeSet, OpId};
use netsplit_sim::protocol::{Role, Value};
use netsplit_sim::sim::{NodeStatus, Outcome, Tally};
use netsplit_view::panels::readings::RunIncidents;
use serde::{Deserialize, Serialize};

use crate::arena::{Arena, READER, WRITER, holds_locks, newest_leader};
use crate::moves::Move;
use crate::position::Position;

/// What a search can look for. The scoreboard counts the first two.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Failure {
    LostWrite,
    StaleRead,
    /// A protocol that agrees on one value has chosen two.
    TwoValues,
    /// Two running clients believe at the same time that they hold the lock.
    TwoHolders,
}

/// The measure with which a family counts the different values that it has chosen.
pub(crate) const CHOSEN: &str = "chosen";

impl Failure {
    /// Those that can be searched for in all clusters.
    pub const ALL: [Self; 2] = [Self::LostWrite, Self::StaleRead];

    /// Those to search a cluster for, unless the user names one. A lock that guards a storage node is judged by the files there,
    /// because fencing makes a second holder harmless.
    #[must_use]
    pub fn usual_for(scenario: &Scenario) -> Vec<Self> {
        let own = [Self::TwoValues].into_iter().chain((!saves_files(scenario)).then_some(Self::TwoHolders));
        Self::ALL.into_iter().chain(own.filter(|it| it.obstacle(scenario).is_none())).collect()
    }

    /// Why it makes no sense for a cluster, if it doesn't.
    pub(crate) fn obstacle(self, scenario: &Scenario) -> Option<&'static str> {
        match self {
            Self::LostWrite | Self::StaleRead => None,
            Self::TwoValues => (!scenario.system.measures().iter().any(|(name, _)| *name == CHOSEN)
                || !scenario.system.capabilities().is_write_once())
            .then_some("only a protocol that agrees on a single value, such as Paxos, can choose two"),
            Self::TwoHolders => (!holds_locks(scenario)).then_some("none of its clients holds a lock"),
        }
    }

    /// Its name after "a" or "no": "lost write".
    #[must_use]
    pub fn noun(self) -> &'static str {
        match self {
            Self::LostWrite => "lost write",
            Self::StaleRead => "stale read",
            Self::TwoValues => "second chosen value",
            Self::TwoHolders => "second lock holder",
        }
    }
}

/// Whether a lock holder saves a file on the storage node.
pub(crate) fn saves_files(scenario: &Scenario) -> bool {
    scenario.world.clients.iter().filter_map(|client| client.holder.as_ref()).any(|holder| holder.file.is_some())
}

/// Something that is true of a position, or isn't.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Condition {
    Failure(Failure),
    /// Bob's latest read returned a write that had timed out before the read began.
    TimedOutWriteRead,
    Holds(Predicate),
    /// Bob's latest read returned an earlier write than one of the reads that had ended before it began.
    NonMonotonicRead,
    /// The newest leader lacks a write that was acknowledged, or that a node of a consensus protocol has applied.
    LeaderLacksCommit,
}

/// Conditions that must all hold after a move or a wait.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Goal(pub Vec<Condition>);

impl From<Failure> for Goal {
    fn from(failure: Failure) -> Self {
        Self(vec![Condition::Failure(failure)])
    }
}

impl Goal {
    /// A goal that is never reached, for playing a sequence to its end.
    #[must_use]
    pub fn never() -> Self {
        Self(vec![Condition::Holds(Predicate::Any(Vec::new()))])
    }

    /// The failures among its conditions.
    pub(crate) fn failures(&self) -> impl Iterator<Item = Failure> {
        self.0.iter().filter_map(|it| if let Condition::Failure(failure) = it { Some(*failure) } else { None })
    }

    pub(crate) fn is_reached(&self, arena: &Arena, position: &Position) -> bool {
        // Goals are written in the order of events, so the last condition is the one that is rarely met.
        self.0.iter().rev().all(|condition| condition.holds(arena, position))
    }

    /// How many more moves it needs at least, after these moves and `next`.
    pub(crate) fn missing_moves(&self, arena: &Arena, played: &[Move], next: Move) -> usize {
        if holds_locks(&arena.scenario) {
            return 0;
        }
        let mut moves = played.iter().copied().chain([next]);
        let has_written = moves.any(|it| matches!(it, Move::Write(_)));
        let lacks_later = |is_wanted: fn(Move) -> bool| usize::from(!moves.clone().any(is_wanted));
        let missing = |condition: &Condition| match condition {
            Condition::Failure(Failure::LostWrite) if arena.loses_only_in_conflicts => {
                usize::from(!has_written) + lacks_later(|it| matches!(it, Move::Write(_) | Move::Crash(_)))
            }
            Condition::Failure(Failure::LostWrite) | Condition::LeaderLacksCommit => usize::from(!has_written),
            Condition::Failure(Failure::TwoValues) => {
                usize::from(!has_written) + lacks_later(|it| matches!(it, Move::Write(_)))
            }
            Condition::Failure(Failure::StaleRead) | Condition::TimedOutWriteRead => {
                usize::from(!has_written) + lacks_later(|it| matches!(it, Move::Read(_)))
            }
            Condition::NonMonotonicRead => {
                let reads = played.iter().chain([&next]).filter(|it| matches!(it, Move::Read(_))).count();
                usize::from(!has_written) + 2_usize.saturating_sub(reads)
            }
            Condition::Failure(Failure::TwoHolders) | Condition::Holds(_) => 0,
        };
        self.0.iter().map(missing).max().unwrap_or(0)
    }

    /// Whether it could come to hold without a further move.
    pub(crate) fn may_follow(&self, arena: &Arena, position: &Position) -> bool {
        let (writes, reads) = (position.world.tally(Some(WRITER)), position.world.tally(Some(READER)));
        let may_hold = |condition: &Condition| match condition {
            Condition::Failure(Failure::LostWrite) => {
                writes.ok + pending(writes) > stuck_writes(position) && !is_beyond_loss(arena, position)
            }
            Condition::Failure(Failure::StaleRead) => {
                writes.ok > 0 && pending(reads) > 0 || condition.holds(arena, position)
            }
            Condition::Failure(Failure::TwoValues | Failure::TwoHolders)
            | Condition::TimedOutWriteRead
            | Condition::NonMonotonicRead
            | Condition::LeaderLacksCommit
            | Condition::Holds(_) => true,
        };
        holds_locks(&arena.scenario) || self.0.iter().all(may_hold)
    }
}

pub(crate) fn pending(tally: Tally) -> u32 {
    tally.invoked - tally.ok - tally.failed - tally.unknown
}

/// 1 if the last move has sent a write to a paused node, which can't answer it before another move.
fn stuck_writes(position: &Position) -> u32 {
    let is_paused = |node: NodeId| position.world.status(node) == Some(NodeStatus::Paused);
    matches!(position.played.last(), Some(Move::Write(node)) if is_paused(*node)).into()
}

impl Condition {
    pub(crate) fn holds(&self, arena: &Arena, position: &Position) -> bool {
        let world = &*position.world;
        match self {
            Self::Failure(Failure::LostWrite) => has_lost_write(arena, position),
            Self::Failure(Failure::StaleRead) => {
                let (reads, latest) = (world.tally(Some(READER)).ok, [Value::Int(position.writes().into())]);
                let is_fresh = reads == 0 || reads == 1 && world.last_read(READER) == Some(&latest);
                !is_fresh && world.tally(Some(WRITER)).ok > 0 && world.stale_reads() > 0
            }
            Self::Failure(Failure::TwoValues) => world.measure(CHOSEN, None).is_some_and(|count| count > 1),
            Self::Failure(Failure::TwoHolders) => position.had_two_holders || position.has_two_holders(),
            Self::TimedOutWriteRead => world.tally(Some(WRITER)).unknown > 0 && has_read_timed_out_write(world),
            Self::NonMonotonicRead => non_monotonic_read(world).is_some(),
            Self::LeaderLacksCommit => missing_commit(arena, world, position.led_term).is_some(),
            Self::Holds(predicate) => {
                predicate.holds(&FactContext::without_invariants(world, highest_term(&*arena.settled)))
            }
        }
    }
}

fn has_read_timed_out_write(world: &dyn AnyWorld) -> bool {
    let history = world.history();
    let read = history.operations().iter().rfind(|it| it.client == READER && it.is_ok());
    let Some(RecordedOp { invoked_at, end: Some((_, Outcome::Ok { values, .. })), .. }) = read else { return false };
    let earlier =
        history.operations().iter().filter(|it| matches!(it.end, Some((end, Outcome::Unknown)) if end <= *invoked_at));
    earlier.filter_map(|it| it.operation.update.written()).any(|value| values.contains(value))
}

/// The higher number that Bob had read before, and the lower one that his latest read has returned.
pub(crate) fn non_monotonic_read(world: &dyn AnyWorld) -> Option<(i64, i64)> {
    let history = world.history();
    let reads = history.operations().iter().filter(|it| it.client == READER).filter_map(|read| match &read.end {
        Some((end, Outcome::Ok { values, .. })) => {
            let numbers = values.iter().filter_map(|it| if let Value::Int(number) = it { Some(*number) } else { None });
            Some((read.invoked_at, *end, numbers.max().unwrap_or(0)))
        }
        _ => None,
    });
    let (start, _, latest) = reads.clone().next_back()?;
    let highest = reads.filter(|(_, end, _)| *end <= start).map(|(.., number)| number).max()?;
    (latest < highest).then_some((highest, latest))
}

/// The newest leader and a committed write that it lacks. A leader from before `led_term` has been replaced, and may lack anything.
pub(crate) fn missing_commit(arena: &Arena, world: &dyn AnyWorld, led_term: u64) -> Option<(NodeId, Value)> {
    let (_, leader) = newest_leader(world).filter(|(term, _)| *term >= led_term)?;
    let history = world.history();
    let acknowledged = history.operations().iter().filter(|it| it.is_ok());
    let acknowledged = acknowledged.filter_map(|it| it.operation.update.written()).cloned();
    // A primary applies a write before it is committed, and the initial value is in no log.
    let nodes = if arena.scenario.system.capabilities().has_primary() { NodeSet::EMPTY } else { arena.nodes() };
    let applied = nodes.iter().filter_map(|node| world.values(node, &arena.key)).flatten();
    let mut committed = acknowledged.chain(applied.filter(|value| *value != Value::Int(0)));
    let missing = committed.find(|value| !world.holds(leader, &arena.key, value))?;
    Some((leader, missing))
}

fn has_lost_write(arena: &Arena, position: &Position) -> bool {
    let (world, system) = (&*position.world, &arena.scenario.system);
    if !holds_locks(&arena.scenario) && is_every_write_kept(arena, position) {
        return false;
    }
    if !system.capabilities().states_writes() {
        let history = world.history();
        return history.operations().iter().any(|write| is_lost_by_nodes(arena, position, history.operations(), write));
    }
    // A write that one replica has discarded only counts once no other serves it.
    let is_served = |op: OpId| {
        let serves = |node| world.values(node, &arena.key).is_some_and(|all| all.contains(&position.written_by(op)));
        system.capabilities().merges_writes() && arena.nodes().iter().any(serves)
    };
    RunIncidents::find(&arena.scenario, world, position.now()).lost_writes.iter().any(|lost| !is_served(lost.op))
}

/// Whether a node has every write that wasn't rejected.
fn has_all_writes(arena: &Arena, world: &dyn AnyWorld, node: NodeId) -> bool {
    let writes = world.tally(Some(WRITER));
    let held = (1..=writes.invoked).filter(|number| world.holds(node, &arena.key, &Value::Int((*number).into())));
    held.count() as u32 >= writes.invoked - writes.failed
}

/// Whether leaderless replicas have no way to lose a write. That takes a crash after it, a concurrent write, or a later one with
/// an earlier timestamp.
fn is_without_conflict(arena: &Arena, position: &Position) -> bool {
    let moves = &position.played;
    let mut since_write = moves.iter().skip_while(|it| !matches!(it, Move::Write(_)));
    let is_ordered = position.has_sequential_writes && !moves.iter().any(|it| matches!(it, Move::Slow(_)));
    arena.loses_only_in_conflicts
        && (position.writes() == 1 || is_ordered)
        && !since_write.any(|it| matches!(it, Move::Crash(_)))
}

/// Whether it is plain that nothing is lost now: no write was acknowledged, or all that may have been are where reads will find them.
fn is_every_write_kept(arena: &Arena, position: &Position) -> bool {
    let world = &*position.world;
    match newest_leader(world) {
        _ if world.tally(Some(WRITER)).ok == 0 || is_without_conflict(arena, position) => true,
        Some((term, leader)) => term >= position.led_term && has_all_writes(arena, world, leader),
        None => !arena.scenario.system.has_leaders() && arena.nodes().iter().any(|it| has_all_writes(arena, world, it)),
    }
}

/// Whether waiting can't lose a write either: any future leader has them all, or a replica has the only one, which nothing newer
/// can replace. A protocol with a broken rule may do anything.
fn is_beyond_loss(arena: &Arena, position: &Position) -> bool {
    let (world, system) = (&*position.world, &arena.scenario.system);
    let mut holders = arena.nodes().iter().map(|node| has_all_writes(arena, world, node));
    match system.capabilities().merges_writes() {
        _ if !system.capabilities().states_writes() || !system.switched_off().is_empty() => false,
        true => is_without_conflict(arena, position) || position.writes() == 1 && holders.any(|has_all| has_all),
        false => holders.all(|has_all| has_all),
    }
}

/// For a family whose losses the scoreboard can't count: an acknowledged write is lost if neither it nor a later write is on any
/// node, or on any leader.
fn is_lost_by_nodes(arena: &Arena, position: &Position, all: &[RecordedOp], write: &RecordedOp) -> bool {
    let world = &*position.world;
    if write.operation.update.is_read() || !matches!(write.end, Some((_, Outcome::Ok { swapped: true, .. }))) {
        return false;
    }
    let is_write_once = arena.scenario.system.capabilities().is_write_once();
    let heirs = || all.iter().filter(|it| it.id == write.id || !is_write_once && it.id > write.id);
    let keeps = |node: NodeId| {
        heirs().filter_map(|it| it.operation.update.written()).any(|value| world.holds(node, &arena.key, value))
    };
    let role = |node: NodeId| world.observation(node).map(|it| it.role);
    // The disk of a node that is down may still have it.
    let is_gone = arena.nodes().iter().all(|node| role(node).is_some() && !keeps(node));
    let is_led = newest_leader(world).is_some_and(|(term, _)| term >= position.led_term);
    is_gone || is_led && !arena.nodes().iter().filter(|node| role(*node) == Some(Role::Leader)).any(keeps)
}
