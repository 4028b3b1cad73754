//! The context menu of a node, a link or a client: everything that can be done to it, usable by keyboard alone. It opens at what
//! was clicked; on a phone, it is a bottom sheet.

mod entries;
mod position;

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_view::layout::{Point, Rect};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};

use super::lab::{Lab, Selected, use_lab};
use crate::ui::stage::placing::Placing;
use crate::ui::stage::{Gestures, Opened, focus_on};
use entries::{Entry, Part, Shown};
use position::Target;

/// The open menu, if there is one.
#[component]
pub(crate) fn Menu() -> impl IntoView {
    let gestures = expect_context::<Gestures>();
    // The menu whose rarer entries are shown.
    let more = RwSignal::new(None::<Opened>);
    let pressed = StoredValue::new(None::<Point>);
    let handle = window_event_listener(leptos::ev::pointerdown, move |event| {
        pressed.set_value(Some(Point::new(event.client_x() as f32, event.client_y() as f32)));
    });
    on_cleanup(move || handle.remove());
    move || {
        let (opened, more_of) = (gestures.menu.get(), more.get());
        if opened.is_none() {
            // The next menu begins with its likely entries.
            more.update_untracked(|more| *more = None);
        }
        opened.map(|opened| view! { <Open opened more is_more=more_of == Some(opened) pressed=pressed.get_value() /> })
    }
}

#[component]
fn Open(opened: Opened, more: RwSignal<Option<Opened>>, is_more: bool, pressed: Option<Point>) -> impl IntoView {
    let (lab, gestures, placing) = (use_lab(), expect_context::<Gestures>(), expect_context::<Placing>());
    let list = NodeRef::<Div>::new();
    let place = RwSignal::new(Rect::default());
    let close = move || {
        gestures.menu.set(None);
        focus_on(lab, opened.on);
    };
    Effect::new(move |_| {
        let Some(list) = list.get() else { return };
        // Its size is known as soon as it is on the page.
        let size = list.get_bounding_client_rect();
        let target = Target::new(gestures, &placing.now(), opened.on, in_stage(gestures, pressed));
        place.set(target.in_window(target.place(size.width() as f32, size.height() as f32)));
        focus_entry(&list, 0);
    });
    let Shown { parts, turn } = entries::shown(lab, entries::of(lab, gestures, opened), is_more);
    let turn = turn.map(|words| {
        let turn = move |_| more.set((!is_more).then_some(opened));
        view! { <button type="button" role="menuitem" tabindex="-1" on:click=turn>{words}</button> }
    });
    view! {
        <div
            class="menu"
            role="menu"
            aria-label=move || title(lab, opened.on)
            node_ref=list
            style:left=move || format!("{}px", place.get().x as i32)
            style:top=move || format!("{}px", place.get().y as i32)
            style:max-height=move || Some(place.get().height).filter(|height| *height > 0.0).map(|it| format!("{}px", it.ceil()))
            // Pressing the heading must not take the focus from the menu's entries, or keys would stop working.
            on:mousedown=move |event| event.prevent_default()
            on:keydown=move |event| {
                if key(&event, list) {
                    close();
                }
            }
            on:focusout=move |event| {
                let goes_to = event.related_target().and_then(|target| target.dyn_into::<web_sys::Node>().ok());
                let stays = list.get_untracked().is_some_and(|list| list.contains(goes_to.as_ref()));
                if !stays && goes_to.is_some() {
                    gestures.menu.set(None);
                }
            }
        >
            <p class="title" role="presentation">{move || title(lab, opened.on)}</p>
            {parts.into_iter().map(|it| part(it, close)).collect_view()}
            {turn}
            {item(entries::close(), close)}
        </div>
    }
}

