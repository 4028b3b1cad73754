//! The slider that the timeline and the lanes share: the cursor's position, key and drag handling, and the values for
//! screen readers.

use leptos::ev::{KeyboardEvent, PointerEvent};
use leptos::html::Div;
use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::SimTime;
use netsplit_view::facts::SeenBy;
use netsplit_view::panels::timeline::{TimeScale, TimelineInput, connectivity_periods, slider_value_text};
use netsplit_view::playback::Playback;
use netsplit_view::text::terms::Terms;
use web_sys::MouseEvent;

use crate::ui::kit::element_size::use_size;
use crate::ui::kit::time_labels;
use crate::ui::playground::playback::handle_shortcut;
use crate::ui::playground::run_state::{PlaybackStatus, RunState};

/// The pointer snaps to a moment within this many pixels.
const SNAP_DISTANCE: f64 = 6.0;

/// How far PageUp and PageDown move, as a fraction of the timeline.
const PAGE_FRACTION: f64 = 0.1;

/// The slider's values for screen readers, in milliseconds and in words.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct AriaValues {
    pub(crate) now_ms: u64,
    pub(crate) max_ms: u64,
    pub(crate) text: String,
}

/// The part of the run that the slider shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Viewport {
    /// The room for names on the left.
    pub(crate) name_column_width: f64,
    /// At 1, the whole run is visible.
    pub(crate) zoom: f64,
    /// How many pixels are scrolled out of view on the left.
    pub(crate) scroll_left: f64,
}

/// The state of a slider that seeks through a run.
#[derive(Clone, Copy)]
pub(crate) struct Slider {
    run_state: RunState,
    pub(crate) element: NodeRef<Div>,
    /// The mapping between simulated time and position.
    pub(crate) scale: StoredValue<TimeScale>,
    /// The cursor's position, as a fraction of the timeline.
    pub(crate) cursor: RwSignal<f64>,
    /// The time at the left edge, while the timeline shows a window of the run.
    pub(super) window_start: RwSignal<Option<SimTime>>,
    pub(crate) width: RwSignal<f64>,
    pub(super) height: RwSignal<f64>,
    pub(crate) viewport: RwSignal<Viewport>,
    pub(crate) aria: RwSignal<AriaValues>,
}

impl Slider {
    pub(crate) fn new(run_state: RunState) -> Self {
        let element = NodeRef::new();
        let [width, height] = use_size(element);
        Self {
            run_state,
            element,
            width,
            height,
            viewport: RwSignal::new(Viewport { name_column_width: 0.0, zoom: 1.0, scroll_left: 0.0 }),
            scale: StoredValue::new(TimeScale::default()),
            cursor: RwSignal::new(0.0),
            window_start: RwSignal::new(None),
            aria: RwSignal::new(AriaValues::default()),
        }
    }

