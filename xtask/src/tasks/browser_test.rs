//! Tests the built page in headless Chromium, and with a smoke test in Firefox and WebKit, through Playwright and under the content security
//! policy that it ships with.

use super::build::Page;
use super::cli;
use crate::args::Args;
use crate::inputs::{self, Inputs};
use crate::pack::Sources;
use crate::passes::{Passes, Record};
use crate::report::{self, Failure, Outcome};
use crate::stage::Count;
use crate::tools::{self, Need, browser, fonts};
use crate::{paths, process};
use std::collections::BTreeMap;
use std::process::Command;
use std::{env, mem};

const FOLDER: &str = "tests/browser";

/// What any file of tests may read, besides the page and the files of tests. The page's digests cover the command line's code.
const SHARED: [Inputs; 2] = [
    Inputs::all_but(&["*.rs", "*.spec.mjs", "ARCHITECTURE.md", "CONTRIBUTING.md", "README.md", "docs"]),
    Inputs::of(&["xtask/src/tasks/browser_test.rs", "xtask/src/tools/browser.rs", "xtask/src/tools/fonts.rs"]),
];

/// The tools for these tests, besides those for the page's build.
pub(super) const NEEDS: [Need; 5] = [Need::Node, Need::Browser, Need::Fonts, Need::Firefox, Need::WebKit];

/// The tools for scripts of the tests' folder that use only Chromium.
pub(super) const CHROMIUM: [Need; 3] = [Need::Node, Need::Browser, Need::Fonts];

/// The tag of the tests that `cargo xtask test` runs only with `--all`.
pub(super) const RARE: &str = "@rare";

/// The task `browser-test`. It builds the page first, so that the current sources are tested.
pub(super) fn run(args: &Args) -> Outcome {
    let page = if args.has("--release") { Page::Release } else { Page::for_tests() };
    page.build()?;
    tools::ensure(&NEEDS)?;
    let words: Vec<&str> = args.last("--grep").map_or_else(Vec::new, |words| vec!["--grep", words]);
    process::run(playwright(&words)?.env("NETSPLIT_DIST", page.folder()), "playwright")
}

/// Runs the tests that `filter` selects on a page that has been built, except for the files that have passed with the same
/// inputs. Each file is recorded as soon as it has passed, so an interrupted run loses little.
pub(super) fn check(page: Page, filter: [&str; 2], passes: &Passes, count: &mut Count) -> Outcome {
    let sources = Sources::of_page(&page.folder()).filter(|_| page.is_current());
    let sources =
        sources.ok_or_else(|| Failure::Step("the page is out of date: run the stage that builds it".to_owned()))?;
    let common = (page, sources, filter, browser_versions(filter == ["--grep", RARE]), inputs::digest(&SHARED));
    let specs = inputs::files(&[Inputs::of(&[FOLDER])]);
    let specs = specs.iter().filter_map(|file| file.strip_prefix(FOLDER)?[1..].strip_suffix(".spec.mjs"));
    let record = |spec| {
        let own = inputs::content_digest(&format!("{FOLDER}/{spec}.spec.mjs"));
        (spec, passes.record(&format!("browser-{spec}"), &(&common, own)))
    };
    let mut left: BTreeMap<&str, Record> = specs.map(record).filter(|(_, record)| !record.reuse(count)).collect();
    if left.is_empty() {
        return Ok(());
    }
    let mut command = playwright(&filter)?;
    command.arg("--pass-with-no-tests").args(left.keys().map(|spec| format!(r"[/\\]{spec}\.spec\.mjs$")));
    let mut skipped = Vec::new();
    let status = process::watched(command.env("NETSPLIT_DIST", page.folder()), |line| {
        skipped.extend(line.strip_prefix("skipped: ").map(str::to_owned));
        if let Some((spec, own)) = read_result(line) {
            let own = Count { skipped: mem::take(&mut skipped), ..own };
            left.remove(spec).inspect(|record| record.write(&own));
            count.add(own);
        }
    })?;
    process::check(status, "playwright")?;
    // The filter selects nothing in these.
    left.values().for_each(|record| record.write(&Count::default()));
    if count.unchanged > 0 {
        report::note(format!("{} more tests are in files whose inputs are unchanged", count.unchanged));
    }
    Ok(())
}

