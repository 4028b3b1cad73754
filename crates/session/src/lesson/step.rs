//! The steps of a lesson as data: their texts, the tools that they allow, what happens in them, and when they are done.

mod kinds;

use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration};
use netsplit_sim::sim::{DropReason, LinkSpec};
use netsplit_sim::words;
use serde::{Deserialize, Serialize};

use super::change::{ScenarioChange, ScriptAction, WaitUntil};
use super::claim::{Claim, Predicate};
use super::cost::CostScene;
use super::evidence::Evidence;
use super::recording::{Recording, Stop};
use super::text::{Block, TextSpan};

pub use kinds::{RunMode, StepActivity, StepProperties};

/// One step of a lesson: its text, the tools that the learner may use, what happens in it, and when it is done.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LessonStep {
    /// The id within the lesson, for links.
    pub id: String,
    /// Its heading.
    pub title: String,
    /// The text that the learner reads: at most 60 words, and up to 60 more that appear once the step is done.
    pub say: Vec<Block>,
    /// What the page shows besides the stage.
    pub view: StepView,
    /// The tools that the learner may use, at most three; in an explore step, all tools.
    pub allow: Vec<Tool>,
    /// Three hints for a goal, each one telling more; none for other steps.
    pub hints: Vec<Vec<TextSpan>>,
    /// The references for this step, as indexes in the lesson's sources.
    pub sources: Vec<usize>,
    /// Notes for teachers.
    pub notes: Option<Vec<Block>>,
    /// A text alternative for the picture at the end of the step.
    pub alt: String,
    /// Preparations before the step is shown.
    pub setup: StepSetup,
    /// What the learner does.
    pub kind: StepKind,
    /// What holds from the beginning of the step to its end, if the learner does what the author intends.
    pub claims: Vec<Claim>,
    /// Optional reading on the theory behind the step, which is offered once the step is done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub further: Option<Vec<Block>>,
    /// The costs that it shows in place of the stage.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cost: Option<Box<CostScene>>,
    /// What shows its result. It is highlighted once the step's run has ended.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub shown_by: Vec<Evidence>,
    /// The label of the button that leads to it, if that starts its run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub button: Option<String>,
}

impl LessonStep {
    /// What is highlighted on the stage once its run has ended.
    #[must_use]
    pub fn closing_highlights(&self) -> Vec<StageHighlight> {
        if self.shown_by.is_empty() {
            return self.view.highlight.clone();
        }
        self.shown_by.iter().filter_map(|it| if let Evidence::Mark(mark) = it { Some(*mark) } else { None }).collect()
    }

    /// The stop up to which it replays a recorded run, if that is what it does.
    #[must_use]
    pub fn stop(&self) -> Option<Stop> {
        let StepKind::Run { until, .. } = &self.kind else { return None };
        let recorded = self.setup.change.load.as_ref().filter(|scene| scene.is_recorded());
        until.stop.or(recorded.map(|scene| Stop::after(scene.stops_at())))
    }
}

/// What is done to a lesson's simulation before a step is shown: a restart, changed settings, scripted actions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct StepSetup {
    /// Whether the lesson's run starts over.
    pub start_over: bool,
    /// Changes to the settings from here on; may be empty.
    pub change: ScenarioChange,
    /// The actions that are carried out, in order, before the learner sees the step.
    pub acts: Vec<ScriptAction>,
    /// Another recorded run, which is replayed from its beginning in place of the one so far.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recording: Option<Box<Recording>>,
}

impl StepSetup {
    /// Whether nothing that happened in earlier steps carries over.
    #[must_use]
    pub fn leaves_the_run(&self) -> bool {
        self.start_over || self.change.load.is_some() || self.recording.is_some()
    }
}

