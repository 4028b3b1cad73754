//! Works out which writes conflict, and gives each a colour. Two writes conflict if neither had seen the other. During
//! a partition a new value is coloured immediately, since the other sides can't see it. This is a pure function of the
//! run up to a trace record.

use netsplit_sim::base::{ClientId, NodeId, NodeSet, OpId, RecordId, SimDuration, SimTime};
use netsplit_sim::protocol::{Element, Key, RegisterChange, Update, Value};
use netsplit_sim::sim::{Command, Outcome};

use crate::facts::Hue;
use crate::trace::index::{KeyEventKind, MessageOutcome, OperationSpan, TraceIndex, TracePoint};

/// How many recent writes are compared to find the concurrent ones, which get distinct colours.
const MAX_WRITES: usize = 64;

/// How many recent link or node failures and recoveries are considered when colouring concurrent writes. A flapping
/// link causes them constantly.
const MAX_NETWORK_CHANGES: usize = 64;

/// How many recent notable events are searched for edits to the collaborative text.
const EVENTS_SEARCHED: usize = 512;

/// After this long, a write is assumed to have reached every node that it can. Until then, its messages are traced.
const PROPAGATION_TIME: SimDuration = SimDuration::from_millis(250);

/// The colours for conflicting writes, in order of preference.
const CONFLICT_HUES: [Hue; 3] = [Hue::First, Hue::Second, Hue::Third];

/// The colour of a client's writes where nothing else decides it.
#[must_use]
pub fn client_hue(client: ClientId) -> Hue {
    CONFLICT_HUES.get(client.slot()).copied().unwrap_or(Hue::Overflow)
}

/// The recent writes, oldest first, with colours that distinguish those in conflict.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WriteColours {
    writes: Vec<ColouredWrite>,
}

/// A write or text edit, with how far it has spread and its colour.
#[derive(Clone, Debug, PartialEq, Eq)]
struct ColouredWrite {
    /// Where in the trace the write was issued.
    issued: TracePoint,
    /// The node that accepted it.
    node: NodeId,
    /// The client operation. `None` for typed text.
    op: Option<OpId>,
    client: Option<ClientId>,
    key: Key,
    /// The element that it added to or removed from a collection.
    element: Option<Element>,
    /// What the key holds after it.
    value: Option<Value>,
    /// Whether it adds to a number.
    is_increment: bool,
    /// The nodes that could have received it by now. Empty if it was rejected.
    reached_nodes: NodeSet,
    hue: Hue,
    /// Whether it was acknowledged. Typed text always counts as acknowledged.
    is_acknowledged: bool,
    /// Whether it may have taken effect and no acknowledged write has replaced it.
    is_live: bool,
    /// The record in which its client got an outcome, once it has one.
    ended: Option<RecordId>,
}

impl ColouredWrite {
    /// Whether a leader may put it after a write that began later and ended in this record, because it was delayed or retried.
    /// An add keeps the other write's effect, so the order doesn't matter.
    fn may_follow(&self, other_ended: Option<RecordId>) -> bool {
        self.op.is_some() && !self.is_increment && self.ended.is_none_or(|own| Some(own) > other_ended)
    }
}

/// When and at which node a write or text edit was issued.
struct WriteOrigin<'a> {
    issued: TracePoint,
    node: NodeId,
    key: &'a Key,
    /// The client operation. `None` for typed text.
    operation: Option<&'a OperationSpan>,
}

/// The network's connectivity between two changes.
struct Connectivity<'a> {
    trace_index: &'a TraceIndex,
    /// The groups of nodes that can reach each other.
    groups: Vec<NodeSet>,
    /// Whether the protocol has a leader, so that writes are totally ordered while there is no partition.
    has_leader: bool,
}

