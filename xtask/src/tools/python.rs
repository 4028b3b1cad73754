//! Packages for Python: Anki's own, which imports the cards in a test, and SimPy, which a benchmark is compared with.

use super::install;
use crate::process;
use crate::report::{self, Outcome};
use std::path::{Path, PathBuf};
use std::process::Command;

/// The folder with Anki. `None` on a machine without Python 3 and pip, where the test says that it is skipped.
pub(crate) fn anki() -> Option<PathBuf> {
    let note = |_: &_| report::note("Python 3 with pip would let Anki itself read the cards; that test is skipped");
    ensure("anki", "26.9.3").inspect_err(note).ok()
}

/// The folder with SimPy.
pub(crate) fn simpy() -> Outcome<PathBuf> {
    ensure("simpy", "4.1.1")
}

fn ensure(name: &str, version: &str) -> Outcome<PathBuf> {
    let folder = install::folder(name, version);
    let fill = |fresh: &Path| {
        let mut pip = Command::new("python3");
        pip.args(["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--target"]);
        process::run(pip.arg(fresh).arg(format!("{name}=={version}")), &format!("python3 -m pip install {name}"))
    };
    install::once(&folder, fill)?;
    Ok(folder)
}
