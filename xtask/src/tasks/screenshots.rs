//! Takes screenshots of the page, for people to look at.

use super::browser_test;
use super::build::Page;
use crate::args::Args;
use crate::paths;
use crate::process;
use crate::report::Outcome;
use crate::tools;

/// The task `screenshots`.
pub(super) fn run(_: &Args) -> Outcome {
    Page::Test.build(&tools::ensure(&[Page::Test.needs(), &browser_test::CHROMIUM].concat(), None)?)?;
    let mut playwright = browser_test::playwright(&["--config", "screenshots.config.mjs"])?;
    process::run(playwright.env("NETSPLIT_DIST", Page::Test.folder()), "playwright")?;
    println!("{}", paths::target().join("screenshots").display());
    Ok(())
}