/// Tells the browsers' versions apart. Only the rare tests use other browsers than Chromium.
fn browser_versions(with_others: bool) -> String {
    let version = |browser| process::first_line(Command::new(browser).arg("--version"));
    let chromium = browser::chromium_for_tests().and_then(version);
    if !with_others {
        return format!("{chromium:?}");
    }
    // WebKit's driver can't print its version.
    let webkit = browser::webkit_driver().and_then(|driver| inputs::version_of(&driver));
    format!("{chromium:?} {:?} {webkit:?}", browser::firefox().and_then(version))
}

/// Playwright's own runner.
pub(super) fn playwright(words: &[&str]) -> Outcome<Command> {
    let mut command = node("node_modules/@playwright/test/cli.js")?;
    command.arg("test").args(words).envs(browser::chromium_for_tests().map(|it| ("NETSPLIT_CHROMIUM", it)));
    Ok(command)
}

/// A script of the tests' folder that also needs the native command line.
pub(super) fn node(name: &str) -> Outcome<Command> {
    let mut command = script(name)?;
    // The tests compare the page's hashes with those of the native command line.
    command.env("NETSPLIT_CLI", cli::build()?);
    Ok(command)
}

/// A script of the tests' folder, with its npm packages installed and the browsers in its environment.
pub(super) fn script(name: &str) -> Outcome<Command> {
    let folder = paths::root().join(FOLDER);
    tools::npm_ci(&folder)?;
    let chromium = browser::chromium().ok_or_else(|| Failure::Missing("Chromium is gone".to_owned()))?;
    let mut command = Command::new("node");
    command.arg(name).current_dir(folder);
    command.env("NETSPLIT_CHROMIUM", chromium).env("NETSPLIT_DIST", paths::dist());
    command.env("NETSPLIT_OUT", paths::target());
    let files = fonts::files()?;
    if let Some(usual) = files.first() {
        // Every browser that the script starts has the usual font; it may start others with other fonts.
        command.env("FONTCONFIG_FILE", usual).env("NETSPLIT_FONTS", env::join_paths(&files).unwrap_or_default());
    }
    if let Some(firefox) = browser::firefox() {
        command.env("NETSPLIT_FIREFOX", firefox);
    }
    if let Some(driver) = browser::webkit_driver() {
        command.env("NETSPLIT_WEBKIT_DRIVER", driver);
    }
    Ok(command)
}

/// Parses our reporter's `finished NAME.spec.mjs (12 ok, 1 not ok)`.
fn read_result(line: &str) -> Option<(&str, Count)> {
    let (spec, counts) = line.strip_prefix("finished ")?.strip_suffix(" not ok)")?.split_once(".spec.mjs (")?;
    let (passed, failed) = counts.split_once(" ok, ")?;
    Some((spec, Count::of(passed.parse().ok()?, failed.parse().ok()?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reporters_lines_are_counted_and_nothing_else() {
        assert_eq!(
            read_result("finished under-load.spec.mjs (12 ok, 1 not ok)"),
            Some(("under-load", Count::of(12, 1)))
        );
        assert_eq!(["  12 passed (3.4s)", "finished a.spec.mjs (some ok, 0 not ok)"].map(read_result), [None, None]);
    }

    #[test]
    fn every_file_of_tests_depends_on_helpers_and_fixtures_but_not_on_other_tests() {
        let shared = inputs::files(&SHARED);
        assert!(shared.contains("tests/browser/server.mjs") && shared.contains("tests/links/scenarios-0.2.0.tsv"));
        assert!(!shared.contains("tests/browser/run.spec.mjs"));
    }
}
