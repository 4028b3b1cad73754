//! The wording of verdicts, for a history that satisfies a model, violates it, or is undecided.

use netsplit_check::Consistency;

use super::judge::CheckerResult;
use super::model::CheckedModel;

/// The phrases that `check` prints for a consistency model.
pub(super) struct VerdictPhrases {
    /// Its name on the command line.
    pub(super) name: &'static str,
    /// The phrase for a history that satisfies the model.
    pub(super) satisfied: &'static str,
    /// The phrase for a history that violates it.
    pub(super) violated: &'static str,
    /// The phrase for an undecided history. It follows "cannot tell whether".
    pub(super) undecided: &'static str,
}

/// The explanation printed when a stale read violates the safe, regular or staleness model.
const STALE_READ_EXPLANATION: &str = "The read returned a value that was overwritten before the read began: the \
    write below had been acknowledged by then, and it began after the write that \
    was read was acknowledged. If no write is listed below, no client wrote that \
    value.";

/// A consistency model's name on the command line, and its phrases for satisfied, violated and undecided.
pub(super) const fn verdict_phrases(consistency: Consistency) -> VerdictPhrases {
    let (name, yes, no, open) = match consistency {
        Consistency::Linearizable => ("linearizable", "linearizable", "not linearizable", "it is linearizable"),
        Consistency::Sequential => {
            ("sequential", "sequentially consistent", "not sequentially consistent", "it is sequentially consistent")
        }
        Consistency::ReadYourWrites => (
            "read-your-writes",
            "sessions read what they wrote",
            "a session did not read what it had written",
            "sessions read what they wrote",
        ),
        Consistency::MonotonicReads => (
            "monotonic-reads",
            "no session was seen to read backwards",
            "a session read backwards",
            "a session read backwards",
        ),
        Consistency::MonotonicWrites => (
            "monotonic-writes",
            "a session's writes were seen in their order",
            "a session's writes were seen out of their order",
            "a session's writes were seen in their order",
        ),
        Consistency::WritesFollowReads => (
            "writes-follow-reads",
            "writes were seen after what their sessions had read",
            "a write was seen without what its session had read",
            "writes were seen after what their sessions had read",
        ),
        Consistency::AcknowledgedWrites => (
            "acknowledged-writes",
            "no acknowledged write was lost",
            "acknowledged writes were lost",
            "acknowledged writes were lost",
        ),
        Consistency::Safe => ("safe", "registers are safe", "registers are not safe", "registers are safe"),
        Consistency::Regular => {
            ("regular", "registers are regular", "registers are not regular", "registers are regular")
        }
        Consistency::Causal => {
            ("causal", "causally consistent", "not causally consistent", "it is causally consistent")
        }
        Consistency::CausalConvergence => {
            ("causal-convergence", "causally convergent", "not causally convergent", "it is causally convergent")
        }
        Consistency::CausalMemory => ("causal-memory", "causal memory", "not causal memory", "it is causal memory"),
        Consistency::SetFull => ("set-full", "no element was lost", "elements were lost", "elements were lost"),
        Consistency::CounterBounds => {
            ("counter", "counters kept their bounds", "counters left their bounds", "counters kept their bounds")
        }
        Consistency::Convergence => ("convergence", "late reads agree", "late reads do not agree", "late reads agree"),
        Consistency::CausalReverse => (
            "causal-reverse",
            "no element was seen without one before it",
            "an element was seen without one before it",
            "an element was seen without one before it",
        ),
        Consistency::Mutex => ("mutex", "a mutex", "no mutex", "it is a mutex"),
        Consistency::Fenced => (
            "fenced",
            "no token came after a higher one",
            "a token came after a higher one, or twice",
            "tokens kept their order",
        ),
    };
    VerdictPhrases { name, satisfied: yes, violated: no, undecided: open }
}

