//! Makes the built page an application that can be installed and works without a network: its manifest and its service worker, from
//! `assets/app`.

use crate::report::{Failure, Outcome};
use crate::{dist, paths};
use std::fs;
use std::io;
use std::path::Path;

/// The icon for an iPhone's home screen, which takes no SVG: `style/icon.svg` at 180 pixels, on its own background colour.
const TOUCH_ICON: &str = "apple-touch-icon.png";

/// What the page gets in its head. `netsplit serve` leaves out the line with the manifest.
pub(crate) fn tags(version: &str) -> String {
    format!(
        "\n    <link rel=\"apple-touch-icon\" href=\"./{TOUCH_ICON}\" />\n    <link rel=\"manifest\" href=\"./manifest.json\" />\
         <script src=\"./install.js\" data-version=\"{version}\" defer></script>\n  "
    )
}

/// Whether a line of a built page is one of those that [`add`] has written.
pub(crate) fn is_own_line(line: &str) -> bool {
    line.contains("rel=\"apple-touch-icon\"") || line.contains("rel=\"manifest\"")
}

/// The folders whose data files are kept. The worker finds the lessons by their list.
const FOLDERS: [&str; 6] = ["scenarios", "interviews", "challenges", "systems", "recordings", "export"];

/// Writes the application's files into a built page. `hashed` are those of its files that have a hash in their names.
pub(crate) fn add(dist: &Path, hashed: &[String]) -> Outcome {
    let failed = |error: io::Error| Failure::Step(format!("cannot make {} an application: {error}", dist.display()));
    let source = |name: &str| fs::read_to_string(paths::root().join("assets/app").join(name)).map_err(failed);
    let icon = hashed.iter().find(|name| name.ends_with(".svg")).map_or("", String::as_str);
    fs::write(dist.join("manifest.json"), source("manifest.json")?.replace("{{icon}}", icon)).map_err(failed)?;
    fs::write(dist.join("install.js"), dist::compacted(&source("install.js")?)).map_err(failed)?;
    fs::copy(paths::root().join("assets/app").join(TOUCH_ICON), dist.join(TOUCH_ICON)).map_err(failed)?;
    let mut files: Vec<String> =
        ["index.html", "install.js", "manifest.json", "coast.txt", "run-worker.js", "lessons/index.bin"]
            .map(str::to_owned)
            .into();
    files.extend_from_slice(hashed);
    for folder in FOLDERS {
        files.extend(data_files(dist, folder).map_err(failed)?);
    }
    files.sort();
    let mut version = 0;
    for file in files.iter().chain(&data_files(dist, "lessons").map_err(failed)?) {
        version = crate::digest::fnv1a(
            &[&u64::to_le_bytes(version), &fs::read(dist.join(file)).map_err(failed)?[..]].concat(),
        );
    }
    let version = format!("{version:016x}");
    let page = fs::read_to_string(dist.join("index.html")).map_err(failed)?;
    fs::write(dist.join("index.html"), page.replacen("</head>", &(tags(&version) + "</head>"), 1)).map_err(failed)?;
    // Some hosts redirect from the file to its folder, and browsers open no page from a kept redirect.
    let files = files.join(" ").replace("index.html", "./");
    let worker = source("sw.js")?.replace("{{version}}", &version).replace("{{files}}", &files);
    fs::write(dist.join("sw.js"), worker.replace("{{hashed}}", &hashed.join(" "))).map_err(failed)
}

/// The files that the page fetches from one of its folders, sorted.
fn data_files(dist: &Path, folder: &str) -> io::Result<Vec<String>> {
    let entries = fs::read_dir(dist.join(folder))?.flatten();
    let names = entries.map(|entry| format!("{folder}/{}", entry.file_name().to_string_lossy()));
    let mut names: Vec<String> =
        names.filter(|name| [".bin", ".jsonl", ".js", ".txt"].iter().any(|it| name.ends_with(it))).collect();
    names.sort();
    Ok(names)
}
