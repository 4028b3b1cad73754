//! The *Details* panel: the engineer's view of a run, below the stage. Owns whether it is open (which the browser
//! remembers), its tabs, and how often they are rendered. Each tab has its own file.

mod branches;

use leptos::prelude::*;
use netsplit_session::lesson::Panel;
use netsplit_sim::base::SimTime;
use netsplit_view::inspector::InspectTarget;
use netsplit_view::playback::Playback;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};

use super::run_state::{Dialog, RunState, Selected, use_run_state};
use super::{canvas_colours, prefs, time_slice};
use crate::ui::inspector::InspectorPanel;
use crate::ui::lanes::LanesView;
use crate::ui::log::LogPanel;
use crate::ui::readings::{Meters, MetricsPair, ReadingsPanel, track_metrics};
use crate::ui::settings::SettingsPanel;
use crate::ui::side_by_side::ComparisonButton;
use branches::BranchesPanel;

/// The tabs of the *Details* panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DetailsTab {
    /// The metrics, above the message lanes.
    Run,
    /// The list of events.
    EventLog,
    /// The selected node, client, link or message.
    Inspector,
    Settings,
    /// The run's other branches.
    Branches,
}

impl DetailsTab {
    const ALL: [Self; 5] = [Self::Run, Self::EventLog, Self::Inspector, Self::Settings, Self::Branches];

