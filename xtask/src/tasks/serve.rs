//! Serves the page during development. It starts with a stored page, and compiles only what differs from that.

mod server;

use super::build::{self, Page};
use super::compiled;
use crate::args::Args;
use crate::pack::{self, Sources};
use crate::page_cache::StoredPage;
use crate::report::{self, Failure, Outcome};
use crate::stage::Clock;
use crate::tools::{self, Need, dependencies};
use crate::{paths, process, styles};
use server::{Server, Status};
use std::net::TcpListener;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::thread;
use std::time::Duration;

const PORT: u16 = 8080;

/// How often the sources are compared with the page. Polling works with every editor and file system.
const POLL_INTERVAL: Duration = Duration::from_millis(300);

const NEEDS: [Need; 2] = [Need::Trunk, Need::WasmBindgen];

/// The profile in `Cargo.toml` that rebuilds most quickly.
const PROFILE: &str = "page-dev";

/// The page that is being served.
struct Served {
    /// The folder for this server's pages. It isn't `dist/`, which has the page that ships.
    work: PathBuf,
    /// Whether the program is compiled like the one that ships.
    is_release: bool,
    /// Whether the program comes from the pack or the cache.
    is_stored: bool,
    /// The sources of the pack, and those of the page, whose styles and content may be newer.
    packed: Sources,
    sources: Sources,
    /// The output of the last command that failed.
    problems: String,
}

/// The task `serve`. It runs until it is interrupted.
pub(super) fn run(args: &Args) -> Outcome {
    let port = free_port(args)?;
    tools::ensure(&[Need::Node])?;
    let packed = StoredPage::packed();
    let mut page = Served {
        work: paths::target().join("serve").join(port.to_string()),
        is_release: args.has("--release"),
        is_stored: true,
        packed: packed.sources,
        sources: Sources::default(),
        problems: String::new(),
    };
    let mut wanted = Sources::of_checkout();
    page.unpack(&page.stored(wanted).unwrap_or(packed))?;
    let mut server = Server::start(port, &page.status(wanted))?;
    let address = format!("http://127.0.0.1:{port}/");
    report::heading(format!("Netsplit is at {address} (Ctrl-C stops)"));
    if args.has("--open") {
        open(&address);
    }
    if wanted == page.sources {
        report::note("this page has been built before, so nothing is compiled until you save a change");
    }
    loop {
        if wanted != page.sources {
            page.catch_up(wanted, &mut server)?;
        }
        // After a failure, the same sources would only fail again.
        let tried = wanted;
        while wanted == tried {
            thread::park_timeout(POLL_INTERVAL);
            server.check()?;
            wanted = Sources::of_checkout();
        }
        page.problems.clear();
        server.show(&page.status(wanted))?;
    }
}

impl Served {
    fn folder(&self) -> PathBuf {
        self.work.join(if self.is_stored { "stored" } else { "built" })
    }

    fn status(&self, wanted: Sources) -> Status {
        let notice = if wanted == self.sources { String::new() } else { self.notice() };
        let Sources { program, styles, content } = self.sources;
        let edition = format!("{program:x}-{styles:x}-{content:x}");
        Status { folder: self.folder(), edition, notice, problems: self.problems.clone() }
    }

    /// What the terminal and the page say as long as the page doesn't match the sources. It fits one line on a phone.
    fn notice(&self) -> String {
        let shown = if self.sources == self.packed { "the packed page" } else { "the previous build" };
        match self.problems.is_empty() {
            true => format!("Showing {shown} until your edit is built."),
            false => format!("The build failed, so this is still {shown}."),
        }
    }

    /// A stored page with the wanted program.
    fn stored(&self, wanted: Sources) -> Option<StoredPage> {
        if self.is_release { Page::Release.stored(wanted) } else { Page::Test.stored(wanted) }
    }

    fn unpack(&mut self, page: &StoredPage) -> Outcome {
        pack::unpack(&page.archive, &self.work.join("stored"))?;
        (self.is_stored, self.sources) = (true, page.sources);
        Ok(())
    }

