//! The latest part of a long history, with the earlier operations on which it depends: writes whose value was read since,
//! and all updates that accumulate. Leaving out the rest can only hide a violation, never make one up.

use std::collections::BTreeSet;

use netsplit_check::Observed;
use netsplit_sim::protocol::{Update, Value};
use netsplit_sim::sim::Outcome;

use super::Seen;
use super::linearizability::observed;
use crate::chronicle::OperationBar;

/// How many of the latest operations before the cursor are checked.
const LATEST: usize = 400;

/// The most earlier operations that are checked with them: each check reads them all.
const EARLIER: usize = 3_000;

/// The part of the history that is checked.
pub(super) struct Window<'a> {
    /// The history as checkers see it.
    pub(super) history: Observed,
    /// The operations, in that order.
    pub(super) operations: Vec<&'a OperationBar>,
    /// How many of them are included only because later ones depend on them.
    pub(super) earlier: usize,
    /// Whether all earlier operations on which the latest depend are included.
    pub(super) is_whole: bool,
}

impl<'a> Window<'a> {
    pub(super) fn latest(seen: &Seen<'a>) -> Self {
        let all = seen.operations();
        let (before, latest) = all.split_at(all.len().saturating_sub(LATEST));
        let read = Read::by(seen, latest);
        let needed: Vec<&OperationBar> = before.iter().filter(|bar| read.needs(&bar.operation.update)).collect();
        let earlier = needed.len().min(EARLIER);
        let is_whole = earlier == needed.len();
        let operations: Vec<&OperationBar> = needed[needed.len() - earlier..].iter().copied().chain(latest).collect();
        Self { history: observed(seen, &operations), operations, earlier, is_whole }
    }
}

/// The values that some operations have read or expected.
struct Read<'a> {
    values: BTreeSet<&'a Value>,
    /// Whether one of them found or expected no value.
    nothing: bool,
}

impl<'a> Read<'a> {
    fn by(seen: &Seen<'_>, operations: &'a [OperationBar]) -> Self {
        let mut read = Self { values: BTreeSet::new(), nothing: false };
        for bar in operations {
            match (&bar.operation.update, &bar.ended) {
                (Update::Read | Update::ReadAt(_), Some((stamp, Outcome::Ok { values, .. })))
                    if seen.has(stamp.record) =>
                {
                    read.nothing |= values.is_empty();
                    read.values.extend(values);
                }
                (Update::CompareAndSet { expect, .. }, _) => {
                    read.nothing |= expect.is_none();
                    read.values.extend(expect);
                }
                _ => {}
            }
        }
        read
    }

    fn needs(&self, update: &Update) -> bool {
        match update {
            Update::Read | Update::ReadAt(_) => false,
            Update::Write(value) | Update::CompareAndSet { value, .. } => self.values.contains(value),
            Update::Delete => self.nothing,
            Update::Append(_) | Update::Add(_) | Update::Include(_) | Update::Exclude(_) | Update::Lock(_) => true,
        }
    }
}
