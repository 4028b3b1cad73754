//! Moves the ends of bars, and scrolls and zooms a long history, by pointer, wheel and keyboard.

use leptos::prelude::*;
use netsplit_histories::timeline::{Axis, Edit, Outcome};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, PointerEvent, WheelEvent};

use super::sheet::Sheet;

pub(super) const KEYS: &str = "Up and Down select an operation. Left and Right move its start, or with Shift its end. Page Up and \
                               Page Down scroll, and plus and minus zoom.";

/// The share of the axis by which an arrow key moves an end.
const KEY_STEP: f64 = 0.02;

/// The times of an exercise snap to multiples of this.
const SNAP: f64 = 0.5;

#[derive(Clone, Copy, PartialEq)]
enum End {
    Start,
    Finish,
}

#[derive(Clone, Copy)]
enum Drag {
    End(usize, End),
    /// Scrolling, with the pointer's last place as a share of the axis.
    View(f64),
}

#[derive(Clone, Copy)]
pub(super) struct Gestures {
    sheet: Sheet,
    drag: StoredValue<Option<Drag>>,
}

impl Gestures {
    pub(super) fn new(sheet: Sheet) -> Self {
        Self { sheet, drag: StoredValue::new(None) }
    }

    fn axis_width(self) -> f64 {
        let (left, right) = self.sheet.picture.read_untracked().plot;
        right - left
    }

    /// Where a pointer is, as a share of the axis.
    fn share(self, client_x: i32) -> f64 {
        let picture = self.sheet.room.get_untracked().and_then(|it| it.first_element_child());
        let left =
            picture.map_or(0.0, |it| it.get_bounding_client_rect().left()) + self.sheet.picture.read_untracked().plot.0;
        (f64::from(client_x) - left) / self.axis_width()
    }

    pub(super) fn press(self, event: &PointerEvent) {
        let Some(target) = event.target().and_then(|it| it.dyn_into::<Element>().ok()).filter(|_| event.button() == 0)
        else {
            return;
        };
        let attribute = |name: &str| target.closest(&format!("[{name}]")).ok()??.get_attribute(name);
        let bar = attribute("data-bar").and_then(|it| it.parse().ok()).filter(|_| self.sheet.is_editable());
        let drag = match (bar, attribute("data-end").as_deref()) {
            (Some(bar), Some("start")) => Drag::End(bar, End::Start),
            (Some(bar), Some(_)) => Drag::End(bar, End::Finish),
            _ => Drag::View(self.share(event.client_x())),
        };
        if bar.is_some() && bar != self.sheet.selected.get_untracked() {
            self.sheet.selected.set(bar);
        }
        // Pressing the scroll bar must not start a drag.
        if target.closest("svg").is_ok_and(|it| it.is_some()) {
            self.sheet.room.get_untracked().inspect(|it| drop(it.set_pointer_capture(event.pointer_id())));
            self.sheet.is_dragging.set(matches!(drag, Drag::End(..)));
            self.drag.set_value(Some(drag));
        }
    }

    pub(super) fn drag(self, event: &PointerEvent) {
        match self.drag.get_value() {
            Some(Drag::End(bar, end)) => {
                let moment =
                    self.sheet.framing.read_untracked().scale.moment(self.share(event.client_x()).clamp(0.0, 1.0));
                self.move_end(bar, end, moment);
                if self.sheet.checks.is_quick() {
                    self.commit();
                }
            }
            Some(Drag::View(before)) => {
                let share = self.share(event.client_x());
                self.scroll(before - share);
                self.drag.set_value(Some(Drag::View(share)));
            }
            None => {}
        }
    }

    pub(super) fn release(self) {
        if let Some(Drag::End(..)) = self.drag.write_value().take() {
            self.commit();
            self.sheet.is_dragging.set(false);
        }
    }

    fn commit(self) {
        let edits = self.sheet.edits.get_untracked();
        if *self.sheet.checks.edits.read_untracked() != edits {
            self.sheet.checks.edit(edits);
        }
    }

    fn snaps(self) -> bool {
        let (from, to) = self.sheet.framing.read_untracked().scale.span();
        self.sheet.timeline.read_value().axis == Axis::Units && to - from > 6.0 * SNAP
    }

