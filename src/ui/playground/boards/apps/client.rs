//! A client's app: what it last read, the status of its last request, and its controls. Everything it does is a request
//! to the database, which may reject it or never respond.

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::protocol::{Element, Key};
use netsplit_sim::sim::Command;
use netsplit_view::stage::apps::{AppAction, AppContent, AppKind, AppStatus, ClientApp};

use crate::ui::playground::run_state::use_run_state;

/// A client's card, which shows one of its demo apps (cart, feed, likes or wiki page) with its status and controls.
#[component]
pub(super) fn ClientCard(apps: Memo<Vec<ClientApp>>) -> impl IntoView {
    let run_state = use_run_state();
    let chosen = RwSignal::new(None::<Key>);
    let app = Memo::new(move |_| {
        let (apps, chosen) = (apps.read(), chosen.get());
        apps.iter().find(|app| Some(&app.key) == chosen.as_ref()).or(apps.first()).cloned()
    });
    let act = Callback::new(move |action: AppAction| {
        if let Some(app) = app.get_untracked() {
            let operation = app.operation(action);
            run_state.apply(&Command::Invoke { client: app.client, operation, contact: None });
        }
    });
    let kinds = Memo::new(move |_| apps.read().iter().map(|app| (app.key.clone(), app.kind)).collect::<Vec<_>>());
    let kind = Memo::new(move |_| app.read().as_ref().map(|app| app.kind));
    let owner = Memo::new(move |_| app.read().as_ref().map(|app| format!("{}’s ", app.name)).unwrap_or_default());
    let title = move || owner.get() + kind.get().map_or("", AppKind::word);
    let choose = move |word: String| {
        let found = kinds.read_untracked().iter().find(|(_, kind)| kind.word() == word).map(|(key, _)| key.clone());
        chosen.set(found);
    };
    let word = move || match kinds.get().as_slice() {
        [] => ().into_any(),
        [(_, only)] => only.word().into_any(),
        several => app_select(several, kind, Callback::new(choose)).into_any(),
    };
    let may = Signal::derive(move || run_state.allows(Tool::Write));
    // Render the content only when it changes: a finger may be on a button.
    let read = Memo::new(move |_| app.read().as_ref().map(|app| (app.kind, app.content.clone())));
    let body = move || read.get().map(|(kind, read)| read_result_view(kind, &read, act, may));
    let foot = move || kind.get().map(|kind| app_controls(kind, app, act, may));
    view! {
        <section class="app client-app" aria-label=title>
            <header>
                <h3>{owner} {word} <small>"as last read"</small></h3>
                <button
                    type="button"
                    class="link"
                    disabled=move || !run_state.allows(Tool::Read)
                    on:click=move |_| act.run(AppAction::Refresh)
                >
                    "Refresh"
                </button>
            </header>
            <div class="content">
                {body}
                <div class="app-controls">{foot}</div>
            </div>
            <p class=move || format!("status {}", status(&app.read()).0)>{move || status(&app.read()).1}</p>
        </section>
    }
}

/// A drop-down that switches between a client's demo apps. `choose` gets the chosen app's name.
fn app_select(
    kinds: &[(Key, AppKind)],
    shown: Memo<Option<AppKind>>,
    choose: Callback<String>,
) -> impl IntoView + use<> {
    let options = kinds.iter().map(|(_, kind)| {
        let kind = *kind;
        view! { <option value=kind.word() selected=move || shown.get() == Some(kind)>{kind.word()}</option> }
    });
    view! {
        <select aria-label="App" on:change=move |event| choose.run(event_target_value(&event))>
            {options.collect_view()}
        </select>
    }
}

/// The CSS class and text for the status of an app's last request.
fn status(app: &Option<ClientApp>) -> (&'static str, String) {
    match app.as_ref().map(|app| app.status.clone()) {
        None | Some(AppStatus::Idle) => ("idle", "No requests yet".to_owned()),
        Some(AppStatus::Pending(words)) => ("waits", words),
        Some(AppStatus::Acknowledged(words)) => ("ok", words),
        Some(AppStatus::Rejected(words)) => ("failed", words),
        Some(AppStatus::Unknown(words)) => ("unknown", words),
    }
}

