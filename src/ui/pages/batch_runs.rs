//! The batch runner page: runs one scenario or all of them, with one seed or many, as fast as possible. It demonstrates
//! that a seed gives the same run in the browser as in a terminal.

mod batch;
mod results;
mod run_form;

mod seeds;

use leptos::prelude::*;

use crate::ui::kit::url_parameters::Query;
use batch::{Batch, ScenarioListing};
use results::Results;
use run_form::RunForm;

/// The batch runner page, which runs scenarios with many seeds and lists the results. `query` holds the URL parameters.
#[component]
pub(crate) fn RunsPage(query: Query) -> impl IntoView {
    let batch = Batch::new();
    batch.load();
    let query = StoredValue::new(query);
    view! {
        <header class="page">
            <h1><a href="./" class="home">"Netsplit"</a></h1>
            <p class="line">"Pull the cable and see what your database does."</p>
        </header>
        <main class="page">
            {move || match batch.listing.get() {
                ScenarioListing::Loading => view! { <p role="status">"Loading the scenarios …"</p> }.into_any(),
                ScenarioListing::Failed(reason) => view! { <ListFailed batch reason /> }.into_any(),
                ScenarioListing::Ready(entries) => {
                    view! {
                        <RunForm batch entries query=query.get_value() />
                        <Results batch />
                    }
                        .into_any()
                }
            }}
        </main>
    }
}

/// Shown when the list of scenarios could not be fetched: the reason, and a button to try again.
#[component]
fn ListFailed(batch: Batch, reason: String) -> impl IntoView {
    view! {
        <section class="trouble" role="alert" id="unlisted">
            <h2>"The scenarios could not be loaded"</h2>
            <p>{reason} "."</p>
            <button type="button" on:click=move |_| batch.load()>
                "Try again"
            </button>
        </section>
    }
}
