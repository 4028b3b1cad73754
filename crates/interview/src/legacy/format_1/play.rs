//! One run of a format 1 question: an operation with the candidate's choice, optionally as changed by a follow-up.

use netsplit_guide::settings::{reassign_cut_off_clients, with_class};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_released::lesson::{Scenario, System};
use netsplit_released::{Frozen, back};
use netsplit_sim::base::{Moment, SimTime};
use netsplit_sim::protocol::{Class, Otherwise};
use netsplit_sim::sim::Command;
use serde::{Deserialize, Serialize};

use super::waiting::{PA_EC, Waiting};
use super::{EndingV1, QuestionV1};
use crate::legacy::counting::{CountedRun, CountingRules};
use crate::{Counts, replace_cas_with_read_then_write};

/// Identifies a run by its operation, the candidate's choice and the follow-up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RunIdV1 {
    /// The index of the operation.
    pub operation: usize,
    /// The PACELC class that the candidate chose.
    pub class: Class,
    /// The conflict resolution rule, if both sides of a partition stay available.
    pub rule: Option<Conflicts>,
    /// The index of the follow-up. `None` for the operation's own run.
    pub follow_up: Option<usize>,
}

/// A completed run, with its counted outcomes.
#[derive(Clone, Debug)]
pub struct CountedRunV1 {
    pub scenario: Scenario,
    pub counts: Counts,
    /// When every user has a final outcome. A sum is only known at the end of the run.
    pub decided: SimTime,
}

impl QuestionV1 {
    /// The scenario for a run: that of its operation or follow-up, configured for the chosen PACELC class and conflict
    /// resolution rule.
    #[must_use]
    pub fn scenario(&self, turn: RunIdV1) -> Scenario {
        self.scenario_with(turn, self.waiting_in(turn))
    }

    /// How the replicas are configured if the run's PACELC class is PA/EC, which takes simulations to find out. For any
    /// other class it makes no difference, and is `Linearizable`.
    fn waiting_in(&self, turn: RunIdV1) -> Waiting {
        if turn.class == PA_EC { self.waiting(turn.operation) } else { Waiting::Linearizable }
    }

    /// The scenario for a run, with `waiting` as the replicas' configuration if its PACELC class is PA/EC.
    pub(super) fn scenario_with(&self, turn: RunIdV1, waiting: Waiting) -> Scenario {
        let base = match turn.follow_up {
            Some(at) => &self.follow_ups[at].scenario,
            None => &self.operations[turn.operation].scenario,
        };
        let mut scenario: Scenario = back(with_class(turn.class, &base.up(), &[]));
        if turn.class == PA_EC {
            waiting.apply(base, &mut scenario);
        }
        if let (System::Leaderless(config), Some(rule)) = (&mut scenario.system, turn.rule) {
            config.conflicts = rule;
        }
        if matches!(scenario.system, System::Leaderless(_)) {
            replace_cas_with_read_then_write(&mut scenario);
            // There is no leader to give orders to.
            scenario.world.schedule.retain(|(_, command)| !matches!(command, Command::Order { .. }));
        }
        let commands = scenario.world.schedule.iter();
        let commands: Vec<_> = commands.map(|(_, command)| (Moment::default(), command.clone())).collect();
        let mut scenario = scenario.up();
        let actions: Vec<_> = commands.iter().map(|(moment, command)| (*moment, command.into())).collect();
        reassign_cut_off_clients(&mut scenario, &actions);
        back(scenario)
    }

    /// Simulates a run to its end, and counts the outcomes.
    #[must_use]
    pub fn play(&self, turn: RunIdV1) -> CountedRunV1 {
        self.play_with(turn, self.waiting_in(turn))
    }

    /// Simulates a run to its end and counts the outcomes, with `waiting` as the replicas' configuration if its PACELC
    /// class is PA/EC.
    pub(super) fn play_with(&self, turn: RunIdV1, waiting: Waiting) -> CountedRunV1 {
        let CountedRun { scenario, counts, decided, .. } =
            self.counting(turn.operation, turn.follow_up).play(self.scenario_with(turn, waiting), 1);
        CountedRunV1 { scenario, counts, decided }
    }

    /// The rules for counting outcomes in the runs of an operation or, if given, of its follow-up. Both are indexes.
    pub(super) fn counting(&self, operation: usize, follow_up: Option<usize>) -> CountingRules {
        let it = &self.operations[operation];
        let places = follow_up.and_then(|at| self.follow_ups[at].places).or(it.places);
        let (patience, sum) = (it.patience, it.sum.clone());
        CountingRules { patience, places, sum, first_format: Some(it.people.clone()), ..CountingRules::default() }
    }

    /// The first outcome text that matches a run.
    #[must_use]
    pub fn end(&self, turn: RunIdV1, counts: &Counts) -> Option<&EndingV1> {
        self.ends(turn.operation, turn.follow_up).iter().find(|end| end.fits(turn.class, counts))
    }

    /// Whether users' writes are acknowledged before a second node has them.
    #[must_use]
    pub fn acks_before_replicating(&self, turn: RunIdV1) -> bool {
        let operation = &self.operations[turn.operation];
        let clients = &operation.scenario.world.clients;
        let workloads = operation.people.iter().filter_map(|at| clients[*at].workload.as_ref());
        turn.class.otherwise == Otherwise::BeFast
            && workloads.flat_map(|workload| &workload.errand).any(|step| !step.operation.update.is_read())
    }

    /// The replication factor, if the run uses a sloppy quorum and has spare nodes to fall back on.
    #[must_use]
    pub fn sloppy_replication_factor(&self, turn: RunIdV1) -> Option<u8> {
        // Both kinds of waiting have the same replicas.
        let scenario = self.scenario_with(turn, Waiting::Linearizable);
        let Scenario { system: System::Leaderless(config), world, .. } = scenario else { return None };
        Some(config.n).filter(|copies| config.sloppy && *copies < world.nodes)
    }

    /// `None` for an operation's own runs, then the index of each of its follow-ups.
    pub(super) fn follow_ups_of(&self, operation: usize) -> impl Iterator<Item = Option<usize>> {
        let own = self.follow_ups.iter().enumerate().filter(move |(_, follow_up)| follow_up.operation == operation);
        std::iter::once(None).chain(own.map(|(at, _)| Some(at)))
    }

    /// The possible outcome texts of the follow-up with this index or, without one, of the operation.
    pub(super) fn ends(&self, operation: usize, follow_up: Option<usize>) -> &[EndingV1] {
        match follow_up {
            Some(at) => &self.follow_ups[at].ends,
            None => &self.operations[operation].ends,
        }
    }
}
