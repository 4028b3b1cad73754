//! What a press on the stage does, by click, long press or key: the active tool acts on the element, or the element's menu opens.
//! Also knows what has the focus.

use leptos::prelude::*;
use netsplit_session::lesson;
use netsplit_sim::base::NodeId;
use netsplit_view::layout::StageHit;
use web_sys::MouseEvent;

use super::{Gesture, Gestures, OpenMenu, hit_to_selection};
use crate::ui::details::DetailsTab;
use crate::ui::interventions;
use crate::ui::run_state::Selected;

/// How long a press must last to open the menu, in milliseconds.
const LONG_PRESS_MS: u64 = 550;

impl Gestures {
    /// A right click opens the menu of the element there.
    pub(crate) fn context_menu(self, event: &MouseEvent) {
        let at = self.pointer_position(event);
        if let Some(hit) = self.layout_state.current().hit_test(at) {
            event.prevent_default();
            self.gesture.set(Gesture::Idle);
            self.open_menu(hit_to_selection(hit));
        }
    }

    /// Handles a click on an element, by the pointer or a screen reader.
    pub(crate) fn click(self, on: Selected, event: &MouseEvent) {
        event.stop_propagation();
        if self.ignores_next_click.get_value() {
            self.ignores_next_click.set_value(false);
            return;
        }
        self.press(on);
    }

    /// Applies the active tool to an element, or opens its menu.
    pub(super) fn press(self, on: Selected) {
        if let Some(who) = self.moving.get_untracked() {
            self.moving.set(None);
            if let Some(place) = self.anchor(on) {
                self.move_to_click(who, place);
            }
            return;
        }
        let was_chosen = self.run_state.selected.get_untracked() == Some(on);
        self.run_state.selected.set(Some(on));
        let details = self.details.filter(|details| details.is_open.get_untracked());
        match on {
            Selected::Link(from, to) if untrack(|| self.run_state.allows(lesson::Tool::Links)) => {
                interventions::toggle_link(self.run_state, from, to)
            }
            // With *Details* open, the first press looks inside.
            _ if !was_chosen && details.is_some() => {
                details.inspect(|details| details.show(DetailsTab::Inspector));
                self.focus.set(Some(on));
            }
            _ => {
                if self.anchor(on).is_some() {
                    self.open_menu(on);
                }
            }
        }
    }

    /// Opens the context menu of the pressed element `on`, if the press lasts `LONG_PRESS_MS` without becoming a drag.
    pub(super) fn start_long_press_timer(self, on: Option<StageHit>) {
        let Some(hit) = on else { return };
        let press = self.press_generation.get_value();
        let wait = std::time::Duration::from_millis(LONG_PRESS_MS);
        set_timeout(
            move || {
                if self.press_generation.try_get_value() == Some(press) {
                    self.ignores_next_click.set_value(true);
                    self.gesture.set(Gesture::Idle);
                    self.open_menu(hit_to_selection(hit));
                }
            },
            wait,
        );
    }

    /// Selects a node, link or client and opens its context menu, except in the home page's simplified intro.
    pub(crate) fn open_menu(self, on: Selected) {
        self.run_state.selected.set(Some(on));
        self.focus.set(Some(on));
        self.menu.set(Some(OpenMenu { target: on, has_regions: false }));
    }

    /// Whether the context menu is open for this element. Tracked.
    pub(crate) fn has_menu(self, on: Selected) -> bool {
        self.menu.get().is_some_and(|menu| menu.target == on)
    }

    /// Records that a node, link or client received the keyboard focus, and pans it into view.
    pub(crate) fn focus(self, on: Selected) {
        self.focus.set(Some(on));
        self.pan_to(on);
    }

    /// Whether Tab reaches this element: only the one that had the focus last, or else the first node, is a tab stop.
    pub(crate) fn is_tab_stop(self, on: Selected) -> bool {
        match self.focus.get() {
            Some(focus) => focus == on,
            None => on == Selected::Node(NodeId(1)),
        }
    }
}
