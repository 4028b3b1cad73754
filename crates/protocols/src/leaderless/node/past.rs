//! The causal dependencies of a write: for each key how much its writer had seen of it, as a timestamp or a version vector. A
//! client carries its own dependencies along, as the client library of COPS does (W. Lloyd et al., "Don't Settle for Eventual:
//! Scalable Causal Consistency for Wide-Area Storage with COPS", SOSP 2011, section 4.2). Here they are complete: each key that was
//! seen has one entry, however long ago that was. COPS sends only the nearest ones, and follows the others from version to version.
//! Replicas here keep only the latest version of a key, so that such a chain could be broken.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_sim::base::Wall;
use netsplit_sim::data::{MergeNote, Stamp, VersionVector};
use netsplit_sim::protocol::{Context, Key};
use serde::{Deserialize, Serialize};

use super::version::Versions;

/// How much was seen of one key. A replica that has seen as much holds the versions that were seen, or later ones.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Seen {
    /// The timestamp of the latest write, with last-writer-wins.
    pub stamp: Option<Stamp>,
    /// The dots of all writes, where replicas assign them.
    pub names: VersionVector,
    /// When the latest of them was written, by its coordinator's wall clock.
    pub at: Option<Wall>,
}

impl Seen {
    /// Whether this covers all of the other.
    #[must_use]
    pub fn includes(&self, other: &Self) -> bool {
        self.stamp >= other.stamp && self.names.includes(&other.names)
    }

    /// Merges what else was seen.
    pub fn join(&mut self, other: &Self) {
        self.stamp = self.stamp.max(other.stamp);
        self.names.join(&other.names);
        self.at = self.at.max(other.at);
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Past(BTreeMap<Key, Seen>);

impl Past {
    #[must_use]
    pub fn get(&self, key: &Key) -> Option<&Seen> {
        self.0.get(key)
    }

    /// Each key of which something was seen.
    pub fn iter(&self) -> impl Iterator<Item = (&Key, &Seen)> {
        self.0.iter()
    }

    /// Adds what was seen of a key.
    pub fn add(&mut self, key: &Key, seen: &Seen) {
        self.0.entry(key.clone()).or_default().join(seen);
    }

    /// Merges another past.
    pub fn join(&mut self, other: &Self) {
        for (key, seen) in &other.0 {
            self.add(key, seen);
        }
    }

    /// The same without one key.
    #[must_use]
    pub fn without(mut self, key: &Key) -> Self {
        self.0.remove(key);
        self
    }
}

/// The versions of a key with their dependencies.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Resting {
    pub versions: Versions,
    /// What their writers had seen of other keys.
    pub past: Past,
}

impl Resting {
    /// Merges what another replica holds. The result has the dependencies of both.
    pub(super) fn merge(&mut self, other: &Self) -> Vec<MergeNote<super::Content>> {
        self.past.join(&other.past);
        self.versions.merge(&other.versions)
    }
}

/// What a client has seen and written. The client sends it with each request as an opaque context.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Session {
    /// Everything that later requests must observe.
    pub(super) past: Past,
    /// What it has read. A write replaces that, and not versions that it only depends on.
    pub(super) read: Past,
}

impl Session {
    /// Merges all contexts that the client sends. One that cannot be decoded counts as empty.
    pub(super) fn of(context: &Context) -> Self {
        let mut all = Self::default();
        let told: Vec<Context> = read(context).unwrap_or_default();
        for one in told.iter().filter_map(read::<Self>) {
            all.past.join(&one.past);
            all.read.join(&one.read);
        }
        all
    }

    /// What the client had read of a key, as an ordinary context for that key.
    pub(super) fn context_of(&self, key: &Key) -> Context {
        let names = self.read.get(key).map(|seen| &seen.names).filter(|names| !names.is_empty());
        Context(names.and_then(|names| postcard::to_allocvec(names).ok()).map(Into::into))
    }

    /// Records that the client has read or written these versions of a key.
    pub(super) fn sees(&mut self, key: &Key, versions: &Versions, has_read: bool) {
        if let Some(past) = versions.past() {
            self.past.join(past);
        }
        let seen = versions.seen();
        self.past.add(key, &seen);
        if has_read {
            self.read.add(key, &seen);
        }
    }

    /// The context that the client sends with its next request.
    pub(super) fn context(&self) -> Context {
        Context(postcard::to_allocvec(self).ok().map(Into::into))
    }
}

fn read<T: for<'de> Deserialize<'de>>(context: &Context) -> Option<T> {
    postcard::from_bytes(context.0.as_ref()?).ok()
}

impl Versions {
    /// The same versions, with dependencies.
    #[must_use]
    pub(super) fn resting(self, past: Past) -> Self {
        Self::Resting(Arc::new(Resting { versions: self, past }))
    }

    /// The dependencies, which only causal order keeps.
    #[must_use]
    pub fn past(&self) -> Option<&Past> {
        match self {
            Self::Resting(resting) => Some(&resting.past),
            Self::Lww(_)
            | Self::Siblings(_)
            | Self::ServerVectors(_)
            | Self::Counter(_)
            | Self::Set(_)
            | Self::Text(_)
            | Self::TwoPhaseSet(_)
            | Self::LwwSet(_) => None,
        }
    }

    /// How much of the key a replica with these versions has seen. Always empty for counters, sets and texts.
    #[must_use]
    pub fn seen(&self) -> Seen {
        match self {
            Self::Resting(resting) => resting.versions.seen(),
            Self::Lww(register) => {
                let stamp = register.newest().map(|newest| newest.stamp);
                Seen { stamp, names: VersionVector::new(), at: stamp.map(|stamp| stamp.wall) }
            }
            Self::Siblings(siblings) => {
                let at = siblings.values().map(|written| written.at).max();
                Seen { stamp: None, names: siblings.context(), at }
            }
            Self::ServerVectors(siblings) => {
                let at = siblings.values().map(|written| written.at).max();
                Seen { stamp: None, names: siblings.context(), at }
            }
            Self::Counter(_) | Self::Set(_) | Self::Text(_) | Self::TwoPhaseSet(_) | Self::LwwSet(_) => Seen::default(),
        }
    }
}
