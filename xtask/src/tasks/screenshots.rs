//! Takes screenshots of the page, for people to look at.

use super::browser_test;
use super::build::Page;
use crate::args::Args;
use crate::paths;
use crate::process;
use crate::report::{self, Outcome};
use crate::tools;

/// The task `screenshots`.
pub(super) fn run(_: &Args) -> Outcome {
    let page = Page::for_tests();
    page.build()?;
    tools::ensure(&browser_test::CHROMIUM)?;
    let mut playwright = browser_test::playwright(&["--config", "screenshots.config.mjs"])?;
    process::run(playwright.env("NETSPLIT_DIST", page.folder()), "playwright")?;
    report::result(paths::target().join("screenshots").display());
    Ok(())
}
