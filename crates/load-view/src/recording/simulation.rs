//! Repeats a recording's experiment in the simulator.

use netsplit_check::RecordedOp;
use netsplit_recording::workload::{self, MAIN, TIMEOUT};
use netsplit_recording::{Client, Kind, NODES, Recording, Request, RoleChange, Sample, Status, Survivors};
use netsplit_session::lesson::{KnownSystem, System};
use netsplit_session::session::{AnyWorld, start_world};
use netsplit_sim::base::{ClientId, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{AdminCommand, Key, Operation, Role, Update, Value};
use netsplit_sim::sim::{ClientConfig, Command, Outcome, Retry};
use netsplit_view::stage::is_fenced;
use netsplit_view::text::terms::Terms;

/// The simulated client of each connection, by id.
const LANES: [(Client, Kind); 4] =
    [(Client::Alice, Kind::Write), (Client::Alice, Kind::Read), (Client::Bob, Kind::Write), (Client::Bob, Kind::Read)];

/// Every moment of the workload is a multiple of this.
const STEP: SimDuration = SimDuration::from_millis(25);

const N1: NodeId = NodeId(1);

/// Runs `system` through the partition of `real`, with the requests of its main connection.
pub(super) fn simulate(known: &KnownSystem, system: &System, real: &Recording, seed: u32) -> Recording {
    let mut cluster = cluster_led_by_n1(known, system, seed);
    let zero = cluster.now().time;
    let mut out = Recording { partition: real.partition, heal: real.heal, end: real.end, ..Recording::default() };
    let stop = real.requests.last().map_or(0.0, |it| it.start);
    let mut is_partitioned = false;
    for step in 0..=(real.end * 1e6) as u64 / STEP.0 {
        cluster.advance(SimTime(zero.0 + step * STEP.0));
        let (now, half_step) = ((step * STEP.0) as f64 / 1e6, STEP.0 as f64 / 2e6);
        if is_partitioned != (real.partition..real.heal).contains(&now) {
            is_partitioned = !is_partitioned;
            apply(&mut *cluster, &if is_partitioned { partition() } else { Command::HealAll });
        }
        for (id, (client, kind)) in (0..).map(ClientId).zip(LANES) {
            let tally = cluster.tally(Some(id));
            let is_due = workload::next_request(now - half_step, client, MAIN, kind) < now + half_step;
            if is_due && now <= stop && tally.invoked == tally.ok + tally.failed + tally.unknown {
                let operation = match kind {
                    Kind::Write => Operation { key: key(client), update: Update::Write(value(tally.invoked + 1)) },
                    Kind::Read => Operation { key: key(client.other()), update: Update::Read },
                };
                let contact = Some(contact(&*cluster, system, (client, kind), is_partitioned));
                apply(&mut *cluster, &Command::Invoke { client: id, operation, contact });
            }
        }
        observe(&*cluster, system, now, workload::next_sample(now - half_step) < now + half_step, &mut out);
    }
    out.requests = cluster.history().operations().iter().filter_map(|it| request(it, zero)).collect();
    let survivors = |client: Client| {
        let is_kept = |it: &u32| cluster.holds(newest_leader(&*cluster), &key(client), &value(*it));
        let written = out.lane(client, MAIN, Kind::Write).filter_map(|it| it.value);
        Survivors { key: client.key(MAIN), values: written.filter(is_kept).collect() }
    };
    Recording { survivors: Client::BOTH.map(survivors).into(), ..out }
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
    if !leads(&*cluster, N1) {
        apply(&mut *cluster, &Command::Order { node: None, order: AdminCommand::Transfer { to: N1 } });
        cluster.advance(known.cut.at + SimDuration::from_secs(1));
    }
    cluster
}

fn apply(cluster: &mut dyn AnyWorld, command: &Command) {
    cluster.apply(&command.into()).expect("the command names only the cluster's own nodes and clients");
}

fn partition() -> Command {
    let minority = vec![N1.into(), ClientId(0).into(), ClientId(1).into()];
    let majority = vec![NodeId(2).into(), NodeId(3).into(), ClientId(2).into(), ClientId(3).into()];
    Command::Partition { groups: vec![minority, majority] }
}

fn key(client: Client) -> Key {
    Key::from(client.name())
}

fn value(number: u32) -> Value {
    Value::Int(number.into())
}

fn number(values: &[Value]) -> Option<u32> {
    if let [Value::Int(number)] = values { u32::try_from(*number).ok() } else { None }
}

fn leads(cluster: &dyn AnyWorld, node: NodeId) -> bool {
    cluster.observation(node).is_some_and(|it| it.role == Role::Leader) && !is_fenced(cluster, node)
}

/// The leader with the highest term. While there is none, clients keep trying n1.
fn newest_leader(cluster: &dyn AnyWorld) -> NodeId {
    let leaders = NODES.map(NodeId).into_iter().filter(|node| leads(cluster, *node));
    leaders.max_by_key(|node| cluster.observation(*node).map(|it| it.epoch)).unwrap_or(N1)
}

/// Where a request goes. This stands for an ideal driver, which learns of a new leader as soon as it can reach it.
fn contact(cluster: &dyn AnyWorld, system: &System, lane: (Client, Kind), is_partitioned: bool) -> NodeId {
    match lane {
        (client, Kind::Read) if !system.capabilities().has_primary() => NodeId(client as u8 + 1),
        (Client::Alice, _) if is_partitioned || leads(cluster, N1) => N1,
        _ => newest_leader(cluster),
    }
}

fn observe(cluster: &dyn AnyWorld, system: &System, t: f64, samples_data: bool, out: &mut Recording) {
    let terms = Terms::of(system);
    for node in NODES {
        let (id, leads) = (NodeId(node), leads(cluster, NodeId(node)));
        let role = match cluster.observation(id).and_then(|it| it.leader) {
            _ if leads => terms.leader,
            _ if is_fenced(cluster, id) => "stepped down",
            None if !system.capabilities().has_primary() => "no leader",
            _ => terms.follower,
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
