//! Tools that are Rust packages: Trunk, wasm-bindgen and the splitter.

use super::conda::Manager;
use super::install;
use crate::report::{self, Failure, Outcome};
use crate::stage::Clock;
use crate::{paths, process};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;

/// A Rust package whose programs a task needs.
#[derive(Clone, Debug)]
pub(crate) struct CargoTool {
    /// The package's name in the registry.
    pub(crate) package: &'static str,
    /// The programs that are used. The first one reports the version.
    pub(crate) programs: &'static [&'static str],
    pub(crate) version: String,
    /// Whether conda-forge has a prebuilt package of this name and version.
    pub(crate) is_on_conda_forge: bool,
    /// The dependencies that are optimised if it has to be compiled.
    pub(crate) optimised: &'static [&'static str],
    /// The features that its programs need.
    pub(crate) features: &'static str,
    /// Whether it knows `--version`. If not, only our own build of it can be trusted.
    pub(crate) reports_version: bool,
}

/// Settings that compile a tool quickly. With the packages' own settings, each takes several minutes.
const CHEAP: [(&str, &str); 6] = [
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0"),
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16"),
    ("CARGO_PROFILE_RELEASE_DEBUG", "false"),
    ("CARGO_PROFILE_RELEASE_STRIP", "true"),
    ("CARGO_PROFILE_RELEASE_INCREMENTAL", "false"),
];

/// Finds or installs the tools, and returns the folders of those that are not on `PATH`. The first missing one is
/// installed in the foreground, and the others in the background, because compiling one leaves a core idle for part of the time.
pub(crate) fn ensure_all(tools: &[CargoTool]) -> Outcome<Vec<PathBuf>> {
    let homes: Vec<PathBuf> = tools.iter().filter(|tool| !tool.on_path()).map(CargoTool::programs_folder).collect();
    let missing: Vec<&CargoTool> = tools.iter().filter(|tool| !tool.on_path() && !tool.in_cache()).collect();
    let Some((first, others)) = missing.split_first() else { return Ok(homes) };
    thread::scope(|scope| {
        let installs = scope.spawn(|| others.iter().try_for_each(|tool| tool.install(Output::Log)));
        first.install(Output::Terminal)?;
        installs.join().unwrap_or_else(|_| Err(Failure::Step("an installation in the background stopped".to_owned())))
    })?;
    Ok(homes)
}

/// Where the output of an installation goes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Output {
    Terminal,
    /// To a file in the cache, since two progress bars cannot share a terminal.
    Log,
}

impl CargoTool {
    fn home(&self) -> PathBuf {
        install::folder(self.package, &self.version)
    }

    fn programs_folder(&self) -> PathBuf {
        self.home().join("bin")
    }

    fn in_cache(&self) -> bool {
        self.home().is_dir()
    }

    fn on_path(&self) -> bool {
        self.reports_version
            && self.programs.iter().all(|program| paths::on_path(program).is_some())
            && self.programs.first().is_some_and(|program| self.is_right_version(Path::new(program)))
    }

    /// Whether `PROGRAM --version` prints `NAME VERSION`.
    fn is_right_version(&self, program: &Path) -> bool {
        let line = process::first_line(Command::new(program).arg("--version"));
        line.is_some_and(|line| line.split_whitespace().nth(1) == Some(&self.version))
    }

    fn install(&self, output: Output) -> Outcome {
        let clock = Clock::start();
        let log = self.home().with_added_extension("log");
        let where_to = match output {
            Output::Terminal => String::new(),
            Output::Log => format!(" in the background, log in {}", log.display()),
        };
        report::note(format!("installing {} {}{where_to}", self.package, self.version));
        install::once(&self.home(), |fresh| {
            if (self.reports_version && self.download(fresh, output, &log)) || self.compile(fresh, output, &log) {
                return Ok(());
            }
            let hint = if output == Output::Log { format!("; see {}", log.display()) } else { String::new() };
            Err(Failure::Missing(format!("cannot install {} {}{hint}", self.package, self.version)))
        })?;
        report::note(format!("installed {} {} in {}", self.package, self.version, clock.read()));
        Ok(())
    }

    /// Installs a prebuilt program, through the first package manager on this machine that has one.
    fn download(&self, home: &Path, output: Output, log: &Path) -> bool {
        let run = |command: &mut Command| succeeds(command, output, log);
        let accept = |manager: &str, is_installed: bool| {
            let works = |program: &&str| self.is_right_version(&home.join("bin").join(program));
            let is_usable = is_installed && self.programs.iter().all(works);
            if !is_usable {
                report::note(format!("{manager} has no working {} {}", self.package, self.version));
                // The next attempt needs an empty folder.
                let _ = fs::remove_dir_all(home).and_then(|()| fs::create_dir(home));
            }
            is_usable
        };
        if paths::on_path("cargo-binstall").is_some() {
            let mut command = cargo("binstall", home);
            command.args(["--no-confirm", "--disable-strategies", "compile"]);
            if accept("cargo binstall", run(command.arg(format!("{}@{}", self.package, self.version)))) {
                return true;
            }
        }
        self.is_on_conda_forge
            && Manager::present()
                .any(|manager| accept(manager.program(), manager.install(self.package, &self.version, home, run)))
    }

    fn compile(&self, home: &Path, output: Output, log: &Path) -> bool {
        let build = home.join("build");
        let mut command = cargo("install", home);
        // The default features are TLS and update checks, which nothing here needs.
        command.args(["--locked", "--no-default-features", "--version", &self.version, self.package]);
        command.args(["--features", self.features]);
        command.arg("--target-dir").arg(&build).envs(CHEAP);
        for package in self.optimised {
            command.arg("--config").arg(format!("profile.release.package.{package}.opt-level=1"));
        }
        let done = succeeds(&mut command, output, log);
        // Remove a gigabyte of build files, which are useless once the programs are there.
        let _ = fs::remove_dir_all(&build);
        done
    }
}

/// A cargo command that installs into `home`, without the project's own configuration.
fn cargo(task: &str, home: &Path) -> Command {
    let mut command = Command::new("cargo");
    command.arg(task).arg("--root").arg(home).current_dir(paths::cache());
    for name in ["CARGO_TARGET_DIR", "CARGO_BUILD_TARGET", "CARGO_ENCODED_RUSTFLAGS", "RUSTFLAGS"] {
        command.env_remove(name);
    }
    command
}

fn succeeds(command: &mut Command, output: Output, log: &Path) -> bool {
    if output == Output::Log
        && let Ok(file) = File::options().create(true).append(true).open(log)
        && let Ok(copy) = file.try_clone()
    {
        command.stdout(Stdio::from(file)).stderr(Stdio::from(copy));
    }
    process::run(command.stdin(Stdio::null()), "installation").is_ok()
}
