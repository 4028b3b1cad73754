//! Facts: statements about the cluster at one moment, in terms that all protocols share.

use netsplit_check::{Consistency, Facts, Invariant, Undecided, Verdict};
use netsplit_protocols::Invariants;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration};
use netsplit_sim::protocol::{Key, Observation, Role, Value};
use netsplit_sim::sim::{LinkSpec, NodeStatus, Outcome, Tally};
use netsplit_sim::words;
use serde::{Deserialize, Serialize};

use super::no_cluster::NoCluster;
use crate::lesson::Metrics;
use crate::session::{AnyWorld, Run};

/// What statements about a run are evaluated against: the cluster's state, the invariant monitors and a baseline term.
#[derive(Clone, Copy)]
pub struct FactContext<'a> {
    pub facts: &'a dyn Facts,
    /// The invariants, if they are monitored.
    pub invariants: Option<&'a Invariants>,
    /// The highest term at the start of the claim's period: elections are counted from there.
    pub epoch: u64,
    /// The cluster, for its family's measures. `None` for the library's callers, which can't ask for any.
    pub measured: Option<&'a dyn AnyWorld>,
    /// The metrics of a run under load.
    pub metrics: Option<&'a dyn Metrics>,
}

impl<'a> FactContext<'a> {
    /// A context for a cluster whose invariants are not monitored. Elections are counted from the term `epoch`.
    #[must_use]
    pub fn without_invariants(cluster: &'a dyn AnyWorld, epoch: u64) -> Self {
        Self { facts: cluster, invariants: None, epoch, measured: Some(cluster), metrics: None }
    }

    /// The same for a run of any kind.
    #[must_use]
    pub fn of(run: &'a dyn Run, epoch: u64) -> Self {
        run.world().map_or_else(|| Self::under_load(run.metrics()), |cluster| Self::without_invariants(cluster, epoch))
    }

    /// A context in which only metrics can be asked about.
    #[must_use]
    pub fn under_load(metrics: Option<&'a dyn Metrics>) -> Self {
        Self { facts: &NoCluster, invariants: None, epoch: 0, measured: None, metrics }
    }

    /// Whether the invariant with this id has been violated so far.
    pub(super) fn is_violated(&self, id: &str) -> bool {
        self.invariants.is_some_and(|seen| seen.violations().any(|it| it.invariant.id == id))
    }
}

/// The highest term of any process.
#[must_use]
pub fn highest_term(facts: &dyn Facts) -> u64 {
    highest(facts, None, |seen| seen.epoch)
}

