//! The form that chooses scenarios and seeds, and starts a batch.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_guide::scenario_subjects::{by_subject, is_listed};

use super::batch::Batch;
use super::seeds;
use crate::ui::kit::catalogue::ScenarioEntry;
use crate::ui::kit::url_parameters::Query;

/// The value of the scenario selector's option that runs every scenario.
const ALL_SCENARIOS: &str = "*";

/// The form that chooses scenarios and seeds for a batch of runs. URL parameters (`query`) fill it in, and may start
/// the batch.
#[component]
pub(super) fn RunForm(batch: Batch, entries: Arc<Vec<ScenarioEntry>>, query: Query) -> impl IntoView {
    let first = entries.first().map(|entry| entry.id.clone()).unwrap_or_default();
    let known = query.scenario.clone().filter(|id| id == ALL_SCENARIOS || entries.iter().any(|entry| entry.id == *id));
    let unknown = query.scenario.filter(|_| known.is_none());
    let scenario = RwSignal::new(known.unwrap_or(first));
    let text = RwSignal::new(query.seeds.unwrap_or_else(|| default_seeds(&entries, &scenario.get_untracked())));
    let problem = RwSignal::new(None::<String>);
    let entries = StoredValue::new(entries);

    let run = move || match seeds::parse(&text.get_untracked()) {
        Ok(seeds) => {
            problem.set(None);
            let chosen = scenario.get_untracked();
            batch.run(entries.with_value(|entries| jobs_for(entries, &chosen, &seeds)));
        }
        Err(error) => problem.set(Some(error.to_string())),
    };
    if let Some(id) = unknown {
        batch.notice.set(Some(format!("There is no scenario “{id}”. Choose one from the list")));
    } else if query.run {
        run();
    }
    let summary = move || entries.with_value(|entries| summary(entries, &scenario.get()));

    view! {
        <section aria-labelledby="run-heading">
            <h2 id="run-heading">"Run a scenario"</h2>
            <form class="run">
                <ScenarioField entries scenario text />
                <SeedsField text problem />
                <Buttons batch run=Callback::new(move |()| run()) />
            </form>
            <p class="quiet" id="summary">{summary}</p>
        </section>
    }
}

/// The runs of a batch: the scenario with the id `chosen`, or all scenarios, paired with every seed.
fn jobs_for(entries: &[ScenarioEntry], chosen: &str, seeds: &[u32]) -> Vec<(ScenarioEntry, u32)> {
    let chosen = entries.iter().filter(|entry| chosen == ALL_SCENARIOS || entry.id == chosen);
    chosen.flat_map(|entry| seeds.iter().map(|seed| (entry.clone(), *seed))).collect()
}

/// The initial text of the seeds field: the chosen scenario's own seed, or "0-9" for all scenarios.
fn default_seeds(entries: &[ScenarioEntry], chosen: &str) -> String {
    entries.iter().find(|entry| entry.id == chosen).map_or_else(|| "0-9".to_owned(), |entry| entry.seed.to_string())
}

/// The text under the form: the chosen scenario's summary, or how many scenarios will run if all are chosen.
fn summary(entries: &[ScenarioEntry], chosen: &str) -> String {
    match entries.iter().find(|entry| entry.id == chosen) {
        Some(entry) => entry.summary.clone(),
        None => format!("All {} scenarios, each with every seed.", entries.len()),
    }
}

/// The drop-down that chooses a scenario. It also updates `text`, the seeds field, unless the user has changed that.
#[component]
fn ScenarioField(
    entries: StoredValue<Arc<Vec<ScenarioEntry>>>,
    scenario: RwSignal<String>,
    text: RwSignal<String>,
) -> impl IntoView {
    // Another scenario brings its own seed, unless the user has typed one.
    let choose = move |chosen: String| {
        let own = |id: &str| entries.with_value(|entries| default_seeds(entries, id));
        if text.get_untracked() == own(&scenario.get_untracked()) {
            text.set(own(&chosen));
        }
        scenario.set(chosen);
    };
    let options = entries.with_value(|entries| {
        let option = |entry: &ScenarioEntry| view! { <option value=entry.id.clone()>{entry.title.clone()}</option> };
        // A scenario that isn't listed is in the menu only if the address names it.
        let addressed = entries.iter().find(|entry| entry.id == scenario.get_untracked() && !is_listed(&entry.id));
        let subjects = by_subject(entries).into_iter().map(|subject| {
            view! { <optgroup label=subject.title>{subject.scenarios().map(option).collect_view()}</optgroup> }
        });
        (addressed.map(option), subjects.collect_view())
    });
    view! {
        <div class="field wide">
            <label for="scenario">"Scenario"</label>
            <select
                id="scenario"
                aria-describedby="summary"
                prop:value=move || scenario.get()
                on:change=move |event| choose(event_target_value(&event))
            >
                {options}
                <option value=ALL_SCENARIOS>"Every scenario"</option>
            </select>
        </div>
    }
}

/// The input for the seeds to run, with help text or, if the input is invalid, the `problem`.
#[component]
fn SeedsField(text: RwSignal<String>, problem: RwSignal<Option<String>>) -> impl IntoView {
    view! {
        <div class="field seeds">
            <label for="seeds">"Seed, or a range"</label>
            <input
                id="seeds"
                type="text"
                inputmode="text"
                autocomplete="off"
                spellcheck="false"
                aria-describedby="seeds-help"
                aria-invalid=move || problem.read().is_some().then_some("true")
                prop:value=move || text.get()
                on:input=move |event| text.set(event_target_value(&event))
            />
        </div>
        <p id="seeds-help" class="help" class:wrong=move || problem.read().is_some() aria-live="polite">
            {move || problem.get().unwrap_or_else(|| "The same seed gives the same run, here and in a terminal. 0-39 \
                                                      runs forty seeds.".to_owned())}
        </p>
    }
}

/// The batch form's Run and Stop buttons. `run` is called to start the batch.
#[component]
fn Buttons(batch: Batch, run: Callback<()>) -> impl IntoView {
    // A memo, since the progress changes with every time slice, and the buttons do not.
    let busy = Memo::new(move |_| batch.progress.read().is_some());
    // Handle the button's click, which Enter triggers too, and not the form's submission: a sandboxed frame may forbid forms.
    let press = move |event: leptos::ev::MouseEvent| {
        event.prevent_default();
        run.run(());
    };
    view! {
        <div class="buttons">
            <button type="submit" id="run" on:click=press>"Run"</button>
            <button type="button" class="second" disabled=move || !busy.get() on:click=move |_| batch.stop()>
                "Stop"
            </button>
        </div>
    }
}
