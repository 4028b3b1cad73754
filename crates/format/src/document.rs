//! The top level of a scenario file. The order in which its parts are read matters: names must be known before their uses.

use netsplit_session::lesson::{ExtraStore, Predicate, SCENARIO_FORMAT, Scenario, Stores, region_links};
use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::{Action, ClientConfig, Command, Extra, Limits, NetworkConfig, WorldConfig};

use super::claim::CLAIM;
use super::client::CLIENT;
use super::cluster::{self, CLUSTER, Cluster, DISK, LIMITS, NETWORK};
use super::command;
use super::data::InitialData;
use super::fact::PREDICATE;
use super::faults::FAULTS;
use super::keys::{Form, TableDef, TomlItem};
use super::kinds::{DurationKind, Integer, LenientList, List, Text};
use super::reader::FileReader;
use super::store::{self, InStore, StoreEntries};
use super::story::STORY;

/// The most `[[claim]]` entries.
pub(super) const CLAIMS_MAX: usize = 100;

/// The top-level table of a scenario file.
pub(super) const SCENARIO: TableDef<Scenario> =
    TableDef { name: "scenario", heading: "the scenario", doc: "The top level of the file.", form: scenario };

/// Reads the top-level table of a scenario file.
fn scenario(form: &mut Form<'_, '_>) -> Option<Scenario> {
    let about = read_metadata(form);
    let scenario = scenario_body(form);
    let ScenarioMetadata { id, title, summary } = about?;
    Some(Scenario { id, title, summary, ..scenario? })
}

/// Reads all top-level keys of a scenario but `id`, `title` and `summary`, which stay empty.
#[doc(hidden)]
pub fn scenario_body(form: &mut Form<'_, '_>) -> Option<Scenario> {
    scenario_body_until(form, None)
}

/// Like [`scenario_body`], but without the key `until` if the end is given.
#[doc(hidden)]
pub fn scenario_body_until(form: &mut Form<'_, '_>, until: Option<SimTime>) -> Option<Scenario> {
    let time = seed_and_end(form, until);
    let cluster = form.required("cluster", CLUSTER, "The nodes.");
    let nodes = cluster.as_ref().map(|it| it.nodes);
    let stores = store::stores(form);
    let list = LenientList(List { of: CLIENT, min: 0, max: Scenario::CLIENTS_MAX });
    let clients = form.optional("client", list, "The clients.").unwrap_or_default();
    let counter = counter(form, clients.len());
    count_added_nodes(form);
    let network = form.with_default("network", NETWORK, "The links.", cluster::default_network());
    let disk = form.with_default("disk", DISK, "Every node's disk.", Default::default());
    let data = initial_data(form, stores.as_ref().is_some_and(|stores| stores.len() > 1));
    let limits = form.with_default("limits", LIMITS, "Resource limits at which a run stops.", Limits::default());
    let schedule = command::schedule(form, nodes.unwrap_or(NodeId::MAX), clients.len() as u8);
    let diagram = command::drawing::diagram(form);
    let faults = form.optional("faults", FAULTS, "Additional random faults, generated from the seed before the run.");
    let claims = LenientList(List { of: CLAIM, min: 0, max: CLAIMS_MAX });
    let claims =
        form.optional("claim", claims, "Assertions about the run with the scenario's own seed.").unwrap_or_default();
    reject_duplicate_claims(form);
    let story = form.optional("story", STORY, "The story that the page tells about the run.").unwrap_or_default();

    let regions = form.reader().map(|reader| reader.names.regions.clone()).unwrap_or_default();
    // The author's own rules come last, so that they win.
    let network = NetworkConfig { rules: [region_links(&regions), network.rules].concat(), ..network };

    let (seed, until) = time?;
    let said = StoreEntries {
        clients: clients.into_iter().flatten().collect(),
        schedule: late_starts(cluster?).chain(schedule).collect(),
        claims: claims.into_iter().flatten().collect(),
    };
    let extras = [diagram, said.extras()].concat();
    let mut stores = said.build_stores(stores?).into_iter();
    let first = stores.next()?;
    let others: Vec<ExtraStore> = stores.collect();
    let stores = (!others.is_empty()).then_some(Stores { first: first.name, others });
    let clients = said.clients.into_iter().zip(first.workloads);
    let world = WorldConfig {
        nodes: nodes?,
        network,
        disk,
        data: data.unwrap_or(first.data),
        clients: clients.map(|(client, workload)| ClientConfig { workload, ..client.it }).collect(),
        schedule: first.schedule,
        limits,
        regions,
    };
    let (id, title, summary) = Default::default();
    let (format, system, claims) = (SCENARIO_FORMAT, first.system, first.claims);
    Some(Scenario {
        format,
        id,
        title,
        summary,
        seed,
        until,
        system,
        world,
        faults,
        claims,
        stores,
        story,
        counter,
        extras,
        load: None,
    })
}

/// The actions that keep a cluster's late nodes down, and start them.
fn late_starts(cluster: Cluster) -> impl Iterator<Item = InStore<(SimTime, Action)>> {
    let actions = cluster.late.into_iter().flat_map(|(node, time)| {
        [Some((SimTime::ZERO, Extra::StartLate(node).into())), time.map(|time| (time, Command::Restart(node).into()))]
    });
    actions.flatten().map(|it| InStore { store: 0, it })
}

