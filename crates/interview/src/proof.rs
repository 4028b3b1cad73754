//! The result of proving a question of any format.

/// The result of checking an interview question's texts against simulations of all its designs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Proof {
    /// The number of runs.
    pub runs: usize,
    /// The problems that were found. Empty if the question is sound.
    pub refuted: Vec<Finding>,
}

/// A statement in the file that the simulation refutes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// Which run, or which part of the file.
    pub place: String,
    /// What is wrong there.
    pub what: String,
}

impl Proof {
    /// Whether the simulations refuted nothing in the question.
    #[must_use]
    pub fn is_good(&self) -> bool {
        self.refuted.is_empty()
    }

    /// Records that the simulation contradicts the question: `place` names the run or part of the file, `what` the
    /// problem.
    pub(super) fn refute(&mut self, place: String, what: impl Into<String>) {
        self.refuted.push(Finding { place, what: what.into() });
    }
}
