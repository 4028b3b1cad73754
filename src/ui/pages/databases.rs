//! The page of all databases: the strips of those that were recorded, and a table of what clients see in a partition.

mod models;
mod strips;
mod table;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::databases::{by_kind, is_listed};
use netsplit_load_view::recording::Strip;
use netsplit_session::lesson::{MeasuredSystem, SystemCard};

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

/// What follows the table: its terms, a comparison of two databases, and the model behind each row.
fn notes(all: &[Database]) -> impl IntoView + use<> {
    view! {
        <dl class="database-terms">
            <div>
                <dt>"PACELC"</dt>
                <dd>"In a partition, PC keeps one history of writes, even if reads are stale, and PA gives that up. Otherwise, EC favours consistency and EL low latency."</dd>
            </div>
            <div>
                <dt>"CP for writes"</dt>
                <dd>"The database keeps one history of writes, but reads can be stale."</dd>
            </div>
            <div>
                <dt>"Not CP or AP"</dt>
                <dd>"Some requests fail, but the database still isn’t linearizable: its failover discards acknowledged writes, or its quorums merely overlap. CAP doesn’t apply to a single node."</dd>
            </div>
            <div>
                <dt>"Checked against"</dt>
                <dd>"The row comes from a real cluster, recorded with "<code>"netsplit record"</code>". "<a href=RECORDING_PAGE>"Open a recording"</a>" of your own."</dd>
            </div>
        </dl>
        <p class="database-notes">
            "A class is the published one if there is one, and the note says where our model measures differently. Dynamo and Riak run on five nodes, two of them isolated."
        </p>
        {compare_picker(all)}
        {models::models(all)}
    }
}

/// Picks two databases to compare under the same partition.
fn compare_picker(all: &[Database]) -> impl IntoView + use<> {
    let first = |at: usize| all.get(at).map(|(it, _)| it.system.id.clone()).unwrap_or_default();
    let chosen = [RwSignal::new(first(0)), RwSignal::new(first(1))];
    let choose = |at: usize, label: &'static str| {
        let option = |(it, _): &Database| {
            let id = it.system.id.clone();
            let is_chosen = id == chosen[at].get_untracked();
            view! { <option value=id selected=is_chosen>{it.system.name.clone()}</option> }
        };
        let options = by_kind(all, |(_, card)| &card.id).into_iter().map(|(title, databases)| {
            view! { <optgroup label=title>{databases.into_iter().map(option).collect_view()}</optgroup> }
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