/// What a lesson step shows besides the cluster diagram (panels and metrics), and its viewpoint, highlights and speed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct StepView {
    /// Panels, in order.
    pub panels: Vec<Panel>,
    /// The live metrics to show, at most three.
    pub readings: Vec<Reading>,
    /// The node or client whose view is shown; `None` for the observer's.
    pub see_as: Option<Endpoint>,
    /// What is highlighted on the stage.
    pub highlight: Vec<StageHighlight>,
    /// The tool that the page points out to the learner, once.
    pub cue: Option<Tool>,
    /// Simulated time per second of screen time. `None` uses the automatic pacing.
    pub speed: Option<SimDuration>,
}

/// Something to highlight on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StageHighlight {
    /// A node or client.
    End(Endpoint),
    Link(LinkSpec),
    /// An event of a space-time diagram, counted from 0 in the order in which they happen.
    Event(u16),
    /// A shard of a run under load, counted from 0.
    Shard(u8),
}

words! {
    /// A panel beside the stage.
    Panel {
        Timeline = "timeline", "The space-time diagram. A wide window always shows it.";
        Log = "log", "The list of events, in place of the readings.";
        Inspector = "inspector", "The full state of the selected item, in place of the readings.";
        Settings = "settings", "The system's settings, read-only, in place of the readings.";
        Legend = "legend", "What the shapes and colours on the stage mean. A wide window always shows it.";
        Values = "values", "On the stage, each node's value instead of its log or its versions.";
        Terms = "terms", "Beside the stage, for Raft: each node's role, term, vote and election timeout.";
        Logs = "logs", "Beside the stage, for Raft: each node's log, with next and match index on request.";
    }
}

words! {
    /// A metric that is shown live.
    Reading {
        Availability = "availability", "The share of operations that succeeded, by side.";
        Latency = "latency", "The latency of operations.";
        Leaders = "leader_changes", "How often the leader changed.";
        Short = "uncommitted", "Entries that are short of a quorum.";
        Messages = "messages", "Messages and bytes per second.";
        Consistency = "consistency", "The verdict of the checkers.";
    }
}

words! {
    /// A tool that a learner may use. In a step without `Play`, time stands still.
    Tool {
        Play = "play", "Play and pause.";
        Step = "step", "Stepping one event forward or back.";
        Timeline = "timeline", "Jumping to any moment in the run so far.";
        Links = "links", "Clicking a link to cut or heal it.";
        Knife = "knife", "Dragging across links to cut them.";
        Partition = "partition", "The dialog that partitions the nodes.";
        Heal = "heal", "Healing every link.";
        Isolate = "isolate", "Cutting a node or client off.";
        LinkSettings = "link_settings", "Delay and loss of a link.";
        Crash = "crash", "Stopping a process.";
        Restart = "restart", "Restarting a process.";
        Pause = "pause", "Freezing and resuming a process.";
        Read = "read", "A read by a client.";
        Write = "write", "A write by a client.";
        Settings = "settings", "The settings of the system.";
        Nodes = "nodes", "The number of nodes.";
        Messages = "messages", "Holding a link's messages, and delivering or dropping them one by one. Editing a space-time diagram.";
    }
}

words! {
    /// A kind of step: what the learner does in it.
    StepKeyword {
        Predict = "predict", "The learner predicts what the next step will show.";
        Run = "run", "The learner watches something happen.";
        Observe = "observe", "The learner says what happened, and sees the deciding moment.";
        Explain = "explain", "The learner explains it, then reads a model answer.";
        Goal = "goal", "The learner makes something happen.";
        Vary = "vary", "The learner changes one setting and compares.";
        Twin = "twin", "The learner watches two runs with one difference.";
        Explore = "explore", "The learner experiments freely, starting from the same state.";
    }
}

