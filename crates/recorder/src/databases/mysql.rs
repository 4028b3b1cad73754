//! MySQL 8.4 or later with semi-synchronous replication, which falls back to asynchronous after 10 s or keeps waiting.
//!
//! MySQL doesn't fail over by itself, so the recorder plays a failover manager on the majority side. It promotes n2, and
//! can't stop n1 or redirect Alice until the partition has healed.

use std::sync::atomic::{AtomicU8, Ordering};
use std::time::Duration;

use anyhow::{Result, ensure};
use async_trait::async_trait;
use mysql_async::prelude::Queryable;
use mysql_async::{Conn, Error, OptsBuilder};
use netsplit_recording::workload::{DEFAULTS, MAIN};
use netsplit_recording::{Client, NODES};

use crate::cluster::{self, Cluster, folder, write_file};
use crate::database::{Caller, Connection, Database, Plan, RequestError, Response};
use crate::network::address;
use crate::programs::Program;

const PROMOTE_AFTER: Duration = Duration::from_secs(15);

/// The error code of a write to a read-only server.
const READ_ONLY: u16 = 1290;

const SCHEMA: &str = "SET sql_log_bin = 0;
CREATE USER netsplit;
GRANT ALL ON *.* TO netsplit;
CREATE DATABASE netsplit;
CREATE TABLE netsplit.writes (name VARCHAR(40), number INT UNSIGNED, PRIMARY KEY (name, number));
";

struct MySql {
    keeps_waiting: bool,
    /// The node to which each client opens new connections.
    sources: [AtomicU8; 2],
}

pub(super) fn new(keeps_waiting: bool) -> Box<dyn Database> {
    Box::new(MySql { keeps_waiting, sources: [1.into(), 1.into()] })
}

impl MySql {
    fn setting(&self) -> &'static str {
        match self.keeps_waiting {
            true => "rpl_semi_sync_source_timeout=4294967295",
            false => "rpl_semi_sync_source_timeout=10000",
        }
    }
}

async fn open(node: u8) -> Response<Conn> {
    let options = OptsBuilder::default().ip_or_hostname(address(node)).user(Some("netsplit")).db_name(Some("netsplit"));
    // A Unix socket would bypass the partition.
    Conn::new(options.prefer_socket(false)).await.map_err(|error| RequestError::new(true, error))
}

/// Makes a node the source, once the replicas follow it.
async fn promote(cluster: &Cluster, source: u8, replicas: &[u8]) -> Result<()> {
    let mut connection = open(source).await?;
    connection.query_drop("STOP REPLICA; SET GLOBAL rpl_semi_sync_source_enabled = 1").await?;
    for replica in replicas {
        let follow = format!(
            "STOP REPLICA; SET GLOBAL super_read_only = 1, GLOBAL rpl_semi_sync_replica_enabled = 1; \
             CHANGE REPLICATION SOURCE TO SOURCE_HOST = '{}', SOURCE_USER = 'netsplit', SOURCE_AUTO_POSITION = 1; \
             START REPLICA",
            address(source)
        );
        open(*replica).await?.query_drop(follow).await?;
    }
    let are_connected = async || {
        let query = "SHOW STATUS LIKE 'Rpl_semi_sync_source_clients'";
        let row: Option<(String, usize)> = open(source).await?.query_first(query).await?;
        ensure!(row.is_some_and(|(_, count)| count == replicas.len()), "they aren't connected");
        Ok(())
    };
    cluster.wait_for("the replicas", are_connected).await?;
    Ok(connection.query_drop("SET GLOBAL read_only = 0").await?)
}

#[async_trait(?Send)]
impl Database for MySql {
    fn plan(&self) -> Plan {
        Plan {
            id: if self.keeps_waiting { "mysql-waits" } else { "mysql" },
            programs: &[Program { name: "mysqld", install: "`conda install -c conda-forge mysql-server`" }],
            driver: "mysql_async",
            settings: vec![
                self.setting(),
                "rpl_semi_sync_source_wait_point=AFTER_SYNC",
                "the recorder promotes n2 after 15 s, and stops n1 at the heal",
            ],
            connections: &[(MAIN, "Deadline 1 s, then a new connection"), (DEFAULTS, "No timeout")],
            recovery: 10.0,
        }
    }