    /// Moves one end of a bar, but not past its other end.
    fn move_end(self, index: usize, end: End, moment: f64) {
        let (timeline, mut edits) = (self.sheet.timeline.read_value(), self.sheet.edits.get_untracked());
        let (original, bar) = (timeline.bars[index], timeline.bar(index, &edits));
        let moment = if self.snaps() { (moment / SNAP).round().max(0.0) * SNAP } else { moment };
        // Back at its own time, an end gets its exact place among the events of that time again.
        let or_original = |original: f64| if (moment - original).abs() < 1e-7 { original } else { moment };
        let edit = match end {
            End::Start if bar.outcome == Outcome::Unknown => {
                Edit { bar: index, start: or_original(original.start), end: original.end.max(moment) }
            }
            End::Start if moment < bar.end - 1e-7 => {
                Edit { bar: index, start: or_original(original.start), end: bar.end }
            }
            End::Finish if moment > bar.start + 1e-7 && bar.outcome != Outcome::Unknown => {
                Edit { bar: index, start: bar.start, end: or_original(original.end) }
            }
            End::Start | End::Finish => return,
        };
        edits.retain(|other| other.bar != index);
        edits.extend(((edit.start, edit.end) != (original.start, original.end)).then_some(edit));
        if *self.sheet.edits.read_untracked() != edits {
            self.sheet.edits.set(edits);
        }
    }

    fn reframe(self, by: f64, factor: f64, fixed: f64) {
        let moved = self.sheet.framing.read_untracked().moved(&self.sheet.timeline.read_value(), by, factor, fixed);
        if *self.sheet.framing.read_untracked() != moved {
            self.sheet.framing.set(moved);
        }
    }

    fn scroll(self, by: f64) {
        self.reframe(by, 1.0, 0.0);
    }

    pub(super) fn zoom(self, factor: f64, fixed: f64) {
        self.reframe(0.0, factor, fixed);
    }

    pub(super) fn wheel(self, event: &WheelEvent) {
        let Some(room) = self.sheet.room.get_untracked().filter(|_| self.sheet.framing.read_untracked().bars.is_none())
        else {
            return;
        };
        let pixels = if event.delta_mode() == 0 { 1.0 } else { 16.0 };
        let (across, down) = (event.delta_x() * pixels, event.delta_y() * pixels);
        if event.ctrl_key() || event.meta_key() {
            self.zoom(if down > 0.0 { 1.15 } else { 1.0 / 1.15 }, self.share(event.client_x()).clamp(0.0, 1.0));
        } else if down.abs() > across.abs() && room.scroll_height() > room.client_height() && !event.shift_key() {
            // There are more lanes than fit, so the wheel is for them.
            return;
        } else {
            self.scroll((across + down) / self.axis_width());
        }
        event.prevent_default();
    }

    pub(super) fn key(self, event: &KeyboardEvent) {
        let selected =
            self.sheet.selected.get_untracked().filter(|it| self.sheet.picture.read_untracked().bars.contains(it));
        let end = if event.shift_key() { End::Finish } else { End::Start };
        match (&*event.key(), selected) {
            _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return,
            ("ArrowUp", _) => self.select_next(selected, false),
            ("ArrowDown", _) => self.select_next(selected, true),
            ("ArrowLeft", Some(bar)) => self.nudge(bar, end, -1.0),
            ("ArrowRight", Some(bar)) => self.nudge(bar, end, 1.0),
            ("ArrowLeft", None) => self.scroll(-0.1),
            ("ArrowRight", None) => self.scroll(0.1),
            ("PageUp", _) if self.sheet.framing.read_untracked().bars.is_none() => self.scroll(-0.8),
            ("PageDown", _) if self.sheet.framing.read_untracked().bars.is_none() => self.scroll(0.8),
            ("+" | "=", _) => self.zoom(0.5, 0.5),
            ("-", _) => self.zoom(2.0, 0.5),
            ("Escape", Some(_)) => self.sheet.selected.set(None),
            _ => return,
        }
        event.prevent_default();
    }

    fn select_next(self, selected: Option<usize>, is_forward: bool) {
        let bars = self.sheet.picture.read_untracked().bars.clone();
        let place = bars.iter().position(|it| Some(*it) == selected);
        let next = place.map_or(0, |at| (at + if is_forward { 1 } else { bars.len() - 1 }) % bars.len());
        self.sheet.selected.set(bars.get(next).copied().filter(|_| self.sheet.is_editable()));
    }

    fn nudge(self, index: usize, end: End, direction: f64) {
        let bar = self.sheet.timeline.read_value().bar(index, &self.sheet.edits.read_untracked());
        let (now, scale) =
            (if end == End::Start { bar.start } else { bar.end }, self.sheet.framing.read_untracked().scale.clone());
        let moment =
            if self.snaps() { now + direction * SNAP } else { scale.moment(scale.share(now) + direction * KEY_STEP) };
        if (0.0..=1.0).contains(&scale.share(moment)) {
            self.move_end(index, end, moment);
            self.commit();
        }
    }
}
