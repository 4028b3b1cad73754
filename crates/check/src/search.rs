//! Searches for a linearization: an order of operations in which each is possible in the state that the earlier ones
//! leave. Real-time order is enforced only within a *lane*. The caller decides what a lane is: the whole history for
//! linearizability, one session for sequential consistency.
//!
//! A depth-first search over configurations (the operations done, and the state) that visits each once: Wing and Gong,
//! "Testing and Verifying Concurrent Objects" (JPDC 1993), section 5, with the memo of Lowe, "Testing for
//! Linearizability" (CCPE 2017), section 4. Read-only operations are done as soon as they are possible: if an order
//! exists, one exists that does so.

mod links;
mod memo;
mod problem;
mod sets;
mod states;

use links::DancingLinks;
use memo::Memo;
use problem::{NEVER, PreparedOp, Problem};

pub(super) use problem::{SearchInput, SearchOp};

use super::model::is_prefix;

/// The result of searching for an order of operations that explains a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SearchResult {
    /// An order, by the ids that the caller gave the operations.
    Order(Vec<usize>),
    /// There is no order.
    NoOrder {
        /// The event of the earliest end that no order got past.
        reached: u32,
        /// The id of the operation that the longest partial order could not include.
        stuck: usize,
    },
    /// The step budget ran out.
    OutOfBudget,
}

/// For pruning: how many upcoming completed operations of each lane (a group ordered by real time) are checked for
/// needing a state that can no longer arise.
const LOOKAHEAD: usize = 6;

/// Searches for an order of the operations that explains all responses, within a step budget. A step is one search
/// state visited, or one operation tried in it.
pub(super) fn search(task: &SearchInput, budget: u64) -> SearchResult {
    let mut search = Search::new(task);
    loop {
        search.apply_read_only_ops();
        if search.remaining == 0 {
            return SearchResult::Order(
                search.trail.iter().map(|&(op, _)| search.problem.ops[op as usize].id).collect(),
            );
        }
        search.record_progress();
        if search.steps > budget {
            return SearchResult::OutOfBudget;
        }
        if search.is_new() && search.is_feasible() {
            search.push_choices();
        }
        if !search.next_choice() {
            let stuck = search.problem.ops[search.stuck as usize].id;
            return SearchResult::NoOrder { reached: search.reached, stuck };
        }
    }
}

/// The state of the depth-first search for a linearization.
struct Search {
    problem: Problem,
    /// Each lane's remaining operations, in order of invocation.
    calls: DancingLinks,
    /// Each lane's remaining mandatory operations, in order of completion.
    ends: DancingLinks,
    /// The number of lanes: groups of operations within which real-time order applies.
    lanes: usize,
    /// The current state of each object, as an interned number.
    state: Vec<u32>,
    /// Bit set of the mandatory operations that have been linearized.
    done: Vec<u64>,
    /// Bit set of the optional operations (those with an unknown outcome) that have been linearized.
    done_optional: Vec<u64>,
    /// How many mandatory operations are not yet linearized.
    remaining: usize,
    /// The operations done, each with the state of its object before it.
    trail: Vec<(u32, u32)>,
    /// The untried choices of all frames: an operation and the state that it leads to.
    choices: Vec<(u32, u32)>,
    frames: Vec<Frame>,
    memo: Memo,
    /// Scratch buffer for the memo key of the current configuration.
    key: Vec<u64>,
    /// Steps charged against the budget so far.
    steps: u64,
    /// The event of the earliest completion that no partial order has got past. Only kept for a single lane.
    reached: u32,
    /// One more than the length of the longest partial order so far.
    longest: usize,
    /// The operation that the longest partial order could not include.
    stuck: u32,
}

/// A backtracking point of the depth-first search: a state in which several operations could come next.
struct Frame {
    /// The length of the trail.
    mark: usize,
    /// The index of its first choice. Its untried choices reach to the next frame's, or to the end; the last one is tried next.
    first: usize,
}

/// The word index and the mask of a bit in a bit set.
fn bit(at: u32) -> (usize, u64) {
    (at as usize / 64, 1 << (at % 64))
}

