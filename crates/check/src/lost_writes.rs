//! Finds acknowledged writes that are lost in the end. Knows the final state only from reads, or from the caller.

mod members;

use std::collections::BTreeMap;
use std::sync::Arc;

use super::model::is_prefix;
use super::observed::{Datum, Observed, ObservedOp, OpRequest, OpResponse};
use super::setup::{KeyOps, Setup, ops_by_key};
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
/// An acknowledged write is lost if the final state shows neither its effect nor that of a write that may have replaced
/// it: every write that can explain a final value had been acknowledged before this one was invoked, or the final value
/// is the initial one. Appended and included members are lost if they are missing although no later operation can have
/// removed them; additions are lost if the sum falls short of what was acknowledged.
///
/// The final state of a key is taken from `final_state`, or else from the reads that were invoked after its last write
/// was acknowledged. If there are several final values, a write is lost only if all of them lack it.
#[must_use]
pub fn lost_writes(observed: &Observed, setup: &Setup, final_state: Option<&FinalState>) -> LostWrites {
    let mut found = LostWrites::default();
    for object in ops_by_key(observed) {
        let ops: Vec<&ObservedOp> = object.ops.iter().map(|&at| &observed.ops()[at]).collect();
        let is_write = |op: &&&ObservedOp| op.returned().is_some() && makes_a_change(op);
        let Some(last) = ops.iter().filter(is_write).filter_map(|op| op.returned()).max() else { continue };
        let final_state =
            final_state.map(|final_state| final_state.get(&object.key.cloned()).cloned().unwrap_or_default());
        let (finals, event) =
            final_state.map_or_else(|| final_reads(&ops, last), |final_state| (final_state, observed.len()));
        if finals.is_empty() {
            found.undecided.get_or_insert(Undecided::NoFinalRead);
            continue;
        }
        let mut finals: Vec<Datum> = finals.iter().map(|value| setup.model.canonical(value)).collect();
        netsplit_sim::base::sort(&mut finals);
        finals.dedup();
        let key = KeyHistory { object: &object, ops, final_values: finals, initial: setup.initial(object.key), setup };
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

/// Whether an operation counts as a write: anything but a read or a compare-and-set that didn't match.
fn makes_a_change(op: &ObservedOp) -> bool {
    !matches!((&op.ask, op.response()), (OpRequest::Read, _) | (_, Some(OpResponse::Mismatch)))
}

/// The values of the reads after the last write, and the event at which the last of these reads ended.
fn final_reads(ops: &[&ObservedOp], last_write: usize) -> (Vec<Datum>, usize) {
    let mut finals = Vec::new();
    let mut event = 0;
    for op in ops.iter().filter(|op| op.invoked > last_write) {
        if let (Some(OpResponse::Value(value)), Some(returned)) = (op.response(), op.returned()) {
            finals.extend(value.alternatives().iter().cloned());
            event = event.max(returned);
        }
    }
    (finals, event)
}

/// One key's operations, and its final values.
struct KeyHistory<'o> {
    object: &'o KeyOps<'o>,
    ops: Vec<&'o ObservedOp>,
    final_values: Vec<Datum>,
    initial: Datum,
    setup: &'o Setup,
}

impl KeyHistory<'_> {
    /// The lost writes, as indexes in the whole history.
    fn lost(&self) -> Result<Vec<usize>, Undecided> {
        let has = |is: fn(&OpRequest) -> bool| self.ops.iter().any(|op| is(&op.ask));
        let is_plain = !has(|ask| {
            !matches!(ask, OpRequest::Read | OpRequest::Write(_) | OpRequest::CompareAndSet { .. } | OpRequest::Delete)
        });
        let has_members =
            has(|ask| matches!(ask, OpRequest::Append(_) | OpRequest::Include(_) | OpRequest::Exclude(_)));
        let indexes = if is_plain {
            self.lost_values(false)
        } else if has(|ask| matches!(ask, OpRequest::Acquire | OpRequest::Release | OpRequest::Transact(_))) {
            return Err(Undecided::NotARegister);
        } else if has(|ask| matches!(ask, OpRequest::Add(_))) {
            self.lost_sum()?
        } else if has_members && has(|ask| matches!(ask, OpRequest::Append(_))) {
            let mut indexes = self.lost_values(true);
            indexes.extend(self.lost_appends());
            indexes
        } else {
            self.lost_members()
        };
        Ok(indexes.into_iter().map(|index| self.object.ops[index]).collect())
    }

    /// The value that an operation overwrites the key with, if it has one and hasn't failed.
    fn written_value(&self, op: &ObservedOp) -> Option<Datum> {
        let action = self.setup.model.canonical_action(&op.ask, op.response());
        action.resulting_state().filter(|_| !op.has_failed()).cloned()
    }

    /// Finds lost writes, compare-and-sets and deletions. If the key `grows` by appending, a final value may start with the
    /// written one.
    fn lost_values(&self, grows: bool) -> Vec<usize> {
        let explains = |made: &Datum, last: &Datum| if grows { is_prefix(made, last) } else { made == last };
        let made: Vec<Option<Datum>> = self.ops.iter().map(|op| self.written_value(op)).collect();
        // When the last write that can explain a final value was acknowledged: `usize::MAX` if that write may still take effect,
        // `None` if only the initial value explains it.
        let explained_by = |last: &Datum| {
            let explaining =
                made.iter().zip(&self.ops).filter(|(made, _)| made.as_ref().is_some_and(|made| explains(made, last)));
            explaining.map(|(_, op)| op.returned().unwrap_or(usize::MAX)).max()
        };
        let finals: Vec<(&Datum, Option<usize>)> =
            self.final_values.iter().map(|last| (last, explained_by(last))).collect();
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
