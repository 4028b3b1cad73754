//! The Scenarios page: the sandbox first, then featured runs with a thumbnail each, and a search across all scenarios.

mod picture;
mod search;

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::{GalleryCard, GalleryGroup, ScenarioEntry, ScenarioIndex};

use crate::ui::catalogue;
use crate::ui::fetch::FetchError;
use crate::ui::header::Header;
use crate::ui::other_pages::list_place;
use picture::{ThumbnailQueue, ThumbnailView};
use search::ScenarioSearch;

/// The scenario in which everything is allowed.
const SANDBOX_SCENARIO: &str = "own-cluster";
/// The simulated time that the sandbox's thumbnail shows.
const SANDBOX_THUMBNAIL_US: u64 = 4_000_000;

/// The Scenarios page: fetches the scenario index and shows the gallery, or a loading or error message.
#[component]
pub(crate) fn GalleryPage() -> impl IntoView {
    let index = RwSignal::new(None::<Result<Arc<ScenarioIndex>, FetchError>>);
    document().set_title("Scenarios – Netsplit");
    spawn_local(async move { index.set(Some(catalogue::fetch_index().await.map(Arc::new))) });
    view! {
        <div class="catalogue gallery">
            <Header />
            <main class="page">
                <h1>"Scenarios"</h1>
                <p class="line">"Every picture is a real run. Open one, and break it further. Or see "
                    <a href="?page=databases">"what your database does"</a> "."</p>
                {move || match index.get() {
                    None => view! { <p role="status">"Loading …"</p> }.into_any(),
                    Some(Err(error)) => view! { <GalleryFailed error /> }.into_any(),
                    Some(Ok(index)) => view! { <Gallery index /> }.into_any(),
                }}
            </main>
        </div>
    }
}

/// Shown when the list could not be fetched.
#[component]
fn GalleryFailed(error: FetchError) -> impl IntoView {
    view! {
        <section class="trouble" role="alert">
            <p>"The list of scenarios couldn’t be loaded: " {error.to_string()} "."</p>
            <p><a href="?page=explore">"Try again"</a> ", or " <a href=format!("?scenario={SANDBOX_SCENARIO}")>"open a cluster of your own"</a> "."</p>
        </section>
    }
}

/// The Scenarios page's content: the sandbox's card, the scenario search, and the groups of featured runs.
#[component]
fn Gallery(index: Arc<ScenarioIndex>) -> impl IntoView {
    let search = RwSignal::new(list_place::initial_search());
    list_place::restore_and_keep();
    let is_searching = Memo::new(move |_| !search.read().trim().is_empty());
    let pictures = ThumbnailQueue::new();
    let groups =
        index.gallery.iter().enumerate().map(|(at, group)| group_section(at, group, &index.scenarios, pictures));
    let groups = groups.collect_view();
    view! {
        <section class="card start" aria-labelledby="free">
            <ThumbnailView pictures scenario=SANDBOX_SCENARIO at_us=SANDBOX_THUMBNAIL_US />
            <div>
                <h2 id="free">"A cluster of your own"</h2>
                <p>"Five nodes and two clients. Cut links, crash nodes, skew clocks, and see what the clients get back."</p>
                <a class="go" href=format!("?scenario={SANDBOX_SCENARIO}")>"Start breaking things"</a>
            </div>
        </section>
        <ScenarioSearch search entries=index.scenarios.clone() questions=index.questions.clone() />
        // Hide rather than unmount during a search, so that the thumbnails needn't be redrawn.
        <div hidden=move || is_searching.get()>{groups}</div>
    }
}

/// A titled group of featured runs. `at` is its index on the page, and `all` lists every scenario.
fn group_section(
    at: usize,
    group: &GalleryGroup,
    all: &[ScenarioEntry],
    pictures: ThumbnailQueue,
) -> impl IntoView + use<> {
    let id = format!("group-{at}");
    let entry = |card: &GalleryCard| all.iter().find(|entry| entry.id == card.scenario);
    let cards = group.cards.iter().filter_map(|card| Some(run_card(card, entry(card)?, pictures)));
    view! {
        <section aria-labelledby=id.clone()>
            <h2 id=id.clone()>{group.title.clone()}</h2>
            <ul class="lessons">{cards.collect_view()}</ul>
        </section>
    }
}

/// A featured scenario's card in the gallery: its thumbnail, linked title and description.
fn run_card(card: &GalleryCard, entry: &ScenarioEntry, pictures: ThumbnailQueue) -> impl IntoView + use<> {
    view! {
        <li class="card">
            <ThumbnailView pictures scenario=card.scenario.clone() at_us=card.at_us />
            <h3><a href=format!("?scenario={}", entry.id)>{entry.title.clone()}</a></h3>
            <p>{card.say.clone()}</p>
        </li>
    }
}
