//! Words for clients, operations and their lines.

use netsplit_check::{Access, Consistency, Datum, Model, ObservedOp, OpRequest, OpResponse};

use crate::shorten::{brief, brief_value};
use crate::timeline::{self, client_name};
use crate::witness::Aspect;
use crate::witness::object::elements;
use crate::{Checked, CheckedModel};

pub fn capitalise(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

pub(super) fn count_word(count: usize) -> String {
    const WORDS: [&str; 10] = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    WORDS.get(count).map_or_else(|| count.to_string(), |word| (*word).to_owned())
}

/// The clients and operations of a history. Sets and transactions are described only in the `aspect` that matters.
pub(super) struct Cast<'c> {
    pub(super) checked: &'c Checked<'c>,
    pub(super) aspect: Aspect,
}

impl<'c> Cast<'c> {
    pub(super) fn new(checked: &'c Checked) -> Self {
        Self { checked, aspect: Aspect::Whole }
    }

    pub(super) fn op(&self, op: usize) -> &'c ObservedOp {
        &self.checked.history.observed.ops()[op]
    }

    pub(super) fn bar(&self, op: usize) -> usize {
        self.checked.moments.bar(op)
    }

    pub(super) fn is_lock(&self) -> bool {
        self.checked.setup.model == Model::Mutex
    }

    pub(super) fn client(&self, op: usize) -> String {
        client_name(&self.checked.history, self.op(op))
    }

    /// The name of an operation's key or register, if it has one.
    pub(super) fn key(&self, op: usize) -> Option<String> {
        if let Aspect::Register(name) = &self.aspect {
            Some(brief(name))
        } else {
            self.op(op).key.as_deref().map(brief)
        }
    }

    pub(super) fn lines(&self, op: usize) -> String {
        let (history, op) = (&self.checked.history, self.op(op));
        let first = history.line(op.invoked).unwrap_or_default();
        let of = history.file(op.invoked).map_or(String::new(), |file| format!(" of {file}"));
        match op.end.as_ref().and_then(|(end, _)| history.line(*end)).filter(|last| *last != first) {
            Some(last) => format!("Lines {first} and {last}{of}"),
            None => format!("Line {first}{of}"),
        }
    }

    /// The kind of an operation, such as "read".
    pub(super) fn kind(&self, op: usize) -> &'static str {
        match self.op(op).ask {
            OpRequest::Read => "read",
            OpRequest::Write(_) => "write",
            OpRequest::CompareAndSet { .. } => "compare-and-set",
            OpRequest::Append(_) => "append",
            OpRequest::Add(_) | OpRequest::Include(_) => "add",
            OpRequest::Exclude(_) => "removal",
            OpRequest::Delete => "delete",
            OpRequest::Acquire => "acquire",
            OpRequest::Release => "release",
            OpRequest::Transact(_) => "transaction",
            OpRequest::KeepAlive => "renewal",
            OpRequest::Save(_) => "save",
        }
    }

    /// An operation as a noun, such as "client 5’s write of 310".
    pub(super) fn noun(&self, op: usize) -> String {
        let object = match &self.op(op).ask {
            OpRequest::Write(value)
            | OpRequest::Append(value)
            | OpRequest::Include(value)
            | OpRequest::Exclude(value) => {
                format!(" of {}", brief_value(value))
            }
            OpRequest::Add(amount) => format!(" of {amount}"),
            OpRequest::CompareAndSet { expect, value } => {
                format!(" from {} to {}", brief_value(expect), brief_value(value))
            }
            _ => String::new(),
        };
        format!("{}\u{2019}s {}{object}", self.client(op), self.kind(op))
    }

    /// What a read returned, in the aspect that matters.
    pub(super) fn value(&self, value: &Datum) -> String {
        let Aspect::Elements(chosen) = &self.aspect else { return brief_value(value) };
        let part = |it: &Datum| {
            format!("{} {}", if elements(value).contains(it) { "with" } else { "without" }, brief_value(it))
        };
        format!("a set {}", Vec::from_iter(chosen.iter().map(part)).join(" and "))
    }

    /// What an operation did, such as "read 927".
    pub(super) fn deed(&self, op: usize) -> String {
        let op = self.op(op);
        match (&op.ask, op.response()) {
            (OpRequest::Read, Some(OpResponse::Value(value))) => format!("read {}", self.value(value)),
            (OpRequest::Read, _) => "read the key".to_owned(),
            (OpRequest::Write(value), _) => format!("wrote {}", brief_value(value)),
            (OpRequest::CompareAndSet { expect, .. }, Some(OpResponse::Mismatch)) => {
                format!("found a value other than {}", brief_value(expect))
            }
            (OpRequest::CompareAndSet { expect, value }, _) => {
                format!("changed {} to {}", brief_value(expect), brief_value(value))
            }
            (OpRequest::Append(value), _) => format!("appended {}", brief_value(value)),
            (OpRequest::Add(amount), _) => format!("added {amount}"),
            (OpRequest::Include(value), _) => format!("added {}", brief_value(value)),
            (OpRequest::Exclude(value), _) => format!("removed {}", brief_value(value)),
            (OpRequest::Delete, _) => "deleted the key".to_owned(),
            (OpRequest::Acquire, Some(OpResponse::Value(token))) => {
                format!("acquired the lock with token {}", brief_value(token))
            }
            (OpRequest::Acquire, _) => "acquired the lock".to_owned(),
            (OpRequest::Release, _) => "released the lock".to_owned(),
            (OpRequest::KeepAlive, _) => "renewed its lease".to_owned(),
            (OpRequest::Save(token), _) => format!("saved with token {token}"),
            (OpRequest::Transact(_), Some(OpResponse::Transacted(done))) | (OpRequest::Transact(done), _) => {
                format!("ran {}", self.accesses(done))
            }
        }
    }

    /// What an operation did, as it follows "had".
    pub(super) fn past_deed(&self, op: usize) -> String {
        let deed = self.deed(op);
        match deed.split_once(' ') {
            Some(("wrote", rest)) => format!("written {rest}"),
            Some(("ran", rest)) => format!("run {rest}"),
            _ => deed,
        }
    }

    fn accesses(&self, accesses: &[Access]) -> String {
        let matters = |(Access::Read(name, _) | Access::Write(name, _)): &&Access| match &self.aspect {
            Aspect::Register(register) => name == register,
            _ => true,
        };
        brief(&Vec::from_iter(accesses.iter().filter(matters).map(timeline::access)).join(", "))
    }

    /// What a bar says instead of its whole value, if only a part of that matters.
    pub(super) fn label(&self, op: usize) -> Option<String> {
        match (self.op(op).response()?, &self.aspect) {
            (OpResponse::Value(value), Aspect::Elements(_)) => Some(self.value(value).replacen("a set ", "", 1)),
            (OpResponse::Transacted(done), Aspect::Register(_)) => Some(self.accesses(done)),
            _ => None,
        }
    }

    /// An operation and its outcome, as a sentence. It names the key if the history has several.
    pub(super) fn fact(&self, op: usize) -> String {
        let ops = self.checked.history.observed.ops();
        let key = self.key(op).filter(|_| ops.iter().any(|other| other.key != ops[op].key));
        let key = key.map_or(String::new(), |key| format!(" (key {key})"));
        capitalise(&match ops[op].response() {
            Some(_) => format!("{} {}{key}.", self.client(op), self.deed(op)),
            None if ops[op].has_failed() => format!("{}{key} failed.", self.noun(op)),
            None => format!("{}{key} got no response, so it may have taken effect.", self.noun(op)),
        })
    }
}

