//! The glossary: terms on the page that a newcomer may not know, with their meaning. Each term is a button; clicking or pointing
//! at it shows the meaning in a native popover, which stays open while it is being read and closes on Escape.

use std::time::Duration;

use leptos::html;
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement, PointerEvent};

use super::icon::Icon;

/// How long the popover stays open after the pointer has left the term, so that the pointer can reach it.
const LINGER: Duration = Duration::from_millis(250);

/// A glossary term as a button, with a popover that shows its meaning on hover or click.
#[component]
pub(crate) fn Term(
    #[prop(into)] word: String,
    /// Where the term is used, which makes its element id unique on the page.
    place: &'static str,
    #[prop(default = "term")] class: &'static str,
    /// The icon before the word.
    #[prop(default = None)]
    icon: Option<&'static str>,
    /// What a click does besides showing the meaning.
    #[prop(default = None)]
    on_press: Option<Callback<()>>,
    /// The meaning.
    children: Children,
) -> impl IntoView {
    let id = format!("{place}-{}", word.replace(' ', "-"));
    let (button, card) = (NodeRef::<html::Button>::new(), NodeRef::<html::Span>::new());
    // Whether the term was clicked: its popover then stays open until it is closed.
    let is_pinned = StoredValue::new(false);
    let show = move || {
        if let (Some(button), Some(card)) = (button.get_untracked(), card.get_untracked()) {
            put_below(&button, &card);
            call_method(&card, "showPopover");
        }
    };
    let leave = move |_: PointerEvent| {
        let close = move || {
            let (Some(Some(button)), Some(Some(card))) = (button.try_get_untracked(), card.try_get_untracked()) else {
                return;
            };
            let is_pointed_at = |element: &Element| element.matches(":hover").unwrap_or(false);
            if !is_pinned.get_value() && !is_pointed_at(&button) && !is_pointed_at(&card) {
                call_method(&card, "hidePopover");
            }
        };
        set_timeout(close, LINGER);
    };
    // React to a moving mouse only, not to the page scrolling under a still one.
    let point = move |event: PointerEvent| {
        let is_open = card.get_untracked().is_some_and(|card| card.matches(":popover-open").unwrap_or(false));
        if event.pointer_type() == "mouse" && !is_open {
            is_pinned.set_value(false);
            show();
        }
    };
    view! {
        <button
            type="button"
            class=class
            node_ref=button
            aria-describedby=id.clone()
            on:pointermove=point
            on:pointerleave=leave
            on:click=move |_| {
                is_pinned.set_value(true);
                show();
                if let Some(on_press) = on_press {
                    on_press.run(());
                }
            }
        >
            {icon.map(|name| view! { <Icon name /> })}
            {word.clone()}
        </button>
        <span class="meaning" popover="auto" id=id node_ref=card on:pointerleave=leave>
            <strong>{word} ": "</strong>
            {children()}
        </span>
    }
}

/// Places a popover below a button, inside the window.
fn put_below(button: &HtmlElement, card: &HtmlElement) {
    let rect = button.get_bounding_client_rect();
    let size = |length: Result<JsValue, JsValue>| length.ok().and_then(|it| it.as_f64()).unwrap_or(400.0);
    let (width, height) = (size(window().inner_width()), size(window().inner_height()));
    let style = HtmlElement::style(card);
    let left = rect.left().min(width - POPOVER_WIDTH).max(8.0);
    let _ = style.set_property("left", &format!("{left}px"));
    // Above the button if there is no room below.
    let (top, bottom) = if rect.bottom() + POPOVER_MAX_HEIGHT < height {
        (format!("{}px", rect.bottom() + 6.0), "auto".to_owned())
    } else {
        ("auto".to_owned(), format!("{}px", height - rect.top() + 6.0))
    };
    let _ = style.set_property("top", &top);
    let _ = style.set_property("bottom", &bottom);
}

/// The width of a popover including its border, in pixels.
const POPOVER_WIDTH: f64 = 300.0;
/// The height in pixels that a glossary popover needs below its term. With less room, it opens above.
const POPOVER_MAX_HEIGHT: f64 = 140.0;

/// Calls a popover's JavaScript method, such as `showPopover`, that has no Rust binding yet. In a browser without
/// popovers, only screen readers get the term's meaning.
fn call_method(card: &HtmlElement, method: &str) {
    let found = js_sys::Reflect::get(card, &method.into()).ok().and_then(|it| it.dyn_into::<js_sys::Function>().ok());
    if let Some(method) = found {
        // Throws if the popover is already open, or closed.
        let _ = method.call0(card);
    }
}
