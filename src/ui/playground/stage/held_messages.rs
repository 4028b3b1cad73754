//! The messages that links hold. Each is a button on its link, which delivers it. Holding the button, or its context
//! menu, also offers to drop or duplicate it.

use std::time::Duration;

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::RecordId;
use netsplit_sim::sim::{Extra, HeldMessage};
use netsplit_view::layout::{Layout, Point, polyline};
use netsplit_view::stage::held_messages::{Held, HeldLabel, HeldQueue, place_labels};
use web_sys::{KeyboardEvent, MouseEvent};

use super::focus_on;
use super::gestures::press::LONG_PRESS_MS;
use super::layout_state::LayoutState;
use super::nodes::path;
use crate::ui::kit::focus::focus;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::text_width::Ruler;
use crate::ui::playground::run_state::{RunState, Selected, use_run_state};

/// How far along its link an arrow ends.
const ARROW_END: f32 = 0.86;

/// The labels on the stage, and the one whose choices are open. A label is known by its oldest message.
#[derive(Clone, Copy)]
struct Picker {
    run_state: RunState,
    labels: Memo<Vec<HeldLabel>>,
    picked: RwSignal<Option<RecordId>>,
    press: StoredValue<Press>,
}

/// The latest press on a label.
#[derive(Clone, Copy)]
enum Press {
    Ended,
    /// It opens the choices when this timer fires.
    Down(TimeoutHandle),
    /// It has opened them, so the click that ends it does nothing.
    Held,
}

/// The arrows and labels of all held messages.
#[component]
pub(super) fn HeldMessages() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let queues = Memo::new(move |_| {
        let is_holding = !run_state.frame.read().held_links.is_empty();
        is_holding.then(|| run_state.with_playback(HeldQueue::at_cursor)).flatten().unwrap_or_default()
    });
    let labels = Memo::new(move |_| match &queues.read()[..] {
        [] => Vec::new(),
        queues => place_labels(queues, &placing.layout.read(), &|text| Ruler(12.0).bold_width(text)),
    });
    let picker = Picker { run_state, labels, picked: RwSignal::new(None), press: StoredValue::new(Press::Ended) };
    let handle = window_event_listener(leptos::ev::pointerdown, move |event| {
        let is_outside = event_target::<web_sys::Element>(&event).closest(".held").is_ok_and(|it| it.is_none());
        if is_outside && picker.picked.get_untracked().is_some() {
            picker.picked.set(None);
        }
    });
    on_cleanup(move || handle.remove());
    let arrows = move || {
        let (queues, layout) = (queues.read(), placing.layout.read());
        queues.iter().filter_map(|queue| arrow(queue, &queues, &layout)).collect_view()
    };
    let records = move || labels.read().iter().map(|label| label.messages[0].record).collect::<Vec<_>>();
    let has_any = Memo::new(move |_| !labels.read().is_empty());
    view! {
        <Show when=move || has_any.get()>
            <div class="held-messages" role="group" aria-label="Waiting messages">
                <svg aria-hidden="true">{arrows}</svg>
                <For each=records key=|record| *record children=move |record| picker.label_view(record, placing) />
            </div>
        </Show>
    }
}

/// An arrow along a link, in the colour of its oldest message. If messages wait in both directions, each has half of the link.
fn arrow(queue: &HeldQueue, all: &[HeldQueue], layout: &Layout) -> Option<impl IntoView + use<>> {
    let start = if all.iter().any(|other| (other.to, other.from) == (queue.from, queue.to)) { 0.5 } else { 0.0 };
    let at = |step: u8| {
        Some(layout.message_at(queue.from, queue.to, start + (ARROW_END - start) * f32::from(step) / 8.0)?.point)
    };
    let line: Vec<Point> = (0..=8).map(at).collect::<Option<_>>()?;
    let (tip, way) = (line[8], line[8].minus(line[7]).unit());
    let barb = |side: f32| tip.minus(way.times(8.0)).plus(way.perpendicular().times(side));
    Some(path(queue.listed[0].hue.class().to_owned(), polyline(&line) + &polyline(&[barb(4.3), tip, barb(-4.3)])))
}

