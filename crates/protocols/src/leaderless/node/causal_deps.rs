//! The causal dependencies of a write: for each key how much its writer had seen of it, as a timestamp or a version vector. A
//! client carries its own dependencies along, as the client library of COPS does (W. Lloyd et al., "Don't Settle for Eventual:
//! Scalable Causal Consistency for Wide-Area Storage with COPS", SOSP 2011, section 4.2). Here they are complete: each key that was
//! seen has one entry, however long ago that was. COPS sends only the nearest ones, and follows the others from version to version.
//! Replicas here keep only the latest version of a key, so that such a chain could be broken.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_sim::base::Wall;
use netsplit_sim::data::{LwwTimestamp, MergeNote, VersionVector};
use netsplit_sim::protocol::{Context, Key};
use serde::{Deserialize, Serialize};

use super::version::Versions;

/// A causal dependency on one key: how much of its history was seen. A replica that has seen as much holds those
/// versions or later ones.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct KeyDep {
    /// The timestamp of the latest write, with last-writer-wins.
    pub stamp: Option<LwwTimestamp>,
    /// The version vector covering the writes seen, for keys whose writes have dots.
    pub names: VersionVector,
    /// When the latest of them was written, by its coordinator's wall clock.
    pub at: Option<Wall>,
}

impl KeyDep {
    /// Whether this dependency covers every write that `other` does, by both timestamp and version vector.
    #[must_use]
    pub fn includes(&self, other: &Self) -> bool {
        self.stamp >= other.stamp && self.names.includes(&other.names)
    }

    /// Extends this dependency to cover `other` too.
    pub fn join(&mut self, other: &Self) {
        self.stamp = self.stamp.max(other.stamp);
        self.names.join(&other.names);
        self.at = self.at.max(other.at);
    }
}

/// A set of causal dependencies: for each key, how much of its history was seen.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct CausalDeps(BTreeMap<Key, KeyDep>);

impl CausalDeps {
    #[must_use]
    pub fn get(&self, key: &Key) -> Option<&KeyDep> {
        self.0.get(key)
    }

    /// The dependency on each key.
    pub fn iter(&self) -> impl Iterator<Item = (&Key, &KeyDep)> {
        self.0.iter()
    }

    /// Adds a dependency on a key.
    pub fn add(&mut self, key: &Key, dep: &KeyDep) {
        self.0.entry(key.clone()).or_default().join(dep);
    }

    /// Adds all dependencies of `other`.
    pub fn join(&mut self, other: &Self) {
        for (key, dep) in &other.0 {
            self.add(key, dep);
        }
    }

    /// These dependencies without the one on `key`.
    #[must_use]
    pub fn without(mut self, key: &Key) -> Self {
        self.0.remove(key);
        self
    }
}

/// The versions of a key with their dependencies.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct VersionsWithDeps {
    pub versions: Versions,
    /// Their causal dependencies: what their writers had seen of other keys.
    pub past: CausalDeps,
}

impl VersionsWithDeps {
    /// Merges what another replica holds. The result has the dependencies of both.
    pub(super) fn merge(&mut self, other: &Self) -> Vec<MergeNote<super::VersionContent>> {
        self.past.join(&other.past);
        self.versions.merge(&other.versions)
    }
}

/// What a client has seen and written. The client sends it with each request as an opaque context.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct CausalSession {
    /// Everything that later requests must observe.
    pub(super) past: CausalDeps,
    /// What the client has read. A write supersedes those versions, but not ones it merely depends on.
    pub(super) read: CausalDeps,
}

impl CausalSession {
    /// Merges all contexts that the client sends. One that cannot be decoded counts as empty.
    pub(super) fn from_context(context: &Context) -> Self {
        let mut all = Self::default();
        let contexts: Vec<Context> = decode(context).unwrap_or_default();
        for one in contexts.iter().filter_map(decode::<Self>) {
            all.past.join(&one.past);
            all.read.join(&one.read);
        }
        all
    }

    /// What the client had read of a key, as an ordinary context for that key.
    pub(super) fn context_for_key(&self, key: &Key) -> Context {
        let names = self.read.get(key).map(|dep| &dep.names).filter(|names| !names.is_empty());
        Context(names.and_then(|names| postcard::to_vec(names).ok()).map(Into::into))
    }

    /// Records that the client has read or written these versions of a key.
    pub(super) fn observe(&mut self, key: &Key, versions: &Versions, has_read: bool) {
        if let Some(deps) = versions.causal_deps() {
            self.past.join(deps);
        }
        let dep = versions.as_dep();
        self.past.add(key, &dep);
        if has_read {
            self.read.add(key, &dep);
        }
    }

    /// The context that the client sends with its next request.
    pub(super) fn to_context(&self) -> Context {
        Context(postcard::to_vec(self).ok().map(Into::into))
    }
}

/// Deserializes the opaque bytes that a client carries between requests; `None` if they are absent or malformed.
fn decode<T: for<'de> Deserialize<'de>>(context: &Context) -> Option<T> {
    postcard::from_bytes(context.0.as_ref()?).ok()
}

impl Versions {
    /// The same versions, with dependencies.
    #[must_use]
    pub(super) fn with_deps(self, deps: CausalDeps) -> Self {
        Self::Resting(Arc::new(VersionsWithDeps { versions: self, past: deps }))
    }

    /// The causal dependencies, which are kept only with causal consistency.
    #[must_use]
    pub fn causal_deps(&self) -> Option<&CausalDeps> {
        match self {
            Self::Resting(with_deps) => Some(&with_deps.past),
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

    /// The dependency that a reader of these versions acquires on their key. Always empty for counters, sets and texts.
    #[must_use]
    pub fn as_dep(&self) -> KeyDep {
        match self {
            Self::Resting(with_deps) => with_deps.versions.as_dep(),
            Self::Lww(register) => {
                let stamp = register.newest().map(|newest| newest.stamp);
                KeyDep { stamp, names: VersionVector::new(), at: stamp.map(|stamp| stamp.wall) }
            }
            Self::Siblings(siblings) => {
                let at = siblings.values().map(|written| written.at).max();
                KeyDep { stamp: None, names: siblings.context(), at }
            }
            Self::ServerVectors(siblings) => {
                let at = siblings.values().map(|written| written.at).max();
                KeyDep { stamp: None, names: siblings.context(), at }
            }
            Self::Counter(_) | Self::Set(_) | Self::Text(_) | Self::TwoPhaseSet(_) | Self::LwwSet(_) => {
                KeyDep::default()
            }
        }
    }
}
