//! The menu of protocol families and known databases, which shows the one that is running.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::databases::by_kind;
use netsplit_guide::setup::{Change, Controls, MenuEntry, Protocol, Setup, protocol_groups};
use netsplit_session::lesson::{KnownSystem, Scenario};
use netsplit_sim::protocol::Class;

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
        if let Some(entry) = protocol_groups().into_iter().flat_map(|(_, all)| all).find(|it| it.title == name) {
            match entry.protocol {
                Some(protocol) => change_setup(run_state, Change::Protocol(protocol)),
                None => show_me::open(run_state, entry.id),
            }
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
        // The rest of the playground installs more protocols.
        run_state.later.code();
        let groups = option_groups(&all, name);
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
                    <select aria-label="Protocol or database" disabled=is_fixed on:change=choose>{groups}</select>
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

/// The menu's groups: the protocols, and then the databases by kind.
fn option_groups(databases: &[KnownSystem], running: &str) -> Vec<AnyView> {
    let group = |title: &'static str, class: &'static str, entries: Vec<(&str, &'static str)>| {
        let options = entries.into_iter().map(|(name, about)| {
            view! { <option prop:selected={name == running} data-about=about>{name.to_owned()}</option> }
        });
        // In a styled menu, an option has the focus, and its keys would reach the playground's shortcuts.
        let keep_key = |event: web_sys::KeyboardEvent| event.stop_propagation();
        view! { <optgroup label=title class=class on:keydown=keep_key>{options.collect_view()}</optgroup> }.into_any()
    };
    let protocols = protocol_groups().map(|(title, all): (_, Vec<MenuEntry>)| {
        (!all.is_empty()).then(|| group(title, "of-protocols", all.iter().map(|it| (it.title, it.about)).collect()))
    });
    let kinds = by_kind(databases, |known| &known.id).into_iter().map(|(title, all)| {
        let entries = all.into_iter().map(|it| (it.name.as_str(), it.published.class.map_or("", Class::name)));
        group(title, "of-databases", entries.collect())
    });
    protocols.into_iter().flatten().chain(kinds).collect()
}

/// The database whose settings a scenario has. Some share their settings, so the user's choice and the title decide.
fn running_database<'a>(all: &'a [KnownSystem], scenario: &Scenario, last_chosen: &str) -> Option<&'a KnownSystem> {
    let matching = all.iter().filter(|known| Setup::runs_database(scenario, known));
    matching.min_by_key(|known| (known.name != last_chosen, !scenario.title.contains(&known.name)))
}
