//! What the choice PA/EC stands for in a format 1 question. Release 0.2.0 ran it with overlapping quorums alone. That
//! isn't linearizable, so later releases added read repair and a timestamp query, which can change a run's outcome. A
//! file doesn't say which release it was written for, but its texts describe the runs of one of them.

use netsplit_protocols::leaderless::node::LeaderlessConfig;
use netsplit_released::lesson::{Scenario, System};
use netsplit_sim::protocol::{Class, OnPartition, Otherwise};

use super::{QuestionV1, RunIdV1};

/// The PACELC class that stays available during a partition, and otherwise prefers consistency to latency.
pub(super) const PA_EC: Class = Class::new(OnPartition::Answer, Otherwise::Wait);

/// The two ways to configure leaderless replicas for the PACELC class PA/EC, either of which a format 1 question's
/// texts may assume.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Waiting {
    /// Reads write back what they return, and writes ask for the latest timestamp first.
    Linearizable,
    /// Read and write quorums only overlap, as in release 0.2.0.
    QuorumsOnly,
}

impl Waiting {
    /// Adjusts `scenario`, which is `base` configured for PA/EC. `QuorumsOnly` resets conflict resolution, read repair
    /// and the timestamp query to those of `base`, or to the defaults; `Linearizable` changes nothing.
    pub(super) fn apply(self, base: &Scenario, scenario: &mut Scenario) {
        let (Self::QuorumsOnly, System::Leaderless(config)) = (self, &mut scenario.system) else { return };
        let LeaderlessConfig { conflicts, read_repair, ask_first, .. } = match &base.system {
            System::Leaderless(own) => own.clone(),
            _ => LeaderlessConfig::default(),
        };
        (config.conflicts, config.read_repair, config.ask_first) = (conflicts, read_repair, ask_first);
    }
}

impl QuestionV1 {
    /// Finds out by simulation which configuration of PA/EC the texts of an operation and its follow-ups assume:
    /// `Linearizable`, unless they only fit `QuorumsOnly`. They all get the same one, because follow-ups are compared
    /// with their operation.
    pub(super) fn waiting(&self, operation: usize) -> Waiting {
        let mut all = [Waiting::Linearizable, Waiting::QuorumsOnly].into_iter();
        all.find(|waiting| self.texts_fit(operation, *waiting)).unwrap_or(Waiting::Linearizable)
    }

    /// Whether each run of an operation with PA/EC has an outcome text, and shows what the model answer says about it.
    fn texts_fit(&self, operation: usize, waiting: Waiting) -> bool {
        self.follow_ups_of(operation).flat_map(|follow_up| self.waiting_runs(operation, follow_up)).all(|turn| {
            let counts = self.play_with(turn, waiting).counts;
            let mut claims = self.answer.iter().filter(|claim| claim.turn == turn);
            self.end(turn, &counts).is_some() && claims.all(|claim| counts.satisfy(&claim.counts))
        })
    }

    /// The runs of an operation or follow-up with PA/EC: one for each conflict resolution rule.
    pub(super) fn waiting_runs(&self, operation: usize, follow_up: Option<usize>) -> impl Iterator<Item = RunIdV1> {
        let rules = self.operations[operation].rules(PA_EC).into_iter();
        rules.map(move |rule| RunIdV1 { operation, class: PA_EC, rule, follow_up })
    }
}
