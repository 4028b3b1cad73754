//! *Details*: what engineers want of a run, below the same stage. Owns whether it is open, which the browser remembers, its parts, and how
//! often they are rendered; each part has a file of its own.

mod tries;

use leptos::prelude::*;
use netsplit_session::lesson::Panel;
use netsplit_sim::base::SimTime;
use netsplit_view::inspector::Target;
use netsplit_view::playback::Playback;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};

use super::lab::{Dialog, Lab, Selected, use_lab};
use super::{canvas_colours, prefs, time_slice};
use crate::ui::inspector::InspectorPanel;
use crate::ui::lanes::Lanes;
use crate::ui::log::LogPanel;
use crate::ui::readings::{Both, ReadingsPanel, Taken, follow};
use crate::ui::settings::SettingsPanel;
use crate::ui::side_by_side::TwinKey;
use tries::TriesPanel;

/// The parts of *Details*.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    /// The readings above the lanes with the messages.
    Run,
    /// What happened, line by line.
    List,
    /// What is chosen on the stage: a server, a person, a wire, a message.
    Chosen,
    Settings,
    /// Earlier tries: the run's other branches.
    Tries,
}

impl Part {
    const ALL: [Self; 5] = [Self::Run, Self::List, Self::Chosen, Self::Settings, Self::Tries];

    fn name(self) -> &'static str {
        match self {
            Self::Run => "What happened",
            Self::List => "As a list",
            Self::Chosen => "Look inside",
            Self::Settings => "All settings",
            Self::Tries => "Earlier tries",
        }
    }

    fn id(self) -> &'static str {
        match self {
            Self::Run => "tab-run",
            Self::List => "tab-list",
            Self::Chosen => "tab-chosen",
            Self::Settings => "tab-settings",
            Self::Tries => "tab-tries",
        }
    }

    /// Whether it can be opened. A lesson hides what would turn its run into another one; where a step shows the settings, they are
    /// read-only.
    fn is_open_to(self, lab: Lab) -> bool {
        let is_free = || lab.guided.allowed.read().is_none();
        match self {
            Self::Run | Self::List | Self::Chosen => true,
            Self::Settings => is_free() || lab.guided.panels.read().contains(&Panel::Settings),
            Self::Tries => is_free() && lab.read(|playback| playback.session().branches().len() > 1) == Some(true),
        }
    }

    /// The part that a step of a lesson asks for; `None` for what is on the stage or the cable anyway.
    fn of(panel: Panel) -> Option<Self> {
        match panel {
            Panel::Log => Some(Self::List),
            Panel::Inspector => Some(Self::Chosen),
            Panel::Settings => Some(Self::Settings),
            Panel::Timeline | Panel::Legend | Panel::Values | Panel::Terms | Panel::Logs => None,
        }
    }
}

/// Context: whether *Details* is open, and at which part.
#[derive(Clone, Copy)]
pub(crate) struct Details {
    pub(crate) is_open: RwSignal<bool>,
    part: RwSignal<Part>,
}

/// Whether the browser remembers that it was open, and the value for that.
const KEY: &str = "details";
const OPEN: &str = "open";

impl Details {
    /// As its reader left it, except where the page begins with the stage alone.
    pub(crate) fn new(begins_closed: bool) -> Self {
        let is_open = !begins_closed && prefs::read(KEY).as_deref() == Some(OPEN);
        Self { is_open: RwSignal::new(is_open), part: RwSignal::new(Part::Run) }
    }

    /// Opens it at a part.
    pub(crate) fn show(self, part: Part) {
        self.part.set(part);
        self.is_open.set(true);
    }

    fn toggle(self) {
        let is_open = !self.is_open.get_untracked();
        prefs::write(KEY, if is_open { OPEN } else { "" });
        self.is_open.set(is_open);
        if is_open {
            request_animation_frame(|| focus("panel"));
        }
    }
}

pub(crate) fn use_details() -> Details {
    expect_context()
}

fn focus(id: &str) {
    let element = document().get_element_by_id(id).and_then(|it| it.dyn_into::<HtmlElement>().ok());
    if let Some(element) = element {
        let _ = element.focus();
    }
}

