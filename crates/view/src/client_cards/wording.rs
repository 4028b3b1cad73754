//! The words for a request and its outcome, shared by client cards and the timeline.

use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::locks::token_in;
use netsplit_sim::protocol::{Level, LockOp, Update, Value};
use netsplit_sim::sim::Outcome;

use super::ResponseStatus;
use crate::describe::{format_values, unquoted};
use crate::map::format_whole_ms;
use crate::trace_index::OperationSpan;

/// The most characters of a value that a label shows.
const MAX_VALUE_CHARS: usize = 14;

/// A value without quotation marks, cut short if it is long.
fn shortened(value: &dyn ToString) -> String {
    let text = unquoted(&value.to_string());
    match text.char_indices().nth(MAX_VALUE_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

/// A request in lower case: "write 4", "add 5", "read". With the name of its key: "write price = 4", "read price".
pub(crate) fn request_words(update: &Update, key: Option<&str>) -> String {
    let (verb, argument, preposition) = match update {
        Update::Read => ("read", String::new(), ""),
        Update::ReadAt(Level::Strong) => ("strong read", String::new(), ""),
        Update::ReadAt(Level::Fast) => ("fast read", String::new(), ""),
        Update::Write(value) => ("write", shortened(value), ""),
        Update::CompareAndSet { value, .. } => ("CAS", shortened(value), ""),
        Update::Append(element) => ("append", shortened(element), "to"),
        Update::Add(amount) if *amount < 0 => ("subtract", amount.unsigned_abs().to_string(), "from"),
        Update::Add(amount) => ("add", amount.to_string(), "to"),
        Update::Include(element) => ("add", shortened(element), "to"),
        Update::Exclude(element) => ("remove", shortened(element), "from"),
        Update::Delete => ("delete", String::new(), ""),
        Update::Lock(LockOp::Acquire) => return "acquire lock".to_owned(),
        Update::Lock(LockOp::KeepAlive(_)) => return "renew lease".to_owned(),
        Update::Lock(LockOp::Release(_) | LockOp::Withdraw(_)) => return "release lock".to_owned(),
        Update::Lock(LockOp::Save(token)) => return format!("save, token {token}"),
    };
    match key {
        None if argument.is_empty() => verb.to_owned(),
        None => format!("{verb} {argument}"),
        Some(key) if argument.is_empty() => format!("{verb} {key}"),
        Some(key) if preposition.is_empty() => format!("{verb} {key} = {argument}"),
        Some(key) => format!("{verb} {argument} {preposition} {key}"),
    }
}

/// What a successful request returned: the values of a read, or the fencing token of a lock.
fn returned(update: &Update, values: &[Value]) -> Option<String> {
    match update {
        Update::Lock(LockOp::Acquire) => token_in(values).map(|token| format!("token {token}")),
        _ => update.is_read().then(|| shortened(&format_values(values))),
    }
}

/// Why a request didn't succeed, in a word or two. `None` if it did.
fn failure(update: &Update, outcome: &Outcome) -> Option<String> {
    Some(match (outcome, update) {
        (Outcome::Ok { swapped: true, .. }, _) => return None,
        (Outcome::Ok { .. }, Update::Lock(LockOp::Acquire)) => "lock is held".to_owned(),
        (Outcome::Failed(_), _) | (Outcome::Ok { .. }, Update::Lock(_)) => "rejected".to_owned(),
        (Outcome::Ok { values, .. }, _) => format!("failed, found {}", shortened(&format_values(values))),
        (Outcome::Unknown, _) => "timed out".to_owned(),
    })
}

/// The outcome of a request on its client's card, in full and for a small card: "acknowledged" and "ok". On a map, the
/// full form includes the `latency`.
pub(super) fn card_outcome(
    update: &Update,
    outcome: &Outcome,
    status: ResponseStatus,
    latency: Option<SimDuration>,
) -> [String; 2] {
    let values = if let Outcome::Ok { values, .. } = outcome { values.as_slice() } else { &[] };
    let short = match (failure(update, outcome), returned(update, values)) {
        (Some(words), _) => return [words.clone(), words],
        (None, Some(found)) if status == ResponseStatus::Stale => format!("got {found}, stale"),
        (None, Some(found)) => format!("got {found}"),
        (None, None) => "ok".to_owned(),
    };
    let full = match latency {
        Some(latency) if status == ResponseStatus::Ok => format!("{short} in {}", format_whole_ms(latency)),
        _ if update.is_read() || update.lock() == Some(LockOp::Acquire) => short.clone(),
        _ => "acknowledged".to_owned(),
    };
    [full, short]
}

/// A request and its outcome on the timeline: "write 4 ok", "read 4 stale", "write 9 waiting". On a map, the latency
/// replaces "ok": "write 9, 96 ms".
pub(crate) fn chip_words(op_span: &OperationSpan, status: ResponseStatus, is_on_map: bool) -> String {
    let update = &op_span.operation.update;
    let request = request_words(update, None);
    let Some((end, outcome)) = op_span.ended.as_ref().filter(|_| status != ResponseStatus::Overdue) else {
        return format!("{request} waiting");
    };
    if let Some(words) = failure(update, outcome) {
        return format!("{request} {words}");
    }
    let values = if let Outcome::Ok { values, .. } = outcome { values.as_slice() } else { &[] };
    let has_latency = is_on_map && status != ResponseStatus::Lost;
    let words = match returned(update, values) {
        Some(found) if status == ResponseStatus::Stale => format!("read {found} stale"),
        Some(found) if update.is_read() => format!("read {found}"),
        Some(token) => format!("got {token}"),
        None if has_latency => request,
        None => format!("{request} ok"),
    };
    if has_latency { format!("{words}, {}", format_whole_ms(end.at.since(op_span.invoked_at))) } else { words }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::protocol::{Element, Refusal};

    #[test]
    fn a_request_names_its_key_only_when_asked_to() {
        let both = |update: Update| [request_words(&update, None), request_words(&update, Some("cart"))];
        assert_eq!(both(Update::Read), ["read", "read cart"]);
        assert_eq!(both(Update::Write(Value::Int(4))), ["write 4", "write cart = 4"]);
        assert_eq!(both(Update::Add(-2)), ["subtract 2", "subtract 2 from cart"]);
        assert_eq!(both(Update::Include(Element::Text("lamp".into()))), ["add lamp", "add lamp to cart"]);
        assert_eq!(both(Update::Write(Value::Text("é".repeat(20).into())))[0], format!("write {}…", "é".repeat(14)));
    }

    #[test]
    fn outcomes_have_their_standard_names() {
        let (write, done) = (Update::Write(Value::Int(9)), Outcome::Ok { values: vec![Value::Int(4)], swapped: true });
        let far = Some(SimDuration::from_millis(96));
        assert_eq!(card_outcome(&write, &done, ResponseStatus::Ok, None), ["acknowledged", "ok"]);
        assert_eq!(card_outcome(&write, &done, ResponseStatus::Ok, far), ["ok in 96 ms", "ok"]);
        assert_eq!(card_outcome(&write, &done, ResponseStatus::Lost, far), ["acknowledged", "ok"]);
        assert_eq!(card_outcome(&Update::Read, &done, ResponseStatus::Ok, None)[0], "got 4");
        assert_eq!(card_outcome(&Update::Read, &done, ResponseStatus::Stale, far)[0], "got 4, stale");
        assert_eq!(card_outcome(&write, &Outcome::Failed(Refusal::Down), ResponseStatus::Rejected, far)[0], "rejected");
        assert_eq!(card_outcome(&write, &Outcome::Unknown, ResponseStatus::Unknown, far)[0], "timed out");
    }
}
