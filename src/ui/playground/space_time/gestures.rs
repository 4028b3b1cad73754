//! What the pointer and the keyboard do on a diagram. Whatever a drag does, two taps or some keys can do too.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::protocol::Edit;
use netsplit_view::space_time::editing::{Editor, Spot, Target};
use netsplit_view::space_time::layout::Picture;
use netsplit_view::space_time::{EventId, Selection, SpaceTime};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, KeyboardEvent, PointerEvent};

use super::{apply, can_edit, with_editor};
use crate::ui::kit::time_labels::format_time;
use crate::ui::playground::playback::handle_shortcut;
use crate::ui::playground::run_state::RunState;

/// How far the pointer must move for a press to become a drag, in pixels.
const DRAG_FROM: f64 = 6.0;

/// By how many steps of the time axis a key or a button moves an event.
pub(super) const NUDGE: i64 = 3;

#[derive(Clone, Copy)]
struct Press {
    target: Option<Target>,
    at: (f64, f64),
    has_moved: bool,
}

/// The gesture in progress.
#[derive(Clone, Copy)]
pub(super) struct Gestures {
    run_state: RunState,
    diagram: Memo<Arc<SpaceTime>>,
    press: StoredValue<Option<Press>>,
    /// What was tapped last, unless an edit has been made since.
    tapped: StoredValue<Option<Target>>,
    /// The edit that releasing the pointer would make.
    pub(super) draft: RwSignal<Option<Edit>>,
    /// The point that the user has selected as the start of a message.
    pub(super) source: RwSignal<Option<Spot>>,
    /// Where the keyboard is.
    pub(super) cursor: RwSignal<Option<Target>>,
    pub(super) hovered: RwSignal<Option<Target>>,
}

/// The pointer's position on the sheet, which a slide may have scaled.
fn position(event: &PointerEvent) -> Option<(f64, f64)> {
    let sheet: Element = event.current_target()?.dyn_into().ok()?;
    let rect = sheet.get_bounding_client_rect();
    let scale = f64::from(sheet.client_width()) / rect.width().max(1.0);
    Some(((f64::from(event.client_x()) - rect.left()) * scale, (f64::from(event.client_y()) - rect.top()) * scale))
}

fn target_of(event: &PointerEvent, picture: &Picture) -> Option<Target> {
    let (x, y) = position(event)?;
    picture.target_at(x, y, if event.pointer_type() == "touch" { 8.0 } else { 4.0 })
}

impl Gestures {
    pub(super) fn new(run_state: RunState, diagram: Memo<Arc<SpaceTime>>) -> Self {
        let (draft, source, cursor, hovered) = Default::default();
        Self {
            run_state,
            diagram,
            press: StoredValue::new(None),
            tapped: StoredValue::new(None),
            draft,
            source,
            cursor,
            hovered,
        }
    }

