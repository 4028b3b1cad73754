//! Finds the servers: in the folders that the user names, on `PATH`, and where Debian keeps them.

use std::os::unix::fs::PermissionsExt;
use std::path::{self, Path, PathBuf};
use std::{env, fs};

use anyhow::{Context, Result, ensure};

/// A program that a recording needs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Program {
    pub(crate) name: &'static str,
    /// How to get it, to follow "install it with".
    pub(crate) install: &'static str,
}

const DEBIAN_FOLDERS: [&str; 4] = ["/usr/sbin", "/sbin", "/usr/lib/postgresql", "/usr/share/zookeeper"];

/// The paths of the programs that were found.
#[derive(Debug)]
pub(crate) struct Programs(Vec<(&'static str, PathBuf)>);

impl Programs {
    pub(crate) fn find(needed: &[Program], named: &[PathBuf]) -> Result<Self> {
        let mut folders: Vec<PathBuf> = Vec::new();
        for folder in named {
            ensure!(folder.is_dir(), "--servers: there is no folder {}", folder.display());
            folders.extend(with_bin_folders(folder));
        }
        folders.extend(env::split_paths(&env::var_os("PATH").unwrap_or_default()));
        folders.extend(DEBIAN_FOLDERS.iter().flat_map(|folder| with_bin_folders(Path::new(folder))));
        let find = |&Program { name, install }: &Program| {
            let path = folders.iter().map(|folder| folder.join(name)).find(|path| is_executable(path));
            let path = path.with_context(|| {
                format!("cannot find {name}: install it with {install}, or name its folder with --servers DIR")
            })?;
            Ok((name, path::absolute(path)?))
        };
        needed.iter().map(find).collect::<Result<_>>().map(Self)
    }

    pub(crate) fn path(&self, name: &str) -> &Path {
        &self.0.iter().find(|(known, _)| *known == name).expect("the plan lists every program").1
    }
}

/// A folder, its `bin`, and the `bin` of each installation in it.
fn with_bin_folders(folder: &Path) -> Vec<PathBuf> {
    let mut inside: Vec<PathBuf> = fs::read_dir(folder).into_iter().flatten().flatten().map(|it| it.path()).collect();
    inside.sort();
    [folder.to_owned(), folder.join("bin")].into_iter().chain(inside.iter().rev().map(|it| it.join("bin"))).collect()
}

fn is_executable(path: &Path) -> bool {
    path.metadata().is_ok_and(|it| it.is_file() && it.permissions().mode() & 0o111 != 0)
}
