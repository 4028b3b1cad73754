//! Tells objects that are not events apart from malformed events.

/// The classification of an object that does not parse as an event.
pub(super) enum NonEvent {
    /// Not meant to be an event, such as a test phase or the test's settings. It is skipped.
    Marker,
    /// A whole operation in one record, with its start and end times.
    WholeOperation,
    /// Meant to be an event, but malformed.
    Malformed,
}

/// Field names that other tools use for an operation's start and end times.
const START_END_FIELDS: [[&str; 2]; 5] =
    [["call", "return"], ["start", "end"], ["begin", "end"], ["start_time", "end_time"], ["invoked", "returned"]];

impl NonEvent {
    /// Classifies an object by its field names, and by its `type` if that is a string.
    pub(super) fn classify(names: &[&str], kind: Option<&str>) -> Self {
        let has = |name: &str| {
            let plain = |other: &&str| other.trim().trim_start_matches(':').eq_ignore_ascii_case(name);
            names.iter().any(plain)
        };
        if !has("type") && START_END_FIELDS.iter().any(|span| span.iter().all(|name| has(name))) {
            return Self::WholeOperation;
        }
        let is_of_operations =
            kind.is_some_and(|kind| ["invoke", "ok", "fail"].contains(&kind.trim_start_matches(':')));
        if has("process") || has("f") || is_of_operations { Self::Malformed } else { Self::Marker }
    }
}

/// The error message for a record that holds a whole operation.
pub(super) const WHOLE_OPERATION_ERROR: &str = "this is one record for a whole operation, with the times of its call and its \
     return, as Porcupine's visualiser and etcd's robustness tests write it. Here an operation is two events: write \
     {\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"value\":null,\"time\":CALL} and the same with \"ok\", what was read and \
     the time of the return, in any order, and say --order time";
