//! Finds lost members of lists, texts and sets, and lost additions.

use std::collections::BTreeMap;

use super::KeyHistory;
use crate::observed::{Datum, ObservedOp, OpRequest};
use crate::verdict::Undecided;

impl KeyHistory<'_> {
    /// Whether `op`'s effect may have been legitimately undone: by an operation that may have come later and that
    /// either replaces the whole value or satisfies the predicate `undoes`.
    fn may_be_undone(&self, op: &ObservedOp, undoes: impl Fn(&OpRequest) -> bool) -> bool {
        self.ops.iter().any(|other| {
            let replaces = self.written_value(other).is_some() || undoes(&other.ask);
            replaces && !other.has_failed() && !other.precedes(op)
        })
    }

    /// Acknowledged appends that every final value lacks, although no later operation can have replaced the whole value. Of
    /// several equal elements, as many are lost as are missing.
    pub(super) fn lost_appends(&self) -> Vec<usize> {
        let mut alike: BTreeMap<&Datum, Vec<usize>> = BTreeMap::new();
        for (at, op) in self.ops.iter().enumerate() {
            let OpRequest::Append(element) = &op.ask else { continue };
            if op.returned().is_none() || self.may_be_undone(op, |_| false) {
                continue;
            }
            alike.entry(element).or_default().push(at);
        }
        let mut lost = Vec::new();
        for (element, places) in alike {
            let found = self.final_values.iter().map(|last| occurrences(last, element)).max().unwrap_or(0);
            lost.extend(places.into_iter().skip(found));
        }
        lost
    }

    /// The lost updates of a set: acknowledged insertions whose member no final value has, and removals whose member
    /// every final value still has.
    pub(super) fn lost_members(&self) -> Vec<usize> {
        let is_lost = |at: &usize| {
            let op = self.ops[*at];
            op.returned().is_some()
                && match &op.ask {
                    OpRequest::Include(member) => {
                        let is_opposite = |ask: &OpRequest| matches!(ask, OpRequest::Exclude(other) if other == member);
                        !self.final_values.iter().any(|last| has_member(last, member))
                            && !self.may_be_undone(op, is_opposite)
                    }
                    OpRequest::Exclude(member) => {
                        let is_opposite = |ask: &OpRequest| matches!(ask, OpRequest::Include(other) if other == member);
                        self.final_values.iter().all(|last| has_member(last, member))
                            && !self.may_be_undone(op, is_opposite)
                    }
                    _ => false,
                }
        };
        (0..self.ops.len()).filter(is_lost).collect()
    }

    /// The last acknowledged addition, if the sum falls short of what was acknowledged. Only for keys where all additions have
    /// the same sign and nothing else changes the value: otherwise the sum proves nothing.
    pub(super) fn lost_sum(&self) -> Result<Vec<usize>, Undecided> {
        let mut sum = match &self.initial {
            Datum::Nil => 0,
            Datum::Int(number) => *number,
            _ => return Err(Undecided::NotARegister),
        };
        let mut last = None;
        let (mut is_positive, mut is_negative) = (false, false);
        for (at, op) in self.ops.iter().enumerate().filter(|(_, op)| !op.has_failed()) {
            match &op.ask {
                OpRequest::Read => {}
                OpRequest::Add(amount) => {
                    is_positive |= *amount > 0;
                    is_negative |= *amount < 0;
                    if op.returned().is_some() {
                        sum = sum.saturating_add(*amount);
                        last = last.max(op.returned().map(|returned| (returned, at)));
                    }
                }
                _ => return Err(Undecided::NotARegister),
            }
        }
        if is_positive && is_negative {
            return Err(Undecided::NotARegister);
        }
        let is_short = self.final_values.iter().all(|value| match value {
            Datum::Nil => {
                if is_positive {
                    sum > 0
                } else {
                    sum < 0
                }
            }
            Datum::Int(number) => {
                if is_positive {
                    *number < sum
                } else {
                    *number > sum
                }
            }
            _ => false,
        });
        Ok(last.filter(|_| is_short).map(|(_, at)| at).into_iter().collect())
    }
}

/// Whether `value` is a list that contains `member`.
fn has_member(value: &Datum, member: &Datum) -> bool {
    matches!(value, Datum::List(list) if list.contains(member))
}

/// How often a value holds an element. Overlapping matches in a text all count, so that no element is reported lost that may
/// be there.
fn occurrences(value: &Datum, element: &Datum) -> usize {
    match (value, element) {
        (Datum::List(list), _) => list.iter().filter(|member| *member == element).count(),
        (Datum::Text(text), Datum::Text(part)) => {
            text.char_indices().filter(|(at, _)| text[*at..].starts_with(&**part)).count()
        }
        _ => 0,
    }
}