impl WriteColours {
    /// Finds and colours the concurrent writes within the first `record_count` trace records. `data` is the initial
    /// data. If the clients share a counter, an add that has a colour has that of its client.
    #[must_use]
    pub fn compute(trace_index: &TraceIndex, data: &[(Key, Value)], record_count: u64, has_counter: bool) -> Self {
        let mut conflicting = Self::default();
        let origins = recent_writes(trace_index, record_count);
        let Some(first) = origins.first().map(|origin| origin.issued) else { return conflicting };
        let mut network_changes = find_network_changes(trace_index, first, record_count).into_iter().peekable();
        let has_leader = !trace_index.leadership_spans().is_empty();
        let mut network = Connectivity { trace_index, groups: connected_groups(trace_index, first), has_leader };
        for origin in origins {
            while let Some(network_change) = network_changes.next_if(|network_change| *network_change <= origin.issued)
            {
                conflicting.apply_network_change(&mut network, network_change);
            }
            conflicting.propagate(&network, origin.issued);
            conflicting.add_write(&origin, &network, data, record_count);
        }
        network_changes.for_each(|network_change| conflicting.apply_network_change(&mut network, network_change));
        conflicting.propagate(&network, end_of_prefix(trace_index, record_count));
        for write in conflicting.writes.iter_mut().filter(|it| has_counter && it.hue != Hue::Neutral) {
            write.hue = write.client.map_or(write.hue, client_hue);
        }
        conflicting
    }

    /// The colour of an operation's write, as used on nodes, client cards, messages and the timeline.
    #[must_use]
    pub fn hue_of(&self, op: OpId) -> Hue {
        self.writes.iter().rev().find(|write| write.op == Some(op)).map_or(Hue::Neutral, |write| write.hue)
    }

    /// The colour of a value that every replica holds: that of its write, if it has won a conflict or outlived a
    /// partition and is still the latest.
    pub(super) fn hue_of_agreed_value(&self, key: &Key, value: &Value) -> Hue {
        let latest = self.writes_to(key).rfind(|write| write.is_acknowledged);
        latest.filter(|write| write.value.as_ref() == Some(value)).map_or(Hue::Neutral, |write| write.hue)
    }

    /// The latest write to a key that wasn't rejected, its client, and the value that it gives the key.
    pub(super) fn latest_write(&self, key: &Key) -> Option<(OpId, ClientId, &Value)> {
        let write = self.writes_to(key).rfind(|write| !write.reached_nodes.is_empty())?;
        Some((write.op?, write.client?, write.value.as_ref()?))
    }

    /// The latest write that gives a key this value.
    pub(super) fn write_of(&self, key: &Key, value: &Value) -> Option<OpId> {
        self.writes_to(key).rfind(|write| !write.reached_nodes.is_empty() && write.value.as_ref() == Some(value))?.op
    }

    /// The colour of a value that a node holds.
    pub(super) fn hue_of_held_value(&self, node: NodeId, key: &Key, value: &Value, data: &[(Key, Value)]) -> Hue {
        let could_have = || self.writes_to(key).filter(|write| write.reached_nodes.contains(node));
        let made_it = could_have().rfind(|write| write.op.is_none() || write.value.as_ref() == Some(value));
        // The result of an increment depends on the node that applies it, so fall back to the last acknowledged one.
        match made_it.or_else(|| could_have().rfind(|write| write.is_increment && write.is_acknowledged)) {
            Some(write) if write.is_live => write.hue,
            Some(_) => Hue::Stale,
            None => {
                let is_first = data.iter().any(|(first, held)| (first, held) == (key, value));
                let is_replaced = is_first && self.writes_to(key).any(|write| write.is_acknowledged);
                if is_replaced { Hue::Stale } else { Hue::Neutral }
            }
        }
    }

    /// Whether increments of a key from different sides of a partition are in conflict, so that equal sums may differ in origin.
    pub(super) fn has_rival_increments(&self, key: &Key) -> bool {
        let live = self.writes_to(key).filter(|write| write.is_increment && write.is_live);
        let mut hues = live.map(|write| write.hue).filter(|hue| *hue != Hue::Neutral);
        hues.next().is_some_and(|first| hues.any(|hue| hue != first))
    }

    /// The colour of a set element that only some nodes have.
    pub(super) fn hue_of_element(&self, key: &Key, element: &Element) -> Hue {
        let write = self.writes_to(key).rfind(|write| write.element.as_ref() == Some(element));
        write.map_or(Hue::Neutral, |write| write.hue)
    }

    /// The colour of what was typed at a node, on the stage and in the editors. `None` until some of it has conflicted.
    #[must_use]
    pub fn hue_typed_at(&self, key: &Key, node: NodeId) -> Option<Hue> {
        let own = self.writes_to(key).filter(|write| write.op.is_none() && write.node == node);
        own.map(|write| write.hue).rfind(|hue| *hue != Hue::Neutral)
    }

