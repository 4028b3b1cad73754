//! A text box at a replica. What the user types is batched for a moment and sent as one command; text from other replicas is
//! merged in around the caret. The colour behind the letters shows at which replica they were typed. Undo takes back only what
//! was typed in this box.

use std::time::Duration;

use leptos::html::Textarea;
use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Typing;
use netsplit_sim::sim::Command;
use netsplit_view::apps::{Erased, Ink, Page, Splice, TextBox, Undo, inked, letters_before, text_box, units_before};
use netsplit_view::stage::SeenBy;
use web_sys::{InputEvent, KeyboardEvent};

use crate::ui::lab::{Lab, use_lab};

/// What is typed within this time is sent as one command.
const GATHERED: Duration = Duration::from_millis(350);

/// A text box: its replica, and what was typed but not sent yet.
#[derive(Clone, Copy)]
struct Desk {
    lab: Lab,
    page: StoredValue<Page>,
    node: RwSignal<NodeId>,
    held: Memo<Option<TextBox>>,
    /// The replica's text as shown, computed once per change.
    text: Memo<String>,
    area: NodeRef<Textarea>,
    /// Set while typed text is pending: the replica's text when typing began, and the field's text by now.
    typed: RwSignal<Option<(String, String)>>,
    /// Whether an input method (IME) is composing a letter. Its intermediate text is not sent.
    composes: StoredValue<bool>,
    /// The history of what was typed in this box, for undo and redo.
    undo: StoredValue<Undo>,
    /// The pending timeout that sends the batch.
    due: StoredValue<Option<TimeoutHandle>>,
    /// How many frames after its arrival a long text is shown. It differs between boxes.
    turn: usize,
    /// Whether a long text has arrived and is not shown yet.
    waits: RwSignal<bool>,
}

/// The text box, with a choice of its replica.
#[component]
pub(super) fn TextCard(
    page: Page,
    node: NodeId,
    /// The box's position among the boxes, from 0.
    place: usize,
) -> impl IntoView {
    let replicas = page.replicas.clone();
    let desk = Desk::at(use_lab(), page, node, place);
    let Desk { lab, node, held, area, composes, waits, .. } = desk;
    let closed = move || held.read().as_ref().and_then(|held| held.closed.clone());
    let is_closed = move || closed().is_some() || held.read().is_none() || !lab.allows(Tool::Write);
    let open = move || held.read().as_ref().and_then(|held| held.open.clone());
    let name = move || format!("Text at {}", node.get());
    let lost = lost(lab, node);
    let says = move || {
        let hidden = held.read().is_none().then(|| "hidden in this view".to_owned());
        let coming = waits.get().then(|| "more letters are arriving …".to_owned());
        lost.get().or_else(closed).or(hidden).or(coming).or_else(open).unwrap_or_else(|| count(held.read().as_ref()))
    };
    let choose = move |chosen: String| {
        desk.say();
        let found = desk.page.with_value(|page| page.replicas.iter().copied().find(|it| it.to_string() == chosen));
        if let Some(found) = found {
            node.set(found);
        }
    };
    let options = replicas.into_iter().map(|it| {
        view! { <option value=it.to_string() selected=move || node.get() == it>{it.to_string()}</option> }
    });
    view! {
        <section class=move || format!("app text-app node-{}", node.get().0) aria-label=name>
            <header>
                <label>
                    "Text at "
                    <select
                        prop:value=move || node.get().to_string()
                        on:change=move |event| choose(event_target_value(&event))
                    >
                        {options.collect_view()}
                    </select>
                </label>
                <span class="says" class:open=move || open().is_some() || lost.read().is_some()>{says}</span>
            </header>
            <div class="paper" class:long=move || desk.is_long()>
                {move || desk.ink().map(|ink| view! { <div class="ink" aria-hidden="true">{written(&ink)}</div> })}
                <textarea
                    node_ref=area
                    aria-label=name
                    spellcheck="false"
                    autocomplete="off"
                    readonly=is_closed
                    on:input=move |_| desk.typed()
                    on:beforeinput=move |event| desk.by_menu(&event)
                    on:keydown=move |event| desk.key(&event)
                    on:compositionstart=move |_| composes.set_value(true)
                    on:compositionend=move |_| desk.composed()
                    on:blur=move |_| desk.say()
                ></textarea>
            </div>
        </section>
    }
}

