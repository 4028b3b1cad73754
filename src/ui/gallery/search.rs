//! The search through all scenarios: a field, how many were found, and a list of them.

use leptos::html::Input;
use leptos::prelude::*;
use netsplit_session::lesson::{CommonQuestion, ScenarioEntry};
use netsplit_view::story::url_for;

/// A search field bound to `search`, with lists of the scenarios and common questions that match it.
#[component]
pub(super) fn ScenarioSearch(
    search: RwSignal<String>,
    entries: Vec<ScenarioEntry>,
    questions: Vec<CommonQuestion>,
) -> impl IntoView {
    let field = NodeRef::<Input>::new();
    let count = entries.len();
    let found = Memo::new(move |_| {
        let search = search.read();
        let is_found = |entry: &&ScenarioEntry| !search.trim().is_empty() && entry.has_words(&search);
        entries.iter().filter(is_found).cloned().collect::<Vec<ScenarioEntry>>()
    });
    // Those that share most words come first.
    let asked = Memo::new(move |_| {
        let search = search.read();
        let mut alike: Vec<(usize, CommonQuestion)> =
            questions.iter().map(|it| (it.match_score(&search), it.clone())).collect();
        alike.retain(|(likeness, _)| *likeness > 0);
        netsplit_sim::base::sort_by_key(&mut alike, |(likeness, _)| std::cmp::Reverse(*likeness));
        alike.into_iter().take(4).map(|(_, it)| it).collect::<Vec<CommonQuestion>>()
    });
    let said = move || match (search.read().trim(), found.read().len()) {
        ("", _) => String::new(),
        (_, 0) if !asked.read().is_empty() => String::new(),
        (words, 0) => format!("Nothing found for “{words}”."),
        (_, 1) => "1 run found.".to_owned(),
        (_, several) => format!("{several} runs found."),
    };
    let clear = move |_| {
        search.set(String::new());
        // The button is gone then, and the focus would be lost with it.
        if let Some(field) = field.get_untracked() {
            let _ = field.focus();
        }
    };
    let item = |entry: ScenarioEntry| {
        view! { <li><a href=format!("?scenario={}", entry.id)>{entry.title}</a><p>{entry.summary}</p></li> }
    };
    view! {
        <section class="search" role="search">
            <label for="search">{format!("Search all {count} runs")}</label>
            <input
                node_ref=field
                id="search"
                type="search"
                autocomplete="off"
                placeholder="clock, lost write, cart …"
                prop:value=search
                on:input=move |event| search.set(event_target_value(&event))
            />
            <p role="status">{said}</p>
            <button type="button" class="link" hidden=move || search.read().trim().is_empty() on:click=clear>
                "Back to the chosen runs"
            </button>
            <ul class="found">{move || {
                let item = |it: CommonQuestion| view! { <li><a href=url_for(&it.open)>{it.ask}</a></li> };
                asked.get().into_iter().map(item).collect_view()
            }}</ul>
            <ul class="found">{move || found.get().into_iter().map(item).collect_view()}</ul>
        </section>
    }
}