/// A checkable statement about a run at one moment, such as "n1 is the leader". Scenarios and lessons assert these.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fact {
    /// How many processes consider themselves leaders, paused ones included.
    Leaders(Comparison),
    /// The most processes that consider themselves leaders of the same term.
    LeadersInOneTerm(Comparison),
    /// This node considers itself the leader.
    Leads(NodeId),
    /// This node has this role.
    Role { node: NodeId, is: Role },
    /// This node's process is up, paused or down.
    Node { node: NodeId, is: ProcessState },
    /// The term of a node, or the highest of all.
    Term {
        /// `None` for the highest of all.
        node: Option<NodeId>,
        /// The expected range.
        is: Comparison,
    },
    /// The commit index of a node, or the highest of all.
    Committed {
        /// `None` for the highest of all.
        node: Option<NodeId>,
        /// The expected range.
        is: Comparison,
    },
    /// The last log index of a node, or the highest of all.
    LastIndex {
        /// `None` for the highest of all.
        node: Option<NodeId>,
        /// The expected range.
        is: Comparison,
    },
    /// The values that this node alone would return for a key; none if it has no value.
    Value {
        node: NodeId,
        key: Key,
        /// The values, siblings in order.
        is: Vec<Value>,
    },
    /// All processes would return the same values for a key.
    Agree { key: Key },
    /// How many operations have this outcome, or are still pending.
    Operations {
        /// `None` for all clients.
        client: Option<ClientId>,
        /// The outcome to count.
        ended: ClaimedOutcome,
        /// The expected range of the count.
        is: Comparison,
    },
    /// The outcome of this client's last operation.
    LastOutcome { client: ClientId, is: ClaimedOutcome },
    /// The history so far satisfies a consistency model. Evaluated only at the end of the claim's period.
    Satisfies(Consistency),
    /// The history so far violates a consistency model. Evaluated only at the end of the claim's period.
    Violates(Consistency),
    /// The result of this client's last successful read.
    LastRead {
        client: ClientId,
        /// The values, siblings in order.
        is: Vec<Value>,
    },
    /// This invariant has been violated so far.
    Broken(Invariant),
    /// The nodes are partitioned into exactly these sides: within a side, all nodes reach each other directly in both
    /// directions, and nothing passes between sides. Clients do not count.
    Sides(Vec<Vec<NodeId>>),
    /// The nodes are partitioned into sides of these sizes, largest first, whichever nodes are on them.
    SideSizes(Vec<u8>),
    /// No message passes on a link, in the directions given.
    Cut(LinkSpec),
    /// Nothing passes between a node and any other node, or between a client and any node.
    Isolated(Endpoint),
    /// The outcome of a client's n-th operation.
    Outcome {
        client: ClientId,
        /// Counted from 1, by invocation.
        nth: u32,
        /// The expected outcome.
        is: ClaimedOutcome,
    },
    /// A process holds an update that writes this value, committed or not.
    Holds {
        /// `None` for any node.
        node: Option<NodeId>,
        key: Key,
        value: Value,
    },
    /// How many nodes have a process that is up.
    Running(Comparison),
    /// How much the highest term has risen since the start of the period. At least so many elections were started.
    Elections(Comparison),
    /// How many completed reads were stale: an acknowledged write was newer when they began.
    StaleReads(Comparison),
    /// How many bytes the nodes have sent each other since the run began, without the traffic of clients. Evaluated only at the
    /// end of the claim's period.
    BytesSent(Comparison),
    /// How many hinted writes a node keeps for unreachable replicas, or the most that any node keeps.
    Hints {
        /// `None` for the highest of all.
        node: Option<NodeId>,
        /// The expected range.
        is: Comparison,
    },
    /// How long this client's last successful operation took, in microseconds.
    LastTook { client: ClientId, is: Comparison },
    /// This client believes that it holds a lock, even if it is paused.
    Believes(ClientId),
    /// How many clients believe that they hold a lock.
    Believers(Comparison),
    /// The invariant with this id has been violated so far. It belongs to a family from the registry.
    Violated(String),
    /// A number that such a family defines.
    Measure {
        name: String,
        /// `None` for the whole cluster.
        node: Option<NodeId>,
        is: Comparison,
    },
    /// A metric of a run under load.
    Metric {
        name: String,
        /// How far back it is measured.
        over: SimDuration,
        /// In thousandths of its unit.
        is: Comparison,
    },
}

/// A range for a number. Both bounds are optional.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Comparison {
    /// The smallest number allowed.
    pub at_least: Option<u64>,
    /// The largest number allowed.
    pub at_most: Option<u64>,
}

impl Comparison {
    #[must_use]
    pub fn exactly(number: u64) -> Self {
        Self { at_least: Some(number), at_most: Some(number) }
    }

    /// Whether a number is in the range.
    #[must_use]
    pub fn holds(self, number: u64) -> bool {
        self.at_least.is_none_or(|least| number >= least) && self.at_most.is_none_or(|most| number <= most)
    }

    /// Whether a value is in the range, whose bounds are in thousandths.
    #[must_use]
    pub fn holds_in_thousandths(self, value: f64) -> bool {
        let bound = |thousandths: u64| thousandths as f64 / 1e3;
        self.at_least.is_none_or(|least| value >= bound(least)) && self.at_most.is_none_or(|most| value <= bound(most))
    }
}

/// The state of a node's process, as an assertion in a scenario or lesson names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ProcessState {
    /// Its process runs.
    Up,
    /// Its process is frozen.
    Paused,
    /// It has no process.
    Down,
}

words! {
    /// An outcome, as claims name it.
    ClaimedOutcome {
        Ok = "ok", "Done.";
        Failed = "failed", "It definitely had no effect.";
        Unknown = "unknown", "The client doesn't know whether it took effect.";
        Open = "open", "Still in progress.";
    }
}

impl Fact {
    /// Whether it holds now.
    ///
    /// # Errors
    /// When a checker must decide it and is undecided.
    pub fn evaluate(&self, context: &FactContext<'_>) -> Result<bool, Undecided> {
        let (consistency, wanted) = match self {
            Self::Satisfies(consistency) => (*consistency, true),
            Self::Violates(consistency) => (*consistency, false),
            _ => return Ok(self.holds(context)),
        };
        if let Some(is_satisfied) = context.facts.satisfies(consistency) {
            return Ok(is_satisfied == wanted);
        }
        // Only the checker can say why it is undecided.
        match context.facts.verdict(consistency) {
            Verdict::Satisfied(()) => Ok(wanted),
            Verdict::Violated(_) => Ok(!wanted),
            Verdict::Undecided(why) => Err(why),
        }
    }