/// What the learner does in a step, with the data for it. Add new kinds at the end. The compiler then points out what
/// else must handle them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StepKind {
    /// Predicts what will happen; the next step shows it.
    Predict(MultipleChoice),
    /// Watches something happen.
    Run {
        /// What is done while the learner watches.
        script: Vec<ScriptAction>,
        /// When the step is over.
        until: WaitUntil,
    },
    /// Says what happened, and sees the deciding moment.
    Observe {
        /// The question, if there is one.
        question: Option<MultipleChoice>,
        /// How to find the trace record that decides the outcome.
        deciding: DecidingRecord,
    },
    /// Explains it in their own words, then reads a model answer.
    Explain {
        question: Vec<TextSpan>,
        /// A good answer, to compare with.
        model: Vec<Block>,
    },
    /// Makes something happen.
    Goal {
        /// The condition that the learner must bring about.
        reach: Predicate,
        /// A way to do so.
        solution: Vec<ScriptAction>,
        /// How long after the solution the condition must hold at the latest.
        limit: SimDuration,
    },
    /// Changes one setting and compares the runs. The lesson's own run then continues without the change.
    Vary {
        /// Where the compared runs start.
        start: ComparisonStart,
        /// The settings to choose from.
        options: Vec<Variant>,
    },
    /// Watches two runs with one difference. The lesson's own run then continues unchanged.
    Twin {
        /// Where both runs start.
        start: ComparisonStart,
        /// The run on the left.
        first: Box<Variant>,
        /// The run on the right.
        second: Box<Variant>,
    },
    /// Does anything with the lesson's run.
    #[default]
    Explore,
}

/// A question with choices, of which one is right.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MultipleChoice {
    pub text: Vec<TextSpan>,
    /// Two to four.
    pub choices: Vec<AnswerChoice>,
}

/// One answer to a multiple-choice question.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AnswerChoice {
    pub text: Vec<TextSpan>,
    /// The feedback for a learner who has chosen it.
    pub why: Vec<TextSpan>,
    pub is_right: bool,
    /// Holds at the end of the deciding run exactly if this is the right answer.
    pub shows: Predicate,
}

/// The common starting point of the runs that a lesson step compares.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ComparisonStart {
    /// The moment of the lesson's run.
    pub from: Origin,
    /// What is done before the learner sees the step.
    pub before: Vec<ScriptAction>,
}

/// The moment of the lesson's main run at which a step's comparison runs branch off.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Origin {
    /// The current moment.
    #[default]
    Here,
    /// The start of the run.
    Start,
    /// The moment at which the step with this index was entered.
    Step(usize),
}

/// One of the alternative runs that a lesson step compares: its changed settings, its script and when it ends.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Variant {
    /// The name to show.
    pub label: String,
    /// The text that appears when it is over.
    pub say: Vec<TextSpan>,
    /// Changes to the settings; may be empty.
    pub change: ScenarioChange,
    /// What is done while the learner watches. If it is empty, everything that the learner did after the start is repeated.
    pub script: Vec<ScriptAction>,
    /// When it is over.
    pub until: WaitUntil,
    /// What holds from its beginning to its end.
    pub claims: Vec<Claim>,
}

/// Selects the trace event that a lesson step shows as the one that decided the outcome: the last of this kind since
/// the step's run began.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DecidingRecord {
    /// A client's operation ended.
    Ended(ClientId),
    /// A node or client got no response. The record says which endpoints did not reply, and which messages were
    /// dropped.
    WaitedInVain(Endpoint),
    /// A message was dropped.
    Dropped {
        /// The sender; `None` for any.
        from: Option<Endpoint>,
        /// The receiver; `None` for any.
        to: Option<Endpoint>,
        /// The reason; `None` for any.
        why: Option<DropReason>,
    },
    /// A process stopped.
    Stopped(NodeId),
    /// An intervention was carried out.
    Command,
}

impl StepKind {
    /// This kind of step without its data, as the keyword that lesson files use.
    #[must_use]
    pub fn word(&self) -> StepKeyword {
        match self {
            Self::Predict(_) => StepKeyword::Predict,
            Self::Run { .. } => StepKeyword::Run,
            Self::Observe { .. } => StepKeyword::Observe,
            Self::Explain { .. } => StepKeyword::Explain,
            Self::Goal { .. } => StepKeyword::Goal,
            Self::Vary { .. } => StepKeyword::Vary,
            Self::Twin { .. } => StepKeyword::Twin,
            Self::Explore => StepKeyword::Explore,
        }
    }
}