/// Renders what a client's demo app read last. `act` performs a user's action, and `may` says whether writes are
/// allowed.
fn read_result_view(kind: AppKind, read: &AppContent, act: Callback<AppAction>, may: Signal<bool>) -> AnyView {
    match (read, kind) {
        (AppContent::NotRead, _) => view! { <p class="none">"Not read yet"</p> }.into_any(),
        (AppContent::Siblings(all), _) => {
            let versions = all.iter().map(|one| view! { <li>{one.clone()}</li> });
            view! { <p class="none">{all.len()} " conflicting versions"</p> <ul>{versions.collect_view()}</ul> }
                .into_any()
        }
        (AppContent::Single(items), AppKind::Cart) if items.is_empty() => {
            view! { <p class="none">"Empty"</p> }.into_any()
        }
        (AppContent::Single(items), AppKind::Cart) => {
            let items = items.iter().cloned().map(|item| cart_item(item, act, may));
            view! { <ul class="things">{items.collect_view()}</ul> }.into_any()
        }
        (AppContent::Single(items), AppKind::Feed) if items.is_empty() => {
            view! { <p class="none">"No posts"</p> }.into_any()
        }
        (AppContent::Single(items), AppKind::Feed) => {
            let posts = items.iter().rev().map(|post| view! { <li>{element_text(post)}</li> });
            view! { <ul class="posts">{posts.collect_view()}</ul> }.into_any()
        }
        (AppContent::Single(items), AppKind::Likes) => {
            let likes = items.first().map_or_else(|| "0".to_owned(), element_text);
            view! { <p class="likes"><span class="heart" aria-hidden="true">"♥"</span> {likes}</p> }.into_any()
        }
        (AppContent::Single(items), AppKind::Page) => {
            let text = items.iter().map(element_text).collect::<Vec<_>>().join(", ");
            view! { <p class="wiki">{if text.is_empty() { "An empty page".to_owned() } else { text }}</p> }.into_any()
        }
    }
}

/// A list element as display text, without quotes.
fn element_text(element: &Element) -> String {
    element.to_string().trim_matches('"').to_owned()
}

/// An item in the demo shopping cart, with a button that removes it through `act` and is enabled while `may` holds.
fn cart_item(item: Element, act: Callback<AppAction>, may: Signal<bool>) -> impl IntoView {
    let name = element_text(&item);
    let label = format!("Remove {name}");
    view! {
        <li>
            {name}
            <button
                type="button"
                aria-label=label
                disabled=move || !may.get()
                on:click=move |_| act.run(AppAction::RemoveItem(item.clone()))
            >
                "×"
            </button>
        </li>
    }
}

/// The controls with which a demo app writes: add an item, like, save or post. They call `act`, and are enabled while
/// `may` holds.
fn app_controls(kind: AppKind, app: Memo<Option<ClientApp>>, act: Callback<AppAction>, may: Signal<bool>) -> AnyView {
    let is_off = move || !may.get();
    match kind {
        AppKind::Cart => {
            let offer = Memo::new(move |_| app.read().as_ref().and_then(ClientApp::suggested_item));
            let put = move |_| {
                if let Some(thing) = offer.get_untracked() {
                    act.run(AppAction::AddItem(thing.to_owned()));
                }
            };
            view! {
                <Show when=move || offer.get().is_some()>
                    <button type="button" class="go quiet" disabled=is_off on:click=put>
                        "Add " {move || offer.get()}
                    </button>
                </Show>
            }
            .into_any()
        }
        AppKind::Likes => view! {
            <button type="button" class="go quiet" disabled=is_off on:click=move |_| act.run(AppAction::Like)>"Like"</button>
        }
        .into_any(),
        AppKind::Page => text_form(("Rewrite the page", "Save"), act, may).into_any(),
        AppKind::Feed => text_form(("Say something", "Post"), act, may).into_any(),
    }
}

/// A text field with a button that posts its text through `act`, and is enabled while `may` holds.
fn text_form(
    (label, button): (&'static str, &'static str),
    act: Callback<AppAction>,
    may: Signal<bool>,
) -> impl IntoView {
    let text = RwSignal::new(String::new());
    // Handle the button's click, which Enter triggers too, and not the form's submission: a sandboxed frame may forbid forms.
    let say = move |event: leptos::ev::MouseEvent| {
        event.prevent_default();
        let words = text.get_untracked().trim().to_owned();
        if !words.is_empty() {
            act.run(AppAction::Post(words));
            text.set(String::new());
        }
    };
    view! {
        <form>
            <input
                type="text"
                maxlength="60"
                placeholder=label
                aria-label=label
                prop:value=text
                on:input=move |event| text.set(event_target_value(&event))
            />
            <button type="submit" class="go quiet" disabled=move || !may.get() on:click=say>{button}</button>
        </form>
    }
}