/// Entries that belong together, under their heading.
fn part(it: Part, close: impl Fn() + Copy + Send + 'static) -> impl IntoView {
    let name = (!it.name.is_empty()).then_some(it.name);
    view! {
        <div class="part" role="group" aria-label=name>
            {name.map(|name| view! { <p aria-hidden="true">{name}</p> })}
            {it.entries.into_iter().map(|entry| item(entry, close)).collect_view()}
        </div>
    }
}

fn item((_, words, deed): Entry, close: impl Fn() + Send + 'static) -> impl IntoView {
    view! {
        <button
            type="button"
            role="menuitem"
            tabindex="-1"
            on:click=move |_| {
                close();
                deed();
            }
        >
            {words}
        </button>
    }
}

/// A point of the window, in pixels from the stage's corner.
fn in_stage(gestures: Gestures, point: Option<Point>) -> Option<Point> {
    let (room, _) = gestures.room();
    // The room is the window without a margin, which is the same on all sides.
    let margin = (window().inner_width().ok()?.as_f64()? as f32 - room.width) / 2.0;
    point.map(|point| point.plus(Point::new(room.x - margin, room.y - margin)))
}

fn title(lab: Lab, on: Selected) -> String {
    let frame = lab.frame.get();
    match on {
        Selected::Node(node) => {
            frame.node(node).map_or_else(|| node.to_string(), |node| format!("{}, {}", node.id, node.says))
        }
        Selected::Client(client) => {
            frame.clients.iter().find(|it| it.id == client).map_or_else(String::new, |it| it.name.clone())
        }
        Selected::Link(from, to) => frame.link(from, to).map_or_else(String::new, |link| link.name.clone()),
        Selected::Message(_) | Selected::Operation(_) => String::new(),
    }
}

/// Handles a key in the menu. Returns whether the menu must close.
fn key(event: &KeyboardEvent, list: NodeRef<Div>) -> bool {
    let Some(list) = list.get_untracked() else { return false };
    let (here, count) = focused(&list);
    // A speaker's remote goes on, whatever was clicked.
    if matches!(event.key().as_str(), "PageDown" | "PageUp") {
        return true;
    }
    event.stop_propagation();
    let next = match event.key().as_str() {
        "ArrowDown" => (here + 1) % count.max(1),
        "ArrowUp" => (here + count.max(1) - 1) % count.max(1),
        "Home" => 0,
        "End" => count.saturating_sub(1),
        // A letter goes to the next entry that begins with it.
        letter if letter.chars().count() == 1 && letter != " " => match beginning(&list, here, letter) {
            Some(entry) => entry,
            None => return false,
        },
        "Escape" | "Tab" => {
            event.prevent_default();
            return true;
        }
        _ => return false,
    };
    event.prevent_default();
    focus_entry(&list, next);
    false
}

/// The next entry after this one that begins with a letter.
fn beginning(list: &HtmlElement, here: usize, letter: &str) -> Option<usize> {
    let entries = list.query_selector_all("button").ok()?;
    let count = entries.length() as usize;
    let begins = |at: &usize| {
        let text = entries.item(*at as u32).and_then(|entry| entry.text_content()).unwrap_or_default();
        text.to_lowercase().starts_with(&letter.to_lowercase())
    };
    (1..=count).map(|step| (here + step) % count).find(begins)
}

/// The index of the focused entry, and the number of entries.
fn focused(list: &HtmlElement) -> (usize, usize) {
    let Ok(entries) = list.query_selector_all("button") else { return (0, 0) };
    let active = document().active_element();
    let here = (0..entries.length()).find(|&at| {
        entries.item(at).is_some_and(|entry| active.as_ref().is_some_and(|active| entry.is_same_node(Some(active))))
    });
    (here.unwrap_or(0) as usize, entries.length() as usize)
}

fn focus_entry(list: &HtmlElement, at: usize) {
    let entry = list.query_selector_all("button").ok().and_then(|entries| entries.item(at as u32));
    if let Some(entry) = entry.and_then(|entry| entry.dyn_into::<HtmlElement>().ok()) {
        let _ = entry.focus();
    }
}
