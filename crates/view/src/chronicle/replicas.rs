//! Turns the notes of leaderless replicas into beats. Tracks which writes were confirmed, who had seen which, and which node
//! may hold what, all from the trace. Where that is uncertain, it reports nothing.

mod copies;
mod met;

use std::sync::Arc;

use netsplit_check::{Age, Datum, LiveRegisters, Model, Setup, asked, end_of};
use netsplit_protocols::leaderless::node::{Break, Content, LeaderlessConfig, LeaderlessNote, Way};
use netsplit_sim::base::{NodeId, NodeSet, OpId, RecordId, RequestId, SharedMap, SharedVec};
use netsplit_sim::data;
use netsplit_sim::protocol::{Key, Operation, Update};
use netsplit_sim::sim::{Outcome, WorldConfig};

use super::beats::BeatKind;
use super::book::Book;
use super::mesh::apart_since;
use super::promised::is_confirmed;
use super::replica_beats::{HintBeat, ReplicaBeat};
use super::spans::{Confirmed, OperationBar, Stamp};
use copies::Copies;

/// The state with which the next note is read. Copies share their maps.
#[derive(Clone, Debug, Default)]
pub(super) struct Replicas {
    nodes: NodeSet,
    config: Option<Arc<LeaderlessConfig>>,
    registers: Option<LiveRegisters>,
    /// Writes by their stamps, under last-writer-wins.
    stamped: SharedMap<(Key, data::Stamp), Write>,
    /// The operations that wrote a content.
    writers: SharedMap<(Key, Content), SharedVec<OpId>>,
    /// The coordinator that took an operation's latest attempt, and when.
    taken: SharedMap<OpId, (NodeId, Stamp)>,
    /// The latest write of a key that a coordinator has confirmed.
    enough: SharedMap<(Key, NodeId), OpId>,
    /// The number of outages so far when a key was last reported as written on two sides of a cut.
    parted: SharedMap<Key, usize>,
    /// Operations that were already reported as lost or undone, and are not reported again.
    gone: SharedMap<OpId, ()>,
    /// Writes discarded before their clients were told ok, and the content that stayed instead.
    in_vain: SharedMap<OpId, Content>,
    copies: Copies,
    /// The stamps in flight, by message.
    cargo: SharedMap<RecordId, Arc<[(Key, data::Stamp)]>>,
    hints: SharedMap<(NodeId, NodeId, Key), ()>,
    purged: SharedMap<(NodeId, Key), ()>,
    met: SharedMap<(Key, Vec<Content>), ()>,
    /// The nodes that suspect a node of being down.
    suspected: SharedMap<NodeId, NodeSet>,
}

/// A write under last-writer-wins.
#[derive(Clone, Debug)]
struct Write {
    op: OpId,
    /// The stamp of the version that its coordinator held before.
    over: Option<data::Stamp>,
    has_copy: bool,
}

impl Replicas {
    pub(super) fn new(config: &LeaderlessConfig, world: &WorldConfig) -> Self {
        let mut setup = Setup::new(Model::Any);
        setup.data = world.data.iter().map(|(key, value)| (key.name().clone(), Datum::from(value))).collect();
        let registers = Some(LiveRegisters::new(setup));
        let nodes = NodeSet::first(world.nodes);
        Self { nodes, config: Some(Arc::new(config.clone())), registers, ..Self::default() }
    }

    pub(super) fn started(&mut self, node: NodeId) {
        self.nodes.insert(node);
    }

    fn breaks(&self, rule: Break) -> bool {
        self.config.as_ref().is_some_and(|config| config.breaks(rule))
    }

    pub(super) fn invoked(&mut self, op: OpId, operation: &Operation, session: u64) {
        if let Some(registers) = self.registers.as_mut() {
            let number = registers.invoke(session, Some(operation.key.name().clone()), asked(&operation.update));
            debug_assert_eq!(number + 1, op.0 as usize, "operations are numbered from 1 as they are invoked");
        }
    }

