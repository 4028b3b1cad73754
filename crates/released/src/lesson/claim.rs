//! What a run is claimed to show.

use netsplit_check::{Consistency, Facts, Invariant, Undecided};
use netsplit_protocols::Invariants;
use netsplit_session as engine;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimTime};
use netsplit_sim::protocol::{Key, Role, Value};
use netsplit_sim::sim::LinkSpec;

use crate::frozen::{Frozen, back, up_all};
use crate::lesson::{ClaimVerdict, ClaimedOutcome, Comparison, ProcessState};

frozen! {
    engine::lesson::Claim, serde;
    /// An assertion about a simulation run: a condition that must hold always, sometimes, eventually or never in a period.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct Claim {
        /// The claim in words.
        pub name: String,
        /// How often the predicate must hold.
        pub quantifier: Quantifier,
        pub predicate: Predicate,
        /// The start of the period in which the predicate is evaluated.
        pub from: SimTime,
        /// The end of the period; `None` for the end of the run.
        pub until: Option<SimTime>,
    }
}

impl Claim {
    /// The invariants that the claim expects to be violated. Violating them doesn't fail the run.
    pub fn expected_violations(&self) -> impl Iterator<Item = Invariant> {
        self.up().expected_violations().filter_map(Invariant::from_id).collect::<Vec<_>>().into_iter()
    }
}

frozen_words! {
    engine::lesson::Quantifier;
    /// How often a predicate must hold in a claim's period. It is evaluated after every event, and at both ends of the period.
    pub enum Quantifier {
        /// It holds at all times.
        Always,
        /// It holds at least once.
        Sometimes,
        /// It becomes true at some point and stays true.
        ///  It is evaluated at the end of the period alone.
        Eventually,
        /// It never holds.
        Never,
    }
}

frozen! {
    engine::lesson::Predicate, serde;
    /// A condition on a run: all or any of some statements about its state. It does not nest, so that no input can nest it
    /// without limit.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Predicate {
        All(it: Vec<Literal>),
        /// At least one of them.
        Any(it: Vec<Literal>),
    }
}

impl Predicate {
    /// Describes the actual state for a predicate that does not hold. Only covers the facts that are not as expected.
    #[must_use]
    pub fn describe_mismatch(&self, describer: &FactDescriber<'_>) -> String {
        self.up().describe_mismatch(&describer.up())
    }

    /// Describes the actual state for a predicate that holds although it shouldn't.
    #[must_use]
    pub fn describe_match(&self, describer: &FactDescriber<'_>) -> String {
        self.up().describe_match(&describer.up())
    }

    /// Whether evaluating the condition needs a pass over the clients' whole history so far.
    #[must_use]
    pub fn is_about_history(&self) -> bool {
        self.up().is_about_history()
    }

    /// Whether the condition holds in this state of a run. False if a consistency checker can't decide it.
    #[must_use]
    pub fn holds(&self, context: &FactContext<'_>) -> bool {
        self.up().holds(&context.up())
    }

    /// Whether it holds now.
    ///
    /// # Errors
    /// When a checker is undecided and the other facts do not settle the result.
    pub fn evaluate(&self, context: &FactContext<'_>) -> Result<bool, Undecided> {
        self.up().evaluate(&context.up())
    }

    /// The statements, possibly negated, that this condition combines with "all" or "any".
    #[must_use]
    pub fn literals(&self) -> &[Literal] {
        let (Self::All(literals) | Self::Any(literals)) = self;
        literals
    }
}

frozen! {
    engine::lesson::Literal, serde;
    /// A statement about the state of a run, such as "n1 is the leader", or its negation.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct Literal {
        /// Whether the fact must hold; otherwise it must not.
        pub holds: bool,
        pub fact: Fact,
    }
}

frozen! {
    engine::lesson::Fact, serde;
    /// A checkable statement about a run at one moment, such as "n1 is the leader". Scenarios and lessons assert these.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Fact {
        /// How many processes consider themselves leaders, paused ones included.
        Leaders(it: Comparison),
        /// The most processes that consider themselves leaders of the same term.
        LeadersInOneTerm(it: Comparison),
        /// This node considers itself the leader.
        Leads(it: NodeId),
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
        Satisfies(it: Consistency),
        /// The history so far violates a consistency model. Evaluated only at the end of the claim's period.
        Violates(it: Consistency),
        /// The result of this client's last successful read.
        LastRead {
            client: ClientId,
            /// The values, siblings in order.
            is: Vec<Value>,
        },
        /// This invariant has been violated so far.
        Broken(it: Invariant),
        /// The nodes are partitioned into exactly these sides: within a side, all nodes reach each other directly in both
        /// directions, and nothing passes between sides. Clients do not count.
        Sides(it: Vec<Vec<NodeId>>),
        /// The nodes are partitioned into sides of these sizes, largest first, whichever nodes are on them.
        SideSizes(it: Vec<u8>),
        /// No message passes on a link, in the directions given.
        Cut(it: LinkSpec),
        /// Nothing passes between a node and any other node, or between a client and any node.
        Isolated(it: Endpoint),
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
        Running(it: Comparison),
        /// How much the highest term has risen since the start of the period. At least so many elections were started.
        Elections(it: Comparison),
        /// How many completed reads were stale: an acknowledged write was newer when they began.
        StaleReads(it: Comparison),
        /// How many bytes the nodes have sent each other since the run began, without the traffic of clients. Evaluated only at the
        /// end of the claim's period.
        BytesSent(it: Comparison),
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
        Believes(it: ClientId),
        /// How many clients believe that they hold a lock.
        Believers(it: Comparison),
    }
}