/// Letters that were typed at a server whose disk was erased before a majority stored them: the field does not contain them any
/// more.
fn lost(lab: Lab, node: RwSignal<NodeId>) -> Memo<Option<String>> {
    let wipe = Memo::new(move |_| {
        lab.frame.track();
        lab.read(|playback| Erased::since(playback.session(), node.get())).flatten()
    });
    let erased = Memo::new(move |_| {
        let (wipe, node) = (wipe.get()?, node.get());
        lab.read(|playback| Erased::by(playback.session(), wipe, node)).flatten()
    });
    Memo::new(move |_| {
        lab.frame.track();
        let (erased, seen_by) = (erased.get()?, lab.seen_by.get());
        let is_known = seen_by == SeenBy::Observer;
        lab.read(|playback| erased.words(playback.session().cluster())).flatten().filter(|_| is_known)
    })
}

/// Runs a callback this many animation frames later.
fn after_frames(frames: usize, then: impl FnOnce() + 'static) {
    request_animation_frame(move || match frames {
        0 | 1 => then(),
        more => after_frames(more - 1, then),
    });
}

fn count(held: Option<&TextBox>) -> String {
    match held.map_or(0, TextBox::letters) {
        1 => "1 letter".to_owned(),
        letters => format!("{letters} letters"),
    }
}

/// The letters on the colours of the replicas where they were typed. The zero-width space at the end gives a final line break a
/// line of its own, as in a text area.
fn written(ink: &[Ink]) -> impl IntoView + use<> {
    let pieces = ink.iter().map(|ink| {
        let class = format!("node-{}{}", ink.by.0, if ink.is_open { " open" } else { "" });
        view! { <span class=class>{ink.letters.clone()}</span> }
    });
    view! { {pieces.collect_view()} "\u{200b}" }
}

impl Desk {
    /// A text box at `node`, which from now on shows what that replica holds.
    fn at(lab: Lab, page: Page, node: NodeId, place: usize) -> Self {
        let node = RwSignal::new(node);
        let key = page.key.clone();
        let held = Memo::new(move |_| {
            lab.frame.track();
            let (node, seen_by) = (node.get(), lab.seen_by.get());
            lab.read(|playback| text_box(playback.session().cluster(), &key, node, seen_by)).flatten()
        });
        let text = Memo::new(move |_| held.read().as_ref().map(TextBox::shown).unwrap_or_default());
        let (typed, area, page) = (RwSignal::new(None), NodeRef::<Textarea>::new(), StoredValue::new(page));
        let (composes, due, waits) = (StoredValue::new(false), StoredValue::new(None), RwSignal::new(false));
        let undo = StoredValue::new(Undo::default());
        let desk = Self { lab, page, node, held, text, area, typed, composes, undo, due, turn: place + 1, waits };
        Effect::new(move |_| {
            desk.text.track();
            if untrack(|| desk.is_long()) { desk.show_soon() } else { desk.show() }
        });
        on_cleanup(move || {
            if let Some(due) = desk.due.try_get_value().flatten() {
                due.clear();
            }
        });
        desk
    }

    /// The field's text by the replica where it was typed; `None` for a long text.
    fn ink(self) -> Option<Vec<Ink>> {
        let held = self.held.read().as_ref().map_or_else(|| Some(Vec::new()), TextBox::ink)?;
        let own = self.typed.with(|typed| {
            let (_, now) = typed.as_ref()?;
            Splice::between(&self.text.read(), now)
        });
        Some(own.map_or_else(
            || held.clone(),
            |own| {
                let is_open = self.held.read().as_ref().is_some_and(|held| held.stored.is_some());
                inked(&held, &own, self.node.get(), is_open)
            },
        ))
    }

    fn is_long(self) -> bool {
        self.held.read().as_ref().is_some_and(TextBox::is_long)
    }

    /// Shows a long text in an animation frame of its own: its layout takes as long as a frame, and so do the event that brought
    /// it and the other box. Until then, the box says that letters are coming in.
    fn show_soon(self) {
        if !self.waits.get_untracked() {
            self.waits.set(true);
            after_frames(self.turn, move || {
                // The box may have been unmounted meanwhile.
                if self.waits.try_set(false).is_none() {
                    untrack(|| self.show());
                }
            });
        }
    }

