//! The page "Explore": the free run first, then chosen runs with a picture each, and a search through all the others.

mod picture;
mod search;

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::{Card, Entry, Group, Index};

use crate::ui::catalogue;
use crate::ui::fetch::FetchError;
use crate::ui::header::ListHeader;
use picture::{Picture, Pictures};
use search::Found;

/// The run in which everything is allowed, and the moment that its picture shows.
const FREE: &str = "own-cluster";
const FREE_AT: u64 = 4_000_000;

#[component]
pub(crate) fn GalleryPage() -> impl IntoView {
    let index = RwSignal::new(None::<Result<Arc<Index>, FetchError>>);
    document().set_title("Explore – Netsplit");
    spawn_local(async move { index.set(Some(catalogue::index().await.map(Arc::new))) });
    view! {
        <div class="catalogue gallery">
            <ListHeader here="?page=explore" />
            <main class="page">
                <h1>"Explore"</h1>
                <p class="line">"Every picture is a real run. Open one, and break it further. Or see "
                    <a href="?page=databases">"what your database does"</a> "."</p>
                {move || match index.get() {
                    None => view! { <p role="status">"Loading …"</p> }.into_any(),
                    Some(Err(error)) => view! { <Failed error /> }.into_any(),
                    Some(Ok(index)) => view! { <Runs index /> }.into_any(),
                }}
            </main>
        </div>
    }
}

/// Shown when the list could not be fetched.
#[component]
fn Failed(error: FetchError) -> impl IntoView {
    view! {
        <section class="trouble" role="alert">
            <p>"The list of runs did not come: " {error.to_string()} "."</p>
            <p><a href="?page=explore">"Try again"</a> ", or " <a href=format!("?scenario={FREE}")>"open a cluster of your own"</a> "."</p>
        </section>
    }
}

#[component]
fn Runs(index: Arc<Index>) -> impl IntoView {
    let search = RwSignal::new(String::new());
    let is_searching = Memo::new(move |_| !search.read().trim().is_empty());
    let pictures = Pictures::new();
    let groups = index.gallery.iter().enumerate().map(|(at, group)| shelf(at, group, &index.scenarios, pictures));
    let groups = groups.collect_view();
    view! {
        <section class="card start" aria-labelledby="free">
            <Picture pictures scenario=FREE at_us=FREE_AT />
            <div>
                <h2 id="free">"A cluster of your own"</h2>
                <p>"Five servers, two people, and every tool. Cut wires, crash servers, turn clocks, and see what people are told."</p>
                <a class="go" href=format!("?scenario={FREE}")>"Start breaking things"</a>
            </div>
        </section>
        <Found search entries=index.scenarios.clone() questions=index.questions.clone() />
        // It stays when somebody searches, so that its pictures need not be drawn again.
        <div hidden=move || is_searching.get()>{groups}</div>
    }
}

/// A group of chosen runs.
fn shelf(at: usize, group: &Group, all: &[Entry], pictures: Pictures) -> impl IntoView + use<> {
    let id = format!("group-{at}");
    let entry = |card: &Card| all.iter().find(|entry| entry.id == card.scenario);
    let cards = group.cards.iter().filter_map(|card| Some(run(card, entry(card)?, pictures)));
    view! {
        <section aria-labelledby=id.clone()>
            <h2 id=id.clone()>{group.title.clone()}</h2>
            <ul class="lessons">{cards.collect_view()}</ul>
        </section>
    }
}

fn run(card: &Card, entry: &Entry, pictures: Pictures) -> impl IntoView + use<> {
    view! {
        <li class="card">
            <Picture pictures scenario=card.scenario.clone() at_us=card.at_us />
            <h3><a href=format!("?scenario={}", entry.id)>{entry.title.clone()}</a></h3>
            <p>{card.say.clone()}</p>
        </li>
    }
}
