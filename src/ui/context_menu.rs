//! The context menu of a node, a link or a client: everything that can be done to it, usable by keyboard alone. It opens at what
//! was clicked; on a phone, it is a bottom sheet.

mod entries;
mod position;

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_view::layout::{Point, Rect};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};

use super::run_state::{RunState, Selected, use_run_state};
use crate::ui::stage::layout_state::LayoutState;
use crate::ui::stage::{Gestures, OpenMenu, focus_on};
use entries::{MenuEntry, MenuGroup, MenuPage};
use position::MenuAnchor;

/// The context menu of a node, link or client, if one is open.
#[component]
pub(crate) fn ContextMenu() -> impl IntoView {
    let gestures = expect_context::<Gestures>();
    // The menu, if any, that has been switched to its less common entries.
    let more = RwSignal::new(None::<OpenMenu>);
    let pressed = StoredValue::new(None::<Point>);
    let handle = window_event_listener(leptos::ev::pointerdown, move |event| {
        pressed.set_value(Some(Point::new(event.client_x() as f32, event.client_y() as f32)));
    });
    on_cleanup(move || handle.remove());
    move || {
        let (opened, more_of) = (gestures.menu.get(), more.get());
        if opened.is_none() {
            // The next menu starts with its common entries again.
            more.update_untracked(|more| *more = None);
        }
        opened.map(|opened| view! { <OpenContextMenu opened more is_more=more_of == Some(opened) pressed=pressed.get_value() /> })
    }
}

/// Renders the menu `opened` near the last pointer press, `pressed`. `is_more` shows its rarer entries, and `more`
/// holds the menu that was switched to them.
#[component]
fn OpenContextMenu(
    opened: OpenMenu,
    more: RwSignal<Option<OpenMenu>>,
    is_more: bool,
    pressed: Option<Point>,
) -> impl IntoView {
    let (run_state, gestures, placing) =
        (use_run_state(), expect_context::<Gestures>(), expect_context::<LayoutState>());
    let list = NodeRef::<Div>::new();
    let place = RwSignal::new(Rect::default());
    let close = move || {
        gestures.menu.set(None);
        focus_on(run_state, opened.target);
    };
    Effect::new(move |_| {
        let Some(list) = list.get() else { return };
        // Its size is known as soon as it is on the page.
        let size = list.get_bounding_client_rect();
        let target = MenuAnchor::new(gestures, &placing.current(), opened.target, to_stage_coords(gestures, pressed));
        place.set(target.to_window_coords(target.menu_rect(size.width() as f32, size.height() as f32)));
        focus_entry(&list, 0);
    });
    let MenuPage { groups: parts, toggle_label: turn } =
        entries::visible_page(run_state, entries::groups_for(run_state, gestures, opened), is_more);
    let turn = turn.map(|words| {
        let turn = move |_| more.set((!is_more).then_some(opened));
        view! { <button type="button" role="menuitem" tabindex="-1" on:click=turn>{words}</button> }
    });
    view! {
        <div
            class="menu"
            role="menu"
            aria-label=move || title(run_state, opened.target)
            node_ref=list
            style:left=move || format!("{}px", place.get().x as i32)
            style:top=move || format!("{}px", place.get().y as i32)
            style:max-height=move || Some(place.get().height).filter(|height| *height > 0.0).map(|it| format!("{}px", it.ceil()))
            // Pressing the heading must not take the focus from the menu's entries, or keys would stop working.
            on:mousedown=move |event| event.prevent_default()
            on:keydown=move |event| {
                if handle_key(&event, list) {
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
            <p class="title" role="presentation">{move || title(run_state, opened.target)}</p>
            {parts.into_iter().map(|it| group_view(it, close)).collect_view()}
            {turn}
            {entry_view(entries::close_entry(), close)}
        </div>
    }
}

/// A group of entries under its heading.
fn group_view(it: MenuGroup, close: impl Fn() + Copy + Send + 'static) -> impl IntoView {
    let name = (!it.name.is_empty()).then_some(it.name);
    view! {
        <div class="part" role="group" aria-label=name>
            {name.map(|name| view! { <p aria-hidden="true">{name}</p> })}
            {it.entries.into_iter().map(|entry| entry_view(entry, close)).collect_view()}
        </div>
    }
}

/// A menu entry as a button that closes the menu and runs the entry's action.
fn entry_view((_, words, action): MenuEntry, close: impl Fn() + Send + 'static) -> impl IntoView {
    view! {
        <button
            type="button"
            role="menuitem"
            tabindex="-1"
            on:click=move |_| {
                close();
                action();
            }
        >
            {words}
        </button>
    }
}

/// Converts window coordinates to pixels from the top left corner of the stage (the cluster diagram).
fn to_stage_coords(gestures: Gestures, point: Option<Point>) -> Option<Point> {
    let (room, _) = gestures.window_and_stage_rects();
    // The available area is the window minus an equal margin on all sides.
    let margin = (window().inner_width().ok()?.as_f64()? as f32 - room.width) / 2.0;
    point.map(|point| point.plus(Point::new(room.x - margin, room.y - margin)))
}

/// The menu's heading: the name of the node (with its role), client or link that it is for.
fn title(run_state: RunState, on: Selected) -> String {
    let frame = run_state.frame.get();
    match on {
        Selected::Node(node) => {
            frame.node(node).map_or_else(|| node.to_string(), |node| format!("{}, {}", node.id, node.role_label))
        }
        Selected::Client(client) => {
            frame.clients.iter().find(|it| it.id == client).map_or_else(String::new, |it| it.name.clone())
        }
        Selected::Link(from, to) => frame.link(from, to).map_or_else(String::new, |link| link.accessible_name.clone()),
        Selected::Message(_) | Selected::Operation(_) => String::new(),
    }
}

/// Handles a key in the menu. Returns whether the menu must close.
fn handle_key(event: &KeyboardEvent, list: NodeRef<Div>) -> bool {
    let Some(list) = list.get_untracked() else { return false };
    let (here, count) = focused_index(&list);
    // Let a presentation remote's keys through, whatever was clicked last.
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
        letter if letter.chars().count() == 1 && letter != " " => match next_starting_with(&list, here, letter) {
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

/// The index of the next menu entry after index `here` whose label begins with `letter`, wrapping around.
fn next_starting_with(list: &HtmlElement, here: usize, letter: &str) -> Option<usize> {
    let entries = list.query_selector_all("button").ok()?;
    let count = entries.length() as usize;
    let begins = |at: &usize| {
        let text = entries.item(*at as u32).and_then(|entry| entry.text_content()).unwrap_or_default();
        text.to_lowercase().starts_with(&letter.to_lowercase())
    };
    (1..=count).map(|step| (here + step) % count).find(begins)
}

/// The index of the focused entry, and the number of entries.
fn focused_index(list: &HtmlElement) -> (usize, usize) {
    let Ok(entries) = list.query_selector_all("button") else { return (0, 0) };
    let active = document().active_element();
    let here = (0..entries.length()).find(|&at| {
        entries.item(at).is_some_and(|entry| active.as_ref().is_some_and(|active| entry.is_same_node(Some(active))))
    });
    (here.unwrap_or(0) as usize, entries.length() as usize)
}

/// Moves the keyboard focus to the menu entry at index `at`.
fn focus_entry(list: &HtmlElement, at: usize) {
    let entry = list.query_selector_all("button").ok().and_then(|entries| entries.item(at as u32));
    if let Some(entry) = entry.and_then(|entry| entry.dyn_into::<HtmlElement>().ok()) {
        let _ = entry.focus();
    }
}
