//! The message diagram in the Log tab: a space-time diagram with a lane for each node and client. It shares the timeline's slider, and adds
//! selectable messages and responses. Owns the pointer handling for those.

pub(crate) mod reasons;

use std::fmt::Write;

use leptos::ev::{PointerEvent, WheelEvent};
use leptos::prelude::*;
use netsplit_sim::base::RecordId;
use netsplit_view::panels::lanes::{AXIS_HEIGHT, LaneHit, LaneStatus, Lanes, LanesViewport, LineEnd, MessageLine};
use netsplit_view::panels::timeline::{TimelineInput, find_bad_responses};

use crate::ui::kit::text_width::Ruler;
use crate::ui::kit::time_slice::now;
use crate::ui::playground::run_state::{RunState, Selected, use_run_state};
use crate::ui::playground::timeline::{Chip, Slider, Viewport, response_chip};

/// The least time between two redraws of the space-time diagram during playback, in milliseconds.
const REDRAW_INTERVAL_MS: f64 = 250.0;

/// The width of the column of node and client names at the left of the space-time diagram, in pixels.
const NAME_COLUMN_WIDTH: f64 = 44.0;
/// The height of one node's or client's row in the space-time diagram, in pixels.
const LANE_HEIGHT: f64 = 24.0;
/// The thickness of the band that shows a node's value, in pixels.
const RIBBON_THICKNESS: f64 = 7.0;

/// The highest zoom factor of the space-time diagram: enough to tell single messages apart in a run of minutes.
const ZOOM_MAX: f64 = 400.0;

/// How much one press of a zoom button enlarges the diagram.
const ZOOM_STEP: f64 = 3.0;

/// Where the zoom buttons put the playhead, as a fraction of the width. What has happened is to its left.
const PLAYHEAD_AFTER_ZOOM: f64 = 0.8;

/// The space-time diagram of a run: a row for each node and client, with the messages between them. Also a slider for
/// seeking.
#[component]
pub(crate) fn LanesView() -> impl IntoView {
    let run_state = use_run_state();
    let slider = Slider::new(run_state);
    reasons::keep_updated(run_state);
    slider.viewport.set(Viewport { name_column_width: NAME_COLUMN_WIDTH, zoom: 1.0, scroll_left: 0.0 });
    let count = Memo::new(move |_| run_state.frame.read().nodes.len() + run_state.frame.read().clients.len());
    let height = move || lanes_height(count.get());
    let shown = track_lanes(run_state, slider, count);
    view! {
        <div
            class="lanes"
            node_ref=slider.element
            role="slider"
            tabindex="0"
            aria-label="Moment in the message diagram"
            aria-valuemin="0"
            aria-valuemax=move || slider.aria.read().max_ms.to_string()
            aria-valuenow=move || slider.aria.read().now_ms.to_string()
            aria-valuetext=move || slider.aria.read().text.clone()
            on:keydown=move |event| slider.on_key_down(&event)
            on:pointerdown=move |event| on_pointer_down(run_state, slider, shown, &event)
            on:pointermove=move |event| on_pointer_move(run_state, slider, shown, &event)
            on:pointerleave=move |_| hover(run_state, None)
            on:wheel=move |event| on_wheel(slider, &event)
        >
            <svg aria-hidden="true" width="100%" height=height>
                {move || shown.read().lanes.iter().map(|lane| view! { <text class="whose" x="0" y=lane.y + 4.0>{lane.name.clone()}</text> }).collect_view()}
                <svg x=NAME_COLUMN_WIDTH width=move || slider.plot_width() height="100%">
                    {move || background(&shown.read())}
                    {move || message_paths(&shown.read().messages, highlighted_messages(run_state))}
                    {move || response_labels(&shown.read())}
                    <rect class="veil" x=move || slider.cursor_x() width="100%" height="100%"></rect>
                    <g class="now" transform=move || format!("translate({:.1} 0)", slider.cursor_x())>
                        <path d=move || format!("M0 0V{}", height() - AXIS_HEIGHT)></path>
                    </g>
                    {move || reasons::on_lanes(&run_state.reasons.read(), &shown.read(), slider)}
                    {move || time_axis(&shown.read(), height() - 7.0)}
                </svg>
            </svg>
        </div>
        {zoom_buttons(slider)}
        {move || reasons::as_list(&run_state.reasons.read())}
    }
}

/// The diagram's height in pixels, for this many nodes and clients.
fn lanes_height(count: usize) -> f64 {
    count as f64 * LANE_HEIGHT + AXIS_HEIGHT
}

