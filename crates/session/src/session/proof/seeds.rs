//! Proves a lesson with other seeds than its own, for homework. Its texts were written for its own run, and no claim covers every word
//! of them. So another seed must tell the same story, too: the same leaders in the same terms, and the same answers to people.

use std::sync::Arc;

use netsplit_check::Facts;
use netsplit_sim::base::{ClientId, NodeId};
use netsplit_sim::protocol::{Role, Value};

use super::{Proof, Prover};
use crate::lesson::{Lesson, epoch};
use crate::session::Session;

/// Where a run stands when a step begins, or when one of its runs ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Standing {
    leaders: Vec<NodeId>,
    epoch: u64,
    /// For each client: how many operations were ok, refused and unknown, and what it read last.
    told: Vec<([u32; 3], Option<Vec<Value>>)>,
}

impl Standing {
    pub(super) fn of(run: &Session) -> Self {
        let cluster = run.cluster();
        let leads = |node: &NodeId| cluster.observation(*node).is_some_and(|seen| seen.role == Role::Leader);
        let told = |slot: usize| {
            let client = ClientId(slot as u8);
            let tally = cluster.tally(Some(client));
            ([tally.ok, tally.failed, tally.unknown], cluster.last_read(client).map(<[Value]>::to_vec))
        };
        let told = (0..run.scenario().world.clients.len()).map(told).collect();
        Self { leaders: cluster.nodes().into_iter().filter(leads).collect(), epoch: epoch(cluster), told }
    }
}

/// A lesson's proof with its own seed, and the story that other seeds must tell.
pub struct Seeds {
    lesson: Arc<Lesson>,
    story: Vec<Standing>,
    pub proof: Proof,
}

impl Seeds {
    #[must_use]
    pub fn of(lesson: &Arc<Lesson>) -> Self {
        let mut prover = Prover::new(lesson.clone());
        prover.walk(|_| true);
        Self { lesson: lesson.clone(), story: prover.story, proof: prover.proof }
    }

    /// Proves the lesson with another seed.
    ///
    /// # Errors
    /// The first thing that is not so with that seed.
    pub fn prove(&self, seed: u32) -> Result<(), super::Finding> {
        let mut prover = Prover::new(Arc::new(self.lesson.with_seed(seed)));
        prover.walk(|prover| prover.proof.is_good() && self.story.starts_with(&prover.story));
        if prover.story != self.story {
            prover.refute("another server leads, the term is another, or people are told something else");
        }
        prover.proof.refuted.into_iter().next().map_or(Ok(()), Err)
    }
}
