//! A core with its rivals, and the search for an order of them.

use std::collections::BTreeSet;

use netsplit_check::Datum;

use super::object::{Aspect, Change, Effect, Need, Object, elements, is_prefix};

/// The most operations in a window, which are the bits of a number.
const SIZE_MAX: usize = 64;

/// The most steps of one search, so that a hard window leaves some for the others.
const SEARCH_STEPS: u64 = 100_000;

/// The value of a key. `None` stands for every value that no operation in the window needs.
pub(crate) type State = Option<Datum>;

/// The steps that searches may still take.
pub(crate) struct Budget(pub(crate) u64);

impl Budget {
    pub(crate) const ONE_SEARCH: Self = Self(SEARCH_STEPS);

    /// Whether there were enough.
    pub(crate) fn spend(&mut self, steps: u64) -> bool {
        self.0 = self.0.saturating_sub(steps);
        self.0 > 0
    }
}

#[derive(Clone)]
pub(crate) struct Window<'o> {
    pub(crate) object: &'o Object,
    /// In the order of their responses.
    pub(crate) core: Vec<&'o Effect>,
    /// In the order of their invocations.
    pub(crate) rivals: Vec<&'o Effect>,
    pub(crate) is_from_start: bool,
}

impl Need {
    pub(crate) fn is_met(&self, state: &State) -> bool {
        match self {
            Self::Nothing => true,
            Self::Value(value) => state.as_ref() == Some(value),
            Self::OtherThan(value) => state.as_ref() != Some(value),
        }
    }
}

impl<'o> Window<'o> {
    /// Finds the rivals of a core. `None` if it is empty, or they are too many.
    pub(crate) fn new(object: &'o Object, mut core: Vec<&'o Effect>, is_from_start: bool) -> Option<Self> {
        core.sort_by_key(|effect| effect.returned);
        let end = core.last()?.returned?;
        let mut window = Self { object, core, rivals: Vec::new(), is_from_start };
        // Each writer that overlaps the window, with the latest event before which it may be needed.
        let mut writers: Vec<(&Effect, Option<usize>)> = window.other_writers(end).map(|it| (it, None)).collect();
        let mut needs: Vec<(&Need, usize)> =
            window.core.iter().map(|it| (&it.need, it.returned.unwrap_or(end))).collect();
        let mut size = window.core.len();
        while let Some((need, deadline)) = needs.pop() {
            for (writer, needed_until) in writers.iter_mut().filter(|(it, _)| it.invoked < deadline) {
                let until = deadline.min(writer.returned.unwrap_or(deadline));
                if *needed_until < Some(until) && object.supplies(writer, need) {
                    size += usize::from(needed_until.replace(until).is_none());
                    needs.push((&writer.need, until));
                }
            }
            if size > SIZE_MAX {
                return None;
            }
        }
        window.rivals = writers.into_iter().filter_map(|(writer, until)| until.and(Some(writer))).collect();
        Some(window)
    }

    /// The event at which it starts.
    pub(crate) fn start(&self) -> usize {
        self.core.iter().map(|it| it.invoked).min().filter(|_| !self.is_from_start).unwrap_or(0)
    }

