//! The preferences as radio buttons. Each takes effect at once, and is stored.

use leptos::prelude::*;

use crate::ui::prefs::{Theme, choice, choose, chosen, use_theme};

/// A preference: its name in storage, its label, an explanation, and its options, each with value and label. The first option is
/// the default, and has an empty value.
type Question = (&'static str, &'static str, &'static str, &'static [(&'static str, &'static str)]);

const QUESTIONS: [Question; 4] = [
    (
        choice::MOTION,
        "Motion",
        "Without motion, messages stand halfway until they arrive, and nothing plays by itself.",
        &[("", "Same as the system"), ("still", "None")],
    ),
    (
        choice::TEXT,
        "Text size",
        "The diagram has its own zoom buttons.",
        &[("", "Normal"), ("large", "Large"), ("largest", "Largest")],
    ),
    (
        choice::KEYS,
        "Single-letter shortcuts",
        "P, comma, full stop and U work while the diagram has the focus.",
        &[("", "On"), ("off", "Off")],
    ),
    (
        choice::WORDS,
        "Announcements",
        "What a screen reader says while a run plays.",
        &[("", "Everything important"), ("outcomes", "Outcomes only")],
    ),
];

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
    let others = QUESTIONS.map(|(name, words, about, answers)| {
        let now = chosen(name);
        let answers =
            answers.iter().map(|&(value, words)| radio(name, words, now == value, move || choose(name, value)));
        question(words, about, answers.collect_view())
    });
    view! { <div class="wishes">{question("Theme", "", themes.into_iter().collect_view())} {others.into_iter().collect_view()}</div> }
}

fn question(words: &'static str, about: &'static str, answers: impl IntoView) -> impl IntoView {
    let about = (!about.is_empty()).then(|| view! { <p class="detail">{about}</p> });
    view! {
        <fieldset>
            <legend>{words}</legend>
            {answers}
            {about}
        </fieldset>
    }
}

fn radio(name: &'static str, words: &'static str, is_chosen: bool, choose: impl Fn() + 'static) -> impl IntoView {
    view! {
        <label>
            <input type="radio" name=name checked=is_chosen on:change=move |_| choose() />
            {words}
        </label>
    }
}