    pub(super) fn ask<T>(self, ask: impl FnOnce(Editor<'_>) -> Option<T>) -> Option<T> {
        with_editor(self.run_state, &self.diagram.get_untracked(), ask)
    }

    /// Makes an edit, if there is one and the user may.
    pub(super) fn edit(self, edit: Option<Edit>) {
        if let Some(edit) = edit.filter(|_| untrack(|| can_edit(self.run_state))) {
            self.source.set(None);
            self.tapped.set_value(None);
            apply(self.run_state, edit);
        }
    }

    pub(super) fn on_down(self, event: &PointerEvent, picture: &Picture) {
        let Some(at) = position(event).filter(|_| event.button() == 0) else { return };
        // What has been typed belongs to the event that is still selected. A finger would move the focus too late for that.
        if let Some(field) = document().active_element().and_then(|it| it.dyn_into::<HtmlInputElement>().ok()) {
            let _ = field.blur();
        }
        self.press.set_value(Some(Press { target: target_of(event, picture), at, has_moved: false }));
        self.cursor.set(None);
        if let Some(sheet) = event.current_target().and_then(|it| it.dyn_into::<Element>().ok()) {
            let _ = sheet.set_pointer_capture(event.pointer_id());
        }
    }

    pub(super) fn on_move(self, event: &PointerEvent, picture: &Picture) {
        let (Some(press), Some((x, y))) = (self.press.get_value(), position(event)) else {
            return self.hovered.set(target_of(event, picture));
        };
        if !press.has_moved && (x - press.at.0).abs().max((y - press.at.1).abs()) < DRAG_FROM {
            return;
        }
        self.press.set_value(Some(Press { has_moved: true, ..press }));
        let from = press.target.filter(|_| untrack(|| can_edit(self.run_state)));
        let draft = from.and_then(|from| self.ask(|editor| editor.drag(from, picture.spot_at(x, y))));
        if self.draft.get_untracked() != draft {
            self.draft.set(draft);
        }
    }

    pub(super) fn on_up(self) {
        let (press, draft) = (self.press.get_value(), self.draft.get_untracked());
        self.cancel();
        match press {
            Some(Press { has_moved: true, .. }) => self.edit(draft),
            Some(Press { target, .. }) => self.tap(target),
            None => {}
        }
    }

    pub(super) fn cancel(self) {
        self.press.set_value(None);
        self.draft.set(None);
    }

    /// Forgets what is selected.
    pub(super) fn clear(self) {
        self.cancel();
        self.source.set(None);
        self.run_state.selected_events.set(Selection::default());
    }

    /// Selects an event or a point. After a point, anything on another line sends a message there. After an event, only a later point
    /// does, so that two events can be compared.
    fn tap(self, target: Option<Target>) {
        let before = self.tapped.try_update_value(|tapped| std::mem::replace(tapped, target)).flatten();
        let Some(target) = target else { return self.clear() };
        let message = self.ask(|editor| match (self.source.get_untracked(), before, target) {
            (_, Some(Target::Event(EventId::Cut(_))), _) | (.., Target::Event(EventId::Cut(_))) => None,
            (Some(from), ..) => editor.send(from, editor.spot(target)?),
            (None, Some(from @ Target::Event(id)), Target::Line(to)) => {
                let (is_selected, at) =
                    (self.run_state.selected_events.get_untracked().current == Some(id), editor.spot(from)?);
                editor.send(Spot { at: at.at + editor.step(), ..at }, to).filter(|_| is_selected && at.at < to.at)
            }
            _ => None,
        });
        match target {
            _ if message.is_some() => self.edit(message),
            Target::Event(id) => self.select(id),
            Target::Line(spot)
                if untrack(|| can_edit(self.run_state)) && self.ask(|editor| editor.act_at(spot)).is_some() =>
            {
                self.source.set(Some(spot));
            }
            Target::Line(_) => self.clear(),
        }
    }

    fn select(self, id: EventId) {
        self.source.set(None);
        self.run_state.selected_events.update(|selection| {
            *selection = match selection.current == Some(id) {
                true => Selection::default(),
                false => Selection { current: Some(id), previous: selection.current, is_awaited: false },
            };
        });
    }

    pub(super) fn on_key(self, event: &KeyboardEvent, is_upright: bool) {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let key = event.key();
        // Along the time axis, and across it.
        let arrow = match key.as_str() {
            "ArrowRight" => Some((1, 0)),
            "ArrowLeft" => Some((-1, 0)),
            "ArrowDown" => Some((0, 1)),
            "ArrowUp" => Some((0, -1)),
            _ => None,
        };
        let cursor = self.cursor.get_untracked();
        let at_cursor = if let Some(Target::Event(id)) = cursor { Some(id) } else { None };
        match (arrow.map(|(x, y): (i8, i8)| if is_upright { (y, x) } else { (x, y) }), key.as_str()) {
            (Some((along @ (1 | -1), _)), _) if event.shift_key() => {
                self.edit(at_cursor.and_then(|id| self.ask(|editor| editor.nudge(id, i64::from(along) * NUDGE))));
                self.announce();
            }
            (Some((along, across)), _) => self.move_cursor(along, across),
            (_, "Enter" | " ") if cursor.is_some() => self.tap(cursor),
            (_, "Delete" | "Backspace") => {
                self.edit(at_cursor.and_then(|id| self.ask(|editor| Some(editor.removal(id)?.1))))
            }
            (_, "Escape")
                if self.source.get_untracked().is_some()
                    || self.run_state.selected_events.get_untracked().current.is_some() =>
            {
                self.clear()
            }
            (_, key) if handle_shortcut(self.run_state, key) => {}
            _ => return,
        }
        event.prevent_default();
        // A slide would also turn the page.
        event.stop_propagation();
    }

    fn move_cursor(self, along: i8, across: i8) {
        let cursor = self.cursor.get_untracked();
        let next = self.ask(|editor| {
            Some(match cursor.zip(cursor.and_then(|it| editor.spot(it))) {
                None => editor.nearest_on(Spot { node: NodeId(1), at: SimTime::ZERO }),
                Some((cursor, _)) if across == 0 => editor.next_on_line(cursor, along > 0),
                Some((_, spot)) => {
                    let slot =
                        spot.node.slot().saturating_add_signed(across.into()).min(editor.diagram.lines.len() - 1);
                    editor.nearest_on(Spot { node: NodeId::from_slot(slot), ..spot })
                }
            })
        });
        self.cursor.set(next);
        self.announce();
    }

    /// Tells screen readers what the keyboard is at.
    fn announce(self) {
        let diagram = self.diagram.get_untracked();
        let words = self.cursor.get_untracked().and_then(|cursor| match cursor {
            Target::Event(id) => diagram
                .find(id)
                .map(|at| &diagram.events[at])
                .map(|it| format!("{}: {}", format_time(it.at), it.description)),
            Target::Line(spot) => Some(format!("{}: a free point on {}.", format_time(spot.at), spot.node)),
        });
        self.run_state.main().announcement.set(words.unwrap_or_default());
    }
}
