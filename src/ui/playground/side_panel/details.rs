//! The side panel's tabs: which one is shown, and how often its content is rendered. `side_panel` arranges them in the
//! playground and in a lesson, and `tabs` draws them.

mod branches;
mod side_panel;
mod tabs;

use leptos::prelude::*;
use netsplit_session::lesson::Panel;
use netsplit_sim::base::SimTime;
use netsplit_view::facts::inspector::InspectTarget;
use netsplit_view::playback::Playback;

use crate::ui::kit::deferred::use_deferred_mount;
use crate::ui::kit::time_slice;
use crate::ui::playground::run_state::{RunState, Selected};
use crate::ui::playground::side_panel::readings::{Meters, MetricsPair, track_metrics};

pub(crate) use side_panel::{LessonDetails, PlaygroundPanel, asked_readings};
pub(crate) use tabs::{DetailsPanel, inspector_tab, log_tab, settings_tab};

/// What the side panel can show below its tabs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DetailsTab {
    /// The cluster's main settings. Lessons and embeds have no such tab, so there it means that the tabs are folded.
    Setup,
    /// The selected node, client, link or message.
    Inspector,
    /// The log's first view: the message diagram and the metrics.
    Run,
    /// The log as a list of events.
    EventLog,
    /// The log's list of the run's other branches.
    Branches,
    /// The search for a sequence of faults that makes the cluster fail.
    Failures,
    Settings,
}

impl DetailsTab {
    /// The tab that this is part of: the log's views share one.
    fn tab(self) -> Self {
        if matches!(self, Self::EventLog | Self::Branches) { Self::Run } else { self }
    }

    /// Whether it can be opened. Lessons hide what would replace their run; if a step shows the settings, they are
    /// read-only.
    fn is_available(self, run_state: RunState) -> bool {
        let is_free = || run_state.guided.allowed_tools.read().is_none();
        match self {
            Self::Setup | Self::Run | Self::EventLog | Self::Inspector => true,
            Self::Settings => is_free() || run_state.guided.panels.read().contains(&Panel::Settings),
            Self::Branches | Self::Failures => is_free(),
        }
    }

    /// The tab that shows a panel that a lesson step asks for; `None` for panels that are part of the stage or
    /// timeline.
    fn for_panel(panel: Panel) -> Option<Self> {
        match panel {
            Panel::Log => Some(Self::EventLog),
            Panel::Inspector => Some(Self::Inspector),
            Panel::Settings => Some(Self::Settings),
            Panel::Timeline | Panel::Legend | Panel::Values | Panel::Terms | Panel::Logs => None,
        }
    }
}

/// Context: the side panel's current tab.
#[derive(Clone, Copy)]
pub(crate) struct DetailsState {
    /// Whether the panel is raised, on a phone, where it is a bottom sheet.
    pub(crate) is_open: RwSignal<bool>,
    tab: RwSignal<DetailsTab>,
}

impl DetailsState {
    /// Shows a tab, and raises the sheet on a phone.
    pub(crate) fn show(self, part: DetailsTab) {
        if self.tab.get_untracked() != part {
            self.tab.set(part);
        }
        self.is_open.set(true);
    }
}

/// Provides the side panel's state and the run's metrics as contexts.
pub(crate) fn provide_details(run_state: RunState) -> DetailsState {
    let details = DetailsState { is_open: RwSignal::new(false), tab: RwSignal::new(DetailsTab::Setup) };
    let mount = use_deferred_mount();
    provide_context(details);
    provide_context(SharedMetrics::new(run_state));
    Effect::new(move |_| {
        let tab = details.tab.get();
        if !tab.is_available(run_state) {
            details.tab.set(DetailsTab::Setup);
        }
        // Only the other tabs show invariants, so the first screen doesn't pay for them. Each new run starts without.
        let can_watch = || mount.is_mounted() && run_state.later.code().is_some();
        if !matches!(tab, DetailsTab::Setup | DetailsTab::Failures)
            && can_watch()
            && run_state.tracked_scenario().is_some()
        {
            run_state.watch_invariants();
        }
    });
    details
}

