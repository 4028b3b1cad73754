//! The colour of each node's value over time. A value has its own colour while it conflicts with others.
//!
//! A counter's colours follow its adds, because the trace index records whose sum each node holds. Under Raft with clocks, and in
//! runs without a counter, colours are inferred from the messages and the partitions.

use std::collections::BTreeMap;

use netsplit_sim::base::{NodeId, NodeSet, OpId, RecordId, SimTime};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::{Command, Outcome};

use super::{ConnectivityPeriod, TimelineInput};
use crate::facts::{Hue, SeenBy};
use crate::stage::{WriteColours, client_hue};
use crate::trace::index::{
    HintEvent, KeyEventKind, LeadershipRole, MessageKind, MessageOutcome, MessageSpan, OperationSpan, QuorumRound,
    ReplicaEvent, RoundKind, TracePoint,
};

/// The colour of a node's strand (its line along the timeline) from one time onwards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ColourStop {
    pub from: SimTime,
    pub hue: Hue,
    /// Whether the node knows that the value is committed, or has no such notion. Otherwise the strand is dashed.
    pub is_acknowledged: bool,
}

/// The colours of the nodes' strands (their lines along the timeline), and of the writes that caused them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StrandColours {
    nodes: Vec<Vec<ColourStop>>,
    writes: BTreeMap<OpId, Hue>,
}

/// Only this many recent periods are coloured, because a flapping link causes hundreds.
const MAX_PERIODS: usize = 10;

/// How many of the messages that follow a write are searched for those that replicate it.
const MESSAGES_SEARCHED: usize = 400;

/// How many of a period's latest writes are followed to each node even if they keep the strands' colour.
const WRITES_FOLLOWED: usize = 12;

impl StrandColours {
    /// Colours each node's strand by the writes that it stored in the `periods`. Only the observer sees colours.
    #[must_use]
    pub fn compute(input: &TimelineInput<'_>, periods: &[ConnectivityPeriod]) -> Self {
        let (nodes, _) = input.trace_index.participants();
        let neutral = ColourStop { from: SimTime::ZERO, hue: Hue::Neutral, is_acknowledged: true };
        let mut colours = Self { nodes: vec![vec![neutral]; usize::from(nodes)], writes: BTreeMap::new() };
        if let Some(changes) = input.trace_index.value_changes() {
            for change in changes.iter().filter(|it| it.at <= input.end_time && input.seen_by == SeenBy::Observer) {
                colours.paint(
                    change.node,
                    change.at,
                    change.client.map(client_hue).unwrap_or_default(),
                    change.is_committed,
                );
            }
            // What the nodes will hold after the end of the run so far is not known.
            NodeSet::first(nodes).iter().for_each(|node| colours.paint(node, input.end_time, Hue::Neutral, true));
            return colours;
        }
        // The last write that each side of the previous period acknowledged.
        let mut rivals = Vec::new();
        for at in
            (periods.len().saturating_sub(MAX_PERIODS)..periods.len()).filter(|_| input.seen_by == SeenBy::Observer)
        {
            let (period, end) = (&periods[at], periods.get(at + 1).map_or(input.record_count, |next| next.record.0));
            let before = periods[..at].last().filter(|it| it.is_partitioned() || !period.is_partitioned());
            let reconcile =
                |group: &NodeSet| colours.reconcile(input, (before?, *group), &rivals, (period.record, end));
            let winners: Vec<Option<OpId>> = period.groups.iter().map(reconcile).collect();
            let acknowledged = colours.colour_writes(input, period, end);
            let latest = |(new, old): (Option<OpId>, Option<OpId>)| new.or(old.filter(|_| period.is_partitioned()));
            rivals = acknowledged.into_iter().zip(winners).map(latest).collect();
        }
        if input.has_counter && input.seen_by == SeenBy::Observer {
            colours.follow_stored_sums(input);
        }
        if input.seen_by == SeenBy::Observer {
            colours.clear_at_losses(input);
        }
        // What the nodes will hold after the end of the run so far is not known.
        NodeSet::first(nodes).iter().for_each(|node| colours.paint(node, input.end_time, Hue::Neutral, true));
        colours.nodes.iter_mut().for_each(|strand| strand.dedup_by_key(|stop| (stop.hue, stop.is_acknowledged)));
        colours
    }

