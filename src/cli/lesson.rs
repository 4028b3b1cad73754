//! `netsplit lesson`: checks lessons, proves them by simulation, and compiles them.

mod new;

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use netsplit_format::Problems;
use netsplit_format::lesson::{Library, heading_lines, id_in, parse, parse_own, under_load};
use netsplit_guide::lessons::course::{CATALOGUE_FORMAT, Catalogue, Placement};
use netsplit_load::lesson::LoadLesson;
use netsplit_session::lesson::{LESSON_INDEX_FORMAT, Lesson, LessonEntry, LessonIndex};
use netsplit_session::session::proof::{SeedProver, prove};

use crate::folder::{self, write_if_changed};
use crate::library::{self, LESSONS, SCENARIOS};
use crate::load::{self, SourceFile};
use crate::progress::ProgressReporter;
use crate::{Failure, interrupt, output, question};

pub(super) use new::new;

/// Lessons by id, each with its source.
type Lessons = BTreeMap<String, (LessonSource, OwnLesson)>;

/// A lesson's file, and what it lacks.
struct LessonSource {
    source: SourceFile,
    warnings: Vec<String>,
}

/// A lesson of either kind, with its place in its author's course if it names one.
#[derive(Clone)]
pub(super) struct OwnLesson {
    pub(super) lesson: Arc<Lesson>,
    /// What `lesson` was converted from, and is compiled to, if it is under load.
    pub(super) under_load: Option<Arc<LoadLesson>>,
    pub(super) placement: Option<Placement>,
}

/// Serializes as the compiled lesson.
impl serde::Serialize for OwnLesson {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &self.under_load {
            Some(lesson) => lesson.as_ref().serialize(serializer),
            None => self.lesson.as_ref().serialize(serializer),
        }
    }
}

impl LessonSource {
    fn print_warnings(&self) {
        self.warnings.iter().for_each(|warning| output::print_error(warning));
    }
}

/// `netsplit lesson check`: verifies lessons and interview questions by simulation, and returns whether all pass. With
/// `each`, prints every run of a question.
pub(super) fn check(files: &[PathBuf], each: bool) -> Result<bool, Failure> {
    let (questions, files): (Vec<PathBuf>, Vec<PathBuf>) =
        files.iter().cloned().partition(|file| question::is_question(file));
    let lessons = load_all(&files)?;
    lessons.values().for_each(|(source, _)| source.print_warnings());
    let mut out = output::stdout();
    let is_good = prove_all(&lessons, &mut out)? & question::load_and_prove(&questions, each, &mut out)?.is_some();
    out.flush()?;
    Ok(is_good)
}

/// `netsplit lesson build`: compiles lessons or interview questions into `folder` for the web page. With `proves`, it
/// verifies them first.
pub(super) fn build(files: &[PathBuf], folder: &Path, proves: bool) -> Result<bool, Failure> {
    let questions = files.iter().filter(|file| question::is_question(file)).count();
    if questions == files.len() {
        return question::build(files, folder, proves);
    }
    if questions > 0 {
        let why = "error: lessons and interview questions go into folders of their own: build one kind at a time";
        return Err(Failure::Input(why.to_owned()));
    }
    let lessons = load_all(files)?;
    lessons.values().for_each(|(source, _)| source.print_warnings());
    let mut out = output::stdout();
    if proves && !prove_all(&lessons, &mut out)? {
        out.flush()?;
        return Ok(false);
    }
    if lessons.contains_key("index") {
        return Err(Failure::Input("error: a lesson cannot have the id `index`: that file lists them all".to_owned()));
    }
    let new: Vec<LessonEntry> = lessons.values().map(|(_, it)| LessonEntry::of(&it.lesson)).collect();
    let mut index = load_existing_index(folder, &new)?;
    add_to_index(&mut index, new, lessons.values().filter_map(|(_, it)| it.placement.clone()));
    folder::create(folder)?;
    let mut written = 0;
    for (id, (_, lesson)) in &lessons {
        written += u32::from(write_if_changed(&folder.join(format!("{id}.json")), lesson)?);
    }
    let count = index.lessons.len();
    written += u32::from(write_if_changed(&folder.join("index.json"), &index)?);
    writeln!(out, "{}: {count} lessons and their index, {written} files written", folder.display())?;
    out.flush()?;
    Ok(true)
}