impl Search {
    fn new(task: &SearchInput) -> Self {
        let mut problem = Problem::new(task);
        let (mandatory, count) = (problem.mandatory, problem.ops.len());
        let mut by_end = vec![Vec::new(); task.lanes];
        let mut by_call = vec![Vec::new(); task.lanes];
        for (at, op) in problem.ops.iter().enumerate() {
            by_call[op.lane].push(at as u32);
            if at < mandatory {
                by_end[op.lane].push(at as u32);
            }
        }
        for lane in &mut by_call {
            netsplit_sim::base::sort_by_key(lane, |&at| problem.ops[at as usize].call);
        }
        let initial = task.initial.iter().enumerate();
        let state = initial.map(|(object, value)| problem.states.intern_state(object, value)).collect();
        Self {
            calls: DancingLinks::new(count, &by_call),
            ends: DancingLinks::new(count, &by_end),
            lanes: task.lanes,
            state,
            done: vec![0; mandatory.div_ceil(64)],
            done_optional: vec![0; (count - mandatory).div_ceil(64)],
            remaining: mandatory,
            trail: Vec::with_capacity(count),
            choices: Vec::new(),
            frames: Vec::new(),
            memo: Memo::new(),
            key: Vec::new(),
            steps: 0,
            reached: 0,
            longest: 0,
            stuck: 0,
            problem,
        }
    }

    fn op(&self, at: u32) -> &PreparedOp {
        &self.problem.ops[at as usize]
    }

    /// Whether operation `at` is already in the order being built.
    fn is_done(&self, at: u32) -> bool {
        let mandatory = self.problem.mandatory as u32;
        let (words, at) = if at < mandatory { (&self.done, at) } else { (&self.done_optional, at - mandatory) };
        let (word, mask) = bit(at);
        words[word] & mask != 0
    }

    /// Flips the bit that says whether operation `at` is in the order being built.
    fn toggle_done(&mut self, at: u32) {
        let mandatory = self.problem.mandatory as u32;
        let (words, at) = if at < mandatory { (&mut self.done, at) } else { (&mut self.done_optional, at - mandatory) };
        let (word, mask) = bit(at);
        words[word] ^= mask;
    }

    /// Appends an operation to the order and sets its object's state to `next`.
    fn perform(&mut self, at: u32, next: u32) {
        let object = self.op(at).object;
        self.trail.push((at, self.state[object]));
        self.state[object] = next;
        self.toggle_done(at);
        self.calls.remove(at);
        if (at as usize) < self.problem.mandatory {
            self.ends.remove(at);
            self.remaining -= 1;
        }
    }

    /// Backtracks: undoes the latest operations until the order being built has only `mark` of them.
    fn undo_to(&mut self, mark: usize) {
        while self.trail.len() > mark {
            let (at, before) = self.trail.pop().expect("the trail is longer than the mark");
            if (at as usize) < self.problem.mandatory {
                self.ends.restore(at);
                self.remaining += 1;
            }
            self.calls.restore(at);
            self.toggle_done(at);
            let object = self.op(at).object;
            self.state[object] = before;
        }
    }

    /// The earliest completion event among the unordered operations of a lane (a group ordered by real time). The
    /// lane's next operation must begin before it, or it would overtake one that ended before it began.
    fn bound(&self, lane: usize) -> u32 {
        self.ends.first(lane).map_or(NEVER, |at| self.op(at).returned)
    }

    /// The state after applying an operation, if it is possible now. Costs one step of the budget.
    fn step(&mut self, at: u32) -> Option<u32> {
        self.steps += 1;
        let PreparedOp { object, action, .. } = *self.op(at);
        self.problem.states.step(self.state[object], action)
    }

    /// Appends to the order all read-only operations that are possible in the current state; they need no backtracking.
    fn apply_read_only_ops(&mut self) {
        for lane in 0..self.lanes {
            let mut bound = self.bound(lane);
            let mut next = self.calls.first(lane);
            while let Some(at) = next.filter(|&at| self.op(at).call < bound) {
                next = self.calls.after(at);
                if !self.op(at).is_read_only {
                    continue;
                }
                if let Some(state) = self.step(at) {
                    self.perform(at, state);
                    // Once an end is gone, later operations may begin too. They come after the ones already tried.
                    bound = self.bound(lane);
                }
            }
        }
    }

    /// Remembers how far the search has got, for the report if no order exists.
    fn record_progress(&mut self) {
        self.steps += 1;
        if self.lanes == 1 {
            self.reached = self.reached.max(self.bound(0));
        }
        if self.trail.len() >= self.longest {
            let firsts = (0..self.lanes).filter_map(|lane| self.ends.first(lane));
            let stuck = firsts.min_by_key(|&at| self.op(at).returned);
            self.longest = self.trail.len() + 1;
            self.stuck = stuck.expect("something is left to do");
        }
    }

