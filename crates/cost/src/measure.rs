//! Measures a cluster under each PACELC class: one run on a healthy network, and two partitions for each minority.

mod cluster;
mod experiment;
mod tally;

use std::ops::Range;

use netsplit_sim::base::{NodeId, SimDuration};
use netsplit_sim::protocol::Class;

use crate::price::share_written;
use crate::{ByKind, Kind, Measured};
pub use cluster::{Cluster, ClusterError};
pub use experiment::{Experiment, ExperimentRun, Partition, Traffic};
pub use tally::{Counts, Tally};

/// The lengths of the two partitions. Their difference tells a failover's outage from a lasting one.
pub const PARTITIONS: [SimDuration; 2] = [SimDuration::from_secs(10), SimDuration::from_secs(40)];

/// The traffic of all clients together. Each record is written every 8 s, so that short partitions have many conflicts.
const TRAFFIC: Traffic = Traffic { requests_per_s: 50, records: 200 };

/// PA/EC has one primary, and so no conflicts. It loses writes when a failover discards them, however quiet their records are.
const DISCARDING: Class = Class::ALL[2];

/// That is less than a second of writes, so it takes more traffic to count them.
const DENSE_TRAFFIC: Traffic = Traffic { requests_per_s: 200, records: 800 };

/// On a healthy network a write is missed only for a moment, so it takes busier records and a longer run to see that often.
const HEALTHY_FOR: SimDuration = SimDuration::from_secs(100);
const HEALTHY_TRAFFIC: Traffic = Traffic { records: 25, ..TRAFFIC };

/// A class can be priced after its healthy run and the partitions of one minority.
const FIRST_RUNS: usize = 1 + PARTITIONS.len();

/// The runs that measure a cluster, and their results so far.
#[derive(Clone, Debug, PartialEq)]
pub struct Survey {
    pub cluster: Cluster,
    pub classes: Vec<Class>,
    tallies: Vec<Option<Tally>>,
}

/// One run of a survey.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    pub class: Class,
    pub partition: Option<Partition>,
}

/// What a measurement is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    Failed,
    Wrong,
    Latency,
}

impl Survey {
    /// A survey of those `classes` that the cluster is large enough for.
    #[must_use]
    pub fn new(cluster: Cluster, classes: &[Class]) -> Self {
        let classes: Vec<Class> = classes.iter().copied().filter(|class| cluster.can_run(*class)).collect();
        let mut survey = Self { cluster, classes, tallies: Vec::new() };
        survey.tallies = vec![None; survey.classes.len() * survey.runs_per_class()];
        survey
    }

    /// Makes all its runs, one after the other.
    pub fn completed(mut self) -> Result<Self, ClusterError> {
        for run in 0..self.run_count() {
            self.record(run, self.experiment(run).run()?);
        }
        Ok(self)
    }

    fn runs_per_class(&self) -> usize {
        1 + PARTITIONS.len() * usize::from(self.cluster.nodes())
    }

    #[must_use]
    pub fn run_count(&self) -> usize {
        self.tallies.len()
    }

    #[must_use]
    pub fn finished_count(&self) -> usize {
        self.tallies.iter().flatten().count()
    }

    /// The runs in the order in which to make them: first those that give each class a provisional price. Slowness is relative
    /// to the fastest class, which is the last, so that goes first.
    pub fn order(&self) -> impl Iterator<Item = usize> + use<> {
        let (classes, per_class) = (self.classes.len(), self.runs_per_class());
        let runs = move |part: Range<usize>| {
            (0..classes).rev().flat_map(move |class| part.clone().map(move |run| class * per_class + run))
        };
        runs(0..FIRST_RUNS).chain(runs(FIRST_RUNS..per_class))
    }

    #[must_use]
    pub fn plan(&self, run: usize) -> Plan {
        let partition = (run % self.runs_per_class()).checked_sub(1).map(|at| Partition {
            first: NodeId::from_slot(at / PARTITIONS.len()),
            length: PARTITIONS[at % PARTITIONS.len()],
        });
        Plan { class: self.classes[run / self.runs_per_class()], partition }
    }

    #[must_use]
    pub fn experiment(&self, run: usize) -> Experiment {
        let Plan { class, partition } = self.plan(run);
        match partition {
            None => Experiment::healthy(&self.cluster, class, HEALTHY_TRAFFIC, HEALTHY_FOR),
            Some(partition) if class == DISCARDING => {
                Experiment::partitioned(&self.cluster, class, DENSE_TRAFFIC, partition, partition.first.0.into())
            }
            // With one seed for all runs, each request is cut off equally often, and both lengths begin alike.
            Some(partition) => Experiment::partitioned(&self.cluster, class, TRAFFIC, partition, 1),
        }
    }

