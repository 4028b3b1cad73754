//! The page of all databases: the strips of those that were recorded, and a table of what clients see in a partition.

mod strips;
mod table;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::databases::{class_source, is_listed};
use netsplit_load_view::recording::Strip;
use netsplit_session::lesson::{KnownSystem, MeasuredSystem, SystemCard};
use netsplit_view::text::describe::format_duration;

use crate::ui::kit::catalogue;
use crate::ui::kit::dropped_files::RECORDING_PAGE;
use crate::ui::kit::fetch::{self, FetchError};
use crate::ui::kit::header::Header;
use crate::ui::pages::list_place;
use crate::ui::pages::search::{Search, SearchField, SearchResults};

type Database = (MeasuredSystem, SystemCard);

/// Fetches the listed databases, and the strips of their recordings.
async fn fetch_all() -> Result<(Vec<Database>, Vec<Strip>), FetchError> {
    let mut all = catalogue::fetch_cards().await?;
    all.retain(|(_, card)| is_listed(&card.id));
    Ok((all, fetch::packed("systems/strips.bin").await?))
}

/// The page that compares real-world databases by their behaviour in a partition and by PACELC class.
#[component]
pub(crate) fn DatabasesPage() -> impl IntoView {
    let fetched = RwSignal::new(None);
    spawn_local(async move {
        fetched.try_set(Some(fetch_all().await));
    });
    let search = Search::new();
    document().set_title("All databases – Netsplit");
    view! {
        <div class="catalogue databases">
            <Header />
            <main class="page">
                <div class="course-head">
                    <div>
                        <h1>"We cut the network under six real databases."</h1>
                        <p>"Alice is cut off with the leader; Bob stays with the other two nodes. The configuration decides what is lost. Select a strip to replay it."</p>
                    </div>
                </div>
                {move || match &*fetched.read() {
                    None => view! { <p role="status">"Loading …"</p> }.into_any(),
                    Some(Err(error)) => view! {
                        <p class="trouble" role="alert">{error.to_string()} ". " <a href="?page=databases">"Try again"</a></p>
                    }
                    .into_any(),
                    Some(Ok((all, recorded))) => (strips::strips(all, recorded), all_databases(all, search)).into_any(),
                }}
            </main>
        </div>
    }
}

/// The list of all databases under its heading, or the results of a search in its place.
fn all_databases(all: &[Database], search: Search) -> impl IntoView + use<> {
    let class = RwSignal::new(None);
    let list = (table::table(all, class), notes(all));
    list_place::restore_and_keep();
    view! {
        <div class="all-databases">
            <h2>"All databases " <small>"Recorded, or simulated from the manual"</small></h2>
            <div hidden=move || search.is_active()>{table::class_filter(class)}</div>
            <SearchField search examples="postgres, acks, etcd" />
        </div>
        <SearchResults search />
        <div hidden=move || search.is_active()>{list}</div>
    }
}

/// What follows the table: its terms, a comparison of two databases, and the details of each.
fn notes(all: &[Database]) -> impl IntoView + use<> {
    view! {
        <p class="database-notes">
            "In a partition, PC keeps one history of writes, even if reads are stale, and PA gives that up. Otherwise, EC favours consistency and EL low latency. "
            <b>"CP for writes"</b>" means that reads can be stale. "
            <b>"Not CP or AP"</b>" means that some requests fail, but the database still isn’t linearizable: its failover discards acknowledged writes, or its quorums merely overlap. "
            "CAP doesn’t apply to a single node. A class is the published one if there is one, and the note says where our model measures differently. Dynamo and Riak run on five nodes, two of them isolated."
        </p>
        <p class="database-notes">
            "Rows marked “Checked against” come from real clusters, recorded with "<code>"netsplit record"</code>". "
            <a href=RECORDING_PAGE>"Open a recording"</a>" of your own."
        </p>
        {compare_picker(all)}
        <section class="cards" aria-labelledby="shown">
            <h2 id="shown">"Classes, sources and limits of the models"</h2>
            {all.iter().map(database_card).collect_view()}
        </section>
    }
}

/// Picks two databases to compare under the same partition.
fn compare_picker(all: &[Database]) -> impl IntoView + use<> {
    let first = |at: usize| all.get(at).map(|(it, _)| it.system.id.clone()).unwrap_or_default();
    let chosen = [RwSignal::new(first(0)), RwSignal::new(first(1))];
    let choose = |at: usize, label: &'static str| {
        let options = all.iter().map(|(it, _)| {
            let id = it.system.id.clone();
            let is_chosen = id == chosen[at].get_untracked();
            view! { <option value=id selected=is_chosen>{it.system.name.clone()}</option> }
        });
        view! {
            <select aria-label=label on:change=move |event| chosen[at].set(event_target_value(&event))>{options.collect_view()}</select>
        }
    };
    let address = move || format!("?system={}&beside={}", chosen[0].read(), chosen[1].read());
    view! {
        <p class="compare">
            "Two in the same partition: " {choose(0, "One database")} " and " {choose(1, "The other database")}
            <a class="go" href=address>"Compare"</a>
        </p>
    }
}

/// A collapsible card on a database: its setup, PACELC class, latencies, what the simulation omits, and sources.
fn database_card((it, card): &Database) -> impl IntoView + use<> {
    let KnownSystem { name, setup, missing, sources, .. } = it.system.clone();
    let items = |all: Vec<String>| all.into_iter().map(|text| view! { <li>{text}</li> }).collect_view();
    // A system without replicas has no measurements.
    let lasts = it.class.map(|_| {
        let (write, read) = (format_duration(it.write), format_duration(it.read));
        view! { <p>{format!("Here, without a partition, a write takes {write} and a read {read}.")}</p> }
    });
    view! {
        <details>
            <summary>{name}</summary>
            <p>{setup}</p>
            <p>{class_source(&it.system, card)}</p>
            {lasts}
            <p>{if card.recorded.is_some() { "Limits of the model, which uses the real timeouts only beside its recording:" } else { "Limits of the model:" }}</p>
            <ul>{items(missing)}</ul>
            <p>"Sources:"</p>
            <ul>{items(sources)}</ul>
        </details>
    }
}
