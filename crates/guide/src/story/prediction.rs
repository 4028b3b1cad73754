//! What answering a story's prediction does to the run, and which answer turns out right. That is measured in the run,
//! whatever its settings.

use netsplit_session::lesson::{FactContext, StoryPrediction};
use netsplit_session::session::Session;
use netsplit_sim::base::ClientId;
use netsplit_sim::sim::Command;

/// The commands to apply once the user has answered the prediction, whichever answer they chose. `people` is the number
/// of clients.
#[must_use]
pub fn commands_after_answer(bet: &StoryPrediction, people: usize) -> Vec<Command> {
    if bet.mends { heal_commands(people) } else { Vec::new() }
}

/// The commands that stop the workloads of all `people` clients and heal the network, so that the user can see which
/// values survive.
#[must_use]
pub fn heal_commands(people: usize) -> Vec<Command> {
    let waits = |person| Command::SetWorkload { client: ClientId(person as u8), on: false };
    (0..people).map(waits).chain([Command::HealAll]).collect()
}

/// The index of the first answer that holds when the prediction is decided. `None` before then, or if none holds.
#[must_use]
pub fn correct_answer(session: &Session, bet: &StoryPrediction) -> Option<usize> {
    if session.now().time < bet.decided {
        return None;
    }
    let mut then = session.clone();
    then.seek(bet.decided);
    let sight = FactContext::without_invariants(then.cluster(), 0);
    bet.answers.iter().position(|answer| answer.when.holds(&sight))
}