    /// Brings the page up to date. If that fails, the page stays and shows why.
    fn catch_up(&mut self, wanted: Sources, server: &mut Server) -> Outcome {
        let clock = Clock::start();
        report::heading(self.notice());
        let outcome = self.update(wanted);
        match &outcome {
            Ok(()) => report::note(format!("the page has your changes ({})", clock.read())),
            Err(failure) => {
                if self.problems.is_empty() {
                    self.problems = failure.to_string();
                }
                report::note(format!("{failure}\n   {}", self.notice()));
            }
        }
        server.show(&self.status(wanted))?;
        dependencies::save();
        Ok(())
    }

    fn update(&mut self, wanted: Sources) -> Outcome {
        if wanted.program != self.sources.program {
            match self.stored(wanted) {
                Some(page) => self.unpack(&page)?,
                None => self.compile(wanted)?,
            }
        }
        if wanted.styles != self.sources.styles {
            styles::replace_in(&self.folder())?;
            self.sources.styles = wanted.styles;
        }
        if wanted.content != self.sources.content {
            self.run(process::own_task(&["scenarios"]), "compiling the content")?;
            compiled::replace_in(&self.folder())?;
            self.sources.content = wanted.content;
        }
        Ok(())
    }

    fn compile(&mut self, wanted: Sources) -> Outcome {
        let profile = if self.is_release { Page::Release.profile() } else { PROFILE };
        let mut needs = NEEDS.to_vec();
        needs.extend(self.is_release.then_some(Need::Optimisers));
        dependencies::restore();
        let mut trunk = build::tools_while_compiling(&needs, profile)?.command("trunk");
        trunk.args(["build", "--cargo-profile", profile, "--dist"]).arg(self.work.join("built"));
        trunk.args(self.is_release.then_some("--release"));
        self.run(trunk, "trunk build")?;
        (self.is_stored, self.sources) = (false, wanted);
        Ok(())
    }

    /// Runs a command with its output on the terminal, and keeps that for the page if the command fails.
    fn run(&mut self, mut command: Command, what: &str) -> Outcome {
        command.env("NO_COLOR", "true").env("CARGO_TERM_COLOR", "never");
        let (status, output) = process::captured(command, |line| report::progress(line))?;
        process::check(status, what).inspect_err(|_| self.problems = without_progress(&output))
    }
}

/// The output of a build, without Cargo's and Trunk's reports of their progress.
fn without_progress(output: &str) -> String {
    let is_progress = |line: &&str| {
        let mut words = line.split_whitespace().take(2);
        words.any(|word| ["Blocking", "Compiling", "Downloaded", "Downloading", "Finished", "INFO"].contains(&word))
    };
    output.lines().filter(|line| !is_progress(line)).collect::<Vec<_>>().join("\n")
}

/// Opens an address in the user's browser.
fn open(address: &str) {
    let program = match std::env::consts::OS {
        "macos" => "open",
        "windows" => "explorer",
        _ => "xdg-open",
    };
    if let Err(error) = Command::new(program).arg(address).stdin(Stdio::null()).spawn() {
        report::note(format!("cannot open a browser with {program}: {error}"));
    }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_has_a_notice_exactly_while_it_lacks_a_change() {
        let sources = Sources { program: 1, styles: 2, content: 3 };
        let mut page = Served {
            work: PathBuf::new(),
            is_release: false,
            is_stored: true,
            packed: sources,
            sources,
            problems: String::new(),
        };
        assert_eq!(page.status(sources).notice, "");
        for edited in
            [Sources { program: 9, ..sources }, Sources { styles: 9, ..sources }, Sources { content: 9, ..sources }]
        {
            assert!(page.status(edited).notice.starts_with("Showing the packed page until"));
        }
        (page.sources.content, page.problems) = (4, "error".to_owned());
        assert_eq!(page.status(Sources::default()).notice, "The build failed, so this is still the previous build.");
    }
}
