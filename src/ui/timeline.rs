//! The playback bar: undo, Play, speed, and the timeline as a slider over the run. The timeline is redrawn only when
//! its content changes; the playhead moves with the clock.

mod scrubber;

use leptos::prelude::*;
use netsplit_view::timeline::{AxisLabel, ResponseMarker, Timeline, TimelineInput, TimelineSize, find_bad_responses};

use crate::ui::deferred::use_deferred_mount;
use crate::ui::embed::{SceneButtons, use_scene};
use crate::ui::playback::{LessonStepButtons, PlayButton, SpeedButton, UndoButton};
use crate::ui::run_state::{RunState, use_run_state};
use crate::ui::text_width::Ruler;
use crate::ui::time_slice::now;
pub(crate) use scrubber::{Slider, Viewport};

/// The minimum time between two redraws of the timeline while the run plays, in milliseconds.
const REDRAW_INTERVAL_MS: f64 = 250.0;

/// The height of a client response's label on the timeline, in pixels.
const LABEL_HEIGHT: f64 = 20.0;

/// Below this width, the timeline uses its compact layout for phones.
const COMPACT_WIDTH: f64 = 560.0;

/// The playback bar: buttons for tools, undo, lesson steps, play and speed, and the timeline slider.
#[component]
pub(crate) fn PlaybackBar() -> impl IntoView {
    view! {
        <section class="playback" aria-label="Playback">
            <div class="keys">
                <UndoButton />
                <LessonStepButtons />
                <PlayButton />
                <SpeedButton />
                {use_scene().map(|scene| view! { <SceneButtons scene /> })}
            </div>
            <TimelineView />
        </section>
    }
}

/// A signal with the laid-out timeline of the run, recomputed when its content or the slider's width changes.
fn track_timeline(run_state: RunState, slider: Slider) -> RwSignal<Timeline> {
    let mount = use_deferred_mount();
    let timeline = RwSignal::new(Timeline::default());
    let drawn = StoredValue::new((f64::MIN, 0_u32));
    let made_of = StoredValue::new(None);
    Effect::new(move |_| {
        let clock = run_state.status.get();
        let width = slider.width.get();
        let size = TimelineSize { width, is_compact: width < COMPACT_WIDTH };
        let is_other = size != timeline.read_untracked().size;
        if !mount.is_mounted() || size.width < 1.0 {
            return;
        }
        let marks = run_state.guided.steps.read();
        slider.update(&clock, |playback, sight| {
            let (at, turn) = drawn.get_value();
            let is_due = !clock.is_playing || is_other || turn != clock.revision || now() - at >= REDRAW_INTERVAL_MS;
            if !is_due && let Some(scale) = slider.compatible_scale(sight) {
                return scale;
            }
            drawn.set_value((now(), clock.revision));
            // A seek within the known run only moves the playhead, and laying out a long timeline costs more than the
            // seek itself.
            let (wrong, run) = (find_bad_responses(playback), playback.session().furthest().trace_hash());
            let shown = (sight.record_count, sight.end_time, sight.seen_by, size);
            let parts = Some((run_state.scenario(), run, shown, marks.clone(), wrong.clone()));
            if made_of.with_value(|before| *before == parts) {
                return slider.scale.get_value();
            }
            made_of.set_value(parts);
            let measure = |text: &str| f64::from(Ruler(if size.is_compact { 12.0 } else { 13.0 }).bold_width(text));
            let (new, scale) =
                Timeline::lay_out(&TimelineInput { bad_responses: &wrong, ..*sight }, size, &marks, &measure);
            if *timeline.read_untracked() != new {
                timeline.set(new);
            }
            scale
        });
    });
    timeline
}

/// The timeline slider.
#[component]
fn TimelineView() -> impl IntoView {
    let run_state = use_run_state();
    let slider = Slider::new(run_state);
    let timeline = track_timeline(run_state, slider);
    view! {
        <div
            class="cable"
            class:small=move || timeline.read().size.is_compact
            node_ref=slider.element
            role="slider"
            tabindex="0"
            aria-label="Moment of the run"
            aria-valuemin="0"
            aria-valuemax=move || slider.aria.read().max_ms.to_string()
            aria-valuenow=move || slider.aria.read().now_ms.to_string()
            aria-valuetext=move || slider.aria.read().text.clone()
            aria-disabled=move || (!slider.is_enabled()).then_some("true")
            on:keydown=move |event| slider.on_key_down(&event)
            on:pointerdown=move |event| slider.on_pointer_down(&event)
            on:pointermove=move |event| slider.on_pointer_move(&event)
        >
            <svg aria-hidden="true" width="100%" height=move || timeline.read().size.height()>
                {move || strand_paths(&timeline.read())}
                <For each=move || timeline.get().responses key=|it| (it.op, it.text.clone()) let:answer>
                    <ResponseLabelView timeline answer />
                </For>
                <rect class="veil" x=move || slider.cursor_x() width="100%" height="100%"></rect>
                {move || overlay(&timeline.read())}
                <g class="now" transform=move || format!("translate({:.1} 0)", slider.cursor_x())>
                    <path d=move || format!("M0 0V{}", timeline.read().size.height())></path>
                    <circle cy=move || timeline.read().size.centre_y() r="8"></circle>
                </g>
            </svg>
            <div class="below" aria-hidden="true">
                <For each=move || timeline.get().axis_labels key=|word| (word.step_number, word.text.clone(), word.x as i32, word.is_upcoming) let:word>
                    {axis_label(run_state, word)}
                </For>
            </div>
        </div>
    }
}

