//! What people are told while a minority is cut off, and what is left of it when the network is mended.

use std::collections::BTreeSet;

use netsplit_check::Recorded;
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::protocol::{Key, Order, Value};
use netsplit_sim::sim::{Command, Outcome};

use super::{APART, Probe, beside, name, number_of};
use crate::session::pacelc::PlaceError;

/// What was seen while a minority was cut off, and after it.
#[derive(Default)]
pub(in crate::session::pacelc) struct Parted {
    pub(in crate::session::pacelc) asked: u32,
    pub(in crate::session::pacelc) refused: u32,
    pub(in crate::session::pacelc) conflicts: u32,
    pub(in crate::session::pacelc) lost: u32,
}

impl Parted {
    pub(in crate::session::pacelc) fn add(&mut self, other: &Self) {
        self.asked += other.asked;
        self.refused += other.refused;
        self.conflicts += other.conflicts;
        self.lost += other.lost;
    }
}

impl<G: AsyncFnMut() -> bool> Probe<'_, G> {
    /// Cuts some nodes off, with the clients beside them, and lets everybody write and read, at once and once it has been noticed. Then
    /// mends the network and looks whether what was confirmed is still there.
    pub(in crate::session::pacelc) async fn ask_when_cut(mut self, away: &[NodeId]) -> Result<Parted, PlaceError> {
        let before = self.cluster.history().operations().len();
        let first = self.next_keys();
        self.cut_off(away);
        for (client, key) in self.readers().into_iter().zip(first) {
            self.ask(client, None, key, (self.change)(number_of(key)));
        }
        // Where somebody must say who takes the lead, they choose a server of the larger side.
        let to = self.nodes().find(|node| !away.contains(node));
        if let Some(to) = to {
            self.order(&Command::Order { node: Some(to), order: Order::Transfer { to } });
        }
        self.settle().await?;
        let (asked, refused) = self.ask_everything().await?;
        let changed = self.changed_since(before, |_| true);
        let is_away = |client: ClientId| away.iter().any(|node| beside(*node) == client);
        let (here, there) =
            (self.changed_since(before, is_away), self.changed_since(before, |client| !is_away(client)));
        self.order(&Command::HealAll);
        self.settle().await?;
        let before = self.cluster.history().operations().len();
        self.read_all(&changed, self.readers()).await?;
        let conflicts = here.iter().filter(|key| there.contains(key)).count() as u32;
        Ok(Parted { asked, refused, conflicts, lost: self.count_lost(&changed, before) })
    }

    /// Every client writes every key, then reads every key. Returns how many requests there were, and how many were not answered.
    async fn ask_everything(&mut self) -> Result<(u32, u32), PlaceError> {
        let keys = self.next_keys();
        let before = self.cluster.history().operations().len();
        for client in self.readers() {
            for key in keys.iter().copied() {
                self.ask(client, None, key, (self.change)(number_of(key) + i64::from(client.0) * APART));
            }
        }
        self.wait().await?;
        self.read_all(&keys, self.readers()).await?;
        let history = self.cluster.history();
        let all = &history.operations()[before..];
        let refused = all.iter().filter(|it| !it.is_ok()).count();
        Ok((all.len() as u32, refused as u32))
    }

    /// The keys that were changed since then by clients who were told ok.
    fn changed_since(&self, before: usize, by: impl Fn(ClientId) -> bool) -> Vec<usize> {
        let history = self.cluster.history();
        let is_change = |it: &&Recorded| !it.operation.update.is_read() && it.is_ok() && by(it.client);
        let changed: BTreeSet<&Key> =
            history.operations()[before..].iter().filter(is_change).map(|it| &it.operation.key).collect();
        (0..self.used).filter(|key| changed.contains(&name(*key))).collect()
    }

    /// Of how many keys all reads since then say that they were never changed.
    fn count_lost(&self, keys: &[usize], before: usize) -> u32 {
        let history = self.cluster.history();
        let shown = |key: &Key| {
            let reads = history.operations()[before..].iter().filter(|it| it.operation.key == *key);
            let mut found = reads.filter_map(|it| it.end.as_ref());
            found.any(|(_, end)| matches!(end, Outcome::Ok { values, .. } if values.iter().any(is_something)))
        };
        keys.iter().filter(|key| !shown(&name(**key))).count() as u32
    }

    fn cut_off(&mut self, away: &[NodeId]) {
        let (mut minority, mut others) = (Vec::new(), Vec::new());
        for node in self.nodes() {
            let side = if away.contains(&node) { &mut minority } else { &mut others };
            side.extend([Endpoint::Node(node), Endpoint::Client(beside(node))]);
        }
        self.order(&Command::Partition { groups: vec![minority, others] });
    }
}

/// Whether a value differs from that of a counter or a set that nobody has changed.
fn is_something(value: &Value) -> bool {
    match value {
        Value::Int(number) => *number != 0,
        Value::List(all) => !all.is_empty(),
        Value::Text(_) | Value::Bytes(_) => true,
    }
}
