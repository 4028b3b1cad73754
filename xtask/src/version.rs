//! The project's version, which links record and which each packed page raises.

use crate::report::{Failure, Outcome, cannot};
use crate::{locked, pack, paths};
use std::fs;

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

/// The version of the packed page.
pub(crate) fn of_pack() -> Option<String> {
    Some(pack::read("package.json")?.split_once(IN_PACKAGE)?.1.split('"').next()?.to_owned())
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
