//! Code shared by all nodes that tests drive by hand.

use std::collections::VecDeque;

use netsplit_sim::base::{LocalTime, PersistToken};
use netsplit_sim::protocol::{Effect, Effects, Input, Protocol};

/// Gives a node one input and returns its effects. Disk writes are queued in `unsynced` until the test completes them.
pub fn feed<P: Protocol>(
    server: &mut P,
    now: LocalTime,
    input: Input<P>,
    unsynced: &mut VecDeque<(PersistToken, P::Change)>,
) -> Vec<Effect<P>> {
    let mut out = Effects::default();
    server.handle(now, input, &mut out);
    let effects: Vec<Effect<P>> = out.drain().collect();
    for effect in &effects {
        if let Effect::Persist { token, change } = effect {
            unsynced.push_back((*token, change.clone()));
        }
    }
    effects
}
