//! One measuring run. It is an ordinary scenario, so the playground can open it.

use std::ops::Range;

use netsplit_session::lesson::Scenario;
use netsplit_session::session::{AnyWorld, RunRecord, ScenarioRef, link, start_world};
use netsplit_sim::base::{ClientId, Distribution, Endpoint, Moment, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::pacelc::minority;
use netsplit_sim::protocol::{AdminCommand, Class};
use netsplit_sim::sim::{Command, Mix, Pace, Workload};
use serde::{Deserialize, Serialize};

use super::{Cluster, ClusterError, Tally};

/// By then there is a leader. Leadership moves to n1, where a primary starts too, so that no class owes its latency to the
/// luck of an election.
const HANDOVER_AT: SimTime = SimTime::from_secs(5);

/// Clients start before anything is counted, so that they have found the leader.
const CLIENTS_START: SimTime = SimTime::from_secs(7);
const COUNTED_FROM: SimTime = SimTime::from_secs(9);

/// How long clients go on after a heal, which can cause an election of its own.
const AFTERMATH: SimDuration = SimDuration::from_secs(5);

/// How long the last requests get to end, and the replicas to converge.
const SETTLING: SimDuration = SimDuration::from_secs(15);

/// How long before a heal a run's link opens.
const BEFORE_HEAL: SimDuration = SimDuration::from_millis(500);

/// How many events make one step: about a millisecond of work.
const EVENTS_PER_STEP: u32 = 500;

/// More failures than this on a healthy network would make every other measurement meaningless.
const FAILED_SHARE_MAX: f64 = 0.01;

/// What all clients together ask for. Half of the requests are reads, and half append to a record, which is a
/// read-modify-write. Each appended element is unique, so a record's value shows exactly which writes it has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Traffic {
    pub requests_per_s: u32,
    pub records: u32,
}

/// Cuts off the largest minority: the nodes from `first` on, with their clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Partition {
    pub first: NodeId,
    pub length: SimDuration,
}

/// A scenario, and the part of its run that is counted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Experiment {
    scenario: Scenario,
    class: Class,
    length: SimDuration,
    is_partitioned: bool,
}

/// An experiment in progress.
pub struct ExperimentRun {
    experiment: Experiment,
    world: Box<dyn AnyWorld>,
    /// The moment at which its link opens, and the trace hash there, once it has passed.
    opening: Option<(Moment, u64)>,
}

impl Traffic {
    /// The mean time between two writes to one record.
    #[must_use]
    pub fn write_interval_s(self) -> f64 {
        2.0 * f64::from(self.records) / f64::from(self.requests_per_s)
    }
}

impl Partition {
    /// The nodes that it cuts off in a cluster of this size.
    pub fn minority(self, nodes: u8) -> impl Iterator<Item = NodeId> {
        (0..minority(nodes)).map(move |step| NodeId((self.first.0 - 1 + step) % nodes + 1))
    }

    /// "n4 and n5 cut off for 40 s".
    #[must_use]
    pub fn describe(self, nodes: u8) -> String {
        let names: Vec<String> = self.minority(nodes).map(|node| node.to_string()).collect();
        let who = match &names[..] {
            [others @ .., last] if !others.is_empty() => format!("{} and {last}", others.join(", ")),
            _ => names.concat(),
        };
        format!("{who} cut off for {}", crate::Unit::Time.write(super::seconds(self.length)))
    }
}

