//! Debian's packages: installed for the whole system, or unpacked into a folder.

use crate::environment::variable;
use crate::paths;
use crate::process;
use crate::report::{self, Failure, Outcome};
use std::fs;
use std::io::{self, IsTerminal};
use std::path::Path;
use std::process::Command;

/// Installs packages if apt is there and may be used. Otherwise it does nothing, and the caller reports what is missing.
pub(super) fn install(packages: &[&str]) -> Outcome {
    if paths::on_path("apt-get").is_none() {
        return Ok(());
    }
    let Some(mut words) = privileged(&format!("apt-get install {}", packages.join(" "))) else { return Ok(()) };
    report::note(format!("installing {} with apt-get", packages.join(", ")));
    words.push("apt-get");
    // An old package list may still do, so ignore a failed update.
    let _ = process::run(&mut apt(&words, &["update", "-qq"]), "apt-get update");
    let mut install = vec!["install", "-y", "-qq", "--no-install-recommends"];
    install.extend(packages);
    process::run(&mut apt(&words, &install), "apt-get install")
}

/// Installs packages that the tasks can do without, unless the user would have to be asked.
pub(super) fn install_optional(packages: &[&str]) {
    if matches!(Access::of_this_process(), Access::Root | Access::Unattended) {
        let _ = install(packages);
    }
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
        if let Some(words) = privileged("apt-get update") {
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

/// How a task may become root.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Access {
    Root,
    /// `CI` is set, so `sudo` is used without asking.
    Unattended,
    /// The user is at a terminal, and is asked first.
    OnRequest,
    /// Nobody can be asked, so `sudo` isn't used, even if it needs no password.
    Denied,
}

impl Access {
    fn of_this_process() -> Access {
        if process::first_line(Command::new("id").arg("-u")).as_deref() == Some("0") {
            Access::Root
        } else if paths::on_path("sudo").is_none() {
            Access::Denied
        } else if variable("CI").is_some() {
            Access::Unattended
        } else if io::stdin().is_terminal() && io::stderr().is_terminal() {
            Access::OnRequest
        } else {
            Access::Denied
        }
    }

    /// The prefix of a command that needs root, or `None` if it mustn't run.
    fn prefix(self, user_agrees: impl FnOnce() -> bool) -> Option<Vec<&'static str>> {
        match self {
            Access::Root => Some(Vec::new()),
            Access::Unattended => Some(vec!["sudo", "-n"]),
            Access::OnRequest => user_agrees().then(|| vec!["sudo"]),
            Access::Denied => None,
        }
    }
}

/// The prefix for running `command` as root, or `None` if that isn't allowed.
fn privileged(command: &str) -> Option<Vec<&'static str>> {
    Access::of_this_process().prefix(|| {
        report::note(format!("Run `sudo {command}`? [y/N]"));
        let mut answer = String::new();
        io::stdin().read_line(&mut answer).is_ok() && is_yes(&answer)
    })
}

fn is_yes(answer: &str) -> bool {
    ["y", "yes"].contains(&answer.trim().to_lowercase().as_str())
}

fn apt(program: &[&str], words: &[&str]) -> Command {
    let mut command = Command::new(program[0]);
    command.args(&program[1..]).args(words).env("DEBIAN_FRONTEND", "noninteractive");
    command
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sudo_needs_the_users_consent_outside_continuous_integration() {
        assert_eq!(Access::OnRequest.prefix(|| true), Some(vec!["sudo"]));
        assert_eq!(Access::OnRequest.prefix(|| false), None);
        assert_eq!(Access::Denied.prefix(|| true), None);
        assert_eq!(Access::Unattended.prefix(|| panic!("nobody is there to ask")), Some(vec!["sudo", "-n"]));
    }

    #[test]
    fn only_yes_is_consent() {
        assert!(["y\n", "Yes\r\n"].into_iter().all(is_yes));
        assert!(!["", "\n", "n\n", "why?\n"].into_iter().any(is_yes));
    }
}
