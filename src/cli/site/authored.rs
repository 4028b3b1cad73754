//! Finds, loads and verifies an author's own lessons.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use netsplit_session::lesson::LessonEntry;

use crate::lesson::{self, OwnLesson};
use crate::library::{self, LESSONS};
use crate::progress::ProgressReporter;
use crate::{Failure, load};

/// Loads lessons one by one. It holds what takes a pass over all lessons to find out, so that this is done only once.
pub(super) struct LessonLoader {
    /// The ids that a lesson may refer to.
    known_ids: Vec<String>,
    /// The built-in lessons, which are parsed only if an author uses one of their ids.
    built_in: Option<Vec<LessonEntry>>,
}

impl LessonLoader {
    pub(super) fn new(files: &[PathBuf]) -> Self {
        Self { known_ids: lesson::known_ids(files), built_in: None }
    }

    /// Loads a lesson and verifies it by simulation. Rejects it if it would replace a built-in one.
    pub(super) fn load(&mut self, file: &Path) -> Result<OwnLesson, Failure> {
        let own = lesson::load_and_prove_one(file, &self.known_ids)?;
        let lesson = &own.lesson;
        let is_other = |it: &LessonEntry| it.id == lesson.id && it.title != lesson.title;
        let is_taken = LESSONS.text(&lesson.id).is_some()
            && self.built_in.get_or_insert_with(library::lessons).iter().any(is_other);
        if lesson.id == "index" || is_taken {
            let (file, id) = (file.display(), &lesson.id);
            return Err(Failure::Input(format!("{file}: Netsplit has the id `{id}` already: give yours another")));
        }
        Ok(own)
    }
}

/// Loads and verifies all lessons that the arguments name, and stops at the first bad one.
pub(super) fn load_all(arguments: &[PathBuf]) -> Result<Vec<OwnLesson>, Failure> {
    let files = lessons_in(arguments);
    let mut progress = ProgressReporter::counting(files.len() as u64, "checking lessons");
    let (mut loader, mut lessons, mut files_by_id) = (LessonLoader::new(&files), Vec::new(), BTreeMap::new());
    for file in &files {
        progress.set(lessons.len() as u64);
        let own = loader.load(file)?;
        if let Some(first) = files_by_id.insert(own.lesson.id.clone(), file) {
            let (id, first, second) = (&own.lesson.id, first.display(), file.display());
            return Err(Failure::Input(format!("error: two files have the id `{id}`: {first} and {second}")));
        }
        lessons.push(own);
    }
    Ok(lessons)
}

/// The lesson files that the arguments name. From folders, takes the Markdown files that start with `+++` front matter.
pub(super) fn lessons_in(arguments: &[PathBuf]) -> Vec<PathBuf> {
    let is_lesson =
        |file: &PathBuf| load::source(file, &LESSONS).is_ok_and(|it| it.text.trim_ascii_start().starts_with(b"+++"));
    let named = |path: &PathBuf| match path.is_dir() {
        true => load::files(path, "md").into_iter().filter(is_lesson).collect(),
        false => vec![path.clone()],
    };
    arguments.iter().flat_map(named).collect()
}
