//! Finds lost members of lists, texts and sets, and lost additions.

use std::collections::{BTreeMap, BTreeSet};

use super::{KeyHistory, deadline, raise};
use crate::model::is_prefix;
use crate::observed::{Datum, ObservedOp, OpRequest};
use crate::verdict::Undecided;

impl KeyHistory<'_> {
    /// The lost writes of a key that isn't a register.
    pub(super) fn lost_updates(&self) -> Result<Vec<usize>, Undecided> {
        let has = |is: fn(&OpRequest) -> bool| self.ops.iter().any(|op| is(&op.ask));
        if has(|ask| matches!(ask, OpRequest::Acquire | OpRequest::Release | OpRequest::Transact(_))) {
            Err(Undecided::NotARegister)
        } else if has(|ask| matches!(ask, OpRequest::Add(_))) {
            self.lost_additions()
        } else if has(|ask| matches!(ask, OpRequest::Append(_))) {
            Ok([self.lost_prefixes(), self.lost_appends()].concat())
        } else {
            Ok(self.lost_members())
        }
    }

    /// The acknowledged operations after which nothing can have replaced the whole value.
    fn not_replaced(&self) -> impl Iterator<Item = (usize, &ObservedOp)> {
        let replaced_until = self.ops.iter().filter(|op| op.written().is_some()).map(|op| deadline(op)).max();
        let ops = self.ops.iter().copied().enumerate();
        ops.filter(move |(_, op)| op.returned().is_some() && replaced_until.is_none_or(|until| until < op.invoked))
    }

    /// Acknowledged writes of a whole list or text, if no final value starts with theirs or with one written later.
    fn lost_prefixes(&self) -> Vec<usize> {
        let explains = |value: Datum| self.final_values.iter().any(|last| is_prefix(&value, last));
        let explaining = self.ops.iter().filter(|op| self.written_value(op).is_some_and(explains));
        let explained_until = explaining.map(|op| deadline(op)).max();
        let is_lost = |op: &ObservedOp| {
            op.written().is_some() && op.returned().is_some() && explained_until.is_none_or(|until| until < op.invoked)
        };
        (0..self.ops.len()).filter(|&at| is_lost(self.ops[at])).collect()
    }

    /// Acknowledged appends that every final value lacks. Of several equal elements, as many are lost as are missing.
    fn lost_appends(&self) -> Vec<usize> {
        let mut alike: BTreeMap<&Datum, Vec<usize>> = BTreeMap::new();
        for (at, op) in self.not_replaced() {
            if let OpRequest::Append(element) = &op.ask {
                alike.entry(element).or_default().push(at);
            }
        }
        let finals: Vec<Contents<'_>> = self.final_values.iter().map(Contents::new).collect();
        let mut lost = Vec::new();
        for (element, places) in alike {
            let found = finals.iter().map(|last| last.occurrences(element, places.len())).max().unwrap_or(0);
            lost.extend(places.into_iter().skip(found));
        }
        lost
    }

    /// The lost updates of a set: acknowledged insertions whose member no final value has, and removals whose member
    /// every final value still has, unless the opposite update may have come later.
    fn lost_members(&self) -> Vec<usize> {
        let (mut included, mut excluded) = (BTreeMap::new(), BTreeMap::new());
        for op in self.ops.iter().filter(|op| !op.has_failed()) {
            match &op.ask {
                OpRequest::Include(member) => raise(&mut included, member, deadline(op)),
                OpRequest::Exclude(member) => raise(&mut excluded, member, deadline(op)),
                _ => false,
            };
        }
        let finals: Vec<Contents<'_>> = self.final_values.iter().map(Contents::new).collect();
        let is_lost = |(_, op): &(usize, &ObservedOp)| {
            let (member, should_be_there, opposite) = match &op.ask {
                OpRequest::Include(member) => (member, true, &excluded),
                OpRequest::Exclude(member) => (member, false, &included),
                _ => return false,
            };
            finals.iter().all(|last| last.members.contains_key(member) != should_be_there)
                && opposite.get(member).is_none_or(|until| *until < op.invoked)
        };
        self.not_replaced().filter(is_lost).map(|(at, _)| at).collect()
    }

    /// Acknowledged additions that make up what the sum falls short by: exactly if it finds some, or else the fewest
    /// that cover it. Only for keys where all additions have the same sign and nothing else changes the value: otherwise the
    /// sum proves nothing.
    fn lost_additions(&self) -> Result<Vec<usize>, Undecided> {
        let number = |value: &Datum| match value {
            Datum::Nil => Ok(0),
            Datum::Int(number) => Ok(*number),
            _ => Err(Undecided::NotARegister),
        };
        let (mut sum, mut sign, mut additions) = (number(&self.initial)?, 0, BTreeSet::new());
        for (at, op) in self.ops.iter().enumerate().filter(|(_, op)| !op.has_failed()) {
            match op.ask {
                OpRequest::Read | OpRequest::Add(0) => {}
                OpRequest::Add(amount) if amount.signum() != -sign => {
                    sign = amount.signum();
                    if op.returned().is_some() {
                        sum = sum.saturating_add(amount);
                        // Of equal amounts, the latest comes first.
                        additions.insert((amount.saturating_abs(), usize::MAX - at));
                    }
                }
                _ => return Err(Undecided::NotARegister),
            }
        }
        let mut shortfall = i128::MAX;
        for value in &self.final_values {
            shortfall = shortfall.min(sum.saturating_sub(number(value)?).saturating_mul(sign));
        }
        // Each sibling may have the additions that the others lack.
        let last_read =
            self.ops.iter().find(|op| op.returned() == Some(self.final_event)).and_then(|op| op.value_read());
        if shortfall > 0 && last_read.is_some_and(|read| read.alternatives().len() > 1) {
            return Err(Undecided::NoFinalRead);
        }
        if let Some(lost) = adding_up_to(shortfall, &additions) {
            return Ok(lost);
        }
        let mut lost = Vec::new();
        while shortfall > 0
            && let Some(&(largest, _)) = additions.last()
            && let Some(&(amount, rank)) = additions.range((shortfall.min(largest), 0)..).next()
        {
            additions.remove(&(amount, rank));
            shortfall -= amount;
            lost.push(usize::MAX - rank);
        }
        Ok(lost)
    }
}