    /// The beat that an outcome adds beyond itself: the write was already discarded, or the read is stale.
    pub(super) fn ended(&mut self, bar: &OperationBar, outcome: &Outcome) -> Option<ReplicaBeat> {
        let update = &bar.operation.update;
        self.registers.as_mut()?.complete(bar.op.0 as usize - 1, end_of(update, Some(outcome)));
        if !matches!(outcome, Outcome::Ok { .. }) {
            return None;
        }
        // Elsewhere, a later write may have built on it since.
        if let Some(kept) = self.in_vain.remove(&bar.op)
            && self.kept(&bar.operation.key, None).all(|op| op != bar.op)
        {
            self.gone.insert(bar.op, ());
            return Some(ReplicaBeat::ConfirmedInVain { op: bar.op, kept });
        }
        let sight = self.registers.as_ref()?.last_sight(bar.operation.key.name()).filter(|_| update.is_read())?;
        match sight.age {
            Age::Behind { missed, .. } if sight.op + 1 == bar.op.0 as usize => {
                Some(ReplicaBeat::Stale { op: bar.op, missed: OpId(missed as u32 + 1) })
            }
            Age::Behind { .. } | Age::Fresh | Age::Nowhere => None,
        }
    }

    /// The write whose value is the one version in a message. A sum is no such value: it has more in it than the last addition.
    pub(super) fn written(&self, cargo: &[(Key, data::Stamp)], book: &Book) -> Option<OpId> {
        let [version] = cargo else { return None };
        let op = self.stamped.get(version)?.op;
        matches!(book.operation(op)?.operation.update, Update::Write(_) | Update::Delete).then_some(op)
    }

    /// A message with versions of these stamps is sent.
    pub(super) fn sent(&mut self, message: RecordId, brings: Vec<(Key, data::Stamp)>) {
        if !brings.is_empty() {
            self.cargo.insert(message, brings.into());
        }
    }

    pub(super) fn duplicated(&mut self, original: RecordId, copy: RecordId) {
        if let Some(cargo) = self.cargo.get(&original).cloned() {
            self.cargo.insert(copy, cargo);
        }
    }

    pub(super) fn delivered(&mut self, message: RecordId, node: NodeId, when: Stamp) {
        for (key, stamp) in self.cargo.remove(&message).iter().flat_map(|cargo| cargo.iter()) {
            self.copies.came(node, key, *stamp, when.at);
        }
    }

    pub(super) fn dropped(&mut self, message: RecordId) {
        self.cargo.remove(&message);
    }

    pub(super) fn persisting(&mut self, node: NodeId, when: Stamp) {
        self.copies.persisting(node, when.at);
    }

    /// A disk is erased.
    pub(super) fn wiped(&mut self, node: NodeId, when: Stamp, book: &mut Book) {
        self.hints_lost(node, true, when, book);
        for (key, stamp) in self.copies.wiped(node) {
            self.purged.remove(&(node, key.clone()));
            self.copy_lost(key, stamp, when, book);
        }
    }

    /// A process stops. Its memory is lost, and so are the writes that were not durable, whatever its disk has said of them.
    pub(super) fn stopped(&mut self, node: NodeId, lost_writes: u32, when: Stamp, book: &mut Book) {
        self.suspected = self.suspected.iter().map(|(whom, by)| (*whom, by.without(node))).collect();
        if self.breaks(Break::HintDroppedOnRestart) {
            self.hints_lost(node, false, when, book);
        }
        for (key, stamp) in self.copies.stopped(node, lost_writes) {
            // A coordinator without a copy may still hand it over.
            if self.stamped.get(&(key.clone(), stamp)).is_some_and(|write| write.has_copy) {
                self.copy_lost(key, stamp, when, book);
            }
        }
    }

    /// Reports a confirmed write if that was its last copy.
    fn copy_lost(&mut self, key: Key, stamp: data::Stamp, when: Stamp, book: &mut Book) {
        let is_elsewhere = self.copies.has(&key, stamp)
            || self.cargo.values().any(|cargo| cargo.iter().any(|(other, held)| *other == key && *held >= stamp));
        let op = self.stamped.get(&(key, stamp)).map(|write| write.op);
        if let Some(op) = op.filter(|op| !is_elsewhere && is_confirmed(book, *op)) {
            self.gone.insert(op, ());
            beat(book, when, ReplicaBeat::CopyLost { op });
        }
    }

