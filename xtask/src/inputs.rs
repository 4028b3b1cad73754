//! Sets of files in the checkout, and digests of their contents, by which tasks tell whether anything has changed.

use crate::digest::fnv1a;
use crate::paths;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::UNIX_EPOCH;

/// Files and folders, by their paths from the root. Sets name whole folders and leave parts out, so that a new file counts
/// unless it is known not to matter.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Inputs {
    pub(crate) within: &'static [&'static str],
    /// What is left out below those folders. `*` stands for one name, and `*.rs` for every file with that extension.
    pub(crate) except: &'static [&'static str],
}

/// The root, as a path from itself.
const ROOT: &str = "";

/// The files for people to read.
pub(crate) const DOCUMENTS: Inputs = Inputs::of(&["docs", "ARCHITECTURE.md", "CONTRIBUTING.md", "README.md"]);

/// Every file of the project.
pub(crate) const CHECKOUT: Inputs = Inputs::all_but(&[]);

/// How every crate is compiled.
pub(crate) const MANIFESTS: Inputs = Inputs::of(&["Cargo.toml", "Cargo.lock", ".cargo"]);

/// The crates that the page and the command line share, with the tables that they embed.
pub(crate) const ENGINE: Inputs = Inputs {
    within: &["crates", "assets/glossary.tsv", "assets/networks.tsv", "assets/regions.tsv", "assets/synonyms.tsv"],
    except: &[
        "crates/*/tests",
        "crates/*/benches",
        "crates/families/src/*/lessons",
        "crates/families/src/*/scenarios",
        "crates/families/src/*/tests",
        "crates/families/src/*/tests.rs",
        "crates/format",
        "crates/recorder",
        "crates/released/src/lesson/format",
        "crates/test-assets",
        "crates/test-support",
    ],
};

/// What only the command line is compiled from.
pub(crate) const COMMAND_LINE: Inputs = Inputs {
    within: &["src/cli", "src/lib.rs", "crates/format", "crates/released/src/lesson/format", "assets/systems"],
    except: &["crates/format/tests"],
};

/// The sources that the command line compiles for the page.
pub(crate) const CONTENT: Inputs = Inputs::of(&[
    "assets/challenges",
    "assets/earlier-lessons",
    "assets/earlier-scenarios",
    "assets/gallery.toml",
    "assets/interviews",
    "assets/lessons",
    "assets/load",
    "assets/scenarios",
    "assets/systems",
    "crates/families/src",
]);

impl Inputs {
    pub(crate) const fn of(within: &'static [&'static str]) -> Inputs {
        Inputs { within, except: &[] }
    }

    /// Every file of the project, with exceptions. It is the safest way to declare inputs: a file that nobody has thought of
    /// repeats a check instead of skipping it.
    pub(crate) const fn all_but(except: &'static [&'static str]) -> Inputs {
        Inputs { within: &[ROOT, ".cargo", ".ci", ".github", ".gitattributes", ".gitignore"], except }
    }
}

/// The files of several sets.
pub(crate) fn files(sets: &[Inputs]) -> BTreeSet<String> {
    let mut files = BTreeSet::new();
    for set in sets {
        set.within.iter().for_each(|path| collect(path, set.except, &mut files));
    }
    files
}

/// Adds a file, or every file below a folder.
fn collect(path: &str, except: &[&str], files: &mut BTreeSet<String>) {
    let Ok(entries) = fs::read_dir(paths::root().join(path)) else {
        files.insert(path.to_owned());
        return;
    };
    for entry in entries.flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        let below = if path == ROOT { name.clone() } else { format!("{path}/{name}") };
        if is_stray(&name) || except.iter().any(|pattern| matches(pattern, &below)) {
            continue;
        }
        if entry.file_type().is_ok_and(|kind| kind.is_file()) {
            files.insert(below);
        } else {
            collect(&below, except, files);
        }
    }
}

/// Whether a name is one that editors, file managers and builds leave among the sources.
fn is_stray(name: &str) -> bool {
    name.starts_with(['.', '#'])
        || name.ends_with('~')
        || ["dist", "node_modules", "target", "test-results", "Thumbs.db", "__pycache__"].contains(&name)
}

fn matches(pattern: &str, path: &str) -> bool {
    if let Some(ending) = pattern.strip_prefix('*').filter(|rest| rest.starts_with('.')) {
        return path.ends_with(ending);
    }
    let mut names = path.split('/');
    pattern.split('/').all(|wanted| names.next().is_some_and(|name| wanted == "*" || wanted == name))
        && names.next().is_none()
}

