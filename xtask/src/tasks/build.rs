//! Builds the page: the one that ships, or a quicker build for the browser tests.

use super::{compiled, size};
use crate::args::Args;
use crate::cargo::{self, PAGE, cargo};
use crate::digest::{self, Effort};
use crate::environment::variable;
use crate::pack::{self, Sources};
use crate::page_cache::{self, PageCache, StoredPage};
use crate::report::{self, Failure, Outcome};
use crate::tools::{self, Need, Toolbox, WASM_TARGET};
use crate::{dist, paths, process, split, styles};
use std::env;
use std::fs;
use std::path::PathBuf;
use std::process::Stdio;
use std::thread;

/// A build of the page. Both have the same content security policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Page {
    /// The page that ships: split into modules, as small as fat LTO, `wasm-opt` and brotli can make it, which takes minutes.
    Release,
    /// The page for tests: optimised, but in one module, compiled incrementally and without those three. If a release page with the
    /// same program is stored, it is that page with today's styles.
    Test,
}

/// The task `build`.
pub(super) fn run(args: &Args) -> Outcome {
    if args.has("--test") { Page::Test.build() } else { Page::Release.build() }
}

/// Installs the tools, and meanwhile compiles the program, which needs none of them. Errors of the compiler are ignored: Trunk's
/// own build fails with them again, and shows them.
pub(super) fn tools_while_compiling(needs: &[Need], profile: &str) -> Outcome<Toolbox> {
    tools::ensure(&[Need::WasmTarget])?;
    let mut command = cargo(["build", "--target", WASM_TARGET, "--bin", "netsplit-page", "--profile", profile]);
    command.args(PAGE).arg("--message-format=json").stdin(Stdio::null()).stdout(Stdio::null());
    thread::scope(|scope| {
        scope.spawn(|| command.status());
        tools::ensure(needs)
    })
}

impl Page {
    /// The page for browser tests: the one that ships if that needn't be compiled.
    pub(super) fn for_tests() -> Page {
        if Page::Release.stored(Sources::of_checkout()).is_some() { Page::Release } else { Page::Test }
    }

    /// A stored page from which this one can be made without compiling its program.
    pub(super) fn stored(self, wanted: Sources) -> Option<StoredPage> {
        let mut releases = page_cache::with_program(Page::Release.profile(), wanted).into_iter();
        match self {
            // Some of its styles are part of its later modules. Replacing them would move them all into the first load.
            Page::Release => releases.find(|page| page.sources.styles == wanted.styles),
            Page::Test => releases.chain(page_cache::with_program(self.profile(), wanted)).next(),
        }
    }

    /// The tools for compiling it.
    const fn needs(self) -> &'static [Need] {
        match self {
            Page::Release => {
                &[Need::WasmTarget, Need::Node, Need::Trunk, Need::WasmBindgen, Need::WasmSplit, Need::Optimisers]
            }
            Page::Test => &[Need::WasmTarget, Need::Node, Need::Trunk, Need::WasmBindgen],
        }
    }

    /// Its profile in `Cargo.toml`.
    pub(super) fn profile(self) -> &'static str {
        match self {
            Page::Release => page_cache::RELEASE_PROFILE,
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

    /// Whether its folder has the page of today's sources.
    pub(super) fn is_current(self) -> bool {
        Sources::of_page(&self.folder()) == Some(Sources::of_checkout())
    }

    /// Builds the page unless it is current, adds its content security policy, compresses its files and prints their sizes.
    pub(super) fn build(self) -> Outcome {
        let (folder, sources) = (self.folder(), Sources::of_checkout());
        if !self.is_current() {
            tools::ensure(&[Need::Node])?;
            match self.stored(sources) {
                Some(stored) => self.take_from(&stored, sources)?,
                None => {
                    self.compile()?;
                    ensure_unchanged(sources)?;
                    PageCache::of(self.profile()).add(&folder, sources);
                }
            }
            let policy = dist::finish(&folder)?;
            digest::compress(&folder, if self == Page::Release { Effort::Smallest } else { Effort::Quick })?;
            report::note(format!("policy (in _headers, nginx.conf and Caddyfile): {policy}"));
            ensure_unchanged(sources)?;
            sources.write(&folder)?;
        }
        size::print(&size::measure(&folder)?);
        Ok(())
    }

    fn take_from(self, stored: &StoredPage, sources: Sources) -> Outcome {
        report::note(format!(
            "this program has been compiled before, so it is taken from {}",
            stored.archive.display()
        ));
        let folder = self.folder();
        pack::unpack(&stored.archive, &folder)?;
        if stored.sources.styles != sources.styles {
            styles::replace_in(&folder)?;
        }
        if stored.sources.content != sources.content {
            compiled::update()?;
            compiled::replace_in(&folder)?;
        }
        Ok(())
    }

    fn compile(self) -> Outcome {
        let tools = match self {
            Page::Release => tools::ensure(self.needs())?,
            Page::Test => tools_while_compiling(self.needs(), self.profile())?,
        };
        let (mut trunk, folder) = (tools.command("trunk"), self.folder());
        trunk.args(["build", "--cargo-profile", self.profile(), "--dist"]).arg(&folder);
        if self == Page::Test {
            return process::run(&mut trunk, "trunk build");
        }
        cargo::run(&mut cargo(["fetch", "--quiet", "--locked"]))?;
        trunk.args(["--features", "split"]).env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", without_local_paths());
        process::run(&mut trunk, "trunk build")?;
        let program = paths::target().join(WASM_TARGET).join(self.profile()).join("netsplit-page.wasm");
        split::replace_program(&tools, &program, &folder)
    }
}

/// A page that was built while a file was saved may have either version of it.
fn ensure_unchanged(sources: Sources) -> Outcome {
    if Sources::of_checkout() == sources {
        return Ok(());
    }
    Err(Failure::Step("a source of the page changed while it was being built: try again".to_owned()))
}

/// Flags that keep this machine's folders out of the messages of panics.
fn without_local_paths() -> String {
    let home = variable("CARGO_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".cargo")));
    let registries = fs::read_dir(home.unwrap_or_default().join("registry/src")).into_iter().flatten().flatten();
    let flags = registries.map(|folder| format!("--remap-path-prefix={}=crates", folder.path().display()));
    // Cargo splits these flags at spaces.
    flags.filter(|flag| !flag.contains(' ')).collect::<Vec<_>>().join(" ")
}
