//! The words for a request and its outcome, shared by client cards and the timeline.

use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::locks::token_in;
use netsplit_sim::protocol::{Level, LockOp, Refusal, Update, Value};
use netsplit_sim::sim::Outcome;

use super::ResponseStatus;
use crate::stage::map::format_whole_ms;
use crate::text::describe::{format_values, unquoted};
use crate::trace::index::OperationSpan;

/// The most characters of a value that a label on the timeline shows.
const MAX_VALUE_CHARS: usize = 24;

/// A value with more bytes than this fits on no card, and is tedious to hear.
const MAX_CARD_VALUE_BYTES: usize = 80;

/// Turns a value's text into what is shown of it.
type ShowValue = fn(&str) -> String;

/// A value without quotation marks.
fn whole(text: &str) -> String {
    unquoted(&text)
}

/// A value without quotation marks, cut short if it is long.
fn shortened(text: &str) -> String {
    let text = whole(text);
    match text.char_indices().nth(MAX_VALUE_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

/// A request in lower case: "write 4", "add 5", "read". With the name of its key: "write price = 4", "read price".
fn request_words(update: &Update, key: Option<&str>, show: ShowValue) -> String {
    let (verb, argument, preposition) = match update {
        Update::Read => ("read", String::new(), ""),
        Update::ReadAt(Level::Strong) => ("strong read", String::new(), ""),
        Update::ReadAt(Level::Fast) => ("fast read", String::new(), ""),
        Update::Write(value) => ("write", show(&value.to_string()), ""),
        Update::CompareAndSet { value, .. } => ("CAS", show(&value.to_string()), ""),
        Update::Append(element) => ("append", show(&element.to_string()), "to"),
        Update::Add(amount) if *amount < 0 => ("subtract", amount.unsigned_abs().to_string(), "from"),
        Update::Add(amount) => ("add", amount.to_string(), "to"),
        Update::Include(element) => ("add", show(&element.to_string()), "to"),
        Update::Exclude(element) => ("remove", show(&element.to_string()), "from"),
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

/// A request on its client's card, in ever shorter words: "Write price = 4", "Write 4", "Write price", "Write".
pub(super) fn card_requests(update: &Update, key: Option<&str>) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    for (key, show) in [(key, whole as ShowValue), (None, whole), (key, |_| String::new()), (None, |_| String::new())] {
        let mut words = request_words(update, key, show);
        words[..1].make_ascii_uppercase();
        if words.len() <= MAX_CARD_VALUE_BYTES && !all.contains(&words) {
            all.push(words);
        }
    }
    let verb = all.last().and_then(|words| words.split_once([' ', ','])).map(|(verb, _)| verb.to_owned());
    all.extend(verb);
    all
}

/// What a successful request returned: the values of a read, or the fencing token of a lock.
fn returned(update: &Update, values: &[Value], show: ShowValue) -> Option<String> {
    match update {
        Update::Lock(LockOp::Acquire) => token_in(values).map(|token| format!("token {token}")),
        _ => update.is_read().then(|| show(&format_values(values))),
    }
}

/// Like [`returned`], for a label on the timeline. Siblings that don't fit are counted, because cutting them short could
/// hide one.
fn returned_on_timeline(update: &Update, values: &[Value]) -> Option<String> {
    let found = returned(update, values, shortened)?;
    if update.is_read() && values.len() > 1 && found.ends_with('…') { summary(values) } else { Some(found) }
}

/// Why a request didn't succeed, in a word or two. `None` if it did.
fn failure(update: &Update, outcome: &Outcome, is_interrupted: bool) -> Option<String> {
    Some(match (outcome, update) {
        (Outcome::Ok { swapped: true, .. }, _) => return None,
        (Outcome::Ok { .. }, Update::Lock(LockOp::Acquire)) => "lock is held".to_owned(),
        (Outcome::Failed(_), _) | (Outcome::Ok { .. }, Update::Lock(_)) => "rejected".to_owned(),
        (Outcome::Ok { values, .. }, _) => format!("failed, found {}", shortened(&format_values(values))),
        (Outcome::Unknown, _) => unknown_words(is_interrupted).to_owned(),
    })
}

/// Names an unknown outcome.
fn unknown_words(is_interrupted: bool) -> &'static str {
    if is_interrupted { "no result" } else { "timed out" }
}

/// What a read returned, where there is no room to quote it. `None` if quoting it is as short.
fn summary(values: &[Value]) -> Option<String> {
    match values {
        [Value::List(items)] if items.len() > 1 => Some(format!("{} items", items.len())),
        [Value::Text(_) | Value::Bytes(_) | Value::List(_)] => Some("a value".to_owned()),
        [] | [Value::Int(_)] => None,
        _ => Some(format!("{} siblings", values.len())),
    }
}

/// The outcome of a request on its client's card, in ever shorter words: "acknowledged", "ok". On a map, the longest
/// includes the `latency`.
pub(super) fn card_outcomes(
    update: &Update,
    (outcome, is_interrupted): (&Outcome, bool),
    status: ResponseStatus,
    latency: Option<SimDuration>,
) -> Vec<String> {
    let values = if let Outcome::Ok { values, .. } = outcome { values.as_slice() } else { &[] };
    if let Some(words) = failure(update, outcome, is_interrupted) {
        let shorter: &[&str] = if *outcome == Outcome::Unknown { &["?"] } else { &["failed", "no"] };
        let is_whole =
            whole(&format_values(values)).chars().count() <= MAX_VALUE_CHARS || matches!(update, Update::Lock(_));
        // A node that is down rejects nothing itself: the connection is refused.
        let cause = (*outcome == Outcome::Failed(Refusal::Down)).then(|| format!("{words}, node down"));
        return cause
            .into_iter()
            .chain(is_whole.then_some(words))
            .chain(shorter.iter().map(|&words| words.to_owned()))
            .collect();
    }
    let (suffix, last) = if status == ResponseStatus::Stale { (", stale", "stale") } else { ("", "ok") };
    let found = returned(update, values, whole);
    let is_bare = found.is_none();
    let found = [found.filter(|it| it.len() <= MAX_CARD_VALUE_BYTES), summary(values).filter(|_| update.is_read())];
    let mut all: Vec<String> = found.into_iter().flatten().map(|it| format!("got {it}{suffix}")).collect();
    all.push(last.to_owned());
    match latency.filter(|_| status == ResponseStatus::Ok) {
        Some(latency) => all.insert(0, format!("{} in {}", all[0], format_whole_ms(latency))),
        None if is_bare => all.insert(0, "acknowledged".to_owned()),
        None => {}
    }
    all
}

/// A response with its latency, for a card on which that is the point. Empty if the request didn't succeed.
pub(super) fn timed_outcomes(
    update: &Update,
    outcome: &Outcome,
    status: ResponseStatus,
    took: SimDuration,
) -> Vec<String> {
    let (mut all, time) = (card_outcomes(update, (outcome, false), status, Some(took)), format_whole_ms(took));
    match status {
        ResponseStatus::Ok => all.insert(1, time),
        ResponseStatus::Stale => {
            let whole = format!("{}, {time}", all[0]);
            all.splice(..0, [whole.clone(), whole.replacen("got ", "", 1), format!("stale, {time}")]);
        }
        _ => all.clear(),
    }
    all
}

/// A request and its outcome on the timeline: "write 4 ok", "read 4 stale", "write 9 waiting". On a map, the latency
/// replaces "ok": "write 9, 96 ms".
pub(crate) fn chip_words(op_span: &OperationSpan, status: ResponseStatus, is_on_map: bool) -> String {
    let update = &op_span.operation.update;
    if let (Update::CompareAndSet { value, .. }, true) = (update, op_span.is_proposal) {
        let ended = op_span.ended.as_ref().filter(|_| status != ResponseStatus::Overdue);
        let result = match ended.map(|(_, outcome)| outcome) {
            None => "waiting".to_owned(),
            Some(Outcome::Ok { swapped: false, values, .. }) => {
                format!("but {} is chosen", shortened(&format_values(values)))
            }
            Some(outcome) => failure(update, outcome, op_span.is_interrupted).unwrap_or_else(|| "chosen".to_owned()),
        };
        return format!("propose {}, {result}", shortened(&value.to_string()));
    }
    let request = request_words(update, None, shortened);
    let Some((end, outcome)) = op_span.ended.as_ref().filter(|_| status != ResponseStatus::Overdue) else {
        return format!("{request} waiting");
    };
    if let Some(words) = failure(update, outcome, op_span.is_interrupted) {
        return format!("{request} {words}");
    }
    let values = if let Outcome::Ok { values, .. } = outcome { values.as_slice() } else { &[] };
    let has_latency = is_on_map && status != ResponseStatus::Lost;
    let words = match returned_on_timeline(update, values) {
        Some(found) if status == ResponseStatus::Stale => format!("read {found} stale"),
        Some(found) if update.is_read() => format!("read {found}"),
        Some(token) => format!("got {token}"),
        None if has_latency => request,
        None => format!("{request} ok"),
    };
    if has_latency { format!("{words}, {}", format_whole_ms(end.at.since(op_span.invoked_at))) } else { words }
}

/// A request that is still to come, on the timeline.
pub(crate) fn planned_words(update: &Update) -> String {
    request_words(update, None, shortened)
}

/// The label of a request's bar in ever shorter words, each as a part that is struck out and the rest. An add is named by
/// its amount alone, and a failure is worth naming even without its request.
pub(crate) fn bar_words(op_span: &OperationSpan, status: ResponseStatus, has_latency: bool) -> Vec<(String, String)> {
    let update = &op_span.operation.update;
    let problem = match status {
        ResponseStatus::Idle => return Vec::new(),
        ResponseStatus::Ok => "",
        ResponseStatus::Overdue => "waiting",
        ResponseStatus::Rejected => "rejected",
        ResponseStatus::Unknown => unknown_words(op_span.is_interrupted),
        ResponseStatus::Stale => "stale",
        ResponseStatus::Lost => "lost",
    };
    let full = match update {
        Update::Add(amount) if !has_latency && status == ResponseStatus::Lost => format!("{amount:+}"),
        Update::Add(amount) if !has_latency => format!("{amount:+} {problem}").trim_end().to_owned(),
        _ => chip_words(op_span, status, has_latency),
    };
    let full = if status == ResponseStatus::Lost { (full, " lost".to_owned()) } else { (String::new(), full) };
    let short = match &op_span.ended {
        // Siblings are too rare to go without a label.
        Some((_, Outcome::Ok { values, .. })) if status == ResponseStatus::Ok && values.len() > 1 => {
            values.iter().map(|value| shortened(&value.to_string())).collect::<Vec<_>>().join(", ")
        }
        _ => problem.to_owned(),
    };
    // On a phone, a bar that is still growing has room for very little.
    let others = match status {
        ResponseStatus::Overdue => [short, "waits".to_owned()],
        ResponseStatus::Ok if update.is_read() && !short.is_empty() => [format!("read {short}"), short],
        _ => [short, String::new()],
    };
    let others = others.into_iter().filter(|it| !it.is_empty());
    std::iter::once(full).chain(others.map(|it| (String::new(), it))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::protocol::{Element, Refusal};

    #[test]
    fn a_request_names_its_key_only_when_asked_to() {
        let both = |update: Update| [None, Some("cart")].map(|key| request_words(&update, key, shortened));
        assert_eq!(both(Update::Read), ["read", "read cart"]);
        assert_eq!(both(Update::Write(Value::Int(4))), ["write 4", "write cart = 4"]);
        assert_eq!(both(Update::Add(-2)), ["subtract 2", "subtract 2 from cart"]);
        assert_eq!(both(Update::Include(Element::Text("lamp".into()))), ["add lamp", "add lamp to cart"]);
        assert_eq!(both(Update::Write(Value::Text("é".repeat(30).into())))[0], format!("write {}…", "é".repeat(24)));
    }

    #[test]
    fn the_timeline_counts_siblings_that_it_cannot_quote() {
        let found = |texts: [&str; 2]| returned_on_timeline(&Update::Read, &texts.map(|it| Value::Text(it.into())));
        assert_eq!(found(["cup", "pen"]).as_deref(), Some("cup and pen"));
        assert_eq!(found(["a cup of tea", "a book and a pen"]).as_deref(), Some("2 siblings"));
    }

    #[test]
    fn outcomes_have_their_standard_names() {
        let (write, done) = (Update::Write(Value::Int(9)), Outcome::Ok { values: vec![Value::Int(4)], swapped: true });
        let far = Some(SimDuration::from_millis(96));
        assert_eq!(card_outcomes(&write, (&done, false), ResponseStatus::Ok, None), ["acknowledged", "ok"]);
        assert_eq!(card_outcomes(&write, (&done, false), ResponseStatus::Ok, far), ["ok in 96 ms", "ok"]);
        assert_eq!(card_requests(&write, Some("price")), ["Write price = 9", "Write 9", "Write price", "Write"]);
        assert_eq!(card_outcomes(&write, (&done, false), ResponseStatus::Lost, far), ["acknowledged", "ok"]);
        assert_eq!(card_outcomes(&Update::Read, (&done, false), ResponseStatus::Ok, None)[0], "got 4");
        assert_eq!(card_outcomes(&Update::Read, (&done, false), ResponseStatus::Stale, far)[0], "got 4, stale");
        let refused = card_outcomes(&write, (&Outcome::Failed(Refusal::Down), false), ResponseStatus::Rejected, far);
        assert_eq!(refused[..2], ["rejected, node down", "rejected"]);
        assert_eq!(card_outcomes(&write, (&Outcome::Unknown, false), ResponseStatus::Unknown, far)[0], "timed out");
        assert_eq!(card_outcomes(&write, (&Outcome::Unknown, true), ResponseStatus::Unknown, far)[0], "no result");
    }
}
