//! A MongoDB replica set, with the write concern `majority` or 1. Clients know all three members.

use anyhow::{Result, ensure};
use async_trait::async_trait;
use futures_util::TryStreamExt;
use mongodb::bson::{Document, doc};
use mongodb::error::{Error, ErrorKind, WriteFailure};
use mongodb::{Client, Collection};
use netsplit_recording::NODES;
use netsplit_recording::workload::{DEFAULTS, MAIN};

use crate::cluster::Cluster;
use crate::database::{Caller, Connection, Database, Plan, RequestError, Response};
use crate::network::address;
use crate::programs::Program;

/// The error codes with which a member that isn't the primary turns a request away.
const NOT_PRIMARY: [i32; 3] = [10107, 13435, 13436];

struct MongoDb {
    is_w1: bool,
}

pub(super) fn new(is_w1: bool) -> Box<dyn Database> {
    Box::new(MongoDb { is_w1 })
}

impl MongoDb {
    async fn open(&self, caller: Caller) -> Response<ReplicaSet> {
        let hosts: Vec<String> = caller.nodes().into_iter().map(address).collect();
        let options = match caller {
            Caller::Observer(_) => "directConnection=true",
            Caller::Client(_, MAIN) => {
                "replicaSet=rs&connectTimeoutMS=1000&serverSelectionTimeoutMS=900&retryWrites=false&retryReads=false"
            }
            Caller::Client(..) => "replicaSet=rs",
        };
        let w = if self.is_w1 { "1" } else { "majority" };
        Ok(ReplicaSet(Client::with_uri_str(format!("mongodb://{}/?{options}&w={w}", hosts.join(","))).await?))
    }
}

#[async_trait(?Send)]
impl Database for MongoDb {
    fn plan(&self) -> Plan {
        let (id, w) = if self.is_w1 { ("mongodb-w1", "w: 1") } else { ("mongodb", "w: majority") };
        Plan {
            id,
            programs: &[Program { name: "mongod", install: "`conda install -c conda-forge mongodb`" }],
            driver: "mongodb",
            settings: vec![w, "readConcern: local", "electionTimeoutMillis: 10000", "heartbeatIntervalMillis: 2000"],
            connections: &[
                (MAIN, "Deadline and connection timeout 1 s, server selection 0.9 s, no retries"),
                (DEFAULTS, "No deadline, connection timeout 10 s, server selection 30 s, one retry"),
            ],
            recovery: 20.0,
        }
    }

    async fn start(&self, cluster: &Cluster) -> Result<Vec<String>> {
        for node in NODES {
            let mut command = cluster.command(node, "mongod");
            command.args(["--replSet", "rs", "--dbpath", ".", "--bind_ip", &address(node), "--nounixsocket"]);
            cluster.spawn(node, "mongod", command.args(["--wiredTigerCacheSizeGB", "0.25", "--oplogSize", "64"]))?;
        }
        for node in NODES {
            let member = self.open(Caller::Observer(node)).await?;
            cluster.wait_for("mongod", async || Ok(member.admin(doc! { "ping": 1 }).await?)).await?;
        }
        let first = self.open(Caller::Observer(1)).await?;
        let members = NODES.map(|node| doc! { "_id": i32::from(node), "host": address(node) }).to_vec();
        first.admin(doc! { "replSetInitiate": { "_id": "rs", "members": members } }).await?;
        let is_ready = async || {
            if !first.admin(doc! { "hello": 1 }).await?.get_bool("isWritablePrimary")? {
                first.admin(doc! { "replSetStepUp": 1 }).await?;
            }
            let insert = doc! { "insert": "writes", "documents": [{}], "writeConcern": { "w": 3 } };
            first.0.database("netsplit").run_command(insert).await?;
            let status = first.admin(doc! { "replSetGetStatus": 1 }).await?.to_string();
            ensure!(status.matches("SECONDARY").count() == 2, "the secondaries aren't ready");
            Ok(())
        };
        cluster.wait_for("n1 to become the primary", is_ready).await?;
        Ok(vec![cluster.version("MongoDB", "mongod")?])
    }

    async fn connect(&self, caller: Caller) -> Response<Box<dyn Connection>> {
        Ok(Box::new(self.open(caller).await?))
    }
}

struct ReplicaSet(Client);

impl ReplicaSet {
    async fn admin(&self, command: Document) -> Response<Document> {
        Ok(self.0.database("admin").run_command(command).await?)
    }

    fn writes(&self) -> Collection<Document> {
        self.0.database("netsplit").collection("writes")
    }
}

fn number_of(document: Document) -> Option<u32> {
    document.get_i64("number").ok()?.try_into().ok()
}

#[async_trait(?Send)]
impl Connection for ReplicaSet {
    async fn insert(&mut self, key: &str, number: u32) -> Response<Option<String>> {
        // The driver's futures must not be dropped, so a deadline may only abandon the task.
        let (writes, document) = (self.writes(), doc! { "key": key, "number": i64::from(number) });
        tokio::spawn(async move { writes.insert_one(document).await }).await.expect("the driver doesn't panic")?;
        Ok(None)
    }

    async fn highest(&mut self, key: &str) -> Response<Option<u32>> {
        let (writes, filter) = (self.writes(), doc! { "key": key });
        let task = tokio::spawn(async move { writes.find_one(filter).sort(doc! { "number": -1 }).await });
        Ok(task.await.expect("the driver doesn't panic")?.and_then(number_of))
    }

    async fn all(&mut self, key: &str) -> Response<Vec<u32>> {
        let documents: Vec<Document> = self.writes().find(doc! { "key": key }).await?.try_collect().await?;
        Ok(documents.into_iter().filter_map(number_of).collect())
    }

    async fn role(&mut self) -> Response<(String, bool)> {
        let role = match self.admin(doc! { "replSetGetStatus": 1 }).await?.get_i32("myState") {
            Ok(1) => "primary",
            Ok(2) => "secondary",
            Ok(9) => "rollback",
            _ => "recovering",
        };
        Ok((role.to_owned(), role == "primary"))
    }

    fn reconnects(&self) -> bool {
        true
    }
}

impl From<Error> for RequestError {
    fn from(error: Error) -> Self {
        match &*error.kind {
            ErrorKind::ServerSelection { message, .. } => {
                Self::new(true, message.split(" Topology:").next().unwrap_or(message))
            }
            ErrorKind::Command(it) => {
                Self::new(NOT_PRIMARY.contains(&it.code), format!("{}: {}", it.code_name, it.message))
            }
            ErrorKind::Write(WriteFailure::WriteConcernError(it)) => {
                Self::new(false, format!("{}: {}", it.code_name, it.message))
            }
            other => Self::new(false, other),
        }
    }
}
