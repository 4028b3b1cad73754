//! The built-in scenarios and lessons. A release build embeds them, so it needs no data folder. A debug build reads them from the
//! checkout that it was built in, so that editing one doesn't recompile the program.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::LazyLock;

use include_dir::Dir;
use netsplit_format::lesson::under_load;
use netsplit_guide::lessons::course::Catalogue;
use netsplit_session::lesson::{LESSON_INDEX_FORMAT, Lesson, LessonEntry, LessonIndex, Scenario, ScenarioEntry};

use crate::Failure;
use crate::lesson::sort_by_prerequisites;

/// The built-in source files of one kind: scenarios, lessons, interview questions, challenges or systems.
pub(super) struct Library {
    /// What messages call one of them, such as "scenario".
    pub(super) noun: &'static str,
    /// The folder of their sources in a project, below `assets`.
    pub(super) folder: &'static str,
    pub(super) extension: &'static str,
    sources: LazyLock<Sources>,
}

/// The texts of a folder's files, by file name.
type Sources = BTreeMap<String, Cow<'static, [u8]>>;

/// The sources in a folder of the checkout. `build.rs` sets `embeds_assets`.
macro_rules! sources {
    ($folder:tt) => {
        cfg_select! {
            embeds_assets => embedded(&const { include_dir::include_dir!($folder) }),
            _ => read_folder(&checkout($folder)),
        }
    };
}

/// The sources of one kind in `assets`, and those that the families keep in a folder of that name.
#[cfg(embeds_assets)]
fn with_families(mut own: Sources, kind: &str) -> Sources {
    static FAMILIES: Dir<'static> = include_dir::include_dir!("$CARGO_MANIFEST_DIR/crates/families/src");
    own.extend(FAMILIES.dirs().filter_map(|family| family.get_dir(family.path().join(kind))).flat_map(embedded));
    own
}

#[cfg(not(embeds_assets))]
fn with_families(mut own: Sources, kind: &str) -> Sources {
    let folders = entries(&checkout("$CARGO_MANIFEST_DIR/crates/families/src")).map(|family| family.path().join(kind));
    for (name, text) in folders.filter(|it| it.is_dir()).flat_map(|it| read_folder(&it)) {
        assert!(!own.contains_key(&name), "two built-in {kind} are called {name}: rename the one in the new family");
        own.insert(name, text);
    }
    own
}

/// The names and contents of the files in a folder that is embedded in the program.
fn embedded(folder: &'static Dir<'static>) -> Sources {
    let read = |file: &'static include_dir::File<'static>| {
        Some((file.path().file_name()?.to_str()?.to_owned(), file.contents().into()))
    };
    folder.files().filter_map(read).collect()
}

#[cfg(not(embeds_assets))]
fn checkout(folder: &str) -> std::path::PathBuf {
    folder.replace("$CARGO_MANIFEST_DIR", env!("CARGO_MANIFEST_DIR")).into()
}

/// The entries of a folder of the checkout. Panics if it can't be read.
#[cfg(not(embeds_assets))]
fn entries(folder: &std::path::Path) -> impl Iterator<Item = std::fs::DirEntry> + use<> {
    let unreadable = |error| panic!("a debug build needs its checkout, but can't read {}: {error}", folder.display());
    std::fs::read_dir(folder).unwrap_or_else(unreadable).flatten()
}

/// Reads the names and contents of the files in a folder of the checkout.
#[cfg(not(embeds_assets))]
fn read_folder(folder: &std::path::Path) -> Sources {
    let read = |entry: std::fs::DirEntry| {
        Some((entry.file_name().into_string().ok()?, std::fs::read(entry.path()).ok()?.into()))
    };
    entries(folder).filter_map(read).collect()
}

pub(super) static SCENARIOS: Library = Library {
    noun: "scenario",
    folder: "scenarios",
    extension: "toml",
    sources: LazyLock::new(|| with_families(sources!("$CARGO_MANIFEST_DIR/assets/scenarios"), "scenarios")),
};

pub(super) static LOAD_SCENARIOS: Library = Library {
    noun: "scenario",
    folder: "load",
    extension: "toml",
    sources: LazyLock::new(|| sources!("$CARGO_MANIFEST_DIR/assets/load")),
};

/// The scenarios as earlier releases had them, for the links that those releases made.
static EARLIER_SCENARIOS: LazyLock<Sources> =
    LazyLock::new(|| sources!("$CARGO_MANIFEST_DIR/assets/earlier-scenarios"));

