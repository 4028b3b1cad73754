//! User preferences: theme, motion, text size, single-letter shortcuts, screen reader announcements. They are kept in local
//! storage; without it, they last until the page is closed. All but the theme live in attributes of the root element and nowhere
//! else, so that styles and code read the same values.

use leptos::prelude::*;
use web_sys::MediaQueryList;

use super::{canvas_colours, storage, text_size};

/// The page's colour theme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Theme {
    /// Follows the system setting.
    #[default]
    System,
    Light,
    Dark,
    /// For washed-out projectors.
    Projector,
    /// Black, white and a few strong colours.
    Contrast,
}

impl Theme {
    /// All themes, by their names in storage and in URLs.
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

    /// The theme with this name, ignoring case; the system's theme if the name is unknown.
    pub(crate) fn from_name(name: &str) -> Theme {
        Self::ALL
            .iter()
            .find(|(other, _)| other.eq_ignore_ascii_case(name.trim()))
            .map_or(Theme::System, |(_, theme)| *theme)
    }
}

/// The theme signal from the context, or a new one set to the system's theme if there is none.
pub(crate) fn use_theme() -> RwSignal<Theme> {
    use_context::<RwSignal<Theme>>().unwrap_or_else(|| RwSignal::new(Theme::System))
}

/// Provides the theme as context, applies it, and stores the user's changes. `asked`, the theme in the URL, takes
/// precedence over the stored one. In an embedded frame (`is_scene`), the host page may change the theme, and nothing
/// is stored.
pub(crate) fn provide_theme(asked: Option<&str>, is_scene: bool) {
    let kept = storage::read("theme");
    let theme = RwSignal::new(Theme::from_name(asked.or(kept.as_deref()).unwrap_or("auto")));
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
            storage::write("theme", theme.name());
        }
        theme
    });
}

/// Switches to the light theme while printing.
pub(crate) fn use_light_theme_for_print() {
    let theme = use_theme();
    let _ = window_event_listener(leptos::ev::beforeprint, |_| set_root_attribute("theme", Theme::Light.name()));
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
    pub(crate) const ANNOUNCEMENTS: &str = "words";

    pub(crate) const ALL: [&str; 4] = [MOTION, TEXT, KEYS, ANNOUNCEMENTS];
}

/// Applies the stored preferences.
pub(crate) fn apply_stored() {
    for name in choice::ALL {
        if let Some(kept) = storage::read(name) {
            set_root_attribute(name, &kept);
        }
    }
}

/// The current value of a preference; empty for the default.
pub(crate) fn preference(name: &str) -> String {
    let root = document().document_element();
    root.and_then(|root| root.get_attribute(&format!("data-{name}"))).unwrap_or_default()
}

/// Applies and stores a preference.
pub(crate) fn set_preference(name: &str, value: &str) {
    set_root_attribute(name, value);
    storage::write(name, value);
}

/// Turns motion on or off for this page only, without storing it.
pub(crate) fn override_motion(moves: bool) {
    set_root_attribute(choice::MOTION, if moves { "full" } else { "still" });
}

/// Sets the attribute `data-{name}` on the root element, where styles and code read a preference.
fn set_root_attribute(name: &str, value: &str) {
    let Some(root) = document().document_element() else { return };
    let set = || drop(root.set_attribute(&format!("data-{name}"), value));
    if name == choice::TEXT { text_size::resize(set) } else { set() }
}

/// Whether to show no motion, by the user's preference or the system's.
#[expect(clippy::disallowed_types, reason = "every frame asks, so the query is parsed once; it is no part of any run")]
pub(crate) fn prefers_reduced_motion() -> bool {
    thread_local! {
        static QUERY: Option<MediaQueryList> = canvas_colours::media_query("(prefers-reduced-motion: reduce)");
    }
    match preference(choice::MOTION).as_str() {
        "still" => true,
        "full" => false,
        _ => QUERY.with(|query| query.as_ref().is_some_and(MediaQueryList::matches)),
    }
}

/// Whether the primary pointer is a finger.
pub(crate) fn is_touch_device() -> bool {
    canvas_colours::matches_media("(pointer: coarse)")
}
