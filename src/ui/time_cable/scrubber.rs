//! The slider over a run that the cable and the lanes share: where its cursor is, what a key or a drag does, and what a screen reader says.

use leptos::ev::{KeyboardEvent, PointerEvent};
use leptos::html::Div;
use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::SimTime;
use netsplit_view::playback::Playback;
use netsplit_view::stage::SeenBy;
use netsplit_view::time_cable::{Scale, Sight, groupings, moment};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{MouseEvent, ResizeObserver};

use crate::ui::lab::{Clock, Lab};
use crate::ui::playback::shortcut;
use crate::ui::time_labels;

/// A pointer this near to a moment means it, in pixels.
const NEAR: f64 = 6.0;

/// How far PageUp and PageDown go, as a share of the cable.
const PAGE: f64 = 0.1;

/// The slider's values for screen readers, in milliseconds and in words.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Told {
    pub(crate) now: u64,
    pub(crate) last: u64,
    pub(crate) words: String,
}

/// The part of the run that the slider shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct View {
    /// The room for names on the left.
    pub(crate) names: f64,
    /// At 1, the whole run is visible.
    pub(crate) zoom: f64,
    /// How much is hidden on the left.
    pub(crate) left: f64,
}

#[derive(Clone, Copy)]
pub(crate) struct Slider {
    lab: Lab,
    pub(crate) element: NodeRef<Div>,
    pub(crate) scale: StoredValue<Scale>,
    /// The cursor's place, as a share of the cable.
    pub(crate) cursor: RwSignal<f64>,
    pub(crate) width: RwSignal<f64>,
    pub(crate) view: RwSignal<View>,
    pub(crate) told: RwSignal<Told>,
}

impl Slider {
    pub(crate) fn new(lab: Lab) -> Self {
        let element = NodeRef::new();
        Self {
            lab,
            element,
            width: use_width(element),
            view: RwSignal::new(View { names: 0.0, zoom: 1.0, left: 0.0 }),
            scale: StoredValue::new(Scale::default()),
            cursor: RwSignal::new(0.0),
            told: RwSignal::new(Told::default()),
        }
    }

    /// Moves the cursor to the clock's time. `draw` returns the scale that holds now.
    pub(crate) fn follow(self, clock: &Clock, draw: impl FnOnce(&Playback, &Sight<'_>) -> Scale) {
        let lab = self.lab;
        let (seen_by, hides) = (lab.seen_by.get_untracked(), lab.guided.hides_outcomes.get());
        lab.read(|playback| {
            let scale = draw(playback, &Sight::of(playback, seen_by, hides));
            self.cursor.set(scale.share(clock.time));
            self.scale.set_value(scale);
            let now = clock.time.0 / 1_000;
            if !clock.is_playing || now.abs_diff(self.told.read_untracked().now) >= 1_000 {
                let words = match seen_by {
                    SeenBy::Observer => moment(playback.chronicle(), clock.time, playback.seen()),
                    SeenBy::Node(_) | SeenBy::Client(_) => time_labels::seconds(clock.time),
                };
                let new = Told { now, last: clock.furthest.0 / 1_000, words };
                if *self.told.read_untracked() != new {
                    self.told.set(new);
                }
            }
        });
    }

    /// The scale now, unless it no longer fits to what is drawn.
    pub(crate) fn grown(self, sight: &Sight<'_>) -> Option<Scale> {
        let scale = Scale::of(sight, &groupings(sight));
        self.scale.with_value(|drawn| scale.continues(drawn)).then_some(scale)
    }

    /// The width of the plot, right of the names.
    pub(crate) fn room(self) -> f64 {
        (self.width.get() - self.view.read().names).max(1.0)
    }

    /// The place of the cursor, right of the names.
    pub(crate) fn x(self) -> f64 {
        let view = self.view.get();
        self.cursor.get() * view.zoom * self.room() - view.left
    }

    /// The place in the plot that a pointer is at.
    pub(crate) fn place(self, event: &MouseEvent) -> (f64, f64) {
        let Some(element) = self.element.get_untracked() else { return (0.0, 0.0) };
        let (frame, names) = (element.get_bounding_client_rect(), self.view.read_untracked().names);
        (f64::from(event.client_x()) - frame.left() - names, f64::from(event.client_y()) - frame.top())
    }

    /// Whether one may go to other moments.
    pub(crate) fn is_open(self) -> bool {
        self.lab.allows(Tool::Timeline)
    }

    /// Goes to a time, but not beyond what was ever run.
    pub(crate) fn seek(self, time: SimTime) {
        let clock = self.lab.clock.get_untracked();
        let time = time.min(if self.lab.guided.hides_outcomes.get_untracked() { clock.time } else { clock.furthest });
        if time != clock.time && untrack(|| self.is_open()) {
            self.lab.change(|playback| playback.seek(time));
        }
    }

    pub(crate) fn pressed(self, event: &KeyboardEvent) {
        if event.ctrl_key() || event.alt_key() || event.meta_key() {
            return;
        }
        let (now, is_key) = (self.lab.clock.get_untracked().time, event.shift_key());
        let next = |is_forward| self.scale.with_value(|scale| scale.next(now, is_forward, is_key));
        let page = |by: f64| self.scale.with_value(|scale| scale.meant(scale.share(now) + by, PAGE / 2.0));
        let target = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => next(false).unwrap_or(SimTime::ZERO),
            "ArrowRight" | "ArrowUp" => next(true).unwrap_or(SimTime(u64::MAX)),
            "Home" => SimTime::ZERO,
            "End" => SimTime(u64::MAX),
            "PageUp" => page(PAGE),
            "PageDown" => page(-PAGE),
            key if shortcut(self.lab, key) => now,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        if target != now {
            self.seek(target);
        }
    }

    pub(crate) fn down(self, event: &PointerEvent) {
        if event.button() != 0 || !event.is_primary() {
            return;
        }
        if let Some(element) = self.element.get_untracked() {
            let _ = element.set_pointer_capture(event.pointer_id());
        }
        // A finger may be about to scroll the page, so it has to move first.
        if event.pointer_type() != "touch" {
            self.go(event);
        }
    }

    pub(crate) fn moved(self, event: &PointerEvent) {
        let is_held =
            self.element.get_untracked().is_some_and(|element| element.has_pointer_capture(event.pointer_id()));
        if is_held {
            self.go(event);
        }
    }

    /// Goes to what is under the pointer.
    pub(crate) fn go(self, event: &MouseEvent) {
        let (view, (x, _)) = (self.view.get_untracked(), self.place(event));
        let whole = untrack(|| self.room()) * view.zoom;
        self.seek(self.scale.with_value(|scale| scale.meant((x + view.left) / whole, NEAR / whole)));
    }
}

/// The width of an element, kept current.
fn use_width(element: NodeRef<Div>) -> RwSignal<f64> {
    let width = RwSignal::new(0.0);
    Effect::new(move |_| {
        let Some(element) = element.get() else { return };
        let measured = element.clone();
        let measure = move || {
            let new = f64::from(measured.client_width());
            if width.try_get_untracked().is_some_and(|old| old != new) {
                width.try_set(new);
            }
        };
        measure();
        let on_resize = Closure::<dyn FnMut()>::new(measure);
        if let Ok(observer) = ResizeObserver::new(on_resize.as_ref().unchecked_ref()) {
            observer.observe(&element);
            on_cleanup(move || observer.disconnect());
        }
        on_resize.forget();
    });
    width
}
