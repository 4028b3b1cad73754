//! What a lesson step shows, and the tools that it allows.

use netsplit_session as engine;
use netsplit_sim::base::{Endpoint, SimDuration};
use netsplit_sim::sim::LinkSpec;

frozen! {
    engine::lesson::StepView, serde;
    /// What a lesson step shows besides the cluster diagram (panels and metrics), and its viewpoint, highlights and speed.
    #[derive(Clone, Debug, Default, PartialEq, Eq)]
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
}

frozen! {
    engine::lesson::StageHighlight, serde;
    /// A node, client or link to highlight in the cluster diagram.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum StageHighlight {
        /// A node or client.
        End(it: Endpoint),
        Link(it: LinkSpec),
    }
}

frozen_words! {
    engine::lesson::Panel;
    /// A panel beside the stage.
    pub enum Panel {
        /// The space-time diagram. A wide window always shows it.
        Timeline,
        /// The list of events, in place of the readings.
        Log,
        /// The full state of the selected item, in place of the readings.
        Inspector,
        /// The system's settings, read-only, in place of the readings.
        Settings,
        /// What the shapes and colours on the stage mean. A wide window always shows it.
        Legend,
        /// On the stage, each node's value instead of its log or its versions.
        Values,
        /// Beside the stage, for Raft: each node's role, term, vote and election timeout.
        Terms,
        /// Beside the stage, for Raft: each node's log, with next and match index on request.
        Logs,
    }
}

frozen_words! {
    engine::lesson::Reading;
    /// A metric that is shown live.
    pub enum Reading {
        /// The share of operations that succeeded, by side.
        Availability,
        /// The latency of operations.
        Latency,
        /// How often the leader changed.
        Leaders,
        /// Entries that are short of a quorum.
        Short,
        /// Messages and bytes per second.
        Messages,
        /// The verdict of the checkers.
        Consistency,
    }
}

frozen_words! {
    engine::lesson::Tool;
    /// A tool that a learner may use. In a step without `Play`, time stands still.
    pub enum Tool {
        /// Play and pause.
        Play,
        /// Stepping one event forward or back.
        Step,
        /// Jumping to any moment in the run so far.
        Timeline,
        /// Clicking a link to cut or heal it.
        Links,
        /// Dragging across links to cut them.
        Knife,
        /// The dialog that partitions the nodes.
        Partition,
        /// Healing every link.
        Heal,
        /// Cutting a node or client off.
        Isolate,
        /// Delay and loss of a link.
        LinkSettings,
        /// Stopping a process.
        Crash,
        /// Restarting a process.
        Restart,
        /// Freezing and resuming a process.
        Pause,
        /// A read by a client.
        Read,
        /// A write by a client.
        Write,
        /// The settings of the system.
        Settings,
        /// The number of nodes.
        Nodes,
    }
}
