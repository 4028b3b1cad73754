//! The playback bar: undo, Play, speed, and the timeline as a slider over the run. The timeline is redrawn only when
//! its content changes; the playhead moves with the clock.

mod scrubber;

use leptos::prelude::*;
use netsplit_view::timeline::{
    Note, ResponseMarker, TimeScale, Timeline, TimelineInput, TimelineShape, TimelineSize, find_bad_responses,
};

use crate::ui::playback::{LessonStepButtons, PlayButton, SpeedButton, UndoButton};
use crate::ui::run_state::{RunState, use_run_state};
use crate::ui::side_by_side::run_label;
use crate::ui::text_width::Ruler;
use crate::ui::time_slice::now;
pub(crate) use scrubber::{Slider, Viewport};

/// The minimum time between two redraws of the timeline while the run plays, in milliseconds.
const REDRAW_INTERVAL_MS: f64 = 250.0;

/// The height of a client response's label on the timeline, in pixels.
const LABEL_HEIGHT: f64 = 20.0;

/// A slider lower than this has room for the strands only, in pixels.
const FULL_HEIGHT: f64 = 96.0;

/// The playback bar: buttons for undo, lesson steps, play and speed, and the timeline slider.
#[component]
pub(crate) fn PlaybackBar() -> impl IntoView {
    view! {
        <section class="playback" aria-label="Playback">
            <div class="keys">
                <UndoButton />
                <LessonStepButtons />
                <PlayButton />
                <SpeedButton />
            </div>
            <TimelineView />
        </section>
    }
}

/// The width of a label's text in pixels.
fn measure(text: &str) -> f64 {
    f64::from(Ruler(12.0).bold_width(text))
}

/// The timeline of the run beside the main one, on the main run's scale.
fn second_timeline(second: RunState, size: TimelineSize, scale: &TimeScale) -> Option<Timeline> {
    let (seen_by, hides) = (second.seen_by.get_untracked(), second.main().guided.hides_outcomes.get_untracked());
    second.with_playback(|playback| {
        let wrong = find_bad_responses(playback);
        let input = TimelineInput { bad_responses: &wrong, ..TimelineInput::from_playback(playback, seen_by, hides) };
        Timeline::on_scale(&input, size, scale, &measure)
    })
}

/// A signal with the timeline of the run and of the run beside it, recomputed when their content or the slider's width
/// changes.
fn track_timelines(run_state: RunState, slider: Slider) -> RwSignal<Vec<Timeline>> {
    let timelines = RwSignal::new(Vec::<Timeline>::new());
    let drawn = StoredValue::new((f64::MIN, 0_u32));
    let made_of = StoredValue::new(None);
    Effect::new(move |_| {
        let (clock, width) = (run_state.status.get(), slider.width.get());
        let second = run_state.comparison.read().as_ref().map(|comparison| comparison.run_state);
        let shape = match second {
            _ if slider.height.get() < FULL_HEIGHT => TimelineShape::Compact,
            Some(_) => TimelineShape::Half,
            None => TimelineShape::Full,
        };
        let (size, second) = (TimelineSize { width, shape }, second.filter(|_| shape == TimelineShape::Half));
        let is_other = timelines.read_untracked().first().is_none_or(|timeline| timeline.size != size);
        if width < 1.0 {
            return;
        }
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
            let parts = Some((run_state.scenario(), run, shown, wrong.clone()));
            if second.is_none() && made_of.with_value(|before| *before == parts) {
                return slider.scale.get_value();
            }
            made_of.set_value(parts);
            let (own, scale) = Timeline::lay_out(&TimelineInput { bad_responses: &wrong, ..*sight }, size, &measure);
            let mut new = vec![own];
            new.extend(second.and_then(|second| second_timeline(second, size, &scale)));
            if *timelines.read_untracked() != new {
                timelines.set(new);
            }
            scale
        });
    });
    timelines
}