    /// Shows what the replica holds, unless typed text is pending: that is sent first. The caret stays at its letter.
    fn show(self) {
        let text = self.text.get();
        let Some(area) = self.area.get() else { return };
        let is_typing = self.typed.with_untracked(Option::is_some) || self.composes.get_value();
        let before = area.value();
        if is_typing || before == text {
            return;
        }
        let carets = [area.selection_start(), area.selection_end()].map(|place| place.ok().flatten().unwrap_or(0));
        area.set_value(&text);
        self.undo.update_value(|undo| undo.came(&text));
        if let Some(change) = Splice::between(&before, &text) {
            let [start, end] = carets.map(|units| units_before(&text, change.moves(letters_before(&before, units))));
            // Fails only if the field is about to be removed.
            let _ = area.set_selection_range(start, end);
        }
    }

    /// The field's text has changed.
    fn typed(self) {
        let Some(area) = self.area.get_untracked() else { return };
        let text = self.text.get_untracked();
        let now = area.value();
        if !self.composes.get_value() {
            let caret = area.selection_end().ok().flatten().unwrap_or(u32::MAX);
            self.undo.update_value(|undo| undo.typed(&now, letters_before(&now, caret)));
        }
        self.typed.update(|typed| {
            let base = typed.take().map_or(text, |(base, _)| base);
            *typed = Some((base, now));
        });
        if self.due.with_value(Option::is_none) {
            self.due.set_value(set_timeout_with_handle(move || self.say_in_time(), GATHERED).ok());
        }
    }

    /// Handles the usual shortcuts for undo and redo.
    fn key(self, event: &KeyboardEvent) {
        let is_command = (event.ctrl_key() || event.meta_key()) && !event.alt_key();
        match event.key().to_lowercase().as_str() {
            "z" if is_command => self.turn(event, !event.shift_key()),
            "y" if is_command => self.turn(event, false),
            _ => {}
        }
    }

    /// Handles undo and redo from the browser's menu.
    fn by_menu(self, event: &InputEvent) {
        match event.input_type().as_str() {
            "historyUndo" => self.turn(event, true),
            "historyRedo" => self.turn(event, false),
            _ => {}
        }
    }

    /// Undoes what was typed here last, or redoes it. The browser's own undo would take back what was typed last in any box.
    fn turn(self, event: &web_sys::Event, is_back: bool) {
        event.prevent_default();
        let Some(area) = self.area.get_untracked().filter(|area| !area.read_only() && !self.composes.get_value())
        else {
            return;
        };
        let undone = self.undo.try_update_value(|undo| if is_back { undo.back() } else { undo.forth() }).flatten();
        if let Some(undone) = undone {
            area.set_value(&undone.text);
            let caret = units_before(&undone.text, undone.caret);
            // Fails only if the field is about to be removed.
            let _ = area.set_selection_range(caret, caret);
            self.typed();
        }
    }

    fn composed(self) {
        self.composes.set_value(false);
        self.typed();
    }

    fn say_in_time(self) {
        self.due.set_value(None);
        if self.composes.get_value() {
            self.due.set_value(set_timeout_with_handle(move || self.say_in_time(), GATHERED).ok());
        } else {
            self.say();
        }
    }

    /// Sends what was typed as commands, at the position that it has in the replica's text by now.
    fn say(self) {
        if self.composes.get_value() {
            return;
        }
        if let Some(due) = self.due.try_update_value(Option::take).flatten() {
            due.clear();
        }
        let (Some((base, now)), Some(area)) =
            (self.typed.try_update_untracked(Option::take).flatten(), self.area.get_untracked())
        else {
            return;
        };
        let caret = area.selection_end().ok().flatten().unwrap_or(u32::MAX);
        let held = self.text.get_untracked();
        let change = Splice::typed(&base, &now, letters_before(&now, caret));
        if let Some(change) = change {
            let change = match Splice::between(&base, &held) {
                Some(other) => change.after(&other),
                None => change,
            };
            let key = self.page.with_value(|page| page.key.clone());
            // Pasted text may be longer than one command allows.
            for Splice { at, remove, insert } in change.pieces(Typing::LETTERS_MAX) {
                let typing = Typing { key: key.clone(), at, remove, insert };
                self.lab.act(&Command::Type { node: self.node.get_untracked(), typing });
            }
        }
        self.typed.notify();
        untrack(|| self.show());
    }
}
