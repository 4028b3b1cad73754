//! Finds, loads and verifies an author's own lessons and challenges.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use netsplit_challenge::Challenge;
use netsplit_session::lesson::LessonEntry;

use crate::lesson::{self, OwnLesson};
use crate::library::{self, LESSONS};
use crate::progress::ProgressReporter;
use crate::{Failure, challenge, load};

/// Loads files one by one. It holds what takes a pass over all lessons to find out, so that this is done only once.
pub(super) struct Loader {
    /// The ids that a lesson may refer to.
    known_ids: Vec<String>,
    /// The built-in lessons, which are parsed only if an author uses one of their ids.
    built_in: Option<Vec<LessonEntry>>,
}

impl Loader {
    pub(super) fn new(files: &[PathBuf]) -> Self {
        Self { known_ids: lesson::known_ids(files), built_in: None }
    }

    /// Loads a lesson or a challenge, and verifies it by simulation. Rejects it if it would replace a built-in one.
    pub(super) fn load(&mut self, file: &Path) -> Result<Authored, Failure> {
        if challenge::is_challenge(file) {
            return Ok(Authored::Challenge(Box::new(challenge::load_own(file)?)));
        }
        let own = lesson::load_and_prove_one(file, &self.known_ids)?;
        let lesson = &own.lesson;
        let is_other = |it: &LessonEntry| it.id == lesson.id && it.title != lesson.title;
        let is_taken = LESSONS.text(&lesson.id).is_some()
            && self.built_in.get_or_insert_with(library::lessons).iter().any(is_other);
        if lesson.id == "index" || is_taken {
            let (file, id) = (file.display(), &lesson.id);
            return Err(Failure::Input(format!("{file}: Netsplit has the id `{id}` already: give yours another")));
        }
        Ok(Authored::Lesson(own))
    }
}

/// One of an author's files, loaded and verified.
#[derive(Clone)]
pub(super) enum Authored {
    Lesson(OwnLesson),
    Challenge(Box<Challenge>),
}

impl Authored {
    /// The parameter that opens it on the page, and its id.
    pub(super) fn address(&self) -> (&'static str, &str) {
        match self {
            Self::Lesson(own) => ("lesson", &own.lesson.id),
            Self::Challenge(challenge) => ("challenge", &challenge.id),
        }
    }

    /// Separates lessons from challenges.
    pub(super) fn by_kind(all: Vec<Self>) -> (Vec<OwnLesson>, Vec<Challenge>) {
        let (mut lessons, mut challenges) = (Vec::new(), Vec::new());
        for file in all {
            match file {
                Self::Lesson(own) => lessons.push(own),
                Self::Challenge(challenge) => challenges.push(*challenge),
            }
        }
        (lessons, challenges)
    }
}

/// Loads and verifies all lessons and challenges that the arguments name, and stops at the first bad one.
pub(super) fn load_all(arguments: &[PathBuf]) -> Result<(Vec<OwnLesson>, Vec<Challenge>), Failure> {
    let files = files_in(arguments);
    let mut progress = ProgressReporter::counting(files.len() as u64, "checking lessons");
    let (mut loader, mut all, mut files_by_id) = (Loader::new(&files), Vec::new(), BTreeMap::new());
    for file in &files {
        progress.set(all.len() as u64);
        let own = loader.load(file)?;
        let (kind, id) = own.address();
        if let Some(first) = files_by_id.insert((kind, id.to_owned()), file) {
            let (first, second) = (first.display(), file.display());
            return Err(Failure::Input(format!("error: two files have the id `{id}`: {first} and {second}")));
        }
        all.push(own);
    }
    Ok(Authored::by_kind(all))
}

/// The files that the arguments name. From folders, takes the Markdown files that start with `+++` front matter, and the TOML files
/// with a `[challenge]` table.
pub(super) fn files_in(arguments: &[PathBuf]) -> Vec<PathBuf> {
    let is_lesson =
        |file: &PathBuf| load::source(file, &LESSONS).is_ok_and(|it| it.text.trim_ascii_start().starts_with(b"+++"));
    let in_folder = |path: &PathBuf| {
        let challenges = load::files(path, "toml").into_iter().filter(|file| challenge::is_challenge(file));
        load::files(path, "md").into_iter().filter(is_lesson).chain(challenges).collect()
    };
    arguments.iter().flat_map(|path| if path.is_dir() { in_folder(path) } else { vec![path.clone()] }).collect()
}
