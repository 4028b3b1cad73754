//! Tests the built page in headless Chromium, and with a smoke test in Firefox, through Playwright and under the content security
//! policy that it ships with.

use super::build::Page;
use super::cli;
use crate::args::Args;
use crate::inputs::{self, COMMAND_LINE, Inputs};
use crate::pack::Sources;
use crate::passes::{Passes, Record};
use crate::report::{self, Failure, Outcome};
use crate::stage::Count;
use crate::tools::{self, Need, browser, fonts};
use crate::{paths, process};
use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;
use std::{env, fs, mem};

const FOLDER: &str = "tests/browser";

/// What every file of tests depends on, besides the page and what it imports.
const RUNNER: Inputs = Inputs::of(&[
    "tests/browser/package-lock.json",
    "tests/browser/playwright.config.mjs",
    "tests/browser/file-reporter.mjs",
    "xtask/src/tasks/browser_test.rs",
    "xtask/src/tools/fonts.rs",
]);

/// The tools for these tests, besides those for the page's build.
pub(super) const NEEDS: [Need; 4] = [Need::Node, Need::Browser, Need::Fonts, Need::Firefox];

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
    let version = |browser| process::first_line(Command::new(browser).arg("--version"));
    let firefox = browser::firefox().filter(|_| filter == ["--grep", RARE]);
    let common = (
        page,
        sources,
        filter,
        [browser::chromium_for_tests(), firefox].map(|it| version(it?)),
        inputs::digest(&[RUNNER]),
    );
    let specs = inputs::files(&[Inputs::of(&[FOLDER])]);
    let specs = specs.iter().filter_map(|file| file.strip_prefix(FOLDER)?[1..].strip_suffix(".spec.mjs"));
    let record =
        |spec| (spec, passes.record(&format!("browser-{spec}"), &(&common, inputs::digest_of(&read_by(spec)))));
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

/// A file of tests, the scripts that it imports, and everything that these name or run.
fn read_by(spec: &str) -> BTreeSet<String> {
    let (mut files, mut scripts) = (BTreeSet::new(), vec![format!("{FOLDER}/{spec}.spec.mjs")]);
    files.extend(scripts.clone());
    while let Some(script) = scripts.pop() {
        if fs::read_to_string(paths::root().join(&script)).is_ok_and(|text| text.contains("netsplit()")) {
            files.extend(inputs::files(&[COMMAND_LINE, Inputs::of(&["assets/page.tgz"])]));
        }
        let new = inputs::named_in(&script, FOLDER).into_iter().filter(|file| files.insert(file.clone()));
        scripts.extend(new.filter(|file| file.ends_with(".mjs")));
    }
    files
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
    fn a_file_of_tests_depends_on_what_it_imports_and_runs() {
        let reads = |spec: &str, file: &str| read_by(spec).contains(&format!("{FOLDER}/{file}.mjs"));
        assert!(reads("run", "native") && reads("run", "server") && !reads("run", "host"));
        let runs_the_command_line = |spec: &str| read_by(spec).iter().any(|file| file.ends_with("cli/main.rs"));
        assert!(runs_the_command_line("run") && !runs_the_command_line("split"));
    }
}
