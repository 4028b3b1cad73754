//! `[[store]]`: several stores on the same nodes, and which clients, commands and claims belong to each.

use netsplit_session::lesson::{Claim, ExtraStore, Stores, System};
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::{Action, ClientConfig, Extra};

use super::data::InitialData;
use super::keys::{Form, TableDef};
use super::kinds::{LenientList, List, StoreName, Text};
use super::system::SYSTEM;

/// A client, command or assertion, tagged with the data store that it belongs to. A scenario may run several on the
/// same nodes.
pub(super) struct InStore<T> {
    /// The store's index.
    pub(super) store: usize,
    pub(super) it: T,
}

/// One of a scenario's data stores as the file defines it: its name, protocol and initial data.
pub(super) struct StoreDef {
    name: String,
    system: Option<System>,
    data: Vec<(Key, Value)>,
}

/// A `[[store]]` table: one of several data stores that run on the same nodes, with its protocol and initial data.
const STORE: TableDef<StoreDef> = TableDef {
    name: "store entry",
    heading: "[[store]]",
    doc: "One of two stores on the same nodes, with the same network, clients and faults.",
    form: |form| {
        let name = form.required("name", Text { min: 1, max: Stores::NAME_MAX }, "Its name.");
        let system = form.required("system", SYSTEM, "Which protocol runs, and its settings.");
        let data = form.optional("data", InitialData, "Its initial data on every disk, by key.");
        if let (Some(reader), Some(name)) = (form.reader(), &name) {
            reader.names.stores.push((name.clone(), system.clone()));
        }
        Some(StoreDef { name: name?, system, data: data.unwrap_or_default() })
    },
};

/// Reads an entry's `store` key, described by `doc`, and returns the index of that data store; 0 if it is absent. The
/// keys that follow are then checked against the protocol of that store.
pub(super) fn store_of(form: &mut Form<'_, '_>, doc: &'static str) -> usize {
    let store = form.optional("store", StoreName, doc).unwrap_or_default();
    if let Some(reader) = form.reader()
        && let Some((_, system)) = reader.names.stores.get(store)
    {
        reader.names.system.clone_from(system);
    }
    store
}

/// Reads the protocol, or several stores with one protocol each.
pub(super) fn stores(form: &mut Form<'_, '_>) -> Option<Vec<StoreDef>> {
    let alone = |system| vec![StoreDef { name: String::new(), system: Some(system), data: Vec::new() }];
    let list = LenientList(List { of: STORE, min: 2, max: Stores::MAX });
    let mut choice = form.choice("a protocol or a list of stores");
    choice.case("system", SYSTEM, "Which protocol runs, and its settings.", |system| Some(alone(system)));
    choice.case("store", list, "Several stores in place of one protocol.", |stores| stores.into_iter().collect());
    let stores: Vec<StoreDef> = choice.end().flatten()?;
    let names: Vec<&str> = stores.iter().map(|store| store.name.as_str()).collect();
    if let Some(at) = (1..names.len()).find(|&at| names[..at].contains(&names[at])) {
        form.problem_of_entry("store", at, Some("name"), format!("another store is called `{}`", names[at]));
    }
    if let Some(reader) = form.reader() {
        reader.names.system = stores.first().and_then(|store| store.system.clone());
    }
    Some(stores)
}

/// The clients, commands and claims of all stores, in file order.
pub(super) struct StoreEntries {
    pub(super) clients: Vec<InStore<ClientConfig>>,
    pub(super) schedule: Vec<InStore<(SimTime, Action)>>,
    pub(super) claims: Vec<InStore<Claim>>,
}

impl StoreEntries {
    /// The timed actions that aren't commands.
    pub(super) fn extras(&self) -> Vec<(SimTime, Extra)> {
        let extra = |entry: &InStore<(SimTime, Action)>| match &entry.it {
            (time, Action::Extra(extra)) => Some((*time, extra.clone())),
            (_, Action::Command(_)) => None,
        };
        self.schedule.iter().filter_map(extra).collect()
    }

    /// Builds the stores, each with the entries that belong to it.
    pub(super) fn build_stores(&self, stores: Vec<StoreDef>) -> Vec<ExtraStore> {
        stores.into_iter().enumerate().filter_map(|(at, store)| self.build_store(at, store)).collect()
    }

    /// Builds data store number `at`, with its own workloads, requests and assertions, and the commands common to all
    /// stores.
    fn build_store(&self, at: usize, store: StoreDef) -> Option<ExtraStore> {
        let StoreDef { name, system, data } = store;
        let workload = |client: &InStore<ClientConfig>| client.it.workload.clone().filter(|_| client.store == at);
        let is_here = |entry: &&InStore<(SimTime, Action)>| entry.store == at || !entry.it.1.is_store_request();
        let command = |entry: &InStore<(SimTime, Action)>| Some((entry.it.0, entry.it.1.command()?.clone()));
        Some(ExtraStore {
            name,
            system: system?,
            data,
            workloads: self.clients.iter().map(workload).collect(),
            schedule: self.schedule.iter().filter(is_here).filter_map(command).collect(),
            claims: self.claims.iter().filter(|claim| claim.store == at).map(|claim| claim.it.clone()).collect(),
        })
    }
}
