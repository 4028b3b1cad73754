//! What each server holds over time, as colours: a value has one of its own while others compete with it.

use std::collections::BTreeMap;

use netsplit_sim::base::{NodeId, NodeSet, OpId, SimTime};
use netsplit_sim::sim::Outcome;

use super::{Grouping, Sight};
use crate::stage::{Hue, Rivals};

/// The colour of a strand from a moment on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tint {
    pub from: SimTime,
    pub hue: Hue,
    /// Whether the value is confirmed. Otherwise the strand is dashed.
    pub is_firm: bool,
}

/// The colours of all strands, and of the writes that brought them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tints {
    nodes: Vec<Vec<Tint>>,
    writes: BTreeMap<OpId, Hue>,
}

/// Only the latest cuts have colours: a flapping link has hundreds.
const CUTS: usize = 8;

impl Tints {
    #[must_use]
    pub fn of(sight: &Sight<'_>, groupings: &[Grouping]) -> Self {
        let (nodes, _) = sight.chronicle.cast();
        let calm = Tint { from: SimTime::ZERO, hue: Hue::Calm, is_firm: true };
        let mut tints = Self { nodes: vec![vec![calm]; usize::from(nodes)], writes: BTreeMap::new() };
        let cuts = (0..groupings.len()).filter(|at| groupings[*at].is_parted()).rev().take(CUTS);
        // Only an observer sees what competes: for others, the network is never cut.
        for at in cuts.collect::<Vec<usize>>().into_iter().rev() {
            let next = groupings.get(at + 1);
            tints.read(sight, &groupings[at], next);
            for strand in &mut tints.nodes {
                let is_coloured = strand.last().is_some_and(|last| last.hue != Hue::Calm);
                strand.extend(next.filter(|_| is_coloured).map(|next| Tint { from: next.from, ..calm }));
            }
        }
        tints
    }

    /// What each group takes while the network is cut. It has the colour that its last change has on the stage.
    fn read(&mut self, sight: &Sight<'_>, grouping: &Grouping, next: Option<&Grouping>) {
        let end = next.map_or(sight.known, |next| next.record.0);
        let all = sight.chronicle.operations();
        let asked = &all[all.partition_point(|bar| bar.record < grouping.record)..];
        let mut changes: Vec<(usize, NodeId, OpId, SimTime, bool)> = Vec::new();
        for bar in asked
            .iter()
            .take_while(|bar| bar.record.0 < end)
            .filter(|bar| !bar.operation.update.is_read() && bar.operation.update.lock().is_none())
        {
            let Some(node) = sight.chronicle.taken_by(bar, end) else { continue };
            let (from, is_firm) = match bar.ended.as_ref().filter(|(stamp, _)| stamp.record.0 < end) {
                Some((stamp, Outcome::Ok { swapped: true, .. })) => (stamp.at, true),
                Some((_, Outcome::Failed(_) | Outcome::Ok { .. })) => continue,
                Some((_, Outcome::Unknown)) | None => (bar.invoked_at, false),
            };
            let group = grouping.groups.iter().position(|group| group.contains(node));
            changes.extend(group.map(|group| (group, node, bar.op, from, is_firm)));
        }
        let rivals = Rivals::of(sight.chronicle, sight.data, end);
        let hue = |group: usize| {
            changes.iter().rfind(|change| change.0 == group).map_or(Hue::Calm, |(_, _, op, ..)| rivals.hue_of(*op))
        };
        let hues: Vec<Hue> = (0..grouping.groups.len()).map(hue).collect();
        for (group, node, op, from, is_firm) in changes {
            let hue = hues[group];
            self.writes.insert(op, hue);
            // What is not confirmed is on the server that took it.
            let holders = if is_firm { grouping.groups[group] } else { NodeSet::EMPTY.with(node) };
            for holder in holders.iter() {
                let strand = &mut self.nodes[holder.slot()];
                if strand.last().is_none_or(|last| (last.hue, last.is_firm) != (hue, is_firm)) {
                    strand.push(Tint { from, hue, is_firm });
                }
            }
        }
    }

    /// The colours of a server's strand, in order.
    #[must_use]
    pub fn node(&self, node: NodeId) -> &[Tint] {
        self.nodes.get(node.slot()).map_or(&[], |strand| strand)
    }

    /// The colour of what a write brought.
    #[must_use]
    pub fn write(&self, op: OpId) -> Hue {
        self.writes.get(&op).copied().unwrap_or_default()
    }

    /// Whether the servers hold several values in the end.
    #[must_use]
    pub fn compete(&self) -> bool {
        let mut last = self.nodes.iter().filter_map(|strand| strand.last()).map(|tint| tint.hue);
        last.next().is_some_and(|first| last.any(|other| other != first))
    }
}
