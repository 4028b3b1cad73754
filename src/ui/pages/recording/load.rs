//! Loads a bundled recording or the user's own, and simulates its database.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::databases::{is_listed, recording_id};
use netsplit_load_view::recording::{Comparison, simulate_unrecorded};
use netsplit_recording::Recording;
use netsplit_session::lesson::{KnownSystem, SystemCard};
use web_sys::{File, HtmlInputElement};

use crate::ui::kit::dropped_files::{self, RECORDING_PAGE};
use crate::ui::kit::url_parameters::shortened;
use crate::ui::kit::{catalogue, fetch};

/// A database with its simulation, and with its recording if it has one.
pub(super) struct Loaded {
    pub(super) known: KnownSystem,
    pub(super) card: SystemCard,
    runs: Runs,
    /// `None` unless the recording is the user's own.
    pub(super) file_name: Option<String>,
    /// Every database, in the order of the list.
    pub(super) databases: Vec<(KnownSystem, SystemCard)>,
}

enum Runs {
    Compared(Box<Comparison>),
    Simulated(Box<Recording>),
}

impl Loaded {
    /// `None` for a database without a recording.
    pub(super) fn comparison(&self) -> Option<&Comparison> {
        if let Runs::Compared(it) = &self.runs { Some(it) } else { None }
    }

    /// The real database's recording if `is_real` and there is one, or else that of its simulation.
    pub(super) fn run(&self, is_real: bool) -> &Recording {
        match &self.runs {
            Runs::Compared(it) if is_real => &it.real,
            Runs::Compared(it) => &it.simulated,
            Runs::Simulated(it) => it,
        }
    }
}

/// Loads recordings, and holds the last one loaded, any error, and whether it is still loading.
#[derive(Clone, Copy)]
pub(super) struct Loader {
    /// It stays if a later load fails.
    pub(super) loaded: RwSignal<Option<Arc<Loaded>>>,
    pub(super) error: RwSignal<Option<String>>,
    pub(super) is_loading: RwSignal<bool>,
}

impl Loader {
    /// Loads the named database, or else the file that this tab opened last.
    pub(super) fn start(system: Option<String>) -> Self {
        let loader = Self { loaded: RwSignal::new(None), error: RwSignal::new(None), is_loading: RwSignal::new(true) };
        dropped_files::listen(move |file| loader.open(file));
        spawn_local(async move {
            match (system, dropped_files::kept_recording()) {
                (Some(word), _) => loader.finish(load_bundled(&word).await),
                (None, Some((name, text))) => {
                    loader.finish(load_own(&name, &text).await.map_err(|why| rejection(&name, &why)))
                }
                (None, None) => {}
            }
            loader.is_loading.set(false);
        });
        loader
    }

    /// Shows a newly loaded recording and clears the error, or shows the error and keeps the previous recording.
    fn finish(self, result: Result<Loaded, String>) {
        self.error.set(result.map(|loaded| self.loaded.set(Some(Arc::new(loaded)))).err());
    }

    /// Loads the user's recording file in the background, and keeps it so that reloading the page shows it again.
    fn open(self, file: File) {
        spawn_local(async move {
            let load = async {
                Recording::check_size(file.size() as usize).map_err(|error| error.to_string())?;
                let text = dropped_files::read(&file).await?;
                let loaded = load_own(&file.name(), &text).await?;
                // With both of these, a reload shows the same file.
                dropped_files::keep_recording(&file.name(), &text);
                let _ =
                    window().history().and_then(|it| it.replace_state_with_url(&"".into(), "", Some(RECORDING_PAGE)));
                Ok(loaded)
            };
            self.finish(load.await.map_err(|why: String| rejection(&file.name(), &why)));
        });
    }

    /// The "Open a file" control, which loads the recording that the user picks.
    pub(super) fn file_picker(self) -> impl IntoView {
        let pick = move |event| {
            let input: HtmlInputElement = event_target(&event);
            if let Some(file) = input.files().and_then(|files| files.get(0)) {
                self.open(file);
            }
            // Otherwise choosing the same file again would do nothing.
            input.set_value("");
        };
        view! { <label class="replay-open">"Open a file"<input type="file" class="unseen" on:change=pick /></label> }
    }
}

/// The error message for a file that can't be opened as a recording.
fn rejection(name: &str, why: &str) -> String {
    // The command line's way of marking keywords would show as stray characters here.
    format!("{name} cannot be opened: {}", why.replace('`', ""))
}

/// Fetches a bundled recording by its system's id.
pub(super) async fn fetch_recording(id: &str) -> Result<Recording, String> {
    let file = format!("recordings/{}.jsonl", recording_id(id));
    let text = fetch::text(&file).await.map_err(|error| error.to_string())?;
    Recording::parse(&text).map_err(|error| rejection(&file, &error.to_string()))
}

/// Fetches the profiles of all databases.
async fn fetch_databases() -> Result<Vec<(KnownSystem, SystemCard)>, String> {
    let all = catalogue::fetch_cards().await.map_err(|error| error.to_string())?;
    Ok(all.into_iter().map(|(it, card)| (it.system, card)).collect())
}

/// Simulates the database that `word` names, and compares that with its bundled recording if it has one.
async fn load_bundled(word: &str) -> Result<Loaded, String> {
    let databases = fetch_databases().await?;
    let found = databases.iter().find(|(it, _)| it.is_called(word)).cloned();
    let (known, card) = found.ok_or(format!("There is no database “{}”", shortened(word)))?;
    let runs = match &card.recorded {
        Some(recorded) => Runs::Compared(Comparison::new(&known, recorded, fetch_recording(&known.id).await?).into()),
        None => Runs::Simulated(simulate_unrecorded(&known).into()),
    };
    Ok(Loaded { known, card, runs, file_name: None, databases })
}

/// Parses the text of the user's recording file, and compares it with the listed model of the database in its header.
async fn load_own(name: &str, text: &str) -> Result<Loaded, String> {
    let real = Recording::parse(text).map_err(|error| error.to_string())?;
    let databases = fetch_databases().await?;
    let found =
        databases.iter().find(|(it, _)| is_listed(&it.id) && recording_id(&it.id) == real.setup.system).cloned();
    let no_model = "this version of the page has no model of the system in its header";
    let (known, card) = found.ok_or(no_model)?;
    let runs = Runs::Compared(Comparison::new(&known, card.recorded.as_ref().ok_or(no_model)?, real).into());
    Ok(Loaded { known, card, runs, file_name: Some(name.to_owned()), databases })
}
