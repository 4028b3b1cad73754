//! Runs that the page has saved, and links to runs: recognises them, and finds their scenario. The page writes the same text into both.

use std::path::Path;

use netsplit::base::{Moment, SimTime};
use netsplit::lesson::{Scenario, format};
use netsplit::session::link::{self, LinkError};
use netsplit::session::{RecordError, Replay, RunRecord, ScenarioRef};
use netsplit::sim::Command;
use netsplit::view::changed_run_notice::goes_otherwise;

use crate::library::SCENARIOS;
use crate::{Failure, interrupt, load};

/// How such a text begins: as a file, as a link that has lost its key, or as an address.
const BEGINS: [&str; 7] = ["s=", "S=", "#s=", "1.AQ", "1.Ag", "http://", "https://"];

/// How many events are repeated between two checks for Ctrl-C.
const EVENTS_AT_ONCE: u64 = 100_000;

/// Whether a text is a saved run or a link, and no scenario.
pub(super) fn is_one(text: &[u8]) -> bool {
    let text = text.trim_ascii_start();
    BEGINS.iter().any(|begin| text.starts_with(begin.as_bytes()))
}

/// The saved run in a file, or that of a link; `None` if the argument is neither.
pub(super) fn read(argument: &Path) -> Result<Option<RunRecord>, Failure> {
    let written = argument.to_string_lossy();
    let (name, text) = if argument.is_file() {
        let source = load::source(argument, &SCENARIOS)?;
        (source.file, source.text)
    } else {
        ("this link".to_owned(), written.into_owned().into_bytes())
    };
    if !is_one(&text) {
        return Ok(None);
    }
    let refuse = |error: LinkError| Failure::Input(format!("error: {name}: {}", why(&error)));
    link::decode(&String::from_utf8_lossy(&text)).map(Some).map_err(refuse)
}

/// Why a run cannot be read. The page's words advise to load the page again.
fn why(error: &LinkError) -> String {
    match error {
        LinkError::NoRun => "this address holds no run".to_owned(),
        LinkError::Damaged => "the run is damaged or cut short: save or copy it again, whole".to_owned(),
        LinkError::Newer(_) | LinkError::Record(RecordError::Newer(_) | RecordError::NewerProgram(_)) => {
            format!("a newer Netsplit saved this run, and this is version {}", env!("CARGO_PKG_VERSION"))
        }
        other => other.to_string(),
    }
}

/// The scenario of a saved run. One that is only named came with the page.
pub(super) fn scenario(record: &RunRecord) -> Result<Scenario, Failure> {
    let id = match &record.scenario {
        ScenarioRef::Inline(scenario) => return Ok((**scenario).clone()),
        ScenarioRef::Named(id) => id,
    };
    match SCENARIOS.text(id) {
        Some(text) => format::parse(text, id, Some(id)).map_err(|problems| Failure::Input(problems.to_string())),
        None => load::scenario(Path::new(id)).map_err(|failure| match failure {
            Failure::Input(why) => Failure::Input(format!("error: the saved run needs the scenario `{id}`\n{why}")),
            other => other,
        }),
    }
}

/// What happens in a run besides its scenario, and when it ends.
pub(super) struct Course {
    pub(super) commands: Vec<(Moment, Command)>,
    pub(super) end: Moment,
    /// What is said if it takes another course than it did when it was saved.
    pub(super) otherwise: Option<String>,
}

impl Course {
    /// That of a scenario: nobody intervenes.
    pub(super) fn of_scenario(until: SimTime) -> Self {
        Self { commands: Vec::new(), end: Moment { time: until, events: u64::MAX }, otherwise: None }
    }
}

/// Finds the course of a saved run: to where it was saved, or up to another time.
pub(super) fn course(scenario: &Scenario, record: RunRecord, until: Option<SimTime>) -> Result<Course, Failure> {
    let refuse = |error: &dyn ToString| {
        Failure::Input(format!("error: the saved run cannot be repeated: {}", error.to_string()))
    };
    let mut replay = Replay::new(scenario, record.clone()).map_err(|error| refuse(&error))?;
    while !replay.advance_anyway(EVENTS_AT_ONCE) {
        interrupt::check()?;
    }
    let left_out = replay.left_out();
    let session = replay.finish().map_err(|error| refuse(&error))?;
    let otherwise = (session.trace_hash() != record.hash).then(|| goes_otherwise(scenario, &record, left_out));
    let all = session.active_branch().commands();
    let (count, end) = match until {
        None => (session.applied(), session.now()),
        Some(time) => (all.partition_point(|(at, _)| at.time <= time), Moment { time, events: u64::MAX }),
    };
    Ok(Course { commands: all[..count].to_vec(), end, otherwise })
}
