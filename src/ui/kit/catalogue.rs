//! Fetches the scenarios and database profiles that ship with the page.

use super::dropped_files::RECORDING_PAGE;
use super::fetch::{self, FetchError};
pub(crate) use netsplit_session::lesson::ScenarioEntry;
use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_guide::databases::find_by_name;
use netsplit_session::lesson::{INDEX_FORMAT, MeasuredSystem, Scenario, ScenarioIndex, SystemCard, packed};

/// The folder of compiled scenarios, relative to the page's URL.
const FOLDER: &str = "scenarios";

/// Fetches the list of scenarios.
pub(crate) async fn fetch_list() -> Result<Vec<ScenarioEntry>, FetchError> {
    fetch_index().await.map(|index| index.scenarios)
}

/// Fetches the profiles of the well-known databases that are listed.
pub(crate) async fn fetch_systems() -> Result<Vec<MeasuredSystem>, FetchError> {
    fetch::packed("systems/systems.bin").await
}

/// Fetches the profiles that are no longer listed, but still open under their names.
async fn fetch_superseded() -> Result<Vec<MeasuredSystem>, FetchError> {
    fetch::packed("systems/superseded.bin").await
}

/// Fetches the profiles of all databases, listed or not.
pub(crate) async fn fetch_all_systems() -> Result<Vec<MeasuredSystem>, FetchError> {
    let mut all = fetch_systems().await?;
    all.extend(fetch_superseded().await?);
    Ok(all)
}

/// Fetches all databases with their cards, in the order of the list. The superseded ones are among them.
pub(crate) async fn fetch_cards() -> Result<Vec<(MeasuredSystem, SystemCard)>, FetchError> {
    let (systems, cards): (_, Vec<SystemCard>) =
        (fetch_all_systems().await?, fetch::packed("systems/cards.bin").await?);
    let with_card =
        |it: MeasuredSystem| cards.iter().find(|card| card.id == it.system.id).map(|card| (it, card.clone()));
    let mut all: Vec<_> = systems.into_iter().filter_map(with_card).collect();
    netsplit_sim::base::sort_by_key(&mut all, |(_, card)| card.position);
    Ok(all)
}

/// Fetches the ids of the databases that have a recording. The playground needs no more of their cards.
pub(crate) async fn fetch_recorded_ids() -> Result<Vec<String>, FetchError> {
    fetch::packed("systems/recorded.bin").await
}

/// The address of a database's replay: its simulation, with its bundled recording if it has one.
pub(crate) fn recording_url(id: &str) -> String {
    format!("{RECORDING_PAGE}&system={id}")
}

/// Fetches a database profile by any of its names.
///
/// # Errors
/// A message for the user if the list can't be fetched or has no such database.
pub(crate) async fn fetch_system(word: &str) -> Result<MeasuredSystem, String> {
    let mut all = fetch_systems().await.map_err(|error| error.to_string())?;
    if find_by_name(&all, word).is_none() {
        all = fetch_superseded().await.map_err(|error| error.to_string())?;
    }
    find_by_name(&all, word).cloned().ok_or_else(|| format!("There is no database “{word}” here yet"))
}

/// Fetches the index of scenarios, including the gallery.
pub(crate) async fn fetch_index() -> Result<ScenarioIndex, FetchError> {
    let file = format!("{FOLDER}/index.bin");
    let index: ScenarioIndex = fetch::packed(&file).await?;
    if index.format != INDEX_FORMAT {
        let reason = format!("it has format {}, but the page reads format {INDEX_FORMAT}", index.format);
        return Err(FetchError::Content { file, reason });
    }
    Ok(index)
}

/// A cache of fetched scenarios by id: a hundred runs of one scenario fetch it once.
#[derive(Default)]
pub(crate) struct ScenarioCache(BTreeMap<String, Rc<Scenario>>);

impl ScenarioCache {
    /// The scenario, if it is cached.
    pub(crate) fn get(&self, id: &str) -> Option<Rc<Scenario>> {
        self.0.get(id).cloned()
    }

    pub(crate) fn insert(&mut self, id: &str, scenario: Rc<Scenario>) {
        self.0.insert(id.to_owned(), scenario);
    }
}

/// Fetches the compiled scenario that an entry of the scenario list refers to.
pub(crate) async fn fetch_entry(entry: &ScenarioEntry) -> Result<Rc<Scenario>, FetchError> {
    fetch_file(&entry.id).await
}

/// Fetches a scenario by id. A malformed id gives a different error from a missing file.
pub(crate) async fn fetch_scenario(id: &str) -> Result<Rc<Scenario>, FetchError> {
    if !id.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-') {
        let reason = "a scenario's name consists of lower-case letters, digits and hyphens".to_owned();
        return Err(FetchError::Content { file: format!("{FOLDER}/{id}.bin"), reason });
    }
    fetch_file(id).await
}

/// Fetches a compiled scenario by its file name, without the extension. The name must not come from a user.
pub(crate) async fn fetch_file(name: &str) -> Result<Rc<Scenario>, FetchError> {
    fetch::packed(&format!("{FOLDER}/{name}.bin")).await.map(Rc::new)
}

/// The size limit for a scenario that doesn't ship with the page.
const MAX_EXTERNAL_BYTES: usize = 256 * 1024;

/// Fetches a compiled scenario that doesn't ship with the page, from a packed file on the same host.
///
/// # Errors
/// A message for the user if it can't be fetched or decoded.
pub(crate) async fn fetch_external(source: &str) -> Result<Rc<Scenario>, String> {
    let bytes = fetch::bytes(source).await.map_err(|error| error.to_string())?;
    if bytes.len() > MAX_EXTERNAL_BYTES {
        return Err(format!("{source} has {} kB, and a scenario has 256 at most", bytes.len() / 1024));
    }
    if bytes.first() == Some(&b'{') {
        return Err(format!("{source} is JSON. The page reads the file beside it that ends in .bin"));
    }
    packed::unpack(&bytes).map(Rc::new).map_err(|error| format!("{source} is no compiled scenario: {error}"))
}
