//! The playback bar: undo, Play, speed, and the timeline as a slider over the run. The timeline is redrawn only when
//! its content changes; the playhead moves with the clock.

mod picture;
mod presses;
mod scrubber;

use crate::ui::playground::run_state::Selected;
use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::Reading;
use netsplit_sim::base::SimTime;
use netsplit_view::panels::timeline::{
    TimeScale, Timeline, TimelineInput, TimelineShape, TimelineSize, find_bad_responses,
};

use crate::ui::kit::text_width::Ruler;
use crate::ui::kit::time_slice::now;
use crate::ui::playground::playback::{LessonStepButtons, PlayButton, SpeedButton, UndoButton};
use crate::ui::playground::run_state::moves::Place;
use crate::ui::playground::run_state::{RunState, use_run_state};
use crate::ui::playground::side_by_side::run_label;
use crate::ui::playground::space_time::{Part, diagram_or};
pub(crate) use picture::{Chip, response_chip};
use presses::Presses;
pub(crate) use scrubber::{Slider, Viewport};

/// The minimum time between two redraws of the timeline while the run plays, in milliseconds.
const REDRAW_INTERVAL_MS: f64 = 250.0;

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
            {diagram_or(Part::Timeline, || view! { <TimelineView /> }.into_any())}
        </section>
    }
}

/// The width of a label's text in pixels.
fn measure(text: &str, is_bold: bool) -> f64 {
    f64::from(if is_bold { Ruler(12.0).bold_width(text) } else { Ruler(12.0).plain_width(text) })
}

/// The timeline of the run beside the main one, on the main run's scale.
fn second_timeline(second: RunState, size: TimelineSize, scale: &TimeScale) -> Option<Timeline> {
    let (seen_by, hides) = (second.seen_by.get_untracked(), second.main().guided.hides_outcomes.get_untracked());
    second.with_playback(|playback| {
        let wrong = find_bad_responses(playback);
        let shows_latency = untrack(|| second.main().guided.asks_for(Reading::Latency));
        let hides_terms = second.main().guided.untaught.get_untracked().terms;
        let input = TimelineInput {
            bad_responses: &wrong,
            hides_terms,
            shows_latency,
            ..TimelineInput::from_playback(playback, seen_by, hides)
        };
        Timeline::on_scale(&input, size, scale, &measure)
    })
}

fn request_times(second: RunState) -> Option<Vec<SimTime>> {
    let (seen_by, hides) = (second.seen_by.get_untracked(), second.main().guided.hides_outcomes.get_untracked());
    second.with_playback(|playback| TimelineInput::from_playback(playback, seen_by, hides).request_times())
}

/// The fullest shape of timeline that fits a height.
fn shape_for(width: f64, height: f64, has_second_run: bool) -> TimelineShape {
    match () {
        () if height < TimelineSize { width, shape: TimelineShape::Phone }.height() => TimelineShape::Compact,
        () if height < FULL_HEIGHT => TimelineShape::Phone,
        () if has_second_run => TimelineShape::Half,
        () => TimelineShape::Full,
    }
}

