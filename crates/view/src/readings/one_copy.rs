//! What a system lacks, with its current settings, to promise that clients see a single copy of the data. Each clause is
//! true of the settings and of the commands so far. Which of them made an answer wrong is not guessed.

use netsplit_session::with_world;
use netsplit_sim::base::Drift;
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::Command;

use super::Seen;
use crate::Pictured;

/// What prevents the promise for one key, each as a clause. Empty if the promise is made.
pub(super) fn lacks(seen: &Seen<'_>, key: &Key) -> Vec<&'static str> {
    with_world!(seen.cluster, world => Pictured::lacks(world, seen, key))
}

/// Whether a command makes a wall clock wrong.
pub(super) fn moves_clock(command: &Command) -> bool {
    match command {
        Command::SetDrift { drift, .. } => *drift != Drift(0),
        Command::StepWall { by_us, .. } => *by_us != 0,
        _ => false,
    }
}

/// "a", "a, and b", "a, b, and c".
pub(super) fn clauses(all: &[&str]) -> String {
    match all {
        [] => String::new(),
        [only] => (*only).to_owned(),
        [first @ .., last] => format!("{}, and {last}", first.join(", ")),
    }
}
