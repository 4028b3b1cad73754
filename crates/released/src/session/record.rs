//! Saved runs.

use netsplit_session as engine;
use netsplit_sim::base::Moment;
use netsplit_sim::sim::Command;

use crate::frozen::{Frozen, back};
use crate::lesson::Scenario;
use crate::session::RecordError;

frozen! {
    engine::session::RunRecord, serde;
    /// The data needed to repeat a run, and no more.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct RunRecord {
        /// The version of the program that wrote it.
        pub engine: String,
        pub scenario: ScenarioRef,
        pub seed: u32,
        /// The commands in order, each with its moment.
        pub commands: Vec<(Moment, Command)>,
        /// The moment that the run had reached.
        pub at: Moment,
        /// How many of the commands had been carried out by then.
        pub applied: u32,
        /// The trace hash there.
        pub hash: u64,
        /// The runs of the other stores, if the scenario has several. The fields above describe the first store.
        pub stores: Vec<StoreRun>,
    }
}

impl RunRecord {
    /// Encodes the record: the format version, then its fields as `packing` writes them.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        self.up().encode()
    }

    /// Reads a record of any format that was ever written.
    ///
    /// # Errors
    /// When the bytes are not a record, or one of a newer program. Only a replay shows whether the scenario exists and can run,
    /// and whether the commands can be carried out.
    pub fn decode(bytes: &[u8]) -> Result<Self, RecordError> {
        Self::from_decoded(&engine::session::RunRecord::decode(bytes)?)
    }

    /// The standalone record of an additional database (store) in this run. `at` is zero-based and doesn't count the
    /// first store.
    #[must_use]
    pub fn of_store(&self, at: usize) -> Option<Self> {
        back(self.up().of_store(at))
    }

    /// The standalone record of the database (store) with this zero-based index. A store that the record lacks is
    /// treated as not started.
    #[must_use]
    pub fn of_store_at(&self, at: usize) -> Self {
        back(self.up().of_store_at(at))
    }

    /// A record that uses a later feature is reported like one of a newer program.
    pub(crate) fn from_decoded(record: &engine::session::RunRecord) -> Result<Self, RecordError> {
        Self::down(record).ok_or_else(|| RecordError::NewerProgram(record.engine.clone()))
    }
}

frozen! {
    engine::session::StoreRun, serde;
    /// The saved commands and position of an additional database (store), in a scenario that runs several.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct StoreRun {
        /// The commands that this store took part in, in order, each with its moment in this run.
        pub commands: Vec<(Moment, Command)>,
        /// The moment that the run had reached.
        pub at: Moment,
        /// How many of the commands had been carried out by then.
        pub applied: u32,
        /// The trace hash there.
        pub hash: u64,
    }
}

frozen! {
    engine::session::ScenarioRef, serde;
    /// How a saved run identifies its scenario: by a built-in id, or by including it.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum ScenarioRef {
        /// A scenario that comes with the program, by its id.
        Named(it: String),
        /// A scenario of the user's own, complete.
        Inline(it: Box<Scenario>),
    }
}
