//! A run with other settings: the same seed, workload and commands, up to the same moment. Commands that name a node which
//! no longer exists are left out, and listed.

use netsplit_session::lesson::{Scenario, ScenarioError};
use netsplit_session::session::{RunRecord, ScenarioRef, Session};
use netsplit_sim::base::{Moment, SimTime};
use netsplit_sim::sim::Command;

use crate::describe::{Names, command};

const CHANGED: &str = " (changed)";

/// Whether a scenario runs with another protocol or other settings of it than its author's.
pub(crate) fn is_changed(scenario: &Scenario) -> bool {
    scenario.title.ends_with(CHANGED)
}

/// What to run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rerun {
    /// The scenario, without what no longer fits into it.
    pub scenario: Scenario,
    /// The commands, each at its time.
    pub record: RunRecord,
    /// The time to which the cursor goes.
    pub now: SimTime,
    /// What was left out, in words.
    pub left_out: Vec<String>,
}

/// Prepares the run of a session once more, with another scenario.
///
/// # Errors
/// When that scenario cannot run.
pub fn rerun(session: &Session, scenario: Scenario) -> Result<Rerun, Vec<ScenarioError>> {
    let (mut scenario, mut left_out) = fitting(scenario);
    // A title such as "Like Cassandra" must not pass for the name of what runs now.
    if scenario.system != session.scenario().system && !is_changed(&scenario) {
        scenario.title += CHANGED;
    }
    let problems = scenario.problems();
    if !problems.is_empty() {
        return Err(problems);
    }
    let clients = scenario.world.clients.len() as u8;
    let mut nodes = scenario.world.nodes;
    let mut scheduled = scenario.world.schedule.iter().peekable();
    let mut commands = Vec::new();
    for (moment, it) in session.active_branch().commands() {
        while scheduled.next_if(|(at, _)| *at <= moment.time).is_some_and(|(_, it)| adds(it)) {
            nodes += 1;
        }
        if it.check(nodes, clients).is_err() {
            left_out.push(command(it, &Names::new(&scenario.world)));
            continue;
        }
        nodes += u8::from(adds(it));
        // With other settings the events are others: only the time is the same.
        commands.push((Moment { time: moment.time, events: u64::MAX }, it.clone()));
    }
    let now = session.now().time;
    let last = commands.last().map_or(now, |(moment, _)| moment.time.max(now));
    let record = RunRecord {
        engine: env!("CARGO_PKG_VERSION").to_owned(),
        scenario: ScenarioRef::Inline(Box::new(scenario.clone())),
        seed: session.seed(),
        applied: commands.len() as u32,
        commands,
        at: Moment { time: last, events: u64::MAX },
        hash: 0,
        stores: Vec::new(),
    };
    Ok(Rerun { scenario, record, now, left_out })
}

fn adds(command: &Command) -> bool {
    matches!(command, Command::AddNode)
}

/// Leaves out what names nodes that do not exist, and the claims and the bet, which are about the author's settings.
fn fitting(mut scenario: Scenario) -> (Scenario, Vec<String>) {
    scenario.claims.clear();
    scenario.story.bet = None;
    let mut left_out = Vec::new();
    let clients = scenario.world.clients.len() as u8;
    let mut nodes = scenario.world.nodes;
    let mut schedule = std::mem::take(&mut scenario.world.schedule);
    netsplit_sim::base::sort_by_key(&mut schedule, |(time, _)| *time);
    for (time, it) in schedule {
        if it.check(nodes, clients).is_ok() {
            nodes = nodes.saturating_add(u8::from(adds(&it)));
            scenario.world.schedule.push((time, it));
        } else {
            left_out.push(command(&it, &Names::new(&scenario.world)));
        }
    }
    let nodes = scenario.world.nodes;
    scenario.world.network.rules.retain(|rule| {
        let patch = Command::SetLink { wire: rule.wire, patch: rule.patch.clone() };
        patch.check(nodes, clients).is_ok()
    });
    (scenario, left_out)
}
