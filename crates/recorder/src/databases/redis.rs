//! Redis with a Sentinel on each node, without or with `min-replicas-to-write`. Clients ask the Sentinels on their own
//! side for the primary.

use anyhow::{Result, ensure};
use async_trait::async_trait;
use netsplit_recording::NODES;
use netsplit_recording::workload::{DEFAULTS, MAIN};
use redis::aio::MultiplexedConnection;
use redis::sentinel::Sentinel;
use redis::{AsyncCommands, AsyncConnectionConfig, Client, InfoDict, RedisError, cmd};

use crate::cluster::{Cluster, write_file};
use crate::database::{Caller, Connection, Database, Plan, RequestError, Response, TIMEOUT};
use crate::network::address;
use crate::programs::Program;

const SERVICE: &str = "netsplit";
const WAIT: &str = "wait";

struct Redis {
    needs_replica: bool,
}

pub(super) fn new(needs_replica: bool) -> Box<dyn Database> {
    Box::new(Redis { needs_replica })
}

impl Redis {
    fn setting(&self) -> &'static str {
        if self.needs_replica { "min-replicas-to-write 1" } else { "min-replicas-to-write 0" }
    }
}

fn url(node: u8, port: u16) -> String {
    format!("redis://{}:{port}", address(node))
}

async fn info(node: u8, port: u16) -> Result<String> {
    let mut connection = Client::open(url(node, port))?.get_multiplexed_async_connection().await?;
    Ok(cmd("INFO").query_async(&mut connection).await?)
}

#[async_trait(?Send)]
impl Database for Redis {
    fn plan(&self) -> Plan {
        Plan {
            id: if self.needs_replica { "redis-min-replicas" } else { "redis" },
            programs: &[Program { name: "redis-server", install: "`conda install -c conda-forge redis-server`" }],
            driver: "redis",
            settings: vec![self.setting(), "min-replicas-max-lag 10", "down-after-milliseconds 30000", "quorum 2"],
            connections: &[
                (MAIN, "Connection and response timeouts 1 s"),
                (DEFAULTS, "Connection timeout 1 s, response timeout 0.5 s"),
                (WAIT, "Timeouts 1 s, and WAIT 1 500 after each write"),
            ],
            recovery: 22.0,
        }
    }

    async fn start(&self, cluster: &Cluster) -> Result<Vec<String>> {
        let primary = address(1);
        for node in NODES {
            let follows = if node == 1 { String::new() } else { format!("replicaof {primary} 6379") };
            let file = write_file(node, "redis.conf", &format!("protected-mode no\n{}\n{follows}\n", self.setting()))?;
            cluster.spawn(node, "redis", cluster.command(node, "redis-server").arg(file))?;
        }
        let are_online = async || {
            ensure!(info(1, 6379).await?.matches("state=online").count() == 2, "they aren't online");
            Ok(())
        };
        cluster.wait_for("the replicas", are_online).await?;
        for node in NODES {
            let text = format!("protected-mode no\nsentinel monitor {SERVICE} {primary} 6379 2\n");
            let file = write_file(node, "sentinel.conf", &text)?;
            cluster.spawn(node, "sentinel", cluster.command(node, "redis-server").args([&file, "--sentinel"]))?;
        }
        for node in NODES {
            let knows_all = async || {
                ensure!(info(node, 26379).await?.contains("slaves=2,sentinels=3"), "n{node} hasn't found the others");
                Ok(())
            };
            cluster.wait_for("the Sentinels", knows_all).await?;
        }
        Ok(vec![cluster.version("Redis", "redis-server")?])
    }

    async fn connect(&self, caller: Caller) -> Response<Box<dyn Connection>> {
        let client = match caller {
            Caller::Observer(node) => Client::open(url(node, 6379))?,
            Caller::Client(..) => {
                let sentinels: Vec<String> = caller.nodes().into_iter().map(|node| url(node, 26379)).collect();
                Sentinel::build(sentinels)?.async_master_for(SERVICE, None).await?
            }
        };
        let config = AsyncConnectionConfig::new();
        let config = if caller.uses(DEFAULTS) { config } else { config.set_response_timeout(Some(TIMEOUT)) };
        let connection = client.get_multiplexed_async_connection_with_config(&config).await?;
        Ok(Box::new(Server { connection, waits: caller.uses(WAIT) }))
    }
}

struct Server {
    connection: MultiplexedConnection,
    waits: bool,
}

#[async_trait(?Send)]
impl Connection for Server {
    async fn insert(&mut self, key: &str, number: u32) -> Response<Option<String>> {
        let () = self.connection.zadd(key, number, number).await?;
        if self.waits {
            // The write has been applied by now, so no error is definite.
            let replicas = cmd("WAIT").arg(1).arg(500).query_async::<u32>(&mut self.connection).await;
            if replicas.map_err(|error| RequestError::new(false, error))? == 0 {
                return Err(RequestError::new(false, "(WAIT returned 0 replicas)"));
            }
        }
        Ok(None)
    }

    async fn highest(&mut self, key: &str) -> Response<Option<u32>> {
        Ok(self.connection.zrange::<_, Vec<u32>>(key, -1, -1).await?.pop())
    }

    async fn all(&mut self, key: &str) -> Response<Vec<u32>> {
        Ok(self.connection.zrange(key, 0, -1).await?)
    }

    async fn role(&mut self) -> Response<(String, bool)> {
        let info: InfoDict = cmd("INFO").arg("replication").query_async(&mut self.connection).await?;
        let leads = info.get::<String>("role").is_some_and(|role| role == "master");
        Ok((if leads { "primary" } else { "replica" }.to_owned(), leads))
    }
}

impl From<RedisError> for RequestError {
    fn from(error: RedisError) -> Self {
        match error.code().zip(error.detail()) {
            Some((code, detail)) => Self::new(true, format!("{code} {detail}")),
            None => {
                let has_no_primary = error.kind() == redis::ErrorKind::MasterNameNotFoundBySentinel;
                Self::new(has_no_primary || error.is_connection_refusal(), error)
            }
        }
    }
}
