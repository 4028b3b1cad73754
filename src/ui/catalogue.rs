//! The scenarios that come with the page.

use super::fetch::{self, FetchError};
pub(crate) use netsplit_session::lesson::Entry;
use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_session::lesson::{INDEX_FORMAT, Index, Placed, Scenario, packed};
use netsplit_view::databases::named;

const FOLDER: &str = "scenarios";

/// Fetches the list of scenarios.
pub(crate) async fn load() -> Result<Vec<Entry>, FetchError> {
    index().await.map(|index| index.scenarios)
}

/// Fetches the databases that people know.
pub(crate) async fn systems() -> Result<Vec<Placed>, FetchError> {
    fetch::packed("systems/systems.bin").await
}

/// Fetches the one that people mean by a word.
///
/// # Errors
/// Why it cannot be shown, in words.
pub(crate) async fn system(word: &str) -> Result<Placed, String> {
    let all = systems().await.map_err(|error| error.to_string())?;
    named(&all, word).cloned().ok_or_else(|| format!("There is no database “{word}” here yet"))
}

/// Fetches the index: the scenarios, and the gallery of chosen ones.
pub(crate) async fn index() -> Result<Index, FetchError> {
    let file = format!("{FOLDER}/index.bin");
    let index: Index = fetch::packed(&file).await?;
    if index.format != INDEX_FORMAT {
        let reason = format!("it has format {}, but the page reads format {INDEX_FORMAT}", index.format);
        return Err(FetchError::Content { file, reason });
    }
    Ok(index)
}

/// A cache of fetched scenarios by id: a hundred runs of one scenario fetch it once.
#[derive(Default)]
pub(crate) struct Shelf(BTreeMap<String, Rc<Scenario>>);

impl Shelf {
    /// The scenario, if it is cached.
    pub(crate) fn get(&self, id: &str) -> Option<Rc<Scenario>> {
        self.0.get(id).cloned()
    }

    pub(crate) fn keep(&mut self, id: &str, scenario: Rc<Scenario>) {
        self.0.insert(id.to_owned(), scenario);
    }
}

pub(crate) async fn fetch(entry: &Entry) -> Result<Rc<Scenario>, FetchError> {
    fetch::packed(&format!("{FOLDER}/{}.bin", entry.id)).await.map(Rc::new)
}

/// Fetches a scenario by id. An id that no file can have gives another error than a missing file.
pub(crate) async fn scenario(id: &str) -> Result<Rc<Scenario>, FetchError> {
    let file = format!("{FOLDER}/{id}.bin");
    if !id.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-') {
        let reason = "a scenario's name consists of lower-case letters, digits and hyphens".to_owned();
        return Err(FetchError::Content { file, reason });
    }
    fetch::packed(&file).await.map(Rc::new)
}

/// The most bytes of a scenario from elsewhere.
const FOREIGN: usize = 256 * 1024;

/// A compiled scenario that is no part of the page: a packed file on the same host.
///
/// # Errors
/// Why it cannot be shown, in words.
pub(crate) async fn foreign(source: &str) -> Result<Rc<Scenario>, String> {
    let bytes = fetch::bytes(source).await.map_err(|error| error.to_string())?;
    if bytes.len() > FOREIGN {
        return Err(format!("{source} has {} kB, and a scenario has 256 at most", bytes.len() / 1024));
    }
    if bytes.first() == Some(&b'{') {
        return Err(format!("{source} is JSON. The page reads the file beside it that ends in .bin"));
    }
    let scenario: Scenario =
        packed::unpack(&bytes).map_err(|error| format!("{source} is no compiled scenario: {error}"))?;
    match scenario.problems().first() {
        Some(problem) => Err(format!("{source} cannot run: {problem}")),
        None => Ok(Rc::new(scenario)),
    }
}