/// The button that opens and closes it; so does Escape.
#[component]
pub(crate) fn DetailsKey() -> impl IntoView {
    let (lab, details) = (use_lab(), use_details());
    let handle = window_event_listener(leptos::ev::keydown, move |event| {
        // Escape first closes what lies above.
        let is_covered = || document().query_selector(":popover-open").is_ok_and(|open| open.is_some());
        let is_free = !event.default_prevented() && lab.dialog.read_untracked().is_none() && !is_covered();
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

/// What the parts were last rendered from. They are rendered again when it changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Beat {
    pub(crate) turn: u32,
    events: u64,
    time: SimTime,
}

/// The minimum time between two renderings while the run plays, in milliseconds.
const EVERY: f64 = 500.0;

/// Context: the run's readings, which the title and *Details* share.
#[derive(Clone, Copy)]
pub(crate) struct Measured {
    beat: RwSignal<Beat>,
    taken: Taken,
    pub(crate) both: Both,
}

impl Measured {
    pub(crate) fn new(lab: Lab) -> Self {
        let (beat, taken) = (beat(lab), Taken::new());
        Self { beat, taken, both: follow(lab, beat, taken) }
    }

    /// The readings that a step of a lesson asks for, beside what it says.
    pub(crate) fn shown(self) -> impl IntoView {
        let Self { beat, taken, both } = self;
        view! { <div class="asked-for panel"><ReadingsPanel beat taken both /></div> }
    }
}

#[component]
pub(crate) fn DetailsPanel() -> impl IntoView {
    let (lab, details) = (use_lab(), use_details());
    let part = details.part;
    let Measured { beat, taken, both } = expect_context();
    Effect::new(move |before: Option<Option<Selected>>| {
        let now = lab.selected.get();
        if now.is_some() && before.flatten() != now && part.get_untracked() == Part::Run {
            part.set(Part::Chosen);
        }
        now
    });
    Effect::new(move |_| {
        lab.clock.track();
        if !part.get().is_open_to(lab) {
            part.set(Part::Run);
        }
    });
    let tabs = Part::ALL.map(|it| view! { <PartKey it /> }).into_iter().collect_view();
    view! {
        <section class="details" id="details" aria-label="Details">
            <div class="parts">
                <div role="tablist" aria-label="Details" on:keydown=move |event| turn(&event, lab, details)>{tabs}</div>
                <Show when=move || lab.guided.allowed.read().is_none()><TwinKey /></Show>
                // The header of a narrow window has no room for it.
                <button type="button" class="link narrow" on:click=move |_| lab.dialog.set(Some(Dialog::Share))>"Share"</button>
                <button type="button" class="link" on:click=move |_| lab.dialog.set(Some(Dialog::Keyboard))>"Keyboard"</button>
                <button type="button" class="link" on:click=move |_| lab.dialog.set(Some(Dialog::Preferences))>"Preferences"</button>
            </div>
            <div class="panel" id="panel" role="tabpanel" tabindex="0" aria-labelledby=move || part.get().id()>
                {move || match part.get() {
                    Part::Run => view! {
                        <ReadingsPanel beat taken both />
                        <Lanes />
                    }
                    .into_any(),
                    Part::List => view! { <LogPanel beat /> }.into_any(),
                    Part::Chosen => view! { <InspectorPanel beat /> }.into_any(),
                    Part::Settings => view! {
                        <fieldset class="plain" disabled=move || lab.guided.allowed.read().is_some()><SettingsPanel /></fieldset>
                    }
                    .into_any(),
                    Part::Tries => view! { <TriesPanel /> }.into_any(),
                }}
            </div>
        </section>
    }
}

#[component]
fn PartKey(it: Part) -> impl IntoView {
    let (lab, details) = (use_lab(), use_details());
    let is_shown = move || details.part.get() == it;
    let is_hidden = move || {
        lab.clock.track();
        !it.is_open_to(lab)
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
            on:click=move |_| details.part.set(it)
        >
            {it.name()}
        </button>
    }
}

/// Arrow keys, Home and End move from part to part and open it.
fn turn(event: &KeyboardEvent, lab: Lab, details: Details) {
    let open: Vec<Part> = Part::ALL.into_iter().filter(|it| untrack(|| it.is_open_to(lab))).collect();
    let here = open.iter().position(|it| *it == details.part.get_untracked()).unwrap_or(0);
    let next = match event.key().as_str() {
        "ArrowRight" => (here + 1) % open.len(),
        "ArrowLeft" => (here + open.len() - 1) % open.len(),
        "Home" => 0,
        "End" => open.len() - 1,
        _ => return,
    };
    event.prevent_default();
    details.part.set(open[next]);
    focus(open[next].id());
}

/// Opens what a step of a lesson asks for, and closes it when the next does not.
pub(crate) fn follow_lesson(lab: Lab, details: Details) {
    Effect::new(move |before: Option<Vec<Panel>>| {
        let panels = lab.guided.panels.get();
        if before.is_some_and(|before| before != panels) || !panels.is_empty() {
            match panels.iter().find_map(|panel| Part::of(*panel)) {
                // On a phone, they would lie on what the lesson says.
                Some(part) if canvas_colours::matches("(max-width: 48rem)") => details.part.set(part),
                Some(part) => details.show(part),
                None => details.is_open.set(false),
            }
        }
        panels
    });
}

/// Changes when the parts must be rendered: at once while paused and after interventions, else at most once per `EVERY`.
fn beat(lab: Lab) -> RwSignal<Beat> {
    let beat = RwSignal::new(Beat::default());
    let last = StoredValue::new(0.0_f64);
    Effect::new(move |_| {
        let clock = lab.clock.get();
        let fresh = Beat { turn: clock.turn, events: clock.events, time: clock.time };
        let shown = beat.get_untracked();
        let now = time_slice::now();
        let waits = clock.is_playing && fresh.turn == shown.turn && now - last.get_value() < EVERY;
        if fresh != shown && !waits {
            last.set_value(now);
            beat.set(fresh);
        }
    });
    beat
}

/// Seeks to a time and pauses there.
pub(crate) fn go_to(lab: Lab, at: SimTime) {
    lab.change(|playback: &mut Playback| {
        playback.pause();
        playback.seek(at);
    });
}

impl From<Target> for Selected {
    fn from(target: Target) -> Self {
        match target {
            Target::Node(node) => Self::Node(node),
            Target::Link(from, to) => Self::Link(from, to),
            Target::Client(client) => Self::Client(client),
            Target::Message(message) => Self::Message(message),
            Target::Operation(op) => Self::Operation(op),
        }
    }
}

impl From<Selected> for Target {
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