/// How the operations that a model's checker names violate that model.
pub(super) const fn why_violated(model: CheckedModel) -> &'static str {
    const STALE: &str = "The read returned a value that had been overwritten before it began, or that nobody wrote.";
    let CheckedModel::Consistency(model) = model else { return STALE };
    match model {
        Consistency::Safe | Consistency::Regular => STALE,
        Consistency::ReadYourWrites => {
            "The client\u{2019}s own write was acknowledged before it began to read, and the value that it got is older."
        }
        Consistency::MonotonicReads => {
            "The client went back to the initial value or to one that it had read earlier, although nobody wrote it again."
        }
        Consistency::MonotonicWrites => {
            "The reader saw a later write of some client, and then the value from before an earlier write of that client."
        }
        Consistency::WritesFollowReads => {
            "The reader saw a write, and then a value older than what that writer had read before."
        }
        Consistency::AcknowledgedWrites => {
            "These writes were acknowledged, but their key later held a value that can\u{2019}t have come after them."
        }
        Consistency::SetFull => {
            "An element that was acknowledged or seen is missing from the last read, or a read shows one twice, or one that \
             nobody added."
        }
        Consistency::CounterBounds => {
            "The value is below the sum of the adds acknowledged before the read began, or above the sum of all that had begun \
             by its end."
        }
        Consistency::Convergence => {
            "Writing had stopped and the settling time had passed, but these reads still differ."
        }
        Consistency::CausalReverse => {
            "The read shows one element without another that was acknowledged before the first was added."
        }
        Consistency::Fenced => {
            "A token was accepted after a higher one, or two clients acquired the lock with the same token."
        }
        Consistency::Sequential
        | Consistency::Linearizable
        | Consistency::Mutex
        | Consistency::Causal
        | Consistency::CausalConvergence
        | Consistency::CausalMemory => {
            "No order that keeps each client\u{2019}s own order explains every result. The longest one that was found has no \
             place for this operation."
        }
    }
}
