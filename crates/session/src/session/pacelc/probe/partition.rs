//! Probes the responses that clients get while a minority is partitioned off, and which writes survive once the
//! partition heals.

use std::collections::BTreeSet;

use netsplit_check::RecordedOp;
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::protocol::{AdminCommand, Key, Value};
use netsplit_sim::sim::{Command, Outcome};

use super::{Probe, VALUE_STRIDE, base_value, key_name, local_client};
use crate::session::pacelc::PacelcError;

/// The counts observed during and after a partition.
#[derive(Default)]
pub(in crate::session::pacelc) struct PartitionStats {
    pub(in crate::session::pacelc) requests: u32,
    /// How many requests were rejected or timed out.
    pub(in crate::session::pacelc) unserved: u32,
    /// How many keys had acknowledged writes on both sides.
    pub(in crate::session::pacelc) conflicts: u32,
    /// How many keys lost their acknowledged writes.
    pub(in crate::session::pacelc) lost: u32,
}

impl PartitionStats {
    pub(in crate::session::pacelc) fn add(&mut self, other: &Self) {
        self.requests += other.requests;
        self.unserved += other.unserved;
        self.conflicts += other.conflicts;
        self.lost += other.lost;
    }
}

impl<G: AsyncFnMut() -> bool> Probe<'_, G> {
    /// Partitions off some nodes with their clients. Clients write immediately, then write and read again once the
    /// failure has been detected. Finally heals the partition, and checks whether the acknowledged writes survived.
    pub(in crate::session::pacelc) async fn probe_partition(
        mut self,
        away: &[NodeId],
    ) -> Result<PartitionStats, PacelcError> {
        let before = self.cluster.history().operations().len();
        let first = self.next_keys();
        self.partition_off(away);
        for (client, key) in self.readers().into_iter().zip(first) {
            self.invoke(client, None, key, (self.make_update)(base_value(key)));
        }
        // If the system needs a manual failover, promote a node on the majority side.
        let to = self.nodes().find(|node| !away.contains(node));
        if let Some(to) = to {
            self.apply(&Command::Order { node: Some(to), order: AdminCommand::Transfer { to } });
        }
        self.settle().await?;
        let (asked, refused) = self.write_and_read_all().await?;
        let changed = self.changed_since(before, |_| true);
        let is_away = |client: ClientId| away.iter().any(|node| local_client(*node) == client);
        let (here, there) =
            (self.changed_since(before, is_away), self.changed_since(before, |client| !is_away(client)));
        self.apply(&Command::HealAll);
        self.settle().await?;
        let before = self.cluster.history().operations().len();
        self.read_all(&changed, self.readers()).await?;
        let conflicts = here.iter().filter(|key| there.contains(key)).count() as u32;
        Ok(PartitionStats { requests: asked, unserved: refused, conflicts, lost: self.count_lost(&changed, before) })
    }

    /// Every client writes every key, then reads every key. Returns the number of requests, and how many of them did
    /// not succeed.
    async fn write_and_read_all(&mut self) -> Result<(u32, u32), PacelcError> {
        let keys = self.next_keys();
        let before = self.cluster.history().operations().len();
        for client in self.readers() {
            for key in keys.iter().copied() {
                self.invoke(
                    client,
                    None,
                    key,
                    (self.make_update)(base_value(key) + i64::from(client.0) * VALUE_STRIDE),
                );
            }
        }
        self.wait().await?;
        self.read_all(&keys, self.readers()).await?;
        let history = self.cluster.history();
        let all = &history.operations()[before..];
        let refused = all.iter().filter(|it| !it.is_ok()).count();
        Ok((all.len() as u32, refused as u32))
    }

    /// The keys with an acknowledged update, from operation `before` on, by a client that `by` accepts.
    fn changed_since(&self, before: usize, by: impl Fn(ClientId) -> bool) -> Vec<usize> {
        let history = self.cluster.history();
        let is_change = |it: &&RecordedOp| !it.operation.update.is_read() && it.is_ok() && by(it.client);
        let changed: BTreeSet<&Key> =
            history.operations()[before..].iter().filter(is_change).map(|it| &it.operation.key).collect();
        (0..self.keys_used).filter(|key| changed.contains(&key_name(*key))).collect()
    }

    /// Counts the keys that look unchanged in every read from operation `before` on.
    fn count_lost(&self, keys: &[usize], before: usize) -> u32 {
        let history = self.cluster.history();
        let shown = |key: &Key| {
            let reads = history.operations()[before..].iter().filter(|it| it.operation.key == *key);
            let mut found = reads.filter_map(|it| it.end.as_ref());
            found.any(|(_, end)| matches!(end, Outcome::Ok { values, .. } if values.iter().any(is_modified)))
        };
        keys.iter().filter(|key| !shown(&key_name(**key))).count() as u32
    }

    /// Partitions the nodes in `away`, with their co-located clients, from the other nodes and theirs.
    fn partition_off(&mut self, away: &[NodeId]) {
        let (mut minority, mut others) = (Vec::new(), Vec::new());
        for node in self.nodes() {
            let side = if away.contains(&node) { &mut minority } else { &mut others };
            side.extend([Endpoint::Node(node), Endpoint::Client(local_client(node))]);
        }
        self.apply(&Command::Partition { groups: vec![minority, others] });
    }
}

/// Whether a value differs from the initial value of a counter or a set.
fn is_modified(value: &Value) -> bool {
    match value {
        Value::Int(number) => *number != 0,
        Value::List(all) => !all.is_empty(),
        Value::Text(_) | Value::Bytes(_) => true,
    }
}
