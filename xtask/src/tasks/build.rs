//! Builds the page: the one that ships, or a quicker build for the browser tests.

use super::size;
use crate::args::Args;
use crate::cargo::{PAGE, cargo};
use crate::digest::{self, Effort};
use crate::dist;
use crate::paths;
use crate::process;
use crate::report::{self, Outcome};
use crate::tools::{self, Need, Toolbox, WASM_TARGET};
use std::path::PathBuf;
use std::process::Stdio;

/// A build of the page. Both have the same files and the same content security policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Page {
    /// The page that ships: as small as fat LTO, `wasm-opt` and brotli can make it, which takes minutes.
    Release,
    /// The page for tests: optimised, but compiled incrementally and without those three.
    Test,
}

/// The task `build`.
pub(super) fn run(args: &Args) -> Outcome {
    let page = if args.has("--test") { Page::Test } else { Page::Release };
    let warm_up: fn() -> Outcome = match page {
        Page::Release => || warm_up(Page::Release.profile()),
        Page::Test => || warm_up(Page::Test.profile()),
    };
    page.build(&tools::ensure(page.needs(), Some(warm_up))?)
}

/// Compiles what Trunk will ask for while the tools are still being installed. Errors are ignored: Trunk's own build fails with
/// them again, and shows them.
pub(super) fn warm_up(profile: &str) -> Outcome {
    let words = ["build", "--quiet", "--target", WASM_TARGET, "--bin", "netsplit-page", "--profile", profile];
    let mut command = cargo(words.into_iter().chain(PAGE));
    let _ = command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).status();
    Ok(())
}

impl Page {
    /// The tools that its build needs.
    pub(super) const fn needs(self) -> &'static [Need] {
        match self {
            Page::Release => &[Need::WasmTarget, Need::Node, Need::Trunk, Need::WasmBindgen, Need::WasmOpt],
            Page::Test => &[Need::WasmTarget, Need::Node, Need::Trunk, Need::WasmBindgen],
        }
    }

    /// Its profile in `Cargo.toml`.
    pub(super) fn profile(self) -> &'static str {
        match self {
            Page::Release => "page",
            Page::Test => "page-test",
        }
    }

    /// Where it is built.
    pub(super) fn folder(self) -> PathBuf {
        match self {
            Page::Release => paths::dist(),
            Page::Test => paths::target().join("test-page"),
        }
    }

    /// Builds the page, adds its content security policy, compresses its files and prints their sizes.
    pub(super) fn build(self, tools: &Toolbox) -> Outcome {
        self.build_with(tools, "")
    }

    /// The same with flags for the compiler, besides those of `.cargo/config.toml`.
    pub(super) fn build_with(self, tools: &Toolbox, flags: &str) -> Outcome {
        let (mut trunk, folder) = (tools.command("trunk"), self.folder());
        trunk.envs((!flags.is_empty()).then_some(("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", flags)));
        trunk.args(["build", "--cargo-profile", self.profile(), "--dist"]).arg(&folder);
        // Trunk runs `wasm-opt` only in release mode.
        trunk.args((self == Page::Release).then_some("--release"));
        process::run(&mut trunk, "trunk build")?;
        let policy = dist::finish(&folder)?;
        digest::compress(&folder, if self == Page::Release { Effort::Smallest } else { Effort::Quick })?;
        report::note(format!("policy (in _headers, nginx.conf and Caddyfile): {policy}"));
        size::print(&size::measure(&folder)?);
        Ok(())
    }
}
