//! Records the animation with which the README opens.

use super::browser_test;
use super::build::Page;
use crate::args::Args;
use crate::paths;
use crate::process;
use crate::report::Outcome;
use crate::tools;

/// The task `animation`.
pub(super) fn run(_: &Args) -> Outcome {
    let page = Page::for_tests();
    page.build()?;
    tools::ensure(&browser_test::CHROMIUM)?;
    let mut command = browser_test::script("animation/main.mjs")?;
    command.arg(paths::root().join("docs/images/playground.gif")).env("NETSPLIT_DIST", page.folder());
    process::run(&mut command, "recording the animation")
}
