//! Tests the built page in headless Chromium, and with a smoke test in Firefox, through Playwright and under the content security
//! policy that it ships with.

use super::build::Page;
use super::cli;
use crate::args::Args;
use crate::paths;
use crate::process;
use crate::report::{Failure, Outcome};
use crate::stage::Count;
use crate::tools::{self, Need, browser, fonts};
use std::env;
use std::process::Command;

/// The tools for these tests, besides those for the page's build.
pub(super) const NEEDS: [Need; 4] = [Need::Node, Need::Browser, Need::Fonts, Need::Firefox];

/// The tools for scripts of the tests' folder that use only Chromium.
pub(super) const CHROMIUM: [Need; 3] = [Need::Node, Need::Browser, Need::Fonts];

/// The tag of tests in rarer browsers and sizes, which `cargo xtask test` runs only with `--all`.
pub(super) const RARE: &str = "@rare";

/// The task `browser-test`. It builds the page first, so that the current sources are tested.
pub(super) fn run(args: &Args) -> Outcome {
    let page = if args.has("--release") { Page::Release } else { Page::Test };
    page.build(&tools::ensure(&[page.needs(), &NEEDS].concat(), None)?)?;
    let words: Vec<&str> = args.last("--grep").map_or_else(Vec::new, |words| vec!["--grep", words]);
    check(page, &words, &mut Count::default())
}

/// Runs the tests on a page that has been built.
pub(super) fn check(page: Page, words: &[&str], count: &mut Count) -> Outcome {
    let mut command = playwright(words)?;
    command.env("NETSPLIT_DIST", page.folder());
    let status = process::watched(&mut command, |line| count.add(read_result(line).unwrap_or_default()))?;
    process::check(status, "playwright")
}

/// Playwright's own runner.
pub(super) fn playwright(words: &[&str]) -> Outcome<Command> {
    let mut command = node("node_modules/@playwright/test/cli.js")?;
    command.arg("test").args(words);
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
    let folder = paths::root().join("tests/browser");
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

/// Parses Playwright's `  12 passed (3.4s)` and `  1 failed`, and our reporter's `skipped: REASON`.
fn read_result(line: &str) -> Option<Count> {
    if let Some(reason) = line.strip_prefix("skipped: ") {
        return Some(Count { skipped: vec![reason.to_owned()], ..Count::default() });
    }
    let mut words = line.split_whitespace();
    let number: u32 = words.next()?.parse().ok()?;
    match (words.next()?, words.next()) {
        ("passed", Some(time)) if time.starts_with('(') => Some(Count::of(number, 0)),
        ("failed" | "interrupted", None) => Some(Count::of(0, number)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_closing_lines_of_playwright_are_counted_and_nothing_else() {
        assert_eq!(read_result("  12 passed (3.4s)"), Some(Count::of(12, 0)));
        assert_eq!(read_result("  1 failed"), Some(Count::of(0, 1)));
        assert_eq!(read_result("skipped: no Firefox").map(|count| count.skipped), Some(vec!["no Firefox".to_owned()]));
        assert_eq!(read_result("  3 passed of the seeds that were asked for"), None);
        assert_eq!(read_result("Running 12 tests using 1 worker"), None);
    }
}