/// The lessons whose runs have changed since a release, as that had them, for the homework that it set.
static EARLIER_LESSONS: LazyLock<Sources> = LazyLock::new(|| sources!("$CARGO_MANIFEST_DIR/assets/earlier-lessons"));

pub(super) static LESSONS: Library = Library {
    noun: "lesson",
    folder: "lessons",
    extension: "md",
    sources: LazyLock::new(|| with_families(sources!("$CARGO_MANIFEST_DIR/assets/lessons"), "lessons")),
};

pub(super) static INTERVIEWS: Library = Library {
    noun: "question",
    folder: "interviews",
    extension: "toml",
    sources: LazyLock::new(|| sources!("$CARGO_MANIFEST_DIR/assets/interviews")),
};

pub(super) static CHALLENGES: Library = Library {
    noun: "challenge",
    folder: "challenges",
    extension: "toml",
    sources: LazyLock::new(|| sources!("$CARGO_MANIFEST_DIR/assets/challenges")),
};

pub(super) static SYSTEMS: Library = Library {
    noun: "system",
    folder: "systems",
    extension: "toml",
    sources: LazyLock::new(|| embedded(&netsplit_format::known::FILES)),
};

impl Library {
    /// The file name of an id.
    pub(super) fn file_name(&self, id: &str) -> String {
        format!("{id}.{}", self.extension)
    }

    /// The source text of an id.
    pub(super) fn text(&self, id: &str) -> Option<&[u8]> {
        self.sources.get(&self.file_name(id)).map(|text| &**text)
    }

    /// The ids of the library's entries, which are their file names without the extension.
    pub(super) fn ids(&self) -> impl Iterator<Item = &str> {
        self.sources.keys().filter_map(|name| name.strip_suffix(self.extension)?.strip_suffix('.'))
    }
}

/// Parses the built-in scenario with this id.
fn scenario(id: &str) -> Result<Scenario, String> {
    let source = SCENARIOS.text(id).ok_or("there is no such scenario")?;
    netsplit_format::parse(source, id, Some(id)).map_err(|problems| problems.to_string())
}

/// Parses an earlier edition of a built-in scenario. `edition` is a name from `lesson::editions`.
pub(super) fn earlier_scenario(edition: &str) -> Result<Scenario, Failure> {
    let file = SCENARIOS.file_name(edition);
    let source = EARLIER_SCENARIOS.get(&file).expect("every listed edition is built in");
    netsplit_format::parse(source, &file, None).map_err(|problems| Failure::Input(problems.to_string()))
}

/// The bundled scenarios, sorted by id. One that doesn't parse is left out, so that `netsplit scenario build` can report it.
pub(super) fn scenarios() -> Vec<ScenarioEntry> {
    let mut entries: Vec<ScenarioEntry> =
        SCENARIOS.ids().filter_map(|id| Some(ScenarioEntry::of(&scenario(id).ok()?))).collect();
    entries.sort_by(|one, other| one.id.cmp(&other.id));
    entries
}

/// Parses the text of a built-in lesson of either kind.
fn lesson(id: &str, text: &[u8]) -> Option<Lesson> {
    let ids = |library: &Library| -> Vec<String> { library.ids().map(str::to_owned).collect() };
    let (scenarios, lessons) = (ids(&SCENARIOS), ids(&LESSONS));
    let library = netsplit_format::lesson::Library { scenarios: &scenarios, lessons: &lessons, load: &scenario };
    match under_load::is_load_lesson(text) {
        true => Some(under_load::parse(text, id, Some(id), &lessons).ok()?.lesson.to_lesson()),
        false => netsplit_format::lesson::parse(text, id, Some(id), &library).ok(),
    }
}

/// The editions of a built-in lesson that earlier releases had. Their files are named like `hot-keys.0.5.15.md`.
pub(super) fn earlier_lessons(id: &str) -> impl Iterator<Item = Lesson> {
    let own = EARLIER_LESSONS.iter().filter(move |(name, _)| name.split('.').next() == Some(id));
    own.filter_map(move |(_, text)| lesson(id, text))
}

/// The bundled lessons that parse, in the order of the course.
pub(super) fn lessons() -> Vec<LessonEntry> {
    let parsed = LESSONS.ids().filter_map(|id| lesson(id, LESSONS.text(id)?));
    let lessons = sort_by_prerequisites(parsed.map(|lesson| LessonEntry::of(&lesson)).collect());
    let catalogue = Catalogue::from(LessonIndex { format: LESSON_INDEX_FORMAT, lessons });
    catalogue.into_parts().into_iter().flat_map(|part| part.lessons).collect()
}
