//! PostgreSQL under Patroni, with `synchronous_mode` off or on. Each node also runs a member of the etcd cluster that
//! holds the leader lock.

use std::future::poll_fn;
use std::pin::pin;

use anyhow::{Result, ensure};
use async_trait::async_trait;
use netsplit_recording::NODES;
use netsplit_recording::workload::{DEFAULTS, MAIN};
use serde_json::{Value, json};
use tokio::sync::mpsc::{UnboundedReceiver, unbounded_channel};
use tokio::task::JoinHandle;
use tokio::time::timeout;
use tokio_postgres::config::TargetSessionAttrs;
use tokio_postgres::error::SqlState;
use tokio_postgres::types::Type;
use tokio_postgres::{AsyncMessage, Client, Config, Error, NoTls};

use super::etcd;
use crate::cluster::{Cluster, folder, write_file};
use crate::database::{Caller, Connection, Database, Plan, RequestError, Response, TIMEOUT};
use crate::network::address;
use crate::programs::Program;

const CANCEL: &str = "cancel";

struct PostgreSql {
    is_synchronous: bool,
}

pub(super) fn new(is_synchronous: bool) -> Box<dyn Database> {
    Box::new(PostgreSql { is_synchronous })
}

impl PostgreSql {
    fn patroni_config(&self, cluster: &Cluster, node: u8) -> Value {
        let at = |port: u16| format!("{}:{port}", address(node));
        json!({
            "scope": "netsplit",
            "name": format!("n{node}"),
            "restapi": { "listen": at(8008), "connect_address": at(8008) },
            "etcd3": { "host": at(2379) },
            // By default Patroni arms the host's watchdog if it can open it, and that would reboot the machine.
            "watchdog": { "mode": "off" },
            "bootstrap": {
                "dcs": { "synchronous_mode": self.is_synchronous, "postgresql": { "use_pg_rewind": true } },
            },
            "postgresql": {
                "listen": at(5432),
                "connect_address": at(5432),
                "data_dir": format!("{}/data", folder(node)),
                "bin_dir": cluster.programs.path("postgres").parent(),
                "authentication": { "superuser": { "username": "postgres" }, "replication": { "username": "replicator" } },
                "pg_hba": ["host all all all trust", "host replication all all trust"],
                "basebackup": { "checkpoint": "fast" },
                // POSIX shared memory would stay behind in the host's /dev/shm.
                "parameters": { "unix_socket_directories": folder(node), "dynamic_shared_memory_type": "sysv" },
            },
        })
    }
}

#[async_trait(?Send)]
impl Database for PostgreSql {
    fn plan(&self) -> Plan {
        let (id, mode) = match self.is_synchronous {
            true => ("postgresql-synchronous", "synchronous_mode: on"),
            false => ("postgresql", "synchronous_mode: off"),
        };
        Plan {
            id,
            programs: &[
                Program { name: "postgres", install: "`conda install -c conda-forge postgresql`" },
                Program { name: "patroni", install: "`pipx install 'patroni[etcd3,psycopg2-binary]'`" },
                etcd::ETCD,
            ],
            driver: "tokio-postgres",
            settings: vec![mode, "ttl: 30", "loop_wait: 10", "retry_timeout: 10", "use_pg_rewind: true"],
            connections: &[
                (MAIN, "Deadline 1 s, then a new connection; connection timeout 0.25 s per host"),
                (DEFAULTS, "No timeout"),
                (CANCEL, "Cancels a statement after 1 s; connection timeout 0.25 s per host"),
            ],
            recovery: 25.0,
        }
    }

    async fn start(&self, cluster: &Cluster) -> Result<Vec<String>> {
        let store = etcd::new(false).start(cluster).await?;
        for node in NODES {
            let file = write_file(node, "patroni.yml", &self.patroni_config(cluster, node).to_string())?;
            cluster.spawn(node, "patroni", cluster.command(node, "patroni").arg(file))?;
            // The first node to start initialises the cluster, and leads it.
            cluster.wait_for("the primary", async || Ok(open(Caller::Observer(1)).await?)).await?;
        }
        let are_streaming = async || {
            let query = "SELECT sync_state = 'sync' FROM pg_stat_replication WHERE state = 'streaming' \
                AND application_name IN ('n2', 'n3')";
            let rows = open(Caller::Observer(1)).await?.client.query(query, &[]).await?;
            ensure!(rows.len() == 2 && rows.iter().any(|it| it.get(0)) == self.is_synchronous, "they aren't streaming");
            Ok(())
        };
        cluster.wait_for("the standbys", are_streaming).await?;
        open(Caller::Observer(1)).await?.client.batch_execute("CREATE TABLE writes (name text, number int)").await?;
        Ok([vec![cluster.version("PostgreSQL", "postgres")?, cluster.version("Patroni", "patroni")?], store].concat())
    }

