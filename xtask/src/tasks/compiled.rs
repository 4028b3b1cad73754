//! Generates what the page loads besides its program: compiled scenarios, lessons, interview questions and systems, and the styles.

use super::cli;
use crate::args::Args;
use crate::paths;
use crate::process;
use crate::report::{Failure, Outcome};
use crate::styles;
use std::fs;
use std::io;
use std::panic;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

const GALLERY: &str = "assets/gallery.toml";

/// A kind of source that the page reads in compiled form.
struct Kind {
    /// Its folder, both in `assets` and in the page.
    folder: &'static str,
    /// The arguments of the command line that compile it.
    arguments: &'static [&'static str],
    /// The extension of its sources, unless the command line compiles the ones that it embeds.
    extension: Option<&'static str>,
}

const KINDS: [Kind; 4] = [
    Kind { folder: "scenarios", arguments: &["scenario", "build", "--gallery", GALLERY], extension: Some("toml") },
    Kind { folder: "lessons", arguments: &["lesson", "build"], extension: Some("md") },
    Kind { folder: "interviews", arguments: &["lesson", "build"], extension: Some("toml") },
    Kind { folder: "systems", arguments: &["systems"], extension: None },
];

/// The task `scenarios`, which is also Trunk's hook before each build.
pub(super) fn run(_: &Args) -> Outcome {
    update()
}

/// Brings the folder that Trunk copies into the page up to date.
pub(super) fn update() -> Outcome {
    styles::join()?;
    let netsplit = cli::build()?;
    // The command line embeds every source but the gallery, so these two files change whenever the output could.
    let inputs = version_of(&netsplit)? + &version_of(&paths::root().join(GALLERY))?;
    let stamp = paths::site().join("inputs.txt");
    if fs::read_to_string(&stamp).is_ok_and(|last| last == inputs) {
        return Ok(());
    }
    let _ = fs::remove_file(&stamp);
    let compile_kind = |Kind { folder, arguments, extension }: Kind| {
        let sources = extension.map(|extension| files_in(&format!("assets/{folder}"), extension)).transpose()?;
        let mut sources = sources.unwrap_or_default();
        if folder == "scenarios" {
            sources.extend(files_in("assets/load", "toml")?);
        }
        compile(&netsplit, arguments, &sources, &paths::site().join(folder))
    };
    thread::scope(|scope| {
        let running = KINDS.map(|kind| scope.spawn(move || compile_kind(kind)));
        running.into_iter().try_for_each(|thread| thread.join().unwrap_or_else(|panic| panic::resume_unwind(panic)))
    })?;
    fs::write(&stamp, inputs).map_err(|error| failure("write", &stamp, &error))
}

/// Compiles the scenarios of another folder of the checkout.
pub(super) fn compile_scenarios(folder: &str, out: &Path) -> Outcome {
    compile(&cli::build()?, &["scenario", "build"], &files_in(folder, "toml")?, out)
}

/// Compiles into an emptied folder, so that the output of a deleted source doesn't stay.
fn compile(netsplit: &Path, arguments: &[&str], sources: &[PathBuf], out: &Path) -> Outcome {
    let _ = fs::remove_dir_all(out);
    fs::create_dir_all(out).map_err(|error| failure("write", out, &error))?;
    let mut command = Command::new(netsplit);
    command.current_dir(paths::root()).args(arguments).args(sources).arg("--out").arg(out);
    process::run(&mut command, &format!("netsplit {}", arguments.join(" ")))
}

/// A line that changes when a file is written.
fn version_of(file: &Path) -> Outcome<String> {
    let version = fs::metadata(file).and_then(|data| Ok(format!("{} {:?}\n", data.len(), data.modified()?)));
    version.map_err(|error| failure("read", file, &error))
}

/// The files with an extension in a folder of the checkout, in an order that does not depend on the file system.
fn files_in(folder: &str, extension: &str) -> Outcome<Vec<PathBuf>> {
    let folder = paths::root().join(folder);
    let entries = fs::read_dir(&folder).map_err(|error| failure("read", &folder, &error))?;
    let mut files: Vec<PathBuf> = entries.filter_map(|entry| Some(entry.ok()?.path())).collect();
    files.retain(|file| file.extension().is_some_and(|found| found == extension));
    files.sort();
    Ok(files)
}

fn failure(verb: &str, path: &Path, error: &io::Error) -> Failure {
    Failure::Step(format!("cannot {verb} {}: {error}", path.display()))
}
