//! Operations as register operations: the values that they read and write. Knows no history.

use super::{Answer, Ask, Datum, End, ObservedOp};

impl Ask {
    /// Whether it is a register operation.
    pub(crate) fn is_of_register(&self) -> bool {
        matches!(self, Self::Read | Self::Write(_) | Self::CompareAndSet { .. } | Self::Delete)
    }

    /// The register's value after the operation, if it takes effect.
    pub(crate) fn leaves(&self) -> Option<&Datum> {
        match self {
            Self::Write(value) | Self::CompareAndSet { value, .. } => Some(value),
            Self::Delete => Some(&Datum::Nil),
            _ => None,
        }
    }
}

impl ObservedOp {
    /// The value that it wrote, may have written, or may still write.
    pub(crate) fn written(&self) -> Option<&Datum> {
        match self.end {
            Some((_, End::Failed | End::Ok(Answer::Mismatch))) => None,
            Some((_, End::Ok(_) | End::Unknown)) | None => self.ask.leaves(),
        }
    }

    /// The value that it found in the register.
    pub(crate) fn saw(&self) -> Option<&Datum> {
        match (&self.ask, self.answer()) {
            (Ask::Read, Some(Answer::Value(value))) => Some(value),
            (Ask::CompareAndSet { expect, .. }, Some(Answer::Done)) => Some(expect),
            _ => None,
        }
    }
}