    /// Records the current search state (operations done and object values), and returns whether it is yet unvisited.
    fn is_new(&mut self) -> bool {
        self.key.clear();
        for pair in self.state.chunks(2) {
            self.key.push(pair.iter().fold(0, |word, &state| word << 32 | u64::from(state)));
        }
        if self.lanes == 1 {
            // With one lane, everything before the first remaining end is done, and little after it: store only the part between.
            let first = self.ends.first(0).unwrap_or(0) as usize / 64;
            let last = self.done.iter().rposition(|&word| word != 0).map_or(first, |last| last.max(first));
            self.key.push(first as u64);
            self.key.extend_from_slice(&self.done[first..=last]);
        } else {
            self.key.extend_from_slice(&self.done);
        }
        self.memo.insert(&self.key, &self.done_optional)
    }

    /// Whether the next few operations of each lane (a group ordered by real time) can still get the values that they
    /// need. If not, this branch of the search is pruned.
    fn is_feasible(&self) -> bool {
        (0..self.lanes).all(|lane| {
            let ends = std::iter::successors(self.ends.first(lane), |&at| self.ends.after(at));
            ends.take(LOOKAHEAD).all(|at| self.can_reach_required_state(at))
        })
    }

    /// Whether the value that operation `at` must see is current, or can still be produced by a write or by appends.
    fn can_reach_required_state(&self, at: u32) -> bool {
        let op = self.op(at);
        let Some((need, place)) = op.required else { return true };
        let state = self.state[op.object];
        if state == need {
            return true;
        }
        let states = &self.problem.states;
        if self.problem.grows[op.object]
            && states.value(state).zip(states.value(need)).is_some_and(|(state, need)| is_prefix(state, need))
        {
            return true;
        }
        let sources = &self.problem.sources[place as usize];
        let can_precede = |source: &PreparedOp| source.lane != op.lane || source.call < op.returned;
        sources.iter().rev().any(|&source| source != at && can_precede(self.op(source)) && !self.is_done(source))
    }

    /// Lists the operations that are possible next. The one that ends first comes last, and is tried first.
    fn push_choices(&mut self) {
        let first = self.choices.len();
        // Never overwrite an optional operation at once: an order without that operation does the same.
        let was_optional = self.trail.last().filter(|(at, _)| *at as usize >= self.problem.mandatory);
        let overwritten = was_optional.map(|&(at, _)| self.op(at).object);
        'lanes: for lane in 0..self.lanes {
            let bound = self.bound(lane);
            let mut next = self.calls.first(lane);
            while let Some(at) = next.filter(|&at| self.op(at).call < bound) {
                next = self.calls.after(at);
                let op = self.op(at);
                let is_futile = op.is_blind && overwritten == Some(op.object);
                let waits = op.after.is_some_and(|earlier| !self.is_done(earlier));
                let is_due = self.problem.is_addition_due(at, |read| self.is_done(read));
                if op.is_read_only || is_futile || waits || is_due == Some(false) {
                    continue;
                }
                let (object, is_optional) = (op.object, op.returned == NEVER);
                let changed = self.step(at).filter(|&state| !is_optional || state != self.state[object]);
                if let (Some(state), Some(true)) = (changed, is_due) {
                    // Nothing is lost by doing it now, so it is the only choice.
                    self.choices.truncate(first);
                    self.choices.push((at, state));
                    break 'lanes;
                }
                self.choices.extend(changed.map(|state| (at, state)));
            }
        }
        let ops = &self.problem.ops;
        netsplit_sim::base::sort_by_key(&mut self.choices[first..], |&(at, _)| {
            let op = &ops[at as usize];
            std::cmp::Reverse((op.returned, op.call))
        });
        self.frames.push(Frame { mark: self.trail.len(), first });
    }

    /// Backtracks to the last search state with an untried operation, and performs it. False if none is left.
    fn next_choice(&mut self) -> bool {
        while let Some(&Frame { mark, first }) = self.frames.last() {
            self.undo_to(mark);
            if self.choices.len() > first {
                let (at, state) = self.choices.pop().expect("there is a choice left");
                self.perform(at, state);
                return true;
            }
            self.frames.pop();
        }
        false
    }
}
