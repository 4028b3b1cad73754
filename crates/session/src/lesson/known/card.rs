//! What the list of databases says about a known system, and the evidence for it.

use netsplit_recording::Outcome;
use netsplit_sim::base::{SimDuration, TimeSpan};
use serde::{Deserialize, Serialize};

use crate::lesson::System;

/// The parts of a system's file that the released `KnownSystem` has no fields for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SystemCard {
    pub id: String,
    /// Its position in the list. Cards of one product are variants of the first.
    pub position: u8,
    pub product: String,
    /// A few words on how it is set up.
    pub deployment: String,
    /// One or two lines on its failover, unless the recorded time says it all.
    pub failover: Vec<String>,
    /// What qualifies its claim to keep every acknowledged write.
    pub exception: Option<String>,
    /// Whether the real system can serve stale reads that the model doesn't show.
    pub has_stale_reads: bool,
    /// Whether a publication gives its PACELC class.
    pub is_cited: bool,
    pub recorded: Option<Recorded>,
}

/// What the real system did in its recording.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recorded {
    /// The product with its version.
    pub version: String,
    pub writes: Outcomes,
    pub reads: Outcomes,
    /// The range in which the later outcomes took over in repeated recordings, if it is wide.
    pub varies: Option<TimeSpan>,
    pub failover: SimDuration,
    /// How long after the heal writes were still acknowledged and lost.
    pub loses_after_heal: Option<SimDuration>,
    /// How long Bob waited for his next acknowledgement, if that was much longer than the failover.
    pub bob_waits: Option<SimDuration>,
    /// How many acknowledged writes were lost over the main connection.
    pub lost: u32,
    /// Where the simulation differs from the recording, and why.
    pub differs: String,
    /// The model with the real system's timeouts.
    pub system: System,
    /// One or two lines on the recorded cluster, for its strip.
    #[serde(default)]
    pub cluster: Vec<String>,
    /// What its strip says about the setting that matters, after the other value's count of lost writes.
    #[serde(default)]
    pub trade_off: Option<String>,
    /// What its strip's switch calls this configuration, if the setting's value says too little.
    #[serde(default)]
    pub label: Option<String>,
}

/// The outcomes of Alice's writes or reads during the partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcomes {
    pub first: Outcome,
    /// A later outcome, and how long after the start of the partition it takes over.
    pub then: Option<(Outcome, SimDuration)>,
}
