//! The menu of protocol families and known databases, which shows the one that is running.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::setup::{Change, Controls, Protocol, Setup};
use netsplit_session::lesson::{Family, KnownSystem, Scenario, System};

use super::{change_setup, current_setup};
use crate::ui::kit::catalogue;
use crate::ui::kit::deferred::use_deferred_mount;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::url_parameters::Query;
use crate::ui::playground::run_state::use_run_state;
use crate::ui::playground::show_me;

/// "Protocol or database". The browser's own menu lies invisibly over a label that has two styles.
#[component]
pub(crate) fn ProtocolMenu() -> impl IntoView {
    let run_state = use_run_state();
    let (databases, addressed, recorded) = fetch_databases();
    let last_chosen = StoredValue::new(String::new());
    let choose = move |event| {
        let name = event_target_value(&event);
        if let Some(protocol) = Protocol::ALL.into_iter().find(|protocol| protocol.name() == name) {
            change_setup(run_state, Change::Protocol(protocol));
        } else if let Some((id, _)) = families().into_iter().find(|(_, title)| *title == name) {
            if let Some(protocol) = System::named(id).as_ref().and_then(Protocol::of) {
                return change_setup(run_state, Change::Protocol(protocol));
            }
            // Its nodes and clients have roles of their own, so the current run can't be replayed on it.
            show_me::open(run_state, id);
        } else if let Some(known) = databases.read_untracked().iter().find(|known| known.name == name) {
            last_chosen.set_value(name);
            if run_state.scenario().is_some_and(|scenario| scenario.story.is_of_database()) {
                let known = known.clone();
                run_state.queue_change(move |code| (code.switch_to_system)(run_state, known));
            } else {
                change_setup(run_state, Change::Database(Box::new(known.clone())));
            }
        }
    };
    move || {
        let (scenario, setup, all) = (run_state.tracked_scenario()?, current_setup(run_state)?, databases.read());
        let addressed = addressed.read();
        let database =
            [&all, &addressed].into_iter().find_map(|it| running_database(it, &scenario, &last_chosen.get_value()));
        let protocol = setup.protocol.map_or_else(|| scenario.system.title(), Protocol::name);
        let (name, variant) = database.map_or((protocol, setup.variant), |known| (&known.name, ""));
        // A protocol whose nodes have roles of their own can't be replaced, but it can be left.
        let is_fixed = setup.is_fixed && setup.controls != Controls::None;
        let option = |it: &str| view! { <option prop:selected={it == name}>{it.to_owned()}</option> };
        // The rest of the playground installs more of them.
        run_state.later.code();
        let others = families().into_iter().map(|(_, title)| title);
        let protocols: Vec<_> =
            Protocol::ALL.iter().map(|protocol| protocol.name()).chain(others).map(option).collect();
        let known: Vec<_> = all.iter().map(|known| option(&known.name)).collect();
        let source = database.filter(|known| recorded.read().contains(&known.id)).map(|known| {
            let url = catalogue::recording_url(&known.id);
            view! { <p class="segmented"><span aria-current="true">"Simulated"</span> <a href=url>"Real recording"</a></p> }
        });
        let limits = database.map(|known| {
            let title = if source.is_some() { "Limits of the model" } else { "From the manual: limits of the model" };
            view! { <details><summary>{title}</summary><small>{known.missing.join("\n")}</small></details> }
        });
        Some(view! {
            <div class="protocol-menu">
                <small aria-hidden="true">"Protocol or database"</small>
                <div>
                    <p aria-hidden="true"><b>{name.to_owned()}</b> " " {variant}</p>
                    <Icon name="down" />
                    <select aria-label="Protocol or database" disabled=is_fixed on:change=choose>
                        <optgroup label="Protocols">{protocols}</optgroup>
                        <optgroup label="Databases">{known}</optgroup>
                    </select>
                </div>
                {source}
                <small>{database.map(|known| Setup::describe_database(&scenario, known))}</small>
                {limits}
            </div>
        })
    }
}

type Databases = RwSignal<Vec<KnownSystem>>;

/// The listed databases, the one that the address names, which may no longer be listed, and the ids of those with a recording.
fn fetch_databases() -> (Databases, Databases, RwSignal<Vec<String>>) {
    let databases = RwSignal::new(Vec::<KnownSystem>::new());
    let addressed = RwSignal::new(Vec::<KnownSystem>::new());
    let recorded = RwSignal::new(Vec::<String>::new());
    use_deferred_mount().on_mounted(move || {
        spawn_local(async move {
            // Without the list, the protocols can still be chosen.
            let all = catalogue::fetch_systems().await.unwrap_or_default();
            recorded.try_set(catalogue::fetch_recorded_ids().await.unwrap_or_default());
            databases.try_set(all.into_iter().map(|measured| measured.system).collect());
            if let Some(word) = Query::read().system
                && let Ok(measured) = catalogue::fetch_system(&word).await
            {
                addressed.try_set(vec![measured.system]);
            }
        });
    });
    (databases, addressed, recorded)
}

/// The name and title of each family from the registry.
fn families() -> Vec<(&'static str, &'static str)> {
    Family::installed().iter().filter_map(|family| Some((family.name, System::named(family.name)?.title()))).collect()
}

/// The database whose settings a scenario has. Some share their settings, so the user's choice and the title decide.
fn running_database<'a>(all: &'a [KnownSystem], scenario: &Scenario, last_chosen: &str) -> Option<&'a KnownSystem> {
    let matching = all.iter().filter(|known| Setup::runs_database(scenario, known));
    matching.min_by_key(|known| (known.name != last_chosen, !scenario.title.contains(&known.name)))
}
