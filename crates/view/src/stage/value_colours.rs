//! Which changes compete, and the colour of each. Two compete if neither had seen the other. While the network is parted, a new value
//! has a colour at once, since others cannot see it. A pure function of the run up to a record.

use netsplit_sim::base::{ClientId, NodeId, NodeSet, OpId, RecordId, SimDuration, SimTime};
use netsplit_sim::protocol::{Element, Key, Next, Update, Value};
use netsplit_sim::sim::{Command, Outcome};

use super::shown::Hue;
use crate::chronicle::{BeatKind, Chronicle, Ending, OperationBar, Stamp};

/// How many of the latest changes are compared.
const RECENT: usize = 64;

/// How many times the network may have changed meanwhile: a flapping link does so all the time.
const TURNS: usize = 64;

/// How many beats are searched for typing.
const BEATS: usize = 512;

/// After this time, a change has got to every server that it can reach. Before, its messages tell.
const FRESH: SimDuration = SimDuration::from_millis(250);

const HUES: [Hue; 3] = [Hue::First, Hue::Second, Hue::Third];

/// The latest changes, oldest first, with their colours.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rivals {
    changes: Vec<Change>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Change {
    made: Stamp,
    /// The server that took it.
    node: NodeId,
    /// None for letters that were typed.
    op: Option<OpId>,
    client: Option<ClientId>,
    key: Key,
    /// A thing that it put into a set or took out of it.
    thing: Option<Element>,
    /// What the key holds after it.
    value: Option<Value>,
    /// Whether it adds to a number.
    is_added: bool,
    /// The servers that could have heard of it by now; none if it was refused.
    reach: NodeSet,
    hue: Hue,
    /// Whether somebody was told ok for it.
    is_told: bool,
    /// Whether no confirmed change has replaced it.
    is_open: bool,
}

/// Where a change came from.
struct Origin<'a> {
    made: Stamp,
    node: NodeId,
    key: &'a Key,
    bar: Option<&'a OperationBar>,
}

/// The network for some time.
struct Network<'a> {
    chronicle: &'a Chronicle,
    /// The servers that reach each other.
    groups: Vec<NodeSet>,
    /// With a leader, changes are in one order as long as all servers reach each other.
    has_leader: bool,
}

impl Rivals {
    /// The colours just before a record. `data` is what the keys held in the beginning.
    #[must_use]
    pub fn of(chronicle: &Chronicle, data: &[(Key, Value)], known: u64) -> Self {
        let mut rivals = Self::default();
        let origins = latest(chronicle, known);
        let Some(first) = origins.first().map(|origin| origin.made) else { return rivals };
        let mut turns = turns(chronicle, first, known).into_iter().peekable();
        let has_leader = !chronicle.reigns().is_empty();
        let mut network = Network { chronicle, groups: groups(chronicle, first), has_leader };
        for origin in origins {
            while let Some(turn) = turns.next_if(|turn| *turn <= origin.made) {
                rivals.turn(&mut network, turn);
            }
            rivals.hear(&network, origin.made);
            rivals.add(&origin, &network, data, known);
        }
        turns.for_each(|turn| rivals.turn(&mut network, turn));
        rivals.hear(&network, last(chronicle, known));
        rivals
    }

    /// The colour of what an operation wrote: on discs, cards, messages and the cable.
    #[must_use]
    pub fn hue_of(&self, op: OpId) -> Hue {
        self.changes.iter().rev().find(|change| change.op == Some(op)).map_or(Hue::Calm, |change| change.hue)
    }

    /// The colour of what a server holds, and whether somebody was told ok for it.
    pub(super) fn held(&self, node: NodeId, key: &Key, value: &Value, data: &[(Key, Value)]) -> (Hue, bool) {
        let could_have = || self.of_key(key).filter(|change| change.reach.contains(node));
        let made_it = could_have().rfind(|change| change.op.is_none() || change.value.as_ref() == Some(value));
        // What a number is after an addition depends on who counts. Then the last one that was confirmed tells.
        match made_it.or_else(|| could_have().rfind(|change| change.is_added && change.is_told)) {
            Some(change) if change.is_open => (change.hue, change.is_told || change.hue == Hue::Calm),
            Some(_) => (Hue::Old, true),
            None => {
                let is_first = data.iter().any(|(first, held)| (first, held) == (key, value));
                let is_replaced = is_first && self.of_key(key).any(|change| change.is_told);
                (if is_replaced { Hue::Old } else { Hue::Calm }, true)
            }
        }
    }

