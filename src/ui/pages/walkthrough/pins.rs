//! The steps as numbered pins above the timeline. A pin is moved by dragging it, or with the arrow keys.

use leptos::ev::{KeyboardEvent, MouseEvent, PointerEvent};
use leptos::html::Div;
use leptos::prelude::*;
use netsplit_guide::walkthrough::{StepIndex, spread_pins};
use netsplit_load_view::load::LoadRun;
use netsplit_session::lesson::Stop;
use netsplit_sim::base::SimTime;
use web_sys::{DomRect, Element};

use super::editor::Editor;
use crate::ui::kit::element_size::use_size;
use crate::ui::kit::focus::focus;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::time_labels::format_time;

/// The distance between the centres of two pins that touch, in pixels.
const PITCH: f64 = 25.0;
/// A pointer that moves further than this while it is down is dragging the pin, in pixels.
const DRAG_FROM: i32 = 4;
/// A dragged pin snaps to an action or event within this many pixels.
const SNAP_DISTANCE: f64 = 6.0;

/// The box of the time axis: a cluster's timeline, a diagram's, or that of a run under load.
fn axis() -> Option<DomRect> {
    Some(
        document()
            .query_selector(".playback :is(.cable, .time-axis), .load-timeline input")
            .ok()??
            .get_bounding_client_rect(),
    )
}

impl Editor {
    /// Where a time axis of even scale ends.
    fn axis_end(self) -> SimTime {
        self.under_load.map_or_else(|| self.end(), |player| player.read(LoadRun::axis_end))
    }

    /// How far along the time axis a time is, from 0 to 1.
    fn fraction_at(self, time: SimTime) -> f64 {
        match self.timeline.get_untracked() {
            Some((slider, _)) => slider.scale.with_value(|scale| scale.fraction_at(time)),
            None => time.0 as f64 / self.axis_end().0.max(1) as f64,
        }
    }

    /// The stop under the pointer.
    fn stop_at(self, event: &PointerEvent) -> Option<Stop> {
        let (axis, end, part) = (axis()?, self.end(), self.selected.get_untracked().part);
        let fraction = ((f64::from(event.client_x()) - axis.left()) / axis.width()).clamp(0.0, 1.0);
        let distance = |stop: &Stop| (self.fraction_at(stop.time) - fraction).abs() * axis.width();
        let notable: Vec<Stop> = self.ask(|_, runs| runs[part].notable_stops().collect());
        let nearest = notable.into_iter().min_by(|one, other| distance(one).total_cmp(&distance(other)));
        let time = match self.timeline.get_untracked() {
            Some((slider, _)) => slider.scale.with_value(|scale| scale.time_at(fraction)),
            None => SimTime((fraction * self.axis_end().0 as f64) as u64),
        };
        Some(nearest.filter(|stop| distance(stop) <= SNAP_DISTANCE).unwrap_or(Stop::after(time.min(end))))
    }

    /// Moves the selected step's stop. Its pin keeps the focus, even if its number changes.
    fn move_pin(self, stop: Stop) {
        self.change(|walkthrough, at, runs| Some(walkthrough.move_stop(at, stop, runs)));
        request_animation_frame(move || focus(&format!("pin-{}", self.selected.get_untracked().step)));
    }
}

