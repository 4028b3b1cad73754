//! The Scenarios page: for each subject, a few runs with a thumbnail each, and a fold with the rest.

mod more;

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::scenario_subjects::{Subject, by_subject, load_by_subject};
use netsplit_load::LoadScenario;
use netsplit_load_view::load::Topic;
use netsplit_session::lesson::{GalleryCard, GalleryGroup, ScenarioIndex};
use netsplit_session::session::Session;
use netsplit_sim::base::SimTime;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;
use netsplit_view::stage::thumbnail::Thumbnail;

use self::more::Item;
use crate::ui::kit::catalogue;
use crate::ui::kit::fetch::FetchError;
use crate::ui::kit::header::Header;
use crate::ui::kit::time_slice::TimeSlice;
use crate::ui::pages::lesson_tabs::LessonTabs;
use crate::ui::pages::list_place;
use crate::ui::pages::load::source;
use crate::ui::pages::search::{Search, SearchField, SearchResults};
use crate::ui::pages::thumbnails::{Picture, ThumbnailQueue};

/// The scenario in which everything is allowed.
const SANDBOX_SCENARIO: &str = "own-cluster";
/// How many events a thumbnail's simulation runs before it checks whether to yield to the browser.
const EVENTS_PER_CHECK: u64 = 500;

