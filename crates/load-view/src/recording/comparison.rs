//! The figures of a recording and of its simulation, and whether the two agree.

use netsplit_recording::workload::MAIN;
use netsplit_recording::{Client, Kind, Outcome, Recording, Status};
use netsplit_session::lesson::{KnownSystem, Recorded};
use netsplit_view::text::terms::Terms;

use super::simulation::{Timing, simulate};

/// How far a simulated figure may be from the real one, as a share of the real one.
const TOLERANCE: f64 = 0.25;

/// Election timeouts are random, so one run says little about the time to failover.
const SEEDS: u32 = 9;

/// A real database's recording, and the simulation of the same experiment.
#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    /// The run with the median time to failover.
    pub simulated: Recording,
    failover_times: Vec<f64>,
    pub real: Recording,
    pub terms: Terms,
}

/// A row of the table that compares the simulation with the recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figure {
    pub label: String,
    pub simulated: String,
    pub real: String,
    /// Whether the real figure stands for lost writes.
    pub is_harmful: bool,
}

/// "31.1 s".
#[must_use]
pub fn seconds(time: f64) -> String {
    let tenths = (time * 10.0).round() as u64;
    format!("{}.{} s", tenths / 10, tenths % 10)
}

/// What Alice's requests go through in the partition: "lost, rejected from 10.9 s".
#[must_use]
pub fn describe_phases(recording: &Recording, kind: Kind) -> String {
    let phases = recording.phases(kind);
    let Some((first, later)) = phases.split_first() else { return "no lasting outcome".to_owned() };
    let later = later.iter().map(|it| format!(", {} from {}", it.outcome.word(), seconds(it.from)));
    [first.outcome.word().to_owned()].into_iter().chain(later).collect()
}

fn failover_time(recording: &Recording) -> Option<f64> {
    recording.failover().map(|it| it.t - recording.partition)
}

fn time_or_never(time: Option<f64>) -> String {
    time.map_or_else(|| "never".to_owned(), seconds)
}

/// How long Bob waited for his first acknowledgement in the partition.
fn bob_resumes(recording: &Recording) -> String {
    time_or_never(recording.first_acknowledgement(Client::Bob, MAIN).map(|t| t - recording.partition))
}

/// The figures of a simulation that has no recording to compare with, each after its label.
#[must_use]
pub fn simulated_figures(run: &Recording) -> [(&'static str, String); 4] {
    let mut during = run.lane(Client::Bob, MAIN, Kind::Write).filter(|it| it.end > run.partition && it.end < run.heal);
    let is_served = during.all(|it| it.status == Status::Ok);
    [
        ("Alice's writes", describe_phases(run, Kind::Write)),
        ("Alice's reads", describe_phases(run, Kind::Read)),
        if is_served {
            ("Bob's writes", "acknowledged".to_owned())
        } else {
            ("Bob writes again after", bob_resumes(run))
        },
        ("Acknowledged, then lost", run.lost(MAIN).count().to_string()),
    ]
}

impl Comparison {
    /// Simulates the database, with its real timeouts, in the partition of `real`.
    #[must_use]
    pub fn new(known: &KnownSystem, recorded: &Recorded, real: Recording) -> Self {
        let mut runs: Vec<Recording> =
            (1..=SEEDS).map(|seed| simulate(known, &recorded.system, Timing::of(&real), seed)).collect();
        netsplit_sim::base::sort_by_key(&mut runs, |run| failover_time(run).map(f64::to_bits));
        let failover_times = runs.iter().filter_map(failover_time).collect();
        Self { simulated: runs.swap_remove(runs.len() / 2), failover_times, real, terms: Terms::of(&known.system) }
    }

    fn figure(&self, label: &str, is_harmful: bool, of: &dyn Fn(&Recording) -> String) -> Figure {
        Figure { label: label.to_owned(), simulated: of(&self.simulated), real: of(&self.real), is_harmful }
    }

    /// The three figures that matter most.
    #[must_use]
    pub fn figures(&self) -> [Figure; 3] {
        let demotion = if self.real.demotion().is_some_and(|t| t > self.real.heal) {
            let is_harmful = self.real.lost(MAIN).any(|it| it.start > self.real.heal);
            let label = format!("n1 stays {} after heal", self.terms.leader);
            self.figure(&label, is_harmful, &|it| time_or_never(it.demotion().map(|t| t - it.heal)))
        } else {
            self.figure("n1 steps down after", false, &|it| time_or_never(it.demotion().map(|t| t - it.partition)))
        };
        let has_lost = self.real.lost(MAIN).next().is_some();
        [
            self.figure("Time to failover", false, &|it| time_or_never(failover_time(it))),
            demotion,
            self.figure("Acknowledged, then lost", has_lost, &|it| it.lost(MAIN).count().to_string()),
        ]
    }

    /// What the timelines show, in words.
    #[must_use]
    pub fn client_figures(&self) -> [Figure; 3] {
        [
            self.figure("Alice's writes", false, &|it| describe_phases(it, Kind::Write)),
            self.figure("Alice's reads", false, &|it| describe_phases(it, Kind::Read)),
            self.figure("Bob writes again after", false, &bob_resumes),
        ]
    }

    /// The ways in which the model misses the recording, as sentences.
    #[must_use]
    pub fn disagreements(&self) -> Vec<&'static str> {
        let outcomes = |it: &Recording, kind| it.phases(kind).iter().map(|it| it.outcome).collect::<Vec<Outcome>>();
        let agree = |kind| outcomes(&self.simulated, kind) == outcomes(&self.real, kind);
        let loses = |it: &Recording| it.lost(MAIN).next().is_some();
        let is_close = |real: f64| self.failover_times.iter().any(|time| (time - real).abs() <= TOLERANCE * real);
        let checks = [
            (agree(Kind::Write), "Alice's writes go through different outcomes."),
            (agree(Kind::Read), "Alice's reads go through different outcomes."),
            (loses(&self.simulated) == loses(&self.real), "Only one of the two loses acknowledged writes."),
            (failover_time(&self.real).is_some_and(is_close), "The times to failover are more than 25% apart."),
        ];
        checks.into_iter().filter(|(holds, _)| !holds).map(|(_, sentence)| sentence).collect()
    }
}