    /// The tab's visible label.
    fn name(self) -> &'static str {
        match self {
            Self::Run => "What happened",
            Self::EventLog => "As a list",
            Self::Inspector => "Look inside",
            Self::Settings => "All settings",
            Self::Branches => "Earlier tries",
        }
    }

    /// The DOM id of the tab's button.
    fn id(self) -> &'static str {
        match self {
            Self::Run => "tab-run",
            Self::EventLog => "tab-list",
            Self::Inspector => "tab-chosen",
            Self::Settings => "tab-settings",
            Self::Branches => "tab-tries",
        }
    }

    /// Whether the tab can be opened. Lessons hide tabs that would replace their run; if a step shows the settings,
    /// they are read-only.
    fn is_available(self, run_state: RunState) -> bool {
        let is_free = || run_state.guided.allowed_tools.read().is_none();
        match self {
            Self::Run | Self::EventLog | Self::Inspector => true,
            Self::Settings => is_free() || run_state.guided.panels.read().contains(&Panel::Settings),
            Self::Branches => {
                is_free() && run_state.with_playback(|playback| playback.session().branches().len() > 1) == Some(true)
            }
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

/// Context: whether the *Details* panel is open, and on which tab.
#[derive(Clone, Copy)]
pub(crate) struct DetailsState {
    pub(crate) is_open: RwSignal<bool>,
    tab: RwSignal<DetailsTab>,
}

/// The storage key that remembers whether the panel was open.
const STORAGE_KEY: &str = "details";
/// The stored value for an open panel.
const OPEN: &str = "open";

impl DetailsState {
    /// Restores the panel as the user left it, unless `begins_closed` is set.
    pub(crate) fn new(begins_closed: bool) -> Self {
        let is_open = !begins_closed && prefs::read(STORAGE_KEY).as_deref() == Some(OPEN);
        Self { is_open: RwSignal::new(is_open), tab: RwSignal::new(DetailsTab::Run) }
    }

    /// Opens the panel on a tab.
    pub(crate) fn show(self, part: DetailsTab) {
        self.tab.set(part);
        self.is_open.set(true);
    }

    /// Opens or closes the *Details* panel, and remembers that in the browser's storage.
    fn toggle(self) {
        let is_open = !self.is_open.get_untracked();
        prefs::write(STORAGE_KEY, if is_open { OPEN } else { "" });
        self.is_open.set(is_open);
        if is_open {
            request_animation_frame(|| focus("panel"));
        }
    }
}

/// The state of the *Details* panel (whether it is open, and on which tab), from the context.
pub(crate) fn use_details() -> DetailsState {
    expect_context()
}

/// Moves the keyboard focus to the element with this DOM id.
fn focus(id: &str) {
    let element = document().get_element_by_id(id).and_then(|it| it.dyn_into::<HtmlElement>().ok());
    if let Some(element) = element {
        let _ = element.focus();
    }
}

/// The button that opens and closes the panel. Escape also closes it.
#[component]
pub(crate) fn DetailsButton() -> impl IntoView {
    let (run_state, details) = (use_run_state(), use_details());
    let handle = window_event_listener(leptos::ev::keydown, move |event| {
        // Escape closes any dialog or popover first.
        let is_covered = || document().query_selector(":popover-open").is_ok_and(|open| open.is_some());
        let is_free = !event.default_prevented() && run_state.dialog.read_untracked().is_none() && !is_covered();
        if event.key() == "Escape" && is_free && details.is_open.get_untracked() {
            details.toggle();
            focus("details-key");
        }
    });
    on_cleanup(move || handle.remove());
    view! {
        <button
            type="button"
            class="details-key"
            id="details-key"
            aria-expanded=move || if details.is_open.get() { "true" } else { "false" }
            aria-controls="details"
            on:click=move |_| details.toggle()
        >
            "Details"
        </button>
    }
}

/// The position in the run for which the tabs were last rendered. They re-render when it changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct RenderTick {
    /// A copy of [`PlaybackStatus::revision`].
    pub(crate) revision: u32,
    events: u64,
    time: SimTime,
}

/// The minimum time between two renderings of the *Details* tabs while the run plays, in milliseconds.
const MIN_RENDER_INTERVAL_MS: f64 = 500.0;

/// Context: the run's metrics, shared by the title bar and the *Details* panel.
#[derive(Clone, Copy)]
pub(crate) struct SharedMetrics {
    tick: RwSignal<RenderTick>,
    meters: Meters,
    pub(crate) readings: MetricsPair,
}

impl SharedMetrics {
    pub(crate) fn new(run_state: RunState) -> Self {
        let (tick, taken) = (throttled_tick(run_state), Meters::new());
        Self { tick, meters: taken, readings: track_metrics(run_state, tick, taken) }
    }

    /// The panel of metrics that a lesson step asks for, shown next to its text.
    pub(crate) fn lesson_panel(self) -> impl IntoView {
        let Self { tick, meters: taken, readings: both } = self;
        view! { <div class="asked-for panel"><ReadingsPanel tick taken both /></div> }
    }
}

/// The *Details* panel, with tabs for the run's metrics, event list, inspector, settings and branches.
#[component]
pub(crate) fn DetailsPanel() -> impl IntoView {
    let (run_state, details) = (use_run_state(), use_details());
    let part = details.tab;
    let SharedMetrics { tick, meters: taken, readings: both } = expect_context();
    Effect::new(move |before: Option<Option<Selected>>| {
        let now = run_state.selected.get();
        if now.is_some() && before.flatten() != now && part.get_untracked() == DetailsTab::Run {
            part.set(DetailsTab::Inspector);
        }
        now
    });
    Effect::new(move |_| {
        run_state.status.track();
        if !part.get().is_available(run_state) {
            part.set(DetailsTab::Run);
        }
    });
    let tabs = DetailsTab::ALL.map(|it| view! { <TabButton it /> }).into_iter().collect_view();
    view! {
        <section class="details" id="details" aria-label="Details">
            <div class="parts">
                <div role="tablist" aria-label="Details" on:keydown=move |event| handle_tab_key(&event, run_state, details)>{tabs}</div>
                <Show when=move || run_state.guided.allowed_tools.read().is_none()><ComparisonButton /></Show>
                // A narrow window's header has no room for this button.
                <button type="button" class="link narrow" on:click=move |_| run_state.dialog.set(Some(Dialog::Share))>"Share"</button>
                <button type="button" class="link" on:click=move |_| run_state.dialog.set(Some(Dialog::Keyboard))>"Keyboard"</button>
                <button type="button" class="link" on:click=move |_| run_state.dialog.set(Some(Dialog::Preferences))>"Preferences"</button>
            </div>
            <div class="panel" id="panel" role="tabpanel" tabindex="0" aria-labelledby=move || part.get().id()>
                {move || match part.get() {
                    DetailsTab::Run => view! {
                        <ReadingsPanel tick taken both />
                        <LanesView />
                    }
                    .into_any(),
                    DetailsTab::EventLog => view! { <LogPanel tick /> }.into_any(),
                    DetailsTab::Inspector => view! { <InspectorPanel tick /> }.into_any(),
                    DetailsTab::Settings => view! {
                        <fieldset class="plain" disabled=move || run_state.guided.allowed_tools.read().is_some()><SettingsPanel /></fieldset>
                    }
                    .into_any(),
                    DetailsTab::Branches => view! { <BranchesPanel /> }.into_any(),
                }}
            </div>
        </section>
    }
}

/// The button that selects one tab of the *Details* panel; hidden while that tab is unavailable.
#[component]
fn TabButton(it: DetailsTab) -> impl IntoView {
    let (run_state, details) = (use_run_state(), use_details());
    let is_shown = move || details.tab.get() == it;
    let is_hidden = move || {
        run_state.status.track();
        !it.is_available(run_state)
    };
    view! {
        <button
            type="button"
            role="tab"
            hidden=is_hidden
            id=it.id()
            aria-controls="panel"
            aria-selected=move || if is_shown() { "true" } else { "false" }
            tabindex=move || if is_shown() { "0" } else { "-1" }
            on:click=move |_| details.tab.set(it)
        >
            {it.name()}
        </button>
    }
}

/// Switches tabs with the arrow keys, Home and End.
fn handle_tab_key(event: &KeyboardEvent, run_state: RunState, details: DetailsState) {
    let open: Vec<DetailsTab> =
        DetailsTab::ALL.into_iter().filter(|it| untrack(|| it.is_available(run_state))).collect();
    let here = open.iter().position(|it| *it == details.tab.get_untracked()).unwrap_or(0);
    let next = match event.key().as_str() {
        "ArrowRight" => (here + 1) % open.len(),
        "ArrowLeft" => (here + open.len() - 1) % open.len(),
        "Home" => 0,
        "End" => open.len() - 1,
        _ => return,
    };
    event.prevent_default();
    details.tab.set(open[next]);
    focus(open[next].id());
}

/// Opens the tab that a lesson step asks for, and closes the panel when the next step asks for none.
pub(crate) fn follow_lesson(run_state: RunState, details: DetailsState) {
    Effect::new(move |before: Option<Vec<Panel>>| {
        let panels = run_state.guided.panels.get();
        if before.is_some_and(|before| before != panels) || !panels.is_empty() {
            match panels.iter().find_map(|panel| DetailsTab::for_panel(*panel)) {
                // On a phone the panel would cover the lesson's text.
                Some(part) if canvas_colours::matches_media("(max-width: 48rem)") => details.tab.set(part),
                Some(part) => details.show(part),
                None => details.is_open.set(false),
            }
        }
        panels
    });
}

/// A signal that changes when the tabs must re-render: immediately while paused and after interventions, otherwise at
/// most once per `MIN_RENDER_INTERVAL_MS`.
fn throttled_tick(run_state: RunState) -> RwSignal<RenderTick> {
    let tick = RwSignal::new(RenderTick::default());
    let last = StoredValue::new(0.0_f64);
    Effect::new(move |_| {
        let clock = run_state.status.get();
        let fresh = RenderTick { revision: clock.revision, events: clock.events, time: clock.time };
        let shown = tick.get_untracked();
        let now = time_slice::now();
        let waits =
            clock.is_playing && fresh.revision == shown.revision && now - last.get_value() < MIN_RENDER_INTERVAL_MS;
        if fresh != shown && !waits {
            last.set_value(now);
            tick.set(fresh);
        }
    });
    tick
}

/// Seeks to a time and pauses there.
pub(crate) fn pause_at(run_state: RunState, at: SimTime) {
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
