//! The tools that tasks need, each with a pinned version. They are taken from `PATH` if the right version is there, else from the
//! per-user cache, and are installed into that if necessary.

mod apt;
pub(crate) mod browser;
mod cargo_tool;
mod conda;
pub(crate) mod dependencies;
pub(crate) mod fonts;
mod install;
mod node;
mod optimisers;
mod page_tools;
pub(crate) mod python;
pub(crate) mod servers;
mod wasm_target;

use cargo_tool::CargoTool;
pub(crate) use node::{npm_ci, npm_run};
pub(crate) use wasm_target::TARGET as WASM_TARGET;

use crate::environment::variable;
use crate::report::{self, Outcome};
use std::env;
use std::ffi::OsString;
use std::path::PathBuf;
use std::process::Command;

/// Something that a task needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Need {
    /// Rust's standard library for `wasm32-unknown-unknown`.
    WasmTarget,
    /// Trunk, which builds and serves the page.
    Trunk,
    /// `wasm-bindgen` and its test runner, of exactly the locked version.
    WasmBindgen,
    /// `wasm-split-cli`, which splits the release page into modules.
    WasmSplit,
    /// `wasm-opt` and esbuild, which make release pages small.
    Optimisers,
    /// `cargo-deny`, which checks the licences of dependencies.
    CargoDeny,
    /// Node.js with npm.
    Node,
    /// Chromium and its driver.
    Browser,
    /// Stock Firefox.
    Firefox,
    /// WebKitGTK and its driver, on systems that can have them.
    WebKit,
    /// The fonts that tests name.
    Fonts,
}

/// Installs what is missing, and returns where the tools are.
pub(crate) fn ensure(needs: &[Need]) -> Outcome<Toolbox> {
    let mut folders = Vec::new();
    if needs.contains(&Need::WasmTarget) {
        wasm_target::ensure()?;
    }
    if needs.contains(&Need::Node) || needs.contains(&Need::Optimisers) {
        node::check()?;
    }
    if needs.contains(&Need::Browser) {
        browser::ensure_chromium()?;
    }
    if needs.contains(&Need::Firefox) {
        browser::ensure_firefox()?;
    }
    if needs.contains(&Need::WebKit) {
        browser::ensure_webkit()?;
    }
    if needs.contains(&Need::Fonts) {
        fonts::ensure()?;
    }
    folders.extend(cargo_tool::ensure_all(&wanted(needs)?)?);
    if needs.contains(&Need::Optimisers) {
        folders.extend(optimisers::ensure()?);
    }
    Ok(Toolbox { folders })
}

fn wanted(needs: &[Need]) -> Outcome<Vec<CargoTool>> {
    let mut tools = Vec::new();
    for need in needs {
        match need {
            Need::Trunk => tools.push(page_tools::trunk()),
            Need::WasmBindgen => tools.push(page_tools::wasm_bindgen()?),
            Need::WasmSplit => tools.push(page_tools::wasm_split()),
            Need::CargoDeny => tools.push(cargo_deny()),
            _ => {}
        }
    }
    Ok(tools)
}

/// Like Trunk, in the latest version that conda-forge has prebuilt.
fn cargo_deny() -> CargoTool {
    CargoTool {
        package: "cargo-deny",
        programs: &["cargo-deny"],
        version: "0.19.0".to_owned(),
        is_on_conda_forge: true,
        optimised: &[],
        features: "",
        reports_version: true,
    }
}

/// The folders of the tools that are not on the caller's own `PATH`.
#[derive(Debug, Default)]
pub(crate) struct Toolbox {
    folders: Vec<PathBuf>,
}

impl Toolbox {
    /// A command that finds these tools first.
    pub(crate) fn command(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        crate::cargo::as_outside_ci(&mut command).env("PATH", self.path()).current_dir(crate::paths::root());
        command
    }

    /// `PATH` with the tools' folders in front.
    pub(crate) fn path(&self) -> OsString {
        let old = variable("PATH").unwrap_or_default();
        let folders = self.folders.iter().cloned().chain(env::split_paths(&old));
        env::join_paths(folders).unwrap_or_else(|_| {
            report::note("a tool's folder has a character that PATH cannot hold; going on without it");
            old.clone()
        })
    }
}
