//! Event order: detects where the line order contradicts the events' timestamps or indexes, and reorders a history.

use std::collections::BTreeMap;

use netsplit_check::{Completion, Observed};

use crate::options::EventOrder;

/// Two events whose line order contradicts their timestamps or indexes. One invokes an operation and the other
/// completes a different one, so their order decides whether the operations overlap.
#[derive(Clone, Copy, Debug)]
pub(super) struct OrderConflict {
    /// The ordering that contradicts the line order.
    pub(super) by: EventOrder,
    /// The event on the earlier line, and the event on the later line that claims to precede it. Each comes with its
    /// timestamp or index.
    first: (usize, i128),
    pub(super) second: (usize, i128),
    /// Whether the second event is an invocation.
    second_is_invocation: bool,
}

impl OrderConflict {
    /// Finds the first conflict, or `None` if the line order is consistent. `stamp` returns an event's timestamp or
    /// index.
    pub(super) fn find(observed: &Observed, stamp: impl Fn(usize) -> Option<i128>, by: EventOrder) -> Option<Self> {
        let mut last_begin: Option<(usize, i128)> = None;
        let mut last_end: Option<(usize, i128)> = None;
        for (event, (op, is_end)) in observed.events().enumerate() {
            let op = &observed.ops()[op];
            let Some(stamp) = stamp(event) else { continue };
            // A failed operation has no place in the order, and one without a response has no completion.
            if op.has_failed() || (is_end && op.returned().is_none()) {
                continue;
            }
            let (same, other) = if is_end { (&mut last_end, last_begin) } else { (&mut last_begin, last_end) };
            if let Some(first) = other.filter(|(_, other)| *other > stamp) {
                return Some(Self { by, first, second: (event, stamp), second_is_invocation: !is_end });
            }
            if same.is_none_or(|(_, latest)| latest < stamp) {
                *same = Some((event, stamp));
            }
        }
        None
    }

    /// Describes the conflict, with the line of each event.
    pub(super) fn describe(&self, line: impl Fn(usize) -> usize) -> String {
        let (first, then) = if self.second_is_invocation { ("ends", "begins") } else { ("begins", "ends") };
        format!(
            "line {} {first} an operation at {}, and line {} after it {then} one at {}",
            line(self.first.0),
            self.first.1,
            line(self.second.0),
            self.second.1
        )
    }
}

/// Orders the events by timestamp. `error` is how far a clock may be off.
///
/// Operations whose order the timestamps leave open count as concurrent: at any instant, all invocations come before
/// all completions. So a history is never rejected because of an uncertain order. If only one session has several
/// events at an instant, its own order is kept as well.
pub(super) fn by_time(observed: &Observed, times: &[i128], error: i128) -> Vec<usize> {
    let events: Vec<(usize, bool)> = observed.events().collect();
    let moment = |event: usize| if events[event].1 { times[event] + error } else { times[event] - error };
    let mut order: Vec<usize> = (0..events.len()).collect();
    order.sort_by_key(|&event| (moment(event), events[event].1, event));
    for same in order.chunk_by_mut(|a, b| moment(*a) == moment(*b)) {
        if let Some(session) = sole_back_to_back_session(observed, &events, same) {
            let place = |event: usize| match (observed.ops()[events[event].0].session == session, events[event].1) {
                (false, false) => 0,
                (true, _) => 1,
                (false, true) => 2,
            };
            same.sort_by_key(|&event| (place(event), event));
        }
    }
    order
}

/// The client session that completes one operation and invokes the next among the simultaneous events `same`, if there
/// is exactly one. `events` gives each event's operation and whether it is a completion.
fn sole_back_to_back_session(observed: &Observed, events: &[(usize, bool)], same: &[usize]) -> Option<u64> {
    if same.len() < 2 {
        return None;
    }
    let mut first_ends: BTreeMap<u64, usize> = BTreeMap::new();
    let session = |event: usize| observed.ops()[events[event].0].session;
    for &event in same.iter().filter(|event| events[**event].1) {
        let first = first_ends.entry(session(event)).or_insert(event);
        *first = event.min(*first);
    }
    let begins = same.iter().filter(|event| !events[**event].1);
    let mut busy = begins.filter(|event| first_ends.get(&session(**event)).is_some_and(|end| end < *event));
    let found = session(*busy.next()?);
    busy.all(|event| session(*event) == found).then_some(found)
}

/// Rebuilds the history with its events in another order, in which every invocation must still precede its completion.
/// `end` can change an operation's outcome.
pub(super) fn reordered(
    observed: &Observed,
    order: impl IntoIterator<Item = usize>,
    end: impl Fn(usize, &Completion) -> Completion,
) -> Observed {
    let events: Vec<(usize, bool)> = observed.events().collect();
    let mut places = vec![0; observed.ops().len()];
    let mut history = Observed::new();
    for event in order {
        let (at, is_end) = events[event];
        let op = &observed.ops()[at];
        history.set_time(observed.time(event));
        match &op.end {
            Some((_, how)) if is_end => history.complete(places[at], end(at, how)),
            _ => places[at] = history.invoke(op.session, op.key.clone(), op.ask.clone()),
        }
    }
    history
}
