//! Resolves an argument of the command line, a file or a name, to a text or a scenario.

use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};

use netsplit_session::lesson::Scenario;
use netsplit_session::lesson::packed::{self, PackedError};

use crate::library::{CHALLENGES, LESSONS, LOAD_SCENARIOS, Library, SCENARIOS, SYSTEMS};
use crate::{Failure, inputs, saved, warnings};
use netsplit_histories::encoding::{EncodingError, to_utf8};

/// The maximum number of bytes read from a file. No compiled scenario is larger.
const BYTES_MAX: usize = 16 << 20;

const ONLY_UNDER_LOAD: &str = "is a load scenario: give its name or file to `run`, `sweep` or `scenario check`";

/// The contents of a scenario, lesson or other input file, with the name to use in messages.
pub(super) struct SourceFile {
    /// Its name in messages.
    pub(super) file: String,
    /// The name by which it was requested; `None` for a file, which may have any name.
    pub(super) id: Option<String>,
    pub(super) text: Vec<u8>,
}

impl SourceFile {
    /// Whether it is a file that comes with the program, unchanged.
    pub(super) fn is_built_in(&self) -> bool {
        let id = Path::new(&self.file).file_stem().unwrap_or_default().to_string_lossy();
        let libraries = [&SCENARIOS, &LOAD_SCENARIOS, &CHALLENGES, &SYSTEMS, &LESSONS];
        libraries.into_iter().any(|library| library.text(&id) == Some(&self.text))
    }
}

/// Loads the scenario that an argument names: a TOML source file, a compiled `.json` or `.bin` file, or a scenario's id.
/// Prints the warnings of a source file.
pub(super) fn scenario(argument: &Path) -> Result<Scenario, Failure> {
    let source = source(argument, &SCENARIOS)?;
    let SourceFile { file, id, text } = &source;
    if saved::is_saved_run(text) {
        let message = format!("error: {file} is a saved run, not a scenario\n  = `netsplit run` repeats it");
        return Err(Failure::Input(message));
    }
    if packed::is_packed(text) {
        return validate(unpack(text, file)?, file);
    }
    let is_json = Path::new(file).extension().is_some_and(|extension| extension.eq_ignore_ascii_case("json"));
    if is_json || text.trim_ascii_start().starts_with(b"{") {
        return parse_compiled(text, file);
    }
    if netsplit_format::load::is_load_scenario(text) {
        return Err(Failure::Input(format!("error: {file} {ONLY_UNDER_LOAD}")));
    }
    let scenario = netsplit_format::parse(text, file, id.as_deref()).map_err(|it| Failure::Input(it.to_string()))?;
    warnings::of_file(&source, netsplit_format::warnings::of_scenario);
    Ok(scenario)
}

/// Reads the text that an argument names: a file, or an id of `library`'s kind, looked up in the project around the
/// current folder and then among the built-in files. Prints the warnings of a challenge.
pub(super) fn source(argument: &Path, library: &Library) -> Result<SourceFile, Failure> {
    let source = find(argument, library)?;
    if library.noun == CHALLENGES.noun {
        warnings::of_file(&source, netsplit_format::warnings::of_challenge);
    }
    Ok(source)
}

fn find(argument: &Path, library: &Library) -> Result<SourceFile, Failure> {
    let is_file = argument.components().count() > 1 || argument.extension().is_some() || argument.is_file();
    let id = argument.to_string_lossy();
    if is_file {
        let source = read(argument, None).map_err(|failure| match failure {
            Failure::Input(message) if !argument.exists() => Failure::Input(message + &suggest_name(argument, library)),
            other => other,
        })?;
        if packed::is_packed(&source.text) && library.noun != SCENARIOS.noun {
            let (file, what) = (source.file, library.noun);
            return Err(Failure::Input(format!("error: {file} is a compiled file\n  = give the {what}'s source file")));
        }
        return Ok(source);
    }
    if let Some(path) =
        project_folder(library).map(|folder| folder.join(library.file_name(&id))).filter(|path| path.is_file())
    {
        return read(&path, Some(id.into_owned()));
    }
    match library.text(&id) {
        Some(text) => Ok(SourceFile { file: library.file_name(&id), id: Some(id.into_owned()), text: text.to_vec() }),
        None if library.noun == SCENARIOS.noun && LOAD_SCENARIOS.text(&id).is_some() => {
            Err(Failure::Input(format!("error: `{id}` {ONLY_UNDER_LOAD}")))
        }
        None => {
            let what = library.noun;
            let message = format!("error: there is no {what} `{id}`, and no file of that name");
            Err(Failure::Input(message + &suggest_name(argument, library)))
        }
    }
}

