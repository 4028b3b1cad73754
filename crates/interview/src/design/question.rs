//! The part of a compiled question that formats 3 and 4 add. Fields are stored by position, so new ones go at the end.

use netsplit_load::Setting;
use netsplit_load::application::{AppSetting, Fault, Harm, Harms, Site};
use netsplit_session::lesson::System;
use netsplit_sim::base::SimTime;
use netsplit_sim::words;
use serde::{Deserialize, Serialize};

use super::cost::CostRound;
use super::{Design, Words};

/// The current format version of question files, and of compiled lists that can hold designs.
pub const DESIGN_FORMAT: u32 = 4;
/// The first format version in which the candidate builds a design.
pub const FIRST_DESIGN_FORMAT: u32 = 3;

words! {
    /// How senior a candidate is expected to be.
    Level {
        Entry = "entry", "Entry level";
        Mid = "mid", "Mid-level";
        Senior = "senior", "Senior";
        Staff = "staff", "Staff";
    }
}

words! {
    /// A section of the list of questions.
    Group {
        WarmUps = "warm_ups", "Warm-ups";
        FirstDesigns = "first_designs", "First designs";
        WholeSystems = "whole_systems", "Whole systems";
        Reviews = "reviews", "Reviews and migrations";
        Global = "global", "Global systems";
        Other = "other", "More questions";
    }
}

impl Group {
    /// The tagline beside this section's heading in the list of questions, such as "Start here". It may be empty.
    #[must_use]
    pub fn remark(self) -> &'static str {
        match self {
            Self::WarmUps => "Start here",
            Self::FirstDesigns => "One decision at a time",
            Self::WholeSystems => "Build the request path, then defend it",
            Self::Reviews => "For engineers and technical program managers",
            Self::Global => "Put it all together",
            Self::Other => "",
        }
    }
}

words! {
    /// A part of the request path.
    Slot {
        Clients = "clients", "Clients";
        Router = "router", "Router";
        Cache = "cache", "Cache";
        Queue = "queue", "Queue";
        Coordinator = "coordinator", "Coordinator";
        Store = "store", "Store";
        Migration = "migration", "Migration";
        Gateway = "gateway", "Gateways";
    }
}

impl Slot {
    /// The order in which a request passes them. That of the variants is fixed by the compiled format.
    pub(super) const PATH: [Self; Self::ALL.len()] = [
        Self::Clients,
        Self::Gateway,
        Self::Router,
        Self::Cache,
        Self::Queue,
        Self::Coordinator,
        Self::Store,
        Self::Migration,
    ];
}

words! {
    /// What is on the board when the candidate begins.
    Opening {
        Empty = "empty", "Only the clients. The candidate adds the parts and sets their choices.";
        Start = "start", "The design with every choice's `start` option, which the candidate amends.";
        Parts = "parts", "Every part, with its choices unset.";
    }
}

/// The design part of an interview question: what the candidate can choose, the simulated tests, and the
/// requirements that a design must meet. The prompt, rubric and model answer are in the `Interview` with the same id.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DesignQuestion {
    /// The question's id, which is also that of the `Interview` that has its texts.
    pub id: String,
    pub listing: Listing,
    pub setup: Setup,
    /// The design decisions that the candidate makes.
    pub choices: Vec<Choice>,
    /// The tests, each a load with some faults, that a design is simulated in. The candidate designs in the first.
    pub trials: Vec<Trial>,
    /// What a design must achieve, in the order in which the interviewer raises it.
    pub requirements: Vec<Requirement>,
    /// The default costs of bad outcomes. One that isn't listed has no price.
    pub prices: Vec<HarmPrice>,
    /// The sketch of the model answer. Only an exercise may lack it.
    pub whiteboard: Option<Whiteboard>,
    /// The model answer's claims about designs, which simulations verify.
    pub evidence: Vec<Evidence>,
    /// The indexes of the estimates that are held back until the review, because they would give the design away.
    pub later_estimates: Vec<usize>,
    /// `None` only in format 3, until `with_defaults` has chosen.
    #[serde(default)]
    pub opening: Option<Opening>,
    /// The headline above the board. If it is empty, the page has a general one.
    #[serde(default)]
    pub task: String,
    /// The most nodes that a design above mid-level may have.
    #[serde(default)]
    pub budget: Option<u32>,
    /// Whether the review gives a level, which it may only if guessers can't earn one.
    #[serde(default)]
    pub is_rated: bool,
    /// Whether it was written in format 3, where `is_rated` is the proof's finding and not the author's claim.
    #[serde(skip)]
    pub is_format_3: bool,
    #[serde(default)]
    pub mistakes: Vec<EstimateMistake>,
    #[serde(default)]
    pub cost_round: Option<CostRound>,
}