/// A signal with the laid-out diagram for `count` nodes and clients, recomputed as the run or the viewport changes.
fn track_lanes(run_state: RunState, slider: Slider, count: Memo<usize>) -> RwSignal<Lanes> {
    let shown = RwSignal::new(Lanes::default());
    let drawn = StoredValue::new((f64::MIN, 0_u32, slider.viewport.get_untracked(), 0.0));
    Effect::new(move |_| {
        let clock = run_state.status.get();
        let (view, width) = (slider.viewport.get(), slider.plot_width());
        let (at, turn, old, had) = drawn.get_value();
        let is_due =
            !clock.is_playing || (turn, old, had) != (clock.revision, view, width) || now() - at >= REDRAW_INTERVAL_MS;
        slider.update(&clock, |playback, sight| {
            if !is_due && let Some(scale) = slider.compatible_scale(sight) {
                return scale;
            }
            drawn.set_value((now(), clock.revision, view, width));
            let window = LanesViewport {
                width,
                height: lanes_height(count.get()),
                zoom: view.zoom,
                scroll_left: view.scroll_left,
            };
            let (new, scale) = Lanes::lay_out(
                &TimelineInput { bad_responses: &find_bad_responses(playback), ..*sight },
                window,
                &|text| f64::from(Ruler(12.0).bold_width(text)),
            );
            if *shown.read_untracked() != new {
                shown.set(new);
            }
            scale
        });
        // Follow a seek too: without a wheel, that is the only way to move through a zoomed diagram.
        scroll_to_cursor(slider, clock.is_playing || turn != clock.revision);
    });
    shown
}

/// The buttons that zoom the diagram around the playhead.
fn zoom_buttons(slider: Slider) -> impl IntoView {
    let button = move |(label, name, factor): (&'static str, &'static str, f64)| {
        let press = move |_| {
            let (view, cursor, width) =
                (slider.viewport.get_untracked(), slider.cursor.get_untracked(), untrack(|| slider.plot_width()));
            let zoom = (view.zoom * factor).clamp(1.0, ZOOM_MAX);
            let scroll_left = ((cursor * zoom - PLAYHEAD_AFTER_ZOOM) * width).clamp(0.0, width * (zoom - 1.0));
            slider.viewport.set(Viewport { zoom, scroll_left, ..view });
        };
        view! { <button type="button" class="chip" aria-label=name on:click=press>{label}</button> }
    };
    let buttons = [("−", "Zoom out", 1.0 / ZOOM_STEP), ("+", "Zoom in", ZOOM_STEP)].map(button);
    view! { <div class="lanes-zoom"><span>"Select a message to inspect it."</span> {buttons.into_iter().collect_view()}</div> }
}

/// The hovered message and the selected one.
fn highlighted_messages(run_state: RunState) -> [Option<RecordId>; 2] {
    let chosen = match run_state.selected.get() {
        Some(Selected::Message(message)) => Some(message),
        _ => None,
    };
    [run_state.hovered.get(), chosen]
}

/// Draws the time labels of the space-time diagram at the height `y`.
fn time_axis(shown: &Lanes, y: f64) -> impl IntoView + use<> {
    shown
        .time_labels
        .iter()
        .map(|word| view! { <text class="moment" x=word.x y=y>{word.text.clone()}</text> })
        .collect_view()
}

/// Draws the partitions, each node's value, and when a node leads, is down or is paused.
fn background(shown: &Lanes) -> impl IntoView + use<> {
    let height = shown.lanes.last().map_or(0.0, |last| last.y + LANE_HEIGHT / 2.0);
    let cuts = shown.partitions.iter().map(|(from, until)| {
        view! { <rect class="torn" x=*from width=(until - from).max(0.0) height=height></rect> }
    });
    let ribbons = shown.value_strands.iter().map(|ribbon| {
        let class = format!("strand {}{}", ribbon.hue.class(), if ribbon.is_acknowledged { "" } else { " open" });
        view! { <path class=class d=ribbon.path.clone() stroke-width=RIBBON_THICKNESS></path> }
    });
    let spans = shown.status_spans.iter().map(|span| {
        let (class, more) = match span.status {
            LaneStatus::Leader => ("leads", 5.0),
            LaneStatus::Down => ("down", 0.0),
            LaneStatus::Paused => ("paused", 0.0),
        };
        let (y, tall) = (shown.lanes[span.lane].y - (RIBBON_THICKNESS + more) / 2.0, RIBBON_THICKNESS + more);
        view! { <rect class=class x=span.from y=y width=(span.until - span.from).max(0.0) height=tall rx="2"></rect> }
    });
    (cuts.collect_view(), ribbons.collect_view(), spans.collect_view())
}

