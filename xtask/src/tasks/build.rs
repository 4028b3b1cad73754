//! Builds the page: the one that ships, or a quicker build for the browser tests.

use super::size;
use crate::args::Args;
use crate::cargo::{self, PAGE, cargo};
use crate::digest::{self, Effort};
use crate::dist;
use crate::environment::variable;
use crate::paths;
use crate::process;
use crate::report::{self, Outcome};
use crate::split;
use crate::tools::{self, Need, Toolbox, WASM_TARGET};
use std::env;
use std::fs;
use std::path::PathBuf;
use std::process::Stdio;

/// A build of the page. Both have the same content security policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Page {
    /// The page that ships: in two modules, as small as fat LTO, `wasm-opt` and brotli can make it, which takes minutes.
    Release,
    /// The page for tests: optimised, but in one module, compiled incrementally and without those three.
    Test,
}

/// The task `build`.
pub(super) fn run(args: &Args) -> Outcome {
    let page = if args.has("--test") { Page::Test } else { Page::Release };
    let meanwhile: fn() -> Outcome = || warm_up(Page::Test.profile());
    page.build(&tools::ensure(page.needs(), (page == Page::Test).then_some(meanwhile))?)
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
            Page::Release => {
                &[Need::WasmTarget, Need::Node, Need::Trunk, Need::WasmBindgen, Need::WasmSplit, Need::WasmOpt]
            }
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
        let (mut trunk, folder) = (tools.command("trunk"), self.folder());
        if self == Page::Release {
            cargo::run(&mut cargo(["fetch", "--quiet", "--locked"]))?;
            trunk
                .args(["build", "--features", "split"])
                .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", without_local_paths());
        } else {
            trunk.arg("build");
        }
        trunk.args(["--cargo-profile", self.profile(), "--dist"]).arg(&folder);
        process::run(&mut trunk, "trunk build")?;
        if self == Page::Release {
            let program = paths::target().join(WASM_TARGET).join(self.profile()).join("netsplit-page.wasm");
            split::replace_program(tools, &program, &folder)?;
        }
        let policy = dist::finish(&folder)?;
        digest::compress(&folder, if self == Page::Release { Effort::Smallest } else { Effort::Quick })?;
        report::note(format!("policy (in _headers, nginx.conf and Caddyfile): {policy}"));
        size::print(&size::measure(&folder)?);
        Ok(())
    }
}

/// Flags that keep this machine's folders out of the messages of panics.
fn without_local_paths() -> String {
    let home = variable("CARGO_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".cargo")));
    let registries = fs::read_dir(home.unwrap_or_default().join("registry/src")).into_iter().flatten().flatten();
    let flags = registries.map(|folder| format!("--remap-path-prefix={}=crates", folder.path().display()));
    // Cargo splits these flags at spaces.
    flags.filter(|flag| !flag.contains(' ')).collect::<Vec<_>>().join(" ")
}