    /// The operations outside the core that can change the value between its start and `end`.
    pub(crate) fn other_writers(&self, end: usize) -> impl Iterator<Item = &'o Effect> {
        let start = self.start();
        let begun = self.object.effects.iter().take_while(move |it| it.invoked < end);
        let overlapping = begun.filter(move |it| it.change.is_some() && it.returned.is_none_or(|at| at > start));
        overlapping.filter(|it| self.core.iter().all(|member| member.op != it.op))
    }

    pub(crate) fn size(&self) -> usize {
        self.core.len() + self.rivals.len()
    }

    /// The core, and then the rivals.
    pub(crate) fn members(&self) -> impl Iterator<Item = &'o Effect> + Clone {
        self.core.iter().chain(&self.rivals).copied()
    }

    fn needed_values(&self) -> impl Iterator<Item = &'o Datum> {
        self.members().filter_map(|it| if let Need::Value(value) = &it.need { Some(value) } else { None })
    }

    /// One of each kind of value that the window can start with.
    pub(crate) fn starting_states(&self) -> BTreeSet<State> {
        if self.is_from_start {
            return [Some(self.object.initial.clone())].into();
        }
        if let Aspect::Elements(chosen) = &self.object.aspect {
            let subset =
                |bits: usize| (0..chosen.len()).filter(move |at| bits >> at & 1 == 1).map(|at| chosen[at].clone());
            return (0..1 << chosen.len()).map(|bits| Some(Datum::list(subset(bits)))).collect();
        }
        let mut states: BTreeSet<State> = self.needed_values().cloned().map(Some).chain([None]).collect();
        for member in self.members() {
            let Some(Change::Append(part)) = &member.change else { continue };
            states.insert(Some(Datum::Nil));
            states.extend(self.needed_values().flat_map(|whole| prefixes_before(part, whole)).map(Some));
        }
        states
    }

    /// The value after a change.
    pub(crate) fn changed(&self, state: &State, change: &Change) -> State {
        match change {
            Change::Set(value) => Some(value.clone()),
            Change::Append(part) => appended(state.as_ref()?, part)
                .filter(|value| self.needed_values().any(|whole| is_prefix(value, whole))),
            Change::Element(element, is_present) => {
                let others = elements(state.as_ref()?).iter().filter(|it| *it != element);
                let all: BTreeSet<&Datum> = others.chain(is_present.then_some(element)).collect();
                Some(Datum::list(all.into_iter().cloned()))
            }
        }
    }

    /// The value after an operation, if it is possible.
    pub(crate) fn step(&self, state: &State, effect: &Effect) -> Option<State> {
        let after = || effect.change.as_ref().map_or_else(|| state.clone(), |change| self.changed(state, change));
        effect.need.is_met(state).then(after)
    }

    /// Whether there is certainly no order. An exhausted budget proves nothing.
    pub(crate) fn is_proof(&self, budget: &mut Budget) -> bool {
        self.has_order(budget) == Some(false)
    }

    /// Whether the core and some of the rivals have an order that respects real time and explains every response.
    pub(crate) fn has_order(&self, budget: &mut Budget) -> Option<bool> {
        let members: Vec<&Effect> = self.members().collect();
        let bits = |count: usize, is_in: &dyn Fn(&Effect) -> bool| {
            (0..count).filter(|at| is_in(members[*at])).fold(0_u64, |bits, at| bits | 1 << at)
        };
        let core = bits(self.core.len(), &|_| true);
        let before: Vec<u64> = members.iter().map(|it| bits(self.core.len(), &|other| other.precedes(it))).collect();
        let after: Vec<u64> = members.iter().map(|it| bits(members.len(), &|other| it.precedes(other))).collect();
        // The operations done, the value, and whether the last was a rival: that is pointless if it is overwritten at once.
        let mut open: Vec<(u64, State, bool)> = self.starting_states().into_iter().map(|it| (0, it, false)).collect();
        let (mut seen, mut own_budget) = (BTreeSet::new(), Budget::ONE_SEARCH);
        while let Some((done, state, follows_rival)) = open.pop() {
            if done & core == core {
                return Some(true);
            }
            if !budget.spend(members.len() as u64) || !own_budget.spend(members.len() as u64) {
                return None;
            }
            // The core goes on the stack last, so that it is tried first.
            for (at, member) in members.iter().enumerate().rev() {
                let is_blind = member.need == Need::Nothing && matches!(member.change, Some(Change::Set(_)));
                if done & (1 << at | after[at]) != 0 || before[at] & !done != 0 || follows_rival && is_blind {
                    continue;
                }
                let is_rival = at >= self.core.len();
                let Some(next) = self.step(&state, member).filter(|next| !is_rival || *next != state) else { continue };
                let next = (done | 1 << at, next, is_rival);
                if seen.insert(next.clone()) {
                    open.push(next);
                }
            }
        }
        Some(false)
    }
}

/// The text or list with `part` appended; `None` if the types don't fit.
fn appended(value: &Datum, part: &Datum) -> Option<Datum> {
    match (value, part) {
        (Datum::Nil, Datum::Text(_)) => Some(part.clone()),
        (Datum::Text(text), Datum::Text(more)) => Some(Datum::Text(format!("{text}{more}").into())),
        (Datum::Nil | Datum::List(_), _) => Some(Datum::list(elements(value).iter().chain([part]).cloned())),
        _ => None,
    }
}

/// What comes before each occurrence of `part` in `whole`.
fn prefixes_before(part: &Datum, whole: &Datum) -> Vec<Datum> {
    match (part, whole) {
        (Datum::Text(part), Datum::Text(text)) => {
            let places = text.char_indices().map(|(at, _)| at).filter(|at| text[*at..].starts_with(&**part));
            places.map(|at| text[..at].into()).collect()
        }
        (_, Datum::List(list)) => {
            (0..list.len()).filter(|at| list[*at] == *part).map(|at| Datum::list(list[..at].iter().cloned())).collect()
        }
        _ => Vec::new(),
    }
}
