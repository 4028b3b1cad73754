//! Applies an operation to the versions that a replica holds. Operations that need the current value (add, append,
//! include, exclude) are applied by a replica of the key to its local versions; whether two concurrent ones both count
//! depends on the conflict rule.

use std::sync::Arc;

use netsplit_sim::base::{NodeId, Wall};
use netsplit_sim::data::{LwwTimestamp, MergeNote, VersionVector};
use netsplit_sim::protocol::{Context, Effects, Key, Refusal, Update, Value};

use super::breaks::Break;
use super::causal_deps::{CausalDeps, CausalSession, VersionsWithDeps};
use super::config_and_defaults::Conflicts;
use super::elements::{element_to_value, lww_set_to_content_note, union_of_lists};
use super::version::{VersionContent, Versions, WriteMetadata};
use super::{ArrivalPath, Leaderless, LeaderlessNote};

/// The result of applying a write to a key's versions.
pub(super) struct AppliedWrite {
    pub(super) versions: Versions,
    /// What this replica must persist so as never to reuse the write's identity: its dot's counter, or the timestamp an
    /// owner assigned.
    pub(super) dot_counter: Option<u64>,
    pub(super) notes: Vec<MergeNote<VersionContent>>,
    /// The content written; none for a counter or a set.
    pub(super) content: Option<VersionContent>,
    /// With last-writer-wins, the write's timestamp, and that of the version that was here before.
    pub(super) timestamps: Option<(LwwTimestamp, Option<LwwTimestamp>)>,
}

impl AppliedWrite {
    /// The result of updating a counter or a set, which has no content or timestamp to report.
    fn crdt_update(versions: Versions) -> Self {
        Self { versions, dot_counter: None, notes: Vec::new(), content: None, timestamps: None }
    }
}

/// Whether an update needs the key's stored versions: it depends on the current value, or needs a unique dot.
pub(super) fn needs_local_versions(conflicts: Conflicts, update: &Update) -> bool {
    !update.is_read()
        && (conflicts != Conflicts::LastWriterWins || !matches!(update, Update::Write(_) | Update::Delete))
}

/// Whether a fallback node can serve a request while all the key's replicas are unreachable: a read of anything but a text, or
/// an update that doesn't depend on the current value. Counters and sets track each node's updates, and are merged later.
pub(super) fn works_on_fallback(conflicts: Conflicts, update: &Update) -> bool {
    match update {
        Update::Read | Update::ReadAt(_) => conflicts != Conflicts::Text,
        Update::Write(_) | Update::Delete => !conflicts.is_crdt(),
        Update::Add(_) => conflicts == Conflicts::Counter,
        Update::Include(_) => conflicts.is_set(),
        _ => false,
    }
}

impl Leaderless {
    /// The versions that are held of a key, or empty ones.
    pub(super) fn versions_or_empty(&self, key: &Key) -> Versions {
        self.store.get(key).cloned().unwrap_or_else(|| self.empty_versions(key))
    }

    /// Whether replicas give each write of this key a dot (a unique node and counter pair): always, except with
    /// last-writer-wins.
    pub(super) fn assigns_dots(&self, key: &Key) -> bool {
        self.config.conflicts_of(key) != Conflicts::LastWriterWins
    }

    /// The state of a key that was never written, in the data type that its conflict rule calls for.
    pub(super) fn empty_versions(&self, key: &Key) -> Versions {
        let empty = Versions::empty(self.config.conflicts_of(key), self.config.breaks(Break::ServerVersionVectors));
        if self.config.causal { empty.with_deps(CausalDeps::default()) } else { empty }
    }

    /// The actor id under which this node assigns dots and updates counters.
    pub(super) fn actor(&self) -> NodeId {
        if self.config.breaks(Break::SharedActor) { NodeId(1) } else { self.actor_id.unwrap_or(self.id) }
    }

    /// A timestamp from the wall clock, later than `after` (if given) and than any other that this node has assigned at
    /// the same reading.
    fn next_timestamp(&mut self, after: Option<Wall>) -> LwwTimestamp {
        let reading = after.map_or(self.now.wall.0, |after| self.now.wall.0.max(after.0.saturating_add(1)));
        // After a clock was set back, new writes get earlier timestamps and lose against older ones. That is how last-writer-wins
        // behaves.
        let is_repeated = (reading..=reading.saturating_add(999)).contains(&self.last_timestamp);
        let wall = if is_repeated { self.last_timestamp + 1 } else { reading };
        self.last_timestamp = wall;
        LwwTimestamp { wall: Wall(wall), writer: self.id }
    }

