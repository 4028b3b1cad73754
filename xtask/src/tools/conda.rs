//! Installs a prebuilt program from conda-forge, through micromamba, pixi or conda.

use crate::paths;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A package manager that can install from conda-forge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Manager {
    Micromamba,
    Pixi,
    Conda,
}

impl Manager {
    /// The arguments with which micromamba and conda make an environment. Its folder and packages follow.
    pub(super) const CREATE: [&str; 7] =
        ["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge", "--prefix"];

    /// The managers on `PATH`, quickest first.
    pub(super) fn present() -> impl Iterator<Item = Manager> {
        let all = [Manager::Micromamba, Manager::Pixi, Manager::Conda];
        all.into_iter().filter(|manager| paths::on_path(manager.program()).is_some())
    }

    pub(super) fn program(self) -> &'static str {
        match self {
            Manager::Micromamba => "micromamba",
            Manager::Pixi => "pixi",
            Manager::Conda => "conda",
        }
    }

    /// Installs one version of a package so that its programs are in `home/bin`. `run` runs a command and says whether it succeeded.
    pub(super) fn install(self, package: &str, version: &str, home: &Path, run: impl Fn(&mut Command) -> bool) -> bool {
        let (work, spec) = (home.join("conda"), format!("{package}=={version}"));
        let command = |words: &[&str]| {
            let mut command = Command::new(self.program());
            command.args(words).current_dir(home);
            command
        };
        let environment: Option<PathBuf> = match self {
            Manager::Micromamba | Manager::Conda => {
                run(command(&Manager::CREATE).arg(&work).arg(spec)).then(|| work.clone())
            }
            Manager::Pixi => {
                let is_added = run(command(&["init", "--channel", "conda-forge"]).arg(&work))
                    && run(command(&["add", &spec]).current_dir(&work));
                is_added.then(|| work.join(".pixi/envs/default"))
            }
        };
        environment.is_some_and(|environment| move_programs(&environment, home).is_ok())
    }
}

/// Moves an environment's programs, and the shared libraries that they find by a relative path.
fn move_programs(environment: &Path, home: &Path) -> io::Result<()> {
    fs::rename(environment.join("bin"), home.join("bin"))?;
    if environment.join("lib").is_dir() {
        fs::rename(environment.join("lib"), home.join("lib"))?;
    }
    fs::remove_dir_all(home.join("conda"))
}