/// The names of the timeline's rows: the clients and the nodes, or two runs.
fn row_names(run_state: RunState, timelines: &[Timeline]) -> Vec<String> {
    let name = |run: RunState, label: Option<String>| {
        run_label(label, run.scenario().and_then(|it| it.system.class(it.world.nodes)))
    };
    match (timelines, run_state.comparison.get()) {
        ([_, _], Some(pair)) => vec![name(run_state, pair.main_label), name(pair.run_state, pair.label)],
        ([only], _) if only.size.shape == TimelineShape::Full => {
            vec![only.row_names[0].clone(), "Nodes".to_owned(), only.row_names[1].clone()]
        }
        _ => Vec::new(),
    }
}

/// The timeline slider, after the names of its rows.
#[component]
fn TimelineView() -> impl IntoView {
    let run_state = use_run_state();
    let slider = Slider::new(run_state);
    let timelines = track_timelines(run_state, slider);
    let names = move || row_names(run_state, &timelines.read()).into_iter().map(|name| view! { <span>{name}</span> });
    // A custom property restyles everything that inherits it, so this one changes only when the playhead passes a response.
    let passed = Memo::new(move |_| {
        let (timelines, now) = (timelines.read(), slider.cursor_x());
        let all = timelines.iter().flat_map(|timeline| &timeline.responses).map(|response| response.x);
        all.filter(|&x| x <= now + 1.0).fold(-2.0, f64::max)
    });
    view! {
        <div class="row-names" aria-hidden="true">{move || names().collect_view()}</div>
        <div
            class="cable"
            node_ref=slider.element
            style=("--passed", move || format!("{:.1}", passed.get()))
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
            {move || timelines.read().iter().map(draw).collect_view()}
            <div class="ahead" style:scale=move || format!("{:.4} 1", 1.0 - slider.cursor.get())></div>
            <div class="now" style:translate=move || format!("{:.1}px", slider.cursor_x())></div>
        </div>
    }
}

/// Draws the timeline of one run, in two layers, so that the playhead passes behind its words.
fn draw(timeline: &Timeline) -> AnyView {
    let size = timeline.size;
    let bands = timeline.partitions.iter().map(|(from, until)| {
        view! { <rect class="torn" x=*from y=4.0 width=(until - from).max(0.0) height={size.height() - 8.0}></rect> }
    });
    let strands = timeline.strands.iter().map(|strand| {
        let class = format!("strand {}{}", strand.hue.class(), if strand.is_acknowledged { "" } else { " open" });
        view! { <path class=class d=strand.path.clone()></path> }
    });
    let stem = |it: &ResponseMarker| format!("M{:.1} {}V{:.1}", it.x, size.row_y(it.row), it.stem_end);
    let stems: String = timeline.responses.iter().map(stem).collect();
    let note =
        |(y, note): &(f64, Note)| view! { <text class="note" x=note.left y={y + 4.0}>{note.text.clone()}</text> };
    view! {
        <div class="layers" aria-hidden="true"><svg height=size.height() stroke-width=timeline.thickness>
            {bands.collect_view()}
            <path class="stem" d=stems></path>
            {strands.collect_view()}
        </svg><svg class="words" height=size.height()>
            {timeline.notes.iter().map(note).collect_view()}
            {timeline.responses.iter().map(|it| response_chip(it, size.row_y(it.row))).collect_view()}
        </svg></div>
    }
    .into_any()
}

/// A request and its outcome as an SVG chip, with its middle at the height `y`.
pub(crate) fn response_chip(response: &ResponseMarker, y: f64) -> AnyView {
    let (struck, rest) = response.text.split_at(response.struck_len);
    view! {
        <g class=format!("answer {} {}", response.status.class(), response.hue.class()) style=("--x", format!("{:.1}", response.x))>
            <rect x=response.left y={y - LABEL_HEIGHT / 2.0} width=response.width height=LABEL_HEIGHT></rect>
            <text x={response.left + response.width / 2.0} y={y + 4.0}><tspan>{struck.to_owned()}</tspan>{rest.to_owned()}</text>
        </g>
    }
    .into_any()
}
