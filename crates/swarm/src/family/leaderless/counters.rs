//! Checks counters at the end of a run: after healing and anti-entropy, every replica has counted all acknowledged additions, and
//! none that was never requested.

use std::collections::BTreeMap;

use netsplit_check::History;
use netsplit_protocols::leaderless::node::{Conflicts, Leaderless};
use netsplit_sim::protocol::{Key, Protocol, Update, Value};
use netsplit_sim::sim::{Outcome, World};

/// The least and the greatest value that a counter may have. Additions with an unknown outcome may count or not.
type CounterBounds = (i64, i64);

/// Describes a replica whose counter value cannot be explained by the clients' additions, if there is one.
pub(super) fn find_miscounted(world: &World<Leaderless>, history: &History) -> Option<String> {
    let bounds = counter_bounds(world, history);
    for (node, slot) in world.nodes() {
        let Some(replica) = slot.process() else { continue };
        for (key, (least, most)) in bounds.iter().filter(|(key, _)| replica.preference_list(key).contains(&node)) {
            let held = match replica.values(key).as_slice() {
                [Value::Int(held)] => *held,
                _ => 0,
            };
            if !(*least..=*most).contains(&held) {
                return Some(format!("{node} has counted {key} = {held}, and it must be from {least} to {most}"));
            }
        }
    }
    None
}

/// The least and greatest final value of each counter key, given its initial value and the outcomes of all additions.
fn counter_bounds(world: &World<Leaderless>, history: &History) -> BTreeMap<Key, CounterBounds> {
    let is_counter = |key: &Key| world.protocol().conflicts_of(key) == Conflicts::Counter;
    let mut all: BTreeMap<Key, CounterBounds> = BTreeMap::new();
    for recorded in history.operations() {
        let Update::Add(amount) = recorded.operation.update else { continue };
        let key = &recorded.operation.key;
        let given = world.config().data.iter().find(|(other, _)| other == key).map(|(_, value)| value);
        let start = if let Some(Value::Int(start)) = given { *start } else { 0 };
        let (least, most) = all.entry(key.clone()).or_insert((start, start));
        match recorded.end.as_ref().map(|(_, outcome)| outcome) {
            Some(Outcome::Ok { .. }) => (*least, *most) = (*least + amount, *most + amount),
            Some(Outcome::Failed(_)) => {}
            Some(Outcome::Unknown) | None if amount < 0 => *least += amount,
            Some(Outcome::Unknown) | None => *most += amount,
        }
    }
    all.retain(|key, _| is_counter(key));
    all
}
