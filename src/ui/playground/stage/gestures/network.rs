//! The commands that gestures give to the network: cutting along a stroke, and healing.

use leptos::prelude::*;
use netsplit_sim::sim::Command;
use netsplit_view::layout::Point;
use netsplit_view::stage::network_edits::cut_along;

use super::{Gestures, Hint};
use crate::ui::playground::run_state::moves::Input;
use crate::ui::playground::story::actions::resume;

impl Gestures {
    /// Cuts the links that a stroke has crossed.
    pub(super) fn cut(self, stroke: &[Point]) {
        let (frame, layout) = (self.run_state.frame.get_untracked(), self.layout_state.current());
        if self.run_state.moves_take(Input::Stroke(&layout.links_crossed_by(stroke))) {
            return self.mark_used(Hint::Cut);
        }
        // A lesson may allow the stroke without allowing partitions.
        let is_free = self.run_state.guided.allowed_tools.read_untracked().is_none();
        match cut_along(&frame, &layout, stroke, is_free) {
            Some(command) => {
                self.apply(&command);
                self.mark_used(Hint::Cut);
            }
            None => self.run_state.announcement.set("You didn’t cross a link".to_owned()),
        }
    }

    /// Applies the command for a gesture. On the home page, the run then plays on to show what follows.
    pub(in crate::ui::playground::stage) fn apply(self, command: &Command) {
        self.run_state.apply(command);
        if self.run_state.is_home.get_untracked() {
            resume(self.run_state);
        }
    }

    /// Heals the partition on a click on the handle, unless the click ends a drag.
    pub(in crate::ui::playground::stage) fn click_handle(self) {
        if self.ignores_next_click.get_value() { self.ignores_next_click.set_value(false) } else { self.heal() }
    }

    /// Heals every link.
    pub(in crate::ui::playground::stage) fn heal(self) {
        self.apply(&Command::HealAll);
    }
}
