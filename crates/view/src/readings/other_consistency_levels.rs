//! What clients saw by other measures than linearizability: registers, causality, staleness, sets, counters, convergence, as
//! far as they fit the clients' operations. Each is a verdict with a sentence and, if it is bad, the operation that shows
//! it. Registers are followed event by event. The other checks read a history from its start each time, so they get only its
//! latest part, and the page says so.

use netsplit_check::{
    CausalLevel, LiveRegisters, Observed, Setup, Undecided, Verdict, causality, convergence, counter_bounds,
    sequential, set_full,
};
use netsplit_sim::protocol::Update;

use super::followed::{Followed, REGULAR};
use super::linearizability::{Consistency, Offender, Word, setup};
use super::window::Window;
use super::{Seen, told};
use crate::chronicle::OperationBar;
use crate::describe::rounded;

/// The most steps that a check may take.
const STEPS: u64 = 200_000;
/// The longest history that is checked for sequential consistency. That search takes all keys at once, and is too slow for a frame beyond.
const FEW: usize = 30;
/// The sentence for a history whose latest operations depend on too many earlier ones.
const TOO_MANY: &str = "The latest operations depend on too many earlier ones to check them all.";

/// A history by several measures.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Grades {
    /// The measures that fit the clients' operations.
    pub all: Vec<Grade>,
    /// How many of the latest operations were checked by the measures that are not followed event by event.
    pub checked: usize,
    /// How many earlier operations were checked with them, since they depend on those.
    pub earlier: usize,
    pub operations: usize,
}

/// A history by one measure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grade {
    pub name: &'static str,
    /// Whether the history satisfies the measure; none if that is undecided.
    pub is_good: Option<bool>,
    /// The verdict as a sentence.
    pub sentence: String,
    /// The operation that violates the measure.
    pub offender: Option<Offender>,
}

/// The last history that was graded, with its grades, so that it is not checked again.
#[derive(Clone, Debug, Default)]
pub(super) struct Graded {
    last: Option<(Observed, Vec<Grade>)>,
}

impl Graded {
    /// `one_copy` is the verdict of the checker that follows the run: linearizability is not checked again here.
    pub(super) fn of(&mut self, seen: &Seen<'_>, one_copy: &Consistency, registers: &LiveRegisters) -> Grades {
        let window = Window::latest(seen);
        let (earlier, operations) = (window.earlier, seen.operations().len());
        let checked = window.operations.len() - earlier;
        let known = self.last.take().filter(|(known, _)| *known == window.history).map(|(_, all)| all);
        let rest = known.unwrap_or_else(|| all(seen, &window));
        let mut all = rest.clone();
        self.last = Some((window.history, rest));
        if has(seen, is_of_register) {
            let followed = Followed { seen, registers };
            all.splice(0..0, [followed.regular(), followed.stale()]);
        }
        if let Some(at) = all.iter().position(|grade| grade.name == REGULAR) {
            all.insert(at, atomic(one_copy));
        }
        Grades { all, checked, earlier, operations }
    }
}

/// The consistency level above regular.
fn atomic(one_copy: &Consistency) -> Grade {
    let name = "Atomic register";
    let (is_good, sentence, offender) = match &one_copy.word {
        Word::Nothing | Word::Linearizable => (Some(true), "A single copy could have given every answer.", None),
        Word::NotLinearizable(offender) => {
            (Some(false), "A single copy could not have given this answer.", Some(offender.clone()))
        }
        Word::Undecided(why) => return Grade { name, is_good: None, sentence: format!("{why}."), offender: None },
    };
    Grade { name, is_good, sentence: sentence.to_owned(), offender }
}

fn has(seen: &Seen<'_>, is: fn(&Update) -> bool) -> bool {
    seen.operations().iter().any(|bar| is(&bar.operation.update))
}

fn is_of_register(update: &Update) -> bool {
    matches!(update, Update::Write(_) | Update::CompareAndSet { .. } | Update::Delete)
}

/// The measures that read the history from its start each time.
fn all(seen: &Seen<'_>, window: &Window<'_>) -> Vec<Grade> {
    let setup = Setup { budget: STEPS, ..setup(seen.scenario) };
    let look = Look { seen, window, setup };
    let mut out = Vec::new();
    if has(seen, is_of_register) {
        out.extend((seen.operations().len() <= FEW).then(|| look.sequential()));
        out.push(look.causal());
    }
    if has(seen, |update| matches!(update, Update::Include(_) | Update::Exclude(_))) {
        out.push(look.set());
    }
    if has(seen, |update| matches!(update, Update::Add(_))) {
        out.push(look.counter());
    }
    if !out.is_empty() {
        out.push(look.converges());
    }
    out
}

