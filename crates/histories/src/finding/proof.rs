//! Tells a witness as numbered steps. Each sentence is made only if the operations bear it out.

use netsplit_check::{Datum, OpRequest};

use super::words::{Cast, capitalise, count_word};
use super::{Finding, Mark, Standing, Step, counter, possible};
use crate::shorten::brief_value;
use crate::witness::object::{Change, Effect, Need, Object, elements, is_prefix};
use crate::witness::window::{Budget, Window};
use crate::witness::{Aspect, Witness};

pub(super) const NO_ORDER: &str = "no order explains these results";

pub(super) fn violated(cause: &str, summary: String) -> Finding {
    Finding::new(Standing::Violated, format!("Not linearizable: {cause}."), summary)
}

pub(super) fn heading(count: usize) -> String {
    match count {
        1 => "One operation proves it".to_owned(),
        _ => format!("{} operations prove it", capitalise(&count_word(count))),
    }
}

/// Where the value that the wrong operation needs comes from, if not from the window.
#[derive(Clone, Copy)]
enum Origin<'o> {
    /// The last write of it that ended before the window.
    Earlier(&'o Effect),
    Initial,
    Failed(&'o Effect),
    /// The first write of it, which began after the wrong operation had ended.
    Later(&'o Effect),
    Nobody,
    /// Only operations in the window supply it, or it isn't one value.
    Other,
}

struct Proof<'p> {
    cast: &'p Cast<'p>,
    window: Window<'p>,
    wrong: &'p Effect,
    origin: Origin<'p>,
}

pub(super) fn explain(cast: &Cast, witness: &Witness) -> Option<Finding> {
    let (checked, wrong) = (cast.checked, *witness.core.last()?);
    let Some(object) = Object::new(&checked.history.observed, &checked.setup, wrong, witness.aspect.clone()) else {
        return counter::explain(cast, &witness.core);
    };
    let core = object.completed().filter(|it| witness.core.contains(&it.op)).collect();
    let window = Window::new(&object, core, witness.is_from_start)?;
    let (cast, wrong) = (&Cast { checked, aspect: witness.aspect.clone() }, *window.core.last()?);
    Some(Proof { cast, origin: origin(&window, wrong), window, wrong }.finding())
}

fn origin<'o>(window: &Window<'o>, wrong: &'o Effect) -> Origin<'o> {
    let object = window.object;
    let Need::Value(needed) = &wrong.need else { return Origin::Other };
    if object.has_appends || matches!(&object.aspect, Aspect::Elements(chosen) if chosen.len() > 1) {
        return Origin::Other;
    }
    let writes_it = |it: &&Effect| it.op != wrong.op && object.supplies(it, &wrong.need);
    let is_in_window = window.members().any(|it| writes_it(&it));
    let earlier =
        object.effects.iter().filter(writes_it).filter(|it| it.returned.is_some_and(|at| at < window.start()));
    let failed = object.failed.iter().filter(writes_it).rfind(|it| it.invoked < object.end);
    let later = object.effects.iter().filter(writes_it).find(|it| it.invoked > object.end);
    match (earlier.max_by_key(|it| it.returned), failed, later) {
        _ if is_in_window => Origin::Other,
        (Some(write), ..) => Origin::Earlier(write),
        _ if *needed == object.initial => Origin::Initial,
        (_, Some(write), _) => Origin::Failed(write),
        (.., Some(write)) => Origin::Later(write),
        _ => Origin::Nobody,
    }
}

impl<'p> Proof<'p> {
    fn finding(&self) -> Finding {
        let context = match self.origin {
            Origin::Earlier(write) | Origin::Failed(write) | Origin::Later(write) => Some(write),
            Origin::Initial | Origin::Nobody | Origin::Other => None,
        };
        let mut shown: Vec<usize> = self.window.members().chain(context).map(|it| it.op).collect();
        shown.extend(self.earlier_core().iter().filter_map(|it| self.source(it)).map(|it| it.op));
        shown.sort_unstable();
        shown.dedup();
        let possible = self.wider_window().iter().chain([&self.window]).find_map(|it| possible::during(self.cast, it));
        Finding {
            heading: if possible.is_some() { heading(shown.len()) } else { self.heading_with_key(shown.len()) },
            steps: self.steps(),
            closing: self.closing(),
            labels: shown.iter().filter_map(|op| Some((self.cast.bar(*op), self.cast.label(*op)?))).collect(),
            shown: shown.iter().map(|op| self.cast.bar(*op)).collect(),
            wrong: Some(self.cast.bar(self.wrong.op)),
            possible,
            ..violated(self.cause(), self.summary(shown.len()))
        }
    }

    /// Without a strip of values, nothing else says which of several keys is meant.
    fn heading_with_key(&self, count: usize) -> String {
        let (ops, key) = (self.cast.checked.observed().ops(), &self.cast.op(self.wrong.op).key);
        match self.cast.key(self.wrong.op).filter(|_| ops.iter().any(|op| op.key != *key)) {
            Some(key) => format!("{}, on key {key}", heading(count)),
            None => heading(count),
        }
    }

    /// The core without the operation that is wrong.
    fn earlier_core(&self) -> &[&'p Effect] {
        &self.window.core[..self.window.core.len() - 1]
    }

    /// The other read, if the witness is just two overlapping reads of a register, which then got different values.
    fn disagreeing_read(&self) -> Option<&'p Effect> {
        let is_read = |it: &Effect| matches!((&it.need, &it.change), (Need::Value(_), None));
        let [other] = *self.earlier_core() else { return None };
        let is_plain = self.window.rivals.is_empty()
            && self.window.object.aspect == Aspect::Whole
            && !self.window.object.has_appends;
        (is_plain
            && is_read(other)
            && is_read(self.wrong)
            && other.need != self.wrong.need
            && !other.precedes(self.wrong))
        .then_some(other)
    }

    /// The window for the strip of values. It includes the earlier write that is drawn, and what came just before, so that the
    /// strip starts with a known value.
    fn wider_window(&self) -> Option<Window<'p>> {
        let (object, mut core) = (self.window.object, self.window.core.clone());
        core.extend(if let Origin::Earlier(write) = self.origin { Some(write) } else { None });
        let start = core.iter().chain(&self.window.rivals).map(|it| it.invoked).min()?;
        let before = object.completed().filter(|it| it.returned < Some(start)).max_by_key(|it| it.returned);
        core.extend(before);
        Window::new(object, core, self.window.is_from_start || before.is_none())
    }

    /// An operation that ended before the wrong one began, and after which nothing could bring about the value that it needs.
    fn point_of_no_return(&self) -> Option<&'p Effect> {
        let (object, need) = (self.window.object, &self.wrong.need);
        let fits = |value: &Datum| match need {
            Need::Value(needed) if object.has_appends => is_prefix(value, needed),
            _ => need.is_met(&Some(value.clone())),
        };
        let rules_it_out = |it: &Effect| match (&it.change, &it.need) {
            (Some(Change::Set(value)), _) | (None, Need::Value(value)) => !fits(value),
            (Some(_), _) => !object.supplies(it, need),
            (None, Need::OtherThan(other)) => *need == Need::Value(other.clone()),
            (None, Need::Nothing) => false,
        };
        // An append never takes anything back, so it can't undo an operation.
        let could_undo = |it: &&Effect| object.supplies(it, need) && !matches!(it.change, Some(Change::Append(_)));
        let is_final = |it: &Effect| {
            self.window.members().filter(could_undo).all(|undo| undo.op == self.wrong.op || undo.precedes(it))
        };
        self.window.core.iter().copied().rfind(|it| it.precedes(self.wrong) && rules_it_out(it) && is_final(it))
    }

    /// The other operation of a core of two, if both replaced the same value. In a larger core, those two might both succeed.
    fn competitor(&self) -> Option<&'p Effect> {
        let consumes =
            |it: &Effect| matches!((&it.need, &it.change), (Need::Value(old), Some(Change::Set(new))) if old != new);
        let is_twin = |it: &&Effect| it.op != self.wrong.op && it.need == self.wrong.need && consumes(it);
        self.window.core.iter().copied().find(is_twin).filter(|_| consumes(self.wrong) && self.window.core.len() == 2)
    }

    fn cause(&self) -> &'static str {
        let (object, last) = (self.window.object, self.point_of_no_return());
        let is_set = matches!(object.aspect, Aspect::Elements(_));
        match (&self.cast.op(self.wrong.op).ask, self.origin) {
            (OpRequest::Acquire, _) => "a held lock was acquired",
            (OpRequest::Release, _) => "a free lock was released",
            (OpRequest::CompareAndSet { .. }, _) if self.wrong.change.is_none() => {
                "a compare-and-set should have matched"
            }
            (OpRequest::CompareAndSet { .. }, _) if self.competitor().is_some() => "one value was replaced twice",
            (OpRequest::CompareAndSet { .. }, _) => "a compare-and-set can\u{2019}t have matched",
            (_, Origin::Failed(_)) => "a read saw a write that failed",
            (_, Origin::Later(_)) => "a read came before its write",
            (_, Origin::Nobody) if is_set => "a read doesn\u{2019}t fit the set",
            (_, Origin::Nobody) => "nobody wrote what was read",
            _ if is_set && self.wrong.need == Need::Value(Datum::list([])) => "a read missed an element",
            _ if last.is_some_and(|it| matches!(it.change, Some(Change::Append(_)))) => "a read missed an append",
            _ if last.is_some() && !object.has_appends && !is_set => "a read returned an old value",
            _ if self.disagreeing_read().is_some() => "two reads disagree",
            _ => NO_ORDER,
        }
    }

    /// What would have to happen for the wrong operation to be right, as it follows "nothing could have".
    fn remedy(&self) -> String {
        let again = if matches!(self.origin, Origin::Earlier(_)) { " again" } else { " in time" };
        match (&self.wrong.need, &self.window.object.aspect) {
            (need, _) if self.cast.is_lock() => {
                format!("{} it in between", if need.is_met(&Some(Datum::Bool(true))) { "acquired" } else { "released" })
            }
            (Need::Value(value), Aspect::Elements(chosen)) if chosen.len() == 1 => {
                format!("{} it in between", if elements(value).is_empty() { "removed" } else { "added" })
            }
            (Need::Value(Datum::Nil), _) => "deleted the value in between".to_owned(),
            (Need::Value(value), Aspect::Whole | Aspect::Register(_)) if !self.window.object.has_appends => {
                format!("written {}{again}", brief_value(value))
            }
            _ => "undone that in between".to_owned(),
        }
    }

    fn summary(&self, count: usize) -> String {
        let (cast, op) = (self.cast, self.wrong.op);
        let deed = capitalise(&format!("{} {}", cast.client(op), cast.deed(op)));
        match (self.origin, self.point_of_no_return(), self.competitor()) {
            (Origin::Failed(_), ..) => format!("{deed}, but only an operation that failed could explain that."),
            (Origin::Later(_), ..) => format!("{deed} before anybody had begun to write that."),
            (Origin::Nobody, ..) => {
                format!("{deed}, but nobody wrote that, and it isn\u{2019}t given as an initial value.")
            }
            (_, Some(last), _) => {
                format!(
                    "{deed} after {} had {}, and nothing could have {}.",
                    cast.client(last.op),
                    cast.past_deed(last.op),
                    self.remedy()
                )
            }
            (.., Some(other)) => format!(
                "{deed}, and {} {}. They can\u{2019}t both have succeeded.",
                cast.client(other.op),
                cast.deed(other.op)
            ),
            _ if let Some(other) = self.disagreeing_read() => {
                format!(
                    "{deed} while {} {}, and neither value was being written then.",
                    cast.client(other.op),
                    cast.deed(other.op)
                )
            }
            _ if count == 1 => format!("{deed}, which no earlier operation can explain."),
            _ => format!(
                "{deed}, and no order of these {} operations explains that as well as the rest.",
                count_word(count)
            ),
        }
    }

    /// The write that an operation of the core must have seen, if there is no doubt about it.
    fn source(&self, reader: &'p Effect) -> Option<&'p Effect> {
        let object = self.window.object;
        let supplies = |it: &&Effect| {
            it.op != reader.op && Some(it.invoked) < reader.returned && object.supplies(it, &reader.need)
        };
        if let [only] = Vec::from_iter(object.effects.iter().filter(supplies))[..]
            && !reader.need.is_met(&Some(object.initial.clone()))
        {
            return (!object.has_appends).then_some(only);
        }
        let [source] = Vec::from_iter(self.window.members().filter(supplies))[..] else { return None };
        // Otherwise it is the source if the core, up to the reader, has an order with it and none without it.
        let (core, later): (Vec<&Effect>, Vec<&Effect>) =
            self.window.core.iter().partition(|it| it.returned <= reader.returned);
        let with = Window { core, rivals: [later, self.window.rivals.clone()].concat(), ..self.window.clone() };
        let mut without = with.clone();
        without.rivals.retain(|it| it.op != source.op);
        let has_order = |window: &Window| window.has_order(&mut { Budget::ONE_SEARCH });
        (has_order(&with) == Some(true) && has_order(&without) == Some(false)).then_some(source)
    }

    fn step(&self, about: &Effect, text: &str, mark: Mark) -> Step {
        let lines = self.cast.lines(about.op);
        Step { text: capitalise(text), lines, mark }
    }

    fn ends_before(&self, first: &Effect, second: &Effect) -> Mark {
        Mark::EndsBefore(self.cast.bar(first.op), self.cast.bar(second.op))
    }

    fn steps(&self) -> Vec<Step> {
        let earlier = self.earlier_core();
        let mut steps = Vec::from_iter(self.opening(earlier));
        steps.extend(earlier.iter().map(|effect| self.middle_step(effect)));
        steps.push(self.last_step());
        if let Origin::Later(write) = self.origin {
            let text = format!("{} began only after that had ended.", self.cast.noun(write.op));
            steps.push(self.step(write, &text, self.ends_before(self.wrong, write)));
        }
        steps
    }

    /// The step that says where the wrong value comes from, or what the key started with.
    fn opening(&self, earlier: &[&'p Effect]) -> Option<Step> {
        let cast = self.cast;
        match self.origin {
            Origin::Earlier(write) => {
                let next = self.point_of_no_return().or(earlier.first().copied()).unwrap_or(self.wrong);
                let next = self.source(next).filter(|source| write.precedes(source)).unwrap_or(next);
                let text = format!("{} ended before {} began.", cast.noun(write.op), cast.noun(next.op));
                Some(self.step(write, &text, self.ends_before(write, next)))
            }
            Origin::Failed(write) => {
                let text =
                    format!("{} is recorded as failed, which means that it never took effect.", cast.noun(write.op));
                Some(self.step(write, &text, Mark::On(cast.bar(write.op))))
            }
            _ if self.window.is_from_start || matches!(self.origin, Origin::Initial) => {
                let text = match &self.window.object.initial {
                    Datum::Bool(is_held) if cast.is_lock() => {
                        format!("The lock was {} at the start.", if *is_held { "held" } else { "free" })
                    }
                    Datum::Nil => "At the start, the key was empty, which is the default.".to_owned(),
                    value => format!(
                        "At the start, {} held {}.",
                        cast.key(self.wrong.op).unwrap_or("the key".to_owned()),
                        cast.value(value)
                    ),
                };
                Some(Step { text, lines: String::new(), mark: Mark::Nowhere })
            }
            _ => None,
        }
    }

    /// The operation of the core that ended last before `effect` began.
    fn predecessor(&self, effect: &Effect) -> Option<&'p Effect> {
        self.window.core.iter().copied().rfind(|it| it.precedes(effect))
    }

    /// "After that", if the step before is about the same operation, and otherwise that operation's name.
    fn after(&self, before: &Effect, effect: &Effect) -> String {
        let is_adjacent = self.window.core.windows(2).any(|pair| pair[0].op == before.op && pair[1].op == effect.op);
        if is_adjacent { "after that".to_owned() } else { format!("after {} had ended", self.cast.noun(before.op)) }
    }

    fn middle_step(&self, effect: &'p Effect) -> Step {
        let (cast, before) = (self.cast, self.predecessor(effect));
        let lead = before.map_or(String::new(), |before| format!("{}, ", self.after(before, effect)));
        let deed = format!("{lead}{} {}", cast.client(effect.op), cast.deed(effect.op));
        let Some(source) = self.source(effect) else {
            let mark = before.map_or(Mark::On(cast.bar(effect.op)), |before| self.ends_before(before, effect));
            return self.step(effect, &format!("{deed}."), mark);
        };
        let although = if source.returned.is_none() { ", although it got no response" } else { "" };
        let text = format!("{deed}, so {} had taken effect by then{although}.", cast.noun(source.op));
        self.step(effect, &text, Mark::SeenBy(cast.bar(source.op), cast.bar(effect.op)))
    }

    fn last_step(&self) -> Step {
        let (cast, op, last) = (self.cast, self.wrong.op, self.point_of_no_return());
        let (client, deed) = (cast.client(op), cast.deed(op));
        let Some(before) = last.or(self.predecessor(self.wrong)) else {
            let lead = if self.window.core.len() > 1 { "Meanwhile, " } else { "" };
            return self.step(self.wrong, &format!("{lead}{client} {deed}."), Mark::On(cast.bar(op)));
        };
        let still = if last.is_some() { "still " } else { "" };
        let deed = deed.strip_prefix("read ").map_or(deed.clone(), |value| format!("returned {value}"));
        let text =
            format!("{client}\u{2019}s {} began {}, and {still}{deed}.", cast.kind(op), self.after(before, self.wrong));
        self.step(self.wrong, &text, self.ends_before(before, self.wrong))
    }

    fn closing(&self) -> String {
        let object = self.window.object;
        let is_drawn = |it: &Effect| {
            self.window.members().any(|member| member.op == it.op)
                || matches!(self.origin, Origin::Earlier(write) | Origin::Later(write) if write.op == it.op)
        };
        let is_unique = object.effects.iter().all(|it| is_drawn(it) || !object.supplies(it, &self.wrong.need));
        let is_register = !object.has_appends && !matches!(object.aspect, Aspect::Elements(_)) && !self.cast.is_lock();
        let rest = match &self.wrong.need {
            Need::Value(value) if is_unique && is_register && *value != Datum::Nil => {
                let key = self.cast.key(self.wrong.op).map_or(String::new(), |key| format!(" to {key}"));
                let is_written = object.effects.iter().any(|it| object.supplies(it, &self.wrong.need));
                let other = if is_written || matches!(self.origin, Origin::Failed(_)) { " else" } else { "" };
                format!("Nothing{other} in the history writes {}{key}.", brief_value(value))
            }
            Need::Value(value) if is_register && self.point_of_no_return().is_some() => {
                format!("No other operation could have written {} in between.", brief_value(value))
            }
            _ => "Nothing else in the history could have supplied these values in time.".to_owned(),
        };
        if self.disagreeing_read().is_some() {
            return "No write of either value overlaps these reads, so the key can\u{2019}t have changed from one to the other.".to_owned();
        }
        if self.point_of_no_return().is_some() || self.window.size() == 1 {
            return rest;
        }
        let is_told =
            |rival: &Effect| self.earlier_core().iter().filter_map(|it| self.source(it)).any(|it| it.op == rival.op);
        let untold =
            Vec::from_iter(self.window.rivals.iter().filter(|it| !is_told(it)).map(|it| self.cast.noun(it.op)));
        let help = if untold.is_empty() { String::new() } else { format!(", even with {}", untold.join(" or ")) };
        format!("Each write takes effect at most once, and no order gives every client its result{help}. {rest}")
    }
}
