//! A property test for every mergeable type: replicas that have seen the same updates have the same state, merge is a
//! semilattice join, and the state matches the type's specification. The specification is a function of the updates
//! that a state has seen, and of which update had seen which (Burckhardt, Gotsman, Yang, Zawirski, "Replicated Data
//! Types: Specification, Verification, Optimality", 2014). A variant with a broken rule is checked against the same
//! property, and must fail it.

use std::fmt::Debug;

use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestCaseError, TestRng, TestRunner};

use crate::base::NodeId;

/// One step of a random CRDT test with three replicas: an update or a merge. A test has few enough steps that its
/// updates fit a 64-bit set.
#[derive(Clone, Debug)]
pub(super) enum TrialStep {
    /// A replica makes an update; the type defines what each number does.
    Update { at: u8, what: u8 },
    /// A replica merges the state that another had `ago` changes earlier, so that states arrive late, twice and out of
    /// order.
    Merge { into: u8, from: u8, ago: usize },
}

/// An update made during a random CRDT test, with the updates that its replica had seen.
#[derive(Clone, Debug)]
pub(super) struct TrialUpdate {
    /// The replica that made the update.
    pub(super) at: NodeId,
    /// Selects the update; the type under test defines what each number does.
    pub(super) what: u8,
    /// The updates that its replica had seen before, as a bit set.
    sees: u64,
}

/// The updates that a state has seen.
#[derive(Clone, Copy, Debug)]
pub(super) struct VisibleUpdates<'a> {
    all: &'a [TrialUpdate],
    seen: u64,
}

impl<'a> VisibleUpdates<'a> {
    /// The updates that the state has seen, with their numbers, which ascend with true time.
    pub(super) fn visible(&self) -> impl Iterator<Item = (usize, &'a TrialUpdate)> + use<'a> {
        let seen = self.seen;
        self.all.iter().enumerate().filter(move |(number, _)| seen & (1 << number) != 0)
    }

    /// Whether the replica that made update `by` had seen update `other`.
    pub(super) fn saw(&self, by: usize, other: usize) -> bool {
        self.all[by].sees & (1 << other) != 0
    }
}

/// A CRDT under property test, or a deliberately broken variant: its initial state, update, merge and specification.
#[derive(Clone, Copy, Debug)]
pub(super) struct Subject<T, U, M, V> {
    /// The initial state of a replica.
    pub(super) start: T,
    /// Applies an update, given the replica, the number of the update across all replicas, and which update it is.
    pub(super) update: U,
    pub(super) merge: M,
    /// Whether a state matches the specification, given the updates that it has seen.
    pub(super) matches_spec: V,
}

impl<T, U, M, V> Subject<T, U, M, V>
where
    T: Clone + PartialEq + Debug,
    U: Fn(&mut T, NodeId, usize, u8),
    M: Fn(&mut T, &T),
    V: Fn(&T, &VisibleUpdates<'_>) -> bool,
{
    /// Checks the merge laws and the specification on many random sequences of updates and merges, the same ones every
    /// time.
    pub(super) fn check(&self) -> Result<(), String> {
        holds(prop::collection::vec(step(), 1..28), |steps| self.trial(&steps))
    }

    /// The result of merging `other` into a clone of `into`.
    fn joined(&self, into: &T, other: &T) -> T {
        let mut joined = into.clone();
        (self.merge)(&mut joined, other);
        joined
    }

    /// Runs updates and merges on three replicas, checking each state against the specification, then checks the merge
    /// laws on all states.
    fn trial(&self, steps: &[TrialStep]) -> Result<(), String> {
        let mut replicas = vec![vec![(self.start.clone(), 0_u64)]; 3];
        let mut updates = Vec::new();
        for step in steps {
            let (changed, next) = match *step {
                TrialStep::Update { at, what } => {
                    let (mut state, seen) = replicas[usize::from(at)].last().expect("it has a start").clone();
                    let node = NodeId(at + 1);
                    (self.update)(&mut state, node, updates.len(), what);
                    updates.push(TrialUpdate { at: node, what, sees: seen });
                    let before = &replicas[usize::from(at)].last().expect("it has a start").0;
                    expect_equal("an update only adds", &self.joined(before, &state), &state)?;
                    (at, (state, seen | 1 << (updates.len() - 1)))
                }
                TrialStep::Merge { into, from, ago } => {
                    let past = &replicas[usize::from(from)];
                    let (theirs, their_seen) = &past[past.len().saturating_sub(1 + ago)];
                    let (ours, our_seen) = replicas[usize::from(into)].last().expect("it has a start");
                    (into, (self.joined(ours, theirs), our_seen | their_seen))
                }
            };
            let history = VisibleUpdates { all: &updates, seen: next.1 };
            if !(self.matches_spec)(&next.0, &history) {
                let seen: Vec<_> = history.visible().collect();
                return Err(format!("it is not what its history says: {:?} after {seen:?}", next.0));
            }
            replicas[usize::from(changed)].push(next);
        }
        self.compare(&replicas.concat())
    }

    /// Checks that merge is idempotent, commutative and associative on these states, and that those with the same bit
    /// set of seen updates are equal.
    fn compare(&self, states: &[(T, u64)]) -> Result<(), String> {
        for (at, (a, seen)) in states.iter().enumerate() {
            expect_equal("a merge with itself does nothing", &self.joined(a, a), a)?;
            for (b, also_seen) in &states[at..] {
                let both = self.joined(a, b);
                expect_equal("merges commute", &both, &self.joined(b, a))?;
                expect_equal("a merge only adds", &self.joined(&both, a), &both)?;
                if seen == also_seen {
                    expect_equal("the same updates make the same state", a, b)?;
                }
            }
        }
        for (at, (a, _)) in states.iter().enumerate() {
            let other = |stride: usize| &states[(at * stride + 3) % states.len()].0;
            let (b, c) = (other(7), other(5));
            expect_equal("merges associate", &self.joined(&self.joined(a, b), c), &self.joined(a, &self.joined(b, c)))?;
        }
        Ok(())
    }
}

/// Returns an error that names the violated `law` unless the two states are equal.
fn expect_equal<T: PartialEq + Debug>(law: &str, left: &T, right: &T) -> Result<(), String> {
    if left == right { Ok(()) } else { Err(format!("{law}: {left:?} is not {right:?}")) }
}

/// A proptest strategy for one random step: an update at one of three replicas, or a merge of one's state into another.
fn step() -> impl Strategy<Value = TrialStep> {
    let replica = 0_u8..3;
    prop_oneof![
        (replica.clone(), 0_u8..12).prop_map(|(at, what)| TrialStep::Update { at, what }),
        (replica.clone(), replica, 0_usize..4).prop_map(|(into, from, ago)| TrialStep::Merge { into, from, ago }),
    ]
}

/// Checks a property on 256 values. They are the same every time: a test that expects a broken rule to be caught must
/// not be flaky. The error describes the smallest failing case that was found.
pub(super) fn holds<S: Strategy>(values: S, property: impl Fn(S::Value) -> Result<(), String>) -> Result<(), String> {
    let config = Config { cases: 256, failure_persistence: None, ..Config::default() };
    let mut runner = TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    let found = runner.run(&values, |value| property(value).map_err(TestCaseError::fail));
    found.map_err(|failure| failure.to_string())
}