    /// The elements that were added to or removed from a collection, in order.
    pub(super) fn touched_elements(&self, key: &Key) -> impl Iterator<Item = &Element> {
        self.writes_to(key).filter_map(|write| write.element.as_ref())
    }

    fn writes_to(&self, key: &Key) -> impl DoubleEndedIterator<Item = &ColouredWrite> {
        self.writes.iter().filter(move |write| write.key == *key)
    }

    /// Updates connectivity and colours when links or nodes fail or recover.
    fn apply_network_change(&mut self, network: &mut Connectivity<'_>, when: TracePoint) {
        self.propagate(network, when);
        let was_whole = !network.is_partitioned();
        network.groups = connected_groups(network.trace_index, when);
        // Colour any write that some side can't receive.
        for at in 0..self.writes.len() {
            let write = &self.writes[at];
            if !network.is_partitioned() || !write.is_live || network.reached_every_side(write.reached_nodes) {
                continue;
            }
            // Later adds on its side inherit its colour, so it must not be that of a client on the other side.
            let heir = write.is_increment.then(|| network.client_beside(write, when)).flatten();
            if write.hue == Hue::Neutral || was_whole && heir.is_some_and(|heir| write.hue != client_hue(heir)) {
                let side = network.groups.iter().find(|group| write.is_increment && group.contains(write.node));
                let is_beside = |other: &ColouredWrite| side.is_some_and(|side| side.contains(other.node));
                let open =
                    |other: &usize| *other != at && self.writes[*other].is_live && !is_beside(&self.writes[*other]);
                let others: Vec<usize> = (0..self.writes.len()).filter(open).collect();
                self.writes[at].hue = self.unused_hue(&others, heir.or(write.client));
            }
        }
    }

    /// Updates which nodes each write could have reached by `until`.
    fn propagate(&mut self, network: &Connectivity<'_>, until: TracePoint) {
        for write in self.writes.iter_mut().filter(|write| !write.reached_nodes.is_empty()) {
            if until.at.since(write.issued.at) >= PROPAGATION_TIME {
                let met = network.groups.iter().filter(|group| !group.intersection(write.reached_nodes).is_empty());
                write.reached_nodes = met.fold(write.reached_nodes, |reach, group| reach.union(*group));
                continue;
            }
            let sent = network.trace_index.messages();
            let sent = &sent[sent.partition_point(|it| it.message < write.issued.record)..];
            for it in sent.iter().take_while(|it| it.message < until.record).filter(|it| it.is_foreground()) {
                let has_come =
                    it.end.is_some_and(|end| end.how == MessageOutcome::Delivered && end.record < until.record);
                if let (true, Some(from), Some(to)) = (has_come, it.from.node(), it.to.node())
                    && write.reached_nodes.contains(from)
                {
                    write.reached_nodes.insert(to);
                }
            }
        }
    }

