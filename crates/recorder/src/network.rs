//! The network: a namespace for each node and client, with the recorder's own as the router between them.

use std::fmt;
use std::fs::{self, File};
use std::io::Write;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};
use netsplit_recording::{Client, NODES};
use nix::sched::{CloneFlags, setns};

use crate::programs::Programs;

const ROUTER: &str = "10.77.0.1";
const MINORITY: &str = "10.77.1";
const MAJORITY: &str = "10.77.2";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Host {
    Node(u8),
    Client(Client),
}

impl fmt::Display for Host {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => write!(out, "n{node}"),
            Self::Client(client) => out.write_str(client.name()),
        }
    }
}

/// A node's IP address.
pub(crate) fn address(node: u8) -> String {
    format!("{}.{node}", if node == 1 { MINORITY } else { MAJORITY })
}

impl Host {
    fn address(self) -> String {
        match self {
            Self::Node(node) => address(node),
            Self::Client(Client::Alice) => format!("{MINORITY}.100"),
            Self::Client(Client::Bob) => format!("{MAJORITY}.100"),
        }
    }

    /// Moves the calling thread to this host.
    pub(crate) fn enter(self) -> Result<()> {
        Ok(setns(File::open(format!("/run/netns/{self}"))?, CloneFlags::CLONE_NEWNET)?)
    }

    /// A command that runs its arguments on this host.
    pub(crate) fn command(self, programs: &Programs) -> Command {
        let mut command = Command::new(programs.path("nsenter"));
        command.arg(format!("--net=/run/netns/{self}"));
        command
    }
}

pub(crate) fn create(programs: &Programs) -> Result<()> {
    fs::write("/proc/sys/net/ipv4/ip_forward", "1").context("cannot route between the namespaces")?;
    let router = || Command::new(programs.path("ip"));
    ip(&mut router(), &format!("link set lo up\naddress add {ROUTER}/32 dev lo\n"))?;
    for host in NODES.map(Host::Node).into_iter().chain(Client::BOTH.map(Host::Client)) {
        let address = host.address();
        let outside = format!(
            "netns add {host}\nlink add name {host} type veth peer name eth0 netns {host}\n\
             link set dev {host} up\nroute add {address}/32 dev {host}\n"
        );
        ip(&mut router(), &outside)?;
        let inside = format!(
            "link set lo up\naddress add {address}/32 dev eth0\nlink set eth0 up\n\
             route add 10.77.0.0/16 via {ROUTER} dev eth0 onlink\n"
        );
        ip(host.command(programs).arg(programs.path("ip")), &inside)?;
    }
    Ok(())
}

/// Starts or stops dropping packets between the sides. Taking a link down would be a different fault, because senders
/// would get an error at once.
pub(crate) fn set_partitioned(programs: &Programs, is_partitioned: bool) -> Result<()> {
    let verb = if is_partitioned { "add" } else { "delete" };
    let rule = |from: &str, to: &str| format!("rule {verb} from {from}.0/24 to {to}.0/24 blackhole\n");
    ip(&mut Command::new(programs.path("ip")), &(rule(MINORITY, MAJORITY) + &rule(MAJORITY, MINORITY)))
}

fn ip(command: &mut Command, script: &str) -> Result<()> {
    let mut child = command.args(["-batch", "-"]).stdin(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    child.stdin.take().expect("it is piped").write_all(script.as_bytes())?;
    let output = child.wait_with_output()?;
    ensure!(output.status.success(), "cannot set up the network: {}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(())
}
