//! The built-in scenarios and lessons. They are embedded in the binary, so it needs no data folder.

use std::path::Path;

use include_dir::{Dir, include_dir};
use netsplit::lesson::format::lesson::under_load;
use netsplit::lesson::{LessonEntry, Scenario, ScenarioEntry, format};

use crate::Failure;
use crate::lesson::sort_by_prerequisites;

/// The built-in source files of one kind: scenarios, lessons, interview questions or systems.
pub(super) struct Library {
    /// What messages call one of them, such as "scenario".
    pub(super) noun: &'static str,
    /// The folder of their sources in a project, below `assets`.
    pub(super) folder: &'static str,
    pub(super) extension: &'static str,
    sources: Dir<'static>,
}

pub(super) static SCENARIOS: Library = Library {
    noun: "scenario",
    folder: "scenarios",
    extension: "toml",
    sources: include_dir!("$CARGO_MANIFEST_DIR/assets/scenarios"),
};

pub(super) static LOAD_SCENARIOS: Library = Library {
    noun: "scenario",
    folder: "load",
    extension: "toml",
    sources: include_dir!("$CARGO_MANIFEST_DIR/assets/load"),
};

/// The scenarios as earlier releases had them, for the links that those releases made.
static EARLIER_SCENARIOS: Dir<'static> = include_dir!("$CARGO_MANIFEST_DIR/assets/earlier-scenarios");

pub(super) static LESSONS: Library = Library {
    noun: "lesson",
    folder: "lessons",
    extension: "md",
    sources: include_dir!("$CARGO_MANIFEST_DIR/assets/lessons"),
};

pub(super) static INTERVIEWS: Library = Library {
    noun: "question",
    folder: "interviews",
    extension: "toml",
    sources: include_dir!("$CARGO_MANIFEST_DIR/assets/interviews"),
};

pub(super) static SYSTEMS: Library =
    Library { noun: "system", folder: "systems", extension: "toml", sources: format::known::FILES };

impl Library {
    /// The file name of an id.
    pub(super) fn file_name(&self, id: &str) -> String {
        format!("{id}.{}", self.extension)
    }

    /// The source text of an id.
    pub(super) fn text(&self, id: &str) -> Option<&'static [u8]> {
        self.sources.get_file(self.file_name(id)).map(|file| file.contents())
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = &str> {
        self.sources.files().filter_map(|file| Path::new(file.path()).file_stem()?.to_str())
    }
}

/// Parses the built-in scenario with this id.
fn scenario(id: &str) -> Result<Scenario, String> {
    let source = SCENARIOS.text(id).ok_or("there is no such scenario")?;
    format::parse(source, id, Some(id)).map_err(|problems| problems.to_string())
}

/// Parses an earlier edition of a built-in scenario. `edition` is a name from `lesson::editions`.
pub(super) fn earlier_scenario(edition: &str) -> Result<Scenario, Failure> {
    let file = SCENARIOS.file_name(edition);
    let source = EARLIER_SCENARIOS.get_file(&file).expect("every listed edition is built in");
    format::parse(source.contents(), &file, None).map_err(|problems| Failure::Input(problems.to_string()))
}

/// The bundled scenarios, sorted by id. One that doesn't parse is left out, so that `netsplit scenario build` can report it.
pub(super) fn scenarios() -> Vec<ScenarioEntry> {
    let mut entries: Vec<ScenarioEntry> =
        SCENARIOS.ids().filter_map(|id| Some(ScenarioEntry::of(&scenario(id).ok()?))).collect();
    entries.sort_by(|one, other| one.id.cmp(&other.id));
    entries
}

/// The bundled lessons that parse, each after its prerequisites.
pub(super) fn lessons() -> Vec<LessonEntry> {
    let ids = |library: &Library| -> Vec<String> { library.ids().map(str::to_owned).collect() };
    let (scenarios, lessons) = (ids(&SCENARIOS), ids(&LESSONS));
    let library = format::lesson::Library { scenarios: &scenarios, lessons: &lessons, load: &scenario };
    let parsed = LESSONS.ids().filter_map(|id| match LESSONS.text(id)? {
        text if under_load::is_load_lesson(text) => {
            Some(under_load::parse(text, id, Some(id), &lessons).ok()?.lesson.text())
        }
        text => format::lesson::parse(text, id, Some(id), &library).ok(),
    });
    sort_by_prerequisites(parsed.map(|lesson| LessonEntry::of(&lesson)).collect())
}
