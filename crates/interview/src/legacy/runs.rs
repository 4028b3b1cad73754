//! The runs of a question: one for each design of each task.

use netsplit_released::lesson::{Scenario, System};
use netsplit_session::lesson::text::TextSpan;
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::{Operation, Update};
use netsplit_sim::sim::{ClientConfig, UserAction};
use serde::{Deserialize, Serialize};

use crate::{CountedRun, Interview};

/// Identifies a simulation run of an interview question: the index of its task (an operation or follow-up), and of its
/// design within that task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RunId {
    pub task: usize,
    pub run: usize,
}

/// The simulation run for one design (one combination of choices) of an operation or follow-up question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DesignRun {
    /// The alternative that is chosen in each decision of the task.
    pub picks: Vec<usize>,
    /// The indexes in [`Scenarios`] of its system, its clients, and the rest of its scenario.
    pub scenario: [usize; 3],
    /// The number of cells (independent clusters). The scenario is the first, and the others have the same users but no
    /// faults.
    pub cells: u32,
    /// Whether to show the store's PACELC class: it must follow from the design and help to tell designs apart.
    pub has_class: bool,
    /// Notes on this design, shown whatever the outcome.
    pub notes: Vec<Vec<TextSpan>>,
}

/// The scenarios of all runs, deduplicated. Most differ from another in only one part, so each part is stored once.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenarios {
    /// The distinct replication protocols with their settings.
    systems: Vec<System>,
    /// The distinct lists of clients.
    clients: Vec<Vec<ClientConfig>>,
    /// The remainder of each scenario, without its own system and clients.
    rests: Vec<Scenario>,
}

impl Scenarios {
    /// Stores a scenario, and returns the indexes of its deduplicated parts: protocol settings, clients, and the rest.
    pub(crate) fn add(&mut self, mut scenario: Scenario) -> [usize; 3] {
        /// The index of a value in `all`, which is appended first unless an equal one is already there.
        fn intern<T: PartialEq>(all: &mut Vec<T>, it: T) -> usize {
            all.iter().position(|other| *other == it).unwrap_or_else(|| {
                all.push(it);
                all.len() - 1
            })
        }
        let system = intern(&mut self.systems, scenario.system.clone());
        let clients = intern(&mut self.clients, std::mem::take(&mut scenario.world.clients));
        scenario.system = self.systems[0].clone();
        [system, clients, intern(&mut self.rests, scenario)]
    }

    /// Reassembles a scenario from the indexes that `add` returned.
    fn get(&self, [system, clients, rest]: [usize; 3]) -> Scenario {
        let mut scenario = Scenario { system: self.systems[system].clone(), ..self.rests[rest].clone() };
        scenario.world.clients.clone_from(&self.clients[clients]);
        scenario
    }
}

impl Interview {
    /// The ids of all runs: one for each design of each operation and follow-up.
    pub fn runs(&self) -> impl Iterator<Item = RunId> + '_ {
        self.tasks.iter().enumerate().flat_map(|(task, it)| (0..it.runs.len()).map(move |run| RunId { task, run }))
    }

    /// The definition of the run with this id: its design, and where its scenario is stored. It simulates nothing.
    #[must_use]
    pub fn run(&self, id: RunId) -> &DesignRun {
        &self.tasks[id.task].runs[id.run]
    }

    /// Reassembles the scenario that the run with this id simulates.
    #[must_use]
    pub fn scenario(&self, id: RunId) -> Scenario {
        self.scenarios.get(self.run(id).scenario)
    }

    /// Simulates a run to its end, and counts the outcomes.
    #[must_use]
    pub fn play(&self, id: RunId) -> CountedRun {
        self.tasks[id.task].counting.play(self.scenario(id), self.run(id).cells)
    }

    /// The alternatives chosen in a run.
    pub fn design(&self, id: RunId) -> impl Iterator<Item = &crate::Alternative> {
        let picks = self.tasks[id.task].decisions.iter().zip(&self.run(id).picks);
        picks.map(|(decision, pick)| &self.decisions[*decision].alternatives[*pick])
    }

    /// A run's name, made of the ids in its file: "take: one, look".
    #[must_use]
    pub fn name_of(&self, id: RunId) -> String {
        let design: Vec<&str> = self.design(id).map(|it| it.id.as_str()).collect();
        format!("{}: {}", self.tasks[id.task].id, design.join(", "))
    }

    /// Finds a run by the name that `name_of` gives it, such as "take: one, look".
    #[must_use]
    pub fn run_named(&self, name: &str) -> Option<RunId> {
        self.runs().find(|id| self.name_of(*id) == name)
    }
}

/// Replaces each compare-and-set with what programs do without one: a read, then a write if the value was as expected.
pub fn replace_cas_with_read_then_write(scenario: &mut Scenario) {
    let blindly = |Operation { key, update }| match update {
        Update::CompareAndSet { value, .. } => Operation { key, update: Update::Write(value) },
        update => Operation { key, update },
    };
    let split = |step: UserAction| {
        let undo = step.undo.map(blindly);
        let Update::CompareAndSet { expect, .. } = step.operation.update.clone() else {
            return vec![UserAction { undo, ..step }];
        };
        let read = Operation { key: step.operation.key.clone(), update: Update::Read };
        let write = UserAction { after: SimDuration::ZERO, when: expect, operation: blindly(step.operation), undo };
        vec![UserAction { after: step.after, when: step.when, operation: read, undo: None }, write]
    };
    for workload in scenario.world.clients.iter_mut().filter_map(|client| client.workload.as_mut()) {
        workload.errand = std::mem::take(&mut workload.errand).into_iter().flat_map(split).collect();
    }
}
