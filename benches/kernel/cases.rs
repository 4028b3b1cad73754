//! The clusters, loads and seeks that are benchmarked both natively and in a browser. Each platform supplies its own
//! clock.

use netsplit_protocols::leaderless::node::LeaderlessConfig;
use netsplit_protocols::raft::node::RaftConfig;
use netsplit_session::lesson::{SCENARIO_FORMAT, Scenario, System};
use netsplit_session::session::{AnyWorld, Session, SessionOptions, start_world};
use netsplit_sim::base::{Distribution, Purpose, SimDuration, SimTime, Stream, StreamId, range};
use netsplit_sim::protocol::Value;
use netsplit_sim::sim::{ClientConfig, MemoryLimit, Mix, Pace, ValueKind, Workload, WorldConfig};

/// The cluster sizes that are measured.
pub(crate) const NODES: [u8; 3] = [3, 5, 9];

/// The load on the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Load {
    /// Heartbeats every 50 ms, and nothing else.
    Idle,
    /// Heartbeats plus 100 writes a second of 64 bytes over 100 keys.
    Writes,
    /// Leaderless replicas, N=3, R=W=2: 1,000 operations a second, half of them reads, of 64 bytes over 100 keys.
    Leaderless,
}

impl Load {
    /// The loads of Raft.
    pub(crate) const RAFT: [Self; 2] = [Self::Idle, Self::Writes];

    /// Its name in tables.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Idle => "idle",
            Self::Writes => "loaded",
            Self::Leaderless => "leaderless, 1,000 operations/s",
        }
    }

    /// The simulated time over which throughput is measured, chosen so that each load does about the same work.
    pub(crate) const fn rate_span(self) -> SimTime {
        match self {
            Self::Idle => SimTime::from_secs(1_200),
            Self::Writes => SimTime::from_secs(40),
            Self::Leaderless => SimTime::from_secs(10),
        }
    }
}

/// The length of the run in which seeks are measured.
pub(crate) const SEEK_SPAN: SimTime = SimTime::from_secs(600);

/// A cluster of `nodes` nodes under a load.
pub(crate) fn scenario(nodes: u8, load: Load) -> Scenario {
    let is_leaderless = load == Load::Leaderless;
    let interval = SimDuration::from_millis(if is_leaderless { 1 } else { 10 });
    let workload = Workload {
        pace: Pace::Open { interval: Distribution::Constant(interval) },
        mix: Mix { read: u32::from(is_leaderless), write: 1, cas: 0, append: 0, add: 0 },
        keys: 100,
        values: ValueKind::Bytes(64),
        ..Workload::default()
    };
    let client = ClientConfig { workload: Some(workload), ..ClientConfig::default() };
    let clients = match load {
        Load::Idle => Vec::new(),
        Load::Writes | Load::Leaderless => vec![client],
    };
    let system = if is_leaderless {
        System::Leaderless(LeaderlessConfig::default())
    } else {
        System::from(RaftConfig::default())
    };
    Scenario {
        format: SCENARIO_FORMAT,
        id: "bench".to_owned(),
        title: "Bench".to_owned(),
        summary: String::new(),
        seed: 1,
        until: SEEK_SPAN,
        system,
        world: WorldConfig { nodes, clients, ..WorldConfig::default() },
        faults: None,
        claims: Vec::new(),
        stores: None,
        counter: None,
        story: Default::default(),
        extras: Vec::new(),
        load: None,
    }
}

/// Five idle nodes preloaded with `keys` keys.
pub(crate) fn stocked(keys: u32) -> Scenario {
    let mut scenario = scenario(5, Load::Idle);
    scenario.world.data = (0..keys).map(|n| (format!("k{n}").as_str().into(), Value::Int(i64::from(n)))).collect();
    scenario
}

/// Runs a cluster up to `until`, recording its trace and hash.
pub(crate) fn run(scenario: &Scenario, until: SimTime) -> Box<dyn AnyWorld> {
    let mut cluster = start_world(scenario, 1);
    cluster.advance(until);
    cluster
}

/// A session that has run for ten minutes.
pub(crate) fn long_session(scenario: &Scenario) -> Session {
    let mut session = Session::with_options(
        scenario,
        1,
        SessionOptions { memory_limit: MemoryLimit::NATIVE, ..SessionOptions::default() },
    )
    .expect("the measured scenario can run");
    session.advance(SEEK_SPAN);
    session
}

/// The n-th random point of the long run.
pub(crate) fn random_point(n: u64) -> SimTime {
    let mut points = Stream::new(99, Purpose::FaultTime, StreamId(0, 0));
    SimTime(range(points.at(n), 0, SEEK_SPAN.0))
}
