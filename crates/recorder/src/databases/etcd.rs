//! etcd, with linearizable or serializable reads. Each client uses one member on its own side.

use anyhow::{Context, Result, ensure};
use async_trait::async_trait;
use etcd_client::{Client, ConnectOptions, Error, GetOptions, SortOrder, SortTarget};
use netsplit_recording::NODES;
use netsplit_recording::workload::{DEFAULTS, MAIN};

use crate::cluster::Cluster;
use crate::database::{Caller, Connection, Database, Plan, RequestError, Response, TIMEOUT};
use crate::network::address;
use crate::programs::Program;

pub(super) const ETCD: Program = Program { name: "etcd", install: "`conda install -c conda-forge etcd`" };

const REQUIRE_LEADER: &str = "require-leader";

struct Etcd {
    is_serializable: bool,
}

pub(super) fn new(is_serializable: bool) -> Box<dyn Database> {
    Box::new(Etcd { is_serializable })
}

fn client_url(node: u8) -> String {
    format!("http://{}:2379", address(node))
}

#[async_trait(?Send)]
impl Database for Etcd {
    fn plan(&self) -> Plan {
        let (id, reads) = match self.is_serializable {
            true => ("etcd-serializable", "--consistency=s"),
            false => ("etcd", "--consistency=l"),
        };
        Plan {
            id,
            programs: &[ETCD],
            driver: "etcd-client",
            settings: vec![reads, "--election-timeout=1000", "--heartbeat-interval=100", "--pre-vote"],
            connections: &[
                (MAIN, "Request timeout 1 s"),
                (DEFAULTS, "No timeout"),
                (REQUIRE_LEADER, "No timeout, with require-leader"),
            ],
            recovery: 10.0,
        }
    }

    async fn start(&self, cluster: &Cluster) -> Result<Vec<String>> {
        let peer_url = |node: u8| format!("http://{}:2380", address(node));
        let members = NODES.map(|node| format!("n{node}={}", peer_url(node))).join(",");
        for node in NODES {
            let mut command = cluster.command(node, "etcd");
            // Pre-vote is the default from 3.5 on.
            command.args(["--name", &format!("n{node}"), "--initial-cluster", &members, "--pre-vote"]);
            command.args(["--listen-peer-urls", &peer_url(node), "--initial-advertise-peer-urls", &peer_url(node)]);
            command.args(["--listen-client-urls", &client_url(node), "--advertise-client-urls", &client_url(node)]);
            cluster.spawn(node, "etcd", &mut command)?;
        }
        cluster.wait_for("n1 to lead etcd", move_leader_to_n1).await?;
        Ok(vec![cluster.version("etcd", "etcd")?])
    }

    async fn connect(&self, caller: Caller) -> Response<Box<dyn Connection>> {
        let mut options = ConnectOptions::new().with_require_leader(caller.uses(REQUIRE_LEADER));
        if caller.uses(MAIN) {
            options = options.with_timeout(TIMEOUT);
        }
        let client = Client::connect([client_url(caller.nodes()[0])], Some(options)).await?;
        let is_serializable = self.is_serializable || matches!(caller, Caller::Observer(_));
        Ok(Box::new(Member { client, is_serializable }))
    }
}

async fn move_leader_to_n1() -> Result<()> {
    let mut first: Option<u64> = None;
    let mut is_done = true;
    for node in NODES {
        let mut client = Client::connect([client_url(node)], None).await?;
        let status = client.status().await?;
        let own = status.header().context("the status has no header")?.member_id();
        let first = *first.get_or_insert(own);
        is_done &= status.leader() == first;
        if status.leader() == own && own != first {
            client.move_leader(first).await?;
        }
    }
    ensure!(is_done, "not every member follows n1");
    Ok(())
}

struct Member {
    client: Client,
    is_serializable: bool,
}

impl Member {
    /// The numbers under a key, the highest first. A limit of 0 means all.
    async fn numbers(&mut self, key: &str, limit: i64) -> Response<Vec<u32>> {
        let options = GetOptions::new().with_prefix().with_sort(SortTarget::Key, SortOrder::Descend).with_limit(limit);
        let options = if self.is_serializable { options.with_serializable() } else { options };
        let response = self.client.get(format!("{key}/"), Some(options)).await?;
        Ok(response.kvs().iter().filter_map(|it| it.value_str().ok()?.parse().ok()).collect())
    }
}

#[async_trait(?Send)]
impl Connection for Member {
    async fn insert(&mut self, key: &str, number: u32) -> Response<Option<String>> {
        self.client.put(format!("{key}/{number:06}"), number.to_string(), None).await?;
        Ok(None)
    }

    async fn highest(&mut self, key: &str) -> Response<Option<u32>> {
        Ok(self.numbers(key, 1).await?.pop())
    }

    async fn all(&mut self, key: &str) -> Response<Vec<u32>> {
        self.numbers(key, 0).await
    }

    async fn role(&mut self) -> Response<(String, bool)> {
        let status = self.client.status().await?;
        let role = match status.leader() {
            0 => "no leader",
            leader if status.header().is_some_and(|it| it.member_id() == leader) => "leader",
            _ => "follower",
        };
        Ok((role.to_owned(), role == "leader"))
    }

    fn reconnects(&self) -> bool {
        true
    }
}

impl From<Error> for RequestError {
    fn from(error: Error) -> Self {
        match error {
            Error::GRpcStatus(status) => Self::new(status.message() == "etcdserver: no leader", status.message()),
            other => Self::new(false, other),
        }
    }
}