    /// Gives the solid parts of a counter's strands the colour of the add whose sum the node held, where that is known.
    fn follow_stored_sums(&mut self, input: &TimelineInput<'_>) {
        let (index, all) = (input.trace_index, input.trace_index.stored_sums());
        let sums = &all[..all.partition_point(|sum| input.is_visible(&sum.when))];
        let hue = |op: OpId| match self.writes.get(&op)? {
            _ if index.leadership_spans().is_empty() => Some(client_hue(index.operation(op)?.client)),
            hue => Some(*hue),
        };
        for (slot, strand) in self.nodes.iter_mut().enumerate().filter(|_| !sums.is_empty()) {
            let (mut own, mut held) = (sums.iter().filter(|sum| sum.node.slot() == slot).peekable(), Hue::Neutral);
            let stops = std::mem::take(strand);
            for (at, stop) in stops.iter().enumerate() {
                strand.push(if stop.is_acknowledged { ColourStop { hue: held, ..*stop } } else { *stop });
                while let Some(sum) = own.next_if(|sum| stops.get(at + 1).is_none_or(|next| sum.when.at <= next.from)) {
                    held = sum.add.and_then(hue).unwrap_or_default();
                    strand.extend(stop.is_acknowledged.then_some(ColourStop { from: sum.when.at, hue: held, ..*stop }));
                }
            }
        }
    }

    /// Ends a strand's colour where its node loses its disk, or drops the hint of a write that is lost with it.
    fn clear_at_losses(&mut self, input: &TimelineInput<'_>) {
        let is_lost = |key: &Key| {
            let mut bad = input.bad_responses.iter().filter_map(|op| input.trace_index.operation(*op));
            !input.has_counter && bad.any(|it| it.operation.key == *key && !it.operation.update.is_read())
        };
        for event in input.trace_index.key_events().iter().take_while(|event| input.is_visible(&event.when)) {
            let node = match &event.kind {
                KeyEventKind::Command(Command::Wipe(node)) => node,
                KeyEventKind::Replica(ReplicaEvent::Hint { node, key, kind: HintEvent::Expired, .. })
                    if is_lost(key) =>
                {
                    node
                }
                _ => continue,
            };
            let (strand, from) = (&mut self.nodes[node.slot()], event.when.at);
            let stop = ColourStop { from, hue: Hue::Neutral, is_acknowledged: true };
            strand.insert(strand.partition_point(|it| it.from <= from), stop);
        }
    }

    /// Gives a node's strand a colour from one time on, in place of any later one.
    fn paint(&mut self, node: NodeId, from: SimTime, hue: Hue, is_acknowledged: bool) {
        let strand = &mut self.nodes[node.slot()];
        strand.truncate(strand.partition_point(|stop| stop.from <= from));
        strand.push(ColourStop { from, hue, is_acknowledged });
    }