    /// Whether the statement holds in this state of a run. False if a consistency checker can't decide it.
    #[must_use]
    pub fn holds(&self, context: &FactContext<'_>) -> bool {
        let facts = context.facts;
        match self {
            Self::Leaders(is) => is.holds(leader_terms(facts).len() as u64),
            Self::LeadersInOneTerm(is) => is.holds(max_leaders_in_one_term(facts)),
            Self::Leads(node) => has_role(facts, *node, Role::Leader),
            Self::Role { node, is } => has_role(facts, *node, *is),
            Self::Node { node, is } => facts.status(*node).is_some_and(|status| status == is.status()),
            Self::Term { node, is } => is.holds(highest(facts, *node, |seen| seen.epoch)),
            Self::Committed { node, is } => is.holds(highest(facts, *node, |seen| seen.commit_index)),
            Self::LastIndex { node, is } => is.holds(highest(facts, *node, |seen| seen.last_index)),
            Self::Value { node, key, is } => facts.values(*node, key).is_some_and(|values| values == *is),
            Self::Agree { key } => all_agree(facts, key),
            Self::Operations { client, ended, is } => is.holds(u64::from(ended.count(facts.tally(*client)))),
            Self::LastOutcome { client, is } => facts.last_outcome(*client).is_some_and(|last| is.matches(last)),
            Self::Satisfies(_) | Self::Violates(_) => self.evaluate(context) == Ok(true),
            Self::LastRead { client, is } => facts.last_read(*client).is_some_and(|values| values == *is),
            Self::Broken(invariant) => context.invariants.is_some_and(|seen| seen.is_broken(*invariant)),
            Self::Violated(id) => context.is_violated(id),
            Self::Measure { name, node, is } => {
                context.measured.and_then(|it| it.measure(name, *node)).is_some_and(|number| is.holds(number))
            }
            Self::Metric { name, over, is } => context
                .metrics
                .and_then(|it| it.metric(name, *over))
                .is_some_and(|value| is.holds_in_thousandths(value)),
            Self::Sides(sides) => are_sides(facts, sides),
            Self::SideSizes(sizes) => sides(facts).is_some_and(|sides| sizes_of(&sides) == *sizes),
            Self::Cut(link) => link.directed().all(|(from, to)| !facts.passes(from, to)),
            Self::Isolated(endpoint) => is_isolated(facts, *endpoint),
            Self::Outcome { client, nth, is } => has_outcome(facts, *client, *nth, *is),
            Self::Holds { node, key, value } => holds_update(facts, *node, key, value),
            Self::Running(is) => is.holds(running_count(facts)),
            Self::Elections(is) => is.holds(highest_term(facts).saturating_sub(context.epoch)),
            Self::StaleReads(is) => is.holds(facts.stale_reads()),
            Self::BytesSent(is) => is.holds(facts.bytes_sent()),
            Self::Hints { node, is } => is.holds(max_hints(facts, *node)),
            Self::LastTook { client, is } => facts.last_took(*client).is_some_and(|SimDuration(us)| is.holds(us)),
            Self::Believes(client) => facts.believers().contains(client),
            Self::Believers(is) => is.holds(facts.believers().len() as u64),
        }
    }
}

/// The sides into which the nodes are partitioned; `None` if reachability does not divide them into groups.
fn sides(facts: &dyn Facts) -> Option<Vec<Vec<NodeId>>> {
    let mut rest = facts.nodes();
    let mut sides = Vec::new();
    while let Some(&first) = rest.first() {
        let is_beside = |node: &NodeId| *node == first || facts.passes(first.into(), (*node).into());
        let side;
        (side, rest) = rest.into_iter().partition(is_beside);
        sides.push(side);
    }
    are_sides(facts, &sides).then_some(sides)
}

/// The number of nodes on each side of a partition, largest first.
fn sizes_of(sides: &[Vec<NodeId>]) -> Vec<u8> {
    let mut sizes: Vec<u8> = sides.iter().map(|side| side.len() as u8).collect();
    netsplit_sim::base::sort_by(&mut sizes, |one, other| other.cmp(one));
    sizes
}

/// Whether messages pass between two nodes exactly if both are on the same side.
fn are_sides(facts: &dyn Facts, sides: &[Vec<NodeId>]) -> bool {
    let nodes = facts.nodes();
    let side = |node: NodeId| sides.iter().position(|side| side.contains(&node));
    let is_right = |from: NodeId, to: NodeId| {
        from == to || facts.passes(from.into(), to.into()) == (side(from).is_some() && side(from) == side(to))
    };
    nodes.iter().all(|&from| side(from).is_some() && nodes.iter().all(|&to| is_right(from, to)))
}

