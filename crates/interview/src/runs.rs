//! The runs of a question: one for each design of each task.

use netsplit_session::lesson::text::Span;
use netsplit_session::lesson::{Scenario, System};
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::{Operation, Update};
use netsplit_sim::sim::{ClientConfig, Deed};
use serde::{Deserialize, Serialize};

use super::{Interview, Played};

/// Which run: indexes of a task, and of a run in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RunId {
    pub task: usize,
    pub run: usize,
}

/// One design of a task.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Run {
    /// The alternative that is chosen in each decision of the task.
    pub picks: Vec<usize>,
    /// Where [`Scenarios`] has its system, its clients, and the rest of its scenario.
    pub scenario: [usize; 3],
    /// The scenario is one of so many cells. The others have the same people and no faults.
    pub cells: u32,
    /// Whether the class of its store follows from the design, and says something about it.
    pub has_class: bool,
    /// What is said of this design, whatever comes of it.
    pub notes: Vec<Vec<Span>>,
}

/// The scenarios of all runs. Most differ from another in one part only, so each part is kept once.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenarios {
    systems: Vec<System>,
    clients: Vec<Vec<ClientConfig>>,
    rests: Vec<Scenario>,
}

impl Scenarios {
    pub(super) fn add(&mut self, mut scenario: Scenario) -> [usize; 3] {
        fn place<T: PartialEq>(all: &mut Vec<T>, it: T) -> usize {
            all.iter().position(|other| *other == it).unwrap_or_else(|| {
                all.push(it);
                all.len() - 1
            })
        }
        let system = place(&mut self.systems, scenario.system.clone());
        let clients = place(&mut self.clients, std::mem::take(&mut scenario.world.clients));
        scenario.system = self.systems[0].clone();
        [system, clients, place(&mut self.rests, scenario)]
    }

    fn get(&self, [system, clients, rest]: [usize; 3]) -> Scenario {
        let mut scenario = Scenario { system: self.systems[system].clone(), ..self.rests[rest].clone() };
        scenario.world.clients.clone_from(&self.clients[clients]);
        scenario
    }
}

impl Interview {
    pub fn runs(&self) -> impl Iterator<Item = RunId> + '_ {
        self.tasks.iter().enumerate().flat_map(|(task, it)| (0..it.runs.len()).map(move |run| RunId { task, run }))
    }

    #[must_use]
    pub fn run(&self, id: RunId) -> &Run {
        &self.tasks[id.task].runs[id.run]
    }

    #[must_use]
    pub fn scenario(&self, id: RunId) -> Scenario {
        self.scenarios.get(self.run(id).scenario)
    }

    /// Runs one to its end, and counts.
    #[must_use]
    pub fn play(&self, id: RunId) -> Played {
        self.tasks[id.task].counting.play(self.scenario(id), self.run(id).cells)
    }

    /// What is chosen in a run.
    pub fn design(&self, id: RunId) -> impl Iterator<Item = &super::Alternative> {
        let picks = self.tasks[id.task].decisions.iter().zip(&self.run(id).picks);
        picks.map(|(decision, pick)| &self.decisions[*decision].alternatives[*pick])
    }

    /// A run by the ids of its file: "take: one, look".
    #[must_use]
    pub fn name_of(&self, id: RunId) -> String {
        let design: Vec<&str> = self.design(id).map(|it| it.id.as_str()).collect();
        format!("{}: {}", self.tasks[id.task].id, design.join(", "))
    }

    #[must_use]
    pub fn run_named(&self, name: &str) -> Option<RunId> {
        self.runs().find(|id| self.name_of(*id) == name)
    }
}

/// Makes each compare-and-set what programs do without one: a read, and a write if the value was as expected.
pub fn look_then_write(scenario: &mut Scenario) {
    let blindly = |Operation { key, update }| match update {
        Update::CompareAndSet { value, .. } => Operation { key, update: Update::Write(value) },
        update => Operation { key, update },
    };
    let split = |deed: Deed| {
        let undo = deed.undo.map(blindly);
        let Update::CompareAndSet { expect, .. } = deed.operation.update.clone() else {
            return vec![Deed { undo, ..deed }];
        };
        let look = Operation { key: deed.operation.key.clone(), update: Update::Read };
        let write = Deed { after: SimDuration::ZERO, when: expect, operation: blindly(deed.operation), undo };
        vec![Deed { after: deed.after, when: deed.when, operation: look, undo: None }, write]
    };
    for workload in scenario.world.clients.iter_mut().filter_map(|client| client.workload.as_mut()) {
        workload.errand = std::mem::take(&mut workload.errand).into_iter().flat_map(split).collect();
    }
}
