//! Views operations as register operations: the values that they read and write.

use super::{Completion, Datum, ObservedOp, OpRequest, OpResponse};

impl OpRequest {
    /// Whether it is a register operation: a read, write, compare-and-set or delete.
    pub(crate) fn is_register_op(&self) -> bool {
        matches!(self, Self::Read | Self::Write(_) | Self::CompareAndSet { .. } | Self::Delete)
    }

    /// The register's value after the operation, if it takes effect.
    pub(crate) fn value_after(&self) -> Option<&Datum> {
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
            Some((_, Completion::Failed | Completion::Ok(OpResponse::Mismatch))) => None,
            Some((_, Completion::Ok(_) | Completion::Unknown)) | None => self.ask.value_after(),
        }
    }

    /// The value that it found in the register.
    pub(crate) fn value_read(&self) -> Option<&Datum> {
        match (&self.ask, self.response()) {
            (OpRequest::Read, Some(OpResponse::Value(value))) => Some(value),
            (OpRequest::CompareAndSet { expect, .. }, Some(OpResponse::Done)) => Some(expect),
            _ => None,
        }
    }
}
