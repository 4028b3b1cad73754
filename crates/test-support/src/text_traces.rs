//! Replays editing traces of real documents, from Joseph Gentle's and Martin Kleppmann's collections, on the text CRDT.
//! A trace has either one editor, or several who each edit at exactly the version that they originally saw. Used by
//! both tests and benchmarks.

use std::fs::File;
use std::path::Path;

use flate2::read::GzDecoder;
use netsplit_sim::base::NodeId;
use netsplit_sim::data::{Dot, Text, TextChange, VersionVector};
use serde::Deserialize;

/// An editing trace in its file format.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Trace {
    #[serde(default)]
    pub start_content: String,
    pub end_content: String,
    /// The number of editors in a concurrent trace, or 0 in a sequential one.
    #[serde(default)]
    pub num_agents: usize,
    pub txns: Vec<Transaction>,
}

/// A group of edits made together.
#[derive(Deserialize)]
pub struct Transaction {
    /// The indexes of the latest transactions that the editor had seen.
    #[serde(default)]
    pub parents: Vec<usize>,
    #[serde(default)]
    pub agent: usize,
    /// Each edit's position, number of deleted characters and inserted text.
    pub patches: Vec<(u64, u64, String)>,
}

impl Trace {
    pub fn load(path: &Path) -> Self {
        let file = File::open(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        serde_json::from_reader(GzDecoder::new(file)).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
    }

    pub fn is_concurrent(&self) -> bool {
        self.num_agents > 0
    }

    pub fn edits(&self) -> usize {
        self.txns.iter().map(|transaction| transaction.patches.len()).sum()
    }

    /// Replays all edits on one replica. Returns the text and the changes that the replica would send.
    pub fn typed(&self) -> (Text, Vec<TextChange>) {
        let mut text = Text::new();
        let mut changes: Vec<TextChange> = text.splice(NodeId(1), 0, 0, &self.start_content).into_iter().collect();
        for (at, removed, inserted) in self.txns.iter().flat_map(|transaction| &transaction.patches) {
            changes.extend(text.splice(NodeId(1), *at, *removed, inserted));
        }
        (text, changes)
    }

    /// Replays each editor's edits on a separate replica, which first receives exactly the changes that the editor had
    /// seen. Returns the replicas and the changes that each made.
    pub fn together(&self) -> (Vec<Text>, Vec<Vec<TextChange>>) {
        let mut replicas = vec![Text::new(); self.num_agents];
        let mut sent: Vec<Vec<(usize, TextChange)>> = vec![Vec::new(); self.num_agents];
        // The editor's version vector after each transaction.
        let mut seen: Vec<VersionVector> = Vec::with_capacity(self.txns.len());
        for (number, transaction) in self.txns.iter().enumerate() {
            let mut version = VersionVector::new();
            transaction.parents.iter().for_each(|parent| version.join(&seen[*parent]));
            let replica = &mut replicas[transaction.agent];
            deliver(replica, &version, &sent);
            assert!(*replica.seen() == version, "an editor had seen less than it wrote itself");
            let author = NodeId::from_slot(transaction.agent);
            for (at, removed, inserted) in &transaction.patches {
                if let Some(change) = replica.splice(author, *at, *removed, inserted) {
                    sent[transaction.agent].push((number, change));
                }
            }
            seen.push(replica.seen().clone());
        }
        let changes = sent.into_iter().map(|sent| sent.into_iter().map(|(_, change)| change).collect());
        (replicas, changes.collect())
    }
}

/// Delivers the changes in `version` that the replica is missing, in the order in which they were made.
fn deliver(replica: &mut Text, version: &VersionVector, sent: &[Vec<(usize, TextChange)>]) {
    let mut missing: Vec<&(usize, TextChange)> = Vec::new();
    for Dot { actor, count } in version.iter() {
        missing.extend(&sent[actor.slot()][replica.seen().get(actor) as usize..count as usize]);
    }
    missing.sort_by_key(|(number, _)| *number);
    for (_, change) in missing {
        let received = replica.receive(change.clone());
        assert!(received.missing.is_empty() && received.refused.is_empty(), "what was written before is here");
    }
}
