//! What a press on the stage does, by click, long press or key: the active tool acts on the element, or the element's menu opens.
//! Also knows what has the focus.

use leptos::prelude::*;
use netsplit_session::lesson;
use netsplit_sim::base::NodeId;
use netsplit_view::layout::Hit;
use web_sys::MouseEvent;

use super::{Doing, Gestures, Opened, selected};
use crate::ui::details::Part;
use crate::ui::interventions;
use crate::ui::lab::{Selected, Tool};

/// How long a press must last to open the menu, in milliseconds.
const LONG_PRESS: u64 = 550;

impl Gestures {
    /// A right click opens the menu of the element there.
    pub(crate) fn context_menu(self, event: &MouseEvent) {
        let at = self.point(event);
        if let Some(hit) = self.placing.now().hit(at) {
            event.prevent_default();
            self.doing.set(Doing::Nothing);
            self.open_menu(selected(hit));
        }
    }

    /// Handles a click on an element, by the pointer or a screen reader.
    pub(crate) fn click(self, on: Selected, event: &MouseEvent) {
        event.stop_propagation();
        if self.swallow.get_value() {
            self.swallow.set_value(false);
            return;
        }
        self.press(on);
    }

    /// Applies the active tool to an element, or opens its menu.
    pub(super) fn press(self, on: Selected) {
        if let Some(who) = self.moving.get_untracked() {
            self.moving.set(None);
            if let Some(place) = self.anchor(on) {
                self.put(who, place);
            }
            return;
        }
        let was_chosen = self.lab.selected.get_untracked() == Some(on);
        self.lab.selected.set(Some(on));
        let details = self.details.filter(|details| details.is_open.get_untracked());
        match (self.lab.tool.get_untracked(), on) {
            // Whatever the active tool is: no other tool acts on links.
            (_, Selected::Link(from, to)) if untrack(|| self.lab.allows(lesson::Tool::Links)) => {
                interventions::toggle_link(self.lab, from, to)
            }
            (Tool::Write, Selected::Node(node)) => interventions::write_through(self.lab, node),
            (Tool::Crash, Selected::Node(node)) => interventions::toggle_crash(self.lab, node),
            (Tool::Freeze, Selected::Node(node)) => interventions::toggle_freeze(self.lab, node),
            (Tool::Clock, Selected::Node(node)) => interventions::step_clock(self.lab, node, 500_000),
            // With *Details* open, the first press looks inside.
            _ if !was_chosen && details.is_some() => {
                details.inspect(|details| details.show(Part::Chosen));
                self.focus.set(Some(on));
            }
            _ => {
                if self.anchor(on).is_some() {
                    self.open_menu(on);
                }
            }
        }
    }

    pub(super) fn expect_long_press(self, on: Option<Hit>) {
        let Some(hit) = on else { return };
        let press = self.presses.get_value();
        let wait = std::time::Duration::from_millis(LONG_PRESS);
        set_timeout(
            move || {
                if self.presses.try_get_value() == Some(press) {
                    self.swallow.set_value(true);
                    self.doing.set(Doing::Nothing);
                    self.open_menu(selected(hit));
                }
            },
            wait,
        );
    }

    pub(crate) fn open_menu(self, on: Selected) {
        // On the first screen there is one thing to do.
        if self.lab.is_plain.get_untracked() {
            return;
        }
        self.lab.selected.set(Some(on));
        self.focus.set(Some(on));
        self.menu.set(Some(Opened { on, has_regions: false }));
    }

    pub(crate) fn has_menu(self, on: Selected) -> bool {
        self.menu.get().is_some_and(|menu| menu.on == on)
    }

    /// An element has received the focus.
    pub(crate) fn focus(self, on: Selected) {
        self.focus.set(Some(on));
        self.show(on);
    }

    /// Whether Tab reaches this element: only the one that had the focus last, or else the first node, is a tab stop.
    pub(crate) fn is_stop(self, on: Selected) -> bool {
        match self.focus.get() {
            Some(focus) => focus == on,
            None => on == Selected::Node(NodeId(1)),
        }
    }
}
