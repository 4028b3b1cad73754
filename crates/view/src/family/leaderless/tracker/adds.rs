//! Follows the adds to a number at leaderless replicas: the sums that they lead to, and which of them a client drops when
//! it replaces siblings by one value.

use netsplit_protocols::leaderless::node::{VersionContent, Versions};
use netsplit_sim::base::{NodeId, OpId, Wall};
use netsplit_sim::data::LwwTimestamp;
use netsplit_sim::protocol::{Key, Update, Value};
use netsplit_sim::sim::Outcome;

use super::ReplicaTracker;
use super::lineage::siblings;
use crate::trace::index::{AppliedAdd, OperationSpan, SiblingRead, Tables, TracePoint, WriteBack};

/// What an operation adds, if it is an add.
fn amount(tables: &Tables, op: OpId) -> Option<i64> {
    if let Update::Add(amount) = tables.operation(op)?.operation.update { Some(amount) } else { None }
}

/// Records the sum that a coordinator has arrived at, if the write `op` is an add.
pub(super) fn record_sum(
    op: OpId,
    (node, when): (NodeId, TracePoint),
    contents: &[VersionContent],
    (stamps, written_at): ([Option<LwwTimestamp>; 2], Option<Wall>),
    tables: &mut Tables,
) {
    let is_known = tables.applied_adds.last().is_some_and(|last| (last.op, last.node) == (op, node));
    if let Some(amount) = amount(tables, op).filter(|_| !is_known)
        && let [content] = contents
        && let Some(Value::Int(sum)) = content.value()
    {
        tables.applied_adds.push(AppliedAdd {
            when,
            op,
            node,
            values: [sum.saturating_sub(amount), *sum],
            stamps,
            written_at,
        });
    }
}

/// The option that a write carries out, if its client has just read siblings.
pub(super) fn chosen_option<'a>(write: &OperationSpan, tables: &'a Tables) -> Option<&'a WriteBack> {
    let Update::Write(Value::Int(value)) = write.operation.update else { return None };
    let is_own = |read: &&SiblingRead| tables.operation(read.op).is_some_and(|it| it.client == write.client);
    let read =
        tables.sibling_reads.iter().rev().take(8).find(is_own).filter(|read| read.when.at == write.invoked_at)?;
    read.options.iter().rfind(|option| option.value == value)
}

impl ReplicaTracker {
    /// Whether one of the siblings among a key's versions includes an add.
    pub(crate) fn has_sibling_with(&self, key: &Key, versions: &Versions, add: OpId) -> bool {
        siblings(versions).into_iter().any(|sibling| self.lineage.includes(key, sibling, add))
    }

    /// Records what a client could write back, if the operation that has ended read siblings that are sums.
    pub(crate) fn record_sibling_read(&self, op: OpId, when: TracePoint, tables: &mut Tables) {
        if let Some(options) = tables.operation(op).and_then(|read| self.write_backs(read, tables)) {
            tables.sibling_reads.push(SiblingRead { when, op, options });
        }
    }

    fn write_backs(&self, read: &OperationSpan, tables: &Tables) -> Option<Vec<WriteBack>> {
        let (_, Outcome::Ok { values, .. }) = read.ended.as_ref()? else { return None };
        let key = (values.len() > 1).then_some(&read.operation.key)?;
        let tips = self.lineage.updates_behind(key, values, &self.states.all_held(key).collect::<Vec<_>>())?;
        let mut options = Vec::new();
        for (value, tip) in values.iter().zip(&tips) {
            let Value::Int(value) = *value else { return None };
            let dropped = self.lineage.missing_from([*tip; 2], &tips);
            options.push(WriteBack { value, dropped, builds_on: *tip, combined: Vec::new() });
        }
        netsplit_sim::base::sort_by_key(&mut options, |option| option.value);
        let greatest = options.last()?;
        let total = greatest
            .dropped
            .iter()
            .try_fold(greatest.value, |sum, op| sum.checked_add(amount(tables, *op).unwrap_or(0)))?;
        let (builds_on, combined) = (greatest.builds_on, greatest.dropped.clone());
        options.push(WriteBack { value: total, dropped: Vec::new(), builds_on, combined });
        Some(options)
    }
}
