//! What every server that a test feeds by hand has in common.

use std::collections::VecDeque;

use netsplit_sim::base::{LocalTime, PersistToken};
use netsplit_sim::protocol::{Effect, Effects, Input, Protocol};

/// Gives a server one input, and returns what it does. Its disk writes wait until the test says that the disk is done.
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