    async fn start(&self, cluster: &Cluster) -> Result<Vec<String>> {
        for node in NODES {
            let mysqld = || {
                let mut command = cluster.command(node, "mysqld");
                command.args(["--no-defaults", &format!("--datadir={}/data", folder(node))]);
                command.args(["--innodb-redo-log-capacity=8M", "--secure-file-priv=NULL"]);
                command
            };
            cluster::run(mysqld().arg("--initialize-insecure"), "mysqld --initialize")?;
            let mut command = mysqld();
            command.arg(format!("--init-file={}", write_file(node, "schema.sql", SCHEMA)?));
            command.args([
                &format!("--server-id={node}"),
                "--socket=mysql.sock",
                "--mysqlx=OFF",
                "--skip-name-resolve",
            ]);
            command.args(["--gtid-mode=ON", "--enforce-gtid-consistency=ON"]);
            command.args(["--plugin-load=semisync_source.so;semisync_replica.so", &format!("--{}", self.setting())]);
            cluster.spawn(node, "mysqld", &mut command)?;
        }
        for node in NODES {
            cluster.wait_for("mysqld", async || Ok(open(node).await?)).await?;
        }
        promote(cluster, 1, &[2, 3]).await?;
        Ok(vec![cluster.version("MySQL", "mysqld")?])
    }

    async fn connect(&self, caller: Caller) -> Response<Box<dyn Connection>> {
        let node = match caller {
            Caller::Client(client, _) => self.sources[client as usize].load(Ordering::Relaxed),
            Caller::Observer(node) => node,
        };
        Ok(Box::new(open(node).await?))
    }

    async fn after_partition(&self, cluster: &Cluster) -> Result<()> {
        tokio::time::sleep(PROMOTE_AFTER).await;
        // A real manager would pick the most advanced replica. Promoting one that is behind would blame its loss on MySQL.
        let ahead: Option<String> = open(3).await?.query_first("SELECT @@gtid_executed").await?;
        let has_all = open(2).await?.exec_first("SELECT GTID_SUBSET(?, @@gtid_executed)", (ahead,)).await?;
        ensure!(has_all == Some(true), "the partition left n2 behind n3, so try again");
        promote(cluster, 2, &[3]).await?;
        self.sources[Client::Bob as usize].store(2, Ordering::Relaxed);
        Ok(())
    }

    async fn after_heal(&self, cluster: &Cluster) -> Result<()> {
        self.sources[Client::Alice as usize].store(2, Ordering::Relaxed);
        cluster.kill(1)
    }
}

#[async_trait(?Send)]
impl Connection for Conn {
    async fn insert(&mut self, key: &str, number: u32) -> Response<Option<String>> {
        self.exec_drop("INSERT INTO writes VALUES (?, ?)", (key, number)).await?;
        Ok(None)
    }

    async fn highest(&mut self, key: &str) -> Response<Option<u32>> {
        Ok(self.exec_first("SELECT number FROM writes WHERE name = ? ORDER BY number DESC LIMIT 1", (key,)).await?)
    }

    async fn all(&mut self, key: &str) -> Response<Vec<u32>> {
        Ok(self.exec("SELECT number FROM writes WHERE name = ?", (key,)).await?)
    }

    async fn role(&mut self) -> Response<(String, bool)> {
        let leads = self.query_first("SELECT @@read_only").await? == Some(false);
        Ok((if leads { "source" } else { "replica" }.to_owned(), leads))
    }
}

impl From<Error> for RequestError {
    fn from(error: Error) -> Self {
        match error {
            Error::Server(error) => Self::new(error.code == READ_ONLY, error),
            Error::Io(error) => Self::new(false, error),
            other => Self::new(false, other),
        }
    }
}
