//! D4: with siblings, every acknowledged write is still on some disk, or a write is whose writer had seen it. What writers had
//! seen is derived from the replies to clients, not from the replicas' version vectors, which may be wrong. Checks only keys that
//! are read and written and nothing else, each value once.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_check::invariant::{Invariant, Report};
use netsplit_sim::base::{ClientId, OpId};
use netsplit_sim::protocol::{Key, Operation, Update, Value};
use netsplit_sim::sim::{Kind, Outcome, Payload};

use super::look::Look;
use crate::leaderless::node::{Conflicts, Content};

/// The writes, what their writers had seen, and which of them were acknowledged.
#[derive(Clone, Debug, Default)]
pub(super) struct Promises {
    open: BTreeMap<OpId, (ClientId, Operation)>,
    /// For each client and key, what the client's last read returned.
    told: BTreeMap<(ClientId, Key), BTreeSet<Value>>,
    /// For each value, the values that its writer had seen, directly or through others.
    seen: BTreeMap<(Key, Value), BTreeSet<Value>>,
    /// Acknowledged writes that no later acknowledged write has seen.
    promised: BTreeSet<(Key, Value)>,
    /// Keys that are not checked: a value was written twice, or there were deletions or updates of the present value.
    unclear: BTreeSet<Key>,
}

impl Promises {
    pub(super) fn see(&mut self, look: &Look<'_>, report: &mut Report) {
        let mut must_look = !look.wiped.is_empty();
        for record in look.records {
            match &record.kind {
                Kind::Invoked { op, client, operation } => self.invoked(look, *op, *client, operation),
                Kind::Sent { payload: Payload::Request(request), .. } => {
                    self.asked(request.id.op, request.context.0.is_some());
                }
                Kind::Ended { op, outcome } => must_look |= self.ended(*op, outcome),
                Kind::Persisted { .. } | Kind::Started { .. } | Kind::Stopped { .. } => must_look = true,
                _ => {}
            }
        }
        if must_look {
            self.judge(look, report);
        }
    }

    fn invoked(&mut self, look: &Look<'_>, op: OpId, client: ClientId, operation: &Operation) {
        let key = &operation.key;
        let config = look.world.protocol();
        let is_clear = match &operation.update {
            Update::Read | Update::ReadAt(_) => true,
            Update::Write(value) => self.seen.insert((key.clone(), value.clone()), BTreeSet::new()).is_none(),
            Update::CompareAndSet { .. }
            | Update::Append(_)
            | Update::Add(_)
            | Update::Delete
            | Update::Include(_)
            | Update::Exclude(_)
            | Update::Lock(_) => false,
        };
        if !is_clear || config.conflicts_of(key) != Conflicts::Siblings {
            self.unclear.insert(key.clone());
        }
        self.open.insert(op, (client, operation.clone()));
    }

    /// Called when an attempt is sent. Its write has seen what its client had seen, if it carries a context.
    fn asked(&mut self, op: OpId, has_context: bool) {
        let Some((client, operation)) = self.open.get(&op).filter(|_| has_context) else { return };
        let Update::Write(value) = &operation.update else { return };
        let key = operation.key.clone();
        let told = self.told.get(&(*client, key.clone())).cloned().unwrap_or_default();
        let mut all = told.clone();
        for earlier in told {
            all.extend(self.seen.get(&(key.clone(), earlier)).cloned().unwrap_or_default());
        }
        self.seen.entry((key, value.clone())).or_default().extend(all);
    }

    /// Handles the end of an operation. Returns whether a write was acknowledged.
    fn ended(&mut self, op: OpId, outcome: &Outcome) -> bool {
        let Some((client, operation)) = self.open.remove(&op) else { return false };
        let Outcome::Ok { values, .. } = outcome else { return false };
        match operation.update {
            // A client that finds nothing keeps the context of its earlier read, and sends that with its next write.
            Update::Read | Update::ReadAt(_) if values.is_empty() => false,
            Update::Read | Update::ReadAt(_) => {
                self.told.insert((client, operation.key), values.iter().cloned().collect());
                false
            }
            Update::Write(value) => {
                let key = operation.key;
                // A write that has seen this one has also seen everything that this one had.
                for earlier in self.seen.get(&(key.clone(), value.clone())).cloned().unwrap_or_default() {
                    self.promised.remove(&(key.clone(), earlier));
                }
                self.promised.insert((key, value))
            }
            _ => false,
        }
    }

    fn judge(&self, look: &Look<'_>, report: &mut Report) {
        for (key, value) in self.promised.iter().filter(|(key, _)| !self.unclear.contains(key)) {
            report.must(self.is_kept(look, key, value), Invariant::NoLostUpdate, || {
                format!("{key} = {value} was confirmed to a client, but no disk holds it or anything that replaced it")
            });
        }
    }

    fn is_kept(&self, look: &Look<'_>, key: &Key, value: &Value) -> bool {
        look.world.nodes().any(|(_, slot)| {
            let versions = slot.disk().durable().cells.get(key);
            let contents = versions.map(|versions| versions.contents()).unwrap_or_default();
            contents.iter().any(|content| match content {
                Content::Value(held) if held == value => true,
                Content::Value(held) => {
                    self.seen.get(&(key.clone(), held.clone())).is_some_and(|seen| seen.contains(value))
                }
                Content::Deleted => false,
            })
        })
    }
}