    /// The last change that a server could have, if it competes and nobody was told ok for it.
    pub(super) fn unconfirmed(&self, node: NodeId, key: &Key) -> Option<(&Value, Hue)> {
        let last = self.of_key(key).rfind(|change| change.reach.contains(node))?;
        let value = last.value.as_ref().filter(|_| !last.is_told && last.hue != Hue::Calm)?;
        Some((value, last.hue))
    }

    /// The colour of a thing that only some servers have.
    pub(super) fn of_thing(&self, key: &Key, thing: &Element) -> Hue {
        let change = self.of_key(key).rfind(|change| change.thing.as_ref() == Some(thing));
        change.map_or(Hue::Calm, |change| change.hue)
    }

    /// The colour of what was last typed at a server.
    pub(super) fn typed_at(&self, key: &Key, node: NodeId) -> Option<Hue> {
        self.of_key(key).rfind(|change| change.op.is_none() && change.node == node).map(|change| change.hue)
    }

    /// The things that were put into a set or taken out of it, in order.
    pub(super) fn things(&self, key: &Key) -> impl Iterator<Item = &Element> {
        self.of_key(key).filter_map(|change| change.thing.as_ref())
    }

    fn of_key(&self, key: &Key) -> impl DoubleEndedIterator<Item = &Change> {
        self.changes.iter().filter(move |change| change.key == *key)
    }

    /// Links or processes fail or come back.
    fn turn(&mut self, network: &mut Network<'_>, when: Stamp) {
        self.hear(network, when);
        network.groups = groups(network.chronicle, when);
        // What others cannot hear of has a colour.
        for at in 0..self.changes.len() {
            let change = &self.changes[at];
            if network.is_parted() && change.is_open && change.hue == Hue::Calm && !network.has_heard(change.reach) {
                let open = |other: &usize| *other != at && self.changes[*other].is_open;
                let others: Vec<usize> = (0..self.changes.len()).filter(open).collect();
                self.changes[at].hue = self.free(&others, change.client);
            }
        }
    }

    /// Spreads the changes over the network as it has been until now.
    fn hear(&mut self, network: &Network<'_>, until: Stamp) {
        for change in self.changes.iter_mut().filter(|change| !change.reach.is_empty()) {
            if until.at.since(change.made.at) >= FRESH {
                let met = network.groups.iter().filter(|group| !group.intersection(change.reach).is_empty());
                change.reach = met.fold(change.reach, |reach, group| reach.union(*group));
                continue;
            }
            let sent = network.chronicle.crossings();
            let sent = &sent[sent.partition_point(|it| it.message < change.made.record)..];
            for it in sent.iter().take_while(|it| it.message < until.record).filter(|it| it.is_foreground()) {
                let has_come = it.end.is_some_and(|end| end.how == Ending::Delivered && end.record < until.record);
                if let (true, Some(from), Some(to)) = (has_come, it.from.node(), it.to.node())
                    && change.reach.contains(from)
                {
                    change.reach.insert(to);
                }
            }
        }
    }

    fn add(&mut self, origin: &Origin<'_>, network: &Network<'_>, data: &[(Key, Value)], known: u64) {
        let Origin { made, node, key, bar } = *origin;
        let end = bar.and_then(|bar| bar.ended.as_ref()).filter(|(stamp, _)| stamp.record.0 < known);
        let is_told = bar.is_none() || matches!(end, Some((_, Outcome::Ok { swapped: true, .. })));
        let is_nothing = matches!(end, Some((_, Outcome::Failed(_) | Outcome::Ok { swapped: false, .. })));
        let in_order = network.has_leader && !network.is_parted();
        let is_seen = |change: &Change| change.reach.contains(node) || (in_order && !change.reach.is_empty());
        let before = match self.of_key(key).rfind(|change| is_seen(change) && change.op.is_some()) {
            Some(change) => change.value.clone(),
            None => data.iter().find(|(first, _)| first == key).map(|(_, value)| value.clone()),
        };
        let value = bar.and_then(|bar| after(&bar.operation.update, before));
        let is_rival = |change: &Change| {
            let is_other = change.op.is_none() || change.value != value;
            change.key == *key && change.is_open && !is_seen(change) && is_other
        };
        let rivals: Vec<usize> = (0..self.changes.len()).filter(|at| is_rival(&self.changes[*at])).collect();
        // A refused change competes with nothing, and has a colour for whoever wanted it.
        for at in rivals.iter().filter(|_| !is_nothing) {
            if self.changes[*at].hue == Hue::Calm {
                self.changes[*at].hue = self.free(&rivals, self.changes[*at].client);
            }
        }
        let goes_on = |change: &&Change| {
            change.is_open && change.hue != Hue::Calm && is_seen(change) && !network.has_heard(change.reach)
        };
        let client = bar.map(|bar| bar.client);
        let hue = match self.of_key(key).rfind(goes_on) {
            _ if !network.is_parted() && (rivals.is_empty() || is_nothing) => Hue::Calm,
            Some(change) => change.hue,
            None => self.free(&rivals, client),
        };
        if is_told {
            let is_replaced: Vec<bool> =
                self.changes.iter().map(|change| change.key == *key && is_seen(change)).collect();
            let all = self.changes.iter_mut().zip(is_replaced);
            all.filter(|(_, is_replaced)| *is_replaced).for_each(|(change, _)| change.is_open = false);
        }
        let thing = bar.and_then(|bar| match &bar.operation.update {
            Update::Include(thing) | Update::Exclude(thing) | Update::Append(thing) => Some(thing.clone()),
            _ => None,
        });
        let op = bar.map(|bar| bar.op);
        let reach = if is_nothing { NodeSet::EMPTY } else { NodeSet::EMPTY.with(node) };
        let (key, is_open) = (key.clone(), !is_nothing);
        let is_added = bar.is_some_and(|bar| matches!(bar.operation.update, Update::Add(_)));
        self.changes.push(Change { made, node, op, client, key, thing, value, is_added, reach, hue, is_told, is_open });
    }

