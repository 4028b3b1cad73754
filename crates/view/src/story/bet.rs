//! What an answer to a bet does, and which one a run proves right. That is measured in the run, whatever its settings are.

use netsplit_session::lesson::{Bet, Sight};
use netsplit_session::session::Session;
use netsplit_sim::base::ClientId;
use netsplit_sim::sim::Command;

/// What any answer does to the run.
#[must_use]
pub fn deeds(bet: &Bet, people: usize) -> Vec<Command> {
    if bet.mends { mending(people) } else { Vec::new() }
}

/// Mends the network. People wait to see what is left.
#[must_use]
pub fn mending(people: usize) -> Vec<Command> {
    let waits = |person| Command::SetWorkload { client: ClientId(person as u8), on: false };
    (0..people).map(waits).chain([Command::HealAll]).collect()
}

/// The first answer that holds when the bet is decided; none before that, or if none holds.
#[must_use]
pub fn right(session: &Session, bet: &Bet) -> Option<usize> {
    if session.now().time < bet.decided {
        return None;
    }
    let mut then = session.clone();
    then.seek(bet.decided);
    let sight = Sight::plain(then.cluster(), 0);
    bet.answers.iter().position(|answer| answer.when.holds(&sight))
}