/// Additions whose amounts add up to exactly `sum`, if taking the largest that fits each time finds them.
fn adding_up_to(mut sum: i128, additions: &BTreeSet<(i128, usize)>) -> Option<Vec<usize>> {
    let (mut left, mut found) = (additions.clone(), Vec::new());
    while sum > 0 {
        let &(amount, _) = left.range(..=(sum, usize::MAX)).next_back()?;
        let &(_, rank) = left.range((amount, 0)..).next()?;
        left.remove(&(amount, rank));
        sum -= amount;
        found.push(usize::MAX - rank);
    }
    Some(found)
}

/// A final value, prepared for looking up its members.
struct Contents<'v> {
    /// How often a list has each member.
    members: BTreeMap<&'v Datum, usize>,
    text: &'v str,
}

impl<'v> Contents<'v> {
    fn new(value: &'v Datum) -> Self {
        let mut members = BTreeMap::new();
        if let Datum::List(list) = value {
            list.iter().for_each(|member| *members.entry(member).or_default() += 1);
        }
        Self { members, text: if let Datum::Text(text) = value { text } else { "" } }
    }

    /// How often it holds an element, counting no further than `enough` in a text. Overlapping matches all count, so that
    /// no element is reported lost that may be there.
    fn occurrences(&self, element: &Datum, enough: usize) -> usize {
        let in_text = match element {
            Datum::Text(part) if part.is_empty() => enough,
            Datum::Text(part) => {
                self.text.char_indices().filter(|(at, _)| self.text[*at..].starts_with(&**part)).take(enough).count()
            }
            _ => 0,
        };
        in_text + self.members.get(element).copied().unwrap_or(0)
    }
}
