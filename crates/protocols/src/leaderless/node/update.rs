//! Applies an operation to the versions that a replica holds. Operations that need the present value (add, append, include,
//! exclude) are applied by a replica of the key to its own copy; whether two concurrent ones both count depends on the conflict
//! rule.

use std::sync::Arc;

use netsplit_sim::base::{NodeId, Wall};
use netsplit_sim::data::{MergeNote, Stamp, VersionVector};
use netsplit_sim::protocol::{Context, Effects, Key, Refusal, Update, Value};

use super::breaks::Break;
use super::config_and_defaults::Conflicts;
use super::elements::{stamped_element, united, value_of};
use super::past::{Past, Resting, Session};
use super::version::{Content, Versions, Writer};
use super::{Leaderless, LeaderlessNote, Way};

/// The result of a write on a copy of a key's versions.
pub(super) struct Changed {
    pub(super) versions: Versions,
    /// What this replica must remember, to name no other write so: the count of its dot, or the timestamp that an owner gave.
    pub(super) minted: Option<u64>,
    pub(super) notes: Vec<MergeNote<Content>>,
    /// The content written; none for a counter or a set.
    pub(super) content: Option<Content>,
    /// With last-writer-wins, the write's timestamp, and that of the version that was here before.
    pub(super) stamps: Option<(Stamp, Option<Stamp>)>,
}

impl Changed {
    /// A change of a counter or a set.
    fn plainly(versions: Versions) -> Self {
        Self { versions, minted: None, notes: Vec::new(), content: None, stamps: None }
    }
}

/// Whether only a replica of the key can apply an update, since it needs the present value, or a dot that must be unique.
pub(super) fn needs_copy(conflicts: Conflicts, update: &Update) -> bool {
    !update.is_read()
        && (conflicts != Conflicts::LastWriterWins || !matches!(update, Update::Write(_) | Update::Delete))
}

/// Whether a node that is not a replica of the key can apply an update while all replicas are away: one that does not depend on
/// the present value. A counter or set keeps the changes of each node apart, so those made here are merged later.
pub(super) fn works_without_copy(conflicts: Conflicts, update: &Update) -> bool {
    match update {
        Update::Read | Update::ReadAt(_) => conflicts != Conflicts::Text,
        Update::Write(_) | Update::Delete => !conflicts.is_typed(),
        Update::Add(_) => conflicts == Conflicts::Counter,
        Update::Include(_) => conflicts.is_set(),
        _ => false,
    }
}

impl Leaderless {
    /// The versions that are held of a key, or empty ones.
    pub(super) fn copy_of(&self, key: &Key) -> Versions {
        self.store.get(key).cloned().unwrap_or_else(|| self.nothing(key))
    }

    /// Whether replicas assign dots to the writes of this key: always, except with last-writer-wins.
    pub(super) fn names_writes(&self, key: &Key) -> bool {
        self.config.conflicts_of(key) != Conflicts::LastWriterWins
    }

    pub(super) fn nothing(&self, key: &Key) -> Versions {
        let nothing = Versions::none(self.config.conflicts_of(key), self.config.breaks(Break::ServerVersionVectors));
        if self.config.causal { nothing.resting(Past::default()) } else { nothing }
    }

    /// The name under which this node assigns dots, and counts what it adds to counters.
    pub(super) fn actor(&self) -> NodeId {
        if self.config.breaks(Break::SharedActor) { NodeId(1) } else { self.name.unwrap_or(self.id) }
    }

    /// A timestamp from the wall clock, later than any other that this node has assigned at the same reading.
    fn next_stamp(&mut self, after: Option<Wall>) -> Stamp {
        let reading = after.map_or(self.now.wall.0, |after| self.now.wall.0.max(after.0.saturating_add(1)));
        // After a clock was set back, new writes get earlier timestamps and lose against older ones. That is how last-writer-wins
        // behaves.
        let is_repeated = (reading..=reading.saturating_add(999)).contains(&self.last_stamp);
        let wall = if is_repeated { self.last_stamp + 1 } else { reading };
        self.last_stamp = wall;
        Stamp { wall: Wall(wall), writer: self.id }
    }

