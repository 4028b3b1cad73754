//! Sequential specifications: what an object may return if operations run one at a time. Knows nothing of time or
//! clients.

use std::cmp::Ordering;
use std::sync::Arc;

use super::observed::{Access, Datum, OpRequest, OpResponse};

/// The sequential specification that a history is checked against: a register, a set, a mutex and so on. All kinds are
/// one universal object that holds a `Datum`; a kind says which operations the object has, what it holds at the start,
/// and which values are equal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Model {
    /// One value with all of the simulator's operations: read, write, cas, append, add, delete, and those of sets.
    #[default]
    Any,
    /// Read and write.
    Register,
    /// Read, write and compare-and-set.
    CasRegister,
    /// Get, put and append, on text or lists. An empty text, an empty list and nothing are equal.
    Append,
    /// Include and exclude members, read them all. The order of members does not matter, and none occurs twice.
    Set,
    /// Acquire and release. Lease renewals and saves under the lock are ignored.
    Mutex,
    /// Transactions that read and write several registers at once.
    MultiRegister,
}

impl Model {
    /// What an object holds at the start, unless [`super::Setup`] says otherwise.
    #[must_use]
    pub fn initial(self) -> Datum {
        match self {
            Self::Any | Self::Register | Self::CasRegister | Self::Append | Self::Set => Datum::Nil,
            Self::Mutex => Datum::Bool(false),
            Self::MultiRegister => Datum::Map(Arc::new([])),
        }
    }

    /// Normalizes a value, so that values which this model treats as equal compare equal: a set is sorted, for example.
    #[must_use]
    pub fn canonical(self, value: &Datum) -> Datum {
        match self {
            Self::Append if value.is_empty() => Datum::Nil,
            Self::Set => set_of(value),
            _ => value.clone(),
        }
    }

    /// The operation and its response, with canonical values.
    #[must_use]
    pub(super) fn canonical_action(self, ask: &OpRequest, answer: Option<&OpResponse>) -> ModelOp {
        // A mutex is judged by acquisitions and releases alone, and every other object without them.
        let is_of_mutex = matches!(ask, OpRequest::Acquire | OpRequest::Release);
        if matches!(ask, OpRequest::KeepAlive | OpRequest::Save(_)) || is_of_mutex != (self == Self::Mutex) {
            return ModelOp { request: OpRequest::Read, response: None };
        }
        let ask = match ask {
            OpRequest::Write(value) => OpRequest::Write(self.canonical(value)),
            OpRequest::CompareAndSet { expect, value } => {
                OpRequest::CompareAndSet { expect: self.canonical(expect), value: self.canonical(value) }
            }
            other => other.clone(),
        };
        let answer = answer.map(|answer| match answer {
            // A read that shows a member twice did not read a set. Left as it is, it matches no state.
            OpResponse::Value(value) if self == Self::Set && has_duplicates(value) => OpResponse::Value(value.clone()),
            OpResponse::Value(value) => OpResponse::Value(self.canonical(value)),
            other => other.clone(),
        });
        ModelOp { request: ask, response: answer }
    }
}

/// An operation with its response, if the client got one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ModelOp {
    pub(super) request: OpRequest,
    pub(super) response: Option<OpResponse>,
}

impl ModelOp {
    /// The state after the operation; `None` if the operation is impossible in this state, or can't give this response.
    ///
    /// An operation without a response takes full effect here. To model that it had no effect, the search leaves it out
    /// of the order.
    pub(super) fn step(&self, state: &Datum) -> Option<Datum> {
        match (&self.request, &self.response) {
            (OpRequest::Read, Some(OpResponse::Value(value))) => (value == state).then(|| state.clone()),
            (OpRequest::CompareAndSet { expect, .. }, Some(OpResponse::Mismatch)) => {
                (expect != state).then(|| state.clone())
            }
            (OpRequest::CompareAndSet { expect, value }, _) => (expect == state).then(|| value.clone()),
            (OpRequest::Read | OpRequest::KeepAlive | OpRequest::Save(_), _) => Some(state.clone()),
            (OpRequest::Write(value), _) => Some(value.clone()),
            (OpRequest::Append(element), _) => apply_append(state, element),
            (OpRequest::Add(amount), _) => apply_add(state, *amount),
            (OpRequest::Delete, _) => Some(Datum::Nil),
            (OpRequest::Include(member), _) => apply_include(state, member),
            (OpRequest::Exclude(member), _) => apply_exclude(state, member),
            (OpRequest::Acquire, _) => (*state == Datum::Bool(false)).then_some(Datum::Bool(true)),
            (OpRequest::Release, _) => (*state == Datum::Bool(true)).then_some(Datum::Bool(false)),
            (OpRequest::Transact(_), Some(OpResponse::Transacted(accesses))) => apply_transaction(state, accesses),
            (OpRequest::Transact(accesses), _) => apply_transaction(state, accesses),
        }
    }