/// Draws all messages as four SVG paths: routine ones, the rest, the highlighted ones in `marked`, and crosses where
/// messages were dropped.
fn message_paths(lines: &[MessageLine], marked: [Option<RecordId>; 2]) -> impl IntoView + use<> {
    let mut paths: [String; 4] = Default::default();
    for line in lines {
        let place = if marked.contains(&Some(line.message)) { 2 } else { usize::from(!line.is_background) };
        let _ = write!(paths[place], "M{:.1} {:.1}L{:.1} {:.1}", line.from.0, line.from.1, line.to.0, line.to.1);
        if line.end == LineEnd::Dropped && !line.is_background {
            let _ = write!(paths[3], "M{:.1} {:.1}l6 6m-6 0l6 -6", line.to.0 - 3.0, line.to.1 - 3.0);
        }
    }
    let classes = ["message faint", "message", "message marked", "message died"];
    classes.into_iter().zip(paths).map(|(class, path)| view! { <path class=class d=path></path> }).collect_view()
}

/// Draws each response that a client got as a pill-shaped label on that client's row.
fn response_labels(shown: &Lanes) -> impl IntoView + use<> {
    let chips = shown.responses.iter().map(|response| Chip::new(response, shown.lanes[response.row].y, false));
    chips.map(|chip| response_chip(Signal::stored(chip))).collect_view()
}

/// Scrolls a zoomed diagram so that the playhead stays visible, if it `has_moved`.
fn scroll_to_cursor(slider: Slider, has_moved: bool) {
    let (x, width) = untrack(|| (slider.cursor_x(), slider.plot_width()));
    let is_out = !(0.0..=width * 0.95).contains(&x);
    if has_moved && is_out && slider.viewport.read_untracked().zoom > 1.0 {
        slider.viewport.update(|view| view.scroll_left = (view.scroll_left + x - width * 0.3).max(0.0));
    }
}

/// Sets the message that the pointer is over, if that has changed.
fn hover(run_state: RunState, message: Option<RecordId>) {
    if run_state.hovered.get_untracked() != message {
        run_state.hovered.set(message);
    }
}

/// The message or client operation under the pointer in the space-time diagram, if any.
fn hit_test(slider: Slider, shown: RwSignal<Lanes>, event: &PointerEvent) -> Option<LaneHit> {
    let (x, y) = slider.pointer_position(event);
    shown.read_untracked().hit_test(x, y)
}

/// Selects the message or operation under the pointer, or starts dragging the playhead.
fn on_pointer_down(run_state: RunState, slider: Slider, shown: RwSignal<Lanes>, event: &PointerEvent) {
    match hit_test(slider, shown, event) {
        Some(touched) if event.button() == 0 => run_state.selected.set(Some(match touched {
            LaneHit::Message(message) => Selected::Message(message),
            LaneHit::Operation(op) => Selected::Operation(op),
        })),
        _ => slider.on_pointer_down(event),
    }
}

/// Continues any drag of the playhead, and highlights the message under the pointer while no button is pressed.
fn on_pointer_move(run_state: RunState, slider: Slider, shown: RwSignal<Lanes>, event: &PointerEvent) {
    slider.on_pointer_move(event);
    hover(
        run_state,
        match hit_test(slider, shown, event) {
            Some(LaneHit::Message(message)) if event.buttons() == 0 => Some(message),
            _ => None,
        },
    );
}

/// Zooms with Ctrl, and scrolls with Shift or a horizontal wheel. Otherwise the page scrolls.
fn on_wheel(slider: Slider, event: &WheelEvent) {
    let ((x, _), across, down) = (slider.pointer_position(event), event.delta_x(), event.delta_y());
    let view = slider.viewport.get_untracked();
    let (zoom, left) = if event.ctrl_key() {
        let zoom = (view.zoom * libm::exp(-down * 0.002)).clamp(1.0, ZOOM_MAX);
        (zoom, (view.scroll_left + x) * zoom / view.zoom - x)
    } else if event.shift_key() || across.abs() > down.abs() {
        (view.zoom, view.scroll_left + if across == 0.0 { down } else { across })
    } else {
        return;
    };
    event.prevent_default();
    let hidden = untrack(|| slider.plot_width()) * (zoom - 1.0);
    slider.viewport.set(Viewport { zoom, scroll_left: left.clamp(0.0, hidden), ..view });
}
