//! Takes screenshots of the page, for people to look at.

use std::process::Command;

use super::browser_test;
use super::build::Page;
use crate::args::Args;
use crate::paths;
use crate::process;
use crate::report::{self, Outcome};
use crate::tools;

/// The task `screenshots`.
pub(super) fn run(_: &Args) -> Outcome {
    photograph("screenshots", &[], |_| {})
}

/// The task `contact-sheets`.
pub(super) fn contact_sheets(args: &Args) -> Outcome {
    let only = args.last("--lesson").map(|id| format!("lesson={id}\\."));
    let filter: Vec<&str> = only.iter().flat_map(|pattern| ["--grep", pattern]).collect();
    photograph("contact-sheets", &filter, |playwright| {
        playwright.envs(args.has("--phone").then_some(("NETSPLIT_PHONE", "1")));
    })
}

/// Runs the script of this name, which writes into a folder of the same name.
fn photograph(name: &str, filter: &[&str], prepare: impl FnOnce(&mut Command)) -> Outcome {
    let page = Page::for_tests();
    page.build()?;
    tools::ensure(&browser_test::CHROMIUM)?;
    let config = format!("{name}.config.mjs");
    let mut playwright = browser_test::playwright(&[&["--config", &config], filter].concat())?;
    prepare(&mut playwright);
    process::run(playwright.env("NETSPLIT_DIST", page.folder()), "playwright")?;
    report::result(paths::target().join(name).display());
    Ok(())
}