/// `netsplit lesson seeds`: prints up to `count` of the seeds `1..=tries` with which a lesson still holds, for
/// homework. Returns whether it found any.
pub(super) fn seeds(file: &PathBuf, count: u8, tries: u32) -> Result<bool, Failure> {
    let mut lessons = load_all(std::slice::from_ref(file))?;
    if lessons.values().any(|(_, it)| it.under_load.is_some()) {
        return Err(Failure::Input(
            "error: a lesson under load has no `seeds`: all its homework runs with each scenario's own".to_owned(),
        ));
    }
    // The existing seeds may no longer pass, which may be why the user wants new ones.
    lessons.values_mut().for_each(|(_, it)| Arc::make_mut(&mut it.lesson).seeds.clear());
    let mut out = output::stdout();
    let mut found = Vec::new();
    for (_, OwnLesson { lesson, .. }) in lessons.values() {
        let seeds = SeedProver::of(lesson);
        if !seeds.proof.is_good() {
            prove_all(&lessons, &mut out)?;
            break;
        }
        let good = (1..=tries).take_while(|_| !interrupt::is_requested());
        let good = good.filter(|seed| *seed != lesson.scenario.seed && seeds.prove(*seed).is_ok());
        found = good.take(count.into()).collect();
        interrupt::check()?;
        match found.is_empty() {
            true => {
                writeln!(out, "none of {tries} seeds tells the same story: all homework has the lesson's own seed")?
            }
            false => writeln!(out, "seeds = {found:?}")?,
        }
    }
    out.flush()?;
    Ok(!found.is_empty())
}

/// Reads lesson files without verifying their statements by simulation.
pub(super) fn read_all(files: &[PathBuf]) -> Result<Vec<OwnLesson>, Failure> {
    Ok(load_all(files)?.into_values().map(|(_, lesson)| lesson).collect())
}

/// Reads lessons, and proves them by simulation. Any refuted statement is an error.
pub(super) fn load_and_prove(files: &[PathBuf]) -> Result<Vec<OwnLesson>, Failure> {
    require_proof(load_all(files)?)
}

/// Like `load_and_prove`, for one of many lessons whose `known_ids` have been collected once.
pub(super) fn load_and_prove_one(file: &Path, known_ids: &[String]) -> Result<OwnLesson, Failure> {
    let (source, lesson) = read(file, known_ids)?;
    source.print_warnings();
    Ok(require_proof(Lessons::from([(lesson.lesson.id.clone(), (source, lesson))]))?.remove(0))
}

/// Returns the lessons if all their statements hold, and otherwise an error that lists the refuted ones.
fn require_proof(lessons: Lessons) -> Result<Vec<OwnLesson>, Failure> {
    let mut said = Vec::new();
    if !prove_all(&lessons, &mut said)? {
        return Err(Failure::Input(String::from_utf8_lossy(&said).into_owned()));
    }
    Ok(lessons.into_values().map(|(_, lesson)| lesson).collect())
}

/// Loads a folder's existing index, and checks that the new lessons can be added to it.
fn load_existing_index(folder: &Path, new: &[LessonEntry]) -> Result<Catalogue, Failure> {
    // The first packed format can only be read as the type that wrote it.
    let plain = || folder::read_index::<LessonIndex>(folder).map(|index| index.map(Catalogue::from));
    let index = folder::read_index::<Catalogue>(folder).or_else(|error| plain().map_err(|_| error))?;
    let mut index = index.unwrap_or_else(|| LessonIndex { format: LESSON_INDEX_FORMAT, lessons: Vec::new() }.into());
    folder::check_format(folder, index.format, CATALOGUE_FORMAT)?;
    index.lessons.retain(|entry| folder::has_file(folder, &entry.file));
    let titled = |all: &[LessonEntry]| -> Vec<folder::IdAndTitle> {
        all.iter().map(|entry| (entry.id.clone(), entry.title.clone())).collect()
    };
    folder::reject_builtin_clashes(
        folder,
        &LESSONS,
        &titled(&index.lessons),
        &titled(new),
        &titled(&library::lessons()),
    )?;
    Ok(index)
}

/// Adds lessons to an index, replacing those with the same id. `placements` are those of the `new` lessons.
pub(super) fn add_to_index(index: &mut Catalogue, new: Vec<LessonEntry>, placements: impl Iterator<Item = Placement>) {
    let ids: Vec<String> = new.iter().map(|entry| entry.id.clone()).collect();
    folder::upsert(&mut index.lessons, new, |entry| &entry.id);
    index.lessons = sort_by_prerequisites(std::mem::take(&mut index.lessons));
    index.place(&ids.iter().map(String::as_str).collect(), placements);
}

/// The order in which to take the lessons: each comes after all its prerequisites. Of those that could come next, the easiest
/// comes first, then by section and id.
pub(super) fn sort_by_prerequisites(mut left: Vec<LessonEntry>) -> Vec<LessonEntry> {
    left.sort_by_key(|lesson| (lesson.level, lesson.section, lesson.id.clone()));
    let positions: BTreeMap<&str, usize> = left.iter().enumerate().map(|(at, it)| (it.id.as_str(), at)).collect();
    let (mut unmet, mut dependents) = (vec![0_usize; left.len()], vec![Vec::new(); left.len()]);
    for (at, lesson) in left.iter().enumerate() {
        for &prerequisite in lesson.prereqs.iter().filter_map(|id| positions.get(id.as_str())) {
            unmet[at] += 1;
            dependents[prerequisite].push(at);
        }
    }
    // Ordered by whether a lesson still waits, so if the remaining lessons require each other, the first is taken.
    let mut queue: BTreeSet<(bool, usize)> = unmet.iter().enumerate().map(|(at, count)| (*count > 0, at)).collect();
    let mut entries = Vec::new();
    while let Some((_, next)) = queue.pop_first() {
        entries.push(left[next].clone());
        for &at in &dependents[next] {
            unmet[at] -= 1;
            if unmet[at] == 0 && queue.remove(&(true, at)) {
                queue.insert((false, at));
            }
        }
    }
    entries
}