impl Experiment {
    #[must_use]
    pub fn healthy(cluster: &Cluster, class: Class, traffic: Traffic, length: SimDuration) -> Self {
        let mut scenario = cluster.design(class).clone();
        let stop = COUNTED_FROM + length + AFTERMATH;
        let mean = SimDuration(u64::from(cluster.nodes()) * 1_000_000 / u64::from(traffic.requests_per_s));
        let workload = Workload {
            start: CLIENTS_START,
            stop: Some(stop),
            pace: Pace::Open { interval: Distribution::Exponential { min: SimDuration::ZERO, mean } },
            mix: Mix { read: 1, write: 0, cas: 0, append: 1, add: 0 },
            keys: traffic.records,
            ..Workload::default()
        };
        scenario.world.clients.iter_mut().for_each(|client| client.workload = Some(workload.clone()));
        if scenario.system.is_consensus() {
            let order = AdminCommand::Transfer { to: NodeId(1) };
            scenario.world.schedule.push((HANDOVER_AT, Command::Order { node: None, order }));
        }
        scenario.title = format!("{class} on a healthy network");
        scenario.summary = format!(
            "One of the runs behind “What it costs”. Clients read and append to {} records, {} times a second in all.",
            traffic.records, traffic.requests_per_s
        );
        scenario.until = stop + SETTLING;
        Self { scenario, class, length, is_partitioned: false }
    }

    #[must_use]
    pub fn partitioned(cluster: &Cluster, class: Class, traffic: Traffic, partition: Partition, seed: u32) -> Self {
        let mut experiment = Self { is_partitioned: true, ..Self::healthy(cluster, class, traffic, partition.length) };
        let mut groups = vec![Vec::new(), Vec::new()];
        for node in (1..=cluster.nodes()).map(NodeId) {
            let is_cut_off = partition.minority(cluster.nodes()).any(|other| other == node);
            groups[usize::from(is_cut_off)].extend([Endpoint::from(node), ClientId(node.slot() as u8).into()]);
        }
        let Range { start, end } = experiment.counted();
        let scenario = &mut experiment.scenario;
        scenario.world.schedule.extend([(start, Command::Partition { groups }), (end, Command::HealAll)]);
        scenario.title = format!("{class} with {}", partition.describe(cluster.nodes()));
        scenario.seed = seed;
        experiment
    }

    /// The partition, or as long a stretch of a healthy run.
    fn counted(&self) -> Range<SimTime> {
        COUNTED_FROM..COUNTED_FROM + self.length
    }

    fn opens_at(&self) -> SimTime {
        match self.is_partitioned {
            true => SimTime(self.counted().end.0 - BEFORE_HEAL.0),
            false => COUNTED_FROM + AFTERMATH,
        }
    }

    #[must_use]
    pub fn start(self) -> ExperimentRun {
        ExperimentRun { world: start_world(&self.scenario, self.scenario.seed), experiment: self, opening: None }
    }

    /// Makes the whole run.
    pub fn run(self) -> Result<Tally, ClusterError> {
        let mut run = self.start();
        while run.step() {}
        run.finish()
    }

    /// The link to its run, which has ended with `tally`.
    pub(super) fn link(self, tally: &Tally) -> String {
        let (at, hash) = tally.opening;
        link::encode_whole(&RunRecord {
            engine: netsplit_session::VERSION.to_owned(),
            seed: self.scenario.seed,
            scenario: ScenarioRef::Inline(Box::new(self.scenario)),
            at,
            hash,
            ..RunRecord::default()
        })
    }
}

impl ExperimentRun {
    /// Does a little work. Returns whether there is more.
    pub fn step(&mut self) -> bool {
        let until = if self.opening.is_none() { self.experiment.opens_at() } else { self.experiment.scenario.until };
        if (0..EVENTS_PER_STEP).all(|_| self.world.step_until(until)) {
            return true;
        }
        let was_open = self.opening.is_some();
        self.opening.get_or_insert((self.world.now(), self.world.trace_hash()));
        !was_open
    }

    /// Counts what the clients saw.
    pub fn finish(self) -> Result<Tally, ClusterError> {
        if let Some(reason) = self.world.halt_reason() {
            return Err(ClusterError::Halted(reason));
        }
        let Self { experiment, world, opening } = self;
        let counts = super::tally::count(&*world, experiment.counted(), experiment.scenario.system.has_leaders());
        let failed_share = (counts.writes + counts.reads).failed_share();
        if !experiment.is_partitioned && failed_share > FAILED_SHARE_MAX {
            return Err(ClusterError::Unhealthy(experiment.class));
        }
        Ok(Tally { counts, opening: opening.unwrap_or_default() })
    }
}
