//! What a press on the stage does, by click, long press or key: a link is cut or healed, and anything else is
//! selected or gets its menu. Also knows what has the focus.

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::NodeId;
use netsplit_view::layout::StageHit;
use web_sys::MouseEvent;

use super::{Gesture, Gestures, Hint, MenuPage, OpenMenu, hit_to_selection};
use crate::ui::kit::canvas_colours::matches_media;
use crate::ui::playground::interventions;
use crate::ui::playground::run_state::Selected;
use crate::ui::playground::run_state::moves::Input;

/// How long a press must last to open the menu, in milliseconds.
pub(crate) const LONG_PRESS_MS: u64 = 550;

impl Gestures {
    /// A right click opens the menu of the element there.
    pub(crate) fn context_menu(self, event: &MouseEvent) {
        let at = self.pointer_position(event);
        // Some browsers send this for a long press, which reaches further than a mouse.
        let pressed = if let Gesture::Pressing { on, .. } = self.gesture.get_untracked() { on } else { None };
        if let Some(hit) = pressed.or_else(|| self.layout_state.current().hit_test(at)) {
            event.prevent_default();
            self.gesture.set(Gesture::Idle);
            self.open_menu(hit_to_selection(hit));
        }
    }

    /// Handles a click on an element, by the pointer or a screen reader.
    pub(crate) fn click(self, on: Selected, event: &MouseEvent) {
        event.stop_propagation();
        // A click without a count comes from a key or a screen reader, so it ends no drag.
        let is_from_pointer = event.detail() > 0;
        if is_from_pointer && self.ignores_next_click.get_value() {
            return self.ignores_next_click.set_value(false);
        }
        // Where links cross, the one that the hover has named counts, not the topmost.
        let named = self.hovered_link.get_untracked().filter(|_| is_from_pointer && matches!(on, Selected::Link(..)));
        self.press(named.unwrap_or(on));
    }

    /// Whether the first click on a node opens its menu, because no inspector is in sight to show the selection.
    pub(in crate::ui::playground::stage) fn opens_menu_at_once(self) -> bool {
        self.is_embedded
            || self.run_state.guided.allowed_tools.read_untracked().is_some()
            || matches_media("(max-width: 47.99rem)")
    }

    /// Cuts or heals a link, selects a node, or opens an element's menu.
    pub(in crate::ui::playground::stage) fn press(self, on: Selected) {
        if let Some(who) = self.moving.get_untracked() {
            self.moving.set(None);
            if let Some(place) = self.anchor(on) {
                self.move_to_click(who, place);
            }
            return;
        }
        if self.run_state.moves_take(Input::Press(on)) {
            return;
        }
        let is_new = self.run_state.selected.get_untracked() != Some(on);
        match on {
            Selected::Link(from, to) if self.allows(Tool::Links) => {
                self.menu.set(None);
                interventions::toggle_link(self.run_state, from, to);
                self.mark_used(Hint::Cue);
            }
            Selected::Node(_) if is_new && !self.opens_menu_at_once() => {
                self.menu.set(None);
                self.run_state.selected.set(Some(on));
                self.focus.set(Some(on));
            }
            _ => self.open_menu(on),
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

    /// Selects a node, link or client and opens its context menu.
    pub(crate) fn open_menu(self, on: Selected) {
        self.run_state.selected.set(Some(on));
        self.menu.set(Some(OpenMenu { target: on, page: MenuPage::Actions }));
        self.mark_used(Hint::Cue);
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
        self.focused() == on
    }

    /// The element that has the stage's keyboard focus, or had it last. Tracked.
    pub(in crate::ui::playground::stage) fn focused(self) -> Selected {
        self.focus.get().unwrap_or(Selected::Node(NodeId(1)))
    }
}
