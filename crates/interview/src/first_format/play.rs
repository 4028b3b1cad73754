//! One run of a question: the operation under a choice, perhaps as a follow-up has it, and its counts.

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::{Scenario, System};
use netsplit_sim::base::{Moment, SimTime};
use netsplit_sim::protocol::{Class, Otherwise};
use netsplit_sim::sim::Command;
use netsplit_view::settings::{keep_in_reach, with_class};
use serde::{Deserialize, Serialize};

use super::{End, Question};
use crate::counting::{Counting, Played};
use crate::{Counts, look_then_write};

/// Which run: an operation, a choice, and a follow-up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Turn {
    pub operation: usize,
    pub class: Class,
    /// How conflicts end, if both sides answer.
    pub rule: Option<Conflicts>,
    pub follow_up: Option<usize>,
}

/// A run from its beginning to its end.
#[derive(Clone, Debug)]
pub struct Play {
    pub scenario: Scenario,
    pub counts: Counts,
    /// When everybody knows where they stand. A sum is only known in the end.
    pub decided: SimTime,
}

impl Question {
    /// The scenario of a run.
    #[must_use]
    pub fn scenario(&self, turn: Turn) -> Scenario {
        let base = match turn.follow_up {
            Some(at) => &self.follow_ups[at].scenario,
            None => &self.operations[turn.operation].scenario,
        };
        let mut scenario = with_class(turn.class, base, &[]);
        if let (System::Leaderless(config), Some(rule)) = (&mut scenario.system, turn.rule) {
            config.conflicts = rule;
        }
        if matches!(scenario.system, System::Leaderless(_)) {
            look_then_write(&mut scenario);
            // There is no leader to give orders to.
            scenario.world.schedule.retain(|(_, command)| !matches!(command, Command::Order { .. }));
        }
        let commands = scenario.world.schedule.iter();
        let commands: Vec<_> = commands.map(|(_, command)| (Moment::default(), command.clone())).collect();
        keep_in_reach(&mut scenario, &commands);
        scenario
    }

    /// Runs one to its end.
    #[must_use]
    pub fn play(&self, turn: Turn) -> Play {
        let Played { scenario, counts, decided, .. } =
            self.counting(turn.operation, turn.follow_up).play(self.scenario(turn), 1);
        Play { scenario, counts, decided }
    }

    pub(super) fn counting(&self, operation: usize, follow_up: Option<usize>) -> Counting {
        let it = &self.operations[operation];
        let places = follow_up.and_then(|at| self.follow_ups[at].places).or(it.places);
        let (patience, sum) = (it.patience, it.sum.clone());
        Counting { patience, places, sum, first_format: Some(it.people.clone()), ..Counting::default() }
    }

    /// What the page says of a run: the first text whose counts fit.
    #[must_use]
    pub fn end(&self, turn: Turn, counts: &Counts) -> Option<&End> {
        self.ends(turn.operation, turn.follow_up).iter().find(|end| end.fits(turn.class, counts))
    }

    /// Whether people are told ok before a second server has their change.
    #[must_use]
    pub fn rests_on_one_copy(&self, turn: Turn) -> bool {
        let operation = &self.operations[turn.operation];
        let clients = &operation.scenario.world.clients;
        let errands = operation.people.iter().filter_map(|at| clients[*at].workload.as_ref());
        turn.class.otherwise == Otherwise::BeFast
            && errands.flat_map(|workload| &workload.errand).any(|deed| !deed.operation.update.is_read())
    }

    /// On how many servers a value has its copies, if others stand in for those out of reach.
    #[must_use]
    pub fn copies(&self, turn: Turn) -> Option<u8> {
        let Scenario { system: System::Leaderless(config), world, .. } = self.scenario(turn) else { return None };
        Some(config.n).filter(|copies| config.sloppy && *copies < world.nodes)
    }

    pub(super) fn ends(&self, operation: usize, follow_up: Option<usize>) -> &[End] {
        match follow_up {
            Some(at) => &self.follow_ups[at].ends,
            None => &self.operations[operation].ends,
        }
    }
}