    /// A colour that none of the rivals has: for the first two people always the same, as long as that is free.
    fn free(&self, rivals: &[usize], client: Option<ClientId>) -> Hue {
        let own = client.and_then(|client| HUES[..2].get(client.slot()));
        let is_free = |hue: &&Hue| rivals.iter().all(|at| self.changes[*at].hue != **hue);
        own.into_iter().chain(&HUES).find(is_free).copied().unwrap_or(Hue::Further)
    }
}

impl Network<'_> {
    fn is_parted(&self) -> bool {
        self.groups.len() > 1
    }

    /// Whether every group has a server that has heard of a change.
    fn has_heard(&self, reach: NodeSet) -> bool {
        self.groups.iter().all(|group| !group.intersection(reach).is_empty())
    }
}

/// What a key holds after an update that was carried out.
fn after(update: &Update, before: Option<Value>) -> Option<Value> {
    match update {
        Update::CompareAndSet { value, .. } => Some(value.clone()),
        update => match update.applied(before.as_ref()).0 {
            Next::Same => before,
            Next::Now(value) => Some(value),
            Next::Gone => None,
        },
    }
}

/// The latest changes before a record, oldest first.
fn latest(chronicle: &Chronicle, known: u64) -> Vec<Origin<'_>> {
    let asked = chronicle.operations();
    let asked = asked[..asked.partition_point(|bar| bar.record.0 < known)].iter().rev();
    let written = asked
        .filter(|bar| !bar.operation.update.is_read() && bar.operation.update.lock().is_none())
        .filter_map(|bar| {
            let node = chronicle.taken_by(bar, known)?;
            let made = Stamp { record: bar.record, at: bar.invoked_at };
            Some(Origin { made, node, key: &bar.operation.key, bar: Some(bar) })
        });
    let beats = chronicle.beats();
    let beats = beats[..beats.partition_point(|beat| beat.when.record.0 < known)].iter().rev().take(BEATS);
    let typed = beats.filter_map(|beat| match &beat.what {
        BeatKind::Command(Command::Type { node, typing }) => {
            Some(Origin { made: beat.when, node: *node, key: &typing.key, bar: None })
        }
        _ => None,
    });
    let mut all: Vec<Origin<'_>> = written.take(RECENT).chain(typed.take(RECENT)).collect();
    netsplit_sim::base::sort_by_key(&mut all, |origin| origin.made);
    all
}

/// When links or processes failed or came back after a moment and before a record.
fn turns(chronicle: &Chronicle, first: Stamp, known: u64) -> Vec<Stamp> {
    let ends = chronicle.outages().iter().flat_map(|outage| [Some(outage.from), outage.until]).flatten();
    let mut all: Vec<Stamp> = ends.filter(|stamp| *stamp > first && stamp.record.0 < known).collect();
    netsplit_sim::base::sort(&mut all);
    all.dedup();
    all.split_off(all.len().saturating_sub(TURNS))
}

/// The servers that reach each other just after a moment.
fn groups(chronicle: &Chronicle, when: Stamp) -> Vec<NodeSet> {
    chronicle.sides_at(when.record).into_iter().map(|side| side.nodes).collect()
}

/// The moment just before a record, as far as messages tell it.
fn last(chronicle: &Chronicle, known: u64) -> Stamp {
    let sent = chronicle.crossings();
    let before = sent[..sent.partition_point(|it| it.message.0 < known)].last();
    Stamp { record: RecordId(known), at: before.map_or(SimTime::ZERO, |it| it.sent_at) }
}