    async fn connect(&self, caller: Caller) -> Response<Box<dyn Connection>> {
        Ok(Box::new(open(caller).await?))
    }
}

async fn open(caller: Caller) -> Response<Session> {
    let mut config = Config::new();
    config.user("postgres");
    // The driver reports the last host's error, so n1 comes last: what it says is the point of the recording.
    for node in NODES.into_iter().rev().filter(|node| caller.nodes().contains(node)) {
        config.host(address(node));
    }
    if let Caller::Client(_, name) = caller {
        config.target_session_attrs(TargetSessionAttrs::ReadWrite);
        if name != DEFAULTS {
            config.connect_timeout(TIMEOUT / 4);
        }
    }
    let (client, mut connection) = config.connect(NoTls).await.map_err(|it| RequestError::new(true, describe(&it)))?;
    let (sender, warnings) = unbounded_channel();
    let task = tokio::spawn(async move {
        while let Some(Ok(message)) = poll_fn(|context| connection.poll_message(context)).await {
            if let AsyncMessage::Notice(notice) = message {
                let _ = sender.send(notice.to_string());
            }
        }
    });
    Ok(Session { client, warnings, task, cancels: caller.uses(CANCEL) })
}

struct Session {
    client: Client,
    warnings: UnboundedReceiver<String>,
    task: JoinHandle<()>,
    cancels: bool,
}

impl Drop for Session {
    /// Closes the socket, which the driver would keep open until the pending statement ends.
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl Session {
    async fn numbers(&self, query: &str, key: &str) -> Response<Vec<u32>> {
        let rows = self.client.query_typed(query, &[(&key, Type::TEXT)]).await?;
        Ok(rows.iter().map(|row| row.get::<_, i32>(0).cast_unsigned()).collect())
    }
}

#[async_trait(?Send)]
impl Connection for Session {
    async fn insert(&mut self, key: &str, number: u32) -> Response<Option<String>> {
        let statement = format!("INSERT INTO writes VALUES ('{key}', {number})");
        let mut insert = pin!(self.client.batch_execute(&statement));
        match timeout(TIMEOUT, &mut insert).await {
            Ok(result) => result?,
            Err(_) => {
                if self.cancels {
                    self.client.cancel_token().cancel_query(NoTls).await?;
                }
                insert.await?;
            }
        }
        Ok(self.warnings.try_recv().ok())
    }

    async fn highest(&mut self, key: &str) -> Response<Option<u32>> {
        Ok(self.numbers("SELECT number FROM writes WHERE name = $1 ORDER BY number DESC LIMIT 1", key).await?.pop())
    }

    async fn all(&mut self, key: &str) -> Response<Vec<u32>> {
        self.numbers("SELECT number FROM writes WHERE name = $1", key).await
    }

    async fn role(&mut self) -> Response<(String, bool)> {
        let leads: bool = self.client.query_one("SELECT NOT pg_is_in_recovery()", &[]).await?.get(0);
        Ok((if leads { "primary" } else { "standby" }.to_owned(), leads))
    }
}

fn describe(error: &Error) -> String {
    match (error.as_db_error(), std::error::Error::source(error)) {
        (Some(from_server), _) => from_server.to_string(),
        (None, Some(cause)) => format!("{error}: {cause}"),
        (None, None) => error.to_string(),
    }
}

impl From<Error> for RequestError {
    fn from(error: Error) -> Self {
        let definite = [SqlState::READ_ONLY_SQL_TRANSACTION, SqlState::QUERY_CANCELED];
        Self::new(error.code().is_some_and(|code| definite.contains(code)), describe(&error))
    }
}
