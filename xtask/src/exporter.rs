//! Bundles the exporter in `assets/export` and its libraries, which the page loads when they are first needed.

use crate::inputs::{self, Inputs};
use crate::report::{Outcome, cannot};
use crate::{paths, tools};
use std::fs;
use std::path::PathBuf;

const SOURCES: Inputs = Inputs::of(&["assets/export"]);

fn folder() -> PathBuf {
    paths::root().join("assets/export")
}

/// Writes the scripts to where Trunk expects them, unless they are current.
pub(crate) fn bundle() -> Outcome {
    let out = paths::site().join("export");
    let (stamp, digest) = (out.with_extension("stamp"), inputs::digest(&[SOURCES]).to_string());
    if out.is_dir() && fs::read_to_string(&stamp).is_ok_and(|before| before == digest) {
        return Ok(());
    }
    tools::npm_run(&folder(), &["build", "--", &out.to_string_lossy()])?;
    fs::write(&stamp, digest).map_err(cannot("write", &stamp))
}

/// Checks the types that its comments declare.
pub(crate) fn check_types() -> Outcome {
    tools::npm_run(&folder(), &["check"])
}
