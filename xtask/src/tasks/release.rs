//! Packs the page for the command line, and makes everything that a release has.

use super::build::Page;
use super::{cli, size};
use crate::args::Args;
use crate::pack::{self, Sources};
use crate::report::{self, Failure, Outcome};
use crate::{digest, paths, process, version};
use std::fs;
use std::path::Path;
use std::process::Command;

/// The task `pack`: builds the page, and writes its npm package to where the command line takes it from. Links name the version
/// that made them, so each pack gets a new one.
pub(super) fn pack(_: &Args) -> Outcome {
    if is_pack_current() {
        report::note("assets/page.tgz was built from these sources already");
        return Ok(());
    }
    while version::is_taken()? {
        report::note(format!("raised the version to {}", version::raise()?));
    }
    Page::Release.build()?;
    size::check(Page::Release)?;
    let mut npm = Command::new("npm");
    npm.args(["pack", "--silent", "--pack-destination"]).arg(paths::target()).current_dir(paths::dist());
    let name = process::output(&mut npm, "npm pack")?;
    copy(&paths::target().join(name.trim()), &pack::file())?;
    version::record_pack(Sources::of_checkout())?;
    report::note(
        "commit assets/page.tgz with xtask/packs.tsv and the new version: `netsplit serve` and `netsplit page` have this page now",
    );
    Ok(())
}

fn is_pack_current() -> bool {
    Sources::of_pack() == Some(Sources::of_checkout())
}

/// The task `release`. It ships the packed page. With `--binary`, it makes only the command line. `--target` names
/// another target that this machine can link, such as Linux with musl.
pub(super) fn run(args: &Args) -> Outcome {
    let (out, is_whole) = (paths::target().join("release-files"), !args.has("--binary"));
    if is_whole && paths::on_path("zip").is_none() {
        return Err(Failure::Missing(
            "a release needs the program zip: install it from your system's packages".to_owned(),
        ));
    }
    if is_whole {
        if !is_pack_current() {
            return Err(Failure::Step(
                "assets/page.tgz is out of date: run `cargo xtask pack` and commit it".to_owned(),
            ));
        }
        Page::Release.build()?;
    }
    let version = version::current()?;
    let _ = fs::remove_dir_all(&out);
    fs::create_dir_all(&out).map_err(|error| Failure::Step(format!("cannot make {}: {error}", out.display())))?;
    let binary = cli::build_optimised(cli::DISTRIBUTED, args.last("--target"))?;
    let target = args.last("--target").map_or_else(host_target, |target| Ok(target.to_owned()))?;
    archive(&binary, &format!("netsplit-{version}-{target}"), &out)?;
    if is_whole {
        copy(&pack::file(), &out.join(format!("netsplit-{version}.tgz")))?;
        process::run(Command::new(&binary).args(["page", "--out"]).arg(out.join("netsplit.html")), "netsplit page")?;
        let mut zip = Command::new("zip");
        process::run(
            zip.args(["-q", "-r", "-X"]).arg(out.join("dist.zip")).arg("dist").current_dir(paths::root()),
            "zip",
        )?;
    }
    report::result(digest::checksums(&out)?.trim_end());
    report::note(format!("the release is in {}", out.display()));
    Ok(())
}

/// The target triple of this machine.
fn host_target() -> Outcome<String> {
    Ok(process::output(Command::new("rustc").args(["--print", "host-tuple"]), "rustc")?.trim().to_owned())
}

/// Writes `NAME.tar.gz` into `out`, with the program and its licences in a folder `NAME`, as `cargo binstall` expects. A bare
/// program would lose its permission to run when it is downloaded.
fn archive(binary: &Path, name: &str, out: &Path) -> Outcome {
    let folder = out.join(name);
    let failed = |error| Failure::Step(format!("cannot write {}: {error}", folder.display()));
    fs::create_dir_all(&folder).map_err(failed)?;
    for file in [binary, &paths::root().join("LICENSE-APACHE"), &paths::root().join("LICENSE-MIT")] {
        copy(file, &folder.join(file.file_name().unwrap_or_default()))?;
    }
    // The paths are relative, because GNU tar takes a Windows drive letter for a host.
    process::run(Command::new("tar").args(["-czf", &format!("{name}.tar.gz"), name]).current_dir(out), "tar")?;
    fs::remove_dir_all(&folder).map_err(failed)
}

fn copy(from: &Path, to: &Path) -> Outcome {
    fs::copy(from, to).map(drop).map_err(|error| Failure::Step(format!("cannot write {}: {error}", to.display())))
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::os::unix::fs::PermissionsExt;

    #[test]
    fn an_unpacked_program_can_be_run() {
        let folder = paths::target().join("tmp/release-archive");
        let (binary, out) = (folder.join("netsplit"), folder.join("out"));
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&out).expect("a folder can be made");
        fs::write(&binary, "a program").expect("a file can be written");
        fs::set_permissions(&binary, fs::Permissions::from_mode(0o755)).expect("it is there");
        let name = format!("netsplit-1.2.3-{}", host_target().expect("rustc knows it"));
        archive(&binary, &name, &out).expect("tar is there");
        assert_eq!(fs::read_dir(&out).expect("it is there").count(), 1, "only the archive is left");
        let mut tar = Command::new("tar");
        process::run(tar.args(["-xzf", &format!("{name}.tar.gz")]).current_dir(&out), "tar").expect("it unpacks");
        let unpacked = fs::metadata(out.join(&name).join("netsplit")).expect("it is in the folder");
        assert!(unpacked.permissions().mode() & 0o100 != 0 && out.join(&name).join("LICENSE-MIT").is_file());
    }
}