/// Draws the timeline's strands (lines coloured by the nodes' values), and the names of the clients whose responses
/// appear above and below.
fn strand_paths(timeline: &Timeline) -> impl IntoView + use<> {
    let thickness = format!("{:.1}", timeline.thickness);
    let paths = timeline.strands.iter().map(|strand| {
        let class = format!("strand {}{}", strand.hue.class(), if strand.is_acknowledged { "" } else { " open" });
        view! { <path class=class d=strand.path.clone() stroke-width=thickness.clone()></path> }
    });
    let heights =
        [label_row_tops(timeline.size)[0], label_row_tops(timeline.size)[1]].map(|top| top + LABEL_HEIGHT * 0.7);
    let names = timeline.row_names.iter().zip(heights).filter(|_| !timeline.size.is_compact);
    let names = names.map(|(name, y)| view! { <text class="whose" x="0" y=y>{name.clone()}</text> });
    (
        paths.collect_view(),
        view! { <path class="strand tail" d=timeline.tail_path.clone() stroke-width=thickness></path> },
        names.collect_view(),
    )
}

/// Draws the timeline's partition periods and the "?" of an open question, which aren't dimmed beyond the playhead.
fn overlay(timeline: &Timeline) -> impl IntoView + use<> {
    let cuts = timeline.partitions.iter().map(|(from, until)| {
        view! { <rect class="torn" x=*from width=(until - from).max(0.0) height="100%"></rect> }
    });
    let middle = timeline.size.centre_y();
    let question = timeline.question_mark_x.map(|x| {
        view! { <g class="open-question" transform=format!("translate({x:.1} {middle})")><circle r="15"></circle><text y="6">"?"</text></g> }
    });
    (cuts.collect_view(), question)
}

/// The label of a client's response `answer` on the timeline `cable`. It remains the same element as the timeline
/// grows.
#[component]
fn ResponseLabelView(timeline: RwSignal<Timeline>, answer: ResponseMarker) -> impl IntoView {
    let op = answer.op;
    let text = answer.text.clone();
    let class = format!("answer {} {}", answer.status.class(), answer.hue.class());
    let place = Memo::new(move |before: Option<&(f64, f64, f64, String)>| {
        let timeline = timeline.read();
        let Some(at) = timeline.responses.iter().position(|it| it.op == op) else {
            return before.cloned().unwrap_or_default();
        };
        let (it, [top, bottom]) = (&timeline.responses[at], timeline.response_anchors[at]);
        let label = label_row_tops(timeline.size)[it.row];
        let (from, until) = if it.row == 0 { (label + LABEL_HEIGHT, top) } else { (bottom, label) };
        (it.left, label, it.width, format!("M{:.1} {from:.1}V{until:.1}", it.x))
    });
    view! {
        <g class=class>
            <path class="stem" d=move || place.get().3></path>
            {pill(move || { let (x, y, width, _) = place.get(); (x, y, width) }, text)}
        </g>
    }
}

/// An SVG label in a rounded frame. `place` reactively returns its left edge, top edge and width.
pub(crate) fn pill(place: impl Fn() -> (f64, f64, f64) + Copy + Send + Sync + 'static, text: String) -> impl IntoView {
    view! {
        <rect x=move || place().0 y=move || place().1 width=move || place().2 height=LABEL_HEIGHT rx=LABEL_HEIGHT / 2.0></rect>
        <text x=move || place().0 + place().2 / 2.0 y=move || place().1 + LABEL_HEIGHT * 0.7>{text}</text>
    }
}

/// A label below the timeline, or the marker of a lesson step.
fn axis_label(run_state: RunState, word: AxisLabel) -> impl IntoView {
    let class = if word.is_upcoming { "to-come" } else { "" };
    let number = word.step_number.map(|number| {
        let go = move |_| run_state.guided.go_to_step.with_value(|go| go.iter().for_each(|go| go.run(number - 1)));
        view! { <i on:click=go>{(!word.is_upcoming).then_some(number)}</i> }
    });
    view! { <span class=class style:left=format!("{:.1}px", word.x)>{number} {word.text}</span> }
}

/// The y coordinates of the top edges of the two rows of response labels, above and below the timeline.
fn label_row_tops(size: TimelineSize) -> [f64; 2] {
    if size.is_compact { [6.0, 78.0] } else { [1.0, 87.0] }
}