    /// Adds a write, and colours it and any writes that it conflicts with.
    fn add_write(
        &mut self,
        origin: &WriteOrigin<'_>,
        network: &Connectivity<'_>,
        data: &[(Key, Value)],
        record_count: u64,
    ) {
        let WriteOrigin { issued: made, node, key, operation: op_span } = *origin;
        let end = op_span.and_then(|op_span| op_span.ended.as_ref()).filter(|(point, _)| point.record.0 < record_count);
        let is_acked = op_span.is_none() || matches!(end, Some((_, Outcome::Ok { swapped: true, .. })));
        let had_no_effect = matches!(end, Some((_, Outcome::Failed(_) | Outcome::Ok { swapped: false, .. })));
        let in_order = network.has_leader && !network.is_partitioned();
        let is_fork = !network.is_partitioned() && op_span.is_some_and(|it| network.forks_the_sum(it, record_count));
        let is_seen = |write: &ColouredWrite| {
            write.reached_nodes.contains(node) && (!is_fork || write.node == node)
                || in_order && !write.reached_nodes.is_empty()
        };
        let before = self.latest_seen_value(key, data, &is_seen);
        let value = op_span.and_then(|op_span| value_after(&op_span.operation.update, before));
        let conflicts = |write: &ColouredWrite| {
            let is_other = write.op.is_none() || write.value != value;
            write.key == *key && write.is_live && !is_seen(write) && is_other
        };
        let conflicting: Vec<usize> = (0..self.writes.len()).filter(|at| conflicts(&self.writes[*at])).collect();
        // A rejected write conflicts with nothing, but still gets a colour for its client's card.
        for at in conflicting.iter().filter(|_| !had_no_effect) {
            if self.writes[*at].hue == Hue::Neutral {
                self.writes[*at].hue = self.unused_hue(&conflicting, self.writes[*at].client);
            }
        }
        let continues = |write: &&ColouredWrite| {
            write.is_live
                && write.hue != Hue::Neutral
                && is_seen(write)
                && !network.reached_every_side(write.reached_nodes)
        };
        let client = op_span.map(|op_span| op_span.client);
        let is_added = op_span.is_some_and(|op_span| matches!(op_span.operation.update, Update::Add(_)));
        // The adds on one side of a partition share that side's colour, even if they are concurrent.
        let side = network.groups.iter().find(|it| is_added && network.is_partitioned() && it.contains(node));
        let is_apart = |at: &usize| side.is_none_or(|side| !side.contains(self.writes[*at].node));
        let conflicting: Vec<usize> = conflicting.into_iter().filter(is_apart).collect();
        let hue = match self.writes_to(key).rfind(continues) {
            // A write that was made on purpose can be followed by its colour until its client has an answer.
            None if end.is_none() && op_span.is_some_and(|it| it.is_scheduled) => self.unused_hue(&conflicting, client),
            _ if !network.is_partitioned() && (conflicting.is_empty() || had_no_effect) => Hue::Neutral,
            Some(write) => write.hue,
            None => self.unused_hue(&conflicting, client),
        };
        let ended = end.map(|(point, _)| point.record);
        let is_replaced = |it: &ColouredWrite| is_acked && is_seen(it) && !(in_order && it.may_follow(ended));
        self.writes.iter_mut().filter(|it| it.key == *key && is_replaced(it)).for_each(|it| it.is_live = false);
        self.writes.push(ColouredWrite {
            issued: made,
            node,
            op: op_span.map(|op_span| op_span.op),
            client,
            key: key.clone(),
            element: op_span.and_then(|op_span| touched_element(&op_span.operation.update)),
            value,
            is_increment: is_added,
            reached_nodes: if had_no_effect { NodeSet::EMPTY } else { NodeSet::EMPTY.with(node) },
            hue,
            is_acknowledged: is_acked,
            is_live: !had_no_effect,
            ended,
        });
    }

    /// What a key holds after the latest request that a writer has seen.
    fn latest_seen_value(
        &self,
        key: &Key,
        data: &[(Key, Value)],
        is_seen: &dyn Fn(&ColouredWrite) -> bool,
    ) -> Option<Value> {
        match self.writes_to(key).rfind(|write| is_seen(write) && write.op.is_some()) {
            Some(write) => write.value.clone(),
            None => data.iter().find(|(first, _)| first == key).map(|(_, value)| value.clone()),
        }
    }

    /// A colour that none of the conflicting writes has. A client gets its own if that is free, since its reads have that one too.
    fn unused_hue(&self, conflicting: &[usize], client: Option<ClientId>) -> Hue {
        let own = client.and_then(|client| CONFLICT_HUES.get(client.slot()));
        let is_free = |hue: &&Hue| conflicting.iter().all(|at| self.writes[*at].hue != **hue);
        own.into_iter().chain(&CONFLICT_HUES).find(is_free).copied().unwrap_or(Hue::Overflow)
    }
}

