//! A history as the page examines it. Nobody names a model there, so the operations decide which models apply.

use std::collections::BTreeSet;

use netsplit_check::{Consistency, Datum, EventLine, EventType, Setup};
use serde::{Deserialize, Serialize};

use crate::finding::Finding;
use crate::history::is_nemesis;
use crate::timeline::{Edit, Timeline};
use crate::{Checked, CheckedModel, Checker, EventFile, Options, Remark};

/// The most bytes that the page accepts, in all files together.
pub const BYTES_MAX: usize = 50_000_000;

/// How many of the [`Study::models`] are listed before *More models*.
pub const MAIN_MODELS: usize = 6;

const REGISTER_MODELS: [&str; 12] = [
    "linearizable",
    "regular",
    "read-your-writes",
    "monotonic-reads",
    "sequential",
    "causal",
    "safe",
    "monotonic-writes",
    "writes-follow-reads",
    "causal-convergence",
    "causal-memory",
    "acknowledged-writes",
];

/// The events of one history, with the options that they are checked with.
pub struct Study {
    sources: Vec<EventFile>,
    options: Options,
}

impl Study {
    /// Reads files, given with their names. Several are logs of one test.
    ///
    /// # Errors
    /// When a file isn't a history.
    pub fn open(files: Vec<(String, Vec<u8>)>, mut options: Options) -> Result<Self, Remark> {
        options.merge = files.len() > 1;
        let sources = files.into_iter().map(|(name, bytes)| EventFile::parse(name, bytes, &options));
        Ok(Self { sources: sources.collect::<Result<_, _>>()?, options })
    }

    /// The models that apply to the operations. The first is linearizability.
    pub fn models(&self) -> Vec<CheckedModel> {
        let events =
            || self.sources.iter().flat_map(|it| &it.events).map(|(_, event)| event).filter(|it| !is_nemesis(it));
        let names: BTreeSet<&str> = events().filter_map(|event| event.f.as_deref()).collect();
        let has = |wanted: &[&str]| wanted.iter().any(|name| names.contains(name));
        let has_only =
            |known: &[&str]| names.iter().all(|name| matches!(*name, "read" | "get") || known.contains(name));
        let adds_to_set = || {
            // In Jepsen's independent tests, every value is a pair of a key and a value.
            let is_pair = |value: &Datum| matches!(value, Datum::List(list) if list.len() == 2);
            let has_pairs = events().filter(|it| it.kind == EventType::Invoke).all(|it| is_pair(&it.value));
            events().any(|event| shows_a_set(event, has_pairs))
        };
        let models: &[&str] = match () {
            () if has(&["acquire", "release"]) => &["mutex", "fenced"],
            () if has(&["txn"]) || names.is_empty() && events().next().is_some() => &["multi-register"],
            () if has_only(&["write", "put", "cas", "delete"]) => &REGISTER_MODELS,
            () if has_only(&["write", "put", "append"]) => &["append"],
            () if has_only(&["add"]) && !adds_to_set() => {
                &["linearizable", "counter", "sequential", "acknowledged-writes"]
            }
            () if has_only(&["add", "include", "broadcast", "remove", "exclude"]) => {
                &["set", "set-full", "causal-reverse"]
            }
            () => {
                &["linearizable", "acknowledged-writes", "regular", "read-your-writes", "monotonic-reads", "sequential"]
            }
        };
        models.iter().filter_map(|name| CheckedModel::named(name)).collect()
    }

    /// Checks the history, or a copy with `edits`, and lets each search take `budget` steps.
    ///
    /// # Errors
    /// When the events aren't a history of this model, or the options don't fit it.
    pub fn check(&self, model: CheckedModel, edits: &[Edit], budget: u64) -> Result<Checked<'_>, Remark> {
        let checker = Checker::new(model, &Options { budget, ..self.options.clone() })?;
        if edits.is_empty() { checker.check(&self.sources) } else { checker.check_edited(&self.sources, edits) }
    }
}

/// Whether an event shows that `add` is about a set, and not a counter: it adds something other than a number, or reads a list.
fn shows_a_set(event: &EventLine, has_pairs: bool) -> bool {
    let value = match &event.value {
        Datum::List(pair) if has_pairs && pair.len() == 2 => &pair[1],
        value => value,
    };
    match event.f.as_deref() {
        Some("add") => event.kind == EventType::Invoke && !matches!(value, Datum::Int(_)),
        _ => event.kind == EventType::Ok && matches!(value, Datum::List(_)),
    }
}

/// The steps that the page's first search may take. The search for a sequential order keeps a bit per operation in each state
/// that it visits, so on a long history the usual budget would take gigabytes.
pub fn first_budget(model: CheckedModel, operations: usize) -> u64 {
    const STEPS_TIMES_OPERATIONS_MAX: u64 = 20_000_000_000;
    match model {
        CheckedModel::Consistency(Consistency::Sequential) => {
            Setup::BUDGET.min(STEPS_TIMES_OPERATIONS_MAX / operations.max(1) as u64)
        }
        _ => Setup::BUDGET,
    }
}

/// Whether every history of registers that satisfies the `stronger` model satisfies the `weaker` one.
pub fn implies(stronger: CheckedModel, weaker: CheckedModel) -> bool {
    use Consistency::{Causal, CausalConvergence, CausalMemory, Linearizable, Sequential};
    let (CheckedModel::Consistency(stronger), CheckedModel::Consistency(weaker)) = (stronger, weaker) else {
        return false;
    };
    let is_causal = matches!(weaker, Causal | CausalConvergence | CausalMemory);
    let is_of_sessions = matches!(
        weaker,
        Consistency::ReadYourWrites
            | Consistency::MonotonicReads
            | Consistency::MonotonicWrites
            | Consistency::WritesFollowReads
    );
    match stronger {
        Linearizable => {
            is_causal || is_of_sessions || matches!(weaker, Sequential | Consistency::Regular | Consistency::Safe)
        }
        Sequential => is_causal,
        _ => false,
    }
}

/// What the page asks of the web worker that holds its history.
#[derive(Serialize, Deserialize)]
pub enum Request {
    /// Reads the files with these names, whose bytes come with the request.
    Open(Vec<String>, Options),
    Check {
        model: String,
        edits: Vec<Edit>,
        budget: u64,
        wants_timeline: bool,
    },
}

#[derive(Debug, Serialize, Deserialize)]
pub enum Response {
    /// The names of the models that apply.
    Opened(Vec<String>),
    Checked(Box<Finding>, Option<Timeline>),
    Refused(Remark),
}

/// Answers the page's requests.
#[derive(Default)]
pub struct Server(Option<Study>);

impl Server {
    pub fn answer(&mut self, request: Request, files: Vec<Vec<u8>>) -> Response {
        self.try_answer(request, files).unwrap_or_else(Response::Refused)
    }

    fn try_answer(&mut self, request: Request, files: Vec<Vec<u8>>) -> Result<Response, Remark> {
        match request {
            Request::Open(names, options) => {
                let study = self.0.insert(Study::open(names.into_iter().zip(files).collect(), options)?);
                Ok(Response::Opened(study.models().into_iter().map(|model| model.name().to_owned()).collect()))
            }
            Request::Check { model, edits, budget, wants_timeline } => {
                let (study, model) =
                    self.0.as_ref().zip(CheckedModel::named(&model)).ok_or("there is nothing to check")?;
                let checked = study.check(model, &edits, budget)?;
                Ok(Response::Checked(Box::new(checked.finding()), wants_timeline.then(|| checked.timeline())))
            }
        }
    }
}
