//! Serves the page during development: installs the tools, then runs Trunk on loopback with live reload.

use super::build::{self, Page};
use super::compiled;
use crate::args::Args;
use crate::paths;
use crate::process;
use crate::report::{self, Failure, Outcome};
use crate::stage::Clock;
use crate::tools::{self, Need};
use std::net::TcpListener;
use std::thread;

const PORT: u16 = 8080;

const NEEDS: [Need; 3] = [Need::WasmTarget, Need::Trunk, Need::WasmBindgen];

/// The profile in `Cargo.toml` that rebuilds most quickly.
const PROFILE: &str = "page-dev";

/// The task `serve`. Trunk builds the page, watches the sources and reloads the browser.
pub(super) fn run(args: &Args) -> Outcome {
    let port = free_port(args)?;
    let release = args.has("--release");
    let clock = Clock::start();
    report::heading("set-up");
    let meanwhile: fn() -> Outcome = if release { || warm_up(Page::Release.profile()) } else { || warm_up(PROFILE) };
    let tools = tools::ensure(if release { Page::Release.needs() } else { &NEEDS }, Some(meanwhile))?;
    report::note(format!("set-up took {}", clock.read()));

    report::heading(format!("building the page; it will be at http://127.0.0.1:{port}/ (Ctrl-C stops)"));
    let mut trunk = tools.command("trunk");
    trunk.args(["serve", "--address", "127.0.0.1", "--port", &port.to_string()]);
    // Not into `dist/`: that would overwrite the page that ships and is tested.
    trunk.arg("--dist").arg(paths::target().join("serve").join(port.to_string()));
    if args.has("--open") {
        trunk.arg("--open");
    }
    trunk.args(["--cargo-profile", if release { Page::Release.profile() } else { PROFILE }]);
    trunk.args(release.then_some("--release"));
    process::replace_by(&mut trunk, "trunk serve")
}

/// Does the work of the first build while the tools are still being installed. Trunk repeats what fails, and shows the error.
fn warm_up(profile: &str) -> Outcome {
    thread::scope(|scope| {
        scope.spawn(compiled::update);
        build::warm_up(profile)
    })
}

/// The port in the arguments, or the first free one from 8080 on, so that two clones can serve at once.
fn free_port(args: &Args) -> Outcome<u16> {
    let free = |port: u16| TcpListener::bind(("127.0.0.1", port)).is_ok();
    if let Some(word) = args.last("--port") {
        let port = word.parse::<u16>().ok().filter(|port| *port > 0);
        let port = port.ok_or_else(|| Failure::Usage(format!("--port {word}: a number from 1 to 65535 is wanted")))?;
        return if free(port) {
            Ok(port)
        } else {
            Err(Failure::Step(format!("port {port} is taken; leave --port out to get a free one")))
        };
    }
    (PORT..PORT + 100)
        .find(|port| free(*port))
        .ok_or_else(|| Failure::Step("no port from 8080 to 8179 is free".to_owned()))
}