/// Whether no message passes between this endpoint and any other node, in either direction.
fn is_isolated(facts: &dyn Facts, endpoint: Endpoint) -> bool {
    let others = facts.nodes().into_iter().map(Endpoint::Node).filter(|other| *other != endpoint);
    others.into_iter().all(|other| !facts.passes(endpoint, other) && !facts.passes(other, endpoint))
}

/// Whether a client's `nth` operation has this outcome. Checks the client's counters first, because finding one
/// operation means scanning the trace.
fn has_outcome(facts: &dyn Facts, client: ClientId, nth: u32, is: ClaimedOutcome) -> bool {
    let tally = facts.tally(Some(client));
    if tally.invoked < nth || is.count(tally) == 0 {
        return false;
    }
    facts.operation(client, nth).is_some_and(|ended| match ended {
        Some(outcome) => is.matches(&outcome),
        None => is == ClaimedOutcome::Open,
    })
}

/// Whether `node`, or any node for `None`, has a write of `value` to `key`, committed or not.
fn holds_update(facts: &dyn Facts, node: Option<NodeId>, key: &Key, value: &Value) -> bool {
    let nodes = node.map_or_else(|| facts.nodes(), |node| vec![node]);
    nodes.into_iter().any(|node| facts.holds(node, key, value))
}

/// How many hinted-handoff writes `node` keeps or, for `None`, the most that any node keeps.
fn max_hints(facts: &dyn Facts, node: Option<NodeId>) -> u64 {
    let nodes = node.map_or_else(|| facts.nodes(), |node| vec![node]);
    nodes.into_iter().filter_map(|node| facts.hints(node)).max().unwrap_or(0)
}

/// How many nodes are up: neither paused nor down.
fn running_count(facts: &dyn Facts) -> u64 {
    let is_up = |node: &NodeId| facts.status(*node) == Some(NodeStatus::Up);
    facts.nodes().iter().filter(|node| is_up(node)).count() as u64
}

/// The term of each node that considers itself a leader.
fn leader_terms(facts: &dyn Facts) -> Vec<u64> {
    let seen = facts.nodes().into_iter().filter_map(|node| facts.observation(node));
    seen.filter(|seen| seen.role == Role::Leader).map(|seen| seen.epoch).collect()
}

fn max_leaders_in_one_term(facts: &dyn Facts) -> u64 {
    let terms = leader_terms(facts);
    let in_term = |term: u64| terms.iter().filter(|&&other| other == term).count() as u64;
    terms.iter().map(|&term| in_term(term)).max().unwrap_or(0)
}

fn has_role(facts: &dyn Facts, node: NodeId, role: Role) -> bool {
    facts.observation(node).is_some_and(|seen| seen.role == role)
}

/// The highest value of a per-node number, such as the term, at `node` or over all nodes (`None`). 0 if none runs.
fn highest(facts: &dyn Facts, node: Option<NodeId>, number: impl Fn(Observation) -> u64) -> u64 {
    let nodes = node.map_or_else(|| facts.nodes(), |node| vec![node]);
    nodes.into_iter().filter_map(|node| facts.observation(node)).map(number).max().unwrap_or(0)
}

/// Whether all nodes that have a process would return the same values for a key.
fn all_agree(facts: &dyn Facts, key: &Key) -> bool {
    let mut all = facts.nodes().into_iter().filter_map(|node| facts.values(node, key));
    let first = all.next();
    all.all(|values| Some(values) == first)
}

impl ProcessState {
    /// The simulator's `NodeStatus` that corresponds to this state.
    fn status(self) -> NodeStatus {
        match self {
            Self::Up => NodeStatus::Up,
            Self::Paused => NodeStatus::Paused,
            Self::Down => NodeStatus::Down,
        }
    }
}

impl ClaimedOutcome {
    /// How many of the operations counted in `tally` have this outcome.
    fn count(self, tally: Tally) -> u32 {
        match self {
            Self::Ok => tally.ok,
            Self::Failed => tally.failed,
            Self::Unknown => tally.unknown,
            Self::Open => tally.invoked - tally.ok - tally.failed - tally.unknown,
        }
    }

    /// Whether an operation's actual outcome is of this kind.
    fn matches(self, outcome: &Outcome) -> bool {
        match outcome {
            Outcome::Ok { .. } => self == Self::Ok,
            Outcome::Failed(_) => self == Self::Failed,
            Outcome::Unknown => self == Self::Unknown,
        }
    }
}
