//! What a swarm tests: one protocol or known database, possibly with some of its rules switched off.

use netsplit_protocols::raft::node::{LockService, RaftConfig};
use netsplit_session::lesson::{Scenario, System};
use netsplit_swarm::{FaultClass, Trial, draw_for, draw_like, try_scenario};

use crate::args::SwarmArguments;
use crate::{Failure, systems};

/// How similar a rule's name must be to an unknown one to be suggested for it.
const SUGGESTION_SIMILARITY: f64 = 0.8;

/// The `--system` name for Raft as a lock service.
const LOCKS: &str = "locks";

/// The system under test: a protocol whose settings each seed draws, or a known database with its own settings.
#[derive(Clone, Debug)]
pub(super) struct TestTarget {
    system: System,
    /// The id of the database, or its file.
    database: Option<String>,
}

impl TestTarget {
    /// The system to test, from the arguments, with the rules named by `--break` switched off. Each rule must belong to
    /// its protocol.
    pub(super) fn new(arguments: &SwarmArguments) -> Result<Self, Failure> {
        let name = if arguments.leaderless { "leaderless" } else { &arguments.system };
        let (mut system, known) = match System::named(name) {
            None if name == LOCKS => {
                (System::from(RaftConfig { locks: Some(LockService::default()), ..RaftConfig::default() }), None)
            }
            Some(protocol) => (protocol, None),
            None => {
                let known = systems::find_by_name(name)?;
                (known.system, Some(if systems::is_file(name) { format!("\"{name}\"") } else { known.id }))
            }
        };
        for rule in &arguments.breaks {
            if !system.switch_off(rule) {
                return Err(unknown_rule_error(rule, &system.rules()));
            }
        }
        Ok(Self { system, database: known })
    }

    /// The system under test in an existing scenario, for replaying it.
    pub(super) fn from_scenario(scenario: &Scenario) -> Self {
        Self { system: scenario.system.clone(), database: None }
    }

    /// Generates the random test scenario for a class of faults and a seed.
    pub(super) fn draw(&self, class: FaultClass, seed: u32) -> Scenario {
        if self.database.is_some() { draw_like(&self.system, class, seed) } else { draw_for(&self.system, class, seed) }
    }

    /// Runs a seed and checks the result.
    pub(super) fn run(&self, class: FaultClass, seed: u32) -> Trial {
        try_scenario(&self.draw(class, seed))
    }

    /// The default fault classes. A known database only gets `Safe`, because what it loses to wiped or lying disks
    /// depends on its settings.
    pub(super) fn default_classes(&self) -> &'static [FaultClass] {
        if self.database.is_some() { &[FaultClass::Safe] } else { &FaultClass::ALL }
    }

    /// The rules that are switched off.
    pub(super) fn disabled_rules(&self) -> Vec<&'static str> {
        self.system.switched_off()
    }

    /// The command that runs a seed again.
    pub(super) fn replay_command(&self, class: FaultClass, seed: u32) -> String {
        let what = match (&self.database, self.system.name()) {
            (Some(database), _) => format!(" --system {database}"),
            (None, "raft") if self.system.locks().is_some() => format!(" --system {LOCKS}"),
            (None, "raft") => String::new(),
            (None, "leaderless") => " --leaderless".to_owned(),
            (None, other) => format!(" --system {other}"),
        };
        let rules: String = self.disabled_rules().iter().map(|rule| format!(" --break {rule}")).collect();
        format!("netsplit swarm{what} --class {class} --seed {seed}{rules}")
    }
}

/// The error for a `--break` rule that the protocol lacks. Suggests a similar one of `known`, or lists them all.
fn unknown_rule_error(name: &str, known: &[&'static str]) -> Failure {
    let likeness = |known: &&str| strsim::jaro_winkler(name, known);
    let near = known.iter().copied().max_by(|a, b| likeness(a).total_cmp(&likeness(b)));
    Failure::Input(match near.filter(|near| likeness(near) > SUGGESTION_SIMILARITY) {
        Some(rule) => format!("error: --break: there is no rule `{name}`: did you mean `{rule}`?"),
        None => format!("error: --break: there is no rule `{name}`: there are {}", known.join(", ")),
    })
}
