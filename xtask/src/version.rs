//! The project's version, which links record and which each packed page raises.

use crate::pack::Sources;
use crate::report::{Failure, Outcome, cannot};
use crate::{locked, paths};
use std::fs;
use std::path::PathBuf;

/// What precedes the version in the npm package's manifest.
const IN_PACKAGE: &str = "\"version\": \"";

/// Each file that states the version, and what precedes it there.
const PLACES: [(&str, &str); 4] = [
    ("Cargo.toml", "\nname = \"netsplit\"\nversion = \""),
    ("Cargo.lock", "\nname = \"netsplit\"\nversion = \""),
    ("assets/embed/package.json", IN_PACKAGE),
    ("crates/session/src/lib.rs", "VERSION: &str = \""),
];

pub(crate) fn current() -> Outcome<String> {
    locked::version_of("netsplit")
}

/// The list of packed pages. It is separate from the pack, so that restoring an earlier pack doesn't free a version.
fn packs_file() -> PathBuf {
    paths::root().join("xtask/packs.tsv")
}

fn packs() -> Outcome<String> {
    fs::read_to_string(packs_file()).map_err(cannot("read", &packs_file()))
}

fn versions_in(packs: &str) -> Vec<&str> {
    packs.lines().filter_map(|line| Some(line.split_once('\t')?.0)).collect()
}

fn line_of_pack(version: &str, sources: Sources) -> String {
    format!("{version}\t{:016x}", sources.program)
}

/// Whether a page has already been packed with the current version.
pub(crate) fn is_taken() -> Outcome<bool> {
    Ok(versions_in(&packs()?).contains(&current()?.as_str()))
}

/// Records that the current version has been packed from these sources.
pub(crate) fn record_pack(sources: Sources) -> Outcome {
    let text = format!("{}{}\n", packs()?, line_of_pack(&current()?, sources));
    fs::write(packs_file(), text).map_err(cannot("write", &packs_file()))
}

/// Raises the last number of the version everywhere, and returns the new version.
pub(crate) fn raise() -> Outcome<String> {
    let old = current()?;
    let new = next(&old).ok_or_else(|| Failure::Step(format!("cannot raise the version {old}: do it by hand")))?;
    for (file, text) in rewritten(&old, &new)? {
        let file = paths::root().join(file);
        fs::write(&file, text).map_err(cannot("write", &file))?;
    }
    Ok(new)
}

fn next(version: &str) -> Option<String> {
    let (start, patch) = version.rsplit_once('.')?;
    Some(format!("{start}.{}", patch.parse::<u32>().ok()? + 1))
}

/// The files that state the version, each with its text for a new one.
fn rewritten(old: &str, new: &str) -> Outcome<Vec<(&'static str, String)>> {
    let rewrite = |(file, before): (&'static str, &str)| {
        let path = paths::root().join(file);
        let text = fs::read_to_string(&path).map_err(cannot("read", &path))?.replace("\r\n", "\n");
        let (start, end) = text
            .split_once(&format!("{before}{old}\""))
            .ok_or_else(|| Failure::Step(format!("{file} doesn't have the version {old}")))?;
        Ok((file, format!("{start}{before}{new}\"{end}")))
    };
    PLACES.into_iter().map(rewrite).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pack;
    use std::collections::BTreeSet;

    #[test]
    fn the_packed_program_has_a_version_of_its_own() {
        let advice = "pack with `cargo xtask pack`, and keep the version that it chooses";
        let manifest = pack::read("package.json").expect("the pack is an npm package");
        let version =
            manifest.split_once(IN_PACKAGE).and_then(|(_, rest)| rest.split('"').next()).expect("it has a version");
        let sources = Sources::of_pack().expect("the pack names its sources");
        let packs = packs().expect("the list is committed");
        assert_eq!(packs.lines().last(), Some(line_of_pack(version, sources).as_str()), "{advice}");
        let versions = versions_in(&packs);
        assert_eq!(versions.iter().collect::<BTreeSet<_>>().len(), versions.len(), "{advice}");
    }

    #[test]
    fn the_last_number_is_raised() {
        assert_eq!([next("0.5.9"), next("0.5.0-beta")], [Some("0.5.10".to_owned()), None]);
    }

    #[test]
    fn every_place_has_the_version_and_gets_the_new_one() {
        let files = rewritten(&current().expect("it is locked"), "77.7.7").expect("all have the same version");
        assert!(files.iter().all(|(_, text)| text.matches("77.7.7\"").count() == 1));
        assert!(rewritten("77.7.7", "77.7.8").is_err());
    }
}