    /// Colours the writes made in a `period` that lasts until the record `end`, as the stage does. Returns the last
    /// write that each side acknowledged.
    fn colour_writes(&mut self, input: &TimelineInput<'_>, period: &ConnectivityPeriod, end: u64) -> Vec<Option<OpId>> {
        let all = input.trace_index.operations();
        let has_counter = input.window_at.is_some();
        let stage = WriteColours::compute(input.trace_index, input.initial_data, end, has_counter);
        let is_by_client = has_counter && period.is_partitioned();
        let (earlier, later) = all.split_at(all.partition_point(|op_span| op_span.record < period.record));
        // A write that was under way when the partition began may have reached only one side.
        let is_caught = |it: &&OperationSpan| {
            let is_open = it.ended.as_ref().is_none_or(|(point, _)| point.record > period.record);
            let is_stuck =
                || log_entry(input, it, end).is_some_and(|(round, _)| quorum_reached(input, round).is_none());
            period.is_partitioned() && is_open && (stage.hue_of(it.op) != Hue::Neutral || has_counter && is_stuck())
        };
        let caught = earlier[earlier.len().saturating_sub(WRITES_FOLLOWED)..].iter().filter(is_caught);
        let made = caught.chain(later.iter().take_while(|op_span| op_span.record.0 < end));
        let mut writes: Vec<(usize, &OperationSpan, Option<SimTime>)> = Vec::new();
        for op_span in made.filter(|it| !it.operation.update.is_read() && it.operation.update.lock().is_none()) {
            let acked_at = match op_span.ended.as_ref().filter(|(point, _)| input.is_visible(point)) {
                Some((point, Outcome::Ok { swapped: true, .. })) => Some(point.at),
                Some((_, Outcome::Failed(_) | Outcome::Ok { .. })) => continue,
                Some((_, Outcome::Unknown)) | None => None,
            };
            let node = input.trace_index.last_reachable_contact(op_span, end);
            let side = node.and_then(|node| period.groups.iter().position(|group| group.contains(node)));
            writes.extend(side.map(|side| (side, op_span, acked_at)));
        }
        // Under LWW, a replica keeps the latest timestamp, in whatever order the writes were made.
        netsplit_sim::base::sort_by_key(&mut writes, |write| write_order(input, write.1));
        // The stage forgets old writes, so in a partition all writes of a side take the colour of its last one.
        let last_of = |side: usize| writes.iter().rfind(|write| write.0 == side).map(|write| write.1.op);
        let lasts: Vec<Option<OpId>> = (0..period.groups.len()).map(last_of).collect();
        let (mut acked, mut painted) = (vec![None; lasts.len()], vec![None; lasts.len()]);
        for (at, &(side, op_span, acked_at)) in writes.iter().enumerate() {
            let hue = stage.hue_of(lasts[side].filter(|_| period.is_partitioned()).unwrap_or(op_span.op));
            let hue = if is_by_client { client_hue(op_span.client) } else { hue };
            // On a map, the latest write has a colour, which shows how far each replica lags.
            let is_last = at + 1 == writes.len() && end == input.record_count;
            let open_hue = if hue == Hue::Neutral && is_last { client_hue(op_span.client) } else { hue };
            let hue = if input.trace_index.sites_at(op_span.record).is_empty() { hue } else { open_hue };
            if hue != Hue::Neutral {
                self.writes.insert(op_span.op, hue);
            }
            acked[side] = acked_at.map(|_| op_span.op).or(acked[side]);
            let is_same = painted[side].replace((hue, acked_at.is_some())) == Some((hue, acked_at.is_some()));
            // Automatic traffic on a healthy cluster would fill the strands with dashes.
            let is_notable = hue != Hue::Neutral || op_span.is_scheduled;
            if is_notable && (!is_same || at + WRITES_FOLLOWED >= writes.len()) {
                // A write that is in flight when a partition heals still reaches its side, and keeps its colour.
                let until = if period.is_partitioned() { input.record_count } else { end };
                let entry = log_entry(input, op_span, end).or_else(|| log_entry(input, op_span, until));
                self.follow_write(input, (op_span, entry), (period.groups[side], until), [open_hue, hue]);
                // A leader on another side may hold it too, from a follower that forwarded it or from before a retry.
                for entry in log_entries(input, op_span, end) {
                    let holders = period.groups.iter().find(|group| group.contains(entry.0.node));
                    if let Some(holders) = holders.filter(|group| **group != period.groups[side]) {
                        self.follow_write(input, (op_span, Some(entry)), (*holders, end), [open_hue, hue]);
                    }
                }
            } else if let Some(from) = acked_at.filter(|_| !is_same) {
                period.groups[side].iter().for_each(|node| self.paint(node, from, hue, true));
            }
        }
        // An add that is retried on another side takes that side's colour.
        for (op, hue) in self.writes.iter_mut().filter(|_| has_counter && end == input.record_count) {
            *hue = Some(stage.hue_of(*op)).filter(|it| *it != Hue::Neutral).unwrap_or(*hue);
        }
        acked
    }

