//! Write latency at a primary with backups is an order statistic: the k-th fastest round trip with k synchronous
//! replicas, and none with asynchronous replication. Disks take no time here, and a client is 1 us away.

use netsplit_protocols::backup::node::{Backup, BackupConfig};
use netsplit_sim::base::{ClientId, Distribution, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Operation, Update, Value};
use netsplit_sim::sim::{Command, Kind, LinkPatch, LinkSpec, World};

use super::stage::{assert_mean, cluster};

const WRITES: u64 = 2_000;
/// The mean delay of a backup's reply, in microseconds. The outbound message takes no time.
const MEAN: f64 = 10_000.0;

/// The latency of each write in microseconds, with four backups.
fn latency(wait_for_replica_count: u8) -> Vec<f64> {
    let config = BackupConfig {
        wait_for_replica_count,
        copy_interval: SimDuration::from_secs(3_000),
        ..BackupConfig::default()
    };
    let mut world: World<Backup> = World::new(&cluster(5, SimDuration::ZERO), &config, 7);
    let back = Distribution::Exponential { min: SimDuration::ZERO, mean: SimDuration(MEAN as u64) };
    for node in 2..=5 {
        let patch = LinkPatch { delay: Some(back), reorder: Some(true), ..LinkPatch::default() };
        let wire = LinkSpec::one_way(NodeId(node), NodeId(1));
        world.apply(&Command::SetLink { wire, patch }).expect("the link is there");
    }
    for number in 1..=WRITES {
        world.advance(SimTime(number * 300_007));
        let operation = Operation { key: "x".into(), update: Update::Write(Value::Int(number as i64)) };
        let contact = Some(NodeId(1));
        world.apply(&Command::Invoke { client: ClientId(0), operation, contact }).expect("the client is there");
    }
    world.advance(SimTime((WRITES + 4) * 300_007));
    let (mut asked, mut found) = (SimTime::ZERO, Vec::new());
    for record in world.trace().iter() {
        match record.kind {
            Kind::Invoked { .. } => asked = record.moment.time,
            Kind::Ended { .. } => found.push(record.moment.time.since(asked).0 as f64),
            _ => {}
        }
    }
    assert_eq!(found.len() as u64, WRITES);
    found
}

/// The mean and the deviation of the k-th of four exponential times.
fn expected(k: u8) -> (f64, f64) {
    let steps = || (0..k).map(|step| MEAN / f64::from(4 - step));
    (steps().sum::<f64>() + 2.0, steps().map(|step| step * step).sum::<f64>().sqrt())
}

#[test]
fn a_write_takes_as_long_as_the_kth_round_trip() {
    for k in [0, 1, 2, 4] {
        let found = latency(k);
        let (mean, deviation) = expected(k);
        assert_mean(&format!("{k} of 4 backups, us"), &found, mean, deviation);
        let measured = found.iter().sum::<f64>() / found.len() as f64;
        assert!((measured / mean - 1.0).abs() < 0.1, "{k} of 4: {measured} and not {mean}");
    }
}