/// The row above the timeline: the button that adds a step, and the selected part's pins.
pub(super) fn row(editor: Editor) -> impl IntoView {
    let (row, dragged) = (NodeRef::<Div>::new(), RwSignal::new(None::<Stop>));
    let [width, _] = use_size(row);
    // Each pin's stop on the axis, and its own place, which makes way for its neighbours.
    let places = Memo::new(move |_| {
        editor.timeline.get().inspect(|(_, timelines)| timelines.track());
        editor.revision.track();
        let (at, width) = (editor.selected.get(), width.get());
        let Some((row, axis)) = row.get().map(|row| row.get_bounding_client_rect()).zip(axis()) else {
            return Vec::new();
        };
        let mut stops: Vec<Stop> =
            editor.walkthrough.read_untracked().parts[at.part].steps.iter().map(|it| it.stop).collect();
        let x = |stop: &Stop| axis.left() - row.left() + editor.fraction_at(stop.time) * axis.width();
        let mut own = spread_pins(&stops.iter().map(x).collect::<Vec<_>>(), PITCH, PITCH / 2.0..width - PITCH / 2.0);
        if let Some(stop) = dragged.get() {
            (stops[at.step], own[at.step]) = (stop, x(&stop));
        }
        stops.iter().map(x).zip(own).collect::<Vec<(f64, f64)>>()
    });
    let stems =
        move || places.read().iter().map(|(stop, own)| format!("M{own:.1} 29L{stop:.1} 36")).collect::<String>();
    let line = move |from: usize, to: usize| {
        let places = places.read();
        places
            .get(from)
            .zip(places.get(to).or(places.last()))
            .map(|(from, to)| format!("M{:.1} 18H{:.1}", from.1, to.1))
    };
    let count = Memo::new(move |_| places.read().len());
    let add = move |_| {
        let stop = editor.playhead();
        editor.change(|walkthrough, at, runs| walkthrough.add_step(at.part, stop, runs));
        focus("caption-headline");
    };
    view! {
        <div class="under-stage pins">
            <button type="button" class="go quiet" id="add-step" title="Add a step at the playhead" on:click=add><Icon name="plus" /> <span>"Add step here"</span></button>
            <div class="pin-track" role="group" aria-label="Stops" node_ref=row>
                <svg aria-hidden="true">
                    <path class="whole" d=move || line(0, usize::MAX) />
                    <path class="stems" d=stems />
                    <path class="stretch" d=move || line(editor.selected.get().step.saturating_sub(1), editor.selected.get().step) />
                </svg>
                <For each=move || 0..count.get() key=|step| *step children=move |step| pin(editor, step, places, dragged) />
            </div>
        </div>
    }
}

fn pin(editor: Editor, step: usize, places: Memo<Vec<(f64, f64)>>, dragged: RwSignal<Option<Stop>>) -> impl IntoView {
    let at = move || StepIndex { step, ..editor.selected.get() };
    let (number, stop) = (
        move || editor.walkthrough.read().number(at()),
        move || editor.walkthrough.read().step(at()).map(|it| it.stop),
    );
    let pressed_x = StoredValue::new(None::<i32>);
    let press = move |event: PointerEvent| {
        editor.select(untrack(at));
        pressed_x.set_value(Some(event.client_x()));
        let _ = event_target::<Element>(&event).set_pointer_capture(event.pointer_id());
    };
    let drag = move |event: PointerEvent| {
        let is_dragging = |x: i32| dragged.read_untracked().is_some() || (event.client_x() - x).abs() > DRAG_FROM;
        if let Some(stop) = editor.stop_at(&event).filter(|_| pressed_x.get_value().is_some_and(is_dragging)) {
            dragged.set(Some(stop));
            editor.show(stop);
        }
    };
    let release = move |is_dropped: bool| {
        pressed_x.set_value(None);
        match dragged.try_update(Option::take).flatten() {
            Some(stop) if is_dropped => editor.move_pin(stop),
            _ => editor.select(untrack(at)),
        }
    };
    // The pointer has selected it already, and may have dragged another step into its place since.
    let select_by_key = move |event: MouseEvent| {
        if event.detail() == 0 {
            editor.select(untrack(at));
        }
    };
    let nudge = move |event: KeyboardEvent| {
        let is_forward = match event.key().as_str() {
            "ArrowRight" => true,
            "ArrowLeft" => false,
            _ => return,
        };
        event.prevent_default();
        let (at, stop) = (untrack(at), untrack(stop).unwrap_or_default());
        editor.select(at);
        editor.move_pin(editor.ask(|_, runs| runs[at.part].nudged(stop, is_forward, event.shift_key())));
    };
    view! {
        <button
            type="button"
            class="pin"
            id=format!("pin-{step}")
            title="Drag to move the end of this step"
            aria-label=move || format!("Step {} stops at {}. The arrow keys move it.", number(), format_time(stop().unwrap_or_default().time))
            aria-current=move || (editor.selected.get().step == step).then_some("step")
            style:translate=move || format!("{:.1}px", places.read().get(step).map_or(0.0, |(_, own)| *own))
            on:pointerdown=press
            on:pointermove=drag
            on:pointerup=move |_| release(true)
            on:pointercancel=move |_| release(false)
            on:keydown=nudge
            on:click=select_by_key
        >
            {number}
        </button>
    }
}
