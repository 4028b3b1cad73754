//! The part of a compiled question that format 3 adds. Fields are stored by position, so new ones go at the end.

use netsplit_load::Setting;
use netsplit_load::application::{AppSetting, Fault, Harm, Harms, Site};
use netsplit_session::lesson::System;
use netsplit_sim::base::SimTime;
use netsplit_sim::words;
use serde::{Deserialize, Serialize};

use super::{Design, Words};

/// The version of files that have a design, and of lists that have such a question.
pub const DESIGN_FORMAT: u32 = 3;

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
    /// What the list says beside the group's name.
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
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DesignQuestion {
    /// The id of the question whose texts go with it.
    pub id: String,
    pub listing: Listing,
    pub setup: Setup,
    pub choices: Vec<Choice>,
    /// The first is the one that the candidate designs in.
    pub trials: Vec<Trial>,
    /// In the order in which the interviewer raises them.
    pub requirements: Vec<Requirement>,
    pub prices: Vec<HarmPrice>,
    pub whiteboard: Option<Whiteboard>,
    pub evidence: Vec<Evidence>,
    /// The estimates that would give the design away, and are asked in the review.
    pub later_estimates: Vec<usize>,
}

/// A question's card in the list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Listing {
    pub summary: String,
    pub level: Level,
    pub minutes: u32,
    pub topics: Vec<String>,
    pub group: Group,
    /// Its place within the group.
    pub order: u32,
}

/// What all runs of a question have in common.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Setup {
    pub seed: u32,
    pub until: SimTime,
    /// How many real users each simulated one stands for.
    pub scale: u32,
    pub sites: Vec<Site>,
    pub system: System,
    pub old_system: Option<System>,
    pub changes: Changes,
}

/// Settings with new values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Changes {
    pub load: Vec<(Setting, u64)>,
    pub app: Vec<(AppSetting, u64)>,
    pub system: Option<System>,
}

/// Something that the candidate decides.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Choice {
    pub id: String,
    pub slot: Slot,
    pub label: String,
    /// What it decides, to follow "You changed only".
    pub subject: String,
    /// It applies only if each of these earlier choices has one of these options.
    pub when: Vec<(usize, Vec<u8>)>,
    /// The only trials that it applies to; all if empty.
    pub trials: Vec<usize>,
    /// The setting whose values its options are, if they are numbers.
    pub counts: Option<Setting>,
    pub options: Vec<DesignOption>,
    /// The option that the candidate starts with, and that of the model answer.
    pub start: u8,
    pub model: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DesignOption {
    pub id: String,
    pub label: String,
    /// What it is, without a verdict.
    pub means: String,
    /// What follows "Asked because you chose".
    pub phrase: String,
    pub changes: Changes,
}

/// A load with some faults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Trial {
    pub id: String,
    pub name: String,
    /// What happens in it.
    pub about: String,
    /// The text of the button that runs it.
    pub button: String,
    pub until: Option<SimTime>,
    pub changes: Changes,
    pub faults: Vec<(SimTime, Fault)>,
    pub words: Words,
}

/// A limit on the harm in one trial, and the follow-up that asks about it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Requirement {
    pub id: String,
    pub level: Level,
    pub trial: usize,
    pub harms: Vec<Harm>,
    /// The limit on the sum of those harms.
    pub at_most: u32,
    /// The requirement as a sentence, and the verdicts on a run that meets it and on one that doesn't.
    pub goal: String,
    pub met: String,
    pub missed: String,
    /// The choice that it is mainly about.
    pub choice: usize,
    /// The follow-up's title, its situation and its question. Empty in an exercise.
    pub title: String,
    pub situation: String,
    pub ask: String,
}

impl Requirement {
    #[must_use]
    pub fn harm_in(&self, harms: &Harms) -> u32 {
        self.harms.iter().map(|harm| harms[*harm]).sum()
    }

    #[must_use]
    pub fn is_met_by(&self, harms: &Harms) -> bool {
        self.harm_in(harms) <= self.at_most
    }

    /// The first of its harms that has happened.
    #[must_use]
    pub fn worst_in(&self, harms: &Harms) -> Option<Harm> {
        self.harms.iter().copied().find(|harm| harms[*harm] > 0)
    }
}

/// What one case of a harm costs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HarmPrice {
    pub harm: Harm,
    pub label: String,
    pub cents: u64,
}

/// The model design, as a candidate would sketch it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Whiteboard {
    /// Each path has a name and a row of boxes, and each box a name and a note.
    pub paths: Vec<(String, Vec<(String, String)>)>,
    pub api: Vec<String>,
    pub data: Vec<String>,
}

/// The run that shows what a passage of the model answer claims.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Evidence {
    pub passage: usize,
    pub design: Design,
    pub requirement: usize,
    pub is_met: bool,
}
