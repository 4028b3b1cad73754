//! Rules that the compiler and clippy don't enforce: how long files and functions are, which layers they name, and that no work is
//! left unfinished. Each rule is a function of one file's text, and is itself tested with a text that breaks it.
#![cfg(not(target_arch = "wasm32"))]

#[path = "support/tidy/mod.rs"]
mod rules;

use rules::source::Source;
use rules::{broken_in, layers, shape, words};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Every Rust file of the product, its tests and its tasks, in the order of their names.
fn sources() -> Vec<Source> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut files = Vec::new();
    for folder in ["src", "crates", "tests", "xtask/src", "benches", "examples", "fuzz/src"] {
        collect(&root.join(folder), &mut files);
    }
    files.sort();
    let named = |path: &PathBuf| path.strip_prefix(root).expect("the file is below the root").display().to_string();
    let read = |path: &PathBuf| std::fs::read_to_string(path).expect("a source file can be read");
    files.iter().map(|path| Source::new(&named(path), &read(path))).collect()
}

fn collect(folder: &Path, files: &mut Vec<PathBuf>) {
    let Ok(entries) = std::fs::read_dir(folder) else { return };
    for entry in entries {
        let path = entry.expect("a folder entry can be read").path();
        if path.is_dir() && !path.ends_with("node_modules") && !path.ends_with("released_api") {
            collect(&path, files);
        } else if path.extension().is_some_and(|ending| ending == "rs") {
            files.push(path);
        }
    }
}

fn check(rules: &[rules::Rule]) {
    let sources = sources();
    assert!(sources.len() > 40, "only {} source files were found", sources.len());
    let broken: Vec<String> = sources.iter().flat_map(|source| broken_in(source, rules)).collect();
    assert!(broken.is_empty(), "\n{}\n", broken.join("\n"));
}

#[test]
fn files_and_functions_are_short_and_say_what_they_own() {
    check(&[shape::file_is_short, shape::functions_are_short, shape::opens_with_what_it_owns]);
}

#[test]
fn nothing_is_left_undone() {
    check(&[words::nothing_is_left_undone]);
}

#[test]
fn code_names_only_lower_layers() {
    check(&[layers::names_only_lower_layers]);
}

#[test]
fn every_file_is_part_of_the_crate() {
    let sources = sources();
    let dead = shape::files_that_no_module_names(&sources);
    assert!(dead.is_empty(), "no `mod` line names {dead:?}");
}

#[test]
fn plain_cargo_test_covers_every_crate_with_tests() {
    let manifest = include_str!("../Cargo.toml");
    let (_, rest) = manifest.split_once("default-members = [").expect("the manifest lists them");
    let (listed, _) = rest.split_once(']').expect("the list ends");
    let sources = sources();
    let with_tests = sources.iter().filter(|source| source.code.contains("#[test]"));
    let crates: BTreeSet<&str> =
        with_tests.filter_map(|source| source.path.strip_prefix("crates/")?.split('/').next()).collect();
    // The recorder is a workspace of its own.
    let missing: Vec<&str> = crates
        .into_iter()
        .filter(|name| *name != "recorder" && !listed.contains(&format!("\"crates/{name}\"")))
        .collect();
    assert!(missing.is_empty(), "add {missing:?} to `default-members` in Cargo.toml");
}
