//! The chronicle of a run: an index over its trace, built in one pass, that the stage, captions and playback pace read. All
//! its lists are ordered by record. It holds what the trace alone shows, and knows nothing of screens.

mod beats;
mod book;
mod clock_beats;
mod kinds;
mod locks;
mod logs;
mod mail;
mod merges;
mod mesh;
mod notes;
mod promised;
mod reader;
mod replica_beats;
mod replicas;
pub(crate) mod said;
mod spans;
mod waits;

pub use beats::{Beat, BeatKind, TallyOf, WhyDown};
pub use clock_beats::ClockBeat;
pub use kinds::{MessageKind, Outline, Shape};
pub use locks::LockBeat;
pub use replica_beats::{HintBeat, ReplicaBeat};
pub use spans::{
    Attempt, Broken, Cell, Commit, Confirmed, Content, Crossing, CrossingEnd, Ending, Loss, LostCell, Membership,
    Merge, OperationBar, Outage, Reign, Stamp, Standing, TermChange,
};

use book::Book;
use logs::LogModel;
use reader::Reader;
pub(crate) use said::Chronicled;
use std::collections::BTreeSet;
use std::sync::Arc;

use netsplit_session::session::Cluster;
use netsplit_session::with_world;
use netsplit_sim::base::{Endpoint, NodeId, NodeSet, OpId, RecordId, SimTime};
use netsplit_sim::sim::{Site, TraceCursor, World};

use crate::sides::{Side, sides};

/// The number of records between two checkpoints of the reader.
const MARK_EVERY: u64 = 2_048;

/// An index over the trace of one run.
#[derive(Clone, Debug, Default)]
pub struct Chronicle {
    /// What this protocol calls the time of one leader: a term, or an epoch.
    era: &'static str,
    book: Book,
    place: Place,
    marks: Vec<Place>,
}

/// A position in the trace, with the state that the reader needs to continue from there.
#[derive(Clone, Debug, Default)]
struct Place {
    records: u64,
    cursor: TraceCursor,
    /// None before the first record.
    reader: Option<Reader>,
}

impl Chronicle {
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Reads the records that the trace has gained since the last call. The cluster must belong to the same run, or to a
    /// branch to which this chronicle was cut back.
    pub fn read_on(&mut self, cluster: &Cluster) {
        with_world!(cluster, world => self.read_world(world));
    }

    /// Cuts the chronicle back to its first `records` records, for a branch that begins there. What a later record began is
    /// removed; what one ended is open again. It rewinds to the last checkpoint, so a little more may be removed. The next
    /// [`Chronicle::read_on`] reads that again, since the branch has it too.
    pub fn cut_back(&mut self, records: u64) {
        if records >= self.place.records {
            return;
        }
        self.marks.truncate(self.marks.partition_point(|mark| mark.records <= records));
        self.place = self.marks.last().cloned().unwrap_or_default();
        self.book.cut_back(RecordId(self.place.records));
    }

    fn read_world<P: Chronicled>(&mut self, world: &World<P>) {
        let trace = world.trace();
        self.era = P::ERA;
        while let Some(record) = trace.read_on(&mut self.place.cursor) {
            let reader = self.place.reader.get_or_insert_with(|| Reader::new(world, &mut self.book));
            reader.read::<P>(record, &mut self.book);
            self.place.records += 1;
            if self.place.records.is_multiple_of(MARK_EVERY) {
                self.marks.push(self.place.clone());
            }
        }
    }