/// The side panel's state, from the context.
pub(crate) fn use_details() -> DetailsState {
    expect_context()
}

/// The position in the run for which the tabs were last rendered. They re-render when it changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct RenderTick {
    /// A copy of [`PlaybackStatus::revision`].
    pub(crate) revision: u32,
    events: u64,
    /// How many key events have happened, such as responses and elections. 0 while the run is too fast to follow.
    key_events: usize,
    /// A copy of [`RunState::headline_count`].
    headlines: u32,
    time: SimTime,
}

/// The minimum time between two renderings of the tabs while the run plays, in milliseconds.
const MIN_RENDER_INTERVAL_MS: f64 = 500.0;

/// The same after a key event. With a longer wait, the scoreboard would visibly contradict the stage.
const MIN_KEY_EVENT_INTERVAL_MS: f64 = 100.0;

/// Context: the run's metrics, shared by the scoreboard and the log.
#[derive(Clone, Copy)]
pub(crate) struct SharedMetrics {
    pub(crate) tick: RwSignal<RenderTick>,
    meters: Meters,
    pub(crate) readings: MetricsPair,
}

impl SharedMetrics {
    /// Starts tracking the run's metrics, which are updated at a throttled rate.
    fn new(run_state: RunState) -> Self {
        let (tick, taken) = (throttled_tick(run_state), Meters::new());
        Self { tick, meters: taken, readings: track_metrics(run_state, tick, taken) }
    }
}

/// A signal that changes when the tabs must re-render: immediately while paused, after interventions and with a new
/// headline, soon after a key event, and otherwise at most once per `MIN_RENDER_INTERVAL_MS`.
fn throttled_tick(run_state: RunState) -> RwSignal<RenderTick> {
    let tick = RwSignal::new(RenderTick::default());
    let last = StoredValue::new(0.0_f64);
    Effect::new(move |_| {
        let clock = run_state.status.get();
        let key_events =
            run_state.with_playback(Playback::events_before_cursor).filter(|_| !run_state.is_too_fast_to_follow());
        let key_events = key_events.unwrap_or(0);
        let (revision, headlines) = (clock.revision, run_state.headline_count.get());
        let fresh = RenderTick { revision, events: clock.events, key_events, headlines, time: clock.time };
        let shown = tick.get_untracked();
        let now = time_slice::now();
        let interval = if key_events == shown.key_events { MIN_RENDER_INTERVAL_MS } else { MIN_KEY_EVENT_INTERVAL_MS };
        let is_urgent = (revision, headlines) != (shown.revision, shown.headlines);
        let waits = clock.is_playing && !is_urgent && now - last.get_value() < interval;
        if fresh != shown && !waits {
            last.set_value(now);
            tick.set(fresh);
        }
    });
    tick
}

/// Seeks to a time and pauses there. A confined run goes no further than it has played.
pub(crate) fn pause_at(run_state: RunState, at: SimTime) {
    let is_confined = run_state.guided.is_confined.get_untracked();
    let at = if is_confined { at.min(run_state.status.get_untracked().furthest) } else { at };
    run_state.update(|playback: &mut Playback| {
        playback.pause();
        playback.seek(at);
    });
}

impl From<InspectTarget> for Selected {
    fn from(target: InspectTarget) -> Self {
        match target {
            InspectTarget::Node(node) => Self::Node(node),
            InspectTarget::Link(from, to) => Self::Link(from, to),
            InspectTarget::Client(client) => Self::Client(client),
            InspectTarget::Message(message) => Self::Message(message),
            InspectTarget::Operation(op) => Self::Operation(op),
        }
    }
}

impl From<Selected> for InspectTarget {
    fn from(selected: Selected) -> Self {
        match selected {
            Selected::Node(node) => Self::Node(node),
            Selected::Link(from, to) => Self::Link(from, to),
            Selected::Client(client) => Self::Client(client),
            Selected::Message(message) => Self::Message(message),
            Selected::Operation(op) => Self::Operation(op),
        }
    }
}
