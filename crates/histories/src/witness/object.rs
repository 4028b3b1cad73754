//! One key's operations, reduced to what a witness is about: the value that each needs, and how it changes the value.

use std::collections::BTreeSet;
use std::sync::Arc;

use netsplit_check::{Access, Datum, Model, Observed, ObservedOp, OpRequest, OpResponse, Setup};

/// The most elements, and the most pairs of elements, for which a witness is sought in a set.
const ELEMENTS_MAX: usize = 12;

/// The part of a key's value that a witness is about. If the key is linearizable, so is each part.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Aspect {
    Whole,
    /// Whether a set has these one or two elements, which are sorted.
    Elements(Vec<Datum>),
    /// One register of those that transactions use.
    Register(Arc<str>),
}

/// What the value must be for an operation to get its response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Need {
    Nothing,
    Value(Datum),
    OtherThan(Datum),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Change {
    Set(Datum),
    Append(Datum),
    /// Makes an element present or absent.
    Element(Datum, bool),
}

/// An operation that needs or changes the value.
#[derive(Clone, Debug)]
pub(crate) struct Effect {
    pub(crate) op: usize,
    pub(crate) invoked: usize,
    /// Without a response, it may take effect at any later time, or never.
    pub(crate) returned: Option<usize>,
    pub(crate) need: Need,
    pub(crate) change: Option<Change>,
}

/// An aspect of one key, with its operations in the order of their invocations.
pub(crate) struct Object {
    pub(crate) aspect: Aspect,
    pub(crate) initial: Datum,
    /// The operations that didn't fail.
    pub(crate) effects: Vec<Effect>,
    /// What the failed operations would have done.
    pub(crate) failed: Vec<Effect>,
    pub(crate) has_appends: bool,
    /// The response after which nothing matters.
    pub(crate) end: usize,
}

impl Effect {
    pub(crate) fn precedes(&self, other: &Self) -> bool {
        self.returned.is_some_and(|returned| returned < other.invoked)
    }
}

/// The operations on the same key as the operation `of`.
pub(super) fn same_key(
    observed: &Observed,
    of: usize,
) -> impl DoubleEndedIterator<Item = (usize, &ObservedOp)> + Clone {
    let key = &observed.ops()[of].key;
    observed.ops().iter().enumerate().filter(move |(_, op)| op.key == *key)
}

pub(super) fn initial_value(setup: &Setup, op: &ObservedOp) -> Datum {
    let given = op.key.as_ref().and_then(|key| setup.data.get(key)).or(setup.initial.as_ref());
    setup.model.canonical(given.unwrap_or(&setup.model.initial()))
}

/// The elements of a set. Any other value has none.
pub(crate) fn elements(value: &Datum) -> &[Datum] {
    if let Datum::List(list) = value { list } else { &[] }
}

fn value_read(op: &ObservedOp) -> Option<&Datum> {
    if let (OpRequest::Read, Some(OpResponse::Value(value))) = (&op.ask, op.response()) { Some(value) } else { None }
}

impl Aspect {
    /// The aspects in which the response of `wrong` may be impossible.
    pub(crate) fn candidates(observed: &Observed, setup: &Setup, wrong: usize) -> Vec<Self> {
        let op = &observed.ops()[wrong];
        let is_of_set = |(_, op): (usize, &ObservedOp)| matches!(op.ask, OpRequest::Include(_) | OpRequest::Exclude(_));
        if let Some(OpResponse::Transacted(accesses)) = op.response() {
            let read =
                accesses.iter().filter_map(|it| if let Access::Read(name, Some(_)) = it { Some(name) } else { None });
            return read.collect::<BTreeSet<_>>().into_iter().cloned().map(Self::Register).collect();
        }
        match value_read(op).filter(|_| setup.model == Model::Set || same_key(observed, wrong).any(is_of_set)) {
            Some(value) => Self::of_set(observed, setup, wrong, &elements(value).iter().collect()),
            None => vec![Self::Whole],
        }
    }

