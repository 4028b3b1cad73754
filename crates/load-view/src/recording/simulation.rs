//! Repeats a recording's experiment in the simulator.

use std::ops::RangeInclusive;

use netsplit_check::RecordedOp;
use netsplit_recording::workload::{self, LEAD_IN, MAIN, PARTITION, TIMEOUT};
use netsplit_recording::{Client, Kind, Recording, Request, RoleChange, Sample, Status, Survivors};
use netsplit_session::lesson::{KnownSystem, System};
use netsplit_session::session::{AnyWorld, start_world};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{AdminCommand, Key, Operation, Role, Update, Value};
use netsplit_sim::sim::{ClientConfig, Command, Outcome, Retry};
use netsplit_view::stage::is_fenced;

use super::ReplayCluster;

/// The simulated client of each connection, by id.
const LANES: [(Client, Kind); 4] =
    [(Client::Alice, Kind::Write), (Client::Alice, Kind::Read), (Client::Bob, Kind::Write), (Client::Bob, Kind::Read)];

/// Every moment of the workload is a multiple of this.
const STEP: SimDuration = SimDuration::from_millis(25);

const N1: NodeId = NodeId(1);

/// How many seconds the clients of a database without a recording go on after the heal.
const RECOVERY: f64 = 15.0;

/// When the steps of an experiment happen, in seconds.
#[derive(Clone, Copy)]
pub(super) struct Timing {
    partition: f64,
    heal: f64,
    /// When the last request starts.
    stop: f64,
    end: f64,
}

impl Timing {
    pub(super) fn of(real: &Recording) -> Self {
        let stop = real.requests.last().map_or(0.0, |it| it.start);
        Self { partition: real.partition, heal: real.heal, stop, end: real.end }
    }
}

/// Runs the recorder's experiment on the model of a database that has no recording.
#[must_use]
pub fn simulate_unrecorded(known: &KnownSystem) -> Recording {
    let heal = LEAD_IN + PARTITION;
    let timing = Timing { partition: LEAD_IN, heal, stop: heal + RECOVERY, end: heal + RECOVERY + TIMEOUT };
    simulate(known, &known.system, timing, 1)
}

/// Runs `system` through a partition, with the requests of a recording's main connection.
pub(super) fn simulate(known: &KnownSystem, system: &System, timing: Timing, seed: u32) -> Recording {
    let (Timing { partition, heal, stop, end }, shape) = (timing, ReplayCluster::of(known));
    let mut cluster = cluster_led_by_n1(known, system, seed);
    let zero = cluster.now().time;
    let mut out = Recording { partition, heal, end, ..Recording::default() };
    let mut is_partitioned = false;
    for step in 0..=(end * 1e6) as u64 / STEP.0 {
        cluster.advance(SimTime(zero.0 + step * STEP.0));
        let (now, half_step) = ((step * STEP.0) as f64 / 1e6, STEP.0 as f64 / 2e6);
        if is_partitioned != (partition..heal).contains(&now) {
            is_partitioned = !is_partitioned;
            apply(&mut *cluster, &if is_partitioned { cut(shape) } else { Command::HealAll });
        }
        for (id, (client, kind)) in (0..).map(ClientId).zip(LANES) {
            let tally = cluster.tally(Some(id));
            let is_due = workload::next_request(now - half_step, client, MAIN, kind) < now + half_step;
            if is_due && now <= stop && tally.invoked == tally.ok + tally.failed + tally.unknown {
                let operation = match kind {
                    Kind::Write => Operation { key: key(client), update: Update::Write(value(tally.invoked + 1)) },
                    Kind::Read => Operation { key: key(client.other()), update: Update::Read },
                };
                let contact = Some(contact(&*cluster, system, shape, (client, kind), is_partitioned));
                apply(&mut *cluster, &Command::Invoke { client: id, operation, contact });
            }
        }
        observe(&*cluster, system, shape, now, workload::next_sample(now - half_step) < now + half_step, &mut out);
    }
    out.requests = cluster.history().operations().iter().filter_map(|it| request(it, zero)).collect();
    Recording { survivors: Client::BOTH.map(|client| survivors(&*cluster, system, &out, client)).into(), ..out }
}

/// A client's writes that the cluster has at the end of `run`.
fn survivors(cluster: &dyn AnyWorld, system: &System, run: &Recording, client: Client) -> Survivors {
    let last = cluster.nodes().into_iter().filter_map(|node| number(&cluster.values(node, &key(client))?)).max();
    let is_kept = |write: &Request, number: u32| {
        if !system.capabilities().merges_writes() {
            return cluster.holds(newest_leader(cluster), &key(client), &value(number));
        }
        // Such replicas keep no log. A write counts if one of them stored it, and only later ones have replaced it.
        let is_sampled = run.samples.iter().any(|it| [it.alice, it.bob][client as usize] == number);
        (write.status == Status::Ok || is_sampled) && Some(number) <= last
    };
    let kept = run.lane(client, MAIN, Kind::Write).filter_map(|it| it.value.filter(|number| is_kept(it, *number)));
    Survivors { key: client.key(MAIN), values: kept.collect() }
}