    /// Colours the strands of the `nodes` that store a write before the record `end`: dashed in `open_hue` until each
    /// knows that it is committed, and then solid in `hue`.
    fn follow_write(
        &mut self,
        input: &TimelineInput<'_>,
        (write, entry): (&OperationSpan, Option<(&QuorumRound, u64)>),
        (nodes, end): (NodeSet, u64),
        [open_hue, hue]: [Hue; 2],
    ) {
        for node in nodes.iter() {
            let own = entry.filter(|(round, _)| round.node == node).map(|(round, _)| round.from.at);
            let Some(from) = own.or_else(|| stored_at(input, write, node, end)) else { continue };
            // An asynchronous primary sends only what it has committed, and leaderless replicas have no commit.
            let is_sent_committed = |round: &QuorumRound| input.trace_index.is_primary_backup() && round.needed == 1;
            let Some(entry) = entry.filter(|(round, _)| own.is_some() || !is_sent_committed(round)) else {
                self.paint(node, from, hue, true);
                continue;
            };
            self.paint(node, from, open_hue, false);
            if let Some(known) = known_committed(input, entry, node) {
                self.paint(node, known.at.max(from), if known.record.0 < end { hue } else { Hue::Neutral }, true);
            } else if let Some(at) = settled_by_successor(input, entry, (node, from)) {
                self.paint(node, at, Hue::Neutral, true);
            }
        }
    }

    /// Colours the strands of a `group` in which sides of the `partition` have joined, between two records. A node keeps
    /// its colour until data from another side reaches it. It then takes the colour of the only one of the `rivals` that
    /// survives, which is returned, or else none.
    fn reconcile(
        &mut self,
        input: &TimelineInput<'_>,
        (partition, group): (&ConnectivityPeriod, NodeSet),
        rivals: &[Option<OpId>],
        (from, end): (RecordId, u64),
    ) -> Option<OpId> {
        let is_lost = |op: OpId| {
            let mut merges = input.trace_index.merges().iter().take_while(|merge| merge.when.record.0 < end);
            let losses = input.trace_index.losses().iter().filter(|loss| loss.when.record.0 < end);
            let mut dropped = losses.flat_map(|loss| loss.entries.iter()).filter_map(|lost| lost.entry.request);
            merges.any(|merge| merge.undoes.contains(&op)) || dropped.any(|request| request.op == op)
        };
        let has_joined = |side: &NodeSet| !side.intersection(group).is_empty();
        let sides = rivals.iter().zip(&partition.groups).filter(|(_, side)| has_joined(side));
        let mut survivors = sides.filter(|(op, _)| op.is_some_and(|op| !is_lost(op)));
        let (winner, mut settled) = match (survivors.next(), survivors.next()) {
            (Some((op, side)), None) => (*op, side.intersection(group)),
            _ => (None, NodeSet::EMPTY),
        };
        if partition.is_partitioned() && partition.groups.iter().any(|side| group.difference(*side).is_empty()) {
            return winner;
        }
        let hue = winner.map_or(Hue::Neutral, |op| self.hue_of_write(op));
        let has_colour = |node: &NodeId| self.stops_of(*node).last().is_some_and(|stop| stop.hue != Hue::Neutral);
        let coloured: NodeSet = group.iter().filter(has_colour).collect();
        // Replicas spread a write that timed out too. If no other side has a write, nothing comes back to end its colour.
        let is_one_way = hue == Hue::Neutral
            && !input.has_counter
            && input.trace_index.leadership_spans().is_empty()
            && partition.groups.contains(&coloured);
        let within = replication(input, from, end).filter(|(from, to, _)| group.contains(*from) && group.contains(*to));
        for (sender, receiver, message) in within {
            let is_other_side = !partition.groups.iter().any(|side| side.contains(sender) && side.contains(receiver));
            let is_news = settled.contains(sender) && !is_from_old_primary(input, message)
                || (is_other_side && hue == Hue::Neutral);
            if let Some(at) = arrival(message, end).filter(|_| is_news && !settled.contains(receiver)) {
                settled.insert(receiver);
                self.paint(receiver, at, hue, true);
                if is_one_way && settled == group.difference(coloured) {
                    coloured.iter().for_each(|node| self.paint(node, at, hue, true));
                    break;
                }
            }
            if settled == group {
                break;
            }
        }
        winner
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
}

/// A write's place among the others: its LWW timestamp if it is an add that has one, and otherwise when it was sent.
fn write_order(input: &TimelineInput<'_>, write: &OperationSpan) -> (i64, Option<NodeId>) {
    let all = input.trace_index.applied_adds();
    let later = all[all.partition_point(|add| add.when.record < write.record)..].iter().take(WRITES_FOLLOWED);
    let own = later.filter(|add| input.is_visible(&add.when)).find(|add| add.op == write.op);
    own.and_then(|add| add.result().1).map_or((write.invoked_at.0 as i64, None), |it| (it.wall.0, Some(it.writer)))
}

/// The messages that carry data from one node to another, sent between two records, with their sender and receiver.
fn replication<'a>(
    input: &TimelineInput<'a>,
    from: RecordId,
    end: u64,
) -> impl Iterator<Item = (NodeId, NodeId, &'a MessageSpan)> {
    let all = input.trace_index.messages();
    let sent = all[all.partition_point(|it| it.message < from)..].iter().take_while(move |it| it.message.0 < end);
    let data = sent.filter(|it| matches!(it.kind, MessageKind::Append | MessageKind::Version | MessageKind::Snapshot));
    data.filter_map(|it| Some((it.from.node()?, it.to.node()?, it)))
}