/// A digest of the names and contents of the files in several sets. It is the same in every clone of the same sources.
pub(crate) fn digest(sets: &[Inputs]) -> u64 {
    digest_of(&files(sets))
}

/// Like [`digest`], for files that are already listed.
pub(crate) fn digest_of(files: &BTreeSet<String>) -> u64 {
    let lines: String = files.iter().map(|file| format!("{file} {:x}\n", content_digest(file))).collect();
    fnv1a(lines.as_bytes())
}

/// The digest of one file, or 0 if it can't be read. `serve` asks several times a second, so a file is read again only after it
/// was written.
pub(crate) fn content_digest(file: &str) -> u64 {
    static KNOWN: Mutex<BTreeMap<String, (Version, u64)>> = Mutex::new(BTreeMap::new());
    let path = paths::root().join(file);
    let Some(version) = version_of(&path) else { return 0 };
    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, digest)) = known.get(file).filter(|(then, _)| *then == version) {
        return *digest;
    }
    let digest = fs::read(path).map_or(0, digest_of_bytes);
    known.insert(file.to_owned(), (version, digest));
    digest
}

/// Git may check a text out with Windows line endings, which mustn't make it another source.
fn digest_of_bytes(bytes: Vec<u8>) -> u64 {
    match String::from_utf8(bytes) {
        Ok(text) if text.contains('\r') => fnv1a(text.replace("\r\n", "\n").as_bytes()),
        Ok(text) => fnv1a(text.as_bytes()),
        Err(binary) => fnv1a(binary.as_bytes()),
    }
}

/// A file's size, and when it was last written.
pub(crate) type Version = (u64, u128);

/// Changes whenever a file is written, which is enough for a program that Cargo links only if its sources have changed.
pub(crate) fn version_of(file: &Path) -> Option<Version> {
    let data = fs::metadata(file).ok()?;
    Some((data.len(), data.modified().ok()?.duration_since(UNIX_EPOCH).ok()?.as_nanos()))
}

/// The version of every file below a folder outside the checkout.
pub(crate) fn versions_below(folder: &Path) -> BTreeMap<PathBuf, Option<Version>> {
    let mut versions = BTreeMap::new();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            versions.extend(versions_below(&path));
        } else {
            versions.insert(path.clone(), version_of(&path));
        }
    }
    versions
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_set_has_whole_folders_without_its_exceptions() {
        let engine = files(&[ENGINE]);
        assert!(engine.contains("crates/sim/src/lib.rs") && engine.contains("crates/view/Cargo.toml"));
        assert!(!engine.iter().any(|file| file.starts_with("crates/sim/tests/") || file.contains("recorder/")));
        assert!(matches("crates/*/tests", "crates/sim/tests") && !matches("crates/*/tests", "crates/sim/src/tests"));
    }

    #[test]
    fn every_file_that_the_engine_embeds_is_one_of_its_inputs() {
        let engine = files(&[ENGINE]);
        let read = |source: &String| fs::read_to_string(paths::root().join(source)).expect("a source can be read");
        let texts: Vec<String> = engine.iter().filter(|file| file.ends_with(".rs")).map(read).collect();
        let arguments = texts.iter().flat_map(|text| text.split("!(\"../").skip(1));
        let embedded: Vec<&str> =
            arguments.filter_map(|rest| Some(rest.split_once('"')?.0.trim_start_matches("../"))).collect();
        assert!(embedded.len() >= 4, "{embedded:?}");
        for file in embedded {
            assert!(engine.iter().any(|input| input.ends_with(file)), "add {file} to ENGINE");
        }
    }

    #[test]
    fn line_endings_and_the_files_of_editors_change_no_digest() {
        let digest = |text: &str| digest_of_bytes(text.into());
        assert_eq!(digest("a\r\nb\r\n"), digest("a\nb\n"));
        assert_ne!(digest("a\nb\n"), digest("a\nc\n"));
        assert!(
            [".cart.md.swp", "cart.md~", "#cart.md#", ".DS_Store"].into_iter().all(is_stray) && !is_stray("cart.md")
        );
    }

    #[test]
    fn the_checkout_has_hidden_settings_and_nothing_that_is_built() {
        let all = files(&[CHECKOUT]);
        assert!(["Cargo.toml", ".cargo/config.toml", ".ci/run", "docs/load.md"].iter().all(|file| all.contains(*file)));
        assert!(!all.iter().any(|file| file.starts_with("target/") || file.starts_with(".git/")));
        let data = files(&[Inputs::all_but(&["*.rs", "docs"])]);
        assert!(data.contains("Cargo.toml") && !data.contains("src/lib.rs") && !data.contains("docs/load.md"));
    }
}
