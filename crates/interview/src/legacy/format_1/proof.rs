//! Proves a question by running every choice with every follow-up, and checking that each run has an outcome text.

use netsplit_protocols::leaderless::node::settings::CONFLICTS;

use super::waiting::{PA_EC, Waiting};
use super::{QuestionV1, RunIdV1};
use crate::Proof;

/// Validates a question by simulating every choice: each run must have an outcome text, each text must be reachable,
/// and the model answer's counts must hold.
#[must_use]
pub fn prove(question: &QuestionV1) -> Proof {
    let mut proof = Proof::default();
    for (at, operation) in question.operations.iter().enumerate() {
        let waiting = question.waiting(at);
        for follow_up in question.follow_ups_of(at) {
            let ends = question.ends(at, follow_up);
            let mut said = Vec::new();
            for (class, rule) in operation.choices() {
                let turn = RunIdV1 { operation: at, class, rule, follow_up };
                let place = question.describe_run(turn);
                let play = question.play_with(turn, waiting);
                proof.runs += 1;
                for problem in play.scenario.problems() {
                    proof.refute(place.clone(), problem.to_string());
                }
                match ends.iter().position(|end| end.fits(class, &play.counts)) {
                    Some(end) => said.push(end),
                    None => proof.refute(place, format!("no `end` fits what happens: {}", play.counts)),
                }
            }
            for end in (0..ends.len()).filter(|end| !said.contains(end) && !question.was_reachable(at, follow_up, *end))
            {
                let part = follow_up.map_or_else(|| operation.id.clone(), |at| format!("follow-up {}", at + 1));
                proof.refute(part, format!("no choice leads to `end` {}", end + 1));
            }
        }
    }
    for (at, claimed) in question.answer.iter().enumerate() {
        let counts = question.play(claimed.turn).counts;
        if !counts.satisfy(&claimed.counts) {
            proof.refute(format!("answer {}", at + 1), format!("the run shows something else: {counts}"));
        }
    }
    proof
}

impl QuestionV1 {
    /// Whether choosing PA/EC shows the outcome text `end` when it is simulated as in release 0.2.0, with overlapping
    /// quorums only. Questions of that time needed such a text, so the proof accepts it even if no choice leads to it.
    fn was_reachable(&self, operation: usize, follow_up: Option<usize>, end: usize) -> bool {
        self.waiting_runs(operation, follow_up).any(|turn| {
            let counts = self.play_with(turn, Waiting::QuorumsOnly).counts;
            self.ends(operation, follow_up).iter().position(|it| it.fits(PA_EC, &counts)) == Some(end)
        })
    }

    /// Describes a run: "seat, PA/EL, last_writer_wins, follow-up 2".
    fn describe_run(&self, turn: RunIdV1) -> String {
        let rule = turn.rule.map(|rule| format!(", {}", CONFLICTS[rule as usize].key)).unwrap_or_default();
        let follow_up = turn.follow_up.map(|at| format!(", follow-up {}", at + 1)).unwrap_or_default();
        format!("{}, {}{rule}{follow_up}", self.operations[turn.operation].id, turn.class)
    }
}