/// A signal with the timeline of the run and of the run beside it, recomputed when their content or the slider's width
/// changes.
fn track_timelines(run_state: RunState, slider: Slider) -> RwSignal<Vec<Timeline>> {
    let timelines = RwSignal::new(Vec::<Timeline>::new());
    let drawn = StoredValue::new((f64::MIN, (0_u32, 0_u32, None)));
    let made_of = StoredValue::new(None);
    Effect::new(move |_| {
        let (clock, width) = (run_state.status.get(), slider.width.get());
        let second = run_state.comparison.read().as_ref().map(|comparison| comparison.run_state);
        let shape = shape_for(width, slider.height.get(), second.is_some());
        let (size, second) = (TimelineSize { width, shape }, second.filter(|_| shape == TimelineShape::Half));
        let selected = if let Some(Selected::Client(client)) = run_state.selected.get() { Some(client) } else { None };
        let (planned, hides_terms) = (run_state.planned_commands(), run_state.guided.untaught.get().terms);
        let shows_latency = run_state.guided.asks_for(Reading::Latency);
        let is_other = timelines.read_untracked().first().is_none_or(|timeline| timeline.size != size);
        if width < 1.0 {
            return;
        }
        // While requests can be followed, a bar must end together with the result on its client's card.
        let events = run_state.with_playback(|it| if it.is_blurred() { 0 } else { it.events_before_cursor() });
        let changes = (clock.revision, run_state.headline_count.get(), events);
        slider.update(&clock, |playback, sight| {
            let (at, turn) = drawn.get_value();
            let is_due = !clock.is_playing || is_other || turn != changes || now() - at >= REDRAW_INTERVAL_MS;
            let scale = || slider.scale.with_value(|it| it.following(clock.time, sight.end_time));
            if !is_due && let Some(scale) = scale().or_else(|| slider.compatible_scale(sight)) {
                return scale;
            }
            drawn.set_value((now(), changes));
            // A seek within the known run only moves the playhead, and laying out a long timeline costs more than the
            // seek itself.
            let (wrong, run) = (find_bad_responses(playback), playback.session().furthest().trace_hash());
            let shown = (
                sight.record_count,
                sight.end_time,
                sight.seen_by,
                size,
                selected,
                (planned.len(), shows_latency),
                scale().and_then(|it| it.window_start()),
            );
            let parts = Some((run_state.scenario(), run, shown, wrong.clone()));
            if second.is_none() && made_of.with_value(|before| *before == parts) {
                return slider.scale.get_value();
            }
            made_of.set_value(parts);
            let times_beside = second.and_then(request_times).unwrap_or_default();
            let (own, scale) = Timeline::lay_out(
                &TimelineInput {
                    times_beside: &times_beside,
                    bad_responses: &wrong,
                    selected,
                    planned: &planned,
                    hides_terms,
                    shows_latency,
                    ..*sight
                },
                size,
                &measure,
            );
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

/// The names of the timeline's rows, each after its height above the middle: the clients and the nodes, or two runs.
fn row_names(run_state: RunState, timelines: &[Timeline]) -> Vec<(f64, String)> {
    let name = |run: RunState, label: Option<String>| {
        run_label(label, run.scenario().and_then(|it| it.system.class(it.world.nodes)))
    };
    match (timelines, run_state.comparison.get()) {
        ([_, _], Some(pair)) => {
            vec![(25.0, name(run_state, pair.main_label)), (-25.0, name(pair.run_state, pair.label))]
        }
        // A phone has room for only one of the two timelines, which must not pass for both.
        ([_], Some(_)) => vec![(8.0, "1st".to_owned()), (-8.0, "run".to_owned())],
        ([only], _) => only.row_names.iter().map(|(y, name)| (only.size.height() / 2.0 - y, name.clone())).collect(),
        _ => Vec::new(),
    }
}

/// The timeline slider, after the names of its rows.
#[component]
fn TimelineView() -> impl IntoView {
    let run_state = use_run_state();
    let slider = Slider::new(run_state);
    let timelines = track_timelines(run_state, slider);
    let names = Memo::new(move |_| row_names(run_state, &timelines.read()));
    let names = move || {
        names.get().into_iter().map(|(y, name)| view! { <span style:translate=format!("0 {:.0}px", -y)>{name}</span> })
    };
    let (count, playhead) = (Memo::new(move |_| timelines.read().len()), Signal::derive(move || slider.cursor_x()));
    // Between two redraws, a window moves on by sliding what was drawn.
    let shift = Signal::derive(move || {
        slider.window_start.track();
        let drawn = timelines.read().first().and_then(|it| it.window);
        drawn.map_or(0.0, |(start, _)| slider.scale.with_value(|it| it.fraction_at(start)) * slider.plot_width())
    });
    let draw = move |at: usize| {
        picture::draw(Memo::new(move |_| timelines.read().get(at).cloned().unwrap_or_default()), playhead, shift)
    };
    let half_second = Memo::new(move |_| timelines.read().first().and_then(|it| it.window).map(|it| it.1.round()));
    // A window keeps its newest labels at the playhead, which makes way for them.
    let is_short = Memo::new(
        move |_| matches!(&timelines.read()[..], [only] if only.window.is_some() && only.has_label_at(playhead.get() - shift.get())),
    );
    let presses = Presses { run_state, slider, timelines, shift, pressed_bar: StoredValue::new(None) };
    view! {
        <div class="row-names" class:of-runs={move || count.get() > 1} aria-hidden="true">{move || names().collect_view()}</div>
        <div
            class="cable"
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
            on:pointerdown=move |event| presses.on_pointer_down(&event)
            on:pointerup=move |event| presses.on_pointer_up(&event)
            on:pointermove=move |event| slider.on_pointer_move(&event)
        >
            {picture::by_index(count.into(), Arc::new(draw))}
            <div class="ahead" style:scale=move || format!("{:.4} 1", 1.0 - slider.cursor.get())></div>
            <div class="now" class:short=move || is_short.get() style:translate=move || format!("{:.1}px", slider.cursor_x())></div>
            {move || run_state.moves_view(Place::Timeline(&slider, timelines))}
            {move || half_second.get().map(|width| view! { <div class="ruler" style:width=format!("{width}px") aria-hidden="true">"0.5 s"</div> })}
        </div>
    }
}