/// The Scenarios page: fetches the scenario index and shows the gallery, or a loading or error message.
#[component]
pub(crate) fn GalleryPage() -> impl IntoView {
    let index = RwSignal::new(None::<Result<(Arc<ScenarioIndex>, Vec<LoadScenario>), FetchError>>);
    let search = Search::new();
    let thumbnails = ThumbnailQueue::new(search);
    document().set_title("Scenarios – Netsplit");
    spawn_local(async move {
        // A page that an author has built may have no load scenarios.
        let under_load = source::fetch_all().await.unwrap_or_default();
        index.set(Some(catalogue::fetch_index().await.map(|index| (Arc::new(index), under_load))));
    });
    view! {
        <div class="gallery">
            <Header />
            <main class="list-page course">
                <div class="course-head">
                    <div>
                        <h1>"Scenarios"</h1>
                        <p>"Every picture is a real run. Open one and break it further, or see "
                            <a href="?page=databases">"what your database does"</a> "."</p>
                    </div>
                    <LessonTabs />
                    <a class="go quiet" href=format!("?scenario={SANDBOX_SCENARIO}")>"A cluster of your own"</a>
                    <SearchField search examples="failover, clock, cart" />
                </div>
                <SearchResults search />
                {move || match index.get() {
                    None => view! { <p role="status">"Loading …"</p> }.into_any(),
                    Some(Err(error)) => view! { <GalleryFailed error /> }.into_any(),
                    // Hide rather than unmount during a search, so that the thumbnails needn't be redrawn.
                    Some(Ok((index, under_load))) => view! { <div hidden=move || search.is_active()><Gallery index under_load thumbnails /></div> }.into_any(),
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

/// A part of the page: a subject, or a group of cards from an author's gallery.
struct Group {
    title: String,
    about: &'static str,
    /// How many scenarios it has, on cards and in its fold.
    count: usize,
    cards: Vec<AnyView>,
    fold: Option<AnyView>,
}

/// Buttons that scroll to each group, and the groups.
#[component]
fn Gallery(index: Arc<ScenarioIndex>, under_load: Vec<LoadScenario>, thumbnails: ThumbnailQueue) -> impl IntoView {
    list_place::restore_and_keep();
    let mut groups = ordinary_groups(&index, thumbnails);
    groups.extend(load_by_subject(&under_load).into_iter().enumerate().map(|(at, it)| load_group(at, it, thumbnails)));
    let views = groups.into_iter().enumerate().map(|(at, Group { title, about, count, cards, fold })| {
        let id = format!("group-{at}");
        let target = id.clone();
        // A link to a fragment would reload the page, since fragments hold runs.
        let scroll = move |_| document().get_element_by_id(&target).iter().for_each(web_sys::Element::scroll_into_view);
        let button = view! { <button type="button" on:click=scroll>{title.clone()} " " <span>{count}</span></button> };
        let cards = (!cards.is_empty()).then(|| view! { <ul class="lessons">{cards}</ul> });
        (button, view! { <section id=id><h2>{title} " " <small>{about}</small></h2> {cards} {fold}</section> })
    });
    let (buttons, sections): (Vec<_>, Vec<_>) = views.unzip();
    view! {
        <nav class="scenario-groups" aria-label="Groups of scenarios">{buttons}</nav>
        {sections}
        <p class="unlisted">"The search also finds the runs that only serve a lesson or a test, such as those with a safety rule switched off."</p>
    }
}

/// The groups of ordinary scenarios. A subject gets the cards of the gallery's group with its title, and the gallery's
/// other groups come first.
fn ordinary_groups(index: &ScenarioIndex, thumbnails: ThumbnailQueue) -> Vec<Group> {
    let card = |it: &GalleryCard| {
        let item = Item::of(index.scenarios.iter().find(|entry| entry.id == it.scenario)?);
        let picture = thumbnails.view(thumbnail(it.scenario.clone(), SimTime(it.at_us)));
        Some(card_view(picture, &Item { summary: it.say.clone(), ..item }))
    };
    let cards = |group: &GalleryGroup| group.cards.iter().filter_map(card).collect::<Vec<_>>();
    let subjects = by_subject(&index.scenarios);
    let mut groups = Vec::new();
    for group in index.gallery.iter().filter(|group| subjects.iter().all(|it| it.title != group.title)) {
        let cards = cards(group);
        groups.push(Group { title: group.title.clone(), about: "", count: cards.len(), cards, fold: None });
    }
    for (at, mut subject) in subjects.into_iter().enumerate() {
        let featured = || index.gallery.iter().filter(|group| group.title == subject.title);
        let ids: Vec<&str> = featured().flat_map(|group| &group.cards).map(|it| it.scenario.as_str()).collect();
        let cards = featured().flat_map(cards).collect();
        subject.retain(|entry| !ids.contains(&entry.id.as_str()));
        groups.push(subject_group(format!("more-{at}"), &subject, cards, Item::of));
    }
    groups
}

/// A subject of load scenarios, with a card for the first of each section.
fn load_group(at: usize, mut subject: Subject<LoadScenario>, thumbnails: ThumbnailQueue) -> Group {
    let featured: Vec<_> = subject.sections.iter().filter_map(|section| section.scenarios().next()).collect();
    subject.retain(|scenario| featured.iter().all(|it| it.id != scenario.id));
    let card = |it: &LoadScenario| {
        card_view(thumbnails.view(Picture::under_load(it.clone(), Topic::of(it))), &Item::under_load(it))
    };
    subject_group(format!("more-load-{at}"), &subject, featured.into_iter().map(card).collect(), Item::under_load)
}

/// The group of a subject's cards, and of the `rest` of its scenarios.
fn subject_group<T>(fold_id: String, rest: &Subject<T>, cards: Vec<AnyView>, item: fn(&T) -> Item) -> Group {
    Group {
        title: rest.title.to_owned(),
        about: rest.about,
        count: cards.len() + rest.scenarios().count(),
        fold: more::fold(fold_id, rest, item, !cards.is_empty()),
        cards,
    }
}

/// A featured scenario's card: its thumbnail, linked title and description.
fn card_view(picture: AnyView, item: &Item) -> AnyView {
    view! { <li class="card">{picture} <h3>{item.link()}</h3> {item.description()}</li> }.into_any()
}

/// Runs a scenario up to `at`, in time slices. `None` if it can't be loaded.
async fn thumbnail(scenario: String, at: SimTime) -> Option<Picture> {
    let scenario = catalogue::fetch_scenario(&scenario).await.ok()?;
    let mut session = Session::new(&scenario, scenario.seed).ok()?;
    let mut slice = TimeSlice::start();
    while !session.advance_some(at, EVENTS_PER_CHECK) {
        if slice.is_over() {
            slice.yield_now().await;
        }
    }
    let playback = Playback::without_invariants(session, Speed::Story { skip_quiet: true });
    Some(Picture::Cluster(Thumbnail::at_cursor(&playback)))
}
