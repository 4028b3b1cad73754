//! Expands patterns such as `*.toml` in file arguments, which Windows shells leave to the program.

use std::path::{Path, PathBuf};

/// The arguments, with each pattern replaced by the paths that match it. Anything that exists or matches nothing stays.
pub(super) fn expand(arguments: &[PathBuf]) -> Vec<PathBuf> {
    let paths = |argument: &PathBuf| matching(argument).unwrap_or_else(|| vec![argument.clone()]);
    arguments.iter().flat_map(paths).collect()
}

/// The paths that a glob pattern matches. `None` if the argument has no wildcard, is an existing path, or matches
/// nothing.
fn matching(argument: &Path) -> Option<Vec<PathBuf>> {
    let pattern = argument.to_str().filter(|text| text.contains(['*', '?']) && !argument.exists())?;
    // On Windows, brackets are ordinary characters.
    let paths: Vec<PathBuf> = glob::glob(&pattern.replace('[', "[[]")).ok()?.flatten().collect();
    (!paths.is_empty()).then_some(paths)
}
