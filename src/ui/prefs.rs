//! User preferences: theme, motion, text size, single-letter shortcuts, screen reader announcements. They are kept in local
//! storage; without it, they last until the page is closed. All but the theme live in attributes of the root element and nowhere
//! else, so that styles and code read the same values.

use std::sync::atomic::{AtomicBool, Ordering};

use leptos::prelude::*;
use web_sys::Storage;

use super::{canvas_colours, text_size};

/// The prefix of all keys in storage, with its version.
const KEY: &str = "netsplit.v1";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Theme {
    /// Follows the system setting.
    #[default]
    System,
    Light,
    Dark,
    /// For a pale picture on a wall.
    Projector,
    /// Black, white and a few strong colours.
    Contrast,
}

impl Theme {
    /// All themes by their names in storage and in addresses.
    pub(crate) const ALL: [(&'static str, Theme); 5] = [
        ("auto", Theme::System),
        ("light", Theme::Light),
        ("dark", Theme::Dark),
        ("projector", Theme::Projector),
        ("contrast", Theme::Contrast),
    ];

    /// The theme's name in storage and in addresses.
    pub(crate) fn name(self) -> &'static str {
        Self::ALL.iter().find(|(_, theme)| *theme == self).map_or("auto", |(name, _)| name)
    }

    pub(crate) fn named(name: &str) -> Theme {
        Self::ALL
            .iter()
            .find(|(other, _)| other.eq_ignore_ascii_case(name.trim()))
            .map_or(Theme::System, |(_, theme)| *theme)
    }
}

pub(crate) fn use_theme() -> RwSignal<Theme> {
    use_context::<RwSignal<Theme>>().unwrap_or_else(|| RwSignal::new(Theme::System))
}

/// Provides the theme as context, applies it, and stores the user's changes. A theme in the address takes precedence over the
/// stored one. In a frame, the page around it may change the theme, and nothing is stored.
pub(crate) fn provide_theme(asked: Option<&str>, is_scene: bool) {
    let kept = read("theme");
    let theme = RwSignal::new(Theme::named(asked.or(kept.as_deref()).unwrap_or("auto")));
    provide_context(theme);
    Effect::new(move |before: Option<Theme>| {
        let theme = theme.get();
        if let Some(root) = document().document_element() {
            let _ = match theme {
                Theme::System => root.remove_attribute("data-theme"),
                theme => root.set_attribute("data-theme", theme.name()),
            };
        }
        if before.is_some_and(|before| before != theme) && !is_scene {
            write("theme", theme.name());
        }
        theme
    });
}

/// Paper is white, whatever the theme on the screen is.
pub(crate) fn print_light() {
    let theme = use_theme();
    let _ = window_event_listener(leptos::ev::beforeprint, |_| mark("theme", Theme::Light.name()));
    let _ = window_event_listener(leptos::ev::afterprint, move |_| theme.notify());
}

/// The preferences besides the theme, by their names in storage. On the root element, each is the attribute `data-…`.
pub(crate) mod choice {
    /// Motion: follows the system setting, or `still`.
    pub(crate) const MOTION: &str = "motion";
    /// Text size: default, `large` or `largest`.
    pub(crate) const TEXT: &str = "text";
    /// Single-letter shortcuts while the diagram has the focus, or `off` (WCAG 2.1.4).
    pub(crate) const KEYS: &str = "keys";
    /// Announcements to screen readers: everything important, or `outcomes` only.
    pub(crate) const WORDS: &str = "words";

    pub(crate) const ALL: [&str; 4] = [MOTION, TEXT, KEYS, WORDS];
}

/// Applies the stored preferences.
pub(crate) fn take_up() {
    for name in choice::ALL {
        if let Some(kept) = read(name) {
            mark(name, &kept);
        }
    }
}

/// The current value of a preference; empty for the default.
pub(crate) fn chosen(name: &str) -> String {
    let root = document().document_element();
    root.and_then(|root| root.get_attribute(&format!("data-{name}"))).unwrap_or_default()
}

/// Applies and stores a preference.
pub(crate) fn choose(name: &str, value: &str) {
    mark(name, value);
    write(name, value);
}

/// Shows motion, or none, on this page alone: as its address wishes.
pub(crate) fn show_motion(moves: bool) {
    mark(choice::MOTION, if moves { "full" } else { "still" });
}

fn mark(name: &str, value: &str) {
    let Some(root) = document().document_element() else { return };
    let set = || drop(root.set_attribute(&format!("data-{name}"), value));
    if name == choice::TEXT { text_size::resize(set) } else { set() }
}

/// Whether to show no motion, by the user's preference or the system's.
pub(crate) fn wants_still() -> bool {
    match chosen(choice::MOTION).as_str() {
        "still" => true,
        "full" => false,
        _ => canvas_colours::matches("(prefers-reduced-motion: reduce)"),
    }
}

/// A stored value. `None` also where the browser gives no access to storage, as in a frame of another site.
pub(crate) fn read(name: &str) -> Option<String> {
    storage()?.get_item(&format!("{KEY}.{name}")).ok().flatten()
}

/// Whether this page is a preview of another, which goes ahead of its reader and must leave no progress behind.
static KEEPS_NOTHING: AtomicBool = AtomicBool::new(false);

pub(crate) fn keep_nothing() {
    KEEPS_NOTHING.store(true, Ordering::Relaxed);
}

/// Stores a value. Returns whether that worked.
pub(crate) fn write(name: &str, value: &str) -> bool {
    !KEEPS_NOTHING.load(Ordering::Relaxed)
        && storage().is_some_and(|storage| storage.set_item(&format!("{KEY}.{name}"), value).is_ok())
}

/// Deletes every stored value whose name begins so.
pub(crate) fn delete_all(begins: &str) {
    let Some(storage) = storage() else { return };
    let begins = format!("{KEY}.{begins}");
    let names = (0..storage.length().unwrap_or_default()).filter_map(|at| storage.key(at).ok().flatten());
    // Deleting one renumbers the others.
    let names: Vec<String> = names.filter(|name| name.starts_with(&begins)).collect();
    names.iter().for_each(|name| drop(storage.remove_item(name)));
}

fn storage() -> Option<Storage> {
    window().local_storage().ok().flatten()
}