/// All ids that can be used: the surrounding project's and the built-in ones.
pub(super) fn known_ids(library: &Library) -> Vec<String> {
    let own = project_folder(library).map(|folder| files(&folder, library.extension)).unwrap_or_default();
    let own = own.iter().filter_map(|path| path.file_stem()?.to_str().map(str::to_owned));
    let mut ids: Vec<String> = own.chain(library.ids().map(str::to_owned)).collect();
    ids.sort();
    ids.dedup();
    ids
}

/// The files in a folder with an extension, sorted.
pub(super) fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(folder) else { return Vec::new() };
    let paths = entries.filter_map(|entry| Some(entry.ok()?.path()));
    let is_of_kind = |path: &PathBuf| path.extension().is_some_and(|found| found.eq_ignore_ascii_case(extension));
    let mut files: Vec<PathBuf> = paths.filter(is_of_kind).collect();
    files.sort();
    files
}

/// Reads a file, but no more than is needed to see that it is too large.
fn read(path: &Path, id: Option<String>) -> Result<SourceFile, Failure> {
    inputs::protect(path);
    let file = path.display().to_string();
    let mut bytes = Vec::new();
    let opened = fs::File::open(path).and_then(|file| file.take(BYTES_MAX as u64 + 1).read_to_end(&mut bytes));
    opened.map_err(|error| Failure::Input(format!("error: cannot read {file}: {error}")))?;
    if bytes.len() > BYTES_MAX {
        // A pipe or a device has no size.
        let size = fs::metadata(path).ok().map(|it| it.len()).filter(|size| *size > BYTES_MAX as u64);
        let size = size.map_or(format!("more than {BYTES_MAX}"), |size| size.to_string());
        let limits = format!("{} bytes, or {BYTES_MAX} for a compiled scenario", netsplit_format::SOURCE_MAX);
        return Err(Failure::Input(format!("error: {file} has {size} bytes, but the limit is {limits}")));
    }
    if packed::is_packed(&bytes) {
        return Ok(SourceFile { file, id, text: bytes });
    }
    let damaged = |EncodingError { line, what }| Failure::Input(format!("{file}:{line}: {what}"));
    let text = to_utf8(bytes).map_err(damaged)?;
    Ok(SourceFile { file, id, text })
}

/// Parses and validates a scenario compiled to JSON. `name` is its file name, for error messages.
fn parse_compiled(bytes: &[u8], name: &str) -> Result<Scenario, Failure> {
    let scenario: Scenario = serde_json::from_slice(bytes)
        .map_err(|error| Failure::Input(format!("{name}: this isn't a compiled scenario: {error}")))?;
    validate(scenario, name)
}

/// Unpacks a scenario that was compiled for the page. `name` is its file name, for error messages.
fn unpack(bytes: &[u8], name: &str) -> Result<Scenario, Failure> {
    packed::unpack(bytes).map_err(|error| {
        // The error's own text speaks of the page. A lesson or an index fails in any of these ways.
        let why = match error {
            PackedError::Format(_) => "a newer Netsplit compiled this file",
            PackedError::Newer => "this isn't a compiled scenario, or a newer Netsplit compiled it",
            PackedError::Foreign | PackedError::Damaged => "this isn't a compiled scenario, or it is damaged",
        };
        Failure::Input(format!("{name}: {why}"))
    })
}

/// Checks that a compiled scenario can run.
fn validate(scenario: Scenario, name: &str) -> Result<Scenario, Failure> {
    let problems: Vec<String> = scenario.problems().iter().map(|problem| format!("{name}: {problem}")).collect();
    if problems.is_empty() { Ok(scenario) } else { Err(Failure::Input(problems.join("\n"))) }
}

/// A suggestion for a name that does not exist, as a line of its own.
fn suggest_name(argument: &Path, library: &Library) -> String {
    let word = argument.file_stem().unwrap_or_default().to_string_lossy();
    let others = [&SCENARIOS, &LESSONS].into_iter().filter(|other| other.noun != library.noun);
    if let Some(other) = others.into_iter().find(|other| other.text(&word).is_some()) {
        return format!("\n  = `{word}` is a {}", other.noun);
    }
    if LOAD_SCENARIOS.text(&word).is_some() {
        return format!("\n  = `{word}` {ONLY_UNDER_LOAD}");
    }
    let mut ids = known_ids(library);
    if library.noun == LOAD_SCENARIOS.noun {
        ids.extend(known_ids(&LOAD_SCENARIOS));
    }
    match netsplit_format::nearest(&word, ids.iter().map(String::as_str)) {
        Some(nearest) => format!("\n  = did you mean `{nearest}`?"),
        None => "\n  = `netsplit list` names what comes with the program".to_owned(),
    }
}

/// The source folder of the project that contains the current directory, if any. This lets authors refer to their own
/// files by id too.
fn project_folder(library: &Library) -> Option<PathBuf> {
    let here = std::env::current_dir().ok()?;
    here.ancestors().map(|root| root.join("assets").join(library.folder)).find(|folder| folder.is_dir())
}
