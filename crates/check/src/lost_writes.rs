//! Finds acknowledged writes that are lost in the end. Knows the final state only from reads, or from the caller.

mod members;

use std::collections::BTreeMap;
use std::sync::Arc;

use super::model::is_prefix;
use super::observed::{Answer, Ask, Datum, Observed, ObservedOp};
use super::setup::{Object, Setup, objects};
use super::verdict::{Undecided, Verdict, Violation};

/// The acknowledged writes that the final state lacks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LostWrites {
    /// Indexes in [`Observed::ops`], in the order in which they were acknowledged.
    pub lost: Vec<usize>,
    /// The event that revealed the loss; the number of events if the caller gave the final state.
    pub event: usize,
    /// Why some key could not be checked.
    pub undecided: Option<Undecided>,
}

/// What keys hold in the end: one value, or several if there are siblings or replicas differ.
pub type FinalState = BTreeMap<Option<Arc<str>>, Vec<Datum>>;

/// Finds the acknowledged writes that are lost.
///
/// An acknowledged write is lost if the final state shows neither its effect nor that of a write that may have replaced it:
/// every write that can explain a final value had been acknowledged before this one was invoked, or the final value is the
/// initial one. Appended and included members are lost if they are missing although no later operation can have removed
/// them; additions are lost if the sum falls short of what was acknowledged.
///
/// The final state of a key is the one in `told`, or else what the reads returned that were invoked after its last write was
/// acknowledged. If there are several final values, a write is lost only if all of them lack it.
#[must_use]
pub fn lost_writes(observed: &Observed, setup: &Setup, told: Option<&FinalState>) -> LostWrites {
    let mut found = LostWrites::default();
    for object in objects(observed) {
        let ops: Vec<&ObservedOp> = object.ops.iter().map(|&at| &observed.ops()[at]).collect();
        let is_write = |op: &&&ObservedOp| op.returned().is_some() && makes_a_change(op);
        let Some(last) = ops.iter().filter(is_write).filter_map(|op| op.returned()).max() else { continue };
        let told = told.map(|told| told.get(&object.key.cloned()).cloned().unwrap_or_default());
        let (finals, event) = told.map_or_else(|| final_reads(&ops, last), |told| (told, observed.len()));
        if finals.is_empty() {
            found.undecided.get_or_insert(Undecided::NoFinalRead);
            continue;
        }
        let mut finals: Vec<Datum> = finals.iter().map(|value| setup.model.canonical(value)).collect();
        netsplit_sim::base::sort(&mut finals);
        finals.dedup();
        let key = KeyHistory { object: &object, ops, finals, initial: setup.initial(object.key), setup };
        match key.lost() {
            Ok(lost) if lost.is_empty() => {}
            Ok(lost) => {
                found.lost.extend(lost);
                found.event = found.event.max(event);
            }
            Err(why) => found.undecided = found.undecided.or(Some(why)),
        }
    }
    netsplit_sim::base::sort_by_key(&mut found.lost, |&at| observed.ops()[at].returned());
    found
}

impl LostWrites {
    /// The result as a verdict. A violation names the first lost write, and then the others.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        match (&*self.lost, self.undecided) {
            ([first, rest @ ..], _) => {
                Verdict::Violated(Violation { operation: *first, event: self.event, against: rest.to_vec() })
            }
            ([], Some(why)) => Verdict::Undecided(why),
            ([], None) => Verdict::Satisfied(()),
        }
    }
}

fn makes_a_change(op: &ObservedOp) -> bool {
    !matches!((&op.ask, op.answer()), (Ask::Read, _) | (_, Some(Answer::Mismatch)))
}

/// The values of the reads after the last write, and the event at which the last of these reads ended.
fn final_reads(ops: &[&ObservedOp], last_write: usize) -> (Vec<Datum>, usize) {
    let mut finals = Vec::new();
    let mut event = 0;
    for op in ops.iter().filter(|op| op.invoked > last_write) {
        if let (Some(Answer::Value(value)), Some(returned)) = (op.answer(), op.returned()) {
            finals.extend(value.alternatives().iter().cloned());
            event = event.max(returned);
        }
    }
    (finals, event)
}

/// One key's operations, and its final values.
struct KeyHistory<'o> {
    object: &'o Object<'o>,
    ops: Vec<&'o ObservedOp>,
    finals: Vec<Datum>,
    initial: Datum,
    setup: &'o Setup,
}

impl KeyHistory<'_> {
    /// The lost writes, as indexes in the whole history.
    fn lost(&self) -> Result<Vec<usize>, Undecided> {
        let has = |is: fn(&Ask) -> bool| self.ops.iter().any(|op| is(&op.ask));
        let is_plain = !has(|ask| !matches!(ask, Ask::Read | Ask::Write(_) | Ask::CompareAndSet { .. } | Ask::Delete));
        let has_members = has(|ask| matches!(ask, Ask::Append(_) | Ask::Include(_) | Ask::Exclude(_)));
        let places = if is_plain {
            self.lost_values(false)
        } else if has(|ask| matches!(ask, Ask::Acquire | Ask::Release | Ask::Transact(_))) {
            return Err(Undecided::NotARegister);
        } else if has(|ask| matches!(ask, Ask::Add(_))) {
            self.lost_sum()?
        } else if has_members && has(|ask| matches!(ask, Ask::Append(_))) {
            let mut places = self.lost_values(true);
            places.extend(self.lost_appends());
            places
        } else {
            self.lost_members()
        };
        Ok(places.into_iter().map(|place| self.object.ops[place]).collect())
    }

    /// The state that results from an operation whatever the state was before, if the operation takes effect.
    fn made(&self, op: &ObservedOp) -> Option<Datum> {
        let action = self.setup.model.canonical_action(&op.ask, op.answer());
        action.makes().filter(|_| !op.has_failed()).cloned()
    }

    /// Finds lost writes, compare-and-sets and deletions. If the key `grows` by appending, a final value may start with the
    /// written one.
    fn lost_values(&self, grows: bool) -> Vec<usize> {
        let explains = |made: &Datum, last: &Datum| if grows { is_prefix(made, last) } else { made == last };
        let made: Vec<Option<Datum>> = self.ops.iter().map(|op| self.made(op)).collect();
        // When the last write that can explain a final value was acknowledged: `usize::MAX` if that write may still take effect,
        // `None` if only the initial value explains it.
        let explained_by = |last: &Datum| {
            let explaining =
                made.iter().zip(&self.ops).filter(|(made, _)| made.as_ref().is_some_and(|made| explains(made, last)));
            explaining.map(|(_, op)| op.returned().unwrap_or(usize::MAX)).max()
        };
        let finals: Vec<(&Datum, Option<usize>)> = self.finals.iter().map(|last| (last, explained_by(last))).collect();
        let is_lost = |at: &usize| {
            let (op, Some(value)) = (self.ops[*at], &made[*at]) else { return false };
            let is_older = |(last, until): &(&Datum, Option<usize>)| {
                !explains(value, last) && until.is_none_or(|until| until < op.invoked)
            };
            op.returned().is_some() && finals.iter().all(is_older)
        };
        (0..self.ops.len()).filter(is_lost).collect()
    }
}
