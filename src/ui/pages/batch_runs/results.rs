//! The results of a batch: its progress while it runs, a single run in full, or a line for each of several.

use leptos::prelude::*;

use super::batch::{Batch, FinishedRun};

/// A batch's error, progress and results: a single run in full, or a table of several.
#[component]
pub(super) fn Results(batch: Batch) -> impl IntoView {
    let wanted = Memo::new(move |_| batch.progress.read().map(|progress| progress.total));
    // The first result of several must not flash up as the only one.
    let single = Memo::new(move |_| match batch.done.read().as_slice() {
        [one] if wanted.get().is_none_or(|wanted| wanted == 1) => Some(one.clone()),
        _ => None,
    });
    let many = Memo::new(move |_| batch.done.read().len() > 1);
    view! {
        <BatchError batch />
        <ProgressBar batch />
        {move || single.get().map(|done| view! { <SingleResult done /> })}
        <Show when=move || many.get()>
            <ResultsTable batch />
        </Show>
    }
}

/// Shows the batch runner's last error, if there is one.
#[component]
fn BatchError(batch: Batch) -> impl IntoView {
    view! {
        <div role="alert" id="notice">
            {move || batch.notice.get().map(|text| view! { <p class="trouble">{text} "."</p> })}
        </div>
    }
}

/// Shows how many of a batch's runs are done, with a progress bar while it is running.
#[component]
fn ProgressBar(batch: Batch) -> impl IntoView {
    // Announced only at the start and at the end: a screen reader cannot follow every update.
    let state = Memo::new(move |_| match (batch.progress.read().is_some(), batch.done.read().len()) {
        (true, _) => "Running …".to_owned(),
        (false, 0) => String::new(),
        (false, 1) => "One run is done.".to_owned(),
        (false, count) => format!("{count} runs are done."),
    });
    let running = Memo::new(move |_| batch.progress.read().is_some());
    let now = move || batch.progress.get().unwrap_or_default();
    view! {
        <div class="progress">
            <p role="status" id="state">{state}</p>
            <Show when=move || running.get()>
                <progress max=move || now().total aria-label="Progress of the runs" prop:value=move || now().done></progress>
                <span class="quiet" aria-hidden="true">
                    {move || format!("{} of {}", now().done, now().total)}
                </span>
            </Show>
        </div>
    }
}

/// Shows one finished run in full: its trace hash, simulated time, and counts of events and operation outcomes.
#[component]
fn SingleResult(done: FinishedRun) -> impl IntoView {
    let outcome = done.outcome;
    view! {
        <section aria-labelledby="result-heading" class="result">
            <h2 id="result-heading">{done.title} ", seed " {done.seed}</h2>
            {(!outcome.switched_off.is_empty()).then(|| view! { <SwitchedOff rules=outcome.switched_off.clone() /> })}
            <dl>
                <div class="hash">
                    <dt>"Trace hash"</dt>
                    <dd id="trace-hash">{outcome.hash}</dd>
                </div>
                <div>
                    <dt>"Simulated time"</dt>
                    <dd id="time">{outcome.time}</dd>
                </div>
                <div>
                    <dt>"Events"</dt>
                    <dd id="events">{with_thousands_separators(outcome.events)}</dd>
                </div>
                <div>
                    <dt><span class="mark ok" aria-hidden="true">"✓"</span> "Operations ok"</dt>
                    <dd id="ok">{with_thousands_separators(outcome.ok)}</dd>
                </div>
                <div>
                    <dt><span class="mark failed" aria-hidden="true">"✕"</span> "Operations failed"</dt>
                    <dd id="failed">{with_thousands_separators(outcome.failed)}</dd>
                </div>
                <div>
                    <dt><span class="mark unknown" aria-hidden="true">"?"</span> "Operations unknown"</dt>
                    <dd id="unknown">{with_thousands_separators(outcome.unknown)}</dd>
                </div>
            </dl>
            {outcome.halted.map(|reason| view! { <p class="trouble">"The run stopped before its end: " {reason} "."</p> })}
            <p class="quiet">
                "Run it in a terminal: "
                <code>{format!("netsplit run {} --seed {}", done.scenario, done.seed)}</code>
            </p>
        </section>
    }
}

/// Says that rules were switched off, so that the run is not taken for one of the correct protocol.
#[component]
fn SwitchedOff(rules: Vec<String>) -> impl IntoView {
    let names = rules.into_iter().map(|rule| view! { <code>{rule}</code> " " }).collect_view();
    view! { <p class="trouble" id="switched-off"><strong>"Rules switched off: "</strong> {names}</p> }
}

/// A table of a batch's finished runs, one row each.
#[component]
fn ResultsTable(batch: Batch) -> impl IntoView {
    let rows = move || batch.done.get().into_iter().enumerate();
    view! {
        <section aria-labelledby="table-heading">
            <h2 id="table-heading">"Results"</h2>
            <div class="scroll" tabindex="0" role="region" aria-labelledby="table-heading">
                <table id="runs">
                    <thead>
                        <tr>
                            <th scope="col">"Scenario"</th>
                            <th scope="col" class="number">"Seed"</th>
                            <th scope="col">"Trace hash"</th>
                            <th scope="col" class="number">"Events"</th>
                            <th scope="col" class="number">"Ok"</th>
                            <th scope="col" class="number">"Failed"</th>
                            <th scope="col" class="number">"Unknown"</th>
                        </tr>
                    </thead>
                    <tbody>
                        <For each=rows key=|(place, done)| (done.generation, *place) children=|(_, done)| view! { <ResultRow done /> } />
                    </tbody>
                </table>
            </div>
        </section>
    }
}

/// One finished run as a table row: scenario, seed, trace hash, and counts of events and operation outcomes.
#[component]
fn ResultRow(done: FinishedRun) -> impl IntoView {
    let outcome = done.outcome;
    view! {
        <tr data-scenario=done.scenario data-seed=done.seed>
            <th scope="row">
                {done.title}
                {(!outcome.switched_off.is_empty())
                    .then(|| view! { <strong class="off">" rules switched off: " {outcome.switched_off.join(", ")}</strong> })}
            </th>
            <td class="number">{done.seed}</td>
            <td class="hash">{outcome.hash}</td>
            <td class="number">{with_thousands_separators(outcome.events)}</td>
            <td class="number">{with_thousands_separators(outcome.ok)}</td>
            <td class="number">{with_thousands_separators(outcome.failed)}</td>
            <td class="number">{with_thousands_separators(outcome.unknown)}</td>
        </tr>
    }
}

/// Counts stay far below the 53 bits that a float holds exactly.
fn with_thousands_separators(number: u64) -> String {
    netsplit_view::text::numbers::format_number(number as f64)
}
