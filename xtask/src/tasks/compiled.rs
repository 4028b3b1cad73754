//! Generates what the page loads besides its program: compiled scenarios, lessons, interview questions, challenges and systems, the styles,
//! and the exporter.

use super::cli;
use crate::args::Args;
use crate::inputs::{self, Inputs};
use crate::report::{Outcome, cannot};
use crate::{exporter, paths, process, styles};
use std::fs;
use std::path::Path;
use std::process::Command;

/// A kind of source that the page reads in compiled form.
struct Kind {
    /// Its folder in the page.
    folder: &'static str,
    /// The arguments of the command line that compile it. Nothing is proven here, because the tests do that.
    arguments: &'static [&'static str],
    /// The folders of the files that are compiled one by one, and their extension.
    sources: (&'static [&'static str], &'static str),
    /// What any of them may depend on.
    shared: Inputs,
}

const KINDS: [Kind; 5] = [
    Kind {
        folder: "scenarios",
        arguments: &["scenario", "build", "--gallery", "assets/gallery.toml"],
        sources: (&["assets/scenarios", "assets/load", "crates/families/src"], ".toml"),
        shared: Inputs::of(&["assets/gallery.toml", "assets/earlier-scenarios"]),
    },
    Kind {
        folder: "lessons",
        arguments: &["lesson", "build", "--no-proof"],
        sources: (&["assets/lessons", "crates/families/src"], ".md"),
        shared: Inputs {
            within: &["assets/scenarios", "crates/families/src"],
            except: &["crates/families/src/*/lessons"],
        },
    },
    Kind {
        folder: "interviews",
        arguments: &["lesson", "build", "--no-proof"],
        sources: (&["assets/interviews"], ".toml"),
        shared: Inputs::of(&[]),
    },
    Kind {
        folder: "challenges",
        arguments: &["challenge", "build", "--no-proof"],
        sources: (&["assets/challenges"], ".toml"),
        shared: Inputs::of(&[]),
    },
    Kind {
        folder: "systems",
        arguments: &["systems", "--recordings", "assets/recordings"],
        sources: (&[], ""),
        shared: Inputs::of(&["assets/systems", "assets/recordings"]),
    },
];

/// The task `scenarios`, which is also Trunk's hook before each build.
pub(super) fn run(_: &Args) -> Outcome {
    update()
}

/// Brings the folder that Trunk copies into the page up to date.
pub(super) fn update() -> Outcome {
    styles::join()?;
    let netsplit = cli::build()?;
    // `serve` and `test` may both get here.
    let lock = paths::site().join("lock");
    let _held = fs::File::create(&lock).and_then(|file| file.lock().map(|()| file)).map_err(cannot("lock", &lock))?;
    exporter::bundle()?;
    KINDS.iter().try_for_each(|kind| kind.update(&netsplit))
}

/// Replaces the content of a built page with what [`update`] has compiled.
pub(super) fn replace_in(page: &Path) -> Outcome {
    for Kind { folder, .. } in KINDS {
        let (from, to) = (paths::site().join(folder), page.join(folder));
        let _ = fs::remove_dir_all(&to);
        fs::create_dir_all(&to).map_err(cannot("make", &to))?;
        for entry in fs::read_dir(&from).map_err(cannot("read", &from))?.flatten() {
            fs::copy(entry.path(), to.join(entry.file_name())).map_err(cannot("write", &to))?;
        }
    }
    Ok(())
}

impl Kind {
    /// Compiles the sources that have changed. A stamp lists what the folder was compiled from: a line for everything that the
    /// files have in common, and then one for each file.
    fn update(&self, netsplit: &Path) -> Outcome {
        let (sources, out) = (files_in(self.sources.0, self.sources.1), paths::site().join(self.folder));
        let common = format!("{:?} {} {sources:?}", inputs::version_of(netsplit), inputs::digest(&[self.shared]));
        let digests = sources.iter().map(|file| inputs::content_digest(file).to_string());
        let now: Vec<String> = [common].into_iter().chain(digests).collect();
        let stamp = out.with_extension("stamp");
        let before = fs::read_to_string(&stamp).ok().filter(|_| out.is_dir()).unwrap_or_default();
        let changed = changed(&before, &now, &sources);
        if changed.as_ref().is_some_and(Vec::is_empty) {
            return Ok(());
        }
        let _ = fs::remove_file(&stamp);
        match changed {
            Some(changed) => add(netsplit, self.arguments, &changed, &out)?,
            None => compile(netsplit, self.arguments, &sources, &out)?,
        }
        fs::write(&stamp, now.join("\n")).map_err(cannot("write", &stamp))
    }
}

/// The sources whose lines differ between two stamps, or `None` if all must be compiled.
fn changed(before: &str, now: &[String], sources: &[String]) -> Option<Vec<String>> {
    let before: Vec<&str> = before.lines().collect();
    let differs = |at: &usize| before[at + 1] != now[at + 1];
    let is_comparable = before.len() == now.len() && before[0] == now[0];
    is_comparable.then(|| (0..sources.len()).filter(differs).map(|at| sources[at].clone()).collect())
}

/// Compiles the scenarios in other folders of the checkout.
pub(super) fn compile_scenarios(folders: &'static [&'static str], out: &Path) -> Outcome {
    compile(&cli::build()?, &["scenario", "build"], &files_in(folders, ".toml"), out)
}

/// Compiles into an emptied folder, so that the output of a deleted source doesn't stay.
fn compile(netsplit: &Path, arguments: &[&str], sources: &[String], out: &Path) -> Outcome {
    let _ = fs::remove_dir_all(out);
    add(netsplit, arguments, sources, out)
}

/// Compiles into a folder, and keeps what it has.
fn add(netsplit: &Path, arguments: &[&str], sources: &[String], out: &Path) -> Outcome {
    let mut command = Command::new(netsplit);
    command.current_dir(paths::root()).args(arguments).args(sources).arg("--out").arg(out);
    process::run(&mut command, &format!("netsplit {}", arguments.join(" ")))
}

/// The files with an extension in some folders of the checkout, sorted.
fn files_in(folders: &'static [&'static str], extension: &str) -> Vec<String> {
    inputs::files(&[Inputs::of(folders)]).into_iter().filter(|file| file.ends_with(extension)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_edited_file_is_compiled_unless_something_that_all_share_has_changed() {
        let (sources, now) = (["a", "b"].map(str::to_owned), ["common", "1", "2"].map(str::to_owned));
        assert_eq!(changed("common\n1\n2", &now, &sources), Some(Vec::new()));
        assert_eq!(changed("common\n1\n7", &now, &sources), Some(vec!["b".to_owned()]));
        assert_eq!([changed("other\n1\n2", &now, &sources), changed("", &now, &sources)], [None, None]);
    }
}