    /// Whether it leaves every state unchanged.
    pub(super) fn is_read_only(&self) -> bool {
        matches!(
            (&self.request, &self.response),
            (OpRequest::Read, _) | (OpRequest::CompareAndSet { .. }, Some(OpResponse::Mismatch))
        )
    }

    /// Whether it proves nothing: a read with an unknown result.
    pub(super) fn is_uninformative(&self) -> bool {
        matches!((&self.request, &self.response), (OpRequest::Read, None | Some(OpResponse::Unsaid | OpResponse::Done)))
    }

    /// The one state that it leads to from every state in which it is possible, if there is one.
    pub(super) fn resulting_state(&self) -> Option<&Datum> {
        match (&self.request, &self.response) {
            (OpRequest::CompareAndSet { .. }, Some(OpResponse::Mismatch)) => None,
            (OpRequest::Write(value) | OpRequest::CompareAndSet { value, .. }, _) => Some(value),
            (OpRequest::Delete, _) => Some(&Datum::Nil),
            _ => None,
        }
    }

    /// Whether it is a blind write: possible in every state and always leading to the same one, so that nothing of the
    /// earlier state remains.
    pub(super) fn is_blind(&self) -> bool {
        matches!(self.request, OpRequest::Write(_) | OpRequest::Delete)
    }

    /// The only state in which the operation can have returned its response, if there is just one.
    pub(super) fn required_state(&self) -> Option<&Datum> {
        match (&self.request, &self.response) {
            (OpRequest::Read, Some(OpResponse::Value(value))) => Some(value),
            (OpRequest::CompareAndSet { .. }, Some(OpResponse::Mismatch)) => None,
            (OpRequest::CompareAndSet { expect, .. }, Some(_)) => Some(expect),
            _ => None,
        }
    }
}

/// Whether appending to `start` can make `whole`.
pub(super) fn is_prefix(start: &Datum, whole: &Datum) -> bool {
    match (start, whole) {
        (Datum::Nil, _) => true,
        (Datum::Text(start), Datum::Text(whole)) => whole.starts_with(&**start),
        (Datum::List(start), Datum::List(whole)) => whole.starts_with(start),
        _ => start == whole,
    }
}

/// The text or list with `element` appended; `None` if the types don't fit.
fn apply_append(state: &Datum, element: &Datum) -> Option<Datum> {
    match (state, element) {
        (Datum::Nil, Datum::Text(_)) => Some(element.clone()),
        (Datum::Nil, _) => Some(Datum::list([element.clone()])),
        (Datum::Text(text), Datum::Text(more)) => Some(Datum::Text(format!("{text}{more}").into())),
        (Datum::List(list), _) => Some(Datum::list(list.iter().chain([element]).cloned())),
        _ => None,
    }
}

/// The number plus `amount`, where an absent value counts as 0; `None` on overflow or if it isn't an integer.
fn apply_add(state: &Datum, amount: i128) -> Option<Datum> {
    match state {
        Datum::Nil => Some(Datum::Int(amount)),
        Datum::Int(number) => number.checked_add(amount).map(Datum::Int),
        _ => None,
    }
}

/// The members, sorted and without duplicates. `Nil` is the empty set.
fn set_of(value: &Datum) -> Datum {
    match value {
        Datum::Nil => Datum::list([]),
        Datum::List(list) if !list.is_sorted_by(|one, next| one < next) => {
            let mut members = list.to_vec();
            netsplit_sim::base::sort(&mut members);
            members.dedup();
            Datum::list(members)
        }
        other => other.clone(),
    }
}

/// Whether a list has duplicates.
fn has_duplicates(value: &Datum) -> bool {
    matches!((value, set_of(value)), (Datum::List(all), Datum::List(once)) if all.len() != once.len())
}

/// The set `state` with `member` added; `None` if the state isn't a set.
fn apply_include(state: &Datum, member: &Datum) -> Option<Datum> {
    let Datum::List(list) = set_of(state) else { return None };
    let Err(at) = list.binary_search(member) else { return Some(Datum::List(list)) };
    Some(Datum::list(list[..at].iter().chain([member]).chain(&list[at..]).cloned()))
}

/// The set `state` with `member` removed; `None` if the state isn't a set.
fn apply_exclude(state: &Datum, member: &Datum) -> Option<Datum> {
    let Datum::List(list) = set_of(state) else { return None };
    Some(Datum::list(list.iter().filter(|other| *other != member).cloned()))
}

