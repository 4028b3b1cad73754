//! The database servers that the recorder runs, from conda-forge, PyPI and Debian.

use super::conda::Manager;
use super::{apt, install};
use crate::paths;
use crate::process;
use crate::report::{self, Failure, Outcome};
use std::path::{Path, PathBuf};
use std::process::Command;

/// Each conda-forge package with its version, and the products that need it.
const PACKAGES: [(&str, &str, &[&str]); 5] = [
    ("etcd", "3.4.16", &["etcd", "postgresql"]),
    ("mongodb", "8.3.7", &["mongodb"]),
    ("mysql-server", "9.6.0", &["mysql"]),
    ("postgresql", "18.6", &["postgresql"]),
    ("redis-server", "8.8.0", &["redis"]),
];

const PATRONI: &str = "4.1.5";

/// Installs what a system needs, and returns the folders to search. The recorder itself reports a missing Debian package.
pub(crate) fn ensure(system: &str) -> Outcome<Vec<PathBuf>> {
    let product = system.split('-').next().unwrap_or_default();
    if paths::on_path("ip").is_none() {
        apt::install(&["iproute2"])?;
    }
    if product == "zookeeper" && !Path::new("/usr/share/zookeeper").is_dir() {
        apt::install(&["zookeeper"])?;
    }
    let packages = PACKAGES.into_iter().filter(|(.., products)| products.contains(&product));
    let conda = packages.map(|(package, version, _)| conda_package(package, version));
    conda.chain((product == "postgresql").then(patroni)).collect()
}

/// The etcd driver compiles its protocol with `protoc`.
pub(crate) fn ensure_protoc() -> Outcome {
    // Debian has the definitions that a protocol imports in a second package.
    let lacks_imports =
        |protoc: PathBuf| protoc.starts_with("/usr/bin") && !Path::new("/usr/include/google/protobuf").is_dir();
    if paths::on_path("protoc").is_none_or(lacks_imports) {
        apt::install(&["protobuf-compiler", "libprotobuf-dev"])?;
    }
    let missing = || Failure::Missing("the recorder needs protoc (protobuf-compiler and libprotobuf-dev)".to_owned());
    paths::on_path("protoc").map(drop).ok_or_else(missing)
}

fn conda_package(package: &str, version: &str) -> Outcome<PathBuf> {
    install::in_place(install::folder(package, version), |folder| {
        let manager = Manager::present().find(|manager| *manager != Manager::Pixi);
        let manager =
            manager.ok_or_else(|| Failure::Missing(format!("installing {package} needs micromamba or conda")))?;
        report::note(format!("installing {package} {version} with {}", manager.program()));
        let mut command = Command::new(manager.program());
        command.args(Manager::CREATE).arg(folder).arg(format!("{package}=={version}"));
        process::run(&mut command, &format!("installing {package}"))
    })
}

fn patroni() -> Outcome<PathBuf> {
    install::in_place(install::folder("patroni", PATRONI), |folder| {
        report::note(format!("installing Patroni {PATRONI} with pip"));
        process::run(Command::new("python3").args(["-m", "venv"]).arg(folder), "python3 -m venv")?;
        let package = format!("patroni[etcd3,psycopg2-binary]=={PATRONI}");
        process::run(Command::new(folder.join("bin/pip")).args(["install", "--quiet", &package]), "pip install patroni")
    })
}