fn cluster_led_by_n1(known: &KnownSystem, system: &System, seed: u32) -> Box<dyn AnyWorld> {
    let mut scenario = known.scenario();
    scenario.system = system.clone();
    let client = |(client, kind): (Client, Kind)| ClientConfig {
        name: format!("{}{}", client.name(), kind as u8),
        // A real timer fires a little late, so the next request waits for the following tick.
        timeout: SimDuration((TIMEOUT * 1e6) as u64 + 1),
        retry: Retry { attempts: 1, ..Retry::default() },
        ..ClientConfig::default()
    };
    scenario.world.clients = LANES.map(client).into();
    let mut cluster = start_world(&scenario, seed);
    cluster.advance(known.cut.at);
    if system.has_leaders() && !leads(&*cluster, N1) {
        apply(&mut *cluster, &Command::Order { node: None, order: AdminCommand::Transfer { to: N1 } });
        cluster.advance(known.cut.at + SimDuration::from_secs(1));
    }
    cluster
}

fn apply(cluster: &mut dyn AnyWorld, command: &Command) {
    cluster.apply(&command.into()).expect("the command names only the cluster's own nodes and clients");
}

fn cut(shape: ReplayCluster) -> Command {
    let side = |nodes: RangeInclusive<u8>, clients: [ClientId; 2]| -> Vec<Endpoint> {
        nodes.map(|node| NodeId(node).into()).chain(clients.map(Endpoint::from)).collect()
    };
    Command::Partition {
        groups: vec![
            side(1..=shape.minority, [0, 1].map(ClientId)),
            side(shape.near_bob()..=shape.nodes, [2, 3].map(ClientId)),
        ],
    }
}

fn key(client: Client) -> Key {
    Key::from(client.name())
}

fn value(number: u32) -> Value {
    Value::Int(number.into())
}

/// The highest number among a key's values, of which there are several if they are siblings.
fn number(values: &[Value]) -> Option<u32> {
    values.iter().filter_map(|it| if let Value::Int(number) = it { u32::try_from(*number).ok() } else { None }).max()
}

fn leads(cluster: &dyn AnyWorld, node: NodeId) -> bool {
    cluster.observation(node).is_some_and(|it| it.role == Role::Leader) && !is_fenced(cluster, node)
}

/// The leader with the highest term. While there is none, clients keep trying n1.
fn newest_leader(cluster: &dyn AnyWorld) -> NodeId {
    let leaders = cluster.nodes().into_iter().filter(|node| leads(cluster, *node));
    leaders.max_by_key(|node| cluster.observation(*node).map(|it| it.epoch)).unwrap_or(N1)
}

/// Where a request goes. This stands for an ideal driver, which learns of a new leader as soon as it can reach it.
fn contact(
    cluster: &dyn AnyWorld,
    system: &System,
    shape: ReplayCluster,
    (client, kind): (Client, Kind),
    is_partitioned: bool,
) -> NodeId {
    let stays_near = !shape.has_leader || kind == Kind::Read && !system.capabilities().has_primary();
    match client {
        Client::Alice if stays_near || is_partitioned || leads(cluster, N1) => N1,
        Client::Bob if stays_near => NodeId(shape.near_bob()),
        _ => newest_leader(cluster),
    }
}

fn observe(
    cluster: &dyn AnyWorld,
    system: &System,
    shape: ReplayCluster,
    t: f64,
    samples_data: bool,
    out: &mut Recording,
) {
    for node in 1..=shape.nodes {
        let (id, leads) = (NodeId(node), shape.has_leader && leads(cluster, NodeId(node)));
        let role = match cluster.observation(id).and_then(|it| it.leader) {
            _ if !shape.has_leader => "",
            _ if leads => shape.terms.leader,
            _ if is_fenced(cluster, id) => "stepped down",
            None if !system.capabilities().has_primary() => "no leader",
            _ => shape.terms.follower,
        };
        if out.roles.iter().rfind(|it| it.node == node).is_none_or(|last| last.role != role) {
            out.roles.push(RoleChange { t, node, role: role.to_owned(), leads });
        }
        if samples_data {
            let [alice, bob] = Client::BOTH.map(|it| number(&cluster.values(id, &key(it)).unwrap_or_default()));
            out.samples.push(Sample { t, node, alice: alice.unwrap_or(0), bob: bob.unwrap_or(0) });
        }
    }
}

/// An operation that has ended, with its times counted from `zero`.
fn request(operation: &RecordedOp, zero: SimTime) -> Option<Request> {
    let ((client, kind), (end, outcome)) = (LANES[operation.client.slot()], operation.end.as_ref()?);
    let value = match (&operation.operation.update, outcome) {
        (Update::Write(value), _) => number(std::slice::from_ref(value)),
        (_, Outcome::Ok { values, .. }) => number(values),
        _ => None,
    };
    let status = match outcome {
        Outcome::Ok { .. } => Status::Ok,
        Outcome::Failed(_) => Status::Fail,
        Outcome::Unknown => Status::Unknown,
    };
    let [start, end] = [operation.invoked_at, *end].map(|time| time.since(zero).0 as f64 / 1e6);
    Some(Request { client, connection: MAIN.to_owned(), kind, value, start, end, status, message: None })
}