    fn hints_lost(&mut self, node: NodeId, by_wipe: bool, when: Stamp, book: &mut Book) {
        let own: Vec<_> = self.hints.keys().filter(|(keeper, ..)| *keeper == node).cloned().collect();
        for hint in &own {
            self.hints.remove(hint);
        }
        if !own.is_empty() {
            beat(book, when, ReplicaBeat::HintsLost { node, hints: own.len() as u32, by_wipe });
        }
    }

    /// A replica reports a decision.
    pub(super) fn note(&mut self, node: NodeId, note: &LeaderlessNote, when: Stamp, book: &mut Book) {
        match note {
            LeaderlessNote::TooFewAlive { request, need, alive, .. } => {
                beat(book, when, ReplicaBeat::TooFew { node, request: *request, need: *need, alive: *alive });
            }
            LeaderlessNote::OwnerAway { request, key, owner } => {
                beat(book, when, ReplicaBeat::OwnerAway { node, request: *request, key: key.clone(), owner: *owner });
            }
            LeaderlessNote::GaveUp { request, need, replied } => {
                beat(book, when, ReplicaBeat::GaveUp { node, request: *request, need: *need, replied: *replied });
            }
            LeaderlessNote::Wrote { request, key, content, stamps, has_copy } => {
                self.wrote(node, request.op, (key, content.as_ref()), *stamps, *has_copy, when, book);
            }
            LeaderlessNote::Enough { request, acked, home } => {
                self.has_enough(node, *request, (*acked, *home), when, book);
            }
            LeaderlessNote::Merged { key, from, way, held, notes } => {
                let place = Place { node, from: *from, way: *way, when };
                self.merged(place, key, (notes, *held), book);
            }
            LeaderlessNote::Repairs { key, behind } => {
                beat(book, when, ReplicaBeat::Repairs { node, key: key.clone(), behind: *behind });
            }
            LeaderlessNote::HintKept { home, key } => self.hint((node, *home, key), HintBeat::Kept, when, book),
            LeaderlessNote::HintDelivered { home, key } => {
                self.hint((node, *home, key), HintBeat::Delivered, when, book)
            }
            LeaderlessNote::HintExpired { home, key } => self.hint((node, *home, key), HintBeat::Expired, when, book),
            LeaderlessNote::HintForgotten { home, key } => {
                self.hint((node, *home, key), HintBeat::Forgotten, when, book)
            }
            LeaderlessNote::TreesDiffer { with, leaves, sent } => {
                beat(book, when, ReplicaBeat::TreesDiffer { node, with: *with, leaves: *leaves, sent: sent.clone() });
            }
            LeaderlessNote::Purged { key } => {
                self.purged.insert((node, key.clone()), ());
                self.copies.purged(node, key);
                beat(book, when, ReplicaBeat::Purged { node, key: key.clone() });
            }
            LeaderlessNote::Suspects { node: whom } => self.suspects(node, *whom, when, book),
            LeaderlessNote::Trusts { node: whom } => self.trusts(node, *whom, when, book),
            // Typing shows in the text box where it happens. The replicas that it reaches report its arrival.
            LeaderlessNote::Typed { .. } | LeaderlessNote::NoText { .. } | LeaderlessNote::NotYet { .. } => {}
            LeaderlessNote::Erased => beat(book, when, ReplicaBeat::CatchesUp { node }),
            LeaderlessNote::CaughtUp { with } => beat(book, when, ReplicaBeat::CaughtUp { node, with: *with }),
            LeaderlessNote::HeldBack { key, lacks, .. } => {
                beat(book, when, ReplicaBeat::HeldBack { node, key: key.clone(), lacks: lacks.clone() });
            }
            LeaderlessNote::Behind { request, lacks } => {
                beat(book, when, ReplicaBeat::Behind { node, request: *request, lacks: lacks.clone() });
            }
        }
    }