/// A wrong answer to an estimate that has a known cause, however near it is to the right one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EstimateMistake {
    /// The index of the estimate.
    pub estimate: usize,
    pub value: u64,
    /// What the candidate has overlooked.
    pub say: String,
}

/// What the list of questions shows about a question, and where it puts it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Listing {
    /// The question in one sentence.
    pub summary: String,
    /// The seniority of the candidates who are usually asked it.
    pub level: Level,
    /// How long it takes to work through.
    pub minutes: u32,
    pub topics: Vec<String>,
    /// Its section of the list.
    pub group: Group,
    /// Its sort key within that section, lowest first.
    pub order: u32,
}

/// The base configuration of all of a question's simulations, before a design's options and a trial change it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Setup {
    pub seed: u32,
    /// When a run ends, unless its trial says otherwise.
    pub until: SimTime,
    /// How many real users each simulated one stands for.
    pub scale: u32,
    /// The locations of the application servers and their users.
    pub sites: Vec<Site>,
    /// The replication protocol and settings that each shard runs.
    pub system: System,
    /// What the old database runs in a migration. `None` if it is the same as the new one.
    pub old_system: Option<System>,
    /// The settings that differ from their defaults.
    pub changes: Changes,
}

/// Overrides of a simulation's settings, as made by a question's setup, a design option or a trial.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Changes {
    /// New values for settings of the shards and of what is in front of them, such as the cache and the queue.
    pub load: Vec<(Setting, u64)>,
    /// New values for settings of the application, such as the number of users.
    pub app: Vec<(AppSetting, u64)>,
    /// The replication protocol and settings that each shard runs instead. `None` keeps the current ones.
    pub system: Option<System>,
}

/// A design decision that the candidate makes by selecting one of several options, such as the kind of queue.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Choice {
    pub id: String,
    /// The component of the request path that it configures.
    pub slot: Slot,
    pub label: String,
    /// A noun phrase for what it decides, which completes the sentence "You changed only …".
    pub subject: String,
    /// The conditions for offering it: each is the index of an earlier choice, with the indexes of the options of which
    /// one must be selected.
    pub when: Vec<(usize, Vec<u8>)>,
    /// The indexes of the only trials that it applies to. If empty, it applies to all.
    pub trials: Vec<usize>,
    /// For a numeric choice, such as the number of shards, the setting that it sets. `None` if its options are named.
    pub counts: Option<Setting>,
    pub options: Vec<DesignOption>,
    /// The index of the option in the flawed design, which a review or migration opens with.
    pub start: u8,
    /// The index of the option that the model answer recommends.
    pub model: u8,
    /// If the choice is whether to have a part, the index of the option without it. Its other options are in the palette.
    #[serde(default)]
    pub absent: Option<u8>,
}

/// One of the options that a candidate can select for a design decision, with the settings that it changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DesignOption {
    pub id: String,
    pub label: String,
    /// A neutral description that doesn't say whether the option is good. Empty for a number.
    pub means: String,
    /// The option in words that follow "because of". In format 3, it may also be an infinitive: "to retry at once".
    pub phrase: String,
    pub changes: Changes,
}

