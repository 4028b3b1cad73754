//! Packs the page for the command line, and makes everything that a release has.

use super::build::Page;
use super::{cli, size};
use crate::args::Args;
use crate::report::{self, Failure, Outcome};
use crate::{digest, paths, process, tools};
use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The page that the command line carries.
fn package() -> PathBuf {
    paths::root().join("assets/page.tgz")
}

/// The task `pack`: builds the page, and writes its npm package to where the command line takes it from.
pub(super) fn pack(_: &Args) -> Outcome {
    let tools = tools::ensure(Page::Release.needs(), None)?;
    Page::Release.build(&tools)?;
    size::check(Page::Release)?;
    let mut npm = Command::new("npm");
    npm.args(["pack", "--silent", "--pack-destination"]).arg(paths::target()).current_dir(paths::dist());
    let name = process::output(&mut npm, "npm pack")?;
    copy(&paths::target().join(name.trim()), &package())?;
    report::note("commit assets/page.tgz: `netsplit serve` and `netsplit page` have this page now");
    Ok(())
}

/// The task `release`. With `--binary`, it makes only the command line for this machine, around the page that is packed already.
pub(super) fn run(args: &Args) -> Outcome {
    let (out, is_whole) = (paths::target().join("release-files"), !args.has("--binary"));
    if is_whole && paths::on_path("zip").is_none() {
        return Err(Failure::Missing(
            "a release needs the program zip: install it from your system's packages".to_owned(),
        ));
    }
    if is_whole {
        pack(args)?;
    }
    let _ = fs::remove_dir_all(&out);
    fs::create_dir_all(&out).map_err(|error| Failure::Step(format!("cannot make {}: {error}", out.display())))?;
    let binary = out.join(format!("netsplit-{VERSION}-{ARCH}-{OS}{EXE_SUFFIX}"));
    copy(&cli::build_release()?, &binary)?;
    if is_whole {
        copy(&package(), &out.join(format!("netsplit-{VERSION}.tgz")))?;
        process::run(Command::new(&binary).args(["page", "--out"]).arg(out.join("netsplit.html")), "netsplit page")?;
        let mut zip = Command::new("zip");
        process::run(
            zip.args(["-q", "-r", "-X"]).arg(out.join("dist.zip")).arg("dist").current_dir(paths::root()),
            "zip",
        )?;
    }
    print!("{}", digest::checksums(&out)?);
    report::note(format!("the release is in {}", out.display()));
    Ok(())
}

fn copy(from: &Path, to: &Path) -> Outcome {
    fs::copy(from, to).map(drop).map_err(|error| Failure::Step(format!("cannot write {}: {error}", to.display())))
}