    /// What the protocol calls the time of one leader: "term", or "epoch" for a primary with backups.
    #[must_use]
    pub fn era(&self) -> &'static str {
        self.era
    }

    /// The number of records read so far.
    #[must_use]
    pub fn records(&self) -> u64 {
        self.place.records
    }

    /// Every message, and every duplicate of one.
    #[must_use]
    pub fn crossings(&self) -> &[Crossing] {
        &self.book.crossings
    }

    /// The message that this record sent or duplicated.
    #[must_use]
    pub fn crossing(&self, message: RecordId) -> Option<&Crossing> {
        self.book.crossing_at(message).map(|at| &self.book.crossings[at])
    }

    /// The last message between two endpoints that was dropped before a record.
    #[must_use]
    pub fn last_death(&self, before: u64, (one, other): (Endpoint, Endpoint)) -> Option<&Crossing> {
        let sent = self.crossings().partition_point(|crossing| crossing.message.0 < before);
        let is_dead = |crossing: &&Crossing| {
            let end = crossing.end.filter(|end| end.record.0 < before);
            end.is_some_and(|end| matches!(end.how, Ending::Dropped(_)))
        };
        let is_between = |crossing: &&Crossing| [(one, other), (other, one)].contains(&(crossing.from, crossing.to));
        self.crossings()[..sent].iter().rev().filter(is_between).find(is_dead)
    }

    #[must_use]
    pub fn operations(&self) -> &[OperationBar] {
        &self.book.operations
    }

    #[must_use]
    pub fn operation(&self, op: OpId) -> Option<&OperationBar> {
        self.book.operation(op)
    }

    /// The periods in which nodes led or stood for election, as each believed.
    #[must_use]
    pub fn reigns(&self) -> &[Reign] {
        &self.book.reigns
    }

    /// The terms that nodes entered.
    #[must_use]
    pub fn terms(&self) -> &[TermChange] {
        &self.book.terms
    }

    /// Faults, with their beginning and end.
    #[must_use]
    pub fn outages(&self) -> &[Outage] {
        &self.book.outages
    }

    /// Entries that were dropped from logs.
    #[must_use]
    pub fn losses(&self) -> &[Loss] {
        &self.book.losses
    }

    /// The first commit of each index.
    #[must_use]
    pub fn commits(&self) -> &[Commit] {
        &self.book.commits
    }

    /// The key moments of the run.
    #[must_use]
    pub fn beats(&self) -> &[Beat] {
        &self.book.beats
    }

    /// Merge decisions of leaderless replicas.
    #[must_use]
    pub fn merges(&self) -> &[Merge] {
        &self.book.merges
    }

    /// Confirmed writes of leaderless replicas, in order of confirmation.
    #[must_use]
    pub fn confirmed(&self) -> &[Confirmed] {
        &self.book.confirmed
    }

    /// The index of the first beat at or after a time.
    #[must_use]
    pub fn first_beat_at(&self, time: SimTime) -> usize {
        self.book.first_beat_at(time)
    }

    /// The voters at the end of what was read, in the configuration of the leader of the latest term.
    #[must_use]
    pub fn voters(&self) -> NodeSet {
        self.place.reader.as_ref().map_or(NodeSet::EMPTY, |reader| reader.voters)
    }

    /// A node's log entries after its snapshot at the end of what was read, reconstructed from the trace.
    #[must_use]
    pub fn log(&self, node: NodeId) -> Vec<Arc<Cell>> {
        self.log_model(node).map_or_else(Vec::new, |log| log.cells().iter().cloned().collect())
    }

    /// Index and term of the last entry that a node's snapshot covers; (0, 0) if it has none.
    #[must_use]
    pub fn snapshot_end(&self, node: NodeId) -> (u64, u64) {
        self.log_model(node).map_or((0, 0), LogModel::base)
    }

    fn log_model(&self, node: NodeId) -> Option<&LogModel> {
        Some(&self.place.reader.as_ref()?.nodes.get(node.slot())?.log)
    }

    /// A node's term at the end of what was read. `None` if the process has not shown it since its start.
    #[must_use]
    pub fn term(&self, node: NodeId) -> Option<u64> {
        let state = self.place.reader.as_ref()?.nodes.get(node.slot())?;
        state.is_term_shown.then_some(state.term)
    }

    /// The voters at a record, in the configuration of the leader of the latest term.
    #[must_use]
    pub fn voters_at(&self, record: RecordId) -> NodeSet {
        let after = self.book.memberships.partition_point(|membership| membership.from.record <= record);
        let acting = after.checked_sub(1).map(|at| self.book.memberships[at].voters);
        acting.or_else(|| self.book.memberships.first().map(|first| first.voters)).unwrap_or_default()
    }

    /// The memberships over time, in the configuration of the leader of the latest term. The first is the initial one.
    #[must_use]
    pub fn memberships(&self) -> &[Membership] {
        &self.book.memberships
    }

    /// The number of nodes, and for each client the only node that it talks to, if it is bound to one.
    #[must_use]
    pub fn cast(&self) -> (u8, Arc<[Option<NodeId>]>) {
        self.place
            .reader
            .as_ref()
            .map_or_else(Default::default, |reader| (reader.nodes.len() as u8, reader.bound.clone()))
    }

    /// Where nodes and clients were on the map just after a record; empty without a map.
    #[must_use]
    pub fn sites_at(&self, record: RecordId) -> &[(Endpoint, Site)] {
        let after = self.book.whereabouts.partition_point(|places| places.from.record <= record);
        after.checked_sub(1).map_or(&[], |at| &*self.book.whereabouts[at].sites)
    }

    /// What is broken just after a record.
    fn broken_at(&self, record: RecordId) -> impl Iterator<Item = &Broken> {
        let begun = &self.book.outages[..self.book.outages.partition_point(|outage| outage.from.record <= record)];
        let lasts = move |outage: &&Outage| outage.until.is_none_or(|until| until.record > record);
        begun.iter().filter(lasts).map(|outage| &outage.what)
    }

    /// The directions in which no message passes just after a record.
    #[must_use]
    pub fn cut_at(&self, record: RecordId) -> BTreeSet<(Endpoint, Endpoint)> {
        let direction = |what: &Broken| match what {
            Broken::Link { from, to } => Some((*from, *to)),
            Broken::Down(_) | Broken::Paused(_) | Broken::Partition(_) => None,
        };
        self.broken_at(record).filter_map(direction).collect()
    }

    /// The server that a request could get to before a record: the last one that it was sent to over a whole wire.
    #[must_use]
    pub fn taken_by(&self, bar: &OperationBar, known: u64) -> Option<NodeId> {
        let is_whole = |attempt: &&Attempt| {
            let wire = Broken::Link { from: bar.client.into(), to: attempt.to.into() };
            !self.broken_at(attempt.made.record).any(|broken| *broken == wire)
        };
        let mut made = bar.attempts.iter().rev().filter(|attempt| attempt.made.record.0 < known);
        made.find(is_whole).map(|attempt| attempt.to)
    }

    /// The sides of the network just after a record.
    #[must_use]
    pub fn sides_at(&self, record: RecordId) -> Vec<Side> {
        let (nodes, _) = self.cast();
        let cut = self.cut_at(record);
        let idle = self.broken_at(record).filter_map(|what| match what {
            Broken::Down(node) | Broken::Paused(node) => Some(*node),
            Broken::Link { .. } | Broken::Partition(_) => None,
        });
        let idle: NodeSet = idle.collect();
        let all = NodeSet::first(nodes);
        let passes = |from: NodeId, to: NodeId| !cut.contains(&(from.into(), to.into()));
        sides(all, self.voters_at(record), all.difference(idle), passes)
    }

    /// When the run halted, if it did.
    #[must_use]
    pub fn halted_at(&self) -> Option<SimTime> {
        let last = self.book.beats.last()?;
        matches!(last.what, BeatKind::Halted(_)).then_some(last.when.at)
    }
}
