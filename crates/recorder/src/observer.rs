//! Watches the nodes from the router, which reaches both sides of the partition.

use anyhow::{Result, bail};
use netsplit_recording::workload::{self, MAIN, TIMEOUT};
use netsplit_recording::{Client, NODES, RoleChange, Sample, Status, Survivors};

use crate::clients::Pool;
use crate::clock::Clock;
use crate::database::{Caller, Connection, Database};
use crate::progress::Progress;

/// How often a node is asked for its role, in seconds. This is the precision of the time of a failover.
const ROLE_INTERVAL: f64 = 0.1;

pub(crate) async fn watch_role(
    database: &dyn Database,
    node: u8,
    clock: Clock,
    stop: f64,
    progress: &Progress,
) -> Vec<RoleChange> {
    let mut pool = Pool::new(database, Caller::Observer(node));
    let mut changes: Vec<RoleChange> = Vec::new();
    while clock.now() < stop {
        let role = match pool.send(clock.instant(clock.now() + TIMEOUT), async |it| it.role().await).await {
            Some(Ok(role)) => Some(role),
            Some(Err(error)) if error.status == Status::Fail => Some((RoleChange::DOWN.to_owned(), false)),
            // A slow response or a broken connection says nothing about the role.
            Some(Err(_)) | None => None,
        };
        if let Some((role, leads)) = role.filter(|(role, _)| changes.last().is_none_or(|last| last.role != *role)) {
            if !changes.is_empty() {
                progress.step(&format!("{:5.1} s  n{node} reports: {role}", clock.now()));
            }
            changes.push(RoleChange { t: clock.now(), node, role, leads });
        }
        clock.wait_until(clock.now() + ROLE_INTERVAL).await;
    }
    changes
}

pub(crate) async fn watch_data(database: &dyn Database, node: u8, clock: Clock, stop: f64) -> Vec<Sample> {
    let mut pool = Pool::new(database, Caller::Observer(node));
    let mut samples: Vec<Sample> = Vec::new();
    let [alice, bob] = Client::BOTH.map(|client| client.key(MAIN));
    while clock.now() < stop {
        clock.wait_until(workload::next_sample(clock.now_rounded_up())).await;
        let read = async |it: &mut dyn Connection| Ok((it.highest(&alice).await?, it.highest(&bob).await?));
        if let Some(Ok((alice, bob))) = pool.send(clock.instant(clock.now() + TIMEOUT), read).await {
            samples.push(Sample { t: clock.now(), node, alice: alice.unwrap_or(0), bob: bob.unwrap_or(0) });
        }
    }
    samples.dedup_by_key(|it| (it.alice, it.bob));
    samples
}

/// Reads every key at the leader. It fails unless there is exactly one, since it is then still open which writes survive.
pub(crate) async fn read_survivors(database: &dyn Database) -> Result<Vec<Survivors>> {
    let mut leaders: Vec<Box<dyn Connection>> = Vec::new();
    for node in NODES {
        if let Ok(mut connection) = database.connect(Caller::Observer(node)).await
            && connection.role().await.is_ok_and(|(_, leads)| leads)
        {
            leaders.push(connection);
        }
    }
    let [leader] = &mut leaders[..] else { bail!("{} nodes lead", leaders.len()) };
    let mut survivors: Vec<Survivors> = Vec::new();
    for key in database.plan().connections.iter().flat_map(|(name, _)| Client::BOTH.map(|it| it.key(name))) {
        let mut values = leader.all(&key).await?;
        values.sort_unstable();
        survivors.push(Survivors { key, values });
    }
    Ok(survivors)
}
