//! One job for the pool, such as a run or a part of a search, and what is reported of it.

use std::cell::RefCell;
use std::sync::Arc;

use netsplit_challenge::remedy::{Remedy, RemedySearch};
use netsplit_challenge::search::{Findings, Part, PartRun, Query, Search};
use netsplit_challenge::{Attempt, Move};
use netsplit_cost::measure::{Experiment, ExperimentRun, Tally};
use netsplit_load::sweep::Outcome;
use netsplit_load::{LoadScenario, Simulation};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::{Session, SessionOptions};
use netsplit_sim::sim::MemoryLimit;
use serde::{Deserialize, Serialize};

/// How many events make one step: well below a millisecond of work.
const EVENTS_PER_STEP: u64 = 500;

/// One piece of work for the worker pool.
#[derive(Serialize, Deserialize)]
pub(crate) enum Job {
    UnderLoad(Box<LoadScenario>),
    /// A scenario and a seed.
    Traced(Box<Scenario>, u32),
    Search(Box<Query>, Part),
    /// Finds a setting that prevents the sequence which a search has found, in the known database with this id.
    Remedy(Box<Query>, Vec<Move>, Option<String>),
    Cost(Box<Experiment>),
}

/// The result of a job in the worker pool.
#[derive(Serialize, Deserialize)]
pub(crate) enum Report {
    UnderLoad(Outcome),
    Traced(RunSummary),
    Search(Findings),
    Remedy(Option<Box<Remedy>>),
    Cost(Tally),
    /// Why the scenario can't run.
    Refused(String),
}

/// The result of an ordinary run: its trace hash, and counts of events and operation outcomes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct RunSummary {
    /// The trace's hash, as the command line prints it.
    pub(crate) hash: String,
    pub(crate) events: u64,
    /// The simulated time that the run has reached.
    pub(crate) time: String,
    /// Operations that were acknowledged.
    pub(crate) ok: u64,
    /// Operations that definitely had no effect.
    pub(crate) failed: u64,
    /// Operations whose outcome their client does not know.
    pub(crate) unknown: u64,
    /// The rules that were switched off, by name.
    pub(crate) switched_off: Vec<String>,
    /// The limit of the simulation that halted the run before its end, if there was one.
    pub(crate) halted: Option<String>,
}

/// A job in progress: its simulation, or the reason why it couldn't start.
pub(super) enum Running {
    UnderLoad(Box<Simulation>),
    Traced(Box<Session>),
    Search(PartRun),
    Remedy(Box<RemedySearch>),
    Cost(Box<ExperimentRun>),
    Refused(String),
}

impl Running {
    /// Sets up a job's simulation without advancing it, or returns `Refused` if the scenario can't run.
    pub(super) fn start(job: Job) -> Self {
        match job {
            Job::UnderLoad(scenario) => Self::UnderLoad(Box::new(Simulation::new(*scenario))),
            Job::Traced(scenario, seed) => match Session::with_options(
                &scenario,
                seed,
                SessionOptions { memory_limit: MemoryLimit::default(), ..SessionOptions::default() },
            ) {
                Ok(session) => Self::Traced(Box::new(session)),
                Err(error) => Self::Refused(format!("“{}” cannot be run: {error}", scenario.title)),
            },
            Job::Search(query, part) => match settled(*query) {
                Ok(search) => Self::Search(PartRun::new(search, part)),
                Err(why) => Self::Refused(why),
            },
            Job::Remedy(query, sequence, database) => settled(*query)
                .and_then(|search| Attempt::replay(search.arena.clone(), search.query.goal.clone(), &sequence))
                .map_or_else(Self::Refused, |attempt| {
                    Self::Remedy(Box::new(RemedySearch::new(attempt, database.as_deref())))
                }),
            Job::Cost(experiment) => Self::Cost(Box::new(experiment.start())),
        }
    }

    /// Does a little work. Returns whether there is more.
    pub(super) fn step(&mut self) -> bool {
        match self {
            Self::UnderLoad(simulation) => simulation.tick(),
            Self::Traced(session) => !session.advance_some(session.scenario().until, EVENTS_PER_STEP),
            Self::Search(run) => run.step(),
            Self::Remedy(search) => search.step(),
            Self::Cost(run) => run.step(),
            Self::Refused(_) => false,
        }
    }

    /// Turns the finished job into its report.
    pub(super) fn report(self) -> Report {
        match self {
            Self::UnderLoad(simulation) => Report::UnderLoad(Outcome::of(&simulation)),
            Self::Traced(session) => Report::Traced(summarize(&session)),
            Self::Search(run) => Report::Search(run.findings),
            Self::Remedy(search) => Report::Remedy(search.best.map(Box::new)),
            Self::Cost(run) => run.finish().map_or_else(|error| Report::Refused(error.to_string()), Report::Cost),
            Self::Refused(why) => Report::Refused(why),
        }
    }
}

/// The search for a query. All its parts start from the same settled cluster, so the latest is kept.
#[expect(clippy::disallowed_types, reason = "it only saves a worker from settling the same cluster for every part")]
fn settled(query: Query) -> Result<Arc<Search>, String> {
    thread_local!(static LATEST: RefCell<Option<Arc<Search>>> = const { RefCell::new(None) });
    LATEST.with_borrow_mut(|latest| match latest {
        Some(search) if search.query == query => Ok(search.clone()),
        _ => Ok(latest.insert(Search::new(query).map_err(|error| error.to_string())?).clone()),
    })
}

/// Summarizes a session's run: its trace hash, length, request outcomes, disabled rules and any reason for halting.
fn summarize(session: &Session) -> RunSummary {
    let counters = session.cluster().counters();
    RunSummary {
        hash: format!("{:016x}", session.trace_hash()),
        events: session.now().events,
        time: session.now().time.to_string(),
        ok: counters.ok,
        failed: counters.failed,
        unknown: counters.unknown,
        switched_off: session.scenario().system.switched_off().into_iter().map(str::to_owned).collect(),
        halted: session.cluster().halt_reason(),
    }
}
