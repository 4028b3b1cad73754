//! What an add to the shared counter does at a node: it waits on the rim until the node knows that it is committed, sinks in, and
//! changes the number.

use netsplit_sim::base::{Endpoint, NodeId, OpId, SimTime};

use super::{Scene, ease_out, smooth};
use crate::facts::{Hue, SeenBy};
use crate::stage::NodeFrame;
use crate::stage::held_sums::hidden_adds;
use crate::text::values::short_operation;
use crate::trace::index::{ArrivalEffect, MessageKind, MessageOutcome, MessageSpan};

/// How long new digits take to roll in, in seconds.
const ROLL: f32 = 0.3;
/// How long a disc keeps the colour of the add that has changed it, and how long that then takes to fade.
const FLASH: (f32, f32) = (0.7, 0.9);
/// How long a committed add takes to sink into the disc.
const SINK: f32 = 0.26;

/// How many messages after a request are searched for the one that brought it to a node.
const MESSAGES_SEARCHED: usize = 512;
/// How many of the latest changes of sums are considered.
const CHANGES_SEARCHED: usize = 32;

/// Adds that a node has stored, and doesn't know to be committed. They are one token on its rim.
#[derive(Clone, Debug, PartialEq)]
pub struct WaitingEntry {
    pub node: NodeId,
    /// Where they came from. They stay on that side of the disc.
    pub from: Option<Endpoint>,
    pub text: String,
    pub hue: Hue,
    /// How far they have sunk into the disc after their commit, from 0 to 1. `None` while they wait.
    pub sunk: Option<f32>,
}

/// A number that an add has just changed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ChangedValue {
    pub node: NodeId,
    /// The colour of the add's client.
    pub hue: Hue,
    /// How far the new digits have rolled in, from 0 to 1.
    pub rolled: f32,
    /// How much of that colour the disc has, from 0 to 1.
    pub flash: f32,
}

/// The latest change of the sum that a node shows.
#[derive(Clone, Copy)]
struct Change {
    node: NodeId,
    at: SimTime,
    add: OpId,
}

pub(super) fn waiting_entries(scene: &Scene<'_>) -> Vec<WaitingEntry> {
    let waiting = |node: &NodeFrame| {
        let pending = node.disc.pending.clone()?;
        let from = scene.arrival(pending.latest, node.id).map(|(from, _)| from);
        Some(WaitingEntry { node: node.id, from, text: pending.text, hue: pending.hue, sunk: None })
    };
    let sinking = |Change { node, at, add }: Change| {
        let share = Some(scene.effect_age(at) / SINK).filter(|share| *share < 1.0)?;
        let (from, _) = scene.arrival(add, node).filter(|(_, arrived)| *arrived < at)?;
        let text = short_operation(&scene.playback.trace_index().operation(add)?.operation);
        Some(WaitingEntry { node, from: Some(from), text, hue: scene.request_hue(add)?, sunk: Some(share) })
    };
    let has_log = !scene.playback.session().scenario().system.capabilities().merges_writes();
    let sinking = scene.latest_changes().into_iter().filter(|_| has_log).filter_map(sinking);
    sinking.chain(scene.frame.nodes.iter().filter_map(waiting)).collect()
}

pub(super) fn changed_values(scene: &Scene<'_>) -> Vec<ChangedValue> {
    let changed = |change: Change| {
        let age = Some(scene.effect_age(change.at)).filter(|age| *age < FLASH.0 + FLASH.1)?;
        let rolled = ease_out(age / ROLL);
        // A disc that has a colour already says something with it, and on a map grey means an old value.
        let is_plain = scene.frame.node(change.node)?.disc.hue == Hue::Neutral && scene.frame.map.is_none();
        let flash = if is_plain { rolled * (1.0 - smooth((age - FLASH.0) / FLASH.1)) } else { 0.0 };
        Some(ChangedValue { node: change.node, hue: scene.request_hue(change.add)?, rolled, flash })
    };
    scene.latest_changes().into_iter().filter_map(changed).collect()
}

impl Scene<'_> {
    /// The latest change of each node's sum, if an add has made it and the disc shows it.
    fn latest_changes(&self) -> Vec<Change> {
        if !self.frame.has_counter || self.seen_by != SeenBy::Observer || self.is_blurred() {
            return Vec::new();
        }
        let (all, seen) = (self.playback.trace_index().stored_sums(), self.playback.records_at_cursor());
        let before = &all[..all.partition_point(|change| change.when.record.0 < seen)];
        let latest = |node: &NodeFrame| {
            let stored = before.iter().rev().take(CHANGES_SEARCHED).find(|change| change.node == node.id)?;
            let applied = stored.add.map(|add| Change { node: node.id, at: stored.when.at, add });
            let change = self.commit_at_backup(node.id).or(applied)?;
            let is_pending = node.disc.pending.as_ref().is_some_and(|it| it.latest == change.add);
            let is_followed = self.playback.pace().followed().is_none_or(|op| op == change.add);
            (node.disc.items.len() == 1 && !is_pending && is_followed).then_some(change)
        };
        self.frame.nodes.iter().filter_map(latest).collect()
    }

    /// The latest add that a backup has heard to be committed. It has applied that earlier, but hasn't shown it.
    fn commit_at_backup(&self, node: NodeId) -> Option<Change> {
        hidden_adds(self.playback, node)?;
        let (all, seen) = (self.playback.trace_index().messages(), self.playback.records_at_cursor());
        let sent = all[..all.partition_point(|span| span.message.0 < seen)].iter().rev().take(MESSAGES_SEARCHED);
        let change = |span: &MessageSpan| {
            let ArrivalEffect::Commits(add) = span.effect else { return None };
            let end = span.dequeued.or(span.end).filter(|end| end.record.0 < seen)?;
            Some(Change { node, at: end.at, add })
        };
        sent.filter(|span| span.to == node.into()).find_map(change)
    }

    /// From where and when a write first reached a node.
    fn arrival(&self, op: OpId, node: NodeId) -> Option<(Endpoint, SimTime)> {
        let (index, seen) = (self.playback.trace_index(), self.playback.records_at_cursor());
        let invoked = index.operation(op)?.record;
        let later = &index.messages()[index.messages().partition_point(|span| span.message < invoked)..];
        let carriers = later.iter().take(MESSAGES_SEARCHED).filter(|it| it.serves == Some(op) && it.write_count > 0);
        let arrivals = carriers.filter(|span| span.to == node.into()).filter_map(|span| {
            let end = span.end.filter(|end| end.record.0 < seen && !matches!(end.how, MessageOutcome::Dropped(_)))?;
            Some((span.kind == MessageKind::Append, span.from, end.at))
        });
        // A follower may first forward a write, and only store it when the leader sends it back.
        arrivals.min_by_key(|(is_entry, _, at)| (!is_entry, *at)).map(|(_, from, at)| (from, at))
    }
}