impl Fact {
    /// Whether it holds now.
    ///
    /// # Errors
    /// When a checker must decide it and is undecided.
    pub fn evaluate(&self, context: &FactContext<'_>) -> Result<bool, Undecided> {
        self.up().evaluate(&context.up())
    }

    /// Whether the statement holds in this state of a run. False if a consistency checker can't decide it.
    #[must_use]
    pub fn holds(&self, context: &FactContext<'_>) -> bool {
        self.up().holds(&context.up())
    }

    /// The nodes and clients that this statement refers to.
    #[must_use]
    pub fn names(&self) -> FactSubjects {
        back(self.up().names())
    }

    /// Whether evaluating it takes a pass over the whole history, or even a search, which is too expensive after every
    /// event.
    #[must_use]
    pub fn is_about_history(&self) -> bool {
        self.up().is_about_history()
    }

    /// Whether it applies only to protocols with leaders, terms and a log.
    #[must_use]
    pub fn needs_leaders(&self) -> bool {
        self.up().needs_leaders()
    }
}

frozen! {
    engine::lesson::FactSubjects;
    /// The nodes and clients that a statement about a run refers to, for checking that they exist.
    #[derive(Clone, Debug, Default, PartialEq, Eq)]
    pub struct FactSubjects {
        pub nodes: Vec<NodeId>,
        pub clients: Vec<ClientId>,
    }
}

/// What statements about a run are evaluated against: the cluster's state, the invariant monitors and a baseline term.
#[derive(Clone, Copy)]
pub struct FactContext<'a> {
    pub facts: &'a dyn Facts,
    /// The invariants, if they are monitored.
    pub invariants: Option<&'a Invariants>,
    /// The highest term at the start of the claim's period: elections are counted from there.
    pub epoch: u64,
}

impl<'a> FactContext<'a> {
    /// A context for a cluster whose invariants are not monitored. Elections are counted from the term `epoch`.
    #[must_use]
    pub fn without_invariants(facts: &'a dyn Facts, epoch: u64) -> Self {
        Self { facts, invariants: None, epoch }
    }

    fn up(&self) -> engine::lesson::FactContext<'a> {
        engine::lesson::FactContext {
            facts: self.facts,
            invariants: self.invariants,
            epoch: self.epoch,
            measured: None,
            metrics: None,
        }
    }
}

/// Puts a run's actual state into words, to show an author why an assertion about it failed.
#[derive(Clone, Copy)]
pub struct FactDescriber<'t> {
    /// The state in which facts are evaluated.
    pub sight: FactContext<'t>,
    pub clients: &'t [String],
}

impl<'t> FactDescriber<'t> {
    fn up(&self) -> engine::lesson::FactDescriber<'t> {
        engine::lesson::FactDescriber { sight: self.sight.up(), clients: self.clients }
    }
}

/// Evaluates a scenario's assertions (claims) over one run. It must see every state in order before it is asked for the
/// verdicts.
#[derive(Clone, Debug)]
pub struct ClaimMonitor {
    engine: engine::lesson::ClaimMonitor,
}

impl ClaimMonitor {
    /// Watches claims from the start of a run to its end.
    #[must_use]
    pub fn new(claims: &[Claim], end: SimTime) -> Self {
        Self::wrap(engine::lesson::ClaimMonitor::new(&up_all(claims), end))
    }

    /// Whether there are no claims.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.engine.is_empty()
    }

    /// The times at which the claims' periods begin or end. The monitor must check the run at these times even if no
    /// event occurs.
    #[must_use]
    pub fn period_boundaries(&self) -> Vec<SimTime> {
        self.engine.period_boundaries()
    }

    /// Evaluates the claims in the state of the run at time `now`.
    pub fn check(&mut self, now: SimTime, facts: &dyn Facts, invariants: &Invariants) {
        self.engine.check(now, FactContext { facts, invariants: Some(invariants), epoch: 0 }.up());
    }

    /// The verdicts, in the order of the claims. A claim whose period was never reached does not hold.
    #[must_use]
    pub fn verdicts(&self) -> Vec<ClaimVerdict> {
        self.engine.verdicts()
    }

    pub(crate) fn wrap(engine: engine::lesson::ClaimMonitor) -> Self {
        Self { engine }
    }
}
