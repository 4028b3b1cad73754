//! ZooKeeper, with read-only mode off or on. Each client uses one server on its own side.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use async_trait::async_trait;
use netsplit_recording::NODES;
use netsplit_recording::workload::{DEFAULTS, MAIN};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use zookeeper_client::{Acls, Client, CreateMode, CreateOptions, Error};

use crate::cluster::{Cluster, folder, version_in, write_file};
use crate::database::{Caller, Connection, Database, Plan, RequestError, Response};
use crate::network::address;
use crate::programs::Program;

const PERSISTENT: CreateOptions<'static> = CreateMode::Persistent.with_acls(Acls::anyone_all());
const DEFAULT_CONNECTION: (&str, &str) = (DEFAULTS, "No deadline, session timeout 6 s");
const TIMING: [&str; 3] = ["tickTime=2000", "initLimit=10", "syncLimit=5"];

struct ZooKeeper {
    allows_read_only: bool,
}

pub(super) fn new(allows_read_only: bool) -> Box<dyn Database> {
    Box::new(ZooKeeper { allows_read_only })
}

/// Among servers with the same data, the highest id wins the election.
fn server_id(node: u8) -> u8 {
    4 - node
}

/// The jars that belong to a `zkServer.sh`. The script itself would write logs outside the temporary folder.
fn class_path(script: &Path) -> Result<PathBuf> {
    let script = fs::canonicalize(script)?;
    let home = script.ancestors().nth(2).context("zkServer.sh isn't in a bin folder")?;
    Ok(if home.join("lib").is_dir() { home.join("lib/*") } else { home.with_file_name("java/zookeeper.jar") })
}

/// The response to `srvr`, which needs no session.
async fn status(node: u8) -> std::io::Result<String> {
    let (mut stream, mut text) = (TcpStream::connect((address(node), 2181)).await?, String::new());
    stream.write_all(b"srvr").await?;
    stream.read_to_string(&mut text).await?;
    Ok(text)
}

impl ZooKeeper {
    fn spawn(&self, cluster: &Cluster, node: u8) -> Result<()> {
        let servers = NODES.map(|it| format!("server.{}={}:2888:3888", server_id(it), address(it))).join("\n");
        let (timing, data, read_only) = (TIMING.join("\n"), folder(node), self.allows_read_only);
        // Only local sessions can be opened without a quorum.
        let text = format!(
            "{timing}\n{servers}\ndataDir={data}\nclientPort=2181\nadmin.enableServer=false\n\
             localSessionsEnabled={read_only}\n"
        );
        write_file(node, "myid", &server_id(node).to_string())?;
        let mut command = cluster.command(node, "java");
        command.args(["-Xmx256m", "-XX:-UsePerfData", &format!("-Dreadonlymode.enabled={read_only}"), "-cp"]);
        command.arg(class_path(cluster.programs.path("zkServer.sh"))?);
        command.args(["org.apache.zookeeper.server.quorum.QuorumPeerMain", &write_file(node, "zoo.cfg", &text)?]);
        cluster.spawn(node, "zookeeper", &mut command)
    }
}

#[async_trait(?Send)]
impl Database for ZooKeeper {
    fn plan(&self) -> Plan {
        let (id, mode): (&str, &[&str]) = match self.allows_read_only {
            true => ("zookeeper-read-only", &["readonlymode.enabled=true", "localSessionsEnabled=true"]),
            false => ("zookeeper", &["readonlymode.enabled=false"]),
        };
        Plan {
            id,
            programs: &[
                Program { name: "zkServer.sh", install: "`apt install zookeeper`" },
                Program { name: "java", install: "`apt install default-jre-headless`" },
            ],
            driver: "zookeeper-client",
            settings: [mode, &TIMING].concat(),
            connections: match self.allows_read_only {
                true => &[(MAIN, "Deadline 1 s, then a new session; session timeout 10 s"), DEFAULT_CONNECTION],
                false => &[(MAIN, "Deadline 1 s, session timeout 10 s"), DEFAULT_CONNECTION],
            },
            recovery: 27.0,
        }
    }

    async fn start(&self, cluster: &Cluster) -> Result<Vec<String>> {
        self.spawn(cluster, 1)?;
        // With n3 starting last, n2 can only form a quorum with n1.
        for node in [2, 3] {
            self.spawn(cluster, node)?;
            let follows = async || {
                ensure!(status(node).await?.contains("Mode: follower"), "n{node} isn't a follower");
                Ok(())
            };
            cluster.wait_for("the election", follows).await?;
        }
        let client = Client::connect(&format!("{}:2181", address(1))).await?;
        for (name, _) in self.plan().connections {
            for owner in netsplit_recording::Client::BOTH {
                client.create(&format!("/{}", owner.key(name)), &[], &PERSISTENT).await?;
            }
        }
        Ok(vec![format!("ZooKeeper {}", version_in(&status(1).await?)?)])
    }

    async fn connect(&self, caller: Caller) -> Response<Box<dyn Connection>> {
        Ok(Box::new(Session { caller, allows_read_only: self.allows_read_only, client: None }))
    }
}

struct Session {
    caller: Caller,
    allows_read_only: bool,
    client: Option<Client>,
}

impl Session {
    /// The driver reconnects within a session, but leaves it to the application to replace one that has expired.
    async fn client(&mut self) -> Response<&Client> {
        self.client.take_if(|client| client.state().is_terminated());
        let mut connector = Client::connector().with_readonly(self.allows_read_only);
        if !self.caller.uses(DEFAULTS) {
            connector = connector.with_session_timeout(Duration::from_secs(10));
        }
        Ok(match &mut self.client {
            Some(client) => client,
            empty => empty.insert(connector.connect(&format!("{}:2181", address(self.caller.nodes()[0]))).await?),
        })
    }
}

#[async_trait(?Send)]
impl Connection for Session {
    async fn insert(&mut self, key: &str, number: u32) -> Response<Option<String>> {
        self.client().await?.create(&format!("/{key}/{number}"), &[], &PERSISTENT).await?;
        Ok(None)
    }

    async fn highest(&mut self, key: &str) -> Response<Option<u32>> {
        Ok(self.all(key).await?.into_iter().max())
    }

    async fn all(&mut self, key: &str) -> Response<Vec<u32>> {
        let children = self.client().await?.list_children(&format!("/{key}")).await?;
        Ok(children.iter().filter_map(|name| name.parse().ok()).collect())
    }

    async fn role(&mut self) -> Response<(String, bool)> {
        let text = status(self.caller.nodes()[0]).await.map_err(|error| RequestError::new(false, error))?;
        let role = text.lines().find_map(|line| line.strip_prefix("Mode: ")).unwrap_or("not serving");
        Ok((role.to_owned(), role == "leader"))
    }

    /// This driver doesn't carry a session over to a read-only server, and would wait until that session has expired.
    fn reconnects(&self) -> bool {
        !self.allows_read_only || self.caller.uses(DEFAULTS)
    }
}

impl From<Error> for RequestError {
    fn from(error: Error) -> Self {
        Self::new(error == Error::NotReadOnly, error)
    }
}
