//! Binaryen's `wasm-opt` from npm, which optimises the release page.

use super::{install, node};
use crate::report::{self, Outcome};
use std::path::PathBuf;

const VERSION: &str = "132.0.0";

/// Installs it if it is missing, and returns the folder of its program.
pub(super) fn ensure() -> Outcome<PathBuf> {
    let folder = install::folder("binaryen", VERSION);
    if !folder.is_dir() {
        report::note(format!("installing binaryen {VERSION} from npm"));
        install::once(&folder, |fresh| node::npm_install(&[("binaryen", VERSION)], fresh))?;
    }
    Ok(folder.join("node_modules/.bin"))
}