/// Loads lesson files, keyed by id. The error lists all problems of all files.
fn load_all(files: &[PathBuf]) -> Result<Lessons, Failure> {
    let mut lessons = Lessons::new();
    let mut problems = Vec::new();
    let ids = known_ids(files);
    for path in files {
        interrupt::check()?;
        match read(path, &ids) {
            Ok((source, lesson)) => {
                let (id, file) = (lesson.lesson.id.clone(), source.source.file.clone());
                if lessons.insert(id.clone(), (source, lesson)).is_some() {
                    problems.push(format!("{file}: another file has the id `{id}` too"));
                }
            }
            Err(Failure::Input(message)) => problems.push(message),
            Err(other) => return Err(other),
        }
    }
    if problems.is_empty() { Ok(lessons) } else { Err(Failure::Input(problems.join("\n"))) }
}

/// The ids that a lesson may refer to: of the lessons that are read with it, of those in the same folders, and of those in the
/// program.
pub(super) fn known_ids(files: &[PathBuf]) -> Vec<String> {
    let folders: BTreeSet<&Path> = files.iter().filter_map(|file| file.parent()).collect();
    let beside = folders.into_iter().flat_map(|folder| load::files(folder, "md"));
    let all: BTreeSet<PathBuf> = beside.chain(files.iter().cloned()).collect();
    let id = |path: &PathBuf| {
        let source = load::source(path, &LESSONS).ok()?;
        // A lesson that is still being written goes by the name of its file.
        id_in(&source.text).or_else(|| Some(path.file_stem()?.to_str()?.to_owned()))
    };
    all.iter().filter_map(id).chain(load::known_ids(&LESSONS)).collect()
}

/// Reads and parses a lesson file. `lessons` are the ids of the lessons that it may refer to.
fn read(path: &Path, lessons: &[String]) -> Result<(LessonSource, OwnLesson), Failure> {
    let source = load::source(path, &LESSONS)?;
    let scenarios = load::known_ids(&SCENARIOS);
    let read = |id: &str| match load::scenario(Path::new(id)) {
        Ok(scenario) => Ok(scenario),
        Err(Failure::Input(message)) => Err(message),
        Err(_) => Err("it cannot be read".to_owned()),
    };
    let library = Library { scenarios: &scenarios, lessons, load: &read };
    let (text, file, id) = (&source.text, &source.file, source.id.as_deref());
    let refuse = |problems: Problems| Failure::Input(problems.to_string());
    let (lesson, under_load, course, position, warnings) = if under_load::is_load_lesson(text) {
        let it = under_load::parse(text, file, id, lessons).map_err(refuse)?;
        (it.lesson.to_lesson(), Some(Arc::new(it.lesson)), it.course, it.position, it.warnings)
    } else {
        let it = parse_own(text, file, id, &library).map_err(refuse)?;
        if !it.warnings.is_empty() && LESSONS.text(&it.lesson.id).is_some() {
            // For a built-in lesson, they are errors.
            parse(text, file, id, &library).map_err(refuse)?;
        }
        (it.lesson, None, it.course, it.position, it.warnings)
    };
    let warnings = warnings.iter().map(|it| format!("{file}:{}: warning: {}", it.line, it.message)).collect();
    crate::warnings::of_file(&source, |text| netsplit_format::warnings::of_lesson(text, &lesson));
    let placement = course.map(|course| Placement { lesson: lesson.id.clone(), course, position });
    Ok((LessonSource { source, warnings }, OwnLesson { lesson: Arc::new(lesson), under_load, placement }))
}

/// Verifies each lesson's statements by simulation, and prints the result. Returns whether all hold.
fn prove_all(lessons: &Lessons, out: &mut dyn Write) -> Result<bool, Failure> {
    let mut is_good = true;
    let mut progress = ProgressReporter::counting(lessons.len() as u64, "checking lessons");
    for (done, (id, (LessonSource { source, .. }, OwnLesson { lesson, .. }))) in (0..).zip(lessons) {
        interrupt::check()?;
        progress.set(done);
        let mut proof = prove(lesson);
        netsplit_cost::lesson::prove(lesson, &mut proof);
        if proof.is_good() {
            writeln!(out, "{id}: good ({} steps, {} things proven)", lesson.steps.len(), proof.proven.len())?;
            continue;
        }
        is_good = false;
        let lines = heading_lines(&String::from_utf8_lossy(&source.text));
        for finding in &proof.refuted {
            let line = lines.iter().find(|(step, _)| Some(step) == finding.step.as_ref());
            let place = line.map_or(String::new(), |(_, line)| format!(":{line}"));
            let step = finding.step.as_ref().map_or("the scenario".to_owned(), |step| format!("step `{step}`"));
            writeln!(out, "{}{place}: {step}: {}", source.file, finding.what)?;
        }
    }
    Ok(is_good)
}