impl Picker {
    fn id(self, part: &str, record: RecordId) -> String {
        format!("{}{part}-{}", self.run_state.id_prefix, record.0)
    }

    /// Opens a label's choices.
    fn open(self, record: RecordId) {
        self.picked.set(Some(record));
        let id = self.id("deliver", record);
        request_animation_frame(move || focus(&id));
    }

    fn start_press(self, record: RecordId) {
        self.end_press();
        let open = move || {
            // The stage may have gone in the meantime.
            if self.press.try_update_value(|press| *press = Press::Held).is_some() {
                self.open(record);
            }
        };
        let timer = set_timeout_with_handle(open, Duration::from_millis(LONG_PRESS_MS));
        self.press.set_value(timer.map_or(Press::Ended, Press::Down));
    }

    /// Returns whether the press has opened the choices.
    fn end_press(self) -> bool {
        let press = self.press.try_update_value(|press| std::mem::replace(press, Press::Ended));
        if let Some(Press::Down(timer)) = press {
            timer.clear();
        }
        matches!(press, Some(Press::Held))
    }

    /// Delivers the message that a label names. Any other label opens or closes its list.
    fn click(self, record: RecordId) {
        let is_named = self.labels.read_untracked().iter().any(|it| it.messages[0].record == record && names_one(it));
        match self.end_press() {
            true => {}
            false if self.picked.get_untracked() == Some(record) => self.picked.set(None),
            false if is_named => self.handle(record, Extra::Deliver, "Delivered"),
            false => self.open(record),
        }
    }

    fn on_key_down(self, record: RecordId, event: &KeyboardEvent) {
        self.end_press();
        match event.key().as_str() {
            "Escape" if self.picked.get_untracked() == Some(record) => {
                event.stop_propagation();
                self.picked.set(None);
                focus(&self.id("held", record));
            }
            "Delete" | "Backspace" => self.open(record),
            _ => {}
        }
    }

    /// A label, followed by its choices while it is picked.
    fn label_view(self, record: RecordId, placing: LayoutState) -> impl IntoView {
        let Self { run_state, labels, picked, .. } = self;
        let label = Memo::new(move |_| labels.read().iter().find(|it| it.messages[0].record == record).cloned());
        let of_label = move |look: fn(&HeldLabel) -> String| move || label.read().as_ref().map(look);
        let is_picked = Memo::new(move |_| picked.get() == Some(record) && run_state.allows(Tool::Messages));
        let is_cued = move || {
            let is_first = labels.read().first().is_some_and(|it| it.messages[0].record == record);
            is_first && picked.read().is_none() && run_state.guided.cued_tool.get() == Some(Tool::Messages)
        };
        let is_single = move || label.read().as_ref().is_some_and(names_one);
        let open_menu = move |event: MouseEvent| {
            event.prevent_default();
            self.open(record);
        };
        let opens_upwards = move || {
            label.read().as_ref().is_some_and(|it| it.rect.bottom() + choices_height(it) > placing.size.get().height)
        };
        let listed = move || label.read().as_ref().map(|it| it.messages.clone()).unwrap_or_default();
        let unlisted = move || label.read().as_ref().map(|it| it.count - it.messages.len()).filter(|count| *count > 0);
        view! {
            <div
                class="held"
                class:upwards=opens_upwards
                style=("--x", of_label(|it| format!("{:.1}px", it.rect.centre().x)))
                style=("--y", of_label(|it| format!("{:.1}px", it.rect.centre().y)))
                on:keydown=move |event| self.on_key_down(record, &event)
            >
                <button
                    type="button"
                    id=self.id("held", record)
                    class=move || format!("label {}{}", label.read().as_ref().map_or("", |it| it.messages[0].hue.class()), if is_cued() { " cue" } else { "" })
                    aria-label=of_label(accessible_name)
                    aria-expanded=move || (is_picked.get() || !is_single()).then(|| is_picked.get().to_string())
                    title=move || is_single().then_some("Click to deliver. For other actions, hold it or press Delete.")
                    disabled=move || !run_state.allows(Tool::Messages)
                    on:click=move |_| self.click(record)
                    on:contextmenu=open_menu
                    on:pointerdown=move |event| if event.button() == 0 { self.start_press(record); }
                    on:pointerleave=move |event| if event.pointer_type() == "mouse" { self.end_press(); }
                    on:pointercancel=move |_| _ = self.end_press()
                >
                    {of_label(|it| it.text.clone())}
                    {move || label.read().as_ref()?.heading.map(|degrees| view! { <i style:rotate=format!("{degrees:.0}deg")><Icon name="arrow" /></i> })}
                </button>
                <Show when=move || is_picked.get()>
                    <div class="choices" class:single=is_single>
                        <For each=listed key=|held| held.record children=move |held| self.choices_view(held) />
                        {move || unlisted().map(|count| view! { <p>{format!("and {count} more")}</p> })}
                    </div>
                </Show>
            </div>
        }
    }