/// Whether a primary sent a message after another had taken over. No replica accepts its data then.
fn is_from_old_primary(input: &TimelineInput<'_>, message: &MessageSpan) -> bool {
    let earlier = input.trace_index.leadership_spans().iter().filter(|it| it.from.record < message.message);
    let newest = || earlier.filter(|it| it.role == LeadershipRole::Leader).max_by_key(|it| it.term);
    input.trace_index.is_primary_backup() && newest().is_some_and(|it| Some(it.node) != message.from.node())
}

/// When a message was delivered, if that was before the record `end`.
fn arrival(message: &MessageSpan, end: u64) -> Option<SimTime> {
    message.end.filter(|it| it.how == MessageOutcome::Delivered && it.record.0 < end).map(|it| it.at)
}

/// When a node received a write from another node, or first sent it on, if that was before the record `end`.
fn stored_at(input: &TimelineInput<'_>, write: &OperationSpan, node: NodeId, end: u64) -> Option<SimTime> {
    let carriers = replication(input, write.record, end).take(MESSAGES_SEARCHED);
    carriers.filter(|(.., it)| it.carried_write == Some(write.op)).find_map(|(sender, receiver, it)| {
        match sender == node {
            true => Some(it.sent_at),
            false => arrival(it, end).filter(|_| receiver == node && !is_rejected(input, it)),
        }
    })
}

/// Whether a message's receiver has rejected it, as a follower does with entries that don't follow on from its log.
fn is_rejected(input: &TimelineInput<'_>, message: &MessageSpan) -> bool {
    let (all, Some(end)) = (input.trace_index.messages(), message.end) else { return false };
    let later = all[all.partition_point(|it| it.message < end.record)..].iter().take(MESSAGES_SEARCHED);
    let is_reply = |it: &MessageSpan| it.kind.is_reply() || it.is_rejection && it.cause == Some(end.record);
    let mut replies = later.filter(|it| (it.from, it.to) == (message.to, message.from) && is_reply(it));
    replies.next().is_some_and(|reply| reply.is_rejection)
}

