//! The causal order of a history: the transitive closure of session order and the reads-from relation.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use super::BadPattern;
use super::bits::BitSet;
use crate::observed::{Datum, Observed, ObservedOp};
use crate::setup::Setup;

/// Why the search for violations of causal consistency ends early.
#[derive(Debug)]
pub(super) enum Stop {
    /// A bad pattern was found, with its operations.
    BadPattern(BadPattern, Vec<usize>),
    /// The step budget is used up.
    OutOfBudget,
}

/// Deducts `cost` from `steps`, the search's remaining work budget. Fails if too little is left.
pub(super) fn spend(steps: &mut u64, cost: usize) -> Result<(), Stop> {
    *steps = steps.checked_sub(cost as u64).ok_or(Stop::OutOfBudget)?;
    Ok(())
}

/// A vertex of the causal graph: a read or a write. An operation that is both, such as a compare-and-set that matched,
/// has two vertices.
#[derive(Debug)]
pub(super) struct OpNode {
    /// Index in [`Observed::ops`].
    pub(super) op: usize,
    pub(super) session: u64,
    /// The index of the invocation event.
    invoked: usize,
    /// The index of the response event, if the operation succeeded.
    returned: Option<usize>,
    /// The key's index in the sorted list of all keys.
    pub(super) key: usize,
    /// Where the values that a read returned came from; `None` for a write.
    pub(super) reads_from: Option<Vec<ReadSource>>,
}

/// Where a value that was read came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ReadSource {
    /// The key's initial value.
    Initial,
    /// The write with this vertex index.
    Write(usize),
    /// Several sources are possible.
    Ambiguous,
}

impl OpNode {
    /// Whether this operation returned before another one of the same session was invoked.
    pub(super) fn is_earlier_in_session(&self, other: &Self) -> bool {
        self.session == other.session && self.returned.is_some_and(|returned| returned < other.invoked)
    }
}

/// All reads and writes, with their causal order.
#[derive(Debug)]
pub(super) struct CausalOrder {
    pub(super) nodes: Vec<OpNode>,
    /// The direct predecessors of each node: in its session, and the writes that it returned.
    pub(super) predecessors: Vec<Vec<usize>>,
    /// All causal predecessors of each node.
    pub(super) past: Vec<BitSet>,
    /// The writes of each key.
    pub(super) writes: Vec<BitSet>,
    /// Whether some key was skipped because it has non-register operations.
    pub(super) has_non_registers: bool,
    /// Whether some read returned a value that has several possible sources.
    pub(super) is_ambiguous: bool,
}

/// The graph vertices that write each value, by key index and value.
type Writers<'o> = BTreeMap<(usize, &'o Datum), Vec<usize>>;

impl CausalOrder {
    /// Builds the causal order of a history, charging the work to the budget `steps`. Fails on a cycle, on a read of a
    /// value that was never written, or if the budget runs out.
    pub(super) fn new(observed: &Observed, setup: &Setup, steps: &mut u64) -> Result<Self, Stop> {
        let mut keys: BTreeMap<Option<&Arc<str>>, bool> = BTreeMap::new();
        for op in observed.ops() {
            *keys.entry(op.key.as_ref()).or_insert(true) &= op.ask.is_register_op();
        }
        let initial: Vec<Datum> = keys.keys().map(|key| setup.initial(*key)).collect();
        let registers = keys.iter().enumerate().filter(|(_, (_, is_register))| **is_register);
        let places: BTreeMap<Option<&Arc<str>>, usize> = registers.map(|(at, (key, _))| (*key, at)).collect();
        let mut order = Self {
            nodes: Vec::new(),
            predecessors: Vec::new(),
            past: Vec::new(),
            writes: Vec::new(),
            has_non_registers: keys.values().any(|is_register| !is_register),
            is_ambiguous: false,
        };
        let mut writers: Writers<'_> = BTreeMap::new();
        for (at, op) in observed.ops().iter().enumerate() {
            if let Some(&key) = places.get(&op.key.as_ref()) {
                order.add_op(at, op, key, &mut writers);
            }
        }
        let count = order.nodes.len();
        spend(steps, count * BitSet::words(count))?;
        order.predecessors = vec![Vec::new(); count];
        order.add_session_edges();
        order.add_reads_from_edges(observed, &initial, &writers)?;
        order.writes = vec![BitSet::new(count); keys.len()];
        for (at, node) in order.nodes.iter().enumerate().filter(|(_, node)| node.reads_from.is_none()) {
            order.writes[node.key].insert(at);
        }
        order.compute_closure(steps)?;
        Ok(order)
    }

