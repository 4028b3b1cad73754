//! Proves a lesson with other seeds, for homework. Its text was written for its default run, and claims don't cover
//! every word of it. So another seed must also produce the same story: the same leaders in the same terms, and the same
//! responses to clients.

use std::sync::Arc;

use netsplit_sim::base::{ClientId, NodeId};
use netsplit_sim::protocol::{Role, Value};

use super::{Proof, Prover};
use crate::lesson::{FactContext, Lesson, highest_term};
use crate::session::Session;

/// The leaders, term and client results when a lesson step begins or one of its runs ends. They must be the same for
/// every seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Milestone {
    leaders: Vec<NodeId>,
    epoch: u64,
    /// For each client: how many operations succeeded, failed and had an unknown outcome, and what it read last.
    client_results: Vec<([u32; 3], Option<Vec<Value>>)>,
}

impl Milestone {
    /// Captures a run's current leaders, highest term and client results.
    pub(super) fn of(run: &Session) -> Self {
        let cluster = FactContext::of(run.run(), 0).facts;
        let leads = |node: &NodeId| cluster.observation(*node).is_some_and(|seen| seen.role == Role::Leader);
        let told = |slot: usize| {
            let client = ClientId(slot as u8);
            let tally = cluster.tally(Some(client));
            ([tally.ok, tally.failed, tally.unknown], cluster.last_read(client).map(<[Value]>::to_vec))
        };
        let told = (0..run.scenario().world.clients.len()).map(told).collect();
        Self {
            leaders: cluster.nodes().into_iter().filter(leads).collect(),
            epoch: highest_term(cluster),
            client_results: told,
        }
    }
}

/// Checks that a lesson plays out with other seeds as with its default one: same leaders, terms and client results.
pub struct SeedProver {
    lesson: Arc<Lesson>,
    milestones: Vec<Milestone>,
    pub proof: Proof,
}

impl SeedProver {
    /// Checks the lesson with its default seed, and keeps the outcomes that other seeds must reproduce.
    #[must_use]
    pub fn of(lesson: &Arc<Lesson>) -> Self {
        let mut prover = Prover::new(lesson.clone());
        prover.walk(|_| true);
        Self { lesson: lesson.clone(), milestones: prover.milestones, proof: prover.proof }
    }

    /// Proves the lesson with another seed.
    ///
    /// # Errors
    /// The first statement that is refuted with that seed.
    pub fn prove(&self, seed: u32) -> Result<(), super::Finding> {
        let mut prover = Prover::new(Arc::new(self.lesson.with_seed(seed)));
        prover.walk(|prover| prover.proof.is_good() && self.milestones.starts_with(&prover.milestones));
        if prover.milestones != self.milestones {
            prover.refute("a different node leads, the term differs, or clients get different results");
        }
        prover.proof.refuted.into_iter().next().map_or(Ok(()), Err)
    }
}
