//! Finds the adds that made the sums which a leaderless replica holds of a shared counter.

use netsplit_protocols::leaderless::node::{Leaderless, Versions};
use netsplit_sim::base::{NodeId, OpId};
use netsplit_sim::protocol::Value;

use super::values_on_discs::displayed_key;
use crate::playback::Playback;
use crate::trace::index::{AppliedAdd, plain_versions};

/// How many of the latest adds are searched for the one that made a sum.
const ADDS_SEARCHED: usize = 1_024;

/// The latest adds before the playback position that made each of these sums. Equal siblings come from different adds.
pub(crate) fn adds_behind(playback: &Playback, sums: impl Iterator<Item = i64>) -> Vec<Option<&AppliedAdd>> {
    let mut used: Vec<OpId> = Vec::new();
    let find = |sum: i64| {
        let add = recent_adds(playback).find(|add| add.values[1] == sum && !used.contains(&add.op))?;
        used.push(add.op);
        Some(add)
    };
    sums.map(find).collect()
}

/// The add behind each version that a node holds. A CRDT's merged sum has none, and neither has the initial value.
pub(crate) fn adds_held_by(playback: &Playback, node: NodeId) -> Vec<Option<&AppliedAdd>> {
    let cluster = playback.session().cluster();
    let Some(world) = cluster.downcast::<Leaderless>() else { return Vec::new() };
    let Some(key) = displayed_key(playback) else { return Vec::new() };
    match world.node(node).and_then(|slot| slot.process()?.versions(&key)).map(plain_versions) {
        Some(Versions::Lww(register)) => {
            let stamp = register.newest().map(|it| it.stamp);
            vec![recent_adds(playback).find(|add| add.result().1 == stamp)]
        }
        Some(_) => {
            let values = cluster.values(node, &key).unwrap_or_default();
            adds_behind(
                playback,
                values.iter().map_while(|it| if let Value::Int(sum) = it { Some(*sum) } else { None }),
            )
        }
        None => Vec::new(),
    }
}

fn recent_adds(playback: &Playback) -> impl Iterator<Item = &AppliedAdd> {
    let (all, seen) = (playback.trace_index().applied_adds(), playback.records_at_cursor());
    all[..all.partition_point(|add| add.when.record.0 < seen)].iter().rev().take(ADDS_SEARCHED)
}
