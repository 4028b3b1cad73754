//! The scenarios and lessons that come with the program. They are compiled into it, so that it needs no folder beside it.

use std::path::Path;

use include_dir::{Dir, include_dir};
use netsplit::lesson::{Entry, LessonEntry, Scenario, format};

use crate::lesson::in_order;

/// Either the scenarios or the lessons.
pub(super) struct Library {
    pub(super) word: &'static str,
    /// The folder of their sources in a project, below `assets`.
    pub(super) folder: &'static str,
    pub(super) extension: &'static str,
    sources: Dir<'static>,
}

pub(super) static SCENARIOS: Library = Library {
    word: "scenario",
    folder: "scenarios",
    extension: "toml",
    sources: include_dir!("$CARGO_MANIFEST_DIR/assets/scenarios"),
};

pub(super) static LESSONS: Library = Library {
    word: "lesson",
    folder: "lessons",
    extension: "md",
    sources: include_dir!("$CARGO_MANIFEST_DIR/assets/lessons"),
};

pub(super) static INTERVIEWS: Library = Library {
    word: "question",
    folder: "interviews",
    extension: "toml",
    sources: include_dir!("$CARGO_MANIFEST_DIR/assets/interviews"),
};

pub(super) static SYSTEMS: Library =
    Library { word: "system", folder: "systems", extension: "toml", sources: format::known::FILES };

impl Library {
    /// The file name of an id.
    pub(super) fn file(&self, id: &str) -> String {
        format!("{id}.{}", self.extension)
    }

    /// The source text of an id.
    pub(super) fn text(&self, id: &str) -> Option<&'static [u8]> {
        self.sources.get_file(self.file(id)).map(|file| file.contents())
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = &str> {
        self.sources.files().filter_map(|file| Path::new(file.path()).file_stem()?.to_str())
    }
}

fn scenario(id: &str) -> Result<Scenario, String> {
    let source = SCENARIOS.text(id).ok_or("there is no such scenario")?;
    format::parse(source, id, Some(id)).map_err(|problems| problems.to_string())
}

/// The bundled scenarios, sorted by id. One that doesn't parse is left out, so that `netsplit scenario build` can report it.
pub(super) fn scenarios() -> Vec<Entry> {
    let mut entries: Vec<Entry> = SCENARIOS.ids().filter_map(|id| Some(Entry::of(&scenario(id).ok()?))).collect();
    entries.sort_by(|one, other| one.id.cmp(&other.id));
    entries
}

/// The bundled lessons that parse, each after its prerequisites.
pub(super) fn lessons() -> Vec<LessonEntry> {
    let ids = |library: &Library| -> Vec<String> { library.ids().map(str::to_owned).collect() };
    let (scenarios, lessons) = (ids(&SCENARIOS), ids(&LESSONS));
    let library = format::lesson::Library { scenarios: &scenarios, lessons: &lessons, load: &scenario };
    let parsed = LESSONS.ids().filter_map(|id| format::lesson::parse(LESSONS.text(id)?, id, Some(id), &library).ok());
    in_order(parsed.map(|lesson| LessonEntry::of(&lesson)).collect())
}
