//! Searches a causal order for the bad patterns of each variant of causal consistency.

use std::collections::BTreeMap;

use super::bits::BitSet;
use super::order::{CausalOrder, OpNode, ReadSource, Stop, spend, topological_sort};
use super::{BadPattern, CausalLevel};

/// Searches for the patterns that violate a variant of causal consistency, and returns the first as an error. Building
/// the order has already ruled out `ThinAirRead` and `CyclicCo`.
pub(super) fn find(order: &CausalOrder, level: CausalLevel, steps: &mut u64) -> Result<(), Stop> {
    check_causal(order, steps)?;
    match level {
        CausalLevel::Causal => Ok(()),
        CausalLevel::Convergent => check_convergent(order, steps),
        CausalLevel::Memory => check_memory(order, steps),
    }
}

/// The reads in the causal graph, each with its vertex index and the sources of its values.
fn reads(order: &CausalOrder) -> impl Iterator<Item = (usize, &OpNode, &[ReadSource])> {
    order.nodes.iter().enumerate().filter_map(|(at, node)| Some((at, node, node.reads_from.as_deref()?)))
}

/// The reads that exactly one write explains, as pairs of vertex indexes: the read and that write.
fn unambiguous_reads(order: &CausalOrder) -> impl Iterator<Item = (usize, usize)> {
    reads(order).filter_map(|(at, _, seen)| match seen {
        [ReadSource::Write(write)] => Some((at, *write)),
        _ => None,
    })
}

/// Finds reads of values that had been overwritten in their causal past.
fn check_causal(order: &CausalOrder, steps: &mut u64) -> Result<(), Stop> {
    for (at, node, seen) in reads(order) {
        let (past, writes) = (&order.past[at], &order.writes[node.key]);
        let mut first = None;
        for source in seen {
            spend(steps, BitSet::words(order.nodes.len()))?;
            let replaced = match *source {
                ReadSource::Ambiguous => None,
                ReadSource::Initial => {
                    past.intersection(writes).next().map(|by| (BadPattern::WriteCoInitRead, vec![by]))
                }
                ReadSource::Write(write) => {
                    let mut later =
                        past.intersection(writes).filter(|&by| by != write && order.past[by].contains(write));
                    later.next().map(|by| (BadPattern::WriteCoRead, vec![write, by]))
                }
            };
            let Some(replaced) = replaced else {
                first = None;
                break;
            };
            first.get_or_insert(replaced);
        }
        if let Some((pattern, others)) = first {
            return Err(bad_pattern(order, pattern, [at].into_iter().chain(others)));
        }
    }
    Ok(())
}

/// Checks causal convergence by building the conflict order: a read that returned one write, with another write of the
/// key in its past, shows that the other one was overwritten. Together with the causal order, this must have no cycle.
fn check_convergent(order: &CausalOrder, steps: &mut u64) -> Result<(), Stop> {
    let mut before = order.predecessors.clone();
    let mut shown: BTreeMap<(usize, usize), usize> = BTreeMap::new();
    for (read, write) in unambiguous_reads(order) {
        spend(steps, BitSet::words(order.nodes.len()))?;
        for other in order.past[read].intersection(&order.writes[order.nodes[read].key]) {
            if other != write && !order.past[write].contains(other) && !shown.contains_key(&(other, write)) {
                spend(steps, 1)?;
                before[write].push(other);
                shown.insert((other, write), read);
            }
        }
    }
    let Err(cycle) = topological_sort(&before) else { return Ok(()) };
    let mut reads = Vec::new();
    let mut writes = Vec::new();
    for (place, &at) in cycle.iter().enumerate() {
        let earlier = cycle[(place + 1) % cycle.len()];
        if let Some(&read) = shown.get(&(earlier, at)) {
            reads.push(read);
            writes.extend([earlier, at]);
        }
    }
    Err(bad_pattern(order, BadPattern::CyclicCf, reads.into_iter().chain(writes)))
}