/// Explains what a violation of a consistency model means.
const fn explanation(consistency: Consistency) -> &'static str {
    match consistency {
        // `BadPattern::meaning` explains these, based on the pattern that was found.
        Consistency::Causal | Consistency::CausalConvergence | Consistency::CausalMemory => "",
        Consistency::Fenced => {
            "The operation below had a higher token and was acknowledged before this one began, or it acquired the lock with the \
             same token."
        }
        Consistency::Linearizable | Consistency::Mutex => {
            "The history is consistent up to this response. With it, no order of the operations invoked by then \
             gives every client the result that it got."
        }
        Consistency::Sequential => {
            "No total order that preserves each process's own order explains the history. The longest order that \
             was found has no place for this operation."
        }
        Consistency::ReadYourWrites => {
            "The write below was acknowledged to the process before it began to read. The value that it read is \
             older: no other process can have written it since."
        }
        Consistency::MonotonicReads => {
            "The process had already read something newer: it read this value, then another, and now this one \
             again, although no client rewrote it."
        }
        Consistency::MonotonicWrites => {
            "The process had already seen a later write of the same session. What it read now was there before an \
             earlier one."
        }
        Consistency::WritesFollowReads => {
            "The process had already seen a write whose session had read something newer before it wrote."
        }
        Consistency::AcknowledgedWrites => {
            "This write ended with `ok`, so it was acknowledged. But the key later had a value that can't have come after \
             it. Any other lost writes are listed below."
        }
        Consistency::Safe | Consistency::Regular => STALE_READ_EXPLANATION,
        Consistency::SetFull => {
            "An element that was acknowledged or seen is missing from the last read that could show it, or a \
             read shows an element twice, or one that was never added. Listed below are the operation that made \
             a lost element known and the last read that showed it."
        }
        Consistency::CounterBounds => {
            "The value is below the sum of the additions acknowledged before the read began, or above the sum of \
             all that may have taken effect by its end."
        }
        Consistency::Convergence => {
            "Writing had stopped, and the settling time had passed. The read below began by then too, and returned \
             something else."
        }
        Consistency::CausalReverse => {
            "It shows the second element below without the first, although the first was acknowledged before \
             anybody asked for the second."
        }
    }
}

/// Selects which of a model's verdict phrases to print.
pub(super) enum PhraseKind {
    Satisfied,
    Violated,
    Undecided,
}

impl CheckedModel {
    /// The phrase for a verdict under this model, such as "not linearizable as a register".
    pub(super) fn verdict_text(self, kind: PhraseKind) -> String {
        let words = match self {
            Self::Object(object) => {
                let what = format!("linearizable as {}", object.display_name);
                return match kind {
                    PhraseKind::Satisfied => what,
                    PhraseKind::Violated => format!("not {what}"),
                    PhraseKind::Undecided => format!("cannot tell whether it is {what}"),
                };
            }
            Self::Consistency(consistency) => verdict_phrases(consistency),
            Self::Staleness => {
                let (yes, no, open) = ("no read was stale", "reads were stale", "reads were stale");
                VerdictPhrases { name: self.name(), satisfied: yes, violated: no, undecided: open }
            }
        };
        match kind {
            PhraseKind::Satisfied => words.satisfied.to_owned(),
            PhraseKind::Violated => words.violated.to_owned(),
            PhraseKind::Undecided => format!("cannot tell whether {}", words.undecided),
        }
    }

    /// The explanation printed for a history that violates this model. `has_failed` says whether the operation that
    /// is blamed ended with `fail`.
    pub(super) fn explanation(self, judged: &CheckerResult, has_failed: bool) -> &'static str {
        match (judged.pattern, self) {
            (Some(pattern), _) => pattern.meaning(),
            _ if judged.may_have_earlier_violation => {
                "No order of the operations explains this result. An earlier violation is possible, because the search \
                 ran out of steps on the history before it."
            }
            _ if has_failed && self.searches_for_linearization() => {
                "The history is consistent up to this failure, but only if the operation took effect: an earlier \
                 response depends on it."
            }
            (_, Self::Object(_)) => explanation(Consistency::Linearizable),
            (_, Self::Consistency(consistency)) => explanation(consistency),
            (_, Self::Staleness) => STALE_READ_EXPLANATION,
        }
    }
}
