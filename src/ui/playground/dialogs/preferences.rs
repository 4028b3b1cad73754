//! The preferences as radio buttons. Each takes effect at once, and is stored.

use leptos::prelude::*;

use crate::ui::kit::prefs::{Theme, choice, preference, set_preference, use_theme};

/// A preference: its name in storage, its label, an explanation, and its options, each with value and label. The first option is
/// the default, and has an empty value.
type PreferenceSpec = (&'static str, &'static str, &'static str, &'static [(&'static str, &'static str)]);

/// The preferences besides the theme: motion, text size, single-letter shortcuts and screen reader announcements.
const PREFERENCES: [PreferenceSpec; 4] = [
    (
        choice::MOTION,
        "Motion",
        "Without motion, messages stay halfway until they arrive, and nothing plays by itself.",
        &[("", "Same as the system"), ("still", "None")],
    ),
    (
        choice::TEXT,
        "Text size",
        "To enlarge the stage, pinch it, or press + while it has the focus.",
        &[("", "Normal"), ("large", "Large"), ("largest", "Largest")],
    ),
    (
        choice::KEYS,
        "Single-letter shortcuts",
        "P, comma, period and U work while the stage or the timeline has the focus.",
        &[("", "On"), ("off", "Off")],
    ),
    (
        choice::ANNOUNCEMENTS,
        "Announcements",
        "What a screen reader says while a run plays.",
        &[("", "Everything important"), ("outcomes", "Outcomes only")],
    ),
];

/// The body of the preferences dialog: radio buttons for the theme and each other preference.
#[component]
pub(super) fn Preferences() -> impl IntoView {
    let theme = use_theme();
    let themes = [
        (Theme::System, "Same as the system"),
        (Theme::Light, "Light"),
        (Theme::Dark, "Dark"),
        (Theme::Projector, "Projector"),
        (Theme::Contrast, "High contrast"),
    ];
    let themes = themes.map(|(value, words)| {
        let is_chosen = theme.get_untracked() == value;
        radio("theme", words, is_chosen, move || theme.set(value))
    });
    let others = PREFERENCES.map(|(name, words, about, answers)| {
        let now = preference(name);
        let answers =
            answers.iter().map(|&(value, words)| radio(name, words, now == value, move || set_preference(name, value)));
        radio_group(words, about, answers.collect_view())
    });
    view! { <div class="wishes">{radio_group("Theme", "", themes.into_iter().collect_view())} {others.into_iter().collect_view()}</div> }
}

/// A fieldset of radio buttons (`answers`) with the legend `words` and the optional explanation `about`.
fn radio_group(words: &'static str, about: &'static str, answers: impl IntoView) -> impl IntoView {
    let about = (!about.is_empty()).then(|| view! { <p class="detail">{about}</p> });
    view! {
        <fieldset>
            <legend>{words}</legend>
            {answers}
            {about}
        </fieldset>
    }
}

/// A radio button labelled `words` in the group `name`, which calls `choose` when it is selected.
fn radio(name: &'static str, words: &'static str, is_chosen: bool, choose: impl Fn() + 'static) -> impl IntoView {
    view! {
        <label>
            <input type="radio" name=name checked=is_chosen on:change=move |_| choose() />
            {words}
        </label>
    }
}