    /// The elements on which the read `wrong`, which returned `seen`, disagrees with the last word on them, and then the pairs
    /// whose order it sees differently from another read.
    fn of_set(observed: &Observed, setup: &Setup, wrong: usize, seen: &BTreeSet<&Datum>) -> Vec<Self> {
        let read = &observed.ops()[wrong];
        let earlier = same_key(observed, wrong).rev().map(|(_, op)| op);
        let earlier = earlier.filter(|op| !op.has_failed() && Some(op.invoked) < read.returned());
        let initial = initial_value(setup, read);
        let (mut singles, mut pairs, mut settled) = (Vec::new(), Vec::new(), BTreeSet::new());
        for op in earlier.clone() {
            let (OpRequest::Include(element) | OpRequest::Exclude(element)) = &op.ask else { continue };
            let agrees = seen.contains(element) == matches!(op.ask, OpRequest::Include(_));
            if (agrees || op.precedes(read)) && settled.insert(element) && !agrees {
                singles.push(element);
            }
        }
        singles.extend(seen.iter().filter(|it| !settled.contains(**it) && !elements(&initial).contains(it)));
        singles.extend(elements(&initial).iter().filter(|it| !settled.contains(it) && !seen.contains(it)));
        for other in earlier.filter_map(value_read).take(ELEMENTS_MAX) {
            let other: BTreeSet<&Datum> = elements(other).iter().collect();
            let (missing, extra) = (other.difference(seen).take(3), seen.difference(&other).take(3));
            singles.extend(missing.clone().chain(extra.clone()));
            pairs.extend(missing.flat_map(|one| extra.clone().map(|two| vec![*one.min(two), *one.max(two)])));
        }
        let mut known = BTreeSet::new();
        let mut first = |all: Vec<Vec<&Datum>>| -> Vec<Self> {
            let aspects = all.into_iter().map(|it| Self::Elements(it.into_iter().cloned().collect()));
            aspects.filter(|it| known.insert(it.clone())).take(ELEMENTS_MAX).collect()
        };
        [first(singles.into_iter().map(|it| vec![it]).collect()), first(pairs)].concat()
    }

    /// This part of a value.
    fn of(&self, value: &Datum) -> Datum {
        match (self, value) {
            (Self::Whole, _) => value.clone(),
            (Self::Elements(chosen), _) => {
                Datum::list(chosen.iter().filter(|it| elements(value).contains(it)).cloned())
            }
            (Self::Register(name), Datum::Map(all)) => {
                all.iter().find(|(other, _)| other == name).map_or(Datum::Nil, |(_, value)| value.clone())
            }
            (Self::Register(_), _) => Datum::Nil,
        }
    }

    /// What an operation needs and changes in this aspect. `None` if it can't be put in these terms.
    fn reduce(&self, model: Model, op: &ObservedOp) -> Option<(Need, Option<Change>)> {
        let part = |value: &Datum| self.of(&model.canonical(value));
        let lock = |is_held: bool| (Need::Value(Datum::Bool(!is_held)), Some(Change::Set(Datum::Bool(is_held))));
        Some(match (&op.ask, self) {
            (OpRequest::Acquire | OpRequest::Release, _) if model == Model::Mutex => lock(op.ask == OpRequest::Acquire),
            (OpRequest::Acquire | OpRequest::Release | OpRequest::KeepAlive | OpRequest::Save(_), _) => {
                (Need::Nothing, None)
            }
            (OpRequest::Read, _) => (value_read(op).map_or(Need::Nothing, |value| Need::Value(part(value))), None),
            (OpRequest::Write(value), Self::Whole) => (Need::Nothing, Some(Change::Set(part(value)))),
            (OpRequest::Delete, Self::Whole) => (Need::Nothing, Some(Change::Set(Datum::Nil))),
            (OpRequest::Append(element), Self::Whole) => (Need::Nothing, Some(Change::Append(element.clone()))),
            (OpRequest::CompareAndSet { expect, value }, Self::Whole) => match op.response() {
                Some(OpResponse::Mismatch) => (Need::OtherThan(part(expect)), None),
                _ => (Need::Value(part(expect)), Some(Change::Set(part(value)))),
            },
            (OpRequest::Include(element) | OpRequest::Exclude(element), Self::Elements(chosen)) => {
                let change = Change::Element(element.clone(), matches!(op.ask, OpRequest::Include(_)));
                (Need::Nothing, chosen.contains(element).then_some(change))
            }
            (OpRequest::Transact(asked), Self::Register(name)) => {
                let done = if let Some(OpResponse::Transacted(done)) = op.response() { done } else { asked };
                reduce_transaction(done, name)
            }
            _ => return None,
        })
    }
}

