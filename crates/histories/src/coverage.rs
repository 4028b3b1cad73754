//! Notes on how little a history shows. Failed operations contradict no model, so a system that rejects every request,
//! or every read, satisfies them all.

use std::collections::BTreeMap;

use netsplit_check::{Access, Model, ObservedOp, OpRequest, OpResponse};

use super::shorten::name_keys;

/// How many operations of one sort were invoked, and how many of them succeeded.
#[derive(Clone, Copy, Default)]
struct Count {
    invoked: usize,
    succeeded: usize,
}

impl Count {
    fn add(&mut self, is_invoked: bool, has_succeeded: bool) {
        self.invoked += usize::from(is_invoked);
        self.succeeded += usize::from(is_invoked && has_succeeded);
    }

    fn has_all_failed(self) -> bool {
        self.invoked > 0 && self.succeeded == 0
    }
}

/// The outcomes of a history's operations, or of those on one key.
#[derive(Default)]
struct Outcomes {
    all: Count,
    /// A read counts as successful only if the history has its value.
    reads: Count,
    writes: Count,
    /// A compare-and-set observes the state too, whether it matches or not.
    comparisons: Count,
}

/// A sort of operation that never succeeded.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Gap {
    Operations,
    Reads,
    Writes,
}

impl Gap {
    const fn phrase(self) -> &'static str {
        match self {
            Self::Operations => "no operation succeeded",
            Self::Reads => "no read returned a value",
            Self::Writes => "no write was acknowledged",
        }
    }
}

impl Outcomes {
    fn add(&mut self, op: &ObservedOp) {
        let response = op.response();
        let (reads, writes) = match &op.ask {
            OpRequest::Read => (true, false),
            OpRequest::Transact(steps) => (
                steps.iter().any(|step| matches!(step, Access::Read(..))),
                steps.iter().any(|step| matches!(step, Access::Write(..))),
            ),
            _ => (false, true),
        };
        let has_value = match response {
            Some(OpResponse::Transacted(steps)) => steps.iter().any(|step| matches!(step, Access::Read(_, Some(_)))),
            other => matches!(other, Some(OpResponse::Value(_))),
        };
        self.all.add(true, response.is_some());
        self.reads.add(reads, has_value);
        self.writes.add(writes, response.is_some_and(|it| *it != OpResponse::Mismatch));
        self.comparisons.add(matches!(op.ask, OpRequest::CompareAndSet { .. }), response.is_some());
    }

    /// The sorts of operation that were tried, and never succeeded. Locks have neither reads nor writes.
    fn gaps(&self, model: Model) -> Vec<Gap> {
        if self.all.has_all_failed() {
            return vec![Gap::Operations];
        }
        let sorts = [(Gap::Reads, self.reads), (Gap::Writes, self.writes)].into_iter();
        sorts.filter(|(_, count)| model != Model::Mutex && count.has_all_failed()).map(|(gap, _)| gap).collect()
    }
}

/// Says what never succeeded in the whole history, and then what never did on some of its keys.
pub(super) fn notes(model: Model, ops: &[ObservedOp]) -> Vec<String> {
    let (mut whole, mut by_key) = (Outcomes::default(), BTreeMap::<&str, Outcomes>::new());
    for op in ops {
        whole.add(op);
        if let Some(key) = &op.key {
            by_key.entry(key).or_default().add(op);
        }
    }
    if whole.all.has_all_failed() {
        let failed = ops.iter().filter(|op| op.has_failed()).count();
        let (phrase, unknown) = (Gap::Operations.phrase(), ops.len() - failed);
        return vec![format!("{phrase} ({failed} failed, {unknown} unknown), so this history shows nothing")];
    }
    let everywhere = whole.gaps(model);
    let mut notes = Vec::new();
    if model != Model::Mutex && !ops.is_empty() {
        notes.extend(reads_and_writes_notes(&whole));
    }
    let mut keys: BTreeMap<Gap, Vec<&str>> = BTreeMap::new();
    for (key, outcomes) in &by_key {
        for gap in outcomes.gaps(model).into_iter().filter(|gap| !everywhere.contains(gap)) {
            keys.entry(gap).or_default().push(key);
        }
    }
    for (gap, keys) in keys {
        notes.push(format!("{} on {} of {} keys: {}", gap.phrase(), keys.len(), by_key.len(), name_keys(&keys)));
    }
    notes
}

/// The notes on a whole history that lacks successful reads or writes.
fn reads_and_writes_notes(whole: &Outcomes) -> impl Iterator<Item = String> {
    let Outcomes { reads, writes, comparisons, .. } = whole;
    let of_reads = match (reads.invoked, reads.succeeded, comparisons.succeeded) {
        (_, 1.., _) | (0, 0, 1..) => None,
        (0, 0, 0) => Some("there are no reads, so nothing shows the effect of a write".to_owned()),
        (tried, 0, 0) => {
            Some(format!("{} ({tried} tried), so nothing shows the effect of a write", Gap::Reads.phrase()))
        }
        (tried, 0, 1..) => Some(format!("{} ({tried} tried)", Gap::Reads.phrase())),
    };
    let of_writes = match (writes.invoked, writes.succeeded) {
        (_, 1..) => None,
        (0, 0) => Some("there are no writes, so no read could have missed one".to_owned()),
        (tried, 0) => Some(format!("{} ({tried} tried)", Gap::Writes.phrase())),
    };
    of_reads.into_iter().chain(of_writes)
}
