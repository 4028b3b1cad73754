//! The title of a run, with the way to the same run on another database, its one setting in a sentence, and the button for *Details*.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::{KnownSystem, Opens, Placed, Scenario};
use netsplit_view::people::{Tally, tallies};
use netsplit_view::settings::{like, rerun};
use netsplit_view::story::address;

use crate::ui::catalogue;
use crate::ui::deferred::use_whole;
use crate::ui::details::{DetailsKey, Measured, Part, use_details};
use crate::ui::lab::{Lab, Twin, use_lab};
use crate::ui::locks::LockLever;
use crate::ui::settings::classes::Lever;
use crate::ui::settings::run_again::run_again;

#[component]
pub(crate) fn Title() -> impl IntoView {
    let (lab, details, whole) = (use_lab(), use_details(), use_whole());
    // Two stores on the same servers are two systems already.
    let is_one_system = Memo::new(move |_| whole.is_here() && !lab.twin.read().as_ref().is_some_and(Twin::is_store));
    let is_compared = Memo::new(move |_| lab.twin.read().as_ref().is_some_and(|twin| !twin.is_store()));
    let is_known = Memo::new(move |_| lab.running().is_some_and(|scenario| scenario.story.is_of_database()));
    let has_lock = Memo::new(move |_| lab.frame.read().lock.is_some());
    let lever = move || {
        if has_lock.get() { view! { <LockLever /> }.into_any() } else { view! { <Lever is_whole=false /> }.into_any() }
    };
    // A saved run may take its place, and undo may bring it back.
    let about = move || {
        let _ = lab.running();
        lab.about()
    };
    view! {
        <div class="title">
            <h1>{move || if lab.is_plain.get() {
                view! { "Pull the cable and see what " <a href="?page=databases">"your database"</a> " does." }.into_any()
            } else {
                about().0.into_any()
            }}</h1>
            <Show when=move || is_one_system.get() && !lab.is_plain.get() && !has_lock.get()><Others /></Show>
            <Show when=move || whole.is_here()>
                <div class="so-far"><Show when=move || !is_compared.get()><Tallies /></Show> <DetailsKey /></div>
            </Show>
            <Show when=move || is_one_system.get() && !lab.is_plain.get()>
                <p class="lever" class:setup=is_known>
                    // A known database has settings of its own, and says first how it is run.
                    <Show when=move || is_known.get() fallback=move || lever>{move || about().1}</Show>
                    <Show when=move || details.is_open.get()>
                        <button type="button" class="link" on:click=move |_| details.show(Part::Settings)>"All settings"</button>
                    </Show>
                </p>
            </Show>
        </div>
    }
}

/// How people fared so far. Of two runs that differ in a setting, `side` is the one that is meant.
#[component]
pub(crate) fn Tallies(#[prop(optional)] side: usize) -> impl IntoView {
    let (lab, measured) = (use_lab(), expect_context::<Measured>());
    let all = Memo::new(move |_| {
        let twin = lab.twin.get().map(|twin| twin.lab).filter(|_| side == 1);
        let readings = if side == 1 { measured.both.beside } else { measured.both.own };
        let readings = readings.read();
        let counted =
            readings.as_ref().and_then(|readings| twin.unwrap_or(lab).read(|playback| tallies(playback, readings)));
        counted.filter(|_| !lab.is_plain.get() && !lab.guided.hides_outcomes.get()).unwrap_or_default()
    });
    let one = |tally: Tally| view! { <li class=tally.tone.class()><b>{tally.count}</b> " " {tally.word}</li> };
    view! { <ul class="tallies" aria-label="So far">{move || all.get().into_iter().map(one).collect_view()}</ul> }
}

/// The same people and the same faults on another database, as it is usually run.
#[component]
fn Others() -> impl IntoView {
    let lab = use_lab();
    let known = RwSignal::new(Vec::<Placed>::new());
    let is_open = RwSignal::new(false);
    let load = move || {
        spawn_local(async move {
            known.try_set(catalogue::systems().await.unwrap_or_default());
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
    let choice = move |Placed { system, .. }: Placed| {
        let name = system.name.clone();
        let choose = move |_| {
            is_open.set(false);
            take(lab, &system);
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

/// Runs the same again with the settings of a known system.
pub(crate) fn take(lab: Lab, known: &KnownSystem) {
    if lab.scenario().is_some_and(|scenario| scenario.story.is_of_database()) {
        // Its title, its times and its reason belong to the database that it was.
        let _ = window().location().set_href(&address(&Opens::System(known.id.clone())));
        return;
    }
    run_with(lab, Some(known.name.clone()), |scenario| like(scenario, &known.system));
}

/// Runs the same again in another scenario. A notice says what was `changed`, if no control shows it.
pub(crate) fn run_with(lab: Lab, changed: Option<String>, change: impl FnOnce(&Scenario) -> Scenario) {
    let prepared = lab.read(|playback| rerun(playback.session(), change(playback.session().scenario())));
    match prepared {
        Some(Ok(prepared)) => {
            spawn_local(async move { run_again(lab, prepared, changed.as_slice()).await });
        }
        Some(Err(problems)) => {
            let words: Vec<String> = problems.iter().map(ToString::to_string).collect();
            lab.notice.set(Some(format!("Nothing changed: {}", words.join("; "))));
        }
        None => {}
    }
}
