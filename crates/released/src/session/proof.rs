//! Proves a lesson: walks through it as its author would, with its own seed, and checks that its claims, answers and
//! goals agree with what happens.

use std::sync::Arc;

use netsplit_session as engine;

use crate::frozen::Frozen;
use crate::lesson::Lesson;

#[doc(hidden)]
pub use crate::renamed::session_proof::*;
pub use netsplit_session::session::proof::{Finding, Proof};

/// Checks that a lesson plays out with other seeds as with its default one: same leaders, terms and client results.
pub struct SeedProver {
    engine: engine::session::proof::SeedProver,
    pub proof: Proof,
}

impl SeedProver {
    /// Checks the lesson with its default seed, and keeps the outcomes that other seeds must reproduce.
    #[must_use]
    pub fn of(lesson: &Arc<Lesson>) -> Self {
        Self::wrap(engine::session::proof::SeedProver::of(&lesson.up()))
    }

    /// Proves the lesson with another seed.
    ///
    /// # Errors
    /// The first statement that is refuted with that seed.
    pub fn prove(&self, seed: u32) -> Result<(), Finding> {
        self.engine.prove(seed)
    }

    pub(crate) fn wrap(engine: engine::session::proof::SeedProver) -> Self {
        Self { proof: engine.proof.clone(), engine }
    }
}

/// Walks through a lesson and checks everything that it says, with each of its seeds.
#[must_use]
pub fn prove(lesson: &Arc<Lesson>) -> Proof {
    engine::session::proof::prove(&lesson.up())
}
