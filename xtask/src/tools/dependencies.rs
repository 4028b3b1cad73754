//! Keeps compiled dependencies in the per-user cache, so that a new clone compiles only the project's own crates.
//!
//! Clones can't share one build folder: Cargo would take one clone's crates for another's, if their files are older. So a profile's
//! dependencies are copied, and always as a whole, because two builds of the same crate need not fit together. Cargo checks them as
//! it checks its own output, and compiles whatever is missing or doesn't match.

use super::install;
use crate::digest::fnv1a;
use crate::passes::COMPILER;
use crate::paths;
use crate::report;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

/// How the names of these folders start in the cache.
pub(crate) const PREFIX: &str = "dependencies";

/// The folder of a profile that has a folder `PACKAGE/HASH` for each unit that Cargo compiles or runs.
const UNITS: &str = "build";

/// The folder of a unit in which Cargo notes that it has finished.
const FINGERPRINT: &str = "fingerprint";

/// Copies the cached dependencies of each profile that this clone hasn't built yet.
pub(crate) fn restore() {
    with_cache(|cache| restore_into(cache, &paths::target()));
}

/// Replaces the cached dependencies of each profile for which this clone has compiled new ones.
pub(crate) fn save() {
    with_cache(|cache| save_from(&paths::target(), cache));
}

/// The cache only saves time, so trouble with it is reported but stops nothing.
fn with_cache(work: impl FnOnce(&Path) -> io::Result<()>) {
    let cache = install::folder(PREFIX, &format!("{:016x}", fnv1a(COMPILER.as_bytes())));
    if let Err(error) = install::lock_file(&cache.with_added_extension("lock")).and_then(|_held| work(&cache)) {
        report::note(format!("going on without the compiled dependencies in {}: {error}", cache.display()));
    }
}

fn restore_into(cache: &Path, target: &Path) -> io::Result<()> {
    for profile in profiles(cache, 2) {
        let (from, to) = (cache.join(&profile), target.join(&profile));
        if dependencies(&to).is_empty() {
            // The fingerprints come last, so that Cargo never trusts half a copy.
            copy_parts(&from, &to, &["out", "run", FINGERPRINT], &dependencies(&from))?;
        }
    }
    Ok(())
}

fn save_from(target: &Path, cache: &Path) -> io::Result<()> {
    for profile in profiles(target, 2) {
        let (from, to, fresh) = (target.join(&profile), cache.join(&profile), cache.with_added_extension("new"));
        let built = dependencies(&from);
        if !built.is_subset(&dependencies(&to)) {
            let _ = fs::remove_dir_all(&fresh);
            // The fingerprints come first, so that a crate which is being compiled meanwhile counts as unfinished.
            copy_parts(&from, &fresh, &[FINGERPRINT, "run", "out"], &built)?;
            let _ = fs::remove_dir_all(&to);
            fs::create_dir_all(to.parent().unwrap_or(cache))?;
            fs::rename(&fresh, &to)?;
        }
    }
    Ok(())
}

/// The profiles' folders up to `depth` levels below a build folder, such as `debug` and `wasm32-unknown-unknown/page`.
fn profiles(folder: &Path, depth: u32) -> Vec<PathBuf> {
    let below = |name: String| match folder.join(&name).join(UNITS).is_dir() {
        true => vec![PathBuf::from(name)],
        false if depth > 1 => {
            profiles(&folder.join(&name), depth - 1).iter().map(|it| Path::new(&name).join(it)).collect()
        }
        false => Vec::new(),
    };
    names_in(folder).flat_map(below).collect()
}

/// The folders of the compiled dependencies, from their profile's. Cargo writes a JSON file when it has finished one.
fn dependencies(profile: &Path) -> BTreeSet<PathBuf> {
    let packages = names_in(&profile.join(UNITS)).filter(|name| !name.starts_with("netsplit") && name != "xtask");
    let units = packages
        .map(|name| Path::new(UNITS).join(name))
        .flat_map(|package| names_in(&profile.join(&package)).map(move |hash| package.join(hash)));
    units.filter(|unit| names_in(&profile.join(unit).join(FINGERPRINT)).any(|file| file.ends_with(".json"))).collect()
}

fn names_in(folder: &Path) -> impl Iterator<Item = String> + use<> {
    fs::read_dir(folder).into_iter().flatten().flatten().filter_map(|entry| entry.file_name().into_string().ok())
}

fn copy_parts(from: &Path, to: &Path, parts: &[&str], units: &BTreeSet<PathBuf>) -> io::Result<()> {
    let paths = parts.iter().flat_map(|part| units.iter().map(move |unit| unit.join(part)));
    paths.filter(|path| from.join(path).exists()).try_for_each(|path| copy(&from.join(&path), &to.join(&path)))
}

/// Copies a file or a folder with the times of its files, which Cargo compares.
fn copy(from: &Path, to: &Path) -> io::Result<()> {
    if from.is_dir() {
        fs::create_dir_all(to)?;
        return names_in(from).try_for_each(|name| copy(&from.join(&name), &to.join(&name)));
    }
    fs::copy(from, to)?;
    // Only Windows needs write access to set a time, and build scripts leave some files read-only.
    File::options().read(true).write(cfg!(windows)).open(to)?.set_modified(fs::metadata(from)?.modified()?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inputs::version_of;

    /// Writes what Cargo would for a compiled crate.
    fn compile(profile: &Path, name: &str, text: &str) {
        for file in [format!("build/{name}/fingerprint/lib.json"), format!("build/{name}/out/lib.rlib")] {
            fs::create_dir_all(profile.join(&file).parent().expect("it has a folder")).expect("it can be made");
            fs::write(profile.join(file), text).expect("it can be written");
        }
    }

    #[test]
    fn cargo_lays_out_its_build_folder_as_expected() {
        let program = std::env::current_exe().expect("the test has a program");
        let unit = program.ancestors().nth(2).expect("it is in the folder `out` of its unit");
        let is_listed = unit.ancestors().nth(2).is_some_and(|units| units.ends_with(UNITS));
        assert!(is_listed && unit.join(FINGERPRINT).is_dir(), "{}", program.display());
    }

    #[test]
    fn a_new_clone_gets_the_dependencies_and_one_with_its_own_is_left_alone() {
        let folder = paths::target().join("tmp/dependencies");
        let _ = fs::remove_dir_all(&folder);
        let [first, second, third, cache] = ["first", "second", "third", "cache"].map(|name| folder.join(name));
        for profile in ["debug", "wasm32-unknown-unknown/page"] {
            compile(&first.join(profile), "serde/aa", "first");
            compile(&first.join(profile), "netsplit-sim/bb", "first");
        }
        compile(&second.join("debug"), "xtask/cc", "second");
        compile(&third.join("debug"), "serde/aa", "third");
        save_from(&first, &cache).expect("it can be saved");
        [&second, &third].into_iter().try_for_each(|clone| restore_into(&cache, clone)).expect("it can be restored");
        for file in
            ["debug/build/serde/aa/out/lib.rlib", "wasm32-unknown-unknown/page/build/serde/aa/fingerprint/lib.json"]
        {
            assert_eq!(
                version_of(&second.join(file)).expect("it was copied"),
                version_of(&first.join(file)).expect("it is there")
            );
        }
        assert!(!second.join("debug/build/netsplit-sim").exists());
        assert_eq!(fs::read_to_string(third.join("debug/build/serde/aa/out/lib.rlib")).expect("it is there"), "third");
    }
}
