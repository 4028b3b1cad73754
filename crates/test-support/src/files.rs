//! The files that tests read and write.
#![expect(clippy::disallowed_methods, reason = "whoever runs the tests configures them through the environment")]

use std::path::{Path, PathBuf};
use std::{env, fs};

/// The root of the repository.
pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).expect("this crate is two levels below the root")
}

/// The files with an extension in a folder of the repository, sorted by name.
pub fn files_in(folder: impl AsRef<Path>, extension: &str) -> Vec<PathBuf> {
    let folder = root().join(folder);
    let entries = fs::read_dir(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.expect("an entry can be read").path()).collect();
    files.retain(|file| file.extension().is_some_and(|found| found == extension));
    files.sort();
    files
}

/// Whether `UPDATE_GOLDEN` asks tests to write their golden files.
pub fn updates_golden() -> bool {
    env::var_os("UPDATE_GOLDEN").is_some()
}

/// Asserts that a committed file has this text, or writes it if `UPDATE_GOLDEN` is set.
#[track_caller]
pub fn assert_golden(path: &Path, expected: &str) {
    if updates_golden() {
        fs::write(path, expected).expect("a golden file can be written");
    }
    let committed = fs::read_to_string(path).unwrap_or_default();
    assert!(committed == expected, "{} is out of date: UPDATE_GOLDEN=1 rewrites it", path.display());
}

/// A file or folder with results of other implementations. These are not part of the project, so a test that calls this must be
/// marked as ignored with the reason `needs NETSPLIT_ORACLES`. `cargo xtask test` runs it when that variable is set.
pub fn oracle(name: &str) -> PathBuf {
    let folder = env::var_os("NETSPLIT_ORACLES").expect("NETSPLIT_ORACLES must name the folder of oracle data");
    Path::new(&folder).join(name)
}
