//! The colour of each node's value over time. A value has its own colour while it conflicts with others.

use std::collections::BTreeMap;

use netsplit_sim::base::{NodeId, NodeSet, OpId, SimTime};
use netsplit_sim::sim::Outcome;

use super::{ConnectivityPeriod, TimelineInput};
use crate::stage::{Hue, WriteColours};

/// The colour of a node's strand (its line along the timeline) from one time onwards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ColourStop {
    pub from: SimTime,
    pub hue: Hue,
    /// Whether the value is acknowledged. Otherwise the strand is dashed.
    pub is_acknowledged: bool,
}

/// The colours of the nodes' strands (their lines along the timeline), and of the writes that caused them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StrandColours {
    nodes: Vec<Vec<ColourStop>>,
    writes: BTreeMap<OpId, Hue>,
}

/// Only this many recent partitions are coloured, because a flapping link causes hundreds.
const MAX_PARTITIONS: usize = 8;

impl StrandColours {
    /// Colours each node's timeline line by the writes that its side accepted in the partitioned `periods`.
    #[must_use]
    pub fn compute(input: &TimelineInput<'_>, periods: &[ConnectivityPeriod]) -> Self {
        let (nodes, _) = input.trace_index.participants();
        let neutral = ColourStop { from: SimTime::ZERO, hue: Hue::Neutral, is_acknowledged: true };
        let mut colours = Self { nodes: vec![vec![neutral]; usize::from(nodes)], writes: BTreeMap::new() };
        let partitions = (0..periods.len()).filter(|at| periods[*at].is_partitioned()).rev().take(MAX_PARTITIONS);
        // Only the observer sees conflicts. From other viewpoints, the network is never partitioned.
        for at in partitions.collect::<Vec<usize>>().into_iter().rev() {
            let next = periods.get(at + 1);
            colours.colour_partition(input, &periods[at], next);
            for strand in &mut colours.nodes {
                let is_coloured = strand.last().is_some_and(|last| last.hue != Hue::Neutral);
                strand.extend(next.filter(|_| is_coloured).map(|next| ColourStop { from: next.from, ..neutral }));
            }
        }
        colours
    }

    /// Colours the writes that each side accepts during the partition `period`, which lasts until `next`, in the colour
    /// that the cluster diagram gives that side's last write.
    fn colour_partition(
        &mut self,
        input: &TimelineInput<'_>,
        period: &ConnectivityPeriod,
        next: Option<&ConnectivityPeriod>,
    ) {
        let end = next.map_or(input.record_count, |next| next.record.0);
        let all = input.trace_index.operations();
        let asked = &all[all.partition_point(|op_span| op_span.record < period.record)..];
        let mut writes: Vec<(usize, NodeId, OpId, SimTime, bool)> = Vec::new();
        for op_span in asked
            .iter()
            .take_while(|op_span| op_span.record.0 < end)
            .filter(|op_span| !op_span.operation.update.is_read() && op_span.operation.update.lock().is_none())
        {
            let Some(node) = input.trace_index.last_reachable_contact(op_span, end) else { continue };
            let (from, is_acked) = match op_span.ended.as_ref().filter(|(point, _)| point.record.0 < end) {
                Some((point, Outcome::Ok { swapped: true, .. })) => (point.at, true),
                Some((_, Outcome::Failed(_) | Outcome::Ok { .. })) => continue,
                Some((_, Outcome::Unknown)) | None => (op_span.invoked_at, false),
            };
            let group = period.groups.iter().position(|group| group.contains(node));
            writes.extend(group.map(|group| (group, node, op_span.op, from, is_acked)));
        }
        let write_colours = WriteColours::compute(input.trace_index, input.initial_data, end);
        let hue = |group: usize| {
            writes
                .iter()
                .rfind(|change| change.0 == group)
                .map_or(Hue::Neutral, |(_, _, op, ..)| write_colours.hue_of(*op))
        };
        let hues: Vec<Hue> = (0..period.groups.len()).map(hue).collect();
        for (group, node, op, from, is_acked) in writes {
            let hue = hues[group];
            self.writes.insert(op, hue);
            // An unacknowledged write is only shown on the node that accepted it.
            let holders = if is_acked { period.groups[group] } else { NodeSet::EMPTY.with(node) };
            for holder in holders.iter() {
                let strand = &mut self.nodes[holder.slot()];
                if strand.last().is_none_or(|last| (last.hue, last.is_acknowledged) != (hue, is_acked)) {
                    strand.push(ColourStop { from, hue, is_acknowledged: is_acked });
                }
            }
        }
    }

    /// The colour changes along a node's timeline line, in order.
    #[must_use]
    pub fn stops_of(&self, node: NodeId) -> &[ColourStop] {
        self.nodes.get(node.slot()).map_or(&[], |strand| strand)
    }

    /// The colour of a write's value.
    #[must_use]
    pub fn hue_of_write(&self, op: OpId) -> Hue {
        self.writes.get(&op).copied().unwrap_or_default()
    }

    /// Whether the nodes end up holding conflicting values.
    #[must_use]
    pub fn ends_in_conflict(&self) -> bool {
        let mut last = self.nodes.iter().filter_map(|strand| strand.last()).map(|tint| tint.hue);
        last.next().is_some_and(|first| last.any(|other| other != first))
    }
}