impl Connectivity<'_> {
    /// Whether the nodes are split into more than one group.
    fn is_partitioned(&self) -> bool {
        self.groups.len() > 1
    }

    /// Whether an add has missed the one before it because the link between their coordinators is cut.
    /// Replicas that reach each other only through others can go on diverging for seconds.
    fn forks_the_sum(&self, add: &OperationSpan, record_count: u64) -> bool {
        let all = self.trace_index.applied_adds();
        let pairs = all[all.partition_point(|it| it.when.record < add.record).saturating_sub(1)..].windows(2);
        pairs.take(MAX_WRITES).find(|pair| pair[1].op == add.op).is_some_and(|pair| {
            pair[1].when.record.0 < record_count
                && pair[1].base() != pair[0].result()
                && self.trace_index.cut_links_at(add.record).contains(&(pair[0].node.into(), pair[1].node.into()))
        })
    }

    /// A client that reaches the node that accepted a write, preferably the write's own.
    fn client_beside(&self, write: &ColouredWrite, when: TracePoint) -> Option<ClientId> {
        let cut = self.trace_index.cut_links_at(when.record);
        let all = (0..self.trace_index.participants().1.len() as u8).map(ClientId);
        write.client.into_iter().chain(all).find(|client| !cut.contains(&((*client).into(), write.node.into())))
    }

    /// Whether every group contains one of the nodes that a write has reached.
    fn reached_every_side(&self, reach: NodeSet) -> bool {
        self.groups.iter().all(|group| !group.intersection(reach).is_empty())
    }
}

/// The element that an update adds to a collection or removes from it.
fn touched_element(update: &Update) -> Option<Element> {
    match update {
        Update::Include(element) | Update::Exclude(element) | Update::Append(element) => Some(element.clone()),
        _ => None,
    }
}

/// What a key holds after an update that was carried out.
fn value_after(update: &Update, before: Option<Value>) -> Option<Value> {
    match update {
        Update::CompareAndSet { value, .. } => Some(value.clone()),
        update => match update.apply(before.as_ref()).0 {
            RegisterChange::Same => before,
            RegisterChange::Now(value) => Some(value),
            RegisterChange::Gone => None,
        },
    }
}

/// The recent writes and text edits within the first `record_count` trace records, oldest first.
fn recent_writes(trace_index: &TraceIndex, record_count: u64) -> Vec<WriteOrigin<'_>> {
    let asked = trace_index.operations();
    let asked = asked[..asked.partition_point(|op_span| op_span.record.0 < record_count)].iter().rev();
    let written = asked
        .filter(|op_span| !op_span.operation.update.is_read() && op_span.operation.update.lock().is_none())
        .filter_map(|op_span| {
            let node = trace_index.last_reachable_contact(op_span, record_count)?;
            let made = TracePoint { record: op_span.record, at: op_span.invoked_at };
            Some(WriteOrigin { issued: made, node, key: &op_span.operation.key, operation: Some(op_span) })
        });
    let events = trace_index.key_events();
    let events =
        events[..events.partition_point(|event| event.when.record.0 < record_count)].iter().rev().take(EVENTS_SEARCHED);
    let typed = events.filter_map(|event| match &event.kind {
        KeyEventKind::Command(Command::Type { node, typing }) => {
            Some(WriteOrigin { issued: event.when, node: *node, key: &typing.key, operation: None })
        }
        _ => None,
    });
    let mut all: Vec<WriteOrigin<'_>> = written.take(MAX_WRITES).chain(typed.take(MAX_WRITES)).collect();
    netsplit_sim::base::sort_by_key(&mut all, |origin| origin.issued);
    all
}

/// The points at which links or nodes failed or recovered, after `first` and within the first `record_count` trace
/// records.
fn find_network_changes(trace_index: &TraceIndex, first: TracePoint, record_count: u64) -> Vec<TracePoint> {
    let ends = trace_index.outages().iter().flat_map(|outage| [Some(outage.from), outage.until]).flatten();
    let mut all: Vec<TracePoint> = ends.filter(|point| *point > first && point.record.0 < record_count).collect();
    netsplit_sim::base::sort(&mut all);
    all.dedup();
    all.split_off(all.len().saturating_sub(MAX_NETWORK_CHANGES))
}

/// The groups of nodes that can reach each other just after a point in the trace.
fn connected_groups(trace_index: &TraceIndex, when: TracePoint) -> Vec<NodeSet> {
    trace_index.sides_at(when.record).into_iter().map(|side| side.nodes).collect()
}

/// The trace position after `record_count` records, with the time of the last message sent before it.
fn end_of_prefix(trace_index: &TraceIndex, record_count: u64) -> TracePoint {
    let sent = trace_index.messages();
    let before = sent[..sent.partition_point(|it| it.message.0 < record_count)].last();
    TracePoint { record: RecordId(record_count), at: before.map_or(SimTime::ZERO, |it| it.sent_at) }
}