/// Reads the data of a scenario with one store.
fn initial_data(form: &mut Form<'_, '_>, has_several_stores: bool) -> Option<Vec<(Key, Value)>> {
    let doc = "What every disk holds before the first start, by key. Where there are several stores, each has its own.";
    let data = form.optional("data", InitialData, doc);
    if data.is_some() && has_several_stores {
        form.problem("data", "each store has its own data: put it in `[store.data]` below that `[[store]]`");
    }
    data
}

/// Reads an optional key whose value is a predicate, as in a claim.
#[doc(hidden)]
pub fn predicate(form: &mut Form<'_, '_>, name: &'static str, doc: &'static str) -> Option<Predicate> {
    form.optional(name, PREDICATE, doc).map(Predicate::from)
}

/// Reads what each of the scenario's `clients` adds to their shared counter, if they have one.
fn counter(form: &mut Form<'_, '_>, clients: usize) -> Option<Vec<u32>> {
    let amounts = List { of: Integer { min: 0, max: 1_000_000 }, min: 1, max: Scenario::CLIENTS_MAX };
    let doc = "What each client adds to a shared counter, in order. Its workload then alternates between adding that amount \
        and reading, in place of its `mix`; with 0 or no amount, it only reads. These clients avoid nodes that they can't reach.";
    let amounts: Vec<u32> = form.optional("counter", amounts, doc)?;
    if amounts.len() > clients {
        form.problem("counter", "there are more amounts than clients");
    }
    Some(amounts)
}

/// A scenario's id, title and summary.
pub(super) struct ScenarioMetadata {
    pub(super) id: String,
    pub(super) title: String,
    pub(super) summary: String,
}

/// Reads a scenario's `id`, `title` and `summary`, and validates the id.
pub(super) fn read_metadata(form: &mut Form<'_, '_>) -> Option<ScenarioMetadata> {
    let doc = "Its name in links: lower-case words with hyphens. In a built-in file, it must match the file name.";
    let id = form.required("id", Text { min: 1, max: 60 }, doc);
    if let Some(id) = &id {
        check_id(form, id, "toml");
    }
    let title = form.required("title", Text { min: 1, max: 120 }, "Its display name.");
    let summary = form.required("summary", Text { min: 1, max: 1_000 }, "What it is about, in a sentence or two.");
    Some(ScenarioMetadata { id: id?, title: title?, summary: summary? })
}

/// Reads a scenario's random `seed` and its end time, `until`, which then bounds all other times in the file.
fn seed_and_end(form: &mut Form<'_, '_>, given: Option<SimTime>) -> Option<(u32, SimTime)> {
    let seed = Integer { min: 0, max: u32::MAX };
    let seed = form.with_default("seed", seed, "The seed that it is shown with, and that its claims are about.", 1);
    let bounds = DurationKind { min: SimDuration(1), max: SimDuration(Scenario::UNTIL_MAX.0) };
    let until = given
        .or_else(|| form.required("until", bounds, "When a run ends: 24 h at most.").map(|length| SimTime(length.0)));
    if let (Some(reader), Some(until)) = (form.reader(), until) {
        reader.names.until = until;
    }
    Some((seed, until?))
}

/// Checks that a file's `id` is lower-case words with hyphens and equals the file name. `extension` is for the message.
#[doc(hidden)]
pub fn check_id(form: &mut Form<'_, '_>, id: &str, extension: &str) {
    if !is_id(id) {
        form.problem(
            "id",
            "an id may contain only lower-case letters, digits and single hyphens, as in `minority-cut`",
        );
        return;
    }
    let stem = form.reader().and_then(|reader| reader.stem.clone());
    if let Some(stem) = stem.filter(|stem| stem != id) {
        form.problem(
            "id",
            format!("the id `{id}` doesn't match the file name `{stem}.{extension}`: rename one of them"),
        );
    }
}

/// Whether a text is a valid id: words of lower-case letters and digits, joined by single hyphens.
pub(super) fn is_id(id: &str) -> bool {
    let is_word =
        |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit());
    id.split('-').all(is_word)
}

/// Counts the nodes that timed commands add, so that names of these nodes are valid everywhere. [`command::schedule`] checks
/// that a node exists by the time it is used.
fn count_added_nodes(form: &mut Form<'_, '_>) {
    let entries = form.table().and_then(|table| table.get("at")).and_then(|at| at.get_ref().as_array());
    let adds = |entries: &toml::de::DeArray<'_>| {
        entries.iter().filter(|entry| entry.get_ref().get("add_node").is_some()).count()
    };
    let added = entries.map_or(0, adds);
    if let Some(reader) = form.reader() {
        let nodes = usize::from(reader.names.nodes).saturating_add(added);
        reader.names.nodes = u8::try_from(nodes).unwrap_or(NodeId::MAX).min(NodeId::MAX);
    }
}

/// Rejects `[[claim]]` assertions with the same name: a report could not tell them apart.
pub(super) fn reject_duplicate_claims(form: &mut Form<'_, '_>) {
    let Some(claims) = form.table().and_then(|table| table.get("claim")?.get_ref().as_array()) else { return };
    let name =
        |claim: &TomlItem<'_>| claim.get_ref().get("name").and_then(|name| name.get_ref().as_str().map(str::to_owned));
    let names: Vec<Option<String>> = claims.iter().take(CLAIMS_MAX).map(name).collect();
    for (at, name) in names.iter().enumerate() {
        if let Some(name) = name.as_ref().filter(|_| names[..at].contains(name)) {
            let message = format!("another claim has the name `{}`", FileReader::shorten(name));
            form.problem_of_entry("claim", at, Some("name"), message);
        }
    }
}