    /// Nodes that suspect the same node say much the same. Only the first to suspect it is reported, and the
    /// last to trust it again.
    fn suspects(&mut self, node: NodeId, whom: NodeId, when: Stamp, book: &mut Book) {
        let by = self.suspected.get(&whom).copied().unwrap_or_default();
        if by.is_empty() {
            beat(book, when, ReplicaBeat::Suspects { node, whom });
        }
        self.suspected.insert(whom, by.with(node));
    }

    fn trusts(&mut self, node: NodeId, whom: NodeId, when: Stamp, book: &mut Book) {
        let by = self.suspected.get(&whom).copied().unwrap_or_default();
        if by == NodeSet::EMPTY.with(node) {
            beat(book, when, ReplicaBeat::Trusts { node, whom });
        }
        self.suspected.insert(whom, by.without(node));
    }

    fn hint(&mut self, (node, home, key): (NodeId, NodeId, &Key), what: HintBeat, when: Stamp, book: &mut Book) {
        let name = (node, home, key.clone());
        if what == HintBeat::Kept {
            self.hints.insert(name, ());
        } else {
            self.hints.remove(&name);
        }
        beat(book, when, ReplicaBeat::Hint { node, home, key: key.clone(), what });
    }

    #[expect(clippy::too_many_arguments, reason = "the parts of one note")]
    fn wrote(
        &mut self,
        node: NodeId,
        op: OpId,
        (key, content): (&Key, Option<&Content>),
        stamps: Option<(data::Stamp, Option<data::Stamp>)>,
        has_copy: bool,
        when: Stamp,
        book: &mut Book,
    ) {
        self.taken.insert(op, (node, when));
        if has_copy {
            self.purged.remove(&(node, key.clone()));
        }
        let Some(content) = content else { return };
        let writers = self.writers.get_or_insert_with((key.clone(), content.clone()), SharedVec::default);
        if writers.last() != Some(&op) {
            writers.push(op);
        }
        if let Some((stamp, over)) = stamps {
            self.stamped.insert((key.clone(), stamp), Write { op, over, has_copy });
            if has_copy {
                self.copies.came(node, key, stamp, when.at);
            }
        }
        if *content == Content::Deleted {
            beat(book, when, ReplicaBeat::Deleted { node, key: key.clone() });
        }
    }

    fn has_enough(
        &mut self,
        node: NodeId,
        request: RequestId,
        (acked, home): (NodeSet, NodeSet),
        when: Stamp,
        book: &mut Book,
    ) {
        let Some(key) = book.operation(request.op).map(|bar| bar.operation.key.clone()) else { return };
        let rival = self.rival(node, &key, book);
        self.enough.insert((key.clone(), node), request.op);
        if rival.is_some() {
            self.parted.insert(key.clone(), book.outages.len());
        }
        book.confirmed.push(Confirmed { when, key, acked });
        beat(book, when, ReplicaBeat::Enough { request, acked, home, rival });
    }

    /// A confirmed write of the key whose coordinator has been unreachable from this node ever since it took that write.
    fn rival(&self, node: NodeId, key: &Key, book: &Book) -> Option<OpId> {
        if self.parted.get(key) == Some(&book.outages.len()) || book.outages.iter().all(|it| it.until.is_some()) {
            return None;
        }
        let others = self.enough.iter().filter(|((other, at), _)| other == key && *at != node);
        let mut others = others.map(|(_, op)| *op);
        others.find(|op| {
            let Some((at, since)) = self.taken.get(op) else { return false };
            is_confirmed(book, *op) && apart_since(&book.outages, self.nodes, (*at, node), *since)
        })
    }
}

/// Where, when and how versions met.
#[derive(Clone, Copy)]
struct Place {
    node: NodeId,
    from: NodeId,
    way: Way,
    when: Stamp,
}

fn beat(book: &mut Book, when: Stamp, what: ReplicaBeat) {
    book.beat(when, BeatKind::Replica(what));
}
