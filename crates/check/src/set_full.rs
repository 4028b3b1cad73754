//! Jepsen's set-full checker: which elements of a set are stable, lost or never read, and how long the stable ones took until
//! every read showed them. For sets that only grow: an element that a client may have removed is skipped. Needs the complete
//! history: the last reads decide.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use netsplit_sim::base::SimDuration;

use super::observed::{Datum, Observed, ObservedOp, OpRequest};
use super::setup::{KeyOps, Setup, ops_by_key};
use super::verdict::{Undecided, Verdict, Violation};

/// An element: the key of its set, and its value.
pub type SetMember = (Option<Arc<str>>, Datum);

/// The result of Jepsen's set-full check: what became of every element that clients tried to add to a set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SetFull {
    /// The stable elements: from some point on, every read shows them.
    pub stable: Vec<ElementOutcome>,
    /// The lost elements: acknowledged or seen, but missing from the last read, which began after that.
    pub lost: Vec<ElementOutcome>,
    /// The elements that are neither stable nor lost: never acknowledged or seen, or no read began afterwards.
    pub never_read: Vec<SetMember>,
    /// The elements that one read showed more than once, each with the first such read.
    pub duplicated: BTreeMap<SetMember, usize>,
    /// The elements that a read showed although no client had added them, each with the first such read.
    pub unexpected: BTreeMap<SetMember, usize>,
    /// Why something was skipped: a key isn't a set, elements may have been removed, or the step budget ran out.
    pub undecided: Option<Undecided>,
}

/// A set element that ended up stable (always read) or lost, with the operations that show it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElementOutcome {
    pub member: SetMember,
    /// The operation that first made it known: its inclusion, or a read.
    pub known: usize,
    /// For a stable element the last read that missed it, for a lost one the last read that showed it, by invocation. `None` if
    /// there is none.
    pub last_other: Option<usize>,
    /// For a stable element the last read that showed it, for a lost one the last read that missed it, by invocation.
    pub last: usize,
    /// Whether `last_other` began after the element was known. If the element is stable, that read was stale.
    pub is_late: bool,
    /// The time from when the element was known until `last_other` began: how long it was stale, or was there before it was lost.
    /// Zero without a `last_other`; `None` if the history has no timestamps.
    pub latency: Option<SimDuration>,
}

/// What is known of a set element while the history is replayed: when it was first known, last seen and last missed.
struct ElementState {
    /// The operation that made it known, and the event at which it did.
    known: Option<(usize, usize)>,
    /// The last read that showed it, as its invocation event and its index.
    present: Option<(usize, usize)>,
    /// The last read that missed it, as its invocation event and its index.
    absent: Option<(usize, usize)>,
}

/// Classifies all elements of all sets as stable, lost or never read.
#[must_use]
pub fn set_full(observed: &Observed, setup: &Setup) -> SetFull {
    let mut found = SetFull::default();
    let mut steps = setup.budget;
    for object in ops_by_key(observed) {
        let has = |is: fn(&OpRequest) -> bool| object.ops.iter().any(|&op| is(&observed.ops()[op].ask));
        let is_set = !has(|ask| !matches!(ask, OpRequest::Read | OpRequest::Include(_) | OpRequest::Exclude(_)));
        let initial = setup.initial(object.key);
        if !is_set || !(initial.is_empty() || matches!(initial, Datum::List(_))) {
            found.undecided.get_or_insert(Undecided::NotASet);
            continue;
        }
        // Each read is compared with every possible element.
        let reads = object.ops.iter().filter(|&&op| observed.ops()[op].ask == OpRequest::Read).count() as u64;
        let Some(left) = steps.checked_sub(reads * (object.ops.len() as u64 - reads)) else {
            found.undecided = Some(Undecided::Budget(setup.budget));
            continue;
        };
        steps = left;
        found.check_set(observed, &object, &initial);
    }
    found
}

impl SetFull {
    /// Replays the operations on one set and records each added element as stable, lost or never read.
    fn check_set(&mut self, observed: &Observed, object: &KeyOps<'_>, initial: &Datum) {
        let op = |at: usize| &observed.ops()[at];
        let mut events: Vec<(usize, usize)> = object.ops.iter().map(|&at| (op(at).invoked, at)).collect();
        events.extend(object.ops.iter().filter_map(|&at| op(at).returned().map(|returned| (returned, at))));
        netsplit_sim::base::sort(&mut events);
        let excluded: BTreeSet<&Datum> = object
            .ops
            .iter()
            .filter_map(|&at| match &op(at).ask {
                OpRequest::Exclude(member) if !op(at).has_failed() => Some(member),
                _ => None,
            })
            .collect();
        self.undecided = self.undecided.or((!excluded.is_empty()).then_some(Undecided::NotASet));
        let mut elements: BTreeMap<&Datum, ElementState> = BTreeMap::new();
        let left_out: BTreeSet<&Datum> = excluded.into_iter().chain(members(initial)).collect();
        for (event, at) in events {
            let is_end = event != op(at).invoked;
            match &op(at).ask {
                OpRequest::Include(member) if !left_out.contains(member) => {
                    let element =
                        elements.entry(member).or_insert(ElementState { known: None, present: None, absent: None });
                    if is_end {
                        element.known.get_or_insert((at, event));
                    }
                }
                OpRequest::Read if is_end => {
                    self.record_read(at, op(at), event, &mut elements, (object.key, &left_out))
                }
                _ => {}
            }
        }
        for (member, element) in elements {
            self.classify(observed, (object.key.cloned(), member.clone()), &element);
        }
    }

