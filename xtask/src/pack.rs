//! The packed page, `assets/page.tgz`, and the digests by which a built page says which sources it was built from.

use crate::inputs::{self, COMMAND_LINE, CONTENT, ENGINE, Inputs, MANIFESTS};
use crate::report::{self, Failure, Outcome};
use crate::{paths, process};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// The file of a built page that has its digests.
const DIGESTS: &str = "sources.txt";

/// What only the page is built from, apart from its styles and its content.
pub(crate) const PAGE: Inputs = Inputs {
    within: &[
        "src",
        "src/cli/build.rs",
        "assets",
        "index.html",
        "Trunk.toml",
        "style/icon.svg",
        "xtask/src/404.html",
        "xtask/src/app.rs",
        "xtask/src/dist.rs",
        "xtask/src/exporter.rs",
        "xtask/src/split.rs",
        "xtask/src/split_loader.js",
        "xtask/src/tasks/build.rs",
        "xtask/src/tools/optimisers.rs",
        "xtask/src/tools/page_tools.rs",
    ],
    except: &[
        "src/cli",
        "assets/page.tgz",
        "assets/scenario.schema.json",
        "assets/challenges",
        "assets/earlier-lessons",
        "assets/earlier-scenarios",
        "assets/gallery.toml",
        "assets/interviews",
        "assets/lessons",
        "assets/load",
        "assets/scenarios",
        "assets/systems",
    ],
};

/// Digests of the sources of a page. The styles and the content can be replaced without compiling the program.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Sources {
    pub(crate) program: u64,
    pub(crate) styles: u64,
    /// Scenarios, lessons, challenges, interview questions and systems, and the command line that compiles them.
    pub(crate) content: u64,
}

impl Sources {
    /// The sources as they are now.
    pub(crate) fn of_checkout() -> Sources {
        Sources {
            program: inputs::digest(&[PAGE, ENGINE, MANIFESTS]),
            styles: inputs::digest(&[Inputs::of(&["style", "xtask/src/styles.rs"])]),
            content: inputs::digest(&[CONTENT, COMMAND_LINE, Inputs::of(&["xtask/src/tasks/compiled.rs"])]),
        }
    }

    /// The sources of the page in a folder, if it has been built completely.
    pub(crate) fn of_page(folder: &Path) -> Option<Sources> {
        Sources::parse(&fs::read_to_string(folder.join(DIGESTS)).ok()?)
    }

    /// The sources of the packed page.
    pub(crate) fn of_pack() -> Option<Sources> {
        Sources::parse(&read(DIGESTS)?)
    }

    /// Marks the page in a folder as built from these sources.
    pub(crate) fn write(self, folder: &Path) -> Outcome {
        let file = folder.join(DIGESTS);
        fs::write(&file, self.text()).map_err(report::cannot("write", &file))
    }

    fn text(self) -> String {
        format!("program {:016x}\nstyles {:016x}\ncontent {:016x}\n", self.program, self.styles, self.content)
    }

    fn parse(text: &str) -> Option<Sources> {
        let digest =
            |part: &str| u64::from_str_radix(text.lines().find_map(|line| line.strip_prefix(part))?.trim(), 16).ok();
        Some(Sources { program: digest("program")?, styles: digest("styles")?, content: digest("content")? })
    }
}

/// The packed page, which is also its npm package.
pub(crate) fn file() -> PathBuf {
    paths::root().join("assets/page.tgz")
}

/// The text of one of the packed page's files.
pub(crate) fn read(name: &str) -> Option<String> {
    let mut tar = Command::new("tar");
    tar.args(["-xzOf", "-", &format!("package/{name}")]).stdin(File::open(file()).ok()?).stderr(Stdio::null());
    String::from_utf8(tar.output().ok().filter(|output| output.status.success())?.stdout).ok()
}

/// Unpacks a stored page into an emptied folder. Its digests are left out, because the caller may go on to change it.
pub(crate) fn unpack(pack: &Path, folder: &Path) -> Outcome {
    let _ = fs::remove_dir_all(folder);
    fs::create_dir_all(folder).map_err(report::cannot("make", folder))?;
    // It goes through stdin, because GNU tar takes a Windows drive letter for a host.
    let archive = File::open(pack).map_err(report::cannot("read", pack))?;
    let mut tar = Command::new("tar");
    process::run(tar.args(["-xzf", "-", "--strip-components=1"]).stdin(archive).current_dir(folder), "tar")
        .map_err(|error| Failure::Step(format!("cannot unpack {}: {error}", pack.display())))?;
    let _ = fs::remove_file(folder.join(DIGESTS));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digests_are_read_back_and_a_damaged_file_has_none() {
        let sources = Sources { program: 1, styles: u64::MAX, content: 0xabc };
        assert_eq!(Sources::parse(&sources.text()), Some(sources));
        assert_eq!(Sources::parse("program 1\nstyles 2\n"), None);
    }

    #[test]
    fn every_asset_belongs_to_either_the_program_or_the_content() {
        let (program, content) = (inputs::files(&[PAGE, ENGINE]), inputs::files(&[CONTENT]));
        let assets = inputs::files(&[Inputs::of(&["assets"])]);
        let others: Vec<&String> = assets.iter().filter(|it| program.contains(*it) == content.contains(*it)).collect();
        assert_eq!(others, ["assets/page.tgz", "assets/scenario.schema.json"]);
    }
}
