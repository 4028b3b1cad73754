//! The values that a key could hold during a window, judging by its operations.
//!
//! A value that is ruled out here is ruled out in the whole history, because every other write is taken into account too:
//! it may take effect whenever it overlaps, even more than once.

use std::collections::{BTreeMap, BTreeSet};

use super::object::{Change, Effect};
use super::window::{State, Window};

/// The most situations that are explored before giving up.
const SITUATIONS_MAX: usize = 30_000;

/// The most values of other writes that are told apart.
const OTHER_VALUES_MAX: usize = 3;

/// The values that are possible between two events.
pub(crate) struct Stretch {
    pub(crate) from: usize,
    pub(crate) to: usize,
    pub(crate) states: BTreeSet<State>,
}

/// The index of a stretch, the operations that have taken effect or no longer can, and the value.
type Situation = (usize, u64, State);

/// What the key could hold in each stretch of the window, if its last operation had timed out. `None` if there are too many
/// possibilities, or none.
pub(crate) fn possible(window: &Window) -> Option<Vec<Stretch>> {
    let members: Vec<&Effect> = window.members().collect();
    let (start, end) = (window.start(), window.core.last()?.returned?);
    let events = members.iter().flat_map(|it| [Some(it.invoked), it.returned]).flatten();
    let events: BTreeSet<usize> = events.filter(|at| (start..end).contains(at)).chain([start, end]).collect();
    let events = Vec::from_iter(events);
    let others: Vec<Vec<Option<Change>>> =
        events.windows(2).map(|pair| other_changes(window, pair[0], pair[1])).collect();
    let successors = |(stretch, done, state): &Situation| {
        let (from, to) = (events[*stretch], events[stretch + 1]);
        let is_open = |(at, member): &(usize, &&Effect)| done >> at & 1 == 0 && member.invoked <= from;
        let step = |(at, member): (usize, &&Effect)| Some((*stretch, done | 1 << at, window.step(state, member)?));
        let mut next: Vec<Situation> = members.iter().enumerate().filter(is_open).filter_map(step).collect();
        let changed = |change: &Option<Change>| change.as_ref().and_then(|it| window.changed(state, it));
        next.extend(others[*stretch].iter().map(|change| (*stretch, *done, changed(change))));
        let ending = members.iter().position(|it| it.returned == Some(to));
        if to < end && ending.is_none_or(|at| done >> at & 1 == 1 || at >= window.core.len()) {
            next.push((stretch + 1, done | ending.map_or(0, |at| 1 << at), state.clone()));
        }
        next
    };
    let mut open: Vec<Situation> = window.starting_states().into_iter().map(|state| (0, 0, state)).collect();
    let mut predecessors: BTreeMap<Situation, Vec<Situation>> =
        open.iter().map(|it| (it.clone(), Vec::new())).collect();
    while let Some(situation) = open.pop() {
        for next in successors(&situation) {
            open.extend((!predecessors.contains_key(&next)).then(|| next.clone()));
            predecessors.entry(next).or_default().push(situation.clone());
        }
        if predecessors.len() > SITUATIONS_MAX {
            return None;
        }
    }
    let mut stretches: Vec<Stretch> =
        events.windows(2).map(|pair| Stretch { from: pair[0], to: pair[1], states: BTreeSet::new() }).collect();
    // Only situations from which the last stretch can be reached agree with every response.
    open.extend(predecessors.keys().filter(|(stretch, ..)| stretch + 1 == stretches.len()).cloned());
    while let Some(situation) = open.pop() {
        if let Some(earlier) = predecessors.remove(&situation) {
            open.extend(earlier);
            stretches[situation.0].states.insert(situation.2);
        }
    }
    stretches.iter().all(|it| !it.states.is_empty()).then_some(stretches)
}

/// What writes outside the window's operations can do between two events. `None` stands for writing a value that isn't needed.
fn other_changes(window: &Window, from: usize, to: usize) -> Vec<Option<Change>> {
    let overlapping = window.other_writers(to).filter(|it| it.returned.is_none_or(|at| at > from));
    let hidden: Vec<&Effect> = overlapping.filter(|it| window.rivals.iter().all(|rival| rival.op != it.op)).collect();
    let are_few = hidden.iter().map(|it| &it.change).collect::<BTreeSet<_>>().len() <= OTHER_VALUES_MAX;
    let is_needed = |writer: &Effect| window.members().any(|member| window.object.supplies(writer, &member.need));
    let changes = hidden.into_iter().map(|it| it.change.clone().filter(|_| are_few || is_needed(it)));
    Vec::from_iter(changes.collect::<BTreeSet<_>>())
}
