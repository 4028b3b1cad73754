//! Watches an author's lessons and challenges, and builds the site with the last valid version of each.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use netsplit_format::lesson::id_in;
use netsplit_session::lesson::packed;
use netsplit_session::session::homework::lesson_hash;
use xxhash_rust::xxh64::xxh64;

use super::print_line;
use crate::Failure;
use crate::site::Site;
use crate::site::authored::{Authored, Loader, files_in};

/// The site as it is being served.
pub(super) struct Snapshot {
    pub(super) site: Site,
    /// A hash that changes whenever one of the author's lessons does.
    pub(super) edition: u64,
    pub(super) problems: String,
    /// The number of mistakes in each lesson that has any, by id.
    pub(super) mistakes: BTreeMap<String, usize>,
}

/// A watched lesson file: its contents when last read, its last valid version and its current problems.
#[derive(Default)]
struct WatchedFile {
    bytes: Option<Vec<u8>>,
    /// Its last valid version.
    valid: Option<Authored>,
    problems: String,
}

/// Tracks an author's lesson files, so that the site can be rebuilt when they change.
pub(super) struct Watcher<'w> {
    /// The files and folders that the command line names.
    arguments: &'w [PathBuf],
    /// The page's URL, for links to lessons.
    page: &'w str,
    files: BTreeMap<PathBuf, WatchedFile>,
}

impl<'w> Watcher<'w> {
    pub(super) fn new(arguments: &'w [PathBuf], page: &'w str) -> Self {
        Self { arguments, page, files: BTreeMap::new() }
    }

    /// Reloads and verifies the lesson files that have changed, and prints the results. Returns whether anything changed.
    pub(super) fn reload_changed(&mut self) -> bool {
        let (named, before) = (BTreeSet::from_iter(files_in(self.arguments)), self.files.len());
        // Keep watching a known file whose first line is broken: it is still being edited.
        self.files.retain(|path, _| named.contains(path) || path.exists());
        let mut has_changed = self.files.len() != before;
        for path in named {
            self.files.entry(path).or_default();
        }
        let (paths, mut loader): (Vec<PathBuf>, _) = (self.files.keys().cloned().collect(), None);
        for (path, file) in &mut self.files {
            let bytes = Some(fs::read(path).unwrap_or_default());
            if file.bytes == bytes {
                continue;
            }
            (file.bytes, has_changed) = (bytes, true);
            match loader.get_or_insert_with(|| Loader::new(&paths)).load(path) {
                Ok(own) => {
                    let (kind, id) = own.address();
                    print_line(&format!("{}: good, at {}?{kind}={id}", path.display(), self.page));
                    (file.valid, file.problems) = (Some(own), String::new());
                }
                Err(Failure::Input(problems)) => {
                    print_line(&problems);
                    file.problems = problems + "\n";
                }
                Err(Failure::Output(_) | Failure::Interrupted) => {}
            }
        }
        has_changed
    }

    /// A copy of the site with the last valid version of each watched lesson added, and the lessons' current errors.
    pub(super) fn snapshot(&self, site: &Site) -> Snapshot {
        let mut problems: String = self.files.values().map(|file| file.problems.as_str()).collect();
        let (mut all, mut addresses) = (Vec::new(), BTreeSet::new());
        for (path, own) in self.files.iter().filter_map(|(path, file)| Some((path, file.valid.as_ref()?))) {
            if addresses.insert(own.address()) {
                all.push(own.clone());
            } else {
                let (file, (_, id)) = (path.display(), own.address());
                let problem = format!("{file}: another file has the id `{id}` too, and is shown\n");
                print_line(&problem);
                problems += &problem;
            }
        }
        let ((lessons, challenges), mut site) = (Authored::by_kind(all), site.clone());
        let edition = challenges.iter().fold(0, |all, challenge| all ^ xxh64(&packed::pack(challenge), 0));
        let edition = lessons
            .iter()
            .fold(edition, |all, own| all ^ xxh64(&packed::pack(&own.placement), lesson_hash(&own.lesson)));
        site.add_lessons(&lessons);
        site.add_challenges(challenges);
        let mistakes = self.files.iter().filter_map(|(path, file)| file.mistakes(path)).collect();
        Snapshot { site, edition, problems, mistakes }
    }
}

impl WatchedFile {
    /// The lesson's id and its number of mistakes, if it has any. Without a readable id, it goes by its file's name.
    fn mistakes(&self, path: &Path) -> Option<(String, usize)> {
        if self.problems.is_empty() {
            return None;
        }
        let id = id_in(self.bytes.as_ref()?).or_else(|| Some(path.file_stem()?.to_str()?.to_owned()))?;
        // Each message starts with the file's name. The last one may stand for many more.
        let name = format!("{}:", path.display());
        let count = |message: &str| message.strip_prefix(" and ")?.strip_suffix(" more")?.parse().ok();
        let messages = self.problems.lines().filter_map(|line| line.strip_prefix(&name));
        Some((id, messages.map(|message| count(message).unwrap_or(1)).sum::<usize>().max(1)))
    }
}
