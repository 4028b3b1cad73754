//! The server processes and their folders.

use std::cell::RefCell;
use std::fs::{self, File};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, bail, ensure};
use netsplit_recording::NODES;
use tokio::time::{sleep, timeout};

use crate::network::{self, Host};
use crate::programs::Programs;
use crate::sandbox::TEMPORARY_FOLDER;

/// How long one step of the start-up may take on a busy machine.
const PATIENCE: Duration = Duration::from_secs(120);

pub(crate) struct Cluster {
    pub(crate) programs: Programs,
    servers: RefCell<Vec<Server>>,
}

struct Server {
    node: u8,
    name: &'static str,
    process: Child,
}

/// The working folder of a node's servers.
pub(crate) fn folder(node: u8) -> String {
    format!("{TEMPORARY_FOLDER}/n{node}")
}

/// Writes a file into a node's folder, and returns its path.
pub(crate) fn write_file(node: u8, name: &str, text: &str) -> Result<String> {
    let path = format!("{}/{name}", folder(node));
    fs::write(&path, text)?;
    Ok(path)
}

fn last_lines(text: &str) -> String {
    let lines: Vec<&str> = text.lines().collect();
    lines[lines.len().saturating_sub(8)..].join("\n")
}

/// The first word of a text that looks like a version.
pub(crate) fn version_in(text: &str) -> Result<&str> {
    let mut numbers = text.split(|it: char| !it.is_ascii_digit() && it != '.').map(|it| it.trim_matches('.'));
    numbers.find(|it| it.contains('.')).with_context(|| format!("there is no version in `{}`", text.trim()))
}

/// Runs a command to its end, and returns what it printed.
pub(crate) fn run(command: &mut Command, name: &str) -> Result<String> {
    let output = command.output()?;
    ensure!(output.status.success(), "{name} failed:\n{}", last_lines(&String::from_utf8_lossy(&output.stderr)));
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

impl Cluster {
    pub(crate) fn new(programs: Programs) -> Result<Self> {
        network::create(&programs)?;
        NODES.into_iter().try_for_each(|node| fs::create_dir(folder(node)))?;
        Ok(Self { programs, servers: RefCell::default() })
    }

    /// A command that runs a program on a node. The user's environment is left out, because servers read settings from it.
    pub(crate) fn command(&self, node: u8, program: &str) -> Command {
        let mut command = Host::Node(node).command(&self.programs);
        // PostgreSQL and MySQL refuse to run as root, which the recorder is within its namespace.
        command.arg(self.programs.path("unshare")).args(["--map-user=65534", "--map-group=65534"]);
        command.arg(self.programs.path(program)).current_dir(folder(node)).stdin(Stdio::null());
        command.env_clear().env("HOME", folder(node)).env("TMPDIR", folder(node)).env("LANG", "C.UTF-8");
        command.envs(std::env::vars_os().filter(|(name, _)| name == "PATH" || name == "LD_LIBRARY_PATH"));
        command
    }

    /// A product's name with the version of its program: "Redis 8.8.0".
    pub(crate) fn version(&self, product: &str, program: &str) -> Result<String> {
        let text = run(self.command(1, program).arg("--version"), program)?;
        let path = self.programs.path(program).to_string_lossy();
        Ok(format!("{product} {}", version_in(text.trim_start_matches(&*path))?))
    }

    /// Starts a server, which must keep running.
    pub(crate) fn spawn(&self, node: u8, name: &'static str, command: &mut Command) -> Result<()> {
        let log = File::create(format!("{}/{name}.log", folder(node)))?;
        let process = command.stdout(log.try_clone()?).stderr(log).spawn()?;
        self.servers.borrow_mut().push(Server { node, name, process });
        Ok(())
    }

    pub(crate) fn kill(&self, node: u8) -> Result<()> {
        for mut server in self.servers.borrow_mut().extract_if(.., |it| it.node == node) {
            server.process.kill()?;
        }
        Ok(())
    }

    /// Fails with the end of its log if a server has exited.
    pub(crate) fn check_running(&self) -> Result<()> {
        for Server { node, name, process } in self.servers.borrow_mut().iter_mut() {
            if let Some(status) = process.try_wait()? {
                let log = fs::read_to_string(format!("{}/{name}.log", folder(*node))).unwrap_or_default();
                bail!("{name} on n{node} stopped ({status}). Its log ends with:\n{}", last_lines(&log));
            }
        }
        Ok(())
    }

    /// Repeats an attempt until it succeeds.
    pub(crate) async fn wait_for<T>(&self, what: &str, attempt: impl AsyncFn() -> Result<T>) -> Result<T> {
        let start = Instant::now();
        loop {
            self.check_running()?;
            match timeout(PATIENCE / 8, attempt()).await.unwrap_or_else(|_| Err(anyhow!("no response"))) {
                Ok(result) => return Ok(result),
                Err(error) if start.elapsed() > PATIENCE => bail!("gave up waiting for {what}: {error:#}"),
                Err(_) => sleep(Duration::from_millis(250)).await,
            }
        }
    }
}
