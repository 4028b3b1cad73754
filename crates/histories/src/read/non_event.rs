//! Tells objects that are not events apart from malformed events.

use super::operation::{CLIENT_FIELDS, OPERATION_FIELDS, START_END_FIELDS, is_named};

/// The classification of an object that does not parse as an event.
pub(super) enum NonEvent {
    /// Not meant to be an event, such as a test phase or the test's settings. It is skipped.
    Marker,
    /// A whole operation in one record, with its start and end times.
    WholeOperation,
    /// Meant to be an event, but malformed.
    Malformed,
}

impl NonEvent {
    /// Classifies an object by its field names, and by its `type` if that is a string.
    pub(super) fn classify(names: &[&str], kind: Option<&str>) -> Self {
        let has = |name: &str| names.iter().any(|field| is_named(field, name));
        let (has_client, has_operation) = (CLIENT_FIELDS.into_iter().any(has), OPERATION_FIELDS.into_iter().any(has));
        let has_span = START_END_FIELDS.iter().any(|span| span.iter().all(|name| has(name)));
        // An operation that lacks a field must not be skipped as a marker: that could change the verdict.
        let is_operation = has_span && (has_client || has_operation || has("input"))
            || has_operation && (has("outcome") || has_client && has("start"));
        if !has("type") && is_operation {
            return Self::WholeOperation;
        }
        let is_of_operations =
            kind.is_some_and(|kind| ["invoke", "ok", "fail"].contains(&kind.trim_start_matches(':')));
        if has("process") || has("f") || is_of_operations { Self::Malformed } else { Self::Marker }
    }
}