    /// Applies a write to the given versions of a key, without storing the result.
    pub(super) fn apply_update(
        &mut self,
        key: &Key,
        mut versions: Versions,
        update: &Update,
        context: &Context,
    ) -> Result<AppliedWrite, Refusal> {
        if let Versions::Resting(with_deps) = &versions {
            return self.apply_update_with_deps(key, &VersionsWithDeps::clone(with_deps), update, context);
        }
        let actor = self.actor();
        match (&mut versions, update) {
            // No replica can decide alone whether a key holds the expected value.
            (_, Update::CompareAndSet { .. } | Update::Lock(_)) => return Err(Refusal::Unsupported),
            (Versions::Counter(counter), Update::Add(amount)) => {
                Arc::make_mut(counter).add(actor, *amount);
                return Ok(AppliedWrite::crdt_update(versions));
            }
            (Versions::Set(_) | Versions::TwoPhaseSet(_) | Versions::LwwSet(_), _) => {
                return self.apply_set_update(versions, update);
            }
            (Versions::Counter(_) | Versions::Text(_) | Versions::Resting(_), _) => return Err(Refusal::WrongType),
            (Versions::Lww(_) | Versions::Siblings(_) | Versions::ServerVectors(_), _) => {}
        }
        let content = match update {
            Update::Write(value) => VersionContent::Value(value.clone()),
            Update::Delete => VersionContent::Deleted,
            _ => VersionContent::Value(value_after(&versions.resolved(self.config.conflicts_of(key)), update)?),
        };
        let seen = match update {
            Update::Write(_) => decode_version_vector(context),
            Update::Delete if context.0.is_some() => decode_version_vector(context),
            // A read-modify-write update, or a deletion without a context, supersedes all versions here.
            _ => decode_version_vector(&versions.context()),
        };
        let minted = self.store.dot_counter(key);
        // With causal consistency, timestamps grow along dependencies, like Lamport clocks. Otherwise a slow clock
        // could order a write before what its writer had seen. Likewise, a write that queried the latest timestamp is
        // later than all it found, and an owner's write is later than all before.
        let must_be_later = self.config.causal || self.config.queries_timestamp(key) || self.config.has_owner(key);
        let after = versions.as_dep().at.filter(|_| must_be_later).max(self.last_owner_timestamp(key));
        let writer = WriteMetadata { actor, minted, stamp: self.next_timestamp(after), past: seen };
        let timestamps = match &versions {
            Versions::Lww(register) => Some((writer.stamp, register.newest().map(|newest| newest.stamp))),
            _ => None,
        };
        let (dot, notes) = versions.put(&writer, content.clone());
        let minted = dot.map(|dot| dot.count).or(self.owner_timestamp_to_persist(key, writer.stamp));
        Ok(AppliedWrite { versions, dot_counter: minted, notes, content: Some(content), timestamps })
    }

    /// Applies a write to versions with dependencies, and adds everything its client has seen to those dependencies.
    fn apply_update_with_deps(
        &mut self,
        key: &Key,
        VersionsWithDeps { versions, past: deps }: &VersionsWithDeps,
        update: &Update,
        context: &Context,
    ) -> Result<AppliedWrite, Refusal> {
        let session = CausalSession::from_context(context);
        let mut changed = self.apply_update(key, versions.clone(), update, &session.context_for_key(key))?;
        let mut deps = deps.clone();
        deps.join(&session.past);
        changed.versions = changed.versions.with_deps(deps.without(key));
        Ok(changed)
    }