/// The rounds in which a leader or primary replicated a write before the record `end`, each with the index of its entry.
fn log_entries<'a>(
    input: &TimelineInput<'a>,
    write: &OperationSpan,
    end: u64,
) -> impl Iterator<Item = (&'a QuorumRound, u64)> + use<'a> {
    let (rounds, op) = (input.trace_index.rounds(), write.op);
    let later = rounds[rounds.partition_point(|round| round.from.record < write.record)..].iter();
    later.take_while(move |round| round.from.record.0 < end).filter_map(move |round| match round.kind {
        RoundKind::Entry(index) if round.request.op == op => Some((round, index)),
        _ => None,
    })
}

/// The first of a write's `log_entries` that reached its quorum, or else the first.
fn log_entry<'a>(input: &TimelineInput<'a>, write: &OperationSpan, end: u64) -> Option<(&'a QuorumRound, u64)> {
    log_entries(input, write, end).min_by_key(|(round, _)| quorum_reached(input, round).is_none())
}

/// When a round reached its quorum, if that may be shown.
fn quorum_reached(input: &TimelineInput<'_>, round: &QuorumRound) -> Option<TracePoint> {
    round.end.filter(|(when, is_reached)| *is_reached && input.is_visible(when)).map(|(when, _)| when)
}

/// When a node learned that a round's entry is committed.
fn known_committed(input: &TimelineInput<'_>, (round, index): (&QuorumRound, u64), node: NodeId) -> Option<TracePoint> {
    let (first, all) = (quorum_reached(input, round)?, input.trace_index.commit_indexes());
    if node == round.node {
        return Some(first);
    }
    let known = if input.trace_index.is_primary_backup() {
        next_word_from(input, (round.node, first), node)
    } else {
        // A follower that applies entries too early is right only once the leader has committed them.
        let mut later = all[all.partition_point(|(when, ..)| *when < round.from)..].iter();
        later.find(|it| it.1 == node && it.2 >= index).map(|it| it.0.max(first))
    };
    known.filter(|when| input.is_visible(when))
}

/// When a node, which has stored a round's entry since a time, dropped it or heard that its index is committed. This is how
/// an entry ends whose own leader never committed it.
fn settled_by_successor(
    input: &TimelineInput<'_>,
    (round, index): (&QuorumRound, u64),
    (node, stored): (NodeId, SimTime),
) -> Option<SimTime> {
    let (all, losses) = (input.trace_index.commit_indexes(), input.trace_index.losses());
    let mut later = all[all.partition_point(|(when, ..)| *when < round.from)..].iter();
    let committed = later.find(|it| it.1 == node && it.2 >= index).map(|it| it.0);
    let mut own = losses.iter().filter(|loss| loss.node == node && loss.when > round.from);
    let dropped = own.find(|loss| loss.entries.iter().any(|it| it.entry.index == index)).map(|loss| loss.when);
    committed.into_iter().chain(dropped).filter(|when| input.is_visible(when)).min().map(|when| when.at.max(stored))
}

/// When a backup first heard from its primary after a commit. Backups leave no record of the commit index that every
/// such message carries.
fn next_word_from(
    input: &TimelineInput<'_>,
    (primary, commit): (NodeId, TracePoint),
    backup: NodeId,
) -> Option<TracePoint> {
    let all = input.trace_index.messages();
    let sent = all[all.partition_point(|it| it.message < commit.record)..].iter();
    let own = sent.filter(|it| (it.from, it.to) == (primary.into(), backup.into()));
    let mut ends =
        own.filter(|it| matches!(it.kind, MessageKind::Append | MessageKind::Heartbeat)).filter_map(|it| it.end);
    ends.find(|end| end.how == MessageOutcome::Delivered).map(|end| TracePoint { record: end.record, at: end.at })
}