    /// Moves the playhead to the playback time, and updates the values for screen readers. `draw` redraws the timeline
    /// if needed, and returns its current time scale.
    pub(crate) fn update(self, clock: &PlaybackStatus, draw: impl FnOnce(&Playback, &TimelineInput<'_>) -> TimeScale) {
        let run_state = self.run_state;
        let (seen_by, hides) = (run_state.seen_by.get_untracked(), run_state.guided.hides_outcomes.get());
        run_state.with_playback(|playback| {
            let mut input = TimelineInput::from_playback(playback, seen_by, hides);
            if run_state.moves().is_some_and(|moves| moves.shows_whole_run()) {
                input.window_at = None;
            }
            let scale = draw(playback, &input);
            self.cursor.set(scale.fraction_at(clock.time));
            let start = scale.window_start();
            self.scale.set_value(scale);
            if self.window_start.get_untracked() != start {
                self.window_start.set(start);
            }
            let now = clock.time.0 / 1_000;
            if !clock.is_playing || now.abs_diff(self.aria.read_untracked().now_ms) >= 1_000 {
                let words =
                    match seen_by {
                        SeenBy::Observer => Terms::of(&playback.session().scenario().system).reword(
                            &slider_value_text(playback.trace_index(), clock.time, playback.records_on_stage()),
                        ),
                        SeenBy::Node(_) | SeenBy::Client(_) => time_labels::format_time(clock.time),
                    };
                let new = AriaValues { now_ms: now, max_ms: clock.furthest.0 / 1_000, text: words };
                if *self.aria.read_untracked() != new {
                    self.aria.set(new);
                }
            }
        });
    }

    /// The run's current time scale, if it only extends the one that was drawn, so that no redraw is needed.
    pub(crate) fn compatible_scale(self, sight: &TimelineInput<'_>) -> Option<TimeScale> {
        let scale = TimeScale::new(sight, &connectivity_periods(sight));
        self.scale.with_value(|drawn| scale.extends(drawn)).then_some(scale)
    }

    /// The slider's width in pixels, without the column of names on its left.
    pub(crate) fn plot_width(self) -> f64 {
        (self.width.get() - self.viewport.read().name_column_width).max(1.0)
    }

    /// The playhead's x coordinate in pixels, measured from the right edge of the column of names.
    pub(crate) fn cursor_x(self) -> f64 {
        let view = self.viewport.get();
        self.cursor.get() * view.zoom * self.plot_width() - view.scroll_left
    }

    /// The pointer's position in pixels from the slider's top left corner, not counting the column of names.
    pub(crate) fn pointer_position(self, event: &MouseEvent) -> (f64, f64) {
        let Some(element) = self.element.get_untracked() else { return (0.0, 0.0) };
        let (frame, names) = (element.get_bounding_client_rect(), self.viewport.read_untracked().name_column_width);
        (f64::from(event.client_x()) - frame.left() - names, f64::from(event.client_y()) - frame.top())
    }

    /// Whether seeking is allowed.
    pub(crate) fn is_enabled(self) -> bool {
        self.run_state.allows(Tool::Timeline)
    }

    /// Seeks to a time if that is allowed, but not beyond the furthest time simulated so far.
    pub(crate) fn seek(self, time: SimTime) {
        let clock = self.run_state.status.get_untracked();
        let time =
            time.min(if self.run_state.guided.hides_outcomes.get_untracked() { clock.time } else { clock.furthest });
        if time != clock.time && untrack(|| self.is_enabled()) {
            self.run_state.update(|playback| playback.seek(time));
        }
    }

    /// Seeks with the keyboard: arrows by event, PageUp and PageDown by a tenth, and Home and End to either end.
    pub(crate) fn on_key_down(self, event: &KeyboardEvent) {
        if event.ctrl_key() || event.alt_key() || event.meta_key() {
            return;
        }
        let (now, is_key) = (self.run_state.status.get_untracked().time, event.shift_key());
        let next = |is_forward| self.scale.with_value(|scale| scale.adjacent_point(now, is_forward, is_key));
        let page = |by: f64| {
            self.scale.with_value(|scale| scale.snapped_time_at(scale.fraction_at(now) + by, PAGE_FRACTION / 2.0))
        };
        let target = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => next(false).unwrap_or(SimTime::ZERO),
            "ArrowRight" | "ArrowUp" => next(true).unwrap_or(SimTime(u64::MAX)),
            "Home" => SimTime::ZERO,
            "End" => SimTime(u64::MAX),
            "PageUp" => page(PAGE_FRACTION),
            "PageDown" => page(-PAGE_FRACTION),
            key if handle_shortcut(self.run_state, key) => now,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        if target != now {
            self.seek(target);
        }
    }

    /// Starts dragging the playhead, and seeks to the pointer unless it is a finger.
    pub(crate) fn on_pointer_down(self, event: &PointerEvent) {
        if event.button() != 0 || !event.is_primary() {
            return;
        }
        if let Some(element) = self.element.get_untracked() {
            let _ = element.set_pointer_capture(event.pointer_id());
        }
        // A finger may be about to scroll the page, so it has to move first.
        if event.pointer_type() != "touch" {
            self.seek_to_pointer(event);
        }
    }

    /// Seeks to the pointer while the playhead is being dragged.
    pub(crate) fn on_pointer_move(self, event: &PointerEvent) {
        let is_held =
            self.element.get_untracked().is_some_and(|element| element.has_pointer_capture(event.pointer_id()));
        if is_held {
            self.seek_to_pointer(event);
        }
    }

    /// Seeks to the time under the pointer, snapping to a nearby event.
    pub(crate) fn seek_to_pointer(self, event: &MouseEvent) {
        let (view, (x, _)) = (self.viewport.get_untracked(), self.pointer_position(event));
        let whole = untrack(|| self.plot_width()) * view.zoom;
        self.seek(
            self.scale.with_value(|scale| scale.snapped_time_at((x + view.scroll_left) / whole, SNAP_DISTANCE / whole)),
        );
    }
}
