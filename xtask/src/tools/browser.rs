//! Browsers for the tests: Chromium with its driver, Firefox and WebKitGTK. They are found on `PATH`, or installed with apt where
//! that is allowed.

use super::apt::{install, install_optional, is_available};
use crate::environment::variable;
use crate::paths;
use crate::report::{Failure, Outcome};
use std::path::PathBuf;

/// Names under which Chromium is packaged.
const CHROMIUM: [&str; 4] = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];

/// Debian's packages.
const PACKAGES: [&str; 2] = ["chromium", "chromium-driver"];

/// Debian's package of Chromium without its user interface, and its program.
const SHELL: &str = "chromium-headless-shell";

/// Names under which Firefox is packaged; Debian's is the first.
const FIREFOX: [&str; 2] = ["firefox-esr", "firefox"];

/// Debian's packages of WebKitGTK's driver, which brings the browser, and of the X server that it needs for its window.
const WEBKIT_PACKAGES: [&str; 2] = ["webkit2gtk-driver", "xvfb"];

/// The browser: `NETSPLIT_CHROMIUM`, else the first on `PATH`.
pub(crate) fn chromium() -> Option<PathBuf> {
    variable("NETSPLIT_CHROMIUM").map(PathBuf::from).or_else(|| CHROMIUM.iter().find_map(|name| paths::on_path(name)))
}

/// The browser for tests. Chromium's headless shell has the same engine, and runs them in much less time.
pub(crate) fn chromium_for_tests() -> Option<PathBuf> {
    paths::on_path(SHELL).filter(|_| variable("NETSPLIT_CHROMIUM").is_none()).or_else(chromium)
}

/// The browser's driver: `CHROMEDRIVER`, else the one on `PATH`.
pub(crate) fn driver() -> Option<PathBuf> {
    variable("CHROMEDRIVER").map(PathBuf::from).or_else(|| paths::on_path("chromedriver"))
}

/// Stock Firefox: `NETSPLIT_FIREFOX`, else the first on `PATH`.
pub(crate) fn firefox() -> Option<PathBuf> {
    variable("NETSPLIT_FIREFOX").map(PathBuf::from).or_else(|| FIREFOX.iter().find_map(|name| paths::on_path(name)))
}

/// WebKitGTK's driver: `NETSPLIT_WEBKIT_DRIVER`, else the one on `PATH`. It knows where its own browser is.
pub(crate) fn webkit_driver() -> Option<PathBuf> {
    variable("NETSPLIT_WEBKIT_DRIVER").map(PathBuf::from).or_else(|| paths::on_path("WebKitWebDriver"))
}

/// Installs Chromium and its driver if they are missing and the system allows it.
pub(crate) fn ensure_chromium() -> Outcome {
    if chromium().is_none() || driver().is_none() {
        install(&PACKAGES)?;
    }
    if chromium_for_tests() == chromium() && variable("NETSPLIT_CHROMIUM").is_none() && is_available(SHELL) {
        install_optional(&[SHELL]);
    }
    match (chromium(), driver()) {
        (Some(_), Some(_)) => Ok(()),
        (browser, driver) => Err(Failure::Missing(format!(
            "browser tests need Chromium ({}) and chromedriver ({}) of the same version: on Debian or Ubuntu, \
             `sudo apt-get install {}`; elsewhere put both on PATH, or set NETSPLIT_CHROMIUM and CHROMEDRIVER",
            found(browser),
            found(driver),
            PACKAGES.join(" ")
        ))),
    }
}

/// Installs Firefox if it is missing and the system allows it.
pub(crate) fn ensure_firefox() -> Outcome {
    if firefox().is_some() {
        return Ok(());
    }
    // Outside of Debian, the package has another name. So a failure here is only reported below, if Firefox is still missing.
    let installed = install(&FIREFOX[..1]);
    if firefox().is_some() {
        return Ok(());
    }
    let why = installed.err().map_or_else(String::new, |failure| format!(" ({failure})"));
    Err(Failure::Missing(format!(
        "the browser tests need stock Firefox too, and there is none{why}: on Debian, `sudo apt-get install {}`; \
         elsewhere put it on PATH, or set NETSPLIT_FIREFOX; `cargo xtask test --skip browser` does without",
        FIREFOX[0]
    )))
}

/// Installs WebKitGTK's driver and Xvfb if they are missing and the system allows it. Outside of Linux it does nothing, and the
/// tests that need them report themselves as skipped.
pub(crate) fn ensure_webkit() -> Outcome {
    let xvfb = || paths::on_path("Xvfb");
    let is_installed = || webkit_driver().is_some() && xvfb().is_some();
    if !cfg!(target_os = "linux") || is_installed() {
        return Ok(());
    }
    let installed = install(&WEBKIT_PACKAGES);
    if is_installed() {
        return Ok(());
    }
    let why = installed.err().map_or_else(String::new, |failure| format!(" ({failure})"));
    Err(Failure::Missing(format!(
        "the browser tests need WebKitWebDriver ({}) and Xvfb ({}) too{why}: on Debian or Ubuntu, \
         `sudo apt-get install {}`; elsewhere put both on PATH, or name the driver in NETSPLIT_WEBKIT_DRIVER",
        found(webkit_driver()),
        found(xvfb()),
        WEBKIT_PACKAGES.join(" ")
    )))
}

fn found(path: Option<PathBuf>) -> String {
    path.map_or_else(|| "missing".to_owned(), |path| path.display().to_string())
}
