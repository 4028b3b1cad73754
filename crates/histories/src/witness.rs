//! Finds a few operations that prove a violation of linearizability, whatever else happened.
//!
//! Deleting operations until few are left proves nothing: without its write, any read looks wrong. Instead, a *core* of
//! completed operations on one key spans a *window*, from its first invocation to its last response. Its *rivals* are the
//! other operations that overlap the window, didn't fail, and could supply a value that the core or another rival needs. They
//! are a *witness* if no order works, whatever value the window starts with and whichever rivals take effect. A
//! linearization of the whole history would contain such an order, so there is none.

mod counter;
pub(crate) mod object;
pub(crate) mod values;
pub(crate) mod window;

use netsplit_check::{Observed, Setup, Violation};

pub use self::object::Aspect;
use self::object::Object;
use self::window::{Budget, Window};

/// The most operations in a proof that counts as short.
pub const SHORT: usize = 8;

/// The steps that all searches for one witness may take together.
const STEPS: u64 = 3_000_000;

/// How many of the latest operations may be in a core.
const CANDIDATES: usize = 48;

/// Every core of two or three is tried among this many of them, and every core of four among half as many.
const CANDIDATES_FOR_ALL_CORES: usize = 24;

/// Operations that prove a violation, as indexes in [`Observed::ops`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// In the order of their responses.
    pub core: Vec<usize>,
    pub rivals: Vec<usize>,
    /// Whether the window starts at the beginning of the history, with the initial value.
    pub is_from_start: bool,
    pub aspect: Aspect,
}

impl Witness {
    pub fn size(&self) -> usize {
        self.core.len() + self.rivals.len()
    }

    fn of(window: &Window) -> Self {
        let ops = |effects: &[&object::Effect]| effects.iter().map(|effect| effect.op).collect();
        let aspect = window.object.aspect.clone();
        Self { core: ops(&window.core), rivals: ops(&window.rivals), is_from_start: window.is_from_start, aspect }
    }
}

pub(crate) use counter::bounds as counter_bounds;

/// The response that a violation is about. A failed operation is only wrong because of a response that depends on it.
pub(crate) fn wrong_response(observed: &Observed, violation: &Violation) -> Option<usize> {
    let named = [violation.operation].into_iter().chain(violation.against.iter().copied());
    named.into_iter().find(|op| observed.ops()[*op].response().is_some())
}

/// The smallest witness that a limited search finds for a violation of linearizability.
pub fn find(observed: &Observed, setup: &Setup, violation: &Violation) -> Option<Witness> {
    let wrong = wrong_response(observed, violation)?;
    let (mut best, mut budget) = (None::<Witness>, Budget(STEPS));
    for aspect in Aspect::candidates(observed, setup, wrong) {
        let found = match Object::new(observed, setup, wrong, aspect) {
            Some(object) => smallest(&object, wrong, best.as_ref().map_or(usize::MAX, Witness::size), &mut budget),
            None => counter::find(observed, setup, wrong),
        };
        best = found.or(best);
    }
    best
}

/// Whether the completed operations `core`, which are all on one key, prove a violation together with their rivals.
pub fn proves(observed: &Observed, setup: &Setup, core: &[usize], aspect: Aspect, is_from_start: bool) -> bool {
    let Some(&last) = core.iter().max_by_key(|op| observed.ops()[**op].returned()) else { return false };
    let Some(object) = Object::new(observed, setup, last, aspect) else {
        return counter::proves(observed, setup, core);
    };
    let core = object.completed().filter(|effect| core.contains(&effect.op)).collect();
    Window::new(&object, core, is_from_start).is_some_and(|window| window.is_proof(&mut Budget(STEPS)))
}

/// The smallest witness found that ends with `wrong` and has fewer than `size_max` operations.
fn smallest(object: &Object, wrong: usize, mut size_max: usize, budget: &mut Budget) -> Option<Witness> {
    let mut earlier: Vec<_> = object.completed().collect();
    earlier.sort_by_key(|effect| std::cmp::Reverse(effect.returned));
    let (&last, earlier) = earlier.split_first().filter(|(last, _)| last.op == wrong)?;
    let earlier = &earlier[..earlier.len().min(CANDIDATES)];
    let window = |chosen: &[usize], is_from_start: bool| {
        Window::new(object, chosen.iter().map(|at| earlier[*at]).chain([last]).collect(), is_from_start)
    };
    let mut best = None;
    for chosen in small_choices(earlier.len()) {
        for is_from_start in [false, true] {
            if chosen.len() + 1 >= size_max || !budget.spend(object.effects.len() as u64 / 16) {
                continue;
            }
            if let Some(found) = window(&chosen, is_from_start).filter(|it| it.size() < size_max && it.is_proof(budget))
            {
                size_max = found.size();
                best = Some(Witness::of(&found));
            }
        }
    }
    // Only cores of five or more are left to try.
    for is_from_start in
        [false, true].into_iter().filter(|_| best.as_ref().is_none_or(|it| it.size() > 5)).collect::<Vec<_>>()
    {
        let mut is_proof = |chosen: &[usize]| window(chosen, is_from_start).is_some_and(|it| it.is_proof(budget));
        let Some(mut chosen) = (1..=earlier.len()).map(|count| Vec::from_iter(0..count)).find(|it| is_proof(it)) else {
            continue;
        };
        for at in (0..chosen.len()).rev() {
            let dropped = chosen.remove(at);
            if !is_proof(&chosen) {
                chosen.insert(at, dropped);
            }
        }
        if let Some(found) = window(&chosen, is_from_start).filter(|it| it.size() < size_max) {
            size_max = found.size();
            best = Some(Witness::of(&found));
        }
    }
    best
}

/// The ways to choose up to three of the first of `count` things, with smaller choices first.
fn small_choices(count: usize) -> impl Iterator<Item = Vec<usize>> {
    let (count, fewer) = (count.min(CANDIDATES_FOR_ALL_CORES), count.min(CANDIDATES_FOR_ALL_CORES / 2));
    let ones = (0..count).map(|first| vec![first]);
    let twos = (0..count).flat_map(|second| (0..second).map(move |first| vec![first, second]));
    let threes = (0..fewer)
        .flat_map(|third| (0..third).flat_map(move |second| (0..second).map(move |first| vec![first, second, third])));
    [Vec::new()].into_iter().chain(ones).chain(twos).chain(threes)
}
