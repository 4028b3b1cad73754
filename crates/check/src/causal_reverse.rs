//! Jepsen's causal-reverse checker for sets: finds reads that show an element without one that was certainly there before it.
//! Systems that are serializable but not strictly serializable have this anomaly. Needs the complete history.

use std::collections::BTreeSet;

use super::observed::{Datum, Observed, OpRequest};
use super::setup::{KeyOps, Setup, ops_by_key};
use super::verdict::{Undecided, Verdict, Violation};

/// Checks that no read shows an element without another one whose inclusion was acknowledged before the first one's inclusion
/// began. Skips elements that a client also excludes, and keys that are not sets; if there are any and nothing else is wrong,
/// the verdict is undecided. It is undecided too if the number of reads times that of inclusions exceeds the budget.
#[must_use]
pub fn causal_reverse(observed: &Observed, setup: &Setup) -> Verdict {
    let mut first: Option<Violation> = None;
    let mut undecided = None;
    let mut steps = setup.budget;
    for object in ops_by_key(observed) {
        match find_reversal(observed, &object, &mut steps) {
            Ok(found) => {
                let is_earlier = |found: &Violation| first.as_ref().is_none_or(|first| found.event < first.event);
                first = found.filter(is_earlier).or(first);
            }
            Err(Undecided::Budget(_)) => undecided = Some(Undecided::Budget(setup.budget)),
            Err(why) => undecided = undecided.or(Some(why)),
        }
    }
    match (first, undecided) {
        (Some(violation), _) => Verdict::Violated(violation),
        (None, Some(why)) => Verdict::Undecided(why),
        (None, None) => Verdict::Satisfied(()),
    }
}

/// The first read of one key that shows an element but misses one that was certainly added before it.
fn find_reversal(observed: &Observed, object: &KeyOps<'_>, steps: &mut u64) -> Result<Option<Violation>, Undecided> {
    let mut included: Vec<(&Datum, usize)> = Vec::new();
    let mut reads: Vec<(usize, usize, BTreeSet<&Datum>)> = Vec::new();
    let mut excluded: BTreeSet<&Datum> = BTreeSet::new();
    for &at in &object.ops {
        let op = &observed.ops()[at];
        match (&op.ask, op.value_read()) {
            (OpRequest::Include(member), _) => included.push((member, at)),
            (OpRequest::Exclude(member), _) => drop(excluded.insert(member)),
            (OpRequest::Read, Some(Datum::List(list))) => {
                reads.push((op.returned().unwrap_or(observed.len()), at, list.iter().collect()));
            }
            (OpRequest::Read, _) => {}
            _ => return Err(Undecided::NotASet),
        }
    }
    netsplit_sim::base::sort(&mut reads);
    // An element with several inclusions may have been there since the first of them began.
    let mut known: BTreeSet<&Datum> = BTreeSet::new();
    let begins: Vec<(&Datum, usize)> = included.iter().filter(|(member, _)| known.insert(*member)).copied().collect();
    for (event, operation, shown) in reads {
        *steps = steps.checked_sub(included.len() as u64).ok_or(Undecided::Budget(0))?;
        let is_seen = |(member, _): &&(&Datum, usize)| shown.contains(member) && !excluded.contains(member);
        let is_missed = |(member, _): &&(&Datum, usize)| !shown.contains(member) && !excluded.contains(member);
        let begun = |at: usize| observed.ops()[at].invoked;
        let Some(&(_, later)) = begins.iter().filter(is_seen).max_by_key(|(_, at)| begun(*at)) else { continue };
        let ended = |at: usize| observed.ops()[at].returned();
        let missed = included.iter().filter(is_missed).find(|(_, at)| ended(*at).is_some_and(|end| end < begun(later)));
        if let Some(&(_, earlier)) = missed {
            return Ok(Some(Violation { operation, event, against: vec![earlier, later] }));
        }
    }
    if excluded.is_empty() { Ok(None) } else { Err(Undecided::NotASet) }
}
