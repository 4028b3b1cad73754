//! What a press on the timeline does besides seeking: a heal's note leads to its merge, and under load a bar follows its request.

use leptos::prelude::*;
use netsplit_guide::setup::load_of;
use netsplit_sim::base::OpId;
use netsplit_view::panels::timeline::Timeline;
use web_sys::PointerEvent;

use super::Slider;
use crate::ui::playground::run_state::RunState;

/// A pointer that moves further than this while it is down is dragging the playhead, in pixels.
const CLICK_TOLERANCE: i32 = 4;

#[derive(Clone, Copy)]
pub(super) struct Presses {
    pub(super) run_state: RunState,
    pub(super) slider: Slider,
    pub(super) timelines: RwSignal<Vec<Timeline>>,
    /// How far the drawn timeline has slid since it was laid out.
    pub(super) shift: Signal<f64>,
    /// The request under the pointer when it went down, and its x coordinate then.
    pub(super) pressed_bar: StoredValue<Option<(OpId, i32)>>,
}

impl Presses {
    pub(super) fn on_pointer_down(self, event: &PointerEvent) {
        let (run_state, (x, y)) = (self.run_state, self.slider.pointer_position(event));
        let x = x - self.shift.get_untracked();
        let hits = self.timelines.read_untracked().first().map(|it| (it.heal_at(x, y), it.request_at(x, y)));
        let (heal, request) = hits.unwrap_or_default();
        let is_under_load = run_state.scenario().is_some_and(|scenario| load_of(&scenario).is_some());
        let request = request.filter(|_| is_under_load && event.button() == 0 && untrack(|| run_state.can_follow()));
        self.pressed_bar.set_value(request.map(|op| (op, event.client_x())));
        let shows_merge = |heal| {
            untrack(|| self.slider.is_enabled()) && run_state.update(|it| it.seek_to_merge(heal, false)) == Some(true)
        };
        if !heal.is_some_and(shows_merge) {
            self.slider.on_pointer_down(event);
        }
    }

    pub(super) fn on_pointer_up(self, event: &PointerEvent) {
        let pressed = self.pressed_bar.try_update_value(Option::take).flatten();
        if let Some((op, _)) = pressed.filter(|(_, x)| (event.client_x() - x).abs() <= CLICK_TOLERANCE) {
            self.run_state.follow(op);
        }
    }
}
