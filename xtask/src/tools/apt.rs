//! Debian's packages: installed for the whole system, or unpacked into a folder.

use crate::paths;
use crate::process;
use crate::report::{self, Failure, Outcome};
use std::fs;
use std::path::Path;
use std::process::Command;

/// Installs packages if apt is there and may be used. Otherwise it does nothing, and the caller reports what is missing.
pub(super) fn install(packages: &[&str]) -> Outcome {
    if paths::on_path("apt-get").is_none() {
        return Ok(());
    }
    let Some(mut words) = privileged() else { return Ok(()) };
    report::note(format!("installing {} with apt-get", packages.join(", ")));
    words.push("apt-get");
    // An old package list may still do, so ignore a failed update.
    let _ = process::run(&mut apt(&words, &["update", "-qq"]), "apt-get update");
    let mut install = vec!["install", "-y", "-qq", "--no-install-recommends"];
    install.extend(packages);
    process::run(&mut apt(&words, &install), "apt-get install")
}

/// Whether the system's list of packages has one.
pub(super) fn is_available(package: &str) -> bool {
    process::first_line(Command::new("apt-cache").args(["show", package])).is_some()
}

/// Unpacks packages into a folder. That changes nothing in the system, and needs root only where there is no list of packages yet.
pub(super) fn unpack(packages: &[&str], folder: &Path) -> Outcome {
    report::note(format!("fetching {} with apt-get", packages.join(", ")));
    let mut download = apt(&["apt-get"], &["download", "-qq", "-o", "APT::Sandbox::User=root"]);
    download.args(packages).current_dir(folder);
    if !download.output().is_ok_and(|output| output.status.success()) {
        // A new system has no list of packages yet, and an old list names files that are gone.
        if let Some(words) = privileged() {
            process::run(&mut apt(&[&words[..], &["apt-get"]].concat(), &["update", "-qq"]), "apt-get update")?;
        }
        process::run(&mut download, "apt-get download")?;
    }
    let unreadable = |error| Failure::Step(format!("cannot read {}: {error}", folder.display()));
    for entry in fs::read_dir(folder).map_err(unreadable)? {
        let file = entry.map_err(unreadable)?.path();
        if file.extension().is_some_and(|ending| ending == "deb") {
            process::run(Command::new("dpkg-deb").arg("--extract").arg(&file).arg(folder), "dpkg-deb")?;
            fs::remove_file(&file).map_err(unreadable)?;
        }
    }
    Ok(())
}

/// The prefix of a command that needs root: nothing for root itself, `sudo -n` if that works without a password. `None` if
/// neither is the case.
fn privileged() -> Option<Vec<&'static str>> {
    if process::first_line(Command::new("id").arg("-u")).as_deref() == Some("0") {
        return Some(Vec::new());
    }
    let allowed = Command::new("sudo").args(["-n", "true"]).output().is_ok_and(|output| output.status.success());
    allowed.then(|| vec!["sudo", "-n"])
}

fn apt(program: &[&str], words: &[&str]) -> Command {
    let mut command = Command::new(program[0]);
    command.args(&program[1..]).args(words).env("DEBIAN_FRONTEND", "noninteractive");
    command
}