    /// Adds an element to a set, or removes it.
    fn apply_set_update(&mut self, mut versions: Versions, update: &Update) -> Result<AppliedWrite, Refusal> {
        let (element, is_added) = match update {
            Update::Include(element) => (element.clone(), true),
            Update::Exclude(element) => (element.clone(), false),
            _ => return Err(Refusal::WrongType),
        };
        let mut note = None;
        match &mut versions {
            Versions::Set(set) if is_added => {
                Arc::make_mut(set).add(self.actor(), element);
            }
            Versions::Set(set) => {
                Arc::make_mut(set).remove(&element);
            }
            Versions::TwoPhaseSet(set) if is_added => {
                let is_there = Arc::make_mut(set).add(element.clone());
                let stays_out = MergeNote::StaysRemoved { element: VersionContent::Value(element_to_value(element)) };
                note = (!is_there).then_some(stays_out);
            }
            Versions::TwoPhaseSet(set) => {
                Arc::make_mut(set).remove(&element);
            }
            Versions::LwwSet(set) => {
                let (set, stamp) = (Arc::make_mut(set), self.next_timestamp(None));
                let done = if is_added { set.set(stamp, element, ()) } else { set.remove(stamp, element) };
                // It is normal that a write wins, so note only one that has lost.
                let is_lost = |note: &MergeNote<_>| matches!(note, MergeNote::Newer { has_come: false, .. });
                note = done.filter(is_lost).and_then(lww_set_to_content_note);
            }
            _ => return Err(Refusal::WrongType),
        }
        Ok(AppliedWrite { notes: note.into_iter().collect(), ..AppliedWrite::crdt_update(versions) })
    }

    /// Records in the trace what a merge did (`notes`) and how many versions it left (`after`), if that is noteworthy.
    /// `from` and `way` say where the merged versions came from, and how.
    pub(super) fn note_merge(
        &self,
        key: &Key,
        (from, way): (NodeId, ArrivalPath),
        (notes, after): (Vec<MergeNote<VersionContent>>, &Versions),
        out: &mut Effects<Self>,
    ) {
        let is_worth_it = if way == ArrivalPath::Write { notes.iter().any(is_conflict) } else { !notes.is_empty() };
        if is_worth_it {
            let held = u8::try_from(after.count()).unwrap_or(u8::MAX);
            out.note(LeaderlessNote::Merged { key: key.clone(), from, way, held, notes });
        }
    }
}

/// Whether a step of a merge met concurrent or out-of-order writes, rather than being a plain overwrite.
fn is_conflict(note: &MergeNote<VersionContent>) -> bool {
    match note {
        MergeNote::Newer { has_come, .. } => !has_come,
        MergeNote::KeptBoth { .. }
        | MergeNote::Outdated { .. }
        | MergeNote::SameStamp { .. }
        | MergeNote::AddWins { .. }
        | MergeNote::StaysRemoved { .. } => true,
        MergeNote::Took { .. }
        | MergeNote::Replaced { .. }
        | MergeNote::Increments { .. }
        | MergeNote::Decrements { .. }
        | MergeNote::Added { .. }
        | MergeNote::Removed { .. }
        | MergeNote::Learnt { .. }
        | MergeNote::Typed { .. }
        | MergeNote::Struck { .. } => false,
    }
}

/// The version vector in a client's context; empty if it cannot be decoded.
fn decode_version_vector(context: &Context) -> VersionVector {
    context.0.as_ref().and_then(|bytes| postcard::from_bytes(bytes).ok()).unwrap_or_default()
}

/// The new value after a read-modify-write update. With siblings, elements are included in or excluded from the union
/// of their lists; an addition or an append starts from the greatest value.
fn value_after(current: &[Value], update: &Update) -> Result<Value, Refusal> {
    Ok(match update {
        Update::Add(amount) => match current.iter().max() {
            None => Value::Int(*amount),
            Some(Value::Int(number)) => Value::Int(number.saturating_add(*amount)),
            Some(_) => return Err(Refusal::WrongType),
        },
        Update::Append(element) => Value::appended(current.iter().max(), element)?,
        Update::Include(element) => {
            let Value::List(mut list) = list_of(current)? else { return Err(Refusal::WrongType) };
            if !list.contains(element) {
                list.push(element.clone());
                netsplit_sim::base::sort(&mut list);
            }
            Value::List(list)
        }
        Update::Exclude(element) => {
            let Value::List(mut list) = list_of(current)? else { return Err(Refusal::WrongType) };
            list.retain(|other| other != element);
            Value::List(list)
        }
        Update::Read
        | Update::ReadAt(_)
        | Update::Write(_)
        | Update::Delete
        | Update::CompareAndSet { .. }
        | Update::Lock(_) => {
            return Err(Refusal::Unsupported);
        }
    })
}

/// The union of a key's current values, or `Refusal::WrongType` unless all of them are lists.
fn list_of(current: &[Value]) -> Result<Value, Refusal> {
    if current.iter().all(|value| matches!(value, Value::List(_))) {
        Ok(union_of_lists(current))
    } else {
        Err(Refusal::WrongType)
    }
}