/// What a transaction reads from a register before it writes to it, and what it leaves there.
fn reduce_transaction(accesses: &[Access], register: &Arc<str>) -> (Need, Option<Change>) {
    let (mut need, mut change) = (Need::Nothing, None);
    for access in accesses {
        match access {
            Access::Read(name, Some(value)) if name == register && change.is_none() => {
                need = Need::Value(value.clone())
            }
            Access::Write(name, value) if name == register => change = Some(Change::Set(value.clone())),
            Access::Read(..) | Access::Write(..) => {}
        }
    }
    (need, change)
}

impl Object {
    /// An aspect of the key of `last`, as far as it matters to that operation's response. `None` for a counter, and for a key
    /// that mixes data types.
    pub(crate) fn new(observed: &Observed, setup: &Setup, last: usize, aspect: Aspect) -> Option<Self> {
        let (mut effects, mut failed) = (Vec::new(), Vec::new());
        let end = observed.ops()[last].returned()?;
        for (at, op) in same_key(observed, last) {
            // Later operations only serve to point out a value that was read before it was written.
            let reduced = aspect.reduce(setup.model, op);
            let (need, change) = reduced.or((op.has_failed() || op.invoked > end).then_some((Need::Nothing, None)))?;
            if change.is_some() || need != Need::Nothing {
                let effect = Effect { op: at, invoked: op.invoked, returned: op.returned(), need, change };
                if op.has_failed() { &mut failed } else { &mut effects }.push(effect);
            }
        }
        let has_appends = effects.iter().any(|effect| matches!(effect.change, Some(Change::Append(_))));
        // A value that isn't expected can be built from appends that no read shows, so they would all be rivals.
        if has_appends && effects.iter().any(|effect| matches!(effect.need, Need::OtherThan(_))) {
            return None;
        }
        let initial = aspect.of(&initial_value(setup, &observed.ops()[last]));
        Some(Self { aspect, initial, effects, failed, has_appends, end })
    }

    /// The operations that may be in a core.
    pub(crate) fn completed(&self) -> impl Iterator<Item = &Effect> {
        self.effects.iter().filter(|effect| effect.returned.is_some_and(|returned| returned <= self.end))
    }

    /// Whether an operation can bring about the value that is needed, or a part of it.
    pub(crate) fn supplies(&self, effect: &Effect, need: &Need) -> bool {
        match (&effect.change, need) {
            (None, _) | (_, Need::Nothing) => false,
            (Some(Change::Set(value)), Need::OtherThan(other)) => value != other,
            (Some(_), Need::OtherThan(_)) => true,
            (Some(Change::Set(value)), Need::Value(needed)) => {
                value == needed || self.has_appends && is_prefix(value, needed)
            }
            (Some(Change::Append(Datum::Text(part))), Need::Value(Datum::Text(whole))) => whole.contains(&**part),
            (Some(Change::Append(element)), Need::Value(needed)) => elements(needed).contains(element),
            (Some(Change::Element(element, is_present)), Need::Value(needed)) => {
                elements(needed).contains(element) == *is_present
            }
        }
    }
}

/// Whether appending to `start` can make `whole`.
pub(crate) fn is_prefix(start: &Datum, whole: &Datum) -> bool {
    match (start, whole) {
        (Datum::Nil, _) => true,
        (Datum::Text(start), Datum::Text(whole)) => whole.starts_with(&**start),
        (Datum::List(start), Datum::List(whole)) => whole.starts_with(start),
        _ => start == whole,
    }
}
