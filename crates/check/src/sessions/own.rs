//! What a session may read after its own writes and reads. Both checks are exact for their definitions: a read breaks the
//! guarantee if no choice among the writes that may explain it keeps the guarantee.

use std::collections::BTreeMap;

use super::SessionFindings;
use super::registers::{KeyId, Registers, SessionRead};
use crate::observed::Datum;

/// Checks read-your-writes: after an acknowledged write, the reads of its session return this write, one of another
/// session, or one that the session itself made later or at the same time.
pub(super) fn read_your_writes(registers: &Registers<'_>, report: &mut SessionFindings) {
    for (&name, session) in &registers.sessions {
        for read in &session.reads {
            let own = session.acknowledged.get(&read.key).and_then(|own| own.latest_before(read.call));
            let Some((latest_call, latest)) = own else { continue };
            let is_explained = |value: &Datum| {
                // A value that was never written says nothing about the order of writes.
                registers.sources(read, value).next().is_none() || {
                    // If values repeat, the latest write before the read's end explains most reads: try it first.
                    let writers = registers.writers(read.key, value);
                    let begun = writers.partition_point(|&write| registers.op(write).invoked < read.returned);
                    let mut writers = writers[..begun].iter().rev().chain(&writers[begun..]);
                    writers.any(|&write| write != read.op && is_possible(registers, name, read, latest_call, write))
                }
            };
            if !read.values.iter().any(is_explained) {
                report.add(read.op, read.returned, vec![latest]);
            }
        }
    }
}

/// Whether read-your-writes lets `read` return `write`, given that the session's latest acknowledged write before the
/// read was invoked at event `latest_call`.
fn is_possible(registers: &Registers<'_>, session: u64, read: &SessionRead, latest_call: usize, write: usize) -> bool {
    let writer = registers.op(write);
    if writer.session != session {
        return true;
    }
    // A write without a response may take effect after later ones.
    let is_replaced = writer.returned().is_some_and(|returned| returned < latest_call);
    writer.invoked < read.returned && !is_replaced
}

/// Checks monotonic reads: a session's view of a key only moves forward, so whenever a value newly appears, there must
/// be one more write of it.
pub(super) fn monotonic_reads(registers: &Registers<'_>, report: &mut SessionFindings) {
    for (&name, session) in &registers.sessions {
        let mut by_key: BTreeMap<KeyId, Vec<&SessionRead>> = BTreeMap::new();
        for read in &session.reads {
            let [value] = &*read.values else { continue };
            // A value that was never written says nothing about the order of writes.
            if registers.sources(read, value).next().is_some() {
                by_key.entry(read.key).or_default().push(read);
            }
        }
        for reads in by_key.values() {
            if let Some((read, against)) = first_regression(registers, name, reads) {
                report.add(read.op, read.returned, against);
            }
        }
    }
}

/// The first read that returns to a value when no write of it is left, and what the read contradicts: the last read of that
/// value, and the read just before this one.
fn first_regression<'s>(
    registers: &Registers<'_>,
    session: u64,
    reads: &[&'s SessionRead],
) -> Option<(&'s SessionRead, Vec<usize>)> {
    let mut supplies: BTreeMap<&Datum, UnusedWrites> = BTreeMap::new();
    let mut last: Option<&SessionRead> = None;
    for read in reads {
        let value = &read.values[0];
        let is_new = last.is_none_or(|last| last.values[0] != *value);
        let is_initial = last.is_none() && registers.is_initial(read.key, value);
        let supply = supplies.entry(value).or_insert_with(|| UnusedWrites::new(registers, session, read));
        if is_new && !is_initial && !supply.take(read) {
            let before = last.map(|last| last.op);
            return Some((read, supply.last_read.into_iter().chain(before).collect()));
        }
        supply.last_read = Some(read.op);
        last = Some(read);
    }
    None
}

/// The writes of one value that do not explain a read of this session yet.
struct UnusedWrites {
    /// How many are by other sessions: they may take effect at any time.
    others: usize,
    /// The invocations of the session's own ones, the last first: a read cannot return what its session writes after the read.
    own: Vec<usize>,
    last_read: Option<usize>,
}

impl UnusedWrites {
    /// Collects all writes of the value that `read` returned, split into the session's own and those of others.
    fn new(registers: &Registers<'_>, session: u64, read: &SessionRead) -> Self {
        let writers = registers.writers(read.key, &read.values[0]).iter().map(|&op| registers.op(op));
        let (own, others): (Vec<_>, Vec<_>) = writers.partition(|op| op.session == session);
        Self { others: others.len(), own: own.iter().rev().map(|op| op.invoked).collect(), last_read: None }
    }

    /// Uses up one write to explain `read`; false if none is left. Prefers the session's own: those of others can
    /// explain later reads as well.
    fn take(&mut self, read: &SessionRead) -> bool {
        if self.own.last().is_some_and(|&invoked| invoked < read.returned) {
            self.own.pop();
            return true;
        }
        let is_left = self.others > 0;
        self.others -= usize::from(is_left);
        is_left
    }
}