    /// Notes which elements read number `at`, which ended at `event`, showed or missed, and any duplicated or
    /// unexpected ones. `left_out` has the elements that aren't checked.
    fn record_read(
        &mut self,
        at: usize,
        op: &ObservedOp,
        event: usize,
        elements: &mut BTreeMap<&Datum, ElementState>,
        (key, left_out): (Option<&Arc<str>>, &BTreeSet<&Datum>),
    ) {
        let Some(value) = op.value_read() else { return };
        let mut shown: BTreeMap<&Datum, usize> = BTreeMap::new();
        for one in value.alternatives() {
            let mut times: BTreeMap<&Datum, usize> = BTreeMap::new();
            members(one).for_each(|member| *times.entry(member).or_default() += 1);
            times.into_iter().for_each(|(member, count)| {
                let most = shown.entry(member).or_default();
                *most = count.max(*most);
            });
        }
        for (&member, &count) in &shown {
            let name = || (key.cloned(), member.clone());
            if count > 1 {
                self.duplicated.entry(name()).or_insert(at);
            }
            if !elements.contains_key(member) && !left_out.contains(member) {
                self.unexpected.entry(name()).or_insert(at);
            }
        }
        for (member, element) in elements {
            let last = if shown.contains_key(member) {
                element.known.get_or_insert((at, event));
                &mut element.present
            } else {
                &mut element.absent
            };
            *last = (*last).max(Some((op.invoked, at)));
        }
    }

    /// Records a set element as stable, lost or never read, from the last reads that showed and missed it.
    fn classify(&mut self, observed: &Observed, member: SetMember, element: &ElementState) {
        let ElementState { known, present, absent } = *element;
        let outcome = |(op, event): (usize, usize), (_, last): (usize, usize), other: Option<(usize, usize)>| {
            let length = |(began, _)| Some(observed.time(began)?.since(observed.time(event)?));
            ElementOutcome {
                member: member.clone(),
                known: op,
                last_other: other.map(|(_, at)| at),
                last,
                is_late: other.is_some_and(|(began, _)| began > event),
                latency: match other {
                    Some(other) => length(other),
                    None => observed.time(event).map(|_| SimDuration::ZERO),
                },
            }
        };
        match (known, present, absent) {
            (Some(known), Some(last), _) if absent < present => self.stable.push(outcome(known, last, absent)),
            (Some(known), _, Some(last)) if present < absent && known.1 < last.0 => {
                self.lost.push(outcome(known, last, present));
            }
            _ => self.never_read.push(member),
        }
    }

    /// The stable elements that a read missed although it began after they were known.
    pub fn stale(&self) -> impl Iterator<Item = &ElementOutcome> {
        self.stable.iter().filter(|outcome| outcome.is_late)
    }

    /// How long the stable elements took until every read showed them, in ascending order.
    #[must_use]
    pub fn latencies(&self) -> Vec<SimDuration> {
        let mut all: Vec<SimDuration> = self.stable.iter().filter_map(|outcome| outcome.latency).collect();
        netsplit_sim::base::sort(&mut all);
        all
    }

    /// The result as a verdict: a violation if an element is lost, duplicated or unexpected. Undecided if no element is stable.
    #[must_use]
    pub fn verdict(&self, observed: &Observed) -> Verdict {
        let lost = self.lost.iter().map(|outcome| (outcome.last, [Some(outcome.known), outcome.last_other]));
        let odd = self.duplicated.values().chain(self.unexpected.values()).map(|read| (*read, [None, None]));
        let event = |op: usize| observed.ops()[op].returned().unwrap_or(observed.len());
        if let Some((operation, against)) = lost.chain(odd).min_by_key(|(op, _)| event(*op)) {
            let against = against.into_iter().flatten().collect();
            return Verdict::Violated(Violation { operation, event: event(operation), against });
        }
        match (self.undecided, self.stable.is_empty()) {
            (Some(why), _) => Verdict::Undecided(why),
            (None, true) => Verdict::Undecided(Undecided::NothingStable),
            (None, false) => Verdict::Satisfied(()),
        }
    }
}

/// The elements of a list; none for any other value.
fn members(value: &Datum) -> impl Iterator<Item = &Datum> {
    match value {
        Datum::List(list) => list.iter(),
        _ => [].iter(),
    }
}