    /// A message's name, and the buttons that deliver, drop and duplicate it.
    fn choices_view(self, Held { record, text, hue, may_duplicate, .. }: Held) -> impl IntoView {
        let duplicate = move |_| self.handle(record, Extra::Duplicate, "Duplicated");
        view! {
            <div role="group" aria-label=text.clone()>
                <b class=hue.class()>{text.clone()}</b>
                <button type="button" class="go" id=self.id("deliver", record) on:click=move |_| self.handle(record, Extra::Deliver, "Delivered")>"Deliver"</button>
                <button type="button" class="go quiet" on:click=move |_| self.handle(record, Extra::Drop, "Dropped")>"Drop"</button>
                {may_duplicate.then(|| view! { <button type="button" class="go quiet" on:click=duplicate>"Duplicate"</button> })}
            </div>
        }
    }

    /// Delivers, drops or duplicates a message. The focus goes to the newest label, which is often the reply.
    fn handle(self, record: RecordId, action: fn(HeldMessage) -> Extra, done: &str) {
        let Self { run_state, labels, picked, .. } = self;
        let found = labels.with_untracked(|labels| {
            labels.iter().find_map(|label| {
                Some((label.messages.iter().find(|it| it.record == record)?.clone(), label.route.clone()))
            })
        });
        let Some((held, route)) = found else { return };
        picked.set(None);
        run_state.apply(action(held.message));
        run_state.main().announcement.set(format!("{done} {} {route}.", held.text));
        request_animation_frame(move || {
            let Some(labels) = labels.try_get_untracked() else { return };
            match (labels.last(), held.message.to.node().or(held.message.from.node())) {
                (Some(newest), _) => focus(&self.id("held", newest.messages[0].record)),
                (None, Some(node)) => focus_on(run_state, Selected::Node(node)),
                (None, None) => {}
            }
        });
    }
}

/// Whether a label stands for one message, and says which.
fn names_one(label: &HeldLabel) -> bool {
    label.count == 1 && label.text == label.messages[0].text
}

fn accessible_name(label: &HeldLabel) -> String {
    match label.count {
        1 if names_one(label) => format!("{}, waiting {}", label.text, label.route),
        1 => format!("1 message, {}, waiting {}", label.messages[0].text, label.route),
        count => format!("{}: {count} messages waiting {}", label.text, label.route),
    }
}

/// About how much room a label's choices need below it, in pixels.
fn choices_height(label: &HeldLabel) -> f32 {
    20.0 + 40.0 * label.messages.len().min(4) as f32
}