    /// The operations on a shortest path from the operation `cause` to the operation `effect`.
    pub(super) fn chain(&self, cause: usize, effect: usize) -> Option<Vec<usize>> {
        let end = self.nodes.iter().position(|node| node.op == effect)?;
        let mut successors: Vec<Option<usize>> = vec![None; self.nodes.len()];
        let mut waiting = VecDeque::from([end]);
        while let Some(at) = waiting.pop_front() {
            if self.nodes[at].op == cause {
                let path = std::iter::successors(Some(at), |at| successors[*at]);
                let mut ops: Vec<usize> = path.map(|at| self.nodes[at].op).collect();
                ops.dedup();
                return Some(ops);
            }
            for &earlier in &self.predecessors[at] {
                if successors[earlier].is_none() {
                    successors[earlier] = Some(at);
                    waiting.push_back(earlier);
                }
            }
        }
        None
    }

    /// Adds the vertices of the history's operation number `at`: a read, a write or both. Records a write in `writers`.
    fn add_op<'o>(&mut self, at: usize, op: &'o ObservedOp, key: usize, writers: &mut Writers<'o>) {
        let (session, invoked, returned) = (op.session, op.invoked, op.returned());
        let node = |seen| OpNode { op: at, session, invoked, returned, key, reads_from: seen };
        if op.value_read().is_some() {
            self.nodes.push(node(Some(Vec::new())));
        }
        if let Some(value) = op.written() {
            writers.entry((key, value)).or_default().push(self.nodes.len());
            self.nodes.push(node(None));
        }
    }

    /// Adds the session order: an operation precedes those that were invoked after it returned. Only the latest predecessors
    /// are stored; they imply the others.
    fn add_session_edges(&mut self) {
        let mut sessions: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
        for (at, node) in self.nodes.iter().enumerate() {
            if at > 0 && self.nodes[at - 1].op == node.op {
                self.predecessors[at].push(at - 1);
            } else {
                sessions.entry(node.session).or_default().push(at);
            }
        }
        for firsts in sessions.values() {
            let nodes = &self.nodes;
            let mut ended: Vec<(usize, usize)> =
                firsts.iter().filter_map(|&at| nodes[at].returned.map(|returned| (returned, at))).collect();
            netsplit_sim::base::sort(&mut ended);
            let latest: Vec<usize> = ended
                .iter()
                .scan(0, |latest, &(_, at)| {
                    *latest = nodes[at].invoked.max(*latest);
                    Some(*latest)
                })
                .collect();
            for &at in firsts {
                let known = ended.partition_point(|&(returned, _)| returned < nodes[at].invoked);
                let Some(latest) = known.checked_sub(1).map(|last| latest[last]) else { continue };
                let last = ended[..known].iter().rev().take_while(|(returned, _)| *returned > latest);
                let is_two = |first: usize| nodes.get(first + 1).is_some_and(|next| next.op == nodes[first].op);
                let before: Vec<usize> = last.map(|&(_, first)| first + usize::from(is_two(first))).collect();
                self.predecessors[at].extend(before);
            }
        }
    }

    /// Adds the order from each write to the reads that returned it.
    fn add_reads_from_edges(
        &mut self,
        observed: &Observed,
        initial: &[Datum],
        writers: &Writers<'_>,
    ) -> Result<(), Stop> {
        for at in 0..self.nodes.len() {
            let node = &self.nodes[at];
            let Some(value) = observed.ops()[node.op].value_read().filter(|_| node.reads_from.is_some()) else {
                continue;
            };
            let sources = |value: &Datum| self.source_of(at, value, initial, writers);
            let whole = sources(value);
            let all = if whole.is_some() { vec![whole] } else { value.alternatives().iter().map(sources).collect() };
            let Some(seen) = all.into_iter().collect::<Option<Vec<ReadSource>>>().filter(|all| !all.is_empty()) else {
                return Err(Stop::BadPattern(BadPattern::ThinAirRead, vec![node.op]));
            };
            for source in &seen {
                match source {
                    ReadSource::Initial => {}
                    ReadSource::Write(write) => self.predecessors[at].push(*write),
                    ReadSource::Ambiguous => self.is_ambiguous = true,
                }
            }
            self.nodes[at].reads_from = Some(seen);
        }
        Ok(())
    }

    /// Where the `value` that vertex `read` returned came from: the key's initial value, one write, or one of several.
    /// `None` if nothing can explain it.
    fn source_of(&self, read: usize, value: &Datum, initial: &[Datum], writers: &Writers<'_>) -> Option<ReadSource> {
        let OpNode { op, key, .. } = self.nodes[read];
        let writers = writers.get(&(key, value)).map_or(&[][..], Vec::as_slice);
        let mut others = writers.iter().filter(|write| self.nodes[**write].op != op);
        match (initial[key] == *value, others.next(), others.next()) {
            (true, None, _) => Some(ReadSource::Initial),
            (false, Some(write), None) => Some(ReadSource::Write(*write)),
            (false, None, _) => None,
            _ => Some(ReadSource::Ambiguous),
        }
    }

    /// Computes each vertex's causal past (the transitive closure). Fails on a cycle, or if the budget `steps` runs
    /// out.
    fn compute_closure(&mut self, steps: &mut u64) -> Result<(), Stop> {
        let count = self.nodes.len();
        let sorted = topological_sort(&self.predecessors).map_err(|cycle| {
            let mut ops: Vec<usize> = cycle.iter().map(|&at| self.nodes[at].op).collect();
            ops.dedup();
            let first = cycle.iter().position(|&at| self.nodes[at].reads_from.is_some()).unwrap_or(0);
            let first = ops.iter().position(|&op| op == self.nodes[cycle[first]].op).unwrap_or(0);
            ops.rotate_left(first);
            Stop::BadPattern(BadPattern::CyclicCo, ops)
        })?;
        self.past = vec![BitSet::new(count); count];
        for at in sorted {
            let mut past = BitSet::new(count);
            spend(steps, self.predecessors[at].len() * BitSet::words(count))?;
            for &earlier in &self.predecessors[at] {
                past.union_with(&self.past[earlier]);
                past.insert(earlier);
            }
            self.past[at] = past;
        }
        Ok(())
    }
}

