//! The experiment, which is the same for every database: start, partition, heal, and read what is left.

use std::thread;

use anyhow::{Result, ensure};
use futures_util::future::join_all;
use netsplit_recording::workload::{LEAD_IN, PARTITION};
use netsplit_recording::{Client, ConnectionSetup, Kind, NODES, Recording, Setup, Status};
use tokio::runtime::{Builder, Runtime};

use crate::clock::Clock;
use crate::cluster::Cluster;
use crate::database::{Database, Plan};
use crate::programs::Programs;
use crate::progress::Progress;
use crate::{clients, network, observer};

/// A runtime on the calling thread, so that its sockets belong to that thread's network namespace.
pub(crate) fn runtime() -> Result<Runtime> {
    Ok(Builder::new_current_thread().enable_all().build()?)
}

pub(crate) fn run(database: &dyn Database, programs: Programs) -> Result<Recording> {
    let (plan, progress, runtime) = (database.plan(), Progress::start(), runtime()?);
    progress.step(&format!("Starting three nodes of {}", plan.id));
    let cluster = Cluster::new(programs)?;
    let versions = runtime.block_on(database.start(&cluster))?;
    let stop = LEAD_IN + PARTITION + plan.recovery;
    progress.step(&format!("Recording {} for {stop} s", versions.join(", ")));
    let clock = Clock::start();
    let mut recording = Recording { setup: setup(&plan, versions), ..Recording::default() };
    thread::scope(|scope| -> Result<()> {
        let clients = Client::BOTH.map(|client| scope.spawn(move || clients::run(database, client, clock, stop)));
        let (fault, roles, samples) = runtime.block_on(async {
            tokio::join!(
                partition_and_heal(database, &cluster, clock, &progress),
                join_all(NODES.map(|node| observer::watch_role(database, node, clock, stop, &progress))),
                join_all(NODES.map(|node| observer::watch_data(database, node, clock, stop))),
            )
        });
        (recording.partition, recording.heal) = fault?;
        (recording.roles, recording.samples) = (roles.concat(), samples.concat());
        for client in clients {
            recording.requests.extend(client.join().expect("a client doesn't panic")?);
        }
        Ok(())
    })?;
    progress.step(&format!("{:5.1} s  Reading which writes survived", clock.now()));
    let survivors = cluster.wait_for("a single leader", async || observer::read_survivors(database).await);
    recording.survivors = runtime.block_on(survivors)?;
    recording.end = clock.now_rounded_up();
    check_healthy_start(&recording)?;
    Ok(recording)
}

/// Returns the times between which packets were certainly dropped.
async fn partition_and_heal(
    database: &dyn Database,
    cluster: &Cluster,
    clock: Clock,
    progress: &Progress,
) -> Result<(f64, f64)> {
    clock.wait_until(LEAD_IN).await;
    network::set_partitioned(&cluster.programs, true)?;
    let partition = clock.now_rounded_up();
    progress.step(&format!("{partition:5.1} s  Partitioned n1 and Alice from n2, n3 and Bob"));
    database.after_partition(cluster).await?;
    clock.wait_until(LEAD_IN + PARTITION).await;
    let heal = clock.now();
    network::set_partitioned(&cluster.programs, false)?;
    progress.step(&format!("{heal:5.1} s  Healed the partition"));
    database.after_heal(cluster).await?;
    Ok((partition, heal))
}

/// A recording that didn't start with a healthy cluster led by n1 shows a different experiment.
fn check_healthy_start(recording: &Recording) -> Result<()> {
    const ADVICE: &str = "the machine may be too busy, so try again";
    let mut before = recording.roles.iter().filter(|it| it.t < recording.partition);
    ensure!(before.all(|it| it.leads == (it.node == 1)), "the leader changed before the partition; {ADVICE}");
    for ConnectionSetup { name, .. } in &recording.setup.connections {
        for client in Client::BOTH {
            let last = recording.lane(client, name, Kind::Write).filter(|it| it.end < recording.partition).last();
            let why = last.and_then(|it| it.message.as_deref()).unwrap_or("no response");
            let is_healthy = last.is_some_and(|it| it.status == Status::Ok);
            ensure!(is_healthy, "{} couldn't write before the partition ({why}); {ADVICE}", client.name());
        }
    }
    Ok(())
}

fn setup(plan: &Plan, versions: Vec<String>) -> Setup {
    let connection =
        |&(name, settings): &(&str, &str)| ConnectionSetup { name: name.into(), settings: settings.into() };
    Setup {
        system: plan.id.to_owned(),
        versions,
        driver: format!("{} {} (Rust)", plan.driver, driver_version(plan.driver)),
        settings: plan.settings.iter().map(|&it| it.to_owned()).collect(),
        connections: plan.connections.iter().map(connection).collect(),
    }
}

fn driver_version(name: &str) -> &'static str {
    let line = include_str!("../Cargo.toml").lines().find(|line| line.split(' ').next() == Some(name));
    line.and_then(|line| line.split_once("\"=")?.1.split('"').next()).expect("the manifest pins every driver")
}
