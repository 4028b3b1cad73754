//! What clients had been told and what they knew, derived from the operations read so far.

use netsplit_protocols::leaderless::node::Content;
use netsplit_sim::base::{OpId, RecordId};
use netsplit_sim::protocol::{Element, Key, Update, Value};
use netsplit_sim::sim::Outcome;

use super::book::Book;
use super::spans::OperationBar;

/// How many operations before a write are searched for what its client had read.
const READS: usize = 1_000;

/// Whether the operation's client was told ok.
pub(super) fn is_confirmed(book: &Book, op: OpId) -> bool {
    book.operation(op).is_some_and(OperationBar::is_acknowledged)
}

/// Whether an operation adds to a number.
pub(super) fn is_addition(book: &Book, op: OpId) -> bool {
    book.operation(op).is_some_and(|bar| matches!(bar.operation.update, Update::Add(_)))
}

/// The record by which the operation's client was told ok.
pub(super) fn confirmed_at(bar: &OperationBar) -> Option<RecordId> {
    bar.ended.as_ref().filter(|_| bar.is_acknowledged()).map(|(stamp, _)| stamp.record)
}

/// Whether `later` began after the client of `earlier` had been told ok.
pub(super) fn came_after(book: &Book, later: OpId, earlier: OpId) -> bool {
    let end = book.operation(earlier).and_then(confirmed_at);
    matches!((end, book.operation(later)), (Some(end), Some(later)) if end < later.record)
}

/// Whether the client of a write knew of an earlier write: its own, or one that it had read.
pub(super) fn knew(book: &Book, writer: OpId, earlier: OpId, content: &Content) -> bool {
    let (Some(bar), Some(other)) = (book.operation(writer), book.operation(earlier)) else { return false };
    let has_read = |read: &&OperationBar| {
        let is_its = read.client == bar.client && read.operation.key == bar.operation.key;
        let values = match &read.ended {
            Some((stamp, Outcome::Ok { values, .. })) if stamp.record < bar.record => values,
            _ => return false,
        };
        let is_there = match content {
            Content::Value(value) => values.contains(value),
            Content::Deleted => values.is_empty(),
        };
        is_its && read.operation.update.is_read() && is_there
    };
    (bar.client == other.client && came_after(book, writer, earlier))
        || book.operations.iter().rev().skip_while(|read| read.record > bar.record).take(READS).any(|it| has_read(&it))
}

/// The deletion that came after all other writes of a key, and whether its client was told ok. `None` if the order is uncertain.
pub(super) fn last_deletion(book: &Book, key: &Key) -> Option<(OpId, bool)> {
    let of_key = || book.operations.iter().filter(|bar| bar.operation.key == *key && !bar.operation.update.is_read());
    let last = of_key().next_back().filter(|bar| bar.operation.update == Update::Delete)?;
    let is_settled = |bar: &OperationBar| {
        bar.op == last.op
            || bar.operation.update == Update::Delete
            || bar
                .ended
                .as_ref()
                .is_some_and(|(stamp, outcome)| *outcome != Outcome::Unknown && stamp.record < last.record)
    };
    of_key().all(is_settled).then(|| (last.op, last.is_acknowledged()))
}

pub(super) fn lists(content: &Content, element: &Element) -> bool {
    matches!(content, Content::Value(Value::List(list)) if list.contains(element))
}

/// Whether an operation may add this element.
pub(super) fn adds(update: &Update, element: &Element) -> bool {
    match update {
        Update::Include(added) | Update::Append(added) => added == element,
        Update::Write(Value::List(list)) => list.contains(element),
        Update::Write(_) | Update::CompareAndSet { .. } => true,
        Update::Read | Update::ReadAt(_) | Update::Delete | Update::Add(_) | Update::Exclude(_) | Update::Lock(_) => {
            false
        }
    }
}