/// The map of registers after a transaction's reads and writes; `None` if a read doesn't match the state.
fn apply_transaction(state: &Datum, accesses: &[Access]) -> Option<Datum> {
    let Datum::Map(entries) = state else { return None };
    let mut registers = entries.to_vec();
    for access in accesses {
        let (Access::Read(name, _) | Access::Write(name, _)) = access;
        let found = registers.binary_search_by(|(other, _)| -> Ordering { other.cmp(name) });
        match (access, found) {
            (Access::Read(_, None), _) => {}
            (Access::Read(_, Some(value)), Ok(at)) if registers[at].1 == *value => {}
            (Access::Read(_, Some(Datum::Nil)), Err(_)) => {}
            (Access::Read(_, Some(_)), _) => return None,
            (Access::Write(_, value), Ok(at)) => registers[at].1 = value.clone(),
            (Access::Write(_, value), Err(at)) => registers.insert(at, (name.clone(), value.clone())),
        }
    }
    Some(Datum::Map(registers.into()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn step(ask: OpRequest, answer: Option<OpResponse>, state: Datum) -> Option<Datum> {
        ModelOp { request: ask, response: answer }.step(&state)
    }

    fn int(number: i64) -> Datum {
        number.into()
    }

    #[test]
    fn a_register_answers_with_what_it_holds() {
        let read = |value, state| step(OpRequest::Read, Some(OpResponse::Value(value)), state);
        assert_eq!(read(int(1), int(1)), Some(int(1)));
        assert_eq!(read(int(1), int(2)), None);
        assert_eq!(read(Datum::Nil, int(2)), None);
        let cas = || OpRequest::CompareAndSet { expect: int(1), value: int(2) };
        assert_eq!(step(cas(), Some(OpResponse::Done), int(1)), Some(int(2)));
        assert_eq!(step(cas(), None, int(1)), Some(int(2)));
        assert_eq!(step(cas(), Some(OpResponse::Done), int(3)), None);
        assert_eq!(step(cas(), None, int(3)), None, "without an effect it need not be done");
        assert_eq!(step(cas(), Some(OpResponse::Mismatch), int(1)), None);
        assert_eq!(step(cas(), Some(OpResponse::Mismatch), int(3)), Some(int(3)));
        assert_eq!(step(OpRequest::Delete, None, int(3)), Some(Datum::Nil));
    }

    #[test]
    fn appending_and_adding_know_their_kinds() {
        let append = |state, element: Datum| step(OpRequest::Append(element), None, state);
        assert_eq!(append(Datum::Nil, "a".into()), Some("a".into()));
        assert_eq!(append("a".into(), "b".into()), Some("ab".into()));
        assert_eq!(append(Datum::Nil, int(1)), Some(Datum::list([int(1)])));
        assert_eq!(append(Datum::list([int(1)]), "b".into()), Some(Datum::list([int(1), "b".into()])));
        assert_eq!(append(int(1), int(1)), None);
        assert_eq!(step(OpRequest::Add(2), None, Datum::Nil), Some(int(2)));
        assert_eq!(step(OpRequest::Add(2), None, "a".into()), None);
        assert_eq!(step(OpRequest::Add(i128::MAX), None, int(1)), None);
        assert!(is_prefix(&"ab".into(), &"abc".into()) && !is_prefix(&"b".into(), &"abc".into()));
        assert!(is_prefix(&Datum::Nil, &int(1)) && !is_prefix(&int(1), &int(2)));
        assert!(!is_prefix(&Datum::list([int(2)]), &Datum::list([int(1), int(2)])));
    }

    #[test]
    fn a_set_has_no_order() {
        let set = Datum::list([int(1), int(2)]);
        assert_eq!(Model::Set.canonical(&Datum::list([int(2), int(1), int(2)])), set);
        assert_eq!(step(OpRequest::Include(int(1)), None, Datum::list([int(2)])), Some(set.clone()));
        assert_eq!(step(OpRequest::Exclude(int(2)), None, set), Some(Datum::list([int(1)])));
        assert_eq!(step(OpRequest::Exclude(int(2)), None, Datum::Nil), Some(Datum::list([])));
    }

    #[test]
    fn a_lock_and_registers_together() {
        assert_eq!(step(OpRequest::Acquire, None, Datum::Bool(false)), Some(Datum::Bool(true)));
        assert_eq!(step(OpRequest::Acquire, None, Datum::Bool(true)), None);
        assert_eq!(step(OpRequest::Release, None, Datum::Bool(false)), None);
        let start = Datum::Map(Arc::new([("x".into(), int(0))]));
        let run = |accesses: Vec<Access>| step(OpRequest::Transact(accesses.into()), None, start.clone());
        let end = run(vec![Access::Read("x".into(), Some(int(0))), Access::Write("a".into(), int(1))]);
        assert_eq!(end, Some(Datum::Map(Arc::new([("a".into(), int(1)), ("x".into(), int(0))]))));
        assert_eq!(run(vec![Access::Write("x".into(), int(1)), Access::Read("x".into(), Some(int(0)))]), None);
        assert_eq!(run(vec![Access::Read("y".into(), Some(Datum::Nil))]), Some(start.clone()));
    }
}