/// Sorts a graph topologically; `before` lists each vertex's predecessors. The error is a cycle, in which each vertex
/// depends on the next one.
pub(super) fn topological_sort(before: &[Vec<usize>]) -> Result<Vec<usize>, Vec<usize>> {
    let mut after: Vec<Vec<usize>> = vec![Vec::new(); before.len()];
    let mut waits: Vec<usize> = before.iter().map(Vec::len).collect();
    for (at, all) in before.iter().enumerate() {
        all.iter().for_each(|&earlier| after[earlier].push(at));
    }
    let mut sorted: Vec<usize> = (0..before.len()).filter(|&at| waits[at] == 0).collect();
    let mut next = 0;
    while let Some(&at) = sorted.get(next) {
        next += 1;
        for &later in &after[at] {
            waits[later] -= 1;
            if waits[later] == 0 {
                sorted.push(later);
            }
        }
    }
    let Some(mut at) = waits.iter().position(|&waits| waits > 0) else { return Ok(sorted) };
    // Each node that still waits depends on another one that waits, so following them leads into a cycle.
    let mut path: Vec<usize> = Vec::new();
    while !path.contains(&at) {
        path.push(at);
        at = *before[at].iter().find(|&&earlier| waits[earlier] > 0).expect("one of these waits");
    }
    let start = path.iter().position(|&other| other == at).expect("the way has come back");
    Err(path.split_off(start))
}