/// Checks causal memory: each session's reads, up to its last one, must fit a single happens-before order of writes.
fn check_memory(order: &CausalOrder, steps: &mut u64) -> Result<(), Stop> {
    let mut sessions: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
    for (at, node, _) in reads(order) {
        sessions.entry(node.session).or_default().push(at);
    }
    for session in sessions.values() {
        let is_earlier = |first: usize, second: usize| order.nodes[first].is_earlier_in_session(&order.nodes[second]);
        // The last reads of a session are those that no other one follows. There are several if operations overlap.
        let is_last = |&&at: &&usize| !session.iter().rev().any(|&later| is_earlier(at, later));
        for &last in session.iter().filter(is_last) {
            let own = |&&at: &&usize| at == last || is_earlier(at, last);
            let own: Vec<usize> = session.iter().filter(own).copied().collect();
            HappensBefore::new(order, last, steps)?.saturate(&own, steps)?;
        }
    }
    Ok(())
}

/// The causal past of one read, with the order of writes that its session's reads show.
struct HappensBefore<'o> {
    order: &'o CausalOrder,
    /// The predecessors of each node; empty for nodes outside the read's past.
    past: Vec<BitSet>,
    /// The vertices in the read's causal past, and the read itself.
    members: Vec<usize>,
}

impl<'o> HappensBefore<'o> {
    /// Starts from the causal past of vertex `last`, a session's last read. The work is charged to the budget `steps`.
    fn new(order: &'o CausalOrder, last: usize, steps: &mut u64) -> Result<Self, Stop> {
        let count = order.nodes.len();
        let all = &order.past[last];
        let members: Vec<usize> = all.intersection(all).chain([last]).collect();
        spend(steps, (members.len() + 1) * BitSet::words(count) + count)?;
        let mut past = vec![BitSet::new(0); count];
        for &at in &members {
            past[at] = order.past[at].clone();
        }
        Ok(Self { order, past, members })
    }

    /// Adds the orderings of writes that the session's reads (`own`) imply, until a fixed point. Fails on a
    /// contradiction.
    fn saturate(&mut self, own: &[usize], steps: &mut u64) -> Result<(), Stop> {
        let mut is_new = true;
        while is_new {
            is_new = false;
            for &read in own {
                let node = &self.order.nodes[read];
                let (writes, seen) = (&self.order.writes[node.key], node.reads_from.as_deref().unwrap_or_default());
                spend(steps, BitSet::words(self.order.nodes.len()))?;
                match *seen {
                    [ReadSource::Initial] => {
                        if let Some(write) = self.past[read].intersection(writes).next() {
                            return Err(bad_pattern(self.order, BadPattern::WriteHbInitRead, [read, write]));
                        }
                    }
                    [ReadSource::Write(write)] => {
                        let is_unknown = |&other: &usize| other != write && !self.past[write].contains(other);
                        let others: Vec<usize> = self.past[read].intersection(writes).filter(is_unknown).collect();
                        for other in others {
                            is_new = true;
                            self.put_before(read, other, write, steps)?;
                        }
                    }
                    _ => {}
                }
            }
        }
        Ok(())
    }

    /// Orders write `first` before write `second`, as `read` requires, and updates the closure. Fails on a cycle.
    fn put_before(&mut self, read: usize, first: usize, second: usize, steps: &mut u64) -> Result<(), Stop> {
        if self.past[first].contains(second) {
            return Err(bad_pattern(self.order, BadPattern::CyclicHb, [read, first, second]));
        }
        spend(steps, self.members.len())?;
        let mut more = self.past[first].clone();
        more.insert(first);
        for &at in &self.members {
            if at == second || self.past[at].contains(second) {
                spend(steps, BitSet::words(self.order.nodes.len()))?;
                self.past[at].union_with(&more);
            }
        }
        Ok(())
    }
}

/// The `Stop` that reports a violating pattern found at these graph vertices, listing each operation once.
fn bad_pattern(order: &CausalOrder, pattern: BadPattern, nodes: impl IntoIterator<Item = usize>) -> Stop {
    let mut ops: Vec<usize> = Vec::new();
    for at in nodes {
        let op = order.nodes[at].op;
        if !ops.contains(&op) {
            ops.push(op);
        }
    }
    Stop::BadPattern(pattern, ops)
}