/// A test that designs are simulated in: a load, with the faults to inject.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Trial {
    pub id: String,
    pub name: String,
    /// A description of what happens in it.
    pub about: String,
    /// The label of the button that runs it after a prediction.
    pub button: String,
    /// When its runs end. `None` uses the time in the question's setup.
    pub until: Option<SimTime>,
    /// Its overrides of the settings, which take precedence over the design's.
    pub changes: Changes,
    /// The faults to inject, sorted by time.
    pub faults: Vec<(SimTime, Fault)>,
    /// The nouns and sentences that describe its runs: the question's, with the trial's own overrides.
    pub words: Words,
    /// Its sites. If there are none, it has those of the setup.
    #[serde(default)]
    pub sites: Vec<Site>,
    /// The harms that a candidate can predict, besides those that its requirements limit.
    #[serde(default)]
    pub distractors: Option<Vec<Harm>>,
}

/// A goal that a design must meet: a limit on certain bad outcomes in one simulated test.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Requirement {
    pub id: String,
    /// The lowest seniority level that requires it.
    pub level: Level,
    /// The index of the trial in which it is judged.
    pub trial: usize,
    /// The kinds of bad outcome that count against it, the worst first.
    pub harms: Vec<Harm>,
    /// The highest total of those outcomes that still meets it.
    pub at_most: u32,
    /// The requirement as a sentence, which is also the headline of a run that meets it.
    pub goal: String,
    /// The short verdict shown for a run that meets it.
    pub met: String,
    /// The short verdict shown for a run that misses it.
    pub missed: String,
    /// The index of the design choice that it is mainly about.
    pub choice: usize,
    /// Only format 3 has it, and the page no longer shows it.
    pub title: String,
    /// What the interviewer says as a hint. Like `ask`, it may be empty in an exercise.
    pub situation: String,
    /// The question with which that hint ends.
    pub ask: String,
    /// The id of the lesson that explains it.
    #[serde(default)]
    pub lesson: Option<String>,
}

impl Requirement {
    /// The total count, in `harms`, of the kinds of bad outcome that this requirement limits.
    #[must_use]
    pub fn harm_in(&self, harms: &Harms) -> u32 {
        self.harms.iter().map(|harm| harms[*harm]).sum()
    }

    /// Whether these counts of bad outcomes are within the requirement's limit.
    #[must_use]
    pub fn is_met_by(&self, harms: &Harms) -> bool {
        self.harm_in(harms) <= self.at_most
    }

    /// The most serious of this requirement's harms that exceeds the limit by itself, or else the most serious that
    /// occurred at all. `None` if none did.
    #[must_use]
    pub fn worst_in(&self, harms: &Harms) -> Option<Harm> {
        let above = |limit: u32| self.harms.iter().copied().find(|harm| harms[*harm] > limit);
        above(self.at_most).or_else(|| above(0))
    }
}

/// What one occurrence of a bad outcome, such as an oversold ticket, costs the business.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HarmPrice {
    pub harm: Harm,
    /// One occurrence in the question's own words, shown beside its price.
    pub label: String,
    pub cents: u64,
    /// The index of the only trial that it is for. There, it replaces the harm's general price.
    #[serde(default)]
    pub trial: Option<usize>,
}

/// The model design, as a candidate would sketch it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Whiteboard {
    /// The diagram's request paths. Each has a name and a row of boxes, and each box a name and a note.
    pub paths: Vec<(String, Vec<(String, String)>)>,
    /// The API, with a line for each call.
    pub api: Vec<String>,
    /// The data model, with a line for each table.
    pub data: Vec<String>,
}

/// A claim in the model answer that a design meets or misses a requirement, which a simulation can verify.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Evidence {
    /// The index of the passage of the model answer that makes the claim.
    pub passage: usize,
    pub design: Design,
    /// The index of the requirement.
    pub requirement: usize,
    /// Whether the passage claims that the design meets the requirement, rather than misses it.
    pub is_met: bool,
}