    /// Applies a write to a copy of the key's versions.
    pub(super) fn change(
        &mut self,
        key: &Key,
        mut versions: Versions,
        update: &Update,
        context: &Context,
    ) -> Result<Changed, Refusal> {
        if let Versions::Resting(resting) = &versions {
            return self.change_resting(key, &Resting::clone(resting), update, context);
        }
        let actor = self.actor();
        match (&mut versions, update) {
            // No replica can decide alone whether a key holds the expected value.
            (_, Update::CompareAndSet { .. } | Update::Lock(_)) => return Err(Refusal::Unsupported),
            (Versions::Counter(counter), Update::Add(amount)) => {
                Arc::make_mut(counter).add(actor, *amount);
                return Ok(Changed::plainly(versions));
            }
            (Versions::Set(_) | Versions::TwoPhaseSet(_) | Versions::LwwSet(_), _) => {
                return self.change_set(versions, update);
            }
            (Versions::Counter(_) | Versions::Text(_) | Versions::Resting(_), _) => return Err(Refusal::WrongType),
            (Versions::Lww(_) | Versions::Siblings(_) | Versions::ServerVectors(_), _) => {}
        }
        let content = match update {
            Update::Write(value) => Content::Value(value.clone()),
            Update::Delete => Content::Deleted,
            _ => Content::Value(value_after(&versions.resolved(self.config.conflicts_of(key)), update)?),
        };
        let seen = match update {
            Update::Write(_) => seen_by(context),
            Update::Delete if context.0.is_some() => seen_by(context),
            // An update of the present value, or a deletion without a context, has seen all versions here.
            _ => seen_by(&versions.context()),
        };
        let minted = self.store.minted(key);
        // With causal order, timestamps grow along dependencies, as Lamport's do. Otherwise a slow clock could order a write
        // before what its writer had seen. A write that has asked first is later than all that it found, and one that the owner of
        // a key takes is later than all before.
        let must_be_later = self.config.causal || self.config.asks_first(key) || self.config.has_owner(key);
        let after = versions.seen().at.filter(|_| must_be_later).max(self.last_given(key));
        let writer = Writer { actor, minted, stamp: self.next_stamp(after), past: seen };
        let stamps = match &versions {
            Versions::Lww(register) => Some((writer.stamp, register.newest().map(|newest| newest.stamp))),
            _ => None,
        };
        let (dot, notes) = versions.put(&writer, content.clone());
        let minted = dot.map(|dot| dot.count).or(self.remembered(key, writer.stamp));
        Ok(Changed { versions, minted, notes, content: Some(content), stamps })
    }

    /// Applies a write to versions with dependencies, and adds everything that its client has seen to these.
    fn change_resting(
        &mut self,
        key: &Key,
        Resting { versions, past }: &Resting,
        update: &Update,
        context: &Context,
    ) -> Result<Changed, Refusal> {
        let session = Session::of(context);
        let mut changed = self.change(key, versions.clone(), update, &session.context_of(key))?;
        let mut past = past.clone();
        past.join(&session.past);
        changed.versions = changed.versions.resting(past.without(key));
        Ok(changed)
    }

    /// Adds an element to a set, or removes it.
    fn change_set(&mut self, mut versions: Versions, update: &Update) -> Result<Changed, Refusal> {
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
                let stays_out = MergeNote::StaysRemoved { element: Content::Value(value_of(element)) };
                note = (!is_there).then_some(stays_out);
            }
            Versions::TwoPhaseSet(set) => {
                Arc::make_mut(set).remove(&element);
            }
            Versions::LwwSet(set) => {
                let (set, stamp) = (Arc::make_mut(set), self.next_stamp(None));
                let done = if is_added { set.set(stamp, element, ()) } else { set.remove(stamp, element) };
                // It is normal that a write wins, so note only one that has lost.
                let is_lost = |note: &MergeNote<_>| matches!(note, MergeNote::Newer { has_come: false, .. });
                note = done.filter(is_lost).and_then(stamped_element);
            }
            _ => return Err(Refusal::WrongType),
        }
        Ok(Changed { notes: note.into_iter().collect(), ..Changed::plainly(versions) })
    }

    /// Notes the results of a merge, if they are worth it.
    pub(super) fn account(
        &self,
        key: &Key,
        (from, way): (NodeId, Way),
        (notes, after): (Vec<MergeNote<Content>>, &Versions),
        out: &mut Effects<Self>,
    ) {
        let is_worth_it = if way == Way::Write { notes.iter().any(is_decision) } else { !notes.is_empty() };
        if is_worth_it {
            let held = u8::try_from(after.count()).unwrap_or(u8::MAX);
            out.note(LeaderlessNote::Merged { key: key.clone(), from, way, held, notes });
        }
    }
}

/// Whether a write met something other than what it was meant to replace.
fn is_decision(note: &MergeNote<Content>) -> bool {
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
fn seen_by(context: &Context) -> VersionVector {
    context.0.as_ref().and_then(|bytes| postcard::from_bytes(bytes).ok()).unwrap_or_default()
}

/// The new value after an update of the present one. With siblings, elements are included in or excluded from the union of their
/// lists; an addition or an append starts from the greatest value.
fn value_after(here: &[Value], update: &Update) -> Result<Value, Refusal> {
    Ok(match update {
        Update::Add(amount) => match here.iter().max() {
            None => Value::Int(*amount),
            Some(Value::Int(number)) => Value::Int(number.saturating_add(*amount)),
            Some(_) => return Err(Refusal::WrongType),
        },
        Update::Append(element) => Value::appended(here.iter().max(), element)?,
        Update::Include(element) => {
            let Value::List(mut list) = list_of(here)? else { return Err(Refusal::WrongType) };
            if !list.contains(element) {
                list.push(element.clone());
                netsplit_sim::base::sort(&mut list);
            }
            Value::List(list)
        }
        Update::Exclude(element) => {
            let Value::List(mut list) = list_of(here)? else { return Err(Refusal::WrongType) };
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

fn list_of(here: &[Value]) -> Result<Value, Refusal> {
    if here.iter().all(|value| matches!(value, Value::List(_))) { Ok(united(here)) } else { Err(Refusal::WrongType) }
}