    pub fn record(&mut self, run: usize, tally: Tally) {
        self.tallies[run] = Some(tally);
    }

    /// The finished runs of the class with this index.
    pub fn runs_of(&self, design: usize) -> impl Iterator<Item = (usize, Plan, &Tally)> {
        let runs = design * self.runs_per_class()..(design + 1) * self.runs_per_class();
        runs.filter_map(|run| Some((run, self.plan(run), self.tallies[run].as_ref()?)))
    }

    /// The run that shows a measurement best: the healthy one, or else the long partition with the most of that harm.
    #[must_use]
    pub fn example(&self, design: usize, column: Column) -> Option<usize> {
        let harm = |counts: &Counts| if column == Column::Failed { counts.failed } else { counts.wrong };
        let wanted = (column != Column::Latency).then_some(PARTITIONS[1]);
        let runs = self.runs_of(design).filter(|(_, plan, _)| plan.partition.map(|it| it.length) == wanted);
        runs.max_by_key(|(.., tally)| harm(&tally.counts.writes) + harm(&tally.counts.reads)).map(|(run, ..)| run)
    }

    /// The link that opens a finished run, without its `#`.
    #[must_use]
    pub fn link(&self, run: usize) -> Option<String> {
        Some(self.experiment(run).link(self.tallies[run].as_ref()?))
    }

    /// The measurements of the class with this index, once all its runs have finished.
    #[must_use]
    pub fn measured(&self, design: usize) -> Option<ByKind<Measured>> {
        self.provisional(design).filter(|_| self.runs_of(design).count() == self.runs_per_class())
    }

    /// The same from the runs so far, once there are enough for a first price.
    #[must_use]
    pub fn provisional(&self, design: usize) -> Option<ByKind<Measured>> {
        let first = &self.tallies[design * self.runs_per_class()..][..FIRST_RUNS];
        first.iter().all(Option::is_some).then(|| ByKind::from_fn(|kind| self.fit(design, kind)))
    }

    /// The sum of the runs with a partition of this length, or without one.
    fn total(&self, design: usize, kind: Kind, length: Option<SimDuration>) -> Counts {
        let runs = self.runs_of(design).filter(|(_, plan, _)| plan.partition.map(|it| it.length) == length);
        runs.fold(Counts::default(), |sum, (.., tally)| sum + tally.counts[kind])
    }

    /// The share that fails for as long as a partition lasts, and the seconds of traffic that fail once besides.
    fn fit_failures(&self, design: usize, kind: Kind) -> (f64, f64) {
        let [short, long] =
            PARTITIONS.map(|length| self.total(design, kind, Some(length)).failed_share() * seconds(length));
        let [short_s, long_s] = PARTITIONS.map(seconds);
        let failing = ((long - short) / (long_s - short_s)).clamp(0.0, 1.0);
        (failing, short - failing * short_s)
    }

    fn fit(&self, design: usize, kind: Kind) -> Measured {
        let (healthy, long_s) = (self.total(design, kind, None), seconds(PARTITIONS[1]));
        let wrong_share = self.total(design, kind, Some(PARTITIONS[1])).wrong_share();
        let ((failing, outage_s), (unwritten, _)) =
            (self.fit_failures(design, kind), self.fit_failures(design, Kind::Write));
        let written = share_written((1.0 - unwritten) * long_s / TRAFFIC.write_interval_s());
        let is_discarded = kind == Kind::Write && self.classes[design] == DISCARDING;
        Measured {
            failing,
            outage_s,
            discarded_s: if is_discarded { wrong_share * long_s } else { 0.0 },
            conflicting: if is_discarded || written == 0.0 { 0.0 } else { wrong_share / written },
            unwritten,
            window_s: -HEALTHY_TRAFFIC.write_interval_s() * libm::log1p(-healthy.wrong_share()),
            latency_ms: healthy.latency_ms(),
        }
    }
}

/// How the PACELC switch implements a class.
#[must_use]
pub fn design_name(class: Class) -> &'static str {
    let names = ["Raft (CP)", "Raft, local reads", "Async primary", "Any replica, LWW (AP)"];
    Class::ALL.into_iter().zip(names).find(|it| it.0 == class).map_or("", |it| it.1)
}

fn seconds(length: SimDuration) -> f64 {
    length.0 as f64 / 1e6
}
