//! The repository's own files, which are the seeds, and which links, lessons and homework refer to by id.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use netsplit_challenge::Challenge;
use netsplit_format::Problems;
use netsplit_format::lesson::{Library, under_load};
use netsplit_interview::AnyQuestion;
use netsplit_session::lesson::{Lesson, Scenario};

use crate::target::Seeds;

/// Parsed files by their names without the extension.
type ById<T> = LazyLock<BTreeMap<String, T>>;

pub(crate) static SCENARIOS: ById<Scenario> = LazyLock::new(|| {
    let all = [content("scenarios", "toml"), files("assets/earlier-scenarios", "toml")].concat();
    parse_all(&all, |source| netsplit_format::parse(source, "bundled.toml", None))
});

/// Lessons under load are converted to ordinary ones.
pub(crate) static LESSONS: ById<Lesson> = LazyLock::new(|| {
    parse_all(&content("lessons", "md"), |source| match under_load::is_load_lesson(source) {
        true => under_load::parse(source, "bundled.md", None, library().lessons).map(|it| it.lesson.to_lesson()),
        false => netsplit_format::lesson::parse(source, "bundled.md", None, &library()),
    })
});

pub(crate) static CHALLENGES: ById<Challenge> = LazyLock::new(|| {
    parse_all(&content("challenges", "toml"), |source| netsplit_challenge::file::parse(source, "bundled.toml", None))
});

pub(crate) static QUESTIONS: ById<AnyQuestion> = LazyLock::new(|| questions(&content("interviews", "toml")));

pub(crate) fn questions(files: &[PathBuf]) -> BTreeMap<String, AnyQuestion> {
    parse_all(files, |source| Ok(netsplit_interview::file::parse_any(source, "bundled.toml", None)?.0))
}

/// Every scenario of a registered family or with several stores, and every tenth of the many others.
pub(crate) fn varied_scenarios() -> impl Iterator<Item = &'static Scenario> {
    let ordinary: Vec<String> = files("assets/scenarios", "toml").iter().map(id_of).collect();
    let chosen = move |(at, (id, scenario)): (usize, (&String, &'static Scenario))| {
        (at.is_multiple_of(10) || scenario.stores.is_some() || !ordinary.contains(id)).then_some(scenario)
    };
    SCENARIOS.iter().enumerate().filter_map(chosen)
}

/// What a lesson may refer to.
pub(crate) fn library() -> Library<'static> {
    static SCENARIO_IDS: LazyLock<Vec<String>> = LazyLock::new(|| SCENARIOS.keys().cloned().collect());
    static LESSON_IDS: LazyLock<Vec<String>> = LazyLock::new(|| content("lessons", "md").iter().map(id_of).collect());
    fn load(id: &str) -> Result<Scenario, String> {
        SCENARIOS.get(id).cloned().ok_or_else(|| "there is no such scenario".to_owned())
    }
    Library { scenarios: &SCENARIO_IDS, lessons: &LESSON_IDS, load: &load }
}

/// The files of one kind in `assets` and in the folders of the families.
pub(crate) fn content(kind: &str, extension: &str) -> Vec<PathBuf> {
    let folders = entries("crates/families/src").into_iter().chain([PathBuf::from("assets")]);
    folders.flat_map(|folder| files(folder.join(kind), extension)).collect()
}

/// The files with an extension in a folder of the repository, sorted by name.
pub(crate) fn files(folder: impl AsRef<Path>, extension: &str) -> Vec<PathBuf> {
    entries(folder).into_iter().filter(|path| path.extension().is_some_and(|it| it == extension)).collect()
}

pub(crate) fn read_all(files: &[PathBuf]) -> Seeds {
    files.iter().map(bytes).collect()
}

pub(crate) fn text(file: impl AsRef<Path>) -> String {
    String::from_utf8(bytes(file)).expect("the file is text")
}

pub(crate) fn bytes(file: impl AsRef<Path>) -> Vec<u8> {
    let path = root().join(file);
    fs::read(&path).unwrap_or_else(|error| panic!("cannot read {}: {error}", path.display()))
}

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("this package is a folder of the repository")
}

fn entries(folder: impl AsRef<Path>) -> Vec<PathBuf> {
    let entries = fs::read_dir(root().join(folder)).into_iter().flatten().flatten();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

fn id_of(file: impl AsRef<Path>) -> String {
    file.as_ref().file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

fn parse_all<T>(files: &[PathBuf], parse: impl Fn(&[u8]) -> Result<T, Problems>) -> BTreeMap<String, T> {
    let parse = |file: &PathBuf| parse(&bytes(file)).unwrap_or_else(|why| panic!("{}: {why}", file.display()));
    files.iter().map(|file| (id_of(file), parse(file))).collect()
}
