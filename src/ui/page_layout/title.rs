//! A run's title bar: the title, a menu to rerun it on another database, its main setting as a sentence, and the
//! *Details* button.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::{KnownSystem, LinkTarget, MeasuredSystem, Scenario};
use netsplit_view::client_cards::{ResponseCounter, response_counters};
use netsplit_view::settings::{prepare_rerun, with_system};
use netsplit_view::story::url_for;

use crate::ui::catalogue;
use crate::ui::deferred::use_deferred_mount;
use crate::ui::details::{DetailsButton, DetailsTab, SharedMetrics, use_details};
use crate::ui::locks::FencingSwitch;
use crate::ui::run_state::{ComparisonRun, RunState, use_run_state};
use crate::ui::settings::classes::ClassSwitches;
use crate::ui::settings::run_again::run_again;

/// The title bar: the run's title, a menu of databases, the counts of request outcomes, its main setting and the
/// Details button.
#[component]
pub(crate) fn Title() -> impl IntoView {
    let (run_state, details, mount) = (use_run_state(), use_details(), use_deferred_mount());
    // Two stores on the same nodes are already two systems.
    let is_one_system = Memo::new(move |_| {
        mount.is_mounted() && !run_state.comparison.read().as_ref().is_some_and(ComparisonRun::is_second_store)
    });
    let is_compared = Memo::new(move |_| {
        run_state.comparison.read().as_ref().is_some_and(|comparison| !comparison.is_second_store())
    });
    let is_known =
        Memo::new(move |_| run_state.tracked_scenario().is_some_and(|scenario| scenario.story.is_of_database()));
    let has_lock = Memo::new(move |_| run_state.frame.read().lock.is_some());
    let lever = move || {
        if has_lock.get() {
            view! { <FencingSwitch /> }.into_any()
        } else {
            view! { <ClassSwitches is_whole=false /> }.into_any()
        }
    };
    // A saved run may take its place, and undo may bring it back.
    let about = move || {
        let _ = run_state.tracked_scenario();
        run_state.title_and_summary()
    };
    view! {
        <div class="title">
            <h1>{move || if run_state.is_simplified.get() {
                view! { "Pull the cable and see what " <a href="?page=databases">"your database"</a> " does." }.into_any()
            } else {
                about().0.into_any()
            }}</h1>
            <Show when=move || is_one_system.get() && !run_state.is_simplified.get() && !has_lock.get()><DatabaseMenu /></Show>
            <Show when=move || mount.is_mounted()>
                <div class="so-far"><Show when=move || !is_compared.get()><Tallies /></Show> <DetailsButton /></div>
            </Show>
            <Show when=move || is_one_system.get() && !run_state.is_simplified.get()>
                <p class="lever" class:setup=is_known>
                    // A known database has its own settings, so describe its setup instead.
                    <Show when=move || is_known.get() fallback=move || lever>{move || about().1}</Show>
                    <Show when=move || details.is_open.get()>
                        <button type="button" class="link" on:click=move |_| details.show(DetailsTab::Settings)>"All settings"</button>
                    </Show>
                </p>
            </Show>
        </div>
    }
}

/// The counts of request outcomes so far. `side` is 0 for the main run and 1 for the comparison run.
#[component]
pub(crate) fn Tallies(#[prop(optional)] side: usize) -> impl IntoView {
    let (run_state, measured) = (use_run_state(), expect_context::<SharedMetrics>());
    let all = Memo::new(move |_| {
        let comparison = run_state.comparison.get().map(|comparison| comparison.run_state).filter(|_| side == 1);
        let readings = if side == 1 { measured.readings.comparison } else { measured.readings.main };
        let readings = readings.read();
        let counted = readings.as_ref().and_then(|readings| {
            comparison.unwrap_or(run_state).with_playback(|playback| response_counters(playback, readings))
        });
        counted.filter(|_| !run_state.is_simplified.get() && !run_state.guided.hides_outcomes.get()).unwrap_or_default()
    });
    let one =
        |tally: ResponseCounter| view! { <li class=tally.status.class()><b>{tally.count}</b> " " {tally.label}</li> };
    view! { <ul class="tallies" aria-label="So far">{move || all.get().into_iter().map(one).collect_view()}</ul> }
}

/// A menu that reruns the same clients and faults on another database, with its usual settings.
#[component]
fn DatabaseMenu() -> impl IntoView {
    let run_state = use_run_state();
    let known = RwSignal::new(Vec::<MeasuredSystem>::new());
    let is_open = RwSignal::new(false);
    let load = move || {
        spawn_local(async move {
            known.try_set(catalogue::fetch_systems().await.unwrap_or_default());
        });
    };
    let key = NodeRef::<leptos::html::Summary>::new();
    let escape = move |event: web_sys::KeyboardEvent| {
        if event.key() == "Escape" && is_open.get_untracked() {
            event.stop_propagation();
            is_open.set(false);
            key.get_untracked().map(|key| key.focus());
        }
    };
    let choice = move |MeasuredSystem { system, .. }: MeasuredSystem| {
        let name = system.name.clone();
        let choose = move |_| {
            is_open.set(false);
            switch_to_system(run_state, &system);
        };
        view! { <li><button type="button" on:click=choose>{name}</button></li> }
    };
    view! {
        <details class="others" prop:open=is_open on:keydown=escape on:toggle=move |event| {
            is_open.set(event_target::<web_sys::HtmlDetailsElement>(&event).open());
            if known.read_untracked().is_empty() {
                load();
            }
        }>
            <summary node_ref=key aria-label="The same with another database" title="The same with another database"><span aria-hidden="true"></span></summary>
            <ul>{move || known.get().into_iter().map(choice).collect_view()}</ul>
        </details>
    }
}

/// Reruns the current run with the settings of a known database.
pub(crate) fn switch_to_system(run_state: RunState, known: &KnownSystem) {
    if run_state.scenario().is_some_and(|scenario| scenario.story.is_of_database()) {
        // This scenario's title, timing and explanation are specific to its database, so load the other database's own.
        let _ = window().location().set_href(&url_for(&LinkTarget::System(known.id.clone())));
        return;
    }
    rerun_with(run_state, Some(known.name.clone()), |scenario| with_system(scenario, &known.system));
}

/// Reruns the current run in a modified scenario. `changed` is shown as a notice, for changes that no control displays.
pub(crate) fn rerun_with(run_state: RunState, changed: Option<String>, change: impl FnOnce(&Scenario) -> Scenario) {
    let prepared =
        run_state.with_playback(|playback| prepare_rerun(playback.session(), change(playback.session().scenario())));
    match prepared {
        Some(Ok(prepared)) => {
            spawn_local(async move { run_again(run_state, prepared, changed.as_slice()).await });
        }
        Some(Err(problems)) => {
            let words: Vec<String> = problems.iter().map(ToString::to_string).collect();
            run_state.notice.set(Some(format!("Nothing changed: {}", words.join("; "))));
        }
        None => {}
    }
}