/// A history that is being checked.
struct Look<'a> {
    seen: &'a Seen<'a>,
    window: &'a Window<'a>,
    setup: Setup,
}

impl Look<'_> {
    fn offender(&self, operation: usize) -> Option<Offender> {
        self.window.operations.get(operation).map(|bar| offender(self.seen, bar))
    }

    /// The grade for a verdict, from one sentence for a good verdict and one for a bad one.
    fn grade(&self, name: &'static str, verdict: &Verdict, good: &str, bad: &str) -> Grade {
        let (is_good, sentence) = match verdict {
            _ if !self.window.is_whole => (None, TOO_MANY.to_owned()),
            Verdict::Satisfied(()) => (Some(true), good.to_owned()),
            Verdict::Violated(_) => (Some(false), bad.to_owned()),
            Verdict::Undecided(why) => (None, unknown(*why)),
        };
        let offender = verdict
            .violation()
            .filter(|_| self.window.is_whole)
            .and_then(|violation| self.offender(violation.operation));
        Grade { name, is_good, sentence, offender }
    }

    fn sequential(&self) -> Grade {
        let verdict = sequential(&self.window.history, &self.setup).plain();
        let good = "One order explains every answer and keeps each person's own, whatever the clock says.";
        let bad = "No order that keeps each person's own explains all answers.";
        // Where the search got stuck need not be the answer that is wrong.
        Grade { offender: None, ..self.grade("Sequential", &verdict, good, bad) }
    }

    fn causal(&self) -> Grade {
        let found = causality(&self.window.history, CausalLevel::Causal, &self.setup);
        let bad = found.broken.as_ref().map_or("", |(pattern, _)| pattern.meaning());
        self.grade("Causal", &found.verdict(&self.window.history), "Nobody saw an effect without its cause.", bad)
    }

    fn set(&self) -> Grade {
        let found = set_full(&self.window.history, &self.setup);
        let verdict = found.verdict(&self.window.history);
        let (stable, lost, unread) = (found.stable.len(), found.lost.len(), found.never_read.len());
        let late = found.stale().filter_map(|fate| fate.latency).max();
        let late = late
            .map(|late| format!(" One was missing up to {} after it had been read.", rounded(late)))
            .unwrap_or_default();
        let taken = if found.undecided == Some(Undecided::NotASet) {
            " Elements that somebody removed are not counted."
        } else {
            ""
        };
        let sentence = format!("Elements: {stable} stayed, {lost} lost, {unread} never read.{late}{taken}");
        let mut grade = self.grade("Elements stay", &verdict, &sentence, &sentence);
        if self.window.is_whole {
            grade.sentence = sentence;
        }
        grade
    }

    fn counter(&self) -> Grade {
        let found = counter_bounds(&self.window.history, &self.setup);
        let verdict = found.verdict();
        let wrong = verdict.violation().and_then(|it| found.reads().find(|read| read.op == it.operation));
        let bad = wrong.map_or_else(String::new, |read| {
            format!("It should be at least {} and at most {}.", read.lower, read.upper)
        });
        let good = "Each read is at least what was certainly added, and at most what may have been added.";
        self.grade("Counter bounds", &verdict, good, &bad)
    }

    fn converges(&self) -> Grade {
        let verdict = convergence(&self.window.history, &self.setup);
        let after = self.setup.settle;
        let good = format!("From {after} after the last write, all reads agree.");
        let bad = format!("It started {after} after the last write, and differs from another read.");
        self.grade("Converges", &verdict, &good, &bad)
    }
}

pub(super) fn offender(seen: &Seen<'_>, bar: &OperationBar) -> Offender {
    let ended = bar.ended.as_ref().map(|(stamp, _)| *stamp).filter(|stamp| seen.has(stamp.record));
    let at = ended.map_or(bar.invoked_at, |stamp| stamp.at);
    Offender { op: bar.op, words: told(seen, bar), at }
}

/// Why a verdict is undecided, as a sentence.
pub(super) fn unknown(why: Undecided) -> String {
    let words = why.to_string();
    let mut letters = words.chars();
    let first: String = letters.next().into_iter().flat_map(char::to_uppercase).collect();
    format!("{first}{}.", letters.as_str())
}
